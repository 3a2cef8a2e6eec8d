//! Plays the network between the nodes of one test, and shows every event to the referee.
//!
//! It never makes up or changes a node's message, and only loses, delays or repeats it. So every run could have
//! happened.

use std::collections::{BTreeMap, VecDeque};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use tempfile::TempDir;

use super::packet::{Fate, Packet};
use super::process::{Line, Output, Process};
use super::setup::{Setup, Stop};
use crate::referee::{ClientAnswer, Event, Finding, Happening, Kind, Record, Referee, Rule};
use crate::types::excerpt;

/// The most that the messages of one test may have, in megabytes.
pub(super) const MAX_MEGABYTES: usize = 16;
/// Of the requests from one node to another, so many in a tenth of a second are taken. The rest leave no trace.
const BURST: (u32, Duration) = (30, Duration::from_millis(100));
/// So many requests wait for a node, and so many messages are held. Older ones are lost.
const MAX_WAITING: usize = 32;
const MAX_HELD: usize = 500;
/// A node gets its next request when it has answered the last one, or after this time.
const ANSWER_TIME: Duration = Duration::from_millis(30);
const TICK: Duration = Duration::from_millis(2);
/// The client that sends `init`.
const STARTER: &str = "c0";

struct Flight {
    packet: Packet,
    line: String,
    /// None while it is held.
    due: Option<Instant>,
}

#[derive(Default)]
pub(super) struct Node {
    /// None while it is down.
    process: Option<Process>,
    life: u32,
    /// Whether it has answered `init`.
    pub(super) is_ready: bool,
    waiting: VecDeque<Flight>,
    /// The request that it is handling, and since when.
    busy: Option<(u64, Instant)>,
    pub(super) output: Output,
}

/// What a program did besides Raft.
#[derive(Clone, Default)]
pub(super) struct Oddities {
    /// The first line on standard output that was no message.
    pub(super) other_line: Option<String>,
    /// The first receiver that is neither a node nor a client.
    pub(super) stranger: Option<String>,
    /// Whether a node sent more requests than are taken.
    pub(super) floods: bool,
}

pub(super) struct Network<'a> {
    pub(super) setup: &'a Setup,
    /// The program's election timeout, by which all waits are scaled.
    pub(super) timeout: Duration,
    pub(super) nodes: Vec<Node>,
    pub(super) referee: Referee,
    pub(super) record: Record,
    /// All messages between nodes so far.
    pub(super) packets: Vec<Packet>,
    /// For each request of a client, its first answer.
    pub(super) answers: BTreeMap<u64, Option<ClientAnswer>>,
    pub(super) oddities: Oddities,
    /// Decides about the messages that no partition stops.
    filter: Box<dyn FnMut(&Packet) -> Fate>,
    /// The nodes that are cut off from the others.
    apart: Vec<usize>,
    flights: VecDeque<Flight>,
    bursts: BTreeMap<(usize, usize), (u32, Instant)>,
    lines: (SyncSender<Line>, Receiver<Line>),
    start: Instant,
    next_id: u64,
    bytes: usize,
    /// Last, so that it is removed when the processes have ended.
    pub(super) folder: TempDir,
}

impl<'a> Network<'a> {
    /// Its nodes are still down.
    pub(super) fn new(setup: &'a Setup, record: Record, folder: TempDir) -> Self {
        let mut referee = Referee::new(&record.nodes, record.fields.clone());
        referee.ignored.clone_from(&setup.ignored);
        referee.ignores_commit_index = setup.ignores_commit_index;
        Network {
            setup,
            timeout: setup.timeout,
            nodes: record.nodes.iter().map(|_| Node::default()).collect(),
            referee,
            record,
            packets: Vec::new(),
            answers: BTreeMap::new(),
            oddities: Oddities::default(),
            filter: Box::new(|_| Fate::Pass),
            apart: Vec::new(),
            flights: VecDeque::new(),
            bursts: BTreeMap::new(),
            lines: sync_channel(16),
            start: Instant::now(),
            next_id: 1,
            bytes: 0,
            folder,
        }
    }

    pub(super) fn name(&self, node: usize) -> String {
        self.record.nodes[node].clone()
    }

