//! The names of servers.

use super::words::{
    GROUPS, INDEXES, LOGS, ROLES, SERVERS, STATE, TITLES, has_digit, is_enclosing, is_in_any, is_one_of, parts_of,
    words_in,
};

pub(super) struct Name {
    /// Words that are separated by one space.
    pub(super) text: String,
    pub(super) style: Style,
    /// Unless it is 0, because servers count from 1.
    pub(super) number: Option<usize>,
    /// Whether a role follows the name, as in `S1 (crashed)`.
    pub(super) has_remark: bool,
}

/// All names in a text have one style, which tells them from headings and totals in any language.
#[derive(PartialEq)]
pub(super) enum Style {
    /// `S1`, `Node 2` or `3`, with the letters in lowercase.
    Numbered(String),
    /// `(a)` or `Server B`.
    Letter,
    /// `Leader`, `Follower 2` or `leader for term 8`. These go with any other style.
    Role,
    /// `Alice`.
    Word,
}

impl Name {
    /// `None` unless the text names exactly one server.
    pub(super) fn read(typed: &str) -> Option<Name> {
        let is_allowed = |c: char| c.is_alphanumeric() || c.is_whitespace() || is_enclosing(c) || "#_.-".contains(c);
        if !typed.chars().all(is_allowed) {
            return None;
        }
        let parts = parts_of(typed);
        let start_of_remark = (1..parts.len()).find(|at| is_role(&parts[*at..]));
        let name = &parts[..start_of_remark.unwrap_or(parts.len())];
        // As in `n1.log`.
        let name = name.strip_suffix(&["log"]).unwrap_or(name);

        let is_letter = |part: &str| part.chars().count() == 1 && !has_digit(part);
        let is_free = |part: &str| !has_digit(part) && !is_in_any(&[INDEXES, STATE, GROUPS, TITLES], part);
        let (style, number) = match *name {
            _ if is_role(name) => (Style::Role, ""),
            [role, number] if is_one_of(ROLES, role) && has_digit(number) => (Style::Role, number),
            [number] if has_digit(number) => (Style::Numbered(String::new()), number),
            [stem, number] if is_free(stem) && has_digit(number) => {
                (Style::Numbered(stem.to_ascii_lowercase()), number)
            }
            // These label the indexes and the terms more often than they name a server.
            ["i" | "t" | "T"] => return None,
            [letter] if is_letter(letter) => (Style::Letter, ""),
            [stem, letter] if is_in_any(&[SERVERS, ROLES], stem) && is_letter(letter) => (Style::Letter, ""),
            [word] if is_free(word) && !is_in_any(&[SERVERS, LOGS], word) => (Style::Word, ""),
            _ => return None,
        };
        let number = number.parse().ok().filter(|number| *number > 0);
        Some(Name { text: words_in(typed).join(" "), style, number, has_remark: start_of_remark.is_some() })
    }

    /// Whether a line with nothing but this name is an empty log. `Leader:` or `Cluster:` may be a heading instead.
    pub(super) fn can_stand_alone(&self) -> bool {
        let is_label = matches!(self.style, Style::Role | Style::Word) && self.number.is_none();
        !is_label && !self.has_remark
    }
}

/// Whether these parts are a role, such as `crashed` or `leader for term 8`.
pub(super) fn is_role(parts: &[&str]) -> bool {
    match *parts {
        [role] => is_one_of(ROLES, role),
        [role, term, number] | [role, "for" | "in" | "of", term, number] => {
            is_one_of(ROLES, role) && is_one_of("term", term) && has_digit(number)
        }
        _ => false,
    }
}

/// Whether a name is one like `S1`, `(a)` or `Leader`, which needs no context to be recognized.
pub(super) fn is_server_name(text: &str) -> bool {
    Name::read(text).is_some_and(|name| name.style != Style::Word)
}
