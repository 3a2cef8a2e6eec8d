//! How much of the key-value stores a scene sends to the screens. Each change of a node repeats its store, and the
//! stage has room for only a few keys anyway.

use crate::kv::ShownKeys;
use crate::playground::view::View;
use crate::protocol::view::{LabelContent, NodeView};

/// Stores with up to this many keys are sent whole.
const MAX_WHOLE_KEYS: usize = 24;
/// Larger stores are left out, because each step of a scene would have to copy them.
const MAX_KEYS: usize = 1000;
/// An excerpt has the keys of this many reads, and of as many writes.
const EXCERPT_COMMANDS: usize = 6;

pub(super) enum ShownStores {
    Whole,
    /// Only these keys. They are the same throughout a scene, so that no key seems to appear or vanish.
    Excerpt(Vec<String>),
    Omitted,
}

impl ShownStores {
    /// For a scene that leads to this view.
    pub(super) fn choose(end: &View) -> ShownStores {
        let largest = end.nodes.iter().filter_map(|card| card.node.store.as_ref()).map(Vec::len).max().unwrap_or(0);
        // Without logs, the stores are all that there is to see.
        if largest <= MAX_WHOLE_KEYS || end.last_slot == 0 {
            ShownStores::Whole
        } else if largest <= MAX_KEYS {
            let keys = read_keys(end).take(EXCERPT_COMMANDS).chain(written_keys(end).take(EXCERPT_COMMANDS));
            ShownStores::Excerpt(keys.map(String::from).collect())
        } else {
            ShownStores::Omitted
        }
    }

    /// What a view must have before [`ShownStores::trim`].
    pub(super) fn needed_keys(&self) -> ShownKeys<'static> {
        if matches!(self, ShownStores::Omitted) { ShownKeys::None } else { ShownKeys::All }
    }

    /// Returns the number of keys that an excerpt lacks.
    pub(super) fn trim(&self, node: &mut NodeView) -> Option<usize> {
        match self {
            ShownStores::Whole => None,
            ShownStores::Excerpt(keys) => {
                let store = node.store.as_mut()?;
                let size = store.len();
                store.retain(|(key, _)| keys.contains(key));
                Some(size - store.len())
            }
            ShownStores::Omitted => {
                node.store = None;
                None
            }
        }
    }
}

fn read_keys(view: &View) -> impl Iterator<Item = &str> {
    let running = view.clients.iter().filter_map(|client| Some(&client.running.as_ref()?.text));
    let answered = view.clients.iter().filter_map(|client| Some(&client.last.as_ref()?.text));
    running.chain(answered).filter_map(|text| match LabelContent::read(text)? {
        LabelContent::Get { key } => Some(key),
        _ => None,
    })
}

/// The keys that the most advanced node has applied, the newest first.
fn written_keys(view: &View) -> impl Iterator<Item = &str> {
    let node = view.nodes.iter().map(|card| &card.node).max_by_key(|node| node.applied);
    let applied = node.into_iter().flat_map(|node| node.slots.iter().rev().filter(|slot| slot.index <= node.applied));
    applied.filter_map(|slot| match LabelContent::read(&slot.text)? {
        LabelContent::Put { key, .. } | LabelContent::Delete { key } => Some(key),
        _ => None,
    })
}
