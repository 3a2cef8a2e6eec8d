//! The sentences about leaders and elections that have several forms.

use super::phrases::{self, leader_role, names, range, times};
use crate::playground::explain::Run;
use crate::playground::explain::claim::{rounded, rounded_time};
use crate::playground::explain::finding::{
    Absence, LaterReason, LostTerms, Minority, Silence, TermFailure, TransferFailure, TriedRefusal,
};
use crate::playground::timeline::EventData;
use crate::protocol::view::Quorum;
use crate::protocol::{Sentence, claim};
use crate::types::{NodeId, NodeSet, Span, Time};

/// Says that `node` still believes that it leads, although `leader` has replaced it.
pub(super) fn other_leader(run: &Run<'_>, node: NodeId, leader: NodeId) -> Sentence {
    let epoch = run.node(node).epoch_text();
    let latest = run.node(leader).epoch_text();
    let named = |text: &str| if epoch.is_empty() { String::new() } else { format!(" {} {text}", run.words.epoch) };
    claim!(
        "other-leader"(node, epoch, leader, latest),
        "{leader} leads{}, but {node} still believes that it leads{}.",
        named(&latest),
        named(&epoch)
    )
}

/// Says that the leader has changed `count` times, first at `since`. The last change, from `before` to `node`, was at
/// `at`.
pub(super) fn takeovers(run: &Run<'_>, count: u64, since: Time, node: NodeId, before: NodeId, at: Time) -> Sentence {
    let last = rounded_time(at);
    let text = if count == 1 {
        format!("{} {} at {last}", run.name(node.into()), phrases::took_over(run, node, before))
    } else {
        let first = rounded_time(since);
        let period = if first == last { format!("At {last}") } else { format!("Between {first} and {last}") };
        let verb = if run.elects_by_votes() { "elected" } else { "found" };
        format!("{period}, a {} had to be {verb} again {}", leader_role(run), times(count))
    };
    claim!("takeovers"(count, since, at, node, before), "{}.", text)
}

/// Says why these nodes heard nothing from their leader. `steps` only passes a step's number on to programs.
pub(super) fn leader_unheard(run: &Run<'_>, leader: NodeId, nodes: NodeSet, silence: Silence, steps: u64) -> Sentence {
    let beat = if run.elects_by_votes() { "heartbeat" } else { "message" };
    let name = run.name(leader.into());
    let others = names(run, nodes);
    let (how, text) = match silence {
        Silence::Crashed if run.elects_by_votes() => {
            ("crashed", format!("When the leader {name} crashed, its heartbeats stopped"))
        }
        Silence::Crashed => ("crashed", format!("When {name} crashed, its messages stopped")),
        Silence::LostQuorum => ("lost-quorum", format!("{name} heard from no majority, and stepped down")),
        Silence::Retired => ("retired", format!("{name} committed its own removal from the voters, and stepped down")),
        Silence::Paused => ("paused", format!("While {name} was paused, it sent no {beat}s")),
        Silence::Writing => {
            ("writing", format!("While {name} was writing to disk, its {beat}s to {others} were held up"))
        }
        Silence::CutOff(_) => ("cut-off", format!("{name}'s {beat}s did not reach {others}")),
        // Another leader may have removed the node, or the entry that added it may have been overwritten.
        Silence::Removed => ("removed", format!("{name} did not count {others} as a member, and sent it no {beat}s")),
        Silence::Refused => ("refused", format!("{others} rejected {name}'s {beat}s, because it was in a later term")),
        Silence::Lost(1) => ("lost", format!("A {beat} from {name} to {others} was lost")),
        Silence::Lost(count) => ("lost", format!("{count} {beat}s from {name} to {others} were lost")),
        Silence::Delayed => ("delayed", format!("{name}'s {beat}s to {others} took too long to arrive")),
        Silence::NotYet => ("not-yet", format!("{name}'s first {beat} had not reached {others} yet")),
        Silence::Gap(span) => ("gap", format!("{others} got no {beat} from {name} for {}", rounded(span))),
    };
    let count = if let Silence::Lost(count) = silence { count } else { 0 };
    let gap = if let Silence::Gap(span) = silence { span } else { Span::ZERO };
    claim!("leader-unheard"(leader, nodes, how, count, gap, steps), "{}.", text)
}

/// Says why a leader gave up handing over to `target`.
pub(super) fn transfer_failed(leader: NodeId, target: NodeId, failure: TransferFailure, at: Time) -> Sentence {
    let (how, reason) = match failure {
        TransferFailure::TimeoutNowLost => ("lost", "did not get the TimeoutNow that tells it to start an election"),
        TransferFailure::Absent(Absence::Down) => ("down", "was down"),
        TransferFailure::Absent(Absence::Paused) => ("paused", "was paused"),
        TransferFailure::Absent(Absence::CutOff) => ("cut-off", "was cut off from it"),
        TransferFailure::Behind => ("behind", "had not acknowledged all entries"),
        TransferFailure::Late => ("late", "did not take over in time"),
    };
    claim!(
        "transfer-failed"(leader, target, how, at),
        "{leader} was told to hand over to {target}, but gave up at {}, because {target} {}.",
        rounded_time(at),
        reason
    )
}

