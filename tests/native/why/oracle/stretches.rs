//! Judges the claims about earlier events and about stretches of time.

use raft_playground::internals::methods::*;
use raft_playground::playground::explain::Claim;
use raft_playground::playground::timeline::LoggedEvent;
use raft_playground::types::{ClientId, MessageId, NodeId, Process, Span, Spread, Time};

use super::frames::Frame;
use super::history::{Application, text_of};
use super::judge::Judge;

const REFUSALS: &[&str] = &[
    "vote-refused",
    "stale-append",
    "log-mismatch",
    "busy",
    "request-held",
    "ballot-rejected",
    "slot-failed",
    "admin-command-refused",
    "invalid-message",
];

const NO_VALUE: &str = "The key has no value.";

fn sum(a: Spread, b: Spread) -> Spread {
    Spread { min: Span(a.min.0 + b.min.0), max: Span(a.max.0 + b.max.0) }
}

impl Judge<'_> {
    /// Whether the claim has the kind, the subject and all values of this event.
    pub(super) fn quotes(&self, event: &LoggedEvent) -> bool {
        let is_own = |name: &str| self.claim.kind == "would-refuse" && name == "node";
        event.kind == self.text("event")
            && event.line.who.map(|who| who.to_string()) == self.value("who").map(ToString::to_string)
            && event.values.iter().all(|(name, value)| is_own(name) || self.value(name) == Some(value))
    }

    /// Whether the claim has the values of an event in this step, as programs that read the JSON expect.
    pub(super) fn stands_for_event(&self, frame: &Frame) -> bool {
        frame.steps == self.number("steps") && frame.events.iter().any(|event| self.quotes(event))
    }

    fn events<'e>(&'e self, kinds: &'e [&str]) -> impl DoubleEndedIterator<Item = &'e LoggedEvent> {
        self.history.events.iter().map(|(_, event)| event).filter(|event| kinds.contains(&event.kind))
    }

    /// The events of these kinds that happened to the process in a value.
    fn events_of<'e>(
        &'e self,
        name: &str,
        kinds: &'e [&str],
    ) -> impl DoubleEndedIterator<Item = &'e LoggedEvent> + use<'e> {
        let who: Process = self.get(name);
        self.events(kinds).filter(move |event| event.line.who == Some(who))
    }

    /// How many attempts to lead were started and won between `since` and `until`.
    fn count_attempts(&self) -> (u64, u64) {
        let span = self.get::<Time>("since")..=self.get("until");
        let all = || self.history.attempts.iter().filter(|it| span.contains(&it.at) && !it.is_imposed);
        (all().filter(|it| !it.is_won).count() as u64, all().filter(|it| it.is_won).count() as u64)
    }

    /// Whether an attempt to lead was started or won at the time `until`.
    pub(super) fn ends_with_attempt(&self) -> bool {
        self.history.attempts.iter().any(|attempt| attempt.at == self.get("until"))
    }

    /// What was last carried out in a slot.
    fn application(&self, slot: u64) -> Option<&Application> {
        self.history.applications.iter().rfind(|it| it.slot == slot)
    }

    pub(super) fn judge_past(&self) -> Option<bool> {
        let at = || self.get::<Time>("at");
        let id = || self.get::<MessageId>("id");
        let happened = |kinds: &[&str], matches: &dyn Fn(&LoggedEvent) -> bool| {
            self.events_of("node", kinds).any(|event| event.line.at == at() && matches(event))
        };
        let last_answer = || {
            self.events_of("client", &["request-sent", "request-throttled", "request-redirected", "request-rejected"])
                .next_back()
        };
        // The commands that changed the key, by their slots.
        let changes = || {
            let changes = |it: &Application| it.verb != "get" && it.is_ok && it.key == self.text("key");
            (1..self.number("before")).rev().find(|slot| self.application(*slot).is_some_and(changes))
        };
        Some(match self.claim.kind {
            "unexamined" => self.view.steps > 20_000 && self.history.any_frame(|frame| frame.at == self.get("before")),
            "no-refusal" => self.events_of("node", REFUSALS).next().is_none() || self.view.steps > 20_000,
            "message-sent" if id().copy > 0 => {
                self.events(&["message-duplicated"]).any(|it| it.line.at == at()) || {
                    // The network also duplicates messages at random, when they are sent.
                    self.history.sent.get(&MessageId { copy: 0, ..id() }) == Some(&at())
                }
            }
            "message-sent" => self.history.sent.get(&id()) == Some(&at()),
            "message-arrived" => self.history.arrived.get(&id()) == Some(&at()),
            "message-lost" => {
                let is_it = |event: &LoggedEvent| {
                    event.line.at == at() && ["from", "to"].iter().all(|name| text_of(event, name) == self.text(name))
                };
                let is_named = |event: &LoggedEvent| text_of(event, "message").starts_with(&self.text("message"));
                self.history.lost.get(&id()) == Some(&at())
                    && self.events(&["message-lost"]).any(|event| is_it(event) && is_named(event))
            }
            "answer-ignored" | "refusal-ignored" => {
                let (last, arrived) =
                    (self.events_of("client", &["request-sent"]).next_back()?, self.history.arrived.get(&id())?);
                let asked = text_of(last, "to");
                let is_true = match self.claim.kind {
                    "answer-ignored" => {
                        text_of(last, "attempt") != "1"
                            || self.view.clients[self.get::<ClientId>("client").index()].answered > 0
                    }
                    _ => asked == self.text("asked") && asked != id().from.to_string(),
                };
                last.line.at <= *arrived && is_true
            }
            "unanswered" => {
                let (node, client): (Process, Process) = (self.get("node"), self.get("client"));
                self.history.arrived.iter().any(|(id, when)| (id.from, id.to, *when) == (client, node, at()))
                    && self.get::<bool>("logged") == self.other_claim(&["in-log"]).is_some()
                    && self.history.sent.iter().all(|(id, when)| (id.from, id.to) != (node, client) || *when <= at())
            }
            "abandoned" => {
                let (from, to): (Process, Process) = (self.get("node"), self.get("client"));
                let asked = self.events_of("client", &["request-sent"]).next_back()?.line.at;
                let takes_part = |frame: &Frame| {
                    frame.events.iter().any(|event| event.line.who == Some(from))
                        || frame.transition.delivered.iter().any(|message| message.id.to == from)
                };
                self.history.any_frame(|frame| frame.at == at() && takes_part(frame))
                    && self.history.arrived.iter().all(|(id, _)| {
                        (id.from, id.to) != (from, to)
                            || self.history.sent.get(id).is_none_or(|sent| *sent <= asked || *sent < at())
                    })
            }
            "outcome-unknown" => self.own_answer()?.kind == "request-failed",
            "throttled" => {
                // A second copy of the request can have got another response since.
                let last = self.events_of("client", &["request-sent", "request-throttled"]).next_back();
                last.is_some_and(|it| it.kind == "request-throttled" && text_of(it, "node") == self.text("node"))
            }
            "turned-away" => {
                last_answer().is_some_and(|event| ["request-redirected", "request-rejected"].contains(&event.kind))
            }
            "applied" => {
                let own = (at(), self.get("node"), self.number("slot"));
                let command = self.own_command()?;
                self.history.applications.iter().any(|it| (it.at, it.node, it.slot) == own && it.runs(&command))
            }
            "outcome-forgotten" => {
                let application = self.application(self.number("slot"))?;
                let outcome = self.text("outcome");
                let is_success = outcome == "OK" || outcome.starts_with('"');
                self.own_answer()?.kind == "request-expired"
                    && self.error_fits_outcome()
                    && application.runs(&self.own_command()?)
                    && if application.verb == "get" {
                        is_success || outcome.starts_with("key ")
                    } else {
                        application.is_ok == is_success
                    }
                    && self.events(&["entry-skipped"]).any(|event| text_of(event, "why") == "session-expired")
            }
            "snapshots-only" => {
                let latest_first = self.events_of("node", &["snapshot-installed", "entries-stored"]).rev();
                let installs = latest_first.take_while(|event| event.kind == "snapshot-installed");
                let in_time = installs.filter(|event| event.line.at >= self.get("since"));
                in_time.count() as u64 == self.number("count")
            }
            "read-from-store" => {
                let key = self.own_command()?.strip_prefix("get ").map(|key| format!("\"{key}\""))?;
                happened(&["read-answered"], &|event| {
                    text_of(event, "index") == self.text("slot") && text_of(event, "result").contains(&key)
                })
            }
            "read-by-lease" => happened(&["read-answered"], &|event| text_of(event, "how") == "lease"),
            "answer-broke-guarantee" => self.view.violation.as_ref().is_some_and(|broken| {
                broken.invariant == self.text("invariant")
                    && broken.text.contains(&self.text("client"))
                    && self.own_answer().is_some_and(|answer| answer.line.at >= broken.at)
            }),
            "last-change" => {
                let Application { verb, key, .. } = self.application(self.number("slot"))?;
                changes() == Some(self.number("slot"))
                    && self.text("command").starts_with(&format!("{verb} {key}"))
                    && (verb == "delete") == self.claim.text.ends_with(NO_VALUE)
                    && (!self.get::<bool>("own") || self.other_claim(&["applied-twice"]).is_some())
            }
            "no-change" => {
                let asks_for_key =
                    |event: &LoggedEvent| text_of(event, "request").split(' ').nth(1) == Some(&self.text("key"));
                changes().is_none() && self.has_event(asks_for_key) && self.claim.text.ends_with(NO_VALUE)
            }
            "data-lost" => happened(&[if self.get("wiped") { "disk-wiped" } else { "disk-restored" }], &|_| true),
            "cluster-forced" => {
                happened(&["admin-command-received"], &|event| text_of(event, "command") == "force-new-cluster")
            }
            "unsafe-option" => {
                let (name, value) = (self.text("option"), self.text("value"));
                self.events(&["option-set"]).any(|it| text_of(it, "option") == name && text_of(it, "value") == value)
                    || self.history.run.options().iter().any(|it| it.name == name && it.initial == value)
                    || (name == "bug" && self.history.run.settings().bug.as_ref() == Some(&value))
            }
            "impossible-start" => {
                self.history.has_broken_assumption && !self.history.run.settings().environment.given.is_empty()
            }
            "no-guarantee" => !self.history.assumptions_hold(),
            _ => return None,
        })
    }

    fn latency(&self, from: &str, to: &str) -> Spread {
        self.latency_of(self.get(from), self.get(to))
    }

    fn latency_of(&self, from: Process, to: Process) -> Spread {
        let link = self.view.links.iter().find(|link| (link.from, link.to) == (from, to));
        link.map_or(&self.view.network, |link| &link.words).latency.parse().expect("a time")
    }

    pub(super) fn judge_stretch(&mut self) -> Option<bool> {
        let spread = |name: &str| self.get::<Spread>(name);
        let timeout = || Some(spread("timeout")).filter(|timeout| timeout.to_string() == self.option("election"));
        let is_election_duration =
            || self.other_claim(&["election-duration"]).and_then(|it| it.values.get("total")) == self.value("total");
        Some(match self.claim.kind {
            "no-elections" => {
                let last = self.history.attempts.last().map(|attempt| attempt.at);
                last == self.value("since").map(|_| self.get("since")) || self.view.steps > 20_000
            }
            "elections-counted" => {
                self.ends_with_attempt() && self.count_attempts() == (self.number("started"), self.number("won"))
            }
            "disk-slow" => self.history.write_time(self.get("node"))? == spread("write"),
            "link-slow" => self.latency("from", "to") == spread("latency"),
            "timeout-too-short" => is_election_duration() && spread("total").min > timeout()?.max,
            "timeout-tight" => is_election_duration() && spread("total").max >= timeout()?.min,
            "votes-too-late" => {
                let is_winner =
                    |claim: &Claim| claim.kind == "would-win" && claim.values.get("node") == self.value("node");
                self.other_claim(&["timeout-too-short"]).is_some() && self.answer.claims.iter().any(is_winner)
            }
            "timeouts-too-similar" => {
                let width = timeout()?.max.0 - timeout()?.min.0;
                let ids = || self.view.nodes.iter().map(|card| card.id);
                let request_time = |from: NodeId, to: NodeId| {
                    let write = self.history.write_time(from).map_or(0, |write| write.min.0);
                    write + self.latency_of(from.into(), to.into()).min.0
                };
                ids().any(|from| ids().any(|to| from != to && width < request_time(from, to)))
            }
            "heartbeat-too-rare" => {
                self.text("heartbeat") == self.option("heartbeat") && {
                    let longest = self
                        .view
                        .links
                        .iter()
                        .map(|link| &link.words)
                        .chain([&self.view.network])
                        .filter_map(|link| link.latency.parse::<Spread>().ok())
                        .map(|latency| latency.max)
                        .max()?;
                    self.get::<Span>("heartbeat").0 + longest.0 >= timeout()?.min.0
                }
            }
            "election-duration" => {
                let (node, total): (NodeId, Spread) = (self.get("node"), spread("total"));
                let parts = (
                    self.history.write_time(node).unwrap_or(spread("own_write")),
                    sum(self.latency("node", "voter"), self.latency("voter", "node")),
                    self.history.write_time(self.get("voter")).unwrap_or(spread("voter_write")),
                );
                let adds_up = parts == (spread("own_write"), spread("round_trip"), spread("voter_write"))
                    && total == sum(parts.0, sum(parts.1, parts.2));
                let reaches = self.reached_by(self.card("node")).contains(self.get("voter"));
                // An election that begins now is not won sooner.
                let is_won_sooner = self.history.on_branch(|run| {
                    let has_begun = run.apply(&format!("timeout {node}")).is_ok();
                    has_begun
                        && run.advance(Span(total.min.0.saturating_sub(1))).is_ok()
                        && run.view(None).nodes[node.index()].is_leader()
                });
                adds_up && reaches && !is_won_sooner
            }
            _ => return None,
        })
    }
}
