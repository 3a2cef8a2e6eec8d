//! The command line: its arguments, the dispatch, and a module for each small command.
//!
//! The commands of the add-ons are in `addons/`. All commands read and print through `host/`.
//!
//! `EXAMPLES` lists the exit codes that all commands share. An error is one sentence on stderr.
//!
//! Help texts are the doc comments of arguments. Each is a single short paragraph, so that `--help` has one line per
//! option.

mod bugs;
mod event_printer;
mod exercise;
mod exercise_report;
mod explore;
mod lab_mistakes;
mod manual;
mod metrics;
mod new_crate;
mod new_lab;
mod new_protocol;
mod run;
mod scenarios;
mod serve;
mod shrink;
mod summary;
mod swarm;
mod tla;
mod trace;
mod watch;
mod why;
mod why_history;

use std::ffi::OsString;
use std::fmt::Display;
use std::process::ExitCode;
use std::str::FromStr;

#[cfg(feature = "room")]
use crate::addons::room::{apply, server, steer};
#[cfg(feature = "cluster")]
use crate::addons::server::{cluster, node, offline};
use crate::addons::{history, tester};
use crate::host::output::{self, Printed};
use crate::host::scenario_file::warn;
use crate::playground::own_protocol;
use crate::playground::settings::Settings;
use crate::scenario::{Line, input_warnings};
use crate::sim::Refused;
use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Args, ColorChoice, CommandFactory, Parser, Subcommand};

const EXAMPLES: &str = "\
Examples:
  raft-playground serve                             serve the web app
  raft-playground run leader_crash                  run a built-in scenario
  raft-playground watch \"600ms crash n3\" --for 2s   crash a node and see what happens
  raft-playground swarm --bug forget_vote --shrink  find an injected bug by fuzzing
  raft-playground test -- python3 raft.py           test your own Raft implementation

For more about a command, run `raft-playground COMMAND --help`.

Exit codes:
  0    success: everything was checked, and nothing failed
  1    a check failed, such as an invariant, an expectation or a test
  2    invalid input, an inconclusive result, an exceeded limit or another error
  3    a search stopped at the memory limit
  130  interrupted by Ctrl-C
  141  stdout was closed early, for example by `| head`";

/// Simulate a Raft cluster, inject faults and find bugs
#[derive(Parser)]
#[command(version, max_term_width = 100, after_help = EXAMPLES)]
struct Cli {
    #[command(subcommand)]
    command: Command,
    /// When to use color
    #[arg(long, global = true, value_name = "WHEN", default_value_t = ColorChoice::Auto, display_order = 900)]
    color: ColorChoice,
}

#[derive(Subcommand)]
enum Command {
    /// Serve the web app locally, optionally with your own scenario or protocol
    Serve(serve::Serve),
    /// Run a scenario and print its events
    Run(run::Run),
    /// List the built-in scenarios
    List(scenarios::List),
    /// Create a scenario file from a commented template
    New(scenarios::New),
    /// Create a starter crate for your own protocol
    NewProtocol(new_protocol::NewProtocol),
    /// Create an eight-stage programming assignment for a class
    NewLab(new_lab::NewLab),
    /// Replay a saved run and verify that it is identical
    Replay(run::Replay),
    /// Simulate a cluster with steps given on the command line
    Watch(watch::Watch),
    /// Explain a moment in a run, such as why there is no leader
    Why(why::Why),
    /// Fuzz clusters with random fault injection
    Swarm(swarm::Swarm),
    /// Model-check a cluster by trying every schedule within bounds
    Explore(explore::Explore),
    /// Minimize a run that violates an invariant
    Shrink(shrink::Shrink),
    /// List the injectable bugs, or find a run that exposes one
    Bugs(bugs::Bugs),
    /// Check a history of client requests for linearizability
    Check(history::command::Check),
    /// Test your own Raft implementation, written in any language
    Test(tester::command::Test),
    /// Generate a Raft exercise, or export a quiz for Moodle or Canvas
    Exercise(exercise::ExerciseCommand),
    /// Start the room server, whose live rooms students join from their phones
    #[cfg(feature = "room")]
    Master(server::Master),
    /// Upload scenarios and lectures to a running room server
    #[cfg(feature = "room")]
    Apply(apply::Apply),
    /// Monitor and control a room server's rooms from the terminal
    #[cfg(feature = "room")]
    Steer(steer::Steer),
    /// Start a real cluster on this machine and watch it in the web app
    #[cfg(feature = "cluster")]
    Cluster(cluster::Cluster),
    /// Create the data directories of a new real cluster, or of a node that joins one
    #[cfg(feature = "cluster")]
    Init(offline::Init),
    /// Run one node of a real cluster, with real networking and storage
    #[cfg(feature = "cluster")]
    Node(node::NodeCommand),
    /// Create a new real cluster from a backup or from surviving data directories
    #[cfg(feature = "cluster")]
    Recover(offline::Recover),
    /// Print the keys and values in a stopped node's data directory as JSON Lines
    #[cfg(feature = "cluster")]
    Dump(offline::Dump),
    /// Generate a shell completion script
    Completions(manual::Completions),
    /// Print the man page (read it with `raft-playground man | man -l -`)
    Man,
}

