//! A reading that may be wrong comes with a warning, and advice comes only if following it helps.

use super::STEPS;
use super::report::Refusal;
use super::spelling_tests::{EDN, JSON, LOG, error, event, own_write_and_read, parse, request, write_and_read};
use super::tests::sequence;
use crate::check::linearizability::Judgement;

const OK: &str = "'ok':true";

fn assert_one_warning(text: &str, expected: &str) {
    let warnings = parse(text).guesses();
    assert!(warnings.len() == 1 && warnings[0].contains(expected), "{warnings:?}\n{text}");
}

fn refusal(text: &str) -> Refusal {
    let file = parse(text);
    let Judgement::NotLinearizable(refutation) = file.judge(STEPS) else { panic!("no violation: {text}") };
    file.refusal(&refutation, STEPS)
}

/// A successful request whose two events have different values.
fn exchange(pattern: &str, f: &str, invoked: &str, completed: &str) -> String {
    event(pattern, "0", "invoke", f, invoked) + &event(pattern, "0", "ok", f, completed)
}

fn failed_write(value: &str) -> String {
    event(EDN, "1", "invoke", "write", value) + &event(EDN, "1", "fail", "write", value)
}

#[test]
fn a_history_is_linearizable_only_if_no_guess_could_hide_a_violation() {
    let own = |middle| sequence(&[("'op':'write','value':1", OK), middle]);
    for (text, is_decided) in [
        (write_and_read(EDN, "0e12", "0e34"), false),
        (request(EDN, "write", "1") + &request(EDN, "remove", "3"), false),
        (own(("'op':'write','from':3,'value':2", OK)), false),
        (own(("'op':'write','value':2", "'ok':true,'value':7")), false),
        (own(("'op':'delete','value':0", OK)), true),
        (own(("'op':'read'", "'ok':true,'value':'1'")), true),
        (request(EDN, "write", "1") + &exchange(EDN, "read", "0", "1"), true),
    ] {
        let file = parse(&text);
        assert_eq!(file.guesses().len(), 1, "{text}");
        match file.judge(STEPS) {
            Judgement::Linearizable { .. } => assert!(is_decided, "{text}"),
            Judgement::Undecided { .. } => assert!(!is_decided, "{text}"),
            Judgement::NotLinearizable(_) => panic!("{text}"),
        }
    }
}

