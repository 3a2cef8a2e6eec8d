//! An eventually consistent store: each server answers at once, and the last writer wins.
//!
//! A server never waits for another one, so clients get answers even if the network is split into single servers. The
//! price is that two servers can give different answers at the same time. Every write has a timestamp: a counter and
//! the number of the server. The servers tell each other what they have, and for each key, the write with the highest
//! timestamp wins. When they have heard everything, all copies are equal. Such a store is a CRDT (Shapiro et al.,
//! 2011).
//!
//! A server that crashes keeps its data on disk. A put always overwrites, whatever the setting `overwrite` says: no
//! server can know that a key is absent everywhere.

use std::sync::Arc;

use crate::kv::{Command, KvError, Outcome, Request};
use crate::node::{Context, Member, Node};
use crate::protocol::view::{MessageView, MessageWord, Shape, phrase};
use crate::protocol::{Claims, ClusterState, Mechanism, Protocol, Sentence, StatedRule, Topic, claim, reason};
use crate::types::{NodeId, NodeSet, SortedMap, Text};

/// How often a server tells the others what it has, in milliseconds.
const PERIOD: u64 = 100;
/// "Why?" names so many of the writes that a server lacks, and counts the others.
const MAX_NAMED_WRITES: usize = 2;

/// The last write of a key: its timestamp, and the value. None if the write was a `delete`.
type Write = ((u64, NodeId), Option<Text>);
/// The last write of each key.
type Writes = SortedMap<Text, Write>;

/// A server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Eventual {
    writes: Writes,
}

impl Eventual {
    fn value(&self, key: &Text) -> Option<Text> {
        self.writes.get(key).and_then(|(_, value)| value.clone())
    }

    /// Keeps this write if it is the last one of its key. Returns whether anything has changed.
    fn merge(&mut self, key: &Text, write: &Write) -> bool {
        let (timestamp, _) = write;
        let is_last = self.writes.get(key).is_none_or(|(known, _)| known < timestamp);
        if is_last {
            self.writes.insert(key.clone(), write.clone());
        }
        is_last
    }

    fn write(&mut self, key: &Text, value: Option<Text>, context: &mut Context<Self>) {
        let highest = self.writes.iter().map(|(_, ((count, _), _))| *count).max().unwrap_or(0);
        self.merge(key, &((highest + 1, context.id()), value));
        context.save(self.writes.clone());
        context.send_to_all(self.writes.clone());
    }
}

fn command_of(key: &str, value: Option<&Text>) -> Command {
    match value {
        Some(value) => Command::Put { key: key.into(), value: value.clone() },
        None => Command::Delete { key: key.into() },
    }
}

/// Says which writes a server lacks: those that are the last of their key in the whole cluster.
fn explain_missing_writes(state: &ClusterState<'_, Member<Eventual>>, node: NodeId, out: &mut Claims) {
    // A server that is down still has what is on its disk.
    let writes_of =
        |id: NodeId| state.nodes[id.index()].as_ref().map_or(&state.disks[id.index()].0, |server| &server.node.writes);
    let all = NodeId::all(Member::<Eventual>::node_count(state.config));
    let own = writes_of(node);
    let mut merged = Eventual { writes: own.clone() };
    for (key, write) in all.clone().flat_map(|id| writes_of(id).iter()) {
        merged.merge(key, write);
    }

    let missing: Vec<_> = merged.writes.iter().filter(|(key, write)| own.get(key) != Some(write)).collect();
    for (count, (key, write)) in (1..=MAX_NAMED_WRITES).zip(&missing) {
        let holders: NodeSet = all.clone().filter(|id| writes_of(*id).get(key) == Some(write)).collect();
        let more = if count == MAX_NAMED_WRITES { missing.len() - count } else { 0 };
        let others = match more {
            0 => String::new(),
            1 => ", and the last write of 1 other key".to_string(),
            _ => format!(", and the last writes of {more} other keys"),
        };
        let claim = claim!(
            "write-missing"(node, command = command_of(key, write.1.as_ref()), holders, more = more as u64),
            "{node} lacks `{command}`, which {holders} {}{}.",
            holders.verb("has", "have"),
            others
        );
        out.add("", claim);
    }
}

/// Why a write wins over one with a lower timestamp.
fn why_it_wins(key: &str, ((counter, node), value): &Write, rival: &Command, rival_counter: u64) -> Sentence {
    let command = command_of(key, value.as_ref());
    let advantage = match *counter == rival_counter {
        true => "the same counter and the higher server number".to_string(),
        false => format!("the higher counter, {counter} against {rival_counter}"),
    };
    claim!(
        "write-wins"(command, node = *node, counter = *counter, rival = *rival, rival_counter),
        "`{command}`, sent to {node}, wins over `{rival}`: it has {}.",
        advantage
    )
}

