//! Loses any set of directories in the middle of a run, recovers from the rest, and lets the former nodes come back.
//!
//! If the condition that `recover` prints holds, the clients carry on with their history, which must stay linearizable
//! across the recovery. That covers every acknowledged write, and retries with a request ID.

use std::sync::Arc;

use super::checker::{Checker, require};
use super::clients::{Clients, KEYS};
use super::faults::{self, Faults};
use super::network::Network;
use super::operator::Operator;
use super::world::{Without, World, empty_folder};
use super::{Checked, FAULT_TIME, MILLISECOND, NODES, SECOND, operate, settling};
use crate::addons::server::IfExists;
use crate::addons::server::identity::ClusterId;
use crate::addons::server::machine::Machine;
use crate::addons::server::recovery::{Compacted, Recovery, RecoveryError, Survivor, choose_source};
use crate::addons::server::storage::Contents;
use crate::addons::server::tests::folder::Memory;
use crate::kv::Command;
use crate::raft::Disk;
use crate::types::{LogIndex, NodeId, NodeSet};

/// What the runs must reach, besides the cases of every run.
pub(super) const CASES: [&str; 11] = [
    "recovered with the condition",
    "recovered without the condition",
    "lost a committed entry",
    "recovered during a membership change",
    "recovered from a node that is no voter",
    "recovered from a damaged directory",
    "kept an uncommitted tail",
    "left out an entry",
    "nothing to recover from",
    "a former node at a new node's address",
    "the former cluster serves again",
];

/// Each cluster writes one of these keys, which must never appear in the other one.
const FORMER_KEY: &str = "former";
const RECOVERED_KEY: &str = "recovered";

pub(super) fn run(world: &mut World, founders: u8) -> Checked {
    let mut clients = Clients::new(&world.dice);
    let mut operator = Operator::new(&world.dice, NodeSet::first(founders));
    let disaster_time = world.dice.about(FAULT_TIME) / world.dice.pick(&[1, 2, 20]);
    operate(world, &mut clients, &mut operator, disaster_time)?;
    NodeId::all(NODES).for_each(|id| world.cut_power(id));
    faults::repair(world);
    world.network = Network::default();

    let (survivors, latest) = choose_survivors(world);
    let source = match choose_source(&survivors) {
        Ok(source) => source,
        Err(RecoveryError::NoEntries) => {
            world.reach("nothing to recover from");
            let has_lost_entries = holds_condition(world, latest) && checker(world).last_commit() > LogIndex::ZERO;
            return require(!has_lost_entries, || "half of the voters have no entries".into());
        }
        Err(_) => return Err("the directories of one cluster are rejected".into()),
    };
    let is_complete = holds_condition(world, latest);
    let recovery = check_recovery(world, source, &survivors, is_complete)?;

    let mut voters: NodeSet = world.dice.sample(NodeId::all(NODES), 2).into_iter().collect();
    voters.insert(world.dice.pick(&NodeId::all(NODES).collect::<Vec<_>>()));
    let mut former = found_cluster(world, recovery, voters)?;
    if !is_complete {
        clients = start_new_history(world, voters)?;
    }
    coexist(world, &mut clients, &mut former, voters)?;

    // The new cluster must be an ordinary one, in which nodes can join and lose their disks.
    let mut operator = Operator::new(&world.dice, voters);
    operate(world, &mut clients, &mut operator, world.now + FAULT_TIME / 4)?;
    settling::check(world, &mut clients, &mut operator)?;
    clients.judge(world)
}

fn checker(world: &World) -> &Checker {
    world.checker.as_ref().unwrap()
}

