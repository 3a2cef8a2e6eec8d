//! Finds the faults that together have left a cluster without a majority.
//!
//! Replays miss some of them. If a follower and then the leader of three nodes crash, a replay without the follower's
//! crash still loses the leader, so that crash seems innocent. But it is why no other node could take over.

use std::ops::Range;

use super::cluster::ExperimentCluster;
use super::faults::{Fault, FaultClass, undoing};
use super::inquiry::Inquiry;
use crate::playground::explain::request_log::LoggedRequest;
use crate::playground::explain::run::MAX_REPLAYS;
use crate::playground::explain::step_record::StepIndex;
use crate::playground::explain::subject::Situation;
use crate::protocol::view::Quorum;
use crate::types::{NodeId, NodeSet, Span, Time};

/// A time in which nobody has interfered with the run.
struct Stretch {
    time: Range<Time>,
    /// The number of its last step.
    steps: u64,
}

impl Inquiry<'_> {
    /// The faults behind each notable time without a majority that has held up an election or a request.
    pub(super) fn outage_faults(&self) -> Option<Vec<Fault>> {
        let run = self.designer.run;
        match self.designer.situation {
            Situation::NoLeader => Some(self.find_outages(0..run.end(), run.end())),
            Situation::Takeover { first, last, .. } => {
                // A node that wins without a majority has not been waiting for one.
                let at_win = (self.designer.original.after_steps)(run.step(last).number)?;
                self.has_majority(&*at_win).then(|| self.find_outages(0..last, first))
            }
            Situation::Waiting(name) | Situation::Late(name) => {
                let request = self.designer.request(name)?;
                let faults = self.find_outages(run.record.steps_of_request(request), 0);
                (!faults.is_empty() && self.delays_request(&faults, request)?).then_some(faults)
            }
            _ => None,
        }
    }

    /// Goes back through these steps, and collects the faults of each outage that is longer than an election timeout.
    /// It stops at a working leader before the step `first_win`, since what that one has outlasted was harmless.
    fn find_outages(&self, during: Range<StepIndex>, first_win: StepIndex) -> Vec<Fault> {
        let run = self.designer.run;
        let original = self.designer.original;
        let mut found = Vec::new();
        let mut faults = Vec::new();
        let mut outage_end = None;
        for Stretch { time, steps } in self.stretches(during).into_iter().take(MAX_REPLAYS) {
            let Some(cluster) = (original.after_steps)(steps) else { break };
            if self.has_majority(&*cluster) {
                let is_before_win = run.record.index_of_step(steps).is_some_and(|index| index < first_win);
                if is_before_win && cluster.leader().is_some_and(|leader| self.reaches_majority(&*cluster, leader.node))
                {
                    break;
                }
                faults.clear();
                outage_end = None;
                continue;
            }

            let mut failures = self.normal.in_force(&*cluster, original.steps_before(&*cluster));
            failures.retain(|fault| fault.class == FaultClass::Failure);
            // A node that came back without ending the outage was not what it depended on.
            let is_last = outage_end.is_none();
            let needed = failures.iter().filter(|fault| {
                self.has_majority_without(&*cluster, &[fault])
                    || (is_last && self.is_part_of_repair(&*cluster, fault, &failures))
            });
            // The step of the script names the fault, whatever is left of it by now.
            faults.extend(needed.map(|fault| {
                fault.when.and_then(|when| original.fault_at(when.steps)).unwrap_or_else(|| fault.clone())
            }));
            if outage_end.get_or_insert(time.end).since(time.start) > run.longest_timeout() {
                found.append(&mut faults);
            }
        }
        found
    }

    /// Splits these steps at each intervention. Returns the parts that take time, the latest first.
    fn stretches(&self, during: Range<StepIndex>) -> Vec<Stretch> {
        let run = self.designer.run;
        let time_of = |index: StepIndex| run.record.steps.get(index).map_or(run.view.now, |step| step.at);
        let begins_stretch = |index: &StepIndex| *index == during.start || run.step(*index).is_intervention;
        let mut stretches = Vec::new();
        let mut end = during.end;
        for start in during.clone().rev().filter(begins_stretch) {
            let time = time_of(start)..time_of(end);
            if !time.is_empty() {
                stretches.push(Stretch { time, steps: run.step(end - 1).number });
            }
            end = start;
        }
        stretches
    }

    /// Whether the request is answered notably sooner in a replay without these faults. It is not if, for example, its
    /// client was cut off all the while.
    fn delays_request(&self, faults: &[Fault], request: &LoggedRequest) -> Option<bool> {
        let run = self.designer.run;
        let waited = request.duration().unwrap_or(run.view.now.since(request.sent.at));
        let limit = Span(waited.0.checked_sub(run.longest_timeout().0)?);
        let design = self.designer.replay_for_answer_within(limit, request, self.designer.earliest_start());

        let mut replay = self.bad_replay(&design)?;
        let undone: Vec<&Fault> = replay.faults.iter().filter(|fault| fault.is_among(faults)).collect();
        Some(replay.runner.try_once(&undoing(&undone))?.success().is_some())
    }

    /// Whether a node runs, and can exchange messages with a majority.
    fn reaches_majority(&self, cluster: &dyn ExperimentCluster, node: NodeId) -> bool {
        let run = self.designer.run;
        let mut quorums = cluster.quorums(node);
        // The simple protocols report no voters, because every node is one. With epochs, as in Viewstamped Replication,
        // they need a majority, and with a fixed leader, as in two-phase commit, they need all.
        if quorums.is_empty() && !run.words.has_elections() && run.has_leaders() {
            let voters: NodeSet = cluster.nodes().collect();
            let all = Quorum { voters, needed: voters.len() };
            quorums.push(if run.has_epochs() { Quorum::majority_of(voters) } else { all });
        }
        let partners = cluster.partners(node);
        partners.contains(node) && !quorums.is_empty() && quorums.iter().all(|quorum| quorum.is_met_by(partners))
    }

    fn has_majority(&self, cluster: &dyn ExperimentCluster) -> bool {
        cluster.nodes().any(|node| self.reaches_majority(cluster, node))
    }

    /// Whether there would be a majority if these faults were repaired.
    fn has_majority_without(&self, cluster: &dyn ExperimentCluster, faults: &[&Fault]) -> bool {
        let mut copy = cluster.fork();
        for repair in undoing(faults).steps {
            copy.take(&repair.step);
        }
        self.has_majority(&*copy)
    }

    /// Whether some repair needs this fault undone, as with any one of three crashes of three nodes. It starts from
    /// the repair of all `failures`, and leaves out each other one that is not needed.
    fn is_part_of_repair(&self, cluster: &dyn ExperimentCluster, fault: &Fault, failures: &[Fault]) -> bool {
        let mut others: Vec<&Fault> = failures.iter().filter(|other| !other.is_same(fault)).collect();
        let helps_with = |others: &[&Fault]| self.has_majority_without(cluster, &[others, &[fault]].concat());
        for index in (0..others.len()).rev() {
            let other = others.remove(index);
            if !helps_with(&others) {
                others.insert(index, other);
            }
        }
        helps_with(&others) && !self.has_majority_without(cluster, &others)
    }
}
