//! For each injected bug: which search finds a run in which it breaks its invariant.
//!
//! The bounds are as tight as possible, so that the same search without the bug is also quick. For the same reason,
//! a large exploration starts after a script that leads towards the bug. A bug that is not in the table is searched
//! with random faults, which takes longer.

use crate::drive::explore::Bounds;
use crate::playground::settings::Settings;
use crate::playground::{bugs, protocols};
use crate::sim::Refused;
use crate::types::did_you_mean;

/// How to find a run that shows an injected bug.
#[derive(Clone, Copy)]
pub struct BugRecipe {
    /// The name of the bug.
    pub bug: &'static str,
    /// The protocol that has this bug.
    pub protocol: &'static str,
    /// The invariant that breaks.
    pub invariant: &'static str,
    /// Settings of the cluster, in addition to those that the bug itself needs.
    pub set: &'static [(&'static str, &'static str)],
    /// The search that finds it.
    pub method: SearchMethod,
}

/// A search for a failing run.
#[derive(Clone, Copy)]
pub enum SearchMethod {
    /// Tries all schedules within these bounds, breadth first.
    Explore(RecipeBounds),
    /// Runs clusters with random faults, one per seed; see [`crate::search::SwarmConfig::draw`].
    Swarm {
        /// The highest number of seeds to run.
        seeds: u64,
    },
}

/// The bounds of [`crate::drive::explore::Bounds`] that differ between recipes.
#[derive(Clone, Copy)]
pub struct RecipeBounds {
    /// The last term, or round of a ballot, that a node may start.
    pub terms: u64,
    /// The highest number of entries in a log.
    pub log: u64,
    /// How many requests clients send.
    pub requests: u8,
    /// How often nodes crash and restart.
    pub crashes: u8,
    /// How many messages arrive twice.
    pub duplicates: u8,
    /// How many heartbeats and other repeated messages nodes send.
    pub beats: u8,
    /// How often a client without an answer asks another node.
    pub retries: u8,
    /// Whether messages of an epoch that their receiver has left may still arrive.
    pub late: bool,
    /// Steps that may each happen once at any time.
    pub may: &'static [&'static str],
    /// The script that runs before the exploration starts; empty to start from a new cluster.
    pub after: &'static str,
}

impl RecipeBounds {
    /// The bounds of the exploration, without `may` and `after`.
    pub(crate) fn bounds(self) -> Bounds {
        let RecipeBounds { terms, log, requests, crashes, duplicates, beats, retries, late, may: _, after: _ } = self;
        Bounds { epochs: terms, slots: log, requests, crashes, duplicates, beats, retries, late, ..Bounds::default() }
    }
}

impl BugRecipe {
    /// The settings of a cluster with the bug, or without it for a control run.
    ///
    /// # Errors
    ///
    /// If the recipe names a setting or a step that does not exist. The tests run every shipped recipe.
    pub(crate) fn settings(&self, with_bug: bool) -> Result<Settings, Refused> {
        let mut settings = Settings::default();
        settings.set("protocol", self.protocol)?;
        if with_bug {
            settings.set("bug", self.bug)?;
        }
        self.apply_to(settings)
    }

    /// Adds the settings that this recipe needs.
    ///
    /// # Errors
    ///
    /// As [`BugRecipe::settings`].
    pub(crate) fn apply_to(&self, mut settings: Settings) -> Result<Settings, Refused> {
        let bug = bugs(self.protocol)?.iter().find(|bug| bug.name == self.bug);
        let with = bug.map_or(&[][..], |bug| bug.with);
        with.iter().chain(self.set).try_for_each(|(name, value)| settings.set(name, value))?;
        Ok(settings)
    }
}

/// The recipes for the bugs of all protocols.
pub fn recipes() -> Vec<BugRecipe> {
    let mut recipes = Vec::new();
    for card in protocols() {
        let protocol = card.words.protocol;
        for bug in bugs(protocol).unwrap_or_default() {
            let written = BUG_RECIPES.iter().find(|recipe| recipe.bug == bug.name).copied();
            let random_faults =
                BugRecipe { bug: bug.name, protocol, invariant: bug.breaks, set: &[], method: swarm(200) };
            recipes.push(written.unwrap_or(random_faults));
        }
    }
    recipes
}

/// The recipe for a bug.
///
/// # Errors
///
/// If there is none.
pub(crate) fn recipe_for(bug: &str) -> Result<BugRecipe, Refused> {
    let all = recipes();
    all.iter().find(|recipe| recipe.bug == bug).copied().ok_or_else(|| {
        let known: Vec<&str> = all.iter().map(|recipe| recipe.bug).collect();
        let hint = did_you_mean(bug, &known);
        Refused(format!("no search is defined for the bug `{bug}`: expected {}{hint}", known.join(", ")))
    })
}

