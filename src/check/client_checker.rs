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
use crate::kv::{KvError, Read, Request, outcome_text};
use crate::protocol::{Answer, Protocol};
use crate::rng::StableHasher;
use crate::sim::{Cluster, SimEvent, StepEvent};
use crate::types::{ClientId, KeyMap, SortedMap, Text};

/// The name of this check, for lists of invariants.
pub const LINEARIZABILITY: &str = "linearizability";
/// What the check guarantees.
pub(super) const SENTENCE: &str =
    "A single server could have given all answers, each at some moment between request and answer.";
/// Where the guarantee is defined.
pub(super) const SECTION: &str = "Herlihy and Wing 1990";

/// Follows the requests of all clients.
#[derive(Clone, Debug, Default)]
pub(super) struct ClientChecker {
    /// Copies of a run share the keys that neither has used since.
    keys: KeyMap<Arc<OnlineChecker>>,
    /// The pending request of each client: its sequence number, and its id in `keys`.
    pending: SortedMap<ClientId, (u64, u64)>,
    last_id: u64,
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
    pub(super) fn check<P: Protocol>(&mut self, cluster: &Cluster<P>, gaps: &mut Gaps) -> Result<(), String> {
        let seen_steps = self.seen_steps.replace(cluster.steps());
        if self.disabled || cluster.is_routine_step() && seen_steps.is_some_and(|seen| seen + 1 == cluster.steps()) {
            return Ok(());
        }
        self.check_step(cluster, seen_steps.is_none(), gaps)
    }

    fn check_step<P: Protocol>(&mut self, cluster: &Cluster<P>, is_start: bool, gaps: &mut Gaps) -> Result<(), String> {
        if let Some(why) = cluster.why_not_linearizable() {
            self.disable(Gap::NOT_PROMISED, is_start, why, gaps);
            return Ok(());
        }
        if is_start
            && !cluster.setup().initial_disks.is_empty()
            && cluster.states().iter().filter_map(Option::as_ref).any(|state| state.last_slot() > 0)
        {
            self.disable(Gap::INITIAL_DATA, true, "the run began with entries on its disks", gaps);
            return Ok(());
        }
        if !cluster.has_client_events() {
            return Ok(());
        }
        for event in cluster.events() {
            match event {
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

    fn disable(&mut self, cause: &'static str, is_start: bool, why: &str, gaps: &mut Gaps) {
        *self = ClientChecker { disabled: true, ..ClientChecker::default() };
        let when = if is_start { "" } else { " after a change of the options" };
        gaps.add(LINEARIZABILITY, cause, &format!("Linearizability is not checked{when}, because {why}."));
    }

    fn add_request(&mut self, client: ClientId, request: &Request, gaps: &mut Gaps) {
        let (Some((_, seq)), Some(key), Some(op)) = (request.origin, request.command.key(), Op::of(&request.command))
        else {
            return;
        };
        self.pending.remove(&client);
        if matches!(request.read, Some(Read::Local | Read::Lease)) {
            let text = "Linearizability is not checked for reads `by local` and `by lease`, which do not ask for it.";
            return gaps.add(LINEARIZABILITY, Gap::WEAK_READS, text);
        }
        self.last_id += 1;
        let id = self.last_id;
        self.pending.insert(client, (seq, id));
        if !self.keys.contains_key(key) {
            self.keys.insert(key.clone(), Arc::new(OnlineChecker::new(request.overwrites())));
        }
        self.key(key).add_request(id, op);
    }

    fn check_answer(
        &mut self,
        client: ClientId,
        request: &Request,
        answer: &Answer,
        gaps: &mut Gaps,
    ) -> Result<(), String> {
        let pending = self.pending.get(&client).copied();
        let Some((_, id)) = pending.filter(|(seq, _)| request.origin == Some((client, *seq))) else { return Ok(()) };
        let Some(key) = request.command.key() else { return Ok(()) };
        match answer {
            Answer::Done(outcome) => {
                self.pending.remove(&client);
                let checker = self.key(key);
                let had_given_up = checker.has_given_up();
                let is_accepted = checker.check_answer(id, &outcome.into());
                if !is_accepted || !checker.has_given_up() {
                    self.checks += 1;
                } else if !had_given_up {
                    let text = format!(
                        "Linearizability is no longer checked for the key {key}: so many requests overlapped that the \
                         check gave up, at {MAX_STATES} possible states."
                    );
                    gaps.add(LINEARIZABILITY, Gap::TOO_MANY_STATES, &text);
                }
                if request.overwrites() && matches!(outcome, Err(KvError::KeyExists(_))) {
                    return Err(format!(
                        "{client}'s `{}` is refused, but with `overwrite = true` every put succeeds: expected a protocol \
                         that passes the client's request to `Store::execute`",
                        request.command
                    ));
                }
                if !is_accepted {
                    let command = &request.command;
                    let outcome = outcome_text(outcome);
                    return Err(format!(
                        "{client} gets {outcome} for `{command}`, but no order of all requests for {key} explains this \
                         answer together with the earlier ones"
                    ));
                }
            }
            Answer::Failed | Answer::Expired => {
                self.pending.remove(&client);
                self.key(key).give_up(id);
            }
            Answer::Redirect(_) | Answer::Busy => {}
        }
        Ok(())
    }

    fn key(&mut self, key: &Text) -> &mut OnlineChecker {
        Arc::make_mut(self.keys.get_mut(key).expect("a request has named the key"))
    }
}
