//! `raft-playground swarm`: runs many clusters with random faults, on all cores.

use std::collections::VecDeque;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc;

use crate::check::{Gap, LINEARIZABILITY, LIVENESS};
use crate::drive::fault_run::{Failed, Passed};
use crate::playground;
use crate::scenario::Scenario;
use crate::search::swarm_gaps::SwarmGap;
use crate::search::{FailedSeed, Shrinker, SwarmConfig};
use crate::sim::Refused;
use crate::types::Span;
use clap::Args;
use indicatif::{ProgressBar, ProgressStyle};
use serde_json::json;

use crate::cli::explore::nothing_to_check;
use crate::cli::shrink::{check_length, shrink_with_progress};
use crate::cli::{SettingArgs, bugs, inconclusive, read_time};
use crate::host::output::{self, Outputs};
use crate::host::stop::{Stop, StopArgs, Stopper};
use crate::host::{cores, memory, program};
use crate::playground::own_protocol;

/// How many seeds each thread may be ahead of the report. With fewer, threads would wait for a slow seed.
const SEEDS_AHEAD: usize = 16;

/// A run plans all its faults at its start. With the most frequent ones, this takes up to so much for each virtual
/// second.
const PLAN_BYTES_PER_SECOND: u64 = 10_000;

const EXAMPLES: &str = "\
Examples:
  raft-playground swarm --seeds 1..1001
  raft-playground swarm --protocol multi_paxos --for 300s
  raft-playground swarm --bug length_only --shrink

Each seed runs one cluster with random settings and faults. Some faults are targeted, which
means that they react to the cluster's state. After the faults end, the cluster must recover
within 10 seconds of virtual time, or the run violates `liveness`.

If --bug names a safety bug, only the invariant that it violates is checked by default.

Exit codes:
  0    no violation was found
  1    an invariant was violated
  2    invalid input, or an inconclusive result because a check gave up
  3    stopped at the memory limit
  130  interrupted by Ctrl-C";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Swarm {
    #[command(flatten)]
    settings: SettingArgs,
    /// Seed range, excluding B
    #[arg(long, value_name = "A..B", default_value = "1..101")]
    seeds: String,
    /// Split the seeds into N shards and run only shard I, such as 3/16
    #[arg(long, value_name = "I/N")]
    shard: Option<String>,
    /// How long to inject faults in each run, in virtual time
    #[arg(long = "for", value_name = "TIME", default_value = "60s")]
    span: String,
    /// Protocol to fuzz (short for --set protocol=NAME)
    #[arg(long, value_name = "NAME")]
    protocol: Option<String>,
    /// Inject this bug into every cluster (see `bugs`)
    #[arg(long, value_name = "NAME")]
    bug: Option<String>,
    /// Check only this invariant (`any` checks all of them)
    #[arg(long, value_name = "NAME")]
    invariant: Option<String>,
    /// Disable random settings and targeted faults, and enable all other faults
    #[arg(long)]
    plain: bool,
    /// Minimize each failure and save it as swarm-SEED.toml, with a number if that file exists
    #[arg(long)]
    shrink: bool,
    /// Directory for the files that --shrink saves
    #[arg(long, value_name = "DIR", default_value = ".")]
    out: PathBuf,
    /// Report every failure instead of stopping at the first
    #[arg(long)]
    keep_going: bool,
    #[command(flatten)]
    stop: StopArgs,
    /// Print one JSON object per failure, followed by a summary object
    #[arg(long)]
    json: bool,
}

