//! What survives a crash, and how it is written: term, vote, log and snapshot (paper, Figure 2 and §7).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::kv::Request;
use crate::protocol::{Durable, InitialDisk};
use crate::raft::{Config, Entry, Log, Members, Snapshot};
use crate::rng::StableHasher;
use crate::types::{LogIndex, NodeId, Term};

/// The disk of a Raft node. Empty before its first start.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// `currentTerm`.
    pub(super) term: Term,
    /// `votedFor`.
    pub(super) vote: Option<NodeId>,
    pub(super) log: Log,
    /// The latest snapshot. The log may still have some of its entries, but never starts after a gap.
    pub(super) snapshot: Option<Arc<Snapshot>>,
    /// The incomplete last write, if a crash interrupted one.
    pub(super) torn: Option<TornWrite>,
    /// The rest of the node's initial state, if a scenario gives one.
    pub(super) given: Option<Arc<GivenStart>>,
}

/// The parts of a given state that are not on the disk of a real node.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct GivenStart {
    /// `commitIndex` at the first start. A crash forgets it like any other.
    pub(super) commit: LogIndex,
    /// The members before the first entry, unless there is a snapshot.
    pub(super) members: Members,
    /// The log with the entries that the snapshot has replaced. From it the invariants learn which entries are
    /// committed.
    pub(super) log: Log,
}

/// An incomplete write at the end of a disk. Its checksum does not match its data.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct TornWrite {
    /// The checksum that the write contains.
    stated: u64,
    /// The checksum of the data that reached the disk.
    found: u64,
}

impl TornWrite {
    /// Whether the write is complete after all. A node checks this when it starts.
    pub(super) fn is_intact(&self) -> bool {
        self.stated == self.found
    }
}

/// One write to disk. A crash never separates its parts, except that only the first of several entries may arrive.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Write {
    /// Term and vote. If they were separate writes, a crash in between could allow a second vote in the term.
    TermAndVote {
        /// `currentTerm`.
        term: Term,
        /// `votedFor`.
        vote: Option<NodeId>,
    },
    /// Replaces all entries after `after`.
    Entries {
        /// A new term that the node enters with this write, without a vote.
        term: Option<Term>,
        /// The last entry that stays.
        after: LogIndex,
        /// The new entries.
        entries: Arc<[Entry]>,
    },
    /// Replaces the entries up to `base` with a snapshot that the node has taken itself.
    Compact {
        /// The snapshot. It may include later entries that stay in the log.
        snapshot: Arc<Snapshot>,
        /// The last entry to remove.
        base: LogIndex,
    },
    /// Installs a leader's snapshot. Later entries stay if the log matches the snapshot (§7).
    Install {
        /// A new term that the node enters with this write, without a vote.
        term: Option<Term>,
        /// The snapshot.
        snapshot: Arc<Snapshot>,
    },
}

/// Reports which write has reached the disk.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Receipt {
    /// The term, and the vote in it.
    TermAndVote(Term),
    /// The log up to the entry with this index and term.
    Entries(LogIndex, Term),
    /// A snapshot up to this index.
    Snapshot(LogIndex),
}

impl Disk {
    /// A disk with initial data. Terms must not decrease along the log, and the current term must not be lower.
    pub(super) fn with_initial(config: &Config, initial: &InitialDisk) -> Result<Disk, String> {
        let mut log = Log::default();
        for (term, command) in &initial.slots {
            let term = Term(*term);
            let last = log.last_term();
            if term.0 == 0 {
                return Err("an entry is of term 0: expected terms from 1 on".to_string());
            }
            if term < last {
                return Err(format!("an entry of term {term} follows one of term {last}: terms never decrease"));
            }
            log.append(Entry::plain(term, Request::without_client(command.clone())));
        }
        let last = log.last_term();
        let term = initial.epoch.map_or(last, Term);
        if term < last {
            return Err(format!("term {term} is below {last}, the term of the last entry"));
        }
        match initial.vote {
            Some(vote) if term.0 == 0 => Err(format!("a vote for {vote} in term 0: expected a term from 1 on")),
            Some(vote) if vote.0 > config.nodes => {
                Err(format!("a vote for {vote}, which does not exist: expected n1 to n{}", config.nodes))
            }
            vote => Ok(Disk { term, vote, log, ..Disk::default() }),
        }
    }

