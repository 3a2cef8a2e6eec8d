//! Which server wins an election, or does none? Real Raft nodes cast the votes.

use super::draft::{Draft, DraftChoice};
use super::draw::Draw;
use super::elections::{enough_votes_text, too_few_votes_text};
use super::question::{AnswerForm, ExerciseEvent, server_names};
use super::raft_node::RaftNode;
use super::wording::{Wording, say};
use crate::types::NodeId;

/// How long a message takes, in milliseconds.
const LATENCY: u64 = 10;

/// The votes for each candidate. `requests` has a candidate and a voter for each request, in the order of arrival.
fn votes(servers: u8, candidates: &[u8], requests: &[(u8, u8)]) -> Vec<(u8, Vec<u8>)> {
    let mut voters: Vec<RaftNode> =
        (1..=servers).map(|server| RaftNode::new(server, usize::from(servers), 0, &[], "")).collect();
    let mut votes: Vec<(u8, Vec<u8>)> = candidates.iter().map(|candidate| (*candidate, vec![*candidate])).collect();
    for (candidate, voter) in requests {
        if voters[usize::from(*voter) - 1].votes_for(*candidate, 1, (0, 0)) {
            votes.iter_mut().filter(|(other, _)| other == candidate).for_each(|(_, votes)| votes.push(*voter));
        }
    }
    votes.iter_mut().for_each(|(_, votes)| votes.sort_unstable());
    votes
}

/// Asks which of `choices` wins. Those that are no candidates have voted for another server.
fn question(text: Wording, servers: u8, choices: &[u8], votes: &[(u8, Vec<u8>)], events: Vec<ExerciseEvent>) -> Draft {
    let majority = usize::from(servers / 2 + 1);
    let winner = votes.iter().find(|(_, votes)| votes.len() >= majority);
    let choice = |server: &u8| {
        let name = NodeId(*server).to_string();
        let reason = match votes.iter().find(|(candidate, _)| candidate == server) {
            Some((_, votes)) => {
                let voters: Vec<String> = votes.iter().map(|voter| NodeId(*voter).to_string()).collect();
                if voters.len() >= majority {
                    enough_votes_text(&name, &voters, usize::from(servers))
                } else {
                    too_few_votes_text(&name, &voters, majority)
                }
            }
            None => say!(
                "split-vote.no-candidate",
                "{server} gets a request before its own timer runs out, and votes for another server.",
                server = &name
            ),
        };
        DraftChoice { id: Wording::plain(name), is_right: winner.is_some_and(|(winner, _)| winner == server), reason }
    };
    let tie = DraftChoice {
        // Translators: The answer that no server wins the election.
        id: say!("split-vote.tie", "no server"),
        is_right: winner.is_none(),
        reason: match winner {
            Some((winner, _)) => {
                say!("split-vote.winner", "{winner} gets a majority of the votes.", winner = NodeId(*winner))
            }
            None => say!(
                "split-vote.no-winner",
                "No candidate gets {majority} of {total} votes. The next term brings a new election.",
                majority,
                total = servers
            ),
        },
    };
    let choices = choices.iter().map(choice).chain([tie]).collect();
    Draft { events, ..Draft::new(text, AnswerForm::One, choices) }
}

/// A request from each candidate to each voter, in the order of the candidates.
fn all_requests(candidates: &[u8], voters: &[u8]) -> Vec<(u8, u8)> {
    candidates.iter().flat_map(|candidate| voters.iter().map(move |voter| (*candidate, *voter))).collect()
}

/// Two servers ask for votes, and their requests arrive in any order.
fn draw_requests(draw: &mut Draw) -> Draft {
    let servers = draw.pick(&[4, 5]);
    let mut all: Vec<u8> = (1..=servers).collect();
    draw.shuffle(&mut all);
    let (candidates, voters) = all.split_at_mut(2);
    candidates.sort_unstable();
    let mut requests = all_requests(candidates, voters);
    draw.shuffle(&mut requests);
    let text = say!(
        "split-vote.question.requests",
        "The servers n1 to {last} elect a leader. {candidates} ask for votes in the same term. Their requests arrive \
         in this order. Which server wins?",
        last = NodeId(servers),
        candidates = server_names(candidates)
    );
    let events = requests.iter().map(|(from, to)| ExerciseEvent::Request { from: *from, to: *to }).collect();
    question(text, servers, candidates, &votes(servers, candidates, &requests), events)
}

/// The election timer of a server, which runs out after so many milliseconds.
#[derive(Clone, Copy)]
struct Timer {
    server: u8,
    after: u64,
}

/// Some servers have crashed, and the timers of the others run out. Several can run out before the first request
/// arrives.
fn draw_timers(draw: &mut Draw, level: u8) -> Option<Draft> {
    let servers = if level == 2 { draw.between(3, 5) } else { draw.between(5, 7) };
    let servers = u8::try_from(servers).ok()?;
    let max_down = if level == 2 { 1 } else { 3 };
    let down = u8::try_from(draw.between(1, max_down)).ok()?;
    let up: Vec<u8> = (down + 1..=servers).collect();
    let mut order = up.clone();
    draw.shuffle(&mut order);
    // At the highest level there are at least two, so it is never enough to find the first timer.
    let candidate_count = usize::try_from(draw.between(u64::from(level) - 1, up.len() as u64)).ok()?;

    // The candidates ask before they get a request. All others hear the winner before their timers run out.
    let first = draw.between(150, 200);
    let mut timers = vec![Timer { server: order[0], after: first }];
    for (place, &server) in order.iter().enumerate().skip(1) {
        let is_candidate = place < candidate_count;
        let delay = if is_candidate { draw.between(1, LATENCY - 1) } else { draw.between(5 * LATENCY, 100) };
        timers.push(Timer { server, after: first + delay });
    }
    timers.sort_by_key(|timer| timer.after);
    // With equal times, the order of the requests would be open.
    if timers.windows(2).any(|pair| pair[0].after == pair[1].after) {
        return None;
    }

    let by_time: Vec<u8> = timers.iter().map(|timer| timer.server).collect();
    let (candidates, voters) = by_time.split_at(candidate_count);
    // Earlier requests arrive first. A candidate has voted for itself, so requests to it change nothing.
    let requests = all_requests(candidates, voters);
    let events = timers.iter().map(|&Timer { server, after }| ExerciseEvent::Timer { server, after }).collect();
    let crashed: Vec<u8> = (1..=down).collect();
    let last = NodeId(servers);
    let mut text = match down {
        1 => say!("split-vote.crashed.one", "Of the servers n1 to {last}, n1 has crashed.", last),
        _ => say!(
            "split-vote.crashed.several",
            "Of the servers n1 to {last}, {servers} have crashed.",
            last,
            servers = server_names(&crashed)
        ),
    };
    text += say!(
        "split-vote.question.timers",
        "Unless something resets them, the timers of the others run out after these times. A message takes {latency} \
         ms. Which server wins the first election?",
        latency = LATENCY
    );
    Some(question(text, servers, &up, &votes(servers, candidates, &requests), events))
}

pub(super) fn draw(draw: &mut Draw, level: u8) -> Option<Draft> {
    if level == 1 {
        return Some(draw_requests(draw));
    }
    let wants_tie = draw.pick_once(&[true, false]);
    let question = draw_timers(draw, level)?;
    // The last choice is that no server wins.
    let is_tie = question.choices.last()?.is_right;
    (is_tie == wants_tie).then_some(question)
}
