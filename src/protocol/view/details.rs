//! What the hidden hooks of [`Protocol`](crate::protocol::Protocol) add to the view of a node.

use serde::Serialize;

use crate::quorum::majority;
use crate::types::NodeSet;

/// A slot with a request that an earlier slot of the same log has, too.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Retry {
    /// Its position in the log.
    pub slot: u64,
    /// The number of its epoch, since logs can differ in this slot.
    pub epoch: u64,
    /// The first slot with this request.
    pub first: u64,
    /// Whether the client's session keeps the store from executing the request here.
    pub is_skipped: bool,
}

/// A snapshot that is still arriving.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct SnapshotProgress {
    /// The last slot that it contains.
    pub slot: u64,
    /// How many of its bytes have arrived.
    pub received: u64,
    /// Its size in bytes.
    pub total: u64,
}

/// A group of voters, and how many of them must agree.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Quorum {
    /// The nodes whose answers count.
    pub voters: NodeSet,
    /// A majority, unless an injected bug lowers it.
    pub needed: u32,
}

impl Quorum {
    pub(crate) fn majority_of(voters: NodeSet) -> Quorum {
        Quorum { voters, needed: majority(voters.len()) }
    }

    pub(crate) fn is_met_by(self, supporters: NodeSet) -> bool {
        self.voters.and(supporters).len() >= self.needed
    }
}
