//! Who can win an election, and which entries are safe because of that. Real Raft nodes cast the votes.

use super::draft::{Draft, DraftChoice};
use super::draw::Draw;
use super::past::draw_past;
use super::question::{AnswerForm, ExerciseNode, ExerciseQuestion};
use super::raft_node::voters;
use super::wording::{Wording, list, say};

/// The places of the nodes that are up.
fn up(nodes: &[ExerciseNode]) -> Vec<usize> {
    (0..nodes.len()).filter(|place| !nodes[*place].is_down).collect()
}

fn names(nodes: &[ExerciseNode], places: &[usize]) -> Vec<String> {
    places.iter().map(|place| nodes[*place].name.clone()).collect()
}

/// The nodes that vote for each node that is up.
fn all_voters(nodes: &[ExerciseNode]) -> Vec<(usize, Vec<usize>)> {
    let logs: Vec<Vec<u64>> = nodes.iter().map(|node| node.log.clone()).collect();
    let term = logs.iter().flatten().max().copied().unwrap_or(0);
    let up = up(nodes);
    up.iter().map(|candidate| (*candidate, voters(&logs, &up, term, *candidate))).collect()
}

/// Who votes for a candidate. `voters` includes the candidate.
fn votes_text(candidate: &str, voters: &[String]) -> Wording {
    match voters {
        [_] => say!("votes.own", "{candidate} gets only its own vote.", candidate),
        _ => say!("votes.several", "{voters} vote for {candidate}.", voters = list(voters), candidate),
    }
}

/// Why a candidate wins in a cluster of `total` servers.
pub(super) fn enough_votes_text(candidate: &str, voters: &[String], total: usize) -> Wording {
    let majority = total / 2 + 1;
    votes_text(candidate, voters) + say!("votes.enough", "{majority} of {total} votes are enough.", majority, total)
}

/// Why a candidate loses.
pub(super) fn too_few_votes_text(candidate: &str, voters: &[String], majority: usize) -> Wording {
    match voters {
        [_] => say!(
            "votes.too-few.own",
            "{candidate} gets only its own vote, and it needs {majority}.",
            candidate,
            majority
        ),
        _ => say!(
            "votes.too-few.several",
            "{voters} vote for {candidate}, and it needs {majority}.",
            voters = list(voters),
            candidate,
            majority
        ),
    }
}

fn refusals_text(servers: &[String]) -> Wording {
    match servers {
        [server] => say!("who-can-win.refuses.one", "{server} has a more up-to-date log.", server),
        _ => say!("who-can-win.refuses.several", "{servers} have more up-to-date logs.", servers = list(servers)),
    }
}

/// Asks which nodes can win the next election.
pub fn who_can_win(nodes: Vec<ExerciseNode>) -> ExerciseQuestion {
    ask_who_can_win(nodes).into_english()
}

fn ask_who_can_win(nodes: Vec<ExerciseNode>) -> Draft {
    let majority = nodes.len() / 2 + 1;
    let choice = |(candidate, voters): (usize, Vec<usize>)| {
        let name = &nodes[candidate].name;
        let is_right = voters.len() >= majority;
        let refusing: Vec<usize> = up(&nodes).into_iter().filter(|node| !voters.contains(node)).collect();
        let voters = names(&nodes, &voters);
        let reason = if is_right {
            enough_votes_text(name, &voters, nodes.len())
        } else if refusing.is_empty() {
            // Translators: The number of votes that the candidate needs.
            votes_text(name, &voters) + say!("who-can-win.needs", "It needs {majority}.", majority)
        } else {
            too_few_votes_text(name, &voters, majority) + refusals_text(&names(&nodes, &refusing))
        };
        DraftChoice { id: Wording::plain(name), is_right, reason }
    };
    let choices = all_voters(&nodes).into_iter().map(choice).collect();
    let down: Vec<String> = nodes.iter().filter(|node| node.is_down).map(|node| node.name.clone()).collect();
    let situation = match down.as_slice() {
        [] => say!("who-can-win.no-leader", "No server leads."),
        [server] => say!("who-can-win.down.one", "{server} is down.", server),
        servers => say!("who-can-win.down.several", "{servers} are down.", servers = list(servers)),
    };
    let text = situation + say!("who-can-win.question", "Which servers can win the next election?");
    Draft { nodes, ..Draft::new(text, AnswerForm::Several, choices) }
}

pub(super) fn cluster(logs: &[Vec<u64>]) -> Vec<ExerciseNode> {
    (1..).zip(logs).map(|(number, log)| ExerciseNode::new(format!("n{number}"), log)).collect()
}

