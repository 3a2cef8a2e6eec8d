//! Shows that each invariant finds a violation. A correct node never violates one, so these tests build the wrong
//! states by hand.

use super::{ALL, InvariantState, figure_3::FIGURE_3};
use crate::kv::{Command, Read, Request};
use crate::protocol::{Effects, Invariant, NodeChange, StepContext};
use crate::raft::progress::{Progress, ProgressState};
use crate::raft::state::{Leader, Role};
use crate::raft::{
    AppendEntries, AppendResult, Applied, Config, Content, Disk, Entry, Log, Members, Message, Note, Raft, RequestVote,
};
use crate::types::{ClientId, LogIndex, NodeId, NodeSet, Span, Term};

/// A follower in `term` whose log has entries of these terms, of which `commit` are committed and applied.
pub(super) fn follower(id: u8, term: u64, log: &[u64], commit: u64) -> Option<Raft> {
    let disk = Disk { term: Term(term), log: Log::of(log), ..Disk::default() };
    let mut node = Raft::start(NodeId(id), &Config::new(2), &disk, &mut Effects::default());
    node.commit = LogIndex(commit);
    node.applied = LogIndex(commit);
    Some(node)
}

/// Like [`follower`], but the node leads `term`.
pub(super) fn leader(id: u8, term: u64, log: &[u64], commit: u64) -> Option<Raft> {
    let node = follower(id, term, log, commit)?;
    Some(Raft { role: Role::Leader(Box::default()), ..node })
}

/// What a step has produced in addition to the states of the nodes.
#[derive(Clone, Default)]
pub(super) struct TestContext {
    disks: Vec<Disk>,
    /// Messages of the changed node, with their receivers.
    sent: Vec<(NodeId, Message)>,
    pub(super) notes: Vec<Note>,
    /// Whether `notes` is complete. Otherwise [`violations`] adds a note for each entry that the node has applied.
    has_all_notes: bool,
    requests: Vec<(ClientId, u64)>,
}

impl TestContext {
    /// Each disk has the term, vote and log of its node.
    pub(super) fn of(nodes: &[Option<Raft>]) -> TestContext {
        let disk = |node: &Raft| Disk { term: node.term, vote: node.vote, log: node.log.clone(), ..Disk::default() };
        TestContext {
            disks: nodes.iter().map(|node| node.as_ref().map(disk).unwrap_or_default()).collect(),
            ..TestContext::default()
        }
    }
}

static CONFIG: std::sync::LazyLock<Config> = std::sync::LazyLock::new(|| Config::new(3));

impl StepContext<Raft> for TestContext {
    fn config(&self) -> &Config {
        &CONFIG
    }

    fn disk(&self, id: NodeId) -> &Disk {
        &self.disks[id.index()]
    }

    fn notes(&self, _: NodeId, each: &mut dyn FnMut(&Note)) {
        self.notes.iter().for_each(each);
    }

    fn sent(&self, _: NodeId, each: &mut dyn FnMut(NodeId, &Message)) {
        self.sent.iter().for_each(|(to, message)| each(*to, message));
    }

    fn new_requests(&self, each: &mut dyn FnMut(ClientId, u64)) {
        self.requests.iter().for_each(|(client, seq)| each(*client, *seq));
    }
}

/// What a node reports when it has applied an entry.
fn applies(index: LogIndex) -> Note {
    Note::Applied { index, request: Request::noop(), applied: Applied::Executed(Ok(None)) }
}

/// No violations.
const NONE: [&str; 0] = [];