// No doc comment: clap would use it as the description of each command that has these arguments.
#[derive(Args)]
struct SettingArgs {
    /// Change a setting, such as num_nodes=3 or network.loss=5% (repeatable)
    #[arg(short, long = "set", value_name = "NAME=VALUE")]
    set: Vec<String>,
}

impl SettingArgs {
    fn settings(&self) -> Result<Settings, Refused> {
        let mut settings = Settings::default();
        if let Some(own) = own_protocol() {
            settings.protocol = own.to_string();
        }
        for (name, value) in self.pairs()? {
            settings.set(name, value)?;
        }
        Ok(settings)
    }

    /// Prints what looks like a mistake in these arguments, for a run with these settings and this script.
    fn warn(&self, settings: &Settings, script: &[Line]) {
        for (name, value) in self.pairs().unwrap_or_default() {
            if let Some(why) = input_warnings::in_setting(name, value, settings, script) {
                warn(format_args!("--set {name}={value}: {why}"));
            }
        }
    }

    fn pairs(&self) -> Result<Vec<(&str, &str)>, Refused> {
        let incomplete = |pair: &str| Refused(format!("invalid setting `--set {pair}`: expected NAME=VALUE"));
        self.set.iter().map(|pair| pair.split_once('=').ok_or_else(|| incomplete(pair))).collect()
    }
}

/// Parses the virtual time that a flag has, and prints a warning if it looks like a mistake.
fn read_time<T: FromStr<Err = String>>(flag: &str, typed: &str) -> Result<T, Refused> {
    let time = typed.parse()?;
    if let Some(why) = input_warnings::in_time(typed) {
        warn(format_args!("{flag} {typed}: {why}"));
    }
    Ok(time)
}

/// The error of a command that has found no failure, but has not checked all that it was asked to.
fn inconclusive(why: impl Display) -> Refused {
    Refused(format!("the result is inconclusive, because {why}"))
}

fn set_color(choice: ColorChoice) {
    match choice {
        ColorChoice::Auto => anstream::ColorChoice::Auto,
        ColorChoice::Always => anstream::ColorChoice::Always,
        ColorChoice::Never => anstream::ColorChoice::Never,
    }
    .write_global();
}

/// Points to `--set` when an unknown option may be meant as a setting, as in `watch --nodes 3`. This replaces clap's
/// tip to pass the option as a value, which never helps with these commands.
fn suggest_set(usage: &mut clap::Error, words: &[String]) {
    let program = Cli::command();
    let command = words.iter().skip(1).find_map(|word| program.find_subcommand(word));
    let takes_settings = command.is_some_and(|command| matches!(command.get_name(), "watch" | "swarm" | "explore"));
    let is_unknown_option = usage.kind() == ErrorKind::UnknownArgument
        && usage.get(ContextKind::InvalidArg).is_some_and(|argument| argument.to_string().starts_with("--"));
    if takes_settings && is_unknown_option {
        let tip = "to change a setting, use '--set NAME=VALUE', such as '--set num_nodes=3'";
        usage.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
    }
}

