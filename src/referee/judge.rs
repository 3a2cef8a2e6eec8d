//! Follows the events of a run, and applies the rules to each message.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::commit_bounds::Commits;
use super::message::Message;
use super::numbering::Numbering;
use super::reigns::{Position, Reigns};
use super::request::{Asks, Kind, Meaning, Request};
use super::shadow::{Grant, Pending, Shadow};
use super::{Dialect, Event, Finding, Happening, Rule};
use crate::types::excerpt;

/// A node that never answers must not fill the memory. Older requests count as possibly carried out.
const MAX_PENDING: usize = 64;

/// A message between two nodes, with what its arrival will tell the receiver.
struct Sent {
    from: usize,
    to: usize,
    meaning: Meaning,
    request: Option<Request>,
    /// The terms for which it may be a granted vote, each with the ID of the request.
    grants: Vec<(i64, u64)>,
    /// The receiver's last term as leader, and how many of its entries the sender may have stored by now.
    stored: Option<(i64, i64)>,
}

/// Judges one run.
pub(crate) struct Referee {
    pub(super) names: Vec<String>,
    dialect: Dialect,
    pub(super) numbering: Numbering,
    pub(super) reigns: Reigns,
    pub(super) shadows: Vec<Shadow>,
    pub(super) commits: Commits,
    sent: BTreeMap<u64, Sent>,
    /// The number of events before the current one.
    pub(super) now: usize,
    pub(super) found: Vec<Finding>,
    /// These rules raise no finding.
    pub(crate) ignored: BTreeSet<Rule>,
    /// Whether the commit index in a message is left unread, because the program may count it in a way of its own.
    pub(crate) ignores_commit_index: bool,
    /// How often each rule has judged a message.
    pub(crate) judged: BTreeMap<Rule, u64>,
    /// The kinds of requests that were recognised, and those of which a positive answer was.
    pub(crate) asked: BTreeSet<Kind>,
    pub(crate) granted: BTreeSet<Kind>,
    /// Messages that were not understood and may belong to Raft: the ID of the last one of each `type`, by the kind of
    /// request that it answers.
    pub(crate) unknown: BTreeMap<(Kind, String), u64>,
    /// The types of the requests for votes. If there are two, one is a pre-vote that was not recognised.
    pub(crate) vote_types: BTreeSet<String>,
    /// Whether an unknown message had entries, so that nothing is certain about any log.
    pub(crate) are_logs_unknown: bool,
}

impl Referee {
    pub(crate) fn new(names: &[String], dialect: Dialect) -> Referee {
        Referee {
            names: names.to_vec(),
            dialect,
            numbering: Numbering::default(),
            reigns: Reigns::default(),
            shadows: names.iter().map(|_| Shadow::new()).collect(),
            commits: Commits::new(),
            sent: BTreeMap::new(),
            now: 0,
            found: Vec::new(),
            ignored: BTreeSet::new(),
            ignores_commit_index: false,
            judged: BTreeMap::new(),
            asked: BTreeSet::new(),
            granted: BTreeSet::new(),
            unknown: BTreeMap::new(),
            vote_types: BTreeSet::new(),
            are_logs_unknown: false,
        }
    }

    /// Takes the next event of the run, and returns the first rule that it breaks.
    pub(crate) fn observe(&mut self, event: &Event) -> Option<Finding> {
        match &event.what {
            Happening::Send { id, from, to, body } => match (self.node(from), self.node(to)) {
                (Some(from), Some(to)) => self.send(*id, from, to, body),
                (Some(node), None) => self.answer_client(*id, node, to, body),
                (None, _) => self.commits.note_request(*id, from, body, self.now),
            },
            Happening::Deliver { id } => self.deliver(*id),
            Happening::Crash { node } => {
                if let Some(node) = self.node(node) {
                    self.shadows[node].crash(node, &self.reigns);
                }
            }
            Happening::Restart { node } => {
                if let Some(node) = self.node(node) {
                    self.shadows[node].is_down = false;
                }
            }
            Happening::Lose { .. } | Happening::Partition { .. } => {}
        }
        self.now += 1;
        self.found.drain(..).next()
    }

    /// What a message between two nodes is.
    pub(crate) fn meaning(&self, id: u64) -> Meaning {
        self.sent.get(&id).map(|sent| sent.meaning).unwrap_or_default()
    }

    /// Whether this body is a request of Raft. The referee does not remember it.
    pub(crate) fn is_request(&self, body: &Value) -> bool {
        !matches!(Message::read(body, &self.dialect), Message::Answer { .. } | Message::Other { .. })
    }

