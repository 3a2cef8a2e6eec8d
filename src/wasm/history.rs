//! A history file in a worker of the page: the verdict, and a window of the requests. `www/diagram/history-window.js`
//! describes the fields of a report.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use wasm_bindgen::prelude::*;

use super::{plain, refuse};
use crate::check::linearizability::Judgement;
use crate::history::{HistoryFile, Refusal, STEPS};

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
    /// If the text is no history, or has an operation that the model lacks.
    #[wasm_bindgen(constructor)]
    pub fn new(name: &str, text: String, model: Option<String>, effort: u32) -> Result<JudgedHistory, JsError> {
        let file = HistoryFile::parse(name, text.leak(), model.as_deref()).map_err(refuse)?;
        let steps = STEPS.saturating_mul(effort.into());
        Ok(JudgedHistory { judgement: file.judge(steps), file, steps, refusal: None })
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
        let file = &self.file;
        let refusal = self.refusal.as_ref();
        let operations = &file.operations;
        let (verdict, named, orders) = match &self.judgement {
            Judgement::Linearizable { orders } => ("linearizable", None, &orders[..]),
            Judgement::NotLinearizable(refutation) => ("not_linearizable", Some(&*refutation.key), &[][..]),
            Judgement::Undecided { key } => ("undecided", Some(&**key), &[][..]),
        };
        let keys = self.keys();
        let first_key = || keys.first().copied().or(operations.first().map(|request| &*request.key));
        let key = key.as_deref().or(named).or_else(first_key).unwrap_or_default();
        let order = orders.iter().find(|(own, _)| &**own == key).map_or(&[][..], |(_, order)| order);
        let conflict = refusal.filter(|_| named == Some(key)).map_or(&[][..], |refusal| &refusal.conflict.requests);

        let of_key: Vec<usize> = (0..operations.len()).filter(|place| &*operations[*place].key == key).collect();
        let key_total = of_key.len();
        let is_conflict = !all && !conflict.is_empty();
        let mut places = if is_conflict { conflict.to_vec() } else { of_key };
        places.sort_by_key(|place| operations[*place].call);
        let last = conflict.iter().max_by_key(|place| operations[**place].call);
        let end = places.iter().position(|place| Some(place) == last).map_or(0, |at| at + 3);
        let size = if is_conflict { 2 * size } else { size };
        let from = from.unwrap_or(end.saturating_sub(size)).min(places.len().saturating_sub(size));
        let shown = &places[from..places.len().min(from + size)];

        let warnings = file.warnings.iter().map(String::as_str);
        let notes = refusal.iter().flat_map(|own| &own.notes);
        let other_model = refusal.and_then(|refusal| refusal.other_model.as_ref());
        let initial = refusal.and_then(|refusal| refusal.fitting_initial.as_ref());
        let initial = initial.map(|it| format!("{} The command `check` assumes that with `--initial`.", it.sentence));
        let hints = initial.as_deref().into_iter().chain(other_model.map(|other| &*other.sentence));
        let notes: Vec<&str> = warnings.chain(notes.map(String::as_str)).chain(hints).collect();
        plain(&json!({
            "verdict": verdict, "sentence": file.verdict_text(&self.judgement, self.steps), "notes": notes,
            "heading": refusal.map(|refusal| &refusal.heading), "why": refusal.map(|refusal| &refusal.why),
            "model": file.model(), "fits": other_model.filter(|other| other.fits).map(|other| other.name),
            "keys": keys, "key": key, "isJudged": named.is_none_or(|named| named == key), "keyTotal": key_total,
            "isConflict": is_conflict, "total": places.len(), "from": from,
            "requests": self.requests(shown, order, conflict),
        }))
    }

    /// None if there are too many for a menu.
    fn keys(&self) -> BTreeSet<&str> {
        let mut keys = BTreeSet::new();
        let is_long = self.file.operations.iter().any(|request| keys.insert(&*request.key) && keys.len() > MAX_KEYS);
        if is_long { BTreeSet::new() } else { keys }
    }

    fn requests(&self, shown: &[usize], order: &[usize], conflict: &[usize]) -> Value {
        let file = &self.file;
        let end = |place: usize| file.operations[place].returned.as_ref().map(|(end, _)| *end);
        let times: Vec<u64> =
            shown.iter().flat_map(|place| end(*place).into_iter().chain([file.operations[*place].call])).collect();
        // JavaScript would round large times.
        let rank = |time: u64| times.iter().filter(|other| **other < time).count();
        let request = |&place: &usize| {
            json!({
                "client": file.client(place), "command": file.command_text(place), "answer": file.answer_text(place),
                "call": rank(file.operations[place].call), "returned": end(place).map(rank),
                "place": file.position(place), "text": file.request_text(place), "contradicts": conflict.contains(&place),
                "number": order.iter().position(|other| *other == place).map(|at| at + 1),
            })
        };
        shown.iter().map(request).collect()
    }
}
