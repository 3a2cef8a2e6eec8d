//! Judges what a node is said to do about a message or a timer, and which writes a replica is said to lack.

use std::collections::BTreeSet;

use raft_playground::internals::methods::*;
use raft_playground::internals::playground::view::Message;
use raft_playground::playground::timeline::LoggedEvent;
use raft_playground::playground::view::View;
use raft_playground::protocol::Protocol;
use raft_playground::types::{ClientId, MessageId, NodeId, NodeSet, Process, Span, Time};

use super::frames::{Frame, NodeState, field, number_of};
use super::history::{History, slot_of, text_of};
use super::judge::Judge;
use super::{Eventual, Member, MultiPaxos, Raft, TwoPhaseCommit, Viewstamped, cluster};

impl Judge<'_> {
    /// `None` also for a quoted event that is true as far as this file can tell, so that the other judges see it too.
    pub(super) fn judge_reaction(&mut self) -> Option<bool> {
        Some(match self.claim.kind {
            "event" => {
                let frame = self.history.last_frame(|frame| frame.steps == self.number("steps"))?;
                let event = frame.events.iter().find(|event| self.quotes(event))?;
                return (!is_true(self.history, &frame, event)).then_some(false);
            }
            "request-ignored" => self.had_request()?,
            "answer-too-late" => self.was_answered_before()?,
            "write-missing" => self.lacks_write()?,
            "write-not-received" => self.lacked_write()?,
            _ => return None,
        })
    }

    /// The node has done nothing with the request, and another copy of it had arrived somewhere before.
    fn had_request(&self) -> Option<bool> {
        let id: MessageId = self.get("id");
        let node: NodeId = self.get("node");
        let frame = self.history.last_frame(|frame| delivered(frame).is_some_and(|message| message.id == id))?;
        let request = &delivered(&frame)?.message;
        let is_copy = |other: &Message| other.id.from == id.from && other.message.label == request.label;
        let came_before = self.history.any_frame(|it| it.steps < frame.steps && delivered(it).is_some_and(is_copy));
        Some(self.text("why") == "request-known" && id.to == node.into() && came_before && is_idle(&frame, node))
    }

    fn was_answered_before(&self) -> Option<bool> {
        let id: MessageId = self.get("id");
        let client: ClientId = self.get("client");
        let frame = self.history.last_frame(|frame| delivered(frame).is_some_and(|message| message.id == id))?;
        let ends_request = |it: &Frame| {
            ["request-answered", "request-failed", "request-expired"]
                .iter()
                .any(|kind| it.event(client, kind).is_some())
        };
        let has_ended = self.history.any_frame(|it| it.steps < frame.steps && ends_request(it));
        Some(id.to == client.into() && has_ended && frame.events.is_empty() && frame.transition.sent.is_empty())
    }

    /// The holders' stores show the write. The node's does not, unless an earlier write had the same effect.
    fn lacks_write(&self) -> Option<bool> {
        let command = self.text("command");
        let holders = self.nodes("holders");
        let node: NodeId = self.get("node");
        let have_it = holders.iter().all(|id| shows_write(&self.view, id, &command));
        let lacks_it = !shows_write(&self.view, node, &command) || self.may_repeat_effect(&command);
        let key_of = |event: &LoggedEvent| text_of(event, "request").split(' ').nth(1).map(String::from);
        let keys: BTreeSet<String> = self.history.events.iter().filter_map(|(_, event)| key_of(event)).collect();
        let named = self.answer.claims.iter().filter(|claim| claim.kind == "write-missing").count();
        let has_so_many_keys = named as u64 + self.number("more") <= keys.len() as u64;
        Some(
            has_so_many_keys
                && !holders.is_empty()
                && !holders.contains(node)
                && have_it
                && lacks_it
                && self.times_sent(&command) > 0,
        )
    }

    fn lacked_write(&mut self) -> Option<bool> {
        let command = self.text("command");
        let node: NodeId = self.get("node");
        let at: Time = self.get("at");
        let is_get = |message: &Message| message.id.to == node.into() && sender_of(message).is_none();
        let frame = self.history.last_frame(|frame| frame.at == at && delivered(frame).is_some_and(is_get))?;
        let run = &mut self.history.run;
        let here = run.exact_moment();
        run.seek(frame.steps).expect("an earlier moment");
        let then = run.view(None);
        run.seek_moment(here).expect("the present");
        let went_to_origin = self.has_event(|event| {
            event.kind == "request-sent"
                && text_of(event, "request") == command
                && text_of(event, "to") == self.text("origin")
        });
        Some(went_to_origin && (!shows_write(&then, node, &command) || self.may_repeat_effect(&command)))
    }

    fn times_sent(&self, command: &str) -> usize {
        let sends_it = |event: &LoggedEvent| event.kind == "request-sent" && text_of(event, "request") == command;
        self.history.events.iter().filter(|(_, event)| sends_it(event)).count()
    }

    /// Whether a store can look as if it had this write although it has not: a key is also absent before its first put.
    fn may_repeat_effect(&self, command: &str) -> bool {
        let has_duplicates = self.has_event(|event| event.kind == "message-duplicated");
        command.starts_with("delete") || self.times_sent(command) > 1 || has_duplicates
    }
}

