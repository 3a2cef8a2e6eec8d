//! The checker listens to our own Raft under random faults.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use crate::addons::tester::checker::{
    Dialect, Event, Happening, HistoryVerdict, MessageChecker, Rule, RuleFinding, judge_history,
};
use crate::kv::Command;
use crate::protocol::{Answer, Bugs, Protocol};
use crate::raft::{AppendResult, Config, Message, Raft};
use crate::sim::{Cluster, Payload, Setup, SimEvent, StepEvent, faults, schedule};
use crate::types::{MessageId, NodeId, Span, Time};

/// Turns the events of the simulation into those of a program that speaks Maelstrom's protocol.
struct Listener {
    checker: MessageChecker,
    events: Vec<Event>,
    found: Option<RuleFinding>,
    /// The index of an empty log.
    base: i64,
    has_ids: bool,
    ids: BTreeMap<MessageId, u64>,
    unsent: Vec<UnsentReply>,
    /// The store of the simulation also deletes. Here that is a write of this value, which each key begins with.
    keys: BTreeSet<String>,
}

/// A reply that waits for its sender's disk.
struct UnsentReply {
    from: NodeId,
    to: NodeId,
    message: Message,
    /// The ID of its request.
    request: u64,
}

const DELETED: &str = "deleted";

impl Listener {
    fn note(&mut self, what: Happening) {
        let event = Event { at: 0, what };
        self.found = self.found.take().or_else(|| self.checker.observe(&event));
        self.events.push(event);
    }

    fn send(&mut self, from: String, to: String, body: Value) -> u64 {
        let id = self.events.len() as u64;
        self.note(Happening::Send { id, from, to, body });
        id
    }

    fn body(&self, message: &Message, request: Option<u64>) -> Value {
        let index = |index: crate::types::LogIndex| index.0.cast_signed() + self.base;
        let mut body = match (message, request) {
            (Message::RequestVote(ask), _) => {
                json!({ "pre_vote": ask.pre, "last_log_index": index(ask.last_index), "last_log_term": ask.last_term.0 })
            }
            (Message::AppendEntries(append), _) => json!({
                "prev_log_index": index(append.prev_index), "prev_log_term": append.prev_term.0,
                "entries": append.entries.iter().map(|entry| json!({ "term": entry.term.0 })).collect::<Value>(),
                "leader_commit": index(append.commit),
            }),
            (Message::InstallSnapshot(part), _) => json!({ "last_included_index": index(part.base.index) }),
            (Message::RequestVoteReply { granted, .. }, Some(_)) => json!({ "vote_granted": granted }),
            (Message::AppendEntriesReply { result, .. }, Some(_)) => {
                json!({ "success": matches!(result, AppendResult::Matched(_)) })
            }
            _ => json!({ "type": "other" }),
        };
        body["term"] = message.term().0.into();
        if self.has_ids {
            body["msg_id"] = self.events.len().into();
            body["in_reply_to"] = request.into();
        }
        body
    }

    fn listen(&mut self, cluster: &Cluster<Raft>) {
        let mut handled = None;
        for event in cluster.events() {
            match event {
                StepEvent::Delivered(flight) => {
                    let Some(id) = self.ids.get(&MessageId { copy: 0, ..flight.id }).copied() else { continue };
                    let is_request = matches!(
                        flight.payload,
                        Payload::Protocol(Message::RequestVote(_) | Message::AppendEntries(_))
                    );
                    handled = is_request.then_some(id);
                    self.note(Happening::Deliver { id });
                }
                StepEvent::Outgoing { from, to, message } => {
                    let is_answer =
                        matches!(message, Message::RequestVoteReply { .. } | Message::AppendEntriesReply { .. });
                    if is_answer && let Some(request) = handled {
                        self.unsent.push(UnsentReply { from: *from, to: *to, message: message.clone(), request });
                    }
                }
                StepEvent::Sim(event) => self.listen_to_machines(cluster, event),
                _ => {}
            }
        }
    }

