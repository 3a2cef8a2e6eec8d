//! Judges the events that an answer quotes: each has happened, and the reason that it gives follows from the run.
//!
//! A node words its events from its own state, so comparing a quote with the event list alone would prove nothing about
//! a clause such as "it has recently heard from a leader".

use std::rc::Rc;

use raft_playground::internals::methods::*;
use raft_playground::internals::playground::view::Message;
use raft_playground::playground::timeline::LoggedEvent;
use raft_playground::playground::view::View;
use raft_playground::rng::Ratio;
use raft_playground::types::{MessageId, NodeId, NodeSet, Process, Span, Spread};

use super::frames::{Frame, field, number_of};
use super::history::{slot_of, text_of};
use super::judge::Judge;
use super::links::is_cut;
use super::reach::{nodes_where, suffices_for};
use super::states::log_end;

/// After one of these, a node's timers no longer keep to the run's time and the present options.
const TIMER_CHANGES: [&str; 5] = ["paused", "drift-set", "option-set", "timers-aligned", "timers-spread"];

/// An event at a node.
struct Quoted<'e> {
    frame: &'e Frame,
    event: &'e LoggedEvent,
    node: NodeId,
}

impl Quoted<'_> {
    fn number(&self, name: &str) -> u64 {
        number_of(self.event, name)
    }

    fn other_node(&self, name: &str) -> Option<NodeId> {
        text_of(self.event, name).parse().ok()
    }

    /// The message that has arrived in this step from the node in a value.
    fn message_from(&self, name: &str) -> Option<&Message> {
        self.frame.arrival(self.other_node(name)?, self.node)
    }
}

fn term_of(message: &Message) -> Option<u64> {
    field(message, "term").parse().ok()
}

/// The node whose message has arrived at `to` in this step, with that message.
fn arrival_at(frame: &Frame, to: NodeId) -> Option<(NodeId, &Message)> {
    let message = frame.transition.delivered.iter().find(|message| message.id.to == to.into())?;
    let Process::Node(from) = message.id.from else { return None };
    Some((from, message))
}

