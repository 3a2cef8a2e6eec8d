//! The sentences about entries and followers that have several forms.

use super::phrases::{entries, leader_role, names, noun};
use crate::playground::explain::Run;
use crate::playground::explain::claim::rounded_time;
use crate::playground::explain::finding::Commit;
use crate::playground::explain::futures::PossibleFuture;
use crate::playground::explain::log_end::LogEnd;
use crate::protocol::view::{Quorum, Slot};
use crate::protocol::{Sentence, claim};
use crate::sim::Step;
use crate::types::{NodeId, NodeSet};

/// Says how far a node lags: it has the committed entries up to `stored`, and knows of the commits up to `known`.
pub(super) fn behind(run: &Run<'_>, node: NodeId, known: u64, stored: u64) -> Sentence {
    let committed = run.view.committed;
    let count = committed - known;
    let up = run.node(node).up;
    // Only the sentence for Raft names the missing entries. Those for other protocols count the missed commits.
    let is_raft = run.elects_by_votes();
    let what = if stored >= committed {
        format!("has all committed entries, but its commitIndex is only {known}, instead of {committed}")
    } else if is_raft {
        let state = if up { "is behind: it" } else { "is down, and" };
        format!("{state} lacks the committed {}", entries(stored + 1, committed))
    } else if up {
        format!("is behind: the cluster has committed up to {} {committed}, but it knows of only {known}", noun(run))
    } else {
        format!("is down, and has missed at least {count} {}", if count == 1 { "commit" } else { "commits" })
    };
    claim!("behind"(node, count, known, stored, committed, up), "{node} {}.", what)
}

/// Says when a leader committed a slot, and whose replicas it counted. The entry is `inherited` if it is from the term
/// of an earlier leader.
pub(super) fn committed_by(run: &Run<'_>, commit: Commit, slot: u64, inherited: bool) -> Sentence {
    let Commit { step, leader, last, is_own_term: own_term, replicas } = commit;
    let at = run.step(step).at;
    let holders = names(run, replicas);
    let how = match (inherited && own_term, last == slot) {
        (_, true) => format!("once {holders} had it on disk"),
        (true, false) => format!("together with entry {last} of its own term, which {holders} had on disk"),
        (false, false) => format!("together with entry {last}, which {holders} had on disk"),
    };
    claim!(
        "committed-by"(leader, slot, last, nodes = replicas, inherited, own_term, at),
        "{leader} committed it at {}, {}{}.",
        rounded_time(at),
        how,
        if run.assumptions_hold() { ": that is a majority" } else { "" }
    )
}

/// Says that a node's entry is not committed and, if that is known, whether it is `safe` from being overwritten.
pub(super) fn not_committed(run: &Run<'_>, node: NodeId, entry: &Slot, safe: Option<bool>) -> Sentence {
    let verdict = match safe {
        Some(true) => ", but it is safe",
        Some(false) => ", and it is not safe",
        None => "",
    };
    // With a bug, a node can append entries in a term that it has not won, so a missing proposal is not enough.
    let was_there_at_start = || run.end() == 0 || run.view_before(0).is_none_or(|start| start.last_slot >= entry.index);
    let lacks_proposal = run.record.is_complete && run.record.proposal_of(entry).is_none();
    let given = run.elects_by_votes() && lacks_proposal && was_there_at_start();
    let state = if run.source.decides_slots_separately() {
        // Acceptors can have chosen a command without any process knowing it.
        "known to be chosen"
    } else if given && safe != Some(false) {
        // Given logs need not tell what was committed before the run began.
        "known to be committed"
    } else {
        "committed"
    };
    let epoch = &entry.epoch.text;
    claim!(
        "not-committed"(slot = entry.index, node, command = entry.text, epoch, given),
        "{node}'s {} {slot}, `{command}`{}, is not {}{}.",
        noun(run),
        if epoch.is_empty() { String::new() } else { format!(" from {} {epoch}", run.words.epoch) },
        state,
        verdict
    )
}

/// Says that too few nodes have an entry for a commit, or had it if `is_past`.
pub(super) fn held_by_minority(run: &Run<'_>, slot: u64, holders: NodeSet, quorum: Quorum, is_past: bool) -> Sentence {
    let Quorum { voters, needed } = quorum;
    let all_vote = holders.minus(voters).is_empty();
    claim!(
        "held-by-minority"(slot, nodes = holders, needed, voters),
        "Only {nodes} {} entry {slot}, but a commit needs {needed} of {}.",
        if is_past { "had" } else { holders.verb("has", "have") },
        if all_vote { format!("the {} voters", voters.len()) } else { names(run, voters) }
    )
}

