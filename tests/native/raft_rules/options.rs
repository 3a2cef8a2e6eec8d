//! The options. The first tests hold for any option: a new one needs no change here. The others show what single options
//! do: the same inputs give different results with two values of the option.
//!
//! The other files test the rules in detail.

use std::collections::BTreeSet;

use raft_playground::kv::Read;
use raft_playground::playground::settings::Settings;
use raft_playground::protocol::view::Kind;
use raft_playground::protocol::{AdminCommand, Protocol, ProtocolOption};
use raft_playground::raft::{Applied, Config, Disk, Message, OPTIONS, Raft, Timer};
use raft_playground::types::NodeId;

use crate::common::sources::{is_name_char, read_files, without_comments_and_strings};
use crate::raft_rules::support::*;

fn find(name: &str) -> &'static ProtocolOption<Config> {
    OPTIONS.iter().find(|option| option.name == name).unwrap_or_else(|| panic!("there is no option {name}"))
}

// ------------------------------------------------------------------------------------------------ any option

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
    sources.retain(|(file, _)| file != "options.rs");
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

// ------------------------------------------------------------------------------------------------ single options

/// Node 1 of three with an empty disk.
fn new_node(config: &Config) -> Node {
    Node::from_disk(1, config, Disk::default())
}

/// Node 1 of three as a follower of n2 in term 2, with log 12.
fn follower(config: &Config) -> Node {
    let mut node = Node::from_disk(1, config, disk(2, None, "12"));
    node.receive_and_flush(2, append(2, (2, 2), "", 1));
    node
}

/// The leader of term 1, and the effects of its election.
fn elected(config: &Config) -> (Node, EffectList) {
    let mut node = new_node(config);
    let mut effects = node.fire(Timer::Election);
    effects.extend(node.receive_and_flush(2, vote(1, true)));
    assert_eq!(node.role(), "leader");
    (node, effects)
}

/// The leader of term 1. It has committed a `put`, which n2 has.
fn leader(config: &Config) -> Node {
    let (mut node, _) = elected(config);
    node.submit(put(1));
    node.receive_and_flush(2, matched(1, 1));
    assert_eq!((node.committed(), node.progress_of(2).as_str()), (1, "replicate, match 1, next 2"));
    node
}

/// The range of a timeout, or `never`.
fn timeout_of(effects: &EffectList, timer: Timer) -> String {
    started(effects, timer).map_or("never".to_string(), |range| range.to_string())
}

/// The messages to n2 once it answers the probe, with three entries waiting.
fn entries_after_a_probe(config: &Config) -> String {
    let (mut node, _) = elected(config);
    (1..=4).for_each(|seq| drop(node.submit(put(seq))));
    entries_to(&node.receive_and_flush(2, matched(1, 1)), 2)
}

/// The messages to n2 for three entries in a row, while n2 does not answer.
fn entries_without_an_answer(config: &Config) -> String {
    let mut node = leader(config);
    let effects: EffectList = (2..=4).flat_map(|seq| node.submit(put(seq))).collect();
    entries_to(&effects, 2)
}

/// What happens to a duplicate request after this number of heartbeats.
fn result_of_a_duplicate(config: &Config, heartbeats: u32) -> String {
    let mut node = leader(config);
    (0..heartbeats).for_each(|_| drop(node.fire(Timer::Heartbeat)));
    node.submit(put(1));
    let effects = node.receive_and_flush(2, matched(1, 2));
    match last_applied(&effects) {
        Some(Applied::Executed(Err(_))) => "executed again".to_string(),
        Some(Applied::Duplicate(Ok(_))) => "same answer".to_string(),
        other => format!("{other:?}"),
    }
}

fn vote_text(granted: bool) -> String {
    if granted { "votes".to_string() } else { "refuses".to_string() }
}

/// Checks what happens with two values of an option.
fn check(option: &str, run: impl Fn(&Config) -> String, results: [(&str, &str); 2]) {
    for (value, expected) in results {
        let mut config = Config { noop: false, ..Config::new(3) };
        find(option).choose(&mut config, value).expect("a value of this option");
        assert_eq!(run(&config), expected, "{option} = {value}");
    }
}

// Elections.

#[test]
fn the_election_timeout_is_drawn_from_the_chosen_range() {
    let run = |config: &Config| timeout_of(&new_node(config).restart(), Timer::Election);
    check("election", run, [("150ms..300ms", "150ms..300ms"), ("10ms..20ms", "10ms..20ms")]);
}

