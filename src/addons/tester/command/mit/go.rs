//! Runs the command `go`: offline, for this computer, and for a limited time.

use std::fs::File;
use std::io::{ErrorKind, Read};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use super::cannot;
use crate::sim::Refused;

const OLDEST_GO: u32 = 19;
/// The first build with Go 1.20 or later also compiles the standard library.
const TIME_LIMIT: Duration = Duration::from_secs(300);
const MAX_OUTPUT_BYTES: u64 = 8 << 20;

/// These override the user's settings. Without the last four, `go` would use the network.
const SETTINGS: [(&str, &str); 9] = [
    ("GO111MODULE", "on"),
    ("GOFLAGS", "-mod=mod"),
    ("GOWORK", "off"),
    ("GOOS", ""),
    ("GOARCH", ""),
    ("GOSUMDB", "off"),
    ("GOPROXY", "off"),
    ("GONOPROXY", "none"),
    ("GOTOOLCHAIN", "local"),
];

/// The installed Go.
pub(super) struct Go {
    pub(super) version: u32,
    pub(super) root: PathBuf,
}

/// How `go` ended, and all that it printed.
pub(super) struct Output {
    pub(super) is_success: bool,
    pub(super) text: String,
}

impl Go {
    pub(super) fn find(work: &Path) -> Result<Self, Refused> {
        let Output { text, .. } = run(Command::new("go").args(["env", "GOVERSION", "GOROOT"]), work, TIME_LIMIT)?;
        // Warnings begin with "go: " or "warning: ".
        let mut lines = text.lines().filter(|line| !line.starts_with("go: ") && !line.starts_with("warning: "));
        match (lines.next().and_then(minor_version), lines.next()) {
            (Some(version), Some(root)) if version >= OLDEST_GO => Ok(Self { version, root: root.into() }),
            _ => Err(needs_go("the `go` command is too old or does not work")),
        }
    }
}

/// Builds the module in `folder`.
pub(super) fn build(folder: &Path, program: &Path, flags: &[&str]) -> Result<Output, Refused> {
    run(Command::new("go").args(["build", "-buildvcs=false", "-o"]).arg(program).args(flags), folder, TIME_LIMIT)
}

/// The 21 of `1.21.0` or `go1.21rc2`.
pub(super) fn minor_version(version: &str) -> Option<u32> {
    version.split_once("1.")?.1.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
}

pub(super) fn run(go: &mut Command, folder: &Path, limit: Duration) -> Result<Output, Refused> {
    // A pipe would need a thread that reads it meanwhile.
    let log = folder.join("output.txt");
    let files = File::create(&log).and_then(|file| Ok((file.try_clone()?, file)));
    let (stdout, stderr) = files.map_err(|error| cannot("write", &log, &error))?;
    go.current_dir(folder).envs(SETTINGS).env("GOTMPDIR", folder).stdin(Stdio::null()).stdout(stdout).stderr(stderr);
    let failed = |error: std::io::Error| match error.kind() {
        ErrorKind::NotFound => needs_go("--mit needs Go, but the `go` command was not found"),
        _ => Refused(format!("cannot run the `go` command: {error}")),
    };
    let mut child = go.spawn().map_err(failed)?;
    let start = Instant::now();
    let status = loop {
        if let Some(status) = child.try_wait().map_err(failed)? {
            break status;
        }
        if start.elapsed() > limit {
            child.kill().and_then(|()| child.wait()).map_err(failed)?;
            return Err(Refused(format!(
                "the `go` command timed out after {} s: check that `go build` works in the solution's directory",
                limit.as_secs()
            )));
        }
        std::thread::sleep(Duration::from_millis(10));
    };
    let mut bytes = Vec::new();
    let read = File::open(&log).and_then(|file| file.take(MAX_OUTPUT_BYTES).read_to_end(&mut bytes));
    read.map_err(|error| cannot("read", &log, &error))?;
    Ok(Output { is_success: status.success(), text: String::from_utf8_lossy(&bytes).into() })
}

fn needs_go(problem: &str) -> Refused {
    Refused(format!("{problem}: install Go 1.{OLDEST_GO} or later from https://go.dev/dl"))
}
