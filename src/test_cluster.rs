//! A cluster for the tests of a protocol of your own.
//!
//! ```
//! use raft_playground::node::{Context, Node};
//! use raft_playground::test_cluster::TestCluster;
//!
//! /// A server that does nothing.
//! #[derive(Clone, PartialEq, Eq, Hash, Debug)]
//! struct Silent;
//!
//! impl Node for Silent {
//!     const NAME: &'static str = "silent";
//!     type Message = ();
//!     type Disk = ();
//!
//!     fn start(_: &(), _: &mut Context<Self>) -> Self {
//!         Silent
//!     }
//! }
//!
//! let mut cluster = TestCluster::<Silent>::new(3);
//! cluster.apply("put c1 a 1");
//! cluster.run("1s");
//! cluster.expect("waits c1");
//! ```
//!
//! All functions panic with one clear text if something is wrong, so tests need no other checks. The text has a
//! scenario that shows the failure, and the commands that replay it. The scenario is also written to
//! `target/failures/`, with the name of the test.
//!
//! A check that gives up fails the test, because the test would otherwise pass unchecked. All other [gaps](Gap) are in
//! the output of the test, which `--nocapture` shows.

use std::fmt::Display;
use std::marker::PhantomData;
use std::ops::Range;

use crate::check::{Gap, LIVENESS};
pub use crate::drive::explore::Bounds;
use crate::drive::explore::{Search, Status};
use crate::node::{HasMember, Member};
use crate::playground::settings::Settings;
use crate::playground::view::NodeCard;
use crate::playground::{self, Playground};
use crate::protocol::FromSizes;
use crate::protocol::explore::Explorable;
use crate::scenario::{Condition, Line, Scenario, ScriptAction, Wait};
use crate::search::swarm_gaps::SwarmGap;
use crate::search::{FailingRun, Shrinker, SwarmConfig, counterexample_scenario};
use crate::sim::{Links, Refused};
use crate::types::{NodeId, Span, Time};

/// How long [`Harness::wait_for`] waits.
const LONGEST_WAIT: Span = Span::secs(60);
/// How long the faults of a run in [`Harness::swarm`] last.
const FAULTS: Span = Span::secs(10);
/// With more messages in flight, a test fails before it runs out of memory.
const MAX_MESSAGES: usize = 5_000;
/// Where the scenarios of failed tests go.
const FAILURES: &str = "target/failures";

const SHRUNK: &str = "This is the smallest run found that fails in the same way. Its details may differ.";

/// A running cluster of a [`Node`](crate::node::Node), in virtual time.
pub type TestCluster<N> = Harness<Member<N>>;

/// A running cluster of any [`Protocol`](crate::protocol::Protocol), in virtual time. It registers the protocol, so two
/// protocols in one test program need different names.
pub struct Harness<P> {
    cluster: Playground,
    /// The gaps of the run that were reported.
    reported: Vec<Gap>,
    protocol: PhantomData<fn() -> P>,
}

impl<P: Explorable<Config: FromSizes>> Harness<P> {
    /// Starts a cluster with so many servers, from 1 to 9, and three clients.
    ///
    /// # Panics
    ///
    /// If a cluster cannot have so many servers, or a server breaks a guarantee when it starts.
    #[track_caller]
    pub fn new(servers: u8) -> Self {
        Self::with_settings(&format!("{}={servers}", P::Config::PROCESSES[0].name))
    }

    /// Starts a cluster with the settings of a scenario file: `num_nodes=3 seed=7 network.loss=20%`.
    ///
    /// # Panics
    ///
    /// If a setting is invalid, or a server breaks a guarantee when it starts.
    #[track_caller]
    pub fn with_settings(pairs: &str) -> Self {
        playground::add::<P>();
        let mut settings = Settings { protocol: P::VOCABULARY.protocol.to_string(), ..Settings::default() };
        for pair in pairs.split_whitespace() {
            let (name, value) = or_panic(pair.split_once('=').ok_or(format!("`{pair}`: expected NAME=VALUE")));
            or_panic(settings.set(name, value));
        }
        let mut harness =
            Harness { cluster: or_panic(playground::open(&settings)), reported: Vec::new(), protocol: PhantomData };
        harness.check();
        harness
    }

    /// Lets time pass: `1s`, `250ms`.
    ///
    /// # Panics
    ///
    /// If a guarantee breaks, or thousands of messages are in flight.
    #[track_caller]
    pub fn run(&mut self, span: &str) {
        let end = self.cluster.moment().at + or_panic(span.parse::<Span>());
        while self.step_until(end) {}
        or_panic(self.cluster.advance_to(end.into()));
    }

