//! Runs the command in a folder of its own.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde_json::Value;
use tempfile::TempDir;

pub(crate) fn source(path: &str) -> String {
    format!("{}/{path}", env!("CARGO_MANIFEST_DIR"))
}

pub(crate) struct Folder(TempDir);

pub(crate) struct Ended {
    pub(crate) status: i32,
    pub(crate) stdout: String,
    pub(crate) stderr: String,
}

impl Folder {
    pub(crate) fn new() -> Folder {
        let folder = Folder(TempDir::new().unwrap());
        std::fs::create_dir(folder.path("tmp")).unwrap();
        folder
    }

    pub(crate) fn path(&self, name: impl AsRef<Path>) -> PathBuf {
        self.0.path().join(name)
    }

    pub(crate) fn read(&self, name: &str) -> String {
        std::fs::read_to_string(self.path(name)).unwrap()
    }

    pub(crate) fn command(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_raft-playground"));
        command.arg("test").args(arguments).current_dir(self.0.path()).env("TMPDIR", self.path("tmp"));
        command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
        command
    }

    pub(crate) fn test(&self, arguments: &[&str]) -> Ended {
        self.finish(&mut self.command(arguments))
    }

    pub(crate) fn finish(&self, command: &mut Command) -> Ended {
        let output = command.output().unwrap();
        assert_eq!(std::fs::read_dir(self.path("tmp")).unwrap().count(), 0, "the folders of the nodes are removed");
        let [stdout, stderr] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
        Ended { status: output.status.code().unwrap(), stdout, stderr }
    }

    /// Tests our Raft in Python.
    pub(crate) fn test_raft(&self, options: &[&str], switches: &[&str]) -> Ended {
        self.test(&[options, &["--", "python3", &source("tests/addons/tester/raft.py")], switches].concat())
    }

    /// Tests our Raft in Python, with its messages in one of the forms of `disguise.py`.
    pub(crate) fn test_disguised(&self, options: &[&str], form: &str, switches: &[&str]) -> Ended {
        self.test(&[options, &["--", "python3", &source("tests/addons/tester/disguise.py"), form], switches].concat())
    }
}

impl Ended {
    pub(crate) fn json(&self) -> Value {
        serde_json::from_str(&self.stdout).unwrap_or_else(|_| panic!("{}{}", self.stdout, self.stderr))
    }

    #[track_caller]
    pub(crate) fn expect(&self, status: i32, texts: &[&str]) {
        let all = format!("{}{}", self.stdout, self.stderr);
        assert_eq!(self.status, status, "{all}");
        texts.iter().for_each(|text| assert!(all.contains(text), "`{text}` is missing in:\n{all}"));
    }
}

/// Most of a test is waiting, so several cases run at once.
pub(crate) fn each_at_once<T: Sync>(cases: &[T], test: impl Fn(&T) + Sync) {
    for some in cases.chunks(4) {
        std::thread::scope(|scope| some.iter().for_each(|case| drop(scope.spawn(|| test(case)))));
    }
}