    /// The node that led last, and its term.
    pub(crate) fn leader(&self) -> Option<(usize, i64)> {
        self.reigns.0.iter().rfind(|(_, reign)| reign.is_shown).map(|(term, reign)| (reign.leader, *term))
    }

    /// The node's term is at least this.
    pub(crate) fn term_of(&self, node: usize) -> i64 {
        self.shadows[node].term.value
    }

    /// Whether a node began with the log of an earlier run.
    pub(crate) fn began_with_entries(&self) -> bool {
        self.numbering.began_with_entries()
    }

    pub(crate) fn node(&self, name: &str) -> Option<usize> {
        self.names.iter().position(|known| known == name)
    }

    fn send(&mut self, id: u64, from: usize, to: usize, body: &Value) {
        let mut sent = Sent { from, to, meaning: Meaning::default(), request: None, grants: Vec::new(), stored: None };
        let msg_id = body.get("msg_id").cloned();
        let request = |term, asks| Some(Request { id, from, msg_id, term, asks });
        match Message::read(body, &self.dialect) {
            Message::Vote { term, is_pre: true, .. } => sent.request = request(term, Asks::PreVote),
            Message::Vote { term, last_index, last_term, .. } => {
                let last = self.numbering.last_entry(term, last_index, last_term);
                self.vote_types.insert(excerpt(body["type"].as_str().unwrap_or_default()).into_owned());
                self.campaign(id, from, term, last);
                sent.request = request(term, Asks::Vote { last });
            }
            Message::Append(append) => {
                let slice = self.numbering.slice(&append);
                self.lead(id, from, append.term);
                if let Some(slice) = &slice {
                    self.show_log(id, from, append.term, slice);
                    self.announce_commit(id, from, append.term, slice.commit);
                }
                sent.request = request(append.term, Asks::Append { slice });
            }
            Message::Snapshot { term } => sent.request = request(term, Asks::Snapshot),
            Message::Answer { .. } if self.answers_unknown(body) => {}
            Message::Answer { term, is_yes, is_vote, matched } => {
                let requests = self.take_answered(from, to, body, is_vote, term.filter(|_| is_yes == Some(true)));
                self.answer(id, &mut sent, &requests, is_yes == Some(true), term, matched);
                if requests.is_empty() && is_vote && is_yes == Some(true) {
                    // Its request may have been answered before, or forgotten among too many others.
                    sent.grants = vec![(self.term_of(to), id)];
                }
                // Until a positive answer is recognised, one without a verdict may be that under another name.
                if is_yes.is_none() && !self.granted.contains(&sent.meaning.kind) {
                    self.note_unknown(id, sent.meaning.kind, body);
                }
            }
            Message::Other { term, has_entries } => {
                sent.meaning.term = term.unwrap_or(i64::MIN);
                self.are_logs_unknown |= term.is_some() && has_entries;
                const FORWARDED: [&str; 5] = ["read", "read_ok", "write", "write_ok", "error"];
                if !FORWARDED.iter().any(|name| body["type"] == *name) {
                    self.note_unknown(id, Kind::Other, body);
                }
            }
        }
        if let Some(request) = &sent.request {
            sent.meaning = request.meaning();
            self.asked.insert(request.kind());
        } else if !matches!(sent.meaning.kind, Kind::Vote | Kind::PreVote) {
            sent.stored = self.stored_for(from, to);
        }
        self.sent.insert(id, sent);
    }

    /// Whether the type of an answer extends that of a message which was not understood, as `ping_ok` does.
    fn answers_unknown(&self, body: &Value) -> bool {
        let name = body["type"].as_str().unwrap_or_default();
        let extends = |other: &String| !other.is_empty() && name.len() > other.len() && name.starts_with(other);
        self.unknown.keys().any(|(kind, other)| *kind == Kind::Other && extends(other))
    }

    fn note_unknown(&mut self, id: u64, answers: Kind, body: &Value) {
        const MAX_TYPES: usize = 16;
        let name = (answers, excerpt(body["type"].as_str().unwrap_or_default()).into_owned());
        if self.unknown.len() < MAX_TYPES || self.unknown.contains_key(&name) {
            self.unknown.insert(name, id);
        }
    }

