//! The faults behind a lost majority are named, and a node that has merely been down is not.

use raft_playground::playground::explain::{Claim, Explained};
use raft_playground::types::{NodeId, Span};

use super::super::trace::{Look, Pace};
use super::baseline::{Baseline, PlayedStep};
use super::flaw::{Check, Flaw};
use super::values::ClaimValues;

/// An outage of this length has delayed an election beyond doubt, unless the timeouts are longer.
const LONG_OUTAGE: Span = Span::secs(1);

pub(super) fn flaws(baseline: &Baseline, answer: &Explained) -> Vec<Flaw> {
    let Some(cause) = answer.claims.iter().find(|claim| claim.is_cause()) else { return Vec::new() };
    let named = cause.named_faults();
    let experiments = answer.claims.iter().filter_map(|claim| claim.experiment.as_ref());
    let tested: Vec<&Claim> = experiments.flat_map(|experiment| &experiment.faults).collect();

    let mut verdicts = vec![check_whole_outage(baseline, answer, &named)];
    for fault in named.iter().filter(|fault| !tested.contains(fault)) {
        verdicts.push(check_untested(baseline, cause, fault));
    }
    verdicts.into_iter().filter_map(Result::err).collect()
}

fn stopped_node(step: &PlayedStep) -> Option<NodeId> {
    let (verb, node) = step.text.split_once(' ')?;
    ["crash", "tear", "pause"].contains(&verb).then(|| node.parse().expect("a node"))
}

fn check_untested(baseline: &Baseline, cause: &Claim, fault: &Claim) -> Result<(), Flaw> {
    let mut steps = baseline.own.steps.iter().filter(|step| step.is_named_by(fault)).peekable();
    let Some(node) = steps.peek().and_then(|step| stopped_node(step)) else { return Ok(()) };
    let looks = &baseline.own.trace.looks;
    let has_mattered = |step: &PlayedStep| {
        let (before, after) = looks.split_at(looks.partition_point(|look| look.steps <= step.before));
        let has_led = before.last().is_some_and(|look| look.claimants.iter().any(|it| it.leader.node == node));
        let while_stopped: Vec<&Look> = after.iter().take_while(|look| look.stopped.contains(node)).collect();
        // The repair of the claim could restart this node in place of another.
        let is_alternative = cause.is_set("suffices") && while_stopped.len() == after.len();
        has_led || is_alternative || while_stopped.iter().any(|look| !look.has_majority)
    };
    Check::UntestedFaults.require(steps.any(has_mattered), format!("the cluster could do without {node}"))
}

/// Checks a single takeover that directly follows a long outage in which only stopped nodes were missing.
fn check_whole_outage(baseline: &Baseline, answer: &Explained, named: &[&Claim]) -> Result<(), Flaw> {
    let own = &baseline.own.trace;
    let cuts_links = |step: &PlayedStep| ["cut", "isolate", "partition", "loss"].contains(&step.verb());
    let has_other_voters = |step: &PlayedStep| ["tell", "start", "wipe"].contains(&step.verb());
    if answer.subject.kind != "takeover" || baseline.own.steps.iter().any(|it| cuts_links(it) || has_other_voters(it)) {
        return Ok(());
    }
    let before_win = own.looks.iter().rev().skip_while(|look| look.steps >= answer.subject.steps);
    let leaderless = before_win.take_while(|look| look.leader.is_none());
    let outage: Vec<&Look> =
        leaderless.skip_while(|look| look.has_majority).take_while(|it| !it.has_majority).collect();
    let [last, .., first] = outage[..] else { return Ok(()) };
    if last.at.since(first.at) <= own.longest_timeout().unwrap_or_default().max(LONG_OUTAGE) {
        return Ok(());
    }

    // In Multi-Paxos, only the acceptors count.
    let voters = baseline.restart(Pace::Never).run.view(None).nodes.into_iter();
    let voters = voters.filter(|card| ["follower", "acceptor", "backup", "primary"].contains(&card.node.role));
    for node in voters.map(|card| card.id).filter(|node| outage.iter().all(|look| look.stopped.contains(*node))) {
        let is_named = named.iter().any(|fault| fault.text_of("step").ends_with(&format!(" {node}")));
        Check::WholeOutage.require(is_named, format!("{node} was missing until {}", last.at))?;
    }
    Ok(())
}
