//! Which directory `recover` chooses, what it reports of the others, and what it salvages.

use std::sync::Arc;
use std::time::Instant;

use super::folder::Memory;
use crate::addons::server::identity::{ClusterId, Facts};
use crate::addons::server::lineage::{Lineage, leader_noop};
use crate::addons::server::machine::Machine;
use crate::addons::server::recovery::{Compacted, Recovery, RecoveryError, Survivor, Turnout, choose_source};
use crate::addons::server::wire::Prefix;
use crate::addons::server::{Batch, Folder, WITHOUT_ID};
use crate::kv::{Command, Request};
use crate::protocol::Durable;
use crate::raft::{Content, Disk, Entry, Members, Snapshot, Write};
use crate::types::{LogIndex, NodeId, Term};

/// Parses a term and a write: `2:x=1` is a put, `2:x=1!` one that overwrites, `2:#7` proposes a cluster ID, and `2:~7`
/// is the no-op of a leader with that random number. A term without such a no-op is one of release 0.1.7.
fn entry(text: &str) -> Entry {
    let (term, write) = text.split_once(':').unwrap();
    let request = match write.trim_end_matches('!').split_once('=') {
        Some((key, value)) => Request::new(WITHOUT_ID, 0, Command::Put { key: key.into(), value: value.into() }),
        None if write.starts_with('~') => leader_noop(write[1..].parse().unwrap()),
        None => ClusterId(write[1..].parse().unwrap()).proposal(),
    };
    Entry::plain(Term(term.parse().unwrap()), request.for_store(write.ends_with('!')))
}

/// The directory of a founder with this log. Each entry is stored by itself. At a `|` the node takes a snapshot, and at
/// a `*` it learns that the cluster ID is committed.
fn directory(founders: u8, log: &str) -> Memory {
    let folder = Memory::new("", usize::MAX);
    let (mut storage, _) = folder.open(NodeId(1), founders).unwrap();
    let vote = Write::TermAndVote { term: Term(9), vote: None };
    storage.store(&Batch { writes: vec![vote], ..Batch::default() }, Instant::now()).unwrap();
    let mut uncompacted = Disk::default();
    for word in log.split_whitespace() {
        let last = uncompacted.log().last_index();
        let machine = Machine::after_all_entries(uncompacted.clone()).ok().unwrap();
        let mut batch = Batch::default();
        match word {
            "*" => batch.facts = Some(Facts { cluster_id: ClusterId::of(&machine), ..Facts::default() }),
            "|" => {
                let base = uncompacted.log().base_at(last).unwrap();
                let data = machine.encode(&Lineage::of_disk(&storage.disk).encode());
                let snapshot = Arc::new(Snapshot::new(base, Members::first(founders), data));
                batch.writes.push(Write::Install { term: None, snapshot });
            }
            _ => {
                let write = Write::Entries { term: None, after: last, entries: [entry(word)].into() };
                uncompacted.write(&write);
                batch.writes.push(write);
            }
        }
        storage.store(&batch, Instant::now()).unwrap();
    }
    storage.seal().unwrap();
    folder
}

fn survivor(name: &str, folder: Memory) -> Survivor {
    Survivor::read(name.into(), Arc::new(folder)).ok().unwrap()
}

fn indexes(entries: &[(LogIndex, Entry)]) -> Vec<u64> {
    entries.iter().map(|(index, _)| index.0).collect()
}

