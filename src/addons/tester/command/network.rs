//! Plays the network between the nodes of one test, and shows every event to the checker.
//!
//! It only loses, delays or repeats a node's messages, and never invents or alters one. So every run could also have
//! happened on a real network.

use std::collections::{BTreeMap, VecDeque};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use tempfile::TempDir;

use super::adapters::Adapters;
use super::deadline::Deadline;
use super::packet::{Delivery, Packet};
use super::process::{Line, Output, Process, plain_excerpt};
use super::setup::{Patience, Setup, Stop};
use crate::addons::tester::checker::{ClientAnswer, Event, Happening, Kind, MessageChecker, Record, Rule, RuleFinding};
use crate::types::excerpt;

/// The limit on the total size of one test's messages, in megabytes.
pub(super) const MAX_MEGABYTES: usize = 16;
/// Roughly what the events of one message add to a saved run, besides its body.
const BYTES_PER_MESSAGE: usize = 150;
/// The rate limit for requests from one node to another. Requests beyond it are dropped without a trace in the run.
const MAX_REQUESTS_PER_WINDOW: u32 = 30;
const RATE_WINDOW: Duration = Duration::from_millis(100);
/// The most requests that can wait for one node. Beyond that, the oldest is lost.
const MAX_WAITING: usize = 32;
/// The most messages that can be held or delayed at once. Beyond that, the oldest is lost.
const MAX_HELD: usize = 500;
/// A node gets its next request once it has replied to the last one, or after this time.
const REPLY_TIMEOUT: Duration = Duration::from_millis(30);
/// The longest that the network waits for output before it checks its timers and the processes.
const TICK: Duration = Duration::from_millis(2);
/// The client that sends `init`.
const INIT_CLIENT: &str = "c0";

/// What a client asks for.
#[derive(Clone, Copy)]
pub(super) enum ClientOp {
    Read,
    Write,
}

/// A message on its way to a node.
#[derive(Clone)]
pub(super) struct Flight {
    pub(super) packet: Packet,
    /// The JSON that the receiver will read.
    line: String,
    /// When a delayed message arrives. `None` for one that is held.
    due: Option<Instant>,
}

/// A request that a node has been given and has not replied to yet.
#[derive(Clone, Copy)]
struct OpenRequest {
    id: u64,
    delivered_at: Instant,
}

/// The requests on one link in the current window of the rate limit.
struct RateWindow {
    start: Instant,
    requests: u32,
}

#[derive(Default)]
pub(super) struct Node {
    /// `None` while the node is down.
    process: Option<Process>,
    /// How often it has been crashed. This tells the output of its current process from that of earlier ones.
    incarnation: u32,
    /// Whether it has answered `init`.
    pub(super) is_ready: bool,
    /// Requests that have arrived, and wait until the node has dealt with `open_request`.
    waiting: VecDeque<Flight>,
    open_request: Option<OpenRequest>,
    pub(super) output: Output,
}

impl Node {
    pub(super) fn has_unanswered_request(&self) -> bool {
        self.open_request.is_some() || !self.waiting.is_empty()
    }
}

/// Unusual behavior that breaks no rule, but that the report mentions.
#[derive(Clone, Default)]
pub(super) struct Oddities {
    /// The first line on standard output that was not a message.
    pub(super) other_line: Option<String>,
    /// The first receiver that is neither a node nor a client.
    pub(super) unknown_receiver: Option<String>,
    /// Whether a node exceeded the rate limit.
    pub(super) floods: bool,
    /// Whether an answer to a client lacked the `in_reply_to` of its request.
    pub(super) omits_in_reply_to: bool,
}

