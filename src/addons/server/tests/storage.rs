//! Crashes at every operation, and damage at every byte. Omitting any one fsync must lose a write.

use std::fs;
use std::sync::Arc;
use std::time::{Duration, Instant};

use super::folder::{CLUSTER, Memory, SYNCS};
use super::{Dice, put};
use crate::addons::server::storage::Contents;
use crate::addons::server::wire::Prefix;
use crate::addons::server::{Batch, Folder, Storage, record};
use crate::protocol::Durable;
use crate::raft::{Base, Disk, Entry, Members, Snapshot, Write};
use crate::types::{LogIndex, NodeId, Term};

/// Batches of writes that cover every way of changing the files. An empty batch stands for an idle moment, at which the
/// log is sealed. Some tests pick a prefix by its length, so the batches are numbered.
fn workload() -> Vec<Vec<Write>> {
    let vote = |term, node| Write::TermAndVote { term: Term(term), vote: Some(NodeId(node)) };
    let entries = |new_term: Option<u64>, after, terms: &[u64]| {
        let entries = terms.iter().map(|term| Entry::plain(Term(*term), put(after, "key", "value"))).collect();
        Write::Entries { term: new_term.map(Term), after: LogIndex(after), entries }
    };
    let start = [vote(1, 1), entries(None, 0, &[1, 1, 1]), entries(Some(2), 2, &[2; 5])];
    let own_disk = after(&Disk::default(), &start);
    let own_entry = |index| own_disk.log().base_at(LogIndex(index)).unwrap();
    let unknown_entry = |index| Base { index: LogIndex(index), term: Term(4), ..Base::default() };
    let snapshot = |base: Base| Arc::new(Snapshot::new(base, Members::first(3), format!("{base:?}").as_bytes().into()));
    let compact = |index, base| Write::Compact { snapshot: snapshot(own_entry(index)), base: LogIndex(base) };
    let install = |term: Option<u64>, base| Write::Install { term: term.map(Term), snapshot: snapshot(base) };
    let [first, second, third] = start;
    vec![
        // 1 to 4: a vote, three entries, and five that overwrite the last of them.
        vec![first],
        vec![second],
        vec![third],
        vec![],
        // 5 and 6: snapshots that agree with the log.
        vec![compact(3, 2), vote(2, 2)],
        vec![compact(4, 4), install(None, own_entry(5))],
        // 7 and 8: entries, and then a snapshot, that conflict with the log.
        vec![entries(Some(3), 6, &[3, 3])],
        vec![install(Some(4), unknown_entry(7))],
        // 9 to 12: a snapshot far beyond the log, and appends after it.
        vec![vote(5, 3), install(None, unknown_entry(20))],
        vec![entries(None, 20, &[5, 5])],
        vec![],
        vec![vote(6, 1)],
    ]
}

/// A copy of `disk` with these writes applied.
fn after(disk: &Disk, writes: &[Write]) -> Disk {
    let mut disk = disk.clone();
    for write in writes {
        disk.write(write);
    }
    disk
}

fn store(storage: &mut Storage, writes: &[Write], now: Instant) -> Result<(), String> {
    storage.store(&Batch { writes: writes.to_vec(), ..Batch::default() }, now).map(drop)
}

/// Stores a batch as a node would: its own snapshots are prepared first, and an empty batch seals the log.
fn store_or_seal(storage: &mut Storage, batch: &[Write]) -> Result<(), String> {
    for write in batch {
        if let Write::Compact { snapshot, .. } = write {
            storage.files.prepare_snapshot(snapshot)?;
        }
    }
    if batch.is_empty() { storage.seal() } else { store(storage, batch, Instant::now()) }
}

/// Stores batches until an operation fails. Returns the states that the directory may hold then: everything that was
/// acknowledged, followed by any prefix of the unfinished batch.
fn run(memory: &Memory, batches: &[Vec<Write>]) -> Vec<Disk> {
    let mut disk = Disk::default();
    let mut unfinished = &[][..];
    let result = memory.open(NodeId(1), 3).and_then(|(mut storage, _)| {
        for batch in batches {
            unfinished = batch;
            store_or_seal(&mut storage, batch)?;
            disk = after(&disk, batch);
            unfinished = &[];
        }
        Ok(())
    });
    let sentence = " (no storage space), so the node is stopping: free some disk space and start it again";
    let has_failed = memory.state().fails_after.is_none();
    assert_eq!(result.is_err_and(|why| why.ends_with(sentence)), has_failed);

    let mut allowed = vec![disk.clone()];
    for write in unfinished {
        let next = after(&disk, std::slice::from_ref(write));
        // The term of an installed snapshot reaches the log before the snapshot is in place.
        if let Write::Install { .. } = write {
            allowed.push(after(&disk, &[next.term_and_vote()]));
        }
        allowed.push(next.clone());
        disk = next;
    }
    // The files lack the entries that are also in the snapshot.
    let install = |snapshot: &Snapshot| Write::Install { term: None, snapshot: Arc::new(snapshot.clone()) };
    allowed.iter().map(|disk| after(disk, disk.snapshot().map(install).as_slice())).collect()
}

