//! Leadership transfer (dissertation, §3.10): a leader hands over to a node that an operator chooses.
//!
//! The leader holds new requests back, brings the target's log up to date, and then asks the target to start an
//! election at once (TimeoutNow). If the target has not taken over after an election timeout, the leader continues as
//! before.

use crate::protocol::{Refusal, refusal};
use crate::raft::state::{HeldRequest, Transfer};
use crate::raft::{Config, Message, Note, Out, Raft, Timer};
use crate::types::{NodeId, Spread};

impl Raft {
    /// Checks that this leader can hand over to `node`.
    pub(super) fn check_transfer(&self, node: NodeId) -> Result<(), Refusal> {
        let electorate = self.members().electorate();
        if node == self.id {
            Err(refusal!("already-leader"(node), "{node} leads already"))
        } else if !electorate.contains(node) {
            Err(refusal!(
                "not-voter"(node),
                "{node} does not vote, so it cannot lead: expected one of {}",
                electorate.to_string()
            ))
        } else {
            Ok(())
        }
    }

    /// Starts to hand over leadership to `target`.
    pub(super) fn start_transfer(&mut self, config: &Config, target: NodeId, out: Out<'_>) {
        let last = self.log.last_index();
        let Some(leader) = self.as_leader() else { return };
        leader.transfer = Some(Transfer { target, sent_timeout_now: false });
        let lacks = last.0.saturating_sub(leader.matched(target).0);
        out.note(Note::TransferStarted { target, lacks });
        out.arm(Timer::Transfer, Spread::exactly(config.election.min));
        self.replicate_to(config, target, out);
        // The target may have the whole log already, and then there is no acknowledgement to wait for.
        self.continue_transfer(config, target, out);
    }

    /// Sends TimeoutNow, once, if `node` is the target of a transfer and has the whole log. With less, up-to-date
    /// voters would refuse it (§5.4.1). Called whenever `node` acknowledges entries.
    pub(super) fn continue_transfer(&mut self, config: &Config, node: NodeId, out: Out<'_>) {
        let last = self.log.last_index();
        let Some(leader) = self.as_leader() else { return };
        let has_whole_log = leader.matched(node) == last;
        let Some(transfer) = &mut leader.transfer else { return };
        if transfer.target == node && has_whole_log && !transfer.sent_timeout_now {
            transfer.sent_timeout_now = true;
            self.send_timeout_now(config, node, out);
        }
    }

    /// Asks a node to start an election at once.
    pub(super) fn send_timeout_now(&mut self, config: &Config, to: NodeId, out: Out<'_>) {
        let term = self.term;
        let Some(leader) = self.as_leader() else { return };
        // This ends the leases for the rest of the term: the message may arrive, and the node win, at any later time.
        leader.sent_timeout_now = true;
        out.note(Note::TimeoutNowSent { target: to });
        self.send_as_leader(config, to, Message::TimeoutNow { term }, out);
    }

    /// The target has not taken over in time: handles the requests that were held back.
    pub(super) fn abort_transfer(&mut self, config: &Config, out: Out<'_>) {
        let Some(leader) = self.as_leader() else { return };
        let Some(transfer) = leader.transfer.take() else { return };
        let held = std::mem::take(&mut leader.held);
        out.note(Note::TransferAborted { target: transfer.target, held: held.len() as u64 });
        for HeldRequest { request, forwarded_by } in held {
            self.handle_request(config, &request, forwarded_by, out);
        }
    }
}
