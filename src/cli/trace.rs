//! `run --trace`: writes every step of a run and what it changed in the nodes, one JSON object per step.

use std::collections::BTreeMap;

use crate::cli::event_printer::without_answer_parts;
use crate::host::output::OutputFile;
use crate::playground::Playground;
use crate::playground::view::{NodeCard, WINDOW};
use serde_json::{Map, Value, json};

/// The format of traces. Each line names it.
const FORMAT: u64 = 1;

/// The slots of a node, by index.
type Log = BTreeMap<u64, Value>;

/// Writes the steps of a run.
pub(crate) struct Trace {
    pub(crate) file: OutputFile,
    nodes: Vec<TracedNode>,
    /// The number of the last step; `None` before the first call.
    step: Option<u64>,
    /// The number of the last event that was written.
    last_event: u64,
}

/// A node as of the last step that was written.
#[derive(Clone, Default)]
struct TracedNode {
    /// From [`node_state`], or null before the first step.
    state: Value,
    log: Log,
}

impl TracedNode {
    /// The first index of the log that can differ in `new_state`. Committed slots never change, so the rest of the log
    /// is all that has to be read. The lower commit index counts, because a node can forget its commit index.
    fn first_changeable_index(&self, new_state: &Value) -> u64 {
        let committed = |state: &Value| state["committed"].as_u64().unwrap_or(0);
        committed(&self.state).min(committed(new_state)) + 1
    }

    /// Takes over the node's new state, and its log from `first_index` on. Returns the fields that have changed, each
    /// with its old and its new value.
    fn update(&mut self, new_state: Value, first_index: u64, new_tail: Log) -> Map<String, Value> {
        let mut changes = differences(&self.state, &new_state);
        let old_tail = self.log.split_off(&first_index);
        let removed = slots_only_in(&old_tail, &new_tail);
        let added = slots_only_in(&new_tail, &old_tail);
        if !removed.is_empty() || !added.is_empty() {
            changes.insert("slots".to_string(), json!({ "before": removed, "after": added }));
        }
        self.log.extend(new_tail);
        self.state = new_state;
        changes
    }
}

impl Trace {
    pub(crate) fn new(file: OutputFile) -> Trace {
        Trace { file, nodes: Vec::new(), step: None, last_event: 0 }
    }

    /// Writes the last step. Must be called after every step.
    pub(crate) fn record_step(&mut self, cluster: &Playground) {
        if self.step == Some(cluster.steps()) || self.file.is_lost() {
            return;
        }
        self.step = Some(cluster.steps());
        let mut line = serde_json::to_value(cluster.transition()).expect("a transition is plain data");
        let changed = self.update_nodes(cluster);
        let events = cluster.logged_events(self.last_event);
        self.last_event = events.last().map_or(self.last_event, |event| event.line.number);
        line["events"] = events.into_iter().map(|event| json!(without_answer_parts(event))).collect();
        line["changed"] = Value::Object(changed);
        line["format"] = FORMAT.into();
        self.file.append(&format!("{line}\n"));
    }

    /// Brings `self.nodes` up to date, and returns what has changed, by node ID. Unchanged nodes are left out.
    fn update_nodes(&mut self, cluster: &Playground) -> Map<String, Value> {
        let states: Vec<Value> = cluster.view_without_messages(None).nodes.iter().map(node_state).collect();
        self.nodes.resize(states.len(), TracedNode::default());
        let first_indexes: Vec<u64> =
            self.nodes.iter().zip(&states).map(|(node, state)| node.first_changeable_index(state)).collect();
        let tails = read_logs(cluster, &first_indexes);

        let mut changed = Map::new();
        for (index, (state, tail)) in states.into_iter().zip(tails).enumerate() {
            let node = &mut self.nodes[index];
            let changes = node.update(state, first_indexes[index], tail);
            if !changes.is_empty() {
                changed.insert(node.state["id"].as_str().unwrap_or_default().to_string(), Value::Object(changes));
            }
        }
        changed
    }
}

fn slots_only_in<'a>(log: &'a Log, other: &Log) -> Vec<&'a Value> {
    log.iter().filter(|(index, slot)| other.get(index) != Some(slot)).map(|(_, slot)| slot).collect()
}

/// The state of a node without its log, and without its timers, which change with almost every message.
fn node_state(card: &NodeCard) -> Value {
    let node = &card.node;
    json!({
        "id": card.id,
        "up": card.up,
        "paused": card.paused,
        "unflushed": card.unflushed,
        "role": node.role,
        "epoch": node.epoch.as_ref().map(|epoch| &epoch.text),
        "vote": node.vote,
        "leader": node.leader,
        "tally": node.tally,
        "last_slot": node.last_slot,
        "committed": node.committed,
        "applied": node.applied,
        "peers": node.peers,
        "store": node.store,
    })
}

/// The fields that are different, each with its old and its new value.
fn differences(old: &Value, new: &Value) -> Map<String, Value> {
    let mut found = Map::new();
    for (name, value) in new.as_object().into_iter().flatten() {
        let before = old.get(name).unwrap_or(&Value::Null);
        if before != value && name != "id" {
            found.insert(name.clone(), json!({ "before": before, "after": value }));
        }
    }
    found
}

/// The end of each node's log, from its index in `first` on. A view only has a window of the logs.
fn read_logs(cluster: &Playground, first: &[u64]) -> Vec<Log> {
    let mut logs = vec![Log::new(); first.len()];
    let mut from = first.iter().copied().min().unwrap_or(1);
    loop {
        let view = cluster.view_without_messages(Some(from));
        for ((log, card), first) in logs.iter_mut().zip(&view.nodes).zip(first) {
            for slot in card.node.slots.iter().filter(|slot| slot.index >= *first) {
                let text = json!({ "index": slot.index, "epoch": slot.epoch.text, "text": slot.text });
                log.insert(slot.index, text);
            }
        }
        from += WINDOW;
        if from > view.last_slot {
            return logs;
        }
    }
}
