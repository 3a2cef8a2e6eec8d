//! Builds a solution of MIT's 6.5840 into a program that speaks Maelstrom's protocol.
//!
//! The Raft package and the packages that it imports are copied into a Go module named `course`, together with the
//! adapter in `templates/mit/`. So the name of the student's module does not matter, or whether there is one.
//!
//! While the program runs, `link.rs` talks to its adapter. `cases.rs` has the tests that need this.

mod cases;
mod copy;
mod go;
mod hooks;
mod link;
mod lost_entries;
mod snapshot_steps;
mod source;
mod surroundings;
#[cfg(all(test, target_os = "linux"))]
mod tests;

use std::fs;
use std::path::{Path, PathBuf};

pub(super) use self::cases::CASES;
use self::go::Go;
use crate::host::input;
use crate::sim::Refused;

const ADAPTER: [(&str, &str); 11] = [
    ("main.go", include_str!("../../../../templates/mit/main.go")),
    ("peer.go", include_str!("../../../../templates/mit/peer.go")),
    ("rpc.go", include_str!("../../../../templates/mit/rpc.go")),
    ("readable.go", include_str!("../../../../templates/mit/readable.go")),
    ("apply.go", include_str!("../../../../templates/mit/apply.go")),
    ("store.go", include_str!("../../../../templates/mit/store.go")),
    ("snapshot.go", include_str!("../../../../templates/mit/snapshot.go")),
    ("disk.go", include_str!("../../../../templates/mit/disk.go")),
    ("console/console.go", include_str!("../../../../templates/mit/console/console.go")),
    ("console/hooks.go", include_str!("../../../../templates/mit/console/hooks.go")),
    ("console/surroundings.go", include_str!("../../../../templates/mit/console/surroundings.go")),
];

/// From this version on, each iteration of a loop has its own variables, if `go.mod` asks for the version. Versions of
/// Go are the number after "1.".
const GO_WITH_NEW_LOOPS: u32 = 22;

/// How far below the given folder the Raft package may be, and how many folders of one depth are searched.
const MAX_DEPTH: usize = 4;
const MAX_FOLDERS: usize = 2000;
const MAX_ERROR_LINES: usize = 30;

/// Builds the solution in `dir` inside the empty folder `work`, and returns the path of the program.
pub(super) fn build(dir: &Path, work: &Path) -> Result<PathBuf, Refused> {
    let raft = find_raft(dir)?;
    let work = std::path::absolute(work).map_err(|error| cannot("find", work, &error))?;
    let go = Go::find(&work)?;
    let module = Module::around(&raft)?;
    let target = work.join("course");
    let foreign_import = copy::copy_packages(&raft, &module, &go.root, &target)?;
    for (name, text) in ADAPTER {
        write(&target.join(name), text)?;
    }
    write(&target.join("console/found.go"), &surroundings::declaration(&raft))?;
    module.write_for_copy(&target, go.version, foreign_import.is_some())?;

    let program = work.join(format!("node{}", std::env::consts::EXE_SUFFIX));
    // Under an older Go, a solution that needs the new loops would compile, but misbehave through no fault of its own.
    // A second build prints the compiler's escape analysis, which shows whether any loop variable is affected.
    let lacks_new_loops = go.version < GO_WITH_NEW_LOOPS && module.go_version >= GO_WITH_NEW_LOOPS;
    let mut output = go::build(&target, &program, &[])?;
    if output.is_success && lacks_new_loops {
        output = go::build(&target, &program, &["-gcflags=course/...=-m"])?;
    }
    let raft = raft.display();
    let installed = go.version;
    let wanted = module.go_version;
    let newer_go = format!("install Go 1.{wanted} or later, as go.mod requires");
    if output.is_success {
        return match output.text.lines().find_map(shared_loop_variable) {
            Some((place, name)) => Err(Refused(format!(
                "{place} relies on each loop iteration having its own `{name}`, which Go 1.{installed} does not \
                 provide: {newer_go}"
            ))),
            None => Ok(program),
        };
    }
    // The other lines name packages of the copy, or advise on them.
    let is_for_student = |line: &&str| !line.starts_with("# ") && !line.starts_with("go: finding ");
    let lines = output.text.lines().filter(is_for_student).take(MAX_ERROR_LINES).collect::<Vec<_>>().join("\n");
    Err(Refused(match foreign_import {
        Some(import) if output.text.contains("GOPROXY=off") => format!(
            "{raft} imports the missing package `{import}`: put the course's packages next to it, and fetch other \
             modules with `go mod download`"
        ),
        _ if installed < wanted => format!("Go 1.{installed} cannot build {raft}: {newer_go}\n{lines}"),
        _ => format!("{raft} does not compile with Go 1.{installed}:\n{lines}"),
    }))
}

/// The Go files of the Raft package in `dir`. There are none if it can't be found, which [`build`] reports.
pub(super) fn source_files(dir: &Path) -> Vec<PathBuf> {
    let mut files = find_raft(dir).map(|raft| entries(&raft)).unwrap_or_default();
    files.retain(|file| file.extension().is_some_and(|end| end == "go"));
    files
}

