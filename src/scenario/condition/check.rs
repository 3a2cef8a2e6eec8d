//! Checks conditions on the protocol-neutral [`View`] of a cluster.

use crate::kv::ShownKeys;
use crate::playground::Playground;
use crate::playground::view::{ClientCard, NodeCard, View, WINDOW};
use crate::protocol::view::{NodeView, Peer, Slot};
use crate::scenario::condition::formula::{Number, number_in};
use crate::scenario::condition::{Condition, Formula, NodeField};
use crate::scenario::former_texts::has_value;
use crate::types::{ClientId, NodeId, NodeSet};

/// What a plain condition finds in a cluster.
struct Seen {
    holds: bool,
    /// What is true, whether or not the condition holds.
    text: String,
    /// The value, if it is a number.
    number: Option<Number>,
}

impl Condition {
    /// Checks the condition now. The error says what is true instead.
    ///
    /// # Errors
    ///
    /// If it does not hold, or names a node or a client that does not exist.
    pub fn check(&self, cluster: &Playground) -> Result<(), String> {
        self.evaluate(cluster)?
    }

    /// Checks the condition now. The inner error says what is true instead.
    ///
    /// # Errors
    ///
    /// If the condition can never hold, because this cluster does not have the node, the client or the store.
    pub(in crate::scenario) fn evaluate(&self, cluster: &Playground) -> Result<Result<(), String>, String> {
        self.observe(cluster).map(|(holds, seen)| if holds { Ok(()) } else { Err(seen) })
    }

    /// Whether the condition holds, and what is true of the things that it names. Fails like [`Condition::evaluate`].
    pub(in crate::scenario) fn observe(&self, cluster: &Playground) -> Result<(bool, String), String> {
        let Formula { plain, is_negated, accepts, is_highest } = match self.formula(cluster) {
            Ok(formula) => formula,
            // No node has the role.
            Err(why) => return Ok((false, why)),
        };
        let seen = plain.look(cluster, is_highest)?;
        let order = || Some(seen.number.as_ref()?.cmp(&plain.number()?));
        let holds = accepts.map_or(seen.holds, |accepts| order().is_some_and(|order| accepts.contains(&order)));
        Ok((holds != is_negated, seen.text))
    }

    /// What the condition is about: itself without `not`, and with nodes in place of roles. A comparison stays as it is.
    pub(in crate::scenario) fn subject(&self, cluster: &Playground) -> Condition {
        let formula = self.formula(cluster).ok().filter(|formula| formula.accepts.is_none() && !formula.is_highest);
        formula.map_or_else(|| self.clone(), |formula| formula.plain)
    }

    fn formula(&self, cluster: &Playground) -> Result<Formula, String> {
        match self {
            Condition::ByRole(text) => Formula::read(text, cluster.brief_view(Some(1), ShownKeys::None).roles()),
            plain => Ok(plain.clone().into()),
        }
    }

