//! What a follower does with a message. A real follower gets it.

use super::draft::{Draft, DraftChoice};
use super::draw::Draw;
use super::past::draw_past;
use super::question::{AnswerForm, ExerciseEvent, ExerciseNode, log_text};
use super::raft_node::{RaftNode, Reaction};
use super::wording::{Wording, say};

/// The size of the cluster.
const NODES: usize = 5;

/// A message with entries for n1, and what n1 has before.
struct Situation {
    log: Vec<u64>,
    term: u64,
    from: u8,
    leader_term: u64,
    after: usize,
    after_term: u64,
    entries: Vec<u64>,
}

impl Situation {
    /// What n1 has afterwards if it makes a typical mistake, and why that is wrong. No reason means that the reason
    /// for the right answer explains it.
    fn mistakes(&self) -> Vec<(Vec<u64>, Option<Wording>)> {
        let log = &self.log;
        let after = self.after;
        let entries = &self.entries;
        let padded = |length: usize| {
            let mut log = log.clone();
            log.resize(length, 0);
            log
        };
        let start = log[..after.min(log.len())].to_vec();
        let mut overwritten = padded(log.len().max(after + entries.len()));
        overwritten[after..after + entries.len()].copy_from_slice(entries);
        let accepts = say!("what-next.accepts", "The logs match before the new entries, so n1 accepts them.");
        let not_at_end =
            say!("what-next.not-at-end", "New entries go where the message says, not just at the end of the log.");
        let also_stores = say!(
            "what-next.also-stores",
            "A follower removes entries only if one conflicts with a new entry, which it then stores."
        );
        vec![
            (log.clone(), Some(accepts)),
            ([log.clone(), entries.clone()].concat(), Some(not_at_end)),
            ([start.clone(), entries.clone()].concat(), None),
            (overwritten, None),
            (start, Some(also_stores)),
        ]
    }

    /// Why n1 does what it does.
    fn reason(&self, reaction: Reaction) -> Wording {
        let Situation { log, term, leader_term, after, after_term, .. } = self;
        match reaction {
            Reaction::OldTerm => say!(
                "what-next.old-term",
                "n1 is in term {term}, so it rejects a leader of term {leader_term}.",
                term,
                leader_term
            ),
            Reaction::Refused if log.len() < *after => {
                say!("what-next.missing", "n1 has no entry {index}, so it refuses the message.", index = after)
            }
            Reaction::Refused => say!(
                "what-next.mismatch",
                "n1's entry {index} is from term {term}, not {expected_term}. So n1 refuses the message.",
                index = after,
                term = log[after - 1],
                expected_term = after_term
            ),
            Reaction::Replaced => say!(
                "what-next.replaces",
                "The logs match before the new entries. n1 removes the first conflicting entry and everything after \
                 it, and stores the new ones."
            ),
            Reaction::Added => say!("what-next.adds", "The logs match before the new entries, so n1 adds them."),
            Reaction::Unchanged => {
                say!(
                    "what-next.unchanged",
                    "n1 has these entries already. It keeps any later ones, since the message may be old."
                )
            }
        }
    }

    fn question(self, draw: &mut Draw) -> (Draft, Reaction) {
        let Situation { term, from, leader_term, after, after_term, .. } = self;
        let mut node = RaftNode::new(1, NODES, term, &self.log, "");
        let reaction = node.append(from, leader_term, (after as u64, after_term), &self.entries);
        let result = node.log();
        let reason = self.reason(reaction);
        let mut choices = vec![DraftChoice { id: log_text(&result), is_right: true, reason: reason.clone() }];
        for (log, why) in self.mistakes() {
            let id = log_text(&log);
            if choices.iter().all(|choice| choice.id != id) {
                let is_refused = matches!(reaction, Reaction::OldTerm | Reaction::Refused);
                let reason = match why {
                    Some(why) if !is_refused => why,
                    _ => reason.clone(),
                };
                choices.push(DraftChoice { id, is_right: false, reason });
            }
        }
        choices.truncate(4);
        draw.shuffle(&mut choices);
        let text = say!("what-next.question", "n1 gets this message. What is its log afterwards?");
        let node = ExerciseNode { term: Some(term), ..ExerciseNode::new("n1", &self.log) };
        let after = (after as u64, after_term);
        let event = ExerciseEvent::Append { from, term: leader_term, after, entries: self.entries, log: None };
        let question = Draft::new(text, AnswerForm::One, choices);
        (Draft { nodes: vec![node], events: vec![event], ..question }, reaction)
    }
}

pub(super) fn draw(draw: &mut Draw, level: u8) -> Option<Draft> {
    let wanted = match level {
        1 => draw.pick_once(&[Reaction::Added, Reaction::Refused]),
        2 => draw.pick_once(&[Reaction::Replaced, Reaction::Refused]),
        _ => draw.pick_once(&[Reaction::Replaced, Reaction::Unchanged, Reaction::OldTerm]),
    };
    let term = u64::from(level) + 1;
    let past = draw_past(draw, NODES, term, 2);
    // The message is from the last leader, or from an earlier one.
    let leader_term = if wanted == Reaction::OldTerm { draw.between(1, term - 1) } else { term };
    let (leader, sent) = &past.leaders[usize::try_from(leader_term).ok()? - 1];
    let log = past.logs[0].clone();
    if *leader == 0 || sent.is_empty() || !(1..=6).contains(&log.len()) {
        return None;
    }
    let after = draw.place(sent.len());
    let count = draw.place((sent.len() - after).min(2)) + 1;
    let situation = Situation {
        log,
        term,
        from: u8::try_from(leader + 1).ok()?,
        leader_term,
        after,
        after_term: if after == 0 { 0 } else { sent[after - 1] },
        entries: sent[after..after + count].to_vec(),
    };
    // At the second level, the follower refuses because of a conflict, not because of a missing entry.
    let is_short = situation.log.len() < after;
    let (question, reaction) = situation.question(draw);
    let has_wrong_cause = reaction == Reaction::Refused && is_short != (level == 1);
    if reaction != wanted || has_wrong_cause || question.choices.len() <= 2 {
        return None;
    }
    Some(question)
}
