//! `violation`: which guarantee was broken first, and how?

use crate::playground::explain::mechanisms::{cite, faults, serving};
use crate::playground::explain::{Diagnosis, Facts, Finding, Run};
use crate::protocol::view::Landmark;

/// Notes the first violation, or else that there is none and which guarantees are not checked. The caller makes a
/// violation the subject, as it does for any other question.
pub(super) fn diagnose(run: &Run<'_>) -> Diagnosis {
    let mut facts = Facts::default();
    if let Some(broken) = &run.view.violation {
        facts.add(Finding::Violation);
        facts.add(Finding::Guarantee);
        let step = run.record.index_of_step(broken.steps);
        match step.filter(|index| run.step(*index).event_marked_as(Landmark::Violation).is_some()) {
            Some(index) => facts.add(serving::find_lease_read(run, index)),
            None => cite::note_unrecorded(run, &mut facts),
        }
    } else {
        facts.add(Finding::NoViolation);
        for gap in run.source.gaps() {
            facts.add(Finding::NotChecked(gap.invariant));
        }
    }
    faults::note_broken_assumptions(run, &mut facts);
    Diagnosis::new(run, None, facts)
}
