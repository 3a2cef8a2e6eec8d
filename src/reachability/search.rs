//! A depth-first search for the elections that lead to the given logs.
//!
//! Once the winners and their voters are fixed, what one follower receives doesn't affect any other. So a state holds,
//! for each server, the *set* of logs that it could have, and the search chooses only winners and voters. Replication
//! adds logs to a set, and a vote removes those that are more up to date than the candidate's. The servers are
//! anonymous until the end, when each is matched with one of the given logs.

use super::log_tree::{EMPTY_LOG, LogId, LogSet, LogTree, members, only};
use super::matching::{MAX_SERVERS, ServerSet, has_matching};
use super::needed_logs::needed_logs;
use super::rules::quorum;

/// The work that one [`Search`] may do, counted in comparisons between states.
const BUDGET: u32 = 1_000_000;
/// Building a state takes about as long as this many comparisons.
const STATE_COST: u32 = 20;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Rules {
    /// Allows all that Raft does and a little more, so that a finite search covers every run. Consecutive terms without
    /// surviving entries count as one term with any number of leaders, and a merged log can overwrite any follower's.
    Generous,
    /// Allows only what Raft does.
    Exact {
        /// How many leaders may leave no surviving entry.
        extra_leaders: u8,
        /// Whether a leader may append an entry that is in none of the given logs.
        entries_may_vanish: bool,
    },
}

pub(super) enum Outcome {
    Found(Vec<Election>),
    /// The rules allow no way to the logs.
    Exhausted,
    OutOfBudget,
}

#[derive(Clone, Copy)]
pub(super) struct Election {
    pub term: u64,
    pub winner: usize,
    /// The winner's log when it wins, and at the end of its term.
    pub winner_log: LogId,
    pub final_log: LogId,
    /// The voters that have to rule out some of their logs. The other voters support the winner with any of theirs.
    pub constrained_voters: ServerSet,
}

/// The cluster between two terms.
#[derive(Clone, Copy)]
struct State {
    /// The logs that each server could have. The places beyond the cluster's size are empty.
    possible_logs: [LogSet; MAX_SERVERS],
    next_term: u64,
    /// How many terms with surviving entries have passed.
    milestones_passed: usize,
    extra_leaders_left: u8,
}

impl State {
    fn all_logs(&self) -> LogSet {
        self.possible_logs.iter().fold(0, |all, logs| all | logs)
    }
}

/// Ends the search early.
enum Stop {
    Found,
    OutOfBudget,
}

pub(super) struct Search {
    tree: LogTree,
    rules: Rules,
    budget_left: u32,
    /// The states entered so far, by the number of milestones that they have passed.
    visited: Vec<Vec<State>>,
    /// The elections that lead to the current state.
    path: Vec<Election>,
}

impl Search {
    pub(super) fn new(tree: LogTree, rules: Rules) -> Search {
        let visited = vec![Vec::new(); tree.milestones.len() + 1];
        Search { tree, rules, budget_left: BUDGET, visited, path: Vec::new() }
    }

    pub(super) fn tree(&self) -> &LogTree {
        &self.tree
    }

    pub(super) fn run(&mut self) -> Outcome {
        let mut possible_logs = [0; MAX_SERVERS];
        possible_logs[..self.servers()].fill(only(EMPTY_LOG));
        let extra_leaders_left = match self.rules {
            Rules::Generous => u8::MAX,
            Rules::Exact { extra_leaders, .. } => extra_leaders,
        };
        match self.explore(&State { possible_logs, next_term: 1, milestones_passed: 0, extra_leaders_left }) {
            Err(Stop::Found) => Outcome::Found(std::mem::take(&mut self.path)),
            Err(Stop::OutOfBudget) => Outcome::OutOfBudget,
            Ok(()) => Outcome::Exhausted,
        }
    }

    fn servers(&self) -> usize {
        self.tree.goals.len()
    }

    fn spend(&mut self, work: u32) -> Result<(), Stop> {
        self.budget_left = self.budget_left.saturating_sub(work);
        if self.budget_left == 0 { Err(Stop::OutOfBudget) } else { Ok(()) }
    }

    /// Tries everything that can follow a state.
    fn explore(&mut self, state: &State) -> Result<(), Stop> {
        self.spend(STATE_COST)?;
        let needs = needed_logs(&self.tree, state.milestones_passed, state.all_logs());
        if !self.can_match(state, &needs) || self.is_covered(state)? {
            return Ok(());
        }
        self.visited[state.milestones_passed].push(*state);

        let next_milestone = self.tree.milestones.get(state.milestones_passed);
        let next_surviving_term = next_milestone.map(|milestone| milestone.term);
        if let Some(milestone) = next_milestone {
            let term = milestone.term;
            let after = State { next_term: term + 1, milestones_passed: state.milestones_passed + 1, ..*state };
            self.try_leaders(&after, term, milestone.winner_log, milestone.longest_log)?;
        } else if self.can_match(state, &self.tree.goals.iter().map(|&goal| only(goal)).collect::<Vec<_>>()) {
            return Err(Stop::Found);
        }

        let is_term_free = next_surviving_term != Some(state.next_term);
        if is_term_free && state.extra_leaders_left > 0 {
            self.try_extra_leaders(state, next_surviving_term)?;
        }
        Ok(())
    }

