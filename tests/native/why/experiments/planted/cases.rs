//! Draws runs until one has the planted faults as its cause, and the noise as none.
//!
//! A run is kept if it goes wrong with and without the noise, and is healthy without the planted faults. That still
//! lets noise be a true cause in five ways, which are excluded, too:
//!
//! - **Noise makes it worse.** A leader crashes, and a paused follower prevents the next election; or a request takes
//!   twice as long. So the run must go wrong in the same way without the noise.
//! - **Noise stands in for one of two planted faults,** as a third crash does. So each planted fault alone must do the
//!   same with and without the noise.
//! - **Noise stands in the way of the repair,** as when a node that is down is also cut off later. So to undo planted
//!   faults at the moment of the question must do the same with and without the noise.
//! - **One noise fault cancels another,** so that the run is healthy if just that one is left out. So the run must go
//!   wrong in the same way without each single one.
//! - **Noise deposes the next leader,** as when it crashes the node that has just taken over. The question is then about
//!   that second change. So a run may lose several leaders only if it also does without the noise.
//!
//! An earlier leader change is part of all these variants, because the plot refers to the roles after it. It also leaves
//! entries of two terms in the logs, which a bug may need. So a violation must also occur without that change, once the
//! old and the new leader have swapped roles in the plot.
//!
//! A later fault is added to a run that is already kept, and must leave the subject of the question as it is. It is
//! harmful, so the run need not be healthy without the planted faults. Only a lag is still going on by then, so for a
//! lag all the rules above apply to the later fault, too.
//!
//! Nothing asks whether the run also goes wrong with other seeds: a cause that depends on timing is still the cause.

use std::fmt;

use raft_playground::internals::methods::*;
use raft_playground::playground::Playground;
use raft_playground::playground::explain::Claim;
use raft_playground::types::{Span, Time};

use super::super::patterns::{Cast, FIRST_LEADER, Line, TypedStep, expand, scenario_file, size_pattern};
use super::super::trace::{Pace, Trace};
use super::earlier::{EarlierChange, has_elections};
use super::later::draw_later_fault;
use super::noise::draw_noise;
use super::plots::{FaultKind, Plot};
use super::repairs::repair_of;
use super::symptoms::{Examination, Symptom, Verdict};
use crate::common::random::Random;
use crate::common::settings::settings;

/// A plot that gives no run in so many attempts is faulty.
const MAX_ATTEMPTS: usize = 2000;
/// After so many later faults that change the subject, a run goes without one.
const MAX_LATER_FAULTS: usize = 6;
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

/// The noise of a run that goes beyond `noise.rs`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Extensions {
    pub(super) has_earlier_change: bool,
    pub(super) has_later_fault: bool,
}

/// A run that has gone wrong, at the moment of its question.
pub(super) struct Case {
    pub(super) run: Playground,
    pub(super) question: String,
    /// The steps of each planted fault. The first fault is of the kind that is tested.
    pub(super) planted: Vec<Vec<FaultStep>>,
    /// Includes the steps of the extensions.
    pub(super) noise: Vec<FaultStep>,
    pub(super) extensions: Extensions,
    /// The run as a scenario file.
    pub(super) file: String,
}

impl Case {
    /// The seeds take the plots of a kind in turn, so a plot that seldom goes wrong is tested as often as any other.
    pub(super) fn generate(kind: &FaultKind, seed: u64) -> Case {
        let turn = usize::try_from(seed).expect("a small seed");
        let index = turn % kind.plots.len();
        // Each plot gets all four combinations of extensions in four rounds, however many plots its kind has.
        let round = turn / kind.plots.len();
        let combination = (index + round) % 4;
        let wants_earlier_change = matches!(combination, 1 | 3);
        let wants_later_fault = matches!(combination, 0 | 3);
        let salt = kind.name.bytes().fold(0, |salt: u64, byte| salt.wrapping_mul(31).wrapping_add(byte.into()));
        let mut random = Random::new((salt ^ (seed << 1)) | 1);
        for _ in 0..MAX_ATTEMPTS {
            let Some(draft) = Draft::draw(&kind.plots[index], wants_earlier_change, &mut random) else { continue };
            let Some(verdict) = draft.kept_verdict() else { continue };
            let extended = if wants_later_fault { draft.with_later_fault(verdict, &mut random) } else { None };
            return extended.unwrap_or(draft).into_case(verdict, &mut random);
        }
        panic!("{}, seed {seed}: plot {index} gives no run to keep", kind.name);
    }
}

