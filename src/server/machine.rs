//! The state machine of a server: the store, and the outcomes of the latest writes with a request ID.
//!
//! Both are cut into shards that copies share until one changes. So a copy for a snapshot costs the same with a million
//! keys as with none.

use std::cmp::Ordering;
use std::collections::VecDeque;
use std::sync::Arc;

use postcard::ser_flavors::Size;
use serde::{Deserialize, Serialize};

use super::{ClientResult, Failure, IfExists, WITH_ID};
use crate::kv::{Command, KvError, Request};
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
    /// With the one of the cluster ID.
    keys: usize,
}

/// The hash of a key, the key and its value. A shard is sorted by hash first, so a search reads no other key's text.
type Pair = (u64, Text, Text);

/// The data of a snapshot: `writes_with_id`, the keys with their values, and the outcomes.
type Encoded<'a> = (u64, Vec<(&'a str, &'a str)>, Vec<Remembered>);

#[derive(Clone, Copy, Serialize, Deserialize)]
struct Remembered {
    id: u64,
    /// The value of `writes_with_id` before it.
    number: u64,
    outcome: Executed,
}

/// The request that was executed under an ID.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(super) struct Executed {
    digest: u64,
    is_ok: bool,
}

impl Executed {
    /// The answer to a write with the same ID.
    pub(super) fn answer(self, request: &Request) -> ClientResult {
        match &request.command {
            _ if digest(request) != self.digest => Err(Failure::IdReused),
            Command::Put { key, .. } if !self.is_ok => Err(Failure::Store(KvError::KeyExists(key.clone()))),
            Command::Delete { key } if !self.is_ok => Err(Failure::Store(KvError::KeyNotFound(key.clone()))),
            _ => Ok(None),
        }
    }
}

/// A put that overwrites is another write than one that does not.
fn digest(request: &Request) -> u64 {
    request.digest() ^ u64::from(request.overwrites())
}

fn shard(hash: u64) -> usize {
    usize::try_from(hash % u64::from(SHARDS)).unwrap_or_default()
}

impl Default for Machine {
    fn default() -> Self {
        let (stores, outcomes) = Default::default();
        Machine {
            stores: vec![stores; SHARDS.into()],
            outcomes: vec![outcomes; SHARDS.into()],
            writes_with_id: 0,
            keys: 0,
        }
    }
}

impl Machine {
    pub(super) fn get(&self, key: &Text) -> ClientResult {
        let (hash, place) = self.find(key);
        let place = place.map_err(|_| Failure::Store(KvError::KeyNotFound(key.clone())))?;
        Ok(Some(self.stores[shard(hash)][place].2.clone()))
    }

    /// The hash of a key, and where it is or belongs in its shard.
    fn find(&self, key: &Text) -> (u64, Result<usize, usize>) {
        let hash = StableHasher::of(key);
        let store = &self.stores[shard(hash)];
        // Hashes are spread evenly, so this is near. A binary search would miss the cache at each step.
        let mut place = usize::try_from(((hash >> 32) * store.len() as u64) >> 32).unwrap_or_default();
        let order = |place: usize| store.get(place).map(|pair| (pair.0, &pair.1).cmp(&(hash, key)));
        while place > 0 && order(place - 1) != Some(Ordering::Less) {
            place -= 1;
        }
        while order(place) == Some(Ordering::Less) {
            place += 1;
        }
        (hash, if order(place) == Some(Ordering::Equal) { Ok(place) } else { Err(place) })
    }

    /// How many keys the clients have written.
    pub(super) fn keys(&self) -> usize {
        self.keys - usize::from(self.find(&ID_KEY.into()).1.is_ok())
    }

    pub(super) fn pairs(&self) -> impl Iterator<Item = (&Text, &Text)> {
        self.stores.iter().flat_map(|store| store.iter()).map(|(_, key, value)| (key, value))
    }

    /// Executes a request, unless its ID is remembered.
    pub(super) fn apply(&mut self, request: &Request) -> Executed {
        let id = request.origin.and_then(|(kind, id)| (kind == WITH_ID).then_some(id));
        if let Some(earlier) = id.and_then(|id| self.outcomes[shard(id)].iter().find(|earlier| earlier.id == id)) {
            return earlier.outcome;
        }
        let is_ok = self.execute(&request.command, IfExists::from_overwrites(request.overwrites()));
        let outcome = Executed { digest: digest(request), is_ok };
        if let Some(id) = id {
            let outcomes = Arc::make_mut(&mut self.outcomes[shard(id)]);
            let number = self.writes_with_id;
            while outcomes.front().is_some_and(|oldest| number.saturating_sub(oldest.number) > REMEMBERED_IDS) {
                outcomes.pop_front();
            }
            outcomes.push_back(Remembered { id, number, outcome });
            self.writes_with_id = number.saturating_add(1);
        }
        outcome
    }

    /// Follows the table in [`crate::kv`]. Returns whether the command has succeeded.
    fn execute(&mut self, command: &Command, if_exists: IfExists) -> bool {
        let Some((hash, place)) = command.key().map(|key| self.find(key)) else { return true };
        let store = Arc::make_mut(&mut self.stores[shard(hash)]);
        let others = self.keys - store.len();
        match (command, place) {
            (Command::Put { key, value }, Err(place)) => store.insert(place, (hash, key.clone(), value.clone())),
            (Command::Put { value, .. }, Ok(place)) if if_exists == IfExists::Overwrite => {
                store[place].2 = value.clone();
            }
            (Command::Delete { .. }, Ok(place)) => drop(store.remove(place)),
            _ => return false,
        }
        self.keys = others + store.len();
        true
    }

    /// Equal logs give equal bytes, which a new leader needs to continue the transfer of a snapshot.
    pub(super) fn encode(&self) -> Arc<[u8]> {
        let pairs: Vec<_> = self.pairs().collect();
        let outcomes: Vec<_> = self.outcomes.iter().flat_map(|shard| shard.iter()).collect();
        // A vector that grows and is then copied would need three times the memory.
        let state = (self.writes_with_id, pairs, outcomes);
        let size = postcard::serialize_with_flavor(&state, Size::default()).expect("all lengths are known");
        let mut bytes: Arc<[u8]> = std::iter::repeat_n(0, size).collect();
        postcard::to_slice(&state, Arc::make_mut(&mut bytes)).expect("it has this size");
        bytes
    }

    /// Whether [`Machine::decode`] would succeed. It copies no key and no value.
    pub(super) fn is_readable(bytes: &[u8]) -> bool {
        postcard::from_bytes::<Encoded<'_>>(bytes).is_ok()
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
