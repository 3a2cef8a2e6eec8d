//! Random faults for a run.
//!
//! A plan is a list of steps with their times, drawn from a seed: crashes, pauses, cut links, lost messages, slow
//! disks, clocks that drift. If the protocol has admin commands, operators also change members and options at bad
//! times. At the end, all faults are repaired, so that the cluster must make progress again.

use crate::protocol::{AdminCommand, Protocol};
use crate::rng::{Purpose, Ratio, Rng};
use crate::sim::{Drift, LinkRules, Links, Rule, Step};
use crate::types::{MAX_NODES, NodeId, NodeSet, Span, Spread, Time};

#[doc(hidden)]
pub use crate::compat::faults::*;

/// A step and its time.
pub type PlannedStep = (Time, Step);

/// Options and values that operators may set, see [`Protocol::FUZZED_OPTIONS`].
type Options<'a> = &'a [(&'static str, &'static str)];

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
    /// Whether the run also has faults that look at the cluster. They are no part of the plan.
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
        // The first part of the cause is 0. In the draws of a plan it is at least 1.
        let on = |kind: &FaultKind| needed.contains(kind) || rng.below(Purpose::Fault, [0, *kind as u64], 2) == 0;
        let kinds = KINDS.iter().filter(|kind| on(kind)).fold(0, |kinds, kind| kinds | 1 << *kind as u32);
        FaultConfig { kinds, ..FaultConfig::all() }
    }

    /// Lets faults follow each other quickly.
    #[must_use]
    pub fn rapid(self) -> FaultConfig {
        FaultConfig { rapid: true, ..self }
    }

    /// Adds steps to take when all faults are repaired, such as those that restore the cluster's own network rules.
    #[must_use]
    pub fn with_final_steps(self, steps: Vec<Step>) -> FaultConfig {
        FaultConfig { final_steps: steps, ..self }
    }

    /// Keeps operators from changing these options.
    #[must_use]
    pub fn with_fixed_options(self, names: Vec<String>) -> FaultConfig {
        FaultConfig { fixed_options: names, ..self }
    }

    /// The options that operators may change, with their values.
    pub(crate) fn open_options<P: Protocol>(&self) -> Vec<(&'static str, &'static str)> {
        let is_fixed = |name: &str| self.fixed_options.iter().any(|fixed| fixed == name);
        P::FUZZED_OPTIONS.iter().filter(|(name, _)| !is_fixed(name)).copied().collect()
    }

    /// Whether faults of this kind can happen.
    pub fn has(&self, kind: FaultKind) -> bool {
        self.kinds >> kind as u32 & 1 == 1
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

fn draw_plan(seed: u64, nodes: u8, options: Options<'_>, end: Time, config: &FaultConfig) -> Vec<PlannedStep> {
    let mut draws = Draws::new(seed, 0);
    let max_nodes = nodes.saturating_add(MAX_NEW_NODES).min(MAX_NODES);
    let mut nodes = nodes;
    let mut plan = Vec::new();
    let longest_gaps = if config.rapid { [10, 25, 60] } else { [40, 150, 600] };
    let longest_gap = longest_gaps[usize::try_from(draws.below(3)).unwrap_or(0)];
    let mut now = Time::START;
    loop {
        now = now + Span::millis(10 + draws.below(longest_gap));
        if now >= end {
            break;
        }
        if !options.is_empty() && draws.below(5) == 0 {
            let steps = draw_admin_steps(&mut draws, nodes, options);
            let can_grow = nodes < max_nodes && config.has(FaultKind::Members);
            if can_grow && draws.below(20) == 0 {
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
        // Half of the crashed nodes restart at once, before the others notice. Such a node has lost its memory in the
        // middle of an election or a change.
        let restart = match step {
            Step::Crash(node) if draws.below(2) == 0 => Some(Step::Restart(node)),
            _ => None,
        };
        plan.push((now, step));
        if let Some(restart) = restart {
            now = now + Span::millis(draws.below(12));
            plan.push((now.min(end), restart));
        }
    }
    plan.extend(repair_steps(nodes).into_iter().map(|step| (end, step)));
    plan
}

/// The maximum number of nodes that operators start.
const MAX_NEW_NODES: u8 = 2;

/// What operators do at one moment. They do not know which node leads, so they send most admin commands to all nodes.
fn draw_admin_steps(draws: &mut Draws, nodes: u8, options: Options<'_>) -> Vec<Step> {
    let some = |draws: &mut Draws| NodeId::all(nodes).filter(|_| draws.below(2) == 0).collect::<NodeSet>();
    let command = match draws.below(22) {
        0..=3 => AdminCommand::Transfer(draws.node(nodes)),
        4..=6 => AdminCommand::Add(draws.node(nodes)),
        7..=8 => AdminCommand::Learn(draws.node(nodes)),
        9..=10 => AdminCommand::Remove(draws.node(nodes)),
        11..=13 => {
            let voters = some(draws).with(draws.node(nodes));
            AdminCommand::Members { voters, learners: some(draws).minus(voters), stay: draws.below(3) == 0 }
        }
        14 => AdminCommand::Leave,
        15 => AdminCommand::Compact,
        16 => return vec![Step::AdminCommand(draws.node(nodes), AdminCommand::Campaign)],
        17 => return vec![Step::AdminCommand(draws.node(nodes), AdminCommand::Forget)],
        18..=19 => return vec![Step::Tear(draws.node(nodes))],
        _ => {
            let index = usize::try_from(draws.below(options.len() as u64)).unwrap_or(0);
            let (name, value) = options[index];
            return vec![Step::Set(name.into(), value.into())];
        }
    };
    NodeId::all(nodes).map(|node| Step::AdminCommand(node, command)).collect()
}

/// A fault, or the repair of one.
fn draw_fault(draws: &mut Draws, nodes: u8) -> Step {
    match draws.below(29) {
        0..=2 => Step::Crash(draws.node(nodes)),
        3..=6 => Step::Restart(draws.node(nodes)),
        7 => Step::Pause(draws.node(nodes)),
        8 => Step::Resume(draws.node(nodes)),
        9 => Step::ResumeAll,
        10 => Step::Isolate(draws.node(nodes)),
        11 => {
            // The group always contains n1, so that it is never empty. The other nodes form the second group.
            let group: NodeSet = NodeId::all(nodes).filter(|id| draws.below(2) == 0 || id.0 == 1).collect();
            Step::Partition(vec![group])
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
        24 => Step::Drift(draws.node(nodes), Drift::percent(i32::try_from(draws.below(41)).unwrap_or(0) - 20)),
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
pub fn partial_partition(seed: u64, nodes: u8, client_endpoints: &[NodeId]) -> Vec<Step> {
    let rng = Rng::new(seed);
    let mut count = 0;
    // The second part of the cause is 2 here, 0 in a plan, and 1 in the settings of a swarm. So all numbers are
    // independent.
    let mut draw = |bound: u64| {
        count += 1;
        rng.below(Purpose::Fault, [count, 2], bound)
    };
    if draw(3) != 0 || client_endpoints.is_empty() {
        return Vec::new();
    }
    let hub = client_endpoints[usize::try_from(draw(client_endpoints.len() as u64)).unwrap_or(0)];
    // Selects a random minority: the nodes that the hub may lose. Each node has the same chance.
    let mut to_select = draw(u64::from(nodes - 1) / 2 + 1);
    let mut minority = NodeSet::EMPTY;
    for id in NodeId::all(nodes).filter(|id| *id != hub) {
        let candidates_left = u64::from(nodes - id.0) + u64::from(hub < id);
        if draw(candidates_left.max(1)) < to_select {
            to_select -= 1;
            minority.insert(id);
        }
    }
    let mut steps: Vec<Step> = Vec::new();
    for id in minority.iter() {
        match draw(6) {
            0 | 1 => steps.push(Step::Crash(id)),
            2 => steps.push(Step::Pause(id)),
            _ => {}
        }
    }
    let cut_quarters = 1 + draw(3);
    for a in NodeId::all(nodes) {
        for b in NodeId::all(nodes).filter(|b| a < *b) {
            let is_needed = a == hub && !minority.contains(b) || b == hub && !minority.contains(a);
            if is_needed || draw(4) >= cut_quarters {
                continue;
            }
            steps.push(Step::Cut(match draw(4) {
                0 => Links::One(a.into(), b.into()),
                1 => Links::One(b.into(), a.into()),
                _ => Links::Both(a.into(), b.into()),
            }));
        }
    }
    steps
}

/// A sequence of random numbers.
pub(crate) struct Draws {
    rng: Rng,
    stream: u64,
    count: u64,
}

impl Draws {
    /// The streams of a seed are independent. A plan has stream 0.
    pub(crate) fn new(seed: u64, stream: u64) -> Draws {
        Draws { rng: Rng::new(seed), stream, count: 0 }
    }

    /// An integer from 0 to `bound - 1`.
    pub(crate) fn below(&mut self, bound: u64) -> u64 {
        self.count += 1;
        self.rng.below(Purpose::Fault, [self.count, self.stream], bound)
    }

    /// True in one of so many cases.
    pub(crate) fn one_in(&mut self, cases: u64) -> bool {
        self.below(cases) == 0
    }

    /// One of these items, if there is any.
    pub(crate) fn pick<T>(&mut self, items: impl IntoIterator<Item = T>) -> Option<T> {
        let items: Vec<T> = items.into_iter().collect();
        let index = usize::try_from(self.below(items.len().max(1) as u64)).ok()?;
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

    /// The links between two nodes, in one or both directions. All links if there is only one node.
    pub(crate) fn links(&mut self, nodes: u8) -> Links {
        if nodes < 2 {
            return Links::All;
        }
        let a = self.below(u64::from(nodes));
        let b = (a + 1 + self.below(u64::from(nodes) - 1)) % u64::from(nodes);
        let id = |index: u64| NodeId(u8::try_from(index + 1).unwrap_or(1)).into();
        if self.below(2) == 0 { Links::One(id(a), id(b)) } else { Links::Both(id(a), id(b)) }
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
        let only_crashes = FaultConfig { kinds: 1 << FaultKind::Crash as u32, ..FaultConfig::all() };
        let plan = draw_plan(7, 5, &[("noop", "true")], end, &only_crashes);
        let is_repair = |step: &Step| matches!(step, Step::Heal(_) | Step::Resume(_) | Step::ResumeAll);
        let is_allowed =
            |step: &Step| matches!(step, Step::Crash(_) | Step::Tear(_) | Step::Restart(_)) || is_repair(step);
        assert!(plan.iter().filter(|(at, _)| *at < end).all(|(_, step)| is_allowed(step)), "{plan:?}");
        assert!(plan.iter().any(|(_, step)| matches!(step, Step::Crash(_))));
    }
}
