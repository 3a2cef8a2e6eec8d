//! A follower catches up over a slow link. A seed chooses the link, what the follower has missed, and what the clients
//! do meanwhile.

use std::ops::Range;
use std::time::{Duration, Instant};

use tokio::sync::oneshot::Receiver;

use super::checker::require;
use super::world::{Without, World};
use super::{Checked, MILLISECOND, SECOND};
use crate::addons::server::tests::{Dice, variable};
use crate::addons::server::{ClientResult, Goal, IfExists, Settings};
use crate::kv::Command;
use crate::rng::StableHasher;
use crate::types::{LogIndex, NodeId, NodeSet, Span, Term};

const N1: NodeId = NodeId(1);
const N2: NodeId = NodeId(2);
/// The follower behind the slow link.
const N3: NodeId = NodeId(3);
const MISSED_BYTES: usize = 1_000_000;
/// The size of the values that clients write while the follower catches up.
const SMALL_VALUE_BYTES: usize = 200;
/// How long a connection or the follower is down.
const OUTAGE: Duration = Duration::from_millis(200);

/// When the leader changes, relative to the writes that the follower misses.
#[derive(Clone, Copy, PartialEq, Debug)]
enum LeaderChange {
    Never,
    Before,
    After,
}

/// What happens while the follower catches up.
#[derive(Clone, Copy, PartialEq, Debug)]
enum Trouble {
    Nothing,
    /// The other follower is killed, so the majority depends on the slow link.
    NeededForMajority,
    LostFrames,
    /// All frames are lost for a while, just when the leader begins to send.
    DroppedConnection,
    /// The follower forgets the parts of a snapshot, and misses the frames that arrive while it is down.
    Restart,
}

#[derive(Clone, Copy, Debug)]
struct Case {
    bits_per_second: u64,
    latency: Duration,
    needs_snapshot: bool,
    leader_change: LeaderChange,
    /// Whether the follower's log ends in entries that the leader must replace.
    has_conflict: bool,
    value_bytes: usize,
    reads_per_second: u32,
    writes_per_second: u32,
    trouble: Trouble,
}

impl Case {
    fn draw(dice: &Dice, troubles: &[Trouble]) -> Case {
        Case {
            bits_per_second: dice.pick(&[1, 3, 10, 100]) * 1_000_000,
            latency: dice.pick(&[1, 20, 60]) * MILLISECOND,
            needs_snapshot: dice.one_in(2),
            leader_change: dice.pick(&[LeaderChange::Never, LeaderChange::Before, LeaderChange::After]),
            has_conflict: dice.one_in(3),
            value_bytes: dice.pick(&[500, 5_000, 20_000, 250_000]),
            reads_per_second: dice.pick(&[0, 100, 100, 2000]),
            writes_per_second: dice.pick(&[0, 10, 50]),
            trouble: dice.pick(troubles),
        }
    }

    /// How long the link takes to transmit so many bytes.
    fn time_for(&self, bytes: usize) -> Duration {
        Duration::from_micros(8 * bytes as u64 * 1_000_000 / self.bits_per_second)
    }

    /// How many times the needed bytes the leader may send.
    fn allowed_factor(&self) -> usize {
        match self.trouble {
            Trouble::Nothing | Trouble::NeededForMajority => 2,
            // Everything may have been on its way, and is then sent a second time.
            Trouble::DroppedConnection | Trouble::Restart => 3,
            // The follower discards all that follows a lost frame.
            Trouble::LostFrames => 12,
        }
    }

    /// When the trouble begins, counted from the follower's return.
    fn trouble_time(&self) -> Duration {
        match self.trouble {
            Trouble::Nothing | Trouble::LostFrames => Duration::ZERO,
            Trouble::DroppedConnection => 25 * MILLISECOND + self.latency,
            Trouble::NeededForMajority | Trouble::Restart => 4 * self.latency + self.time_for(MISSED_BYTES / 3),
        }
    }
}

struct Run {
    world: World,
    case: Case,
    /// How many keys were written. Each write has a new one, so a snapshot is as large as the entries it replaces.
    keys: usize,
    /// The size of all values that the follower needs.
    needed_bytes: usize,
}

impl Run {
    fn leader(&self) -> Checked<NodeId> {
        self.world.leader().ok_or("there is no leader".to_string())
    }

