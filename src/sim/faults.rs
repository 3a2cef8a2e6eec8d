//! Random faults for a run.
//!
//! A plan is a list of steps with their times, drawn from a seed: crashes, pauses, cut links, lost messages, slow
//! disks, clocks that drift. If the protocol has admin commands, operators also change members and options at bad
//! times. At the end, all faults are repaired, so that the cluster must make progress again.

use crate::protocol::{AdminCommand, Protocol};
use crate::rng::{Purpose, Ratio, Rng};
use crate::sim::{Drift, LinkRules, Links, Rule, Step};
use crate::types::{MAX_NODES, NodeId, NodeSet, Span, Spread, Time};

/// A step and its time.
pub(crate) type PlannedStep = (Time, Step);

/// Options and values that operators may set, see [`Protocol::FUZZED_OPTIONS`].
type Options<'a> = &'a [(&'static str, &'static str)];

/// The least time between two moments with faults, in milliseconds.
const MIN_GAP_MS: u64 = 10;
/// Each plan picks one of these, and adds a random time below it to each gap.
const EXTRA_GAPS_MS: [u64; 3] = [40, 150, 600];
/// The same for a [rapid](FaultConfig::rapid) plan.
const RAPID_EXTRA_GAPS_MS: [u64; 3] = [10, 25, 60];
/// A node that restarts at once is down for less than this.
const QUICK_RESTART_MS: u64 = 12;
/// Operators act at one in this many moments.
const MOMENTS_PER_ADMIN_ACTION: u64 = 5;
/// At one in this many of their actions, they also start a node.
const ADMIN_ACTIONS_PER_NEW_NODE: u64 = 20;
/// The maximum number of nodes that operators start.
const MAX_NEW_NODES: u8 = 2;

/// Plans faults of all kinds until `end`, when they are repaired. Depending on the seed, there are 3 to 30 per second.
///
/// Some steps may turn out to be impossible, such as the crash of a node that is down. The caller should skip them.
pub fn plan<P: Protocol>(seed: u64, nodes: u8, end: Time) -> Vec<PlannedStep> {
    plan_with::<P>(seed, nodes, end, &FaultConfig::all())
}

/// Like [`plan`], but only with the faults that `config` allows.
pub fn plan_with<P: Protocol>(seed: u64, nodes: u8, end: Time, config: &FaultConfig) -> Vec<PlannedStep> {
    let mut plan = draw_plan(seed, nodes, &config.open_options::<P>(), end, config);
    let recovery = P::RECOVERY_OPTIONS.iter().map(|(name, value)| Step::Set((*name).into(), (*value).into()));
    plan.extend(recovery.chain(config.final_steps.iter().cloned()).map(|step| (end, step)));
    plan
}

/// Like [`plan`], but without operators.
pub fn plan_without_admin(seed: u64, nodes: u8, end: Time) -> Vec<PlannedStep> {
    draw_plan(seed, nodes, &[], end, &FaultConfig::all())
}

/// Which faults can happen in a run.
///
/// A run with only some kinds of faults finds other bugs than a run with all of them. A queue, for example, grows
/// longer if no crash empties it (Groce et al., Swarm Testing, ISSTA 2012).
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FaultConfig {
    /// One bit for each [`FaultKind`].
    kinds: u32,
    /// The options that operators do not change.
    fixed_options: Vec<String>,
    /// Whether faults follow each other quickly.
    rapid: bool,
    /// Steps to take when all faults are repaired.
    final_steps: Vec<Step>,
    /// Whether the run also has faults that look at the cluster. They are not part of the plan.
    pub(crate) is_aimed: bool,
}

/// A kind of fault.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FaultKind {
    /// Nodes crash, sometimes during a write.
    Crash,
    /// Nodes are paused.
    Pause,
    /// Links are cut.
    Cut,
    /// Messages are lost.
    Loss,
    /// Messages arrive twice.
    Duplication,
    /// Messages arrive out of order.
    Reordering,
    /// Links are slow.
    Latency,
    /// Disks are slow.
    Disk,
    /// Clocks run fast or slow.
    Drift,
    /// The main timers of all nodes fire at the same time, or far apart.
    Timers,
    /// Operators add and remove members, and start new nodes.
    Members,
    /// Operators send other admin commands.
    AdminCommands,
    /// Operators change options.
    Options,
}

impl FaultKind {
    /// Its bit in [`FaultConfig::kinds`].
    fn bit(self) -> u32 {
        1 << self as u32
    }
}

