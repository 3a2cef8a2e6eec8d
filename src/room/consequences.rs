//! Finds where a scene ends if no script says so. `www/story/consequences.js` does the same in the page; the pages of a room
//! find the sentence.

use serde::{Deserialize, Serialize};

use crate::kv::ShownKeys;
use crate::playground::Playground;
use crate::playground::timeline::LoggedEvent;
use crate::playground::view::{NodeCard, View};
use crate::protocol::Value;
use crate::protocol::view::{Landmark, RoleMark, Weight};
use crate::sim::Links;
use crate::types::{NodeId, Span, Time};

/// A scene ends if nothing has mattered for this long, or for this many steps.
const MAX_QUIET: Span = Span::secs(3);
const MAX_STEPS: u64 = 4_000;
/// Of the heartbeats before its first news, a scene shows this many steps.
const LEAD_IN: u64 = 12;

/// Why no scene follows by itself.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Ending {
    Calm,
    /// There is no majority.
    Stuck,
    /// A bound is reached.
    Busy,
    /// A guarantee is broken.
    Broken,
    /// The script has ended or failed.
    Over,
}

/// Watches the steps of one scene.
pub(super) struct Watcher {
    /// The steps at the start of the scene, and at its first event that is no detail.
    from: u64,
    news: Option<u64>,
    /// The time and the steps after which the scene is too long.
    deadline: (Time, u64),
    /// When all that was under way at the start has arrived.
    since: Time,
    committed: u64,
    event_count: u64,
    is_batch: bool,
    has_traffic: bool,
    is_done: bool,
    pub(super) known: Vec<String>,
    /// The number of the last event before the step that the scene tells.
    pub(super) told: Option<u64>,
    pub(super) ending: Option<Ending>,
}

impl Watcher {
    pub(super) fn new(cluster: &Playground, from: u64, known: Vec<String>, is_batch: bool) -> Watcher {
        let view = cluster.view_with_keys(ShownKeys::None);
        let in_flight = view.messages.iter().filter(|message| message.lost.is_none() && !message.held);
        Watcher {
            from,
            news: (from < view.steps).then_some(from),
            deadline: (view.now + MAX_QUIET, view.steps + MAX_STEPS),
            since: in_flight.map(|message| message.arrives).fold(view.now, Time::max),
            committed: view.committed,
            event_count: view.event_count,
            is_batch,
            has_traffic: view.traffic,
            is_done: false,
            known,
            told: None,
            ending: None,
        }
    }

    pub(super) fn is_done(&self) -> bool {
        self.is_done
    }

    /// The step from which the scene is shown.
    pub(super) fn start(&self, cluster: &Playground) -> u64 {
        self.news.unwrap_or(cluster.steps()).saturating_sub(LEAD_IN).max(self.from)
    }

    /// Looks at the last step. While a script has lines left, only news end the scene.
    pub(super) fn observe(&mut self, cluster: &Playground, has_stepped: bool, has_script: bool) {
        let (before, mut events) = (self.event_count, cluster.logged_events(self.event_count));
        self.event_count = events.last().map_or(before, |event| event.line.number);
        events.retain(|event| event.line.event.weight != Weight::Detail);
        self.news = self.news.or((!events.is_empty()).then(|| cluster.steps()));
        let view = || outline(cluster);
        let has = |kind: &str| events.iter().any(|event| event.kind == kind);
        let is_served = self.is_batch && has("request-answered") && !has_waiting_client(&view());
        if events.iter().filter(|event| self.matters(event, cluster)).count() > 0 || is_served {
            (self.is_done, self.told) = (true, Some(before));
            self.ending = (has("violation") && !has_script).then_some(Ending::Broken);
            return;
        }
        let now = cluster.moment().at;
        if has_script {
            (self.since, self.deadline) = (now, (now + MAX_QUIET, cluster.steps() + MAX_STEPS));
            return;
        }
        let is_late = !has_stepped || now >= self.deadline.0 || cluster.steps() >= self.deadline.1;
        if !is_late && !cluster.delivery_steps(Links::All).is_empty() {
            return;
        }
        let view = view();
        if !is_late && !running(&view).all(|card| is_at_rest(&view, card, self.since)) {
            return;
        }
        let is_seeking = |card: &NodeCard| card.node.mark == RoleMark::Seeking && reaches_majority(&view, card);
        if is_stuck(&view) {
            self.ending = Some(Ending::Stuck);
        } else if has_waiting_client(&view) || running(&view).any(is_seeking) {
            // Writes that can still succeed get further scenes.
            self.ending = (is_late && !self.is_batch).then_some(Ending::Busy);
        } else if is_late || !self.has_traffic {
            self.ending = Some(Ending::Calm);
        }
        self.is_done = is_late || self.ending.is_some();
    }