#[test]
fn two_spellings_of_a_value_a_key_or_a_client_draw_a_warning() {
    for (one, other) in [("0e1234", "0e5678"), ("1.1", "1.10"), ("1e3", "1000"), (r#""a""#, r#""\u0061""#)] {
        let same = |role: &str| format!("`{other}` and the earlier `{one}` are read as the same {role}");
        for pattern in [EDN, JSON, LOG] {
            assert_one_warning(&write_and_read(pattern, one, other), &format!("h:4: {}", same("value")));
            assert_one_warning(&write_and_read(pattern, &format!("[{one},7]"), &format!("[{other},7]")), &same("key"));
            let processes = event(pattern, one, "invoke", "write", "7") + &event(pattern, other, "ok", "write", "7");
            assert_one_warning(&processes, &same("client"));
            assert!(parse(&write_and_read(pattern, other, other)).warnings.is_empty());
        }
        assert_one_warning(&own_write_and_read(one, other), &format!("h:2: {}", same("value")));
        let clients = own_write_and_read("7", "7")
            .replace("client\": 1", &format!("client\": {one}"))
            .replace("client\": 2", &format!("client\": {other}"));
        assert_one_warning(&clients, &same("client"));
    }
    // The string makes the reader pass over the file twice.
    assert_one_warning(&(request(EDN, "write", "\"1\"") + &write_and_read(EDN, "1", "0x1")), "h:6: `0x1` and");
    for other_type in ["1N", "1.0", "1.0M"] {
        assert!(parse(&write_and_read(EDN, "1", other_type)).guesses().is_empty(), "{other_type}");
    }
}

#[test]
fn many_guesses_draw_few_warnings() {
    let round = |n| write_and_read(EDN, &format!("{n}"), &format!("{n}.00")) + &request(EDN, "del", &format!("{n}"));
    let warnings = parse(&(0..100).map(round).collect::<String>()).guesses();
    assert!(warnings.len() == 5 && warnings.concat().contains("97 more"), "{warnings:?}");
}

#[test]
fn what_an_append_changes_draws_a_warning() {
    assert_one_warning(&request(LOG, "append", "0x1F"), "h:1: `0x1F` is read as the text `31`");
    assert_one_warning(&sequence(&[("'op':'append','value':1.50", OK)]), "`1.50` is read as the text `1.5`");
    let keys = request(EDN, "append", "[1 :a]") + &request(EDN, "append", "[\"1\" :b]");
    assert_one_warning(&keys, "h:3: the file contains both 1 and \"1\"");
}

#[test]
fn an_alias_next_to_another_name_of_its_operation_draws_a_warning() {
    let expected = "`store` and the earlier `put` are read as the same operation";
    for pattern in [EDN, JSON, LOG] {
        assert_one_warning(&(request(pattern, "put", "1") + &request(pattern, "store", "2")), expected);
        assert!(parse(&(request(pattern, "set", "1") + &request(pattern, "SET", "2"))).warnings.is_empty());
    }
    assert_one_warning(&sequence(&[("'op':'put','value':1", OK), ("'op':'store','value':2", OK)]), expected);
}

#[test]
fn a_violation_that_rests_on_an_ignored_argument_is_no_verdict() {
    let own = |middle| sequence(&[("'op':'write','value':1", OK), middle, ("'op':'read'", "'ok':true,'value':1")]);
    let events = |pattern, middle: String| request(pattern, "write", "1") + &middle + &request(pattern, "read", "1");
    let mut texts = vec![
        own(("'op':'remove','value':3", OK)),
        own(("'op':'write','from':3,'value':2", "'ok':false")),
        events(LOG, request(LOG, "write", "y 3")),
    ];
    for pattern in [EDN, JSON, LOG] {
        texts.push(events(pattern, request(pattern, "remove", "3")));
        texts.push(request(pattern, "write", "1") + &exchange(pattern, "lookup", "3", "false"));
    }
    for text in texts {
        assert_one_warning(&text, "`3`");
        assert!(matches!(parse(&text).judge(STEPS), Judgement::Undecided { .. }), "{text}");
    }
}

#[test]
fn an_ignored_part_that_suggests_no_other_operation_keeps_the_violation() {
    let own = |middle| sequence(&[("'op':'write','value':1", OK), middle, ("'op':'read'", "'ok':true,'value':1")]);
    let in_each = |text: String, field: &str| text.replace("\"op\"", &format!("{field},\"op\""));
    let stale_read = request(LOG, "write", "1") + &request(LOG, "write", "2") + &exchange(LOG, "read", "nil", "1");
    let mut texts = vec![
        in_each(own(("'op':'delete','value':0", OK)), r#""key":"x""#),
        in_each(own(("'op':'remove','value':3", OK)), r#""key":"x""#),
        in_each(own(("'op':'write','value':2", "'ok':false")), r#""from":"n1""#),
        own(("'op':'delete','value':0", OK)),
        own(("'op':'delete','value':1", OK)),
        own(("'op':'delete','from':1", OK)),
        stale_read.replace('\n', " n1\n"),
        stale_read.replace('\n', " ; checked\n"),
    ];
    for pattern in [EDN, JSON, LOG] {
        let requests = [("write", "[7,1]"), ("delete", "[7,3]"), ("read", "[7,1]")];
        texts.push(requests.map(|(f, value)| request(pattern, f, value)).concat());
        texts.push(request(pattern, "write", "1") + &exchange(pattern, "get", "0", "2"));
    }
    for text in texts {
        refusal(&text);
    }
}

#[test]
fn another_violation_is_reported_without_the_request_in_doubt() {
    let requests = [("write", "1"), ("remove", "3"), ("read", "1"), ("read", "9")];
    let text = failed_write("5") + &requests.map(|(f, value)| request(EDN, f, value)).concat();
    assert_eq!(refusal(&text).conflict.requests, [3]);
}

#[test]
fn other_ignored_parts_draw_a_warning_and_keep_the_verdict() {
    for (middle, expected) in [
        (exchange(EDN, "read", "0", "2"), "h:3: the value `0` in the invocation is ignored"),
        (exchange(EDN, "delete", "nil", "true"), "h:4: the value `true` in the completion is ignored"),
        (request(EDN, "write", "2\u{a0}000\u{a0}000"), "h:3: `000` is read as the name of a field"),
    ] {
        let text = request(EDN, "write", "1") + &middle + &request(EDN, "read", "1");
        assert_one_warning(&text, expected);
        refusal(&text);
    }
    for text in [request(EDN, "delete", "[1 nil]"), request(EDN, "delete", "\"\""), exchange(EDN, "get", "\"\"", "1")] {
        assert!(parse(&text).guesses().is_empty(), "{text}");
    }
}

#[test]
fn an_error_names_the_prefix_of_the_lines() {
    let prefixed = |text: &str, prefix: &str| -> String {
        let line = |(n, line): (u8, &str)| format!("{}{}\n", prefix.replace('N', &n.to_string()), line.trim());
        (1..).zip(text.lines()).map(line).collect()
    };
    let log = write_and_read("<process>\t:<type>\t:<f>\t<value>\n", "1", "1");
    let records = request(EDN, "write", "1").replace('{', "#jepsen.history.Op{");
    let maps = [request(EDN, "write", "1"), records, request(JSON, "write", "1"), own_write_and_read("1", "1")];
    for prefix in ["store/history.txt:N:", "N:", "history.txt-N-", "[10:00:0N]", "N|", "N,"] {
        for text in maps.iter().chain([&log]) {
            let why = error(&prefixed(text, prefix));
            assert!(why.contains("prefix") && why.contains(&format!("`{}`", prefix.replace('N', "1"))), "{why}");
        }
    }
    for text in &maps {
        assert!(error(&prefixed(text, "web-1 | ")).contains("prefix `web-1 |`"));
    }
    assert_one_warning(&prefixed(&log, "a.txt:"), "h:1: `a.txt:0` is read as the name of a process");
    assert!(parse(&prefixed(&log, "worker-")).warnings.is_empty());
    assert!(error("sent {:type :invoke}\n0 :invoke :add 1\n").contains("unsupported operation"));
    assert!(error("c-1 :invoke :read nil\nc-2 :ok :read 1\n").contains("never invoked"));
}

#[test]
fn a_failed_write_is_blamed_only_if_that_helps() {
    let too_late = refusal(&(request(EDN, "read", "0") + &failed_write("0")));
    assert!(!too_late.notes.concat().contains("`info`"));
    assert_eq!(too_late.fitting_initial.map(|initial| initial.value).as_deref(), Some("0"));

    let twice = ["1", "2"].map(|value| failed_write(value) + &request(EDN, "read", value)).concat();
    assert!(refusal(&twice).notes.concat().contains("all 2 failed writes"));
}

#[test]
fn leaving_out_a_write_is_advised_only_if_that_helps() {
    let rejected = ("'op':'write','key':'a','value':1", "'ok':false");
    for (read, helps) in [("'ok':false", true), ("'ok':true,'value':1", false)] {
        let notes = refusal(&sequence(&[rejected, ("'op':'read','key':'b'", read)])).notes.concat();
        assert_eq!(notes.contains("out of the file"), helps, "{notes}");
    }
}

#[test]
fn splitting_the_file_is_not_advised_in_vain() {
    let text = "0 :invoke :write 1\n0 :info :write 1\n0 :invoke :read nil\n0 :ok :read 9\n";
    assert!(!refusal(text).notes.concat().contains("second run"));
}

#[test]
fn an_initial_value_that_the_option_would_read_differently_is_not_advised() {
    assert!(refusal(&request(EDN, "read", "\"nil\"")).fitting_initial.is_none());
}
