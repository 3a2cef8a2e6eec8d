//! The routes of a node. docs/real-cluster.md describes them.
//!
//! Each route checks its input, hands the replica a channel for the answer, and waits. A failure has a code for
//! programs and a sentence for people. The code always tells a request that has changed nothing from one whose outcome
//! is unknown, because only the first is safe to repeat without a request ID.

use std::borrow::Cow;
use std::convert::Infallible;
use std::future::poll_fn;
use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::body::HttpBody;
use axum::http::header::{CONNECTION, CONTENT_TYPE, UPGRADE, WWW_AUTHENTICATE};
use axum::http::{Method, Request, StatusCode};
use axum::response::{IntoResponse, Response};
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper_util::rt::{TokioIo, TokioTimer};
use serde::Deserialize;
use serde_json::json;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::sync::oneshot;
use tokio::time::timeout;

use super::peers::{PROTOCOL, receive_frames};
use super::running::Node;
use crate::kv::{Command, KvError};
use crate::server::{Failure, Goal, IfExists, KEY_BYTES, REQUEST_TIME, Replica, Reply, RequestKind, VALUE_BYTES};
use crate::types::{NodeId, Text, excerpt};

/// The longest key is a part of the path, where it can take three bytes for one.
const HEADER_BYTES: usize = 32 << 10;
/// JSON can take six bytes for one. The rest is for the object around the value.
const BODY_BYTES: usize = 6 * VALUE_BYTES + 1024;
/// The limit for any query parameter. The longest is a request ID, of which only a hash is kept.
const PARAMETER_BYTES: usize = 256;
/// The timeout for a request's headers, for its body, and for an idle connection.
const CLIENT_TIME: Duration = Duration::from_secs(60);
/// How much, and for how long, a node keeps reading after its last response. See [`linger`].
const LINGER_BYTES: u64 = 64 << 20;
const LINGER_TIME: Duration = Duration::from_secs(10);

const ROUTES: &str = "GET, PUT or DELETE /v1/keys/KEY, PUT or DELETE /v1/members/NODE, PUT /v1/leader/NODE, \
    POST /v1/snapshot, GET /v1/status, GET /v1/health or GET /metrics";

/// An error response.
struct Error {
    status: StatusCode,
    /// A stable name for programs to match on.
    code: &'static str,
    message: String,
}

fn invalid(why: impl Into<String>) -> Error {
    Error::new(StatusCode::BAD_REQUEST, "invalid", why.into())
}

fn too_large(what: &str, limit: usize) -> Error {
    Error::new(
        StatusCode::PAYLOAD_TOO_LARGE,
        "too-large",
        format!("the {what} is too long: expected at most {limit} bytes"),
    )
}

