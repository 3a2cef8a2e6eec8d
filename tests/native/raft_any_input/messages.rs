//! Random messages. Most of their numbers are close to those of the node that receives them, others are extreme. Their
//! content can be invalid.

use std::sync::Arc;

use proptest::prelude::*;
use proptest::sample::select;
use raft_playground::internals::kv::READS;
use raft_playground::internals::methods::*;
use raft_playground::kv::{Command, Request};
use raft_playground::protocol::Protocol;
use raft_playground::protocol::view::Window;
use raft_playground::raft::{
    AppendEntries, AppendResult, Base, Config, Content, Entry, InstallSnapshot, Members, Message, Raft, RequestVote,
    StateMachine,
};
use raft_playground::types::{ClientId, LogIndex, NodeId, NodeSet, Span, Term};

// ------------------------------------------------------------------------------------------------ numbers

/// A number in a message: fixed, or relative to the node when the message arrives.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Number {
    Fixed(u64),
    /// Relative to the node's term.
    Term(i8),
    /// Relative to the last entry of its log.
    Last(i8),
    /// Relative to its commit index.
    Commit(i8),
}

fn extreme() -> impl Strategy<Value = u64> {
    let edges = vec![0, 1, (1 << 60) - 1, 1 << 60, (1 << 60) + 1, 1 << 63, u64::MAX - 1, u64::MAX];
    prop_oneof![4 => select(edges), 1 => any::<u64>()]
}

fn numbers() -> BoxedStrategy<Number> {
    prop_oneof![
        8 => (0..8u64).prop_map(Number::Fixed),
        1 => extreme().prop_map(Number::Fixed),
        8 => (-2..3i8).prop_map(Number::Term),
        8 => (-2..3i8).prop_map(Number::Last),
        4 => (-2..3i8).prop_map(Number::Commit),
    ]
    .boxed()
}

pub(crate) fn terms() -> BoxedStrategy<Number> {
    prop_oneof![12 => Just(Number::Term(0)), 6 => (-1..2i8).prop_map(Number::Term), 1 => numbers()].boxed()
}

pub(crate) fn indexes() -> BoxedStrategy<Number> {
    prop_oneof![6 => (-2..3i8).prop_map(Number::Last), 3 => (-1..3i8).prop_map(Number::Commit), 1 => numbers()].boxed()
}

/// Mostly possible nodes, some of them members.
pub(crate) fn nodes() -> impl Strategy<Value = NodeId> {
    prop_oneof![16 => 2..6u8, 2 => 0..20u8, 1 => select(vec![31, 32, 33, 63, 64, 200, 255])].prop_map(NodeId)
}

pub(crate) fn sets() -> impl Strategy<Value = NodeSet> {
    let possible = prop_oneof![8 => 1..6u8, 1 => 0..32u8];
    proptest::collection::vec(possible, 0..5).prop_map(|ids| ids.into_iter().map(NodeId).collect())
}

// ------------------------------------------------------------------------------------------------ messages

fn commands() -> impl Strategy<Value = Command> {
    prop_oneof![
        ("[ab]", ".{0,9}").prop_map(|(key, value)| Command::Put { key: key.into(), value: value.into() }),
        "[ab]".prop_map(|key| Command::Get { key: key.into() }),
        "[ab]".prop_map(|key| Command::Delete { key: key.into() }),
        Just(Command::Noop),
    ]
}

pub(crate) fn requests() -> impl Strategy<Value = Arc<Request>> {
    let client = prop_oneof![8 => 1..4u8, 1 => any::<u8>()].prop_map(ClientId);
    let seq = prop_oneof![8 => 0..6u64, 1 => extreme()];
    let read = proptest::option::of(select(READS.map(|(_, read)| read).to_vec()));
    (proptest::option::weighted(0.9, (client, seq)), commands(), read).prop_map(|(origin, command, read)| {
        match (origin, read) {
            (Some((client, seq)), Some(read)) => Request::with_read(client, seq, command, read),
            (Some((client, seq)), None) => Request::new(client, seq, command),
            (None, _) => Request::without_client(command),
        }
    })
}

/// Members, most of them valid.
fn members() -> impl Strategy<Value = Members> {
    let valid = (sets(), any::<bool>(), sets()).prop_map(|(voters, joint, others)| match joint {
        true => Members::first(3).joint_with(voters, others.minus(voters), false),
        false => Members { voters, learners: others.minus(voters), ..Members::default() },
    });
    prop_oneof![4 => valid, 1 => any_members()]
}

