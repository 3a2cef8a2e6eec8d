//! What nodes say about themselves in JSON: in a greeting, in its refusal, and in `/v1/status`.
//!
//! Releases ignore fields that they don't know. Those that 0.1.2 and 0.1.3 don't send are optional here.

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
    pub committed: Option<(LogIndex, NodeSet)>,
    /// A random name for the calling process.
    pub instance: Option<String>,
    /// Where that process listens, which `--listen` can make differ from its entry in `addresses`.
    pub listens: Option<SocketAddr>,
}

impl Hello {
    /// Returns `None` unless the request asks for this wire format, and its greeting is well-formed and includes the
    /// caller's own address.
    pub(super) fn from_headers(headers: &HeaderMap) -> Option<Hello> {
        if headers.get(UPGRADE)? != PROTOCOL {
            return None;
        }
        let hello: Hello = serde_json::from_slice(headers.get(HELLO)?.as_bytes()).ok()?;
        let is_valid = hello.addresses.contains_key(&hello.from.node)
            && hello.addresses.values().all(|address| is_address(address));
        is_valid.then_some(hello)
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
    pub(super) cluster_id: Option<String>,
}

/// The part of `/v1/status` that a node reads from another one.
#[derive(Deserialize)]
pub(super) struct PeerStatus {
    pub id: NodeId,
    pub cluster: String,
    pub cluster_id: Option<String>,
    pub pid: u32,
    pub instance: Option<String>,
    pub commit_index: LogIndex,
    committed_members: Option<NodeSet>,
    last_index: LogIndex,
    voters: NodeSet,
    learners: NodeSet,
}

impl PeerStatus {
    /// The members as of `commit_index`. Earlier releases report only the latest members, which are known to be
    /// committed if the whole log is.
    pub(super) fn committed_members(&self) -> Option<NodeSet> {
        let latest = self.voters.or(self.learners);
        self.committed_members.or((self.commit_index == self.last_index).then_some(latest))
    }
}
