//! Looks for the smallest sets of faults whose undoing changes the outcome.

use super::faults::Fault;
use super::runner::{Change, ExperimentRunner, Finding, OutOfSteps};

/// An answer names no more causes than this.
const MOST_CAUSES: usize = 3;
/// So many faults are tried in pairs, the most suspect ones.
const MOST_PAIRED: usize = 12;

/// Faults that together are a cause.
pub(super) type Cause<'f> = (Vec<&'f Fault>, Finding);

/// Adds the causes to `found` as it goes, so that they stay if the steps run out.
pub(super) fn find_causes<'f>(
    runner: &mut ExperimentRunner<'_>,
    faults: &'f [Fault],
    found: &mut Vec<Cause<'f>>,
) -> Result<(), OutOfSteps> {
    test_each(runner, faults.iter().map(|fault| vec![fault]).collect(), found)?;
    if !found.is_empty() {
        return Ok(());
    }
    let paired = &faults[..faults.len().min(MOST_PAIRED)];
    let pairs = (1..paired.len()).flat_map(|last| paired[..last].iter().map(move |first| vec![first, &paired[last]]));
    test_each(runner, pairs.collect(), found)?;
    if !found.is_empty() || faults.len() <= 2 {
        return Ok(());
    }
    // There are too many larger sets to try them all. This undoes everything, and then puts back what does not matter.
    let all: Vec<&Fault> = faults.iter().collect();
    let Some(finding) = runner.test(&undoing(&all))? else { return Ok(()) };
    let mut smallest = (all, finding);
    for index in (0..faults.len()).rev() {
        let mut fewer = smallest.0.clone();
        fewer.remove(index);
        if let Some(finding) = runner.test(&undoing(&fewer))? {
            smallest = (fewer, finding);
        }
    }
    found.push(smallest);
    Ok(())
}

fn test_each<'f>(
    runner: &mut ExperimentRunner<'_>,
    sets: Vec<Vec<&'f Fault>>,
    found: &mut Vec<Cause<'f>>,
) -> Result<(), OutOfSteps> {
    for set in sets {
        if found.len() == MOST_CAUSES {
            break;
        }
        let Some(finding) = runner.test(&undoing(&set))? else { continue };
        // Without a crash there is no wipe either, so the crash is no cause of its own.
        let is_skipped = |fault: &&Fault| fault.undo.from.is_some_and(|index| finding.example.skipped.contains(&index));
        if !found.iter().any(|(earlier, _)| earlier.iter().all(is_skipped)) {
            found.push((set, finding));
        }
    }
    Ok(())
}

/// The change that undoes all these faults.
pub(super) fn undoing(faults: &[&Fault]) -> Change {
    let mut changes = faults.iter().map(|fault| &fault.undo);
    let first = changes.next().cloned().unwrap_or_default();
    changes.fold(first, Change::and)
}
