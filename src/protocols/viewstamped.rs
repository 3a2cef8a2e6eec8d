//! Viewstamped Replication, after Liskov and Cowling, “Viewstamped Replication Revisited”, 2012.
//!
//! Time is divided into views, and the servers lead in turn: n1 is the primary of view 1, n2 of view 2. The primary
//! puts each request into its log and sends it to the others, the backups. An entry is committed when a majority has
//! it. If a backup hears nothing from the primary, it starts the next view. The next primary collects the logs of a
//! majority, and goes on with the most recent one.
//!
//! Two things are different from the paper. Each server keeps its data on disk, so it can go on at once after a crash.
//! And a primary that hears from no majority begins the next view: otherwise it would lead without effect if it can
//! only send.

use std::sync::Arc;

use crate::kv::Request;
use crate::node::{Context, Entry, Member, Node};
use crate::protocol::view::{CommitWords, MessageView, MessageWord, Shape};
use crate::protocol::{
    Claims, ClusterState, Mechanism, Point, Sentence, StatedRule, Topic, claim, known_entries, known_request,
    nothing_new, reason,
};
use crate::quorum::reached_by_majority;
use crate::types::{NodeId, NodeSet, SortedMap, Term};

/// How often the primary sends something, in milliseconds.
const HEARTBEAT: u64 = 50;
/// After so many heartbeats, a majority must have answered the primary.
const PATIENCE: u8 = 10;

/// What a server keeps on disk.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    view: u64,
    /// The last view whose log this server has. While a view begins, it is an earlier one.
    log_view: u64,
    log: Vec<Entry>,
    committed: usize,
}

/// The messages. All of them name the view of their sender.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// The primary sends the entries after the first `from`. Without entries, it is a heartbeat.
    Prepare { view: u64, from: usize, entries: Vec<Entry>, committed: usize },
    /// A backup has this many entries of the primary's log.
    PrepareOk { view: u64, stored: usize },
    /// A server wants to begin a view.
    StartViewChange { view: u64 },
    /// A server tells the next primary what it has.
    DoViewChange { view: u64, disk: Disk },
    /// The new primary sends its log.
    StartView { view: u64, log: Vec<Entry>, committed: usize },
    /// A server has missed the start of this view, and asks for its log.
    GetState { view: u64 },
}

/// A server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Viewstamped {
    id: NodeId,
    /// The number of servers.
    count: usize,
    disk: Disk,
    /// As the primary: how much of the log each server has.
    stored: Vec<usize>,
    /// As the primary: who has answered since the last check, and how many heartbeats ago that was.
    heard: (NodeSet, u8),
    /// As the next primary: what other servers have.
    offers: SortedMap<NodeId, Disk>,
}

impl Viewstamped {
    fn primary(&self, view: u64) -> NodeId {
        let turn = (view - 1) % self.count as u64;
        NodeId(u8::try_from(turn + 1).expect("at most nine servers"))
    }

    fn is_primary(&self) -> bool {
        self.leader() == Some(self.id)
    }

    /// Whether this server does not have the log of this view yet.
    fn misses(&self, view: u64) -> bool {
        view > self.disk.view || (view == self.disk.view && self.leader().is_none())
    }

    fn set_timer(&self, context: &mut Context<Self>) {
        if self.is_primary() {
            context.set_heartbeat(HEARTBEAT);
        } else {
            context.set_timer(3 * HEARTBEAT..6 * HEARTBEAT);
        }
    }

    /// Sends to each server what it does not have yet.
    fn prepare(&mut self, context: &mut Context<Self>) {
        self.commit();
        let Disk { view, ref log, committed, .. } = self.disk;
        for (to, from) in context.all().zip(self.stored.clone()) {
            // If this primary has lost its disk, a backup can be ahead of it.
            let entries = log.get(from..).unwrap_or_default().to_vec();
            context.send(to, Message::Prepare { view, from, entries, committed });
        }
        self.set_timer(context);
    }

    /// Leaves the current view. From now on, this server ignores its primary.
    fn begin_view(&mut self, view: u64, context: &mut Context<Self>) {
        self.disk.view = view;
        self.offers = SortedMap::default();
        context.save(self.disk.clone());
        let primary = self.primary(view);
        context.all().filter(|to| *to != primary).for_each(|to| context.send(to, Message::StartViewChange { view }));
        if primary == self.id {
            self.offer(self.id, self.disk.clone(), context);
        } else {
            context.send(primary, Message::DoViewChange { view, disk: self.disk.clone() });
        }
        self.set_timer(context);
    }

