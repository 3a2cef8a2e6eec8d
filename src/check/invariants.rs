//! Checks the invariants of a protocol after each step of a cluster.
//!
//! An invariant depends on some parts of a node ([`Invariant::depends_on`]). After a step, only the invariants that
//! depend on a changed part are checked.
//!
//! A broken invariant is returned as data and does not panic, so that the page can show it and the run can continue.

use super::client_checker::{ClientChecker, LINEARIZABILITY, LINEARIZABILITY_CHECK};
use super::gap::{Gap, Gaps};
use super::violation::{CheckInfo, Violation};
use super::violation_kind::ViolationKind;
use crate::protocol::view::Phrase;
use crate::protocol::{Claim, Contradiction, Invariant, NodeChange, Protocol, fact, node_id, violation};
use crate::rng::StableHasher;
use crate::sim::{Cluster, SimEvent, StepEvent};
use crate::types::NodeId;

/// The most invariants that a protocol may have.
const MAX_INVARIANTS: usize = 16;

/// The name of the check that no node panics; see [`Protocol::CATCH_PANICS`].
pub const NO_PANIC: &str = "no-panic";
const NO_PANIC_CHECK: CheckInfo =
    CheckInfo { name: NO_PANIC, sentence: "A node must not panic.", section: "any protocol" };
/// Its bit in [`InvariantChecker::enabled`], above those of the protocol's invariants.
const NO_PANIC_BIT: u64 = 1 << MAX_INVARIANTS;

/// Checks invariants, and remembers what they need to know of earlier steps.
#[derive(Clone, Debug)]
pub struct InvariantChecker<P: Protocol> {
    invariant_state: P::InvariantState,
    /// A bit for each enabled invariant, in the order of [`Protocol::invariants`], and [`NO_PANIC_BIT`].
    enabled: u64,
    /// For each part of a node, a bit for each invariant that depends on it.
    dependents: [u16; 32],
    /// How often each invariant was checked. The type is small because the model checker copies it for each state.
    checks: [u32; MAX_INVARIANTS],
    /// Whether invariants are skipped if nothing has changed that they depend on.
    detects_changes: bool,
    /// `None` if linearizability is not checked.
    clients: Option<Box<ClientChecker>>,
    gaps: Gaps,
    /// The kinds of the violations so far, by the name of their invariant.
    violation_kinds: Vec<(&'static str, ViolationKind)>,
}

impl<P: Protocol> Default for InvariantChecker<P> {
    fn default() -> Self {
        InvariantChecker {
            invariant_state: P::InvariantState::default(),
            enabled: u64::MAX,
            dependents: std::array::from_fn(invariants_depending_on::<P>),
            checks: [0; MAX_INVARIANTS],
            detects_changes: true,
            clients: Some(Box::default()),
            gaps: Gaps::default(),
            violation_kinds: Vec::new(),
        }
    }
}

impl<P: Protocol> InvariantChecker<P> {
    /// What the invariants remember of earlier steps.
    pub fn invariant_state(&self) -> &P::InvariantState {
        &self.invariant_state
    }

    /// How often each invariant was checked, in the order of [`Protocol::invariants`].
    pub(crate) fn check_counts(&self) -> &[u32] {
        &self.checks[..P::invariants().len()]
    }

    /// The checks that any protocol has, unless they are off: [`LINEARIZABILITY`] and [`NO_PANIC`]. Each is described
    /// like an invariant: its name, sentence and section, and how often it was checked in a run of so many steps.
    pub(crate) fn general_checks(
        &self,
        steps: u64,
    ) -> impl Iterator<Item = (&'static str, &'static str, &'static str, u64)> {
        let clients = self.clients.as_ref().filter(|clients| clients.is_enabled());
        let linearizability = clients.map(|clients| (LINEARIZABILITY_CHECK, clients.checks()));
        let no_panic = self.checks_panics().then_some((NO_PANIC_CHECK, steps));
        let checks = linearizability.into_iter().chain(no_panic);
        checks.map(|(check, count)| (check.name, check.sentence, check.section, count))
    }

