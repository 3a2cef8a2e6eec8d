//! `raft-playground apply`: uploads scenarios and lectures to a room server, all or none of them.
//!
//! The files are checked here first, so that a mistake in one shows even if no room server is running. The room server
//! checks them again, and also looks up the scenarios that a lecture names.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;
use serde_json::json;

use crate::addons::room::client::ServerArgs;
use crate::addons::room::definitions::Definitions;
use crate::addons::room::server;
use crate::addons::room::wire::{Applied, Command};
use crate::host::input;
use crate::sim::Refused;

const EXAMPLES: &str = "\
Examples:
  raft-playground apply week_1.toml my_story.toml
  raft-playground apply *.toml --server https://example.org/raft/ --key-file presenter.key

Each scenario or lecture is named after its file, without `.toml`. Applying a changed file creates
a new revision, but running rooms keep the revision that they started with. If any file is invalid,
none are applied.";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Apply {
    /// Scenario and lecture files to upload
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,
    #[command(flatten)]
    server: ServerArgs,
    /// Print the counts and warnings as JSON
    #[arg(long)]
    json: bool,
}

impl Apply {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        if self.files.iter().any(input::is_standard_input) {
            return Err(Refused(
                "cannot apply standard input, because a definition is named after its file: pass a file instead"
                    .to_string(),
            ));
        }
        let files = server::read_definitions(self.files.iter())?;
        Definitions::check(&files).map_err(Refused)?;
        let applied: Applied = self.server.connect()?.request(Command::Apply { files })?;
        if self.json {
            println!("{}", json!(applied));
        } else {
            server::print_applied(&applied);
        }
        Ok(ExitCode::SUCCESS)
    }
}
