//! What the messages tell about one node.

use std::collections::BTreeMap;

use super::reigns::{Position, Reigns};
use super::request::Request;

/// Something that is certain, with the messages that prove it.
#[derive(Clone, Debug)]
pub(super) struct Proved<T> {
    pub(super) value: T,
    pub(super) by: Vec<u64>,
    /// Whether the node has crashed since.
    pub(super) is_before_crash: bool,
}

impl<T: Ord> Proved<T> {
    pub(super) fn new(value: T, by: &[u64]) -> Self {
        Proved { value, by: by.to_vec(), is_before_crash: false }
    }

    pub(super) fn raise(&mut self, value: T, by: &[u64]) {
        if value > self.value {
            *self = Proved::new(value, by);
        }
    }
}

/// A request that has arrived and has no answer yet. The node may handle it at any moment in between.
#[derive(Clone)]
pub(super) struct Pending {
    pub(super) request: Request,
    /// The node's term was at least this all the time.
    pub(super) term: Proved<i64>,
    /// The node had this log all the time.
    pub(super) kept: Proved<Position>,
    /// Whether the node may have had the previous entry of an AppendEntries at some moment.
    pub(super) may_match: bool,
    /// The node's own RequestVote of the same term, if it came first.
    pub(super) own_campaign: Option<u64>,
    /// Earlier requests that count as answered, although their answers may have been for this one.
    pub(super) doubles: Vec<Request>,
}

/// A node's attempt to lead a term.
pub(super) struct Campaign {
    /// Its first RequestVote.
    pub(super) id: u64,
    pub(super) last: Option<Position>,
    pub(super) is_before_crash: bool,
}

/// A granted vote that has reached its candidate.
pub(super) struct Grant {
    pub(super) term: i64,
    pub(super) voter: usize,
    pub(super) by: [u64; 2],
}

pub(super) struct Shadow {
    /// The highest term that the node has shown.
    pub(super) term: Proved<i64>,
    /// The highest term in which it has voted, accepted entries or led. That one must survive a crash, while Figure 2
    /// lets a node ask for votes before it has stored their term.
    pub(super) stored_term: Proved<i64>,
    /// For each term, the node that it voted for.
    pub(super) votes: BTreeMap<i64, Proved<usize>>,
    pub(super) campaigns: BTreeMap<i64, Campaign>,
    pub(super) grants: Vec<Grant>,
    /// The node's log begins with this one.
    pub(super) kept: Proved<Position>,
    /// The node's log is the beginning of one of these.
    pub(super) tips: Vec<Position>,
    /// The last own entry that it committed with a majority that needed its own copy.
    pub(super) counted_own: Proved<Position>,
    /// The term of the last leader that it followed, itself included, and the latest entries that it accepted.
    pub(super) followed: Proved<i64>,
    /// The highest term of an AppendEntries or a snapshot that has reached it. Its messages of earlier terms may have
    /// been written late, and say nothing about its log of now.
    pub(super) heard_term: i64,
    /// An AppendEntries that it accepted when it already had later entries, and the end of that message's entries.
    pub(super) late_append: Option<(u64, Position)>,
    pub(super) pending: Vec<Pending>,
    pub(super) is_down: bool,
}

impl Shadow {
    pub(super) fn new() -> Shadow {
        let no_term = Proved::new(i64::MIN, &[]);
        let no_log = Proved::new(Position::START, &[]);
        Shadow {
            term: no_term.clone(),
            stored_term: no_term.clone(),
            votes: BTreeMap::new(),
            campaigns: BTreeMap::new(),
            grants: Vec::new(),
            kept: no_log.clone(),
            tips: vec![Position::START],
            counted_own: no_log,
            followed: no_term,
            heard_term: i64::MIN,
            late_append: None,
            pending: Vec::new(),
            is_down: false,
        }
    }

    /// Whether a correct node could have this entry now.
    pub(super) fn may_have(&self, entry: Position, reigns: &Reigns) -> bool {
        let offered = self.pending.iter().filter_map(|pending| pending.request.offered());
        self.tips.iter().copied().chain(offered).any(|tip| reigns.has(tip, entry) != Some(false))
    }

    /// The node may or may not have carried out this request.
    pub(super) fn allow(&mut self, pending: &Pending, reigns: &Reigns) {
        if let Some(offered) = pending.request.offered() {
            self.add_tip(offered, reigns);
        }
    }

    pub(super) fn add_tip(&mut self, log: Position, reigns: &Reigns) {
        if !self.tips.iter().any(|tip| reigns.has(*tip, log) == Some(true)) {
            self.tips.retain(|tip| reigns.has(log, *tip) != Some(true));
            self.tips.push(log);
        }
    }

    /// From now on only this much of its log is certain, also for the requests that it has not answered yet.
    pub(super) fn keep_at_most(&mut self, log: Position, reigns: &Reigns) {
        for kept in self.pending.iter_mut().map(|pending| &mut pending.kept).chain([&mut self.kept]) {
            kept.value = reigns.shared(kept.value, log);
        }
    }

    pub(super) fn show_stored_term(&mut self, term: i64, by: &[u64]) {
        self.term.raise(term, by);
        self.stored_term.raise(term, by);
    }

    /// Keeps only what a correct node must have stored. `me` is this node.
    pub(super) fn crash(&mut self, me: usize, reigns: &Reigns) {
        for pending in std::mem::take(&mut self.pending) {
            self.allow(&pending, reigns);
        }
        // A leader may send entries before it has stored them (dissertation, §10.2.1).
        let mut stored = self.kept.value;
        while let Some(reign) = reigns.0.get(&stored.term).filter(|reign| reign.leader == me) {
            stored = reign.base.filter(|base| base.term < stored.term).unwrap_or(Position::START);
        }
        let counted = reigns.shared(self.counted_own.value, self.kept.value);
        if counted > stored {
            self.kept = Proved::new(counted, &self.counted_own.by);
        } else {
            self.kept.value = stored;
        }
        self.stored_term.is_before_crash = true;
        self.term = self.stored_term.clone();
        self.kept.is_before_crash = true;
        self.votes.values_mut().for_each(|vote| vote.is_before_crash = true);
        self.campaigns.values_mut().for_each(|campaign| campaign.is_before_crash = true);
        self.is_down = true;
    }
}
