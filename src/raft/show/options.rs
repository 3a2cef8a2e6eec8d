//! The options of Raft, which can also change while a cluster runs. The page, scenario files, links and the command
//! line get names, values and descriptions from here.
//!
//! A test writes the table in `docs/scenarios/reference.md` from [`OPTIONS`]. `src/raft/config.rs` says how to add an
//! option.

use crate::kv::Read;
use crate::protocol::view::Kind;
use crate::protocol::{ProtocolOption, added_rule_option};
use crate::raft::Config;
use crate::raft::config::{
    COUNT_INHERITED_BYTES, EARLY_PROBE, IGNORE_OLD_ACKS, IGNORE_OLD_REFUSALS, IGNORE_REMOVED, KEEP_NEEDED_ENTRIES,
    PATIENT_PROBES, PRIORITY_YIELDS, RETRIES_RENEW, TELL_REMOVED, TIMER_LIMITS,
};
use crate::rng::Ratio;
use crate::types::{NodeId, SortedMap, Span, Spread};

// The headings in the page.
const ELECTIONS: &str = "elections";
const REPLICATION: &str = "replication";
const STORAGE: &str = "storage";
const CLIENTS: &str = "clients";
const SAFETY: &str = "safety";

/// An option for the field of [`Config`] with the same name.
macro_rules! option {
    ($group:expr, $field:ident, $label:literal, $kind:expr, $parse:expr, $sentence:literal, $section:literal) => {
        ProtocolOption {
            name: stringify!($field),
            label: $label,
            sentence: $sentence,
            section: $section,
            group: $group,
            kind: $kind,
            safety: false,
            get: |config: &Config| config.$field.to_string(),
            set: |config: &mut Config, text: &str| {
                config.$field = $parse(text)?;
                Ok(())
            },
        }
    };
}

/// A rule that safety depends on.
macro_rules! safety_rule {
    ($field:ident, $label:literal, $sentence:literal, $section:literal) => {
        ProtocolOption { safety: true, ..option!(SAFETY, $field, $label, Kind::Switch, switch, $sentence, $section) }
    };
}

