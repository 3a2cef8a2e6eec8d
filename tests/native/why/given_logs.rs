//! "Who can become leader?" and "Is this entry safe?", compared with the exercises' solver, with the model checker, and
//! with what happens later in random runs.

use std::collections::BTreeMap;

use raft_playground::internals::exercise::{
    AnswerForm, Exercise, ExerciseKind, ExerciseNode, ExerciseQuestion, solver,
};
use raft_playground::internals::methods::*;
use raft_playground::internals::scenario::Choice;
use raft_playground::playground::Playground;
use raft_playground::playground::explain::Explained;
use raft_playground::playground::view::{NodeCard, View};
use raft_playground::protocol::Value;
use raft_playground::types::NodeId;

use crate::common::cli::{empty_folder, output_of, run, write_file};
use crate::common::clusters::{cluster, play, scenario};
use crate::common::random::Random;
use crate::common::random_logs::{Log, given_logs, random_logs};

fn start(logs: &[Log]) -> Playground {
    play(&scenario(&format!("script = 'at 0ms'\n{}", given_logs(logs)))).into_cluster()
}

/// `None` if the answer hedges.
fn verdict(answer: &Explained) -> Option<bool> {
    let has = |kind: &str| answer.claims.iter().any(|claim| claim.kind == kind);
    assert!(!(has("safe") && has("can-be-overwritten")), "the search refutes the proof: {answer:?}");
    (has("safe") || has("can-be-overwritten")).then(|| has("safe"))
}

fn is_safe(run: &Playground, node: NodeId, index: u64) -> Option<bool> {
    verdict(&run.explanations().unwrap().facts(&format!("entry {node} {index}")).unwrap())
}

/// Has the solver check which of these choices are right.
fn check_with_solver(kind: ExerciseKind, nodes: Vec<ExerciseNode>, answer: Vec<(String, bool)>) {
    let choices = answer.into_iter().map(|(id, is_right)| Choice { id, is_right, reason: "So.".into() }).collect();
    let (text, form) = ("Which?".to_string(), AnswerForm::Several);
    let question = ExerciseQuestion { text, form, nodes, events: Vec::new(), requests: Vec::new(), choices };
    let exercise = Exercise { kind, seed: 0, level: 1, question };
    // It also objects if all choices are right, or none, but only after it has compared them.
    if let Err(problem) = solver::check(&exercise) {
        assert!(problem.ends_with("choices are right"), "{problem}: {:?}", exercise.question.nodes);
    }
}

fn exercise_nodes(logs: &[Log]) -> Vec<ExerciseNode> {
    (1..).zip(logs).map(|(number, log)| ExerciseNode::new(format!("n{number}"), log)).collect()
}

/// The verdicts on the entries of `n1`, which the solver has confirmed.
fn confirmed_verdicts(logs: &[Log]) -> Vec<Option<bool>> {
    let run = start(logs);
    let verdicts: Vec<_> = (1..=logs[0].len() as u64).map(|index| is_safe(&run, NodeId(1), index)).collect();
    let decided = (1..).zip(&verdicts).filter_map(|(index, verdict): (u64, _)| Some((index.to_string(), (*verdict)?)));
    check_with_solver(ExerciseKind::SafeToApply, exercise_nodes(logs), decided.collect());
    verdicts
}

#[test]
fn the_solver_agrees_on_who_can_become_leader() {
    for seed in 0..300 {
        let mut random = Random::new(seed);
        let count = 2 + random.below(6);
        let logs = random_logs(&mut random, count, 5);
        let mut run = start(&logs);
        let mut nodes = exercise_nodes(&logs);
        for node in nodes.iter_mut().filter(|_| random.below(6) == 0) {
            node.is_down = true;
            run.apply(&format!("crash {}", node.name)).unwrap();
        }

        let headline = &run.explanations().unwrap().facts("elections").unwrap().claims[0];
        let ("can-lead", Some(Value::Nodes(winners))) = (headline.kind, headline.values.get("nodes")) else {
            panic!("{headline:?}")
        };
        let running = nodes.iter().filter(|node| !node.is_down);
        let answer = running.map(|node| (node.name.clone(), winners.contains(node.name.parse().unwrap()))).collect();
        check_with_solver(ExerciseKind::WhoCanWin, nodes, answer);
    }
}

