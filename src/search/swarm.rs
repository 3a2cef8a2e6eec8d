//! One cluster per seed, with random settings and random faults.
//!
//! This is *swarm testing*: a run in which everything can go wrong rarely reaches the states that need a few kinds of
//! faults in large numbers. So each seed turns each option and each kind of fault on with a probability of one half.

use crate::check::LIVENESS;
use crate::drive::fault_run::{Failed, Passed};
use crate::drive::replay::TimedStep;
use crate::playground::settings::Settings;
use crate::playground::{self, AnyFaultRun};
use crate::protocol::{Bug, Need};
use crate::scenario::{Condition, Line, Scenario, ScriptAction, Wait};
use crate::search::FailingRun;
use crate::search::shrink::cluster_size::cluster_sizes;
use crate::search::shrink::to_scenario::missing_progress;
use crate::sim::faults::{Draws, FaultConfig, FaultKind, Stream};
use crate::sim::{Links, Refused, Rule, Step};
use crate::types::{Span, Time};

/// The value of [`SwarmConfig::invariant`] that checks all invariants.
pub(crate) const ANY_INVARIANT: &str = "any";

/// How many steps a run takes before it asks again whether to stop.
const STEPS_PER_SLICE: u64 = 10_000;

/// What all runs of a swarm have in common.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SwarmConfig {
    /// The settings that every run has. All others are random.
    pub settings: Settings,
    /// How long the faults last, in virtual time.
    pub span: Span,
    /// The only invariant to check. By default it is the one that the injected bug breaks; without a bug, all are
    /// checked.
    pub invariant: Option<String>,
    /// Whether settings and kinds of faults are random. Otherwise every run has exactly `settings`, and every kind of
    /// fault.
    pub randomize: bool,
}

/// Whether some faults of a run look at the cluster.
#[derive(PartialEq)]
enum Faults {
    Blind,
    Aimed,
}

impl SwarmConfig {
    /// The injected bug.
    fn bug(&self) -> Option<Bug> {
        let chosen = self.settings.bug.as_ref()?;
        let bugs = playground::bugs(&self.settings.protocol).ok()?;
        bugs.iter().find(|bug| chosen.split_whitespace().any(|name| name == bug.name)).copied()
    }

    /// The settings and the kinds of faults of a seed.
    ///
    /// # Errors
    ///
    /// If the settings are invalid.
    pub fn draw(&self, seed: u64) -> Result<(Settings, FaultConfig), Refused> {
        self.draw_with(seed, Faults::Blind)
    }

    /// The draws from `SeedRng` form one sequence, so adding, removing or reordering one changes the run of every seed.
    fn draw_with(&self, seed: u64, kind: Faults) -> Result<(Settings, FaultConfig), Refused> {
        let is_aimed = kind == Faults::Aimed;
        let bug = self.bug();
        // `fixed` has the settings that neither the random choices below nor the faults may change.
        let mut fixed = self.settings.clone();
        // A bug may need certain settings to show, but those of the user win.
        for (name, value) in bug.iter().flat_map(|bug| bug.with) {
            if !has_option(&fixed, name) && fixed.chosen(name).is_none() {
                fixed.set(name, value)?;
            }
        }
        if !self.randomize {
            let faults = respecting(FaultConfig::all(), &fixed);
            return Ok((Settings { seed, traffic: true, ..fixed }, faults));
        }

        let mut rng = SeedRng(Draws::new(seed, Stream::SwarmSettings));
        let breaks_liveness = bug.is_some_and(|bug| bug.breaks == LIVENESS);
        if breaks_liveness && can_have_one_fast_node(&fixed.protocol) && rng.below(2) == 0 {
            make_one_node_fast(&mut fixed)?;
        }
        if is_aimed {
            add_variants(seed, &mut fixed)?;
        }
        let mut settings = rng.sizes(&fixed, Settings { seed, traffic: true, ..fixed.clone() });
        rng.options(&fixed, &mut settings)?;
        rng.environment(&fixed, &mut settings)?;

        let needs = bug.iter().flat_map(|bug| bug.needs);
        let needed_kinds: Vec<FaultKind> = needs.flat_map(|need| kinds(*need)).copied().collect();
        let mut faults = respecting(FaultConfig::random(seed, &needed_kinds), &fixed);
        // Most bugs need several faults within a short time.
        if bug.is_some() && rng.below(2) == 0 {
            faults = faults.rapid();
        }
        faults.is_aimed = is_aimed;
        Ok((settings, faults))
    }

