//! Scripted runs. Most tests pair a harmless habit of real programs with the mistake that it resembles.

use serde_json::json;

use super::run::Run;
use crate::addons::tester::checker::{Happening, HistoryVerdict, Record, Rule, judge_history};

#[test]
fn each_way_to_number_entries_is_understood_and_still_judged() {
    type Numbering = (&'static str, i64, [((i64, i64), &'static [i64]); 2]);
    let numberings: [Numbering; 7] = [
        ("the paper's", 0, [((0, 0), &[1]), ((1, 1), &[1])]),
        ("from 0", -1, [((-1, -1), &[1]), ((0, 1), &[1])]),
        ("a dummy at 1", 1, [((1, 0), &[1]), ((2, 1), &[1])]),
        ("a vote names the length", 1, [((0, 0), &[1]), ((1, 1), &[1])]),
        ("the dummy is sent", 0, [((-1, 0), &[0, 1]), ((1, 1), &[1])]),
        ("the previous entry is sent", 0, [((0, 0), &[0, 1]), ((1, 1), &[1, 1])]),
        ("an empty log has the current term", 0, [((0, 1), &[1]), ((1, 1), &[1])]),
    ];
    for (name, empty, appends) in numberings {
        for (entries, rules) in [(2, &[][..]), (1, &[Rule::KeepEntries]), (3, &[Rule::PossibleLog])] {
            let mut run = Run::elected(empty);
            appends.iter().for_each(|(prev, entries)| run.store(*prev, entries, empty.min(0)));
            // A heartbeat with zeros for a position, and a placeholder for an entry.
            run.store((0, 0), &[0], empty.min(0));
            run.ask("n2", "n3", 2, (empty + entries, 1));
            assert_eq!(run.rules(), rules, "{name}, with {entries} entries");
        }
    }
}

#[test]
fn a_candidate_that_asks_for_its_own_vote_may_give_it_to_a_rival() {
    let grant = |run: &mut Run, voter, candidate, request: u64| {
        run.send(voter, candidate, json!({ "in_reply_to": request, "term": 1, "vote_granted": true }));
    };
    for (grants_own_request, rules) in [(false, &[][..]), (true, &[Rule::OneVotePerTerm])] {
        let mut run = Run::new();
        let requests = ["n1", "n2", "n3"].map(|voter| run.ask("n1", voter, 1, (0, 0)));
        let rival_request = run.ask("n2", "n1", 1, (0, 0));
        grant(&mut run, "n1", "n2", rival_request);
        if grants_own_request {
            grant(&mut run, "n1", "n1", requests[0]);
        }
        // It can win without its own vote.
        grant(&mut run, "n2", "n1", requests[1]);
        grant(&mut run, "n3", "n1", requests[2]);
        run.store((0, 0), &[], 0);
        assert_eq!(run.rules(), rules);
    }
}

#[test]
fn only_the_first_leader_may_lead_without_an_election() {
    let mut run = Run::new();
    run.store((0, 0), &[1], 0);
    assert_eq!(run.rules(), []);
    run.send("n2", "n3", json!({ "term": 2, "prev_log_index": 1, "prev_log_term": 1 }));
    assert_eq!(run.rules(), [Rule::MajorityToLead]);
}

#[test]
fn an_answer_that_a_thread_writes_late_is_judged_by_the_arrival_of_its_request() {
    for (is_late, rules) in [(true, &[][..]), (false, &[Rule::CurrentTerm])] {
        let mut run = Run::elected(0);
        let early = is_late.then(|| run.append("n2", (0, 0), &[1], 0));
        run.ask("n2", "n3", 2, (i64::from(is_late), i64::from(is_late)));
        let request = early.unwrap_or_else(|| run.append("n2", (0, 0), &[1], 0));
        run.send("n2", "n1", json!({ "in_reply_to": request, "term": 1, "success": true }));
        assert_eq!(run.rules(), rules);
    }
}