    /// Checks a plain condition.
    fn look(&self, cluster: &Playground, is_highest: bool) -> Result<Seen, String> {
        let keys = match self {
            Condition::Kv(_, key, _) => ShownKeys::Only(key),
            Condition::SameKv => ShownKeys::All,
            _ => ShownKeys::None,
        };
        let from = if let Condition::Committed(slot) = self { (*slot).min(u64::MAX - WINDOW) } else { 1 };
        let view = cluster.brief_view(Some(from), keys);
        let result = |holds: bool, text: String| Ok(Seen { holds, text, number: None });
        let counted = |holds: bool, text: String, count: Option<u64>| {
            Ok(Seen { holds, text, number: count.map(|count| vec![count]) })
        };
        match self {
            Condition::ByRole(text) => Err(format!("`{text}` is not a plain condition")),
            Condition::Leader(None) => result(leaders(&view).next().is_some(), leader_text(&view)),
            Condition::Leader(Some(node)) => result(node_card(&view, *node)?.is_leader(), leader_text(&view)),
            Condition::NoLeader => result(leaders(&view).next().is_none(), leader_text(&view)),
            Condition::TwoLeaders => result(leaders(&view).count() >= 2, leader_text(&view)),
            Condition::Electable(node) => {
                node_card(&view, *node)?;
                let own = cluster.candidacies().into_iter().find(|each| each.node == *node);
                let reasons: Vec<&str> = own.iter().flat_map(|each| &each.reasons).map(|why| &*why.text).collect();
                result(own.as_ref().is_none_or(|own| own.wins), reasons.join(" "))
            }
            Condition::Node(node, field, expected) => {
                let highest = || view.nodes.iter().max_by_key(|card| field.number(&field.value(card)));
                let seen = field.value(is_highest.then(highest).flatten().map_or_else(|| node_card(&view, *node), Ok)?);
                if let (NodeField::Vote, Ok(vote)) = (field, expected.parse()) {
                    node_card(&view, vote)?;
                }
                let text = match (field, is_highest) {
                    (NodeField::Commit, true) => format!("the highest commitIndex is {seen}"),
                    (NodeField::Commit, false) => format!("the commitIndex of {node} is {seen}"),
                    (_, true) => format!("highest {} is {seen}", field.name()),
                    (_, false) => format!("{} {node} is {seen}", field.name()),
                };
                Ok(Seen { holds: seen == *expected, text, number: field.number(&seen) })
            }
            Condition::Log(node, expected) => {
                let seen = log(cluster, *node)?;
                let text = if seen.is_empty() { "empty".to_string() } else { seen.join(" ") };
                result(seen == *expected, format!("the log of {node} is {text}"))
            }
            Condition::Committed(slot) => {
                let seen = view.committed;
                // Multi-Paxos can choose a slot before an earlier one.
                let mut slots = view.nodes.iter().flat_map(|card| &card.node.slots);
                let after_gap = seen < *slot && slots.any(|own| own.index == *slot && own.committed);
                let text = match seen {
                    _ if after_gap => format!("entry {slot} is committed, but entry {} is not", seen + 1),
                    _ if view.nodes.iter().any(|card| card.node.committed > seen) => {
                        format!("entry {} is the first that is not committed", seen + 1)
                    }
                    0 => "no entry is committed".to_string(),
                    _ => format!("the last committed entry is {seen}"),
                };
                counted(seen >= *slot || after_gap, text, Some(seen))
            }
            Condition::Peer { next, leader, of, slot } => {
                let seen = peer(&view, *leader, *of)?.map(|peer| if *next { peer.next } else { peer.matched });
                counted(seen == Some(*slot), peer_text(*leader, *of, seen), seen)
            }
            Condition::State { leader, of, state } => {
                let seen = peer(&view, *leader, *of)?.map(|peer| peer.state);
                result(seen == Some(state), peer_text(*leader, *of, seen))
            }
            Condition::Members(node, expected) => {
                let seen = &node_card(&view, *node)?.node.quorums;
                expected.iter().flat_map(|side| side.iter()).try_for_each(|id| node_card(&view, id).map(drop))?;
                let is_same = seen.len() == expected.len() && expected.iter().all(|side| seen.contains(side));
                result(is_same, members_text(*node, seen))
            }
            Condition::Learners(node, expected) => {
                let seen = node_card(&view, *node)?.node.learners;
                expected.iter().try_for_each(|id| node_card(&view, id).map(drop))?;
                let text = if seen.is_empty() { "none".to_string() } else { seen.to_string() };
                result(seen == *expected, format!("the learners in the log of {node}: {text}"))
            }
            Condition::Joint(node, expected) => {
                let seen = &node_card(&view, *node)?.node.quorums;
                result((seen.len() > 1) == *expected, members_text(*node, seen))
            }
            Condition::Fact(node, name, expected) => {
                let facts = &node_card(&view, *node)?.node.facts;
                let seen = facts.iter().find(|fact| fact.name == name).map(|fact| &fact.value);
                let text = match seen {
                    Some(seen) => format!("it is {seen}"),
                    None => format!("{node} has no value `{name}`"),
                };
                let holds = seen.is_some_and(|seen| has_value(seen, expected));
                Ok(Seen { holds, text, number: seen.and_then(|seen| number_in(seen)) })
            }
            Condition::Kv(node, key, expected) => {
                let card = node_card(&view, *node)?;
                let store = card.node.store.as_ref().ok_or_else(|| format!("{} keeps no store", card.name))?;
                let seen = store.iter().find(|(known, _)| known.as_str() == &**key).map(|(_, value)| value.as_str());
                let text = match seen {
                    Some(value) => format!("{node} has {key} = {value}"),
                    None => format!("{node} has no key {key}"),
                };
                result(seen == expected.as_deref(), text)
            }
            Condition::SameKv => {
                let running: Vec<&NodeCard> =
                    view.nodes.iter().filter(|card| card.up && card.node.store.is_some()).collect();
                match running.iter().find(|card| card.node.store != running[0].node.store) {
                    None => result(true, "no two running nodes have different stores".to_string()),
                    Some(other) => {
                        result(false, format!("the stores of {} and {} are different", running[0].name, other.name))
                    }
                }
            }
            Condition::Up(node, expected) => {
                let seen = node_card(&view, *node)?.up;
                result(seen == *expected, format!("{node} {}", if seen { "runs" } else { "is down" }))
            }
            Condition::Answered(client, count) => {
                let seen = client_card(&view, *client)?.answered;
                counted(
                    seen >= *count,
                    format!("{client} has {seen} answer{}", if seen == 1 { "" } else { "s" }),
                    Some(seen),
                )
            }
            Condition::Waits(client, span) => {
                let request = client_card(&view, *client)?.running.as_ref();
                let waited = request.map(|request| view.now.since(request.since));
                let text = match waited {
                    Some(waited) if waited < *span => format!("{client} has waited for only {waited}"),
                    Some(waited) => format!("{client} has waited for {waited}"),
                    None => format!("{client} does not wait for an answer"),
                };
                counted(waited.is_some_and(|waited| waited >= *span), text, waited.map(|waited| waited.0))
            }
            Condition::Answer(client, expected) => {
                let seen = client_card(&view, *client)?.last.as_ref().map(|last| last.answer.as_str());
                let text = match seen {
                    Some(answer) => format!("it is {answer}"),
                    None => format!("{client} has no answer yet"),
                };
                result(seen == Some(expected), text)
            }
            Condition::Violation(expected) => {
                let text = match &view.broken[..] {
                    [] => "no guarantee is broken".to_string(),
                    [one] => format!("{one} is broken"),
                    several => format!("{} are broken", several.join(", ")),
                };
                let is_broken = |name: &String| view.broken.contains(&name.as_str());
                result(expected.as_ref().map_or(view.broken.is_empty(), is_broken), text)
            }
        }
    }
}