/// The chosen log, the other one, and then its compacted part and its left-out entries.
type Case = (&'static str, &'static str, Compacted, &'static [u64]);

#[test]
fn every_entry_that_the_chosen_log_lacks_is_reported() {
    let forked = |index| Compacted::Forked { up_to: LogIndex(index) };
    let not_comparable = |index| Compacted::NotComparable { up_to: LogIndex(index) };
    let cases: &[Case] = &[
        ("1:a=1 1:b=1", "1:a=1", Compacted::Kept, &[]),
        ("1:a=1 1:b=1 |", "", Compacted::Kept, &[]),
        ("1:a=1 | 1:b=1", "1:a=1 1:b=1 |", Compacted::Kept, &[]),
        ("1:a=1 1:a=2! | 1:b=1", "1:a=1 1:a=2!", Compacted::Kept, &[]),
        // A later term beats a longer log.
        ("1:a=1 2:b=1", "1:a=1 1:c=1 1:d=1", Compacted::Kept, &[2, 3]),
        // Raft would take these logs for equal.
        ("1:a=1 1:b=1", "1:a=1 1:b=2", Compacted::Kept, &[2]),
        ("1:a=1 1:a=2", "1:a=1 1:a=2!", Compacted::Kept, &[2]),
        ("1:a=1 2:b=1", "1:a=1 1:c=1 | 1:d=1", forked(2), &[3]),
        ("2:b=1", "1:a=1 1:c=1 |", forked(2), &[]),
        ("1:a=1 1:b=1 1:c=1 |", "1:a=1 1:b=1", not_comparable(2), &[]),
        ("1:a=1 1:b=1 | 3:c=1", "1:a=1 1:x=1 1:y=1", not_comparable(1), &[2, 3]),
        ("1:a=1 1:b=1 | 3:c=1", "1:a=1 2:b=1", not_comparable(1), &[2]),
        // With lineages, a node that was only behind is told from a fork, even if both sides have compacted.
        ("1:~1 1:a=1 | 1:a=2! 2:~2 2:a=3! |", "1:~1 1:a=1 | 1:a=2!", Compacted::Kept, &[]),
        ("1:~1 1:a=1 2:~2 2:b=1 2:c=1 |", "1:~1 1:a=1 1:x=1", Compacted::Kept, &[3]),
        ("1:~1 1:a=1 2:~2 2:b=1 2:c=1 |", "1:~1 1:a=1 1:x=1 | 1:y=1", forked(3), &[4]),
        ("1:~1 2:~2 2:a=1 2:b=1 |", "1:~1 2:~3 2:a=1 |", forked(3), &[]),
        // An entry that both logs have vouches for the earlier ones of release 0.1.7.
        ("1:a=1 2:~1 2:b=1 2:c=1 |", "1:a=1 | 2:~1 2:b=1", Compacted::Kept, &[]),
    ];
    for &(chosen, other, compacted, entries) in cases {
        let survivors = [survivor("chosen", directory(3, chosen)), survivor("other", directory(3, other))];
        let source = choose_source(&survivors).ok().unwrap();
        assert_eq!(source.name, "chosen", "{chosen} / {other}");
        let left_out = Recovery::load(source).ok().unwrap().left_out_from(&survivors[1]).ok().unwrap();
        let found = (left_out.compacted, indexes(&left_out.entries));
        assert_eq!(found, (compacted, entries.to_vec()), "{chosen} / {other}");
    }
}

#[test]
fn directories_of_different_clusters_are_rejected() {
    for (first, founders, second, are_different) in [
        ("1:#1 *", 3, "1:#2 *", true),
        // Release 0.1.2 keeps the ID only in its store.
        ("1:#1 *", 3, "1:#2 |", true),
        ("1:#1 * 1:a=1", 3, "2:b=1", true),
        ("1:a=1", 2, "1:a=1", true),
        // Two leaders of one cluster have each proposed an ID.
        ("2:#1 * 2:a=1", 3, "1:#2", false),
        ("1:#1 *", 3, "1:#1 1:a=1", false),
        ("1:#1 *", 4, "", false),
    ] {
        let mut survivors = [survivor("first", directory(3, first)), survivor("second", directory(founders, second))];
        for _ in 0..2 {
            let is_rejected = matches!(choose_source(&survivors), Err(RecoveryError::DifferentClusters { .. }));
            assert_eq!(is_rejected, are_different, "{first} / {second}");
            survivors.reverse();
        }
    }
}

#[test]
fn damage_at_any_byte_of_the_log_is_noticed_and_leaves_an_earlier_state() {
    let folder = directory(3, "1:a=1 | 1:b=1 1:c=1 1:d=1");
    let wal = folder.read("wal").unwrap();
    let mut salvaged = Vec::new();
    for position in 0..wal.len() {
        let mut damaged = wal.clone();
        damaged[position] ^= 1;
        let source = survivor("damaged", folder.with("wal", Some(&damaged)));
        assert!(source.damage.is_some(), "byte {position}");
        let recovery = Recovery::load(&source).ok().unwrap();
        assert!(recovery.left_out_from(&source).ok().unwrap().is_empty());
        salvaged.push(recovery.keys());
    }
    salvaged.dedup();
    assert_eq!(salvaged, [1, 2, 3, 4]);
}

#[test]
fn a_log_without_its_snapshot_is_reported_and_can_use_that_of_another_node() {
    let without_snapshot = directory(3, "1:#1 * 1:a=1 | 1:b=1 1:c=1").with("snapshot", None);
    let survivors = [survivor("damaged", without_snapshot.clone()), survivor("behind", directory(3, "1:#1 * 1:a=1"))];
    assert!(matches!(choose_source(&survivors[..1]), Err(RecoveryError::NoEntries)));
    let source = choose_source(&survivors).ok().unwrap();
    let left_out = Recovery::load(source).ok().unwrap().left_out_from(&survivors[0]).ok().unwrap();
    assert_eq!((source.name.as_str(), indexes(&left_out.entries)), ("behind", vec![3, 4]));

    // The number of founders is part of a file's owner.
    for (log, keys) in [("1:#1 1:a=1 |", Some(3)), ("1:#1 1:a=2 |", None)] {
        let snapshot = directory(2, log).read("snapshot").unwrap();
        let mixed = [survivor("mixed", without_snapshot.with("snapshot", Some(&snapshot)))];
        let recovery = choose_source(&mixed).and_then(Recovery::load).ok();
        assert_eq!(recovery.as_ref().map(Recovery::keys), keys);
        assert!(recovery.is_none_or(|recovery| recovery.left_out_from(&mixed[0]).is_ok()));
    }
}

#[test]
fn a_directory_that_changes_between_two_reads_is_rejected() {
    let folder = directory(3, "1:a=1");
    let source = survivor("changing", folder.clone());
    let (mut storage, _) = folder.open(NodeId(1), 3).unwrap();
    let write = Write::Entries { term: None, after: LogIndex(1), entries: [entry("1:b=1")].into() };
    storage.store(&Batch { writes: vec![write], ..Batch::default() }, Instant::now()).unwrap();
    assert!(matches!(Recovery::load(&source), Err(RecoveryError::Changed { .. })));
}

#[test]
fn the_former_voters_count_too_until_their_change_is_known_to_be_committed() {
    let folder = directory(3, "1:a=1");
    let (mut storage, _) = folder.open(NodeId(1), 3).unwrap();
    let is_enough = || {
        let survivors = [survivor("n1", folder.after_kill(None))];
        Turnout::count(&survivors[0], &survivors).unwrap().is_enough()
    };
    let removal = Entry { content: Content::Members(Members::first(2)), ..entry("1:b=1") };
    let writes = vec![Write::Entries { term: None, after: LogIndex(1), entries: [removal].into() }];
    storage.store(&Batch { writes, ..Batch::default() }, Instant::now()).unwrap();
    assert!(!is_enough());

    let committed = Prefix::of(storage.disk.log(), LogIndex(2));
    storage.store(&Batch { committed, ..Batch::default() }, Instant::now()).unwrap();
    assert!(is_enough());
}