// ---------------------------------------------------------------------------------------------------- futures

/// How the node of a [`PossibleFuture`] comes to lead.
enum WayToLead {
    /// `restarted` are those of the winner and its voters that are down, or that the schedule crashes.
    Elected { win: &'static str, restarted: NodeSet },
    /// It leads the same epoch at the moment of the question.
    LeadsAlready,
    /// It needs no election, or its protocol reports none.
    Unelected { restarts: bool },
}

/// Classifies how the final leader of a schedule gets its role, starting from the present.
fn way_to_lead(run: &Run<'_>, future: &PossibleFuture) -> WayToLead {
    let card = run.node(future.node);
    let restarting = run.nodes_where(&|card| !card.up || future.steps.contains(&Step::Crash(card.id)));
    let restarts = restarting.contains(future.node);
    let keeps_epoch = !future.epoch.is_empty() && card.epoch_text() == future.epoch;
    if !future.votes.is_empty() {
        let restarted = restarting.and(future.votes.with(future.node));
        WayToLead::Elected { win: if restarts { "restart and win" } else { "win" }, restarted }
    } else if card.is_leader() && keeps_epoch && !restarts {
        WayToLead::LeadsAlready
    } else {
        WayToLead::Unelected { restarts }
    }
}

/// Words a future in which the entry that `holder` has in `slot` is overwritten.
pub(super) fn can_be_overwritten(run: &Run<'_>, holder: NodeId, slot: u64, future: &PossibleFuture) -> Sentence {
    let PossibleFuture { node, ref epoch, votes, crashes, .. } = *future;
    let crash =
        crashes.nonempty().map(|nodes| format!(" if a crash hits {} before it is on disk there", names(run, nodes)));
    let interim =
        future.interim.map(|id| format!(" if {} first leads and sends only part of its log", run.name(id.into())));
    let condition = crash.or(interim).unwrap_or_default();
    match way_to_lead(run, future) {
        WayToLead::Elected { win, restarted } => claim!(
            "can-be-overwritten"(slot, holder, node, epoch, votes, crashes, restarted),
            "It can still be overwritten{}: {node} can {} {} {epoch} without it, with {}.",
            condition,
            win,
            run.words.epoch,
            supporters(run, future, restarted)
        ),
        WayToLead::LeadsAlready => claim!(
            "can-be-overwritten"(slot, holder, node, epoch, votes, crashes),
            "It can still be overwritten by {node}, which leads {} {epoch} without it{}.",
            run.words.epoch,
            condition
        ),
        WayToLead::Unelected { restarts } => claim!(
            "can-be-overwritten"(slot, holder, node, epoch, votes, crashes, restarts),
            "It can still be discarded{}: {}{node} can go on without it{}.",
            condition,
            if restarts { "after a restart, " } else { "" },
            as_leader(run, future)
        ),
    }
}

/// Says why these voters accept the log of `node`, which has this `end`, in the election for `epoch`.
pub(super) fn winners_log(
    run: &Run<'_>,
    node: NodeId,
    epoch: &str,
    end: LogEnd,
    voters: &[(NodeId, LogEnd)],
) -> Sentence {
    let voters_whose_log = |matches: &dyn Fn(LogEnd) -> bool| -> NodeSet {
        voters.iter().filter(|(_, own)| matches(*own)).map(|(id, _)| *id).collect()
    };
    let empty = voters_whose_log(&|own| own.index == 0);
    let earlier = voters_whose_log(&|own| own.index > 0 && own.term < end.term);
    let same = voters_whose_log(&|own| own.index > 0 && own.term == end.term && own.index <= end.index);
    // Only a bug makes these vote for it.
    let later = voters_whose_log(&|own| own.term > end.term);
    let longer = voters_whose_log(&|own| own.term == end.term && own.index > end.index);

    let log_of = |nodes: NodeSet| format!("the {} of {}", nodes.verb("log", "logs"), names(run, nodes));
    let ends = |nodes: NodeSet| format!("{} {}", log_of(nodes), nodes.verb("ends", "end"));
    let is = |nodes: NodeSet| nodes.verb("is", "are");
    let is_by_rule = later.or(longer).is_empty();
    let comparisons = if is_by_rule {
        vec![
            earlier.nonempty().map(|nodes| format!("{} in an earlier term", ends(nodes))),
            same.nonempty().map(|nodes| format!("{} in the same term and {} not longer", ends(nodes), is(nodes))),
            empty.nonempty().map(|nodes| format!("{} {} empty", log_of(nodes), is(nodes))),
        ]
    } else {
        vec![
            later.nonempty().map(|nodes| match end.index {
                0 => format!("{} {} not", log_of(nodes), is(nodes)),
                _ => format!("{} in a later term", ends(nodes)),
            }),
            longer.nonempty().map(|nodes| format!("{} in the same term and {} longer", ends(nodes), is(nodes))),
        ]
    };
    let comparisons: Vec<String> = comparisons.into_iter().flatten().collect();
    let last_term = end.term;
    let epoch = epoch.to_string();
    claim!(
        "winners-log"(node, epoch, last_term, earlier, same, empty, later, longer),
        "In the election for term {epoch}, {node}'s log counts as up to date{}: it {}, {} {}.",
        if is_by_rule { "" } else { " only because of a bug" },
        if end.index == 0 { "is empty".to_string() } else { format!("ends in term {last_term}") },
        if is_by_rule { "and" } else { "but" },
        comparisons.join(", and ")
    )
}

/// Says which `nodes` have the entry of `holder`, among the `winners` of an election that starts now.
pub(super) fn electable_holders(
    run: &Run<'_>,
    holder: NodeId,
    slot: u64,
    nodes: NodeSet,
    winners: NodeSet,
    tried: bool,
) -> Sentence {
    let can = if tried { "would" } else { "can" };
    let text = if winners.is_empty() {
        format!("As things stand, no node {can} win an election, with or without {holder}'s entry {slot}")
    } else if nodes.is_empty() {
        format!(
            "No node that {can} win an election now has {holder}'s entry {slot}. That alone does not prove that it is \
             lost, because who can win may change"
        )
    } else {
        let has = nodes.verb("has", "have");
        format!("The entry may also survive: {} {has} it and {can} win an election now", names(run, nodes))
    };
    claim!("electable-holders"(slot, holder, nodes, winners, tried), "{}.", text)
}

/// Words a future in which the entry that `holder` has in `slot` is committed.
pub(super) fn can_be_committed(run: &Run<'_>, holder: NodeId, slot: u64, future: &PossibleFuture) -> Sentence {
    let PossibleFuture { node, ref epoch, votes, .. } = *future;
    match way_to_lead(run, future) {
        WayToLead::Elected { win, restarted } => claim!(
            "can-be-committed"(slot, holder, node, epoch, votes, restarted),
            "It can still be committed: {node} can {} {} {epoch} with {}.",
            win,
            run.words.epoch,
            supporters(run, future, restarted)
        ),
        WayToLead::LeadsAlready => claim!(
            "can-be-committed"(slot, holder, node, epoch, votes),
            "It can still be committed by {node}, which leads {} {epoch}.",
            run.words.epoch
        ),
        WayToLead::Unelected { restarts } => claim!(
            "can-be-committed"(slot, holder, node, epoch, votes, restarts),
            "It can still be committed: {}{node} can do that{}.",
            if restarts { "after a restart, " } else { "" },
            as_leader(run, future)
        ),
    }
}

/// A phrase such as `the votes of n1 and n2, once n1 has restarted`. It leaves out a restart of the winner, which
/// the caller's sentence tells.
fn supporters(run: &Run<'_>, future: &PossibleFuture, restarted: NodeSet) -> String {
    let support = if run.elects_by_votes() { future.votes.verb("vote", "votes") } else { "support" };
    let condition = match restarted.without(future.node).nonempty() {
        None => String::new(),
        Some(nodes) if nodes == future.votes && nodes.len() > 1 => ", once these have restarted".to_string(),
        Some(nodes) => format!(", once {} {} restarted", names(run, nodes), nodes.verb("has", "have")),
    };
    format!("the {support} of {}{condition}", names(run, future.votes))
}

/// A phrase such as ` as the primary of view 2`. Empty if the node is named after that role anyway.
fn as_leader(run: &Run<'_>, future: &PossibleFuture) -> String {
    let role = leader_role(run);
    if run.node(future.node).name == role {
        String::new()
    } else if future.epoch.is_empty() {
        format!(" as the {role}")
    } else {
        format!(" as the {role} of {} {}", run.words.epoch, future.epoch)
    }
}
