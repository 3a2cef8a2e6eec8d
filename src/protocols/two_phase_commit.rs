//! Two-phase commit: every server must agree to each write.
//!
//! n1 is the coordinator, and carries out one transaction after another. First it asks all servers to prepare, and each
//! promises on its disk that it can commit. When all have promised, the coordinator commits, and tells them. If an
//! answer is missing for too long, it aborts the transaction, and the client has to ask again.
//!
//! So every server has every write, but one crash stops all of them. If the coordinator crashes after a server has
//! promised, that server can neither commit nor abort: it does not know what the coordinator has told the others. It is
//! blocked until the coordinator is back. Raft and Paxos need only a majority, and so avoid this.

use std::collections::VecDeque;
use std::sync::Arc;

use crate::kv::{Command, Request};
use crate::node::{Context, Entry, Member, Node};
use crate::protocol::view::{CommitWords, MessageView, MessageWord, Shape};
use crate::protocol::{
    Claims, ClusterState, Mechanism, Point, Sentence, StatedRule, Topic, already_counted, claim, known_request, reason,
};
use crate::types::{ClientId, NodeId, NodeSet};

const COORDINATOR: NodeId = NodeId(1);
/// How long the coordinator waits for all promises, in milliseconds.
const PATIENCE: u64 = 200;

/// What a server keeps on disk.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// All committed writes, and perhaps a prepared one.
    log: Vec<Entry>,
    committed: usize,
    /// The number of the last transaction.
    last: u64,
}

/// The messages. They name the number of a transaction.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// Can you commit this as the entry after the first `before`?
    Prepare { number: u64, before: usize, request: Arc<Request> },
    /// Yes, whatever happens.
    Promise { number: u64 },
    /// So many entries are committed. If the transaction is not among them, it is aborted.
    Decision { number: u64, committed: usize },
}

/// A server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct TwoPhaseCommit {
    id: NodeId,
    disk: Disk,
    /// As the coordinator: the requests that wait for their turn.
    queue: VecDeque<Arc<Request>>,
    /// As the coordinator: who has promised.
    promises: NodeSet,
}

impl TwoPhaseCommit {
    fn is_prepared(&self) -> bool {
        self.disk.log.len() > self.disk.committed
    }

    /// The command of the transaction that is not decided yet.
    fn prepared(&self) -> Option<&Command> {
        self.disk.log.last().filter(|_| self.is_prepared()).map(|entry| &entry.request.command)
    }

    /// The coordinator begins the next transaction.
    fn begin_next(&mut self, context: &mut Context<Self>) {
        // Without a new transaction, it repeats its last decision, because the message can get lost.
        context.set_heartbeat(PATIENCE);
        let Some(request) = self.queue.pop_front() else { return };
        self.disk.last += 1;
        let number = self.disk.last;
        let before = self.disk.committed;
        self.disk.log.push(Entry { epoch: 0, request: request.clone() });
        context.save(self.disk.clone());
        context.send_to_all(Message::Prepare { number, before, request });
        self.promises = NodeSet::EMPTY;
    }

    /// When all have promised, the coordinator writes its decision to disk. Only then it counts.
    fn add_promise(&mut self, from: NodeId, context: &mut Context<Self>) {
        let is_new = self.promises.insert(from);
        if is_new && self.promises == context.all().collect() {
            context.stop_timer();
            context.save(Disk { committed: self.disk.log.len(), ..self.disk.clone() });
        }
    }

    /// Tells everybody what is committed. A transaction without a decision is aborted.
    fn decide(&mut self, context: &mut Context<Self>) {
        let number = self.disk.last;
        let committed = self.disk.committed;
        if self.is_prepared() {
            self.disk.log.truncate(committed);
            context.save(self.disk.clone());
        }
        context.send_to_all(Message::Decision { number, committed });
        self.begin_next(context);
    }
}

impl Node for TwoPhaseCommit {
    const NAME: &'static str = "two_phase_commit";
    const TITLE: &'static str = "Two-phase commit";
    const SENTENCE: &'static str = "Every server must promise each write before it is committed.";
    const ROLES: [&'static str; 2] = ["coordinator", "participant"];
    const COMMIT_WORDS: CommitWords =
        CommitWords { committed: "committed", uncommitted: "prepared", index: "last commit" };
    const MESSAGES: &'static [MessageWord] = &[
        MessageWord { name: "Prepare", shape: Shape::Square, reply: false, sentence: "Can you commit this write?" },
        MessageWord { name: "Promise", shape: Shape::Square, reply: true, sentence: "Yes, whatever happens." },
        MessageWord {
            name: "Decision",
            shape: Shape::Diamond,
            reply: false,
            sentence: "Commit this write, or forget it.",
        },
    ];
    const WHY_DROPPED: Option<&'static str> = Some("has aborted it, because not all servers voted in time");