/// The names of the violated invariants. Also tests that each of them would have been checked after this change.
fn violated(invariants: &[Invariant<Raft>], past: &InvariantState, change: &NodeChange<'_, Raft>) -> Vec<&'static str> {
    let parts = past.changed_parts(change);
    let is_violated = |invariant: &&Invariant<Raft>| {
        let is_violated = (invariant.check)(past, change).is_err();
        assert!(!is_violated || invariant.depends_on & parts != 0, "{} would not be checked", invariant.name);
        is_violated
    };
    invariants.iter().filter(is_violated).map(|invariant| invariant.name).collect()
}

/// Goes through states of the cluster, each with the node that has changed. Returns which invariants of Figure 3 the
/// last state violates.
fn figure_3_violations(states: &[(u8, &[Option<Raft>])]) -> Vec<&'static str> {
    let mut past = InvariantState::default();
    let mut found = Vec::new();
    for (changed, nodes) in states {
        let context = TestContext::of(nodes);
        let change = NodeChange::new(NodeId(*changed), nodes, &context);
        found = violated(&FIGURE_3, &past, &change);
        past.remember(&change);
    }
    found
}

/// Goes through states in which n1 changes, each with its context. Returns which invariants the last state violates.
fn violations(states: &[(&[Option<Raft>], &TestContext)]) -> Vec<&'static str> {
    let mut past = InvariantState::default();
    let mut found = Vec::new();
    for (nodes, context) in states {
        let applied = nodes[0].as_ref().map_or(LogIndex::ZERO, |node| node.applied);
        let before = if context.has_all_notes { applied } else { past.nodes[0].applied };
        let new = before.0 + 1..=applied.0;
        let notes = new.map(|index| applies(LogIndex(index))).chain(context.notes.iter().cloned()).collect();
        let context = TestContext { notes, ..(*context).clone() };
        let change = NodeChange::new(NodeId(1), nodes, &context);
        found = violated(ALL, &past, &change);
        past.remember(&change);
    }
    found
}

/// Which invariants a single state violates, after `edit` has changed its context.
fn violations_in(nodes: &[Option<Raft>], edit: impl FnOnce(&mut TestContext)) -> Vec<&'static str> {
    let mut context = TestContext::of(nodes);
    edit(&mut context);
    violations(&[(nodes, &context)])
}

#[test]
fn two_leaders_of_one_term_break_election_safety() {
    let one = [leader(1, 2, &[], 0), follower(2, 2, &[], 0)];
    let both = [leader(1, 2, &[], 0), leader(2, 2, &[], 0)];
    assert_eq!(figure_3_violations(&[(1, &one), (2, &both)]), ["election-safety"]);
    let later = [leader(1, 2, &[], 0), leader(2, 3, &[], 0)];
    assert_eq!(figure_3_violations(&[(1, &one), (2, &later)]), NONE, "leaders of different terms may coexist");
}

#[test]
fn a_second_leader_is_found_after_the_first_has_crashed() {
    let one = [leader(1, 2, &[], 0), follower(2, 2, &[], 0)];
    let gone = [None, follower(2, 2, &[], 0)];
    let other = [None, leader(2, 2, &[], 0)];
    assert_eq!(figure_3_violations(&[(1, &one), (1, &gone), (2, &other)]), ["election-safety"]);
}

#[test]
fn a_second_leader_is_found_even_if_a_later_term_has_begun() {
    let second = [leader(1, 2, &[], 0), follower(2, 2, &[], 0), follower(3, 2, &[], 0)];
    let third = [follower(1, 3, &[], 0), leader(2, 3, &[], 0), follower(3, 2, &[], 0)];
    let late = [follower(1, 3, &[], 0), leader(2, 3, &[], 0), leader(3, 2, &[], 0)];
    assert_eq!(figure_3_violations(&[(1, &second), (2, &third), (3, &late)]), ["election-safety"]);
}

#[test]
fn a_leader_that_deletes_an_entry_breaks_leader_append_only() {
    let before = [leader(1, 2, &[1, 2], 0)];
    assert_eq!(figure_3_violations(&[(1, &before), (1, &[leader(1, 2, &[1], 0)])]), ["leader-append-only"]);
    assert_eq!(figure_3_violations(&[(1, &before), (1, &[leader(1, 2, &[1, 2, 2], 0)])]), NONE);
    assert_eq!(
        figure_3_violations(&[(1, &before), (1, &[follower(1, 3, &[1], 0)])]),
        NONE,
        "a follower may delete entries"
    );
}

