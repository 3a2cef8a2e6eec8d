//! Describes the requests and the conflicts of the built-in models in words.

use super::explanation::{explain_by_count, explanation_text};
use super::general::Conflict;
use super::model::{Before, Operation};
use super::models::{Action, Outcome};
use super::store::{Store, StoreOperation};
use crate::types::excerpt;

/// How many characters a shortened value keeps at its start, and at its end.
const HEAD_CHARS: usize = 30;
const TAIL_CHARS: usize = 60;
/// A value is shortened only if that removes more than this many bytes.
const MIN_SAVED_BYTES: usize = 10;

/// An answered request of a conflict.
#[derive(Clone, Copy)]
struct Member<'a> {
    place: usize,
    /// The time of the return.
    end: u64,
    answer: &'a Outcome,
}

/// The request whose answer the sentence about a conflict calls wrong.
struct Blamed<'a> {
    place: usize,
    answer: &'a Outcome,
    /// Whether all other requests of the conflict had returned before its call.
    follows_all: bool,
}

impl Store {
    /// `put a 1`, with long texts cut.
    pub(crate) fn command_text(self, request: &StoreOperation) -> String {
        let is_register = self == Store::Register;
        let (verb, values) = match &request.op {
            Action::Get => (if is_register { "read" } else { "get" }, String::new()),
            Action::Put(value) => (if is_register { "write" } else { "put" }, quoted(value)),
            Action::Delete => ("delete", String::new()),
            Action::Append(value) => ("append", quoted(value)),
            Action::CompareAndSet { from, to } => {
                let from = from.as_deref().map_or("nothing".to_string(), quoted);
                ("cas", format!("{from} to {}", quoted(to)))
            }
        };
        let key = excerpt(&request.key);
        // The key is empty if the history is about a single register.
        let mut words = vec![verb, &key, &values];
        words.retain(|word| !word.is_empty());
        words.join(" ")
    }

    /// Why no order explains a conflict. `client` gives the name of the client for the place of a request.
    ///
    /// The sentence blames one request: "c2's `get a` found nothing, but a had a value all the time, wherever c1's
    /// `put a 1` is placed."
    pub(crate) fn explain(
        self,
        history: &[StoreOperation],
        conflict: &Conflict,
        client: &dyn Fn(usize) -> String,
    ) -> String {
        let places = &conflict.requests;
        if self == Store::Create
            && !conflict.is_local
            && let Some(converted) = self.special_history(history)
            && let Some(sentence) = explain_by_count(&converted, places)
        {
            return explanation_text(&[sentence]);
        }
        let Some(blamed) = self.choose_blamed(history, places) else {
            return "No order explains these answers.".to_string();
        };
        let name = |place: usize| format!("{}'s `{}`", client(place), self.command_text(&history[place]));
        let blamed_name = name(blamed.place);
        if *blamed.answer == Outcome::Exists && self != Store::Create {
            return format!("{blamed_name} was refused, but a store that overwrites refuses no put.");
        }

        // The same client may have sent the same request twice.
        let other_name = |place: usize| {
            let name = name(place);
            if name == blamed_name { name.replacen("'s `", "'s other `", 1) } else { name }
        };
        let contradiction = contradiction(history, places, &blamed);
        let others = wherever(places, blamed.place, &other_name);
        let mut sentence = format!("{blamed_name} {contradiction}, {others}.");
        let previous = returned_before(history, places, blamed.place).max_by_key(|member| member.end);
        if let Some(Member { place, answer: Outcome::Value(value), .. }) = previous {
            sentence += &format!(" Before it began, {} had found {}.", other_name(place), quoted(value));
        }
        sentence
    }

    /// Chooses the request that the sentence is about, or `None` if no request at `places` has an answer.
    ///
    /// Only an answer that depends on the state can be wrong. Among those, the best is one on which no other answer
    /// depends: it follows all the others, or it changed nothing.
    fn choose_blamed<'a>(self, history: &'a [StoreOperation], places: &'a [usize]) -> Option<Blamed<'a>> {
        let last_called = places.iter().copied().max_by_key(|place| history[*place].call)?;
        let others_have_returned = returned_before(history, places, last_called).count() + 1 == places.len();
        let follows_all = |place: usize| place == last_called && others_have_returned;

        let model = self.subject(history, None).model;
        let rank = |member: &Member<'_>| {
            let (before, _) = model.effect(&history[member.place].op, Some(member.answer));
            let depends_on_state = before != Before::Any;
            let changed_nothing = *member.answer != Outcome::Done;
            (depends_on_state, follows_all(member.place), changed_nothing, member.end)
        };

        let Member { place, answer, .. } = members(history, places).max_by_key(rank)?;
        Some(Blamed { place, answer, follows_all: follows_all(place) })
    }
}

/// The end of a sentence about the request at `place`: the role of the others in its conflict.
fn wherever(conflict: &[usize], place: usize, name: &dyn Fn(usize) -> String) -> String {
    let others: Vec<&usize> = conflict.iter().filter(|other| **other != place).collect();
    match others[..] {
        [] => "whatever the others did".to_string(),
        [one] => format!("wherever {} is placed", name(*one)),
        [one, two] => {
            let [one, two] = [one, two].map(|place| name(*place));
            format!("wherever {one} and {two} are placed")
        }
        _ => format!("wherever the other {} requests are placed", others.len()),
    }
}

/// The answered requests among `places`.
fn members<'a>(history: &'a [StoreOperation], places: &'a [usize]) -> impl Iterator<Item = Member<'a>> {
    places.iter().filter_map(|&place| {
        let (end, answer) = history[place].returned.as_ref()?;
        Some(Member { place, end: *end, answer })
    })
}

