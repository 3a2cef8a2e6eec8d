//! What nodes send. tests/released/node-1/ has what they store.

use std::fmt::Debug;
use std::sync::Arc;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::{Dice, put};
use crate::addons::server::identity::ClusterId;
use crate::addons::server::lineage::Lineage;
use crate::addons::server::machine::Machine;
use crate::addons::server::wire::{Extension, Frame, Prefix, Trailer};
use crate::addons::server::{Goal, Packet, record};
use crate::kv::{Command, Read, Request};
use crate::raft::{
    AppendEntries, AppendResult, Base, Content, Entry, InstallSnapshot, Members, Message, RequestVote, Snapshot, Write,
};
use crate::types::{ClientId, LogIndex, NodeId, NodeSet, Span, Term};

/// A frame of each kind, of this term, with other numbers from `n`.
pub(super) fn frames(term: Term, dice: &Dice, n: &dyn Fn() -> u64) -> Vec<Frame> {
    let index = || LogIndex(n());
    let flag = || dice.below(2) == 0;
    let node = NodeId(dice.pick(&[1, 2, 3, 4, 16]));
    let old = || dice.pick(&[term, term, Term(n())]);
    let origin = (ClientId(dice.pick(&[0, 1, 2, 3, 255])), n());
    let set = |one_in| dice.sample(NodeId::all(4).chain([node]), one_in).into_iter().collect::<NodeSet>();
    let members = Members { voters: set(2), outgoing: set(9), learners: set(9), demoted: set(30), stays: flag() };
    let get = Request::with_read(origin.0, n(), Command::Get { key: "k".into() }, dice.pick(&Read::ALL).1);
    let delete = Request::new(origin.0, n(), Command::Delete { key: "k".into() });
    let requests = [put(n(), "k", "ü").for_store(true), get, delete, Request::noop()];
    let command = |request| Content::Command { request, session: flag().then(|| Span(n())) };
    let contents = requests.clone().map(command).into_iter().chain([Content::Members(members)]);
    let entries = contents.map(|content| Entry { term, time: Span(dice.pick(&[0, 0, 0, n()])), content }).collect();
    let append = AppendEntries { term, prev_index: index(), prev_term: old(), entries, commit: index(), round: n() };
    let base = Base { index: index(), term: old(), time: Span(n()), digest: n() };
    let part: Arc<[u8]> = dice.pick(&[&[0, 0, 0][..], &[0, 1, 1, b'k', 0, 0], &[0xff; 9], &[]]).into();
    let (total, offset) = dice.pick(&[(part.len() as u64, 0), (part.len() as u64, 0), (12, 9), (12, 0), (n(), n())]);
    let reply = |result| Message::AppendEntriesReply { term, round: n(), last: index(), result };
    let pre = flag();
    let leadership_transfer = flag();
    let messages = [
        Message::RequestVote(RequestVote { term, last_index: index(), last_term: old(), pre, leadership_transfer }),
        Message::RequestVoteReply { term, granted: flag(), pre },
        Message::AppendEntries(append),
        reply(AppendResult::Matched(index())),
        reply(AppendResult::Mismatch { prev: index(), hint: Some((index(), old())) }),
        Message::InstallSnapshot(Box::new(InstallSnapshot { term, round: n(), base, members, total, offset, part })),
        Message::InstallSnapshotReply { term, round: n(), index: index(), received: n() },
        Message::TimeoutNow { term },
        Message::Forward { term, request: dice.pick(&requests) },
        Message::ReadIndex { term, request: origin },
        Message::ReadIndexReply { term, request: origin, index: index() },
    ];
    let goals = [Goal::Voter, Goal::Learner, Goal::Removed, Goal::Leader].map(|goal| Frame::Goal(term, goal(node)));
    messages.map(Frame::Raft).into_iter().chain(goals).chain([Frame::LogLost(term, index())]).collect()
}

/// An extension that no comparison of logs objects to: a leader doesn't check a peer in a later term, and a follower
/// doesn't check entries without the prefix before them. A snapshot has its own digest, which is still compared.
pub(super) const NO_DIGESTS: Extension =
    Extension { term: Term(u64::MAX), committed: Prefix { last: LogIndex::ZERO, digest: 0 }, matching: None };

/// A packet whose other parts give no reason to drop its frame: the sender knows no cluster ID, and misses no commit.
pub(super) fn packet_of(frame: Frame) -> Packet {
    Packet { frame, trailer: Trailer { cluster_id: None, commit: LogIndex(u64::MAX) }, extension: NO_DIGESTS }
}

/// Equality includes digests and checksums.
fn assert_round_trips<T: Serialize + DeserializeOwned + PartialEq + Debug>(value: &T) {
    assert_eq!(&postcard::from_bytes::<T>(&postcard::to_vec(value).unwrap()).unwrap(), value);
    assert_eq!(&serde_json::from_str::<T>(&serde_json::to_string(value).unwrap()).unwrap(), value);
}

