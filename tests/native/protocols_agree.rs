//! All protocols give the same answers to the same requests: those of a plain key-value store.

use raft_playground::internals::kv::outcome_text;
use raft_playground::internals::methods::*;
use raft_playground::internals::sim::LastAnswer;
use raft_playground::kv::{Command, Store};
use raft_playground::types::Span;

use crate::common::clusters::{apply_all, cluster, protocols};
use crate::common::random::Random;

/// One to twelve requests for a few keys, so that every kind of answer occurs.
fn random_requests(random: &mut Random) -> Vec<Command> {
    let count = 1 + random.below(12);
    let mut request = || {
        let key = random.choose(&["a", "b", "c", "d", "e"]).into();
        match random.below(3) {
            0 => Command::Get { key },
            1 => Command::Put { key, value: format!("val_{}", random.below(100)).into() },
            _ => Command::Delete { key },
        }
    };
    (0..count).map(|_| request()).collect()
}

/// The answers to a client that sends these requests one after another.
fn answers(protocol: &str, requests: &[Command]) -> Vec<String> {
    let mut cluster = cluster(&format!("protocol={protocol} num_clients=1 network.latency=1us..3us"));
    cluster.record();
    // Forces an election at the start: the first node that has the main timer becomes the leader.
    let nodes = cluster.view(None).nodes.len();
    let _ = (1..=nodes).any(|node| cluster.apply(&format!("timeout n{node}")).is_ok());
    cluster.advance(Span(100)).expect("time advances");
    for request in requests {
        apply_all(&mut cluster, &[&request.to_string().replacen(' ', " c1 ", 1)]);
    }
    cluster.advance(Span::millis(20)).expect("time advances");
    let answers = cluster.requests().into_iter().map(|row| row.answer.as_ref());
    answers.map(|answer| answer.map_or("no answer".to_string(), LastAnswer::text)).collect()
}

#[test]
fn every_protocol_answers_like_a_plain_store() {
    let (mut protocols, mut random) = (protocols(), Random::new(1));
    // There, the last write wins.
    protocols.retain(|protocol| *protocol != "eventual");
    for number in 0..2_000 {
        let requests = random_requests(&mut random);
        let mut store = Store::default();
        let expected: Vec<String> = requests.iter().map(|request| outcome_text(&store.apply(request))).collect();
        for protocol in &protocols {
            assert_eq!(answers(protocol, &requests), expected, "{protocol}, sequence {number}: {requests:?}");
        }
    }
}
