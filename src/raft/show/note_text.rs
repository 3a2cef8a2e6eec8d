//! The sentences for [`Note`]s: what happened, and the rule behind it.

use crate::kv::{Command, Read, error_kind, outcome_text, schedule_text};
use crate::protocol::view::{AppliedRequest, DescribeNote, Description, EventText, Landmark, LeadAttempt, Weight};
use crate::protocol::{Sentence, node_id, reason, sentence};
use crate::raft::{Applied, Note};
use crate::types::{LogIndex, NodeId};

impl DescribeNote for Note {
    fn describe(&self) -> EventText {
        self.describe_with_kind().write(&node_id).2
    }

    fn describe_with_kind(&self) -> Description {
        use Weight::{Detail, Key, Story};
        let (weight, section, text) = match self {
            // Elections.
            Note::ElectionStarted { term, why } => {
                let (section, why) = why.describe();
                (Key, section, sentence!("election-started"(term), "asks for votes in term {term}: {why}").because(why))
            }
            Note::PreVoteStarted { term, why } => {
                let (_, why) = why.describe();
                let text = sentence!("pre-vote-started"(term), "asks who would vote for it in term {term}: {why}")
                    .because(why);
                (Story, "dissertation §9.6", text)
            }
            Note::PreVoteGranted { candidate, term } => {
                let text = sentence!("pre-vote-granted"(candidate, term), "would vote for {candidate} in term {term}");
                (Story, "dissertation §9.6", text)
            }
            Note::ElectionLost { term, pre } => {
                let text = if *pre {
                    sentence!("election-lost"(term, pre), "stays in its term: too few nodes would vote for it")
                } else {
                    sentence!("election-lost"(term, pre), "gives up the election: it cannot win term {term}")
                };
                // In the paper, a candidate remains one until it wins, hears of a leader or times out (Figure 4).
                (Story, "etcd: lost election", text)
            }
            Note::VoteGranted { candidate, term, again } => {
                let (weight, votes) = if *again { (Detail, "confirms its vote") } else { (Story, "votes") };
                let text =
                    sentence!("vote-granted"(candidate, term, again), "{} for {candidate} in term {term}", votes);
                (weight, "Raft §5.2", text)
            }
            Note::VoteRefused { candidate, why, pre } => {
                let (section, why) = why.describe(*candidate);
                (Story, section, vote_refused(*candidate, *pre, why))
            }
            Note::VoteCounted { from, granted, votes, needed, old, pre } => {
                let answer = match (granted, pre) {
                    (true, false) => "has the vote of",
                    (true, true) => "would have the vote of",
                    (false, _) => "gets no vote from",
                };
                let text = match old {
                    None => sentence!(
                        "vote-counted"(from, granted, pre, votes, needed),
                        "{} {from}: {votes} of the {needed} votes it needs",
                        answer
                    ),
                    Some((old_votes, old_needed)) => sentence!(
                        "joint-vote-counted"(from, granted, pre, votes, needed, old_votes, old_needed),
                        "{} {from}: {votes} of the {needed} votes it needs from the new members, {old_votes} of the \
                         {old_needed} from the old members",
                        answer
                    ),
                };
                (Story, if old.is_some() { "Raft §6" } else { "Raft §5.2" }, text)
            }
            Note::Elected { term, votes, of } => {
                let text =
                    sentence!("elected"(term, votes, of), "is leader of term {term}, with {votes} of {of} votes");
                (Key, "Raft §5.2", text)
            }
            Note::SteppedDown { from, old, new, led } => {
                let (weight, change) = if *led { (Key, "no longer leads") } else { (Story, "gives up its candidacy") };
                let text = sentence!(
                    "stepped-down"(from, old, new, led),
                    "{}: {from} is in term {new}, later than its own term {old}",
                    change
                );
                (weight, "Raft §5.1", text)
            }
            Note::LeaderRecognized { leader, term } => {
                let text = sentence!("leader-recognized"(leader, term), "follows {leader}, the leader of term {term}");
                (Story, "Raft §5.2", text)
            }
            Note::LeaderForgotten { leader } => {
                let leader = leader.map_or(String::new(), |leader| format!(" {leader}"));
                (Story, "etcd: ForgetLeader", sentence!("leader-forgotten"(), "forgets its leader{}", leader))
            }
            Note::QuorumLost { .. } => {
                let why = "it has not heard from a majority for an election timeout";
                (Key, "dissertation §6.2", sentence!("quorum-lost"(), "no longer leads: {}", why))
            }

            // Leadership transfer.
            Note::TransferStarted { target, lacks } => {
                let missing = match lacks {
                    0 => "has acknowledged all entries".to_string(),
                    1 => "has yet to acknowledge 1 entry".to_string(),
                    _ => format!("has yet to acknowledge {lacks} entries"),
                };
                let text = sentence!(
                    "transfer-started"(target, lacks),
                    "starts to hand over leadership to {target}, which {}",
                    missing
                );
                (Key, "dissertation §3.10", text)
            }
            Note::TimeoutNowSent { target } => {
                let text = sentence!("timeout-now-sent"(target), "asks {target} to start an election at once");
                (Key, "dissertation §3.10", text)
            }
            Note::TransferAborted { target, held } => {
                let with = match held {
                    0 => String::new(),
                    1 => ", with 1 request held back".to_string(),
                    _ => format!(", with {held} requests held back"),
                };
                let text = sentence!(
                    "transfer-aborted"(target, held),
                    "stays leader{}: it has not heard that {target} has taken over",
                    with
                );
                (Key, "dissertation §3.10", text)
            }

            // Requests and reads.
            Note::Redirected { leader: Some(leader) } => {
                (Detail, "Raft §8", sentence!("redirect-sent"(leader), "redirects a client to its leader {leader}"))
            }
            Note::Redirected { leader: None } => {
                (Detail, "Raft §8", sentence!("redirect-failed"(), "cannot redirect a client: it knows no leader"))
            }
            Note::Forwarded { leader, request } => {
                let command = &request.command;
                let text =
                    sentence!("request-forwarded"(command, leader), "forwards `{command}` to its leader {leader}");
                (Story, "dissertation §6.2", text)
            }
            Note::Proposed { index, request } => {
                let command = &request.command;
                let text = sentence!("entry-proposed"(command, index), "adds `{command}` to its log as entry {index}");
                (Story, "Raft §5.3", text)
            }
            Note::Busy { bytes } => {
                let text = sentence!("busy"(bytes), "refuses a request: it has yet to commit {bytes} bytes of entries");
                (Story, "back-pressure", text)
            }
            Note::RequestHeld { request, target } => {
                let command = &request.command;
                let text =
                    sentence!("request-held"(command, target), "holds back `{command}` until {target} has taken over");
                (Story, "dissertation §3.10", text)
            }
            Note::ReadRoundStarted { round, reads } => {
                let text = sentence!(
                    "read-round-started"(round, reads),
                    "asks the other nodes whether it still leads, for {} (round {round})",
                    if *reads == 1 { "a read".to_string() } else { format!("{reads} reads") }
                );
                (Story, "dissertation §6.4", text)
            }
            Note::ReadDelayed { request } => {
                let command = &request.command;
                let why = "it has not committed an entry of its own term";
                (
                    Story,
                    "dissertation §6.4",
                    sentence!("read-delayed"(command), "cannot answer `{command}` yet: {}", why),
                )
            }
            Note::ReadIndexRequested { leader, request } => {
                let command = &request.command;
                let text = sentence!(
                    "read-index-requested"(leader, command),
                    "asks {leader} for the read index of `{command}`"
                );
                (Story, "dissertation §6.4", text)
            }
            Note::ReadAnswered { request, how, index, outcome } => {
                let (why, section) = match how {
                    Read::Log | Read::Index => ("a majority has confirmed that it leads", "dissertation §6.4"),
                    Read::Lease => ("it has a lease", "dissertation §6.4.1"),
                    Read::Follower => ("it has applied the log up to the read index", "dissertation §6.4"),
                    Read::Local => ("it asked no other node, so the value may be stale", "unsafe"),
                };
                let result = schedule_text(&request.command, outcome);
                let command = &request.command;
                let text = sentence!(
                    "read-answered"(
                        result,
                        index,
                        how,
                        command,
                        outcome = outcome_text(outcome),
                        error = error_kind(outcome)
                    ),
                    "{result} at entry {index}: {}",
                    why
                );
                (Story, section, text)
            }
            Note::LeaseExpired => {
                let text = sentence!("lease-expired"(), "loses its lease: no majority has renewed it in time");
                (Story, "dissertation §6.4.1", text)
            }

            // Members.
            Note::MembersChanged { index, members } if members.is_joint() => {
                let text = sentence!(
                    "joint-change-started"(index, old = members.outgoing.to_string(), new = members.voters.to_string()),
                    "changes the members in entry {index}: each decision now needs a majority of {old} and a majority \
                     of {new}"
                );
                (Key, "Raft §6", text)
            }
            Note::MembersChanged { index, members } => {
                let text =
                    sentence!("members-changed"(index, members), "changes the members in entry {index}: {members}");
                (Key, "Raft §6", text)
            }
            Note::MembersCommitted { index, members } => {
                let text =
                    sentence!("members-applied"(index, members), "applies entry {index}: the members are {members}");
                (Detail, "Raft §6", text)
            }
            Note::LeaderRetired { successor } => {
                let asks = successor.map_or(String::new(), |node| format!(", so it asks {node} to take over"));
                let text = sentence!("leader-retired"(), "no longer leads: it is no longer a voter{}", asks);
                (Key, "dissertation §4.2.2", text)
            }
            Note::Removed { index } => {
                let text = sentence!("member-removed"(index), "is no longer a member: entry {index} removes it");
                (Key, "dissertation §4.2.2", text)
            }

            // Snapshots and disks.
            Note::Compacted { index, bytes, .. } => {
                let text =
                    sentence!("snapshot-taken"(index, bytes), "takes a snapshot up to entry {index}, of {bytes} bytes");
                (Story, "Raft §7", text)
            }
            Note::SnapshotSent { to, index } => {
                let text = sentence!(
                    "snapshot-sent"(to, index),
                    "sends {to} its snapshot up to entry {index}: its log no longer has the next entries for {to}"
                );
                (Key, "Raft §7", text)
            }
            Note::SnapshotPartReceived { from, received, total } => {
                let text = sentence!(
                    "snapshot-part-received"(from, received, total),
                    "has {received} of the {total} bytes of {from}'s snapshot"
                );
                (Story, "Raft §7, Figure 13", text)
            }
            Note::SnapshotInstalled { index, from, kept } => {
                let text = sentence!(
                    "snapshot-installed"(from, index, kept),
                    "installs {from}'s snapshot up to entry {index}{}",
                    if *kept { " and keeps the entries after it" } else { "" }
                );
                (Key, "Raft §7", text)
            }
            Note::TornWrite { last } => {
                let text = sentence!(
                    "torn-write-found"(last),
                    "finds an incomplete write after the crash: its log is intact up to entry {last}"
                );
                (Story, "", text)
            }

            // Replication.
            Note::InvalidMessage { from, what } => {
                (Story, "", sentence!("invalid-message"(from), "ignores an invalid message: {from} {}", what))
            }
            Note::StaleAppend { from, term } => {
                let text =
                    sentence!("stale-append"(from, term), "refuses {from}'s AppendEntries: term {term} has passed");
                (Story, "Raft §5.1", text)
            }
            Note::LogMismatch { from, at, own } => {
                let why = match own {
                    None => reason!("entry-missing"(), "it has no entry {}", at),
                    Some(term) => reason!("entry-differs"(term), "its own entry {} is from term {term}", at),
                };
                let text =
                    sentence!("log-mismatch"(from, index = at), "cannot append {from}'s entries: {why}").because(why);
                (Story, "Raft §5.3", text)
            }
            Note::ConflictRemoved { first, last, leader } => {
                let text = sentence!(
                    "entries-removed"(first, last, leader),
                    "removes {}: its leader {leader}'s log differs there",
                    entries(*first, *last)
                );
                (Key, "Raft §5.3", text)
            }
            Note::EntriesStored { first, last, leader } => {
                let what = entries(*first, *last);
                (Story, "Raft §5.3", sentence!("entries-stored"(first, last, leader), "stores {} from {leader}", what))
            }
            Note::NextIndexLowered { peer, next } => {
                let text = sentence!(
                    "next-index-lowered"(peer, next),
                    "goes back to entry {next} for {peer}, whose log does not match"
                );
                (Story, "Raft §5.3", text)
            }
            Note::EntriesResent { peer, next } => {
                let text = sentence!(
                    "entries-resent"(peer, next),
                    "sends {peer} the entries from {next} on again: it has no acknowledgement of them"
                );
                (Story, "Raft §5.3", text)
            }

            // Commitment.
            Note::Committed { first, last, led: true, joint } => {
                let who = if *joint { "both majorities hold" } else { "a majority holds" };
                let what = entries(*first, *last);
                let them = if first == last { "it" } else { "them" };
                let text = sentence!("entries-committed"(first, last, joint), "commits {}: {} {}", what, who, them);
                (Key, "Raft §5.3", text)
            }
            Note::Committed { first, last, led: false, .. } => {
                let what = entries(*first, *last);
                let verb = if first == last { "is" } else { "are" };
                (
                    Detail,
                    "Raft §5.3",
                    sentence!("commit-learned"(first, last), "learns that {} {} committed", what, verb),
                )
            }
            Note::Applied { index, request, .. } if request.command == Command::Noop => {
                (Detail, "Raft §8", sentence!("noop-applied"(index), "applies a no-op entry"))
            }
            Note::Applied { index, request, applied } => applied.describe(*index, &request.command),

            // Operators.
            Note::AdminCommandRefused { why } => {
                (Story, "", sentence!("admin-command-refused"(), "refuses the command: {}", why))
            }
        };
        let landmark = match self {
            Note::Elected { .. } => Some(Landmark::Leader),
            Note::Committed { led: true, .. } => Some(Landmark::Commit),
            _ => None,
        };
        Description { weight, section, landmark, sentence: text }
    }