/// Picks some directories, a few of them backups. Also returns the nodes whose latest directory is among them, intact.
fn choose_survivors(world: &World) -> (Vec<Survivor>, NodeSet) {
    let mut survivors = Vec::new();
    let mut latest = NodeSet::EMPTY;
    let loss = world.dice.pick(&[2, 3, 5]);
    for id in NodeId::all(NODES) {
        let node = &world.nodes[id.index()];
        if node.is_foreign || world.dice.one_in(loss) {
            continue;
        }
        let is_backup = world.dice.one_in(8);
        let folder = if is_backup { &node.backup } else { &node.folder };
        // The operator leaves out what is empty or beyond salvage.
        let Ok(survivor) = Survivor::read(id.to_string(), Arc::new(folder.after_kill(None))) else { continue };
        if !is_backup && !node.is_lost {
            latest.insert(id);
        }
        survivors.push(survivor);
    }
    (survivors, latest)
}

/// The condition that `recover` prints.
fn holds_condition(world: &World, latest: NodeSet) -> bool {
    checker(world).final_voters.iter().all(|voters| 2 * voters.and(latest).len() >= voters.len())
}

fn disk_in(folder: &Memory) -> Option<Disk> {
    Contents::of_stopped_node(folder).ok().map(|contents| contents.disk)
}

/// Loads the chosen log, which must have every committed entry if `is_complete`.
fn check_recovery(
    world: &mut World,
    source: &Survivor,
    survivors: &[Survivor],
    is_complete: bool,
) -> Checked<Recovery> {
    let recovery = Recovery::load(source).map_err(|_| "the chosen directory can't be loaded")?;
    let log = Contents::of_stopped_node(&*source.folder).map_err(|error| error.to_string())?.disk.log().clone();
    let has_commits = checker(world).has_all_commits(&log);
    let [before, after] = checker(world).final_voters;
    require(has_commits || !is_complete, || format!("{} lacks a committed entry", source.name))?;

    for other in survivors {
        let left_out = recovery.left_out_from(other).map_err(|_| "a directory can't be compared")?;
        let is_committed = |(index, entry): &(_, _)| checker(world).has_committed(*index, entry);
        let loses_commit = is_complete && left_out.entries.iter().any(is_committed);
        require(!loses_commit, || format!("a committed entry of {} is reported as left out", other.name))?;
        // A node that was only behind must not make `recover` stop.
        let is_false_alarm = is_complete && other.damage.is_none() && left_out.compacted != Compacted::Kept;
        require(!is_false_alarm, || format!("{} is reported as {:?}", other.name, left_out.compacted))?;
        if !left_out.entries.is_empty() {
            world.reach("left out an entry");
        }
    }

    let is_changing_voters = source.members().is_some_and(|members| members.voters != before);
    let cases = [
        (is_complete, "recovered with the condition"),
        (!is_complete, "recovered without the condition"),
        (!has_commits, "lost a committed entry"),
        (is_complete && is_changing_voters, "recovered during a membership change"),
        (!before.or(after).contains(source.owner.node), "recovered from a node that is no voter"),
        (source.damage.is_some(), "recovered from a damaged directory"),
        (has_commits && source.last.index > checker(world).last_commit(), "kept an uncommitted tail"),
    ];
    cases.into_iter().filter(|(is_reached, _)| *is_reached).for_each(|(_, case)| world.reach(case));
    Ok(recovery)
}

/// What a machine has of the cluster that it isn't running at the moment.
struct Parked {
    folder: Memory,
    is_lost: bool,
    is_former: bool,
}

impl Parked {
    /// Stops the machine's node, and gives the machine the directory of the other cluster.
    fn swap(&mut self, world: &mut World, id: NodeId) {
        world.kill(id);
        let node = world.node(id);
        std::mem::swap(&mut self.folder, &mut node.folder);
        std::mem::swap(&mut self.is_lost, &mut node.is_lost);
        std::mem::swap(&mut self.is_former, &mut node.is_former);
        node.is_foreign = node.is_former;
    }
}

