//! Runs the passes in some order until none of them makes the run smaller.

use crate::drive::replay::{Action, NumberedAction, ReplayedAction};
use crate::search::FailingRun;
use crate::search::shrink::candidate::Candidate;
use crate::search::shrink::failing_run::ConfirmedFailure;
use crate::search::shrink::harm::harms_write;
use crate::search::shrink::passes::Pass;
use crate::search::shrink::remove::Cursor;
use crate::types::SortedMap;

/// The passes of the first round, in one order per strategy. No order is best for all runs.
const FIRST_ROUND: [&[Pass]; 3] = [
    &[
        Pass::RemoveActions,
        Pass::RemoveCopies,
        Pass::RemoveRetries,
        Pass::InstantDisks,
        Pass::RemoveNodes,
        Pass::RemoveClients,
        Pass::SimplifySettings,
        Pass::SimplifyActions,
        Pass::SettleBetweenActions,
        Pass::RemovePairs,
    ],
    &[
        Pass::SimplifySettings,
        Pass::RemoveNodes,
        Pass::RemoveClients,
        Pass::RemoveActions,
        Pass::RemoveCopies,
        Pass::RemoveRetries,
        Pass::InstantDisks,
        Pass::SimplifyActions,
        Pass::SettleBetweenActions,
        Pass::RemovePairs,
    ],
    &[
        Pass::SimplifySettings,
        Pass::RemoveNodes,
        Pass::RemoveClients,
        Pass::SettleBetweenActions,
        Pass::RemoveActions,
        Pass::RemoveCopies,
        Pass::RemoveRetries,
        Pass::InstantDisks,
        Pass::SimplifyActions,
        Pass::RemovePairs,
    ],
];

/// The passes of the later rounds, in which the actions name messages as a script does.
const LATER_ROUNDS: &[Pass] = &[
    Pass::RemoveActions,
    Pass::ReplaceWithSettle,
    Pass::RemoveRetries,
    Pass::InstantDisks,
    Pass::MergeDeliveries,
    Pass::RemovePairs,
    Pass::RemoveNodes,
    Pass::SimplifySettings,
    Pass::ShortenKeys,
    Pass::RemoveClients,
];

/// A run with more actions shrinks faster if nodes and clients are removed first.
const LONG_RUN: usize = 2_000;

/// Each round repeats its passes until none of them helps. The rounds differ in how actions name a message: by the
/// action that sent it; then as the oldest message of its kind, if it is; then always as a script does.
const ROUNDS: usize = 3;

/// The highest number of hashes of rejected candidates to keep.
const MAX_REJECTED: usize = 1_000_000;

/// What a result should be like, besides short.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Goal {
    Shortest,
    /// It has keys and values like those of the page.
    PlainNames,
    /// It has such names, and harms a client's write.
    HarmedWrite,
}

/// The candidates that were replayed, by any strategy.
pub(super) struct Attempts {
    /// Whether the original run replaces disks safely. Then a candidate must, too, or a lost disk would become the
    /// cause.
    keeps_disks_safe: bool,
    pub(super) goal: Goal,
    /// The hashes of rejected candidates, so that none is replayed twice.
    rejected: SortedMap<u64, ()>,
    pub(super) trials: u64,
}

impl Attempts {
    pub(super) fn new(original: &FailingRun, goal: Goal) -> Attempts {
        Attempts { keeps_disks_safe: original.replaces_disks_safely(), goal, rejected: SortedMap::default(), trials: 0 }
    }
}

/// A strategy with the smallest run that it has reached.
pub(super) struct ShrinkStrategy {
    pub(super) run: FailingRun,
    pub(super) failure: ConfirmedFailure,
    first_round: &'static [Pass],
    round: usize,
    /// The index of the current pass in its round.
    pass: usize,
    cursor: Cursor,
    /// Whether any pass of this round has helped.
    has_helped: bool,
}

impl ShrinkStrategy {
    /// How many strategies there are.
    pub(super) const COUNT: usize = FIRST_ROUND.len();

    /// The order in which to try the strategies.
    pub(super) fn order(run: &FailingRun) -> [usize; ShrinkStrategy::COUNT] {
        if run.actions.len() > LONG_RUN { [1, 0, 2] } else { [0, 1, 2] }
    }

