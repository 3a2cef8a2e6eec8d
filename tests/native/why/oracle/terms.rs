//! Judges the claims about Raft's terms: who voted for whom, and why a term had no winner.

use std::ops::RangeInclusive;
use std::rc::Rc;

use raft_playground::internals::methods::*;
use raft_playground::internals::playground::view::Message;
use raft_playground::playground::Playground;
use raft_playground::playground::view::NodeCard;
use raft_playground::types::{NodeId, NodeSet, Span, Time};

use super::frames::{Frame, field, number_of};
use super::history::{Start, text_of};
use super::judge::{Judge, value_of};
use super::reach::{is_majority, nodes_where, quorums_of, reached_by, suffices_for};
use super::states::{term, voters};

/// Long enough for the requests and votes of an election to arrive.
const ELECTION_TIME: Span = Span::millis(500);

/// The reasons for which a voter refuses a candidate whose log is behind.
const OLD_LOG: [&str; 3] = ["log-empty", "log-shorter", "log-older"];

/// The events with which a candidate stops counting votes, although it stays in its term.
const GIVING_UP: [&str; 3] = ["election-lost", "pre-vote-started", "leader-recognized"];

/// A voter has refused a candidate. Pre-votes do not count.
struct RefusedVote {
    voter: NodeId,
    candidate: NodeId,
    term: u64,
    why: String,
}

fn refused_vote(frame: &Frame) -> Option<RefusedVote> {
    let event = frame.events.iter().find(|it| it.kind == "vote-refused" && text_of(it, "pre") == "false")?;
    let request = frame.transition.delivered.first()?;
    Some(RefusedVote {
        voter: request.id.to.to_string().parse().ok()?,
        candidate: request.id.from.to_string().parse().ok()?,
        term: field(request, "term").parse().ok()?,
        why: text_of(event, "why"),
    })
}

fn is_granted(reply: &Message) -> bool {
    field(reply, "voteGranted") == "true"
}

fn term_of(start: &Start) -> u64 {
    term(&start.view.nodes[start.node.index()])
}

/// Whether a node wins this term if the run goes on without interference.
fn gets_winner(run: &mut Playground, epoch: u64) -> bool {
    let end = run.moment().at + ELECTION_TIME;
    let mut seen = run.view_without_messages(None).event_count;
    while run.step_until(end).expect("a step of the schedule") {
        for event in run.logged_events(seen) {
            if event.kind == "elected" && number_of(&event, "term") == epoch {
                return true;
            }
            seen = event.line.number;
        }
    }
    false
}

