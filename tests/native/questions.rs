//! The questions of the shipped stories: each has a right answer, which comes from the run itself.

use raft_playground::internals::methods::*;
use raft_playground::internals::scenario::{Ask, GradedQuestion, SeekTarget};
use raft_playground::scenario::{Scenario, shipped};

use crate::common::clusters::{play_script, scenario, seek, shipped_scenario, start};

/// Plays a story scene by scene, as the page does, and grades each question when its answer is known.
fn graded_questions(scenario: &Scenario) -> Vec<GradedQuestion> {
    let mut run = start(scenario);
    let lines = run.story().lines;
    let (mut graded, mut open): (Vec<GradedQuestion>, Vec<Ask>) = (Vec::new(), Vec::new());
    let mut next = 0;
    while next < lines.len() {
        seek(&mut run, SeekTarget::Scene, u64::MAX);
        let end = usize::try_from(run.script_position().next).expect("a small script");
        assert!(end > next, "the script stops at `{}`", lines[next]);
        let asked = lines[next..end].iter().filter_map(|line| line.parse::<Ask>().ok());
        let (now, later): (Vec<Ask>, Vec<Ask>) = asked.partition(|ask| ask.is_now);
        let known = open.drain(..).chain(now);
        graded.extend(known.map(|ask| ask.grade(run.cluster()).expect("an answer")));
        open = later;
        next = end;
    }
    assert!(open.is_empty(), "a question needs a scene that shows the answer, or `now`: {open:?}");
    graded
}

#[test]
fn every_question_of_a_story_has_right_and_wrong_choices_with_reasons() {
    let mut count = 0;
    for (name, text) in shipped() {
        for question in graded_questions(&scenario(text)) {
            count += 1;
            let right = question.choices.iter().filter(|choice| choice.is_right).count();
            assert!(right > 0 && right < question.choices.len(), "{name}: {question:#?}");
            for choice in &question.choices {
                assert!(choice.reason.ends_with('.') && choice.reason.len() > 10, "{name}: {question:#?}");
            }
        }
    }
    assert!(count >= 8, "{count} questions");
}

#[test]
fn the_answers_come_from_the_run() {
    let questions = graded_questions(&shipped_scenario("figure_8_overwritten"));
    let right = |question: &GradedQuestion| -> Vec<String> {
        question.choices.iter().filter(|choice| choice.is_right).map(|choice| choice.id.clone()).collect()
    };
    assert_eq!(questions.iter().map(right).collect::<Vec<_>>(), [vec!["no"], vec!["n2", "n3", "n4", "n5"]]);
}

#[test]
fn a_reason_says_why_and_repeats_nothing() {
    let reason = |script: &str, settings: &str| {
        let questions = graded_questions(&scenario(&format!("{settings}\nscript = '''\n{script}\n'''")));
        questions[0].choices[0].reason.clone()
    };
    let (raft, paxos) = ("num_nodes = 3", "protocol = \"multi_paxos\"");
    let elected = reason("timeout n1\nsettle\nask \"Q\" now leader n1", raft);
    assert_eq!(elected, "n1 is leader of term 1, with 2 of 3 votes.");
    let won = reason("at 1s\nask \"Q\" now leader n4", paxos);
    assert_eq!(won, "Leader 1 leads with ballot 1.1: 2 of 3 acceptors promised.");
    let chosen = reason("at 1s\nput c1 x 1\nat 2s\nask \"Q\" now committed 1", paxos);
    assert_eq!(chosen, "Slot 1 is chosen: 2 of 3 acceptors have accepted its command.");
    let slow = reason("latency all 200ms\nat 3s\nask \"Q\" now leader n1", raft);
    assert!(slow.contains("That is longer than the election timeout"), "{slow}");
}

#[test]
fn a_reason_about_a_field_of_a_node_is_a_sentence() {
    let reason = |script: &str, condition: &str| {
        let text =
            format!("num_nodes = 3\nscript = '''\n{}\nask \"Q\" now {condition}\n'''", script.replace("; ", "\n"));
        graded_questions(&scenario(&text))[0].choices[0].reason.clone()
    };
    assert_eq!(reason("timeout n1", "vote n1 = n2"), "n1 votes for itself.");
    assert_eq!(reason("timeout n1", "vote n3 = n1"), "n3 has not voted in its term.");
    assert_eq!(reason("timeout n1; at 200ms", "last n2 > 1"), "n2's log ends at index 1.");
    assert_eq!(reason("timeout n1; at 200ms", "snapshot n2 = 1"), "n2 has no snapshot.");
    assert_eq!(reason("timeout n1", "highest term = 2"), "n1 is in term 1.");

    // n3's log ends before the part of the logs that a view shows.
    let far_behind = "timeout n1; at 200ms crash n3; traffic on; when last n2 > 60 traffic off; crash n1; restart n3; \
        timeout n2; deliver all n2->n3";
    assert_eq!(reason(far_behind, "vote n3 = n2"), "n3 votes for n2: both logs end in term 1, and n2's is longer.");
}

