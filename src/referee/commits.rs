//! The rules of commitment (§5.3, §5.4.2).
//!
//! Programs differ in what an answer acknowledges: the request, or an index that the answer names. So the referee
//! grants a leader all that it *could* know: any answer from a follower, except a vote, may tell what the follower had
//! stored when it sent it.

use serde_json::Value;

use super::reigns::Position;
use super::request::{Asks, Request};
use super::{ClientAnswer, Finding, Kind, Referee, Rule};

impl Referee {
    /// The last index that a follower may have by carrying out this request.
    pub(super) fn offered_index(&self, request: &Request) -> i64 {
        match &request.asks {
            Asks::Append { slice: Some(slice) } => slice.end().index,
            Asks::Snapshot => self.commits.allowed,
            _ => 0,
        }
    }

    /// The last term that `leader` has led, and how many of its entries `node` may have stored.
    pub(super) fn stored_for(&self, node: usize, leader: usize) -> Option<(i64, i64)> {
        let (term, reign) = self.reigns.0.iter().rfind(|(_, reign)| reign.leader == leader)?;
        let pending = self.shadows[node].pending.iter().map(|pending| &pending.request);
        let offered = pending.filter(|request| request.term == *term).map(|request| self.offered_index(request));
        Some((*term, offered.fold(reign.stored[node], i64::max)))
    }

    /// The leader of a term can now know that a follower has stored its entries up to an index.
    pub(super) fn learn_stored(&mut self, id: u64, term: i64, follower: usize, index: i64) {
        let Some(reign) = self.reigns.0.get_mut(&term) else { return };
        reign.known[follower] = (reign.known[follower].0.max(index), Some(id));
        let by_majority = self.stored_by(term, self.majority()).filter(|entry| entry.term == term);
        // An entry that all nodes have is safe whatever its term (§5.4.2).
        if let Some(safe) = by_majority.max(self.stored_by(term, self.names.len())) {
            let commits = &mut self.commits;
            commits.allowed = commits.allowed.max(safe.index);
            commits.newest_allowed = commits.newest_allowed.max(commits.shown_at(safe, self.now));
        }
    }

    /// The last entry that the leader of a term can know to be on so many nodes, itself included.
    fn stored_by(&self, term: i64, nodes: usize) -> Option<Position> {
        let reign = self.reigns.0.get(&term)?;
        let followers = reign.known.iter().enumerate().filter(|(node, _)| *node != reign.leader);
        let mut indexes: Vec<i64> = followers.map(|(_, (index, _))| *index).collect();
        indexes.sort_unstable_by(|one, other| other.cmp(one));
        let index = *indexes.get(nodes.checked_sub(2)?)?;
        Some(self.reigns.entry_at(Position::all_of(term), index).unwrap_or(Position::new(index, term)))
    }

    /// A leader sends its commit index.
    pub(super) fn announce_commit(&mut self, id: u64, node: usize, term: i64, commit: i64) {
        if self.ignores_commit_index || self.ignored.contains(&Rule::MajorityToCommit) {
            return;
        }
        let entry = self.reigns.entry_at(Position::all_of(term), commit).unwrap_or(Position::new(commit, term));
        let is_counted = self.stored_by(term, self.majority()).is_some_and(|stored| stored.index >= commit);
        let is_allowed = commit <= self.commits.allowed;
        let does = format!("announces that {} is committed", self.entry_text(entry));
        if commit > 0 {
            self.check_commit(node, term, &[id], &does, is_allowed, is_counted);
        }
        let needs_own_copy = self.stored_by(term, self.majority() + 1).is_none_or(|stored| stored.index < commit);
        if entry.term == term && needs_own_copy {
            self.shadows[node].counted_own.raise(entry, &[id]);
        }
    }

    /// A node sends something to a client.
    pub(super) fn answer_client(&mut self, id: u64, node: usize, client: &str, body: &Value) {
        let Some((asked, sent)) = self.commits.writes.remove(client) else { return };
        let Some((_, term)) = self.leader().filter(|_| ClientAnswer::of(body) == ClientAnswer::Written) else { return };
        let own_term = self.reigns.0.iter().rfind(|(_, reign)| reign.leader == node).map_or(term, |(own, _)| *own);
        let is_allowed = self.commits.newest_allowed > sent;
        let is_counted =
            self.stored_by(own_term, self.majority()).is_some_and(|log| self.commits.shown_at(log, self.now) > sent);
        self.check_commit(
            node,
            own_term,
            &[asked, id],
            "tells a client that its write is done",
            is_allowed,
            is_counted,
        );
    }

    /// `is_counted`: whether a majority has the entry, which is not enough for one of an earlier term.
    fn check_commit(&mut self, node: usize, term: i64, by: &[u64], does: &str, is_allowed: bool, is_counted: bool) {
        // Entries may have been sent or acknowledged in words that the referee does not know.
        let is_readable = self.unknown.is_empty() || self.granted.contains(&Kind::Append) && self.numbering.is_known();
        let rule = if is_counted { Rule::CommitOwnTerm } else { Rule::MajorityToCommit };
        if is_readable && is_counted {
            self.applies(Rule::MajorityToCommit);
        }
        if !is_readable || !self.applies(rule) || is_allowed {
            return;
        }
        let name = &self.names[node];
        let needed = self.majority();
        let count = self.names.len();
        let (text, likely) = if is_counted {
            (
                format!("{name} leads term {term} and {does}, but no entry of term {term} is on a majority yet."),
                "The leader advances commitIndex to N without checking that log[N].term is currentTerm.",
            )
        } else {
            (
                format!("{name} {does}, but it cannot know that {needed} of the {count} nodes store the entry."),
                "matchIndex is set from the leader's or the follower's whole log, and not to prevLogIndex plus the \
                 number of entries in the answered request. Or the majority is too small, or an answer counts twice \
                 or in a later term, or the client is answered before the entry is committed.",
            )
        };
        // The last word from each follower, with the request that it answers.
        let heard = self.reigns.0.get(&term).into_iter().flat_map(|reign| &reign.known).filter_map(|(_, heard)| *heard);
        let heard = heard.flat_map(|id| self.meaning(id).answers.map(|(request, _)| [request, id])).flatten();
        let proof = heard.chain(self.commits.latest_entries.get(&term).copied()).chain(by.iter().copied());
        let mut finding = Finding::new(rule, text, likely).proved_by(proof);
        // The answer to a write is early however entries are numbered, as long as they are recognised or nobody has
        // answered.
        let mut known = self.reigns.0.get(&term).into_iter().flat_map(|reign| &reign.known);
        let is_plain = self.numbering.is_known() || known.all(|(_, heard)| *heard < by.first().copied());
        finding.reads_indexes = by.len() == 1 || !is_plain;
        self.accuse(node, finding);
    }
}
