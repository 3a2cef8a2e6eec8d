//! The fuzz targets for what a node reads: its log, its snapshot, and frames. `./build.sh fuzz` drives them.
//!
//! No fuzzer would get past a checksum. So an input is a byte that chooses a variant, and the contents of records with
//! a separator between them, and the target adds the headers.

use std::time::{Duration, Instant};

use super::Dice;
use super::folder::Memory;
use super::formats::{frames, packet_of};
use crate::addons::server::machine::Machine;
use crate::addons::server::{Flushed, Folder, Packet, Replica, Settings, Storage, record};
use crate::kv::Command;
use crate::types::{NodeId, Span, Term};

const SEPARATOR: u8 = 0xfb;
const NODE: NodeId = NodeId(1);
/// The bits of the first byte.
const IS_RAW: u8 = 1;
const HAS_SNAPSHOT: u8 = 2;
const IS_STORE: u8 = 4;

/// The only founder of a cluster, so that it applies all that it finds.
struct Node {
    storage: Storage,
    replica: Replica,
    now: Instant,
}

impl Node {
    fn start(folder: &Memory) -> Option<Node> {
        let storage = folder.open(NODE, 1).ok()?.0;
        let now = Instant::now();
        let replica = Replica::new(&storage, Settings::new(Span::millis(300), None), 1, now)?;
        Some(Node { storage, replica, now })
    }

    fn run(&mut self, steps: usize) {
        for _ in 0..steps {
            self.now += Duration::from_millis(100);
            let output = self.replica.advance(self.now).0;
            let receipts = self.storage.store(&output.batch, self.now).unwrap();
            self.replica.flushed(Flushed { receipts, took: Duration::ZERO }, self.now);
            if let Some(job) = output.snapshot {
                self.replica.snapshot_taken(job.run().unwrap(), self.now);
            }
        }
    }

    fn serve(&mut self, takes_snapshot: bool) {
        let (put, _answer) = tokio::sync::oneshot::channel();
        let (snapshot, _taken) = tokio::sync::oneshot::channel();
        let command = Command::Put { key: "key".into(), value: "value".into() };
        self.replica.write(command, crate::addons::server::IfExists::Overwrite, Some("id"), put, self.now);
        self.run(10);
        if takes_snapshot {
            self.replica.take_snapshot(snapshot);
            self.run(2);
        }
        drop((self.replica.status(), self.replica.metrics(self.now), self.replica.watch(0, self.now)));
    }
}

/// The folder of a node that has served some writes.
fn used_folder(has_snapshot: bool) -> Memory {
    let folder = Memory::new("", usize::MAX);
    let mut node = Node::start(&folder).unwrap();
    node.serve(has_snapshot);
    node.serve(false);
    folder.with("synced", None)
}

fn format_line(name: &str) -> Vec<u8> {
    format!("raft-playground {name} 1\n").into()
}

/// A file is refused, or the node serves and leaves a folder that opens again. Returns whether it has opened.
fn check_file(name: &str, variant: u8, input: &[u8]) -> bool {
    static FOLDERS: std::sync::LazyLock<[Memory; 2]> = std::sync::LazyLock::new(|| [false, true].map(used_folder));
    let mut bytes = format_line(name);
    if variant & IS_RAW != 0 {
        bytes.extend(input);
    } else {
        for content in input.split(|byte| *byte == SEPARATOR) {
            bytes.extend([&record::header_of(bytes.len() as u64, content), content].concat());
        }
    }
    let folder = FOLDERS[usize::from(variant & HAS_SNAPSHOT != 0)].with(name, Some(&bytes));
    let Some(mut node) = Node::start(&folder) else { return false };
    node.serve(true);
    assert!(Node::start(&folder).is_some(), "the node has spoilt its folder");
    true
}

fn check_store(input: &[u8]) -> bool {
    let Some(bytes) = Machine::decode(input).map(|machine| machine.encode(&[])) else { return false };
    assert_eq!(Machine::decode(&bytes).map(|machine| machine.encode(&[])), Some(bytes));
    true
}

