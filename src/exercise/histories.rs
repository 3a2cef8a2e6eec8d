//! Which answers can a client get? The checker of histories says for each answer whether the history is linearizable.

use super::draw::Draw;
use super::question::{AnswerForm, ExerciseQuestion, ExerciseRequest};
use crate::check::linearizability::{Answer, History, Op, Request, Verdict, check_history};
use crate::kv::{Command, Store};
use crate::protocol::listed;
use crate::scenario::Choice;

/// More than enough for a few requests.
const MAX_STEPS: u64 = 1_000_000;

/// The answer of the store to a request.
fn answer(store: &mut Store, op: &Op) -> Answer {
    let key = "a".into();
    let command = match op {
        Op::Put(value) => Command::Put { key, value: value.clone() },
        Op::Get => Command::Get { key },
        Op::Delete => Command::Delete { key },
    };
    Answer::from(&store.apply(&command))
}

fn answer_text(answer: &Answer) -> &str {
    match answer {
        Answer::Done => "done",
        Answer::Value(value) => value,
        Answer::Exists => "refused",
        Answer::NotFound => "nothing",
    }
}

fn command_text(op: &Op) -> String {
    match op {
        Op::Put(value) => format!("put a {value}"),
        Op::Get => "get a".to_string(),
        Op::Delete => "delete a".to_string(),
    }
}

/// Judges one answer to the last request.
fn judge(requests: &[Request], answer: Answer) -> Choice {
    let mut requests = requests.to_vec();
    let last = requests.last_mut().expect("there is a get");
    last.returned = last.returned.take().map(|(end, _)| (end, answer.clone()));
    let clients =
        |places: &[usize]| places.iter().map(|place| format!("c{}", requests[*place].client)).collect::<Vec<_>>();
    let (is_right, reason) = match check_history(&History { requests: requests.clone() }, MAX_STEPS) {
        Verdict::Linearizable { orders } => {
            let order = orders.first().map(|(_, order)| clients(order)).unwrap_or_default();
            (true, format!("The requests can take effect in this order: {}.", order.join(", ")))
        }
        Verdict::NotLinearizable { mut conflict, .. } => {
            conflict.sort_unstable();
            let reason = match clients(&conflict).as_slice() {
                [_] => "No request can have caused this answer.".to_string(),
                clients => format!("No order of the requests explains the answers of {} together.", listed(clients)),
            };
            (false, reason)
        }
        Verdict::Undecided { .. } => unreachable!("a few requests need few steps"),
    };
    Choice { id: answer_text(&answer).to_string(), is_right, reason }
}

pub(super) fn draw(draw: &mut Draw, level: u8) -> Option<ExerciseQuestion> {
    let (puts, deletes) = [(2, 0), (2, 1), (3, 2)][usize::from(level) - 1];
    let values: Vec<String> = (1..=puts).map(|value: u8| value.to_string()).collect();
    let mut ops: Vec<Op> = values.iter().map(|value| Op::Put(value.as_str().into())).collect();
    ops.extend((0..deletes).map(|_| Op::Delete));
    draw.shuffle(&mut ops);
    ops.push(Op::Get);

    // Each client sends one request. Twice the time leaves room for the moment at which a request takes effect.
    let mut times: Vec<u64> = (1..=2 * ops.len() as u64).collect();
    draw.shuffle(&mut times);
    let spans: Vec<(u64, u64)> = times.chunks(2).map(|pair| (pair[0].min(pair[1]), pair[0].max(pair[1]))).collect();
    let mut effects: Vec<(u64, usize)> =
        (0..).zip(&spans).map(|(place, (start, end))| (draw.between(2 * start, 2 * end), place)).collect();
    effects.sort_unstable();
    let mut store = Store::default();
    let mut answers: Vec<(usize, Answer)> =
        effects.iter().map(|(_, place)| (*place, answer(&mut store, &ops[*place]))).collect();
    answers.sort_by_key(|(place, _)| *place);
    let requests: Vec<Request> = (1..)
        .zip(ops.into_iter().zip(spans).zip(answers))
        .map(|(client, ((op, (call, end)), (_, answer)))| Request {
            client,
            key: "a".into(),
            op,
            call,
            returned: Some((end, answer)),
        })
        .collect();

    let possible = values.iter().map(|value| Answer::Value(value.as_str().into()));
    let choices = [Answer::NotFound].into_iter().chain(possible).map(|answer| judge(&requests, answer)).collect();
    let get = requests.len() - 1;
    let shown = |(place, request): (usize, &Request)| {
        let (end, answer) =
            request.returned.as_ref().map(|(end, answer)| (*end, answer_text(answer).to_string())).unwrap_or_default();
        ExerciseRequest {
            client: format!("c{}", request.client),
            command: command_text(&request.op),
            start: request.call,
            end,
            answer: if place == get { String::new() } else { answer },
        }
    };
    let text = format!(
        "The store is linearizable, and a has no value at first. A put works only if a has no value. What can c{} get?",
        get + 1
    );
    let shown = requests.iter().enumerate().map(shown).collect();
    Some(ExerciseQuestion { requests: shown, ..ExerciseQuestion::new(text, AnswerForm::Several, choices) })
}
