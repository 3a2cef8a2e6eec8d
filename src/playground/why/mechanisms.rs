//! States the general rule of the protocol for a mechanism that is behind an outcome.

use std::ops::RangeInclusive;

use super::answer::Explainer;
use super::breach::Breach;
use super::claim::Claim;
use super::request_log::LoggedRequest;
use crate::kv::Command;
use crate::protocol::{Claims, Mechanism, StatedRule, Topic};
use crate::types::Time;

/// The rules that hold for any protocol, because they are about clients and disks.
fn common_rule(mechanism: Mechanism) -> Option<StatedRule> {
    let text = match mechanism {
        Mechanism::Retry => "A client that gets no answer waits for its timeout, and then sends the request again.",
        Mechanism::Repetition => "A request that arrives twice runs twice, unless the servers recognize it.",
        Mechanism::StableStorage => "An acknowledged write is safe only as long as the disks keep their data.",
        _ => return None,
    };
    Some(StatedRule::new("", text))
}

/// Whether a rule promises no safety, so that it stays true with an injected bug or without a safety rule.
fn holds_in_unsafe_runs(mechanism: Mechanism) -> bool {
    matches!(mechanism, Mechanism::Retry | Mechanism::Repetition | Mechanism::LocalRead | Mechanism::Lease)
}

impl Explainer<'_> {
    /// The protocol's rule for a mechanism, unless it has none, or an option of this run may break it.
    pub(super) fn rule_for(&self, mechanism: Mechanism) -> Option<Claim> {
        let is_unsafe = self.breaches.unwrap_or_default().iter().any(|breach| matches!(breach, Breach::Option(..)));
        if is_unsafe && !holds_in_unsafe_runs(mechanism) {
            return None;
        }
        let own = self.run.claims(Topic::Rule(mechanism)).list;
        let common = Claims::of_rule(mechanism, self.words.protocol, common_rule(mechanism)).list;
        let (section, sentence) = own.first().or(common.first())?;
        Some(self.write(section, sentence))
    }

    /// The rule that lets a get that is sent now miss an acknowledged write.
    pub(super) fn rule_for_missed_write(&self, write: &LoggedRequest) -> Option<Claim> {
        self.rule_for(
            self.loss_of_write(write, self.view.now).or(self.run.unchecked_reads()).unwrap_or(Mechanism::OwnCopies),
        )
    }

    /// What may have undone a write between its first attempt and the time `until`.
    pub(super) fn loss_of_write(&self, write: &LoggedRequest, until: Time) -> Option<Mechanism> {
        let during = write.sent.at..=until;
        let loss = self.breaches.unwrap_or_default().iter().find_map(|breach| match breach {
            Breach::Disk(_, _, at) if during.contains(at) => Some(Mechanism::StableStorage),
            Breach::ForcedCluster(_, at) if during.contains(at) => Some(Mechanism::ForcedCluster),
            _ => None,
        });
        loss.or_else(|| self.has_rival_run_again(write, &during).then_some(Mechanism::Repetition))
    }

    /// Whether another write of the same key was carried out for a second time in this period.
    fn has_rival_run_again(&self, write: &LoggedRequest, during: &RangeInclusive<Time>) -> bool {
        let mut seen = Vec::new();
        for (_, (event, applied)) in self.record.first_applied.iter() {
            let request = &applied.request;
            let is_write = !matches!(request.command, Command::Get { .. });
            let is_rival =
                request.command.key() == write.request.command.key() && request.origin != write.request.origin;
            if !is_write || !is_rival {
                continue;
            }
            if seen.contains(&request.origin) && during.contains(&self.record.events[*event].at) {
                return true;
            }
            seen.push(request.origin);
        }
        false
    }
}
