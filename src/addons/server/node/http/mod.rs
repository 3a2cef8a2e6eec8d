//! The routes of a node. docs/real-cluster/api.md describes them.
//!
//! Each route checks its input, hands the replica a channel for the answer, and waits.
//!
//! | file | content |
//! | --- | --- |
//! | `input.rs`, `headers.rs` | reads keys, parameters and values; checks `Host` and conditions |
//! | `errors.rs` | the responses for failures |

mod errors;
mod headers;
mod input;

use std::convert::Infallible;
use std::io;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::http::header::{CONNECTION, CONTENT_TYPE, IF_MATCH, IF_NONE_MATCH, UPGRADE};
use axum::http::{HeaderMap, Method, Request, StatusCode};
use axum::response::{IntoResponse, Response};
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper_util::rt::{TokioIo, TokioTimer};
use serde_json::json;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::sync::oneshot;
use tokio::time::timeout;

use super::peers::PROTOCOL;
use super::running::Node;
use crate::addons::server::remedies::{ADD_NODE, advise};
use crate::addons::server::{Goal, IfExists, Replica, Reply, RequestError, RequestKind};
use crate::kv::Command;
use crate::types::{NodeId, excerpt};
use errors::{Error, invalid, json_response};
use headers::{check_host, has_condition};
use input::{CLIENT_TIME, flag, key, node_without_parameters, parameters, value};

/// The longest key is a part of the path, where it can take three bytes for one.
const HEADER_BYTES: usize = 32 << 10;
/// How much, and for how long, a node keeps reading after its last response. See [`linger`].
const LINGER_BYTES: u64 = 64 << 20;
const LINGER_TIME: Duration = Duration::from_secs(10);

const ROUTES: &str = "GET, PUT or DELETE /v1/keys/KEY, PUT or DELETE /v1/members/NODE, PUT /v1/leader/NODE, \
    POST /v1/snapshot, GET /v1/status, GET /v1/health or GET /metrics";

