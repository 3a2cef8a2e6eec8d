//! The folder of `cluster`, with one for each node. A node whose folder is lost must not begin anew as a member, since
//! it has forgotten its votes. A small file tells such a node from one that an interrupted first run has never started.

use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::addons::server::identity::{DEFAULT_NAME, Facts, Identity};
use crate::addons::server::node::folder;
use crate::addons::server::remedies::{REPAIR_LOCAL_CLUSTER, advise, cannot_use};
use crate::host::private_files;
use crate::sim::Refused;
use crate::types::{MAX_NODES, NodeId, NodeSet};

const FOUNDING: &str = "founding.json";
const FORMAT: u32 = 1;

/// The content of [`FOUNDING`].
#[derive(Serialize, Deserialize)]
struct Founding {
    format: u32,
    nodes: u8,
    /// The nodes from n1 to this number have had a log.
    started: u8,
    /// The cluster's name, if `init` or `recover` has founded it.
    #[serde(skip_serializing_if = "Option::is_none")]
    cluster: Option<String>,
}

/// Records that `init` or `recover` has written the directories of `nodes` into `directory`, so that `cluster` can
/// start them.
pub(in crate::addons::server) fn note_created(directory: &Path, cluster: &str, nodes: NodeSet) -> io::Result<()> {
    let last = nodes.iter().last().map_or(0, |last| last.0);
    Founding { format: FORMAT, nodes: last, started: last, cluster: Some(cluster.into()) }.write(directory)
}

impl Founding {
    /// Reads the file in `directory`, if there is one. Rejects any other content, which saving would overwrite.
    fn read(directory: &Path) -> Result<Option<Founding>, Refused> {
        let path = directory.join(FOUNDING);
        let bytes = match std::fs::read(&path) {
            Ok(bytes) => bytes,
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
            Err(error) => return Err(Refused(cannot_use(&path, &error))),
        };
        match serde_json::from_slice::<Founding>(&bytes) {
            Ok(stored) if stored.format == FORMAT => Ok(Some(stored)),
            _ => {
                let observation =
                    format!("{} is damaged, comes from a newer release, or is not a cluster's file", path.display());
                Err(Refused(advise(observation, REPAIR_LOCAL_CLUSTER)))
            }
        }
    }

    fn write(&self, directory: &Path) -> io::Result<()> {
        std::fs::create_dir_all(directory)?;
        private_files::replace(&directory.join(FOUNDING), json!(self).to_string().as_bytes())?;
        Ok(())
    }
}

pub(super) struct Folders {
    path: PathBuf,
    founding: Founding,
}

/// Whether the node has a log, or a file that shows that it had one. In the latter case the log may only have been
/// moved, so the node itself gets to say what is wrong.
fn is_used(path: &Path, id: NodeId) -> bool {
    !folder::is_new(&path.join(id.to_string()))
}

/// After a `recover` that was killed, the operator expects data in `path`, and not a new cluster.
fn check_no_unfinished_output(path: &Path) -> Result<(), Refused> {
    match folder::unfinished_name(path) {
        Some(unfinished) if unfinished.exists() => Err(Refused(format!(
            "`init` or `recover` has not finished writing {}: unless it is still running, delete {} and run it again",
            path.display(),
            unfinished.display()
        ))),
        _ => Ok(()),
    }
}

impl Folders {
    /// Opens or creates the directory for a cluster of `nodes`. If it was used before, the number must fit: with more
    /// nodes, the new ones would found a second cluster, and with fewer, a majority may be missing.
    pub(super) fn open(path: &Path, nodes: u8) -> Result<Folders, Refused> {
        let stored = Founding::read(path)?;
        let last_used = NodeId::all(MAX_NODES).rfind(|id| is_used(path, *id));
        let founding = match last_used {
            None if stored.as_ref().is_some_and(|stored| stored.started > 0) => {
                let observation =
                    format!("a cluster has run in {}, but all its nodes' files are missing", path.display());
                return Err(Refused(advise(observation, REPAIR_LOCAL_CLUSTER)));
            }
            None => {
                check_no_unfinished_output(path)?;
                Founding { format: FORMAT, nodes, started: 0, cluster: None }
            }
            Some(NodeId(last)) => {
                // Earlier releases wrote no file, and somebody may have put the directory of an added node here.
                let cluster = stored.as_ref().and_then(|stored| stored.cluster.clone());
                let inferred = Founding { format: FORMAT, nodes: last, started: last, cluster };
                let founding = stored.filter(|stored| stored.nodes >= last).unwrap_or(inferred);
                if nodes != founding.nodes && nodes != last {
                    let path = path.display();
                    let count = founding.nodes;
                    return Err(Refused(format!(
                        "{path} belongs to a cluster whose last node is n{count}: pass --nodes {count}, or check --data"
                    )));
                }
                founding
            }
        };
        let folders = Folders { path: path.into(), founding };
        folders.save()?;
        Ok(folders)
    }

    /// The name of the cluster, unless it has the default one.
    pub(super) fn cluster(&self) -> Option<&str> {
        self.founding.cluster.as_deref()
    }

    pub(super) fn of(&self, id: NodeId) -> PathBuf {
        self.path.join(id.to_string())
    }

    pub(super) fn has_run_before(&self, id: NodeId) -> bool {
        id.0 <= self.founding.started || is_used(&self.path, id)
    }

    /// Whether the node once had files that are now all gone.
    pub(super) fn is_lost(&self, id: NodeId) -> bool {
        self.has_run_before(id) && !is_used(&self.path, id)
    }

    /// Creates the directory of a founder that has never run. Its first leader will choose the cluster ID.
    pub(super) fn create(&self, node: NodeId) -> Result<(), Refused> {
        let owner = Identity { node, cluster: DEFAULT_NAME.into(), founders: self.founding.nodes };
        folder::create(&self.of(node), owner, Facts::default()).map_err(Refused)
    }

    /// Records that a node has a log. Nodes start in order, so the highest number is enough.
    pub(super) fn note_start(&mut self, id: NodeId) -> Result<(), Refused> {
        self.founding.started = self.founding.started.max(id.0);
        self.save()
    }

    fn save(&self) -> Result<(), Refused> {
        self.founding.write(&self.path).map_err(|error| Refused(cannot_use(&self.path, &error)))
    }
}
