//! What a test consists of, what it needs, and the command that runs it.

use std::time::Duration;

use super::gap::{Gap, Part};
use super::network::Network;
use super::setup::{DEFAULT_SECONDS, Search, Setup, Stop};
use crate::addons::tester::checker::{Kind, Record};

#[derive(Clone, Copy)]
pub(super) enum Steps {
    Calm,
    Directed(fn(&mut Network<'_>) -> Result<(), Stop>),
    /// With the duration of one round, which [`Case::rounds`] fills in.
    Random(Duration),
}

/// Something without which a test can't run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Need {
    /// Crashes are enabled.
    Crashes,
    /// The checker can tell a granted vote from a refused one.
    Votes,
    /// The checker can read the entries in an AppendEntries, and whether the follower accepts them.
    Entries,
    /// The program is a solution of MIT's course, so the test can have the adapter call it.
    Adapter,
}

#[derive(Clone, Copy)]
pub(super) struct Case {
    pub(super) name: &'static str,
    pub(super) about: &'static str,
    pub(super) nodes: usize,
    pub(super) steps: Steps,
    pub(super) needs: &'static [Need],
    /// Whether the test has the adapter call `Snapshot`. The summary reports on these tests together.
    pub(super) takes_snapshots: bool,
}

pub(super) const CALM: Case = Case {
    name: "calm",
    about: "clients write and read through every node",
    nodes: 3,
    steps: Steps::Calm,
    needs: &[],
    takes_snapshots: false,
};

impl Case {
    /// A directed test with three nodes.
    pub(super) const fn directed(
        name: &'static str,
        steps: fn(&mut Network<'_>) -> Result<(), Stop>,
        about: &'static str,
    ) -> Case {
        Case { name, about, nodes: 3, steps: Steps::Directed(steps), needs: &[], takes_snapshots: false }
    }

    pub(super) const fn among(self, nodes: usize) -> Case {
        Case { nodes, ..self }
    }

    pub(super) const fn needing(self, needs: &'static [Need]) -> Case {
        Case { needs, ..self }
    }

    pub(super) const fn taking_snapshots(self) -> Case {
        Case { takes_snapshots: true, ..self }
    }

    pub(super) fn is_calm(&self) -> bool {
        matches!(self.steps, Steps::Calm)
    }

    pub(super) fn is_random(&self) -> bool {
        matches!(self.steps, Steps::Random(_))
    }

    /// Splits `time` of random faults into rounds, so that each run stays small enough to be saved. Every round runs
    /// once with three nodes and once with five. Any other test is returned as it is.
    pub(super) fn rounds(self, time: Duration, timeout: Duration) -> Vec<Case> {
        if !self.is_random() {
            return vec![self];
        }
        let longest_round = (timeout * 20).max(Duration::from_secs(10));
        let count = u32::try_from(time.as_millis().div_ceil(longest_round.as_millis())).unwrap_or(u32::MAX);
        let mut rounds = Vec::new();
        for _ in 0..count {
            for nodes in [3, 5] {
                rounds.push(Case { nodes, steps: Steps::Random(time / count), ..self });
            }
        }
        rounds
    }
}

impl Setup {
    /// An empty run of a test. `first_number` is the number in the name of the first node.
    pub(super) fn new_record(&self, case: Case, first_number: usize) -> Record {
        let names = (0..case.nodes).map(|node| format!("n{}", first_number + node)).collect();
        Record::new(case.name, self.command_for(case, self.command.search), names, self.dialect.clone())
    }

    /// The command that runs only this test.
    pub(super) fn command_for(&self, case: Case, search: Search) -> String {
        let mut words = vec![self.command.options.clone()];
        if self.names.has_switched_to_zero() {
            words.push("--first-node n0".to_string());
        }
        if case.is_random() && search.seconds > DEFAULT_SECONDS {
            words.push(format!("--seconds {}", search.seconds));
        }
        words.push(format!("--only {}", case.name));
        words.extend(search.repeat.map(|repeat| format!("--repeat {repeat}")));
        words.push(self.command.program.clone());
        words.join(" ")
    }

    /// Why a test can't steer this program's messages, if it can't.
    pub(super) fn why_not_judged(&self, case: &Case) -> Option<String> {
        let gap = self.gaps.iter().find(|gap| gap.unmet_need().is_some_and(|need| case.needs.contains(&need)))?;
        Some(format!("{} cannot be read", gap.subject()))
    }
}

impl Gap {
    /// What a test can't count on because of this gap.
    fn unmet_need(&self) -> Option<Need> {
        match self.part {
            Part::CandidateLog => None,
            Part::Reply(Kind::Vote) => Some(Need::Votes),
            Part::Entries | Part::Reply(_) => Some(Need::Entries),
        }
    }
}
