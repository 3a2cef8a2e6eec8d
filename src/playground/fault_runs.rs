//! Runs with random faults, and replays of recorded actions, for any protocol. `search` decides which to run.

use super::registry::entry;
use crate::drive::fault_run::AnyFaultRun;
use crate::drive::replay::{NumberedAction, RecordMode, ReplayResult, Replayer, TimedStep};
use crate::playground::settings::Settings;
use crate::sim::Refused;
use crate::sim::faults::FaultConfig;
use crate::types::{Span, Time};

/// Starts a run with random faults; see [`FaultRun`](crate::drive::fault_run::FaultRun). If an invariant is named,
/// only that one is checked.
///
/// # Errors
///
/// If the settings are not valid, or there is no such invariant.
pub(crate) fn start_fault_run(
    settings: &Settings,
    span: Span,
    fault_config: &FaultConfig,
    invariant: Option<&str>,
) -> Result<Box<dyn AnyFaultRun>, Refused> {
    entry(&settings.protocol)?.runner.start_fault_run(settings, span, fault_config, invariant)
}

/// See [`Protocol::SWARM_VARIANTS`](crate::protocol::Protocol::SWARM_VARIANTS).
///
/// # Errors
///
/// If there is no such protocol.
pub(crate) fn swarm_variants(protocol: &str) -> Result<&'static [&'static [(&'static str, &'static str)]], Refused> {
    Ok(entry(protocol)?.swarm_variants)
}

/// Replays a list of actions in a new cluster; see [`Replayer::play`](crate::drive::replay::Replayer::play).
///
/// # Errors
///
/// If the settings are not valid.
pub(crate) fn replay_actions(
    settings: &Settings,
    actions: &[NumberedAction],
    end: Time,
    invariant: &str,
    max_steps: u64,
) -> Result<ReplayResult, Refused> {
    let mut cluster = entry(&settings.protocol)?.runner.start_replay(settings, invariant)?;
    Ok(Replayer::new(&mut *cluster, invariant).play(actions, end, max_steps))
}

/// Whether these actions replace only the disks of nodes that all others have forgotten.
pub(crate) fn replaces_disks_safely(settings: &Settings, actions: &[NumberedAction], invariant: &str) -> bool {
    let replay = || {
        let mut cluster = entry(&settings.protocol).ok()?.runner.start_replay(settings, invariant).ok()?;
        Some(Replayer::new(&mut *cluster, invariant).replaces_disks_safely(actions))
    };
    actions.iter().all(|numbered| numbered.action.replaced_disk().is_none()) || replay() == Some(true)
}

/// Turns a run into a list of actions; see [`Replayer::record`](crate::drive::replay::Replayer::record).
///
/// # Errors
///
/// If the settings are not valid.
pub(crate) fn record_actions(
    settings: &Settings,
    steps: &[TimedStep],
    end: Time,
    invariant: &str,
    mode: RecordMode,
) -> Result<ReplayResult, Refused> {
    let mut cluster = entry(&settings.protocol)?.runner.start_replay(settings, invariant)?;
    Ok(Replayer::new(&mut *cluster, invariant).record(steps, end, mode))
}