/// All options, in the order of the page.
pub const OPTIONS: &[ProtocolOption<Config>] = &[
    ProtocolOption {
        name: "election",
        label: "election timeout",
        sentence: "A follower that hears from no leader for this long starts an election.",
        section: "Raft §5.2",
        group: ELECTIONS,
        kind: Kind::Spread,
        safety: false,
        get: |config| config.election.to_string(),
        set: set_election,
    },
    ProtocolOption {
        name: "heartbeat",
        label: "heartbeat",
        sentence: "How often the leader sends heartbeats.",
        section: "Raft §5.2",
        group: ELECTIONS,
        kind: Kind::Span,
        safety: false,
        get: |config| config.heartbeat.to_string(),
        set: set_heartbeat,
    },
    option!(
        ELECTIONS,
        noop,
        "no-op entry",
        Kind::Switch,
        switch,
        "A new leader appends an empty entry, which also commits the entries of earlier terms.",
        "Raft §8"
    ),
    ProtocolOption {
        name: "extra_noops",
        label: "extra no-op entries",
        sentence: "A new leader appends this many more empty entries. It lets a script build logs without clients.",
        section: "Raft §8",
        group: ELECTIONS,
        kind: Kind::Number,
        safety: false,
        get: |config| config.bugs.extra_noops.to_string(),
        set: |config, text| number_in(0, MAX_EXTRA_NOOPS, text).map(|count| config.bugs.extra_noops = count),
    },
    option!(
        ELECTIONS,
        pre_vote,
        "pre-vote",
        Kind::Switch,
        switch,
        "Before campaigning, a node checks whether it could win. If not, its term stays the same.",
        "dissertation §9.6"
    ),
    option!(
        ELECTIONS,
        withhold_votes,
        "withhold votes",
        Kind::Switch,
        switch,
        "A node that recently heard from a leader ignores RequestVote. Off by default, so that elections can be forced by hand.",
        "Raft §6, at the end"
    ),
    option!(
        ELECTIONS,
        check_quorum,
        "check quorum",
        Kind::Switch,
        switch,
        "A leader that has not heard from a majority for an election timeout steps down.",
        "dissertation §6.2"
    ),
    option!(
        ELECTIONS,
        growing_timeouts,
        "growing timeouts",
        Kind::Switch,
        switch,
        "After each election without a winner, the next election timeout may be longer.",
        "back-off"
    ),
    ProtocolOption {
        name: "priority",
        label: "priority",
        sentence: "If two logs are equal, a node refuses candidates of lower priority, at most twice until it hears from a leader: n1=2 n3=1.",
        section: "raft-rs: priority",
        group: ELECTIONS,
        kind: Kind::Text,
        safety: false,
        get: priority_text,
        set: set_priority,
    },
    option!(
        REPLICATION,
        window,
        "messages in flight",
        Kind::Number,
        at_least_one,
        "How many AppendEntries a leader sends to a follower without waiting for an answer.",
        "dissertation §10.2.2"
    ),
    option!(
        REPLICATION,
        window_bytes,
        "bytes in flight",
        Kind::Number,
        number,
        "How many bytes of entries a leader sends to a follower without waiting for an answer. One message is always allowed.",
        "dissertation §10.2.2"
    ),
    option!(
        REPLICATION,
        batch,
        "entries per message",
        Kind::Number,
        at_least_one,
        "How many entries one AppendEntries may contain.",
        "dissertation §10.2.2"
    ),
    option!(
        REPLICATION,
        batch_bytes,
        "bytes per message",
        Kind::Number,
        number,
        "How many bytes of entries one AppendEntries may contain. One entry is always allowed.",
        "dissertation §10.2.2"
    ),
    option!(
        REPLICATION,
        hints,
        "conflict hints",
        Kind::Switch,
        switch,
        "A follower that rejects entries says where the logs may match. So the leader need not go back entry by entry.",
        "Raft §5.3"
    ),
    option!(
        REPLICATION,
        ack_committed,
        "acknowledge committed entries",
        Kind::Switch,
        switch,
        "If a follower gets entries that it knows to be committed, it acknowledges all entries up to its commitIndex.",
        "etcd"
    ),
    option!(
        REPLICATION,
        uncommitted_bytes,
        "uncommitted bytes",
        Kind::Number,
        number,
        "A leader refuses requests that would give it more bytes of uncommitted entries than this. 0 means no limit.",
        "back-pressure"
    ),
    option!(
        REPLICATION,
        forwarding,
        "forwarding",
        Kind::Switch,
        switch,
        "A follower forwards requests to the leader instead of redirecting the client.",
        "dissertation §6.2"
    ),
    option!(
        STORAGE,
        async_writes,
        "asynchronous writes",
        Kind::Switch,
        switch,
        "A message waits only for the disk writes that it depends on. So a leader sends entries while it writes them to its own disk.",
        "dissertation §10.2.1"
    ),
    option!(
        STORAGE,
        snapshot_every,
        "entries per snapshot",
        Kind::Number,
        number,
        "A node takes a snapshot each time it has applied this many entries. 0 means never.",
        "Raft §7"
    ),
    option!(
        STORAGE,
        snapshot_keep,
        "entries kept",
        Kind::Number,
        number,
        "How many entries stay in the log after a snapshot, for followers that are a little behind.",
        "Raft §7"
    ),
    option!(
        STORAGE,
        chunk,
        "bytes per part",
        Kind::Number,
        at_least_one,
        "How many bytes of a snapshot one InstallSnapshot contains.",
        "Raft §7, Figure 13"
    ),
    option!(
        CLIENTS,
        reads,
        "reads",
        Kind::Word(Read::NAMES),
        str::parse::<Read>,
        "How a get is answered: through the log, after a majority confirms the leader, with a lease, by a follower, or by any node at once. A lease needs withhold_votes.",
        "dissertation §6.4"
    ),
    option!(
        CLIENTS,
        drift_bound,
        "drift bound",
        Kind::Share,
        str::parse::<Ratio>,
        "Leases end early enough to be safe if no clock drifts by more than this.",
        "dissertation §6.4.1"
    ),
    option!(
        CLIENTS,
        sessions,
        "sessions",
        Kind::Switch,
        switch,
        "A request that a client sends twice is applied once. The client gets the same answer again.",
        "dissertation §6.3"
    ),
    option!(
        CLIENTS,
        session_timeout,
        "session timeout",
        Kind::Span,
        positive_span,
        "A client's session expires if the client sends no request for this long.",
        "dissertation §6.3"
    ),
    safety_rule!(
        joint,
        "joint consensus",
        "A change of several voters goes through a joint configuration, which needs the old and the new majority.",
        "Raft §6"
    ),
    safety_rule!(
        own_term_first,
        "commit before member changes",
        "A leader changes members only after it has committed an entry of its own term.",
        "raft-dev, July 2015"
    ),
    safety_rule!(
        own_term_only,
        "commit own term only",
        "A leader counts copies only of entries of its own term. Earlier entries are committed together with them.",
        "Raft §5.4.2, Figure 8"
    ),
    safety_rule!(
        keep_vote,
        "votes survive crashes",
        "After a crash, a node remembers which candidate it voted for.",
        "Raft §5.2"
    ),
    added_rule_option!(
        EARLY_PROBE,
        "early_probe",
        "early probe",
        "A leader asks for a lost answer after the next heartbeat. Otherwise it sends the entries again after four.",
        "since format 2"
    ),
    added_rule_option!(
        PRIORITY_YIELDS,
        "priority_yields",
        "priority yields",
        "Priority refuses a candidate at most twice, and never the successor that the leader chose.",
        "since format 2"
    ),
    added_rule_option!(
        COUNT_INHERITED_BYTES,
        "count_inherited_bytes",
        "count inherited bytes",
        "Entries of earlier terms count as uncommitted bytes, too.",
        "since format 2"
    ),
    added_rule_option!(
        TIMER_LIMITS,
        "timer_limits",
        "timer limits",
        "The election timeout must be at least 10 ms, and the heartbeat at least 1 ms.",
        "since format 2"
    ),
    added_rule_option!(
        TELL_REMOVED,
        "tell_removed",
        "tell removed nodes",
        "Later leaders, too, tell a removed node of its removal. Otherwise it may start elections for ever.",
        "since format 3"
    ),
    added_rule_option!(
        IGNORE_REMOVED,
        "ignore_removed",
        "ignore removed nodes",
        "A node that withholds votes also ignores a later term in the answers of a removed node.",
        "since format 3"
    ),
    added_rule_option!(
        IGNORE_OLD_REFUSALS,
        "ignore_old_refusals",
        "ignore old refusals",
        "A refusal that may answer a message of an earlier term confirms no read and no lease. Otherwise a read may be stale.",
        "since format 4"
    ),
    added_rule_option!(
        IGNORE_OLD_ACKS,
        "ignore_old_acks",
        "ignore old acknowledgements",
        "A leader that adds a removed node again ignores its earlier answers. Otherwise it may count entries of a wiped disk.",
        "since format 5"
    ),
    added_rule_option!(
        PATIENT_PROBES,
        "patient_probes",
        "patient probes",
        "A leader repeats no large message that may still be on its way, and sends a lagging follower fewer read rounds. Otherwise it may flood a slow link.",
        "since format 6"
    ),
    added_rule_option!(
        KEEP_NEEDED_ENTRIES,
        "keep_needed_entries",
        "keep needed entries",
        "A leader keeps the entries after a snapshot that it is sending. Otherwise the follower may need one snapshot after another.",
        "since format 6"
    ),
    added_rule_option!(
        RETRIES_RENEW,
        "retries_renew",
        "retries renew sessions",
        "A retry renews the client's session. Otherwise the session may expire while the client waits for its answer. A change needs a new run.",
        "since format 6"
    ),
];

