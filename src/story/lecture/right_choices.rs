//! Reads the key `right` of a question, which names choices by their letters or by their texts.
//!
//! Lecturers write it in many ways, such as `B`, `(b)`, `A and C` or `Yes`. Throughout, `labels` are the texts of the
//! choices, and a choice is identified by its position among them, from 0.

use crate::types::excerpt;

/// The IDs of the choices. A projector has no room for more.
pub(super) const LETTERS: [&str; 8] = ["A", "B", "C", "D", "E", "F", "G", "H"];
/// Between several choices. "Or" is missing, because a student must pick all right choices.
const SEPARATORS: [&str; 7] = [" and ", " und ", ",", ";", "+", "&", "/"];
/// What can come before a letter, as in "Answer B".
const INTRODUCTIONS: [&str; 4] = ["answer ", "antwort ", "choice ", "option "];
/// Words that add nothing to a list, as in "Both A and B".
const FILLERS: [&str; 6] = ["and", "both", "only", "und", "beide", "nur"];

/// The right choices of a question.
pub(super) struct RightChoices {
    /// Their positions, from 0.
    pub(super) positions: Vec<usize>,
    /// The end of a sentence, if `right` could also mean another choice.
    pub(super) warning: Option<String>,
}

impl RightChoices {
    /// Reads the values of `right`, for 2 to 8 choices with these `labels`. An error says what to write instead.
    pub(super) fn read(values: &[String], labels: &[String]) -> Result<RightChoices, String> {
        let positions = match read_all(values, |value| read_plain(value, labels)) {
            Some(positions) => positions,
            None => read_other_spellings(values, labels)?,
        };
        let warning = values.iter().find_map(|value| {
            warn_of_other_meaning(value, &positions, labels)
                .or_else(|| warn_of_doubtful_spelling(value, &positions, labels))
        });
        Ok(RightChoices { positions, warning })
    }
}

/// Reads values that [`read_plain`] does not understand: all as texts, or else each as letters or texts. It is an error
/// if they can be read both as texts and as letters, with different results.
fn read_other_spellings(values: &[String], labels: &[String]) -> Result<Vec<usize>, String> {
    let as_texts = read_all(values, |value| read_texts(value, labels));
    let as_letters = read_all(values, |value| read_letters(value, labels));
    if let (Some(texts), Some(letters)) = (&as_texts, &as_letters)
        && (0..labels.len()).any(|at| texts.contains(&at) != letters.contains(&at))
    {
        let why = "`right` is ambiguous: it could refer to the choices by letter or by text. Add a parenthesis after \
                   each letter, as in right = \"B)\".";
        return Err(why.to_string());
    }
    // Among the choices B, C and D, ["B", "D"] can't be letters, so its "B" is a text, too.
    let as_mixture = || read_all(values, |value| read_letters(value, labels).or_else(|| read_texts(value, labels)));
    as_texts.or_else(as_mixture).ok_or_else(|| unreadable_error(values, labels))
}

/// The choices that all `values` name together. None if one of them can't be read, or if there are none.
fn read_all(values: &[String], read: impl Fn(&str) -> Option<Vec<usize>>) -> Option<Vec<usize>> {
    let mut positions = Vec::new();
    for value in values {
        positions.extend(read(value)?);
    }
    (!positions.is_empty()).then_some(positions)
}

/// Reads `B`, `A, C`, or the text of a choice. Stored lectures rely on this reading, so it outranks all others.
fn read_plain(value: &str, labels: &[String]) -> Option<Vec<usize>> {
    let pieces = || value.split(',').map(str::trim);
    let is_words = value.contains(char::is_alphabetic) && pieces().any(|piece| piece.len() > 1);
    if is_words {
        return Some(vec![labels.iter().position(|label| label.eq_ignore_ascii_case(value))?]);
    }
    pieces().map(|piece| position_of_letter(piece, labels)).collect()
}

