//! Lists the conditions of a cluster: the state of its machines, links and options.
//!
//! A condition has a step that would bring it about (`state`), a step that makes it normal (`repair`), and the step of
//! the run that did bring it about (`origin`). `faults.rs` decides which conditions are faults.

use super::cluster::ExperimentCluster;
use crate::playground::timeline::RecordedStep;
use crate::playground::view::OptionCard;
use crate::protocol::NO_BUG;
use crate::sim::{Drift, LinkRules, Links, Rule, Step};
use crate::types::{NodeId, Process, Span, Spread};

/// The option that injects bugs.
pub(super) const BUG: &str = "bug";
/// The option that only stands for other options.
const PRESET: &str = "preset";

/// One aspect of a cluster's state, whether normal or not.
#[derive(PartialEq)]
pub(super) struct Condition<'a> {
    pub state: Step,
    pub repair: Step,
    /// The step of the run that brought it about. `None` for a setting, and for a node that has panicked.
    pub origin: Option<&'a RecordedStep>,
}

/// Collects the conditions of a cluster.
struct ConditionCollector<'a, 'c> {
    cluster: &'c dyn ExperimentCluster,
    script: &'a [RecordedStep],
    found: Vec<Condition<'a>>,
}

/// The conditions of a cluster that has had the steps of `script`.
pub(super) fn conditions<'a>(
    cluster: &dyn ExperimentCluster,
    script: &'a [RecordedStep],
    normal_options: &[OptionCard],
) -> Vec<Condition<'a>> {
    let mut collector = ConditionCollector { cluster, script, found: Vec::new() };
    collector.add_machines();
    collector.add_disks();
    collector.add_links();
    collector.add_options(normal_options);
    collector.found
}

/// The rules of a link, as steps set them.
pub(super) fn rules(LinkRules { latency, loss, duplication, reordering }: LinkRules) -> [Rule; 4] {
    [Rule::Loss(loss), Rule::Latency(latency), Rule::Duplication(duplication), Rule::Reordering(reordering)]
}

