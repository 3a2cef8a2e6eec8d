//! Each way to write a history gives the requests of the clean file, or a sentence with the place and the cause.

use super::*;

const CLEAN: &str = r#"{"client":1,"op":"put","key":"7","value":"1","call":1,"return":2,"result":{"ok":true}}
{"client":2,"op":"put","key":"7","value":"2","call":2,"return":4,"result":{"ok":false}}
{"client":3,"op":"get","key":"7","call":5,"return":6,"result":{"ok":true,"value":"1"}}
{"client":2,"op":"delete","key":"7","call":7}"#;

fn parse(text: &str) -> Result<HistoryFile<'_>, String> {
    HistoryFile::parse("h", text, None).map_err(|Refused(why)| why)
}

fn changed(from: &str, to: &str) -> String {
    assert!(CLEAN.contains(from), "{from}");
    CLEAN.replace(from, to)
}

/// Writes each time between two texts.
fn with_times(before: &str, after: &str) -> String {
    let places = (1..8).flat_map(|time| ["call", "return"].map(|name| (format!("\"{name}\":"), time)));
    places.fold(CLEAN.replace("\"call\":7}", "\"call\":7,\"return\":null}"), |text, (name, time)| {
        text.replace(&format!("{name}{time},"), &format!("{name} {before}{time}{after},"))
    })
}

