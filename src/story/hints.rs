//! What the front page suggests next: one path through an election, a write, a read and a partition.
//!
//! The hint depends only on the run up to its present moment. So it doesn't matter how the visitor did something, or in
//! which order, and the hint goes back and forth with Undo, Back and a reload.

use serde::Serialize;

use super::situation::story_view;
use crate::kv::Command;
use crate::playground::Playground;
use crate::playground::view::DetailedView;
use crate::playground::view::lookup::epoch_of;
use crate::sim::{Links, Step};
use crate::types::{NodeId, Time};

/// The next step on the path of the front page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Hint {
    /// What to do.
    pub(crate) kind: HintKind,
    /// The node to do it to, if the visitor has to pick one.
    pub(crate) node: Option<NodeId>,
}

/// The steps of the path, in their order.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub(crate) enum HintKind {
    /// Crash the leader.
    Crash,
    /// Restart a crashed node.
    Restart,
    /// Resume a paused node. That is no step of the path, but the node may be in its way.
    Resume,
    /// Write a value.
    Write,
    /// Read it back.
    Read,
    /// Split the network.
    Split,
    /// Write to a leader that has no majority.
    WriteToMinority,
    /// Heal the network.
    Heal,
    /// The path has ended, and the visitor may try to lose an acknowledged write.
    Challenge,
}

/// What the visitor has done so far. Nothing that they do later takes any of it back.
#[derive(Default)]
#[allow(clippy::struct_excessive_bools, reason = "a visitor can take the steps in any order")]
struct StepsTaken {
    has_replaced_leader: bool,
    has_restarted: bool,
    has_written: bool,
    has_read_back: bool,
    /// Whether they have split the network, written meanwhile, and healed it.
    has_tried_partition: bool,
}

impl StepsTaken {
    fn of(cluster: &Playground, view: &DetailedView) -> StepsTaken {
        let mut taken = StepsTaken::default();
        let mut has_crashed = false;
        let mut is_split = false;
        let mut has_written_in_split = false;

        // The steps at the start prepare the cluster, and are not the visitor's.
        for recorded in cluster.script().iter().filter(|recorded| recorded.when.at > Time::START) {
            match &recorded.step {
                Step::Crash(_) => has_crashed = true,
                Step::Restart(_) | Step::ResumeAll => taken.has_restarted |= has_crashed,
                Step::Request { command: Command::Put { .. }, .. } => {
                    taken.has_written = true;
                    has_written_in_split |= is_split;
                }
                Step::Request { command: Command::Get { .. }, .. } => taken.has_read_back |= taken.has_written,
                Step::Partition(_) | Step::Isolate(_) | Step::Cut(_) => is_split = true,
                Step::Heal(links) => {
                    is_split &= *links != Links::All;
                    taken.has_tried_partition |= has_written_in_split;
                }
                _ => {}
            }
        }

        // A step doesn't say whether its node was the leader, but the crash of a follower brings no new term.
        let has_later_term = view.nodes.iter().any(|card| epoch_of(&card.node) > Some(1));
        taken.has_replaced_leader = has_crashed && has_later_term;
        taken
    }

    /// The first step of the path that is still to be taken in a healthy cluster.
    fn next_step(&self) -> HintKind {
        if !self.has_replaced_leader || !self.has_restarted {
            HintKind::Crash
        } else if !self.has_written {
            HintKind::Write
        } else if !self.has_read_back {
            HintKind::Read
        } else if !self.has_tried_partition {
            HintKind::Split
        } else {
            HintKind::Challenge
        }
    }
}

/// The hint for a cluster that has come to rest. A fault is repaired before the path goes on.
pub(crate) fn next_hint(cluster: &Playground) -> Hint {
    let view = story_view(cluster);
    let taken = StepsTaken::of(cluster, &view);
    let next_step = taken.next_step();
    if next_step == HintKind::Challenge {
        return Hint { kind: next_step, node: None };
    }

    if let Some(card) = view.nodes.iter().find(|card| !card.up || card.paused) {
        let kind = if card.up { HintKind::Resume } else { HintKind::Restart };
        return Hint { kind, node: Some(card.id) };
    }
    if !view.links.iter().any(|link| link.cut) {
        return Hint { kind: next_step, node: None };
    }
    match untried_minority_leader(&view) {
        Some(leader) if !taken.has_tried_partition => Hint { kind: HintKind::WriteToMinority, node: Some(leader) },
        _ => Hint { kind: HintKind::Heal, node: None },
    }
}

