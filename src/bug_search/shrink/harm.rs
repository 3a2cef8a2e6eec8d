//! Whether a violation harms a client's write. `www/views/break-it/harm.js` names that write in the verdict.

use crate::bug_search::FailingRun;
use crate::bug_search::shrink::failing_run::ConfirmedFailure;
use crate::bug_search::shrink::to_scenario::{ShrinkProgress, shrunk_scenario};
use crate::playground::view::{NodeCard, View};
use crate::protocol::Claim;
use crate::protocol::view::LabelContent;
use crate::scenario::Run;
use crate::types::{NodeId, Process};

/// Whether the state of the cluster at a violation shows harm to a write.
type ShowsHarm = fn(&View, &[Claim]) -> bool;

/// `None` if the invariant is not about entries: two leaders of one term break it before anything is written.
fn harm_of(invariant: &str) -> Option<ShowsHarm> {
    match invariant {
        "leader-completeness" => Some(lacks_applied_write),
        "fresh-reads" => Some(read_misses_write),
        "log-matching" | "state-machine-safety" | "committed-on-quorum" | "exactly-once" | "one-value-per-slot" => {
            Some(claims_write)
        }
        _ => None,
    }
}

/// Whether a violation of this invariant can harm a write.
pub(super) fn can_harm_write(invariant: &str) -> bool {
    harm_of(invariant).is_some()
}

/// Whether the violation harms a write.
pub(super) fn harms_write(run: &FailingRun, failure: &ConfirmedFailure) -> bool {
    let Some(shows_harm) = harm_of(&run.invariant) else { return false };
    let view = played_to_violation(run, failure).map(|played| played.cluster().view(None));
    view.is_some_and(|view| shows_harm(&view, &failure.violation.claims))
}

/// The run as a scenario that has been played, at the step of its violation.
pub(super) fn played_to_violation(run: &FailingRun, failure: &ConfirmedFailure) -> Option<Run> {
    let scenario = shrunk_scenario(run, &failure.done, &failure.violation, ShrinkProgress::default());
    let mut played = Run::new(&scenario).ok()?;
    played.play(&mut |_| ()).ok()?;
    // The last line can go on after the violation, and overwrite the evidence.
    played.cluster_mut().seek(failure.violation.steps).ok()?;
    Some(played)
}

fn card_of<'a>(view: &'a View, claim: &Claim) -> Option<&'a NodeCard> {
    view.nodes.iter().find(|card| Some(card.id) == claim.node)
}

/// The writes in the log of a node: index, key and value. `Protocol` exposes the content of a slot only as a label, so
/// this relies on the fixed grammar of [`LabelContent`].
fn logged_writes(card: &NodeCard) -> impl Iterator<Item = (u64, &str, &str)> {
    card.node.slots.iter().filter_map(|slot| match LabelContent::read(&slot.text)? {
        LabelContent::Put { key, value } => Some((slot.index, key, value)),
        _ => None,
    })
}

/// The keys and values in the store of a node. Unlike the log, it has no refused writes, and keeps those of a snapshot.
fn applied_writes(card: &NodeCard) -> impl Iterator<Item = (&str, &str)> {
    card.node.store.iter().flatten().map(|(key, value)| (key.as_str(), value.as_str()))
}

/// Whether a node of the claims has a write in the slot of its claim.
fn claims_write(view: &View, claims: &[Claim]) -> bool {
    claims.iter().any(|claim| {
        card_of(view, claim).is_some_and(|card| logged_writes(card).any(|(index, ..)| Some(index) == claim.slot))
    })
}

/// Whether another node has applied a write that the leader has neither in its log nor in its store.
fn lacks_applied_write(view: &View, claims: &[Claim]) -> bool {
    let Some(claim) = claims.first() else { return false };
    let Some(leader) = card_of(view, claim) else { return false };
    let logged = logged_writes(leader).map(|(_, key, value)| (key, value));
    let known: Vec<(&str, &str)> = logged.chain(applied_writes(leader)).collect();
    let ahead = view.nodes.iter().filter(|card| Some(card.node.applied) >= claim.slot);
    ahead.flat_map(applied_writes).any(|write| !known.contains(&write))
}

/// Whether a write of the key that is read was committed before the read began, and the node that answers lacks it.
fn read_misses_write(view: &View, claims: &[Claim]) -> bool {
    let [answered, committed] = claims else { return false };
    let Some(reader) = card_of(view, answered) else { return false };
    let Some(read_key) = key_being_read(view, reader.id) else { return false };

    // The slots that were committed when the read began, but come after the state that the answer is based on.
    let is_missed = |index: u64| answered.slot < Some(index) && Some(index) <= committed.slot;

    for card in &view.nodes {
        for (index, key, value) in logged_writes(card) {
            if key != read_key || !is_missed(index) {
                continue;
            }
            // A log also holds puts that the store has rejected, and missing one of those does no harm.
            if has_applied(card, key, value) && !has_applied(reader, key, value) {
                return true;
            }
        }
    }
    false
}

fn has_applied(card: &NodeCard, key: &str, value: &str) -> bool {
    applied_writes(card).any(|write| write == (key, value))
}

/// The key of the reads whose answers are on their way from this node. `None` if they read different keys.
fn key_being_read(view: &View, node: NodeId) -> Option<&str> {
    let answered = view.clients.iter().filter(|client| {
        let route = (Process::Node(node), Process::Client(client.id));
        view.messages.iter().any(|message| (message.from, message.to) == route)
    });
    let mut keys = answered.filter_map(|client| match LabelContent::read(&client.running.as_ref()?.text)? {
        LabelContent::Get { key } => Some(key),
        _ => None,
    });
    let first = keys.next()?;
    keys.all(|key| key == first).then_some(first)
}
