//! The directory that `recover` creates, with one data directory per node.
//!
//! It is written under another name and renamed when all of it is durable, so it exists whole or not at all. Nodes
//! recognize that other name, and don't start from it.

use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use crate::addons::server::cluster::note_recovered;
use crate::addons::server::node::folder::{self, LockedFolder};
use crate::addons::server::recovery::NewCluster;
use crate::addons::server::remedies::for_io_error;
use crate::host::private_files;
use crate::sim::Refused;
use crate::types::{NodeId, NodeSet};

pub(super) struct Output {
    /// Absolute, because the printed commands may be run anywhere.
    pub path: PathBuf,
    unfinished: PathBuf,
}

impl Output {
    /// Checks that the directory `path` can be created without touching anything that exists.
    pub(super) fn check(path: &Path, inputs: &[PathBuf]) -> Result<Output, Refused> {
        let name = path.display();
        let invalid = || Refused(format!("--out {name} can't be created: give the directory an ordinary name"));
        // Collecting the components drops a trailing slash.
        let absolute: PathBuf = std::path::absolute(path).map_err(|_| invalid())?.components().collect();
        if absolute.symlink_metadata().is_ok() {
            return Err(Refused(format!(
                "{name} already exists: give --out a name that is not in use. If a cluster has run in {name}, its \
                 directories may be the ones to recover from"
            )));
        }
        if let Some(input) = inputs.iter().find(|input| is_inside(&absolute, input)) {
            let input = input.display();
            return Err(Refused(format!("--out {name} is inside the input {input}: choose a place outside it")));
        }
        let unfinished = folder::unfinished_name(&absolute).ok_or_else(invalid)?;
        let output = Output { path: absolute, unfinished };
        if output.unfinished.symlink_metadata().is_ok() {
            return Err(output.left_over());
        }
        Ok(output)
    }

    pub(super) fn directory_of(&self, node: NodeId) -> PathBuf {
        self.path.join(node.to_string())
    }

    pub(super) fn write(&self, cluster: &NewCluster, nodes: NodeSet) -> Result<(), Refused> {
        let cannot_write = |error: io::Error| {
            let remedy = match error.kind() {
                ErrorKind::AlreadyExists | ErrorKind::NotADirectory | ErrorKind::NotFound => "check --out",
                _ => for_io_error(&error),
            };
            Refused(format!("cannot write {} ({error}), so no cluster was created: {remedy}", self.path.display()))
        };
        if let Some(parent) = self.path.parent() {
            std::fs::create_dir_all(parent).map_err(cannot_write)?;
        }
        // This fails if the name is taken, so two runs can't write into one directory.
        match std::fs::create_dir(&self.unfinished) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => return Err(self.left_over()),
            created => created.map_err(cannot_write)?,
        }
        if let Err(error) = self.fill_and_rename(cluster, nodes) {
            drop(std::fs::remove_dir_all(&self.unfinished));
            return Err(cannot_write(error));
        }
        Ok(())
    }

    fn fill_and_rename(&self, cluster: &NewCluster, nodes: NodeSet) -> io::Result<()> {
        for node in nodes.iter() {
            let folder = LockedFolder::create(&self.unfinished.join(node.to_string()))?;
            cluster.write(node, Arc::new(folder))?;
        }
        note_recovered(&self.unfinished, &cluster.name, nodes)?;
        private_files::rename_folder(&self.unfinished, &self.path)
    }

    fn left_over(&self) -> Refused {
        Refused(format!(
            "{} is the unfinished output of another `recover`: unless that is still running, delete it and try again",
            self.unfinished.display()
        ))
    }
}

/// Whether `path`, which doesn't exist yet, would be somewhere in `directory`.
fn is_inside(path: &Path, directory: &Path) -> bool {
    let Ok(directory) = directory.canonicalize() else { return false };
    let nearest_existing = path.ancestors().find_map(|ancestor| ancestor.canonicalize().ok());
    nearest_existing.is_some_and(|existing| existing.starts_with(directory))
}
