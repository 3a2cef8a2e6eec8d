//! In which order did this happen? Real Raft nodes try every order.

use super::draw::Draw;
use super::question::{AnswerForm, ExerciseEvent, ExerciseNode, ExerciseQuestion, log_text};
use super::raft_node::RaftNode;
use crate::scenario::Choice;

/// One term: a node wins the election and adds an entry. Then these nodes get its whole log.
#[derive(Clone, PartialEq, Eq)]
struct Reign {
    leader: usize,
    followers: Vec<usize>,
}

fn number(place: usize) -> u8 {
    u8::try_from(place + 1).expect("a small cluster")
}

/// The logs after these terms. An error says why a node cannot win.
fn replay(nodes: usize, reigns: &[&Reign]) -> Result<Vec<Vec<u64>>, String> {
    let mut cluster: Vec<RaftNode> = (0..nodes).map(|place| RaftNode::new(number(place), nodes, 0, &[], "")).collect();
    for (term, Reign { leader, followers }) in (1..).zip(reigns) {
        let log = cluster[*leader].log();
        let last = (log.len() as u64, log.last().copied().unwrap_or(0));
        let refuses = |place: &usize| *place != *leader && !cluster[*place].votes_for(number(*leader), term, last);
        let refusing = (0..nodes).filter(refuses).count();
        if (nodes - refusing) * 2 <= nodes {
            let name = number(*leader);
            return Err(format!(
                "n{name} cannot win in term {term}: {refusing} of {nodes} nodes have more up-to-date logs."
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

pub(super) fn draw(draw: &mut Draw, level: u8) -> Option<ExerciseQuestion> {
    let (nodes, terms) = [(3, 3), (5, 3), (5, 4)][usize::from(level) - 1];
    let mut reigns: Vec<Reign> = Vec::new();
    for _ in 0..terms {
        let leader = draw.place(nodes);
        let followers = (0..nodes).filter(|place| *place != leader && draw.between(0, 2) == 0).collect();
        let reign = Reign { leader, followers };
        if reigns.contains(&reign) {
            return None;
        }
        reigns.push(reign);
    }
    let logs = replay(nodes, &reigns.iter().collect::<Vec<_>>()).ok()?;
    draw.shuffle(&mut reigns);

    let choice = |order: Vec<usize>| {
        let result = replay(nodes, &order.iter().map(|place| &reigns[*place]).collect::<Vec<_>>());
        let is_right = result.as_ref() == Ok(&logs);
        let reason = match result {
            Err(why) => why,
            Ok(_) if is_right => "This order leads to exactly these logs.".to_string(),
            Ok(other) => {
                let place = (0..nodes).find(|place| other[*place] != logs[*place]).unwrap_or(0);
                format!("This order leads to another log of n{}: {}.", place + 1, log_text(&other[place]))
            }
        };
        let id = order.iter().map(|place| (place + 1).to_string()).collect::<Vec<_>>().join(" ");
        Choice { id, is_right, reason }
    };
    let choices = orders(terms).into_iter().map(choice).collect();
    let event = |Reign { leader, followers }: &Reign| ExerciseEvent::Term {
        leader: number(*leader),
        followers: followers.iter().map(|place| number(*place)).collect(),
    };
    let text = "All logs were empty. Then these events happened, one in each term. What was their order?";
    let nodes = (1..).zip(&logs).map(|(number, log)| ExerciseNode::new(format!("n{number}"), log)).collect();
    let events = reigns.iter().map(event).collect();
    Some(ExerciseQuestion { nodes, events, ..ExerciseQuestion::new(text, AnswerForm::Order, choices) })
}
