//! Programs match on the kinds and values of claims, so an answer to "Why?" keeps those that a release gave.

use std::fs;
use std::path::Path;

use raft_playground::playground::explain::Claim;
use raft_playground::scenario::Scenario;
use serde::Deserialize;
use serde_json::{Map, Value, json};

use super::releases;
use crate::common::clusters::{shipped_scenario, start};

/// The only claims that may be lost. They report experiments of 0.1.4 that today's answer does not run, because it has
/// another subject or tries other changes.
const OTHER_EXPERIMENTS: &[&str] = &[
    "69c3f533 leader_crash 0ms#48 changes: passes",
    "69c3f533 partition 0ms#87 changes: passes, schedules-agree",
    "69c3f533 disruptive_server 5s#523 changes: cause-replayed, option-helps, passes, schedules-agree",
    "69c3f533 check_quorum 998.169ms#172 changes: cause-replayed, option-helps, passes, schedules-agree",
    "69c3f533 duel 2s#203 changes: cause-replayed, passes, schedules-agree",
    "69c3f533 equal_timeouts 240ms#20 node n3: cause-undone, persists, schedules-agree",
    "69c3f533 split_vote 0ms#7 leader: no-cause",
];

/// A line of `why/answers.jsonl`.
#[derive(Deserialize)]
struct RecordedAnswer {
    /// The name of a built-in scenario, or a file in the same directory.
    scenario: String,
    moment: String,
    question: String,
    /// The kind and the values of each claim.
    claims: Vec<(String, Map<String, Value>)>,
}

fn claims_today(folder: &Path, recorded: &RecordedAnswer) -> Vec<Claim> {
    let scenario = match fs::read_to_string(folder.join(&recorded.scenario)) {
        Ok(text) => Scenario::parse(&text).expect("a scenario"),
        Err(_) => shipped_scenario(&recorded.scenario),
    };
    let mut run = start(&scenario);
    // Some of these runs end with a violation.
    let _ = run.play(&mut |_| ());
    let mut cluster = run.into_cluster();
    cluster.seek_moment(recorded.moment.parse().expect("a moment")).expect("a moment of this run");

    let explained = cluster.explain(&recorded.question).expect("an answer");
    assert_eq!(explained.answer.moment, recorded.moment, "the run of {} has changed", recorded.scenario);
    explained.claims
}

/// A claim may have gained values since the release.
fn has_values(claim: &Claim, values: &Map<String, Value>) -> bool {
    values.iter().all(|(name, value)| json!(claim.values.get(name)) == *value)
}

#[test]
fn answers_keep_the_kinds_and_values_of_each_release() {
    let mut lost = Vec::new();
    let mut recordings = 0;
    for (release, folder) in releases() {
        let folder = folder.join("why");
        let Ok(lines) = fs::read_to_string(folder.join("answers.jsonl")) else { continue };
        recordings += 1;
        for line in lines.lines() {
            let recorded: RecordedAnswer = serde_json::from_str(line).expect("a recorded answer");
            let today = claims_today(&folder, &recorded);
            let RecordedAnswer { scenario, moment, question, mut claims } = recorded;
            claims.retain(|(kind, values)| !today.iter().any(|claim| claim.kind == kind && has_values(claim, values)));
            let mut kinds: Vec<String> = claims.into_iter().map(|(kind, _)| kind).collect();
            kinds.dedup();
            if !kinds.is_empty() {
                lost.push(format!("{release} {scenario} {moment} {question}: {}", kinds.join(", ")));
            }
        }
    }
    assert!(recordings >= 2, "the recording of a release is missing");
    assert_eq!(lost, OTHER_EXPERIMENTS, "`src/playground/why/compat/` must add the claims that an answer has lost");
}
