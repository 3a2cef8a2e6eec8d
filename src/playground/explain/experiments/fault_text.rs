//! Words a fault in two ways: as a claim of its own, and as a noun phrase for the sentence that names a cause.

use super::conditions::BUG;
use super::faults::{Fault, Normal};
use crate::playground::explain::claim::{Claim, rounded_time};
use crate::playground::explain::finding::Finding;
use crate::protocol::{NodeName, Sentence, claim, listed};
use crate::rng::Ratio;
use crate::sim::{DiskOp, Drift, Links, Rule, Step, describe_change, links_name};
use crate::types::{MessageId, NodeId, NodeSet, Process, Time};

pub(super) struct FaultText<'a> {
    pub normal: &'a Normal<'a>,
    pub name: NodeName<'a>,
}

impl FaultText<'_> {
    /// Words a fault as a claim, with its step and its time among the values. That is an entry of
    /// [`Experiment::faults`](crate::playground::explain::Experiment::faults).
    pub(super) fn claim(&self, fault: &Fault) -> Claim {
        let section = match &fault.step {
            Step::Set(option, _) => self.section_of(option),
            _ => "",
        };
        let mut claim = match self.sentence(fault) {
            Some(sentence) => Claim::new(section, &sentence, self.name),
            None => {
                let (event, values, text) = describe_change(&fault.step, self.name).write(self.name);
                let mut claim = Claim::new("", &claim!("event"(event), "{}.", text), self.name);
                claim.values.extend(&values);
                claim
            }
        };
        claim.values.add("step", &fault.step.to_string());
        claim.values.add("repaired", &fault.needs_repair());
        if fault.is_partial {
            claim.values.add("partial", &true);
        }
        if let Some(when) = fault.when {
            claim.values.add("at", &when.at);
        }
        claim
    }

    /// States a fault: "n2 crashes." `None` for a change of links, clocks or disks, whose text comes from the event
    /// list.
    fn sentence(&self, fault: &Fault) -> Option<Sentence> {
        let step = fault.step.to_string();
        Some(match &fault.step {
            Step::Crash(node) | Step::Tear(node) if fault.needs_repair() => {
                claim!("down"(nodes = NodeSet::only(*node)), "{nodes} is down.")
            }
            Step::Crash(node) | Step::Tear(node) => claim!("crashes"(node), "{node} crashes."),
            Step::Pause(node) => claim!("paused"(nodes = NodeSet::only(*node)), "{nodes} is paused."),
            Step::Timeout(node, timer) => {
                claim!("timeout-forced"(node, timer), "{node}'s {timer} timer is forced to run out.")
            }
            Step::Request { client, read: Some(read), .. } => {
                claim!("read-chosen"(client, read), "{client} reads `by {read}`.")
            }
            Step::Set(option, bug) if &**option == BUG => {
                claim!("bug-injected"(bug = bug.to_string()), "The bug `{bug}` is injected.")
            }
            Step::Set(option, value) => claim!(
                "setting"(option = option.to_string(), value = value.to_string()),
                "The cluster has `{option} = {value}`."
            ),
            Step::SetOn(node, option, value) => claim!(
                "setting"(option = option.to_string(), value = value.to_string(), node),
                "{node} has `{option} = {value}`."
            ),
            Step::Drift(node, drift) => claim!(
                "drift-beyond-bound"(node, drift = drift.to_string(), bound = self.exceeded_bound(*drift)?.to_string()),
                "{node}'s clock {}, beyond the `drift_bound` of {bound}.",
                drift.told()
            ),
            Step::Cut(_) | Step::Isolate(_) | Step::Partition(_) | Step::Rule(..) | Step::Disk(..) => return None,
            Step::ChangeDisk(node, op) => {
                let action = if *op == DiskOp::Wipe { "wipe" } else { "restore" };
                claim!("step-taken"(step, action, node), "The step `{step}` is taken.")
            }
            Step::Drop(id) => message_fault(fault, "drop", *id),
            Step::Duplicate(id) => message_fault(fault, "duplicate", *id),
            Step::Delay(id, _) => message_fault(fault, "delay", *id),
            _ => claim!("step-taken"(step), "The step `{step}` is taken."),
        })
    }

    /// Where a paper describes an option. Other sources, such as a version of the format, tell a learner nothing.
    pub(super) fn section_of(&self, option: &str) -> &'static str {
        self.normal.option(option).map(|option| option.section).filter(|section| section.contains('§')).unwrap_or("")
    }

    fn exceeded_bound(&self, drift: Drift) -> Option<Ratio> {
        self.normal.drift_bound.filter(|bound| drift.exceeds(*bound))
    }

    /// Names faults in their order: `the crashes of n2 and n4 at 1s and the pause of n3 at 2s`.
    pub(super) fn noun_phrase(&self, faults: &[&Fault]) -> String {
        let groups: Vec<&[&Fault]> = faults.chunk_by(|one, other| are_alike(one, other)).collect();
        // A time that all faults share is told once, at the end.
        let is_simultaneous = groups.windows(2).all(|pair| time_phrase(pair[0]) == time_phrase(pair[1]));
        let mut phrases = Vec::new();
        for (index, group) in groups.iter().enumerate() {
            let mut phrase = self.group_phrase(group);
            let is_last = index + 1 == groups.len();
            if is_last || !is_simultaneous {
                phrase += &time_phrase(group);
            }
            phrases.push(phrase);
        }
        match &phrases[..] {
            // A comma keeps the two `and`s apart.
            [first, last] if first.contains(" and ") || last.contains(" and ") => format!("{first}, and {last}"),
            _ => listed(phrases),
        }
    }

    /// Names faults that differ only in their targets, without their times: `the crashes of n2 and n4`.
    fn group_phrase(&self, faults: &[&Fault]) -> String {
        let first = faults[0];
        if faults.len() == 1 {
            let remains = if first.is_partial { "what remains of " } else { "" };
            return format!("{remains}{}", self.phrase_without_time(first));
        }
        let mut targets: Vec<Process> = faults.iter().filter_map(|fault| target(fault)).collect();
        targets.sort_unstable();
        targets.dedup();
        let targets = listed(targets.into_iter().map(|target| self.process_name(target)));
        match &first.step {
            Step::Pause(_) => format!("the pauses of {targets}"),
            Step::Timeout(..) => format!("the forced timeouts of {targets}"),
            Step::Drop(id) => {
                format!("the dropped {} messages from {} to {targets}", message_kind(first), self.process_name(id.from))
            }
            _ => format!("the crashes of {targets}"),
        }
    }

    fn process_name(&self, process: Process) -> String {
        process.node().map_or_else(|| process.to_string(), self.name)
    }

    /// Names one fault, without its time: `n2's crash`.
    fn phrase_without_time(&self, fault: &Fault) -> String {
        let name = |node: &NodeId| (self.name)(*node);
        let place = |links: &Links| links_name(*links, self.name);
        let message = |MessageId { from, to, .. }: &MessageId| {
            format!("{} from {} to {}", message_kind(fault), self.process_name(*from), self.process_name(*to))
        };
        match &fault.step {
            Step::Crash(node) | Step::Tear(node) => format!("{}'s crash", name(node)),
            Step::Pause(node) => format!("{}'s pause", name(node)),
            Step::Isolate(node) => format!("{}'s isolation", name(node)),
            Step::Partition(_) => "the network partition".to_string(),
            Step::Cut(Links::All) => "the outage of all links".to_string(),
            Step::Cut(links) => format!("the cut link {}", place(links)),
            Step::Rule(links, rule) => format!("{} {}", rule_phrase(*rule), place(links)),
            Step::Disk(Some(node), time) => format!("{}'s slow disk ({time} per write)", name(node)),
            Step::Disk(None, time) => format!("every node's slow disk ({time} per write)"),
            Step::Drift(node, drift) => match self.exceeded_bound(*drift) {
                Some(bound) => {
                    format!("{}'s clock drift ({drift}, beyond the `drift_bound` of {bound})", name(node))
                }
                None => format!("{}'s clock drift ({drift})", name(node)),
            },
            Step::Set(option, bug) if &**option == BUG => format!("the injected bug `{bug}`"),
            Step::Set(option, value) => format!("the setting `{option} = {value}`"),
            Step::SetOn(node, option, value) => format!("the setting `{option} = {value}` on {}", name(node)),
            Step::Timeout(node, _) => format!("{}'s forced timeout", name(node)),
            Step::Request { client, read: Some(read), .. } => format!("{client}'s read `by {read}`"),
            Step::ChangeDisk(node, DiskOp::Wipe) => format!("{}'s wiped disk", name(node)),
            Step::ChangeDisk(node, ..) => format!("the restore of {}'s disk from a backup", name(node)),
            Step::Drop(id) => format!("the dropped {}", message(id)),
            Step::Duplicate(id) => format!("the duplicated {}", message(id)),
            Step::Delay(id, _) => format!("the delayed {}", message(id)),
            step => format!("the command `{step}`"),
        }
    }
}

