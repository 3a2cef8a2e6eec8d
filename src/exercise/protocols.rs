//! Which protocols still serve a client after a fault? A simulated cluster of each one tries.

use super::draft::{Draft, DraftChoice};
use super::draw::Draw;
use super::question::{AnswerForm, names_of};
use super::wording::{Value, Wording, say};
use crate::playground::open;
use crate::playground::settings::Settings;
use crate::sim::Refused;
use crate::types::{NodeId, NodeSet, Span};

/// Enough time to replace a leader, and to answer a client.
const ELECTION: Span = Span::secs(1);
const REQUEST: Span = Span::millis(100);
/// In Multi-Paxos, each server has an acceptor, and so many have a leader process, too. Each majority of up to six
/// servers has one of these.
const PAXOS_LEADERS: u8 = 3;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Protocol {
    Raft,
    MultiPaxos,
    TwoPhaseCommit,
    Eventual,
}

impl Protocol {
    const ALL: [Protocol; 4] = [Protocol::Raft, Protocol::MultiPaxos, Protocol::TwoPhaseCommit, Protocol::Eventual];

    /// The name in the settings.
    fn setting(self) -> &'static str {
        match self {
            Protocol::Raft => "raft",
            Protocol::MultiPaxos => "multi_paxos",
            Protocol::TwoPhaseCommit => "two_phase_commit",
            Protocol::Eventual => "eventual",
        }
    }

    /// The name in a choice.
    fn name(self) -> Value {
        match self {
            Protocol::Raft => Value::from("Raft"),
            Protocol::MultiPaxos => Value::from("Multi-Paxos"),
            // Translators: It appears only in "With {protocol}".
            Protocol::TwoPhaseCommit => Value::Translated(say!("protocols.name.two-phase-commit", "two-phase commit")),
            // Translators: It appears only in "With {protocol}".
            Protocol::Eventual => Value::Translated(say!("protocols.name.eventual", "eventual consistency")),
        }
    }

    /// Stores x=1 on all servers. Then only those of `side` are left, and each of `requests` goes to them. Returns the
    /// answer to the last one, if it succeeds. A simulated partition does not stop clients, so the other servers crash,
    /// which looks the same from this side.
    fn play(self, servers: u8, side: NodeSet, requests: &[&str]) -> Result<Option<String>, Refused> {
        let is_paxos = self == Protocol::MultiPaxos;
        let mut settings = Settings::default();
        settings.set("protocol", self.setting())?;
        settings.set(if is_paxos { "num_acceptors" } else { "num_nodes" }, &servers.to_string())?;
        if is_paxos {
            settings.set("num_leaders", &PAXOS_LEADERS.to_string())?;
            settings.set("num_replicas", "0")?;
        }
        settings.set("num_clients", "3")?;
        settings.set("overwrite", "true")?;
        let mut cluster = open(&settings)?;
        // c3 prepares the value, so that the last answer of c1 is the one to `requests`.
        cluster.apply("put c3 x 1")?;
        while cluster.view_without_messages(Some(1)).clients[2].answered == 0 {
            cluster.advance(REQUEST)?;
        }
        cluster.advance(REQUEST)?;

        // Multi-Paxos numbers its leader processes after the acceptors, and each crashes with its server.
        for server in NodeSet::first(servers).minus(side).iter() {
            cluster.apply(&format!("crash {server}"))?;
            if is_paxos && server.0 <= PAXOS_LEADERS {
                cluster.apply(&format!("crash {}", NodeId(servers + server.0)))?;
            }
        }
        let elects_leader = is_paxos || self == Protocol::Raft;
        if elects_leader {
            cluster.advance(ELECTION)?;
        }
        let first = side.iter().next().map_or(1, |server| server.0);
        let to = NodeId(if is_paxos { servers + first.min(PAXOS_LEADERS) } else { first });
        for request in requests {
            cluster.apply(&format!("{request} to {to}"))?;
            cluster.advance(REQUEST)?;
        }
        let view = cluster.view_without_messages(Some(1));
        Ok(view.clients[0].last.as_ref().filter(|last| last.ok).map(|last| last.answer.clone()))
    }

    /// Why a client that reaches the servers of `side` is served, or not.
    fn reason(self, servers: u8, side: NodeSet) -> Wording {
        let count = side.len();
        match self {
            Protocol::Raft => say!(
                "protocols.needs.raft",
                "Raft needs a majority to elect a leader and to commit, and c1 reaches {count} of {total} servers.",
                count,
                total = servers
            ),
            Protocol::MultiPaxos => say!(
                "protocols.needs.multi-paxos",
                "Multi-Paxos needs a majority in both of its phases, and c1 reaches {count} of {total} servers.",
                count,
                total = servers
            ),
            Protocol::TwoPhaseCommit => say!(
                "protocols.needs.two-phase-commit",
                "Two-phase commit needs a promise from every server, and c1 reaches {count} of {total} servers.",
                count,
                total = servers
            ),
            Protocol::Eventual => {
                say!("protocols.needs.eventual", "Any server answers from its own copy, without waiting for another.")
            }
        }
    }
}

