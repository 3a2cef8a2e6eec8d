//! The directory that `init` or `recover` creates, with one data directory per node.
//!
//! It is written under another name and renamed when all of it is durable, so it exists whole or not at all. Nodes
//! recognize that other name, and don't start from it.

use std::io::{self, ErrorKind};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use crate::addons::server::Folder;
use crate::addons::server::cluster::note_created;
use crate::addons::server::identity::{ClusterId, DEFAULT_NAME};
use crate::addons::server::node::access::{self, Addresses};
use crate::addons::server::node::folder::{self, LockedFolder};
use crate::addons::server::remedies::for_io_error;
use crate::host::output::{quoted, quoted_path};
use crate::host::{private_files, program};
use crate::sim::Refused;
use crate::types::{NodeId, NodeSet};

pub(super) struct Output {
    /// Absolute, because the printed commands may be run anywhere.
    path: PathBuf,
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
                "{name} already exists: give --out a name that is not in use. If {name} has the data directories of a \
                 cluster, keep them"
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

    /// Creates the cluster with this name. `fill` writes the files of one node into its empty directory.
    pub(super) fn write(
        &self,
        cluster: &str,
        nodes: NodeSet,
        fill: impl Fn(NodeId, Arc<dyn Folder>) -> io::Result<()>,
    ) -> Result<(), Refused> {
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
        let fill_and_rename = || {
            for node in nodes.iter() {
                fill(node, Arc::new(LockedFolder::create(&self.unfinished.join(node.to_string()))?))?;
            }
            note_created(&self.unfinished, cluster, nodes)?;
            private_files::rename_folder(&self.unfinished, &self.path)
        };
        fill_and_rename().map_err(|error| {
            // The fsync after the rename can fail, too.
            let is_renamed = self.unfinished.try_exists().is_ok_and(|exists| !exists);
            remove_after(cannot_write(error), if is_renamed { &self.path } else { &self.unfinished })
        })
    }

    /// `options` go at the end of each command.
    pub(super) fn print_start_commands(&self, cluster: &str, peers: &Addresses, options: &str) {
        println!("Created the cluster `{cluster}`. Start its nodes with:");
        for id in peers.keys() {
            println!("  {}{options}", start_command(*id, &self.path.join(id.to_string()), cluster, peers));
        }

        let count = peers.len();
        let has_no_gaps = peers.keys().last().is_some_and(|last| usize::from(last.0) == count);
        if !peers.values().all(|address| is_loopback(address)) {
            println!(
                "Move each directory to its machine first. Each node needs --secret-file or RAFT_PLAYGROUND_SECRET."
            );
        } else if has_no_gaps {
            println!("Or start all of them on this machine, at the ports that `cluster` chooses:");
            println!("  {} cluster --nodes {count} --data {}{options}", program(), quoted_path(&self.path));
        }
    }

    fn left_over(&self) -> Refused {
        Refused(format!(
            "{} is the unfinished output of another `init` or `recover`: unless that is still running, delete it and \
             try again",
            self.unfinished.display()
        ))
    }
}

pub(super) fn random_cluster_id() -> Result<ClusterId, Refused> {
    getrandom::u64().map(ClusterId).map_err(|error| Refused(format!("cannot choose a cluster ID: {error}")))
}

/// The command that starts a node from the directory `data`.
pub(super) fn start_command(id: NodeId, data: &Path, cluster: &str, peers: &Addresses) -> String {
    let cluster = if cluster == DEFAULT_NAME { String::new() } else { format!(" --cluster {}", quoted(cluster)) };
    let peers = quoted(access::format_addresses(peers));
    format!("{} node --id {id} --data {}{cluster} --peers {peers}", program(), quoted_path(data))
}

fn is_loopback(address: &str) -> bool {
    address.starts_with("localhost:") || address.parse().is_ok_and(|address: SocketAddr| address.ip().is_loopback())
}

/// Removes the output of a run that has failed with `error`, and returns what to report.
fn remove_after(error: Refused, output: &Path) -> Refused {
    match std::fs::remove_dir_all(output) {
        Ok(()) => error,
        Err(why) => Refused(format!("{error}. Delete {}, which this command could not do ({why})", output.display())),
    }
}

/// Whether `path`, which doesn't exist yet, would be somewhere in `directory`.
fn is_inside(path: &Path, directory: &Path) -> bool {
    let Ok(directory) = directory.canonicalize() else { return false };
    let nearest_existing = path.ancestors().find_map(|ancestor| ancestor.canonicalize().ok());
    nearest_existing.is_some_and(|existing| existing.starts_with(directory))
}
