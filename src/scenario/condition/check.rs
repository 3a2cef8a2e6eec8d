//! Checks conditions on the protocol-neutral [`View`] of a cluster.

use crate::kv::ShownKeys;
use crate::playground::Playground;
use crate::playground::view::{ClientCard, NodeCard, View, WINDOW};
use crate::protocol::storable;
use crate::protocol::view::{NodeView, Peer, Slot};
use crate::scenario::condition::formula::{Number, number_in};
use crate::scenario::condition::{Condition, Formula, NodeField};
use crate::scenario::former_texts::has_value;
use crate::types::{ClientId, NodeId, NodeSet, Span};

/// What a plain condition finds in a cluster.
struct Seen {
    holds: bool,
    /// What is true, whether or not the condition holds.
    text: String,
    /// The value, if it is a number.
    number: Option<Number>,
}

impl Seen {
    fn new(holds: bool, text: String) -> Seen {
        Seen { holds, text, number: None }
    }

    fn with_count(self, count: Option<u64>) -> Seen {
        Seen { number: count.map(|count| vec![count]), ..self }
    }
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
        match self.formula(cluster) {
            Ok(formula) => formula.observe(cluster),
            // No node has the role.
            Err(why) => Ok((false, why)),
        }
    }

    /// What the condition is about: itself without `not`, and with nodes in place of roles. A comparison stays as it
    /// is.
    pub(in crate::scenario) fn subject(&self, cluster: &Playground) -> Condition {
        let formula = self.formula(cluster).ok().filter(|formula| formula.accepts.is_none() && !formula.is_highest);
        formula.map_or_else(|| self.clone(), |formula| formula.plain)
    }

    /// If the condition is about a field of a node: that node, the field and its value. For `highest`, it is the node
    /// in which the field is highest.
    pub(in crate::scenario) fn observe_field(&self, cluster: &Playground) -> Option<(NodeId, NodeField, String)> {
        let Formula { plain: Condition::Node(node, field, _), is_highest, .. } = self.formula(cluster).ok()? else {
            return None;
        };
        let view = self.view_for(cluster);
        let card = if is_highest { highest_node(&view, field) } else { view.nodes.get(node.index()) }?;
        Some((card.id, field, field.value(card)))
    }

    fn formula(&self, cluster: &Playground) -> Result<Formula, String> {
        match self {
            Condition::ByRole(text) => Formula::read(text, cluster.brief_view(Some(1), ShownKeys::None).roles()),
            plain => Ok(plain.clone().into()),
        }
    }

    /// The least view in which a plain condition can be checked. Stores and logs can be large.
    fn view_for(&self, cluster: &Playground) -> View {
        let keys = match self {
            Condition::Kv(_, key, _) => ShownKeys::Only(key),
            Condition::SameKv => ShownKeys::All,
            _ => ShownKeys::None,
        };
        let from = if let Condition::Committed(slot) = self { (*slot).min(u64::MAX - WINDOW) } else { 1 };
        cluster.brief_view(Some(from), keys)
    }
}

impl Formula {
    /// See [`Condition::observe`].
    pub(in crate::scenario) fn observe(self, cluster: &Playground) -> Result<(bool, String), String> {
        let seen = check_plain(&self, cluster)?;
        let Formula { plain, is_negated, accepts, .. } = self;
        let holds = match accepts {
            None => seen.holds,
            Some(accepts) => match seen.number.zip(plain.number()) {
                Some((actual, written)) => accepts.contains(&actual.cmp(&written)),
                // There is nothing to compare, such as the matchIndex in a node that does not lead.
                None => false,
            },
        };
        Ok((holds != is_negated, seen.text))
    }
}

