//! Searches that stop early, at Ctrl-C or at a limit, and searches that check less than their user may think.

use serde_json::Value;

use crate::common::cli::{
    assert_contains, empty_folder, output_of, path_text, refusal_of, run_with_status, stdout, write_file,
};

/// Searches that would go on for years.
const ENDLESS_SWARM: &str = "swarm --seeds 1..1000000000000 --shard 2/3";
const ENDLESS_EXPLORATION: &str = "explore --terms 9 --log 9 --max-states 4000000000";

fn words(command: &str) -> Vec<&str> {
    command.split(' ').collect()
}

/// The summary in the output of `--json`.
fn last_object(printed: &str) -> Value {
    let last = serde_json::Deserializer::from_str(printed).into_iter().last().expect("some output");
    match last.expect("JSON") {
        Value::Array(mut objects) => objects.pop().expect("an object"),
        object => object,
    }
}

#[test]
fn a_search_ends_with_its_result_at_the_limit_of_memory() {
    for command in [ENDLESS_SWARM, ENDLESS_EXPLORATION, "shrink direct_change", "bugs --find all"] {
        let output = run_with_status(3, &words(&format!("{command} --max-memory 1 --json")));
        assert_eq!(last_object(&stdout(&output))["stopped_early"], "max-memory", "{command}");
    }
    let output = run_with_status(3, &words(&format!("{ENDLESS_EXPLORATION} --max-memory 1")));
    assert_contains(&stdout(&output), &["Stopped early to stay within 1 MB of memory (--max-memory)."]);
    let refusal = refusal_of(&words("swarm --for 1000s --max-memory 2"));
    assert_contains(&refusal, &["too long to plan its faults in 2 MB of memory: the limit is 200s"]);
}

#[test]
fn a_run_that_is_not_fully_shrunk_still_breaks_its_guarantee() {
    let file = path_text(&empty_folder("partly_shrunk").join("partly.toml"));
    run_with_status(3, &["shrink", "direct_change", "--max-memory", "1", "--out", &file]);
    assert_contains(&std::fs::read_to_string(&file).expect("the file exists"), &["expect violation election-safety"]);
    run_with_status(0, &["run", &file]);
}

#[test]
fn a_run_that_is_too_long_to_shrink_is_refused() {
    let script = "at 20s set bug half_quorum\nisolate leader\nisolate follower\nat 22s";
    let text = format!("num_nodes = 3\nscript = '''\n{script}\n'''");
    let file = write_file(&empty_folder("long_shrink").join("late.toml"), &text);
    assert_contains(&refusal_of(&["shrink", &file, "--max-memory", "1"]), &["too long to shrink in 1 MB of memory"]);
}

#[test]
fn an_exploration_says_how_much_memory_it_used_and_whether_it_was_complete() {
    let small = "explore -s num_nodes=3 --terms 1 --log 1 --requests 1 --json";
    let whole = last_object(&output_of(&words(small)));
    assert_eq!((&whole["status"], &whole["stopped_early"]), (&"exhausted".into(), &Value::Null));
    assert!(whole["bytes"].as_u64() > Some(1_000_000), "the table of states is only a part of the memory: {whole}");
    assert_eq!(whole["inconclusive"], Value::Null);
    for (flags, stopped_early, why) in [
        ("--max-states 5", Some("max-states"), "stopped early at --max-states"),
        ("--depth 0", None, "the bounds allow no move"),
        ("--depth 1 --search depth", None, "can miss states"),
    ] {
        let part = last_object(&stdout(&run_with_status(2, &words(&format!("{small} {flags}")))));
        assert_eq!((&part["status"], part["stopped_early"].as_str()), (&"full".into(), stopped_early));
        assert_contains(part["inconclusive"].as_str().expect("a reason"), &[why]);
    }
}

