//! Three replicas in one thread. Dice choose the order of frames, flushes, snapshots, writes and time.

use std::time::{Duration, Instant};

use tokio::sync::oneshot;

use super::Dice;
use super::folder::Memory;
use super::formats::frames;
use crate::kv::Command;
use crate::raft::{AppendResult, Disk, Message, Write};
use crate::server::snapshots::SnapshotJob;
use crate::server::{Answer, Flushed, Frame, Replica, Storage};
use crate::types::{NodeId, Span, Term};

struct Node {
    memory: Memory,
    storage: Storage,
    replica: Replica,
    writes: Vec<Write>,
    snapshot: Option<SnapshotJob>,
}

struct World {
    dice: Dice,
    now: Instant,
    nodes: Vec<Node>,
    frames: Vec<(NodeId, NodeId, Frame)>,
    waiting: Vec<(String, oneshot::Receiver<Answer>)>,
    acknowledged: Vec<String>,
    /// Frames for this node are lost.
    deaf: Option<NodeId>,
    /// Whether the test forges frames.
    lies: bool,
}

fn has(disk: &Disk, key: &str) -> bool {
    disk.log().slice(disk.log().base().index.next(), u64::MAX, u64::MAX).iter().any(|entry| entry.text().contains(key))
        || disk.snapshot().is_some_and(|snapshot| String::from_utf8_lossy(&snapshot.data).contains(key))
}

/// Whether the disk has what the frame promises, or a later term.
fn backs(disk: &Disk, from: NodeId, to: NodeId, frame: &Frame) -> bool {
    let (Write::TermAndVote { term, vote }, Frame::Raft(message)) = (disk.term_and_vote(), frame) else { return true };
    let is_stored = match message {
        Message::RequestVote(request) if !request.pre => vote == Some(from),
        Message::AppendEntries(_) | Message::InstallSnapshot(_) => vote == Some(from),
        Message::RequestVoteReply { granted: true, pre: false, .. } => vote == Some(to),
        Message::AppendEntriesReply { result: AppendResult::Matched(index), .. } => disk.log().last_index() >= *index,
        _ => return true,
    };
    term > message.term() || term == message.term() && is_stored
}

impl World {
    fn new(seed: u64, ignored: &'static str) -> World {
        let (dice, now, (nodes, frames, waiting, acknowledged)) =
            (Dice(seed.into()), Instant::now(), Default::default());
        let mut world = World { dice, now, nodes, frames, waiting, acknowledged, deaf: None, lies: false };
        world.nodes = NodeId::all(3).map(|id| world.start(id, Memory::new(ignored, usize::MAX)).unwrap()).collect();
        world
    }

    fn start(&self, id: NodeId, memory: Memory) -> Result<Node, String> {
        let (storage, seed) = (memory.open(id)?.0, self.dice.below(usize::MAX) as u64);
        let replica = Replica::new(&storage, Span::millis(300), Some(12), seed, self.now).unwrap();
        Ok(Node { memory, storage, replica, writes: Vec::new(), snapshot: None })
    }

    fn cut_power(&mut self) -> Result<(), String> {
        let restart = |(id, node): (_, &Node)| self.start(id, node.memory.after_power_cut(&self.dice));
        NodeId::all(3).zip(&self.nodes).map(restart).collect::<Result<_, _>>().map(|nodes| self.nodes = nodes)
    }

    /// Fails if a node stops.
    fn step(&mut self) -> Result<(), String> {
        let (mut id, now, choice) = (NodeId(self.dice.pick(&[1, 2, 3])), self.now, self.dice.below(40));
        let node = &mut self.nodes[id.index()];
        match choice {
            0 => {
                let (key, (reply, answer)) = (format!("<{}>", self.dice.below(1 << 40)), oneshot::channel());
                let command = Command::Put { key: key.as_str().into(), value: "v".into() };
                node.replica.write(command, false, self.dice.pick(&[None, Some(&key)]), reply, now);
                self.waiting.push((key, answer));
            }
            1..5 => self.now += Duration::from_millis(15),
            5 => node.snapshot.take().map(SnapshotJob::run).transpose()?.into_iter().for_each(|taken| {
                node.replica.snapshot_taken(taken, now);
            }),
            6..12 if !node.writes.is_empty() => {
                let receipts = node.storage.write(&std::mem::take(&mut node.writes))?;
                node.replica.flushed(Flushed(receipts, Duration::ZERO), now);
            }
            _ if self.frames.is_empty() => return Ok(()),
            _ => {
                let (from, to, frame) = self.frames.remove(self.dice.below(self.frames.len().min(3)));
                id = to;
                self.nodes[to.index()].replica.deliver(from, frame, now);
            }
        }
        self.advance(id)
    }

    fn advance(&mut self, id: NodeId) -> Result<(), String> {
        let node = &mut self.nodes[id.index()];
        let output = node.replica.advance(self.now).0;
        node.writes.extend(output.writes);
        node.snapshot = node.snapshot.take().or(output.snapshot);
        for (to, frame) in output.frames {
            assert!(self.lies || backs(&node.storage.disk, id, to, &frame), "{id} sends {frame:?} before the flush");
            self.frames.extend((to.0 <= 3 && Some(to) != self.deaf).then_some((id, to, frame)));
        }
        for (key, _) in self.waiting.extract_if(.., |(_, answer)| answer.try_recv() == Ok(Ok(None))) {
            let copies = self.nodes.iter().filter(|node| has(&node.storage.disk, &key)).count();
            assert!(self.lies || copies >= 2, "{key} is acknowledged before the flush");
            self.acknowledged.push(key);
        }
        output.stop.map_or(Ok(()), Err)
    }

