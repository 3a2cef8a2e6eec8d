//! What the room server and real nodes share as servers: listening, a bounded number of connections, signals and
//! secrets.

use std::collections::VecDeque;
use std::convert::Infallible;
use std::net::SocketAddr;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use sha2::{Digest, Sha256};
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::task::JoinHandle;

/// A whole class, or a thousand clients, may connect at the same moment.
const BACKLOG: u32 = 4096;

pub(crate) fn bind(address: SocketAddr) -> std::io::Result<TcpSocket> {
    let socket = if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
    // For a restart without a pause. On Windows it would let two programs share the port.
    socket.set_reuseaddr(cfg!(unix))?;
    socket.bind(address).map(|()| socket)
}

pub(crate) fn listen(address: SocketAddr, send_buffer_bytes: Option<u32>) -> std::io::Result<TcpListener> {
    let socket = bind(address)?;
    send_buffer_bytes.map_or(Ok(()), |bytes| socket.set_send_buffer_size(bytes))?;
    socket.listen(BACKLOG)
}

/// Beyond `limit` connections that are not upgraded, a new one ends the oldest. So idle ones cannot lock anybody out.
pub(crate) async fn accept<F>(listener: TcpListener, limit: usize, serve: impl Fn(TcpStream) -> F) -> Infallible
where
    F: Future<Output: Send> + Send + 'static,
{
    let mut open: VecDeque<JoinHandle<_>> = VecDeque::new();
    loop {
        let Ok((stream, _)) = listener.accept().await else {
            // Most likely there are too many open files. A pause lets some of them close.
            tokio::time::sleep(Duration::from_millis(50)).await;
            continue;
        };
        open.retain(|task| !task.is_finished());
        if open.len() >= limit {
            open.pop_front().inspect(|oldest| oldest.abort());
        }
        open.push_back(tokio::spawn(serve(stream)));
        // Lets the connection read its request before later ones can end it.
        tokio::task::yield_now().await;
    }
}

/// Catches SIGINT and SIGTERM from now on, and waits for the first.
pub(crate) fn signal() -> std::io::Result<impl Future<Output = ()>> {
    #[cfg(unix)]
    let mut interrupt = tokio::signal::unix::signal(tokio::signal::unix::SignalKind::interrupt())?;
    #[cfg(unix)]
    let mut terminate = tokio::signal::unix::signal(tokio::signal::unix::SignalKind::terminate())?;
    #[cfg(windows)]
    let mut interrupt = tokio::signal::windows::ctrl_c()?;
    #[cfg(windows)]
    let mut terminate = tokio::signal::windows::ctrl_close()?;
    Ok(async move {
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = terminate.recv() => {}
        }
    })
}

/// What these locks guard is replaced whole, so it is intact after a panic.
pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Twice as many digits as `bytes`, which nobody can guess.
pub(crate) fn random_hex(bytes: usize) -> String {
    let mut random = vec![0_u8; bytes];
    getrandom::fill(&mut random).expect("the system has random numbers");
    random.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Its time does not depend on how much of the secret is right.
pub(crate) fn is_same_secret(guess: &str, secret: &str) -> bool {
    Sha256::digest(guess).iter().zip(Sha256::digest(secret)).fold(0, |differs, (a, b)| differs | (a ^ b)) == 0
}
