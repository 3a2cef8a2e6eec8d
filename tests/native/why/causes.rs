//! The events that led to a moment really did: they are in order, and without one of them the result would be
//! different.

use raft_playground::internals::methods::*;
use raft_playground::internals::playground::explain::LINKS;
use raft_playground::playground::Playground;
use raft_playground::playground::view::View;
use raft_playground::scenario::shipped;
use raft_playground::types::Span;

use super::{ask, shipped_run};
use crate::common::clusters::{cluster, cluster_after};

/// Questions about everything in a view.
fn questions(view: &View) -> Vec<String> {
    let mut all = vec!["leader".to_string(), "violation".to_string(), "elections".to_string()];
    for card in &view.nodes {
        all.push(format!("node {}", card.id));
        all.push(format!("refusal {}", card.id));
        all.extend((1..=view.last_slot).step_by(3).map(|slot| format!("entry {} {slot}", card.id)));
    }
    all.extend((1..=view.last_slot + 1).map(|slot| format!("entry {slot}")));
    all.extend(view.clients.iter().map(|card| format!("client {}", card.id)));
    all.extend(view.messages.iter().map(|message| format!("message {}", message.id)));
    all
}

#[test]
fn events_are_in_order_and_every_message_has_a_sender() {
    let mut messages = 0;
    for (name, _) in shipped() {
        let run = shipped_run(name);
        for question in questions(&run.view(None)) {
            let answer = ask(&run, &question);
            let (past, context) = (&answer.past, format!("{name}: {question}"));
            assert!(!answer.reasons.is_empty(), "{context} has no answer");
            assert!(past.chain.len() <= LINKS, "{context}");
            assert!(past.chain.is_sorted_by_key(|link| link.steps), "{context}");
            assert!(past.chain.iter().all(|link| link.steps <= run.steps()), "{context}");
            // `all` is empty if there are too many events.
            assert!(past.all.is_empty() || past.chain.iter().all(|link| past.all.contains(&link.steps)), "{context}");
            assert!(past.all.is_empty() || past.chain.len() as u64 + past.more <= past.all.len() as u64, "{context}");
            for link in &past.chain {
                let Some(id) = link.message else { continue };
                let sent = link.sent.unwrap_or_else(|| panic!("{context}: no event has sent {id}"));
                assert!(sent < link.steps, "{context}: {id} arrives before it is sent");
                assert!(past.all.is_empty() || past.all.contains(&sent), "{context}: the sender of {id} is missing");
                messages += 1;
            }
        }
    }
    assert!(messages > 1_000, "only {messages} messages were checked");
}

fn has_leader(run: &Playground) -> bool {
    run.view(None).nodes.iter().any(|card| card.node.role == "leader")
}

/// A cluster at the moment of its first election.
fn first_election(settings: &str, step: Option<&str>) -> Playground {
    let mut run = cluster(settings);
    if let Some(step) = step {
        run.apply(step).expect("a valid step");
    }
    while !has_leader(&run) {
        run.step().expect("an event that is due is possible");
    }
    run
}

#[test]
fn without_a_message_that_led_to_an_election_there_is_no_leader() {
    // n1 and n2 need each other's votes.
    let elected = || first_election("num_nodes=3", Some("crash n3"));
    let answer = ask(&elected(), "leader");
    let messages: Vec<_> = answer.past.chain.iter().filter_map(|link| Some((link.steps, link.message?))).collect();
    assert!(messages.len() >= 2, "at least a request and a vote: {:#?}", answer.past.chain);
    for (steps, id) in messages {
        let mut run = elected();
        let end = run.exact_moment();
        run.seek(steps - 1).expect("a moment of this run");
        run.apply(&format!("drop {id}")).expect("the message is in flight");
        run.seek_time(end.at).expect("time travel");
        assert!(!has_leader(&run), "there is a leader without {id}");
    }
}

#[test]
fn messages_that_did_not_lead_to_an_election_do_not_matter_for_it() {
    let elected = || first_election("seed=4", None);
    let leaders = |run: &Playground| run.view(None).nodes.iter().map(|card| card.is_leader()).collect::<Vec<_>>();
    let (original, end) = (elected(), elected().exact_moment());
    let past = ask(&original, "leader").past.all;
    assert!(!past.is_empty(), "few events led to the first election");
    let mut dropped = 0;
    for steps in 1..end.steps.unwrap_or(0) {
        let mut run = elected();
        run.seek(steps).expect("a moment of this run");
        let delivered = run.transition().delivered.first().map(|message| message.id);
        let Some(id) = delivered.filter(|_| !past.contains(&steps)) else { continue };
        run.seek(steps - 1).expect("a moment of this run");
        run.apply(&format!("drop {id}")).expect("the message is in flight");
        run.seek_time(end.at).expect("time travel");
        assert_eq!(leaders(&run), leaders(&original), "without {id}, at step {steps}");
        dropped += 1;
    }
    assert!(dropped > 0, "all messages led to the election");
}

// ------------------------------------------------------------------------------------------------ time travel

#[test]
fn a_question_changes_nothing_and_can_be_about_the_past() {
    let mut run = shipped_run("raft_kv");
    let (hash, moment) = (run.hash(), run.exact_moment());
    ask(&run, "leader");
    assert_eq!((run.hash(), run.exact_moment()), (hash, moment));
    run.seek(9).expect("a moment of this run");
    let answer = ask(&run, "leader");
    assert_eq!(answer.moment, run.exact_moment().to_string());
}

#[test]
fn each_branch_has_its_own_past() {
    let mut run = cluster_after("", 500);
    run.apply("crash n5").expect("a valid step");
    run.advance(Span::secs(1)).expect("time advances");
    let first = run.current_branch();
    let with_crash = ask(&run, "leader");
    let without_crash = ask(&cluster_after("", 1500), "leader");
    assert_ne!(with_crash.past, without_crash.past);

    run.undo().expect("a step to undo");
    run.advance(Span::secs(1)).expect("time advances");
    assert_eq!(ask(&run, "leader"), without_crash);
    run.switch(first).expect("the branch exists");
    assert_eq!(ask(&run, "leader"), with_crash);
}
