//! Explains a conflict in a sentence.

use super::conflict::fits_overwriting;
use super::history::{Answer, History, Op, Request};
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
    explain_in_store(history, false, conflict)
}

/// Like [`explain_conflict`], for a store in which puts overwrite, or do not.
pub(crate) fn explain_in_store(history: &History, overwrites: bool, conflict: &[usize]) -> String {
    let name =
        |place: usize| format!("c{}'s `{}`", history.requests[place].client, history.requests[place].command_text());
    if !overwrites && let Some(sentence) = explain_by_count(history, conflict) {
        return sentence;
    }
    let answered = |place: &usize| {
        let request = &history.requests[*place];
        request.returned.as_ref().map(|(end, answer)| (*place, *end, answer))
    };
    // Prefers a request that changed nothing, because no other answer depends on it.
    let last = conflict.iter().filter_map(answered).max_by_key(|(_, end, answer)| (**answer != Answer::Done, *end));
    let Some((place, _, answer)) = last else { return "No order explains these answers.".to_string() };
    let Request { key, op, .. } = &history.requests[place];
    let key = excerpt(key);
    if overwrites && *answer == Answer::Exists {
        return format!("{} was refused, but a store that overwrites refuses no put.", name(place));
    }
    let (result, problem) = match (op, answer) {
        (Op::Get, Answer::Value(value)) => {
            (format!("found {}", excerpt(value)), format!("{key} never had that value while it ran"))
        }
        (Op::Get, _) => ("found nothing".to_string(), format!("{key} had a value all the time")),
        (Op::Put(_), Answer::Exists) => ("was refused".to_string(), format!("{key} had no value while it ran")),
        (Op::Delete, Answer::NotFound) => ("was refused".to_string(), format!("{key} had a value all the time")),
        (Op::Put(_) | Op::Delete, _) => ("succeeded".to_string(), "that was never possible while it ran".to_string()),
    };
    let others = wherever(conflict, place, &name);
    let may_be_wrong_store = !overwrites && conflict.len() <= MAX_LISTED && fits_overwriting(history, conflict);
    let hint = if may_be_wrong_store { OVERWRITE_HINT } else { "" };
    format!("{} {result}, but {problem}, {others}.{hint}", name(place))
}

/// The end of a sentence about the request at `place`: the role of the others in its conflict.
pub(super) fn wherever(conflict: &[usize], place: usize, name: &dyn Fn(usize) -> String) -> String {
    let others: Vec<&usize> = conflict.iter().filter(|other| **other != place).collect();
    match others[..] {
        [] => "because no request could have caused that".to_string(),
        [one] => format!("wherever {} is placed", name(*one)),
        [one, two] => {
            let [one, two] = [one, two].map(|place| name(*place));
            format!("wherever {one} and {two} are placed")
        }
        _ => format!("wherever the other {} requests are placed", others.len()),
    }
}

/// Up to this size, a list of the requests is easier to follow than their number.
const MAX_LISTED: usize = 5;

/// Added if the history seems to come from a store in which puts overwrite.
const OVERWRITE_HINT: &str = " In this store a put never overwrites: it succeeds only if the key has no value. A store in which \
     puts overwrite could have given these answers: the setting `overwrite = true` and `check --overwrite` choose it.";

/// Says that more puts succeeded than the deletes between them allow, if that is so. Conflicts of many requests are of
/// this kind, and a list of the requests would not help.
pub(super) fn explain_by_count(history: &History, conflict: &[usize]) -> Option<String> {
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
    let key = excerpt(key);
    Some(format!(
        "{puts} puts of {key} succeeded, but there were only {deletes} deletes: a put never overwrites in this store, so \
         there must be a delete between any two."
    ))
}
