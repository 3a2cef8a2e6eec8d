//! Serves the site, and passes the page's questions on to the nodes. So the page outlives any node, and never has the
//! secret. If there is one, the page needs the view key from the URL that `cluster` prints.

use std::io::ErrorKind;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::extract::State;
use axum::http::header::{CACHE_CONTROL, CONTENT_TYPE, WWW_AUTHENTICATE};
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use serde_json::{Value, json};
use tokio::net::TcpListener;
use tokio::task::JoinSet;

use crate::addons::server::node::access::{Addresses, Secret, Unreachable, is_address, names_loopback};
use crate::host::net::lock;
use crate::host::site::compressed::Site;
use crate::host::site::responses::{file_name, not_found, redirect};
use crate::types::NodeId;

const REPORTS: &str = "cluster/nodes.json";
/// A node that takes longer counts as silent. The page gets all reports at once, so a suspended node delays the others
/// by this much.
const ANSWER_TIME: Duration = Duration::from_millis(500);
/// Whatever listens at an address may answer without end.
const REPORT_BYTES: u64 = 8 << 20;

struct Relay {
    site: Site,
    /// The addresses from the command line, which no node can override.
    given: Addresses,
    /// Those addresses, and the others that nodes have reported.
    known: Mutex<Addresses>,
    secret: Secret,
}

pub(super) async fn serve(listener: TcpListener, site: Site, given: Addresses, secret: Secret) -> std::io::Result<()> {
    let relay = Arc::new(Relay { site, known: Mutex::new(given.clone()), given, secret });
    axum::serve(listener, axum::Router::new().fallback(axum::routing::get(respond)).with_state(relay)).await
}

async fn respond(State(relay): State<Arc<Relay>>, uri: Uri, headers: HeaderMap) -> Response {
    let name = file_name(uri.path());
    if !names_loopback(&headers) {
        (StatusCode::FORBIDDEN, "This server accepts only the host names 127.0.0.1 and localhost.\n").into_response()
    } else if name == REPORTS && !relay.secret.admits_viewer(&headers) {
        let why = "This cluster has a secret: open the whole URL that `cluster` has printed, or send the secret as \
                   `Authorization: Bearer SECRET`.\n";
        (StatusCode::UNAUTHORIZED, [(WWW_AUTHENTICATE, "Bearer")], why).into_response()
    } else if name == REPORTS {
        let reports = json!({ "nodes": reports(&relay, uri.query().unwrap_or_default()).await }).to_string();
        ([(CONTENT_TYPE, "application/json"), (CACHE_CONTROL, "no-store")], reports).into_response()
    } else if let Some(file) = relay.site.file(&name, &headers).await {
        file
    } else if relay.site.has_folder(&name) {
        redirect(&format!("/{name}/"), uri.query())
    } else {
        not_found()
    }
}

/// Asks all known nodes concurrently, and returns their reports in the order of their IDs. The `query` holds the
/// timestamp of the page's previous report from each node: `n1=17…&n2=17…`.
async fn reports(relay: &Arc<Relay>, query: &str) -> Vec<Value> {
    let mut requests = JoinSet::new();
    for (id, address) in lock(&relay.known).clone() {
        let prefix = format!("{id}=");
        let after = query.split('&').find_map(|pair| pair.strip_prefix(&prefix)?.parse().ok()).unwrap_or(0);
        let relay = relay.clone();
        requests.spawn(async move { (id, relay.report(id, &address, after).await) });
    }
    let mut reports: Vec<(NodeId, Value)> = requests.join_all().await;
    reports.sort_by_key(|(id, _)| *id);
    reports.into_iter().map(|(_, report)| report).collect()
}

impl Relay {
    /// What the page gets for one node: its report, or why there is none.
    async fn report(&self, id: NodeId, address: &str, after: u64) -> Value {
        let (state, detail) = match tokio::time::timeout(ANSWER_TIME, self.ask(id, address, after)).await {
            Ok(Ok(report)) => ("up", report),
            Ok(Err(Unreachable::Refused(why) | Unreachable::Rejected { why, .. })) => ("refused", why.into()),
            Ok(Err(Unreachable::Io(error))) if error.kind() == ErrorKind::ConnectionRefused => ("down", Value::Null),
            _ => ("silent", Value::Null),
        };
        json!({ "id": id, "address": address, "state": state, "detail": detail })
    }

    /// Fetches a node's steps after the timestamp `after`, checks that the expected node responded, and learns the
    /// addresses that it knows.
    async fn ask(&self, id: NodeId, address: &str, after: u64) -> Result<Value, Unreachable> {
        let path = format!("/v1/watch?after={after}");
        let report: Value = self.secret.get_json(address, &path, REPORT_BYTES).await?;

        let Ok(reported_addresses) = serde_json::from_value::<Addresses>(report["addresses"].clone()) else {
            return Err(Unreachable::Refused("it is not a node".to_string()));
        };
        if let Some(responder) = report["id"].as_str()
            && responder != id.to_string()
        {
            return Err(Unreachable::Refused(format!("{responder} is listening at its address")));
        }
        for (peer, peer_address) in reported_addresses {
            if !self.given.contains_key(&peer) && is_address(&peer_address) {
                lock(&self.known).insert(peer, peer_address);
            }
        }
        Ok(report)
    }
}
