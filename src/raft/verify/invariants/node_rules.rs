//! What each node must do so that the guarantees of Figure 3 hold. A mistake shows here before it does any harm.

use super::evidence::{disk_fact, entry_fact, leader_fact};
use super::parts::{APPLIED, COMMIT, LEADERSHIP, LOG, NEW_ENTRIES, NOTED, PROGRESS, SENT, SNAPSHOT, TERM_OR_VOTE};
use super::{InvariantState, LogEnd, NO_SLOT, SentRequest, UNKNOWN_DIGEST, has_prefix, new_entries};
use crate::kv::Read;
use crate::protocol::view::DescribeMessage;
use crate::protocol::{CheckResult, Evidence, Invariant, NodeChange, earlier_fact, fact, violation};
use crate::raft::membership::MembersSince;
use crate::raft::progress::{Progress, ProgressState};
use crate::raft::state::Role;
use crate::raft::{AppendResult, Disk, Members, Message, Note, Raft, RequestVote};
use crate::types::{LogIndex, NodeId, NodeSet, Term};

pub(super) const NODE_RULES: [Invariant<Raft>; 9] = [
    Invariant {
        name: "vote-once",
        sentence: "A node votes for at most one candidate in a term, even after a crash.",
        section: "Raft §5.2",
        depends_on: TERM_OR_VOTE,
        check: vote_once,
    },
    Invariant {
        name: "term-monotone",
        sentence: "The term of a node never decreases, and neither do the terms along its log.",
        section: "Raft §5.1",
        depends_on: TERM_OR_VOTE | LOG,
        check: term_monotone,
    },
    Invariant {
        name: "order",
        sentence: "A node applies every entry once, in order, and only after it is committed.",
        section: "Raft §5.3",
        depends_on: LOG | COMMIT | APPLIED | SNAPSHOT,
        check: order,
    },
    Invariant {
        name: "own-term-commit",
        sentence: "A leader advances its commit index only to an entry of its current term.",
        section: "Raft §5.4.2",
        depends_on: COMMIT,
        check: own_term_commit,
    },
    Invariant {
        name: "committed-on-quorum",
        sentence: "A majority has each committed entry on disk; during joint consensus, both majorities have it.",
        section: "Raft §5.3, §6",
        depends_on: COMMIT,
        check: committed_on_quorum,
    },
    Invariant {
        name: "durable-before-send",
        sentence: "A node only sends what its disk still has after a crash.",
        section: "Raft §5.1, Figure 2",
        depends_on: SENT,
        check: durable_before_send,
    },
    Invariant {
        name: "progress",
        sentence: "What a leader knows about a follower is true for the disk of this follower.",
        section: "Raft §5.3",
        depends_on: PROGRESS,
        check: progress,
    },
    Invariant {
        name: "one-change",
        sentence: "At most one membership change is uncommitted.",
        section: "dissertation §4.1",
        depends_on: LOG | LEADERSHIP | SNAPSHOT,
        check: one_change,
    },
    Invariant {
        name: "fresh-reads",
        sentence: "A read returns everything that was committed before it started.",
        section: "dissertation §6.4",
        depends_on: NOTED,
        check: fresh_reads,
    },
];

/// The vote on a node's disk does not move from one candidate to another within a term.
fn vote_once(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let id = change.node;
    let disk = change.context.disk(id);
    let seen = &past.nodes[id.index()];
    let (Some(before), Some(now)) = (seen.disk_vote, disk.vote) else { return Ok(()) };
    let term = disk.term;
    if term != seen.disk_term || before == now {
        return Ok(());
    }
    let found = Evidence::new(violation!(
        "second-vote"(node = id, candidate = now, other = before, term),
        "{node} votes for {candidate} in term {term}, but has already voted for {other}"
    ));
    let has_vote = || fact!("has-vote"(voter = id, term), "has {voter}'s vote in term {term}");
    Err(found
        .has(id, NO_SLOT, fact!("votes-for"(candidate = now, term), "votes for {candidate} in term {term}"))
        .has(before, NO_SLOT, has_vote())
        .has(now, NO_SLOT, has_vote())
        .report(change))
}

