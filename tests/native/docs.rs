//! The manual's lists of options, invariants and injected bugs are generated from the code.
//!
//! `ACCEPT_DOCS=1 cargo test --test native docs::` writes them.

use std::ops::Range;
use std::path::Path;
use std::sync::{Mutex, PoisonError};

use raft_playground::internals::playground::{invariants, protocols};
use raft_playground::internals::raft::OPTIONS;
use raft_playground::protocol::view::Kind;
use raft_playground::raft::Config;

/// The cells of a row.
type Row = Vec<String>;

/// Compares a part of a document with the expected text, or replaces it if `ACCEPT_DOCS` is set. `find_part` gets the
/// whole document.
fn check_part(document: &str, expected: &str, find_part: impl FnOnce(&str) -> Range<usize>) {
    // Several tests can write the same document.
    static ONE_AT_A_TIME: Mutex<()> = Mutex::new(());
    let _turn = ONE_AT_A_TIME.lock().unwrap_or_else(PoisonError::into_inner);

    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs").join(document);
    let mut text = std::fs::read_to_string(&path).expect("the document exists");
    let part = find_part(&text);
    if std::env::var_os("ACCEPT_DOCS").is_some() {
        text.replace_range(part, expected);
        std::fs::write(&path, text).expect("the document can be written");
        return;
    }
    let written = &text[part];
    let missing = expected.lines().find(|wanted| !written.lines().any(|line| line == *wanted));
    let accept = "Regenerate it: ACCEPT_DOCS=1 cargo test --test native -- docs:: kinds::";
    assert!(written == expected, "docs/{document} is out of date. Missing line: {missing:?}\n{accept}");
}

/// Checks the rows of the first table after `start`.
fn check_table(document: &str, start: &str, rows: &[Row]) {
    let line = |cells: &Row| {
        assert!(cells.iter().all(|cell| !cell.contains('|')), "a cell must not contain `|`: {cells:?}");
        format!("| {} |\n", cells.join(" | "))
    };
    check_part(document, &rows.iter().map(line).collect::<String>(), |text| {
        let (_, section) = text.split_once(start).unwrap_or_else(|| panic!("docs/{document} has no `{start}`"));
        let (_, separator) = section.split_once("\n| --- |").expect("a table");
        let (_, body) = separator.split_once('\n').expect("the end of this line");
        let length: usize = body.split_inclusive('\n').take_while(|line| line.starts_with('|')).map(str::len).sum();
        let first = text.len() - body.len();
        first..first + length
    });
}

/// Where the text between `<!-- generated: NAME -->` and the next `<!-- end -->` is.
pub(crate) fn generated_part(text: &str, name: &str) -> Range<usize> {
    let marker = format!("<!-- generated: {name} -->\n");
    let first = text.find(&marker).unwrap_or_else(|| panic!("the document needs the line {marker}")) + marker.len();
    first..first + text[first..].find("<!-- end -->").expect("the end of the generated part")
}

/// Checks a generated part that consists of these blocks of Markdown.
pub(crate) fn check_generated(document: &str, name: &str, blocks: &[String]) {
    check_part(document, &format!("\n{}\n\n", blocks.join("\n\n")), |text| generated_part(text, name));
}

fn code(text: &str) -> String {
    format!("`{text}`")
}

fn codes(texts: &[&str]) -> String {
    texts.iter().map(|text| code(text)).collect::<Vec<_>>().join(", ")
}

/// What an option of this kind can be.
fn values(kind: Kind) -> String {
    match kind {
        Kind::Switch => codes(&["true", "false"]),
        Kind::Number => "number".to_string(),
        Kind::Span => "time".to_string(),
        Kind::Spread => "time range".to_string(),
        Kind::Share => "percentage".to_string(),
        Kind::Word(words) => codes(words),
        Kind::Text => "text".to_string(),
        _ => panic!("name the values of {kind:?} here"),
    }
}

