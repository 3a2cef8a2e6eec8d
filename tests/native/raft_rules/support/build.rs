//! Short ways to create disks, requests and messages.

use std::sync::Arc;

use raft_playground::internals::methods::*;
use raft_playground::kv::{Command, Request};
use raft_playground::protocol::{AdminCommand, Durable};
use raft_playground::raft::{
    AppendEntries, AppendResult, Config, Content, Disk, Entry, Members, Message, RequestVote, Write,
};
use raft_playground::types::{ClientId, LogIndex, NodeId, NodeSet, Span, Term};

use super::Node;

// ------------------------------------------------------------------------------------------------ nodes and disks

/// Node 1 of three with this disk.
pub(crate) fn voter(term: u64, vote: Option<u8>, log: &str) -> Node {
    voter_with(|_| {}, term, vote, log)
}

/// Node 1 of three with these options and this disk.
pub(crate) fn voter_with(configure: impl FnOnce(&mut Config), term: u64, vote: Option<u8>, log: &str) -> Node {
    let mut config = Config::new(3);
    configure(&mut config);
    Node::from_disk(1, &config, disk(term, vote, log))
}

/// For the functions with a `configure` parameter.
pub(crate) fn withhold_votes(config: &mut Config) {
    config.withhold_votes = true;
}

/// Node 1 of three as a follower in term 2, with log 12. It has just heard from the leader, n2.
pub(crate) fn follower_of_n2(configure: impl FnOnce(&mut Config)) -> Node {
    let mut node = voter_with(configure, 2, None, "12");
    node.receive_and_flush(2, append(2, (2, 2), "", 0));
    node
}

/// Node 1 of three as leader of term 1. n2 has the only entry, a `put`; n3 has not answered yet.
pub(crate) fn replicating_leader() -> Node {
    let mut node = Node::leader(3, 0, "");
    node.submit(put(1));
    node.receive_and_flush(2, matched(1, 1));
    assert_eq!(node.progress_of(2), "replicate, match 1, next 2");
    node
}

/// Node 1 with log 11. Its second entry defines the members; whether it is committed is not known yet.
pub(crate) fn node_with_members(members: Members) -> Node {
    Node::from_disk(1, &Config::new(3), disk_with_members(members))
}

/// The same node as leader of term 2, with log 112. No other node has the third entry yet.
pub(crate) fn leader_with_members(members: Members) -> Node {
    node_with_members(members).elected()
}

/// Node 1 of three as leader of term 2, with log 112. All its entries are committed.
pub(crate) fn leader_of_three() -> Node {
    let mut node = leader_with_members(voters(&[1, 2, 3]));
    node.acknowledge(&[2, 3], 3);
    assert_eq!(node.state(), "leader t2 112 c3");
    node
}

/// A disk with this term, vote and log.
pub(crate) fn disk(term: u64, vote: Option<u8>, log: &str) -> Disk {
    let mut disk = Disk::default();
    disk.write(&Write::TermAndVote { term: Term(term), vote: vote.map(NodeId) });
    disk.write(&Write::Entries { term: None, after: LogIndex::ZERO, entries: entries(log) });
    disk
}

/// A disk with log 11. Its second entry defines the members.
pub(crate) fn disk_with_members(members: Members) -> Disk {
    let mut disk = disk(1, None, "1");
    let entries = Arc::new([members_entry(1, members)]);
    disk.write(&Write::Entries { term: None, after: LogIndex(1), entries });
    disk
}

/// Entries without a command, with these terms.
pub(crate) fn entries(terms: &str) -> Arc<[Entry]> {
    let entry = |c: char| Entry::plain(Term(u64::from(c.to_digit(10).expect("a digit"))), Request::noop());
    terms.chars().map(entry).collect()
}

// ------------------------------------------------------------------------------------------------ members

/// A set of nodes.
pub(crate) fn set(ids: &[u8]) -> NodeSet {
    ids.iter().map(|&id| NodeId(id)).collect()
}

/// Members without learners.
pub(crate) fn voters(ids: &[u8]) -> Members {
    Members { voters: set(ids), ..Members::default() }
}

/// A joint configuration without learners. With `stays`, an operator has to end it.
pub(crate) fn joint(old: &[u8], new: &[u8], stays: bool) -> Members {
    Members { outgoing: set(old), stays, ..voters(new) }
}

/// An entry that defines the members.
pub(crate) fn members_entry(term: u64, members: Members) -> Entry {
    Entry { term: Term(term), time: Span::ZERO, content: Content::Members(members) }
}

