//! Accepts connections, and answers their requests: the WebSocket, a file of the site, or the code of a room, which
//! leads to the page for phones. All redirects are relative, because a proxy may add a path.

use std::convert::Infallible;
use std::io::{self, ErrorKind};
use std::net::SocketAddr;
use std::sync::Arc;

use axum::extract::{FromRequestParts, WebSocketUpgrade};
use axum::http::request::Parts;
use axum::http::{Method, Request, StatusCode};
use axum::response::{IntoResponse, Response};
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::net::{TcpListener, TcpStream};

use super::address::Ends;
use super::{RoomServer, limits, socket};
use crate::host::net;
use crate::host::site::responses::{file_name, not_found, redirect};

/// It never takes another port, because phones must find the same address after a restart.
pub(super) fn listen(address: SocketAddr) -> Result<TcpListener, String> {
    let ip = address.ip();
    let port = address.port();
    net::listen(address, Some(limits::SEND_BUFFER_BYTES)).map_err(|error| match error.kind() {
        ErrorKind::AddrInUse => {
            format!("port {port} is already in use: stop the program that is using it, or choose another --port")
        }
        ErrorKind::AddrNotAvailable => {
            format!("{ip} is not an address of this computer: use --listen without an address to listen on all of them")
        }
        _ => format!("cannot listen on port {port} of {ip} ({error}): choose another --port"),
    })
}

pub(super) async fn accept(listener: TcpListener, server: Arc<RoomServer>, limit: usize) -> Infallible {
    net::accept(listener, limit, |stream| tokio::time::timeout(server.times.http, connection(stream, server.clone())))
        .await
}

async fn connection(stream: TcpStream, server: Arc<RoomServer>) -> io::Result<()> {
    stream.set_nodelay(true)?;
    let ends = Ends { own: stream.local_addr()?.ip().to_canonical(), peer: stream.peer_addr()?.ip().to_canonical() };
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new()).header_read_timeout(server.times.header).max_buf_size(limits::HEADER_BYTES);
    let service = hyper::service::service_fn(move |request: Request<Incoming>| {
        let server = server.clone();
        async move { Ok::<_, Infallible>(respond(server, request.into_parts().0, ends).await) }
    });
    http.serve_connection(TokioIo::new(stream), service).with_upgrades().await.map_err(io::Error::other)
}

/// The code in a path such as `/kq7m`. One character more or less counts as a mistyped code, for which the page asks
/// again.
fn typed_code(path: &str) -> Option<String> {
    let code = path.trim_matches('/').to_ascii_uppercase();
    ((3..=5).contains(&code.len()) && code.chars().all(|c| c.is_ascii_alphanumeric())).then_some(code)
}

async fn respond(server: Arc<RoomServer>, mut request: Parts, ends: Ends) -> Response {
    if !server.address.knows_host(&request.headers, ends) {
        return (StatusCode::FORBIDDEN, "Unknown host name. To use it, start the room server with --url.\n")
            .into_response();
    }
    if ![Method::GET, Method::HEAD].contains(&request.method) {
        return (StatusCode::METHOD_NOT_ALLOWED, [("allow", "GET, HEAD")]).into_response();
    }
    let uri = request.uri.clone();
    // A proxy may or may not remove its path.
    let base = server.address.public.as_ref().map_or("", |url| url.path.trim_end_matches('/'));
    let path =
        uri.path().strip_prefix(base).filter(|rest| rest.is_empty() || rest.starts_with('/')).unwrap_or(uri.path());
    let name = file_name(path);
    if name == "api/socket" {
        if !server.address.knows_origin(&request.headers) {
            let text = "Only the server's own pages may connect. Behind a reverse proxy, start it with --url.\n";
            return (StatusCode::FORBIDDEN, text).into_response();
        }
        let code = uri.query().and_then(|query| query.split('&').find_map(|pair| pair.strip_prefix("room=")));
        match WebSocketUpgrade::from_request_parts(&mut request, &()).await {
            Ok(upgrade) => socket::upgrade(server, upgrade, &request.headers, code, ends.location(&request.headers)),
            Err(rejection) => rejection.into_response(),
        }
    } else if name == "api/ping" {
        // A page whose WebSocket fails learns from this whether a room server is there.
        (StatusCode::NO_CONTENT, [("cache-control", "no-store")]).into_response()
    } else if let Some(file) = server.site.file(&name, &request.headers).await {
        file
    } else if path.is_empty() || server.site.has_folder(&name) {
        redirect(&format!("./{}/", uri.path().rsplit('/').next().unwrap_or_default()), uri.query())
    } else if let Some(code) = typed_code(path) {
        let more = uri.query().map(|query| format!("&{query}")).unwrap_or_default();
        redirect(if path.ends_with('/') { "../room/" } else { "./room/" }, Some(&format!("code={code}{more}")))
    } else {
        not_found()
    }
}
