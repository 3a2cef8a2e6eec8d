//! A result about a request is about the one that the user asked about.

use raft_playground::internals::check::RequestRow;
use raft_playground::internals::methods::*;
use raft_playground::playground::explain::Claim;
use raft_playground::types::Time;

use super::super::outcomes::{has_succeeded, is_get};
use super::baseline::{Baseline, PlayedScript};
use super::flaw::{Check, Flaw};
use super::values::ClaimValues;

/// When the user or the traffic asked for a request. A client that is busy sends a request of a script later.
fn time_asked(baseline: &Baseline, request: &RequestRow) -> Time {
    let mut twins = baseline.own.trace.requests_of(request.client);
    twins.retain(|other| other.command == request.command && other.seq < request.seq);
    let step = baseline.own.steps.iter().filter(|step| step.makes(request)).nth(twins.len());
    step.map_or(request.asked.at, |step| step.when.at.min(request.asked.at))
}

/// Whether the experiment makes this request at the moment of the question, and the run does not.
pub(super) fn is_probe(baseline: &Baseline, request: &RequestRow, copy: &PlayedScript) -> bool {
    let count = |script: &PlayedScript| {
        script.steps.iter().filter(|step| step.when.at == baseline.now && step.makes(request)).count()
    };
    request.asked.at >= baseline.now && count(copy) > count(&baseline.own)
}

pub(super) fn check(baseline: &Baseline, question: &str, claim: &Claim, copy: &PlayedScript) -> Result<(), Flaw> {
    if !claim.has("seq") {
        return Ok(());
    }
    let request = copy.trace.request(claim.value("client"), claim.value("seq"));
    let request = request.ok_or_else(|| Check::SameRequest.fails("the script makes no such request"))?;
    let command = request.command.to_string();
    if claim.is_replay() || claim.has("command") {
        Check::SameRequest.require(claim.text_of("command") == command, format!("its command is `{command}`"))?;
    }

    let Some(asked) = baseline.asked_request(question) else {
        return Check::SameRequest.require(is_probe(baseline, request, copy), "nobody asked about this request");
    };
    // Only a get can show whether a write is lost.
    let reads_the_write = !is_get(asked) && is_get(request) && request.command.key() == asked.command.key();
    if reads_the_write && claim.text_of("why") == "read-fresh" {
        let follows_write = |write: &&RequestRow| {
            let is_earlier = write.ended.is_some_and(|ended| ended.steps < request.asked.steps);
            write.command == asked.command && has_succeeded(write) && is_earlier
        };
        let has_write = copy.trace.requests_of(asked.client).iter().any(follows_write);
        return Check::SameRequest.require(has_write, format!("no `{}` is acknowledged before the get", asked.command));
    }

    let is_same = request.client == asked.client && request.command == asked.command;
    let wanted = format!("`{}` of {}", asked.command, asked.client);
    Check::SameRequest.require(is_same, format!("it is about `{command}` of {}, not {wanted}", request.client))?;
    let earliest = time_asked(baseline, asked);
    let sent = request.asked.at;
    Check::SameRequest.require(sent >= earliest, format!("it is sent at {sent}, but {wanted} dates from {earliest}"))
}
