//! An event says only what its node knows.

use crate::common::clusters::{advance, apply_all, cluster, protocols};

#[test]
fn a_run_without_loss_has_no_event_that_claims_a_loss_or_a_crash() {
    let mut resends = 0;
    for protocol in protocols() {
        for seed in 1..=3 {
            let mut run = cluster(&format!("protocol={protocol} seed={seed} traffic=true"));
            apply_all(&mut run, &["reordering all 20%"]);
            let mut seen = 0;
            for _ in 0..50 {
                advance(&mut run, 100);
                for event in run.logged_events(seen) {
                    let text = &event.line.event.text;
                    let is_claim = |word: &str| ["lost", "dropped", "down", "crashed", "dead"].contains(&word);
                    assert!(!text.split(|c: char| !c.is_alphabetic()).any(is_claim), "{protocol}, seed {seed}: {text}");
                    resends += u32::from(event.kind == "entries-resent");
                    seen = event.line.number;
                }
            }
        }
    }
    assert!(resends > 0, "no leader took a late message for a lost one");
}
