//! An answer names every fault behind a lost majority, even after the outage has ended, and none that did not matter.

use super::end_of;
use super::judge::{Baseline, flaws, report};

/// Both the late answer to c1 and the new leader have these causes.
const BOTH: &[&str] = &["client c1", "leader"];
const FIVE: &str = "num_nodes=5";

/// The settings, the script, the questions, and the steps that each answer names as causes.
const CASES: &[(&str, &str, &[&str], &str)] = &[
    ("", "timeout n1; at 200ms crash n3; at 300ms crash n1; put c1 b 2; at 5s restart n3", BOTH, "crash n1, crash n3"),
    ("", "timeout n1; at 300ms crash n1; put c1 b 2; at 350ms crash n3; at 2s restart n1", BOTH, "crash n1, crash n3"),
    ("", "timeout n1; at 200ms isolate n3; at 300ms crash n1; put c1 b 2; at 2s heal", BOTH, "crash n1, isolate n3"),
    ("", "timeout n1; at 200ms pause n3; at 300ms crash n1; put c1 b 2; at 2s resume n3", BOTH, "crash n1, pause n3"),
    (
        "",
        "timeout n1; at 200ms crash n3; crash n2; at 300ms crash n1; put c1 b 2; at 2s resume",
        BOTH,
        "crash n1, crash n2, crash n3",
    ),
    (
        FIVE,
        "timeout n1; at 200ms crash n3; drift n2 +1%; crash n4; at 300ms crash n1; put c1 b 2; at 2s restart n3",
        BOTH,
        "crash n1, crash n3, crash n4",
    ),
    (
        "protocol=viewstamped",
        "at 200ms pause n3; at 300ms crash n1; put c1 b 2; at 2s resume n3",
        BOTH,
        "crash n1, pause n3",
    ),
    // n1 to n3 are the acceptors, and n4 leads.
    (
        "protocol=multi_paxos num_leaders=2",
        "at 500ms crash n3; crash n2; at 600ms crash n4; put c1 b 2; at 2s restart n3",
        BOTH,
        "crash n2, crash n3, crash n4",
    ),
    // n1 does not know of n4, or of the third leader.
    (FIVE, "timeout n1; at 300ms isolate n1; at 1500ms crash n4; at 2s", &["leader"], "crash n4, isolate n1"),
    // Three of five are a majority.
    (FIVE, "timeout n1; at 200ms crash n3; at 300ms crash n1; put c1 b 2; at 2s restart n3", BOTH, "crash n1"),
    // n1 has outlasted the outage.
    ("", "timeout n1; at 200ms crash n2; crash n3; at 2s resume; at 2200ms crash n1; put c1 b 2", BOTH, "crash n1"),
    // n3 is back before any election begins.
    ("", "timeout n1; at 200ms crash n3; at 300ms crash n1; put c1 b 2; at 320ms restart n3", BOTH, "crash n1"),
    // The client is cut off for longer than the outage lasts.
    (
        "",
        "timeout n1; at 200ms cut c1--n1; put c1 b 2; at 1s crash n2; crash n3; at 2s resume; at 4s heal",
        &["client c1"],
        "cut c1--n1",
    ),
];

#[test]
fn an_answer_names_exactly_the_faults_that_have_cost_the_majority() {
    let mut wrong = Vec::new();
    for (settings, script, questions, causes) in CASES {
        let mut run = end_of(settings, script);
        super::advance(&mut run, 1500);
        let baseline = Baseline::of(&run, None);
        for question in *questions {
            let answer = run.explain(question).expect("an answer");
            let experiments = answer.claims[..answer.details_from].iter().filter_map(|claim| claim.experiment.as_ref());
            let faults = experiments.flat_map(|experiment| experiment.faults.iter().chain(&experiment.other_faults));
            let mut named = Vec::from_iter(faults.filter_map(|fault| Some(fault.values.get("step")?.to_string())));
            named.sort();
            let flaws = flaws(&baseline, question, &answer);
            if named.join(", ") != *causes || !flaws.is_empty() {
                wrong.push(format!("{script}\nnames {named:?}: {}", report(question, &answer, &flaws)));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
