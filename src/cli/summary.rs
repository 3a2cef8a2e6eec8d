//! The end of a run: the answers to clients, and the final state of each process.

use std::fmt::Write;

use crate::cli::event_printer::SayLine;
use crate::host::output;
use crate::playground::timeline::RequestRow;
use crate::playground::view::{DetailedView, NodeCard};
use crate::playground::{self, Playground};
use crate::protocol::view::{CommitWords, NodeView, Vocabulary};
use crate::sim::LastAnswer;
use serde_json::json;

/// How many requests of each client are listed. Of more, the last ones are.
const MAX_LISTED: usize = 20;

/// The summary for people.
pub(crate) fn text(cluster: &Playground) -> String {
    let view = cluster.with_details(cluster.view_without_messages(None));
    let mut text = "Answers to clients\n".to_string();
    for client in &view.clients {
        let rows: Vec<&RequestRow> = cluster.requests().into_iter().filter(|row| row.client == client.id).collect();
        let earlier = rows.len().saturating_sub(MAX_LISTED);
        if rows.is_empty() {
            let _ = writeln!(text, "  [{}] sent no requests", client.id);
        }
        if earlier > 0 {
            let _ = writeln!(text, "  [{}] {earlier} earlier requests", client.id);
        }
        for row in &rows[earlier..] {
            let answer = row.answer.as_ref().map_or("no answer yet".to_string(), LastAnswer::text);
            let _ = writeln!(text, "  [{}] {} -> {answer}", client.id, row.command);
        }
    }
    text.push_str("Final state of each process\n");
    let words = playground::card(&cluster.settings().protocol).expect("the protocol of a run is registered").words;
    for card in &view.nodes {
        let _ = writeln!(text, "  [{}] {}", card.name, node_state(card, &words, &view));
    }
    text += &gaps(cluster);
    let _ = write!(text, "hash {} at {}", view.hash, cluster.moment());
    text
}

/// A line for each thing that was not checked.
pub(crate) fn gaps(cluster: &Playground) -> String {
    cluster.gaps().iter().map(|gap| output::shortened(&gap.text).into_owned() + "\n").collect()
}

/// `leader; term 1; last index 1; commitIndex 1; store x = 1`, in the words of the protocol.
fn node_state(card: &NodeCard, words: &Vocabulary, view: &DetailedView) -> String {
    let node = &card.node;
    let mut parts = vec![if card.up { node.role.to_string() } else { "down".to_string() }];
    if card.paused {
        parts.push("paused".to_string());
    }
    parts.extend(node.epoch.as_ref().map(|number| format!("{} {}", words.epoch, number.text)));
    if view.has_commits() {
        parts.push(format!("last {} {}", words.slot, node.last_slot));
    }
    if view.details[card.id.index()].tracks_commits {
        parts.push(commit_state(node, view.commit_words));
    }
    parts.extend(node.snapshot.as_ref().map(|snapshot| format!("snapshot up to {}", snapshot.slot)));
    parts.extend(node.store.as_ref().map(|store| {
        let pairs: Vec<String> = store.iter().map(|(key, value)| format!("{key} = {value}")).collect();
        if pairs.is_empty() { "store empty".to_string() } else { format!("store {}", pairs.join(", ")) }
    }));
    parts.join("; ")
}

/// `commitIndex 2`, `chosen up to 2`.
fn commit_state(node: &NodeView, words: CommitWords) -> String {
    // A label such as `last chosen` would deny the slots that are chosen after a gap.
    let mut text = if words.index.starts_with("last ") {
        format!("{} up to {}", words.committed, node.committed)
    } else {
        format!("{} {}", words.index, node.committed)
    };
    // Only a lost disk or a bug leads to this.
    if node.committed > node.last_slot {
        let _ = write!(text, ", but its log lacks {} of these entries", node.committed - node.last_slot);
    }
    text
}

/// Prints the summary as a JSON object.
pub(crate) fn print_json(cluster: &Playground, failure: Option<String>, scenes: &[SayLine], with_metrics: bool) {
    let view = cluster.view_without_messages(None);
    let mut object = json!({
        "end": cluster.moment().to_string(), "hash": view.hash, "failure": failure, "nodes": view.nodes,
        "gaps": cluster.gaps(), "scenes": scenes,
    });
    if with_metrics {
        object["metrics"] = json!(cluster.metrics());
    }
    // As one JSON value, the requests of a long run would need more memory than the run itself.
    let object = object.to_string();
    print!("{},\"requests\":[", object.strip_suffix('}').expect("an object"));
    for (index, row) in cluster.requests().into_iter().enumerate() {
        print!("{}{}", if index == 0 { "" } else { "," }, json!(row));
    }
    println!("]}}");
}