/// Terms only rise: on disk over time, from the disk to memory, and along the log up to the node's own term.
fn term_monotone(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    // While a node is down, only an operator can change its disk. That is no mistake of the node.
    let Some(node) = change.state() else { return Ok(()) };
    let id = node.id;
    let disk_term = change.context.disk(change.node).term;
    let old_disk_term = past.nodes[change.node.index()].disk_term;
    if disk_term < old_disk_term {
        let found = Evidence::new(violation!(
            "disk-term-falls"(node = id, old_term = old_disk_term, term = disk_term),
            "the term on {node}'s disk falls from {old_term} to {term}"
        ));
        let term_fact = |term: Term| fact!("term"(term), "term {term}");
        let found = found.has(id, NO_SLOT, term_fact(disk_term));
        return Err(found.has(id, NO_SLOT, earlier_fact(term_fact(old_disk_term))).report(change));
    }

    // A node enters a term in memory before it writes that term or stores an entry of it.
    let term = node.term;
    let last_term = node.log.last_term();
    if disk_term > term || last_term > term {
        let last = node.log.last_index();
        let found = Evidence::new(violation!(
            "term-behind"(node = id, term, disk_term, last_term),
            "{node} is in term {term}, but its disk is in term {disk_term} and its last entry is of term {last_term}"
        ));
        let found = found.has(id, NO_SLOT, fact!("terms"(term, disk_term), "in term {term}, on disk {disk_term}"));
        return Err(found.has(id, last.0, entry_fact(&node.log, last)).report(change));
    }

    // Older entries were checked when they were new.
    let has_new_entries = change.parts & NEW_ENTRIES != 0 && !past.knows_log(node);
    if has_new_entries { new_entries_in_term_order(past, change, node) } else { Ok(()) }
}

/// No entry that is new in this node's log has a lower term than the entry before it.
fn new_entries_in_term_order(past: &InvariantState, change: &NodeChange<'_, Raft>, node: &Raft) -> CheckResult {
    let id = node.id;
    for (index, term, _) in new_entries(past, node) {
        let previous = LogIndex(index.0.saturating_sub(1));
        if let Some(previous_term) = node.log.term_at(previous)
            && previous_term > term
        {
            let found = Evidence::new(violation!(
                "entry-term-falls"(node = id, index, term, previous_term),
                "{node}'s entry {index} is of term {term}, but the entry before it is of term {previous_term}"
            ));
            let found = found.has(id, index.0, entry_fact(&node.log, index));
            return Err(found.has(id, previous.0, entry_fact(&node.log, previous)).report(change));
        }
    }
    Ok(())
}

/// `commitIndex` and `lastApplied` never fall, entries are applied one by one, and
/// `compacted <= snapshot <= applied <= committed <= last`.
fn order(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let Some(node) = change.state() else { return Ok(()) };
    let Raft { id, commit, applied, .. } = *node;
    // A crash resets what was last seen, so a restart may lower both indexes.
    let before = past.last_seen(node);
    if commit < before.commit || applied < before.applied {
        let found = Evidence::new(violation!(
            "indexes-fall"(node = id, commit, applied),
            "{node} has commitIndex {commit} and lastApplied {applied}: less than before"
        ));
        let indexes_fact = |commit: LogIndex, applied: LogIndex| {
            fact!("indexes"(commit, applied), "commit {commit}, applied {applied}")
        };
        let found = found.has(id, NO_SLOT, indexes_fact(commit, applied));
        return Err(found.has(id, NO_SLOT, earlier_fact(indexes_fact(before.commit, before.applied))).report(change));
    }
    if applied != before.applied {
        applied_in_order(past, change, node)?;
    }

    let compacted = node.log.base().index;
    let snapshot = node.snapshot_index();
    let last = node.log.last_index();
    if compacted <= snapshot && snapshot <= applied && applied <= commit && commit <= last {
        return Ok(());
    }
    let found = Evidence::new(violation!(
        "indexes-out-of-order"(node = id, compacted, snapshot, applied, commit, last),
        "{node}'s indexes are out of order: compacted {compacted}, snapshot {snapshot}, applied {applied}, \
         commitIndex {commit}, last {last}"
    ));
    Err(found
        .has(id, applied.0, fact!("applied-index"(), "applied"))
        .has(id, commit.0, fact!("commit-index"(), "commitIndex"))
        .has(id, last.0, fact!("last-index"(), "last"))
        .report(change))
}