const THREE: (&str, &str) = ("num_nodes", "3");
const ONE_CLIENT: (&str, &str) = ("num_clients", "1");
const ACCEPTORS: (&str, &str) = ("num_acceptors", "3");
const REPLICA: (&str, &str) = ("num_replicas", "1");
const NO_REPLICA: (&str, &str) = ("num_replicas", "0");
/// n1 leads term 1.
const ELECTED: &str = "timeout n1\nsettle";
/// n1 wins term 1 with the vote of n2, and its first AppendEntries are still on their way. Starting here needs a
/// fraction of the states: the exploration skips all other ways to elect n1.
const WON: &str = "timeout n1\ndeliver n1->n2 RequestVote\ndeliver n2->n1 RequestVoteReply";
/// The same with disk writes that take time.
const WON_ON_SLOW_DISKS: &str =
    "timeout n1\nflush n1\ndeliver n1->n2 RequestVote\nflush n2\ndeliver n2->n1 RequestVoteReply";
/// Like [`WON`], and then n2 wins term 2 with the vote of n3.
const WON_TWICE: &str = "timeout n1\ndeliver n1->n2 RequestVote\ndeliver n2->n1 RequestVoteReply\n\
     timeout n2\ndeliver n2->n3 RequestVote\ndeliver n3->n2 RequestVoteReply";
/// Like [`ELECTED`], and then n2 wins term 2 without n1 noticing.
const REPLACED: &str = "timeout n1\nsettle\ntimeout n2\ndeliver n2->n3 RequestVote\ndeliver n3->n2 RequestVoteReply";
/// n1 has an entry of term 1 and n3 one of term 2, and no other node has either: (b) of Figure 8, with three nodes.
const RIVAL_ENTRIES: &str = "timeout n1\nsettle\nput c1 a 1 to n1\ndeliver c1->n1\ndrop all all\n\
     timeout n3\ndeliver n3->n2 RequestVote\ndeliver n2->n3 RequestVoteReply\n\
     put c2 b 2 to n3\ndeliver c2->n3\ndrop n3->n2";
/// Like [`WON`], and n1 has committed its first entry with n2. It has just heard from n3, which lacks it.
const ONE_BEHIND: &str = "timeout n1\ndeliver n1->n2 RequestVote\ndeliver n2->n1 RequestVoteReply\n\
     deliver n1->n2 AppendEntries\ndeliver n2->n1 AppendEntriesReply\n\
     drop n1->n3\ntimeout n1 heartbeat\ndeliver n1->n3 AppendEntries\ndeliver n3->n1";
/// n1 has begun to remove n4, and n2 wins term 2 without knowing that.
const REPLACED_DURING_CHANGE: &str = "timeout n1\nsettle\nput c1 a 1 to n1\nsettle\ntell n1 remove n4\ndrop all all\n\
     timeout n2\ndeliver n2->n3 RequestVote\ndeliver n2->n4 RequestVote\ndeliver n3->n2\ndeliver n4->n2";
/// n1 has begun to remove itself, and has appended a request.
const LEAVING: &str = "timeout n1\nsettle\ntell n1 remove n1\nput c1 a 1 to n1\ndeliver c1->n1";
/// n1 leads again, in term 2. n3 has just refused a heartbeat of term 1.
const REFUSED_LATE: &str = "timeout n1\nsettle\ntimeout n1 heartbeat\ndrop n1->n2\ncrash n1\nrestart n1\ntimeout n1\n\
     deliver n1->n3 RequestVote\ndeliver n3->n1\ndeliver n1->n2 RequestVote\ndeliver n1->n2\ndeliver all n2->n1\n\
     deliver n1->n3\ndrop n1->n3";
/// n2 is removed and wiped, and its acknowledgement of the removal is still on its way.
const WIPED: &str = "timeout n1\nsettle\ntell n1 remove n2\ndeliver n1->n2\ndeliver n1->n3\ndeliver n3->n1\n\
     timeout n1 heartbeat\ndrop n1->n2\ndeliver n1->n3\ncrash n2\nwipe n2";
/// The leader n4 has finished Phase 1 and proposes a command, while n5 begins Phase 1.
const CHALLENGED: &str = "timeout n4 phase1\ndeliver n4->n1\ndeliver n4->n2\ndeliver n1->n4\ndeliver n2->n4\n\
     drop n4->n3\ntimeout n5 phase1\nput c1 a 1 to n4\ndeliver c1->n4";
/// The leaders n4 and n5 have both finished Phase 1, and only n2 has answered both.
const PROMISED_TWICE: &str = "timeout n4 phase1\ndeliver n4->n1\ndeliver n4->n2\ndeliver n1->n4\ndeliver n2->n4\n\
     drop n4->n3\ntimeout n5 phase1\ndrop n5->n1\ndeliver n5->n2\ndeliver n5->n3\ndeliver n2->n5\ndeliver n3->n5";
