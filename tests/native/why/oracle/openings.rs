//! Judges what an answer opens with: the claims that sum up a bad outcome, and whether the rule fits the run.

use raft_playground::playground::timeline::LoggedEvent;
use raft_playground::playground::view::NodeCard;
use raft_playground::protocol::view::RoleMark;
use raft_playground::types::{ClientId, NodeId, Span, Time};

use super::history::text_of;
use super::judge::Judge;

/// The events that end a request.
const ANSWERS: [&str; 3] = ["request-answered", "request-expired", "request-failed"];
/// One of these follows the claim that no node leads. Each states a rule.
const RULES_OF_ELECTIONS: [&str; 8] = [
    "mechanism",
    "votes-split",
    "voters-down",
    "no-voter-runs",
    "no-majority-reachable",
    "log-too-old",
    "rival-candidates",
    "heartbeat-too-rare",
];

/// The rules that stay true with an injected bug, or without a safety rule.
const RULES_OF_UNSAFE_RUNS: [&str; 4] = ["retry", "repetition", "local-read", "lease"];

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

    /// The request with the values `client`, `seq` and `command`.
    fn own_request(&self) -> Option<SeenRequest<'_>> {
        let index = usize::try_from(self.number("seq") - 1).ok()?;
        self.requests_of("client").into_iter().nth(index).filter(|request| request.command() == self.text("command"))
    }

    fn has_claim(&self, kind: &str) -> bool {
        self.answer.claims.iter().any(|claim| claim.kind == kind)
    }

    fn has_event(&self, matches: impl Fn(&LoggedEvent) -> bool) -> bool {
        self.history.events.iter().any(|(_, event)| matches(event))
    }

    pub(super) fn judge_opening(&self) -> Option<bool> {
        let span = || self.get::<Time>("since")..=self.get("until");
        Some(match self.claim.kind {
            "mechanism" => {
                let holds = !self.history.is_unsafe || RULES_OF_UNSAFE_RUNS.contains(&&self.text("name")[..]);
                holds && self.text("protocol") == self.history.run.settings().protocol && self.rule_applies()?
            }
            "votes-split" => {
                let is_of_term = |event: &LoggedEvent| text_of(event, "term") == self.text("term");
                let has_lost = |id: NodeId| {
                    self.has_event(|it| it.kind == "election-lost" && it.line.who == Some(id.into()) && is_of_term(it))
                };
                let has_winner = self.has_event(|event| event.kind == "elected" && is_of_term(event));
                self.nodes("nodes").len() > 1 && self.nodes("nodes").iter().all(has_lost) && !has_winner
            }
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
            "guarantee" => self.view.violation.as_ref().is_some_and(|broken| {
                broken.invariant == self.text("invariant") && self.claim.text.ends_with(broken.sentence)
            }),
            "takeovers" => {
                let wins = self.history.attempts.iter().filter(|it| it.predecessor.is_some());
                let counted: Vec<_> = wins.filter(|it| it.at >= self.get("since")).collect();
                let last = counted.last()?;
                counted.len() as u64 == self.number("count")
                    && (last.at, last.node) == (self.get("at"), self.get("node"))
                    && last.predecessor == Some(self.get("before"))
            }
            "commit-stalled" => {
                let is_writing = |id: NodeId| self.view.nodes[id.index()].unflushed > 0;
                self.card("node").is_leader()
                    && self.card("node").node.committed + 1 == self.number("slot")
                    && self.nodes("writing").iter().all(is_writing)
            }
            "behind" => {
                let card = self.card("node");
                let known = if card.up { card.node.committed } else { card.node.last_slot };
                card.up == self.get::<bool>("up")
                    && known == self.number("known")
                    && known + self.number("count") == self.number("committed")
                    && self.history.first_committed.contains_key(&self.number("committed"))
            }
            "answered-late" => {
                let request = self.own_request()?;
                request.answer.line.at.since(request.sent) == self.get("took")
                    && request.retries == self.number("retries")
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
                (is_proposed || is_stored)
                    && !is_replaced
                    && self.history.first_committed.get(&slot) == Some(span().end())
                    && span().end().since(*span().start()) == self.get("waited")
            }
            "waited-for-leader" => {
                let leaderless = self.history.led.windows(2).filter(|pair| !pair[0].1);
                let within = leaderless.filter(|pair| span().contains(&pair[0].0) && span().contains(&pair[1].0));
                Span(within.map(|pair| pair[1].0.since(pair[0].0).0).sum()) == self.get("waited")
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

    /// Whether the run has met the situation that the rule of a `mechanism` is about. None for an unknown rule.
    fn rule_applies(&self) -> Option<bool> {
        let happened = |kind: &str| self.has_event(|event| event.kind == kind);
        let has_value = |name: &str, value: &str| self.has_event(|event| text_of(event, name) == value);
        let challenged = |why: &str| self.history.starts.iter().any(|start| self.challenge(start) == Some(why));
        let is_paused = self.view.nodes.iter().any(|card| card.is_leader() && card.paused);
        let has_timed_out = self.history.starts.iter().any(|start| {
            let is_forced =
                |(steps, event): &(u64, LoggedEvent)| *steps == start.steps && event.kind == "timer-triggered";
            self.challenge(start) != Some("told") && !self.history.events.iter().any(is_forced)
        });
        let lagging = self.answer.claims.iter().find(|claim| claim.kind == "behind");
        let lagging = lagging.and_then(|claim| claim.values.get("node")?.to_string().parse::<NodeId>().ok());
        let lags = |why: &dyn Fn(&NodeCard) -> bool| lagging.is_some_and(|id| why(&self.view.nodes[id.index()]));
        let leaders = || self.view.nodes.iter().filter(|card| card.is_leader());
        let is_missed = self.has_claim("stale-read") || self.has_claim("write-missed");
        let is_slow = self.has_claim("waiting") || self.has_claim("answered-late");
        let is_stalled = self.has_claim("commit-stalled") || self.has_claim("leader-without-majority");
        Some(match &self.text("name")[..] {
            "election" => leaders().next().is_none() || challenged("told"),
            "timeout" if self.has_claim("takeovers") || self.has_claim("challenges") => {
                is_paused || leaders().next().is_none() || has_timed_out
            }
            "timeout" => leaders().next().is_none() || is_paused,
            "later-epoch" => ["cut-off", "leader-paused", "refused", "unheard"].into_iter().any(challenged),
            "heartbeat-interval" => challenged("unheard"),
            "removed-leader" => happened("leader-retired"),
            "stale-heartbeats" => challenged("refused"),
            "removed-node" => challenged("removed"),
            "requested-election" => challenged("told"),
            "check-quorum" => happened("quorum-lost"),
            "transfer" => has_value("why", "transfer"),
            "transfer-timeout" => has_value("why", "transfer") && happened("transfer-aborted"),
            "transfer-hold" => self.has_claim("waited-for-transfer"),
            "stale-leader" => self.has_claim("other-leader"),
            "back-pressure" => is_slow && happened("request-throttled"),
            "timing" => self.has_claim("timeout-too-short") || self.has_claim("timeout-tight"),
            "random-timeouts" => self.has_claim("timeouts-too-similar"),
            "commit" => is_slow || is_stalled || self.has_claim("outcome-unknown"),
            "own-epoch" => self.has_claim("entry-of-earlier-term"),
            "replication" => lagging.is_some(),
            "replies" => lags(&|card| leaders().any(|leader| self.is_dead(card.id, leader.id))),
            "write-before-reply" => lags(&|card| card.unflushed > 0),
            "members" => lagging.is_some() && self.has_claim("not-member"),
            "snapshot" => lagging.is_some() && self.has_claim("snapshot-in-transit"),
            "snapshot-loop" => lagging.is_some() && self.has_claim("snapshots-only"),
            "needs-leader" => is_slow || is_paused,
            "retry" => is_slow,
            "repetition" => self.has_claim("applied-twice") || is_missed,
            "read-index" => is_slow && happened("read-round-started"),
            "follower-read" => is_slow && (has_value("how", "follower") || happened("read-index-requested")),
            "lease" => has_value("how", "lease") || self.has_option("reads", "lease"),
            "local-read" => has_value("how", "local") || self.has_option("reads", "local"),
            "own-copies" => is_missed && self.text("protocol") == "eventual",
            "stable-storage" => is_missed && (happened("disk-wiped") || happened("disk-restored")),
            "forced-cluster" => is_missed && self.history.is_breached,
            _ => return None,
        })
    }

    /// What is wrong with the beginning of the answer.
    pub(super) fn opening_fault(&self) -> Option<&'static str> {
        let kinds: Vec<&str> = self.answer.claims.iter().map(|claim| claim.kind).collect();
        let has_elections = ["raft", "multi_paxos"].contains(&&self.history.run.settings().protocol[..]);
        let lacks_leader = has_elections && !self.view.nodes.iter().any(NodeCard::is_leader);
        if lacks_leader && self.answer.answer.question == "leader" {
            let explains = matches!(kinds[..], ["no-leader", rule, ..] if RULES_OF_ELECTIONS.contains(&rule));
            // While no election is going on, the record need not show a mechanism at work.
            let has_candidate = self.view.nodes.iter().any(|card| card.up && card.node.mark == RoleMark::Seeking);
            let needs_rule = has_candidate && !self.history.is_unsafe;
            let is_fine = if needs_rule { explains } else { kinds[0] == "no-leader" };
            return (!is_fine).then_some("it does not begin with the missing leader and a rule");
        }
        let rule = kinds.iter().position(|kind| *kind == "mechanism")?;
        (rule == 0 || rule > 2).then_some("the rule does not follow what happened")
    }
}