const KINDS: [FaultKind; 13] = [
    FaultKind::Crash,
    FaultKind::Pause,
    FaultKind::Cut,
    FaultKind::Loss,
    FaultKind::Duplication,
    FaultKind::Reordering,
    FaultKind::Latency,
    FaultKind::Disk,
    FaultKind::Drift,
    FaultKind::Timers,
    FaultKind::Members,
    FaultKind::AdminCommands,
    FaultKind::Options,
];

impl FaultConfig {
    /// All kinds of faults.
    pub fn all() -> FaultConfig {
        FaultConfig {
            kinds: u32::MAX,
            fixed_options: Vec::new(),
            rapid: false,
            final_steps: Vec::new(),
            is_aimed: false,
        }
    }

    /// A random half of all kinds, and all kinds in `needed`.
    pub fn random(seed: u64, needed: &[FaultKind]) -> FaultConfig {
        let rng = Rng::new(seed);
        let mut kinds = 0;
        for kind in KINDS {
            // `Draws` counts from 1, so a cause that begins with 0 is independent of all plans.
            let is_drawn = rng.below(Purpose::Fault, [0, kind as u64], 2) == 0;
            if is_drawn || needed.contains(&kind) {
                kinds |= kind.bit();
            }
        }
        FaultConfig { kinds, ..FaultConfig::all() }
    }

    /// Lets faults follow each other quickly.
    #[must_use]
    pub fn rapid(self) -> FaultConfig {
        FaultConfig { rapid: true, ..self }
    }

    /// Adds steps to take when all faults are repaired, such as those that restore the cluster's own network rules.
    #[must_use]
    pub(crate) fn with_final_steps(self, steps: Vec<Step>) -> FaultConfig {
        FaultConfig { final_steps: steps, ..self }
    }

    /// Keeps operators from changing these options.
    #[must_use]
    pub(crate) fn with_fixed_options(self, names: Vec<String>) -> FaultConfig {
        FaultConfig { fixed_options: names, ..self }
    }

    /// The options that operators may change, with their values.
    pub(crate) fn open_options<P: Protocol>(&self) -> Vec<(&'static str, &'static str)> {
        let is_fixed = |name: &str| self.fixed_options.iter().any(|fixed| fixed == name);
        P::FUZZED_OPTIONS.iter().filter(|(name, _)| !is_fixed(name)).copied().collect()
    }

    /// Whether faults of this kind can happen.
    pub(crate) fn has(&self, kind: FaultKind) -> bool {
        self.kinds & kind.bit() != 0
    }

    /// Whether this step can happen. Steps that repair something always can.
    fn allows(&self, step: &Step) -> bool {
        let kind = match step {
            Step::Crash(_) | Step::Tear(_) | Step::ChangeDisk(..) => FaultKind::Crash,
            Step::Pause(_) => FaultKind::Pause,
            Step::Isolate(_) | Step::Partition(_) | Step::Cut(_) => FaultKind::Cut,
            Step::Rule(_, Rule::Loss(_)) => FaultKind::Loss,
            Step::Rule(_, Rule::Duplication(_)) => FaultKind::Duplication,
            Step::Rule(_, Rule::Reordering(_)) => FaultKind::Reordering,
            Step::Rule(_, Rule::Latency(_)) => FaultKind::Latency,
            Step::Disk(..) => FaultKind::Disk,
            Step::Drift(..) => FaultKind::Drift,
            Step::Align | Step::Spread => FaultKind::Timers,
            Step::Start(_) => FaultKind::Members,
            Step::AdminCommand(
                _,
                AdminCommand::Transfer(_) | AdminCommand::Compact | AdminCommand::Campaign | AdminCommand::Forget,
            ) => FaultKind::AdminCommands,
            Step::AdminCommand(..) => FaultKind::Members,
            Step::Set(..) | Step::SetOn(..) => FaultKind::Options,
            _ => return true,
        };
        self.has(kind)
    }
}