    /// The next primary goes on with the most recent log of a majority: that one has all committed entries.
    fn offer(&mut self, from: NodeId, disk: Disk, context: &mut Context<Self>) {
        self.offers.insert(from, disk);
        let needed = context.majority();
        if self.offers.len() < needed {
            return context.explain(|| self.tell_logs_missing(needed));
        }
        let offers = || self.offers.iter().map(|(_, disk)| disk);
        let best = offers().max_by_key(|disk| (disk.log_view, disk.log.len())).expect("a majority").log.clone();
        let committed = offers().map(|disk| disk.committed).max().expect("a majority");
        self.adopt(best, committed, context);
        context.explain(|| self.tell_view_built());
        self.stored = vec![0; self.count];
        self.heard = (NodeSet::EMPTY, 0);
        let Disk { view, ref log, committed, .. } = self.disk;
        context.send_to_all(Message::StartView { view, log: log.clone(), committed });
        self.set_timer(context);
    }

    /// Whether the primary still hears from a majority. Checked only now and then.
    fn is_heard(&mut self, context: &Context<Self>) -> bool {
        let (heard, beats) = self.heard;
        if beats < PATIENCE {
            self.heard.1 += 1;
            return true;
        }
        self.heard = (NodeSet::EMPTY, 0);
        heard.with(self.id).len() as usize >= context.majority()
    }

    /// Takes over the log of the current view.
    fn adopt(&mut self, log: Vec<Entry>, committed: usize, context: &mut Context<Self>) {
        let view = self.disk.view;
        self.disk = Disk { view, log_view: view, committed: committed.max(self.disk.committed), log };
        context.save(self.disk.clone());
    }

    fn append(&mut self, from: usize, entries: &[Entry], context: &mut Context<Self>) {
        // The first `known` of these entries are in the log already. Entries that would leave a gap are ignored.
        let known = self.disk.log.len().saturating_sub(from);
        if from <= self.disk.log.len() && known < entries.len() {
            self.disk.log.extend_from_slice(&entries[known..]);
            context.save(self.disk.clone());
        }
    }

    /// An entry is committed when a majority has it.
    fn commit(&mut self) {
        self.disk.committed = self.disk.committed.max(reached_by_majority(&self.stored));
    }
}

/// What a server says about its steps in the list of events.
impl Viewstamped {
    /// It has just left a view, whose primary was `old_primary` if that view had begun.
    fn tell_view_change(&self, old_primary: Option<NodeId>) -> Sentence {
        let view = self.disk.view;
        match old_primary {
            Some(primary) if primary == self.id => reason!(
                "majority-silent"(view),
                "no longer hears from a majority, and starts a view change to view {view}"
            ),
            Some(primary) => reason!(
                "primary-silent"(view, primary),
                "stops waiting for its primary {primary}, and starts a view change to view {view}"
            ),
            None => reason!(
                "view-change-stalled"(view),
                "stops waiting for view {} to begin, and starts a view change to view {view}",
                view - 1
            ),
        }
    }

    fn tell_logs_missing(&self, needed: usize) -> Sentence {
        reason!(
            "logs-collected"(view = self.disk.view, logs = self.offers.len() as u64, needed = needed as u64),
            "has {logs} of the {needed} logs that it needs to begin view {view}"
        )
    }

    fn tell_view_built(&self) -> Sentence {
        let nodes: NodeSet = self.offers.iter().map(|(id, _)| *id).collect();
        let entries = self.disk.log.len() as u64;
        reason!(
            "view-built"(view = self.disk.view, nodes = nodes.to_string(), entries),
            "builds view {view} from the logs of {}: the most recent of them {}",
            nodes,
            extent(entries)
        )
    }

    /// Why it ignores a message of this view or an earlier one.
    fn tell_too_late(&self, view: u64) -> Sentence {
        let own = self.disk.view;
        if view < own {
            reason!("view-passed"(view, own), "ignores it: it has left view {view} for view {own}")
        } else if self.leader().is_some() {
            reason!("view-begun"(view), "ignores it: view {view} has already begun")
        } else {
            reason!("view-change-known"(view), "ignores it: it has already joined the view change to view {view}")
        }
    }