    /// What the chosen checks have left out so far.
    pub(crate) fn gaps(&self) -> &[Gap] {
        &self.gaps.0
    }

    /// The kind of the first violation of this invariant. `None` if there is no violation, or it has only a text.
    pub(crate) fn violation_kind(&self, invariant: &str) -> Option<&ViolationKind> {
        self.violation_kinds.iter().find(|(name, _)| *name == invariant).map(|(_, kind)| kind)
    }

    fn keep_kind(&mut self, invariant: &'static str, kind: ViolationKind) {
        // A user who drives the checker can go on after a violation, and then gets it in every step.
        if self.violation_kind(invariant).is_none() {
            self.violation_kinds.push((invariant, kind));
        }
    }

    /// Stops checking an invariant, since one violation usually causes many more.
    pub(super) fn stop_after_violation(&mut self, name: &'static str) {
        self.disable(name);
        self.gaps.add(name, Gap::BROKEN, &format!("After its first violation, {name} is no longer checked."));
    }

    /// Stops checking linearizability in a search that has no reads.
    pub(crate) fn stop_without_reads(&mut self) {
        let removed = self.clients.take();
        // If the check was off already, that is either intended or has a gap of its own.
        if removed.is_some_and(|clients| clients.is_enabled()) {
            self.gaps.add(LINEARIZABILITY, Gap::NO_READS, "Linearizability is not checked without reads.");
        }
    }

    fn checks_panics(&self) -> bool {
        P::CATCH_PANICS && self.enabled & NO_PANIC_BIT != 0
    }

    /// The bit of a check in `enabled`. `None` for an unknown name, and for linearizability, which `clients` controls.
    fn bit(name: &str) -> Option<u64> {
        match P::invariants().iter().position(|invariant| invariant.name == name) {
            Some(index) => Some(1 << index),
            None if P::CATCH_PANICS && name == NO_PANIC => Some(NO_PANIC_BIT),
            None => None,
        }
    }