    /// Starts the run of a seed.
    ///
    /// # Errors
    ///
    /// As [`SwarmConfig::draw`].
    pub fn start(&self, seed: u64) -> Result<SeedRun, Refused> {
        self.start_with(self.draw(seed)?)
    }

    /// Like [`SwarmConfig::start`], but if the run is random, it also has faults that look at the cluster, and more of
    /// its settings vary. The command line and the page start such runs.
    ///
    /// # Errors
    ///
    /// As [`SwarmConfig::draw`].
    pub fn start_aimed(&self, seed: u64) -> Result<SeedRun, Refused> {
        self.start_with(self.draw_with(seed, Faults::Aimed)?)
    }

    /// Starts the same run without the injected bug: everything else that is random stays the same.
    ///
    /// # Errors
    ///
    /// As [`SwarmConfig::draw`].
    pub(crate) fn start_without_bug(&self, seed: u64) -> Result<SeedRun, Refused> {
        let (settings, faults) = self.draw(seed)?;
        self.start_with((Settings { bug: None, ..settings }, faults))
    }

    /// The invariant that is checked instead of all of them and of the recovery.
    pub(crate) fn only_invariant(&self) -> Option<&str> {
        let invariant = self.invariant.as_deref().or(self.bug().map(|bug| bug.breaks));
        invariant.filter(|invariant| ![ANY_INVARIANT, LIVENESS].contains(invariant))
    }

    /// Starts a run with what [`SwarmConfig::draw`] returns.
    fn start_with(&self, (settings, faults): (Settings, FaultConfig)) -> Result<SeedRun, Refused> {
        let mut run = playground::start_fault_run(&settings, self.span, &faults, self.only_invariant())?;
        // A slow clock does harm on a leader, but by itself such a node hardly ever times out first.
        if self.bug().is_some_and(|bug| bug.needs.contains(&Need::Skew))
            && let Some((node, _)) =
                settings.environment.clocks.iter().find(|(_, drift)| drift.stretch(self.span) > self.span)
            && let Some(timer) = playground::card(&settings.protocol)?.timers.first()
        {
            run.planned_steps().insert(0, (Time::START, Step::Timeout(*node, timer)));
        }
        Ok(SeedRun { settings, run })
    }

    /// Runs a seed to its end. The inner result says whether the run passed.
    ///
    /// # Errors
    ///
    /// As [`SwarmConfig::draw`].
    pub fn run(&self, seed: u64) -> Result<Result<Passed, FailedSeed>, Refused> {
        Ok(self.start(seed)?.finish_until(&|| false).expect("nothing stops the run"))
    }
}

/// [`SwarmConfig::start`] or [`SwarmConfig::start_aimed`].
pub(crate) type StartFn = fn(&SwarmConfig, u64) -> Result<SeedRun, Refused>;

/// Gives a run each variant of its protocol with a probability of one sixth, unless it contradicts an option that is
/// set. In half of the runs, puts overwrite.
fn add_variants(seed: u64, settings: &mut Settings) -> Result<(), Refused> {
    let mut draws = Draws::new(seed, Stream::SwarmVariants);
    const OVERWRITE: &[(&str, &str)] = &[("overwrite", "true")];
    let variants = playground::swarm_variants(&settings.protocol)?.iter().map(|variant| (*variant, 6));
    for (variant, one_in) in variants.chain([(OVERWRITE, 2)]) {
        let is_drawn = draws.one_in(one_in);
        let has_other_value = |(name, value): &(&str, &str)| {
            settings.options.iter().any(|(set_name, set_value)| set_name == name && set_value != value)
        };
        if is_drawn && !variant.iter().any(has_other_value) {
            for (name, value) in variant {
                settings.set(name, value)?;
            }
        }
    }
    Ok(())
}

/// Settings in which n1 always times out first and reaches all other nodes before they act. Bugs that only cost time
/// cost most here.
const ONE_FAST_NODE: [(&str, &str); 3] =
    [("election", "150ms..155ms"), ("network.latency", "1ms"), ("clocks.n1", "+20%")];

/// Whether the protocol has all settings in [`ONE_FAST_NODE`].
fn can_have_one_fast_node(protocol: &str) -> bool {
    let mut settings = Settings { protocol: protocol.to_string(), ..Settings::default() };
    ONE_FAST_NODE.iter().all(|(name, value)| settings.set(name, value).is_ok())
        && playground::validate(&settings).is_ok()
}

