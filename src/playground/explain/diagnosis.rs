//! The result of diagnosing a question: the facts about it, and the account of its subject.
//!
//! The account is the main part of an answer, which says what has happened and how it came about. The facts become the
//! details. Both ignore a finding that they have already, so a caller need not know what was added before.

use super::finding::Finding;
use super::request_log::Stamp;
use super::run::Run;
use super::step_record::StepIndex;
use super::subject::Situation;
use crate::protocol::{Claims, Point};

/// An account that has nothing but facts begins with at most so many of them.
const MAX_LEADING_FACTS: usize = 5;

pub(crate) struct Diagnosis {
    pub facts: Facts,
    pub account: Account,
}

/// What is true at the moment of the question, in the order in which one fact follows from another. Those that the
/// account does not include become the details of the answer.
#[derive(Default)]
pub(crate) struct Facts {
    pub list: Vec<Finding>,
    /// The steps that they are about.
    pub steps: Vec<StepIndex>,
}

/// The first fact that matches the first of these patterns of [`Finding`], or else the second, and so on.
macro_rules! first_fact {
    ($facts:expr, $($pattern:pat),+) => {{
        use $crate::playground::explain::Finding::*;
        $facts.first_matching(&[$(|fact| matches!(fact, $pattern)),+])
    }};
}
pub(super) use first_fact;

impl Facts {
    /// Adds a fact unless it is known already. Takes a finding, or an `Option` of one.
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

    pub(super) fn cite(&mut self, steps: impl IntoIterator<Item = StepIndex>) {
        self.steps.extend(steps);
    }

    /// See [`first_fact!`].
    pub(super) fn first_matching(&self, patterns: &[fn(&Finding) -> bool]) -> Option<Finding> {
        patterns.iter().find_map(|matches| self.list.iter().find(|fact| matches(fact))).cloned()
    }

    /// What the protocol has stated about this point, if anything.
    pub(super) fn statement(&self, point: Point) -> Option<Finding> {
        self.first_statement(&[point])
    }

    /// What the protocol has stated about the first of these points that it makes.
    pub(super) fn first_statement(&self, points: &[Point]) -> Option<Finding> {
        points.iter().find_map(|point| self.list.iter().find(|fact| fact.makes_point(*point))).cloned()
    }

    pub(super) fn has_statement(&self, point: Point) -> bool {
        self.list.iter().any(|fact| fact.makes_point(point))
    }

    /// The most basic reason why a node does not hear from others.
    pub(super) fn first_obstacle(&self) -> Option<Finding> {
        first_fact!(self, Down(_), Paused(_), CutOff { .. }, CannotHear { .. }, CannotSend { .. })
    }

    /// Whether a commit waits only for an entry of the leader's own term.
    pub(super) fn awaits_own_term_entry(&self) -> bool {
        self.has_statement(Point::EarlierTerm) && !self.has_statement(Point::CopiesMissing)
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
    /// The steps that matter. If there are too many, the first ones are listed.
    pub steps: Vec<StepIndex>,
    /// The steps in which the user has cost a leader its role. The record shows that these are causes, but an
    /// experiment may not: in a replay without the other causes, they can hit a follower, or a leader that is already
    /// useless.
    pub leader_faults: Vec<StepIndex>,
    /// Whether to keep a fact that only describes a fault which is named as a cause anyway.
    pub repeats_causes: bool,
}

impl Account {
    /// An account that only states its subject so far, in the `headline`.
    pub(super) fn new(situation: Situation, began: Stamp, headline: Finding) -> Account {
        Account {
            situation,
            began,
            opening: vec![headline],
            leading_facts: Vec::new(),
            mechanism: Vec::new(),
            details: Vec::new(),
            steps: Vec::new(),
            leader_faults: Vec::new(),
            repeats_causes: false,
        }
    }

    /// An account whose subject began with a step, which it cites. `None` stands for a step that is older than the
    /// record.
    pub(super) fn since_step(
        run: &Run<'_>,
        step: Option<StepIndex>,
        situation: Situation,
        headline: Finding,
    ) -> Account {
        Account { steps: step.into_iter().collect(), ..Account::new(situation, run.record.stamp(step), headline) }
    }

    /// An account that only repeats the first facts, of which there must be at least one. Its subject has this `kind`,
    /// and begins with the latest step that the facts cite.
    pub(super) fn from_facts(run: &Run<'_>, kind: &'static str, facts: &Facts) -> Account {
        let began = run.record.stamp(facts.steps.iter().copied().max());
        let mut account = Account::new(Situation::Ordinary(kind), began, facts.list[0].clone());
        account.leading_facts = facts.list[1..facts.list.len().min(MAX_LEADING_FACTS)].to_vec();
        account.steps = run.record.with_triggers(&facts.steps);
        account
    }

    /// Adds to the mechanism, unless the finding repeats an earlier one. Takes a finding, or an `Option` of one, such
    /// as a rule that the protocol may lack.
    pub(super) fn add(&mut self, finding: impl Into<Option<Finding>>) {
        if let Some(finding) = finding.into()
            && !self.opening.iter().chain(&self.mechanism).any(|earlier| finding.repeats(earlier))
        {
            self.mechanism.push(finding);
        }
    }

    /// Also cites the step that the finding is about.
    pub(super) fn add_and_cite(&mut self, step: StepIndex, finding: impl Into<Option<Finding>>) {
        self.add(finding);
        self.steps.push(step);
    }

    pub(super) fn add_all(&mut self, findings: Vec<Finding>) {
        for finding in findings {
            self.add(finding);
        }
    }

    /// Proposes steps for the chain of events that is listed below the answer.
    pub(super) fn cite(&mut self, steps: impl IntoIterator<Item = StepIndex>) {
        self.steps.extend(steps);
    }
}

impl Diagnosis {
    /// Without an account of its own, an answer is about the state that its facts describe.
    pub(super) fn new(run: &Run<'_>, account: Option<Account>, facts: Facts) -> Diagnosis {
        let account = account.unwrap_or_else(|| Account::from_facts(run, "state", &facts));
        Diagnosis { facts, account }
    }
}
