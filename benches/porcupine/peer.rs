//! The models of a history for the crate `porcupine-rs`. As in its own examples, a register holds a number, and a
//! key-value store is split by keys, each of which gets a thread.

use std::collections::{BTreeMap, HashMap};

use porcupine_rs::{Model, Operation, check_operations};
use raft_playground::check::linearizability::{self as ours, Action, Outcome};

pub type Request = ours::Operation<Action, Outcome>;

/// Converts a history, and gives a function that tells whether it is linearizable.
pub fn prepare(model: &str, history: &[Request]) -> Box<dyn Fn() -> bool> {
    let mut numbers = HashMap::new();
    let mut number = |text: &str| {
        let next = numbers.len();
        *numbers.entry(text.to_string()).or_insert(next)
    };
    if model == "register" {
        let operations = convert::<usize>(history, &mut number);
        Box::new(move || check_operations(&operations))
    } else {
        let operations = convert::<String>(history, &mut str::to_string);
        Box::new(move || check_operations(&operations))
    }
}

trait Value: Clone + Default + Send + Sync + std::fmt::Debug + std::hash::Hash + Eq {
    fn append(&self, more: &Self) -> Self;
}

impl Value for usize {
    fn append(&self, _: &usize) -> usize {
        unreachable!("a register has no append")
    }
}

impl Value for String {
    fn append(&self, more: &String) -> String {
        [&**self, more].concat()
    }
}

#[derive(Clone, Debug)]
enum Op<V> {
    Read(V),
    Write(V),
    Append(V),
    /// The expected value, the new one, and whether it succeeded.
    Swap(V, V, Option<bool>),
}

#[derive(Clone)]
struct Store<V>(std::marker::PhantomData<V>);

impl<V: Value> Model for Store<V> {
    type State = V;
    /// With the number of its key.
    type Op = (usize, Op<V>);
    type Metadata = ();

    fn partition_operations(history: &[Operation<Self>]) -> Vec<Vec<Operation<Self>>> {
        let mut keys: BTreeMap<usize, Vec<_>> = BTreeMap::new();
        if history.iter().all(|operation| operation.op.0 == 0) {
            return vec![history.to_vec()];
        }
        history.iter().for_each(|operation| keys.entry(operation.op.0).or_default().push(operation.clone()));
        keys.into_values().collect()
    }

    fn init() -> V {
        V::default()
    }

    fn step(value: &V, (_, op): &Self::Op) -> (bool, V) {
        match op {
            Op::Read(found) => (found == value, value.clone()),
            Op::Write(new) => (true, new.clone()),
            Op::Append(more) => (true, value.append(more)),
            Op::Swap(from, to, done) => {
                (done.is_none_or(|done| done == (from == value)), if from == value { to } else { value }.clone())
            }
        }
    }
}

fn convert<V: Value>(history: &[Request], value: &mut dyn FnMut(&str) -> V) -> Vec<Operation<Store<V>>> {
    // The empty text is the first to get a number, and stands for no value.
    let none = value("");
    let mut keys = HashMap::new();
    let convert = |request: &Request| {
        let answer = request.returned.as_ref().map(|(_, answer)| answer);
        let op = match (&request.op, answer) {
            (Action::Get, None) => return None,
            (Action::Get, Some(Outcome::Value(found))) => Op::Read(value(found)),
            (Action::Get, _) => Op::Read(none.clone()),
            (Action::Put(new), _) => Op::Write(value(new)),
            (Action::Append(more), _) => Op::Append(value(more)),
            (Action::CompareAndSet { from, to }, _) => {
                Op::Swap(value(from.as_deref().unwrap_or("")), value(to), answer.map(|it| *it == Outcome::Done))
            }
            _ => Op::Write(none.clone()),
        };
        let next = keys.len();
        let key = *keys.entry(request.key.clone()).or_insert(next);
        let time = |time: u64| i64::try_from(time).expect("times are ranks");
        let return_time = request.returned.as_ref().map_or(i64::MAX, |(end, _)| time(*end));
        Some(Operation { client_id: None, call_time: time(request.call), return_time, op: (key, op), metadata: None })
    };
    history.iter().filter_map(convert).collect()
}
