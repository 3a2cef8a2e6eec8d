//! Which event matters most to a reader, and what the reader has been told already.

use serde::Serialize;

use super::breaches::ToldBreach;
use super::burst::AnswerCounts;
use super::tracked_write::{Fate, TrackedWrite};
use super::verbosity::Verbosity;
use crate::kv::Command;
use crate::playground::Playground;
use crate::playground::outcomes::Outcome;
use crate::playground::timeline::{EventData, LoggedEvent, MismatchReason, RefusalReason};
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
    LeaderOrPanic,
    /// What an injected bug makes a node do. It is the reason for which the run is shown.
    Breach,
    Violation,
}

/// What a story remembers from scene to scene, so that it tells nothing again and again.
#[derive(Clone, Default, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Memory {
    /// The topics that have been told since the last fault or the last new leader.
    // `tracked_write` keeps its write here, too, and for longer. A room server stores this list, so its format
    // need not change.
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

    pub(super) fn answer_counts(&self) -> Option<AnswerCounts> {
        self.told.iter().find_map(|topic| AnswerCounts::from_topic(topic))
    }

    pub(super) fn set_answer_counts(&mut self, answers: Option<AnswerCounts>) {
        self.told.retain(|topic| AnswerCounts::from_topic(topic).is_none());
        self.told.extend(answers.as_ref().map(AnswerCounts::topic));
    }

    /// See [`TrackedWrite::choose`].
    pub(super) fn track_write(&mut self, cluster: &Playground, before: &DetailedView, after: &DetailedView) {
        self.set_tracked_write(TrackedWrite::choose(self.tracked_write(), cluster, before, after));
    }

    /// Records that a scene has told this highlight. A fault or a new leader makes all topics news again.
    pub(super) fn remember(&mut self, Highlight { event, topic, view, breach, .. }: &Highlight) {
        let mut write = self.tracked_write();
        if event.is_fault {
            self.told = vec![kind_topic(event)];
            self.committed = view.committed;
            // The story has moved on from a write whose fate is decided, unless its retry is still to come.
            write.take_if(|write| write.fate(view) != Fate::Open && !write.is_awaited(view));
        } else if event.line.event.landmark == Some(Landmark::Leader) {
            // Attempts to lead are news again once one has succeeded.
            self.told.clear();
        } else if let Some(topic) = topic {
            self.add(topic);
        }
        if let Some(breach) = breach {
            self.add(&breach.topic);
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
    pub(super) breach: Option<ToldBreach>,
}

impl Highlight {
    /// The event that matters most; of equals, the last.
    pub(super) fn find(
        events: Vec<LoggedEvent>,
        view: DetailedView,
        memory: &Memory,
        verbosity: Verbosity,
    ) -> Option<Highlight> {
        let ranker = Ranker { view: &view, memory, verbosity };
        let ranked_events = events.iter().map(|event| (event, ranker.rank(event)));
        let (event, Ranking { rank, topic }) = ranked_events.max_by_key(|(_, ranking)| ranking.rank)?;
        Some(Highlight { event: event.clone(), rank, topic, events, view, breach: None })
    }

    pub(super) fn is_election(&self) -> bool {
        self.event.is_election_win()
    }

    /// Whether it ends its scene.
    pub(super) fn is_major(&self) -> bool {
        self.rank >= Rank::Major
    }

    /// Tells a breach in the step of the event instead, if it is news.
    pub(super) fn with_breach(self, breach: Option<Breach>, memory: &Memory, verbosity: Verbosity) -> Highlight {
        let breach = breach
            .and_then(|breach| ToldBreach::if_worth_telling(breach, &self.events, &self.view, &memory.told, verbosity));
        let rank = if breach.is_some() { self.rank.max(Rank::Breach) } else { self.rank };
        Highlight { rank, breach, ..self }
    }
}

/// How much an event matters now.
struct Ranking {
    rank: Rank,
    /// What to remember if the event is told, so that it matters less the next time.
    topic: Option<String>,
}

impl From<Rank> for Ranking {
    fn from(rank: Rank) -> Ranking {
        Ranking { rank, topic: None }
    }
}

/// All that the rank of an event depends on.
struct Ranker<'a> {
    /// The cluster after the event.
    view: &'a DetailedView,
    memory: &'a Memory,
    verbosity: Verbosity,
}

