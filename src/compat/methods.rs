//! Old names of methods and associated constants, and traits that a type used to implement.

use std::sync::Arc;

use crate::check::linearizability::{Answer, OnlineChecker, Op};
use crate::check::{InvariantChecker, RequestLog, Violation};
use crate::drive::explore::{Bounds, Explorer};
use crate::drive::fault_run::FaultRun;
use crate::drive::replay::{NumberedAction, Renumber};
use crate::kv::{Command, Read, Request};
use crate::metrics::{Distribution, Histogram, MetricsCollector};
use crate::playground::Playground;
use crate::playground::settings::Settings;
use crate::playground::timeline::{
    BranchScript, Moment, NextStep, ObservedRun, PlayedLine, RecordedStep, RunState, Timeline,
};
use crate::playground::view::OptionCard;
use crate::protocol::explore::Explorable;
use crate::protocol::view::{DescribeMessage, EventText};
use crate::protocol::{Bug, Bugs, Effects, Protocol};
use crate::protocols::multi_paxos::MultiPaxos;
use crate::protocols::single_server::SingleServer;
use crate::quorum::VoteResult;
use crate::raft::{Base, Log, Members, Raft, TlaVariables};
use crate::rng::StableHasher;
use crate::scenario::{Failure, Observer, Run, Scenario, ScriptAction, ScriptPosition, StepOutcome};
use crate::sim::faults::{FaultConfig, FaultKind};
use crate::sim::{
    Cluster, ClusterSnapshot, Disk, Flight, FlightView, Link, LinkTable, Refused, Setup, Step, StepEvent,
};
use crate::types::{ClientId, LogIndex, NodeId, NodeSet, Process, Renaming, Term, Time};

