//! The smallest complete protocol: a key-value store on a single server, without replication.
//!
//! Read this file first to learn how to write a protocol. It has all the parts that the simulation needs, in the order
//! in which you would write them:
//!
//! 1. the state of a node in memory: [`SingleServer`];
//! 2. what surrounds it: settings ([`Config`]), disk ([`Disk`]), messages ([`Message`]) and timers ([`Timer`]);
//! 3. the events that it reports to observers: [`Note`];
//! 4. its rules: [`Protocol`], above all [`Protocol::handle`];
//! 5. hashes of its state for the model checker: [`Explorable`].
//!
//! The server appends each request to its log, applies it to the store, and answers as soon as the entry is on disk.
//! After a crash it replays the log. So an answered request is never lost, but clients have to wait while the server is
//! down. `multi_paxos` and `raft` solve this with more servers. The server does not recognize retries either: it
//! applies a request again if the client sends it again.

use std::sync::Arc;

use crate::kv::{Outcome, Request, ShownKeys, Store, error_kind, outcome_text, schedule_text};
use crate::protocol::explore::{Explorable, TimerKind};
use crate::protocol::view::{
    AppliedRequest, CommitWords, DescribeMessage, DescribeNote, Description, Epoch, EventText, Fact, MessageView,
    MessageWord, NodeView, RoleMark, RoleWord, Shape, Slot, SlotKind, Vocabulary, Weight, Window, phrase,
};
use crate::protocol::{
    Answer, ClusterState, Durable, Effects, Explanation, FromSizes, Input, Invariant, NodeChange, ProcessKind,
    Protocol, TimerName, node_id, note_that, reason, storable,
};
use crate::rng::StableHasher;
use crate::types::{ClientId, NodeId, PersistentVec};

/// The state of the server in memory. A crash deletes it, and [`Protocol::from_disk`] restores it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct SingleServer {
    /// All requests in the order of their arrival.
    log: PersistentVec<Arc<Request>>,
    /// How many entries of the log are on disk.
    flushed: u64,
    /// The key-value store after all requests in the log.
    store: Store,
}

/// The settings of the protocol: none. Most protocols have at least the number of nodes here.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Config;

impl FromSizes for Config {
    const PROCESSES: &'static [ProcessKind] =
        &[ProcessKind { name: "num_servers", label: "servers", min: 1, max: 1, value: 1 }];

    fn from_sizes(_: &[u8]) -> Config {
        Config
    }
}

/// The data on disk: the part of the log that a crash does not delete.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    log: PersistentVec<Arc<Request>>,
}

impl Durable for Disk {
    /// Each write appends one request to the log.
    type Write = Arc<Request>;
    /// After each write, the server learns how many entries are on disk.
    type Receipt = u64;

    fn write(&mut self, request: &Arc<Request>) -> u64 {
        self.log.push(request.clone());
        self.log.len() as u64
    }

    fn describe(request: &Arc<Request>) -> String {
        request.command.to_string()
    }
}

/// The messages between nodes: none, since there is only one node. An enum without variants has no values, so the
/// functions below can never run.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Message {}

impl DescribeMessage for Message {
    fn kind(&self) -> &'static str {
        match *self {}
    }

    fn bytes(&self) -> u64 {
        match *self {}
    }

    fn view(&self) -> MessageView {
        match *self {}
    }
}

/// The timers of the server: none, since it never waits for another node.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[non_exhaustive]
pub enum Timer {}

impl TimerName for Timer {
    const ALL: &'static [Self] = &[];

    fn name(self) -> &'static str {
        match self {}
    }
}

/// An event that the server reports to observers. Notes never change how the server behaves.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Note {
    /// The server applied a request: its position in the log, the request, and the result.
    Applied(u64, Arc<Request>, Outcome),
    /// The server restarted and replayed its log up to this position.
    Replayed(u64),
}

impl DescribeNote for Note {
    fn applied_request(&self) -> Option<AppliedRequest> {
        let Note::Applied(slot, request, outcome) = self else { return None };
        Some(AppliedRequest { slot: *slot, in_log: true, request: request.clone(), outcome: Some(outcome.clone()) })
    }

    fn describe(&self) -> EventText {
        self.describe_with_kind().write(&node_id).2
    }

    fn describe_with_kind(&self) -> Description {
        let sentence = match self {
            Note::Applied(_, request, outcome) => {
                let command = &request.command;
                let result = schedule_text(command, outcome);
                note_that(reason!(
                    "request-run"(result, command, outcome = outcome_text(outcome), error = error_kind(outcome)),
                    "{result}"
                ))
            }
            Note::Replayed(last) => note_that(reason!("log-replayed"(last), "replays its log up to entry {last}")),
        };
        Description { weight: Weight::Story, section: "", landmark: None, sentence }
    }
}

impl SingleServer {
    /// Appends a request to the log, applies it and answers it.
    fn execute(&mut self, request: Arc<Request>, out: &mut Effects<Self>) {
        self.log.push(request.clone());
        out.persist(request.clone());
        let outcome = self.store.execute(&request);
        out.note(Note::Applied(self.last_slot(), request.clone(), outcome.clone()));
        // The simulation holds the answer back until the write above is on disk.
        out.reply(&request, Answer::Done(outcome));
    }
}

impl Protocol for SingleServer {
    type Config = Config;
    type Durable = Disk;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;
    /// There are no invariants, so there is nothing to remember for them.
    type InvariantState = ();