/// Sets all options at once. Its value is `own` if the options match neither preset.
pub(in crate::raft) const PRESET: ProtocolOption<Config> = ProtocolOption {
    name: "preset",
    label: "preset",
    sentence: "Sets all options as in the paper, or as in production clusters.",
    section: "etcd, dissertation",
    group: "all",
    kind: Kind::Word(&["paper", "practice"]),
    safety: false,
    get: |config| {
        let matches = |preset: Config| with_preset(config, preset) == *config;
        let name = if matches(Config::new(config.nodes)) {
            "paper"
        } else if matches(Config::in_practice(config.nodes)) {
            "practice"
        } else {
            "own"
        };
        name.to_string()
    },
    set: |config, text| {
        let preset = match text {
            "paper" => Config::new(config.nodes),
            "practice" => Config::in_practice(config.nodes),
            _ => return Err("paper or practice".to_string()),
        };
        *config = with_preset(config, preset);
        Ok(())
    },
};

/// Injected bugs and the options for compatibility are not a part of a preset, so they keep their values from `config`.
fn with_preset(config: &Config, preset: Config) -> Config {
    let mut bugs = config.bugs;
    bugs.extra_noops = preset.bugs.extra_noops;
    Config { bugs, ..preset }
}

/// Options that random fault runs change. Safety depends on none of them. Mostly the lowest and the highest useful
/// value.
pub(in crate::raft) const FUZZED_OPTIONS: &[(&str, &str)] = &[
    ("noop", "true"),
    ("pre_vote", "true"),
    ("pre_vote", "false"),
    ("withhold_votes", "true"),
    ("withhold_votes", "false"),
    ("check_quorum", "true"),
    ("check_quorum", "false"),
    ("growing_timeouts", "true"),
    ("growing_timeouts", "false"),
    ("priority", "n1=2 n2=1"),
    ("priority", "none"),
    ("window", "1"),
    ("window", "64"),
    ("window_bytes", "100"),
    ("window_bytes", "100000"),
    ("batch", "1"),
    ("batch", "64"),
    ("batch_bytes", "100"),
    ("batch_bytes", "100000"),
    ("hints", "true"),
    ("hints", "false"),
    ("ack_committed", "true"),
    ("ack_committed", "false"),
    ("uncommitted_bytes", "200"),
    ("uncommitted_bytes", "0"),
    ("forwarding", "true"),
    ("forwarding", "false"),
    ("async_writes", "true"),
    ("async_writes", "false"),
    ("snapshot_every", "1"),
    ("snapshot_every", "5"),
    ("snapshot_every", "50"),
    ("snapshot_every", "0"),
    ("snapshot_keep", "0"),
    ("snapshot_keep", "3"),
    ("chunk", "1"),
    ("chunk", "40"),
    ("chunk", "1000"),
    ("reads", "log"),
    ("reads", "index"),
    ("reads", "follower"),
    ("sessions", "true"),
    ("session_timeout", "1s"),
    ("session_timeout", "3600s"),
];

