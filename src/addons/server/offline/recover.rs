//! `raft-playground recover`: the arguments and the order of the steps. `recovery/` decides what the new cluster gets.

use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;

use clap::Args;

use super::inputs::{self, Salvage};
use super::output::{Output, random_cluster_id};
use super::report;
use crate::addons::server::files::ReadError;
use crate::addons::server::node::access::{self, Addresses};
use crate::addons::server::node::disable_huge_pages;
use crate::addons::server::recovery::{Recovery, RecoveryError, Survivor, Turnout, choose_source};
use crate::host::{output, program};
use crate::sim::Refused;
use crate::types::NodeSet;

const EXAMPLES: &str = "\
The new cluster gets the log that is most up to date, and a new ID that separates it from the old
cluster. The directories are only read. If acknowledged writes may be missing from that log, the
command prints its report and creates nothing, unless you pass --accept-data-loss.

Examples:
  raft-playground recover d1 d3 --out new \\
    --peers n1=127.0.0.1:8101,n2=127.0.0.1:8102,n3=127.0.0.1:8103
  raft-playground recover backup --accept-data-loss --out staging --peers n1=127.0.0.1:9101";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Recover {
    /// Data directories of stopped nodes, or a directory that contains them
    #[arg(value_name = "DIR", required = true)]
    directories: Vec<PathBuf>,
    /// Directory to create, with one data directory for each new node
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
    /// Names and addresses of the new cluster's nodes
    #[arg(long, value_name = "n1=HOST:PORT,…", value_parser = access::parse_addresses)]
    peers: Addresses,
    /// Go on with too few directories, or although the chosen log lacks writes of another
    #[arg(long)]
    accept_data_loss: bool,
    #[command(flatten)]
    salvage: Salvage,
}

impl Recover {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        disable_huge_pages();
        let directories = self.find_directories()?;
        let output = Output::check(&self.out, &self.directories)?;
        let survivors = self.read_survivors(&directories)?;
        report::print_survivors(&survivors);

        let source = choose_source(&survivors)?;
        let recovery = Recovery::load(source)?;
        report::print_choice(source, recovery.keys());
        let turnout = Turnout::count(source, &survivors);
        report::print_condition(source, &survivors, turnout);
        let with_other_writes = compare_others(&recovery, source, &survivors)?;
        if !self.accept_data_loss {
            check_nothing_is_lost(source, turnout, &with_other_writes)?;
        }
        // A cluster must not come into being without its operator seeing what it lacks.
        if output::is_stdout_lost() {
            return Err(Refused("the report could not be printed, so no cluster was created".into()));
        }

        let nodes: NodeSet = self.peers.keys().copied().collect();
        let cluster = recovery.into_cluster(random_cluster_id()?, nodes);
        output.write(&cluster.name, nodes, |node, folder| cluster.write(node, folder))?;
        println!();
        output.print_start_commands(&cluster.name, &self.peers, "");
        println!("Directories don't store a secret or other options, so add any that the old nodes had.");
        Ok(ExitCode::SUCCESS)
    }

    /// An empty directory is what a replaced disk looks like, so it is no error as long as there are others.
    fn find_directories(&self) -> Result<Vec<PathBuf>, Refused> {
        let mut directories = Vec::new();
        let mut empty = Vec::new();
        for path in &self.directories {
            let found = inputs::data_directories(path)?;
            if found.is_empty() {
                empty.push(path.display().to_string());
            }
            directories.extend(found);
        }
        if directories.is_empty() {
            return Err(Refused(format!("there are no node's files in {}: check the path", empty.join(" or "))));
        }
        for name in empty {
            println!("Warning: {name} has no node's files, so it is skipped.");
        }
        Ok(directories)
    }

    fn read_survivors(&self, directories: &[PathBuf]) -> Result<Vec<Survivor>, Refused> {
        // Reading can take a while, so first find any node that is still running.
        let folders = directories.iter().map(|path| inputs::open(path)).collect::<Result<Vec<_>, _>>()?;
        let mut survivors = Vec::new();
        for (path, folder) in directories.iter().zip(folders) {
            let name = path.display().to_string();
            match Survivor::read(name.clone(), Arc::new(folder)) {
                Ok(mut survivor) => {
                    survivor.is_discarded = inputs::discarded_log(path).is_some();
                    // The report points only to those that the operator hasn't named.
                    survivor.discarded_logs.retain(|log| !directories.contains(&path.join(log)));
                    self.salvage.check(&name, survivor.damage.as_ref())?;
                    survivors.push(survivor);
                }
                // A node whose directory is deleted while it runs leaves one like this, with only its `stopped` file.
                Err(RecoveryError::Read(damage @ ReadError::BadFile { .. })) => {
                    self.salvage.check_skipping(&name, &damage)?;
                    println!("Warning: {damage}, so {name} is skipped.");
                }
                Err(error) => return Err(error.into()),
            }
        }
        Ok(survivors)
    }
}

/// Prints what the other directories have that `source` lacks. Returns those in which that may include writes.
fn compare_others<'a>(
    recovery: &Recovery,
    source: &Survivor,
    survivors: &'a [Survivor],
) -> Result<Vec<&'a str>, Refused> {
    let mut is_all_kept = true;
    let mut with_other_writes = Vec::new();
    for other in survivors.iter().filter(|other| !std::ptr::eq(*other, source)) {
        let left_out = recovery.left_out_from(other)?;
        is_all_kept &= left_out.is_empty();
        if left_out.may_have_writes() {
            with_other_writes.push(other.name.as_str());
        }
        report::print_left_out(&left_out, other, source);
    }
    if is_all_kept && survivors.len() > 1 {
        println!();
        println!("The chosen log has every entry that could be read in the other logs in the table.");
    }
    if !with_other_writes.is_empty() {
        report::print_alternative();
    }
    Ok(with_other_writes)
}

fn check_nothing_is_lost(
    source: &Survivor,
    turnout: Option<Turnout>,
    with_other_writes: &[&str],
) -> Result<(), Refused> {
    let source = &source.name;
    let mut reasons = Vec::new();
    match turnout {
        Some(turnout) if turnout.is_enough() => {}
        Some(Turnout { voters, found }) => {
            let missing = voters.minus(found);
            reasons.push(format!("of the voters {voters}, the latest intact directories of {missing} are missing"));
        }
        None => reasons.push(format!("{source} does not show who the voters were")),
    }
    if !with_other_writes.is_empty() {
        reasons.push(format!("{source} may lack writes that are in {}", with_other_writes.join(" and ")));
    }
    if reasons.is_empty() {
        return Ok(());
    }
    Err(Refused(format!(
        "no cluster was created, because acknowledged writes could be lost: {}. Read the report, and name other \
         directories or pass --accept-data-loss",
        reasons.join(", and ")
    )))
}

impl From<RecoveryError> for Refused {
    fn from(error: RecoveryError) -> Refused {
        match error {
            RecoveryError::Read(error) => inputs::unusable(&error),
            RecoveryError::UnreadableSnapshot { directory } => inputs::unreadable_snapshot(&directory),
            RecoveryError::Changed { directory } => {
                Refused(format!("{directory} has changed while it was read: stop its node, and try again"))
            }
            RecoveryError::DifferentClusters { first, second } => Refused(format!(
                "{first} and {second} belong to different clusters: look at their data with `{} dump`, and name only \
                 the directories of the cluster that you want",
                program()
            )),
            RecoveryError::NoEntries => {
                Refused("none of these directories has a usable log: name other directories, or a backup".into())
            }
        }
    }
}
