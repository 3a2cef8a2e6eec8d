//! A folder that promises no more than POSIX does.

use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, SystemTime};

use super::Dice;
use crate::addons::server::identity::{ClusterId, Facts};
use crate::addons::server::storage::{USED_FOLDER_FILES, create_with_log, discarded_logs};
use crate::addons::server::{File, Folder, Identity, Stat, Storage};
use crate::types::NodeId;

pub(super) const CLUSTER: &str = "test";

/// Every fsync that keeps a write: of a file, or of the folder after another operation.
pub(super) const SYNCS: [&str; 6] =
    ["wal", "new wal", "new snapshot", "folder after wal", "folder after snapshot", "folder after start"];

#[derive(Clone, Default)]
struct Content {
    bytes: Vec<u8>,
    /// How many of them are synced.
    synced: usize,
    /// The synced bytes, if they were overwritten since.
    old: Option<Vec<u8>>,
    /// Counts the writes, which stands in for a clock.
    writes: u64,
}

impl Content {
    fn modified(&self) -> SystemTime {
        SystemTime::UNIX_EPOCH + Duration::from_secs(self.writes)
    }

    /// Writes at an offset. If that is beyond the end, the gap becomes a hole of zeros.
    fn write_at(&mut self, offset: usize, bytes: &[u8]) {
        let end = offset + bytes.len();
        self.bytes.resize(end.max(self.bytes.len()), 0);
        self.bytes[offset..end].copy_from_slice(bytes);
        self.writes += 1;
    }

    fn make_durable(&mut self) {
        self.synced = self.bytes.len();
        self.old = None;
    }

    /// An unsynced overwrite is lost, torn or kept. Of unsynced appended bytes, none, all or a prefix survive, possibly
    /// with a hole of garbage.
    fn cut_power(&mut self, dice: &Dice) {
        let Content { bytes, synced, old, .. } = self;
        if let Some(old) = old.take() {
            let middle = bytes.len() / 2;
            let torn = [&bytes[..middle], old.get(middle..).unwrap_or_default()].concat();
            *bytes = dice.pick(&[old, torn, bytes.clone()]);
            *synced = bytes.len();
        }
        if *synced == bytes.len() {
            return;
        }
        let offset_from = |from: usize| from + dice.below(bytes.len() - from + 1);
        let hole_edge = offset_from(*synced);
        let length = dice.pick(&[*synced, bytes.len(), offset_from(*synced)]);
        let hole = dice.pick(&[0..0, *synced..hole_edge, hole_edge..offset_from(hole_edge)]);
        bytes[hole].fill(dice.pick(&[0, 0xa5]));
        bytes.truncate(length);
        *synced = length;
    }
}

/// A creation, rename or removal. `file` is an index into [`State::files`].
#[derive(Clone)]
struct NameChange {
    file: usize,
    from: Option<String>,
    to: Option<String>,
}

#[derive(Clone, Default)]
pub(super) struct State {
    /// Like inodes: a file keeps its index when it is renamed or removed.
    files: Vec<Content>,
    names: BTreeMap<String, usize>,
    synced_names: BTreeMap<String, usize>,
    /// The changes since the directory was last synced.
    changes: Vec<NameChange>,
    /// The target of the last rename, which tells the kind of the next directory sync in [`SYNCS`].
    renamed: Option<String>,
    /// So many operations succeed before one fails. A storage stops there, so that is also the moment of a crash.
    pub fails_after: Option<usize>,
    /// Whether listing the directory fails.
    pub is_unlistable: bool,
    /// This kind of fsync does nothing, as if its line was removed.
    ignored: &'static str,
    /// Whether writes go to the offset after the previous one, as they do without `O_APPEND`.
    pub ignores_append: bool,
    /// The deleted files that `stat` and `read` still find, as if their callers did not ask.
    pub unnoticed: BTreeMap<String, usize>,
    pub syncs: usize,
}

impl State {
    /// Counts one operation, and fails it if its turn has come. Only that one fails.
    fn operate(&mut self) -> io::Result<()> {
        match self.fails_after {
            Some(0) => {
                self.fails_after = None;
                return Err(ErrorKind::StorageFull.into());
            }
            Some(count) => self.fails_after = Some(count - 1),
            None => {}
        }
        Ok(())
    }

    /// Performs an fsync by calling `make_durable`, unless it fails or is of the ignored kind.
    fn sync(&mut self, kind: String, make_durable: impl FnOnce(&mut State)) -> io::Result<()> {
        let other_kinds = ["synced", "snapshot", "stopped", "folder after discarded"];
        assert!(SYNCS.contains(&&*kind) || other_kinds.contains(&&*kind), "{kind}");
        self.syncs += 1;
        self.operate()?;
        if kind != self.ignored {
            make_durable(self);
        }
        Ok(())
    }

