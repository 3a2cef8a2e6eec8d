//! What nodes say about themselves in JSON: in a greeting, in its refusal, and in `/v1/status`.
//!
//! Nodes ignore fields that they don't know. A new field must be optional for as long as a release without it is
//! supported in a rolling upgrade.

use std::net::SocketAddr;

use axum::http::HeaderMap;
use axum::http::header::UPGRADE;
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::addons::server::Identity;
use crate::addons::server::node::access::{Addresses, is_address};
use crate::types::{LogIndex, NodeId, NodeSet};

/// The version of the wire format.
pub(in crate::addons::server::node) const PROTOCOL: &str = "raft-playground/1";
/// The header that carries a [`Hello`].
const HELLO: &str = "raft-hello";

/// The greeting with which a node opens a connection to a peer.
#[derive(Serialize, Deserialize)]
pub(super) struct Hello {
    pub from: Identity,
    pub to: NodeId,
    pub addresses: Addresses,
    pub cluster_id: Option<String>,
    /// The caller's commit index, and the members as of that entry.
    pub committed: (LogIndex, NodeSet),
    /// A random name for the calling process.
    pub instance: String,
    /// Where that process listens, which `--listen` can make differ from its entry in `addresses`.
    pub listens: SocketAddr,
}

/// Why a request has no usable [`Hello`].
pub(super) enum BadGreeting {
    /// It asks for another wire format, is malformed, or lacks the caller's own address.
    Unknown,
    /// It comes from this node, which runs a release before 0.1.4. Those name the same wire format, but their frames
    /// lack the digests of the log.
    OldRelease(Identity),
}

/// The part of a greeting that shows whether it comes from a release before 0.1.4, which sends no `instance`.
#[derive(Deserialize)]
struct Sender {
    from: Identity,
    instance: Option<String>,
}

impl Hello {
    pub(super) fn from_headers(headers: &HeaderMap) -> Result<Hello, BadGreeting> {
        if headers.get(UPGRADE).is_none_or(|protocol| protocol != PROTOCOL) {
            return Err(BadGreeting::Unknown);
        }
        let json = headers.get(HELLO).ok_or(BadGreeting::Unknown)?.as_bytes();
        if let Ok(Sender { from, instance: None }) = serde_json::from_slice(json) {
            return Err(BadGreeting::OldRelease(from));
        }
        let hello: Hello = serde_json::from_slice(json).map_err(|_| BadGreeting::Unknown)?;
        let is_valid = hello.addresses.contains_key(&hello.from.node)
            && hello.addresses.values().all(|address| is_address(address));
        if is_valid { Ok(hello) } else { Err(BadGreeting::Unknown) }
    }

    pub(super) fn to_headers(&self) -> String {
        format!("connection: upgrade\r\nupgrade: {PROTOCOL}\r\n{HELLO}: {}\r\n", json!(self))
    }

    /// The address that the caller gives as its own.
    pub(super) fn address(&self) -> &str {
        &self.addresses[&self.from.node]
    }
}

/// Who has refused a greeting. The error response has this as its field `refused_by`.
#[derive(Serialize, Deserialize)]
pub(in crate::addons::server::node) struct Refuser {
    pub(super) identity: Identity,
}

/// The part of `/v1/status` that a node reads from another one.
#[derive(Deserialize)]
pub(super) struct PeerStatus {
    pub id: NodeId,
    pub cluster: String,
    pub cluster_id: Option<String>,
    pub instance: String,
    pub commit_index: LogIndex,
    /// The members as of `commit_index`.
    pub committed_members: NodeSet,
}
