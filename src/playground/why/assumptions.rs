//! What the guarantees of a protocol assume: intact disks, no forced cluster, no injected bug, and all safety rules.

use super::finding::Finding;
use crate::playground::timeline::RecordedStep;
use crate::playground::view::OptionCard;
use crate::protocol::{AdminCommand, NO_BUG};
use crate::sim::{DiskOp, Step};

/// What voids the guarantees in a run that started with this bug, has these options, and got these steps.
pub(crate) fn broken_assumptions(bug: Option<&str>, options: &[OptionCard], script: &[RecordedStep]) -> Vec<Finding> {
    let breach_by = |name: &str, value: &str| {
        let is_unsafe = if name == "bug" {
            value != NO_BUG
        } else {
            let option = options.iter().find(|option| option.name == name);
            option.is_some_and(|option| option.safety && option.default != value)
        };
        is_unsafe.then(|| Finding::UnsafeOption { option: name.to_string(), value: value.to_string() })
    };
    let mut broken_assumptions: Vec<Finding> = bug.and_then(|bug| breach_by("bug", bug)).into_iter().collect();
    for option in options {
        broken_assumptions.extend(breach_by(option.name, &option.initial));
    }
    for RecordedStep { when, step, .. } in script {
        broken_assumptions.extend(match step {
            Step::ChangeDisk(node, op @ (DiskOp::Wipe | DiskOp::Restore), _) => {
                Some(Finding::DataLost { node: *node, at: when.at, wiped: *op == DiskOp::Wipe })
            }
            Step::AdminCommand(node, AdminCommand::ForceNewCluster(_)) => {
                Some(Finding::ClusterForced { node: *node, at: when.at })
            }
            Step::Set(name, value) | Step::SetOn(_, name, value, _) => breach_by(name, value),
            Step::ChangeDisk(_, DiskOp::Backup, _)
            | Step::Until(_)
            | Step::Deliver(_)
            | Step::Drop(_)
            | Step::Duplicate(_)
            | Step::Delay(..)
            | Step::Timeout(..)
            | Step::Flush(_)
            | Step::Wake(_)
            | Step::Crash(_)
            | Step::Tear(_)
            | Step::Start(_)
            | Step::AdminCommand(..)
            | Step::Restart(_)
            | Step::Pause(_)
            | Step::Resume(_)
            | Step::ResumeAll
            | Step::Cut(_)
            | Step::Heal(_)
            | Step::Isolate(_)
            | Step::Partition(_)
            | Step::Rule(..)
            | Step::Drift(..)
            | Step::Disk(..)
            | Step::Request { .. }
            | Step::Traffic(_)
            | Step::Align
            | Step::Spread => None,
        });
    }
    broken_assumptions
}
