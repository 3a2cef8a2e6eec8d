//! `raft-playground bugs`: lists the bugs that can be injected, and finds runs that show them.

use std::process::ExitCode;
use std::time::Instant;

use crate::playground::{bugs, protocols};
use crate::protocol::Bug;
use crate::search::bug_recipes::{BugRecipe, SearchMethod, recipe_for, recipes};
use crate::search::find_bug::{find_bug_until, search_without_bug_until};
use crate::search::{ControlSearch, Reproduction};
use crate::sim::Refused;
use crate::types::did_you_mean;
use clap::Args;
use serde_json::{Value, json};

use crate::host::bug_runs::{RUN_PREFIX, stored_run};
use crate::host::stop::{Stop, StopArgs};
use crate::host::{cores, memory, program};

const EXAMPLES: &str = "\
Examples:
  raft-playground bugs                      list all bugs
  raft-playground bugs forget_vote          explain one bug
  raft-playground run bug/forget_vote       watch it violate an invariant
  raft-playground bugs --find forget_vote   find a short run that exposes it

As a control, --find repeats the search without the bug.

Exit codes:
  0    success (with --find: a violation was found with the bug, and none without it)
  1    --find could not show that the bug causes a violation
  2    invalid input
  3    stopped at the memory limit
  130  interrupted by Ctrl-C";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Bugs {
    /// Explain this bug
    #[arg(value_name = "NAME")]
    name: Option<String>,
    /// Find a short run that exposes this bug (`all` for every bug)
    #[arg(long, value_name = "NAME")]
    find: Option<String>,
    /// Number of threads for --find
    #[arg(long, value_name = "N", default_value_t = cores())]
    threads: usize,
    #[command(flatten)]
    stop: StopArgs,
    /// Print the result as a JSON array
    #[arg(long)]
    json: bool,
}

/// A bug with the protocol that it belongs to.
struct ListedBug {
    /// The protocol's name in files and options.
    protocol: &'static str,
    /// The protocol's name for people.
    title: &'static str,
    bug: &'static Bug,
}

/// The bugs of all protocols, grouped by protocol.
fn all_bugs() -> Vec<ListedBug> {
    let mut all = Vec::new();
    for card in protocols() {
        for bug in bugs(card.words.protocol).unwrap_or_default() {
            all.push(ListedBug { protocol: card.words.protocol, title: card.words.title, bug });
        }
    }
    all
}

/// The first protocol that has this bug.
pub(super) fn protocol_of(name: &str) -> Option<&'static str> {
    all_bugs().into_iter().find(|listed| listed.bug.name == name).map(|listed| listed.protocol)
}

impl Bugs {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        if let Some(name) = &self.find {
            return self.find(name);
        }
        let mut chosen = all_bugs();
        if let Some(name) = &self.name {
            chosen.retain(|listed| listed.bug.name == *name);
            if chosen.is_empty() {
                let known: Vec<&str> = all_bugs().iter().map(|listed| listed.bug.name).collect();
                let hint = did_you_mean(name, &known);
                return Err(Refused(format!("unknown bug `{name}`: expected {}{hint}", known.join(", "))));
            }
        }
        if self.json {
            let list: Vec<Value> = chosen.iter().map(|listed| bug_json(listed.protocol, listed.bug)).collect();
            println!("{:#}", Value::Array(list));
        } else if self.name.is_some() {
            chosen.iter().for_each(explain);
        } else {
            print_list(&chosen);
        }
        Ok(ExitCode::SUCCESS)
    }

    fn find(&self, name: &str) -> Result<ExitCode, Refused> {
        let recipes = if name == "all" { recipes() } else { vec![recipe_for(name)?] };
        let is_table = recipes.len() > 1;
        if is_table && !self.json {
            println!(
                "| bug | broken guarantee | found by | searched | seconds | steps left | searched without the bug |"
            );
            println!("| --- | --- | --- | --- | --- | --- | --- |");
        }
        let stopper = self.stop.watch();
        let threads = memory::usable_threads(self.threads);
        let should_stop = || stopper.should_stop();
        let mut has_failed = false;
        let mut list = Vec::new();
        for recipe in &recipes {
            let start = Instant::now();
            let found = find_bug_until(recipe.bug, threads, &should_stop);
            let seconds = start.elapsed().as_secs_f64();
            if !is_table && !self.json {
                print_found(recipe, &found, seconds);
            }
            let distance = found.as_ref().map_or(0, |found| found.distance);
            let control = search_without_bug_until(recipe.bug, distance, threads, &should_stop);
            let result = FindResult { recipe, found, seconds, control, stop: stopper.stopped() };
            if self.json {
                list.push(result.json());
            } else if is_table {
                println!("{}", result.table_row());
            } else {
                result.print_control();
            }
            if let Some(stop) = result.stop {
                eprintln!("{stop}, at the bug {}.", recipe.bug);
                break;
            }
            has_failed |= result.found.is_err() || result.control.is_err();
        }
        if self.json {
            println!("{:#}", Value::Array(list));
        }
        Ok(if has_failed { ExitCode::from(1) } else { stopper.exit_code() })
    }
}