methods! {
    InvariantChecker<P> where [P: Protocol] {
        witness = invariant_state(self: &Self) -> &P::InvariantState;
        looks = check_counts(self: &Self) -> &[u32];
        look_at_everything = disable_change_detection(self: &mut Self);
        leave_out = disable(self: &mut Self, name: &str);
        look = check(self: &mut Self, cluster: &Cluster<P>) -> Result<(), Violation>;
    }
    RequestLog {
        take_note = record_step[P: Protocol](self: &mut Self, cluster: &Cluster<P>);
    }
    Bounds {
        looks_for = targets(self: &Self, invariant: &str) -> bool;
    }
    Explorer<P> where [P: Explorable] {
        remember = set_max_states(self: &mut Self, states: u32);
        namings = renamings(self: &Self) -> usize;
    }
    OnlineChecker {
        asked = add_request(self: &mut Self, id: u64, op: Op);
        lost = give_up(self: &mut Self, id: u64);
        answered = check_answer(self: &mut Self, id: u64, answer: &Answer) -> bool;
    }
    Renumber {
        deeds = actions(self: Self, actions: &[NumberedAction]) -> Vec<NumberedAction>;
    }
    FaultRun<P> where [P: Protocol] {
        only = check_only(self: Self, invariant: &str) -> Result<Self, String>;
    }
    Request {
        unasked = without_client(command: Command) -> Arc<Self>;
        reading = with_read(client: ClientId, seq: u64, command: Command, read: Read) -> Arc<Self>;
    }
    Histogram {
        show = distribution(self: &Self) -> Distribution;
    }
    MetricsCollector {
        take_note = record_step[P: Protocol](self: &mut Self, cluster: &Cluster<P>);
    }
    Playground {
        reach = advance_to(self: &mut Self, when: Moment) -> Result<(), Refused>;
        take = apply_step(self: &mut Self, step: Step) -> Result<(), Refused>;
        choices = options(self: &Self) -> Vec<OptionCard>;
        read_step = parse_step(self: &Self, text: &str) -> Result<Step, Refused>;
        seek_exact = seek_moment(self: &mut Self, when: Moment) -> Result<(), Refused>;
        back = step_back(self: &mut Self) -> Result<bool, Refused>;
        earlier_mark = previous_key_event(self: &Self) -> Option<u64>;
        later_mark = next_key_event(self: &Self) -> Option<u64>;
        is_mark = is_key_event(self: &Self) -> bool;
        exact = exact_moment(self: &Self) -> Moment;
        known = branch_script(self: &Self, id: u32) -> Result<BranchScript<'_>, Refused>;
        adopt = import_branch(self: &mut Self, other: Playground, name: &str, scenario: usize) -> Result<(), Refused>;
        branch = current_branch(self: &Self) -> u32;
        is_broken = has_violation(self: &Self) -> bool;
        cue = mark_line_played(self: &mut Self, line: usize, from: u64);
        cues = played_lines(self: &Self) -> &[PlayedLine];
    }
    Bugs {
        named = parse(all: &[Bug], text: &str) -> Result<Bugs, String>;
    }
    Effects<P> where [P: Protocol] {
        unwatched = without_notes() -> Self;
    }
    Log {
        last_up_to = find_conflict_by_term(self: &Self, index: LogIndex, term: Term) -> LogIndex;
        at = base_at(self: &Self, index: LogIndex) -> Option<Base>;
        is_covered_by = allows_vote_for(self: &Self, last_term: Term, last_index: LogIndex) -> bool;
    }
    Members {
        standing = vote_result(self: &Self, granted: NodeSet, refused: NodeSet) -> VoteResult;
        reached = reached_by_majority[T: Ord + Copy + Default](self: &Self, value_of: impl Fn(NodeId) -> T) -> T;
        left = after_joint(self: &Self) -> Self;
        is_far_from = needs_joint(self: &Self, voters: NodeSet) -> bool;
        is_sound = is_valid(self: &Self) -> bool;
    }
    Raft {
        variables = tla_variables(self: &Self) -> TlaVariables<'_>;
    }
    ScriptAction {
        looks = is_check(self: &Self) -> bool;
    }
    Run {
        go = play(self: &mut Self, observer: Observer<'_>) -> Result<(), Failure>;
        next = step_until(self: &mut Self, until: Time, observer: Observer<'_>) -> Result<StepOutcome, Failure>;
        place = script_position(self: &Self) -> ScriptPosition;
        earlier = seek_previous_key_event(self: &mut Self) -> Result<bool, Refused>;
        later = seek_next_key_event(self: &mut Self) -> Result<bool, Refused>;
        adopt = import_branch(self: &mut Self, scenario: &Scenario, name: &str) -> Result<(), Refused>;
    }
    Scenario {
        of = from_run(cluster: &Playground) -> Scenario;
    }
    Settings {
        spelled_out = expand_preset(self: Self) -> Self;
        innocent = without_unsafe_options(self: Self) -> Self;
        is_guilty = is_unsafe_option(name: &str) -> bool;
    }
    Cluster<P> where [P: Protocol] {
        put_away = snapshot(self: &Self, base: Option<&ClusterSnapshot<P>>, changed: NodeSet) -> ClusterSnapshot<P>;
        take_up = restore(self: &mut Self, snapshot: &ClusterSnapshot<P>, base: &ClusterSnapshot<P>, changed: NodeSet);
        is_even = is_symmetric(self: &Self) -> bool;
        fold_world = fold_environment(self: &Self, hasher: &mut StableHasher);
        doors = client_endpoints(self: &Self) -> &[NodeId];
        facts = events(self: &Self) -> &[StepEvent<P>];
        touched = changed_nodes(self: &Self) -> NodeSet;
        concerns_clients = has_client_events(self: &Self) -> bool;
        kept = fork(self: &Self) -> Self;
    }
    Disk<P> where [P: Protocol] {
        fold_waiting = fold_pending_writes(self: &Self, hasher: &mut StableHasher);
    }
    StepEvent<P> where [P: Protocol] {
        is_told = has_text(self: &Self) -> bool;
        tell = describe(self: &Self, name: &dyn Fn(NodeId) -> String) -> Option<(Option<Process>, EventText)>;
    }
    Flight<M> where [M: DescribeMessage] {
        seen = view(self: &Self) -> FlightView;
    }
    LinkTable {
        isolated = is_isolated(self: &Self, id: NodeId) -> bool;
        duplicates = any_duplication(self: &Self) -> bool;
    }
    FaultConfig {
        everything = all() -> FaultConfig;
        drawn = random(seed: u64, needed: &[FaultKind]) -> FaultConfig;
        hasty = rapid(self: Self) -> FaultConfig;
        usually = with_final_steps(self: Self, steps: Vec<Step>) -> FaultConfig;
        fixing = with_fixed_options(self: Self, names: Vec<String>) -> FaultConfig;
    }
    PlayedLine {
        did = includes(self: &Self, recorded: &RecordedStep) -> bool;
    }
    ObservedRun<P> where [P: Protocol] {
        parts = fork_cluster(self: &Self) -> (Cluster<P>, InvariantChecker<P>);
        looks = check_counts(self: &Self) -> &[u32];
        told = event_count(self: &Self) -> u64;
        lost_lately = recently_lost(self: &Self) -> impl Iterator<Item = &(Time, FlightView)>;
    }
    Timeline<M> where [M: RunState] {
        seek_exact = seek_moment(self: &mut Self, when: Moment) -> Result<(), Refused>;
        back = step_back(self: &mut Self) -> Result<bool, Refused>;
        earlier_mark = previous_key_event(self: &Self) -> Option<u64>;
        later_mark = next_key_event(self: &Self) -> Option<u64>;
        is_mark = is_key_event(self: &Self) -> bool;
        undoes = step_to_undo(self: &Self) -> Option<&RecordedStep>;
        cues = played_lines(self: &Self) -> &[PlayedLine];
        cue = mark_line_played(self: &mut Self, line: usize, from: u64);
        exact = exact_moment(self: &Self) -> Moment;
        current = current_branch(self: &Self) -> u32;
        count = branch_count(self: &Self) -> u64;
        known = branch_script(self: &Self, id: u32) -> Result<BranchScript<'_>, Refused>;
        common = common_steps(self: &Self, left: u32, right: u32) -> Result<u64, Refused>;
        glance = branch_copy_at(self: &Self, id: u32, steps: u64) -> Result<Self, Refused>;
        next_known = next_known_step(self: &Self) -> Option<NextStep>;
        adopt = import_branch(self: &mut Self, other: Timeline<M>, name: &str, scenario: usize);
        since = last_event_at(self: &Self) -> Time;
        due = next_event_at(self: &Self) -> Option<Time>;
        reach = advance_to(self: &mut Self, when: Moment) -> Result<(), Refused>;
    }
    ClientId {
        slot = index(self: Self) -> usize;
    }
    Renaming {
        among = all_within(groups: &[NodeSet], limit: usize) -> Vec<Renaming>;
    }
    NodeId {
        slot = index(self: Self) -> usize;
    }
}

impl Bounds {
    #[doc(hidden)]
    #[deprecated = "use `MAX_EXTRA_STEPS`"]
    pub const MOST_WISHES: usize = Self::MAX_EXTRA_STEPS;
}

impl Renaming {
    #[doc(hidden)]
    #[deprecated = "use `IDENTITY`"]
    pub const OWN: Renaming = Self::IDENTITY;
}

#[expect(clippy::derivable_impls, reason = "only old programs need it")]
impl Default for Link {
    fn default() -> Link {
        Link { cut: false, rules: None }
    }
}

/// The name, the sentence and the section of a check, and how often it ran.
type Check = (&'static str, &'static str, &'static str, u64);

impl<P: Protocol> InvariantChecker<P> {
    #[doc(hidden)]
    #[deprecated = "use `general_checks`"]
    pub fn judged(&self) -> Option<Check> {
        self.general_checks(0).find(|check| check.0 == crate::check::LINEARIZABILITY)
    }

    #[doc(hidden)]
    #[deprecated = "use `disable(LINEARIZABILITY)`"]
    pub fn leave_clients(&mut self) {
        self.disable(crate::check::LINEARIZABILITY);
    }
}

impl<P: Protocol> ObservedRun<P> {
    #[doc(hidden)]
    #[deprecated = "use `general_checks`"]
    pub fn judged(&self) -> Option<Check> {
        self.general_checks().find(|check| check.0 == crate::check::LINEARIZABILITY)
    }
}

impl Settings {
    #[doc(hidden)]
    #[deprecated = "use `setup`"]
    pub fn raft(&self) -> Result<Setup<Raft>, Refused> {
        Ok(self.setup()?)
    }

    #[doc(hidden)]
    #[deprecated = "use `setup`"]
    pub fn multi_paxos(&self) -> Result<Setup<MultiPaxos>, Refused> {
        Ok(self.setup()?)
    }

    #[doc(hidden)]
    #[deprecated = "use `setup`"]
    pub fn single_server(&self) -> Result<Setup<SingleServer>, Refused> {
        Ok(self.setup()?)
    }
}

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use crate::playground::Playground;
    use crate::playground::tla_trace::TlaTrace;
    use crate::raft::Raft;
    use crate::sim::{Cluster, Refused};

    methods! {
        Playground {
            specify = record_tla_step(self: &Self, trace: &mut TlaTrace) -> Result<(), Refused>;
        }
        TlaTrace {
            take_note = record_step(self: &mut Self, cluster: &Cluster<Raft>) -> Result<(), Refused>;
        }
    }
}

mod search {
    use crate::drive::replay::TimedStep;
    use crate::playground::explain::Record;
    use crate::playground::settings::Settings;
    use crate::playground::timeline::ObservedRun;
    use crate::playground::{LinearizabilityReport, Playground};
    use crate::protocol::Protocol;
    use crate::scenario::Scenario;
    use crate::search::bug_recipes::BugRecipe;
    use crate::search::{
        Exploration, ExploreStatus, FailedSeed, FailingRun, Fuzzer, FuzzerStatus, SeedRun, Shrinker, SwarmConfig,
    };
    use crate::sim::Refused;
    use crate::types::Time;

    methods! {
        FailingRun {
            of = from_scenario(scenario: &Scenario) -> Result<FailingRun, Refused>;
            recorded = from_steps(
                settings: &Settings, steps: &[TimedStep], end: Time, invariant: &str
            ) -> Result<FailingRun, Refused>;
        }
        SwarmConfig {
            start_without = start_without_bug(self: &Self, seed: u64) -> Result<SeedRun, Refused>;
        }
        FailedSeed {
            property = invariant(self: &Self) -> &str;
            case = failing_run(self: &Self) -> Option<Result<FailingRun, Refused>>;
        }
        Shrinker {
            property = invariant(self: &Self) -> &str;
            case = shortest_run(self: &Self) -> &FailingRun;
        }
        Exploration {
            widen = double_max_states(self: &mut Self);
            outlook = status(self: &Self) -> ExploreStatus;
        }
        Playground {
            judge = check_linearizability(self: &Self, steps: u64) -> LinearizabilityReport;
        }
        Record {
            begin = start[P: Protocol](run: &ObservedRun<P>) -> Record;
            take_note = record_step[P: Protocol](self: &mut Self, run: &ObservedRun<P>, step: String);
        }
        Fuzzer {
            suited = with_recipe(config: SwarmConfig, seed: u64) -> Result<Fuzzer, Refused>;
            pass = skip_failure(self: &mut Self) -> Result<(), Refused>;
            standing = status(self: &Self) -> FuzzerStatus;
        }
        BugRecipe {
            chosen = apply_to(self: &Self, settings: Settings) -> Result<Settings, Refused>;
        }
    }
}

#[doc(hidden)]
impl crate::protocol::FullBuild {
    /// Always true.
    pub const HERE: bool = true;

    /// Never fails.
    pub fn get() -> Result<Self, String> {
        Ok(Self)
    }
}
