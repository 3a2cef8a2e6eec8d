//! Judges an answer as a whole: its subject, the length of its main part, and its chain of events.

use raft_playground::internals::methods::*;
use raft_playground::playground::explain::Explained;
use raft_playground::playground::view::NodeCard;
use raft_playground::protocol::view::RoleMark;

use super::judge::Judge;

const MAX_WORDS: usize = 120;
/// The sentences that state the subject are in the main part, however long they are.
const MAX_OPENING: usize = 2;
const MAX_EVENTS: usize = 6;

impl Judge<'_> {
    /// What is wrong with the answer apart from its single claims.
    pub(super) fn layout_fault(&self) -> Option<&'static str> {
        let Explained { claims, details_from, answer, .. } = self.answer;
        if claims.len() != answer.reasons.len() || !(1..=claims.len()).contains(details_from) {
            return Some("its claims, its sentences and its main part do not line up");
        }
        let words: usize = answer.reasons[..*details_from].iter().map(|it| it.text.split(' ').count()).sum();
        let is_repeated = |index: usize| answer.reasons[..index].iter().any(|it| it.text == answer.reasons[index].text);
        // In a series of takeovers, a leader can be lost in the same way twice.
        let repeats = (0..claims.len()).any(|index| claims[index].kind != "leader-unheard" && is_repeated(index));
        let has_verdict_per_node = answer.question == "elections";
        let chain = &answer.past.chain;
        let is_in_order = chain.windows(2).all(|pair| pair[0].steps < pair[1].steps);
        [
            (claims[0].kind == "mechanism", "it begins with a rule, and not with its subject"),
            (words > MAX_WORDS && *details_from > MAX_OPENING, "its main part is too long"),
            (repeats && !has_verdict_per_node, "it repeats a sentence"),
            (chain.len() > MAX_EVENTS, "it lists too many events"),
            (!is_in_order, "its events are out of order"),
            (chain.iter().any(|link| link.steps > self.view.steps), "it lists an event of the future"),
            (!self.has_subject_begun(), "the time and the steps of its subject are no moment of the past"),
            (!self.fits_subject(), "its first sentence is not about its subject"),
            (!self.explains_missing_leader(), "it does not begin with the missing leader and a reason"),
        ]
        .into_iter()
        .find_map(|(is_wrong, why)| is_wrong.then_some(why))
    }

    /// Whether the run had had the steps of the subject at its time, and no later ones before that time.
    fn has_subject_begun(&self) -> bool {
        let subject = self.answer.subject;
        let (earlier, later) =
            self.history.frames.split_at(self.history.frames.partition_point(|it| it.steps <= subject.steps));
        subject.since <= self.view.now
            && subject.steps <= self.view.steps
            && earlier.last().is_none_or(|frame| frame.at <= subject.since)
            && later.first().is_none_or(|frame| subject.since <= frame.at)
    }

    fn fits_subject(&self) -> bool {
        let headlines: &[&str] = match self.answer.subject.kind {
            "no-leader" => &["no-leader", "leader-paused", "note"],
            "split-vote" => &["votes-split"],
            "takeover" => &["leads", "takeovers"],
            "two-leaders" => &["other-leader"],
            "cannot-commit" => &["leader-without-majority", "commit-stalled"],
            "campaigning" => &["challenger", "pre-votes-only"],
            "behind" => &["behind"],
            "caught-up" => &["caught-up"],
            "uncommitted" => &["not-committed"],
            "overwritten" => &["discarded", "superseded"],
            "waiting" => &["waiting"],
            "late-answer" => &["answered-late", "applied-twice"],
            "stale-read" => &["stale-read", "write-missed"],
            "violation" => &["violation"],
            // The others begin with whichever fact comes first.
            _ => return true,
        };
        // The answer to `elections` names the possible winners before anything else.
        self.answer.claims.iter().find(|claim| claim.kind != "can-lead").is_some_and(|it| headlines.contains(&it.kind))
    }

    fn explains_missing_leader(&self) -> bool {
        let has_elections = ["raft", "multi_paxos"].contains(&&self.history.run.settings().protocol[..]);
        let lacks_leader = has_elections && !self.view.nodes.iter().any(NodeCard::is_leader);
        if !lacks_leader || self.answer.answer.question != "leader" {
            return true;
        }
        // While no election is going on, the record need not show a mechanism at work.
        let has_candidate = self.view.nodes.iter().any(|card| card.up && card.node.mark == RoleMark::Seeking);
        let needs_reason = has_candidate && !self.history.is_unsafe;
        ["no-leader", "split-vote", "violation"].contains(&self.answer.subject.kind)
            && (!needs_reason || self.answer.details_from > 1)
    }
}
