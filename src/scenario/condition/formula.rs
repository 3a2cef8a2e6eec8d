//! Conditions that are more than a variant of [`Condition`]: with `not`, with a comparison, or with a role.
//!
//! These keep their text in [`Condition::ByRole`], and become a [`Formula`] at each check.

use std::cmp::Ordering::{self, Equal, Greater, Less};

use crate::scenario::condition::{Condition, NODE_FIELDS, NodeField};
use crate::scenario::keywords::SCRIPT_WORDS;
use crate::scenario::roles::read_with_roles;
use crate::sim::{Roles, Step, without_comment};
use crate::types::{NodeId, Span};

/// Each sign, with how the value that is seen may compare with the one that is written. `!=` is a negated `=`.
const SIGNS: [(&str, &[Ordering]); 6] = [
    ("=", &[Equal]),
    ("!=", &[Equal]),
    ("<", &[Less]),
    ("<=", &[Less, Equal]),
    (">", &[Greater]),
    (">=", &[Greater, Equal]),
];

/// A plain condition, and what the words around it make of it.
pub(in crate::scenario) struct Formula {
    /// The condition without `not`, and with `=` as its sign.
    pub(in crate::scenario) plain: Condition,
    /// Whether there is an odd number of `not` and `!=`.
    pub(in crate::scenario) is_negated: bool,
    /// How the numbers must compare. `None` if the plain condition decides.
    pub(in crate::scenario) accepts: Option<&'static [Ordering]>,
    /// Whether it is about the highest value of all nodes. The node in the plain condition means nothing then.
    pub(super) is_highest: bool,
}

impl From<Condition> for Formula {
    fn from(plain: Condition) -> Formula {
        Formula { plain, is_negated: false, accepts: None, is_highest: false }
    }
}

impl Formula {
    /// The formula of a condition, with any node in place of a role.
    pub(in crate::scenario) fn of(condition: &Condition) -> Option<Formula> {
        match condition {
            Condition::ByRole(text) => read_with_roles(|roles| Formula::read(text, roles)).ok().map(|(_, read)| read),
            plain => Some(plain.clone().into()),
        }
    }

    /// Parses the text of a [`Condition::ByRole`].
    pub(in crate::scenario) fn read(text: &str, roles: Roles) -> Result<Formula, String> {
        Formula::parse(&text.split(' ').collect::<Vec<_>>(), roles).map(|(formula, _)| formula)
    }

    /// Parses a formula at the start of these words. Returns it, and how many words remain.
    ///
    /// It takes `not`, `highest` and the comparison sign out of the words, and leaves the rest to the parser of plain
    /// conditions: `not highest term > 2` is parsed as `term n1 = 2`.
    pub(super) fn parse(mut typed: &[&str], roles: Roles) -> Result<(Formula, usize), String> {
        let mut is_negated = false;
        while is_negation(typed) {
            is_negated = !is_negated;
            typed = &typed[1..];
        }

        let is_highest = typed.first() == Some(&"highest");
        let mut words = if is_highest { without_highest(typed)? } else { typed.to_vec() };

        let mut accepts = None;
        if let Some(at) = find_sign(&words) {
            let sign = words[at];
            if sign == "!=" {
                is_negated = !is_negated;
            }
            // The plain condition would take anything other than a duration for the start of the next part of the line.
            if words[0] == "waits" {
                words[at + 1].parse::<Span>()?;
            }
            // These three mean "at least" and have no sign in their plain form, so even `=` is a comparison for them.
            let is_threshold = matches!(words[0], "committed" | "answered" | "waits");
            if is_threshold || !matches!(sign, "=" | "!=") {
                accepts = accepted_by(sign);
            }
            if is_threshold {
                words.remove(at);
            } else {
                words[at] = "=";
            }
        }

        let (plain, rest) = Condition::parse_plain(&words, roles)?;
        if accepts.is_some() && plain.number().is_none() {
            let typed = typed[..typed.len() - rest.len()].join(" ");
            return Err(format!("`{typed}` does not compare two numbers: expected `=` or `!=`"));
        }
        Ok((Formula { plain, is_negated, accepts, is_highest }, rest.len()))
    }

    /// Whether the plain condition says it all.
    pub(super) fn is_plain(&self) -> bool {
        !self.is_negated && self.accepts.is_none() && !self.is_highest
    }
}

