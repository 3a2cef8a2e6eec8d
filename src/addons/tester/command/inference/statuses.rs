//! Finds the values with which a reply says yes and no.
//!
//! The program itself shows what a yes looks like: a candidate that begins to lead has received one, and so has a
//! leader that commits. Figure 2 says which requests must get a no.

use std::collections::{BTreeMap, BTreeSet};

use super::{Probe, Sample};
use crate::addons::tester::checker::{Dialect, Field, Flags, Kind, Status};

#[derive(Default)]
pub(super) struct Found {
    pub(super) established: Vec<Status>,
    /// The likeliest value for yes, if none could be established.
    pub(super) suggestion: Option<Status>,
}

/// `kind` is `Vote` or `Append`.
pub(super) fn of_replies(kind: Kind, samples: &[Sample<'_>], probe: &Probe, dialect: &Dialect) -> Found {
    let (groups, rejections) = match kind {
        Kind::Vote => (replies_that_elected(samples), refused_votes(samples, probe)),
        _ => (replies_that_committed(samples, probe), rejected_appends(samples, probe)),
    };
    // A reply to a pre-vote differs from a granted vote in more than its result. Only the fields that both have can
    // hold that result, and of those not the ones that name the RPC.
    let pre_vote = rejections.iter().find(|rejection| rejection.packet.meaning.kind == Kind::PreVote);
    let pre_vote_flags = pre_vote.map(|reply| Flags::of(reply.body, dialect));
    let may_hold_result = |name: &str| match &pre_vote_flags {
        Some(flags) => {
            let names_rpc = ["type", "kind", "method"].contains(&name) || Field::PreVote.is_suggested_by(name);
            !names_rpc && flags.value(name) != "null"
        }
        None => true,
    };
    let flags_of = |reply: &&Sample<'_>| {
        let mut flags = Flags::of(reply.body, dialect);
        flags.retain(may_hold_result);
        flags
    };
    let groups: Vec<Vec<Flags>> = groups.iter().map(|group| group.iter().map(flags_of).collect()).collect();
    let rejections: Vec<Flags> = rejections.iter().map(flags_of).collect();
    compare(kind, &groups, &rejections)
}

/// Each of `groups` contains at least one reply that says yes, and all of `rejections` say no.
pub(super) fn compare(kind: Kind, groups: &[Vec<Flags>], rejections: &[Flags]) -> Found {
    let status = |field: &str, value: &str, is_yes| Status {
        result: kind.result(),
        field: field.to_string(),
        value: value.to_string(),
        is_yes,
    };
    let all_replies = groups.iter().flatten().chain(rejections);
    let fields: BTreeSet<&str> = all_replies.flat_map(Flags::iter).map(|(field, _)| field).collect();
    let mut yes: BTreeMap<&str, &str> =
        fields.into_iter().filter_map(|field| Some((field, value_in_every_yes(field, groups)?))).collect();

    let tells_apart = |field: &str, value: &str| {
        !rejections.is_empty() && rejections.iter().all(|rejection| rejection.value(field) != value)
    };
    // The type only names the RPC, unless it is the status itself, as in `vote_granted` and `vote_denied`.
    yes.retain(|field, value| *field != "type" || tells_apart(field, value));
    let deciding: Vec<&str> =
        yes.iter().filter(|(field, value)| tells_apart(field, value)).map(|(field, _)| *field).collect();
    if deciding.is_empty() {
        let suggestion = yes.first_key_value().map(|(field, value)| status(field, value, true));
        return Found { established: Vec::new(), suggestion };
    }

    // A boolean can mark only one kind of rejection, so another field may mark the others, and a yes must match that
    // too. A status with more values covers them all, and the other fields are then incidental, such as a node's role.
    let is_boolean = |value: &str| matches!(value, "true" | "false" | "null");
    if deciding.iter().any(|field| !is_boolean(yes[field])) {
        yes.retain(|field, _| deciding.contains(field));
    }
    let mut established: Vec<Status> = yes.iter().map(|(field, value)| status(field, value, true)).collect();
    for field in deciding {
        let values: BTreeSet<&str> = rejections.iter().map(|rejection| rejection.value(field)).collect();
        established.extend(values.into_iter().map(|value| status(field, value, false)));
    }
    Found { established, suggestion: None }
}

/// The value that a yes has in this field. A group whose replies all agree shows it, and every other group has to
/// contain it.
fn value_in_every_yes<'a>(field: &str, groups: &'a [Vec<Flags>]) -> Option<&'a str> {
    let value = groups.iter().find_map(|group| {
        let value = group.first()?.value(field);
        group.iter().all(|reply| reply.value(field) == value).then_some(value)
    })?;
    groups.iter().all(|group| group.iter().any(|reply| reply.value(field) == value)).then_some(value)
}

