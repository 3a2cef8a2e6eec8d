//! A time, a request or a switch is read in the forms in which the page shows it, wherever it is typed.

use raft_playground::internals::methods::*;
use raft_playground::playground::{self, settings::Settings};
use raft_playground::scenario::Scenario;

use crate::common::cli::{assert_contains, empty_folder, output_of, refusal_of, run, stderr, write_file};

fn script(line: &str) -> Result<String, String> {
    let scenario = Scenario::parse(&format!("script = '''\n{line}\n'''")).map_err(|error| error.why)?;
    Ok(scenario.script[0].to_string())
}

fn setting(name: &str, value: &str) -> Result<Settings, String> {
    let mut settings = Settings::default();
    settings.set(name, value).map_err(|error| error.to_string())?;
    Ok(settings)
}

/// The step that the Lab and a room's box make of a text.
fn step(text: &str) -> Result<String, String> {
    let cluster = playground::open(&Settings::default()).unwrap();
    cluster.parse_step(text).map(|step| step.to_string()).map_err(|why| why.0)
}

#[test]
fn a_time_is_the_same_in_a_script_a_setting_and_a_step() {
    for (typed, plain) in [
        ("1,5s", "1.5s"),
        ("1,5 s", "1.5s"),
        ("1,25 Sekunden", "1.25s"),
        ("0,250 s", "250ms"),
        ("1234,567 ms", "1.234567s"),
        ("12,3\u{a0}ms", "12.3ms"),
        ("1.2340 s", "1.234s"),
        ("1.5000ms", "1.5ms"),
        (".5s", "500ms"),
        ("250 µs", "250us"),
        ("2 seconds", "2s"),
        ("5min", "300s"),
        ("2 min", "120s"),
        ("1m", "60s"),
        ("1,5 Minutes", "90s"),
        ("1m30s", "90s"),
        ("1 min 30 s", "90s"),
        ("1:30", "90s"),
        ("0:01.5", "1.5s"),
        ("1:00:00", "3600s"),
        ("1h", "3600s"),
    ] {
        assert_eq!(script(&format!("at {typed} crash n1")), Ok(format!("at {plain} crash n1")), "{typed}");
        assert_eq!(step(&format!("until {typed}")), Ok(format!("until {plain}")), "{typed}");
        assert_eq!(setting("disk.all", typed), Ok(setting("disk.all", plain).unwrap()), "{typed}");
    }
}

#[test]
fn ranges_and_percentages_are_the_same_in_a_step_and_a_setting() {
    for (name, typed, plain) in [
        ("latency", "150–300 ms", "150ms..300ms"),
        ("latency", "150 to 300 ms", "150ms..300ms"),
        ("latency", "0,5 - 1,5 s", "500ms..1.5s"),
        ("latency", "500 ms – 1 min", "500ms..60s"),
        ("loss", "0,5 %", "0.5%"),
        ("loss", "1,250%", "1.25%"),
    ] {
        assert_eq!(step(&format!("{name} all {typed}")), Ok(format!("{name} all {plain}")), "{typed}");
        let name = format!("network.{name}");
        assert_eq!(setting(&name, typed), Ok(setting(&name, plain).unwrap()), "{typed}");
    }
}

#[test]
fn an_ambiguous_time_is_refused_with_its_cause() {
    for (typed, cause) in [
        ("1,500ms", "decimals or thousands: expected `1.5ms` or `1500ms`"),
        ("2,000s", "expected `2s` or `2000s`"),
        ("1,250 s", "its comma can separate decimals or thousands"),
        ("1.500,5ms", "has a separator for thousands"),
        ("1,500.5ms", "has a separator for thousands"),
        ("1'500ms", "has a separator for thousands"),
        ("1:75", "is not a time"),
        ("30s1m", "is not a time"),
    ] {
        assert_contains(&script(&format!("at {typed} x=1")).unwrap_err(), &[cause]);
        assert_contains(&setting("election", &format!("{typed}..9999s")).unwrap_err(), &[cause]);
        assert_contains(&refusal_of(&["check", "--time-limit", typed, "-"]), &[cause]);
    }
}

#[test]
fn flags_take_the_same_times() {
    assert_eq!(output_of(&["watch", "--for", "0,5 sec"]), output_of(&["watch", "--for", "500ms"]));
    for limit in ["5min", "1m", "1:30"] {
        output_of(&["check", "--time-limit", limit, "tests/released/57d85ec4/stored/history.jsonl"]);
    }
}

