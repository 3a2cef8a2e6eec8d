//! Basic types for all layers: nodes and clients, virtual time, terms and log positions, and two collections.
//!
//! Each kind of value has its own type, so the compiler rejects a term where an index belongs. Each value is written
//! in exactly one way, such as `n3` or `150ms`, which `Step` also reads.

mod ids;
mod message_id;
pub(crate) mod persistent_vec;
mod renaming;
mod sorted_map;
mod spelling;
mod time;
mod time_text;
mod typed_value;

use std::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

pub(crate) use ids::MAX_CLIENTS;
pub use ids::{ClientId, MAX_NODES, NodeId, NodeSet, Process};
pub use message_id::MessageId;
pub(crate) use persistent_vec::PersistentVec;
pub use renaming::Renaming;
pub use sorted_map::SortedMap;
pub(crate) use spelling::{did_you_mean, excerpt, fold_name, suggest_setting, unknown_name};
pub use time::{Span, Spread, Time};
pub(crate) use time_text::TimeUnit;
pub(crate) use typed_value::{read_decimal, read_switch};

/// Immutable text for keys and values. Cloning it does not copy the text.
pub type Text = std::sync::Arc<str>;

/// A map with a key for each key or request of the clients. To insert into a sorted vector gets slow with so many, but
/// a tree would make the wasm packages larger, and a page has fewer. Both kinds have the same order and the same hash.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) type KeyMap<V, K = Text> = std::collections::BTreeMap<K, V>;
#[cfg(target_arch = "wasm32")]
pub(crate) type KeyMap<V, K = Text> = SortedMap<K, V>;

/// A term: Raft's logical clock (paper, §5.1). Each term has at most one leader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Term(pub u64);

impl Term {
    /// The term after this one.
    #[must_use]
    pub fn next(self) -> Term {
        Term(self.0 + 1)
    }
}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A position in a log, from 1. 0 is the position before the first entry.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct LogIndex(pub u64);

impl LogIndex {
    /// The position before the first entry.
    pub const ZERO: LogIndex = LogIndex(0);

    /// The next position.
    #[must_use]
    pub fn next(self) -> LogIndex {
        LogIndex(self.0 + 1)
    }

    /// The previous position. 0 stays 0.
    #[must_use]
    pub fn prev(self) -> LogIndex {
        LogIndex(self.0.saturating_sub(1))
    }
}

impl fmt::Display for LogIndex {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// Serializes types as their text.
macro_rules! serialize_as_text {
    ($($name:ty),*) => {$(
        impl Serialize for $name {
            fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
                to.collect_str(self)
            }
        }
    )*};
}
serialize_as_text!(NodeId, ClientId, Process, Spread, MessageId);

/// Serializes types as plain numbers.
macro_rules! serialize_as_number {
    ($($name:ty),*) => {$(
        impl Serialize for $name {
            fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
                to.serialize_u64(self.0)
            }
        }

        impl<'de> Deserialize<'de> for $name {
            fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
                u64::deserialize(from).map(Self)
            }
        }
    )*};
}
serialize_as_number!(Span, Time, Term, LogIndex);
