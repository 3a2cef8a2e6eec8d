//! Which event matters most to a reader, and what the reader has been told already.

use serde::Serialize;

use super::burst::Tally;
use super::causes::Cause;
use super::telling::Telling;
use super::tracked_write::{Fate, TrackedWrite};
use crate::playground::Playground;
use crate::playground::outcomes::Outcome;
use crate::playground::timeline::LoggedEvent;
use crate::playground::view::lookup::{entry_of, node_of};
use crate::playground::view::{DetailedView, View};
use crate::protocol::Breach;
use crate::protocol::view::{Landmark, RoleMark, SlotKind, Weight};
use crate::types::NodeId;

/// Begins the topic of an outcome that the last scene had no room to name.
const POSTPONED: &str = "postponed ";

/// How much an event matters, from least to most. One step often causes a chain of events, and the order chooses the
/// one that explains the others: a crash and not the messages that it loses, an election and not the entry that follows
/// it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Rank {
    /// Heartbeats and the like. They are told only if a person's step has caused nothing else.
    Detail,
    /// What follows as a matter of course, or has been told before.
    Routine,
    /// Entries that travel without a reader having to follow them. This still says more than the reply that goes with
    /// it.
    Replication,
    /// The commit of a new leader's no-op, when requests are told briefly.
    BriefNoop,

    /// From here on an event gives a scene its sentence, unless a greater one follows before somebody interferes.
    Minor,
    /// The three stages of a request that is told briefly. A later stage replaces an earlier one as the sentence.
    BriefProposal,
    Uncommitted,
    BriefCommit,

    /// From here on an event ends its scene.
    Major,
    /// The stages of a request that is told in full. A single server passes both in one step, and the later one is
    /// told.
    Proposal,
    Commit,
    /// Something out of the ordinary at one node, such as a refusal or catching up.
    Exception,
    /// What the protocol itself calls a key event, such as the answer to a client.
    Key,
    /// An attempt to lead. It outranks the key events that come with it, such as stepping down.
    Campaign,
    /// A log or the members change in another way than by growing.
    Rewrite,
    /// A new leader in a protocol whose events have no kinds.
    Takeover,
    /// What somebody does to the cluster, which is the cause of whatever else happens in that step.
    Fault,
    /// A new leader, or a panic. These outrank even their cause, as when a single server restarts and leads at once.
    Turn,
    /// What an injected bug makes a node do. It is the reason for which the run is shown.
    Cause,
    Violation,
}

/// What a story remembers from scene to scene, so that it tells nothing again and again.
#[derive(Clone, Default, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Memory {
    /// The topics that have been told since the last fault or the last new leader.
    // `tracked_write` keeps its write here, too, and for longer. A master stores this list, so its format need not
    // change.
    pub(crate) told: Vec<String>,
    /// How many entries were committed at the last fault. A node that stores one of these is catching up.
    pub(crate) committed: u64,
    /// How many scenes in a row have followed by themselves.
    pub(crate) consequences: u32,
}

impl Memory {
    pub(crate) fn new(view: &View) -> Memory {
        Memory { committed: view.committed, ..Memory::default() }
    }

    /// An action makes everything news again, but the story must still finish what it has begun.
    pub(super) fn after_action(&self, view: &DetailedView) -> Memory {
        let mut memory = Memory::new(view);
        memory.told.extend(self.told.iter().filter(|topic| topic.starts_with(POSTPONED)).cloned());
        memory.set_tracked_write(self.tracked_write().filter(|write| write.is_awaited(view)));
        memory
    }

    pub(super) fn knows(&self, topic: &str) -> bool {
        self.told.iter().any(|told| told == topic)
    }

    pub(super) fn add(&mut self, topic: &str) {
        if !self.knows(topic) {
            self.told.push(topic.to_string());
        }
    }

    pub(super) fn is_postponed(&self, outcome: &Outcome) -> bool {
        self.told.iter().any(|topic| topic.strip_prefix(POSTPONED) == Some(outcome.kind()))
    }

    pub(super) fn set_postponed(&mut self, outcomes: &[Outcome]) {
        self.told.retain(|topic| !topic.starts_with(POSTPONED));
        self.told.extend(outcomes.iter().map(|outcome| format!("{POSTPONED}{}", outcome.kind())));
    }

    pub(super) fn tracked_write(&self) -> Option<TrackedWrite> {
        self.told.iter().find_map(|topic| TrackedWrite::from_topic(topic))
    }

    fn set_tracked_write(&mut self, write: Option<TrackedWrite>) {
        self.told.retain(|topic| TrackedWrite::from_topic(topic).is_none());
        self.told.extend(write.as_ref().map(TrackedWrite::topic));
    }

    pub(super) fn tally(&self) -> Option<Tally> {
        self.told.iter().find_map(|topic| Tally::from_topic(topic))
    }

