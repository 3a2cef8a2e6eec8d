//! Bugs that can be injected into a Raft cluster, each in the line of code where a real implementation had it.
//!
//! The code asks [`Config::has_bug`] whether a bug is on. Without the cargo feature `bugs` the answer is always no, and
//! the compiler removes the buggy code. While any bug is on, nodes accept messages that a correct node never sends:
//! if they rejected them, the bug would have no effect.
//!
//! Each bug reports the steps in which it makes a difference, so that a story or "Why?" can show the cause; see
//! `raft::breaches`.

// To add a bug:
//
// 1. Add an entry at the end of the list, because its position is its bit in `Bugs`.
// 2. Guard the faulty code with `config.has_bug(RaftBug::NAME)`. Report a `Breach` wherever the bug changes the outcome
//    (see `src/raft/breaches.rs`), and add its caption to `www/core/texts/narration.js`, under its kind. "Why?" needs
//    it in `ACTS` in `explain/experiments/bug_text.rs`.
// 3. Check that `cargo run --release -- bugs --find NAME` finds a violation. If it doesn't, use `swarm --bug NAME` to
//    see what the bug really breaks before you add a better search to `src/search/bug_recipes.rs`.
// 4. Save the printed scenario, without its `expect violation`, as `src/host/bug_runs/NAME.toml`, where `run bug/NAME`
//    finds it. Keep its `format` line, so that later rules don't change the run. Edit it so that the bug damages a
//    write such as `x=1`, unless `www/test/break.test.js` exempts that invariant.
// 5. In `www/views/break-it/texts.js`, describe the rule that the bug breaks, in the group for its topic. The group
//    decides where both Break it and `docs/bugs.md` list the bug.
// 6. Regenerate `docs/bugs.md`, and run `cargo test bug`. The fuzzer must find the bug within 1,000 seeds
//    (`tests/native/aimed_faults.rs`).
//
// docs/CONTRIBUTING/testing.md has the commands that regenerate files.

mod acks_by_client;
mod counting;
mod duplicates;

pub(super) use acks_by_client::AcksByClient;
pub(super) use counting::Votes;

use crate::protocol::{Need, injected_bugs};
use crate::raft::Config;

