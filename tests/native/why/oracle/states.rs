//! Judges the claims about the present state of nodes and clients.

use raft_playground::internals::methods::*;
use raft_playground::playground::view::{MessageCard, NodeCard, RunningRequest};
use raft_playground::protocol::Value;
use raft_playground::protocol::view::{Peer, RoleMark, Shape, Slot, SlotKind, Tally};
use raft_playground::types::{ClientId, MessageId, NodeId, NodeSet, Time};

use super::frames::{Frame, field, number_of};
use super::history::{slot_of, text_of};
use super::judge::Judge;
use super::reach::{nodes_where, quorums_of, reached_by};

pub(super) fn epoch_text(card: &NodeCard) -> String {
    card.node.epoch.as_ref().map_or(String::new(), |epoch| epoch.text.clone())
}

pub(super) fn term(card: &NodeCard) -> u64 {
    card.node.epoch.as_ref().map_or(0, |epoch| epoch.number)
}

pub(super) fn voters(card: &NodeCard) -> NodeSet {
    card.node.quorums.iter().fold(NodeSet::EMPTY, |all, voters| all.or(*voters))
}

fn fact(card: &NodeCard, name: &str) -> String {
    card.node.facts.iter().find(|fact| fact.name == name).map_or(String::new(), |fact| fact.value.clone())
}

/// The term and the index of the last entry, from the fact `5 (term 2)`.
pub(super) fn log_end(card: &NodeCard) -> (u64, u64) {
    let numbers: Vec<u64> = fact(card, "last entry").split([' ', ')']).filter_map(|word| word.parse().ok()).collect();
    (numbers[1], numbers[0])
}

