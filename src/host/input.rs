//! Reads a user's file, or standard input for `-`, as people and their programs save it.
//!
//! Editors and shells on Windows write UTF-16, Windows-1252, byte order marks and CRLF. All of these become plain UTF-8
//! with `\n` here, so that no parser has to know them. Each kind of file has a limit, because a path can name a device
//! that never ends.

use std::borrow::Cow;
use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::Path;

use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};

use crate::host::file_kind::FileKind;
use crate::scenario::Scenario;
use crate::sim::Refused;

/// What a command expects in a file.
#[derive(Clone, Copy)]
pub(crate) struct Kind {
    pub(crate) expected: &'static str,
    pub(crate) max_megabytes: u64,
    /// The files whose errors the command's own reader explains best. The first is the usual one. Empty if any text will
    /// do, as for a secret.
    pub(crate) own: &'static [FileKind],
}

/// A scenario or a saved run.
pub(crate) const SCENARIO: Kind = Kind {
    expected: "a scenario file or a name from `raft-playground list`",
    max_megabytes: Scenario::MAX_MEGABYTES as u64,
    own: &[FileKind::Scenario],
};

/// How much of a file is looked at to recognize it, if it is too large or no text.
const START_BYTES: u64 = 1 << 16;
const MEGABYTE: u64 = 1 << 20;

pub(crate) fn is_standard_input(path: impl AsRef<Path>) -> bool {
    path.as_ref().as_os_str() == "-"
}

/// The name of an input in messages.
pub(crate) fn name(path: impl AsRef<Path>) -> String {
    if is_standard_input(&path) { "standard input".to_string() } else { path.as_ref().display().to_string() }
}

/// The text of a file, without byte order marks, and with `\n` at the end of each line.
pub(crate) fn read_text(path: impl AsRef<Path>, kind: Kind) -> Result<String, Refused> {
    read_with_warning(path, kind).map(|(text, _)| text)
}

/// Like [`read_text`], with a warning if the encoding is a guess.
pub(crate) fn read_with_warning(path: impl AsRef<Path>, kind: Kind) -> Result<(String, Option<String>), Refused> {
    let path = path.as_ref();
    let Kind { expected, max_megabytes, .. } = kind;
    let unreadable = |why: &str| format!("cannot read {}: {why} (expected {expected})", name(path));
    let warning = |line| {
        let why = "this line is not UTF-8, so it was read as Windows-1252: save the file as UTF-8";
        format!("{}:{line}: {why}", name(path))
    };
    let mut bytes = Vec::new();
    let result = read_bytes(path, max_megabytes * MEGABYTE, &mut bytes);
    let start = readable_start(&bytes);
    let problem = match result {
        Ok(()) => match packer_of(&bytes) {
            Some(packer) => format!("{} is compressed with {packer}: decompress it first", name(path)),
            None => match decode(bytes) {
                Some((text, guessed)) => return Ok((text, guessed.map(warning))),
                None => unreadable("it is not a text file, or it is corrupt"),
            },
        },
        Err(error) => match error.kind() {
            ErrorKind::FileTooLarge => too_large(path, kind),
            ErrorKind::NotFound => unreadable("no such file"),
            _ if path.is_dir() => unreadable("it is a directory"),
            _ => unreadable(&error.to_string()),
        },
    };
    check_kind(path, &start, kind)?;
    Err(Refused(problem))
}

/// Refuses a text that belongs to another command, and names that command.
pub(crate) fn check_kind(path: impl AsRef<Path>, text: &str, kind: Kind) -> Result<(), Refused> {
    let Some(wanted) = kind.own.first() else { return Ok(()) };
    match FileKind::of(text) {
        Some(found) if !kind.own.contains(&found) => Err(Refused(found.refusal(&name(path), *wanted))),
        _ => Ok(()),
    }
}

/// Refuses a text that was read under a higher limit than its kind has.
pub(crate) fn check_size(path: impl AsRef<Path>, text: &str, kind: Kind) -> Result<(), Refused> {
    if text.len() as u64 > kind.max_megabytes * MEGABYTE {
        return Err(Refused(too_large(path.as_ref(), kind)));
    }
    Ok(())
}