impl IntoResponse for Error {
    fn into_response(self) -> Response {
        let Error { status, code, message } = self;
        let challenge = [(WWW_AUTHENTICATE, r#"Bearer realm="raft-playground""#)];
        let body = json_response(&json!({ "ok": false, "code": code, "error": message }));
        (status, (status == StatusCode::UNAUTHORIZED).then_some(challenge), body).into_response()
    }
}

impl From<Failure> for Error {
    fn from(failure: Failure) -> Error {
        Error::of(failure, None)
    }
}

impl Error {
    fn new(status: StatusCode, code: &'static str, message: String) -> Error {
        Error { status, code, message }
    }

    /// The response for a failure. `obstacle` is why the node cannot serve, if it knows; it explains a timeout.
    fn of(failure: Failure, obstacle: Option<String>) -> Error {
        let no_majority = || format!("this node has reached no majority in {} s", REQUEST_TIME.as_secs());
        let timed_out = |consequence| format!("{}, {consequence}", obstacle.unwrap_or_else(no_majority));
        match failure {
            Failure::Store(error @ KvError::KeyExists(_)) => {
                Error::new(StatusCode::CONFLICT, "key-exists", error.to_string())
            }
            Failure::Store(error) => Error::new(StatusCode::NOT_FOUND, "key-not-found", error.to_string()),
            Failure::IdReused => {
                let why = "this request ID belongs to another write, so nothing was changed: give each write its own";
                Error::new(StatusCode::UNPROCESSABLE_ENTITY, "id-reused", why.into())
            }
            Failure::Unavailable => {
                let why = timed_out("and this request has changed nothing: try another node, or see /v1/status");
                Error::new(StatusCode::SERVICE_UNAVAILABLE, "unavailable", why)
            }
            Failure::Unknown => {
                let why =
                    timed_out("and the write may or may not be applied: only a write with ?id=… is safe to send again");
                Error::new(StatusCode::GATEWAY_TIMEOUT, "unknown", why)
            }
            Failure::Refused(why) => Error::new(StatusCode::CONFLICT, "refused", why),
            Failure::Unfinished(why) => Error::new(StatusCode::GATEWAY_TIMEOUT, "unfinished", why),
        }
    }
}

/// Serves the requests on one connection, until it closes or a peer upgrades it.
pub(super) async fn connection(stream: TcpStream, node: Arc<Node>) -> io::Result<()> {
    stream.set_nodelay(true)?;
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new()).header_read_timeout(CLIENT_TIME).max_buf_size(HEADER_BYTES);
    let service = hyper::service::service_fn(move |request| {
        let node = node.clone();
        async move { Ok::<_, Infallible>(respond(&node, request).await.into_response()) }
    });
    let mut connection = http.serve_connection(TokioIo::new(stream), service).with_upgrades();
    drop((&mut connection).await);
    // After an upgrade there is nothing left to close: the socket has moved to the task that reads the peer's frames.
    let Some(parts) = connection.into_parts() else { return Ok(()) };
    linger(parts.io.into_inner()).await
}

/// Closes a connection gracefully. Closing a socket with unread bytes resets it, and a client that is still sending
/// would lose its response (RFC 9112, §9.6), so this first reads and discards what arrives.
async fn linger(mut stream: TcpStream) -> io::Result<()> {
    stream.shutdown().await?;
    let mut unread = stream.take(LINGER_BYTES);
    timeout(LINGER_TIME, tokio::io::copy(&mut unread, &mut tokio::io::sink())).await??;
    Ok(())
}

fn json_response(json: &impl std::fmt::Display) -> Response {
    ([(CONTENT_TYPE, "application/json")], format!("{json}\n")).into_response()
}

/// Admits a request, and routes it.
async fn respond(node: &Arc<Node>, request: Request<Incoming>) -> Result<Response, Error> {
    if let Err((status, why)) = node.peers.secret.check(request.headers()) {
        return Err(Error::new(status, "not-admitted", why.into()));
    }
    // HEAD can be served like GET, because hyper leaves out the body.
    let method = if request.method() == Method::HEAD { Method::GET } else { request.method().clone() };
    let uri = request.uri().clone();
    let path = uri.path();
    let query = uri.query().unwrap_or_default();
    // Split after the third slash: `/v1/keys/a/b` is the route `/v1/keys/` with the name `a/b`.
    let route_end = path.match_indices('/').nth(2).map_or(path.len(), |(slash, _)| slash + 1);
    let (route, name) = path.split_at(route_end);
    match (method, route) {
        (Method::GET, "/v1/keys/") => get_key(node, name, query).await,
        (Method::PUT, "/v1/keys/") => put_key(node, name, query, request.into_body()).await,
        (Method::DELETE, "/v1/keys/") => delete_key(node, name, query).await,
        (Method::PUT, "/v1/members/") => pursue(node, membership_goal(node, name, query)?).await,
        (Method::DELETE, "/v1/members/") => pursue(node, Goal::Removed(node_without_parameters(name, query)?)).await,
        (Method::PUT, "/v1/leader/") => pursue(node, Goal::Leader(node_without_parameters(name, query)?)).await,
        (Method::POST, "/v1/snapshot") => ask(node, |replica, reply, _| replica.take_snapshot(reply)).await,
        (Method::GET, "/v1/status") => Ok(status(node)),
        (Method::GET, "/v1/health") => health(node).await,
        (Method::GET, "/metrics") => {
            let metrics = node.replica().metrics(Instant::now());
            Ok(([(CONTENT_TYPE, "text/plain; version=0.0.4")], metrics).into_response())
        }
        (Method::GET, "/v1/watch") => watch(node, query),
        (Method::GET, "/v1/peer") => accept_peer(node, request),
        (method, _) => {
            Err(invalid(format!("there is no route {} {}: expected {ROUTES}", excerpt(method.as_str()), excerpt(path))))
        }
    }
}

async fn get_key(node: &Node, name: &str, query: &str) -> Result<Response, Error> {
    let key = key(name)?;
    // A read is safe to repeat, so a request ID is accepted and ignored.
    let [_id] = parameters(query, ["id"])?;
    ask_and_time(node, RequestKind::Read, |replica, reply, now| replica.get(key, reply, now)).await
}

async fn put_key(node: &Node, name: &str, query: &str, body: Incoming) -> Result<Response, Error> {
    let key = key(name)?;
    let [id, overwrite] = parameters(query, ["id", "overwrite"])?;
    let if_exists = IfExists::from_overwrites(flag(overwrite)?);
    let command = Command::Put { key, value: value(body).await? };
    ask_and_time(node, RequestKind::Write, |replica, reply, now| {
        replica.write(command, if_exists, id.as_deref(), reply, now);
    })
    .await
}

async fn delete_key(node: &Node, name: &str, query: &str) -> Result<Response, Error> {
    let command = Command::Delete { key: key(name)? };
    let [id] = parameters(query, ["id"])?;
    ask_and_time(node, RequestKind::Write, |replica, reply, now| {
        replica.write(command, IfExists::Fail, id.as_deref(), reply, now);
    })
    .await
}

/// The goal of `PUT /v1/members/NAME`. A node can only be added if its address is known.
fn membership_goal(node: &Node, name: &str, query: &str) -> Result<Goal, Error> {
    let id: NodeId = name.parse().map_err(invalid)?;
    let [learner] = parameters(query, ["learner"])?;
    if !node.peers.addresses().contains_key(&id) {
        return Err(Failure::Refused(format!("{id} has not called this node: start it with --join first")).into());
    }
    Ok(if flag(learner)? { Goal::Learner(id) } else { Goal::Voter(id) })
}

/// Parses the node that a route names, and rejects any query parameter.
fn node_without_parameters(name: &str, query: &str) -> Result<NodeId, Error> {
    let id = name.parse().map_err(invalid)?;
    let [] = parameters(query, [])?;
    Ok(id)
}

async fn pursue(node: &Node, goal: Goal) -> Result<Response, Error> {
    ask(node, |replica, reply, now| replica.pursue(goal, reply, now)).await
}

fn status(node: &Node) -> Response {
    let mut status = node.replica().status();
    status["problem"] = node.replica().why_unfit(Instant::now()).into();
    status["pid"] = std::process::id().into();
    status["peers"] = node.peers.json();
    json_response(&status)
}

/// Succeeds if a majority confirms a read.
async fn health(node: &Node) -> Result<Response, Error> {
    // Health checks have short timeouts, so fail at once instead of waiting for an election as a read would.
    let problem = node.replica().why_unfit(Instant::now());
    if let Some(why) = problem {
        return Err(Error::new(StatusCode::SERVICE_UNAVAILABLE, "unavailable", why));
    }
    ask(node, Replica::probe).await
}

/// The report for the page that `cluster` serves.
fn watch(node: &Node, query: &str) -> Result<Response, Error> {
    let after = match parameters(query, ["after"])? {
        [Some(after)] => after.parse().map_err(|_| invalid("`after` is not a number"))?,
        [None] => 0,
    };
    let mut report = node.replica().watch(after, Instant::now());
    report["pid"] = std::process::id().into();
    report["addresses"] = json!(node.peers.addresses());
    Ok(json_response(&report))
}

/// Upgrades a peer's connection, and starts the task that delivers its frames to the replica.
fn accept_peer(node: &Arc<Node>, mut request: Request<Incoming>) -> Result<Response, Error> {
    let from = node.peers.greet(request.headers()).map_err(Failure::Refused)?;
    // The upgrade completes only after the response below is sent, so it has to be awaited in the new task.
    let upgrade = hyper::upgrade::on(&mut request);
    let receiver = node.clone();
    node.peers.replace_incoming(from, async move {
        let stream = TokioIo::new(upgrade.await.map_err(io::Error::other)?);
        receive_frames(stream, |packet| receiver.input(|replica, now| replica.deliver(from, packet, now))).await
    });
    Ok((StatusCode::SWITCHING_PROTOCOLS, [(CONNECTION, "upgrade"), (UPGRADE, PROTOCOL)]).into_response())
}

/// Like [`ask`], but also records the latency in the histogram for `kind`.
async fn ask_and_time(
    node: &Node,
    kind: RequestKind,
    submit: impl FnOnce(&mut Replica, Reply, Instant),
) -> Result<Response, Error> {
    let began = Instant::now();
    let response = ask(node, submit).await;
    node.replica().count_request(kind, began.elapsed());
    response
}

/// Lets `submit` give the replica a request along with a reply channel, waits for the result, and turns it into a
/// response.
async fn ask(node: &Node, submit: impl FnOnce(&mut Replica, Reply, Instant)) -> Result<Response, Error> {
    let (reply, result) = oneshot::channel();
    node.input(|replica, now| submit(replica, reply, now));
    // If the channel is dropped without a result, nobody can say whether the request took effect.
    match result.await.unwrap_or(Err(Failure::Unknown)) {
        Ok(Some(value)) => Ok(json_response(&json!({ "ok": true, "value": value }))),
        Ok(None) => Ok(json_response(&r#"{"ok":true}"#)),
        Err(failure) => Err(Error::of(failure, node.replica().obstacle(Instant::now()))),
    }
}

/// Percent-decodes part of a URL, which must not be empty or longer than `limit` bytes. `what` names it in errors.
fn decoded<'a>(what: &str, text: &'a str, limit: usize) -> Result<Cow<'a, str>, Error> {
    match percent_encoding::percent_decode_str(text).decode_utf8() {
        Ok(text) if text.len() > limit => Err(too_large(what, limit)),
        Ok(text) if !text.is_empty() => Ok(text),
        _ => Err(invalid(format!("the {what} is empty or not UTF-8: expected text, percent-encoded as in any URL"))),
    }
}

fn key(name: &str) -> Result<Text, Error> {
    decoded("key", name, KEY_BYTES).map(Text::from)
}

/// Returns the values of the parameters `names`, in that order. Any other parameter is an error, because ignoring a
/// misspelled `id` could turn a retry into a second write.
fn parameters<'a, const N: usize>(query: &'a str, names: [&str; N]) -> Result<[Option<Cow<'a, str>>; N], Error> {
    let mut values = [const { None }; N];
    for pair in query.split('&').filter(|pair| !pair.is_empty()) {
        let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
        match names.iter().position(|known| *known == name) {
            Some(index) if values[index].is_none() => values[index] = Some(decoded(name, value, PARAMETER_BYTES)?),
            _ => {
                let known = if N == 0 { "none".to_string() } else { names.join(", ") };
                let name = excerpt(name);
                return Err(invalid(format!("the parameter `{name}` is unknown or repeated: expected {known}")));
            }
        }
    }
    Ok(values)
}

