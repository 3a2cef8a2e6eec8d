//! A history file in a worker of the page: the verdict, and a window of the requests. `www/addons/history/history-window.js`
//! describes the fields of a report.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use wasm_bindgen::prelude::*;

use super::{plain, refuse};
use crate::addons::history::{Checked, HistoryFile, Refusal, STEPS};
use crate::check::linearizability::Judgement;

/// The most keys in a menu.
const MAX_KEYS: usize = 2000;

/// A history with its verdict. Its text is never freed: the page ends the worker instead.
#[wasm_bindgen]
pub struct JudgedHistory {
    file: HistoryFile<'static>,
    steps: u64,
    judgement: Judgement,
    refusal: Option<Refusal>,
}

#[wasm_bindgen]
#[allow(clippy::needless_pass_by_value, reason = "wasm-bindgen cannot borrow an optional text")]
impl JudgedHistory {
    /// Reads and judges a history, with `effort` times the usual limit of steps.
    ///
    /// # Errors
    ///
    /// If the text is no history, has an operation that the model lacks, or if the verdict depends on a guess.
    #[wasm_bindgen(constructor)]
    pub fn new(name: &str, text: String, model: Option<String>, effort: u32) -> Result<JudgedHistory, JsError> {
        let file = HistoryFile::parse(name, text.leak(), model.as_deref()).map_err(refuse)?;
        let steps = STEPS.saturating_mul(effort.into());
        let Checked { verdicts, doubt } = file.check(steps.into());
        if let Some(doubt) = doubt {
            return Err(refuse([file.warnings, vec![doubt]].concat().join(".\n")));
        }
        Ok(JudgedHistory { judgement: verdicts.judgement, file, steps, refusal: None })
    }

    /// Searches for requests that contradict each other, if the history is not linearizable.
    pub fn find_conflict(&mut self) {
        if let Judgement::NotLinearizable(refutation) = &self.judgement {
            self.refusal = Some(self.file.refusal(refutation, self.steps));
        }
    }

    /// The verdict and at most `size` requests of one key, by default of the key that the verdict names. If they
    /// contradict each other, the window is twice as large and has only the conflict. With `all` it has the others,
    /// too, and opens at the conflict's end.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn report(&self, key: Option<String>, from: Option<usize>, size: usize, all: bool) -> Result<JsValue, JsError> {
        let refusal = self.refusal.as_ref();
        let (verdict, blamed_key) = match &self.judgement {
            Judgement::Linearizable { .. } => ("linearizable", None),
            Judgement::NotLinearizable(refutation) => ("not_linearizable", Some(&*refutation.key)),
            Judgement::Undecided { key } => ("undecided", Some(&**key)),
        };
        let keys = self.keys();
        // The menu is empty if there are too many keys.
        let first_key = keys.first().copied().or(self.file.operations.first().map(|request| &*request.key));
        let key = key.as_deref().or(blamed_key).or(first_key).unwrap_or_default();
        // A verdict that blames one key says nothing about the others.
        let is_judged = blamed_key.is_none() || blamed_key == Some(key);
        let conflict: &[usize] = match refusal {
            Some(refusal) if blamed_key == Some(key) => &refusal.conflict.requests,
            _ => &[],
        };

        let places_of_key = self.places_of(key);
        let key_total = places_of_key.len();
        let shows_only_conflict = !all && !conflict.is_empty();
        let size = if shows_only_conflict { 2 * size } else { size };
        let mut places = if shows_only_conflict { conflict.to_vec() } else { places_of_key };
        places.sort_by_key(|place| self.file.operations[*place].call);
        let wanted_start = from.unwrap_or_else(|| self.default_window_end(&places, conflict).saturating_sub(size));
        // The last window is a full one, too.
        let start = wanted_start.min(places.len().saturating_sub(size));
        let end = places.len().min(start + size);

        let other_model = refusal.and_then(|refusal| refusal.other_model.as_ref());
        plain(&json!({
            "verdict": verdict,
            "sentence": self.file.verdict_text(&self.judgement, self.steps),
            "notes": self.notes(),
            "heading": refusal.map(|refusal| &refusal.heading),
            "why": refusal.map(|refusal| &refusal.why),
            "model": self.file.model(),
            "fits": other_model.filter(|other| other.fits).map(|other| other.name),
            "keys": keys,
            "key": key,
            "isJudged": is_judged,
            "keyTotal": key_total,
            "isConflict": shows_only_conflict,
            "total": places.len(),
            "from": start,
            "requests": self.requests(&places[start..end], self.order_of(key), conflict),
        }))
    }

    /// The keys for the menu, or none if there are too many.
    fn keys(&self) -> BTreeSet<&str> {
        let mut keys = BTreeSet::new();
        for request in &self.file.operations {
            keys.insert(&*request.key);
            if keys.len() > MAX_KEYS {
                return BTreeSet::new();
            }
        }
        keys
    }

    /// The indexes of the requests for a key.
    fn places_of(&self, key: &str) -> Vec<usize> {
        let operations = &self.file.operations;
        (0..operations.len()).filter(|place| &*operations[*place].key == key).collect()
    }

    /// The order that explains the answers for a key. Empty unless the history is linearizable.
    fn order_of(&self, key: &str) -> &[usize] {
        let Judgement::Linearizable { orders } = &self.judgement else { return &[] };
        orders.iter().find(|(own, _)| &**own == key).map_or(&[][..], |(_, order)| order)
    }

    /// The index in `places` at which the window ends unless the user has moved it: shortly after the last request of
    /// the conflict. Without a conflict it is 0, so the window opens at the beginning.
    fn default_window_end(&self, places: &[usize], conflict: &[usize]) -> usize {
        const REQUESTS_AFTER_CONFLICT: usize = 2;
        let last = conflict.iter().max_by_key(|place| self.file.operations[**place].call);
        match places.iter().position(|place| Some(place) == last) {
            Some(index) => index + 1 + REQUESTS_AFTER_CONFLICT,
            None => 0,
        }
    }

    /// The sentences below the verdict: warnings about the file, assumptions, and what would make the history pass.
    fn notes(&self) -> Vec<String> {
        let mut notes = self.file.guesses();
        let Some(refusal) = &self.refusal else { return notes };
        notes.extend_from_slice(&refusal.notes);
        if let Some(initial) = &refusal.fitting_initial {
            notes.push(format!("{} The command `check` assumes that with `--initial`.", initial.sentence));
        }
        if let Some(other) = &refusal.other_model {
            notes.push(other.sentence.clone());
        }
        notes
    }

    /// Describes the requests in the window. All three lists hold indexes of the file's requests.
    fn requests(&self, shown: &[usize], order: &[usize], conflict: &[usize]) -> Value {
        let file = &self.file;
        let end = |place: usize| file.operations[place].returned.as_ref().map(|(end, _)| *end);
        let times: Vec<u64> =
            shown.iter().flat_map(|place| end(*place).into_iter().chain([file.operations[*place].call])).collect();
        // JavaScript would round large times, so it gets their ranks within the window.
        let rank = |time: u64| times.iter().filter(|other| **other < time).count();
        let request = |&place: &usize| {
            json!({
                "client": file.client(place),
                "command": file.command_text(place),
                "answer": file.answer_text(place),
                "call": rank(file.operations[place].call),
                "returned": end(place).map(rank),
                "place": file.position(place),
                "text": file.request_text(place),
                "contradicts": conflict.contains(&place),
                "number": order.iter().position(|other| *other == place).map(|at| at + 1),
            })
        };
        shown.iter().map(request).collect()
    }
}
