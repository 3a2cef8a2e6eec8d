//! The folder of `cluster`, with one for each node. A node whose folder is lost must not begin anew as a member, since
//! it has forgotten its votes. A small file tells such a node from one that an interrupted first run has never started.

use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::host::private_files;
use crate::sim::Refused;
use crate::types::{MAX_NODES, NodeId};

const FOUNDING: &str = "founding.json";
const FORMAT: u32 = 1;

#[derive(Serialize, Deserialize)]
struct Founding {
    format: u32,
    nodes: u8,
    /// The nodes from n1 to this number have had a log.
    started: u8,
}

pub(super) struct Folders {
    path: PathBuf,
    founding: Founding,
}

fn has_log(path: &Path, id: NodeId) -> bool {
    path.join(id.to_string()).join("wal").exists()
}

impl Folders {
    /// With more nodes than before, the new ones would found a second cluster. With fewer, a majority may be missing.
    pub(super) fn open(path: &Path, nodes: u8) -> Result<Folders, Refused> {
        let founding = match NodeId::all(MAX_NODES).rfind(|id| has_log(path, *id)) {
            None => Founding { format: FORMAT, nodes, started: 0 },
            Some(NodeId(last)) => {
                let stored = std::fs::read(path.join(FOUNDING)).ok();
                let stored = stored.and_then(|bytes| serde_json::from_slice::<Founding>(&bytes).ok());
                // Earlier releases wrote no such file, and somebody may have put the folder of an added node here.
                let founding = stored.filter(|stored| stored.format == FORMAT && stored.nodes >= last);
                let founding = founding.unwrap_or(Founding { format: FORMAT, nodes: last, started: last });
                if nodes != founding.nodes && nodes != last {
                    let path = path.display();
                    let count = founding.nodes;
                    return Err(Refused(format!(
                        "the last node in {path} is n{count}: give --nodes {count}, or another folder with --data"
                    )));
                }
                founding
            }
        };
        let folders = Folders { path: path.into(), founding };
        folders.save().map(|()| folders)
    }

    pub(super) fn of(&self, id: NodeId) -> PathBuf {
        self.path.join(id.to_string())
    }

    pub(super) fn is_lost(&self, id: NodeId) -> bool {
        id.0 <= self.founding.started && !has_log(&self.path, id)
    }

    /// Nodes start in the order of their numbers.
    pub(super) fn note_start(&mut self, id: NodeId) -> Result<(), Refused> {
        self.founding.started = self.founding.started.max(id.0);
        self.save()
    }

    fn save(&self) -> Result<(), Refused> {
        let write = || private_files::replace(&self.path.join(FOUNDING), json!(self.founding).to_string().as_bytes());
        std::fs::create_dir_all(&self.path).and_then(|()| write()).map(drop).map_err(|error| {
            Refused(format!("{} cannot be used ({error}): choose another folder with --data", self.path.display()))
        })
    }
}
