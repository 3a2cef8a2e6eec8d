//! Explains why a client got its answer.

use super::answer::Explainer;
use crate::kv::{Command, KvError, outcome_text};
use crate::protocol::claim;
use crate::protocol::view::AppliedRequest;
use crate::types::{ClientId, NodeId};

impl<'a> Explainer<'a> {
    pub(super) fn explain_request(&mut self, client: ClientId, seq: Option<u64>) -> Result<(), String> {
        let count = self.view.clients.len();
        let card = self.view.clients.get(client.index());
        let card = card.ok_or_else(|| format!("there is no {client}: expected c1 to c{count}"))?;
        let latest = card.running.as_ref().map(|running| running.seq).or(card.last.as_ref().map(|last| last.seq));
        match (seq.or(latest), &card.running) {
            (None, _) => self.say(claim!("no-request"(client), "{client} has not sent a request yet.")),
            (Some(seq), _) if Some(seq) > latest => return Err(format!("{client} has not sent request {seq} yet")),
            (Some(seq), Some(running)) if running.seq == seq => self.explain_waiting(card, running),
            (Some(seq), _) => {
                match self.last_event_of(client.into(), |event| event.answered.contains(&(client, seq))) {
                    Some(event) => self.add_answer(client, seq, event),
                    None => {
                        self.say(claim!("answered"(client, seq), "Request {seq} of {client} has its answer."));
                        self.add_unrecorded();
                    }
                }
            }
        }
        Ok(())
    }

    /// Says what the answer was and where it came from. `index` is the event in which the client got it.
    fn add_answer(&mut self, client: ClientId, seq: u64, index: usize) {
        self.add_event(index);
        if self.record.events[index].has("request-failed") {
            self.say(claim!(
                "outcome-unknown"(client, seq),
                "This only means that the node stopped waiting, not that the command has no effect."
            ));
            self.add_entry_of(client, seq);
        }
        let Some((applied_in, node, applied)) = self.origin_of_answer((client, seq), index) else { return };
        let (slot, at, noun) = (applied.slot, self.record.events[applied_in].at, self.noun());
        self.say(match applied.in_log {
            true => {
                claim!("applied"(client, seq, node, slot, at), "It is {} {slot}, which {node} applied at {at}.", noun)
            }
            false => claim!(
                "read-from-store"(client, seq, node, slot, at),
                "{node} answered it at {at} from its own store, which included everything up to {} {slot}.",
                noun
            ),
        });
        self.events.push(applied_in);
        self.events.extend(self.commit_event(slot));
        if self.assumptions_hold() {
            self.add_earlier_command(applied);
        }
    }

    /// The event in which the answering node got the outcome that reached the client in the event `arrival`. A request
    /// that was sent again can have had other outcomes, too.
    fn origin_of_answer(&self, origin: (ClientId, u64), arrival: usize) -> Option<(usize, NodeId, &'a AppliedRequest)> {
        let event = &self.record.events[arrival];
        let outcome = event.lines.iter().find_map(|line| line.values.get("outcome"))?.to_string();
        let answer = event.arrived.first()?;
        let is_it = |(node, applied): &&(NodeId, AppliedRequest)| {
            answer.from == (*node).into()
                && applied.request.origin == Some(origin)
                && applied.outcome.as_ref().is_some_and(|own| outcome_text(own) == outcome)
        };
        let mut before = self.record.events[..=self.record.sent_in(*answer, arrival)?].iter().enumerate().rev();
        before
            .find_map(|(index, event)| event.applied.iter().find(is_it).map(|(node, applied)| (index, *node, applied)))
    }

    /// Names the earlier command that explains the outcome.
    fn add_earlier_command(&mut self, applied: &AppliedRequest) {
        let Some(key) = applied.request.command.key() else { return };
        let rule = match (&applied.request.command, &applied.outcome) {
            (_, Some(Err(KvError::KeyExists(_)))) => "A put does not overwrite a value.",
            (_, Some(Err(KvError::KeyNotFound(_)))) => "The key has no value.",
            (Command::Get { .. }, Some(Ok(_))) => "A get returns the last value that was put.",
            _ => return,
        };
        let changes_key = |earlier: &AppliedRequest| {
            earlier.request.command.key() == Some(key)
                && matches!(earlier.outcome, Some(Ok(_)))
                && !matches!(earlier.request.command, Command::Get { .. })
        };
        let (before, known) = (applied.slot + u64::from(!applied.in_log), self.record.committed_before);
        let mut earlier = self.record.first_applied.iter().rev().filter(|(slot, _)| (known + 1..before).contains(slot));
        let key = key.to_string();
        match earlier.find(|(_, (_, earlier))| changes_key(earlier)) {
            Some((slot, (index, earlier))) => {
                self.say(claim!(
                    "last-change"(key, before, slot, command = earlier.request.command),
                    "The last change of `{key}` before that was `{command}`, {} {slot}. {}",
                    self.noun(),
                    rule
                ));
                self.events.push(*index);
            }
            None if known == 0 => {
                self.say(claim!("no-change"(key, before), "No earlier command changed `{key}`. {}", rule));
            }
            None => self.add_unrecorded(),
        }
    }
}