    pub(super) fn set_tally(&mut self, tally: Option<Tally>) {
        self.told.retain(|topic| Tally::from_topic(topic).is_none());
        self.told.extend(tally.as_ref().map(Tally::topic));
    }

    /// See [`TrackedWrite::choose`].
    pub(super) fn track_write(&mut self, cluster: &Playground, before: &DetailedView, after: &DetailedView) {
        self.set_tracked_write(TrackedWrite::choose(self.tracked_write(), cluster, before, after));
    }

    pub(super) fn remember(&mut self, Highlight { event, topic, view, cause, .. }: &Highlight) {
        let mut write = self.tracked_write();
        if event.is_fault {
            self.told = vec![event.kind.to_string()];
            self.committed = view.committed;
            // The story has moved on from a write whose fate is decided, unless its retry is still to come.
            write.take_if(|write| write.fate(view) != Fate::Open && !write.is_awaited(view));
        } else if event.line.event.landmark == Some(Landmark::Leader) {
            // Attempts to lead are news again once one has succeeded.
            self.told.clear();
        } else if let Some(topic) = topic {
            self.add(topic);
        }
        if let Some(cause) = cause {
            self.add(&cause.topic);
        }
        self.set_tracked_write(write);
    }
}

/// The event that a scene tells.
pub(super) struct Highlight {
    pub(super) event: LoggedEvent,
    pub(super) rank: Rank,
    /// What to remember once it is told.
    topic: Option<String>,
    /// All events among which it was chosen, and the cluster just after them.
    pub(super) events: Vec<LoggedEvent>,
    pub(super) view: DetailedView,
    /// What an injected bug has done in the step of the event. The sentence then tells that instead.
    pub(super) cause: Option<Cause>,
}

impl Highlight {
    /// The event that matters most; of equals, the last.
    pub(super) fn find(
        events: Vec<LoggedEvent>,
        view: DetailedView,
        memory: &Memory,
        telling: Telling,
    ) -> Option<Highlight> {
        let judge = Judge { view: &view, memory, telling };
        let (event, (rank, topic)) =
            events.iter().map(|event| (event, judge.rank(event))).max_by_key(|(_, (rank, _))| *rank)?;
        Some(Highlight { event: event.clone(), rank, topic, events, view, cause: None })
    }

    pub(super) fn is_election(&self) -> bool {
        self.event.kind == "elected"
    }

    /// Tells a breach in the step of the event instead, if it is news.
    pub(super) fn with_breach(self, breach: Option<Breach>, memory: &Memory, telling: Telling) -> Highlight {
        let cause = breach.and_then(|breach| Cause::find(breach, &self.events, &self.view, &memory.told, telling));
        let rank = if cause.is_some() { self.rank.max(Rank::Cause) } else { self.rank };
        Highlight { rank, cause, ..self }
    }
}

/// A rank, and the topic to remember if the event is told.
type Ranked = (Rank, Option<String>);

/// All that the rank of an event depends on.
struct Judge<'a> {
    /// The cluster after the event.
    view: &'a DetailedView,
    memory: &'a Memory,
    telling: Telling,
}