fn shows_write(view: &View, node: NodeId, command: &str) -> bool {
    let mut words = command.splitn(3, ' ').skip(1);
    let key = words.next().unwrap_or_default();
    let mut store = view.nodes[node.index()].node.store.iter().flatten();
    store.find(|(own, _)| own == key).map(|(_, value)| &value[..]) == words.next()
}

fn delivered(frame: &Frame) -> Option<&Message> {
    frame.transition.delivered.first()
}

/// `None` for a client.
fn sender_of(message: &Message) -> Option<NodeId> {
    if let Process::Node(node) = message.id.from { Some(node) } else { None }
}

/// Whether a node neither changes nor sends anything in a step.
fn is_idle(frame: &Frame, node: NodeId) -> bool {
    let summary = |state: NodeState| (state.committed, state.last_slot, state.epoch, state.leads);
    summary(frame.before(node)) == summary(frame.after(node)) && frame.transition.sent.is_empty()
}

/// A number in a message: one of its fields, or `view: 2` in the content of a protocol without fields.
fn number_in(message: &Message, name: &str) -> Option<u64> {
    let in_content = || field(message, "content").split_once(&format!("{name}: "))?.1.split([',', ' ']).next();
    Some(field(message, name)).filter(|text| !text.is_empty()).or_else(in_content)?.parse().ok()
}

fn nodes_of(event: &LoggedEvent, name: &str) -> NodeSet {
    text_of(event, name).split([' ', ',']).filter_map(|word| word.parse::<NodeId>().ok()).collect()
}

/// Whether the run agrees with what an event says about a reaction, or about the acceptors of a chosen slot.
fn is_true(history: &mut History, frame: &Frame, event: &LoggedEvent) -> bool {
    let Some(Process::Node(node)) = event.line.who else { return true };
    let is_input = ["message-received", "timer-fired", "timer-triggered", "restarted"].contains(&event.kind);
    let mut reaction = Reaction { history, frame, event, node };
    if event.kind == "slot-chosen" {
        return reaction.names_acceptors();
    }
    if !is_input || event.values.get("why").is_none() {
        return true;
    }
    let why = text_of(event, "why");
    let has_effect = event.line.event.text.contains("ignores it") && !is_idle(frame, node);
    let verdict = reaction
        .judge_raft(&why)
        .or_else(|| reaction.judge_paxos(&why))
        .or_else(|| reaction.judge_view(&why))
        .or_else(|| reaction.judge_transaction(&why))
        .or_else(|| reaction.judge_gossip(&why));
    !has_effect && verdict == Some(true)
}

struct Reaction<'a> {
    history: &'a mut History,
    frame: &'a Frame,
    event: &'a LoggedEvent,
    node: NodeId,
}

