//! `raft-playground node`: one real server. This folder has its sockets, threads and files, and its parent the rest.
//!
//! One thread serves all connections and the replica, so whatever arrives together becomes one batch. Another writes
//! the log, and a third takes a snapshot when one is due. Printing has threads of its own, since a full pipe must not
//! stop a node.
//!
//! Clients and peers use the same port: a peer begins with an HTTP request, and upgrades its connection to frames. So
//! an operator has one address for each node, and one check of the secret guards both.
//!
//! A node has no orderly shutdown. All that it has acknowledged is on the disk, so a signal ends it as a crash would.
//!
//! | file | content |
//! | --- | --- |
//! | `running.rs`, `shared.rs` | the loop around the replica, and the thread of the log; the lock on the replica |
//! | `http/` | the routes for clients and operators |
//! | `peers/` | the connections between nodes |
//! | `access.rs` | addresses, the secret, and who is admitted |
//! | `membership.rs` | asks a running node whether another one may join |
//! | `folder.rs` | the real files behind the storage |
//! | `log.rs` | what a node prints |

pub(super) mod access;
pub(super) mod folder;
mod http;
pub(super) mod log;
pub(super) mod membership;
mod peers;
mod running;
mod shared;

use std::fmt::Display;
use std::io::ErrorKind;
use std::net::{SocketAddr, ToSocketAddrs};
use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::process::ExitCode;
use std::str::FromStr;
use std::sync::Arc;
use std::time::Instant;

use clap::Args;
use tokio::net::TcpListener;

use crate::addons::server::identity::{DEFAULT_NAME, ID_SEPARATOR, chosen_name};
use crate::addons::server::remedies::{USE_LAST_DIRECTORY, advise, advise_on_empty_directory, cannot_use};
use crate::addons::server::{Replica, Settings, Storage};
use crate::host::net;
use crate::sim::Refused;
use crate::types::{NodeId, Span};
use access::{Addresses, NEEDS_SECRET, Secret, SecretArgs};
use folder::LockedFolder;
use peers::{OwnProcess, Peers};
use running::Node;
use shared::SharedReplica;

/// The most client connections. Beyond that the oldest is closed, since each costs a file descriptor and a buffer.
const CONNECTIONS: u64 = 4096;
/// A node allows this many client connections however low the limit on open files is.
const MIN_CONNECTIONS: u64 = 16;
/// File descriptors that are set aside for peers and for the disk.
const RESERVED_FILES: u64 = 96;
const DEFAULT_ELECTION_TIMEOUT: Span = Span::millis(300);
/// The exit status of a node that has printed why it stops.
pub(super) const ERROR_STATUS: u8 = 2;

const EXAMPLES: &str = "\
The directory must exist: `raft-playground init` creates it.

Examples:
  raft-playground node --id n1 --data demo/n1 \\
    --peers n1=127.0.0.1:8101,n2=127.0.0.1:8102,n3=127.0.0.1:8103
  curl -X PUT 127.0.0.1:8101/v1/keys/x -d '{\"value\":\"7\"}'";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct NodeCommand {
    /// Name of this node, from n1 to n16
    #[arg(long, value_name = "NODE")]
    id: NodeId,
    /// This node's data directory, with its write-ahead log and snapshot
    #[arg(long, value_name = "DIR")]
    data: PathBuf,
    /// Addresses of all nodes, including this one
    #[arg(long, value_name = "n1=HOST:PORT,…", default_value = access::ONE_NODE)]
    #[arg(value_parser = access::parse_addresses)]
    peers: Addresses,
    /// Reject the directory of a founding member, such as the one that this node has replaced
    #[arg(long)]
    join: bool,
    /// Address to listen on [default: this node's address in --peers]
    #[arg(long, value_name = "IP:PORT", value_parser = parse_listen)]
    listen: Option<SocketAddr>,
    /// Cluster name; nodes with a different cluster name are rejected
    #[arg(long, value_name = "NAME", default_value = DEFAULT_NAME, value_parser = parse_name)]
    cluster: String,
    #[command(flatten)]
    secret: SecretArgs,
    #[command(flatten)]
    tuning: Tuning,
    /// For `cluster`, whose nodes must end even if it is killed.
    #[arg(long, hide = true)]
    end_with_stdin: bool,
}

#[derive(Args)]
pub(super) struct Tuning {
    /// Minimum election timeout; each timeout is random, up to 1.5 times this value [default: 300ms]
    #[arg(long, value_name = "TIME", value_parser = parse_timeout)]
    pub election_timeout: Option<Span>,
    /// Take a snapshot every N log entries [default: based on the size of the log]
    #[arg(long, value_name = "N", value_parser = number_in(1..=1_000_000_000_u64))]
    pub snapshot_every: Option<u64>,
}