    type Message = Message;
    type Disk = Disk;

    fn show_message(message: &Message, view: &mut MessageView) {
        if let Message::Prepare { request, .. } = message {
            view.label = request.command.to_string();
        }
    }

    /// Only the coordinator knows that nothing was decided before its crash, so only it can abort.
    fn start(disk: &Disk, context: &mut Context<Self>) -> Self {
        let id = context.id();
        let disk = disk.clone();
        let mut server = TwoPhaseCommit { id, disk, queue: VecDeque::new(), promises: NodeSet::EMPTY };
        if id == COORDINATOR {
            if let Some(command) = server.prepared() {
                context.explain(|| abort_after_crash(server.disk.last, command));
            }
            server.decide(context);
        }
        server
    }

    /// The coordinator has waited long enough.
    fn timeout(&mut self, context: &mut Context<Self>) {
        if let Some(command) = self.prepared() {
            let missing = context.all().filter(|id| !self.promises.contains(*id)).collect();
            context.explain(|| abort_at_deadline(self.disk.last, command, missing));
        } else {
            context.explain_detail(|| {
                reason!("decision-repeated"(), "has no open transaction, and tells the others again what is committed")
            });
        }
        self.decide(context);
    }

    fn request(&mut self, request: Arc<Request>, context: &mut Context<Self>) {
        if self.id != COORDINATOR {
            return context.redirect(&request, Some(COORDINATOR));
        }
        let is_same = |other: &Arc<Request>| other.origin == request.origin;
        if !self.queue.iter().any(is_same) && !self.disk.log.iter().any(|entry| is_same(&entry.request)) {
            self.queue.push_back(request);
        } else {
            context.explain_detail(known_request);
        }
        if !self.is_prepared() {
            self.begin_next(context);
        }
    }

    fn saved(&mut self, disk: &Disk, context: &mut Context<Self>) {
        if self.id != COORDINATOR || disk.last != self.disk.last || !self.is_prepared() {
            return;
        }
        if disk.committed == self.disk.log.len() {
            self.disk.committed = disk.committed;
            self.decide(context);
        } else if disk.log.len() > disk.committed {
            self.add_promise(self.id, context);
        }
    }

    fn deliver(&mut self, from: NodeId, message: Message, context: &mut Context<Self>) {
        match message {
            Message::Prepare { number, before, request } if number > self.disk.last => {
                context.explain(|| vote(number, &request.command));
                // The coordinator has committed everything before, and this server has promised all of it.
                self.disk.log.truncate(before);
                self.disk.log.push(Entry { epoch: 0, request });
                self.disk.committed = before;
                self.disk.last = number;
                context.save(self.disk.clone());
                context.send(from, Message::Promise { number });
            }
            Message::Promise { number } if number == self.disk.last && self.is_prepared() => {
                if self.promises.contains(from) {
                    context.explain_detail(already_counted);
                } else {
                    let needed = context.all().collect::<NodeSet>().len();
                    context.explain(|| tally(number, self.promises.len() + 1, needed));
                }
                self.add_promise(from, context);
            }
            Message::Decision { number, committed } if number >= self.disk.last => {
                if let Some(command) = self.prepared() {
                    context.explain(|| outcome(self.disk.last, command, committed >= self.disk.log.len()));
                } else if committed == self.disk.committed {
                    context.explain_detail(|| {
                        reason!("nothing-to-decide"(), "has nothing to commit or abort: it waits for no decision")
                    });
                }
                let before = self.disk.clone();
                self.disk.log.truncate(committed);
                self.disk.committed = committed;
                self.disk.last = number;
                if self.disk != before {
                    context.save(self.disk.clone());
                }
            }
            // Messages of earlier transactions have no effect.
            Message::Promise { number } => context.explain_detail(|| {
                reason!("transaction-closed"(transaction = number), "ignores it: transaction {transaction} is over")
            }),
            Message::Prepare { number, .. } | Message::Decision { number, .. } => {
                context.explain_detail(|| known_transaction(number, self.disk.last));
            }
        }
    }

    fn leader(&self) -> Option<NodeId> {
        Some(COORDINATOR)
    }

