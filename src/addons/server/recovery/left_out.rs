//! Finds what a log has that the chosen one lacks.
//!
//! Usually that is the tail of a deposed leader, which no client was told about. After a fork, the same kind of entries
//! may have been acknowledged. The logs can't tell the two apart, so the operator gets to see all of them.

use serde_json::json;

use crate::addons::server::identity::ClusterId;
use crate::addons::server::is_client_write;
use crate::addons::server::lineage::Lineage;
use crate::kv::{Command, Request};
use crate::raft::{Base, Content, Disk, Entry, Log};
use crate::types::LogIndex;

/// Enough of the chosen log to recognize its entries, in a fraction of its memory.
pub(super) struct Outline {
    base: Base,
    entries: Vec<Signature>,
    lineage: Lineage,
}

/// Identifies an entry, along with all entries before it.
#[derive(Clone, Copy, PartialEq)]
struct Signature {
    digest: Option<u64>,
    /// The digest doesn't cover this flag. Only leaders of release 0.1.7 or earlier can differ in nothing else.
    overwrites: bool,
}

impl Signature {
    fn of(log: &Log, index: LogIndex, entry: &Entry) -> Signature {
        let overwrites = entry.request().is_some_and(|request| request.overwrites());
        Signature { digest: log.digest_at(index), overwrites }
    }
}

impl Outline {
    pub(super) fn of(disk: &Disk) -> Outline {
        let log = disk.log();
        let entries = log.numbered_entries().map(|(index, entry)| Signature::of(log, index, entry)).collect();
        Outline { base: log.base(), entries, lineage: Lineage::of_disk(disk) }
    }

    /// Returns `None` if the entry is compacted or past the end.
    fn signature_at(&self, index: LogIndex) -> Option<Signature> {
        let position = index.0.checked_sub(self.base.index.next().0)?;
        self.entries.get(usize::try_from(position).ok()?).copied()
    }

    /// Whether the chosen log begins like `log` up to `index`. Returns `None` if that can't be told.
    fn has_prefix(&self, log: &Log, lineage: &Lineage, index: LogIndex) -> Option<bool> {
        if index > self.base.index {
            let chosen = self.signature_at(index);
            return Some(match log.get(index) {
                Some(entry) => chosen == Some(Signature::of(log, index, entry)),
                None => chosen.is_some_and(|chosen| chosen.digest == log.digest_at(index)),
            });
        }
        // A digest covers all earlier entries.
        if index == LogIndex::ZERO || log.digest_at(self.base.index) == Some(self.base.digest) {
            return Some(true);
        }
        // Terms never decrease along a log, so the snapshot has no entry of a later term than its last one.
        if index == self.base.index || log.term_at(index) > Some(self.base.term) {
            return Some(false);
        }
        lineage.agrees_with(&self.lineage, index)
    }
}

/// What is known about the entries of a log that its own snapshot or the chosen one has replaced.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(in crate::addons::server) enum Compacted {
    /// The chosen log has all of their writes, except those in [`LeftOut::entries`].
    Kept,
    /// The chosen log lacks some entries of this log's snapshot, which were committed.
    Forked { up_to: LogIndex },
    /// The chosen snapshot has replaced some of them, and the lineages of the two logs don't cover those.
    NotComparable { up_to: LogIndex },
}

pub(in crate::addons::server) type NumberedEntry = (LogIndex, Entry);

pub(in crate::addons::server) struct LeftOut {
    /// The entries that the chosen log is known to lack.
    pub entries: Vec<NumberedEntry>,
    pub compacted: Compacted,
}

impl LeftOut {
    /// Compares `log`, which has this `lineage`, with the `chosen` one.
    pub(super) fn find(log: &Log, lineage: &Lineage, chosen: &Outline) -> LeftOut {
        let base = log.base().index;
        let mut compacted = match chosen.has_prefix(log, lineage, base) {
            Some(true) => Compacted::Kept,
            Some(false) => Compacted::Forked { up_to: base },
            None => Compacted::NotComparable { up_to: base },
        };
        let is_forked = matches!(compacted, Compacted::Forked { .. });
        let mut entries = Vec::new();
        for (index, entry) in log.numbered_entries() {
            match chosen.has_prefix(log, lineage, index) {
                // That settles any doubt about earlier entries, too.
                Some(true) => compacted = Compacted::Kept,
                None if !is_forked => {
                    if is_client_write(entry) {
                        compacted = Compacted::NotComparable { up_to: index };
                    }
                }
                Some(false) | None => entries.push((index, entry.clone())),
            }
        }
        LeftOut { entries, compacted }
    }

    pub(in crate::addons::server) fn is_empty(&self) -> bool {
        self.entries.is_empty() && self.compacted == Compacted::Kept
    }

    /// Whether what is left out may include a write that a client was told about.
    pub(in crate::addons::server) fn may_have_writes(&self) -> bool {
        self.compacted != Compacted::Kept || self.entries.iter().any(|(_, entry)| is_client_write(entry))
    }
}

/// One line of the report.
pub(in crate::addons::server) fn describe_entry((index, entry): &NumberedEntry) -> String {
    let content = match &entry.content {
        Content::Command { request, .. } => describe_request(request),
        Content::Members(members) => format!("members {members}"),
    };
    format!("entry {index}, term {}: {content}", entry.term)
}

/// Keys and values are whole and in JSON, so that the operator can repeat the write.
fn describe_request(request: &Request) -> String {
    if let Some(id) = ClusterId::proposed_by(request) {
        return format!("cluster ID {id}");
    }
    match &request.command {
        Command::Put { key, value } if request.overwrites() => {
            format!("put {} {} (overwrite)", json!(key), json!(value))
        }
        Command::Put { key, value } => format!("put {} {}", json!(key), json!(value)),
        Command::Delete { key } => format!("delete {}", json!(key)),
        Command::Get { .. } | Command::Noop => "no-op".into(),
    }
}