/// Whether the first word negates the rest. Four plain conditions begin with `no` themselves.
fn is_negation(words: &[&str]) -> bool {
    match words {
        ["no", "leader", node, ..] => node.parse::<NodeId>().is_ok(),
        ["no", "violation", next, ..] => may_name_invariant(next),
        ["no", "kv", _node, _key, sign, ..] => matches!(*sign, "=" | "!="),
        ["no"] | ["no", "leader" | "violation" | "kv" | "joint", ..] => false,
        ["no" | "not", ..] => true,
        _ => false,
    }
}

/// `no violation` is complete without a name, so the next word may also begin the rest of the line.
fn may_name_invariant(word: &str) -> bool {
    let word = word.to_ascii_lowercase();
    let is_name = word.chars().all(|c| c.is_ascii_alphanumeric() || c == '-' || c == '_');
    let is_keyword = Step::is_first_word(&word) || SCRIPT_WORDS.contains(&&*word) || word == "and" || word == "because";
    is_name && !is_keyword
}

/// Turns `highest term > 2` into `term n1 > 2`. The node is only a placeholder; see [`Formula::is_highest`].
fn without_highest<'a>(words: &[&'a str]) -> Result<Vec<&'a str>, String> {
    let is_numeric = |name: &str| NODE_FIELDS.iter().any(|(known, field)| *known == name && field.is_number());
    match words {
        ["highest", field, sign, _value, ..] if is_numeric(field) && accepted_by(sign).is_some() => {
            Ok([&[*field, "n1"], &words[2..]].concat())
        }
        _ => Err(format!(
            "`{}` is not complete: expected `highest term > 2`, or the same with first, last, snapshot, commit or \
             applied",
            words.join(" ")
        )),
    }
}

/// The index of the condition's comparison sign, if it has one that is followed by a value.
fn find_sign(words: &[&str]) -> Option<usize> {
    let at = sign_position(words)?;
    let is_sign = accepted_by(words.get(at)?).is_some();
    // `log n3 =` is complete: its value is the empty log.
    let has_value = at + 1 < words.len() || words[0] == "log";
    (is_sign && has_value).then_some(at)
}

/// How the actual value may compare with the written one under this sign. `None` if the word is no sign.
fn accepted_by(sign: &str) -> Option<&'static [Ordering]> {
    SIGNS.iter().find(|(known, _)| *known == sign).map(|(_, accepts)| *accepts)
}

/// Where a condition has its sign, if it can have one.
fn sign_position(words: &[&str]) -> Option<usize> {
    match *words.first()? {
        "committed" => Some(1),
        "log" | "members" | "learners" | "answer" | "answered" | "waits" => Some(2),
        "next" | "match" | "state" | "kv" => Some(3),
        // The name of a fact can have any words, so another sign counts only if there is no `=`.
        "fact" if words.iter().skip(3).any(|word| *word == "=") => None,
        "fact" => (3..words.len()).find(|at| accepted_by(words[*at]).is_some()),
        name => NODE_FIELDS.iter().any(|(known, _)| *known == name).then_some(2),
    }
}

/// A number, or the two numbers of a ballot such as `2.1`.
pub(super) type Number = Vec<u64>;

pub(in crate::scenario) fn number_in(text: &str) -> Option<Number> {
    text.split('.').map(|part| part.parse().ok()).collect()
}

impl NodeField {
    fn is_number(self) -> bool {
        !matches!(self, NodeField::Role | NodeField::Vote)
    }

    /// A value of this field as a number. No snapshot counts as 0.
    pub(super) fn number(self, value: &str) -> Option<Number> {
        match self {
            NodeField::Snapshot if value == "none" => Some(vec![0]),
            _ if self.is_number() => number_in(value),
            _ => None,
        }
    }
}

impl Condition {
    /// The number that is written in the condition.
    pub(super) fn number(&self) -> Option<Number> {
        match self {
            Condition::Node(_, field, value) => field.number(value),
            Condition::Fact(_, _, value) => number_in(without_comment(value)),
            Condition::Committed(count) | Condition::Answered(_, count) | Condition::Peer { slot: count, .. } => {
                Some(vec![*count])
            }
            Condition::Waits(_, span) => Some(vec![span.0]),
            _ => None,
        }
    }
}
