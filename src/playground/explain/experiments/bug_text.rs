//! The sentences that say what an injected bug is, and what it has made nodes do in this run.

use super::breaches::Misdeed;
use crate::playground::explain::claim::{Claim, rounded_time};
use crate::playground::explain::run::Run;
use crate::protocol::{Bug, NodeName, claim};
use crate::types::NodeId;

/// With more bugs than this, an answer says only what they have done.
const MAX_DESCRIBED: usize = 2;

/// What a node has done in each kind of breach. `{its}` agrees with the number of nodes.
const ACTS: &[(&str, &str)] = &[
    ("forgets-vote", "restarted without {its} vote for {other}"),
    ("second-vote", "voted for {other} after voting for another candidate in the same term"),
    ("clears-vote", "forgot {its} vote on hearing from {other}"),
    ("vote-for-shorter-log", "voted for {other}, whose log was shorter"),
    ("vote-for-older-log", "voted for {other}, whose log ended in an older term"),
    ("leads-without-majority", "took the lead with only half of the votes"),
    ("counts-vote-twice", "counted {other}'s vote twice"),
    ("counts-old-vote", "counted {other}'s vote from an earlier term"),
    ("stays-leader", "learned of a later term from {other}, and kept leading"),
    ("timer-reset", "restarted {its} election timer without voting for {other}"),
    ("ignores-pre-vote", "ignored {other}'s pre-vote request"),
    ("term-and-vote-apart", "saved a new term and {its} own vote in two writes"),
    ("insists-on-priority", "refused {other} over its priority, when it was time to yield"),
    ("commits-old-term", "committed entry {slot}, from an earlier term, by counting its copies"),
    ("stops-at-old-term", "stopped at entry {slot}, from an earlier term, instead of committing more"),
    ("commits-without-majority", "committed entry {slot} without a majority"),
    ("counts-learner", "committed entry {slot} by counting a learner's copy"),
    ("counts-itself", "committed entry {slot} by counting {its} own copy, without being a voter"),
    ("follows-old-leader", "accepted a message from {other}, the leader of an earlier term"),
    ("deletes-without-conflict", "deleted entry {slot}, although it did not conflict with {other}'s message"),
    ("keeps-conflict", "kept {its} own entry {slot}, where {other}'s log differed"),
    ("skips-term-check", "overlooked that {its} entry {slot} differed from the leader's"),
    ("commits-unchecked", "committed entry {slot} without checking it against the leader's log"),
    ("commit-falls", "took back the commit of entry {slot}"),
    ("assumes-copy", "assumed that {other} had entry {slot}, which it had not acknowledged"),
    ("acks-unchecked", "acknowledged entry {slot} without checking it against {other}'s log"),
    ("acks-before-disk", "acknowledged entry {slot} before it was on disk"),
    ("snapshot-deletes", "deleted entry {slot} for a snapshot that ended before it"),
    ("local-read", "answered a read without asking a majority"),
    ("early-read", "went ahead with a read before committing an entry of {its} own term"),
    ("late-read-ack", "confirmed a read with a reply that belonged to an earlier one"),
    ("late-refusal", "counted a refusal from {other} toward a read"),
    ("long-lease", "asked for a lease of a whole election timeout"),
    ("no-session", "appended a retry as entry {slot}, with no session to keep it from running again"),
    ("filter-misses-retry", "appended a retry as entry {slot}, before the first copy was applied"),
    ("one-step-change", "changed several voters in one step"),
    ("early-change", "changed the members before committing an entry of {its} own term"),
    ("trusts-old-acks", "added {other} again, and still trusted its old replies"),
    ("forgets-promise", "restarted without {its} promise"),
    ("ignores-accepted", "ignored the command that had been accepted for slot {slot}"),
    ("never-steps-down", "stayed leader without reaching a majority"),
    ("applies-rejected-put", "overwrote a value with the rejected put in slot {slot}"),
];

pub(super) fn bug_claims(run: &Run<'_>, bugs: &[&Bug], misdeeds: &[Misdeed]) -> Vec<Claim> {
    let name = |id: NodeId| run.name(id.into());
    let mut claims = Vec::new();
    if bugs.len() <= MAX_DESCRIBED {
        claims.extend(bugs.iter().map(|bug| describe_bug(bug, &name)));
    }
    for misdeed in misdeeds {
        claims.extend(describe_misdeed(misdeed, &name));
        claims.extend(describe_loss(misdeed, &name));
        claims.extend(describe_win_after_loss(run, misdeed, &name));
    }
    claims
}

/// Quotes the catalog.
fn describe_bug(bug: &Bug, name: NodeName<'_>) -> Claim {
    let sentence = claim!("bug-described"(bug = bug.name), "The bug `{bug}`: {}", bug.sentence);
    Claim::new(bug.section, &sentence, name)
}

fn describe_misdeed(misdeed: &Misdeed, name: NodeName<'_>) -> Option<Claim> {
    let Misdeed { breach, nodes, first, last, is_repeated: repeated, .. } = *misdeed;
    let act = breach.kind.strip_prefix("bug-")?;
    let (_, words) = ACTS.iter().find(|(kind, _)| *kind == act)?;
    let slot = breach.slot.unwrap_or(0);
    let other = breach.other.map(name).unwrap_or_default();
    let is_about_itself = breach.other.is_some_and(|other| nodes.iter().eq([other]));
    let words = words
        .replace("{its}", nodes.verb("its", "their"))
        .replace("{slot}", &slot.to_string())
        .replace("{other}", if is_about_itself { "itself" } else { &other });

    let since = rounded_time(first.at);
    let until = rounded_time(last.at);
    let when = if since == until { format!("at {until}") } else { format!("between {since} and {until}") };
    let sentence = claim!(
        "bug-acted"(
            act,
            nodes,
            slot,
            since = first.at,
            at = last.at,
            first_step = first.steps,
            last_step = last.steps,
            repeated
        ),
        "{}, {nodes} {}{}.",
        when,
        if repeated { "repeatedly " } else { "" },
        words
    );
    let mut claim = Claim::new("", &sentence, name);
    if let Some(other) = breach.other {
        claim.values.add("other", &other);
    }
    Some(claim)
}

fn describe_loss(misdeed: &Misdeed, name: NodeName<'_>) -> Option<Claim> {
    let nodes = misdeed.lost_by.nonempty()?;
    let slot = misdeed.breach.slot?;
    let sentence = claim!("bug-lost-entry"(nodes, slot), "{nodes} then crashed, and restarted without entry {slot}.");
    Some(Claim::new("", &sentence, name))
}

/// Says that one of the nodes that have lost the entry has won the next election without it.
fn describe_win_after_loss(run: &Run<'_>, misdeed: &Misdeed, name: NodeName<'_>) -> Option<Claim> {
    let slot = misdeed.breach.slot?;
    let win = run.record.wins().find(|win| run.step(win.step).number > misdeed.last.steps)?;
    if !misdeed.lost_by.contains(win.node) || run.view_before(win.step)?.card(win.node).node.last_slot >= slot {
        return None;
    }
    let sentence = claim!(
        "bug-won-without-entry"(node = win.node, term = win.epoch, slot),
        "{node} won term {term} without that entry."
    );
    Some(Claim::new("", &sentence, name))
}
