//! Old-fashioned and vague words make code, documents and the page hard to read, so the project does not use them.

use std::fs;
use std::path::Path;

use crate::common::sources::is_name_char;

/// The words, separated by commas. `|` splits each of them, so that this list does not contain them either.
const WORDS: &str = "who|ever, who|mever, who|m, what|ever is, no|body, some|body, an|ew, mid|st, le|st, many|th, he|ed, \
     hu|sh, suf|fering, or|deal, qua|rry, pr|ey, wh|ims, de|ed, de|eds, er|rand, er|rands, me|nd, me|nds, me|nded, \
     inno|cent, gui|lty, be h|ad, is h|ad, goes b|y, mean i|ll, means i|ll, take off|ice, takes off|ice, \
     in its own wo|rds, of which noth|ing, for that mat|ter, had a pa|rt in, sha|ll";

/// The files and folders that are checked, in addition to the documents in the main folder.
const PLACES: [&str; 10] =
    ["src", "examples", "templates", "www", "docs", "lessons", "tests", "benches", "tools", "build.sh"];

/// Folders of generated files.
const GENERATED: [&str; 3] = ["pkg", "target", "node_modules"];

fn words() -> Vec<String> {
    WORDS.replace('|', "").split(", ").map(str::to_string).collect()
}

/// The words in a line, ignoring case. They are not found inside of longer words.
fn words_in<'a>(line: &str, words: &'a [String]) -> Vec<&'a str> {
    let line = line.to_lowercase();
    let is_whole = |(start, word): (usize, &str)| {
        let (before, after) = (&line[..start], &line[start + word.len()..]);
        !before.ends_with(is_name_char) && !after.starts_with(is_name_char)
    };
    let is_in_line = |word: &&String| line.match_indices(word.as_str()).any(is_whole);
    words.iter().filter(is_in_line).map(String::as_str).collect()
}

/// Adds a line for each word in a file, or in the files of a folder: `docs/page.md:7: WORD`.
fn find_words(path: &Path, words: &[String], found: &mut Vec<String>) {
    let name = path.file_name().and_then(|name| name.to_str()).expect("a name in UTF-8");
    if path.is_dir() {
        if !GENERATED.contains(&name) {
            let entries = fs::read_dir(path).expect("a folder of the project");
            let mut paths: Vec<_> = entries.map(|entry| entry.expect("an entry of the folder").path()).collect();
            paths.sort();
            paths.iter().for_each(|path| find_words(path, words, found));
        }
        return;
    }
    // Lists of dependencies are written by tools, and other files without UTF-8 are no texts.
    let is_list = name.ends_with(".lock") || name.ends_with("lock.json");
    let Some(text) = fs::read_to_string(path).ok().filter(|_| !is_list) else { return };
    let shown = path.strip_prefix(env!("CARGO_MANIFEST_DIR")).expect("a file of the project").display();
    for (number, line) in (1..).zip(text.lines()) {
        found.extend(words_in(line, words).iter().map(|word| format!("{shown}:{number}: {word}")));
    }
}

#[test]
fn the_project_has_no_old_fashioned_or_vague_words() {
    let (root, words) = (Path::new(env!("CARGO_MANIFEST_DIR")), words());
    let documents = fs::read_dir(root).expect("the main folder").map(|entry| entry.expect("a file").path());
    let documents = documents.filter(|path| path.extension().is_some_and(|ending| ending == "md"));
    let mut found = Vec::new();
    for path in PLACES.iter().map(|place| root.join(place)).chain(documents) {
        find_words(&path, &words, &mut found);
    }
    assert!(found.is_empty(), "{} hard words. Say it in other words:\n  {}", found.len(), found.join("\n  "));
}

#[test]
fn only_whole_words_are_found() {
    let words = ["prefer", "is it"].map(str::to_string);
    for (line, expected) in [
        ("I Prefer this.", &["prefer"][..]),
        ("const prefer=1; // is it?", &["prefer", "is it"]),
        ("preferred, this item, prefer_not, xprefer", &[]),
        ("ünprefer prefer", &["prefer"]),
    ] {
        assert_eq!(words_in(line, &words), expected, "{line}");
    }
}
