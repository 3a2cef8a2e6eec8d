//! Input that is valid, but may be a typing mistake, gets a warning. Its unambiguous spelling gets none.

use std::path::Path;

use crate::common::cli::{
    assert_contains, empty_folder, json_lines, output_of, path_text, run, run_with_status, stderr, stdout, write_file,
};

/// The warnings about a file. `replay` reads it, but plays nothing without a hash, so its times can be long.
fn warnings_of(file: &Path) -> String {
    let said = stderr(&run(&["replay", &path_text(file)]));
    said.lines().filter(|line| line.contains("warning: ")).collect::<Vec<_>>().join("\n")
}

fn warnings(folder: &Path, text: &str) -> String {
    let file = folder.join("x.toml");
    write_file(&file, text);
    warnings_of(&file)
}

fn script(lines: &str) -> String {
    format!("script = '''\n{lines}\n'''")
}

fn assert_is_clean(folder: &Path, text: &str) {
    let said = stderr(&run(&["replay", &write_file(&folder.join("x.toml"), text)]));
    assert!(said.contains("missing hash") && !said.contains("warning: "), "{text}\n{said}");
}

#[test]
fn a_doubtful_setting_gets_a_warning_with_spellings_that_get_none() {
    let folder = empty_folder("doubtful_settings");
    for (name, typed, spellings) in [
        ("election", "150-300m", ["150ms..300ms", "150min..300min"]),
        ("election", "150ms..300M", ["150ms..300ms", "150ms..300min"]),
        ("heartbeat", "50 m", ["50ms", "50min"]),
        ("length", "2m", ["2ms", "2min"]),
        ("network.latency", "10,20ms", ["10ms..20ms", "10.2ms"]),
        ("network.latency", "10.20ms", ["10ms..20ms", "10.2ms"]),
        ("network.latency", "10:20", ["10ms..20ms", "620s"]),
        ("Disk.S1", "0,5 ms", ["0ms..5ms", "500us"]),
        ("election", "1,2s", ["1s..2s", "1.2s"]),
        ("length", "1s,500ms", ["1s500ms", "1.0005s"]),
    ] {
        let said = warnings(&folder, &format!("{name} = '{typed}'"));
        for spelling in spellings {
            assert_contains(&said, &["x.toml:1:", &format!("`{spelling}`")]);
            assert_is_clean(&folder, &format!("{name} = '{spelling}'"));
        }
    }
    assert_contains(&warnings(&folder, "given.n1.log = '1 x+=1'"), &["`put x+ 1`"]);
    assert_contains(&warnings(&folder, "given.n1.log = '1 term=2'"), &["`put term 2`"]);
    assert_is_clean(&folder, "given.n1.log = '1 put x+ 1, 1 put term 2, 1 x=5m'");
}