const WRITE: &str = "put c1 x 2";

/// c1 reads on its side of a partition, after c2 has tried to write on either side.
fn draw_read(draw: &mut Draw, servers: u8, side: NodeSet) -> Draft<Wording> {
    let is_on_same_side = draw.between(0, 2) == 0;
    let rest = NodeSet::first(servers).minus(side);
    // Only the side of c1 is simulated, and a write on the other side cannot reach it.
    let requests: &[&str] = if is_on_same_side { &["put c2 x 2", "get c1 x"] } else { &["get c1 x"] };
    let mut choices = Vec::new();
    for protocol in Protocol::ALL {
        // The value that c1 reads, or 0 if it gets none.
        let outcome = match protocol.play(servers, side, requests).expect("these steps are possible") {
            None => 0,
            Some(answer) if answer.contains('1') => 1,
            Some(_) => 2,
        };
        let claim = if draw.coin() { outcome } else { draw.place(3) };
        let result = match (outcome, protocol) {
            (0, _) => say!("protocols.read.fails", "So the read cannot complete."),
            (1, Protocol::Eventual) => say!(
                "protocols.read.stale",
                "The write has succeeded on the other side, so c1 reads the stale value 1."
            ),
            (1, _) => say!(
                "protocols.read.unchanged",
                "The write cannot complete on the other side, so 1 is still the current value."
            ),
            _ => say!("protocols.read.fresh", "The write has succeeded on the same side, so c1 reads 2."),
        };
        let id = match claim {
            0 => say!("protocols.read.no-value", "With {protocol}, c1 gets no value", protocol = protocol.name()),
            value => {
                say!("protocols.read.value", "With {protocol}, c1 reads {value}", protocol = protocol.name(), value)
            }
        };
        choices.push(DraftChoice { id, is_right: claim == outcome, reason: protocol.reason(servers, side) + result });
    }
    let text = say!(
        "protocols.read.question",
        "The value of x is 1 on all {total} servers. Then a lasting partition separates {one_side} from {other_side}. \
         c2 reaches only the side of {writer_side}, and tries to set x to 2. Much later c1, which reaches only the \
         side of {one_side}, reads x. Two-phase commit runs a read as a transaction on all servers. Which statements \
         are true?",
        total = servers,
        one_side = names_of(side),
        other_side = names_of(rest),
        writer_side = names_of(if is_on_same_side { side } else { rest })
    );
    Draft::new(text, AnswerForm::Several, choices)
}

pub(super) fn draw(draw: &mut Draw, level: u8) -> Option<Draft<Wording>> {
    let servers = draw.pick(if level == 2 { &[4, 5, 6] } else { &[3, 4, 5] });
    let all = NodeSet::first(servers);
    let half = all.len() / 2;
    let all_but_one = all.len() - 1;
    let mut side = draw.subset(all, half, all_but_one);
    if level == 3 {
        return Some(draw_read(draw, servers, side));
    }
    let mut choices = Vec::new();
    for protocol in Protocol::ALL {
        let id = if level == 2 {
            // Each protocol gets a case near its own limit.
            side = match protocol {
                Protocol::TwoPhaseCommit => draw.subset(all, all_but_one, all_but_one + 1),
                Protocol::Eventual => draw.subset(all, 1, half),
                _ => draw.subset(all, half, half + 1),
            };
            say!(
                "protocols.write.case-with-servers",
                "With {protocol}, if c1 reaches {servers}",
                protocol = protocol.name(),
                servers = names_of(side)
            )
        } else {
            say!("protocols.write.case", "With {protocol}", protocol = protocol.name())
        };
        let is_right = protocol.play(servers, side, &[WRITE]).expect("these steps are possible").is_some();
        choices.push(DraftChoice { id, is_right, reason: protocol.reason(servers, side) });
    }
    let rest = all.minus(side);
    let fault = if level == 2 {
        say!(
            "protocols.write.others-down",
            "The servers that c1 reaches can talk to each other, and all others are down."
        )
    } else if draw.coin() {
        say!(
            "protocols.write.partition",
            "A lasting partition separates c1 together with {one_side} from {other_side}.",
            one_side = names_of(side),
            other_side = names_of(rest)
        )
    } else if rest.len() == 1 {
        say!("protocols.write.crash.one", "{server} crashes for good.", server = names_of(rest))
    } else {
        say!("protocols.write.crash.several", "{servers} crash for good.", servers = names_of(rest))
    };
    let cluster =
        say!("protocols.write.cluster", "The servers n1 to {last} keep the same data.", last = NodeId(servers));
    let text = cluster + fault + say!("protocols.write.question", "In which cases does a write of c1 succeed?");
    Some(Draft::new(text, AnswerForm::Several, choices))
}
