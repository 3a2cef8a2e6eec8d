//! Answers to questions about a moment of a run ("Why?"): their sentences, and the events that led to this moment.

mod causes;
mod changes;
mod entries;
mod experiments;
mod leaders;
mod links;
mod mechanisms;
mod members;
mod openings;
mod oracle;
mod protocols;
mod requests;
mod transcripts;

use raft_playground::playground::Playground;
use raft_playground::playground::explain::{Answer, Claim};
use raft_playground::playground::view::View;

use crate::common::clusters::{fixed_scenario, play, play_script, shipped_scenario};

/// A shipped scenario at its end.
fn shipped_run(name: &str) -> Playground {
    play(&shipped_scenario(name)).into_cluster()
}

/// A scenario of `tests/scenarios/` at its end.
fn fixed_run(name: &str) -> Playground {
    play(&fixed_scenario(name)).into_cluster()
}

/// A run at the first moment at which a condition holds.
fn first_moment(mut run: Playground, condition: impl Fn(&View) -> bool) -> Playground {
    for steps in 0..=run.end().0 {
        run.seek(steps).expect("a moment of this run");
        if condition(&run.view(Some(1))) {
            return run;
        }
    }
    panic!("the condition never holds in this run");
}

/// A cluster with one client at the end of a script.
fn run_script(settings: &str, script: &str) -> Playground {
    play_script(&format!("num_clients=1 {settings}"), script)
}

fn ask(run: &Playground, question: &str) -> Answer {
    run.explain(question).unwrap_or_else(|why| panic!("{question}: {why}")).answer
}

/// The first claim of a kind in an answer.
fn claim(run: &Playground, question: &str, kind: &str) -> Option<Claim> {
    run.explain(question).expect("an answer").claims.into_iter().find(|claim| claim.kind == kind)
}

/// The sentences of an answer, one per line, each with its section.
fn sentences(answer: &Answer) -> String {
    answer.reasons.iter().map(|reason| format!("{} ({})\n", reason.text, reason.section)).collect()
}

/// The events that led to the moment, one per line.
fn events(answer: &Answer) -> String {
    answer.past.chain.iter().map(|link| format!("{} {}\n", link.moment, link.text)).collect()
}

/// Fails if one of these sentences is missing.
fn assert_says(answer: &Answer, expected: &[&str]) {
    let all = sentences(answer);
    for sentence in expected {
        assert!(all.contains(sentence), "{}: `{sentence}` is missing in:\n{all}", answer.question);
    }
}

/// Fails if a sentence has one of these texts.
fn assert_omits(answer: &Answer, unwanted: &[&str]) {
    let all = sentences(answer);
    for text in unwanted {
        assert!(!all.contains(text), "{}: `{text}` is in:\n{all}", answer.question);
    }
}

/// Fails if one of these events is missing, or if they are in another order.
fn assert_led_here(answer: &Answer, expected: &[&str]) {
    let all = events(answer);
    let mut rest = &all[..];
    for event in expected {
        let (_, after) = rest
            .split_once(event)
            .unwrap_or_else(|| panic!("{}: `{event}` is missing or in another place in:\n{all}", answer.question));
        rest = after;
    }
}