    /// Whether an event ends the scene. Some do so only the first time.
    fn matters(&mut self, LoggedEvent { kind, values, line }: &LoggedEvent, cluster: &Playground) -> bool {
        let is_detailed = !self.is_batch && !self.has_traffic;
        if matches!(line.event.landmark, Some(Landmark::Leader | Landmark::Crash | Landmark::Network)) {
            self.known.clear();
        }
        let who = line.who.map(|who| who.to_string()).unwrap_or_default();
        let mut once = |about: &str| {
            let key = format!("{kind} {about}");
            let is_new = !self.known.contains(&key);
            self.known.extend(is_new.then_some(key));
            is_new
        };
        match *kind {
            "election-started" | "pre-vote-started" | "prepare-sent" => {
                let view = outline(cluster);
                let can_win =
                    running(&view).any(|card| line.who == Some(card.id.into()) && reaches_majority(&view, card));
                once(if can_win { &who } else { "in vain" })
            }
            "request-sent" => is_detailed && values.get("attempt") == Some(&Value::Number(1)),
            "entry-proposed" | "slot-proposed" => {
                is_detailed
                    && once(&format!("{who} {}", values.get("command").map(Value::to_string).unwrap_or_default()))
            }
            "entries-committed" | "slot-chosen" => is_detailed,
            "request-answered" => !self.is_batch,
            "request-timed-out" | "request-redirected" | "message-lost" | "snapshot-taken" => is_detailed && once(""),
            "stepped-down" => values.get("led") == Some(&Value::Bool(true)),
            // A node that was behind catches up.
            "entries-stored" => {
                let is_old = matches!(values.get("first"), Some(Value::Number(first)) if *first <= self.committed);
                is_detailed && is_old && once(&who)
            }
            "entries-removed" | "snapshot-installed" | "joint-change-started" | "members-changed" => true,
            _ if line.event.landmark == Some(Landmark::Commit) => is_detailed,
            _ => line.event.weight == Weight::Key || line.event.landmark.is_some(),
        }
    }
}

/// A view that is quick to make: it has no messages, entries and stores.
pub(super) fn outline(cluster: &Playground) -> View {
    cluster.brief_view(Some(u64::MAX / 2), ShownKeys::None)
}

fn running(view: &View) -> impl Iterator<Item = &NodeCard> {
    view.nodes.iter().filter(|card| card.up && !card.paused)
}

fn has_waiting_client(view: &View) -> bool {
    view.clients.iter().any(|client| client.running.is_some() || client.queued > 0)
}

/// Whether a node runs, and can exchange messages with this one.
fn reaches(view: &View, from: NodeId, to: NodeId) -> bool {
    let ends = [(from.into(), to.into()), (to.into(), from.into())];
    running(view).any(|card| card.id == to)
        && !view.links.iter().any(|link| link.cut && ends.contains(&(link.from, link.to)))
}

/// True for a node whose protocol counts no majorities.
fn reaches_majority(view: &View, card: &NodeCard) -> bool {
    let reached = |id: &NodeId| reaches(view, card.id, *id);
    card.node.quorums.iter().all(|ids| 2 * ids.iter().filter(reached).count() > ids.iter().count())
}

/// Whether the cluster can decide nothing until somebody repairs it.
fn is_stuck(view: &View) -> bool {
    let counts = view.nodes.iter().any(|card| !card.node.quorums.is_empty());
    !running(view).any(|card| card.node.quorums.is_empty() != counts && reaches_majority(view, card))
}

/// Whether each timer of a node has started again since then, and it has nothing left to write or to send.
fn is_at_rest(view: &View, card: &NodeCard, since: Time) -> bool {
    let mut behind = card.node.peers.iter().filter(|peer| card.is_leader() && peer.matched < card.node.last_slot);
    card.unflushed == 0
        && card.timers.iter().all(|timer| timer.started > since)
        && !behind.any(|peer| reaches(view, card.id, peer.node))
}