impl NodeField {
    fn value(self, card: &NodeCard) -> String {
        let NodeView { role, epoch, vote, first_slot, last_slot, snapshot, committed, applied, .. } = &card.node;
        match self {
            NodeField::Role if !card.up => "down".to_string(),
            NodeField::Role => (*role).to_string(),
            NodeField::Term => epoch.as_ref().map_or("none".to_string(), |epoch| epoch.text.clone()),
            NodeField::Vote => vote.map_or("none".to_string(), |vote| vote.to_string()),
            NodeField::First => first_slot.to_string(),
            NodeField::Last => last_slot.to_string(),
            NodeField::Snapshot => snapshot.as_ref().map_or("none".to_string(), |snapshot| snapshot.slot.to_string()),
            NodeField::Commit => committed.to_string(),
            NodeField::Applied => applied.to_string(),
        }
    }
}

fn leaders(view: &View) -> impl Iterator<Item = &NodeCard> {
    view.nodes.iter().filter(|card| card.is_leader())
}

fn leader_text(view: &View) -> String {
    let names: Vec<&str> = leaders(view).map(|card| card.name.as_str()).collect();
    match names[..] {
        [] => "no node leads".to_string(),
        [one] => format!("{one} leads"),
        _ => format!("{} lead", names.join(" and ")),
    }
}

/// The view of a node. The error says which nodes exist.
pub(in crate::scenario) fn node_card(view: &View, node: NodeId) -> Result<&NodeCard, String> {
    let count = view.nodes.len();
    view.nodes.iter().find(|card| card.id == node).ok_or_else(|| format!("there is no {node}: expected n1 to n{count}"))
}

/// The view of a client. The error says which clients exist.
pub(in crate::scenario) fn client_card(view: &View, client: ClientId) -> Result<&ClientCard, String> {
    let count = view.clients.len();
    let card = view.clients.iter().find(|card| card.id == client);
    card.ok_or_else(|| format!("there is no {client}: expected c1 to c{count}"))
}

/// The epochs of all slots of a node. A view has only a window of the log, so this needs several views.
fn log(cluster: &Playground, node: NodeId) -> Result<Vec<String>, String> {
    let mut epochs = Vec::new();
    for from in (1..).step_by(usize::try_from(WINDOW).unwrap_or(1)) {
        let view = cluster.brief_view(Some(from), ShownKeys::None);
        let node = &node_card(&view, node)?.node;
        epochs.extend(node.slots.iter().map(|Slot { epoch, .. }| epoch.text.clone()));
        if from + WINDOW > node.last_slot {
            break;
        }
    }
    Ok(epochs)
}

/// What a leader knows about another node.
fn peer(view: &View, leader: NodeId, of: NodeId) -> Result<Option<&Peer>, String> {
    node_card(view, of)?;
    Ok(node_card(view, leader)?.node.peers.iter().find(|peer| peer.node == of))
}

fn peer_text(leader: NodeId, of: NodeId, seen: Option<impl std::fmt::Display>) -> String {
    seen.map_or_else(|| format!("{leader} does not replicate to {of}"), |seen| format!("it is {seen}"))
}

/// The voters, in the syntax of the condition: `n1 n2 | n1 n2 n3`, the old configuration first.
fn members_text(node: NodeId, seen: &[NodeSet]) -> String {
    let sides: Vec<String> = seen.iter().rev().map(NodeSet::to_string).collect();
    let sides = if sides.is_empty() { "none".to_string() } else { sides.join(" | ") };
    format!("the voters in the log of {node}: {sides}")
}
