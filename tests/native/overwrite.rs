//! The setting `overwrite`: a store in which every put succeeds, and the checks that judge its answers.

use raft_playground::internals::methods::*;
use raft_playground::internals::search::SwarmConfig;
use raft_playground::playground::open;
use raft_playground::types::Span;

use crate::common::cli::{
    assert_contains, empty_folder, json_lines, output_of, path_text, run_with_status, shell, stdout, write_file,
};
use crate::common::clusters::{cluster, play, play_script, protocols, scenario};
use crate::common::settings::settings;

const TWO_PUTS: &str = "at 2s put c1 a 1; at 4s put c1 a 2";

fn script(lines: &str) -> String {
    lines.replace("; ", "\n")
}

fn swarm(text: &str) -> SwarmConfig {
    let settings = settings(&format!("overwrite=true {text}"));
    SwarmConfig { settings, span: Span::secs(10), invariant: None, randomize: true }
}

#[test]
fn a_second_put_is_refused_by_default_and_replaces_the_value_with_the_setting() {
    // The eventually consistent store always overwrites.
    for protocol in protocols().into_iter().filter(|protocol| *protocol != "eventual") {
        let run = |setting: &str| {
            let lines = script(&format!(
                "{TWO_PUTS}; at 6s get c1 a; at 8s expect answer c1 = \"{}\"",
                if setting.ends_with("true") { 2 } else { 1 }
            ));
            play_script(&format!("protocol={protocol} {setting}"), &lines).hash()
        };
        assert_eq!(run(""), run("overwrite=false"), "{protocol}");
        assert_ne!(run(""), run("overwrite=true"), "{protocol}");
    }
}

#[test]
fn puts_still_overwrite_after_a_snapshot_a_wipe_and_a_restart() {
    let lines = format!(
        "{TWO_PUTS}; at 5s put c1 a 3; at 6s crash n1; crash n2; crash n3; wipe n1; restart n1; restart n2; restart n3; at 8s put c1 a 4; \
         at 10s expect kv n1 a = 4; expect kv n2 a = 4"
    );
    let run = play_script("overwrite=true num_nodes=3 snapshot_every=2", &script(&lines));
    assert!(run.events(0).iter().any(|event| event.event.text.contains("snapshot")));
    let replay = format!("{TWO_PUTS}; at 5s crash n1; restart n1; at 6s expect kv n1 a = 2");
    play_script("overwrite=true protocol=single_server", &script(&replay));
}

#[test]
fn given_puts_overwrite_too() {
    for (overwrite, value) in [(false, 1), (true, 2)] {
        let given = "[given.n1]\nlog = '1 put a 1, 1 put a 2'";
        play(&scenario(&format!(
            "overwrite = {overwrite}\nnum_nodes = 1\nscript = 'at 2s expect kv n1 a = {value}'\n{given}"
        )));
    }
}

#[test]
fn the_setting_is_saved_and_cannot_change_during_a_run() {
    let chosen = settings("overwrite=true pre_vote=true");
    assert_eq!(scenario(&chosen.to_string()).settings.options, chosen.options);
    assert!(open(&chosen).unwrap().settings().pairs().contains(&("overwrite", "true".to_string())));
    let why = cluster("").apply("set overwrite true").unwrap_err().to_string();
    assert_contains(&why, &["cannot change while a cluster runs", "`overwrite = true`"]);
    let why = chosen.clone().set("overwrite", "1").unwrap_err().to_string();
    assert_eq!(why, "`overwrite = 1` is invalid: expected true or false");
}

#[test]
fn swarms_pass_and_their_checks_do_not_give_up() {
    for protocol in protocols() {
        let config = swarm(&format!("protocol={protocol}"));
        for seed in 1..=if protocol == "raft" { 30 } else { 5 } {
            let passed = config.run(seed).unwrap();
            assert!(passed.is_ok(), "{protocol}, seed {seed}: {:?}", passed.err());
        }
    }
    let printed = output_of(&["swarm", "--set", "overwrite=true", "--seeds", "1..6"]);
    assert!(!printed.contains("gave up"), "{printed}");
}

