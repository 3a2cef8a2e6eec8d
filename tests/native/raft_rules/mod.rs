//! The specification of the Raft core as tests: one node gets one input after another, or a few nodes exchange messages
//! in order. There is no simulation, and no time passes. The names of the tests are the rules.
//!
//! Many tests have the same tables as those of etcd:
//!
//! | etcd | here |
//! | --- | --- |
//! | `TestVoter` | `elections::a_candidate_gets_a_vote_only_if_its_log_is_at_least_as_up_to_date` |
//! | `TestRecvMsgVote` | `elections::a_later_last_term_wins_over_a_longer_log` |
//! | `TestLeaderElectionInOneRoundRPC` | `elections::a_majority_of_votes_wins_an_election_and_a_majority_of_refusals_loses_it` |
//! | `TestDuelingCandidates`, `TestDuelingPreCandidates` | `elections::a_candidate_with_an_old_log_deposes_the_leader_unless_pre_vote_is_on` |
//! | `TestFollowerAppendEntries` | `append_entries::a_follower_appends_new_entries_and_removes_conflicting_ones` |
//! | `TestFollowerCheckMsgApp` | `append_entries::a_follower_answers_how_far_its_log_matches` |
//! | `TestHandleMsgApp` | `append_entries::a_follower_commits_only_entries_that_are_known_to_match_the_leaders` |
//! | `TestOldMessages` | `append_entries::a_follower_rejects_the_entries_of_a_former_leader` |
//! | `TestLeaderSyncFollowerLog` (Figure 7) | `replication::all_logs_of_figure_7_become_equal_to_the_leaders` |
//! | `TestCommit` | `commitment::a_leader_counts_copies_only_of_entries_of_its_own_term` |
//! | `TestLeaderOnlyCommitsLogFromCurrentTerm` | `commitment::an_entry_of_the_leaders_term_also_commits_all_earlier_entries` |
//! | `TestLeaderAcknowledgeCommit` | `commitment::a_request_is_committed_and_answered_once_a_majority_has_it` |
//! | `TestLeaderElectionOverwriteNewerLogs` | `commitment::a_later_entry_without_a_majority_is_overwritten` |
//!
//! One difference is intended: a candidate that has lost an election waits for its election timer.

mod support;

// Elections.
mod elections;
mod heartbeats;
mod pre_vote;
mod priority;
mod role_changes;
mod vote_withholding;

// The log.
mod append_entries;
mod commitment;
mod disk_writes;
mod replication;
mod slow_links;
mod snapshots;

// Clients.
mod client_requests;
mod leases;
mod reads;
mod sessions;

// Members and operators.
mod admin_commands;
mod joint_consensus;
mod leadership_transfer;
mod membership;
mod recovery;
mod removal;

// Everything else.
#[cfg(feature = "bugs")]
mod bugs;
mod event_texts;
mod message_sizes;
mod options;
mod validation;