/// `332 states` or `265162 events`.
fn searched_text(recipe: &BugRecipe, count: u64) -> String {
    match recipe.method {
        SearchMethod::Explore(_) => format!("{count} states"),
        SearchMethod::Swarm { .. } => format!("{count} events"),
    }
}

fn print_found(recipe: &BugRecipe, found: &Result<Reproduction, Refused>, seconds: f64) {
    match found {
        Ok(Reproduction { bug, invariant, searched, steps, scenario, .. }) => {
            let searched = searched_text(recipe, *searched);
            println!("# {bug} breaks {invariant} in {steps} steps; found after {searched}, in {seconds:.1} s");
            println!("{scenario}");
        }
        Err(Refused(why)) => println!("# {why}"),
    }
}

/// The results of a search with a bug and of the same search without it.
struct FindResult<'a> {
    recipe: &'a BugRecipe,
    found: Result<Reproduction, Refused>,
    /// How long the search with the bug took.
    seconds: f64,
    control: Result<ControlSearch, Refused>,
    stop: Option<Stop>,
}

impl FindResult<'_> {
    fn table_row(&self) -> String {
        let bug = self.recipe.bug;
        let seconds = self.seconds;
        let control = match &self.control {
            Ok(control) => format!("{}, nothing", searched_text(self.recipe, control.searched)),
            Err(Refused(why)) => why.clone(),
        };
        match &self.found {
            Ok(Reproduction { invariant, method, searched, steps, .. }) => {
                let searched = searched_text(self.recipe, *searched);
                format!("| `{bug}` | `{invariant}` | {method} | {searched} | {seconds:.1} | {steps} | {control} |")
            }
            Err(Refused(why)) => format!("| `{bug}` | {why} | | | {seconds:.1} | | {control} |"),
        }
    }

    fn print_control(&self) {
        match &self.control {
            Ok(control) => {
                println!("# without the bug: {}, nothing found", searched_text(self.recipe, control.searched));
            }
            Err(Refused(why)) => println!("# {why}"),
        }
    }

    fn json(&self) -> Value {
        let recipe = self.recipe;
        let found = self.found.as_ref().ok();
        let errors = [self.found.as_ref().err(), self.control.as_ref().err()];
        let control = self.control.as_ref().ok();
        json!({
            "name": recipe.bug, "protocol": recipe.protocol, "breaks": recipe.invariant, "found": found.is_some(),
            "how": found.map(|found| found.method), "searched": found.map(|found| found.searched),
            "steps": found.map(|found| found.steps), "seconds": self.seconds,
            "scenario": found.map(|found| found.scenario.to_string()),
            "without": control.map(|one| json!({ "searched": one.searched, "whole": one.exhaustive })),
            "refused": errors.iter().flatten().map(|refused| &refused.0).collect::<Vec<_>>(),
            "stopped_early": self.stop.map(Stop::name),
        })
    }
}

fn bug_json(protocol: &str, bug: &Bug) -> Value {
    let mut value = json!(bug);
    value["protocol"] = json!(protocol);
    value["with"] = bug.with.iter().map(|(name, value)| ((*name).to_string(), json!(value))).collect();
    value
}

fn print_list(all: &[ListedBug]) {
    let name_width = all.iter().map(|listed| listed.bug.name.len()).max().unwrap_or(0);
    let invariant_width = all.iter().map(|listed| listed.bug.breaks.len()).max().unwrap_or(0);
    let mut previous = "";
    for ListedBug { title, bug, .. } in all {
        if *title != previous {
            println!("{}{title}", if previous.is_empty() { "" } else { "\n" });
            previous = title;
        }
        println!("  {:name_width$}  {:invariant_width$}  {}", bug.name, bug.breaks, bug.label);
    }
    println!("\nExplain one: raft-playground bugs NAME");
    println!("Inject one: --set bug=NAME, `bug = \"NAME\"` in a scenario file, `set bug NAME` in a script");
}

fn explain(ListedBug { title, bug, .. }: &ListedBug) {
    let needs: Vec<&str> = bug.needs.iter().map(|need| need.text()).collect();
    let with: Vec<String> = bug.with.iter().map(|(name, value)| format!("{name} = {value}")).collect();
    println!("{title}: {}\n\n{}\n", bug.label, bug.sentence);
    for (name, text) in [
        ("correct", bug.right),
        ("buggy", bug.wrong),
        ("breaks", bug.breaks),
        ("needs", &needs.join(", ")),
        ("settings", &with.join(", ")),
        ("seen in", bug.seen_in),
        ("source", bug.section),
    ] {
        if !text.is_empty() {
            println!("  {name:<10} {text}");
        }
    }
    match stored_run(&format!("{RUN_PREFIX}{}", bug.name)) {
        Some(_) => println!("\nWatch it: {} run {RUN_PREFIX}{}", program(), bug.name),
        None => println!("\nFind it: {} bugs --find {}", program(), bug.name),
    }
}
