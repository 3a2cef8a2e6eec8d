//! Judges the claims that sum up a request: how long it took, what it waited for, and which write it missed.

use raft_playground::internals::methods::*;
use raft_playground::playground::timeline::LoggedEvent;
use raft_playground::types::{ClientId, NodeId, Span, Time};

use super::frames::{Frame, sent_command};
use super::history::text_of;
use super::judge::Judge;

/// The events that end a request.
const ANSWERS: [&str; 3] = ["request-answered", "request-expired", "request-failed"];

/// A request as the event list shows it.
struct SeenRequest<'e> {
    first_step: u64,
    sent: Time,
    /// The attempts after the first that did not follow a redirect in the same step.
    retries: u64,
    last_step: u64,
    answer: &'e LoggedEvent,
}

impl SeenRequest<'_> {
    fn command(&self) -> String {
        text_of(self.answer, "command")
    }

    /// Whether this is a get that was sent after `write` had succeeded, and whose result is not what that wrote.
    fn misses(&self, write: &SeenRequest<'_>) -> bool {
        let command = write.command();
        let words: Vec<&str> = command.split(' ').collect();
        let result = text_of(self.answer, "outcome");
        let shows_write = match words[..] {
            ["put", _, value] => result == format!("\"{value}\""),
            _ => result.starts_with("key not found"),
        };
        let is_later = text_of(write.answer, "outcome") == "OK" && write.last_step < self.first_step;
        is_later && self.command() == format!("get {}", words[1]) && !shows_write
    }
}