pub(super) struct Network<'a> {
    pub(super) setup: &'a Setup,
    /// The program's election timeout, by which all waits are scaled.
    pub(super) timeout: Duration,
    pub(super) patience: Patience,
    deadline: Deadline,
    pub(super) nodes: Vec<Node>,
    pub(super) checker: MessageChecker,
    pub(super) record: Record,
    /// All messages from one node to another so far.
    pub(super) packets: Vec<Packet>,
    /// The first answer to each client request, by the request's number. `None` while there is none.
    pub(super) answers: BTreeMap<u64, Option<ClientAnswer>>,
    pub(super) oddities: Oddities,
    /// It stays empty unless the program is a solution of MIT's course.
    pub(super) adapter: Adapters,
    /// The requests with a snapshot that have reached their receiver.
    pub(super) delivered_snapshots: Vec<Flight>,
    /// Decides what happens to each message between two nodes.
    filter: Box<dyn FnMut(&Packet) -> Delivery>,
    /// The nodes that are cut off from the others. They can still reach each other.
    cut_off: Vec<usize>,
    /// The messages that are held or delayed, in the order of sending.
    flights: VecDeque<Flight>,
    /// By sender and receiver.
    rate_windows: BTreeMap<(usize, usize), RateWindow>,
    /// The channel through which all processes deliver their standard output.
    line_sender: SyncSender<Line>,
    line_receiver: Receiver<Line>,
    pub(super) start: Instant,
    next_id: u64,
    bytes: usize,
    /// Fields are dropped in order, so this one comes last: the processes must end before their folder is removed.
    pub(super) folder: TempDir,
}

impl<'a> Network<'a> {
    /// A network whose nodes have not been started yet.
    pub(super) fn new(
        setup: &'a Setup,
        record: Record,
        folder: TempDir,
        patience: Patience,
        deadline: Deadline,
    ) -> Self {
        let mut checker = MessageChecker::new(&record.nodes, record.dialect.clone());
        checker.ignored.clone_from(&setup.ignored);
        checker.ignores_commit_index = setup.ignores_commit_index;
        let (line_sender, line_receiver) = sync_channel(16);
        Network {
            setup,
            timeout: setup.timeout,
            patience,
            deadline,
            nodes: record.nodes.iter().map(|_| Node::default()).collect(),
            checker,
            record,
            packets: Vec::new(),
            answers: BTreeMap::new(),
            oddities: Oddities::default(),
            adapter: Adapters::default(),
            delivered_snapshots: Vec::new(),
            filter: Box::new(|_| Delivery::Pass),
            cut_off: Vec::new(),
            flights: VecDeque::new(),
            rate_windows: BTreeMap::new(),
            line_sender,
            line_receiver,
            start: Instant::now(),
            next_id: 1,
            bytes: 0,
            folder,
        }
    }

    /// Scales all waits and the deadline to an election timeout that has turned out to be at least this long.
    pub(super) fn raise_timeout(&mut self, timeout: Duration) {
        self.timeout = self.timeout.max(timeout);
        self.deadline.scale_to(self.timeout);
    }

    pub(super) fn name(&self, node: usize) -> String {
        self.record.nodes[node].clone()
    }

    /// Starts a node's process, and sends it `init`.
    pub(super) fn start(&mut self, node: usize) -> Result<(), Stop> {
        let name = self.name(node);
        let incarnation = self.nodes[node].incarnation;
        let folder = self.folder.path().join(&name);
        let output = self.nodes[node].output.clone();
        let line_sender = self.line_sender.clone();
        let on_line = move |text| line_sender.send(Line { node, incarnation, text }).is_ok();
        let cannot_start = |error| self.setup.cannot_start(&error);
        std::fs::create_dir_all(&folder).map_err(cannot_start)?;
        let process = Process::start(&self.setup.program, &folder, output, on_line).map_err(cannot_start)?;

        let mut body = json!({ "type": "init", "msg_id": 1, "node_id": name, "node_ids": self.record.nodes });
        if self.setup.is_mit {
            self.configure_adapter(&mut body);
        }
        process.write(&json!({ "id": 0, "src": INIT_CLIENT, "dest": name, "body": body }).to_string());
        self.nodes[node].process = Some(process);
        if incarnation > 0 {
            self.record_event(Happening::Restart { node: name })?;
        }
        Ok(())
    }