/// Prints the help, the version, or what is wrong with the arguments.
fn print_usage(usage: clap::Error) -> ExitCode {
    // clap repeats arguments in its messages, so it gets them again in a form that is safe to print.
    let safe = |word: OsString| output::shortened(&output::printable(&word.to_string_lossy())).into_owned();
    let words: Vec<String> = std::env::args_os().map(safe).collect();
    // Parsing has not produced any arguments, so look for `--color WHEN` or `--color=WHEN` by hand.
    let parts = words.iter().flat_map(|word| word.split('='));
    let color = parts.skip_while(|part| *part != "--color").nth(1);
    set_color(color.and_then(|choice| choice.parse().ok()).unwrap_or_default());
    let mut usage = Cli::try_parse_from(&words).err().unwrap_or(usage);
    suggest_set(&mut usage, &words);
    output::print_usage(&usage);
    ExitCode::from(if usage.use_stderr() { 2 } else { 0 })
}

/// Parses the arguments of the process, runs the command and returns its exit status.
pub(crate) fn main() -> ExitCode {
    output::fail_at_file_size_limit();
    let Cli { command, color } = match Cli::try_parse() {
        Ok(arguments) => arguments,
        Err(usage) => return output::exit_status(print_usage(usage), Printed::Commentary),
    };
    set_color(color);
    match command {
        Command::Serve(_) | Command::NewProtocol(_) | Command::NewLab(_) => {}
        #[cfg(feature = "room")]
        Command::Master(_) => {}
        #[cfg(feature = "cluster")]
        Command::Cluster(_) | Command::Init(_) | Command::Node(_) | Command::Recover(_) => {}
        _ => output::end_when_unread(),
    }
    let printed =
        if matches!(command, Command::Run(_) | Command::Watch(_)) { Printed::Commentary } else { Printed::Result };
    let result = match command {
        Command::Run(run) => run.run(),
        Command::List(list) => Ok(list.run()),
        Command::New(new) => new.run(),
        Command::NewProtocol(new) => new.run(),
        Command::NewLab(new) => new.run(),
        Command::Serve(serve) => serve.run(),
        Command::Replay(replay) => replay.run(),
        Command::Watch(watch) => watch.run(),
        Command::Why(why) => why.run(),
        Command::Swarm(swarm) => swarm.run(),
        Command::Explore(explore) => explore.run(),
        Command::Shrink(shrink) => shrink.run(),
        Command::Bugs(bugs) => bugs.run(),
        Command::Check(check) => check.run(),
        Command::Test(test) => test.run(),
        Command::Exercise(exercise) => exercise.run(),
        #[cfg(feature = "room")]
        Command::Master(master) => master.run(),
        #[cfg(feature = "room")]
        Command::Apply(apply) => apply.run(),
        #[cfg(feature = "room")]
        Command::Steer(steer) => steer.run(),
        #[cfg(feature = "cluster")]
        Command::Cluster(cluster) => cluster.run(),
        #[cfg(feature = "cluster")]
        Command::Init(init) => init.run(),
        #[cfg(feature = "cluster")]
        Command::Node(node) => node.run(),
        #[cfg(feature = "cluster")]
        Command::Recover(recover) => recover.run(),
        #[cfg(feature = "cluster")]
        Command::Dump(dump) => dump.run(),
        Command::Completions(completions) => Ok(completions.run(Cli::command())),
        Command::Man => Ok(manual::man(Cli::command())),
    };
    let status = match result {
        Ok(status) => status,
        Err(why) => {
            output::report(why);
            ExitCode::from(2)
        }
    };
    output::exit_status(status, printed)
}