/// For each elected leader, the replies to its RequestVotes that had reached it when it began to lead.
fn replies_that_elected<'a, 'b>(samples: &'a [Sample<'b>]) -> Vec<Vec<&'a Sample<'b>>> {
    let mut terms = BTreeSet::new();
    let mut groups = Vec::new();
    for append in samples.iter().filter(|sample| sample.packet.is_request(Kind::Append)) {
        let term = append.packet.meaning.term;
        if !terms.insert(term) {
            continue;
        }
        let may_have_counted = |sample: &&Sample<'_>| {
            let packet = &sample.packet;
            let is_for_campaign = packet.is_reply(Kind::Vote) && packet.meaning.term == term;
            let has_arrived = sample.arrival.is_some_and(|arrival| arrival < append.departure);
            is_for_campaign && packet.to == append.packet.from && has_arrived
        };
        groups.push(samples.iter().filter(may_have_counted).collect::<Vec<_>>());
    }
    groups.retain(|group| !group.is_empty());
    groups
}

/// The replies to the campaigns of the node that is behind, unless it went on to lead. In that case the program has
/// wrongly taken one of them for a yes.
fn refused_votes<'a, 'b>(samples: &'a [Sample<'b>], probe: &Probe) -> Vec<&'a Sample<'b>> {
    let since_missed = samples.iter().filter(|sample| sample.departure >= probe.since_missed);
    let reaches_behind = |sample: &Sample<'_>| sample.packet.to == probe.behind && sample.arrival.is_some();
    let mut refusals = Vec::new();
    for sample in since_missed {
        let packet = &sample.packet;
        if packet.is_request(Kind::Append) && packet.from == probe.behind {
            refusals.retain(|refusal: &&Sample<'_>| refusal.packet.meaning.term != packet.meaning.term);
        }
        // Once a leader has reached it, its log may be up to date.
        if packet.is_request(Kind::Append) && reaches_behind(sample) {
            break;
        }
        if packet.meaning.is_reply() && packet.meaning.kind.is_vote_or_pre_vote() && packet.to == probe.behind {
            refusals.push(sample);
        }
    }
    refusals
}

/// For each write that only one follower could have stored, that follower's replies in the meantime.
fn replies_that_committed<'a, 'b>(samples: &'a [Sample<'b>], probe: &Probe) -> Vec<Vec<&'a Sample<'b>>> {
    let mut groups = Vec::new();
    for write in &probe.writes {
        let replies = samples.iter().filter(|sample| {
            sample.packet.is_reply(Kind::Append) && sample.arrival.is_some_and(|arrival| write.contains(&arrival))
        });
        // A heartbeat may get a status of its own.
        let to_entries: Vec<_> = replies.clone().filter(|reply| reply.packet.meaning.has_entries()).collect();
        groups.push(if to_entries.is_empty() { replies.collect() } else { to_entries });
    }
    groups.retain(|group| !group.is_empty());
    groups
}

/// The replies of the node that is behind to requests whose previous entry it has never been sent.
fn rejected_appends<'a, 'b>(samples: &'a [Sample<'b>], probe: &Probe) -> Vec<&'a Sample<'b>> {
    let is_with_behind = |sample: &&Sample<'_>| sample.packet.involves(probe.behind);
    let mut highest_possible_index = 0;
    let mut rejections = Vec::new();
    for sample in samples.iter().filter(is_with_behind) {
        let packet = &sample.packet;
        let meaning = packet.meaning;
        let has_reached_it = packet.to == probe.behind && sample.arrival.is_some();
        if has_reached_it && packet.is_request(Kind::Snapshot) {
            break;
        }
        let lacks_previous = meaning.prev_index > highest_possible_index;
        // Until it was cut off, it may have led itself, or have got requests out of order.
        let is_before_cut = sample.departure < probe.since_missed;
        if packet.is_request(Kind::Append) && sample.arrival.is_some() && (is_before_cut || !lacks_previous) {
            highest_possible_index = highest_possible_index.max(meaning.end_index);
        }
        if packet.is_reply(Kind::Append) && packet.from == probe.behind && lacks_previous && !is_before_cut {
            rejections.push(sample);
        }
    }
    // A heartbeat may skip the check of the previous entry, so requests with entries are the better evidence.
    if rejections.iter().any(|rejection| rejection.packet.meaning.has_entries()) {
        rejections.retain(|rejection| rejection.packet.meaning.has_entries());
    }
    rejections
}