#[test]
fn the_answers_alone_reveal_a_stale_read_and_a_put_that_is_applied_twice() {
    let stale = "timeout n1; settle; put c1 a 1 to n1; settle; isolate n1; timeout n2; settle; put c2 a 2 to n2; settle; \
                 get c3 a to n1; settle";
    // c1 misses its answer and sends the put again, after c2 has replaced the value.
    let twice = "timeout n1; settle; cut n1->c1; put c1 a 1 to n1; settle; get c2 a to n1; settle; put c2 a 2 to n1; settle; \
                 heal; wake c1; settle; get c2 a to n1; settle";
    for (bug, lines) in [("local_read", stale), ("no_sessions", twice)] {
        for (bug, is_right) in [("none", true), (bug, false)] {
            let mut run = cluster(&format!("overwrite=true num_nodes=3 bug={bug}"));
            run.record();
            for line in lines.split("; ") {
                match line {
                    // Time stops at each violation.
                    "settle" => (0..4).for_each(|_| drop(run.advance(Span::millis(25)))),
                    step => run.apply(step).expect(step),
                }
            }
            let verdict = run.check_linearizability(100_000).keys[0].verdict;
            let is_broken = run.view(None).broken.contains(&"linearizability");
            assert_eq!((verdict == "linearizable", !is_broken), (is_right, is_right), "{bug}");
        }
    }
}

#[test]
fn a_swarm_finds_wrong_answers_and_the_shrunk_run_keeps_the_store() {
    let folder = empty_folder("overwrite-swarm");
    let options = "--set overwrite=true --bug no_sessions --invariant linearizability --seeds 1..999 --for 3s --shrink";
    assert_eq!(shell(&folder, &format!("raft-playground swarm {options}")).status.code(), Some(1));
    let shrunk = std::fs::read_to_string(folder.read_dir().unwrap().next().expect("a file").unwrap().path()).unwrap();
    assert_contains(&shrunk, &["overwrite = true", "expect violation linearizability"]);
    play(&scenario(&shrunk));
}

#[test]
fn the_model_checker_finds_a_read_of_a_replaced_value() {
    let start = "overwrite = true\nnum_nodes = 3\nnoop = false\n\
                 script = '''\ntimeout n1\nsettle\nput c1 a old to n1\nsettle\ntimeout n1 heartbeat\nsettle\n'''";
    let file = write_file(&empty_folder("overwrite-explore").join("start.toml"), start);
    let explore = |status, more: &str| {
        let arguments = ["explore", &file, "--reads", "1", "--invariant", "linearizability", "--log", "3"];
        stdout(&run_with_status(status, &[&arguments[..], &more.split(' ').collect::<Vec<_>>()].concat()))
    };
    explore(0, "--terms 1 --requests 2");
    assert_contains(&explore(1, "--requests 1 --set bug=local_read"), &["gets \"old\" for `get a`"]);
}

#[test]
fn a_history_says_which_store_it_had() {
    let folder = empty_folder("overwrite-history");
    let file = write_file(
        &folder.join("run.toml"),
        &format!("overwrite = true\nscript = '''\n{}\nat 6s get c1 a\n'''", script(TWO_PUTS)),
    );
    let history = path_text(&folder.join("history.jsonl"));
    output_of(&["run", &file, "--history", &history]);
    let text = std::fs::read_to_string(&history).unwrap();
    assert!(json_lines(&text).iter().all(|line| line["overwrite"] == true && line["format"] == 2), "{text}");
    assert_contains(
        &output_of(&["check", &history]),
        &["linearizable: 3 requests for 1 key, in a store that overwrites"],
    );

    // Before format 2, the field means nothing.
    let earlier = write_file(&folder.join("earlier.jsonl"), &text.replace("\"format\":2", "\"format\":1"));
    assert_contains(&stdout(&run_with_status(1, &["check", &earlier])), &["`--model register`"]);
    output_of(&["check", "--overwrite", &earlier]);
}