fn too_large(path: &Path, Kind { expected, max_megabytes, .. }: Kind) -> String {
    format!("{} is too large: the limit is {max_megabytes} MB (expected {expected})", name(path))
}

/// The start of any file as text, with replacement characters for what is none.
fn readable_start(bytes: &[u8]) -> String {
    let start = &bytes[..bytes.len().min(usize::try_from(START_BYTES).unwrap_or(usize::MAX))];
    // Binary files are full of zeros, too. Those that can be recognized begin with two characters of ASCII.
    let has_zero_first = start.iter().take(2).any(|byte| *byte == 0);
    let encoding = if has_zero_first { unmarked_utf16(start).unwrap_or(UTF_8) } else { UTF_8 };
    // A byte order mark overrides the encoding.
    encoding.decode(start).0.into_owned()
}

/// The program that has compressed a file, by its first bytes.
fn packer_of(bytes: &[u8]) -> Option<&'static str> {
    match bytes {
        [0x1f, 0x8b, ..] => Some("gzip"),
        [b'P', b'K', 3, 4, ..] => Some("zip"),
        [0x28, 0xb5, 0x2f, 0xfd, ..] => Some("zstd"),
        [0xfd, b'7', b'z', b'X', b'Z', ..] => Some("xz"),
        [b'B', b'Z', b'h', _, b'1', b'A', b'Y', ..] => Some("bzip2"),
        _ => None,
    }
}

fn read_bytes(path: &Path, limit: u64, bytes: &mut Vec<u8>) -> io::Result<()> {
    if is_standard_input(path) {
        return read_up_to(io::stdin().lock(), 0, limit, bytes);
    }
    let file = File::open(path)?;
    read_up_to(&file, file.metadata()?.len(), limit, bytes)
}

/// Reads all of `source` into `bytes`. If it has more than `limit` bytes, this fails and leaves its start there. `size`
/// is the length that the source claims. Pipes and devices claim 0, and may never end.
fn read_up_to(source: impl Read, size: u64, limit: u64, bytes: &mut Vec<u8>) -> io::Result<()> {
    if size > limit {
        source.take(START_BYTES).read_to_end(bytes)?;
        return Err(ErrorKind::FileTooLarge.into());
    }
    bytes.try_reserve_exact(usize::try_from(size).map_err(|_| ErrorKind::FileTooLarge)?)?;
    let mut limited = source.take(limit);
    limited.read_to_end(bytes)?;
    let has_more = limited.into_inner().read(&mut [0])? > 0;
    if has_more { Err(ErrorKind::FileTooLarge.into()) } else { Ok(()) }
}

/// The text, and the number of the first line that was read as Windows-1252. None if the bytes are no text. The page
/// decodes dropped files by the same rules.
fn decode(bytes: Vec<u8>) -> Option<(String, Option<usize>)> {
    let mut guessed = None;
    let mut text = match Encoding::for_bom(&bytes).or_else(|| Some((unmarked_utf16(&bytes)?, 0))) {
        Some((encoding, mark)) => {
            encoding.decode_without_bom_handling_and_without_replacement(&bytes[mark..]).map(Cow::into_owned)?
        }
        None => String::from_utf8(bytes).unwrap_or_else(|error| {
            let before = String::from_utf8_lossy(&error.as_bytes()[..error.utf8_error().valid_up_to()]);
            guessed = Some(before.replace("\r\n", "\n").split(['\r', '\n']).count());
            error.as_bytes().split_inclusive(|byte| *byte == b'\n').map(decode_line).collect()
        }),
    };
    // Files that were joined have byte order marks in the middle.
    for line_end in ["\r\n", "\r", "\n\u{feff}"] {
        if text.contains(line_end) {
            text = text.replace(line_end, "\n");
        }
    }
    (!text.contains('\0')).then_some((text, guessed))
}

