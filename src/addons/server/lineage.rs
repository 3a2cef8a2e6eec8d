//! Compares two logs at an entry that one of them has compacted.
//!
//! A snapshot has only the digest of its last entry. That can't tell a follower that is merely behind from one whose
//! committed entries the leader never had. So each leader begins its term with a no-op that contains a random number,
//! and each snapshot lists which entries were written by which of these leaders, much like the timeline history of
//! PostgreSQL.
//!
//! Even if old copies of directories elect two leaders for one term, their no-ops differ. One process fills each index
//! of its term only once, so two logs are equal up to an index exactly if the same process wrote their entries there.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::LEADER_NOOP;
use super::identity::ClusterId;
use crate::kv::{Command, Request};
use crate::raft::{Base, Disk, Entry, Log, Snapshot};
use crate::types::{LogIndex, Term};

/// A snapshot lists this many of the latest leaders. docs/limits.md states it.
const REMEMBERED_LEADERS: usize = 1000;
/// The last byte of a snapshot's data if that ends with a lineage, which is also its version. The data of the store
/// itself ends with 0 or 1.
const TAG: u8 = 0xc3;

/// The entries that one process wrote as the leader of one term.
#[derive(Clone, Copy, Serialize, Deserialize)]
struct LeaderPeriod {
    term: Term,
    first: LogIndex,
    last: LogIndex,
    /// The digest of the log up to `first`, which covers the random number.
    #[serde(with = "postcard::fixint::le")]
    id: u64,
}

/// The leader periods of a log, oldest first. It lacks those whose leader ran release 0.1.7 or earlier, and those that
/// began within a snapshot of such a release.
#[derive(Default)]
pub(super) struct Lineage(Vec<LeaderPeriod>);

/// The no-op with which a process begins its terms as the leader. `number` must be random.
pub(super) fn leader_noop(number: u64) -> Arc<Request> {
    Request::new(LEADER_NOOP, number, Command::Noop)
}

/// Whether this entry has a random number and is the first of its term. `init` writes one, too: the cluster ID.
fn begins_period(index: LogIndex, entry: &Entry) -> bool {
    let Some(request) = entry.request() else { return false };
    let is_from_init = index == LogIndex(1) && ClusterId::proposed_by(request).is_some();
    is_from_init || matches!(request.origin, Some((LEADER_NOOP, _)))
}

impl Lineage {
    /// The lineage up to the entry `end` of a log that continues `snapshot`.
    pub(super) fn up_to(end: LogIndex, snapshot: Option<&Snapshot>, log: &Log) -> Lineage {
        let Lineage(mut periods) = snapshot.map(|snapshot| Lineage::in_snapshot(&snapshot.data)).unwrap_or_default();
        let mut first = snapshot.map_or(log.base().index, |snapshot| snapshot.index).next();
        // Each round covers all entries of one term.
        while first <= end
            && let Some(entry) = log.get(first)
        {
            let term = entry.term;
            let last = log.find_conflict_by_term(end, term);
            if begins_period(first, entry) {
                let id = log.digest_at(first).expect("the log has this entry");
                periods.push(LeaderPeriod { term, first, last, id });
            } else if let Some(continued) = periods.last_mut().filter(|period| period.term == term) {
                continued.last = last;
            }
            first = last.next();
        }
        Lineage(periods)
    }

    pub(super) fn of_disk(disk: &Disk) -> Lineage {
        Lineage::up_to(disk.log().last_index(), disk.snapshot(), disk.log())
    }

    /// The lineage of a recovered cluster, whose nodes all start from one snapshot that ends at `base`.
    pub(super) fn starting_at(base: Base) -> Lineage {
        Lineage(vec![LeaderPeriod { term: base.term, first: base.index, last: base.index, id: base.digest }])
    }

    /// Whether the two logs are equal up to `index`. Returns `None` if either lineage doesn't cover that entry.
    pub(super) fn agrees_with(&self, other: &Lineage, index: LogIndex) -> Option<bool> {
        Some(self.id_at(index)? == other.id_at(index)?)
    }

    fn id_at(&self, index: LogIndex) -> Option<u64> {
        let period = self.0.get(self.0.partition_point(|period| period.last < index))?;
        (period.first <= index).then_some(period.id)
    }

    /// The bytes that follow the store in a snapshot's data, where release 0.1.7 ignores them. They end with their
    /// length, so that they can be found without decoding the store.
    pub(super) fn encode(&self) -> Vec<u8> {
        let latest = &self.0[self.0.len().saturating_sub(REMEMBERED_LEADERS)..];
        let mut bytes = postcard::to_vec(latest).expect("all lengths are known");
        let length = u32::try_from(bytes.len()).expect("the periods are limited");
        bytes.extend(length.to_le_bytes());
        bytes.push(TAG);
        bytes
    }

    /// The lineage at the end of a snapshot's data. It is empty if there is none.
    pub(super) fn in_snapshot(data: &[u8]) -> Lineage {
        let decode = || {
            let (rest, length) = data.strip_suffix(&[TAG])?.split_last_chunk()?;
            let start = rest.len().checked_sub(u32::from_le_bytes(*length) as usize)?;
            postcard::from_bytes(&rest[start..]).ok()
        };
        Lineage(decode().unwrap_or_default())
    }
}