    fn commit(&self, id: NodeId) -> LogIndex {
        self.world.replica(id).map_or(LogIndex::ZERO, |replica| replica.core.commit())
    }

    fn latest_term(&self) -> Term {
        let terms = [N1, N2, N3].into_iter().filter_map(|id| self.world.replica(id)).map(|it| it.core.term());
        terms.max().unwrap()
    }

    fn bytes_to_follower(&self) -> usize {
        let sent = [N1, N2].into_iter().filter_map(|from| self.world.network.sent_bytes.get(&(from, N3)));
        usize::try_from(sent.sum::<u64>()).unwrap()
    }

    fn expect_ok(&mut self, answer: Receiver<ClientResult>, what: &str) -> Checked {
        let answer = self.world.wait_for(answer, 30 * SECOND)?;
        require(answer == Ok(None), || format!("{what} gets {answer:?}"))
    }

    fn make_leader(&mut self, id: NodeId) -> Checked {
        let answer = self.world.ask(id, move |replica, reply, now| replica.pursue(Goal::Leader(id), reply, now));
        self.expect_ok(answer, "a change of leader")
    }

    fn put(&mut self, node: NodeId, bytes: usize) -> Receiver<ClientResult> {
        self.keys += 1;
        self.needed_bytes += bytes;
        let key = format!("{:010}", self.keys);
        let put = Command::Put { value: key.repeat(bytes / key.len()).into(), key: key.into() };
        self.world.ask(node, move |replica, reply, now| replica.write(put, IfExists::Overwrite, None, reply, now))
    }

    /// Kills the follower, and lets the others go on without it until it lacks [`MISSED_BYTES`].
    fn leave_follower_behind(&mut self) -> Checked {
        self.make_leader(if self.case.has_conflict { N3 } else { N1 })?;
        self.world.run_for(100 * MILLISECOND)?;
        if self.case.has_conflict {
            self.world.network.split(NodeSet::EMPTY.with(N3));
            let _answers: Vec<_> = (0..20).map(|_| self.put(N3, SMALL_VALUE_BYTES)).collect();
            self.world.run_for(50 * MILLISECOND)?;
            self.world.network.cuts.clear();
            self.needed_bytes = 0;
        }
        self.world.kill(N3);
        self.make_leader(if self.case.leader_change == LeaderChange::Before { N2 } else { N1 })?;

        let leader = self.leader()?;
        let count = MISSED_BYTES / self.case.value_bytes;
        let answers: Vec<_> = (0..count).map(|_| self.put(leader, self.case.value_bytes)).collect();
        answers.into_iter().try_for_each(|answer| self.expect_ok(answer, "a write"))?;
        if self.case.needs_snapshot {
            // Until then, the leader would keep the entries that the follower lacks.
            self.world.run_for(self.world.settings.config.patience())?;
            for id in [N1, N2] {
                let answer = self.world.ask(id, |replica, reply, _| replica.take_snapshot(reply));
                self.expect_ok(answer, "a snapshot")?;
            }
        }
        if self.case.leader_change == LeaderChange::After {
            self.make_leader(N2)?;
        }
        self.world.run_for(100 * MILLISECOND)
    }

    fn begin_trouble(&mut self, leader: NodeId) {
        match self.case.trouble {
            Trouble::Nothing => {}
            Trouble::NeededForMajority => self.world.kill(if leader == N1 { N2 } else { N1 }),
            Trouble::LostFrames => self.world.network.lost = 20,
            Trouble::DroppedConnection => _ = self.world.network.cuts.insert((leader, N3)),
            Trouble::Restart => self.world.kill(N3),
        }
    }

    fn end_outage(&mut self) -> Checked {
        self.world.network.cuts.clear();
        if self.case.trouble == Trouble::Restart { self.world.start(N3) } else { Ok(()) }
    }

