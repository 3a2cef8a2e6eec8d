//! What the screens get of a scene: a view after each step, and what to say about them.
//!
//! Two views differ in little. So each node, entry, message and client is sent once, in a table, and a view has their
//! places in the tables. `www/addons/room/unpack-scene.js` puts the views together again.

use std::time::Duration;

use serde::Serialize;
use serde_json::value::{RawValue, to_raw_value};
use serde_json::{Value, json};

use super::shown_stores::ShownStores;
use crate::playground::Playground;
use crate::playground::view::activity::{CarriedSlots, ClusterActivity};
use crate::playground::view::{ClientCard, DetailedView, LinkCard, MessageCard, NodeCard, NodeDetails, View};
use crate::protocol::view::{CommitWords, Slot, Weight};
use crate::scenario::TimedPointer;
use crate::sim::Refused;
use crate::story::{self, MAX_SHOWN_STEPS};

/// A view has at most this many messages. Thousands can wait for a paused node.
const MAX_MESSAGES: usize = 200;
/// Fields that no page of a room reads. Most are times, which compress badly.
const UNREAD: [&str; 9] = ["sent", "arrives", "since", "retry", "at", "seq", "state", "in_flight", "bytes"];

/// Milliseconds for the motion of a scene and a pause: at least, for each step, and at most.
/// `www/views/stage/animation.js` has the motion, and `tests/addons/room/e2e/room-scenes.spec.js` checks that it fits.
const MIN_LENGTH: u64 = 2_400;
const STEP_LENGTH: u64 = 700;
const MAX_LENGTH: u64 = 5_600;

/// What a picture is about.
pub(super) enum Topic {
    /// A whole scene, with its narration unless the script has a sentence.
    Scene(Option<Value>),
    /// The events after the one with this number.
    EventsAfter(u64),
    /// The events of its own steps, which are a piece of a scene before or after the decision of a team.
    Piece,
    /// How things stand at its end.
    Situation,
}

pub(super) struct Picture {
    /// The run at the last view.
    pub(super) cluster: Playground,
    pub(super) tables: Box<RawValue>,
    /// The `Narration` of [`crate::story`]. None if the script has a sentence.
    pub(super) narration: Option<Value>,
    /// What the script points at in the whole scene.
    pub(super) pointers: Vec<TimedPointer>,
    /// How long the motion and a pause take.
    pub(super) length: Duration,
}

impl Picture {
    /// Replays the steps after `from` up to `to` on a copy of a run. `last` is an earlier picture of the same run,
    /// which saves the replay from a checkpoint.
    pub(super) fn new(
        run: &Playground,
        last: Option<Picture>,
        from: u64,
        to: u64,
        topic: Topic,
    ) -> Result<Self, Refused> {
        let end = run.view(None);
        let stores = ShownStores::choose(&end);

        // Each view is built with all its messages, so a run with more than `MAX_MESSAGES` gets fewer views.
        let message_count = end.messages.len().max(MAX_MESSAGES) as u64;
        let max_steps = MAX_SHOWN_STEPS * MAX_MESSAGES as u64 / message_count;
        let first_step = from.clamp(to.saturating_sub(max_steps), to);

        let mut cluster = match last {
            Some(Picture { cluster, .. }) if cluster.is_live() && cluster.steps() <= first_step => cluster,
            _ => run.copy_at(first_step)?,
        };
        while cluster.steps() < first_step && follow(&mut cluster, run)? {}

        let mut tables = Tables::default();
        let mut shown = Vec::new();
        loop {
            let view = cluster.view_with_keys(stores.needed_keys());
            // A whole scene has its narration already.
            if !matches!(topic, Topic::Scene(_)) {
                shown.push(story::story_view(&cluster));
            }
            tables.add(view, &cluster, &stores);
            if cluster.steps() >= to || !follow(&mut cluster, run)? {
                break;
            }
        }

        let narration = topic.narrate(&cluster, &shown).map(without_nulls);
        let length = Duration::from_millis((MIN_LENGTH + STEP_LENGTH * (to - first_step)).min(MAX_LENGTH));
        Ok(Picture { cluster, tables: tables.to_json()?, narration, pointers: Vec::new(), length })
    }
}

