//! The characters and words that the reader knows.

/// What separates the cells of a row, in the order of precedence. Spaces separate terms within a cell.
pub(super) const SEPARATORS: [char; 4] = [',', ';', '|', '\t'];
pub(super) const OPENING: [char; 3] = ['[', '(', '{'];
pub(super) const CLOSING: [char; 3] = [']', ')', '}'];
pub(super) const QUOTES: [char; 2] = ['"', '\''];

// Each list of words is one text, which takes less room in the wasm than an array does.

/// What people write for a missing entry or an empty log.
pub(super) const BLANKS: &str = "- -- – — _ ∅ Ø ε [] () {} empty none nil null leer 空 无";
/// These begin a name such as `Node 2`, or head the column of names.
pub(super) const SERVERS: &str = "server node replica peer host knoten rechner 服务器 节点 id name";
pub(super) const ROLES: &str = "leader follower candidate crashed";
/// These label the row of indexes, or the column of one entry.
pub(super) const INDEXES: &str = "index indexes indices idx entry slot position eintrag 索引 序号";
/// These head a column that has a whole log in each cell.
pub(super) const LOGS: &str = "log logs entries terms 日志";
/// What else a server stores. Its values look like terms.
pub(super) const STATE: &str =
    "term currentterm commit committed commitindex lastapplied nextindex matchindex votedfor amtszeit 任期 提交";
/// These stand for several servers, or for a moment.
pub(super) const GROUPS: &str = "all both others rest majority followers servers nodes total sum step time round";
/// The first words of titles.
pub(super) const TITLES: &str = "exercise question problem quiz figure fig table example aufgabe";

pub(super) fn is_one_of(list: &str, word: &str) -> bool {
    list.split(' ').any(|known| word.eq_ignore_ascii_case(known))
}

pub(super) fn is_in_any(lists: &[&str], word: &str) -> bool {
    lists.iter().any(|list| is_one_of(list, word))
}

pub(super) fn is_enclosing(c: char) -> bool {
    OPENING.contains(&c) || CLOSING.contains(&c) || QUOTES.contains(&c)
}

pub(super) fn is_gap(c: char) -> bool {
    c.is_whitespace() || SEPARATORS.contains(&c)
}

pub(super) fn is_padding(c: char) -> bool {
    is_gap(c) || is_enclosing(c)
}

pub(super) fn words_in(text: &str) -> Vec<&str> {
    text.split(is_padding).filter(|word| !word.is_empty()).collect()
}

/// The runs of letters and the runs of digits: `S`, `1` and `leader` for `S1 (leader)`.
pub(super) fn parts_of(text: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut rest = text;
    while let Some(start) = rest.find(char::is_alphanumeric) {
        rest = &rest[start..];
        let is_numeric = rest.starts_with(char::is_numeric);
        let end = rest.find(|c: char| !c.is_alphanumeric() || c.is_numeric() != is_numeric).unwrap_or(rest.len());
        parts.push(&rest[..end]);
        rest = &rest[end..];
    }
    parts
}

pub(super) fn numbers_in(text: &str) -> Vec<&str> {
    text.split(|c: char| !c.is_ascii_digit()).filter(|digits| !digits.is_empty()).collect()
}

pub(super) fn has_digit(text: &str) -> bool {
    text.chars().any(char::is_numeric)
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

/// Whether these are indexes. Programmers count them from 0.
pub(super) fn counts_up(words: &[&str]) -> bool {
    let first = usize::from(words.first() != Some(&"0"));
    !words.is_empty() && (first..).zip(words).all(|(index, word)| word.parse() == Ok(index))
}

/// The cells of a text, without the empty ones at its end.
pub(super) fn cells_in(text: &str) -> Vec<&str> {
    let text = text.trim_end_matches(is_gap);
    let separator = SEPARATORS.into_iter().find(|separator| text.contains(*separator)).unwrap_or(',');
    text.split_terminator(separator).map(str::trim).collect()
}
