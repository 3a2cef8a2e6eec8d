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
use serde::de::DeserializeOwned;
use serde_json::Value;
use sha2::{Digest, Sha256};
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;

use crate::host::site::responses::{host_name, is_loopback_name};
use crate::host::{input, net, output};
use crate::sim::Refused;
use crate::types::{NodeId, excerpt};

const SECRET_INPUT: input::Kind =
    input::Kind { expected: "the cluster secret on a single line", max_megabytes: 1, own: &[] };

const SECRET_VARIABLE: &str = "RAFT_PLAYGROUND_SECRET";
pub(super) const NEEDS_SECRET: &str =
    "is not a loopback address, so all nodes need a shared secret: pass --secret-file, or set RAFT_PLAYGROUND_SECRET";
/// The default of `--peers`.
pub(in crate::addons::server) const ONE_NODE: &str = "n1=127.0.0.1:8101";
/// The limit on the status line and headers of a response.
const HEAD_BYTES: u64 = 4 << 10;

/// A host and a port for each node.
pub(in crate::addons::server) type Addresses = BTreeMap<NodeId, String>;

/// Whether `text` has the form `HOST:PORT`.
pub(in crate::addons::server) fn is_address(text: &str) -> bool {
    // A host name has at most 253 characters, and `Authority` would also accept `USER@HOST:PORT`.
    if text.len() >= 300 || text.contains('@') {
        return false;
    }
    text.parse::<Authority>().is_ok_and(|address| address.port_u16().is_some() && !address.host().is_empty())
}

/// Parses a list such as `n1=HOST:PORT,n2=HOST:PORT`. It must not be empty, or repeat a node or an address.
pub(in crate::addons::server) fn parse_addresses(text: &str) -> Result<Addresses, String> {
    let mut addresses = Addresses::new();
    for pair in text.split(',').map(str::trim).filter(|pair| !pair.is_empty()) {
        let malformed = || format!("invalid node address `{}`: expected n1=HOST:PORT", excerpt(pair));
        let (id, address) = pair.split_once('=').ok_or_else(malformed)?;
        let id: NodeId = id.trim().parse()?;
        // Also accept the URL that a node prints when it starts.
        let address = address.trim().trim_start_matches("http://").trim_end_matches('/');
        if !is_address(address) {
            return Err(malformed());
        }
        if addresses.contains_key(&id) || addresses.values().any(|other| other == address) {
            return Err(format!("`{pair}` repeats a node or an address: list each only once"));
        }
        addresses.insert(id, address.into());
    }
    if addresses.is_empty() {
        return Err("expected n1=HOST:PORT,n2=HOST:PORT,…".to_string());
    }
    Ok(addresses)
}

/// The list that [`parse_addresses`] reads.
pub(in crate::addons::server) fn format_addresses(addresses: &Addresses) -> String {
    let pairs: Vec<_> = addresses.iter().map(|(id, address)| format!("{id}={address}")).collect();
    pairs.join(",")
}

#[derive(Args)]
pub(in crate::addons::server) struct SecretArgs {
    /// File containing the secret that nodes and clients share (or set RAFT_PLAYGROUND_SECRET)
    #[arg(long, value_name = "FILE")]
    pub secret_file: Option<PathBuf>,
}

impl SecretArgs {
    /// What a printed command needs in order to get the same secret, with a leading space. It inherits the variable.
    pub(in crate::addons::server) fn for_printed_command(&self) -> String {
        let Some(file) = &self.secret_file else { return String::new() };
        let path = std::path::absolute(file).unwrap_or_else(|_| file.clone());
        format!(" --secret-file {}", output::quoted_path(path))
    }

    /// Reads the secret from `--secret-file` or, without that option, from the environment.
    pub(in crate::addons::server) fn read(&self) -> Result<Secret, Refused> {
        let (text, origin) = match (&self.secret_file, std::env::var_os(SECRET_VARIABLE)) {
            (Some(file), _) => (input::read_text(file, SECRET_INPUT)?, input::name(file)),
            (_, Some(text)) if !text.is_empty() => (text.to_string_lossy().into_owned(), SECRET_VARIABLE.to_string()),
            _ => return Ok(Secret(None)),
        };
        let text = text.trim();
        if (16..=256).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Ok(Secret(Some(text.into())));
        }
        Err(Refused(format!("invalid secret in {origin}: expected 16 to 256 ASCII characters without spaces")))
    }
}

/// The secret that nodes and clients share, if there is one. Without one, everything stays on loopback.
#[derive(Clone)]
pub(in crate::addons::server) struct Secret(Option<String>);

/// Why there is no connection to a node.
pub(in crate::addons::server) enum Unreachable {
    Io(std::io::Error),
    /// A sentence for the operator.
    Refused(String),
    /// The node has answered with an error: its sentence, and the whole response.
    Rejected {
        why: String,
        response: Value,
    },
}

impl From<std::io::Error> for Unreachable {
    fn from(error: std::io::Error) -> Self {
        Unreachable::Io(error)
    }
}

/// Whether the `Host` header names the loopback interface. Another site can point its own name at this computer (DNS
/// rebinding), but its requests then still carry that name.
pub(in crate::addons::server) fn names_loopback(headers: &HeaderMap) -> bool {
    let name = host_name(headers);
    is_loopback_name(&name) || name.parse().is_ok_and(|ip: IpAddr| ip.is_loopback())
}

fn has_bearer_token(headers: &HeaderMap, expected: &str) -> bool {
    let credentials = headers.get(AUTHORIZATION).and_then(|value| value.to_str().ok()?.split_once(' '));
    credentials.is_some_and(|(scheme, token)| {
        scheme.eq_ignore_ascii_case("bearer") && net::is_same_secret(token.trim(), expected)
    })
}