impl Topic {
    /// `shown` has a view before the steps of the picture and one after each, and the cluster is at the last.
    fn narrate(self, cluster: &Playground, shown: &[DetailedView]) -> Option<Value> {
        let events = match self {
            Topic::Scene(narration) => return narration,
            Topic::EventsAfter(number) => cluster.logged_events(number),
            Topic::Piece => {
                let events = cluster.logged_events(shown.first()?.event_count).into_iter();
                events.filter(|event| event.line.event.weight != Weight::Detail).collect()
            }
            Topic::Situation => Vec::new(),
        };
        story::narrate(cluster, shown, events).map(|narration| json!(narration))
    }
}

/// Lets a copy take the step that a run has taken next. Returns false if there is none.
fn follow(copy: &mut Playground, run: &Playground) -> Result<bool, Refused> {
    match run.script().get(copy.script().len()).filter(|next| copy.is_live() && next.before == copy.steps()) {
        Some(next) => copy.advance_to(next.when).and_then(|()| copy.apply_step(next.step.clone())).map(|()| true),
        None => copy.step(),
    }
}

#[derive(Default, Serialize)]
struct Tables {
    slots: Vec<Slot>,
    logs: Vec<Vec<usize>>,
    /// Each with the place of its log.
    nodes: Vec<(ShownNode, usize)>,
    messages: Vec<MessageCard>,
    /// Views need no places in this table, because each item names its message.
    carried_slots: Vec<CarriedSlots>,
    clients: Vec<ClientCard>,
    links: Vec<Vec<LinkCard>>,
    views: Vec<Value>,
}

/// A node as the page gets it from wasm, too.
#[derive(PartialEq, Serialize)]
struct ShownNode {
    #[serde(flatten)]
    card: NodeCard,
    #[serde(flatten)]
    details: NodeDetails,
    /// How many keys its store has besides those in the card.
    omitted_keys: Option<usize>,
}

impl Tables {
    fn add(&mut self, view: View, cluster: &Playground, stores: &ShownStores) {
        let DetailedView { mut view, details, commit_words, epoch_colors, .. } = cluster.with_details(view);
        let mut nodes = Vec::new();
        for (mut card, mut details) in view.nodes.into_iter().zip(details) {
            let log = place_all(&mut self.slots, std::mem::take(&mut card.node.slots));
            // The stage shows no facts.
            card.node.facts.clear();
            let omitted_keys = stores.trim(&mut card.node);
            if let Some(timestamps) = &mut details.timestamps {
                timestamps.retain(|(key, _)| card.node.store.iter().flatten().any(|(shown, _)| shown == key));
            }
            nodes.push(place(&mut self.nodes, (ShownNode { card, details, omitted_keys }, place(&mut self.logs, log))));
        }
        // Those that wait for a paused node come first.
        view.messages.drain(..view.messages.len().saturating_sub(MAX_MESSAGES));
        let ClusterActivity { carried_slots, repairs, reads } = cluster.activity(&view.messages);
        place_all(&mut self.carried_slots, carried_slots);
        let mut violation = json!(view.violation);
        if let Some(found) = view.violation.as_ref().and_then(|card| cluster.violation_kind(card.invariant)) {
            violation["kind"] = json!(found.kind);
            violation["values"] = json!(found.values);
        }
        self.views.push(json!({
            "now": view.now,
            "steps": view.steps,
            "event_count": view.event_count,
            "traffic": view.traffic,
            "committed": view.committed,
            "commit_words": (commit_words != CommitWords::USUAL).then_some(commit_words),
            "epoch_colors": unless_empty(epoch_colors),
            "last_slot": view.last_slot,
            "violation": violation,
            "rules": cluster.rules(),
            "refused": cluster.refused_slots(),
            "retries": unless_empty(cluster.retries()),
            "repairs": unless_empty(repairs),
            "reads": unless_empty(reads),
            "nodes": nodes,
            "messages": place_all(&mut self.messages, view.messages),
            "clients": place_all(&mut self.clients, view.clients),
            "links": place(&mut self.links, view.links),
        }));
    }

