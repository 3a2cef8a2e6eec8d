//! Judges the claims about earlier events and about stretches of time.

use raft_playground::playground::timeline::LoggedEvent;
use raft_playground::playground::view::View;
use raft_playground::types::{MessageId, NodeId, Process, Span, Spread, Time};

use super::history::text_of;
use super::judge::Judge;
use super::states::voters;

const STARTS: &[&str] = &["election-started", "prepare-sent"];
const WINS: &[&str] = &["elected", "ballot-won"];
const REFUSALS: &[&str] =
    &["vote-refused", "stale-append", "log-mismatch", "busy", "request-held", "ballot-rejected", "slot-failed"];

fn sum(a: Spread, b: Spread) -> Spread {
    Spread { min: Span(a.min.0 + b.min.0), max: Span(a.max.0 + b.max.0) }
}

impl Judge<'_> {
    /// Whether the claim has the kind, the subject and all values of this event.
    pub(super) fn quotes(&self, event: &LoggedEvent) -> bool {
        let is_own = |name: &str| self.claim.kind == "would-refuse" && name == "node";
        event.kind == self.text("event")
            && event.line.who.map(|who| who.to_string()) == self.claim.values.get("who").map(ToString::to_string)
            && event.values.iter().all(|(name, value)| is_own(name) || self.claim.values.get(name) == Some(value))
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

    fn count(&self, kinds: &[&str], matches: impl Fn(&LoggedEvent) -> bool) -> u64 {
        let span = self.get::<Time>("since")..=self.get("until");
        self.events(kinds).filter(|event| span.contains(&event.line.at) && matches(event)).count() as u64
    }

    pub(super) fn judge_past(&self) -> Option<bool> {
        let at = || self.get::<Time>("at");
        let id = || self.get::<MessageId>("id");
        let was_applied = |step: &str| {
            self.history
                .steps
                .iter()
                .any(|(when, own)| own == step && self.claim.values.get("at").is_none_or(|_| *when == at()))
        };
        let last_answer = || {
            self.events_of("client", &["request-sent", "request-throttled", "request-redirected", "request-rejected"])
                .next_back()
        };
        // The commands that changed the key, by their slots.
        let changes = || {
            let applied = self.events(&["entry-applied", "slot-applied"]).filter(|event| {
                let result = text_of(event, "result");
                let words: Vec<&str> = result.split([' ', '"']).filter(|word| !word.is_empty()).collect();
                matches!(words[..], ["PUT" | "DELETE", key, .., "OK"] if key == self.text("key"))
            });
            let slots = applied
                .map(|event| (text_of(event, "index") + &text_of(event, "slot")).parse::<u64>().expect("a slot"));
            slots.filter(|slot| *slot < self.number("before")).max()
        };
        Some(match self.claim.kind {
            "event" => self
                .history
                .events
                .iter()
                .any(|(steps, event)| *steps == self.number("steps") && event.line.at == at() && self.quotes(event)),
            "unexamined" => self.view.steps > 20_000,
            "no-refusal" => self.events_of("node", REFUSALS).next().is_none() || self.view.steps > 20_000,
            "last-elected" => {
                self.events(WINS).next_back().is_some_and(|event| event.line.who == Some(self.get("node")))
            }
            "message-sent" => id().copy > 0 || self.history.sent.get(&id()) == Some(&at()),
            "message-arrived" => self.history.arrived.get(&id()) == Some(&at()),
            "message-lost" => self.history.lost.get(&id()) == Some(&at()),
            "answer-ignored" => self.history.arrived.get(&id()).is_some_and(|arrived| {
                self.events_of("client", &["request-sent"]).next_back().is_some_and(|last| last.line.at <= *arrived)
            }),
            "abandoned" => {
                let (from, to): (Process, Process) = (self.get("node"), self.get("client"));
                let asked = self.events_of("client", &["request-sent"]).next_back()?.line.at;
                self.history.arrived.iter().all(|(id, _)| {
                    (id.from, id.to) != (from, to)
                        || self.history.sent.get(id).is_none_or(|sent| *sent <= asked || *sent < at())
                })
            }
            "outcome-unknown" => self.events_of("client", &["request-failed"]).next().is_some(),
            "throttled" => last_answer()
                .is_some_and(|event| event.kind == "request-throttled" && text_of(event, "node") == self.text("node")),
            "turned-away" => {
                last_answer().is_some_and(|event| ["request-redirected", "request-rejected"].contains(&event.kind))
            }
            "applied" | "read-from-store" => {
                let kinds: &[&str] =
                    if self.claim.kind == "applied" { &["entry-applied", "slot-applied"] } else { &["read-answered"] };
                self.events_of("node", kinds).any(|event| {
                    event.line.at == at() && text_of(event, "index") + &text_of(event, "slot") == self.text("slot")
                })
            }
            "last-change" => changes() == Some(self.number("slot")),
            "no-change" => changes().is_none(),
            "data-lost" => self.get::<bool>("wiped") && was_applied(&format!("wipe {}", self.text("node"))),
            "cluster-forced" => was_applied(&format!("tell {} force-new-cluster", self.text("node"))),
            "unsafe-option" => was_applied(&format!("set {} {}", self.text("option"), self.text("value"))),
            // These runs start with empty disks.
            "impossible-start" => false,
            "no-guarantee" => !self.history.assumptions_hold(),
            _ => return None,
        })
    }

    /// How a node came to start an election in this step while another one led.
    fn challenge(&self, steps: u64, node: NodeId, view: &View) -> Option<&'static str> {
        // The only voter of a cluster has won its election already.
        let leaders = view.nodes.iter().filter(|card| card.is_leader() && card.id != node);
        let leader = leaders.max_by_key(|card| card.node.epoch.as_ref().map(|epoch| epoch.number))?;
        let mut events = self.history.events.iter().filter(|(own, _)| *own == steps);
        Some(match () {
            () if !voters(leader).is_empty() && !voters(leader).contains(node) => "removed",
            () if events.any(|(_, event)| {
                event.kind == "timer-triggered" || ["transfer", "operator"].contains(&&text_of(event, "why")[..])
            }) =>
            {
                "told"
            }
            () if view.links.iter().any(|link| link.cut && (link.from, link.to) == (leader.id.into(), node.into())) => {
                "cut-off"
            }
            () if leader.paused => "leader-paused",
            () => "unheard",
        })
    }

    fn latency(&self, from: &str, to: &str) -> Spread {
        let link = self.view.links.iter().find(|link| (link.from, link.to) == (self.get(from), self.get(to)));
        link.map_or(&self.view.network, |link| &link.words).latency.parse().expect("a time")
    }

    pub(super) fn judge_stretch(&mut self) -> Option<bool> {
        let spread = |name: &str| self.get::<Spread>(name);
        let timeout = || Some(spread("timeout")).filter(|timeout| timeout.to_string() == self.option("election"));
        Some(match self.claim.kind {
            "no-elections" => {
                let last = self.events(&[STARTS, WINS].concat()).next_back().map(|event| event.line.at);
                last == self.claim.values.get("since").map(|_| self.get("since")) || self.view.steps > 20_000
            }
            "elections-counted" => {
                (self.count(STARTS, |_| true), self.count(WINS, |_| true))
                    == (self.number("started"), self.number("won"))
            }
            "most-elections" => {
                let is_own = |event: &LoggedEvent| event.line.who == Some(self.get("node"));
                (self.count(STARTS, is_own), self.count(WINS, is_own)) == (self.number("count"), 0)
            }
            "leaders-gone" if self.get("crashed") => {
                // A leader is a node whose last change of role was an election that it won.
                let roles = [
                    "elected",
                    "ballot-won",
                    "stepped-down",
                    "quorum-lost",
                    "leader-retired",
                    "ballot-abandoned",
                    "ballot-preempted",
                    "crashed",
                    "write-torn",
                ];
                let led = |crash: &LoggedEvent| {
                    let mut before = self
                        .events(&roles)
                        .filter(|event| event.line.who == crash.line.who && event.line.number < crash.line.number);
                    before.next_back().is_some_and(|event| WINS.contains(&event.kind))
                };
                self.count(&["crashed", "write-torn"], led) == self.number("count")
            }
            "leaders-gone" => self.count(&["quorum-lost", "ballot-abandoned"], |_| true) == self.number("count"),
            "messages-lost" => {
                self.count(&["message-lost"], |event| text_of(event, "why") == "random") == self.number("count")
            }
            "challenges" => {
                let own = self
                    .history
                    .elections
                    .iter()
                    .filter(|(_, node, view)| *node == self.get("node") && view.now >= self.get("since"));
                own.filter(|(steps, node, view)| self.challenge(*steps, *node, view) == Some(&self.text("why"))).count()
                    as u64
                    == self.number("count")
            }
            "timeout-too-short" => spread("total").min > timeout()?.max,
            "timeout-tight" => spread("total").max >= timeout()?.min,
            "timeout-sufficient" => spread("total").max < timeout()?.min,
            "timeouts-too-similar" => {
                let totals = self
                    .answer
                    .claims
                    .iter()
                    .filter_map(|claim| claim.values.get("total")?.to_string().parse::<Spread>().ok());
                timeout()?.max.0 - timeout()?.min.0 < totals.map(|total| total.min.0).max()?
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
            "option-helps" => match self.claim.values.get("value") {
                Some(_) => spread("value").max > self.option("election").parse::<Spread>().ok()?.min,
                None => self.option(&self.text("option")) == "false",
            },
            "votes-too-late" => {
                let (node, timeout): (NodeId, Spread) = (self.get("node"), self.option("election").parse().ok()?);
                self.history.on_branch(|run| {
                    run.apply(&format!("timeout {node}")).is_ok()
                        && run.advance(timeout.max).is_ok()
                        && !run.view(None).nodes[node.index()].is_leader()
                })
            }
            "election-duration" => {
                let (node, total): (NodeId, Spread) = (self.get("node"), spread("total"));
                let parts = (
                    self.history.write_time(node),
                    sum(self.latency("node", "voter"), self.latency("voter", "node")),
                    self.history.write_time(self.get("voter")),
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
