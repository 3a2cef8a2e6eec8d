//! What the page shows of a Multi-Paxos process, in the protocol-neutral terms of [`crate::protocol::view`].

use crate::kv::{Command, Request, ShownKeys};
use crate::protocol::view::{
    CommitWords, Epoch, Fact, MessageWord, NodeView, RoleMark, RoleWord, Shape, Slot, SlotKind, Tally, Vocabulary,
    Window,
};
use crate::protocols::multi_paxos::leader::Phase;
use crate::protocols::multi_paxos::replica::Learned;
use crate::protocols::multi_paxos::{Acceptor, Ballot, Config, Kind, Leader, Replica, SlotId};
use crate::quorum::majority;
use crate::types::NodeSet;

pub(super) const VOCABULARY: Vocabulary = Vocabulary {
    protocol: "multi_paxos",
    title: "Multi-Paxos",
    sentence: "A leader proposes a command for each slot, and a majority of the acceptors must accept it.",
    epoch: "ballot",
    slots: "slots",
    slot: "slot",
    committed: "chosen",
    applied: "applied",
    next: "",
    matched: "",
    main_timer: Some("phase1"),
    lead_attempts: "attempts to lead",
    roles: &[
        RoleWord {
            name: "leader",
            mark: RoleMark::Crown,
            sentence: "Has won Phase 1 and proposes a command for each slot.",
        },
        RoleWord {
            name: "preparing",
            mark: RoleMark::Seeking,
            sentence: "Asks the acceptors to promise its ballot (Phase 1).",
        },
        RoleWord {
            name: "waiting",
            mark: RoleMark::Plain,
            sentence: "Can lead, but waits while another leader is active.",
        },
        RoleWord { name: "acceptor", mark: RoleMark::Plain, sentence: "Promises ballots and accepts commands." },
        RoleWord { name: "replica", mark: RoleMark::Passive, sentence: "Applies the chosen commands in slot order." },
    ],
    messages: &[
        MessageWord {
            name: "Prepare",
            shape: Shape::Triangle,
            reply: false,
            sentence: "Phase 1: a leader asks the acceptors to promise its ballot.",
        },
        MessageWord {
            name: "Promise",
            shape: Shape::Triangle,
            reply: true,
            sentence: "An acceptor promises, and sends what it has accepted.",
        },
        MessageWord {
            name: "Reject",
            shape: Shape::Triangle,
            reply: true,
            sentence: "An acceptor has promised a higher ballot.",
        },
        MessageWord {
            name: "Accept",
            shape: Shape::Square,
            reply: false,
            sentence: "Phase 2: a leader proposes a command for a slot.",
        },
        MessageWord {
            name: "Accepted",
            shape: Shape::Square,
            reply: true,
            sentence: "An acceptor has accepted the command.",
        },
        MessageWord {
            name: "Commit",
            shape: Shape::Diamond,
            reply: false,
            sentence: "A command is chosen, so replicas can apply it.",
        },
        MessageWord {
            name: "Leads",
            shape: Shape::Dot,
            reply: false,
            sentence: "A leader announces that it is active, and which slots it has applied.",
        },
        MessageWord {
            name: "LeadsReply",
            shape: Shape::Dot,
            reply: true,
            sentence: "An acceptor confirms to an idle leader that it still answers.",
        },
        MessageWord {
            name: "Learn",
            shape: Shape::Diamond,
            reply: true,
            sentence: "A process asks for chosen commands that it has missed.",
        },
        MessageWord { name: "request", shape: Shape::Tag, reply: false, sentence: "A client sends a command." },
        MessageWord {
            name: "answer",
            shape: Shape::Tag,
            reply: true,
            sentence: "A leader returns the result, or says who leads.",
        },
    ],
    admin_commands: &[],
    reads: &[],
    can_add_nodes: false,
    membership_labels: &[],
};

/// A view marks a command once a leader has learned that it is chosen. A majority has accepted it a moment earlier, so
/// "not chosen" could be false. The slots below the last chosen one may still be open.
pub(super) const COMMIT_WORDS: CommitWords =
    CommitWords { committed: "chosen", uncommitted: "proposed", index: "last chosen" };

