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

#[derive(Serialize, Deserialize)]
struct Hello {
    from: Identity,
    to: NodeId,
    addresses: Addresses,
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
    is_connected: bool,
    queue: mpsc::Sender<Packet>,
    /// The peer's own connection.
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
        given.iter().for_each(|(id, address)| peers.add(*id, address, Source::Given));
        peers
    }

    fn add(self: &Arc<Self>, id: NodeId, address: &str, source: Source) {
        if id != self.identity.node {
            lock(&self.links).entry(id).or_insert_with(|| {
                let (queue, frames) = mpsc::channel(QUEUE);
                let has_called = Arc::new(Notify::new());
                tokio::spawn(self.clone().keep_connected(id, frames, has_called.clone()));
                Link { address: address.into(), source, is_connected: false, queue, incoming: None, has_called }
            });
        }
    }

    fn with_link<T>(&self, id: NodeId, change: impl FnOnce(&mut Link) -> T) -> T {
        change(lock(&self.links).get_mut(&id).expect("links are never removed"))
    }

    pub(super) fn addresses(&self) -> Addresses {
        let own = (self.identity.node, self.address.clone());
        lock(&self.links).iter().map(|(id, link)| (*id, link.address.clone())).chain([own]).collect()
    }

    pub(super) fn json(&self) -> Value {
        let describe = |link: &Link| json!({ "address": link.address, "connected": link.is_connected });
        lock(&self.links).iter().map(|(id, link)| (id.to_string(), describe(link))).collect()
    }

    pub(super) fn send(&self, frames: Vec<(NodeId, Packet)>) {
        let links = lock(&self.links);
        for (to, frame) in frames {
            drop(links.get(&to).filter(|link| link.is_connected).map(|link| link.queue.try_send(frame)));
        }
    }

    async fn keep_connected(self: Arc<Self>, to: NodeId, mut frames: mpsc::Receiver<Packet>, has_called: Arc<Notify>) {
        let mut reported = String::new();
        let mut missed = 0;
        loop {
            let address = self.with_link(to, |link| link.address.clone());
            let hello = json!(Hello { from: self.identity.clone(), to, addresses: self.addresses() });
            let headers = format!("connection: upgrade\r\nupgrade: {PROTOCOL}\r\n{HELLO}: {hello}\r\n");
            let calls = self.with_link(to, |link| link.incoming.as_ref().is_some_and(|task| !task.is_finished()));
            missed = if calls { missed + 1 } else { 0_u64 };
            let why = match timeout(SILENT_TIME, self.secret.request(&address, "/v1/peer", &headers)).await {
                Ok(Ok(stream)) => {
                    self.with_link(to, |link| link.is_connected = true);
                    drop(send_frames(stream.into_inner(), &mut frames).await);
                    self.with_link(to, |link| link.is_connected = false);
                    while frames.try_recv().is_ok() {}
                    missed = 0;
                    None
                }
                Ok(Err(Unreachable::Refused(why))) => Some(why),
                // A node that is merely down is no news. One that calls, but has missed ten attempts, is.
                _ => (missed >= 10).then(|| "it runs, but does not answer there: check --peers".to_string()),
            };
            if let Some(why) = why.filter(|why| *why != reported) {
                log::warn(format!("{} cannot talk to {to} at {address}: {why}", self.identity.node));
                reported = why;
            }
            drop(timeout(RECONNECT_TIME, has_called.notified()).await);
        }
    }

    /// Checks who calls, and learns the addresses that the caller knows.
    pub(super) fn greet(self: &Arc<Self>, headers: &HeaderMap) -> Result<NodeId, String> {
        let hello = headers.get(HELLO).and_then(|hello| serde_json::from_slice::<Hello>(hello.as_bytes()).ok());
        let is_valid = |hello: &Hello| {
            hello.addresses.contains_key(&hello.from.node)
                && hello.addresses.values().all(|address| is_address(address))
        };
        let Some(Hello { from, to, addresses }) =
            hello.filter(is_valid).filter(|_| headers.get(UPGRADE).is_some_and(|protocol| protocol == PROTOCOL))
        else {
            return Err(format!(
                "this route is for nodes with the wire format {PROTOCOL}: run one release on all nodes"
            ));
        };
        self.identity.admit(&from, to)?;
        addresses.iter().for_each(|(id, address)| self.add(*id, address, Source::Learned));
        self.with_link(from.node, |link| {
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
        self.with_link(from, |link| link.incoming.replace(task)).inspect(AbortHandle::abort);
    }
}

async fn send_frames(mut stream: TcpStream, frames: &mut mpsc::Receiver<Packet>) -> io::Result<()> {
    let (mut pings, mut out) = stream.split();
    let listen = async {
        while timeout(SILENT_TIME, pings.read(&mut [0; 64])).await?? > 0 {}
        Ok(())
    };
    let send = async {
        let mut bytes = Vec::new();
        while let Some(first) = frames.recv().await {
            let mut next = Some(first);
            while let Some(frame) = next {
                frame.push_to(&mut bytes);
                next = if bytes.len() < WRITE_BYTES { frames.try_recv().ok() } else { None };
            }
            out.write_all(&bytes).await?;
            bytes.clear();
        }
        Ok(())
    };
    tokio::select! { ended = listen => ended, ended = send => ended }
}

/// Ends at the first frame that is too large, damaged or unknown.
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
        let mut unanswered = 0;
        loop {
            frames.read_exact(&mut bytes[..HEADER_BYTES]).await?;
            let length = record::length(&bytes, 0).filter(|length| *length <= FRAME_BYTES);
            bytes.resize(HEADER_BYTES + length.ok_or(io::ErrorKind::InvalidData)?, 0);
            frames.read_exact(&mut bytes[HEADER_BYTES..]).await?;
            deliver(Packet::from_record(&bytes).ok_or(io::ErrorKind::InvalidData)?);
            unanswered += bytes.len();
            if unanswered >= TURN_BYTES {
                unanswered = 0;
                tokio::task::yield_now().await;
            }
        }
    };
    tokio::select! { ended = ping => ended, ended = receive => ended }
}