impl Judge<'_> {
    pub(super) fn judge_term(&mut self) -> Option<bool> {
        Some(match self.claim.kind {
            "won-votes" => {
                let won = self.win_with_votes(self.nodes("supporters"))?;
                let of = self.voters_before(&won, self.get("node")).len();
                won.at == self.get("at")
                    && u64::from(of) == self.number("of")
                    && u64::from(self.nodes("supporters").len()) == self.number("votes")
                    && self.stands_for_event(&won)
            }
            "terms-lost" => self.were_lost(self.number("first")..=self.number("last")),
            "tie-broken" => self.has_broken_tie()?,
            "has-votes" => self.has_votes(),
            "votes-split" => {
                let epoch = self.number("term");
                let nodes = self.nodes("nodes");
                nodes.len() > 1
                    && nodes.minus(self.candidates_in(epoch..=epoch)).is_empty()
                    && !self.has_winner(epoch)
                    && !self.history.on_branch(|run| gets_winner(run, epoch))
            }
            _ => return None,
        })
    }

    fn starts_in(&self, terms: RangeInclusive<u64>) -> impl Iterator<Item = &Start> {
        self.history.starts.iter().filter(move |start| terms.contains(&term_of(start)))
    }

    fn candidates_in(&self, terms: RangeInclusive<u64>) -> NodeSet {
        self.starts_in(terms).map(|start| start.node).collect()
    }

    fn has_winner(&self, epoch: u64) -> bool {
        self.has_event(|event| event.kind == "elected" && number_of(event, "term") == epoch)
    }

    /// The voters in the election that a node wins in this step. Its log does not change while it is a candidate.
    fn voters_before(&self, won: &Frame, node: NodeId) -> NodeSet {
        let start = self.history.starts.iter().rfind(|start| start.node == node && start.steps <= won.steps);
        start.map_or(NodeSet::EMPTY, |start| voters(&start.view.nodes[node.index()]))
    }

    /// The step in which `node` won `term`, if `votes` are the voters whose votes it had got, and they were enough.
    pub(super) fn win_with_votes(&self, votes: NodeSet) -> Option<Rc<Frame>> {
        let node: NodeId = self.get("node");
        let epoch = self.number("term");
        let wins = self.history.frames_where(|it| it.event(node, "elected").is_some() && it.after(node).epoch == epoch);

        // After a wipe, a node can win the same term again.
        let at: Option<Time> = self.optional("at");
        wins.into_iter().filter(|won| at.is_none_or(|at| won.at == at)).rfind(|won| {
            let is_own = |start: &&Start| start.node == node && start.steps <= won.steps;
            let Some(start) = self.history.starts.iter().rfind(is_own) else { return false };
            let has_voted = |voter: &NodeId| {
                let election = self.history.frames_between(start.steps, won.steps + 1);
                election.iter().filter_map(|frame| frame.arrival(*voter, node)).any(|reply| {
                    reply.message.kind == "RequestVoteReply"
                        && is_granted(reply)
                        && field(reply, "term") == epoch.to_string()
                })
            };
            let voters = voters(&start.view.nodes[node.index()]);
            let received: NodeSet = voters.iter().filter(has_voted).collect();
            votes.without(node) == received
                && votes.minus(voters).is_empty()
                && (suffices_for(&start.view, node, votes) || self.history.is_unsafe)
        })
    }

    /// A candidate and the nodes from which it got such a reply for its term, while it was running in that term.
    fn repliers_to(&self, start: &Start, matches: fn(&Message) -> bool) -> NodeSet {
        let candidate = start.node;
        let later = self.history.frames_between(start.steps, u64::MAX).iter();
        let is_campaigning = |frame: &&Rc<Frame>| {
            let has_given_up = frame
                .events
                .iter()
                .any(|event| event.line.who == Some(candidate.into()) && GIVING_UP.contains(&event.kind));
            frame.after(candidate).epoch == term_of(start) && !has_given_up
        };
        let arrivals = later.take_while(is_campaigning).flat_map(|frame| &frame.transition.delivered);
        let replies = arrivals.filter(|message| {
            message.id.to == candidate.into()
                && message.message.kind == "RequestVoteReply"
                && field(message, "term") == term_of(start).to_string()
                && matches(message)
        });
        replies.filter_map(|reply| reply.id.from.to_string().parse().ok()).chain([candidate]).collect()
    }

    fn were_lost(&self, terms: RangeInclusive<u64>) -> bool {
        let nodes = self.nodes("nodes");
        let candidates = |epoch: u64| self.candidates_in(epoch..=epoch).and(nodes);
        let all_have_stood = self.candidates_in(terms.clone()).and(nodes) == nodes;
        let all_were_lost = terms.clone().all(|epoch| !self.has_winner(epoch) && !candidates(epoch).is_empty());
        let refusals = self.history.frames.iter().filter_map(|frame| refused_vote(frame));
        let refusals: Vec<_> = refusals.filter(|it| terms.contains(&it.term) && nodes.contains(it.candidate)).collect();

        // After a wipe, a node can campaign for a term again, and the claim is about one of these campaigns.
        let each_campaign = |matches: &dyn Fn(&Start) -> bool| {
            let starts = || self.starts_in(terms.clone()).filter(|start| nodes.contains(start.node));
            starts()
                .all(|start| starts().any(|it| (it.node, term_of(it)) == (start.node, term_of(start)) && matches(it)))
        };

        let is_reason = match &self.text("how")[..] {
            "no-majority" => each_campaign(&|start| {
                let is_too_few = |nodes: NodeSet| !suffices_for(&start.view, start.node, nodes);
                is_too_few(reached_by(&start.view, start.node)) && is_too_few(self.repliers_to(start, |_| true))
            }),
            "split" => terms.clone().all(|epoch| {
                candidates(epoch).len() > 1 && refusals.iter().any(|it| it.term == epoch && it.why == "already-voted")
            }),
            "old-log" => {
                let has_refused = |voter: NodeId, candidate: NodeId, epoch: u64| {
                    let mut for_log = refusals.iter().filter(|it| OLD_LOG.contains(&&it.why[..]));
                    for_log.any(|it| (it.voter, it.candidate, it.term) == (voter, candidate, epoch))
                };
                let refusers = self.nodes("refusers");
                let have_all_refused =
                    |epoch| refusers.iter().all(|voter| nodes.iter().all(|it| has_refused(voter, it, epoch)));
                !refusers.is_empty() && terms.clone().all(have_all_refused)
            }
            "unanswered" => {
                each_campaign(&|start| !suffices_for(&start.view, start.node, self.repliers_to(start, is_granted)))
            }
            _ => false,
        };
        let is_open = self.view.nodes.iter().all(|card| term(card) <= self.number("last"));
        all_have_stood && all_were_lost && is_reason && is_open == self.get::<bool>("open")
    }

    /// The tie is the last split vote that the answer has told of.
    fn has_broken_tie(&self) -> Option<bool> {
        let node: NodeId = self.get("node");
        let epoch = self.number("term");
        let at: Time = self.get("at");
        let earlier = self.answer.claims.iter().take_while(|claim| !std::ptr::eq(*claim, self.claim));
        let split = earlier.filter(|claim| claim.kind == "terms-lost").last()?;
        let tied: u64 = value_of(split, "last")?;

        let start = self.starts_in(epoch..=epoch).next()?;
        let is_by_timer = self.history.any_frame(|it| it.steps == start.steps && it.at == at && it.has("timer-fired"));
        // A node that the winner cannot reach has no part in the tie.
        let partners = reached_by(&start.view, node);
        let has_rival_before =
            self.starts_in(tied + 1..=u64::MAX).any(|it| it.steps < start.steps && partners.contains(it.node));
        let is_random = |timeout: &str| timeout.contains("..");
        let was_random = self.history.run.options().iter().any(|option| {
            option.name == "election"
                && [&option.initial, &option.value, &option.node_values].iter().any(|it| is_random(it))
        });
        Some(
            value_of::<String>(split, "how")? == "split"
                && start.node == node
                && self.has_winner(epoch)
                && is_by_timer
                && was_random
                && !has_rival_before,
        )
    }

    fn has_votes(&self) -> bool {
        let node: NodeId = self.get("node");
        let epoch = self.number("term");
        let votes = self.nodes("votes");
        let has_granted = |voter: NodeId| {
            self.has_event(|event| {
                event.kind == "vote-granted"
                    && event.line.who == Some(voter.into())
                    && (text_of(event, "candidate"), number_of(event, "term")) == (node.to_string(), epoch)
            })
        };
        let shows_vote = |card: &NodeCard| (card.node.vote, term(card)) == (Some(node), epoch);
        let is_unmet = |voters: &NodeSet| !is_majority(votes, *voters) && self.needs_majority_of(*voters);
        votes.contains(node)
            && votes.without(node).iter().all(has_granted)
            && nodes_where(&self.view, shows_vote).minus(votes).is_empty()
            && quorums_of(&self.view, node).iter().any(is_unmet)
    }
}