/// Whether the node has applied one entry after another in this step, starting after the last one. A snapshot may have
/// replaced the first ones.
fn applied_in_order(past: &InvariantState, change: &NodeChange<'_, Raft>, node: &Raft) -> CheckResult {
    let mut last = past.last_seen(node).applied;
    let mut found = Ok(());
    let mut expect_next = |index: LogIndex| {
        let is_next = index == last.next();
        let skips_only_snapshot = index > last.next() && index <= node.snapshot_index().next();
        // Only the first violation is reported.
        if !is_next && !skips_only_snapshot && found.is_ok() {
            let id = node.id;
            let why = Evidence::new(violation!(
                "entry-out-of-order"(node = id, index, last),
                "{node} applies entry {index} after entry {last}"
            ));
            let now = fact!("entry-applied"(), "applied: {why}").because(entry_fact(&node.log, index));
            let before = fact!("entry-applied-before"(), "applied before: {why}").because(entry_fact(&node.log, last));
            found = Err(why.has(id, index.0, now).has(id, last.0, before).report(change));
        }
        last = index;
    };
    // A node reports one of these two notes for each entry that it applies.
    change.context.notes(node.id, &mut |note| {
        if let Note::Applied { index, .. } | Note::MembersCommitted { index, .. } = note {
            expect_next(*index);
        }
    });
    // If the node has skipped its last entries, no note shows it. Pretending that it applies one more reveals the gap.
    expect_next(node.applied.next());
    found
}

/// If a leader's `commitIndex` has risen, it now points to an entry of the leader's term.
fn own_term_commit(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let Some(node) = change.state().filter(|node| node.is_leader()) else { return Ok(()) };
    if node.commit <= past.last_seen(node).commit {
        return Ok(());
    }
    match node.log.term_at(node.commit) {
        Some(term) if term != node.term => {
            let id = node.id;
            let leads = node.term;
            let index = node.commit;
            let found = Evidence::new(violation!(
                "old-entry-committed"(node = id, term = leads, index, old_term = term),
                "{node} leads term {term}, but commits entry {index} of term {old_term}"
            ));
            let found = found.has(id, index.0, entry_fact(&node.log, index));
            Err(found.has(id, NO_SLOT, leader_fact(leads)).report(change))
        }
        _ => Ok(()),
    }
}

/// Whether a disk has all entries up to this index, with this digest.
fn has_on_disk(disk: &Disk, index: LogIndex, digest: u64) -> bool {
    disk.log.last_index() >= index && has_prefix(&disk.log, index, digest)
}

/// When a leader is the first node to commit an entry, a majority really has it on disk.
fn committed_on_quorum(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let Some(node) = change.state().filter(|node| node.is_leader()) else { return Ok(()) };
    let index = node.commit;
    let is_newly_committed = index > past.last_committed() && index > past.last_seen(node).commit;
    if !is_newly_committed {
        return Ok(());
    }
    let Some(digest) = node.log.digest_at(index) else { return Ok(()) };
    // A member may have been added without ever being started. It has no disk.
    let exists = |id: NodeId| id.index() < change.nodes.len();
    let holders_among = |members: &Members| -> NodeSet {
        let has_entry = |id: &NodeId| exists(*id) && has_on_disk(change.context.disk(*id), index, digest);
        members.electorate().iter().filter(has_entry).collect()
    };
    let is_majority = |members: &Members| members.is_majority(holders_among(members));
    // The step that commits a membership change can also begin the next one. So a majority of the members at the
    // committed entry is enough, too.
    let members = node.members();
    if is_majority(&node.membership.at(index).members) || is_majority(members) {
        return Ok(());
    }

    let holders = holders_among(members);
    let found = Evidence::new(violation!(
        "committed-without-majority"(node = node.id, index, members, holders = holders.to_string()),
        "{node} commits entry {index} without a majority of `{members}` (on disk at: {holders})"
    ));
    let commits = fact!("commits"(), "commits {why}").because(entry_fact(&node.log, index));
    let mut found = found.has(node.id, index.0, commits);
    for id in members.electorate().minus(holders).iter().filter(|id| exists(*id)) {
        found = found.has(id, index.0, disk_fact(&change.context.disk(id).log, index));
    }
    Err(found.report(change))
}