/// The process that a fault hits, if faults of its kind can share a phrase.
fn target(fault: &Fault) -> Option<Process> {
    match fault.step {
        Step::Crash(node) | Step::Pause(node) | Step::Timeout(node, _) => Some(node.into()),
        Step::Drop(id) => Some(id.to),
        _ => None,
    }
}

/// Whether two faults differ only in their targets and their times.
fn are_alike(one: &Fault, other: &Fault) -> bool {
    match (&one.step, &other.step) {
        (Step::Drop(own), Step::Drop(id)) => own.from == id.from && one.message == other.message,
        (Step::Crash(_), Step::Crash(_))
        | (Step::Pause(_), Step::Pause(_))
        | (Step::Timeout(..), Step::Timeout(..)) => true,
        _ => false,
    }
}

/// ` at 1s`, or ` between 1s and 2s` for faults that [are alike](are_alike). Empty for the start of the run.
fn time_phrase(faults: &[&Fault]) -> String {
    let time_of = |fault: &Fault| fault.when.map_or(Time::START, |when| rounded_time(when.at));
    let first = time_of(faults[0]);
    let last = time_of(faults[faults.len() - 1]);
    let is_state =
        matches!(faults[0].step, Step::Rule(..) | Step::Disk(..) | Step::Drift(..) | Step::Set(..) | Step::SetOn(..));
    if first != last {
        format!(" between {first} and {last}")
    } else if first == Time::START {
        String::new()
    } else if is_state {
        format!(" from {first} on")
    } else {
        format!(" at {first}")
    }
}

