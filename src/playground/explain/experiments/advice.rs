//! Tries what may help although it undoes no fault: options and membership changes.

use super::cluster::ExperimentCluster;
use super::plan::{AddedStep, Change};
use super::runner::{Evidence, Runner, SCHEDULES};
use crate::playground::view::OptionCard;
use crate::protocol::AdminCommand;
use crate::protocol::view::Kind;
use crate::sim::Step;
use crate::types::{NodeId, Span, Spread};

/// An answer suggests no more options than this.
const MAX_OPTIONS: usize = 2;
/// The time that one membership change gets before the next one.
const MEMBERSHIP_CHANGE_TIME: Span = Span::secs(1);
/// Timeouts are tried so many times as long.
const TIMEOUT_FACTORS: [u64; 2] = [3, 10];

/// A remedy that an experiment has shown to help.
pub(super) struct Advice {
    pub remedy: Remedy,
    pub evidence: Evidence,
}

pub(super) enum Remedy {
    Option {
        name: &'static str,
        value: String,
    },
    /// The leader adds a node that is no member.
    Add {
        leader: NodeId,
        node: NodeId,
    },
    /// The leader removes a node and adds it again, and so forgets what it believed about it.
    Rejoin {
        leader: NodeId,
        node: NodeId,
    },
}

impl Remedy {
    /// The steps that apply the remedy.
    pub(super) fn steps(&self) -> Vec<AddedStep> {
        match *self {
            Remedy::Option { name, ref value } => vec![AddedStep::at_once(Step::Set(name.into(), value[..].into()))],
            Remedy::Add { leader, node } => {
                vec![AddedStep::at_once(Step::AdminCommand(leader, AdminCommand::Add(node)))]
            }
            Remedy::Rejoin { leader, node } => vec![
                AddedStep::at_once(Step::AdminCommand(leader, AdminCommand::Remove(node))),
                AddedStep { wait: MEMBERSHIP_CHANGE_TIME, step: Step::AdminCommand(leader, AdminCommand::Add(node)) },
            ],
        }
    }

    /// Applies the remedy just before the step `from` of the plan, or else at the start. `None` unless it clearly
    /// helps.
    pub(super) fn test(self, runner: &mut Runner<'_>, from: Option<u64>) -> Option<Advice> {
        let evidence = runner.compare(&Change { from, steps: self.steps(), ..Change::default() })?;
        // Any change shifts the timing, so it would pass for a cure of what happens only now and then.
        let is_usually_bad = evidence.failing >= SCHEDULES - 1;
        (evidence.is_confirmed() && is_usually_bad).then_some(Advice { remedy: self, evidence })
    }
}

/// Finds up to [`MAX_OPTIONS`] options that help, each with the first value that does. It first turns on switches, and
/// then lengthens timeouts. Options on which safety depends are left alone. `from` is as in [`Remedy::test`].
pub(super) fn helpful_options(
    runner: &mut Runner<'_>,
    from: Option<u64>,
    cluster: &dyn ExperimentCluster,
    normal_options: &[OptionCard],
) -> Vec<Advice> {
    let options = cluster.options();
    let mut advice = Vec::new();
    for values_to_try in [switch_values, timeout_values] {
        for (option, normal) in options.iter().zip(normal_options) {
            if option.safety || advice.len() == MAX_OPTIONS {
                continue;
            }
            let test = |value: String| Remedy::Option { name: option.name, value }.test(runner, from);
            advice.extend(values_to_try(option, normal).into_iter().find_map(test));
        }
    }
    advice
}

/// The value that turns on a switch. One that someone has turned off is left out, since it is a fault already.
fn switch_values(option: &OptionCard, normal: &OptionCard) -> Vec<String> {
    let is_off = matches!(option.kind, Kind::Switch) && option.value == "false" && normal.value == "false";
    if is_off { vec!["true".to_string()] } else { Vec::new() }
}

/// Longer values for an option that is a range of times.
fn timeout_values(option: &OptionCard, _normal: &OptionCard) -> Vec<String> {
    let (Kind::Spread, Ok(Spread { min, max })) = (option.kind, option.value.parse()) else { return Vec::new() };
    let longer = |factor: u64| Spread { min: Span(min.0 * factor), max: Span(max.0 * factor) }.to_string();
    TIMEOUT_FACTORS.map(longer).into()
}