impl Judge<'_> {
    /// The requests of the client in a value that have been answered, in order.
    fn requests_of(&self, name: &str) -> Vec<SeenRequest<'_>> {
        let client = self.get::<ClientId>(name).into();
        let mut requests = Vec::new();
        let mut start = (0, Time::START);
        let mut retries = 0;
        let mut redirected_in = None;
        for (steps, event) in self.history.events.iter().filter(|(_, event)| event.line.who == Some(client)) {
            match event.kind {
                "request-redirected" => redirected_in = Some(*steps),
                "request-sent" if text_of(event, "attempt") == "1" => {
                    start = (*steps, event.line.at);
                    retries = 0;
                }
                "request-sent" if redirected_in != Some(*steps) => retries += 1,
                kind if ANSWERS.contains(&kind) => {
                    let (first_step, sent) = start;
                    requests.push(SeenRequest { first_step, sent, retries, last_step: *steps, answer: event });
                }
                _ => {}
            }
        }
        requests
    }

    /// The command of the request with the values `client` and `seq`, whether or not it has been answered.
    pub(super) fn own_command(&self) -> Option<String> {
        let client = Some(self.get::<ClientId>("client").into());
        let sendings = self.history.events.iter().map(|(_, event)| event).filter(|event| event.kind == "request-sent");
        let mut requests = sendings.filter(|event| event.line.who == client && text_of(event, "attempt") == "1");
        requests.nth(usize::try_from(self.number("seq") - 1).ok()?).map(sent_command)
    }

    /// The event that has ended the request with the values `client` and `seq`.
    pub(super) fn own_answer(&self) -> Option<&LoggedEvent> {
        let index = usize::try_from(self.number("seq") - 1).ok()?;
        self.requests_of("client").get(index).map(|request| request.answer)
    }

    /// The request with the values `client`, `seq` and `command`.
    fn own_request(&self) -> Option<SeenRequest<'_>> {
        let index = usize::try_from(self.number("seq") - 1).ok()?;
        self.requests_of("client").into_iter().nth(index).filter(|request| request.command() == self.text("command"))
    }

    pub(super) fn judge_request(&self) -> Option<bool> {
        let span = || self.get::<Time>("since")..=self.get("until");
        Some(match self.claim.kind {
            "attempt-failed" => self.has_event(|event| {
                event.kind == format!("request-{}", self.text("how"))
                    && event.line.who == Some(self.get("client"))
                    && event.line.at == self.get("at")
                    && text_of(event, "node") == self.text("node")
            }),
            "waited-for-transfer" => {
                let is_hold = |event: &LoggedEvent| event.kind == "request-held" && event.line.at == *span().start();
                let is_early_end = |event: &LoggedEvent| {
                    event.kind == "transfer-aborted" && *span().start() < event.line.at && event.line.at < *span().end()
                };
                let is_own = |event: &LoggedEvent| event.line.who == Some(self.get("node"));
                self.has_event(|event| is_own(event) && is_hold(event))
                    && !self.has_event(|event| is_own(event) && is_early_end(event))
                    && span().end().since(*span().start()) == self.get("waited")
            }
            "answered-late" => {
                let request = self.own_request()?;
                request.answer.line.at.since(request.sent) == self.get("took")
                    && request.retries == self.number("retries")
                    && self.has_event(|event| {
                        event.line.who == request.answer.line.who
                            && (request.sent..=request.answer.line.at).contains(&event.line.at)
                            && text_of(event, "attempt") == self.text("attempts")
                    })
            }
            "waited-for-commit" => {
                let slot = self.number("slot");
                let command = self.answer.claims[0].values.get("command")?.to_string();
                let proposes = |event: &LoggedEvent| {
                    let is_for_slot = text_of(event, "index") + &text_of(event, "slot") == slot.to_string();
                    is_for_slot && event.kind.ends_with("-proposed") && text_of(event, "command") == command
                };
                let is_proposed = self.has_event(|event| proposes(event) && event.line.at == *span().start());
                let commits = |who| {
                    self.has_event(|it| {
                        it.kind == "entries-committed" && it.line.who == who && it.line.at == *span().end()
                    })
                };
                let is_replaced = self.has_event(|event| {
                    let is_later = *span().start() < event.line.at && event.line.at < *span().end();
                    is_later && proposes(event) && commits(event.line.who)
                });
                let is_stored = self.history.first_stored.get(&slot) == Some(span().start());
                // Multi-Paxos can choose a slot before its commit index gets there.
                let mut events = self.history.events.iter().map(|(_, event)| event);
                let chosen = events.find(|it| it.kind == "slot-chosen" && text_of(it, "slot") == slot.to_string());
                let committed = chosen.map(|event| &event.line.at).or(self.history.first_committed.get(&slot));
                (is_proposed || is_stored)
                    && !is_replaced
                    && committed == Some(span().end())
                    && span().end().since(*span().start()) == self.get("waited")
            }
            "waited-for-leader" => self.time_while(|frame| !frame.has_leader()) == self.get("waited"),
            "waited-for-node" => {
                let node: NodeId = self.get("node");
                self.has_event(|event| ANSWERS.contains(&event.kind) && event.line.at == *span().end())
                    && self.time_while(|frame| !frame.after(node).up) == self.get("waited")
            }
            "stale-read" => {
                let read = self.own_request()?;
                let writes = self.requests_of("writer");
                let is_named =
                    |it: &&SeenRequest<'_>| it.command() == self.text("write") && it.answer.line.at == self.get("at");
                writes.iter().filter(is_named).any(|write| read.misses(write)) && !self.promises_fresh_reads()
            }
            "write-missed" => {
                let write = self.own_request()?;
                let reads = self.requests_of("reader");
                let is_named = |it: &&SeenRequest<'_>| {
                    it.command() == self.text("read") && it.answer.line.at == self.get("read_at")
                };
                write.answer.line.at == self.get("at")
                    && reads.iter().filter(is_named).any(|read| read.misses(&write))
                    && !self.promises_fresh_reads()
            }
            _ => return None,
        })
    }

    /// Whether the run is linearizable, so that no get can have missed a write.
    fn promises_fresh_reads(&self) -> bool {
        let is_unchecked = |event: &LoggedEvent| ["local", "lease"].contains(&&text_of(event, "how")[..]);
        match &self.history.run.settings().protocol[..] {
            "raft" => {
                self.history.assumptions_hold() && !self.has_event(is_unchecked) && self.option("sessions") == "true"
            }
            "viewstamped" | "two_phase_commit" => self.history.assumptions_hold(),
            _ => false,
        }
    }

    /// For how long between `since` and `until` the cluster was in such a state.
    fn time_while(&self, holds: impl Fn(&Frame) -> bool) -> Span {
        let span = self.get::<Time>("since")..=self.get("until");
        let pairs = self.history.frames.windows(2).filter(|pair| holds(&pair[0]));
        let within = pairs.filter(|pair| span.contains(&pair[0].at) && span.contains(&pair[1].at));
        Span(within.map(|pair| pair[1].at.since(pair[0].at).0).sum())
    }
}
