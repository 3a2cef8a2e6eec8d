//! Two spellings of one value are equal, two values are never confused, and blanks and names change no verdict.

use super::{HistoryFile, STEPS};
use crate::check::linearizability::{Action, Judgement};

/// Each line has spellings of one value, and differs from all other lines.
const EDN_VALUES: &str = r##"1 | +1 | 1N | +1N | 1.0 | 1. | 1e0 | 10E-1 | +1.0 | 1M | 1.00M | 0x1 | 0X01N | 2r1 | 2/2 | #_ 2 1
0 | -0 | +0 | 0N | -0.0 | 0e9 | 0M | 0/5
-255 | -255N | -0xFF | -0xff | -16rFF | -2.55e2 | -510/2
1.5 | 1.50 | 15e-1 | 1.5M | 0.15E+1M
1/3 | 2/6 | +1/3
-1/3 | -2/6
9007199254740992
9007199254740993 | 9007199254740993N
18446744073709551616 | 18446744073709551616N | 0x10000000000000000
10000000000000000000000000000000000000000 | 1e40 | 1.0E40 | 10000000000000000000000000000000000000000N
10000000000000000000000000000000000000001N
1e300 | 1.0E300 | 10e+299
1e-300 | 1.0E-300
##Inf
##-Inf
##NaN
"1" | "\u0031" | "\61"
"\"1\""
"1N"
"a" | "\u0061" | "\141"
"A"
a | ^{:doc "x"} a | #^:b a
:a
":a"
:b/a
b/a
\a | \u0061 | \o141
"\\a"
\newline | \u000A | \o12
\space | \u0020
\tab | \u0009
\return | \u000d
\n
\( | \u0028
\é | \u00e9
"\t\r\n\b\f\\\"/" | "\u0009\15\12\10\14\u005c\u0022\/"
"😀" | "\ud83d\ude00" | "\uD83D\uDE00"
"a;b, c"
"a;b  c"
""
"nil"
true
"true"
false
#"a"
#'a
#my/tag 1 | #my/tag +1 | #my/tag #_ 2 1N
#my/other 1
#my/tag "1"
#my/tag #my/other 1
#my/tag nil
"#my/tag 1"
#inst "2026-01-01T00:00:00Z" | #inst "2026-01-01T00:00:00.000-00:00" | #inst"2026-01-01T01:00:00+01:00" | #inst "2026"
#inst "2026-01-01T00:00:00.001Z" | #inst "2025-12-31T19:00:00.0010-05:00"
"2026-01-01T00:00:00Z"
#uuid "f81d4fae-7dec-11d0-a765-00a0c91e6bf6" | #uuid "F81D4FAE-7DEC-11D0-A765-00A0C91E6BF6"
"f81d4fae-7dec-11d0-a765-00a0c91e6bf6""##;

/// Like [`EDN_VALUES`].
const JSON_VALUES: &str = r#"1 | 1.0 | 1e0 | 10E-1 | 0.1e+1
0 | -0 | 0.0 | -0.0e5
9007199254740992
9007199254740993 | 9007199254740993.0
10000000000000000000000000000000000000000 | 1e40 | 1E+40
1e-40 | 1.0e-40
1e300 | 1.0E+300
"2" | "\u0032"
"1.0"
"é/" | "\u00e9\/" | "\u00E9/"
"😀" | "\ud83d\ude00"
true"#;

pub(super) const EDN: &str = "{:process <process>, :type :<type>, :f :<f>, :value <value>}\n";
pub(super) const JSON: &str = "{\"process\": <process>, \"type\": \"<type>\", \"f\": \"<f>\", \"value\": <value>}\n";
pub(super) const LOG: &str = "INFO jepsen.util - <process> :<type> :<f> <value>\n";

pub(super) fn event(pattern: &str, process: &str, kind: &str, f: &str, value: &str) -> String {
    pattern.replace("<process>", process).replace("<type>", kind).replace("<f>", f).replace("<value>", value)
}

/// A successful request of process 0.
pub(super) fn request(pattern: &str, f: &str, value: &str) -> String {
    event(pattern, "0", "invoke", f, value) + &event(pattern, "0", "ok", f, value)
}

pub(super) fn write_and_read(pattern: &str, written: &str, read: &str) -> String {
    request(pattern, "write", written) + &request(pattern, "read", read)
}

/// The same in our format.
pub(super) fn own_write_and_read(written: &str, read: &str) -> String {
    format!(
        r#"{{"client": 1, "op": "write", "value": {written}, "call": 1, "return": 2, "result": {{"ok": true}}}}
           {{"client": 2, "op": "read", "call": 3, "return": 4, "result": {{"ok": true, "value": {read}}}}}"#
    )
}

pub(super) fn parse(text: &str) -> HistoryFile<'_> {
    HistoryFile::parse("h", text, None).unwrap_or_else(|why| panic!("{why}\n{text}"))
}

