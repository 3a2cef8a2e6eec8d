//! Answers to questions about a moment of a run ("Why?"). `transcripts` checks their wording, and the other modules
//! check their claims, their events and their truth.

mod causes;
mod elections;
mod entries;
mod errors;
mod experiments;
mod given_logs;
mod openings;
mod oracle;
mod transcripts;

use raft_playground::internals::methods::*;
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