/// Whether any of `tries` random power cuts leaves a directory that doesn't open, or whose state isn't `allowed`.
fn power_cut_loses(memory: &Memory, allowed: &[Disk], tries: usize, dice: &Dice) -> bool {
    (0..tries).any(|_| match memory.after_power_cut(dice).open(NodeId(1), 3) {
        Ok((storage, _)) => !allowed.contains(&storage.disk),
        Err(_) => true,
    })
}

/// Whether a restart after a kill can lose a write, if the power fails at any of its operations or after the last.
fn restart_loses(memory: &Memory, allowed: &[Disk], dice: &Dice) -> bool {
    let mut successes = 0;
    loop {
        let restarted = memory.after_kill(Some(successes));
        match restarted.open(NodeId(1), 3) {
            // A node makes promises about everything it finds, so from here on exactly that must survive.
            Ok((storage, _)) => {
                return !allowed.contains(&storage.disk) || power_cut_loses(&restarted, &[storage.disk], 4, dice);
            }
            Err(_) if power_cut_loses(&restarted, allowed, 3, dice) => return true,
            Err(_) => successes += 1,
        }
    }
}

/// Crashes the workload at each operation in turn, with the fsync `ignored` left out. Returns whether any crash loses
/// an acknowledged write.
fn loses_a_write(ignored: &'static str) -> bool {
    let dice = Dice(1.into());
    let batches = workload();
    let mut successes = 0;
    loop {
        let memory = Memory::new(ignored, successes);
        let allowed = run(&memory, &batches);
        let has_finished = memory.state().fails_after.is_some();
        if has_finished {
            return false;
        }
        if restart_loses(&memory, &allowed, &dice) || power_cut_loses(&memory, &allowed, 12, &dice) {
            return true;
        }
        successes += 1;
    }
}

#[test]
fn no_failed_write_kill_or_power_cut_loses_an_acknowledged_write_unless_an_fsync_is_removed() {
    assert!(!loses_a_write(""));
    SYNCS.iter().for_each(|sync| assert!(loses_a_write(sync), "{sync}"));
}

/// The folder after so many batches.
fn folder(count: usize) -> Memory {
    let memory = Memory::new("", 1000);
    run(&memory, &workload()[..count]);
    memory
}

/// Opens a copy of the directory in which the file `name` has these bytes, or is missing. Returns the recovered state
/// and whether there was a warning, or `None` if the directory is rejected.
fn opened(memory: &Memory, name: &str, bytes: Option<&[u8]>) -> Option<(Disk, bool)> {
    let is_clear = |why: &String| why.starts_with("data/") && why.contains("Keep every data directory");
    let opened = memory.with(name, bytes).open(NodeId(1), 3).inspect_err(|why| assert!(is_clear(why), "{why}"));
    opened.ok().map(|(storage, warning)| (storage.disk, warning.is_some()))
}

