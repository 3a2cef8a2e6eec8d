//! Reads a user's file, or standard input for `-`, as people and their programs save it.
//!
//! A file is UTF-8, unless a byte order mark says that it is UTF-16. No other encoding is guessed, because a wrong
//! guess garbles the text without an error. Each kind of file has a limit, because a path can name a device that never
//! ends.

use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::Path;

use encoding_rs::UTF_8;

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
const START_BYTES: usize = 1 << 16;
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
    let path = path.as_ref();
    let unreadable = |why: &str| format!("cannot read {}: {why} (expected {})", name(path), kind.expected);
    let mut bytes = Vec::new();
    let problem = match read_bytes(path, kind.max_megabytes * MEGABYTE, &mut bytes) {
        Ok(()) => match packer_of(&bytes) {
            Some(packer) => format!("{} is compressed with {packer}: decompress it first", name(path)),
            None => match decode(path, &bytes) {
                Ok(text) => return Ok(text),
                Err(Refused(why)) => why,
            },
        },
        Err(error) => match error.kind() {
            ErrorKind::FileTooLarge => too_large(path, kind),
            ErrorKind::NotFound => unreadable("no such file"),
            _ if path.is_dir() => unreadable("it is a directory"),
            _ => unreadable(&error.to_string()),
        },
    };
    let (start, ..) = UTF_8.decode(&bytes[..bytes.len().min(START_BYTES)]);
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
        source.take(START_BYTES as u64).read_to_end(bytes)?;
        return Err(ErrorKind::FileTooLarge.into());
    }
    bytes.try_reserve_exact(usize::try_from(size).map_err(|_| ErrorKind::FileTooLarge)?)?;
    let mut limited = source.take(limit);
    limited.read_to_end(bytes)?;
    let has_more = limited.into_inner().read(&mut [0])? > 0;
    if has_more { Err(ErrorKind::FileTooLarge.into()) } else { Ok(()) }
}

/// The text of the file at `path`, with `\n` at the end of each line. The web app has the same rule in
/// `www/core/model/decode-text.js`.
pub(crate) fn decode(path: &Path, bytes: &[u8]) -> Result<String, Refused> {
    // A byte order mark overrides the encoding.
    let (text, _, is_malformed) = UTF_8.decode(bytes);
    let mut text = text.into_owned();
    // Files that were joined have byte order marks in the middle.
    for line_end in ["\r\n", "\r", "\n\u{feff}"] {
        if text.contains(line_end) {
            text = text.replace(line_end, "\n");
        }
    }
    // Zeros are valid UTF-8, but only binary files and UTF-16 without a byte order mark have them.
    let invalid = if is_malformed { text.find(['\0', char::REPLACEMENT_CHARACTER]) } else { text.find('\0') };
    let Some(offset) = invalid else { return Ok(text) };
    let line = text[..offset].matches('\n').count() + 1;
    Err(Refused(format!("{}:{line}: this is not UTF-8 text: save the file as UTF-8", name(path))))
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
        ] {
            assert_eq!(decode("f".as_ref(), &bytes), Ok(text.into()), "{way}");
        }
        for text in ["", "\u{fffd}"] {
            assert_eq!(decode("f".as_ref(), text.as_bytes()), Ok(text.into()));
        }
    }

    #[test]
    fn any_other_encoding_is_rejected_with_its_line() {
        for (way, bytes, line) in [
            ("GBK", &b"seed = 1\ntitle = '\xd1\xa1\xbe\xd9'"[..], 2),
            ("Windows-1252", b"a\r\nb\rc\nCaf\xe9", 4),
            ("UTF-16 without a mark", b"a\0\n\0", 1),
            ("UTF-16 that is cut off", b"\xff\xfea\0\n\0b", 2),
            ("a wrong mark", b"\xef\xbb\xbfCaf\xe9", 1),
            ("a picture", b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR", 1),
        ] {
            let expected = format!("f:{line}: this is not UTF-8 text: save the file as UTF-8");
            assert_eq!(decode("f".as_ref(), bytes), Err(Refused(expected)), "{way}");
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
