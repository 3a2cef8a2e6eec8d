//! Explains why a command is chosen for a slot or none is, and why there is no lasting leader.

use std::cmp::Reverse;

use crate::kv::Request;
use crate::protocol::{Awaited, Claims, ClusterState, Mechanism, Point, Protocol, StatedRule, Topic, claim};
use crate::protocols::multi_paxos::leader::Phase;
use crate::protocols::multi_paxos::replica::Learned;
use crate::protocols::multi_paxos::{Kind, Leader, MultiPaxos, SlotId};
use crate::quorum::majority;
use crate::types::{ClientId, NodeId, NodeSet};

const SYNOD: &str = "Paxos Made Simple §2.2";
const MULTI: &str = "Paxos Made Simple §3";

/// The last slot in which this process has a client's request: accepted, proposed or chosen.
pub(super) fn slot_of(process: &MultiPaxos, origin: (ClientId, u64)) -> Option<u64> {
    let is_wanted = |request: &Request| request.origin == Some(origin);
    let last_chosen = |learned: &Learned| {
        let (slot, _) = learned.chosen.iter().filter(|(_, request)| is_wanted(request)).last()?;
        Some(slot)
    };
    let slot = match process {
        MultiPaxos::Acceptor(acceptor) => {
            acceptor.accepted.iter().filter(|(_, (_, request))| is_wanted(request)).map(|(slot, _)| slot).last()
        }
        MultiPaxos::Replica(replica) => last_chosen(&replica.learned),
        MultiPaxos::Leader(leader) => {
            let proposed = match &leader.phase {
                Phase::Leading { open, .. } => {
                    // A proposal stays open even if the leader learns that another command was chosen for its slot.
                    let undecided = open.iter().filter(|(slot, _)| leader.learned.chosen.get(**slot).is_none());
                    undecided.filter(|(_, proposal)| is_wanted(&proposal.request)).map(|(slot, _)| *slot).next_back()
                }
                Phase::Waiting | Phase::Preparing { .. } => None,
            };
            proposed.max(last_chosen(&leader.learned))
        }
    };
    slot.map(|slot| slot.0)
}

fn leaders(nodes: &[Option<MultiPaxos>]) -> impl Iterator<Item = &Leader> {
    nodes.iter().filter_map(Option::as_ref).filter_map(|node| match node {
        MultiPaxos::Leader(leader) => Some(leader),
        MultiPaxos::Acceptor(_) | MultiPaxos::Replica(_) => None,
    })
}

pub(super) fn claims(state: &ClusterState<'_, MultiPaxos>, topic: Topic<'_>) -> Claims {
    let mut claims = Claims::default();
    match topic {
        Topic::Uncommitted(slot, of) => uncommitted(state, SlotId(slot), of, &mut claims),
        Topic::Chosen(slot) => chosen(state, SlotId(slot), &mut claims),
        Topic::NoLeader => no_leader(state, &mut claims),
        Topic::Committed(slot) => claims.state(
            Point::NeverOverwritten,
            SYNOD,
            claim!(
                "never-overwritten"(slot),
                "No other command is ever chosen for it as long as the disks keep their data, because each later \
                 leader learns this one from an acceptor."
            ),
        ),
        Topic::Rule(mechanism) => {
            return Claims::of_rule(mechanism, MultiPaxos::VOCABULARY.protocol, rule_for(mechanism));
        }
        Topic::Candidates => claims.electable = state.config.all(Kind::Leader).collect(),
        Topic::Adopted { leader, slot, command, from } => {
            let claim = claim!(
                "adopted"(leader, slot, command = command.to_string(), nodes = from),
                "In Phase 1, {leader} learned that {nodes} had accepted `{command}` for slot {slot}. That might have \
                 been chosen already, so it proposed the same command."
            );
            claims.add(SYNOD, claim);
        }
        Topic::NothingToAdopt { leader, slot, command, from } => {
            let claim = claim!(
                "nothing-to-adopt"(leader, slot, command = command.to_string(), nodes = from),
                "In Phase 1, {leader} learned that {nodes} had accepted nothing for slot {slot}. So no command had \
                 been chosen, and it was free to propose `{command}`."
            );
            claims.add(SYNOD, claim);
        }
        Topic::Duel { nodes, count, since } => {
            let claim = claim!(
                "dueling"(nodes, count, since),
                "{nodes} have been dueling leaders: since {since}, one of them has had to give way to a higher ballot \
                 {count} times."
            );
            claims.add("Paxos Made Simple §2.4", claim);
        }
        _ => {}
    }
    claims
}

