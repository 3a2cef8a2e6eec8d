//! Scripted runs for the rule `same-commands`.

use serde_json::{Value, json};

use crate::addons::tester::checker::{Dialect, Event, MessageChecker, Record, Rule, RuleFinding};

fn apply(node: &str, index: i64, command: i64) -> Value {
    json!({ "event": "apply", "node": node, "index": index, "command": command })
}

/// n1 applies the usual command of this index.
fn next(index: i64) -> Value {
    apply("n1", index, 100 + index)
}

fn with(mut event: Value, field: &str, value: impl Into<Value>) -> Value {
    event[field] = value.into();
    event
}

fn snapshot(step: &str, index: i64) -> Value {
    json!({ "event": "snapshot", "node": "n1", "step": step, "index": index, "covers": index })
}

fn crash() -> Value {
    json!({ "event": "crash", "node": "n1" })
}

fn send(id: u64, from: &str, to: &str, body: Value) -> Value {
    json!({ "event": "send", "id": id, "from": from, "to": to, "body": body })
}

fn deliver(id: u64) -> Value {
    json!({ "event": "deliver", "id": id })
}

fn append(previous: i64, entries: Value, commit: i64) -> Value {
    json!({ "msg_id": 3, "term": 1, "prevLogIndex": previous, "prevLogTerm": previous, "entries": entries,
        "leaderCommit": commit })
}

fn run(events: &[Value]) -> Record {
    let names = ["n1", "n2", "n3"].map(String::from).to_vec();
    let mut checker = MessageChecker::new(&names, Dialect::default());
    // The scripts leave out the elections.
    checker.ignored.extend(Rule::ALL.into_iter().filter(|rule| rule.is_shown_by_messages()));
    let mut record = Record::new("written", String::new(), names, Dialect::default());
    for event in events {
        let event: Event = serde_json::from_value(with(event.clone(), "at", 0)).unwrap();
        record.findings.extend(checker.observe(&event));
        record.events.push(event);
    }
    record
}

#[track_caller]
fn only_finding(events: &[Value]) -> RuleFinding {
    let findings = run(events).findings;
    assert_eq!(findings.len(), 1, "{findings:?}");
    assert_eq!(findings[0].rule, Rule::SameCommands);
    findings[0].clone()
}

#[test]
fn what_the_course_allows_breaks_no_rule() {
    let runs = [
        ("a placeholder", vec![apply("n1", 0, 0), apply("n2", 0, -1), next(1)]),
        ("a repetition", vec![next(1), next(2), next(1), next(3)]),
        ("a no-op that is no valid command", vec![next(1), with(next(3), "no_ops", 1)]),
        ("the whole log after a restart", vec![next(1), next(2), crash(), next(1), next(2)]),
        ("a persisted lastApplied", vec![next(1), next(2), crash(), next(3)]),
        ("a snapshot from the leader", vec![next(1), snapshot("install", 9), next(10)]),
        ("going back and on again", vec![next(1), next(2), snapshot("install", 1), with(next(2), "strict", true)]),
        ("a restart from a snapshot", vec![next(1), snapshot("take", 1), crash(), snapshot("restore", 1), next(2)]),
    ];
    for (name, events) in runs {
        assert!(run(&events).findings.is_empty(), "{name}");
    }
}

#[test]
fn each_violation_gets_its_own_hint_and_evidence() {
    let strict = |index| with(next(index), "strict", true);
    let runs: [(Vec<Value>, &str, &[usize]); 13] = [
        (vec![next(1), apply("n2", 1, 7)], "One of the nodes", &[0, 1]),
        (vec![next(1), crash(), apply("n1", 1, 7)], "overwritten or not persisted", &[0, 2]),
        (vec![next(2)], "must have CommandIndex 1", &[0]),
        (vec![next(1), next(3)], "lastApplied jumps", &[0, 1]),
        (vec![next(1), strict(1)], "sends an entry again", &[0, 1]),
        (vec![snapshot("install", 9), strict(9)], "its snapshot already contains", &[0, 1]),
        (vec![with(snapshot("take", 9), "node", "n2"), next(10)], "without sending that snapshot", &[1]),
        (vec![next(1), next(2), snapshot("install", 1), next(3)], "snapshot that is older", &[1, 2, 3]),
        (vec![snapshot("install", 9), crash(), next(10)], "not in the Persister", &[0, 2]),
        (vec![next(1), crash(), next(3)], "has never applied", &[2]),
        (vec![next(1), next(2), crash(), snapshot("install", 1), next(3)], "lastApplied jumps", &[3, 4]),
        (vec![next(1), crash(), strict(2)], "After a restart", &[2]),
        (vec![with(snapshot("install", 19), "covers", 9)], "don't belong together", &[0]),
    ];
    for (events, hint, evidence) in runs {
        let finding = only_finding(&events);
        assert!(finding.likely.contains(hint), "{hint}: {finding:?}");
        assert_eq!(finding.events, evidence, "{hint}");
    }
}

