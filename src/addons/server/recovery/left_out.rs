//! Finds what a log has that the chosen one lacks.
//!
//! Usually that is the tail of a deposed leader, which no client was told about. After a fork, the same kind of entries
//! may have been acknowledged. The logs can't tell the two apart, so the operator gets to see all of them.

use serde_json::json;

use crate::addons::server::identity::ClusterId;
use crate::addons::server::machine::Machine;
use crate::kv::{Command, Request};
use crate::raft::{Base, Content, Entry, Log};
use crate::types::LogIndex;

/// Enough of the chosen log to recognize its entries, in a fraction of its memory.
pub(super) struct Outline {
    base: Base,
    entries: Vec<Signature>,
}

/// Identifies an entry, along with all entries before it.
#[derive(Clone, Copy, PartialEq)]
struct Signature {
    digest: Option<u64>,
    /// The digest doesn't cover this flag.
    overwrites: bool,
}

impl Signature {
    fn of(log: &Log, index: LogIndex, entry: &Entry) -> Signature {
        let overwrites = entry.request().is_some_and(|request| request.overwrites());
        Signature { digest: log.digest_at(index), overwrites }
    }
}

impl Outline {
    pub(super) fn of(log: &Log) -> Outline {
        let entries = log.numbered_entries().map(|(index, entry)| Signature::of(log, index, entry)).collect();
        Outline { base: log.base(), entries }
    }

    /// Returns `None` if the entry is compacted or past the end.
    fn signature_at(&self, index: LogIndex) -> Option<Signature> {
        let position = index.0.checked_sub(self.base.index.next().0)?;
        self.entries.get(usize::try_from(position).ok()?).copied()
    }

    fn digest_at(&self, index: LogIndex) -> Option<u64> {
        if index == self.base.index { Some(self.base.digest) } else { self.signature_at(index)?.digest }
    }
}

/// What is known about the entries of a log that its own snapshot or the chosen one has replaced.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(in crate::addons::server) enum Compacted {
    /// The chosen log has all of them.
    Kept,
    /// The chosen log lacks some entries of this log's snapshot, which were committed.
    Forked { up_to: LogIndex },
    /// The chosen snapshot reaches further than the part in which the two logs could be shown to agree.
    NotComparable { up_to: LogIndex },
}

pub(in crate::addons::server) type NumberedEntry = (LogIndex, Entry);

pub(in crate::addons::server) struct LeftOut {
    /// The entries that the chosen log is known to lack.
    pub entries: Vec<NumberedEntry>,
    pub compacted: Compacted,
    /// The writes that can't be compared and of which the new store shows no sign. A later write may explain that.
    pub doubtful_writes: Vec<NumberedEntry>,
}

impl LeftOut {
    /// Compares `log` with the `chosen` one, whose entries have produced `machine`.
    pub(super) fn find(log: &Log, chosen: &Outline, machine: &Machine) -> LeftOut {
        let compacted = compare_compacted(log, chosen);
        let mut left_out = LeftOut { entries: Vec::new(), compacted, doubtful_writes: Vec::new() };
        for (index, entry) in log.numbered_entries() {
            // Terms never decrease along a log, so the snapshot has no entry of a later term than its last one.
            let may_be_in_snapshot = index <= chosen.base.index && entry.term <= chosen.base.term;
            if !may_be_in_snapshot {
                if chosen.signature_at(index) != Some(Signature::of(log, index, entry)) {
                    left_out.entries.push((index, entry.clone()));
                }
            } else if compacted != Compacted::Kept && is_unreflected_write(entry, machine) {
                left_out.doubtful_writes.push((index, entry.clone()));
            }
        }
        left_out
    }

    pub(in crate::addons::server) fn is_empty(&self) -> bool {
        self.entries.is_empty() && self.compacted == Compacted::Kept
    }

    /// Whether the log shows something that the chosen one lacks, rather than merely being too old to compare.
    pub(in crate::addons::server) fn suggests_fork(&self) -> bool {
        let has_other_snapshot = matches!(self.compacted, Compacted::Forked { .. });
        has_other_snapshot || !self.entries.is_empty() || !self.doubtful_writes.is_empty()
    }
}

/// A digest covers all earlier entries, so the later of the two snapshots is the only point that needs comparing.
fn compare_compacted(log: &Log, chosen: &Outline) -> Compacted {
    let own_base = log.base().index;
    let later_base = own_base.max(chosen.base.index);
    let is_empty = log.last_index() == LogIndex::ZERO;
    if is_empty || log.digest_at(later_base) == chosen.digest_at(later_base) {
        Compacted::Kept
    } else if own_base == later_base {
        Compacted::Forked { up_to: own_base }
    } else {
        Compacted::NotComparable { up_to: later_base.min(log.last_index()) }
    }
}

fn is_unreflected_write(entry: &Entry, machine: &Machine) -> bool {
    entry.request().is_some_and(|request| request.origin.is_some() && !machine.reflects(request))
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
