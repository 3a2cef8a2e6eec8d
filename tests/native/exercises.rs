//! Exercises: a slow and simple solver finds the same answers, and known questions have their known answers.

use std::collections::BTreeSet;

use raft_playground::internals::exercise::solver::{check, check_any_kind, check_kind, check_later};
use raft_playground::internals::exercise::{
    AnyKind, Exercise, ExerciseKind, ExerciseNode, ExerciseQuestion, coexist, commit_index, legal_log, safe_to_apply,
    who_can_win,
};
use rayon::prelude::*;

use crate::common::cli::{assert_contains, output_of, refusal_of};
use crate::common::exercise_hashes::exercise_hashes;

/// `raft-playground exercise --check 10000` checks more of them.
const CHECKED: u32 = 200;

#[test]
fn a_simple_solver_finds_the_same_answers() {
    ExerciseKind::ALL.into_par_iter().for_each(|kind| assert_eq!(check_kind(kind, CHECKED), Ok(())));
}

#[test]
fn the_solver_checks_the_later_kinds_as_far_as_the_page_offers_them() {
    for kind in AnyKind::all().filter(|kind| kind.variant().is_none()) {
        assert_eq!(check_any_kind(kind, 31), Ok(()));
        for level in 1..=3 {
            let mut exercise = kind.generate(1, level);
            exercise.question.choices[0].is_right ^= true;
            assert!(check_later(&exercise).is_err_and(|why| why.contains("but the solver finds")), "{exercise:?}");
        }
    }
}

#[test]
fn a_kind_has_the_same_json_by_name_and_as_a_variant() {
    for kind in ExerciseKind::ALL {
        let by_name = kind.name().parse::<AnyKind>().expect("a kind").generate(1, 2);
        assert_eq!(serde_json::json!(by_name), serde_json::json!(Exercise::generate(kind, 1, 2)));
    }
}

#[test]
fn the_solver_finds_a_wrong_answer() {
    for kind in ExerciseKind::ALL {
        let mut exercise = Exercise::generate(kind, 1, 2);
        assert_eq!(check(&exercise), Ok(()));
        let choice = &mut exercise.question.choices[0];
        choice.is_right = !choice.is_right;
        assert!(check(&exercise).is_err_and(|why| why.contains("but the solver finds")), "{exercise:?}");
    }
}

/// All logs that three nodes can have after three terms, if a log has up to three entries. The cluster has two more nodes,
/// which have empty logs and vote for every candidate.
fn possible_clusters() -> BTreeSet<[Vec<u64>; 3]> {
    let mut clusters = BTreeSet::from([[vec![], vec![], vec![]]]);
    for (term, leader) in (1..=3).flat_map(|term| [0, 1, 2].map(|leader| (term, leader))) {
        // A term has one leader, so each of the three begins with the clusters of the earlier terms.
        let earlier = |logs: &&[Vec<u64>; 3]| logs.iter().flatten().all(|entry| *entry < term);
        let mut open: Vec<[Vec<u64>; 3]> = clusters.iter().filter(earlier).cloned().collect();
        while let Some(logs) = open.pop() {
            let mut next = Vec::new();
            if logs[leader].len() < 3 {
                let mut logs = logs.clone();
                logs[leader].push(term);
                next.push(logs);
            }
            for (follower, part) in (0..3).flat_map(|node| (0..=logs[leader].len()).map(move |part| (node, part))) {
                if !logs[follower].starts_with(&logs[leader][..part]) {
                    let mut logs = logs.clone();
                    logs[follower] = logs[leader][..part].to_vec();
                    next.push(logs);
                }
            }
            open.extend(next.into_iter().filter(|logs| clusters.insert(logs.clone())));
        }
    }
    clusters
}

#[test]
fn two_logs_can_exist_together_exactly_if_a_run_leads_to_them() {
    let clusters = possible_clusters();
    let possible: BTreeSet<[&Vec<u64>; 2]> = clusters.iter().map(|[one, other, _]| [one, other]).collect();
    let logs: BTreeSet<&Vec<u64>> = clusters.iter().flatten().collect();
    assert_eq!(logs.len(), 20, "all logs with up to three entries of three terms");
    for one in &logs {
        for other in &logs {
            let is_right = coexist(one, std::slice::from_ref(*other)).choices[0].is_right;
            assert_eq!(is_right, possible.contains(&[*one, *other]), "{one:?} and {other:?}");
        }
    }
}

fn nodes(logs: &[(&str, &[u64])]) -> Vec<ExerciseNode> {
    logs.iter().map(|(name, log)| ExerciseNode::new(*name, log)).collect()
}

fn logs(logs: &[&[u64]]) -> Vec<Vec<u64>> {
    logs.iter().map(|log| log.to_vec()).collect()
}

fn reason<'a>(question: &'a ExerciseQuestion, id: &str) -> &'a str {
    &question.choices.iter().find(|choice| choice.id == id).expect("a choice").reason
}

