//! A file with several runs is noticed in every format that can show it, and one run is never refused.

use super::{HistoryFile, STEPS};
use crate::check::linearizability::Judgement;

/// Linearizable by itself, but not after another run, because its read finds no value.
const RUN: &str = "1 :invoke :read nil\n1 :ok :read nil\n0 :invoke :write 1\n0 :ok :write 1\n";

/// The events of [`RUN`] as EDN, with one more field.
fn edn(field: &str, numbers: [u64; 4]) -> String {
    let event = |(line, number): (&str, u64)| {
        let [process, kind, f, value] = line.split(' ').collect::<Vec<_>>()[..] else { panic!("{line}") };
        format!("{{:process {process}, :type {kind}, :f {f}, :value {value}, :{field} {number}}}\n")
    };
    RUN.lines().zip(numbers).map(event).collect()
}

fn as_json(edn: &str) -> String {
    let mut json = edn.replace("nil", "null");
    for name in ["process", "type", "f", "value", "index", "time", "line"] {
        json = json.replace(&format!(":{name} "), &format!("\"{name}\":"));
    }
    for word in ["invoke", "ok", "read", "write"] {
        json = json.replace(&format!("::{word}"), &format!(":\"{word}\""));
    }
    json
}

/// A read and a write of one client in our format, with their calls and returns.
fn own(client: u8, key: &str, [read, found, write, written]: [u64; 4]) -> String {
    format!(
        r#"{{"client":{client},"op":"read","key":"{key}","call":{read},"return":{found},"result":{{"ok":false}}}}
{{"client":{client},"op":"write","key":"{key}","value":1,"call":{write},"return":{written},"result":{{"ok":true}}}}
"#
    )
}

fn parse(text: &str) -> HistoryFile<'_> {
    HistoryFile::parse("h", text, None).unwrap_or_else(|why| panic!("{why}\n{text}"))
}

fn assert_second_run_in_line(text: &str, line: usize) {
    let why = HistoryFile::parse("h", text, None).err().unwrap_or_else(|| panic!("accepted: {text}")).0;
    assert!(why.starts_with(&format!("h:{line}: ")), "{why}\n{text}");
    assert!(why.contains("several runs (the second begins here"), "{why}\n{text}");
}

#[test]
fn the_markers_of_jepsen_separate_runs() {
    for (between, line) in [
        ("INFO jepsen.core Running test", 5),
        ("INFO [2024-01-01 10:00:00,000] jepsen test runner - jepsen.core Running test:\n{:name \"etcd\"}", 5),
        ("2024-01-01 10:00:00,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Test version 1f", 5),
        ("INFO jepsen.core Command line:\nlein run test\nINFO jepsen.core Running test:", 5),
        ("INFO jepsen.core\u{a0}Relative\u{a0}time begins now", 5),
        ("Everything looks good!\nINFO jepsen.core Running test", 6),
        ("Linearizable prefix was:\n0 :invoke :read nil\nINFO jepsen.core Running test", 7),
        ("INFO  jepsen.core - Run complete, writing", 6),
        ("INFO  jepsen.core - Analyzing...", 6),
        ("INFO  jepsen.core - Analysis complete", 6),
        ("INFO  jepsen.core - Everything looks good! ヽ(‘ー`)ノ", 6),
        ("Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻", 6),
        ("Errors occurred during analysis, but no anomalies found.", 6),
    ] {
        assert_second_run_in_line(&format!("{RUN}{between}\n{RUN}"), line);
        assert_second_run_in_line(&format!("{RUN}{between}\n0 :invoke :add 1\n"), line);
        // The second run has failed before its first request.
        assert!(parse(&format!("{RUN}{between}\n")).warnings.is_empty());
    }
}

#[test]
fn an_index_that_starts_again_or_a_list_with_new_times_separates_runs() {
    for text in [edn("index", [0, 1, 2, 3]).repeat(2), format!("[{}]", edn("time", [10, 20, 30, 40])).repeat(2)] {
        assert_second_run_in_line(&text, 5);
        assert_second_run_in_line(&as_json(&text), 5);
    }
}

