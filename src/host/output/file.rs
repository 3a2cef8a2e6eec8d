//! Output files. Their paths are checked before the work, and a regular file is replaced completely or not at all.

use std::fs::{self, File, OpenOptions};
use std::io::{self, BufWriter, ErrorKind, Seek, Write};
use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering::Relaxed;

use same_file::Handle;

use super::streams::{IS_STDOUT_A_FILE, WRITES_FILES, is_stdout_lost, write_stderr, write_stdout};
use super::text::{printable, quoted_path};
use crate::host::program;
use crate::sim::Refused;

/// Linux gives up after as many.
const MAX_LINKS: usize = 40;

/// Hands out the output files of a command, none of which may be an input or another output.
#[derive(Default)]
pub(crate) struct Outputs {
    inputs: Vec<(PathBuf, Identity)>,
    outputs: Vec<(PathBuf, Identity)>,
}

/// Equal for all names of one file.
#[derive(PartialEq)]
enum Identity {
    /// A regular file that exists.
    File(Handle),
    /// Anything else. A pipe must not be opened just to compare it, because its other end would notice.
    Place(PathBuf),
}

impl Identity {
    fn of(path: &Path) -> Identity {
        let file = path.is_file().then(|| Handle::from_path(path).ok()).flatten();
        file.map_or_else(|| Identity::Place(resolve(path).unwrap_or_else(|_| path.into())), Identity::File)
    }

    /// `device` is the name that the stream has on Unix.
    fn of_stream(stream: io::Result<Handle>, device: &str) -> Identity {
        let file = stream.ok().filter(|stream| stream.as_file().metadata().is_ok_and(|found| found.is_file()));
        file.map_or_else(|| Identity::of(device.as_ref()), Identity::File)
    }
}

impl Outputs {
    /// `inputs` are the files that the command reads; `-` is standard input.
    pub(crate) fn new(inputs: impl IntoIterator<Item = impl AsRef<Path>>) -> Outputs {
        let identify = |path: &Path| match path.to_str() {
            Some("-") => ("standard input".into(), Identity::of_stream(Handle::stdin(), "/dev/stdin")),
            _ => (path.into(), Identity::of(path)),
        };
        let inputs = inputs.into_iter().map(|path| identify(path.as_ref()));
        // The name of a shipped scenario is no file, and a pipe has nothing to lose.
        Outputs {
            inputs: inputs.filter(|(_, input)| matches!(input, Identity::File(_))).collect(),
            outputs: Vec::new(),
        }
    }

    pub(crate) fn optional(&mut self, path: &Option<PathBuf>) -> Result<Option<OutputFile>, Refused> {
        path.as_ref().map(|path| self.file(path)).transpose()
    }

    /// Checks that a file can be written, and changes nothing yet. `-` is standard output.
    pub(crate) fn file(&mut self, path: &Path) -> Result<OutputFile, Refused> {
        let stdout = || Identity::of_stream(Handle::stdout(), "/dev/stdout");
        let identity = if path.as_os_str() == "-" { stdout() } else { Identity::of(path) };
        let name = path.display();
        if let Some((input, _)) = self.inputs.iter().find(|(_, input)| *input == identity) {
            let input = input.display();
            return Err(Refused(format!("writing {name} would overwrite the input ({input}): choose another file")));
        }
        if let Some((other, _)) = self.outputs.iter().find(|(_, other)| *other == identity) {
            let other = other.display();
            return Err(Refused(format!(
                "{other} and {name} are the same file: choose a separate file for each output"
            )));
        }
        let sink = if identity == stdout() {
            Sink::Stdout
        } else if identity == Identity::of_stream(Handle::stderr(), "/dev/stderr") {
            Sink::Stderr
        } else {
            Sink::open(path).map_err(|error| cannot_write(path, &error))?
        };
        match sink {
            Sink::Stdout => IS_STDOUT_A_FILE.store(true, Relaxed),
            _ => WRITES_FILES.store(true, Relaxed),
        }
        if identity != Identity::Place("/dev/null".into()) {
            self.outputs.push((path.into(), identity));
        }
        Ok(OutputFile { path: path.into(), sink, size: 0, error: None })
    }

