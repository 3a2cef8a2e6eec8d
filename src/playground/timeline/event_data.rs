//! An event as an enum with fields, so that the compiler checks the code that decides on events.
//!
//! A protocol describes an event by a kind and named values, which is the form that programs and translations get. This
//! file decodes that form, and is the only place that does. A variant has only the values that some code needs: to get
//! another one, add a field with the name that `docs/kinds.md` lists for it. `cargo test --lib event_data` checks these
//! names, and a debug build panics on an event whose value has another type.

use crate::kv::{Command, Read};
use crate::protocol::view::client_command;
use crate::protocol::{Value, Values};
use crate::types::{NodeId, Process};

/// Declares an enum with a variant for each kind. Each field is read from the value of the same name.
macro_rules! kinds {
    ($(#[$doc:meta])* enum $name:ident {
        $($(#[$variant_doc:meta])* $kind:literal => $variant:ident $({ $($field:ident: $type:ty),* })?,)*
    }) => {
        $(#[$doc])*
        #[derive(Clone, PartialEq, Eq, Debug)]
        pub(crate) enum $name {
            $($(#[$variant_doc])* $variant $({ $($field: $type),* })?,)*
        }

        impl $name {
            /// Each kind with the names of its fields.
            #[cfg(test)]
            const FIELDS: &[(&str, &[&str])] = &[$(($kind, &[$($(stringify!($field)),*)?])),*];

            /// None if the kind is unknown, or if a value is missing or has another type.
            #[allow(unused_variables, reason = "not every enum has fields")]
            fn from_kind(kind: &str, values: &Values) -> Option<$name> {
                Some(match kind {
                    $($kind => $name::$variant $({ $($field: Field::read(values, stringify!($field))?),* })?,)*
                    _ => return None,
                })
            }

            /// The stable name of the variant, such as `vote-granted` or `log-empty`.
            #[allow(dead_code, reason = "only some of these enums are turned back into names")]
            pub(crate) fn kind(&self) -> &'static str {
                match self {
                    $($name::$variant { .. } => $kind,)*
                }
            }
        }

        /// The value of a reason is its kind, and its own values are among those of the event.
        impl Field for $name {
            fn read(values: &Values, name: &str) -> Option<$name> {
                $name::from_kind(text_of(values, name)?, values)
            }
        }
    };
}

kinds! {
    /// What has happened. The node or client at which it happened is [`EventLine::who`](super::EventLine::who).
    ///
    /// A `command` or `request` is None if it is no client's command, such as a no-op.
    enum EventData {
        /// Any event of a protocol that has no kinds of its own, such as a user's.
        "note" => Note,
        "violation" => Violation { invariant: String },

        // Machines.
        "crashed" => Crashed { lost: u64 },
        "write-torn" => WriteTorn,
        "panicked" => Panicked,
        "restarted" => Restarted,
        "started" => Started,
        "paused" => Paused,
        "resumed" => Resumed,
        "disk-wiped" => DiskWiped,
        "disk-backed-up" => DiskBackedUp,
        "disk-restored" => DiskRestored,
        "timer-fired" => TimerFired { timer: TimerName },
        "timer-triggered" => TimerTriggered { timer: TimerName },
        "admin-command-received" => AdminCommandReceived,

        // Messages.
        "message-received" => MessageReceived,
        "message-lost" => MessageLost { from: Process, to: Process },
        "message-delayed" => MessageDelayed { to: Process },
        "message-duplicated" => MessageDuplicated,
        "message-held" => MessageHeld,

        // Changes of the environment.
        "partitioned" => Partitioned,
        "isolated" => Isolated { node: NodeId },
        "links-cut" => LinksCut { links: String },
        "links-healed" => LinksHealed { links: String },
        "link-rule-set" => LinkRuleSet,
        "drift-set" => DriftSet,
        "disk-latency-set" => DiskLatencySet,
        "traffic-set" => TrafficSet,
        "seed-set" => SeedSet,
        "option-set" => OptionSet,
        "timers-aligned" => TimersAligned,
        "timers-spread" => TimersSpread,

        // Clients.
        "request-sent" => RequestSent { request: Option<Command>, attempt: u64 },
        "request-timed-out" => RequestTimedOut { node: NodeId },
        "request-redirected" => RequestRedirected,
        "request-rejected" => RequestRejected { node: NodeId },
        "request-throttled" => RequestThrottled { node: NodeId },
        "request-answered" => RequestAnswered { outcome: String },
        "request-expired" => RequestExpired,
        "request-failed" => RequestFailed,

        // Raft: elections.
        "election-started" => ElectionStarted { why: ElectionReason },
        "pre-vote-started" => PreVoteStarted { why: ElectionReason },
        "pre-vote-granted" => PreVoteGranted,
        "election-lost" => ElectionLost,
        "vote-granted" => VoteGranted { candidate: NodeId, term: u64, again: bool },
        "vote-refused" => VoteRefused { candidate: NodeId, pre: bool, why: RefusalReason },
        "vote-counted" => VoteCounted { granted: bool, pre: bool },
        "joint-vote-counted" => JointVoteCounted { granted: bool, pre: bool },
        "elected" => Elected { term: u64, votes: u64, of: u64 },
        /// `old` and `new` are terms, and `led` is whether the node was the leader and not a candidate.
        "stepped-down" => SteppedDown { from: NodeId, old: u64, new: u64, led: bool },
        "leader-recognized" => LeaderRecognized { term: u64 },
        "leader-forgotten" => LeaderForgotten,
        "quorum-lost" => QuorumLost,
        "transfer-started" => TransferStarted { target: NodeId },
        "timeout-now-sent" => TimeoutNowSent,
        "transfer-aborted" => TransferAborted { target: NodeId },

        // Raft: requests and reads.
        "redirect-sent" => RedirectSent,
        "redirect-failed" => RedirectFailed,
        "request-forwarded" => RequestForwarded,
        "request-held" => RequestHeld { command: Option<Command>, target: NodeId },
        "busy" => Busy,
        "read-round-started" => ReadRoundStarted,
        "read-delayed" => ReadDelayed,
        "read-index-requested" => ReadIndexRequested,
        "read-answered" => ReadAnswered { result: String, index: u64, how: Read },
        "lease-expired" => LeaseExpired,

        // Raft: the log.
        "entry-proposed" => EntryProposed { command: Option<Command>, index: u64 },
        "entries-stored" => EntriesStored { first: u64, last: u64, leader: NodeId },
        "entries-removed" => EntriesRemoved { first: u64, last: u64, leader: NodeId },
        "entries-resent" => EntriesResent,
        "log-mismatch" => LogMismatch { from: NodeId, index: u64, why: MismatchReason },
        "next-index-lowered" => NextIndexLowered,
        "stale-append" => StaleAppend { term: u64 },
        "invalid-message" => InvalidMessage,
        /// At the leader. `joint` is whether that took the majorities of both the old and the new members.
        "entries-committed" => EntriesCommitted { first: u64, last: u64, joint: bool },
        "commit-learned" => CommitLearned,
        "entry-applied" => EntryApplied,
        "noop-applied" => NoopApplied,
        "entry-skipped" => EntrySkipped { index: u64, why: SkipReason },

        // Raft: members, snapshots and operators.
        "joint-change-started" => JointChangeStarted,
        "members-changed" => MembersChanged { index: u64 },
        "members-applied" => MembersApplied,
        "member-removed" => MemberRemoved,
        "leader-retired" => LeaderRetired,
        "snapshot-taken" => SnapshotTaken,
        "snapshot-sent" => SnapshotSent,
        "snapshot-part-received" => SnapshotPartReceived,
        "snapshot-installed" => SnapshotInstalled,
        "torn-write-found" => TornWriteFound,
        "admin-command-refused" => AdminCommandRefused,

        // Multi-Paxos.
        "prepare-sent" => PrepareSent,
        "ballot-promised" => BallotPromised,
        "ballot-rejected" => BallotRejected { ballot: String, promised: String },
        "ballot-won" => BallotWon,
        "ballot-abandoned" => BallotAbandoned,
        "ballot-preempted" => BallotPreempted,
        "slot-proposed" => SlotProposed { command: Option<Command>, slot: u64 },
        "slot-accepted" => SlotAccepted { slot: u64 },
        "slot-chosen" => SlotChosen { slot: u64, accepted: u64, of: u64 },
        "slot-failed" => SlotFailed,
        "slot-waiting" => SlotWaiting,
        "slots-requested" => SlotsRequested,
        "slot-applied" => SlotApplied,
    }
}

kinds! {
    /// Why a node starts an election or a pre-vote.
    enum ElectionReason {
        "timeout" => Timeout,
        "retry" => Retry,
        "operator" => Operator,
        "pre-vote-won" => PreVoteWon,
        "transfer" => Transfer,
    }
}

kinds! {
    /// Why a node refuses a vote.
    enum RefusalReason {
        "old-term" => OldTerm { term: u64 },
        "already-voted" => AlreadyVoted { other: NodeId },
        "log-empty" => LogEmpty,
        "log-shorter" => LogShorter,
        "log-older" => LogOlder,
        "leader-heard" => LeaderHeard,
        "is-leader" => IsLeader,
        "lower-priority" => LowerPriority,
    }
}

kinds! {
    /// Why a follower cannot append its leader's entries.
    enum MismatchReason {
        "entry-missing" => EntryMissing,
        "entry-differs" => EntryDiffers,
    }
}

kinds! {
    /// Why a node does not apply a committed entry to its store.
    enum SkipReason {
        "duplicate" => Duplicate,
        "superseded" => Superseded,
        "session-expired" => SessionExpired,
    }
}

kinds! {
    /// What a node does about a message, as far as any code decides on that.
    enum ReactionData {
        "view-built" => ViewBuilt { entries: u64 },
    }
}

impl ReactionData {
    /// None if the event with these values has no reaction, or one without a variant.
    pub(crate) fn decode(values: &Values) -> Option<ReactionData> {
        Field::read(values, "why")
    }
}

/// The timers that stories tell apart. Each protocol names its own.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum TimerName {
    Heartbeat,
    /// A candidate asks again for the votes that it lacks.
    Retry,
    Other,
}

impl EventData {
    /// Decodes what a `sentence!` has declared. Tests fail if this file does not know it.
    pub(crate) fn decode(kind: &str, values: &Values) -> EventData {
        let data = EventData::from_kind(kind, values);
        debug_assert!(data.is_some(), "`EventData` does not match the event {kind} with {values:?}");
        data.unwrap_or(EventData::Note)
    }
}

/// A type that a field of an event can have.
trait Field: Sized {
    /// None if the value is missing, or has another type.
    fn read(values: &Values, name: &str) -> Option<Self>;
}

fn text_of<'a>(values: &'a Values, name: &str) -> Option<&'a str> {
    let Value::Text(text) = values.get(name)? else { return None };
    Some(text)
}

impl Field for u64 {
    fn read(values: &Values, name: &str) -> Option<u64> {
        let Value::Number(number) = values.get(name)? else { return None };
        Some(*number)
    }
}

impl Field for bool {
    fn read(values: &Values, name: &str) -> Option<bool> {
        let Value::Bool(flag) = values.get(name)? else { return None };
        Some(*flag)
    }
}

impl Field for Process {
    fn read(values: &Values, name: &str) -> Option<Process> {
        let Value::Process(process) = values.get(name)? else { return None };
        Some(*process)
    }
}

impl Field for NodeId {
    fn read(values: &Values, name: &str) -> Option<NodeId> {
        <Process as Field>::read(values, name)?.node()
    }
}

impl Field for String {
    fn read(values: &Values, name: &str) -> Option<String> {
        text_of(values, name).map(String::from)
    }
}

impl Field for Read {
    fn read(values: &Values, name: &str) -> Option<Read> {
        text_of(values, name)?.parse().ok()
    }
}

impl Field for TimerName {
    fn read(values: &Values, name: &str) -> Option<TimerName> {
        Some(match text_of(values, name)? {
            "heartbeat" => TimerName::Heartbeat,
            "retry" => TimerName::Retry,
            _ => TimerName::Other,
        })
    }
}

impl Field for Option<Command> {
    fn read(values: &Values, name: &str) -> Option<Option<Command>> {
        let text = text_of(values, name)?;
        // The `request` of a get can also say how it is to be read: `get a by lease`.
        let command = match text.rsplit_once(" by ") {
            Some((get, _)) if get.starts_with("get ") => get,
            _ => text,
        };
        Some(client_command(command))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    // Under another name, so that the manual's list of kinds does not include these examples.
    use crate::protocol::{Sentence, node_id, sentence as event};

    /// The names of the values of each kind in a section of the manual. Another test compares that with the source.
    fn documented(section: &str) -> Vec<(String, Vec<String>)> {
        let manual = std::fs::read_to_string("docs/kinds.md").expect("the manual");
        let (_, rest) = manual.split_once(&format!("\n## {section}\n")).expect(section);
        let items = rest.split("\n## ").next().expect("a section").lines().filter_map(|line| line.strip_prefix("- `"));
        let kind_and_values = |item: &str| {
            let (kind, values) = item.split_once('`').expect("a closing backtick");
            (kind.to_string(), values.split([':', ',', ' ']).map(String::from).collect())
        };
        items.map(kind_and_values).collect()
    }

    fn assert_documented(fields: &[(&str, &[&str])], section: &str) {
        let documented = documented(section);
        for (kind, fields) in fields {
            let has_all = |values: &[String]| fields.iter().all(|field| values.contains(&field.to_string()));
            let exists = documented.iter().any(|(known, values)| known == kind && has_all(values));
            assert!(exists, "no event or reason `{kind}` has the values {fields:?}");
        }
    }

    #[test]
    fn every_event_has_a_variant() {
        for (kind, _) in documented("Events") {
            assert!(EventData::FIELDS.iter().any(|(known, _)| *known == kind), "`{kind}` has no variant");
        }
    }

    #[test]
    fn every_variant_and_field_exists() {
        assert_documented(EventData::FIELDS, "Events");
        for fields in [
            ElectionReason::FIELDS,
            RefusalReason::FIELDS,
            MismatchReason::FIELDS,
            SkipReason::FIELDS,
            ReactionData::FIELDS,
        ] {
            assert_documented(fields, "Reasons");
        }
    }

    fn decode(sentence: &Sentence) -> Option<EventData> {
        let (kind, values, _) = sentence.write(&node_id);
        EventData::from_kind(kind, &values)
    }

    #[test]
    fn a_missing_or_mistyped_value_is_not_read_as_zero() {
        assert_eq!(decode(&event!("crashed"(lost = 2u64), "")), Some(EventData::Crashed { lost: 2 }));
        assert_eq!(decode(&event!("crashed"(), "")), None);
        assert_eq!(decode(&event!("crashed"(lost = "2"), "")), None);
    }

    #[test]
    fn a_request_is_decoded_without_its_way_of_reading() {
        let get = |key: &str| Some(Command::Get { key: key.into() });
        for (text, request) in [
            ("get a by lease", get("a")),
            ("get by", get("by")),
            ("get by by local", get("by")),
            ("put by 1", Some(Command::Put { key: "by".into(), value: "1".into() })),
            ("noop", None),
        ] {
            let decoded = decode(&event!("request-sent"(request = text, attempt = 1u64), ""));
            assert_eq!(decoded, Some(EventData::RequestSent { request, attempt: 1 }), "{text}");
        }
    }
}