    const VOCABULARY: Vocabulary = Vocabulary {
        protocol: "single_server",
        title: "Single server",
        sentence: "One server stores all data: simple and fast, but unavailable while the server is down.",
        epoch: "",
        slots: "log",
        slot: "position",
        committed: "flushed",
        applied: "applied",
        next: "",
        matched: "",
        main_timer: None,
        lead_attempts: "",
        roles: &[RoleWord {
            name: "server",
            mark: RoleMark::Crown,
            sentence: "Writes each request to its log, applies it and answers.",
        }],
        messages: &[
            MessageWord { name: "request", shape: Shape::Tag, reply: false, sentence: "A client sends a command." },
            MessageWord { name: "answer", shape: Shape::Tag, reply: true, sentence: "The server returns the result." },
        ],
        admin_commands: &[],
        reads: &[],
        can_add_nodes: false,
        membership_labels: &[],
    };

    const COMMIT_WORDS: CommitWords =
        CommitWords { committed: "on disk", uncommitted: "not on disk", index: "last on disk" };

    fn why_not_linearizable(_: &Config) -> Option<&'static str> {
        Some(phrase::RUNS_TWICE.text)
    }

    fn node_count(_: &Config) -> u8 {
        1
    }

    fn node_name(_: &Config, _: NodeId) -> String {
        "server".to_string()
    }

    fn client_endpoints(_: &Config) -> Vec<NodeId> {
        vec![NodeId(1)]
    }

    /// Replays the log that survived the crash. At the beginning of a run it is empty.
    fn from_disk(_: NodeId, _: &Config, durable: &Disk, out: &mut Effects<Self>) -> Self {
        let mut store = Store::default();
        for request in durable.log.iter() {
            let _ = store.execute(request);
        }
        let flushed = durable.log.len() as u64;
        if flushed > 0 {
            out.note(Note::Replayed(flushed));
        }
        SingleServer { log: durable.log.clone(), flushed, store }
    }

    fn handle(&mut self, _: &Config, input: Input<Self>, out: &mut Effects<Self>) {
        match input {
            Input::Request(request) => self.execute(request, out),
            Input::Requests(requests) => requests.into_iter().for_each(|request| self.execute(request, out)),
            // The receipt of `Disk::write`.
            Input::Flushed(count) => self.flushed = count,
            // These inputs cannot occur: there are no messages and no timers.
            Input::Deliver { message, .. } => match message {},
            Input::Timeout(timer) => match timer {},
            // There are no admin commands and no options.
            Input::AdminCommand(_) | Input::ConfigChanged => {}
        }
    }

    fn last_slot(&self) -> u64 {
        self.log.len() as u64
    }

    /// With one server, an entry is committed as soon as it is on disk.
    fn committed(&self) -> u64 {
        self.flushed
    }

    fn is_leader(&self) -> bool {
        true
    }

    fn epoch(&self) -> u64 {
        0
    }

    fn observe(&self, config: &Config, window: Window) -> NodeView {
        self.observe_keys(config, window, ShownKeys::All)
    }

    fn observe_keys(&self, _: &Config, window: Window, keys: ShownKeys<'_>) -> NodeView {
        let first = usize::try_from(window.from.saturating_sub(1)).unwrap_or(usize::MAX);
        let last = self.last_slot();
        let indexes = window.from.max(1)..=last;
        let shown = indexes.zip(self.log.range(first)).take_while(|(index, _)| window.shows(*index));
        let slots = shown.map(|(index, request)| Slot {
            index,
            epoch: Epoch { number: 0, text: String::new() },
            kind: SlotKind::Command,
            text: request.command.to_string(),
            digest: format!("{:016x}", request.digest()),
            committed: false,
        });
        NodeView {
            slots: slots.collect(),
            last_slot: last,
            committed: self.flushed,
            applied: last,
            store: Some(self.store.texts(keys)),
            facts: vec![Fact::new("requests handled", last), Fact::new("safe on disk", self.flushed)],
            ..NodeView::new("server", RoleMark::Crown)
        }
    }

    fn slot_of(&self, origin: (ClientId, u64)) -> Option<u64> {
        let index = self.log.iter().rposition(|request| request.origin == Some(origin))?;
        Some(index as u64 + 1)
    }

    fn explain_uncommitted(state: &ClusterState<'_, Self>, slot: u64, _: Option<NodeId>) -> Explanation {
        match &state.nodes[0] {
            None => Explanation::because("", storable!("The server is down.")),
            Some(server) if server.last_slot() < slot => {
                let last = server.last_slot();
                Explanation::because("", storable!("The server has no entry {slot}: its log ends with entry {last}."))
            }
            Some(_) => Explanation::because("", storable!("Entry {slot} is not on the server's disk yet.")),
        }
    }

    fn explain_no_leader(_: &ClusterState<'_, Self>) -> Explanation {
        Explanation::because("", storable!("The server is down, and there is no other server."))
    }

    /// None: there are no other nodes to compare the server with.
    fn invariants() -> &'static [Invariant<Self>] {
        &[]
    }

    fn remember(_: &mut (), _: &NodeChange<'_, Self>) {}
}

impl Explorable for SingleServer {
    fn timer_kind(timer: Timer) -> TimerKind {
        match timer {}
    }

    fn fold_invariant_state((): &(), _: &mut StableHasher) {}
}