#[test]
fn a_request_is_the_same_in_a_script_and_a_step() {
    for (typed, plain) in [
        ("put c1 x=1", "put c1 x 1"),
        ("put c1 x = 1", "put c1 x 1"),
        ("Put C2 Key=V1 To S3 # why", "put c2 Key V1 to n3"),
        ("put client 2 x=1 to server 3", "put c2 x 1 to n3"),
        ("put c1 x=a=b", "put c1 x a=b"),
        ("c2 x=1", "put c2 x 1"),
        ("client 2: x=7 ✓", "put c2 x 7"),
        ("client 2 sends x=? to n1 by index", "get c2 x to n1 by index"),
        ("c2 put x 1", "put c2 x 1"),
        ("c2 delete x", "delete c2 x"),
        ("get c2 x = ?", "get c2 x"),
        ("x=1", "put c1 x 1"),
        ("x=7 ✓", "put c1 x 7"),
        ("x=?", "get c1 x"),
        ("put name=Ada", "put c1 name Ada"),
        ("put x 1", "put c1 x 1"),
        ("get x", "get c1 x"),
        ("delete x", "delete c1 x"),
        // These were valid before the page's forms were.
        ("put c1 x=1 2", "put c1 x=1 2"),
        ("get c1 x=?", "get c1 x=?"),
        ("put c1 x = #later", "put c1 x ="),
    ] {
        assert_eq!(step(typed).as_deref(), Ok(plain), "{typed}");
        assert_eq!(script(typed).as_deref(), Ok(plain), "{typed}");
        assert_eq!(script(&format!("at 1 s {typed}")), Ok(format!("at 1s {plain}")), "{typed}");
        assert_eq!(script(&format!("when leader {typed}")), Ok(format!("when leader {plain}")), "{typed}");
    }
    assert_eq!(script("expect kv n1 x=1").as_deref(), Ok("expect kv n1 x = 1"));
    let plain_log = setting("given.n1.log", "1 put x 1, 1 put y 2, 2 get x").unwrap();
    assert_eq!(setting("given.n1.log", "1 x=1, 1 put y = 2, 2 x=?"), Ok(plain_log));
}

#[test]
fn a_mistake_is_not_taken_for_a_request() {
    for (typed, cause) in [
        ("pre_vote=true", "can be a request or a setting"),
        ("at 1s num_nodes = 3", "can be a request or a setting"),
        ("get c1", "is not a request"),
        ("put c1 x", "is not a request"),
        ("put c1 x=?", "is not a request"),
        ("put c1 x=1,y=2", "one step per line"),
        ("set x 1", "To store a value, write `put c1 x 1`"),
        ("put c1 x+=1", "is not a request"),
        ("put n1 x=1", "`n1` is not a client"),
        ("put alice x=1", "`alice` is not a client"),
        ("put c7 x=1", "there is no c7"),
        ("at 1s c7 x=1", "there is no c7"),
    ] {
        assert_contains(&script(typed).unwrap_err(), &[cause]);
    }
}

#[test]
fn punctuation_in_a_key_or_a_value_gets_a_warning() {
    let file = empty_folder("punctuation_in_requests").join("x.toml");
    for (typed, warning) in [
        ("put c1 x: 1", "the `:` is treated as part of the key `x:`"),
        ("get c1 x:", "the `:` is treated as part of the key `x:`"),
        ("get c1 x?", "the `?` is treated as part of the key `x?`"),
        ("put c1 x= 1", "the `=` is treated as part of the key `x=`"),
        ("put c1 x =1", "the `=` is treated as part of the value `=1`"),
        ("put c1 x=1 y=2", "the `=` is treated as part of the key `x=1`"),
        ("put c1 x=7 ✓", "the `=` is treated as part of the key `x=7`"),
        ("get c1 x=? to leader", "the `=` is treated as part of the key `x=?`"),
        ("put c1 x=1;", "the `;` is treated as part of the value `1;`"),
    ] {
        let path = write_file(&file, &format!("length = '0s'\nscript = '{typed}'"));
        assert_contains(&stderr(&run(&["run", &path])), &[warning]);
    }
}

#[test]
fn a_second_step_in_a_line_is_named() {
    for separator in [" ", "; ", ";", ", ", ",", " and ", " then ", ", and then ", " && "] {
        for [first, second] in [["crash n1", "crash n2"], ["heal", "x=1"], ["put c1 x=1", "get c1 x; heal"]] {
            let typed = format!("{first}{separator}{second}");
            // `heal x=1` looks like one step with a wrong link.
            let is_unclear = second == "x=1" && separator == " ";
            if is_unclear {
                continue;
            }
            let expected = format!("one step per line: move `{second}` to a line of its own");
            assert_eq!(script(&format!("at 1,5s {typed}")), Err(expected), "{typed}");
            assert_eq!(step(&typed), Err(format!("one step at a time: enter `{second}` separately")), "{typed}");
        }
    }
    assert_contains(&script("crash n1; at 2s restart n1").unwrap_err(), &["move `at 2s restart n1`"]);
    assert_contains(&script("crash n1 and n2").unwrap_err(), &["`crash` takes one node: write one step per line"]);
    assert_contains(&script("crash n1 now").unwrap_err(), &["has too many words"]);
    assert_contains(&script("at 1s crash n9").unwrap_err(), &["there is no n9"]);
}

#[test]
fn a_switch_is_the_same_in_a_setting_a_script_and_a_step() {
    for (words, plain, traffic) in [("on On yes YES true", "true", "on"), ("off OFF no No False", "false", "off")] {
        for word in words.split(' ') {
            for name in ["traffic", "deletes", "overwrite", "pre_vote", "early_probe"] {
                assert_eq!(setting(name, word), Ok(setting(name, plain).unwrap()), "{name} = {word}");
            }
            for read in [script, step] {
                assert_eq!(read(&format!("set pre_vote {word}")), Ok(format!("set pre_vote {plain}")));
                assert_eq!(read(&format!("Set Pre-Vote={word} S2")), Ok(format!("set pre_vote {plain} n2")));
                assert_eq!(read(&format!("traffic {word}")), Ok(format!("traffic {traffic}")));
            }
        }
    }
}