#[test]
fn what_a_crash_could_have_left_is_repaired_and_other_damage_is_refused() {
    // The log since it was written anew. Its last record is empty after 11 batches, and has writes after 12.
    let history = [12, 11, 10, 9].map(|count| folder(count).read("wal").unwrap());
    for (count, name, other) in [(11, "wal", "snapshot"), (12, "wal", "snapshot"), (12, "snapshot", "wal")] {
        // Without the mark, as in the folder of an earlier release.
        let memory = folder(count).with("synced", None);
        // The log's length one batch earlier, which is where its last record begins.
        let last_record = history[13 - count].len();
        let bytes = memory.read(name).unwrap();
        for at in 0..bytes.len() {
            // A log that is cut off opens as the longest earlier version that fits. A cut snapshot never opens.
            let earlier = history.iter().find(|wal| name == "wal" && wal.len() <= at);
            let expected = earlier.map(|wal| (opened(&memory, name, Some(wal)).unwrap().0, wal.len() < at));
            assert_eq!(opened(&memory, name, Some(&bytes[..at])), expected, "{at} bytes of {name}");
            let flipped = [&bytes[..at], &[bytes[at] ^ 1 << (at % 8)], &bytes[at + 1..]].concat();
            // Only a flipped bit in the last record looks like a torn write.
            let expected = if at >= last_record { expected.map(|(disk, _)| (disk, true)) } else { None };
            assert_eq!(opened(&memory, name, Some(&flipped)), expected, "byte {at} of {name}");
        }
        let old = [1, 5, 6, 8].map(|count| folder(count).read(name).ok());
        for bytes in old.into_iter().chain([None, memory.read(other).ok()]) {
            assert_eq!(opened(&memory, name, bytes.as_deref()), None, "{name}: {bytes:?}");
        }
    }
    let wiped_end = [&history[1][..history[1].len() - 20], &[0; 20]].concat();
    assert_eq!(opened(&folder(11).with("synced", None), "wal", Some(&wiped_end)), None);
}

#[test]
fn no_damage_to_the_end_of_the_log_passes_for_a_crash() {
    for memory in [2, 5, 11, 12].map(folder) {
        let bytes = memory.read("wal").unwrap();
        for (at, fill) in (0..bytes.len()).flat_map(|at| [None, Some(0), Some(0xa5)].map(|fill| (at, fill))) {
            let damaged = [bytes[..at].to_vec(), fill.map_or(Vec::new(), |fill| vec![fill; bytes.len() - at])].concat();
            assert!(damaged == bytes || opened(&memory, "wal", Some(&damaged)).is_none(), "{fill:?} from {at}");
        }
        let whole = opened(&memory, "wal", Some(&bytes));
        for mark in [None, Some(&b"damaged"[..]), Some(&folder(1).read("synced").unwrap())] {
            assert!(whole.is_some() && opened(&memory, "synced", mark) == whole, "{mark:?} demands nothing");
        }
    }
    let memory = folder(3);
    let old = folder(3).read("wal").unwrap();
    memory.open(NodeId(1), 3).unwrap();
    assert_eq!(opened(&memory, "wal", Some(&old)), None, "an earlier generation");
}

#[test]
fn after_a_power_cut_only_the_last_second_of_a_busy_log_can_be_cut_off_unnoticed() {
    let dice = Dice(1.into());
    let began = Instant::now();
    let memory = Memory::new("", 1000);
    let mut storage = memory.open(NodeId(1), 3).unwrap().0;
    let mut logs = Vec::new();
    // A power cut can also tear the mark, but real disks write a sector as a whole.
    let misses = |log: Option<&[u8]>| {
        let cuts = (0..20).map(|_| memory.after_power_cut(&dice));
        let mut whole = cuts.filter(|cut| cut.read("synced").is_ok_and(|mark| record::content(&mark, 0).is_some()));
        whole.any(|cut| opened(&cut, "wal", log).is_some())
    };
    assert!((0..20).all(|_| opened(&memory.after_power_cut(&dice), "wal", None).is_none()), "`has-wal` is synced");
    for tenth in 0..35_u8 {
        logs.push(memory.read("wal").unwrap());
        let vote = Write::TermAndVote { term: Term(tenth.into()), vote: None };
        store(&mut storage, &[vote], began + Duration::from_millis(100) * tenth.into()).unwrap();
        assert!(tenth < 10 || !misses(Some(&logs[usize::from(tenth) - 10])), "{tenth}");
    }
    assert!(misses(Some(&logs[34])));
    storage.seal().unwrap();
    assert!(!misses(Some(&logs[34])));
}

#[test]
fn any_file_of_a_node_shows_that_its_log_is_missing() {
    let others = ["has-wal", "snapshot", "synced"];
    for kept in others {
        let gone = others.into_iter().filter(|name| *name != kept);
        let memory = gone.fold(folder(6), |memory, name| memory.with(name, None));
        assert_eq!(opened(&memory, "wal", None), None, "{kept}");
    }
}

#[test]
fn the_warning_about_a_torn_write_says_if_it_could_be_damage() {
    let torn = || folder(3).with("wal", Some(&[folder(3).read("wal").unwrap(), vec![1; 5]].concat()));
    let has_doubt = |memory: Memory| memory.open(NodeId(1), 3).unwrap().1.unwrap().contains("may instead be damaged");
    assert_eq!([torn(), torn().with("synced", None)].map(has_doubt), [false, true]);
}

