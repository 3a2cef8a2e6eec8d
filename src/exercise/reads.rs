//! May a read be answered now, without an entry in the log (ReadIndex)? Real nodes answer it, or wait.

use super::draft::{Draft, DraftChoice};
use super::draw::Draw;
use super::question::{AnswerForm, ExerciseNode, names_of};
use super::raft_node::RaftNode;
use super::wording::{Wording, say};
use crate::types::{NodeId, NodeSet};

const SERVERS: u8 = 5;
const TERM: u64 = 3;
const LEADER: NodeId = NodeId(1);
/// The follower that gets the read at the highest level.
const READER: NodeId = NodeId(2);

/// What the leader knows when the read arrives, and who answers its heartbeats afterwards.
#[derive(Clone, Copy)]
struct Case<'a> {
    log: &'a [u64],
    commit: usize,
    /// Who answers round 1, which began before the read arrived, and round 2.
    answers: [NodeSet; 2],
    /// `lastApplied` of the follower, if it gets the read.
    applied: Option<usize>,
}

impl Case<'_> {
    fn is_answered(self) -> bool {
        let Case { log, commit, answers, applied } = self;
        let older = log.iter().filter(|term| **term < TERM).count();
        let mut leader = RaftNode::with_commit(LEADER.0, SERVERS, TERM - 1, &log[..older], commit.min(older));
        leader.lead((log.len() - older) as u64);
        // With these two, a majority has the log up to `commit`.
        for follower in [2, 3] {
            leader.hear_match(follower, commit as u64);
        }
        let follower = applied.map(|applied| RaftNode::with_commit(READER.0, SERVERS, TERM, log, applied));
        leader.serves_read(follower, answers)
    }

    /// The conditions that do not hold, or else all of them.
    fn reason(self) -> Wording {
        let Case { log, commit, answers: [early, late], applied } = self;
        let confirmed = late.len() + 1;
        let mut failed = Wording::default();
        if log[commit - 1] < TERM {
            failed += say!(
                "safe-read.no-own-entry",
                "n1 has committed no entry of its own term, so entries after {index} may be committed without its \
                 knowledge.",
                index = commit
            );
        }
        if confirmed * 2 < u32::from(SERVERS) {
            failed += say!(
                "safe-read.too-few",
                "Counting n1 itself, round 2 is confirmed by only {confirmed} of 5 servers.",
                confirmed
            );
            if !early.is_empty() {
                failed += say!(
                    "safe-read.early-round",
                    "Round 1 does not count, since another leader may have been elected between it and the read."
                );
            }
        }
        if let Some(applied) = applied.filter(|applied| *applied < commit && log[commit - 1] == TERM) {
            failed += say!(
                "safe-read.not-applied",
                "n2 has applied the log only up to entry {applied}, but the read index is {read_index}.",
                applied,
                read_index = commit
            );
        }
        if failed != Wording::default() {
            return failed;
        }
        say!(
            "safe-read.safe",
            "Counting n1 itself, round 2 is confirmed by {confirmed} of 5 servers. n1 has committed an entry of its \
             own term, and the log is applied up to the read index.",
            confirmed
        )
    }
}

fn situation_text() -> Wording {
    say!("safe-read.situation", "n1 leads 5 servers and serves reads with ReadIndex.")
}