/// Draws faults for a cluster that starts with `nodes` nodes, and repairs them all at `end`. Operators act only if
/// there are `options`.
///
/// Each draw advances the sequence, so adding, removing or reordering one changes the plan of every seed.
fn draw_plan(seed: u64, mut nodes: u8, options: Options<'_>, end: Time, config: &FaultConfig) -> Vec<PlannedStep> {
    let mut draws = Draws::new(seed, Stream::Plan);
    let max_nodes = nodes.saturating_add(MAX_NEW_NODES).min(MAX_NODES);
    let extra_gaps = if config.rapid { RAPID_EXTRA_GAPS_MS } else { EXTRA_GAPS_MS };
    let extra_gap = extra_gaps[draws.index(extra_gaps.len())];
    let has_operators = !options.is_empty();
    let mut plan = Vec::new();
    let mut now = Time::START;
    loop {
        now = now + Span::millis(MIN_GAP_MS + draws.below(extra_gap));
        if now >= end {
            break;
        }
        if has_operators && draws.one_in(MOMENTS_PER_ADMIN_ACTION) {
            let steps = draw_admin_steps(&mut draws, nodes, options);
            let can_grow = nodes < max_nodes && config.has(FaultKind::Members);
            if can_grow && draws.one_in(ADMIN_ACTIONS_PER_NEW_NODE) {
                nodes += 1;
                plan.push((now, Step::Start(NodeId(nodes))));
            }
            plan.extend(steps.into_iter().filter(|step| config.allows(step)).map(|step| (now, step)));
            continue;
        }
        let step = draw_fault(&mut draws, nodes);
        if !config.allows(&step) {
            continue;
        }
        let crashed = if let Step::Crash(node) = step { Some(node) } else { None };
        plan.push((now, step));
        // Half of the crashed nodes restart at once, before the others notice. Such a node has lost its memory in the
        // middle of an election or a membership change.
        if let Some(node) = crashed
            && draws.one_in(2)
        {
            now = now + Span::millis(draws.below(QUICK_RESTART_MS));
            plan.push((now.min(end), Step::Restart(node)));
        }
    }
    plan.extend(repair_steps(nodes).into_iter().map(|step| (end, step)));
    plan
}

/// What operators do at one moment. They do not know which node leads, so they send most admin commands to all nodes.
fn draw_admin_steps(draws: &mut Draws, nodes: u8, options: Options<'_>) -> Vec<Step> {
    // The width of each range is the weight of its action.
    let command = match draws.below(22) {
        0..=3 => AdminCommand::Transfer(draws.node(nodes)),
        4..=6 => AdminCommand::Add(draws.node(nodes)),
        7..=8 => AdminCommand::Learn(draws.node(nodes)),
        9..=10 => AdminCommand::Remove(draws.node(nodes)),
        11..=13 => {
            // The extra node ensures that there is a voter.
            let voters = draws.subset(nodes).with(draws.node(nodes));
            let learners = draws.subset(nodes).minus(voters);
            AdminCommand::Members { voters, learners, stay: draws.one_in(3) }
        }
        14 => AdminCommand::Leave,
        15 => AdminCommand::Compact,
        16 => return vec![Step::AdminCommand(draws.node(nodes), AdminCommand::Campaign)],
        17 => return vec![Step::AdminCommand(draws.node(nodes), AdminCommand::Forget)],
        18..=19 => return vec![Step::Tear(draws.node(nodes))],
        _ => {
            let (name, value) = options[draws.index(options.len())];
            return vec![Step::Set(name.into(), value.into())];
        }
    };
    NodeId::all(nodes).map(|node| Step::AdminCommand(node, command)).collect()
}

/// A fault, or the repair of one.
fn draw_fault(draws: &mut Draws, nodes: u8) -> Step {
    // The width of each range is the weight of its step.
    match draws.below(29) {
        0..=2 => Step::Crash(draws.node(nodes)),
        3..=6 => Step::Restart(draws.node(nodes)),
        7 => Step::Pause(draws.node(nodes)),
        8 => Step::Resume(draws.node(nodes)),
        9 => Step::ResumeAll,
        10 => Step::Isolate(draws.node(nodes)),
        11 => {
            // The group always contains n1, so that it is never empty. The other nodes form the second group.
            Step::Partition(vec![draws.subset(nodes).with(NodeId(1))])
        }
        12..=13 => Step::Cut(draws.links(nodes)),
        14 => Step::Heal(draws.links(nodes)),
        15..=18 => Step::Heal(Links::All),
        19 => Step::Rule(Links::All, Rule::Loss(draws.ratio(25))),
        20 => Step::Rule(Links::All, Rule::Duplication(draws.ratio(25))),
        21 => Step::Rule(Links::All, Rule::Reordering(draws.ratio(50))),
        22 => {
            let min = draws.below(20);
            Step::Rule(draws.links(nodes), Rule::Latency(Spread::millis(min, min + draws.below(120))))
        }
        23 => Step::Disk(Some(draws.node(nodes)), Spread::millis(0, draws.below(40))),
        24 => {
            let node = draws.node(nodes);
            // From -20% to +20%.
            let percent = i32::try_from(draws.below(41)).unwrap_or(0) - 20;
            Step::Drift(node, Drift::percent(percent))
        }
        25..=26 => Step::Align,
        _ => Step::Spread,
    }
}

