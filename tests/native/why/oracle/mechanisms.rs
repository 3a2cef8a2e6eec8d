//! Judges whether a general rule that an answer cites holds in the run, and has a bearing on it.

use raft_playground::internals::methods::*;
use raft_playground::playground::view::NodeCard;
use raft_playground::types::NodeId;

use super::history::text_of;
use super::judge::{Judge, value_of};

/// The rules that stay true with an injected bug, or without a safety rule.
const RULES_OF_UNSAFE_RUNS: [&str; 4] = ["retry", "repetition", "local-read", "lease"];

impl Judge<'_> {
    pub(super) fn judge_mechanism(&self) -> Option<bool> {
        if self.claim.kind != "mechanism" {
            return None;
        }
        let holds = !self.history.is_unsafe || RULES_OF_UNSAFE_RUNS.contains(&&self.text("name")[..]);
        let applies = self.rule_applies()?;
        Some(holds && self.text("protocol") == self.history.run.settings().protocol && applies)
    }

    /// Whether the run has met the situation that the rule is about. None for an unknown rule.
    fn rule_applies(&self) -> Option<bool> {
        let happened = |kind: &str| self.has_event(|event| event.kind == kind);
        let has_value = |name: &str, value: &str| self.has_event(|event| text_of(event, name) == value);
        let says = |kinds: &[&str]| self.other_claim(kinds).is_some();
        let says_how = |kind: &str, how: &str| {
            let mut claims = self.answer.claims.iter().filter(|claim| claim.kind == kind);
            claims.any(|claim| value_of::<String>(claim, "how").is_some_and(|own| own == how))
        };
        let lagging = self.other_claim(&["behind"]).and_then(|claim| value_of::<NodeId>(claim, "node"));
        let lags = |why: &dyn Fn(&NodeCard) -> bool| lagging.is_some_and(|id| why(&self.view.nodes[id.index()]));
        let leaders = || self.view.nodes.iter().filter(|card| card.is_leader());
        let is_paused = leaders().any(|card| card.paused);
        let is_missed = says(&["stale-read", "write-missed"]);
        let is_slow = says(&["waiting", "answered-late"]);
        let is_stalled = says(&["commit-stalled", "leader-without-majority", "not-committed"]);
        let is_cut_off = says(&["leader-without-majority"]);
        Some(match &self.text("name")[..] {
            "election" => self.has_no_leader(),
            "timeout" => self.has_no_leader() || is_paused,
            "later-epoch" => says(&["challenger"]) || (says(&["turn"]) && says_how("leader-unheard", "cut-off")),
            "heartbeat-interval" => says_how("leader-unheard", "gap") || says_how("leader-unheard", "not-yet"),
            "removed-leader" => happened("leader-retired"),
            "stale-heartbeats" => says_how("leader-unheard", "refused"),
            "removed-node" => says_how("leader-unheard", "removed"),
            "check-quorum" => happened("quorum-lost") || (is_cut_off && self.has_option("check_quorum", "true")),
            "keeps-lead" => is_cut_off && self.has_option("check_quorum", "false"),
            "split-vote" => says(&["votes-split"]) || says_how("terms-lost", "split"),
            "pre-vote" => says(&["pre-votes-only"]),
            "transfer" => has_value("why", "transfer"),
            "transfer-timeout" => has_value("why", "transfer") && happened("transfer-aborted"),
            "transfer-hold" => says(&["waited-for-transfer"]),
            "stale-leader" => says(&["other-leader"]),
            "two-leaders" => says(&["other-leader"]) && self.history.assumptions_hold(),
            "back-pressure" => is_slow && happened("request-throttled"),
            "commit" => is_slow || is_stalled || says(&["outcome-unknown"]),
            "own-epoch" => {
                let awaits_leader = self.has_no_leader() && says(&["not-committed", "in-log"]);
                awaits_leader
                    || says(&["entry-of-earlier-term", "held-by-majority", "commits-forgotten", "no-own-entry"])
            }
            "persistence" => {
                says(&["commit-unknown"]) || (says(&["behind", "commits-forgotten"]) && happened("restarted"))
            }
            "replication" => lagging.is_some(),
            "resend" => says(&["copies-lost", "message-lost", "caught-up"]),
            "log-repair" => happened("log-mismatch"),
            "conflict" => says(&["late-copy", "superseded"]),
            "replies" => lags(&|card| leaders().any(|leader| self.is_dead(card.id, leader.id))),
            "write-before-reply" => lags(&|card| card.unflushed > 0) || says(&["deciding-reply"]),
            "withheld-votes" => has_value("why", "leader-heard"),
            "learner" => self.view.nodes.iter().any(|card| card.node.learners.contains(card.id)),
            "snapshot" => happened("snapshot-installed"),
            "members" => lagging.is_some() && says(&["not-member"]),
            "snapshot-loop" => lagging.is_some() && says(&["snapshots-only"]),
            "needs-leader" => is_slow || is_paused,
            "retry" => is_slow || says(&["applied-twice"]),
            "repetition" => says(&["applied-twice"]) || is_missed,
            "read-index" => happened("read-round-started"),
            "follower-read" => has_value("how", "follower") || happened("read-index-requested"),
            "lease" => has_value("how", "lease") || self.has_option("reads", "lease"),
            "local-read" => has_value("how", "local") || self.has_option("reads", "local"),
            "own-copies" => is_missed && self.text("protocol") == "eventual",
            "stable-storage" => {
                (is_missed || says(&["violation"])) && (happened("disk-wiped") || happened("disk-restored"))
            }
            "forced-cluster" => (is_missed || says(&["cluster-forced"])) && self.history.has_broken_assumption,
            _ => return None,
        })
    }
}
