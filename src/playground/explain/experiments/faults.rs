//! The faults and unusual settings of a run, each with the change that undoes it.

use super::cluster::ExperimentCluster;
use super::conditions::{BUG, Condition, conditions, is_partly_undone, rules};
use super::goal::Goal;
use super::plan::{AddedStep, Change, PlannedStep};
use crate::playground::explain::request_log::Stamp;
use crate::playground::timeline::RecordedStep;
use crate::playground::view::OptionCard;
use crate::protocol::view::Kind;
use crate::protocol::{AdminCommand, NO_BUG};
use crate::rng::Ratio;
use crate::sim::{DiskOp, LinkRules, Links, Rule, Step};
use crate::types::{Span, Time};

/// Something that a run can do without.
#[derive(Clone)]
pub(super) struct Fault {
    /// The step that brought it about, or one that would.
    pub step: Step,
    /// When the run got that step; `None` for a setting.
    pub when: Option<Stamp>,
    /// The kind of the message that the step concerns.
    pub message: Option<&'static str>,
    /// Whether only a part of it is still in force, such as one link of a partition.
    pub is_partial: bool,
    pub class: FaultClass,
    pub undo: Change,
}

impl Fault {
    /// The fault of a recorded step that an answer names without testing it. Its class is therefore arbitrary.
    pub(super) fn of_step(recorded: &RecordedStep) -> Fault {
        Fault {
            step: recorded.step.clone(),
            when: Some(Stamp { at: recorded.when.at, steps: recorded.before + 1 }),
            message: None,
            is_partial: false,
            class: FaultClass::Failure,
            undo: Change::omitting(recorded.before),
        }
    }

    /// Whether it is in force where the copies start. Then they must repair it, instead of leaving out its step.
    pub(super) fn needs_repair(&self) -> bool {
        !self.undo.steps.is_empty()
    }

    pub(super) fn is_bug(&self) -> bool {
        matches!(&self.step, Step::Set(option, _) if &**option == BUG)
    }

    /// Whether the run got it only after this moment. A setting is there from the start.
    pub(super) fn is_after(&self, moment: Stamp) -> bool {
        self.when.is_some_and(|when| when.steps > moment.steps)
    }

    pub(super) fn is_same(&self, other: &Fault) -> bool {
        self.step == other.step && self.when == other.when
    }

    pub(super) fn is_among(&self, faults: &[Fault]) -> bool {
        faults.iter().any(|other| other.is_same(self))
    }
}

/// The change that undoes all these faults.
pub(super) fn undoing(faults: &[&Fault]) -> Change {
    let mut changes = faults.iter().map(|fault| &fault.undo);
    let first = changes.next().cloned().unwrap_or_default();
    changes.fold(first, Change::and)
}

/// A kind of fault. It decides the order in which faults are tried and told.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FaultClass {
    /// The guarantees assume that it does not happen.
    BrokenAssumption,
    /// A node, a link, a disk or a clock does not work as it should.
    Failure,
    /// Someone has dropped, copied or delayed one message.
    Message,
    /// A command of an operator, or a forced timeout.
    Operator,
    /// An option that only one node has.
    NodeOption,
    /// An option that is a duration.
    Timing,
    /// A choice of how the protocol does something, such as reads, or a feature that is turned off.
    Mode,
    /// A limit or a size.
    Size,
    /// A feature that is turned on, or a forced timeout that only moves a story along. Presets and stories are full of
    /// these, and they are seldom what has gone wrong, so one counts only if nothing else does.
    Background,
}

impl FaultClass {
    /// The position of this class in the order in which to suspect faults when `goal` is missed, from 0.
    pub(super) fn rank(self, goal: Goal) -> usize {
        use FaultClass::{Background, BrokenAssumption, Failure, Message, Mode, NodeOption, Operator, Size, Timing};
        // A failure may stop a cluster, but is no excuse for a wrong result: it only exposes what is set up unsafely.
        let order = if goal.is_about_correctness() {
            [BrokenAssumption, NodeOption, Mode, Failure, Message, Timing, Operator, Size, Background]
        } else {
            [BrokenAssumption, Failure, Message, Operator, NodeOption, Timing, Mode, Size, Background]
        };
        order.iter().take_while(|class| **class != self).count()
    }
}

/// What counts as normal in a run.
pub(super) struct Normal<'a> {
    /// The options of the protocol, each with the value that it has unless someone sets it.
    pub options: &'a [OptionCard],
    pub drift_bound: Option<Ratio>,
    /// How many steps the run had had when the election of its first leader began.
    pub first_election: Option<u64>,
}

