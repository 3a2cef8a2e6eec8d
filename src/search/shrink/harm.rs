//! Whether a violation harms a client's write. `www/views/break-it/harm.js` names that write in the verdict.

use crate::kv::Command;
use crate::playground::Playground;
use crate::playground::view::{NodeCard, View};
use crate::protocol::Claim;
use crate::scenario::Run;
use crate::search::FailingRun;
use crate::search::shrink::failing_run::ConfirmedFailure;
use crate::search::shrink::to_scenario::{ShrinkProgress, shrunk_scenario};
use crate::types::{NodeId, Process, Text};

/// Whether the state of the cluster at a violation shows harm to a write.
type ShowsHarm = fn(&Playground, &View, &[Claim]) -> bool;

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
    let Some(played) = played_to_violation(run, failure) else { return false };

    let cluster = played.cluster();
    shows_harm(cluster, &cluster.view(None), &failure.violation.claims)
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

/// A put in the log of a node.
struct LoggedWrite {
    index: u64,
    key: Text,
    value: Text,
}

fn card_of<'a>(view: &'a View, claim: &Claim) -> Option<&'a NodeCard> {
    view.nodes.iter().find(|card| Some(card.id) == claim.node)
}

/// The writes in the part of a node's log that the view shows.
fn logged_writes(cluster: &Playground, card: &NodeCard) -> impl Iterator<Item = LoggedWrite> {
    card.node.slots.iter().filter_map(|slot| match cluster.command_in_slot(card.id, slot.index)? {
        Command::Put { key, value } => Some(LoggedWrite { index: slot.index, key, value }),
        Command::Get { .. } | Command::Delete { .. } | Command::Noop => None,
    })
}

/// The keys and values in the store of a node. Unlike the log, it has no refused writes, and keeps those of a snapshot.
fn applied_writes(card: &NodeCard) -> impl Iterator<Item = (&str, &str)> {
    card.node.store.iter().flatten().map(|(key, value)| (key.as_str(), value.as_str()))
}

/// Whether a node of the claims has a write in the slot of its claim.
fn claims_write(cluster: &Playground, view: &View, claims: &[Claim]) -> bool {
    claims.iter().any(|claim| {
        let Some(card) = card_of(view, claim) else { return false };
        logged_writes(cluster, card).any(|write| Some(write.index) == claim.slot)
    })
}

/// Whether another node has applied a write that the leader has neither in its log nor in its store.
fn lacks_applied_write(cluster: &Playground, view: &View, claims: &[Claim]) -> bool {
    let Some(claim) = claims.first() else { return false };
    let Some(leader) = card_of(view, claim) else { return false };

    let logged: Vec<LoggedWrite> = logged_writes(cluster, leader).collect();
    let mut known: Vec<(&str, &str)> = applied_writes(leader).collect();
    known.extend(logged.iter().map(|write| (&*write.key, &*write.value)));

    let ahead = view.nodes.iter().filter(|card| Some(card.node.applied) >= claim.slot);
    ahead.flat_map(applied_writes).any(|write| !known.contains(&write))
}

/// Whether a write of the key that is read was committed before the read began, and the node that answers lacks it.
fn read_misses_write(cluster: &Playground, view: &View, claims: &[Claim]) -> bool {
    let [answered, committed] = claims else { return false };
    let Some(reader) = card_of(view, answered) else { return false };
    let Some(read_key) = key_being_read(cluster, view, reader.id) else { return false };

    // The slots that were committed when the read began, but come after the state that the answer is based on.
    let is_missed = |index: u64| answered.slot < Some(index) && Some(index) <= committed.slot;

    for card in &view.nodes {
        for write in logged_writes(cluster, card) {
            if write.key != *read_key || !is_missed(write.index) {
                continue;
            }
            // A log also holds puts that the store has rejected, and missing one of those does no harm.
            if has_applied(card, &write) && !has_applied(reader, &write) {
                return true;
            }
        }
    }
    false
}

fn has_applied(card: &NodeCard, write: &LoggedWrite) -> bool {
    applied_writes(card).any(|(key, value)| key == &*write.key && value == &*write.value)
}

/// The key of the reads whose answers are on their way from this node. `None` if they read different keys.
fn key_being_read<'a>(cluster: &'a Playground, view: &View, node: NodeId) -> Option<&'a Text> {
    let answered = cluster.clients().iter().filter(|client| {
        let route = (Process::Node(node), Process::Client(client.id));
        view.messages.iter().any(|message| (message.from, message.to) == route)
    });
    let mut keys = answered.filter_map(|client| match &client.pending.as_ref()?.request.command {
        Command::Get { key } => Some(key),
        Command::Put { .. } | Command::Delete { .. } | Command::Noop => None,
    });

    let first = keys.next()?;
    keys.all(|key| key == first).then_some(first)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::playground::settings::Settings;
    use crate::playground::{open, protocols};
    use crate::types::Span;

    #[test]
    fn the_logged_writes_are_those_that_a_node_shows_even_if_it_is_down() {
        let mut count = 0;
        for protocol in protocols() {
            let mut cluster =
                open(&Settings { protocol: protocol.words.protocol.into(), ..Settings::default() }).unwrap();
            for step in ["put c1 x 1", "delete c1 x", "put c1 y 2", "crash n1"] {
                cluster.apply(step).unwrap();
                cluster.advance(Span::secs(2)).unwrap();
            }

            for card in &cluster.view(None).nodes {
                let puts = card.node.slots.iter().filter(|slot| slot.text.starts_with("put "));
                let shown: Vec<_> = puts.map(|slot| (slot.index, slot.text.clone())).collect();
                let describe = |write: LoggedWrite| (write.index, format!("put {} {}", write.key, write.value));
                let found: Vec<_> = logged_writes(&cluster, card).map(describe).collect();
                assert_eq!(found, shown, "{} in {}", card.name, protocol.words.protocol);
                count += found.len();
            }
        }
        assert!(count >= 10, "only {count} writes were compared");
    }
}
