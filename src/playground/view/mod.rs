//! The state of a cluster at one moment as plain data, for display and for checks in scripts.
//!
//! A [`View`] uses the protocol-neutral terms of [`crate::protocol::view`]. Times are virtual microseconds. It has no
//! positions: the page derives where a message is from the times at which it was sent and will arrive. Processes, links
//! and messages have the same names as in steps.
//!
//! After each change the page gets a whole view and no differences, which is simple, and fast enough because a view has
//! only a window of each log.

pub(crate) mod activity;
pub(crate) mod build;
mod details;
pub(crate) mod lookup;
pub(crate) mod option_card;
mod serialize;
mod timeline;
pub(crate) mod transition;

use serde::Serialize;

use crate::protocol::Claim;
use crate::protocol::view::{Epoch, NodeView, RoleMark, Shape, Sign};
use crate::sim::Roles;
use crate::types::{ClientId, MessageId, NodeId, Process, Time};

#[cfg(test)]
pub(crate) use build::MESSAGE_CARDS;
pub(crate) use build::{MessageDetails, ShownMessages, command_in_slot, retries};
#[cfg(any(feature = "room", target_arch = "wasm32"))]
pub(crate) use details::NodeDetails;
pub(crate) use details::{DetailedView, late_copy_receiver};
pub use timeline::TimelineStatus;

pub use crate::playground::timeline::EventLine;
pub(crate) use build::WINDOW;
pub(crate) use option_card::OptionCard;
pub(crate) use timeline::{Difference, NodeDifference};
pub(crate) use transition::Transition;

/// The state of a cluster at one moment.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct View {
    /// The time.
    pub now: Time,
    /// The time of the next event; none if nothing will ever happen.
    pub due: Option<Time>,
    /// The seed of the run. It is a text, because numbers in JavaScript are exact only up to 2^53.
    pub seed: String,
    /// How many steps the run has had.
    pub steps: u64,
    /// How many events the log has had: the number of the last [`EventLine`].
    pub event_count: u64,
    /// The hash of everything that has happened so far.
    pub hash: String,
    /// Whether clients send random requests.
    pub traffic: bool,
    /// Every node, in order.
    pub nodes: Vec<NodeCard>,
    /// Messages that were just lost, then those that wait for a paused node, then those in flight in order of arrival.
    pub messages: Vec<MessageCard>,
    /// The links that differ from the default.
    pub links: Vec<LinkCard>,
    /// The properties of the other links.
    pub network: LinkProperties,
    /// Every client, in order.
    pub clients: Vec<ClientCard>,
    /// The highest slot that any node has known to be committed so far in this run.
    pub committed: u64,
    /// The highest slot that any node has.
    pub last_slot: u64,
    /// The first violation.
    pub violation: Option<ViolationCard>,
    /// The names of all violated invariants.
    pub broken: Vec<&'static str>,
    /// The position of this moment in the timeline.
    pub timeline: TimelineStatus,
}

/// A node and its machine.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct NodeCard {
    /// The name in steps: `n3`.
    pub id: NodeId,
    /// The name for display: `n3`, `acceptor 2`.
    pub name: String,
    /// Whether it is running. A crashed node is shown in the state that it would restart with.
    pub up: bool,
    /// Whether it is paused. A paused node is up.
    pub paused: bool,
    /// Whether every link to and from other nodes is cut.
    pub isolated: bool,
    /// Whether clients can send requests to it.
    pub accepts_clients: bool,
    /// How much its clock is off: `+5%`; none if it is exact.
    pub drift: Option<String>,
    /// How many disk writes are not durable yet.
    pub unflushed: u64,
    /// The timers that are running.
    pub timers: Vec<TimerCard>,
    /// The state that the protocol shows.
    pub node: NodeView,
}

impl NodeCard {
    /// Whether it is up and believes that it leads.
    pub fn is_leader(&self) -> bool {
        self.up && self.node.mark == RoleMark::Crown
    }
}

impl View {
    /// The nodes that a script can name by their role. If there are several leaders, it is the one with the highest
    /// epoch.
    pub(crate) fn roles(&self) -> Roles {
        let leaders = self.nodes.iter().filter(|card| card.is_leader());
        // Two leaders of Multi-Paxos can be in the same round. Then the ballot of the higher node is higher.
        let leader = leaders.max_by_key(|card| (card.node.epoch.as_ref().map(|epoch| epoch.number), card.id));
        let follower = self.nodes.iter().find(|card| card.up && card.node.role == "follower");
        Roles { leader: leader.map(|card| card.id), follower: follower.map(|card| card.id) }
    }
}

