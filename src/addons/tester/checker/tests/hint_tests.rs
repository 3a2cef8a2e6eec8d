//! What a finding says beyond its rule. tests/addons/tester/mistakes.txt has the likely mistake for each planted one.

use serde_json::json;

use super::run::Run;
use crate::addons::tester::checker::{Happening, Record, Rule};

#[test]
fn the_proof_includes_the_late_request_that_has_changed_the_log() {
    for (last_index, rule) in [(1, Rule::KeepEntries), (3, Rule::PossibleLog)] {
        let mut run = Run::elected(0);
        run.store((0, 0), &[1, 1], 0);
        let late = run.append("n2", (0, 0), &[1], 0);
        run.reply(late, json!({ "success": true }));
        run.store((2, 1), &[], 0);
        run.ask("n2", "n3", 2, (last_index, 1));
        assert_eq!(run.rules(), [rule]);
        assert!(run.record.findings[0].messages.contains(&late));
    }
}

#[test]
fn the_proof_includes_the_late_refusal_that_has_lowered_the_term() {
    let mut run = Run::new();
    let outdated = run.ask("n1", "n2", 1, (0, 0));
    run.ask("n1", "n3", 4, (0, 0));
    let refusal = run.reply(outdated, json!({ "term": 2, "vote_granted": false }));
    let asked = run.ask("n3", "n1", 3, (0, 0));
    run.send("n1", "n3", json!({ "in_reply_to": asked, "term": 3, "vote_granted": true }));
    assert_eq!(run.rules(), [Rule::CurrentTerm]);
    assert!(run.record.findings[0].messages.contains(&refusal));
}

#[test]
fn an_early_answer_is_certain_or_left_to_the_next_write_if_a_heartbeat_has_crossed_the_first() {
    for is_after_write in [false, true] {
        let mut run = Run::elected(0);
        let before = run.append("n2", (0, 0), &[], 0);
        run.send("c1", "n1", json!({ "type": "write", "key": 1, "value": 7 }));
        let after = run.append("n2", (0, 0), &[], 0);
        run.reply(if is_after_write { after } else { before }, json!({ "success": true }));
        run.send("n1", "c1", json!({ "type": "write_ok" }));
        if is_after_write {
            assert_eq!(run.rules(), []);
            run.store((0, 0), &[1], 0);
            run.send("c2", "n1", json!({ "type": "write", "key": 1, "value": 8 }));
            run.store((1, 1), &[], 1);
            run.send("n1", "c2", json!({ "type": "write_ok" }));
        }
        assert_eq!(run.rules(), [Rule::MajorityToCommit]);
        assert!(!run.record.findings[0].depends_on_numbering);
    }
}

#[test]
fn a_harmless_refusal_does_not_push_the_one_that_has_lowered_the_term_out_of_the_proof() {
    for refusal_term in [1, 2] {
        let mut run = Run::new();
        let outdated = run.ask("n1", "n2", 1, (0, 0));
        let recent = run.ask("n1", "n2", 3, (0, 0));
        run.ask("n1", "n3", 4, (0, 0));
        let refusal = run.vote("n2", "n1", outdated, refusal_term, false);
        run.vote("n2", "n1", recent, 4, false);
        let asked = run.ask("n3", "n1", 3, (0, 0));
        run.vote("n1", "n3", asked, 3, true);
        assert!(run.record.findings[0].messages.contains(&refusal));
    }
}

#[test]
fn the_proof_includes_each_reply_that_a_candidate_may_have_miscounted() {
    for is_late_vote in [true, false] {
        let mut run = Run::among(5);
        let earlier = run.ask("n1", "n2", 1, (0, 0));
        let current = run.ask("n1", "n2", 2, (0, 0));
        let miscounted =
            if is_late_vote { run.vote("n2", "n1", earlier, 1, true) } else { run.vote("n2", "n1", current, 2, false) };
        let asked = run.ask("n1", "n3", 2, (0, 0));
        run.vote("n3", "n1", asked, 2, true);
        run.send("n1", "n2", json!({ "type": "heartbeat", "term": 2 }));
        assert_eq!(run.rules(), [Rule::MajorityToLead]);
        assert!(run.record.findings[0].messages.contains(&miscounted));
    }
}

#[test]
fn the_proof_includes_the_refusal_whose_term_a_leader_has_taken_over() {
    let mut run = Run::elected(0);
    let request = run.append("n2", (0, 0), &[], 0);
    let refusal = run.reply(request, json!({ "term": 2, "success": false }));
    run.send("n1", "n2", json!({ "type": "heartbeat", "term": 2 }));
    assert!(run.record.findings[0].messages.contains(&refusal));
}

