//! What one node sends to another. A change of a frame needs a new version of the wire format.

use serde::{Deserialize, Serialize, Serializer};

use super::goals::Goal;
use super::identity::ClusterId;
use super::record;
use crate::raft::{InstallSnapshot, Message};
use crate::types::{LogIndex, Term};

/// The byte before a trailer, which is also its version.
const TRAILER_TAG: u8 = 0xc1;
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
}

/// What the sender of a frame knows. It follows the frame, where earlier releases ignore it.
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Trailer {
    pub cluster_id: Option<ClusterId>,
    pub commit: LogIndex,
}

#[derive(Debug)]
pub(crate) struct Packet {
    pub frame: Frame,
    /// None from an earlier release.
    pub trailer: Option<Trailer>,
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

    /// Appends a record with `frame`, which must encode like `self.frame`, and the trailer.
    fn push_as(&self, frame: &impl Serialize, bytes: &mut Vec<u8>) {
        match self.trailer {
            Some(trailer) => record::push(bytes, 0, &(frame, TRAILER_TAG, trailer)),
            None => record::push(bytes, 0, frame),
        }
    }

    /// None if the record is damaged, or its frame is unknown.
    pub(crate) fn from_record(bytes: &[u8]) -> Option<Packet> {
        let (frame, rest) = take_frame(record::content(bytes, 0)?).ok()?;
        let trailer = rest.strip_prefix(&[TRAILER_TAG]).and_then(|trailer| postcard::from_bytes(trailer).ok());
        Some(Packet { frame, trailer })
    }
}

/// The frame at the beginning of `content`, and what follows it.
fn take_frame(content: &[u8]) -> postcard::Result<(Frame, &[u8])> {
    let Some(fields) = content.strip_prefix(&PART_TAGS) else { return postcard::take_from_bytes(content) };
    let ((term, round, base, members, total, offset), rest) = postcard::take_from_bytes(fields)?;
    let (part, rest) = postcard::take_from_bytes::<&[u8]>(rest)?;
    let message = InstallSnapshot { term, round, base, members, total, offset, part: part.into() };
    Ok((Frame::Raft(Message::InstallSnapshot(Box::new(message))), rest))
}

/// Bytes that are written in one piece.
struct Bytes<'a>(&'a [u8]);

impl Serialize for Bytes<'_> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_bytes(self.0)
    }
}
