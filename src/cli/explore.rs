//! `raft-playground explore`: tries all schedules within bounds.

use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use crate::check::{Gap, LINEARIZABILITY};
use crate::drive::explore::{Bounds, ExploreProgress, Search, Status};
use crate::playground::{self, AnyExplorer, Playground, Schedule};
use crate::scenario::{self, Failure, Scenario};
use crate::search::counterexample_scenario;
use crate::sim::Refused;
use clap::{Args, ValueEnum};
use indicatif::{ProgressBar, ProgressStyle};
use serde_json::json;

use crate::cli::SettingArgs;
use crate::cli::shrink::write_finding;
use crate::host::memory::{self, MB};
use crate::host::output::{self, Outputs};
use crate::host::scenario_file::{read_scenario, warn};
use crate::host::stop::{Stop, StopArgs, Stopper};
use crate::host::{cores, limits};

/// The fewest moves to try before the progress is updated and the memory is measured.
const MIN_SLICE: u64 = 1_000;

/// How long such a slice should take. Threads wait for each other at its end.
const SLICE_TIME: Duration = Duration::from_millis(30);

const EXAMPLES: &str = "\
Examples:
  raft-playground explore --set num_nodes=3 --terms 2
  raft-playground explore mine.toml --terms 3 --log 4 --crashes 1
  raft-playground explore --set num_nodes=3 --set bug=skip_up_to_date --out found.toml
  raft-playground explore --set num_nodes=3 --may \"start n4\" --may \"tell n1 add n4\"

A schedule is one possible order of events, such as message deliveries and timeouts. The
number of schedules grows quickly, so start with small bounds.

Exit codes:
  0    all states within the bounds were checked, and none violates an invariant
  1    an invariant was violated
  2    invalid input, or an inconclusive search, such as one that reached --max-states
  3    stopped at the memory limit
  130  interrupted by Ctrl-C";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Explore {
    /// Scenario to run first, so that the search starts from its final state
    #[arg(value_name = "FILE")]
    file: Option<String>,
    #[command(flatten)]
    settings: SettingArgs,
    /// Check only this invariant, such as election-safety (repeatable)
    #[arg(long, value_name = "NAME")]
    invariant: Vec<String>,
    /// Search order (`breadth` finds the shortest counterexample)
    #[arg(long, value_enum, value_name = "ORDER", default_value_t = SearchOrder::Breadth)]
    search: SearchOrder,
    /// Seed for --search random
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u64,
    /// Stop after this many states
    #[arg(long, value_name = "N", default_value_t = 10_000_000)]
    max_states: u32,
    #[command(flatten)]
    stop: StopArgs,
    /// Number of threads, which does not affect the result
    #[arg(long, value_name = "N", default_value_t = cores())]
    threads: usize,
    /// Save the counterexample as a scenario file
    #[arg(long, value_name = "OUT")]
    out: Option<PathBuf>,
    /// Print the result as a JSON object
    #[arg(long)]
    json: bool,
    // The last field: its heading applies to all options after it.
    #[command(flatten, next_help_heading = "Bounds (per schedule, across all nodes)")]
    limits: Limits,
}