#[test]
fn a_failed_start_names_the_file_that_failed() {
    let unused = Memory::new("", usize::MAX).with("snapshot-1.raft-partial", Some(b"left over"));
    // Fails each operation of a start in turn.
    let errors = (0..).map_while(|successes| unused.after_kill(Some(successes)).open(NodeId(1), 3).err());
    let mut blamed: Vec<_> =
        errors.map(|why| why.strip_prefix("cannot write ").unwrap().split_once(" (").unwrap().0.to_string()).collect();
    blamed.dedup();
    assert_eq!(blamed, ["data/snapshot-1.raft-partial", "data/", "data/wal", "data/has-wal", "data/synced", "data/"]);

    unused.state().is_unlistable = true;
    let why = unused.open(NodeId(1), 3).err().unwrap();
    assert!(why.starts_with("cannot read data/ (permission denied)") && why.contains("another user"), "{why}");
}

#[test]
fn a_storage_stops_when_its_files_are_gone() {
    for name in ["wal", "snapshot"] {
        let memory = folder(6);
        let mut storage = memory.open(NodeId(1), 3).unwrap().0;
        memory.remove(name).unwrap();
        let vote = storage.disk.term_and_vote();
        for why in [storage.seal(), store(&mut storage, &[vote], Instant::now())].map(Result::unwrap_err) {
            assert!(why.starts_with(&format!("data/{name} was deleted")) && why.contains("stays stopped"), "{why}");
        }
    }
}

/// Changes a file in place, as another program would.
type Change = fn(&Memory, &str);

const CHANGES: [Change; 4] = [
    |memory, name| memory.truncate(name, 0),
    |memory, name| memory.truncate(name, memory.read(name).unwrap().len() - 1),
    |memory, name| memory.write_at(name, 0, b"other"),
    |memory, name| memory.write_at(name, 5, &[0xa5; 1000]),
];

/// A running storage that has stored the first `count` batches.
fn running(count: usize) -> (Memory, Storage) {
    let memory = Memory::new("", usize::MAX);
    let mut storage = memory.open(NodeId(1), 3).unwrap().0;
    for batch in &workload()[..count] {
        store_or_seal(&mut storage, batch).unwrap();
    }
    (memory, storage)
}

#[test]
fn a_storage_acknowledges_nothing_after_a_file_was_changed_in_place() {
    let batches = workload();
    for name in ["wal", "snapshot", "synced"] {
        for change in CHANGES {
            // The first snapshot is in place after five batches.
            for (count, batch) in batches.iter().enumerate().skip(5) {
                for next in [&batch[..], &[]] {
                    let (memory, mut storage) = running(count);
                    change(&memory, name);
                    let why = store_or_seal(&mut storage, next).unwrap_err();
                    assert!(why.starts_with(&format!("data/{name} was deleted, moved or changed")), "{why}");
                    let can_start = memory.after_kill(None).open(NodeId(1), 3).is_ok();
                    assert_eq!(can_start, why.ends_with("start it again"), "{why}");
                }
            }
        }
    }
}

#[test]
fn a_storage_that_was_overwritten_with_a_consistent_old_copy_stays_stopped() {
    let (memory, mut storage) = running(3);
    for name in ["wal", "synced"] {
        memory.create(name).unwrap().write_all(&folder(2).read(name).unwrap()).unwrap();
    }
    storage.seal().unwrap_err();
    assert!(memory.read("stopped").unwrap().starts_with(b"raft-playground stopped 1\ndata/wal was deleted"));
    let dice = Dice(1.into());
    for _ in 0..20 {
        let why = memory.after_power_cut(&dice).open(NodeId(1), 3).err().unwrap();
        assert!(why.contains("data/stopped") && why.contains("data/wal was deleted"), "{why}");
    }
}

#[test]
fn a_failed_write_leaves_a_stop_marker_only_if_the_log_is_gone() {
    let (memory, storage) = running(3);
    assert_eq!(storage.files.stop_after("cannot write".into()), "cannot write");
    assert!(memory.stat("stopped").is_err());
    memory.delete();
    assert!(storage.files.stop_after("cannot write".into()).starts_with("data/wal was deleted"));
    assert!(memory.stat("stopped").is_ok());
}

#[test]
fn a_stop_marker_counts_whatever_it_contains_and_before_anything_is_written() {
    for content in [&b""[..], b"\xff", b"raft-playground stopped 2\n"] {
        let memory = folder(6).with("stopped", Some(content)).after_kill(Some(0));
        let why = memory.open(NodeId(1), 3).err().unwrap();
        assert!(why.contains("data/stopped"), "{why}");
        assert_eq!(memory.state().fails_after, Some(0));
    }
}

