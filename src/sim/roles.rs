//! Roles that stand for nodes in the text of a step, as in `crash leader`.

use crate::protocol::{Refusal, refusal};
use crate::sim::Links;
use crate::types::{NodeId, Process};

// The public parsers return their errors as text, so these two are recognized by comparing with the constants. Code
// that passes them on must not reword them.
const NO_LEADER: &str = "no node leads";
const NO_FOLLOWER: &str = "no running node is a follower";

impl Refusal {
    /// Gives a kind to an error of [`Step::read`](super::Step::read), which has to return a text.
    pub(crate) fn unreadable(why: String) -> Refusal {
        match why.as_str() {
            NO_LEADER => refusal!("no-leader"(), "{}", why),
            NO_FOLLOWER => refusal!("no-follower"(), "{}", why),
            _ => refusal!("invalid-step"(), "{}", why),
        }
    }
}

/// The nodes that `leader` and `follower` stand for. By default, no node has either role.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Roles {
    /// The running leader with the highest epoch.
    pub leader: Option<NodeId>,
    /// The running follower with the lowest ID.
    pub follower: Option<NodeId>,
}

impl Roles {
    /// Whether a word contains a role: `leader`, `n1->follower`.
    pub(crate) fn named_in(word: &str) -> bool {
        word.split(['-', '>']).any(|end| matches!(end, "leader" | "follower"))
    }

    /// Whether this error only says that no node has a role.
    pub(crate) fn is_vacant(why: &str) -> bool {
        why == NO_LEADER || why == NO_FOLLOWER
    }

    /// Reads a node: `n3`, `leader` or `follower`.
    ///
    /// # Errors
    ///
    /// One sentence, if the text is not a node, or if no node has the role.
    pub(crate) fn node(self, text: &str) -> Result<NodeId, String> {
        match text {
            "leader" => self.leader.ok_or_else(|| NO_LEADER.to_string()),
            "follower" => self.follower.ok_or_else(|| NO_FOLLOWER.to_string()),
            _ => text.parse(),
        }
    }

    /// Reads a node or a client.
    ///
    /// # Errors
    ///
    /// As [`Roles::node`].
    pub(crate) fn process(self, text: &str) -> Result<Process, String> {
        if Roles::named_in(text) { self.node(text).map(Process::Node) } else { text.parse() }
    }

    /// Reads links: `leader->n3`, `n1--n3` or `all`.
    ///
    /// # Errors
    ///
    /// As [`Roles::node`].
    pub(crate) fn links(self, text: &str) -> Result<Links, String> {
        if !Roles::named_in(text) {
            return text.parse();
        }
        let arrow = if text.contains("->") { "->" } else { "--" };
        let Some((from, to)) = text.split_once(arrow) else { return text.parse() };
        // Replaces the roles with nodes, and reads the result.
        let resolve = |end: &str| -> Result<String, String> {
            if Roles::named_in(end) { Ok(self.node(end)?.to_string()) } else { Ok(end.to_string()) }
        };
        format!("{}{arrow}{}", resolve(from)?, resolve(to)?).parse()
    }
}
