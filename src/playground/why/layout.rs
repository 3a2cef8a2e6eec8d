//! Orders the claims of an answer, and decides which of them are details.
//!
//! An answer explains before it proves. Its main part says what happened and which rule is behind it, and then names
//! the cause and its repair. Further facts and the evidence of the experiments are details.

use super::claim::Claim;

/// The main part takes a further claim only if it then has no more words than this, and no more sentences.
const MAX_WORDS: usize = 70;
const MAX_SENTENCES: usize = 5;
/// Causes, and futures that the reader can play, may take it up to this length.
const MAX_WORDS_IF_NEEDED: usize = 80;
/// An opening that begins with a claim of these kinds tells of the trouble only in its second one.
const PRELUDES: [&str; 3] = ["leads", "role", "committed"];

/// What experiments add to the facts of an answer.
#[derive(Default)]
pub(super) struct Findings {
    /// The trouble that the verdict is about, if the opening does not tell of it. It replaces all of the opening but the
    /// first claim.
    pub symptom: Vec<Claim>,
    /// The causes and their repair, or else a remedy, or else that there is no result.
    pub verdict: Vec<Claim>,
    /// It follows the causes if there is room.
    pub advice: Option<Claim>,
    pub details: Vec<Claim>,
}

/// Returns all claims in order, and the index of the first detail. The first `opening` facts say what happened and
/// which rule is behind it.
pub(super) fn arrange(mut facts: Vec<Claim>, opening: usize, findings: Findings) -> (Vec<Claim>, usize) {
    let Findings { mut symptom, mut verdict, advice, mut details } = findings;
    let kept = if symptom.is_empty() { opening } else { opening.min(1) };
    let mut main: Vec<Claim> = facts.drain(..kept).collect();
    facts.retain(|fact| !symptom.contains(fact));
    main.append(&mut symptom);

    if verdict.is_empty() {
        while facts.first().is_some_and(|next| has_room_for(&main, next)) {
            main.push(facts.remove(0));
        }
    } else {
        // What happened, the rule and the causes are all needed. A fact that only supports them can make room.
        if !fits(main.iter().chain(&verdict), MAX_WORDS)
            && let Some(index) = supporting_fact(&main)
        {
            facts.insert(0, main.remove(index));
        }
        while verdict.len() > 1 && is_overlong(&main, &verdict) {
            facts.splice(0..0, verdict.pop());
        }
        main.append(&mut verdict);
    }
    if advice.as_ref().is_some_and(|advice| has_room_for(&main, advice)) {
        main.extend(advice);
    } else {
        details.splice(0..0, advice);
    }

    let details_from = main.len();
    main.append(&mut facts);
    main.append(&mut details);
    (main, details_from)
}

/// The claim of a long opening that is neither what happened nor the rule.
fn supporting_fact(opening: &[Claim]) -> Option<usize> {
    let [first, second, third] = opening else { return None };
    if PRELUDES.contains(&first.kind) {
        return Some(0);
    }
    let is_third_the_rule = third.kind == Claim::MECHANISM || !second.states_rule();
    if !is_third_the_rule {
        return Some(2);
    }
    // A lost write is what happened, although it is the second claim.
    second.experiment.is_none().then_some(1)
}

/// Whether the last cause has to become a detail. Two stay whatever their words, since one alone can mislead.
fn is_overlong(opening: &[Claim], causes: &[Claim]) -> bool {
    let max_words = if causes.len() > 2 { MAX_WORDS_IF_NEEDED } else { usize::MAX };
    !fits(opening.iter().chain(causes), max_words)
}

fn has_room_for(main: &[Claim], next: &Claim) -> bool {
    let max_words = if next.schedule.is_empty() { MAX_WORDS } else { MAX_WORDS_IF_NEEDED };
    fits(main.iter().chain([next]), max_words)
}

fn fits<'a>(claims: impl Iterator<Item = &'a Claim> + Clone, max_words: usize) -> bool {
    let words: usize = claims.clone().map(Claim::length_in_words).sum();
    let sentences: usize = claims.map(Claim::length_in_sentences).sum();
    words <= max_words && sentences <= MAX_SENTENCES
}