impl Judge<'_> {
    pub(super) fn judge_event(&mut self) -> Option<bool> {
        if self.claim.kind != "event" {
            return None;
        }
        let steps = self.number("steps");
        let frame = self.history.frames_between(steps.checked_sub(1)?, steps + 1).first()?.clone();
        let event = frame.events.iter().find(|event| self.quotes(event))?;
        let has_true_reason = match event.line.who {
            _ if event.kind == "message-lost" => self.was_lost_as_told(&frame, event)?,
            // A node with a bug gives its own reasons, which are wrong just as it is.
            Some(Process::Node(_)) if self.history.run.settings().bug.is_some() => true,
            Some(Process::Node(node)) => self.has_true_reason(&Quoted { frame: &frame, event, node })?,
            _ => true,
        };
        Some(frame.at == self.get("at") && has_true_reason)
    }

    fn was_lost_as_told(&mut self, frame: &Frame, event: &LoggedEvent) -> Option<bool> {
        let from: Process = text_of(event, "from").parse().ok()?;
        let to: Process = text_of(event, "to").parse().ok()?;
        let lost = frame.transition.lost.iter().find(|lost| (lost.id.from, lost.id.to) == (from, to))?;
        let has_reason = match (&text_of(event, "why")[..], to) {
            ("cut", _) => {
                // A message that is sent over a cut link is lost only when it is due, which can be after a repair.
                let sent = self.history.sent.get(&MessageId { copy: 0, ..lost.id }).copied().unwrap_or(frame.at);
                let is_cut_then = |view: &View| is_cut(view, from, to);
                self.history.held_at(frame.at, None, is_cut_then) || self.history.held_at(sent, None, is_cut_then)
            }
            ("down", Process::Node(receiver)) => !frame.after(receiver).up,
            (why, _) => ["random", "manual"].contains(&why),
        };
        Some(has_reason)
    }

    /// An event that only says what a node does is true by itself.
    fn has_true_reason(&mut self, quoted: &Quoted<'_>) -> Option<bool> {
        let Quoted { frame, event, node } = *quoted;
        let before = frame.before(node);
        Some(match event.kind {
            "election-started" | "pre-vote-started" => self.had_reason_to_campaign(quoted)?,
            "vote-refused" => self.had_reason_to_refuse(quoted)?,
            "stepped-down" => {
                let epoch = quoted.message_from("from")?.message.epoch.as_ref()?.number;
                (before.epoch, epoch) == (quoted.number("old"), quoted.number("new")) && before.epoch < epoch
            }
            "stale-append" => {
                term_of(quoted.message_from("from")?)? == quoted.number("term") && quoted.number("term") < before.epoch
            }
            "log-mismatch" => {
                let index = quoted.number("index");
                let view = self.history.view_after(frame.steps - 1, Some(index));
                let card = &view.nodes[node.index()];
                let snapshot = card.node.snapshot.as_ref().filter(|snapshot| snapshot.slot == index);
                let own_epoch = slot_of(card, index).map(|entry| &entry.epoch).or(snapshot.map(|it| &it.epoch));
                let own_term = own_epoch.map(|epoch| epoch.number);
                let leaders_term = field(quoted.message_from("from")?, "prevLogTerm").parse().ok();
                match &text_of(event, "why")[..] {
                    "entry-missing" => before.last_slot < index,
                    _ => {
                        // An invalid message conflicts with a later entry than the one that it names.
                        let differs = own_term != leaders_term || frame.has("invalid-message");
                        own_term == Some(quoted.number("term")) && differs
                    }
                }
            }
            "snapshot-sent" => {
                let view = self.history.view_after(frame.steps, None);
                let leader = &view.nodes[node.index()].node;
                let peer = leader.peers.iter().find(|peer| Some(peer.node) == quoted.other_node("to"))?;
                peer.next < leader.first_slot
            }
            "entries-committed" => {
                let last = quoted.number("last");
                let views = [frame.steps - 1, frame.steps].map(|steps| self.history.view_after(steps, Some(last)));
                let holders = nodes_where(&views[1], |card| card.node.last_slot >= last);
                // The commit can itself change the members. A leader knows nothing of lost disks or its own bugs.
                views.iter().any(|view| suffices_for(view, node, holders)) || self.history.has_broken_assumption
            }
            "quorum-lost" => self.has_missed_majority(quoted, Silence::SinceLastReply)?,
            "lease-expired" => self.has_missed_majority(quoted, Silence::SinceLastAnsweredMessage)?,
            _ => true,
        })
    }

    fn had_reason_to_campaign(&mut self, quoted: &Quoted<'_>) -> Option<bool> {
        let Quoted { frame, event, node } = *quoted;
        let has_timed_out = ["timer-fired", "timer-triggered"].iter().any(|kind| frame.event(node, kind).is_some());
        let last_with = |kinds: &[&str]| {
            let has_one =
                |it: &Frame| it.steps < frame.steps && kinds.iter().any(|kind| it.event(node, kind).is_some());
            self.history.last_frame(has_one).map(|it| it.steps)
        };
        Some(match &text_of(event, "why")[..] {
            "timeout" => has_timed_out,
            "retry" => {
                let attempt = last_with(&["election-started", "pre-vote-started"]);
                has_timed_out && last_with(&["leader-recognized", "elected"]) < attempt
            }
            "operator" => frame.event(node, "admin-command-received").is_some(),
            "transfer" => quoted.message_from("leader")?.message.kind == "TimeoutNow",
            "pre-vote-won" => {
                // A reply to an earlier pre-vote for the same term counts, too.
                let supports = |(_, reply): &(NodeId, &Message)| {
                    field(reply, "voteGranted") == "true" && term_of(reply) == Some(quoted.number("term"))
                };
                let replies = self.history.frames_between(0, frame.steps + 1).iter();
                let supporters: NodeSet =
                    replies.filter_map(|it| arrival_at(it, node)).filter(supports).map(|(from, _)| from).collect();
                let view = self.history.view_after(frame.steps - 1, None);
                suffices_for(&view, node, supporters.with(node)) || self.history.is_unsafe
            }
            _ => return None,
        })
    }

    fn had_reason_to_refuse(&mut self, quoted: &Quoted<'_>) -> Option<bool> {
        let Quoted { frame, event, node } = *quoted;
        let request = quoted.message_from("candidate")?;
        let theirs: (u64, u64) =
            (field(request, "lastLogTerm").parse().ok()?, field(request, "lastLogIndex").parse().ok()?);
        let view = self.history.view_after(frame.steps - 1, None);
        let voter = &view.nodes[node.index()];
        let ours = log_end(voter);
        Some(match &text_of(event, "why")[..] {
            "old-term" => quoted.number("term") < frame.before(node).epoch,
            "already-voted" => {
                voter.node.vote == quoted.other_node("other") && term_of(request)? == frame.before(node).epoch
            }
            "log-empty" => theirs.1 == 0 && ours.1 > 0,
            "log-shorter" => {
                theirs.0 == ours.0 && (theirs.1, ours.1) == (quoted.number("last"), quoted.number("own_last"))
            }
            "log-older" => (theirs.0, ours.0) == (quoted.number("term"), quoted.number("own_term")) && theirs < ours,
            "is-leader" => frame.before(node).leads,
            "lower-priority" => theirs == ours && quoted.number("own") > quoted.number("other"),
            "leader-heard" => self.has_withheld_vote_as_told(quoted)?,
            _ => return None,
        })
    }

    /// Within an election timeout, the node has accepted a message from a leader, or else it has started.
    fn has_withheld_vote_as_told(&self, Quoted { frame, event, node }: &Quoted<'_>) -> Option<bool> {
        let is_from_leader = |it: &Frame| {
            arrival_at(it, *node).is_some_and(|(_, message)| {
                ["AppendEntries", "InstallSnapshot"].contains(&message.message.kind)
                    && term_of(message) == Some(it.after(*node).epoch)
            })
        };
        let is_start = |it: &Frame| !it.before(*node).up;
        let cause = self.history.last_frame(|it| it.steps < frame.steps && (is_from_leader(it) || is_start(it)))?;
        let is_recent = self.shortest_timeout().is_none_or(|timeout| frame.at.since(cause.at) <= timeout);
        Some(is_recent && is_from_leader(&cause) == event.line.event.text.contains("heard from a leader"))
    }

    /// Whether a majority of a leader's voters has been silent for long enough.
    fn has_missed_majority(&mut self, quoted: &Quoted<'_>, silence: Silence) -> Option<bool> {
        let Quoted { frame, node, .. } = *quoted;
        let is_forced = frame.has("timer-triggered");
        let Some(timeout) = self.shortest_timeout().filter(|_| !is_forced) else { return Some(true) };
        // Only a heartbeat asks for the next lease, so a short lease can end before anyone is asked to renew it.
        let heartbeat: Span = self.option("heartbeat").parse().ok()?;
        let drift = u64::from(self.option("drift_bound").parse::<Ratio>().ok()?.ppm());
        let lease = timeout.0 * (1_000_000 - drift) / (1_000_000 + drift);
        let time_to_renew = Span(lease.saturating_sub(heartbeat.0));
        let period = match silence {
            Silence::SinceLastReply => timeout,
            Silence::SinceLastAnsweredMessage => heartbeat.min(time_to_renew),
        };

        let is_recent = |it: &&Rc<Frame>| frame.at.since(it.at) < period;
        let recent: Vec<_> = self.history.frames_between(0, frame.steps).iter().filter(is_recent).collect();
        let was_sent_recently =
            |message: &Message| recent.iter().any(|it| it.transition.sent.iter().any(|sent| sent.id == message.id));
        let is_timely = |reply: &Message| match silence {
            Silence::SinceLastReply => true,
            Silence::SinceLastAnsweredMessage => recent.iter().any(|it| {
                let sends_reply = it.transition.sent.iter().any(|sent| sent.id == reply.id);
                sends_reply && it.transition.delivered.iter().any(was_sent_recently)
            }),
        };
        let replies = recent.iter().filter_map(|it| arrival_at(it, node)).filter(|(_, reply)| {
            reply.message.kind == "AppendEntriesReply" && term_of(reply) == Some(frame.before(node).epoch)
        });
        let heard: NodeSet = replies.filter(|(_, reply)| is_timely(reply)).map(|(from, _)| from).collect();
        Some(!suffices_for(&self.history.view_after(frame.steps - 1, None), node, heard.with(node)))
    }

    /// The lower end of the election timeout. `None` if the run has changed timers, clocks or options.
    fn shortest_timeout(&self) -> Option<Span> {
        let has_changed_timers = self.has_event(|event| TIMER_CHANGES.contains(&event.kind));
        let has_drift = self.view.nodes.iter().any(|card| card.drift.is_some());
        let timeout: Spread = self.option("election").parse().ok()?;
        (!has_changed_timers && !has_drift).then_some(timeout.min)
    }
}

/// From when a follower counts as silent.
#[derive(Clone, Copy)]
enum Silence {
    SinceLastReply,
    /// A lease starts when the leader asks for it, so a slow reply does not extend it.
    SinceLastAnsweredMessage,
}