#[test]
fn a_stop_marker_does_not_overwrite_a_file_with_its_name() {
    let (memory, storage) = running(3);
    memory.create("stopped").unwrap().write_all(b"a note").unwrap();
    storage.files.stay_stopped("a reason");
    assert_eq!(memory.read("stopped").unwrap(), b"a note");
}

#[test]
fn a_stop_marker_is_durable_or_its_failure_is_reported() {
    let dice = Dice(1.into());
    let mut reports = 0;
    for successes in 0..8 {
        let (memory, mut storage) = running(4);
        memory.delete();
        memory.state().fails_after = Some(successes);
        if storage.seal().unwrap_err().contains("could not write data/stopped (no storage space)") {
            reports += 1;
        } else {
            assert!((0..20).all(|_| memory.after_power_cut(&dice).stat("stopped").is_ok()), "{successes}");
        }
    }
    assert!(reports > 0);
}

#[test]
fn only_appending_keeps_a_write_from_hiding_a_truncation() {
    for ignores_append in [false, true] {
        let (memory, mut storage) = running(1);
        memory.state().ignores_append = ignores_append;
        memory.truncate("wal", 0);
        assert_eq!(store_or_seal(&mut storage, &workload()[1]).is_ok(), ignores_append);
    }
}

#[test]
fn a_new_modification_time_alone_stops_no_storage() {
    let (memory, mut storage) = running(5);
    for batch in &workload()[5..] {
        for name in ["wal", "snapshot", "synced"] {
            memory.write_at(name, 0, &[]);
        }
        store_or_seal(&mut storage, batch).unwrap();
    }
}

#[test]
fn a_partial_snapshot_that_was_changed_does_not_replace_the_one_in_use() {
    let compact = &workload()[5][..1];
    let Write::Compact { snapshot, .. } = &compact[0] else { panic!("{compact:?}") };
    for change in CHANGES {
        let (memory, mut storage) = running(5);
        storage.files.prepare_snapshot(snapshot).unwrap();
        change(&memory, "snapshot-4.raft-partial");
        let why = store(&mut storage, compact, Instant::now()).unwrap_err();
        assert!(why.starts_with("data/snapshot-4.raft-partial was") && why.ends_with("start it again"), "{why}");
        assert_eq!(memory.open(NodeId(1), 3).unwrap().0.disk, folder(5).open(NodeId(1), 3).unwrap().0.disk);
    }
}

#[test]
fn a_copied_folder_survives_a_power_cut_once_a_node_has_started_from_it() {
    let original = folder(10);
    let copy = Memory::new("", usize::MAX);
    for name in original.names().unwrap() {
        copy.create(&name).unwrap().write_all(&original.read(&name).unwrap()).unwrap();
    }
    let storage = copy.open(NodeId(1), 3).unwrap().0;
    assert!(!power_cut_loses(&copy, &[storage.disk], 20, &Dice(1.into())));
}

#[test]
fn a_batch_takes_one_fsync_and_a_snapshot_shrinks_the_log() {
    let memory = Memory::new("", 1000);
    run(&memory, &[workload()[..2].concat(), vec![], vec![]]);
    assert_eq!(memory.state().syncs, folder(0).state().syncs + 3, "the log and its mark, once for all quiet moments");
    assert!(folder(6).read("wal").unwrap().len() < folder(4).read("wal").unwrap().len() * 2 / 3);
    assert_eq!(folder(6).names().unwrap(), ["discarded-1.wal", "has-wal", "snapshot", "synced", "wal"]);
}

/// No route shows the join point, so `tests/addons/server/released.rs` checks everything else in these folders.
#[test]
fn a_joined_node_of_each_release_keeps_its_join_point() {
    let releases = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released")).unwrap();
    let folders = releases.map(|release| release.unwrap().path().join("node"));
    let folders: Vec<_> = folders.filter(|folder| folder.exists()).collect();
    assert!(!folders.is_empty());
    for folder in folders {
        let memory = Memory::new("", usize::MAX);
        for name in ["has-wal", "snapshot", "synced", "wal"] {
            memory.create(name).unwrap().write_all(&fs::read(folder.join(name)).unwrap()).unwrap();
        }
        let (storage, warning) = memory.open(NodeId(2), 0).unwrap();
        assert_eq!(warning, None);
        // The node joined in term 1, when entry 3 was the last committed one.
        assert_eq!(serde_json::json!(storage.facts.join_point), serde_json::json!([1, 3]), "{folder:?}");
    }
}

