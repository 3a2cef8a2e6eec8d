//! `raft-playground serve`: the whole site on this computer, also with the user's file or protocol.
//!
//! The site has up to three [`Part`]s. The page comes from [`crate::host::site`]. The user's file and the user's
//! protocol lie over it, and are made again whenever their sources are saved; the page then reloads, or shows the
//! error.
//!
//! # A protocol of the user
//!
//! The `main` of the user's crate registers a protocol and calls [`crate::main`]. Natively, that is the command line.
//! There, `serve` compiles the same program to wasm, where `main` runs when the module starts, and serves this module
//! in place of all packages. So the user needs neither Node nor a wasm tool.
//!
//! A panic in such a protocol crashes one node and breaks the invariant `no-panic`, so searches, the shrinker and time
//! travel need no code for panics. Wasm cannot unwind: there, each call of a node goes through JavaScript, which
//! catches the trap (`src/panics.rs`). Raft and Multi-Paxos avoid this cost with `CATCH_PANICS = false`.
//!
//! | file | content |
//! | --- | --- |
//! | `routes.rs` | answers the browser, from the first part that has a file |
//! | `watch.rs` | makes a part again after a change |
//! | `own_crate.rs` | compiles the user's crate for the page |

#[cfg(feature = "serve")]
mod own_crate;
mod routes;
mod watch;

use std::net::TcpListener;
use std::path::Path;
use std::process::ExitCode;

use clap::Args;

use crate::addons::tester::checker::Record;
use crate::addons::tester::checker::show::TestRun;
use crate::host::file_kind::FileKind;
use crate::host::output;
use crate::host::scenario_file::read_scenario;
use crate::host::site::{Files, page};
use crate::host::{input, scenario_file};
use crate::playground::own_protocol;
use crate::scenario::{Scenario, ScriptAction};
use crate::sim::Refused;
use routes::Site;
use watch::Watched;

/// Only a run of `test` may reach this limit.
const SERVED_INPUT: input::Kind = input::Kind {
    expected: "a scenario, a lecture or a run saved by `test`",
    max_megabytes: Record::MAX_MEGABYTES,
    own: &[FileKind::Scenario, FileKind::Lecture, FileKind::TestRun, FileKind::OtherJson],
};

/// The name under which the page finds the user's file.
const OWN_FILE: &str = "your_file";
/// The page that plays a run of the command `test`.
const TEST_PAGE: &str = "test.html";
/// The lectures in `www/teaching/lecture/lectures/`.
const SHIPPED_LECTURES: [&str; 4] = ["ten_minutes", "in_practice", "how_raft_works", "building_on_raft"];
/// How many ports to try.
const PORTS: usize = 20;

const EXAMPLES: &str = "\
Examples:
  raft-playground serve                 the web app, including its lessons
  raft-playground serve my_story.toml   your own file, reloaded whenever you save it
  raft-playground serve run.json        a run saved by `test`
  raft-playground serve partition       a built-in scenario
  raft-playground serve ten_minutes     a built-in lecture; the others are in_practice,
                                        how_raft_works and building_on_raft";

/// A part of the site: the page, the user's file, or the user's protocol.
struct Part {
    files: Files,
    /// The page that shows this part, if not `index.html`.
    page: Option<&'static str>,
    /// The query with which the page shows this part.
    query: Option<String>,
}

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Serve {
    /// Scenario or lecture (a file or a built-in name), or a run saved by `test`
    #[arg(value_name = "FILE")]
    file: Option<String>,
    /// First port to try, or 0 for any free port
    #[arg(long, value_name = "N", default_value_t = 8080)]
    port: u16,
}

impl Serve {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        // Builds take minutes, so everything else that can fail comes first.
        let mut watched = Vec::new();
        let mut query = None;
        match self.file.clone() {
            Some(file) if Path::new(&file).exists() || input::is_standard_input(&file) => {
                let sources = vec![(&file).into()];
                let read = move || read_file(&file).map_err(|Refused(why)| why);
                let own_file = Watched::start("Your file has an error", sources, read);
                watched.push(own_file.map_err(Refused)?);
            }
            Some(name) if SHIPPED_LECTURES.contains(&name.as_str()) => query = Some(format!("lecture={name}")),
            Some(name) => query = Some(scenario_query(&name, &read_scenario(&name)?)),
            None => {
                query = own_protocol().map(|protocol| format!("protocol={protocol}&nodes=3&traffic=on&speed=1/100"));
            }
        }
        let server = (self.port..=u16::MAX).take(PORTS).find_map(|port| TcpListener::bind(("127.0.0.1", port)).ok());
        let server =
            server.ok_or_else(|| Refused(format!("cannot listen on port {}: try another --port", self.port)))?;
        let page = Part { files: page::load()?, page: None, query };
        if own_protocol().is_some() {
            watched.push(watch_own_crate()?);
        }
        let address = server.local_addr().expect("the socket is bound");
        let reloads = if watched.is_empty() { "" } else { " The page reloads when you save a file." };
        println!("Open http://{address}/ in a browser.{reloads} Ctrl-C stops the server.");
        // Nobody has learned the address. `main` turns the lost line into the status.
        if output::is_stdout_lost() {
            return Ok(ExitCode::SUCCESS);
        }
        routes::serve(server, Site { page, watched })
            .map_err(|error| Refused(format!("the server failed: {error}")))?;
        Ok(ExitCode::SUCCESS)
    }
}

fn read_file(file: &str) -> Result<Part, Refused> {
    let text = input::read_text(file, SERVED_INPUT)?;
    input::check_kind(file, &text, SERVED_INPUT)?;
    let kind = FileKind::of(&text);
    // Other JSON may be a damaged run, which gets the message of its own reader.
    if matches!(kind, Some(FileKind::TestRun | FileKind::OtherJson)) {
        TestRun::open(&input::name(file), &text)?;
        let files = [(format!("runs/{OWN_FILE}.json"), text.into())].into();
        return Ok(Part { files, page: Some(TEST_PAGE), query: Some(format!("run={OWN_FILE}")) });
    }
    input::check_size(file, &text, input::SCENARIO)?;
    // The page shows the errors of a lecture. The reader in src/addons/room/ is missing without the feature `room`.
    let (folder, query) = if kind == Some(FileKind::Lecture) {
        #[cfg(feature = "room")]
        crate::addons::room::lecture_warnings(&input::name(file), &text).iter().for_each(scenario_file::warn);
        ("lectures", format!("lecture={OWN_FILE}"))
    } else {
        ("scenarios", scenario_query(OWN_FILE, &scenario_file::parse(file, &text)?))
    };
    Ok(Part { files: [(format!("{folder}/{OWN_FILE}.toml"), text.into())].into(), page: None, query: Some(query) })
}

/// The stage would play a script without scenes all at once, so it opens in the Lab. With a protocol of the user, such
/// a script usually comes from a failed test, and the stage says what broke.
fn scenario_query(name: &str, scenario: &Scenario) -> String {
    let has_scenes = scenario.script.iter().any(|line| matches!(line.action, Some(ScriptAction::Say { .. })));
    format!("story={name}{}", if has_scenes || own_protocol().is_some() { "" } else { "&view=lab" })
}

fn watch_own_crate() -> Result<Watched, Refused> {
    #[cfg(feature = "serve")]
    if let Some(folder) = std::env::var_os("CARGO_MANIFEST_DIR") {
        return own_crate::watch(folder.into());
    }
    let advice = "run `cargo run -- serve` in your crate, with raft-playground's `serve` feature enabled";
    Err(Refused(format!("cannot compile your protocol for the web app: {advice}")))
}
