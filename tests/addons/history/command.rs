//! `check`: whether a client history is linearizable.

use serde_json::{Value, json};

use crate::common::cli::{empty_folder, path_text, run, stderr, stdout, write_file};

/// Checks a history. `test` must be unique. Returns the exit status and the output.
fn check(test: &str, history: &str) -> (Option<i32>, String) {
    let output = run(&["check", &write_file(&empty_folder(test).join("history.jsonl"), history)]);
    (output.status.code(), stdout(&output) + &stderr(&output))
}

#[test]
fn the_history_of_a_run_is_checked() {
    let file = path_text(&empty_folder("check_run").join("history.jsonl"));
    let check_run = |scenario: &str| {
        run(&["run", scenario, "--history", &file]);
        let output = run(&["check", &file]);
        (output.status.code(), stdout(&output))
    };
    let (status, printed) = check_run("raft_kv");
    assert!(status == Some(0) && printed.starts_with("linearizable: "), "{printed}");
    let (status, printed) = check_run("stale_read");
    let expected =
        "not linearizable: the answers for key x contradict each other, by the model create\nNo order of these 2";
    assert!(status == Some(1) && printed.contains(expected), "{printed}");
    let json: Value = serde_json::from_str(&stdout(&run(&["check", &file, "--json"]))).expect("JSON");
    assert_eq!(json["verdict"], "not_linearizable");
}

#[test]
fn a_history_that_is_not_understood_gets_no_verdict() {
    for (history, expected) in
        [("", "history.jsonl is empty"), ("\nput a 1", "history.jsonl:2: invalid request `put a 1`")]
    {
        let (status, printed) = check("check_errors", history);
        assert!(status == Some(2) && printed.contains(expected), "{history}: {printed}");
    }
}

#[test]
fn a_conflict_is_shown_with_the_lines_names_and_times_of_the_file_and_without_control_characters() {
    let get = r#""op":"get","key":"k\u001b[2J\nlinearizable","call":1.5,"return":2.25,"result":{"ok":true,"value":7}"#;
    let file = empty_folder("check_shown").join("history.jsonl");
    let file = write_file(&file, &format!("\u{feff}\r\n\r\n{{\"client\":\"ann\",{get}}}\r\n"));
    let printed = stdout(&run(&["check", &file]));
    let expected = r#"  line 3: ann get k\u001b[2J\nlinearizable, asked 1.5, answered 2.25: "7""#;
    assert_eq!((printed.lines().nth(2), printed.lines().count()), (Some(expected), 5), "{printed}");
    assert!(!printed.contains('\u{1b}') && printed.contains("ann's `get k"), "{printed}");
    let json: Value = serde_json::from_str(&stdout(&run(&["check", &file, "--json"]))).expect("JSON");
    assert_eq!((&json["conflict"][0], &json["lines"][0]), (&0.into(), &3.into()));
}

#[test]
fn the_examples_in_the_documentation_have_the_documented_results() {
    let guide = std::fs::read_to_string("docs/histories.md").expect("the guide exists");
    let reference = std::fs::read_to_string("docs/histories/reference.md").expect("the reference exists");
    let block = |document: &str, start: &str| {
        let (_, rest) = document.split_once(start).expect("a block of this kind");
        rest.split_once("\n```").expect("the end of the block").0.to_string()
    };
    for (start, file) in [("```json\n", "history.jsonl"), ("```clojure\n", "history.edn")] {
        let (status, printed) = check("check_document", &block(&guide, start));
        let sample = format!("$ raft-playground check {file}\n{printed}```");
        assert!(status == Some(1) && guide.contains(&sample), "{printed}");
    }

    let example = block(&reference, "```json\n");
    let (status, printed) = check("check_document", &example);
    assert!(status == Some(0) && printed.contains("linearizable: 3 requests for 1 key"), "{printed}");
    // The same requests at other times, and a second put after the delete. Now the get returns an old value.
    let line = |index: usize| example.lines().nth(index).expect("three lines").to_string();
    let delete = line(2).replace("\"call\":5", "\"call\":3,\"return\":4,\"result\":{\"ok\":true}");
    let put = line(0).replace("\"value\":\"1\",\"call\":1,\"return\":2", "\"value\":\"2\",\"call\":5,\"return\":6");
    let get = line(1).replace("\"call\":3,\"return\":4", "\"call\":7,\"return\":8");
    let (status, printed) = check("check_document", &[line(0), delete, put, get].join("\n"));
    let expected = [
        "not linearizable: the answers for key x contradict each other, by the model create",
        "No order of these 2 requests explains their answers, whatever the other requests did:",
        "  line 2: c2 delete x, asked 3, answered 4: OK",
        "  line 4: c3 get x, asked 7, answered 8: \"1\"",
        "c3's `get x` found 1, but x never had that value while it ran, wherever c2's `delete x` is placed.",
    ];
    assert_eq!((status, printed.trim_end()), (Some(1), expected.join("\n").as_str()));
}

