//! Faults of all kinds that often do no harm. `patterns.rs` explains the notation.

use std::ops::Range;

use raft_playground::types::{Span, Time};

use super::super::patterns::{Cast, Line};
use crate::common::random::Random;

/// For any protocol. If a pattern has several lines, the last is the repair.
const ANY_PROTOCOL: &[&str] = &[
    "0 cut $F--$G; {50..700} heal $F--$G",
    "0 cut $F->$L; {50..700} heal $F->$L",
    "0 cut c2->$X; {50..700} heal c2->$X",
    "0 isolate @F; {30..400} heal",
    "0 partition $F $G | $REST; {30..200} heal",
    "0 crash $X; {50..700} restart $X",
    "0 crash @F; {50..700} restart $F",
    "0 pause $X; {20..400} resume $X",
    "0 pause @F; {20..700} resume $F",
    "{0|0|start} loss all {1..5}%; {100..900} loss all 0%",
    "0 loss $L--$F {5..40}%; {100..900} loss $L--$F 0%",
    "{0|0|start} duplication all {5..40}%; {100..900} duplication all 0%",
    "{0|0|start} reordering all {5..40}%; {100..900} reordering all 0%",
    "0 latency $X--$F {25..70}ms; {100..900} latency $X--$F 10ms..20ms",
    "0 latency all 15ms..{21..35}ms; {100..900} latency all 10ms..20ms",
    "{0|0|start} disk $X {1..30}ms; {100..900} disk $X 0ms",
    "{0|0|start} drift $X {+|-}{1..20}%; {100..900} drift $X +0%",
    "0 drop {$L->$F|$F->$L}",
];

const RAFT: &[&str] = &[
    "{0|start} set {batch 8|window 4|hints false|snapshot_every 20|ack_committed true|chunk 64}",
    "0 set heartbeat {30|40|70}ms; {100..900} set heartbeat 50ms",
    "0 set election 200ms..400ms $F",
    "{0|start} set bug {forget_vote|length_only|count_votes_of_old_term|commit_old_term}; {100..900} set bug none",
    "0 crash $F; 10 wipe $F; {20..300} restart $F",
    "0 get c2 a by {index|log|follower|local}",
    "0 timeout {@L heartbeat|@F}",
    "0 tell {@L|@F} compact",
    "0 tell @L transfer $F",
    "0 start $N; 10 tell @L {learn|add} $N; {300..900} tell @L remove $N",
];

/// One fault: between `settled` and the planted ones at `plot.start`, shortly after those, or at any time up to the
/// question at `plot.end`. Half of those that have a repair stay in force.
pub(super) fn draw_noise(
    protocol: &str,
    cast: &Cast,
    settled: Time,
    plot: Range<Time>,
    random: &mut Random,
) -> Vec<Line> {
    let for_raft = if protocol == "raft" { RAFT } else { &[] };
    let pattern = random.choose(&[ANY_PROTOCOL, for_raft].concat());
    let beginning = plot.start..plot.end.min(plot.start + Span::millis(200));
    let periods = [settled..plot.start, beginning, plot];
    let period = &periods[random.below(periods.len())];
    let millis = usize::try_from(period.end.since(period.start).0 / 1000).expect("a short run");
    let onset = period.start + Span::millis(random.below(millis) as u64);

    let mut cast = cast.clone();
    cast.shuffle(random);
    let mut lines = cast.lines(pattern, onset, random);
    let has_repair = lines.len() > 1;
    if has_repair && random.below(2) == 0 {
        lines.pop();
    }
    lines
}