/// A parser for a command-line option that takes an integer in this range.
pub(super) fn number_in<T>(range: RangeInclusive<T>) -> impl Fn(&str) -> Result<T, String> + Clone
where
    T: FromStr + PartialOrd + Display + Clone,
{
    move |text| {
        let number = text.parse().ok().filter(|number| range.contains(number));
        number.ok_or_else(|| format!("expected an integer from {} to {}", range.start(), range.end()))
    }
}

fn parse_listen(text: &str) -> Result<SocketAddr, &'static str> {
    text.parse().map_err(|_| "expected an IP address with a port, such as 127.0.0.1:8101")
}

pub(super) fn parse_name(text: &str) -> Result<String, &'static str> {
    let chosen = chosen_name(text);
    let is_name =
        (1..=64).contains(&chosen.len()) && chosen.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
    if !is_name {
        return Err("expected 1 to 64 ASCII letters, digits, dots, hyphens or underscores");
    }
    let is_id = |id: &str| id.len() == 16 && id.chars().all(|c| matches!(c, '0'..='9' | 'a'..='f'));
    match text.split_once(ID_SEPARATOR) {
        Some((_, id)) if !is_id(id) => {
            Err("only the name of a recovered cluster has an `@`: copy it as `recover` printed it")
        }
        _ => Ok(text.into()),
    }
}

fn parse_timeout(text: &str) -> Result<Span, String> {
    const EXPECTED: &str = "expected a duration from 30ms to 60s";
    let time: Span = text.parse().map_err(|why| format!("{EXPECTED}, but {why}"))?;
    if (Span::millis(30)..=Span::secs(60)).contains(&time) { Ok(time) } else { Err(EXPECTED.to_string()) }
}

pub(super) fn failed(error: impl Display) -> Refused {
    Refused(format!("cannot start the server: {error}"))
}

/// The allocator's huge pages would cost a store a fifth more memory, and make it no faster.
pub(super) fn disable_huge_pages() {
    #[cfg(target_os = "linux")]
    let _ = nix::sys::prctl::set_thp_disable(true);
}

/// Runs a server on this thread, and returns the exit code without waiting for any blocking task.
pub(super) fn block_on(server: impl Future<Output = Result<(), Refused>>) -> Result<ExitCode, Refused> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().map_err(failed)?;
    let result = runtime.block_on(server);
    runtime.shutdown_background();
    let status = match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            // Don't leave the error to `main`, which would block forever if standard error is a full pipe.
            log::fatal(why);
            ExitCode::from(ERROR_STATUS)
        }
    };
    log::flush();
    Ok(status)
}

/// The error for an address that can't be bound. `option` is the command-line option that chooses the address.
pub(super) fn unusable(address: SocketAddr, option: &str, error: &std::io::Error) -> Refused {
    Refused(match error.kind() {
        ErrorKind::AddrInUse => {
            format!("{address} is already in use: stop the program that is using it, or change {option}")
        }
        _ => format!("cannot listen on {address} ({error}): change {option}"),
    })
}

pub(super) fn listen(address: SocketAddr, option: &str) -> Result<TcpListener, Refused> {
    net::listen(address, None).map_err(|error| unusable(address, option, &error))
}

