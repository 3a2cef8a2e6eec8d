//! An experiment that is said to help removes the problem of the first sentence, and not merely some other one.
//!
//! This starts from the subject of the answer, whichever good outcome the claim reports.

use raft_playground::internals::check::RequestRow;
use raft_playground::internals::methods::*;
use raft_playground::playground::explain::{Claim, Explained};
use raft_playground::protocol::view::Slot;
use raft_playground::types::{NodeId, Time};

use super::super::outcomes::{CALM, MAX_LAG, duration_of, has_succeeded, is_get, result_of};
use super::super::trace::{Look, Pace, Trace};
use super::baseline::{Baseline, PlayedScript};
use super::flaw::{Check, Flaw};
use super::values::ClaimValues;

/// The problem that an answer states, and the copy that should be rid of it.
struct Comparison<'a> {
    baseline: &'a Baseline,
    headline: &'a Claim,
    copy: &'a PlayedScript,
}

pub(super) fn check(
    baseline: &Baseline,
    question: &str,
    answer: &Explained,
    claim: &Claim,
    copy: &PlayedScript,
) -> Result<(), Flaw> {
    // This one shows the problem, and not its end.
    if claim.kind == "write-lost" {
        return Ok(());
    }
    let headline = &answer.claims[0];
    let comparison = Comparison { baseline, headline, copy };
    let end = copy.trace.last();
    let asked = baseline.asked_request(question);
    // `same_request.rs` checks that this is the counterpart of the request in question.
    let request = claim.has("seq").then(|| copy.trace.request(claim.value("client"), claim.value("seq"))).flatten();
    let answered = request.filter(|request| result_of(request).is_some());

    let kind = answer.subject.kind;
    let is_removed = match kind {
        "no-leader" | "split-vote" => end.working_leader().is_some(),
        "takeover" => end.working_leader().is_some() && comparison.lacks_takeover(),
        "two-leaders" => end.has_sole_leader(),
        "cannot-commit" => comparison.commits_again(claim, request),
        "campaigning" => end.working_leader().is_some() && end.follows_latest(headline.value("node")),
        "behind" | "caught-up" => comparison.is_level(claim),
        "uncommitted" | "overwritten" => claim.has("slot") && comparison.commits_entry(claim.value("slot")),
        "waiting" => answered.is_some(),
        "late-answer" => answered.zip(asked).is_some_and(|(new, old)| duration_of(new) < duration_of(old)),
        "failed-request" if headline.kind == "applied-twice" => {
            answered.is_some_and(|it| is_get(it) || has_succeeded(it))
        }
        "failed-request" => answered.is_some(),
        "stale-read" | "lost-write" => answered.is_some_and(|read| is_get(read) && !copy.trace.is_stale(read)),
        "violation" => end.broken_at.is_none(),
        _ => return Err(Check::ProblemRemoved.fails(format!("the subject `{kind}` is no problem"))),
    };
    Check::ProblemRemoved.require(is_removed, format!("the copy still has the problem `{kind}`"))
}

impl Comparison<'_> {
    /// A series of takeovers has to end. For a single one, the leader before it has to stay, or to hand over as told.
    fn lacks_takeover(&self) -> bool {
        let trace = &self.copy.trace;
        let is_series = self.headline.has("count") && self.headline.value::<u64>("count") > 1;
        let takeovers = trace.takeovers();
        if is_series {
            return takeovers.last().is_none_or(|last| last.at + CALM <= trace.now());
        }
        let previous = self.baseline.own.trace.takeovers().iter().rev().nth(1).map(|look| look.at);
        let mut later = takeovers.iter().filter(|look| previous.is_none_or(|previous| look.at > previous));
        later.all(|look| self.is_ordered_transfer(look))
    }

    /// Whether the script has asked for this takeover, and the one in the run went otherwise or took longer.
    fn is_ordered_transfer(&self, takeover: &Look) -> bool {
        let winner = |look: &Look| look.latest_claimant().map(|it| it.leader.node);
        let command = format!(" transfer {}", winner(takeover).expect("a takeover has a winner"));
        let is_ordered =
            self.copy.steps.iter().any(|step| step.text.ends_with(&command) && step.when.at <= takeover.at);
        let stated_time: Time = self.headline.value("at");
        is_ordered && (winner(takeover) != Some(self.headline.value("node")) || takeover.at < stated_time)
    }

    /// Whether a leader with a majority commits something once it has a write, and the stalled leader is gone.
    fn commits_again(&self, claim: &Claim, write: Option<&RequestRow>) -> bool {
        let commits = match write {
            Some(write) => result_of(write).is_some() && commits_from(&self.copy.trace, write.asked.steps),
            None => self.commits_new_writes(claim),
        };
        commits && !self.copy.trace.last().is_stranded(self.headline.value("node"))
    }

    /// For an experiment without a write of its own: plays it again, and then lets each client write.
    fn commits_new_writes(&self, claim: &Claim) -> bool {
        let mut trace = self.baseline.end_of(claim.experiment.as_ref().expect("it has been played before"));
        trace.look_from_now(Pace::EveryStepFrom(0));
        for client in trace.run.view(None).clients {
            trace.apply(&format!("put {} judge 1", client.id)).expect("a client takes requests");
        }
        trace.run_until(trace.now() + CALM);
        commits_from(&trace, 0)
    }

    fn is_level(&self, claim: &Claim) -> bool {
        let node: NodeId = self.headline.value("node");
        let end = self.copy.trace.last();
        // A replay can commit fewer entries than the run.
        let missed = if claim.is_replay() { 1 } else { self.baseline.own.trace.last().known_by(node) + 1 };
        end.known_by(node) >= missed && !self.copy.trace.is_behind(node, end, MAX_LAG)
    }

    /// Whether that very entry is committed: the same command from the same term. In a replay, other requests can
    /// overtake it and push it to a later slot.
    fn commits_entry(&self, new_slot: u64) -> bool {
        let slot: u64 = self.headline.value("slot");
        let term = if self.headline.kind == "discarded" {
            self.headline.value("term")
        } else {
            let mut entries = entries_in(&self.baseline.own.trace, slot);
            entries
                .find(|(node, _)| *node == self.headline.value("node"))
                .expect("the node has the entry")
                .1
                .epoch
                .number
        };
        let command = self.headline.text_of("command");
        let is_same = |entry: &Slot| entry.epoch.number == term && entry.text == command;
        entries_in(&self.copy.trace, new_slot).any(|(_, entry)| entry.committed && is_same(&entry))
    }
}

/// Whether a working leader commits something after so many steps.
fn commits_from(trace: &Trace, steps: u64) -> bool {
    let mut pairs = trace.looks.windows(2).filter(|pair| pair[0].steps >= steps);
    pairs.any(|pair| pair[1].working_leader().is_some_and(|leader| pair[1].known_by(leader) > pair[0].known_by(leader)))
}

/// What the nodes have in a slot at the end of a trace.
pub(super) fn entries_in(trace: &Trace, slot: u64) -> impl Iterator<Item = (NodeId, Slot)> {
    let cards = trace.run.view_without_messages(Some(slot)).nodes.into_iter();
    cards.filter_map(move |card| Some((card.id, card.node.slots.into_iter().find(|entry| entry.index == slot)?)))
}