#[test]
fn equal_entries_after_different_ones_break_log_matching() {
    let first = [follower(1, 3, &[1, 3], 0), follower(2, 3, &[], 0)];
    let second = [follower(1, 3, &[1, 3], 0), follower(2, 3, &[2, 3], 0)];
    assert_eq!(figure_3_violations(&[(1, &first), (2, &second)]), ["log-matching"]);
    let same = [follower(1, 3, &[1, 3], 0), follower(2, 3, &[1, 3], 0)];
    assert_eq!(figure_3_violations(&[(1, &first), (2, &same)]), NONE);
}

#[test]
fn a_leader_without_a_committed_entry_breaks_leader_completeness() {
    let committed = [leader(1, 2, &[1, 2], 2), follower(2, 2, &[1], 0)];
    let elected = [None, leader(2, 3, &[1], 0)];
    assert_eq!(
        figure_3_violations(&[(1, &committed), (1, &[None, follower(2, 2, &[1], 0)]), (2, &elected)]),
        ["leader-completeness"]
    );
    // A leader of an earlier term need not have entries that were committed later.
    let stale = [leader(1, 2, &[1, 2], 2), leader(2, 1, &[1], 0)];
    assert_eq!(figure_3_violations(&[(1, &committed), (2, &stale)]), NONE);
}

#[test]
fn committing_an_entry_that_a_later_leader_lacks_breaks_leader_completeness() {
    let before = [leader(1, 2, &[1, 2], 0), leader(2, 3, &[1], 0)];
    let after = [leader(1, 2, &[1, 2], 2), leader(2, 3, &[1], 0)];
    assert_eq!(figure_3_violations(&[(1, &before), (2, &before), (1, &after)]), ["leader-completeness"]);
    let same_term = [before[0].clone(), leader(2, 2, &[1], 0)];
    let after = [after[0].clone(), same_term[1].clone()];
    assert_eq!(
        figure_3_violations(&[(1, &same_term), (1, &after)]),
        NONE,
        "two leaders in one term break another invariant"
    );
    let follows = [follower(1, 2, &[1, 2], 2), before[1].clone()];
    assert_eq!(
        figure_3_violations(&[(1, &before), (2, &before), (1, &follows)]),
        NONE,
        "a follower does not decide what is committed"
    );
}

#[test]
fn applying_different_entries_breaks_state_machine_safety() {
    let first = [follower(1, 2, &[1, 2], 2), follower(2, 3, &[1, 3], 0)];
    let second = [follower(1, 2, &[1, 2], 2), follower(2, 3, &[1, 3], 2)];
    assert_eq!(figure_3_violations(&[(1, &first), (2, &second)]), ["state-machine-safety"]);
    let ahead = [follower(1, 2, &[1, 2], 2), follower(2, 3, &[1, 3, 3], 3)];
    assert_eq!(figure_3_violations(&[(1, &first), (2, &ahead)]), ["state-machine-safety"], "n2 has applied more");
    let behind = [follower(1, 2, &[1, 2], 2), follower(2, 3, &[3], 1)];
    assert_eq!(figure_3_violations(&[(1, &first), (2, &behind)]), ["state-machine-safety"], "n2 has applied less");
}

#[test]
fn a_second_vote_is_found_even_after_a_crash() {
    let nodes = [follower(1, 3, &[], 0)];
    let voted = |candidate: u8| {
        let mut context = TestContext::of(&nodes);
        context.disks[0].vote = Some(NodeId(candidate));
        context
    };
    assert_eq!(violations(&[(&nodes, &voted(2)), (&[None], &voted(2)), (&nodes, &voted(3))]), ["vote-once"]);
    assert_eq!(violations(&[(&nodes, &voted(2)), (&[None], &voted(2)), (&nodes, &voted(2))]), NONE);
}

