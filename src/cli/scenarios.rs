//! `raft-playground list` and `new`: the shipped scenarios, and a file to start from.

use std::path::PathBuf;
use std::process::ExitCode;

use crate::scenario::{self, Scenario};
use crate::sim::Refused;
use clap::Args;
use serde_json::{Value, json};

use crate::host::output::Outputs;

const TEMPLATE: &str = include_str!("template.toml");

#[derive(Args)]
pub(crate) struct New {
    /// File to create, or `-` for stdout
    #[arg(value_name = "FILE", default_value = "scenario.toml")]
    file: PathBuf,
}

impl New {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        let file = self.file.display();
        let out = Outputs::default().file(&self.file)?;
        let command = out.run_command();
        if command.is_some() && self.file.exists() {
            return Err(Refused(format!("{file} already exists: choose another name")));
        }
        out.write(&TEMPLATE.replace("\"FORMAT\"", &scenario::FORMAT.to_string()))?;
        if let Some(command) = command {
            println!("Wrote {file}. Run it with: {command}");
        }
        Ok(ExitCode::SUCCESS)
    }
}

#[derive(Args)]
pub(crate) struct List {
    /// Print the list as a JSON array
    #[arg(long)]
    json: bool,
}

impl List {
    /// Prints the shipped scenarios with their titles, by theme.
    pub(crate) fn run(&self) -> ExitCode {
        let all = scenario::shipped();
        let title_of = |name: &str| {
            let text = all.iter().find(|(known, _)| *known == name).map(|(_, text)| *text);
            text.and_then(|text| Scenario::parse(text).ok()).map(|scenario| scenario.title).unwrap_or_default()
        };
        if self.json {
            let rows = scenario::themes().iter().flat_map(|(theme, names)| {
                names.iter().map(move |name| json!({ "name": name, "title": title_of(name), "theme": theme }))
            });
            println!("{:#}", Value::from_iter(rows));
            return ExitCode::SUCCESS;
        }

        // The web app starts with the stories. At a terminal, the first thing to run is a plain key-value store.
        let (stores, others): (Vec<_>, Vec<_>) =
            scenario::themes().iter().copied().partition(|(_, names)| names.contains(&"raft_kv"));

        let width = all.iter().map(|(name, _)| name.len()).max().unwrap_or(0);
        let mut separator = "";
        for (theme, names) in stores.into_iter().chain(others) {
            println!("{separator}{theme}");
            separator = "\n";
            for name in names {
                println!("  {name:<width$}  {}", title_of(name));
            }
        }
        ExitCode::SUCCESS
    }
}