/// With `--nocapture`, this prints how often the answer is undecided. `STATES` sets the number of states.
#[test]
fn the_solver_agrees_on_which_entries_are_safe() {
    let states = std::env::var("STATES").map_or(300, |text| text.parse().unwrap());
    let mut counts = BTreeMap::new();
    for seed in 0..states {
        let mut random = Random::new(seed);
        let count = 3 + random.below(3);
        for verdict in confirmed_verdicts(&random_logs(&mut random, count, 6)) {
            *counts.entry(verdict).or_insert(0) += 1;
        }
    }
    let [safe, not_safe, undecided] = [Some(true), Some(false), None].map(|it| counts.get(&it).copied().unwrap_or(0));
    println!("{states} states: {safe} entries are safe, {not_safe} are not, and {undecided} are undecided");
    assert!(50 * undecided < safe.min(not_safe) * 2, "{counts:?}");
}

#[test]
fn an_entry_that_survives_the_next_election_is_not_safe_yet() {
    // n5 cannot win now. But n1 can, and if it copies only its entry 3 to n2 and n3, their logs fall behind n5's.
    let logs = [vec![1, 2, 2, 5], vec![1, 2, 4], vec![1, 2, 4], vec![1], vec![1, 3]];
    assert_eq!(confirmed_verdicts(&logs), [Some(true), Some(false), Some(false), Some(false)]);
    // Without that entry 3, whatever replaces an entry of term 4 is still later than n5's.
    let logs = [vec![1, 2, 5], vec![1, 2, 4], vec![1, 2, 4], vec![1], vec![1, 3]];
    assert_eq!(confirmed_verdicts(&logs), [Some(true), Some(true), Some(false)]);
}

#[test]
fn an_entry_is_not_safe_while_an_earlier_term_can_still_produce_a_rival() {
    let exchange = |one: &str, others: &[&str]| -> String {
        let round_trip = |other: &&str| format!("deliver all {one}->{other}; deliver all {other}->{one}; ");
        others.iter().map(round_trip).collect()
    };
    let n5_wins = format!("timeout n5; {}expect leader n5; ", exchange("n5", &["n3", "n4"]));
    // n1 loses term 3, and wins term 4. Each further exchange takes a follower's log a step closer to its own.
    let n1_takes_over = |followers: &[&str]| {
        let exchanges = exchange("n1", followers);
        format!("timeout n1; timeout n1; {}expect leader n1; expect log n3 = 2", exchanges.repeat(4))
    };
    for (before, followers, remedy) in [
        (n5_wins.clone(), &["n2", "n3"][..], "crash n5"),
        // The votes for n5 are still on their way.
        ("timeout n5; deliver n5->n3; deliver n5->n4; ".to_string(), &["n2", "n3"], "crash n5"),
        // n5's own log is repaired, but its entry is still on the way to n4.
        (
            format!("{n5_wins}put c1 k v to n5; deliver c1->n5; drop all n5->n1; drop all n5->n2; drop all n5->n3; "),
            &["n2", "n3", "n5"],
            "drop all n5->n4",
        ),
    ] {
        let script = format!("{before}{}", n1_takes_over(followers)).replace("; ", "\n");
        let logs = given_logs(&[vec![2], vec![2], vec![], vec![], vec![]]);
        let is_safe_after = |last_line: &str| {
            let text = format!("noop = false\nscript = '''\n{script}\n{last_line}\n'''\n{logs}");
            is_safe(play(&scenario(&text)).cluster(), NodeId(1), 1)
        };
        assert_ne!(is_safe_after(""), Some(true), "{script}");
        assert_eq!(is_safe_after(remedy), Some(true), "{script}");
    }
}

/// Whether the model checker finds a leader without this entry of `n1`, within two further terms. Late
/// messages would multiply the states by thousands, so they are left to the random runs below.
fn finds_leader_without(logs: &[Log], index: u64) -> bool {
    // If a node is told that the entry is committed, Leader Completeness demands that all later leaders have it.
    let text = format!("script = 'at 0ms'\nnoop = false\nbatch = 1\n{}given.n1.commit = {index}", given_logs(logs));
    let last_term = logs.iter().flatten().max().unwrap();
    let longest = logs.iter().map(Vec::len).max().unwrap();
    let file = write_file(&empty_folder("why-explore").join("logs.toml"), &text);
    let (terms, log) = ((last_term + 2).to_string(), longest.to_string());
    let output = run(&["explore", &file, "--terms", &terms, "--log", &log, "--requests", "0", "--no-late", "--json"]);
    let result: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    assert!(result["status"] == "found" || result["status"] == "exhausted", "{logs:?}: {result}");
    result["status"] == "found"
}