#[test]
fn a_lower_term_is_found_even_after_a_crash() {
    let three = [follower(1, 3, &[], 0)];
    let two = [follower(1, 2, &[], 0)];
    let states: [(&[Option<Raft>], &TestContext); 3] =
        [(&three, &TestContext::of(&three)), (&[None], &TestContext::of(&three)), (&two, &TestContext::of(&two))];
    assert_eq!(violations(&states), ["term-monotone"]);
    assert_eq!(
        violations_in(&[follower(1, 2, &[1, 3], 0)], |_| ()),
        ["term-monotone"],
        "an entry has a higher term than the node"
    );
    assert_eq!(
        violations_in(&[follower(1, 3, &[1, 3, 2], 0)], |_| ()),
        ["term-monotone"],
        "the terms in the log decrease"
    );
    assert_eq!(violations_in(&[follower(1, 3, &[1, 1, 2, 3], 0)], |_| ()), NONE);
    for (term, expected) in [(1, &[][..]), (2, &[]), (3, &["term-monotone"])] {
        let found = violations_in(&[follower(1, 2, &[1], 0)], |context| context.disks[0].term = Term(term));
        assert_eq!(found, expected, "term 2 in memory, {term} on disk");
    }
}

#[test]
fn the_commit_index_never_decreases_while_a_node_runs() {
    let two = [follower(1, 2, &[2, 2], 2)];
    let one = [follower(1, 2, &[2, 2], 1)];
    let down: [Option<Raft>; 1] = [None];
    let context = TestContext::of(&two);
    assert_eq!(violations(&[(&two, &context), (&one, &context)]), ["order"]);
    assert_eq!(violations(&[(&two, &context), (&down, &context), (&one, &context)]), NONE, "a crash resets it");
    let mut applied_less = two.clone();
    applied_less[0].as_mut().expect("the node runs").applied = LogIndex(1);
    assert_eq!(violations(&[(&two, &context), (&applied_less, &context)]), ["order"], "applied entries stay applied");
    let mut ahead = follower(1, 2, &[2, 2], 1);
    ahead.as_mut().expect("the node runs").applied = LogIndex(2);
    assert_eq!(violations_in(&[ahead], |_| ()), ["order"], "entry 2 is applied before it is committed");
}

#[test]
fn every_entry_is_applied_once_and_in_order() {
    let start = [follower(1, 2, &[1, 2, 2], 1)];
    let end = [follower(1, 2, &[1, 2, 2], 3)];
    let found = |applied: &[u64]| {
        let notes = applied.iter().map(|index| applies(LogIndex(*index))).collect();
        let context = TestContext { notes, has_all_notes: true, ..TestContext::of(&end) };
        violations(&[(&start, &TestContext::of(&start)), (&end, &context)])
    };
    assert_eq!(found(&[2, 3]), NONE);
    assert_eq!(found(&[2, 2, 3]), ["order"], "entry 2 is applied twice");
    assert_eq!(found(&[3, 2, 3]), ["order"], "entry 3 is applied too early");
    assert_eq!(found(&[3]), ["order"], "entry 2 is left out");
    assert_eq!(found(&[2]), ["order"], "entry 3 is left out");
    assert_eq!(found(&[1, 2, 3]), ["order"], "entry 1 was applied before");
}

#[test]
fn committing_different_entries_breaks_state_machine_safety_before_they_are_applied() {
    let first = [follower(1, 2, &[1, 2], 2), follower(2, 3, &[1, 3], 0)];
    let mut second = [first[0].clone(), follower(2, 3, &[1, 3], 2)];
    second[1].as_mut().expect("the node runs").applied = LogIndex::ZERO;
    assert_eq!(figure_3_violations(&[(1, &first), (2, &second)]), ["state-machine-safety"]);
}

#[test]
fn a_leader_must_have_entries_that_are_found_to_be_committed_earlier() {
    // First n1 knows in term 4 that entry 1 is committed. Then n2 knows it in term 2, so the leader of term 3 must have
    // it.
    let late = [follower(1, 4, &[2], 1), follower(2, 2, &[2], 0), leader(3, 3, &[], 0)];
    let early = [late[0].clone(), follower(2, 2, &[2], 1), late[2].clone()];
    assert_eq!(figure_3_violations(&[(1, &late), (3, &late)]), NONE, "known to be committed in term 4 only");
    assert_eq!(figure_3_violations(&[(1, &late), (3, &late), (2, &early), (3, &early)]), ["leader-completeness"]);
}

