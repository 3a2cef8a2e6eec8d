//! The state machine of a server: the store, and the outcomes of the latest writes with a request ID.
//!
//! Both are cut into shards that copies share until one changes. So a copy for a snapshot costs the same with a million
//! keys as with none.

use std::cmp::Ordering;
use std::collections::VecDeque;
use std::iter::once;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{ClientResult, IfExists, RequestError, WITH_ID};
use crate::kv::{Command, KvError, Request};
use crate::raft::Disk;
use crate::rng::StableHasher;
use crate::types::Text;

/// All nodes must agree on these two, so a change needs a new version of the wire format. More shards make a copy
/// dearer, and fewer the first write to each shard after it. A million keys give about 60 in each.
const SHARDS: u16 = 1 << 14;
/// A retry is recognised for at least so many later writes with an ID. Each costs memory, and room in every snapshot.
const REMEMBERED_IDS: u64 = 1_000_000;

/// The store has the cluster ID under a key that no client can name. So the first proposal wins, as with any put, and
/// the snapshots of earlier releases keep it, too.
pub(super) const ID_KEY: &str = "";

#[derive(Clone)]
pub(super) struct Machine {
    stores: Vec<Arc<Vec<Pair>>>,
    /// In each shard, the oldest first.
    outcomes: Vec<Arc<VecDeque<Remembered>>>,
    /// How many writes with a request ID were executed.
    writes_with_id: u64,
    /// How many keys the store has, including [`ID_KEY`].
    keys: usize,
}

/// A key with its value. A shard is sorted by hash and then by key, so a search rarely reads another key's text.
#[derive(Clone)]
struct Pair {
    hash: u64,
    key: Text,
    value: Text,
}

/// Where a key is in the store, or where it would be inserted.
struct Lookup {
    hash: u64,
    /// The position within the shard of `hash`.
    position: usize,
    exists: bool,
}

/// The data of a snapshot: `writes_with_id`, the keys with their values, and the outcomes.
type Encoded<'a> = (u64, Vec<(&'a str, &'a str)>, Vec<Remembered>);

/// The data of a snapshot can't be decoded. It has passed its checksums, so another release must have written it.
pub(super) struct Unreadable;

#[derive(Clone, Copy, Serialize, Deserialize)]
struct Remembered {
    id: u64,
    /// The value of `writes_with_id` when it was executed, which gives its age.
    number: u64,
    outcome: Executed,
}

/// The outcome of a write, in a form that is small enough to remember for retries.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(super) struct Executed {
    digest: u64,
    is_ok: bool,
}

impl Executed {
    /// The response to `request`, which is either the executed write or another one with the same request ID.
    pub(super) fn answer(self, request: &Request) -> ClientResult {
        if digest(request) != self.digest {
            return Err(RequestError::IdReused);
        }
        // Each command can fail in only one way, so the error doesn't have to be stored.
        match &request.command {
            Command::Put { key, .. } if !self.is_ok => Err(RequestError::Store(KvError::KeyExists(key.clone()))),
            Command::Delete { key } if !self.is_ok => Err(RequestError::Store(KvError::KeyNotFound(key.clone()))),
            _ => Ok(None),
        }
    }
}

/// Identifies the content of a write. A put that overwrites differs from one that doesn't.
fn digest(request: &Request) -> u64 {
    request.digest() ^ u64::from(request.overwrites())
}

fn request_id(request: &Request) -> Option<u64> {
    match request.origin {
        Some((WITH_ID, id)) => Some(id),
        _ => None,
    }
}

fn encode_each(values: impl IntoIterator<Item = impl Serialize>) -> Vec<u8> {
    let mut bytes = Vec::new();
    for value in values {
        postcard::to_extend(&value, &mut bytes).expect("all lengths are known");
    }
    bytes
}

fn shard(hash: u64) -> usize {
    usize::try_from(hash % u64::from(SHARDS)).unwrap_or_default()
}

