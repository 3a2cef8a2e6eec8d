//! Judges the claims about the entries that a request has become, and about the copy from which a read was answered.

use raft_playground::types::{ClientId, NodeId};

use super::frames::{Frame, field, number_of, sent_command};
use super::history::{Application, text_of};
use super::judge::{Judge, value_of};

/// The request that has arrived in a step, from its client or forwarded: `3 of c1`.
fn arrived_request(frame: &Frame) -> &str {
    frame.transition.delivered.first().map_or("", |message| field(message, "request"))
}

impl Judge<'_> {
    pub(super) fn judge_retry(&self) -> Option<bool> {
        Some(match self.claim.kind {
            "appended" => self.was_appended()?,
            "retry-committed" => {
                self.is_retry(self.number("slot")) && self.was_applied(self.number("slot"), &self.text("command"))
            }
            "retry-skipped" => {
                let slot = self.number("slot");
                let is_skipped = self.has_event(|event| {
                    event.kind == "entry-skipped"
                        && number_of(event, "index") == slot
                        && text_of(event, "why") == "duplicate"
                });
                let ran_again = self.history.applications.iter().any(|it| it.slot == slot);
                self.number("first") < slot
                    && self.was_applied(self.number("first"), &self.text("command"))
                    && (self.is_retry(slot) || !self.get::<bool>("resent"))
                    && is_skipped
                    && (!ran_again || !self.history.assumptions_hold())
            }
            "applied-twice" => self.has_run_twice(),
            "copy-outdated" => self.was_copy_outdated()?,
            _ => return None,
        })
    }

    /// The steps in which a leader has proposed a command for a slot.
    fn proposals(&self, slot: u64, command: &str) -> impl Iterator<Item = &Frame> {
        self.history.frames.iter().map(|frame| &**frame).filter(move |frame| {
            let mut proposals = frame.events.iter().filter(|event| event.kind == "entry-proposed");
            proposals.any(|event| number_of(event, "index") == slot && text_of(event, "command") == command)
        })
    }

    /// Whether `command` was proposed for a slot after `client` had sent it again.
    fn is_retry(&self, slot: u64) -> bool {
        let client: ClientId = self.get("client");
        let command = self.text("command");
        let resends = |frame: &Frame| {
            let mut attempts = frame.events_of(client, "request-sent");
            attempts.any(|event| sent_command(event) == command && number_of(event, "attempt") > 1)
        };
        self.proposals(slot, &command)
            .any(|proposal| self.history.frames_between(0, proposal.steps).iter().any(|frame| resends(frame)))
    }

    /// Whether a slot has been applied with this command.
    fn was_applied(&self, slot: u64, command: &str) -> bool {
        let mut applications = self.history.applications.iter().filter(|it| it.slot == slot);
        self.proposals(slot, command).next().is_some() && applications.any(|it| it.runs(command))
    }

    /// One store has seen the command in both slots. Two nodes that each apply it in one of them do not count.
    fn has_run_twice(&self) -> bool {
        let slot = self.number("slot");
        let again = self.number("again");
        let command = self.text("command");
        let applications = &self.history.applications;
        let has_outcome = |it: &Application| it.verb == "get" || it.is_ok == (self.text("outcome") == "OK");
        let is_first_run = |it: &Application| it.slot == slot && it.runs(&command) && has_outcome(it);
        let repeats_first_run = |second: &Application| {
            let is_own_slot = |it: &&Application| it.node == second.node && it.slot == slot && it.at <= second.at;
            match applications.iter().rfind(is_own_slot) {
                Some(own) => is_first_run(own),
                // The node has got that slot in a snapshot.
                None => applications.iter().any(is_first_run),
            }
        };
        slot < again
            && self.error_fits_outcome()
            && self.own_command() == Some(command.clone())
            && applications.iter().any(|it| it.slot == again && it.runs(&command) && repeats_first_run(it))
    }

    /// Whether the value `error` names the error in the text of the outcome.
    pub(super) fn error_fits_outcome(&self) -> bool {
        let error = match self.text("outcome").split_once(": ") {
            Some(("key already exists", _)) => "exists",
            Some(("key not found", _)) => "missing",
            _ => "none",
        };
        self.text("error") == error
    }

    /// "The request" is that of the first sentence.
    fn was_appended(&self) -> Option<bool> {
        let node: NodeId = self.get("node");
        let headline = &self.answer.claims[0];
        let client: ClientId = value_of(headline, "client")?;
        let request = format!("{} of {client}", value_of::<u64>(headline, "seq")?);
        let is_answer = |frame: &Frame| frame.event(client, "request-answered").is_some();

        let appends = self
            .history
            .frames_where(|frame| frame.event(node, "entry-proposed").is_some() && arrived_request(frame) == request);
        let first = appends.iter().find(|it| it.after(node).last_slot == self.number("first"))?;
        let answered = self.history.frames_between(first.steps, u64::MAX).iter().find(|frame| is_answer(frame));
        let count = appends.iter().filter(|it| answered.is_none_or(|answered| it.steps < answered.steps)).count();
        // A sentence about a single append gives no count.
        let is_counted =
            self.number("count") == 1 || (count as u64, appends[0].steps) == (self.number("count"), first.steps);
        let is_uncommitted = first.after(node).committed < self.number("first");
        Some(is_counted && if self.get("waiting") { answered.is_none() } else { is_uncommitted })
    }

    /// "The write" is the one that the answer says a read has missed.
    fn was_copy_outdated(&self) -> Option<bool> {
        let node: NodeId = self.get("node");
        let slot = self.number("slot");
        let is_write = match self.other_claim(&["stale-read", "write-missed"]) {
            Some(claim) => self.was_applied(slot, &value_of::<String>(claim, "write").or(value_of(claim, "command"))?),
            None => self.history.applications.iter().any(|it| it.slot == slot && it.verb != "get"),
        };
        let has_read = |frame: &Frame| {
            let own = frame.after(node);
            let is_replaced = own.leads && frame.nodes_after.iter().any(|it| it.leads && it.epoch > own.epoch);
            frame.events_of(node, "read-answered").any(|event| number_of(event, "index") == self.number("applied"))
                && (is_replaced || !self.get::<bool>("replaced"))
        };
        Some(self.number("applied") < slot && is_write && self.history.any_frame(has_read))
    }
}