    /// Starts a node's process, and sends it `init`.
    pub(super) fn start(&mut self, node: usize) -> Result<(), Stop> {
        let name = self.name(node);
        let lines = self.lines.0.clone();
        let life = self.nodes[node].life;
        let folder = self.folder.path().join(&name);
        let deliver = move |text| lines.send(Line { node, life, text }).is_ok();
        let output = self.nodes[node].output.clone();
        let started = std::fs::create_dir_all(&folder)
            .and_then(|()| Process::start(&self.setup.program, &folder, output, deliver));
        let process = started.map_err(|error| self.setup.cannot_start(&error))?;
        let body = json!({ "type": "init", "msg_id": 1, "node_id": name, "node_ids": self.record.nodes });
        process.write(&json!({ "id": 0, "src": STARTER, "dest": name, "body": body }).to_string());
        self.nodes[node].process = Some(process);
        if life > 0 { self.note(Happening::Restart { node: name }) } else { Ok(()) }
    }

    /// Kills a node's process. Its files stay.
    pub(super) fn crash(&mut self, node: usize) -> Result<(), Stop> {
        let life = self.nodes[node].life + 1;
        let output = self.nodes[node].output.clone();
        let mut lost = std::mem::replace(&mut self.nodes[node], Node { life, output, ..Node::default() }).waiting;
        // The new process numbers its requests anew, and would take an old answer for that to a new request.
        let is_stale = |sent: &Packet| if sent.meaning.is_reply() { sent.to == node } else { sent.from == node };
        lost.extend(self.take_flights(|flight| is_stale(&flight.packet)));
        self.note(Happening::Crash { node: self.name(node) })?;
        lost.iter().try_for_each(|flight| self.note(Happening::Lose { id: flight.packet.id }))
    }

    pub(super) fn filter(&mut self, filter: impl FnMut(&Packet) -> Fate + 'static) {
        self.filter = Box::new(filter);
    }

    /// Cuts these nodes off from all others, and heals an earlier partition.
    pub(super) fn cut_off(&mut self, apart: &[usize]) -> Result<(), Stop> {
        self.apart = apart.to_vec();
        let side = |is_apart| {
            let nodes = (0..self.nodes.len()).filter(|node| apart.contains(node) == is_apart);
            nodes.map(|node| self.name(node)).collect()
        };
        let groups = if apart.is_empty() { Vec::new() } else { vec![side(true), side(false)] };
        self.note(Happening::Partition { groups })
    }

    /// Delivers the held messages that are wanted, in their order.
    pub(super) fn release(&mut self, is_wanted: impl Fn(&Packet) -> bool) -> Result<(), Stop> {
        let released = self.take_flights(|flight| flight.due.is_none() && is_wanted(&flight.packet));
        released.into_iter().try_for_each(|flight| self.arrive(flight))
    }

    pub(super) fn held(&self) -> impl DoubleEndedIterator<Item = Packet> {
        self.flights.iter().filter(|flight| flight.due.is_none()).map(|flight| flight.packet)
    }

    /// Sends a request from a new client, and returns its number. That is also the value of a write, so none is used
    /// twice.
    pub(super) fn ask(&mut self, node: usize, is_write: bool, key: u64) -> Result<u64, Stop> {
        let number = self.answers.len() as u64 + 1;
        let id = self.new_id();
        let client = format!("c{number}");
        let to = self.name(node);
        let body = match is_write {
            true => json!({ "type": "write", "msg_id": number, "key": key, "value": number }),
            false => json!({ "type": "read", "msg_id": number, "key": key }),
        };
        let line = json!({ "id": id, "src": client, "dest": to, "body": body }).to_string();
        self.answers.insert(number, None);
        self.note(Happening::Send { id, from: client, to, body })?;
        self.write(node, id, &line)?;
        Ok(number)
    }

    /// Lets the nodes run until something is found, or for at most this time.
    pub(super) fn run<T>(&mut self, time: Duration, find: impl Fn(&Self) -> Option<T>) -> Result<Option<T>, Stop> {
        let end = Instant::now() + time;
        loop {
            let found = find(self);
            if found.is_some() || Instant::now() >= end {
                return Ok(found);
            }
            self.setup.check_cancelled()?;
            match self.lines.1.recv_timeout(TICK) {
                Ok(line) if line.life == self.nodes[line.node].life => self.read(line.node, line.text)?,
                Ok(_) => {}
                Err(_) => self.check_processes()?,
            }
            let now = Instant::now();
            let due = self.take_flights(|flight| flight.due.is_some_and(|due| due <= now));
            due.into_iter().try_for_each(|flight| self.arrive(flight))?;
            (0..self.nodes.len()).try_for_each(|node| self.next_request(node))?;
        }
    }

