//! Copies the Raft package, and those of the student's packages that it imports, into the module `course`.

use std::path::{Path, PathBuf};

use super::{Module, go_files, hooks, read, source, write};
use crate::sim::Refused;

const MAX_MEGABYTES: usize = 20;
const COURSE_PACKAGES: [&str; 4] = ["labrpc", "labgob", "raftapi", "tester1"];

/// Copies Raft to `raft/` in `target`, and the packages that it imports, directly or not, to `p1/`, `p2/` and so on.
/// Returns the first import that needs another module, if there is one.
pub(super) fn copy_packages(
    raft: &Path,
    module: &Module,
    go_root: &Path,
    target: &Path,
) -> Result<Option<String>, Refused> {
    let mut imports = Imports { module, go_root, packages: vec![raft.to_path_buf()], first_foreign: None };
    let mut total_bytes = 0;
    // Copying a package can add further ones to the list.
    let mut number = 0;
    while let Some(package) = imports.packages.get(number).cloned() {
        let destination = target.join(name_in_copy(number));
        for file in go_files(&package) {
            let original = read(&file)?;
            total_bytes += original.len();
            if total_bytes > MAX_MEGABYTES << 20 {
                return Err(Refused(format!(
                    "{} and the packages that it imports are too large: the limit for --mit is {MAX_MEGABYTES} MB of \
                     Go code",
                    raft.display()
                )));
            }
            copy_file(&file, &original, &destination, |import| imports.redirect(import, &package))?;
        }
        number += 1;
    }
    copy_test_constants(raft, &target.join(name_in_copy(0)))?;
    Ok(imports.first_foreign)
}

/// The packages that the copied files have imported so far.
struct Imports<'a> {
    module: &'a Module,
    go_root: &'a Path,
    /// The folders of the student's packages. The index of each one determines its name in the copy.
    packages: Vec<PathBuf>,
    /// The first import that is neither the student's nor part of the standard library.
    first_foreign: Option<String>,
}

impl Imports<'_> {
    /// If `import` refers to one of the student's packages, adds that to the list and returns its path in the copy.
    /// Returns `None` for an import that stays as it is. `importer` is the folder of the importing package.
    fn redirect(&mut self, import: &str, importer: &Path) -> Option<String> {
        let is_standard_library = !import.starts_with('.') && self.go_root.join("src").join(import).is_dir();
        if is_standard_library {
            return None;
        }
        let Some(package) = find_package(import, importer, self.module) else {
            // Other modules have a domain in their path. A path without a dot is in the library of a newer Go.
            if import.contains('.') {
                self.first_foreign.get_or_insert_with(|| import.to_string());
            }
            return None;
        };
        let number = match self.packages.iter().position(|known| *known == package) {
            Some(number) => number,
            None => {
                self.packages.push(package);
                self.packages.len() - 1
            }
        };
        Some(format!("course/{}", name_in_copy(number)))
    }
}

/// Writes the adapted version of `file`, whose text is `original`, to the folder `destination`.
/// `redirect` returns the new path for each import that changes.
fn copy_file(
    file: &Path,
    original: &str,
    destination: &Path,
    redirect: impl FnMut(&str) -> Option<String>,
) -> Result<(), Refused> {
    let name = file.file_name().unwrap_or_default().to_string_lossy();
    let text = source::replace_imports(&source::without_tester(&name, original), redirect);
    let text = hooks::connect(&text).map_err(|hooks::UnknownCall| {
        Refused(format!(
            "{} changes `ClientEnd.Call`, which --mit needs to intercept: keep the course's `Call(svcMeth string, \
             args interface{{}}, reply interface{{}}) bool` in this file. It may take additional parameters and \
             return an error",
            file.display()
        ))
    })?;
    // With this comment, compile errors, panics and log lines name the student's file.
    let origin = file.display().to_string().replace(char::is_control, "?");
    write(&destination.join(&*name), &format!("//line {origin}:1:1\n{text}"))
}

/// Copies the constants of the course's tests. A solution that uses one still compiles under `go test`, so it has to
/// compile here too.
fn copy_test_constants(raft: &Path, destination: &Path) -> Result<(), Refused> {
    for tests in ["test_test.go", "raft_test.go"] {
        let Ok(text) = read(&raft.join(tests)) else { continue };
        // The solution can't see the constants of a separate test package.
        let is_separate_package = source::package(&text).ends_with("_test");
        if !is_separate_package {
            write(&destination.join(tests.replace("_test.go", "_test_constants.go")), &source::stub(&text))?;
        }
    }
    Ok(())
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
