//! The connections between nodes.
//!
//! Each node connects to every other one whose address it knows, and only sends on that connection. It begins as an
//! HTTP upgrade, whose header says who calls and which addresses the caller knows. So a new node needs the address of
//! one member. Frames that cannot be sent are dropped, since Raft expects that of a network.

use std::collections::BTreeMap;
use std::io;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::http::HeaderMap;
use axum::http::header::UPGRADE;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;
use tokio::sync::{Notify, mpsc};
use tokio::task::AbortHandle;
use tokio::time::{sleep, timeout};

use super::access::{Addresses, Secret, Unreachable, is_address};
use super::log;
use crate::host::net::lock;
use crate::server::record::{self, HEADER_BYTES};
use crate::server::{Identity, Packet};
use crate::types::NodeId;

/// The version of the wire format.
pub(super) const PROTOCOL: &str = "raft-playground/1";
/// The header that carries a [`Hello`].
const HELLO: &str = "raft-hello";
/// A node allocates the length that a header names, so this has a bound. It is four times the largest batch.
const FRAME_BYTES: usize = 4 << 20;
/// Frames that wait for one peer. A whole window of parts of a snapshot must fit; beyond that they are dropped.
const QUEUE: usize = 8192;
/// Frames that are waiting go out together, up to about this size.
const WRITE_BYTES: usize = 256 << 10;
/// After so many bytes from a peer, the replica gets a turn. Otherwise it would read a whole window before it stores or
/// answers anything, and link and disk would wait for each other.
const TURN_BYTES: usize = 512 << 10;
/// Below the default election timeout, so that a node which has started again hears its leader in time.
const RECONNECT_TIME: Duration = Duration::from_millis(100);
/// The receiver sends a byte this often. After a cut link, TCP itself could take minutes to find its way back.
const PING_TIME: Duration = Duration::from_secs(1);
/// After three missing pings a connection counts as lost. An attempt to connect gets as long.
const SILENT_TIME: Duration = Duration::from_secs(3);
/// A peer that is connected to this node but can't be reached in this many attempts probably has a wrong address.
const ATTEMPTS_BEFORE_WARNING: u64 = 10;

/// The greeting with which a node opens a connection to a peer.
#[derive(Serialize, Deserialize)]
struct Hello {
    from: Identity,
    to: NodeId,
    addresses: Addresses,
}

impl Hello {
    /// Returns `None` unless the request asks for this wire format, and its greeting is well-formed and includes the
    /// caller's own address.
    fn from_headers(headers: &HeaderMap) -> Option<Hello> {
        if headers.get(UPGRADE)? != PROTOCOL {
            return None;
        }
        let hello: Hello = serde_json::from_slice(headers.get(HELLO)?.as_bytes()).ok()?;
        let is_valid = hello.addresses.contains_key(&hello.from.node)
            && hello.addresses.values().all(|address| is_address(address));
        is_valid.then_some(hello)
    }
}

/// Where the address of a peer is from.
#[derive(Clone, Copy, PartialEq)]
enum Source {
    /// From `--peers`. Then no node can change it.
    Given,
    /// From the greeting of a node.
    Learned,
}

struct Link {
    address: String,
    source: Source,
    /// Whether this node's connection to the peer is up.
    is_connected: bool,
    /// The packets that wait for that connection.
    queue: mpsc::Sender<Packet>,
    /// The task that reads the peer's connection to this node.
    incoming: Option<AbortHandle>,
    /// A peer that calls is running again, so the next attempt to reach it need not wait.
    has_called: Arc<Notify>,
}

pub(super) struct Peers {
    identity: Identity,
    /// Where the others reach this node.
    address: String,
    pub secret: Secret,
    links: Mutex<BTreeMap<NodeId, Link>>,
}

impl Peers {
    pub(super) fn start(identity: Identity, address: String, given: &Addresses, secret: Secret) -> Arc<Peers> {
        let peers = Arc::new(Peers { identity, address, secret, links: Mutex::default() });
        for (id, address) in given {
            peers.add(*id, address, Source::Given);
        }
        peers
    }

