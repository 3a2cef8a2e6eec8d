//! `raft-playground cluster`: starts real nodes on loopback, and serves the page that watches them.

mod processes;
mod relay;

use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;
use tokio::net::TcpSocket;

use crate::cli::node::access::{self, Addresses, SecretArgs};
use crate::cli::node::{self, Tuning, failed, log, number_in};
use crate::cli::serve::page;
use crate::cli::site::{Site, read_site};
use crate::cli::{net, output};
use crate::sim::Refused;
use crate::types::{MAX_NODES, NodeId};
use processes::Processes;

const EXAMPLES: &str = "\
Examples:
  raft-playground cluster --nodes 5                 five processes, whose data ends with them
  raft-playground cluster --data demo               three, whose data stays in a folder
  raft-playground cluster --watch n1=127.0.0.1:8101 only the page, for nodes that run already";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Cluster {
    /// How many nodes to start
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = number_in(1..=MAX_NODES))]
    nodes: u8,
    /// Keep the folders of the nodes here [default: remove them at the end]
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// The port of the page; the nodes take the next ones. 0 for any free ports
    #[arg(long, value_name = "N", default_value_t = 8100, value_parser = number_in(0..=u16::MAX - u16::from(MAX_NODES)))]
    port: u16,
    /// Start no nodes, and watch these; one is enough to find the others
    #[arg(long, value_name = "n1=HOST:PORT,…", value_parser = access::parse_addresses)]
    #[arg(conflicts_with_all = ["nodes", "data", "election_timeout", "snapshot_every"])]
    watch: Option<Addresses>,
    #[command(flatten)]
    secret: SecretArgs,
    #[command(flatten)]
    tuning: Tuning,
    /// Serve this built site in place of the program's own
    #[arg(long, value_name = "DIR")]
    site: Option<PathBuf>,
}

fn loopback(port: u16) -> SocketAddr {
    (Ipv4Addr::LOCALHOST, port).into()
}

impl Cluster {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        node::block_on(self.serve())
    }

    async fn serve(&self) -> Result<(), Refused> {
        let (secret, listener) = (self.secret.read()?, node::listen(loopback(self.port), "--port")?);
        let page = listener.local_addr().map_err(failed)?;
        let (addresses, _reserved) =
            self.watch.clone().map_or_else(|| self.reserve_ports(), |given| Ok((given, Vec::new())))?;
        let site = Site::new(self.site.as_deref().map_or_else(page::load, read_site)?);
        let signal = net::signal().map_err(failed)?;
        // In this order, the processes end before their folder is removed.
        let (_temporary, mut processes);
        processes = Processes::default();
        if self.watch.is_none() {
            let folder = match &self.data {
                Some(folder) => self.check_folder(folder).map(|()| folder.clone())?,
                None => {
                    _temporary = tempfile::Builder::new().prefix("raft-").tempdir().map_err(failed)?;
                    _temporary.path().into()
                }
            };
            let shared = self.shared_arguments(&addresses)?;
            for id in addresses.keys() {
                processes.start(*id, &folder.join(id.to_string()), &shared)?;
            }
            let first = &addresses[&NodeId(1)];
            let [header, body] = ["Authorization: Bearer SECRET", r#"{"value":"7"}"#].map(output::quoted);
            let curl = if secret.exists() { &format!("curl -H {header}") } else { "curl" };
            log::plain(format!("Write with: {curl} -X PUT {first}/v1/keys/x -d {body}"));
            log::plain(format!("Read with:  {curl} {first}/v1/keys/x"));
        }
        log::plain(format!("Watch at http://{page}/cluster/"));
        log::plain(format!(
            "Ctrl-C ends {}.",
            if self.watch.is_some() { "the page, but not the nodes" } else { "the cluster" }
        ));
        log::flush();
        // Nobody has learned the addresses. `main` turns the lost line into the status.
        if !output::is_stdout_lost() {
            tokio::select! {
                () = signal => {}
                never = processes.report() => match never {},
                ended = relay::serve(listener, site, addresses, secret) => ended.map_err(failed)?,
            }
        }
        Ok(())
    }

    /// With more nodes than before, the new ones would found a second cluster. With fewer, a majority may be missing.
    fn check_folder(&self, folder: &Path) -> Result<(), Refused> {
        match NodeId::all(MAX_NODES).rfind(|id| folder.join(id.to_string()).join("wal").exists()) {
            Some(last) if last.0 != self.nodes => Err(Refused(format!(
                "the last node in {} is {last}: give --nodes {}, or another folder with --data",
                folder.display(),
                last.0
            ))),
            _ => Ok(()),
        }
    }

    /// Linux lets a node listen at a port that is still bound here, so no other program gets it by chance.
    fn reserve_ports(&self) -> Result<(Addresses, Vec<TcpSocket>), Refused> {
        let (mut addresses, mut sockets) = (Addresses::new(), Vec::new());
        for id in NodeId::all(self.nodes) {
            let address = loopback(if self.port == 0 { 0 } else { self.port + u16::from(id.0) });
            let socket = net::bind(address).map_err(|error| node::unusable(address, "--port", &error))?;
            addresses.insert(id, socket.local_addr().map_err(failed)?.to_string());
            sockets.push(socket);
        }
        sockets.retain(|_| cfg!(target_os = "linux"));
        Ok((addresses, sockets))
    }

    fn shared_arguments(&self, addresses: &Addresses) -> Result<Vec<std::ffi::OsString>, Refused> {
        // Each node reads the file itself, also one that is started again in another folder.
        let find = |file: &Path| {
            let why =
                "each node must read --secret-file again: expected a file, not a pipe; or set RAFT_PLAYGROUND_SECRET";
            file.canonicalize().ok().filter(|file| file.is_file()).ok_or_else(|| Refused(why.into()))
        };
        let peers: Vec<_> = addresses.iter().map(|(id, address)| format!("{id}={address}")).collect();
        let options = [
            ("--peers", Some(peers.join(",").into())),
            ("--secret-file", self.secret.secret_file.as_deref().map(find).transpose()?.map(Into::into)),
            ("--election-timeout", self.tuning.election_timeout.map(|time| time.to_string().into())),
            ("--snapshot-every", self.tuning.snapshot_every.map(|count| count.to_string().into())),
        ];
        Ok(options.into_iter().filter_map(|(name, value)| Some([name.into(), value?])).flatten().collect())
    }
}
