//! Records the steps of a node while a page asks for them. The page fetches, and the record has a fixed size, so a node
//! never waits for a page. `www/addons/server/report.d.ts` has the types.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::{Duration, Instant, SystemTime};

use serde::Serialize;
use serde_json::{Value, json};

use super::machine::{ID_KEY, Machine};
use super::wire::Frame;
use crate::kv::{Command, Request};
use crate::protocol::Protocol;
use crate::protocol::view::{
    DescribeMessage, LabelContent, MessageView, NodeView, Slot, SlotRun, SnapshotProgress, Window, phrase,
};
use crate::raft::{AppendEntries, Entry, Hosted, Message};
use crate::rng::StableHasher;
use crate::types::{LogIndex, NodeId, Term, Text};

/// The node stops recording if no page has asked for a report for this long.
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
    node: Option<WatchedNode>,
}

#[derive(Clone, PartialEq, Serialize)]
struct WatchedNode {
    #[serde(flatten)]
    view: NodeView,
    incoming_snapshot: Option<SnapshotProgress>,
}

impl WatchedNode {
    fn of(core: &Hosted) -> WatchedNode {
        WatchedNode { view: node_view(core), incoming_snapshot: core.node.snapshot_progress() }
    }
}

#[derive(Serialize)]
struct Sent {
    id: String,
    to: NodeId,
    #[serde(flatten)]
    view: MessageView,
    /// The [`LabelContent`] of the label.
    content: Value,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    runs: Vec<SlotRun>,
}

pub(super) struct Watch {
    id: NodeId,
    /// When a page last asked for a report.
    asked: Instant,
    steps: VecDeque<Step>,
    /// The latest timestamp. Timestamps strictly increase, so that a page can ask for everything after one.
    time: u64,
    /// The timestamp at which recording began.
    began: u64,
    /// The timestamp of the latest step that was skipped or dropped.
    skipped: u64,
    /// When the current [`PERIOD`] began, and how many steps have followed its first one.
    period_start: Instant,
    steps_in_period: u32,
    /// The node as of the last recorded step.
    last_view: Option<WatchedNode>,
}

/// Shortens a key or a value to one word of at most [`SHOWN`] characters and an ellipsis, because the stage splits the
/// text of a command at spaces.
fn word(text: &str) -> Text {
    if text.is_empty() {
        return "\"\"".into();
    }
    let mut chars = text.chars().map(|c| if c.is_whitespace() || c.is_control() { '␣' } else { c });
    let mut word: String = chars.by_ref().take(SHOWN.into()).collect();
    if chars.next().is_some() {
        word.push('…');
    }
    word.into()
}

fn short_request(request: &Request) -> Arc<Request> {
    Request::without_client(match &request.command {
        Command::Put { key, value } => Command::Put { key: word(key), value: word(value) },
        Command::Delete { key } => Command::Delete { key: word(key) },
        Command::Get { .. } | Command::Noop => Command::Noop,
    })
}

fn short_entry(entry: &Entry) -> Entry {
    match entry.request() {
        Some(request) => Entry::plain(entry.term, short_request(request)),
        None => entry.clone(),
    }
}

/// A view of the node with its last [`SHOWN`] entries, shortened, and without a store.
pub(super) fn node_view(core: &Hosted) -> NodeView {
    // Ask the core for no entries, since its views of them would copy whole values.
    let mut view = core.node.observe(&core.config, Window { from: 1, count: 0 });
    let slot = |index| {
        let entry = core.log().get(LogIndex(index))?;
        Some(Slot { committed: index <= core.commit().0, ..entry.slot(index, short_entry(entry).text()) })
    };
    let first_shown = (view.last_slot + 1).saturating_sub(SHOWN.into());
    view.slots = (first_shown..=view.last_slot).filter_map(slot).collect();
    // Sessions and store describe the core's own state machine, which a server doesn't use.
    view.facts.retain(|fact| fact.name != "sessions");
    NodeView { store: None, ..view }
}

/// A view of a message whose cost doesn't depend on the number or the size of its entries.
fn message_view(message: &Message) -> MessageView {
    let view = match message {
        Message::AppendEntries(append) => {
            let entries = append.entries.iter().take(1).map(short_entry).collect();
            let view = Message::AppendEntries(AppendEntries { entries, ..append.clone() }).view();
            if append.entries.len() > 1 {
                MessageView { label: phrase::ENTRIES.write(&[&append.entries.len()]), ..view }
            } else {
                view
            }
        }
        Message::Forward { term, request } => Message::Forward { term: *term, request: short_request(request) }.view(),
        _ => message.view(),
    };
    MessageView { facts: Vec::new(), ..view }
}

