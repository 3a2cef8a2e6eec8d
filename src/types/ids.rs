//! IDs of nodes and clients, and sets of nodes.

use std::fmt;
use std::str::FromStr;

use serde::de::Error;
use serde::ser::SerializeSeq;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The maximum number of nodes in a cluster.
pub const MAX_NODES: u8 = 16;
/// The maximum number of clients.
pub(crate) const MAX_CLIENTS: u8 = 9;

/// The ID of a node, from 1. Its text is `n3`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[cfg_attr(test, derive(ts_rs::TS), ts(type = "string"))]
pub struct NodeId(pub u8);

impl NodeId {
    /// The index of this node in a list of all nodes, from 0.
    pub fn index(self) -> usize {
        usize::from(self.0) - 1
    }

    /// Whether any cluster can have a node with this ID. A message or a command may name one that none can have.
    pub fn is_possible(self) -> bool {
        (1..=MAX_NODES).contains(&self.0)
    }

    /// The IDs of the first `count` nodes, in order.
    pub fn all(count: u8) -> impl DoubleEndedIterator<Item = NodeId> + Clone {
        // An inclusive range needs more code.
        (0..count).map(|index| NodeId(index + 1))
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "n{}", self.0)
    }
}

/// The ID of a client, from 1. Its text is `c2`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[cfg_attr(test, derive(ts_rs::TS), ts(type = "string"))]
pub struct ClientId(pub u8);

impl ClientId {
    /// The index of this client in a list of all clients, from 0.
    pub fn index(self) -> usize {
        usize::from(self.0) - 1
    }
}

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "c{}", self.0)
    }
}

/// A sender or receiver of messages: a node or a client.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[cfg_attr(test, derive(ts_rs::TS), ts(type = "string"))]
#[non_exhaustive]
pub enum Process {
    /// A node.
    Node(NodeId),
    /// A client.
    Client(ClientId),
}

impl Process {
    /// None for a client.
    pub(crate) fn node(self) -> Option<NodeId> {
        if let Process::Node(id) = self { Some(id) } else { None }
    }
}

impl From<NodeId> for Process {
    fn from(id: NodeId) -> Self {
        Process::Node(id)
    }
}

impl From<ClientId> for Process {
    fn from(id: ClientId) -> Self {
        Process::Client(id)
    }
}

impl fmt::Display for Process {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Process::Node(id) => id.fmt(f),
            Process::Client(id) => id.fmt(f),
        }
    }
}

/// Reads a letter and a number from 1 to `max`, without leading zeros.
fn parse_id(text: &str, letter: char, max: u8) -> Option<u8> {
    let digits = text.strip_prefix(letter)?;
    if digits.starts_with('0') || !digits.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    digits.parse().ok().filter(|&n| (1..=max).contains(&n))
}

impl FromStr for NodeId {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        parse_id(text, 'n', MAX_NODES)
            .map(NodeId)
            .ok_or_else(|| format!("`{text}` is not a node: expected n1 to n{MAX_NODES}"))
    }
}

impl FromStr for ClientId {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        parse_id(text, 'c', MAX_CLIENTS)
            .map(ClientId)
            .ok_or_else(|| format!("`{text}` is not a client: expected c1 to c{MAX_CLIENTS}"))
    }
}

impl FromStr for Process {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let node = text.parse().map(Process::Node);
        node.or_else(|_: String| text.parse().map(Process::Client))
            .map_err(|_: String| format!("`{text}` is neither a node (n1) nor a client (c1)"))
    }
}

/// A set of nodes, as a bit mask. Iterates in order of the IDs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
#[cfg_attr(test, derive(ts_rs::TS), ts(type = "Array<NodeId>"))]
pub struct NodeSet(u32);

impl NodeSet {
    /// The empty set.
    pub const EMPTY: NodeSet = NodeSet(0);

    /// The first `count` nodes.
    pub fn first(count: u8) -> Self {
        NodeId::all(count).collect()
    }

    pub(crate) fn only(id: NodeId) -> Self {
        NodeSet::EMPTY.with(id)
    }

    pub(crate) fn nonempty(self) -> Option<Self> {
        (!self.is_empty()).then_some(self)
    }

    /// This set with `id` added.
    #[must_use]
    pub fn with(self, id: NodeId) -> Self {
        NodeSet(self.0 | (1 << id.0))
    }

    /// This set without `id`.
    #[must_use]
    pub fn without(self, id: NodeId) -> Self {
        NodeSet(self.0 & !(1 << id.0))
    }

    /// Adds `id`. Returns false if it was in the set already.
    pub fn insert(&mut self, id: NodeId) -> bool {
        let before = *self;
        *self = self.with(id);
        *self != before
    }

    /// Whether `id` is in the set.
    pub fn contains(self, id: NodeId) -> bool {
        self.0 & (1 << id.0) != 0
    }

    /// The nodes that are in both sets.
    #[must_use]
    pub fn and(self, other: NodeSet) -> Self {
        NodeSet(self.0 & other.0)
    }

    /// The nodes that are in at least one of the sets.
    #[must_use]
    pub fn or(self, other: NodeSet) -> Self {
        NodeSet(self.0 | other.0)
    }

    /// The nodes that are in this set but not in `other`.
    #[must_use]
    pub fn minus(self, other: NodeSet) -> Self {
        NodeSet(self.0 & !other.0)
    }

    /// The number of nodes.
    pub fn len(self) -> u32 {
        self.0.count_ones()
    }

    /// Whether the set has no nodes.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// The nodes, in order of their IDs.
    pub fn iter(self) -> impl Iterator<Item = NodeId> {
        let mut rest = self.0;
        std::iter::from_fn(move || {
            let id = u8::try_from(rest.trailing_zeros()).ok().filter(|&n| n < 32)?;
            rest &= rest - 1;
            Some(NodeId(id))
        })
    }
}

/// `n1 n2 n3`, or `none` for the empty set.
impl fmt::Display for NodeSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_empty() {
            return f.write_str("none");
        }
        self.iter().enumerate().try_for_each(|(i, id)| write!(f, "{}{id}", if i > 0 { " " } else { "" }))
    }
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(ids: I) -> Self {
        ids.into_iter().fold(NodeSet::EMPTY, NodeSet::with)
    }
}

impl Serialize for NodeSet {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        // Binary formats need the length first.
        let mut list = to.serialize_seq(Some(self.len() as usize))?;
        self.iter().try_for_each(|id| list.serialize_element(&id))?;
        list.end()
    }
}

impl<'de> Deserialize<'de> for NodeSet {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        Vec::<NodeId>::deserialize(from).map(NodeSet::from_iter)
    }
}

impl<'de> Deserialize<'de> for NodeId {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        String::deserialize(from)?.parse().map_err(D::Error::custom)
    }
}

/// Only the simulation is limited to `MAX_CLIENTS`.
impl<'de> Deserialize<'de> for ClientId {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let number = String::deserialize(from)?.strip_prefix('c').and_then(|number| number.parse().ok());
        number.map(ClientId).ok_or_else(|| D::Error::custom("expected a client such as c1"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_set_iterates_in_order_of_the_ids() {
        let set: NodeSet = [NodeId(3), NodeId(1), NodeId(16)].into_iter().collect();
        assert_eq!(set.iter().collect::<Vec<_>>(), [NodeId(1), NodeId(3), NodeId(16)]);
        assert_eq!((set.len(), set.contains(NodeId(2)), set.without(NodeId(1)).len()), (3, false, 2));
    }
}