    /// Kills a node's process. Its files and its output so far are kept.
    pub(super) fn crash(&mut self, node: usize) -> Result<(), Stop> {
        let mut lost = std::mem::take(&mut self.nodes[node].waiting);
        let incarnation = self.nodes[node].incarnation + 1;
        let output = self.nodes[node].output.clone();
        // Dropping the old state kills the process.
        self.nodes[node] = Node { incarnation, output, ..Node::default() };

        // The next process numbers its requests from the start again, and would mistake a reply to an old request for
        // the reply to a new one. So the node's requests in flight are lost, along with the replies on their way to it.
        let is_stale =
            |packet: &Packet| if packet.meaning.is_reply() { packet.to == node } else { packet.from == node };
        lost.extend(self.take_flights(|flight| is_stale(&flight.packet)));
        self.record_event(Happening::Crash { node: self.name(node) })?;
        for flight in lost {
            self.lose(&flight)?;
        }
        self.fail_calls_to(node);
        Ok(())
    }

    /// Sends a notice to a node's adapter, if it has one and is running.
    pub(super) fn tell_adapter(&self, node: usize, body: Value) {
        if self.setup.is_mit
            && let Some(process) = &self.nodes[node].process
        {
            process.write(&json!({ "src": INIT_CLIENT, "body": body }).to_string());
        }
    }

    /// Replaces the filter for all messages that are sent from now on. Messages that are already held stay held.
    pub(super) fn set_filter(&mut self, filter: impl FnMut(&Packet) -> Delivery + 'static) {
        self.filter = Box::new(filter);
        self.extend_held_calls();
    }

    /// Removes the filter. A partition still applies.
    pub(super) fn pass_all(&mut self) {
        self.set_filter(|_| Delivery::Pass);
    }

    pub(super) fn lose_all(&mut self) {
        self.set_filter(|_| Delivery::Lose);
    }

    /// Cuts these nodes off from all others. This replaces any earlier partition.
    pub(super) fn cut_off(&mut self, nodes: &[usize]) -> Result<(), Stop> {
        self.cut_off = nodes.to_vec();
        self.extend_held_calls();
        let (inside, outside): (Vec<_>, Vec<_>) = (0..self.nodes.len()).partition(|node| nodes.contains(node));
        let names = |side: Vec<usize>| side.into_iter().map(|node| self.name(node)).collect();
        let groups = if nodes.is_empty() { Vec::new() } else { vec![names(inside), names(outside)] };
        self.record_event(Happening::Partition { groups })
    }

    /// Ends the partition. The filter still applies.
    pub(super) fn heal(&mut self) -> Result<(), Stop> {
        self.cut_off(&[])
    }

    /// Delivers the held messages that are wanted, in the order of sending. They cross any partition.
    pub(super) fn release(&mut self, is_wanted: impl Fn(&Packet) -> bool) -> Result<(), Stop> {
        let flights = self.take_flights(|flight| flight.due.is_none() && is_wanted(&flight.packet));
        if self.setup.is_mit {
            let replies = flights.iter().filter_map(|flight| flight.packet.meaning.reply_to);
            self.adapter.released_calls.push(replies.map(|reply| reply.request).collect());
        }
        for flight in flights {
            self.arrive(flight)?;
        }
        Ok(())
    }

    /// Delivers a copy of a held message, which stays held. The copy crosses any partition.
    pub(super) fn deliver_copy(&mut self, held: Packet) -> Result<(), Stop> {
        match self.flights.iter().find(|flight| flight.packet.id == held.id) {
            Some(flight) => self.arrive(flight.clone()),
            None => Ok(()),
        }
    }

    /// Delivers another copy of each of these messages. They cross any partition.
    pub(super) fn deliver_again(&mut self, flights: &[Flight]) -> Result<(), Stop> {
        flights.iter().try_for_each(|flight| self.arrive(flight.clone()))
    }