/// Checks the plain condition of a formula, without its `not` and its comparison.
fn check_plain(formula: &Formula, cluster: &Playground) -> Result<Seen, String> {
    let view = &formula.plain.view_for(cluster);
    let about_leaders = |holds| Ok(Seen::new(holds, leader_text(view)));
    match &formula.plain {
        Condition::ByRole(text) => Err(format!("`{text}` is not a plain condition")),
        Condition::Leader(None) => about_leaders(leaders(view).next().is_some()),
        Condition::Leader(Some(node)) => about_leaders(node_card(view, *node)?.is_leader()),
        Condition::NoLeader => about_leaders(leaders(view).next().is_none()),
        Condition::TwoLeaders => about_leaders(leaders(view).count() >= 2),
        Condition::Electable(node) => node_card(view, *node).map(|_| check_electable(cluster, *node)),
        Condition::Node(node, field, expected) if formula.is_highest => check_highest(view, *node, *field, expected),
        Condition::Node(node, field, expected) => check_field(view, *node, *field, expected),
        Condition::Log(node, expected) => check_log(cluster, *node, expected),
        Condition::Committed(slot) => Ok(check_committed(view, *slot)),
        Condition::Peer { next, leader, of, slot } => {
            let seen = peer(view, *leader, *of)?.map(|peer| if *next { peer.next } else { peer.matched });
            Ok(Seen::new(seen == Some(*slot), peer_text(*leader, *of, seen)).with_count(seen))
        }
        Condition::State { leader, of, state } => {
            let seen = peer(view, *leader, *of)?.map(|peer| peer.state);
            Ok(Seen::new(seen == Some(state), peer_text(*leader, *of, seen)))
        }
        Condition::Members(node, expected) => check_members(view, *node, expected),
        Condition::Learners(node, expected) => check_learners(view, *node, *expected),
        Condition::Joint(node, expected) => {
            let seen = &node_card(view, *node)?.node.quorums;
            Ok(Seen::new((seen.len() > 1) == *expected, members_text(*node, seen)))
        }
        Condition::Fact(node, name, expected) => check_fact(view, *node, name, expected),
        Condition::Kv(node, key, expected) => check_key(view, *node, key, expected.as_deref()),
        Condition::SameKv => Ok(check_same_stores(view)),
        Condition::Up(node, expected) => {
            let seen = node_card(view, *node)?.up;
            Ok(Seen::new(seen == *expected, format!("{node} {}", if seen { "runs" } else { "is down" })))
        }
        Condition::Answered(client, count) => check_answered(view, *client, *count),
        Condition::Waits(client, span) => check_waits(view, *client, *span),
        Condition::Answer(client, expected) => check_last_answer(view, *client, expected),
        Condition::Violation(expected) => Ok(check_violation(view, expected.as_deref())),
    }
}

fn check_electable(cluster: &Playground, node: NodeId) -> Seen {
    let own = cluster.candidacies().into_iter().find(|each| each.node == node);
    let reasons: Vec<&str> = own.iter().flat_map(|each| &each.reasons).map(|why| &*why.text).collect();
    Seen::new(own.as_ref().is_none_or(|own| own.wins), reasons.join(" "))
}

fn check_field(view: &View, node: NodeId, field: NodeField, expected: &str) -> Result<Seen, String> {
    let subject = match field {
        NodeField::Commit => format!("{node}'s commitIndex"),
        _ => format!("{} {node}", field.name()),
    };
    compare_field(view, node_card(view, node)?, field, expected, &subject)
}

/// Checks the field of the node in which it is highest.
fn check_highest(view: &View, node: NodeId, field: NodeField, expected: &str) -> Result<Seen, String> {
    let subject = match field {
        NodeField::Commit => "the highest commitIndex".to_string(),
        _ => format!("highest {}", field.name()),
    };
    let highest = highest_node(view, field);
    compare_field(view, highest.map_or_else(|| node_card(view, node), Ok)?, field, expected, &subject)
}

fn highest_node(view: &View, field: NodeField) -> Option<&NodeCard> {
    view.nodes.iter().max_by_key(|card| field.number(&field.value(card)))
}

fn compare_field(
    view: &View,
    card: &NodeCard,
    field: NodeField,
    expected: &str,
    subject: &str,
) -> Result<Seen, String> {
    // A vote for a node that does not exist is an error in the script, and not just a condition that does not hold.
    if field == NodeField::Vote
        && let Ok(vote) = expected.parse()
    {
        node_card(view, vote)?;
    }
    let seen = field.value(card);
    Ok(Seen { holds: seen == expected, text: format!("{subject} is {seen}"), number: field.number(&seen) })
}

fn check_log(cluster: &Playground, node: NodeId, expected: &[String]) -> Result<Seen, String> {
    let seen = log(cluster, node)?;
    let terms = if seen.is_empty() { "empty".to_string() } else { seen.join(" ") };
    Ok(Seen::new(seen == expected, storable!("{node}'s log is {terms}")))
}

fn check_committed(view: &View, slot: u64) -> Seen {
    let seen = view.committed;
    // Multi-Paxos can choose a slot before an earlier one.
    let mut slots = view.nodes.iter().flat_map(|card| &card.node.slots);
    let after_gap = seen < slot && slots.any(|own| own.index == slot && own.committed);
    let text = if after_gap {
        format!("entry {slot} is committed, but entry {} is not", seen + 1)
    } else if view.nodes.iter().any(|card| card.node.committed > seen) {
        format!("entry {} is the first that is not committed", seen + 1)
    } else if seen == 0 {
        "no entry is committed".to_string()
    } else {
        format!("the last committed entry is {seen}")
    };
    Seen::new(seen >= slot || after_gap, text).with_count(Some(seen))
}

