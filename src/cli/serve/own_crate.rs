//! Compiles the user's program to WebAssembly. It takes the place of all wasm packages of the page: its `main`
//! registers the user's protocols. This needs neither Node nor a wasm tool.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Instant;

use axum::body::Bytes;
use serde_json::Value;
use wasm_bindgen_cli_support::Bindgen;

use super::Part;
use super::watch::Watched;
use crate::host::site::Files;
use crate::sim::Refused;

const TARGET: &str = "wasm32-unknown-unknown";
/// The script of the workers' package, which is the same here.
const SAME_PACKAGE: &str = "export * from './raft.js';\nexport { default } from './raft.js';\n";

/// Builds the crate in this folder, and again after each change.
pub(super) fn watch(folder: PathBuf) -> Result<Watched, Refused> {
    let sources = vec![folder.join("src"), folder.join("Cargo.toml")];
    Watched::start("Your code does not compile", sources, move || build(&folder)).map_err(|errors| {
        eprintln!("{errors}");
        Refused(format!(
            "cannot compile the crate for the web app: if the target is missing, run `rustup target add {TARGET}`"
        ))
    })
}

fn build(folder: &Path) -> Result<Part, String> {
    let start = Instant::now();
    let files = compile(folder).and_then(|wasm| bind(&wasm)).map_err(|errors| errors.to_string())?;
    println!("Built the page in {:.1} s.", start.elapsed().as_secs_f64());
    Ok(Part { files, page: None, query: None })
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
    Err(if errors.is_empty() { "cargo failed: see its output in the terminal".into() } else { errors.into() })
}

/// Adds the JavaScript that calls the wasm.
fn bind(wasm: &Path) -> Result<Files, Box<dyn Error>> {
    let mut bindgen = Bindgen::new();
    bindgen.input_path(wasm).out_name("raft").web(true)?.omit_default_module_path(false);
    let mut output = bindgen.generate_output()?;
    let script = Bytes::from(output.js().to_string());
    let wasm = Bytes::from(output.wasm_mut().emit_wasm());
    let files = [("raft.js", script), ("raft_bg.wasm", wasm), ("fast.js", SAME_PACKAGE.into())];
    Ok(files.map(|(name, content)| (name.to_string(), content)).into())
}