    /// The messages that are held, oldest first.
    pub(super) fn held(&self) -> impl DoubleEndedIterator<Item = Packet> {
        self.flights.iter().filter(|flight| flight.due.is_none()).map(|flight| flight.packet)
    }

    /// The number that the next client request will get.
    pub(super) fn next_request_number(&self) -> u64 {
        self.answers.len() as u64 + 1
    }

    /// Sends a request from a new client, and returns its number. A write uses that number as its value, so no value is
    /// written twice.
    pub(super) fn ask(&mut self, node: usize, op: ClientOp, key: u64) -> Result<u64, Stop> {
        let number = self.next_request_number();
        let id = self.new_id();
        let client = format!("c{number}");
        let to = self.name(node);
        let body = match op {
            ClientOp::Write => json!({ "type": "write", "msg_id": number, "key": key, "value": number }),
            ClientOp::Read => json!({ "type": "read", "msg_id": number, "key": key }),
        };
        let line = json!({ "id": id, "src": client, "dest": to, "body": body }).to_string();
        self.answers.insert(number, None);
        self.record_event(Happening::Send { id, from: client, to, body })?;
        let is_delivered = self.write_to_process(node, &line);
        self.record_event(if is_delivered { Happening::Deliver { id } } else { Happening::Lose { id } })?;
        Ok(number)
    }

    /// Lets the nodes run until `find` returns a value, or until `limit` has passed. This is the only place that reads
    /// their output, so between two calls a test sees the network stand still.
    pub(super) fn run_until<T>(
        &mut self,
        limit: Duration,
        find: impl Fn(&Self) -> Option<T>,
    ) -> Result<Option<T>, Stop> {
        let end = Instant::now() + limit;
        loop {
            self.setup.check_cancelled()?;
            if self.deadline.has_passed() {
                return Err(Stop::TimedOut);
            }
            let found = find(self);
            if found.is_some() || Instant::now() >= end {
                return Ok(found);
            }
            match self.line_receiver.recv_timeout(TICK) {
                Ok(line) if line.incarnation == self.nodes[line.node].incarnation => self.read_line(line)?,
                // It comes from a process that has been killed since.
                Ok(_) => {}
                Err(_) => self.check_processes()?,
            }
            let now = Instant::now();
            for flight in self.take_flights(|flight| flight.due.is_some_and(|due| due <= now)) {
                self.arrive(flight)?;
            }
            for node in 0..self.nodes.len() {
                self.deliver_next_request(node)?;
            }
        }
    }

    /// Stops the test if a process has exited with an error.
    fn check_processes(&mut self) -> Result<(), Stop> {
        match self.nodes.iter_mut().position(|node| node.process.as_mut().is_some_and(Process::has_failed)) {
            Some(node) => Err(self.stop_for_exit(node)),
            None => Ok(()),
        }
    }

    /// Why the test stops when a node has exited or closed its output. If that happens before the node has ever
    /// started properly, the command or its surroundings are probably wrong. Any later exit breaks a rule.
    fn stop_for_exit(&mut self, node: usize) -> Stop {
        let name = self.name(node);
        let ending = self.nodes[node].process.as_mut().map(Process::ending).unwrap_or_default();
        // A supervisor may send SIGTERM to the nodes as well as to this program.
        if let Err(cancelled) = self.setup.check_cancelled() {
            return cancelled;
        }

        let is_first_start = self.nodes[node].incarnation == 0;
        if is_first_start && self.setup.is_mit && !self.adapter.has_make_returned(node) {
            return Stop::Unusable(format!(
                "{name} {ending} before its first call to Make returned: see its output, and check whether it needs \
                 something that only `go test` provides. It runs in an empty directory, without the files next to its \
                 source"
            ));
        }
        if is_first_start && !self.nodes[node].is_ready {
            return Stop::Unusable(format!(
                "{name} {ending} before responding to `init`: the program must read JSON lines from stdin. Each node \
                 runs in its own empty directory, so build the program first, and pass the files that it needs as \
                 arguments"
            ));
        }

        let likely = "Its output should name the cause. A common one is an index outside the log, after nextIndex has \
                      fallen for each of several late refusals, or after the node has stepped down.";
        let finding = RuleFinding::new(Rule::KeepRunning, format!("{name} {ending}."), likely);
        self.accuse(node, finding.proved_by(self.last_delivered_to(node)))
    }