impl Default for Machine {
    fn default() -> Self {
        // All shards share one empty allocation until they are first written.
        let empty_store = Arc::default();
        let no_outcomes = Arc::default();
        Machine {
            stores: vec![empty_store; SHARDS.into()],
            outcomes: vec![no_outcomes; SHARDS.into()],
            writes_with_id: 0,
            keys: 0,
        }
    }
}

impl Machine {
    pub(super) fn get(&self, key: &Text) -> ClientResult {
        let Lookup { hash, position, exists } = self.find(key);
        if !exists {
            return Err(RequestError::Store(KvError::KeyNotFound(key.clone())));
        }
        Ok(Some(self.stores[shard(hash)][position].value.clone()))
    }

    /// Searches the key's shard by interpolation: it guesses the position from the hash, and walks from there. A binary
    /// search would miss the cache at each step.
    fn find(&self, key: &Text) -> Lookup {
        let hash = StableHasher::of(key);
        let store = &self.stores[shard(hash)];
        // `None` past the end of the shard.
        let compare_at = |position: usize| store.get(position).map(|pair| (pair.hash, &pair.key).cmp(&(hash, key)));

        // Hashes are spread evenly, so `hash / 2^64 * len` is close. Using only the top 32 bits avoids an overflow.
        let guess = ((hash >> 32) * store.len() as u64) >> 32;
        let mut position = usize::try_from(guess).unwrap_or_default();
        // Walk to the first pair that isn't less than the key. The guess can be on either side of it.
        while position > 0 && compare_at(position - 1) != Some(Ordering::Less) {
            position -= 1;
        }
        while compare_at(position) == Some(Ordering::Less) {
            position += 1;
        }
        Lookup { hash, position, exists: compare_at(position) == Some(Ordering::Equal) }
    }

    /// How many keys the clients have written.
    pub(super) fn keys(&self) -> usize {
        let has_cluster_id = self.find(&ID_KEY.into()).exists;
        self.keys - usize::from(has_cluster_id)
    }

    pub(super) fn pairs(&self) -> impl Iterator<Item = (&Text, &Text)> {
        self.stores.iter().flat_map(|store| store.iter()).map(|pair| (&pair.key, &pair.value))
    }

    /// Executes a committed request. If its request ID was seen before, returns the earlier outcome instead.
    pub(super) fn apply(&mut self, request: &Request) -> Executed {
        let id = request_id(request);
        if let Some(earlier) = id.and_then(|id| self.earlier_outcome(id)) {
            return earlier;
        }
        let is_ok = self.execute(&request.command, IfExists::from_overwrites(request.overwrites()));
        let outcome = Executed { digest: digest(request), is_ok };
        if let Some(id) = id {
            self.remember(id, outcome);
        }
        outcome
    }

    fn earlier_outcome(&self, id: u64) -> Option<Executed> {
        let earlier = self.outcomes[shard(id)].iter().find(|earlier| earlier.id == id)?;
        Some(earlier.outcome)
    }

    /// Stores the outcome for a request ID, and drops the expired outcomes of the same shard.
    fn remember(&mut self, id: u64, outcome: Executed) {
        let outcomes = Arc::make_mut(&mut self.outcomes[shard(id)]);
        let number = self.writes_with_id;
        let is_expired = |earlier: &Remembered| number.saturating_sub(earlier.number) > REMEMBERED_IDS;
        while outcomes.front().is_some_and(is_expired) {
            outcomes.pop_front();
        }
        outcomes.push_back(Remembered { id, number, outcome });
        self.writes_with_id = number.saturating_add(1);
    }

    /// Applies a put or a delete according to the table in [`crate::kv`]. Returns whether it succeeded.
    fn execute(&mut self, command: &Command, if_exists: IfExists) -> bool {
        // A no-op has no key, and always succeeds.
        let Some(key) = command.key() else { return true };
        let Lookup { hash, position, exists } = self.find(key);
        // This copies the shard if a snapshot in progress still shares it.
        let store = Arc::make_mut(&mut self.stores[shard(hash)]);
        match command {
            Command::Put { value, .. } if !exists => {
                store.insert(position, Pair { hash, key: key.clone(), value: value.clone() });
                self.keys += 1;
            }
            Command::Put { value, .. } if if_exists == IfExists::Overwrite => store[position].value = value.clone(),
            Command::Delete { .. } if exists => {
                store.remove(position);
                self.keys -= 1;
            }
            _ => return false,
        }
        true
    }

