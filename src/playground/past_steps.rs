//! Reads steps of the current branch one by one, for the space-time diagram. A copy replays them, so the run stays
//! where it is, and the cost does not depend on its length.

use super::Playground;
use super::any_run::AnyRun;
use crate::kv::ShownKeys;
use crate::playground::timeline::{LoggedEvent, RunState, Timeline};
use crate::playground::view::{ShownMessages, Transition, View};
use crate::protocol::view::Weight;
use crate::sim::Refused;

/// A copy of a branch, at the step that was read last.
pub(crate) struct StepReader {
    copy: Timeline<Box<dyn AnyRun>>,
    /// The id of the branch and the number of its recorded steps. While both stay, the copy goes on as the branch does.
    source: (u32, usize),
    committed: u64,
    event_count: u64,
}

impl Playground {
    /// A reader at the moment after so many steps: `last` if it is there already.
    pub(crate) fn reader_at(&self, steps: u64, last: Option<StepReader>) -> Result<StepReader, Refused> {
        let branch = self.current_branch();
        let source = (branch, self.branch_script(branch)?.script.len());
        match last {
            Some(last) if last.source == source && last.copy.present().steps() == steps => Ok(last),
            _ => {
                let copy = self.timeline.branch_copy_at(branch, steps)?;
                Ok(StepReader { copy, source, committed: 0, event_count: 0 })
            }
        }
    }
}

impl StepReader {
    /// The cluster without stores and links. Logs begin after what the last view had committed.
    pub(crate) fn view(&mut self) -> View {
        let mut view = self.copy.present().view(Some(self.committed + 1), ShownMessages::InFlight, ShownKeys::None);
        self.committed = view.committed;
        self.event_count = view.event_count;
        view.links.clear();
        for card in &mut view.nodes {
            card.node.facts.clear();
            card.node.peers.clear();
        }
        view
    }

    /// Replays the next step. Its view has only the messages that it sent or lost, and the nodes that may have changed.
    pub(crate) fn next(&mut self) -> Result<(View, Transition, Vec<LoggedEvent>), Refused> {
        let steps = self.copy.present().steps();
        let committed = self.committed;
        while self.copy.present().steps() == steps && self.copy.step()? {}
        let step = self.copy.present().transition();
        let events = self.copy.present().events(self.event_count);
        let mut view = self.view();
        let is_key = events.iter().any(|event| event.line.event.weight == Weight::Key);
        view.nodes.retain(|card| is_key || step.nodes.contains(card.id));
        if view.committed == committed {
            view.nodes.iter_mut().for_each(|card| card.node.slots.clear());
        }
        view.messages.retain(|card| {
            step.sent.iter().any(|sent| sent.id == card.id) || step.lost.iter().any(|lost| lost.id == card.id)
        });
        view.clients.clear();
        Ok((view, step, events))
    }
}