/// A history of requests for x, one after another. Each has an answer: `ok`, `no`, the value of a get, or none.
fn sequential_history(requests: &[(&str, &str)]) -> String {
    let mut history = String::new();
    for (index, (request, answer)) in requests.iter().enumerate() {
        let (op, value) = request.split_once(' ').unwrap_or((request, ""));
        let (call, end) = (2 * index + 1, 2 * index + 2);
        let result = match *answer {
            "" => String::new(),
            "ok" => format!(r#","return":{end},"result":{{"ok":true}}"#),
            "no" => format!(r#","return":{end},"result":{{"ok":false}}"#),
            value => format!(r#","return":{end},"result":{{"ok":true,"value":"{value}"}}"#),
        };
        history += &format!(r#"{{"client":1,"op":"{op}","key":"x","value":"{value}","call":{call}{result}}}"#);
        history.push('\n');
    }
    history
}

#[test]
fn a_contradiction_that_overwriting_puts_would_explain_is_pointed_out() {
    let hint = "The history is linearizable by the models register and kv, where a put overwrites; in create it succeeds \
                only if the key has no value. If your store works that way, use `--model register`.";
    for (name, requests, has_hint) in [
        ("two writes", &[("put 1", "ok"), ("put 2", "ok"), ("get", "2")][..], true),
        ("writes without answers", &[("put 1", ""), ("put 2", ""), ("get", "1"), ("get", "2")], true),
        ("a lost write", &[("put 1", "ok"), ("get", "no")], false),
        ("a deleted value", &[("put 1", "ok"), ("delete", "ok"), ("get", "1")], false),
        ("a write that fails although there is no value", &[("put 1", "no")], false),
    ] {
        let (status, printed) = check("check_overwriting", &sequential_history(requests));
        assert_eq!((status, printed.contains(hint)), (Some(1), has_hint), "{name}: {printed}");
    }
}

#[test]
fn a_contradiction_of_many_requests_is_explained_by_their_numbers() {
    // A lock: `put` takes it, `delete` releases it.
    let mut history = String::new();
    let mut add = |op: &str, call: u64, end: u64| {
        let request = format!(r#"{{"client":1,"op":"{op}","key":"lock","value":"held","call":{call},"return":{end}"#);
        history += &format!("{request},\"result\":{{\"ok\":true}}}}\n");
    };
    (0..54).for_each(|n| add("put", n, 1_000 + n));
    (0..52).for_each(|n| add("delete", n, 900 + n));
    let (_, printed) = check("check_lock", &history);
    let expected = "54 puts of lock succeeded, but there were only 52 deletes: a put never overwrites in this store";
    assert!(
        printed.contains(expected) && printed.contains("\n  … and 4 more, whose lines --json lists\n"),
        "{printed}"
    );
}

#[test]
fn the_model_decides_the_verdict_and_json_names_it() {
    let history = sequential_history(&[("put 1", "ok"), ("put 2", "ok"), ("get", "2")]);
    let file = write_file(&empty_folder("check_models").join("history.jsonl"), &history);
    let check = |options: &[&str]| {
        let output = run(&[&["check", &file, "--json"], options].concat());
        let json: Value = serde_json::from_str(&stdout(&output)).expect("JSON");
        let fields =
            ["verdict", "model", "format", "minimal", "fits"].map(|name| json[name].to_string().replace('"', ""));
        (output.status.code().expect("a status"), fields.join(" "))
    };
    assert_eq!(check(&[]), (1, "not_linearizable create requests true register".into()));
    assert_eq!(check(&["--model", "register"]), (0, "linearizable register requests null null".into()));
    assert_eq!(check(&["--model", "kv"]), (0, "linearizable kv requests null null".into()));
    assert_eq!(check(&["--overwrite"]), (0, "linearizable kv requests null null".into()));
    assert_eq!(check(&["--model", "kv", "--steps", "1"]), (2, "undecided kv requests null null".into()));
}

/// Checks a history with `--json` and more options. Returns the exit status, the object and the errors.
fn check_json(test: &str, history: &str, options: &[&str]) -> (i32, Value, String) {
    let file = write_file(&empty_folder(test).join("history.jsonl"), history);
    let output = run(&[&["check", &file, "--json"], options].concat());
    (output.status.code().expect("a status"), serde_json::from_str(&stdout(&output)).expect("JSON"), stderr(&output))
}

#[test]
fn json_has_the_warnings_and_a_violation_in_doubt_is_an_error() {
    let history = sequential_history(&[("put 1", "ok"), ("remove 3", "ok"), ("get", "1")]).replace(r#""key":"x","#, "");
    let (status, json, errors) = check_json("check_warnings", &history, &[]);
    assert_eq!((status, &json["keys"]), (2, &json!({ "": "undecided" })));
    let warning = json["warnings"][0].as_str().expect("a warning");
    assert!(errors.contains(warning) && errors.contains("history.jsonl:2: cannot decide"), "{errors}");
}

#[test]
fn a_history_with_a_warning_is_undecided_in_the_json_and_the_exit_code() {
    let (status, json, errors) = check_json("check_unanswered", &sequential_history(&[("put 1", "")]), &[]);
    assert_eq!((status, &json["verdict"], &json["keys"]), (2, &json!("undecided"), &json!({ "x": "undecided" })));
    assert!(errors.contains("no request got a response") && errors.contains("undecided: "), "{errors}");
}

/// A key that no search decides: 24 appends overlap, and only a whole order of them shows that a get has found too much.
fn hard_key(key: &str) -> String {
    let line = |fields: String| format!("{{\"client\":1,\"key\":\"{key}\",{fields}}}\n");
    let append = |n: usize| {
        let text = "a".repeat(n);
        line(format!(r#""op":"append","value":"{text}","call":1,"return":2,"result":{{"ok":true}}"#))
    };
    let found = "a".repeat((1..=24).sum::<usize>() + 1);
    let get = line(format!(r#""op":"get","call":3,"return":4,"result":{{"ok":true,"value":"{found}"}}"#));
    (1..=24).map(append).chain([get]).collect()
}

fn with_key(key: &str, requests: &[(&str, &str)]) -> String {
    sequential_history(requests).replace(r#""key":"x""#, &format!(r#""key":"{key}""#))
}

#[test]
fn hard_keys_neither_hide_nor_delay_a_violation_and_each_key_has_its_verdict() {
    let (good, lost) = ([("put 1", "ok"), ("get", "1")], [("put 1", "ok"), ("get", "no")]);
    let history = [hard_key("a"), with_key("b", &good), with_key("c", &lost), with_key("d", &good), hard_key("e")];
    let (status, json, _) =
        check_json("check_keys", &history.concat(), &["--steps", "99999999999", "--time-limit", "10s"]);
    let expected = json!({
        "a": "undecided", "b": "linearizable", "c": "not_linearizable", "d": "not_judged", "e": "not_judged"
    });
    assert_eq!((status, &json["keys"]), (1, &expected));
    let (status, json, _) = check_json("check_keys", &history[..2].concat(), &["--steps", "1000000"]);
    assert_eq!((status, &json["keys"]), (2, &json!({ "a": "undecided", "b": "linearizable" })));
    let (status, json, _) = check_json("check_keys", &history[1], &[]);
    assert_eq!((status, &json["keys"]), (0, &json!({ "b": "linearizable" })));
}

#[test]
fn a_time_limit_ends_the_search() {
    let (status, json, errors) = check_json("check_time", &hard_key("a"), &["--time-limit", "20ms"]);
    assert_eq!((status, &json["verdict"]), (2, &json!("undecided")));
    assert!(
        errors.contains("timed out after 20ms while checking key a: try again with a longer --time-limit"),
        "{errors}"
    );
    let output = run(&["check", "unread.jsonl", "--time-limit", "soon"]);
    assert!(output.status.code() == Some(2) && stderr(&output).contains("soon"), "{}", stderr(&output));
}

#[test]
fn an_initial_value_is_suggested_only_if_it_fits_and_shifts_no_place() {
    for (requests, value) in [
        (&[("get", "0"), ("write 1", "ok"), ("get", "1")][..], Some("0")),
        (&[("get", "-1"), ("delete", "ok"), ("put 1", "ok")], Some("-1")),
        (&[("put 1", "no"), ("get", "7")], Some("7")),
        (&[("append b", "ok"), ("append c", "ok"), ("get", "abc")], Some("a")),
        (&[("write 1", "ok"), ("get", "0")], None),
        (&[("get", "0"), ("write 1", "ok"), ("get", "0")], None),
    ] {
        let history = sequential_history(requests);
        let (status, json, _) = check_json("check_initial", &history, &[]);
        assert_eq!((status, json["fits_initial"].as_str()), (1, value), "{requests:?}");
        assert_eq!(json["notes"].to_string().contains("--initial"), value.is_some(), "{json}");
        let (status, json, _) = check_json("check_initial", &history, &["--initial", value.unwrap_or("0")]);
        let all: Value = (0..requests.len()).collect();
        match value {
            Some(_) => assert_eq!((status, &json["orders"]["x"]), (0, &all)),
            None => assert_eq!((status, &json["conflict"]), (1, &json!([requests.len() - 2, requests.len() - 1]))),
        }
    }
    let (_, printed) = check("check_initial", &sequential_history(&[("get", "0")]));
    assert!(printed.contains("has the value 0 at the start. If that is so, use `--initial 0`."), "{printed}");
    let different = with_key("a", &[("get", "0")]) + &with_key("b", &[("get", "1")]);
    assert_eq!(check_json("check_initial", &different, &[]).1["fits_initial"], Value::Null);
}
