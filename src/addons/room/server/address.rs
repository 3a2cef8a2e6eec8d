//! Where the room server is: the address that it prints, and the names under which it answers.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};

use axum::http::header::{HOST, ORIGIN};
use axum::http::{HeaderMap, Uri};

use crate::host::site::responses::{host_name, is_loopback_name};

/// How the names of interfaces begin that lead to containers, virtual machines or a VPN, and not to the hall.
const VIRTUAL: [&str; 12] =
    ["docker", "br-", "veth", "virbr", "vmnet", "vbox", "lxc", "tun", "utun", "wg", "tailscale", "vEthernet"];

/// The value of `--url`.
#[derive(Clone)]
pub(super) struct PublicUrl {
    /// As a browser sends it.
    origin: String,
    host: String,
    /// With a slash at both ends.
    pub path: String,
}

impl PublicUrl {
    pub(super) fn parse(text: &str) -> Result<PublicUrl, &'static str> {
        let expected = "expected a URL such as https://example.org/raft/";
        let has_query_fragment_or_user = text.contains(['?', '#', '@']);
        if has_query_fragment_or_user {
            return Err(expected);
        }
        let uri: Uri = text.parse().map_err(|_| expected)?;
        let (scheme, usual_port) = match uri.scheme_str() {
            Some("http") => ("http", 80),
            Some("https") => ("https", 443),
            _ => return Err(expected),
        };
        let host = uri.host().filter(|host| !host.is_empty()).ok_or(expected)?.to_ascii_lowercase();
        let port = uri.port_u16().filter(|port| *port != usual_port).map(|port| format!(":{port}")).unwrap_or_default();
        let path = format!("{}/", uri.path().trim_end_matches('/'));
        Ok(PublicUrl { origin: format!("{scheme}://{host}{port}"), host, path })
    }
}

/// Where a client is, or may be.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Location {
    ThisComputer,
    Anywhere,
}

/// The two ends of a connection.
#[derive(Clone, Copy)]
pub(super) struct Ends {
    pub own: IpAddr,
    pub peer: IpAddr,
}

impl Ends {
    /// Where the client is, as far as one can tell behind a proxy.
    pub(super) fn location(self, headers: &HeaderMap) -> Location {
        let is_forwarded = ["forwarded", "x-forwarded-for", "x-real-ip"].iter().any(|name| headers.contains_key(*name));
        let is_local = (self.peer.is_loopback() || self.peer == self.own) && !is_forwarded;
        if is_local { Location::ThisComputer } else { Location::Anywhere }
    }
}

pub(super) struct Address {
    pub bound: SocketAddr,
    pub public: Option<PublicUrl>,
}

impl Address {
    fn url_at(&self, ip: IpAddr) -> String {
        format!("http://{}/", SocketAddr::new(ip, self.bound.port()))
    }

    /// For programs and browsers on this computer.
    pub(super) fn local_url(&self) -> String {
        self.url_at(match self.bound.ip() {
            IpAddr::V4(ip) if ip.is_unspecified() => Ipv4Addr::LOCALHOST.into(),
            IpAddr::V6(ip) if ip.is_unspecified() => std::net::Ipv6Addr::LOCALHOST.into(),
            ip => ip,
        })
    }

    /// For participants. It is looked up each time, because a laptop changes its network on the way to the hall.
    pub(super) fn url(&self) -> String {
        match &self.public {
            Some(url) => format!("{}{}", url.origin, url.path),
            None => self.network_urls().into_iter().next().unwrap_or_else(|| self.local_url()),
        }
    }

    /// With `--listen` on all interfaces: their addresses, the likeliest first.
    pub(super) fn network_urls(&self) -> Vec<String> {
        if !self.bound.ip().is_unspecified() {
            return Vec::new();
        }
        let mut interfaces = if_addrs::get_if_addrs().unwrap_or_default();
        interfaces.retain(|interface| interface.is_oper_up() && !interface.is_loopback() && !interface.is_link_local());
        interfaces.retain(|interface| interface.ip().is_ipv4() == self.bound.is_ipv4());
        interfaces.sort_by_key(|interface| VIRTUAL.iter().any(|start| interface.name.starts_with(start)));
        interfaces.iter().map(|interface| self.url_at(interface.ip())).collect()
    }

    /// Another site can point its own name to this computer (DNS rebinding), but it cannot be the address itself.
    pub(super) fn knows_host(&self, headers: &HeaderMap, ends: Ends) -> bool {
        let name = host_name(headers);
        is_loopback_name(&name)
            || name.trim_matches(['[', ']']).parse() == Ok(ends.own)
            || self.public.as_ref().is_some_and(|url| url.host == name)
    }

    /// Every site may open a WebSocket to any address, but the browser names the site. Programs name none.
    pub(super) fn knows_origin(&self, headers: &HeaderMap) -> bool {
        let Some(origin) = headers.get(ORIGIN).map(|origin| origin.to_str().unwrap_or_default()) else { return true };
        let host = headers.get(HOST).and_then(|host| host.to_str().ok()).unwrap_or_default();
        match &self.public {
            // Behind a proxy, `Host` may lack the port or be that of the room server.
            Some(url) if url.origin == origin => true,
            Some(url) if url.origin.starts_with("https:") && url.host == host_name(headers) => false,
            _ => origin.strip_prefix("http://").is_some_and(|origin| origin.eq_ignore_ascii_case(host)),
        }
    }
}
