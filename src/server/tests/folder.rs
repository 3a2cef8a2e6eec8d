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

#[derive(Clone, Default)]
pub(super) struct State {
    files: Vec<Content>,
    names: BTreeMap<String, usize>,
    synced_names: BTreeMap<String, usize>,
    /// Since the last sync of the folder: a file, the name that it has lost, and the one that it has got.
    changes: Vec<(usize, Option<String>, Option<String>)>,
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
    fn operate(&mut self) -> io::Result<()> {
        let fails = self.fails_after.take().inspect(|count| self.fails_after = count.checked_sub(1)) == Some(0);
        if fails { Err(ErrorKind::StorageFull.into()) } else { Ok(()) }
    }

    fn sync(&mut self, kind: String, make_last: impl FnOnce(&mut State)) -> io::Result<()> {
        assert!(SYNCS.contains(&&*kind) || kind == "synced", "{kind}");
        self.syncs += 1;
        self.operate().map(|()| _ = (kind != self.ignored).then(|| make_last(self)))
    }

    fn keep_names(&mut self) {
        self.synced_names = self.names.clone();
        self.changes = Vec::new();
    }

    fn change(&mut self, file: usize, from: Option<&str>, to: Option<&str>) {
        self.names.retain(|name, _| Some(&**name) != from);
        self.names.extend(to.map(|to| (to.into(), file)));
        self.changes.push((file, from.map(Into::into), to.map(Into::into)));
    }

    fn find(&self, name: &str) -> io::Result<usize> {
        Ok(*self.names.get(name).ok_or(ErrorKind::NotFound)?)
    }
}

#[derive(Clone)]
pub(super) struct Memory(Arc<Mutex<State>>);

impl Memory {
    pub(super) fn new(ignored: &'static str, fails_after: usize) -> Memory {
        Memory(Arc::new(Mutex::new(State { ignored, fails_after: Some(fails_after), ..State::default() })))
    }

    pub(super) fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap()
    }

    pub(super) fn open(&self, node: NodeId, founders: u8) -> Result<(Storage, Option<String>), String> {
        Storage::open(Arc::new(self.clone()), Identity { node, cluster: "test".into(), founders })
    }

    /// The system still has all that was written.
    pub(super) fn after_kill(&self, fails_after: Option<usize>) -> Memory {
        Memory(Arc::new(Mutex::new(State { fails_after, renamed: None, ..self.state().clone() })))
    }

    /// Of what was not synced, any changes of names stay, and of each file nothing, all, a beginning, or parts.
    pub(super) fn after_power_cut(&self, dice: &Dice) -> Memory {
        let memory = self.after_kill(None);
        let mut state = memory.state();
        state.names = state.synced_names.clone();
        for (file, from, to) in std::mem::take(&mut state.changes).into_iter().filter(|_| dice.below(2) == 0) {
            state.change(file, from.as_deref(), to.as_deref());
        }
        state.keep_names();
        for Content { bytes, synced, old } in &mut state.files {
            if let Some(old) = old.take() {
                let torn = [&bytes[..bytes.len() / 2], old.get(bytes.len() / 2..).unwrap_or_default()].concat();
                *bytes = dice.pick(&[old, torn, bytes.clone()]);
                *synced = bytes.len();
            }
            if *synced == bytes.len() {
                continue;
            }
            let place = |from: usize| from + dice.below(bytes.len() - from + 1);
            let hole = place(*synced);
            let length = dice.pick(&[*synced, bytes.len(), place(*synced)]);
            let hole = dice.pick(&[0..0, *synced..hole, hole..place(hole)]);
            bytes[hole].fill(dice.pick(&[0, 0xa5]));
            bytes.truncate(length);
            *synced = length;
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
        let file = state.operate().map(|()| state.find(name).unwrap_or(state.files.len()))?;
        state.files.push(Default::default());
        state.files[file] = Default::default();
        state.change(file, None, Some(name));
        Ok(Box::new(Open(self.clone(), file)))
    }

    fn rename(&self, from: &str, to: &str) -> io::Result<()> {
        let mut state = self.state();
        state.renamed = Some(to.into());
        state.operate().and_then(|()| state.find(from)).map(|file| state.change(file, Some(from), Some(to)))
    }

    fn remove(&self, name: &str) -> io::Result<()> {
        let mut state = self.state();
        state.operate().and_then(|()| state.find(name)).map(|file| state.change(file, Some(name), None))
    }

    fn sync(&self) -> io::Result<()> {
        let after = self.state().renamed.take().unwrap_or("start".into());
        self.state().sync(format!("folder after {after}"), State::keep_names)
    }
}

struct Open(Memory, usize);

impl io::Write for Open {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let mut state = self.0.state();
        let written = state.operate().map(|()| bytes.len());
        state.files[self.1].bytes.extend(&bytes[..*written.as_ref().unwrap_or(&(bytes.len() / 2))]);
        written
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl File for Open {
    fn overwrite(&mut self, bytes: &[u8]) -> io::Result<()> {
        let mut state = self.0.state();
        state.operate()?;
        let file = &mut state.files[self.1];
        file.old.get_or_insert_with(|| file.bytes.clone());
        file.bytes.splice(..bytes.len().min(file.bytes.len()), bytes.iter().copied());
        Ok(())
    }

    fn sync(&mut self) -> io::Result<()> {
        let mut state = self.0.state();
        let Some((name, _)) = state.names.iter().find(|(_, file)| **file == self.1) else { return Ok(()) };
        let kind = name.split_once(['.', '-']).map_or(name.clone(), |(kind, _)| format!("new {kind}"));
        state.sync(kind, |state| {
            let file = &mut state.files[self.1];
            file.synced = file.bytes.len();
            file.old = None;
        })
    }
}
