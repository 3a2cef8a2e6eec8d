//! The characters and words that the reader knows.

/// What separates the cells of a row, in the order of precedence. Spaces separate terms within a cell.
pub(super) const SEPARATORS: [char; 4] = [',', ';', '|', '\t'];
pub(super) const OPENING: [char; 3] = ['[', '(', '{'];
pub(super) const CLOSING: [char; 3] = [']', ')', '}'];
pub(super) const QUOTES: [char; 2] = ['"', '\''];

// Each list of words is one text, which takes less room in the wasm than an array does.

/// What people write for a missing entry or an empty log.
pub(super) const BLANKS: &str = "- -- – — _ ∅ Ø ε empty none nil null";
/// A heading that begins with one of these has the servers in its first column.
pub(super) const SERVERS: &str = "server node replica peer knoten id name";
pub(super) const ROLES: &str = "leader follower candidate crashed";
/// The words of headings and labels, which name no server unless a number or another word goes with them.
pub(super) const HEADINGS: &str = "index indexes indices idx log logs entry entries slot position term terms server \
    servers node nodes possible followers currentterm commit commitindex nextindex matchindex votedfor";
/// The first words of titles.
pub(super) const TITLES: &str = "exercise question problem figure fig table example aufgabe";

pub(super) fn is_one_of(list: &str, word: &str) -> bool {
    list.split(' ').any(|known| word.eq_ignore_ascii_case(known))
}

pub(super) fn is_enclosing(c: char) -> bool {
    OPENING.contains(&c) || CLOSING.contains(&c) || QUOTES.contains(&c)
}

pub(super) fn is_padding(c: char) -> bool {
    c.is_whitespace() || SEPARATORS.contains(&c) || is_enclosing(c)
}

pub(super) fn words_in(text: &str) -> Vec<&str> {
    text.split(is_padding).filter(|word| !word.is_empty()).collect()
}

pub(super) fn numbers_in(text: &str) -> Vec<&str> {
    text.split(|c: char| !c.is_ascii_digit()).filter(|digits| !digits.is_empty()).collect()
}

pub(super) fn has_digit(text: &str) -> bool {
    text.bytes().any(|byte| byte.is_ascii_digit())
}

pub(super) fn has_letter(text: &str) -> bool {
    text.chars().any(char::is_alphabetic)
}

pub(super) fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether two numbers follow each other, as in a log and hardly ever in a name or a title.
pub(super) fn has_run_of_numbers(text: &str) -> bool {
    words_in(text).windows(2).any(|pair| is_number(pair[0]) && is_number(pair[1]))
}

/// The letters with which a name begins: `S` for `(S1)`.
pub(super) fn stem_of(name: &str) -> &str {
    name.trim_start_matches(is_padding).split(|c: char| !c.is_alphabetic()).next().unwrap_or_default()
}

/// Whether a name is one like `S1`, `(a)`, `Node 2` or `Leader`, which needs no context to be recognized.
pub(super) fn is_server_name(name: &str) -> bool {
    let stem = stem_of(name);
    let word_count = words_in(name).len();
    if is_one_of(ROLES, stem) {
        // The longest is `leader for term 8`.
        return word_count <= 4;
    }
    let is_short = stem.chars().count() == 1 || (has_digit(name) && !has_letter(name));
    (is_short || is_one_of(SERVERS, stem)) && word_count <= 2
}