/// Applies those settings of [`ONE_FAST_NODE`] that are not set yet.
fn make_one_node_fast(settings: &mut Settings) -> Result<(), Refused> {
    for (name, value) in ONE_FAST_NODE {
        let is_set = match name {
            "network.latency" => settings.environment.latency.is_some(),
            "clocks.n1" => !settings.environment.clocks.is_empty(),
            _ => has_option(settings, name),
        };
        if !is_set {
            settings.set(name, value)?;
        }
    }
    Ok(())
}

/// Whether this option of the protocol is set.
fn has_option(settings: &Settings, name: &str) -> bool {
    settings.options.iter().any(|(set, _)| *set == name)
}

/// Makes the faults leave the options of these settings alone, and restore their environment in the end.
fn respecting(faults: FaultConfig, fixed: &Settings) -> FaultConfig {
    let options: Vec<String> = fixed.options.iter().map(|(name, _)| (*name).to_string()).collect();
    faults.with_fixed_options(options).with_final_steps(initial_conditions(fixed))
}

/// Steps that restore the initial links, disks and clocks after the faults.
fn initial_conditions(settings: &Settings) -> Vec<Step> {
    let environment = &settings.environment;
    let latency = environment.latency.map(|latency| Step::Rule(Links::All, Rule::Latency(latency)));
    let disk = environment.disk.map(|takes| Step::Disk(None, takes));
    let disks = environment.disks.iter().map(|(node, takes)| Step::Disk(Some(*node), *takes));
    let clocks = environment.clocks.iter().map(|(node, drift)| Step::Drift(*node, *drift));
    latency.into_iter().chain(disk).chain(disks).chain(clocks).collect()
}

/// The kinds of faults that cause what a bug needs.
fn kinds(need: Need) -> &'static [FaultKind] {
    match need {
        Need::Crash => &[FaultKind::Crash],
        Need::Loss => &[FaultKind::Cut, FaultKind::Loss],
        Need::Reorder => &[FaultKind::Reordering, FaultKind::Latency],
        Need::Duplicate => &[FaultKind::Duplication],
        Need::Skew => &[FaultKind::Drift],
        Need::AdminCommand => &[FaultKind::Members],
    }
}

/// The run of one seed.
pub struct SeedRun {
    settings: Settings,
    pub(super) run: Box<dyn AnyFaultRun>,
}

/// A seed whose run failed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FailedSeed {
    /// The settings of the run.
    pub settings: Settings,
    /// The faults and other steps that were applied to the cluster.
    pub taken: Vec<TimedStep>,
    /// Why the run failed.
    pub failure: Failed,
}

impl SeedRun {
    /// Simulates about this many more steps. Returns the result once the run has ended.
    pub fn advance(&mut self, steps: u64) -> Option<Result<Passed, FailedSeed>> {
        let end = self.run.advance(steps)?;
        Some(end.map_err(|failure| FailedSeed {
            settings: self.settings.clone(),
            taken: self.run.taken().to_vec(),
            failure,
        }))
    }

    /// Runs to the end. Returns `None` if it was told to stop before.
    pub(crate) fn finish_until(&mut self, should_stop: &dyn Fn() -> bool) -> Option<Result<Passed, FailedSeed>> {
        while !should_stop() {
            if let Some(end) = self.advance(STEPS_PER_SLICE) {
                return Some(end);
            }
        }
        None
    }

    /// The settings of the run, and the faults so far. With them, the run can be repeated.
    pub fn taken(&self) -> (&Settings, &[TimedStep]) {
        (&self.settings, self.run.taken())
    }

    /// How many steps the run had so far.
    pub(crate) fn steps(&self) -> u64 {
        self.run.steps()
    }

    /// What the chosen checks have left out so far.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn gaps(&self) -> Vec<crate::check::Gap> {
        self.run.gaps()
    }
}

impl FailedSeed {
    /// What is broken: the name of an invariant, `liveness`, or `assertion` if the program itself failed.
    pub fn invariant(&self) -> &str {
        match &self.failure {
            Failed::Broken(violation) => violation.invariant,
            Failed::Stuck { .. } => LIVENESS,
            Failed::Panicked(_) => "assertion",
        }
    }