#[test]
fn a_doubtful_line_gets_a_warning_and_its_plain_form_gets_none() {
    let folder = empty_folder("doubtful_lines");
    for (typed, advice, plain) in [
        ("at 500m crash n1", "`500ms`", "at 500min crash n1"),
        ("when waits c1 5 m", "`5ms`", "when waits c1 5 min"),
        ("Set Election=150-300m", "`150ms..300ms`", "set election 150-300min"),
        ("set election 50,90ms n1", "`50ms..90ms`", "set election 50.9ms n1"),
        ("at 1,5s disk leader 10,20ms", "`10ms..20ms`", "at 1,5s disk leader 10.2ms"),
        ("t = 2s", "`at 2s`", "put c1 t 2s"),
        ("T1=500 # later", "`put c1 T1 500`", "put c1 T1 500"),
        ("N = 3", "`num_nodes = 3`", "put c1 N 3"),
        ("at 1s p = 5%", "`put c1 p 5%`", "at 1s put c1 p 5%"),
        ("L = S2", "`put c1 L S2`", "put c1 L S2"),
        ("x=>1", "`put c1 x >1`", "put c1 x >1"),
        ("when kv n1 x = 1 y = 2", "one condition", "when kv n1 x = 1 put c1 y 2"),
        ("delete n1--n2", "`cut n1--n2`", "delete c1 n1--n2"),
        ("Delete S1→S2", "`cut n1->n2`", "delete c1 S1→S2"),
        ("delete n1-n2", "`cut n1--n2`", "delete c1 n1-n2"),
        ("delete n1->n2#3", "`drop n1->n2#3`", "delete c1 n1->n2#3"),
        ("delete partition", "`delete c1 partition`", "delete c1 partition"),
        ("put pre_vote true", "`put c1 pre_vote true`", "put c1 pre_vote true"),
        ("put c2x 1", "`put c1 c2x 1`", "put c1 c2x 1"),
        ("get x,y", "one key", "get c1 x,y"),
        ("expect not kv n1 x>=1", "the key `x>`", "expect not kv n1 x> = 1"),
        ("when kv leader x=<1", "the value `<1`", "when kv leader x = <1"),
        ("expect not kv n1 x==1", "only `=` and `!=`", "expect not kv n1 x = 1"),
        ("expect not kv n1 x=1,y=2", "the value `1,y=2`", "expect not kv n1 x = 1,y=2"),
        ("expect no kv n1 x>1", "the key `x>1`", "expect no kv n1 x"),
        ("expect answer c1 != OK and leader", "one condition per line", "expect answer c1 != OK"),
    ] {
        assert_contains(&warnings(&folder, &script(&format!("# First\n{typed}"))), &["x.toml:3:", advice]);
        assert_is_clean(&folder, &script(plain));
    }
}

#[test]
fn a_form_with_one_plausible_meaning_gets_no_warning() {
    let lines = "x=1\ny = -2\nt=?\nc2 t=2s\nput n=3\nput size=5m\nput c1 a 5m\nget name\ndelete x\nwhen leader x=7 ✓\n\
                 expect kv n1 a=5m\nexpect kv n1 x!=1\nsay \"a=5m = b\"\nat 1,5s heal # 5m\nat 1m30s\nat 1:40\n\
                 at 2m 5s\nlatency all 0,5-1,5ms\nlatency all 10.25ms\nloss all 0,5%\nset heartbeat 10,5ms";
    assert_is_clean(&empty_folder("plain_forms"), &script(lines));
}

#[test]
fn a_negation_that_cannot_fail_gets_a_warning_and_its_correction_gets_none() {
    let folder = empty_folder("vacuous_negations");
    let after_requests = |line: &str| script(&format!("x=1\nput name=Alice\nget y\n{line}"));
    for (typed, advice, corrected) in [
        ("expect fact n1 requets held != 0", "`requests held`?", "expect fact n1 requests held != 0"),
        ("when no fact leader commitindex > 2", "`commitIndex`?", "when no fact leader commitIndex > 2"),
        ("expect fact n1 lease != true", "`held` or `none`", "expect fact n1 lease != \"held\" # yet"),
        ("expect fact n1 votedFor != S2", "`n1`", "expect fact n1 votedFor != nobody"),
        ("expect not fact n1 last entry > 3", "`3 (term 2)`", "expect fact n1 last entry != 10 (term 1)"),
        ("expect answer c1 != key not found", "`key not found: KEY`", "expect answer c1 != key not found: y"),
        ("expect answer c1 != key not found: y.", "`y`", "expect answer c1 != key already exists: x"),
        ("expect answer c1 != OK.", "`OK`", "expect answer c1 != ok"),
        ("expect answer c1 != NOT_FOUND", "`key not found: KEY`", "expect answer c1 != session expired"),
        ("expect answer c1 != alice", "`Alice`", "expect answer c1 != Alice"),
        ("expect answer c2 != OK", "c2 sends no request", "traffic on\nexpect answer c2 != OK"),
        ("expect state n1 n2 != replicating", "`replicate`", "expect state leader follower != replicate"),
        ("expect not match n1 n1 > 0", "itself", "expect not match leader n2 > 0"),
        ("expect term n1 != two", "never `two`", "expect term n1 != 20"),
        ("expect log n1 != 1 1.", "never `1.`", "expect log n1 != 1 1"),
        ("expect no kv n1 nmae", "`name`", "expect no kv n1 name"),
        ("expect no kv n1 zebra", "the key `zebra`", "expect no kv n1 x"),
        ("expect no kv n1 x:1", "`x`", "expect kv n1 x != 1"),
        ("expect kv n1 z != 1", "the key `z`", "expect kv n1 x != Alice"),
        ("expect kv n1 a != 2", "the key `a`", "traffic on\nexpect kv n1 a != val_2"),
        ("expect kv n1 x != 2", "the value `2`", "x=2\nexpect kv n1 x != 2"),
        ("expect kv n1 x != 1.", "`1`", "expect kv n1 x != 1"),
        ("expect kv n1 x != none", "`no kv NODE KEY`", "expect not no kv n1 x"),
        ("expect refused set pre_vot true", "`pre_vote`?", "expect refused set pre_vot true because unknown-option"),
    ] {
        assert_contains(&warnings(&folder, &after_requests(typed)), &["x.toml:5:", advice]);
        assert_is_clean(&folder, &after_requests(corrected));
    }
    let in_paxos = |line: &str| format!("protocol = 'multi_paxos'\n{}", script(line));
    assert_contains(&warnings(&folder, &in_paxos("expect term n1 != 1")), &["`2.1`"]);
    assert_is_clean(&folder, &in_paxos("expect term n1 != 1.1\nexpect not term n1 > 1"));
}

