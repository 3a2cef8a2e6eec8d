//! Checks the invariants of a protocol after each step of a cluster.
//!
//! An invariant depends on some parts of a node ([`Invariant::depends_on`]). After a step, only the invariants that
//! depend on a changed part are checked.
//!
//! A broken invariant is data and no panic, so that the page can show it and the run can continue.

use super::client_checker::{self, ClientChecker, LINEARIZABILITY};
use super::gap::{Gap, Gaps};
use super::violation::Violation;
use crate::protocol::{Claim, Contradiction, Invariant, NodeChange, Protocol};
use crate::rng::StableHasher;
use crate::sim::{Cluster, SimEvent, StepEvent};
use crate::types::NodeId;

/// The most invariants that a protocol may have.
const MAX_INVARIANTS: usize = 16;

/// The name of the check that no node panics; see [`Protocol::CATCH_PANICS`].
pub const NO_PANIC: &str = "no-panic";
const NO_PANIC_SENTENCE: &str = "A node must not panic.";
const NO_PANIC_SECTION: &str = "any protocol";
const NO_PANIC_BIT: u64 = 1 << MAX_INVARIANTS;

/// Checks invariants, and remembers what they need to know of earlier steps.
#[derive(Clone, Debug)]
pub struct InvariantChecker<P: Protocol> {
    invariant_state: P::InvariantState,
    /// A bit for each enabled invariant, in the order of [`Protocol::invariants`].
    enabled: u64,
    /// For each part of a node, a bit for each invariant that depends on it.
    dependents: [u16; 32],
    /// How often each invariant was checked. Small numbers: the model checker keeps a copy for each waiting state.
    checks: [u32; MAX_INVARIANTS],
    /// Whether invariants are skipped if nothing has changed that they depend on.
    detects_changes: bool,
    /// `None` if linearizability is not checked.
    clients: Option<Box<ClientChecker>>,
    gaps: Gaps,
}

impl<P: Protocol> Default for InvariantChecker<P> {
    fn default() -> Self {
        let dependents = std::array::from_fn(|part| {
            let invariants = P::invariants().iter().enumerate();
            invariants
                .fold(0, |bits, (place, invariant)| bits | u16::from(invariant.depends_on >> part & 1 != 0) << place)
        });
        InvariantChecker {
            invariant_state: P::InvariantState::default(),
            enabled: u64::MAX,
            dependents,
            checks: [0; MAX_INVARIANTS],
            detects_changes: true,
            clients: Some(Box::default()),
            gaps: Gaps::default(),
        }
    }
}

impl<P: Protocol> InvariantChecker<P> {
    /// What the invariants remember of earlier steps.
    pub fn invariant_state(&self) -> &P::InvariantState {
        &self.invariant_state
    }

    /// How often each invariant was checked, in the order of [`Protocol::invariants`].
    pub fn check_counts(&self) -> &[u32] {
        &self.checks[..P::invariants().len()]
    }

    /// The checks that any protocol has, unless they are off: [`LINEARIZABILITY`] and [`NO_PANIC`]. Each is described
    /// like an invariant: its name, sentence and section, and how often it was checked in a run of so many steps.
    pub fn general_checks(&self, steps: u64) -> impl Iterator<Item = (&'static str, &'static str, &'static str, u64)> {
        let clients = self.clients.as_ref().filter(|clients| clients.is_enabled());
        let clients = clients
            .map(|clients| (LINEARIZABILITY, client_checker::SENTENCE, client_checker::SECTION, clients.checks()));
        clients.into_iter().chain(self.checks_panics().then_some((
            NO_PANIC,
            NO_PANIC_SENTENCE,
            NO_PANIC_SECTION,
            steps,
        )))
    }

    /// What the chosen checks have left out so far.
    pub fn gaps(&self) -> &[Gap] {
        &self.gaps.0
    }

    /// Stops checking an invariant, since one violation usually causes many more.
    pub(super) fn stop_after_violation(&mut self, name: &'static str) {
        self.disable(name);
        self.gaps.add(name, Gap::BROKEN, &format!("After its first violation, {name} is no longer checked."));
    }

    /// Stops checking linearizability in a search that has no reads.
    pub(crate) fn stop_without_reads(&mut self) {
        if self.clients.take().is_some_and(|clients| clients.is_enabled()) {
            self.gaps.add(LINEARIZABILITY, Gap::NO_READS, "Linearizability is not checked without reads.");
        }
    }

    fn checks_panics(&self) -> bool {
        P::CATCH_PANICS && self.enabled & NO_PANIC_BIT != 0
    }

    /// The bit of a check in `enabled`.
    fn bit(name: &str) -> Option<u64> {
        let place = P::invariants().iter().position(|invariant| invariant.name == name);
        place.map(|place| 1 << place).or((P::CATCH_PANICS && name == NO_PANIC).then_some(NO_PANIC_BIT))
    }

