//! Proxies that put one node far from the others. Each node has one in front of the port for its peers.
//!
//! All members of etcd must call a node at one address, so a proxy tells the callers apart by their requests. It delays
//! bytes without waiting for earlier ones, and limits the bandwidth only on request. It does not imitate the handshake
//! or slow start of TCP.

use std::net::SocketAddr;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::tcp::{ReadHalf, WriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until};

use crate::Result;

/// The node n3.
pub const FAR: usize = 2;
pub const ROUND_TRIP: Duration = Duration::from_millis(40);
/// At most 64 MB are on their way in one direction, which would be 3 GB/s.
const PARTS: usize = 1024;
const PART_BYTES: usize = 64 << 10;
/// On a limited link, connections take turns after so many bytes, as their packets would.
const PACKET_BYTES: usize = 1500;
/// A limited link takes bytes this long before it transmits them. Otherwise it would idle whenever a timer is late.
const BUFFER_TIME: Duration = Duration::from_millis(20);

/// One direction of the far node's link, which all its connections share.
#[derive(Default)]
struct Lane {
    bits_per_second: Option<f64>,
    /// When the bytes so far have been transmitted.
    busy_until: Option<Instant>,
    bytes: u64,
}

impl Lane {
    /// Queues so many bytes, and returns when the last of them has been transmitted.
    fn transmit(&mut self, bytes: usize) -> Instant {
        self.bytes += bytes as u64;
        let now = Instant::now();
        let Some(bits_per_second) = self.bits_per_second else { return now };
        let start = self.busy_until.map_or(now, |until| until.max(now));
        *self.busy_until.insert(start + Duration::from_secs_f64(8.0 * bytes as f64 / bits_per_second))
    }
}

/// The link between the far node and the others.
#[derive(Default)]
pub struct FarLink {
    to_far: Mutex<Lane>,
    from_far: Mutex<Lane>,
}

impl FarLink {
    /// Limits each direction from now on.
    pub fn limit(&self, bits_per_second: f64) {
        for lane in [&self.to_far, &self.from_far] {
            lane.lock().unwrap().bits_per_second = Some(bits_per_second);
        }
    }

    pub fn bytes_to_far_node(&self) -> u64 {
        self.to_far.lock().unwrap().bytes
    }
}

/// They take no more connections when this is dropped.
pub struct Proxies {
    pub addresses: Vec<SocketAddr>,
    pub link: Arc<FarLink>,
    _tasks: JoinSet<()>,
}

impl Proxies {
    pub fn start(targets: &[SocketAddr]) -> Result<Proxies> {
        let listeners = targets.iter().map(|_| std::net::TcpListener::bind("127.0.0.1:0"));
        let listeners = listeners.collect::<Result<Vec<_>, _>>()?;
        let addresses = listeners.iter().map(|listener| listener.local_addr()).collect::<Result<Vec<_>, _>>()?;
        // How the far node names itself in the head of a request: ours, and etcd's.
        let names = [format!(r#""node":"n{}""#, FAR + 1), format!("X-Peerurls: http://{}\r\n", addresses[FAR])];
        let link = Arc::<FarLink>::default();
        let mut tasks = JoinSet::new();
        for (node, (listener, &target)) in listeners.into_iter().zip(targets).enumerate() {
            listener.set_nonblocking(true)?;
            let (listener, names) = (TcpListener::from_std(listener)?, names.clone());
            let link = link.clone();
            tasks.spawn(async move {
                while let Ok((caller, _)) = listener.accept().await {
                    tokio::spawn(relay(caller, target, node == FAR, names.clone(), link.clone()));
                }
            });
        }
        Ok(Proxies { addresses, link, _tasks: tasks })
    }
}

async fn relay(
    mut caller: TcpStream,
    target: SocketAddr,
    is_target_far: bool,
    names: [String; 2],
    link: Arc<FarLink>,
) -> Result<()> {
    let (mut called, mut head) = (TcpStream::connect(target).await?, vec![0; 4096]);
    caller.set_nodelay(true).and(called.set_nodelay(true))?;
    let length = caller.peek(&mut head).await?;
    let is_caller_far = names.iter().any(|name| String::from_utf8_lossy(&head[..length]).contains(name));
    let (there, back) = match (is_target_far, is_caller_far) {
        (true, _) => (Some(&link.to_far), Some(&link.from_far)),
        (false, true) => (Some(&link.from_far), Some(&link.to_far)),
        (false, false) => (None, None),
    };
    let (caller, called) = (caller.split(), called.split());
    tokio::try_join!(pass_on(caller.0, called.1, there), pass_on(called.0, caller.1, back)).map(drop)
}

/// Without a lane, both nodes are near, and the bytes pass at once.
async fn pass_on(mut from: ReadHalf<'_>, mut to: WriteHalf<'_>, lane: Option<&Mutex<Lane>>) -> Result<()> {
    let (sender, mut parts) = mpsc::channel(PARTS);
    let read = async move {
        let mut bytes = vec![0; PART_BYTES];
        loop {
            let is_limited = lane.is_some_and(|lane| lane.lock().unwrap().bits_per_second.is_some());
            let most = if is_limited { PACKET_BYTES } else { PART_BYTES };
            let Ok(length @ 1..) = from.read(&mut bytes[..most]).await else { return Ok(()) };
            let transmitted = lane.map(|lane| lane.lock().unwrap().transmit(length));
            sender.send((transmitted.map(|time| time + ROUND_TRIP / 2), bytes[..length].to_vec())).await?;
            if let Some(time) = transmitted.filter(|time| *time > Instant::now() + BUFFER_TIME) {
                sleep_until(time - BUFFER_TIME).await;
            }
        }
    };
    let write = async {
        while let Some((due, part)) = parts.recv().await {
            // Even a sleep that is over can last until the timer's next millisecond.
            if let Some(due) = due.filter(|due| *due > Instant::now()) {
                sleep_until(due).await;
            }
            to.write_all(&part).await?;
        }
        Ok(to.shutdown().await?)
    };
    tokio::try_join!(read, write).map(drop)
}
