//! The configuration of a Raft cluster. `options` describes each field for users.
//!
//! Raft starts with the rules of Figure 2, which beginners learn first, and its extensions are options. The preset
//! `practice` sets those of production clusters.

// To add a rule that is on by default, and off in runs that were saved earlier (each protocol has room for 64):
//
// 1. Declare an `AddedRule` in this file, with the next free number.
// 2. In `src/raft/show/options.rs`, add an `added_rule_option!` to `OPTIONS`. The option is on by default.
// 3. Guard the new behavior with `config.follows(NAME)`. If it changes `Message`, real nodes of the last release must
//    still understand it: see "Disk and wire formats" in `docs/CONTRIBUTING/releasing.md`.
// 4. In `src/scenario/format.rs`, raise `FORMAT` and add a row to `ADDED_RULES`, which turns the option off for runs
//    that were saved earlier. Scenario files stay as they are.
// 5. Let the fuzzer turn the option off, in `SWARM_VARIANTS` in `src/raft/show/options.rs`. If a cluster needs the rule
//    to stay safe or to recover, give that reason in `EXCEPTIONS` in `tests/native/swarm_reach.rs` instead.
// 6. Update the `format` lines in `docs/scenarios.md` and `docs/scenarios/reference.md`, and list the option under
//    "Compatibility options" in `docs/stored-data.md`.
// 7. Regenerate the options table, and run `cargo test`. If the rule changes runs of built-in scenarios, review and
//    accept their hashes. The `released::` tests must pass unchanged.
//
// To add an option that is numeric or off by default:
//
// Its default must be what Raft has done so far. Saved runs then replay unchanged, and `FORMAT` stays as it is.
//
// 1. Add a field to `Config`, with its default in `Config::new`.
// 2. In `src/raft/show/options.rs`, add an `option!` to `OPTIONS`. That makes it available in scenario files, `set`
//    steps, `swarm --set`, links and the Lab.
// 3. Read the field in the algorithm. If it changes a rule or a timeout that "Why?" reasons about, read it in
//    `src/raft/show/why/` too.
// 4. Let the fuzzer set another value in `SWARM_VARIANTS`, or give a reason in `EXCEPTIONS`, as in step 5 above. A new
//    variant changes the fuzzer's runs, so raise `SEEDS` in `tests/native/swarm_reach.rs` if they miss a rare event.
// 5. Regenerate the options table, and run `cargo test`. No hash of a run may change. The model checker's fingerprints
//    do change, because they cover the whole `Config`.
//
// docs/CONTRIBUTING/testing.md has the commands that regenerate files.

use crate::kv::Read;
use crate::protocol::{AddedRule, Bugs, FromSizes};
use crate::rng::Ratio;
use crate::types::{NodeId, SortedMap, Span, Spread};

// `options` describes these rules.
pub(super) const EARLY_PROBE: AddedRule = AddedRule(0);
pub(super) const PRIORITY_YIELDS: AddedRule = AddedRule(1);
pub(super) const COUNT_INHERITED_BYTES: AddedRule = AddedRule(2);
pub(super) const TIMER_LIMITS: AddedRule = AddedRule(3);
pub(super) const TELL_REMOVED: AddedRule = AddedRule(4);
pub(super) const IGNORE_REMOVED: AddedRule = AddedRule(5);
pub(super) const IGNORE_OLD_REFUSALS: AddedRule = AddedRule(6);
pub(super) const IGNORE_OLD_ACKS: AddedRule = AddedRule(7);
pub(super) const PATIENT_PROBES: AddedRule = AddedRule(8);
pub(super) const KEEP_NEEDED_ENTRIES: AddedRule = AddedRule(9);
pub(super) const RETRIES_RENEW: AddedRule = AddedRule(10);

