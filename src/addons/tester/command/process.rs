//! One copy of the tested program: its pipes, and how it is killed along with every process that it has started.
//!
//! Each pipe has its own thread, so a program that hangs or floods its output can block only itself.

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
/// The most lines that can wait for a program that is not reading its input. Later ones are lost.
const UNREAD_LINES: usize = 1000;
/// How many of a node's last lines of log output are kept.
const KEPT_OUTPUT: usize = 200;
/// An environment variable that marks all processes of a node, including those that leave its process group.
const MARK: &str = "RAFT_PLAYGROUND_NODE";
/// A shell script that cleans up after a node. It waits for a line on its input, then kills the processes with the mark
/// `$1` (only Linux can find those), and finally its own process group. If its input closes without a line, this
/// program itself has been killed, so the script also removes the test's folder `$2`.
const GUARD: &str = r#"read dismissed
for file in $(grep -lszxF -e "$1" /proc/[0-9]*/environ); do file=${file#/proc/}; kill -9 "${file%/environ}"; done
[ "$dismissed" ] || rm -rf "$2"
kill -9 0"#;

/// The command that starts a node.
#[derive(Clone)]
pub(super) struct Program {
    words: Vec<OsString>,
    /// The folder in which the user typed it.
    home: PathBuf,
}

impl Program {
    /// A node runs in a folder of its own, so words that name the user's files become absolute paths.
    pub(super) fn new(typed: &[OsString]) -> Program {
        let home = env::current_dir().unwrap_or_default();
        let mut words = Vec::new();
        for (index, word) in typed.iter().enumerate() {
            let path = home.join(word);
            words.push(if refers_to_user_file(typed, index, &path) { path.into() } else { word.clone() });
        }
        Program { words, home }
    }

    fn command(&self, folder: &Path) -> Command {
        let mut command = Command::new(&self.words[0]);
        command.args(&self.words[1..]).current_dir(folder).env("TMPDIR", folder).env(MARK, folder);
        // Python and Java look for modules in the working folder, which is no longer the user's.
        for name in ["PYTHONPATH", "CLASSPATH"] {
            let known = env::var_os(name).unwrap_or_default();
            let paths = env::split_paths(&known).map(|path| self.home.join(path)).chain([self.home.clone()]);
            command.envs(env::join_paths(paths).map(|paths| (name, paths)));
        }
        // Otherwise Python would leave `__pycache__` in the user's folder.
        command.env("PYTHONDONTWRITEBYTECODE", "1");
        command
    }
}

/// Whether the word at `index` of a command refers to `path`, the file or folder of that name in the user's folder.
fn refers_to_user_file(command: &[OsString], index: usize, path: &Path) -> bool {
    const CODE_FOLDER_FLAGS: [&str; 4] = ["-cp", "-classpath", "--class-path", "-I"];
    let word = &command[index];
    if index == 0 {
        // As in a shell, a bare name means the program on the `PATH`, if there is one.
        let is_bare_name = Path::new(word).components().count() <= 1;
        return path.is_file() && !(is_bare_name && is_on_path(word));
    }
    // Python's `-m` takes the name of a module, and an empty word would turn into the user's folder.
    let previous = &command[index - 1];
    if previous == "-m" || word.is_empty() {
        return false;
    }
    // A folder counts only where it must hold code. Any other may be for data, which the nodes must not share.
    let expects_code = index == 1 || CODE_FOLDER_FLAGS.iter().any(|flag| previous == flag);
    path.is_file() || (expects_code && path.is_dir())
}

fn is_on_path(name: &OsString) -> bool {
    env::split_paths(&env::var_os("PATH").unwrap_or_default()).any(|folder| folder.join(name).is_file())
}

/// A line from the standard output of a process.
pub(super) struct Line {
    pub(super) node: usize,
    /// How often the node had been crashed when this process started.
    pub(super) incarnation: u32,
    /// `None` when the process has closed its output.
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
        lines.push_back(plain_excerpt(line));
    }

    /// The last `count` lines. But if a panic message begins earlier, the lines start there, because Go and Rust print
    /// the cause first and a long stack trace after it.
    pub(super) fn last(&self, count: usize) -> Vec<String> {
        const PANIC_MARKERS: [&str; 3] = ["panic: ", "fatal error: ", "panicked at "];
        let lines = self.0.lock().expect("no holder of this lock panics");
        let mut start = lines.len().saturating_sub(count);
        if let Some(panic) = lines.iter().position(|line| PANIC_MARKERS.iter().any(|marker| line.contains(marker))) {
            start = start.min(panic);
        }
        lines.iter().skip(start).take(count).cloned().collect()
    }
}