    /// Starts connecting to a peer, unless it is already known.
    fn add(self: &Arc<Self>, id: NodeId, address: &str, source: Source) {
        let mut links = lock(&self.links);
        if id == self.identity.node || links.contains_key(&id) {
            return;
        }
        let (queue, frames) = mpsc::channel(QUEUE);
        let has_called = Arc::new(Notify::new());
        tokio::spawn(self.clone().keep_connected(id, frames, has_called.clone()));
        let link = Link { address: address.into(), source, is_connected: false, queue, incoming: None, has_called };
        links.insert(id, link);
    }

    fn with_link<T>(&self, id: NodeId, change: impl FnOnce(&mut Link) -> T) -> T {
        change(lock(&self.links).get_mut(&id).expect("links are never removed"))
    }

    /// All known addresses, including this node's.
    pub(super) fn addresses(&self) -> Addresses {
        let own = (self.identity.node, self.address.clone());
        lock(&self.links).iter().map(|(id, link)| (*id, link.address.clone())).chain([own]).collect()
    }

    pub(super) fn json(&self) -> Value {
        let describe = |link: &Link| json!({ "address": link.address, "connected": link.is_connected });
        lock(&self.links).iter().map(|(id, link)| (id.to_string(), describe(link))).collect()
    }

    /// Queues packets without waiting. A packet is dropped if its peer is unknown, disconnected, or has a full queue.
    pub(super) fn send(&self, packets: Vec<(NodeId, Packet)>) {
        let links = lock(&self.links);
        for (to, packet) in packets {
            if let Some(link) = links.get(&to)
                && link.is_connected
            {
                drop(link.queue.try_send(packet));
            }
        }
    }

    /// Connects to a peer and sends it `frames`, reconnecting forever. A peer that is merely down causes no warning,
    /// but one that rejects this node or seems to have a wrong address does.
    async fn keep_connected(self: Arc<Self>, to: NodeId, mut frames: mpsc::Receiver<Packet>, has_called: Arc<Notify>) {
        let mut last_problem = String::new();
        // Consecutive attempts during which the peer was connected to this node, and therefore running.
        let mut attempts_while_running: u64 = 0;
        loop {
            // Look the address up each time, since a greeting can change a learned one.
            let address = self.with_link(to, |link| link.address.clone());
            let hello = json!(Hello { from: self.identity.clone(), to, addresses: self.addresses() });
            let headers = format!("connection: upgrade\r\nupgrade: {PROTOCOL}\r\n{HELLO}: {hello}\r\n");
            let is_running = self.with_link(to, |link| link.incoming.as_ref().is_some_and(|task| !task.is_finished()));
            attempts_while_running = if is_running { attempts_while_running + 1 } else { 0 };

            let problem = match timeout(SILENT_TIME, self.secret.request(&address, "/v1/peer", &headers)).await {
                Ok(Ok(stream)) => {
                    self.send_until_disconnected(to, stream.into_inner(), &mut frames).await;
                    attempts_while_running = 0;
                    None
                }
                Ok(Err(Unreachable::Refused(why))) => Some(why),
                _ if attempts_while_running >= ATTEMPTS_BEFORE_WARNING => {
                    Some("it runs, but does not answer there: check --peers".to_string())
                }
                _ => None,
            };
            if let Some(problem) = problem
                && problem != last_problem
            {
                log::warn(format!("{} cannot talk to {to} at {address}: {problem}", self.identity.node));
                last_problem = problem;
            }
            // Pause before the next attempt, but not if the peer calls in the meantime.
            drop(timeout(RECONNECT_TIME, has_called.notified()).await);
        }
    }

    async fn send_until_disconnected(&self, to: NodeId, stream: TcpStream, frames: &mut mpsc::Receiver<Packet>) {
        self.with_link(to, |link| link.is_connected = true);
        drop(send_frames(stream, frames).await);
        self.with_link(to, |link| link.is_connected = false);
        // Discard what is still queued. It would be stale by the next connection, and Raft resends what matters.
        while frames.try_recv().is_ok() {}
    }