    /// The data of a snapshot, followed by `lineage`. Equal logs give equal bytes, which lets a new leader continue a
    /// snapshot transfer.
    pub(super) fn encode(&self, lineage: &[u8]) -> Arc<[u8]> {
        let pairs: Vec<_> = self.pairs().collect();
        let outcomes: Vec<_> = self.outcomes.iter().flat_map(|shard| shard.iter()).collect();
        let state = (self.writes_with_id, pairs, outcomes);
        // Measure first and encode in place. Growing a vector and copying it would take three times the memory.
        let size = postcard::serialized_size(&state).expect("all lengths are known");
        let mut bytes: Arc<[u8]> = std::iter::repeat_n(0, size).chain(lineage.iter().copied()).collect();
        postcard::to_slice(&state, Arc::make_mut(&mut bytes)).expect("it has this size");
        bytes
    }

    /// The same bytes as [`Machine::encode`], a shard at a time, for a caller that needn't hold all of them.
    pub(super) fn encode_in_parts(&self, lineage: &[u8]) -> impl Iterator<Item = Vec<u8>> {
        // postcard writes a list as its length followed by its items.
        let outcome_count: usize = self.outcomes.iter().map(|shard| shard.len()).sum();
        let pairs = self.stores.iter().map(|store| encode_each(store.iter().map(|pair| (&pair.key, &pair.value))));
        let outcomes = self.outcomes.iter().map(|shard| encode_each(shard.iter()));
        let parts = once(encode_each([(self.writes_with_id, self.keys)]))
            .chain(pairs)
            .chain(once(encode_each([outcome_count])))
            .chain(outcomes)
            .chain(once(lineage.to_vec()));
        parts.filter(|part| !part.is_empty())
    }

    /// Whether [`Machine::decode`] would succeed. It copies no key and no value.
    pub(super) fn is_readable(bytes: &[u8]) -> bool {
        postcard::from_bytes::<Encoded<'_>>(bytes).is_ok()
    }

    /// The value of one key in the data of a snapshot, without decoding the others. Fails if the data is unreadable.
    pub(super) fn find_encoded<'a>(bytes: &'a [u8], key: &str) -> Result<Option<&'a str>, Unreadable> {
        let (_, pairs, _): Encoded<'_> = postcard::from_bytes(bytes).map_err(|_| Unreadable)?;
        Ok(pairs.into_iter().find(|(candidate, _)| *candidate == key).map(|(_, value)| value))
    }

    /// The state after every entry on `disk`, whether it is committed or not. Fails if the snapshot is unreadable.
    pub(super) fn after_all_entries(disk: Disk) -> Result<Machine, Unreadable> {
        let mut machine = match disk.snapshot() {
            Some(snapshot) => Machine::decode(&snapshot.data).ok_or(Unreadable)?,
            None => Machine::default(),
        };
        // The store grows below, so free the snapshot's data first.
        let log = disk.log().clone();
        drop(disk);
        for request in log.numbered_entries().filter_map(|(_, entry)| entry.request()) {
            machine.apply(request);
        }
        Ok(machine)
    }

    pub(super) fn decode(bytes: &[u8]) -> Option<Machine> {
        let (writes_with_id, pairs, outcomes): Encoded<'_> = postcard::from_bytes(bytes).ok()?;
        let mut machine = Machine { writes_with_id, ..Machine::default() };
        for (key, value) in pairs {
            machine.execute(&Command::Put { key: key.into(), value: value.into() }, IfExists::Overwrite);
        }
        for outcome in outcomes {
            Arc::make_mut(&mut machine.outcomes[shard(outcome.id)]).push_back(outcome);
        }
        Some(machine)
    }
}
