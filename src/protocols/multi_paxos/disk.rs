//! What a process keeps across a crash.

use std::sync::Arc;

use super::{Ballot, SlotId, Slots};
use crate::kv::Request;
use crate::protocol::Durable;

/// The commands that an acceptor has accepted, with their ballots.
pub type Accepted = Slots<(Ballot, Arc<Request>)>;

/// The data on the disk of a process. Each kind of process uses only some of the fields.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// The highest ballot that an acceptor has promised, or that a leader has used.
    pub(super) promised: Ballot,
    /// The commands that an acceptor has accepted.
    pub(super) accepted: Accepted,
    /// The chosen commands that a leader or replica knows.
    pub(super) chosen: Slots<Arc<Request>>,
}

/// A write to disk.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Write {
    /// An acceptor has promised this ballot, or a leader uses it from now on.
    Promised(Ballot),
    /// An acceptor has accepted a command.
    Accepted(SlotId, Ballot, Arc<Request>),
    /// A leader or replica has learned which command is chosen for a slot.
    Chosen(SlotId, Arc<Request>),
}

impl Durable for Disk {
    type Write = Write;
    /// The highest promised ballot on disk.
    type Receipt = Ballot;

    fn write(&mut self, write: &Write) -> Ballot {
        match write {
            Write::Promised(ballot) => self.promised = *ballot,
            Write::Accepted(slot, ballot, request) => {
                self.promised = *ballot;
                self.accepted.insert(*slot, (*ballot, request.clone()));
            }
            Write::Chosen(slot, request) => {
                self.chosen.insert(*slot, request.clone());
            }
        }
        self.promised
    }

    fn describe(write: &Write) -> String {
        match write {
            Write::Promised(ballot) => format!("promised {ballot}"),
            Write::Accepted(slot, ballot, request) => format!("slot {slot} accepted in {ballot}: {}", request.command),
            Write::Chosen(slot, request) => format!("slot {slot} chosen: {}", request.command),
        }
    }
}