/// The folder with `Make`: `dir` itself, or the nearest `raft` or `raft1` below it.
fn find_raft(dir: &Path) -> Result<PathBuf, Refused> {
    let start = dir.canonicalize().map_err(|error| cannot("open", dir, &error))?;
    if has_make(&start) {
        return Ok(start);
    }
    let mut folders = vec![start];
    for _ in 0..MAX_DEPTH {
        folders =
            folders.iter().flat_map(|folder| entries(folder)).filter(|path| path.is_dir()).take(MAX_FOLDERS).collect();
        let mut found =
            folders.iter().filter(|path| (path.ends_with("raft") || path.ends_with("raft1")) && has_make(path));
        match (found.next(), found.next()) {
            (Some(raft), None) => return Ok(raft.clone()),
            (Some(one), Some(other)) => {
                let one = one.display();
                let other = other.display();
                return Err(Refused(format!(
                    "both {one} and {other} contain a Raft implementation: pass one of them to --mit"
                )));
            }
            // Links may lead in a circle.
            _ => folders.retain(|path| !path.is_symlink()),
        }
    }
    Err(Refused(format!(
        "no Raft implementation found in {}: pass --mit the directory that contains the course's src/raft or \
         src/raft1, whose Go code defines `func Make`",
        dir.display()
    )))
}

fn has_make(folder: &Path) -> bool {
    go_files(folder).any(|file| read(&file).is_ok_and(|text| source::has_line(&text, "func Make(")))
}

/// What a folder contains, in order, without the names that Go ignores.
fn entries(folder: &Path) -> Vec<PathBuf> {
    let all = fs::read_dir(folder).into_iter().flatten().flatten();
    let visible = all.filter(|entry| !entry.file_name().to_string_lossy().starts_with(['.', '_']));
    let mut paths: Vec<_> = visible.map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

/// The source files of a package, without its tests.
fn go_files(folder: &Path) -> impl Iterator<Item = PathBuf> {
    entries(folder).into_iter().filter(|path| {
        let name = path.to_string_lossy();
        name.ends_with(".go") && !name.ends_with("_test.go") && path.is_file()
    })
}

/// The student's Go module. Before 2021 the course had none.
struct Module {
    /// The folder with `go.mod`, or else the one that contains the Raft package.
    root: PathBuf,
    /// The text of `go.mod`, or nothing.
    text: String,
    go_version: u32,
}

impl Module {
    fn around(raft: &Path) -> Result<Self, Refused> {
        let Some(root) = raft.ancestors().find(|folder| folder.join("go.mod").is_file()) else {
            return Ok(Self { root: raft.parent().unwrap_or(raft).into(), text: String::new(), go_version: 0 });
        };
        let text = read(&root.join("go.mod"))?;
        let go_version = directive(&text, "go").and_then(go::minor_version).unwrap_or(0);
        Ok(Self { root: root.into(), text, go_version })
    }

    fn name(&self) -> Option<&str> {
        directive(&self.text, "module")
    }

    /// Keeps the requirements only if Raft needs them, because those of the other labs may not have been downloaded.
    fn write_for_copy(&self, target: &Path, installed_go: u32, needs_other_modules: bool) -> Result<(), Refused> {
        // The copy keeps the student's semantics of loops, but can't ask for a newer Go than the installed one.
        let version = self.go_version.max(GO_WITH_NEW_LOOPS - 1).min(installed_go);
        let mut text = format!("module course\ngo 1.{version}\n");
        if needs_other_modules {
            let is_kept = |line: &&str| !matches!(line.split_whitespace().next(), Some("module" | "go" | "toolchain"));
            text.extend(self.text.lines().filter(is_kept).flat_map(|line| [line, "\n"]));
            let sums = self.root.join("go.sum");
            if sums.is_file() {
                write(&target.join("go.sum"), &read(&sums)?)?;
            }
        }
        write(&target.join("go.mod"), &text)
    }
}

/// The first argument of a directive in a `go.mod`, such as the version after `go`.
fn directive<'a>(go_mod: &'a str, name: &str) -> Option<&'a str> {
    go_mod.lines().find_map(|line| {
        let mut words = line.split_whitespace();
        if words.next()? != name {
            return None;
        }
        Some(words.next()?.trim_matches('"'))
    })
}

/// The place and the name of a loop's variable that outlives its iteration, if this line of the compiler's escape
/// analysis is about one. Such a line looks like `raft.go:120:9: moved to heap: peer`, and the place is `raft.go:120`.
fn shared_loop_variable(line: &str) -> Option<(&str, &str)> {
    let (position, name) = line.split_once(": moved to heap: ")?;
    let (place, column) = position.rsplit_once(':')?;
    let (file, number) = place.rsplit_once(':')?;
    let text = read(Path::new(file)).ok()?;
    let code = text.lines().nth(number.parse::<usize>().ok()?.checked_sub(1)?)?;
    // A variable that is declared after the loop's `:=`, such as in a body on the same line, is not the loop's own.
    let is_in_header = column.parse::<usize>().ok()? <= code.find(":=")?;
    (code.trim_start().starts_with("for ") && is_in_header).then_some((place, name))
}

fn read(file: &Path) -> Result<String, Refused> {
    const MAX_MEGABYTES: u64 = 4;
    if fs::metadata(file).is_ok_and(|metadata| metadata.len() > MAX_MEGABYTES << 20) {
        return Err(Refused(format!(
            "{} is too large: the limit for --mit is {MAX_MEGABYTES} MB per file",
            file.display()
        )));
    }
    let bytes = fs::read(file).map_err(|error| cannot("read", file, &error))?;
    input::decode(file, &bytes)
}

fn write(file: &Path, text: &str) -> Result<(), Refused> {
    let cannot_write = |error| cannot("write", file, &error);
    if let Some(folder) = file.parent() {
        fs::create_dir_all(folder).map_err(cannot_write)?;
    }
    fs::write(file, text).map_err(cannot_write)
}

fn cannot(verb: &str, path: &Path, error: &std::io::Error) -> Refused {
    Refused(format!("cannot {verb} {}: {error}", path.display()))
}
