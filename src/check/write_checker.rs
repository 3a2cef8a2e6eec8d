//! Counts the writes that clients were told had succeeded, and how many of these the cluster has lost since.

use std::borrow::Cow;
use std::sync::Arc;

use serde::Serialize;

use crate::kv::{Command, Request, ShownKeys};
use crate::protocol::view::{AppliedRequest, DescribeNote, Window};
use crate::protocol::{Answer, Protocol};
use crate::sim::{Cluster, SimEvent, StepEvent};
use crate::types::{ClientId, NodeId, PersistentVec, SortedMap};

/// What has become of the acknowledged puts and deletes of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct WriteCount {
    /// How many have succeeded, as far as their clients have heard. A refused put is not among them.
    pub(crate) acknowledged: u64,
    /// How many of those are gone from all logs, or have had another entry committed in their place.
    pub(crate) lost: u64,
}

/// A put or a delete, and the slot in which a store has executed it.
#[derive(Clone, Debug)]
struct ExecutedWrite {
    slot: u64,
    request: Arc<Request>,
}

/// Follows the writes of all clients. It sees only protocols that report what they apply.
#[derive(Clone, Debug, Default)]
pub(crate) struct WriteChecker {
    /// The latest write of each client. An answer doesn't name its slot, so this keeps it until the answer arrives.
    executed: SortedMap<ClientId, ExecutedWrite>,
    acknowledged: PersistentVec<ExecutedWrite>,
}

impl WriteChecker {
    /// Call it after every step.
    pub(crate) fn record_step<P: Protocol>(&mut self, cluster: &Cluster<P>) {
        for event in cluster.events() {
            match event {
                StepEvent::Noted(_, note) => {
                    if let Some(applied) = note.applied_request() {
                        self.record_execution(applied);
                    }
                }
                StepEvent::Sim(SimEvent::RequestAnswered(client, request, _, Answer::Done(Ok(_)))) => {
                    self.record_acknowledgment(*client, request);
                }
                _ => {}
            }
        }
    }

    fn record_execution(&mut self, AppliedRequest { slot, in_log, request, outcome }: AppliedRequest) {
        let Some((client, _)) = request.origin else { return };
        let is_write = in_log && matches!(request.command, Command::Put { .. } | Command::Delete { .. });
        // A node that catches up executes the client's earlier writes once more.
        let is_earlier = self.executed.get(&client).is_some_and(|latest| request.origin < latest.request.origin);
        if is_write && matches!(outcome, Some(Ok(_))) && !is_earlier {
            self.executed.insert(client, ExecutedWrite { slot, request });
        }
    }

    fn record_acknowledgment(&mut self, client: ClientId, request: &Request) {
        if let Some(write) = self.executed.get(&client)
            && write.request.origin == request.origin
        {
            self.acknowledged.push(write.clone());
        }
    }

    /// Looks for each acknowledged write in the logs as they are now.
    pub(crate) fn count<P: Protocol>(&self, cluster: &Cluster<P>) -> WriteCount {
        let mut count = WriteCount { acknowledged: 0, lost: 0 };
        let logs: Vec<NodeLog<'_, P>> =
            NodeId::all(cluster.count()).filter_map(|id| NodeLog::of(cluster, id)).collect();
        for write in self.acknowledged.iter() {
            let is_stored = logs.iter().any(|log| log.has(write));
            let is_replaced = logs.iter().any(|log| log.state.committed() >= write.slot && !log.has(write));
            count.acknowledged += 1;
            if !is_stored || is_replaced {
                count.lost += 1;
            }
        }
        count
    }
}

/// The log of a node. That of a crashed node is the one on its disk.
struct NodeLog<'a, P: Protocol> {
    state: Cow<'a, P>,
    config: &'a P::Config,
    /// A snapshot stands for the slots before this one.
    first_slot: u64,
}

impl<'a, P: Protocol> NodeLog<'a, P> {
    fn of(cluster: &'a Cluster<P>, id: NodeId) -> Option<Self> {
        let state = match &cluster.states()[id.index()] {
            Some(running) => Cow::Borrowed(running),
            None => Cow::Owned(cluster.state_after_restart(id)?),
        };
        let config = cluster.config();
        let first_slot = state.observe_keys(config, Window { from: 1, count: 0 }, ShownKeys::None).first_slot;
        Some(NodeLog { state, config, first_slot })
    }

    /// A snapshot no longer tells which entries went into it, so it gets the benefit of the doubt.
    fn has(&self, ExecutedWrite { slot, request }: &ExecutedWrite) -> bool {
        *slot < self.first_slot || self.state.command_in_slot(self.config, *slot).as_ref() == Some(&request.command)
    }
}
