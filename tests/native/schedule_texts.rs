//! What the events of a run say that each protocol does, and why it ignores a message.

use raft_playground::playground::timeline::LoggedEvent;
use raft_playground::scenario::{Run, Scenario};
use serde_json::json;

/// All events of a scenario with these settings and this script, whose steps are separated by semicolons.
fn events_of(settings: &str, script: &str) -> Vec<LoggedEvent> {
    let text =
        format!("format = 7\n{}\nscript = '''\n{}\n'''", settings.replace("; ", "\n"), script.replace("; ", "\n"));
    let scenario = Scenario::parse(&text).unwrap();
    let mut events: Vec<LoggedEvent> = Vec::new();
    let mut run = Run::new(&scenario).unwrap();
    // Some of these runs break a guarantee.
    let _ = run.play(&mut |cluster| {
        let last = events.last().map_or(0, |event| event.line.number);
        events.extend(cluster.logged_events(last));
    });
    events
}

#[test]
fn a_node_that_has_just_restarted_does_not_claim_to_have_heard_from_a_leader() {
    let restart = "timeout n1; at 500ms crash n3; at 1s crash n1; at 5s restart n3; timeout n2; at 5.1s";
    let heard = "timeout n1; at 500ms crash n3; at 1s restart n3; at 1.1s timeout n2; at 1.13s";
    for pre_vote in [false, true] {
        for (script, started) in [(restart, true), (heard, false)] {
            let events = events_of(&format!("num_nodes = 3; withhold_votes = true; pre_vote = {pre_vote}"), script);
            let is_refusal = |event: &&LoggedEvent| event.kind == "vote-refused" && json!(event.line.who) == "n3";
            let refusal = events.iter().rfind(is_refusal).unwrap();
            let values = json!({ "candidate": "n2", "pre": pre_vote, "why": "leader-heard", "started": started });
            assert_eq!(json!(refusal.values), values);
            assert_eq!(refusal.line.event.text.contains("heard from a leader"), !started);
            assert_eq!(refusal.line.event.text.contains("has just started"), started);
        }
    }
}