impl Judge<'_> {
    fn those(&self, matches: impl Fn(&NodeCard) -> bool) -> NodeSet {
        nodes_where(&self.view, matches)
    }

    /// Whether the value `nodes` has some nodes, and all of them match.
    pub(super) fn all(&self, matches: impl Fn(&NodeCard) -> bool) -> bool {
        !self.nodes("nodes").is_empty() && self.nodes("nodes").minus(self.those(matches)).is_empty()
    }

    pub(super) fn reached_by(&self, node: &NodeCard) -> NodeSet {
        reached_by(&self.view, node.id)
    }

    fn running(&self) -> Option<&RunningRequest> {
        self.view.clients[self.get::<ClientId>("client").index()].running.as_ref()
    }

    fn message(&self) -> Option<&MessageCard> {
        let id: MessageId = self.get("id");
        self.view.messages.iter().find(|message| message.id == id && message.lost.is_none())
    }

    /// Whether a message in flight has to do with what the answer is about.
    fn is_awaited(&self, message: &MessageCard) -> bool {
        let has = |kinds: &[&str]| self.answer.claims.iter().any(|claim| kinds.contains(&claim.kind));
        match message.shape {
            _ if self.answer.answer.question.starts_with("message") => true,
            Shape::Tag => has(&["waiting"]),
            Shape::Triangle => has(&["campaigning", "preparing", "votes-split"]),
            Shape::Square | Shape::Block => has(&["copies-missing", "held-by-minority", "lacks-entry", "behind"]),
            _ => message.kind.starts_with("ReadIndex") && has(&["read-index-missing"]),
        }
    }

    pub(super) fn leads(&self, name: &str, epoch: &str) -> bool {
        self.card(name).is_leader() && epoch_text(self.card(name)) == self.text(epoch)
    }

    pub(super) fn has_no_leader(&self) -> bool {
        self.those(NodeCard::is_leader).is_empty()
    }

    fn has_main_timer(card: &NodeCard) -> bool {
        card.timers.iter().any(|timer| ["election", "phase1"].contains(&timer.name))
    }

    fn tally(&self) -> Option<&Tally> {
        self.card("node").node.tally.as_ref()
    }

    /// Whether the value `have` is too few of the value `voters`, a group in which the leader needs a majority.
    fn lacks_majority(&self) -> bool {
        let (voters, have) = (self.nodes("voters"), self.nodes("have"));
        let is_group = self.card("node").is_leader() && self.card("node").node.quorums.contains(&voters);
        is_group
            && self.needs_majority_of(voters)
            && have.minus(voters).is_empty()
            && u64::from(have.len()) < self.number("needed")
    }

    /// Whether the sentence says how many votes of this group a candidate has and needs. A bug can lower the latter.
    fn tells_tally(&self, granted: NodeSet, voters: NodeSet) -> bool {
        let needed = if self.history.is_unsafe { String::new() } else { format!("{} votes", voters.len() / 2 + 1) };
        self.claim.text.contains(&format!("{} of the {needed}", granted.and(voters).len()))
    }

    /// The nodes that the leader knows to have a slot on disk.
    fn copies(&self) -> NodeSet {
        let (leader, slot) = (self.card("node"), self.number("slot"));
        let peers = leader.node.peers.iter().filter(|peer| peer.matched >= slot).map(|peer| peer.node);
        peers.chain((leader.node.durable >= Some(slot)).then_some(leader.id)).collect()
    }

    /// Whether a claim states the value `have` as a fact if, and only if, the logs show just these replicas.
    fn tells_knowledge_from_fact(&self) -> bool {
        let slot = self.number("slot");
        let leader = self.card("node");
        let Some(entry) = slot_of(leader, slot) else { return false };
        let holders = self.those(|card| slot_of(card, slot).is_some_and(|own| own.digest == entry.digest));
        let counted = if self.get("all_count") { holders } else { holders.and(self.nodes("voters")) };
        let is_compacted = self.view.nodes.iter().any(|card| card.node.first_slot > slot);
        let is_exact = counted == self.nodes("have") && !is_compacted;
        // The claim counts logs that are equal up to the entry. After a violation, equal entries do not imply that.
        let is_called_exact: bool = self.get("exact");
        (is_exact == is_called_exact || self.view.violation.is_some())
            && is_called_exact != self.claim.text.contains("heard")
            && (entry.epoch.number != term(leader)) == self.get::<bool>("inherited")
    }

    pub(super) fn judge_state(&self) -> Option<bool> {
        let node = || self.card("node");
        Some(match self.claim.kind {
            "down" => self.all(|card| !card.up),
            "paused" => self.all(|card| card.paused),
            "clocks-drift" => self.all(|card| card.drift.is_some()),
            "writing" => self.all(|card| card.unflushed > 0),
            "in-flight" => self.message().is_some_and(|it| {
                let is_due = !it.held && it.arrives == self.get::<Time>("due");
                is_due && it.kind == self.text("message") && self.is_awaited(it)
            }),
            "message-held" => self.message().is_some_and(|it| it.held && it.kind == self.text("message")),
            "message-content" => {
                let facts = self.history.run.message(&self.text("id")).map(|message| message.facts).unwrap_or_default();
                facts.iter().map(|fact| format!("{} {}", fact.name, fact.value)).collect::<Vec<_>>().join(", ")
                    == self.text("content")
            }
            "other-leader" => {
                self.leads("node", "epoch")
                    && self.leads("leader", "latest")
                    && term(node()) <= term(self.card("leader"))
            }
            "only-leaders-commit" => self.has_no_leader(),
            "role" => {
                let awaits_view = self.history.run.settings().protocol == "viewstamped" && node().node.leader.is_none();
                node().up
                    && node().node.role == self.text("role")
                    && epoch_text(node()) == self.text("epoch")
                    && self.optional::<bool>("awaits_view") == awaits_view.then_some(true)
            }
            "follows" => node().node.leader == Some(self.get("leader")),
            "snapshot-in-transit" => {
                let peer = self.card("leader").node.peers.iter().find(|peer| peer.node == node().id)?;
                peer.snapshot == Some((self.number("received"), self.number("total")))
                    && peer.next <= self.card("leader").node.snapshot.as_ref()?.slot
            }
            "not-member" => {
                self.card("leader").is_leader()
                    && self.card("leader").node.peers.iter().all(|peer| peer.node != node().id)
                    || !fact(self.card("leader"), "members").split([' ', ',']).any(|name| name == node().name)
            }
            "progress" => self.card("leader").node.peers.iter().any(|peer| {
                (peer.node, peer.next, peer.matched) == (node().id, self.number("next"), self.number("matched"))
            }),
            "tally" => self.tally().is_some_and(|it| {
                (it.voters, it.granted.and(it.voters)) == (self.nodes("voters"), self.nodes("granted"))
                    && it.refused.and(it.voters) == self.nodes("refused")
            }),
            "next-timeout" => {
                let timers = self.view.nodes.iter().filter(|card| !card.paused).flat_map(|card| &card.timers);
                let due = timers.filter(|timer| timer.name == self.text("timer")).map(|timer| timer.due).min();
                due == Some(self.get("due")) && node().timers.iter().any(|timer| Some(timer.due) == due)
            }
            "not-checked" => self.history.run.gaps().iter().any(|gap| gap.invariant == self.text("invariant")),
            "no-violation" => !self.history.run.has_violation(),
            "violation" => self
                .view
                .violation
                .as_ref()
                .is_some_and(|it| it.invariant == self.text("invariant") && it.at == self.get::<Time>("at")),
            "guarantee" => self.view.violation.as_ref().is_some_and(|broken| {
                broken.invariant == self.text("invariant") && self.claim.text.ends_with(broken.sentence)
            }),
            "commit-stalled" => {
                let is_writing = |id: NodeId| self.view.nodes[id.index()].unflushed > 0;
                self.card("node").is_leader()
                    && self.card("node").node.committed + 1 == self.number("slot")
                    && self.nodes("writing").iter().all(is_writing)
            }
            "no-request" => {
                self.running().is_none() && self.view.clients[self.get::<ClientId>("client").index()].answered == 0
            }
            "answered" => self.view.clients[self.get::<ClientId>("client").index()].answered >= self.number("seq"),
            "waiting" => self.running().is_some_and(|it| {
                (it.seq, it.since, it.attempts) == (self.number("seq"), self.get("since"), self.number("attempts"))
                    && it.text == self.text("command")
            }),
            "retry" => self.running().is_some_and(|it| it.retry == self.get::<Time>("due")),
            "queued" | "dropped" => {
                let has_arrived = |since: Time| {
                    let ends = (self.get::<ClientId>("client").into(), node().id.into());
                    self.history.arrived.iter().any(|(id, at)| (id.from, id.to) == ends && *at >= since)
                };
                let last = self.value("last").map(|_| self.number("last"));
                let is_in_log = self
                    .answer
                    .claims
                    .iter()
                    .any(|claim| claim.kind == "in-log" && claim.values.get("node") == self.value("node"));
                self.running().is_some_and(|it| it.seq == self.number("seq") && has_arrived(it.since))
                    && !is_in_log
                    && last.is_none_or(|last| last == node().node.last_slot && last > node().node.committed)
            }
            "in-log" => {
                let is_proposed = node().is_leader() && node().node.quorums.is_empty();
                let command = self.own_command()?;
                slot_of(node(), self.number("slot")).map_or(is_proposed, |slot| slot.text == command)
            }
            _ => return None,
        })
    }

    /// Judges the claims that a protocol makes about its own rules.
    pub(super) fn judge_rule(&self) -> Option<bool> {
        let node = || self.card("node");
        let entry_term = || slot_of(node(), self.number("slot")).map(|slot| slot.epoch.number);
        // A paused leader counts as a winner, but does not keep the others from trying.
        let none_wins = || {
            let is_paused_leader = |card: &NodeCard| card.is_leader() && card.paused;
            self.history
                .run
                .candidacies()
                .iter()
                .all(|it| !it.wins || is_paused_leader(&self.view.nodes[it.node.index()]))
        };
        let newest = || self.view.nodes.iter().filter(|card| !voters(card).is_empty()).max_by_key(|card| log_end(card));
        let last_own = |kind: &str| {
            self.history
                .events
                .iter()
                .rev()
                .map(|(_, event)| event)
                .find(|event| event.kind == kind && event.line.who == Some(node().id.into()))
        };
        let has_proposed = || {
            self.has_event(|event| {
                event.kind == "slot-proposed"
                    && event.line.who == Some(node().id.into())
                    && ["slot", "command"].iter().all(|name| text_of(event, name) == self.text(name))
            })
        };
        Some(match self.claim.kind {
            "rule" => self.history.assumptions_hold(),
            "lease-unused" => self.has_option("reads", "lease") && self.has_option("withhold_votes", "false"),
            "no-sessions" => self.has_option("sessions", "false"),
            "not-refilled" => {
                let is_counted = |peer: &Peer| (peer.node, peer.matched) == (node().id, self.number("matched"));
                self.card("leader").node.peers.iter().any(is_counted)
                    && node().node.last_slot == self.number("last")
                    && self.number("last") < self.number("matched")
            }
            "members-changing" => {
                let is_joint = |card: &NodeCard| {
                    card.node.quorums.len() == 2
                        && card.node.quorums.iter().all(|group| [self.nodes("old"), self.nodes("new")].contains(group))
                };
                // A leader of the past counts as a winner, too.
                let winners = self.history.run.candidacies().into_iter().filter(|it| it.wins);
                let mut winners = winners.map(|it| &self.view.nodes[it.node.index()]).filter(|card| !card.is_leader());
                let is_agreed: bool = self.get("agreed");
                is_joint(node())
                    && is_agreed == self.claim.text.contains("each election")
                    && (!is_agreed || winners.all(is_joint))
            }
            "change-not-committed" => {
                self.history.assumptions_hold()
                    && self.all(|card| voters(card) == self.nodes("voters") && card.node.quorums != node().node.quorums)
                    && voters(node()) == self.nodes("own")
                    && node().node.last_slot >= self.view.committed
            }
            "votes-unheard" => self.all(|card| {
                (card.node.vote, term(card)) == (Some(node().id), self.number("term"))
                    && self.tally().is_some_and(|tally| !tally.granted.contains(card.id))
            }),
            "leader-lacks-entry" => {
                self.leads("node", "term")
                    && node().node.last_slot == self.number("last")
                    && self.number("last") < self.number("slot")
            }
            "leader-has-other-entry" => self.leads("node", "term") && entry_term() == Some(self.number("entry_term")),
            "copies-missing" => {
                self.leads("node", "term")
                    && self.lacks_majority()
                    && self.copies().and(self.nodes("voters")) == self.nodes("have")
                    && self.tells_knowledge_from_fact()
            }
            "entry-of-earlier-term" => {
                let majority =
                    node().node.quorums.iter().all(|voters| self.copies().and(*voters).len() > voters.len() / 2);
                self.leads("node", "term")
                    && entry_term() == Some(self.number("entry_term"))
                    && entry_term() < Some(term(node()))
                    && majority == self.get::<bool>("majority")
            }
            "commit-loop-stuck" => {
                self.history.run.bug().contains("commit_stops_at_old_term")
                    && node().is_leader()
                    && self.number("slot") == node().node.committed + 1
                    && entry_term() == Some(self.number("entry_term"))
                    && entry_term() < Some(term(node()))
            }
            "leader-not-flushed" => node().is_leader() && node().node.durable < Some(self.number("slot")),
            "later-epoch" => {
                self.leads("leader", "led")
                    && node().up
                    && epoch_text(node()) == self.text("epoch")
                    && term(node()) > term(self.card("leader"))
            }
            "voters-down" => {
                let (voters, running) = (self.nodes("voters"), self.nodes("running"));
                let do_others_run = running != self.those(|card| card.up);
                running == voters.and(self.those(|card| card.up))
                    && self.nodes("nodes") == voters.minus(running)
                    && (!do_others_run || voters.len() == 1 || self.claim.text.contains("of these"))
                    && u64::from(running.len()) < self.number("needed")
                    && self.needs_majority_of(voters)
                    && none_wins()
            }
            "no-majority-reachable" => {
                // A process of Multi-Paxos is no voter, and knows none.
                let groups = |card: &NodeCard| match &card.node.quorums[..] {
                    [] => vec![self.nodes("voters")],
                    own => own.to_vec(),
                };
                let reached = |card: &NodeCard| {
                    groups(card).into_iter().fold(NodeSet::EMPTY, NodeSet::or).and(self.reached_by(card))
                };
                let has_majority =
                    |card: &NodeCard| groups(card).iter().all(|all| reached(card).and(*all).len() > all.len() / 2);
                let mut contenders = self.view.nodes.iter().filter(|card| Judge::has_main_timer(card));
                reached(node()) == self.nodes("reached")
                    && quorums_of(&self.view, node().id).into_iter().fold(NodeSet::EMPTY, NodeSet::or)
                        == self.nodes("voters")
                    && contenders.all(|card| !has_majority(card) && reached(card).len() <= reached(node()).len())
            }
            "learners-running" => {
                let is_learner = |id: NodeId| self.view.nodes.iter().any(|card| card.node.learners.contains(id));
                let voters_down = self.answer.claims.iter().find(|claim| claim.kind == "voters-down")?;
                let Some(Value::Nodes(voters)) = voters_down.values.get("voters") else { return None };
                self.all(|card| card.up && is_learner(card.id) && !voters.contains(card.id))
            }
            "log-too-old" => {
                let reached = self.reached_by(node()).and(voters(node()));
                let newer = self.those(|card| log_end(card) > log_end(node())).and(reached);
                (reached, newer, log_end(node()))
                    == (self.nodes("reached"), self.nodes("newer"), (self.number("term"), self.number("last")))
                    && none_wins()
            }
            "no-voter-runs" => self.has_no_leader() && self.those(Judge::has_main_timer).is_empty(),
            "removed-but-campaigning" => self.all(|card| {
                let was_voter = self.history.known_voters.iter().any(|voters| voters.contains(card.id));
                let has_change = || {
                    let view = |slot| self.history.run.view_without_messages(Some(slot));
                    let is_committed = |slot| {
                        let is_it = |it: &Slot| it.committed && it.kind == SlotKind::Members;
                        view(slot)
                            .nodes
                            .iter()
                            .any(|card| card.node.first_slot > slot || slot_of(card, slot).is_some_and(is_it))
                    };
                    (1..=self.view.committed).rev().any(is_committed) || !self.history.assumptions_hold()
                };
                (!self.get::<bool>("committed") || was_voter && has_change())
                    && self.get::<bool>("committed") == self.claim.text.contains("removed")
                    && Judge::has_main_timer(card)
                    && newest().is_some_and(|newest| !voters(newest).contains(card.id))
            }),
            "no-candidate" => self.those(|card| card.up && card.node.mark == RoleMark::Seeking).is_empty(),
            "campaigning" => self.tally().is_some_and(|it| {
                let pre: bool = self.get("pre");
                (it.granted.and(it.voters), it.refused.and(it.voters)) == (self.nodes("granted"), self.nodes("refused"))
                    && self.nodes("silent").and(it.granted.or(it.refused)).is_empty()
                    && pre == (node().node.role == "pre-candidate")
                    && self.number("term") == term(node()) + u64::from(pre)
                    && node().node.quorums.iter().all(|voters| self.tells_tally(it.granted, *voters))
            }),
            "rival-candidates" => {
                let has_answer = |card: &NodeCard| {
                    card.node.tally.as_ref().is_some_and(|it| !it.granted.or(it.refused).without(card.id).is_empty())
                };
                self.nodes("nodes").len() > 1
                    && !self.those(has_answer).and(self.nodes("nodes")).is_empty()
                    && self.all(|card| card.node.role == "candidate" && term(card) == self.number("term"))
            }
            "held-for-transfer" => {
                let has_timer = node().timers.iter().any(|timer| timer.name == "transfer");
                has_timer
                    && last_own("request-held").is_some()
                    && last_own("transfer-started").is_some_and(|event| text_of(event, "target") == self.text("target"))
            }
            "read-unconfirmed" => self.lacks_majority() && fact(node(), "reads that wait") != "0",
            "read-needs-commit" => {
                let last =
                    self.history.run.view(Some(node().node.committed.max(1))).nodes.swap_remove(node().id.index());
                self.leads("node", "term")
                    && slot_of(&last, last.node.committed).is_none_or(|slot| slot.epoch.number < term(node()))
            }
            "read-index-missing" => {
                !fact(node(), "reads that wait").is_empty() && last_own("read-index-requested").is_some()
            }
            "read-behind" => {
                let brings_index = |frame: &Frame| {
                    let mut arrivals = frame.transition.delivered.iter().filter(|it| it.id.to == node().id.into());
                    arrivals.any(|reply| field(reply, "readIndex") == self.text("index"))
                };
                !fact(node(), "reads that wait").is_empty()
                    && self.history.any_frame(brings_index)
                    && node().node.applied == self.number("applied")
                    && self.number("applied") < self.number("index")
            }
            "back-pressure" => {
                // The leader reports the amount with each refusal, and it stays the same as long as the log does.
                let refusal = self.history.last_frame(|frame| frame.event(node().id, "busy").is_some())?;
                let then = refusal.after(node().id);
                let is_unchanged = (then.committed, then.last_slot) == (node().node.committed, node().node.last_slot);
                let refused_with = number_of(refusal.event(node().id, "busy")?, "bytes");
                node().is_leader()
                    && node().node.committed < node().node.last_slot
                    && self.has_option("uncommitted_bytes", &self.text("limit"))
                    && self.number("bytes") > 0
                    && (!is_unchanged || self.number("bytes") == refused_with)
            }
            "preparing" => {
                self.tally()
                    .is_some_and(|it| it.granted == self.nodes("have") && u64::from(it.needed) == self.number("needed"))
                    && epoch_text(node()) == self.text("ballot")
            }
            "accepts-missing" => {
                let has_accepted = |id: NodeId| {
                    slot_of(&self.view.nodes[id.index()], self.number("slot")).is_some()
                        || !self.history.assumptions_hold()
                };
                self.leads("node", "ballot")
                    && has_proposed()
                    && entry_term().is_none()
                    && u64::from(self.nodes("have").len()) < self.number("needed")
                    && self.nodes("have").iter().all(has_accepted)
            }
            "nothing-proposed" => {
                self.leads("node", "ballot")
                    && entry_term().is_none()
                    && fact(node(), "next slot") == self.text("next")
                    && self.number("next") <= self.number("slot")
            }
            "slot-taken" => entry_term().is_some() && has_proposed(),
            "slot-missing" => {
                node().is_leader()
                    && entry_term().is_some()
                    && node().node.applied + 1 == self.number("missing")
                    && self.number("missing") < self.number("slot")
            }
            _ => return None,
        })
    }

    /// Whether the cluster or one of its nodes has this value.
    pub(super) fn has_option(&self, name: &str, value: &str) -> bool {
        let option = self.history.run.options().into_iter().find(|option| option.name == name).expect("an option");
        option.value == value || option.node_values.split(", ").any(|own| own.ends_with(&format!(" {value}")))
    }

    pub(super) fn option(&self, name: &str) -> String {
        self.history.run.options().into_iter().find(|option| option.name == name).expect("an option").value
    }
}
