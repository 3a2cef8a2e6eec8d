//! `raft-playground cluster`: starts real nodes on loopback, and serves the page that watches them.
//!
//! Each node is a process of its own, so that a user can kill or suspend it in a terminal while a class watches the
//! election. This command is no member of the cluster: it prints how to start a killed node again, and leaves that to
//! the user. The nodes start before the page, whose build can take minutes or fail.
//!
//! | file | content |
//! | --- | --- |
//! | `processes.rs` | starts the nodes, passes on what they print, and ends them |
//! | `folders.rs` | their folders, and which of them are lost |
//! | `lost.rs` | keeps a node without its folder down until it is removed |
//! | `relay.rs` | serves the site, and asks the nodes on behalf of the page |

mod folders;
mod lost;
mod processes;
mod relay;

pub(super) use folders::note_created;

use std::convert::Infallible;
use std::ffi::OsString;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;
use tokio::net::{TcpListener, TcpSocket};

use crate::addons::server::node::access::{self, Addresses, Secret, SecretArgs};
use crate::addons::server::node::{self, Tuning, failed, log, number_in};
use crate::addons::server::remedies::{REPAIR_LOCAL_CLUSTER, advise};
use crate::host::site::compressed::{Site, read_site};
use crate::host::site::{Files, page};
use crate::host::{net, output};
use crate::sim::Refused;
use crate::types::{MAX_NODES, NodeId};
use folders::Folders;
use lost::LostNodes;
use processes::{Processes, Start};

const EXAMPLES: &str = "\
Examples:
  raft-playground cluster --nodes 5                  start five nodes with temporary data
  raft-playground cluster --data demo                start three nodes that keep their data
  raft-playground cluster --watch n1=127.0.0.1:8101  watch nodes that are already running";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Cluster {
    /// Number of nodes to start
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = number_in(1..=MAX_NODES))]
    nodes: u8,
    /// Directory for the nodes' data [default: a temporary one, deleted on exit]
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// Port for the web app, or 0 for any free ports; the nodes use the ports after it
    #[arg(long, value_name = "N", default_value_t = 8100, value_parser = number_in(0..=u16::MAX - u16::from(MAX_NODES)))]
    port: u16,
    /// Watch running nodes instead of starting any; one address is enough to find the rest
    #[arg(long, value_name = "n1=HOST:PORT,…", value_parser = access::parse_addresses)]
    #[arg(conflicts_with_all = ["nodes", "data", "election_timeout", "snapshot_every"])]
    watch: Option<Addresses>,
    #[command(flatten)]
    secret: SecretArgs,
    #[command(flatten)]
    tuning: Tuning,
    /// Serve the web app from this build directory instead of the built-in one
    #[arg(long, value_name = "DIR")]
    site: Option<PathBuf>,
}

fn loopback(port: u16) -> SocketAddr {
    (Ipv4Addr::LOCALHOST, port).into()
}

/// Reports the nodes that end, and starts the lost ones once that is safe.
async fn supervise(processes: &mut Processes, mut lost: LostNodes, secret: &Secret) -> Infallible {
    loop {
        let (removed, membership) = tokio::select! {
            never = processes.report() => match never {},
            removal = lost.next_removed(secret) => removal,
        };
        lost.start_joining(removed, &membership, processes);
    }
}