/// Options that a swarm sets for a whole run, such as those that must not change during a run, or only together.
pub(in crate::raft) const SWARM_VARIANTS: &[&[(&str, &str)]] = &[
    &[("noop", "false")],
    &[("sessions", "false")],
    &[("reads", "lease"), ("withhold_votes", "true")],
    &[("reads", "lease")],
    &[("drift_bound", "50%")],
    &[("drift_bound", "20%")],
    &[("election", "150ms..400ms"), ("heartbeat", "30ms")],
    // With these sessions, a retry can come too late if the attempt before it was lost.
    &[("election", "300ms..600ms"), ("heartbeat", "140ms"), ("session_timeout", "500ms")],
    &[
        ("early_probe", "false"),
        ("count_inherited_bytes", "false"),
        ("patient_probes", "false"),
        ("keep_needed_entries", "false"),
        ("retries_renew", "false"),
    ],
];

/// Options that let a cluster recover once faults end. Without the first two, a removed node can depose leaders again
/// and again (dissertation, §4.2.3). Without `check_quorum`, clients can wait for a leader that has lost its majority
/// (§6.2). The others let followers catch up quickly.
pub(in crate::raft) const RECOVERY_OPTIONS: &[(&str, &str)] = &[
    ("pre_vote", "true"),
    ("withhold_votes", "true"),
    ("check_quorum", "true"),
    ("hints", "true"),
    ("window", "64"),
    ("window_bytes", "100000"),
    ("batch", "64"),
    ("batch_bytes", "100000"),
    ("chunk", "1000"),
];