/// The admin command that replaces all members: `members VOTERS learners LEARNERS stay`.
pub(crate) fn change_members(voters: &[u8], learners: &[u8], stay: bool) -> AdminCommand {
    AdminCommand::Members { voters: set(voters), learners: set(learners), stay }
}

// ------------------------------------------------------------------------------------------------ requests

/// Request `seq` of client 1, with a command such as `put a 1`.
pub(crate) fn request(seq: u64, command: &str) -> Arc<Request> {
    request_of(1, seq, command)
}

/// Request `seq` of a client, with a command such as `put a 1`.
pub(crate) fn request_of(client: u8, seq: u64, command: &str) -> Arc<Request> {
    let words: Vec<&str> = command.split(' ').collect();
    Request::new(ClientId(client), seq, Command::read(&words).expect("a command"))
}

/// Request `seq` of client 1, a `put`. Its entry has 38 bytes if `seq` has one digit.
pub(crate) fn put(seq: u64) -> Arc<Request> {
    request(seq, &format!("put a val_{seq}"))
}

// ------------------------------------------------------------------------------------------------ elections

/// A RequestVote: the candidate's term, and the term and index of its last entry.
pub(crate) fn request_vote(term: u64, last_term: u64, last_index: u64) -> Message {
    Message::RequestVote(vote_request(term, last_term, last_index))
}

/// The same as a pre-vote: `term` is the term of the election to come.
pub(crate) fn pre_vote(term: u64, last_term: u64, last_index: u64) -> Message {
    Message::RequestVote(RequestVote { pre: true, ..vote_request(term, last_term, last_index) })
}

/// The same from a candidate that the leader has asked to take over.
pub(crate) fn request_vote_for_transfer(term: u64, last_term: u64, last_index: u64) -> Message {
    Message::RequestVote(RequestVote { leadership_transfer: true, ..vote_request(term, last_term, last_index) })
}

fn vote_request(term: u64, last_term: u64, last_index: u64) -> RequestVote {
    let (term, last_term, last_index) = (Term(term), Term(last_term), LogIndex(last_index));
    RequestVote { term, last_index, last_term, pre: false, leadership_transfer: false }
}

/// The answer to a RequestVote.
pub(crate) fn vote(term: u64, granted: bool) -> Message {
    Message::RequestVoteReply { term: Term(term), granted, pre: false }
}

/// The answer to a pre-vote.
pub(crate) fn pre_vote_reply(term: u64, granted: bool) -> Message {
    Message::RequestVoteReply { term: Term(term), granted, pre: true }
}

// ------------------------------------------------------------------------------------------------ replication

/// An AppendEntries of round 2: the leader's term, index and term of the entry before the new ones, the terms of the
/// new entries, and `leaderCommit`.
pub(crate) fn append(term: u64, prev: (u64, u64), terms: &str, commit: u64) -> Message {
    append_entries(term, prev, entries(terms), commit)
}

/// The same with any entries.
pub(crate) fn append_entries(term: u64, prev: (u64, u64), entries: Arc<[Entry]>, commit: u64) -> Message {
    let (prev_index, prev_term) = (LogIndex(prev.0), Term(prev.1));
    let (term, commit) = (Term(term), LogIndex(commit));
    Message::AppendEntries(AppendEntries { term, prev_index, prev_term, entries, commit, round: 2 })
}

/// The same with an entry that defines the members.
pub(crate) fn append_members(term: u64, prev: (u64, u64), members: Members) -> Message {
    append_entries(term, prev, Arc::new([members_entry(term, members)]), 0)
}

/// The answer of a follower whose log matches up to `index` and ends there, to a message of round 1.
pub(crate) fn matched(term: u64, index: u64) -> Message {
    matched_in_round(term, index, 1)
}

/// The same answer to a message of another round.
pub(crate) fn matched_in_round(term: u64, index: u64, round: u64) -> Message {
    let (index, term) = (LogIndex(index), Term(term));
    Message::AppendEntriesReply { term, round, last: index, result: AppendResult::Matched(index) }
}

/// The answer of a follower that does not have the leader's entry at `index`.
pub(crate) fn mismatch(term: u64, index: u64) -> Message {
    let result = AppendResult::Mismatch { prev: LogIndex(index), hint: None };
    Message::AppendEntriesReply { term: Term(term), round: 1, last: LogIndex(index).prev(), result }
}
