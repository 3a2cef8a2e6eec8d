//! Users' words in messages: the name that a misspelt one stands for, and the start of a long text.

use std::borrow::Cow;

const LONGEST_NAME: usize = 64;

/// Settings, each with the folded names that other systems have for it.
const SYNONYMS: [(&str, &str); 10] = [
    ("election", "timeout timeouts timeoutms leadertimeout followertimeout votetimeout"),
    ("num_nodes", "servers replicas peers numpeers nodecount servercount clustersize numberofnodes"),
    ("num_clients", "clientcount numberofclients"),
    ("snapshot_every", "snapshot snapshots snapshotinterval snapshotthreshold snapshotcount"),
    ("reads", "readmode"),
    ("length", "time duration"),
    ("network.latency", "delay networkdelay network.delay messagedelay"),
    ("network.loss", "droprate network.drop network.droprate"),
    ("disk.all", "disklatency diskdelay writelatency fsynclatency"),
    ("clocks.n3", "drift skew clockdrift clockskew"),
];

/// A name without what people write in different ways: `Pre-Vote`, `preVote` and `pre_vote` all give `prevote`.
pub(crate) fn fold_name(name: &str) -> String {
    name.chars().filter(|c| !matches!(c, '-' | '_') && !c.is_whitespace()).map(|c| c.to_ascii_lowercase()).collect()
}

/// The end of an error about an unknown name, ``. Did you mean `crash`?``, or the empty text if no name is similar.
pub(crate) fn did_you_mean(typed: &str, names: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    if typed.len() > LONGEST_NAME {
        return String::new();
    }
    suggest(typed, &names.into_iter().map(|name| name.as_ref().to_string()).collect::<Vec<_>>())
}

fn suggest(typed: &str, names: &[String]) -> String {
    let folded = fold_name(typed);
    let similar = names.iter().filter_map(|name| Some((distance(&folded, name)?, name)));
    match similar.min_by_key(|(distance, _)| *distance) {
        Some((_, name)) if name != typed => format!(". Did you mean `{name}`?"),
        _ => String::new(),
    }
}

/// Like [`did_you_mean`], for settings. Their names share words, so a few differing letters can make quite another
/// setting: `election_timeout` is `election`, and not `session_timeout`.
pub(crate) fn suggest_setting(typed: &str, names: &[&str]) -> String {
    if typed.len() > LONGEST_NAME {
        return String::new();
    }
    let folded = fold_name(typed);
    let rank = |name: &str| {
        let errors = distance(&folded, name);
        let is_synonym = |(own, others): &(&str, &str)| *own == name && others.split(' ').any(|other| other == folded);
        if SYNONYMS.iter().any(is_synonym) {
            Some((Likeness::Synonym, 0))
        } else if let Some(errors @ ..=2) = errors {
            Some((Likeness::Misspelled, errors))
        } else if extends_name(typed, name) {
            Some((Likeness::Extended, LONGEST_NAME.saturating_sub(name.len())))
        } else if fold_name(name).contains(&folded) {
            Some((Likeness::Shortened, errors?))
        } else {
            None
        }
    };
    match names.iter().filter_map(|name| Some((rank(name)?, name))).min_by_key(|(rank, _)| *rank) {
        Some((_, name)) => format!(". Did you mean `{name}`?"),
        None => String::new(),
    }
}

/// How a typed name resembles that of a setting, the most telling way first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Likeness {
    Synonym,
    Misspelled,
    Extended,
    Shortened,
}

/// Whether `typed` is the name with further words, as `max_batch_size` is. None of them may reverse its meaning.
fn extends_name(typed: &str, name: &str) -> bool {
    let key = fold_name(name.strip_prefix("network.").unwrap_or(name));
    let typed = typed.to_ascii_lowercase();
    let words: Vec<&str> = typed.split(['_', '-', '.', ' ']).collect();
    let is_reversed =
        words.iter().any(|word| matches!(*word, "no" | "off" | "disable" | "disabled" | "skip" | "without"));
    let is_misspelled_key = |word: &str| key.len() > 6 && distance(word, &key) == Some(1);
    !is_reversed && (0..words.len()).any(|at| words[at..].concat().starts_with(&key) || is_misspelled_key(words[at]))
}

/// The error for a name that is not in a list such as `crash, pause or resume`. `what` has its article: `a step`.
pub(crate) fn unknown_name(typed: &str, what: &str, list: &str) -> String {
    let names = list.split(", ").flat_map(|part| part.split(" or "));
    format!("`{typed}` is not {what}: expected {list}{}", did_you_mean(typed, names))
}

/// The number of typing errors, if there is about one in three letters at most, or if only a part of the name was
/// typed.
fn distance(folded: &str, name: &str) -> Option<usize> {
    let name = fold_name(name);
    // `unpause` is close to `pause`, and `sync` to `async`, but each means the opposite.
    let is_negated = matches!(folded.strip_suffix(&name), Some("un" | "no" | "not" | "non" | "de" | "dis"));
    if is_negated || (folded.starts_with("sync") && name.starts_with("async")) {
        return None;
    }
    let errors = strsim::osa_distance(folded, &name);
    let has_few_errors = errors <= folded.len() / 3;
    let is_part_of_name = folded.len() > 3 && name.contains(folded);
    (has_few_errors || is_part_of_name).then_some(errors)
}

/// At most the first 200 characters of a text, and `…` if it has more.
pub(crate) fn excerpt(text: &str) -> Cow<'_, str> {
    text.char_indices().nth(200).map_or(text.into(), |(end, _)| format!("{}…", &text[..end]).into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_similar_name_is_suggested() {
        let names = ["crash", "cut", "num_nodes", "num_clients", "pre_vote"];
        for (typed, meant) in [("crahs", "crash"), ("cat", "cut"), ("nodes", "num_nodes"), ("PreVote", "pre_vote")] {
            assert_eq!(did_you_mean(typed, names), format!(". Did you mean `{meant}`?"));
        }
        for typed in ["", "x", "explode", "num", "crash"] {
            assert_eq!(did_you_mean(typed, names), "", "{typed}");
        }
    }

    #[test]
    fn an_excerpt_ends_after_200_characters() {
        let text = "ü".repeat(200);
        assert_eq!(excerpt(&text), text);
        assert_eq!(excerpt(&format!("{text}x")), format!("{text}…"));
    }
}
