//! Decides when one finding makes another one redundant.

use super::claim::rounded;
use super::finding::Finding::{self, *};
use super::finding::{Minority, Quote, Silence};
use crate::protocol::Point;
use crate::types::NodeSet;

impl Finding {
    pub(super) fn makes_point(&self, point: Point) -> bool {
        matches!(self, Stated(own, _) if *own == point)
    }

    /// Whether two findings are equal, or describe the same faulty link. A link can be found from either of its ends,
    /// or on its own.
    pub(super) fn is_same_fact(&self, other: &Finding) -> bool {
        match (self, other) {
            (LinkLossy { from, to, .. }, LinksLossy { node, nodes, .. })
            | (LinksLossy { node, nodes, .. }, LinkLossy { from, to, .. }) => {
                from.node() == Some(*node) && to.node().map(NodeSet::only) == Some(*nodes)
            }
            (CannotHear { node, nodes }, CannotSend { node: other, nodes: others })
            | (CannotSend { node: other, nodes: others }, CannotHear { node, nodes }) => {
                *nodes == NodeSet::only(*other) && *others == NodeSet::only(*node)
            }
            _ => self == other,
        }
    }

    /// Whether it says the same as an earlier finding, if only about another moment or message.
    pub(super) fn repeats(&self, earlier: &Finding) -> bool {
        match (self, earlier) {
            (Quoted(own), Quoted(earlier)) => {
                Quote { at: earlier.at, steps: earlier.steps, ..(**own).clone() } == **earlier
            }
            (ReachesMinority(own), ReachesMinority(earlier)) if own.at.is_some() == earlier.at.is_some() => {
                Minority { at: earlier.at, ..*own } == *earlier
            }
            (
                HeldByMinority { slot, holders, at: Some(_), .. },
                HeldByMinority { slot: earlier_slot, holders: earlier_holders, at: Some(_), .. },
            ) => (slot, holders) == (earlier_slot, earlier_holders),
            (
                LeaderUnheard { leader, nodes, silence, .. },
                LeaderUnheard { leader: earlier_leader, nodes: earlier_nodes, silence: earlier_silence, .. },
            ) => {
                (leader, silence) == (earlier_leader, earlier_silence)
                    && (nodes == earlier_nodes || silence.affects_all())
            }
            (
                MessageSlow { id, message, took },
                MessageSlow { id: earlier, message: earlier_message, took: earlier_took },
            ) => {
                (id.from, id.to, message, rounded(*took))
                    == (earlier.from, earlier.to, earlier_message, rounded(*earlier_took))
            }
            // After a wipe, a node can win the same term again.
            (WonVotes { win, .. }, WonVotes { win: earlier, .. }) => {
                (win.node, win.epoch, win.supporters) == (earlier.node, earlier.epoch, earlier.supporters)
            }
            _ => self.is_same_fact(earlier),
        }
    }

    /// Whether a reader who has read this finding learns nothing more from `fact`.
    pub(super) fn covers(&self, fact: &Finding) -> bool {
        let is_role = matches!(fact, Leads(_) | Role(_));
        // Facts about a leader quote how it got its role, which no longer matters once it is in trouble.
        let is_role_or_its_origin = is_role || matches!(fact, Quoted(_));
        let is_general_rule = matches!(fact, RuleOfEvent(_));
        let is_implied = match self {
            Leads(_) | LeadsSince { .. } => is_role,
            NoLeader { .. } => matches!(fact, NoLeader { .. } | Stated(Point::NoLeaderToCommit, _)),
            OtherLeader { .. } => is_role_or_its_origin || matches!(fact, LaterEpoch { .. }),
            LeaderWithoutMajority { .. } => is_role_or_its_origin,
            CommitStalled { .. } => is_role_or_its_origin || is_general_rule,
            LeaderPaused(_) => is_role_or_its_origin || matches!(fact, Paused(_)),
            ReachesMajority { .. } => matches!(fact, CutOff { .. }),
            ReachesMinority(_) => matches!(fact, CutOff { .. } | Tally { .. }),
            VotesSplit { .. } => {
                matches!(fact, Tally { .. } | Stated(Point::RivalCandidates | Point::Campaign | Point::NoCandidate, _))
            }
            NotCommitted { .. } => matches!(fact, NotCommitted { .. }),
            NextTimeout { .. } => fact.makes_point(Point::NoCandidate),
            Superseded { .. } => matches!(fact, CommitIndex { .. }),
            Discarded { .. } => {
                is_general_rule
                    || matches!(fact, Committed(_) | CommitIndex { .. } | Stated(Point::NeverOverwritten, _))
            }
            HeldByMinority { .. } | Stated(Point::CopiesMissing, _) => fact.makes_point(Point::CopiesMissing),
            CopiesLost { .. } => matches!(fact, MessageLost { .. }),
            Appended { .. } => matches!(fact, InLog { .. }),
            Behind { .. } => matches!(fact, CommitIndex { .. } | LacksEntry { .. }),
            CopyOutdated { .. } => matches!(fact, ReadFromStore { .. }),
            CommittedBy { .. } | WonVotes { .. } | TimedOut { .. } | Stated(Point::Rule, _) => is_general_rule,
            _ => false,
        };
        is_implied || fact.repeats(self)
    }

    /// Whether it only quotes an event of the step with this number. The quote of a violation also says what is wrong.
    pub(super) fn only_quotes(&self, steps: u64) -> bool {
        matches!(self, Quoted(quote) if quote.steps == steps && !quote.is_violation())
    }
}

impl Silence {
    /// Whether the leader sent nothing at all, so that it does not matter which node noticed.
    fn affects_all(self) -> bool {
        matches!(self, Silence::Crashed | Silence::LostQuorum | Silence::Retired | Silence::Paused)
    }
}