    /// Hashes what the check of linearizability knows of earlier answers, if it is on.
    pub(crate) fn fold_answers(&self, hasher: &mut StableHasher) {
        if let Some(clients) = &self.clients {
            clients.fold(hasher);
        }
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
    pub(crate) fn check_only(&mut self, names: &[impl AsRef<str>]) -> Result<(), String> {
        let is_chosen = |check: &str| names.iter().any(|name| name.as_ref() == check);
        if !is_chosen(LINEARIZABILITY) {
            self.clients = None;
        }
        self.gaps.0.retain(|gap| is_chosen(gap.invariant));
        let mut enabled = 0;
        for name in names {
            let name = name.as_ref();
            match Self::bit(name) {
                Some(bit) => enabled |= bit,
                None if name == LINEARIZABILITY => {}
                None => return Err(unknown_invariant::<P>(name)),
            }
        }
        self.enabled = enabled;
        Ok(())
    }

    /// Stops checking this invariant.
    pub fn disable(&mut self, name: &str) {
        if name == LINEARIZABILITY {
            self.clients = None;
        }
        if let Some(bit) = Self::bit(name) {
            self.enabled &= !bit;
        }
    }

    /// Checks what the last step of the cluster has changed. Call this after every step, because invariants compare a
    /// state with earlier ones.
    ///
    /// # Errors
    ///
    /// The first broken invariant.
    pub fn check(&mut self, cluster: &Cluster<P>) -> Result<(), Violation> {
        if self.checks_panics() {
            self.check_no_panic(cluster)?;
        }
        for changed in cluster.changed_nodes().iter() {
            self.check_node(cluster, changed)?;
        }
        if cluster.changed_nodes().is_empty() {
            // `check_node` has not run, but a client may have sent a request that the invariants must know of.
            P::remember_requests(&mut self.invariant_state, cluster);
        }
        if let Some(clients) = &mut self.clients
            && let Err(sentence) = clients.check(cluster, &mut self.gaps)
        {
            let checks = clients.checks();
            let (kind, values, text) = sentence.write(&node_id);
            self.keep_kind(LINEARIZABILITY, ViolationKind { kind, values, claims: Vec::new() });
            return Err(Violation::new(LINEARIZABILITY_CHECK, text, checks, cluster));
        }
        Ok(())
    }

    /// Fails if a node has panicked in the last step.
    fn check_no_panic(&mut self, cluster: &Cluster<P>) -> Result<(), Violation> {
        for event in cluster.events() {
            if let StepEvent::Sim(SimEvent::Panicked(node, message)) = event {
                let sentence = violation!("panics"(node, message = message.to_string()), "{node} panics: {message}");
                let (kind, values, text) = sentence.write(&|id| P::node_name(cluster.config(), id));
                let (phrase, value) = Phrase::with_text(&fact!("panics"(), "panics"));
                self.keep_kind(NO_PANIC, ViolationKind { kind, values, claims: vec![phrase] });

                let claims = vec![Claim { node: Some(*node), slot: None, value }];
                // This check runs once per step.
                let checks = cluster.steps();
                return Err(Violation { claims, ..Violation::new(NO_PANIC_CHECK, text, checks, cluster) });
            }
        }
        Ok(())
    }

    /// Checks the enabled invariants that depend on what has changed in one node. If all hold, lets them remember its
    /// new state.
    fn check_node(&mut self, cluster: &Cluster<P>, changed: NodeId) -> Result<(), Violation> {
        // Unless it is narrowed down, the change covers all parts of the node.
        let mut change = NodeChange::new(changed, cluster.states(), cluster);
        if self.detects_changes {
            change.parts = P::changed_parts(&self.invariant_state, &change);
        }
        let mut affected = 0;
        for part in set_bits(change.parts.into()) {
            affected |= u64::from(self.dependents[part]);
        }
        let due = affected & self.enabled;

        for index in set_bits(due) {
            let invariant = &P::invariants()[index];
            self.checks[index] = self.checks[index].saturating_add(1);
            if let Err(contradiction) = (invariant.check)(&self.invariant_state, &change) {
                let Contradiction { text, claims } = *contradiction;
                let Invariant { name, sentence, section, .. } = *invariant;
                if let Some(kind) = ViolationKind::of_failed_check(invariant, &self.invariant_state, &change) {
                    self.keep_kind(name, kind);
                }
                let check = CheckInfo { name, sentence, section };
                return Err(Violation { claims, ..Violation::new(check, text, self.checks[index].into(), cluster) });
            }
        }
        P::remember(&mut self.invariant_state, &change);

        // An invariant that the protocol has skipped did not really pass: take back its count, and report the gap.
        if let Some((name, why)) = P::skipped_invariant(&self.invariant_state)
            && let Some(bit) = Self::bit(name)
            && due & bit != 0
        {
            self.checks[bit.trailing_zeros() as usize] -= 1;
            self.gaps.add(name, Gap::NOT_PROMISED, why);
        }
        Ok(())
    }
}

/// The indexes of the bits that are set, from the lowest.
#[inline]
fn set_bits(mut bits: u64) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        if bits == 0 {
            return None;
        }
        let lowest = bits.trailing_zeros() as usize;
        // Clears the lowest bit that is set.
        bits &= bits - 1;
        Some(lowest)
    })
}

/// A bit for each invariant that depends on the part of a node with this index.
fn invariants_depending_on<P: Protocol>(part: usize) -> u16 {
    let mut bits = 0;
    for (index, invariant) in P::invariants().iter().enumerate() {
        let depends_on_part = (invariant.depends_on >> part) & 1 != 0;
        bits |= u16::from(depends_on_part) << index;
    }
    bits
}

fn unknown_invariant<P: Protocol>(name: &str) -> String {
    let mut known: Vec<&str> = P::invariants().iter().map(|invariant| invariant.name).collect();
    known.push(LINEARIZABILITY);
    if P::CATCH_PANICS {
        known.push(NO_PANIC);
    }
    format!("{} has no invariant `{name}`: expected {}", P::VOCABULARY.title, known.join(", "))
}
