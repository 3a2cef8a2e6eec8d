//! Decides which callers this node accepts as its peers, and receives their frames.
//!
//! A second caller with a peer's name is usually that peer after a restart, but it may be a copy or a node of a former
//! cluster. Comparing addresses can't tell: one node has several spellings, and a copy may have the same `--peers`. So
//! this node asks the address that it has for the name which process runs there. That one is the peer, because it is
//! the one that gets this node's frames.

use std::io;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use axum::http::HeaderMap;
use tokio::io::{AsyncRead, AsyncWrite};

use super::Peers;
use super::frames::receive_frames;
use super::greeting::{BadGreeting, Hello, PROTOCOL, Refuser};
use super::links::Source;
use crate::addons::server::identity::{Identity, different_ids};
use crate::addons::server::node::log;
use crate::addons::server::remedies::{RECOVER_CLUSTER, advise};
use crate::host::net::lock;
use crate::types::{NodeId, excerpt};

/// After this many different warnings about callers, they may be printed again.
const REMEMBERED_WARNINGS: usize = 256;

/// Who runs at the address that this node has for a caller's name.
enum Occupant {
    TheCaller,
    Namesake,
    /// No process with that name, or none that this node has any reason to keep.
    Nobody,
}

impl Peers {
    /// Checks the greeting of a process that is connecting from `remote`, and learns the addresses that it knows.
    /// Returns the caller's name, or the reason why it is refused.
    pub(in crate::addons::server::node) async fn greet(
        self: &Arc<Self>,
        headers: &HeaderMap,
        remote: IpAddr,
    ) -> Result<NodeId, String> {
        let hello = Hello::from_headers(headers).map_err(|problem| match problem {
            BadGreeting::OldRelease(caller) => self.refuse_old_release(&caller, remote),
            BadGreeting::Unknown => {
                format!(
                    "this route is for nodes that use the wire format {PROTOCOL}: run the same release on all nodes"
                )
            }
        })?;
        self.check_identity(&hello)?;
        let is_foreign = self.is_foreign(hello.cluster_id.as_deref());
        if is_foreign {
            self.check_same_cluster(&hello, remote)?;
        }
        let id = hello.from.node;
        self.add(id, hello.address(), Source::Learned);

        match self.find_occupant(&hello).await {
            Occupant::TheCaller => {}
            Occupant::Namesake => return Err(self.refuse_duplicate_name(&hello, remote)),
            // A peer knows its own address better than whoever named it earlier, but `--peers` takes precedence.
            Occupant::Nobody => self.with_link(id, |link| {
                if link.would_move_to(hello.address()) {
                    link.address = hello.address().into();
                    link.signals.has_moved.notify_waiters();
                }
            }),
        }
        if !is_foreign {
            for (id, address) in &hello.addresses {
                self.add(*id, address, Source::Learned);
            }
            let (commit, members) = hello.committed;
            self.replica.input(|replica, _| replica.on_members_report(id, commit, members));
        }
        self.with_link(id, |link| link.signals.has_called.notify_waiters());
        Ok(id)
    }

    /// What a refused caller learns about this node.
    pub(in crate::addons::server::node) fn refuser(&self) -> Refuser {
        Refuser { identity: self.own.identity.clone() }
    }

    /// Delivers the frames of an accepted caller to the replica, once its connection is upgraded.
    pub(in crate::addons::server::node) fn receive<S: AsyncRead + AsyncWrite + Send>(
        &self,
        from: NodeId,
        upgrade: impl Future<Output = io::Result<S>> + Send + 'static,
    ) {
        let replica = self.replica.clone();
        let task = tokio::spawn(async move {
            let stream = upgrade.await?;
            receive_frames(stream, |packet| replica.input(|replica, now| replica.deliver(from, packet, now))).await
        });
        self.with_link(from, |link| link.replace_incoming(task.abort_handle()));
    }

