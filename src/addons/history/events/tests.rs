//! Each way in which Jepsen and Porcupine write a history gives the same requests, or a sentence with the place and the
//! cause.

use crate::addons::history::{HistoryFile, STEPS};
use crate::check::linearizability::Judgement;

/// Process, type, function and value of each event.
const EVENTS: &str = "0 invoke write 1
1 invoke read nil
1 ok read nil
0 ok write 1
2 invoke cas [1,2]
3 invoke write 3
3 fail write 3
2 info cas [1,2]
1 invoke read nil
4 invoke write 4
1 ok read 2";

const REQUESTS: &str = "write 1: OK; read: no value; cas 1 to 2: ?; read: \"2\"; write 4: ?";

const EDN: &str = "{:process P, :type :T, :f :F, :value V}\n";
const JSON: &str = "{\"process\":P,\"type\":\"T\",\"f\":\"F\",\"value\":V}\n";
const LOG: &str = "INFO  jepsen.util - P\t:T\t:F\tV\n";

/// Writes each event by a pattern, with its four parts in the places of P, T, F and V.
fn written(events: &str, pattern: &str) -> String {
    let event = |line: &str| {
        let parts: Vec<&str> = line.splitn(4, ' ').collect();
        let is_word = |at: usize| pattern.as_bytes().get(at).is_some_and(u8::is_ascii_alphabetic);
        let part = |(at, letter): (usize, char)| match "PTFV".find(letter) {
            Some(place) if !is_word(at + 1) && !is_word(at.wrapping_sub(1)) => parts[place].to_string(),
            _ => letter.to_string(),
        };
        let text: String = pattern.char_indices().map(part).collect();
        if pattern.contains("\"f\"") { text.replace("nil", "null") } else { text }
    };
    events.lines().map(event).collect()
}

fn parse(text: &str) -> HistoryFile<'_> {
    HistoryFile::parse("h", text, None).unwrap_or_else(|why| panic!("{why}\n{text}"))
}

fn requests(file: &HistoryFile<'_>) -> String {
    let words = |place| format!("{}: {}", file.command_text(place), file.answer_text(place).unwrap_or("?".into()));
    (0..file.operations.len()).map(words).collect::<Vec<_>>().join("; ")
}

#[test]
fn every_way_to_write_events_gives_the_same_requests() {
    let edn = |pattern: &str| ("jepsen-edn", written(EVENTS, pattern));
    let log = |pattern: &str| ("jepsen-log", written(EVENTS, pattern));
    let error = r##"{:type :x, :f "\"}\\", :via #{[a.b$c <init> nil -1]}, :n (##NaN 12N #'a/b #"a+" \} \" \é), :at #object[A 0x1f "é"]}"##;
    let nemesis = "{:process :nemesis, :type :info, :f :start, :value [:isolated {\"n1\" #{\"n2\"}}]}";
    let deep =
        format!("{{:process :clock, :type :info, :f :bump, :value {}{}}}", "[".repeat(100_000), "]".repeat(100_000));
    for (format, text) in [
        edn(EDN),
        ("jepsen-edn", format!("; a {{ comment\n[{}]", written(EVENTS, EDN))),
        ("jepsen-edn", format!("({}{deep})", written(EVENTS, EDN))),
        edn("#jepsen.history.Op{:index 7, :time 9, :type :T, :process P, :f :F, :value V}"),
        edn("{:type :T ; why }\n :f :F\n :value\n #_ 9 #_ #_ [8] 7 V :process P} #_{:process 9}\n"),
        edn(&EDN.replace('}', &format!(", :error #error {error}}}\n{nemesis}"))),
        ("jepsen-json", written(EVENTS, JSON)),
        ("jepsen-json", format!("[{}]", written(EVENTS, JSON).trim().replace('\n', ","))),
        (
            "jepsen-json",
            written(
                EVENTS,
                "{\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"kill\"}{\"process\":P,\n\"type\":\"T\",\"f\":\"F\",\"value\":V,\"error\":[{}]}",
            ),
        ),
        ("jepsen-json", written(EVENTS, JSON).replace("invoke", "INVOKE").replace("write", "Write")),
        log(LOG),
        ("jepsen-log", format!("{}Linearizable prefix was:\n{}", written(EVENTS, LOG), written(EVENTS, "P :T :F V\n"))),
        ("jepsen-edn", written(&EVENTS.replace("fail write 3", "fail write :timed-out"), EDN)),
        log("P   :T :F   V\n"),
        log("INFO [2026-01-01 10:00:00,123] jepsen worker 9 - jepsen.util P\t:T\t:F\tV\n"),
        log(
            "[main] Worker 3 starting: \"{\n2026-01-01 10:00:00,123{GMT}\tINFO\t[jepsen worker 9] jepsen.util: P\t:T\t:F\tV\n",
        ),
        log(&format!("{LOG}INFO  jepsen.util - :nemesis\t:info\t:start\t\"Cut off {{:n1 #{{:n2}}}}\"\n")),
    ] {
        let file = parse(&text);
        assert_eq!(
            (serde_json::json!(file.format).as_str().unwrap(), file.model(), &*requests(&file), file.failed),
            (format, "register", REQUESTS, 1),
            "{text}"
        );
        assert!(matches!(file.judge(STEPS), Judgement::Linearizable { .. }) && file.guesses().is_empty(), "{text}");
        let wrong = text.replace("[1,2]", "[1,5]");
        assert!(matches!(parse(&wrong).judge(STEPS), Judgement::NotLinearizable(_)), "{wrong}");
    }
}

