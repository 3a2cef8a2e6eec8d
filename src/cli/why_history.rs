//! The answer to `raft-playground why FILE history`: whether Raft can reach the given logs, and how.

use serde_json::{Value, json};

use crate::playground::given_logs;
use crate::playground::settings::Settings;
use crate::reachability::{self, Log, Reign, Verdict, log_text};
use crate::scenario::log_history::captions;
use crate::types::NodeId;

pub(super) struct HistoryAnswer {
    logs: Vec<Log>,
    /// The error says why the question does not apply.
    verdict: Result<Verdict, &'static str>,
}

impl HistoryAnswer {
    pub(super) fn new(settings: &Settings) -> HistoryAnswer {
        match given_logs(settings) {
            Ok(logs) => HistoryAnswer { verdict: Ok(reachability::decide(&logs)), logs },
            Err(why) => HistoryAnswer { verdict: Err(why), logs: Vec::new() },
        }
    }

    pub(super) fn logs(&self) -> &[Log] {
        &self.logs
    }

    pub(super) fn is_decided(&self) -> bool {
        matches!(self.verdict, Ok(Verdict::Reachable(_) | Verdict::Unreachable(_)))
    }

    /// The history, if the logs are reachable.
    pub(super) fn reigns(&self) -> Option<&[Reign]> {
        if let Ok(Verdict::Reachable(reigns)) = &self.verdict { Some(reigns) } else { None }
    }

    fn summary(&self) -> String {
        match &self.verdict {
            Ok(Verdict::Reachable(reigns)) if reigns.is_empty() => {
                "Reachable: every run starts with empty logs.".into()
            }
            Ok(Verdict::Reachable(_)) => {
                "Reachable: correct Raft can produce these terms, for example like this.".into()
            }
            Ok(Verdict::Unreachable(obstacle)) => format!("Unreachable: {}.", obstacle.text),
            Ok(Verdict::Undecided) => "Undecided: the search found neither a history of these logs nor a proof that \
                                       there is none. Its budget is fixed."
                .into(),
            Err(why) => format!("This question does not apply, because {why}."),
        }
    }

    pub(super) fn to_text(&self) -> String {
        let mut text = format!("{}\n", self.summary());
        for reign in self.reigns().unwrap_or_default() {
            text += &format!("\n  {}\n  {}\n", captions::election(reign), captions::replication(reign));
            let changed = reign.receivers.with(reign.leader);
            for node in changed.iter().filter(|&node| node != reign.leader || reign.appended > 0) {
                text += &format!("    {node}: {}\n", log_text(&reign.logs[node.index()]));
            }
        }
        text
    }

    pub(super) fn to_json(&self) -> Value {
        let verdict = self.verdict.as_ref().map_or("not-applicable", Verdict::name);
        let obstacle = match &self.verdict {
            Ok(Verdict::Unreachable(obstacle)) => json!({ "kind": obstacle.kind, "node": obstacle.node }),
            _ => Value::Null,
        };
        let history = self.reigns().map(|reigns| reigns.iter().map(reign_json).collect::<Vec<_>>());
        json!({
            "question": "history",
            "verdict": verdict,
            "text": self.summary(),
            "logs": self.logs,
            "obstacle": obstacle,
            "history": history,
        })
    }
}

fn reign_json(reign: &Reign) -> Value {
    let votes: Vec<NodeId> = reign.followers().minus(reign.refused_by).with(reign.leader).iter().collect();
    json!({ "term": reign.term, "leader": reign.leader, "votes": votes, "logs": reign.logs })
}