    fn keep_names(&mut self) {
        self.synced_names = self.names.clone();
        self.changes = Vec::new();
    }

    fn change(&mut self, file: usize, from: Option<&str>, to: Option<&str>) {
        if let Some(from) = from {
            self.names.remove(from);
        }
        if let Some(to) = to {
            self.names.insert(to.into(), file);
        }
        self.changes.push(NameChange { file, from: from.map(Into::into), to: to.map(Into::into) });
    }

    fn find(&self, name: &str) -> io::Result<usize> {
        Ok(*self.names.get(name).ok_or(ErrorKind::NotFound)?)
    }

    fn content(&self, name: &str) -> io::Result<&Content> {
        let file = self.names.get(name).or(self.unnoticed.get(name)).ok_or(ErrorKind::NotFound)?;
        Ok(&self.files[*file])
    }
}

#[derive(Clone)]
pub(super) struct Memory(Arc<Mutex<State>>);

impl Memory {
    /// An empty directory. `ignored` is one of [`SYNCS`], or empty if every fsync should work. The operation after the
    /// first `fails_after` fails.
    pub(super) fn new(ignored: &'static str, fails_after: usize) -> Memory {
        Memory(Arc::new(Mutex::new(State { ignored, fails_after: Some(fails_after), ..State::default() })))
    }

    pub(super) fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap()
    }

    /// Fills the directory for a node that has never run, without any failure. Zero `founders` stand for `--join`.
    pub(super) fn create_for(&self, cluster: &str, node: NodeId, founders: u8, cluster_id: Option<ClusterId>) {
        let fails_after = self.state().fails_after.take();
        let owner = Identity { node, cluster: cluster.into(), founders };
        create_with_log(Arc::new(self.clone()), owner, Facts { cluster_id, ..Facts::default() }).unwrap();
        self.state().fails_after = fails_after;
    }

    /// Opens the directory, which is filled first if it has no node's files.
    pub(super) fn open(&self, node: NodeId, founders: u8) -> Result<(Storage, Option<String>), String> {
        if USED_FOLDER_FILES.iter().all(|name| self.stat(name).is_err()) {
            self.create_for(CLUSTER, node, founders, None);
        }
        Storage::open(Arc::new(self.clone()), node, CLUSTER)
    }

    /// Each discarded log as a directory of its own, oldest first.
    pub(super) fn discarded(&self) -> Vec<Memory> {
        let as_directory = |wal: String| {
            let snapshot = self.read(&wal.replace("wal", "snapshot")).ok();
            Memory::new("", usize::MAX)
                .with("wal", self.read(&wal).ok().as_deref())
                .with("snapshot", snapshot.as_deref())
        };
        discarded_logs(self).ok().unwrap().into_iter().map(as_directory).collect()
    }

    /// A copy as the next process finds it after a kill: the operating system still has everything that was written.
    pub(super) fn after_kill(&self, fails_after: Option<usize>) -> Memory {
        Memory(Arc::new(Mutex::new(State { fails_after, renamed: None, ..self.state().clone() })))
    }

    /// A copy as it might look after a power cut, which keeps a random part of what wasn't synced.
    pub(super) fn after_power_cut(&self, dice: &Dice) -> Memory {
        let memory = self.after_kill(None);
        let mut state = memory.state();
        state.names = state.synced_names.clone();
        for NameChange { file, from, to } in dice.sample(std::mem::take(&mut state.changes), 2) {
            state.change(file, from.as_deref(), to.as_deref());
        }
        state.keep_names();
        for file in &mut state.files {
            file.cut_power(dice);
        }
        memory.clone()
    }

    /// A copy in which somebody has replaced or removed a file.
    pub(super) fn with(&self, name: &str, bytes: Option<&[u8]>) -> Memory {
        let memory = self.after_kill(None);
        drop(memory.remove(name));
        if let Some(bytes) = bytes {
            memory.create(name).unwrap().write_all(bytes).unwrap();
            let mut state = memory.state();
            let file = state.find(name).unwrap();
            state.files[file].synced = bytes.len();
        }
        memory.state().keep_names();
        memory
    }

    fn open_empty(&self, name: &str, appends: bool) -> io::Result<Box<dyn File>> {
        let mut state = self.state();
        state.operate()?;
        // Creating an existing file truncates it.
        let file = state.find(name).unwrap_or(state.files.len());
        state.files.push(Default::default());
        state.files[file] = Default::default();
        state.change(file, None, Some(name));
        Ok(Box::new(OpenFile { memory: self.clone(), index: file, offset: 0, appends }))
    }

    /// Somebody shortens a file in place, while a node may have it open. Does nothing if it is missing or not longer.
    ///
    /// The modification time stays, as it seems to if this happens just before a write of the node. That is the worst
    /// case, in which only the length can tell.
    pub(super) fn truncate(&self, name: &str, length: usize) {
        let mut state = self.state();
        let Ok(file) = state.find(name) else { return };
        let file = &mut state.files[file];
        file.bytes.truncate(length);
        file.synced = file.synced.min(length);
        if let Some(old) = &mut file.old {
            old.truncate(length);
        }
    }

    /// Somebody writes into a file in place, while a node may have it open.
    pub(super) fn write_at(&self, name: &str, offset: usize, bytes: &[u8]) {
        let mut state = self.state();
        let file = state.find(name).unwrap();
        state.files[file].write_at(offset, bytes);
    }

    /// Somebody removes all files while a node has some open. Returns them.
    pub(super) fn delete(&self) -> BTreeMap<String, usize> {
        let mut state = self.state();
        let names = std::mem::take(&mut state.names);
        state.keep_names();
        names
    }
}