    /// Creates a folder for files whose names are not known yet, and checks that they can be written.
    pub(crate) fn folder(&self, path: &Path) -> Result<(), Refused> {
        let name = path.display();
        if path.as_os_str() == "-" {
            return Err(Refused("cannot write multiple files to stdout: specify a directory".to_string()));
        }
        fs::create_dir_all(path).map_err(|error| Refused(format!("cannot create directory {name}: {error}")))?;
        tempfile::tempfile_in(path).map_err(|error| cannot_write(path, &error))?;
        WRITES_FILES.store(true, Relaxed);
        Ok(())
    }
}

/// The path for a file that the user has not named: `STEM.EXTENSION` in `folder`, with a number if that file exists. An
/// earlier file may have been edited, or may hold the only run that showed a rare failure.
pub(crate) fn unused_path(folder: &Path, stem: &str, extension: &str) -> PathBuf {
    let mut path = folder.join(format!("{stem}.{extension}"));
    let mut number = 1;
    while path.exists() {
        number += 1;
        path = folder.join(format!("{stem}-{number}.{extension}"));
    }
    path
}

/// An output that is complete only after [`OutputFile::finish`]. If it is dropped before, a regular file stays as it
/// was.
pub(crate) struct OutputFile {
    /// As the user wrote it.
    path: PathBuf,
    sink: Sink,
    /// In bytes.
    size: u64,
    /// The first error. Nothing is written after it.
    error: Option<io::Error>,
}

enum Sink {
    Stdout,
    Stderr,
    /// The text waits in a file without a name, which disappears in whatever way the program ends.
    Regular {
        target: PathBuf,
        pending: BufWriter<File>,
    },
    /// A pipe or a device. A named pipe is opened late, because that waits for its reader.
    Stream(Option<BufWriter<File>>),
}

impl Sink {
    fn open(path: &Path) -> io::Result<Sink> {
        let kind = match fs::metadata(path) {
            Ok(found) => Some(found.file_type()),
            Err(error) if error.kind() == ErrorKind::NotFound => None,
            Err(error) => return Err(error),
        };
        let target = resolve(path)?;
        #[cfg(unix)]
        if kind.is_some_and(|kind| std::os::unix::fs::FileTypeExt::is_fifo(&kind)) {
            return Ok(Sink::Stream(None));
        }
        if let Some(kind) = kind {
            // This also refuses a folder, and a file that is protected against writing.
            let file = open_stream(path)?;
            if !kind.is_file() || is_descriptor(&target) {
                return Ok(Sink::Stream(Some(file)));
            }
        }
        let pending = BufWriter::new(tempfile::tempfile_in(folder_of(&target))?);
        Ok(Sink::Regular { target, pending })
    }
}

impl OutputFile {
    /// The command that plays this file; none if it cannot be read again.
    pub(crate) fn run_command(&self) -> Option<String> {
        self.is_regular().then(|| format!("{} run {}", program(), quoted_path(&self.path)))
    }

    /// Writes the whole file.
    pub(crate) fn write(mut self, text: &str) -> Result<(), Refused> {
        self.append(text);
        self.finish()
    }

    /// Whether it is a regular file, or will be one.
    pub(crate) fn is_regular(&self) -> bool {
        matches!(self.sink, Sink::Regular { .. })
    }

    /// Writes a whole file that is no text. Only a regular file takes that, since anything else may be a terminal.
    pub(crate) fn write_bytes(mut self, bytes: &[u8]) -> Result<(), Refused> {
        self.error = match &mut self.sink {
            Sink::Regular { pending, .. } => pending.write_all(bytes).err(),
            _ => Some(ErrorKind::Unsupported.into()),
        };
        self.finish()
    }

    /// Adds JSON or TOML. [`OutputFile::finish`] reports an error.
    pub(crate) fn append(&mut self, text: &str) {
        if self.error.is_none() {
            self.size += text.len() as u64;
            self.error = self.try_append(text).err();
        }
    }