/// Each message that has left the node in this step promises only what is on the node's disk.
fn durable_before_send(_: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let me = change.node;
    let disk = change.context.disk(change.node);
    let mut found = Ok(());
    change.context.sent(me, &mut |to, message| {
        if !is_backed_by_disk(disk, me, to, message) {
            // Not every message has a label.
            let told = format!("{} {}", message.kind(), message.view().label);
            let told = told.trim_end();
            let why = Evidence::new(violation!(
                "sent-before-disk"(node = me, to, message = told.to_string()),
                "{node} sends {to} a message that does not match its disk: {message}"
            ));
            let term = disk.term;
            let last = disk.log.last_index();
            let on_disk = fact!("disk-state"(term, last), "on disk: term {term}, {why}, last entry {last}");
            let vote = match disk.vote {
                Some(candidate) => fact!("voted-for"(candidate), "voted for {candidate}"),
                None => fact!("no-vote"(), "no vote"),
            };
            let sent = fact!("is-sent"(message = told.to_string()), "is sent {message}");
            found = Err(why.has(me, NO_SLOT, on_disk.because(vote)).has(to, NO_SLOT, sent).report(change));
        }
    });
    found
}

/// Whether the disk of the sender `from` has everything that a message to `to` promises.
fn is_backed_by_disk(disk: &Disk, from: NodeId, to: NodeId, message: &Message) -> bool {
    // Once the disk is in a later term, it no longer shows the promise: the vote is cleared, and a later leader may
    // have replaced the entries.
    let holds_in = |term: Term, is_on_disk: bool| disk.term > term || (disk.term == term && is_on_disk);
    match message {
        Message::RequestVote(RequestVote { pre: false, term, .. }) => holds_in(*term, disk.vote == Some(from)),
        Message::RequestVoteReply { granted: true, pre: false, term } => holds_in(*term, disk.vote == Some(to)),
        Message::AppendEntriesReply { term, result: AppendResult::Matched(index), .. } => {
            holds_in(*term, disk.log.last_index() >= *index)
        }
        // A leader may send entries before they are on its own disk (dissertation, §10.2.1), but not before its term
        // is.
        Message::AppendEntries(append) => disk.term >= append.term,
        _ => true,
    }
}

/// Each `matchIndex` of a leader is true: the follower has the leader's entries up to there on disk.
fn progress(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let Some(node) = change.state() else { return Ok(()) };
    let Role::Leader(leader) = &node.role else { return Ok(()) };
    // This runs after every step of a leader, so it skips what has been checked. A match index that was correct stays
    // correct, as long as the follower's disk and the leader's log keep their entries.
    let checked = &past.checked_progress;
    let is_same_leader = checked.leader == Some((node.id, node.term));
    let LogEnd { index: old_last, digest } = past.last_seen(node).log_end;
    let has_kept_log = change.parts & LOG == 0 || has_prefix(&node.log, old_last, digest);
    let last = node.log.last_index();
    for (position, peer) in leader.progress.iter().enumerate() {
        let was_checked = is_same_leader && has_kept_log && checked.matched.get(position) == Some(&peer.matched);
        // `nextIndex` changes on its own, so the order of the indexes is always checked.
        let is_in_order = peer.matched < peer.next && peer.matched <= last;
        if !was_checked || !is_in_order {
            progress_of(change, node, position, peer)?;
        }
    }
    Ok(())
}