    /// The ID of the last packet that has reached this node.
    fn last_delivered_to(&self, node: usize) -> Option<u64> {
        let is_for_node = |id: u64| self.packets.iter().any(|packet| packet.id == id && packet.to == node);
        self.record.events.iter().rev().find_map(|event| match event.what {
            Happening::Deliver { id } if is_for_node(id) => Some(id),
            _ => None,
        })
    }

    /// Stops the test with a violation that no message shows, and attaches it to the latest event.
    pub(super) fn accuse(&self, node: usize, finding: RuleFinding) -> Stop {
        let event = self.record.events.len().saturating_sub(1);
        self.adapter.stop_for(RuleFinding { node: Some(self.name(node)), event, ..finding })
    }

    /// Sends the messages in a line of a node's standard output. Anything else in it counts as the node's log output.
    fn read_line(&mut self, line: Line) -> Result<(), Stop> {
        let from = line.node;
        let Some(text) = line.text else { return Err(self.stop_for_exit(from)) };
        // Two threads can put their messages on one line.
        for parsed in serde_json::Deserializer::from_str(&text).into_iter::<Value>() {
            match parsed {
                Ok(message) if message["dest"].is_string() && message["body"].is_object() => {
                    self.send(from, message)?;
                }
                _ => {
                    self.nodes[from].output.push(&text);
                    self.oddities.other_line.get_or_insert_with(|| plain_excerpt(&text));
                    break;
                }
            }
        }
        Ok(())
    }

    /// Records a message that a node has written, and sends it on its way.
    fn send(&mut self, from: usize, mut message: Value) -> Result<(), Stop> {
        let dest = message["dest"].as_str().unwrap_or_default().to_string();
        let mut body = message["body"].clone();
        // The Go adapter sends the arguments a second time, in an encoding that only Go reads. The receiver needs that
        // copy, but the checker and the saved run don't.
        let mut carries_snapshot = false;
        if let Some(fields) = body.as_object_mut() {
            fields.remove("gob");
            // It also marks the messages that contain one of its snapshots, whatever their fields are called.
            carries_snapshot = self.setup.is_mit && fields.remove("carries_snapshot").is_some();
        }
        let Some(to) = self.checker.node(&dest) else { return self.send_to_client(from, dest, body) };
        if self.checker.is_request(&body) && !self.admit_request(from, to) {
            self.fail_call(from, to, &body);
            return Ok(());
        }
        let id = self.new_id();
        self.count_bytes(&body)?;
        self.record_event(Happening::Send { id, from: self.name(from), to: dest, body })?;
        // Maelstrom numbers each message, and some programs insist on that.
        message["id"] = id.into();
        let mut packet = Packet { id, from, to, meaning: self.checker.meaning(id) };
        if carries_snapshot && packet.meaning.kind != Kind::Append {
            packet.meaning.kind = Kind::Snapshot;
        }
        if let Some(reply_to) = packet.meaning.reply_to {
            // The sender is ready for its next request.
            self.nodes[from].open_request.take_if(|open| open.id == reply_to.request);
        }
        let line = message.to_string();
        if from == to {
            // No network fault can affect a node's message to itself, and no test may take it for one to a peer.
            return self.arrive(Flight { packet, line, due: None });
        }
        self.packets.push(packet);
        self.route(packet, line)
    }

