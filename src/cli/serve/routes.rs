//! Answers the requests of a browser on this computer. All files are in memory, so no path can lead outside the site.

use std::io;
use std::net::TcpListener;
use std::sync::Arc;

use axum::Router;
use axum::body::Bytes;
use axum::extract::{Request, State};
use axum::http::header::{
    ACCESS_CONTROL_ALLOW_ORIGIN, CACHE_CONTROL, CONTENT_TYPE, HOST, LOCATION, X_CONTENT_TYPE_OPTIONS,
};
use axum::http::uri::Authority;
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use serde_json::json;
use tower_http::CompressionLevel;
use tower_http::compression::CompressionLayer;

use super::Part;
use super::watch::Watched;

const LIVE_RELOAD: &str = include_str!("../../../www/site/live-reload.js");
const LIVE_RELOAD_TAG: &str = "<script type=\"module\" src=\"./live-reload.js\"></script>\n";

pub(super) struct Site {
    pub page: Part,
    /// They take precedence over the page.
    pub watched: Vec<Watched>,
}

impl Site {
    /// The query with which `/` opens.
    fn query(&self) -> Option<String> {
        self.watched.iter().find_map(|watched| watched.latest().part.query.clone()).or_else(|| self.page.query.clone())
    }
}

/// Answers requests until the program ends.
pub(super) fn serve(listener: TcpListener, mut site: Site) -> io::Result<()> {
    if let Some(index) = site.page.files.get_mut("index.html").filter(|_| !site.watched.is_empty()) {
        *index = [index, LIVE_RELOAD_TAG.as_bytes()].concat().into();
        site.page.files.insert("live-reload.js".to_string(), LIVE_RELOAD.into());
    }
    let routes = Router::new()
        .route("/build.json", get(status))
        .fallback(get(file))
        .with_state(Arc::new(site))
        .layer(CompressionLayer::new().quality(CompressionLevel::Fastest))
        .layer(middleware::from_fn(check_host));
    listener.set_nonblocking(true)?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(async { axum::serve(tokio::net::TcpListener::from_std(listener)?, routes).await })
}

/// Another site can point its own name to 127.0.0.1, and would then read the user's files (DNS rebinding). Any port is
/// fine, since it may be forwarded.
async fn check_host(request: Request, next: Next) -> Response {
    if is_loopback_name(&host_name(request.headers())) {
        next.run(request).await
    } else {
        (StatusCode::FORBIDDEN, "This server answers only to the names 127.0.0.1 and localhost.\n").into_response()
    }
}

/// The header `Host`, in lower case and without its port.
pub(in crate::cli) fn host_name(headers: &HeaderMap) -> String {
    let host = headers.get(HOST).and_then(|host| Authority::try_from(host.as_bytes()).ok());
    host.map(|host| host.host().to_ascii_lowercase()).unwrap_or_default()
}

pub(in crate::cli) fn is_loopback_name(name: &str) -> bool {
    ["127.0.0.1", "[::1]", "localhost"].contains(&name) || name.ends_with(".localhost")
}

/// For live-reload.js.
async fn status(State(site): State<Arc<Site>>) -> Response {
    let version = site.watched.iter().map(|watched| watched.latest().version).max().unwrap_or_default();
    let mut errors = site.watched.iter().map(|watched| (watched.title, watched.latest().errors.clone()));
    let (title, errors) = errors.find(|(_, errors)| !errors.is_empty()).unwrap_or_default();
    let status = json!({ "version": version.to_string(), "query": site.query(), "title": title, "errors": errors });
    content("build.json", status.to_string().into())
}

async fn file(State(site): State<Arc<Site>>, uri: Uri) -> Response {
    if let ("/", None, Some(query)) = (uri.path(), uri.query(), site.query()) {
        return redirect(&format!("/?{query}"), None);
    }
    let name = file_name(uri.path());
    if let Some(own) = site.watched.iter().find_map(|watched| watched.latest().part.files.get(&name).cloned()) {
        content(&name, own)
    } else if let Some(shipped) = site.page.files.get(&name) {
        shipped_content(&name, shipped.clone())
    } else if site.page.files.contains_key(&format!("{name}/index.html")) {
        redirect(&format!("/{name}/"), uri.query())
    } else {
        not_found()
    }
}

/// The key in [`super::Files`] for the path of a request.
pub(in crate::cli) fn file_name(path: &str) -> String {
    format!("{}{}", path.trim_start_matches('/'), if path.ends_with('/') { "index.html" } else { "" })
}

pub(in crate::cli) fn redirect(path: &str, query: Option<&str>) -> Response {
    let to = query.map_or(path.to_string(), |query| format!("{path}?{query}"));
    (StatusCode::FOUND, [(LOCATION, to)]).into_response()
}

pub(in crate::cli) fn not_found() -> Response {
    (StatusCode::NOT_FOUND, "There is no such page.\n").into_response()
}

/// A document on another server may show figures from here. The user's own files stay private.
pub(in crate::cli) fn shipped_content(name: &str, bytes: Bytes) -> Response {
    ([(ACCESS_CONTROL_ALLOW_ORIGIN, "*")], content(name, bytes)).into_response()
}

fn content(name: &str, content: Bytes) -> Response {
    let kind = match name.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript",
        Some("css") => "text/css",
        Some("svg") => "image/svg+xml",
        Some("json" | "map") => "application/json",
        Some("wasm") => "application/wasm",
        _ => "text/plain; charset=utf-8",
    };
    ([(CONTENT_TYPE, kind), (CACHE_CONTROL, "no-store"), (X_CONTENT_TYPE_OPTIONS, "nosniff")], content).into_response()
}
