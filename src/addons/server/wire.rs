//! What one node sends to another. A change of a frame needs a new version of the wire format.
//!
//! A record holds a frame, a [`Trailer`] and an [`Extension`]. A node ignores whatever follows them, so new data can go
//! into a further part at the end without breaking a rolling upgrade.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize, Serializer};

use super::goals::Goal;
use super::identity::ClusterId;
use super::record;
use crate::raft::{InstallSnapshot, Message};
use crate::types::{LogIndex, Term};

/// The byte before a trailer, which is also its version.
const TRAILER_TAG: u8 = 0xc1;
/// The byte before an extension.
const EXTENSION_TAG: u8 = 0xc2;
/// The first bytes of a frame that carries part of a snapshot: the variant indexes of `Frame::Raft` and
/// `Message::InstallSnapshot`. These frames bypass the derived serde code, which produces the same encoding but handles
/// the data one byte at a time.
const PART_TAGS: [u8; 2] = [0, 4];

#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Frame {
    Raft(Message),
    /// To the leader of this term.
    Goal(Term, Goal),
    /// From the leader of this term: the receiver has acknowledged this entry, but seems to lack it.
    LogLost(Term, LogIndex),
    /// From the leader of this term: its log doesn't begin with this prefix of the receiver's.
    LogDiffers(Term, Prefix),
}

/// Identifies the content of a log, from its first entry up to `last`.
#[derive(Clone, Copy, PartialEq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Prefix {
    pub last: LogIndex,
    #[serde(with = "postcard::fixint::le")]
    pub digest: u64,
}

/// What the sender of a frame knows.
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Trailer {
    pub cluster_id: Option<ClusterId>,
    pub commit: LogIndex,
}

/// What the sender's log contains when the frame leaves, which can be later than when the core made it.
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Extension {
    pub term: Term,
    pub committed: Prefix,
    /// The prefix that the frame vouches for: the one before the entries of an AppendEntries, or the one that a reply
    /// acknowledges.
    pub matching: Option<Prefix>,
}

#[derive(Debug)]
pub(crate) struct Packet {
    pub frame: Frame,
    pub trailer: Trailer,
    pub extension: Extension,
}

impl Packet {
    /// Appends this packet to `bytes`, as one record.
    pub(crate) fn push_to(&self, bytes: &mut Vec<u8>) {
        match &self.frame {
            Frame::Raft(Message::InstallSnapshot(message)) => {
                let InstallSnapshot { term, round, base, members, total, offset, part } = &**message;
                self.push_as(&(PART_TAGS, term, round, base, members, total, offset, Bytes(part)), bytes);
            }
            frame => self.push_as(frame, bytes),
        }
    }

    /// Appends a record with `frame`, which must encode like `self.frame`, and the parts after it.
    fn push_as(&self, frame: &impl Serialize, bytes: &mut Vec<u8>) {
        record::push(bytes, 0, &(frame, TRAILER_TAG, self.trailer, EXTENSION_TAG, self.extension));
    }

    /// None if the record is damaged, lacks a part, or has an unknown frame.
    pub(crate) fn from_record(bytes: &[u8]) -> Option<Packet> {
        let (frame, rest) = take_frame(record::content(bytes, 0)?)?;
        let (trailer, rest) = take_part(TRAILER_TAG, rest)?;
        let (extension, _) = take_part(EXTENSION_TAG, rest)?;
        Some(Packet { frame, trailer, extension })
    }
}

/// The part with this tag at the beginning of `bytes`, and what follows it.
fn take_part<T: DeserializeOwned>(tag: u8, bytes: &[u8]) -> Option<(T, &[u8])> {
    postcard::take_from_bytes(bytes.strip_prefix(&[tag])?).ok()
}

/// The frame at the beginning of `content`, and what follows it.
fn take_frame(content: &[u8]) -> Option<(Frame, &[u8])> {
    let Some(fields) = content.strip_prefix(&PART_TAGS) else { return postcard::take_from_bytes(content).ok() };
    let ((term, round, base, members, total, offset), rest) = postcard::take_from_bytes(fields).ok()?;
    let (part, rest) = postcard::take_from_bytes::<&[u8]>(rest).ok()?;
    let message = InstallSnapshot { term, round, base, members, total, offset, part: part.into() };
    Some((Frame::Raft(Message::InstallSnapshot(Box::new(message))), rest))
}

/// Bytes that are written in one piece.
struct Bytes<'a>(&'a [u8]);

impl Serialize for Bytes<'_> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_bytes(self.0)
    }
}
