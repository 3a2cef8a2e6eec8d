//! What survives a crash of a node, and the names of its timers.

use std::fmt::Debug;
use std::hash::Hash;

use crate::kv::Command;
use crate::types::NodeId;

/// The data that a disk holds when a run starts, in terms that fit every protocol. See
/// [`Protocol::initial_disk`](super::Protocol::initial_disk).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct InitialDisk {
    /// The node's current epoch. If none is given, it is the epoch of the last slot.
    pub epoch: Option<u64>,
    /// The node that got this node's vote in that epoch.
    pub vote: Option<NodeId>,
    /// The epoch and the command of each slot, beginning with slot 1.
    pub slots: Vec<(u64, Command)>,
}

/// The data on a node's disk. Only writes change it.
pub trait Durable: Clone + Default + Eq + Hash + Debug {
    /// One write, such as "append these entries".
    type Write: Clone + Eq + Hash + Debug;
    /// What [`Input::Flushed`](super::Input::Flushed) tells the node about a write that is on disk now.
    type Receipt: Copy + Eq + Hash + Debug;

    /// Applies a write that has reached the disk.
    fn write(&mut self, write: &Self::Write) -> Self::Receipt;

    /// Applies what is left of a write when the machine crashes during it: the first `whole` parts (such as entries),
    /// and a damaged next part. `whole` may be more than the write has.
    ///
    /// By default nothing of the write is left.
    fn tear(&mut self, write: &Self::Write, whole: u64) {
        let _ = (write, whole);
    }

    /// Removes what was only meant for the first start of the node, such as a given commit index.
    #[doc(hidden)]
    fn forget_first_start(&mut self) {}

    /// The write in a few words, for traces: `term 2, vote n1`.
    fn describe(write: &Self::Write) -> String;
}

/// The timers of a node, usually an enum. Each one runs at most once at a time.
pub trait TimerName: Copy + Eq + Ord + Hash + Debug + 'static {
    /// All timers of the protocol.
    const ALL: &'static [Self];

    /// The name in steps and in the page: `election`.
    fn name(self) -> &'static str;

    /// Whether the timer ends something that the node relies on, such as a lease, instead of telling the node to act.
    ///
    /// A process that was suspended checks its clock before it reads messages. So when a paused node resumes, expired
    /// deadlines fire before any waiting message arrives.
    fn is_deadline(self) -> bool {
        false
    }

    /// The position in [`TimerName::ALL`].
    fn index(self) -> usize {
        Self::ALL.iter().position(|timer| *timer == self).expect("ALL contains every timer")
    }

    /// The position in [`TimerName::ALL`] of the timer with this name.
    fn find(name: &str) -> Option<usize> {
        Self::ALL.iter().position(|timer| timer.name() == name)
    }
}
