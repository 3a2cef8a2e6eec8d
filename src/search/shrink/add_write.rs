//! Changes a short failing run so that it harms a client's write.
//!
//! The shortest run usually loses a no-op, which nobody would miss. Keeping a write from the start of shrinking would
//! be simpler, but with that restriction long runs hardly shrink.

use crate::drive::replay::{Action, NumberedAction};
use crate::kv::Command;
use crate::search::FailingRun;
use crate::search::shrink::cluster_size::{cluster_sizes, node_count};
use crate::search::shrink::harm::{can_harm_write, harms_write, played_to_violation};
use crate::search::shrink::plain_names::with_only_writes;
use crate::sim::{Links, Step};
use crate::types::{ClientId, NodeId, Process, Text, Time};

/// Longer runs stay as they are, because a write is tried at each position.
const MAX_ACTIONS: usize = 200;

/// A version of the run that harms a write and passes its control run, if one is found.
///
/// Each action must be a single step that names its message by origin, as [`FailingRun::from_scenario`] records them:
/// only such names stay valid when a write adds messages.
pub(super) fn with_harmed_write(run: &FailingRun) -> Option<FailingRun> {
    if !can_harm_write(&run.invariant) || run.actions.len() > MAX_ACTIONS {
        return None;
    }
    // In a run with times, an action is many steps, and there is no position between them for a write.
    let elections = if run.end == Time::START { elections(run)? } else { Vec::new() };
    let rewritten = [Some(with_only_writes(run)), Some(run.clone()), with_writes_for_noops(run, &elections)];
    let extended = placements(run, &elections).into_iter().filter_map(|placement| with_new_write(run, placement));
    let mut candidates = rewritten.into_iter().flatten().chain(extended);
    candidates.find(|candidate| candidate.replay().is_some_and(|failure| harms_write(candidate, &failure)))
}

/// A node has become leader.
struct Election {
    /// The index of the action that made it the leader.
    action: usize,
    leader: NodeId,
}

fn elections(run: &FailingRun) -> Option<Vec<Election>> {
    let mut played = played_to_violation(run, &run.replay()?)?;
    let mut elections = Vec::new();
    let mut leaders_before = Vec::new();
    for (action, step) in (0..run.actions.len()).zip(1..) {
        played.cluster_mut().seek(step).ok()?;
        let view = played.cluster().view_without_messages(None);
        let leaders: Vec<NodeId> = view.nodes.iter().filter(|card| card.is_leader()).map(|card| card.id).collect();
        let elected = leaders.iter().filter(|leader| !leaders_before.contains(*leader));
        elections.extend(elected.map(|&leader| Election { action, leader }));
        leaders_before = leaders;
    }
    Some(elections)
}

/// The run without no-ops, in which each new leader gets a write instead.
fn with_writes_for_noops(run: &FailingRun, elections: &[Election]) -> Option<FailingRun> {
    let mut changed = run.clone();
    changed.settings.set("noop", "false").ok()?;
    for election in elections.iter().rev() {
        let write = request_write(&mut changed, election.leader)?;
        let count = write.len();
        insert(&mut changed, election.action + 1, write);
        // Later actions deliver the messages that the election has caused. With its number, they deliver the write.
        let arrival = election.action + count;
        let election_number = changed.actions[election.action].number;
        changed.actions[election.action].number = changed.actions[arrival].number;
        changed.actions[arrival].number = election_number;
    }
    Some(changed)
}

/// Where a new write goes.
#[derive(Clone, Copy)]
struct Placement {
    /// The index of the action before which it is sent.
    position: usize,
    leader: NodeId,
    /// The node that acknowledges it at once.
    follower: Option<NodeId>,
}

/// The latest come first, since they disturb the fewest actions.
fn placements(run: &FailingRun, elections: &[Election]) -> Vec<Placement> {
    let mut placements = Vec::new();
    for position in (0..run.actions.len()).rev() {
        for &Election { leader, .. } in elections.iter().filter(|election| election.action < position) {
            let others = (1u8..).take(node_count(&run.settings)).map(NodeId).filter(|node| *node != leader);
            let followers = std::iter::once(None).chain(others.map(Some));
            placements.extend(followers.map(|follower| Placement { position, leader, follower }));
        }
    }
    placements
}

fn with_new_write(run: &FailingRun, Placement { position, leader, follower }: Placement) -> Option<FailingRun> {
    let mut changed = run.clone();
    let mut added = request_write(&mut changed, leader)?;
    // A replay skips what is impossible, such as a flush of a disk whose writes take no time.
    added.push(Action::Step(Step::Flush(leader)));
    if let Some(follower) = follower {
        let round_trip = [
            Action::All(Links::One(Process::Node(leader), Process::Node(follower))),
            Action::Step(Step::Flush(follower)),
            Action::All(Links::One(Process::Node(follower), Process::Node(leader))),
        ];
        // A follower that lacks earlier entries refuses the write at first.
        added.extend(round_trip.iter().chain(&round_trip).cloned());
    }
    insert(&mut changed, position, added);
    Some(changed)
}

/// Adds a client to the run, and returns the actions by which its write reaches `leader`. `None` if there is no room
/// for another client.
fn request_write(run: &mut FailingRun, leader: NodeId) -> Option<Vec<Action>> {
    let sizes = cluster_sizes(&run.settings);
    let clients = sizes.iter().find(|size| size.counts_clients && size.value < size.max)?;
    let client = ClientId(u8::try_from(clients.value + 1).ok()?);
    run.settings = run.settings.clone().with(clients.name, clients.value + 1);
    // A read can miss only a write of its own key.
    let name = Text::from(client.to_string());
    let command = Command::Put { key: last_read_key(run).unwrap_or_else(|| name.clone()), value: name };
    Some(vec![
        Action::Step(Step::Request { client, command, to: Some(leader), read: None }),
        Action::All(Links::One(Process::Client(client), Process::Node(leader))),
    ])
}

fn last_read_key(run: &FailingRun) -> Option<Text> {
    run.actions.iter().rev().find_map(|numbered| match &numbered.action {
        Action::Step(Step::Request { command: Command::Get { key }, .. }) => Some(key.clone()),
        _ => None,
    })
}

/// Inserts actions with numbers that the run does not use yet.
fn insert(run: &mut FailingRun, position: usize, actions: Vec<Action>) {
    let highest = run.actions.iter().map(|numbered| numbered.number).max().unwrap_or(0);
    let numbered = actions.into_iter().zip(highest + 1..).map(|(action, number)| NumberedAction { number, action });
    run.actions.splice(position..position, numbered);
}
