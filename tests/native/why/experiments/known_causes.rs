//! Situations whose causes are known. Each transcript in `tests/golden/why/causes/` states them in its description and
//! records the answer, and here the judge plays the experiments of that answer.

use std::collections::BTreeSet;

use super::judge::{Baseline, flaws, kinds_in, report};
use crate::common::sources::read_files;
use crate::why::transcripts::Transcript;

#[test]
fn no_answer_about_known_causes_has_a_flaw_and_every_kind_of_claim_occurs() {
    let mut seen = BTreeSet::new();
    let mut wrong = Vec::new();
    for transcript in Transcript::read_all("tests/golden/why/causes") {
        for asked in &transcript.questions {
            let run = transcript.run_for(asked);
            let question = asked.text();
            let answer = run.explain(question).expect(question);
            seen.extend(kinds_in(&answer));
            let flaws = flaws(&Baseline::of(&run, None), question, &answer);
            if !flaws.is_empty() {
                wrong.push(format!("{}: {}", transcript.path, report(question, &answer, &flaws)));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));

    for (file, source) in read_files("src/playground/explain/experiments", ".rs") {
        let calls = source.split("claim!(").skip(1).chain(source.split("reason!(").skip(1));
        for kind in calls.filter_map(|rest| rest.trim_start().strip_prefix('"')?.split('"').next()) {
            assert!(seen.contains(kind), "{file}: no answer had `{kind}`");
        }
    }
}