/// Parses a boolean parameter, which is false if it is missing.
fn flag(value: Option<Cow<'_, str>>) -> Result<bool, Error> {
    let Some(value) = value else { return Ok(false) };
    value.parse().map_err(|_| invalid(format!("`{}`: expected true or false", excerpt(&value))))
}

/// Reads a body of at most [`BODY_BYTES`].
async fn read_body(mut body: Incoming) -> Result<Vec<u8>, Error> {
    let mut bytes = Vec::new();
    loop {
        // The hint is what remains of `Content-Length`, so a body that is announced as too large is rejected before the
        // client has to send it.
        let minimum_size = body.size_hint().lower().saturating_add(bytes.len() as u64);
        if minimum_size > BODY_BYTES as u64 {
            return Err(too_large("value", VALUE_BYTES));
        }
        let Some(frame) = poll_fn(|context| Pin::new(&mut body).poll_frame(context)).await else { return Ok(bytes) };
        let frame = frame.map_err(|_| incomplete())?;
        if let Ok(data) = frame.into_data() {
            bytes.extend_from_slice(&data);
        }
    }
}

fn incomplete() -> Error {
    invalid(format!("the body is incomplete: expected all of it within {} s", CLIENT_TIME.as_secs()))
}

/// Reads the value of a put from a body such as `{"value":"text"}`.
async fn value(body: Incoming) -> Result<Text, Error> {
    #[derive(Deserialize)]
    #[serde(deny_unknown_fields, expecting = "an object")]
    struct Put<'a> {
        #[serde(borrow)]
        value: Cow<'a, str>,
    }
    let bytes = timeout(CLIENT_TIME, read_body(body)).await.map_err(|_| incomplete())??;
    let not_json = |why: &str| invalid(format!(r#"the body is not JSON such as {{"value":"text"}}: {why:.200}"#));
    let without_byte_order_mark = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&bytes);
    match serde_json::from_slice(without_byte_order_mark) {
        // serde would take the fields of an object from an array, too.
        Ok(_) if bytes.trim_ascii_end().ends_with(b"]") => Err(not_json("it is an array")),
        Ok(Put { value }) if value.len() <= VALUE_BYTES => Ok(value.into()),
        Ok(_) => Err(too_large("value", VALUE_BYTES)),
        Err(error) => Err(not_json(&error.to_string())),
    }
}