/// The beginning of a line of log output, without color codes and other instructions for a terminal.
pub(super) fn plain_excerpt(line: &str) -> String {
    excerpt(&anstream::adapter::strip_str(line).to_string()).into_owned()
}

/// Dropping it kills the program and all that the program has started.
pub(super) struct Process {
    child: Child,
    /// Leads the process group, and runs [`GUARD`].
    guard: Child,
    input: SyncSender<String>,
}

impl Process {
    /// Starts the program in `folder`, which must be directly inside the test's temporary folder. Its standard error
    /// goes to `output`. `on_line` gets each line of its standard output and then `None`, and returns whether to go on.
    pub(super) fn start(
        program: &Program,
        folder: &Path,
        output: Output,
        on_line: impl Fn(Option<String>) -> bool + Send + 'static,
    ) -> io::Result<Process> {
        // The guard starts first, so that the program never runs without one.
        let mut guard = start_guard(folder)?;
        let mut command = program.command(folder);
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = match in_group(&mut command, guard.id()).spawn() {
            Ok(child) => child,
            Err(error) => {
                dismiss(&mut guard);
                return Err(error);
            }
        };
        let mut stdin = child.stdin.take().expect("it is piped");
        let stdout = child.stdout.take().expect("it is piped");
        let stderr = child.stderr.take().expect("it is piped");
        let (input, unread) = sync_channel::<String>(UNREAD_LINES);
        // Built before the threads, so that dropping it kills the program if one of them can't be started.
        let process = Process { child, guard, input };

        thread::Builder::new().spawn(move || unread.iter().try_for_each(|line| stdin.write_all(line.as_bytes())))?;
        thread::Builder::new().spawn(move || throttled_lines(stderr).for_each(|line| output.push(&line)))?;
        thread::Builder::new().spawn(move || {
            for line in throttled_lines(stdout) {
                if !on_line(Some(line)) {
                    return;
                }
            }
            on_line(None);
        })?;
        Ok(process)
    }

    /// Queues a line for the program's standard input. Returns false if the program has left too many lines unread.
    pub(super) fn write(&self, line: &str) -> bool {
        self.input.try_send(format!("{line}\n")).is_ok()
    }

    /// Whether it has exited with an error. A successful exit doesn't count, because it may have left a child process
    /// running in its place.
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

/// Starts [`GUARD`] for the node in `folder`, as the leader of a new process group.
fn start_guard(folder: &Path) -> io::Result<Child> {
    let mut mark = OsString::from(format!("{MARK}="));
    mark.push(folder);
    let mut guard = Command::new("/bin/sh");
    guard.args(["-c", GUARD, "guard"]).arg(mark).args(folder.parent());
    guard.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
    in_group(&mut guard, 0).spawn()
}

/// Tells a guard to kill its node's processes but keep the files, and waits until it has done so.
fn dismiss(guard: &mut Child) {
    let _ = guard.stdin.take().map(|mut input| input.write_all(b"dismissed\n"));
    let _ = guard.wait();
}

/// The lines of a stream, at a rate of at most [`LINES_PER_SECOND`]. A line that is too long comes in several parts.
fn throttled_lines(stream: impl Read) -> impl Iterator<Item = String> {
    /// How far a program may get ahead of the rate before it has to wait.
    const BURST: Duration = Duration::from_millis(100);
    /// A long line counts as one more line for each time that it has this many bytes.
    const BYTES_PER_EXTRA_LINE: usize = 2000;
    let mut stream = BufReader::new(stream);
    // When the lines so far would have been read at exactly the permitted rate.
    let mut due = Instant::now();
    std::iter::from_fn(move || {
        let mut line = Vec::new();
        let length = stream.by_ref().take(MAX_LINE).read_until(b'\n', &mut line).ok()?;
        if length == 0 {
            return None;
        }
        let weight = 1 + u32::try_from(length / BYTES_PER_EXTRA_LINE).unwrap_or(u32::MAX - 1);
        due = due.max(Instant::now()) + Duration::from_secs(1) / LINES_PER_SECOND * weight;
        thread::sleep(due.saturating_duration_since(Instant::now() + BURST));
        Some(String::from_utf8_lossy(&line).trim_end().to_string())
    })
}

/// Makes a command start in this process group, or in a new one if `group` is 0.
#[cfg(unix)]
fn in_group(command: &mut Command, group: u32) -> &mut Command {
    std::os::unix::process::CommandExt::process_group(command, group.cast_signed())
}

#[cfg(not(unix))]
fn in_group(command: &mut Command, _: u32) -> &mut Command {
    command
}