/// Why entry `slot` is not committed after these steps, which follow n2's election in a cluster of five.
fn why_uncommitted(slot: u64, steps: &str) -> String {
    let cluster = play_script("num_nodes=5 num_clients=1", &format!("timeout n2; settle; {steps}").replace("; ", "\n"));
    let ask: Ask = format!("ask \"Q\" now committed {slot}").parse().expect("a question");
    ask.grade(&cluster).expect("an answer").choices.remove(0).reason
}

const APPEND: &str = "put c1 x 1 to n2; deliver c1->n2";
const REPLICATE_TO_N1: &str = "deliver n2->n1; deliver n1->n2";

#[test]
fn too_few_copies_are_a_fact_only_if_the_leader_knows_of_all() {
    assert_eq!(why_uncommitted(2, APPEND), "Only n2 has entry 2, and it takes three.");
    let two_copies = format!("{APPEND}; {REPLICATE_TO_N1}");
    assert_eq!(why_uncommitted(2, &two_copies), "Only n1 and n2 have entry 2, and it takes three.");
    for third_copy in ["deliver n2->n3", "deliver n2->n3; crash n3", "disk n3 1s; deliver n2->n3"] {
        assert_eq!(
            why_uncommitted(2, &format!("{two_copies}; {third_copy}")),
            "n2 has heard only from n1 that entry 2 is stored. It takes three copies, counting the leader's own."
        );
    }
}

#[test]
fn copies_that_do_not_count_are_not_denied() {
    assert_eq!(
        why_uncommitted(2, &format!("disk n2 1s; {APPEND}")),
        "n2 has not heard from any follower that entry 2 is stored. It takes three copies, and the leader's own is not \
         on disk yet."
    );
    assert_eq!(
        why_uncommitted(3, &format!("tell n2 learn n1; settle; {APPEND}; {REPLICATE_TO_N1}")),
        "Among the voters, only n2 has entry 3, and it takes three."
    );
}

#[test]
fn a_candidate_has_voted_for_itself() {
    let reason = "n2 refuses to vote for n1: it has already voted for itself in this term.";
    assert_eq!(graded_questions(&shipped_scenario("equal_timeouts"))[0].choices[1].reason, reason);
}

/// The reason for each choice of the last question of a shipped story.
fn last_reasons(name: &str) -> Vec<String> {
    let question = graded_questions(&shipped_scenario(name)).pop().expect("a question");
    question.choices.into_iter().map(|choice| choice.reason).collect()
}

#[test]
fn a_vote_is_explained_by_the_logs_at_the_time_of_the_vote() {
    let figure_8 = last_reasons("figure_8_overwritten");
    assert_eq!(figure_8[1], "n2 votes for n5: n5's log ends in term 3, its own in term 2.");
    assert_eq!(figure_8[4], "n5 votes for itself.");
    assert_eq!(
        last_reasons("election_restriction")[0],
        "n3 votes for n2: both logs end in term 1, and n2's is longer."
    );
    assert_eq!(last_reasons("any_log_wins")[1], "n2 votes for n3, although its own log is more up to date.");

    // By the time of the question, both logs have the winner's no-op.
    let script = "timeout n1\nsettle\nexpect last n2 = 1\nask \"Q\" now vote n2 = n1";
    let questions = graded_questions(&scenario(&format!("num_nodes = 3\nscript = '''\n{script}\n'''")));
    assert_eq!(questions[0].choices[0].reason, "n2 votes for n1, whose log is as up to date as its own.");
}

#[test]
fn an_entry_of_an_earlier_term_is_not_said_to_be_committed_by_its_own_copies() {
    let question = &graded_questions(&shipped_scenario("figure_8_committed"))[0];
    let reason = "n1 has enough copies of entry 3 to commit it, and that commits all entries before it.";
    assert_eq!(question.choices[0].reason, reason);
}

#[test]
fn the_reason_of_the_author_survives_however_it_is_typed() {
    let written = |line: &str| {
        let read = Scenario::parse(&format!("script = '''\n{line}\n'''"));
        read.map(|scenario| scenario.script[0].to_string()).map_err(|error| error.to_string())
    };
    for clean in [
        r#"ask "Q?" now leader n1 because "It has "three" votes, because # counts.""#,
        r#"ask "Is it because "x" is 1?" answer c1 = "1" because "So it is.""#,
        r#"ask "Q?" answer c1 = "just because it can""#,
        r#"ask "Q?" now kv n1 because = 1"#,
    ] {
        assert_eq!(written(clean).as_deref(), Ok(clean));
    }
    let typed = written("Ask “Why?” now Leader N1 Because “It Won.”");
    assert_eq!(typed.as_deref(), Ok(r#"ask "Why?" now leader n1 because "It Won.""#));
    for end in ["because it won", "because"] {
        let error = written(&format!("ask \"Q?\" now leader n1 {end}")).unwrap_err();
        assert!(error.contains("`because` is not complete"), "{error}");
    }
}