const NO_NOOP: (&str, &str) = ("noop", "false");
/// Disk writes take time, so a node can crash before a write is safe.
const SLOW: (&str, &str) = ("disk.all", "1ms");

const fn raft(
    bug: &'static str,
    invariant: &'static str,
    set: &'static [(&'static str, &'static str)],
    method: SearchMethod,
) -> BugRecipe {
    BugRecipe { bug, protocol: "raft", invariant, set, method }
}

const fn paxos(
    bug: &'static str,
    invariant: &'static str,
    set: &'static [(&'static str, &'static str)],
    method: SearchMethod,
) -> BugRecipe {
    BugRecipe { bug, protocol: "multi_paxos", invariant, set, method }
}

/// Bounds with so many terms, entries and requests, in which messages of a past epoch may still arrive.
const fn late(terms: u64, log: u64, requests: u8) -> RecipeBounds {
    let crashes = 0;
    let duplicates = 0;
    let beats = 0;
    let retries = 0;
    RecipeBounds { terms, log, requests, crashes, duplicates, beats, retries, late: true, may: &[], after: "" }
}

/// The same without such messages.
const fn timely(terms: u64, log: u64, requests: u8) -> RecipeBounds {
    RecipeBounds { late: false, ..late(terms, log, requests) }
}

const fn explore(bounds: RecipeBounds) -> SearchMethod {
    SearchMethod::Explore(bounds)
}

const fn explore_after(after: &'static str, bounds: RecipeBounds) -> SearchMethod {
    explore(RecipeBounds { after, ..bounds })
}

const fn swarm(seeds: u64) -> SearchMethod {
    SearchMethod::Swarm { seeds }
}

