//! One copy of the tested program: its pipes, and its end with all that it has started.
//!
//! Each pipe has a thread, so that a program which hangs or floods can stop only itself.

use std::collections::VecDeque;
use std::ffi::OsString;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{SyncSender, sync_channel};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use std::{env, thread};

use crate::types::excerpt;

/// The longest line that can be a message.
pub(super) const MAX_LINE: u64 = 4 << 20;
/// A program that prints more on one stream has to wait, so that it cannot starve the others.
const LINES_PER_SECOND: u32 = 10_000;
/// So many lines wait for a program that does not read. Later ones are lost.
const UNREAD_LINES: usize = 1000;
const KEPT_OUTPUT: usize = 200;
/// Marks a node's processes, also those that leave its process group.
const MARK: &str = "RAFT_PLAYGROUND_NODE";
/// Waits for a line, and kills the processes with the mark `$1`, which only Linux shows, and then its own group. If its
/// input closes without a line, this program has been killed, and has left the test's folder `$2` behind.
const GUARD: &str = r#"read dismissed
for file in $(grep -lszxF -e "$1" /proc/[0-9]*/environ); do file=${file#/proc/}; kill -9 "${file%/environ}"; done
[ "$dismissed" ] || rm -rf "$2"
kill -9 0"#;

/// The command that starts a node.
pub(super) struct Program {
    words: Vec<OsString>,
    /// Where the user typed it.
    home: PathBuf,
}

impl Program {
    /// A node runs in a folder of its own, so words that name the user's files become absolute paths.
    pub(super) fn new(typed: &[OsString]) -> Program {
        const BEFORE_FOLDERS: [&str; 4] = ["-cp", "-classpath", "--class-path", "-I"];
        let home = env::current_dir().unwrap_or_default();
        let absolute = |(place, word): (usize, &OsString)| {
            let path = home.join(word);
            let before = place.checked_sub(1).map(|before| &typed[before]);
            let is_code = match before {
                None => path.is_file() && (Path::new(word).components().count() > 1 || !is_on_path(word)),
                Some(before) if before == "-m" || word.is_empty() => false,
                // Any other folder may be one for data, which the nodes must not share.
                Some(before) => {
                    path.is_file() || path.is_dir() && (place == 1 || BEFORE_FOLDERS.iter().any(|flag| before == flag))
                }
            };
            if is_code { path.into() } else { word.clone() }
        };
        Program { words: typed.iter().enumerate().map(absolute).collect(), home }
    }

    fn command(&self, folder: &Path) -> Command {
        let mut command = Command::new(&self.words[0]);
        command.args(&self.words[1..]).current_dir(folder).env("TMPDIR", folder).env(MARK, folder);
        // Python and Java look for modules in the working folder. Python would also write there.
        for name in ["PYTHONPATH", "CLASSPATH"] {
            let known = env::var_os(name).unwrap_or_default();
            let paths = env::split_paths(&known).map(|path| self.home.join(path)).chain([self.home.clone()]);
            command.envs(env::join_paths(paths).map(|paths| (name, paths)));
        }
        command.env("PYTHONDONTWRITEBYTECODE", "1");
        command
    }
}

fn is_on_path(name: &OsString) -> bool {
    env::split_paths(&env::var_os("PATH").unwrap_or_default()).any(|folder| folder.join(name).is_file())
}

/// A line from the standard output of a process. None at its end.
pub(super) struct Line {
    pub(super) node: usize,
    /// How often this node had been started.
    pub(super) life: u32,
    pub(super) text: Option<String>,
}

/// The last lines that a node printed for people.
#[derive(Clone, Default)]
pub(super) struct Output(Arc<Mutex<VecDeque<String>>>);

impl Output {
    pub(super) fn push(&self, line: &str) {
        let mut lines = self.0.lock().expect("no holder of this lock panics");
        if lines.len() == KEPT_OUTPUT {
            lines.pop_front();
        }
        lines.push_back(excerpt(line).into_owned());
    }

    pub(super) fn last(&self, count: usize) -> Vec<String> {
        let lines = self.0.lock().expect("no holder of this lock panics");
        // Go and Rust begin a long report of a panic with its cause.
        let is_cause =
            |line: &String| ["panic: ", "fatal error: ", "panicked at "].iter().any(|cue| line.contains(cue));
        let last = lines.len().saturating_sub(count);
        let first = lines.iter().position(is_cause).map_or(last, |cause| cause.min(last));
        lines.iter().skip(first).take(count).cloned().collect()
    }
}

/// Dropping it kills the program and all that the program has started.
pub(super) struct Process {
    child: Child,
    /// Leads the process group, and runs [`GUARD`].
    guard: Child,
    input: SyncSender<String>,
}

impl Process {
    /// `folder` lies in the temporary folder of the test. `deliver` gets each line of standard output, and returns
    /// whether it wants more.
    pub(super) fn start(
        program: &Program,
        folder: &Path,
        output: Output,
        deliver: impl Fn(Option<String>) -> bool + Send + 'static,
    ) -> io::Result<Process> {
        let mut guard = Command::new("/bin/sh");
        let mut mark = OsString::from(format!("{MARK}="));
        mark.push(folder);
        guard.args(["-c", GUARD, "guard"]).arg(mark).args(folder.parent());
        guard.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
        let mut guard = in_group(&mut guard, 0).spawn()?;
        let mut command = program.command(folder);
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = in_group(&mut command, guard.id()).spawn().inspect_err(|_| dismiss(&mut guard))?;
        let (input, unread) = sync_channel::<String>(UNREAD_LINES);
        let pipes = child.stdin.take().zip(child.stdout.take()).zip(child.stderr.take());
        let ((mut stdin, stdout), stderr) = pipes.expect("all three are piped");
        let process = Process { child, guard, input };
        let threads = thread::Builder::new;
        threads().spawn(move || unread.iter().try_for_each(|line| stdin.write_all(line.as_bytes())))?;
        threads().spawn(move || lines(stderr).for_each(|line| output.push(&line)))?;
        threads().spawn(move || lines(stdout).map(Some).chain([None]).all(deliver))?;
        Ok(process)
    }

    /// False if the program has left too many lines unread.
    pub(super) fn write(&self, line: &str) -> bool {
        self.input.try_send(format!("{line}\n")).is_ok()
    }

    /// Whether it has ended with an error. After a success, a process that it has started may go on in its place.
    pub(super) fn has_failed(&mut self) -> bool {
        self.child.try_wait().is_ok_and(|status| status.is_some_and(|status| !status.success()))
    }

    /// How it has ended, as the end of a sentence.
    pub(super) fn ending(&mut self) -> String {
        // Its status and its last words may still be on their way.
        thread::sleep(Duration::from_millis(100));
        match self.child.try_wait() {
            Ok(Some(status)) => format!("ended ({status})"),
            _ => "closed its standard output".to_string(),
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill();
        dismiss(&mut self.guard);
        let _ = self.child.wait();
    }
}

/// Lets a guard kill its node's processes, but keep the files.
fn dismiss(guard: &mut Child) {
    let _ = guard.stdin.take().map(|mut input| input.write_all(b"dismissed\n"));
    let _ = guard.wait();
}

/// A line that is too long comes in several parts.
fn lines(stream: impl Read) -> impl Iterator<Item = String> {
    let mut stream = BufReader::new(stream);
    let mut due = Instant::now();
    std::iter::from_fn(move || {
        const BURST: Duration = Duration::from_millis(100);
        let mut line = Vec::new();
        stream.by_ref().take(MAX_LINE).read_until(b'\n', &mut line).ok().filter(|count| *count > 0)?;
        let weight = 1 + u32::try_from(line.len() / 2000).unwrap_or(u32::MAX - 1);
        due = due.max(Instant::now()) + Duration::from_secs(1) / LINES_PER_SECOND * weight;
        thread::sleep(due.saturating_duration_since(Instant::now() + BURST));
        Some(String::from_utf8_lossy(&line).trim_end().to_string())
    })
}

/// Group 0 is a new one.
#[cfg(unix)]
fn in_group(command: &mut Command, group: u32) -> &mut Command {
    std::os::unix::process::CommandExt::process_group(command, group.cast_signed())
}

#[cfg(not(unix))]
fn in_group(command: &mut Command, _: u32) -> &mut Command {
    command
}
