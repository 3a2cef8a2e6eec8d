//! Harmless departures from Figure 2, each next to the mistake that it resembles.

use serde_json::json;

use super::run::Run;
use crate::addons::tester::checker::{Happening, Rule};

#[test]
fn a_vote_may_be_repeated_after_the_winners_entries_have_arrived() {
    for (term, rules) in [(1, &[][..]), (2, &[Rule::UpToDateVote])] {
        let mut run = Run::elected(0);
        run.store((0, 0), &[1], 0);
        let asked = run.ask("n3", "n2", 2, (0, 0));
        let repeated = run.send("n1", "n2", json!({ "term": 1, "last_log_index": 0, "last_log_term": 0 }));
        let (request, candidate) = if term == 1 { (repeated, "n1") } else { (asked, "n3") };
        run.send("n2", candidate, json!({ "in_reply_to": request, "term": term, "vote_granted": true }));
        assert_eq!(run.rules(), rules);
    }
}

#[test]
fn a_loser_may_vote_for_the_winner_once_it_has_heard_from_it() {
    for (has_heard, rules) in [(true, &[][..]), (false, &[Rule::OneVotePerTerm])] {
        let mut run = Run::elected(0);
        run.ask("n3", "n2", 1, (0, 0));
        run.append(if has_heard { "n3" } else { "n2" }, (0, 0), &[], 0);
        let asked = run.ask("n1", "n3", 1, (0, 0));
        run.send("n3", "n1", json!({ "in_reply_to": asked, "term": 1, "vote_granted": true }));
        assert_eq!(run.rules(), rules);
    }
}

#[test]
fn a_heartbeat_may_go_unchecked_unless_the_leader_commits_because_of_it() {
    for (commit, rules) in [(1, &[][..]), (2, &[Rule::MajorityToCommit])] {
        let mut run = Run::elected(0);
        run.store((0, 0), &[1], 0);
        run.store((2, 1), &[], 1);
        run.append("n3", (0, 0), &[], commit);
        // The follower has not promised to have entry 2.
        run.ask("n2", "n3", 2, (1, 1));
        assert_eq!(run.rules(), rules);
        assert!(run.record.findings.iter().all(|finding| finding.likely.contains("in heartbeats too")));
    }
}

#[test]
fn a_heartbeat_proves_nothing_about_an_entry_that_the_follower_only_may_have() {
    let mut run = Run::elected(0);
    run.append("n2", (0, 0), &[1], 0);
    run.note(Happening::Crash { node: "n2".into() });
    run.store((1, 1), &[], 0);
    run.ask("n2", "n3", 2, (0, 0));
    assert_eq!(run.rules(), []);
}

#[test]
fn only_a_heartbeat_may_name_an_entry_that_its_leader_cannot_have() {
    for (entries, rules) in [(&[][..], &[][..]), (&[1], &[Rule::PossibleLog])] {
        let mut run = Run::elected(0);
        run.store((0, 0), &[1], 0);
        run.append("n2", (1, 7), entries, 0);
        assert_eq!(run.rules(), rules);
    }
}

#[test]
fn success_with_a_match_index_below_the_previous_entry_is_a_mismatch() {
    for (matched, rules) in [(1, &[][..]), (4, &[Rule::PreviousEntry])] {
        let mut run = Run::elected(0);
        run.store((0, 0), &[1], 0);
        let request = run.append("n2", (3, 1), &[1], 0);
        run.reply(request, json!({ "success": true, "match_index": matched }));
        assert_eq!(run.rules(), rules);
    }
}

#[test]
fn a_request_below_the_commit_index_may_get_success_and_that_index_under_any_name() {
    for (index, rules) in [(1, &[][..]), (3, &[Rule::KeepEntries])] {
        let mut run = Run::elected(0);
        run.store((0, 0), &[1], 0);
        run.store((1, 1), &[], 1);
        let request = run.append("n2", (0, 0), &[1, 1, 1], 1);
        run.reply(request, json!({ "term": 1, "success": true, "upto": index }));
        run.ask("n2", "n3", 2, (1, 1));
        assert_eq!(run.rules(), rules);
    }
}

#[test]
fn without_ids_a_follower_that_ignores_heartbeats_is_seen_to_acknowledge_entries() {
    let mut run = Run::elected(0);
    for _ in 0..10 {
        run.append("n2", (0, 0), &[], 0);
    }
    run.append("n2", (0, 0), &[1], 0);
    let reply = run.send("n2", "n1", json!({ "term": 1, "success": true }));
    assert_eq!(run.checker.meaning(reply).end_index, 1);
}

#[test]
fn a_candidate_may_lose_its_own_vote_in_a_crash_until_it_has_refused_a_rival() {
    for (has_refused, rules) in [(false, &[][..]), (true, &[Rule::OneVotePerTerm])] {
        let mut run = Run::new();
        run.ask("n1", "n2", 1, (0, 0));
        if has_refused {
            let asked = run.ask("n3", "n1", 1, (0, 0));
            run.vote("n1", "n3", asked, 1, false);
        }
        run.note(Happening::Crash { node: "n1".into() });
        let asked = run.ask("n3", "n1", 1, (0, 0));
        run.vote("n1", "n3", asked, 1, true);
        assert_eq!(run.rules(), rules);
    }
}

#[test]
fn the_receipt_for_a_vote_that_is_sent_as_a_separate_rpc_elects_nobody() {
    let mut run = Run::new();
    let asked = run.ask("n1", "n2", 1, (0, 0));
    run.reply(asked, json!({ "type": "RequestVoteReply" }));
    let vote = run.send("n2", "n1", json!({ "type": "VoteResult", "term": 1, "vote_granted": true }));
    run.send("n1", "n2", json!({ "type": "VoteResultReply", "in_reply_to": vote }));
    assert!(run.checker.leader_terms.last_won_by(1).is_none());

    // This looks for the first entry that the node has not created, which never ends if it leads "no term".
    run.note(Happening::Crash { node: "n2".into() });
    assert_eq!(run.rules(), []);
}
