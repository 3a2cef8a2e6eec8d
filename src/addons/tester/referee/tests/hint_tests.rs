//! What a finding says beyond its rule. tests/addons/tester/mistakes.txt has the likely mistake for each planted one.

use serde_json::json;

use super::run::Run;
use crate::addons::tester::referee::Rule;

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
fn an_early_answer_is_certain_unless_a_request_after_the_write_got_a_reply() {
    for is_after_write in [false, true] {
        let mut run = Run::elected(0);
        let before = run.append("n2", (0, 0), &[], 0);
        run.send("c1", "n1", json!({ "type": "write", "key": 1, "value": 7 }));
        let after = run.append("n2", (0, 0), &[], 0);
        run.reply(if is_after_write { after } else { before }, json!({ "success": true }));
        run.send("n1", "c1", json!({ "type": "write_ok" }));
        assert_eq!(run.rules(), [Rule::MajorityToCommit]);
        assert_eq!(run.record.findings[0].depends_on_numbering, is_after_write);
    }
}
