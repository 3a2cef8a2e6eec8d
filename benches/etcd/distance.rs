//! Proxies that put one node far from the others. Each node has one in front of the port for its peers.
//!
//! All members of etcd must call a node at one address, so a proxy tells the callers apart by their requests. It delays
//! bytes without waiting for earlier ones, and limits no bandwidth. It does not imitate the handshake or slow start of
//! TCP.

use std::net::SocketAddr;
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

/// They take no more connections when this is dropped.
pub struct Proxies {
    pub addresses: Vec<SocketAddr>,
    _tasks: JoinSet<()>,
}

impl Proxies {
    pub fn start(targets: &[SocketAddr]) -> Result<Proxies> {
        let listeners = targets.iter().map(|_| std::net::TcpListener::bind("127.0.0.1:0"));
        let listeners = listeners.collect::<Result<Vec<_>, _>>()?;
        let addresses = listeners.iter().map(|listener| listener.local_addr()).collect::<Result<Vec<_>, _>>()?;
        // How the far node names itself in the head of a request: ours, and etcd's.
        let names = [format!(r#""node":"n{}""#, FAR + 1), format!("X-Peerurls: http://{}\r\n", addresses[FAR])];
        let mut tasks = JoinSet::new();
        for (node, (listener, &target)) in listeners.into_iter().zip(targets).enumerate() {
            listener.set_nonblocking(true)?;
            let (listener, names) = (TcpListener::from_std(listener)?, names.clone());
            tasks.spawn(async move {
                while let Ok((caller, _)) = listener.accept().await {
                    tokio::spawn(relay(caller, target, node == FAR, names.clone()));
                }
            });
        }
        Ok(Proxies { addresses, _tasks: tasks })
    }
}

async fn relay(mut caller: TcpStream, target: SocketAddr, is_target_far: bool, names: [String; 2]) -> Result<()> {
    let (mut called, mut head) = (TcpStream::connect(target).await?, vec![0; 4096]);
    caller.set_nodelay(true).and(called.set_nodelay(true))?;
    let length = caller.peek(&mut head).await?;
    let is_caller_far = names.iter().any(|name| String::from_utf8_lossy(&head[..length]).contains(name));
    let delay = (is_target_far || is_caller_far).then_some(ROUND_TRIP / 2);
    let (caller, called) = (caller.split(), called.split());
    tokio::try_join!(pass_on(caller.0, called.1, delay), pass_on(called.0, caller.1, delay)).map(drop)
}

async fn pass_on(mut from: ReadHalf<'_>, mut to: WriteHalf<'_>, delay: Option<Duration>) -> Result<()> {
    let (sender, mut parts) = mpsc::channel(PARTS);
    let read = async move {
        let mut bytes = vec![0; PART_BYTES];
        while let Ok(length @ 1..) = from.read(&mut bytes).await {
            sender.send((delay.map(|delay| Instant::now() + delay), bytes[..length].to_vec())).await?;
        }
        Ok(())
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
