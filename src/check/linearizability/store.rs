//! The built-in models by name, for the command line and the page, and the sentences about their conflicts.

use super::conflict::find_minimal;
use super::explanation::{explain_by_count, wherever};
use super::general::{Attempt, Conflict, Refutation, Subject, Verdicts, judge_keys};
use super::key_history::KeyHistory;
use super::limit::Limit;
use super::model::{After, Before, Model, Operation};
use super::models::{Action, Create, Kv, Outcome, Register, stored};
use super::search::{SearchResult, search};
use super::{Answer, History, Op, Request, conflict_steps};
use crate::types::{Text, excerpt};

pub(crate) type StoreOperation = Operation<Action, Outcome>;

/// See [`Store::as_history`].
const LONG: usize = 100_000;
/// A step of the search in `search.rs` takes about as long as so many of the general one.
const STEP_RATIO: u64 = 8;
/// That search gets so many steps, and so many more for each request, to find again the violation that it is to
/// explain.
const REPEAT_STEPS: u64 = 1_000_000;
const REPEAT_STEPS_PER_REQUEST: u64 = 50;
/// For a conflict of up to so many requests, no smaller one is sought.
const SMALL: usize = 8;
/// Up to so many requests, any conflict is worth a search for an initial value.
const SHORT: usize = 1_000;
/// The most values that [`Store::likely_initial_values`] gives.
const MAX_INITIAL_VALUES: usize = 8;

type StoreModel = dyn Model<State = Option<Text>, Op = Action, Answer = Outcome>;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Store {
    Create,
    Register,
    Kv,
    /// The strict [`Kv`], like the store of the playground with `overwrite = true`.
    Overwriting,
}

