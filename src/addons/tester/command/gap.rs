//! A part of a program's messages that the checker can't read.

use crate::addons::tester::checker::{Kind, Rule};

/// Something that the checker can't read. The tests go on without it, but their result is at best inconclusive.
#[derive(Clone)]
pub(super) struct Gap {
    pub(super) part: Part,
    /// What the user can do, as the end of a sentence.
    pub(super) advice: String,
    /// The bodies of some messages that show the problem.
    pub(super) examples: Vec<String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Part {
    /// The entries in an AppendEntries, or their position.
    Entries,
    /// The candidate's log in a RequestVote.
    CandidateLog,
    /// Whether a reply to a request of this kind says yes.
    Reply(Kind),
}

impl Gap {
    /// What can't be read, as the subject of a sentence.
    pub(super) fn subject(&self) -> &'static str {
        match self.part {
            Part::Entries => "the entries of an AppendEntries",
            Part::CandidateLog => "the candidate's log in a RequestVote",
            Part::Reply(Kind::Vote) => "the result of a RequestVote",
            Part::Reply(_) => "the result of an AppendEntries",
        }
    }

    /// The rules whose checks would be unsound. With the other gaps, the checker widens its bounds by itself.
    pub(super) fn rules_left_out(&self) -> Vec<Rule> {
        if self.part != Part::Entries {
            return Vec::new();
        }
        Rule::ALL.into_iter().filter(|rule| rule.depends_on_numbering()).collect()
    }
}
