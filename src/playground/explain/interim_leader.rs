//! Looks for an overwrite that takes two Raft leaders.
//!
//! A node without an entry may be unable to win only because the other logs end in later terms. An interim leader can
//! change that: it replaces those ends with entries from an earlier term, and crashes before it sends any more.

use super::futures::{EntryFate, PossibleFuture, Search};
use super::schedule::Schedule;
use super::source::Trial;
use crate::playground::view::NodeCard;
use crate::protocol::view::RoleMark;
use crate::sim::{Links, Step};
use crate::types::{MessageId, NodeId};

/// A node may need one election to learn the current term, and one to get past a term that has had a leader.
const MAX_CAMPAIGNS: u32 = 3;

/// Looks for a schedule in which an interim leader lowers the last terms of some logs, after which the usual search
/// finds an overwrite. It tries each node that has the entry as that leader, but only in a Raft cluster without a
/// leader.
pub(super) fn find_overwrite(search: &Search<'_>) -> Option<PossibleFuture> {
    let nodes = &search.view.nodes;
    if !search.run.elects_by_votes() || nodes.iter().any(NodeCard::is_leader) {
        return None;
    }
    let takes_part = |card: &&NodeCard| !search.staying_down.contains(card.id);
    let holders: Vec<&NodeCard> = nodes.iter().filter(takes_part).filter(|card| search.has_entry(card)).collect();
    holders.iter().find_map(|leader| {
        let followers: Vec<&NodeCard> =
            holders.iter().copied().filter(|card| would_lower_last_term(card, leader)).collect();
        if followers.is_empty() {
            return None;
        }
        let schedule = lower_last_terms(search, leader.id, &followers)?;

        let view = schedule.view(search.entry.index);
        let rest = Search { run: schedule.copy(), view: &view, ..*search }.find(EntryFate::Overwritten)?;
        Some(PossibleFuture { interim: Some(leader.id), steps: [schedule.steps, rest.steps].concat(), ..rest })
    })
}

/// Whether the first entry that a leader replaces makes a follower's log end in an earlier term than before.
fn would_lower_last_term(follower: &NodeCard, leader: &NodeCard) -> bool {
    let slots = &follower.node.slots;
    let replacement = slots.iter().find_map(|own| leader.slot(own.index).filter(|other| other.epoch != own.epoch));
    replacement.zip(slots.last()).is_some_and(|(new, last)| new.epoch.number < last.epoch.number)
}

/// Makes a schedule that elects `leader`, and lets it change each of these followers' logs exactly once. `None` if it
/// cannot win.
fn lower_last_terms<'a>(search: &Search<'a>, leader: NodeId, followers: &[&NodeCard]) -> Option<Schedule<'a>> {
    let slot = search.entry.index;
    let mut schedule = Schedule::new(search.run, leader, search.used_terms)?;
    // Raft lets a leader send any number of entries at once. A larger batch would include one from its own term.
    schedule.take(Step::Set("batch".into(), "1".into()));
    schedule.resume_all_but(search.staying_down);
    if search.view.links.iter().any(|link| link.cut) {
        schedule.take(Step::Heal(Links::All));
    }
    // All messages in flight are dropped.
    schedule.settle(&|_| false);

    let leads = |copy: &dyn Trial| copy.node(leader).is_some_and(|node| node.mark == RoleMark::Crown);
    let may_arrive = |copy: &dyn Trial, message: MessageId| {
        let involves = |id: NodeId| message.from == id.into() || message.to == id.into();
        let is_unchanged = |card: &NodeCard| {
            let last_term = |card: &NodeCard| card.node.slots.last().map(|last| last.epoch.number);
            last_term(copy.view(Some(slot)).card(card.id)) == last_term(card)
        };
        // Once it leads, it hears only from the followers whose logs it has yet to change.
        let involves_unchanged_follower = || followers.iter().any(|card| involves(card.id) && is_unchanged(card));
        involves(leader) && (!leads(copy) || involves_unchanged_follower())
    };
    for _ in 0..MAX_CAMPAIGNS {
        schedule.campaign(&schedule.view(slot))?;
        schedule.settle_by_state(&may_arrive);
        if schedule.has_rightful_leader() {
            return Some(schedule);
        }
    }
    None
}