impl Reaction<'_> {
    fn number(&self, name: &str) -> u64 {
        number_of(self.event, name)
    }

    /// A number in the message that has arrived.
    fn carried(&self, name: &str) -> Option<u64> {
        number_in(delivered(self.frame)?, name)
    }

    fn sends(&self, kind: &str) -> bool {
        self.frame.transition.sent.iter().any(|sent| sent.message.kind == kind)
    }

    /// The senders of the matching messages of a kind that the node has received up to the step `last`.
    fn senders(&self, kind: &str, last: u64, matches: impl Fn(&Message) -> bool) -> NodeSet {
        let messages = self.history.frames_between(0, last + 1).iter().filter_map(|frame| delivered(frame));
        let own = messages.filter(|it| it.id.to == self.node.into() && it.message.kind == kind && matches(it));
        own.filter_map(sender_of).collect()
    }

    /// Whether the node had an event before this step.
    fn had(&self, matches: impl Fn(&LoggedEvent) -> bool) -> bool {
        let mut earlier = self.history.events.iter().take_while(|(steps, _)| *steps < self.frame.steps);
        earlier.any(|(_, event)| event.line.who == Some(self.node.into()) && matches(event))
    }

    fn view_before(&mut self, from_slot: Option<u64>) -> std::rc::Rc<View> {
        self.history.view_after(self.frame.steps - 1, from_slot)
    }

    /// Also judges the reactions that several protocols share.
    fn judge_raft(&mut self, why: &str) -> Option<bool> {
        let index = self.node.index();
        let before = self.frame.before(self.node);
        let after = self.frame.after(self.node);
        let message = delivered(self.frame)?;
        let sender = sender_of(message)?;
        let kind = message.message.kind;
        let acknowledged = self.carried("matchIndex").or(self.carried("stored"));
        Some(match why {
            "already-counted" => {
                let is_alike = |other: &Message| other.message.sign == message.message.sign;
                self.senders(kind, self.frame.steps - 1, is_alike).contains(sender)
            }
            "nothing-acknowledged" => acknowledged? == 0,
            "already-acknowledged" => {
                let known = self.number("acknowledged");
                let says_so =
                    |other: &Message| number_in(other, "matchIndex").or(number_in(other, "stored")) == Some(known);
                acknowledged? <= known && self.senders(kind, self.frame.steps - 1, says_so).contains(sender)
            }
            "entries-known" => self.number("last") <= before.last_slot && before.last_slot == after.last_slot,
            "term-passed" => self.carried("term")? == self.number("term") && self.number("term") < before.epoch,
            "not-leading" => !before.leads,
            "already-leading" => before.leads,
            "not-candidate" => !before.leads && self.view_before(None).nodes[index].node.tally.is_none(),
            "earlier-election" => self.view_before(None).nodes[index].node.tally.is_some(),
            "sender-removed" => self.carried("term")? > before.epoch && !before.voters.contains(sender),
            "before-rejoin" => self.had(|event| ["members-changed", "joint-change-started"].contains(&event.kind)),
            "may-not-campaign" => !before.voters.contains(self.node),
            "not-its-leader" => self.view_before(None).nodes[index].node.leader != Some(sender),
            "read-not-waiting" => self.had(|event| event.kind == "read-index-requested"),
            "rejection-outdated" => field(message, "success") == "false" && !self.frame.has("next-index-lowered"),
            "snapshot-outdated" => {
                let last = self.carried("lastIncludedIndex")?;
                last == self.number("index") && last <= before.committed && before.committed == self.number("applied")
            }
            "part-unexpected" => {
                let is_stored = self.frame.has("snapshot-part-received") || self.frame.has("snapshot-installed");
                self.carried("offset")? == self.number("offset") && !is_stored
            }
            "part-already-sent" | "snapshot-not-sent" => before.leads && !self.sends("InstallSnapshot"),
            _ => return None,
        })
    }

    fn names_acceptors(&self) -> bool {
        let ballot = text_of(self.event, "ballot");
        let slot = self.number("slot");
        let is_for_it = |it: &Message| field(it, "ballot") == ballot && number_in(it, "slot") == Some(slot);
        let kind = delivered(self.frame).map_or("", |message| message.message.kind);
        let proposes_it = |event: &LoggedEvent| {
            event.kind == "slot-proposed"
                && number_of(event, "slot") == slot
                && text_of(event, "command") == text_of(self.event, "command")
        };
        let named = nodes_of(self.event, "nodes");
        let is_majority = 2 * u64::from(named.len()) > self.number("of");
        is_majority && named.and(self.senders(kind, self.frame.steps, is_for_it)) == named && self.had(proposes_it)
    }

    fn judge_paxos(&mut self, why: &str) -> Option<bool> {
        let ballot = text_of(self.event, "ballot");
        let index = self.node.index();
        let is_about_it = delivered(self.frame).is_some_and(|message| field(message, "ballot") == ballot);
        Some(match why {
            "phase-1-won" => is_about_it && self.had(|it| it.kind == "ballot-won" && text_of(it, "ballot") == ballot),
            "ballot-over" | "ballot-known" => {
                let view = self.view_before(None);
                let own = &view.nodes[index].node;
                let is_highest = own.epoch.as_ref().is_some_and(|epoch| epoch.text == ballot);
                if why == "ballot-known" { is_highest } else { is_about_it && (!is_highest || own.role == "waiting") }
            }
            "slot-known" => {
                let slot = self.carried("slot").filter(|slot| *slot == self.number("slot"))?;
                slot <= self.frame.before(self.node).committed
                    || slot_of(&self.view_before(Some(slot)).nodes[index], slot).is_some()
            }
            _ => return None,
        })
    }

    fn judge_view(&mut self, why: &str) -> Option<bool> {
        let before = self.frame.before(self.node);
        let after = self.frame.after(self.node);
        let view = self.number("view");
        let count = self.frame.nodes_after.len() as u64;
        let primary_of = |view: u64| format!("n{}", (view - 1) % count + 1);
        let starts_it = before.epoch + 1 == view && after.epoch == view;
        let offered = || self.senders("DoViewChange", self.frame.steps, |it| number_in(it, "view") == Some(view));
        let has_begun = |view: u64| {
            let begins = |event: &LoggedEvent| ["view-built", "view-entered"].contains(&&text_of(event, "why")[..]);
            view == 1 || self.had(|event| begins(event) && number_of(event, "view") == view)
        };
        Some(match why {
            "primary-silent" => starts_it && !before.leads && text_of(self.event, "primary") == primary_of(view - 1),
            "majority-silent" => starts_it && before.leads,
            "view-change-stalled" => starts_it && !before.leads && view > 2,
            "view-change-joined" => {
                before.epoch < view && after.epoch == view && text_of(self.event, "primary") == primary_of(view)
            }
            "logs-collected" => {
                let logs = self.number("logs");
                !after.leads && 2 * logs <= count && logs <= u64::from(offered().with(self.node).len())
            }
            "view-built" => {
                let named = nodes_of(self.event, "nodes");
                let are_offered = named.and(offered().with(self.node)) == named && 2 * u64::from(named.len()) > count;
                are_offered && after.leads && after.epoch == view && after.last_slot == self.number("entries")
            }
            "view-entered" => after.epoch == view && !after.leads && after.last_slot == self.number("entries"),
            "view-missed" => self.carried("view")? == view && before.epoch <= view,
            "log-sent" => before.leads && before.epoch == view,
            "log-extended" => before.last_slot < after.last_slot && after.last_slot == self.number("last"),
            "entries-after-gap" => {
                after.last_slot + 1 == self.number("missing") && self.carried("from")? > after.last_slot
            }
            "not-primary" => self.carried("view")? == view && !(before.leads && before.epoch == view),
            "view-passed" => self.carried("view")? == view && view < before.epoch && before.epoch == self.number("own"),
            "view-begun" => self.carried("view")? == view && before.epoch == view && has_begun(view),
            "view-change-known" => self.carried("view")? == view && before.epoch == view && !before.leads,
            _ => return None,
        })
    }

    fn judge_transaction(&mut self, why: &str) -> Option<bool> {
        let before = self.frame.before(self.node);
        let after = self.frame.after(self.node);
        let transaction = self.number("transaction");
        let command = text_of(self.event, "command");
        let is_about_it = self.carried("number") == Some(transaction);
        let voters = || self.senders("Promise", self.frame.steps, |it| number_in(it, "number") == Some(transaction));
        let has_voted = || {
            self.had(|it| {
                text_of(it, "why") == "votes-to-commit"
                    && number_of(it, "transaction") == transaction
                    && text_of(it, "command") == command
            })
        };
        let was_open = before.last_slot > before.committed;
        let is_closed = after.last_slot <= after.committed;
        Some(match why {
            "votes-to-commit" => is_about_it && delivered(self.frame)?.message.label == command,
            "transaction-votes" => {
                let others = u64::from(voters().len());
                // The coordinator's own vote counts once it is on its disk. After a wipe, it uses numbers again.
                let is_count =
                    (others..=others + 1).contains(&self.number("votes")) || !self.history.assumptions_hold();
                is_about_it && is_count && self.number("needed") == self.frame.nodes_after.len() as u64
            }
            "transaction-decided" => {
                let commits = after.committed >= before.last_slot;
                was_open && is_closed && has_voted() && text_of(self.event, "commits") == commits.to_string()
            }
            "deadline-missed" => {
                let missing = nodes_of(self.event, "missing");
                let has_their_votes = !missing.and(voters()).is_empty() && self.history.assumptions_hold();
                was_open && !missing.is_empty() && !has_their_votes && after.committed == before.committed
            }
            "undecided-at-crash" => {
                let is_it = |event: &LoggedEvent| event.kind == "request-sent" && text_of(event, "request") == command;
                is_closed && self.history.events.iter().any(|(_, event)| is_it(event))
            }
            "decision-repeated" => !was_open,
            "nothing-to-decide" => !was_open && before.committed == after.committed,
            "transaction-closed" | "transaction-known" => is_about_it,
            "transaction-outdated" => is_about_it && transaction < self.number("last"),
            _ => return None,
        })
    }

    fn judge_gossip(&mut self, why: &str) -> Option<bool> {
        let command = text_of(self.event, "command");
        let is_it = |event: &LoggedEvent| event.kind == "request-sent" && text_of(event, "request") == command;
        Some(match why {
            "writes-sent" => delivered(self.frame).is_none(),
            "writes-merged" => {
                let key = command.split(' ').nth(1)?;
                let is_carried = field(delivered(self.frame)?, "content").contains(&format!("{key:?}"));
                is_carried && self.history.events.iter().any(|(_, event)| is_it(event))
            }
            "no-newer-write" => self.frame.transition.persisted.is_empty(),
            _ => return None,
        })
    }
}