    fn acknowledge(&mut self, count: usize) -> Result<(), String> {
        let goal = self.acknowledged.len() + count;
        let end = (0..50_000)
            .find_map(|_| self.step().err().map(Err).or((self.acknowledged.len() >= goal).then_some(Ok(()))));
        end.expect("the cluster takes writes")
    }
}

/// Returns the first sign of a loss.
fn survive_power_cuts(seed: u64, ignored: &'static str) -> Result<(), String> {
    let mut world = World::new(seed, ignored);
    for _ in 0..6 {
        world.deaf = world.dice.pick(&[None, None, Some(NodeId(1)), Some(NodeId(3))]);
        world.acknowledge(world.dice.below(20))?;
        // The power fails in the middle of an operation of some disk.
        world.nodes.iter().for_each(|node| node.memory.state().fails_after = Some(world.dice.below(30)));
        assert!(world.acknowledge(usize::MAX / 2).is_err());
        world.cut_power()?;
        let copies = |key| world.nodes.iter().filter(|node| has(&node.storage.disk, key)).count();
        world.acknowledged.iter().find(|key| copies(key) < 2).map_or(Ok(()), |key| Err(format!("{key} is lost")))?;
    }
    world.acknowledge(3)
}

#[test]
fn nothing_is_promised_before_the_flush_and_power_cuts_of_all_nodes_lose_no_write() {
    (0..std::env::var("SEEDS").map_or(4, |n| n.parse().unwrap()))
        .for_each(|seed| assert_eq!(survive_power_cuts(seed, ""), Ok(()), "seed {seed}"));
    assert!(survive_power_cuts(0, "wal").is_err(), "the log needs its fsync");
}

#[test]
fn a_follower_that_has_lost_the_end_of_its_log_stops() {
    let mut world = World::new(1, "");
    world.acknowledge(2).unwrap();
    let follows = |id: &NodeId| world.nodes[id.index()].replica.status()["leader"] != id.to_string();
    let id = NodeId::all(3).find(follows).unwrap();
    let old = world.nodes[id.index()].memory.after_kill(None);
    world.acknowledge(20).unwrap();
    world.nodes[id.index()] = world.start(id, old).unwrap();
    assert!(world.acknowledge(50).unwrap_err().starts_with(&format!("{id} has acknowledged entries that its folder")));
}

#[test]
fn no_frame_makes_a_replica_panic_or_spoils_its_folder() {
    for seed in 0..std::env::var("SEEDS").map_or(6, |n| n.parse().unwrap()) {
        let mut world = World::new(seed, "");
        world.acknowledge(3).unwrap();
        world.lies = true;
        for _ in 0..300 {
            let (dice, to) = (&world.dice, world.dice.pick(&[1, 2, 3]));
            let replica = &mut world.nodes[usize::from(to - 1)].replica;
            let status = replica.status();
            let near = |name: &str| status[name].as_u64().unwrap().wrapping_add(dice.pick(&[0, 0, 0, 0, 0, 1, !0]));
            let number = || match dice.below(8) {
                0 => dice.pick(&[0, 1, 1 << 32, 1 << 60, (1 << 60) + 1, u64::MAX - 1, u64::MAX]),
                _ => near(dice.pick(&["last_index", "last_index", "commit_index", "term"])),
            };
            let mut all = frames(Term(if dice.below(200) == 0 { number() } else { near("term") }), dice, &number);
            let from = NodeId(dice.pick(&[to % 3 + 1, (to + 1) % 3 + 1, to % 3 + 1, 16]));
            for _ in 0..dice.below(4) {
                replica.deliver(from, all.swap_remove(dice.below(all.len())), world.now);
            }
            drop((replica.metrics(), world.advance(NodeId(to))));
            (0..20).filter_map(|_| world.step().err()).for_each(|why| assert!(why.contains("folder lacks"), "{why}"));
        }
        assert_eq!(world.cut_power(), Ok(()), "seed {seed}");
    }
}

#[test]
fn followers_learn_of_a_new_leaders_first_commit_without_a_heartbeat() {
    let mut world = World::new(0, "");
    while world.frames.is_empty() {
        world.now += Duration::from_millis(1);
        NodeId::all(3).for_each(|id| world.advance(id).unwrap());
    }
    // From here on, time stands still.
    for id in (0..20).flat_map(|_| NodeId::all(3)) {
        let node = &mut world.nodes[id.index()];
        for (from, _, frame) in world.frames.extract_if(.., |(_, to, _)| *to == id) {
            node.replica.deliver(from, frame, world.now);
        }
        let receipts = node.storage.write(&std::mem::take(&mut node.writes)).unwrap();
        node.replica.flushed(Flushed(receipts, Duration::ZERO), world.now);
        world.advance(id).unwrap();
    }
    assert!(world.nodes.iter().all(|node| node.replica.status()["commit_index"] == 1));
}
