//! Draws runs until one has the planted faults as its cause, and the noise as none.
//!
//! A run is kept if it goes wrong with and without the noise, and is healthy without the planted faults. That still
//! lets noise be a true cause in four ways, which are excluded, too:
//!
//! - **Noise makes it worse.** A leader crashes, and a paused follower prevents the next election; or a request takes
//!   twice as long. So the run must go wrong in the same way without the noise.
//! - **Noise stands in for one of two planted faults,** as a third crash does. So each planted fault alone must do the
//!   same with and without the noise.
//! - **Noise stands in the way of the repair,** as when a node that is down is also cut off later. So to undo planted
//!   faults at the moment of the question must do the same with and without the noise.
//! - **One noise fault cancels another,** so that the run is healthy if just that one is left out. So the run must go
//!   wrong in the same way without each single one.
//!
//! Nothing asks whether the run also goes wrong with other seeds: a cause that depends on timing is still the cause.

use std::fmt;

use raft_playground::playground::Playground;
use raft_playground::playground::explain::Claim;
use raft_playground::types::{Span, Time};

use super::super::patterns::{Cast, FIRST_LEADER, Line, TypedStep, expand, scenario_file, size_pattern};
use super::super::trace::{Pace, Trace};
use super::noise::draw_noise;
use super::plots::{FaultKind, Plot};
use super::repairs::repair_of;
use super::symptoms::{Examination, Verdict};
use crate::common::random::Random;
use crate::common::settings::settings;

/// A plot that gives no run in so many attempts is faulty.
const MAX_ATTEMPTS: usize = 2000;
/// Shorter than the shortest backoff of a client, so no retry goes unseen.
const LOOK_EVERY: Span = Span::millis(15);

/// A step of a fault, as an answer names it.
#[derive(Clone)]
pub(super) struct FaultStep {
    step: String,
    /// None for a setting from the start.
    at: Option<Time>,
}

impl FaultStep {
    pub(super) fn is_named_by(&self, fault: &Claim) -> bool {
        let value = |name: &str| fault.values.get(name).map(ToString::to_string);
        value("step").as_ref() == Some(&self.step) && value("at") == self.at.map(|at| at.to_string())
    }
}

impl fmt::Display for FaultStep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.at {
            Some(at) => write!(f, "at {at} {}", self.step),
            None => write!(f, "from the start {}", self.step),
        }
    }
}

/// A run that has gone wrong, at the moment of its question.
pub(super) struct Case {
    pub(super) run: Playground,
    pub(super) question: String,
    /// The steps of each planted fault. The first fault is of the kind that is tested.
    pub(super) planted: Vec<Vec<FaultStep>>,
    pub(super) noise: Vec<FaultStep>,
    /// The run as a scenario file.
    pub(super) file: String,
}

impl Case {
    /// The seeds take the plots of a kind in turn, so a plot that seldom goes wrong is tested as often as any other.
    pub(super) fn generate(kind: &FaultKind, seed: u64) -> Case {
        let index = usize::try_from(seed).expect("a small seed") % kind.plots.len();
        let salt = kind.name.bytes().fold(0, |salt: u64, byte| salt.wrapping_mul(31).wrapping_add(byte.into()));
        let mut random = Random::new((salt ^ (seed << 1)) | 1);
        for _ in 0..MAX_ATTEMPTS {
            let draft = Draft::draw(&kind.plots[index], &mut random);
            if let Some(case) = draft.keep(&mut random) {
                return case;
            }
        }
        panic!("{}, seed {seed}: plot {index} gives no run to keep", kind.name);
    }
}

/// What a line of a draft belongs to. Faults have numbers.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Healthy,
    Planted(usize),
    Noise(usize),
}

impl Part {
    fn is_planted(self) -> bool {
        matches!(self, Part::Planted(_))
    }

    fn is_noise(self) -> bool {
        matches!(self, Part::Noise(_))
    }
}

struct DraftLine {
    part: Part,
    line: Line,
}

/// A run with all its faults, which can be played without some of them.
struct Draft {
    settings: String,
    /// In the order of their times.
    lines: Vec<DraftLine>,
    planted_count: usize,
    noise_count: usize,
    examination: Examination,
}

/// A draft that has been played up to its question.
struct Played {
    trace: Trace,
    typed: Vec<TypedStep>,
    accepted: Vec<AcceptedStep>,
}

struct AcceptedStep {
    part: Part,
    step: FaultStep,
}

impl Played {
    fn steps_of(&self, part: Part) -> Vec<FaultStep> {
        self.accepted.iter().filter(|it| it.part == part).map(|it| it.step.clone()).collect()
    }
}

impl Draft {
    fn draw(plot: &Plot, random: &mut Random) -> Draft {
        let protocol = expand(plot.protocol, random);
        let size = size_pattern(&protocol);
        let preset = if protocol == "raft" { "preset={paper|practice}" } else { "" };
        let usual = "seed={1..999999} num_clients={2|3} traffic={true|false}";
        let text = expand(&format!("protocol={protocol} {size} {preset} {usual} {}", plot.settings), random);
        let mut cast = Cast::of(&text);
        cast.shuffle(random);

        let onset = FIRST_LEADER + Span::millis(200 + random.below(2200) as u64);
        let asked = onset + Span::millis(expand(plot.asked, random).parse().expect("milliseconds"));
        let mut lines = Vec::new();
        let mut add = |part: Part, new: Vec<Line>| lines.extend(new.into_iter().map(|line| DraftLine { part, line }));
        for (index, fault) in plot.planted.iter().enumerate() {
            add(Part::Planted(index), cast.lines(fault, onset, random));
        }
        let has_own_request = plot.steps.contains("c1 x") || plot.planted.iter().any(|fault| fault.contains("c1 x"));
        let watches_traffic = settings(&text).traffic && !has_own_request;
        add(Part::Healthy, cast.lines(plot.steps, onset, random));
        if !has_own_request && !watches_traffic {
            add(Part::Healthy, cast.lines(plot.symptom.request_pattern(), onset, random));
        }
        let noise_count = 2 + random.below(3);
        for index in 0..noise_count {
            add(Part::Noise(index), draw_noise(&protocol, &cast, onset..asked, random));
        }
        lines.retain(|it| it.line.at.is_none_or(|at| at < asked));
        lines.sort_by_key(|it| it.line.at);

        let examination = Examination { symptom: plot.symptom, onset, asked, node: cast.follower(), watches_traffic };
        Draft { settings: text, lines, planted_count: plot.planted.len(), noise_count, examination }
    }