#[test]
fn a_follower_that_commits_an_unconfirmed_entry_is_accused_even_if_it_applies_first() {
    let reply = |success: bool| Some(send(4, "n1", "n2", json!({ "in_reply_to": 3, "term": 1, "success": success })));
    let runs = [
        (0, None, "prevLogIndex + len(entries)"),
        (1, None, "in heartbeats too"),
        (1, reply(true), "in heartbeats too"),
        (1, reply(false), "that it rejected"),
    ];
    for (previous, reply, hint) in runs {
        let mut events = vec![
            send(1, "n2", "n3", json!({ "term": 1, "lastLogIndex": 0, "lastLogTerm": 0 })),
            send(2, "n2", "n3", append(0, json!([{ "term": 1 }]), 0)),
            send(3, "n2", "n1", append(previous, json!([]), 1)),
            deliver(3),
        ];
        events.extend(reply);
        events.extend([apply("n1", 1, 7), apply("n2", 1, 8)]);
        let finding = only_finding(&events);
        assert_eq!(finding.node.as_deref(), Some("n1"), "{hint}");
        assert_eq!(finding.messages[0], 3);
        assert!(finding.likely.contains(hint), "{hint}: {finding:?}");

        events.push(apply("n3", 1, 9));
        assert!(run(&events).findings[1].messages.is_empty(), "only the first mismatch is explained");
    }
}

#[test]
fn a_crash_may_cut_off_the_report_of_a_command_that_the_node_knew_to_be_committed() {
    let entries = || json!([{ "term": 1 }, { "term": 1 }]);
    let as_follower =
        vec![send(2, "n2", "n3", append(0, entries(), 0)), send(3, "n2", "n1", append(0, entries(), 2)), deliver(3)];
    let as_leader = vec![
        send(2, "n1", "n2", append(0, entries(), 0)),
        deliver(2),
        // The leader need not take this index for the end of what is stored.
        send(3, "n2", "n1", json!({ "in_reply_to": 3, "term": 1, "success": true, "matchIndex": 1 })),
        deliver(3),
    ];
    for messages in [as_follower, as_leader] {
        for (index, findings) in [(3, 0), (4, 1)] {
            let mut events = vec![send(1, "n2", "n3", json!({ "term": 1, "lastLogIndex": 0, "lastLogTerm": 0 }))];
            events.extend(messages.clone());
            events.extend([next(1), crash(), next(index)]);
            assert_eq!(run(&events).findings.len(), findings, "{events:?}");
        }
    }
}

#[test]
fn a_gap_after_a_hidden_snapshot_cites_its_request() {
    let request = json!({ "term": 1, "lastIncludedIndex": 9, "lastIncludedTerm": 1, "data": "" });
    let events = [with(snapshot("take", 9), "node", "n2"), send(1, "n2", "n1", request), deliver(1), next(10)];
    assert_eq!(only_finding(&events).messages, [1]);
}

#[test]
fn a_run_with_applied_commands_is_saved_as_version_2() {
    let text = run(&[next(1), next(3)]).to_text();
    assert!(text.contains(r#""version":2"#), "{text}");
    assert_eq!(Record::parse("run", &text).unwrap().findings[0].events, [0, 1]);
    assert!(run(&[crash()]).to_text().contains(r#""version":1"#));
}