    /// Says what [`Viewstamped::append`] is about to do with so many entries after the first `from`.
    fn explain_append(&self, from: usize, count: usize, context: &mut Context<Self>) {
        let own = self.disk.log.len() as u64;
        let last = (from + count) as u64;
        let is_heartbeat = count == 0;
        if is_heartbeat {
            return;
        }
        if from as u64 > own {
            context.explain_detail(|| {
                reason!(
                    "entries-after-gap"(missing = own + 1),
                    "ignores the entries: it lacks entry {missing} before them"
                )
            });
        } else if last <= own {
            context.explain_detail(|| known_entries(last));
        } else {
            context.explain(|| reason!("log-extended"(last), "stores the log up to entry {last}"));
        }
    }
}

/// How long a log is, as the end of a sentence.
fn extent(entries: u64) -> String {
    if entries == 0 { "is empty".to_string() } else { format!("ends at entry {entries}") }
}

impl Node for Viewstamped {
    const NAME: &'static str = "viewstamped";
    const TITLE: &'static str = "Viewstamped Replication";
    const SENTENCE: &'static str = "The servers lead in turn. A majority must store each entry.";
    const EPOCH: &'static str = "view";
    const ROLES: [&'static str; 2] = ["primary", "backup"];
    const COMMIT_WORDS: CommitWords = CommitWords { index: "commit-number", ..CommitWords::USUAL };
    const MESSAGES: &'static [MessageWord] = &[
        MessageWord { name: "Prepare", shape: Shape::Square, reply: false, sentence: "New entries, or a heartbeat." },
        MessageWord { name: "PrepareOk", shape: Shape::Square, reply: true, sentence: "A backup has these entries." },
        MessageWord { name: "StartViewChange", shape: Shape::Triangle, reply: false, sentence: "Begin the next view." },
        MessageWord { name: "DoViewChange", shape: Shape::Triangle, reply: false, sentence: "This is my log." },
        MessageWord { name: "StartView", shape: Shape::Diamond, reply: false, sentence: "The log of the new view." },
        MessageWord { name: "GetState", shape: Shape::Diamond, reply: false, sentence: "I missed the new view." },
    ];

    type Message = Message;
    type Disk = Disk;

    fn show_message(message: &Message, shown: &mut MessageView) {
        let Message::Prepare { view, entries, .. } = message else { return };
        shown.epoch = Some(Term(*view).into());
        (shown.shape, shown.label) = match &entries[..] {
            [] => (Shape::Dot, String::new()),
            [entry] => (Shape::Square, entry.request.command.to_string()),
            _ => (Shape::Square, format!("{} entries", entries.len())),
        };
    }

    fn carried_entries(message: &Message) -> &[Entry] {
        if let Message::Prepare { entries, .. } = message { entries } else { &[] }
    }

    fn start(disk: &Disk, context: &mut Context<Self>) -> Self {
        let mut disk = disk.clone();
        if disk.view == 0 {
            disk.view = 1;
            disk.log_view = 1;
        }
        let count = context.all().count();
        let mut stored = vec![0; count];
        stored[context.id().index()] = disk.log.len();
        let heard = (NodeSet::EMPTY, 0);
        let offers = SortedMap::default();
        let server = Viewstamped { id: context.id(), count, disk, stored, heard, offers };
        server.set_timer(context);
        server
    }

    fn timeout(&mut self, context: &mut Context<Self>) {
        if self.is_primary() && self.is_heard(context) {
            self.prepare(context);
        } else {
            let old_primary = self.leader();
            self.begin_view(self.disk.view + 1, context);
            context.explain(|| self.tell_view_change(old_primary));
        }
    }

    fn request(&mut self, request: Arc<Request>, context: &mut Context<Self>) {
        if !self.is_primary() {
            return context.redirect(&request, self.leader());
        }
        let is_known = self.disk.log.iter().any(|entry| entry.request.origin == request.origin);
        if !is_known {
            self.append(self.disk.log.len(), &[Entry { epoch: self.disk.view, request }], context);
            self.prepare(context);
        } else {
            context.explain_detail(known_request);
        }
    }

    /// The primary counts itself only now, because a crash could have lost the entries before.
    fn saved(&mut self, disk: &Disk, _: &mut Context<Self>) {
        if self.is_primary() && disk.log_view == self.disk.view {
            self.stored[self.id.index()] = disk.log.len();
            self.commit();
        }
    }