    fn check_processes(&mut self) -> Result<(), Stop> {
        let failed = self.nodes.iter_mut().position(|node| node.process.as_mut().is_some_and(Process::has_failed));
        failed.map_or(Ok(()), |node| Err(self.ended(node)))
    }

    fn ended(&mut self, node: usize) -> Stop {
        let name = self.name(node);
        let ending = self.nodes[node].process.as_mut().map(Process::ending);
        let ending = ending.unwrap_or_default();
        if self.nodes[node].life == 0 && !self.nodes[node].is_ready {
            return Stop::Unusable(format!(
                "{name} {ending} before it answered `init`: expected a program that reads JSON lines from standard \
                 input. It runs in an empty folder of its own, so build it first, and name its files as arguments"
            ));
        }
        let last = self.record.events.iter().rev().find_map(|event| match event.what {
            Happening::Deliver { id } if self.packets.iter().any(|sent| sent.id == id && sent.to == node) => Some(id),
            _ => None,
        });
        let likely = "Its output should name the cause. A common one is an index outside the log, after nextIndex has \
                      fallen for each of several late refusals, or after the node has stepped down.";
        let finding = Finding::new(Rule::KeepRunning, format!("{name} {ending}."), likely).proved_by(last);
        Stop::Found(Box::new(Finding {
            node: Some(name),
            event: self.record.events.len().saturating_sub(1),
            ..finding
        }))
    }

    fn read(&mut self, from: usize, line: Option<String>) -> Result<(), Stop> {
        let Some(line) = line else { return Err(self.ended(from)) };
        // Two threads can put their messages on one line.
        for parsed in serde_json::Deserializer::from_str(&line).into_iter::<Value>() {
            match parsed {
                Ok(message) if message["dest"].is_string() && message["body"].is_object() => {
                    self.send(from, message)?;
                }
                _ => {
                    self.nodes[from].output.push(&line);
                    self.oddities.other_line.get_or_insert_with(|| excerpt(&line).into_owned());
                    break;
                }
            }
        }
        Ok(())
    }

    fn send(&mut self, from: usize, mut message: Value) -> Result<(), Stop> {
        let dest = message["dest"].as_str().unwrap_or_default().to_string();
        let mut body = message["body"].clone();
        // The adapter for Go sends the arguments a second time, in an encoding that only Go reads.
        body.as_object_mut().map(|fields| fields.remove("gob"));
        let Some(to) = self.referee.node(&dest) else { return self.send_to_client(from, dest, body) };
        if self.referee.is_request(&body) && self.is_flood(from, to) {
            return Ok(());
        }
        let id = self.new_id();
        self.count_bytes(&body)?;
        self.note(Happening::Send { id, from: self.name(from), to: dest, body })?;
        // Maelstrom numbers each message, and some programs insist on that.
        message["id"] = id.into();
        let packet = Packet { id, from, to, meaning: self.referee.meaning(id) };
        self.packets.push(packet);
        let answered = packet.meaning.reply_to.map(|reply_to| reply_to.request);
        self.nodes[from].busy.take_if(|(request, _)| Some(*request) == answered);
        self.route(packet, message.to_string())
    }

    fn send_to_client(&mut self, from: usize, client: String, body: Value) -> Result<(), Stop> {
        let number = client.strip_prefix('c').and_then(|number| number.parse().ok());
        match number.and_then(|number| self.answers.get_mut(&number)) {
            _ if client == STARTER => self.nodes[from].is_ready |= body["type"] == "init_ok",
            Some(answer @ None) => {
                *answer = Some(ClientAnswer::of(&body));
                let id = self.new_id();
                self.count_bytes(&body)?;
                self.note(Happening::Send { id, from: self.name(from), to: client, body })?;
                self.note(Happening::Deliver { id })?;
            }
            Some(Some(_)) => {}
            None => drop(self.oddities.stranger.get_or_insert_with(|| excerpt(&client).into_owned())),
        }
        Ok(())
    }

    fn is_flood(&mut self, from: usize, to: usize) -> bool {
        let (count, since) = self.bursts.entry((from, to)).or_insert((0, Instant::now()));
        if since.elapsed() > BURST.1 {
            *count = 0;
            *since = Instant::now();
        }
        *count += 1;
        self.oddities.floods |= *count > BURST.0;
        *count > BURST.0
    }

