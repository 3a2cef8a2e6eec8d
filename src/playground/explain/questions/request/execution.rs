//! Notes which node has executed a request, in which slot, and what explains its outcome.

use crate::check::LINEARIZABILITY;
use crate::kv::{Command, KvError, outcome_text};
use crate::playground::explain::finding::StoreRule;
use crate::playground::explain::mechanisms::{cite, faults, serving};
use crate::playground::explain::{Facts, Finding, RequestName, Run, StepIndex, kind};
use crate::playground::timeline::EventData;
use crate::protocol::Topic;
use crate::protocol::view::AppliedRequest;
use crate::types::NodeId;

/// A node has applied or answered a request in a step.
#[derive(Clone, Copy)]
struct NodeExecution<'a> {
    step: StepIndex,
    node: NodeId,
    applied: &'a AppliedRequest,
}

impl NodeExecution<'_> {
    fn is_of(&self, request: RequestName) -> bool {
        self.applied.request.origin == Some(request.origin())
    }
}

/// What all nodes have executed up to and including the step `last`, in order.
fn executions_up_to<'a>(
    run: &Run<'a>,
    last: StepIndex,
) -> impl DoubleEndedIterator<Item = NodeExecution<'a>> + use<'a> {
    run.record.steps[..=last].iter().enumerate().flat_map(|(step, record)| {
        record.applied.iter().map(move |(node, applied)| NodeExecution { step, node: *node, applied })
    })
}

/// Notes that a request was carried out before its session expired, and what became of that answer.
pub(super) fn note_forgotten_outcome(run: &Run<'_>, facts: &mut Facts, request: RequestName) {
    let Some(first) = run.record.first_execution(Some(request.origin())) else {
        return cite::note_unrecorded(run, facts);
    };
    let Some(outcome) = first.applied.outcome.clone() else { return };
    facts.add(Finding::OutcomeForgotten { request, slot: first.applied.slot, outcome });
    note_lost_answer(run, facts, request, first.step);
}

/// Notes if the answer that a node sent to the client in the step `index` was lost.
fn note_lost_answer(run: &Run<'_>, facts: &mut Facts, request: RequestName, index: StepIndex) {
    facts.cite([index]);
    if let Some(answer) = run.step(index).sent.iter().find(|message| message.id.to == request.client.into()) {
        faults::note_loss(run, facts, answer.id);
    }
}

/// Notes where the answer came from that reached the client in the step `arrival`.
pub(super) fn note_execution(run: &Run<'_>, facts: &mut Facts, request: RequestName, arrival: StepIndex) {
    let Some(execution) = find_answering_execution(run, request, arrival) else { return };
    let NodeExecution { step: index, node, applied } = execution;
    let slot = applied.slot;
    let at = run.step(index).at;
    if applied.in_log {
        facts.add(Finding::Applied { request, node, slot, at });
    } else {
        facts.add(Finding::ReadFromStore { request, node, slot, at });
        facts.add(serving::find_lease_read(run, index));
    }
    if breaks_guarantee(run, index, arrival) {
        facts.add(Finding::AnswerBrokeGuarantee(request));
    }

    // A read from the store has no slot of its own.
    if applied.in_log {
        note_other_executions(run, facts, request, execution);
    }
    facts.cite([index]);
    facts.cite(run.record.commit_step(slot));
    if run.assumptions_hold() {
        note_earlier_command(run, facts, applied);
    }
}

/// The execution whose outcome reached the client in the step `arrival`. A request that was sent again can have been
/// executed several times, with different outcomes.
fn find_answering_execution<'a>(run: &Run<'a>, request: RequestName, arrival: StepIndex) -> Option<NodeExecution<'a>> {
    let answer = run.step(arrival).event(kind!(RequestAnswered))?;
    let EventData::RequestAnswered { outcome } = &answer.data else { return None };
    let sender = run.step(arrival).sender()?;
    executions_up_to(run, run.record.sending_step(arrival)?).rfind(|execution| {
        let has_outcome = execution.applied.outcome.as_ref().is_some_and(|result| outcome_text(result) == *outcome);
        execution.node == sender && execution.is_of(request) && has_outcome
    })
}

