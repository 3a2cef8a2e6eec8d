//! Clients get, put and delete at any node, and retry writes with an ID at other ones. Their history must be
//! linearizable.

use std::sync::LazyLock;
use std::time::Duration;

use tokio::sync::oneshot::{self, error::TryRecvError};

use super::Checked;
use super::checker::require;
use super::world::World;
use crate::addons::server::tests::Dice;
use crate::addons::server::{ClientResult, IfExists, REQUEST_TIME, RequestError};
use crate::check::linearizability::{Action, Judgement, Kv, Operation, Outcome, find_conflict, judge_by_model};
use crate::kv::{Command, KvError};
use crate::rng::StableHasher;
use crate::types::{NodeId, Text};

/// A few round trips and fsyncs. It is less than the time between two heartbeats or reviews.
pub(super) const PROMPT_TIME: Duration = Duration::from_millis(12);

/// They share a shard of the store, as many keys of a large store do.
pub(super) static KEYS: LazyLock<[Text; 4]> = LazyLock::new(|| {
    let all = (0..).map(|number: u32| Text::from(number.to_string()));
    let mut keys = all.filter(|key| StableHasher::of(key).is_multiple_of(1 << 14));
    std::array::from_fn(|_| keys.next().unwrap())
});

#[derive(Clone, Debug)]
pub(super) struct Request {
    command: Command,
    overwrites: bool,
    id: Option<String>,
    call: u64,
    /// Whether an attempt has ended with an unknown outcome.
    may_apply: bool,
    returned: Option<(u64, ClientResult)>,
}

struct ClientAttempt {
    /// Its place in the history.
    request: usize,
    node: NodeId,
    answer: oneshot::Receiver<ClientResult>,
    /// Whether it differs from the write that the ID was first used with.
    reuses_id: bool,
}

#[derive(Default)]
struct Client {
    attempt: Option<ClientAttempt>,
    /// When it sends its next request, or gives up on its attempt.
    due: Duration,
}

#[derive(Default)]
pub(super) struct Clients {
    clients: [Client; 4],
    history: Vec<Request>,
    /// Counts calls and returns, so that no two have the same time.
    clock: u64,
    /// Values are padded to this length.
    value_bytes: usize,
}

impl Clients {
    /// In some runs, a few values are too large for a leader to repeat them without evidence of a loss.
    pub(super) fn new(dice: &Dice) -> Clients {
        Clients { value_bytes: dice.pick(&[0, 0, 0, 2500]), ..Clients::default() }
    }

    /// `pause` is about the time between the requests of a client. Without one, they only take their answers.
    pub(super) fn act(&mut self, world: &mut World, pause: Option<Duration>) -> Checked {
        for place in 0..self.clients.len() {
            let client = &mut self.clients[place];
            let is_due = world.now >= client.due;
            let Some(attempt) = &mut client.attempt else {
                if is_due && pause.is_some() {
                    self.begin(world, place);
                }
                continue;
            };
            let answer = match attempt.answer.try_recv() {
                Err(TryRecvError::Empty) if !is_due => continue,
                answer => answer.unwrap_or(Err(RequestError::Unknown)),
            };
            let attempt = client.attempt.take().unwrap();
            client.due = world.now + world.dice.about(pause.unwrap_or_default());
            self.end(world, &attempt, answer)?;
        }
        Ok(())
    }

    pub(super) fn are_idle(&self) -> bool {
        self.clients.iter().all(|client| client.attempt.is_none())
    }

    /// Sends one request while nothing else happens, and waits for its answer.
    pub(super) fn call(&mut self, world: &mut World, node: NodeId, command: Command) -> Checked<ClientResult> {
        let request = self.add(command, true, None);
        let mut attempt = self.send(world, node, request, false);
        let answer = world.wait_for(&mut attempt.answer, 2 * REQUEST_TIME)?;
        self.end(world, &attempt, answer.clone())?;
        Ok(answer)
    }

    pub(super) fn expect_answer(
        &mut self,
        world: &mut World,
        id: NodeId,
        command: Command,
        limit: Duration,
    ) -> Checked {
        let began = world.now;
        let answer = self.call(world, id, command.clone())?;
        let is_served =
            !matches!(answer, Err(RequestError::Unavailable | RequestError::Unknown)) && world.now <= began + limit;
        require(is_served, || format!("{id} answers `{command}` after {:?} with {answer:?}", world.now - began))
    }

    fn add(&mut self, command: Command, overwrites: bool, id: Option<String>) -> usize {
        self.clock += 1;
        self.history.push(Request { command, overwrites, id, call: self.clock, may_apply: false, returned: None });
        self.history.len() - 1
    }

    fn begin(&mut self, world: &mut World, place: usize) {
        let dice = &world.dice;
        let running = world.running();
        if running.is_empty() {
            return;
        }
        // A recent write with an ID is sent again, whether or not it has had an answer.
        let recent = self.history.len().checked_sub(1 + dice.below(12));
        let is_free = |request: &usize| self.clients.iter().flat_map(|it| &it.attempt).all(|it| it.request != *request);
        let retried = recent.filter(|request| self.history[*request].id.is_some()).filter(is_free);
        let request = retried.unwrap_or_else(|| {
            let key = dice.pick(&*KEYS);
            let name = dice.below(usize::MAX).to_string();
            let get = Command::Get { key: key.clone() };
            let put = Command::Put { key: key.clone(), value: format!("{name:0$}", self.value_bytes).into() };
            let command = dice.pick(&[get.clone(), get, put.clone(), put, Command::Delete { key }]);
            let has_id = !matches!(command, Command::Get { .. }) && dice.one_in(2);
            self.add(command, dice.one_in(2), has_id.then_some(name))
        });
        let reuses_id = self.history[request].returned.is_some() && dice.one_in(4);
        let node = dice.pick(&running);
        let due = world.now + dice.millis(&[100, 500, 500, 500, 1500, 12_000]);
        self.clients[place] = Client { attempt: Some(self.send(world, node, request, reuses_id)), due };
    }

