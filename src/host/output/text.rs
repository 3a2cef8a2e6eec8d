//! Makes users' text fit for a terminal, and for a shell.

use std::borrow::Cow;
use std::ffi::OsStr;
use std::path::Path;

/// The most characters in a line of text for people. The longest sentences of the program list all names of a kind.
const MAX_LINE: usize = 2_000;
/// How many characters stay at each end of a longer line. The place comes first in a message, and the advice last.
const KEPT: usize = 200;

/// Whether a terminal would obey this character. Those that change the direction of text can disguise a line.
fn is_command(letter: char) -> bool {
    match letter {
        '\n' | '\t' => false,
        // Unicode's bidirectional controls.
        '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => true,
        _ => letter.is_control(),
    }
}

/// Writes control characters as `\u001b`. In a string of JSON, or a basic string of TOML, that means the same.
pub(crate) fn printable(text: &str) -> Cow<'_, str> {
    if !text.contains(is_command) {
        return text.into();
    }
    let mut shown = String::new();
    for letter in text.chars() {
        if is_command(letter) {
            shown += &format!("\\u{:04x}", u32::from(letter));
        } else {
            shown.push(letter);
        }
    }
    shown.into()
}

/// Leaves out the middle of very long lines. Only for text that people read: it would damage JSON or a scenario.
pub(crate) fn shortened(text: &str) -> Cow<'_, str> {
    if text.len() <= MAX_LINE {
        return text.into();
    }
    let shorten = |line: &str| match line.chars().count() {
        ..=MAX_LINE => line.to_string(),
        count => {
            let start = line.chars().take(KEPT);
            let end = line.chars().skip(count - KEPT);
            format!("{}[… {} characters …]{}", String::from_iter(start), count - 2 * KEPT, String::from_iter(end))
        }
    };
    text.split('\n').map(shorten).collect::<Vec<_>>().join("\n").into()
}

/// One word of a command, as the shell of this system reads it.
pub(crate) fn quoted(word: impl AsRef<OsStr>) -> String {
    if cfg!(windows) { quoted_for_windows(&word.as_ref().to_string_lossy()) } else { quoted_for_posix(word.as_ref()) }
}

fn is_plain(letter: char) -> bool {
    letter.is_alphanumeric() || "_-./=:,+@%".contains(letter)
}

/// The Command Prompt knows no single quotes, and a backslash is special only before a double quote.
fn quoted_for_windows(word: &str) -> String {
    if !word.is_empty() && word.chars().all(|letter| is_plain(letter) || letter == '\\') {
        return word.to_string();
    }
    let double_last_backslashes = |part: &str| [part, &part[part.trim_end_matches('\\').len()..]].concat();
    let parts: Vec<String> = word.split('"').map(double_last_backslashes).collect();
    format!("\"{}\"", parts.join("\\\""))
}

fn quoted_for_posix(word: &OsStr) -> String {
    match word.to_str() {
        Some(text) if !text.is_empty() && text.chars().all(is_plain) => text.to_string(),
        Some(text) if !text.contains(|letter| is_command(letter) || letter == '\t') => {
            format!("'{}'", text.replace('\'', r"'\''"))
        }
        // These characters can be neither shown nor pasted, and not every shell knows `$'…'`.
        _ => {
            let spell = |byte: &u8| match *byte {
                b'.' | b'/' | b'0'..=b'9' | b'A'..=b'Z' | b'a'..=b'z' => char::from(*byte).to_string(),
                _ => format!("\\{byte:03o}"),
            };
            format!("\"$(printf '{}')\"", word.as_encoded_bytes().iter().map(spell).collect::<String>())
        }
    }
}

/// A path as a word of a command, which no program takes for an option. `-` alone stays standard input.
pub(crate) fn quoted_path(path: impl AsRef<Path>) -> String {
    let path = path.as_ref();
    match path.as_os_str().as_encoded_bytes() {
        [b'-', _, ..] => quoted(Path::new(".").join(path)),
        _ => quoted(path),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn control_characters_become_escapes_that_keep_the_meaning_of_json() {
        assert_eq!(printable("a\x1b[31m\r\x7f\u{9b}\u{202e}\tü→\n"), "a\\u001b[31m\\u000d\\u007f\\u009b\\u202e\tü→\n");
        let all: String = ('\0'..'\u{2100}').flat_map(|letter| ['\\', letter]).collect();
        let json = serde_json::json!(all).to_string();
        assert_eq!(serde_json::from_str::<String>(&printable(&json)).expect("JSON"), all);
    }

    #[test]
    fn only_very_long_lines_lose_their_middle() {
        let longest = "ü".repeat(MAX_LINE);
        let kept = "ü".repeat(KEPT - 1);
        let expected = format!("{longest}\n<{kept}[… 1602 characters …]{kept}>\n");
        assert_eq!(shortened(&format!("{longest}\n<{longest}>\n")), expected);
    }

    #[test]
    fn a_word_for_windows_keeps_its_backslashes_and_quotes() {
        let words = [r"C:\lab\a.toml", "", r"C:\my lab\", r#"{"value":"7"}"#, r#"a\"b"#];
        let expected = [r"C:\lab\a.toml", r#""""#, r#""C:\my lab\\""#, r#""{\"value\":\"7\"}""#, r#""a\\\"b""#];
        assert_eq!(words.map(quoted_for_windows), expected);
    }

    #[test]
    #[cfg(unix)]
    fn a_shell_reads_a_quoted_word_as_it_was() {
        use std::os::unix::ffi::OsStrExt;

        let texts = ["", "a b", "it's", "\"$HOME\"", "`a`;*~#!", "a\\", "a\nb", "-\t%s'\\", "\x1b1\u{202e}", "“ü”"];
        for word in texts.map(OsStr::new).into_iter().chain([OsStr::from_bytes(b"caf\xe9")]) {
            let command = format!("printf '<%s>' {}", quoted(word));
            assert_eq!(printable(&command), command);
            let output = std::process::Command::new("sh").args(["-c", &command]).output().expect("a shell");
            assert_eq!(output.stdout, [b"<", word.as_bytes(), b">"].concat(), "{command}");
        }
        assert_eq!(["network.loss=5%", "-x", "-"].map(quoted_path), ["network.loss=5%", "./-x", "-"]);
    }
}