    /// `requests` are those of which it answers one.
    fn answer(
        &mut self,
        id: u64,
        sent: &mut Sent,
        requests: &[Pending],
        is_yes: bool,
        term: Option<i64>,
        matched: Option<i64>,
    ) {
        let (node, Some(oldest)) = (sent.from, requests.first()) else { return };
        let possible = || requests.iter().map(|pending| &pending.request).chain(&oldest.doubles);
        sent.meaning = Meaning { answers: Some((oldest.request.id, is_yes)), ..oldest.request.meaning() };
        if is_yes {
            self.granted.insert(oldest.request.kind());
            self.unknown.retain(|(kind, _), _| *kind != oldest.request.kind());
            let votes = possible().filter(|request| request.kind() == Kind::Vote);
            sent.grants = votes.map(|request| (request.term, request.id)).collect();
        }
        // A repeated request is as good as its first copy.
        let is_certain = possible().all(|request| request.id == oldest.request.id);
        match &oldest.request.asks {
            Asks::Vote { last } if is_yes && is_certain => self.grant_vote(id, node, oldest, *last),
            Asks::Append { slice } if is_yes && is_certain => {
                // A follower that answers before its disk has caught up says how far that has got.
                let matched = matched.map_or(i64::MAX, |index| index - self.numbering.own_index(0));
                sent.meaning.end = sent.meaning.end.min(matched);
                self.accept(id, node, oldest, slice.as_ref(), matched);
            }
            // The other copy may be the one that is accepted.
            Asks::Append { .. } if is_yes || requests.len() > 1 || !is_certain => self.may_have_accepted(node, oldest),
            // In Figure 13 the answer has no verdict.
            Asks::Snapshot => self.may_have_accepted(node, oldest),
            _ => {}
        }
        // Some refusals only repeat the term of the request.
        if let Some(term) = term.filter(|term| !is_yes && possible().all(|request| *term > request.term)) {
            self.shadows[node].term.raise(term, &[id]);
        }
    }

    fn deliver(&mut self, id: u64) {
        let Some(sent) = self.sent.get(&id) else { return };
        let from = sent.from;
        let to = sent.to;
        let request = sent.request.clone();
        let stored = sent.stored;
        let grants = sent.grants.iter().map(|(term, asked)| Grant { term: *term, voter: from, by: [*asked, id] });
        grants.collect::<Vec<_>>().into_iter().for_each(|grant| self.count_vote(to, grant));
        if let Some((term, index)) = stored {
            self.learn_stored(id, term, from, index);
        }
        if let Some(request) = request {
            self.receive(to, request);
        }
    }

    fn receive(&mut self, node: usize, request: Request) {
        let shadow = &mut self.shadows[node];
        let reigns = &self.reigns;
        match request.asks {
            // A follower may delete whatever its new leader lacks, also before it answers.
            Asks::Append { .. } if request.term >= shadow.term.value => {
                shadow.keep_at_most(Position::all_of(request.term), reigns);
            }
            Asks::Snapshot => shadow.keep_at_most(Position::START, reigns),
            _ => {}
        }
        let campaign = shadow.campaigns.get(&request.term).filter(|campaign| !campaign.is_before_crash);
        let term = shadow.term.clone();
        let kept = shadow.kept.clone();
        let own_campaign = campaign.map(|own| own.id);
        // A request cannot bring its own previous entry, but it can bring that of another pending one.
        let may_match = request.previous().is_none_or(|prev| shadow.may_have(prev, reigns));
        if let Some(offered) = request.offered() {
            shadow.heard_term = shadow.heard_term.max(request.term);
            let brings = |prev| reigns.has(offered, prev) != Some(false);
            for earlier in &mut shadow.pending {
                earlier.may_match |= earlier.request.previous().is_some_and(brings);
            }
        }
        shadow.pending.push(Pending { request, term, kept, may_match, own_campaign, doubles: Vec::new() });
        if shadow.pending.len() > MAX_PENDING {
            let oldest = shadow.pending.remove(0);
            self.may_have_accepted(node, &oldest);
        }
    }

    /// Counts that a rule is applied, and says whether it may accuse.
    pub(super) fn applies(&mut self, rule: Rule) -> bool {
        let applies = !(self.ignored.contains(&rule) || self.are_logs_unknown && rule.reads_indexes());
        if applies {
            *self.judged.entry(rule).or_default() += 1;
        }
        applies
    }

    pub(super) fn accuse(&mut self, node: usize, finding: Finding) {
        self.found.push(Finding { node: Some(self.names[node].clone()), event: self.now, ..finding });
    }

    pub(super) fn majority(&self) -> usize {
        self.names.len() / 2 + 1
    }

    /// An entry in words, with the index that the program's AppendEntries give it.
    pub(super) fn entry_text(&self, entry: Position) -> String {
        format!("entry {} of term {}", self.numbering.own_index(entry.index), entry.term)
    }

    /// "a log that ends with entry 3 of term 2"
    pub(super) fn log_text(&self, log: Position) -> String {
        if log == Position::START {
            "an empty log".to_string()
        } else {
            let own = self.numbering.own_last_index(log.index).map(|index| format!(" (lastLogIndex {index})"));
            format!("a log that ends with {}{}", self.entry_text(log), own.unwrap_or_default())
        }
    }
}
