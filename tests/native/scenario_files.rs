//! Scenario files: the parser accepts what `docs/scenarios/reference.md` allows, and a printed scenario parses to
//! the same scenario.

use proptest::prelude::*;
use raft_playground::internals::playground;
use raft_playground::internals::scenario::{Line, Validator};
use raft_playground::scenario::{Scenario, shipped};

use crate::common::cli::output_of;
use crate::common::clusters::{current_format, scenario};
use crate::common::grammar::{Choices, Grammar, blocks};
use crate::common::random::Random;
use crate::common::seeded::seeded;
use crate::common::settings::settings;
use crate::common::sources::read_files;

const REFERENCE: &str = include_str!("../../docs/scenarios/reference.md");
const GUIDE: &str = include_str!("../../docs/scenarios.md");

/// Parses a line of a Raft scenario.
fn parse_line(line: &str) -> Result<Option<Line>, String> {
    Line::parse(line, &playground::card("raft").expect("a protocol"))
}

/// A random word of one of the kinds that the grammar has in capital letters.
fn random_word(name: &str, choices: &mut Choices<'_>) -> String {
    let number = choices.next();
    match name {
        "ID" => format!("n{}", choices.next() % 5 + 1),
        "CLIENT" => format!("c{}", number % 3 + 1),
        "COUNT" => number.to_string(),
        "SPAN" => format!("{}{}", number % 1_000_000, choices.choose(&["us", "ms", "s"])),
        "MOMENT" if number.is_multiple_of(2) => format!("{number}us"),
        "MOMENT" => format!("{}ms#{number}", choices.next() % 1_000_000),
        "SPREAD" => format!("{}ms..{}ms", number % 100, number % 100 + choices.next() % 100),
        "SHARE" => format!("{}.{}%", number % 100, choices.next() % 100),
        "DRIFT" => format!("{}{}%", choices.choose(&["+", "-"]), number % 51),
        "GUARANTEE" => "election-safety".to_string(),
        other => (*choices.choose(examples(other))).to_string(),
    }
}

/// Some words of a kind that is chosen from a list.
fn examples(name: &str) -> &'static [&'static str] {
    match name {
        "NODE" => &["n1", "n2", "n3", "n4", "n5", "leader", "follower"],
        "LINK" => &["n1->n2", "c1->n5", "n3->c2", "leader->n2", "c2->follower"],
        "LINKS" => &["all", "n1->n2", "n4--n5", "c1->n3", "c2--n1", "leader--follower", "n2->leader"],
        "GROUPS" => &["n1", "n1 n2 | n3", "n5 | n1 n2 | n3 n4", "leader n1 | n2"],
        "MESSAGE" => &["n1->n2#7", "c3->n1#1.2", "n4->c1#99"],
        "WAY" => &["log", "index", "lease", "follower", "local"],
        "OPTION" => &["pre_vote true", "reads lease", "priority n1=2 n3=1", "chunk 20"],
        "STATE" => &["probe", "replicate", "snapshot"],
        "NAME" => &["requests held", "lease", "snapshot on its way", "because"],
        "TIMER" => &["election", "heartbeat", "retry"],
        "KIND" => &[
            "RequestVote",
            "RequestVoteReply",
            "AppendEntries",
            "AppendEntriesReply",
            "InstallSnapshot",
            "TimeoutNow",
            "request",
            "answer",
        ],
        "KEY" | "VALUE" => &["a", "val_1", "#", "=", "'''", "\"", "\\", "ü", "to_", "at", "because"],
        "ROLE" => &["follower", "leader", "down"],
        "STEP" => &["crash", "timeout", "partition"],
        "SCENE" => &["start", "2", "why-not", "the_end"],
        "SENTENCE" => &["\"n1 asks for votes.\"", "\"It says \"yes\".\"", "\"at 5ms: 'crash' # ü\""],
        "TEXT" => &["OK", "\"val_1\"", "key not found: a", "a change is under way: because"],
        other => panic!("the grammar has an unknown kind of word `{other}`"),
    }
}

fn choices() -> impl Strategy<Value = Vec<u32>> {
    prop::collection::vec(any::<u32>(), 1..30)
}

// ------------------------------------------------------------------------------------------------ the document

#[test]
fn the_documented_grammar_has_every_word_that_the_parser_knows() {
    let known = Grammar::of(REFERENCE).words();
    for (line, start) in [
        ("explode", "`explode` is not a step: expected "),
        ("expect x", "`x` is not a condition: expected "),
        ("tell n1 x", "`x` is not an admin command: expected "),
    ] {
        let error = parse_line(line).expect_err(line);
        let expected = error.strip_prefix(start).unwrap_or_else(|| panic!("{error}")).replace(" or ", ", ");
        for word in expected.split(", ").flat_map(str::split_whitespace) {
            // The document uses `at` instead of `until`.
            assert!(word == "until" || known.iter().any(|other| other == word), "the grammar has no `{word}`");
        }
    }
}

