//! `cargo run -- serve`: the page with the protocols of the user's crate. It needs no Node.
//!
//! The library contains the built page, without a simulation (`tools/crate-page.mjs`). The simulation is the user's own
//! program, compiled to WebAssembly: its `main` registers the protocols.

mod build;
mod http;

use std::net::TcpListener;
use std::path::{Component, Path, PathBuf};
use std::process::ExitCode;

use clap::Args;

use crate::cli::run::read_scenario;
use crate::playground::own_protocol;
use crate::sim::Refused;
use build::Build;
use http::Response;

/// Cargo keeps the files of a library after it has compiled them.
const LIBRARY: &str = env!("CARGO_MANIFEST_DIR");
const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/www/pkg/page");
/// The name under which the page finds the user's scenario file.
const STORY: &str = "your_file";
/// How many ports to try.
const PORTS: usize = 20;

#[derive(Args)]
pub(crate) struct Serve {
    /// A scenario to show; without it, the page starts a cluster with random requests
    #[arg(value_name = "FILE")]
    file: Option<String>,
    /// The port, or the next free one after it
    #[arg(long, value_name = "N", default_value_t = 8080)]
    port: u16,
}

impl Serve {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        let (Some(protocol), Some(folder)) = (own_protocol(), std::env::var_os("CARGO_MANIFEST_DIR")) else {
            return Err(Refused("there is no crate to serve: expected `cargo run -- serve` in your crate".to_string()));
        };
        if !Path::new(PAGE).is_dir() {
            return Err(Refused(format!("the page is not built: run `./build.sh build` in {LIBRARY}, once")));
        }
        let start = match &self.file {
            Some(file) => {
                read_scenario(file)?;
                format!("/?story={}", if Path::new(file).exists() { STORY } else { file })
            }
            None => format!("/?protocol={protocol}&nodes=3&traffic=on&speed=1/100"),
        };
        let server = (self.port..=u16::MAX).take(PORTS).find_map(|port| TcpListener::bind(("127.0.0.1", port)).ok());
        let server = server.ok_or_else(|| Refused(format!("port {} is not free: try another --port", self.port)))?;
        let build = build::watch(folder.into(), self.file.as_ref().map(PathBuf::from))?;
        let address = server.local_addr().expect("the socket is bound");
        println!("Open http://{address}/ in a browser. The page reloads when you save a file.");
        http::serve(&server, &|url| match url {
            "/" => Response::Redirect(start.clone()),
            url => self.respond(url, &build.lock().expect("no thread panics")),
        });
        Ok(ExitCode::SUCCESS)
    }

    fn respond(&self, url: &str, build: &Build) -> Response {
        let path = url.split('?').next().unwrap_or(url);
        let name = format!("{}{}", path.trim_start_matches('/'), if path.ends_with('/') { "index.html" } else { "" });
        let is_inside = Path::new(&name).components().all(|part| matches!(part, Component::Normal(_)));
        let content = match (name.as_str(), &self.file) {
            ("build.json", _) => {
                Some(serde_json::json!({ "version": build.version, "errors": build.errors }).to_string().into_bytes())
            }
            ("simulation.js", _) => Some(build.package.script.clone()),
            ("simulation_bg.wasm", _) => Some(build.package.wasm.clone()),
            (name, Some(file)) if name == format!("scenarios/{STORY}.toml") => std::fs::read(file).ok(),
            (name, _) if is_inside => std::fs::read(Path::new(PAGE).join(name)).ok(),
            _ => None,
        };
        content.map_or(Response::NotFound, |content| Response::File(name, content))
    }
}
