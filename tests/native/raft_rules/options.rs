//! What holds for every option, so a new one needs no change here. The file of each rule tests what its options do.

use std::collections::BTreeSet;

use raft_playground::internals::methods::*;
use raft_playground::internals::raft::OPTIONS;
use raft_playground::playground::settings::Settings;
use raft_playground::protocol::view::Kind;
use raft_playground::protocol::{Protocol, ProtocolOption};
use raft_playground::raft::{Config, Raft};

use crate::common::sources::{is_name_char, read_files, without_comments_and_strings};

fn find(name: &str) -> &'static ProtocolOption<Config> {
    OPTIONS.iter().find(|option| option.name == name).unwrap_or_else(|| panic!("there is no option {name}"))
}

/// Valid values of an option, as the program prints them.
fn values(option: &ProtocolOption<Config>) -> BTreeSet<String> {
    let samples: &[&str] = match option.kind {
        Kind::Switch => &["true", "false"],
        Kind::Number => &["0", "1", "20", "1000"],
        Kind::Span => &["20ms", "2s"],
        Kind::Spread => &["20ms..40ms", "1s..2s"],
        Kind::Share => &["0%", "2.5%"],
        Kind::Word(words) => words,
        Kind::Text => &[],
        kind => panic!("add samples of {kind:?}"),
    };
    let fuzzed = Raft::FUZZED_OPTIONS.iter().filter(|(name, _)| *name == option.name).map(|(_, value)| *value);
    let printed = |value: &str| {
        let mut config = Config::new(5);
        option.choose(&mut config, value).is_ok().then(|| (option.get)(&config))
    };
    samples.iter().copied().chain(fuzzed).filter_map(printed).chain([(option.get)(&Config::new(5))]).collect()
}

#[test]
fn every_option_has_its_own_name_and_a_complete_description() {
    let mut names = BTreeSet::new();
    for option in OPTIONS {
        assert!(names.insert(option.name), "two options have the name {}", option.name);
        assert!(option.sentence.ends_with('.'), "{}: {}", option.name, option.sentence);
        assert!(![option.label, option.section, option.group].contains(&""), "{}", option.name);
    }
}

#[test]
fn every_value_of_an_option_changes_only_this_option() {
    let all = |config: &Config| OPTIONS.iter().map(|option| (option.get)(config)).collect::<Vec<String>>();
    for (index, option) in OPTIONS.iter().enumerate() {
        let (name, values) = (option.name, values(option));
        assert!(values.len() > 1 || option.kind == Kind::Text, "{name} has only one value");
        for value in values {
            let mut config = Config::new(5);
            let mut expected = all(&config);
            let default = std::mem::replace(&mut expected[index], value.clone());
            option.choose(&mut config, &value).expect("a printed value is valid");
            assert_eq!(all(&config), expected, "{name} = {value}");
            // A file, a link or `--set` has the same effect.
            let mut settings = Settings::default();
            settings.set(name, &value).expect("a printed value is valid");
            assert_eq!(settings.setup::<Raft>().expect("valid settings").protocol, config, "{name} = {value}");
            option.choose(&mut config, &default).expect("the default is valid");
            assert_eq!(config, Config::new(5), "{name} = {value}, and then the default");
        }
    }
}

/// An option that no rule asks for has no effect.
#[test]
fn every_option_is_used() {
    let mut sources = read_files("src/raft", ".rs");
    let code = |sources: &[(String, String)]| -> String {
        sources.iter().map(|(_, source)| without_comments_and_strings(source)).collect()
    };
    let all_code = code(&sources);
    sources.retain(|(file, _)| file != "show/options.rs");
    let code = code(&sources);
    for option in OPTIONS {
        let field = format!(".{}", option.name);
        let is_used = code.split(&field).skip(1).any(|rest| !rest.starts_with(is_name_char))
            || all_code.contains(&format!(".follows({})", option.name.to_uppercase()));
        assert!(is_used, "no rule uses {}", option.name);
    }
}

#[test]
fn a_new_cluster_has_the_options_of_the_paper() {
    assert_eq!(Settings::default().setup::<Raft>().expect("valid settings").protocol, Config::new(5));
}

#[test]
fn the_preset_for_production_changes_only_options_that_safety_does_not_depend_on() {
    let (paper, practice) = (Config::new(5), Config::in_practice(5));
    assert_ne!(paper, practice);
    for option in OPTIONS.iter().filter(|option| (option.get)(&paper) != (option.get)(&practice)) {
        assert!(!option.safety, "{}", option.name);
    }
    let preset = Raft::preset().expect("Raft has presets");
    for (config, name) in [(&paper, "paper"), (&practice, "practice"), (&Config { window: 3, ..Config::new(5) }, "own")]
    {
        assert_eq!((preset.get)(config), name);
        let mut chosen = config.clone();
        let is_valid = preset.choose(&mut chosen, name).is_ok();
        assert_eq!((is_valid, &chosen), (name != "own", config), "{name}");
    }
}

/// The options that random fault runs set.
#[test]
fn fuzzed_options_and_recovery_options_are_valid_and_safe() {
    for (name, value) in Raft::FUZZED_OPTIONS.iter().chain(Raft::RECOVERY_OPTIONS) {
        assert!(!find(name).safety, "{name}: safety depends on it");
        assert_eq!(find(name).choose(&mut Config::new(3), value), Ok(()), "{name} = {value}");
    }
}

#[test]
fn an_invalid_value_is_refused_and_changes_nothing() {
    for (name, value) in [
        ("election", "0ms"),
        ("heartbeat", "0ms"),
        ("window", "0"),
        ("batch", "0"),
        ("chunk", "0"),
        ("session_timeout", "0ms"),
        ("reads", "fast"),
        ("drift_bound", "101%"),
        ("priority", "n1"),
        ("priority", "n17=1"),
        ("pre_vote", "1"),
        ("uncommitted_bytes", "-1"),
    ] {
        let mut config = Config::in_practice(3);
        let why = find(name).choose(&mut config, value).expect_err("an invalid value");
        assert!(why.contains("expected"), "{name} = {value}: {why}");
        assert_eq!(config, Config::in_practice(3), "{name} = {value}");
    }
}

#[test]
fn the_rules_that_safety_depends_on_are_marked_and_on_by_default() {
    for name in ["joint", "own_term_first", "own_term_only", "keep_vote"] {
        assert!(find(name).safety && (find(name).get)(&Config::new(3)) == "true", "{name}");
    }
}
