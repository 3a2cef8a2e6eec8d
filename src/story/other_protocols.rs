//! What a story says differently if the protocol is not Raft: its word for the leader, and what it waits for.
//!
//! All of this changes only what scenes say, and never where they end.

use super::caption::{Caption, CaptionTarget};
use super::highlights::Highlight;
use super::situation::{describe_leadership, describe_situation, is_stuck, newest_leader, waiting_client};
use crate::playground::timeline::EventData;
use crate::playground::view::lookup::{epoch_of, nodes_where};
use crate::playground::view::{DetailedView, NodeCard};
use crate::playground::{Playground, card};
use crate::protocol::Value;
use crate::protocol::view::{RoleMark, Slot, Vocabulary, client_command};
use crate::types::Process;

const TWO_PHASE_COMMIT: &str = "two_phase_commit";
const VIEWSTAMPED: &str = "viewstamped";

/// Any protocol but Raft.
pub(super) struct OtherProtocol {
    words: Vocabulary,
}

impl OtherProtocol {
    /// None for Raft.
    pub(super) fn of(cluster: &Playground) -> Option<OtherProtocol> {
        let words = card(&cluster.settings().protocol).ok()?.words;
        (words.protocol != "raft").then_some(OtherProtocol { words })
    }

    /// Adds the protocol's word for the node that leads, such as `primary`.
    pub(super) fn name_role(&self, caption: Caption) -> Caption {
        let crowned = self.words.roles.iter().find(|role| role.mark == RoleMark::Crown);
        caption.with("leaderRole", &crowned.map_or("leader", |role| role.name))
    }

    /// How things stand.
    pub(super) fn describe_situation(&self, view: &DetailedView) -> Caption {
        let caption = match self.words.protocol {
            _ if is_stuck(view) => describe_situation(view),
            TWO_PHASE_COMMIT => describe_blocking(view).unwrap_or_else(|| describe_situation(view)),
            VIEWSTAMPED => {
                let view = with_majorities(view);
                describe_view_change(&view).unwrap_or_else(|| self.describe_leader(&view))
            }
            _ => self.describe_leader(view),
        };
        self.name_role(caption)
    }

    /// A leader that is missing or cut off is told even while a client waits, because no election may follow that would
    /// explain the wait.
    fn describe_leader(&self, view: &DetailedView) -> Caption {
        match newest_leader(view) {
            _ if is_stuck(view) => describe_situation(view),
            None if self.needs_leader(view) => {
                let client = waiting_client(view).map(|id| Value::Process(id.into()));
                Caption::new("nobody-leads").with_optional("client", client)
            }
            Some(leader) if !view.reaches_quorum(leader.id) => describe_leadership(view, leader).about(leader.id),
            _ => describe_situation(view),
        }
    }

    /// A protocol of the user's does not say so, but one without a leader has no log, epoch or quorum either.
    fn needs_leader(&self, view: &DetailedView) -> bool {
        let shows_need = |NodeCard { node, .. }: &NodeCard| {
            node.last_slot > 0 || node.epoch.is_some() || node.leader.is_some() || !node.quorums.is_empty()
        };
        self.words.has_elections() || view.nodes.iter().any(shows_need)
    }

    /// In two-phase commit, a client times out because the coordinator has silently aborted its request. None unless
    /// the scene shows that. `shown` has a view before its steps and one after each.
    pub(super) fn describe_abort(&self, highlight: &Highlight, shown: &[DetailedView]) -> Option<Caption> {
        let has_timed_out = matches!(highlight.event.data, EventData::RequestTimedOut { .. });
        if self.words.protocol != TWO_PHASE_COMMIT || !has_timed_out {
            return None;
        }
        let is_subject = |id| highlight.event.line.who == Some(Process::Client(id));
        let client = highlight.view.clients.iter().find(|client| is_subject(client.id))?;
        let command = client_command(&client.running.as_ref()?.text)?;

        let coordinators: Vec<&NodeCard> = shown.iter().filter_map(coordinator).collect();
        let is_request = |entry: &Slot| entry.command().as_ref() == Some(&command);
        let abort = coordinators.windows(2).find(|step| aborted_entry(step[0], step[1]).is_some_and(is_request))?;
        let caption = Caption::quote(&highlight.event).into_kind("aborted-without-vote");
        Some(caption.with("coordinator", &abort[0].id).with_command(Some(&command)))
    }
}

/// It has its role even while it is down.
fn coordinator(view: &DetailedView) -> Option<&NodeCard> {
    view.nodes.iter().find(|card| card.node.mark == RoleMark::Crown)
}

/// The entry that a running coordinator has taken back in one step.
fn aborted_entry<'a>(before: &'a NodeCard, after: &NodeCard) -> Option<&'a Slot> {
    let entry = before.node.slots.last()?;
    let is_kept = after.node.slots.iter().any(|kept| kept.digest == entry.digest);
    (before.up && after.up && !is_kept).then_some(entry)
}

/// Two-phase commit needs the coordinator and every participant. None if it has them.
fn describe_blocking(view: &DetailedView) -> Option<Caption> {
    let coordinator = coordinator(view)?;
    if !coordinator.up || coordinator.paused {
        let blocked =
            nodes_where(view, |card| card.up && card.id != coordinator.id && card.node.committed < card.node.last_slot);
        let caption = Caption::new("coordinator-absent").about(coordinator.id).with("isPaused", &coordinator.paused);
        return Some(caption.with_optional("blocked", (!blocked.is_empty()).then_some(Value::Nodes(blocked))));
    }

    let unreached = nodes_where(view, |_| true).minus(view.reached_by(coordinator.id));
    if unreached.is_empty() {
        return None;
    }
    let caption = Caption::new("needs-all-votes").about(coordinator.id).pointing_at(CaptionTarget::Servers(unreached));
    Some(caption.with_nodes("nodes", unreached).with("hasRequest", &waiting_client(view).is_some()))
}

/// The nodes of Viewstamped Replication show no quorums, although each decision needs a majority of all of them.
fn with_majorities(original: &DetailedView) -> DetailedView {
    let all = nodes_where(original, |_| true);
    let mut view = original.view.clone();
    for card in &mut view.nodes {
        card.node.quorums = vec![all];
    }
    DetailedView { disconnected_clients: original.disconnected_clients.clone(), ..DetailedView::without_protocol(view) }
}

/// None unless the latest view that can get a majority still lacks its primary.
fn describe_view_change(view: &DetailedView) -> Option<Caption> {
    let connected = view.running().filter(|card| view.reaches_quorum(card.id));
    let number = connected.filter_map(|card| epoch_of(&card.node)).max()?;
    let has_begun = view.nodes.iter().any(|card| epoch_of(&card.node) == Some(number) && card.node.leader.is_some());
    (!has_begun).then(|| Caption::new("view-change-open").with("view", &number))
}