    /// What a scenario has given besides term, vote and log.
    pub(super) fn given(&self) -> Option<&GivenStart> {
        self.given.as_deref()
    }

    /// Enters the new term that a write carries, if any. A new term begins without a vote.
    fn enter_term(&mut self, term: Option<Term>) {
        if let Some(term) = term {
            assert!(term > self.term, "a vote stays until the next term");
            self.term = term;
            self.vote = None;
        }
    }
}

impl Durable for Disk {
    type Write = Write;
    type Receipt = Receipt;

    fn write(&mut self, write: &Write) -> Receipt {
        // The new write overwrites an incomplete one.
        self.torn = None;
        match write {
            Write::TermAndVote { term, vote } => {
                assert!(*term >= self.term, "the term never decreases");
                self.term = *term;
                self.vote = *vote;
                Receipt::TermAndVote(*term)
            }
            Write::Entries { term, after, entries } => {
                self.enter_term(*term);
                self.log.replace_after(*after, entries);
                Receipt::Entries(self.log.last_index(), self.log.last_term())
            }
            Write::Compact { snapshot, base } => {
                self.log.compact(*base);
                self.snapshot = Some(snapshot.clone());
                Receipt::Snapshot(snapshot.index)
            }
            Write::Install { term, snapshot } => {
                self.enter_term(*term);
                self.log.install(snapshot.base());
                self.snapshot = Some(snapshot.clone());
                Receipt::Snapshot(snapshot.index)
            }
        }
    }

    /// Carries out a write that a crash interrupts after `whole` entries. Each entry has a checksum of its own, so the
    /// complete ones stay. Any other incomplete write changes nothing, since it does not replace the old data until it
    /// is complete.
    fn tear(&mut self, write: &Write, whole: u64) {
        let stated = match write {
            Write::TermAndVote { term, .. } => term.0,
            Write::Compact { snapshot, .. } | Write::Install { snapshot, .. } => snapshot.checksum(),
            Write::Entries { term, after, entries } => {
                // At least the last entry is incomplete, or the write would not be torn.
                let max_complete = entries.len().saturating_sub(1);
                let complete = usize::try_from(whole).unwrap_or(0).min(max_complete);
                if complete > 0 {
                    self.enter_term(*term);
                    self.log.replace_after(*after, &entries[..complete]);
                }
                entries.get(complete).map_or(0, Entry::digest)
            }
        };
        // The damaged bytes are not simulated. All that matters is that their checksum differs from the stated one.
        let found = StableHasher::of(&(stated, "torn"));
        self.torn = Some(TornWrite { stated, found });
    }

    fn forget_first_start(&mut self) {
        if let Some(given) = &mut self.given {
            Arc::make_mut(given).commit = LogIndex::ZERO;
        }
    }

    fn describe(write: &Write) -> String {
        let new_term = |term: &Option<Term>| term.map(|term| format!("term {term}, ")).unwrap_or_default();
        match write {
            Write::TermAndVote { term, vote: None } => format!("term {term}"),
            Write::TermAndVote { term, vote: Some(vote) } => format!("term {term}, vote {vote}"),
            Write::Entries { term, after, entries } => {
                let terms: Vec<String> = entries.iter().map(|entry| entry.term.to_string()).collect();
                format!("{}entries after {after}: terms {}", new_term(term), terms.join(" "))
            }
            Write::Compact { snapshot, .. } => format!("snapshot up to {}", snapshot.index),
            Write::Install { term, snapshot } => format!("{}snapshot up to {}", new_term(term), snapshot.index),
        }
    }
}