/// The configuration of a cluster. All nodes start with the same one; options can later change on single nodes.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Config {
    /// The number of nodes in a new cluster. All of them vote.
    pub nodes: u8,
    /// The range from which election timeouts are drawn (§5.2: 150 to 300 ms).
    pub election: Spread,
    /// The time between two heartbeats. Must be well below the minimum election timeout.
    pub heartbeat: Span,
    /// Whether a new leader appends an empty entry, which commits the entries of earlier terms without waiting for a
    /// client (§8).
    pub noop: bool,
    /// Whether a node asks for pre-votes before it starts an election (dissertation, §9.6).
    pub pre_vote: bool,
    /// Whether a node that recently heard from a leader refuses to vote (dissertation, §4.2.3).
    pub withhold_votes: bool,
    /// Whether a leader that has not heard from a majority for an election timeout steps down (dissertation, §6.2).
    pub check_quorum: bool,
    /// Whether the range of election timeouts grows with each election that a node starts, until it leads or hears from
    /// a leader.
    pub growing_timeouts: bool,
    /// Election priorities; 0 for all other nodes. If two logs are equal, a node refuses candidates of lower priority.
    pub priority: SortedMap<NodeId, u64>,
    /// Whether followers forward requests to the leader instead of redirecting the client.
    pub forwarding: bool,
    /// How many entries one AppendEntries may contain, at least 1.
    pub batch: u64,
    /// How many bytes of entries one AppendEntries may contain. One entry is always allowed.
    pub batch_bytes: u64,
    /// How many AppendEntries to one follower may be in flight (dissertation, §10.2.2), at least 1.
    pub window: u64,
    /// How many bytes of entries to one follower may be in flight. One AppendEntries is always allowed.
    pub window_bytes: u64,
    /// Whether a follower that rejects entries says where the logs may match (§5.3, last paragraphs).
    pub hints: bool,
    /// Whether a follower acknowledges all entries up to its `commitIndex`, even if the leader sent earlier ones (as in
    /// etcd). That is safe, since committed entries match the log of every leader.
    pub ack_committed: bool,
    /// Whether a message waits only for the disk writes that it depends on. A leader then sends entries while it writes
    /// them to its own disk (dissertation, §10.2.1). Otherwise each message waits for all earlier writes.
    pub async_writes: bool,
    /// How many bytes of uncommitted entries a leader accepts. 0 means no limit.
    pub uncommitted_bytes: u64,
    /// How many entries a node applies between two snapshots (§7). 0 means that it takes none.
    pub snapshot_every: u64,
    /// How many entries stay in the log after a snapshot, for followers that are a little behind.
    pub snapshot_keep: u64,
    /// How many bytes of a snapshot one InstallSnapshot contains, at least 1.
    pub chunk: u64,
    /// How a `get` is answered if the client does not choose.
    pub reads: Read,
    /// How much clocks may drift, in either direction. Leases end earlier by that much (dissertation, §6.4.1).
    pub drift_bound: Ratio,
    /// Whether a request that arrives twice is applied only once (dissertation, §6.3).
    pub sessions: bool,
    /// The time without requests after which a client's session expires.
    pub session_timeout: Span,
    /// Whether a change of several voters uses joint consensus (§6). Otherwise it takes one step, and two leaders may
    /// be elected in the same term.
    pub joint: bool,
    /// Whether a leader must commit an entry of its own term before it changes members. Otherwise two changes in a row
    /// may lose committed entries (Ongaro, raft-dev, July 2015).
    pub own_term_first: bool,
    /// Whether a leader counts copies only of entries of its own term (§5.4.2). Otherwise committed entries may be
    /// overwritten (Figure 8).
    pub own_term_only: bool,
    /// Whether a node keeps its vote across a crash (§5.2). Otherwise it may vote twice in a term.
    pub keep_vote: bool,
    /// The injected bugs, and the options that have no field of their own, such as those of the group `compatibility`.
    pub bugs: Bugs,
}

impl FromSizes for Config {
    fn from_sizes(sizes: &[u8]) -> Config {
        Config::new(sizes[0])
    }
}

impl Config {
    /// Raft as in the paper, with its timeouts.
    pub fn new(nodes: u8) -> Self {
        Config {
            nodes,
            election: Spread::millis(150, 300),
            heartbeat: Span::millis(50),
            noop: true,
            pre_vote: false,
            withhold_votes: false,
            check_quorum: false,
            growing_timeouts: false,
            priority: SortedMap::default(),
            forwarding: false,
            batch: 64,
            batch_bytes: 64 * 1024,
            window: 16,
            window_bytes: 256 * 1024,
            hints: true,
            ack_committed: false,
            async_writes: false,
            uncommitted_bytes: 0,
            snapshot_every: 0,
            snapshot_keep: 0,
            chunk: 128,
            reads: Read::Log,
            drift_bound: Ratio::percent(5),
            sessions: true,
            session_timeout: Span::secs(3_600),
            joint: true,
            own_term_first: true,
            own_term_only: true,
            keep_vote: true,
            bugs: Bugs::default(),
        }
    }

    /// The options that production clusters use.
    pub fn in_practice(nodes: u8) -> Self {
        Config {
            pre_vote: true,
            withhold_votes: true,
            check_quorum: true,
            growing_timeouts: true,
            forwarding: true,
            async_writes: true,
            uncommitted_bytes: 64 * 1024,
            snapshot_every: 100,
            snapshot_keep: 10,
            reads: Read::Index,
            ..Config::new(nodes)
        }
    }

    /// Whether this rule is on.
    pub(super) const fn follows(&self, rule: AddedRule) -> bool {
        rule.is_on(self.bugs)
    }

    /// The election priority of a node.
    pub(super) fn priority_of(&self, id: NodeId) -> u64 {
        self.priority.get(&id).copied().unwrap_or(0)
    }
}
