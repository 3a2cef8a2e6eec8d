//! Judges one answer: its claims about entries and about what can happen.

use std::borrow::Cow;
use std::fmt::Debug;
use std::str::FromStr;

use raft_playground::internals::methods::*;
use raft_playground::internals::sim::Links;
use raft_playground::playground::Playground;
use raft_playground::playground::explain::{Claim, Explained};
use raft_playground::playground::timeline::LoggedEvent;
use raft_playground::playground::view::{NodeCard, View};
use raft_playground::protocol::Value;
use raft_playground::protocol::view::Shape;
use raft_playground::types::{MessageId, NodeId, NodeSet, Process};

use super::forgeries::Forgeries;
use super::history::{Election, History, Promise, slot_of, text_of};
use super::states::epoch_text;

/// One of these must be in the answer about a request that waits.
const CAUSES: &[&str] = &[
    "in-flight",
    "message-held",
    "message-lost",
    "answer-ignored",
    "refusal-ignored",
    "queued",
    "dropped",
    "unanswered",
    "note",
    "abandoned",
    "writing",
    "throttled",
    "turned-away",
    "held-for-transfer",
    "read-unconfirmed",
    "read-needs-commit",
    "read-behind",
    "read-index-missing",
    "copies-missing",
    "held-by-minority",
    "entry-of-earlier-term",
    "commit-loop-stuck",
    "accepts-missing",
    "slot-taken",
    "no-guarantee",
];

/// The claims that can be true in one answer and false in another.
const DEPEND_ON_ANSWER: &[&str] = &[
    "committed",
    "mechanism",
    "in-flight",
    "waited-for-commit",
    "leader-unheard",
    "tie-broken",
    "won-regarding-entry",
    "appended",
    "copy-outdated",
    "winners-log",
    "would-win",
    "would-support",
];

pub(super) fn value_of<T: FromStr>(claim: &Claim, name: &str) -> Option<T> {
    claim.values.get(name)?.to_string().parse().ok()
}

/// Only the first fault of each kind is reported, so a quote counts under the kind of its event.
fn kind_or_event(claim: &Claim) -> &'static str {
    match claim.values.get("event") {
        Some(Value::Text(Cow::Borrowed(event))) if claim.kind == "event" => event,
        _ => claim.kind,
    }
}

pub(super) struct Judge<'a> {
    pub history: &'a mut History,
    pub answer: &'a Explained,
    /// The claim in question.
    pub claim: &'a Claim,
    /// The cluster, with the slot of the claim.
    pub view: View,
    /// A value of the claim that is replaced, to check the judge.
    forged: Option<(&'static str, Value)>,
}

impl<'a> Judge<'a> {
    pub(super) fn new(history: &'a mut History, answer: &'a Explained) -> Self {
        let view = history.run.view(None);
        let claim = answer.claims.first().unwrap_or_else(|| panic!("no claim: {answer:?}"));
        Judge { history, answer, claim, view, forged: None }
    }

    /// What is wrong with the answer, each with the kind of its claim.
    pub(super) fn faults(&mut self, forgeries: &mut Forgeries) -> Vec<(&'static str, String)> {
        let Explained { claims, details_from, answer, .. } = self.answer;
        if claims.len() != answer.reasons.len() || *details_from > claims.len() {
            return vec![("", "its claims, its sentences and `details_from` do not line up".to_string())];
        }
        let mut faults = self.faults_of_claims(forgeries);
        let has = |kinds: &[&str]| self.answer.claims.iter().any(|claim| kinds.contains(&claim.kind));
        if has(&["waiting"]) && !has(CAUSES) {
            faults.push(("waiting", "the request waits without a cause".to_string()));
        }
        faults.extend(self.layout_fault().map(|why| (why, why.to_string())));
        faults
    }