pub(super) fn draw_who_can_win(draw: &mut Draw, level: u8) -> Option<Draft> {
    let (count, terms, down) = match level {
        1 => (3, 2, 0),
        2 => (5, 3, 1),
        _ => (7, 5, 2),
    };
    let mut nodes = cluster(&draw_past(draw, count, terms, 2).logs);
    for _ in 0..down {
        let place = draw.place(count);
        nodes[place].is_down = true;
    }
    let question = ask_who_can_win(nodes);
    // At the highest level, the longest log does not always win.
    let longest = question.nodes.iter().filter(|node| !node.is_down).max_by_key(|node| node.log.len())?;
    (level < 3 || !question.answer().contains(&longest.name)).then_some(question)
}

/// Asks which entries of the first node no later leader can lack. The answer looks only at the next election. This is
/// enough if each entry that it calls safe can be committed.
pub fn safe_to_apply(nodes: Vec<ExerciseNode>) -> ExerciseQuestion {
    ask_safe_to_apply(nodes).into_english()
}

fn ask_safe_to_apply(nodes: Vec<ExerciseNode>) -> Draft {
    let log = nodes[0].log.clone();
    let majority = nodes.len() / 2 + 1;
    let voters = all_voters(&nodes);
    let winners: Vec<usize> =
        voters.into_iter().filter(|(_, voters)| voters.len() >= majority).map(|(id, _)| id).collect();
    let choice = |index: usize| {
        let has = |node: &usize| nodes[*node].log.starts_with(&log[..index]);
        let copies = (0..nodes.len()).filter(has).count();
        let lacking: Vec<usize> = winners.iter().copied().filter(|node| !has(node)).collect();
        let total = nodes.len();
        let reason = match names(&nodes, &lacking).first() {
            // Translators: "It" is a log entry.
            None => say!(
                "safe-to-apply.safe",
                "Every server that can win an election has it: {servers}.",
                servers = list(names(&nodes, &winners))
            ),
            // Translators: "It" is a log entry.
            Some(server) if copies < majority => say!(
                "safe-to-apply.on-minority",
                "{copies} of {total} servers have it, and {server} can win an election without it. So it could still \
                 be lost.",
                copies,
                total,
                server
            ),
            // Translators: "It" is a log entry.
            Some(server) => say!(
                "safe-to-apply.on-majority",
                "{copies} of {total} servers have it, but {server} can win an election without it. So it could still \
                 be lost.",
                copies,
                total,
                server
            ),
        };
        DraftChoice { id: Wording::plain(index), is_right: lacking.is_empty(), reason }
    };
    let choices = (1..=log.len()).map(choice).collect();
    let text = say!(
        "safe-to-apply.question",
        "No server leads now. An entry is safe to apply if no later leader can lack it. Which entries of {server} are \
         safe?",
        server = &nodes[0].name
    );
    Draft { nodes, ..Draft::new(text, AnswerForm::Several, choices) }
}

/// Whether Raft can have committed an entry: a majority has it or a later entry of the same log, and all other nodes
/// end with an earlier term or in the same one.
pub(super) fn can_be_committed(logs: &[Vec<u64>], log: &[u64], index: usize) -> bool {
    (index..=log.len()).any(|end| {
        let (with, without): (Vec<_>, Vec<_>) = logs.iter().partition(|other| other.starts_with(&log[..end]));
        with.len() * 2 > logs.len() && without.iter().all(|other| other.last() <= log[..end].last())
    })
}

pub(super) fn draw_safe_to_apply(draw: &mut Draw, level: u8) -> Option<Draft> {
    let count = if level == 1 { 3 } else { 5 };
    let terms = u64::from(level) + 1;
    let logs = draw_past(draw, count, terms, 2).logs;
    let log = &logs[0];
    if !(2..=5).contains(&log.len()) {
        return None;
    }
    let question = ask_safe_to_apply(cluster(&logs));
    // An entry can be safe in the next election, but not in the one after that. Such a question has no clear answer.
    let is_clear = |(index, choice): (usize, &DraftChoice)| choice.is_right == can_be_committed(&logs, log, index);
    if !(1..).zip(&question.choices).all(is_clear) {
        return None;
    }
    // At the highest level, a majority has an entry that is not safe, as in Figure 8.
    let is_trap = |(index, choice): (usize, &DraftChoice)| {
        !choice.is_right && logs.iter().filter(|other| other.starts_with(&log[..index])).count() * 2 > count
    };
    (level < 3 || (1..).zip(&question.choices).any(is_trap)).then_some(question)
}