/// Compares what the leader `node` knows about the node at `position` in its `progress` with the disk of that node.
fn progress_of(change: &NodeChange<'_, Raft>, node: &Raft, position: usize, peer: &Progress) -> CheckResult {
    // A member may have been added without ever being started. It has no disk.
    if position >= change.nodes.len() {
        return Ok(());
    }
    let id = NodeId(u8::try_from(position + 1).unwrap_or(u8::MAX));
    let me = node.id;
    let matched = peer.matched;
    let next = peer.next;
    let last = node.log.last_index();
    // `nextIndex` is not used while a snapshot is being sent.
    let is_next_valid = next > matched || matches!(peer.state, ProgressState::Snapshot { .. });
    if !is_next_valid || matched > last {
        let found = Evidence::new(violation!(
            "impossible-match"(node = me, other = id, matched, next, last),
            "{node} has an impossible matchIndex {matched} for {other}: nextIndex is {next}, and the last entry is \
             {last}"
        ));
        let found = found.has(me, last.0, fact!("last-entry"(), "last entry"));
        let progress =
            fact!("progress"(matched, next, leader = me), "matchIndex {matched}, nextIndex {next} at {leader}");
        return Err(found.has(id, NO_SLOT, progress).report(change));
    }
    // A leader may have outdated progress of nodes that are no longer members.
    if id == me || !node.members().all().contains(id) {
        return Ok(());
    }
    let disk = change.context.disk(id);
    let digest = node.log.digest_at(matched).unwrap_or(UNKNOWN_DIGEST);
    // A leader of a later term may rightly have replaced the entries.
    let is_in_later_term = disk.term > node.term;
    if !is_in_later_term && !has_on_disk(disk, matched, digest) {
        let found = Evidence::new(violation!(
            "wrong-match"(node = me, other = id, matched),
            "{node} believes that {other} has its entries up to {matched}, but {other} does not have them on disk"
        ));
        let found = found.has(me, matched.0, entry_fact(&node.log, matched));
        return Err(found.has(id, matched.0, disk_fact(&disk.log, matched)).report(change));
    }
    Ok(())
}

/// A node uses the members that its log defines, and a leader has at most one uncommitted membership change.
fn one_change(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let Some(node) = change.state() else { return Ok(()) };
    let id = node.id;
    let MembersSince { index: defined_at, members } = *node.membership.last();
    // Members that come from a snapshot have no entry in the log.
    if defined_at > node.snapshot_index()
        && let Some(entry) = node.log.get(defined_at)
        && entry.members() != Some(&members)
    {
        let found = Evidence::new(violation!(
            "wrong-members"(node = id, members, index = defined_at),
            "{node} uses the members `{members}` of entry {index}, but this entry has other members"
        ));
        let found = found.has(id, NO_SLOT, fact!("uses"(members), "uses {members}"));
        return Err(found.has(id, defined_at.0, entry_fact(&node.log, defined_at)).report(change));
    }

    // A new leader may not know yet how much is committed, so this goes by what any node has known.
    let committed = past.last_committed().max(node.commit);
    let uncommitted_changes = node.membership.count_after(committed);
    if !node.is_leader() || uncommitted_changes <= 1 {
        return Ok(());
    }
    // Two uncommitted changes are fine if the second one cancels the first: then the members are as before. A node that
    // was just added does not know the members before.
    let before = node.membership.at(committed).members;
    let may_be_as_before = before == members || before == Members::default();
    if uncommitted_changes == 2 && may_be_as_before {
        return Ok(());
    }

    let mut found = Evidence::new(violation!(
        "overlapping-changes"(node = id, committed),
        "{node} is leader with more than one membership change after the last committed entry {committed}"
    ));
    for index in (committed.0 + 1..=defined_at.0).map(LogIndex) {
        if node.log.get(index).is_some_and(|entry| entry.members().is_some()) {
            found = found.has(id, index.0, entry_fact(&node.log, index));
        }
    }
    Err(found.report(change))
}

/// Each read that the node has answered in this step reflects all entries that were committed when the client sent it.
fn fresh_reads(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let mut found = Ok(());
    change.context.notes(change.node, &mut |note| {
        let Note::ReadAnswered { request, how, index, .. } = note else { return };
        let Some((client, seq)) = request.origin else { return };
        // Only the latest request of each client is known. A read through the log is an entry like all others.
        let SentRequest { seq: latest_seq, committed } = past.requests[client.index()];
        let can_check = seq == latest_seq && *how != Read::Log;
        let is_fresh = index.0 >= committed;
        if !can_check || is_fresh {
            return;
        }
        let me = change.node;
        let command = &request.command;
        let why = Evidence::new(violation!(
            "stale-read"(node = me, command, client, index, committed),
            "{node} answers `{command}` of {client} as of entry {index}, but entry {committed} was committed before \
             {client} asked"
        ));
        let answered = fact!("answered-here"(command), "`{command}` is answered here");
        let missed = fact!("committed-by-then"(client), "was committed when {client} asked");
        found = Err(why.has(me, index.0, answered).was(committed, missed).report(change));
    });
    found
}
