//! The settings of a Multi-Paxos cluster: how many processes of each kind there are, and how long they wait.

use crate::protocol::{AddedRule, Bugs, FromSizes, ProcessKind, ProtocolOption, added_rule_option};
use crate::types::{NodeId, Span, Spread};

/// The settings, the same for all processes. Node IDs are assigned to the acceptors first, then to the leaders, then to
/// the replicas.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Config {
    /// The number of acceptors. A majority of them must be running to choose commands.
    pub acceptors: u8,
    /// The number of leaders. One of them is active, the others take over if it fails.
    pub leaders: u8,
    /// The number of passive replicas.
    pub replicas: u8,
    /// How long leader 1 waits before it starts Phase 1. Each further leader waits longer, so that one comes first. The
    /// time starts again with each message from an active leader.
    pub phase1: Spread,
    /// How often a leader repeats messages that have no answer, and announces itself to the other processes.
    pub resend: Span,
    /// After this many `resend` intervals without a majority, a leader reports a failure to the client, and lets
    /// another leader take over.
    pub max_resends: u8,
    /// The injected bugs, and the option `step_down`.
    pub bugs: Bugs,
}

pub(super) const STEP_DOWN: AddedRule = AddedRule(0);

pub(super) const OPTIONS: &[ProtocolOption<Config>] = &[added_rule_option!(
    STEP_DOWN,
    "step_down",
    "step down",
    "A leader that no majority of the acceptors answers steps down, so that another one can take over.",
    "since format 2"
)];

/// The kind of a process.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Kind {
    /// Votes on proposals.
    Acceptor,
    /// Proposes commands.
    Leader,
    /// Applies the chosen commands.
    Replica,
}

impl Kind {
    pub(super) fn name(self) -> &'static str {
        match self {
            Kind::Acceptor => "acceptor",
            Kind::Leader => "leader",
            Kind::Replica => "replica",
        }
    }
}

/// How often timeouts are doubled at most.
const MAX_DOUBLINGS: u8 = 3;

impl FromSizes for Config {
    const PROCESSES: &'static [ProcessKind] = &[
        ProcessKind { name: "num_acceptors", label: "acceptors", min: 1, max: 9, value: 3 },
        ProcessKind { name: "num_leaders", label: "leaders", min: 1, max: 3, value: 1 },
        ProcessKind { name: "num_replicas", label: "replicas", min: 0, max: 4, value: 2 },
    ];

    fn from_sizes(sizes: &[u8]) -> Config {
        Config::new(sizes[0], sizes[1], sizes[2])
    }
}

impl Config {
    /// A cluster with these numbers of processes and the default times.
    pub fn new(acceptors: u8, leaders: u8, replicas: u8) -> Self {
        Config {
            acceptors,
            leaders,
            replicas,
            phase1: Spread::millis(150, 300),
            resend: Span::millis(50),
            max_resends: 10,
            bugs: Bugs::default(),
        }
    }

    /// The kind of a process, and its number among the processes of this kind, from 1.
    pub(crate) fn kind(&self, id: NodeId) -> (Kind, u8) {
        if id.0 <= self.acceptors {
            (Kind::Acceptor, id.0)
        } else if id.0 <= self.acceptors + self.leaders {
            (Kind::Leader, id.0 - self.acceptors)
        } else {
            (Kind::Replica, id.0 - self.acceptors - self.leaders)
        }
    }

    /// All processes of a kind, in order.
    pub(crate) fn all(&self, kind: Kind) -> impl Iterator<Item = NodeId> + Clone + use<> {
        let (before, count) = match kind {
            Kind::Acceptor => (0, self.acceptors),
            Kind::Leader => (self.acceptors, self.leaders),
            Kind::Replica => (self.acceptors + self.leaders, self.replicas),
        };
        (before + 1..=before + count).map(NodeId)
    }

    /// The ID of the leader with this number.
    pub(super) fn leader(&self, number: u8) -> NodeId {
        NodeId(self.acceptors + number)
    }

    /// After how many `resend` intervals without a majority a leader steps down. `attempts` counts its failed attempts
    /// to lead: the limit grows with them, because the answers may only be slow.
    pub(super) fn max_silence(&self, attempts: u8) -> u32 {
        u32::from(self.max_resends) << attempts.min(MAX_DOUBLINGS)
    }

    /// How long a leader waits before it starts Phase 1.
    ///
    /// The range grows with each failed attempt. So if two leaders keep outbidding each other, one of them soon gets
    /// enough time to win.
    pub(super) fn phase1_timeout(&self, number: u8, attempts: u8) -> Spread {
        let offset = self.phase1.max.0 * u64::from(number - 1);
        let max = self.phase1.max.0 << attempts.min(MAX_DOUBLINGS);
        Spread { min: Span(self.phase1.min.0 + offset), max: Span(max + offset) }
    }
}