    /// Carries out a step: `crash leader`, `partition n1 | n2 n3`, `put c1 a 1`.
    /// `docs/scenarios/reference.md` lists all of them.
    ///
    /// # Panics
    ///
    /// If the step is not possible now, or if a guarantee breaks.
    #[track_caller]
    pub fn apply(&mut self, step: &str) {
        if let Err(why) = self.cluster.apply(step) {
            self.fail(&format!("`{step}`: {why}"));
        }
        self.check();
    }

    /// Checks a condition: `leader`, `kv n1 a = 1`, `answer c1 = OK`.
    /// `docs/scenarios/reference.md` lists all of them.
    ///
    /// # Panics
    ///
    /// If it does not hold.
    #[track_caller]
    pub fn expect(&self, condition: &str) {
        let parsed = parse_condition(condition);
        if let Err(seen) = parsed.check(&self.cluster) {
            let mut scenario = self.scenario();
            let moment = self.cluster.moment();
            scenario.script.push(Line { wait: Some(Wait::At(moment)), action: Some(ScriptAction::Expect(parsed)) });
            fail(&format!("`{condition}` does not hold at {}: {seen}\n{}", moment.at, self.describe()), &scenario);
        }
    }

    /// Lets time pass until a condition holds.
    ///
    /// # Panics
    ///
    /// If it does not hold within 60 s of virtual time, or as [`Harness::run`].
    #[track_caller]
    pub fn wait_for(&mut self, condition: &str) {
        let parsed = parse_condition(condition);
        let end = self.cluster.moment().at + LONGEST_WAIT;
        while parsed.check(&self.cluster).is_err() && self.step_until(end) {}
        self.expect(condition);
    }

    /// Ends the test with the run so far, for a check of your own.
    ///
    /// # Panics
    ///
    /// Always.
    #[track_caller]
    pub fn fail(&self, why: &str) -> ! {
        fail(why, &self.scenario())
    }

    /// What the checks have left out in this run so far. To fail a test for that, assert that it is empty.
    pub fn gaps(&self) -> &[Gap] {
        self.cluster.gaps()
    }

    /// The state of each server, in order. None for a server that is down.
    ///
    /// # Panics
    ///
    /// If another protocol has the same name.
    pub fn states(&self) -> &[Option<P>] {
        self.cluster.states::<P>().expect("no other protocol has the same name")
    }

    /// Runs a new cluster for each seed, with the settings of this one; all others are random. For 10 s servers crash,
    /// the network splits, messages get lost, and disks and clocks are slow. Then the faults end, and all clients must
    /// get answers within 10 s.
    ///
    /// # Panics
    ///
    /// If a guarantee breaks, or a client gets no answer in the end.
    #[track_caller]
    pub fn swarm(&self, seeds: Range<u64>) {
        let settings = self.cluster.settings().clone();
        let config = SwarmConfig { settings, span: FAULTS, invariant: None, randomize: true };
        let mut gaps = Vec::new();
        for seed in seeds {
            let mut run = or_panic(config.start(seed));
            let Some(Err(mut failed)) = run.finish_until(&|| false) else {
                SwarmGap::count(&mut gaps, seed, run.gaps());
                continue;
            };
            if failed.invariant() == LIVENESS {
                failed = config.shrink_liveness(failed);
            }
            let scenario = failed.failing_run().and_then(shrink).unwrap_or_else(|| failed.scenario(FAULTS));
            fail(&format!("seed {seed}: {}\n{SHRUNK}", failed.failure), &scenario);
        }
        for counted in &gaps {
            report(&counted.gap, counted);
        }
    }

    /// Tries every order of events from this moment on, within these bounds: messages arrive in any order, timers run
    /// out at any time. Checks all guarantees, also linearizability, unless [`Bounds::invariants`] names some. Returns
    /// how many different states there are.
    ///
    /// # Panics
    ///
    /// If a guarantee breaks, with the shortest schedule. Also if there are more states than [`Bounds::states`].
    #[track_caller]
    pub fn explore(&self, mut bounds: Bounds) -> u64 {
        if bounds.invariants.is_empty() {
            bounds.invariants = self.cluster.checks().iter().map(|check| check.invariant.to_string()).collect();
        }
        let most = bounds.states;
        let mut explorer = or_panic(self.cluster.explore(bounds, Search::Breadth));
        while explorer.advance(u64::MAX) == Status::Running {}
        if let Some(found) = explorer.found() {
            let scenario = or_panic(counterexample_scenario(&self.cluster, &found, ""));
            fail(&format!("{} is broken: {}", found.invariant, found.text), &scenario);
        }
        assert!(explorer.status() != Status::Full, "too many states to explore (more than {most}): use tighter bounds");
        for gap in explorer.gaps().iter().filter(|gap| !self.reported.contains(gap)) {
            report(gap, &gap.text);
        }
        explorer.progress().states
    }