#[test]
fn a_run_with_an_expectation_that_cannot_fail_plays_but_does_not_pass() {
    let file = empty_folder("vacuous_run").join("x.toml");
    for (line, status) in [
        ("expect not kv n1 colour = blue", 2),
        ("when no kv n1 colour", 2),
        ("expect not kv n1 color = blue", 0),
        ("expect not kv n1 colour = blue\nexpect leader", 1),
    ] {
        // Other warnings hide the one about this line, and a saved run gets none.
        let lines = format!("{}put c1 color blue\n{line}", "t = 2s\n".repeat(6));
        let text = format!("format = 1\nopens_at = '0ms#0'\n{}", script(&lines));
        let output = run_with_status(status, &["run", &write_file(&file, &text), "--json"]);
        let failure = json_lines(&stdout(&output)).pop().expect("a summary")["failure"].to_string();
        assert_eq!(failure == "null", status == 0, "{line}");
        assert_eq!(failure.contains("x.toml:11 cannot fail") && failure.contains("`color`"), status == 2, "{failure}");
    }
}

#[test]
fn a_key_that_gets_a_warning_is_not_suggested_for_another() {
    let printed = warnings(&empty_folder("swapped_keys"), &script("put c1 b: 2\nget b\nexpect no kv n1 b"));
    assert!(printed.contains("write `b`") && !printed.contains("meant `b:`"), "{printed}");
}

#[test]
fn the_warnings_know_every_fact_that_a_node_shows() {
    let folder = empty_folder("known_facts");
    for (protocol, source) in [
        ("raft", include_str!("../../src/raft/show/view.rs")),
        ("multi_paxos", include_str!("../../src/protocols/multi_paxos/view.rs")),
        ("single_server", include_str!("../../src/protocols/single_server.rs")),
    ] {
        let names: Vec<&str> = source.split("Fact::new(\"").skip(1).filter_map(|rest| rest.split('"').next()).collect();
        assert!(!names.is_empty(), "{protocol}");
        for name in names {
            let text = format!("protocol = '{protocol}'\nscript = 'expect fact n1 {name} != 1'");
            assert!(!warnings(&folder, &text).contains("has no fact"), "{text}");
        }
    }
}

