//! What must hold after every event, whatever the protocol is.

use std::hash::{Hash, Hasher};

use super::{Entry, Member, Node};
use crate::protocol::{
    ANY_CHANGE, CheckResult, Evidence, Invariant, NodeChange, Protocol, command_fact, fact, violation,
};
use crate::types::{NodeId, SortedMap};

/// What the checks remember of earlier states.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Past {
    /// The entry in each committed place.
    pub(super) committed: Vec<Entry>,
    /// The leader of each epoch.
    leaders: SortedMap<u64, NodeId>,
}

/// Leaves out the epochs of the entries. No check reads them, so the model checker must not tell states apart by them.
impl Hash for Past {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.committed.len().hash(state);
        for entry in &self.committed {
            entry.request.hash(state);
        }
        self.leaders.hash(state);
    }
}

/// A full [`Protocol`] that contains a [`Member`], and so keeps its invariants.
///
/// This is how a [`Node`] gets options, more timers or its own invariants without a rewrite: wrap its member, and pass
/// inputs on to it with [`Effects::embed`](crate::protocol::Effects::embed). `examples/full_protocol.rs` shows how.
pub trait HasMember: Protocol<InvariantState = Past> {
    /// The protocol inside.
    type Node: Node;

    /// The server inside.
    fn member(&self) -> &Member<Self::Node>;

    /// `agreement` and `one-leader`, for [`Protocol::invariants`].
    const INVARIANTS: &'static [Invariant<Self>] = &[
        Invariant {
            name: "agreement",
            sentence: "No two servers commit different requests in the same place of the log.",
            section: "state machine safety",
            depends_on: ANY_CHANGE,
            check: agreement,
        },
        Invariant {
            name: "one-leader",
            sentence: "At most one server leads in each epoch.",
            section: "election safety",
            depends_on: ANY_CHANGE,
            check: one_leader,
        },
    ];
}

impl<N: Node> HasMember for Member<N> {
    type Node = N;

    fn member(&self) -> &Self {
        self
    }
}

fn agreement<P: HasMember>(past: &Past, change: &NodeChange<'_, P>) -> CheckResult {
    let Some(member) = change.state().map(P::member) else { return Ok(()) };
    let log = member.node.log();
    let committed = member.node.committed();
    if committed > log.len() {
        let id = change.node;
        let last = log.len();
        return Err(Evidence::new(violation!(
            "committed-entry-lost"(node = id, committed = committed as u64, last = last as u64),
            "{node} has committed entry {committed}, but has lost it or never had it: the length of its log is {last}"
        ))
        .report(change));
    }
    let differs = |(entry, known): (&Entry, &Entry)| entry.request != known.request;
    let Some(index) = log[..committed].iter().zip(&past.committed).position(differs) else { return Ok(()) };
    let id = change.node;
    let command = &log[index].request.command;
    let slot = index as u64 + 1;
    let known = &past.committed[index].request.command;
    let found = Evidence::new(if known == command {
        violation!(
            "other-request-committed"(node = id, command, slot),
            "{node} commits `{command}` as entry {slot}, but another request was committed there"
        )
    } else {
        violation!(
            "other-command-committed"(node = id, command, slot, earlier = known),
            "{node} commits `{command}` as entry {slot}, but `{earlier}` was committed there"
        )
    });
    Err(found.has(id, slot, command_fact(command)).was(slot, command_fact(known)).report(change))
}

fn one_leader<P: HasMember>(past: &Past, change: &NodeChange<'_, P>) -> CheckResult {
    let Some(member) = change.state().map(P::member).filter(|member| member.node.leader() == Some(change.node)) else {
        return Ok(());
    };
    let epoch = member.node.epoch();
    match past.leaders.get(&epoch) {
        Some(other) if epoch > 0 && *other != change.node => {
            let id = change.node;
            let word = P::Node::EPOCH;
            let found = Evidence::new(violation!(
                "epoch-led-before"(node = id, other, word, epoch),
                "{node} leads {word} {epoch}, but {other} led it before"
            ));
            Err(found.has(id, 0, fact!("leads-epoch"(word, epoch), "leads {word} {epoch}")).report(change))
        }
        _ => Ok(()),
    }
}

impl Past {
    /// Records the leader and the committed requests after a step, for [`Protocol::remember`].
    pub fn remember<P: HasMember>(&mut self, change: &NodeChange<'_, P>) {
        let Some(Member { node, .. }) = change.state().map(P::member) else { return };
        let new = node.log().iter().take(node.committed()).skip(self.committed.len());
        self.committed.extend(new.cloned());
        if node.leader() == Some(change.node) {
            self.leaders.add(node.epoch(), change.node);
        }
    }
}