    /// Hashes what the check of linearizability knows of earlier answers, if it is on.
    pub(crate) fn fold_answers(&self, hasher: &mut StableHasher) {
        self.clients.iter().for_each(|clients| clients.fold(hasher));
    }

    /// Checks every invariant after every step from now on, even if nothing has changed that it depends on. This finds
    /// the same violations, but takes longer. Tests compare both.
    pub fn disable_change_detection(&mut self) {
        self.detects_changes = false;
    }

    /// Checks only these invariants from now on. A bug often breaks several invariants: so the one that you look for is
    /// not hidden by another that breaks earlier.
    ///
    /// # Errors
    ///
    /// One sentence if the protocol has no invariant of such a name.
    pub fn check_only(&mut self, names: &[impl AsRef<str>]) -> Result<(), String> {
        let bit = |name: &str| {
            let bit = Self::bit(name).or_else(|| (name == LINEARIZABILITY).then_some(0));
            bit.ok_or_else(|| {
                let known = P::invariants().iter().map(|invariant| invariant.name).chain([LINEARIZABILITY]);
                let known: Vec<&str> = known.chain(P::CATCH_PANICS.then_some(NO_PANIC)).collect();
                format!("{} has no invariant `{name}`: expected {}", P::VOCABULARY.title, known.join(", "))
            })
        };
        if names.iter().all(|name| name.as_ref() != LINEARIZABILITY) {
            self.clients = None;
        }
        self.gaps.0.retain(|gap| names.iter().any(|name| name.as_ref() == gap.invariant));
        self.enabled =
            names.iter().map(|name| bit(name.as_ref())).try_fold(0, |bits, one| Ok::<_, String>(bits | one?))?;
        Ok(())
    }

    /// Stops checking this invariant.
    pub fn disable(&mut self, name: &str) {
        if name == LINEARIZABILITY {
            self.clients = None;
        }
        self.enabled &= !Self::bit(name).unwrap_or(0);
    }

    /// Checks what the last step of the cluster has changed. Call this after every step, because invariants compare a
    /// state with earlier ones.
    ///
    /// # Errors
    ///
    /// The first broken invariant.
    pub fn check(&mut self, cluster: &Cluster<P>) -> Result<(), Violation> {
        if self.checks_panics() {
            check_no_panic(cluster)?;
        }
        for changed in cluster.changed_nodes().iter() {
            self.check_node(cluster, changed)?;
        }
        if cluster.changed_nodes().is_empty() {
            P::remember_requests(&mut self.invariant_state, cluster);
        }
        if let Some(clients) = &mut self.clients
            && let Err(text) = clients.check(cluster, &mut self.gaps)
        {
            let check = [LINEARIZABILITY, client_checker::SENTENCE, client_checker::SECTION];
            return Err(Violation::new(check, text, clients.checks(), cluster));
        }
        Ok(())
    }

    fn check_node(&mut self, cluster: &Cluster<P>, changed: NodeId) -> Result<(), Violation> {
        let mut change = NodeChange::new(changed, cluster.states(), cluster);
        if self.detects_changes {
            change.parts = P::changed_parts(&self.invariant_state, &change);
        }
        let mut parts = change.parts;
        let mut due = 0;
        while parts != 0 {
            due |= u64::from(self.dependents[parts.trailing_zeros() as usize]);
            parts &= parts - 1;
        }
        due &= self.enabled;
        let checked = due;
        while due != 0 {
            let place = due.trailing_zeros() as usize;
            due &= due - 1;
            let invariant = &P::invariants()[place];
            self.checks[place] = self.checks[place].saturating_add(1);
            (invariant.check)(&self.invariant_state, &change).map_err(|found| {
                let Contradiction { text, claims } = *found;
                let Invariant { name, sentence, section, .. } = *invariant;
                Violation {
                    claims,
                    ..Violation::new([name, sentence, section], text, self.checks[place].into(), cluster)
                }
            })?;
        }
        P::remember(&mut self.invariant_state, &change);
        if let Some((name, text)) = P::skipped_invariant(&self.invariant_state)
            && let Some(bit) = Self::bit(name).filter(|bit| checked & bit != 0)
        {
            self.checks[bit.trailing_zeros() as usize] -= 1;
            self.gaps.add(name, Gap::NOT_PROMISED, text);
        }
        Ok(())
    }
}

fn check_no_panic<P: Protocol>(cluster: &Cluster<P>) -> Result<(), Violation> {
    cluster.events().iter().try_for_each(|event| match event {
        StepEvent::Sim(SimEvent::Panicked(node, text, _)) => {
            let text = format!("{} panics: {text}", P::node_name(cluster.config(), *node));
            let claims = vec![Claim { node: Some(*node), slot: None, value: "panics".to_string() }];
            let check = [NO_PANIC, NO_PANIC_SENTENCE, NO_PANIC_SECTION];
            Err(Violation { claims, ..Violation::new(check, text, cluster.steps(), cluster) })
        }
        _ => Ok(()),
    })
}
