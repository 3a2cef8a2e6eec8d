//! One Multi-Paxos process with an in-memory disk, without the simulation. n1 to n3 are acceptors, n4 and n5 are
//! leaders 1 and 2, n6 is a replica.

use std::sync::Arc;

use raft_playground::internals::protocols::multi_paxos::{Accepted, Ballot, Config, Disk, Message, SlotId, Timer};
use raft_playground::kv::{Command, Request};
use raft_playground::protocol::view::{NodeView, RoleMark, Window};
use raft_playground::protocol::{Answer, Durable, Effect, Effects, Input, Protocol};
use raft_playground::protocols::multi_paxos::MultiPaxos;
use raft_playground::types::{ClientId, NodeId};

/// The effects of one input.
pub(crate) type EffectList = Vec<Effect<MultiPaxos>>;

pub(crate) fn config() -> Config {
    Config::new(3, 2, 1)
}

/// A process with its disk.
#[derive(Clone)]
pub(crate) struct Process {
    id: NodeId,
    config: Config,
    disk: Disk,
    state: MultiPaxos,
}

impl Process {
    /// A process with an empty disk.
    pub(crate) fn new(id: u8) -> Process {
        Process::start(id, config(), Disk::default())
    }

    pub(crate) fn start(id: u8, config: Config, disk: Disk) -> Process {
        let state = MultiPaxos::from_disk(NodeId(id), &config, &disk, &mut Effects::default());
        Process { id: NodeId(id), config, disk, state }
    }

    /// Crashes the process and starts it from its disk.
    pub(crate) fn restart(&mut self) {
        *self = Process::start(self.id.0, self.config.clone(), self.disk.clone());
    }

    /// Passes an input to the process. Its writes reach the disk at once.
    fn handle(&mut self, input: Input<MultiPaxos>) -> EffectList {
        let mut out = Effects::default();
        self.state.handle(&self.config, input, &mut out);
        let effects: Vec<_> = out.drain().collect();
        for effect in &effects {
            if let Effect::Persist(write) = effect {
                let receipt = self.disk.write(write);
                self.state.handle(&self.config, Input::Flushed(receipt), &mut Effects::default());
            }
        }
        effects
    }

    /// Receives a message.
    pub(crate) fn receive(&mut self, from: u8, message: Message) -> EffectList {
        self.handle(Input::Deliver { from: NodeId(from), message })
    }

    /// A timer fires, whether or not it is running.
    pub(crate) fn fire(&mut self, timer: Timer) -> EffectList {
        self.handle(Input::Timeout(timer))
    }

    /// Receives a client's request.
    pub(crate) fn submit(&mut self, request: Arc<Request>) -> EffectList {
        self.handle(Input::Request(request))
    }

    pub(crate) fn view(&self) -> NodeView {
        self.state.observe(&self.config, Window { from: 1, count: 100 })
    }

    /// Whether the process is an active leader.
    pub(crate) fn leads(&self) -> bool {
        self.view().mark == RoleMark::Crown
    }

    /// The content of each slot: `2=put a 1`.
    pub(crate) fn slots(&self) -> Vec<String> {
        self.view().slots.iter().map(|slot| format!("{}={}", slot.index, slot.text)).collect()
    }
}

/// Leader 1 (n4) after n1 and n2 have promised it ballot 1.1. No acceptor had accepted anything.
pub(crate) fn active_leader() -> Process {
    elect(Process::new(4))
}

/// Makes n4 an active leader, in the same way.
pub(crate) fn elect(mut leader: Process) -> Process {
    leader.fire(Timer::Phase1);
    leader.receive(1, promise(ballot(1, 1), &[]));
    leader.receive(2, promise(ballot(1, 1), &[]));
    assert!(leader.leads());
    leader
}

// ------------------------------------------------------------------------------------------------ effects

/// The messages to a process.
pub(crate) fn sent_to(effects: &EffectList, receiver: u8) -> Vec<Message> {
    let messages = effects.iter().filter_map(|effect| match effect {
        Effect::Send { to, message, .. } if to.0 == receiver => Some(message.clone()),
        _ => None,
    });
    messages.collect()
}

/// The answers to clients.
pub(crate) fn answers(effects: &EffectList) -> Vec<Answer> {
    let answers = effects.iter().filter_map(|effect| match effect {
        Effect::Reply { answer, .. } => Some(answer.clone()),
        _ => None,
    });
    answers.collect()
}

pub(crate) fn starts_timer(effects: &EffectList, timer: Timer) -> bool {
    effects.iter().any(|effect| matches!(effect, Effect::Arm { timer: started, .. } if *started == timer))
}

// ----------------------------------------------------------------------------------------------- requests and messages

/// The ballot of a leader in a round; `ballot(2, 1)` is ballot 2.1.
pub(crate) fn ballot(round: u64, leader: u8) -> Ballot {
    Ballot { round, leader }
}

/// Request number `seq` of client 1. It puts this number as the value of `a`.
pub(crate) fn put(seq: u64) -> Arc<Request> {
    Request::new(ClientId(1), seq, Command::Put { key: "a".into(), value: format!("{seq}").into() })
}

/// `accepted` is what the acceptor has accepted: slot, ballot and request.
pub(crate) fn promise(ballot: Ballot, accepted: &[(u64, Ballot, Arc<Request>)]) -> Message {
    let mut all = Accepted::default();
    for (slot, ballot, request) in accepted {
        all.insert(SlotId(*slot), (*ballot, request.clone()));
    }
    Message::Promise { ballot, accepted: all }
}

pub(crate) fn accept(ballot: Ballot, slot: u64, request: Arc<Request>) -> Message {
    Message::Accept { ballot, slot: SlotId(slot), request }
}

pub(crate) fn accept_ok(ballot: Ballot, slot: u64) -> Message {
    Message::AcceptOk { ballot, slot: SlotId(slot) }
}

pub(crate) fn commit(slot: u64, request: Arc<Request>) -> Message {
    Message::Commit { slot: SlotId(slot), request }
}

/// The announcement of an active leader that had applied slots up to `applied`.
pub(crate) fn leads(round: u64, leader: u8, applied: u64) -> Message {
    Message::Leads { ballot: ballot(round, leader), applied: SlotId(applied) }
}