proptest! {
    #![proptest_config(seeded(4_000))]

    #[test]
    fn every_line_of_the_grammar_is_valid_and_prints_as_a_line_with_the_same_meaning(choices in choices()) {
        let line = Grammar::of(REFERENCE).line(&mut Choices(&choices), &random_word);
        let parsed = parse_line(&line).map_err(|why| TestCaseError::fail(format!("`{line}`: {why}")))?;
        let printed = parsed.as_ref().map(ToString::to_string).unwrap_or_default();
        prop_assert_eq!(parse_line(&printed).map_err(TestCaseError::fail)?, parsed, "`{}` from `{}`", printed, line);
    }
}

/// A file without a format follows the current rules, so raising the format doesn't touch it.
#[test]
fn only_runs_with_a_hash_name_a_format_number() {
    for (folder, ending) in [
        ("www/scenarios", ".toml"),
        ("tests/lesson-claims", ".toml"),
        ("tests/scenarios", ".toml"),
        ("src/cli", "template.toml"),
        ("www/teaching/course/experiments", ".js"),
        ("www/teaching/recorder", ".js"),
    ] {
        let files = read_files(folder, ending);
        assert!(!files.is_empty(), "{folder} has no such files");
        for (name, text) in files {
            let has_number = text.split("format = ").skip(1).any(|rest| rest.starts_with(|c: char| c.is_ascii_digit()));
            let has_hash = text.lines().any(|line| line.starts_with("hash = ") || line.starts_with("opens_hash = "));
            assert!(has_hash || !has_number, "remove the format number from {folder}/{name}");
        }
    }
}

/// Users start their own files from these, and an earlier format would turn off fixes.
#[test]
fn the_template_and_the_manual_show_the_current_format() {
    let current = current_format().to_string();
    let template = output_of(&["new", "-"]);
    for (name, text) in
        [("the template", template.as_str()), ("docs/scenarios.md", GUIDE), ("docs/scenarios/reference.md", REFERENCE)]
    {
        assert!(text.contains("format = "), "{name} names no format");
        for rest in text.split("format = ").skip(1) {
            assert!(rest.starts_with(&current), "write `format = {current}` in {name}");
        }
    }
}

#[test]
fn all_examples_in_the_manual_and_the_template_are_valid() {
    let examples = |kind| [GUIDE, REFERENCE].into_iter().flat_map(move |document| blocks(document, kind));
    for file in examples("toml") {
        scenario(file);
    }
    scenario(&output_of(&["new", "-"]));
    for line in examples("script").flat_map(str::lines) {
        parse_line(line).unwrap_or_else(|why| panic!("`{line}`: {why}"));
    }
}

// ------------------------------------------------------------------------------------------------ printed scenarios

/// A scenario with random settings and a random script.
fn random_scenario(title: String, story: String, numbers: &[u32], lines: &[Vec<u32>]) -> Scenario {
    let grammar = Grammar::of(REFERENCE);
    let mut chosen = settings(&format!("seed={}", u64::MAX - u64::from(numbers[0])));
    let mut choices = Choices(&numbers[1..]);
    for (name, values) in [
        ("num_nodes", &["5", "7", "9"][..]),
        ("num_clients", &["3", "9"]),
        ("requests_per_client", &["0", "10"]),
        ("traffic", &["true", "false"]),
        ("deletes", &["true", "false"]),
        ("noop", &["true", "false"]),
        ("election", &["150ms..300ms", "10ms"]),
        ("heartbeat", &["50ms"]),
        ("preset", &["paper", "practice"]),
        ("bug", &["none", "forget_vote", "commit_old_term local_read"]),
        ("pre_vote", &["true", "false"]),
        ("priority", &["n1=2 n3=1", "none"]),
        ("snapshot_every", &["0", "50"]),
        ("reads", &["log", "lease"]),
        ("drift_bound", &["2.5%"]),
        ("session_timeout", &["1s"]),
        ("joint", &["false"]),
        ("network.latency", &["0ms..5ms", "1s"]),
        ("network.loss", &["0%", "3.3333%"]),
        ("network.duplication", &["100%"]),
        ("network.reordering", &["25%"]),
        ("disk.all", &["0ms", "500us..15ms"]),
        ("disk.n2", &["1ms"]),
        ("clocks.n1", &["+12.5%", "-50%", "0%"]),
        ("given.n1.term", &["9"]),
        ("given.n1.vote", &["n2"]),
        ("given.n3.log", &["", "1 1 2", "1, 2 put a ''', 3 get \\"]),
    ] {
        if choices.next().is_multiple_of(2) {
            chosen.set(name, choices.choose::<&str>(values)).expect("a valid setting");
        }
    }
    // A node cannot have voted in term 0.
    if let Some((_, given)) = chosen.environment.given.iter_mut().find(|(node, _)| node.0 == 1) {
        given.epoch = given.epoch.or(Some(1));
    }
    // Some lines are not possible in this cluster, such as `start n3` if n3 runs already.
    let card = playground::card("raft").expect("a protocol");
    let mut validator = Validator::new(&chosen, &card, false).expect("valid settings");
    let line = |numbers: &Vec<u32>| {
        parse_line(&grammar.line(&mut Choices(numbers), &random_word)).expect("the grammar allows this line")
    };
    let script = lines.iter().filter_map(line).filter(|line| validator.check_line(line).is_ok()).collect();
    let length = choices.next().is_multiple_of(2).then(|| "2.5s#17".parse().expect("a valid moment"));
    let hash = choices.next().is_multiple_of(2).then_some(0x0123_4567_89ab_cdef);
    let opens_at = choices.next().is_multiple_of(2).then(|| "1s#9".parse().expect("a valid moment"));
    Scenario { title, story, settings: chosen, opens_at, opens_hash: hash, length, script, hash }
}