/// Judges every reaction in a run whose network loses, duplicates and reorders messages.
fn check_all_reactions<P: Protocol>(settings: &str) {
    let mut history = History::new::<P>(cluster(settings));
    let (first, last) = if settings.contains("multi_paxos") { ("n4", "n5") } else { ("n1", "n3") };
    let steps = [
        "traffic on".to_string(),
        "loss all 5%".to_string(),
        "duplication all 20%".to_string(),
        "latency all 5ms..70ms".to_string(),
        "reordering all 30%".to_string(),
        format!("crash {first}"),
        format!("restart {first}"),
        format!("isolate {last}"),
        "heal".to_string(),
        "traffic off".to_string(),
    ];
    for (step, turn) in steps.iter().zip(1..) {
        history.apply(step);
        history.advance_to(Time::START + Span::millis(400 * turn));
    }

    let mut count = 0;
    for frame in history.frames.clone() {
        for event in &frame.events {
            assert!(is_true(&mut history, &frame, event), "{settings}, step {}: {event:?}", frame.steps);
            count += usize::from(event.line.event.text.contains(" and ignores "));
        }
    }
    assert!(count > 5, "{settings}: only {count} messages were ignored");
}

#[test]
fn every_reaction_in_an_unreliable_network_is_true() {
    check_all_reactions::<Raft>("num_nodes=3 snapshot_every=5 chunk=40");
    check_all_reactions::<Raft>("num_nodes=5 pre_vote=true reads=follower");
    check_all_reactions::<MultiPaxos>("protocol=multi_paxos num_leaders=2");
    check_all_reactions::<Member<Viewstamped>>("protocol=viewstamped num_nodes=3");
    check_all_reactions::<Member<Viewstamped>>("protocol=viewstamped num_nodes=5");
    check_all_reactions::<Member<TwoPhaseCommit>>("protocol=two_phase_commit num_nodes=3");
    check_all_reactions::<Member<Eventual>>("protocol=eventual num_nodes=3");
}