    /// Handles a message to anyone who is not a node. An answer reaches its client at once, and only the first counts.
    fn send_to_client(&mut self, from: usize, client: String, body: Value) -> Result<(), Stop> {
        if client == INIT_CLIENT {
            if body["type"] == "init_ok" {
                self.nodes[from].is_ready = true;
            } else if self.setup.is_mit {
                self.on_notice(from, body)?;
            }
            return Ok(());
        }
        let number = client.strip_prefix('c').and_then(|number| number.parse().ok());
        let Some(answer) = number.and_then(|number| self.answers.get_mut(&number)) else {
            self.oddities.unknown_receiver.get_or_insert_with(|| excerpt(&client).into_owned());
            return Ok(());
        };
        if answer.is_some() {
            return Ok(());
        }
        *answer = Some(ClientAnswer::of(&body));
        // Each client sends one request, whose `msg_id` is the client's number.
        self.oddities.omits_in_reply_to |= body["in_reply_to"].as_u64() != number;
        let id = self.new_id();
        self.count_bytes(&body)?;
        self.record_event(Happening::Send { id, from: self.name(from), to: client, body })?;
        self.record_event(Happening::Deliver { id })
    }

    /// Counts a request against the rate limit of its link, and returns whether it is within that limit.
    fn admit_request(&mut self, from: usize, to: usize) -> bool {
        let new_window = || RateWindow { start: Instant::now(), requests: 0 };
        let window = self.rate_windows.entry((from, to)).or_insert_with(new_window);
        if window.start.elapsed() > RATE_WINDOW {
            *window = new_window();
        }
        window.requests += 1;
        let is_within_limit = window.requests <= MAX_REQUESTS_PER_WINDOW;
        self.oddities.floods |= !is_within_limit;
        is_within_limit
    }

    /// Adds a message to the size of the run, and stops the test if that exceeds the limit.
    fn count_bytes(&mut self, body: &Value) -> Result<(), Stop> {
        self.bytes += body.to_string().len() + BYTES_PER_MESSAGE;
        if self.bytes > MAX_MEGABYTES << 20 { Err(Stop::Full) } else { Ok(()) }
    }

    /// Applies the filter and the partition to a message between two nodes.
    fn route(&mut self, packet: Packet, line: String) -> Result<(), Stop> {
        let chosen = (self.filter)(&packet);
        let crosses_partition = self.cut_off.contains(&packet.from) != self.cut_off.contains(&packet.to);
        let delivery = if crosses_partition && chosen != Delivery::Hold {
            // Holding takes precedence, so that a test can collect an isolated node's messages and deliver them later.
            Delivery::Lose
        } else {
            chosen
        };
        let flight = |due| Flight { packet, line: line.clone(), due };
        match delivery {
            Delivery::Pass => self.arrive(flight(None)),
            Delivery::Lose => self.lose(&flight(None)),
            Delivery::Hold => self.hold_back(flight(None)),
            Delivery::Delay(time) => self.hold_back(flight(Some(Instant::now() + time))),
            Delivery::Repeat => {
                self.arrive(flight(None))?;
                self.arrive(flight(None))
            }
        }
    }

    fn lose(&mut self, flight: &Flight) -> Result<(), Stop> {
        let Packet { id, from, to, .. } = flight.packet;
        if self.setup.is_mit {
            let message: Value = serde_json::from_str(&flight.line).expect("the line was made from JSON");
            self.fail_call(from, to, &message["body"]);
        }
        self.record_event(Happening::Lose { id })
    }

    fn hold_back(&mut self, flight: Flight) -> Result<(), Stop> {
        self.flights.push_back(flight);
        if self.flights.len() > MAX_HELD
            && let Some(oldest) = self.flights.pop_front()
        {
            self.lose(&oldest)?;
        }
        Ok(())
    }

