//! Checks the answers that clients get, one by one: together they must be linearizable.
//!
//! The check runs only while the configuration guarantees linearizability ([`Protocol::why_not_linearizable`]). Once it
//! does not, the check stays off for the rest of the run. Reads that ask for less (`by local`, `by lease`) are ignored,
//! because they change nothing. A run that starts with data on its disks is not checked, because the requests behind
//! this data are unknown. Each of these cases is a [`Gap`], and so is a key with too many states.

use std::hash::Hash;
use std::sync::Arc;

use super::gap::{Gap, Gaps};
use super::linearizability::{MAX_STATES, OnlineChecker, Op};
use super::violation::CheckInfo;
use crate::kv::{KvError, Outcome, Read, Request, error_kind, outcome_text};
use crate::protocol::view::phrase;
use crate::protocol::{Answer, Protocol, Sentence, violation};
use crate::rng::StableHasher;
use crate::sim::{Cluster, SimEvent, StepEvent};
use crate::types::{ClientId, KeyMap, SortedMap, Text};

/// The name of this check, for lists of invariants.
pub(crate) const LINEARIZABILITY: &str = "linearizability";
pub(super) const LINEARIZABILITY_CHECK: CheckInfo = CheckInfo {
    name: LINEARIZABILITY,
    sentence: "A single server could have given all answers, each at some moment between request and answer.",
    section: "Herlihy and Wing 1990",
};

/// A request that waits for its answer.
#[derive(Clone, Copy, Hash, Debug)]
struct PendingRequest {
    /// Its sequence number among the requests of its client.
    seq: u64,
    /// Its ID in the checker of its key.
    id: u64,
}

/// Follows the requests of all clients.
#[derive(Clone, Debug, Default)]
pub(super) struct ClientChecker {
    /// A checker for each key. Copies of a run share the keys that neither has used since.
    keys: KeyMap<Arc<OnlineChecker>>,
    /// A client has at most one request running. It is missing here if it is not checked.
    pending: SortedMap<ClientId, PendingRequest>,
    /// The ID of the latest request.
    last_id: u64,
    /// How many answers were checked.
    checks: u64,
    /// The number of steps at the last check. None before the first one.
    seen_steps: Option<u64>,
    /// Whether linearizability is not guaranteed, or was not at an earlier step.
    disabled: bool,
}

impl ClientChecker {
    /// Whether the configuration has guaranteed linearizability at every step so far.
    pub(super) fn is_enabled(&self) -> bool {
        !self.disabled
    }

    /// How many answers were checked.
    pub(super) fn checks(&self) -> u64 {
        self.checks
    }

    /// Hashes everything that decides whether later answers are linearizable.
    pub(super) fn fold(&self, hasher: &mut StableHasher) {
        self.pending.hash(hasher);
        for (key, checker) in self.keys.iter() {
            key.hash(hasher);
            checker.fold(hasher);
        }
    }

    /// Checks the answers of the last step.
    ///
    /// # Errors
    ///
    /// One sentence about the first answer that is not linearizable.
    #[inline]
    pub(super) fn check<P: Protocol>(&mut self, cluster: &Cluster<P>, gaps: &mut Gaps) -> Result<(), Sentence> {
        let seen_steps = self.seen_steps.replace(cluster.steps());
        if self.disabled {
            return Ok(());
        }
        // Most steps involve neither a client nor an option. But a step that was missed may have changed an option.
        let has_seen_previous_step = seen_steps.is_some_and(|seen| seen + 1 == cluster.steps());
        if cluster.is_routine_step() && has_seen_previous_step {
            return Ok(());
        }
        let is_start = seen_steps.is_none();
        self.check_step(cluster, is_start, gaps)
    }

