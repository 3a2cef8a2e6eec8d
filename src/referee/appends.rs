//! The rules of logs (§5.3).

use super::numbering::Slice;
use super::reigns::Position;
use super::shadow::{Pending, Proved};
use super::votes::with;
use super::{Finding, Referee, Rule};

impl Referee {
    /// A candidate names its last entry.
    pub(super) fn show_last_entry(&mut self, id: u64, node: usize, last: Position) {
        let name = self.names[node].clone();
        let log = self.log_text(last);
        if self.applies(Rule::PossibleLog) && !self.shadows[node].may_have(last, &self.reigns) {
            let text = format!("{name} asks for votes with {log}, but it cannot have this entry.");
            let likely = "A conflicting entry and all that follow it are not deleted, or entries are appended although \
                          the log already has them or the node does not lead, or lastLogTerm is not the term of the \
                          last entry.";
            let proof = with(&self.shadows[node].followed.by, id);
            self.accuse(node, Finding::new(Rule::PossibleLog, text, likely).proved_by(proof));
        }
        let Proved { value: kept, by, is_before_crash } = self.shadows[node].kept.clone();
        if self.applies(Rule::KeepEntries) && self.reigns.has(last, kept) == Some(false) {
            let text = format!("{name} asks for votes with {log}, although it has stored {}.", self.entry_text(kept));
            let late = self.shadows[node].late_append.map(|(late, _)| late).filter(|_| !is_before_crash);
            let likely = match late {
                Some(_) => {
                    "A late AppendEntries made the node delete all entries after prevLogIndex. Delete entries only \
                     from the first one that conflicts: same index, other term."
                }
                None if is_before_crash => {
                    "The log is not on disk before the node answers or counts its own copy, or is not read after a \
                     restart."
                }
                None => {
                    "The node answers with success without storing the entries, or deletes some that do not conflict, \
                     or lastLogIndex and lastLogTerm do not describe its last entry."
                }
            };
            self.accuse(node, Finding::new(Rule::KeepEntries, text, likely).proved_by(with(&by, id).chain(late)));
        }
    }

    /// A leader sends a part of its log.
    pub(super) fn show_log(&mut self, id: u64, node: usize, term: i64, slice: &Slice) {
        let log = Position::all_of(term);
        let mut shown = slice.entries.iter().chain([&slice.prev]);
        let wrong = shown.find(|entry| self.reigns.has(log, **entry) == Some(false)).copied();
        if let (true, Some(wrong)) = (self.applies(Rule::PossibleLog), wrong) {
            let name = &self.names[node];
            let entry = self.entry_text(wrong);
            let own = self.reigns.entry_at(log, wrong.index).map_or(term, |own| own.term);
            let text = format!("{name} leads term {term} and names {entry}, but its entry there must have term {own}.");
            let likely = "prevLogTerm is not the term of the entry at prevLogIndex, or the log changed between reading \
                          the term and reading the entries, or a conflicting entry was not deleted earlier.";
            let asked = self.reigns.0.get(&term).and_then(|reign| reign.shown_by);
            self.accuse(node, Finding::new(Rule::PossibleLog, text, likely).proved_by(asked.into_iter().chain([id])));
        }
        self.commits.note_shown(id, term, slice, self.now);
        let shadow = &mut self.shadows[node];
        if shadow.heard_term <= term {
            shadow.kept.raise(slice.end(), &[id]);
        }
    }

    /// A follower answers an AppendEntries with success, and vouches for its entries up to `matched` at most.
    pub(super) fn accept(&mut self, id: u64, node: usize, pending: &Pending, slice: Option<&Slice>, matched: i64) {
        let term = pending.request.term;
        let by = [pending.request.id, id];
        self.check_term(id, node, pending, "accepts an AppendEntries");
        if let Some(slice) = slice {
            self.check_previous(node, pending, slice, &by);
        }
        self.may_have_accepted(node, pending);
        let shadow = &mut self.shadows[node];
        let reigns = &self.reigns;
        shadow.show_stored_term(term, &by);
        shadow.followed.raise(term, &by);
        let Some(slice) = slice.filter(|_| shadow.heard_term.max(shadow.followed.value) <= term) else { return };
        let end = reigns.entry_at(slice.end(), matched).unwrap_or(Position::START);
        shadow.tips.retain(|tip| reigns.has(*tip, end) != Some(false));
        if slice.end().index < shadow.kept.value.index {
            // The shortest one would do the most harm.
            if shadow.late_append.is_none_or(|(_, earlier)| slice.end() <= earlier) {
                shadow.late_append = Some((pending.request.id, slice.end()));
            }
        } else if !slice.entries.is_empty() {
            shadow.late_append = None;
            shadow.followed = Proved::new(term, &by);
        }
        shadow.kept.raise(end, &by);
    }

    fn check_previous(&mut self, node: usize, pending: &Pending, slice: &Slice, by: &[u64]) {
        if !self.applies(Rule::PreviousEntry) || pending.may_match {
            return;
        }
        let name = &self.names[node];
        let entry = self.entry_text(slice.prev);
        let kept = &pending.kept;
        let tips = &self.shadows[node].tips;
        let own = tips.iter().find_map(|tip| self.reigns.entry_at(*tip, slice.prev.index));
        let (instead, likely) = match own.filter(|own| own.index == slice.prev.index) {
            Some(own) => (
                format!(": if it has one there, that has term {}", own.term),
                "The handler does not check the term of the entry at prevLogIndex, or skips the check for a heartbeat.",
            ),
            None if slice.entries.is_empty() => {
                (String::new(), "A heartbeat skips the check of the previous entry. Handle it as any AppendEntries.")
            }
            None => (String::new(), "The handler does not refuse when its log ends before prevLogIndex."),
        };
        let text = format!("{name} accepts an AppendEntries that follows {entry}, which it cannot have{instead}.");
        let proof = kept.by.iter().chain(by).copied();
        self.accuse(node, Finding::new(Rule::PreviousEntry, text, likely).proved_by(proof));
    }

    /// A request may have changed the node's log.
    pub(super) fn may_have_accepted(&mut self, node: usize, pending: &Pending) {
        self.shadows[node].allow(pending, &self.reigns);
        let offered = self.offered_index(&pending.request);
        if let Some(reign) = self.reigns.0.get_mut(&pending.request.term) {
            reign.stored[node] = reign.stored[node].max(offered);
        }
    }
}
