//! The logs that the search considers, as the nodes of a tree: a log's ancestors are its prefixes.
//!
//! The tree starts with the prefixes of the given logs. The search adds logs that end in *vanishing* entries, which are
//! all overwritten later.
//!
//! A *merged* node stands for several logs that differ only in length: the middle of a long stretch of one term, or any
//! number of vanishing entries. That keeps the tree small and finite. In a history, it is the shortest of these logs.

use super::matching::MAX_SERVERS;
use super::rules::rank;
use super::surviving_terms::SurvivingTerms;

/// The position of a log in the tree.
pub(super) type LogId = usize;
/// Bit `i` stands for the log with the ID `i`.
pub(super) type LogSet = u128;

pub(super) const EMPTY_LOG: LogId = 0;
const CAPACITY: usize = LogSet::BITS as usize;

pub(super) fn only(log: LogId) -> LogSet {
    1 << log
}

/// The members of a set, in ascending order.
pub(super) fn members(mut set: LogSet) -> impl Iterator<Item = LogId> {
    std::iter::from_fn(move || {
        let log = (set != 0).then(|| set.trailing_zeros() as LogId)?;
        set &= !only(log);
        Some(log)
    })
}

#[derive(Clone)]
pub(super) struct Node {
    parent: LogId,
    pub length: usize,
    /// As [`rank`] gives it.
    rank: (u64, usize),
    pub is_merged: bool,
    /// Includes the log itself, as the next two sets do.
    pub prefixes: LogSet,
    pub extensions: LogSet,
    /// The logs whose holders would vote for a candidate with this one.
    pub supporters: LogSet,
}

/// A term with surviving entries.
#[derive(Clone)]
pub(super) struct Milestone {
    pub term: u64,
    /// Its leader's log when it won, and after it appended the entries that survive.
    pub winner_log: LogId,
    pub longest_log: LogId,
    /// The logs that must each be a prefix of some server's log when this term ends.
    pub branches: Vec<LogId>,
}

#[derive(Clone)]
pub(super) struct LogTree {
    pub nodes: Vec<Node>,
    /// In ascending order.
    pub milestones: Vec<Milestone>,
    /// The given log of each server.
    pub goals: Vec<LogId>,
}

impl LogTree {
    /// `None` if the logs are too many, or have too many terms to fit.
    pub(super) fn new(surviving: &SurvivingTerms<'_>) -> Option<LogTree> {
        if surviving.logs.len() > MAX_SERVERS {
            return None;
        }
        let mut tree = LogTree { nodes: Vec::new(), milestones: Vec::new(), goals: Vec::new() };
        tree.add(EMPTY_LOG, 0, (0, 0), false)?;
        for election in &surviving.terms {
            let term = election.term;
            let winner_log = tree.find(election.winner_log)?;
            let longest_log = tree.add_term(winner_log, term, surviving)?;
            let branches = surviving.branches_before(term + 1).into_iter().filter_map(|log| tree.find(log)).collect();
            tree.milestones.push(Milestone { term, winner_log, longest_log, branches });
        }
        tree.goals = surviving.logs.iter().map(|log| tree.find(log)).collect::<Option<_>>()?;
        Some(tree)
    }

    /// Adds the logs that end in a surviving entry of this term, and returns the longest.
    fn add_term(&mut self, winner_log: LogId, term: u64, surviving: &SurvivingTerms<'_>) -> Option<LogId> {
        let mut last = winner_log;
        loop {
            // The next length at which one of the given logs ends or changes its term.
            let start = self.nodes[last].length;
            let continuing = surviving.logs.iter().filter(|log| log.get(start) == Some(&term));
            let Some(end) = continuing.map(|log| log.partition_point(|own| *own <= term)).min() else {
                return Some(last);
            };
            let logs_between = end - start - 1;
            if logs_between > 0 {
                last = self.add(last, start + 1, (term, start + 1), logs_between > 1)?;
            }
            last = self.add(last, end, (term, end), false)?;
        }
    }

    fn find(&self, log: &[u64]) -> Option<LogId> {
        self.nodes.iter().position(|node| node.rank == rank(log))
    }

    /// The log that results when a leader appends vanishing entries of `term`. `None` if the tree is full.
    pub(super) fn with_vanishing_entry(&mut self, parent: LogId, term: u64) -> Option<LogId> {
        let Node { length, rank: (parent_term, _), is_merged, .. } = self.nodes[parent];
        if parent_term == term && is_merged {
            return Some(parent);
        }
        // The generous rules let several leaders share a term, and any of their logs may be the more up to date one.
        let rank = if parent_term == term { (term, length + 1) } else { (term, 0) };
        let known = self.nodes.iter().position(|node| node.parent == parent && node.rank == rank);
        known.or_else(|| self.add(parent, length + 1, rank, true))
    }

    fn add(&mut self, parent: LogId, length: usize, rank: (u64, usize), is_merged: bool) -> Option<LogId> {
        let id = self.nodes.len();
        if id == CAPACITY {
            return None;
        }
        let itself = only(id);
        let prefixes = itself | self.nodes.get(parent).map_or(0, |parent| parent.prefixes);
        let mut supporters = itself;
        for (other_id, other) in self.nodes.iter_mut().enumerate() {
            if prefixes & only(other_id) != 0 {
                other.extensions |= itself;
            }
            if rank <= other.rank {
                other.supporters |= itself;
            }
            if other.rank <= rank {
                supporters |= only(other_id);
            }
        }
        self.nodes.push(Node { parent, length, rank, is_merged, prefixes, extensions: itself, supporters });
        Some(id)
    }
}