#[test]
fn keys_come_from_tuples_or_from_their_own_field() {
    for pattern in [EDN, JSON, LOG] {
        let text = written(EVENTS, &pattern.replace('V', "[7,V]"));
        assert_eq!(
            requests(&parse(&text)),
            "write 7 1: OK; read 7: no value; cas 7 1 to 2: ?; read 7: \"2\"; write 7 4: ?"
        );
    }
    let events =
        "0 invoke get nil\n0 ok get \"\"\n0 invoke append \"x 0\"\n0 ok append \"x 0\"\n0 invoke put \"\\u00e9\"";
    let text = written(events, "{:process P, :type :T, :f :F, :key \"a\", :value V}\n");
    let file = parse(&text);
    assert_eq!(
        (serde_json::json!(file.format).as_str().unwrap(), file.model(), &*requests(&file)),
        ("porcupine", "kv", "get a: \"\"; append a \"x 0\": OK; put a é: ?")
    );
    assert!(matches!(file.judge(STEPS), Judgement::Linearizable { .. }));
}

#[test]
fn a_failed_cas_is_a_mismatch_only_in_a_log_that_gives_reasons_for_other_failures() {
    let events = "0 invoke write 1\n0 ok write 1\n0 invoke cas [1 2]\n0 fail cas [1 2]";
    for (pattern, more, is_mismatch) in [
        (LOG, "", true),
        (LOG, "\n1 invoke read nil\n1 fail read :timed-out", true),
        (LOG, "\n1 invoke write 3\n1 fail write 3\tno leader", true),
        (LOG, "\t:no-leader", false),
        (LOG, "\n1 invoke read nil\n1 fail read nil", false),
        (LOG, "\n1 invoke write 3\n1 fail write 3", false),
        (EDN, "", false),
    ] {
        let text = written(&format!("{events}{more}"), pattern);
        let file = parse(&text);
        let notes = match file.judge(STEPS) {
            Judgement::NotLinearizable(refutation) => Some(file.refusal(&refutation, STEPS).notes.concat()),
            _ => None,
        };
        assert_eq!(notes.map(|notes| notes.contains("as Porcupine does")), is_mismatch.then_some(true), "{text}");
    }
}

#[test]
fn a_read_of_nil_reveals_a_lost_write() {
    let text = written("0 invoke write 1\n0 ok write 1\n1 invoke read nil\n1 ok read nil", EDN);
    let file = parse(&text);
    let Judgement::NotLinearizable(refutation) = file.judge(STEPS) else { panic!("the write is lost") };
    assert!(file.refusal(&refutation, STEPS).notes.concat().contains("Knossos accepts it"));
}

