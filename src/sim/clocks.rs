//! A node's clock and its timers.
//!
//! A node starts a timer with a range of durations, and the simulation draws one from it. If the clock runs 5% fast,
//! the timer fires after 1/1.05 of that duration.

use std::fmt;
use std::str::FromStr;

use crate::rng::{Purpose, Ratio, Rng};
use crate::types::{NodeId, Span, Spread, Time};

/// The rate of an accurate clock, in parts per million.
const MILLION: u64 = 1_000_000;
const PPM_PER_PERCENT: i32 = 10_000;

/// How much faster (or slower, if negative) than virtual time a clock runs. At most 50%. Its text is `+5%`, `-0.25%` or
/// `0%`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Drift {
    /// Parts per million.
    ppm: i32,
}

impl Drift {
    const MAX_PPM: i32 = 500_000;

    /// A drift in percent, limited to -50 to 50.
    pub fn percent(percent: i32) -> Drift {
        Drift { ppm: percent.saturating_mul(PPM_PER_PERCENT).clamp(-Self::MAX_PPM, Self::MAX_PPM) }
    }

    /// Whether the clock runs fast or slow.
    pub fn is_off(self) -> bool {
        self.ppm != 0
    }

    /// Whether the clock is off by more than this share.
    pub(crate) fn exceeds(self, bound: Ratio) -> bool {
        self.ppm.unsigned_abs() > bound.ppm()
    }

    /// What a clock with this drift does: `runs 5% fast`.
    pub(crate) fn told(self) -> String {
        match self.ppm {
            0 => "is accurate again".to_string(),
            1.. => format!("runs {} fast", self.magnitude_text()),
            _ => format!("runs {} slow", self.magnitude_text()),
        }
    }

    /// The drift in percent, without its sign and without trailing zeros: `5%`, `0.25%`.
    fn magnitude_text(self) -> String {
        let whole = self.ppm.abs() / PPM_PER_PERCENT;
        let fraction = self.ppm.abs() % PPM_PER_PERCENT;
        if fraction == 0 {
            return format!("{whole}%");
        }
        let decimals = format!("{fraction:04}");
        format!("{whole}.{}%", decimals.trim_end_matches('0'))
    }

    /// The virtual time that passes while this clock measures `span`.
    pub fn stretch(self, span: Span) -> Span {
        if !self.is_off() {
            return span;
        }
        let rate = MILLION.saturating_add_signed(self.ppm.into());
        Span(span.0.saturating_mul(MILLION) / rate)
    }
}

impl fmt::Display for Drift {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let sign = match self.ppm {
            0 => "",
            1.. => "+",
            _ => "-",
        };
        write!(f, "{sign}{}", self.magnitude_text())
    }
}

impl FromStr for Drift {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let wrong = || format!("`{text}` is not a drift: expected -50% to +50%, such as +5% or -0.25%");
        let (sign, share) = match text.strip_prefix('-') {
            Some(share) => (-1, share),
            None => (1, text.strip_prefix('+').unwrap_or(text)),
        };
        let ratio: Ratio = share.parse().map_err(|_: String| wrong())?;
        let ppm = sign * i32::try_from(ratio.ppm()).map_err(|_| wrong())?;
        if ppm.abs() > Self::MAX_PPM { Err(wrong()) } else { Ok(Drift { ppm }) }
    }
}

/// A running timer.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct RunningTimer {
    /// When the node started it.
    pub started: Time,
    /// When it fires.
    pub due: Time,
}

/// The timers of a node. Each has the index of its name in [`TimerName::ALL`](crate::protocol::TimerName::ALL).
#[derive(Clone, Debug)]
pub struct Timers {
    running: Vec<Option<RunningTimer>>,
    /// The timer that fires first, and when. Kept here because it is read far more often than it changes.
    first: Option<(Time, usize)>,
    /// How often the node has started each timer since the beginning of the run. Each start gets another random
    /// duration.
    starts: Vec<u64>,
    /// How fast the clock runs.
    pub drift: Drift,
}

impl Timers {
    pub(super) fn new(count: usize, drift: Drift) -> Self {
        Timers { running: vec![None; count], first: None, starts: vec![0; count], drift }
    }

    /// Starts or restarts a timer, with a random duration `within` a range, as measured by the clock of the node.
    pub(super) fn arm(&mut self, rng: Rng, node: NodeId, index: usize, within: Spread, now: Time) {
        self.starts[index] += 1;
        // The duration depends only on the node, the timer and its count, so nothing that happens elsewhere changes it.
        let cause = [(u64::from(node.0) << 8) | index as u64, self.starts[index]];
        let due = now + self.drift.stretch(rng.within(Purpose::Timer, cause, within));
        self.running[index] = Some(RunningTimer { started: now, due });
        let other_stays_first = self.first.is_some_and(|(first_due, first)| first != index && first_due < due);
        if !other_stays_first {
            self.find_first();
        }
    }

    /// Stops a timer. Returns it if it was running.
    pub(super) fn disarm(&mut self, index: usize) -> Option<RunningTimer> {
        let timer = self.running[index].take();
        if timer.is_some() {
            self.find_first();
        }
        timer
    }

    /// Stops all timers.
    pub(super) fn disarm_all(&mut self) {
        self.running.fill(None);
        self.first = None;
    }

    /// The timer with this index, if it is running.
    pub fn get(&self, index: usize) -> Option<RunningTimer> {
        self.running[index]
    }

    /// For each timer, whether it is running.
    pub(super) fn running(&self) -> impl Iterator<Item = bool> {
        self.running.iter().map(Option::is_some)
    }

    /// Changes when a timer fires, if it is running.
    pub(super) fn set_due(&mut self, index: usize, due: Time) {
        if let Some(timer) = &mut self.running[index] {
            timer.due = due;
        }
        self.find_first();
    }

    /// The timer that fires first, and when. If several fire at the same time, the one with the lowest index.
    pub(crate) fn next(&self) -> Option<(Time, usize)> {
        self.first
    }

    /// Recomputes `first`. It must be called after every change of `running` that could affect it.
    fn find_first(&mut self) {
        let running = self.running.iter().enumerate();
        self.first = running.filter_map(|(index, timer)| timer.map(|timer| (timer.due, index))).min();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timers_fire_early_on_a_fast_clock_and_late_on_a_slow_one() {
        let span = Span::millis(100);
        assert_eq!(Drift::default().stretch(span), span);
        assert_eq!(Drift::percent(25).stretch(span), Span::millis(80));
        assert_eq!(Drift::percent(-50).stretch(span), Span::millis(200));
    }

    #[test]
    fn timers_that_are_due_at_the_same_time_fire_in_order() {
        let mut timers = Timers::new(3, Drift::default());
        for index in [2, 0, 1] {
            timers.arm(Rng::new(1), NodeId(1), index, Spread::exactly(Span::millis(5)), Time::START);
        }
        let mut order = Vec::new();
        while let Some((due, index)) = timers.next() {
            assert_eq!(due, Time(5_000));
            timers.disarm(index);
            order.push(index);
        }
        assert_eq!(order, [0, 1, 2]);
    }

    #[test]
    fn parsing_a_drift_reverses_formatting_it() {
        for text in ["+5%", "-0.25%", "0%", "+50%"] {
            assert_eq!(text.parse::<Drift>().map(|d| d.to_string()), Ok(text.to_string()));
        }
        for wrong in ["+51%", "5", "--5%", ""] {
            assert!(wrong.parse::<Drift>().is_err(), "`{wrong}` was accepted");
        }
    }
}
