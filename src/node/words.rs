//! The words for the page that a [`Node`] does not have to choose.

use super::{Member, Node};
use crate::protocol::view::{ANY_MESSAGE, MessageWord, RoleMark, RoleWord, Shape, Vocabulary};

/// The row of the legend for all messages, unless a protocol lists its kinds.
pub(super) const MESSAGE: MessageWord = MessageWord {
    name: ANY_MESSAGE,
    shape: Shape::Diamond,
    reply: false,
    sentence: "A server tells another one something.",
};

/// Every cluster has these two.
const CLIENT_MESSAGES: [MessageWord; 2] = [
    MessageWord { name: "request", shape: Shape::Tag, reply: false, sentence: "A client sends a command." },
    MessageWord { name: "answer", shape: Shape::Tag, reply: true, sentence: "A server returns the result." },
];

const MAX_MESSAGES: usize = 16;

impl<N: Node> Member<N> {
    /// Those of the protocol, and those of clients.
    const ALL_MESSAGES: &'static [MessageWord; MAX_MESSAGES] = &{
        assert!(N::MESSAGES.len() + 2 <= MAX_MESSAGES, "`MESSAGES` has more than 14 kinds");
        let mut all = [MESSAGE; MAX_MESSAGES];
        let mut count = 0;
        while count < N::MESSAGES.len() {
            all[count] = N::MESSAGES[count];
            count += 1;
        }
        all[count] = CLIENT_MESSAGES[0];
        all[count + 1] = CLIENT_MESSAGES[1];
        all
    };

    pub(super) const WORDS: Vocabulary = Vocabulary {
        protocol: N::NAME,
        title: N::TITLE,
        sentence: N::SENTENCE,
        epoch: N::EPOCH,
        slots: "log",
        slot: "index",
        committed: N::COMMIT_WORDS.index,
        applied: "applied",
        next: "",
        matched: "",
        main_timer: Some("main"),
        lead_attempts: "",
        roles: &[
            RoleWord { name: N::ROLES[0], mark: RoleMark::Crown, sentence: "Decides for the others." },
            RoleWord { name: N::ROLES[1], mark: RoleMark::Plain, sentence: "A server that does not lead." },
        ],
        messages: Self::ALL_MESSAGES.split_at(N::MESSAGES.len() + 2).0,
        admin_commands: &[],
        reads: &[],
        can_add_nodes: false,
        membership_labels: &[],
    };
}
