//! What one node sends to another. A change of a frame needs a new version of the wire format.

use serde::{Deserialize, Serialize};

use super::goals::Goal;
use super::identity::ClusterId;
use super::record;
use crate::raft::Message;
use crate::types::{LogIndex, Term};

/// The byte before a trailer, which is also its version.
const TRAILER_TAG: u8 = 0xc1;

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
    /// Adds its record to `bytes`.
    pub(crate) fn push_to(&self, bytes: &mut Vec<u8>) {
        match self.trailer {
            Some(trailer) => record::push(bytes, 0, &(&self.frame, TRAILER_TAG, trailer)),
            None => record::push(bytes, 0, &self.frame),
        }
    }

    /// None if the record is damaged, or its frame is unknown.
    pub(crate) fn from_record(bytes: &[u8]) -> Option<Packet> {
        let (frame, rest) = postcard::take_from_bytes(record::content(bytes, 0)?).ok()?;
        let trailer = rest.strip_prefix(&[TRAILER_TAG]).and_then(|trailer| postcard::from_bytes(trailer).ok());
        Some(Packet { frame, trailer })
    }
}