    /// Warns about a caller that runs a release before 0.1.4, and returns the same sentence for that caller.
    fn refuse_old_release(&self, caller: &Identity, remote: IpAddr) -> String {
        let own = &self.own.identity;
        // No upgrade would help a node that is left over from a recovery.
        let reason = own.separation_from(caller).unwrap_or_else(|| {
            format!(
                "{} runs a release before 0.1.4, which is too old for a rolling upgrade to this one. Upgrade every \
                 node to 0.1.7 first, or stop all nodes and upgrade them together",
                caller.node
            )
        });
        let why = format!("{} rejected {} (connecting from {remote}): {reason}", own.node, caller.node);
        self.warn_once(why.clone());
        why
    }

    /// Refuses a caller whose name, cluster name or founders don't fit.
    fn check_identity(&self, hello: &Hello) -> Result<(), String> {
        let own = &self.own.identity;
        let Err(why) = own.admit(&hello.from, hello.to) else { return Ok(()) };
        let is_separated = own.separation_from(&hello.from).is_some();
        let has_other_founders = hello.to == own.node && own.has_other_founders_than(&hello.from);
        if is_separated || has_other_founders {
            self.warn_once(format!("{} rejected {} at {}: {why}", own.node, hello.from.node, hello.address()));
        }
        Err(why)
    }

    /// Refuses a caller from another cluster, so that it can't become the address of its name. If `--peers` fixes that
    /// address, the caller passes: the replica then ignores its frames, and can tell clients what is wrong.
    fn check_same_cluster(&self, hello: &Hello, remote: IpAddr) -> Result<(), String> {
        let id = hello.from.node;
        let is_given = lock(&self.links).get(&id).is_some_and(|link| link.source == Source::Given);
        if is_given {
            return Ok(());
        }
        let node = self.own.identity.node;
        let theirs = excerpt(hello.cluster_id.as_deref().unwrap_or_default());
        let difference = different_ids(node, self.cluster_id().unwrap_or_default(), id, theirs);
        let why = format!("{node} rejected {id} at {}: {difference}", location(hello, remote));
        self.warn_once(why.clone());
        Err(why)
    }

    async fn find_occupant(&self, hello: &Hello) -> Occupant {
        let id = hello.from.node;
        // A node that was killed has closed its connections, so after its restart there is nothing to ask.
        let is_contested =
            self.with_link(id, |link| link.is_connected || link.has_incoming() || link.would_move_to(hello.address()));
        if !is_contested {
            return Occupant::Nobody;
        }
        let (address, source) = self.with_link(id, |link| (link.address.clone(), link.source));
        let Some(occupant) = self.status_at(id, &address).await else { return Occupant::Nobody };
        if source == Source::Learned && self.is_foreign(occupant.cluster_id.as_deref()) {
            return Occupant::Nobody;
        }
        if occupant.instance == hello.instance { Occupant::TheCaller } else { Occupant::Namesake }
    }

    /// Warns about a second process with a peer's name, and returns the same sentence for that process.
    fn refuse_duplicate_name(&self, hello: &Hello, remote: IpAddr) -> String {
        let id = hello.from.node;
        let (address, source) = self.with_link(id, |link| (link.address.clone(), link.source));
        let reason = match source {
            Source::Given => "which is listed in its --peers",
            Source::Learned => "which it saw first",
        };
        let mut other = location(hello, remote);
        if other == address {
            other = format!("another port or host (connecting from {remote})");
        }
        let observation = format!(
            "two processes are running as {id}, so {} keeps the one at {address}, {reason}, and rejects the one at \
             {other}",
            self.own.identity.node
        );
        let why = advise(observation, RECOVER_CLUSTER);
        self.warn_once(why.clone());
        why
    }

    fn warn_once(&self, warning: String) {
        let mut warnings = lock(&self.warnings);
        if warnings.contains(&warning) {
            return;
        }
        if warnings.len() == REMEMBERED_WARNINGS {
            warnings.clear();
        }
        log::warn(&warning);
        warnings.insert(warning);
    }
}

/// Where an operator finds the process that has sent this greeting from `remote`.
fn location(hello: &Hello, remote: IpAddr) -> String {
    if hello.listens.ip().is_unspecified() {
        return SocketAddr::new(remote, hello.listens.port()).to_string();
    }
    hello.listens.to_string()
}