#[test]
fn the_model_checker_agrees_on_which_entries_are_safe() {
    let mut verdicts = Vec::new();
    for seed in 0..30 {
        let logs = random_logs(&mut Random::new(seed), 3, 3);
        let run = start(&logs);
        for index in 1..=logs[0].len() as u64 {
            let Some(safe) = is_safe(&run, NodeId(1), index) else { continue };
            assert_eq!(finds_leader_without(&logs, index), !safe, "entry {index} of {logs:?}");
            verdicts.push(safe);
        }
    }
    assert!(verdicts.contains(&true) && verdicts.contains(&false));
}

/// A step without the passing of time, which favors many elections and few commits.
fn random_step(random: &mut Random, view: &View) -> String {
    let node = view.nodes[random.below(view.nodes.len())].id;
    let messages: Vec<_> = view.messages.iter().filter(|message| message.lost.is_none()).collect();
    let leaders: Vec<NodeId> = view.nodes.iter().filter(|card| card.is_leader()).map(|card| card.id).collect();
    match random.below(40) {
        0..=2 => format!("timeout {node} election"),
        3 => format!("crash {node}"),
        4..=6 => format!("restart {node}"),
        7..=9 if !leaders.is_empty() => format!("put c{} k v to {}", 1 + random.below(5), random.choose(&leaders)),
        10 if !leaders.is_empty() => format!("timeout {} heartbeat", random.choose(&leaders)),
        11 if !leaders.is_empty() => {
            format!("tell {} {} {node}", random.choose(&leaders), random.choose(&["add", "remove"]))
        }
        _ if messages.is_empty() => format!("timeout {node} election"),
        12..=15 => format!("drop {}", random.choose(&messages).id),
        // Recent messages come first, so that elections end, and old messages arrive late.
        16..=32 => {
            format!("deliver {}", messages.iter().max_by_key(|it| it.epoch.as_ref().map(|e| e.number)).unwrap().id)
        }
        _ => format!("deliver {}", random.choose(&messages).id),
    }
}

fn term_at(card: &NodeCard, index: u64) -> Option<u64> {
    card.node.slots.iter().find(|slot| slot.index == index).map(|slot| slot.epoch.number)
}

/// Stale leaders, candidates and messages in flight are beyond the solver, and an answer must allow for them.
#[test]
fn an_entry_that_is_called_safe_in_a_random_run_stays() {
    let runs = std::env::var("STATES").map_or(60, |text| text.parse().unwrap());
    let mut promises = 0;
    for seed in 0..runs {
        let mut random = Random::new(seed);
        let (count, noop) = (3 + random.below(3), random.below(2) == 0);
        let mut run = cluster(&format!("num_nodes={count} num_clients=5 batch=1 noop={noop}"));
        // The holder, the index and the term of each.
        let mut safe: Vec<(NodeId, u64, u64)> = Vec::new();
        for _ in 0..250 {
            if run.apply(&random_step(&mut random, &run.view(Some(1)))).is_err() {
                continue;
            }
            let view = run.view(Some(1));
            for &(holder, index, term) in &safe {
                let later_leaders =
                    view.nodes.iter().filter(|it| it.is_leader() && it.node.epoch.as_ref().unwrap().number >= term);
                for card in later_leaders.chain([&view.nodes[holder.index()]]) {
                    assert_eq!(term_at(card, index), Some(term), "seed {seed}: entry {index} of {}", card.id);
                }
            }

            let card = &view.nodes[random.below(view.nodes.len())];
            for slot in card.node.slots.iter().filter(|slot| slot.index > view.committed) {
                let entry = (card.id, slot.index, slot.epoch.number);
                if !safe.contains(&entry) && is_safe(&run, card.id, slot.index) == Some(true) {
                    safe.push(entry);
                }
            }
        }
        promises += safe.len() as u64;
    }
    assert!(promises > runs, "{promises}");
}