impl Swarm {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        // With the allocator's huge pages, a swarm would take three times the memory, and the time to clear it.
        #[cfg(all(target_os = "linux", feature = "room"))]
        let _ = nix::sys::prctl::set_thp_disable(true);
        let seeds = Seeds::parse(&self.seeds, self.shard.as_deref())?;
        let span: Span = read_time("--for", &self.span)?;
        let mut settings = self.settings.settings()?;
        for (name, value) in [("protocol", &self.protocol), ("bug", &self.bug)] {
            if let Some(value) = value {
                settings.set(name, value)?;
            }
        }
        let has_protocol =
            self.protocol.is_some() || self.settings.pairs()?.iter().any(|(name, _)| *name == "protocol");
        if !has_protocol
            && own_protocol().is_none()
            && let Some(protocol) = settings.bug.as_deref().and_then(bugs::protocol_of)
        {
            settings.set("protocol", protocol)?;
        }
        // Reports invalid settings before any thread starts.
        let cluster = playground::open(&settings)?;
        // A seed or a bug can turn on options that the user has left open, so those must not be reported as missing.
        let may_add_options = !self.plain || settings.bug.is_some();
        let mut most_options = settings.clone();
        most_options.practice |= may_add_options;
        self.settings.warn(&most_options, &[]);
        if self.invariant.as_deref() == Some(LINEARIZABILITY)
            && let Some(why) = cluster.why_not_linearizable()
        {
            return Err(nothing_to_check(why));
        }
        let config = SwarmConfig { settings, span, invariant: self.invariant.clone(), randomize: !self.plain };
        let stopper = self.stop.watch();
        let threads = thread_count(span, stopper.max_bytes)?;
        config.start_aimed(seeds.first)?;
        if self.shrink {
            Outputs::default().folder(&self.out)?;
        }
        let summary = self.run_seeds(&config, seeds, threads, &stopper)?;
        self.print_summary(&config, &summary, seeds.count, stopper.stopped());
        if summary.failed > 0 {
            return Ok(ExitCode::from(1));
        }
        match summary.why_inconclusive() {
            Some(why) if stopper.stopped().is_none() => Err(inconclusive(why)),
            _ => Ok(stopper.exit_code()),
        }
    }

    /// Runs the seeds on all cores, and reports each failure when all seeds before it have ended. So the output does
    /// not depend on the number of cores: without `--keep-going`, the results after the first failure are dropped.
    fn run_seeds(
        &self,
        config: &SwarmConfig,
        seeds: Seeds,
        threads: usize,
        stopper: &Stopper,
    ) -> Result<SwarmSummary, Refused> {
        let pool = rayon::ThreadPoolBuilder::new().num_threads(threads).build();
        let pool = pool.map_err(|error| Refused(format!("cannot start worker threads: {error}")))?;
        let style = ProgressStyle::with_template("{bar:40} {pos} of {len} runs, {per_sec}, {eta} left");
        let bar = ProgressBar::new(seeds.count).with_style(style.expect("a valid template"));
        // The pool waits for all seeds that were started. This makes them stop once their results no longer matter.
        let is_over = AtomicBool::new(false);
        let should_stop = &|| is_over.load(Ordering::Relaxed) || stopper.should_stop();
        let on_failure = |failed: &FailedSeed| {
            // Set first, because the report may shrink the run, which takes long.
            is_over.store(!self.keep_going, Ordering::Relaxed);
            bar.suspend(|| self.report_failure(config, failed, stopper));
        };
        let summary = pool.in_place_scope_fifo(|scope| {
            let start = |seed| {
                let (sender, receiver) = mpsc::sync_channel(1);
                // Sending fails only if nobody waits for the result anymore.
                scope.spawn_fifo(move |_| drop(sender.send(run_seed(config, seed, should_stop))));
                StartedSeed { seed, result: receiver }
            };
            let summary = self.collect_in_order(seeds.iter().map(start), SEEDS_AHEAD * threads, &bar, on_failure);
            is_over.store(true, Ordering::Relaxed);
            summary
        });
        bar.finish_and_clear();
        summary
    }

    /// Waits for the results in the order of the seeds, and adds them up. Taking an item from `seeds` starts that seed,
    /// and at most `max_ahead` are started but not yet counted.
    fn collect_in_order(
        &self,
        mut seeds: impl Iterator<Item = StartedSeed>,
        max_ahead: usize,
        bar: &ProgressBar,
        on_failure: impl Fn(&FailedSeed),
    ) -> Result<SwarmSummary, Refused> {
        let mut summary = SwarmSummary::default();
        let mut running: VecDeque<StartedSeed> = seeds.by_ref().take(max_ahead).collect();
        while let Some(StartedSeed { seed, result }) = running.pop_front() {
            match result.recv().expect("no thread panics")? {
                // The loop goes on, because later seeds may have ended before the stop, and their failures count.
                SeedResult::Stopped => summary.next_seed = summary.next_seed.or(Some(seed)),
                SeedResult::Passed { passed, gaps } => {
                    summary.add(passed);
                    SwarmGap::count(&mut summary.gaps, seed, gaps);
                }
                SeedResult::Failed(failed) => {
                    summary.runs += 1;
                    summary.failed += 1;
                    on_failure(&failed);
                    if !self.keep_going {
                        break;
                    }
                }
            }
            bar.set_position(summary.runs);
            let was_stopped = summary.next_seed.is_some();
            if !was_stopped && let Some(next) = seeds.next() {
                running.push_back(next);
            }
        }
        Ok(summary)
    }

    fn report_failure(&self, config: &SwarmConfig, failed: &FailedSeed, stopper: &Stopper) {
        let seed = failed.settings.seed;
        let command = self.repeat_command(seed);
        if !self.json {
            eprintln!("seed {seed}: {}", failed.failure);
            eprintln!("repeat it with: {command}");
        }
        let written = if self.shrink { self.write_shrunk(config, failed, stopper) } else { Ok(None) };
        let written = written.map_err(output::report_loss).ok().flatten();
        if self.json {
            let written = written.as_ref();
            println!(
                "{}",
                json!({
                    "seed": seed, "invariant": failed.invariant(), "failure": failed.failure.to_string(),
                    "again": command, "file": written.map(|written| written.file.display().to_string()),
                    "title": written.map(|written| &written.scenario.title),
                    "lines": written.map(|written| written.scenario.script.len()),
                    "fully_shrunk": written.map(|written| written.is_fully_shrunk),
                })
            );
        } else if let Some(Written { file, scenario, is_fully_shrunk }) = written {
            let how = if is_fully_shrunk { "shrunk to" } else { "not fully shrunk," };
            eprintln!("{how} {} lines: {}", scenario.script.len(), scenario.title);
            eprintln!("run them with: {} run {}", program(), output::quoted_path(&file));
        }
    }

    /// Shrinks the run until the search stops, and writes it to a file. Returns `None` if the program itself failed.
    fn write_shrunk(
        &self,
        config: &SwarmConfig,
        failed: &FailedSeed,
        stopper: &Stopper,
    ) -> Result<Option<Written>, Refused> {
        let fits = match &failed.failure {
            Failed::Panicked(_) => return Ok(None),
            Failed::Broken(violation) => {
                check_length(violation.steps, stopper.max_bytes).map_err(output::report).is_ok()
            }
            Failed::Stuck { .. } => true,
        };
        let scenario = if !fits || stopper.should_stop() {
            failed.scenario(config.span)
        } else if let Some(run) = failed.failing_run() {
            shrink_with_progress(&mut Shrinker::new(run?)?, stopper)?
        } else {
            config
                .shrink_liveness_until(SwarmConfig::start_aimed, failed.clone(), &|| stopper.should_stop())
                .scenario(config.span)
        };
        let file = output::unused_path(&self.out, &format!("swarm-{}", failed.settings.seed), "toml");
        Outputs::default().file(&file)?.write(&scenario.to_string())?;
        Ok(Some(Written { file, scenario, is_fully_shrunk: fits && stopper.stopped().is_none() }))
    }

    /// The command that repeats the run of one seed.
    fn repeat_command(&self, seed: u64) -> String {
        let span = output::quoted(&self.span);
        let mut command = format!("{} swarm --seeds {seed}..{} --for {span}", program(), seed + 1);
        for (flag, value) in [("--protocol", &self.protocol), ("--bug", &self.bug), ("--invariant", &self.invariant)] {
            command.extend(value.iter().map(|value| format!(" {flag} {}", output::quoted(value))));
        }
        command.extend(self.settings.set.iter().map(|pair| format!(" --set {}", output::quoted(pair))));
        command + if self.plain { " --plain" } else { "" }
    }

    fn print_summary(&self, config: &SwarmConfig, summary: &SwarmSummary, planned: u64, stop: Option<Stop>) {
        let SwarmSummary { runs, total, failed, next_seed, ref gaps } = *summary;
        if self.json {
            println!(
                "{}",
                json!({
                    "runs": runs, "steps": total.steps, "faults": total.faults, "answered": total.answered,
                    "slowest_recovery_us": total.recovery.0, "failed": failed,
                    "stopped_early": stop.map(Stop::name), "next_seed": next_seed, "gaps": gaps,
                    "inconclusive": summary.why_inconclusive(),
                })
            );
            return;
        }
        if let Some(stop) = stop {
            let next = next_seed.map(|seed| format!(" Seed {seed} is the first without a result.")).unwrap_or_default();
            eprintln!("{stop}, after {runs} of {planned} runs, of which {failed} failed.{next}");
        } else if failed == 0 {
            let only = config.only_invariant();
            let excused = gaps.iter().find(|counted| counted.gap.invariant == LIVENESS).map_or(0, |found| found.runs);
            let verdict = match only {
                Some(only) => format!("but only {only} was checked"),
                None if excused == 0 => "every cluster recovered".to_string(),
                None => format!("{} of the clusters recovered", runs - excused),
            };
            let found = if summary.why_inconclusive().is_some() { "inconclusive" } else { "no guarantee is broken" };
            println!("{runs} runs with {} of faults each: {found}, {verdict}", config.span);
            println!("{} steps, {} faults, {} requests answered", total.steps, total.faults, total.answered);
            if only.is_none() && excused < runs {
                println!("slowest recovery: {}", total.recovery);
            }
        } else if self.keep_going {
            eprintln!("{failed} of {runs} runs failed");
        }
        if failed == 0 || self.keep_going {
            gaps.iter().for_each(|gap| println!("{gap}"));
        }
    }
}