#[test]
fn other_spellings_give_the_requests_of_the_clean_file() {
    let array = format!("[{}]", changed("\n", ","));
    let pretty = serde_json::to_string_pretty(&serde_json::from_str::<serde_json::Value>(&array).expect("JSON"));
    let clean = parse(CLEAN).expect("the clean file").operations;
    assert_eq!(clean[1].returned, Some((2, Outcome::Exists)));
    for text in [
        array,
        pretty.expect("JSON"),
        format!("```json\n// A comment\n# Another\n{},\n```\n", changed("\n", ",\n \u{a0}\n")),
        changed(r#""client":2"#, r#""client":"bob""#),
        changed(r#""key":"7""#, r#""key":7"#),
        changed(r#""value":"1","call""#, r#""value":1.0,"call""#).replace(r#""1""#, "1.0"),
        changed(r#""get","#, r#""get","value":1,"#),
        changed(r#""get","#, r#""get","value":"","#),
        changed("put", " PUT "),
        changed("return", "Return").replace("result", "RESULT").replace("ok", "Ok"),
        changed("true", r#""True""#).replace("false", "0"),
        changed(r#""op""#, r#""node":"n1","node":[{}],"Key":1,"response":"none","format":"json","op""#),
        changed("true", r#"true,"error":"","index":4"#),
        changed("false", r#"false,"error":"key already exists: timeout""#),
        changed("false", r#"false,"error":"Key '7' already exists""#),
        changed("false", r#"false,"error":"etcdserver: key already exists""#),
        changed("false", r#"false,"err":"ALREADY_EXISTS","timeout":"5s""#),
        changed(":7}", r#":7,"return":8,"result":{"ok":false,"error":"timeout"}}"#),
        changed(":7}", r#":7,"result":{"error":"rpc error: DeadlineExceeded"}}"#),
        changed(":7}", r#":7,"return":8,"result":{"ok":false},"error":"Timed out"}"#),
        with_times("", ".5"),
        with_times("\"", "\""),
        with_times("1767261601.00000000", ""),
        with_times("\"2026-01-01T10:00:0", "Z\""),
        with_times("\"2026-01-01 10:00:00.00", "\""),
    ] {
        let file = parse(&text).unwrap_or_else(|why| panic!("{why}\n{text}"));
        assert_eq!((&file.operations, file.guesses()), (&clean, vec![]), "{text}");
    }
}

#[test]
fn what_is_not_understood_is_refused_with_its_place_and_cause() {
    let many_fields = String::from_iter((0..1_000).map(|n| format!("\"f{n}\":0,")));
    for (text, expected) in [
        (String::new(), "h is empty"),
        ("[ ]\n".to_string(), "h is empty"),
        (
            changed("return", "end").replace("result", "output"),
            "h: no request has a response, and the fields `end` and `output` are unknown",
        ),
        (
            changed(":7}", r#":7,"end":8,"got":{"ok":true}}"#),
            "h:4: this request has an unknown field `got` and no response",
        ),
        (changed(":7}", r#":7,"retrun":8,"reslt":"ok"}"#), "Did you mean `result`?"),
        (
            changed("return", "retrun"),
            "h:1: missing field `return`: a request needs both `return` and `result`, or neither. Did you mean \
             `return` instead of `retrun`?",
        ),
        (
            changed("client\":3", "clinet\":3"),
            "h:3: missing field `client`: expected the client's number or name. Did you",
        ),
        (
            changed("delete", "delte"),
            "h:4: unknown operation `delte`: expected get, put, delete, append, read, write or cas. Did you mean \
             `delete`?",
        ),
        (changed("delete", "write"), "h:4: missing field `value`"),
        (changed("put", "cas"), "h:1: missing field `from`: expected the value to compare with, or null"),
        (changed("put", "append"), "h:2: a store cannot reject an append"),
        (changed("key", "kye"), "h:1: missing field `key`: expected a string. Did you mean `key` instead of `kye`?"),
        (changed(r#""get","key":"7""#, r#""get""#), "h:3: missing field `key`"),
        (CLEAN.replacen(r#""key":"7","#, "", 1), "h:2: this request has a `key`, but earlier ones do not"),
        (changed(r#","value":"1"}"#, "}"), "h:3: missing `value` in the `result` of a successful get"),
        (changed(":7}", r#":7,"format":2,"overwrite":"yes"}"#), "expected true or false"),
        (
            changed(":7}", r#":7,"format":2,"overwrite":true}"#),
            "h:4: `overwrite` is true here, but false in earlier requests",
        ),
        (changed(":7}", r#":7,"call":8}"#), "h:4: duplicate field `call`"),
        (changed("false", r#"false,"ok":true"#), "h:2: duplicate field `ok`"),
        (changed("false", r#""maybe""#), "h:2: invalid `ok` value \"maybe\""),
        (changed(r#"{"ok":false}"#, "{}"), "h:2: missing `ok` in `result`"),
        (changed(r#"{"ok":false}"#, "false"), "h:2: invalid `result` false"),
        (changed("false", r#"false,"error":"not leader""#), "h:2: unrecognized `error` \"not leader\""),
        (changed("false", r#"false,"error":"key not found""#), "expected \"key already exists\""),
        (changed("false", r#"false,"error":{"code":5}"#), "h:2: unrecognized `error` {\"code\":5}"),
        (changed("false", r#"false,"eror":"refused""#), "h:2: unknown field `eror` with the value \"refused\""),
        (changed("false", r#"false,"timed_out":true"#), "h:2: unknown field `timed_out` with the value true"),
        (changed("false}", r#"false},"status":"timeout""#), "h:2: unknown field `status` with the value \"timeout\""),
        (changed("false", r#"true,"error":"timeout""#), "h:2: `ok` is true, but `error`"),
        (changed(r#""1"}"#, "null}"), "h:3: missing `value` in the `result` of a successful get"),
        (changed(r#""get","#, r#""get","value":"2","#), "h:3: this get has a `value` of \"2\""),
        (changed(r#""delete","#, r#""get","value":"2","#), "h:4: this get has a `value` of \"2\""),
        (changed(r#"true,"value""#, r#"false,"value""#), "h:3: this get has a `value` of \"1\""),
        (
            changed("false", r#"false,"error":"Bad key '7'""#)
                .replace("7'", "timeout'")
                .replace("\"7\"", "\"timeout\""),
            "h:2: unrecognized `error`",
        ),
        (changed(r#""2""#, "[1,2]"), "h:2: invalid `value` [1,2]: expected a string or a number"),
        (changed(":6,", ":4.9,"), "h:3: `return` (4.9) is earlier than `call` (5)"),
        (changed(":7}", r#":"01/02/2026"}"#), "h:4: invalid `call` time \"01/02/2026\""),
        (changed(":7}", r#":"2026-01-01T10:00:00Z"}"#), "a date with a time zone: expected a number"),
        (changed(":7}", r#":7,"format":3}"#), "h:4: this history uses format 3"),
        (changed(":7}", ":7"), "h:4: this request is truncated"),
        (changed("false}}", "false}"), "h:2: this request is truncated"),
        (changed(r#""2","call":2,"return":4,"result":{"ok":false}}"#, "\"2"), "h:2: this request is truncated"),
        (format!("[{CLEAN}"), "unexpected end of file in the array"),
        (changed(":7}", ":7,}"), "h:4: invalid JSON at `}`: expected no comma"),
        (changed("\"delete\"", "\n“delete”"), "h:5: invalid JSON at `“delete”"),
        (changed("false", "False"), "h:2: invalid JSON at `False}}`"),
        (changed("\n", "").replace("get", "x"), "h:1: request 3: unknown operation `x`"),
        (changed("\"op\"", &format!("{many_fields}\"op\"")), "h:1: too many fields in this request"),
        ("\nclient,op,key".to_string(), "h:2: invalid request `client,op,key`"),
    ] {
        let why = parse(&text).err().unwrap_or_else(|| panic!("accepted: {text}"));
        assert!(why.contains(expected), "{why}\n{text}");
    }
}

#[test]
fn a_verdict_that_says_little_comes_with_a_warning() {
    let unanswered_run = r#"{"client":1,"op":"get","key":"a","value":null,"call":1,"return":null,"result":null}"#;
    for (text, expected) in [
        (unanswered_run, "h: no request got a response"),
        (
            &changed(":7}", r#":7,"retries":3,"output":"timeout"}"#),
            "the fields `output` and `retries` are unknown and ignored",
        ),
    ] {
        let warning = parse(text).expect(text).warnings.concat();
        assert!(warning.contains(expected), "{warning}");
    }
}

#[test]
fn what_is_accepted_but_not_judged_draws_a_warning() {
    for (text, expected) in [
        (changed(r#""value":"1","call""#, r#""value":1,"call""#), r#"h:3: the file contains both 1 and "1""#),
        (
            changed(r#"{"ok":true}"#, r#"{"ok":true,"value":"old"}"#),
            "h:1: the `value` in the result of a write is ignored",
        ),
        (changed(r#"{"ok":true}"#, r#"{"ok":true,"value":"1"}"#), ""),
    ] {
        let warnings = parse(&text).expect(&text).guesses().concat();
        assert!(warnings.starts_with(expected) && warnings.is_empty() == expected.is_empty(), "{warnings}");
    }
}

#[test]
fn a_success_that_another_field_denies_is_refused() {
    for result in [r#"{"ok":true,"Succeeded":false}"#, r#"{"ok":true},"error":"timeout""#] {
        let why = parse(&changed(r#"{"ok":true}"#, result)).err().expect(result);
        assert!(why.starts_with("h:1: `ok` is true, but "), "{why}");
    }
}

#[test]
fn equal_times_keep_the_order_of_a_client_and_order_no_others() {
    // The client, what it writes or, if negative, reads, and the two times.
    let judged = |requests: &[(u8, i8, u8, u8)]| {
        let line = |(client, value, call, end): &(u8, i8, u8, u8)| {
            let (op, read) = if *value < 0 {
                ("\"read\"".into(), format!(",\"value\":{}", -value))
            } else {
                (format!("\"write\",\"value\":{value}"), String::new())
            };
            format!(
                "{{\"client\":{client},\"op\":{op},\"call\":{call},\"return\":{end},\"result\":{{\"ok\":true{read}}}}}\n"
            )
        };
        let text: String = requests.iter().map(line).collect();
        let file = parse(&text).expect("a history");
        let verdict = match file.judge(STEPS) {
            Judgement::Linearizable { .. } => "linearizable",
            Judgement::NotLinearizable(_) => "violation",
            Judgement::Undecided { .. } => "undecided",
        };
        (verdict, !file.guesses().is_empty())
    };
    assert_eq!(judged(&[(1, 5, 1, 2), (1, 6, 2, 3), (2, -5, 4, 5)]), ("violation", false));
    assert_eq!(judged(&[(1, 6, 2, 2), (1, 5, 1, 2), (2, -5, 4, 5)]), ("violation", false));
    assert_eq!(judged(&[(1, 5, 1, 2), (3, 6, 2, 3), (2, -5, 4, 5)]), ("linearizable", false));
    // Another client's request at that time overlaps both.
    assert_eq!(judged(&[(1, 5, 1, 2), (1, 6, 2, 3), (3, 7, 0, 2), (2, -7, 4, 5)]), ("linearizable", false));
    assert_eq!(judged(&[(1, -7, 1, 2), (1, 6, 2, 3), (3, 7, 2, 4)]), ("linearizable", false));
    // This client does not wait for its answers.
    assert_eq!(judged(&[(1, 5, 1, 2), (1, 6, 2, 3), (1, -5, 4, 7), (1, -5, 5, 6)]), ("linearizable", false));
    assert_eq!(judged(&[(1, 5, 1, 2), (1, 6, 2, 3), (3, 7, 1, 2), (3, 8, 2, 3), (2, -5, 4, 5)]), ("undecided", true));
}

#[test]
fn positions_are_those_of_the_file() {
    let text = format!(
        "\n{}",
        CLEAN
            .replacen('\n', "\n\n", 1)
            .replace("\"get\",", "\"get\",\n")
            .replace("}\n{\"client\":3", "} {\"client\":3")
    );
    let file = parse(&text).expect("a history");
    assert_eq!(
        [0, 1, 2, 3].map(|place| file.position(place)),
        ["line 2", "line 4, request 2", "line 4, request 3", "line 6"]
    );
}

/// Requests one after another, each with its fields and its result.
pub(super) fn sequence(requests: &[(&str, &str)]) -> String {
    let line = |(at, (fields, result)): (usize, &(&str, &str))| {
        format!(r#"{{"client":1,{fields},"call":{at},"return":{at}.5,"result":{{{result}}}}}"#).replace('\'', "\"")
            + "\n"
    };
    requests.iter().enumerate().map(line).collect()
}

#[test]
fn the_operations_of_a_register_and_a_store_are_read() {
    let text = sequence(&[
        ("'op':'read'", "'ok':true,'value':null"),
        ("'op':'cas','from':null,'value':1", "'ok':true"),
        ("'op':'Compare-And-Set','from':2,'value':3", "'ok':false"),
        ("'op':'compare_and_swap','from':2,'value':3", "'error':'precondition failed'"),
        ("'op':'append','value':0", "'ok':true"),
        ("'op':'read'", "'ok':true,'value':10"),
        ("'op':'delete'", "'ok':true"),
        ("'op':'cas','from':2,'value':3", "'error':'key not found'"),
        ("'op':'write','value':4", "'error':'timeout'"),
    ]);
    let file = parse(&text).expect("a history");
    let words = |place| format!("{}: {}", file.command_text(place), file.answer_text(place).unwrap_or_default());
    assert_eq!(
        (0..9).map(words).collect::<Vec<_>>().join("; "),
        "get: no value; cas nothing to 1: OK; cas 2 to 3: mismatch; cas 2 to 3: mismatch; append 0: OK; get: \"10\"; \
         delete: OK; cas 2 to 3: mismatch; put 4: "
    );
    assert!(matches!(file.judge(STEPS), Judgement::Linearizable { .. }));
}

#[test]
fn the_operations_choose_the_model_and_a_model_that_lacks_one_names_the_right_one() {
    let [put, write, unnamed, cas, append, delete] = [
        "'op':'put','key':'x','value':1",
        "'op':'write','key':'x','value':1",
        "'op':'put','value':1",
        "'op':'cas','key':'x','from':1,'value':2",
        "'op':'append','key':'x','value':1",
        "'op':'delete','key':'x'",
    ]
    .map(|fields| (fields, "'ok':true"));
    let refused_delete = (delete.0, "'ok':false");
    for (requests, named, expected) in [
        (&[put, delete][..], None, Ok(Store::Create)),
        (&[write], None, Ok(Store::Register)),
        (&[unnamed], None, Ok(Store::Register)),
        (&[put, cas], None, Ok(Store::Register)),
        (&[put, cas, delete], None, Ok(Store::Kv)),
        (&[append], None, Ok(Store::Kv)),
        (&[write], Some("create"), Ok(Store::Create)),
        (&[put, delete], Some("kv"), Ok(Store::Kv)),
        (&[refused_delete], Some("kv"), Ok(Store::Overwriting)),
        (
            &[put, cas],
            Some("create"),
            Err("h:2: the create model does not support `cas x 1 to 2`: use --model register"),
        ),
        (&[put, delete], Some("register"), Err("h:2: the register model does not support `delete x`: use --model kv")),
        (&[put], Some("queue"), Err("unknown model `queue`: expected register, kv or create")),
    ] {
        let store = HistoryFile::parse("h", &sequence(requests), named).map(|file| file.store);
        assert_eq!(store.map_err(|Refused(why)| why), expected.map_err(String::from), "{requests:?}");
    }
}

#[test]
fn a_refusal_names_the_model_that_fits_and_claims_no_more_than_it_has_shown() {
    let [one, two] = ["'op':'put','key':'x','value':1", "'op':'put','key':'x','value':2"].map(|put| (put, "'ok':true"));
    let get = |result| ("'op':'get','key':'x'", result);
    let delete = ("'op':'delete','key':'x'", "'ok':true");
    for (requests, model, expected) in [
        (&[one, two, get("'ok':true,'value':2")][..], "create", Some(("register", true))),
        (&[one, two, delete], "create", Some(("kv", true))),
        (&[one, two, ("'op':'get','key':'y'", "'ok':true,'value':1")], "create", Some(("register", false))),
        (&[one, (two.0, "'ok':false")], "kv", Some(("create", true))),
        (&[get("'ok':true,'value':''")], "register", Some(("kv", true))),
        (&[one, get("'ok':false")], "create", None),
        (&[one, two, get("'ok':true,'value':1")], "register", None),
        (&[(one.0, "'ok':false")], "create", None),
    ] {
        let text = sequence(requests);
        let file = HistoryFile::parse("h", &text, Some(model)).expect("a history");
        let Judgement::NotLinearizable(refutation) = file.judge(STEPS) else { panic!("{text}") };
        let other = file.refusal(&refutation, STEPS).other_model;
        assert_eq!(other.map(|other| (other.name, other.fits)), expected, "{text}");
    }
}
