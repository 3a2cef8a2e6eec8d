//! A folder that promises no more than POSIX does.

use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::sync::{Arc, Mutex, MutexGuard};

use super::Dice;
use crate::server::{File, Folder, Identity, Storage};
use crate::types::NodeId;

/// Every fsync in storage.rs: of a file, or of the folder after another operation.
pub(super) const SYNCS: [&str; 6] =
    ["wal", "new wal", "new snapshot", "folder after wal", "folder after snapshot", "folder after start"];

#[derive(Clone, Default)]
pub(super) struct State {
    /// The bytes of each file, and how many of them are synced.
    files: Vec<(Vec<u8>, usize)>,
    names: BTreeMap<String, usize>,
    synced_names: BTreeMap<String, usize>,
    /// Since the last sync of the folder: a file, the name that it has lost, and the one that it has got.
    changes: Vec<(usize, Option<String>, Option<String>)>,
    renamed: Option<String>,
    /// So many operations succeed before one fails. A storage stops there, so that is also the moment of a crash.
    pub fails_after: Option<usize>,
    /// This kind of fsync does nothing, as if its line was removed.
    ignored: &'static str,
    pub syncs: usize,
}

impl State {
    fn operate(&mut self) -> io::Result<()> {
        let fails = self.fails_after.take().inspect(|count| self.fails_after = count.checked_sub(1)) == Some(0);
        if fails { Err(ErrorKind::StorageFull.into()) } else { Ok(()) }
    }

    fn sync(&mut self, kind: String, make_last: impl FnOnce(&mut State)) -> io::Result<()> {
        assert!(SYNCS.contains(&&*kind), "{kind}");
        self.syncs += 1;
        self.operate().map(|()| _ = (kind != self.ignored).then(|| make_last(self)))
    }

    fn keep_names(&mut self) {
        (self.synced_names, self.changes) = (self.names.clone(), Vec::new());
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

    pub(super) fn open(&self, node: NodeId) -> Result<(Storage, Option<String>), String> {
        Storage::open(Arc::new(self.clone()), Identity { node, cluster: "test".into(), founders: 3 })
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
        for (bytes, synced) in state.files.iter_mut().filter(|(bytes, synced)| *synced < bytes.len()) {
            let place = |from: usize| from + dice.below(bytes.len() - from + 1);
            let (hole, length) = (place(*synced), dice.pick(&[*synced, bytes.len(), place(*synced)]));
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
        bytes.inspect(|bytes| memory.create(name).unwrap().write_all(bytes).unwrap());
        memory
    }
}

impl Folder for Memory {
    fn path(&self, name: &str) -> String {
        format!("data/{name}")
    }

    fn names(&self) -> io::Result<Vec<String>> {
        Ok(self.state().names.keys().cloned().collect())
    }

    fn read(&self, name: &str) -> io::Result<Vec<u8>> {
        let state = self.state();
        Ok(state.files[state.find(name)?].0.clone())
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
        state.files[self.1].0.extend(&bytes[..*written.as_ref().unwrap_or(&(bytes.len() / 2))]);
        written
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl File for Open {
    fn sync(&mut self) -> io::Result<()> {
        let mut state = self.0.state();
        let name = state.names.iter().find(|(_, file)| **file == self.1).unwrap().0;
        let kind = name.split_once(['.', '-']).map_or(name.clone(), |(kind, _)| format!("new {kind}"));
        state.sync(kind, |state| state.files[self.1].1 = state.files[self.1].0.len())
    }
}
