// The example of the trait `Model`, unchanged, inside a `main`.
fn main() {
use raft_playground::check::linearizability::{Judgement, Model, Operation, find_conflict, judge_by_model};

/// Each request adds a number, and gets the sum before it.
struct Counter;

impl Model for Counter {
    type State = u64;
    type Op = u64;
    type Answer = u64;

    fn initial(&self) -> u64 {
        0
    }

    fn step(&self, sum: &u64, amount: &u64, answer: Option<&u64>) -> Option<u64> {
        answer.is_none_or(|answer| answer == sum).then_some(sum + amount)
    }
}

let add = |call, end, answer| Operation { key: "".into(), op: 1, call, returned: Some((end, answer)) };
let history = [add(1, 2, 0), add(3, 6, 1), add(4, 5, 1)];
let Judgement::NotLinearizable(refutation) = judge_by_model(&Counter, &history, 1_000_000) else { panic!() };
assert_eq!(find_conflict(&Counter, &history, &refutation, 1_000_000).requests, [1, 2]);
}
