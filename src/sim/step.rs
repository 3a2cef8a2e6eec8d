//! Steps: everything that can happen to a cluster, as data.
//!
//! Each step has exactly one text, such as `crash n3`, `deliver n1->n3#17` or `put c1 a val_7`, see
//! [`Step::parse`](super::Step::parse). A step may name a node, a message or a timer that does not exist. Then
//! [`Cluster::apply`](super::Cluster::apply) refuses it.

// To add a step:
//
// If an existing step can express it, add only a shorthand, as `heal` is for `heal all`. In `src/sim/step_text.rs`,
// parse it in `Step::read`, and add its verb to `FIRST_WORDS`. Saved runs contain the step that it stands for.
// Otherwise:
//
// 1. Add a variant at the end of `Step`. The hash of a run covers the positions of the variants.
// 2. In `src/sim/step_text.rs`, parse it as above, and print it. The compiler lists the other places that must handle
//    it, such as `apply_admin` in `src/sim/admin.rs`.
// 3. Emit an event, as `event_text.rs` describes.
// 4. To let the fuzzer take the step, add it to `src/sim/faults.rs`. Add it to `tests/native/common/any_step.rs`, too.
// 5. Earlier releases can't read a file with this step, so such a file needs a new format in `src/scenario/format.rs`,
//    as one with a `point` line has.
//
// In both cases, describe the step in `docs/scenarios/reference.md`, including its grammar, and run `cargo test`.

use crate::kv::{Command, Read};
use crate::protocol::AdminCommand;
use crate::sim::{Drift, Links, Rule};
use crate::types::{ClientId, MessageId, NodeId, NodeSet, Span, Spread, Text, Time};

/// One thing that happens to a cluster.
// The hash of a run depends on the order of the variants: add new ones at the end.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Step {
    /// Virtual time passes until this moment. Not possible if another step is due before it.
    Until(Time),
    /// A message arrives, even if it is not due yet.
    Deliver(MessageId),
    /// A message is lost.
    Drop(MessageId),
    /// A message is duplicated. The copy arrives a little later.
    Duplicate(MessageId),
    /// A message arrives later, by this duration.
    Delay(MessageId, Span),
    /// A node's timer fires, even if it is not due yet.
    Timeout(NodeId, &'static str),
    /// The oldest unflushed write of a node reaches the disk.
    Flush(NodeId),
    /// A client sends its next request or retries the running one, instead of waiting any longer.
    Wake(ClientId),
    /// A node crashes. Only data on disk survives.
    Crash(NodeId),
    /// A node crashes during its oldest unflushed write.
    Tear(NodeId),
    /// A new node starts with an empty disk. Its ID must be the next free one.
    Start(NodeId),
    /// An operator sends a command to a node.
    AdminCommand(NodeId, AdminCommand),
    /// An option of the protocol gets a new value, for all nodes.
    Set(Text, Text),
    /// A crashed node restarts from its disk.
    Restart(NodeId),
    /// A node is paused. Its timers do not fire, and it reads arriving messages only after it resumes.
    Pause(NodeId),
    /// A paused node resumes.
    Resume(NodeId),
    /// All crashed nodes restart, and all paused nodes resume.
    ResumeAll,
    /// Links are cut. No message gets through.
    Cut(Links),
    /// Links are healed.
    Heal(Links),
    /// All links between a node and the other nodes are cut.
    Isolate(NodeId),
    /// The nodes split into these groups. Links between groups are cut, and links within a group are healed. Nodes that
    /// are in none of the groups form one more.
    Partition(Vec<NodeSet>),
    /// A rule of some links changes.
    Rule(Links, Rule),
    /// A node's clock runs faster or slower. This affects timers that start from now on.
    Drift(NodeId, Drift),
    /// Writes to the disk of a node, or of all nodes, take this long from now on.
    Disk(Option<NodeId>, Spread),
    /// A user gives a client a request.
    Request {
        /// The client.
        client: ClientId,
        /// The command.
        command: Command,
        /// The node that gets the first attempt. None for the node that the client believes to be the leader.
        to: Option<NodeId>,
        /// How to answer a `get`. None for the way that the cluster is configured to use.
        read: Option<Read>,
    },
    /// Clients start or stop sending random requests.
    Traffic(bool),
    /// The main timers of all nodes will fire at the same time: when the first of them is due.
    Align,
    /// The main timers of the nodes will fire one after another, far enough apart for the first node to win its
    /// election.
    Spread,
    /// An operator wipes, backs up or restores a node's disk.
    ChangeDisk(NodeId, DiskOp),
    /// An option of the protocol gets a new value, for a single node.
    SetOn(NodeId, Text, Text),
}

/// What an operator does with a node's disk.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum DiskOp {
    /// Deletes everything. The node must be down.
    Wipe,
    /// Makes a backup. It replaces an earlier one.
    Backup,
    /// Replaces the data with the last backup. The node must be down.
    Restore,
}

impl DiskOp {
    /// All operations, with the words that steps use for them.
    pub const ALL: [(&'static str, DiskOp); 3] =
        [("wipe", DiskOp::Wipe), ("backup", DiskOp::Backup), ("restore", DiskOp::Restore)];

    /// The operation with this word.
    pub(super) fn find(word: &str) -> Option<DiskOp> {
        DiskOp::ALL.iter().find(|(name, _)| *name == word).map(|(_, op)| *op)
    }

    /// The word in steps.
    pub(super) fn name(self) -> &'static str {
        // `ALL` is in the order of the variants.
        let (name, _) = DiskOp::ALL[self as usize];
        name
    }
}