#[test]
fn requests_have_the_lines_of_both_events() {
    for (pattern, expected) in [
        (EDN, ["lines 1 and 4: process 0 write 1: OK", "line 5: process 2 cas 1 to 2, never answered"]),
        (&format!("\n{}", JSON.replace(",\"f", ",\n\"f")), ["lines 2 and 11: ", "line 14: "]),
        (&format!("; \"\n{}", EDN.replace('}', " :e \"\n\"}")), ["lines 2 and 11: ", "line 14: "]),
        (&format!("other\n{LOG}"), ["lines 2 and 8: ", "line 10: "]),
        (EDN.trim(), ["line 1, events 1 and 4: ", "line 1, event 5: "]),
    ] {
        let text = written(EVENTS, pattern);
        let shown = [0, 2].map(|place| parse(&text).request_text(place));
        assert!(shown[0].starts_with(expected[0]) && shown[1].starts_with(expected[1]), "{shown:?}");
    }
}

#[test]
fn a_verdict_that_would_say_little_is_withheld() {
    for (events, expected) in [
        ("0 invoke write 1\n0 fail write 1", "h: no request succeeded"),
        (":nemesis info start nil", "h: no request got a response"),
        ("0 invoke write 1\n0 invoke write 2\n0 ok write 2", "h:2: this process starts a new request"),
        ("0 invoke append \"a\"\n0 ok append \"old\"", "h:2: the key or value in this completion differs"),
        ("0 invoke write 1 :kye 7", "h:1: ignoring a field that looks like a misspelling of `key`"),
        ("0 invoke write 1\n0 info write 2", "h:2: the key or value in this completion differs"),
        (
            "0 invoke write 1 :time 7\n0 ok write 1 :time 8\n1 invoke write 2 :time 3\n1 ok write 2 :time 4",
            "h:4: according to its `time`, this request ended before an earlier one began",
        ),
    ] {
        let text = written(events, EDN);
        let file = parse(&text);
        assert!(file.warnings.concat().contains(expected), "{:?}", file.warnings);
        assert!(matches!(file.judge(STEPS), Judgement::Undecided { .. }));
    }
}

#[test]
fn a_number_is_not_the_text_with_its_digits() {
    for pattern in [EDN, JSON, LOG] {
        for (put, read, is_linearizable) in [("1", "\"1\"", false), ("\"1\"", "1", false), ("\"1\"", "\"1\"", true)] {
            let text = written(
                &format!("0 invoke write {put}\n0 ok write {put}\n1 invoke read nil\n1 ok read {read}"),
                pattern,
            );
            assert_eq!(matches!(parse(&text).judge(STEPS), Judgement::Linearizable { .. }), is_linearizable, "{text}");
        }
    }
}

#[test]
fn the_summary_counts_what_is_skipped() {
    let log = written(&format!("{EVENTS}\n:nemesis info start nil\n:nemesis info stop nil\n8 info read nil"), LOG);
    let text = format!("starting\n\n{log}");
    let skipped =
        "; 1 more failed; skipped: 2 events of the nemesis, 1 other event of no request and 1 other line of the log";
    for text in [text.replace("[1,2]", "[1,5]"), text] {
        let file = parse(&text);
        let verdict = file.verdict_text(&file.judge(STEPS), STEPS);
        assert!(verdict.contains(" 5 requests") && verdict.ends_with(skipped), "{verdict}");
    }
}

#[test]
fn a_read_of_a_failed_write_names_that_write_and_no_initial_value() {
    let text = written("0 invoke write 4\n0 fail write 4\n1 invoke read nil\n1 ok read 4", EDN);
    let file = parse(&text);
    let Judgement::NotLinearizable(refutation) = file.judge(STEPS) else { panic!("the write has failed") };
    let refusal = file.refusal(&refutation, STEPS);
    assert!(refusal.notes.concat().contains("The request in line 1 writes 4, but has failed."), "{:?}", refusal.notes);
    assert!(refusal.fitting_initial.is_none());
}

#[test]
fn a_request_in_another_format_within_a_log_draws_a_warning() {
    let text = written(EVENTS, LOG) + &written("1 invoke read nil", EDN);
    assert!(
        parse(&text)
            .warnings
            .concat()
            .contains("h:12: skipping this line, which looks like a request in another format")
    );
}