fn any_members() -> impl Strategy<Value = Members> {
    (sets(), prop_oneof![2 => Just(NodeSet::EMPTY), 1 => sets()], sets(), sets(), any::<bool>())
        .prop_map(|(voters, outgoing, learners, demoted, stays)| Members { voters, outgoing, learners, demoted, stays })
}

/// An entry: how much its term is higher than that of the previous entry, its time and its content.
type EntryTemplate = (u64, u64, Content);

fn entry_templates() -> impl Strategy<Value = Vec<EntryTemplate>> {
    let term_increase = prop_oneof![40 => Just(0u64), 8 => Just(1), 1 => Just(u64::MAX)];
    let time = || prop_oneof![20 => 0..9u64, 1 => extreme()];
    let session = proptest::option::of(time().prop_map(Span));
    let command = (requests(), session).prop_map(|(request, session)| Content::Command { request, session });
    let content = prop_oneof![3 => command, 1 => members().prop_map(Content::Members)];
    proptest::collection::vec((term_increase, time(), content), 0..4)
}

/// The data of a snapshot, most of it readable.
fn data() -> impl Strategy<Value = Arc<[u8]>> {
    let readable = proptest::collection::vec(requests(), 0..4).prop_map(|requests| {
        let mut machine = StateMachine::default();
        requests.iter().for_each(|request| drop(machine.apply_once(request, Span(1), Span::secs(1))));
        machine.encode()
    });
    prop_oneof![4 => readable, 1 => proptest::collection::vec(any::<u8>(), 0..20).prop_map(Arc::from)]
}

/// A message whose numbers depend on the node that receives it. Each kind uses the numbers that it has fields for.
#[derive(Clone, Debug)]
pub(crate) struct MessageTemplate {
    kind: Kind,
    term: Number,
    round: Number,
    /// The index and the term of the entry that the message is about.
    entry: (Number, Number),
    /// The commit index of a leader, or the last entry of a follower.
    other_index: Number,
}

/// The kind of a message, with the fields that only this kind has.
#[derive(Clone, Debug)]
enum Kind {
    RequestVote { pre: bool, leadership_transfer: bool },
    RequestVoteReply { granted: bool, pre: bool },
    // With `matches`, the entries follow an entry of the node, and the term is not lower than any other.
    AppendEntries { matches: bool, entries: Vec<EntryTemplate> },
    Matched,
    Mismatch { hint: Option<(Number, Number)> },
    // `part` has the offset and length of the data to send, and the stated size of the whole. By default all is sent.
    InstallSnapshot { time: u64, digest: u64, members: Members, data: Arc<[u8]>, part: Option<(u64, u64, u64)> },
    InstallSnapshotReply { received: Number },
    TimeoutNow,
    Forward(Arc<Request>),
    ReadIndex((ClientId, u64)),
    ReadIndexReply((ClientId, u64)),
}

/// Messages of all kinds. Those that change the log are the most frequent.
pub(crate) fn messages() -> impl Strategy<Value = MessageTemplate> {
    let kinds = prop_oneof![
        // Boxed, because the value trees of all kinds together are too large for the stack of a test.
        4 => election_messages().boxed(),
        6 => append_entries().boxed(),
        6 => append_replies().boxed(),
        3 => install_snapshot().boxed(),
        5 => other_messages().boxed(),
    ];
    let rounds = prop_oneof![4 => (0..9u64).prop_map(Number::Fixed), 1 => numbers()];
    (kinds, terms(), rounds, (indexes(), terms()), indexes())
        .prop_map(|(kind, term, round, entry, other_index)| MessageTemplate { kind, term, round, entry, other_index })
}

fn election_messages() -> impl Strategy<Value = Kind> {
    prop_oneof![
        any::<(bool, bool)>().prop_map(|(pre, leadership_transfer)| Kind::RequestVote { pre, leadership_transfer }),
        any::<(bool, bool)>().prop_map(|(granted, pre)| Kind::RequestVoteReply { granted, pre }),
    ]
}

fn append_entries() -> impl Strategy<Value = Kind> {
    let matches = prop::bool::weighted(0.8);
    (matches, entry_templates()).prop_map(|(matches, entries)| Kind::AppendEntries { matches, entries })
}

fn append_replies() -> impl Strategy<Value = Kind> {
    let hint = proptest::option::of((indexes(), terms()));
    prop_oneof![2 => Just(Kind::Matched), 1 => hint.prop_map(|hint| Kind::Mismatch { hint })]
}

fn install_snapshot() -> impl Strategy<Value = Kind> {
    let time = prop_oneof![20 => 0..9u64, 1 => extreme()];
    let part = proptest::option::weighted(0.3, (0..20u64, 0..20u64, extreme()));
    (time, extreme(), members(), data(), part).prop_map(|(time, digest, members, data, part)| Kind::InstallSnapshot {
        time,
        digest,
        members,
        data,
        part,
    })
}

