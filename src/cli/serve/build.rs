//! Compiles the user's program for the page, and again whenever a file changes.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use serde_json::Value;
use wasm_bindgen_cli_support::Bindgen;

use crate::sim::Refused;

const TARGET: &str = "wasm32-unknown-unknown";
/// How often to look for changes. A crate has only a few files.
const POLL: Duration = Duration::from_millis(200);

/// The simulation for the page.
pub(super) struct Package {
    pub script: Vec<u8>,
    pub wasm: Vec<u8>,
}

/// The last package that could be built.
pub(super) struct Build {
    pub package: Package,
    /// Changes with each package, also from one start of the server to the next. Then the page reloads.
    pub version: String,
    /// Why the present source does not compile; empty if it does.
    pub errors: String,
}

/// Builds the crate in this folder. Then a thread builds it again after each change of it or of the scenario.
pub(super) fn watch(folder: PathBuf, scenario: Option<PathBuf>) -> Result<Arc<Mutex<Build>>, Refused> {
    let watched: Vec<PathBuf> = [folder.join("src"), folder.join("Cargo.toml")].into_iter().chain(scenario).collect();
    let read_times = move || watched.iter().flat_map(|path| modified(path)).collect::<Vec<_>>();
    let mut times = read_times();
    let hint = format!("if the target is missing, run `rustup target add {TARGET}`");
    let first = build(&folder).map_err(|_| Refused(format!("the crate does not compile for the page: {hint}")))?;
    let shared = Arc::new(Mutex::new(first));
    let latest = shared.clone();
    std::thread::spawn(move || {
        loop {
            std::thread::sleep(POLL);
            if std::mem::replace(&mut times, read_times()) == times {
                continue;
            }
            let result = build(&folder);
            let mut latest = latest.lock().expect("no thread panics");
            match result {
                Ok(new) => *latest = new,
                Err(errors) => latest.errors = errors,
            }
        }
    });
    Ok(shared)
}

/// When a file was written last, or each file in a folder.
fn modified(path: &Path) -> Vec<SystemTime> {
    match std::fs::read_dir(path) {
        Ok(entries) => {
            // Editors write hidden files while the user types.
            let visible = entries.flatten().filter(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
            visible.flat_map(|entry| modified(&entry.path())).collect()
        }
        Err(_) => path.metadata().and_then(|file| file.modified()).into_iter().collect(),
    }
}

/// Builds once, and prints the result.
fn build(folder: &Path) -> Result<Build, String> {
    let start = Instant::now();
    let package = compile(folder).and_then(|wasm| bind(&wasm));
    let package = package.map_err(|errors| errors.to_string()).inspect_err(|errors| eprintln!("{errors}"))?;
    println!("Built the page in {:.1} s.", start.elapsed().as_secs_f64());
    let version = UNIX_EPOCH.elapsed().unwrap_or_default().as_millis().to_string();
    Ok(Build { package, version, errors: String::new() })
}

/// Returns the path of the wasm file, or the errors of the compiler.
fn compile(folder: &Path) -> Result<PathBuf, Box<dyn Error>> {
    let mut cargo = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.args(["build", "--target", TARGET, "--message-format", "json", "--bin"]);
    cargo.arg(std::env::current_exe()?.file_stem().unwrap_or_default());
    let output = cargo.current_dir(folder).stderr(Stdio::inherit()).output()?;
    let lines: Vec<Value> = output.stdout.split(|byte| *byte == b'\n').flat_map(serde_json::from_slice).collect();
    if let Some(wasm) = lines.iter().find_map(|line| line["executable"].as_str()) {
        return Ok(wasm.into());
    }
    let errors = lines.iter().map(|line| &line["message"]).filter(|message| message["level"] == "error");
    let errors: String = errors.filter_map(|message| message["rendered"].as_str()).collect();
    Err(if errors.is_empty() { "cargo failed: its message is in the terminal".into() } else { errors.into() })
}

/// Adds the JavaScript that calls the wasm.
fn bind(wasm: &Path) -> Result<Package, Box<dyn Error>> {
    let mut bindgen = Bindgen::new();
    bindgen.input_path(wasm).out_name("simulation").web(true)?.omit_default_module_path(false);
    let mut output = bindgen.generate_output()?;
    Ok(Package { script: output.js().into(), wasm: output.wasm_mut().emit_wasm() })
}