    fn listen_to_machines(&mut self, cluster: &Cluster<Raft>, event: &SimEvent) {
        match event {
            SimEvent::Sent(id) => {
                let flight = cluster.network().flight(*id).expect("it has just been sent");
                let Payload::Protocol(message) = &flight.payload else { return };
                let is_this_message = |reply: &UnsentReply| {
                    id.from.node() == Some(reply.from) && id.to.node() == Some(reply.to) && reply.message == *message
                };
                let request =
                    self.unsent.iter().position(is_this_message).map(|index| self.unsent.remove(index).request);
                let sent = self.send(id.from.to_string(), id.to.to_string(), self.body(message, request));
                self.ids.insert(*id, sent);
            }
            SimEvent::Crashed(node, _) | SimEvent::Torn(node, _) => {
                self.unsent.retain(|reply| reply.from != *node);
                self.note(Happening::Crash { node: node.to_string() });
            }
            SimEvent::RequestSent { request, to, attempt: 1, .. } => {
                let body = match &request.command {
                    Command::Put { key, value } => json!({ "type": "write", "key": &**key, "value": number(value) }),
                    Command::Delete { key } => json!({ "type": "write", "key": &**key, "value": number(DELETED) }),
                    Command::Get { key } => json!({ "type": "read", "key": &**key }),
                    Command::Noop => return,
                };
                self.keys.insert(body["key"].as_str().expect("a text").to_string());
                self.send(format!("{:?}", request.origin), to.to_string(), body);
            }
            SimEvent::RequestAnswered(_, request, node, Answer::Done(outcome)) => {
                let body = match (&request.command, outcome) {
                    (Command::Get { .. }, Ok(Some(value))) => json!({ "type": "read_ok", "value": number(value) }),
                    (Command::Get { .. }, _) => json!({ "type": "read_ok", "value": number(DELETED) }),
                    (_, Ok(_)) => json!({ "type": "write_ok" }),
                    (_, Err(_)) => json!({ "type": "error", "code": 22 }),
                };
                self.send(node.to_string(), format!("{:?}", request.origin), body);
            }
            _ => {}
        }
    }

    fn judge_clients(mut self, names: &[String]) -> Option<RuleFinding> {
        let run = std::mem::take(&mut self.events);
        for key in std::mem::take(&mut self.keys) {
            self.send(key.clone(), names[0].clone(), json!({ "type": "write", "key": key, "value": number(DELETED) }));
            self.send(names[0].clone(), key, json!({ "type": "write_ok" }));
        }
        self.events.extend(run);
        match judge_history(names, &self.events) {
            HistoryVerdict::Linearizable { .. } => None,
            HistoryVerdict::Violation(finding) => Some(*finding),
            HistoryVerdict::Undecided => panic!("the history of three clients should be easy to check"),
        }
    }
}

fn number(value: &str) -> u64 {
    crate::rng::StableHasher::of(value)
}

/// The first finding of a run, and how often each rule was applied. The seed also chooses the program's conventions.
fn checker(seed: u64, config: Config) -> (Option<RuleFinding>, BTreeMap<Rule, u64>) {
    let nodes = config.nodes;
    let end = Time::START + Span::secs(5);
    let names: Vec<String> = NodeId::all(nodes).map(|node| node.to_string()).collect();
    let has_ids = seed % 4 != 3 || config.bugs.any() || config.snapshot_every > 0;
    let mut cluster = Cluster::<Raft>::new(Setup { traffic: true, ..Setup::new(seed, config) });
    cluster.record();
    let mut listener = Listener {
        checker: MessageChecker::new(&names, Dialect::default()),
        events: Vec::new(),
        found: None,
        base: (seed / 4 % 3).cast_signed() - 1,
        has_ids,
        ids: BTreeMap::new(),
        unsent: Vec::new(),
        keys: BTreeSet::new(),
    };
    for (at, fault) in faults::plan_without_admin(seed, nodes, end) {
        while listener.found.is_none() && schedule::step_until(&mut cluster, at).expect("a valid step") {
            listener.listen(&cluster);
        }
        if listener.found.is_none() && cluster.apply(&fault).is_ok() {
            listener.listen(&cluster);
        }
    }
    let judged = listener.checker.judged.clone();
    (listener.found.take().or_else(|| listener.judge_clients(&names)), judged)
}