    /// Tries each leader of the next term, which leaves no surviving entry.
    fn try_extra_leaders(&mut self, state: &State, next_surviving_term: Option<u64>) -> Result<(), Stop> {
        let term = state.next_term;
        let mut after = *state;
        if self.rules == Rules::Generous {
            // If another free term follows, the search stays in this one, which then stands for all of them.
            let is_last_free_term = next_surviving_term == Some(term + 1);
            after.next_term += u64::from(is_last_free_term);
        } else {
            after.next_term += 1;
            after.extra_leaders_left -= 1;
        }
        for log in members(state.all_logs()) {
            self.try_leaders(&after, term, log, log)?;
        }
        Ok(())
    }

    /// Whether each of these sets can have a server of its own that holds one of its logs.
    fn can_match(&self, state: &State, needs: &[LogSet]) -> bool {
        let holders: Vec<ServerSet> =
            needs.iter().map(|need| self.servers_where(state, |logs| logs & need != 0)).collect();
        has_matching(&holders)
    }

    fn servers_where(&self, state: &State, test: impl Fn(LogSet) -> bool) -> ServerSet {
        let servers = (0..self.servers()).filter(|&server| test(state.possible_logs[server]));
        servers.fold(0, |set, server| set | 1 << server)
    }

    /// Whether a visited state can do all that this one can, if its servers are renamed.
    fn is_covered(&mut self, state: &State) -> Result<bool, Stop> {
        let servers = self.servers();
        let covers = |other: &State| {
            if other.next_term > state.next_term || other.extra_leaders_left < state.extra_leaders_left {
                return false;
            }
            let mut stand_ins = [0; MAX_SERVERS];
            for (stand_ins, own) in stand_ins.iter_mut().zip(&state.possible_logs[..servers]) {
                *stand_ins = self.servers_where(other, |logs| own & !logs == 0);
                if *stand_ins == 0 {
                    return false;
                }
            }
            has_matching(&stand_ins[..servers])
        };

        // The latest states are the most similar ones.
        let visited = &self.visited[state.milestones_passed];
        let found = visited.iter().rev().position(covers);
        let comparisons = found.unwrap_or(visited.len());
        self.spend(u32::try_from(comparisons).unwrap_or(u32::MAX))?;
        Ok(found.is_some())
    }

    /// Tries each way to win `term` with `winner_log`, and to extend that to `surviving_log` or beyond. `state` has the
    /// logs from before the term, but its counters are already those for afterward.
    fn try_leaders(&mut self, state: &State, term: u64, winner_log: LogId, surviving_log: LogId) -> Result<(), Stop> {
        let electorates = self.electorates(state, winner_log);
        let entries_may_vanish = !matches!(self.rules, Rules::Exact { entries_may_vanish: false, .. });
        for appends_more in [false, true] {
            if appends_more && !entries_may_vanish {
                break;
            }
            for &(winner, constrained_voters) in &electorates {
                let mut final_log = surviving_log;
                if appends_more {
                    final_log = self.tree.with_vanishing_entry(surviving_log, term).ok_or(Stop::OutOfBudget)?;
                }
                let election = Election { term, winner, winner_log, final_log, constrained_voters };
                self.path.push(election);
                self.explore(&self.after_term(state, &election))?;
                self.path.pop();
            }
        }
        Ok(())
    }

    /// Each server that can win with this log, with each smallest set of voters that it has to constrain.
    fn electorates(&self, state: &State, winner_log: LogId) -> Vec<(usize, ServerSet)> {
        let supporters = self.tree.nodes[winner_log].supporters;
        let sure_voters = self.servers_where(state, |logs| logs & !supporters == 0);
        let possible_voters = self.servers_where(state, |logs| logs & supporters != 0);
        // Servers with the same possible logs are interchangeable, so the first of them are always chosen.
        let skips_a_twin = |chosen: ServerSet, among: ServerSet| {
            members(chosen.into()).any(|server| {
                let twins = self.servers_where(state, |logs| logs == state.possible_logs[server]);
                twins & among & !chosen & ((1 << server) - 1) != 0
            })
        };

        let mut electorates = Vec::new();
        let candidates = self.servers_where(state, |logs| logs & only(winner_log) != 0);
        for winner in members(candidates.into()).filter(|winner| !skips_a_twin(1 << winner, candidates)) {
            let sure_votes = sure_voters | 1 << winner;
            let missing_votes = quorum(self.servers()).saturating_sub(sure_votes.count_ones() as usize);
            let undecided = possible_voters & !sure_votes;
            for voters in (0..=undecided).filter(|voters| voters & !undecided == 0) {
                if voters.count_ones() as usize == missing_votes && !skips_a_twin(voters, undecided) {
                    electorates.push((winner, voters));
                }
            }
        }
        electorates
    }

    /// The logs that the servers could have once the winner of an election has replicated its log.
    fn after_term(&self, state: &State, election: &Election) -> State {
        let nodes = &self.tree.nodes;
        let mut after = *state;
        for (server, logs) in after.possible_logs[..self.servers()].iter_mut().enumerate() {
            if election.constrained_voters & 1 << server != 0 {
                *logs &= nodes[election.winner_log].supporters;
            }
            let before = *logs;
            for prefix in members(nodes[election.final_log].prefixes) {
                let may_lack_prefix = before & !nodes[prefix].extensions != 0;
                // A follower may have only some of the entries that a merged log stands for.
                let may_lack_part = self.rules == Rules::Generous && nodes[prefix].is_merged;
                if may_lack_prefix || may_lack_part {
                    *logs |= only(prefix);
                }
            }
        }
        after.possible_logs[election.winner] = only(election.final_log);
        after
    }
}