/// The requests among `places` that had returned before the one at `place` was called.
fn returned_before<'a>(
    history: &'a [StoreOperation],
    places: &'a [usize],
    place: usize,
) -> impl Iterator<Item = Member<'a>> {
    let call = history[place].call;
    members(history, places).filter(move |member| member.end < call)
}

/// What the blamed request reported, and why that cannot be: "found nothing, but a had a value all the time".
fn contradiction(history: &[StoreOperation], places: &[usize], blamed: &Blamed<'_>) -> String {
    let Operation { key, op, .. } = &history[blamed.place];
    let key = key_name(key);
    match (op, blamed.answer) {
        (_, Outcome::Value(value)) => {
            let lacks = match missing_append(history, places, value) {
                Some(text) => format!(", which lacks {}", quoted(text)),
                None => String::new(),
            };
            format!("found {}{lacks}, but {key} never had that value while it ran", quoted(value))
        }
        (Action::Get, _) => format!("found nothing, but {key} had a value all the time"),
        (_, Outcome::NotFound) => format!("was refused, but {key} had a value all the time"),
        (_, Outcome::Exists) => format!("was refused, but {key} had no value while it ran"),
        (_, Outcome::Mismatch) => format!("failed, but {key} was as it expected all the time"),
        // It may have found the state that it needs, and contradict the other answers by its effect.
        (_, Outcome::Done) if !blamed.follows_all => {
            "succeeded, but no moment while it ran fits all these answers".to_string()
        }
        (Action::CompareAndSet { from: Some(from), .. }, Outcome::Done) => {
            format!("succeeded, but {key} never had the value {} while it ran", quoted(from))
        }
        (Action::Delete, Outcome::Done) => format!("succeeded, but {key} had no value while it ran"),
        (_, Outcome::Done) => format!("succeeded, but {key} had a value all the time"),
    }
}

/// The text of the first append among `places` that `value` does not contain.
fn missing_append<'a>(history: &'a [StoreOperation], places: &[usize], value: &str) -> Option<&'a str> {
    places.iter().find_map(|place| match &history[*place].op {
        Action::Append(text) if !value.contains(&**text) => Some(&**text),
        _ => None,
    })
}

/// A key as the subject of a clause: `a`, `key 7`, or `the register` for the empty key.
fn key_name(key: &str) -> String {
    match key.chars().next() {
        None => "the register".to_string(),
        Some(first) if first.is_alphabetic() => excerpt(key).into_owned(),
        Some(_) => format!("key {}", excerpt(key)),
    }
}

/// Like [`value_text`], with quotation marks if the value contains white space.
fn quoted(value: &str) -> String {
    if value.contains(char::is_whitespace) { format!("\"{}\"", value_text(value)) } else { value_text(value) }
}

/// A value for a sentence. A long one loses its middle, because values that grow by appends differ at their ends.
pub(crate) fn value_text(value: &str) -> String {
    if value.is_empty() {
        return "\"\"".to_string();
    }
    let char_starts = || value.char_indices().map(|(at, _)| at);
    if let Some(head_end) = char_starts().nth(HEAD_CHARS)
        && let Some(tail_start) = char_starts().nth_back(TAIL_CHARS - 1)
        && head_end + MIN_SAVED_BYTES < tail_start
    {
        return format!("{}…{}", &value[..head_end], &value[tail_start..]);
    }
    value.to_string()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::linearizability::Judgement;

    #[test]
    fn the_sentence_is_about_the_answer_that_is_wrong() {
        let put = |value: &str| Action::Put(value.into());
        let found = |value: &str| Outcome::Value(value.into());
        let cas = |to: &str| Action::CompareAndSet { from: Some("1".into()), to: to.into() };
        let get = Action::Get;
        let done = Outcome::Done;
        for (store, requests, sentence) in [
            (
                Store::Create,
                vec![(put("0"), 1, 2, done.clone()), (put("2"), 5, 6, done.clone())],
                "c1's `put 7 2` succeeded, but key 7 had a value all the time, wherever c0's `put 7 0` is placed.",
            ),
            (
                Store::Register,
                vec![
                    (put("1"), 1, 20, done.clone()),
                    (get.clone(), 2, 3, found("1")),
                    (get.clone(), 4, 5, Outcome::NotFound),
                ],
                "c2's `read 7` found nothing, but key 7 had a value all the time, wherever c1's `read 7` is placed. \
                 Before it began, c1's `read 7` had found 1.",
            ),
            (
                Store::Register,
                vec![(put("1"), 1, 2, done.clone()), (cas("2"), 3, 6, done.clone()), (cas("3"), 4, 7, done.clone())],
                "c2's `cas 7 1 to 3` succeeded, but no moment while it ran fits all these answers, wherever \
                 c1's `cas 7 1 to 2` is placed.",
            ),
            (
                Store::Kv,
                vec![(Action::Append("a b".into()), 1, 2, done), (get, 3, 4, found(""))],
                "c1's `get 7` found \"\", which lacks \"a b\", but key 7 never had that value while it ran, wherever \
                 c0's `append 7 \"a b\"` is placed.",
            ),
        ] {
            let request =
                |(op, call, end, answer)| Operation { key: "7".into(), op, call, returned: Some((end, answer)) };
            let history: Vec<_> = requests.into_iter().map(request).collect();
            let Judgement::NotLinearizable(refutation) = store.judge(&history, None, 100_000.into()).judgement else {
                panic!("{sentence}")
            };
            let conflict = store.conflict(&history, None, &refutation, 100_000.into());
            assert_eq!(store.explain(&history, &conflict, &|place| format!("c{place}")), sentence);
        }
    }
}
