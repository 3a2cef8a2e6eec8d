//! The rules of terms and elections (§5.1, §5.2, §5.4.1).

use std::collections::BTreeSet;

use super::reigns::{Position, Reign};
use super::shadow::{Campaign, Grant, Pending, Proved};
use super::{Finding, Kind, Referee, Rule};

const TERM_NOT_STORED: &str = "currentTerm is not on disk before the node answers, or is not read after a restart.";
const VOTE_NOT_STORED: &str = "votedFor is not on disk before the node answers, or is not read after a restart.";

impl Referee {
    /// A node asks for votes.
    pub(super) fn campaign(&mut self, id: u64, node: usize, term: i64, last: Option<Position>) {
        let stored = self.shadows[node].stored_term.clone();
        if stored.is_before_crash && self.applies(Rule::CurrentTerm) && term <= stored.value {
            let name = &self.names[node];
            let before = stored.value;
            let text = format!("{name} was in term {before} before its crash, and starts an election for term {term}.");
            self.accuse(node, Finding::new(Rule::CurrentTerm, text, TERM_NOT_STORED).proved_by(with(&stored.by, id)));
        }
        // A request that a thread writes late may show the log from before later entries.
        if let Some(last) = last.filter(|_| self.shadows[node].followed.value < term) {
            self.show_last_entry(id, node, last);
        }
        let shadow = &mut self.shadows[node];
        shadow.term.raise(term, &[id]);
        let campaign = shadow.campaigns.entry(term).or_insert(Campaign { id, last, is_before_crash: false });
        if campaign.is_before_crash {
            *campaign = Campaign { id, last, is_before_crash: false };
        } else if campaign.last != last {
            campaign.last = None;
        }
    }

    /// A node grants its vote, for a candidate with this last entry.
    pub(super) fn grant_vote(&mut self, id: u64, node: usize, pending: &Pending, last: Option<Position>) {
        let request = &pending.request;
        let by = [pending.request.id, id];
        self.check_term(id, node, pending, "grants a vote");
        let own = pending.own_campaign.map(|own| Proved::new(node, &[own]));
        self.vote(node, request.term, request.from, &by, own);
        if let Some(last) = last {
            self.check_up_to_date(node, pending, last, &by);
        }
        self.shadows[node].show_stored_term(request.term, &by);
    }

    /// A node sends a positive answer.
    pub(super) fn check_term(&mut self, id: u64, node: usize, pending: &Pending, does: &str) {
        let request = &pending.request;
        let own = &pending.term;
        if self.applies(Rule::CurrentTerm) && request.term < own.value {
            let name = &self.names[node];
            let term = request.term;
            let text = format!("{name} {does} for term {term}, although it was already in term {}.", own.value);
            let unchecked = "The handler does not begin by refusing a term below currentTerm, or the node's term can \
                             fall: it must take over only a higher one.";
            let likely = if own.is_before_crash { TERM_NOT_STORED } else { unchecked };
            let proof = own.by.iter().copied().chain([request.id, id]);
            self.accuse(node, Finding::new(Rule::CurrentTerm, text, likely).proved_by(proof));
        }
    }

    /// `own`: the node's vote for itself, if that is certain.
    fn vote(&mut self, node: usize, term: i64, candidate: usize, by: &[u64], own: Option<Proved<usize>>) {
        let first = self.shadows[node].votes.entry(term).or_insert(own.unwrap_or(Proved::new(candidate, by))).clone();
        if self.applies(Rule::OneVotePerTerm) && first.value != candidate {
            let whom = |other: usize| if other == node { "itself" } else { &self.names[other] };
            let name = &self.names[node];
            let one = whom(first.value);
            let other = whom(candidate);
            let text = format!("{name} votes for {one} and then for {other} in term {term}.");
            let likely = match first.value {
                _ if first.is_before_crash => VOTE_NOT_STORED,
                _ if candidate == node => {
                    "An election uses a term that it did not start, because a thread reads currentTerm too late, or \
                     the node counts votes although it is no longer a candidate."
                }
                _ => {
                    "votedFor is not checked or not set, or it is cleared within a term, for example when the node \
                     steps down or hears from the leader. Clear it only when the term rises."
                }
            };
            let proof = first.by.iter().chain(by).copied();
            self.accuse(node, Finding::new(Rule::OneVotePerTerm, text, likely).proved_by(proof));
        }
    }

