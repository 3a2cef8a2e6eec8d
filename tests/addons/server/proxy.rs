//! A TCP proxy for the link from one node to another.

use std::io;
use std::net::SocketAddr;

use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Link {
    Open,
    /// Connections stay, and their bytes arrive when the link opens, even if their sender has ended.
    Stalled,
    /// Connections break, and their bytes are lost.
    Reset,
}

/// Ends when it is dropped.
pub(crate) struct Proxy {
    pub address: SocketAddr,
    pub link: watch::Sender<Link>,
}

impl Proxy {
    pub(crate) fn start(target: SocketAddr) -> Proxy {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build().unwrap();
        let listener = runtime.block_on(TcpListener::bind("127.0.0.1:0")).unwrap();
        let (address, (link, mut state)) = (listener.local_addr().unwrap(), watch::channel(Link::Open));
        let shared = state.clone();
        runtime.spawn(async move {
            loop {
                if let Ok((caller, _)) = listener.accept().await {
                    tokio::spawn(relay(caller, target, shared.clone()));
                }
            }
        });
        std::thread::spawn(move || drop(runtime.block_on(state.wait_for(|_| false))));
        Proxy { address, link }
    }
}

async fn relay(mut caller: TcpStream, target: SocketAddr, link: watch::Receiver<Link>) -> io::Result<()> {
    let (mut called, mut state) = (TcpStream::connect(target).await?, link.clone());
    caller.set_nodelay(true).and(called.set_nodelay(true))?;
    let (caller, called) = (caller.split(), called.split());
    tokio::select! {
        biased;
        _ = state.wait_for(|link| *link == Link::Reset) => Ok(()),
        ended = copy(caller.0, called.1, link.clone()) => ended,
        ended = copy(called.0, caller.1, link) => ended,
    }
}

async fn copy(
    mut from: impl AsyncRead + Unpin,
    mut to: impl AsyncWrite + Unpin,
    mut link: watch::Receiver<Link>,
) -> io::Result<()> {
    let mut bytes = vec![0; 64 << 10];
    loop {
        let count = from.read(&mut bytes).await;
        link.wait_for(|link| *link == Link::Open).await.map_err(io::Error::other)?;
        match count? {
            0 => return Ok(()),
            count => to.write_all(&bytes[..count]).await?,
        }
    }
}
