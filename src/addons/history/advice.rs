//! Suggests what would explain a violation. Each suggestion is tried first, by a short search on a changed history.

use std::collections::HashSet;

use super::runs::{ADVICE, RunHint};
use super::{FailedWrite, HistoryFile, outcome_of, written_value};
use crate::check::linearizability::{Action, Conflict, Judgement, Limit, Operation, Outcome, Store, value_text};
use crate::types::Text;

/// A value with which the whole history is linearizable, if every key has it at the start.
pub(crate) struct FittingInitial {
    #[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "only the command takes an initial value"))]
    pub(crate) value: Text,
    /// Says so, without naming an option of the command.
    pub(crate) sentence: String,
}

/// A model that has no objection to the conflict.
pub(crate) struct OtherModel {
    pub(crate) name: &'static str,
    /// Whether the whole history is linearizable by it.
    pub(crate) fits: bool,
    /// Says so, without naming an option of the command.
    pub(crate) sentence: String,
}

impl HistoryFile<'_> {
    fn accepts(&self, requests: &[Operation<Action, Outcome>], limit: Limit<'_>) -> bool {
        surely_fits(self.store, requests, self.initial.as_ref(), limit)
    }

    /// A sentence about a failed write whose value a request of the conflict has seen, and no other request writes.
    pub(super) fn failed_write_advice(&self, conflict: &Conflict, limit: Limit<'_>) -> Option<String> {
        let suspect = conflict.requests.iter().find_map(|place| self.only_failed_writer(&self.operations[*place]))?;
        let value = value_text(written_value(&suspect.request.op)?);
        let fact = format!("The request in line {} writes {value}, but has failed.", suspect.line);
        let accepts_with = |writes: &[&FailedWrite]| {
            let mut requests = self.operations.clone();
            requests.extend(writes.iter().map(|write| write.request.clone()));
            self.accepts(&requests, limit)
        };
        if accepts_with(&[suspect]) {
            return Some(format!("{fact} If it may have taken effect, as after a timeout, its type must be `info`."));
        }

        // A client that records one timeout as a failure records all of them that way.
        let seen: HashSet<_> = self.operations.iter().map(|request| (&request.key, value_seen_by(request))).collect();
        let was_seen = |write: &&FailedWrite| seen.contains(&(&write.request.key, written_value(&write.request.op)));
        let suspects: Vec<_> = self.failed_writes.iter().filter(was_seen).collect();
        let count = suspects.len();
        if count == 1 || !accepts_with(&suspects) {
            return None;
        }
        Some(format!(
            "{fact} The history is linearizable if all {count} failed writes whose values were seen may have taken \
             effect, as after a timeout. Their type must then be `info`."
        ))
    }

    /// The first failed write of the value that a request has seen, unless another request writes it, too.
    fn only_failed_writer(&self, reader: &Operation<Action, Outcome>) -> Option<&FailedWrite> {
        let seen = value_seen_by(reader)?;
        let writes_it =
            |other: &Operation<Action, Outcome>| other.key == reader.key && written_value(&other.op) == Some(seen);
        let failed = self.failed_writes.iter().find(|write| writes_it(&write.request))?;
        if self.operations.iter().any(writes_it) { None } else { Some(failed) }
    }

    /// Only `create` ever refuses a put, so in another model `"ok":false` probably stands for an error.
    pub(super) fn refused_write_advice(&self, conflict: &Conflict, limit: Limit<'_>) -> Option<String> {
        let is_refused = |request: &Operation<Action, Outcome>| outcome_of(request) == Some(&Outcome::Exists);
        if self.store == Store::Create || !conflict.requests.iter().any(|place| is_refused(&self.operations[*place])) {
            return None;
        }
        let others: Vec<_> = self.operations.iter().filter(|request| !is_refused(request)).cloned().collect();
        if !self.accepts(&others, limit) {
            return None;
        }
        Some(match self.operations.len() - others.len() {
            1 => "If that write failed without effect, leave it out of the file.".into(),
            count => format!("If all {count} refused writes failed without effect, leave them out of the file."),
        })
    }

    /// Names a place at which the file splits into two linearizable runs.
    pub(super) fn second_run_advice(&self, limit: Limit<'_>) -> Option<String> {
        let RunHint { sign, starts } = self.run_hint.as_ref()?;
        let start = starts.iter().find(|start| {
            let (first, second) = self.operations.split_at(**start);
            self.accepts(first, limit) && self.accepts(second, limit)
        })?;
        Some(format!("{sign} If a second run begins in {}, {ADVICE}.", self.position(*start)))
    }

    pub(super) fn fitting_initial(&self, conflict: &Conflict, limit: Limit<'_>) -> Option<FittingInitial> {
        // The string "nil" would fit, but `--initial nil` means no value.
        let can_be_typed = |value: &Text| self.read_initial(value).as_ref() == Some(value);
        let mut values = self.store.likely_initial_values(&self.operations, conflict).into_iter().filter(can_be_typed);
        let value = values.find(|value| surely_fits(self.store, &self.operations, Some(value), limit))?;
        let sentence =
            format!("The history is linearizable if every key has the value {} at the start.", value_text(&value));
        Some(FittingInitial { value, sentence })
    }

    pub(super) fn has_deletion(&self, conflict: &Conflict) -> bool {
        conflict.requests.iter().any(|place| self.operations[*place].op == Action::Delete)
    }

    /// Another model that accepts the whole history, or at least the requests of the conflict.
    pub(super) fn other_model(&self, conflict: &Conflict, limit: Limit<'_>) -> Option<OtherModel> {
        let other = self.most_promising_store()?;
        if other == self.store || !self.fits_operations(other) {
            return None;
        }
        let is_linearizable = |requests: &[_]| surely_fits(other, requests, self.initial.as_ref(), limit);
        let fits = is_linearizable(&self.operations);
        if !fits {
            let conflicting: Vec<_> = conflict.requests.iter().map(|place| self.operations[*place].clone()).collect();
            if !is_linearizable(&conflicting) {
                return None;
            }
        }

        let name = other.name();
        let subject = if fits { "The history is" } else { "These requests alone would be" };
        let models = if other == Store::Register { "models register and kv".into() } else { format!("model {name}") };
        let difference = match (self.store, other) {
            (Store::Create, Store::Kv) if self.has_deletion(conflict) => {
                "where a put overwrites, and a key without a value can be deleted"
            }
            (Store::Create, _) => "where a put overwrites; in create it succeeds only if the key has no value",
            (_, Store::Create) => "where a put is refused if the key has a value",
            _ => "where a key without a value can be deleted, and can be read as an empty text",
        };
        Some(OtherModel { name, fits, sentence: format!("{subject} linearizable by the {models}, {difference}.") })
    }

    /// The one store that is worth a second search. It may be the current one.
    fn most_promising_store(&self) -> Option<Store> {
        // Only `create` refuses a put, but it does not allow a get to answer `"value":null`.
        if self.has_answer(|_, outcome| *outcome == Outcome::Exists) {
            return self.null_read_line.is_none().then_some(Store::Create);
        }
        match self.store {
            Store::Create if self.fits_operations(Store::Register) => Some(Store::Register),
            // For the operations of a register, `kv` differs only in that a read of "" can mean no value.
            Store::Register => {
                let reads_empty_text =
                    self.has_answer(|_, outcome| matches!(outcome, Outcome::Value(read) if read.is_empty()));
                reads_empty_text.then(|| self.kv_store())
            }
            _ => Some(self.kv_store()),
        }
    }
}

/// The value that the key must have had for a request to get its answer.
fn value_seen_by(request: &Operation<Action, Outcome>) -> Option<&Text> {
    match (&request.op, outcome_of(request)?) {
        (_, Outcome::Value(read)) => Some(read),
        (Action::CompareAndSet { from, .. }, Outcome::Done) => from.as_ref(),
        _ => None,
    }
}

/// Whether requests are linearizable. This is only for a hint, so it gets far fewer steps than the verdict.
fn surely_fits(
    store: Store,
    requests: &[Operation<Action, Outcome>],
    initial: Option<&Text>,
    limit: Limit<'_>,
) -> bool {
    let limit = limit.at_most(1_000_000 + 100 * requests.len() as u64);
    !limit.must_stop() && matches!(store.judge(requests, initial, limit).judgement, Judgement::Linearizable { .. })
}