    /// Takes the next step if it is due by `end`, and checks it.
    #[track_caller]
    fn step_until(&mut self, end: Time) -> bool {
        let has_stepped = or_panic(self.cluster.step_until(end));
        self.check();
        if self.cluster.steps().is_multiple_of(1_000) && self.cluster.delivery_steps(Links::All).len() > MAX_MESSAGES {
            self.fail(&format!(
                "more than {MAX_MESSAGES} messages are in flight: does each message cause several new ones?"
            ));
        }
        has_stepped
    }

    #[track_caller]
    fn check(&mut self) {
        if self.cluster.has_violation()
            && let Some(violation) = self.cluster.view(None).violation
        {
            let whole = self.scenario();
            let scenario = shrink(FailingRun::from_scenario(&whole)).unwrap_or(whole);
            fail(&format!("{} is broken: {}\n{SHRUNK}", violation.invariant, violation.text), &scenario);
        }
        for gap in self.cluster.gaps() {
            if !self.reported.contains(gap) {
                report(gap, &gap.text);
                self.reported.push(gap.clone());
            }
        }
    }

    /// A line for each server, and one more if the cluster has come to rest.
    fn describe(&self) -> String {
        let view = self.cluster.view(None);
        let servers = view.nodes.iter().map(|NodeCard { name, up, node, .. }| {
            let role = if *up { node.role } else { "down" };
            let epoch = node.epoch.as_ref().map(|epoch| format!(" in {} {}", P::VOCABULARY.epoch, epoch.text));
            format!(
                "\n{name}: {role}{}, {} of {} entries committed",
                epoch.unwrap_or_default(),
                node.committed,
                node.last_slot
            )
        });
        servers
            .chain(view.due.is_none().then(|| "\nNo messages are in flight, and no timers are running.".to_string()))
            .collect()
    }

    /// The run so far. It has no hash, because the next version of the protocol will replay it.
    fn scenario(&self) -> Scenario {
        Scenario { hash: None, ..Scenario::from_run(&self.cluster) }
    }
}

impl<P: Explorable<Config: FromSizes> + HasMember> Harness<P> {
    /// The servers that run, in order.
    pub fn nodes(&self) -> impl Iterator<Item = &P::Node> {
        self.states().iter().flatten().map(|state| &state.member().node)
    }

    /// The state of a server: `node(1)` is that of n1. None if it is down.
    pub fn node(&self, number: u8) -> Option<&P::Node> {
        Some(&self.states().get(NodeId(number).index())?.as_ref()?.member().node)
    }
}

/// Says that something was not checked, and fails the test if that is because a check has given up.
#[track_caller]
fn report(gap: &Gap, text: &dyn Display) {
    if let Some(why) = Gap::why_inconclusive([gap]) {
        panic!("{text}\nThe test is inconclusive, because {why}.");
    }
    eprintln!("{text}");
}

/// Like `unwrap`, with the sentence of the error and the line of the test.
#[track_caller]
fn or_panic<T>(result: Result<T, impl Display>) -> T {
    match result {
        Ok(value) => value,
        Err(why) => panic!("{why}"),
    }
}

#[track_caller]
fn parse_condition(text: &str) -> Condition {
    match Condition::parse(&text.split_whitespace().collect::<Vec<_>>()) {
        Ok((condition, [])) => condition,
        Ok((_, rest)) => panic!("`{text}`: unexpected `{}`", rest.join(" ")),
        Err(why) => panic!("`{text}`: {why}"),
    }
}

/// None if the run does not fail again, for example because the protocol is not deterministic.
fn shrink(run: Result<FailingRun, Refused>) -> Option<Scenario> {
    let mut shrinker = run.and_then(Shrinker::new).ok()?;
    while shrinker.advance(u64::MAX) {}
    Some(shrinker.scenario())
}

/// Ends the test with a scenario that shows the failure.
#[track_caller]
fn fail(why: &str, scenario: &Scenario) -> ! {
    // A test runs in a thread with its name.
    let test = std::thread::current().name().unwrap_or("failure").replace("::", "-");
    let file = format!("{FAILURES}/{test}.toml");
    let written = std::fs::create_dir_all(FAILURES).and_then(|()| std::fs::write(&file, scenario.to_string()));
    let (hint, file) = if written.is_ok() { ("", &*file) } else { ("Save this as failure.toml.\n", "failure.toml") };
    panic!("{why}\n\n{scenario}\n{hint}Replay it: cargo run -- run {file}\nWatch it:  cargo run -- serve {file}\n")
}
