//! `raft-playground dump`: prints the store that `recover` would make of one directory.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;
use serde_json::json;

use super::inputs::{self, Salvage};
use crate::addons::server::machine::{ID_KEY, Machine, Unreadable};
use crate::addons::server::node::disable_huge_pages;
use crate::addons::server::storage::{Contents, discarded_logs};
use crate::host::output;
use crate::sim::Refused;
use crate::types::LogIndex;

/// Lines are printed in batches of about this size, since each print is a system call.
const BATCH_BYTES: usize = 64 << 10;

const EXAMPLES: &str = "\
Each line is a JSON object with a `key` and a `value`, and the lines are sorted by key.

Examples:
  raft-playground dump d1
  diff <(raft-playground dump d1) <(raft-playground dump d2)";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Dump {
    /// Data directory of a stopped node, or a file `discarded-N.wal` in any data directory
    #[arg(value_name = "DIR")]
    directory: PathBuf,
    #[command(flatten)]
    salvage: Salvage,
}

impl Dump {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        disable_huge_pages();
        let name = self.directory.display().to_string();
        match inputs::data_directories(&self.directory)?.first() {
            None => return Err(Refused(format!("{name} has no node's files: check the path"))),
            Some(inner) if *inner != self.directory => {
                let example = inner.display();
                return Err(Refused(format!("{name} contains data directories: name one of them, such as {example}")));
            }
            Some(_) => {}
        }
        let folder = inputs::open(&self.directory)?;
        let contents = Contents::of_stopped_node(&folder).map_err(|error| inputs::unusable(&error))?;
        if !contents.has_store()
            && let Some(damage) = &contents.damage
        {
            return Err(inputs::unusable(damage));
        }
        let commit = contents.committed().last;
        let discarded = discarded_logs(&folder).map_err(|error| inputs::unusable(&error))?;
        let Contents { owner, disk, warning, damage, .. } = contents;
        self.salvage.check(&name, damage.as_ref())?;

        let included = describe_entries(disk.log().base().index, commit, disk.log().last_index());
        let machine = Machine::after_all_entries(disk).map_err(|Unreadable| inputs::unreadable_snapshot(&name))?;
        if let Some(warning) = warning {
            output::report(format_args!("warning: {warning}"));
        }
        if let Some(damage) = damage {
            output::report(format_args!("warning: {damage}, so only the intact part of {name} is used"));
        }
        eprintln!("{name} belongs to {} of the cluster `{}`. {included}", owner.node, owner.cluster);
        if let Some(notice) = inputs::describe_discarded(&name, &discarded) {
            eprintln!("{notice}");
        }
        print_store(&machine);
        Ok(ExitCode::SUCCESS)
    }
}

/// `base` is the last entry of the snapshot, `commit` the last one known to be committed, and `last` that of the log.
fn describe_entries(base: LogIndex, commit: LogIndex, last: LogIndex) -> String {
    let snapshot = format!("its snapshot, up to entry {base}");
    let range =
        if base.next() == last { format!("entry {last}") } else { format!("entries {} to {last}", base.next()) };
    let doubt =
        if commit < last { format!(". Entries after {commit} may not have been committed") } else { String::new() };
    let entries = format!("{range} of its log{doubt}");
    match (base > LogIndex::ZERO, last > base) {
        (true, true) => format!("This dump includes {snapshot}, and {entries}."),
        (true, false) => format!("This dump includes {snapshot}. Its log has no later entries."),
        (false, true) => format!("This dump includes {entries}."),
        (false, false) => "It has no entries.".to_string(),
    }
}

fn print_store(machine: &Machine) {
    let mut pairs: Vec<_> = machine.pairs().filter(|(key, _)| ***key != *ID_KEY).collect();
    pairs.sort_unstable();
    let mut batch = String::new();
    for (key, value) in pairs {
        batch += &json!({ "key": key, "value": value }).to_string();
        batch.push('\n');
        if batch.len() >= BATCH_BYTES {
            output::print(&batch);
            batch.clear();
        }
    }
    output::print(&batch);
}
