//! Finds what an injected bug has done in the run, from the [`Breach`]es that the protocol reports in a replay.

use super::cluster::ExperimentCluster;
use super::conditions::BUG;
use super::designer::Designer;
use crate::playground::explain::finding::Finding;
use crate::playground::explain::request_log::Stamp;
use crate::playground::explain::subject::Situation;
use crate::protocol::{Breach, Bug, HarmlessIf};
use crate::sim::Step;
use crate::types::{NodeId, NodeSet};

/// An answer tells of so many kinds of breach, the latest ones.
const MAX_KINDS: usize = 2;

/// A breach, with the node and the step that made it.
#[derive(Clone, Copy)]
struct NodeBreach {
    breach: Breach,
    node: NodeId,
    when: Stamp,
    /// Whether the node had not written the slot yet, and has then restarted without it.
    is_lost: bool,
}

/// All the times that nodes made the same breach, about the same slot and toward the same node.
pub(super) struct Misdeed {
    pub breach: Breach,
    pub nodes: NodeSet,
    pub first: Stamp,
    pub last: Stamp,
    /// Whether a node made it more than once.
    pub is_repeated: bool,
    /// The nodes that have lost the slot in a crash, because they had not written it.
    pub lost_by: NodeSet,
}

impl Designer<'_> {
    /// The bugs that the run has had at any time.
    pub(super) fn injected_bugs(&self) -> Vec<&'static Bug> {
        let injects = |finding: &Finding, bug: &Bug| match finding {
            Finding::UnsafeOption { option, value } if option == BUG => {
                value.split_whitespace().any(|it| it == bug.name)
            }
            _ => false,
        };
        let is_injected = |bug: &&Bug| self.run.broken_assumptions().iter().any(|finding| injects(finding, bug));
        self.original.present.bug_catalog().iter().filter(is_injected).collect()
    }

    /// What the bugs have made nodes do up to the outcome, in the order in which it ended.
    pub(super) fn misdeeds(&self) -> Vec<Misdeed> {
        let mut breaches = self.replay_breaches().unwrap_or_default();
        let write_slot = self.slot_of_missed_write();
        let mut misdeeds = Vec::new();
        while let Some(latest) = breaches.last().filter(|_| misdeeds.len() < MAX_KINDS) {
            let kind = latest.breach.kind;
            let of_kind: Vec<NodeBreach>;
            (of_kind, breaches) = breaches.into_iter().partition(|it| it.breach.kind == kind);
            misdeeds.extend(most_telling(&of_kind, write_slot));
        }
        misdeeds.sort_by_key(|misdeed| misdeed.last.steps);
        misdeeds
    }

    /// The number of the last step that can have led to the subject.
    fn decided_at(&self) -> u64 {
        let answered = |name| Some(self.request(name)?.answer.as_ref()?.1.steps);
        let decided = match self.situation {
            Situation::Violation => Some(self.began.steps),
            Situation::Takeover { last, keeps_happening: false, .. } => Some(self.run.step(last).number),
            Situation::Late(name) | Situation::Failed(name) | Situation::StaleRead { read: name, .. } => answered(name),
            _ => None,
        };
        decided.unwrap_or(self.run.view.steps)
    }

    fn slot_of_missed_write(&self) -> Option<u64> {
        let (Situation::StaleRead { write, .. } | Situation::LostWrite(write)) = self.situation else { return None };
        Some(self.run.record.first_execution(Some(write.origin()))?.applied.slot)
    }

    /// Repeats the run up to the outcome, and returns its breaches without the harmless ones.
    fn replay_breaches(&self) -> Option<Vec<NodeBreach>> {
        let end = self.decided_at();
        let mut copy = (self.original.after_steps)(self.earliest_start())?;
        let mut script = self.original.script[self.original.steps_before(&*copy).len()..].iter().peekable();
        let mut breaches = Vec::new();
        // A copy keeps no breaches until it is asked for them.
        copy.take_breach();
        while copy.steps() < end {
            let Some(recorded) = script.next_if(|recorded| recorded.before == copy.steps()) else {
                if !copy.step_until(self.run.view.now) {
                    return None;
                }
                breaches.extend(harmful_breach(&mut *copy));
                continue;
            };
            copy.take(&Step::Until(recorded.when.at));
            if recorded.step == Step::ResumeAll {
                breaches.extend(breaches_of_restarts(&*copy));
                copy.take(&recorded.step);
                copy.take_breach();
            } else {
                copy.take(&recorded.step);
                breaches.extend(harmful_breach(&mut *copy));
            }
            if matches!(recorded.step, Step::Restart(_) | Step::ResumeAll) {
                mark_lost_slots(&mut breaches, &*copy);
            }
        }
        Some(breaches)
    }
}

/// The breach of the last step, unless the missing rule would have changed nothing. `None` also if several nodes have
/// acted in that step, because a breach does not say which one has made it.
fn harmful_breach(copy: &mut dyn ExperimentCluster) -> Option<NodeBreach> {
    let breach = copy.take_breach()?;
    let actors: Vec<NodeId> = copy.nodes().filter(|id| copy.has_changed(*id)).collect();
    let [node] = actors[..] else { return None };
    let is_harmless = match breach.harmless_if {
        Some(HarmlessIf::SlotIsDurable) => copy.view(node).is_some_and(|view| view.durable >= breach.slot),
        Some(HarmlessIf::NodeReachesQuorum) => copy.reaches_majority(node),
        None => false,
    };
    let when = Stamp { at: copy.now(), steps: copy.steps() };
    (!is_harmless).then_some(NodeBreach { breach, node, when, is_lost: false })
}

/// The breaches that the crashed nodes make when they restart. A step reports only one, so each restarts alone.
fn breaches_of_restarts(copy: &dyn ExperimentCluster) -> Vec<NodeBreach> {
    let restart_alone = |node: NodeId| {
        let mut alone = copy.fork();
        alone.take_breach();
        alone.take(&Step::Restart(node));
        harmful_breach(&mut *alone)
    };
    copy.nodes().filter(|id| !copy.machine(*id).up).filter_map(restart_alone).collect()
}

/// Call it after a restart. Marks the breaches about an unwritten slot that a restarted node no longer has.
fn mark_lost_slots(breaches: &mut [NodeBreach], copy: &dyn ExperimentCluster) {
    for node in copy.nodes().filter(|id| copy.has_changed(*id)) {
        let Some(view) = copy.view(node) else { continue };
        for it in breaches.iter_mut().filter(|it| it.node == node) {
            let was_unwritten = it.breach.harmless_if == Some(HarmlessIf::SlotIsDurable);
            it.is_lost |= was_unwritten && Some(view.last_slot) < it.breach.slot;
        }
    }
}

/// Chooses among breaches of one kind: one about the write that was missed, or else one whose slot was lost, or else
/// the latest. Those that are equal to it are told with it.
fn most_telling(breaches: &[NodeBreach], write_slot: Option<u64>) -> Option<Misdeed> {
    let is_about_write = |it: &NodeBreach| write_slot.is_some() && it.breach.slot == write_slot;
    let breach = breaches.iter().max_by_key(|it| (is_about_write(it), it.is_lost))?.breach;
    let equal: Vec<&NodeBreach> = breaches.iter().filter(|it| it.breach == breach).collect();
    let nodes: NodeSet = equal.iter().map(|it| it.node).collect();
    Some(Misdeed {
        breach,
        nodes,
        first: equal.first()?.when,
        last: equal.last()?.when,
        is_repeated: equal.len() > nodes.iter().count(),
        lost_by: equal.iter().filter(|it| it.is_lost).map(|it| it.node).collect(),
    })
}
