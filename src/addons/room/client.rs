//! How `apply` and `steer` find a room server and talk to it. `wire/` has the messages.
//!
//! A room server that this user runs on this computer needs no options: it has announced its address and its folder,
//! where the key is. Any other is named with `--master`, and gets only a key that the user names, too. So a mistyped
//! address never receives the key of a local room server.

use std::collections::VecDeque;
use std::fmt;
use std::io::{self, ErrorKind, Read};
use std::net::{TcpStream, ToSocketAddrs};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use clap::Args;
use serde::de::DeserializeOwned;
use tungstenite::error::ProtocolError;
use tungstenite::http::Uri;
use tungstenite::stream::MaybeTlsStream;
use tungstenite::{ClientRequestBuilder, Error, HandshakeError, Message, WebSocket};

use crate::addons::room::server::store::{Address, KEY_FILE};
use crate::addons::room::wire::{Bye, ByeReason, Command, PROTOCOL, Received, Request};
use crate::host::output::quoted_path;
use crate::host::{input, program};
use crate::sim::Refused;
use crate::types::excerpt;

const KEY_INPUT: input::Kind = input::Kind { expected: "the room server's presenter key", max_megabytes: 1, own: &[] };

const KEY_VARIABLE: &str = "RAFT_PLAYGROUND_KEY";
/// For each stage of connecting, and for sending.
const NETWORK_TIME: Duration = Duration::from_secs(10);
/// Longer than a room server waits for a room, so that its own error arrives first. An `apply` also plays all its
/// scripts.
const REPLY_TIME: Duration = Duration::from_secs(120);
/// Of a message after zlib, which could otherwise fill the memory from a few bytes.
const MAX_MESSAGE_BYTES: u64 = 64 << 20;

// No doc comment: clap would use it as the description of each command that has these arguments.
#[derive(Args, Clone)]
pub(super) struct ServerArgs {
    /// URL of a room server on another computer
    #[arg(long, value_name = "URL")]
    master: Option<String>,
    /// Copy of that server's presenter.key (or set RAFT_PLAYGROUND_KEY to the key)
    #[arg(long, value_name = "FILE")]
    key_file: Option<PathBuf>,
    /// State directory of a server on this computer, if several are running
    #[arg(long, value_name = "DIR", conflicts_with = "master")]
    state: Option<PathBuf>,
}

/// The socket of the overview, with the presenter's key.
pub(super) struct Connection {
    socket: WebSocket<MaybeTlsStream<TcpStream>>,
    /// The same socket, to set its time limits.
    stream: TcpStream,
    /// The room server's URL, for error messages.
    pub(super) url: String,
    last_id: u64,
    /// Messages that `receive` has yet to return.
    waiting: VecDeque<Received>,
}

/// Why talking to a room server failed. Its `Display` form only states the problem, which suits `steer` while it
/// reconnects by itself. A command that gives up converts it to [`Refused`], which adds the advice to try again.
pub(super) enum ConnectionError {
    /// The socket to the room server at `url` broke.
    Lost { url: String },
    /// Any other problem, as a complete message.
    Other(Refused),
}

impl fmt::Display for ConnectionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ConnectionError::Lost { url } => write!(f, "lost the connection to the room server at {url}"),
            ConnectionError::Other(Refused(why)) => f.write_str(why),
        }
    }
}

impl From<Refused> for ConnectionError {
    fn from(refused: Refused) -> ConnectionError {
        ConnectionError::Other(refused)
    }
}

impl From<ConnectionError> for Refused {
    fn from(error: ConnectionError) -> Refused {
        match error {
            ConnectionError::Lost { .. } => Refused(format!("{error}: try again when the server is back")),
            ConnectionError::Other(refused) => refused,
        }
    }
}