    fn log(&self) -> &[Entry] {
        &self.disk.log
    }

    fn committed(&self) -> usize {
        self.disk.committed
    }

    fn has_queued(&self, client: ClientId, number: u64) -> bool {
        self.queue.iter().any(|request| request.origin == Some((client, number)))
    }

    fn can_serve(server: NodeId, reached: usize, all: usize) -> bool {
        server == COORDINATOR && reached == all
    }

    fn rule_for(mechanism: Mechanism) -> Option<StatedRule> {
        let text = match mechanism {
            Mechanism::Election | Mechanism::NeedsLeader => {
                "Only the coordinator decides, and no other server takes its place."
            }
            Mechanism::Commit => {
                "The coordinator commits a request only once every server has voted for it, with its vote on disk."
            }
            Mechanism::Replication => "A server learns the outcome of a request only from the coordinator.",
            _ => return None,
        };
        Some(StatedRule::new("", text))
    }

    fn own_claims(state: &ClusterState<'_, Member<Self>>, topic: Topic<'_>) -> Claims {
        let mut claims = Claims::default();
        match topic {
            Topic::Unreached(nodes) => explain_blocking(state, nodes, &mut claims),
            Topic::Withdrawn { node: COORDINATOR, command, at, restarted } => {
                let why = if restarted { "it had crashed before deciding" } else { "a vote was still missing" };
                let claim = claim!(
                    "aborted"(command = command.to_string(), at, restarted),
                    "At {at}, the coordinator aborted `{command}`, because {}.",
                    why
                );
                claims.add("", claim);
            }
            _ => {}
        }
        claims
    }
}

fn vote(transaction: u64, command: &Command) -> Sentence {
    reason!("votes-to-commit"(transaction, command), "votes to commit transaction {transaction}, `{command}`")
}

fn tally(transaction: u64, votes: u32, needed: u32) -> Sentence {
    reason!(
        "transaction-votes"(transaction, votes, needed),
        "has {votes} of the {needed} votes that transaction {transaction} needs"
    )
}

/// A participant learns what has become of the transaction that it has promised.
fn outcome(transaction: u64, command: &Command, commits: bool) -> Sentence {
    let acts = if commits { "commits" } else { "aborts" };
    reason!("transaction-decided"(transaction, command, commits), "{} transaction {transaction}, `{command}`", acts)
}

fn abort_at_deadline(transaction: u64, command: &Command, missing: NodeSet) -> Sentence {
    reason!(
        "deadline-missed"(transaction, command, missing = missing.to_string()),
        "reaches the deadline of transaction {transaction} without the {} of {}, and aborts `{command}`",
        missing.verb("vote", "votes"),
        missing
    )
}

fn abort_after_crash(transaction: u64, command: &Command) -> Sentence {
    reason!(
        "undecided-at-crash"(transaction, command),
        "aborts transaction {transaction}, `{command}`: its disk has no decision to commit it"
    )
}

fn known_transaction(transaction: u64, last: u64) -> Sentence {
    if transaction == last {
        return reason!("transaction-known"(transaction), "ignores it: it already knows of transaction {transaction}");
    }
    reason!(
        "transaction-outdated"(transaction, last),
        "ignores it: it is about transaction {transaction}, and transaction {last} has begun since"
    )
}

/// Says which of the servers that hear nothing from the coordinator have promised a request, and which one.
fn explain_blocking(state: &ClusterState<'_, Member<TwoPhaseCommit>>, unreached: NodeSet, out: &mut Claims) {
    let promised_by = |id: NodeId| {
        let server = &state.nodes[id.index()].as_ref()?.node;
        // A promise is sent only once it is on disk.
        let has_promised = server.is_prepared() && server.disk == state.disks[id.index()].0;
        server.disk.log.last().filter(|_| has_promised && id != COORDINATOR)
    };

    let mut told = NodeSet::EMPTY;
    for id in unreached.iter() {
        let Some(entry) = promised_by(id).filter(|_| !told.contains(id)) else { continue };
        let nodes: NodeSet = unreached.iter().filter(|other| promised_by(*other) == Some(entry)).collect();
        let claim = claim!(
            "blocked"(nodes, command = entry.request.command),
            "{nodes} {} voted for `{command}` and {} blocked: without the coordinator's decision, {} may neither \
             commit nor abort it.",
            nodes.verb("has", "have"),
            nodes.verb("is", "are"),
            nodes.verb("it", "they")
        );
        out.state(Point::Blocked(nodes), "", claim);
        told = told.or(nodes);
    }
}