#[test]
fn a_leader_sends_heartbeats_at_the_chosen_interval() {
    let run = |config: &Config| timeout_of(&elected(config).1, Timer::Heartbeat);
    check("heartbeat", run, [("50ms", "50ms"), ("7ms", "7ms")]);
}

#[test]
fn with_noop_a_new_leader_appends_an_entry() {
    check("noop", |config| elected(config).0.log(), [("true", "1"), ("false", "")]);
}

#[test]
fn with_pre_vote_a_node_keeps_its_term_until_it_could_win() {
    let run = |config: &Config| {
        let mut node = follower(config);
        node.fire(Timer::Election);
        node.state()
    };
    check("pre_vote", run, [("true", "pre-candidate t2 12 c1"), ("false", "candidate t3 12 c1")]);
}

/// Whether a follower with a leader votes for n3 in the next term.
fn vote_for_n3(config: &Config) -> String {
    vote_text(grants_vote(&follower(config).receive_and_flush(3, request_vote(3, 2, 2))))
}

#[test]
fn with_withhold_votes_a_node_with_a_leader_refuses_to_vote() {
    check("withhold_votes", vote_for_n3, [("true", "refuses"), ("false", "votes")]);
}

#[test]
fn with_priority_a_node_refuses_candidates_of_lower_priority() {
    check("priority", vote_for_n3, [("n1=2 n3=1", "refuses"), ("none", "votes")]);
}

#[test]
fn with_check_quorum_a_leader_checks_its_majority_after_an_election_timeout() {
    let run = |config: &Config| timeout_of(&elected(config).1, Timer::Quorum);
    check("check_quorum", run, [("true", "150ms"), ("false", "never")]);
}

#[test]
fn with_growing_timeouts_the_second_election_timeout_can_be_longer() {
    let run = |config: &Config| {
        let mut node = follower(config);
        node.fire(Timer::Election);
        timeout_of(&node.fire(Timer::Election), Timer::Election)
    };
    check("growing_timeouts", run, [("true", "150ms..600ms"), ("false", "150ms..300ms")]);
}

// Replication.

#[test]
fn the_window_limits_the_messages_without_an_answer() {
    check("window", entries_without_an_answer, [("1", "2"), ("2", "2 3")]);
    check("window_bytes", entries_without_an_answer, [("1", "2"), ("10000", "2 3 4")]);
}

#[test]
fn a_batch_limits_the_entries_of_one_message() {
    check("batch", entries_after_a_probe, [("2", "2-3 4"), ("3", "2-4")]);
    check("batch_bytes", entries_after_a_probe, [("1", "2 3 4"), ("10000", "2-4")]);
}

#[test]
fn with_hints_a_follower_that_rejects_entries_says_where_the_logs_may_match() {
    let run = |config: &Config| {
        let replies = sent_to(&follower(config).receive_and_flush(2, append(2, (9, 2), "", 0)), 2);
        format!("{replies:?}").contains("hint: Some").to_string()
    };
    check("hints", run, [("true", "true"), ("false", "false")]);
}

#[test]
fn with_ack_committed_a_follower_acknowledges_all_committed_entries() {
    let run = |config: &Config| {
        let mut node = follower(config);
        node.receive_and_flush(2, append(2, (2, 2), "", 2));
        let reply = &sent_to(&node.receive_and_flush(2, append(2, (1, 1), "", 0)), 2)[0];
        match reply {
            Message::AppendEntriesReply { result, .. } => format!("{result:?}"),
            other => panic!("{other:?}"),
        }
    };
    check("ack_committed", run, [("true", "Matched(LogIndex(2))"), ("false", "Matched(LogIndex(1))")]);
}

#[test]
fn with_uncommitted_bytes_a_leader_refuses_requests_while_it_has_too_many() {
    let run = |config: &Config| {
        let mut node = leader(config);
        node.submit(put(2));
        format!("{:?}", answers(&node.submit(put(3))))
    };
    check("uncommitted_bytes", run, [("1", "[(3, Busy)]"), ("0", "[]")]);
}

#[test]
fn with_forwarding_a_follower_sends_requests_to_the_leader() {
    let run = |config: &Config| {
        let effects = follower(config).submit(put(1));
        format!("{} forwarded, {} redirected", sent_to(&effects, 2).len(), answers(&effects).len())
    };
    check("forwarding", run, [("true", "1 forwarded, 0 redirected"), ("false", "0 forwarded, 1 redirected")]);
}

// Storage.