#[test]
fn a_last_line_that_may_be_cut_off_draws_a_warning() {
    for (last, warns) in
        [("1 ok read 2", true), ("1 ok read nil", false), ("1 ok read \"2\"", false), ("1 fail read nil", true)]
    {
        let text = written(&format!("1 invoke read nil\n{last}"), LOG);
        let is_warned =
            |text: &str| parse(text).warnings.concat().contains("h:2: the last line does not end with a newline");
        assert_eq!((is_warned(text.trim_end()), is_warned(&text)), (warns, false), "{last}");
    }
}

#[test]
fn a_wrong_cas_value_gets_the_form_that_its_file_needs() {
    for pattern in [EDN, JSON, LOG] {
        for (events, expected) in [
            ("0 invoke write [7,1]\n1 invoke cas [7,1,2]", "expected [key [from to]], because the first"),
            ("0 invoke write [7,1]\n1 invoke cas [1,2]", "expected [key [from to]], because the first"),
            ("0 invoke write [7,1]\n1 invoke cas [7,[1,2,3]]", "expected [key [from to]], because the first"),
            ("0 invoke cas [7,1,2]", "expected [from to], or [key [from to]] if all requests have a key"),
            ("0 invoke read nil\n1 invoke cas [7,1,2]", "expected [from to], or [key [from to]] if all requests"),
            ("0 invoke write 1\n1 invoke cas [7,[1,2]]", "expected [from to], because the first"),
        ] {
            let text = written(events, pattern);
            let why = HistoryFile::parse("h", &text, None).err().unwrap_or_else(|| panic!("accepted: {text}")).0;
            assert!(why.contains(expected), "{why}\n{text}");
        }
    }
}