/// A seed that has been handed to the thread pool.
struct StartedSeed {
    seed: u64,
    result: mpsc::Receiver<Result<SeedResult, Refused>>,
}

/// How the run of one seed ended.
enum SeedResult {
    Passed {
        passed: Passed,
        gaps: Vec<Gap>,
    },
    Failed(Box<FailedSeed>),
    /// The swarm was stopped before this run had a result.
    Stopped,
}

fn run_seed(config: &SwarmConfig, seed: u64, should_stop: &dyn Fn() -> bool) -> Result<SeedResult, Refused> {
    // Starting a run plans all its faults, which would be wasted.
    if should_stop() {
        return Ok(SeedResult::Stopped);
    }
    let mut run = config.start_aimed(seed)?;
    Ok(match run.finish_until(should_stop) {
        Some(Ok(passed)) => SeedResult::Passed { passed, gaps: run.gaps() },
        Some(Err(failed)) => SeedResult::Failed(Box::new(failed)),
        None => SeedResult::Stopped,
    })
}

/// How many runs of this length can start at the same time.
fn thread_count(span: Span, max_bytes: u64) -> Result<usize, Refused> {
    let plan = (span.0 / Span::secs(1).0).max(1) * PLAN_BYTES_PER_SECOND;
    if plan > max_bytes {
        let max_span = Span::secs(max_bytes / PLAN_BYTES_PER_SECOND);
        let megabytes = max_bytes / memory::MB;
        return Err(Refused(format!(
            "`--for {span}` is too long to plan its faults in {megabytes} MB of memory: the limit is {max_span}"
        )));
    }
    let wanted = std::env::var("RAYON_NUM_THREADS").ok().and_then(|count| count.parse().ok());
    let wanted = wanted.filter(|count| *count > 0).unwrap_or_else(cores);
    Ok(memory::usable_threads(wanted.min(usize::try_from(max_bytes / plan).unwrap_or(usize::MAX))))
}

