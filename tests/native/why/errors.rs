//! Questions that have no answer.

use super::shipped_run;

#[test]
fn a_question_about_something_that_does_not_exist_is_refused() {
    let run = shipped_run("raft_kv");
    for (question, sentence) in [
        ("node n9", "there is no n9: expected n1 to n5"),
        ("entry n9 1", "there is no n9: expected n1 to n5"),
        ("refusal n8", "there is no n8: expected n1 to n5"),
        ("client c9", "there is no c9: expected c1 to c3"),
        ("request c1#99", "c1 has not sent request 99 yet"),
        (
            "message n1->n2#999",
            "there is no recent message n1->n2#999: choose one that is in flight or has just arrived",
        ),
    ] {
        let refused = run.why(&question.parse().expect("a valid question")).expect_err(question);
        assert_eq!(refused.to_string(), sentence);
    }
}
