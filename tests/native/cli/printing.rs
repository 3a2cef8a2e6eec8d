//! Standard output and standard error: closed, full, with colours, and with users' text.

use std::net::Shutdown;
use std::os::fd::OwnedFd;
use std::os::unix::net::UnixStream;

use crate::common::cli::{
    FAILS, assert_contains, folder_with, json_lines, names_in, output_of, program, shell, stderr, stdout, write_file,
};
use crate::common::sources::{read_files, without_comments_and_strings, without_tests};

/// An output whose reader has gone. With a pipe, a process that another test is just starting could hold it open.
fn closed() -> OwnedFd {
    let (writer, _) = UnixStream::pair().expect("two sockets");
    writer.shutdown(Shutdown::Both).expect("the socket can be closed");
    writer.into()
}

#[test]
fn a_run_whose_reader_has_gone_writes_its_files_and_keeps_its_status() {
    for (scenario, status) in [("script = 'timeout n1'", 0), (FAILS, 1)] {
        let folder = folder_with("closed_run", &[("s", scenario)]);
        let mut run = program(&["run", "s", "--history", "h", "--save", "o"]);
        let found = run.current_dir(&folder).stdout(closed()).stderr(closed()).status().expect("the program starts");
        assert_eq!((found.code(), names_in(&folder).as_str()), (Some(status), "h o s"));
    }
    let refused = program(&["run", "nowhere"]).stderr(closed()).status().expect("the program starts");
    assert_eq!(refused.code(), Some(2));
}

#[test]
fn a_long_command_ends_when_its_reader_has_gone_although_it_prints_nothing() {
    // At its end, this run would report its failure.
    let folder = folder_with("unread", &[("s", "script = 'at 170000s expect no leader'")]);
    let output = program(&["why", "s", "leader"]).current_dir(folder).stdout(closed()).output();
    let output = output.expect("the program starts");
    assert_eq!((output.status.code(), stderr(&output).as_str()), (Some(141), ""));
}

#[test]
#[cfg(target_os = "linux")]
fn a_full_disk_gets_one_sentence_and_is_never_a_success() {
    let folder = folder_with("full", &[("s", FAILS)]);
    let sentence = "raft-playground: cannot write to stdout: No space left on device (os error 28)\n";
    let commands = "list, bugs, exercise, watch --json, why election leader, run election, new -, man, --help";
    for command in commands.split(", ") {
        let output = shell(&folder, &format!("raft-playground {command} > /dev/full"));
        assert_eq!((output.status.code(), stderr(&output).as_str()), (Some(2), sentence), "{command}");
    }
    for (command, status) in [
        ("run s --save o > /dev/full", 1),
        ("run s 2> /dev/full", 1),
        ("run nowhere 2> /dev/full", 2),
        ("run election --save /dev/fd/3 3> /dev/full", 2),
        ("run election --save - 2> /dev/full", 2),
    ] {
        assert_eq!(shell(&folder, &format!("raft-playground {command}")).status.code(), Some(status), "{command}");
    }
    assert_eq!(names_in(&folder), "o s");
}

#[test]
fn control_characters_of_users_are_shown_as_text() {
    const TEXT: &str = "\x1b[31m\x07\u{9b}\u{202e}";
    let escaped = r"\u001b[31m\u0007\u009b\u202e";
    // A value cannot have control characters, but it can change the direction of the text.
    let scenario = format!("title = \"{escaped}\"\nscript = 'when leader put c1 a \u{202e}'\nlength = '1s'");
    let folder = folder_with("control", &[("s", &scenario), ("bad", &format!("title = {TEXT}")), (TEXT, FAILS)]);
    let put = format!("watch 400ms_put_c1_a_{TEXT}");
    let by_name = ["run ", "run no", "run s --for ", "run s --seed ", "run s --", "why s ", "check no", "bugs ", ""];
    let by_name = by_name.map(|start| format!("{start}{TEXT}"));
    let by_content = ["run s", "run s --json", "run s --history -", "run bad", "why s client_c1", &put];
    for command in by_content.into_iter().chain(by_name.iter().map(String::as_str)) {
        let mut program = program(&["--color", "always"]);
        let output = program.args(command.split(' ').map(|word| word.replace('_', " "))).current_dir(&folder).output();
        let output = output.expect("the program starts");
        let printed = stdout(&output) + &stderr(&output);
        assert!(!printed.contains(['\x07', '\u{9b}', '\u{202e}']), "{command:?}: {printed:?}");
        assert!(printed.to_lowercase().contains("\\u202e") || printed.contains("$(printf"), "{command:?}: {printed:?}");
    }
    let summary = json_lines(&stdout(&shell(&folder, "raft-playground run s --json"))).pop().expect("a last line");
    assert_eq!(summary["requests"][0]["value"], "\u{202e}");
}