#[test]
fn what_is_not_understood_is_refused_with_its_place_and_cause() {
    let changed = |from: &str, to: &str| written(EVENTS, EDN).replacen(from, to, 1);
    for (text, expected) in [
        (written("0 invoke txn [[:r 1 nil]]", EDN), "h:1: unsupported operation `:txn`"),
        (written("0 invoke add 1", JSON), "h:1: unsupported operation `\"add\"`"),
        (written("0 invoke acquire nil", LOG), "h:1: unsupported operation `:acquire`"),
        (changed(":value 2", ":value #{1 2 3}"), "h:11: `#{1 2 3}` is a collection"),
        (changed(":value 3", ":value [7 3]"), "h:6: invalid value `[7 3]`: expected a value without a key"),
        (changed(":value 1", ":value [7 1]"), "h:2: invalid value `nil`: expected [key value] or [key nil]"),
        (written("0 invoke read [7,nil]\n1 invoke write 1", EDN), "h:2: invalid value `1`: expected [key value], "),
        (written("0 invoke read [7,nil]\n1 invoke delete 7", EDN), "h:2: invalid value `7`: expected [key nil]"),
        (
            written("0 invoke read [1 nil]\n0 ok read [2 5]", EDN),
            "h:2: this read completes with the key 2, but was invoked with the key 1",
        ),
        (changed(":value 3", ":key 7 :value 3"), "h:6: only some requests have a key"),
        (changed("[1,2]", "2"), "h:5: invalid cas value `2`: expected [from to]"),
        (changed(":value 3", ":val 3"), "h:6: missing value for this write"),
        (changed(":process 2", ":proces 2"), "h:5: missing `process` in this event"),
        (changed(":fail", ":failed"), "h:7: unknown event type `failed`"),
        (changed(":process 0", ":process 9"), "h:4: process 0 completes a `:write` that it never invoked"),
        (changed(":ok, :f :read", ":ok, :f :write"), "h:3: process 1 completes a `:write`"),
        (changed(":value 3", ":value 3 :value 4"), "h:6: duplicate key `:value`"),
        (changed("3}", "3"), "h:6: this event is truncated"),
        (changed(":value 3", ":value"), "h:6: this event is truncated, or one of its keys has no value"),
        (changed("2}", "\"2"), "h:11: this event is truncated"),
        (changed("3}", "3} Done"), "h:6: invalid event `Done`"),
        (changed("{", "[{"), "h:11: unexpected end of file in the list"),
        (written(EVENTS, JSON).replacen("3}", "3", 1), "h:6: this request is truncated"),
        (written(EVENTS, LOG).replace("read\t2\n", "read"), "h:11: this line is truncated"),
        (written(EVENTS, LOG).replace("\t:read\t2\n", ""), "h:11: this line is truncated"),
        (written(EVENTS, LOG).replace("k\t:read\t2\n", ""), "h:11: `1\t:o` looks like a corrupt or truncated event"),
        (
            written(EVENTS, LOG).replace(":fail", ":failed"),
            "h:7: `3\t:failed\t:write\t3` looks like a corrupt or truncated event",
        ),
        (written(EVENTS, LOG).replace("3\t:fail\t:write", "3,fail,write"), "h:7: `INFO  jepsen.util - 3,fail,write"),
        (written(EVENTS, LOG).replacen('\n', " ", 1), "h:1: this line contains two events"),
        (written(":nemesis info start nil", LOG), "h: no client requests found in this log"),
        ("INFO  jepsen.core - Worker 0 starting".into(), "h: no client requests found in this log"),
        // A process with a name is no nemesis.
        (written("\"a\" invoke incr 1", EDN), "h:1: unsupported operation `:incr`"),
        (written("\"a\" invoke pop null", JSON), "h:1: unsupported operation `\"pop\"`"),
        (written("alice invoke incr 1", LOG), "h:1: unsupported operation `:incr`"),
        (changed(":value 2", ":answer 2"), "h:11: missing `value` in the completion of this read"),
        (
            written(EVENTS, JSON).replace("\"value\":2", "\"out\":2"),
            "h:11: missing `value` in the completion of this read",
        ),
        (
            written("0 invoke write 1\n0 ok write 5", EDN),
            "h:2: this completion contains `5`, which does not match its invocation",
        ),
        (written("0 invoke cas [7,[1,2]]\n0 ok cas [8,[1,2]]", LOG), "h:2: this completion contains `[8,[1,2]]`"),
        (
            written("3 invoke read nil\n2 invoke read nil", &EDN.replace('}', " :index P}")),
            "h:2: the `index` drops from 3 to 2",
        ),
        (
            r#"[{"ClientId":0,"Input":{},"Call":1,"Output":{},"Return":2}]"#.into(),
            "h is a list of Porcupine operations",
        ),
        ("<!doctype html>\nconst data = {\"PartialLinearizations\":[]}".into(), "h is a Porcupine visualization"),
    ] {
        let why = HistoryFile::parse("h", &text, None).err().unwrap_or_else(|| panic!("accepted: {text}")).0;
        assert!(why.contains(expected), "{why}\n{text}");
    }
}

#[test]
fn no_beginning_or_end_of_a_file_causes_a_panic() {
    for pattern in [EDN, JSON, LOG, "#a{:process \"é\", :type :T, :f :F, :value #_ \\é V :e #{\"\\\"\"}}\u{a0};é\n"]
    {
        let text = written(EVENTS, pattern);
        for (at, _) in text.char_indices() {
            for part in [&text[..at], &text[at..]] {
                if let Ok(file) = HistoryFile::parse("h", part, None) {
                    assert!(requests(&file).len() <= REQUESTS.len(), "{part}");
                }
            }
        }
    }
}

#[test]
fn a_refusal_says_if_its_conflict_may_be_too_large_and_if_requests_are_left_out() {
    let text = written(&format!("{EVENTS}\n1 invoke read nil\n1 ok read 3"), EDN);
    let file = parse(&text);
    let Judgement::NotLinearizable(refutation) = file.judge(STEPS) else { panic!("the write of 3 has failed") };
    for (steps, is_minimal) in [(STEPS, true), (0, false)] {
        let refusal = file.refusal(&refutation, steps);
        let notes = refusal.notes.concat();
        assert_eq!((refusal.conflict.is_minimal, notes.contains("ran out of steps")), (is_minimal, !is_minimal));
        assert!(notes.contains("Requests that failed"), "{notes}");
    }
}