/// The steps that repair all faults.
pub(crate) fn repair_steps(nodes: u8) -> Vec<Step> {
    let rules = LinkRules::default();
    let mut steps = vec![
        Step::Heal(Links::All),
        Step::ResumeAll,
        Step::Rule(Links::All, Rule::Latency(rules.latency)),
        Step::Rule(Links::All, Rule::Loss(rules.loss)),
        Step::Rule(Links::All, Rule::Duplication(rules.duplication)),
        Step::Rule(Links::All, Rule::Reordering(rules.reordering)),
        Step::Disk(None, Spread::exactly(Span::ZERO)),
    ];
    steps.extend(NodeId::all(nodes).map(|id| Step::Drift(id, Drift::default())));
    steps
}

/// Plans a partial partition that lasts until the end of a run. For two of three seeds there is none.
///
/// Some links are cut, in one or both directions, and a minority of the nodes may crash or be paused. One of the
/// `client_endpoints`, the hub, stays connected to a majority. Whether it can lead also depends on the logs.
pub(crate) fn partial_partition(seed: u64, nodes: u8, client_endpoints: &[NodeId]) -> Vec<Step> {
    let mut draws = Draws::new(seed, Stream::PartialPartition);
    if !draws.one_in(3) || client_endpoints.is_empty() {
        return Vec::new();
    }
    let hub = client_endpoints[draws.index(client_endpoints.len())];
    let minority = draw_minority(&mut draws, nodes, hub);
    let mut steps = Vec::new();
    for id in minority.iter() {
        // A third of them crash and a sixth are paused. The others keep running.
        match draws.below(6) {
            0 | 1 => steps.push(Step::Crash(id)),
            2 => steps.push(Step::Pause(id)),
            _ => {}
        }
    }

    // The hub keeps its links to all nodes outside the minority. Of the other pairs, one to three quarters are cut.
    let joins_hub_to_majority = |one: NodeId, other: NodeId| one == hub && !minority.contains(other);
    let cut_quarters = 1 + draws.below(3);
    for a in NodeId::all(nodes) {
        for b in NodeId::all(nodes).filter(|b| a < *b) {
            if joins_hub_to_majority(a, b) || joins_hub_to_majority(b, a) {
                continue;
            }
            if draws.below(4) < cut_quarters {
                let links = match draws.below(4) {
                    0 => Links::One(a.into(), b.into()),
                    1 => Links::One(b.into(), a.into()),
                    _ => Links::Both(a.into(), b.into()),
                };
                steps.push(Step::Cut(links));
            }
        }
    }
    steps
}

/// Draws the nodes that the hub may lose: fewer than half of all nodes, possibly none, and never the hub itself.
fn draw_minority(draws: &mut Draws, nodes: u8, hub: NodeId) -> NodeSet {
    let largest_minority = u64::from(nodes - 1) / 2;
    let mut to_select = draws.below(largest_minority + 1);
    let mut minority = NodeSet::EMPTY;
    // Selection sampling: taking each node with a chance of `to_select` in `candidates_left` favors none of them.
    for id in NodeId::all(nodes).filter(|id| *id != hub) {
        // This node and the later ones. Up to the hub, the 1 for this node and the -1 for the hub cancel out.
        let candidates_left = u64::from(nodes - id.0) + u64::from(hub < id);
        if draws.below(candidates_left.max(1)) < to_select {
            to_select -= 1;
            minority.insert(id);
        }
    }
    minority
}

/// The independent sequences of random numbers that a seed provides. Renumbering one changes the run of every seed.
#[derive(Clone, Copy)]
#[repr(u8)]
pub(crate) enum Stream {
    Plan = 0,
    SwarmSettings = 1,
    PartialPartition = 2,
    /// The kinds and times of aimed faults. Each fault then draws from [`Draws::at`].
    AimedPlan = 3,
    SwarmVariants = 4,
    StarPartition = 5,
}

/// A sequence of random numbers. Each depends only on the seed, the stream, and how many were drawn before it.
pub(crate) struct Draws {
    rng: Rng,
    stream: u64,
    count: u64,
}

impl Draws {
    pub(crate) fn new(seed: u64, stream: Stream) -> Draws {
        Draws { rng: Rng::new(seed), stream: stream as u64, count: 0 }
    }

    /// The stream of the fault at this time, which therefore keeps its numbers when shrinking removes other faults.
    /// Its number is the time in microseconds, so from 256 µs on it differs from every [`Stream`].
    pub(crate) fn at(seed: u64, time: Time) -> Draws {
        Draws { rng: Rng::new(seed), stream: time.0, count: 0 }
    }

