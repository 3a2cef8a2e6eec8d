//! Programs that exit, hang, flood, print other things or fork.

use std::process::Command;
use std::time::{Duration, Instant};

use crate::common::{Ended, Folder, each_at_once, source};

/// Runs a shell script as the program. In it, `$0` is our Raft in Python, and `$1` a file for process IDs.
fn test_script(folder: &Folder, script: &str) -> Ended {
    folder.finish(&mut script_command(folder, script))
}

fn script_command(folder: &Folder, script: &str) -> Command {
    let (raft, ids) = (source("tests/addons/tester/raft.py"), folder.path("ids"));
    folder.command(&["--only", "calm", "--junit", "out.xml", "--", "sh", "-c", script, &raft, ids.to_str().unwrap()])
}

fn wait_until(what: &str, is_done: impl Fn() -> bool) {
    let start = Instant::now();
    while !is_done() {
        assert!(start.elapsed() < Duration::from_secs(60), "{what}");
        std::thread::sleep(Duration::from_millis(20));
    }
}

fn wait_until_all_have_ended(folder: &Folder) {
    let runs = |id: &str| {
        let status = std::fs::read_to_string(format!("/proc/{id}/stat"));
        status.is_ok_and(|status| !status.contains(") Z "))
    };
    assert!(folder.read("ids").lines().count() >= 3);
    wait_until("a process is left behind", || !folder.read("ids").lines().any(runs));
}

#[test]
fn a_program_that_cannot_be_tested_gets_one_sentence_and_status_2() {
    let cases = [
        (
            "echo 'no module named x' >&2; exit 3",
            &["ended (exit status: 3) before responding to `init`", "no module named x"][..],
        ),
        ("exec sleep 600", &["did not respond to `init` within 20 s", "flush stdout"]),
        ("exec yes", &["did not respond to `init` within 20 s"]),
        ("exec cat /dev/zero", &["did not respond to `init` within 20 s"]),
        (
            r#"python3 "$0" | sed -u 's/"dest": "n.", "body": {"type": "request_vote"/"dest": "lin-kv", "body": {"type": "x"/'"#,
            &["`lin-kv`, which does not exist"],
        ),
    ];
    each_at_once(&cases, |(script, texts)| {
        let folder = Folder::new();
        test_script(&folder, script).expect(2, texts);
        assert!(folder.read("out.xml").contains(r#"errors="1""#));
    });
    Folder::new().test(&["--", "no-such-program"]).expect(2, &["cannot find `no-such-program` or its interpreter"]);
}

#[test]
fn the_starters_answer_init_and_are_told_what_comes_next() {
    let folder = Folder::new();
    let built = Command::new("go")
        .args(["build", "-o", "starter", &source("templates/starter/raft.go")])
        .current_dir(folder.path(""))
        .status();
    assert!(built.unwrap().success());
    let programs = [
        vec!["python3".to_string(), source("templates/starter/raft.py")],
        vec![folder.path("starter").display().to_string()],
    ];
    each_at_once(&programs, |program| {
        let words: Vec<&str> = ["--"].into_iter().chain(program.iter().map(String::as_str)).collect();
        Folder::new().test(&words).expect(2, &["no node sent a message to another node within 15 s of `init`"]);
    });
}

#[test]
fn other_output_stays_text_and_does_not_fail_a_test() {
    let folder = Folder::new();
    let noise = r"printf '\033[31m<b>&\377\n'; yes noise >&2 &";
    let ended = test_script(&folder, &format!(r#"{noise} exec python3 "$0""#));
    ended.expect(0, &["no message on standard output; use standard error: <b>&"]);

    let ended = test_script(&folder, r#"printf '\033[2J</failure>\n' >&2; exec python3 "$0" --mistake answer_early"#);
    ended.expect(1, &["\n  </failure>"]);
    assert!(!ended.stdout.contains('\x1b'));
    assert!(folder.read("out.xml").contains("\n  &lt;/failure&gt;"));
}

#[test]
fn a_leader_that_floods_loses_messages_and_passes() {
    let flood = r#"python3 "$0" | while read -r line; do
        case $line in *'"entries": []'*) yes "$line" | head -n 50;; *) printf '%s\n' "$line";; esac; done"#;
    test_script(&Folder::new(), flood).expect(0, &["faster than the network takes them"]);
}

#[test]
fn a_program_that_counts_its_nodes_from_n0_gets_those_names() {
    let script = r#"read -r init; case $init in *'"n0"'*) ;; *) exit 1;; esac; { echo "$init"; cat; } | python3 "$0""#;
    test_script(&Folder::new(), script).expect(0, &[]);
}

const FORKS: &str = r#"sleep 600 & echo $! >> "$1"; echo $$ >> "$1";"#;

#[test]
#[cfg(target_os = "linux")]
fn no_process_is_left_even_if_it_has_left_its_group() {
    let folder = Folder::new();
    test_script(&folder, &format!(r#"{FORKS} setsid sleep 600 & echo $! >> "$1"; exec python3 "$0""#)).expect(0, &[]);
    wait_until_all_have_ended(&folder);
}

#[test]
#[cfg(target_os = "linux")]
fn no_process_is_left_after_ctrl_c_or_a_kill() {
    for (signal, status) in [("-INT", Some(130)), ("-TERM", Some(143)), ("-KILL", None)] {
        let folder = Folder::new();
        let command =
            script_command(&folder, &format!("trap '' INT TERM HUP; {FORKS} exec setsid sleep 600")).spawn().unwrap();
        wait_until("the nodes start", || folder.path("ids").exists() && folder.read("ids").lines().count() == 6);
        assert!(
            Command::new("sh").args(["-c", &format!("kill {signal} {}", command.id())]).status().unwrap().success()
        );
        assert_eq!(command.wait_with_output().unwrap().status.code(), status);
        wait_until_all_have_ended(&folder);
        wait_until("a folder is left behind", || folder.path("tmp").read_dir().unwrap().next().is_none());
    }
}