impl Node for Eventual {
    const NAME: &'static str = "eventual";
    const TITLE: &'static str = "Eventually consistent store";
    const SENTENCE: &'static str = "Each server answers at once, and the copies become equal later.";
    const ROLES: [&'static str; 2] = ["leader", "replica"];
    const MESSAGES: &'static [MessageWord] =
        &[MessageWord { name: "Writes", shape: Shape::Square, reply: false, sentence: "The last write of each key." }];
    const WHY_NOT_LINEARIZABLE: Option<&'static str> = Some(phrase::OWN_COPIES.text);

    type Message = Writes;
    type Disk = Writes;

    fn show_message(writes: &Writes, view: &mut MessageView) {
        (view.shape, view.label) = match writes.iter().collect::<Vec<_>>()[..] {
            [] => (Shape::Dot, String::new()),
            [(key, (_, Some(value)))] => (Shape::Square, format!("put {key} {value}")),
            [(key, _)] => (Shape::Square, format!("delete {key}")),
            _ => (Shape::Square, phrase::KEYS.write(&[&writes.len()])),
        };
    }

    fn start(disk: &Writes, context: &mut Context<Self>) -> Self {
        context.set_heartbeat(PERIOD);
        Eventual { writes: disk.clone() }
    }

    fn timeout(&mut self, context: &mut Context<Self>) {
        context.explain_detail(|| reason!("writes-sent"(), "sends the others its last write of each key"));
        context.send_to_all(self.writes.clone());
        context.set_heartbeat(PERIOD);
    }

    fn deliver(&mut self, _: NodeId, writes: Writes, context: &mut Context<Self>) {
        let mut newer = Vec::new();
        for (key, write) in writes.iter() {
            if self.merge(key, write) {
                newer.push((key, write));
            }
        }
        let Some((key, (_, value))) = newer.first() else {
            return context.explain_detail(|| {
                reason!("no-newer-write"(), "ignores it: none of these writes is newer than its own")
            });
        };
        context.save(self.writes.clone());
        context.explain(|| {
            let more = newer.len() as u64 - 1;
            let others = match more {
                0 => String::new(),
                1 => " and 1 more write".to_string(),
                _ => format!(" and {more} more writes"),
            };
            reason!(
                "writes-merged"(command = command_of(key, value.as_ref()), more),
                "takes over `{command}`{}",
                others
            )
        });
    }

    fn request(&mut self, request: Arc<Request>, context: &mut Context<Self>) {
        let outcome: Outcome = match &request.command {
            Command::Noop => Ok(None),
            Command::Get { key } => self.value(key).map(Some).ok_or_else(|| KvError::KeyNotFound(key.clone())),
            Command::Put { key, value } => {
                self.write(key, Some(value.clone()), context);
                Ok(None)
            }
            Command::Delete { key } if self.value(key).is_none() => Err(KvError::KeyNotFound(key.clone())),
            Command::Delete { key } => {
                self.write(key, None, context);
                Ok(None)
            }
        };
        context.answer(&request, outcome);
    }

    fn store(&self) -> Option<Vec<(String, String)>> {
        let value = |(key, (_, value)): (&Text, &Write)| Some((key.to_string(), value.as_ref()?.to_string()));
        Some(self.writes.iter().filter_map(value).collect())
    }

    /// `2.1` is the counter 2 on n1. There are at most nine servers, so these compare like decimal numbers.
    fn timestamps(&self) -> Vec<(String, String)> {
        let present = self.writes.iter().filter(|(_, (_, value))| value.is_some());
        present.map(|(key, ((counter, node), _))| (key.to_string(), format!("{counter}.{}", node.0))).collect()
    }

    fn can_serve(_: NodeId, _: usize, _: usize) -> bool {
        true
    }

    fn rule_for(mechanism: Mechanism) -> Option<StatedRule> {
        let text = match mechanism {
            Mechanism::Election => "This protocol needs no leader, because each server answers from its own copy.",
            Mechanism::OwnCopies => {
                "Each server answers from its own copy, and when copies meet, the highest timestamp wins."
            }
            _ => return None,
        };
        Some(StatedRule::new("", text))
    }

    fn own_claims(state: &ClusterState<'_, Member<Self>>, topic: Topic<'_>) -> Claims {
        let mut claims = Claims::default();
        if let Topic::MissingWrites(node) = topic {
            explain_missing_writes(state, node, &mut claims);
        }
        if let Topic::LastWrite { node, key, rival } = topic
            && let Some(server) = &state.nodes[node.index()]
            && let Some(write @ (timestamp, _)) = server.node.writes.get(&key.into())
        {
            claims.timestamp = Some(*timestamp);
            if let Some((rival, (rival_counter, _))) = rival.filter(|(_, other)| other < timestamp) {
                claims.add("", why_it_wins(key, write, rival, rival_counter));
            }
        }
        claims
    }
}