    /// An integer from 0 to `bound - 1`.
    pub(crate) fn below(&mut self, bound: u64) -> u64 {
        self.count += 1;
        self.rng.below(Purpose::Fault, [self.count, self.stream], bound)
    }

    /// True with a probability of one in `cases`.
    pub(crate) fn one_in(&mut self, cases: u64) -> bool {
        self.below(cases) == 0
    }

    /// An index into a list of this length.
    fn index(&mut self, length: usize) -> usize {
        usize::try_from(self.below(length as u64)).unwrap_or(0)
    }

    /// One of these items, if there is any. Even an empty list uses up a draw.
    pub(crate) fn pick<T>(&mut self, items: impl IntoIterator<Item = T>) -> Option<T> {
        let items: Vec<T> = items.into_iter().collect();
        let index = self.index(items.len().max(1));
        items.into_iter().nth(index)
    }

    /// A probability of 0 to `max` percent.
    pub(crate) fn ratio(&mut self, max: u32) -> Ratio {
        Ratio::percent(u32::try_from(self.below(u64::from(max) + 1)).unwrap_or(0))
    }

    /// One of the first `nodes` nodes.
    pub(crate) fn node(&mut self, nodes: u8) -> NodeId {
        NodeId(u8::try_from(1 + self.below(u64::from(nodes))).unwrap_or(1))
    }

    /// Each of the first `nodes` nodes with a probability of one half.
    fn subset(&mut self, nodes: u8) -> NodeSet {
        let mut subset = NodeSet::EMPTY;
        for node in NodeId::all(nodes) {
            if self.one_in(2) {
                subset.insert(node);
            }
        }
        subset
    }

    /// The links between two nodes, in one or both directions. All links if there is only one node.
    pub(crate) fn links(&mut self, nodes: u8) -> Links {
        if nodes < 2 {
            return Links::All;
        }
        let from = self.node(nodes);
        // Going 1 to `nodes - 1` places around the ring reaches each other node with the same chance.
        let NodeId(distance) = self.node(nodes - 1);
        let to_index = (from.index() + usize::from(distance)) % usize::from(nodes);
        let to = NodeId(u8::try_from(to_index + 1).unwrap_or(1));
        if self.one_in(2) { Links::One(from.into(), to.into()) } else { Links::Both(from.into(), to.into()) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_plan_depends_on_its_seed_and_ends_with_repairs() {
        let end = Time(60_000_000);
        let plan_of = |seed| plan_without_admin(seed, 5, end);
        assert_eq!(plan_of(7), plan_of(7));
        assert_ne!(plan_of(7), plan_of(8));
        let plan = plan_of(7);
        assert!(plan.len() > 100, "{} faults in a minute", plan.len());
        assert!(plan.windows(2).all(|pair| pair[0].0 <= pair[1].0), "steps are in order of time");
        assert!(plan.iter().filter(|(at, _)| *at == end).any(|(_, step)| *step == Step::ResumeAll));
        let crashes = plan.iter().filter(|(_, step)| matches!(step, Step::Crash(_))).count();
        assert!(crashes > 5, "{crashes} crashes in a minute");
    }

    #[test]
    fn a_random_config_has_half_of_the_kinds_and_all_needed_ones() {
        let count = |seed| KINDS.iter().filter(|kind| FaultConfig::random(seed, &[]).has(**kind)).count();
        let all: usize = (1..=200).map(count).sum();
        assert!((1100..1500).contains(&all), "{all} of 2600 kinds are on");
        assert!((1..=200).all(|seed| FaultConfig::random(seed, &[FaultKind::Drift]).has(FaultKind::Drift)));
    }

    #[test]
    fn a_plan_has_only_allowed_faults() {
        let end = Time(60_000_000);
        let only_crashes = FaultConfig { kinds: FaultKind::Crash.bit(), ..FaultConfig::all() };
        let plan = draw_plan(7, 5, &[("noop", "true")], end, &only_crashes);
        let is_repair = |step: &Step| matches!(step, Step::Heal(_) | Step::Resume(_) | Step::ResumeAll);
        let is_allowed =
            |step: &Step| matches!(step, Step::Crash(_) | Step::Tear(_) | Step::Restart(_)) || is_repair(step);
        assert!(plan.iter().filter(|(at, _)| *at < end).all(|(_, step)| is_allowed(step)), "{plan:?}");
        assert!(plan.iter().any(|(_, step)| matches!(step, Step::Crash(_))));
    }
}
