//! A snapshot: the result of all entries up to one point of the log, which replaces them (paper, §7).
//!
//! It contains the state machine with its sessions, as bytes, and what the log needs to continue after it: index, term
//! and digest of the last included entry, and the members. Equal logs give equal bytes on every node. So if the leader
//! changes during a transfer, the new leader can continue it.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::kv::{Command, KvError, Outcome};
use crate::raft::log::Base;
use crate::raft::state_machine::Session;
use crate::raft::{Members, StateMachine};
use crate::rng::StableHasher;
use crate::types::{ClientId, LogIndex, Span, Term, Text};

/// The state of a node after it has applied all entries up to `index`.
#[derive(Clone, Debug)]
pub struct Snapshot {
    /// `lastIncludedIndex`.
    pub index: LogIndex,
    /// `lastIncludedTerm`.
    pub term: Term,
    /// The time of the last included entry, see [`Entry::time`](crate::raft::Entry::time).
    pub time: Span,
    /// The digest of all included entries.
    pub digest: u64,
    /// The members at `index`.
    pub members: Members,
    /// The state machine, see `StateMachine::encode`.
    pub data: Arc<[u8]>,
    checksum: u64,
}

impl Snapshot {
    /// A snapshot of the entries up to `base`.
    pub(crate) fn new(base: Base, members: Members, data: Arc<[u8]>) -> Self {
        let Base { index, term, time, digest } = base;
        let checksum = StableHasher::of(&data);
        Snapshot { index, term, time, digest, members, data, checksum }
    }

    /// The base of a log that continues after this snapshot.
    pub(crate) fn base(&self) -> Base {
        Base { index: self.index, term: self.term, time: self.time, digest: self.digest }
    }

    /// A hash of the data.
    pub(crate) fn checksum(&self) -> u64 {
        self.checksum
    }
}

impl PartialEq for Snapshot {
    fn eq(&self, other: &Self) -> bool {
        (self.base(), self.members, self.checksum) == (other.base(), other.members, other.checksum)
            && self.data == other.data
    }
}

impl Eq for Snapshot {}

impl Serialize for Snapshot {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        (self.base(), self.members, &self.data).serialize(to)
    }
}

impl<'de> Deserialize<'de> for Snapshot {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        Deserialize::deserialize(from).map(|(base, members, data)| Snapshot::new(base, members, data))
    }
}

impl Hash for Snapshot {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.base(), self.members, self.checksum).hash(state);
    }
}

impl StateMachine {
    /// Encodes the state machine. Numbers are little-endian; texts and lists begin with their length.
    pub(crate) fn encode(&self) -> Arc<[u8]> {
        let mut bytes = Writer(Vec::with_capacity(256));
        bytes.count(self.store.iter().len());
        for (key, value) in self.store.iter() {
            bytes.text(key);
            bytes.text(value);
        }
        bytes.count(self.sessions.len());
        for (client, session) in self.sessions.iter() {
            bytes.0.push(client.0);
            bytes.word(session.seq);
            bytes.word(session.at.0);
            bytes.reply(session.reply.as_ref());
        }
        bytes.0.into()
    }

    /// Decodes a state machine. None if the bytes are incomplete or invalid.
    pub(crate) fn decode(bytes: &[u8]) -> Option<StateMachine> {
        let mut bytes = Reader(bytes);
        let mut machine = StateMachine::default();
        for _ in 0..bytes.count()? {
            let key = bytes.text()?;
            let value = bytes.text()?;
            machine.store.apply(&Command::Put { key, value }).ok()?;
        }
        for _ in 0..bytes.count()? {
            let client = ClientId(bytes.byte()?);
            let seq = bytes.word()?;
            let at = Span(bytes.word()?);
            let reply = bytes.reply()?;
            machine.sessions.insert(client, Session { seq, reply, at });
        }
        bytes.0.is_empty().then_some(machine)
    }
}

/// The first byte of an encoded reply.
mod kind {
    pub(super) const EXPIRED: u8 = 0;
    pub(super) const OK: u8 = 1;
    pub(super) const VALUE: u8 = 2;
    pub(super) const KEY_EXISTS: u8 = 3;
    pub(super) const KEY_NOT_FOUND: u8 = 4;
}

struct Writer(Vec<u8>);

impl Writer {
    fn word(&mut self, word: u64) {
        self.0.extend(word.to_le_bytes());
    }

    fn count(&mut self, count: usize) {
        self.word(count as u64);
    }

    fn text(&mut self, text: &str) {
        self.count(text.len());
        self.0.extend(text.as_bytes());
    }

