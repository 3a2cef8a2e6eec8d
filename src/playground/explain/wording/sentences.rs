//! The sentence for each finding, in the order of `finding.rs`.
//!
//! `claim!("down"(nodes), "{nodes} {} down.", verb)` declares the kind `down` with the value `nodes`. In its template,
//! `{nodes}` stands for that value, and `{}` for the next expression after the template.

use super::phrases::{self, absence_name, leader_role, names, role_article, share, times};
use super::{elections, entries};
use crate::kv::{error_kind, outcome_text};
use crate::playground::explain::Finding::{self, *};
use crate::playground::explain::Run;
use crate::playground::explain::claim::{rounded, rounded_time};
use crate::playground::explain::finding::{Absence, AttemptFailure, Quote, StoreRule, Wait, WaitedFor};
use crate::playground::explain::futures::EntryFate;
use crate::playground::explain::record::ElectionEvent;
use crate::playground::explain::subject::RequestName as Request;
use crate::playground::timeline::EventData;
use crate::playground::view::ViolationCard;
use crate::protocol::view::Quorum;
use crate::protocol::{Sentence, Topic, claim};
use crate::types::NodeId;

pub(super) fn sentence(run: &Run<'_>, finding: &Finding) -> Sentence {
    let noun = phrases::noun(run);
    let words = &run.words;
    match *finding {
        Stated(_, ref statement) => statement.sentence.clone(),
        Quoted(ref quote) => quoted(run, quote),
        RuleOfEvent(rule) => claim!("rule"(name = rule.name), "{}", rule.text),
        Tested(_) => unreachable!("an experiment has worded its own claim"),
        Unexamined { before } => claim!(
            "unexamined"(before),
            "Events before {before} are not examined; to see them, ask about an earlier moment."
        ),

        // Machines and links.
        Down(nodes) => claim!("down"(nodes), "{nodes} {} down.", nodes.verb("is", "are")),
        Paused(nodes) => claim!("paused"(nodes), "{nodes} {} paused.", nodes.verb("is", "are")),
        Writing(nodes) => claim!("writing"(nodes), "{nodes} {} still writing to disk.", nodes.verb("is", "are")),
        SlowDisk(node) => claim!(
            "disk-slow"(node, write = run.source.delays(node, node).1),
            "A write to {node}'s disk takes {write}."
        ),
        ClocksDrift(nodes) => claim!("clocks-drift"(nodes), "Clock drift changes the timeouts of {nodes}."),
        SlowLink { from, to } => claim!(
            "link-slow"(from, to, latency = run.source.delays(from, to).0),
            "A message from {from} to {to} takes {latency}."
        ),
        LinkCut { from, to } => claim!("link-cut"(from, to), "The link from {from} to {to} is cut."),
        LinkLossy { from, to, loss } => {
            claim!("link-lossy"(from, to, loss), "The link from {from} to {to} loses {}.", share(loss))
        }
        LinksLossy { node, nodes, loss } => claim!(
            "links-lossy"(node, nodes, loss),
            "The {} from {node} to {nodes} {} {}.",
            nodes.verb("link", "links"),
            nodes.verb("loses", "lose"),
            share(loss)
        ),
        NetworkLossy(loss) => claim!("network-lossy"(loss), "All links between the nodes lose {}.", share(loss)),
        CutOff { node, nodes } => {
            claim!("cut-off"(nodes, node), "{nodes} {} cut off from {node}.", nodes.verb("is", "are"))
        }
        CannotHear { node, nodes } => claim!(
            "cannot-hear"(node, nodes),
            "{node} can send to {nodes} but hears nothing from {}, because that direction is cut.",
            nodes.verb("it", "them")
        ),
        CannotSend { node, nodes } => claim!(
            "cannot-send"(node, nodes),
            "{nodes} can send to {node} but {} nothing from it, because that direction is cut.",
            nodes.verb("hears", "hear")
        ),

        // Messages.
        MessageSent { id, message, at } => claim!(
            "message-sent"(id, from = id.from, to = id.to, at, message),
            "At {at}, {from} sent {message} to {to}."
        ),
        MessageDuplicated { id, at } => claim!(
            "message-sent"(id, from = id.from, to = id.to, at),
            "At {at}, a message from {from} to {to} was duplicated."
        ),
        MessageContent { id, ref content } => {
            claim!("message-content"(id, content), "It contains what {} knew when it sent this: {content}.", id.from)
        }
        InFlight { id, message, due } => claim!(
            "in-flight"(id, from = id.from, to = id.to, message, due),
            "The {message} from {from} to {to} is on its way, due at {due}."
        ),
        MessageHeld { id, message } => claim!(
            "message-held"(id, from = id.from, to = id.to, message),
            "{to} has not read the {message} from {from} yet."
        ),
        MessageArrived { id, at } => claim!("message-arrived"(id, at), "It arrived at {at}."),
        MessageLost { id, message, at } => claim!(
            "message-lost"(id, from = id.from, to = id.to, at, message),
            "The {message} from {from} to {to} was lost at {}.",
            rounded_time(at)
        ),
        MessageSlow { id, message, took } => claim!(
            "message-slow"(id, from = id.from, to = id.to, message, took),
            "The {message} from {from} to {to} took {} to arrive.",
            rounded(took)
        ),
        LateCopy { node, from, last, at } => claim!(
            "late-copy"(node, from, last, at),
            "At {}, a late AppendEntries from {from} reached {node}, which already had its entries and kept its log \
             up to entry {last}.",
            rounded_time(at)
        ),

        // Guarantees and their assumptions.
        NoViolation => claim!("no-violation"(), "No guarantee is broken at this moment."),
        NotChecked(invariant) => {
            claim!("not-checked"(invariant), "The guarantee {invariant} is not fully checked in this run.")
        }
        Violation => claim!(
            "violation"(invariant = violation_of(run).invariant, at = violation_of(run).at),
            "At {at}: {}.",
            violation_of(run).text
        ),
        Guarantee => claim!(
            "guarantee"(invariant = violation_of(run).invariant),
            "The run breaks the guarantee {invariant}: {}",
            violation_of(run).sentence
        ),
        AnswerBrokeGuarantee(Request { client, seq }) => claim!(
            "answer-broke-guarantee"(client, seq, invariant = violation_of(run).invariant),
            "The answer to {client} broke the guarantee {invariant}: {}.",
            violation_of(run).text
        ),
        VoteForgotten { node, at } => claim!(
            "vote-forgotten"(node, at),
            "When {node} restarted at {}, it had forgotten that vote.",
            rounded_time(at)
        ),
        DataLost { node, at, wiped } => claim!(
            "data-lost"(node, at, wiped),
            "At {at}, {node}'s disk was {}, so it lost everything it had stored{}.",
            if wiped { "wiped" } else { "restored from a backup" },
            if wiped { "" } else { " since" }
        ),
        ClusterForced { node, at } => claim!(
            "cluster-forced"(node, at),
            "At {at} an operator forced {node} to start a new cluster, without a vote."
        ),
        UnsafeOption { ref option, ref value } => {
            claim!("unsafe-option"(option, value), "This run has had the setting `{option} = {value}`.")
        }
        ImpossibleStart => {
            claim!("impossible-start"(), "This run starts from a state that {} does not reach.", words.title)
        }
        NoGuarantee => claim!("no-guarantee"(), "The guarantees of {} do not apply to this run.", words.title),

        // Leaders.
        Leads(node) => {
            claim!("leads"(node, epoch = run.node(node).epoch_text()), "{node} {}.", phrases::leads(run, node))
        }
        LeadsSince { node, before, at } => claim!(
            "leads"(node, epoch = run.node(node).epoch_text(), before, at),
            "{node} {}: it {} at {}.",
            phrases::leads(run, node),
            phrases::took_over(run, node, before),
            rounded_time(at)
        ),
        NoLeader { since: None } => claim!("no-leader"(), "No node leads."),
        NoLeader { since: Some(since) } => claim!("no-leader"(since), "No node has led since {}.", rounded_time(since)),
        // A single server has the name of its role.
        LeaderPaused(node) if run.node(node).name == leader_role(run) => {
            claim!("leader-paused"(node), "{node} is paused, so it sends and answers nothing.")
        }
        LeaderPaused(node) => claim!(
            "leader-paused"(node),
            "{node} is still the {}, but it is paused, so it {}.",
            leader_role(run),
            if run.elects_by_votes() { "sends no heartbeats and commits nothing" } else { "sends and answers nothing" }
        ),
        OtherLeader { stale, leader } => elections::other_leader(run, stale, leader),
        LaterEpoch { node, leader } => claim!(
            "later-epoch"(node, epoch = run.node(node).epoch_text(), leader, led = run.node(leader).epoch_text()),
            "{node} is already in {} {epoch}, so it does not follow {leader}, which leads {} {led}.",
            words.epoch,
            words.epoch
        ),
        Takeovers { count, since, node, before, at } => elections::takeovers(run, count, since, node, before, at),
        EarlierTakeover { node, before, at } => claim!(
            "earlier-takeover"(node, before, at),
            "Before that, {node} {} at {}.",
            phrases::took_over(run, node, before),
            rounded_time(at)
        ),
        LeaderUnheard { leader, nodes, silence, steps } => {
            elections::leader_unheard(run, leader, nodes, silence, steps)
        }
        HeartbeatsHeard { leader, nodes } => claim!(
            "heartbeats-heard"(leader, nodes),
            "{leader}'s heartbeats have kept {nodes} from timing out since its election."
        ),
        SteppedDown { leader, from, term, at, reconnected } => claim!(
            "deposed"(leader, from, term, at, reconnected),
            "{}{leader} learned of the later term {term} from {from}, and stepped down.",
            if reconnected { "Once they were in touch again, " } else { "" }
        ),
        TransferFailed { leader, target, failure, at } => elections::transfer_failed(leader, target, failure, at),
        LeaderWithoutMajority { minority, ref command } => {
            elections::leader_without_majority(run, minority, command.as_deref())
        }
        CommitStalled { node, slot, writing } => {
            let verb = writing.verb("is", "are");
            let disks =
                writing.nonempty().map(|nodes| format!(", and {} {verb} still writing to disk", names(run, nodes)));
            claim!(
                "commit-stalled"(node, slot, writing),
                "{node} leads, but has not committed {} {slot}{}.",
                noun,
                disks.unwrap_or_default()
            )
        }
        CommitsForgotten(node) => claim!(
            "commits-forgotten"(node, index = run.node(node).node.committed, committed = run.view.committed),
            "{node} leads and still has the committed entries up to {committed}, but since its restart its \
             commitIndex is {index}."
        ),
        NoOwnEntry { node, term } => claim!(
            "no-own-entry"(node, term),
            "With `noop = false`, {node} appended no entry when it won term {term}, and it has appended no \
             request since."
        ),

        // Majorities.
        ReachesMinority(minority) => elections::reaches_minority(run, minority),
        ReachesMajority { node, reached, voters } => claim!(
            "reaches-majority"(node, reached, unreached = voters.minus(reached), voters),
            "{node} has lost touch with {unreached}, but still reaches {}, and {} of {} is a majority.",
            names(run, reached.without(node)),
            reached.len(),
            voters.len()
        ),
        MajorityRegained { node, absent, step: index } => claim!(
            "majority-regained"(node, absent, step = run.step(index).text, at = run.step(index).at),
            "{node} was out of touch with {absent}, and so had no majority until `{step}` at {}.",
            rounded_time(run.step(index).at)
        ),
        MembersInForce { leader, slot, quorum: Quorum { voters, needed } } => claim!(
            "members-in-force"(leader, slot, voters, needed),
            "Entry {slot} made {voters} the {} as soon as {leader} appended it, so a majority is {needed}.",
            voters.verb("only voter", "voters")
        ),

        // Elections that have taken place.
        NoElections { since: None } => match (run.elects_by_votes(), words.has_elections()) {
            (true, _) => claim!("no-elections"(), "No node has reported an election."),
            (false, true) => claim!("no-elections"(), "No node has reported any {}.", words.lead_attempts),
            (false, false) => claim!("no-elections"(), "No node has taken over as the {}.", leader_role(run)),
        },
        NoElections { since: Some(since) } => {
            claim!("no-elections"(since), "No {} has begun or ended since {since}.", phrases::attempts(run, 1))
        }
        ElectionsCounted { since, until, started, won } => {
            elections::elections_counted(run, since, until, started, won)
        }
        NextTimeout { node, due } => claim!(
            "next-timeout"(node, timer = words.main_timer.unwrap_or_default(), due),
            "{node}'s {} is the next one to run out, at {}.",
            phrases::timer(run),
            rounded_time(due)
        ),
        TimerRunning { node, due } => claim!(
            "timer-running"(node, due),
            "{node}'s own election timer is still running, until {}.",
            rounded_time(due)
        ),
        TimedOut { node, at, forced, first } => claim!(
            "timed-out"(node, at, forced, first),
            "{node}'s {} {}{} at {}.",
            phrases::timer(run),
            if forced { "was forced to run out" } else { "ran out" },
            if first { " first," } else { "" },
            rounded_time(at)
        ),
        Challenger { node, leader, count, since } => elections::challenger(run, node, leader, count, since),
        PreVotesOnly { node, count, since } => claim!(
            "pre-votes-only"(node, count, since),
            "Since {}, {node} has asked {} who would vote for it, but it has not started an election.",
            rounded_time(since),
            times(count)
        ),
        Tally { node, voters, granted, refused } => elections::tally(run, node, voters, granted, refused),
        VotesSplit { nodes, term } => claim!(
            "votes-split"(nodes, term),
            "The votes of term {term} are split between {nodes}, so no node wins it."
        ),
        HasVotes { node, term, votes } => elections::has_votes(run, node, term, votes),
        TermsLost(terms) => elections::terms_lost(run, terms),
        TurnMissed { node, epoch, absence } => claim!(
            "turn-missed"(node, epoch, how = absence_name(absence)),
            "{} {epoch} failed, because its {} {node} was {}.",
            words.epoch,
            leader_role(run),
            if absence == Absence::CutOff { "out of touch with a majority" } else { absence_name(absence) }
        ),
        TieBroken { node, term, at } => claim!(
            "tie-broken"(node, term, at),
            "Random timeouts broke the tie: {node}'s timer was the first to run out again, at {}.",
            rounded_time(at)
        ),
        WonVotes { win: ElectionEvent { node, epoch: term, supporters, at, .. }, of, .. } => claim!(
            "won-votes"(node, term, supporters, of, at),
            "{node} won term {term} with the {} of {supporters} ({} of {of}).",
            supporters.verb("vote", "votes"),
            supporters.len()
        ),
        WonRegardingEntry { win: ElectionEvent { node, epoch: term, supporters, .. }, slot, has, later } => claim!(
            "won-regarding-entry"(node, term, votes = supporters, slot, has, later),
            "{node} {}, and won term {term} with the {} of {votes}{}.",
            if has { format!("had entry {slot}") } else { "lacked that entry".to_string() },
            supporters.verb("vote", "votes"),
            if later { ", because its log ended in a later term" } else { "" }
        ),

        // Elections in a copy of the cluster.
        EntriesUnderWay => claim!(
            "entries-under-way"(),
            "Entries are still on their way, and this answer tries only one order in which messages arrive."
        ),
        WouldWin { node, lossy, slow } => elections::would_win(run, node, lossy, slow),
        WouldLose(node) => {
            let (goal, when) = elections::goal(run);
            claim!("would-lose"(node), "{node} would not {}{}.", goal, when)
        }
        StartsNoElection(node) => claim!(
            "starts-no-election"(node, role = run.node(node).node.role),
            "{node} is {}{role} and {}.",
            role_article(run.node(node)),
            match (run.elects_by_votes(), words.has_elections()) {
                (true, _) => "starts no election",
                (false, true) if run.node(node).is_candidate() => "stays with that attempt to lead",
                (false, true) => "makes no attempt to lead",
                (false, false) => "has no timer running",
            }
        ),
        WouldSupport { node, votes } if votes.is_empty() => {
            claim!("would-support"(node, votes), "{node} needs no other node.")
        }
        WouldSupport { node, votes } => {
            claim!("would-support"(node, votes), "{votes} would support {node}, giving it a majority.")
        }
        TermSkipped { node, used, term } => claim!(
            "term-skipped"(node, used, term),
            "This assumes that {node} campaigns for term {term}, because the logs show that term {used} has had a \
             leader."
        ),
        WouldBeBeaten { node, rival } if run.elects_by_votes() => {
            claim!("would-be-beaten"(node, rival), "{rival} would win first, in an election that is already under way.")
        }
        WouldBeBeaten { node, rival } => {
            claim!("would-be-beaten"(node, rival), "{rival} would become the {} instead.", leader_role(run))
        }
        WouldRefuse(ref tried) => elections::would_refuse(run, tried),
        VotesTooLate(node) => claim!("votes-too-late"(node), "{node}'s timer would run out before the votes arrive."),

        // Followers.
        Role(node) => role(run, node),
        Follows { node, leader } => claim!("follows"(node, leader), "{node} believes that {leader} leads."),
        NotMember { node, leader } => {
            claim!("not-member"(node, leader), "According to the leader {leader}'s log, {node} is not a member.")
        }
        NoRefusal(node) => claim!("no-refusal"(node), "{node} has refused nothing."),
        Behind { node, known, stored } => entries::behind(run, node, known, stored),
        MissedCommit { node, leader, slot, absence, at, follows_commit } => {
            let commit = format!("When {} committed {noun} {slot} at {}", run.name(leader.into()), rounded_time(at));
            let how = absence_name(absence);
            claim!(
                "missed-commit"(node, leader, slot, how, at),
                "{}, {node} was {}.",
                if follows_commit { "At that time".to_string() } else { commit },
                if absence == Absence::CutOff {
                    format!("cut off from the {}", leader_role(run))
                } else {
                    how.to_string()
                }
            )
        }
        CommitWithheld { leader, node, matched } => claim!(
            "commit-withheld"(leader, node, matched),
            "{leader} has no acknowledgment of entry {} from {node}, so its heartbeats do not raise {node}'s \
             commitIndex.",
            matched + 1
        ),
        CaughtUp { node, leader, first, last, at } => claim!(
            "caught-up"(node, leader, first, last, at),
            "{node} lacked {}, and has caught up: {leader} sent {} by {}.",
            phrases::entries(first, last),
            if first == last { "it" } else { "them" },
            rounded_time(at)
        ),
        SnapshotsOnly { node, count, since } => claim!(
            "snapshots-only"(node, count, since),
            "Since {since}, {node} has installed {count} snapshots, and stored no entry between or after them."
        ),
        SnapshotInTransit { leader, node, received, total } => claim!(
            "snapshot-in-transit"(leader, node, received, total),
            "{leader} is sending {node} a snapshot, because it has compacted the entries that it would send next. \
             {node} has acknowledged {received} of {total} bytes."
        ),
        LacksEntry { node, slot } => claim!("lacks-entry"(node, slot), "{node} does not have {} {slot}.", noun),
        CommitIndex { node, slot, knows } => claim!(
            "commit-index"(node, slot, index = run.node(node).node.committed, knows),
            "{node}'s {} is {index}, so it {} that {} {slot} is committed.",
            if words.committed.ends_with("ed") { "last committed position" } else { words.committed },
            if knows { "knows" } else { "does not know" },
            noun
        ),
        PeerProgress { leader, node, next, matched } => claim!(
            "progress"(leader, node, next, matched),
            "For {node}, {leader} stores {} {next} (the next entry to send) and {} {matched} (the last entry that \
             {node} has acknowledged).",
            words.next,
            words.matched
        ),

        // Entries that are committed.
        Committed(slot) => claim!("committed"(slot), "{} {slot} is committed.", noun),
        CommittedBy { commit, slot, inherited, .. } => entries::committed_by(run, commit, slot, inherited),
        CommittedAgain { leader, last } => claim!(
            "committed-again"(leader, last),
            "{leader} had lost its commitIndex in a crash, so with this entry it also committed and applied {} again.",
            phrases::entries(1, last)
        ),
        CommitUnknown(slot) => claim!("commit-unknown"(slot), "No running node knows that it is committed."),
        SentAfterWrite { leader, slot, waited, at } => claim!(
            "sent-after-write"(leader, slot, waited, at),
            "{leader} wrote entry {slot} to its own disk first, and sent it only {} later.",
            rounded(waited)
        ),
        DecidingReply { leader, node, slot, stored, at } => claim!(
            "deciding-reply"(leader, node, slot, stored, at),
            "For a majority, {leader} had to wait for {node}, which got entry {slot} at {}, and whose acknowledgment \
             arrived at {}.",
            rounded_time(stored),
            rounded_time(at)
        ),
        Replaced { node, ref entry, ref first } => claim!(
            "replaced"(slot = entry.index, node, command = entry.text, first),
            "But it has been replaced: `{first}` was committed first, and {node} has another {} {slot}, `{command}`.",
            noun
        ),
        Lost(slot) => claim!("lost"(slot), "But it is lost: no node has it any more."),

        // Entries that are not.
        NoEntry(slot) => claim!("no-entry"(slot), "No node has {} {slot}.", noun),
        NotCommitted { node, ref entry, safe } => entries::not_committed(run, node, entry, safe),
        OtherEntry { node, nodes, slot, ref command, term } => claim!(
            "other-entry"(node, slot, nodes, command),
            "{nodes} {} another {} {slot}, `{command}`{}.",
            nodes.verb("has", "have"),
            noun,
            term.map(|term| format!(" from term {term}")).unwrap_or_default()
        ),
        HeldByMinority { slot, holders, quorum, at } => {
            entries::held_by_minority(run, slot, holders, quorum, at.is_some())
        }
        HeldByMajority { slot, holders, term } => claim!(
            "held-by-majority"(slot, nodes = holders, term),
            "A majority had entry {slot} from term {term}: {nodes}."
        ),
        CopiesLost { leader, slot, nodes, dropped } => claim!(
            "copies-lost"(leader, slot, nodes, dropped),
            "When {leader} appended entry {slot}, its AppendEntries to {nodes} {} {}.",
            nodes.verb("was", "were"),
            if dropped { "dropped" } else { "lost" }
        ),
        Possible { fate, holder, slot, ref future } => match fate {
            EntryFate::Overwritten => entries::can_be_overwritten(run, holder, slot, future),
            EntryFate::Committed => entries::can_be_committed(run, holder, slot, future),
        },
        WinnersLog { node, ref epoch, end, ref voters } => entries::winners_log(run, node, epoch, end, voters),
        ElectableHolders { holder, slot, nodes, winners, is_tried } => {
            entries::electable_holders(run, holder, slot, nodes, winners, is_tried)
        }
        NoOverwriteFound { node, slot } => claim!(
            "no-overwrite-found"(slot, node),
            "The search found no way to overwrite it, but it does not try every order of events."
        ),
        Superseded { node, ref entry } => claim!(
            "superseded"(node, slot = entry.index, command = entry.text),
            "{node}'s {} {slot}, `{command}`, is not committed: another one is committed in its place.",
            noun
        ),
        DiffersFromCommitted { node, ref entry } => claim!(
            "differs-from-committed"(node, slot = entry.index, command = entry.text),
            "Up to {} {slot}, `{command}`, {node}'s log differs from what was committed.",
            noun
        ),
        NeverCommitted { node, slot } => {
            claim!("never-committed"(node, slot), "So {node}'s version is never committed.")
        }
        KeptWhileDown { node, slot } => claim!(
            "kept-while-down"(node, slot),
            "{node} still has that {} on its disk, and keeps it as long as it is down.",
            noun
        ),
        Discarded { node, ref entry, leader, at } => claim!(
            "discarded"(node, slot = entry.index, command = entry.text, term = entry.epoch.number, leader, at),
            "{node} discarded its entry {slot}, `{command}` from term {term}, because its leader {leader}'s log \
             differs there."
        ),
        CommittedInstead(slot) => {
            claim!("committed"(slot, replacement = true), "Another entry {slot} is committed in its place.")
        }
        FailedEntry { node, ref entry } => claim!(
            "failed-entry"(node, slot = entry.index, command = entry.text, term = entry.epoch.number),
            "In term {term}, {node} appended `{command}` at index {slot}, but that entry was not committed."
        ),
        RetryCommitted { client, ref command, slot } => claim!(
            "retry-committed"(client, command, slot),
            "{client} sent `{command}` again, and that retry was committed as entry {slot}."
        ),

        // Requests that wait.
        NoRequest(client) => claim!("no-request"(client), "{client} has not sent a request yet."),
        Waiting { request: Request { client, seq }, ref command, since, attempts } => claim!(
            "waiting"(client, seq, command, since, attempts),
            "{client} has waited for the answer to `{command}` since {}{}.",
            rounded_time(since),
            if attempts > 1 { format!(", and has sent it {}", times(attempts)) } else { String::new() }
        ),
        NextAttempt { client, due } => {
            claim!("retry"(client, due), "Unless a reply arrives first, {client} tries again at {}.", rounded_time(due))
        }
        TurnedAway(client) => claim!("turned-away"(client), "The last node that {client} asked was not leading."),
        Throttled { client, node } => {
            claim!("throttled"(client, node), "{node} refused the last attempt, because it was too busy.")
        }
        InLog { request: Request { client, seq }, node, slot } => {
            claim!("in-log"(client, seq, node, slot), "{node} has the request as {} {slot}.", noun)
        }
        Appended { node, count, first, waiting } => claim!(
            "appended"(node, count, first, waiting),
            "{node} {} the request {} as entry {first}{}.",
            if waiting { "has appended" } else { "appended" },
            if count == 1 { "to its log".to_string() } else { format!("{}, first", times(count)) },
            if waiting { "" } else { ", but could not commit it then" }
        ),
        AttemptFailed { client, node, failure, at } => {
            let (how, clause) = match failure {
                AttemptFailure::TimedOut => ("timed-out", "did not answer in time"),
                AttemptFailure::Throttled => ("throttled", "was overloaded"),
                AttemptFailure::KnewNoLeader => ("rejected", "did not know which node was leading"),
            };
            claim!(
                "attempt-failed"(client, node, at, how),
                "An attempt failed at {}, because {node} {}.",
                rounded_time(at),
                clause
            )
        }
        Abandoned { client, node, at } => {
            claim!("abandoned"(client, node, at), "{node} had not answered by then, and has not since.")
        }
        Unanswered { client, node, at, logged } => claim!(
            "unanswered"(client, node, at, logged),
            "{node} received the request at {at} and has not answered{}.",
            if logged { "" } else { ", and no running node has it in a log" }
        ),
        RefusalIgnored { client, id, asked } => claim!(
            "refusal-ignored"(client, id, node = id.from, asked),
            "{client} ignored {node}'s refusal, because it is waiting for an answer from {asked}."
        ),
        AnswerIgnored { client, id } => claim!(
            "answer-ignored"(client, id, node = id.from),
            "{client} ignored an answer from {node}, because it did not belong to the latest attempt."
        ),

        // Requests that are answered.
        Answered(Request { client, seq }) => {
            claim!("answered"(client, seq), "{client}'s request {seq} has been answered.")
        }
        AnsweredLate { request: Request { client, seq }, ref command, took, retries, attempts } => claim!(
            "answered-late"(client, seq, command, took, retries, attempts),
            "{client} got the answer to `{command}` only after {}{}.",
            rounded(took),
            if attempts > 1 { format!(" and {attempts} attempts") } else { String::new() }
        ),
        Waited(wait) => waited(run, wait),
        Applied { request: Request { client, seq }, node, slot, at } => claim!(
            "applied"(client, seq, node, slot, at),
            "The request is {} {slot}, which {node} applied at {at}.",
            noun
        ),
        AppliedTwice { request: Request { client, seq }, ref command, ref outcome, slot, again } => claim!(
            "applied-twice"(
                client,
                seq,
                slot,
                outcome = outcome_text(outcome),
                command,
                again,
                error = error_kind(outcome)
            ),
            "{client}'s `{command}` ran twice: first as {} {slot}, with the outcome {outcome}, and again as {} \
             {again}.",
            noun,
            noun
        ),
        RetrySkipped { client, ref command, first, slot, resent } => claim!(
            "retry-skipped"(client, command, first, slot, resent),
            "{} of `{command}` became entry {slot}, but was not applied again: {client}'s session still had the \
             result of entry {first}.",
            if resent { "The retry" } else { "A second copy" }
        ),
        OutcomeUnknown(Request { client, seq }) => claim!(
            "outcome-unknown"(client, seq),
            "This only means that the node stopped waiting, not that the command has no effect."
        ),
        OutcomeForgotten { request: Request { client, seq }, slot, ref outcome } => claim!(
            "outcome-forgotten"(client, seq, slot, outcome = outcome_text(outcome), error = error_kind(outcome)),
            "The request had been applied as {} {slot}, with the outcome {outcome}. That outcome was dropped when the \
             session expired, and the retry was not applied.",
            noun
        ),
        LastChange { ref key, before, slot, ref command, own, rule } => claim!(
            "last-change"(key, before, slot, command, own),
            "The last change to `{key}` before that was {}`{command}`, {} {slot}. {}",
            if own { "this same request, " } else { "" },
            noun,
            store_rule(rule)
        ),
        NoChange { ref key, before, rule } => {
            claim!("no-change"(key, before), "No earlier command changed `{key}`. {}", store_rule(rule))
        }
        ReadFromStore { request: Request { client, seq }, node, slot, at } => claim!(
            "read-from-store"(client, seq, node, slot, at),
            "{node} answered it at {at} from its own store, which included everything up to {} {slot}.",
            noun
        ),
        ReadByLease { node, at } => claim!(
            "read-by-lease"(node, at),
            "{node} relied on its lease and answered without asking the other nodes whether it still leads."
        ),
        CopyOutdated { node, applied, slot, replaced } => claim!(
            "copy-outdated"(node, applied, slot, replaced),
            "{node}{} answered from its own copy, which ended at entry {applied}, but the write is entry {slot}.",
            if replaced { " had been replaced as leader without knowing it, and" } else { "" }
        ),
        StaleRead { read: Request { client, seq }, ref get, writer, ref write, at } => claim!(
            "stale-read"(client, seq, command = get, writer, write, at),
            "{client} got a stale answer: its `{command}` missed `{write}`, which was acknowledged at {}.",
            rounded_time(at)
        ),
        WriteMissed { request: Request { client, seq }, ref write, at, reader, ref get, read_at } => claim!(
            "write-missed"(client, seq, command = write, at, reader, read = get, read_at),
            "`{command}` was acknowledged at {}, but {reader}'s later `{read}` missed it.",
            rounded_time(at)
        ),
    }
}

