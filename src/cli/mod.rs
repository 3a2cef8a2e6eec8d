//! The command line: its arguments, the dispatch, and a module for each small command.
//!
//! The large commands live with their products: `master`, `apply` and `steer` in `room/`, and `node` and `cluster` in
//! `server/`. All of them read and print through `host/`.
//!
//! Exit status of all commands: 0 if everything went as expected, 1 if an invariant is broken or an expectation does
//! not hold, 2 if the input is invalid. An error is one sentence on standard error.
//!
//! Help texts are the doc comments of arguments. Each is a single short paragraph, so that `--help` has one line per
//! option.

mod bugs;
mod check;
mod event_printer;
mod exercise;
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
mod stop;
mod summary;
mod swarm;
mod test;
mod tla;
mod trace;
mod watch;
mod why;

use std::ffi::OsString;
use std::process::ExitCode;

use crate::host::output::{self, Printed};
use crate::playground::own_protocol;
use crate::playground::settings::Settings;
#[cfg(feature = "room")]
use crate::room::{apply, master, steer};
#[cfg(feature = "cluster")]
use crate::server::{cluster, node};
use crate::sim::Refused;
use clap::{Args, ColorChoice, CommandFactory, Parser, Subcommand};

const EXAMPLES: &str = "\
Examples:
  raft-playground serve                             show the page in a browser
  raft-playground run leader_crash                  play a shipped scenario
  raft-playground watch \"600ms crash n3\" --for 2s   try something yourself
  raft-playground swarm --bug forget_vote --shrink  find a bug with random faults
  raft-playground test -- python3 raft.py           test a Raft of your own

Every command has its own help, such as: raft-playground swarm --help

Exit status: 0 everything went as expected, 1 a guarantee is broken or an
expectation does not hold, 2 the input is invalid or an output cannot be written";

/// Simulates a Raft cluster with a key-value store: run it, break it and find bugs
#[derive(Parser)]
#[command(version, max_term_width = 100, after_help = EXAMPLES)]
struct Cli {
    #[command(subcommand)]
    command: Command,
    /// When to use colours
    #[arg(long, global = true, value_name = "WHEN", default_value_t = ColorChoice::Auto, display_order = 900)]
    color: ColorChoice,
}

#[derive(Subcommand)]
enum Command {
    /// Show the page in a browser, also with a file or a protocol of your own
    Serve(serve::Serve),
    /// Run a scenario and print what happens
    Run(run::Run),
    /// List the shipped scenarios
    List(scenarios::List),
    /// Write a commented scenario file to start from
    New(scenarios::New),
    /// Write a crate with a small protocol of your own to start from
    NewProtocol(new_protocol::NewProtocol),
    /// Write a programming lab in eight stages, for a class
    NewLab(new_lab::NewLab),
    /// Repeat a saved run, and check that it is the same
    Replay(run::Replay),
    /// Run a cluster with steps from the command line
    Watch(watch::Watch),
    /// Explain a moment of a run: why no node leads, why an entry is not committed
    Why(why::Why),
    /// Run many clusters with random faults until a guarantee breaks
    Swarm(swarm::Swarm),
    /// Try all schedules within bounds until a guarantee breaks
    Explore(explore::Explore),
    /// Shrink a run that breaks a guarantee to a few steps
    Shrink(shrink::Shrink),
    /// List the bugs that can be injected, or find a run that shows one
    Bugs(bugs::Bugs),
    /// Check whether a history of client requests is linearizable
    Check(check::Check),
    /// Test a Raft of your own, in any language, and name the rule that it breaks
    Test(test::Test),
    /// Print an exercise about Raft, made up from a seed
    Exercise(exercise::ExerciseCommand),
    /// Serve the page with live rooms, which a class joins with its phones
    #[cfg(feature = "room")]
    Master(master::Master),
    /// Give scenarios and lectures to a running master
    #[cfg(feature = "room")]
    Apply(apply::Apply),
    /// Watch and steer the rooms of a running master in the terminal
    #[cfg(feature = "room")]
    Steer(steer::Steer),
    /// Start a real cluster on this computer, and watch it in the page
    #[cfg(feature = "cluster")]
    Cluster(cluster::Cluster),
    /// Run one real server, with sockets and a disk
    #[cfg(feature = "cluster")]
    Node(node::NodeCommand),
    /// Print a script that completes commands and options in a shell
    Completions(manual::Completions),
    /// Print the manual page; read it with: raft-playground man | man -l -
    Man,
}

// No doc comment: clap would use it as the description of each command that has these arguments.
#[derive(Args)]
struct SettingArgs {
    /// Set an option, such as num_nodes=3 or network.loss=5%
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

    fn pairs(&self) -> Result<Vec<(&str, &str)>, Refused> {
        let incomplete = |pair: &str| Refused(format!("`--set {pair}` is not complete: expected NAME=VALUE"));
        self.set.iter().map(|pair| pair.split_once('=').ok_or_else(|| incomplete(pair))).collect()
    }
}

fn set_color(choice: ColorChoice) {
    match choice {
        ColorChoice::Auto => anstream::ColorChoice::Auto,
        ColorChoice::Always => anstream::ColorChoice::Always,
        ColorChoice::Never => anstream::ColorChoice::Never,
    }
    .write_global();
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
    let usage = Cli::try_parse_from(words).err().unwrap_or(usage);
    output::print_usage(&usage);
    ExitCode::from(if usage.use_stderr() { 2 } else { 0 })
}

/// Parses the arguments of the process, runs the command and returns its exit status.
pub fn main() -> ExitCode {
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
        Command::Cluster(_) | Command::Node(_) => {}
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
        Command::Node(node) => node.run(),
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
