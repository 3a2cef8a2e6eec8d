//! Answers the requests of a browser on this computer. All files are in memory, so no path can lead outside the site.

use std::io;
use std::net::TcpListener;
use std::sync::Arc;

use axum::Router;
use axum::extract::{Request, State};
use axum::http::{StatusCode, Uri};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use serde_json::json;
use tower_http::CompressionLevel;
use tower_http::compression::CompressionLayer;

use super::watch::Watched;
use super::{Part, TEST_PAGE};
use crate::host::site::responses::{
    content, file_name, host_name, is_loopback_name, not_found, redirect, shipped_content,
};

const LIVE_RELOAD: &str = include_str!("../../../www/site/pages/live-reload.js");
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
    if !site.watched.is_empty() {
        add_live_reload(&mut site.page);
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

/// Adds the script that reloads a page when a watched file changes.
fn add_live_reload(page: &mut Part) {
    for name in ["index.html", TEST_PAGE] {
        if let Some(html) = page.files.get_mut(name) {
            *html = [html, LIVE_RELOAD_TAG.as_bytes()].concat().into();
            page.files.insert("live-reload.js".to_string(), LIVE_RELOAD.into());
        }
    }
}

/// Another site can point its own name to 127.0.0.1, and would then read the user's files (DNS rebinding). Any port is
/// fine, since it may be forwarded.
async fn check_host(request: Request, next: Next) -> Response {
    if is_loopback_name(&host_name(request.headers())) {
        next.run(request).await
    } else {
        (StatusCode::FORBIDDEN, "This server only accepts requests for 127.0.0.1 or localhost.\n").into_response()
    }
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
    let is_bare_root = uri.path() == "/" && uri.query().is_none();
    if is_bare_root && let Some(query) = site.query() {
        let page = site.watched.iter().find_map(|watched| watched.latest().part.page).unwrap_or_default();
        return redirect(&format!("/{page}?{query}"), None);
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