    fn to_json(&self) -> Result<Box<RawValue>, Refused> {
        let mut tables = json!(self);
        strip(&mut tables, &UNREAD);
        to_raw_value(&tables).map_err(|error| Refused(error.to_string()))
    }
}

fn unless_empty<T>(items: Vec<T>) -> Option<Vec<T>> {
    (!items.is_empty()).then_some(items)
}

/// The place of an item in a table, which gets it if it is new.
fn place<T: PartialEq>(table: &mut Vec<T>, item: T) -> usize {
    table.iter().rposition(|known| *known == item).unwrap_or_else(|| {
        table.push(item);
        table.len() - 1
    })
}

fn place_all<T: PartialEq>(table: &mut Vec<T>, items: Vec<T>) -> Vec<usize> {
    items.into_iter().map(|item| place(table, item)).collect()
}

/// The protocol leaves out a missing value, as the wasm packages do.
pub(super) fn without_nulls(mut value: Value) -> Value {
    strip(&mut value, &[]);
    value
}

/// Removes the fields that are null or have one of these names, at any depth.
fn strip(value: &mut Value, names: &[&str]) {
    match value {
        Value::Object(fields) => fields.retain(|name, field| {
            strip(field, names);
            !field.is_null() && !names.contains(&name.as_str())
        }),
        Value::Array(items) => items.iter_mut().for_each(|item| strip(item, names)),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::{Run, Scenario};

    fn tables_of(scenario: &str) -> Value {
        let mut run = Run::new(&Scenario::parse(scenario).unwrap()).unwrap();
        run.play(&mut |_| ()).unwrap();
        let picture = Picture::new(run.cluster(), None, 0, run.cluster().steps(), Topic::Scene(None)).unwrap();
        serde_json::from_str(picture.tables.get()).unwrap()
    }

    #[test]
    fn of_a_large_store_screens_get_the_latest_keys_and_the_number_of_the_others() {
        let writes = (10..40).map(|number| format!("put c1 k{number} 1\nsettle\n")).collect::<Vec<_>>().concat();
        let script = format!("timeout n1\nsettle\n{writes}get c1 k12\nsettle");
        let tables = tables_of(&format!("num_nodes = 1\nscript = '''\n{script}\n'''"));

        let card = &tables["nodes"].as_array().unwrap().last().unwrap()[0];
        let keys = ["k12", "k34", "k35", "k36", "k37", "k38", "k39"];
        assert_eq!(card["node"]["store"], json!(keys.map(|key| [key, "1"])));
        assert_eq!(card["omitted_keys"], 23);
    }

    #[test]
    fn screens_get_what_each_node_knows_and_the_entries_of_each_message_once() {
        // n3 misses x=1, so it rejects the first entries of the next leader.
        let text = "num_nodes = 3\nscript = '''\nisolate n3\ntimeout n1\nsettle\nput c1 x 1 to n1\nsettle\n\
                    heal\ntimeout n2\nsettle\nget c1 x to n3 by local\nsettle\n'''";
        let tables = tables_of(text);
        let table = |name: &str| tables[name].as_array().unwrap().iter();

        let repairs = json!([{ "leader": "n2", "follower": "n3", "next": 1 }]);
        assert!(table("views").any(|view| view["repairs"] == repairs));
        let last = table("views").next_back().unwrap();
        assert_eq!(last.get("repairs"), None);
        assert_eq!(last["reads"], json!([{ "client": "c1", "node": "n3", "key": "x" }]));
        assert_eq!(table("carried_slots").filter(|slots| slots["runs"][0]["text"] == "2 entries").count(), 1);
        let leader = &table("nodes").rfind(|node| node[0]["id"] == "n2").unwrap()[0]["node"];
        assert_eq!(json!([leader["store"], leader["committed"], leader["vote"]]), json!([[["x", "1"]], 3, "n2"]));
    }
}
