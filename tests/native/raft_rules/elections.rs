//! Elections (paper, §5.2 and §5.4.1): which candidates get a vote, who wins, and what a new leader does first.

use raft_playground::internals::raft::Receipt;
use raft_playground::protocol::{Effect, Input};
use raft_playground::raft::{Config, Disk, Message, Timer, Write};
use raft_playground::types::{NodeId, Span, Spread, Term};

use crate::raft_rules::support::*;

/// Checks whether a node grants its vote.
fn check_vote(mut node: Node, from: u8, request: Message, expected: bool, what: &str) {
    let effects = node.receive(from, request);
    let replies = sent_to(&effects, from);
    let [Message::RequestVoteReply { term, granted, .. }] = replies[..] else { panic!("{what}: answered {replies:?}") };
    assert_eq!(granted, expected, "{what}");
    assert_eq!(node.term(), term.0, "{what}: the answer has the voter's term");
    assert_eq!(resets_election_timer(&effects), granted, "{what}: only a granted vote resets the election timer");
}

#[test]
fn a_candidate_gets_a_vote_only_if_its_log_is_at_least_as_up_to_date() {
    for (own, last_term, last_index, expected) in [
        ("1", 1, 1, true),
        ("1", 1, 2, true),
        ("1", 2, 1, true),
        ("1", 2, 2, true),
        ("11", 1, 1, false),
        ("11", 2, 1, true),
        ("2", 1, 1, false),
        ("2", 1, 2, false),
        ("22", 1, 1, false),
    ] {
        let what = format!("voter's log {own}, candidate's last entry {last_index} of term {last_term}");
        check_vote(voter(2, None, own), 2, request_vote(3, last_term, last_index), expected, &what);
    }
}

#[test]
fn a_later_last_term_wins_over_a_longer_log() {
    for (last_term, last_index) in (0..4).flat_map(|term| (0..4).map(move |index| (term, index))) {
        let up_to_date = last_term == 3 || last_term == 2 && last_index >= 2;
        let what = format!("voter's log 22, candidate's last entry {last_index} of term {last_term}");
        check_vote(voter(3, None, "22"), 2, request_vote(3, last_term, last_index), up_to_date, &what);
    }
}

#[test]
fn a_node_votes_once_per_term_and_candidates_and_leaders_have_voted_for_themselves() {
    check_vote(voter(3, Some(2), "22"), 2, request_vote(3, 2, 2), true, "a retry of the same candidate");
    check_vote(voter(3, Some(2), "22"), 3, request_vote(3, 3, 9), false, "another candidate");
    check_vote(voter(3, None, "22"), 2, request_vote(2, 3, 9), false, "a candidate of an earlier term");
    let mut candidate = voter(2, None, "22");
    candidate.fire(Timer::Election);
    check_vote(candidate, 2, request_vote(3, 3, 9), false, "the voter is a candidate in this term");
    check_vote(Node::leader(3, 2, "22"), 3, request_vote(3, 3, 9), false, "the voter leads this term");
    check_vote(Node::leader(3, 2, "22"), 3, request_vote(4, 3, 9), true, "the voter leads an earlier term");
}

#[test]
fn a_vote_is_written_before_it_is_sent_and_survives_a_crash() {
    let mut node = voter(2, None, "1");
    let effects = node.receive(2, request_vote(3, 1, 1));
    let last_write = effects.iter().rposition(|effect| matches!(effect, Effect::Persist(_)));
    let first_send = effects.iter().position(|effect| matches!(effect, Effect::Send { .. }));
    assert!(last_write < first_send && last_write.is_some(), "the write comes first: {effects:?}");
    let term_and_vote = Write::TermAndVote { term: Term(3), vote: Some(NodeId(2)) };
    assert_eq!(writes(&effects), [term_and_vote], "in one write");
    node.flush(effects);
    node.restart();
    check_vote(node, 3, request_vote(3, 3, 9), false, "another candidate after the restart");
}

/// This is not safe: the node votes twice in one term.
#[test]
fn without_keep_vote_a_node_forgets_its_vote_in_a_crash() {
    let mut node = voter_with(|config| config.keep_vote = false, 0, None, "");
    node.receive_and_flush(2, request_vote(1, 0, 0));
    node.restart();
    check_vote(node, 3, request_vote(1, 0, 0), true, "another candidate after the restart");
}

#[test]
fn a_majority_of_votes_wins_an_election_and_a_majority_of_refusals_loses_it() {
    for (size, replies, expected) in [
        (1, "", "leader"),
        (3, "YY", "leader"),
        (3, "Y", "leader"),
        (5, "YYYY", "leader"),
        (5, "YYY", "leader"),
        (5, "YY", "leader"),
        (3, "NN", "follower"),
        (5, "NNNN", "follower"),
        (5, "YNNN", "follower"),
        (3, "", "candidate"),
        (5, "Y", "candidate"),
        (5, "NN", "candidate"),
        (5, "", "candidate"),
    ] {
        let mut node = Node::from_disk(1, &Config::new(size), Disk::default());
        node.fire(Timer::Election);
        for (voter, reply) in (2..).zip(replies.chars()) {
            node.receive_and_flush(voter, vote(1, reply == 'Y'));
        }
        assert_eq!(node.role(), expected, "{size} nodes, answers {replies:?}");
    }
}

#[test]
fn duplicate_votes_and_votes_for_other_terms_do_not_count() {
    let mut node = Node::from_disk(1, &Config::new(5), disk(1, None, ""));
    node.fire(Timer::Election);
    for (voter, message) in [(2, vote(2, true)), (2, vote(2, true)), (3, vote(1, true)), (4, vote(0, true))] {
        node.receive_and_flush(voter, message);
    }
    assert_eq!(node.state(), "candidate t2 - c0");
    node.receive_and_flush(3, vote(2, true));
    assert_eq!(node.role(), "leader");
}

