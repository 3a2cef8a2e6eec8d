//! Creates clusters and scenarios, and runs them. Everything here panics with the reason if it fails.

use raft_playground::internals::methods::*;
use raft_playground::internals::playground;
use raft_playground::internals::scenario::SeekTarget;
use raft_playground::internals::sim::{Cluster, Step, faults, schedule};
use raft_playground::playground::{Playground, open};
use raft_playground::protocol::{Protocol, TimerName};
use raft_playground::scenario::{Run, Scenario, shipped};
use raft_playground::types::{Span, Time};

use super::settings::settings;

/// The names of all protocols.
pub(crate) fn protocols() -> Vec<&'static str> {
    playground::protocols().iter().map(|card| card.words.protocol).collect()
}

/// Creates a cluster with settings such as `seed=7 num_nodes=3`.
pub(crate) fn cluster(text: &str) -> Playground {
    open(&settings(text)).unwrap_or_else(|why| panic!("{text}: {why}"))
}

/// Applies steps one after another.
pub(crate) fn apply_all(cluster: &mut Playground, steps: &[&str]) {
    for step in steps {
        cluster.apply(step).unwrap_or_else(|why| panic!("{step}: {why}"));
    }
}

/// Lets time pass. No invariant may be broken.
pub(crate) fn advance(cluster: &mut Playground, millis: u64) {
    cluster.advance(Span::millis(millis)).expect("time advances");
    assert!(!cluster.has_violation(), "{:?}\n{}", cluster.view(None).violation, Scenario::from_run(cluster));
}

/// A new [`cluster`] after some time.
pub(crate) fn cluster_after(text: &str, millis: u64) -> Playground {
    let mut cluster = cluster(text);
    advance(&mut cluster, millis);
    cluster
}

/// Parses a step of a protocol.
pub(crate) fn parse_step<P: Protocol>(text: &str) -> Step {
    let timers: Vec<&'static str> = P::Timer::ALL.iter().map(|timer| timer.name()).collect();
    Step::parse(text, &timers).unwrap_or_else(|why| panic!("{text}: {why}"))
}

/// Runs a cluster with the random faults of its seed. Calls `observe` after every step.
pub(crate) fn run_with_faults<P: Protocol>(cluster: &mut Cluster<P>, end: Time, mut observe: impl FnMut(&Cluster<P>)) {
    for (at, step) in faults::plan::<P>(cluster.setup().seed, cluster.count(), end) {
        while schedule::step_until(cluster, at).expect("an event that is due is possible") {
            observe(cluster);
        }
        schedule::run(cluster, at).expect("no event is due before the fault");
        if cluster.apply(&step).is_ok() {
            observe(cluster);
        }
    }
}

/// Parses a scenario file.
pub(crate) fn scenario(text: &str) -> Scenario {
    Scenario::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// A scenario with settings such as `seed=7 num_nodes=3` and a script, in which `; ` also ends a line.
pub(crate) fn script(text: &str, lines: &str) -> Scenario {
    let (settings, lines) = (settings(text), lines.replace("; ", "\n"));
    Scenario { settings: settings.clone(), ..scenario(&format!("{settings}script = '''\n{lines}\n'''")) }
}

/// The cluster at the end of a [`script`].
pub(crate) fn play_script(text: &str, lines: &str) -> Playground {
    play(&script(text, lines)).into_cluster()
}

/// A shipped scenario.
pub(crate) fn shipped_scenario(name: &str) -> Scenario {
    let file = shipped().iter().find(|(known, _)| *known == name);
    scenario(file.unwrap_or_else(|| panic!("no scenario `{name}` is shipped")).1)
}

/// A scenario of `tests/scenarios/`. The shipped stories get better; these stay as they are, so tests can name their
/// moments and their sentences.
pub(crate) fn fixed_scenario(name: &str) -> Scenario {
    let file = format!("{}/tests/scenarios/{name}.toml", env!("CARGO_MANIFEST_DIR"));
    scenario(&std::fs::read_to_string(&file).unwrap_or_else(|error| panic!("{file}: {error}")))
}

/// Creates the cluster of a scenario. Nothing runs yet.
pub(crate) fn start(scenario: &Scenario) -> Run {
    Run::new(scenario).unwrap_or_else(|why| panic!("{why}\n{scenario}"))
}

/// Plays a scenario to its end. Every expectation must hold.
pub(crate) fn play(scenario: &Scenario) -> Run {
    let mut run = start(scenario);
    run.play(&mut |_| ()).unwrap_or_else(|failure| panic!("{failure}\n{scenario}"));
    run
}

/// Opens a scenario or a saved run at its moment, as the page does.
pub(crate) fn open_run(scenario: &Scenario) -> Run {
    let mut run = start(scenario);
    run.open().unwrap_or_else(|why| panic!("{why}\n{scenario}"));
    run
}

/// Seeks in slices of this many events.
pub(crate) fn seek(run: &mut Run, target: SeekTarget, slice: u64) {
    run.start_seek(target);
    while run.continue_seek(slice).unwrap_or_else(|why| panic!("{target:?}: {why}")).is_none() {}
}

/// The scenario format that this version writes.
pub(crate) fn current_format() -> u64 {
    let text = Scenario::default().to_string();
    let number = text.lines().next().and_then(|line| line.strip_prefix("format = "));
    number.expect("a file begins with its format").parse().expect("a number")
}