    /// The whole run as a scenario that expects the failure. `span` is how long the faults lasted.
    pub fn scenario(&self, span: Span) -> Scenario {
        let at = |when: Time, action| Line { wait: Some(Wait::At(when.into())), action: Some(action) };
        let mut script: Vec<Line> =
            self.taken.iter().map(|taken| at(taken.at, ScriptAction::Step(taken.step.clone()))).collect();
        let seed = self.settings.seed;
        let mut title = format!("Seed {seed}: {}", self.failure);
        match &self.failure {
            Failed::Broken(violation) => {
                let expected = Condition::Violation(Some(violation.invariant.to_string()));
                script.push(at(violation.at, ScriptAction::Expect(expected)));
            }
            Failed::Stuck { what, at: end } => {
                script.push(at(*end, ScriptAction::Expect(missing_progress(what.missing))));
            }
            Failed::Panicked(_) => title = format!("Seed {seed}, {span} of faults: {}", self.failure),
        }
        Scenario { title, settings: self.settings.clone(), script, ..Scenario::default() }
    }

    /// The run in a form that can be shrunk. `None` if the program itself failed, and if `liveness` is broken even
    /// without an injected bug: then use `SwarmConfig::shrink_liveness`.
    ///
    /// # Errors
    ///
    /// As `FailingRun::from_steps`.
    pub fn failing_run(&self) -> Option<Result<FailingRun, Refused>> {
        let until = |end| FailingRun::from_steps(&self.settings, &self.taken, end, self.invariant());
        match &self.failure {
            Failed::Broken(violation) => Some(until(violation.at)),
            Failed::Stuck { at, .. } => until(*at).ok().filter(FailingRun::has_unsafe_options).map(Ok),
            Failed::Panicked(_) => None,
        }
    }
}

/// The random numbers of a seed, apart from those that choose its faults.
struct SeedRng(Draws);

impl SeedRng {
    fn below(&mut self, bound: u64) -> u64 {
        self.0.below(bound)
    }

    fn index(&mut self, length: usize) -> usize {
        usize::try_from(self.below(length as u64)).unwrap_or(0)
    }

    /// Chooses the number of nodes and clients. Most runs have three or five; all are small, so that a run is quick.
    fn sizes(&mut self, fixed: &Settings, mut settings: Settings) -> Settings {
        for size in cluster_sizes(fixed).iter().filter(|size| fixed.chosen(size.name).is_none()) {
            let max = size.max.min(if size.counts_clients { 5 } else { 7 });
            let any = size.min + self.below(max - size.min + 1);
            let usual = [3, 5].into_iter().filter(|n| (size.min..=max).contains(n));
            let usual: Vec<u64> = usual.chain([size.value]).collect();
            let usual = usual[self.index(usual.len())];
            settings = settings.with(size.name, if self.below(3) == 0 { any } else { usual });
        }
        settings
    }

    /// Changes half of the options that are safe to change.
    fn options(&mut self, fixed: &Settings, settings: &mut Settings) -> Result<(), Refused> {
        let options = playground::fuzzed_options(&settings.protocol)?;
        let mut previous = "";
        for (name, _) in options {
            // An option has one row for each of its values, and the rows are adjacent.
            let is_new = std::mem::replace(&mut previous, name) != *name;
            if is_new && self.below(2) == 0 && !has_option(fixed, name) {
                let values: Vec<&str> =
                    options.iter().filter(|(other, _)| other == name).map(|(_, value)| *value).collect();
                settings.set(name, values[self.index(values.len())])?;
            }
        }
        Ok(())
    }

    /// Changes half of the rules of links, disks and clocks.
    fn environment(&mut self, fixed: &Settings, settings: &mut Settings) -> Result<(), Refused> {
        let environment = &fixed.environment;
        let mut change = |is_set: bool, name: &str, values: &[&str]| {
            // Half of these indexes are out of range, which leaves the setting as it is.
            let index = self.index(2 * values.len());
            match values.get(index) {
                Some(value) if !is_set => Ok(settings.set(name, value)?),
                _ => Ok::<(), Refused>(()),
            }
        };
        change(environment.latency.is_some(), "network.latency", &["1ms", "1ms..5ms", "5ms..60ms", "20ms..40ms"])?;
        change(environment.loss.is_some(), "network.loss", &["1%", "5%", "10%"])?;
        change(environment.duplication.is_some(), "network.duplication", &["1%", "5%", "20%"])?;
        change(environment.reordering.is_some(), "network.reordering", &["5%", "20%", "50%"])?;
        change(environment.disk.is_some(), "disk.all", &["0ms..5ms", "0ms..20ms", "5ms..10ms"])?;
        change(!environment.clocks.is_empty(), "clocks.n1", &["+5%", "-5%"])
    }
}