// No doc comment: clap would use it as the description of the command.
#[derive(Args)]
struct Limits {
    /// Highest term (or ballot) that a node may start
    #[arg(long, value_name = "N", default_value_t = 2)]
    terms: u64,
    /// Maximum log length
    #[arg(long, value_name = "N", default_value_t = 2)]
    log: u64,
    /// Maximum client writes
    #[arg(long, value_name = "N", default_value_t = 2)]
    requests: u8,
    /// Maximum client reads (1 or more also checks linearizability)
    #[arg(long, value_name = "N", default_value_t = 0)]
    reads: u8,
    /// Maximum crashes, each followed by a restart
    #[arg(long, value_name = "N", default_value_t = 0)]
    crashes: u8,
    /// Maximum lost messages (only useful with --in-order)
    #[arg(long, value_name = "N", default_value_t = 0)]
    losses: u8,
    /// Maximum duplicated messages
    #[arg(long, value_name = "N", default_value_t = 0)]
    duplicates: u8,
    /// Maximum heartbeats and other repeated messages
    #[arg(long, value_name = "N", default_value_t = 0)]
    beats: u8,
    /// Maximum retries by clients that are waiting for a response
    #[arg(long, value_name = "N", default_value_t = 0)]
    retries: u8,
    /// Allow this step to happen once, such as "tell n1 add n4" (repeatable)
    #[arg(long, value_name = "STEP")]
    may: Vec<String>,
    /// Maximum number of moves in a schedule
    #[arg(long, value_name = "N", default_value_t = u16::MAX)]
    depth: u16,
    /// Deliver the messages on each link in order (FIFO)
    #[arg(long)]
    in_order: bool,
    /// Drop messages from a term older than the receiver's
    #[arg(long)]
    no_late: bool,
    /// Disable symmetry reduction, which merges states that differ only in node names
    #[arg(long)]
    no_symmetry: bool,
    /// Disable partial order reduction, which skips messages that have no effect
    #[arg(long)]
    no_reduction: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
enum SearchOrder {
    Breadth,
    Depth,
    Random,
}

impl Explore {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        let out = Outputs::new(&self.file).optional(&self.out)?;
        let (title, cluster) = self.start()?;
        let search = match self.search {
            SearchOrder::Breadth => Search::Breadth,
            SearchOrder::Depth => Search::Depth,
            SearchOrder::Random => Search::Random(self.seed),
        };
        let bounds = self.bounds(&cluster)?;
        for typed in &self.limits.may {
            if let Some(why) = scenario::input_warnings::in_step(typed, &cluster) {
                warn(format_args!("--may \"{typed}\": {why}"));
            }
        }
        let mut explorer = cluster.explore(bounds.clone(), search)?;
        let checks_only_linearizability = self.invariant == [LINEARIZABILITY];
        if checks_only_linearizability && let Some(why) = why_answers_are_unchecked(&cluster) {
            return Err(nothing_to_check(why));
        }
        let stopper = self.stop.watch();
        let start = Instant::now();
        explore_with_progress(&mut *explorer, memory::usable_threads(self.threads), &stopper);
        let time = start.elapsed();
        let found = explorer.found();
        let scenario = found.as_ref().map(|found| counterexample_scenario(&cluster, found, &title)).transpose()?;
        let scenario = scenario.as_ref().map(Scenario::to_string);
        let written = scenario.as_ref().and_then(|text| write_finding(out, text));
        let may_miss_states = search == Search::Depth && bounds.depth < u16::MAX;
        let only = &self.invariant;
        let report = Report { explorer: &*explorer, stopper: &stopper, time, found, scenario, only, may_miss_states };
        if self.json {
            println!("{}", report.json());
        } else {
            report.print();
            print!("{}", written.unwrap_or_default());
        }
        Ok(report.exit_code())
    }

    /// The cluster at the moment at which the search starts, and the title of its scenario.
    fn start(&self) -> Result<(String, Playground), Refused> {
        let Some(file) = &self.file else {
            let settings = self.settings.settings()?;
            self.settings.warn(&settings, &[]);
            return Ok((String::new(), playground::open(&settings)?));
        };
        let mut scenario = read_scenario(file)?;
        for (name, value) in self.settings.pairs()? {
            scenario.settings.set(name, value)?;
        }
        self.settings.warn(&scenario.settings, &scenario.script);
        let mut run = scenario::Run::new(&scenario)?;
        match limits::play(&mut run, |_| Ok(()))? {
            // If the invariant to check is already broken, the explorer refuses to start.
            Ok(()) | Err(Failure::Broken { .. }) => Ok((scenario.title, run.into_cluster())),
            Err(failure) => Err(Refused(format!("cannot start the search because {file} failed: {failure}"))),
        }
    }

    fn bounds(&self, cluster: &Playground) -> Result<Bounds, Refused> {
        let limits = &self.limits;
        Ok(Bounds {
            epochs: limits.terms,
            slots: limits.log,
            requests: limits.requests,
            reads: limits.reads,
            crashes: limits.crashes,
            losses: limits.losses,
            duplicates: limits.duplicates,
            beats: limits.beats,
            retries: limits.retries,
            in_order: limits.in_order,
            late: !limits.no_late,
            extra_steps: limits.may.iter().map(|text| cluster.parse_step(text)).collect::<Result<_, _>>()?,
            invariants: self.invariant.clone(),
            depth: limits.depth,
            states: self.max_states,
            symmetry: !limits.no_symmetry,
            reduction: !limits.no_reduction,
        })
    }
}

/// The refusal of a search that would succeed without checking anything.
pub(crate) fn nothing_to_check(why: &str) -> Refused {
    Refused(format!("`--invariant {LINEARIZABILITY}` has nothing to check, because {why}: change the settings"))
}

/// Why the answers to clients are not checked from this moment on.
fn why_answers_are_unchecked(cluster: &Playground) -> Option<&'static str> {
    let is_on = cluster.checks().iter().any(|check| check.invariant == LINEARIZABILITY && check.violation.is_none());
    let earlier = "the nodes started with data on disk, or the check ended earlier in the run";
    cluster.why_not_linearizable().or((!is_on).then_some(earlier))
}

/// The sentence of a gap, with the flag that closes it.
fn gap_text(gap: &Gap) -> String {
    match gap.cause {
        Gap::NO_READS => format!("{}: add --reads 1.", gap.text.trim_end_matches('.')),
        _ => gap.text.to_string(),
    }
}

