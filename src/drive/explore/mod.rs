//! A model checker: from any state of a cluster, it tries every order in which things can happen, within
//! [bounds](Bounds).
//!
//! A *move* is something that can happen next: a message arrives, a timer fires, a client sends a request, a node
//! crashes. The model checker tries every move in each state, regardless of virtual time, and checks the invariants
//! after each. It recognizes states by a fingerprint of 64 bits (see `outline.rs`), and explores each state only once.
//! For `n` states, two of them have the same fingerprint with a probability of about n²/2⁶⁵. For ten million states,
//! this is less than 3 in a million.
//!
//! Two reductions leave out states without missing a violation: *symmetry* (states that differ only in node ids count
//! as one) and *partial order reduction* (messages without effect are ignored).
//!
//! Few moves are simulated: the effect of most is known from a state that differs only in its messages (`memo.rs`).
//!
//! Breadth-first search finds the shortest violation. Depth-first search needs less memory. Random walks reach deeper
//! states than a complete search, but prove nothing.

mod bounds;
mod expander;
mod frontier;
mod memo;
mod moves;
mod outline;
#[cfg(not(target_arch = "wasm32"))]
mod parallel;
mod possible_moves;
mod random_walk;
mod state;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod visited;
mod workspace;

use crate::check::{CheckedCluster, Gap, Gaps, InvariantChecker, Violation};
use crate::protocol::explore::Explorable;
use crate::sim::{Cluster, Step};

pub use bounds::Bounds;

use bounds::SearchSpace;
use expander::{Expander, ExpansionError, Expansions, Shared};
use frontier::Frontier;
use memo::Memo;
use moves::Move;
use outline::{Outline, link_factors};
use state::{MoveError, State, renamings};
use visited::Tree;
use workspace::Workspace;

/// The order in which states are explored.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Search {
    /// Breadth-first: finds the violation with the fewest moves.
    Breadth,
    /// Depth-first. With a bound of depth, this may miss states: a state that is first found by a detour may be too
    /// deep to explore further.
    Depth,
    /// One random walk after another, drawn from this seed. This never ends without a violation, unless the limit of
    /// states is reached.
    Random(u64),
}

/// The status of an exploration.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Status {
    /// There are more states to explore.
    Running,
    /// All states within the bounds were explored, and no invariant is broken.
    Exhausted,
    /// An invariant is broken, see `Explorer::found`.
    Found,
    /// The limit of states was reached.
    Full,
}

impl Status {
    /// The name of the status in data for programs.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Status::Running => "running",
            Status::Exhausted => "exhausted",
            Status::Found => "found",
            Status::Full => "full",
        }
    }
}

/// The size of an exploration so far.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ExploreProgress {
    /// The number of different states.
    pub states: u64,
    /// The number of moves that were tried.
    pub moves: u64,
    /// The depth of the state that was explored last, in moves.
    pub depth: u16,
    /// The number of states that are found but not explored.
    pub waiting: u64,
    /// The memory for the set of visited states, in bytes. Caches are not included.
    pub bytes: u64,
}

/// A schedule that breaks an invariant.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ErrorTrace {
    /// The broken invariant.
    pub violation: Violation,
    /// The steps from the first state of the exploration. The last one breaks the invariant.
    pub steps: Vec<Step>,
    /// The number of moves that consist of these steps.
    pub moves: u64,
}

/// What a thread keeps from one state to the next.
struct Worker<P: Explorable> {
    expander: Expander,
    workspace: Workspace<P>,
}

impl<P: Explorable> Worker<P> {
    fn new(space: &SearchSpace, root: &State<P>) -> Self {
        let mut workspace = Workspace::new(space, root);
        Worker { expander: Expander::new(space, &mut workspace), workspace }
    }
}

/// An exploration, which can advance in slices.
pub(crate) struct Explorer<P: Explorable> {
    space: SearchSpace,
    search: Search,
    root: State<P>,
    /// The steps that led from the given cluster to `root`.
    root_steps: Vec<Step>,
    tree: Tree,
    frontier: Frontier,
    memo: Memo,
    /// One for each thread; at least one.
    workers: Vec<Worker<P>>,
    /// A buffer for the successors of one state.
    expansions: Expansions,
    /// The number of random walks.
    walks: u64,
    status: Status,
    found: Option<ErrorTrace>,
}

/// Without the states: they are millions, and the code to print them would be in the wasm package for each protocol.
impl<P: Explorable> std::fmt::Debug for Explorer<P> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Explorer")
            .field("status", &self.status)
            .field("moves", &self.frontier.moves)
            .finish_non_exhaustive()
    }
}

impl<P: Explorable> Explorer<P> {
    /// Creates an exploration that starts in the present state of a cluster. `checker` must have checked all its steps
    /// so far.
    ///
    /// # Errors
    ///
    /// One sentence if the model checker does not support this state or these bounds.
    pub(crate) fn new(
        mut cluster: Cluster<P>,
        mut checker: InvariantChecker<P>,
        bounds: Bounds,
        search: Search,
    ) -> Result<Self, String> {
        let bounds = bounds.checked(&cluster.network().links)?;
        if !bounds.invariants.is_empty() {
            checker.check_only(&bounds.invariants)?;
        }
        if !bounds.checks_linearizability() {
            checker.stop_without_reads();
        }
        cluster.stop_recording();
        let renamings = renamings(&cluster, &bounds);
        let link_factors = link_factors(&renamings);
        let overwrites = cluster.setup().client.overwrites();
        let mut root_steps = Some(Vec::new());
        let root = State::new(CheckedCluster::resume(cluster, checker), &mut root_steps)?;
        let mut explorer = Explorer {
            memo: if bounds.allows_memo() { Memo::new() } else { Memo::default() },
            space: SearchSpace { bounds, renamings, link_factors, overwrites },
            search,
            root,
            root_steps: root_steps.unwrap_or_default(),
            tree: Tree::new(),
            frontier: Frontier::default(),
            workers: Vec::new(),
            expansions: Expansions::default(),
            walks: 0,
            status: Status::Running,
            found: None,
        };
        explorer.start();
        Ok(explorer)
    }

