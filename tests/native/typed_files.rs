//! Scenario files as people type and save them. `www/test/typed-files.test.js` gives the same files to the page.
//!
//! Each row of `typed-files.json` changes the clean file: `replace` has pairs of texts, `repeat` stands for `@`, and
//! `text` replaces everything. The result is that of the clean file, unless the row `differs`, `fails`, or has an `error`.
//! A row that is `inconclusive` plays like the clean file, but does not pass.

use raft_playground::internals::playground::card;
use raft_playground::internals::scenario::Line;
use raft_playground::playground::{self, settings::Settings};
use raft_playground::scenario::Scenario;
use serde_json::Value;

use crate::common::cli::{
    assert_contains, empty_folder, output_of, path_text, program, refusal_of, run, stderr, stdout,
};

fn bytes_of(clean: &str, row: &Value) -> Vec<u8> {
    let mut text = row["text"].as_str().unwrap_or(clean).to_string();
    for pair in row["replace"].as_array().map_or(&[][..], Vec::as_slice).chunks(2) {
        text = text.replace(pair[0].as_str().unwrap(), pair[1].as_str().unwrap());
    }
    if let (Some(part), Some(count)) = (row["repeat"][0].as_str(), row["repeat"][1].as_u64()) {
        text = text.replace('@', &part.repeat(count.try_into().unwrap()));
    }
    match row["encoding"].as_str() {
        Some("utf-16le") => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        Some("utf-16be") => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        Some(_) => text.chars().map(|c| u8::try_from(c).unwrap()).collect(),
        None => text.into(),
    }
}

#[test]
fn a_file_gives_the_result_of_the_clean_one_or_a_message_with_its_line() {
    let table: Value = serde_json::from_str(include_str!("typed-files.json")).unwrap();
    let lines: Vec<&str> = table["clean"].as_array().unwrap().iter().filter_map(Value::as_str).collect();
    let file = empty_folder("typed_files").join("x.toml");
    let run_row = |row: &Value| {
        std::fs::write(&file, bytes_of(&lines.join("\n"), row)).unwrap();
        run(&["run", &path_text(&file)])
    };
    let clean = run_row(&Value::Null);
    assert!(clean.status.success(), "{}", stderr(&clean));
    for row in table["files"].as_array().unwrap() {
        let output = run_row(row);
        let said = stderr(&output);
        let plays = !row["error"].is_string() && row["fails"] != true;
        let status = if row["error"].is_string() || row["inconclusive"] == true { 2 } else { i32::from(!plays) };
        assert_eq!(output.status.code(), Some(status), "{row}\n{said}");
        let message = ["error", "warning", "notice"].iter().find_map(|kind| row[kind].as_str());
        assert!(message.map_or(said.is_empty(), |message| said.contains(message)), "{row}\n{said}");
        assert!(row["line"].as_u64().is_none_or(|line| said.contains(&format!("x.toml:{line}:"))), "{row}\n{said}");
        assert_eq!(said.contains("warning"), row["warning"].is_string(), "{row}\n{said}");
        assert!(said.len() < 2_000, "{row}");
        assert_eq!(stdout(&output) == stdout(&clean), plays && row["differs"] != true, "{row}");
    }
}

#[test]
fn respelling_leaves_keys_values_and_sentences_alone() {
    let card = card("raft").unwrap();
    for (typed, clean) in [
        ("Put C1 S1 #1 To S2 # why", "put c1 S1 #1 to n2"),
        ("Put c1 tag #1", "put c1 tag #1"),
        ("put c1 5 ms # why", "put c1 5 ms"),
        ("put c1 a x-- To n1", "put c1 a x-- to n1"),
        ("When same kv Get c1 Put By Lease", "when same kv get c1 Put by lease"),
        ("When no kv S1 A Crash Leader", "when no kv n1 A crash leader"),
        ("Say Intro “S1 is #1, 5 ms.” # why", "say Intro \"S1 is #1, 5 ms.\""),
        ("Ask “Is y = 2?” Committed 2", "ask \"Is y = 2?\" committed 2"),
        ("Goal “Read “A”.” answer C1 = “A”", "goal \"Read “A”.\" answer c1 = \"A\""),
        ("expect answer c1 = \"Key not found: #A\" # why", "expect answer c1 = \"Key not found: #A\" # why"),
        ("expect answer c1 = Key not found: #A # why", "expect answer c1 = key not found: #A"),
        ("expect answer c1 = Session expired # why", "expect answer c1 = session expired"),
        ("expect answer c1 = \"OK\"", "expect answer c1 = \"OK\""),
        ("Set priority S1=2 S3=1 S2", "set priority n1=2 n3=1 n2"),
        ("Delay S1 -> S2 appendentries 20 µs", "delay n1->n2 AppendEntries 20us"),
        ("At 250 ms#312 Drop S1->S3#17.2", "at 250ms#312 drop n1->n3#17.2"),
        ("drift S3 − 5 %", "drift n3 -5%"),
    ] {
        assert_eq!(Line::parse(typed, &card).map(|line| line.unwrap().to_string()).as_deref(), Ok(clean));
    }
}