impl Store {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Store::Create => "create",
            Store::Register => "register",
            Store::Kv | Store::Overwriting => "kv",
        }
    }

    /// `initial`: the value of every key at the start.
    fn subject<'a>(self, history: &'a [StoreOperation], initial: Option<&Text>) -> Subject<'a, StoreModel> {
        let writes_empty = |request: &StoreOperation| match &request.op {
            Action::Put(value) | Action::Append(value) | Action::CompareAndSet { to: value, .. } => value.is_empty(),
            Action::Get | Action::Delete => false,
        };
        let model: &StoreModel = match self {
            Store::Create => &Create,
            Store::Register => &Register,
            Store::Kv if initial.is_some_and(|value| value.is_empty()) || history.iter().any(writes_empty) => {
                &Kv { strict: false, empty_is_missing: false }
            }
            // An empty value that nobody has written can only stand for none.
            Store::Kv => &Kv { strict: false, empty_is_missing: true },
            Store::Overwriting => &Kv { strict: true, empty_is_missing: false },
        };
        Subject { model, history, initial: initial.and_then(|value| stored(model, value.clone())) }
    }

    pub(crate) fn allows(self, action: &Action) -> bool {
        match action {
            Action::Get | Action::Put(_) => true,
            Action::Delete => self != Store::Register,
            Action::Append(_) => matches!(self, Store::Kv | Store::Overwriting),
            Action::CompareAndSet { .. } => self != Store::Create,
        }
    }

    /// `initial`: the value of every key at the start.
    pub(crate) fn judge(self, history: &[StoreOperation], initial: Option<&Text>, limit: Limit<'_>) -> Verdicts {
        let subject = self.subject(history, initial);
        let Some(simple) = initial.is_none().then(|| self.as_history(history)).flatten() else {
            return judge_keys(history, limit, &mut |places, share| subject.judge_key(places, share), true);
        };
        let special = |places: &[usize], share: Limit<'_>| match self.search_key(&simple, places, share).0 {
            SearchResult::Order(order) => Attempt::Order(order),
            SearchResult::NoOrder(time) => {
                let end = |place: &usize| history[*place].returned.as_ref().map(|(end, _)| *end);
                let blocked = places.iter().copied().filter(|place| end(place) <= Some(time)).max_by_key(end);
                Attempt::NoOrder { blocked: blocked.unwrap_or(places[0]), local_conflict: None }
            }
            SearchResult::GivenUp => Attempt::GivenUp,
        };
        // Each search decides histories that the other does not, so they take turns of about the same time.
        let mut both =
            |places: &[usize], share: Limit<'_>| match special(places, share.at_most(share.steps / STEP_RATIO)) {
                Attempt::GivenUp => match subject.judge_key(places, share) {
                    Attempt::GivenUp if share.steps == limit.steps => special(places, share),
                    attempt => attempt,
                },
                attempt => attempt,
            };
        judge_keys(history, limit, &mut both, false)
    }

    pub(crate) fn conflict(
        self,
        history: &[StoreOperation],
        initial: Option<&Text>,
        refutation: &Refutation,
        limit: Limit<'_>,
    ) -> Conflict {
        let general = || self.subject(history, initial).find_conflict(refutation, limit);
        match initial.is_none().then(|| self.special_conflict(history, &refutation.key, limit)).flatten() {
            None => general(),
            Some(special) if special.is_minimal && special.requests.len() <= SMALL => special,
            Some(special) => {
                let general = general();
                let rank = |conflict: &Conflict| (!conflict.is_minimal, conflict.requests.len());
                let stays = general.is_local && special.is_minimal || rank(&special) <= rank(&general);
                if stays { special } else { general }
            }
        }
    }

    /// The conflict by the search in `search.rs`, if that knows the store and finds the violation soon.
    fn special_conflict(self, history: &[StoreOperation], key: &Text, limit: Limit<'_>) -> Option<Conflict> {
        let simple = self.as_history(history)?;
        let places: Vec<usize> = (0..history.len()).filter(|place| history[*place].key == *key).collect();
        let soon = limit.at_most(REPEAT_STEPS + REPEAT_STEPS_PER_REQUEST * places.len() as u64);
        let (SearchResult::NoOrder(blocked_at), used) = self.search_key(&simple, &places, soon) else { return None };
        let limit = limit.at_most(conflict_steps(&places, used, limit.steps));
        let (requests, is_minimal) = find_minimal(&simple, self == Store::Overwriting, &places, blocked_at, limit);
        Some(Conflict { requests, is_minimal, is_local: false })
    }

    /// Values which, if the key had them at the start, might resolve a conflict.
    pub(crate) fn likely_initial_values(self, history: &[StoreOperation], conflict: &Conflict) -> Vec<Text> {
        let Some(first) = conflict.requests.first().filter(|_| !conflict.is_local) else { return Vec::new() };
        let model = self.subject(history, None).model;
        let effect = |request: &StoreOperation| model.effect(&request.op, request.returned.as_ref().map(|it| &it.1));
        let of_key = || history.iter().filter(|request| request.key == history[*first].key);
        // Only a request that is called before the first overwrite has returned can see the start.
        let overwrites = of_key().filter(|request| matches!(effect(request).1, After::Is(_)));
        let until = overwrites.filter_map(|request| Some(request.returned.as_ref()?.0)).min().unwrap_or(u64::MAX);
        // Each value costs a search, so a long history gets them only for a conflict at its start.
        if history.len() > SHORT && history[*first].call > until {
            return Vec::new();
        }
        let early = || of_key().filter(|request| request.call <= until);
        let appends = early().map(|request| &request.op).filter(|op| matches!(op, Action::Append(_)));
        let appends: Vec<&Action> = appends.collect();
        let suspects = conflict.requests.iter().map(|place| &history[*place]).filter(|request| request.call <= until);
        let needs = suspects.chain(early()).filter_map(|request| match effect(request).0 {
            Before::Is(value) => Some(value),
            _ => None,
        });
        let mut values = Vec::new();
        for value in needs.flat_map(|goal| model.origins(&goal, &appends).into_iter().rev().flatten()) {
            if values.len() == MAX_INITIAL_VALUES {
                break;
            } else if !values.contains(&value) {
                values.push(value);
            }
        }
        values
    }

    /// `put a 1`, with long texts cut.
    pub(crate) fn command_text(self, request: &StoreOperation) -> String {
        let is_register = self == Store::Register;
        let (name, values) = match &request.op {
            Action::Get => (if is_register { "read" } else { "get" }, String::new()),
            Action::Put(value) => (if is_register { "write" } else { "put" }, quoted(value)),
            Action::Delete => ("delete", String::new()),
            Action::Append(value) => ("append", quoted(value)),
            Action::CompareAndSet { from, to } => {
                ("cas", format!("{} to {}", from.as_deref().map_or("nothing".to_string(), quoted), quoted(to)))
            }
        };
        let words = [name, &excerpt(&request.key), &values].map(str::to_string);
        words.into_iter().filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
    }

    /// Why no order explains a conflict. `client` gives the name for the place of a request.
    pub(crate) fn explain(
        self,
        history: &[StoreOperation],
        conflict: &Conflict,
        client: &dyn Fn(usize) -> String,
    ) -> String {
        let places = &conflict.requests;
        if self == Store::Create
            && !conflict.is_local
            && let Some(count) = self.as_history(history).and_then(|history| explain_by_count(&history, places))
        {
            return count;
        }
        let name = |place: usize| format!("{}'s `{}`", client(place), self.command_text(&history[place]));
        let answered = || places.iter().filter_map(|place| history[*place].returned.as_ref().map(|it| (*place, it)));
        let earlier = |place: usize| answered().filter(move |(_, (end, _))| *end < history[place].call);
        let latest_call = places.iter().copied().max_by_key(|place| history[*place].call);
        let alone = latest_call.filter(|place| earlier(*place).count() + 1 == places.len());
        // The sentence is about a request on which no other answer depends: it is the last one, or it changed nothing.
        let model = self.subject(history, None).model;
        let last = answered().max_by_key(|(place, (end, answer))| {
            let is_conditional = model.effect(&history[*place].op, Some(answer)).0 != Before::Any;
            (is_conditional, alone == Some(*place), *answer != Outcome::Done, *end)
        });
        let Some((place, (_, answer))) = last else { return "No order explains these answers.".to_string() };
        let Operation { key, op, .. } = &history[place];
        let key = match key.chars().next() {
            None => "the register".to_string(),
            Some(first) if first.is_alphabetic() => excerpt(key).into_owned(),
            Some(_) => format!("key {}", excerpt(key)),
        };
        let had_always = format!("{key} had a value all the time");
        let (result, problem) = match (op, answer) {
            (_, Outcome::Exists) if self != Store::Create => {
                return format!("{} was refused, but a store that overwrites refuses no put.", name(place));
            }
            (_, Outcome::Value(value)) => {
                let lacks = places.iter().find_map(|other| match &history[*other].op {
                    Action::Append(text) if !value.contains(&**text) => Some(format!(", which lacks {}", quoted(text))),
                    _ => None,
                });
                let found = format!("found {}{}", quoted(value), lacks.unwrap_or_default());
                (found, format!("{key} never had that value while it ran"))
            }
            (Action::Get, _) => ("found nothing".to_string(), had_always),
            (_, Outcome::NotFound) => ("was refused".to_string(), had_always),
            (_, Outcome::Exists) => ("was refused".to_string(), format!("{key} had no value while it ran")),
            (_, Outcome::Mismatch) => ("failed".to_string(), format!("{key} was as it expected all the time")),
            _ if alone != Some(place) => ("succeeded".into(), "no moment while it ran fits all these answers".into()),
            (Action::CompareAndSet { from: Some(from), .. }, _) => {
                ("succeeded".to_string(), format!("{key} never had the value {} while it ran", quoted(from)))
            }
            (Action::Delete, _) => ("succeeded".to_string(), format!("{key} had no value while it ran")),
            _ => ("succeeded".to_string(), had_always),
        };
        let other = |other: usize| {
            if name(other) == name(place) { name(other).replacen("'s `", "'s other `", 1) } else { name(other) }
        };
        let seen = match earlier(place).max_by_key(|(_, (end, _))| *end) {
            Some((read, (_, Outcome::Value(value)))) => {
                format!(" Before it began, {} had found {}.", other(read), quoted(value))
            }
            _ => String::new(),
        };
        let others = if places.len() == 1 { "whatever the others did".into() } else { wherever(places, place, &other) };
        format!("{} {result}, but {problem}, {others}.{seen}", name(place))
    }

    /// The history for the search that knows only puts, gets and deletes, if it knows this store. Its conflicts are
    /// never local, so they come first for programs that read the verdicts on these stores; on long histories they take
    /// too long.
    fn as_history(self, history: &[StoreOperation]) -> Option<History> {
        if !matches!(self, Store::Create | Store::Overwriting) || history.len() > LONG {
            return None;
        }
        let request = |Operation { key, op, call, returned }: &StoreOperation| {
            let op = match op {
                Action::Get => Op::Get,
                Action::Put(value) => Op::Put(value.clone()),
                Action::Delete => Op::Delete,
                Action::Append(_) | Action::CompareAndSet { .. } => return None,
            };
            let answer = |outcome: &Outcome| match outcome {
                Outcome::Done => Answer::Done,
                Outcome::Value(value) => Answer::Value(value.clone()),
                Outcome::NotFound => Answer::NotFound,
                Outcome::Exists | Outcome::Mismatch => Answer::Exists,
            };
            let returned = returned.as_ref().map(|(end, outcome)| (*end, answer(outcome)));
            Some(Request { client: 0, key: key.clone(), op, call: *call, returned })
        };
        Some(History { requests: history.iter().map(request).collect::<Option<_>>()? })
    }

    fn search_key(self, history: &History, places: &[usize], limit: Limit<'_>) -> (SearchResult, u64) {
        search(&KeyHistory::with_answers(history, self == Store::Overwriting, places, &|_| true), limit)
    }
}