    fn faults_of_claims(&mut self, forgeries: &mut Forgeries) -> Vec<(&'static str, String)> {
        let mut faults = Vec::new();
        for claim in &self.answer.claims {
            // Many answers share claims, and a replay takes time.
            if !DEPEND_ON_ANSWER.contains(&claim.kind) && self.history.judged.contains(claim) {
                continue;
            }
            self.history.judged.push(claim.clone());
            self.claim = claim;
            self.show_slot();
            let verdict = self.verdict();
            if verdict == Some(true) {
                forgeries.try_on(self);
            } else {
                faults.push((kind_or_event(claim), format!("this is false ({verdict:?}): {claim:?}")));
            }
            faults.extend(self.wording_fault().map(|why| (claim.kind, format!("{why}: {claim:?}"))));
        }
        faults
    }

    fn show_slot(&mut self) {
        if self.value("slot").is_some() && self.claim.kind != "event" {
            self.view = self.history.run.view(Some(self.get("slot")));
        }
    }

    /// Whether the claim would still count as true with another value.
    pub(super) fn accepts_with(&mut self, name: &'static str, value: Value) -> bool {
        let promises = self.history.promises.len();
        self.forged = Some((name, value));
        self.show_slot();
        let verdict = self.verdict();

        self.forged = None;
        self.show_slot();
        self.history.promises.truncate(promises);
        verdict == Some(true)
    }

    /// Whether the claim is true. `None` if it has no judge, or the history lacks what it refers to.
    fn verdict(&mut self) -> Option<bool> {
        if !self.names_its_message() {
            return Some(false);
        }
        self.judge_reaction()
            .or_else(|| self.judge_entry())
            .or_else(|| self.judge_future())
            .or_else(|| self.judge_logs())
            .or_else(|| self.judge_state())
            .or_else(|| self.judge_rule())
            .or_else(|| self.judge_event())
            .or_else(|| self.judge_past())
            .or_else(|| self.judge_stretch())
            .or_else(|| self.judge_link())
            .or_else(|| self.judge_note())
            .or_else(|| self.judge_mechanism())
            .or_else(|| self.judge_reach())
            .or_else(|| self.judge_succession())
            .or_else(|| self.judge_term())
            .or_else(|| self.judge_replicas())
            .or_else(|| self.judge_lag())
            .or_else(|| self.judge_request())
            .or_else(|| self.judge_retry())
            .or_else(|| self.judge_idea())
    }

    /// Whether a claim about a message has the right sender, receiver and type.
    fn names_its_message(&self) -> bool {
        let Some(id) = self.optional::<MessageId>("id") else { return true };
        let original = MessageId { copy: 0, ..id };
        let mut sent = self.history.frames.iter().rev().flat_map(|frame| &frame.transition.sent);
        let sent = sent.find(|message| message.id == original);
        let is_named = |name: &str, process: Process| self.optional(name).is_none_or(|own: Process| own == process);
        // A message that is lost in the step that sends it is not listed as sent.
        let has_type = |kind: String| sent.is_none_or(|sent| sent.message.kind == kind);
        is_named("from", id.from)
            && (is_named("node", id.from) || self.claim.kind == "request-ignored")
            && is_named("to", id.to)
            && self.optional("message").is_none_or(has_type)
    }

