//! A folder that promises no more than POSIX does.

use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::sync::{Arc, Mutex, MutexGuard};

use super::Dice;
use crate::server::{File, Folder, Identity, Storage};
use crate::types::NodeId;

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
}

impl Content {
    /// An unsynced overwrite is lost, torn or kept. Of unsynced appended bytes, none, all or a prefix survive, possibly
    /// with a hole of garbage.
    fn cut_power(&mut self, dice: &Dice) {
        let Content { bytes, synced, old } = self;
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
    /// The files that `size` still finds, as if its callers did not ask.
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
        assert!(SYNCS.contains(&&*kind) || kind == "synced", "{kind}");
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

    pub(super) fn open(&self, node: NodeId, founders: u8) -> Result<(Storage, Option<String>), String> {
        Storage::open(Arc::new(self.clone()), Identity { node, cluster: "test".into(), founders })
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
        let state = self.state();
        Ok(state.files[state.find(name)?].bytes.clone())
    }

    fn size(&self, name: &str) -> io::Result<u64> {
        let state = self.state();
        let file = state.find(name).or_else(|error| state.unnoticed.get(name).copied().ok_or(error))?;
        Ok(state.files[file].bytes.len() as u64)
    }

    fn create(&self, name: &str) -> io::Result<Box<dyn File>> {
        let mut state = self.state();
        state.operate()?;
        // Creating an existing file truncates it.
        let file = state.find(name).unwrap_or(state.files.len());
        state.files.push(Default::default());
        state.files[file] = Default::default();
        state.change(file, None, Some(name));
        Ok(Box::new(OpenFile { memory: self.clone(), index: file }))
    }

    fn rename(&self, from: &str, to: &str) -> io::Result<()> {
        let mut state = self.state();
        state.renamed = Some(to.into());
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
}

impl io::Write for OpenFile {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let mut state = self.memory.state();
        let result = state.operate();
        // A failed write leaves half of its bytes behind.
        let written = if result.is_ok() { bytes.len() } else { bytes.len() / 2 };
        state.files[self.index].bytes.extend(&bytes[..written]);
        result.map(|()| written)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl File for OpenFile {
    fn overwrite(&mut self, bytes: &[u8]) -> io::Result<()> {
        let mut state = self.memory.state();
        state.operate()?;
        let file = &mut state.files[self.index];
        file.old.get_or_insert_with(|| file.bytes.clone());
        file.bytes.splice(..bytes.len().min(file.bytes.len()), bytes.iter().copied());
        Ok(())
    }

    fn sync(&mut self) -> io::Result<()> {
        let mut state = self.memory.state();
        let Some((name, _)) = state.names.iter().find(|(_, file)| **file == self.index) else { return Ok(()) };
        // `wal.raft-partial` is a "new wal", and `snapshot-7.raft-partial` a "new snapshot".
        let kind = name.split_once(['.', '-']).map_or(name.clone(), |(kind, _)| format!("new {kind}"));
        state.sync(kind, |state| {
            let file = &mut state.files[self.index];
            file.synced = file.bytes.len();
            file.old = None;
        })
    }
}