#[test]
fn a_candidate_retries_only_the_voters_that_have_not_answered() {
    let mut node = Node::from_disk(1, &Config::new(5), Disk::default());
    node.fire(Timer::Election);
    node.receive_and_flush(2, vote(1, true));
    node.receive_and_flush(3, vote(1, false));
    let effects = node.handle(Input::Timeout(Timer::Retry));
    let asked: Vec<usize> = (2..=5).map(|id| sent_to(&effects, id).len()).collect();
    assert_eq!(asked, [0, 0, 1, 1], "n2 has granted its vote, n3 has refused");
    assert_eq!(sent_to(&effects, 4), [request_vote(1, 0, 0)], "the same request as before");
}

#[test]
fn a_candidates_own_vote_counts_once_it_is_on_disk() {
    for nodes in [1, 3] {
        let mut node = Node::from_disk(1, &Config::new(nodes), Disk::default());
        let effects = node.handle(Input::Timeout(Timer::Election));
        if nodes == 3 {
            node.receive(2, vote(1, true));
        }
        assert_eq!(node.role(), "candidate", "{nodes} nodes: its vote is not on disk yet");
        node.flush(effects);
        assert_eq!(node.role(), "leader", "{nodes} nodes: its vote is on disk");
    }
}

/// "Duelling candidates": n3 is cut off from n1 and campaigns as well.
#[test]
fn a_candidate_with_an_old_log_deposes_the_leader_unless_pre_vote_is_on() {
    for (pre_vote, n3, expected) in [
        (false, "candidate t1 - c0", "follower t2 1 c1 | follower t2 1 c0 | follower t2 - c0"),
        (true, "follower t1 - c0", "leader t1 1 c1 | follower t1 1 c0 | follower t1 - c0"),
    ] {
        let mut net = Network::new(&vec![Disk::default(); 3]);
        net.configure(|config| config.pre_vote = pre_vote);
        net.cut(1, 3);
        net.campaign(1);
        net.campaign(3);
        assert_eq!(net.state(), format!("leader t1 1 c1 | follower t1 1 c0 | {n3}"));
        net.heal();
        net.campaign(3);
        assert_eq!(net.state(), expected, "pre-vote: {pre_vote}");
    }
}

#[test]
fn a_new_leader_appends_a_no_op_entry_if_that_option_is_on() {
    for (noop, expected) in [(true, "leader t2 12 c2"), (false, "leader t2 1 c0")] {
        let config = Config { noop, ..Config::new(3) };
        let mut node = Node::from_disk(1, &config, disk(1, None, "1"));
        node.fire(Timer::Election);
        node.receive_and_flush(2, vote(2, true));
        let last = node.view().last_slot;
        node.receive_and_flush(2, matched(2, last));
        assert_eq!(node.state(), expected, "noop: {noop}, and a majority has all entries");
    }
}

#[test]
fn a_candidate_follows_the_leader_of_its_term() {
    let mut node = voter(1, None, "1");
    node.fire(Timer::Election);
    node.receive_and_flush(3, append(1, (1, 1), "", 0));
    assert_eq!(node.state(), "candidate t2 1 c0", "it ignores the leader of an earlier term");
    let effects = node.receive_and_flush(3, append(2, (1, 1), "", 0));
    assert_eq!((node.state().as_str(), node.view().leader), ("follower t2 1 c0", Some(NodeId(3))));
    assert_eq!(writes(&effects), [], "it keeps its vote in this term");
    assert_eq!(node.view().vote, Some(NodeId(1)));
}

#[test]
fn the_election_timeout_is_drawn_from_the_chosen_range() {
    for range in [Spread::millis(150, 300), Spread::millis(10, 20)] {
        let mut node = voter_with(|config| config.election = range, 0, None, "");
        assert_eq!(started(&node.restart(), Timer::Election), Some(range));
    }
}

#[test]
fn election_timeouts_grow_with_each_election_that_has_no_winner() {
    /// The maximum of the new election timeout, in milliseconds.
    fn longest_timeout(effects: &EffectList) -> u64 {
        let timeout = started(effects, Timer::Election).expect("the election timer restarts");
        assert_eq!(timeout.min, Span::millis(150), "the minimum stays the same");
        timeout.max.0 / 1_000
    }
    let mut node = voter_with(|config| config.growing_timeouts = true, 1, None, "1");
    let timeouts: Vec<u64> = (0..9).map(|_| longest_timeout(&node.fire(Timer::Election))).collect();
    assert_eq!(timeouts, [450, 600, 750, 900, 1_050, 1_200, 1_350, 1_350, 1_350]);
    let after_heartbeat = longest_timeout(&node.receive_and_flush(2, append(10, (1, 1), "", 0)));
    assert_eq!(after_heartbeat, 300, "a leader was elected");
    let mut node = voter(1, None, "1");
    let timeouts: Vec<u64> = (0..3).map(|_| longest_timeout(&node.fire(Timer::Election))).collect();
    assert_eq!(timeouts, [300; 3], "with the option off");
}

#[test]
fn a_candidates_own_vote_of_an_earlier_term_does_not_count_once_it_is_on_disk() {
    let mut node = Node::from_disk(1, &Config::new(3), Disk::default());
    node.handle(Input::Timeout(Timer::Election));
    node.handle(Input::Timeout(Timer::Election));
    node.handle(Input::Flushed(Receipt::TermAndVote(Term(1))));
    node.receive(2, vote(2, true));
    assert_eq!(node.role(), "candidate", "only its vote of term 1 is on disk");
    node.handle(Input::Flushed(Receipt::TermAndVote(Term(2))));
    assert_eq!(node.role(), "leader");
}
