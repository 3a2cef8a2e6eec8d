//! What the events of a run say that each protocol does, and why it ignores a message.

use raft_playground::playground::timeline::LoggedEvent;
use raft_playground::scenario::{Run, Scenario};
use serde_json::json;

use crate::common::cli::{assert_contains, folder_with, path_text, run, stdout};

/// A scenario with these settings and this script. Semicolons separate the lines of both.
fn scenario_text(settings: &str, script: &str) -> String {
    format!("format = 7\n{}\nscript = '''\n{}\n'''", settings.replace("; ", "\n"), script.replace("; ", "\n"))
}

/// What `run` prints with these flags. `test` names the folder for the file.
fn schedule(test: &str, settings: &str, script: &str, flags: &[&str]) -> String {
    let file = folder_with(test, &[("run.toml", &scenario_text(settings, script))]).join("run.toml");
    stdout(&run(&[&["run", &path_text(&file)], flags].concat()))
}

fn events_of(settings: &str, script: &str) -> Vec<LoggedEvent> {
    let text = scenario_text(settings, script);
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

const TWO_PHASE_COMMIT: &str = "protocol = 'two_phase_commit'; num_nodes = 3";

#[test]
fn two_phase_commit_shows_its_votes_deadlines_and_aborts() {
    let script = "at 100ms disk n3 300ms; at 200ms put c1 a 1 to n1; at 600ms crash n1; at 700ms restart n1; \
        disk n3 0ms; at 2s pause n2";
    let printed = schedule("schedule-2pc", TWO_PHASE_COMMIT, script, &[]);
    assert_contains(
        &printed,
        &[
            "[n2] receives Prepare from n1 and votes to commit transaction 1, `put a 1`",
            "[n1] receives Promise from n2 and has 2 of the 3 votes that transaction 1 needs",
            "[n1] reaches the deadline of transaction 1 without the vote of n3, and aborts `put a 1`",
            "[n2] receives Decision from n1 and aborts transaction 1, `put a 1`",
            "[n1] restarts from its disk and aborts transaction 2, `put a 1`",
            "[n2] receives Decision from n1 and commits transaction 3, `put a 1`",
            "[n2] participant; paused; last index 1; committed up to 1; store a = 1",
        ],
    );
    let all = schedule("schedule-2pc-all", TWO_PHASE_COMMIT, script, &["--all"]);
    assert_contains(&all, &["[n1] receives Promise from n3 and ignores it: transaction 1 is over"]);
    assert!(!all.contains("heartbeat") && !all.contains("commitIndex"), "{all}");
}

/// Links name events by their numbers, and programs read kinds and weights. These are the values of earlier releases.
#[test]
fn a_reaction_adds_no_event_and_changes_no_weight() {
    let events = events_of(TWO_PHASE_COMMIT, "put c1 a 1 to n1; at 50ms");
    let summary = |event: &LoggedEvent| json!([event.line.number, event.kind, event.line.event.weight]);
    assert_eq!(summary(&events[7]), json!([8, "message-received", "detail"]));
    assert_eq!(summary(&events[8]), json!([9, "note", "key"]));
    assert_eq!(json!(events[7].values)["why"], "transaction-votes");
}

#[test]
fn viewstamped_replication_shows_its_view_changes() {
    let script = "put c1 a 1 to n1; at 200ms crash n1; crash n2; put c2 b 2 to n3; at 2s";
    let printed = schedule("schedule-vr", "protocol = 'viewstamped'; num_nodes = 5", script, &[]);
    assert_contains(
        &printed,
        &[
            "stops waiting for its primary n1, and starts a view change to view 2",
            "joins the view change: it sends its log to n2, the primary of view 2",
            "stops waiting for view 2 to begin, and starts a view change to view 3",
            "has 2 of the 3 logs that it needs to begin view 3",
            "builds view 3 from the logs of n3, n4 and n5: the most recent of them ends at entry 1",
            "enters view 3 as a backup, with the primary's log, which ends at entry 1",
            "[n3] primary; view 3; last index 2; commit-number 2;",
        ],
    );
    assert!(!printed.contains("leader"), "{printed}");
}

#[test]
fn the_final_state_is_in_the_words_of_each_protocol() {
    let paxos = schedule("schedule-paxos", "protocol = 'multi_paxos'", "put c1 a 1 to n4; at 2s", &[]);
    assert_contains(
        &paxos,
        &[
            "is rejected by leader 1, which was not active and knew no active leader",
            "[acceptor 1] acceptor; ballot 1.1; last slot 1\n",
            "[leader 1] leader; ballot 1.1; last slot 1; chosen up to 1; store a = 1",
        ],
    );
    let wiped = "put c1 a 1 to n1; at 200ms crash n3; wipe n3; restart n3; at 300ms put c2 b 2 to n1; at 1s";
    let printed = schedule("schedule-wiped", TWO_PHASE_COMMIT, wiped, &[]);
    assert_contains(
        &printed,
        &["[n3] participant; last index 1; committed up to 2, but its log lacks 1 of these entries"],
    );
}

#[test]
fn a_leader_that_skips_its_check_does_not_claim_a_confirmation() {
    let events = events_of("num_nodes = 3; bug = \"local_read\"", "timeout n1; at 200ms get c1 a to n1; at 300ms");
    let read = events.iter().find(|event| event.kind == "read-answered").unwrap();
    assert_contains(&read.line.event.text, &["it has not checked that it still leads"]);
    assert_eq!(json!(read.values)["how"], "index");
}
