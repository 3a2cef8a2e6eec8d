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
/// Of any parameter. The longest is a request ID, of which only a hash is kept.
const ID_BYTES: usize = 256;
/// For the headers of a request, for its body, and between two requests.
const CLIENT_TIME: Duration = Duration::from_secs(60);
/// For what a client still sends after its last answer.
const LINGER_BYTES: u64 = 64 << 20;
const LINGER_TIME: Duration = Duration::from_secs(10);

const ROUTES: &str = "GET, PUT or DELETE /v1/keys/KEY, PUT or DELETE /v1/members/NODE, PUT /v1/leader/NODE, \
    POST /v1/snapshot, GET /v1/status, GET /v1/health or GET /metrics";

/// A status, a code for programs, and a sentence.
struct Error(StatusCode, &'static str, String);

fn invalid(why: impl Into<String>) -> Error {
    Error(StatusCode::BAD_REQUEST, "invalid", why.into())
}

fn too_large(what: &str, limit: usize) -> Error {
    Error(StatusCode::PAYLOAD_TOO_LARGE, "too-large", format!("the {what} is too long: expected at most {limit} bytes"))
}

impl IntoResponse for Error {
    fn into_response(self) -> Response {
        let Error(status, code, why) = self;
        let challenge = [(WWW_AUTHENTICATE, r#"Bearer realm="raft-playground""#)];
        let body = json_response(&json!({ "ok": false, "code": code, "error": why }));
        (status, (status == StatusCode::UNAUTHORIZED).then_some(challenge), body).into_response()
    }
}

impl From<Failure> for Error {
    fn from(failure: Failure) -> Error {
        Error::of(failure, None)
    }
}

impl Error {
    /// `obstacle` is why the node cannot serve, if it knows.
    fn of(failure: Failure, obstacle: Option<String>) -> Error {
        let cause = || format!("this node has reached no majority in {} s", REQUEST_TIME.as_secs());
        let late = |what| format!("{}, {what}", obstacle.unwrap_or_else(cause));
        match failure {
            Failure::Store(error @ KvError::KeyExists(_)) => {
                Error(StatusCode::CONFLICT, "key-exists", error.to_string())
            }
            Failure::Store(error) => Error(StatusCode::NOT_FOUND, "key-not-found", error.to_string()),
            Failure::IdReused => {
                let why = "this request ID belongs to another write, so nothing was changed: give each write its own";
                Error(StatusCode::UNPROCESSABLE_ENTITY, "id-reused", why.into())
            }
            Failure::Unavailable => {
                let why = late("and this request has changed nothing: try another node, or see /v1/status");
                Error(StatusCode::SERVICE_UNAVAILABLE, "unavailable", why)
            }
            Failure::Unknown => {
                let why =
                    late("and the write may or may not be applied: only a write with ?id=… is safe to send again");
                Error(StatusCode::GATEWAY_TIMEOUT, "unknown", why)
            }
            Failure::Refused(why) => Error(StatusCode::CONFLICT, "refused", why),
            Failure::Unfinished(why) => Error(StatusCode::GATEWAY_TIMEOUT, "unfinished", why),
        }
    }
}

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
    // The connection of a peer has gone to another task.
    let Some(parts) = connection.into_parts() else { return Ok(()) };
    linger(parts.io.into_inner()).await
}

/// To close a socket with unread bytes resets it, and a client that is still sending loses its answer (RFC 9112, §9.6).
async fn linger(mut stream: TcpStream) -> io::Result<()> {
    stream.shutdown().await?;
    timeout(LINGER_TIME, tokio::io::copy(&mut stream.take(LINGER_BYTES), &mut tokio::io::sink())).await?.map(drop)
}

fn json_response(json: &impl std::fmt::Display) -> Response {
    ([(CONTENT_TYPE, "application/json")], format!("{json}\n")).into_response()
}

async fn respond(node: &Arc<Node>, mut request: Request<Incoming>) -> Result<Response, Error> {
    node.peers.secret.check(request.headers()).map_err(|(status, why)| Error(status, "not-admitted", why.into()))?;
    // hyper leaves out the body of an answer to HEAD.
    let method = if request.method() == Method::HEAD { Method::GET } else { request.method().clone() };
    let uri = request.uri().clone();
    let path = uri.path();
    let query = uri.query().unwrap_or_default();
    let end = path.match_indices('/').nth(2).map_or(path.len(), |(at, _)| at + 1);
    let route = &path[..end];
    let name = &path[end..];
    match (method, route) {
        (Method::GET, "/v1/keys/") => {
            // A read is safe to repeat, so its ID does not matter.
            let key = key(name)?;
            let [_] = parameters(query, ["id"])?;
            serve(node, RequestKind::Read, |replica, reply, now| replica.get(key, reply, now)).await
        }
        (Method::PUT, "/v1/keys/") => {
            let key = key(name)?;
            let [id, overwrite] = parameters(query, ["id", "overwrite"])?;
            let if_exists = IfExists::from_overwrites(flag(overwrite)?);
            let value = value(request.into_body()).await?;
            let command = Command::Put { key, value };
            serve(node, RequestKind::Write, |replica, reply, now| {
                replica.write(command, if_exists, id.as_deref(), reply, now);
            })
            .await
        }
        (Method::DELETE, "/v1/keys/") => {
            let command = Command::Delete { key: key(name)? };
            let [id] = parameters(query, ["id"])?;
            serve(node, RequestKind::Write, |replica, reply, now| {
                replica.write(command, IfExists::Fail, id.as_deref(), reply, now);
            })
            .await
        }
        (Method::PUT, "/v1/members/") => {
            let (id, [learner]): (NodeId, _) = (name.parse().map_err(invalid)?, parameters(query, ["learner"])?);
            if !node.peers.addresses().contains_key(&id) {
                return Err(
                    Failure::Refused(format!("{id} has not called this node: start it with --join first")).into()
                );
            }
            let goal = if flag(learner)? { Goal::Learner(id) } else { Goal::Voter(id) };
            ask(node, |replica, reply, now| replica.pursue(goal, reply, now)).await
        }
        (Method::DELETE, "/v1/members/") | (Method::PUT, "/v1/leader/") => {
            let id = name.parse().map_err(invalid)?;
            let [] = parameters(query, [])?;
            let goal = if route == "/v1/leader/" { Goal::Leader(id) } else { Goal::Removed(id) };
            ask(node, |replica, reply, now| replica.pursue(goal, reply, now)).await
        }
        (Method::POST, "/v1/snapshot") => ask(node, |replica, reply, _| replica.take_snapshot(reply)).await,
        (Method::GET, "/v1/status") => {
            let mut status = node.replica().status();
            status["problem"] = node.replica().why_unfit(Instant::now()).into();
            (status["pid"], status["peers"]) = (std::process::id().into(), node.peers.json());
            Ok(json_response(&status))
        }
        (Method::GET, "/v1/health") => {
            // A probe has little patience, so it does not wait for an election.
            let unfit = node.replica().why_unfit(Instant::now());
            unfit.map_or(Ok(()), |why| Err(Error(StatusCode::SERVICE_UNAVAILABLE, "unavailable", why)))?;
            ask(node, Replica::probe).await
        }
        (Method::GET, "/metrics") => {
            Ok(([(CONTENT_TYPE, "text/plain; version=0.0.4")], node.replica().metrics(Instant::now())).into_response())
        }
        (Method::GET, "/v1/watch") => {
            let [after] = parameters(query, ["after"])?;
            let after = after.map_or(Ok(0), |after| after.parse()).map_err(|_| invalid("`after` is not a number"))?;
            let mut report = node.replica().watch(after, Instant::now());
            (report["pid"], report["addresses"]) = (std::process::id().into(), json!(node.peers.addresses()));
            Ok(json_response(&report))
        }
        (Method::GET, "/v1/peer") => {
            let from = node.peers.greet(request.headers()).map_err(Failure::Refused)?;
            let upgrade = hyper::upgrade::on(&mut request);
            let receiver = node.clone();
            node.peers.replace_incoming(from, async move {
                let stream = TokioIo::new(upgrade.await.map_err(io::Error::other)?);
                receive_frames(stream, |frame| receiver.input(|replica, now| replica.deliver(from, frame, now))).await
            });
            Ok((StatusCode::SWITCHING_PROTOCOLS, [(CONNECTION, "upgrade"), (UPGRADE, PROTOCOL)]).into_response())
        }
        (method, _) => {
            Err(invalid(format!("there is no route {} {}: expected {ROUTES}", excerpt(method.as_str()), excerpt(path))))
        }
    }
}

/// A client's read or write.
async fn serve(
    node: &Node,
    kind: RequestKind,
    give: impl FnOnce(&mut Replica, Reply, Instant),
) -> Result<Response, Error> {
    let began = Instant::now();
    let response = ask(node, give).await;
    node.replica().count_request(kind, began.elapsed());
    response
}

async fn ask(node: &Node, give: impl FnOnce(&mut Replica, Reply, Instant)) -> Result<Response, Error> {
    let (reply, answer) = oneshot::channel();
    node.input(|replica, now| give(replica, reply, now));
    let explain = |failure| Error::of(failure, node.replica().obstacle(Instant::now()));
    Ok(match answer.await.unwrap_or(Err(Failure::Unknown)).map_err(explain)? {
        Some(value) => json_response(&json!({ "ok": true, "value": value })),
        None => json_response(&r#"{"ok":true}"#),
    })
}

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

/// The values of these parameters. To ignore another one could turn a misspelt request ID into a second write.
fn parameters<'a, const N: usize>(query: &'a str, names: [&str; N]) -> Result<[Option<Cow<'a, str>>; N], Error> {
    let mut values = [const { None }; N];
    for pair in query.split('&').filter(|pair| !pair.is_empty()) {
        let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
        let Some(place) = names.iter().position(|known| *known == name).filter(|place| values[*place].is_none()) else {
            let known = if N == 0 { "none".to_string() } else { names.join(", ") };
            return Err(invalid(format!("the parameter `{}` is unknown or repeated: expected {known}", excerpt(name))));
        };
        values[place] = Some(decoded(name, value, ID_BYTES)?);
    }
    Ok(values)
}

fn flag(value: Option<Cow<'_, str>>) -> Result<bool, Error> {
    value.map_or(Ok(false), |value| {
        value.parse().map_err(|_| invalid(format!("`{}`: expected true or false", excerpt(&value))))
    })
}

async fn read_body(mut body: Incoming) -> Result<Vec<u8>, Error> {
    let mut bytes = Vec::new();
    // A length that is announced is refused before the client has to send anything.
    while body.size_hint().lower().saturating_add(bytes.len() as u64) <= BODY_BYTES as u64 {
        let Some(frame) = poll_fn(|context| Pin::new(&mut body).poll_frame(context)).await else { return Ok(bytes) };
        bytes.extend_from_slice(&frame.map_err(|_| incomplete())?.into_data().unwrap_or_default());
    }
    Err(too_large("value", VALUE_BYTES))
}

fn incomplete() -> Error {
    invalid(format!("the body is incomplete: expected all of it within {} s", CLIENT_TIME.as_secs()))
}

async fn value(body: Incoming) -> Result<Text, Error> {
    #[derive(Deserialize)]
    #[serde(deny_unknown_fields, expecting = "an object")]
    struct Put<'a> {
        #[serde(borrow)]
        value: Cow<'a, str>,
    }
    let bytes = timeout(CLIENT_TIME, read_body(body)).await.map_err(|_| incomplete())??;
    let not_json = |why: &str| invalid(format!(r#"the body is not JSON such as {{"value":"text"}}: {why:.200}"#));
    match serde_json::from_slice(bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&bytes)) {
        // serde would take the fields of an object from an array, too.
        Ok(_) if bytes.trim_ascii_end().ends_with(b"]") => Err(not_json("it is an array")),
        Ok(Put { value }) if value.len() <= VALUE_BYTES => Ok(value.into()),
        Ok(_) => Err(too_large("value", VALUE_BYTES)),
        Err(error) => Err(not_json(&error.to_string())),
    }
}