    /// Makes the root the only visited state.
    fn start(&mut self) {
        let mut outline = Outline::default();
        self.root.outline(&self.space, &mut outline);
        let is_depth_first = self.search == Search::Depth;
        self.tree = Tree::new();
        self.frontier = Frontier::new(outline.fingerprint(&self.space), is_depth_first);
        self.workers = vec![Worker::new(&self.space, &self.root)];
    }

    /// Continues until at least this many more moves were tried, or the exploration is over.
    pub(crate) fn advance(&mut self, moves: u64) -> Status {
        self.repeat(moves, |explorer| match explorer.search {
            Search::Random(seed) => explorer.walk(seed),
            Search::Breadth | Search::Depth => explorer.expand_next(),
        })
    }

    /// Repeats `step` until it has tried this many moves, or the exploration is over.
    fn repeat(&mut self, mut moves: u64, step: impl Fn(&mut Self)) -> Status {
        while self.status == Status::Running && moves > 0 {
            let before = self.frontier.moves;
            step(self);
            // The count falls if the search starts again.
            moves = moves.saturating_sub(self.frontier.moves.saturating_sub(before));
        }
        self.status
    }

    /// Changes the limit of states. An exploration that had reached its limit can continue.
    pub(crate) fn set_max_states(&mut self, states: u32) {
        self.space.bounds.states = states;
        if self.status == Status::Full && self.frontier.fingerprints.len() < states as usize {
            self.status = Status::Running;
        }
    }

    /// The status.
    pub(crate) fn status(&self) -> Status {
        self.status
    }

    /// The size so far.
    pub(crate) fn progress(&self) -> ExploreProgress {
        ExploreProgress {
            states: self.frontier.fingerprints.len() as u64,
            moves: self.frontier.moves,
            depth: self.frontier.depth,
            waiting: self.frontier.waiting.len() as u64,
            bytes: self.visited_bytes(),
        }
    }

    fn visited_bytes(&self) -> u64 {
        self.tree.bytes() + self.frontier.fingerprints.bytes()
    }

    /// The most memory that the tables need in addition while they grow.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn bytes_to_grow(&self) -> u64 {
        let queue = (self.frontier.waiting.len() * size_of::<u32>()) as u64;
        self.visited_bytes() + 2 * (queue + self.memo.table_bytes())
    }

    /// The schedule that breaks an invariant, if the status is [`Status::Found`].
    pub(crate) fn found(&self) -> Option<&ErrorTrace> {
        self.found.as_ref()
    }

    /// What the chosen checks have left out in any state so far.
    pub(crate) fn gaps(&self) -> Vec<Gap> {
        let mut gaps = Gaps::default();
        for worker in &self.workers {
            gaps.add_all(&worker.workspace.gaps.0);
        }
        gaps.add_all(self.root.checked.checker.gaps());
        gaps.0
    }

    /// How many permutations of the node ids count as equal; 1 without symmetry.
    pub(crate) fn renamings(&self) -> usize {
        self.space.renamings.len()
    }

    /// Tries all moves of the next state.
    fn expand_next(&mut self) {
        let Some(id) = self.frontier.next() else {
            self.status = Status::Exhausted;
            return;
        };
        self.memo.reserve(1, self.visited_bytes());
        let shared = Shared { space: &self.space, tree: &self.tree, memo: &self.memo };
        let Worker { expander, workspace } = &mut self.workers[0];
        expander.expand(shared, workspace, id, &mut self.expansions);
        self.frontier.add(&self.tree, &self.space.bounds, &mut self.expansions);
        self.absorb_frontier();
    }

    /// Takes over the states that the frontier has added, and the reason why it has stopped.
    fn absorb_frontier(&mut self) {
        self.tree.append(&mut self.frontier.added);
        if std::mem::take(&mut self.frontier.is_full) {
            self.status = Status::Full;
        }
        match self.frontier.failure.take() {
            Some(ExpansionError::Broken(path)) => self.report(&path),
            Some(ExpansionError::Diverged) => {
                assert!(self.memo.is_on(), "a protocol must be deterministic, but the same moves had other effects");
                // The hashes of the protocol leave out something that matters, so the memo may have been wrong.
                self.memo = Memo::default();
                self.status = Status::Running;
                self.start();
            }
            None => {}
        }
    }

    /// Ends the exploration with a path that breaks an invariant. Replays the path to record its steps.
    fn report(&mut self, path: &[Move]) {
        let mut state = self.root.fork();
        let mut trace = Some(self.root_steps.clone());
        let result = path.iter().try_for_each(|next| state.apply(&self.space, *next, &mut trace));
        let Err(MoveError::Broken(violation)) = result else { panic!("the same path breaks the same invariant") };
        self.found = Some(ErrorTrace { violation, steps: trace.unwrap_or_default(), moves: path.len() as u64 });
        self.status = Status::Found;
    }
}