proptest! {
    #![proptest_config(seeded(1_000))]

    #[test]
    fn a_printed_scenario_parses_to_the_same_scenario(
        title in "[^\n\r]*",
        story in "(?s).*",
        settings in prop::collection::vec(any::<u32>(), 80),
        lines in prop::collection::vec(choices(), 0..6),
    ) {
        let scenario = random_scenario(title, story, &settings, &lines);
        let text = scenario.to_string();
        match Scenario::parse(&text) {
            Ok(parsed) => prop_assert_eq!(parsed, scenario, "{}", text),
            Err(error) => prop_assert!(false, "{}\n\n{}", error.in_file("printed.toml"), text),
        }
    }
}

#[test]
fn clients_send_requests_by_default_if_there_is_no_script() {
    let requests = |text: &str| {
        let settings = scenario(text).settings;
        (settings.traffic, settings.requests_per_client)
    };
    assert_eq!(requests("num_nodes = 5\nnum_clients = 3\n"), (true, Some(10)));
    assert_eq!(requests("num_nodes = 5\ntraffic = false\n"), (false, None));
}

#[test]
fn keywords_are_for_search_only() {
    assert_eq!(scenario("keywords = \"quorum, split brain\"\nnum_nodes = 3\n"), scenario("num_nodes = 3\n"));
}

/// A copy of a text in which some bytes were removed, inserted, repeated or replaced.
fn damaged(text: &str, random: &mut Random) -> String {
    const WORDS: [&str; 12] =
        ["at", "when", "expect", "no", "=", "\"", "'''", "[", "]", "\n", "n9", "99999999999999999999"];
    let mut bytes = text.as_bytes().to_vec();
    for _ in 0..=random.below(4) {
        let start = random.below(bytes.len() + 1);
        let end = (start + random.below(12)).min(bytes.len());
        match random.below(4) {
            0 => drop(bytes.drain(start..end)),
            1 => {
                let new: Vec<u8> = (0..4).map(|_| u8::try_from(random.below(256)).expect("a byte")).collect();
                drop(bytes.splice(start..start, new));
            }
            2 => {
                let copy = bytes[start..end].to_vec();
                drop(bytes.splice(start..start, copy));
            }
            _ => drop(bytes.splice(start..end, random.choose(&WORDS).bytes())),
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

/// `FUZZ=1000000 cargo test --release --test native scenario_files::` tries more files.
#[test]
fn the_parser_never_panics_on_a_damaged_file() {
    let count: usize = std::env::var("FUZZ").ok().and_then(|text| text.parse().ok()).unwrap_or(3_000);
    let mut random = Random::new(1);
    let mut valid = 0;
    for number in 0..count {
        let (_, text) = shipped()[number % shipped().len()];
        let file = damaged(text, &mut random);
        match Scenario::parse(&file) {
            Ok(scenario) => {
                valid += 1;
                assert_eq!(Scenario::parse(&scenario.to_string()), Ok(scenario), "file {number}:\n{file}");
            }
            Err(error) => assert!(!error.in_file("x.toml").is_empty(), "file {number}"),
        }
    }
    println!("{valid} of {count} damaged files are still valid scenarios");
    assert!(valid > count / 20, "only {valid} of {count} files are valid: so much damage hides errors in the parser");
}