/// The seeds of this machine. There can be too many to list.
#[derive(Clone, Copy)]
struct Seeds {
    first: u64,
    step: u64,
    count: u64,
}

impl Seeds {
    fn parse(seeds: &str, shard: Option<&str>) -> Result<Seeds, Refused> {
        let range = seeds.split_once("..").and_then(|(a, b)| Some(a.parse().ok()?..b.parse::<u64>().ok()?));
        let range = range.filter(|range| !range.is_empty()).ok_or_else(|| {
            Refused(format!("invalid range `--seeds {seeds}`: expected A..B with A < B, such as 1..1001"))
        })?;
        let shard = shard.unwrap_or("1/1");
        let part = shard.split_once('/').and_then(|(i, n)| Some((i.parse().ok()?, n.parse::<u64>().ok()?)));
        let (index, step) = part.filter(|(index, count)| (1..=*count).contains(index)).ok_or_else(|| {
            Refused(format!("invalid `--shard {shard}`: expected I/N with I from 1 to N, such as 3/16"))
        })?;
        let first = range.start.saturating_add(index - 1);
        if first >= range.end {
            return Err(Refused(format!(
                "`--shard {shard}` of `--seeds {seeds}` is empty: use more seeds or fewer shards"
            )));
        }
        Ok(Seeds { first, step, count: (range.end - first).div_ceil(step) })
    }

