//! The reason for one choice of a question to a learner: the first facts of a diagnosis, cut down to a sentence or two.
//! It needs no account, because the learner has just seen what happened.

use super::claim::Claim;
use super::finding::Finding::{self, *};
use super::finding::Quote;
use super::question::{Asked, Question};
use super::questions::{diagnose, try_candidacy};
use super::record::Record;
use super::run::{History, Run};
use super::source::ExplainSource;
use super::votes::word_vote;
use super::wording;
use crate::playground::timeline::EventData;
use crate::protocol::{Point, claim, node_id};
use crate::types::NodeId;

/// What a choice is about.
#[derive(Clone, Copy)]
pub(crate) enum QuizTopic {
    Question(Question),
    /// Whether this node would win an election.
    Candidacy(NodeId),
    /// Why a node has voted for a candidate.
    Vote {
        voter: NodeId,
        candidate: NodeId,
    },
    /// Why a node has not voted for a candidate.
    MissingVote {
        voter: NodeId,
        candidate: NodeId,
    },
}

/// The claims that say why a choice is right or wrong. Empty if there is nothing to say.
pub(crate) fn quiz_reason(
    (source, record): (&dyn ExplainSource, &Record),
    history: &dyn History,
    topic: QuizTopic,
) -> Result<Vec<Claim>, String> {
    // The view must show the slot in question.
    let slot = if let QuizTopic::Question(question) = topic { Asked::About(question).slot() } else { None };
    let view = source.with_details(source.view(slot));
    let run = &Run::new((source, record), &view, Some(history));
    // Only an account looks at the past, which is not worth its replays here.
    let without_past = &Run { history: None, ..*run };
    let facts_about =
        |question| diagnose(without_past, Asked::About(question), None).map(|diagnosis| diagnosis.facts.list);

    let facts = match topic {
        QuizTopic::Vote { voter, candidate } => {
            return Ok(vec![Claim::new("", &word_vote(run, voter, candidate), &node_id)]);
        }
        QuizTopic::Question(question) => facts_about(question)?,
        QuizTopic::Candidacy(node) => {
            let (_, reasons) = try_candidacy(run, run.node(node));
            reasons.list
        }
        QuizTopic::MissingVote { voter, candidate } => {
            // The node's last refusal explains the missing vote only if it went to this candidate.
            let mut refusals = facts_about(Question::Refusal(voter))?;
            refusals.retain(|fact| refuses_vote_for(fact, candidate));
            refusals
        }
    };
    Ok(shorten(facts).iter().map(|fact| word_fact(run, topic, fact)).collect())
}

/// Keeps the first fact, plus the second one if the first is no reason on its own.
fn shorten(mut facts: Vec<Finding>) -> Vec<Finding> {
    facts.retain(|fact| !is_irrelevant(fact));
    // A quiz counts a slot as committed only once a process has learned that, so these would contradict it.
    if matches!(facts.first(), Some(Stated(Point::Chosen(_), _))) {
        facts.retain(|fact| !matches!(fact, Stated(Point::Chosen(_) | Point::NeverOverwritten, _)));
    }
    // The learner sees the entry, and needs only the reason.
    if let [NotCommitted { .. }, _, ..] = facts[..] {
        facts.remove(0);
    }

    let kept = match &facts[..] {
        [result, reason, ..] if is_bare_result(result) && includes_result(reason) => 1..2,
        [result, _, ..] if is_bare_result(result) => 0..2,
        // In a cluster of five, it takes two refusals to lose an election.
        [WouldRefuse(_), WouldRefuse(_), ..] => 0..2,
        _ => 0..facts.len().min(1),
    };
    facts[kept].to_vec()
}

/// Whether a fact is too general or too long for a question.
fn is_irrelevant(fact: &Finding) -> bool {
    let is_about_future =
        matches!(fact, Possible { .. } | NoOverwriteFound { .. } | OtherEntry { .. } | Stated(Point::Safe, _));
    let is_about_next_election = matches!(fact, WinnersLog { .. } | ElectableHolders { .. } | TermSkipped { .. });
    is_about_future || is_about_next_election || matches!(fact, RuleOfEvent(_) | Follows { .. } | Unexamined { .. })
}

/// Whether a fact states a result without its reason.
fn is_bare_result(fact: &Finding) -> bool {
    matches!(fact, Committed(_) | Leads(_) | Role(_) | Waiting { .. } | Violation | Stated(Point::ElectionDuration, _))
}

/// Whether a reason also says the result, so that the fact before it would only repeat that.
fn includes_result(reason: &Finding) -> bool {
    match reason {
        Quoted(quote) => matches!(
            quote.data,
            EventData::Elected { .. }
                | EventData::EntriesCommitted { .. }
                | EventData::BallotWon
                | EventData::SlotChosen { .. }
        ),
        _ => reason.makes_point(Point::ReadUnconfirmed),
    }
}

/// The claim for a fact. Where its usual sentence would be unclear without the rest of an answer, it gets another text.
fn word_fact(run: &Run<'_>, topic: QuizTopic, fact: &Finding) -> Claim {
    if let (QuizTopic::Question(Question::Entry { slot, .. }), Quoted(quote)) = (topic, fact)
        && let Some(claim) = word_indirect_commit(quote, slot)
    {
        return claim;
    }
    let claim = wording::claim(run, fact);
    let clearer_text = match fact {
        WouldRefuse(tried) => wording::supposed_refusal(run, tried),
        Quoted(quote) => slot_chosen_text(quote),
        _ => None,
    };
    Claim { text: clearer_text.unwrap_or(claim.text), ..claim }
}

/// The real reason, if a leader has committed `slot` together with later entries: only the copies of the last one were
/// counted. For an entry of an earlier term, its own copies would not do (§5.4.2).
fn word_indirect_commit(quote: &Quote, slot: u64) -> Option<Claim> {
    let EventData::EntriesCommitted { last, .. } = quote.data else { return None };
    let leader = quote.who?;
    let sentence = claim!(
        "committed-along"(leader, last),
        "{leader} has enough copies of entry {last} to commit it, and that commits all entries before it."
    );
    (last != slot).then(|| Claim::new("", &sentence, &node_id))
}

/// A short sentence for the event that a slot is chosen, whose text in the event list is too long for a question.
fn slot_chosen_text(quote: &Quote) -> Option<String> {
    let EventData::SlotChosen { slot, accepted, of: acceptors } = quote.data else { return None };
    Some(format!("Slot {slot} is chosen: {accepted} of {acceptors} acceptors have accepted its command."))
}

fn refuses_vote_for(fact: &Finding, node: NodeId) -> bool {
    let Quoted(quote) = fact else { return false };
    matches!(quote.data, EventData::VoteRefused { candidate, .. } if candidate == node)
}