/// The highest value of a numeric option.
const MAX_NUMBER: u64 = 1_000_000_000;
/// A leader appends them all in one step.
const MAX_EXTRA_NOOPS: u64 = 100;

// The parsers for values. Each error names what is expected, and the caller builds a sentence around it.

fn switch(text: &str) -> Result<bool, String> {
    text.parse().map_err(|_| "true or false".to_string())
}

fn number(text: &str) -> Result<u64, String> {
    number_in(0, MAX_NUMBER, text)
}

fn at_least_one(text: &str) -> Result<u64, String> {
    number_in(1, MAX_NUMBER, text)
}

fn number_in(lowest: u64, highest: u64, text: &str) -> Result<u64, String> {
    match text.parse() {
        Ok(number) if (lowest..=highest).contains(&number) => Ok(number),
        _ => Err(format!("a whole number from {lowest} to {highest}")),
    }
}

fn positive_span(text: &str) -> Result<Span, String> {
    let span: Span = text.parse()?;
    if span.0 > 0 { Ok(span) } else { Err("a duration above 0".to_string()) }
}

/// Checks the duration of a timer that fires again and again. With one below `shortest`, a run would need too many
/// steps per second.
fn check_recurring_timer(config: &Config, duration: Span, shortest: Span) -> Result<(), String> {
    // Runs that were stored before this limit may use any duration above zero.
    let is_allowed = if config.follows(TIMER_LIMITS) { duration >= shortest } else { duration > Span::ZERO };
    if !is_allowed {
        return Err(format!("at least {shortest}, since a shorter timer keeps a run from ending"));
    }
    Ok(())
}

fn set_heartbeat(config: &mut Config, text: &str) -> Result<(), String> {
    let heartbeat: Span = text.parse()?;
    check_recurring_timer(config, heartbeat, Span::millis(1))?;
    config.heartbeat = heartbeat;
    Ok(())
}

/// Elections need more messages than heartbeats, so their minimum is higher.
fn set_election(config: &mut Config, text: &str) -> Result<(), String> {
    let spread: Spread = text.parse()?;
    check_recurring_timer(config, spread.min, Span::millis(10))?;
    config.election = spread;
    Ok(())
}

/// `n1=2 n3=1`, or `none`.
fn priority_text(config: &Config) -> String {
    let texts: Vec<String> = config.priority.iter().map(|(id, number)| format!("{id}={number}")).collect();
    if texts.is_empty() { "none".to_string() } else { texts.join(" ") }
}

fn set_priority(config: &mut Config, text: &str) -> Result<(), String> {
    let mut priority = SortedMap::default();
    for word in text.split_whitespace().filter(|word| *word != "none") {
        let wrong = || "nodes with numbers, such as n1=2 n3=1, or none".to_string();
        let (id, value) = word.split_once('=').ok_or_else(wrong)?;
        priority.insert(id.parse::<NodeId>()?, number(value).map_err(|_| wrong())?);
    }
    config.priority = priority;
    Ok(())
}
