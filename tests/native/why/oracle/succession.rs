//! Judges the claims about how one leader was lost and another took over.

use std::rc::Rc;

use raft_playground::internals::playground::view::{LostMessage, Message};
use raft_playground::internals::sim::LossReason;
use raft_playground::playground::timeline::LoggedEvent;
use raft_playground::playground::view::{NodeCard, View};
use raft_playground::types::{NodeId, Span, Time};

use super::frames::Frame;
use super::history::{Attempt, text_of};
use super::judge::Judge;
use super::links::is_dead;
use super::reach::reached_by;
use super::states::voters;

/// The events that can put two nodes back in touch.
const REPAIRS: [&str; 6] = ["links-healed", "partitioned", "link-rule-set", "restarted", "resumed", "started"];

impl Judge<'_> {
    pub(super) fn judge_succession(&mut self) -> Option<bool> {
        Some(match self.claim.kind {
            "leads" => {
                let names_last_win = |before: NodeId| {
                    let won = self.history.attempts.iter().rfind(|it| it.is_won && it.node == self.get("node"));
                    won.is_some_and(|won| (won.at, won.predecessor) == (self.get("at"), Some(before)))
                };
                self.leads("node", "epoch") && self.optional("before").is_none_or(names_last_win)
            }
            "no-leader" => {
                let last_loss = self.history.last_frame(|frame| frame.nodes_before.iter().any(|node| node.leads));
                let is_last_loss = |since: Time| last_loss.is_some_and(|frame| frame.at == since);
                self.has_no_leader() && self.optional("since").is_none_or(is_last_loss)
            }
            "leader-paused" => self.card("node").is_leader() && self.card("node").paused,
            "takeovers" => {
                let wins = self.history.attempts.iter().filter(|it| it.predecessor.is_some());
                let counted: Vec<_> = wins.filter(|it| it.at >= self.get("since")).collect();
                let last = counted.last()?;
                // An earlier takeover can have happened at the same time as the first one.
                let first = counted.iter().nth_back(self.get::<usize>("count") - 1)?;
                first.at == self.get("since")
                    && (last.at, last.node) == (self.get("at"), self.get("node"))
                    && last.predecessor == Some(self.get("before"))
            }
            "challenger" => {
                let attempts = self.attempts_since();
                // Attempts are not in vain if the node has entered a view that one of them has begun.
                let enters_view = |event: &LoggedEvent| {
                    text_of(event, "why") == "view-entered"
                        && event.line.who == Some(self.get("node"))
                        && event.line.at > self.get("since")
                };
                self.card("leader").is_leader()
                    && !self.has_event(enters_view)
                    && attempts.iter().all(|attempt| !attempt.is_won)
                    && self.is_series(attempts.iter().map(|attempt| attempt.at))
            }
            "pre-votes-only" => {
                let node: NodeId = self.get("node");
                let pre_votes = self.history.frames_where(|frame| frame.event(node, "pre-vote-started").is_some());
                self.attempts_since().is_empty() && self.is_series(pre_votes.iter().map(|frame| frame.at))
            }
            "earlier-takeover" => self.history.attempts.iter().any(|it| {
                (it.node, it.at, it.predecessor) == (self.get("node"), self.get("at"), Some(self.get("before")))
            }),
            "heartbeats-heard" => self.have_heartbeats_held_back()?,
            "timer-running" => {
                self.card("node").timers.iter().any(|it| it.name == "election" && it.due == self.get("due"))
            }
            "transfer-failed" => self.has_transfer_failed()?,
            "vote-forgotten" => {
                let node: NodeId = self.get("node");
                let restart =
                    self.history.last_frame(|it| it.at == self.get("at") && it.event(node, "restarted").is_some())?;
                self.history.view_after(restart.steps, None).nodes[node.index()].node.vote.is_none()
            }
            "timed-out" => self.has_timed_out(),
            "leader-unheard" => self.was_unheard()?,
            "deposed" => self.was_deposed()?,
            _ => return None,
        })
    }

    /// Each node could have timed out throughout the leader's tenure, and has heard from it often enough not to.
    fn have_heartbeats_held_back(&mut self) -> Option<bool> {
        let leader: NodeId = self.get("leader");
        let elected = self.history.start_of_lead(leader, u64::MAX)?;
        let at_election = self.history.view_after(elected, None);
        let tenure = self.history.frames_between(elected.checked_sub(1)?, u64::MAX);
        let is_held_back = |card: &NodeCard| {
            let node = card.id;
            let has_run = |frame: &Rc<Frame>| frame.after(node).up && frame.event(node, "paused").is_none();
            let then = at_election.nodes.get(node.index());
            let timer = then.and_then(|then| then.timers.iter().find(|timer| timer.name == "election" && !then.paused));
            timer.is_some_and(|timer| timer.due <= self.view.now)
                && tenure.iter().all(has_run)
                && tenure.iter().any(|frame| frame.arrival(leader, node).is_some())
                && !tenure[1..].iter().any(|frame| self.is_timeout(frame, node))
        };
        Some(self.card("leader").is_leader() && self.all(is_held_back))
    }

    fn has_transfer_failed(&mut self) -> Option<bool> {
        let leader: NodeId = self.get("leader");
        let target: NodeId = self.get("target");
        let has =
            |frame: &Frame, kind| frame.events_of(leader, kind).any(|it| text_of(it, "target") == target.to_string());
        let end = self.history.last_frame(|frame| frame.at == self.get("at") && has(frame, "transfer-aborted"))?;
        let start = self.history.last_frame(|frame| frame.steps < end.steps && has(frame, "transfer-started"))?;
        let view = self.history.view_after(end.steps, None);
        let transfer = self.history.frames_between(start.steps - 1, end.steps);
        let is_order =
            |frame: &Rc<Frame>| frame.arrival(leader, target).is_some_and(|it| it.message.kind == "TimeoutNow");
        Some(match &self.text("how")[..] {
            "down" => !view.nodes[target.index()].up,
            "paused" => view.nodes[target.index()].paused,
            "cut-off" => is_dead(&view, leader, target),
            "lost" => !transfer.iter().any(is_order),
            "behind" => {
                let peer = view.nodes[leader.index()].node.peers.iter().find(|peer| peer.node == target)?;
                peer.matched < end.before(leader).last_slot
            }
            "late" => !end.after(target).leads,
            _ => false,
        })
    }

    /// The elections that `node` has started or won from the time `since` on, or from its restart at that time.
    fn attempts_since(&self) -> Vec<&Attempt> {
        let node: NodeId = self.get("node");
        let since: Time = self.get("since");
        let restart = self.history.last_frame(|frame| frame.at == since && frame.event(node, "restarted").is_some());
        let is_counted = |it: &&Attempt| it.at >= since && restart.as_ref().is_none_or(|frame| frame.steps < it.steps);
        self.history.attempts.iter().filter(|it| it.node == node).filter(is_counted).collect()
    }

    /// Whether one of these times is `since`, and there are `count` of them from then on.
    fn is_series(&self, times: impl Iterator<Item = Time>) -> bool {
        let since: Time = self.get("since");
        let times: Vec<Time> = times.filter(|at| *at >= since).collect();
        times.first() == Some(&since) && times.len() as u64 == self.number("count")
    }

    /// Whether a timer makes a node start an election or a pre-vote in this step.
    fn is_timeout(&self, frame: &Frame, node: NodeId) -> bool {
        let has_fired = ["timer-fired", "timer-triggered"].iter().any(|kind| frame.event(node, kind).is_some());
        let starts = || self.history.starts.iter().any(|start| (start.steps, start.node) == (frame.steps, node));
        has_fired && (frame.event(node, "pre-vote-started").is_some() || starts())
    }

    fn timeouts_at(&self, node: NodeId, at: Time) -> Vec<Rc<Frame>> {
        self.history.frames_where(|frame| frame.at == at && self.is_timeout(frame, node))
    }

    fn has_timed_out(&self) -> bool {
        let is_first = |timeout: &Frame| {
            let last_win = self.history.attempts.iter().rfind(|it| it.is_won && it.steps < timeout.steps);
            let earlier = self.history.frames_between(last_win.map_or(0, |won| won.steps), timeout.steps);
            !earlier.iter().any(|frame| self.view.nodes.iter().any(|card| self.is_timeout(frame, card.id)))
        };
        self.timeouts_at(self.get("node"), self.get("at")).iter().any(|timeout| {
            timeout.has("timer-triggered") == self.get::<bool>("forced")
                && (!self.get::<bool>("first") || is_first(timeout))
        })
    }

    /// The sentence tells what came before the election that began in the step `steps`, or how the leader ended there.
    fn was_unheard(&mut self) -> Option<bool> {
        let leader: NodeId = self.get("leader");
        let before = self.number("steps");
        let frame = self.history.last_frame(|frame| frame.steps == before)?;
        let node = self.view.nodes.iter().map(|card| card.id).find(|id| self.is_timeout(&frame, *id));
        let timeout = node.map(|node| (node, frame));

        let how = self.text("how");
        if (self.number("count") > 0) != (how == "lost") || (self.get::<Span>("gap") > Span::ZERO && how != "gap") {
            return Some(false);
        }

        let endings: &[&str] = match &how[..] {
            "crashed" => &["crashed", "write-torn", "panicked"],
            "lost-quorum" => &["quorum-lost", "ballot-abandoned"],
            "retired" => &["leader-retired"],
            _ => return timeout.map(|(node, timeout)| self.was_unheard_in_office(node, &timeout)),
        };

        let is_end = |frame: &Frame| frame.before(leader).leads && !frame.after(leader).leads;
        let is_named = |frame: &Frame| endings.iter().any(|kind| frame.event(leader, kind).is_some());
        Some(match timeout {
            Some((_, timeout)) => {
                // A primary that restarts leads again, so its tenure can have several ends.
                let tenure =
                    self.history.frames_between(self.history.start_of_lead(leader, timeout.steps)?, timeout.steps);
                tenure.iter().find(|frame| is_end(frame)).is_some_and(|end| is_named(end))
            }
            None => self.history.any_frame(|frame| frame.steps <= before && is_end(frame) && is_named(frame)),
        })
    }

    /// Whether the value `how` says why a node heard nothing before its timeout, although `leader` still led.
    fn was_unheard_in_office(&mut self, node: NodeId, timeout: &Frame) -> bool {
        let leader: NodeId = self.get("leader");
        let nodes = self.nodes("nodes");
        let Some(elected) = self.history.start_of_lead(leader, timeout.steps) else { return false };
        if !timeout.before(leader).leads || !nodes.contains(node) {
            return false;
        }

        let view = self.history.view_after(timeout.steps, None);
        let is_heartbeat = |message: &Message| {
            let is_sending = |frame: &Frame| frame.transition.sent.iter().any(|sent| sent.id == message.id);
            !message.message.kind.contains("Vote") && !self.history.any_frame(|it| it.steps < elected && is_sending(it))
        };
        let is_heard =
            |frame: &Frame| frame.steps < timeout.steps && frame.arrival(leader, node).is_some_and(is_heartbeat);
        let last_heard = self.history.last_frame(is_heard);
        // A leader sends its first heartbeats in the step in which it wins.
        let silent_after = last_heard.as_ref().map_or(0, |frame| frame.steps).max(elected.saturating_sub(1));
        let silence = self.history.frames_between(silent_after, timeout.steps).to_vec();
        let losses_to = |frame: &Frame, to: NodeId| -> Vec<LostMessage> {
            let on_link = |lost: &&LostMessage| (lost.id.from, lost.id.to) == (leader.into(), to.into());
            frame.transition.lost.iter().filter(on_link).cloned().collect()
        };

        match &self.text("how")[..] {
            "paused" => {
                view.nodes[leader.index()].paused || silence.iter().any(|it| it.event(leader, "resumed").is_some())
            }
            "cut-off" => nodes.iter().all(|to| {
                let mut with_losses = silence.iter().filter(|frame| !losses_to(frame, to).is_empty());
                is_dead(&view, leader, to)
                    || with_losses.any(|frame| {
                        losses_to(frame, to).iter().any(|lost| lost.why == LossReason::Cut)
                            || is_dead(&self.history.view_after(frame.steps, None), leader, to)
                    })
            }),
            "writing" => {
                let moments = last_heard.iter().chain(&silence).map(|frame| frame.steps);
                let views: Vec<Rc<View>> = moments.map(|steps| self.history.view_after(steps, None)).collect();
                views.iter().any(|view| view.nodes[leader.index()].unflushed > 0)
            }
            "removed" => {
                let card = &view.nodes[leader.index()];
                !voters(card).or(card.node.learners).contains(node)
            }
            "refused" => {
                let refusal = last_heard.as_ref().and_then(|frame| frame.event(node, "stale-append"));
                refusal.is_some_and(|event| text_of(event, "from") == leader.to_string())
            }
            "lost" => {
                let says_heartbeat = self.claim.text.contains("heartbeat");
                let is_counted =
                    |lost: &LostMessage| !says_heartbeat || ["AppendEntries", "InstallSnapshot"].contains(&lost.kind);
                let count = silence
                    .iter()
                    .flat_map(|frame| losses_to(frame, node))
                    .filter(|lost| lost.why != LossReason::Down)
                    .filter(is_counted)
                    .count();
                count as u64 == self.number("count")
            }
            "delayed" => {
                let tenure = self.history.frames_between(elected.saturating_sub(1), timeout.steps).iter();
                let early = tenure.filter(|frame| timeout.at.since(frame.at) > Span::millis(40));
                early.flat_map(|frame| &frame.transition.sent).any(|sent| {
                    let end = self.history.arrived.get(&sent.id).or(self.history.lost.get(&sent.id));
                    (sent.id.from, sent.id.to) == (leader.into(), node.into()) && end.is_none_or(|at| *at >= timeout.at)
                })
            }
            "not-yet" => last_heard.is_none_or(|frame| frame.steps < elected),
            "gap" => {
                let gap: Span = self.get("gap");
                last_heard.is_some_and(|frame| timeout.at.since(frame.at) == gap)
            }
            _ => false,
        }
    }

    fn was_deposed(&mut self) -> Option<bool> {
        let leader: NodeId = self.get("leader");
        let from: NodeId = self.get("from");
        let at: Time = self.get("at");
        let step_down =
            self.history.last_frame(|it| it.at == at && it.before(leader).leads && !it.after(leader).leads)?;
        let term = step_down.after(leader).epoch;
        let epoch_of_message = step_down.arrival(from, leader)?.message.epoch.as_ref()?.number;
        if term != self.number("term") || term != epoch_of_message || term <= step_down.before(leader).epoch {
            return Some(false);
        }
        if !self.get::<bool>("reconnected") {
            return Some(true);
        }

        let elected = self.history.start_of_lead(leader, step_down.steps)?;
        let mut repairs = self.history.frames_between(elected, step_down.steps).to_vec();
        repairs.retain(|frame| REPAIRS.iter().any(|kind| frame.has(kind)));
        let are_in_touch = |view: Rc<View>| reached_by(&view, leader).contains(from);
        Some(repairs.iter().rev().any(|repair| {
            !are_in_touch(self.history.view_after(repair.steps - 1, None))
                && are_in_touch(self.history.view_after(repair.steps, None))
        }))
    }
}
