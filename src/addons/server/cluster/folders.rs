//! The folder of `cluster`, with one for each node. A node whose folder is lost must not begin anew as a member, since
//! it has forgotten its votes. A small file tells such a node from one that an interrupted first run has never started.

use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::addons::server::node::folder;
use crate::addons::server::remedies::cannot_use;
use crate::host::private_files;
use crate::sim::Refused;
use crate::types::{MAX_NODES, NodeId};

const FOUNDING: &str = "founding.json";
const FORMAT: u32 = 1;

/// The content of [`FOUNDING`].
#[derive(Serialize, Deserialize)]
struct Founding {
    format: u32,
    nodes: u8,
    /// The nodes from n1 to this number have had a log.
    started: u8,
}

impl Founding {
    /// Reads the file in the directory `path`, where `last` is the highest node that has run. If the file is
    /// unusable, assumes that the nodes up to `last` are the cluster, and have all been started.
    fn read_or_infer(path: &Path, last: u8) -> Founding {
        // Earlier releases wrote no such file, and somebody may have put the directory of an added node here.
        if let Ok(bytes) = std::fs::read(path.join(FOUNDING))
            && let Ok(stored) = serde_json::from_slice::<Founding>(&bytes)
            && stored.format == FORMAT
            && stored.nodes >= last
        {
            return stored;
        }
        Founding { format: FORMAT, nodes: last, started: last }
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

impl Folders {
    /// Opens or creates the directory for a cluster of `nodes`. If it was used before, the number must fit: with more
    /// nodes, the new ones would found a second cluster, and with fewer, a majority may be missing.
    pub(super) fn open(path: &Path, nodes: u8) -> Result<Folders, Refused> {
        // In a directory that can't be searched, every possible node would count as used.
        path.join(FOUNDING).try_exists().map_err(|error| Refused(cannot_use(path, &error)))?;
        let last_used = NodeId::all(MAX_NODES).rfind(|id| is_used(path, *id));
        let founding = match last_used {
            None => Founding { format: FORMAT, nodes, started: 0 },
            Some(NodeId(last)) => {
                let founding = Founding::read_or_infer(path, last);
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

    /// Records that a node has a log. Nodes start in order, so the highest number is enough.
    pub(super) fn note_start(&mut self, id: NodeId) -> Result<(), Refused> {
        self.founding.started = self.founding.started.max(id.0);
        self.save()
    }

    fn save(&self) -> Result<(), Refused> {
        let unusable = |error| Refused(cannot_use(&self.path, &error));
        std::fs::create_dir_all(&self.path).map_err(unusable)?;
        let content = json!(self.founding).to_string();
        private_files::replace(&self.path.join(FOUNDING), content.as_bytes()).map(drop).map_err(unusable)
    }
}