impl Ranker<'_> {
    /// Ranks the events that are news only once, and leaves the others to [`Ranker::rank_at_any_time`].
    fn rank(&self, event: &LoggedEvent) -> Ranking {
        if event.is_detail() || event.is_futile_retry(self.view) {
            return Rank::Detail.into();
        }
        // Under random traffic, or with many clients, something holds up a request all the time.
        let tells_delays = !self.view.traffic && matches!(self.verbosity, Verbosity::Full | Verbosity::Brief);

        match event.data {
            EventData::ElectionStarted { .. } | EventData::PreVoteStarted { .. } | EventData::PrepareSent => {
                self.rank_campaign(event)
            }
            EventData::VoteRefused { candidate, ref why, .. } => self.rank_refused_vote(candidate, why),
            EventData::LeaderRecognized { .. } if self.verbosity == Verbosity::Full && self.has_node_returned() => {
                self.once(Rank::Major, kind_topic(event))
            }
            EventData::EntryProposed { ref command, .. } | EventData::SlotProposed { ref command, .. } => {
                let command = command.as_ref().unwrap_or(&Command::Noop);
                let rank = self.full_or_brief(Rank::Proposal, Rank::BriefProposal);
                self.once(rank, format!("{} {command}", subject_topic(event)))
            }
            EventData::EntriesStored { first, leader, .. } if self.was_committed_before_fault(first, leader) => {
                self.once(Rank::Exception, subject_topic(event))
            }
            EventData::LogMismatch { why: MismatchReason::EntryDiffers, .. } => {
                self.once(Rank::Major, kind_topic(event))
            }
            EventData::EntrySkipped { .. } | EventData::SnapshotTaken => self.once(Rank::Exception, kind_topic(event)),
            EventData::RequestTimedOut { .. }
            | EventData::RequestRedirected
            | EventData::RequestHeld { .. }
            | EventData::ReadDelayed
            | EventData::ReadRoundStarted
            | EventData::Busy
            | EventData::LeaseExpired
            | EventData::ReadIndexRequested
            | EventData::SlotWaiting
            | EventData::SlotsRequested
                if tells_delays =>
            {
                self.once(Rank::Major, subject_topic(event))
            }
            _ => self.rank_at_any_time(event).into(),
        }
    }

    /// The rank of an event that matters as much the second time as the first.
    fn rank_at_any_time(&self, event: &LoggedEvent) -> Rank {
        let weight = event.line.event.weight;
        let landmark = event.line.event.landmark;
        let content_at = |index| entry_of(self.view, event.node(), index).map(|entry| entry.kind);
        match event.data {
            EventData::Violation { .. } => Rank::Violation,
            EventData::Elected { .. } | EventData::BallotWon | EventData::Panicked => Rank::LeaderOrPanic,
            EventData::MessageLost { .. } => Rank::Fault,
            _ if event.is_fault => Rank::Fault,
            EventData::LeaderRetired
            | EventData::JointChangeStarted
            | EventData::MembersChanged { .. }
            | EventData::EntriesRemoved { .. }
            | EventData::SnapshotInstalled => Rank::Rewrite,
            EventData::AdminCommandRefused | EventData::TornWriteFound | EventData::LeaderForgotten => Rank::Exception,
            EventData::AdminCommandReceived => Rank::Major,
            EventData::SnapshotPartReceived
            | EventData::NextIndexLowered
            | EventData::RequestForwarded
            | EventData::RequestRejected { .. }
            | EventData::ElectionLost
            | EventData::BallotRejected { .. } => Rank::Minor,
            // The vote that wins is told as the election.
            EventData::VoteCounted { granted: true, pre: false }
            | EventData::JointVoteCounted { granted: true, pre: false }
                if self.mark_of(event.node()) == Some(RoleMark::Seeking) =>
            {
                Rank::Minor
            }
            EventData::RequestSent { attempt: 1, .. } => self.full_or_brief(Rank::Major, Rank::Minor),
            EventData::EntriesCommitted { first, last, .. } => match content_at(last) {
                Some(SlotKind::Command) => self.full_or_brief(Rank::Commit, Rank::BriefCommit),
                Some(SlotKind::Empty) if first == last => self.full_or_brief(Rank::Major, Rank::BriefNoop),
                // A snapshot has swallowed the entry at once, which would end a scene every few requests.
                None if self.verbosity == Verbosity::Burst => Rank::BriefCommit,
                _ => Rank::Commit,
            },
            EventData::SlotChosen { .. } => self.full_or_brief(Rank::Commit, Rank::BriefCommit),
            EventData::EntriesStored { last, .. }
                if last > self.view.committed && content_at(last) != Some(SlotKind::Empty) =>
            {
                Rank::Uncommitted
            }
            EventData::EntriesStored { .. } | EventData::LogMismatch { .. } => Rank::Replication,
            // A protocol whose events have no kinds says by their marks and weights what matters.
            EventData::Note if landmark == Some(Landmark::Commit) => {
                self.full_or_brief(Rank::Commit, Rank::BriefCommit)
            }
            EventData::Note if landmark == Some(Landmark::Leader) => Rank::Takeover,
            _ if weight == Weight::Key => Rank::Key,
            EventData::Note => Rank::Minor,
            _ => Rank::Routine,
        }
    }

    /// A node that can win is told twice, because its second attempt shows that the first has failed. Those that cannot
    /// win would try for ever, so their side of the network is told once.
    fn rank_campaign(&self, event: &LoggedEvent) -> Ranking {
        let topic = match event.node() {
            Some(id) if !self.view.reaches_quorum(id) => format!("try {}", self.view.reached_by(id)),
            _ => {
                // A pre-vote changes nothing, so it is no news who else asks for one.
                let is_pre_vote = matches!(event.data, EventData::PreVoteStarted { .. });
                let attempt = if is_pre_vote { kind_topic(event) } else { subject_topic(event) };
                if self.memory.knows(&attempt) { format!("{attempt} again") } else { attempt }
            }
        };
        let rank = if self.memory.knows(&topic) { Rank::Minor } else { Rank::Campaign };
        Ranking { rank, topic: Some(topic) }
    }

    /// A refusal matters if it teaches a rule, and if the candidate has not won all the same.
    fn rank_refused_vote(&self, candidate: NodeId, why: &RefusalReason) -> Ranking {
        if self.mark_of(Some(candidate)) == Some(RoleMark::Crown) {
            return Rank::Routine.into();
        }
        match why {
            RefusalReason::OldTerm { .. } => Rank::Routine.into(),
            RefusalReason::AlreadyVoted { .. } => Rank::Minor.into(),
            _ => self.once(Rank::Exception, format!("refused {candidate} {}", why.kind())),
        }
    }

    /// This rank until the topic has been told, and routine from then on.
    fn once(&self, rank: Rank, topic: String) -> Ranking {
        let rank = if self.memory.knows(&topic) { Rank::Routine } else { rank };
        Ranking { rank, topic: Some(topic) }
    }

    /// Chooses the rank of a stage of a request, by whether requests are told in full.
    fn full_or_brief(&self, in_full: Rank, in_brief: Rank) -> Rank {
        if self.verbosity == Verbosity::Full { in_full } else { in_brief }
    }

    /// Whether the last fault has brought a node back. It is then news whom that node follows.
    fn has_node_returned(&self) -> bool {
        let repairs = [EventData::Restarted, EventData::Resumed, EventData::LinksHealed { links: String::new() }];
        repairs.iter().any(|repair| self.memory.knows(repair.kind()))
    }

    /// Whether an entry was committed before the last fault, as this leader knows. A node that stores it only now is
    /// catching up.
    fn was_committed_before_fault(&self, index: u64, leader: NodeId) -> bool {
        let known_to_leader = node_of(self.view, leader).map_or(0, |leader| leader.committed);
        index <= self.memory.committed.min(known_to_leader)
    }

    fn mark_of(&self, id: Option<NodeId>) -> Option<RoleMark> {
        Some(node_of(self.view, id?)?.mark)
    }
}

/// The topic of an event that is news once, wherever it happens.
fn kind_topic(event: &LoggedEvent) -> String {
    event.kind.to_string()
}

/// The topic of an event that is news once for each node or client.
fn subject_topic(event: &LoggedEvent) -> String {
    format!("{} {}", event.kind, event.line.who.map(|who| who.to_string()).unwrap_or_default())
}