/// A warning if `value`, or a letter in it, is also the text of a choice that isn't among the `right` ones.
fn warn_of_other_meaning(value: &str, right: &[usize], labels: &[String]) -> Option<String> {
    let is_letters = value.split(',').all(|piece| position_of_letter(piece.trim(), labels).is_some());
    // The value as a whole, or any letter in it, may be the text of a choice.
    let mut readings = vec![value];
    if is_letters {
        readings.extend(value.split(','));
    }

    for typed in readings.into_iter().map(str::trim) {
        let is_other = |at: &usize| !right.contains(at) && labels[*at].trim().eq_ignore_ascii_case(typed);
        let Some(other) = (0..labels.len()).find(is_other) else { continue };

        let taken: Vec<&str> = read_plain(typed, labels)?.into_iter().map(|at| LETTERS[at]).collect();
        return Some(format!(
            "marks choice {} as right, but “{}” is also the text of choice {}. To say which you mean, write \"{})\" or \
             \"{})\".",
            taken.join(" and "),
            excerpt(typed),
            LETTERS[other],
            taken.join("), "),
            LETTERS[other],
        ));
    }
    None
}

/// A warning if `value` was read as the `right` choices, but may mean something else. `A, B` may mean a third choice
/// with the text "A and B", and `A/B` may mean that either one is right.
fn warn_of_doubtful_spelling(value: &str, right: &[usize], labels: &[String]) -> Option<String> {
    let is_own_text = right.iter().any(|at| normalize(&labels[*at]) == normalize(value));
    let is_bare_letter = position_of_letter(value.trim(), labels).is_some();
    let has_marked_letters = value.contains(')') && read_letters(value, labels).is_some();
    if is_own_text || is_bare_letter || has_marked_letters {
        return None;
    }

    let letters: Vec<&str> = right.iter().map(|at| LETTERS[*at]).collect();
    let taken = letters.join(" and ");
    let explicit = letters.join("), ");
    let typed = excerpt(value);
    let mut spellings = vec![words_of(value)];
    // `AC` and `Answer B` resemble the choices "A and C" and "B" only once they are read.
    if read_letters(value, labels).is_some() {
        spellings.push(words_of(&taken));
    }
    let is_similar = |at: &usize| !right.contains(at) && spellings.contains(&words_of(&labels[*at]));
    if let Some(other) = (0..labels.len()).find(is_similar).map(|at| LETTERS[at]) {
        return Some(format!(
            "marks choice {taken} as right, but “{typed}” also resembles the text of choice {other}. To say which you \
             mean, write \"{explicit})\" or \"{other})\"."
        ));
    }
    (value.contains('/') && right.len() > 1).then(|| {
        format!(
            "reads “{typed}” as {taken}, so students must pick all of them. Write \"{explicit})\" if you mean that, or \
             else a single letter."
        )
    })
}

/// The sorted words of a text, without fillers such as "and". Two spellings of one list give the same result.
fn words_of(text: &str) -> Vec<String> {
    let text = normalize(text);
    let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty() && !FILLERS.contains(word));
    let mut words: Vec<String> = words.map(String::from).collect();
    words.sort_unstable();
    words
}

/// The text of one choice, or the texts of several.
fn read_texts(value: &str, labels: &[String]) -> Option<Vec<usize>> {
    if let Some(position) = position_of_text(value, labels) {
        return Some(vec![position]);
    }
    read_all(&split(value), |piece| Some(vec![position_of_text(piece, labels)?]))
}

/// Reads choices that are named by letter, as in `(b)`, `B: Yes`, `A and C`, `A C` or `AC`.
fn read_letters(value: &str, labels: &[String]) -> Option<Vec<usize>> {
    if let Some(position) = read_letter(value, labels) {
        return Some(vec![position]);
    }
    // Only capitals in their order count, so that a word such as "bad" is not taken for three letters.
    let joined = value.trim();
    let is_capitals = !joined.is_empty() && joined.bytes().all(|byte| byte.is_ascii_uppercase());
    if is_capitals && joined.as_bytes().is_sorted_by(|a, b| a < b) {
        return (0..joined.len()).map(|at| position_of_letter(&joined[at..=at], labels)).collect();
    }
    let read_piece = |piece: &str| match read_letter(piece, labels) {
        Some(position) => Some(vec![position]),
        None => piece.split_whitespace().map(|word| read_letter(word, labels)).collect(),
    };
    read_all(&split(value), read_piece)
}