fn violation_of<'a>(run: &Run<'a>) -> &'a ViolationCard {
    run.view.violation.as_ref().expect("only a run with a violation has findings about it")
}

/// The sentence that quotes an event of the event list.
fn quoted(run: &Run<'_>, quote: &Quote) -> Sentence {
    let Quote { at, steps, who, kind: event, .. } = *quote;
    // The text of a violation begins with what the guarantee says, which here would read as a fact.
    let text = match (&quote.data, &run.view.violation) {
        (EventData::Violation { invariant }, Some(broken))
            if broken.steps == steps && invariant == broken.invariant =>
        {
            format!("The guarantee {invariant} is broken: {}", broken.text)
        }
        (EventData::Violation { invariant }, _) => format!("The guarantee {invariant} is broken"),
        _ => quote.text.text.clone(),
    };
    match who {
        Some(who) => claim!("event"(at, steps, event, who), "{who} {}.", text),
        None => claim!("event"(at, steps, event), "{}.", text),
    }
}

/// Says which role a node has, and in which epoch if its protocol has any.
fn role(run: &Run<'_>, node: NodeId) -> Sentence {
    let card = run.node(node);
    let role = card.node.role;
    let epoch = card.epoch_text();
    let article = role_article(card);
    // During a view change, no node is a backup yet: it may even be the next primary.
    let takes_turns = !run.source.claims(Topic::Turn(card.epoch_number())).list.is_empty();
    if takes_turns && card.node.leader.is_none() {
        return claim!("role"(node, role, epoch, awaits_view = true), "{node} is waiting for view {epoch} to begin.");
    }
    match &epoch[..] {
        // Avoids `Acceptor 2 is an acceptor.`
        "" if card.name.starts_with(role) => claim!("role"(node, role, epoch), "{node} is running."),
        "" => claim!("role"(node, role, epoch), "{node} is {}{role}.", article),
        _ => claim!("role"(node, role, epoch), "{node} is {}{role} in {} {epoch}.", article, run.words.epoch),
    }
}

/// Says how long a request has waited, and for what.
fn waited(run: &Run<'_>, Wait { awaited, length: waited, since, until }: Wait) -> Sentence {
    let length = rounded(waited);
    match awaited {
        WaitedFor::Commit(slot) => claim!(
            "waited-for-commit"(slot, waited, since, until),
            "The request waited {} to be committed as {} {slot}.",
            length,
            phrases::noun(run)
        ),
        WaitedFor::TransferBy(node) => {
            claim!("waited-for-transfer"(node, waited, since, until), "{node} held the request back for {}.", length)
        }
        WaitedFor::Restart(node) => {
            claim!("waited-for-node"(node, waited, since, until), "{node} was down for {} of that time.", length)
        }
        WaitedFor::Leader => claim!(
            "waited-for-leader"(waited, since, until),
            "There was no {} for {} of that time.",
            leader_role(run),
            length
        ),
    }
}

/// The rule of the key-value store that ends a sentence about an outcome.
fn store_rule(rule: StoreRule) -> &'static str {
    match rule {
        StoreRule::NoOverwrite => "A put does not overwrite a value.",
        StoreRule::NoValue => "The key has no value.",
        StoreRule::LastValue => "A get returns the last value that was put.",
    }
}
