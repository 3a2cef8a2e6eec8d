//! Users' words in messages: the name that a misspelt one stands for, and the start of a long text.

use std::borrow::Cow;

/// A name without what people write in different ways: `Pre-Vote`, `preVote` and `pre_vote` all give `prevote`.
pub(crate) fn fold_name(name: &str) -> String {
    name.chars().filter(|c| !matches!(c, '-' | '_') && !c.is_whitespace()).map(|c| c.to_ascii_lowercase()).collect()
}

/// The end of an error about an unknown name, ``. Did you mean `crash`?``, or the empty text if no name is similar.
pub(crate) fn did_you_mean(typed: &str, names: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    const LONGEST_NAME: usize = 64;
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

/// The error for a name that is not in a list such as `crash, pause or resume`. `what` has its article: `a step`.
pub(crate) fn unknown_name(typed: &str, what: &str, list: &str) -> String {
    let names = list.split(", ").flat_map(|part| part.split(" or "));
    format!("`{typed}` is not {what}: expected {list}{}", did_you_mean(typed, names))
}

/// The number of typing errors, if there is about one in three letters at most, or if only a part of the name was
/// typed.
fn distance(folded: &str, name: &str) -> Option<usize> {
    let name = fold_name(name);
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