pub(super) fn error(text: &str) -> String {
    HistoryFile::parse("h", text, None).err().unwrap_or_else(|| panic!("accepted: {text}")).0
}

/// The verdict for the history as it is read, which a warning would otherwise withhold.
pub(super) fn is_linearizable(text: &str) -> bool {
    let mut file = parse(text);
    file.warnings.clear();
    matches!(file.judge(STEPS), Judgement::Linearizable { .. })
}

/// Compares each spelling in a table with the first one of every line.
fn for_each_pair(table: &str, check: impl Fn(&str, &str, bool)) {
    for line in table.lines() {
        let first = line.split(" | ").next().expect("a spelling");
        for other_line in table.lines() {
            for other in other_line.split(" | ") {
                check(first, other, line == other_line);
            }
        }
    }
}

#[test]
fn values_keys_and_pairs_of_events_are_equal_only_if_they_are_the_same_value() {
    for (pattern, table) in [(EDN, EDN_VALUES), (LOG, EDN_VALUES), (JSON, JSON_VALUES)] {
        for_each_pair(table, |one, other, is_equal| {
            let as_value = write_and_read(pattern, one, other);
            let in_cas = request(pattern, "write", one) + &request(pattern, "cas", &format!("[{other}, 7]"));
            let as_key = write_and_read(pattern, &format!("[{one}, 7]"), &format!("[{other}, 7]"));
            for text in [as_value, in_cas, as_key] {
                assert_eq!(is_linearizable(&text), is_equal, "{text}");
            }
        });
    }
}

#[test]
fn a_process_completes_only_its_own_request() {
    for (pattern, table) in [(EDN, EDN_VALUES), (JSON, JSON_VALUES)] {
        for_each_pair(table, |one, other, is_equal| {
            let text = event(pattern, one, "invoke", "write", "1") + &event(pattern, other, "ok", "write", "1");
            assert_eq!(HistoryFile::parse("h", &text, None).is_ok(), is_equal, "{text}");
        });
    }
}

#[test]
fn values_of_our_format_are_equal_only_if_they_are_the_same_value() {
    for_each_pair(JSON_VALUES, |one, other, is_equal| {
        assert_eq!(is_linearizable(&own_write_and_read(one, other)), is_equal, "{one} and {other}");
    });
}

#[test]
fn a_client_keeps_its_order_in_any_spelling() {
    for client in ["1", "1.0", "\"1\"", r#""\u0031""#] {
        let text = format!(
            r#"{{"client":1,"op":"write","value":5,"call":1,"return":2,"result":{{"ok":true}}}}
               {{"client":{client},"op":"read","call":2,"return":3,"result":{{"ok":true,"value":null}}}}"#
        );
        assert!(!is_linearizable(&text), "{client}");
    }
}