/// Releases 0.1.4 to 0.1.7 store a further fact in the header of the log.
#[test]
fn the_founder_of_each_release_opens_with_its_cluster_id() {
    let releases = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released")).unwrap();
    let folders = releases.map(|release| release.unwrap().path().join("founder"));
    let folders: Vec<_> = folders.filter(|folder| folder.exists()).collect();
    assert!(!folders.is_empty());
    for folder in folders {
        let memory = Memory::new("", usize::MAX);
        for name in ["has-wal", "synced", "wal"] {
            memory.create(name).unwrap().write_all(&fs::read(folder.join(name)).unwrap()).unwrap();
        }
        let (storage, warning) = memory.open(NodeId(1), 1).unwrap();
        assert_eq!(warning, None);
        assert!(storage.facts.cluster_id.is_some(), "{folder:?}");
    }
}

#[test]
fn an_empty_directory_is_refused_and_stays_empty() {
    let memory = Memory::new("", usize::MAX);
    assert!(Storage::open(Arc::new(memory.clone()), NodeId(1), CLUSTER).is_err());
    assert_eq!(memory.names().unwrap(), [""; 0]);
}

#[test]
fn the_commit_index_survives_a_power_cut_once_the_node_is_idle_and_applies_only_to_its_log() {
    let (memory, mut storage) = running(4);
    let committed = Prefix::of(storage.disk.log(), LogIndex(3));
    storage.store(&Batch { committed, ..Batch::default() }, Instant::now()).unwrap();
    storage.seal().unwrap();
    let dice = Dice(1.into());
    let commit_in = |memory: &Memory| memory.open(NodeId(1), 3).unwrap().0.committed.last.0;
    for _ in 0..10 {
        let restarted = memory.after_power_cut(&dice);
        assert_eq!([commit_in(&restarted), commit_in(&restarted.after_power_cut(&dice))], [3, 3]);
    }

    // This log has another entry 3. Its later generation satisfies the mark.
    let other = folder(2);
    other.open(NodeId(1), 3).unwrap();
    assert_eq!(commit_in(&other.with("synced", Some(&memory.read("synced").unwrap()))), 0);
}

fn discarded_disks(memory: &Memory) -> Vec<Disk> {
    let intact = |folder: Memory| Contents::of_stopped_node(&folder).ok().filter(|contents| contents.damage.is_none());
    memory.discarded().into_iter().filter_map(intact).map(|contents| contents.disk).collect()
}

/// The batches 3 and 7 overwrite entries, and 8 replaces the log and the snapshot.
#[test]
fn no_crash_comes_between_losing_writes_and_keeping_them() {
    let dice = Dice(1.into());
    for count in [2, 6, 7] {
        let before = folder(count).open(NodeId(1), 3).unwrap().0.disk;
        for successes in 0.. {
            let (memory, mut storage) = running(count);
            memory.state().fails_after = Some(successes);
            let is_stored = store_or_seal(&mut storage, &workload()[count]).is_ok();
            for _ in 0..5 {
                let restarted = memory.after_power_cut(&dice);
                let is_unchanged = restarted.open(NodeId(1), 3).unwrap().0.disk.log() == before.log();
                assert!(is_unchanged || discarded_disks(&restarted).contains(&before), "{count}, {successes}");
            }
            if is_stored {
                break;
            }
        }
    }
}

#[test]
fn only_the_latest_five_discarded_logs_are_kept_and_each_deletion_is_reported() {
    let (memory, mut storage) = running(6);
    memory.create("discarded-01.wal").unwrap();
    for term in 3..=8 {
        let entries = [Entry::plain(Term(term), put(term, "key", "value"))].into();
        let conflict = Write::Entries { term: Some(Term(term)), after: LogIndex(6), entries };
        store(&mut storage, &[conflict], Instant::now()).unwrap();
    }
    let last_terms: Vec<_> = discarded_disks(&memory).iter().map(|disk| disk.log().last_term().0).collect();
    assert_eq!(last_terms, [3, 4, 5, 6, 7]);
    assert!(memory.stat("discarded-2.snapshot").is_err() && memory.stat("discarded-01.wal").is_ok());
    assert!(storage.notices.last().unwrap().ends_with("so it has deleted discarded-2.wal"), "{:?}", storage.notices);
}
