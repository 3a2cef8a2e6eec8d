//! Invariants: what must hold after every step of every run.

use std::fmt::Arguments;

use serde::Serialize;

use super::{Protocol, Values};
use crate::types::{ClientId, NodeId};

/// An invariant of a protocol, such as "at most one leader in each term". It is about states, or about how a step may
/// change them.
pub struct Invariant<P: Protocol> {
    /// The name in files and on the command line: `election-safety`.
    pub name: &'static str,
    /// What it guarantees, in one sentence.
    pub sentence: &'static str,
    /// Where it is stated: `Raft §5.2, Figure 3`.
    pub section: &'static str,
    /// The parts of a node that it depends on, as bits that the protocol defines. The invariant is checked only after a
    /// step that changed one of them, see [`Protocol::changed_parts`]. Use [`ANY_CHANGE`] to check it after every
    /// change.
    pub depends_on: u32,
    /// Compares the node that a step changed with the other nodes and with what is known about earlier states.
    pub check: fn(&P::InvariantState, &NodeChange<'_, P>) -> CheckResult,
}

/// All parts of a node, for [`Invariant::depends_on`] and [`Protocol::changed_parts`].
pub const ANY_CHANGE: u32 = u32::MAX;

/// The result of checking an invariant.
pub type CheckResult = Result<(), Box<Contradiction>>;

/// Why an invariant does not hold.
///
/// ```
/// use raft_playground::protocol::Contradiction;
/// use raft_playground::types::NodeId;
///
/// let (n1, n2) = (NodeId(1), NodeId(2));
/// let found = Contradiction::new(format_args!("{n1} and {n2} both lead term 3"));
/// let found = found.has(n1, 0, format_args!("leads term 3")).has(n2, 0, format_args!("leads term 3"));
/// assert_eq!((found.text.as_str(), found.claims.len()), ("n1 and n2 both lead term 3", 2));
/// ```
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Contradiction {
    /// One sentence without a full stop.
    pub text: String,
    /// The facts that contradict each other, as data that the page can highlight. The one of the changed node comes
    /// first.
    pub claims: Vec<Claim>,
}

/// One of the facts that contradict each other.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Claim {
    /// The node that it is about. None for a fact about an earlier state, or about what a client saw.
    pub node: Option<NodeId>,
    /// The slot that it is about, if any.
    pub slot: Option<u64>,
    /// The fact: `put a 1, term 2`, `leads term 3`.
    pub value: String,
}

// These functions take `Arguments` and are never inlined: checks are part of the first package that the page loads, and
// this keeps it small.
impl Contradiction {
    /// A contradiction without claims.
    #[cold]
    #[inline(never)]
    pub fn new(text: Arguments<'_>) -> Box<Self> {
        Box::new(Contradiction { text: text.to_string(), claims: Vec::new() })
    }

    /// Adds what a node has or says. `slot` is 0 if the claim is about no slot.
    #[cold]
    #[inline(never)]
    #[must_use]
    pub fn has(mut self: Box<Self>, node: NodeId, slot: u64, value: Arguments<'_>) -> Box<Self> {
        self.claims.push(Claim { node: Some(node), slot: (slot > 0).then_some(slot), value: value.to_string() });
        self
    }

    /// Adds what was true earlier. `slot` is 0 if the claim is about no slot.
    #[cold]
    #[inline(never)]
    #[must_use]
    pub fn was(mut self: Box<Self>, slot: u64, value: Arguments<'_>) -> Box<Self> {
        self.claims.push(Claim { node: None, slot: (slot > 0).then_some(slot), value: value.to_string() });
        self
    }
}

/// The cluster after a step that changed a node. If a step changes several nodes, there is one `NodeChange` for each.
#[non_exhaustive]
pub struct NodeChange<'a, P: Protocol> {
    /// The node that the step changed.
    pub node: NodeId,
    /// All nodes, in order. None for a node that is down.
    pub nodes: &'a [Option<P>],
    /// Disks, configuration, and the other effects of the step.
    pub context: &'a dyn StepContext<P>,
    /// Which kinds of events the step produced.
    pub activity: StepActivity,
    /// Which parts of the node changed, see [`Protocol::changed_parts`].
    pub parts: u32,
}

/// What invariants can see in addition to the nodes.
pub trait StepContext<P: Protocol> {
    /// The current configuration of the cluster.
    fn config(&self) -> &P::Config;

    /// Whether `is` holds for the configuration of any node. An option can have another value on a single node.
    fn any_config(&self, is: &dyn Fn(&P::Config) -> bool) -> bool {
        is(self.config())
    }

    /// What is on a node's disk.
    fn disk(&self, id: NodeId) -> &P::Durable;

    /// Which of the next three methods may find something for this node. Checking this first is faster.
    fn activity(&self, node: NodeId) -> StepActivity {
        let _ = node;
        StepActivity { noted: true, sent: true, requested: true }
    }

    /// Calls `each` for every note of this node in the last step.
    fn notes(&self, node: NodeId, each: &mut dyn FnMut(&P::Note));

    /// Calls `each` for every message that left this node in the last step, with its receiver.
    fn sent(&self, node: NodeId, each: &mut dyn FnMut(NodeId, &P::Message));

    /// Calls `each` for every request that a client sent for the first time in the last step, with its number.
    fn new_requests(&self, each: &mut dyn FnMut(ClientId, u64));

    /// Receives the kind and the values of a contradiction's text, and then those of each of its claims.
    #[doc(hidden)]
    fn report_kinds(&self, kinds: Vec<(&'static str, Values)>) {
        let _ = kinds;
    }
}

/// Which kinds of events a step produced.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct StepActivity {
    /// The node reported notes.
    pub noted: bool,
    /// Messages left the node.
    pub sent: bool,
    /// A client sent a request.
    pub requested: bool,
}

impl<'a, P: Protocol> NodeChange<'a, P> {
    /// The cluster after a step that changed `node` in any way.
    pub fn new(node: NodeId, nodes: &'a [Option<P>], context: &'a dyn StepContext<P>) -> Self {
        NodeChange { node, nodes, context, activity: context.activity(node), parts: ANY_CHANGE }
    }

    /// The state of the changed node. None if it has just crashed.
    pub fn state(&self) -> Option<&P> {
        self.nodes[self.node.index()].as_ref()
    }
}
