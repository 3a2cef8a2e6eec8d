//! Copies the Raft package, and those of the student's packages that it imports, into the module `course`.

use std::path::{Path, PathBuf};

use super::{Module, go_files, read, source, write};
use crate::sim::Refused;

const MAX_MEGABYTES: usize = 20;
const COURSE_PACKAGES: [&str; 4] = ["labrpc", "labgob", "raftapi", "tester1"];

/// Copies Raft to `raft/` in `target`, and the other packages to `p1/`, `p2/` and so on. Returns the first of their
/// imports that needs another module.
pub(super) fn copy_packages(
    raft: &Path,
    module: &Module,
    go_root: &Path,
    target: &Path,
) -> Result<Option<String>, Refused> {
    let mut packages = vec![raft.to_path_buf()];
    let mut copied = 0;
    let mut bytes = 0;
    let mut foreign_import = None;
    while let Some(folder) = packages.get(copied).cloned() {
        let destination = target.join(name_in_copy(copied));
        for file in go_files(&folder) {
            let original = read(&file)?;
            bytes += original.len();
            if bytes > MAX_MEGABYTES << 20 {
                return Err(Refused(format!(
                    "{} and the packages that it imports are too large: --mit copies up to {MAX_MEGABYTES} MB of Go",
                    raft.display()
                )));
            }
            let name = file.file_name().unwrap_or_default().to_string_lossy();
            let text = source::replace_imports(&source::adapt(&name, &original), |import| {
                if !import.starts_with('.') && go_root.join("src").join(import).is_dir() {
                    return None;
                }
                let Some(package) = find_package(import, &folder, module) else {
                    // Without a dot, it is a package of a newer Go.
                    if import.contains('.') {
                        foreign_import.get_or_insert_with(|| import.to_string());
                    }
                    return None;
                };
                let number = packages.iter().position(|known| *known == package).unwrap_or_else(|| {
                    packages.push(package);
                    packages.len() - 1
                });
                Some(format!("course/{}", name_in_copy(number)))
            });
            // With this comment, compile errors, panics and log lines name the student's file.
            let origin = file.display().to_string().replace(char::is_control, "?");
            write(&destination.join(&*name), &format!("//line {origin}:1:1\n{text}"))?;
            for (name, hook) in source::hooks(&original) {
                write(&destination.join(name), &hook)?;
            }
        }
        copied += 1;
    }
    // A solution passes the course's tests of Raft even if it uses one of their constants.
    for tests in ["test_test.go", "raft_test.go"] {
        if let Some(text) = read(&raft.join(tests)).ok().filter(|text| !source::package(text).ends_with("_test")) {
            write(&target.join("raft").join(tests.replace("_test.go", "_test_constants.go")), &source::stub(&text))?;
        }
    }
    Ok(foreign_import)
}

fn name_in_copy(number: usize) -> String {
    if number == 0 { "raft".into() } else { format!("p{number}") }
}

/// The student's folder that an import means, if there is one.
fn find_package(import: &str, importer: &Path, module: &Module) -> Option<PathBuf> {
    let mut candidates = if import.starts_with('.') {
        vec![importer.join(import)]
    } else if let Some(inner) = module.name().and_then(|name| Path::new(import).strip_prefix(name).ok()) {
        vec![module.root.join(inner)]
    } else {
        // In the days of GOPATH, an import began at some folder above the package: "labrpc" or "6.824/src/labrpc".
        importer
            .ancestors()
            .skip(1)
            .flat_map(|folder| [folder.join(import), folder.join("vendor").join(import)])
            .collect()
    };
    // The repository may have got another name since, or have lost its go.mod.
    let last = import.rsplit('/').next().unwrap_or(import);
    let is_own = COURSE_PACKAGES.contains(&last) || (module.name().is_none() && import.contains(['.', '/']));
    if is_own {
        candidates.push(importer.with_file_name(last));
    }
    candidates.into_iter().find(|folder| go_files(folder).next().is_some())?.canonicalize().ok()
}
