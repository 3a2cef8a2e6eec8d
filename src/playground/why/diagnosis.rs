//! The result of diagnosing a question: the facts about it, and the account of its subject.
//!
//! Throughout this module tree, a function named `note_*` adds facts, and one named `tell_*` adds to an account. Both
//! do nothing if their finding does not apply. A finding is shown only once, so they need not know what was added
//! before.

use super::finding::Finding;
use super::request_log::Stamp;
use super::run::Run;
use super::subject::Situation;
use crate::protocol::{Claims, Point};

/// An account that has only facts to tell begins with at most so many of them.
const MAX_LEADING_FACTS: usize = 5;

pub(crate) struct Diagnosis {
    pub facts: Facts,
    pub account: Account,
}

/// What is true at the moment of the question, in the order in which one fact follows from another. Those that the
/// account does not tell become the details of the answer.
#[derive(Default)]
pub(crate) struct Facts {
    pub list: Vec<Finding>,
    /// The events that they are about.
    pub events: Vec<usize>,
}

/// The first fact that matches the first of these patterns of [`Finding`], or else the second, and so on.
macro_rules! find {
    ($facts:expr, $($pattern:pat),+) => {{
        use $crate::playground::why::Finding::*;
        $facts.first_matching(&[$(|fact| matches!(fact, $pattern)),+])
    }};
}
pub(super) use find;

impl Facts {
    /// Takes a finding, or an `Option` of one.
    pub(super) fn add(&mut self, fact: impl Into<Option<Finding>>) {
        if let Some(fact) = fact.into()
            && !self.list.iter().any(|known| known.is_same_fact(&fact))
        {
            self.list.push(fact);
        }
    }

    pub(super) fn add_all(&mut self, facts: Vec<Finding>) {
        for fact in facts {
            self.add(fact);
        }
    }

    pub(super) fn add_statements(&mut self, claims: Claims) {
        for (point, statement) in claims.list {
            self.add(Finding::Stated(point, statement));
        }
    }

    pub(super) fn cite(&mut self, events: impl IntoIterator<Item = usize>) {
        self.events.extend(events);
    }

    /// See [`find!`].
    pub(super) fn first_matching(&self, patterns: &[fn(&Finding) -> bool]) -> Option<Finding> {
        patterns.iter().find_map(|matches| self.list.iter().find(|fact| matches(fact))).cloned()
    }

    /// What the protocol has stated about the first of these points that it makes.
    pub(super) fn stated(&self, points: &[Point]) -> Option<Finding> {
        points.iter().find_map(|point| self.list.iter().find(|fact| fact.makes(*point))).cloned()
    }

    pub(super) fn states(&self, point: Point) -> bool {
        self.list.iter().any(|fact| fact.makes(point))
    }

    /// The most basic reason why a node does not hear from others.
    pub(super) fn obstacle(&self) -> Option<Finding> {
        find!(self, Down(_), Paused(_), CutOff { .. }, CannotHear { .. }, CannotSend { .. })
    }

    /// Whether a commit waits only for an entry of the leader's own term.
    pub(super) fn lack_own_entry(&self) -> bool {
        self.states(Point::EarlierTerm) && !self.states(Point::CopiesMissing)
    }
}

impl From<Claims> for Facts {
    fn from(claims: Claims) -> Facts {
        let mut facts = Facts::default();
        facts.add_statements(claims);
        facts
    }
}

/// The subject of an answer, and how it came about.
pub(crate) struct Account {
    pub situation: Situation,
    pub began: Stamp,
    /// States the subject. The causes follow right after it.
    pub opening: Vec<Finding>,
    /// Facts that come before the mechanism, as many as make a short answer.
    pub leading_facts: Vec<Finding>,
    /// In the order in which it happened.
    pub mechanism: Vec<Finding>,
    /// Follows the mechanism, but is never in the main part.
    pub details: Vec<Finding>,
    /// The events that matter. If there are too many, the first ones are listed.
    pub events: Vec<usize>,
    /// The events in which the user has cost a leader its role. The record shows that these are causes, but an
    /// experiment may not: in a replay without the other causes, they can hit a follower, or a leader that is already
    /// useless.
    pub leader_faults: Vec<usize>,
    /// Whether to keep a fact that only describes a fault which is named as a cause anyway.
    pub repeats_causes: bool,
}

impl Account {
    pub(super) fn new(situation: Situation, began: Stamp, headline: Finding) -> Account {
        Account {
            situation,
            began,
            opening: vec![headline],
            leading_facts: Vec::new(),
            mechanism: Vec::new(),
            details: Vec::new(),
            events: Vec::new(),
            leader_faults: Vec::new(),
            repeats_causes: false,
        }
    }

    /// For a subject that began with an event, which it cites. `None` stands for one that is older than the record.
    pub(super) fn since(run: &Run<'_>, event: Option<usize>, situation: Situation, headline: Finding) -> Account {
        Account { events: event.into_iter().collect(), ..Account::new(situation, run.record.stamp(event), headline) }
    }

    /// For a subject of this kind that needs no more than the first facts, of which there must be at least one.
    pub(super) fn of_facts(run: &Run<'_>, kind: &'static str, facts: &Facts) -> Account {
        let began = run.record.stamp(facts.events.iter().copied().max());
        let mut account = Account::new(Situation::Ordinary(kind), began, facts.list[0].clone());
        account.leading_facts = facts.list[1..facts.list.len().min(MAX_LEADING_FACTS)].to_vec();
        account.events = run.record.with_triggers(&facts.events);
        account
    }

    /// Adds to the mechanism. Takes a finding, or an `Option` of one, such as a rule that the protocol may lack.
    pub(super) fn tell(&mut self, finding: impl Into<Option<Finding>>) {
        if let Some(finding) = finding.into()
            && !self.opening.iter().chain(&self.mechanism).any(|told| finding.repeats(told))
        {
            self.mechanism.push(finding);
        }
    }

    /// Also cites the event that the finding is about.
    pub(super) fn tell_of(&mut self, event: usize, finding: impl Into<Option<Finding>>) {
        self.tell(finding);
        self.events.push(event);
    }

    pub(super) fn tell_all(&mut self, findings: Vec<Finding>) {
        for finding in findings {
            self.tell(finding);
        }
    }

    pub(super) fn cite(&mut self, events: impl IntoIterator<Item = usize>) {
        self.events.extend(events);
    }
}

impl Diagnosis {
    /// Without an account of its own, an answer is about the state that its facts describe.
    pub(super) fn new(run: &Run<'_>, account: Option<Account>, facts: Facts) -> Diagnosis {
        let account = account.unwrap_or_else(|| Account::of_facts(run, "state", &facts));
        Diagnosis { facts, account }
    }
}
