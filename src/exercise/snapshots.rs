//! How far a leader can compact, who needs its snapshot, and what a follower keeps. Real nodes take, send and install
//! it.

use super::commit_index::{commit_index, leader_with};
use super::draft::{Draft, DraftChoice};
use super::draw::Draw;
use super::elections::{can_be_committed, cluster};
use super::logs::common;
use super::past::draw_past;
use super::question::AnswerForm;
use super::raft_node::RaftNode;
use super::wording::{Wording, say};
use crate::types::NodeId;

const SERVERS: usize = 5;
const TERM: u64 = 4;

fn draw_how_far(draw: &mut Draw) -> Option<Draft<Wording>> {
    let older = draw.between(1, 3);
    let log: Vec<u64> = (0..7).map(|place| if place < older { 1 } else { 2 }).collect();
    let matches: Vec<u64> = (1..SERVERS).map(|_| draw.between(0, 7)).collect();
    let end = leader_with(&log, &matches).0.compact();
    // Neither the end of the log nor the slowest follower gives the answer.
    if end == 0 || end == 7 || matches.iter().all(|matched| *matched >= end) {
        return None;
    }
    let choice = |index: u64| {
        let reason = if index > end {
            say!(
                "snapshot.how-far.too-high",
                "No majority has entry {index}, so it is not committed, and n1 has not applied it.",
                index
            )
        } else if index < end {
            say!(
                "snapshot.how-far.too-low",
                "n1 has applied entry {index} as well. It need not wait for slow followers, since it can send them the \
                 snapshot.",
                index = end
            )
        } else {
            say!(
                "snapshot.how-far.right",
                "Entry {index} is the last one from term 2 that a majority has, so n1 has committed and applied the \
                 log up to it.",
                index
            )
        };
        DraftChoice { id: Wording::plain(index), is_right: index == end, reason }
    };
    let text = say!(
        "snapshot.how-far.question",
        "n1 leads term 2, and applies each entry as soon as it is committed. Now it takes a snapshot. What is the \
         highest lastIncludedIndex that the snapshot can have?"
    );
    let question = Draft::new(text, AnswerForm::Number, (0..=7).map(choice).collect());
    Some(Draft { nodes: commit_index(&log, &matches).nodes, ..question })
}

/// Level 1 asks how far a leader can compact, level 2 who needs its snapshot, and level 3 what a follower keeps.
pub(super) fn draw(draw: &mut Draw, level: u8) -> Option<Draft<Wording>> {
    if level == 1 {
        return draw_how_far(draw);
    }
    let past = draw_past(draw, SERVERS, TERM, 3);
    let mut logs = past.logs;
    // The last leader becomes n1.
    let (last_leader, _) = past.leaders.last()?;
    logs.swap(0, *last_leader);
    let log = &logs[0];
    if !(4..=8).contains(&log.len()) {
        return None;
    }
    // The last index in the snapshot. At least one entry follows it.
    let end = draw.place(log.len() - 2) + 2;
    // Some follower must have a log that is long enough but conflicts, so that lengths do not give the answer away.
    let is_trap = |other: &Vec<u64>| other.len() >= end + usize::from(level - 2) && common(log, other) < end;
    if !logs.iter().any(is_trap) || !can_be_committed(&logs, log, end) {
        return None;
    }
    let term = log[end - 1];
    let mut leader = RaftNode::with_commit(1, u8::try_from(SERVERS).ok()?, TERM, log, end);
    leader.compact();
    leader.lead(0);
    let mut choices = Vec::new();
    for (number, other) in (2..).zip(&logs[1..]) {
        let mut follower = RaftNode::new(number, SERVERS, TERM, other, "");
        let is_right = if level == 2 {
            leader.snapshot_for(&mut follower).is_some()
        } else {
            // A follower with an empty log makes the leader send its snapshot, which this one might not need.
            let snapshot = leader.snapshot_for(&mut RaftNode::new(number, SERVERS, TERM, &[], ""))?;
            follower.install(snapshot);
            !follower.log().is_empty()
        };
        let server = NodeId(number);
        let fact = match other.get(end - 1) {
            None => say!("snapshot.entry.missing", "{server} has no entry {index}.", server, index = end),
            Some(own) if *own == term => say!(
                "snapshot.entry.matches",
                "{server}'s entry {index} is from term {term}, as in the snapshot.",
                server,
                index = end,
                term
            ),
            Some(own) => say!(
                "snapshot.entry.conflicts",
                "{server}'s entry {index} is from term {term}, not {snapshot_term}.",
                server,
                index = end,
                term = own,
                snapshot_term = term
            ),
        };
        let result = match (level, is_right) {
            (2, true) => say!("snapshot.needed", "It needs entries that the leader has discarded."),
            (2, false) => {
                say!("snapshot.not-needed", "The consistency check succeeds there, so AppendEntries is enough.")
            }
            (_, true) => {
                say!("snapshot.keeps-later", "The snapshot replaces the log up to there, and the later entries stay.")
            }
            _ if other.len() > end => {
                say!(
                    "snapshot.discards-later",
                    "Nothing that follows this conflict can be committed, so the whole log is discarded."
                )
            }
            _ => say!("snapshot.replaces-all", "The snapshot replaces its whole log."),
        };
        choices.push(DraftChoice { id: Wording::plain(server), is_right, reason: fact + result });
    }
    let question = if level == 2 {
        say!("snapshot.question.who-needs", "Which followers need InstallSnapshot to catch up?")
    } else {
        say!(
            "snapshot.question.who-keeps",
            "Suppose that every follower receives this snapshot, and none has applied anything yet. Which of them \
             still have entries in their log afterwards?"
        )
    };
    let situation = say!(
        "snapshot.situation",
        "The leader n1 has replaced its log up to entry {index} with a snapshot, although the table still shows these \
         entries.",
        index = end
    );
    let mut nodes = cluster(&logs);
    nodes[0].term = Some(TERM);
    nodes[0].is_leader = true;
    Some(Draft { nodes, ..Draft::new(situation + question, AnswerForm::Several, choices) })
}