/// A running timer.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct TimerCard {
    /// The name in steps.
    pub name: &'static str,
    /// When it was started.
    pub started: Time,
    /// When it will fire.
    pub due: Time,
}

/// A message in flight.
// Its `MessageView` is not flattened into it: serde passes flattened fields to JavaScript one by one with their names,
// which is slow for hundreds of messages.
#[derive(Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct MessageCard {
    /// The name in steps: `n1->n3#17`.
    pub id: MessageId,
    /// The sender.
    pub from: Process,
    /// The receiver.
    pub to: Process,
    /// When it was sent.
    pub sent: Time,
    /// When it arrives, or would have arrived.
    pub arrives: Time,
    /// Whether it has arrived at a paused node, which will read it after it resumes.
    pub held: bool,
    /// When it was lost; none if it was not.
    pub lost: Option<Time>,
    /// The protocol's name for its kind: `AppendEntries`.
    pub kind: &'static str,
    /// How to draw it.
    pub shape: Shape,
    /// Whether it is a response.
    pub reply: bool,
    /// Whether the response is positive or negative.
    pub sign: Option<Sign>,
    /// The epoch of the sender when it was sent.
    pub epoch: Option<Epoch>,
    /// A short text to show next to it: `put a`. `MessageDetails` has the full content.
    pub label: String,
}

/// A link that differs from the default.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct LinkCard {
    /// The sender.
    pub from: Process,
    /// The receiver.
    pub to: Process,
    /// Whether it is cut.
    pub cut: bool,
    /// Its properties.
    #[serde(flatten)]
    pub words: LinkProperties,
}

/// The properties of a link, as texts in the syntax of steps.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct LinkProperties {
    /// The time from sending to delivery: `10ms..20ms`.
    pub latency: String,
    /// The share of messages that are lost: `5%`.
    pub loss: String,
    /// The share of messages that arrive twice.
    pub duplication: String,
    /// The share of messages that later ones can overtake.
    pub reordering: String,
}

/// A client.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct ClientCard {
    /// The client: `c1`.
    pub id: ClientId,
    /// The node that it believes to be the leader.
    pub leader: Option<NodeId>,
    /// The request that it waits for.
    pub running: Option<RunningRequest>,
    /// How many more requests it will send after that one.
    pub queued: u64,
    /// How many requests have been answered.
    pub answered: u64,
    /// The last request that was answered.
    pub last: Option<AnsweredRequest>,
}

/// A request without an answer.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct RunningRequest {
    /// Its sequence number among the requests of the client.
    pub seq: u64,
    /// The command: `put a val_7`.
    pub text: String,
    /// The node that the client asked last; none while it waits before the next attempt.
    pub to: Option<NodeId>,
    /// The number of attempts.
    pub attempts: u64,
    /// The time of the first attempt.
    pub since: Time,
    /// The time of the next attempt.
    pub retry: Time,
    /// Whether a leader refused the last attempt because it was overloaded.
    pub busy: bool,
}

/// A request with its answer.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct AnsweredRequest {
    /// Its sequence number among the requests of the client.
    pub seq: u64,
    /// The command.
    pub text: String,
    /// The answer: `OK`, `"val_7"`, `key not found: a`.
    pub answer: String,
    /// Whether the command succeeded.
    pub ok: bool,
    /// When the client got the answer.
    pub at: Time,
}

/// A violation of an invariant.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct ViolationCard {
    /// The name of the invariant: `election-safety`.
    pub invariant: &'static str,
    /// The invariant in one sentence.
    pub sentence: &'static str,
    /// Where it is described.
    pub section: &'static str,
    /// How it was violated.
    pub text: String,
    /// The same as data: claims that contradict each other.
    pub claims: Vec<Claim>,
    /// The time of the violation.
    pub at: Time,
    /// How many steps the run had had just after it.
    pub steps: u64,
}

/// An invariant with its result so far.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct CheckCard {
    /// The name of the invariant: `election-safety`.
    pub invariant: &'static str,
    /// The invariant in one sentence.
    pub sentence: &'static str,
    /// Where it is described.
    pub section: &'static str,
    /// How often it was checked until its first violation. An event triggers a check only if it could matter.
    pub checked: u64,
    /// The first violation; none if it holds.
    pub violation: Option<ViolationCard>,
}