/// Explores to the end or until the search stops. Shows the progress if standard error is a terminal.
fn explore_with_progress(explorer: &mut dyn AnyExplorer, threads: usize, stopper: &Stopper) {
    let style = ProgressStyle::with_template("{spinner} {msg} {elapsed}").expect("a valid template");
    let bar = ProgressBar::new_spinner().with_style(style);
    let mut used = memory::used();
    let mut slice = MIN_SLICE;
    let mut start = Instant::now();
    while explorer.advance_with(slice, threads) == Status::Running {
        // Adjust the size of the next slice, so that it takes about `SLICE_TIME`.
        slice = if start.elapsed() < SLICE_TIME { slice * 2 } else { MIN_SLICE.max(slice / 2) };
        start = Instant::now();
        let ExploreProgress { states, depth, waiting, .. } = explorer.progress();
        let used_before = used;
        used = memory::used();
        // The next slice may need twice as much as the last one, and tables are copied when they grow.
        let expected_growth = 2 * used.saturating_sub(used_before) + explorer.bytes_to_grow();
        if stopper.should_stop_before(expected_growth) {
            break;
        }
        bar.set_message(format!("{states} states, {depth} moves deep, {waiting} waiting"));
        bar.tick();
    }
    bar.finish_and_clear();
}

/// An exploration that has ended.
struct Report<'a> {
    explorer: &'a dyn AnyExplorer,
    stopper: &'a Stopper,
    time: Duration,
    found: Option<Schedule>,
    scenario: Option<String>,
    /// The guarantees that the user has chosen; empty for all.
    only: &'a [String],
    /// A depth-first search may first reach a state by a long schedule, and then cut off what follows it.
    may_miss_states: bool,
}

impl Report<'_> {
    /// Why the search has shown neither a violation nor that there is none within the bounds, in sentences.
    fn why_inconclusive(&self) -> Option<String> {
        if self.found.is_some() {
            return None;
        }
        if let Some(stop) = self.stopper.stopped() {
            return Some(format!("{stop}. No guarantee is broken so far, but not all states were searched."));
        }
        let why = if self.explorer.status() == Status::Full {
            "it stopped early at --max-states: use tighter bounds or more --max-states"
        } else if self.explorer.progress().moves == 0 {
            "the bounds allow no move: raise --terms, --log or --depth"
        } else if self.may_miss_states {
            "--search depth with --depth can miss states: use --search breadth"
        } else {
            Gap::why_inconclusive(&self.explorer.gaps())?
        };
        Some(format!("The search is inconclusive, because {why}."))
    }

    fn exit_code(&self) -> ExitCode {
        if self.found.is_some() {
            ExitCode::from(1)
        } else if self.stopper.stopped().is_some() {
            self.stopper.exit_code()
        } else if self.why_inconclusive().is_some() {
            ExitCode::from(2)
        } else {
            ExitCode::SUCCESS
        }
    }

    fn print(&self) {
        let ExploreProgress { states, moves, depth, .. } = self.explorer.progress();
        let rate = u128::from(states) * 1_000_000 / self.time.as_micros().max(1);
        let seconds = self.time.as_secs_f64();
        println!(
            "{states} states, {moves} moves, up to {depth} moves deep, in {seconds:.2} s ({rate} states per second)"
        );
        let symmetry = match self.explorer.renamings() {
            0 | 1 => String::new(),
            ways => format!("; states that differ only in the names of nodes count once ({ways} ways to name them)"),
        };
        println!("{} MB of memory{symmetry}", memory::peak().div_ceil(MB));
        if !self.only.is_empty() {
            println!("No guarantee is checked other than {}.", self.only.join(", "));
        }
        self.explorer.gaps().iter().for_each(|gap| println!("{}", output::shortened(&gap_text(gap))));
        if let Some(found) = &self.found
            && let Some(scenario) = &self.scenario
        {
            println!("\n{} is broken after {} moves: {}", found.invariant, found.moves, found.text);
            println!("  {} ({})\n\n{scenario}", found.sentence, found.section);
        } else if let Some(why) = self.why_inconclusive() {
            println!("{why}");
        } else {
            println!("No guarantee is broken: all states within the bounds were searched.");
        }
    }

    fn json(&self) -> serde_json::Value {
        let ExploreProgress { states, moves, depth, waiting, .. } = self.explorer.progress();
        let status = self.explorer.status();
        let stop = self.stopper.stopped();
        let stopped_early = stop.map(Stop::name).or((status == Status::Full).then_some("max-states"));
        // Programs know `full` as the status of a search that is not complete.
        let inconclusive = self.why_inconclusive();
        let status = if stop.is_some() || inconclusive.is_some() { Status::Full } else { status };
        let gaps = self.explorer.gaps();
        let unchecked = gaps.iter().filter(|gap| gap.invariant == LINEARIZABILITY).map(gap_text);
        let unchecked = unchecked.reduce(|all, sentence| format!("{all} {sentence}"));
        json!({
            "status": status.name(), "stopped_early": stopped_early, "inconclusive": inconclusive,
            "states": states, "moves": moves, "depth": depth, "waiting": waiting,
            "bytes": memory::peak(), "max_bytes": self.stopper.max_bytes, "seconds": self.time.as_secs_f64(),
            "unchecked": unchecked, "gaps": gaps, "found": self.found, "scenario": self.scenario,
        })
    }
}