    fn check_up_to_date(&mut self, node: usize, pending: &Pending, last: Position, by: &[u64]) {
        let own = &pending.kept;
        if !self.applies(Rule::UpToDateVote) || last >= own.value {
            return;
        }
        let name = &self.names[node];
        let candidate = &self.names[pending.request.from];
        let log = self.log_text(last);
        let entry = self.entry_text(own.value);
        let text = format!("{name} votes for {candidate}, which has {log}, although {name} has stored {entry}.");
        let mut likely = "The vote does not compare the last terms first, and the lengths only if those are equal. \
                          Compare the term of the last entry, not currentTerm."
            .to_string();
        let late = self.shadows[node].late_append.filter(|(_, end)| *end <= last);
        if own.is_before_crash {
            likely += " Or the node lost entries in its crash.";
        } else if late.is_some() {
            likely += " Or the late AppendEntries below made the node delete entries that did not conflict.";
        }
        let proof = own.by.iter().chain(by).copied().chain(late.map(|(late, _)| late));
        self.accuse(node, Finding::new(Rule::UpToDateVote, text, &likely).proved_by(proof));
    }

    /// A node sends an AppendEntries.
    pub(super) fn lead(&mut self, id: u64, node: usize, term: i64) {
        if self.reigns.0.get(&term).is_some_and(|reign| reign.is_shown && reign.leader == node) {
            return;
        }
        // Some programs name their first leader without an election.
        let is_decreed = self.reigns.0.is_empty() && self.shadows[node].campaigns.is_empty() && term <= 1;
        // Votes may have been granted in words that the referee does not know.
        let are_votes_readable = self.granted.contains(&Kind::Vote) || self.unknown.is_empty();
        let asked = self.shadows[node].campaigns.get(&term).map(|campaign| campaign.id);
        if !is_decreed && are_votes_readable {
            self.check_majority(id, node, term, asked);
            self.vote(node, term, node, &[asked.unwrap_or(id), id], None);
        }
        self.begin_reign(node, term, true);
        if is_decreed {
            self.reigns.0.entry(term).and_modify(|reign| reign.base = Some(Position::START));
        }
        let shadow = &mut self.shadows[node];
        shadow.show_stored_term(term, &[id]);
        shadow.followed.raise(term, &[id]);
    }

    /// A vote reaches its candidate.
    pub(super) fn count_vote(&mut self, node: usize, grant: Grant) {
        let term = grant.term;
        self.shadows[node].grants.push(grant);
        if !self.reigns.0.contains_key(&term) && self.voters(node, term).len() >= self.majority() {
            self.begin_reign(node, term, false);
        }
    }

    fn voters(&self, node: usize, term: i64) -> BTreeSet<usize> {
        let grants = self.shadows[node].grants.iter().filter(|grant| grant.term == term);
        grants.map(|grant| grant.voter).chain([node]).collect()
    }

    fn begin_reign(&mut self, node: usize, term: i64, is_shown: bool) {
        let campaign = self.shadows[node].campaigns.get(&term);
        let base = campaign.and_then(|campaign| campaign.last);
        let shown_by = campaign.map(|campaign| campaign.id);
        let stored = vec![0; self.names.len()];
        let known = vec![(0, None); self.names.len()];
        self.reigns.0.insert(term, Reign { leader: node, is_shown, base, shown_by, stored, known });
        self.shadows[node].add_tip(Position::all_of(term), &self.reigns);
    }

    fn check_majority(&mut self, id: u64, node: usize, term: i64, asked: Option<u64>) {
        if !self.applies(Rule::MajorityToLead) {
            return;
        }
        let grants = &self.shadows[node].grants;
        let own: Vec<_> = grants.iter().filter(|grant| grant.term == term && grant.voter != node).collect();
        let voters = self.voters(node, term);
        if voters.len() >= self.majority() {
            return;
        }
        let late = grants.last().filter(|grant| grant.term < term && asked.is_some_and(|asked| grant.by[0] < asked));
        let likely = match late {
            _ if asked.is_none() => {
                "A leader that has moved to a higher term still sends AppendEntries. Become a follower whenever the \
                 term rises, and check the role and read the term under one lock before each send."
            }
            _ if own.len() >= voters.len() => {
                "A repeated answer is counted twice. Keep the set of voters, not a count."
            }
            _ if voters.len() * 2 == self.names.len() => "Half is taken for a majority, which needs more than half.",
            Some(_) => {
                "A vote for an earlier election is counted. Before you count an answer, check that the node is still \
                 a candidate in the term of the request."
            }
            None => "The majority is computed from too few nodes, or refusals or old votes are counted.",
        };
        let names: Vec<&str> = voters.iter().map(|voter| &*self.names[*voter]).collect();
        let name = &self.names[node];
        let count = self.names.len();
        let needed = self.majority();
        let text = match asked {
            Some(_) => format!(
                "{name} leads term {term} with the votes of only {}, although it needs {needed} of {count}.",
                names.join(" and ")
            ),
            None => format!("{name} leads term {term} without having asked for votes in it."),
        };
        let proof = own.iter().copied().chain(late).flat_map(|grant| grant.by).chain(asked).chain([id]);
        let finding = Finding::new(Rule::MajorityToLead, text, likely).proved_by(proof);
        self.accuse(node, finding);
    }
}

pub(super) fn with(messages: &[u64], last: u64) -> impl Iterator<Item = u64> {
    messages.iter().copied().chain([last])
}