/// A question of MIT's course 6.824: the leader of Figure 7 in the paper crashes. Which of the others can be elected?
#[test]
fn three_nodes_of_figure_7_can_win() {
    let mut nodes = nodes(&[
        ("leader", &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6]),
        ("a", &[1, 1, 1, 4, 4, 5, 5, 6, 6]),
        ("b", &[1, 1, 1, 4]),
        ("c", &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]),
        ("d", &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]),
        ("e", &[1, 1, 1, 4, 4, 4, 4]),
        ("f", &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]),
    ]);
    nodes[0].is_down = true;
    let question = who_can_win(nodes);
    assert_eq!(question.answer(), ["a", "c", "d"]);
    assert_eq!(reason(&question, "a"), "a, b, e and f vote for a. 4 of 7 votes are enough.");
    assert_eq!(reason(&question, "d"), "a, b, c, d, e and f vote for d. 4 of 7 votes are enough.");
    assert!(reason(&question, "f").starts_with("f gets only its own vote, and it needs 4."));
}

/// Questions of the quiz in Ongaro's user study. Its figures are given here by what matters in them.
#[test]
fn the_questions_of_the_user_study_have_their_answers() {
    // Could a server have this log? Terms that fall, an ordinary log, terms without an entry, and a missing entry.
    let question = legal_log(&logs(&[&[1, 1, 2, 3, 2], &[1, 1, 2, 3, 3], &[1, 1, 3, 3, 5], &[1, 1, 0, 3, 3]]));
    assert_eq!(question.answer(), ["b", "c"]);
    assert_eq!(reason(&question, "d"), "Entry 3 is missing. A log has no gaps.");

    // Which entries can be applied? Entry 2 of Figure 8 (c) is on three of five servers, and yet it is not safe.
    let figure_8 = nodes(&[("n1", &[1, 2, 4]), ("n2", &[1, 2]), ("n3", &[1, 2]), ("n4", &[1]), ("n5", &[1, 3])]);
    let question = safe_to_apply(figure_8);
    assert_eq!(question.answer(), ["1"]);
    let why = "3 of 5 servers have it, but n5 can win an election without it. So it could still be lost.";
    assert_eq!(reason(&question, "2"), why);

    // Could a follower have this log when the leader has the first one?
    let followers: [&[u64]; 4] = [&[1, 1, 2, 3], &[1, 1, 3], &[1, 3], &[1, 1, 2, 2, 2]];
    let question = coexist(&[1, 1, 3, 3], &logs(&followers));
    assert_eq!(question.answer(), ["b", "d"]);
    let why = "Both have term 3 at entry 4, so all entries before it must be equal. Entry 3 differs.";
    assert_eq!(reason(&question, "a"), why);
}

#[test]
fn a_leader_commits_only_with_an_entry_of_its_own_term() {
    assert_eq!(commit_index(&[1, 1, 1, 1, 1, 1], &[5, 3, 2, 2]).answer(), ["3"]);
    assert_eq!(commit_index(&[1, 2, 4], &[2, 2, 0, 0]).answer(), ["0"]);
    assert_eq!(commit_index(&[1, 2, 4], &[3, 3, 0, 0]).answer(), ["3"]);
}

#[test]
fn a_link_always_leads_to_the_same_exercise() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/golden/exercises.txt");
    if std::env::var_os("ACCEPT_GOLDEN").is_some() {
        std::fs::write(file, exercise_hashes()).expect("the file can be written");
    }
    let expected = std::fs::read_to_string(file).expect("the golden file");
    assert_eq!(exercise_hashes(), expected, "accept them: ACCEPT_GOLDEN=1 cargo test --test native exercises::");
}

#[test]
fn the_command_line_hides_the_answer_until_it_is_asked_for() {
    let arguments = ["exercise", "who-can-win", "--level", "2", "--seed", "7"];
    let question = output_of(&arguments);
    assert!(question.contains("Which servers can win the next election?\n"), "{question}");
    assert!(question.ends_with("exercise who-can-win --level 2 --seed 7 --answer\n"), "{question}");
    let with_answer = output_of(&[&arguments[..], &["--answer"]].concat());
    assert!(with_answer.contains("\nAnswer: n") && with_answer.contains("  right  n"), "{with_answer}");

    let checked = output_of(&["exercise", "legal-log", "--check", "5"]);
    assert_eq!(checked, "legal-log: 5 exercises on each of 3 levels have the right answer\n");
    let help = output_of(&["exercise", "--help"]);
    AnyKind::all().for_each(|kind| assert_contains(&help, &[&format!("  {kind} ")]));
    assert_contains(&output_of(&["exercise", "retry"]), &["  1. c", "exercise retry --level 1 --seed 1 --answer"]);
    let refusal = refusal_of(&["exercise", "who-wins"]);
    assert_contains(&refusal, &["unknown exercise kind `who-wins`: expected availability, "]);
}