/// The ballot as the page shows it. None at the beginning, before any attempt to lead.
fn epoch(ballot: Ballot) -> Option<Epoch> {
    (ballot != Ballot::default()).then(|| ballot.into())
}

fn kind_of(request: &Request) -> SlotKind {
    if request.command == Command::Noop { SlotKind::Empty } else { SlotKind::Command }
}

impl Acceptor {
    pub(super) fn view(&self, window: Window) -> NodeView {
        let shown = self.accepted.range(SlotId(window.from.max(1))).take_while(|(slot, _)| window.shows(slot.0));
        let slots = shown.map(|(slot, (ballot, request))| Slot {
            index: slot.0,
            epoch: (*ballot).into(),
            kind: kind_of(request),
            text: request.command.to_string(),
            digest: format!("{:016x}", request.digest()),
            committed: false,
        });
        NodeView {
            epoch: epoch(self.promised),
            slots: slots.collect(),
            last_slot: self.accepted.last().0,
            facts: vec![Fact::new("promised", self.promised), Fact::new("slots accepted", self.accepted.len())],
            // An acceptor does not know which commands are chosen.
            ..NodeView::new("acceptor", RoleMark::Plain)
        }
    }
}

impl Leader {
    pub(super) fn view(&self, config: &Config, window: Window, keys: ShownKeys<'_>) -> NodeView {
        let voters: NodeSet = config.all(Kind::Acceptor).collect();
        let (role, mark) = match self.phase {
            Phase::Waiting => ("waiting", RoleMark::Plain),
            Phase::Preparing { .. } => ("preparing", RoleMark::Seeking),
            Phase::Leading { .. } => ("leader", RoleMark::Crown),
        };
        let mut view = self.learned.view(role, mark, window, keys, self.highest);
        view.leader = (self.highest.leader > 0).then(|| config.leader(self.highest.leader));
        match &self.phase {
            Phase::Waiting => view.facts.insert(0, Fact::new("highest ballot seen", self.highest)),
            Phase::Preparing { ballot, promised, .. } => {
                view.facts.insert(0, Fact::new("ballot", ballot));
                let needed = majority(u32::from(config.acceptors));
                view.tally = Some(Tally { voters, granted: *promised, refused: NodeSet::EMPTY, needed });
            }
            Phase::Leading { ballot, next, open } => {
                view.facts.insert(0, Fact::new("ballot", ballot));
                view.facts.push(Fact::new("next slot", next));
                view.facts.push(Fact::new("slots waiting for acceptors", open.len()));
            }
        }
        view
    }
}

impl Replica {
    pub(super) fn view(&self, window: Window, keys: ShownKeys<'_>) -> NodeView {
        self.learned.view("replica", RoleMark::Passive, window, keys, Ballot::default())
    }
}

impl Learned {
    fn view(
        &self,
        role: &'static str,
        mark: RoleMark,
        window: Window,
        keys: ShownKeys<'_>,
        ballot: Ballot,
    ) -> NodeView {
        let shown = self.chosen.range(SlotId(window.from.max(1))).take_while(|(slot, _)| window.shows(slot.0));
        let slots = shown.map(|(slot, request)| Slot {
            index: slot.0,
            // The ballot of a chosen command does not matter any more.
            epoch: Epoch { number: 0, text: String::new() },
            kind: kind_of(request),
            text: request.command.to_string(),
            digest: format!("{:016x}", request.digest()),
            committed: false,
        });
        NodeView {
            epoch: epoch(ballot),
            slots: slots.collect(),
            last_slot: self.chosen.last().0,
            committed: self.chosen.last().0,
            applied: self.applied.0,
            store: Some(self.store.texts(keys)),
            facts: vec![
                Fact::new("slots chosen", self.chosen.len()),
                Fact::new("carried out up to slot", self.applied),
            ],
            ..NodeView::new(role, mark)
        }
    }
}
