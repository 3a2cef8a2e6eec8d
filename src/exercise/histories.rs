//! Which answers can a client get? The checker of histories says for each answer whether the history is linearizable.

use super::draft::{Draft, DraftChoice, DraftRequest};
use super::draw::Draw;
use super::question::AnswerForm;
use super::wording::{Value, Wording, list, say};
use crate::check::linearizability::{Answer, History, Op, Request, Verdict, check_history};
use crate::kv::{Command, Store};
use crate::types::Text;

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

fn answer_text(answer: &Answer) -> Wording {
    match answer {
        // Translators: The answer to a put or a delete that has succeeded.
        Answer::Done => say!("linearizable.answer.done", "done"),
        Answer::Value(value) => Wording::plain(value),
        // Translators: The answer to a put if the key already has a value.
        Answer::Exists => say!("linearizable.answer.refused", "refused"),
        // Translators: The answer to a get or a delete if the key has no value.
        Answer::NotFound => say!("linearizable.answer.nothing", "nothing"),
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
fn judge(requests: &[Request], answer: Answer) -> DraftChoice {
    let mut requests = requests.to_vec();
    let last = requests.last_mut().expect("there is a get");
    last.returned = last.returned.take().map(|(end, _)| (end, answer.clone()));
    let clients =
        |places: &[usize]| places.iter().map(|place| format!("c{}", requests[*place].client)).collect::<Vec<_>>();
    let (is_right, reason) = match check_history(&History { requests: requests.clone() }, MAX_STEPS) {
        Verdict::Linearizable { orders } => {
            let order = Value::Sequence(orders.first().map(|(_, order)| clients(order)).unwrap_or_default());
            (true, say!("linearizable.order", "The requests can take effect in this order: {order}.", order))
        }
        Verdict::NotLinearizable { mut conflict, .. } => {
            conflict.sort_unstable();
            let reason = match clients(&conflict).as_slice() {
                [_] => say!("linearizable.no-cause", "No request can have caused this answer."),
                clients => say!(
                    "linearizable.no-order",
                    "No order of the requests explains the answers of {clients} together.",
                    clients = list(clients)
                ),
            };
            (false, reason)
        }
        Verdict::Undecided { .. } => unreachable!("a few requests need few steps"),
    };
    DraftChoice { id: answer_text(&answer), is_right, reason }
}

/// Draws some puts and deletes and one get, all overlapping at random, and asks what the get can return.
pub(super) fn draw(draw: &mut Draw, level: u8) -> Option<Draft> {
    let (puts, deletes) = match level {
        1 => (2, 0),
        2 => (2, 1),
        _ => (3, 2),
    };
    let values: Vec<Text> = (1..=puts).map(|value: u8| value.to_string().into()).collect();
    let mut ops: Vec<Op> = values.iter().cloned().map(Op::Put).collect();
    ops.extend(std::iter::repeat_n(Op::Delete, deletes));
    draw.shuffle(&mut ops);
    ops.push(Op::Get);
    let requests = draw_history(draw, ops);

    let mut choices = vec![judge(&requests, Answer::NotFound)];
    choices.extend(values.into_iter().map(|value| judge(&requests, Answer::Value(value))));
    // Translators: The key is named "a".
    let text = say!(
        "linearizable.question",
        "The store is linearizable, and a has no value at first. A put works only if a has no value. What can \
         {client} get?",
        client = format!("c{}", requests.len())
    );
    let shown = requests.iter().map(shown_request).collect();
    Some(Draft { requests: shown, ..Draft::new(text, AnswerForm::Several, choices) })
}

/// Gives each operation a client of its own, random times, and the answer of a correct store. So the history is
/// linearizable.
fn draw_history(draw: &mut Draw, ops: Vec<Op>) -> Vec<Request> {
    // All calls and returns have different times.
    let mut times: Vec<u64> = (1..=2 * ops.len() as u64).collect();
    draw.shuffle(&mut times);
    let call_of = |place: usize| times[2 * place].min(times[2 * place + 1]);
    let return_of = |place: usize| times[2 * place].max(times[2 * place + 1]);

    // Each request takes effect at some moment while it runs. Doubling the times leaves room between any two of them.
    let mut effects: Vec<(u64, usize)> = Vec::new();
    for place in 0..ops.len() {
        effects.push((draw.between(2 * call_of(place), 2 * return_of(place)), place));
    }
    effects.sort_unstable();

    let mut requests = Vec::new();
    for (client, op) in (1..).zip(ops) {
        requests.push(Request { client, key: "a".into(), op, call: call_of(requests.len()), returned: None });
    }
    let mut store = Store::default();
    for (_, place) in effects {
        let request = &mut requests[place];
        request.returned = Some((return_of(place), answer(&mut store, &request.op)));
    }
    requests
}

/// A request as the learner sees it. The answer to the get is hidden, because the question asks for it.
fn shown_request(request: &Request) -> DraftRequest {
    let (end, answer) = request.returned.as_ref().expect("every request has an answer");
    DraftRequest {
        client: format!("c{}", request.client),
        command: command_text(&request.op),
        start: request.call,
        end: *end,
        answer: if matches!(request.op, Op::Get) { Wording::default() } else { answer_text(answer) },
    }
}