    fn send(&self, world: &mut World, node: NodeId, request: usize, reuses_id: bool) -> ClientAttempt {
        let Request { command, overwrites, id, .. } = self.history[request].clone();
        let other = Command::Delete { key: "reused".into() };
        let (command, overwrites) = match reuses_id {
            true => world.dice.pick(&[(other, overwrites), (command, !overwrites)]),
            false => (command, overwrites),
        };
        let answer = world.ask(node, move |replica, reply, now| match command {
            Command::Get { key } => replica.get(key, reply, now),
            command => replica.write(command, IfExists::from_overwrites(overwrites), id.as_deref(), reply, now),
        });
        ClientAttempt { request, node, answer, reuses_id }
    }

    fn end(&mut self, world: &mut World, attempt: &ClientAttempt, answer: ClientResult) -> Checked {
        let request = &mut self.history[attempt.request];
        let reuses_id = attempt.reuses_id;
        if let Some(histories) = &world.histories {
            // A restored folder forgets writes along with their IDs, so a retry may well get another answer.
            return histories.check_answer(attempt.node, &request.command, &answer);
        }
        world.reach(format!("answer: {}", kind(&answer)));
        self.clock += 1;
        match (&answer, &request.returned) {
            (Err(RequestError::Unavailable), _) => {}
            (Err(RequestError::Unknown), _) => request.may_apply = true,
            (Err(RequestError::IdReused), _) if reuses_id => {}
            (Ok(_) | Err(RequestError::Store(_)), None) => request.returned = Some((self.clock, answer)),
            (_, Some((_, first))) if *first == answer && !reuses_id => world.reach("repeated answer"),
            _ => return Err(format!("{request:?} gets {answer:?}")),
        }
        Ok(())
    }

    pub(super) fn judge(&self, world: &World) -> Checked {
        let puts = &world.checker.as_ref().unwrap().puts;
        for request in &self.history {
            let count = request.command.value().and_then(|value| puts.get(value)).copied().unwrap_or(0);
            let is_refused = request.returned.is_none() && !request.may_apply;
            let is_applied_despite_refusal = count > 0 && is_refused;
            // A retry with an ID may be in the log again, because the state machine skips it.
            let is_applied_twice = count > 1 && request.id.is_none();
            if is_applied_despite_refusal || is_applied_twice {
                return Err(format!("{request:?} is in the log {count} times"));
            }
        }
        let counts = |request: &&Request| request.returned.is_some() || request.may_apply;
        let history: Vec<_> = self.history.iter().filter(counts).map(operation).collect();
        let model = Kv { strict: true, ..Kv::default() };
        match judge_by_model(&model, &history, 500_000_000) {
            Judgement::Linearizable { .. } => Ok(()),
            Judgement::NotLinearizable(refutation) => {
                let conflict = find_conflict(&model, &history, &refutation, 1_000_000).requests;
                Err(format!("not linearizable: {:?}", conflict.iter().map(|at| &history[*at]).collect::<Vec<_>>()))
            }
            Judgement::Undecided { key } => Err(format!("the history of {key} is too hard to judge")),
        }
    }
}

/// Its value is unique.
pub(super) fn any_put(world: &World) -> Command {
    Command::Put { key: world.dice.pick(&*KEYS), value: world.dice.below(usize::MAX).to_string().into() }
}

pub(super) fn kind(answer: &ClientResult) -> &'static str {
    match answer {
        Ok(Some(_)) => "value",
        Ok(None) => "ok",
        Err(RequestError::Store(KvError::KeyExists(_))) => "key exists",
        Err(RequestError::Store(KvError::KeyNotFound(_))) => "key not found",
        Err(RequestError::IdReused) => "ID reused",
        Err(RequestError::Unavailable) => "unavailable",
        Err(RequestError::Unknown) => "unknown",
        Err(RequestError::Refused(_)) => "refused",
        Err(RequestError::Unfinished(_)) => "unfinished",
    }
}

fn operation(request: &Request) -> Operation<Action, Outcome> {
    let op = match request.command.clone() {
        Command::Put { value, .. } if request.overwrites => Action::Put(value),
        Command::Put { value, .. } => Action::CompareAndSet { from: None, to: value },
        Command::Delete { .. } => Action::Delete,
        Command::Get { .. } | Command::Noop => Action::Get,
    };
    let outcome = |answer| match answer {
        Ok(Some(value)) => Outcome::Value(value),
        Ok(None) => Outcome::Done,
        Err(RequestError::Store(KvError::KeyExists(_))) => Outcome::Mismatch,
        Err(_) => Outcome::NotFound,
    };
    let returned = request.returned.clone().map(|(time, answer)| (time, outcome(answer)));
    Operation { key: request.command.key().unwrap().clone(), op, call: request.call, returned }
}
