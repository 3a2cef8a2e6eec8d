//! Tracks which of a program's messages the checker has understood.
//!
//! A check that looks for a missing message, such as a vote or an acknowledgment, is sound only if that message could
//! not have been sent in a form that the checker doesn't recognize. Such checks consult this first.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::request::Kind;
use crate::types::excerpt;

/// Further types are dropped, so that a program can't fill the memory or the report with them.
const MAX_UNKNOWN_TYPES: usize = 16;

#[derive(Default)]
pub(crate) struct Recognition {
    /// The kinds of requests that have been recognized.
    pub(crate) requests: BTreeSet<Kind>,
    /// The kinds of requests for which a positive reply has been recognized.
    pub(crate) positive_replies: BTreeSet<Kind>,
    /// The types of messages that were not understood but may be part of Raft, each with the ID of its latest message.
    pub(crate) unknown: BTreeMap<String, u64>,
    /// The kinds of requests whose log or entries could not be read, each with the ID of the latest such request.
    pub(crate) unreadable: BTreeMap<Kind, u64>,
    /// The `type` of each RequestVote. If there are two, one of them is a pre-vote that was not recognized as such.
    pub(crate) vote_types: BTreeSet<String>,
    /// Whether a request has carried entries that could not be read, so that nothing is certain about any log.
    pub(crate) are_logs_unknown: bool,
    /// Whether a follower has accepted a heartbeat although it lacked the previous entry.
    pub(super) skips_heartbeat_check: bool,
}

impl Recognition {
    /// Whether every message that may be part of Raft has been understood.
    pub(crate) fn is_complete(&self) -> bool {
        self.unknown.is_empty()
    }

    pub(super) fn note_request_vote(&mut self, body: &Value) {
        self.vote_types.insert(excerpt(type_name(body)).into_owned());
    }

    pub(super) fn note_unknown(&mut self, id: u64, body: &Value) {
        let name = excerpt(type_name(body)).into_owned();
        if self.unknown.len() < MAX_UNKNOWN_TYPES || self.unknown.contains_key(&name) {
            self.unknown.insert(name, id);
        }
    }

    /// Whether the `type` of a reply extends that of an unknown request, as `ping_ok` extends `ping`.
    pub(super) fn is_reply_to_unknown(&self, body: &Value) -> bool {
        let name = type_name(body);
        let extends = |request: &str| !request.is_empty() && name.len() > request.len() && name.starts_with(request);
        self.unknown.keys().any(|unknown| extends(unknown))
    }
}

fn type_name(body: &Value) -> &str {
    body["type"].as_str().unwrap_or_default()
}
