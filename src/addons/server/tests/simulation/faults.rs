//! Faults that no folder suffers from, and that therefore may hit any number of nodes. `operator` has the others.

use std::time::Duration;

use super::network::Network;
use super::world::World;
use super::{Checked, MILLISECOND, NODES};
use crate::addons::server::tests::Dice;
use crate::types::{NodeId, NodeSet};

#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Fault {
    Kill,
    PowerCut,
    PowerCutOfAll,
    FailedWrite,
    Pause,
    FrozenClock,
    ClockJump,
    SlowDisk,
    Partition,
    OneWayCut,
    StalledLink,
    Heal,
}

pub(super) const FAULTS: [Fault; 12] = {
    use Fault::*;
    [
        Kill,
        PowerCut,
        PowerCutOfAll,
        FailedWrite,
        Pause,
        FrozenClock,
        ClockJump,
        SlowDisk,
        Partition,
        OneWayCut,
        StalledLink,
        Heal,
    ]
};

pub(super) struct Faults {
    /// Each run has only some kinds, so that no kind always hides another.
    kinds: Vec<Fault>,
    pause: Duration,
    due: Duration,
    /// When each node that is down starts again.
    starts: [Option<Duration>; NODES as usize],
}

impl Faults {
    pub(super) fn new(dice: &Dice) -> Faults {
        let kinds = FAULTS.into_iter().filter(|kind| *kind == Fault::Heal || dice.one_in(2)).collect();
        let pause = dice.millis(&[300, 1000, 3000]);
        Faults { kinds, pause, due: dice.about(pause), starts: Default::default() }
    }

    pub(super) fn act(&mut self, world: &mut World, wanted: NodeSet) -> Checked {
        for id in NodeId::all(NODES) {
            let start = &mut self.starts[id.index()];
            if !wanted.contains(id) || world.replica(id).is_some() {
                *start = None;
            } else if world.now >= *start.get_or_insert_with(|| world.now + world.dice.millis(&[10, 300, 2000, 8000])) {
                // Only now does the power fail, so it finds what a failed write or start has left.
                if self.kinds.contains(&Fault::PowerCut) && world.dice.one_in(2) {
                    world.cut_power(id);
                }
                if self.kinds.contains(&Fault::FailedWrite) && world.dice.one_in(4) {
                    world.node(id).folder.state().fails_after = Some(world.dice.below(15));
                }
                *start = None;
                world.start(id)?;
            }
        }
        if world.now >= self.due {
            self.due = world.now + world.dice.about(self.pause) * world.dice.pick(&[0, 1, 1, 2]);
            inject(world, world.dice.pick(&self.kinds));
        }
        Ok(())
    }
}

fn inject(world: &mut World, fault: Fault) {
    world.reach(format!("{fault:?}"));
    let dice = &world.dice;
    let now = world.now;
    let any = || dice.pick(&NodeId::all(NODES).collect::<Vec<_>>());
    let id = match world.leader() {
        Some(leader) if dice.one_in(3) => leader,
        _ => any(),
    };
    let other = any();
    let time = dice.millis(&[100, 500, 2000, 12_000]);
    let link = dice.pick(&[(id, other), (other, id)]);
    let node = &mut world.nodes[id.index()];
    match fault {
        Fault::Kill => world.kill(id),
        Fault::PowerCut => world.cut_power(id),
        Fault::PowerCutOfAll => NodeId::all(NODES).for_each(|id| world.cut_power(id)),
        Fault::FailedWrite => node.folder.state().fails_after = Some(dice.below(40)),
        Fault::Pause | Fault::FrozenClock if node.paused_until > now => {}
        Fault::Pause => node.paused_until = now + time,
        Fault::FrozenClock => {
            node.paused_until = now + time;
            node.clock -= time;
        }
        Fault::ClockJump => node.clock += time,
        Fault::SlowDisk => node.sync_time = time,
        Fault::Partition => {
            let side = dice.sample(NodeId::all(NODES), 3).into_iter().collect::<NodeSet>().with(id);
            world.network.split(side);
        }
        Fault::OneWayCut => _ = world.network.cuts.insert(link),
        Fault::StalledLink => {
            let until = world.network.busy_until.entry(link).or_default();
            *until = (now + time).max(*until);
        }
        Fault::Heal => {
            world.network.cuts.clear();
            world.nodes.iter_mut().for_each(|node| node.sync_time = dice.millis(&[1, 10]));
        }
    }
}

/// Ends all faults. Nodes that are suspended, and frames that are held, take their time.
pub(super) fn repair(world: &mut World) {
    world.network = Network { busy_until: std::mem::take(&mut world.network.busy_until), ..Network::default() };
    for node in &mut world.nodes {
        node.sync_time = MILLISECOND;
        node.folder.state().fails_after = None;
    }
}