    /// The first claim of the answer that has one of these kinds.
    pub(super) fn other_claim(&self, kinds: &[&str]) -> Option<&'a Claim> {
        self.answer.claims.iter().find(|claim| kinds.contains(&claim.kind))
    }

    pub(super) fn has_event(&self, matches: impl Fn(&LoggedEvent) -> bool) -> bool {
        self.history.events.iter().any(|(_, event)| matches(event))
    }

    /// Judges must read the claim in question through this, so that they see a forgery.
    pub(super) fn value(&self, name: &str) -> Option<&Value> {
        match &self.forged {
            Some((forged, value)) if *forged == name => Some(value),
            _ => self.claim.values.get(name),
        }
    }

    /// A value that only some claims of a kind have.
    pub(super) fn optional<T: FromStr<Err: Debug>>(&self, name: &str) -> Option<T> {
        self.value(name).map(|_| self.get(name))
    }

    pub(super) fn get<T: FromStr<Err: Debug>>(&self, name: &str) -> T {
        let value = self.value(name).unwrap_or_else(|| panic!("no value {name}: {:?}", self.claim));
        value.to_string().parse().unwrap_or_else(|why| panic!("{name} of {:?}: {why:?}", self.claim))
    }

    pub(super) fn number(&self, name: &str) -> u64 {
        match self.value(name) {
            Some(Value::Number(number)) => *number,
            _ => self.get(name),
        }
    }

    pub(super) fn text(&self, name: &str) -> String {
        self.get(name)
    }

    pub(super) fn nodes(&self, name: &str) -> NodeSet {
        let Some(Value::Nodes(nodes)) = self.value(name) else { panic!("no nodes {name}: {:?}", self.claim) };
        *nodes
    }

    pub(super) fn card(&self, name: &str) -> &NodeCard {
        &self.view.nodes[self.get::<NodeId>(name).index()]
    }

    pub(super) fn promise(&mut self, promise: Promise) -> bool {
        if !self.history.promises.contains(&promise) {
            self.history.promises.push(promise);
        }
        true
    }

    fn judge_entry(&mut self) -> Option<bool> {
        let slot: u64 = self.value("slot")?.to_string().parse().ok()?;
        let committed = self.history.committed.get(&slot).cloned();
        let own = || slot_of(self.card("node"), slot);
        let has = |card: &NodeCard| slot_of(card, slot).is_some() || slot < card.node.first_slot;
        let differs =
            || committed.as_ref().is_some_and(|digest| own().is_some_and(|own| Some(&own.digest) != digest.as_ref()));
        Some(match self.claim.kind {
            "committed" if self.optional("replacement") == Some(true) => {
                let discarded = self.other_claim(&["discarded"])?;
                let node: NodeId = value_of(discarded, "node")?;
                let own = slot_of(&self.view.nodes[node.index()], slot);
                committed.is_some()
                    && (own.is_none() || self.has_committed_entry(node, slot) != Some(false))
                    && own.is_none_or(|own| Some(own.epoch.number) != value_of(discarded, "term"))
            }
            "committed" => {
                // Asked about a node, this must also be true of that node's entry.
                let asked = self.answer.answer.question.split(' ').nth(1).and_then(|word| word.parse::<NodeId>().ok());
                let asked = asked.and_then(|id| slot_of(&self.view.nodes[id.index()], slot));
                // After a violation, a slot can have several committed entries. A lost one is in no log.
                let asked = asked.filter(|_| self.view.violation.is_none() && self.other_claim(&["lost"]).is_none());
                committed.is_some_and(|digest| digest.zip(asked).is_none_or(|(digest, asked)| asked.digest == digest))
            }
            "not-committed" => {
                let proof = |safe: bool| self.other_claim(&[if safe { "safe" } else { "can-be-overwritten" }]);
                let has_given_logs = !self.history.run.settings().environment.given.is_empty();
                committed.is_none()
                    && (has_given_logs || !self.get::<bool>("given"))
                    && self.optional("safe").is_none_or(|safe| proof(safe).is_some())
                    && own().is_some_and(|own| own.text == self.text("command") && own.epoch.text == self.text("epoch"))
            }
            "no-overwrite-found" => committed.is_none() && own().is_some(),
            "superseded" => {
                let state = &self.card("node").node;
                differs() && state.applied.min(state.committed) < slot && own()?.text == self.text("command")
            }
            "differs-from-committed" => {
                let node = self.card("node").id.index();
                let mut commits = self.history.commits.iter().rev().filter(|(index, _)| *index <= slot);
                own()?.text == self.text("command")
                    && commits.any(|(index, digest)| {
                        let view = self.history.run.view_without_messages(Some(*index));
                        match slot_of(&view.nodes[node], *index) {
                            Some(own) => Some(&own.digest) != digest.as_ref(),
                            // Its snapshot has one of several committed entries.
                            None => self.history.committed[index] != *digest,
                        }
                    })
            }
            "other-entry" => self.nodes("nodes").iter().all(|id| {
                let entry = slot_of(&self.view.nodes[id.index()], slot);
                entry.is_some_and(|entry| {
                    self.optional("term").is_none_or(|term: u64| term == entry.epoch.number)
                        && entry.text == self.text("command")
                        && Some(&entry.digest) != own().map(|own| &own.digest)
                })
            }),
            "never-committed" => differs() && self.promise(Promise::NeverCommitted(slot, own()?.digest.clone())),
            "chosen-unlearned" => {
                let acceptors = self.view.nodes.iter().filter(|card| card.node.role == "acceptor").count();
                let accepted = |id: NodeId| {
                    let own = |event: &&LoggedEvent| event.kind == "slot-accepted" && event.line.who == Some(id.into());
                    let mut events = self.history.events.iter().map(|(_, event)| event).filter(own);
                    events.any(|event| ["slot", "ballot"].iter().all(|name| text_of(event, name) == self.text(name)))
                };
                let knows = |card: &NodeCard| card.up && card.node.role != "acceptor" && has(card);
                let entry = slot_of(&self.view.nodes[self.nodes("nodes").iter().next()?.index()], slot)?.clone();
                2 * self.nodes("nodes").len() as usize > acceptors
                    && self.nodes("nodes").iter().all(accepted)
                    && !self.view.nodes.iter().any(knows)
                    && (entry.text == self.text("command") || !self.history.assumptions_hold())
                    && self.promise(Promise::Chosen(slot, entry.digest))
            }
            "never-overwritten" if self.answer.claims.iter().any(|claim| claim.kind == "chosen-unlearned") => true,
            "never-overwritten" => committed.is_some() && self.promise(Promise::Stays(slot)),
            "lost" => committed.is_some_and(|digest| {
                self.view.nodes.iter().all(|card| {
                    card.node.first_slot <= slot
                        && slot_of(card, slot).is_none_or(|own| Some(&own.digest) != digest.as_ref())
                })
            }),
            "replaced" => {
                let original = committed?;
                let is_original = original == Some(own()?.digest.clone());
                let is_first = |card: &NodeCard| {
                    slot_of(card, slot)
                        .is_some_and(|it| it.text == self.text("first") && Some(&it.digest) == original.as_ref())
                };
                !is_original
                    && own()?.text == self.text("command")
                    && self.view.nodes.iter().any(is_first)
                    && !self.history.assumptions_hold()
            }
            "commit-unknown" => committed.is_some() && self.history.commit_indexes().iter().all(|index| *index < slot),
            "commit-index" => {
                let index = self.history.commit_indexes()[self.card("node").id.index()];
                index == self.number("index") && self.get::<bool>("knows") == (slot <= index)
            }
            "kept-while-down" => !self.card("node").up && own().is_some(),
            "no-entry" => committed.is_none() && !self.view.nodes.iter().any(has),
            "lacks-entry" => !has(self.card("node")),
            _ => return None,
        })
    }

    /// How an election ends that a node starts now. None if it has no timer that starts one.
    pub(super) fn election_of(&mut self, node: NodeId) -> Option<Election> {
        // The return from a branch takes a replay, which is most of what this test costs.
        if self.view.nodes[node.index()].timers.is_empty() {
            return None;
        }
        if !self.history.elections.contains_key(&node) {
            let since = self.view.event_count;
            let hold = |run: &mut Playground| {
                hold_election(run, node, since).map(|(wins, events)| (wins, events, run.view(None)))
            };
            let election = self.history.on_branch(hold);
            self.history.elections.insert(node, election);
        }
        self.history.elections[&node].clone()
    }

    /// Replays the schedule of a claim, or holds the election that it predicts.
    fn judge_future(&mut self) -> Option<bool> {
        let claim = self.claim;
        Some(match claim.kind {
            "can-be-overwritten" | "can-be-committed" => {
                let (slot, holder): (u64, NodeId) = (self.get("slot"), self.get("holder"));
                let (digest, since) = (slot_of(self.card("holder"), slot)?.digest.clone(), self.view.event_count);
                let (after, events) = self.history.on_branch(|run| {
                    let (mut events, mut since) = (Vec::new(), since);
                    for step in &claim.schedule {
                        run.apply(step).unwrap_or_else(|why| panic!("`{step}` of {claim:?}: {why}"));
                        events.extend(run.logged_events(since));
                        since = events.last().map_or(since, |event| event.line.number);
                    }
                    (run.view(Some(slot)), events)
                });
                let (node, votes) = (self.get::<NodeId>("node"), self.nodes("votes"));
                let (leader, holder) = (&after.nodes[node.index()], &after.nodes[holder.index()]);
                let has_it = |card: &NodeCard| slot_of(card, slot).is_some_and(|own| own.digest == digest);
                let was_elected = |id: NodeId| {
                    let is_win = |kind| ["elected", "ballot-won"].contains(&kind);
                    events.iter().any(|event| is_win(event.kind) && event.line.who == Some(id.into()))
                };
                let is_elected = was_elected(node);
                let supports = |id: NodeId| {
                    let voter = &after.nodes[id.index()].node;
                    // With a bug, a voter can have forgotten its vote again.
                    let is_own_vote = |event: &LoggedEvent| {
                        ["vote-granted", "elected"].contains(&event.kind)
                            && event.line.who == Some(id.into())
                            && text_of(event, "term") == epoch_text(leader)
                            && (id == node || text_of(event, "candidate") == node.to_string())
                    };
                    let has_voted = events.iter().any(is_own_vote) || self.has_event(is_own_vote);
                    voter.epoch == leader.node.epoch
                        && (voter.vote == Some(node) || voter.role == "acceptor" || has_voted)
                };
                let is_chosen = || {
                    events.iter().any(|event| event.kind == "slot-chosen" && text_of(event, "slot") == slot.to_string())
                };
                let has_committed_another = |card: &NodeCard| {
                    let other = slot_of(card, slot).filter(|own| own.digest != digest && card.node.applied >= slot);
                    other.is_some_and(|other| self.history.commits.contains(&(slot, Some(other.digest.clone()))))
                };
                let happened = match claim.kind {
                    "can-be-overwritten" => {
                        !self.view.nodes.iter().any(has_committed_another)
                            && !has_it(holder)
                            && !has_it(leader)
                            && self.optional("interim").is_none_or(was_elected)
                            && self.nodes("crashes").iter().all(|id| {
                                self.view.nodes[id.index()].unflushed > 0
                                    && claim.schedule.contains(&format!("crash {id}"))
                            })
                    }
                    _ if leader.node.first_slot > slot => has_it(self.card("node")) || after.nodes.iter().any(has_it),
                    _ => has_it(leader) && (leader.node.applied >= slot || is_chosen()),
                };
                let (now, says) = (self.card("node"), |part: &str| claim.text.contains(part));
                let restarts = |id: &NodeId| {
                    events.iter().any(|event| event.kind == "restarted" && event.line.who == Some((*id).into()))
                };
                let restarted: NodeSet = votes.with(node).iter().filter(restarts).collect();
                let names_restarts = votes.is_empty() || self.value("restarted") == Some(&Value::Nodes(restarted));
                let used_terms = self.terms_in_logs();
                let reuses_term = events
                    .iter()
                    .filter(|event| event.kind == "elected")
                    .any(|event| text_of(event, "term").parse().is_ok_and(|term| used_terms.contains(&term)));
                happened
                    && !reuses_term
                    && names_restarts
                    && leader.is_leader()
                    && epoch_text(leader) == self.text("epoch")
                    && (!says("which leads") || now.is_leader() && epoch_text(now) == self.text("epoch"))
                    && (!says("after a restart") || !now.up || claim.schedule.contains(&format!("crash {node}")))
                    && self.optional("restarts").is_none_or(|named: bool| named == restarts(&node))
                    && (is_elected != votes.is_empty()
                        || is_elected && leader.node.quorums == [NodeSet::EMPTY.with(node)])
                    && votes.iter().all(supports)
            }
            "entries-under-way" => {
                self.view.messages.iter().any(|card| card.shape == Shape::Square && !card.reply && card.lost.is_none())
            }
            "would-win" | "would-lose" | "would-support" | "would-refuse" | "would-be-beaten"
            | "starts-no-election" => {
                let node: NodeId = self.get("node");
                let outcome = self.election_of(node);
                let is_skip = |claim: &Claim| claim.kind == "term-skipped" && value_of(claim, "node") == Some(node);
                let skips_term = self.answer.claims.iter().any(is_skip);
                match (claim.kind, outcome) {
                    ("would-lose", None) => true,
                    ("starts-no-election", None) => self.card("node").node.role == self.text("role"),
                    ("would-win", Some((wins, _, after))) => {
                        let term = after.nodes[node.index()].node.epoch.as_ref().map(|epoch| epoch.number);
                        let is_used = term.is_some_and(|term| self.terms_in_logs().contains(&term));
                        // After a wipe or a forced cluster, a term really can get a second leader.
                        let is_forced = self.history.attempts.iter().any(|attempt| attempt.is_imposed);
                        let may_reuse_term = is_forced || self.has_event(|event| event.kind == "disk-wiped");
                        wins && (is_used == skips_term || may_reuse_term)
                            && self.get::<bool>("lossy") == self.has_lossy_links()
                            && self.get::<bool>("slow") == self.other_claim(&["timeout-too-short"]).is_some()
                    }
                    ("would-lose", Some((wins, ..))) => !wins,
                    // In the later term, a node can vote that has voted for another one in this.
                    ("would-support", Some((wins, events, _))) if skips_term => {
                        let refuses_log = |id: NodeId| {
                            let mut own = events.iter().filter(|event| event.line.who == Some(id.into()));
                            own.any(|event| event.kind == "vote-refused" && text_of(event, "why").contains("log"))
                        };
                        wins && self.nodes("votes").iter().all(|id| self.view.nodes[id.index()].up && !refuses_log(id))
                    }
                    ("would-support", Some((wins, events, _))) => {
                        let supports = |id: NodeId| {
                            let mut own = events.iter().filter(|event| event.line.who == Some(id.into()));
                            own.any(|event| {
                                event.kind == "ballot-promised"
                                    || event.kind == "vote-granted" && text_of(event, "candidate") == node.to_string()
                            })
                        };
                        wins && self.nodes("votes").iter().all(supports)
                    }
                    ("would-be-beaten", Some((wins, _, after))) => {
                        !wins
                            && after.nodes[self.card("rival").id.index()].is_leader()
                            && !self.card("rival").is_leader()
                    }
                    ("would-refuse", Some((_, events, _))) => {
                        let has_voted = || self.card("who").node.vote == Some(self.get("other"));
                        events.iter().any(|event| self.quotes(event))
                            && claim.text.contains(" would ")
                            && (!claim.text.contains("has already voted") || has_voted() || self.history.is_unsafe)
                            && self.get::<bool>("later") == claim.text.contains(", because it")
                    }
                    _ => false,
                }
            }
            _ => return None,
        })
    }
}

/// Whether a node wins if its timer runs out and no other does, and the events after `since`. None if it has no such timer.
fn hold_election(run: &mut Playground, node: NodeId, since: u64) -> Option<(bool, Vec<LoggedEvent>)> {
    run.apply(&format!("timeout {node}")).ok()?;
    let mut events: Vec<LoggedEvent> = Vec::new();
    loop {
        events.extend(run.logged_events(events.last().map_or(since, |event| event.line.number)));
        let view = run.view_without_messages(Some(u64::from(u32::MAX)));
        if view.nodes[node.index()].is_leader() {
            return Some((true, events));
        }
        match (
            view.nodes.iter().find(|card| card.unflushed > 0 && !card.paused),
            run.delivery_steps(Links::All).into_iter().next(),
        ) {
            (Some(card), _) => run.apply(&format!("flush {}", card.id)).expect("a write"),
            (None, Some(step)) => run.apply_step(step).expect("a message"),
            (None, None) => return Some((false, events)),
        }
    }
}