#[test]
fn a_rejection_that_is_counted_as_a_copy_is_named_and_shown() {
    let mut run = Run::elected(0);
    run.store((0, 0), &[1], 0);
    let request = run.append("n3", (1, 1), &[1], 1);
    let rejection = run.send("n3", "n1", json!({ "in_reply_to": request, "term": 1, "success": false }));
    run.append("n3", (2, 1), &[], 2);
    let finding = &run.record.findings[0];
    assert!(finding.likely.starts_with("A rejection"), "{}", finding.likely);
    assert!(finding.messages.contains(&rejection));
    assert_eq!(finding.bug.as_deref(), None);
}

#[test]
fn the_proof_includes_a_late_acknowledgment_although_others_have_followed_it() {
    let mut run = Run::elected(0);
    let early = run.append("n2", (0, 0), &[1], 0);
    run.append("n3", (0, 0), &[1, 1], 0);
    let late = run.reply(early, json!({ "success": true }));
    run.store((1, 1), &[], 0);
    run.append("n3", (2, 1), &[], 2);
    assert!(run.record.findings[0].messages.contains(&late));
}

#[test]
fn an_injected_bug_is_offered_only_if_it_is_the_likely_mistake() {
    for (has_crashed, bug) in [(false, Some("always_truncate")), (true, Some("ack_before_fsync"))] {
        let mut run = Run::elected(0);
        run.store((0, 0), &[1, 1], 0);
        if has_crashed {
            run.note(Happening::Crash { node: "n2".into() });
        } else {
            run.store((0, 0), &[1], 0);
        }
        run.ask("n2", "n3", 2, (1, 1));
        assert_eq!(run.record.findings[0].bug.as_deref(), bug);
    }
}

#[test]
fn a_run_of_an_earlier_release_gets_an_injected_bug_only_if_its_hint_determines_one() {
    let read = |path| std::fs::read_to_string(format!("tests/released/{path}")).unwrap();
    let bug_in = |text: &str| Record::parse("run", text).unwrap().findings.remove(0).bug;
    let late_append = read("69c3f533/test-runs/late-append.json");
    assert_eq!(bug_in(&late_append).as_deref(), Some("always_truncate"));
    assert_eq!(bug_in(&late_append.replace("other term.", "other term. Or it crashed.")), None);
    assert_eq!(bug_in(&read("6cf05d4b/test-runs/restart-voter.json")).as_deref(), Some("forget_vote"));
    assert_eq!(bug_in(&read("69c3f533/test-runs/snapshot-install.json")), None);
}

#[test]
fn the_proof_includes_the_higher_refusal_whose_request_has_lowered_the_term() {
    for (rival_term, rule) in [(2, Rule::CurrentTerm), (3, Rule::OneVotePerTerm)] {
        let mut run = Run::new();
        let outdated = run.ask("n1", "n2", 1, (0, 0));
        run.ask("n1", "n3", 3, (0, 0));
        let refusal = run.vote("n2", "n1", outdated, 4, false);
        let asked = run.ask("n3", "n1", rival_term, (0, 0));
        run.vote("n1", "n3", asked, rival_term, true);
        assert_eq!(run.rules(), [rule]);
        let finding = &run.record.findings[0];
        assert!(finding.likely.contains("the term of its own request"), "{}", finding.likely);
        assert!(finding.messages.contains(&refusal));
    }
}

#[test]
fn a_former_leader_that_answers_its_client_is_judged_by_what_its_successor_knows() {
    let mut run = Run::elected(0);
    run.checker.ignores_commit_index = true;
    run.send("c1", "n1", json!({ "type": "write", "key": 1, "value": 7 }));
    run.append("n2", (0, 0), &[1], 0);
    let asked = run.ask("n2", "n1", 2, (1, 1));
    run.vote("n1", "n2", asked, 2, true);
    let heartbeat = |commit| json!({ "term": 2, "prev_log_index": 1, "prev_log_term": 1, "commit": commit });
    let request = run.send("n2", "n1", heartbeat(0));
    run.send("n1", "n2", json!({ "in_reply_to": request, "term": 2, "success": true }));
    let announcement = run.send("n2", "n1", heartbeat(1));
    run.send("n1", "c1", json!({ "type": "write_ok" }));

    assert_eq!(run.rules(), [Rule::CommitOwnTerm]);
    let finding = &run.record.findings[0];
    assert!(finding.text.starts_with("n1 relies on n2, the leader of term 2, and tells"), "{}", finding.text);
    assert!(finding.messages.contains(&announcement));
}