    /// Starts the follower behind its slow link, and runs until it has committed what it has missed.
    fn catch_up(&mut self) -> Checked {
        let case = self.case;
        let leader = self.leader()?;
        let missed = self.commit(leader);
        let network = &mut self.world.network;
        for other in [N1, N2] {
            for link in [(other, N3), (N3, other)] {
                network.bandwidth.insert(link, case.bits_per_second);
                network.extra_latency.insert(link, case.latency);
            }
        }
        network.sent_bytes.clear();
        self.world.start(N3)?;

        // A node forgets a request whose client has hung up.
        let mut answers = Vec::new();
        let mut elapsed = Duration::ZERO;
        while self.commit(N3) < missed {
            let step = elapsed..elapsed + MILLISECOND;
            if step.contains(&case.trouble_time()) {
                self.begin_trouble(leader);
            }
            if step.contains(&(case.trouble_time() + OUTAGE)) {
                self.end_outage()?;
            }
            for _ in 0..requests_within(&step, case.reads_per_second) {
                answers.push(self.world.ask(leader, |replica, reply, now| replica.probe(reply, now)));
            }
            for _ in 0..requests_within(&step, case.writes_per_second) {
                answers.push(self.put(leader, SMALL_VALUE_BYTES));
            }
            self.world.run_for(MILLISECOND)?;
            elapsed = step.end;

            let sent = self.bytes_to_follower();
            let needed = self.needed_bytes;
            let allowed = case.allowed_factor() * needed;
            require(sent <= allowed, || format!("{sent} bytes are sent within {elapsed:?}, for {needed} needed"))?;
            let time_limit = case.time_for(allowed) + u32::try_from(case.allowed_factor()).unwrap() * SECOND;
            require(elapsed <= time_limit, || format!("the follower is still behind after {elapsed:?}"))?;
        }
        // A node prints only when it next advances.
        self.world.run_for(MILLISECOND)?;
        let has_installed = self.world.printed.iter().any(|line| line.contains("n3 installs a snapshot"));
        require(has_installed == case.needs_snapshot, || "the follower has caught up in another way".to_string())
    }

    /// Checks that the slow link has cost no election that could be avoided, and that writes succeed again.
    fn check_service(&mut self, term_before: Term) -> Checked {
        // A follower that forwards a write without a request ID can't repeat it if the frame is lost.
        self.world.network.lost = 0;
        let began = self.world.now;
        let node = if self.world.replica(N1).is_some() { N1 } else { N2 };
        let answer = self.put(node, SMALL_VALUE_BYTES);
        self.expect_ok(answer, "a write after catching up")?;
        let took = self.world.now - began;
        require(took <= 3 * SECOND, || format!("a write after catching up takes {took:?}"))?;

        // An entry can't be split, so the follower is silent while a large one is on its way. A leader that depends on
        // this follower then steps down.
        let is_entry_slow = self.case.time_for(self.case.value_bytes) > self.world.settings.config.election_time() / 2;
        let may_step_down = is_entry_slow && self.case.trouble == Trouble::NeededForMajority;
        let elections = self.latest_term().0 - term_before.0;
        require(elections <= if may_step_down { 2 } else { 0 }, || format!("there are {elections} elections"))
    }
}

/// How many requests are due within `time`, if they come at a steady rate.
fn requests_within(time: &Range<Duration>, per_second: u32) -> u64 {
    (time.end * per_second).as_secs() - (time.start * per_second).as_secs()
}

fn run(seed: u64, troubles: &[Trouble]) -> Checked {
    let dice = Dice(StableHasher::of(&seed).wrapping_shr(1).into());
    let case = Case::draw(&dice, troubles);
    let world = World::new(dice, 3, None, Settings::new(Span::millis(300), None), Without::Nothing);
    let mut run = Run { world, case, keys: 0, needed_bytes: 0 };
    let mut simulate = || {
        run.leave_follower_behind()?;
        let term = run.latest_term();
        run.catch_up()?;
        run.check_service(term)
    };
    simulate().map_err(|why| format!("seed {seed}: {why}\n{case:?}"))
}

/// `SEED` and `SEEDS` choose other seeds, and more of them.
fn search(default_seeds: u64, troubles: &[Trouble]) {
    let began = Instant::now();
    let first = variable("SEED").unwrap_or(0);
    for seed in first..first + variable("SEEDS").unwrap_or(default_seeds) {
        run(seed, troubles).unwrap_or_else(|why| panic!("after {:.2?}, {why}", began.elapsed()));
    }
}

#[test]
fn catching_up_sends_at_most_twice_the_needed_bytes() {
    search(16, &[Trouble::Nothing, Trouble::NeededForMajority]);
}

#[test]
fn what_a_slow_link_loses_is_sent_again() {
    search(8, &[Trouble::LostFrames, Trouble::DroppedConnection, Trouble::Restart]);
}