injected_bugs! {
    RaftBug in Config:

    ForgetVote = "forget_vote" {
        label: "forget the vote in a crash",
        sentence: "A node that restarts forgets its vote, so it can vote twice in the same term.",
        section: "Raft §5.2, Figure 2",
        seen_in: "NodeDB",
        needs: &[Need::Crash],
        with: &[],
        breaks: "election-safety",
        right: "vote: disk.vote",
        wrong: "vote: None",
    }
    IgnoreVotedFor = "ignore_voted_for" {
        label: "ignore votedFor",
        sentence: "A node votes for every candidate that asks, even if it has already voted in this term.",
        section: "Raft §5.2, Figure 2",
        seen_in: "Camunda",
        needs: &[],
        with: &[],
        breaks: "election-safety",
        right: "if vote != None and vote != from { refuse }",
        wrong: "// the earlier vote is not checked",
    }
    ClearVote = "clear_vote" {
        label: "clear the vote in the same term",
        sentence: "A node forgets its vote when it hears from the leader of its term, so it can vote again.",
        section: "Raft §5.2",
        seen_in: "CCF",
        needs: &[Need::Reorder],
        with: &[("noop", "false")],
        breaks: "election-safety",
        right: "if message.term > term { vote = None }",
        wrong: "if message.term >= term { vote = None }",
    }
    SkipUpToDate = "skip_up_to_date" {
        label: "vote for any log",
        sentence: "A node votes for a candidate without checking whether the candidate's log is up to date.",
        section: "Raft §5.4.1",
        seen_in: "",
        needs: &[Need::Reorder],
        with: &[],
        breaks: "leader-completeness",
        right: "(ask.last_term, ask.last_index) >= (log.last_term, log.last_index)",
        wrong: "true",
    }
    LengthOnly = "length_only" {
        label: "compare only the lengths of logs",
        sentence: "A node compares only the lengths of the logs, so it votes for a candidate with an older last term.",
        section: "Raft §5.4.1",
        seen_in: "",
        needs: &[Need::Reorder],
        with: &[],
        breaks: "leader-completeness",
        right: "(ask.last_term, ask.last_index) >= (log.last_term, log.last_index)",
        wrong: "ask.last_index >= log.last_index",
    }
    LastTermOnly = "last_term_only" {
        label: "compare only the last terms of logs",
        sentence: "A node compares only the terms of the last entries, so it votes for a candidate with a shorter log.",
        section: "Raft §5.4.1",
        seen_in: "",
        needs: &[Need::Reorder],
        with: &[],
        breaks: "leader-completeness",
        right: "(ask.last_term, ask.last_index) >= (log.last_term, log.last_index)",
        wrong: "ask.last_term >= log.last_term",
    }
    HalfQuorum = "half_quorum" {
        label: "accept half as a majority",
        sentence: "A node accepts half of the voters as a majority, so two candidates can win the same term.",
        section: "Raft §5.2",
        seen_in: "",
        needs: &[],
        with: &[],
        breaks: "election-safety",
        right: "voters.len() / 2 + 1",
        wrong: "voters.len() / 2",
    }
    CountDuplicateVotes = "count_duplicate_votes" {
        label: "count a vote twice",
        sentence: "A candidate counts the same vote twice if the network duplicates the message.",
        section: "Raft §5.2",
        seen_in: "akka-raft",
        needs: &[Need::Duplicate],
        with: &[("num_nodes", "5")],
        breaks: "election-safety",
        right: "granted.insert(from); granted.len() >= majority",
        wrong: "granted += 1; granted >= majority",
    }
    CountVotesOfOldTerm = "count_votes_of_old_term" {
        label: "count votes of an old term",
        sentence: "A candidate counts votes that it got for an earlier term.",
        section: "Raft §5.2",
        seen_in: "",
        needs: &[Need::Reorder],
        with: &[],
        breaks: "election-safety",
        right: "if reply.term != term { return }",
        wrong: "if reply.term > term { return }",
    }
    HigherTermStayLeader = "higher_term_stay_leader" {
        label: "stay leader in a higher term",
        sentence: "A leader that learns of a higher term moves to this term and stays leader without an election.",
        section: "Raft §5.1",
        seen_in: "",
        needs: &[Need::Reorder],
        with: &[],
        breaks: "log-matching",
        right: "if message.term > term { term = message.term; role = Follower }",
        wrong: "if message.term > term { term = message.term }",
    }
    TimerResetOnAnyRpc = "timer_reset_on_any_rpc" {
        label: "reset the election timer on every message",
        sentence: "A node resets its election timer on every message, even when it refuses to vote.",
        section: "Raft §5.2",
        seen_in: "",
        needs: &[Need::Loss],
        with: &[],
        breaks: "liveness",
        right: "if granted or from_leader { arm(election) }",
        wrong: "arm(election)",
    }
    PreVoteAnswersDropped = "pre_vote_answers_dropped" {
        label: "ignore pre-votes of a lower term",
        sentence: "A node ignores a pre-vote request of a lower term, so the sender never learns the current term.",
        section: "dissertation §9.6",
        seen_in: "etcd",
        needs: &[Need::Loss],
        with: &[("pre_vote", "true")],
        breaks: "liveness",
        right: "if ask.term <= term { refuse, and send term }",
        wrong: "if ask.term <= term { return }",
    }
    TermAndVoteApart = "term_and_vote_apart" {
        label: "write term and vote separately",
        sentence: "A candidate writes its new term before its own vote, so after a crash in between it can vote again.",
        section: "Raft §5.1, Figure 2",
        seen_in: "HashiCorp",
        needs: &[Need::Crash],
        with: &[("disk.all", "0ms..5ms")],
        breaks: "election-safety",
        right: "persist(term, vote)",
        wrong: "persist(term, None); persist(term, vote)",
    }
    PriorityNeverDecays = "priority_never_decays" {
        label: "always insist on priority",
        sentence: "A node refuses every candidate with a lower priority, even if no other candidate can win.",
        section: "raft-rs: priority",
        seen_in: "",
        needs: &[Need::Loss],
        with: &[("priority", "n1=2")],
        breaks: "liveness",
        right: "if own > other && refusals < 2 { refuse }",
        wrong: "if own > other { refuse }",
    }
    CommitOldTerm = "commit_old_term" {
        label: "commit old terms by counting",
        sentence: "A leader commits an entry of an earlier term as soon as a majority has it.",
        section: "Raft §5.4.2, Figure 8",
        seen_in: "the paper's Figure 8",
        needs: &[Need::Loss],
        with: &[("noop", "false"), ("batch", "1")],
        breaks: "leader-completeness",
        right: "if log.term_at(held) == term { commit = held }",
        wrong: "commit = held",
    }
    AcceptOldTermAppends = "accept_old_term_appends" {
        label: "accept entries from an old leader",
        sentence: "A follower accepts entries from a leader of an earlier term.",
        section: "Raft §5.1, Figure 2",
        seen_in: "",
        needs: &[Need::Reorder],
        with: &[],
        breaks: "state-machine-safety",
        right: "if append.term < term { refuse }",
        wrong: "// the term is not checked",
    }
    AlwaysTruncate = "always_truncate" {
        label: "always truncate on append",
        sentence: "A follower deletes all entries after prevLogIndex before it appends, even if they do not conflict.",
        section: "Raft §5.3, Figure 2",
        seen_in: "",
        needs: &[Need::Reorder],
        with: &[],
        breaks: "leader-completeness",
        right: "log.replace_after(last_that_agrees, fresh)",
        wrong: "log.replace_after(append.prev_index, append.entries)",
    }
    NeverTruncate = "never_truncate" {
        label: "never truncate",
        sentence: "A follower keeps its own entries even if they conflict with the leader's log.",
        section: "Raft §5.3, Figure 2",
        seen_in: "",
        needs: &[Need::Loss],
        with: &[],
        breaks: "log-matching",
        right: "log.replace_after(last_that_agrees, fresh)",
        wrong: "log.append(entries after its end)",
    }
    SkipPrevLogTerm = "skip_prev_log_term" {
        label: "skip the check of prevLogTerm",
        sentence: "A follower checks only that it has an entry at prevLogIndex, but not the term of this entry.",
        section: "Raft §5.3, Figure 2",
        seen_in: "",
        needs: &[Need::Reorder],
        with: &[],
        breaks: "log-matching",
        right: "log.term_at(prev) == Some(append.prev_term)",
        wrong: "log.last_index() >= prev",
    }
    CommitWithoutMinimum = "commit_without_minimum" {
        label: "commit entries that were not checked",
        sentence: "A follower commits up to the leader's commit index, even if its entries there are not the leader's.",
        section: "Raft §5.3, Figure 2",
        seen_in: "Scylla, Copycat",
        needs: &[Need::Reorder],
        with: &[],
        breaks: "state-machine-safety",
        right: "commit = min(leader_commit, last new entry)",
        wrong: "commit = min(leader_commit, last entry of all)",
    }
    CommitFalls = "commit_falls" {
        label: "let commitIndex decrease",
        sentence: "A follower takes the commit index from every message, even if it is lower than its own.",
        section: "Raft §5.3, Figure 2",
        seen_in: "",
        needs: &[Need::Reorder],
        with: &[],
        breaks: "order",
        right: "if leader_commit > commit { commit = leader_commit }",
        wrong: "commit = leader_commit",
    }
    MatchIsLeaderLast = "match_is_leader_last" {
        label: "set matchIndex too high",
        sentence: "A leader assumes after each successful reply that the follower has the leader's whole log.",
        section: "Raft §5.3, Figure 2",
        seen_in: "",
        needs: &[],
        with: &[],
        breaks: "leader-completeness",
        right: "match_index = reply.matched",
        wrong: "match_index = log.last_index()",
    }
    AckOwnLast = "ack_own_last" {
        label: "acknowledge the whole log",
        sentence: "A follower acknowledges its whole log, even the entries that may differ from the leader's log.",
        section: "Raft §5.3",
        seen_in: "",
        needs: &[Need::Reorder],
        with: &[("noop", "false")],
        breaks: "committed-on-quorum",
        right: "Matched(prev_index + entries.len())",
        wrong: "Matched(log.last_index())",
    }
    AckBeforeFsync = "ack_before_fsync" {
        label: "acknowledge before the entries are on disk",
        sentence: "A follower acknowledges entries before they are on disk, so a crash can delete them.",
        section: "Raft §5.2, Figure 2",
        seen_in: "",
        needs: &[Need::Crash],
        with: &[("disk.all", "0ms..5ms")],
        breaks: "leader-completeness",
        right: "send(reply, After::Everything)",
        wrong: "send(reply, After::Write(0))",
    }
    SnapshotOverwritesNewer = "snapshot_overwrites_newer" {
        label: "let a snapshot delete newer entries",
        sentence: "A follower that gets a snapshot deletes its whole log, even the entries after the snapshot.",
        section: "Raft §7",
        seen_in: "Camunda",
        needs: &[Need::Reorder],
        with: &[("snapshot_every", "1")],
        breaks: "leader-completeness",
        right: "if part.index > commit { install, and keep later entries }",
        wrong: "install, and delete the log",
    }
    LocalRead = "local_read" {
        label: "read without asking a majority",
        sentence: "A leader answers reads without checking that no other node has become leader.",
        section: "Raft §8; dissertation §6.4",
        seen_in: "",
        needs: &[Need::Loss],
        with: &[("reads", "index")],
        breaks: "fresh-reads",
        right: "ask a majority whether this node still leads, then answer",
        wrong: "answer",
    }
    ReadIndexBeforeOwnTermCommit = "read_index_before_own_term_commit" {
        label: "read before a commit in the new term",
        sentence: "A new leader answers reads before it has committed an entry, so it can miss earlier writes.",
        section: "Raft §8; dissertation §6.4",
        seen_in: "etcd",
        needs: &[],
        with: &[("reads", "index"), ("noop", "false")],
        breaks: "fresh-reads",
        right: "if log.term_at(commit) == term { read_index = commit }",
        wrong: "read_index = commit",
    }
    ReadIndexAcksKeyedByCaller = "read_index_acks_keyed_by_caller" {
        label: "confirm a read with replies to an earlier read",
        sentence: "A leader confirms a client's read with late heartbeat replies that belong to an earlier read.",
        section: "dissertation §6.4",
        seen_in: "etcd",
        needs: &[Need::Duplicate, Need::Loss],
        with: &[("reads", "index")],
        breaks: "fresh-reads",
        right: "acks[round].insert(from)",
        wrong: "acks[client].insert(from)",
    }
    LeaseWithoutDriftBound = "lease_without_drift_bound" {
        label: "ignore clock drift in leases",
        sentence: "A leader uses its lease for a whole election timeout, even though its clock may be slow.",
        section: "dissertation §6.4.1",
        seen_in: "TiKV",
        needs: &[Need::Skew, Need::Loss],
        with: &[("reads", "lease"), ("withhold_votes", "true")],
        breaks: "fresh-reads",
        right: "lease = election_timeout * (1 - drift) / (1 + drift)",
        wrong: "lease = election_timeout",
    }
    NoSessions = "no_sessions" {
        label: "run retried requests twice",
        sentence: "A node applies a request again if the client retries it, instead of returning the first result.",
        section: "Raft §8; dissertation §6.3",
        seen_in: "",
        needs: &[Need::Loss],
        with: &[],
        breaks: "exactly-once",
        right: "if sessions[client].seq == seq { return the first result }",
        wrong: "store.apply(command)",
    }
    OneStepSwap = "one_step_swap" {
        label: "change several members in one step",
        sentence: "A leader replaces all members in one step, so old and new members can elect different leaders.",
        section: "Raft §6, Figure 10",
        seen_in: "",
        needs: &[Need::Loss, Need::AdminCommand],
        with: &[],
        breaks: "leader-completeness",
        right: "append(old and new, both with a majority); then append(new)",
        wrong: "append(new)",
    }
    SingleServerBeforeOwnTerm = "single_server_before_own_term" {
        label: "change a member before a commit in the new term",
        sentence: "A new leader changes a member before it has committed an entry, so two changes can overlap.",
        section: "dissertation §4.1; raft-dev, July 2015",
        seen_in: "the dissertation, until 2015",
        needs: &[Need::Loss, Need::AdminCommand],
        with: &[("noop", "false"), ("num_nodes", "4")],
        breaks: "leader-completeness",
        right: "if log.term_at(commit) != term { refuse }",
        wrong: "// the term of the last committed entry is not checked",
    }
    LearnersInQuorum = "learners_in_quorum" {
        label: "count learners as voters",
        sentence: "A leader counts the copies of learners, which have no vote, when it commits an entry.",
        section: "dissertation §4.2.1",
        seen_in: "",
        needs: &[Need::Loss, Need::AdminCommand],
        with: &[],
        breaks: "leader-completeness",
        right: "voters.filter(holds).len() >= majority",
        wrong: "members.filter(holds).len() >= majority",
    }
    RemovedLeaderCountsItself = "removed_leader_counts_itself" {
        label: "count a removed leader",
        sentence: "A leader that is being removed still counts its own copy when it commits an entry.",
        section: "dissertation §4.2.2",
        seen_in: "",
        needs: &[Need::AdminCommand],
        with: &[("num_nodes", "4")],
        breaks: "leader-completeness",
        right: "voters.filter(holds).len() >= majority",
        wrong: "voters.with(me).filter(holds).len() >= majority",
    }
    LateRefusalConfirmsRead = "late_refusal_confirms_read" {
        label: "confirm a read with a late refusal",
        sentence: "A node that leads again confirms a read with the refusal of a message from its earlier term.",
        section: "dissertation §6.4",
        seen_in: "Raft Playground (since fixed)",
        needs: &[Need::Reorder, Need::Loss],
        with: &[("reads", "index")],
        breaks: "fresh-reads",
        right: "if !reply.may_be_old { confirm(reply.round) }",
        wrong: "confirm(reply.round)",
    }
    LateAckAfterRejoin = "late_ack_after_rejoin" {
        label: "count a late acknowledgement of a replaced node",
        sentence: "A leader adds a removed node again, and counts an acknowledgement from before its disk was wiped.",
        section: "dissertation §3.8, §4.1",
        seen_in: "Raft Playground (since fixed)",
        needs: &[Need::Reorder, Need::Crash, Need::AdminCommand],
        with: &[],
        breaks: "progress",
        right: "if reply.round < added_in_round[from] { return }",
        wrong: "// the round is not checked",
    }
    CommitStopsAtOldTerm = "commit_stops_at_old_term" {
        label: "stop the commit loop at an old term",
        sentence: "A leader scans upward from its commit index, and gives up at the first entry of an earlier term.",
        section: "Raft §5.4.2, Figure 2",
        seen_in: "raftos",
        needs: &[],
        with: &[],
        breaks: "liveness",
        right: "for n in commit + 1..=held { if log.term_at(n) != term { continue } commit = n }",
        wrong: "for n in commit + 1..=held { if log.term_at(n) != term { break } commit = n }",
    }
    FilterOnArrival = "filter_on_arrival" {
        label: "filter retries only on arrival",
        sentence: "A node filters duplicates only on arrival, so it misses a retry until the first copy is applied.",
        section: "Raft §8; dissertation §6.3",
        seen_in: "",
        needs: &[Need::Loss],
        with: &[],
        breaks: "exactly-once",
        right: "on apply: if sessions[client].seq == seq { return the first result }",
        wrong: "on arrival: if sessions[client].seq == seq { return the first result }",
    }
}