/// What a line of a draft belongs to. Faults have numbers.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Healthy,
    EarlierChange,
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

#[derive(Clone)]
struct DraftLine {
    part: Part,
    line: Line,
}

/// A run with all its faults, which can be played without some of them.
#[derive(Clone)]
struct Draft {
    settings: String,
    /// Precedes all `lines`, and is never left out.
    earlier_change: Option<EarlierChange>,
    /// In the order of their times.
    lines: Vec<DraftLine>,
    planted_count: usize,
    noise_count: usize,
    /// If so, it is the last of the noise faults.
    has_later_fault: bool,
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

impl AcceptedStep {
    fn of(part: Part, typed: &TypedStep) -> AcceptedStep {
        AcceptedStep { part, step: FaultStep { step: typed.recorded.clone(), at: Some(typed.when.at) } }
    }
}

impl Played {
    fn steps_of(&self, part: Part) -> Vec<FaultStep> {
        self.accepted.iter().filter(|it| it.part == part).map(|it| it.step.clone()).collect()
    }
}

impl Draft {
    /// None if the earlier change has failed. A protocol without elections goes without one.
    fn draw(plot: &Plot, wants_earlier_change: bool, random: &mut Random) -> Option<Draft> {
        let protocol = expand(plot.protocol, random);
        let has_earlier_change = wants_earlier_change && has_elections(&protocol);
        // By default, Multi-Paxos has no second leader that could take over.
        let needs_second_leader = has_earlier_change && protocol == "multi_paxos";
        let size = if needs_second_leader { "num_leaders=2" } else { size_pattern(&protocol) };
        let preset = if protocol == "raft" { "preset={paper|practice}" } else { "" };
        let usual = "seed={1..999999} num_clients={2|3} traffic={true|false}";
        let text = expand(&format!("protocol={protocol} {size} {preset} {usual} {}", plot.settings), random);
        let earlier_change =
            if has_earlier_change { Some(EarlierChange::draw(&protocol, &text, random)?) } else { None };
        let mut cast = earlier_change.as_ref().map_or_else(|| Cast::of(&text), |change| change.cast.clone());
        cast.shuffle(random);

        // The new leader has led for up to 1 s when the cluster has settled, so the plot begins within 2 s of that
        // takeover in over half of the runs.
        let settled = earlier_change.as_ref().map_or(FIRST_LEADER, |change| change.settled);
        let onset = settled + Span::millis(200 + random.below(2200) as u64);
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
            add(Part::Noise(index), draw_noise(&protocol, &cast, settled, onset..asked, random));
        }
        if has_earlier_change {
            // A setting from the start would alter the change, and with it the roles.
            for DraftLine { line, .. } in &mut lines {
                line.at.get_or_insert(settled);
            }
        }
        lines.retain(|it| it.line.at.is_none_or(|at| at < asked));
        lines.sort_by_key(|it| it.line.at);

        let examination = Examination { symptom: plot.symptom, onset, asked, node: cast.follower(), watches_traffic };
        let planted_count = plot.planted.len();
        Some(Draft {
            settings: text,
            earlier_change,
            lines,
            planted_count,
            noise_count,
            has_later_fault: false,
            examination,
        })
    }