/// Says that a leader cannot commit without a majority. `command` is that of an entry which waits for this.
pub(super) fn leader_without_majority(run: &Run<'_>, minority: Minority, command: Option<&str>) -> Sentence {
    let Minority { node, reached, quorum, is_joint: joint, .. } = minority;
    let goal = match command {
        Some(command) => format!("commit `{command}`"),
        None if run.source.decides_slots_separately() => "get new commands chosen".to_string(),
        None => "commit new entries".to_string(),
    };
    claim!(
        "leader-without-majority"(node, reached, voters = quorum.voters, joint),
        "{node} still leads, but without a majority it cannot {}.",
        goal
    )
}

/// Says whom a node reaches, and that these are too few.
pub(super) fn reaches_minority(run: &Run<'_>, minority: Minority) -> Sentence {
    let Minority { node, reached, quorum: Quorum { voters, needed }, is_joint: joint, has_one_way_link: one_way, at } =
        minority;
    let verb = match (one_way, at) {
        (false, None) => "reaches",
        (false, Some(_)) => "reached",
        (true, None) => "exchanges messages with",
        (true, Some(_)) => "exchanged messages with",
    };
    let group = if run.elects_by_votes() { "voter" } else { "acceptor" };
    let whom = match reached.without(node).nonempty() {
        Some(others) => format!("only {}", names(run, others)),
        None if reached.contains(node) => format!("no other {group}"),
        None => format!("no {group}"),
    };
    claim!(
        "reaches-minority"(node, reached, voters, needed, joint, one_way),
        "{node} {} {}{}, and {} of {} is not a {}.",
        verb,
        whom,
        if joint { " in one half of its joint configuration" } else { "" },
        reached.len(),
        voters.len(),
        if 2 * reached.len() > voters.len() { "quorum" } else { "majority" }
    )
}

/// Says how many elections were started and won in a period.
pub(super) fn elections_counted(run: &Run<'_>, since: Time, until: Time, started: u64, won: u64) -> Sentence {
    let period = if since == until { format!("At {since}") } else { format!("From {since} to {until}") };
    let attempts = format!("nodes started {started} {}", phrases::attempts(run, started));
    let role = leader_role(run);
    let how_often = if won == 1 { "once".to_string() } else { format!("{won} times") };
    let counts = match (started, won) {
        (_, 0) if run.words.has_elections() => format!("{attempts} and won none"),
        _ if run.words.has_elections() => format!("{attempts} and won {won}"),
        (_, 0) => format!("{attempts}, and no node became the {role}"),
        (0, _) => format!("a node became the {role} {how_often}"),
        _ => format!("{attempts}, and a node became the {role} {how_often}"),
    };
    claim!("elections-counted"(since, until, started, won), "{}, {}.", period, counts)
}

/// Says that a node has started `count` elections, although another one leads.
pub(super) fn challenger(run: &Run<'_>, node: NodeId, leader: NodeId, count: u64, since: Time) -> Sentence {
    let attempts = phrases::attempts(run, count);
    let what = match count {
        1 => format!("started one {attempts}, at {}", rounded_time(since)),
        _ => format!("has started {count} {attempts} in vain since {}", rounded_time(since)),
    };
    claim!("challenger"(node, leader, count, since), "{node} {}, although {leader} is the {}.", what, leader_role(run))
}

/// Says which voters have supported and refused a candidate so far.
pub(super) fn tally(run: &Run<'_>, node: NodeId, voters: NodeSet, granted: NodeSet, refused: NodeSet) -> Sentence {
    let support = granted.nonempty().map(|nodes| format!("the support of {}", names(run, nodes)));
    let refusals =
        refused.nonempty().map(|nodes| format!("; {} refused this request or an earlier one", names(run, nodes)));
    claim!(
        "tally"(node, voters, granted, refused),
        "So far, {node} has {}{}.",
        support.unwrap_or("no support".to_string()),
        refusals.unwrap_or_default()
    )
}

/// Says whose votes a candidate has in a split vote, and how many it needs.
pub(super) fn has_votes(run: &Run<'_>, node: NodeId, term: u64, votes: NodeSet) -> Sentence {
    let needed = run.view.unmet_quorum(node, votes).map_or(0, |quorum| quorum.needed);
    let others = votes.without(node);
    let whose = match others.len() {
        0 => "only its own vote".to_string(),
        1 => format!("its own vote and {}'s", names(run, others)),
        _ => format!("its own vote and those of {}", names(run, others)),
    };
    claim!("has-votes"(node, term, votes, needed), "{node} has {}, and needs {needed}.", whose)
}