/// A leader gets frames from a peer. Returns whether all were readable.
fn check_frames(variant: u8, input: &[u8]) -> bool {
    if variant & IS_RAW != 0 {
        return Packet::from_record(input).is_some();
    }
    let folder = Memory::new("", usize::MAX);
    let mut node = Node::start(&folder).unwrap();
    node.serve(false);
    let mut are_readable = true;
    for content in input.split(|byte| *byte == SEPARATOR) {
        let Some(packet) = Packet::from_record(&[&record::header_of(0, content), content].concat()) else {
            are_readable = false;
            break;
        };
        node.replica.deliver(NodeId(2), packet, node.now);
        node.run(1);
    }
    node.serve(variant & HAS_SNAPSHOT != 0);
    assert!(Node::start(&folder).is_some(), "a frame has spoilt the folder");
    are_readable
}

/// Panics if the node fails. Returns whether the node has accepted the input.
pub(crate) fn check(target: &str, input: &[u8]) -> bool {
    let Some((&variant, input)) = input.split_first() else { return false };
    match target {
        "log" => check_file("wal", variant, input),
        "snapshots" if variant & IS_STORE != 0 => check_store(input),
        "snapshots" => check_file("snapshot", variant | HAS_SNAPSHOT, input),
        "frames" => check_frames(variant, input),
        _ => panic!("there is no target `{target}`"),
    }
}

/// The contents of the records in `bytes`, from `position` on.
fn contents(bytes: &[u8], mut position: usize) -> Vec<&[u8]> {
    let mut contents = Vec::new();
    while let Some(content) = record::content(&bytes[position..], position as u64) {
        position += record::HEADER_BYTES + content.len();
        contents.push(content);
    }
    contents
}

/// Inputs that the target accepts.
pub(crate) fn seeds(target: &str) -> Vec<Vec<u8>> {
    let of_file = |name: &str, variant: u8| {
        let bytes = used_folder(variant == HAS_SNAPSHOT).read(name).unwrap();
        let start = format_line(name).len();
        [
            [vec![variant], contents(&bytes, start).join(&SEPARATOR)].concat(),
            [&[variant | IS_RAW], &bytes[start..]].concat(),
        ]
    };
    match target {
        "log" => [of_file("wal", 0), of_file("wal", HAS_SNAPSHOT)].concat(),
        "snapshots" => {
            let store = Node::start(&used_folder(true)).unwrap().replica.machine.encode(&[]);
            [&of_file("snapshot", HAS_SNAPSHOT)[..], &[[&[IS_STORE], &*store].concat()]].concat()
        }
        "frames" => {
            let dice = Dice(1.into());
            let all = [1, 2].into_iter().flat_map(|term| frames(Term(term), &dice, &|| dice.pick(&[0, 1, 3, 3, 4])));
            let inputs = all.flat_map(|frame| {
                let mut bytes = Vec::new();
                packet_of(frame).push_to(&mut bytes);
                [[&[0], &bytes[record::HEADER_BYTES..]].concat(), [vec![IS_RAW], bytes].concat()]
            });
            inputs.collect()
        }
        _ => Vec::new(),
    }
}

#[test]
fn each_target_accepts_its_seeds_and_survives_changes_of_their_bytes() {
    let dice = Dice(1.into());
    for target in ["log", "snapshots", "frames"] {
        let seeds = seeds(target);
        seeds.iter().for_each(|seed| assert!(check(target, seed), "{target}: {seed:?}"));
        let mut accepted = 0;
        for _ in 0..super::variable("SEEDS").unwrap_or(400) {
            let mut input = dice.pick(&seeds);
            let at = 1 + dice.below(input.len() - 1);
            // `u64::MAX` as a varint.
            let largest = [0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 1];
            input.splice(at..=at, dice.pick(&[&[0][..], &[1], &[2], &[9], &[0x7f], &[], &largest]).iter().copied());
            if check(target, &input) {
                accepted += 1;
            }
        }
        assert!(accepted > 20, "{target}");
    }
}