/// Serves the requests on one connection, until it closes or a peer upgrades it.
pub(super) async fn connection(stream: TcpStream, node: Arc<Node>) -> io::Result<()> {
    stream.set_nodelay(true)?;
    let remote = stream.peer_addr()?.ip();
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new()).header_read_timeout(CLIENT_TIME).max_buf_size(HEADER_BYTES);
    let service = hyper::service::service_fn(move |request| {
        let node = node.clone();
        async move { Ok::<_, Infallible>(respond(&node, request, remote).await.into_response()) }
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

/// Admits a request, and routes it.
async fn respond(node: &Node, request: Request<Incoming>, remote: IpAddr) -> Result<Response, Error> {
    check_host(&request)?;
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
    // Only the routes for keys support a condition, which they check themselves.
    if method != Method::GET && route != "/v1/keys/" {
        has_condition(request.headers(), None)?;
    }
    match (method, route) {
        (Method::GET, "/v1/keys/") => get_key(node, name, query).await,
        (Method::PUT, "/v1/keys/") => put_key(node, name, query, request).await,
        (Method::DELETE, "/v1/keys/") => delete_key(node, name, query, request.headers()).await,
        (Method::PUT, "/v1/members/") => pursue(node, membership_goal(node, name, query)?).await,
        (Method::DELETE, "/v1/members/") => {
            pursue(node, Goal::Removed(node_without_parameters(name, query)?)).await.map_err(Error::of_removal)
        }
        (Method::PUT, "/v1/leader/") => pursue(node, Goal::Leader(node_without_parameters(name, query)?)).await,
        (Method::POST, "/v1/snapshot") => ask(node, |replica, reply, _| replica.take_snapshot(reply)).await,
        (Method::GET, "/v1/status") => Ok(status(node)),
        (Method::GET, "/v1/health") => health(node).await,
        (Method::GET, "/metrics") => {
            let metrics = node.replica.lock().metrics(Instant::now());
            Ok(([(CONTENT_TYPE, "text/plain; version=0.0.4")], metrics).into_response())
        }
        (Method::GET, "/v1/watch") => watch(node, query),
        (Method::GET, "/v1/peer") => accept_peer(node, request, remote).await,
        (method, _) => {
            Err(invalid(format!("unknown route {} {}: expected {ROUTES}", excerpt(method.as_str()), excerpt(path))))
        }
    }
}

async fn get_key(node: &Node, name: &str, query: &str) -> Result<Response, Error> {
    let key = key(name)?;
    // A read is safe to repeat, so a request ID is accepted and ignored.
    let [_id] = parameters(query, ["id"])?;
    ask_and_time(node, RequestKind::Read, |replica, reply, now| replica.get(key, reply, now)).await
}

async fn put_key(node: &Node, name: &str, query: &str, request: Request<Incoming>) -> Result<Response, Error> {
    let key = key(name)?;
    let [id, overwrite] = parameters(query, ["id", "overwrite"])?;
    let must_be_new = has_condition(request.headers(), Some(IF_NONE_MATCH))?;
    let if_exists = IfExists::from_overwrites(flag(overwrite)? && !must_be_new);
    let command = Command::Put { key, value: value(request.into_body()).await? };
    let response = ask_and_time(node, RequestKind::Write, |replica, reply, now| {
        replica.write(command, if_exists, id.as_deref(), reply, now);
    })
    .await;
    if must_be_new { response.map_err(Error::of_conditional_write) } else { response }
}

async fn delete_key(node: &Node, name: &str, query: &str, headers: &HeaderMap) -> Result<Response, Error> {
    let command = Command::Delete { key: key(name)? };
    let [id] = parameters(query, ["id"])?;
    let must_exist = has_condition(headers, Some(IF_MATCH))?;
    let response = ask_and_time(node, RequestKind::Write, |replica, reply, now| {
        replica.write(command, IfExists::Fail, id.as_deref(), reply, now);
    })
    .await;
    if must_exist { response.map_err(Error::of_conditional_write) } else { response }
}

/// The goal of `PUT /v1/members/NAME`. A node can only be added if its address is known.
fn membership_goal(node: &Node, name: &str, query: &str) -> Result<Goal, Error> {
    let id: NodeId = name.parse().map_err(invalid)?;
    let [learner] = parameters(query, ["learner"])?;
    if !node.peers.addresses().contains_key(&id) {
        return Err(RequestError::Refused(advise(format!("{id} has not contacted this node"), ADD_NODE)).into());
    }
    Ok(if flag(learner)? { Goal::Learner(id) } else { Goal::Voter(id) })
}

async fn pursue(node: &Node, goal: Goal) -> Result<Response, Error> {
    ask(node, |replica, reply, now| replica.pursue(goal, reply, now)).await
}

fn status(node: &Node) -> Response {
    let mut status = node.replica.lock().status();
    status["problem"] = node.replica.lock().why_unhealthy(Instant::now()).into();
    status["pid"] = std::process::id().into();
    status["instance"] = node.peers.own.instance.as_str().into();
    status["peers"] = node.peers.json();
    json_response(&status)
}

/// Succeeds if a majority confirms a read.
async fn health(node: &Node) -> Result<Response, Error> {
    // Health checks have short timeouts, so fail at once instead of waiting for an election as a read would.
    let problem = node.replica.lock().why_unhealthy(Instant::now());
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
    let mut report = node.replica.lock().watch(after, Instant::now());
    report["pid"] = std::process::id().into();
    report["addresses"] = json!(node.peers.addresses());
    Ok(json_response(&report))
}

/// Upgrades a peer's connection, and starts the task that delivers its frames to the replica.
async fn accept_peer(node: &Node, mut request: Request<Incoming>, remote: IpAddr) -> Result<Response, Error> {
    let greeted = node.peers.greet(request.headers(), remote).await;
    let caller = greeted.map_err(|why| Error::refused_peer(why, json!(node.peers.refuser())))?;
    // The upgrade completes only after the response below is sent, so it has to be awaited in the new task.
    let upgrade = hyper::upgrade::on(&mut request);
    node.peers.receive(caller, async { upgrade.await.map(TokioIo::new).map_err(io::Error::other) });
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
    node.replica.lock().count_request(kind, began.elapsed());
    response
}

/// Lets `submit` give the replica a request along with a reply channel, waits for the result, and turns it into a
/// response.
async fn ask(node: &Node, submit: impl FnOnce(&mut Replica, Reply, Instant)) -> Result<Response, Error> {
    let (reply, result) = oneshot::channel();
    node.replica.input(|replica, now| submit(replica, reply, now));
    // If the channel is dropped without a result, nobody can say whether the request took effect.
    match result.await.unwrap_or(Err(RequestError::Unknown)) {
        Ok(Some(value)) => Ok(json_response(&json!({ "ok": true, "value": value }))),
        Ok(None) => Ok(json_response(&r#"{"ok":true}"#)),
        Err(failure) => Err(Error::of(failure, node.replica.lock().obstacle(Instant::now()))),
    }
}