/// Reads one letter with any punctuation around it, as in `(b)`. The text of that same choice may follow it or come
/// before it, as in `B: Yes` or `Yes (B)`.
fn read_letter(value: &str, labels: &[String]) -> Option<usize> {
    let value = normalize(value);
    let value = INTRODUCTIONS.iter().find_map(|word| value.strip_prefix(word)).unwrap_or(&value);
    let letter_in = |text: &str| position_of_letter(text.trim_matches(is_decoration), labels);
    if let Some(position) = letter_in(value) {
        return Some(position);
    }
    (0..labels.len()).find(|at| {
        let label = normalize(&labels[*at]);
        let before_text = value.strip_suffix(&label).filter(|rest| rest.ends_with(is_decoration));
        let after_text = value.strip_prefix(&label).filter(|rest| rest.starts_with(" ("));
        before_text.or(after_text).and_then(letter_in) == Some(*at)
    })
}

fn is_decoration(character: char) -> bool {
    character.is_whitespace() || "()[].:*=-–—\"'“”„".contains(character)
}

fn position_of_letter(letter: &str, labels: &[String]) -> Option<usize> {
    LETTERS[..labels.len()].iter().position(|known| known.eq_ignore_ascii_case(letter))
}

/// The only choice that has this text. `None` for a number that could also be the position of a choice.
fn position_of_text(text: &str, labels: &[String]) -> Option<usize> {
    let text = normalize(text);
    let mut matches = (0..labels.len()).filter(|at| normalize(&labels[*at]) == text);
    let first = matches.next()?;
    let is_ambiguous = matches.next().is_some() || could_be_position(&text, labels);
    (!is_ambiguous).then_some(first)
}

/// Among the choices 2, 3 and 4, `3` could mean two of them. Programs count from 0, and people from 1.
fn could_be_position(text: &str, labels: &[String]) -> bool {
    text.trim().parse().is_ok_and(|number: usize| number <= labels.len())
}

/// A text without what makes no difference to a reader: letter case, spacing and a final period.
fn normalize(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ").trim_end_matches('.').to_lowercase()
}

/// Splits a list at commas, "and" and the other [`SEPARATORS`].
fn split(value: &str) -> Vec<String> {
    let listed = SEPARATORS.iter().fold(normalize(value), |text, separator| text.replace(separator, ","));
    listed.split(',').map(str::trim).filter(|piece| !piece.is_empty()).map(String::from).collect()
}

