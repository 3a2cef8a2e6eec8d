//! The sentences for events, where they depend on the details of the event.

use raft_playground::kv::Request;
use raft_playground::protocol::AdminCommand;
use raft_playground::protocol::view::{DescribeNote, Landmark, LeadAttempt};
use raft_playground::raft::{Applied, CampaignReason, Note, Timer, VoteRefusal};
use raft_playground::types::{LogIndex, NodeId, Term};

use crate::raft_rules::support::*;

const N2: NodeId = NodeId(2);

#[test]
fn a_refused_vote_has_a_reason_and_a_section() {
    let behind = |theirs: (u64, u64), ours: (u64, u64)| {
        let at = |(term, index)| (Term(term), LogIndex(index));
        VoteRefusal::LogBehind { theirs: at(theirs), ours: at(ours) }
    };
    for (why, sentence, section) in [
        (VoteRefusal::OldTerm(Term(3)), "n2 asked in term 3, which has passed", "Raft §5.1"),
        (VoteRefusal::VotedFor(NodeId(3)), "it has already voted for n3 in this term", "Raft §5.2"),
        (behind((0, 0), (1, 2)), "n2's log is empty", "Raft §5.4.1"),
        (behind((1, 1), (1, 2)), "n2's log is shorter (1 of 2 entries)", "Raft §5.4.1"),
        (behind((1, 9), (2, 2)), "n2's log ends in term 1, its own in term 2", "Raft §5.4.1"),
        (VoteRefusal::LeaderHeard, "it has recently heard from a leader, or has just started", "dissertation §4.2.3"),
        (VoteRefusal::IsLeader, "it is the leader itself", "dissertation §4.2.3"),
        (
            VoteRefusal::LowerPriority { own: 5, other: 3 },
            "its own priority is higher (5 against 3)",
            "raft-rs: priority",
        ),
    ] {
        let vote = Note::VoteRefused { candidate: N2, why, pre: false }.describe();
        assert_eq!((vote.text, vote.section), (format!("refuses to vote for n2: {sentence}"), section));
        let pre_vote = Note::VoteRefused { candidate: N2, why, pre: true }.describe();
        assert_eq!((pre_vote.text, pre_vote.section), (format!("would refuse to vote for n2: {sentence}"), section));
    }
}

#[test]
fn sentences_distinguish_one_and_several() {
    let committed =
        |first, last, led, joint| Note::Committed { first: LogIndex(first), last: LogIndex(last), led, joint };
    let transfer = |lacks| Note::TransferStarted { target: N2, lacks };
    let read_round = |reads| Note::ReadRoundStarted { round: 4, reads };
    for (note, sentence) in [
        (committed(3, 3, true, false), "commits entry 3: a majority holds it"),
        (committed(3, 5, true, false), "commits entries 3 to 5: a majority holds them"),
        (committed(3, 3, true, true), "commits entry 3: both majorities hold it"),
        (committed(3, 3, false, false), "learns that entry 3 is committed"),
        (transfer(0), "starts to hand over leadership to n2, which has acknowledged all entries"),
        (transfer(1), "starts to hand over leadership to n2, which has yet to acknowledge 1 entry"),
        (transfer(2), "starts to hand over leadership to n2, which has yet to acknowledge 2 entries"),
        (read_round(1), "asks the other nodes whether it still leads, for a read (round 4)"),
        (read_round(2), "asks the other nodes whether it still leads, for 2 reads (round 4)"),
    ] {
        assert_eq!(note.describe().text, sentence);
    }
    assert_eq!(committed(3, 3, true, false).describe().landmark, Some(Landmark::Commit));
}

#[test]
fn an_applied_entry_names_its_command_unless_it_is_a_no_op() {
    let applied = |request| Note::Applied { index: LogIndex(2), request, applied: Applied::Executed(Ok(None)) };
    assert_eq!(applied(Request::noop()).describe().text, "applies a no-op entry");
    assert_eq!(applied(request(1, "put a 1")).describe().text, "applies entry 2: PUT \"a\" = \"1\" -> OK");
}

#[test]
fn a_transfer_reports_how_many_entries_the_target_is_missing() {
    let mut node = Node::leader(3, 0, "");
    (1..=3).for_each(|seq| drop(node.submit(put(seq))));
    node.receive_and_flush(2, matched(1, 1));
    let effects = node.execute(AdminCommand::Transfer(N2));
    assert!(notes(&effects).contains(&&Note::TransferStarted { target: N2, lacks: 2 }), "{effects:?}");
}

#[test]
fn an_attempt_to_lead_starts_with_an_election_and_ends_with_a_majority() {
    let mut node = Node::leader(3, 0, "");
    let attempts =
        |effects: &EffectList| notes(effects).iter().filter_map(|note| note.lead_attempt()).collect::<Vec<_>>();
    assert_eq!(attempts(&node.submit(put(1))), []);
    node.receive_and_flush(3, append(5, (0, 0), "", 0));
    let effects = node.fire(Timer::Election);
    assert_eq!(attempts(&effects), [LeadAttempt::Started]);
    assert!(
        notes(&effects).iter().any(|note| matches!(note, Note::ElectionStarted { why: CampaignReason::Timeout, .. }))
    );
    let effects = node.fire(Timer::Election);
    assert!(
        notes(&effects).iter().any(|note| matches!(note, Note::ElectionStarted { why: CampaignReason::Retry, .. })),
        "the first election had no winner"
    );
    assert_eq!(attempts(&node.receive_and_flush(2, vote(7, true))), [LeadAttempt::Won]);
}

#[test]
fn a_pre_vote_reports_whether_it_is_a_retry() {
    let mut node = Node::leader(3, 0, "");
    node.config.pre_vote = true;
    node.receive_and_flush(3, append(5, (0, 0), "", 0));
    for expected in [CampaignReason::Timeout, CampaignReason::Retry, CampaignReason::Retry] {
        let effects = node.fire(Timer::Election);
        let why = notes(&effects).iter().find_map(|note| match note {
            Note::PreVoteStarted { why, .. } => Some(*why),
            _ => None,
        });
        assert_eq!(why, Some(expected));
    }
}

#[test]
fn an_election_that_an_operator_starts_says_so() {
    for (pre_vote, event) in [(false, "asks for votes in term 2"), (true, "asks who would vote for it in term 2")] {
        let mut node = voter(1, None, "1");
        node.config.pre_vote = pre_vote;
        let effects = node.execute(AdminCommand::Campaign);
        assert_eq!(notes(&effects)[0].describe().text, format!("{event}: an operator asks it to"));
    }
}
