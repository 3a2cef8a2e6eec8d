//! Finds what is too slow: the network and the disks for the timeouts, and single messages.

use std::ops::Range;

use crate::playground::explain::run::NOTABLE_PART;
use crate::playground::explain::{Facts, Finding, Run, StepIndex, kind};
use crate::protocol::{Point, Topic};
use crate::sim::LinkRules;
use crate::types::{NodeId, Span};

/// A request takes two round trips, so this covers the case in which all links are slow.
const MAX_SLOW_MESSAGES: usize = 4;

/// What the protocol says about timeouts that do not suit its round trips and disk writes.
pub(crate) fn find_timing_problems(run: &Run<'_>) -> Facts {
    let mut timing = Facts::from(run.source.claims(Topic::Timing(&|from, to| run.source.delays(from, to))));
    // A slow clock can give a candidate the time that it needs.
    let mut drifts = run.view.nodes.iter().filter_map(|card| card.drift.as_ref());
    let has_slow_clock = drifts.any(|drift| drift.starts_with('-'));
    if has_slow_clock {
        timing.list.retain(|fact| !fact.makes_point(Point::TimeoutTooShort));
    }
    timing
}

/// Whether something has taken longer than any round trip over the default links.
pub(crate) fn is_slow(took: Span) -> bool {
    took.0 > 2 * LinkRules::default().latency.max.0
}

/// The finding that even the fastest write of a node takes a notable part of an election timeout.
pub(crate) fn find_slow_disk(run: &Run<'_>, node: NodeId) -> Option<Finding> {
    let (_, write) = run.source.delays(node, node);
    (write.min.0 * NOTABLE_PART >= run.longest_timeout().0).then_some(Finding::SlowDisk(node))
}

/// The finding that the leader's messages take more than twice as long to reach a node as to reach another one.
pub(crate) fn find_slow_link(run: &Run<'_>, node: NodeId) -> Option<Finding> {
    let leader = run.latest_leader()?.id;
    let latency_to = |id: NodeId| {
        let (latency, _) = run.source.delays(leader, id);
        latency
    };
    let others = run.view.running().filter(|card| card.id != leader && card.id != node);
    let fastest = others.map(|card| latency_to(card.id).max).min()?;
    (latency_to(node).min.0 > 2 * fastest.0).then_some(Finding::SlowLink { from: leader, to: node })
}

/// Follows a chain of messages backward, from the one that arrives in the step `during.end` to the one that prompted
/// it, and so on within these steps. Returns the slow ones, the earliest first.
pub(crate) fn find_slow_messages(run: &Run<'_>, during: Range<StepIndex>) -> Vec<Finding> {
    let mut slow = Vec::new();
    let mut arrived = during.end;
    while let Some(sent) = run.record.sending_step(arrived).filter(|sent| (during.start..arrived).contains(sent)) {
        slow.extend(find_slow_message(run, sent, arrived));
        arrived = sent;
    }
    slow.reverse();
    slow.truncate(MAX_SLOW_MESSAGES);
    slow
}

/// The finding that the message between these two steps was slow, unless it only waited for a paused receiver.
fn find_slow_message(run: &Run<'_>, sent: StepIndex, arrived: StepIndex) -> Option<Finding> {
    let id = run.step(arrived).arrived[0];
    let message = run.step(sent).type_of_sent(id)?;
    let took = run.record.time_between(sent, arrived);
    let was_receiver_paused = run.record.steps[sent..=arrived]
        .iter()
        .any(|step| step.has(kind!(Resumed)) && step.participants.contains(&id.to));
    (is_slow(took) && !was_receiver_paused).then_some(Finding::MessageSlow { id, message, took })
}
