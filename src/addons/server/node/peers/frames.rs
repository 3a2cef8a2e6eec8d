//! What travels on a connection between nodes after its greeting: frames in one direction, and pings in the other.

use std::io;
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;
use tokio::sync::mpsc;
use tokio::time::{sleep, timeout};

use crate::addons::server::Packet;
use crate::addons::server::record::{self, HEADER_BYTES};

/// A node allocates the length that a header names, so this has a bound. It leaves ample room for the largest batch.
const FRAME_BYTES: usize = 4 << 20;
/// Frames that are waiting go out together, up to about this size.
const WRITE_BYTES: usize = 256 << 10;
/// After so many bytes from a peer, the replica gets a turn. Otherwise it would read a whole window before it stores or
/// answers anything, and link and disk would wait for each other.
const TURN_BYTES: usize = 512 << 10;
/// The receiver sends a byte this often. After a cut link, TCP itself could take minutes to find its way back.
const PING_TIME: Duration = Duration::from_secs(1);
/// After three missing pings a connection counts as lost. An attempt to connect gets as long.
pub(super) const SILENT_TIME: Duration = Duration::from_secs(3);

/// Writes queued frames to a peer, until a write fails or the peer's pings stop.
pub(super) async fn send_frames(mut stream: TcpStream, frames: &mut mpsc::Receiver<Packet>) -> io::Result<()> {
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