fn check_members(view: &View, node: NodeId, expected: &[NodeSet]) -> Result<Seen, String> {
    let seen = &node_card(view, node)?.node.quorums;
    expected.iter().flat_map(|side| side.iter()).try_for_each(|id| node_card(view, id).map(drop))?;
    let is_same = seen.len() == expected.len() && expected.iter().all(|side| seen.contains(side));
    Ok(Seen::new(is_same, members_text(node, seen)))
}

fn check_learners(view: &View, node: NodeId, expected: NodeSet) -> Result<Seen, String> {
    let seen = node_card(view, node)?.node.learners;
    expected.iter().try_for_each(|id| node_card(view, id).map(drop))?;
    let text = if seen.is_empty() { "none".to_string() } else { seen.to_string() };
    Ok(Seen::new(seen == expected, format!("the learners in {node}'s log: {text}")))
}

fn check_fact(view: &View, node: NodeId, name: &str, expected: &str) -> Result<Seen, String> {
    let facts = &node_card(view, node)?.node.facts;
    let seen = facts.iter().find(|fact| fact.name == name).map(|fact| &fact.value);
    let text = match seen {
        Some(seen) => format!("it is {seen}"),
        None => format!("{node} has no value `{name}`"),
    };
    let holds = seen.is_some_and(|seen| has_value(seen, expected));
    Ok(Seen { holds, text, number: seen.and_then(|seen| number_in(seen)) })
}

fn check_key(view: &View, node: NodeId, key: &str, expected: Option<&str>) -> Result<Seen, String> {
    let card = node_card(view, node)?;
    let store = card.node.store.as_ref().ok_or_else(|| format!("{} keeps no store", card.name))?;
    let seen = store.iter().find(|(known, _)| known == key).map(|(_, value)| value.as_str());
    let text = match seen {
        Some(value) => format!("{node} has {key} = {value}"),
        None => format!("{node} has no key {key}"),
    };
    Ok(Seen::new(seen == expected, text))
}

fn check_same_stores(view: &View) -> Seen {
    let running: Vec<&NodeCard> = view.nodes.iter().filter(|card| card.up && card.node.store.is_some()).collect();
    let different = running.iter().find(|card| card.node.store != running[0].node.store);
    let text = match different {
        None => "no two running nodes have different stores".to_string(),
        Some(other) => format!("{} and {} have different stores", running[0].name, other.name),
    };
    Seen::new(different.is_none(), text)
}

fn check_answered(view: &View, client: ClientId, count: u64) -> Result<Seen, String> {
    let seen = client_card(view, client)?.answered;
    let text = format!("{client} has {seen} answer{}", if seen == 1 { "" } else { "s" });
    Ok(Seen::new(seen >= count, text).with_count(Some(seen)))
}

fn check_waits(view: &View, client: ClientId, span: Span) -> Result<Seen, String> {
    let request = client_card(view, client)?.running.as_ref();
    let waited = request.map(|request| view.now.since(request.since));
    let text = match waited {
        Some(waited) if waited < span => format!("{client} has waited for only {waited}"),
        Some(waited) => format!("{client} has waited for {waited}"),
        None => format!("{client} does not wait for an answer"),
    };
    Ok(Seen::new(waited.is_some_and(|waited| waited >= span), text).with_count(waited.map(|waited| waited.0)))
}

fn check_last_answer(view: &View, client: ClientId, expected: &str) -> Result<Seen, String> {
    let seen = client_card(view, client)?.last.as_ref().map(|last| last.answer.as_str());
    let text = match seen {
        Some(answer) => format!("it is {answer}"),
        None => format!("{client} has no answer yet"),
    };
    Ok(Seen::new(seen == Some(expected), text))
}

/// Without a name, it holds if no guarantee is broken.
fn check_violation(view: &View, expected: Option<&str>) -> Seen {
    let text = match &view.broken[..] {
        [] => "no guarantee is broken".to_string(),
        [one] => format!("{one} is broken"),
        several => format!("{} are broken", several.join(", ")),
    };
    Seen::new(expected.map_or(view.broken.is_empty(), |name| view.broken.contains(&name)), text)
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
    format!("the voters in {node}'s log: {sides}")
}
