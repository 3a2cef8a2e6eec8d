// The rules that came with scenario format 6 are on in that format, off in format 5, and can be turned off one by one.
use raft_playground::scenario::{Run, Scenario};

const RULES: [&str; 3] = ["patient_probes", "keep_needed_entries", "retries_renew"];

fn value_of(rule: &str, scenario: &str) -> String {
    let run = Run::new(&Scenario::parse(scenario).expect("a scenario")).expect("a run");
    let option = run.cluster().options().into_iter().find(|option| option.name == rule).expect("an option");
    option.value.to_string()
}

fn main() {
    for rule in RULES {
        assert_eq!(value_of(rule, "format = 6"), "true");
        assert_eq!(value_of(rule, "format = 5"), "false");
        assert_eq!(value_of(rule, &format!("format = 6\n{rule} = false")), "false");
    }
}