#[test]
fn a_text_that_contains_quotation_marks_differs_from_one_that_keeps_them() {
    let text = request(EDN, "write", "1") + &write_and_read(EDN, r#""1""#, r#""\"1\"""#);
    assert!(!is_linearizable(&text));
}

#[test]
fn a_string_may_span_lines() {
    assert!(is_linearizable(&write_and_read(EDN, "\"a\n\\\"b\"", r#""a\n\"b""#)));
}

#[test]
fn a_refusal_names_two_types_of_one_text() {
    let text = write_and_read(EDN, r#"#uuid "AB""#, r#""ab""#);
    let file = parse(&text);
    let Judgement::NotLinearizable(refutation) = file.judge(STEPS) else { panic!("a UUID is no string") };
    assert!(file.refusal(&refutation, STEPS).notes.concat().contains(r#"has both "ab" and #uuid "ab"."#));
}

#[test]
fn what_may_be_compared_wrongly_draws_a_warning() {
    for (written, read, expected) in [
        ("1", "1e0", "h:4: `1e0` and the earlier `1` are read as the same value"),
        (r#""\x41""#, r#""A""#, "h:1: cannot decode a string, character, number or instant in this event"),
        (r#""\ud83d""#, "1", "cannot decode"),
        (r#""\u12""#, "1", "cannot decode"),
        (r"\nope", "1", "cannot decode"),
        ("1/0", "1", "cannot decode"),
        (r#"#inst "yesterday""#, "1", "cannot decode"),
    ] {
        let warnings = parse(&write_and_read(EDN, written, read)).warnings.concat();
        assert!(warnings.contains(expected), "{written}: {warnings}");
    }
    assert!(parse(&write_and_read(EDN, "[1 2M]", "[1 2M]")).guesses().is_empty());
}

#[test]
fn a_leading_zero_is_refused_only_if_its_meaning_matters() {
    for (one, other) in [("010", "8"), ("010", "10"), ("8", "010"), ("10", "010N"), ("010", "0010"), ("-01", "-1")] {
        let why = error(&write_and_read(EDN, one, other));
        assert!(why.starts_with("h:4: the file contains both") && why.contains("leading zero"), "{why}");
    }
    assert!(is_linearizable(&write_and_read(EDN, "010", "010")));
    assert!(!is_linearizable(&write_and_read(EDN, "010", "008")));
}

#[test]
fn collections_and_objects_are_refused_as_values_and_keys() {
    for (form, expected) in [
        ("[1 2 3]", "a collection"),
        ("(1 2 3)", "a collection"),
        ("#{1 2}", "a collection"),
        ("{:a 1, :b 2}", "a collection"),
        ("#:my{:a 1}", "a collection"),
        ("#my.Record{:a 1}", "a collection"),
        ("#object[java.lang.Object 0x1f \"x\"]", "a Java object"),
        ("#object[Thing 0x1f]", "a Java object"),
    ] {
        for value in [form.to_string(), format!("[{form} 1]")] {
            let why = error(&request(EDN, "write", &value));
            assert!(why.starts_with(&format!("h:1: `{form}` is {expected}")), "{why}");
        }
    }
    assert!(error(&request(JSON, "write", r#"{"a":1,"b":2}"#)).contains("is a collection"));
    assert!(error(&own_write_and_read(r#"{"a":1,"b":2}"#, "1")).contains("expected a string or a number"));
    assert!(error(&request(JSON, "write", r#"1,"v\u0061lue":2"#)).contains("duplicate field `value`"));
    assert!(error(&format!("#{{{}}}", request(EDN, "write", "1"))).contains("a set, which has no order"));
}

#[test]
fn the_forms_around_a_value_change_nothing() {
    let clean = request(EDN, "cas", "[1 2]");
    for text in [
        clean.replacen("[1 2]", "(1 2)", 1),
        clean.replacen("[1 2]", "^:pair [1,,#_ #my/tag 9 +2 ; two\n]", 1),
        clean.replace('{', "^{:line 1} {"),
        clean.replace('{', "#jepsen.history.Op {"),
        clean.replace('{', "#:jepsen{"),
        format!("#_ 1 #_ #my/tag [2] ^:history [{clean}]"),
    ] {
        assert_eq!(parse(&text).operations, parse(&clean).operations, "{text}");
    }
}

#[test]
fn a_key_under_another_name_draws_a_warning() {
    for name in [":db/key", "\"key\"", "key"] {
        let text = request(EDN, "write", &format!("1 {name} 7"));
        assert!(parse(&text).warnings.concat().contains("looks like a misspelling of `key`"), "{name}");
    }
}

#[test]
fn indexes_and_times_count_in_any_spelling() {
    for pattern in ["<n>N", "+<n>", "<n>.0", "0x<n>", "\"<n>\"", "#inst \"202<n>\""] {
        let timed = |field: &str, number: &str| {
            request(EDN, "write", &format!("1 :{field} {}", pattern.replace("<n>", number)))
        };
        let text = timed("time", "9") + &timed("time", "8");
        assert!(parse(&text).warnings.concat().contains("according to its `time`"), "{text}");
        if !pattern.contains("inst") {
            assert!(error(&(timed("index", "9") + &timed("index", "8"))).contains("the `index` drops from 9 to 8"));
        }
    }
}

#[test]
fn an_initial_value_may_be_spelled_as_in_the_file() {
    for (read, typed, expected) in [
        ("1N", "1N", "1"),
        ("1.0", "1.0", "1"),
        ("\"1.0\"", "1.0", "1.0"),
        ("\"a\"", "\"a\"", "a"),
        ("2", "1.0", "1.0"),
    ] {
        let text = request(EDN, "read", read);
        let mut file = parse(&text);
        file.set_initial(typed);
        assert_eq!(file.initial.as_deref(), Some(expected));
    }
    let ambiguous_keys = ["[1 \"#a\"]", "[\"1\" \"#a\"]"].map(|pair| request(EDN, "read", pair)).concat();
    let mut file = parse(&ambiguous_keys);
    file.set_initial("#a");
    assert!(matches!(file.judge(1_000), crate::check::linearizability::Judgement::Linearizable { .. }));
}

const BLANKS: &str = "\u{b}\u{c}\u{85}\u{a0}\u{1680}\u{2002}\u{2003}\u{2007}\u{2009}\u{200a}\u{2028}\u{2029}\u{202f}\
                      \u{205f}\u{3000}\u{180e}\u{200b}\u{200e}\u{200f}\u{202a}\u{2060}\u{2066}\u{feff}\u{ad}\u{200c}\
                      \u{200d}";

#[test]
fn any_blank_separates_tokens_and_is_content_in_a_string() {
    let histories = |written: &str, read: &str| {
        let mut texts = [EDN, JSON, LOG].map(|pattern| write_and_read(pattern, written, read)).to_vec();
        texts.push(own_write_and_read(written, read));
        texts
    };
    for blank in BLANKS.chars() {
        for clean in histories("1", "1") {
            let instead_of_spaces = clean.replace(' ', &blank.to_string());
            let around_spaces = clean.replace(' ', &format!("{blank} {blank}"));
            let around_lines = format!("{blank}{}", clean.replace('\n', &format!("{blank}\n{blank}")));
            for text in [instead_of_spaces, around_spaces, around_lines] {
                let file = parse(&text);
                assert_eq!(file.operations, parse(&clean).operations, "{text:?}");
                assert!(file.guesses().is_empty(), "{text:?}");
            }
        }
        if blank.is_ascii() {
            continue;
        }
        let value = format!("a{blank}b");
        for text in histories(&format!("{blank}\"{value}\""), "\"a b\"") {
            assert_eq!(parse(&text).operations[0].op, Action::Put(value.as_str().into()), "{text:?}");
            assert!(!is_linearizable(&text), "{text:?}");
        }
    }
}

#[test]
fn a_joiner_belongs_to_its_word_and_an_error_shows_it() {
    assert!(!is_linearizable(&write_and_read(LOG, ":👩\u{200d}🔬", ":👩\u{200d}🚀")));
    assert!(error("0 :inv\u{ad}oke :write 1").contains("`0 :inv<U+00AD>oke :write 1`"));
}

#[test]
fn an_empty_error_is_a_refusal_with_a_warning() {
    let failed = |result: &str| format!(r#"{{"client":1,"op":"read","call":1,"return":2,"result":{result}}}"#);
    let bare = failed(r#"{"ok":false}"#);
    assert!(parse(&bare).guesses().is_empty());
    for empty in
        r#""" | null | false | 0 | " " | "\n" | "\u00a0" | "None" | "null" | "nil" | "<nil>" | {} | []"#.split(" | ")
    {
        for pattern in [r#"{"ok":false,"error":E}"#, r#"{"ok":false},"error":E"#, r#"{"ok":false,"err":E}"#] {
            let text = failed(&pattern.replace('E', empty));
            let file = parse(&text);
            assert_eq!(file.operations, parse(&bare).operations, "{text}");
            assert!(file.remarks.concat().starts_with("h:1: `error` is empty"), "{text}");
        }
        let success = failed(&format!(r#"{{"ok":true,"value":1,"error":{empty}}}"#));
        assert!(parse(&success).guesses().is_empty(), "{success}");
    }
}

fn own_request(op: &str) -> String {
    format!(r#"{{"client":1,"op":"{op}","key":"x","from":1,"value":0,"call":1}}"#)
}

#[test]
fn other_names_of_operations_are_read() {
    for (standard, names) in [
        ("write", "set SET Set store upsert w W"),
        ("read", "r load LOAD"),
        ("get", "fetch lookup GET"),
        ("delete", "del DEL remove erase"),
        ("cas", "compare_exchange CompareAndExchange cmpxchg"),
    ] {
        let value = if standard == "cas" { "[1,2]" } else { "1" };
        for name in names.split(' ') {
            assert_eq!(parse(&own_request(name)).operations, parse(&own_request(standard)).operations, "{name}");
            assert_eq!(parse(&own_request(name)).model(), parse(&own_request(standard)).model(), "{name}");
            for pattern in [EDN, JSON, LOG] {
                let expected = parse(&request(pattern, standard, value)).operations;
                assert_eq!(parse(&request(pattern, name, value)).operations, expected, "{name}");
            }
        }
    }
}

#[test]
fn no_read_is_suggested_for_a_request_with_a_value() {
    for name in ["sett", "let", "gset", "pet", "gets", "insert", "update", "add", "getset"] {
        let why = error(&own_request(name));
        assert!(!why.contains("mean `get`") && !why.contains("mean `read`"), "{why}");
    }
    assert!(error(r#"{"client":1,"op":"gte","call":1}"#).ends_with("Did you mean `get`?"));
}

#[test]
fn the_other_names_mark_a_damaged_event_only_in_a_log_that_uses_them() {
    let others = "n1 200 ok load\n:nemesis :ok :remove nil\n";
    assert!(is_linearizable(&(request(LOG, "write", "1") + others)));
    assert!(error(&(request(LOG, "set", "1") + "1 :okay :set 2\n")).contains("corrupt"));
}