impl Cluster {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        node::block_on(self.serve())
    }

    async fn serve(&self) -> Result<(), Refused> {
        let secret = self.secret.read()?;
        let listener = node::listen(loopback(self.port), "--port")?;
        // The ports stay reserved until these sockets are dropped at the end.
        let (addresses, _reserved_ports) = match &self.watch {
            Some(given) => (given.clone(), Vec::new()),
            None => self.reserve_ports()?,
        };
        let given_site = self.site.as_deref().map(read_site).transpose()?;
        let signal = net::signal().map_err(failed)?;
        // Locals are dropped in reverse order, so the processes end before their temporary directory is removed.
        let temporary;
        let mut processes = Processes::default();
        let mut lost = LostNodes::default();
        if self.watch.is_none() {
            let folder = match &self.data {
                Some(folder) => folder,
                None => {
                    temporary = tempfile::Builder::new().prefix("raft-").tempdir().map_err(failed)?;
                    temporary.path()
                }
            };
            lost = self.start_nodes(&mut processes, folder, &addresses, &secret)?;
        }
        tokio::select! {
            // Ctrl-C also makes a running build of the page fail. The signal goes first so that this isn't reported.
            biased;
            () = signal => Ok(()),
            never = supervise(&mut processes, lost, &secret) => match never {},
            ended = self.serve_page(listener, given_site, addresses, secret.clone()) => ended,
        }
    }

    /// Starts one process per node, with its directory inside `folder`, and prints how to use the cluster. Returns the
    /// nodes that it leaves down because their directories are missing.
    fn start_nodes(
        &self,
        processes: &mut Processes,
        folder: &Path,
        addresses: &Addresses,
        secret: &Secret,
    ) -> Result<LostNodes, Refused> {
        let mut arguments = self.shared_arguments(addresses)?;
        let mut folders = Folders::open(folder, self.nodes)?;
        if let Some(name) = folders.cluster() {
            arguments.extend(["--cluster".into(), name.into()]);
        }
        let mut lost = LostNodes { arguments: arguments.clone(), ..LostNodes::default() };

        let mut running = Vec::new();
        let mut not_started = Vec::new();
        for id in NodeId::all(self.nodes) {
            if folders.is_lost(id) {
                let directory = folders.of(id);
                let observation = format!(
                    "{id} stays down while it is a voter, because its files in {} are missing",
                    directory.display()
                );
                log::warn(advise(observation, REPAIR_LOCAL_CLUSTER));
                lost.directories.insert(id, directory);
                continue;
            }
            lost.witnesses.push(addresses[&id].clone());

            let has_run_before = folders.has_run_before(id);
            if !has_run_before {
                folders.create(id)?;
            }
            match processes.start(id, &folders.of(id), &arguments)? {
                Start::Listening => running.push(id),
                // To outlive the loss of a node is what a cluster is for.
                Start::Failed { restart_command } if has_run_before => not_started.push((id, restart_command)),
                Start::Failed { .. } => return Err(Refused(format!("{id} could not start: see the message above"))),
            }
            folders.note_start(id)?;
        }
        let Some(member) = running.first() else {
            return Err(Refused("no node could start: see the messages above".into()));
        };

        let address = &addresses[member];
        let curl = secret.curl();
        for (id, restart_command) in not_started {
            log::warn(format!(
                "{id} could not start, so the others are running without it. Follow its message before you start \
                 it with: {restart_command}"
            ));
        }

        let body = output::quoted(r#"{"value":"7"}"#);
        log::plain(format!("Write with: {curl} -X PUT {address}/v1/keys/x -d {body}"));
        log::plain(format!("Read with:  {curl} {address}/v1/keys/x"));
        if self.data.is_none() {
            log::plain("The data is temporary. To keep it, start `cluster` with --data DIR.");
        }
        Ok(lost)
    }

    /// Loads or builds the page, and serves it. Building can take minutes or fail, but the nodes don't depend on it, so
    /// a failure ends the command only with `--watch`.
    async fn serve_page(
        &self,
        listener: TcpListener,
        given_site: Option<Files>,
        addresses: Addresses,
        secret: Secret,
    ) -> Result<(), Refused> {
        let files = tokio::task::spawn_blocking(|| given_site.map_or_else(page::load, Ok)).await.map_err(failed)?;
        match &files {
            Ok(_) => {
                let key = secret.view_key().map(|key| format!("#key={key}")).unwrap_or_default();
                log::plain(format!("Watch at http://{}/cluster/{key}", listener.local_addr().map_err(failed)?));
            }
            Err(why) if self.watch.is_none() => {
                log::warn(format!("the nodes keep running, but the web app is unavailable: {why}"));
            }
            Err(_) => return files.map(drop),
        }
        log::plain(match (&self.watch, &self.data) {
            (Some(_), _) => "Ctrl-C ends the page, but not the nodes.",
            (None, Some(_)) => "Ctrl-C ends the cluster.",
            (None, None) => "Ctrl-C ends the cluster and deletes its data.",
        });
        log::flush();
        // If that output was lost, nobody knows the addresses, so stop. `main` turns the loss into the exit code.
        if output::is_stdout_lost() {
            return Ok(());
        }
        let Ok(files) = files else {
            // Close the port, where a browser would otherwise wait forever, and let the nodes run on.
            drop(listener);
            return std::future::pending().await;
        };
        relay::serve(listener, Site::new(files), addresses, secret).await.map_err(failed)
    }

    /// Chooses an address for each node, and checks that it is free. Also returns the sockets that reserve the ports.
    fn reserve_ports(&self) -> Result<(Addresses, Vec<TcpSocket>), Refused> {
        let mut addresses = Addresses::new();
        let mut sockets = Vec::new();
        for id in NodeId::all(self.nodes) {
            let address = loopback(if self.port == 0 { 0 } else { self.port + u16::from(id.0) });
            let socket = net::bind(address).map_err(|error| node::unusable(address, "--port", &error))?;
            addresses.insert(id, socket.local_addr().map_err(failed)?.to_string());
            sockets.push(socket);
        }
        // Linux lets a node listen at a port that is still bound here, which keeps other programs from getting it by
        // chance. Elsewhere the ports are released for the nodes.
        if !cfg!(target_os = "linux") {
            sockets.clear();
        }
        Ok((addresses, sockets))
    }

    /// The command-line options that all nodes get.
    fn shared_arguments(&self, addresses: &Addresses) -> Result<Vec<OsString>, Refused> {
        let mut arguments: Vec<OsString> = vec!["--peers".into(), access::format_addresses(addresses).into()];
        if let Some(file) = &self.secret.secret_file {
            // Each node reads the file itself, and a user may restart one from another working directory.
            let Some(absolute) = file.canonicalize().ok().filter(|file| file.is_file()) else {
                let why = "--secret-file must be a regular file, not a pipe, because each node reads it again: \
                           use a file, or set RAFT_PLAYGROUND_SECRET";
                return Err(Refused(why.into()));
            };
            arguments.extend(["--secret-file".into(), absolute.into()]);
        }
        if let Some(timeout) = self.tuning.election_timeout {
            arguments.extend(["--election-timeout".into(), timeout.to_string().into()]);
        }
        if let Some(count) = self.tuning.snapshot_every {
            arguments.extend(["--snapshot-every".into(), count.to_string().into()]);
        }
        Ok(arguments)
    }
}
