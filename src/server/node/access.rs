//! Where nodes are, and who may talk to them.
//!
//! Without a secret, a node neither listens nor connects beyond loopback. A web page can reach loopback through the
//! user's browser, so the requests of pages are refused in any case. With a secret, every client and peer must send it.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::path::PathBuf;

use axum::http::header::{AUTHORIZATION, ORIGIN};
use axum::http::uri::Authority;
use axum::http::{HeaderMap, StatusCode};
use clap::Args;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;

use crate::host::site::responses::{host_name, is_loopback_name};
use crate::host::{input, net};
use crate::sim::Refused;
use crate::types::{NodeId, excerpt};

const SECRET_VARIABLE: &str = "RAFT_PLAYGROUND_SECRET";
pub(super) const NEEDS_SECRET: &str =
    "is not on loopback, so all nodes need a shared secret: give --secret-file, or set RAFT_PLAYGROUND_SECRET";
/// For the head of a response.
const HEAD_BYTES: u64 = 4 << 10;

/// A host and a port for each node.
pub(in crate::server) type Addresses = BTreeMap<NodeId, String>;

pub(in crate::server) fn is_address(text: &str) -> bool {
    let has_port = |address: Authority| address.port_u16().is_some() && !address.host().is_empty();
    // The name of a host has at most 253 characters.
    text.len() < 300 && !text.contains('@') && text.parse().is_ok_and(has_port)
}

pub(in crate::server) fn parse_addresses(text: &str) -> Result<Addresses, String> {
    let mut addresses = Addresses::new();
    for pair in text.split(',').map(str::trim).filter(|pair| !pair.is_empty()) {
        let expected = || format!("`{}` is not a node with its address: expected n1=HOST:PORT", excerpt(pair));
        let (id, address) = pair.split_once('=').ok_or_else(expected)?;
        let (id, address): (NodeId, _) =
            (id.trim().parse()?, address.trim().trim_start_matches("http://").trim_end_matches('/'));
        if !is_address(address) {
            return Err(expected());
        }
        if addresses.values().any(|other| other == address) || addresses.insert(id, address.into()).is_some() {
            return Err(format!("`{pair}` repeats a node or an address: expected each once"));
        }
    }
    if addresses.is_empty() { Err("expected n1=HOST:PORT,n2=HOST:PORT,…".to_string()) } else { Ok(addresses) }
}

#[derive(Args)]
pub(in crate::server) struct SecretArgs {
    /// A file with the secret of nodes and clients; or set RAFT_PLAYGROUND_SECRET
    #[arg(long, value_name = "FILE")]
    pub secret_file: Option<PathBuf>,
}

impl SecretArgs {
    pub(in crate::server) fn read(&self) -> Result<Secret, Refused> {
        let (text, origin) = match (&self.secret_file, std::env::var_os(SECRET_VARIABLE)) {
            (Some(file), _) => (input::read_text(file, input::SECRET)?, input::name(file)),
            (_, Some(text)) if !text.is_empty() => (text.to_string_lossy().into_owned(), SECRET_VARIABLE.to_string()),
            _ => return Ok(Secret(None)),
        };
        let text = text.trim();
        if (16..=256).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Ok(Secret(Some(text.into())));
        }
        Err(Refused(format!("{origin} is no secret: expected 16 to 256 ASCII characters without spaces")))
    }
}

/// Without one, everything stays on loopback.
pub(in crate::server) struct Secret(Option<String>);

/// Why there is no connection to a node.
pub(in crate::server) enum Unreachable {
    Io(std::io::Error),
    /// A sentence for the operator.
    Refused(String),
}

impl From<std::io::Error> for Unreachable {
    fn from(error: std::io::Error) -> Self {
        Unreachable::Io(error)
    }
}

/// Another site can point its own name to this computer (DNS rebinding), but it cannot be a loopback name.
pub(in crate::server) fn names_loopback(headers: &HeaderMap) -> bool {
    let name = host_name(headers);
    is_loopback_name(&name) || name.parse().is_ok_and(|ip: IpAddr| ip.is_loopback())
}

impl Secret {
    pub(in crate::server) fn exists(&self) -> bool {
        self.0.is_some()
    }

    pub(super) fn allows(&self, ip: IpAddr) -> bool {
        self.exists() || ip.to_canonical().is_loopback()
    }

    /// Why a request is not admitted.
    pub(super) fn check(&self, headers: &HeaderMap) -> Result<(), (StatusCode, &'static str)> {
        let header = |name: &str| headers.get(name).and_then(|value| value.to_str().ok());
        // A browser names the site with every request that can write, and a current one with all others, too.
        if headers.contains_key(ORIGIN) || header("sec-fetch-site").is_some_and(|site| site != "none") {
            return Err((StatusCode::FORBIDDEN, "a node does not serve web pages: use a program such as curl"));
        }
        let given = header(AUTHORIZATION.as_str()).and_then(|value| value.split_once(' '));
        match &self.0 {
            None if names_loopback(headers) => Ok(()),
            None => {
                Err((StatusCode::FORBIDDEN, "this node has no secret, so it answers only to 127.0.0.1 and localhost"))
            }
            Some(secret) => given
                .filter(|(scheme, given)| {
                    scheme.eq_ignore_ascii_case("bearer") && net::is_same_secret(given.trim(), secret)
                })
                .map(drop)
                .ok_or((
                    StatusCode::UNAUTHORIZED,
                    "the secret is missing or wrong: expected `Authorization: Bearer SECRET`",
                )),
        }
    }

    /// Sends a GET to a node. If the node agrees, returns the connection at the end of the response's head. Each of
    /// `headers` ends its line.
    pub(in crate::server) async fn request(
        &self,
        address: &str,
        path: &str,
        headers: &str,
    ) -> Result<BufReader<TcpStream>, Unreachable> {
        let found = tokio::net::lookup_host(address).await;
        let found = found.map_err(|_| Unreachable::Refused(format!("the host of {address} is unknown")))?;
        let allowed: Vec<_> = found.filter(|found| self.allows(found.ip())).collect();
        if allowed.is_empty() {
            return Err(Unreachable::Refused(format!("{address} {NEEDS_SECRET}")));
        }
        let mut stream = TcpStream::connect(&allowed[..]).await?;
        stream.set_nodelay(true)?;
        let host = stream.peer_addr()?;
        let secret = self.0.as_ref().map(|secret| format!("authorization: Bearer {secret}\r\n")).unwrap_or_default();
        stream.write_all(format!("GET {path} HTTP/1.1\r\nhost: {host}\r\n{secret}{headers}\r\n").as_bytes()).await?;
        let mut stream = BufReader::new(stream).take(HEAD_BYTES);
        let mut head = Vec::new();
        while !head.ends_with(b"\r\n\r\n") {
            if stream.read_until(b'\n', &mut head).await? == 0 {
                return Err(Unreachable::Io(std::io::ErrorKind::UnexpectedEof.into()));
            }
        }
        if head.starts_with(b"HTTP/1.1 101") || head.starts_with(b"HTTP/1.1 200") {
            return Ok(stream.into_inner());
        }
        if head.starts_with(b"HTTP/1.1 401") {
            let why =
                format!("the secret is missing or wrong: give the same --secret-file or {SECRET_VARIABLE} to all");
            return Err(Unreachable::Refused(why));
        }
        let mut body = Vec::new();
        stream.read_until(b'\n', &mut body).await?;
        let answer = serde_json::from_slice::<serde_json::Value>(&body).unwrap_or_default();
        Err(Unreachable::Refused(answer["error"].as_str().unwrap_or("it is not a node").to_string()))
    }
}
