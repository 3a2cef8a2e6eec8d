//! What the guarantees of a protocol assume: intact disks, no forced cluster, no injected bug, and all safety rules.

use super::finding::Finding;
use crate::playground::timeline::RecordedStep;
use crate::playground::view::OptionCard;
use crate::protocol::{AdminCommand, NO_BUG};
use crate::sim::{DiskOp, Step};

/// The name of the option that injects a bug, in any protocol.
const BUG_OPTION: &str = "bug";

impl Finding {
    pub(super) fn is_injected_bug(&self) -> bool {
        matches!(self, Finding::UnsafeOption { option, .. } if option == BUG_OPTION)
    }
}

/// The settings and steps that void the guarantees, in a run that started with this bug, has these options, and got
/// these steps.
pub(crate) fn broken_assumptions(bug: Option<&str>, options: &[OptionCard], script: &[RecordedStep]) -> Vec<Finding> {
    let unsafe_option = |name: &str, value: &str| {
        let is_unsafe = if name == BUG_OPTION {
            value != NO_BUG
        } else {
            let option = options.iter().find(|option| option.name == name);
            option.is_some_and(|option| option.safety && option.default != value)
        };
        is_unsafe.then(|| Finding::UnsafeOption { option: name.to_string(), value: value.to_string() })
    };
    let mut broken: Vec<Finding> = bug.and_then(|bug| unsafe_option(BUG_OPTION, bug)).into_iter().collect();
    for option in options {
        broken.extend(unsafe_option(option.name, &option.initial));
    }
    for RecordedStep { when, step, .. } in script {
        broken.extend(match step {
            Step::ChangeDisk(node, op @ (DiskOp::Wipe | DiskOp::Restore)) => {
                Some(Finding::DataLost { node: *node, at: when.at, wiped: *op == DiskOp::Wipe })
            }
            Step::AdminCommand(node, AdminCommand::ForceNewCluster) => {
                Some(Finding::ClusterForced { node: *node, at: when.at })
            }
            Step::Set(name, value) | Step::SetOn(_, name, value) => unsafe_option(name, value),
            Step::ChangeDisk(_, DiskOp::Backup)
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
    broken
}
