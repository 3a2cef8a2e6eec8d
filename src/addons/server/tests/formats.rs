//! What nodes send. tests/released/node-1/ has what they store.

use std::fmt::Debug;
use std::sync::Arc;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::{Dice, put};
use crate::addons::server::identity::ClusterId;
use crate::addons::server::machine::Machine;
use crate::addons::server::wire::{Extension, Frame, Prefix, Trailer};
use crate::addons::server::{Goal, Packet};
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

/// If this fails, nodes of two releases no longer understand each other.
#[test]
fn wire_format_1_has_these_bytes() {
    let counter = std::cell::Cell::new(120);
    let mut machine = Machine::default();
    let hex = |bytes: &[u8]| bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>() + "\n";
    let mut text = String::new();
    for frame in frames(Term(7), &Dice(1.into()), &|| counter.replace(counter.get() + 1)) {
        let mut packet = Packet { frame, trailer: None, extension: None };
        let mut bytes = Vec::new();
        let mut longer = Vec::new();
        packet.push_to(&mut bytes);
        text += &hex(&bytes);
        assert_eq!(format!("{:?}", Packet::from_record(&bytes).unwrap()), format!("{packet:?}"));
        // The trailer follows the frame, where a release without one does not look.
        packet.trailer = Some(Trailer { cluster_id: Some(ClusterId(0x0302)), commit: LogIndex(4) });
        packet.push_to(&mut longer);
        assert_eq!(longer[12..], [&bytes[12..], &[0xc1, 1, 2, 3, 0, 0, 0, 0, 0, 0, 4]].concat());
        assert_eq!([bytes, longer].map(|it| Packet::from_record(&it).unwrap().trailer), [None, packet.trailer]);
    }
    // A new leader continues the transfer of a snapshot, so the order in it counts, too.
    for (id, key) in [(9, "a"), (1 << 14, "b"), (3, "c"), (4, "a")] {
        machine.apply(&put(id, key, "1"));
    }
    text += &hex(&machine.encode());
    assert!(text == include_str!("wire-1.txt"), "\n{text}");
}

#[test]
fn the_extension_follows_an_unchanged_trailer() {
    let prefix = |last| Prefix { last: LogIndex(last), digest: 0x0908 };
    let trailer = Trailer { cluster_id: Some(ClusterId(0x0302)), commit: LogIndex(4) };
    let extension = Extension { term: Term(7), committed: prefix(4), matching: Some(prefix(5)) };
    let frame = Frame::LogDiffers(Term(7), prefix(6));
    let packet = Packet { frame, trailer: Some(trailer), extension: Some(extension) };
    let mut bytes = Vec::new();
    packet.push_to(&mut bytes);

    let digest = [8, 9, 0, 0, 0, 0, 0, 0];
    let frame_bytes = [&[3, 7, 6][..], &digest].concat();
    let trailer_bytes = vec![0xc1, 1, 2, 3, 0, 0, 0, 0, 0, 0, 4];
    let extension_bytes = [&[0xc2, 7, 4][..], &digest, &[1, 5], &digest].concat();
    assert_eq!(bytes[12..], [frame_bytes, trailer_bytes, extension_bytes].concat());
    assert_eq!(format!("{:?}", Packet::from_record(&bytes).unwrap()), format!("{packet:?}"));
}