impl Folder for Memory {
    fn path(&self, name: &str) -> String {
        format!("data/{name}")
    }

    fn names(&self) -> io::Result<Vec<String>> {
        let state = self.state();
        if state.is_unlistable {
            return Err(ErrorKind::PermissionDenied.into());
        }
        Ok(state.names.keys().cloned().collect())
    }

    fn read(&self, name: &str) -> io::Result<Vec<u8>> {
        Ok(self.state().content(name)?.bytes.clone())
    }

    fn stat(&self, name: &str) -> io::Result<Stat> {
        let state = self.state();
        let content = state.content(name)?;
        Ok(Stat { length: content.bytes.len() as u64, modified: content.modified() })
    }

    fn create(&self, name: &str) -> io::Result<Box<dyn File>> {
        self.open_empty(name, true)
    }

    fn create_overwritable(&self, name: &str) -> io::Result<Box<dyn File>> {
        self.open_empty(name, false)
    }

    fn sync_file(&self, name: &str) -> io::Result<()> {
        let mut state = self.state();
        let file = state.find(name)?;
        state.sync(name.into(), |state| state.files[file].make_durable())
    }

    fn link(&self, from: &str, to: &str) -> io::Result<()> {
        let mut state = self.state();
        state.operate()?;
        assert!(state.find(to).is_err(), "{to} exists");
        let file = state.find(from)?;
        state.change(file, None, Some(to));
        Ok(())
    }

    fn rename(&self, from: &str, to: &str) -> io::Result<()> {
        let mut state = self.state();
        // `discarded-7.wal` counts as "discarded".
        state.renamed = to.split('-').next().map(String::from);
        state.operate()?;
        let file = state.find(from)?;
        state.change(file, Some(from), Some(to));
        Ok(())
    }

    fn remove(&self, name: &str) -> io::Result<()> {
        let mut state = self.state();
        state.operate()?;
        let file = state.find(name)?;
        state.change(file, Some(name), None);
        Ok(())
    }

    fn sync(&self) -> io::Result<()> {
        let after = self.state().renamed.take().unwrap_or("start".into());
        self.state().sync(format!("folder after {after}"), State::keep_names)
    }
}

struct OpenFile {
    memory: Memory,
    index: usize,
    /// Where the previous write ended.
    offset: usize,
    /// Whether the file was opened with `O_APPEND`.
    appends: bool,
}

impl io::Write for OpenFile {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let mut state = self.memory.state();
        let result = state.operate();
        // A failed write leaves half of its bytes behind.
        let written = if result.is_ok() { bytes.len() } else { bytes.len() / 2 };
        if self.appends && !state.ignores_append {
            self.offset = state.files[self.index].bytes.len();
        }
        state.files[self.index].write_at(self.offset, &bytes[..written]);
        self.offset += written;
        result.map(|()| written)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl File for OpenFile {
    fn overwrite(&mut self, bytes: &[u8]) -> io::Result<()> {
        assert!(!self.appends, "with `O_APPEND`, the bytes would go to the end");
        let mut state = self.memory.state();
        state.operate()?;
        let file = &mut state.files[self.index];
        file.old.get_or_insert_with(|| file.bytes.clone());
        file.write_at(0, bytes);
        Ok(())
    }

    fn sync(&mut self) -> io::Result<()> {
        let mut state = self.memory.state();
        let Some((name, _)) = state.names.iter().find(|(_, file)| **file == self.index) else { return Ok(()) };
        // `wal.raft-partial` is a "new wal", and `snapshot-7.raft-partial` a "new snapshot".
        let kind = name.split_once(['.', '-']).map_or(name.clone(), |(kind, _)| format!("new {kind}"));
        state.sync(kind, |state| state.files[self.index].make_durable())
    }

    fn modified(&self) -> io::Result<SystemTime> {
        Ok(self.memory.state().files[self.index].modified())
    }

    fn stamp(&mut self) -> io::Result<SystemTime> {
        self.modified()
    }
}