#[test]
fn without_ids_an_answer_proves_something_only_if_one_request_waits() {
    for (is_alone, rules) in [(false, &[][..]), (true, &[Rule::PreviousEntry])] {
        let mut run = Run::elected(0);
        run.store((0, 0), &[1], 0);
        if !is_alone {
            run.append("n2", (1, 1), &[], 0);
        }
        run.append("n2", (5, 1), &[1], 0);
        if !is_alone {
            // The refusal overtakes the acknowledgement.
            run.send("n2", "n1", json!({ "term": 1, "success": false }));
        }
        run.send("n2", "n1", json!({ "term": 1, "success": true }));
        assert_eq!(run.rules(), rules);
    }
}

#[test]
fn a_leader_may_lose_its_own_entry_in_a_crash_until_it_has_counted_it() {
    for (commit, rules) in [(0, &[][..]), (1, &[Rule::KeepEntries])] {
        let mut run = Run::elected(0);
        run.store((0, 0), &[1], 0);
        run.store((1, 1), &[], commit);
        run.note(Happening::Crash { node: "n1".into() });
        run.ask("n1", "n2", 2, (0, 0));
        assert_eq!(run.rules(), rules);
    }
}

#[test]
fn a_winner_may_have_entries_although_it_was_deposed_before_it_sent_anything() {
    for (mut run, rules) in [(Run::elected(0), &[][..]), (Run::new(), &[Rule::PossibleLog])] {
        run.ask("n1", "n3", 1, (0, 0));
        run.ask("n1", "n3", 3, (1, 1));
        assert_eq!(run.rules(), rules);
    }
}

#[test]
fn a_follower_vouches_only_for_the_index_that_it_names() {
    for (matched, rules) in [(1, &[][..]), (2, &[Rule::KeepEntries])] {
        let mut run = Run::elected(0);
        let request = run.append("n2", (0, 0), &[1, 1], 0);
        run.send("n2", "n1", json!({ "in_reply_to": request, "success": true, "match_index": matched }));
        run.note(Happening::Crash { node: "n2".into() });
        run.ask("n2", "n3", 2, (1, 1));
        assert_eq!(run.rules(), rules);
    }
}

#[test]
fn an_old_entry_may_be_committed_by_counting_only_if_all_nodes_have_it() {
    for (followers, rules) in [(&["n1", "n3"][..], &[][..]), (&["n1"], &[Rule::CommitOwnTerm])] {
        let mut run = Run::elected(0);
        let unanswered = run.append("n2", (0, 0), &[1], 0);
        run.note(Happening::Send {
            id: 99,
            from: "n2".into(),
            to: "n1".into(),
            body: json!({ "in_reply_to": unanswered, "success": true }),
        });
        let asked = run.ask("n2", "n3", 2, (1, 1));
        run.send("n3", "n2", json!({ "in_reply_to": asked, "vote_granted": true }));
        for node in followers {
            let append = json!({ "term": 2, "prev_log_index": 0, "prev_log_term": 0, "entries": [{ "term": 1 }] });
            let request = run.send("n2", node, append);
            run.send(node, "n2", json!({ "in_reply_to": request, "success": true }));
        }
        run.send("n2", "n1", json!({ "term": 2, "prev_log_index": 1, "prev_log_term": 1, "commit": 1 }));
        assert_eq!(run.rules(), rules);
    }
}

#[test]
fn a_write_may_be_answered_at_an_index_that_an_earlier_leader_only_could_have_committed() {
    let mut run = Run::elected(0);
    run.append("n2", (0, 0), &[1, 1], 0);
    // n2 may have stored both entries before it sent this, but has not.
    run.send("n2", "n1", json!({ "type": "read" }));
    let asked = run.ask("n3", "n2", 2, (0, 0));
    run.send("n2", "n3", json!({ "in_reply_to": asked, "vote_granted": true }));
    run.send("c1", "n3", json!({ "type": "write", "key": 1, "value": 7 }));
    let append = json!({ "term": 2, "prev_log_index": 0, "prev_log_term": 0, "entries": [{ "term": 2 }] });
    let request = run.send("n3", "n2", append);
    run.send("n2", "n3", json!({ "in_reply_to": request, "success": true }));
    run.send("n3", "c1", json!({ "type": "write_ok" }));
    assert_eq!(run.rules(), []);
}