/// The error for values that cannot be read. It says what to write, and quotes the first value that is unclear.
fn unreadable_error(values: &[String], labels: &[String]) -> String {
    let last = LETTERS[labels.len() - 1];
    let needed = format!("`right` needs the letter of each correct choice, from A to {last}, as in right = \"B\".");
    let is_unclear = |value: &&String| read_letters(value, labels).or_else(|| read_texts(value, labels)).is_none();
    let Some(value) = values.iter().find(is_unclear) else { return needed };
    let typed = excerpt(value);
    if could_be_position(value, labels) {
        format!(
            "{needed} A number such as {typed} is ambiguous: it could be a choice's text or its position, counted from \
             0 or 1."
        )
    } else {
        format!("{needed} For several choices, write [\"A\", \"B\"]. It is unclear which choices “{typed}” means.")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const WORDS: [&str; 4] = ["No", "Yes", "Größer", "42"];
    const SERVERS: [&str; 3] = ["B", "C", "D"];

    fn read(values: &[&str], labels: &[&str]) -> Result<RightChoices, String> {
        let owned = |texts: &[&str]| texts.iter().map(ToString::to_string).collect::<Vec<_>>();
        RightChoices::read(&owned(values), &owned(labels))
    }

    fn letters(right: &RightChoices) -> String {
        right.positions.iter().map(|at| LETTERS[*at]).collect()
    }

    fn assert_means(values: &[&str], labels: &[&str], expected: &str) {
        let right = read(values, labels).unwrap_or_else(|why| panic!("{values:?}: {why}"));
        assert_eq!(letters(&right), expected, "{values:?}");
        assert_eq!(right.warning, None, "{values:?}");
    }

    #[test]
    fn one_choice_has_many_spellings() {
        let letters = ["B", "b", "B)", "(b)", "b.", "B:", "[B]", "**B**", "B,", "Answer B", "choice b", "\u{a0}B)"];
        let with_texts = ["B: Yes", "B) Yes", "b. yes", "B - Yes", "(B) Yes", "Yes (B)", "yes", " Yes ", "Yes."];
        for value in letters.into_iter().chain(with_texts) {
            assert_means(&[value], &WORDS, "B");
        }
        assert_means(&["GRÖßER"], &WORDS, "C");
        assert_means(&["42"], &WORDS, "D");
        assert_means(&["B) Yes, and no"], &["No", "Yes, and no"], "B");
    }

    #[test]
    fn several_choices_have_many_spellings() {
        let letters = ["A, C", "A and C", "A+C", "A & C", "A; C", "A C", "AC", "A und C", "a), c)", "(a) (c)"];
        for value in letters.into_iter().chain(["No, Größer", "A) No, C) Größer"]) {
            assert_means(&[value], &WORDS, "AC");
        }
        assert_means(&["A)", "größer"], &WORDS, "AC");
        assert_means(&["A, B, and C"], &WORDS, "ABC");
    }

    #[test]
    fn what_is_unclear_is_refused_with_its_cause() {
        for value in ["A or C", "A-C", "B: No", "B: Maybe", "E)", "BAD", "ac", "all", "not B", "", "ü"] {
            let why = read(&[value], &WORDS).err().unwrap_or_else(|| panic!("{value} is read"));
            assert!(why.ends_with(&format!("It is unclear which choices “{value}” means.")), "{why}");
        }
        for value in ["b.", "B and C"] {
            let why = read(&[value], &SERVERS).err().expect("a refusal");
            assert!(
                why.starts_with("`right` is ambiguous: it could refer to the choices by letter or by text."),
                "{why}"
            );
        }
        let why = read(&["3"], &["2", "3", "4"]).err().expect("a refusal");
        assert!(why.contains("A number such as 3 is ambiguous"), "{why}");
    }

    #[test]
    fn a_value_that_is_also_the_text_of_another_choice_keeps_its_meaning_and_gets_a_warning() {
        let assert_warns = |value: &str, labels: &[&str], expected: &str, other: &str| {
            let right = read(&[value], labels).expect("it is read");
            assert_eq!(letters(&right), expected, "{value}");
            let warning = right.warning.unwrap_or_else(|| panic!("no warning for {value} among {labels:?}"));
            assert!(warning.contains(&format!("also the text of choice {other}.")), "{warning}");
        };
        assert_warns("B", &SERVERS, "B", "A");
        assert_warns("c", &SERVERS, "C", "B");
        assert_warns("B, C", &SERVERS, "BC", "A");
        assert_warns("B", &[" b", "c"], "B", "A");
        assert_warns("A", &["None", "A", "B"], "A", "B");
        assert_warns("A, C", &["A", "B", "C", "A, C"], "AC", "D");
        assert_warns("N1", &["n1", "N1"], "A", "B");
        assert_warns("Yes", &["Yes", "No", "Yes"], "A", "C");
    }

    #[test]
    fn a_list_that_may_mean_something_else_keeps_its_meaning_and_gets_a_warning() {
        for (value, third) in [
            ("n1, n2", "n1,n2"),
            ("n1 and n2", "{n2, n1}"),
            ("n1+n2", "Both n1 and n2"),
            ("A, B", "A and B"),
            ("AB", "A & B"),
            ("A/B", "n3"),
        ] {
            let labels = ["n1", "n2", third];
            let right = read(&[value], &labels).expect("it is read");
            assert_eq!(letters(&right), "AB", "{value}");
            assert!(right.warning.is_some_and(|why| why.contains("\"A), B)\"")), "{value}");
            assert_means(&["A), B)"], &labels, "AB");
            assert_means(&["A", "B"], &labels, "AB");
            assert_means(&[third], &labels, "C");
        }
    }

    #[test]
    fn choices_that_are_letters_need_no_warning_where_the_meaning_is_clear() {
        assert_means(&["B)"], &SERVERS, "B");
        assert_means(&["D"], &SERVERS, "C");
        assert_means(&["B", "D"], &SERVERS, "AC");
        assert_means(&["Y"], &["X", "Y"], "B");
        assert_means(&["B"], &["A", "B", "C"], "B");
        assert_means(&["A", "B"], &["B", "A", "C"], "AB");
        assert_means(&["A and B"], &["A", "B", "A and B"], "C");
    }
}