impl Normal<'_> {
    pub(super) fn option(&self, name: &str) -> Option<&OptionCard> {
        self.options.iter().find(|option| option.name == name)
    }

    /// The faults that are in force in a cluster, which has had the steps of `script`. All that one step has brought
    /// about is one fault, such as the cut links of `isolate n3`.
    pub(super) fn in_force(&self, cluster: &dyn ExperimentCluster, script: &[RecordedStep]) -> Vec<Fault> {
        let mut faults: Vec<Fault> = Vec::new();
        for Condition { state, repair, origin } in conditions(cluster, script, self.options) {
            let Some(class) = self.class_of(&state) else { continue };
            let when = origin.map(|origin| Stamp { at: origin.when.at, steps: origin.before + 1 });
            // If the same step has brought about an earlier condition, this one only adds to that fault's repair.
            if let Some(same) = faults.iter_mut().find(|fault| when.is_some() && fault.when == when) {
                same.undo.steps.push(AddedStep::at_once(repair));
                continue;
            }
            let step = origin.map_or(state, |origin| origin.step.clone());
            let is_partial = is_partly_undone(&step, cluster);
            faults.push(Fault { step, when, message: None, is_partial, class, undo: Change::taking(repair) });
        }
        shorten_healing(&mut faults);
        faults
    }

    /// The faults among the steps that a replay repeats. Each is undone by leaving out its step.
    pub(super) fn planned(&self, plan: &[PlannedStep], goal: Goal) -> Vec<Fault> {
        let fault = |planned: &PlannedStep| {
            // Many scripts begin with a timeout, only to choose their first leader.
            let elects_first_leader =
                matches!(planned.step, Step::Timeout(..)) && self.first_election == Some(planned.before + 1);
            if elects_first_leader || planned.is_drop_on_cut_link() {
                return None;
            }
            Some(Fault {
                class: if is_incidental_timeout(planned, goal) {
                    FaultClass::Background
                } else {
                    self.class_of(&planned.step)?
                },
                step: planned.step.clone(),
                when: Some(Stamp { at: planned.when.at, steps: planned.before + 1 }),
                message: planned.message.map(|message| message.kind),
                is_partial: false,
                undo: Change::omitting(planned.before),
            })
        };
        plan.iter().filter_map(fault).collect()
    }

    /// The kind of fault that a step is. `None` if it is no fault: an ordinary request, a repair, or a return to
    /// normal.
    fn class_of(&self, step: &Step) -> Option<FaultClass> {
        let usual = LinkRules::default();
        Some(match step {
            Step::Set(name, value) if &**name == BUG && &**value != NO_BUG => FaultClass::BrokenAssumption,
            Step::Set(name, value) => self.class_of_option(name, value)?,
            Step::SetOn(_, name, value) => match self.class_of_option(name, value)? {
                FaultClass::BrokenAssumption => FaultClass::BrokenAssumption,
                _ => FaultClass::NodeOption,
            },
            Step::ChangeDisk(_, DiskOp::Wipe | DiskOp::Restore)
            | Step::AdminCommand(_, AdminCommand::ForceNewCluster) => FaultClass::BrokenAssumption,
            Step::Drift(_, drift) if self.drift_bound.is_some_and(|bound| drift.exceeds(bound)) => {
                FaultClass::BrokenAssumption
            }
            Step::Drift(_, drift) if drift.is_off() => FaultClass::Failure,
            Step::Rule(_, Rule::Latency(latency)) if latency.max <= usual.latency.max => return None,
            Step::Rule(_, rule) if !rules(usual).contains(rule) => FaultClass::Failure,
            Step::Disk(_, time) if time.max > Span::ZERO => FaultClass::Failure,
            Step::Crash(_) | Step::Tear(_) | Step::Pause(_) | Step::Cut(_) | Step::Isolate(_) | Step::Partition(_) => {
                FaultClass::Failure
            }
            Step::Request { read: Some(_), .. } => FaultClass::Mode,
            Step::Drop(_) | Step::Duplicate(_) | Step::Delay(..) => FaultClass::Message,
            Step::AdminCommand(..) | Step::Timeout(..) | Step::Align => FaultClass::Operator,

            // The guards above have found these values to be normal.
            Step::Drift(..) | Step::Rule(..) | Step::Disk(..) => return None,
            // Repairs.
            Step::Restart(_) | Step::Resume(_) | Step::ResumeAll | Step::Heal(_) | Step::Spread => return None,
            // Ordinary operation.
            Step::Until(_)
            | Step::Deliver(_)
            | Step::Flush(_)
            | Step::Wake(_)
            | Step::Start(_)
            | Step::Traffic(_)
            | Step::Request { read: None, .. }
            | Step::ChangeDisk(_, DiskOp::Backup) => return None,
        })
    }

    /// The kind of fault that this value of an option is. `None` if it is the normal value.
    fn class_of_option(&self, name: &str, value: &str) -> Option<FaultClass> {
        Some(match self.option(name).filter(|normal| normal.value != value)? {
            OptionCard { safety: true, .. } => FaultClass::BrokenAssumption,
            OptionCard { kind: Kind::Span | Kind::Spread, .. } => FaultClass::Timing,
            OptionCard { kind: Kind::Word(_), .. } => FaultClass::Mode,
            OptionCard { kind: Kind::Switch, .. } if value == "false" => FaultClass::Mode,
            OptionCard { kind: Kind::Switch, .. } => FaultClass::Background,
            OptionCard { kind: Kind::Number | Kind::Share | Kind::Text, .. } => FaultClass::Size,
        })
    }
}

/// Whether a step forces a timeout that would have come anyway, or that only sets the scene for a wrong result.
fn is_incidental_timeout(planned: &PlannedStep, goal: Goal) -> bool {
    let Step::Timeout(_, timer) = planned.step else { return false };
    let sets_scene = planned.when.at == Time::START || planned.leader.is_none();
    let is_about_leader = matches!(goal, Goal::Leadership(_) | Goal::Holds { .. });
    timer == "heartbeat" || (sets_scene && !is_about_leader)
}

/// If only one fault has cut links, and it has cut several, replaces its repair with the single step `heal all`.
fn shorten_healing(faults: &mut [Fault]) {
    let mut cuts = faults.iter_mut().filter(|fault| matches!(fault.undo.steps[0].step, Step::Heal(_)));
    if let (Some(only), None) = (cuts.next(), cuts.next())
        && only.undo.steps.len() > 1
    {
        only.undo = Change::taking(Step::Heal(Links::All));
    }
}
