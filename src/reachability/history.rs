//! Turns the elections that the search has found into a history: it names the servers, and decides what each receives.

use super::log_tree::{EMPTY_LOG, LogId, LogTree, members, only};
use super::rules::{receive, would_vote};
use super::search::Election;
use super::{Log, node_at};
use crate::types::{NodeId, NodeSet};

/// One term of a history: its leader wins, appends entries, sends prefixes of its log, and crashes.
#[derive(Debug)]
pub(crate) struct Reign {
    pub term: u64,
    pub leader: NodeId,
    /// The servers whose logs are more up to date than the leader's. All others vote for it.
    pub refused_by: NodeSet,
    /// How many entries it appends.
    pub appended: usize,
    /// The followers whose logs it changes.
    pub receivers: NodeSet,
    /// All logs at the end of the term.
    pub logs: Vec<Log>,
}

impl Reign {
    pub(crate) fn followers(&self) -> NodeSet {
        (0..self.logs.len()).map(node_at).filter(|&node| node != self.leader).collect()
    }
}

/// One server's way to a log: what it receives from whom, as the position of an election and a log.
type Route = Vec<(usize, LogId)>;

/// The history with the fewest transfers for these elections. `None` if they don't lead to the given logs.
pub(super) fn trace(tree: &LogTree, elections: &[Election]) -> Option<Vec<Reign>> {
    let routes: Vec<_> = (0..tree.goals.len()).map(|server| shortest_routes(tree, elections, server)).collect();
    let cast = cast_servers(tree, &routes)?;

    let mut reigns = Vec::new();
    let mut logs = vec![Log::new(); cast.len()];
    for (position, election) in elections.iter().enumerate() {
        let leader = cast.iter().position(|&server| server == election.winner)?;
        let refusers = (0..logs.len()).filter(|&voter| !would_vote(&logs[voter], &logs[leader]));
        let refused_by = refusers.map(node_at).collect();

        let appended = tree.nodes[election.final_log].length - logs[leader].len();
        logs[leader].extend(std::iter::repeat_n(election.term, appended));

        let leader_log = logs[leader].clone();
        let mut receivers = NodeSet::EMPTY;
        for (follower, &server) in cast.iter().enumerate() {
            let route = routes[server][tree.goals[follower]].as_ref()?;
            if let Some(&(_, prefix)) = route.iter().find(|(when, _)| *when == position) {
                receive(&mut logs[follower], &leader_log[..tree.nodes[prefix].length]);
                receivers.insert(node_at(follower));
            }
        }
        let leader = node_at(leader);
        reigns.push(Reign { term: election.term, leader, refused_by, appended, receivers, logs: logs.clone() });
    }
    Some(reigns)
}

/// For each log, the shortest route by which one of the search's anonymous servers can end with it.
fn shortest_routes(tree: &LogTree, elections: &[Election], server: usize) -> Vec<Option<Route>> {
    let mut routes = vec![None; tree.nodes.len()];
    routes[EMPTY_LOG] = Some(Route::new());
    for (position, election) in elections.iter().enumerate() {
        let before = std::mem::replace(&mut routes, vec![None; tree.nodes.len()]);
        if election.winner == server {
            routes[election.final_log].clone_from(&before[election.winner_log]);
            continue;
        }

        let must_vote = election.constrained_voters & 1 << server != 0;
        for (log, route) in before.iter().enumerate() {
            let Some(route) = route else { continue };
            if must_vote && tree.nodes[election.winner_log].supporters & only(log) == 0 {
                continue;
            }
            keep_shorter(&mut routes[log], route.clone());
            for prefix in members(tree.nodes[election.final_log].prefixes & !tree.nodes[log].prefixes) {
                let mut longer = route.clone();
                longer.push((position, prefix));
                keep_shorter(&mut routes[prefix], longer);
            }
        }
    }
    routes
}

/// Of two equally short routes, this keeps the one whose entries arrive earlier, as they would in a healthy cluster.
fn keep_shorter(best: &mut Option<Route>, route: Route) {
    let cost = |route: &Route| (route.len(), route.last().map(|&(election, _)| election));
    if best.as_ref().is_none_or(|best| cost(&route) < cost(best)) {
        *best = Some(route);
    }
}

/// For each given log, the anonymous server that ends with it, chosen so that all routes together are shortest.
fn cast_servers(tree: &LogTree, routes: &[Vec<Option<Route>>]) -> Option<Vec<usize>> {
    // For each set of servers, the cheapest way to cast them for the first logs, with its number of transfers.
    let mut cheapest: Vec<Option<(usize, Vec<usize>)>> = vec![None; 1 << routes.len()];
    cheapest[0] = Some((0, Vec::new()));
    for used in 0..cheapest.len() - 1 {
        let Some((transfers, cast)) = cheapest[used].take() else { continue };
        for server in (0..routes.len()).filter(|server| used & 1 << server == 0) {
            let Some(route) = &routes[server][tree.goals[cast.len()]] else { continue };
            let total = transfers + route.len();
            let best = &mut cheapest[used | 1 << server];
            if best.as_ref().is_none_or(|(known, _)| total < *known) {
                let mut longer = cast.clone();
                longer.push(server);
                *best = Some((total, longer));
            }
        }
    }
    let (_, cast) = cheapest.pop()??;
    Some(cast)
}
