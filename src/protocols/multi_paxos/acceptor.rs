//! Acceptors store what was agreed. A command is chosen as soon as a majority of them has accepted it.

use crate::protocol::Breach;
use crate::protocols::multi_paxos::bugs::PaxosBug;
use crate::protocols::multi_paxos::{Accepted, Ballot, Config, Disk, Message, Note, Out, Write};
use crate::types::NodeId;

/// An acceptor. It has its whole state on disk, so a crash loses nothing that it has promised or accepted.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Acceptor {
    /// The highest ballot that it has promised. Never decreases.
    pub(super) promised: Ballot,
    /// The highest promised ballot that is on disk. Other processes can only know of this one.
    pub(super) flushed: Ballot,
    /// For each slot, the command that it accepted in the highest ballot.
    pub(super) accepted: Accepted,
}

impl Acceptor {
    pub(super) fn from_disk(config: &Config, disk: &Disk, out: Out<'_>) -> Self {
        let forgets = config.has_bug(PaxosBug::ForgetPromise);
        let promised = if forgets { Ballot::default() } else { disk.promised };
        if promised != disk.promised {
            out.breach(Breach::new("bug-forgets-promise"));
        }
        Acceptor { promised, flushed: promised, accepted: disk.accepted.clone() }
    }

    /// Answers a leader. The acceptor agrees if the ballot is at least as high as every ballot that it has promised.
    pub(super) fn receive(&mut self, from: NodeId, message: Message, out: Out<'_>) {
        match message {
            Message::Prepare { ballot } if ballot >= self.promised => {
                if ballot > self.promised {
                    self.promised = ballot;
                    out.persist(Write::Promised(ballot));
                }
                out.note(Note::Promised { ballot });
                out.send(from, Message::Promise { ballot, accepted: self.accepted.clone() });
            }
            Message::Accept { ballot, slot, request } if ballot >= self.promised => {
                // Accepting a command also promises its ballot.
                self.promised = ballot;
                // This replaces a higher ballot only after a forgotten promise, which `promises-kept` reports.
                self.accepted.insert(slot, (ballot, request.clone()));
                out.persist(Write::Accepted(slot, ballot, request));
                out.note(Note::Accepted { slot, ballot });
                out.send(from, Message::AcceptOk { ballot, slot });
            }
            Message::Leads { ballot, .. } if ballot >= self.promised => out.send(from, Message::LeadsReply { ballot }),
            Message::Prepare { ballot } | Message::Accept { ballot, .. } | Message::Leads { ballot, .. } => {
                out.note(Note::Rejected { ballot, promised: self.promised });
                out.send(from, Message::Reject { ballot, promised: self.promised });
            }
            _ => {}
        }
    }
}
