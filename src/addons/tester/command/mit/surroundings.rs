//! What the adapter has to know about the files around a solution: how its own copy of the course's tester treats it,
//! and which folders it may expect. `templates/mit/console/surroundings.go` describes each fact.

use std::path::{Path, PathBuf};

use serde_json::json;

use super::{entries, read, source};

/// The declarations that mark a file of the tester: `config.go` until 2024, and `server.go` since.
const TESTER_DECLARATIONS: [&str; 2] = ["func (cfg *config) start1(", "type rfsrv struct"];
/// Each start of a node has to make all these folders.
const MAX_FOLDERS: usize = 50;

/// The Go source that declares `console.Surroundings` for the package in the folder `raft`.
pub(super) fn declaration(raft: &Path) -> String {
    let tester = tester_code(raft);
    let has_tester = !tester.is_empty();
    let calls_snapshot = tester.contains(".Snapshot(");
    let calls_cond_install = tester.contains(".CondInstallSnapshot(");
    let encodes_command = tester.contains(".Encode(v)");
    // A string in JSON is also one in Go.
    let quoted = |folder: &PathBuf| json!(folder.to_string_lossy()).to_string();
    let folders = folders(raft).iter().map(quoted).collect::<Vec<_>>().join(", ");
    format!(
        "package console\n\
         var Surroundings = surroundings{{\n\
         NeverCallsSnapshot: {},\n\
         NeverCallsCondInstallSnapshot: {},\n\
         SnapshotIsLastCommand: {encodes_command},\n\
         Folders: []string{{{folders}}},\n\
         }}\n",
        has_tester && !calls_snapshot,
        has_tester && !calls_cond_install,
    )
}

/// The code of the tester in the package, without its comments. It is empty if there is no tester.
fn tester_code(raft: &Path) -> String {
    // Some students have renamed it, also to a name that ends in `_test.go`.
    let files = entries(raft).into_iter().filter(|path| path.extension().is_some_and(|end| end == "go"));
    let texts = files.filter(|file| file.is_file()).filter_map(|file| read(&file).ok());
    let is_tester = |text: &String| TESTER_DECLARATIONS.iter().any(|start| source::has_line(text, start));
    let text: String = texts.filter(is_tester).collect();
    text.lines().filter_map(|line| line.split("//").next()).collect()
}

/// The package's folder, the folders inside it, and those next to it, each as a path from the package's parent.
fn folders(raft: &Path) -> Vec<PathBuf> {
    let Some(parent) = raft.parent() else { return vec!["raft".into()] };
    let folders_in = |folder: &Path| entries(folder).into_iter().filter(|path| path.is_dir());
    let mut found = vec![raft.to_path_buf()];
    let mut searched = 0;
    while searched < found.len().min(MAX_FOLDERS) {
        found.extend(folders_in(&found[searched].clone()));
        searched += 1;
    }
    found.extend(folders_in(parent).filter(|folder| folder != raft));
    found.iter().take(MAX_FOLDERS).filter_map(|folder| folder.strip_prefix(parent).ok()).map(PathBuf::from).collect()
}