    /// Checks the greeting of a peer that is connecting, and learns the addresses that it knows. Returns the peer's ID,
    /// or the reason for rejecting it.
    pub(super) fn greet(self: &Arc<Self>, headers: &HeaderMap) -> Result<NodeId, String> {
        let Some(Hello { from, to, addresses }) = Hello::from_headers(headers) else {
            return Err(format!(
                "this route is for nodes with the wire format {PROTOCOL}: run one release on all nodes"
            ));
        };
        self.identity.admit(&from, to)?;
        for (id, address) in &addresses {
            self.add(*id, address, Source::Learned);
        }
        self.with_link(from.node, |link| {
            // A peer knows its own address better than whoever named it earlier, but `--peers` takes precedence.
            if link.source == Source::Learned {
                link.address.clone_from(&addresses[&from.node]);
            }
            link.has_called.notify_waiters();
        });
        Ok(from.node)
    }

    /// Runs the task that reads a peer's new connection, and ends the one before.
    pub(super) fn replace_incoming(&self, from: NodeId, task: impl Future<Output = io::Result<()>> + Send + 'static) {
        let task = tokio::spawn(task).abort_handle();
        if let Some(previous) = self.with_link(from, |link| link.incoming.replace(task)) {
            previous.abort();
        }
    }
}

/// Writes queued frames to a peer, until a write fails or the peer's pings stop.
async fn send_frames(mut stream: TcpStream, frames: &mut mpsc::Receiver<Packet>) -> io::Result<()> {
    let (mut pings, mut out) = stream.split();
    let expect_pings = async {
        loop {
            let count = timeout(SILENT_TIME, pings.read(&mut [0; 64])).await??;
            if count == 0 {
                // The peer has closed the connection.
                return Ok(());
            }
        }
    };
    let send = async {
        let mut bytes = Vec::new();
        while let Some(first) = frames.recv().await {
            first.push_to(&mut bytes);
            // Frames that are already waiting go out in the same write.
            while bytes.len() < WRITE_BYTES
                && let Ok(next) = frames.try_recv()
            {
                next.push_to(&mut bytes);
            }
            out.write_all(&bytes).await?;
            bytes.clear();
        }
        Ok(())
    };
    tokio::select! { ended = expect_pings => ended, ended = send => ended }
}

/// Passes each frame from a peer to `deliver`, and pings the peer meanwhile. Ends when the connection does, or at the
/// first frame that is too large, damaged or unknown.
pub(super) async fn receive_frames(stream: impl AsyncRead + AsyncWrite, deliver: impl Fn(Packet)) -> io::Result<()> {
    let (frames, mut pings) = tokio::io::split(stream);
    let ping = async {
        loop {
            sleep(PING_TIME).await;
            pings.write_all(&[0]).await?;
        }
    };
    let receive = async {
        let mut frames = BufReader::with_capacity(WRITE_BYTES, frames);
        let mut bytes = vec![0; HEADER_BYTES];
        let mut bytes_since_yield = 0;
        loop {
            frames.read_exact(&mut bytes[..HEADER_BYTES]).await?;
            let length = match record::length(&bytes, 0) {
                Some(length) if length <= FRAME_BYTES => length,
                _ => return Err(io::ErrorKind::InvalidData.into()),
            };
            bytes.resize(HEADER_BYTES + length, 0);
            frames.read_exact(&mut bytes[HEADER_BYTES..]).await?;
            deliver(Packet::from_record(&bytes).ok_or(io::ErrorKind::InvalidData)?);
            bytes_since_yield += bytes.len();
            if bytes_since_yield >= TURN_BYTES {
                bytes_since_yield = 0;
                tokio::task::yield_now().await;
            }
        }
    };
    tokio::select! { ended = ping => ended, ended = receive => ended }
}
