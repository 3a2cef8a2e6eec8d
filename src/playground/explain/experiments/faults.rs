//! The faults and unusual settings of a run, each with the change that undoes it, and what else may help.

use super::cluster::ExperimentCluster;
use super::runner::Change;
use crate::playground::explain::claim::Claim;
use crate::playground::timeline::RecordedStep;
use crate::playground::view::OptionCard;
use crate::protocol::view::Kind;
use crate::protocol::{AdminCommand, FullBuild, Listed, NO_BUG, NodeName, claim};
use crate::rng::Ratio;
use crate::sim::{DiskOp, Drift, LinkRules, Links, Rule, Step, describe_change};
use crate::types::{NodeId, NodeSet, Process, Span, Spread, Time};

/// The option that injects bugs.
const BUG: &str = "bug";

/// Something that a run can do without.
pub(super) struct Fault {
    /// The step that brought it about, or one that would.
    step: Step,
    /// When the run got that step, and the number of the step; none if the fault is in force where the copies start.
    pub when: Option<(Time, u64)>,
    pub undo: Change,
    pub suspicion: Suspicion,
}

/// The order in which faults are tried and told. Any of them can be a cause, but an answer has room for only a few.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Suspicion {
    /// The guarantees assume that it does not happen.
    Breach,
    /// A node, a link, a disk or a clock does not work as it should.
    Failure,
    /// A choice of how the protocol does something, such as reads.
    Mode,
    Setting,
    /// Someone has dropped, copied or delayed one message.
    Message,
    /// A command of an operator, or a timeout that is set or forced. These change almost any schedule.
    Timing,
}

/// What counts as normal in a run.
pub(super) struct Normal<'a> {
    /// The options of the protocol, each with the value that it has unless someone sets it.
    pub options: &'a [OptionCard],
    pub drift_bound: Option<Ratio>,
}

/// The rules of a link, as steps set them.
fn rules(LinkRules { latency, loss, duplication, reordering }: LinkRules) -> [Rule; 4] {
    [Rule::Loss(loss), Rule::Latency(latency), Rule::Duplication(duplication), Rule::Reordering(reordering)]
}

fn set(name: &str, value: &str) -> Step {
    Step::Set(name.into(), value.into())
}