    /// The part of [`ClientChecker::check`] that most steps skip. `is_start` is true for the first check of a run.
    fn check_step<P: Protocol>(
        &mut self,
        cluster: &Cluster<P>,
        is_start: bool,
        gaps: &mut Gaps,
    ) -> Result<(), Sentence> {
        if let Some(why) = cluster.why_not_linearizable() {
            self.disable();
            let template = if is_start { phrase::UNCHECKED } else { phrase::NO_LONGER_CHECKED };
            gaps.add(LINEARIZABILITY, Gap::NOT_PROMISED, &template.write(&[&why]));
            return Ok(());
        }
        if is_start && has_initial_entries(cluster) {
            self.disable();
            let text = "Linearizability is not checked, because the run began with entries on its disks.";
            gaps.add(LINEARIZABILITY, Gap::INITIAL_DATA, text);
            return Ok(());
        }
        if !cluster.has_client_events() {
            return Ok(());
        }
        for event in cluster.events() {
            match event {
                // Retries belong to the same request, which began with the first attempt.
                StepEvent::Sim(SimEvent::RequestSent { client, request, attempt: 1, .. }) => {
                    self.add_request(*client, request, gaps);
                }
                StepEvent::Sim(SimEvent::RequestAnswered(client, request, _, answer)) => {
                    self.check_answer(*client, request, answer, gaps)?;
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Turns the check off for the rest of the run, and forgets all requests.
    fn disable(&mut self) {
        *self = ClientChecker { disabled: true, ..ClientChecker::default() };
    }

    /// Records the call of a request, unless it has no key or asks for less than linearizability.
    fn add_request(&mut self, client: ClientId, request: &Request, gaps: &mut Gaps) {
        let Some((_, seq)) = request.origin else { return };
        let Some(key) = request.command.key() else { return };
        let Some(op) = Op::of(&request.command) else { return };
        self.pending.remove(&client);
        if matches!(request.read, Some(Read::Local | Read::Lease)) {
            let text = "Linearizability is not checked for reads `by local` and `by lease`, which do not ask for it.";
            gaps.add(LINEARIZABILITY, Gap::WEAK_READS, text);
            return;
        }
        self.last_id += 1;
        let id = self.last_id;
        self.pending.insert(client, PendingRequest { seq, id });
        if !self.keys.contains_key(key) {
            self.keys.insert(key.clone(), Arc::new(OnlineChecker::new(request.overwrites())));
        }
        self.checker_of(key).add_request(id, op);
    }

    /// Handles what a client has heard about its request. Ignores requests that `add_request` has not recorded.
    fn check_answer(
        &mut self,
        client: ClientId,
        request: &Request,
        answer: &Answer,
        gaps: &mut Gaps,
    ) -> Result<(), Sentence> {
        let Some(&PendingRequest { seq, id }) = self.pending.get(&client) else { return Ok(()) };
        if request.origin != Some((client, seq)) {
            return Ok(());
        }
        let Some(key) = request.command.key() else { return Ok(()) };
        match answer {
            Answer::Done(outcome) => {
                self.pending.remove(&client);
                let is_explained = self.check_outcome(key, id, outcome, gaps);
                let command = &request.command;
                // This particular mistake has a known cause, so it gets a more helpful message.
                if request.overwrites() && matches!(outcome, Err(KvError::KeyExists(_))) {
                    return Err(violation!(
                        "put-refused"(client, command),
                        "{client}'s `{command}` is refused, but with `overwrite = true` every put succeeds: expected a \
                         protocol that passes the client's request to `Store::execute`"
                    ));
                }
                if !is_explained {
                    let error = error_kind(outcome);
                    let outcome = outcome_text(outcome);
                    return Err(violation!(
                        "unexplained-answer"(client, command, key = key.to_string(), outcome, error),
                        "{client} gets {outcome} for `{command}`, but no order of all requests for {key} explains this \
                         answer together with the earlier ones"
                    ));
                }
            }
            // The client stops waiting, but the request may still take effect.
            Answer::Failed | Answer::Expired => {
                self.pending.remove(&client);
                self.checker_of(key).give_up(id);
            }
            // The client will retry, so the request stays pending.
            Answer::Redirect(_) | Answer::Busy => {}
        }
        Ok(())
    }

    /// Passes an outcome to the checker of its key. Returns false if no order explains it.
    fn check_outcome(&mut self, key: &Text, id: u64, outcome: &Outcome, gaps: &mut Gaps) -> bool {
        let checker = self.checker_of(key);
        let had_given_up = checker.has_given_up();
        let is_accepted = checker.check_answer(id, &outcome.into());
        // A checker that has given up accepts every answer, which must not count as a check.
        let is_unchecked = is_accepted && checker.has_given_up();
        if !is_unchecked {
            self.checks += 1;
        } else if !had_given_up {
            let text = format!(
                "Linearizability is no longer checked for the key {key}: so many requests overlapped that the check gave \
                 up, at {MAX_STATES} possible states."
            );
            gaps.add(LINEARIZABILITY, Gap::TOO_MANY_STATES, &text);
        }
        is_accepted
    }

    /// The checker of a key, which is copied first if another run shares it.
    fn checker_of(&mut self, key: &Text) -> &mut OnlineChecker {
        Arc::make_mut(self.keys.get_mut(key).expect("a request has named the key"))
    }
}

/// Whether a cluster that has just started has log entries from its initial disks.
fn has_initial_entries<P: Protocol>(cluster: &Cluster<P>) -> bool {
    let mut running = cluster.states().iter().flatten();
    !cluster.setup().initial_disks.is_empty() && running.any(|state| state.last_slot() > 0)
}
