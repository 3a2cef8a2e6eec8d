//! Judges what other protocols than Raft say about their own ideas.

use raft_playground::playground::timeline::LoggedEvent;
use raft_playground::playground::view::View;
use raft_playground::types::{NodeId, NodeSet, Time};

use super::frames::{Frame, number_of};
use super::history::{slot_of, text_of};
use super::judge::Judge;
use super::reach::reached_by;

const COORDINATOR: NodeId = NodeId(1);

impl Judge<'_> {
    pub(super) fn judge_idea(&mut self) -> Option<bool> {
        Some(match self.claim.kind {
            "adopted" => self.was_adopted()?,
            "nothing-to-adopt" => self.was_free_to_propose(),
            "dueling" => self.have_dueled(),
            "turn" => self.has_turn(self.number("view")),
            "turn-missed" => self.has_missed_turn()?,
            "blocked" => self.nodes("nodes").iter().all(|id| self.is_blocked(id)),
            "aborted" => self.was_aborted()?,
            "write-wins" => self.has_won()?,
            _ => return None,
        })
    }

    /// The leader proposed the command in the step in which it won, and each acceptor had it when it promised.
    fn was_adopted(&mut self) -> Option<bool> {
        let leader: NodeId = self.get("leader");
        let slot = self.number("slot");
        let command = self.text("command");
        let proposes_it = |line: &LoggedEvent| number_of(line, "slot") == slot && text_of(line, "command") == command;
        let wins = self.history.frames_where(|frame| {
            frame.event(leader, "ballot-won").is_some() && frame.events_of(leader, "slot-proposed").any(proposes_it)
        });

        let acceptors = self.nodes("nodes");
        let is_adoption = wins.iter().any(|won| {
            let ballot = won.event(leader, "ballot-won").map(|line| text_of(line, "ballot"));
            acceptors.iter().all(|id| {
                let promises =
                    |frame: &Frame| frame.event(id, "ballot-promised").map(|it| text_of(it, "ballot")) == ballot;
                let promise = self.history.frames_where(|frame| frame.steps < won.steps && promises(frame));
                promise.first().is_some_and(|promise| {
                    let view = self.history.view_after(promise.steps, Some(slot));
                    slot_of(&view.nodes[id.index()], slot).is_some_and(|accepted| accepted.text == command)
                })
            })
        });
        acceptors.iter().next().map(|_| is_adoption)
    }

    /// The leader proposed the command in a ballot that a majority had promised with nothing in the slot, and no
    /// command was chosen for the slot before that ballot was won.
    fn was_free_to_propose(&mut self) -> bool {
        let leader: NodeId = self.get("leader");
        let slot = self.number("slot");
        let command = self.text("command");
        let acceptors = self.nodes("nodes");
        let proposes_it = |line: &LoggedEvent| number_of(line, "slot") == slot && text_of(line, "command") == command;
        let proposals = self.history.frames_where(|frame| frame.events_of(leader, "slot-proposed").any(proposes_it));
        let Some(proposal) = proposals.first() else { return false };
        let wins =
            self.history.frames_where(|it| it.steps <= proposal.steps && it.event(leader, "ballot-won").is_some());
        let Some(won) = wins.last() else { return false };
        let win = won.event(leader, "ballot-won").expect("a win");

        let ballot = text_of(win, "ballot");
        let is_majority = 2 * u64::from(acceptors.len()) > number_of(win, "of");
        let has_empty_promises = acceptors.iter().all(|id| {
            let promises =
                |it: &Frame| it.event(id, "ballot-promised").is_some_and(|it| text_of(it, "ballot") == ballot);
            let promise = self.history.frames_where(|frame| frame.steps < won.steps && promises(frame));
            promise.first().is_some_and(|promise| {
                slot_of(&self.history.view_after(promise.steps, Some(slot)).nodes[id.index()], slot).is_none()
            })
        });
        let chooses_it = |line: &LoggedEvent| line.kind == "slot-chosen" && number_of(line, "slot") == slot;
        let earlier_choices = self.history.frames_where(|it| it.steps < won.steps && it.events.iter().any(chooses_it));
        is_majority && has_empty_promises && earlier_choices.is_empty()
    }

    fn have_dueled(&self) -> bool {
        let since: Time = self.get("since");
        let preemptions = self.history.frames_where(|frame| frame.at >= since && frame.has("ballot-preempted"));
        let has_lost = |id: &NodeId| preemptions.iter().any(|frame| frame.event(*id, "ballot-preempted").is_some());
        let losers: NodeSet = self.view.nodes.iter().map(|card| card.id).filter(has_lost).collect();
        preemptions.len() as u64 == self.number("count") && losers == self.nodes("nodes") && losers.len() > 1
    }

    /// Whether it is the node's turn in a view, and no other node has led that.
    fn has_turn(&self, view: u64) -> bool {
        let node: NodeId = self.get("node");
        let leads_it = |frame: &Frame, id: NodeId| frame.after(id).leads && frame.after(id).epoch == view;
        let others = || self.view.nodes.iter().map(|card| card.id).filter(|id| *id != node);
        (view - 1) % self.view.nodes.len() as u64 == node.index() as u64
            && !self.history.any_frame(|frame| others().any(|id| leads_it(frame, id)))
    }

    /// The node has never led the view, and was absent when another one first began it.
    fn has_missed_turn(&mut self) -> Option<bool> {
        let node: NodeId = self.get("node");
        let view = self.number("epoch");
        let is_begun = |frame: &Frame| frame.nodes_after.iter().any(|state| state.epoch >= view);
        let begun = self.history.frames_where(is_begun).first()?.steps;
        let then = self.history.view_after(begun, None);
        let card = &then.nodes[node.index()];
        let was_absent = match &self.text("how")[..] {
            "down" => !card.up,
            "paused" => card.paused,
            "cut-off" => 2 * reached_by(&then, node).len() as usize <= then.nodes.len(),
            _ => false,
        };
        let has_led = self.history.any_frame(|frame| frame.after(node).leads && frame.after(node).epoch == view);
        Some(self.has_turn(view) && was_absent && !has_led)
    }

    fn is_blocked(&self, id: NodeId) -> bool {
        let card = &self.view.nodes[id.index()];
        let coordinator = &self.view.nodes[COORDINATOR.index()];
        let is_undecided = card.node.committed < card.node.last_slot;
        let has_command = card.node.slots.last().is_some_and(|entry| entry.text == self.text("command"));
        is_undecided && has_command && (!coordinator.up || coordinator.paused || self.is_dead(COORDINATOR, id))
    }

    /// The coordinator had the command in its log when it last ran before a step at that time, and not after it.
    fn was_aborted(&mut self) -> Option<bool> {
        let at: Time = self.get("at");
        let triggers = if self.get("restarted") { &["restarted"][..] } else { &["timer-fired", "timer-triggered"] };
        let has_trigger = |frame: &Frame| triggers.iter().any(|kind| frame.event(COORDINATOR, kind).is_some());
        let step = self.history.last_frame(|frame| frame.at == at && has_trigger(frame))?;
        let last_entry = |view: &View| view.nodes[COORDINATOR.index()].node.slots.last().cloned();
        let was_running = |frame: &Frame| frame.steps < step.steps && frame.after(COORDINATOR).up;
        let before = self.history.last_frame(was_running)?;
        let entry =
            last_entry(&self.history.view_after(before.steps, Some(before.after(COORDINATOR).last_slot.max(1))))?;
        Some(entry.text == self.text("command") && step.after(COORDINATOR).last_slot < entry.index)
    }

    /// The node has answered the winning write. If the counters are equal, a lower one has answered another write.
    fn has_won(&self) -> Option<bool> {
        let node: NodeId = self.get("node");
        let command = self.text("command");
        let key = command.split(' ').nth(1)?;
        let is_write_of_key = |text: &str| !text.starts_with("get") && text.split(' ').nth(1) == Some(key);
        let has_sent = |to: &dyn Fn(NodeId) -> bool, matches: &dyn Fn(&str) -> bool| {
            self.has_event(|event| {
                event.kind == "request-sent"
                    && text_of(event, "to").parse().is_ok_and(to)
                    && matches(&text_of(event, "request"))
            })
        };
        let is_higher = match self.number("counter").cmp(&self.number("rival_counter")) {
            std::cmp::Ordering::Equal => has_sent(&|to| to < node, &is_write_of_key),
            order => order.is_gt(),
        };
        let has_rival = has_sent(&|_| true, &|text| text == self.text("rival"));
        Some(is_higher && has_rival && has_sent(&|to| to == node, &|text| text == command))
    }
}
