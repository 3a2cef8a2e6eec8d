//! What clients rely on: the cluster applies each request once, even if it is in the log several times (dissertation
//! §6.3).

use super::parts::APPLIED;
use super::{ExecutedRequest, InvariantState};
use crate::protocol::{CheckResult, Evidence, Invariant, NodeChange, fact, violation};
use crate::raft::{Applied, Content, Note, Raft};
use crate::types::{ClientId, LogIndex};

/// No request is applied twice.
pub(super) const EXACTLY_ONCE: Invariant<Raft> = Invariant {
    name: "exactly-once",
    sentence: "A request is applied once, even if it is in the log several times.",
    section: "dissertation §6.3",
    depends_on: APPLIED,
    check,
};

/// Calls `each` for every request that the node has executed in this step: entry, client, and number of the request.
fn for_each_executed(change: &NodeChange<'_, Raft>, each: &mut dyn FnMut(LogIndex, ClientId, u64)) {
    change.context.notes(change.node, &mut |note| {
        let Note::Applied { index, request, applied: Applied::Executed(_) } = note else { return };
        let Some((client, seq)) = request.origin else { return };
        each(*index, client, seq);
    });
}

/// Whether the request in this entry must be applied only once. This is not guaranteed while the option `sessions` is
/// off.
fn has_session(change: &NodeChange<'_, Raft>, node: &Raft, index: LogIndex) -> bool {
    match node.log.get(index).map(|entry| &entry.content) {
        Some(Content::Command { session, .. }) => {
            session.is_some() || change.context.config().applies_duplicates_by_bug()
        }
        // The same step has moved the entry into a snapshot, so it is unknown.
        _ => !change.context.any_config(&|config| !config.sessions),
    }
}

/// A client sends one request after another. So an entry that is executed after the client's last one must have a
/// higher request number.
fn check(past: &InvariantState, change: &NodeChange<'_, Raft>) -> CheckResult {
    let Some(node) = change.state().filter(|node| past.last_seen(node).applied != node.applied) else { return Ok(()) };
    // A copy, because one step can execute several requests of the same client.
    let mut latest = past.executed;
    let mut found = Ok(());
    for_each_executed(change, &mut |index, client, seq| {
        let ExecutedRequest { index: last_index, seq: last_seq } = latest[client.index()];
        // Usually another node has executed this entry before.
        if index <= last_index || !has_session(change, node, index) {
            return;
        }
        if seq <= last_seq && found.is_ok() {
            let id = node.id;
            let why = Evidence::new(violation!(
                "applied-twice"(node = id, client, request = seq, index, last_request = last_seq, last_index),
                "{node} applies request {request} of {client} at entry {index}, but request {last_request} was applied \
                 at entry {last_index}"
            ));
            let request_fact = |seq: u64| fact!("request"(seq, client), "request {seq} of {client}");
            let why = why.has(id, index.0, request_fact(seq));
            found = Err(why.has(id, last_index.0, request_fact(last_seq)).report(change));
        }
        latest[client.index()] = ExecutedRequest { index, seq };
    });
    found
}

/// Remembers the latest executed request of each client.
pub(super) fn remember(past: &mut InvariantState, change: &NodeChange<'_, Raft>, node: &Raft) {
    if past.last_seen(node).applied == node.applied {
        return;
    }
    for_each_executed(change, &mut |index, client, seq| {
        let last = &mut past.executed[client.index()];
        if index < last.index {
            return;
        }
        if has_session(change, node, index) {
            *last = (*last).max(ExecutedRequest { index, seq });
        } else {
            past.has_request_without_session = true;
        }
    });
}

#[cfg(test)]
mod tests {
    use super::super::tests::{TestContext, follower};
    use super::*;
    use crate::kv::{Command, Request};
    use crate::types::NodeId;

    /// Whether the invariant holds in the last step, if each step executes these requests of one client: entry and
    /// number of the request.
    fn holds(steps: &[&[(u64, u64)]]) -> bool {
        let mut past = InvariantState::default();
        let mut last = true;
        // The applied index must grow with each step, otherwise the check has nothing to do.
        for (applied, step) in (1..).zip(steps) {
            let nodes = [follower(1, 1, &[1, 1, 1, 1], applied)];
            let mut context = TestContext::of(&nodes);
            context.notes = step.iter().map(|(index, seq)| executes(*index, *seq)).collect();
            let change = NodeChange::new(NodeId(1), &nodes, &context);
            last = check(&past, &change).is_ok();
            past.remember(&change);
        }
        last
    }

    fn executes(index: u64, seq: u64) -> Note {
        let command = Command::Put { key: "a".into(), value: "1".into() };
        let request = Request::new(ClientId(1), seq, command);
        Note::Applied { index: LogIndex(index), request, applied: Applied::Executed(Ok(None)) }
    }

    #[test]
    fn a_request_that_is_executed_at_two_entries_breaks_exactly_once() {
        assert!(!holds(&[&[(5, 1)], &[(6, 1)]]));
        assert!(!holds(&[&[(5, 1), (6, 1)]]), "in one step");
        assert!(!holds(&[&[(5, 1), (6, 2)], &[(7, 1)]]), "after another request");
        assert!(holds(&[&[(5, 1)], &[(5, 1)], &[(6, 2)]]), "two nodes execute the same entry");
    }
}