    /// Removes the wanted ones from the held and delayed messages, and returns them in order.
    fn take_flights(&mut self, is_wanted: impl Fn(&Flight) -> bool) -> VecDeque<Flight> {
        let (taken, remaining) = std::mem::take(&mut self.flights).into_iter().partition(is_wanted);
        self.flights = remaining;
        taken
    }

    /// Hands a message to its receiver. Raft's requests go through a queue and are delivered one at a time, so that the
    /// checker can tell what a node knew when it replied.
    fn arrive(&mut self, flight: Flight) -> Result<(), Stop> {
        let Packet { to, meaning, .. } = flight.packet;
        let is_raft_request = !meaning.is_reply() && meaning.kind != Kind::Other;
        // A node that is down has no queue. Delivering to it loses the message.
        let is_down = self.nodes[to].process.is_none();
        if !is_raft_request || is_down {
            return self.deliver(flight);
        }
        let waiting = &mut self.nodes[to].waiting;
        waiting.push_back(flight);
        if waiting.len() > MAX_WAITING
            && let Some(oldest) = waiting.pop_front()
        {
            self.lose(&oldest)?;
        }
        self.deliver_next_request(to)
    }

    /// Delivers the oldest request in a node's queue, unless the node is still busy with the previous one.
    fn deliver_next_request(&mut self, to: usize) -> Result<(), Stop> {
        let node = &mut self.nodes[to];
        let is_busy = node.open_request.is_some_and(|open| open.delivered_at.elapsed() < REPLY_TIMEOUT);
        if !node.is_ready || is_busy {
            return Ok(());
        }
        let Some(flight) = node.waiting.pop_front() else { return Ok(()) };
        node.open_request = Some(OpenRequest { id: flight.packet.id, delivered_at: Instant::now() });
        self.deliver(flight)
    }

    fn deliver(&mut self, flight: Flight) -> Result<(), Stop> {
        let packet = flight.packet;
        if !self.write_to_process(packet.to, &flight.line) {
            return self.lose(&flight);
        }
        if packet.is_request(Kind::Snapshot) {
            self.delivered_snapshots.push(flight);
        }
        self.record_event(Happening::Deliver { id: packet.id })
    }

    /// Writes a message to a node's standard input. Returns false if the node is not running or has stopped reading.
    fn write_to_process(&self, to: usize, line: &str) -> bool {
        let node = &self.nodes[to];
        node.is_ready && node.process.as_ref().is_some_and(|process| process.write(line))
    }

    fn new_id(&mut self) -> u64 {
        let id = self.next_id;
        self.next_id += 1;
        id
    }

    /// Adds an event to the run and shows it to the checker. Stops the test if it breaks a rule, or shows that the
    /// program can't be tested.
    pub(super) fn record_event(&mut self, what: Happening) -> Result<(), Stop> {
        let event = Event { at: u64::try_from(self.start.elapsed().as_micros()).unwrap_or(u64::MAX), what };
        let finding = self.checker.observe(&event);
        self.record.events.push(event);
        // An InstallSnapshot may look like another request, but no message is judged once there are snapshots.
        if !self.checker.has_snapshots() {
            self.check_program_is_understood()?;
        }
        match finding {
            Some(finding) => Err(self.adapter.stop_for(finding)),
            None => Ok(()),
        }
    }

    /// Stops the test if the checker has misread the program, which takes precedence over any finding.
    fn check_program_is_understood(&self) -> Result<(), Stop> {
        if self.checker.began_with_entries() {
            return Err(Stop::Unusable(
                "a node started with the log of an earlier run: keep its files in its working directory, which is \
                 empty at the start of each test"
                    .to_string(),
            ));
        }
        if let [one, other, ..] = Vec::from_iter(&self.checker.recognition.vote_types)[..] {
            return Err(Stop::Unusable(format!(
                "the message types `{one}` and `{other}` both look like RequestVote: specify which one is the \
                 pre-vote with `--field TYPE=preVote`"
            )));
        }
        Ok(())
    }
}
