//! An entry of the log: a client's command, or a membership change.

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::kv::Request;
use crate::raft::Members;
use crate::rng::StableHasher;
use crate::types::{Span, Term};

/// One entry of a log.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Entry {
    /// The term of the leader that created the entry.
    pub term: Term,
    /// The cluster's clock when the entry was created: how long leaders have led in total. Never decreases along the
    /// log. All nodes expire client sessions by this time, so they all do so at the same entry (dissertation, §6.3).
    pub time: Span,
    /// The command or the members.
    pub content: Content,
}

/// What an entry contains.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Content {
    /// A command for the state machine.
    Command {
        /// The command, with the client that sent it.
        request: Arc<Request>,
        /// The timeout of the client's session, if there is one. Then a command is executed only once, even if it is in
        /// the log twice (dissertation, §6.3). It is part of the entry so that all nodes use the same timeout.
        session: Option<Span>,
    },
    /// The members from this entry on (§6).
    Members(Members),
}

impl Content {
    /// The size of an entry with this content in a message, in bytes.
    pub(super) fn bytes(&self) -> u64 {
        const TERM_AND_TIME_BYTES: u64 = 16;
        let content_bytes = match self {
            Content::Command { request, .. } => request.bytes(),
            Content::Members(_) => Entry::MEMBERS_BYTES,
        };
        TERM_AND_TIME_BYTES + content_bytes
    }
}

impl Entry {
    /// The size of [`Members`] in a message: four sets of nodes.
    pub(super) const MEMBERS_BYTES: u64 = 16;

    /// An entry with a command.
    pub(crate) fn command(term: Term, request: Arc<Request>, session: Option<Span>, time: Span) -> Self {
        Entry { term, time, content: Content::Command { request, session } }
    }

    /// An entry with a command, without a session and at time zero.
    pub(crate) fn plain(term: Term, request: Arc<Request>) -> Self {
        Entry::command(term, request, None, Span::ZERO)
    }

    /// The client's request, unless this is a membership change.
    pub(crate) fn request(&self) -> Option<&Arc<Request>> {
        match &self.content {
            Content::Command { request, .. } => Some(request),
            Content::Members(_) => None,
        }
    }

    /// The new members, if this is a membership change.
    pub(crate) fn members(&self) -> Option<&Members> {
        match &self.content {
            Content::Members(members) => Some(members),
            Content::Command { .. } => None,
        }
    }

    /// The content in a few words: `put a val_7`, `members n1 n2 n3`.
    pub(crate) fn text(&self) -> String {
        match &self.content {
            Content::Command { request, .. } => request.command.to_string(),
            Content::Members(members) => format!("members {members}"),
        }
    }

    /// The size of the entry in a message, in bytes.
    pub(crate) fn bytes(&self) -> u64 {
        self.content.bytes()
    }

    /// A hash of the whole entry.
    pub(crate) fn digest(&self) -> u64 {
        let mut hasher = StableHasher::default();
        self.fold_into(&mut hasher);
        hasher.finish()
    }

    /// The digest of a log that ends with this entry, given the digest of the entries before it. Real nodes store and
    /// compare these digests, so they must be the same in every release.
    pub(crate) fn digest_after(&self, previous: u64) -> u64 {
        let mut hasher = StableHasher::default();
        hasher.fold(previous);
        self.fold_into(&mut hasher);
        hasher.finish()
    }

    /// Adds the whole entry to a hash.
    pub(super) fn fold_into(&self, hasher: &mut StableHasher) {
        hasher.fold(self.term.0);
        hasher.fold(self.time.0);
        match &self.content {
            Content::Command { request, session } => {
                hasher.fold(request.digest());
                // Adding 1 distinguishes a timeout of zero from no session.
                hasher.fold(session.map_or(0, |timeout| timeout.0 + 1));
            }
            Content::Members(members) => members.hash(hasher),
        }
    }
}
