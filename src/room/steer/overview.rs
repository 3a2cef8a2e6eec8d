//! What `steer` reads of the master's overview; www/room/protocol.d.ts describes the fields.

use serde::Deserialize;

use crate::room::requests::ClientSummary;

#[derive(Default, Deserialize)]
pub(super) struct Overview {
    pub definitions: Vec<Definition>,
    pub shipped: Vec<Shipped>,
    pub rooms: Vec<Room>,
    pub warnings: Vec<String>,
}

#[derive(Deserialize)]
pub(super) struct Definition {
    pub name: String,
    pub kind: String,
    pub state: String,
    pub revisions: Vec<Revision>,
}

#[derive(Deserialize)]
pub(super) struct Revision {
    pub revision: u64,
    pub id: String,
    pub title: String,
}

#[derive(Deserialize)]
pub(super) struct Shipped {
    pub name: String,
    pub kind: String,
    pub title: String,
}

#[derive(Deserialize)]
pub(super) struct Room {
    pub code: String,
    pub name: String,
    pub state: String,
    pub definition: Option<Source>,
    pub joined: u64,
    pub place: String,
    pub sentence: Option<String>,
    pub failure: Option<String>,
    /// What the protocol calls an epoch.
    pub epoch: Option<String>,
    pub now: u64,
    pub nodes: Vec<Node>,
    pub steps: Vec<Step>,
    pub clients: Vec<ClientSummary>,
}

impl Room {
    /// Whether both are the same room at the same point of its run.
    pub(super) fn has_run_of(&self, other: &Room) -> bool {
        let [own, other] = [self, other].map(|Room { code, place, sentence, now, steps, clients, .. }| {
            (code, place, sentence, now, steps, clients)
        });
        own == other
    }
}

#[derive(Deserialize)]
pub(super) struct Source {
    pub name: String,
    pub revision: Option<u64>,
    pub id: String,
}

#[derive(Deserialize)]
pub(super) struct Node {
    pub id: String,
    pub role: String,
    pub epoch: Option<u64>,
    pub last: u64,
    pub committed: u64,
}

#[derive(PartialEq, Deserialize)]
pub(super) struct Step {
    pub number: u64,
    pub text: String,
}