#[test]
fn a_commit_counts_for_all_terms_after_the_earliest_one_that_knows_it() {
    let mut past = InvariantState::default();
    let mut known = |term, count| {
        past.remember_committed(Term(term), count);
        (1..=6).map(|term| past.committed_before(Term(term))).collect::<Vec<_>>()
    };
    assert_eq!(known(4, 3), [0, 0, 0, 0, 3, 3]);
    assert_eq!(known(4, 5), [0, 0, 0, 0, 5, 5]);
    assert_eq!(known(5, 4), [0, 0, 0, 0, 5, 5], "not new");
    assert_eq!(known(2, 3), [0, 0, 3, 3, 5, 5], "in an earlier term");
    assert_eq!(known(3, 7), [0, 0, 3, 7, 7, 7], "more than in later terms");
    assert_eq!(known(1, 3), [0, 3, 3, 7, 7, 7]);
}

#[test]
fn committing_an_entry_of_an_earlier_term_breaks_own_term_commit() {
    let before = [leader(1, 3, &[2, 3], 0), follower(2, 3, &[2, 3], 0)];
    let old = [leader(1, 3, &[2, 3], 1), before[1].clone()];
    let own = [leader(1, 3, &[2, 3], 2), before[1].clone()];
    let context = TestContext::of(&before);
    assert_eq!(violations(&[(&before, &context), (&old, &context)]), ["own-term-commit"]);
    assert_eq!(violations(&[(&before, &context), (&own, &context)]), NONE);
}

#[test]
fn an_entry_that_is_committed_without_a_majority_breaks_committed_on_quorum() {
    let nodes = [leader(1, 2, &[2], 1), follower(2, 2, &[2], 0)];
    assert_eq!(violations_in(&nodes, |_| ()), NONE);
    assert_eq!(violations_in(&nodes, |context| context.disks[1].log = Log::default()), ["committed-on-quorum"]);
    assert_eq!(violations_in(&nodes, |context| context.disks[1].log = Log::of(&[1])), ["committed-on-quorum"]);
}

#[test]
fn a_message_that_does_not_match_the_disk_breaks_durable_before_send() {
    let vote = Message::RequestVoteReply { term: Term(2), granted: true, pre: false };
    let pre_vote = Message::RequestVoteReply { term: Term(3), granted: true, pre: true };
    let ack = |index| {
        let result = AppendResult::Matched(LogIndex(index));
        Message::AppendEntriesReply { term: Term(2), round: 1, last: LogIndex(index), result }
    };
    let ask = |pre| {
        let term = Term(2);
        let last_index = LogIndex(1);
        let last_term = Term(2);
        Message::RequestVote(RequestVote { term, last_index, last_term, pre, leadership_transfer: false })
    };
    let append = Message::AppendEntries(AppendEntries {
        term: Term(2),
        prev_index: LogIndex::ZERO,
        prev_term: Term(0),
        entries: std::sync::Arc::new([]),
        commit: LogIndex::ZERO,
        round: 1,
    });
    let valid = &[][..];
    let invalid = &["durable-before-send"][..];
    // Each message with the term and the vote on the sender's disk.
    for (message, term, vote, expected) in [
        (vote.clone(), 2, None, invalid),
        (vote.clone(), 2, Some(3), invalid),
        (vote.clone(), 2, Some(2), valid),
        (vote.clone(), 1, Some(2), invalid),
        (vote, 3, None, valid),
        (pre_vote, 2, None, valid),
        (ask(false), 2, None, invalid),
        (ask(false), 2, Some(2), invalid),
        (ask(false), 2, Some(1), valid),
        (ask(true), 1, None, valid),
        (append.clone(), 2, None, valid),
        (append, 1, None, invalid),
        (ack(2), 2, None, invalid),
        (ack(1), 2, None, valid),
        (ack(1), 1, None, invalid),
        (ack(2), 3, None, valid),
    ] {
        let nodes = [follower(1, 3, &[2], 0)];
        let found = violations_in(&nodes, |context| {
            context.disks[0].term = Term(term);
            context.disks[0].vote = vote.map(NodeId);
            context.sent = vec![(NodeId(2), message.clone())];
        });
        assert_eq!(found, expected, "{message:?} with term {term} and vote {vote:?} on disk");
    }
}