#[test]
fn a_refused_write_that_is_read_later_is_named_as_the_likely_mistake() {
    for (code, is_found) in [(0, false), (11, true)] {
        let mut run = Run::new();
        run.send("c1", "n1", json!({ "type": "write", "key": 1, "value": 7 }));
        run.send("n1", "c1", json!({ "type": "error", "code": code }));
        run.send("c2", "n1", json!({ "type": "read", "key": 1 }));
        run.send("n2", "c2", json!({ "type": "read_ok", "value": "7" }));
        let proof = match judge_history(&run.record.nodes, &run.record.events) {
            HistoryVerdict::Violation(finding) if finding.likely.contains("refused") => Some(finding.messages),
            HistoryVerdict::Violation(_) | HistoryVerdict::Linearizable { .. } => None,
            HistoryVerdict::Undecided => panic!("the history has no verdict"),
        };
        assert_eq!(proof, is_found.then(|| vec![1, 3, 5, 7]));
    }
}

#[test]
fn a_saved_run_is_read_back_whole() {
    let mut run = Run::elected(0);
    run.store((0, 0), &[1], 0);
    run.store((3, 1), &[1], 0);
    run.note(Happening::Partition { groups: vec![vec!["n1".into()]] });
    let text = run.record.to_text();
    assert!(Record::is_record(&text));
    assert_eq!(Record::parse("run.json", &text).expect("it is ours").to_text(), text);
    let newer = Record::parse("run.json", &text.replace(r#""version":1"#, r#""version":3"#));
    assert!(newer.expect_err("it is newer").0.contains("has version 3"));
}

#[test]
fn each_rule_has_its_lesson_and_one_name() {
    let lessons = std::fs::read_dir("www/teaching/course/lessons").expect("the lessons").flatten();
    let lessons: Vec<String> = lessons.map(|file| file.file_name().to_string_lossy().into_owned()).collect();
    for rule in Rule::ALL {
        let description = rule.description();
        assert_eq!(json!(rule), description.name);
        assert!(
            lessons.iter().any(|file| file.get(3..) == Some(&format!("{}.md", description.lesson))),
            "{}",
            description.lesson
        );
    }
}

#[test]
fn each_bug_that_a_hint_names_has_a_recorded_run() {
    let files = std::fs::read_dir("src/addons/tester/checker").expect("the checker").flatten();
    let source: String = files.filter_map(|file| std::fs::read_to_string(file.path()).ok()).collect();
    let bugs: Vec<&str> = source.split(".like(\"").skip(1).filter_map(|rest| rest.split('"').next()).collect();
    assert!(bugs.contains(&"always_truncate"));
    for bug in bugs {
        assert!(std::path::Path::new(&format!("src/host/bug_runs/{bug}.toml")).exists(), "{bug}");
    }
}

#[test]
fn an_unknown_status_lets_a_candidate_lead_but_not_two_in_one_term() {
    let mut run = Run::new();
    for candidate in ["n1", "n3"] {
        let asked = run.ask(candidate, "n2", 1, (0, 0));
        run.send("n2", candidate, json!({ "type": "vote_reply", "in_reply_to": asked, "term": 1, "status": 7 }));
    }
    let heartbeat = json!({ "type": "heartbeat", "term": 1 });
    let first = run.send("n3", "n2", heartbeat.clone());
    assert_eq!(run.rules(), []);
    let second = run.send("n1", "n2", heartbeat);
    assert_eq!(run.rules(), [Rule::MajorityToLead]);
    assert_eq!(run.record.findings[0].messages, [first, second]);
}