    fn reply(&mut self, reply: Option<&Outcome>) {
        let (kind, text) = match reply {
            None => (kind::EXPIRED, None),
            Some(Ok(None)) => (kind::OK, None),
            Some(Ok(Some(value))) => (kind::VALUE, Some(value)),
            Some(Err(KvError::KeyExists(key))) => (kind::KEY_EXISTS, Some(key)),
            Some(Err(KvError::KeyNotFound(key))) => (kind::KEY_NOT_FOUND, Some(key)),
        };
        self.0.push(kind);
        if let Some(text) = text {
            self.text(text);
        }
    }
}

struct Reader<'a>(&'a [u8]);

impl Reader<'_> {
    fn take(&mut self, count: usize) -> Option<&[u8]> {
        let (taken, rest) = self.0.split_at_checked(count)?;
        self.0 = rest;
        Some(taken)
    }

    fn byte(&mut self) -> Option<u8> {
        self.take(1).map(|byte| byte[0])
    }

    fn word(&mut self) -> Option<u64> {
        self.take(8)?.try_into().ok().map(u64::from_le_bytes)
    }

    fn count(&mut self) -> Option<usize> {
        // Each counted element has at least one byte, so a larger count is invalid. This bounds the work on bad data.
        usize::try_from(self.word()?).ok().filter(|count| *count <= self.0.len())
    }

    fn text(&mut self) -> Option<Text> {
        let count = self.count()?;
        std::str::from_utf8(self.take(count)?).ok().map(Text::from)
    }

    fn reply(&mut self) -> Option<Option<Outcome>> {
        Some(match self.byte()? {
            kind::EXPIRED => None,
            kind::OK => Some(Ok(None)),
            kind::VALUE => Some(Ok(Some(self.text()?))),
            kind::KEY_EXISTS => Some(Err(KvError::KeyExists(self.text()?))),
            kind::KEY_NOT_FOUND => Some(Err(KvError::KeyNotFound(self.text()?))),
            _ => return None,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kv::Request;

    fn machine() -> StateMachine {
        let mut machine = StateMachine::default();
        let commands = ["put a 1", "put a 2", "get a", "get b", "delete b", "put b ünï"];
        for (seq, command) in (1..).zip(commands) {
            let words: Vec<&str> = command.split(' ').collect();
            let command = Command::read(&words).expect("a command");
            let client = ClientId(u8::try_from(seq).expect("a few"));
            machine.apply_once(&Request::new(client, seq, command), Span(seq * 10), Span(45));
        }
        machine
    }

    #[test]
    fn a_decoded_state_machine_equals_the_original() {
        for machine in [StateMachine::default(), machine()] {
            assert_eq!(StateMachine::decode(&machine.encode()), Some(machine));
        }
        let replies =
            (1..=6).map(|client| machine().session(ClientId(client)).and_then(|session| session.reply.clone()));
        let kinds = [
            None,
            Some("key already exists: a"),
            Some("\"1\""),
            Some("key not found: b"),
            Some("key not found: b"),
            Some("OK"),
        ];
        let texts = replies.map(|reply| reply.map(|reply| crate::kv::outcome_text(&reply)));
        assert_eq!(
            texts.collect::<Vec<_>>(),
            kinds.map(|kind| kind.map(String::from)),
            "one reply of each kind, and an expired session"
        );
    }

    #[test]
    fn snapshots_are_equal_if_base_members_and_data_are() {
        let base = |index| Base { index: LogIndex(index), ..Base::default() };
        let of = |index, members, data: &[u8]| Snapshot::new(base(index), Members::first(members), data.into());
        let one = of(3, 3, b"abc");
        assert_eq!((&one, StableHasher::of(&one)), (&of(3, 3, b"abc"), StableHasher::of(&of(3, 3, b"abc"))));
        for other in [of(4, 3, b"abc"), of(3, 5, b"abc"), of(3, 3, b"abd"), of(3, 3, b"ab")] {
            assert_ne!(one, other);
            assert_ne!(StableHasher::of(&one), StableHasher::of(&other));
        }
        assert_ne!(one.checksum(), of(3, 3, b"abd").checksum());
        assert_eq!(one.checksum(), StableHasher::of(&one.data));
    }

    #[test]
    fn incomplete_or_invalid_bytes_are_refused() {
        let bytes = machine().encode();
        for cut in 0..bytes.len() {
            assert_eq!(StateMachine::decode(&bytes[..cut]), None, "the first {cut} bytes");
        }
        assert_eq!(StateMachine::decode(&[&bytes[..], &[0]].concat()), None, "one extra byte");
        assert_eq!(StateMachine::decode(&[0xff; 64]), None);
    }
}