fn rule_for(mechanism: Mechanism) -> Option<StatedRule> {
    let (section, text) = match mechanism {
        Mechanism::Election => {
            (SYNOD, "A process leads only once a majority of the acceptors has promised its ballot.")
        }
        Mechanism::Timeout => {
            ("Paxos Made Simple §2.4", "A process that does not lead tries a higher ballot when its timer runs out.")
        }
        Mechanism::LaterEpoch => {
            (SYNOD, "Acceptors that have promised a higher ballot reject the proposals of the earlier leader.")
        }
        Mechanism::Commit => (SYNOD, "A command is chosen only once a majority of the acceptors has accepted it."),
        Mechanism::Replication => {
            ("Paxos Made Simple §2.3, §2.5", "A process learns the chosen commands from a leader.")
        }
        Mechanism::NeedsLeader => (MULTI, "Only a leader proposes commands, so a client retries until it finds one."),
        _ => return None,
    };
    Some(StatedRule::new(section, text))
}

/// Says if a majority of the acceptors has the same proposal on disk, and no process has learned its command.
fn chosen(state: &ClusterState<'_, MultiPaxos>, slot: SlotId, out: &mut Claims) {
    let has_learned = |process: &MultiPaxos| match process {
        MultiPaxos::Acceptor(_) => false,
        MultiPaxos::Leader(leader) => leader.learned.chosen.get(slot).is_some(),
        MultiPaxos::Replica(replica) => replica.learned.chosen.get(slot).is_some(),
    };
    if state.nodes.iter().flatten().any(has_learned) {
        return;
    }
    let all: NodeSet = state.config.all(Kind::Acceptor).collect();
    let accepted = |id: NodeId| state.disks[id.index()].accepted.get(slot);
    for proposal @ (ballot, request) in all.iter().filter_map(accepted) {
        let nodes: NodeSet = all.iter().filter(|id| accepted(*id) == Some(proposal)).collect();
        if nodes.len() >= majority(all.len()) {
            let claim = claim!(
                "chosen-unlearned"(slot = slot.0, command = request.command, ballot, nodes),
                "`{command}` is chosen for slot {slot}, because a majority has accepted it in ballot {ballot}: {nodes}. \
                 But no running process has learned that."
            );
            return out.state(Point::Chosen(nodes), SYNOD, claim);
        }
    }
}

/// Explains why a leader knows no chosen command for a slot, or has not applied it. `of` is the leader to explain it
/// for, if that one is active.
fn uncommitted(state: &ClusterState<'_, MultiPaxos>, slot: SlotId, of: Option<NodeId>, out: &mut Claims) {
    let config = state.config;
    let leading = leaders(state.nodes).filter(|leader| leader.is_leader());
    // Several leaders can be active at once. Prefer the one that was asked about, and then the highest ballot.
    let is_asked_for = |leader: &&Leader| of == Some(config.leader(leader.number));
    let Some(leader) = leading.max_by_key(|leader| (is_asked_for(leader), leader.highest)) else {
        out.state(
            Point::NoLeaderToCommit,
            MULTI,
            claim!("only-leaders-commit"(), "Only a leader proposes commands, and no process leads."),
        );
        return;
    };
    let Phase::Leading { ballot, next, open } = &leader.phase else { return };
    let node = config.leader(leader.number);
    let ballot = ballot.to_string();
    out.waiting = Some(node);

    // The first slot that the leader has not applied. If it lies before `slot`, its command is not known yet.
    let missing = leader.learned.applied.next();
    match (leader.learned.chosen.get(slot), open.get(&slot)) {
        (Some(chosen), Some(proposal)) if proposal.request != *chosen => {
            let claim = claim!(
                "slot-taken"(node, slot = slot.0, command = proposal.request.command),
                "{node} proposed `{command}` for slot {slot}, but has learned that another request was chosen."
            );
            out.add(SYNOD, claim);
        }
        (Some(_), _) if missing < slot => {
            let claim = claim!(
                "slot-missing"(node, slot = slot.0, missing = missing.0),
                "{node} knows the command for slot {slot} but not for slot {missing}, and commands are applied in \
                 slot order."
            );
            out.add(MULTI, claim);
            // The real question is then why that slot is stuck.
            uncommitted(state, missing, Some(node), out);
        }
        // The command is chosen and no gap holds it up, so there is nothing to explain.
        (Some(_), _) => {}
        (None, Some(proposal)) => {
            let acceptors: NodeSet = config.all(Kind::Acceptor).collect();
            let needed = majority(acceptors.len());
            let have = proposal.accepted;
            let claim = claim!(
                "accepts-missing"(node, ballot, slot = slot.0, command = proposal.request.command, needed, have),
                "{node} leads with ballot {ballot} and proposes `{command}` for slot {slot}. That takes {needed} of \
                 the acceptors, and as far as {node} knows, {}{have} {} accepted it.",
                if proposal.accepted.is_empty() { "" } else { "only " },
                if proposal.accepted.len() > 1 { "have" } else { "has" }
            );
            out.state(Point::AcceptsMissing, SYNOD, claim);
            out.waiting_for = acceptors.minus(proposal.accepted);
        }
        (None, None) => {
            let claim = claim!(
                "nothing-proposed"(node, ballot, slot = slot.0, next = next.0),
                "{node} leads with ballot {ballot} and has proposed nothing for slot {slot}. Its next free slot is {next}."
            );
            out.add(MULTI, claim);
        }
    }
}

