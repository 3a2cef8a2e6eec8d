//! Makes scripts from patterns and a seed, and plays them.
//!
//! A pattern is a text such as `0 crash @F; {300..900} restart $F`. Each line begins with its time in milliseconds
//! after some moment, or with `start` if it is a setting from the start of the run.
//!
//! | in a pattern | stands for |
//! | --- | --- |
//! | `{a\|b}`, `{10..50}` | one of these texts; a number of this range |
//! | `$L`, `$F`, `$G` | the leader of the [`Cast`], and two different other nodes |
//! | `@L`, `@F` | the same, or at random the role `leader` or `follower` |
//! | `$REST` | all nodes but `$F` and `$G` |
//! | `$X`, `$N` | any node; the next free number |

use raft_playground::internals::methods::*;
use raft_playground::playground::timeline::Moment;
use raft_playground::playground::{Playground, open};
use raft_playground::types::{NodeId, Process, Span, Time};

use super::trace::Trace;
use crate::common::random::Random;
use crate::common::settings::settings;

/// By this time the first election is over in almost every run.
pub(super) const FIRST_LEADER: Time = Time(600_000);
/// How long a `drop` waits for a message.
const MESSAGE_WAIT: Span = Span::millis(150);

/// Makes the choices in braces.
pub(super) fn expand(pattern: &str, random: &mut Random) -> String {
    let mut text = pattern.to_string();
    while let Some(open) = text.rfind('{') {
        let close = open + text[open..].find('}').expect("a closing brace");
        let choices: Vec<&str> = text[open + 1..close].split('|').collect();
        let chosen = if let [range] = choices[..] {
            let (least, most) = range.split_once("..").expect("a range");
            let least: usize = least.parse().expect("a number");
            let most: usize = most.parse().expect("a number");
            (least + random.below(most - least + 1)).to_string()
        } else {
            random.choose(&choices).to_string()
        };
        text.replace_range(open..=close, &chosen);
    }
    text
}

/// The setting for the size of a cluster, if its protocol has `num_nodes`.
pub(super) fn size_pattern(protocol: &str) -> &'static str {
    if matches!(protocol, "multi_paxos" | "single_server") { "" } else { "num_nodes={3|3|4|5|5}" }
}

/// A step of a script that has not been played yet.
#[derive(Clone, Debug)]
pub(super) struct Line {
    /// None for a setting from the start.
    pub(super) at: Option<Time>,
    pub(super) step: String,
}

impl Line {
    /// The step as a setting: `loss all 5%` is `network.loss=5%`.
    pub(super) fn as_setting(&self) -> String {
        match self.step.split(' ').collect::<Vec<_>>()[..] {
            ["set", option, value] => format!("{option}={value}"),
            ["disk", nodes, time] => format!("disk.{nodes}={time}"),
            ["drift", node, drift] => format!("clocks.{node}={drift}"),
            [rule, "all", value] => format!("network.{rule}={value}"),
            _ => panic!("`{}` is no setting", self.step),
        }
    }
}

/// The nodes for which the names in a pattern stand.
#[derive(Clone)]
pub(super) struct Cast {
    leader: NodeId,
    others: Vec<NodeId>,
    /// The node that the role `follower` names.
    first_follower: Option<NodeId>,
    has_leader: bool,
}

impl Cast {
    /// The roles at [`FIRST_LEADER`] in a run without steps.
    pub(super) fn of(settings_text: &str) -> Cast {
        let mut run = open(&settings(settings_text)).unwrap_or_else(|why| panic!("{settings_text}: {why}"));
        run.advance_to(FIRST_LEADER.into()).expect("a later moment");
        Cast::in_run(&run)
    }

    /// The roles at the present moment of a run.
    pub(super) fn in_run(run: &Playground) -> Cast {
        let view = run.view(None);
        let roles = view.roles();
        let leader = roles.leader.unwrap_or(NodeId(1));
        let others = view.nodes.iter().map(|card| card.id).filter(|node| *node != leader).collect();
        Cast { leader, others, first_follower: roles.follower, has_leader: roles.leader.is_some() }
    }

