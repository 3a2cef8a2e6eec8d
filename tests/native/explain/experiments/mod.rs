//! "Why?" finds causes by experiment. Each answer here is also checked by playing the scripts of its experiments.

mod judge;

use std::collections::BTreeSet;
use std::panic::{AssertUnwindSafe, catch_unwind};

use raft_playground::playground::Playground;
use raft_playground::playground::explain::Explained;
use raft_playground::rng::{Purpose, Rng};
use raft_playground::scenario::{Ask, Failure};
use raft_playground::sim::faults;
use raft_playground::types::{Span, Time};

use super::sentences;
use crate::common::clusters::{advance, apply_all, cluster, cluster_after, protocols, script, start};
use crate::common::sources::read_files;

/// The settings, the script, the question, and how each of the first sentences of the answer begins.
type Case = (&'static str, &'static str, &'static str, &'static [&'static str]);

const NO_LEADER: &[Case] = &[
    (
        "",
        "timeout n2; at 300ms cut n2->n1; cut n3->n1; at 3s",
        "leader",
        &[
            "The link from n2 to n1 is cut; after `heal n2->n1`, n1 takes the lead",
            "The link from n3 to n1 is cut",
            "The option `pre_vote` helps",
            "In a copy that runs on unchanged, no node becomes a lasting leader within 5s (5 of 5 schedules).",
        ],
    ),
    ("network.loss=100%", "at 2s", "changes", &["Message loss on all links is set to 100%; after `loss all 0%`"]),
    // Harmless faults are not blamed.
    (
        "network.duplication=20% clocks.n1=+5%",
        "at 1s crash n2; pause n3; crash n1; restart n1; at 2s",
        "elections",
        &["n2 is down; after `restart n2`", "n3 is paused; after `resume n3`", "In a copy"],
    ),
    ("", "at 1s crash n1; crash n2; crash n3; at 2s", "leader", &["n1 is down and n2 is down; after `restart n1` and"]),
    (
        "num_nodes=5",
        "crash n1; crash n2; crash n3; crash n4; crash n5; at 2s",
        "leader",
        &["n1 is down, n2 is down and n3 is down; after", "In a copy"],
    ),
    (
        "network.latency=200ms",
        "at 3s",
        "changes",
        &["The latency on all links is set to 200ms; after `latency all 10ms..20ms`", "The option `growing_timeouts`"],
    ),
    ("disk.all=400ms", "at 3s", "node n1", &["The disk latency of all nodes is set to 400ms; after `disk all 0ms`"]),
    ("heartbeat=400ms", "at 3s", "changes", &["The cluster has `heartbeat = 400ms`", "The option `election` helps"]),
    (
        "",
        "timeout n1; at 1s crash n1; at 1010ms",
        "leader",
        &[
            "At 1s n1 crashes; in a replay without that, n1 leads at 1.01s (5 of 5",
            "In a copy that runs on unchanged, n",
        ],
    ),
    (
        "",
        "timeout n1; at 3s isolate n3; at 4s heal; at 5s",
        "changes",
        &[
            "At 3s n3 is cut off from all other nodes; in a replay without that, n1 leads",
            "The option `pre_vote` helps: in a replay",
        ],
    ),
    ("", "timeout n1; at 3s timeout n2; at 4s", "changes", &["At 3s the election timer of n2 is made to run out"]),
    ("", "timeout n1; at 3s tell n1 transfer n2; at 4s", "changes", &["At 3s the step `tell n1 transfer n2` is taken"]),
    ("protocol=viewstamped", "at 1s crash n1; crash n2; at 3s", "leader", &["n1 is down; after `restart n1`"]),
    (
        "protocol=single_server",
        "at 1s crash n1",
        "leader",
        &["Server is down; after `restart n1`, server takes the lead 0ms later"],
    ),
];

const REQUESTS: &[Case] = &[
    // To heal the link now would only bring the error of a second run.
    (
        "protocol=single_server",
        "at 1s cut n1->c1; put c1 a 1; at 2s",
        "client c1",
        &[
            "At 1s the link from server to c1 is cut; in a replay",
            "In a copy that runs on unchanged, c1 gets no successful answer",
        ],
    ),
    (
        "",
        "timeout n1; at 300ms cut n2->n1; cut n3->n1; disk n2 1ms; put c1 a 1 to n1; at 500ms",
        "client c1",
        &["The link from n2 to n1 is cut; after `heal n2->n1`, c1 gets", "The link from n3", "In a copy"],
    ),
    (
        "",
        "timeout n1; at 300ms crash n2; pause n3; at 500ms",
        "leader",
        &[
            "n2 is down; after `restart n2`, a new write of c1 is answered",
            "n3 is paused",
            "In a copy that runs on unchanged, a new write",
        ],
    ),
    (
        "sessions=false",
        "timeout n1; at 300ms cut n1->c1; put c1 a 1 to n1; at 500ms heal; when answered c1 1",
        "client c1",
        &[
            "At 300ms the link from n1 to c1 is cut; in a replay without that, c1 gets a successful answer",
            "The cluster has `sessions = false`",
        ],
    ),
    // The write that is under way stays slow, so only a replay can show the cause.
    (
        "protocol=single_server",
        "at 1s disk n1 60s; put c1 a 1; at 2s",
        "client c1",
        &["At 1s the disk latency of server is set to 60s; in a replay without that, c1 gets a"],
    ),
    (
        "protocol=two_phase_commit",
        "at 1s pause n3; put c1 a 1; at 2s",
        "client c1",
        &["n3 is paused; after `resume n3`, c1 gets"],
    ),
    (
        "protocol=multi_paxos",
        "at 1s crash n1; crash n2; put c1 a 1; at 2s",
        "client c1",
        &["At 1s acceptor 2 crashes; in a replay", "At 1s acceptor 1 crashes"],
    ),
    ("protocol=eventual", "at 1s cut all; put c1 a 1; at 2s", "client c1", &["The links between n1 and c1 are cut"]),
    // The leader gets no answers, but keeps the others from electing a better one.
    (
        "pre_vote=true",
        "timeout n1; at 300ms cut n2->n1; cut n3->n1; put c1 a 1 to n1; at 500ms",
        "client c1",
        &["The link from n2", "The link from n3", "The option `check_quorum` helps"],
    ),
];

const LAGS: &[Case] = &[
    // It makes progress, but less than the others.
    (
        "traffic=true window=1 batch=1 pre_vote=true",
        "timeout n1; at 300ms latency n1--n3 60ms; at 6s",
        "node n3",
        &["The latency between n1 and n3 is set to 60ms"],
    ),
    (
        "traffic=true window=1 batch=1",
        "timeout n1; at 300ms crash n3; at 2s restart n3",
        "node n3",
        &["At 300ms n3 crashes; in a replay without that, n3 is up to date"],
    ),
    (
        "pre_vote=true",
        "timeout n1; at 300ms cut n1->n3; put c1 a 1; at 1s",
        "node n3",
        &[
            "The link from n1 to n3 is cut; after `heal n1->n3`, n3 has caught up",
            "The cluster has `pre_vote = true`",
            "In a copy that runs on unchanged, n3 does not catch up",
        ],
    ),
    (
        "pre_vote=true",
        "timeout n1; at 300ms put c1 a 1; at 600ms crash n3; wipe n3; restart n3; at 2s",
        "entry n3 2",
        &["At 600ms the step `wipe n3` is taken; in a replay without that, n3 is up to date", "A repair helps"],
    ),
];

/// A leader with a slow clock answers a read by its lease.
const LEASE: (&str, &str) = (
    "reads=lease withhold_votes=true overwrite=true network.latency=1ms election=150ms..200ms",
    "timeout n1; at 100ms put c1 a old to n1; at 250ms drift n1 -50%; at 410ms isolate n1; \
         when two leaders put c1 a new to leader; when answered c1 2 get c2 a to n1; when answered c2 1",
);

const VIOLATIONS: &[Case] = &[
    (
        "num_nodes=4 bug=half_quorum noop=false",
        "partition n1 n2 | n3 n4; timeout n1; at 50ms timeout n3; at 100ms",
        "leader",
        &["The bug"],
    ),
    // The cut is no cause: a follower that is not cut off lags, too.
    (
        "",
        "timeout n1; settle; isolate n1; timeout n2; settle; put c1 a 1 to n2; settle; get c2 a to n1 by local; settle",
        "violation",
        &["At 0ms c2 reads `by local`; in a replay", "The guarantee", "At 0ms the election timer of n2"],
    ),
    // `settle` has dropped the messages on cut links, and a replay without the cut must deliver them.
    (
        "num_nodes=4 bug=half_quorum",
        "partition n1 n2 | n3 n4; timeout n1; settle; timeout n3; settle",
        "violation",
        &["The bug", "The guarantee", "At 0ms the network splits"],
    ),
    (LEASE.0, LEASE.1, "client c2", &["At 250ms the clock of n1 runs 50% slow", "This answer broke the guarantee"]),
    (
        LEASE.0,
        LEASE.1,
        "violation",
        &[
            "At 250ms the clock of n1 runs 50% slow, beyond the `drift_bound` of 5%; in a replay",
            "The guarantee fresh-reads",
            "At 410ms n1 is cut off",
            "The cluster has `reads = lease`",
        ],
    ),
    (
        "num_nodes=4 bug=half_quorum",
        "partition n1 n2 | n3 n4; timeout n1; timeout n3; at 100ms",
        "violation",
        &["The bug `half_quorum` is injected; in a replay without that, no guarantee is broken up to 2s (5 of 5"],
    ),
];

/// Nothing can be undone here, or nothing that helps.
const NO_CAUSE: &[Case] = &[
    (
        "given.n1.members=n2 given.n2.members=n3 given.n3.members=n1",
        "at 1s",
        "leader",
        &["In a copy that runs on unchanged, no node", "No cause was found: there is no fault"],
    ),
    (
        "given.n1.members=n2 given.n2.members=n3 given.n3.members=n1",
        "pause n1; cut n2->n3; at 1s",
        "leader",
        &["In a copy", "No cause was found: undoing 2 faults and unusual settings"],
    ),
];

/// The end of a script, which may break a guarantee.
fn end_of(settings: &str, lines: &str) -> Playground {
    let nodes = if settings.contains("num_nodes") || settings.contains("paxos") || settings.contains("single") {
        ""
    } else {
        "num_nodes=3"
    };
    let mut run = start(&script(&format!("{nodes} num_clients=2 {settings}"), lines));
    assert!(matches!(run.play(&mut |_| ()), Ok(()) | Err(Failure::Broken { .. })), "{lines}");
    run.into_cluster()
}

/// An answer whose experiments have been checked.
fn judged(run: &Playground, question: &str, seen: &mut BTreeSet<String>) -> Explained {
    let answer = run.explain(question).expect(question);
    let is_true = catch_unwind(AssertUnwindSafe(|| judge::judge(run, &answer, seen))).is_ok();
    assert!(is_true, "{}`{question}` at {}:\n{}", run.settings(), answer.answer.moment, sentences(&answer.answer));
    answer
}

#[test]
fn an_answer_leads_with_what_changes_the_outcome_and_every_kind_of_claim_occurs() {
    let (mut seen, mut wrong) = (BTreeSet::new(), Vec::new());
    for (settings, lines, question, expected) in [NO_LEADER, REQUESTS, LAGS, VIOLATIONS, NO_CAUSE].concat() {
        let answer = judged(&end_of(settings, lines), question, &mut seen);
        let mut texts = answer.claims.iter().map(|claim| &claim.text);
        if !expected.iter().all(|start| texts.next().is_some_and(|text| text.starts_with(start))) {
            wrong.push(format!("{settings}: {lines}: expected {expected:?}, not:\n{}", sentences(&answer.answer)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    // It has a test of its own.
    seen.insert("budget-spent".to_string());
    for (file, source) in read_files("src/playground/explain/experiments", ".rs") {
        let calls = source.split("claim!(").skip(1).chain(source.split("reason!(").skip(1));
        for kind in calls.filter_map(|rest| rest.trim_start().strip_prefix('"')?.split('"').next()) {
            assert!(seen.contains(kind), "{file}: no answer had `{kind}`");
        }
    }
}

#[test]
fn experiments_are_true_in_runs_with_random_faults_of_every_protocol() {
    let seeds = std::env::var("SEEDS").map_or(4, |text| text.parse().expect("a number"));
    for protocol in protocols() {
        let mut seen = BTreeSet::new();
        for seed in 0..seeds {
            let mut run =
                cluster(&format!("protocol={protocol} seed={seed} num_clients=2 traffic=true requests_per_client=12"));
            let nodes = u8::try_from(run.view(None).nodes.len()).expect("a small cluster");
            let end = Time(700_000 + Rng::new(seed).below(Purpose::Fault, [u64::MAX, 0], 1_000_000));
            for (at, step) in faults::plan_without_admin(seed, nodes, end).into_iter().filter(|(at, _)| *at < end) {
                run.advance_to(at.into()).expect("a later moment");
                // A random fault may not be possible.
                let _ = run.apply_step(step);
            }
            for question in ["leader", "changes", "client c1", "node n1", "violation"] {
                judged(&run, question, &mut seen);
            }
        }
        // Its replicas answer on their own, so random faults seldom stop them.
        let has_cause = protocol == "eventual" || seen.iter().any(|kind| kind.starts_with("cause-"));
        assert!(has_cause, "{protocol}: no cause in {seen:?}");
    }
}

#[test]
fn the_judge_notices_an_experiment_that_does_not_show_what_its_claim_says() {
    let run = end_of("", "at 1s crash n1; crash n2; at 2s");
    let is_accepted = |forge: &dyn Fn(&mut Vec<String>)| {
        let mut answer = run.explain("leader").expect("an answer");
        forge(&mut answer.claims[0].experiment.as_mut().expect("an experiment").script);
        catch_unwind(AssertUnwindSafe(|| judge::judge(&run, &answer, &mut BTreeSet::new()))).is_ok()
    };
    assert!(is_accepted(&|_| ()));
    let replace = |old: &'static str, new: &'static str| {
        move |script: &mut Vec<String>| script.iter_mut().for_each(|line| *line = line.replace(old, new))
    };
    assert!(!is_accepted(&replace("restart n1", "heal")));
    assert!(!is_accepted(&replace("restart n1", "restart n2")));
    assert!(!is_accepted(&|script| *script.last_mut().unwrap() = "at 20s".to_string()));
}

#[test]
fn an_option_that_only_puts_off_a_needed_election_is_no_advice() {
    let run = end_of("", "timeout n1; at 3s isolate n1; when two leaders");
    let answer = judged(&run, "changes", &mut BTreeSet::new());
    assert!(answer.claims[0].text.starts_with("At 3s n1 is cut off"), "{}", sentences(&answer.answer));
    assert!(answer.claims.iter().all(|claim| claim.kind != "option-helps"), "{}", sentences(&answer.answer));
}

#[test]
fn a_good_outcome_has_no_experiments() {
    for protocol in protocols() {
        let mut run = cluster_after(&format!("protocol={protocol} network.duplication=5%"), 1000);
        apply_all(&mut run, &["put c1 a 1", "put c1 a 2", "get c2 b"]);
        advance(&mut run, 3000);
        apply_all(&mut run, &["get c3 a"]);
        let why = run.explanations().expect("a run repeats");
        for question in [
            "leader",
            "changes",
            "elections",
            "violation",
            "node n1",
            "entry n1 1",
            "client c1",
            "client c2",
            "client c3",
        ] {
            assert_eq!(why.explain(question), why.facts(question), "{protocol}: {question}");
        }
    }
}

#[test]
fn the_experiments_of_a_long_run_stop_at_their_budget_and_say_so() {
    let mut run = cluster("num_nodes=9 heartbeat=1ms");
    advance(&mut run, 400);
    apply_all(&mut run, &["crash follower", "put c1 a 1"]);
    advance(&mut run, 400);
    let down = run.view(None).nodes.iter().find(|card| !card.up).expect("a node that is down").id;
    let answer = judged(&run, &format!("node {down}"), &mut BTreeSet::new());
    assert!(
        sentences(&answer.answer).contains("The experiments stopped after 500000 steps"),
        "{}",
        sentences(&answer.answer)
    );
}

#[test]
fn the_reasons_of_a_question_to_a_learner_have_no_experiments() {
    let run = end_of("", "at 1s crash n1; crash n2; crash n3; restart n3; at 2s");
    let graded = "ask \"Is there no leader?\" now no leader".parse::<Ask>().unwrap().grade(&run).unwrap();
    assert!(graded.choices[0].reason.starts_with("A leader needs the votes of a majority"), "{graded:?}");
}

#[test]
fn another_seed_changes_the_rest_of_a_run_and_nothing_before() {
    let events = |step: &str| {
        let mut run = cluster_after("traffic=true", 500);
        run.apply(step).expect(step);
        let before = run.view(None).event_count;
        run.advance(Span::secs(1)).unwrap();
        Vec::from_iter(run.events(before).into_iter().map(|line| line.at))
    };
    assert_eq!(events("set seed 1"), events("heal"));
    assert_ne!(events("set seed 2"), events("heal"));
    let refusal = cluster("").apply("set seed x").unwrap_err();
    assert_eq!(refusal.to_string(), "`x` is not a seed: expected a whole number");
}