    /// Plays the draft without some parts. Steps that are refused are skipped.
    fn play(&self, is_left_out: &dyn Fn(Part) -> bool, pace: Pace) -> Played {
        let kept = self.lines.iter().filter(|it| !is_left_out(it.part));
        let from_start: Vec<&DraftLine> = kept.filter(|it| it.line.at.is_none()).collect();
        let added: Vec<String> = from_start.iter().map(|it| it.line.as_setting()).collect();
        let mut trace = Trace::start(&settings(&format!("{} {}", self.settings, added.join(" "))), pace);
        let mut accepted = Vec::new();
        for DraftLine { part, line } in from_start {
            let step = trace.run.parse_step(&line.step).expect("a step").to_string();
            accepted.push(AcceptedStep { part: *part, step: FaultStep { step, at: None } });
        }

        let mut typed = Vec::new();
        for DraftLine { part, line } in &self.lines {
            let Some(at) = line.at else { continue };
            // Without its fault, a read with `by` is still a read.
            let step = match line.step.split_once(" by ") {
                _ if !is_left_out(*part) => &line.step[..],
                Some((plain_read, _)) => plain_read,
                // These repair other faults, too, which must not change because this one is left out.
                None if matches!(&line.step[..], "heal" | "resume") => &line.step,
                None => continue,
            };
            let Some(taken) = trace.take(at, step) else { continue };
            let step = FaultStep { step: taken.recorded.clone(), at: Some(taken.when.at) };
            accepted.push(AcceptedStep { part: *part, step });
            typed.push(taken);
        }
        trace.run_until(self.examination.asked);
        Played { trace, typed, accepted }
    }

    fn verdict_without(&self, is_left_out: impl Fn(Part) -> bool) -> Verdict {
        self.examination.verdict(self.play(&is_left_out, Pace::Every(LOOK_EVERY)).trace)
    }

    /// The verdict if these planted faults are undone at the moment of the question.
    fn verdict_after_repair(&self, faults: &[usize], is_left_out: impl Fn(Part) -> bool) -> Verdict {
        let mut played = self.play(&is_left_out, Pace::Every(LOOK_EVERY));
        for index in faults {
            let steps = played.steps_of(Part::Planted(*index));
            for repair in steps.first().map(|fault| repair_of(&fault.step, &played.trace.run)).unwrap_or_default() {
                // The script may have repaired it already.
                let _ = played.trace.apply(&repair);
            }
        }
        self.examination.verdict(played.trace)
    }

    fn noise_hinders_repair(&self) -> bool {
        let choices: &[&[usize]] = if self.planted_count == 1 { &[&[0]] } else { &[&[0], &[1], &[0, 1]] };
        choices.iter().any(|faults| {
            let with_noise = self.verdict_after_repair(faults, |_| false);
            !self.verdict_after_repair(faults, Part::is_noise).is_like(with_noise)
        })
    }

    /// How the run goes wrong, if the planted faults are its cause and the noise is none.
    fn planted_harm(&self) -> Option<Verdict> {
        let verdict = self.verdict_without(|_| false);
        let is_planted = verdict.is_wrong()
            && self.verdict_without(Part::is_planted) == Verdict::Healthy
            && self.verdict_without(Part::is_noise).is_like(verdict);
        if !is_planted {
            return None;
        }
        if verdict.is_open() && self.noise_hinders_repair() {
            return None;
        }
        let is_needless = |index| self.verdict_without(|part| part == Part::Noise(index)).is_like(verdict);
        let depends_on_noise = |index| {
            let with_noise = self.verdict_without(|part| part == Part::Planted(index));
            !self.verdict_without(|part| part == Part::Planted(index) || part.is_noise()).is_like(with_noise)
        };
        let has_stand_in = self.planted_count > 1 && (0..self.planted_count).any(depends_on_noise);
        let is_only_noise = !has_stand_in && (0..self.noise_count).all(is_needless);
        is_only_noise.then_some(verdict)
    }

    fn keep(&self, random: &mut Random) -> Option<Case> {
        let played = self.play(&|_| false, Pace::Never);
        let planted: Vec<_> = (0..self.planted_count).map(|index| played.steps_of(Part::Planted(index))).collect();
        let noise: Vec<_> = (0..self.noise_count).map(|index| played.steps_of(Part::Noise(index))).collect();
        if planted.iter().chain(&noise).any(Vec::is_empty) {
            return None;
        }
        let verdict = self.planted_harm()?;
        Some(Case {
            question: self.examination.question(&played.trace, verdict, random),
            file: scenario_file(&played.trace.run, &played.typed),
            run: played.trace.run,
            planted,
            noise: noise.concat(),
        })
    }
}
