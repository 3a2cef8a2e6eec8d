//! A protocol that violates its own invariants, for tests of the code that has to notice it. Each node counts its
//! timeouts, and none may count higher than the configuration allows. Clients get no answers.

use raft_playground::internals::sim::Setup;
use raft_playground::protocol::view::{
    DescribeMessage, DescribeNote, EventText, MessageView, NodeView, RoleMark, Shape, Vocabulary, Weight, Window,
};
use raft_playground::protocol::{
    ANY_CHANGE, CheckResult, Contradiction, Durable, Effects, Input, Invariant, NodeChange, Protocol, TimerName,
};
use raft_playground::types::{NodeId, Span, Spread};

/// The state of a node.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Toy {
    count: u64,
    config: Config,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Config {
    /// The highest count that does not violate the invariant `bounded`.
    pub(crate) max_count: u64,
    /// Whether the nodes claim to be leaders.
    pub(crate) leads: bool,
    /// A node panics when it reaches this count.
    pub(crate) panics_at: u64,
    /// The count with which the second node starts.
    pub(crate) start_count: u64,
}

/// A cluster of two nodes with a timeout every ten milliseconds.
pub(crate) fn setup(config: Config) -> Setup<Toy> {
    Setup::new(1, config)
}

/// A configuration that violates nothing.
pub(crate) const CORRECT: Config = Config { max_count: u64::MAX, leads: true, panics_at: u64::MAX, start_count: 0 };

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Disk;

impl Durable for Disk {
    type Write = ();
    type Receipt = ();

    fn write(&mut self, (): &()) {}

    fn describe((): &()) -> String {
        "nothing".to_string()
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) struct Tick;

impl TimerName for Tick {
    const ALL: &'static [Self] = &[Tick];

    fn name(self) -> &'static str {
        "tick"
    }
}

/// A message that no node ever sends.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Nothing;

impl DescribeMessage for Nothing {
    fn kind(&self) -> &'static str {
        "nothing"
    }

    fn bytes(&self) -> u64 {
        1
    }

    fn view(&self) -> MessageView {
        let (kind, shape, label) = (self.kind(), Shape::Dot, String::new());
        MessageView { kind, shape, reply: false, sign: None, epoch: None, label, facts: Vec::new() }
    }
}

/// A node has counted to this number.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Counts(u64);

impl DescribeNote for Counts {
    fn describe(&self) -> EventText {
        EventText::new(Weight::Story, "", format!("counts to {}", self.0))
    }
}

/// The highest count that any node had.
#[derive(Clone, Debug, Default)]
pub(crate) struct HighestCount(u64);

fn bounded(_: &HighestCount, change: &NodeChange<'_, Toy>) -> CheckResult {
    match change.state() {
        Some(toy) if toy.count > toy.config.max_count => {
            let found = Contradiction::new(format_args!("{} counts to {}", change.node, toy.count));
            Err(found.has(change.node, toy.count, format_args!("counted")))
        }
        _ => Ok(()),
    }
}

/// Fails if a change was left out of the invariant state.
fn one_by_one(past: &HighestCount, change: &NodeChange<'_, Toy>) -> CheckResult {
    match change.state() {
        Some(toy) if toy.count > past.0 + 1 => {
            let (before, now) = (past.0, toy.count);
            Err(Contradiction::new(format_args!("{} goes from {before} to {now}", change.node)))
        }
        _ => Ok(()),
    }
}

impl Protocol for Toy {
    type Config = Config;
    type Durable = Disk;
    type Message = Nothing;
    type Timer = Tick;
    type Note = Counts;
    type InvariantState = HighestCount;

    const VOCABULARY: Vocabulary = raft_playground::raft::Raft::VOCABULARY;

    fn node_count(_: &Config) -> u8 {
        2
    }

    fn node_name(_: &Config, id: NodeId) -> String {
        format!("toy {}", id.0)
    }

    fn client_endpoints(_: &Config) -> Vec<NodeId> {
        vec![NodeId(1)]
    }

    fn from_disk(id: NodeId, config: &Config, _: &Disk, out: &mut Effects<Self>) -> Self {
        out.arm(Tick, Spread::exactly(Span::millis(10)));
        Toy { count: if id.0 == 2 { config.start_count } else { 0 }, config: config.clone() }
    }

    fn handle(&mut self, config: &Config, input: Input<Self>, out: &mut Effects<Self>) {
        let Input::Timeout(Tick) = input else { return };
        self.count += 1;
        assert_ne!(self.count, config.panics_at, "the test wants this node to panic");
        out.note(Counts(self.count));
        out.arm(Tick, Spread::exactly(Span::millis(10)));
    }

    fn last_slot(&self) -> u64 {
        0
    }

    fn committed(&self) -> u64 {
        0
    }

    fn is_leader(&self) -> bool {
        self.config.leads
    }

    fn epoch(&self) -> u64 {
        0
    }

    fn observe(&self, _: &Config, _: Window) -> NodeView {
        NodeView::new("toy", if self.config.leads { RoleMark::Crown } else { RoleMark::Plain })
    }

    fn invariants() -> &'static [Invariant<Self>] {
        &[
            Invariant {
                name: "bounded",
                sentence: "No node counts higher than allowed.",
                section: "§1",
                depends_on: ANY_CHANGE,
                check: bounded,
            },
            Invariant {
                name: "one-by-one",
                sentence: "No count is skipped.",
                section: "§2",
                depends_on: ANY_CHANGE,
                check: one_by_one,
            },
        ]
    }

    fn remember(past: &mut HighestCount, change: &NodeChange<'_, Self>) {
        past.0 = past.0.max(change.state().map_or(0, |toy| toy.count));
    }
}
