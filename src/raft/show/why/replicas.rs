//! Says that an entry has too few replicas, or that its leader knows of too few.

use super::members::add_joint;
use super::{State, VoterGroup, in_words, voter_groups};
use crate::protocol::{Awaited, Claims, Point, Sentence, claim, listed};
use crate::raft::Raft;
use crate::raft::state::Leader;
use crate::types::{LogIndex, NodeId, NodeSet};

/// The voters that have the entry at `index` on disk, as far as the leader knows.
pub(super) fn known_replicas(raft: &Raft, leader: &Leader, index: LogIndex) -> NodeSet {
    let last_on_disk = |voter: NodeId| if voter == raft.id { raft.flushed } else { leader.matched(voter) };
    raft.members().electorate().iter().filter(|voter| last_on_disk(*voter) >= index).collect()
}

/// The nodes that really have the leader's entry at `index`, whether or not it has reached their disks. `None` if a
/// snapshot hides which entry one of them has there.
fn holders(state: &State<'_>, raft: &Raft, index: LogIndex) -> Option<NodeSet> {
    let count = u8::try_from(state.nodes.len()).unwrap_or(u8::MAX);
    let mut holders = NodeSet::EMPTY;
    for id in NodeId::all(count) {
        let log = state.nodes[id.index()].as_ref().map_or(&state.disks[id.index()].log, |running| &running.log);
        if index <= log.base().index {
            return None;
        }
        if log.digest_at(index) == raft.log.digest_at(index) {
            holders.insert(id);
        }
    }
    Some(holders)
}

/// Adds a claim for each group of voters in which the leader knows of no majority with the entry at `slot`. Adds
/// nothing if there is no such group.
pub(super) fn add_missing_replicas(state: &State<'_>, raft: &Raft, leader: &Leader, slot: LogIndex, out: &mut Claims) {
    let replicas = known_replicas(raft, leader, slot);
    if state.config.is_majority(raft.members(), replicas) {
        return;
    }
    add_joint(state, raft, out);
    out.awaited = Some(Awaited::LogUpTo(slot.0));
    for group in voter_groups(raft.members()) {
        let have = group.voters.and(replicas);
        if have.len() < state.config.quorum_size(group.voters) {
            out.state(Point::CopiesMissing, "Raft §5.3", shortfall(state, raft, slot, group, have));
            out.waiting_for = out.waiting_for.or(group.voters.minus(have));
        }
    }
}

/// `have` are the replicas in the group that the leader knows of. Only if these are exactly the ones that exist does
/// the sentence state them as a fact.
fn shortfall(state: &State<'_>, raft: &Raft, slot: LogIndex, group: VoterGroup, have: NodeSet) -> Sentence {
    let VoterGroup { prefix, voters } = group;
    let node = raft.id;
    let term = raft.term;
    let needed = state.config.quorum_size(voters);
    let holders = holders(state, raft, slot);
    let exact = holders.is_some_and(|holders| holders.and(voters) == have);
    // Learners, former members and the other group of voters may have the entry, too.
    let others = raft.members().all().or(holders.unwrap_or(NodeSet::EMPTY)).minus(voters);
    let all_count = others.is_empty() && !raft.members().is_joint();
    // The node may have had further acknowledgments when it led an earlier term.
    let inherited = raft.log.term_at(slot) != Some(term);

    let scope = match prefix {
        _ if all_count => String::new(),
        "" => "Among the voters, ".to_string(),
        _ => format!("Among {prefix}({}), ", listed(voters.iter())),
    };
    let count = if exact {
        format!("{} entry {slot}, and it takes {}", who_has(have), in_words(needed))
    } else {
        let heard = who_was_heard(have.without(node));
        let since = if inherited { " in this term" } else { "" };
        let copies = if needed == 1 { "copy" } else { "copies" };
        let own = own_copy(node, voters, have);
        format!("{node} has {heard}{since} that entry {slot} is stored. It takes {} {copies}{own}", in_words(needed))
    };
    claim!("copies-missing"(node, term, slot, needed, voters, have, exact, all_count, inherited), "{}{}.", scope, count)
}

fn who_has(nodes: NodeSet) -> String {
    if nodes.is_empty() {
        return "no node has".to_string();
    }
    format!("only {} {}", listed(nodes.iter()), nodes.verb("has", "have"))
}

fn who_was_heard(followers: NodeSet) -> String {
    if followers.is_empty() {
        return "not heard from any follower".to_string();
    }
    format!("heard only from {}", listed(followers.iter()))
}

/// The clause that says whether the leader's own replica counts toward a majority of `voters`.
fn own_copy(leader: NodeId, voters: NodeSet, have: NodeSet) -> &'static str {
    if have.contains(leader) {
        ", counting the leader's own"
    } else if voters.contains(leader) {
        ", and the leader's own is not on disk yet"
    } else {
        ", and the leader's own does not count"
    }
}