fn sizes(seed: u64) -> u8 {
    [3, 5, 4, 3, 3][usize::try_from(seed % 5).expect("it is small")]
}

#[test]
fn plain_raft_and_its_sound_variants_raise_no_finding() {
    let seeds = std::env::var("SEEDS").map_or(100, |seeds| seeds.parse().expect("SEEDS is a number"));
    let mut applied = BTreeSet::new();
    for seed in 0..seeds {
        let plain = Config { noop: seed % 2 == 0, ..Config::new(sizes(seed)) };
        let variant = match seed % 7 {
            0 => Config { pre_vote: true, withhold_votes: true, check_quorum: true, ..plain.clone() },
            1 => Config { snapshot_every: 10, ..plain.clone() },
            2 => Config { async_writes: true, ..plain.clone() },
            3 => Config { forwarding: true, ..plain.clone() },
            4 => Config { reads: crate::kv::Read::Index, ..plain.clone() },
            _ => Config { batch: 1, hints: false, ..plain.clone() },
        };
        for config in [plain, variant] {
            let (found, judged) = checker(seed, config.clone());
            assert!(found.is_none(), "seed {seed}: {found:#?} with {config:?}");
            applied.extend(judged.into_keys());
        }
    }
    let of_messages = &Rule::ALL[..9];
    assert_eq!(Vec::from_iter(applied), of_messages, "silence means nothing for a rule that was never applied");
}

#[test]
fn each_injected_bug_is_found_by_its_rule() {
    use Rule::*;
    // The first rule is the bug's own. The others can show what it has done to a log before that one does.
    let bugs: [(&str, &[Rule]); 16] = [
        ("ignore_voted_for", &[OneVotePerTerm]),
        ("clear_vote", &[OneVotePerTerm]),
        ("forget_vote", &[OneVotePerTerm]),
        ("skip_up_to_date", &[UpToDateVote]),
        ("length_only", &[UpToDateVote]),
        ("accept_old_term_appends", &[CurrentTerm]),
        ("count_votes_of_old_term", &[MajorityToLead]),
        ("count_duplicate_votes", &[MajorityToLead]),
        ("half_quorum", &[MajorityToLead]),
        ("skip_prev_log_term", &[PreviousEntry]),
        ("always_truncate", &[KeepEntries, UpToDateVote]),
        ("never_truncate", &[PossibleLog]),
        ("ack_own_last", &[MajorityToCommit, CommitOwnTerm]),
        ("match_is_leader_last", &[MajorityToCommit, CommitOwnTerm]),
        ("commit_old_term", &[CommitOwnTerm]),
        ("local_read", &[Linearizable]),
    ];
    let mut wrong = Vec::new();
    for (bug, rules) in bugs {
        let bugs = Bugs::parse(Raft::bugs(), bug).expect("a known bug");
        let reads = if bug == "local_read" { crate::kv::Read::Index } else { crate::kv::Read::Log };
        let config = |seed| Config { noop: false, reads, bugs, ..Config::new(sizes(seed)) };
        let found = (0..2000).filter_map(|seed| checker(seed, config(seed)).0);
        let found: Vec<Rule> = found.take(3).map(|finding| finding.rule).collect();
        if !found.contains(&rules[0]) || found.iter().any(|rule| !rules.contains(rule)) {
            wrong.push(format!("{bug}: {found:?}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