    /// Chooses `$F` and `$G` anew.
    pub(super) fn shuffle(&mut self, random: &mut Random) {
        for last in (1..self.others.len()).rev() {
            self.others.swap(last, random.below(last + 1));
        }
    }

    /// `$F`, or the leader if it is the only node.
    pub(super) fn follower(&self) -> NodeId {
        self.others.first().copied().unwrap_or(self.leader)
    }

    /// The lines of a pattern whose times count from `onset`.
    pub(super) fn lines(&self, pattern: &str, onset: Time, random: &mut Random) -> Vec<Line> {
        let count = self.others.len() + 1;
        let is_first_follower = self.first_follower == Some(self.follower());
        let rest: Vec<String> = self.others.iter().skip(2).chain([&self.leader]).map(ToString::to_string).collect();
        let pattern = pattern
            .replace("@L", if self.has_leader { "{$L|leader}" } else { "$L" })
            .replace("@F", if is_first_follower { "{$F|follower|follower}" } else { "$F" })
            .replace("$L", &self.leader.to_string())
            .replace("$F", &self.follower().to_string())
            .replace("$G", &self.others.get(1).unwrap_or(&self.leader).to_string())
            .replace("$REST", &rest.join(" "))
            .replace("$X", &format!("n{}", 1 + random.below(count)))
            .replace("$N", &format!("n{}", count + 1));
        let line = |text: &str| {
            let (time, step) = text.split_once(' ').expect("a time and a step");
            let at = (time != "start").then(|| onset + Span::millis(time.parse().expect("milliseconds")));
            Line { at, step: step.to_string() }
        };
        expand(&pattern, random).split("; ").filter(|text| !text.is_empty()).map(line).collect()
    }
}

/// A step that a run has accepted.
#[derive(Clone, Debug)]
pub(super) struct TypedStep {
    pub(super) when: Moment,
    /// What was typed, which may name a role.
    pub(super) text: String,
    /// What the run has recorded, which names nodes.
    pub(super) recorded: String,
}

impl Trace {
    /// Takes a step at its time, or now if that has passed. None if it is refused. A `drop` of a link waits for a
    /// message on it.
    pub(super) fn take(&mut self, at: Time, step: &str) -> Option<TypedStep> {
        self.run_until(at);
        let text = match step.strip_prefix("drop ") {
            Some(link) => format!("drop {}", self.await_message(link)?),
            None => step.to_string(),
        };
        let known = self.run.script().len();
        self.apply(&text).ok()?;
        let recorded = self.run.script().get(known)?;
        Some(TypedStep { when: recorded.when, text, recorded: recorded.step.to_string() })
    }

    /// The name of the next message on a link such as `n1->n2` or `n1->n2 ReadIndex`.
    fn await_message(&mut self, link: &str) -> Option<String> {
        let mut words = link.split(' ');
        let (from, to) = words.next()?.split_once("->")?;
        let from: Process = from.parse().ok()?;
        let to: Process = to.parse().ok()?;
        let kind = words.next();
        let deadline = self.now() + MESSAGE_WAIT;
        loop {
            if let Some(message) = self.run.oldest_message(from, to, kind) {
                return Some(message.to_string());
            }
            if !self.step_until(deadline) {
                return None;
            }
        }
    }
}

/// A scenario file that repeats a run up to its present moment, with the roles that its steps named.
pub(super) fn scenario_file(run: &Playground, steps: &[TypedStep]) -> String {
    let lines: Vec<String> = steps.iter().map(|step| format!("at {} {}\n", step.when, step.text)).collect();
    let settings = run.settings();
    format!("{settings}script = '''\n{}at {}\n'''\n{}", lines.concat(), run.moment(), settings.environment)
}

/// A number from an environment variable.
pub(super) fn number_from_env(name: &str, default: u64) -> u64 {
    std::env::var(name).map_or(default, |text| text.parse().unwrap_or_else(|_| panic!("{name} is no number")))
}