impl Judge<'_> {
    fn rank(&self, event: &LoggedEvent) -> Ranked {
        let kind = event.kind;
        let of_subject = || format!("{kind} {}", event.line.who.map(|who| who.to_string()).unwrap_or_default());
        match kind {
            _ if event.is_detail() || event.is_futile_retry(self.view) => (Rank::Detail, None),
            "election-started" | "pre-vote-started" | "prepare-sent" => self.campaign(event, of_subject()),
            "vote-refused" => self.refused_vote(event),
            "leader-recognized" if self.telling == Telling::Full && self.has_node_returned() => {
                self.once(Rank::Major, kind.to_string())
            }
            "entry-proposed" | "slot-proposed" => {
                let rank = self.stage(Rank::Proposal, Rank::BriefProposal);
                self.once(rank, format!("{} {}", of_subject(), event.word("command")))
            }
            "entries-stored" if self.is_catching_up(event) => self.once(Rank::Exception, of_subject()),
            "log-mismatch" if event.word("why") == "entry-differs" => self.once(Rank::Major, kind.to_string()),
            "entry-skipped" | "snapshot-taken" => self.once(Rank::Exception, kind.to_string()),
            // What holds up a request. Under random traffic that never ends.
            "request-timed-out"
            | "request-redirected"
            | "request-held"
            | "read-delayed"
            | "read-round-started"
            | "busy"
            | "lease-expired"
            | "read-index-requested"
            | "slot-waiting"
            | "slots-requested"
                if !self.view.traffic && matches!(self.telling, Telling::Full | Telling::Brief) =>
            {
                self.once(Rank::Major, of_subject())
            }
            _ => (self.rank_at_any_time(event), None),
        }
    }

    /// The rank of an event that matters as much the second time as the first.
    fn rank_at_any_time(&self, event: &LoggedEvent) -> Rank {
        let weight = event.line.event.weight;
        let landmark = event.line.event.landmark;
        let last_entry = || entry_of(self.view, event.node(), event.number("last")).map(|entry| entry.kind);
        match event.kind {
            "violation" => Rank::Violation,
            "elected" | "ballot-won" | "panicked" => Rank::Turn,
            "message-lost" => Rank::Fault,
            _ if event.is_fault => Rank::Fault,
            "leader-retired"
            | "joint-change-started"
            | "members-changed"
            | "entries-removed"
            | "snapshot-installed" => Rank::Rewrite,
            "admin-command-refused" | "torn-write-found" | "leader-forgotten" => Rank::Exception,
            "admin-command-received" => Rank::Major,
            "snapshot-part-received"
            | "next-index-lowered"
            | "request-forwarded"
            | "request-rejected"
            | "election-lost"
            | "ballot-rejected" => Rank::Minor,
            // The vote that wins is told as the election.
            "vote-counted" | "joint-vote-counted"
                if event.flag("granted")
                    && !event.flag("pre")
                    && self.mark_of(event.node()) == Some(RoleMark::Seeking) =>
            {
                Rank::Minor
            }
            "request-sent" if event.number("attempt") == 1 => self.stage(Rank::Major, Rank::Minor),
            "entries-committed" => match last_entry() {
                Some(SlotKind::Command) => self.stage(Rank::Commit, Rank::BriefCommit),
                Some(SlotKind::Empty) if event.number("first") == event.number("last") => {
                    self.stage(Rank::Major, Rank::BriefNoop)
                }
                // A snapshot has swallowed the entry at once, which would end a scene every few requests.
                None if self.telling == Telling::Burst => Rank::BriefCommit,
                _ => Rank::Commit,
            },
            "slot-chosen" => self.stage(Rank::Commit, Rank::BriefCommit),
            "entries-stored" if event.number("last") > self.view.committed && last_entry() != Some(SlotKind::Empty) => {
                Rank::Uncommitted
            }
            "entries-stored" | "log-mismatch" => Rank::Replication,
            // A protocol whose events have no kinds says by their marks and weights what matters.
            "note" if landmark == Some(Landmark::Commit) => self.stage(Rank::Commit, Rank::BriefCommit),
            "note" if landmark == Some(Landmark::Leader) => Rank::Takeover,
            _ if weight == Weight::Key => Rank::Key,
            "note" => Rank::Minor,
            _ => Rank::Routine,
        }
    }

    /// A node that can win is told twice, because its second attempt shows that the first has failed. Those that cannot
    /// win would try for ever, so their side of the network is told once.
    fn campaign(&self, event: &LoggedEvent, of_subject: String) -> Ranked {
        let topic = match event.node() {
            Some(id) if !self.view.reaches_quorum(id) => format!("try {}", self.view.reached_by(id)),
            _ => {
                // A pre-vote changes nothing, so it is no news who else asks for one.
                let first = if event.kind == "pre-vote-started" { event.kind.to_string() } else { of_subject };
                if self.memory.knows(&first) { format!("{first} again") } else { first }
            }
        };
        (if self.memory.knows(&topic) { Rank::Minor } else { Rank::Campaign }, Some(topic))
    }

    /// A refusal matters if it teaches a rule, and if the candidate has not won all the same.
    fn refused_vote(&self, event: &LoggedEvent) -> Ranked {
        let candidate = event.node_named("candidate");
        match (candidate, event.word("why")) {
            _ if self.mark_of(candidate) == Some(RoleMark::Crown) => (Rank::Routine, None),
            (None, _) | (_, "old-term") => (Rank::Routine, None),
            (_, "already-voted") => (Rank::Minor, None),
            (Some(candidate), why) => self.once(Rank::Exception, format!("refused {candidate} {why}")),
        }
    }

    fn once(&self, rank: Rank, topic: String) -> Ranked {
        (if self.memory.knows(&topic) { Rank::Routine } else { rank }, Some(topic))
    }

    /// The rank of a stage on the way of a request.
    fn stage(&self, in_full: Rank, in_brief: Rank) -> Rank {
        if self.telling == Telling::Full { in_full } else { in_brief }
    }

    /// After a node has come back, it is news whom it follows.
    fn has_node_returned(&self) -> bool {
        ["restarted", "resumed", "links-healed"].iter().any(|fault| self.memory.knows(fault))
    }

    /// Whether a node stores entries that were committed before the last fault, as its leader knows.
    fn is_catching_up(&self, event: &LoggedEvent) -> bool {
        let leader = event.node_named("leader").and_then(|id| node_of(self.view, id));
        event.number("first") <= self.memory.committed.min(leader.map_or(0, |leader| leader.committed))
    }

    fn mark_of(&self, id: Option<NodeId>) -> Option<RoleMark> {
        Some(node_of(self.view, id?)?.mark)
    }
}