/// Like [`DescribeMessage::slot_runs`], with shortened keys and values.
fn short_runs(message: &Message) -> Vec<SlotRun> {
    let Message::AppendEntries(append) = message else { return Vec::new() };
    SlotRun::split(&append.entries, |entry| entry.term, |entry| short_entry(entry).text())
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
            period_start: now,
            steps_in_period: 0,
            last_view: None,
        };
        watch.began = watch.next_time();
        watch
    }

    /// An ID that sender and receiver both derive from the message, so that none has to be sent along.
    pub(super) fn message_id(from: NodeId, to: NodeId, message: &Message) -> String {
        format!("{from}->{to}#{:x}", StableHasher::of(message))
    }

    pub(super) fn is_abandoned(&self, now: Instant) -> bool {
        now >= self.asked + PATIENCE
    }

    /// A new timestamp in microseconds since 1970. It is later than the previous one even if the clock has gone back.
    fn next_time(&mut self) -> u64 {
        let since_1970 = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_micros();
        self.time = u64::try_from(since_1970).unwrap_or_default().max(self.time + 1);
        self.time
    }

    /// Records one step of the node: the ID of the message that it `received`, if any, the `frames` that it sent in
    /// response, and its new state. A step without any of these is left out, as are steps beyond the rate limit.
    pub(super) fn record(&mut self, core: &Hosted, received: Option<String>, frames: &[(NodeId, Frame)], now: Instant) {
        // An election restarts the period, so its steps are never skipped.
        if self.is_election(core) || now >= self.period_start + PERIOD {
            self.period_start = now;
            self.steps_in_period = 0;
        } else {
            self.steps_in_period += 1;
        }
        let time = self.next_time();
        if self.steps_in_period >= BURST {
            self.skipped = time;
            return;
        }

        let mut sent = Vec::new();
        for (to, frame) in frames.iter().take(BURST as usize) {
            if let Frame::Raft(message) = frame {
                let view = message_view(message);
                let content = json!(LabelContent::read(&view.label));
                let runs = short_runs(message);
                sent.push(Sent { id: Watch::message_id(self.id, *to, message), to: *to, view, content, runs });
            }
        }
        let view = WatchedNode::of(core);
        let mut changed_view = None;
        if self.last_view.as_ref() != Some(&view) {
            self.last_view = Some(view.clone());
            changed_view = Some(view);
        }
        if changed_view.is_some() || received.is_some() || !sent.is_empty() {
            self.steps.push_back(Step { time, received, sent, node: changed_view });
        }

        if self.steps.len() > STEPS
            && let Some(oldest) = self.steps.pop_front()
        {
            self.skipped = self.skipped.max(oldest.time);
        }
    }

    /// Whether the node knows no leader, or its term or leader has changed since the last recorded step.
    fn is_election(&self, core: &Hosted) -> bool {
        let Some(WatchedNode { view: last, .. }) = &self.last_view else { return true };
        let last_term = Term(last.epoch.as_ref().map_or(0, |epoch| epoch.number));
        core.leader().is_none() || core.term() != last_term || core.leader() != last.leader
    }

    /// The node's current state and its steps after the timestamp `after`, which is 0 in a page's first request. The
    /// store is included only while it is small.
    pub(super) fn report(&mut self, core: &Hosted, machine: &Machine, after: u64, now: Instant) -> Value {
        self.asked = now;
        let mut node = WatchedNode::of(core);
        let keys = machine.keys();
        if keys <= SHOWN.into() {
            let pairs = machine.pairs().filter(|(key, _)| ***key != *ID_KEY);
            let mut pairs: Vec<_> =
                pairs.map(|(key, value)| (word(key).to_string(), word(value).to_string())).collect();
            pairs.sort();
            node.view.store = Some(pairs);
        }
        let time = self.next_time();
        let steps: Vec<_> = self.steps.iter().filter(|step| step.time > after).collect();
        // If the page's previous report is older than this recording, it has missed the steps in between.
        let was_interrupted = after != 0 && after < self.began;
        let has_gaps = self.skipped > after || was_interrupted;
        json!({ "id": self.id, "time": time, "node": node, "keys": keys, "steps": steps, "has_gaps": has_gaps })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sent_entry_has_its_own_term_and_a_short_text() {
        let put = Request::without_client(Command::Put { key: "a b".into(), value: "1".repeat(1000).into() });
        let append = AppendEntries {
            term: Term(4),
            prev_index: LogIndex(1),
            prev_term: Term(1),
            entries: Arc::new([Entry::plain(Term(2), put)]),
            commit: LogIndex(1),
            round: 1,
        };
        let expected = SlotRun { epoch: Term(2).into(), count: 1, text: "put a␣b 111111111111…".into() };
        assert_eq!(short_runs(&Message::AppendEntries(append)), [expected]);
    }
}