#[test]
fn a_time_that_starts_again_separates_runs() {
    for text in [
        edn("time", [10, 20, 30, 40]).repeat(3),
        edn("time", [1_000, 1_001, 1_002, 1_003]).repeat(2),
        edn("time", [10, 20, 300, 400]) + &edn("time", [25, 35, 290, 500]),
    ] {
        for text in [as_json(&text), text] {
            assert_second_run_in_line(&text, 5);
        }
    }
}

#[test]
fn a_likely_second_run_is_rejected() {
    let lists = format!("[{}]", edn("line", [0; 4])).repeat(2);
    for (text, expected) in [
        (as_json(&lists), "h:5: a second list of events begins here"),
        (lists, "h:5: a second list of events begins here"),
        (own(1, "x", [1, 2, 3, 4]).repeat(2), "h:3: a second run seems to begin"),
        (own(1, "x", [5, 20, 30, 40]) + &own(1, "x", [8, 12, 35, 50]), "a second run seems to begin in line 3"),
    ] {
        let why = HistoryFile::parse("h", &text, None).err().unwrap_or_else(|| panic!("accepted: {text}")).0;
        assert!(why.contains(expected), "{why}\n{text}");
    }
}

#[test]
fn runs_without_a_common_key_get_their_verdict() {
    let file = parse("0 :invoke :write [1 1]\n0 :ok :write [1 1]\njepsen.core Running test\n0 :invoke :read [2 nil]\n");
    assert!(file.remarks.concat().starts_with("h:3: the file contains several runs"), "{:?}", file.remarks);
    assert!(matches!(file.judge(STEPS), Judgement::Linearizable { .. }));
}

#[test]
fn a_possible_second_run_is_mentioned_with_a_violation() {
    let crashes = format!("{RUN}0 :invoke :write 2\n0 :info :write 2\n");
    for (text, expected) in [
        (crashes.repeat(2), "In line 9, process 0 goes on after an `info`"),
        (own(1, "x", [10, 11, 30, 31]) + &own(1, "x", [1, 2, 3, 4]), "The timestamps start over in line 3."),
    ] {
        let file = parse(&text);
        let Judgement::NotLinearizable(refutation) = file.judge(STEPS) else { panic!("{text}") };
        assert!(file.refusal(&refutation, STEPS).notes.concat().contains(expected), "{text}");
        assert!(file.warnings.is_empty(), "{:?}", file.warnings);
    }
}

#[test]
fn one_run_is_not_taken_for_several() {
    let before = "jepsen.core Test version 1f\njepsen.core Running test:\njepsen.core Relative time begins now\n";
    let after = "jepsen.core Run complete, writing\njepsen.core Analyzing...\nEverything looks good!\n";
    let timed = edn("time", [10, 20, 30, 40]);
    let with_key = |key: u8| timed.replace('}', &format!(", :key {key}}}"));
    for text in [
        format!("{before}{RUN}{after}"),
        format!("{before}{before}{RUN}{after}"),
        format!("{RUN}2 :invoke :read nil\n{after}2 :ok :read 1\n:nemesis :info :stop nil\n"),
        format!("{RUN}n1 maelstrom.process Running test\njepsen.core Running worker 3\nAnalyzing the log\n{RUN}"),
        // Grouped by key, and by client.
        with_key(1) + &with_key(2),
        timed.clone() + &timed.replace(":process ", ":process 1"),
        // The clock is set back, or nobody has read it.
        edn("time", [1_000, 1_010, 1_020, 1_030]) + &edn("time", [900, 910, 920, 930]),
        edn("time", [0; 4]).repeat(2),
        timed.replace('}', ", :index 1}") + &timed.replace('}', ", :index 2}"),
        format!("[{}][{}]", edn("index", [0, 1, 2, 3]), edn("index", [4, 5, 6, 7])),
        own(1, "x", [1, 2, 3, 4]) + &own(2, "x", [1, 2, 3, 4]),
        own(1, "x", [1, 2, 3, 4]) + &own(1, "y", [1, 2, 3, 4]),
        // This client does not wait for its answers.
        own(1, "x", [1, 9, 5, 10]) + &own(1, "x", [1, 2, 3, 4]),
    ] {
        let warnings = parse(&text).warnings;
        assert!(warnings.iter().all(|warning| warning.contains("according to its `time`")), "{warnings:?}\n{text}");
    }
}
