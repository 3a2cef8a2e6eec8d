//! Words a fault in two ways: as a claim of its own, and as a noun phrase for the sentence that names a cause.

use super::conditions::BUG;
use super::faults::{Fault, Normal};
use crate::playground::why::claim::Claim;
use crate::protocol::{Listed, NodeName, Sentence, claim, listed};
use crate::rng::Ratio;
use crate::sim::{DiskOp, Drift, Links, Rule, Step, describe_change, links_name};
use crate::types::{MessageId, NodeId, NodeSet, Process, Time};

/// A cause that consists of many faults names those after the first only if that takes no more words than this.
const MAX_WORDS: usize = 12;

pub(super) struct FaultText<'a> {
    pub normal: &'a Normal<'a>,
    pub name: NodeName<'a>,
}

impl FaultText<'_> {
    /// An entry of [`Experiment::faults`](crate::playground::why::Experiment::faults).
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
        claim.values.add("repaired", &fault.is_repaired());
        if fault.is_partial {
            claim.values.add("partial", &true);
        }
        if let Some(when) = fault.when {
            claim.values.add("at", &when.at);
        }
        claim
    }

    /// `None` for a change of links, clocks or disks, which is quoted from the event list.
    fn sentence(&self, fault: &Fault) -> Option<Sentence> {
        let only = |node: &NodeId| Listed(NodeSet::EMPTY.with(*node));
        let step = fault.step.to_string();
        Some(match &fault.step {
            Step::Crash(node) | Step::Tear(node) if fault.is_repaired() => {
                claim!("down"(nodes = only(node)), "{nodes} is down.")
            }
            Step::Crash(node) | Step::Tear(node) => claim!("crashes"(node), "{node} crashes."),
            Step::Pause(node) => claim!("paused"(nodes = only(node)), "{nodes} is paused."),
            Step::Timeout(node, timer) => {
                claim!("timeout-forced"(node, timer), "The {timer} timer of {node} is made to run out.")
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
            Step::SetOn(node, option, value, _) => claim!(
                "setting"(option = option.to_string(), value = value.to_string(), node),
                "{node} has `{option} = {value}`."
            ),
            Step::Drift(node, drift) => claim!(
                "drift-beyond-bound"(node, drift = drift.to_string(), bound = self.exceeded_bound(*drift)?.to_string()),
                "The clock of {node} {}, beyond the `drift_bound` of {bound}.",
                drift.told()
            ),
            Step::Cut(_) | Step::Isolate(_) | Step::Partition(_) | Step::Rule(..) | Step::Disk(..) => return None,
            Step::ChangeDisk(node, op, _) => {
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

    /// `n2`, `acceptor 2`, or `the server` if there is only one.
    fn node_phrase(&self, node: NodeId) -> String {
        let name = (self.name)(node);
        if name.ends_with(|last: char| last.is_ascii_digit()) { name } else { format!("the {name}") }
    }

    fn exceeded_bound(&self, drift: Drift) -> Option<Ratio> {
        self.normal.drift_bound.filter(|bound| drift.exceeds(*bound))
    }

    /// Names the faults of one cause: `the crash of n2 at 1s, together with the pause of n3 at 2s`.
    pub(super) fn noun_phrase(&self, faults: &[Fault]) -> String {
        let [first, others @ ..] = faults else { return String::new() };
        // A time that all faults share is told once, at the end.
        let is_simultaneous = others.iter().all(|fault| time_phrase(fault) == time_phrase(first));
        let shared_time = if is_simultaneous { time_phrase(first) } else { String::new() };
        let phrase = |fault: &Fault| {
            let remains = if fault.is_partial { "what remains of " } else { "" };
            let own_time = if is_simultaneous { String::new() } else { time_phrase(fault) };
            format!("{remains}{}{own_time}", self.timeless_phrase(fault))
        };
        let crashed_node = |fault: &Fault| match fault.step {
            Step::Crash(node) if is_simultaneous => Some(self.node_phrase(node)),
            _ => None,
        };

        let rest = listed(others.iter().map(phrase));
        let phrases = if let Some(nodes) = faults.iter().map(crashed_node).collect::<Option<Vec<String>>>() {
            format!("the crash of {}", listed(nodes))
        } else if others.is_empty() {
            phrase(first)
        } else if others.len() == 1 || rest.split(' ').count() <= MAX_WORDS {
            format!("{}, together with {rest}", phrase(first))
        } else {
            format!("{}, together with {} more faults", phrase(first), others.len())
        };
        phrases + &shared_time
    }

    fn timeless_phrase(&self, fault: &Fault) -> String {
        let name = |node: &NodeId| self.node_phrase(*node);
        let place = |links: &Links| links_name(*links, &|node| self.node_phrase(node));
        let message = |MessageId { from, to, .. }: &MessageId| {
            let end = |end: &Process| end.node().map_or_else(|| end.to_string(), |node| self.node_phrase(node));
            format!("{} from {} to {}", message_kind(fault), end(from), end(to))
        };
        match &fault.step {
            Step::Crash(node) | Step::Tear(node) => format!("the crash of {}", name(node)),
            Step::Pause(node) => format!("the pause of {}", name(node)),
            Step::Isolate(node) => format!("the isolation of {}", name(node)),
            Step::Partition(_) => "the network partition".to_string(),
            Step::Cut(Links::All) => "the outage of all links".to_string(),
            Step::Cut(links) => format!("the cut link {}", place(links)),
            Step::Rule(links, rule) => format!("{} {}", rule_phrase(*rule), place(links)),
            Step::Disk(Some(node), time) => format!("the slow disk of {} ({time} per write)", name(node)),
            Step::Disk(None, time) => format!("the slow disk of every node ({time} per write)"),
            Step::Drift(node, drift) => match self.exceeded_bound(*drift) {
                Some(bound) => {
                    format!("the clock drift of {} ({drift}, beyond the `drift_bound` of {bound})", name(node))
                }
                None => format!("the clock drift of {} ({drift})", name(node)),
            },
            Step::Set(option, bug) if &**option == BUG => format!("the injected bug `{bug}`"),
            Step::Set(option, value) => format!("the setting `{option} = {value}`"),
            Step::SetOn(node, option, value, _) => format!("the setting `{option} = {value}` on {}", name(node)),
            Step::Timeout(node, _) => format!("the forced timeout of {}", name(node)),
            Step::Request { client, read: Some(read), .. } => format!("{client}'s read `by {read}`"),
            Step::ChangeDisk(node, DiskOp::Wipe, _) => format!("the wipe of {}'s disk", name(node)),
            Step::ChangeDisk(node, ..) => format!("the restore of {}'s disk from a backup", name(node)),
            Step::Drop(id) => format!("the dropped {}", message(id)),
            Step::Duplicate(id) => format!("the duplicated {}", message(id)),
            Step::Delay(id, _) => format!("the delayed {}", message(id)),
            step => format!("the command `{step}`"),
        }
    }
}

/// ` at 1s`. A fault that the experiment repairs is a state of the present, and needs no time.
fn time_phrase(fault: &Fault) -> String {
    let is_state = matches!(
        fault.step,
        Step::Cut(_) | Step::Rule(..) | Step::Disk(..) | Step::Drift(..) | Step::Set(..) | Step::SetOn(..)
    );
    match fault.when.filter(|when| when.at > Time::START && !fault.is_repaired()) {
        Some(when) if is_state => format!(", starting at {}", when.at),
        Some(when) => format!(" at {}", when.at),
        None => String::new(),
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