#[test]
fn messages_and_writes_survive_postcard_and_json() {
    let dice = Dice(1.into());
    let term = Some(Term(u64::MAX));
    for frame in (0..20).flat_map(|_| frames(Term(2), &dice, &|| dice.pick(&[0, 1, 300, u64::MAX]))) {
        let Frame::Raft(message) = frame else { continue };
        assert_round_trips(&message);
        assert_round_trips(&match message {
            Message::AppendEntries(it) => Write::Entries { term, after: it.prev_index, entries: it.entries },
            Message::InstallSnapshot(part) => {
                let base = part.base.index;
                let snapshot = Arc::new(Snapshot::new(part.base, part.members, part.part));
                dice.pick(&[Write::Compact { snapshot: snapshot.clone(), base }, Write::Install { term, snapshot }])
            }
            _ => Write::TermAndVote { term: message.term(), vote: dice.pick(&[None, Some(NodeId(16))]) },
        });
    }
    assert!(["\"n0\"", "\"n17\"", "1"].iter().all(|node| serde_json::from_str::<NodeId>(node).is_err()));
}

/// The trailer and the extension of [`sample_packet`], each with its tag.
const TRAILER: &[u8] = &[0xc1, 1, 2, 3, 0, 0, 0, 0, 0, 0, 4];
const EXTENSION: &[u8] = &[0xc2, 7, 4, 8, 9, 0, 0, 0, 0, 0, 0, 1, 5, 8, 9, 0, 0, 0, 0, 0, 0];

fn sample_prefix(last: u64) -> Prefix {
    Prefix { last: LogIndex(last), digest: 0x0908 }
}

fn sample_packet(frame: Frame) -> Packet {
    let trailer = Trailer { cluster_id: Some(ClusterId(0x0302)), commit: LogIndex(4) };
    let extension = Extension { term: Term(7), committed: sample_prefix(4), matching: Some(sample_prefix(5)) };
    Packet { frame, trailer, extension }
}

fn record_of(packet: &Packet) -> Vec<u8> {
    let mut bytes = Vec::new();
    packet.push_to(&mut bytes);
    bytes
}

fn record_with(content: &[u8]) -> Vec<u8> {
    [&record::header_of(0, content), content].concat()
}

/// If this fails, nodes of two releases no longer understand each other.
#[test]
fn wire_format_1_has_these_bytes() {
    let counter = std::cell::Cell::new(120);
    let mut machine = Machine::default();
    let hex = |bytes: &[u8]| bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>() + "\n";
    let mut text = String::new();
    for frame in frames(Term(7), &Dice(1.into()), &|| counter.replace(counter.get() + 1)) {
        let packet = sample_packet(frame);
        let bytes = record_of(&packet);
        assert_eq!(format!("{:?}", Packet::from_record(&bytes).unwrap()), format!("{packet:?}"));
        // The other parts are the same in each packet, so the file has only the frames.
        let frame_bytes = bytes[record::HEADER_BYTES..].strip_suffix(&[TRAILER, EXTENSION].concat()[..]).unwrap();
        text += &hex(&record_with(frame_bytes));
    }
    // A new leader continues the transfer of a snapshot, so the order in it counts, too.
    for (id, key) in [(9, "a"), (1 << 14, "b"), (3, "c"), (4, "a")] {
        machine.apply(&put(id, key, "1"));
    }
    text += &hex(&machine.encode(&[]));
    assert!(text == include_str!("wire-1.txt"), "\n{text}");
}

/// Snapshots are stored and sent, so later releases must read these bytes.
#[test]
fn a_lineage_follows_the_store_in_these_bytes() {
    let base = Base { index: LogIndex(7), term: Term(2), time: Span(0), digest: 0x0908 };
    let lineage = Lineage::starting_at(base);
    let data = Machine::default().encode(&lineage.encode());
    assert_eq!(*data, [0, 0, 0, 1, 2, 7, 7, 8, 9, 0, 0, 0, 0, 0, 0, 12, 0, 0, 0, 0xc3]);
    assert!(Machine::is_readable(&data));
    assert_eq!(Lineage::in_snapshot(&data).agrees_with(&lineage, base.index), Some(true));
    assert_eq!(Lineage::in_snapshot(&data[..3]).agrees_with(&lineage, base.index), None);
}

#[test]
fn a_packet_needs_all_its_parts_and_may_have_further_ones() {
    let packet = sample_packet(Frame::LogDiffers(Term(7), sample_prefix(6)));
    let frame: &[u8] = &[3, 7, 6, 8, 9, 0, 0, 0, 0, 0, 0];
    assert_eq!(record_of(&packet), record_with(&[frame, TRAILER, EXTENSION].concat()));

    let read = |parts: &[&[u8]]| Packet::from_record(&record_with(&parts.concat())).map(|it| format!("{it:?}"));
    assert_eq!(read(&[frame, TRAILER, EXTENSION]), Some(format!("{packet:?}")));
    assert_eq!(read(&[frame, TRAILER, EXTENSION, &[0xc3, 1]]), Some(format!("{packet:?}")));
    assert_eq!(read(&[frame, TRAILER]), None);
    assert_eq!(read(&[frame]), None);
}
