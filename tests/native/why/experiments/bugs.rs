//! For each bug of the catalog, the answer about a run that it has harmed says what the bug is and what it did there.

use raft_playground::internals::methods::*;
use raft_playground::internals::playground::bugs;
use raft_playground::playground::Playground;
use raft_playground::scenario::Scenario;

use super::judge::{Baseline, flaws, report};
use crate::common::clusters::{protocols, start};
use crate::common::sources::read_files;

/// What each bug does in its run in `src/host/bug_runs/`.
const ACTS: &str = "
    accept_old_term_appends: n3 accepted a message from n1, the leader of an earlier term
    ack_before_fsync: n2 acknowledged entry 1 before it was on disk
    ack_own_last: n1 acknowledged entry 1 without checking it against n2's log
    always_truncate: n2 deleted entry 3, although it did not conflict with n1's message
    apply_rejected_put: replica 1 overwrote a value with the rejected put in slot 2
    clear_vote: n2 forgot its vote on hearing from n1
    commit_falls: n2 took back the commit of entry 1
    commit_old_term: n1 committed entry 1, from an earlier term, by counting its copies
    commit_stops_at_old_term: n2 repeatedly stopped at entry 2, from an earlier term, instead of committing more
    commit_without_minimum: n1 committed entry 1 without checking it against the leader's log
    count_duplicate_votes: n4 counted n5's vote twice
    count_votes_of_old_term: n1 counted n2's vote from an earlier term
    filter_on_arrival: n2 appended a retry as entry 4, before the first copy was applied
    forget_promise: acceptor 1 restarted without its promise
    forget_vote: n2 restarted without its vote for n1
    half_quorum: n1 took the lead with only half of the votes
    higher_term_stay_leader: n1 learned of a later term from n2, and kept leading
    ignore_phase_1: leader 2 ignored the command that had been accepted for slot 1
    ignore_voted_for: n2 voted for n3 after voting for another candidate in the same term
    last_term_only: n1 voted for n3, whose log was shorter
    late_ack_after_rejoin: n1 added n2 again, and still trusted its old replies
    late_refusal_confirms_read: n1 counted a refusal from n3 toward a read
    lead_without_quorum: leader 1 repeatedly stayed leader without reaching a majority
    learners_in_quorum: n1 committed entry 3 by counting a learner's copy
    lease_without_drift_bound: n1 and n2 repeatedly asked for a lease of a whole election timeout
    length_only: n3 voted for n1, whose log ended in an older term
    local_read: n1 answered a read without asking a majority
    match_is_leader_last: n1 assumed that n2 had entry 2, which it had not acknowledged
    never_truncate: n1 kept its own entry 1, where n2's log differed
    no_sessions: n1 appended a retry as entry 3, with no session to keep it from running again
    one_step_swap: n1 changed several voters in one step
    pre_vote_answers_dropped: n3 repeatedly ignored n2's pre-vote request
    priority_never_decays: n2 repeatedly refused n4 over its priority, when it was time to yield
    read_index_acks_keyed_by_caller: n1 confirmed a read with a reply that belonged to an earlier one
    read_index_before_own_term_commit: n2 went ahead with a read before committing an entry of its own term
    removed_leader_counts_itself: n1 committed entry 3 by counting its own copy, without being a voter
    single_server_before_own_term: n1 and n2 changed the members before committing an entry of their own term
    skip_prev_log_term: n1 overlooked that its entry 1 differed from the leader's
    skip_up_to_date: n3 voted for n2, whose log was shorter
    snapshot_overwrites_newer: n3 deleted entry 2 for a snapshot that ended before it
    term_and_vote_apart: n1 saved a new term and its own vote in two writes
    timer_reset_on_any_rpc: n4 repeatedly restarted its election timer without voting for n2
";

fn harmed_run(bug: &str) -> Playground {
    let file = format!("{}/src/host/bug_runs/{bug}.toml", env!("CARGO_MANIFEST_DIR"));
    let text = std::fs::read_to_string(file).expect("each bug has a run");
    let mut run = start(&Scenario::parse(&text).expect("a scenario"));
    run.play(&mut |_| ()).expect_err("the bug does harm");
    run.into_cluster()
}

#[test]
fn the_main_part_says_what_each_bug_is_and_which_node_did_it() {
    let mut wrong = Vec::new();
    for bug in protocols().into_iter().flat_map(|protocol| bugs(protocol).expect("a protocol")) {
        let run = harmed_run(bug.name);
        let question = match bug.breaks {
            "liveness" if run.view(None).clients.iter().any(|client| client.running.is_some()) => "client c1",
            "liveness" => "leader",
            _ => "violation",
        };
        let answer = run.explain(question).expect("an answer");
        let act = ACTS.lines().find_map(|line| line.trim().strip_prefix(bug.name)?.strip_prefix(": ")).expect(bug.name);
        let says = |words: &str| answer.claims[..answer.details_from].iter().any(|it| it.text.contains(words));

        let found = flaws(&Baseline::of(&run, None), question, &answer);
        if !says(bug.sentence) || !says(&format!("s, {act}.")) || !found.is_empty() {
            wrong.push(format!("{}: {}", bug.name, report(question, &answer, &found)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn an_answer_says_which_node_forgot_its_vote_when_several_restarted_at_once() {
    let script = "timeout n1; timeout n3; deliver n1->n2; crash n2; crash n1; resume; at 1s";
    let run = super::end_of("bug=forget_vote", script);
    let answer = run.explain("violation").expect("an answer");
    let found = flaws(&Baseline::of(&run, None), "violation", &answer);
    let is_told =
        answer.claims.iter().any(|claim| claim.text == "At 0ms, n1 and n2 restarted without their vote for n1.");
    assert!(is_told && found.is_empty(), "{}", report("violation", &answer, &found));
}

/// A breach without words would silently be left out of an answer.
#[test]
fn each_kind_of_breach_has_its_words() {
    let english = include_str!("../../../../src/playground/explain/experiments/bug_text.rs");
    for (file, source) in read_files("src/raft", ".rs").into_iter().chain(read_files("src/protocols", ".rs")) {
        for act in source.split("\"bug-").skip(1).filter_map(|rest| rest.split_once('"')).map(|(act, _)| act) {
            assert!(english.contains(&format!("\"{act}\"")), "{file}: {act}");
        }
    }
}
