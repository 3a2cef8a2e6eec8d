//! Quotes the event list, and states the general rules of the protocol as far as a run follows them.

use std::ops::Range;

use crate::playground::explain::step_record::Rule;
use crate::playground::explain::{Account, EventKind, Facts, Finding, Run, StepIndex};
use crate::protocol::{Claims, Mechanism, StatedRule, Topic};
use crate::types::Process;

/// The most important events of a step, without those about other processes than `of`.
pub(crate) fn main_quotes(run: &Run<'_>, index: StepIndex, of: Option<Process>) -> Vec<Finding> {
    let step = run.step(index);
    step.main_events(of).map(|event| Finding::quote(step, event)).collect()
}

/// Quotes the most important events of a step as facts, and cites the step.
pub(crate) fn note_events(run: &Run<'_>, facts: &mut Facts, index: StepIndex) {
    facts.add_all(main_quotes(run, index, None));
    facts.cite([index]);
}

/// Like [`note_events`], but without the events at other processes than this one.
pub(crate) fn note_events_at(run: &Run<'_>, facts: &mut Facts, index: StepIndex, process: Process) {
    facts.add_all(main_quotes(run, index, Some(process)));
    facts.cite([index]);
}

/// Notes that the cause of the last fact is not among the recorded steps, if there were earlier ones.
pub(crate) fn note_unrecorded(run: &Run<'_>, facts: &mut Facts) {
    if !run.record.is_complete {
        facts.add(run.record.steps.first().map(|first| Finding::Unexamined { before: first.at }));
    }
}

/// Quotes the most important event of a step, and cites it.
pub(crate) fn quote_step(run: &Run<'_>, account: &mut Account, index: StepIndex) {
    account.add_and_cite(index, main_quotes(run, index, None).into_iter().next());
}

/// Adds the last event of a kind in these steps to an account, and cites its step. `None` if there is no such event.
pub(crate) fn quote_last_event(
    run: &Run<'_>,
    account: &mut Account,
    kind: EventKind,
    during: Range<StepIndex>,
) -> Option<()> {
    let (index, event) = run.record.last_event(kind, during)?;
    account.add_and_cite(index, Finding::quote(run.step(index), event));
    Some(())
}

// ---------------------------------------------------------------------------------------------------- rules

/// The protocol's rule for a mechanism, unless it has none, or an option of this run may break it.
pub(crate) fn rule_for(run: &Run<'_>, mechanism: Mechanism) -> Option<Finding> {
    let is_unsafe =
        run.broken_assumptions().iter().any(|assumption| matches!(assumption, Finding::UnsafeOption { .. }));
    if is_unsafe && !holds_in_unsafe_runs(mechanism) {
        return None;
    }
    let protocol_rule = run.source.claims(Topic::Rule(mechanism)).list.pop();
    let fallback = || Claims::of_rule(mechanism, run.words.protocol, common_rule(mechanism)).list.pop();
    let (point, statement) = protocol_rule.or_else(fallback)?;
    Some(Finding::Stated(point, statement))
}

/// Adds the general rule for a mechanism to an account, if it [holds](rule_for).
pub(crate) fn add_rule(run: &Run<'_>, account: &mut Account, mechanism: Mechanism) {
    account.add(rule_for(run, mechanism));
}

/// Adds the first of these rules that [holds](rule_for).
pub(crate) fn add_first_rule(run: &Run<'_>, account: &mut Account, mechanisms: &[Mechanism]) {
    account.add(mechanisms.iter().find_map(|mechanism| rule_for(run, *mechanism)));
}

/// Notes a rule that a node has followed in a step, if this run follows the protocol.
pub(crate) fn note_rule(run: &Run<'_>, facts: &mut Facts, rule: Rule) {
    if run.assumptions_hold() {
        facts.add(Finding::RuleOfEvent(rule));
    }
}

pub(crate) fn note_rules_of_step(run: &Run<'_>, facts: &mut Facts, index: StepIndex) {
    for rule in run.step(index).main_rules() {
        note_rule(run, facts, *rule);
    }
}

/// The rules that hold for any protocol, because they are about clients and disks.
fn common_rule(mechanism: Mechanism) -> Option<StatedRule> {
    let text = match mechanism {
        Mechanism::Retry => "A client that gets no answer waits for its timeout, and then sends the request again.",
        Mechanism::Repetition => "A request that arrives twice runs twice, unless the servers recognize it.",
        Mechanism::StableStorage => "An acknowledged write is safe only as long as the disks keep their data.",
        _ => return None,
    };
    Some(StatedRule::new("", text))
}

/// Whether a rule promises no safety, so that it stays true with an injected bug or without a safety rule.
fn holds_in_unsafe_runs(mechanism: Mechanism) -> bool {
    matches!(mechanism, Mechanism::Retry | Mechanism::Repetition | Mechanism::LocalRead | Mechanism::Lease)
}