#[test]
fn lists_are_read_where_a_text_is_a_list() {
    let lists = "script = ['crash n1', 'heal']\nbug = ['Forget-Vote', 'local_read']\n[given.S1]\nlog = [1, 2]";
    let texts = "script = '''crash n1\nheal'''\nbug = 'forget_vote local_read'\n[given.n1]\nlog = '1 2'";
    assert_eq!(Scenario::parse(lists).unwrap(), Scenario::parse(texts).unwrap());
}

#[test]
fn a_given_state_can_have_the_names_of_the_paper() {
    let paper =
        "[given.S1]\nlog = '1 2'\ncurrentTerm = 3\nvoted_for = 'S1'\nCommitIndex = 1\n[given.S2]\nvotedFor = null";
    let own = "[given.n1]\nlog = '1 2'\nterm = 3\nvote = 'n1'\ncommit = 1\n[given.n2]\nlog = ''";
    assert_eq!(Scenario::parse(paper).unwrap(), Scenario::parse(own).unwrap());
}

#[test]
fn a_title_that_looks_like_a_number_stays_as_it_was_typed() {
    for typed in ["15.440", "1_000", "0x1F", "+49", "007", "1e3", "2031-04-05 09:30:00"] {
        let Scenario { title, story, .. } = Scenario::parse(&format!("title = {typed}\nStory = {typed}")).unwrap();
        assert_eq!([title, story], [typed; 2]);
    }
}

#[test]
fn a_line_that_fails_is_named_by_its_number() {
    let file = empty_folder("failed_line").join("x.toml");
    for last in ["expect up n1", "crash n1", "when leader expect up n1", "at 1s expect up n1"] {
        let text = format!("seed = 2\nscript = '''\n# Why\nexpect up n1\n\nCrash S1\n{last}\nheal\n'''");
        std::fs::write(&file, text).unwrap();
        assert_contains(&stderr(&run(&["run", &path_text(&file)])), &["the script stopped at ", "x.toml:7\n"]);
    }
}

#[test]
fn control_characters_in_a_script_are_saved_as_escapes() {
    let scenario = Scenario::parse(r#"script = "say \"\u001b[31m\u202e\"""#).unwrap();
    assert!(scenario.to_string().is_ascii() && !scenario.to_string().contains('\u{1b}'));
    assert_eq!(Scenario::parse(&scenario.to_string()), Ok(scenario));
}

#[test]
fn steps_and_settings_outside_a_file_are_respelt_too() {
    let mut cluster = playground::open(&Settings::default()).unwrap();
    cluster.apply("Crash S2 # why").unwrap();
    assert!(!cluster.view(None).nodes[1].up);
    assert_eq!(
        output_of(&["watch", "--set", "Network.Latency = 5 ms", "--for", "0.5 s", "At 300 ms Set Pre-Vote True"]),
        output_of(&["watch", "--set", "network.latency=5ms", "--for", "500ms", "300ms set pre_vote true"]),
    );
}

#[test]
fn run_finds_config_toml_and_suggests_a_shipped_scenario() {
    let folder = empty_folder("config_toml");
    let run_there = || program(&["run"]).current_dir(&folder).output().unwrap();
    assert_contains(&stderr(&run_there()), &["cannot read config.toml"]);
    std::fs::write(folder.join("config.toml"), "num_nodes = 2\nnum_clients = 1").unwrap();
    let output = stdout(&run_there());
    assert!(output.contains("[n2]") && !output.contains("[n3]"), "{output}");
    assert_contains(&refusal_of(&["run", "elektion"]), &["Did you mean `election`?"]);
    assert_contains(&refusal_of(&["run", "www/teaching/lecture/lectures/ten_minutes.toml"]), &["this is a lecture"]);
}