#[test]
fn the_other_requests_tell_whether_a_key_is_a_slip() {
    let folder = empty_folder("keys_in_context");
    for read in ["get x.", "get c1 x!", "get c2 x… to leader", "delete x.", "expect no kv n1 x."] {
        assert_contains(&warnings(&folder, &script(&format!("x=1\n{read}"))), &["x.toml:3:", "meant `x`"]);
    }
    assert_contains(&warnings(&folder, &script("f = 1\nx=1")), &["scripts have no variables"]);
    let alphabet: Vec<String> = ('a'..='z').map(|key| format!("{key}=6")).collect();
    for lines in [
        &alphabet.join("\n"),
        "n=3\nget n",
        "put c1 Inc. 1\nget Inc.",
        "put status=ok\nput role admin\nput protocol=http",
        "put state=1\nget state\ndelete state",
        "latency all 2.50ms\nlatency all 10.50ms\ndisk all 3.20ms",
    ] {
        assert_is_clean(&folder, &script(lines));
    }
}

#[test]
fn a_saved_run_gets_warnings_only_for_what_was_edited() {
    let folder = empty_folder("edited_run");
    let typed = format!("reads = 'lease'\n{}", script("t = 2s\nset election 150-300m\nput c2 a: 1\nat 1.234ms heal"));
    let saved = output_of(&["run", &write_file(&folder.join("typed.toml"), &typed), "--save", "-"]);
    assert_eq!(warnings(&folder, &saved), "");
    assert_contains(&warnings(&folder, &saved.replace("heal", "delete n1--n2")), &["`cut n1--n2`"]);
}

#[test]
fn omitted_warnings_are_mentioned() {
    let said = warnings(&empty_folder("many_guesses"), &script(&"t = 2s\n".repeat(9)));
    assert_eq!(said.lines().count(), 5);
    assert_contains(&said, &["more warnings"]);
}

#[test]
fn flags_get_the_same_warnings() {
    for (arguments, advice) in [
        (&["watch", "--for", "0.001m"][..], "--for 0.001m: `m` means minutes"),
        (&["run", "election", "--for", "0.001m"], "`m` means minutes"),
        (&["why", "election", "elections", "--at", "0.001m"], "`m` means minutes"),
        (&["swarm", "--seeds", "1..2", "--for", "0.001m"], "`m` means minutes"),
        (&["watch", "--set", "network.latency=10,20ms"], "`10ms..20ms`"),
        (&["watch", "--set", "reads=lease"], "`withhold_votes = true`"),
        (&["watch", "5ms delete n1--n2"], "`cut n1--n2`"),
        (&["explore", "--depth", "0", "--may", "delete n1--n2"], "`cut n1--n2`"),
        (&["explore", "election", "--depth", "0", "--set", "session_timeout=5m"], "`5ms`"),
    ] {
        let said = stderr(&run(arguments));
        assert_contains(&said, &[advice]);
        assert_eq!(said.matches("warning: ").count(), 1, "{said}");
    }
}

#[test]
fn an_unused_lease_is_reported_and_leaves_linearizability_checked() {
    let folder = empty_folder("unused_lease");
    let read = script("timeout n1\nat 300ms get c1 a to n1\nat 1s");
    let unused = format!("reads = 'lease'\n{read}");
    for text in [&unused, &script("set reads lease"), &script("get c1 a to leader by lease")] {
        assert_contains(&warnings(&folder, text), &["no lease is used"]);
    }
    assert_is_clean(&folder, &format!("preset = 'practice'\n{unused}"));
    assert_is_clean(&folder, &script("set reads lease\nset withhold_votes on\nget c1 a by lease"));

    let file = write_file(&folder.join("x.toml"), &unused);
    assert!(!output_of(&["run", &file]).contains("not checked"));
    assert_contains(&output_of(&["why", &file, "client c1"]), &["`withhold_votes = true`"]);
    let file = write_file(&folder.join("x.toml"), &format!("withhold_votes = true\n{unused}"));
    assert_contains(&output_of(&["run", &file]), &["Linearizability is not checked"]);
}