impl Normal<'_> {
    fn option(&self, name: &str) -> Option<&OptionCard> {
        self.options.iter().find(|option| option.name == name)
    }

    /// None if the step is no fault: an ordinary request, a repair, or a return to normal.
    fn suspicion(&self, step: &Step) -> Option<Suspicion> {
        let usual = LinkRules::default();
        Some(match step {
            Step::Set(name, value) if &**name == BUG && &**value != NO_BUG => Suspicion::Breach,
            Step::Set(name, value) | Step::SetOn(_, name, value, _) => {
                match self.option(name).filter(|option| option.value != **value)? {
                    OptionCard { safety: true, .. } => Suspicion::Breach,
                    OptionCard { kind: Kind::Span | Kind::Spread, .. } => Suspicion::Timing,
                    OptionCard { kind: Kind::Word(_), .. } => Suspicion::Mode,
                    _ => Suspicion::Setting,
                }
            }
            Step::ChangeDisk(_, DiskOp::Wipe | DiskOp::Restore, _)
            | Step::AdminCommand(_, AdminCommand::ForceNewCluster(_)) => Suspicion::Breach,
            Step::Drift(_, drift) if self.drift_bound.is_some_and(|bound| drift.exceeds(bound)) => Suspicion::Breach,
            Step::Drift(_, drift) if drift.is_off() => Suspicion::Failure,
            Step::Rule(_, Rule::Latency(latency)) if latency.max <= usual.latency.max => return None,
            Step::Rule(_, rule) if !rules(usual).contains(rule) => Suspicion::Failure,
            Step::Disk(_, time) if time.max > Span::ZERO => Suspicion::Failure,
            Step::Crash(_) | Step::Tear(_) | Step::Pause(_) | Step::Cut(_) | Step::Isolate(_) | Step::Partition(_) => {
                Suspicion::Failure
            }
            Step::Request { read: Some(_), .. } => Suspicion::Mode,
            Step::Drop(_) | Step::Duplicate(_) | Step::Delay(..) => Suspicion::Message,
            Step::AdminCommand(..) | Step::Timeout(..) | Step::Align => Suspicion::Timing,
            _ => return None,
        })
    }

    /// The faults that are in force in a cluster.
    pub(super) fn in_force(&self, cluster: &dyn ExperimentCluster) -> Vec<Fault> {
        let states = [machine_states(cluster), link_states(cluster), self.option_states(cluster)];
        let fault = |(step, undo): (Step, Step)| {
            Some(Fault { suspicion: self.suspicion(&step)?, step, when: None, undo: Change::taking(None, undo) })
        };
        states.into_iter().flatten().filter_map(fault).collect()
    }

    /// The faults among the steps of a plan, the latest first.
    pub(super) fn planned(&self, plan: &[RecordedStep]) -> Vec<Fault> {
        let fault = |(index, RecordedStep { when, before, step }): (usize, &RecordedStep)| {
            let instead = match step.clone() {
                Step::Request { client, command, to, .. } => Some(Step::Request { client, command, to, read: None }),
                _ => None,
            };
            let undo = Change { from: Some(index), steps: Vec::new(), edits: vec![(index, instead)] };
            // Many scripts begin with a timeout, only to choose their first leader.
            let is_opening_timeout = *before == 0 && matches!(step, Step::Timeout(..));
            if is_opening_timeout {
                return None;
            }
            let suspicion = self.suspicion(step)?;
            Some(Fault { step: step.clone(), when: Some((when.at, before + 1)), undo, suspicion })
        };
        plan.iter().enumerate().rev().filter_map(fault).collect()
    }

    /// Each option as the step that gives it its value, with the step that gives it the normal one.
    fn option_states(&self, cluster: &dyn ExperimentCluster) -> Vec<(Step, Step)> {
        let mut states = Vec::from_iter(cluster.bug().map(|bug| (set(BUG, &bug), set(BUG, NO_BUG))));
        // A preset only stands for other options.
        for (option, normal) in cluster.options().iter().zip(self.options).filter(|(it, _)| it.name != "preset") {
            let name = option.name;
            let normal = &normal.value[..];
            states.push((set(name, &option.value), set(name, normal)));
            for (node, value) in option.node_values.split(", ").filter_map(|own| own.split_once(' ')) {
                let on = |value: &str| Some(Step::SetOn(node.parse().ok()?, name.into(), value.into(), FullBuild));
                states.extend(on(value).zip(on(normal)));
            }
        }
        states
    }

    /// The fault as a sentence.
    pub(super) fn tell(&self, fault: &Fault, name: NodeName<'_>) -> Claim {
        let only = |node: &NodeId| Listed(NodeSet::EMPTY.with(*node));
        let mut section = "";
        let mut quoted = None;
        let sentence = match (&fault.step, self.drift_bound) {
            (Step::Crash(node), _) if fault.when.is_none() => claim!("down"(nodes = only(node)), "{nodes} is down."),
            (Step::Crash(node) | Step::Tear(node), _) => claim!("crashes"(node), "{node} crashes."),
            (Step::Timeout(node, timer), _) => {
                claim!("timeout-forced"(node, timer), "The {timer} timer of {node} is made to run out.")
            }
            (Step::Request { client, read: Some(read), .. }, _) => {
                claim!("read-chosen"(client, read), "{client} reads `by {read}`.")
            }
            (Step::Pause(node), _) => claim!("paused"(nodes = only(node)), "{nodes} is paused."),
            (Step::Set(option, bug), _) if &**option == BUG => {
                claim!("bug-injected"(bug = bug.to_string()), "The bug `{bug}` is injected.")
            }
            (Step::Set(option, value), _) => {
                section = self.option(option).map_or("", |option| option.section);
                let option = option.to_string();
                let value = value.to_string();
                claim!("setting"(option, value), "The cluster has `{option} = {value}`.")
            }
            (Step::SetOn(node, option, value, _), _) => {
                let option = option.to_string();
                let value = value.to_string();
                claim!("setting"(option, value, node), "{node} has `{option} = {value}`.")
            }
            (Step::Drift(node, drift), Some(bound)) if drift.exceeds(bound) => claim!(
                "drift-beyond-bound"(node, drift = drift.to_string(), bound = bound.to_string()),
                "The clock of {node} {}, beyond the `drift_bound` of {bound}.",
                drift.told()
            ),
            (
                Step::Cut(_)
                | Step::Isolate(_)
                | Step::Partition(_)
                | Step::Rule(..)
                | Step::Drift(..)
                | Step::Disk(..),
                _,
            ) => {
                let (event, values, text) = describe_change(&fault.step, name).write(name);
                quoted = Some(values);
                claim!("event"(event), "{}.", text)
            }
            (step, _) => claim!("step-taken"(step = step.to_string()), "The step `{step}` is taken."),
        };
        let mut claim = Claim::new(section, &sentence, name);
        quoted.iter().for_each(|values| claim.values.extend(values));
        if let Some((at, _)) = fault.when {
            claim.values.extend(&claim!("event"(at), "").write(name).1);
        }
        claim
    }

    /// The options that may help, each with its values to try: switches that are off, and longer timeouts. A switch
    /// that someone has turned off is a fault already.
    pub(super) fn remedies(&self, cluster: &dyn ExperimentCluster) -> Vec<(&OptionCard, Vec<String>)> {
        let longer = |text: &str, factor: u64| {
            let Spread { min, max } = text.parse().ok()?;
            Some(Spread { min: Span(min.0 * factor), max: Span(max.0 * factor) }.to_string())
        };
        let mut switches = Vec::new();
        let mut times = Vec::new();
        for (option, normal) in cluster.options().iter().zip(self.options).filter(|(option, _)| !option.safety) {
            match option.kind {
                Kind::Switch if option.value == "false" && normal.value == "false" => {
                    switches.push((normal, vec!["true".to_string()]));
                }
                Kind::Spread => {
                    times.push((normal, [3, 10].iter().filter_map(|factor| longer(&option.value, *factor)).collect()));
                }
                _ => {}
            }
        }
        switches.append(&mut times);
        switches
    }
}