/// Notes if a request was also applied in an earlier slot than that of its `answer`. It has then run twice, unless the
/// node that answered has another entry there: in that case the logs differ, and each node has applied it once.
fn note_other_executions(
    run: &Run<'_>,
    facts: &mut Facts,
    request: RequestName,
    answer: NodeExecution<'_>,
) -> Option<()> {
    let again = answer.applied.slot;
    let from_log = || executions_up_to(run, answer.step).filter(|execution| execution.applied.in_log);
    let earlier_ones =
        || from_log().filter(|it| it.is_of(request) && it.applied.slot < again && it.applied.outcome.is_some());
    let is_in_answering_store = |earlier: &NodeExecution<'_>| {
        let in_that_slot = || from_log().filter(|execution| execution.applied.slot == earlier.applied.slot);
        match in_that_slot().rfind(|execution| execution.node == answer.node) {
            Some(own) => own.is_of(request),
            // The node has got that slot in a snapshot.
            None => in_that_slot().all(|execution| execution.is_of(request)),
        }
    };

    let Some(first) = earlier_ones().find(is_in_answering_store) else {
        let misplaced = earlier_ones().find(|execution| execution.node != answer.node)?;
        facts.add(cite::main_quotes(run, misplaced.step, Some(misplaced.node.into())).pop());
        facts.cite([misplaced.step]);
        faults::note_broken_assumptions(run, facts);
        return Some(());
    };
    let outcome = first.applied.outcome.clone()?;
    let command = first.applied.request.command.clone();
    facts.add(Finding::AppliedTwice { request, command, outcome, slot: first.applied.slot, again });
    note_lost_answer(run, facts, request, first.step);
    facts.add_statements(run.source.claims(Topic::Repeated));
    Some(())
}

/// Whether an answer broke a guarantee about answers: when a node gave it in the step `given`, or when it reached the
/// client in the step `arrived`.
fn breaks_guarantee(run: &Run<'_>, given: StepIndex, arrived: StepIndex) -> bool {
    let Some(broken) = &run.view.violation else { return false };
    match broken.invariant {
        LINEARIZABILITY => run.step(arrived).number == broken.steps,
        // If the step carried out several requests, any of them may have broken it.
        "fresh-reads" | "exactly-once" => run.step(given).number == broken.steps && run.step(given).applied.len() == 1,
        _ => false,
    }
}

/// Notes the last earlier change of the same key, if that explains the outcome of a request: the value of a get, or an
/// error because the key exists or is missing.
fn note_earlier_command(run: &Run<'_>, facts: &mut Facts, applied: &AppliedRequest) {
    let Some(key) = applied.request.command.key() else { return };
    let rule = match (&applied.request.command, &applied.outcome) {
        (_, Some(Err(KvError::KeyExists(_)))) => StoreRule::NoOverwrite,
        (_, Some(Err(KvError::KeyNotFound(_)))) => StoreRule::NoValue,
        (Command::Get { .. }, Some(Ok(_))) => StoreRule::LastValue,
        _ => return,
    };
    let changes_key = |earlier: &AppliedRequest| {
        earlier.request.command.key() == Some(key)
            && matches!(earlier.outcome, Some(Ok(_)))
            && !matches!(earlier.request.command, Command::Get { .. })
    };
    // A read from the store has no slot of its own: its `slot` is the last one that the store included.
    let before = if applied.in_log { applied.slot } else { applied.slot + 1 };
    // Older slots are in the record only if a node applied them again, so they may have gaps.
    let recorded_slots = run.record.committed_before + 1..before;
    let key = key.to_string();
    let mut executions = run.record.executions();
    match executions.rfind(|earlier| recorded_slots.contains(&earlier.applied.slot) && changes_key(&earlier.applied)) {
        Some(earlier) => {
            let command = earlier.applied.request.command.clone();
            let own = earlier.applied.request.origin == applied.request.origin;
            facts.add(Finding::LastChange { key, before, slot: earlier.applied.slot, command, own, rule });
            facts.cite([earlier.step]);
        }
        None if run.record.committed_before == 0 => facts.add(Finding::NoChange { key, before, rule }),
        None => cite::note_unrecorded(run, facts),
    }
}