/// A leader that reaches no majority, and has not yet failed to commit an entry because of that.
fn untried_minority_leader(view: &DetailedView) -> Option<NodeId> {
    let mut leaders = view.running().filter(|card| card.is_leader() && !view.reaches_quorum(card.id));
    let leader = leaders.find(|card| card.node.slots.last().is_none_or(|entry| entry.committed))?;
    Some(leader.id)
}

#[cfg(test)]
mod tests {
    use super::HintKind::{Challenge, Crash, Heal, Read, Restart, Resume, Split, Write, WriteToMinority};
    use super::*;
    use crate::scenario::{Run, Scenario};
    use crate::story::cut_consequences;

    const SPLIT: &str = "partition n1 n2 | n3 n4 n5";

    /// A cluster in which n3 leads and has committed a write, as on the front page.
    fn front_page() -> Run {
        let script = "timeout n3\nsettle\nput c1 x 1 to n3\nsettle\nat 10ms settle";
        let text = format!("num_nodes = 5\nnoop = false\nscript = '''\n{script}\n'''");
        let mut run = Run::new(&Scenario::parse(&text).expect("a scenario")).expect("valid settings");
        run.play(&mut |_| ()).expect("the script holds");
        run
    }

    /// Takes these steps at once, plays their consequences, and returns the hint that follows.
    fn hint_after(run: &mut Run, steps: &[&str]) -> (HintKind, Option<String>) {
        for step in steps {
            run.cluster_mut().apply(step).expect(step);
        }
        cut_consequences(run).expect("a replay");
        let Hint { kind, node } = next_hint(run.cluster());
        (kind, node.map(|id| id.to_string()))
    }

    fn at(kind: HintKind, node: &str) -> (HintKind, Option<String>) {
        (kind, Some(node.to_string()))
    }

    #[test]
    fn the_hints_lead_to_the_challenge_and_go_back_with_the_run() {
        let mut run = front_page();
        assert_eq!(hint_after(&mut run, &[]), (Crash, None));
        assert_eq!(hint_after(&mut run, &["crash n3", "timeout n1"]), at(Restart, "n3"));
        assert_eq!(hint_after(&mut run, &["restart n3"]), (Write, None));
        assert_eq!(hint_after(&mut run, &["put c1 a 2"]), (Read, None));
        let before_read = run.cluster().steps();
        assert_eq!(hint_after(&mut run, &["get c1 a"]), (Split, None));
        assert_eq!(hint_after(&mut run, &[SPLIT]), at(WriteToMinority, "n1"));
        assert_eq!(hint_after(&mut run, &["put c1 b 3 to n1"]), (Heal, None));
        assert_eq!(hint_after(&mut run, &["heal"]), (Challenge, None));
        assert_eq!(hint_after(&mut run, &["crash n2", SPLIT]), (Challenge, None));

        run.cluster_mut().seek(before_read).expect("an earlier step");
        assert_eq!(next_hint(run.cluster()).kind, Read);
    }

    #[test]
    fn a_detour_leads_back_to_the_path() {
        let mut run = front_page();
        assert_eq!(hint_after(&mut run, &["get c1 x"]), (Crash, None));
        assert_eq!(hint_after(&mut run, &["crash n5"]), at(Restart, "n5"));
        assert_eq!(hint_after(&mut run, &["restart n5"]), (Crash, None), "a follower is not the leader");
        assert_eq!(hint_after(&mut run, &["pause n4"]), at(Resume, "n4"));
        assert_eq!(hint_after(&mut run, &["resume n4", "put c1 a 2"]), (Crash, None));
        assert_eq!(hint_after(&mut run, &["crash n3", "restart n3", "timeout n1"]), (Read, None));
        assert_eq!(hint_after(&mut run, &["get c1 a"]), (Split, None));
        assert_eq!(hint_after(&mut run, &[SPLIT]), at(WriteToMinority, "n1"));
        assert_eq!(hint_after(&mut run, &["heal"]), (Split, None), "nothing was written meanwhile");
    }

    #[test]
    fn a_split_that_leaves_the_leader_its_majority_is_to_be_healed() {
        assert_eq!(hint_after(&mut front_page(), &["isolate n5"]), (Heal, None));
    }
}
