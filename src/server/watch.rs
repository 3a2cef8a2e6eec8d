//! Records the steps of a node while a page asks for them. The page fetches, and the record has a fixed size, so a node
//! never waits for a page. `www/cluster/report.d.ts` has the types.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::{Duration, Instant, SystemTime};

use serde::Serialize;
use serde_json::{Value, json};

use super::machine::{ID_KEY, Machine};
use super::wire::Frame;
use crate::kv::{Command, Request};
use crate::protocol::Protocol;
use crate::protocol::view::{DescribeMessage, MessageView, NodeView, Slot, Window};
use crate::raft::{AppendEntries, Entry, Hosted, Message};
use crate::rng::StableHasher;
use crate::types::{LogIndex, NodeId, Term, Text};

/// Without a question for so long, the node stops recording.
const PATIENCE: Duration = Duration::from_secs(3);
/// The record keeps so many steps. A page that comes later than that learns that there is a gap.
const STEPS: usize = 256;
/// A busy node records only the first [`BURST`] steps in each such time, and those of elections. Each step builds a
/// view, and a page that replays in slow motion could not show more anyway.
const PERIOD: Duration = Duration::from_millis(200);
const BURST: u32 = 64;
/// How many entries of a log, keys of a store, and characters of a key or a value the page gets.
const SHOWN: u16 = 12;

#[derive(Serialize)]
struct Step {
    time: u64,
    received: Option<String>,
    sent: Vec<Sent>,
    /// None if it is as in the step before.
    node: Option<NodeView>,
}

#[derive(Serialize)]
struct Sent {
    id: String,
    to: NodeId,
    #[serde(flatten)]
    view: MessageView,
}

pub(super) struct Watch {
    id: NodeId,
    asked: Instant,
    steps: VecDeque<Step>,
    /// The last time that was given out. Each is later than the one before, so that a page can ask for what follows it.
    time: u64,
    /// When the record began, and when a step was last left out.
    began: u64,
    skipped: u64,
    period: (Instant, u32),
    last: Option<NodeView>,
}

/// One short word, since the stage cuts the text of a command at spaces.
fn word(text: &str) -> Text {
    let mut chars = text.chars().map(|c| if c.is_whitespace() || c.is_control() { '␣' } else { c });
    let start: String = chars.by_ref().take(SHOWN.into()).collect();
    (if text.is_empty() { "\"\"".to_string() } else { start + chars.next().map_or("", |_| "…") }).into()
}

fn short_request(request: &Request) -> Arc<Request> {
    Request::without_client(match &request.command {
        Command::Put { key, value } => Command::Put { key: word(key), value: word(value) },
        Command::Delete { key } => Command::Delete { key: word(key) },
        Command::Get { .. } | Command::Noop => Command::Noop,
    })
}

fn short_entry(entry: &Entry) -> Entry {
    entry.request().map_or_else(|| entry.clone(), |request| Entry::plain(entry.term, short_request(request)))
}

/// The views of the core would copy whole values.
pub(super) fn node_view(core: &Hosted) -> NodeView {
    let mut view = core.node.observe(&core.config, Window { from: 1, count: 0 });
    let slot = |index| {
        let entry = core.log().get(LogIndex(index))?;
        Some(Slot { committed: index <= core.commit().0, ..entry.slot(index, short_entry(entry).text()) })
    };
    view.slots = ((view.last_slot + 1).saturating_sub(SHOWN.into())..=view.last_slot).filter_map(slot).collect();
    // These describe the state machine of the core, which is not in use.
    view.facts.retain(|fact| fact.name != "sessions");
    NodeView { store: None, ..view }
}

fn message_view(message: &Message) -> MessageView {
    let view = match message {
        Message::AppendEntries(append) => {
            let entries = append.entries.iter().take(1).map(short_entry).collect();
            let view = Message::AppendEntries(AppendEntries { entries, ..append.clone() }).view();
            if append.entries.len() > 1 {
                MessageView { label: format!("{} entries", append.entries.len()), ..view }
            } else {
                view
            }
        }
        Message::Forward { term, request } => Message::Forward { term: *term, request: short_request(request) }.view(),
        _ => message.view(),
    };
    MessageView { facts: Vec::new(), ..view }
}

impl Watch {
    pub(super) fn new(id: NodeId, now: Instant) -> Watch {
        let mut watch = Watch {
            id,
            asked: now,
            steps: VecDeque::new(),
            time: 0,
            began: 0,
            skipped: 0,
            period: (now, 0),
            last: None,
        };
        Watch { began: watch.next_time(), ..watch }
    }

    /// Sender and receiver find the same one, so the wire needs no numbers for messages.
    pub(super) fn message_id(from: NodeId, to: NodeId, message: &Message) -> String {
        format!("{from}->{to}#{:x}", StableHasher::of(message))
    }

    pub(super) fn is_abandoned(&self, now: Instant) -> bool {
        now >= self.asked + PATIENCE
    }

    /// Microseconds since 1970.
    fn next_time(&mut self) -> u64 {
        let since_1970 = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_micros();
        self.time = u64::try_from(since_1970).unwrap_or_default().max(self.time + 1);
        self.time
    }

    pub(super) fn record(&mut self, core: &Hosted, received: Option<String>, frames: &[(NodeId, Frame)], now: Instant) {
        let term_and_leader =
            |view: &NodeView| (Term(view.epoch.as_ref().map_or(0, |epoch| epoch.number)), view.leader);
        let is_election =
            core.leader().is_none() || self.last.as_ref().map(term_and_leader) != Some((core.term(), core.leader()));
        let (began, count) = self.period;
        self.period = if is_election || now >= began + PERIOD { (now, 0) } else { (began, count + 1) };
        let time = self.next_time();
        if self.period.1 >= BURST {
            self.skipped = time;
            return;
        }
        let sent = frames.iter().take(BURST as usize).filter_map(|(to, frame)| {
            let Frame::Raft(message) = frame else { return None };
            Some(Sent { id: Watch::message_id(self.id, *to, message), to: *to, view: message_view(message) })
        });
        let (sent, view): (Vec<_>, _) = (sent.collect(), node_view(core));
        let node = (self.last.as_ref() != Some(&view)).then(|| self.last.insert(view).clone());
        if node.is_some() || received.is_some() || !sent.is_empty() {
            self.steps.push_back(Step { time, received, sent, node });
        }
        if self.steps.len() > STEPS {
            self.skipped = self.steps.pop_front().map_or(0, |step| step.time).max(self.skipped);
        }
    }

    pub(super) fn report(&mut self, core: &Hosted, machine: &Machine, after: u64, now: Instant) -> Value {
        self.asked = now;
        let mut node = node_view(core);
        let keys = machine.keys();
        if keys <= SHOWN.into() {
            let pairs = machine.pairs().filter(|(key, _)| ***key != *ID_KEY);
            let mut pairs: Vec<_> =
                pairs.map(|(key, value)| (word(key).to_string(), word(value).to_string())).collect();
            pairs.sort();
            node.store = Some(pairs);
        }
        let time = self.next_time();
        let steps: Vec<_> = self.steps.iter().filter(|step| step.time > after).collect();
        let has_gaps = self.skipped > after || (1..self.began).contains(&after);
        json!({ "id": self.id, "time": time, "node": node, "keys": keys, "steps": steps, "has_gaps": has_gaps })
    }
}