impl Secret {
    pub(in crate::addons::server) fn exists(&self) -> bool {
        self.0.is_some()
    }

    /// How a printed `curl` command begins.
    pub(in crate::addons::server) fn curl(&self) -> String {
        if self.exists() {
            format!("curl -H {}", output::quoted("Authorization: Bearer SECRET"))
        } else {
            "curl".into()
        }
    }

    /// Whether the node may listen at or connect to this address.
    pub(super) fn allows(&self, ip: IpAddr) -> bool {
        self.exists() || ip.to_canonical().is_loopback()
    }

    /// Admits a request, or returns the status and the message with which to reject it.
    pub(super) fn check(&self, headers: &HeaderMap) -> Result<(), (StatusCode, &'static str)> {
        let header = |name: &str| headers.get(name).and_then(|value| value.to_str().ok());
        // Browsers send `Origin` with every request that can write. Current ones also send `Sec-Fetch-Site`, which is
        // `none` only if the user opened the URL directly.
        let is_from_web_page =
            headers.contains_key(ORIGIN) || header("sec-fetch-site").is_some_and(|site| site != "none");
        if is_from_web_page {
            return Err((
                StatusCode::FORBIDDEN,
                "a node does not accept requests from web pages: use a client such as curl",
            ));
        }

        let Some(secret) = &self.0 else {
            if names_loopback(headers) {
                return Ok(());
            }
            let why = "this node has no secret, so it accepts only requests addressed to 127.0.0.1 or localhost";
            return Err((StatusCode::FORBIDDEN, why));
        };
        if !has_bearer_token(headers, secret) {
            let why = "the secret is missing or wrong: expected `Authorization: Bearer SECRET`";
            return Err((StatusCode::UNAUTHORIZED, why));
        }
        Ok(())
    }

    /// The key with which a browser may watch the nodes, if there is a secret. It is part of a URL that a whole class
    /// may see, so it allows no writes, and doesn't reveal the secret.
    pub(in crate::addons::server) fn view_key(&self) -> Option<String> {
        let digest = Sha256::digest(format!("raft-playground view key {}", self.0.as_ref()?));
        Some(digest[..16].iter().map(|byte| format!("{byte:02x}")).collect())
    }

    /// Whether a request may see the nodes' keys and values in the web app.
    pub(in crate::addons::server) fn admits_viewer(&self, headers: &HeaderMap) -> bool {
        let Some((secret, key)) = self.0.as_ref().zip(self.view_key()) else { return true };
        has_bearer_token(headers, &key) || has_bearer_token(headers, secret)
    }

    /// Sends a GET request to a node. If the node accepts it, returns the connection, positioned after the response
    /// headers. Each line in `headers` must end in CRLF.
    pub(super) async fn request(
        &self,
        address: &str,
        path: &str,
        headers: &str,
    ) -> Result<BufReader<TcpStream>, Unreachable> {
        let mut stream = self.connect(address).await?;
        // Send the resolved address as `Host`, because a node without a secret accepts only loopback names.
        let host = stream.peer_addr()?;
        let authorization = match &self.0 {
            Some(secret) => format!("authorization: Bearer {secret}\r\n"),
            None => String::new(),
        };
        let request = format!("GET {path} HTTP/1.1\r\nhost: {host}\r\n{authorization}{headers}\r\n");
        stream.write_all(request.as_bytes()).await?;
        read_response_head(stream).await
    }

    /// Asks a node for JSON of at most `max_bytes`.
    pub(in crate::addons::server) async fn get_json<T: DeserializeOwned>(
        &self,
        address: &str,
        path: &str,
        max_bytes: u64,
    ) -> Result<T, Unreachable> {
        // With `connection: close`, the body ends where the stream does.
        let response = self.request(address, path, "connection: close\r\n").await?;
        let mut body = Vec::new();
        response.take(max_bytes).read_to_end(&mut body).await?;
        Ok(serde_json::from_slice(&body).map_err(std::io::Error::from)?)
    }

    /// Resolves `address` and connects to it, leaving out the IP addresses that [`Secret::allows`] forbids.
    async fn connect(&self, address: &str) -> Result<TcpStream, Unreachable> {
        let Ok(resolved) = tokio::net::lookup_host(address).await else {
            return Err(Unreachable::Refused(format!("cannot resolve the host of {address}")));
        };
        let allowed: Vec<_> = resolved.filter(|candidate| self.allows(candidate.ip())).collect();
        if allowed.is_empty() {
            return Err(Unreachable::Refused(format!("{address} {NEEDS_SECRET}")));
        }
        let stream = TcpStream::connect(&allowed[..]).await?;
        stream.set_nodelay(true)?;
        Ok(stream)
    }
}

/// Reads the status line and the headers. Returns the rest of the stream after a success or a protocol upgrade, and
/// otherwise the node's reason for rejecting the request.
async fn read_response_head(stream: TcpStream) -> Result<BufReader<TcpStream>, Unreachable> {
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
        let why = format!("the secret is missing or wrong: use the same --secret-file or {SECRET_VARIABLE} everywhere");
        return Err(Unreachable::Refused(why));
    }
    // A node's error response is one line of JSON.
    let mut body = Vec::new();
    stream.read_until(b'\n', &mut body).await?;
    let response = serde_json::from_slice::<Value>(&body).unwrap_or_default();
    let why = response["error"].as_str().unwrap_or("it is not a node").to_string();
    Err(Unreachable::Rejected { why, response })
}
