//! Faults that would do harm by themselves, but come too late to have caused what the question is about.

use std::ops::Range;

use raft_playground::playground::Playground;
use raft_playground::types::{Span, Time};

use super::super::patterns::{Cast, Line};
use crate::common::random::Random;

/// The leader stays in office for a while, but reaches no majority.
const STALLS: &[&str] = &["0 isolate @L", "0 isolate @L", "0 loss all 100%"];
/// The same for a cluster of three or four nodes, where no further takeover can follow.
const SMALL_CLUSTER_STALLS: &[&str] = &["0 crash $F; 0 crash $G", "0 pause $F; 0 pause $G"];
const VACANCIES: &[&str] = &["0 crash @L", "0 crash @L", "0 pause @L"];

/// Shorter than the default election timeout, so the question comes before the next election.
const LAST_MOMENTS: Span = Span::millis(140);

/// One fault within `period`, which ends with the question. `run` has come to that question and provides the roles.
/// None if the period is too short.
pub(super) fn draw_later_fault(
    run: &Playground,
    period: Range<Time>,
    needs_leader: bool,
    random: &mut Random,
) -> Option<Vec<Line>> {
    let longest = period.end.since(period.start);
    let limit = random.choose(&[longest, longest.min(LAST_MOMENTS)]);
    let millis = usize::try_from(limit.0 / 1000).expect("a short run");
    if millis < 2 {
        return None;
    }
    let before_question = Span::millis(1 + random.below(millis - 1) as u64);
    let at = Time(period.end.0 - before_question.0);

    let mut patterns = STALLS.to_vec();
    if matches!(run.view(None).nodes.len(), 3 | 4) {
        patterns.extend(SMALL_CLUSTER_STALLS);
    }
    if !needs_leader {
        patterns.extend(VACANCIES);
    }
    let mut cast = Cast::in_run(run);
    cast.shuffle(random);
    Some(cast.lines(random.choose(&patterns), at, random))
}