    /// How many bytes were added.
    pub(crate) fn size(&self) -> u64 {
        self.size
    }

    /// Whether further text would be dropped.
    pub(crate) fn is_lost(&self) -> bool {
        let writes_to_stdout = matches!(self.sink, Sink::Stdout);
        self.error.is_some() || (writes_to_stdout && is_stdout_lost())
    }

    fn try_append(&mut self, text: &str) -> io::Result<()> {
        match &mut self.sink {
            Sink::Stdout => write_stdout(&printable(text)),
            Sink::Stderr => write_stderr(&printable(text)),
            Sink::Regular { pending, .. } => pending.write_all(text.as_bytes())?,
            Sink::Stream(Some(file)) => file.write_all(printable(text).as_bytes())?,
            Sink::Stream(file) => file.insert(open_stream(&self.path)?).write_all(printable(text).as_bytes())?,
        }
        Ok(())
    }

    pub(crate) fn finish(mut self) -> Result<(), Refused> {
        // The reader of a named pipe waits for an empty output, too.
        self.append("");
        let result = self.error.map_or(Ok(()), Err).and_then(|()| match self.sink {
            Sink::Regular { target, pending } => replace(&target, pending.into_inner()?),
            Sink::Stream(Some(mut file)) => file.flush(),
            _ => Ok(()),
        });
        match result {
            // A reader that has left wants no more.
            Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(cannot_write(&self.path, &error)),
            _ => Ok(()),
        }
    }
}

fn cannot_write(path: &Path, error: &io::Error) -> Refused {
    let why = match error.kind() {
        ErrorKind::NotFound => "its directory does not exist".to_string(),
        ErrorKind::IsADirectory => "it is a directory path, not a file".to_string(),
        // The text of `error` may have the name of a temporary file.
        kind if error.get_ref().is_some() => kind.to_string(),
        _ => error.to_string(),
    };
    Refused(format!("cannot write {}: {why}", path.display()))
}

fn open_stream(path: &Path) -> io::Result<BufWriter<File>> {
    OpenOptions::new().append(true).open(path).map(BufWriter::new)
}

fn folder_of(path: &Path) -> &Path {
    path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Whether a resolved path stands for a file that is open already, such as `/dev/fd/3`.
fn is_descriptor(path: &Path) -> bool {
    path.starts_with("/proc") || path.starts_with("/dev/fd")
}

/// The absolute path that symbolic links lead to. The file need not exist, but its folder must.
fn resolve(path: &Path) -> io::Result<PathBuf> {
    let mut path = path.to_path_buf();
    for _ in 0..MAX_LINKS {
        // `Path` takes `new/` and `new/.` for `new`.
        let is_last = |name: &&std::ffi::OsStr| path.as_os_str().as_encoded_bytes().ends_with(name.as_encoded_bytes());
        let name = path.file_name().filter(is_last).ok_or(ErrorKind::IsADirectory)?;
        path = folder_of(&path).canonicalize()?.join(name);
        match fs::read_link(&path) {
            Ok(target) if !is_descriptor(&path) => path.set_file_name(target),
            _ => break,
        }
    }
    Ok(path)
}

/// Puts `content` in the place of a regular file, in one step.
fn replace(target: &Path, mut content: File) -> io::Result<()> {
    // Not the private permissions of a temporary file, but those of any new file.
    let mut new = tempfile::Builder::new().make_in(folder_of(target), |path| File::create_new(path))?;
    if let Ok(old) = fs::metadata(target) {
        // Only root may give a file away, and some file systems have neither owners nor permissions.
        #[cfg(unix)]
        {
            use std::os::unix::fs::{MetadataExt, fchown};
            drop(fchown(&new, Some(old.uid()), Some(old.gid())).or_else(|_| fchown(&new, None, Some(old.gid()))));
        }
        drop(new.as_file().set_permissions(old.permissions()));
    }
    content.rewind()?;
    io::copy(&mut content, new.as_file_mut())?;
    // Some file systems report a full disk only now.
    new.as_file().sync_all()?;
    new.persist(target)?;
    Ok(())
}
