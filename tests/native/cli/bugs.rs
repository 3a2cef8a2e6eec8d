//! The commands that are said to show an injected bug do show it, exactly as they are printed.

use raft_playground::internals::methods::*;
use raft_playground::internals::playground::bugs;
use raft_playground::protocol::Bug;

use crate::common::cli::{
    assert_contains, empty_folder, output_of, refusal_of, run_with_status, shell, stderr, stdout,
};
use crate::common::clusters::{protocols, scenario, start};

fn all_bugs() -> impl Iterator<Item = &'static Bug> {
    protocols().into_iter().flat_map(|protocol| bugs(protocol).expect("a protocol"))
}

fn read(path: &str) -> String {
    std::fs::read_to_string(format!("{}/{path}", env!("CARGO_MANIFEST_DIR"))).expect(path)
}

/// For a new bug, save the output of `bugs --find NAME` in `src/host/bug_runs/`, without its `expect violation`.
#[test]
fn the_command_under_watch_it_breaks_the_guarantee_of_each_bug() {
    let folder = empty_folder("watch_it");
    for Bug { name, breaks, .. } in all_bugs() {
        let explanation = output_of(&["bugs", name]);
        let (_, command) = explanation.split_once("Watch it: ").unwrap_or_else(|| panic!("{name} has no stored run"));
        let output = shell(&folder, command);
        assert_eq!(output.status.code(), Some(1), "{command}");
        let mut correct = scenario(&read(&format!("src/host/bug_runs/{name}.toml")));
        assert_eq!(correct.settings.bug.take().as_deref(), Some(*name));
        let mut control = start(&correct);
        // Correct nodes need not send the messages that the script delivers, so a line may be refused.
        let result = control.play(&mut |_| ());
        assert!(!control.cluster().has_violation(), "{name} is not the cause");
        if *breaks == "liveness" {
            assert_contains(&stderr(&output), &["does not hold"]);
            assert_contains(&stdout(&output), &["liveness demands"]);
            assert_eq!(result, Ok(()), "{name} is not the cause");
        } else {
            assert_contains(&stderr(&output), &[&format!(", {breaks} is broken: ")]);
        }
    }
    assert_contains(&refusal_of(&["run", "bug/forget_votes"]), &["`bug/forget_vote`"]);
}

#[test]
fn each_command_of_the_guides_that_injects_a_bug_breaks_its_guarantee() {
    let guides = ["bugs", "checking", "exploring", "swarm"].map(|name| read(&format!("docs/{name}.md"))).concat();
    let (folder, mut count) = (empty_folder("bugs_in_guides"), 0);
    let without_prompts = guides.lines().map(|line| line.trim_start_matches("$ "));
    for command in without_prompts.filter(|line| line.starts_with("raft-playground ")) {
        let Some(bug) = all_bugs().find(|bug| command.contains(bug.name)) else { continue };
        let chosen = command.split_whitespace().skip_while(|word| *word != "--invariant").nth(1);
        let (output, breaks) = (shell(&folder, command), chosen.unwrap_or(bug.breaks));
        let is_search = !command.starts_with("raft-playground bugs");
        assert_eq!(output.status.code(), Some(is_search.into()), "{command}");
        let expected = if is_search { format!("{breaks} is broken") } else { breaks.to_string() };
        assert_contains(&(stdout(&output) + &stderr(&output)), &[&expected]);
        count += 1;
    }
    assert!(count >= 7, "only {count} commands");
}

#[test]
fn a_swarm_with_a_bug_runs_the_protocol_of_this_bug() {
    let swarm = ["swarm", "--bug", "apply_rejected_put", "--for", "2s"];
    assert_contains(&stderr(&run_with_status(1, &swarm)), &["same-outcomes is broken"]);
    assert_contains(&refusal_of(&[&swarm[..], &["--protocol", "raft"]].concat()), &["apply_rejected_put"]);
}
