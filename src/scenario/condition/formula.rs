//! Conditions that are more than a variant of [`Condition`]: with `not`, with a comparison, or with a role.
//!
//! `Condition` is public and cannot get variants. So these keep their text in [`Condition::ByRole`], and become a
//! [`Formula`] at each check.

use std::cmp::Ordering::{self, Equal, Greater, Less};

use crate::scenario::condition::{Condition, NODE_FIELDS, NodeField};
use crate::sim::{Roles, without_comment};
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
    pub(super) is_negated: bool,
    /// How the numbers must compare. `None` if the plain condition decides.
    pub(super) accepts: Option<&'static [Ordering]>,
    /// Whether it is about the highest value of all nodes. The node in the plain condition means nothing then.
    pub(super) is_highest: bool,
}

impl From<Condition> for Formula {
    fn from(plain: Condition) -> Formula {
        Formula { plain, is_negated: false, accepts: None, is_highest: false }
    }
}

impl Formula {
    /// Parses the text of a [`Condition::ByRole`].
    pub(in crate::scenario) fn read(text: &str, roles: Roles) -> Result<Formula, String> {
        Formula::parse(&text.split(' ').collect::<Vec<_>>(), roles).map(|(formula, _)| formula)
    }

    /// Parses a formula at the start of these words. Returns it, and how many words remain.
    pub(super) fn parse(mut typed: &[&str], roles: Roles) -> Result<(Formula, usize), String> {
        let mut is_negated = false;
        while is_negation(typed) {
            is_negated = !is_negated;
            typed = &typed[1..];
        }
        let mut words = typed.to_vec();
        let is_highest = words.first() == Some(&"highest");
        if is_highest {
            let is_number = |(name, field): &(&str, NodeField)| typed.get(1) == Some(name) && field.is_number();
            if !NODE_FIELDS.iter().any(is_number) || typed.len() < 4 || accepted_by(typed[2]).is_none() {
                return Err(format!(
                    "`{}` is not complete: expected `highest term > 2`, or the same with first, last, snapshot, commit \
                     or applied",
                    typed.join(" ")
                ));
            }
            (words[0], words[1]) = (typed[1], "n1");
        }
        // These mean "at least" without a sign, so their plain conditions have none.
        let is_threshold = matches!(words[..], ["committed" | "answered" | "waits", ..]);
        let mut accepts = None;
        let sign = sign_position(&words).and_then(|at| Some((at, *words.get(at)?)));
        let has_value = |at: usize| at + 1 < words.len() || words[0] == "log";
        if let Some((at, sign)) = sign.filter(|(at, sign)| accepted_by(sign).is_some() && has_value(*at)) {
            is_negated ^= sign == "!=";
            accepts = accepted_by(sign).filter(|accepts| is_threshold || *accepts != [Equal]);
            if words[0] == "waits" {
                words[at + 1].parse::<Span>()?;
            }
            words.splice(at..=at, (!is_threshold).then_some("="));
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
        ["no"] | ["no", "no" | "leader" | "violation" | "kv" | "joint", ..] => false,
        ["no" | "not", ..] => true,
        _ => false,
    }
}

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

pub(super) fn number_in(text: &str) -> Option<Number> {
    text.split('.').map(|part| part.parse().ok()).collect()
}

impl NodeField {
    fn is_number(self) -> bool {
        !matches!(self, NodeField::Role | NodeField::Vote)
    }

    /// A value of this field as a number. No snapshot counts as 0.
    pub(super) fn number(self, value: &str) -> Option<Number> {
        number_in(if self == NodeField::Snapshot && value == "none" { "0" } else { value }).filter(|_| self.is_number())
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