impl ServerArgs {
    /// Looks for the room server anew, since it may have another port after a restart.
    pub(super) fn connect(&self) -> Result<Connection, ConnectionError> {
        let (url, folder) = self.find()?;
        let variable = std::env::var(KEY_VARIABLE).ok().filter(|key| !key.is_empty());
        let (key, origin) = match (&self.key_file, variable, folder) {
            (Some(file), ..) => read_key(file)?,
            (_, Some(key), _) => (key, KEY_VARIABLE.to_string()),
            (.., Some(folder)) => read_key(&folder.join(KEY_FILE))?,
            _ => {
                let how = format!("pass a copy of its {KEY_FILE} with --key-file, or set {KEY_VARIABLE}");
                return Err(Refused(format!("the room server at {url} requires the presenter key: {how}")).into());
            }
        };
        let wrong_key = || {
            Refused(format!("the key in {origin} is wrong for the room server at {url}: use the key in its {KEY_FILE}"))
        };
        let key = key.trim();
        if !(1..=256).contains(&key.len()) || !key.chars().all(|c| c.is_ascii_alphanumeric()) {
            return Err(wrong_key().into());
        }
        let mut connection = Connection::open(&url, key)?;
        match connection.receive(NETWORK_TIME)? {
            Some(Received::Hello) => Ok(connection),
            Some(Received::Bye(Bye { reason: ByeReason::WrongKey, .. })) => Err(wrong_key().into()),
            Some(Received::Bye(Bye { reason: ByeReason::Version, .. })) => Err(other_version(&url).into()),
            Some(Received::Bye(bye)) => Err(connection.bye(bye).into()),
            _ => Err(not_a_room_server(&url, "it sent no greeting").into()),
        }
    }

    /// The address, and the state folder if this user runs the room server. Only then is the key read from that folder.
    fn find(&self) -> Result<(String, Option<PathBuf>), Refused> {
        let mut running = match &self.state {
            Some(folder) => Vec::from_iter(Address::in_folder(folder)),
            None => Address::all(),
        };
        if let Some(typed) = &self.master {
            let url = site_url(typed)?;
            let numeric = url.replacen("://localhost:", "://127.0.0.1:", 1);
            running.retain(|address| site_url(&address.url).is_ok_and(|own| own == numeric));
            if running.is_empty() {
                return Ok((url, None));
            }
        }
        match &running[..] {
            [Address { url, folder }] => Ok((site_url(url)?, Some(folder.clone()))),
            [] => {
                let state = self.state.as_ref().map(|folder| format!(" --state {}", quoted_path(folder)));
                let place = if state.is_some() { "in that directory" } else { "on this computer" };
                let state = state.unwrap_or_default();
                let start = format!("start one with `{} master{state}`", program());
                Err(Refused(format!(
                    "no room server is running {place}: {start}, or connect to another with --master URL"
                )))
            }
            several => {
                let choice = |Address { url, folder }: &Address| format!("--state {} ({url})", quoted_path(folder));
                let choices = several.iter().map(choice).collect::<Vec<_>>().join(" or ");
                Err(Refused(format!(
                    "{} room servers are running on this computer: choose one with {choices}",
                    several.len()
                )))
            }
        }
    }
}

/// The key, and where it is from.
fn read_key(file: &Path) -> Result<(String, String), Refused> {
    Ok((input::read_text(file, KEY_INPUT)?, input::name(file)))
}

/// An address as people type it, as `http://HOST/PATH/` or `https://HOST/PATH/`.
fn site_url(typed: &str) -> Result<String, Refused> {
    let plain = typed.trim().split(['?', '#']).next().unwrap_or_default();
    let (scheme, rest) = plain.split_once("://").unwrap_or(("http", plain));
    let scheme = match scheme.to_ascii_lowercase().as_str() {
        "http" | "ws" => "http",
        "https" | "wss" => "https",
        _ => "",
    };
    let url = format!("{scheme}://{}/", rest.trim_end_matches("room/steer.html").trim_end_matches('/'));
    let is_whole = |uri: Uri| {
        let plain =
            uri.host().unwrap_or_default().to_string() + &uri.port().map_or(String::new(), |port| format!(":{port}"));
        !scheme.is_empty() && uri.authority().is_some_and(|all| all.as_str() == plain && !all.host().is_empty())
    };
    url.parse().is_ok_and(is_whole).then_some(url).ok_or_else(|| {
        Refused(format!("invalid server URL `{}`: expected a URL such as http://HOST:PORT/", excerpt(typed)))
    })
}