/// Whether a finding only states a fault of this kind, and so adds nothing once the fault is named as a cause. A
/// finding with a time of its own must be about the same moment.
pub(super) fn describes(finding: &Finding, fault: &Fault) -> bool {
    use Finding::*;
    match (&fault.step, finding) {
        (Step::Drop(_), MessageLost { at, .. }) | (Step::Timeout(..), TimedOut { at, .. }) => {
            fault.when.is_some_and(|when| when.at == *at)
        }
        (Step::Crash(_) | Step::Tear(_), Down(_))
        | (Step::Pause(_), Paused(_))
        | (Step::Cut(_) | Step::Isolate(_) | Step::Partition(_), CutOff { .. } | LinkCut { .. })
        | (Step::Rule(_, Rule::Loss(_)), NetworkLossy(_) | LinksLossy { .. } | LinkLossy { .. }) => true,
        (Step::Set(option, _), UnsafeOption { .. }) => &**option == BUG,
        _ => false,
    }
}

fn message_fault(fault: &Fault, action: &'static str, MessageId { from, to, .. }: MessageId) -> Sentence {
    let step = fault.step.to_string();
    claim!("step-taken"(step, action, from, to, message = message_kind(fault)), "The step `{step}` is taken.")
}

fn message_kind(fault: &Fault) -> &'static str {
    fault.message.map_or("message", crate::sim::message_kind)
}

fn rule_phrase(rule: Rule) -> String {
    match rule {
        Rule::Latency(latency) => format!("the latency of {latency}"),
        Rule::Loss(share) => format!("the {share} message loss"),
        Rule::Duplication(share) => format!("the {share} message duplication"),
        Rule::Reordering(share) => format!("the {share} message reordering"),
    }
}
