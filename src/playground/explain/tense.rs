//! Puts event texts into the past tense.
//!
//! The event list is written in the present tense: `n3 asks for votes in term 2: its election timer has run out`. An
//! answer uses the present tense for the moment of the question, so it mentions earlier events in the past tense:
//! `n3 asked for votes in term 2: its election timer had run out`.

/// Phrases of event texts with their past tense. If two match at the same word, the first one counts. Words that can
/// also be nouns, such as `votes`, are only listed as part of a phrase.
///
/// If a new event text uses another verb, add it here.
const PAST: &[(&str, &str)] = &[
    ("would have", "would have"),
    ("must have", "must have"),
    ("is leader of", "became leader of"),
    ("has the vote of", "got the vote of"),
    ("leads with ballot", "became leader with ballot"),
    ("no longer leads", "stopped leading"),
    ("leads no longer", "stopped leading"),
    ("longer votes", "longer voted"),
    ("votes for", "voted for"),
    ("from now on", "from then on"),
    ("a moment ago", "a moment before"),
    ("adds", "added"),
    ("applies", "applied"),
    ("are", "were"),
    ("asks", "asked"),
    ("cannot", "could not"),
    ("changes", "changed"),
    ("commits", "committed"),
    ("confirms", "confirmed"),
    ("crashes", "crashed"),
    ("does", "did"),
    ("ends", "ended"),
    ("falls", "fell"),
    ("finds", "found"),
    ("follows", "followed"),
    ("forgets", "forgot"),
    ("forwards", "forwarded"),
    ("gets", "got"),
    ("gives", "gave"),
    ("panics", "panicked"),
    ("goes", "went"),
    ("has", "had"),
    ("have", "had"),
    ("hears", "heard"),
    ("hold", "held"),
    ("holds", "held"),
    ("ignores", "ignored"),
    ("installs", "installed"),
    ("is", "was"),
    ("keeps", "kept"),
    ("knows", "knew"),
    ("lacks", "lacked"),
    ("leads", "led"),
    ("learns", "learned"),
    ("lets", "let"),
    ("loses", "lost"),
    ("names", "named"),
    ("needs", "needed"),
    ("passes", "passed"),
    ("proposes", "proposed"),
    ("puts", "put"),
    ("reaches", "reached"),
    ("receives", "received"),
    ("redirects", "redirected"),
    ("refuses", "refused"),
    ("removes", "removed"),
    ("replays", "replayed"),
    ("restarts", "restarted"),
    ("resumes", "resumed"),
    ("retries", "retried"),
    ("runs", "ran"),
    ("says", "said"),
    ("sees", "saw"),
    ("sends", "sent"),
    ("skips", "skipped"),
    ("splits", "split"),
    ("starts", "started"),
    ("stays", "stayed"),
    ("stores", "stored"),
    ("survives", "survived"),
    ("takes", "took"),
    ("waits", "waited"),
    ("wants", "wanted"),
    ("will", "would"),
];

/// The first words of commands and outcomes. These are quoted, because a key can be any word: `put is has`.
const COMMANDS: [&str; 7] = ["put", "get", "delete", "PUT", "GET", "DELETE", "NOOP"];

/// Converts an event text.
pub(super) fn past(text: &str) -> String {
    let words: Vec<&str> = text.split(' ').collect();
    let mut converted: Vec<String> = Vec::new();
    let (mut in_backticks, mut in_command) = (false, false);
    let mut index = 0;
    while let Some(word) = words.get(index) {
        // A command ends at the words `at entry`.
        in_command = (in_command || COMMANDS.contains(word)) && !words[index..].starts_with(&["at", "entry"]);
        let backticks = word.matches('`').count();
        let is_quoted = in_backticks || backticks > 0 || in_command;
        in_backticks ^= backticks % 2 == 1;
        match phrase_at(&words[index..]).filter(|_| !is_quoted) {
            Some((length, past)) => {
                converted.push(past);
                index += length;
            }
            None => {
                converted.push((*word).to_string());
                index += 1;
            }
        }
    }
    converted.join(" ")
}

/// The phrase at the start of `words`: its number of words, and its past tense with the punctuation after it.
fn phrase_at(words: &[&str]) -> Option<(usize, String)> {
    PAST.iter().find_map(|(present, past)| {
        let length = present.split(' ').count();
        let (last, first) = words.get(..length)?.split_last()?;
        let last_word = last.trim_end_matches([',', ':', ';', ')']);
        let is_same = first.iter().chain([&last_word]).copied().eq(present.split(' '));
        is_same.then(|| (length, format!("{past}{}", &last[last_word.len()..])))
    })
}

#[cfg(test)]
mod tests {
    use super::past;

    #[test]
    fn verbs_change_to_the_past_tense() {
        for (now, then) in [
            (
                "n3 asks for votes in term 2: its election timer has run out",
                "n3 asked for votes in term 2: its election timer had run out",
            ),
            ("n1 is leader of term 1, with 2 of 3 votes", "n1 became leader of term 1, with 2 of 3 votes"),
            ("n2 votes for n1 in term 1", "n2 voted for n1 in term 1"),
            ("n1 has the vote of n2: 2 of the 3 votes it needs", "n1 got the vote of n2: 2 of the 3 votes it needed"),
            ("n1 would have the vote of n2", "n1 would have the vote of n2"),
            ("The network splits: n1 | n2 n3", "The network split: n1 | n2 n3"),
        ] {
            assert_eq!(past(now), then);
        }
    }

    #[test]
    fn keys_and_values_do_not_change() {
        for (now, then) in [
            ("n1 adds `put is has` to its log", "n1 added `put is has` to its log"),
            ("c1 is answered: put is has → OK", "c1 was answered: put is has → OK"),
            ("c1 sends `get is` to n2", "c1 sent `get is` to n2"),
            ("GET \"is\" -> \"has\" at entry 3: it has a lease", "GET \"is\" -> \"has\" at entry 3: it had a lease"),
        ] {
            assert_eq!(past(now), then);
        }
    }
}
