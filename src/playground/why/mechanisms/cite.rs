//! Quotes the event list, and states the general rules of the protocol as far as a run follows them.

use std::ops::Range;

use crate::playground::why::event::Rule;
use crate::playground::why::{Account, Facts, Finding, Run};
use crate::protocol::{Claims, Mechanism, StatedRule, Topic};
use crate::types::Process;

/// The most important lines of an event, without those about other processes than `of`.
pub(crate) fn main_quotes(run: &Run<'_>, index: usize, of: Option<Process>) -> Vec<Finding> {
    let event = run.event(index);
    event.main_lines(of).map(|line| Finding::quote(event, line)).collect()
}

pub(crate) fn note_event(run: &Run<'_>, facts: &mut Facts, index: usize, of: Option<Process>) {
    facts.add_all(main_quotes(run, index, of));
    facts.cite([index]);
}

/// Notes that the cause of the last fact is not among the recorded events, if there were earlier ones.
pub(crate) fn note_unrecorded(run: &Run<'_>, facts: &mut Facts) {
    if !run.record.is_complete {
        facts.add(run.record.events.first().map(|first| Finding::Unexamined { before: first.at }));
    }
}

/// Quotes the most important line of an event, and cites it.
pub(crate) fn tell_event(run: &Run<'_>, account: &mut Account, index: usize) {
    account.tell_of(index, main_quotes(run, index, None).into_iter().next());
}

/// Quotes the last line of a kind in these events, and cites its event.
pub(crate) fn tell_last_line(run: &Run<'_>, account: &mut Account, kind: &str, during: Range<usize>) -> Option<()> {
    let (index, line) = run.record.last_line(kind, during)?;
    account.tell_of(index, Finding::quote(run.event(index), line));
    Some(())
}

// ---------------------------------------------------------------------------------------------------- rules

/// The protocol's rule for a mechanism, unless it has none, or an option of this run may break it.
pub(crate) fn rule_for(run: &Run<'_>, mechanism: Mechanism) -> Option<Finding> {
    let is_unsafe = run.breaches().iter().any(|breach| matches!(breach, Finding::UnsafeOption { .. }));
    if is_unsafe && !holds_in_unsafe_runs(mechanism) {
        return None;
    }
    let own = run.source.claims(Topic::Rule(mechanism)).list.pop();
    let (point, statement) =
        own.or_else(|| Claims::of_rule(mechanism, run.words.protocol, common_rule(mechanism)).list.pop())?;
    Some(Finding::Stated(point, statement))
}

/// Tells the first of these rules that [holds](rule_for).
pub(crate) fn tell_rule(run: &Run<'_>, account: &mut Account, mechanisms: &[Mechanism]) {
    account.tell(mechanisms.iter().find_map(|mechanism| rule_for(run, *mechanism)));
}

/// Notes a rule that a node has followed in an event, if this run follows the protocol.
pub(crate) fn note_rule(run: &Run<'_>, facts: &mut Facts, rule: Rule) {
    if run.assumptions_hold() {
        facts.add(Finding::RuleOfEvent(rule));
    }
}

pub(crate) fn note_rules_of_event(run: &Run<'_>, facts: &mut Facts, index: usize) {
    for rule in run.event(index).main_rules() {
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
