//! A cluster of three on which a test sets up a situation step by step.

use std::time::Duration;

use super::clients::Clients;
use super::world::{Without, World};
use super::{Checked, SECOND};
use crate::addons::server::tests::Dice;
use crate::addons::server::{ClientResult, Goal, Settings};
use crate::kv::Command;
use crate::types::{NodeId, NodeSet, Span};

pub(super) const N1: NodeId = NodeId(1);
pub(super) const N2: NodeId = NodeId(2);
pub(super) const N3: NodeId = NodeId(3);
pub(super) const N4: NodeId = NodeId(4);

pub(super) struct Stage {
    pub world: World,
    pub clients: Clients,
}

pub(super) fn settings() -> Settings {
    Settings::new(Span::millis(300), None)
}

pub(super) fn set(nodes: &[NodeId]) -> NodeSet {
    nodes.iter().copied().collect()
}

impl Stage {
    /// Three founders, of which `leader` leads.
    pub(super) fn new(settings: Settings, without: Without, leader: NodeId) -> Stage {
        Stage::with_seed(1, settings, without, leader)
    }

    pub(super) fn with_seed(seed: u64, settings: Settings, without: Without, leader: NodeId) -> Stage {
        let mut stage =
            Stage { world: World::new(Dice(seed.into()), 3, None, settings, without), clients: Clients::default() };
        stage.world.checker.as_mut().unwrap().ignores_join_points = without == Without::JoinPoint;
        stage.reach(leader, Goal::Leader(leader));
        stage.put(leader, "x", "old");
        stage.world.run_for(SECOND).unwrap();
        stage
    }

    #[track_caller]
    pub(super) fn run_until(&mut self, is_done: impl Fn(&World) -> bool) -> Duration {
        let began = self.world.now;
        while !is_done(&self.world) {
            assert!(self.world.now < began + 30 * SECOND, "{:#?}", self.world.printed);
            self.world.step(SECOND).unwrap();
        }
        self.world.now - began
    }

    #[track_caller]
    pub(super) fn reach(&mut self, node: NodeId, goal: Goal) {
        let answer = self.world.ask(node, move |replica, reply, now| replica.pursue(goal, reply, now));
        assert_eq!(self.world.wait_for(answer, 30 * SECOND), Ok(Ok(None)), "{goal:?}");
    }

    #[track_caller]
    pub(super) fn put(&mut self, node: NodeId, key: &str, value: &str) {
        // The checker tells writes apart by their values.
        let value = format!("{value} at {:?}", self.world.now).into();
        assert_eq!(self.clients.call(&mut self.world, node, Command::Put { key: key.into(), value }), Ok(Ok(None)));
    }

    pub(super) fn get(&mut self, node: NodeId) -> Checked<ClientResult> {
        self.clients.call(&mut self.world, node, Command::Get { key: "x".into() })
    }

    pub(super) fn value_at(&mut self, id: NodeId) -> String {
        self.get(id).unwrap().unwrap().unwrap().to_string()
    }

    pub(super) fn take_snapshot(&mut self, id: NodeId) {
        let answer = self.world.ask(id, |replica, reply, _| replica.take_snapshot(reply));
        assert_eq!(self.world.wait_for(answer, SECOND), Ok(Ok(None)));
    }

    pub(super) fn last_index(&self, id: NodeId) -> u64 {
        last_index(&self.world, id)
    }

    pub(super) fn count_printed(&self, text: &str) -> usize {
        self.world.printed.iter().filter(|line| line.contains(text)).count()
    }
}

pub(super) fn last_index(world: &World, id: NodeId) -> u64 {
    world.replica(id).unwrap().core.log().last_index().0
}
