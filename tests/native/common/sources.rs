//! A small reader of source code, for the tests of the architecture. It finds all paths such as `crate::sim::Step`,
//! also in groups, but it does not expand macros.

use std::fs;
use std::path::Path;

/// The module of a file in `src/`: `raft::bugs` for `raft/bugs/mod.rs`.
pub(crate) fn module_of(file: &str) -> String {
    file.trim_end_matches(".rs").trim_end_matches("/mod").replace('/', "::")
}

/// Whether a character can be part of a name.
pub(crate) fn is_name_char(c: char) -> bool {
    c.is_alphanumeric() || c == '_'
}

/// Replaces comments, strings and characters by spaces, so that all braces and paths are code.
pub(crate) fn without_comments_and_strings(source: &str) -> String {
    let text: Vec<char> = source.chars().collect();
    let at = |index: usize| text.get(index).copied().unwrap_or('\0');
    let mut out = String::new();
    let mut i = 0;
    while i < text.len() {
        let hashes = (i + 1..).take_while(|&j| at(j) == '#').count();
        let end = if at(i) == '/' && at(i + 1) == '/' {
            (i..text.len()).find(|&j| at(j) == '\n').unwrap_or(text.len())
        } else if at(i) == '/' && at(i + 1) == '*' {
            end_of_block_comment(&text, i)
        } else if at(i) == 'r' && at(i + 1 + hashes) == '"' && !(i > 0 && is_name_char(at(i - 1)) && at(i - 1) != 'b') {
            let close: String = std::iter::once('"').chain(std::iter::repeat_n('#', hashes)).collect();
            let closes = |&j: &usize| close.chars().enumerate().all(|(n, c)| at(j + n) == c);
            (i + hashes + 2..text.len()).find(closes).map_or(text.len(), |j| j + close.len())
        } else if at(i) == '"' {
            end_of_string(&text, i, '"')
        } else if at(i) == '\'' && (at(i + 1) == '\\' || at(i + 2) == '\'') {
            end_of_string(&text, i, '\'')
        } else {
            out.push(at(i));
            i += 1;
            continue;
        };
        out.extend((i..end).map(|j| if at(j) == '\n' { '\n' } else { ' ' }));
        i = end;
    }
    out
}

fn end_of_block_comment(text: &[char], start: usize) -> usize {
    let mut depth = 0;
    let mut i = start;
    while i < text.len() {
        match (text[i], text.get(i + 1)) {
            ('/', Some('*')) => (depth, i) = (depth + 1, i + 1),
            ('*', Some('/')) => (depth, i) = (depth - 1, i + 1),
            _ => {}
        }
        i += 1;
        if depth == 0 {
            break;
        }
    }
    i
}

fn end_of_string(text: &[char], start: usize, quote: char) -> usize {
    let mut i = start + 1;
    while i < text.len() && text[i] != quote {
        i += if text[i] == '\\' { 2 } else { 1 };
    }
    (i + 1).min(text.len())
}

/// Removes the items that are compiled only for tests.
pub(crate) fn without_tests(code: &str) -> String {
    let mut rest = code;
    let mut out = String::new();
    while let Some(start) = ["#[cfg(test)]", "#[cfg(all(test,"].iter().filter_map(|mark| rest.find(mark)).min() {
        out.push_str(&rest[..start]);
        let mut depth = 0;
        let ends_item = |(_, c): &(usize, char)| {
            depth += i32::from(*c == '{') - i32::from(*c == '}');
            depth == 0 && (*c == '}' || *c == ';')
        };
        let end = rest[start..].char_indices().find(ends_item).map_or(rest.len(), |(index, _)| start + index + 1);
        rest = &rest[end..];
    }
    out + rest
}

/// All paths in the code. `use a::{b, c::d}` has `a::b` and `a::c::d`.
pub(crate) fn paths(code: &str) -> Vec<String> {
    let text: Vec<char> = code.chars().collect();
    let mut found = Vec::new();
    let mut i = 0;
    while i < text.len() {
        if is_name_char(text[i]) { read_path(&text, &mut i, "", &mut found) } else { i += 1 }
    }
    found
}

fn skip_spaces(text: &[char], i: &mut usize) {
    while text.get(*i).is_some_and(|c| c.is_whitespace()) {
        *i += 1;
    }
}

fn read_path(text: &[char], i: &mut usize, prefix: &str, found: &mut Vec<String>) {
    let mut path = prefix.to_string();
    loop {
        let start = *i;
        while text.get(*i).copied().is_some_and(is_name_char) {
            *i += 1;
        }
        path.extend(&text[start..*i]);
        let has_colons = text.get(*i) == Some(&':') && text.get(*i + 1) == Some(&':');
        match text.get(*i + 2) {
            Some(c) if has_colons && is_name_char(*c) => *i += 2,
            Some('{') if has_colons => {
                *i += 3;
                return read_group(text, i, &(path + "::"), found);
            }
            _ => break,
        }
        path.push_str("::");
    }
    found.push(path);
}

fn read_group(text: &[char], i: &mut usize, prefix: &str, found: &mut Vec<String>) {
    while *i < text.len() && text[*i] != '}' {
        skip_spaces(text, i);
        if text.get(*i).copied().is_some_and(is_name_char) {
            read_path(text, i, prefix, found);
        } else {
            *i += 1;
        }
        while text.get(*i).is_some_and(|c| *c != ',' && *c != '}') {
            *i += 1;
        }
        *i += usize::from(text.get(*i) == Some(&','));
        skip_spaces(text, i);
    }
    *i += 1;
}

/// All files with an ending in a folder of the project and its subfolders: the path in this folder, and the text.
pub(crate) fn read_files(folder: &str, ending: &str) -> Vec<(String, String)> {
    fn read(root: &Path, folder: &str, ending: &str, found: &mut Vec<(String, String)>) {
        for entry in fs::read_dir(root.join(folder)).expect("a folder of the project") {
            let path = entry.expect("an entry of the folder").path();
            let name = path.file_name().and_then(|name| name.to_str()).expect("a name in UTF-8");
            let inner = if folder.is_empty() { name.to_string() } else { format!("{folder}/{name}") };
            if path.is_dir() {
                read(root, &inner, ending, found);
            } else if name.ends_with(ending) {
                found.push((inner, fs::read_to_string(&path).expect("a text file")));
            }
        }
    }
    let mut found = Vec::new();
    read(&Path::new(env!("CARGO_MANIFEST_DIR")).join(folder), "", ending, &mut found);
    found.sort();
    found
}
