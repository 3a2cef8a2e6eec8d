//! Explains a conflict in a sentence.

use super::conflict::fits_overwriting;
use super::history::{Answer, History, Op, Request};
use crate::protocol::{Sentence, fact, node_id};
use crate::types::excerpt;

/// Explains why no order of these requests gives their answers.
///
/// `conflict`: the places of the requests, as in [`super::Verdict::NotLinearizable`]. The sentence is about the last
/// request that changed nothing, or else the last one: wherever the others take effect, its answer is wrong at every
/// moment between its call and its return.
///
/// ```
/// use raft_playground::check::linearizability::{Answer, History, Op, Request, explain_conflict};
///
/// let op = Op::Put("1".into());
/// let put = Request { client: 1, key: "a".into(), op, call: 1, returned: Some((2, Answer::Done)) };
/// let get = Request { client: 2, key: "a".into(), op: Op::Get, call: 3, returned: Some((4, Answer::NotFound)) };
/// assert_eq!(
///     explain_conflict(&History { requests: vec![put, get] }, &[0, 1]),
///     "c2's `get a` found nothing, but a had a value all the time, wherever c1's `put a 1` is placed."
/// );
/// ```
pub fn explain_conflict(history: &History, conflict: &[usize]) -> String {
    explanation_text(&explain_in_store(history, false, conflict))
}

/// Joins the sentences of an explanation.
pub(crate) fn explanation_text(sentences: &[Sentence]) -> String {
    sentences.iter().map(|sentence| sentence.write(&node_id).2).collect::<Vec<_>>().join(" ")
}

/// Like [`explain_conflict`], for a store in which puts overwrite, or do not.
pub(crate) fn explain_in_store(history: &History, overwrites: bool, conflict: &[usize]) -> Vec<Sentence> {
    if !overwrites && let Some(sentence) = explain_by_count(history, conflict) {
        return vec![sentence];
    }
    let answered = |place: &usize| {
        let request = &history.requests[*place];
        request.returned.as_ref().map(|(end, answer)| (*place, *end, answer))
    };
    // Prefers a request that changed nothing, because no other answer depends on it.
    let last = conflict.iter().filter_map(answered).max_by_key(|(_, end, answer)| (**answer != Answer::Done, *end));
    let Some((place, _, answer)) = last else { return vec![fact!("no-order"(), "No order explains these answers.")] };
    let blamed = &history.requests[place];
    if overwrites && *answer == Answer::Exists {
        return vec![fact!(
            "overwrite-refused"(client = client_of(blamed), command = blamed.command_text()),
            "{client}'s `{command}` was refused, but a store that overwrites refuses no put."
        )];
    }

    let others: Vec<_> = conflict.iter().filter(|other| **other != place).map(|at| &history.requests[*at]).collect();
    let mut sentences = vec![blame(blamed, answer).because(wherever(&others))];
    let may_be_wrong_store = !overwrites && conflict.len() <= MAX_LISTED && fits_overwriting(history, conflict);
    if may_be_wrong_store {
        sentences.push(fact!(
            "may-overwrite"(),
            "In this store a put never overwrites: it succeeds only if the key has no value. A store in which puts \
             overwrite could have given these answers: the setting `overwrite = true` and `check --overwrite` choose it."
        ));
    }
    sentences
}

fn client_of(request: &Request) -> String {
    format!("c{}", request.client)
}

/// Says why this answer is wrong. [`wherever`] ends the sentence.
fn blame(request: &Request, answer: &Answer) -> Sentence {
    let client = client_of(request);
    let command = request.command_text();
    let key = excerpt(&request.key).into_owned();
    match (&request.op, answer) {
        (Op::Get, Answer::Value(value)) => fact!(
            "wrong-value"(client, command, key, value = excerpt(value).into_owned()),
            "{client}'s `{command}` found {value}, but {key} never had that value while it ran, {why}."
        ),
        (Op::Get, _) => fact!(
            "missed-value"(client, command, key),
            "{client}'s `{command}` found nothing, but {key} had a value all the time, {why}."
        ),
        (Op::Put(_), Answer::Exists) => fact!(
            "put-refused"(client, command, key),
            "{client}'s `{command}` was refused, but {key} had no value while it ran, {why}."
        ),
        (Op::Delete, Answer::NotFound) => fact!(
            "delete-refused"(client, command, key),
            "{client}'s `{command}` was refused, but {key} had a value all the time, {why}."
        ),
        (Op::Put(_) | Op::Delete, _) => fact!(
            "impossible-write"(client, command),
            "{client}'s `{command}` succeeded, but that was never possible while it ran, {why}."
        ),
    }
}

/// The role of the other requests in a conflict.
fn wherever(others: &[&Request]) -> Sentence {
    match others {
        [] => fact!("no-others"(), "because no request could have caused that"),
        [one] => fact!(
            "one-other"(client_1 = client_of(one), command_1 = one.command_text()),
            "wherever {client_1}'s `{command_1}` is placed"
        ),
        [one, two] => fact!(
            "two-others"(
                client_1 = client_of(one),
                command_1 = one.command_text(),
                client_2 = client_of(two),
                command_2 = two.command_text()
            ),
            "wherever {client_1}'s `{command_1}` and {client_2}'s `{command_2}` are placed"
        ),
        _ => fact!("many-others"(count = others.len() as u64), "wherever the other {count} requests are placed"),
    }
}

/// Up to this size, a list of the requests is easier to follow than their number.
const MAX_LISTED: usize = 5;

/// Says that more puts succeeded than the deletes between them allow, if that is so. Conflicts of many requests are of
/// this kind, and a list of the requests would not help.
pub(super) fn explain_by_count(history: &History, conflict: &[usize]) -> Option<Sentence> {
    if conflict.len() <= MAX_LISTED {
        return None;
    }
    let key = &history.requests[conflict[MAX_LISTED]].key;
    let mut puts = 0;
    let mut last_return = None;
    for place in conflict {
        if let Request { op: Op::Put(_), returned: Some((end, Answer::Done)), .. } = &history.requests[*place] {
            puts += 1;
            last_return = last_return.max(Some(*end));
        }
    }
    let last_return = last_return?;
    // Every delete that was called by then may have taken effect between two of the puts.
    let may_delete = |request: &&Request| {
        let was_refused = matches!(request.returned, Some((_, Answer::NotFound)));
        request.key == *key && request.op == Op::Delete && request.call <= last_return && !was_refused
    };
    let deletes = history.requests.iter().filter(may_delete).count();
    // The key is absent at first, so the first put needs no delete.
    if puts <= deletes + 1 {
        return None;
    }
    Some(fact!(
        "too-many-puts"(puts = puts as u64, deletes = deletes as u64, key = excerpt(key).into_owned()),
        "{puts} puts of {key} succeeded, but there were only {deletes} deletes: a put never overwrites in this store, so \
         there must be a delete between any two."
    ))
}