#[test]
fn the_documented_options_are_those_of_raft() {
    let (paper, practice) = (Config::new(5), Config::in_practice(5));
    let rows = OPTIONS.iter().map(|option| {
        let (value, in_practice) = ((option.get)(&paper), (option.get)(&practice));
        let in_practice = if in_practice == value { String::new() } else { code(&in_practice) };
        let (sentence, section) = (option.sentence.to_string(), option.section.to_string());
        vec![code(option.name), values(option.kind), code(&value), in_practice, sentence, section]
    });
    check_table("scenarios/reference.md", "### Raft options\n", &rows.collect::<Vec<_>>());
}

#[test]
fn the_documented_guarantees_are_the_invariants_of_each_protocol() {
    for words in protocols().into_iter().map(|card| card.words) {
        let invariants = invariants(words.protocol).expect("a protocol");
        let rows = invariants.iter().map(|card| vec![code(card.name), card.sentence.into(), card.section.into()]);
        let rows: Vec<Row> = rows.collect();
        if !rows.is_empty() {
            let title = if ["raft", "multi_paxos"].contains(&words.protocol) { words.title } else { "Other protocols" };
            check_table("checking.md", &format!("\n| {title} | "), &rows);
        }
    }
}

#[cfg(feature = "bugs")]
mod bugs {
    use raft_playground::internals::playground::{bugs, protocols};
    use raft_playground::protocol::Bug;

    use super::{check_generated, code};

    /// The sections of `docs/bugs.md` in their order: a group in Break it, and its heading in the manual.
    const SECTIONS: [(&str, &str); 5] = [
        ("Elections", "Leader election"),
        ("Replication", "Log replication"),
        ("Clients", "Reads and client sessions"),
        ("Membership", "Membership changes"),
        ("Multi-Paxos", "Multi-Paxos"),
    ];

    /// The group in which Break it lists a bug. That list is the only record of a bug's topic, because the public
    /// [`Bug`] can't get a field for it.
    fn group_of(bug: &Bug) -> &'static str {
        let rules = include_str!("../../www/views/break-it/texts.js");
        let Some((before_bug, _)) = rules.split_once(&format!(" {}: ", bug.name)) else {
            panic!("add {} to www/views/break-it/texts.js", bug.name);
        };
        let group = before_bug.lines().rev().find_map(|line| line.strip_suffix(": {")).expect("a group");
        let group = group.trim().trim_matches('\'');
        assert!(SECTIONS.iter().any(|(known, _)| *known == group), "add the group {group} to `SECTIONS`");
        group
    }

    fn describe(bug: &Bug) -> String {
        let faults = bug.needs.iter().map(|need| need.text().to_string());
        let settings = bug.with.iter().map(|(name, value)| code(&format!("{name} = {value}")));
        let needs: Vec<String> = faults.chain(settings).collect();

        let mut facts = format!("Violates {}.", code(bug.breaks));
        if !needs.is_empty() {
            facts += &format!(" Requires: {}.", needs.join("; "));
        }
        facts += &format!(" Source: {}.", bug.section);
        if !bug.seen_in.is_empty() {
            facts += &format!(" Seen in: {}.", bug.seen_in);
        }
        let Bug { name, sentence, right, wrong, .. } = bug;
        format!("### `{name}`\n\n{sentence}\n\n```diff\n-{right}\n+{wrong}\n```\n\n{facts}")
    }

    #[test]
    fn the_documented_bugs_are_those_of_each_protocol() {
        let all_bugs: Vec<&Bug> =
            protocols().into_iter().flat_map(|card| bugs(card.words.protocol).expect("a protocol")).collect();

        let mut blocks = Vec::new();
        for (group, heading) in SECTIONS {
            blocks.push(format!("## {heading}"));
            blocks.extend(all_bugs.iter().filter(|bug| group_of(bug) == group).map(|bug| describe(bug)));
        }
        check_generated("bugs.md", "bugs", &blocks);
    }
}
