//! No input makes a built-in protocol panic: random runs with every step, which go on after violations, are shown as in
//! the web app, and end with "Why?". `RANDOM_RUN_SECONDS` makes the test longer, and `SEED` sets its first seed:
//!
//! - Ten minutes: `RANDOM_RUN_SECONDS=600 cargo test --test native no_random_run -- --nocapture`
//! - One seed: `SEED=17 RANDOM_RUN_SECONDS=0 cargo test --test native no_random_run`
//!
//! A panic is reported with its seed and a shrunk scenario, which belongs in `regressions.rs`. The short version also
//! fails unless every step, option and injected bug was accepted at least once, so add any new step to `steps.rs`.

mod case;
mod coverage;
mod regressions;
mod start;
mod steps;
mod values;

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use raft_playground::internals::playground::{ProtocolCard, protocols};
use raft_playground::playground::view::View;

use crate::common::random::Random;
use case::{Action, Case, Panic};
use coverage::Coverage;
use steps::StepWriter;

/// The number of runs without `RANDOM_RUN_SECONDS`.
const QUICK_RUNS: u64 = 100;
/// Further runs follow until each protocol has accepted every step, within so many seeds. They skip "Why?".
const MAX_SEEDS: u64 = 10_000;
/// The number of questions at the end of a run.
const QUESTIONS: usize = 6;
/// Experiments cost far more than the run that they explain, so only one in so many runs has them.
const RUNS_PER_EXPERIMENT: usize = 10;
/// A run ends early with more messages in flight, because the time that "Why?" takes grows with their square.
const MAX_MESSAGES: usize = 150;
/// Messages also pile up behind a write that does not finish, where no view shows them.
const MAX_STALLED_STEPS: u64 = 200;

fn number_from_environment(name: &str) -> Option<u64> {
    let text = std::env::var(name).ok()?;
    Some(text.parse().unwrap_or_else(|_| panic!("{name} must be a whole number")))
}

#[test]
fn no_random_run_panics() {
    let first_seed = number_from_environment("SEED").unwrap_or(1);
    let duration = number_from_environment("RANDOM_RUN_SECONDS").map(Duration::from_secs);
    let started = Instant::now();
    let mut coverage = Coverage::default();
    let mut reports = BTreeMap::new();
    for (runs, seed) in (0..).zip(first_seed..) {
        let mut random = Random::new(seed);
        let card = choose_protocol(&mut random);
        let is_extra = duration.is_none() && runs >= QUICK_RUNS;
        if is_extra {
            let missing = coverage.missing();
            if missing.is_empty() || runs == MAX_SEEDS {
                break;
            }
            if !missing.iter().any(|label| label.starts_with(card.words.protocol)) {
                continue;
            }
        }
        let mut case = Case::new(start::settings(&mut random, &card));
        let mut result = play(&mut case, &mut random, &card);
        if result.is_ok() && !is_extra {
            result = ask_why(&mut case, &mut random);
        }
        coverage.add(case.cluster());
        if let Err(panic) = result {
            reports.entry(panic.kind()).or_insert_with(|| format!("SEED={seed}: {}", case.shrink_and_report(&panic)));
        }
        if duration.is_some_and(|duration| started.elapsed() >= duration) {
            break;
        }
    }
    println!("{coverage}");
    assert!(reports.is_empty(), "{}", reports.into_values().collect::<Vec<_>>().join("\n\n"));
    // A run of a few seeds, as for repeating a failure, cannot reach everything.
    if duration.is_none() {
        assert_eq!(coverage.missing(), Vec::<String>::new(), "no run has reached these");
    }
}

/// Raft and Multi-Paxos have most of the code, and all options and bugs, so they get most of the runs.
fn choose_protocol(random: &mut Random) -> ProtocolCard {
    let mut cards = protocols();
    if let Some(name) = random.choose(&[Some("raft"), Some("raft"), Some("multi_paxos"), None, None]) {
        cards.retain(|card| card.words.protocol == name);
    }
    cards.swap_remove(random.below(cards.len()))
}

fn play(case: &mut Case, random: &mut Random, card: &ProtocolCard) -> Result<(), Panic> {
    case.perform(Action::Show(None))?;
    let writer = StepWriter::new(random, card, case.cluster());
    if random.below(3) > 0 {
        // Gives the faults a leader and an entry to damage.
        case.perform(Action::Step("put c1 a b".to_string()))?;
        case.perform(Action::Events(60))?;
    }
    let mut committed = 0;
    let mut stalled_since = 0;
    for _ in 0..random.choose(&[0, 3, 10, 30, 30, 60, 60, 120]) {
        let most_events = random.choose(&[1, 4, 30, 120]);
        case.perform(Action::Events(random.below(most_events)))?;
        let view = case.view()?;
        if view.committed > committed || view.nodes.iter().all(|node| node.unflushed == 0) {
            committed = view.committed;
            stalled_since = view.steps;
        }
        if view.messages.len() > MAX_MESSAGES || view.steps > stalled_since + MAX_STALLED_STEPS {
            break;
        }
        for step in writer.next_steps(random, &view) {
            case.perform(Action::Step(step))?;
        }
        if random.below(8) == 0 {
            case.perform(Action::Show(random.choose(&[None, None, Some(0), Some(3), Some(1 << 40)])))?;
        }
        if random.below(100) == 0 {
            case.perform(Action::GoBack(random.below(100) as u64))?;
        }
    }
    case.perform(Action::Events(random.choose(&[0, 10, 50])))?;
    case.perform(Action::Show(None))
}

fn ask_why(case: &mut Case, random: &mut Random) -> Result<(), Panic> {
    let questions = questions(random, &case.view()?);
    let chosen: [String; QUESTIONS] = std::array::from_fn(|_| questions[random.below(questions.len())].clone());
    case.perform(Action::AskForFacts(chosen.to_vec()))?;
    if random.below(RUNS_PER_EXPERIMENT) == 0 {
        case.perform(Action::AskWithExperiments(chosen[0].clone()))?;
    }
    Ok(())
}

/// A question of each kind.
fn questions(random: &mut Random, view: &View) -> Vec<String> {
    let mut questions = ["leader", "changes", "violation", "elections"].map(String::from).to_vec();
    let any_slot = 1 + random.below(usize::MAX) as u64 % (view.last_slot + 1);
    let edge = random.choose(&[1, view.committed, view.last_slot, u64::MAX]);
    for slot in [any_slot, edge, view.committed + 1] {
        let node = values::node(random, view.nodes.len());
        questions.extend([format!("entry {slot}"), format!("entry {node} {slot}")]);
        questions.extend([format!("node {node}"), format!("refusal {node}")]);
    }
    let client = values::client(random, view);
    questions.push(format!("client {client}"));
    questions.push(format!("request {client}#{}", random.choose(&[1, 2, 3, 5, 9, u64::MAX])));
    questions.push(format!("message {}", values::message(random, view)));
    questions
}