    /// Starts a strategy. Returns `None` if the run does not fail.
    pub(super) fn start(run: &FailingRun, strategy: usize) -> Option<ShrinkStrategy> {
        let failure = run.replay()?;
        let run = run.clone().trim(&failure);
        let first_round = FIRST_ROUND[strategy];
        Some(ShrinkStrategy {
            run,
            failure,
            first_round,
            round: 0,
            pass: 0,
            cursor: Cursor::default(),
            has_helped: false,
        })
    }

    pub(super) fn action_count(&self) -> usize {
        self.run.actions.len()
    }

    /// Tries the next candidate, or goes to the next pass. Returns how many steps were simulated, or `None` at the end.
    pub(super) fn try_next(&mut self, attempts: &mut Attempts) -> Option<u64> {
        let passes = match self.round {
            0 => self.first_round,
            1..ROUNDS => LATER_ROUNDS,
            _ => return None,
        };
        let pass = match passes[self.pass] {
            Pass::ShortenKeys if attempts.goal != Goal::Shortest => Pass::PlainNames,
            pass => pass,
        };
        let Some(candidate) = pass.next(&self.run, &mut self.cursor) else {
            self.start_next_pass(passes.len(), attempts);
            return Some(0);
        };
        let (accepted, steps) = match candidate {
            Candidate::Try(run) => self.try_candidate(run, attempts),
            Candidate::Skip => (false, 0),
        };
        pass.advance(&mut self.cursor, accepted);
        self.has_helped |= accepted;
        Some(steps)
    }

    /// After the last of the `passes`, repeats the round if it has helped, and otherwise starts the next round.
    fn start_next_pass(&mut self, passes: usize, attempts: &mut Attempts) {
        self.cursor = Cursor::default();
        self.pass = (self.pass + 1) % passes;
        if self.pass > 0 {
            return;
        }
        if self.has_helped {
            self.has_helped = false;
            return;
        }
        self.round += 1;
        let still_fails = match self.round {
            1 => self.rename_messages(attempts, |action| matches!(action, Action::Oldest { .. })),
            2 => self.rename_messages(attempts, |_| true),
            _ => true,
        };
        if !still_fails {
            self.round = ROUNDS;
        }
    }

    /// Names messages as a script does, if the new action `fits`. Returns false if the run no longer fails then.
    fn rename_messages(&mut self, attempts: &mut Attempts, fits: impl Fn(&Action) -> bool) -> bool {
        let renamed = |done: &ReplayedAction| {
            let action = if fits(&done.script_action) { &done.script_action } else { &done.action.action };
            NumberedAction { number: done.action.number, action: action.clone() }
        };
        let actions = self.failure.done.iter().map(renamed).collect();
        let (accepted, _) = self.try_candidate(FailingRun { actions, ..self.run.clone() }, attempts);
        accepted
    }

    /// Replays a candidate that is not known to pass, and keeps it if it fails. Returns whether it was kept, and how
    /// many steps were simulated.
    fn try_candidate(&mut self, candidate: FailingRun, attempts: &mut Attempts) -> (bool, u64) {
        let hash = candidate.hash();
        if attempts.rejected.get(&hash).is_some() {
            return (false, 0);
        }
        attempts.trials += 1;
        // A candidate with fewer actions may need more steps, but not many more.
        let max_steps = self.failure.steps.saturating_mul(2).saturating_add(1_000);
        let (failure, steps) = candidate.replay_within(max_steps);
        if let Some(failure) = failure {
            let run = candidate.trim(&failure);
            let has_another_cause = attempts.keeps_disks_safe && !run.replaces_disks_safely();
            let spares_write = attempts.goal == Goal::HarmedWrite && !harms_write(&run, &failure);
            if !has_another_cause && !spares_write {
                self.run = run;
                self.failure = failure;
                return (true, steps);
            }
        }
        if attempts.rejected.len() >= MAX_REJECTED {
            attempts.rejected = SortedMap::default();
        }
        attempts.rejected.insert(hash, ());
        (false, steps)
    }
}