    /// Plays the draft without some parts. Steps that are refused are skipped. The looks begin after the earlier change.
    fn play(&self, is_left_out: &dyn Fn(Part) -> bool, pace: Pace) -> Played {
        let kept = self.lines.iter().filter(|it| !is_left_out(it.part));
        let from_start: Vec<&DraftLine> = kept.filter(|it| it.line.at.is_none()).collect();
        let added: Vec<String> = from_start.iter().map(|it| it.line.as_setting()).collect();
        let mut trace = Trace::start(&settings(&format!("{} {}", self.settings, added.join(" "))), Pace::Never);
        let mut accepted = Vec::new();
        for DraftLine { part, line } in from_start {
            let step = trace.run.parse_step(&line.step).expect("a step").to_string();
            accepted.push(AcceptedStep { part: *part, step: FaultStep { step, at: None } });
        }

        let mut typed = self.earlier_change.as_ref().map(|change| change.play(&mut trace)).unwrap_or_default();
        accepted.extend(typed.iter().map(|taken| AcceptedStep::of(Part::EarlierChange, taken)));
        trace.look_from_now(pace);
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
            accepted.push(AcceptedStep::of(*part, &taken));
            typed.push(taken);
        }
        trace.run_until(self.examination.asked);
        Played { trace, typed, accepted }
    }

    /// Plays the draft with looks, the last of which is at the question.
    fn watch_without(&self, is_left_out: impl Fn(Part) -> bool) -> Played {
        let mut played = self.play(&is_left_out, Pace::Every(LOOK_EVERY));
        played.trace.look();
        played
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

    fn noise_deposes_next_leader(&self) -> bool {
        let loses_several = |played: Played| played.trace.former_leader_count() > 1;
        self.examination.symptom == Symptom::Leadership
            && loses_several(self.watch_without(|_| false))
            && !loses_several(self.watch_without(Part::is_noise))
    }

    fn violation_needs_earlier_change(&self) -> bool {
        let Some(change) = &self.earlier_change else { return false };
        if self.examination.symptom != Symptom::Violation {
            return false;
        }
        let mut unchanged = Draft { earlier_change: None, ..self.clone() };
        for DraftLine { line, .. } in &mut unchanged.lines {
            line.step = change.swap_leaders(&line.step);
        }
        !unchanged.play(&Part::is_noise, Pace::Never).trace.run.has_violation()
    }

    /// How the run goes wrong, if the planted faults are its cause and the noise is none.
    fn planted_harm(&self) -> Option<Verdict> {
        let verdict = self.verdict_without(|_| false);
        let is_planted = verdict.is_wrong()
            && self.verdict_without(Part::is_planted) == Verdict::Healthy
            && self.verdict_without(Part::is_noise).is_like(verdict);
        if !is_planted || self.noise_deposes_next_leader() || self.violation_needs_earlier_change() {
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

    /// How the run goes wrong, if it accepts a step of every fault and is one to keep.
    fn kept_verdict(&self) -> Option<Verdict> {
        let played = self.play(&|_| false, Pace::Never);
        let mut faults = (0..self.planted_count).map(Part::Planted).chain((0..self.noise_count).map(Part::Noise));
        if faults.any(|fault| played.steps_of(fault).is_empty()) {
            return None;
        }
        self.planted_harm()
    }

    /// This draft with one more fault, between the effect of the planted ones and the question.
    fn with_later_fault(&self, verdict: Verdict, random: &mut Random) -> Option<Draft> {
        let Examination { symptom, onset, asked, .. } = self.examination;
        let original = self.watch_without(|_| false).trace;
        let effect = self.examination.effect_time(&original)?;
        // The fault aims at the leader of the question, so it must not come before that leader.
        let in_office = original.last_tenure().map_or(onset, |tenure| tenure.since);
        let earliest = effect.max(in_office).max(onset);
        // Without a leader, these questions would be about the vacancy.
        let needs_leader = matches!(symptom, Symptom::Leadership | Symptom::Lag);
        let part = Part::Noise(self.noise_count);
        for _ in 0..MAX_LATER_FAULTS {
            let fault = draw_later_fault(&original.run, earliest..asked, needs_leader, random)?;
            let step_count = fault.len();
            let mut extended = Draft { noise_count: self.noise_count + 1, has_later_fault: true, ..self.clone() };
            extended.lines.extend(fault.into_iter().map(|line| DraftLine { part, line }));
            extended.lines.sort_by_key(|it| it.line.at);

            let played = extended.watch_without(|_| false);
            let is_accepted = played.steps_of(part).len() == step_count;
            let has_same_effect = self.examination.effect_time(&played.trace) == Some(effect);
            // An answer would turn to a new violation.
            let has_same_violation = played.trace.last().broken_at == original.last().broken_at;
            if !(is_accepted && has_same_effect && has_same_violation) {
                continue;
            }
            if symptom != Symptom::Lag || extended.planted_harm() == Some(verdict) {
                return Some(extended);
            }
        }
        None
    }

    fn into_case(self, verdict: Verdict, random: &mut Random) -> Case {
        let played = self.play(&|_| false, Pace::Never);
        let planted = (0..self.planted_count).map(|index| played.steps_of(Part::Planted(index))).collect();
        let mut noise = played.steps_of(Part::EarlierChange);
        noise.extend((0..self.noise_count).flat_map(|index| played.steps_of(Part::Noise(index))));
        let has_earlier_change = self.earlier_change.is_some();
        Case {
            question: self.examination.question(&played.trace, verdict, random),
            file: scenario_file(&played.trace.run, &played.typed),
            run: played.trace.run,
            planted,
            noise,
            extensions: Extensions { has_earlier_change, has_later_fault: self.has_later_fault },
        }
    }
}