impl NodeCommand {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        if self.end_with_stdin {
            std::thread::spawn(|| {
                drop(std::io::copy(&mut std::io::stdin(), &mut std::io::sink()));
                std::process::exit(0)
            });
        }
        disable_huge_pages();
        block_on(self.serve())
    }

    /// A node that started with an empty log in place of its own would break its promises to the others. A typo or an
    /// unmounted disk would be enough for that, so only `init` creates directories.
    fn check_directory_exists(&self) -> Result<(), Refused> {
        if !folder::is_new(&self.data) {
            return Ok(());
        }
        let path = std::path::absolute(&self.data).map_err(|error| Refused(cannot_use(&self.data, &error)))?;
        let name = path.display();

        // `init`, `cluster` and `recover` keep each node's directory inside one of their own.
        let inner = path.join(self.id.to_string());
        if !folder::is_new(&inner) {
            let observation = format!("{name} has no log, but {} does", inner.display());
            return Err(Refused(advise(observation, USE_LAST_DIRECTORY)));
        }
        let problem = if path.exists() { "has no node's files" } else { "does not exist" };
        Err(Refused(advise_on_empty_directory(format!("{name} {problem}"), self.id)))
    }

    /// Where to listen, given this node's `own` entry in `--peers`. Fails if that address, or the IP address of a peer,
    /// needs a secret and there is none. Peers given by host name are checked when the node connects to them.
    fn listen_address(&self, own: &str, secret: &Secret) -> Result<SocketAddr, Refused> {
        let address = match self.listen {
            Some(address) => address,
            None => {
                let resolved = own.to_socket_addrs().ok().and_then(|mut addresses| addresses.next());
                resolved.ok_or_else(|| Refused(format!("cannot resolve the host of {own}: check --peers")))?
            }
        };
        let peer_addresses = self.peers.values().filter_map(|peer| peer.parse::<SocketAddr>().ok());
        if let Some(remote) = peer_addresses.chain([address]).find(|address| !secret.allows(address.ip())) {
            return Err(Refused(format!("{remote} {NEEDS_SECRET}")));
        }
        Ok(address)
    }

    /// Loads the node's state from its directory, and checks the options against it.
    fn load(&self, folder: LockedFolder) -> Result<(Storage, Replica), Refused> {
        let (storage, warning) = Storage::open(Arc::new(folder), self.id, &self.cluster).map_err(Refused)?;
        if let Some(warning) = warning {
            log::warn(format!("warning: {warning}"));
        }

        let is_founder = storage.files.identity.founders > 0;
        if is_founder && self.join {
            let folder = self.data.display();
            let observation = format!("{folder} belongs to a founding member of a cluster, but this node has --join");
            return Err(Refused(advise(observation, USE_LAST_DIRECTORY)));
        }

        let election_timeout = self.tuning.election_timeout.unwrap_or(DEFAULT_ELECTION_TIMEOUT);
        let settings = Settings::new(election_timeout, self.tuning.snapshot_every);
        let seed = getrandom::u64().map_err(failed)?;
        let Some(replica) = Replica::new(&storage, settings, seed, Instant::now()) else {
            let folder = self.data.display();
            return Err(Refused(format!("the snapshot in {folder} was written by a different release: run that one")));
        };
        Ok((storage, replica))
    }

    /// Starts the node, and runs it until a signal arrives or it has to stop.
    async fn serve(&self) -> Result<(), Refused> {
        let id = self.id;
        let secret = self.secret.read()?;
        let Some(own) = self.peers.get(&id) else {
            return Err(Refused(format!("--peers does not include this node: add {id}=HOST:PORT")));
        };
        let address = self.listen_address(own, &secret)?;
        self.check_directory_exists()?;

        let signal = net::signal().map_err(failed)?;
        let folder = LockedFolder::open(&self.data).map_err(Refused)?;
        let directory_notice = format!("{id} uses the data directory {}", folder.absolute.display());
        let address_option = if self.listen.is_some() { "--listen" } else { "--peers" };
        let listener = listen(address, address_option)?;
        let bound = listener.local_addr().map_err(failed)?;
        let (storage, replica) = self.load(folder)?;

        // With port 0 the system chose the port, and peers need to be told the real one.
        let advertised = if own.ends_with(":0") { bound.to_string() } else { own.clone() };
        let process = OwnProcess::new(storage.files.identity.clone(), advertised, bound);
        let replica = Arc::new(SharedReplica::new(replica));
        let peers = Peers::start(process, &self.peers, secret, replica.clone());
        let node = Arc::new(Node { replica, peers });
        log::plain(format!("{id} listens at http://{bound}/ as process {}", std::process::id()));
        log::notice(directory_notice);
        if !bound.ip().is_loopback() {
            log::notice("Nothing is encrypted: whoever can read the network gets the data and the secret.");
        }

        let server = node.clone();
        tokio::spawn(net::accept(listener, connection_limit()?, move |stream| {
            http::connection(stream, server.clone())
        }));
        let run = async move { node.run(storage).await };
        // Everything that was acknowledged is on disk, so a signal can end the node as abruptly as a crash.
        tokio::select! {
            () = signal => Ok(()),
            why = tokio::spawn(run) => Err(Refused(why.unwrap_or_else(|panic| panic.to_string()))),
        }
    }
}

/// Raises the limit on open files if it can, and returns how many client connections fit within it.
fn connection_limit() -> Result<usize, Refused> {
    let max_files = rlimit::increase_nofile_limit(CONNECTIONS + RESERVED_FILES).unwrap_or(u64::MAX);
    let connections = max_files.saturating_sub(RESERVED_FILES).clamp(MIN_CONNECTIONS, CONNECTIONS);
    usize::try_from(connections).map_err(failed)
}