/// Says why a series of terms had no winner. It is in the present tense while no node has gone on to a later term.
pub(super) fn terms_lost(run: &Run<'_>, terms: LostTerms) -> Sentence {
    let LostTerms { first, last, failure, candidates, newer_logs, .. } = terms;
    let losers = names(run, candidates);
    let (how, reason) = match failure {
        TermFailure::NoMajority => ("no-majority", format!("{losers} heard from no majority")),
        TermFailure::Split => ("split", format!("{losers} split the votes, so nobody had a majority")),
        TermFailure::Unanswered => ("unanswered", format!("{losers} got too few votes in time")),
        TermFailure::OldLog => {
            let logs = candidates.verb("log was", "logs were");
            ("old-log", format!("{} refused to vote for {losers}, whose {logs} behind", names(run, newer_logs)))
        }
    };
    let open = run.view.nodes.iter().all(|card| card.epoch_number() <= last);
    let verb = match (open, first == last) {
        (true, true) => "has",
        (true, false) => "have",
        (false, _) => "had",
    };
    claim!(
        "terms-lost"(first, last, how, nodes = candidates, refusers = newer_logs, open),
        "{} {} no winner: {}.",
        range("Term", "Terms", first, last),
        verb,
        reason
    )
}

// ---------------------------------------------------------------------------------------------------- tried elections

/// The phrases for what a candidate tries to do, and when: `win an election` and ` now`.
pub(super) fn goal(run: &Run<'_>) -> (String, &'static str) {
    match run.elects_by_votes() {
        true => ("win an election".to_string(), " now"),
        false => (format!("become the {}", leader_role(run)), " by a timeout now"),
    }
}

/// Says that a node would win, and under which conditions: the run may be `lossy`, or too `slow` for its timeouts,
/// unlike the copy of the cluster in which it won.
pub(super) fn would_win(run: &Run<'_>, node: NodeId, lossy: bool, slow: bool) -> Sentence {
    let (goal, when) = goal(run);
    let (condition, ending) = match (lossy, slow) {
        (true, true) => ("If no message were lost and no timer ran out first, ", String::new()),
        (false, true) => ("If no timer ran out first, ", String::new()),
        (true, false) => ("If no message were lost, ", ", unless a timer runs out first".to_string()),
        (false, false) => ("", format!("{when}, unless a timer runs out first")),
    };
    claim!("would-win"(node, lossy, slow), "{}{node} would {}{}.", condition, goal, ending)
}

/// Says that a voter would refuse to support a candidate, and why if its protocol tells.
pub(super) fn would_refuse(run: &Run<'_>, tried: &TriedRefusal) -> Sentence {
    let TriedRefusal { candidate: node, voter: who, ref refusal, ref data, later } = *tried;
    let event = refusal.sentence.kind();
    let action = match (later, data) {
        (Some(reason), _) => format!("would refuse to vote for {node}, because {}", later_reason(reason, node, who)),
        (None, EventData::VoteRefused { .. }) => {
            format!("would refuse to vote for {node}: {}", refusal.sentence.write_reason(&|id| run.name(id.into())))
        }
        (None, EventData::BallotRejected { ballot, promised }) => {
            format!("would reject ballot {ballot}, which is lower than {promised}")
        }
        (None, _) => format!("would refuse to support {}", run.node(node).name),
    };
    claim!("would-refuse"(node, who, event, later = later.is_some()), "{who} {}.", action)
}

/// The text of a refused vote in a question to a learner, which already supposes the election. `None` if it has to stay
/// conditional, as for a pre-vote, which asks only what a node would do.
pub(crate) fn supposed_refusal(run: &Run<'_>, tried: &TriedRefusal) -> Option<String> {
    let (_, _, text) = tried.refusal.sentence.write(&|id| run.name(id.into()));
    let is_real_vote = matches!(tried.data, EventData::VoteRefused { pre: false, .. });
    (is_real_vote && tried.later.is_none()).then(|| format!("{} {text}.", tried.voter))
}

/// The clause for a refusal whose reason would only arise during the election.
fn later_reason(reason: LaterReason, candidate: NodeId, voter: NodeId) -> String {
    match reason {
        LaterReason::VotedFor(other) if other == voter => "it would have voted for itself first".to_string(),
        LaterReason::VotedFor(other) => format!("it would have voted for {other} first"),
        LaterReason::LaterTerm => format!("it would be in a later term than {candidate}"),
        LaterReason::NewerLog => "its own log would be more up to date by then".to_string(),
        LaterReason::HeardLeader => "it would have heard from a leader first".to_string(),
        LaterReason::BecameLeader => "it would have become the leader first".to_string(),
    }
}