    fn count_bytes(&mut self, body: &Value) -> Result<(), Stop> {
        // The events of a message take about so much in a saved run.
        self.bytes += body.to_string().len() + 150;
        if self.bytes > MAX_MEGABYTES << 20 { Err(Stop::Full) } else { Ok(()) }
    }

    fn route(&mut self, packet: Packet, line: String) -> Result<(), Stop> {
        let is_cut = self.apart.contains(&packet.from) != self.apart.contains(&packet.to);
        let flight = |due| Flight { packet, line: line.clone(), due };
        match (self.filter)(&packet) {
            _ if packet.from == packet.to => self.arrive(flight(None)),
            fate if is_cut && fate != Fate::Hold || fate == Fate::Lose => self.note(Happening::Lose { id: packet.id }),
            Fate::Repeat => self.arrive(flight(None)).and_then(|()| self.arrive(flight(None))),
            Fate::Hold => self.keep(flight(None)),
            Fate::Delay(time) => self.keep(flight(Some(Instant::now() + time))),
            _ => self.arrive(flight(None)),
        }
    }

    fn keep(&mut self, flight: Flight) -> Result<(), Stop> {
        self.flights.push_back(flight);
        let oldest = if self.flights.len() > MAX_HELD { self.flights.pop_front() } else { None };
        oldest.map_or(Ok(()), |flight| self.note(Happening::Lose { id: flight.packet.id }))
    }

    fn take_flights(&mut self, is_wanted: impl Fn(&Flight) -> bool) -> VecDeque<Flight> {
        let taken;
        (taken, self.flights) = std::mem::take(&mut self.flights).into_iter().partition(is_wanted);
        taken
    }

    /// Requests wait for their turn, so that the referee can tell what a node knew when it answered.
    fn arrive(&mut self, flight: Flight) -> Result<(), Stop> {
        let Packet { id, to, meaning, .. } = flight.packet;
        if meaning.is_reply() || meaning.kind == Kind::Other || self.nodes[to].process.is_none() {
            return self.write(to, id, &flight.line);
        }
        let waiting = &mut self.nodes[to].waiting;
        waiting.push_back(flight);
        if let Some(oldest) = (waiting.len() > MAX_WAITING).then(|| waiting.pop_front()).flatten() {
            self.note(Happening::Lose { id: oldest.packet.id })?;
        }
        self.next_request(to)
    }

    fn next_request(&mut self, to: usize) -> Result<(), Stop> {
        let node = &mut self.nodes[to];
        if !node.is_ready || node.busy.is_some_and(|(_, since)| since.elapsed() < ANSWER_TIME) {
            return Ok(());
        }
        let Some(flight) = node.waiting.pop_front() else { return Ok(()) };
        node.busy = Some((flight.packet.id, Instant::now()));
        self.write(to, flight.packet.id, &flight.line)
    }

    fn write(&mut self, to: usize, id: u64, line: &str) -> Result<(), Stop> {
        let node = &self.nodes[to];
        let is_taken = node.is_ready && node.process.as_ref().is_some_and(|process| process.write(line));
        self.note(if is_taken { Happening::Deliver { id } } else { Happening::Lose { id } })
    }

    fn new_id(&mut self) -> u64 {
        self.next_id += 1;
        self.next_id - 1
    }

    fn note(&mut self, what: Happening) -> Result<(), Stop> {
        let event = Event { at: u64::try_from(self.start.elapsed().as_micros()).unwrap_or(u64::MAX), what };
        let finding = self.referee.observe(&event);
        self.record.events.push(event);
        if self.referee.began_with_entries() {
            return Err(Stop::Unusable(
                "a node began with the log of an earlier run: keep its files in its working folder, which is empty at \
                 the start of each test"
                    .to_string(),
            ));
        }
        if let [one, other, ..] = Vec::from_iter(&self.referee.recognition.vote_types)[..] {
            return Err(Stop::Unusable(format!(
                "the types `{one}` and `{other}` both look like RequestVote: say which is the pre-vote, with \
                 `--field TYPE=preVote`"
            )));
        }
        finding.map_or(Ok(()), |finding| Err(Stop::Found(Box::new(finding))))
    }
}