fn not_a_room_server(url: &str, why: &str) -> Refused {
    Refused(format!("{url} is not a room server ({why}): use the URL that `{} master` prints", program()))
}

fn other_version(url: &str) -> Refused {
    Refused(format!(
        "the room server at {url} runs a different version of Raft Playground: use the same version on both sides"
    ))
}

impl Connection {
    /// Follows no redirection, which would take the key elsewhere.
    fn open(url: &str, key: &str) -> Result<Connection, Refused> {
        let unreachable = |error: io::Error| {
            Refused(format!(
                "cannot connect to {url} ({error}): check the URL, and make sure that the room server is running"
            ))
        };
        let uri: Uri = format!("ws{}api/socket", &url["http".len()..])
            .parse()
            .map_err(|_| not_a_room_server(url, "the URL is too long"))?;
        let host = uri.host().unwrap_or_default().trim_matches(['[', ']']);
        let port = uri.port_u16().unwrap_or(if url.starts_with("https") { 443 } else { 80 });
        let mut stream = Err(ErrorKind::NotFound.into());
        for address in (host, port).to_socket_addrs().map_err(unreachable)? {
            stream = stream.or_else(|_| TcpStream::connect_timeout(&address, NETWORK_TIME));
        }
        let stream = stream.map_err(unreachable)?;
        let limited = stream.set_read_timeout(Some(NETWORK_TIME)).and(stream.set_write_timeout(Some(NETWORK_TIME)));
        let copy = limited.and(stream.set_nodelay(true)).and(stream.try_clone()).map_err(unreachable)?;
        let request =
            ClientRequestBuilder::new(uri).with_sub_protocol(PROTOCOL).with_sub_protocol(format!("key.{key}"));
        let (socket, _) = tungstenite::client_tls(request, copy).map_err(|error| match error {
            HandshakeError::Interrupted(_) => unreachable(ErrorKind::TimedOut.into()),
            HandshakeError::Failure(Error::Io(error)) if error.kind() == ErrorKind::InvalidData => Refused(format!(
                "cannot establish a trusted TLS connection to {url} ({error}): check the URL and the server's \
                 certificate"
            )),
            HandshakeError::Failure(Error::Io(error)) => unreachable(error),
            HandshakeError::Failure(Error::Protocol(ProtocolError::SecWebSocketSubProtocolError(_))) => {
                other_version(url)
            }
            HandshakeError::Failure(Error::Http(response)) => {
                let body = String::from_utf8_lossy(response.body().as_deref().unwrap_or_default());
                let is_sentence = !body.trim().is_empty() && !body.contains('<');
                match response.status() {
                    status if is_sentence && matches!(status.as_u16(), 403 | 421 | 429 | 503) => {
                        Refused(format!("{url} rejected the connection: {}", excerpt(body.trim())))
                    }
                    status if status.is_server_error() => unreachable(io::Error::other(status.to_string())),
                    status => not_a_room_server(url, &format!("it responded with `{status}`")),
                }
            }
            HandshakeError::Failure(_) => not_a_room_server(url, "the WebSocket handshake failed"),
        })?;
        Ok(Connection { socket, stream, url: url.to_string(), last_id: 0, waiting: VecDeque::new() })
    }

    /// Returns the ID that the reply will have.
    pub(super) fn send(&mut self, request: Request) -> Result<u64, ConnectionError> {
        self.last_id += 1;
        let text = serde_json::to_string(&Request { id: Some(self.last_id), ..request }).expect("it is plain data");
        self.socket.send(Message::text(text)).map_err(|_| self.lost())?;
        Ok(self.last_id)
    }

