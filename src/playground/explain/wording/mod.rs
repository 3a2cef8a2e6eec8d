//! Turns findings into claims: a kind and values for programs, and an English sentence. The page words other languages
//! from those values, so a sentence may depend on nothing else but the names and terms of the protocol.

mod elections;
mod entries;
mod phrases;
mod references;
mod sentences;

pub(super) use elections::supposed_refusal;

use super::claim::Claim;
use super::finding::{Finding, Minority};
use super::run::Run;
use crate::protocol::node_id;

pub(super) fn claims(run: &Run<'_>, findings: &[Finding]) -> Vec<Claim> {
    findings.iter().map(|finding| claim(run, finding)).collect()
}

/// Words a finding, and attaches its reference and the values that programs read.
pub(super) fn claim(run: &Run<'_>, finding: &Finding) -> Claim {
    if let Finding::Tested(claim) = finding {
        return (**claim).clone();
    }
    let sentence = sentences::sentence(run, finding);
    let mut claim = Claim::new(references::section(run, finding), &sentence, &|id| run.name(id.into()));

    // The values that only some claims of a kind have.
    match finding {
        Finding::Quoted(quote) => claim.values.extend(&quote.values),
        // Programs look for the values of the step that these sentences stand for.
        Finding::WonVotes { event, .. } | Finding::CommittedBy { event, .. } => {
            claim.values.extend(&self::claim(run, &Finding::Quoted(event.clone())).values);
        }
        Finding::WouldRefuse(tried) => claim.values.extend(&tried.refusal.sentence.write(&node_id).1),
        Finding::ReachesMinority(Minority { at: Some(at), .. }) | Finding::HeldByMinority { at: Some(at), .. } => {
            claim.values.add("at", at);
        }
        Finding::LeaderWithoutMajority { command: Some(command), .. } => claim.values.add("command", command),
        Finding::NotCommitted { safe: Some(safe), .. } => claim.values.add("safe", safe),
        Finding::OtherEntry { term: Some(term), .. } => claim.values.add("term", term),
        Finding::Possible { future, .. } => {
            claim.schedule = future.steps.iter().map(ToString::to_string).collect();
            if let Some(interim) = &future.interim {
                claim.values.add("interim", interim);
            }
        }
        _ => {}
    }
    claim
}
