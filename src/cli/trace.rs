//! `run --trace`: writes every step of a run and what it changed in the nodes, one JSON object per step.

use std::collections::BTreeMap;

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
    /// The state and the log of each node after the last step.
    nodes: Vec<(Value, Log)>,
    /// The number of the last step; `None` before the first call.
    step: Option<u64>,
    /// The number of the last event that was written.
    last_event: u64,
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
        let states: Vec<Value> = cluster.view_without_messages(None).nodes.iter().map(node_state).collect();
        self.nodes.resize(states.len(), (Value::Null, Log::new()));
        // Committed slots never change, so only the rest of each log is read.
        let committed =
            |old: &Value, new: &Value| old["committed"].as_u64().min(new["committed"].as_u64()).unwrap_or(0);
        let first: Vec<u64> = self.nodes.iter().zip(&states).map(|((old, _), new)| committed(old, new) + 1).collect();
        let new_ends = read_logs(cluster, &first);
        let mut changed = Map::new();
        for (((state, log), (new_state, new_end)), first) in
            self.nodes.iter_mut().zip(states.into_iter().zip(new_ends)).zip(first)
        {
            let mut differences = differences(state, &new_state);
            let old_end = log.split_off(&first);
            let removed = slots_only_in(&old_end, &new_end);
            let added = slots_only_in(&new_end, &old_end);
            if !removed.is_empty() || !added.is_empty() {
                differences.insert("slots".to_string(), json!({ "before": removed, "after": added }));
            }
            if !differences.is_empty() {
                changed.insert(new_state["id"].as_str().unwrap_or_default().to_string(), Value::Object(differences));
            }
            log.extend(new_end);
            *state = new_state;
        }
        let events = cluster.logged_events(self.last_event);
        self.last_event = events.last().map_or(self.last_event, |event| event.line.number);
        line["events"] = json!(events);
        line["changed"] = Value::Object(changed);
        line["format"] = FORMAT.into();
        self.file.append(&format!("{line}\n"));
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