    /// The next message of any type, or none within this time.
    pub(super) fn receive(&mut self, time: Duration) -> Result<Option<Received>, ConnectionError> {
        match self.waiting.pop_front() {
            Some(message) => Ok(Some(message)),
            None => self.read(Instant::now() + time),
        }
    }

    /// The result of a command, or its error. What arrives in the meantime is left for `receive`.
    pub(super) fn request<T: DeserializeOwned>(&mut self, command: Command) -> Result<T, Refused> {
        let id = self.send(Request::new(command))?;
        let end = Instant::now() + REPLY_TIME;
        while let Some(message) = self.read(end)? {
            match message {
                Received::Reply(reply) if reply.id == id => {
                    return serde_json::from_value(reply.outcome().map_err(Refused)?)
                        .map_err(|error| Refused(format!("cannot parse the room server's response: {error}")));
                }
                Received::Bye(bye) => return Err(self.bye(bye)),
                other => self.waiting.push_back(other),
            }
        }
        Err(Refused(format!(
            "the room server at {} did not respond within {} s: try again",
            self.url,
            REPLY_TIME.as_secs()
        )))
    }

    fn read(&mut self, end: Instant) -> Result<Option<Received>, ConnectionError> {
        loop {
            // A time of 0 would mean no limit.
            let time = end.saturating_duration_since(Instant::now()).max(Duration::from_millis(1));
            // On macOS this fails once the room server has closed, although its last messages can still be read.
            let _ = self.stream.set_read_timeout(Some(time));
            let message = match self.socket.read() {
                Ok(Message::Text(text)) => serde_json::from_str(&text),
                Ok(Message::Binary(packed)) => {
                    let json = flate2::read::ZlibDecoder::new(&packed[..]).take(MAX_MESSAGE_BYTES);
                    serde_json::from_reader(io::BufReader::new(json))
                }
                Ok(_) => continue,
                Err(Error::Io(error)) if error.kind() == ErrorKind::Interrupted => continue,
                Err(Error::Io(error)) if matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::TimedOut) => {
                    return Ok(None);
                }
                Err(_) => return Err(self.lost()),
            };
            let problem = match message {
                Ok(message) => return Ok(Some(message)),
                Err(why) if why.is_data() => {
                    Refused(format!("the room server at {} sent a message from a different version ({why})", self.url))
                }
                Err(_) => not_a_room_server(&self.url, "it does not send JSON"),
            };
            return Err(problem.into());
        }
    }

    fn lost(&self) -> ConnectionError {
        ConnectionError::Lost { url: self.url.clone() }
    }

    fn bye(&self, Bye { text, .. }: Bye) -> Refused {
        Refused(format!("the room server at {} closed the connection: {text}", self.url))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_command_that_gives_up_advises_trying_again() {
        let error = ConnectionError::Lost { url: "http://a/".to_string() };
        let problem = "lost the connection to the room server at http://a/";
        assert_eq!(error.to_string(), problem);
        assert_eq!(Refused::from(error).0, format!("{problem}: try again when the server is back"));
    }

    #[test]
    fn an_address_can_be_typed_in_many_ways() {
        for (typed, url) in [
            (" 10.0.0.7:8080", "http://10.0.0.7:8080/"),
            ("ws://[::1]:80//", "http://[::1]:80/"),
            ("HTTPS://example.org/raft", "https://example.org/raft/"),
            ("wss://example.org/raft/room/steer.html#ticket=1", "https://example.org/raft/"),
        ] {
            assert_eq!(site_url(typed), Ok(url.to_string()));
        }
        for typed in ["", "http://", "ftp://a", "a b", ":80", "a:99999", "a:port", "127.0.0.1:80@example.org", "/tmp"] {
            assert!(site_url(typed).is_err(), "{typed}");
        }
    }
}