#[test]
fn wrong_knowledge_about_a_follower_breaks_progress() {
    let nodes = |matched, next| {
        let state = ProgressState::Replicate(Default::default());
        let peer = Progress { matched: LogIndex(matched), next: LogIndex(next), state, ..Progress::new(LogIndex(1)) };
        let mut leader = leader(1, 2, &[2, 2], 0);
        let state = leader.as_mut().expect("the node runs");
        let progress = vec![Progress::new(LogIndex(1)), peer];
        state.role = Role::Leader(Box::new(Leader { progress, ..Leader::default() }));
        [leader, follower(2, 2, &[2], 0)]
    };
    assert_eq!(violations_in(&nodes(1, 2), |_| ()), NONE);
    assert_eq!(violations_in(&nodes(2, 3), |_| ()), ["progress"], "n2 has only one entry");
    assert_eq!(violations_in(&nodes(1, 1), |_| ()), ["progress"], "the next entry must come after the matching ones");
    assert_eq!(
        violations_in(&nodes(2, 3), |context| context.disks[1].term = Term(3)),
        NONE,
        "n2 is in a later term and may have deleted the entry"
    );
}

#[test]
fn a_second_uncommitted_membership_change_breaks_one_change() {
    let with_changes = |count: u64| {
        let mut leader = leader(1, 2, &[2], 0).expect("the node runs");
        for at in 2..2 + count {
            let members = Members::first(u8::try_from(at).expect("a few"));
            leader.log.append(Entry { term: Term(2), time: Span::ZERO, content: Content::Members(members) });
            leader.membership.push(LogIndex(at), members);
        }
        [Some(leader)]
    };
    assert_eq!(violations_in(&with_changes(1), |_| ()), NONE);
    assert_eq!(violations_in(&with_changes(2), |_| ()), ["one-change"]);
    let [Some(mut wrong)] = with_changes(1) else { unreachable!("the node runs") };
    wrong.membership.truncate(LogIndex(1));
    wrong.membership.push(LogIndex(2), Members { learners: NodeSet::EMPTY.with(NodeId(7)), ..Members::first(2) });
    assert_eq!(violations_in(&[Some(wrong)], |_| ()), ["one-change"], "the log has other members");
}

#[test]
fn a_read_that_misses_a_committed_entry_breaks_fresh_reads() {
    let read = |seq, how, index| {
        let request = Request::new(ClientId(1), seq, Command::Get { key: "a".into() });
        vec![Note::ReadAnswered { request, how, index: LogIndex(index), outcome: Ok(None) }]
    };
    let nodes = [follower(1, 2, &[2, 2], 2)];
    let start = TestContext::of(&nodes);
    let asked = TestContext { requests: vec![(ClientId(1), 7)], ..TestContext::of(&nodes) };
    // The last two cannot be judged: a read through the log, and a request that is not the client's latest.
    for (seq, how, index, expected) in [
        (7, Read::Index, 2, &[][..]),
        (7, Read::Index, 1, &["fresh-reads"]),
        (7, Read::Local, 1, &["fresh-reads"]),
        (7, Read::Log, 1, &[]),
        (6, Read::Index, 1, &[]),
    ] {
        let answered = TestContext { notes: read(seq, how, index), ..TestContext::of(&nodes) };
        let found = violations(&[(&nodes, &start), (&nodes, &asked), (&nodes, &answered)]);
        assert_eq!(found, expected, "request {seq}, read by {how} at entry {index}");
    }
}