/// With quotation marks if it has several words.
fn quoted(value: &str) -> String {
    if value.contains(char::is_whitespace) { format!("\"{}\"", shown(value)) } else { shown(value) }
}

/// A value for a sentence. A long one loses its middle, because values that grow by appends differ at their ends.
pub(crate) fn shown(value: &str) -> String {
    let starts = || value.char_indices().map(|(at, _)| at);
    match (starts().nth(30), starts().nth_back(59)) {
        _ if value.is_empty() => "\"\"".to_string(),
        (Some(head), Some(tail)) if head + 10 < tail => format!("{}…{}", &value[..head], &value[tail..]),
        _ => value.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::linearizability::Judgement;

    #[test]
    fn an_empty_value_stands_for_none_only_if_nobody_writes_one() {
        let lock = Action::CompareAndSet { from: None, to: "".into() };
        for (requests, expected) in [
            (vec![(Action::Get, Outcome::Value("".into()))], true),
            (vec![(lock.clone(), Outcome::Done), (lock.clone(), Outcome::Mismatch)], true),
            (vec![(lock.clone(), Outcome::Done), (lock, Outcome::Done)], false),
            (vec![(Action::Put("".into()), Outcome::Done), (Action::Get, Outcome::NotFound)], false),
        ] {
            let history: Vec<_> = (0_u64..)
                .zip(requests)
                .map(|(call, (op, answer))| Operation { key: "x".into(), op, call, returned: Some((call, answer)) })
                .collect();
            let judgement = Store::Kv.judge(&history, None, 100_000.into()).judgement;
            assert_eq!(matches!(judgement, Judgement::Linearizable { .. }), expected, "{history:?}");
        }
    }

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