/// Answers to both rounds arrive in any order.
fn draw_answers(draw: &mut Draw) -> Option<Draft<Wording>> {
    let mut events = vec![
        say!("safe-read.event.first-round", "n1 sends round 1 of its heartbeats."),
        say!("safe-read.event.second-round", "The read arrives, and n1 sends round 2."),
    ];
    let mut case = Case { log: &[TERM], commit: 1, answers: [NodeSet::EMPTY; 2], applied: None };
    let mut choices = Vec::new();
    let mut earliest = None;
    for event in 3..=8 {
        let from = NodeId(draw.pick(&[2, 3, 4, 5]));
        let round = draw.place(2);
        if !case.answers[round].insert(from) {
            return None;
        }
        events.push(say!(
            "safe-read.event.answer",
            "n1 gets the answer of {follower} to round {round}.",
            follower = from,
            round = round + 1
        ));
        let reason = match earliest {
            Some(event) => say!("safe-read.too-late", "n1 may already answer after event {event}.", event),
            None => case.reason(),
        };
        let is_right = earliest.is_none() && case.is_answered();
        if is_right {
            earliest = Some(event);
        }
        choices.push(DraftChoice { id: Wording::plain(event), is_right, reason });
    }
    // It is never enough to count the first answers.
    if earliest? <= 4 {
        return None;
    }
    let question = say!(
        "safe-read.question.earliest",
        "It has committed an entry of its own term, and applied all committed entries. After which event may it \
         answer the read at the earliest?"
    );
    Some(Draft { events, ..Draft::new(situation_text() + question, AnswerForm::Number, choices) })
}

pub(super) fn draw(draw: &mut Draw, level: u8) -> Option<Draft<Wording>> {
    if level == 1 {
        return draw_answers(draw);
    }
    // The log has entries of term 1 and of term 2, which make up the `older` ones, and then two of the leader's term.
    let of_term_1 = draw.place(2) + 1;
    let older = draw.place(2) + 3;
    let log = [vec![1; of_term_1], vec![2; older - of_term_1], vec![TERM; 2]].concat();
    let followers = NodeSet::first(SERVERS).without(LEADER);
    let mut choices: Vec<DraftChoice> = Vec::new();
    for _ in 0..4 {
        // Never the last older entry: the rule would forbid that read although nothing can be missing.
        let commit = draw.pick(&[older - 1, older + 1, older + 2]);
        let (case, id) = if level == 2 {
            let late = draw.subset(followers, 1, 2);
            let early = draw.subset(followers.minus(late), 1, 2);
            let case = Case { log: &log, commit, answers: [early, late], applied: None };
            let id = say!(
                "safe-read.case.leader",
                "commitIndex {commit}; round 1 answered by {early}; round 2 by {late}",
                commit,
                early = names_of(early),
                late = names_of(late)
            );
            (case, id)
        } else {
            // The follower always answers, so that it does not matter whether its request counts as a confirmation.
            let late = draw.subset(followers.without(READER), 0, 2).with(READER);
            let applied = commit - draw.pick(&[0, 0, 1]);
            let case = Case { log: &log, commit, answers: [NodeSet::EMPTY, late], applied: Some(applied) };
            let id = say!(
                "safe-read.case.follower",
                "commitIndex {commit}; round 2 answered by {servers}; lastApplied {applied}",
                commit,
                servers = names_of(late),
                applied
            );
            (case, id)
        };
        if choices.iter().any(|choice| choice.id == id) {
            return None;
        }
        choices.push(DraftChoice { id, is_right: case.is_answered(), reason: case.reason() });
    }
    let question = if level == 2 {
        say!(
            "safe-read.question.leader",
            "It sent round 1 of its heartbeats before a read arrived, and round 2 afterwards. Its commitIndex has not \
             changed since then, and its log is applied up to there. In which cases may it answer the read now?"
        )
    } else {
        say!(
            "safe-read.question.follower",
            "A client sends a read to the follower n2, which asks n1 for the read index and will then answer from its \
             own state machine. When this request has arrived, n1 sends round 2 of its heartbeats. Each case has the \
             commitIndex of n1 at that moment, and the lastApplied of n2 now. In which cases may n2 answer the read?"
        )
    };
    let text = situation_text() + question;
    let leader = ExerciseNode { term: Some(TERM), is_leader: true, ..ExerciseNode::new("n1", &log) };
    Some(Draft { nodes: vec![leader], ..Draft::new(text, AnswerForm::Several, choices) })
}
