//! Messages as scripts name them: all on some links, or the oldest of a kind. `deliver all` and `settle` are defined
//! here, once for scripts, for replays and for the page.

use crate::protocol::Protocol;
use crate::protocol::view::DescribeMessage;
use crate::sim::{Cluster, Flight, Links, Step};
use crate::types::{MessageId, NodeId, Process, Span, Time};

/// The highest number of messages that one `settle` delivers. It only matters for a protocol that never stops sending.
pub(crate) const MAX_SETTLED_MESSAGES: u64 = 10_000;

/// What can be done to a message.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum MessageOp {
    /// Deliver it now.
    Deliver,
    /// Lose it.
    Drop,
    /// Make a copy of it.
    Duplicate,
    /// Deliver it later by this time.
    Delay(Span),
}

impl MessageOp {
    /// The step that does this to a message.
    pub(crate) fn step(self, id: MessageId) -> Step {
        match self {
            MessageOp::Deliver => Step::Deliver(id),
            MessageOp::Drop => Step::Drop(id),
            MessageOp::Duplicate => Step::Duplicate(id),
            MessageOp::Delay(span) => Step::Delay(id, span),
        }
    }
}

/// The kind of a message, as scripts write it: the legend's `AppendEntries, empty` is the kind `AppendEntries`.
pub(crate) fn message_kind(kind: &str) -> &str {
    kind.split(',').next().unwrap_or(kind)
}

impl<P: Protocol> Cluster<P> {
    /// All messages that have not arrived: those on the network, and those that wait at a node that was paused, which
    /// come first. Messages that the network will lose are among them.
    pub(crate) fn pending_messages(&self) -> impl Iterator<Item = &Flight<P::Message>> {
        let waiting = NodeId::all(self.count()).flat_map(|id| &self.host(id).held);
        waiting.chain(self.network().flights())
    }

    /// The steps that deliver all messages on these links, the oldest first. On a cut link the step drops the message.
    /// Messages to a paused node are left out.
    ///
    /// `deliver all` carries out these steps. `settle` carries out the first one again and again, until there is none.
    pub(crate) fn delivery_steps(&self, links: Links) -> Vec<Step> {
        let mut oldest_first: Vec<(Time, MessageId)> = Vec::new();
        for &Flight { id, sent, .. } in self.pending_messages() {
            let is_paused = matches!(id.to, Process::Node(node) if self.host(node).paused);
            if links.contains(id.from, id.to) && !is_paused {
                oldest_first.push((sent, id));
            }
        }
        oldest_first.sort_unstable();
        let step = |(_, id): (Time, MessageId)| {
            let is_cut = self.network().links.get(id.from, id.to).cut;
            if is_cut { Step::Drop(id) } else { Step::Deliver(id) }
        };
        oldest_first.into_iter().map(step).collect()
    }

    /// The oldest message on a link, of this kind or of any.
    pub(crate) fn oldest_message(&self, from: Process, to: Process, kind: Option<&str>) -> Option<MessageId> {
        let mut oldest = None;
        for Flight { id, payload, .. } in self.pending_messages() {
            let is_on_link = id.from == from && id.to == to;
            // The messages of a link are numbered in the order in which they were sent.
            let is_older = oldest.is_none_or(|oldest| *id < oldest);
            if is_on_link && is_older && kind.is_none_or(|kind| message_kind(payload.kind()) == kind) {
                oldest = Some(*id);
            }
        }
        oldest
    }
}
