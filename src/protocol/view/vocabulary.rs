//! A protocol's own names for roles, messages, slots and epochs. The legend of the page comes from here, too.

use serde::Serialize;

/// The names that a protocol uses, and its legend.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Vocabulary {
    /// The name in settings and files: `raft`.
    pub protocol: &'static str,
    /// The name for people: `Raft`.
    pub title: &'static str,
    /// One sentence that says how the protocol works.
    pub sentence: &'static str,
    /// The name of an epoch: `term`.
    pub epoch: &'static str,
    /// The name of a sequence of slots: `log`.
    pub slots: &'static str,
    /// The name of a slot's position: `index`.
    pub slot: &'static str,
    /// The name of the highest committed slot: `commitIndex`.
    pub committed: &'static str,
    /// The name of the highest applied slot: `lastApplied`.
    pub applied: &'static str,
    /// The name of the next slot that a leader sends to a peer: `nextIndex`.
    pub next: &'static str,
    /// The name of the highest slot that a leader knows a peer to have: `matchIndex`.
    pub matched: &'static str,
    /// The timer that the page draws around each node and that users can trigger: `election`. Must be the name of one
    /// of the protocol's timers.
    pub main_timer: Option<&'static str>,
    /// The name, in the plural, of attempts to become leader: `elections`. Empty if there are none.
    pub lead_attempts: &'static str,
    /// All roles, in the order of the legend.
    pub roles: &'static [RoleWord],
    /// All kinds of messages, in the order of the legend.
    pub messages: &'static [MessageWord],
    /// All admin commands that the page offers.
    pub admin_commands: &'static [AdminCommandWord],
    /// The consistency levels that a client can ask for in a `get`: `log`, `lease`. Empty if there is no choice.
    pub reads: &'static [&'static str],
    /// Whether new nodes can join a running cluster.
    pub can_add_nodes: bool,
    /// How the page describes a voter, a learner and a node that is not a member, in this order. Empty if the members
    /// never change.
    pub membership_labels: &'static [&'static str],
}

impl Vocabulary {
    /// Whether nodes try to become leader. Then a healthy cluster has one.
    pub fn has_elections(&self) -> bool {
        !self.lead_attempts.is_empty()
    }
}

/// What the stage calls the two states of a slot, and the highest slot that a node knows to be committed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct CommitWords {
    pub(crate) committed: &'static str,
    pub(crate) uncommitted: &'static str,
    /// The label of a row of numbers. It has room for about 13 letters.
    pub(crate) index: &'static str,
}

impl CommitWords {
    /// Raft's words, which the web app also uses for a view that has none.
    pub(crate) const USUAL: CommitWords =
        CommitWords { committed: "committed", uncommitted: "uncommitted", index: "commitIndex" };

    /// The same words for logs in which a slot can be committed without our knowing it.
    pub(crate) const fn with_doubt(self) -> CommitWords {
        CommitWords { uncommitted: "not known to be committed", ..self }
    }
}

/// An admin command, as the page offers and explains it.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct AdminCommandWord {
    /// The first word of the command: `transfer`.
    pub verb: &'static str,
    /// The nodes that the command names.
    pub names: CommandTarget,
    /// Whether only a leader accepts the command.
    pub leader_only: bool,
    /// The label of the button: `Transfer leadership`.
    pub label: &'static str,
    /// What the command does, in one sentence.
    pub sentence: &'static str,
    /// Where it is described.
    pub section: &'static str,
}

/// The nodes that an admin command names, in addition to the node that receives it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum CommandTarget {
    /// No other node.
    None,
    /// One member.
    Member,
    /// One node that does not vote.
    NonVoter,
    /// All future members.
    All,
}

/// The type of an option's value.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Kind {
    /// `true` or `false`.
    Switch,
    /// A whole number.
    Number,
    /// A duration: `50ms`.
    Span,
    /// A range of durations: `150ms..300ms`.
    Spread,
    /// A percentage: `5%`.
    Share,
    /// One of these words.
    Word(&'static [&'static str]),
    /// Any text that the option can read.
    Text,
}

/// A role in the legend.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RoleWord {
    /// The protocol's name for it.
    pub name: &'static str,
    /// How the page draws it.
    pub mark: RoleMark,
    /// What a node in this role does, in one sentence.
    pub sentence: &'static str,
}

/// How the page draws a role. Marks differ in shape, not only in colour.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum RoleMark {
    /// A leader: a solid ring and a crown.
    Crown,
    /// A candidate: a dashed ring and the votes so far.
    Seeking,
    /// A normal member: a plain ring.
    Plain,
    /// A learner: a thin ring.
    Passive,
    /// Not a member: faded.
    Absent,
}

/// The name of a [`MessageWord`] that stands for all kinds that the legend does not list.
pub const ANY_MESSAGE: &str = "message";

/// A kind of message in the legend.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessageWord {
    /// The protocol's name for it.
    pub name: &'static str,
    /// How the page draws it.
    pub shape: Shape,
    /// Whether it answers another message.
    pub reply: bool,
    /// What it is for, in one sentence.
    pub sentence: &'static str,
}

/// The shape of a message in the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Shape {
    /// Asks for support: a vote, a promise.
    Triangle,
    /// Carries slots.
    Square,
    /// Carries nothing, such as a heartbeat.
    Dot,
    /// Carries a decision or a short question.
    Diamond,
    /// Carries a snapshot.
    Block,
    /// A client's request or the answer to it. Drawn as a label with text.
    Tag,
}