/// Explains why there is no active leader: what prevents any election, and how far the current attempts have come.
fn no_leader(state: &ClusterState<'_, MultiPaxos>, out: &mut Claims) {
    let config = state.config;
    let acceptors: NodeSet = config.all(Kind::Acceptor).collect();
    let needed = majority(acceptors.len());
    let electable: NodeSet = leaders(state.nodes).map(|leader| config.leader(leader.number)).collect();
    out.electable = electable;
    no_majority(state, acceptors, electable, out);

    let mut highest_ballot = None;
    for leader in leaders(state.nodes) {
        let Phase::Preparing { ballot, promised, .. } = &leader.phase else { continue };
        let node = config.leader(leader.number);
        let claim = claim!(
            "preparing"(node, ballot = ballot.to_string(), needed, have = *promised),
            "{node} is asking the acceptors to promise ballot {ballot}. It needs {needed} and has {}{have}.",
            if promised.is_empty() { "" } else { promised.verb("that of ", "those of ") }
        );
        out.state(Point::Campaign, SYNOD, claim);
        // A higher ballot preempts the lower ones, so its leader is the one that the cluster waits for.
        if highest_ballot < Some(*ballot) {
            highest_ballot = Some(*ballot);
            out.waiting = Some(node);
            out.waiting_for = acceptors.minus(*promised);
            out.awaited = Some(Awaited::Support);
        }
    }
    if electable.is_empty() {
        out.state(
            Point::ElectionObstacle,
            MULTI,
            claim!("no-voter-runs"(), "All processes that are meant to lead are down."),
        );
    } else if highest_ballot.is_none() {
        let claim = claim!(
            "no-candidate"(),
            "No process is asking for promises now. Each one waits for a while, in case another one leads."
        );
        out.state(Point::NoCandidate, MULTI, claim);
    }
}

/// Adds a claim if none of the `electable` processes can get a majority, because acceptors are down or out of reach.
fn no_majority(state: &ClusterState<'_, MultiPaxos>, acceptors: NodeSet, electable: NodeSet, out: &mut Claims) {
    let needed = majority(acceptors.len());
    let running: NodeSet = acceptors.iter().filter(|id| state.nodes[id.index()].is_some()).collect();
    if running.len() < needed {
        let only = if running.is_empty() { "" } else { "only " };
        let verb = if running.len() > 1 { "are" } else { "is" };
        let claim = claim!(
            "voters-down"(needed, voters = acceptors, running, nodes = acceptors.minus(running)),
            "A leader needs promises from {needed} of the acceptors, but of these {}{running} {} running.",
            only,
            verb
        );
        out.state(Point::ElectionObstacle, SYNOD, claim);
        return;
    }

    let reached_by =
        |id: NodeId| -> NodeSet { acceptors.iter().filter(|acceptor| (state.connected)(id, *acceptor)).collect() };
    // The process that reaches the most acceptors. Unlike `max_by_key`, this picks the lowest id in a tie.
    let Some(node) = electable.iter().min_by_key(|id| Reverse(reached_by(*id).len())) else { return };
    let reached = reached_by(node);
    if reached.len() < needed {
        let claim = claim!(
            "no-majority-reachable"(node, reached, voters = acceptors),
            "A leader needs promises from a majority of the acceptors, but no process reaches that many: {node} comes \
             closest, and reaches {}{reached}.",
            if reached.is_empty() { "" } else { "only " }
        );
        out.state(Point::ElectionObstacle, SYNOD, claim);
    }
}