#[test]
fn a_very_long_line_is_cut_except_in_a_scenario() {
    let long = "x".repeat(5_000);
    let valid = format!("title = '{long}'\nscript = 'timeout n1'");
    let folder = folder_with("long_line", &[("s", &valid), ("bad", &format!("script = '{long}'"))]);
    for command in ["run s", "run bad", &format!("run --{long}"), &format!("run {long}")] {
        let output = shell(&folder, &format!("raft-playground {command}"));
        let printed = stdout(&output) + &stderr(&output);
        assert!(printed.contains("xxx") && printed.lines().all(|line| line.len() < 2_000), "{command:.20}");
    }
    assert!(stdout(&shell(&folder, "raft-playground run s --save -")).contains(&long));
}

#[test]
fn printed_commands_can_be_pasted() {
    for name in ["my run.toml", "it's $HOME;*", "-x.toml", "\x1b\t"] {
        let folder = folder_with("pasted", &[]);
        let start = |arguments: &[&str]| program(arguments).current_dir(&folder).output().expect("the program starts");
        let paste = |printed: &str| shell(&folder, printed.split_once(" with: ").expect("a command").1).status.code();
        assert_eq!(paste(&stdout(&start(&["new", "--", name]))), Some(0), "{name:?}");
        write_file(&folder.join(name), FAILS);
        assert_eq!(paste(&stderr(&start(&["run", "--for", "1s", "--", name]))), Some(1), "{name:?}");
    }
}

#[test]
fn colours_come_only_on_request_and_never_in_json() {
    let folder = folder_with("colours", &[]);
    for (command, has_colours) in [
        ("raft-playground watch", false),
        ("raft-playground watch --color always", true),
        ("NO_COLOR=1 raft-playground --color=always watch", true),
        ("raft-playground --color=always watch --json", false),
        ("CLICOLOR_FORCE=1 raft-playground watch", true),
        ("CLICOLOR_FORCE=1 raft-playground watch --color never", false),
        ("raft-playground run --help", false),
        ("raft-playground run --help --color always", true),
    ] {
        let output = shell(&folder, &format!("unset NO_COLOR CLICOLOR_FORCE; {command}"));
        assert_eq!((output.status.code(), output.stdout.contains(&0x1b)), (Some(0), has_colours), "{command}");
    }
}

#[test]
fn completions_and_the_manual_page_know_the_options_of_commands() {
    for shell in ["bash", "zsh", "fish", "powershell", "elvish"] {
        assert_contains(&output_of(&["completions", shell]), &["new-protocol", "max-states"]);
    }
    assert_contains(&output_of(&["man"]), &[".TH raft-playground 1", ".SH \"COMMAND explore\"", r"\-\-max\-states"]);
}

#[test]
fn bash_completes_the_options_of_a_command() {
    for (command, start, option) in [("run", "--hi", "--history"), ("new-lab", "--so", "--solution")] {
        let script = format!(
            "source <(raft-playground completions bash); COMP_WORDS=(raft-playground {command} {start}); COMP_CWORD=2; \
             _raft__playground raft-playground {start} {command}; echo $COMPREPLY"
        );
        assert_eq!(stdout(&shell(".".as_ref(), &format!("bash -c '{script}'"))).trim(), option);
    }
}

#[test]
fn no_command_prints_or_writes_past_the_output_module() {
    let forbidden = "::stdout ::stderr Stdout Stderr std::print std::eprint eprint! dbg! fs::write fs::rename File::create OpenOptions";
    // These fill folders that are new or temporary, the cache, and the folders of a room server and of a node. `steer`
    // takes over the terminal.
    let exempt = [
        "output/",
        "source.rs",
        "page.rs",
        "room/server/store/",
        "private_files.rs",
        "node/folder.rs",
        "steer/mod.rs",
        "command/mit",
    ];
    let is_exempt = |file: &str| exempt.iter().any(|part| file.contains(part));
    let folders = ["cli/", "host/", "addons/"];
    let is_command = |file: &str| folders.iter().any(|folder| file.starts_with(folder)) && !file.contains("tests");
    for (file, source) in read_files("src", ".rs").iter().filter(|(file, _)| is_command(file) && !is_exempt(file)) {
        let code = without_tests(&without_comments_and_strings(source));
        let found: Vec<&str> = forbidden.split(' ').filter(|name| code.contains(name)).collect();
        assert!(found.is_empty(), "{file} uses {found:?}: use src/host/output/");
    }
}
