//! Judges the wording of a claim: it promises nothing, has no empty value, and uses the words of its protocol.

use raft_playground::internals::methods::*;

use super::judge::Judge;

/// What an empty value leaves in a sentence.
const GAPS: &[&str] = &["  ", " .", " ,", " :", "``", "()", ":.", ",."];
/// Where `none` is a count and does not stand for a missing name.
const COUNTS: &[&str] = &[
    "won none",
    "has none",
    "none has",
    "but none is running",
    "of these none is running",
    "so none asks",
    "reaches none",
    "knows of none",
];
const RAFT_WORDS: &str = "raft term terms election elections elected vote votes voted voter voters candidate follower \
                          matchindex nextindex";

impl Judge<'_> {
    /// What is wrong with the words of the claim.
    pub(super) fn wording_fault(&self) -> Option<&'static str> {
        let (claim, protocol) = (self.claim, &self.history.run.settings().protocol[..]);
        let text = format!("{} {}", claim.text, claim.section).to_lowercase();
        let says = |word: &str| text.split(|c: char| !c.is_alphanumeric() && c != '_').any(|own| own == word);
        let is_quote = ["event", "rule", "violation", "guarantee", "answer-broke-guarantee"].contains(&claim.kind);
        // These say "can" of a link, of a protocol in general, or of what the logs allow.
        let needs_no_schedule =
            ["cannot-hear", "cannot-send", "mechanism", "can-lead", "possible-votes", "electable-holders"];
        let has_proof = !claim.schedule.is_empty() || needs_no_schedule.contains(&claim.kind);
        let without_counts = COUNTS.iter().fold(claim.text.clone(), |text, count| text.replace(count, ""));
        let has_epochs = ["raft", "multi_paxos", "viewstamped"].contains(&protocol);
        let has_other_role = ["viewstamped", "two_phase_commit"].contains(&protocol);
        // The participants of two-phase commit vote too, on transactions.
        let is_own_word = |word: &str| protocol == "two_phase_commit" && ["vote", "votes", "voted"].contains(&word);
        let has_raft_word = RAFT_WORDS.split(' ').any(|word| says(word) && !is_own_word(word));
        [
            (says("will") && !is_quote, "it promises progress"),
            (
                (says("never") || says("ever")) && !is_quote && !self.history.assumptions_hold(),
                "it needs the assumptions",
            ),
            (says("can") && !is_quote && !has_proof, "it has no schedule"),
            (GAPS.iter().any(|gap| claim.text.contains(gap)) || claim.text.starts_with(' '), "a value is empty"),
            (
                without_counts.to_lowercase().contains("none") && !is_quote && claim.kind != "message-content",
                "`none` stands for a name",
            ),
            (protocol != "raft" && has_raft_word, "it has a word of Raft"),
            (protocol != "multi_paxos" && says("acceptor"), "it has a word of Multi-Paxos"),
            (!has_epochs && says("epoch"), "the protocol has no epochs"),
            (has_other_role && says("leader") && !is_quote, "the protocol has its own word for a leader"),
        ]
        .into_iter()
        .find_map(|(is_wrong, why)| is_wrong.then_some(why))
    }
}