impl<'a> ConditionCollector<'a, '_> {
    fn last_step(&self, matches: &dyn Fn(&Step) -> bool) -> Option<&'a RecordedStep> {
        self.script.iter().rfind(|recorded| matches(&recorded.step))
    }

    /// Adds a condition whose origin is the last step that was exactly `state`.
    fn add(&mut self, state: Step, repair: Step) {
        let origin = self.last_step(&|step| *step == state);
        self.found.push(Condition { state, repair, origin });
    }

    /// Adds each node's crash or pause, if any, and its clock drift.
    fn add_machines(&mut self) {
        for id in self.cluster.nodes() {
            let machine = self.cluster.machine(id);
            if !machine.up {
                let stops = [Step::Crash(id), Step::Tear(id)];
                let starts = [Step::Restart(id), Step::ResumeAll];
                let last = self.last_step(&|step| stops.contains(step) || starts.contains(step));
                // If the script last started the node, it is down because it has panicked, and no step is to blame.
                let origin = last.filter(|last| stops.contains(&last.step));
                self.found.push(Condition { state: Step::Crash(id), repair: Step::Restart(id), origin });
            }
            if machine.paused {
                self.add(Step::Pause(id), Step::Resume(id));
            }
            self.add(Step::Drift(id, machine.drift), Step::Drift(id, Drift::default()));
        }
    }

    /// Adds the speed of the disks: as one condition if they were all set together, and otherwise as one per node.
    fn add_disks(&mut self) {
        let instant = Spread::exactly(Span::ZERO);
        let first = self.cluster.machine(NodeId(1)).disk;
        let are_equal = self.cluster.nodes().all(|id| self.cluster.machine(id).disk == first);
        let last_change = self.last_step(&|step| matches!(step, Step::Disk(..)));
        let were_set_together = last_change.is_none_or(|last| last.step == Step::Disk(None, first));
        if are_equal && were_set_together {
            self.add(Step::Disk(None, first), Step::Disk(None, instant));
            return;
        }
        for id in self.cluster.nodes() {
            let disk = self.cluster.machine(id).disk;
            let state = Step::Disk(Some(id), disk);
            let origin = self.last_step(&|step| *step == state || *step == Step::Disk(None, disk));
            self.found.push(Condition { state, repair: Step::Disk(Some(id), instant), origin });
        }
    }

    /// Adds the rules of the whole network, such as its latency, and then what differs on single links.
    fn add_links(&mut self) {
        let table = self.cluster.links();
        for (rule, normal) in rules(table.ordinary).into_iter().zip(rules(LinkRules::default())) {
            self.add(Step::Rule(Links::All, rule), Step::Rule(Links::All, normal));
        }
        // `cut all` also cuts links that carry nothing, such as those between clients.
        let is_used = |one: Process, other: Process| one.node().is_some() || other.node().is_some();
        for one in table.processes() {
            for other in table.processes().filter(|other| one < *other && is_used(one, *other)) {
                self.add_link(one, other);
            }
        }
    }

    /// Adds the conditions of a link. One that holds in both directions is added once, as a step for both.
    fn add_link(&mut self, one: Process, other: Process) {
        let both = Links::Both(one, other);
        // Written as steps for both directions, the conditions of the two directions can be compared.
        let mut shared = self.link_conditions(one, other, both);
        let back = self.link_conditions(other, one, both);
        shared.retain(|condition| back.contains(condition));

        for (from, to) in [(one, other), (other, one)] {
            let as_one_way = self.link_conditions(from, to, Links::One(from, to));
            let as_two_way = self.link_conditions(from, to, both);
            for (one_way, two_way) in as_one_way.into_iter().zip(as_two_way) {
                if !shared.contains(&two_way) {
                    self.found.push(one_way);
                }
            }
        }
        self.found.append(&mut shared);
    }

    /// The cut of one direction, if any, and its rules that differ from the network's. The steps name `links`.
    fn link_conditions(&self, from: Process, to: Process, links: Links) -> Vec<Condition<'a>> {
        let table = self.cluster.links();
        let link = table.get(from, to);
        let mut found = Vec::new();
        if link.cut {
            let origin = self.last_step(&|step| cuts(step, from, to));
            found.push(Condition { state: Step::Cut(links), repair: Step::Heal(links), origin });
        }
        let Some(own) = link.rules else { return found };
        for (rule, normal) in rules(own).into_iter().zip(rules(LinkRules::default())) {
            let is_rule_of_network = rules(table.ordinary).contains(&rule);
            if !is_rule_of_network {
                let sets_it =
                    |step: &Step| matches!(step, Step::Rule(on, set) if *set == rule && on.contains(from, to));
                let origin = self.last_step(&sets_it);
                found.push(Condition { state: Step::Rule(links, rule), repair: Step::Rule(links, normal), origin });
            }
        }
        found
    }

    /// Adds the injected bug and each option, and also the option of each node that has its own value.
    fn add_options(&mut self, normal_options: &[OptionCard]) {
        if let Some(bug) = self.cluster.bug() {
            self.add_option(None, BUG, &bug, NO_BUG);
        }
        for (option, normal) in self.cluster.options().iter().zip(normal_options) {
            if option.name == PRESET {
                continue;
            }
            self.add_option(None, option.name, &option.value, &normal.value);
            for node in self.cluster.nodes() {
                if let Some(value) = self.cluster.option_on(node, option.name)
                    && value != option.value
                {
                    self.add_option(Some(node), option.name, &value, &normal.value);
                }
            }
        }
    }

    /// Adds that an option has `value` instead of `normal`: on one node, or on all if `node` is `None`.
    fn add_option(&mut self, node: Option<NodeId>, name: &str, value: &str, normal: &str) {
        let set = |value: &str| match node {
            Some(node) => Step::SetOn(node, name.into(), value.into()),
            None => Step::Set(name.into(), value.into()),
        };
        // The step may spell the value in another way, such as `1000ms` for `1s`.
        let origin = self.last_step(&|step| match step {
            Step::Set(option, _) => node.is_none() && **option == *name,
            Step::SetOn(on, option, ..) => node == Some(*on) && **option == *name,
            _ => false,
        });
        self.found.push(Condition { state: set(value), repair: set(normal), origin });
    }
}

/// Whether some of what a step has done to links or disks has been undone since.
pub(super) fn is_partly_undone(step: &Step, cluster: &dyn ExperimentCluster) -> bool {
    let table = cluster.links();
    let is_undone = |from: Process, to: Process| match step {
        Step::Rule(links, rule) => {
            let in_force = rules(table.get(from, to).rules.unwrap_or(table.ordinary));
            links.contains(from, to) && !in_force.contains(rule)
        }
        _ => cuts(step, from, to) && !table.get(from, to).cut,
    };
    match step {
        Step::Disk(None, time) => cluster.nodes().any(|id| cluster.machine(id).disk != *time),
        _ => table.processes().any(|from| table.processes().any(|to| from != to && is_undone(from, to))),
    }
}

/// Whether a step cuts the link from `from` to `to`.
fn cuts(step: &Step, from: Process, to: Process) -> bool {
    match (step, from.node(), to.node()) {
        (Step::Cut(links), ..) => links.contains(from, to),
        (Step::Isolate(node), Some(from), Some(to)) => *node == from || *node == to,
        (Step::Partition(groups), Some(from), Some(to)) => {
            groups.iter().any(|group| group.contains(from) != group.contains(to))
        }
        _ => false,
    }
}
