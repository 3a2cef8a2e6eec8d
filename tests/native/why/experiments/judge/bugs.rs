//! What an answer says about an injected bug. The judge does not see the breaches that the protocol reports. Instead,
//! it takes single steps of the run again without the bug, and looks for a difference.

use raft_playground::internals::methods::*;
use raft_playground::internals::playground::bugs;
use raft_playground::playground::Playground;
use raft_playground::playground::explain::{Claim, Explained};
use raft_playground::playground::timeline::Moment;
use raft_playground::protocol::Value;
use raft_playground::types::{NodeId, NodeSet};

use super::super::trace::Leader;
use super::baseline::Baseline;
use super::flaw::{Check, Flaw};
use super::values::ClaimValues;

/// The effect of these shows only in a later step.
const INVISIBLE_ACTS: [&str; 4] = ["trusts-old-acks", "never-steps-down", "no-session", "filter-misses-retry"];

pub(super) fn flaws(baseline: &Baseline, answer: &Explained) -> Vec<Flaw> {
    let verdict = |claim: &Claim| match claim.kind {
        "bug-described" => check_description(baseline, claim),
        "bug-acted" => check_act(baseline, claim),
        "bug-lost-entry" => check_loss(baseline, claim),
        "bug-won-without-entry" => check_win(baseline, claim),
        _ => Ok(()),
    };
    answer.claims.iter().filter_map(|claim| Some(verdict(claim).err()?.about(claim))).collect()
}

fn nodes_of(claim: &Claim) -> NodeSet {
    match claim.values.get("nodes") {
        Some(Value::Nodes(nodes)) => *nodes,
        _ => panic!("{claim:?} has no nodes"),
    }
}

fn check_description(baseline: &Baseline, claim: &Claim) -> Result<(), Flaw> {
    let name = claim.text_of("bug");
    let settings = baseline.own.trace.run.settings();
    let injections = baseline.own.steps.iter().filter_map(|step| step.text.strip_prefix("set bug "));
    let is_injected = injections.chain(settings.bug.as_deref()).flat_map(str::split_whitespace).any(|it| it == name);
    let catalog = bugs(&settings.protocol).expect("a protocol");
    let is_quoted = catalog.iter().any(|bug| bug.name == name && claim.text.ends_with(bug.sentence));
    Check::BugActed.require(is_injected && is_quoted, "the run has no such bug")
}

/// Each of the nodes has made such a step, and the first and the last one are at the stated times.
fn check_act(baseline: &Baseline, claim: &Claim) -> Result<(), Flaw> {
    let nodes = nodes_of(claim);
    let first: u64 = claim.value("first_step");
    let last: u64 = claim.value("last_step");
    let mut run = baseline.copy();
    for (steps, time) in [(first, "since"), (last, "at")] {
        let is_right = nodes.iter().any(|node| is_changed_by_bug(baseline, &mut run, claim, node, steps));
        Check::BugActed.require(is_right, format!("the bug has not changed step {steps} of these nodes"))?;
        run.seek(steps).expect("a step of the run");
        Check::BugActed.require(run.moment().at == claim.value(time), format!("step {steps} is at another time"))?;
    }
    let mut count = 0;
    for node in nodes.iter() {
        let changed = (first..=last).filter(|steps| is_changed_by_bug(baseline, &mut run, claim, node, *steps));
        let times = changed.take(2).count();
        Check::BugActed.require(times > 0, format!("the bug has changed no step of {node}"))?;
        count = count.max(times);
    }
    Check::BugActed.require(count > 1 || !claim.is_set("repeated"), "it has happened only once")
}

/// Whether a node acts in this step, with the stated slot and the other node, and acts otherwise without the bug.
fn is_changed_by_bug(baseline: &Baseline, run: &mut Playground, claim: &Claim, node: NodeId, steps: u64) -> bool {
    if run.seek(steps - 1).is_err() {
        return false;
    }
    let slot_before = run.view(None).last_slot;
    if run.seek(steps).is_err() || !run.transition().nodes.contains(node) {
        return false;
    }
    let transition = run.transition();
    let has_slot = claim.value::<u64>("slot") <= slot_before.max(run.view(None).last_slot);
    let is_from_other = |from: String| !claim.has("other") || from == claim.text_of("other");
    if !has_slot || !transition.delivered.iter().all(|message| is_from_other(message.id.from.to_string())) {
        return false;
    }
    if INVISIBLE_ACTS.contains(&&claim.text_of("act")[..]) {
        return true;
    }

    let with_bug = effects(run, node);
    let branch = run.current_branch();
    run.seek(steps - 1).expect("a step of the run");
    run.advance_to(Moment { at: transition.at, steps: Some(steps - 1) }).expect("no step is due before");
    run.apply("set bug none").expect("a bug can be removed");
    let is_taken = match baseline.own.steps.iter().find(|step| step.before + 1 == steps) {
        Some(step) => run.apply(&step.text).is_ok(),
        None => run.step().is_ok(),
    };
    let differs = !is_taken || effects(run, node) != with_bug;
    run.switch(branch).expect("the branch of the run");
    differs
}

/// The state of a node after the last step, and all that this step has written and sent.
fn effects(run: &Playground, node: NodeId) -> String {
    let card = &run.view(None).nodes[node.index()];
    let transition = run.transition();
    let sent = Vec::from_iter(transition.sent.iter().map(|message| run.message(&message.id.to_string()).ok()));
    format!("{:?} {:?} {:?} {sent:?}", card.node, card.timers, transition.persisted)
}

/// Each node has had the entry before a crash, and lacks it when it restarts.
fn check_loss(baseline: &Baseline, claim: &Claim) -> Result<(), Flaw> {
    let slot: u64 = claim.value("slot");
    let mut run = baseline.copy();
    let looks = &baseline.own.trace.looks;
    for node in nodes_of(claim).iter() {
        let is_stopped = |steps: usize| looks[steps].stopped.contains(node);
        let crashes = (1..looks.len()).filter(|index| is_stopped(*index) && !is_stopped(index - 1));
        let mut outages = crashes.filter_map(|crash| Some((crash, (crash..looks.len()).find(|it| !is_stopped(*it))?)));
        let is_lost = outages.any(|(crash, restart)| {
            last_slot(&mut run, node, looks[crash].steps - 1) >= slot
                && last_slot(&mut run, node, looks[restart].steps) < slot
        });
        Check::BugActed.require(is_lost, format!("{node} has not lost entry {slot}"))?;
    }
    Ok(())
}

fn check_win(baseline: &Baseline, claim: &Claim) -> Result<(), Flaw> {
    let winner = Leader { epoch: claim.value("term"), node: claim.value("node") };
    let win = baseline.own.trace.looks.iter().find(|look| look.leader == Some(winner));
    let win = win.ok_or_else(|| Check::BugActed.fails("it has not won that term"))?;
    let lacks_entry = last_slot(&mut baseline.copy(), winner.node, win.steps - 1) < claim.value("slot");
    Check::BugActed.require(lacks_entry, "it had the entry")
}

fn last_slot(run: &mut Playground, node: NodeId, steps: u64) -> u64 {
    run.seek(steps).expect("a step of the run");
    run.view(None).nodes[node.index()].node.last_slot
}