    fn iter(self) -> impl Iterator<Item = u64> {
        (0..self.count).map(move |index| self.first + index * self.step)
    }
}

/// The scenario file of a failure.
struct Written {
    file: PathBuf,
    scenario: Scenario,
    is_fully_shrunk: bool,
}

/// The results of all runs that have ended.
#[derive(Default)]
struct SwarmSummary {
    runs: u64,
    /// The sums over all runs that passed, and the slowest recovery.
    total: Passed,
    failed: u64,
    /// The first seed without a result, if the swarm has stopped early.
    next_seed: Option<u64>,
    /// What was not checked in the runs that passed.
    gaps: Vec<SwarmGap>,
}

impl SwarmSummary {
    fn why_inconclusive(&self) -> Option<&'static str> {
        if self.failed > 0 {
            return None;
        }
        Gap::why_inconclusive(self.gaps.iter().map(|counted| &counted.gap))
    }

    fn add(&mut self, passed: Passed) {
        self.runs += 1;
        self.total.steps += passed.steps;
        self.total.answered += passed.answered;
        self.total.faults += passed.faults;
        self.total.recovery = self.total.recovery.max(passed.recovery);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shard_has_every_nth_seed_of_a_range_of_any_size() {
        const MAX: u64 = u64::MAX;
        for (seeds, shard, count, start) in [
            ("5..8", "1/1", 3, &[5, 6, 7][..]),
            ("1..11", "2/4", 3, &[2, 6, 10]),
            ("1..11", "3/4", 2, &[3, 7]),
            ("0..1000000000000", "7/100000000000", 10, &[6, 100_000_000_006, 200_000_000_006]),
            (&format!("0..{MAX}"), "1/1", MAX, &[0, 1, 2]),
            (&format!("0..{MAX}"), &format!("{MAX}/{MAX}"), 1, &[MAX - 1]),
        ] {
            let parsed = Seeds::parse(seeds, Some(shard)).expect("a shard");
            assert_eq!((parsed.count, parsed.iter().take(3).collect()), (count, start.to_vec()), "{shard} of {seeds}");
        }
        for (seeds, shard) in [("1..1", "1/1"), ("1..3", "3/4"), ("1..3", "0/0"), ("7..9", &format!("{MAX}/{MAX}"))] {
            assert!(Seeds::parse(seeds, Some(shard)).is_err(), "{shard} of {seeds}");
        }
    }
}
