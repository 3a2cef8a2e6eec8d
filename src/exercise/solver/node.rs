//! A follower as in Figure 2 of the paper, in the simplest form. It can make one mistake.

use crate::exercise::question::{ExerciseEvent, ExerciseQuestion, log_text};

struct Node<'a> {
    term: u64,
    vote: Option<u8>,
    log: Vec<u64>,
    /// What it does wrong; empty for a correct node.
    mistake: &'a str,
}

impl Node<'_> {
    fn of<'a>(question: &ExerciseQuestion, mistake: &'a str) -> Node<'a> {
        let shown = &question.nodes[0];
        Node { term: shown.term.expect("the term is shown"), vote: None, log: shown.log.clone(), mistake }
    }

    /// Whether the description of the node's mistake contains this phrase.
    fn makes(&self, mistake: &str) -> bool {
        self.mistake.contains(mistake)
    }

    fn enter(&mut self, term: u64) {
        if term > self.term {
            self.term = term;
            self.vote = None;
        }
    }

    fn votes_for(&mut self, from: u8, term: u64, (index, last_term): (u64, u64)) -> bool {
        self.enter(term);
        let own_index = self.log.len() as u64;
        let own_term = self.log.last().copied().unwrap_or(0);
        let is_up_to_date = if self.makes("without comparing the logs") {
            true
        } else if self.makes("only the lengths") {
            index >= own_index
        } else if self.makes("only the last terms") {
            last_term >= own_term
        } else {
            // The later last term wins, and with equal terms the longer log (§5.4.1).
            (last_term, index) >= (own_term, own_index)
        };
        let is_free = self.vote.is_none_or(|vote| vote == from) || self.makes("check whether it has voted");
        let grants = term == self.term && is_free && is_up_to_date;
        if grants {
            self.vote = Some(from);
        }
        grants
    }

    fn append(&mut self, term: u64, (after, after_term): (u64, u64), entries: &[u64]) {
        self.enter(term);
        if term < self.term && !self.makes("a leader of an older term") {
            return;
        }
        let after = usize::try_from(after).expect("a small log");
        if after > self.log.len() {
            return;
        }
        let previous_term_matches = after == 0 || self.log[after - 1] == after_term;
        if !previous_term_matches && !self.makes("term of the entry before") {
            return;
        }
        if self.makes("removes later entries") {
            self.log.truncate(after);
        }
        for (place, entry) in (after..).zip(entries) {
            if self.log.get(place).is_some_and(|own| own != entry) && !self.makes("keeps its own entries") {
                self.log.truncate(place);
            }
            if self.log.len() == place {
                self.log.push(*entry);
            }
        }
    }

    /// Whether the node does what the event shows.
    fn agrees(&mut self, event: &ExerciseEvent) -> bool {
        match event {
            ExerciseEvent::VoteRequest { from, term, last, granted } => self.votes_for(*from, *term, *last) == *granted,
            ExerciseEvent::Append { term, after, entries, log, .. } => {
                self.append(*term, *after, entries);
                log.as_ref().is_none_or(|log| *log == self.log)
            }
            ExerciseEvent::Restart => {
                if self.makes("forgets its vote") {
                    self.vote = None;
                }
                true
            }
            _ => unreachable!("this event is about a whole cluster"),
        }
    }
}

/// The log of the node after all events.
pub(super) fn log_afterwards(question: &ExerciseQuestion) -> String {
    let mut node = Node::of(question, "");
    assert!(question.events.iter().all(|event| node.agrees(event)), "a correct node does this");
    log_text(&node.log).to_string()
}

/// Whether a node with this mistake does everything that the events show, and a correct node does not.
pub(super) fn explains(mistake: &str, question: &ExerciseQuestion) -> bool {
    let follows = |mistake: &str| {
        let mut node = Node::of(question, mistake);
        question.events.iter().all(|event| node.agrees(event))
    };
    follows(mistake) && !follows("")
}