/// Writes and starts the new cluster, and returns what each machine has of the former one.
fn found_cluster(world: &mut World, recovery: Recovery, voters: NodeSet) -> Checked<Vec<Parked>> {
    let id = ClusterId(world.dice.below(usize::MAX) as u64);
    let mut cluster = recovery.into_cluster(id, voters);
    if world.without == Without::NewName {
        cluster.name.clone_from(&world.cluster);
    }
    world.cluster.clone_from(&cluster.name);

    let mut former = Vec::new();
    for id in NodeId::all(NODES) {
        let mut folder = empty_folder(world.without);
        if voters.contains(id) {
            cluster.write(id, Arc::new(folder.clone())).map_err(|error| error.to_string())?;
            // `recover` has reported success, so all of it must be durable.
            folder = folder.after_power_cut(&world.dice);
        }
        let mut parked = Parked { folder, is_lost: false, is_former: false };
        world.node(id).is_former = true;
        parked.swap(world, id);
        former.push(parked);
    }

    let first = voters.iter().next().unwrap();
    let disk = disk_in(&world.node(first).folder).ok_or("a new directory is unreadable")?;
    world.checker = Some(checker(world).after_recovery(&disk, voters));
    voters.iter().try_for_each(|id| world.start(id))?;
    Ok(former)
}

/// The store may be any earlier one, so this empties it for clients that know nothing of the past.
fn start_new_history(world: &mut World, voters: NodeSet) -> Checked<Clients> {
    let node = voters.iter().next().unwrap();
    for key in KEYS.clone() {
        Clients::default().expect_answer(world, node, Command::Delete { key }, 3 * SECOND)?;
    }
    Ok(Clients::new(&world.dice))
}

/// Asks a node to write `key`, and waits only briefly, since it may well lack a majority.
fn write_succeeds(world: &mut World, id: NodeId, key: &str) -> Checked<bool> {
    let put = Command::Put { key: key.into(), value: "".into() };
    let mut answer = world.ask(id, |replica, reply, now| replica.write(put, IfExists::Overwrite, None, reply, now));
    world.run_for(100 * MILLISECOND)?;
    Ok(answer.try_recv() == Ok(Ok(None)))
}

/// Runs the former nodes, including those that seemed lost, on the machines that are free and now and then in place of
/// a new node. Afterward, they are gone for good.
fn coexist(world: &mut World, clients: &mut Clients, parked: &mut [Parked], voters: NodeSet) -> Checked {
    let has_directory = |id: &NodeId| disk_in(&parked[id.index()].folder).is_some();
    let returning: Vec<_> = NodeId::all(NODES).filter(has_directory).collect();
    let mut faults = Faults::new(&world.dice);
    for _ in 0..3 {
        for &id in &returning {
            let wants_former = !voters.contains(id) || world.dice.one_in(3);
            if wants_former != world.node(id).is_former {
                parked[id.index()].swap(world, id);
            }
            if wants_former && voters.contains(id) {
                world.reach("a former node at a new node's address");
            }
        }
        let wanted = returning.iter().copied().collect::<NodeSet>().or(voters);
        let end = world.now + 2 * SECOND;
        while world.now < end {
            world.step(10 * MILLISECOND)?;
            clients.act(world, Some(200 * MILLISECOND))?;
            faults.act(world, wanted)?;
        }
        for id in wanted.iter() {
            let is_former = world.node(id).is_former;
            let key = if is_former { FORMER_KEY } else { RECOVERED_KEY };
            if write_succeeds(world, id, key)? && is_former {
                world.reach("the former cluster serves again");
            }
        }
    }

    for id in NodeId::all(NODES) {
        if world.node(id).is_former {
            parked[id.index()].swap(world, id);
        }
    }
    check_separation(world, parked)
}

/// Checks that no write has crossed between the running cluster and the `former` one.
fn check_separation(world: &World, former: &[Parked]) -> Checked {
    let has_key = |folder, key: &str| {
        let machine = disk_in(folder).and_then(|disk| Machine::after_all_entries(disk).ok());
        machine.is_some_and(|machine| machine.get(&key.into()).is_ok())
    };
    for id in NodeId::all(NODES) {
        let is_mixed =
            has_key(&former[id.index()].folder, RECOVERED_KEY) || has_key(&world.nodes[id.index()].folder, FORMER_KEY);
        require(!is_mixed, || format!("a directory of {id} has a write of the other cluster"))?;
    }
    Ok(())
}