/// The first leader that a schedule elects in a term in which a log has an entry at its start.
fn second_leader(start: &str, schedule: &[String]) -> Option<String> {
    let mut run = play(&scenario(start)).into_cluster();
    let entries = run.view(Some(1)).nodes.into_iter().flat_map(|card| card.node.slots);
    let used_terms: Vec<u64> = entries.map(|slot| slot.epoch.number).collect();
    schedule.iter().find_map(|step| {
        run.apply(step).unwrap();
        let mut leaders = run.view(None).nodes.into_iter().filter(NodeCard::is_leader);
        let second = leaders.find(|card| used_terms.contains(&card.node.epoch.as_ref().unwrap().number))?;
        Some(format!("{} after `{step}`", second.id))
    })
}

#[test]
fn no_schedule_elects_a_second_leader_in_a_term_of_the_given_logs() {
    let mut schedules = 0;
    for bug in ["length_only", "last_term_only", "skip_up_to_date", "half_quorum", "ignore_voted_for"] {
        for seed in 0..20 {
            let mut random = Random::new(seed);
            let count = 3 + random.below(3);
            let logs = random_logs(&mut random, count, 4);
            let text = format!("bug = '{bug}'\npre_vote = {}\nscript = 'at 0ms'\n{}", seed % 4 == 0, given_logs(&logs));
            let run = play(&scenario(&text)).into_cluster();
            for (node, log) in (1..).map(NodeId).zip(&logs).filter(|(_, log)| !log.is_empty()) {
                let answer = run.explanations().unwrap().facts(&format!("entry {node} {}", log.len())).unwrap();
                for claim in answer.claims.iter().filter(|claim| !claim.schedule.is_empty()) {
                    assert_eq!(second_leader(&text, &claim.schedule), None, "{text}\n{claim:?}");
                    schedules += 1;
                }
            }
        }
    }
    assert!(schedules > 100, "{schedules}");
}

fn has_claim(run: &Playground, question: &str, kind: &str) -> bool {
    run.explanations().unwrap().facts(question).unwrap().claims.iter().any(|claim| claim.kind == kind)
}

/// In format 6, each node starts in the term of its last entry, even if a term can then be won a second time.
fn with_default_terms(logs: &[Log], script: &str) -> Playground {
    let script = script.replace("; ", "\n");
    play(&scenario(&format!("format = 6\nscript = '''\n{script}\n'''\n{}", given_logs(logs)))).into_cluster()
}

#[test]
fn a_run_with_impossible_terms_has_no_guarantee() {
    let logs = [vec![1, 3], vec![1], vec![1]];

    let beyond_the_given_terms = with_default_terms(&logs, "isolate n3; timeout n1; settle; put c1 x 1; settle");
    assert!(has_claim(&beyond_the_given_terms, "entry 2", "impossible-start"));
    assert!(has_claim(&beyond_the_given_terms, "entry 2", "no-guarantee"));

    // n2 commits its entry 2 in term 2, but n1 can still win with its entry of term 3.
    let in_an_earlier_term = with_default_terms(&logs, "isolate n1; timeout n2; settle; expect commit n2 = 2");
    assert!(has_claim(&in_an_earlier_term, "entry 2", "can-be-overwritten"));
    assert!(!has_claim(&in_an_earlier_term, "entry 2", "never-overwritten"));
}

#[test]
fn the_command_line_saves_the_run_that_overwrites_an_entry() {
    let folder = empty_folder("why-save");
    let logs = [vec![1, 1, 2, 2, 5], vec![1, 1, 4], vec![1, 1, 2, 2], vec![1, 1, 2], vec![1]];
    let file = write_file(&folder.join("logs.toml"), &format!("script = 'at 0ms'\n{}", given_logs(&logs)));
    let saved = folder.join("overwritten.toml");
    assert!(output_of(&["why", &file, "entry", "n1", "3"]).contains("add `--save FILE`"));

    output_of(&["why", &file, "entry", "n1", "2", "--save", saved.to_str().unwrap()]);
    assert!(!saved.exists(), "entry 2 is safe");
    output_of(&["why", &file, "entry", "n1", "3", "--save", saved.to_str().unwrap()]);
    let run = play(&scenario(&std::fs::read_to_string(saved).unwrap())).into_cluster();
    assert_eq!(term_at(&run.view(Some(1)).nodes[0], 3), Some(4));
}