/// The state of each machine as steps, each with the step that makes it normal.
fn machine_states(cluster: &dyn ExperimentCluster) -> Vec<(Step, Step)> {
    let mut states = Vec::new();
    let at_once = Spread::exactly(Span::ZERO);
    let machines = || NodeId::all(cluster.count()).map(|id| (id, cluster.machine(id)));
    let first_disk = cluster.machine(NodeId(1)).disk;
    let has_equal_disks = machines().all(|(_, machine)| machine.disk == first_disk);
    for (id, machine) in machines() {
        if !machine.up {
            states.push((Step::Crash(id), Step::Restart(id)));
        }
        if machine.paused {
            states.push((Step::Pause(id), Step::Resume(id)));
        }
        if !has_equal_disks {
            states.push((Step::Disk(Some(id), machine.disk), Step::Disk(Some(id), at_once)));
        }
        states.push((Step::Drift(id, machine.drift), Step::Drift(id, Drift::default())));
    }
    if has_equal_disks {
        states.push((Step::Disk(None, first_disk), Step::Disk(None, at_once)));
    }
    states
}

/// The same for links. Both directions count as one link if they are alike.
fn link_states(cluster: &dyn ExperimentCluster) -> Vec<(Step, Step)> {
    let table = cluster.links();
    let normal = rules(LinkRules::default());
    let ordinary = rules(table.ordinary);
    let mut states = Vec::new();
    for (rule, normal) in ordinary.into_iter().zip(normal) {
        states.push((Step::Rule(Links::All, rule), Step::Rule(Links::All, normal)));
    }

    // `cut all` also cuts links that carry nothing, such as those between clients.
    let is_used = |from: Process, to: Process| from != to && (from.node().is_some() || to.node().is_some());
    for from in table.processes() {
        for to in table.processes().filter(|to| is_used(from, *to)) {
            let link = table.get(from, to);
            let back = table.get(to, from);
            // Two directions that are alike are listed once, when the lower process is the sender.
            let links = |is_alike: bool| match is_alike {
                true => (from < to).then_some(Links::Both(from, to)),
                false => Some(Links::One(from, to)),
            };
            if link.cut
                && let Some(links) = links(back.cut)
            {
                states.push((Step::Cut(links), Step::Heal(links)));
            }
            let Some(own) = link.rules else { continue };
            let Some(links) = links(back.rules == link.rules) else { continue };
            for (index, rule) in rules(own).into_iter().enumerate() {
                // A rule that the whole network has is listed already.
                if rule != ordinary[index] {
                    states.push((Step::Rule(links, rule), Step::Rule(links, normal[index])));
                }
            }
        }
    }
    states
}