/// Each line has its own encoding, because a file may have been joined from several.
fn decode_line(line: &[u8]) -> Cow<'_, str> {
    str::from_utf8(line).map_or_else(|_| WINDOWS_1252.decode_without_bom_handling(line).0, Cow::from)
}

/// In UTF-16, one of the two bytes of each ASCII character is 0. A text counts as such if over a quarter of its first
/// 512 characters look like that, which leaves room for other alphabets.
fn unmarked_utf16(bytes: &[u8]) -> Option<&'static Encoding> {
    let start = &bytes[..bytes.len().min(1024)];
    let zeros_from = |first: usize| start.iter().skip(first).step_by(2).filter(|byte| **byte == 0).count();
    [(1, UTF_16LE), (0, UTF_16BE)]
        .into_iter()
        .find(|(first, _)| zeros_from(*first) > start.len() / 8)
        .map(|(_, found)| found)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_way_to_save_a_text_gives_the_same_text() {
        let text = "title = \"Café “€”\"\n\nseed = 1\n";
        let utf16 = |text: &str, bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect::<Vec<u8>>();
        let marked = format!("\u{feff}{}", text.replace('\n', "\r\n"));
        for (way, bytes) in [
            ("UTF-8", text.into()),
            ("UTF-8 with a mark", marked.clone().into()),
            ("joined files", marked.replace("seed", "\u{feff}seed").into()),
            ("CR", text.replace('\n', "\r").into()),
            ("UTF-16LE with a mark", utf16(&marked, u16::to_le_bytes)),
            ("UTF-16BE with a mark", utf16(&marked, u16::to_be_bytes)),
            ("UTF-16LE", utf16(text, u16::to_le_bytes)),
            ("UTF-16BE", utf16(text, u16::to_be_bytes)),
            ("Windows-1252", b"title = \"Caf\xe9 \x93\x80\x94\"\n\nseed = 1\n".to_vec()),
        ] {
            assert_eq!(decode(bytes), Some((text.into(), (way == "Windows-1252").then_some(1))), "{way}");
        }
        assert_eq!(decode(b"Caf\xc3\xa9\nCaf\xe9".to_vec()), Some(("Café\nCafé".into(), Some(2))));
        assert_eq!(decode(b"a\r\nb\rc\n\xe9".to_vec()), Some(("a\nb\nc\né".into(), Some(4))));
        assert_eq!(decode(Vec::new()), Some((String::new(), None)));
    }

    #[test]
    fn binary_and_damaged_files_are_no_text() {
        for bytes in [&b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR"[..], &[0; 64], b"\xff\xfea\0b", b"\xef\xbb\xbfCaf\xe9"] {
            assert_eq!(decode(bytes.to_vec()), None, "{bytes:?}");
        }
    }

    #[test]
    fn a_compressed_file_is_named_as_one() {
        let file = tempfile::NamedTempFile::new().expect("a temporary file");
        std::fs::write(&file, b"\x1f\x8b\x08\0").expect("a temporary file");
        let Refused(why) = read_text(&file, SCENARIO).expect_err("no text");
        assert!(why.ends_with("is compressed with gzip: decompress it first"), "{why}");
    }

    #[test]
    fn the_limit_holds_whatever_a_source_says_about_its_size() {
        let read = |length, size| {
            let mut bytes = Vec::new();
            read_up_to(io::repeat(b' ').take(length), size, 100, &mut bytes).ok()?;
            Some(bytes.len())
        };
        assert_eq!([read(100, 100), read(100, 0)], [Some(100); 2]);
        assert_eq!([read(101, 101), read(101, 0), read(u64::MAX, 0)], [None; 3]);
    }

    #[test]
    fn a_refusal_names_the_file_and_the_cause() {
        for (path, cause) in
            [("src", "cannot read src: it is a directory ("), ("no.toml", "cannot read no.toml: no such file (")]
        {
            let Refused(why) = read_text(path, SCENARIO).expect_err(path);
            assert!(why.starts_with(cause), "{why}");
        }
    }
}