    fn deliver(&mut self, from: NodeId, message: Message, context: &mut Context<Self>) {
        match message {
            Message::StartViewChange { view } if view > self.disk.view => {
                self.begin_view(view, context);
                let primary = self.primary(view);
                context.explain(|| {
                    reason!(
                        "view-change-joined"(view, primary),
                        "joins the view change: it sends its log to {primary}, the primary of view {view}"
                    )
                });
            }
            Message::DoViewChange { view, disk } => {
                if view > self.disk.view {
                    self.begin_view(view, context);
                }
                // Once the view has begun, a late log is of no use.
                if view == self.disk.view && self.leader().is_none() {
                    self.offer(from, disk, context);
                } else {
                    context.explain_detail(|| self.tell_too_late(view));
                }
            }
            Message::StartView { view, log, committed } if self.misses(view) => {
                self.disk.view = view;
                self.adopt(log, committed, context);
                let entries = self.disk.log.len() as u64;
                context.explain(|| {
                    reason!(
                        "view-entered"(view, entries),
                        "enters view {view} as a backup, with the primary's log, which {}",
                        extent(entries)
                    )
                });
                context.send(from, Message::PrepareOk { view, stored: self.disk.log.len() });
                self.set_timer(context);
            }
            Message::GetState { view } if view == self.disk.view && self.is_primary() => {
                context.explain(|| reason!("log-sent"(view), "sends it the log of view {view}"));
                let Disk { ref log, committed, .. } = self.disk;
                context.send(from, Message::StartView { view, log: log.clone(), committed });
            }
            Message::Prepare { view, from: start, entries, committed } => {
                if self.misses(view) {
                    context.explain(|| {
                        reason!("view-missed"(view), "asks for the log of view {view}, whose start it has missed")
                    });
                    context.send(from, Message::GetState { view });
                } else if view == self.disk.view {
                    self.explain_append(start, entries.len(), context);
                    self.append(start, &entries, context);
                    self.disk.committed = self.disk.committed.max(committed.min(self.disk.log.len()));
                    context.send(from, Message::PrepareOk { view, stored: self.disk.log.len() });
                    self.set_timer(context);
                } else {
                    context.explain_detail(|| self.tell_too_late(view));
                }
            }
            Message::PrepareOk { view, stored } if view == self.disk.view && self.is_primary() => {
                let known = &mut self.stored[from.index()];
                if stored <= *known {
                    context.explain_detail(|| nothing_new(from, *known as u64));
                }
                *known = stored.max(*known);
                self.heard.0.insert(from);
                self.commit();
            }
            Message::GetState { view } | Message::PrepareOk { view, .. } if view >= self.disk.view => context
                .explain_detail(|| reason!("not-primary"(view), "ignores it: it is not the primary of view {view}")),
            // Messages of earlier views have no effect.
            Message::StartViewChange { view }
            | Message::StartView { view, .. }
            | Message::GetState { view }
            | Message::PrepareOk { view, .. } => context.explain_detail(|| self.tell_too_late(view)),
        }
    }

    /// None while a view begins.
    fn leader(&self) -> Option<NodeId> {
        (self.disk.log_view == self.disk.view).then(|| self.primary(self.disk.view))
    }

    fn epoch(&self) -> u64 {
        self.disk.view
    }

    fn log(&self) -> &[Entry] {
        &self.disk.log
    }

    fn committed(&self) -> usize {
        self.disk.committed
    }

    fn rule_for(mechanism: Mechanism) -> Option<StatedRule> {
        let text = match mechanism {
            Mechanism::Election => "A new view begins only once its primary has the logs of a majority.",
            Mechanism::Timeout => "A backup that does not hear from the primary in time starts the next view.",
            Mechanism::LaterEpoch => {
                "A backup that hears no primary keeps starting later views, and even a working primary leaves its view \
                 once it learns of a later one."
            }
            Mechanism::Commit => "The primary commits an entry only once a majority has it.",
            Mechanism::Replication => "A backup gets new entries, and learns of commits, from the primary.",
            Mechanism::NeedsLeader => "Requests go through the primary, so a client retries until it finds one.",
            _ => return None,
        };
        Some(StatedRule::new("", text))
    }

    fn own_claims(state: &ClusterState<'_, Member<Self>>, topic: Topic<'_>) -> Claims {
        let mut claims = Claims::default();
        if let Topic::Turn(view @ 1..) = topic
            && let Some(server) = state.nodes.iter().flatten().next()
        {
            let node = server.node.primary(view);
            let claim =
                claim!("turn"(node, view), "The servers take turns as the primary, and view {view} goes to {node}.");
            claims.state(Point::Turn(node), "", claim);
        }
        claims
    }
}
