//! In which order did this happen? Real Raft nodes try every order.

use super::draft::{Draft, DraftChoice};
use super::draw::Draw;
use super::question::{AnswerForm, ExerciseEvent, ExerciseNode, log_text};
use super::raft_node::RaftNode;
use super::wording::{Wording, say};
use crate::types::NodeId;

/// One term: a node wins the election and adds an entry. Then these nodes get its whole log.
#[derive(Clone, PartialEq, Eq)]
struct LeaderTerm {
    leader: usize,
    followers: Vec<usize>,
}

/// The number in the name of the node at this index: 1 for n1.
fn number(place: usize) -> u8 {
    u8::try_from(place + 1).expect("a small cluster")
}

/// The logs after these terms. An error says why a node cannot win.
fn replay(nodes: usize, terms: &[&LeaderTerm]) -> Result<Vec<Vec<u64>>, Wording> {
    let mut cluster: Vec<RaftNode> = (0..nodes).map(|place| RaftNode::new(number(place), nodes, 0, &[], "")).collect();
    for (term, LeaderTerm { leader, followers }) in (1..).zip(terms) {
        let log = cluster[*leader].log();
        let last = (log.len() as u64, log.last().copied().unwrap_or(0));
        let refuses = |place: &usize| *place != *leader && !cluster[*place].votes_for(number(*leader), term, last);
        let refusing = (0..nodes).filter(refuses).count();
        if (nodes - refusing) * 2 <= nodes {
            return Err(say!(
                "order-steps.cannot-win",
                "{candidate} cannot win in term {term}: {refusing} of {total} servers have more up-to-date logs.",
                candidate = NodeId(number(*leader)),
                term,
                refusing,
                total = nodes
            ));
        }
        cluster[*leader].lead(1);
        let log = cluster[*leader].log();
        for follower in followers {
            cluster[*follower].append(number(*leader), term, (0, 0), &log);
        }
    }
    Ok(cluster.iter().map(RaftNode::log).collect())
}

/// All orders of the numbers below `count`.
fn orders(count: usize) -> Vec<Vec<usize>> {
    let Some(last) = count.checked_sub(1) else { return vec![Vec::new()] };
    let with_last = |order: Vec<usize>| {
        (0..=last).map(move |place| {
            let mut order = order.clone();
            order.insert(place, last);
            order
        })
    };
    let mut all: Vec<Vec<usize>> = orders(last).into_iter().flat_map(with_last).collect();
    all.sort_unstable();
    all
}

fn different_log_text(server: NodeId, log: &[u64]) -> Wording {
    match log {
        [] => say!("order-steps.empty-log", "This order leaves {server} with a different log: empty.", server),
        _ => say!(
            "order-steps.different-log",
            "This order leaves {server} with a different log: {log}.",
            server,
            log = log_text(log)
        ),
    }
}

/// The choice that the terms happened in this `order`. It is right if they lead to `logs`.
fn judge(terms: &[LeaderTerm], order: &[usize], logs: &[Vec<u64>]) -> DraftChoice {
    let ordered: Vec<&LeaderTerm> = order.iter().map(|place| &terms[*place]).collect();
    let (is_right, reason) = match replay(logs.len(), &ordered) {
        Err(why) => (false, why),
        Ok(result) => match (0..logs.len()).find(|node| result[*node] != logs[*node]) {
            Some(node) => (false, different_log_text(NodeId(number(node)), &result[node])),
            None => (true, say!("order-steps.right", "This order leads to exactly these logs.")),
        },
    };
    let id = order.iter().map(|place| (place + 1).to_string()).collect::<Vec<_>>().join(" ");
    DraftChoice { id: Wording::plain(id), is_right, reason }
}

/// Draws a few terms, shows them shuffled with the logs that they lead to, and offers every order as a choice.
pub(super) fn draw(draw: &mut Draw, level: u8) -> Option<Draft> {
    let nodes = if level == 1 { 3 } else { 5 };
    let term_count = if level == 3 { 4 } else { 3 };
    let mut terms: Vec<LeaderTerm> = Vec::new();
    for _ in 0..term_count {
        let leader = draw.place(nodes);
        let followers = (0..nodes).filter(|place| *place != leader && draw.between(0, 2) == 0).collect();
        let term = LeaderTerm { leader, followers };
        // Two equal terms could be swapped, so that two orders would be right.
        if terms.contains(&term) {
            return None;
        }
        terms.push(term);
    }
    // The attempt fails if one of the drawn leaders cannot win its election.
    let logs = replay(nodes, &terms.iter().collect::<Vec<_>>()).ok()?;
    draw.shuffle(&mut terms);

    let choices = orders(term_count).iter().map(|order| judge(&terms, order, &logs)).collect();
    let event = |LeaderTerm { leader, followers }: &LeaderTerm| ExerciseEvent::Term {
        leader: number(*leader),
        followers: followers.iter().map(|place| number(*place)).collect(),
    };
    let text = say!(
        "order-steps.question",
        "All logs were empty. Then these events happened, one in each term. What was their order?"
    );
    let nodes = (1..).zip(&logs).map(|(number, log)| ExerciseNode::new(format!("n{number}"), log)).collect();
    let events = terms.iter().map(event).collect();
    Some(Draft { nodes, events, ..Draft::new(text, AnswerForm::Order, choices) })
}