/// The recipes of the bugs that an exploration finds, or that need special settings.
pub static BUG_RECIPES: &[BugRecipe] = &[
    raft("forget_vote", "election-safety", &[THREE], explore(RecipeBounds { crashes: 1, ..late(1, 1, 0) })),
    raft("ignore_voted_for", "election-safety", &[THREE], explore(late(1, 1, 0))),
    raft("clear_vote", "election-safety", &[THREE, NO_NOOP], explore(late(1, 1, 0))),
    raft("skip_up_to_date", "leader-completeness", &[THREE], explore(late(2, 1, 0))),
    raft("length_only", "leader-completeness", &[THREE], explore_after(WON, timely(3, 1, 0))),
    raft("last_term_only", "leader-completeness", &[THREE], explore_after(ELECTED, late(2, 2, 1))),
    raft("half_quorum", "election-safety", &[THREE], explore(late(1, 1, 0))),
    raft(
        "count_duplicate_votes",
        "election-safety",
        &[NO_NOOP],
        explore(RecipeBounds { duplicates: 1, ..timely(1, 1, 0) }),
    ),
    raft("count_votes_of_old_term", "election-safety", &[THREE], explore(late(2, 1, 0))),
    raft("higher_term_stay_leader", "log-matching", &[THREE, NO_NOOP], explore_after(ELECTED, late(2, 1, 2))),
    raft("timer_reset_on_any_rpc", "liveness", &[], swarm(1_000)),
    raft("pre_vote_answers_dropped", "liveness", &[THREE, ("check_quorum", "true"), ONE_CLIENT], swarm(2_000)),
    raft(
        "priority_never_decays",
        "liveness",
        &[("num_nodes", "5"), ONE_CLIENT, ("preset", "practice"), ("priority", "n1=2 n2=2")],
        swarm(2_000),
    ),
    raft(
        "term_and_vote_apart",
        "election-safety",
        &[THREE, SLOW],
        explore(RecipeBounds { crashes: 1, ..late(1, 1, 0) }),
    ),
    raft("commit_old_term", "leader-completeness", &[THREE], explore_after(RIVAL_ENTRIES, timely(4, 1, 0))),
    raft("accept_old_term_appends", "state-machine-safety", &[THREE], explore_after(WON_TWICE, late(2, 2, 2))),
    raft("always_truncate", "leader-completeness", &[THREE], explore_after(ELECTED, timely(2, 3, 2))),
    raft("never_truncate", "log-matching", &[THREE], explore(timely(3, 2, 0))),
    raft("skip_prev_log_term", "log-matching", &[THREE, NO_NOOP], explore_after(REPLACED, timely(3, 2, 3))),
    raft(
        "commit_without_minimum",
        "state-machine-safety",
        &[THREE, NO_NOOP],
        explore(RecipeBounds { beats: 1, after: REPLACED, ..timely(2, 1, 2) }),
    ),
    raft("commit_falls", "order", &[THREE, NO_NOOP], explore(late(1, 2, 2))),
    raft("match_is_leader_last", "leader-completeness", &[THREE, NO_NOOP], explore(late(2, 1, 1))),
    raft("ack_own_last", "committed-on-quorum", &[THREE, NO_NOOP], explore_after(ELECTED, late(2, 1, 2))),
    raft(
        "ack_before_fsync",
        "leader-completeness",
        &[THREE, SLOW],
        explore(RecipeBounds { crashes: 1, after: WON_ON_SLOW_DISKS, ..timely(2, 1, 0) }),
    ),
    raft(
        "snapshot_overwrites_newer",
        "leader-completeness",
        &[THREE],
        explore(RecipeBounds { after: ONE_BEHIND, ..timely(2, 2, 1) }),
    ),
    raft(
        "local_read",
        "fresh-reads",
        &[THREE],
        explore(RecipeBounds { may: &["get c2 a to n1"], after: ELECTED, ..timely(2, 2, 1) }),
    ),
    raft(
        "read_index_before_own_term_commit",
        "fresh-reads",
        &[THREE],
        explore(RecipeBounds { may: &["get c2 a to n2"], after: ELECTED, ..timely(2, 1, 1) }),
    ),
    raft(
        "read_index_acks_keyed_by_caller",
        "fresh-reads",
        &[THREE],
        explore(RecipeBounds { may: &["get c2 a to n1", "get c2 b to n1"], after: ELECTED, ..timely(2, 2, 0) }),
    ),
    raft(
        "lease_without_drift_bound",
        "fresh-reads",
        // A client waits at the old leader after its first write, so the new one must commit before most of them send
        // one.
        &[
            THREE,
            ("num_clients", "9"),
            ("deletes", "false"),
            ("noop", "true"),
            ("election", "60ms..70ms"),
            ("heartbeat", "10ms"),
            ("network.latency", "1ms"),
            ("disk.all", "0ms"),
            ("drift_bound", "50%"),
            ("clocks.n1", "-50%"),
            ("clocks.n2", "+50%"),
            ("clocks.n3", "+50%"),
        ],
        swarm(1_000),
    ),
    raft("no_sessions", "exactly-once", &[THREE], explore(RecipeBounds { retries: 1, ..timely(1, 3, 1) })),
    raft(
        "one_step_swap",
        "leader-completeness",
        &[THREE],
        explore(RecipeBounds { may: &["tell n1 members n1"], ..timely(2, 3, 0) }),
    ),
    raft(
        "single_server_before_own_term",
        "leader-completeness",
        &[],
        explore(RecipeBounds { may: &["tell n2 remove n1"], after: REPLACED_DURING_CHANGE, ..timely(3, 2, 0) }),
    ),
    raft(
        "learners_in_quorum",
        "leader-completeness",
        &[THREE],
        explore(RecipeBounds { may: &["start n4", "tell n1 learn n4"], after: ELECTED, ..timely(2, 2, 0) }),
    ),
    raft("removed_leader_counts_itself", "leader-completeness", &[], explore_after(LEAVING, timely(2, 3, 0))),
    raft(
        "late_refusal_confirms_read",
        "fresh-reads",
        &[THREE],
        explore(RecipeBounds { may: &["get c1 a to n1"], after: REFUSED_LATE, ..timely(3, 3, 0) }),
    ),
    raft(
        "late_ack_after_rejoin",
        "progress",
        &[THREE],
        explore(RecipeBounds { may: &["tell n1 add n2"], after: WIPED, ..timely(1, 3, 0) }),
    ),
    // Shrinking does not move a fault earlier, so without a limit, its story can begin with a hundred good requests.
    raft("commit_stops_at_old_term", "liveness", &[THREE, ONE_CLIENT, ("requests_per_client", "3")], swarm(1_000)),
    raft("filter_on_arrival", "exactly-once", &[THREE], explore(RecipeBounds { retries: 1, ..timely(1, 3, 1) })),
    paxos(
        "apply_rejected_put",
        "same-outcomes",
        &[ACCEPTORS, ("num_leaders", "1"), REPLICA],
        explore(RecipeBounds { may: &["put c1 a 1", "put c2 a 2"], ..timely(1, 2, 0) }),
    ),
    paxos("ignore_phase_1", "one-value-per-slot", &[ACCEPTORS, NO_REPLICA], explore_after(CHALLENGED, timely(1, 1, 1))),
    paxos(
        "forget_promise",
        "one-value-per-slot",
        &[ACCEPTORS, NO_REPLICA],
        explore(RecipeBounds { crashes: 1, after: PROMISED_TWICE, ..timely(1, 1, 2) }),
    ),
    paxos("lead_without_quorum", "liveness", &[], swarm(1_000)),
];