#[test]
fn a_search_says_what_it_has_not_checked() {
    let small = words("explore -s num_nodes=3 --terms 1 --max-states 20");
    for (flags, expected) in [
        (&["--reads", "0"][..], "Linearizability is not checked without reads"),
        (&["--reads", "1", "-s", "reads=local"], "Linearizability is not checked, because any node answers"),
        (&["--reads", "1", "-s", "sessions=false", "--json"], "Linearizability is not checked, because without"),
        (&["--reads", "1", "--may", "set reads local"], "Linearizability is not checked after a change of the options"),
    ] {
        assert_contains(&stdout(&run_with_status(2, &[&small, flags].concat())), &[expected]);
    }
    assert!(!stdout(&run_with_status(2, &[&small[..], &["--reads", "1"]].concat())).contains("not checked"));
    for command in ["explore", "swarm"] {
        let refusal = refusal_of(&[command, "--invariant", "linearizability", "-s", "reads=local"]);
        assert_contains(&refusal, &["has nothing to check, because any node answers"]);
    }
    let printed = output_of(&words("swarm --seeds 1..2 --for 1s --invariant log-matching"));
    assert!(printed.contains("only log-matching was checked") && !printed.contains("recover"), "{printed}");
}

#[test]
fn a_path_that_cannot_be_written_is_refused_before_the_search() {
    let missing = path_text(&empty_folder("search_paths").join("missing").join("found.toml"));
    for command in [ENDLESS_EXPLORATION, "shrink direct_change"] {
        // With this limit, a search that starts by mistake does not hang the test.
        let arguments = [&words(command)[..], &["--max-memory", "1", "--out", &missing]].concat();
        assert_contains(&refusal_of(&arguments), &["missing"]);
    }
}

#[cfg(target_os = "linux")]
mod interrupt {
    use std::io::{BufRead, BufReader, Read};
    use std::process::{Child, Command, Stdio};

    use super::*;
    use crate::common::cli::{json_lines, program};

    /// Sends SIGINT as soon as the program catches it.
    fn interrupt(child: &mut Child) {
        let catches_sigint = |id: u32| {
            let status = std::fs::read_to_string(format!("/proc/{id}/status")).expect("the process exists");
            let mask = status.lines().find_map(|line| line.strip_prefix("SigCgt:")).expect("a mask of signals");
            u64::from_str_radix(mask.trim(), 16).expect("a mask of signals") & 2 != 0
        };
        while !catches_sigint(child.id()) {
            assert_eq!(child.try_wait().expect("a status"), None, "the program has ended by itself");
            std::thread::yield_now();
        }
        let kill = Command::new("sh").args(["-c", &format!("kill -INT {}", child.id())]).status();
        assert!(kill.expect("there is a shell").success());
    }

    fn start(arguments: &[&str]) -> Child {
        program(arguments).stdout(Stdio::piped()).stderr(Stdio::null()).spawn().expect("the program starts")
    }

    #[test]
    fn ctrl_c_ends_a_search_with_its_result_and_without_success() {
        for command in [ENDLESS_SWARM, ENDLESS_EXPLORATION, "bugs --find all"] {
            let mut child = start(&words(&format!("{command} --json")));
            interrupt(&mut child);
            let output = child.wait_with_output().expect("the program ends");
            assert_eq!(output.status.code(), Some(130), "{command}");
            assert_eq!(last_object(&stdout(&output))["stopped_early"], "interrupt", "{command}");
        }
    }

    #[test]
    fn a_swarm_reports_failures_as_they_come_and_keeps_them_at_ctrl_c() {
        let folder = path_text(&empty_folder("interrupted_swarm"));
        let command = format!("{ENDLESS_SWARM} --bug half_quorum --for 5s --keep-going --shrink --json --out");
        let mut child = start(&[&words(&command)[..], &[&folder]].concat());
        let (mut reader, mut printed) = (BufReader::new(child.stdout.take().expect("a pipe")), String::new());
        reader.read_line(&mut printed).expect("the first failure");
        interrupt(&mut child);
        reader.read_to_string(&mut printed).expect("the rest");
        assert_eq!(child.wait().expect("the program ends").code(), Some(1));

        let mut failures = json_lines(&printed);
        let summary = failures.pop().expect("a summary");
        assert_eq!((&summary["stopped_early"], &summary["failed"]), (&"interrupt".into(), &failures.len().into()));
        assert_eq!(summary["next_seed"].as_u64().map(|seed| seed % 3), Some(2), "{summary}");
        assert_eq!(std::fs::read_dir(&folder).expect("the folder exists").count(), failures.len());
        assert_eq!(failures[0]["fully_shrunk"], true);
        for failure in [&failures[0], &failures[failures.len() - 1]] {
            run_with_status(0, &["run", failure["file"].as_str().expect("a file")]);
        }
    }
}