    /// A pre-vote is not an attempt yet.
    fn lead_attempt(&self) -> Option<LeadAttempt> {
        match self {
            Note::ElectionStarted { .. } => Some(LeadAttempt::Started),
            Note::Elected { .. } => Some(LeadAttempt::Won),
            _ => None,
        }
    }

    fn is_refusal(&self) -> bool {
        matches!(
            self,
            Note::VoteRefused { .. }
                | Note::StaleAppend { .. }
                | Note::LogMismatch { .. }
                | Note::Busy { .. }
                | Note::RequestHeld { .. }
                | Note::AdminCommandRefused { .. }
                | Note::InvalidMessage { .. }
        )
    }

    fn rule(&self) -> Option<&'static str> {
        self.named_rule().map(|(_, text)| text)
    }

    fn named_rule(&self) -> Option<(&'static str, &'static str)> {
        Some(match self {
            Note::VoteRefused { why, .. } => why.rule(),
            Note::StaleAppend { .. } => {
                ("stale-append", "A node rejects messages from an earlier term's leader and replies with its own term.")
            }
            Note::LogMismatch { .. } => (
                "previous-entry",
                "A follower accepts new entries only if it has the entry just before them. Otherwise the leader tries earlier entries.",
            ),
            Note::ConflictRemoved { .. } => (
                "conflict",
                "If a follower's log differs from its leader's log, the follower removes its own entries from there on.",
            ),
            Note::ElectionStarted { why, .. } | Note::PreVoteStarted { why, .. } => why.rule(),
            Note::Elected { .. } => {
                ("majority-elects", "A candidate that gets the votes of a majority leads that term.")
            }
            Note::SteppedDown { .. } => ("later-term", "A node that hears of a later term becomes a follower."),
            Note::Committed { led: true, .. } => (
                "commit",
                "A leader commits an entry of its own term once a majority has it on disk, and with it all earlier entries.",
            ),
            Note::LeaderRecognized { .. } => ("follow-leader", "A node follows the leader of its term."),
            Note::Busy { .. } => ("uncommitted-limit", "A leader limits how much uncommitted data it holds."),
            Note::QuorumLost { .. } => (
                "quorum-lost",
                "A leader that hears from no majority for an election timeout cannot commit anything, so it steps down.",
            ),
            Note::LeaderRetired { .. } => {
                ("leader-retires", "A leader that has removed itself stops leading once that change is committed.")
            }
            _ => return None,
        })
    }

    fn applied_request(&self) -> Option<AppliedRequest> {
        match self {
            Note::Applied { index, request, applied } if request.command != Command::Noop => {
                let outcome = match applied {
                    Applied::Executed(outcome) => Some(outcome.clone()),
                    Applied::Duplicate(_) | Applied::Superseded | Applied::Expired => None,
                };
                Some(AppliedRequest { slot: index.0, in_log: true, request: request.clone(), outcome })
            }
            Note::ReadAnswered { request, index, outcome, .. } => {
                let outcome = Some(outcome.clone());
                Some(AppliedRequest { slot: index.0, in_log: false, request: request.clone(), outcome })
            }
            _ => None,
        }
    }
}

pub(super) fn vote_refused(candidate: NodeId, pre: bool, why: Sentence) -> Sentence {
    let acts = if pre { "would refuse" } else { "refuses" };
    sentence!("vote-refused"(candidate, pre), "{} to vote for {candidate}: {why}", acts).because(why)
}

/// `entry 3`, `entries 3 to 5`.
fn entries(first: LogIndex, last: LogIndex) -> String {
    if first == last { format!("entry {first}") } else { format!("entries {first} to {last}") }
}