fn other_messages() -> impl Strategy<Value = Kind> {
    let origin = || {
        let client = prop_oneof![4 => 1..4u8, 1 => any::<u8>()].prop_map(ClientId);
        (client, prop_oneof![4 => 0..6u64, 1 => extreme()])
    };
    prop_oneof![
        numbers().prop_map(|received| Kind::InstallSnapshotReply { received }),
        Just(Kind::TimeoutNow),
        requests().prop_map(Kind::Forward),
        origin().prop_map(Kind::ReadIndex),
        origin().prop_map(Kind::ReadIndexReply),
    ]
}

// ------------------------------------------------------------------------------------------------ resolving

/// Turns templates into messages for a node in its current state.
pub(crate) struct Resolver<'a> {
    pub(crate) node: &'a Raft,
    pub(crate) config: &'a Config,
}

impl Resolver<'_> {
    pub(crate) fn number(&self, number: Number) -> u64 {
        let relative = |value: u64, difference: i8| value.saturating_add_signed(i64::from(difference));
        match number {
            Number::Fixed(value) => value,
            Number::Term(difference) => relative(self.node.epoch(), difference),
            Number::Last(difference) => relative(self.node.last_slot(), difference),
            Number::Commit(difference) => relative(self.node.committed(), difference),
        }
    }

    fn term(&self, number: Number) -> Term {
        Term(self.number(number))
    }

    fn index(&self, number: Number) -> LogIndex {
        LogIndex(self.number(number))
    }

    /// The term of an entry in the node's log.
    fn term_at(&self, index: LogIndex) -> Option<Term> {
        let view = self.node.observe(self.config, Window { from: index.0, count: 1 });
        let slot = view.slots.into_iter().find(|slot| slot.index == index.0);
        slot.map(|slot| Term(slot.epoch.number)).or((index.0 == 0).then_some(Term(0)))
    }

    pub(crate) fn message(&self, template: MessageTemplate) -> Message {
        let (term, round) = (self.term(template.term), self.number(template.round));
        let (index, entry_term) = (self.index(template.entry.0), self.term(template.entry.1));
        let other_index = self.index(template.other_index);
        let append_reply = |result| Message::AppendEntriesReply { term, round, last: other_index, result };
        match template.kind {
            Kind::RequestVote { pre, leadership_transfer } => {
                let request = RequestVote { term, last_index: index, last_term: entry_term, pre, leadership_transfer };
                Message::RequestVote(request)
            }
            Kind::RequestVoteReply { granted, pre } => Message::RequestVoteReply { term, granted, pre },
            Kind::AppendEntries { matches, entries } => {
                let prev_term = if matches { self.term_at(index).unwrap_or(entry_term) } else { entry_term };
                let mut last_term = prev_term.0;
                let entry = |(term_increase, time, content): EntryTemplate| {
                    last_term = last_term.wrapping_add(term_increase);
                    Entry { term: Term(last_term), time: Span(time), content }
                };
                let entries: Arc<[Entry]> = entries.into_iter().map(entry).collect();
                let term = if matches { term.max(Term(last_term)).max(Term(self.node.epoch())) } else { term };
                let append = AppendEntries { term, prev_index: index, prev_term, entries, commit: other_index, round };
                Message::AppendEntries(append)
            }
            Kind::Matched => append_reply(AppendResult::Matched(index)),
            Kind::Mismatch { hint } => {
                let hint = hint.map(|(index, term)| (self.index(index), self.term(term)));
                append_reply(AppendResult::Mismatch { prev: index, hint })
            }
            Kind::InstallSnapshot { time, digest, members, data, part } => {
                let base = Base { index, term: entry_term, time: Span(time), digest };
                let (offset, length, total) = part.unwrap_or((0, u64::MAX, data.len() as u64));
                let clamp = |at: u64| usize::try_from(at).unwrap_or(usize::MAX).min(data.len());
                let part = data[clamp(offset)..clamp(offset.saturating_add(length))].into();
                Message::InstallSnapshot(Box::new(InstallSnapshot { term, round, base, members, total, offset, part }))
            }
            Kind::InstallSnapshotReply { received } => {
                Message::InstallSnapshotReply { term, round, index, received: self.number(received) }
            }
            Kind::TimeoutNow => Message::TimeoutNow { term },
            Kind::Forward(request) => Message::Forward { term, request },
            Kind::ReadIndex(request) => Message::ReadIndex { term, request },
            Kind::ReadIndexReply(request) => Message::ReadIndexReply { term, request, index },
        }
    }
}
