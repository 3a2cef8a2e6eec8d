use crate::scenario::{Line, Run, Scenario, shipped};
use crate::types::Span;

const ELECTED: &str = "say \"n1 leads.\"\ntimeout n1\nsettle";

fn file(script: &str) -> String {
    format!("num_nodes = 3\nscript = '''\n{script}\n'''")
}

fn scenario(script: &str) -> Scenario {
    Scenario::parse(&file(script)).expect("a scenario")
}

fn played(scenario: &Scenario) -> Run {
    let mut run = Run::new(scenario).expect("valid settings");
    run.play(&mut |_| ()).expect("the script holds");
    run
}

fn missing(run: &Run) -> Option<String> {
    run.pointers_since(0).missing.map(|missing| missing.failure.to_string())
}

#[test]
fn a_line_is_written_in_one_spelling_and_only_such_a_file_needs_format_8() {
    for (typed, written) in [
        ("point entries 10 on n1 n3", "point entry 10 on n1 n3"),
        ("Point Entries 4 – 6 on S1, S2 # why", "point entries 4-6 on n1 n2"),
        ("when leader point copies of entry 2 on leader", "when leader point copies of entry 2 on leader"),
        ("point server n1 n3", "point servers n1 n3"),
        ("point stores n2", "point store n2"),
        ("point commit_index n1", "point commitIndex n1"),
        ("point NextIndex n1", "point nextIndex n1"),
        ("when no violation point matchIndex n1", "when no violation point matchIndex n1"),
    ] {
        let read = scenario(typed);
        let text = read.to_string();
        assert!(text.starts_with("format = 8\n") && text.ends_with(&format!("\n{written}\n'''\n")), "{text}");
        assert_eq!(Scenario::parse(&text), Ok(read));
    }
    assert!(scenario("note \"point servers n1\"").to_string().starts_with("format = 7\n"));
}

#[test]
fn a_malformed_line_gets_advice() {
    for (typed, advice) in [
        ("point", "expected `point entry 3 on n1 n2`"),
        ("point entry 3", "such as `point entry 3 on n1 n2`"),
        ("point n1 n2", "write `point servers n1 n2`"),
        ("point at entry 3 on n1", "write `point entry 3 on n1`"),
        ("point stors n1", "Did you mean `stores`?"),
        ("point entry 0 on n1", "a whole number from 1"),
        ("point entries 6-4 on n1", "is backwards"),
        ("point nextIndex n1 n2", "name the leader"),
        ("point servers c1", "`c1` is not a node"),
        ("point server n1 at 1s", "write `at 1s point server n1`"),
    ] {
        let why = Scenario::parse(&file(typed)).expect_err(typed).why;
        assert!(why.contains(advice), "{typed}: {why}");
    }
    let (_, warnings) = Scenario::parse_with_warnings(&file("point server n1\nsay \"A.\"\npoint server n2")).unwrap();
    assert_eq!(warnings.iter().map(|warning| warning.line).collect::<Vec<_>>(), [3]);
}

#[test]
fn a_pointer_has_the_step_of_its_line_and_the_node_that_had_the_role_then() {
    let run = played(&scenario(&format!("{ELECTED}\npoint nextIndex leader\ncrash n1\npoint entry 1 on n1 n3")));
    let steps = run.cluster().steps();
    let found = run.pointers_since(0).found;
    let found: Vec<_> = found.iter().map(|it| (it.step, it.pointer.nodes.to_string(), it.pointer.first)).collect();
    assert_eq!(found, [(steps - 1, "n1".to_string(), None), (steps, "n1 n3".to_string(), Some(1))]);
    assert_eq!(run.pointers_since(4).found.len(), 1);
}

#[test]
fn a_missing_target_is_reported_to_the_author_but_never_fails_a_run() {
    for (line, why) in [
        ("point entries 1-2 on n1", "n1 has no entry 2 (its log ends at 1)"),
        ("point entry 18446744073709551615 on n1", "its log ends at 1"),
        ("tell n1 compact\npoint copies of entry 1 on n1", "its log starts at 2"),
        ("point servers n4", "there is no n4"),
        ("point matchIndex n2", "n2 does not lead"),
        ("crash n1\npoint nextIndex n1", "n1 is down"),
        ("crash n1\npoint store leader", "no node leads"),
    ] {
        let error = missing(&played(&scenario(&format!("{ELECTED}\n{line}")))).expect(line);
        assert!(error.contains(why), "{error}");
    }
}

#[test]
fn after_a_visitors_step_a_pointer_without_a_target_vanishes() {
    let mut run = Run::new(&scenario(&format!("{ELECTED}\npoint entry 1 on n3\npoint entry 1 on n2"))).unwrap();
    run.cluster_mut().apply("crash n3").unwrap();
    run.play(&mut |_| ()).unwrap();
    for run in [&played(&run.saved()), &run] {
        assert_eq!((run.pointers_since(0).found.len(), missing(run)), (1, None));
    }
}

#[test]
fn a_run_stops_at_the_same_moments_with_and_without_the_lines() {
    let lines =
        ["say \"A.\"", "timeout n1", "settle", "expect leader", "at 1s", "say \"B.\"", "at 2s", "at 3s crash n1"];
    let stops = |separator: &str, go_on: &dyn Fn(&mut Run)| {
        let mut run = Run::new(&scenario(&(lines.join(separator) + separator))).unwrap();
        let stop = |_| {
            go_on(&mut run);
            (run.cluster().moment(), run.cluster().hash(), run.script_position().by_hand)
        };
        (0..300).map(stop).collect::<Vec<_>>()
    };
    let step = |run: &mut Run| assert!(run.step());
    let play = |run: &mut Run| {
        if run.advance(Span::secs(1)) == Ok(0) && run.script_position().by_hand {
            run.step();
        }
    };
    assert_eq!(stops("\npoint server n1\n", &step), stops("\n", &step));
    assert_eq!(stops("\npoint server n1\n", &play), stops("\n", &play));
}

#[test]
fn every_built_in_story_has_its_targets() {
    for (name, text) in shipped() {
        let scenario = Scenario::parse(text).expect("a scenario");
        if scenario.script.iter().any(Line::is_point) {
            assert_eq!(missing(&played(&scenario)), None, "{name}");
        }
    }
}