#[test]
fn with_async_writes_a_message_waits_only_for_the_writes_that_it_needs() {
    let run = |config: &Config| format!("{:?}", required_writes(&leader(config).submit(put(2)), 2));
    check("async_writes", run, [("true", "[Write(1)]"), ("false", "[Everything]")]);
}

#[test]
fn with_snapshot_every_a_node_replaces_applied_entries_with_a_snapshot() {
    check("snapshot_every", |config| leader(config).log(), [("1", ""), ("0", "1")]);
}

#[test]
fn snapshot_keep_is_the_number_of_entries_that_stay_in_the_log() {
    let run = |config: &Config| {
        let mut node = leader(config);
        node.execute(AdminCommand::Compact);
        node.log()
    };
    check("snapshot_keep", run, [("1", "1"), ("0", "")]);
}

#[test]
fn chunk_is_the_size_of_a_part_of_a_snapshot() {
    let run = |config: &Config| {
        let mut node = leader(config);
        node.execute(AdminCommand::Compact);
        node.receive_and_flush(3, mismatch(1, 1));
        let parts = sent_to(&node.fire(Timer::Heartbeat), 3);
        let Some(Message::InstallSnapshot(part)) = parts.first().cloned() else { return format!("{parts:?}") };
        format!("{} bytes", part.part.len())
    };
    check("chunk", run, [("7", "7 bytes"), ("20", "20 bytes")]);
}

// Clients.

#[test]
fn reads_says_whether_a_get_becomes_an_entry() {
    let run = |config: &Config| {
        let mut node = leader(config);
        node.submit(request(2, "get a"));
        node.log()
    };
    check("reads", run, [("log", "11"), ("local", "1")]);
}

#[test]
fn a_lease_is_shorter_if_clocks_may_drift_more() {
    let run = |config: &Config| {
        let mut node = leader(config);
        node.change_config(|config| (config.reads, config.withhold_votes) = (Read::Lease, true));
        timeout_of(&node.fire(Timer::Heartbeat), Timer::LeaseA)
    };
    check("drift_bound", run, [("0%", "150ms"), ("50%", "50ms")]);
}

#[test]
fn with_sessions_a_request_that_arrives_twice_is_executed_once() {
    let run = |config: &Config| result_of_a_duplicate(config, 0);
    check("sessions", run, [("true", "same answer"), ("false", "executed again")]);
}

#[test]
fn a_session_expires_after_the_session_timeout() {
    let run = |config: &Config| result_of_a_duplicate(config, 3);
    check("session_timeout", run, [("1s", "same answer"), ("1ms", "Some(Expired)")]);
}

// Rules that safety depends on.

/// Like [`check`], for an option that is marked as a safety rule and on by default.
fn check_safety_rule(option: &str, run: impl Fn(&Config) -> String, [on, off]: [&str; 2]) {
    assert!(find(option).safety && (find(option).get)(&Config::new(3)) == "true", "{option}");
    check(option, run, [("true", on), ("false", off)]);
}

#[test]
fn with_joint_several_voters_change_through_a_joint_configuration() {
    let run = |config: &Config| {
        let mut node = leader(config);
        node.execute(change_members(&[1, 4, 5], &[], false));
        node.members()
    };
    check_safety_rule("joint", run, ["n1 n2 n3 -> n1 n4 n5", "n1 n4 n5"]);
}

#[test]
fn with_own_term_first_a_leader_changes_members_only_after_a_commit_in_its_term() {
    let run = |config: &Config| elected(config).0.refusal(AdminCommand::Add(NodeId(4)));
    check_safety_rule("own_term_first", run, ["n1 has not committed an entry of term 1 yet: wait until it has", ""]);
}

#[test]
fn with_own_term_only_a_leader_does_not_commit_entries_of_earlier_terms_alone() {
    let run = |config: &Config| {
        let mut node = leader(config);
        node.submit(put(2));
        node.restart();
        node.fire(Timer::Election);
        node.receive_and_flush(2, vote(2, true));
        node.receive_and_flush(2, matched(2, 2));
        node.state()
    };
    check_safety_rule("own_term_only", run, ["leader t2 11 c0", "leader t2 11 c2"]);
}

#[test]
fn with_keep_vote_a_node_remembers_its_vote_after_a_crash() {
    let run = |config: &Config| {
        let mut node = new_node(config);
        node.receive_and_flush(2, request_vote(1, 0, 0));
        node.restart();
        vote_text(grants_vote(&node.receive_and_flush(3, request_vote(1, 0, 0))))
    };
    check_safety_rule("keep_vote", run, ["refuses", "votes"]);
}
