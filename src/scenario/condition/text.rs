//! Parses and prints conditions.

use std::fmt;

use crate::kv::parse_word;
use crate::scenario::condition::{Condition, Formula, NODE_FIELDS, NodeField};
use crate::scenario::roles::read_with_roles;
use crate::sim::{Roles, unquote, without_comment};
use crate::types::{NodeId, NodeSet, Span, unknown_name};

/// The first words of all conditions, for error messages.
const FIRST_WORDS: &str = "not, leader, no, two leaders, electable, role, term, vote, log, first, last, snapshot, commit, applied, \
     committed, highest, next, match, state, members, learners, joint, fact, kv, same kv, up, down, answered, waits, answer or violation";
const FACT_EXAMPLE: &str = "fact n1 requests held = 1";

impl Condition {
    /// Parses a condition at the start of these words. Returns the condition and the remaining words.
    ///
    /// # Errors
    ///
    /// A sentence that says what is wrong and what was expected.
    pub fn parse<'a>(words: &'a [&'a str]) -> Result<(Condition, &'a [&'a str]), String> {
        let (by_role, (formula, remaining)) = read_with_roles(|roles| Formula::parse(words, roles))?;
        let (own, rest) = words.split_at(words.len() - remaining);
        let keeps_text = by_role || !formula.is_plain();
        let condition = if keeps_text { Condition::ByRole(own.join(" ")) } else { formula.plain };
        Ok((condition, rest))
    }

    /// Parses a condition that a variant can express, at the start of these words. Returns it and the remaining words.
    /// `roles` are the nodes that `leader` and `follower` stand for.
    ///
    /// The first matching arm wins, so each form comes before the arm that reports it as incomplete.
    pub(super) fn parse_plain<'a>(words: &'a [&'a str], roles: Roles) -> Result<(Condition, &'a [&'a str]), String> {
        let incomplete = |expected: &str| Err(format!("`{}` is not complete: expected `{expected}`", words.join(" ")));
        Ok(match words {
            ["leader", node, rest @ ..] if node.parse::<NodeId>().is_ok() => {
                (Condition::Leader(Some(node.parse()?)), rest)
            }
            ["leader", rest @ ..] => (Condition::Leader(None), rest),
            ["no", "leader", rest @ ..] => (Condition::NoLeader, rest),
            ["two", "leaders", rest @ ..] => (Condition::TwoLeaders, rest),
            ["two", ..] => return incomplete("two leaders"),
            ["no", "violation", rest @ ..] => (Condition::Violation(None), rest),
            ["no", "kv", node, key, rest @ ..] => {
                (Condition::Kv(roles.node(node)?, parse_word("key", key)?, None), rest)
            }
            ["no", "joint", node, rest @ ..] => (Condition::Joint(roles.node(node)?, false), rest),
            ["no", ..] => return incomplete("no leader`, `no violation`, `no joint n3` or `no kv n3 a"),
            ["electable", node, rest @ ..] => (Condition::Electable(roles.node(node)?), rest),
            ["electable"] => return incomplete("electable n3"),
            ["violation", name, rest @ ..] => (Condition::Violation(Some((*name).to_string())), rest),
            ["violation"] => return incomplete("violation election-safety"),
            ["log", node, "=", rest @ ..] => {
                let (epochs, rest) = parse_epochs(rest)?;
                (Condition::Log(roles.node(node)?, epochs), rest)
            }
            ["log", ..] => return incomplete("log n3 = 1 1 2"),
            ["committed", slot, rest @ ..] => (Condition::Committed(number(slot)?), rest),
            ["committed"] => return incomplete("committed 3"),
            [kind @ ("next" | "match"), leader, of, "=", slot, rest @ ..] => {
                let leader = roles.node(leader)?;
                let of = roles.node(of)?;
                let slot = number(slot)?;
                (Condition::Peer { next: *kind == "next", leader, of, slot }, rest)
            }
            ["next" | "match", ..] => return incomplete("match n1 n3 = 4"),
            ["state", leader, of, "=", state, rest @ ..] => {
                let leader = roles.node(leader)?;
                let of = roles.node(of)?;
                (Condition::State { leader, of, state: state.to_ascii_lowercase() }, rest)
            }
            ["state", ..] => return incomplete("state n1 n3 = replicate"),
            ["members", node, "=", rest @ ..] if !leading_nodes(rest).is_empty() => {
                let (sides, rest) = parse_sides(rest)?;
                (Condition::Members(roles.node(node)?, sides), rest)
            }
            ["members", ..] => return incomplete("members n1 = n1 n2 n3"),
            ["learners", node, "=", "none", rest @ ..] => {
                (Condition::Learners(roles.node(node)?, NodeSet::EMPTY), rest)
            }
            ["learners", node, "=", rest @ ..] if !leading_nodes(rest).is_empty() => {
                let learners = leading_nodes(rest);
                (Condition::Learners(roles.node(node)?, node_set(learners)?), &rest[learners.len()..])
            }
            ["learners", ..] => return incomplete("learners n1 = n4` or `learners n1 = none"),
            ["joint", node, rest @ ..] => (Condition::Joint(roles.node(node)?, true), rest),
            ["joint"] => return incomplete("joint n1"),
            // A fact and an answer take the rest of the line, because their values can have several words.
            ["fact", node, rest @ ..] => match split_fact(rest) {
                Some((name, value)) => (Condition::Fact(roles.node(node)?, name, value), &[]),
                None => return incomplete(FACT_EXAMPLE),
            },
            ["fact"] => return incomplete(FACT_EXAMPLE),
            ["kv", node, key, "=", value, rest @ ..] => {
                (Condition::Kv(roles.node(node)?, parse_word("key", key)?, Some(parse_word("value", value)?)), rest)
            }
            ["kv", ..] => return incomplete("kv n3 a = val_1"),
            ["same", "kv", rest @ ..] => (Condition::SameKv, rest),
            ["same", ..] => return incomplete("same kv"),
            [verb @ ("up" | "down"), node, rest @ ..] => (Condition::Up(roles.node(node)?, *verb == "up"), rest),
            ["up" | "down"] => return incomplete("up n3"),
            ["answered", client, count, rest @ ..] => (Condition::Answered(client.parse()?, number(count)?), rest),
            ["answered", ..] => return incomplete("answered c1 2"),
            ["waits", client, span, rest @ ..] if span.parse::<Span>().is_ok() => {
                (Condition::Waits(client.parse()?, span.parse()?), rest)
            }
            ["waits", client, rest @ ..] => (Condition::Waits(client.parse()?, Span::ZERO), rest),
            ["waits"] => return incomplete("waits c1"),
            ["answer", client, "=", _, ..] => (Condition::Answer(client.parse()?, answer(&words[3..].join(" "))), &[]),
            ["answer", ..] => return incomplete("answer c1 = OK"),
            [name, rest @ ..] => {
                let Some((_, field)) = NODE_FIELDS.iter().find(|(known, _)| known == name) else {
                    return Err(unknown_name(name, "a condition", FIRST_WORDS));
                };
                let [node, "=", value, rest @ ..] = rest else {
                    return incomplete(&format!("{name} n3 = {}", field.example()));
                };
                (Condition::Node(roles.node(node)?, *field, field.normalize(value)?), rest)
            }
            [] => return Err(format!("the condition is missing: expected {FIRST_WORDS}")),
        })
    }
}

impl NodeField {
    fn example(self) -> &'static str {
        match self {
            NodeField::Role => "follower",
            NodeField::Vote => "n1",
            _ => "2",
        }
    }

    /// Checks a value, and writes it in the same way as the view does: `007` becomes `7`.
    fn normalize(self, text: &str) -> Result<String, String> {
        match self {
            NodeField::First | NodeField::Last | NodeField::Commit | NodeField::Applied => {
                Ok(number(text)?.to_string())
            }
            NodeField::Snapshot if text != "none" => Ok(number(text)?.to_string()),
            NodeField::Vote if text != "none" => Ok(text.parse::<NodeId>()?.to_string()),
            NodeField::Term => Ok(unquote(text).filter(|term| term.parse::<u64>().is_ok()).unwrap_or(text).to_string()),
            NodeField::Role | NodeField::Vote | NodeField::Snapshot => Ok(text.to_string()),
        }
    }
}

/// An answer as clients show it: `OK`, `"val_1"` or `key not found: a`. No other text can be one, so a comment at the
/// end is dropped, and a single word is a value.
fn answer(typed: &str) -> String {
    // Quotation marks around several words cannot belong to a value, which is one word.
    let text = unquote(without_comment(typed)).filter(|inner| inner.contains(' ')).unwrap_or(typed);
    let words: Vec<&str> = text.split(' ').collect();
    let is_end = |rest: &[&str]| rest.first().is_none_or(|word| word.starts_with('#') || *word == "//");
    let lowercase_start = |count: usize| words[..count].join(" ").to_ascii_lowercase();
    let is_error_without_key = || matches!(lowercase_start(2).as_str(), "consensus failed" | "session expired");
    let is_error_with_key = || matches!(lowercase_start(3).as_str(), "key not found:" | "key already exists:");
    match words[..] {
        [word, ref rest @ ..] if is_end(rest) && word.eq_ignore_ascii_case("ok") => "OK".to_string(),
        [word, ref rest @ ..] if is_end(rest) => format!("\"{}\"", unquote(word).unwrap_or(word)),
        [_, _, ref rest @ ..] if is_end(rest) && is_error_without_key() => lowercase_start(2),
        [_, _, _, key, ref rest @ ..] if is_end(rest) && is_error_with_key() => format!("{} {key}", lowercase_start(3)),
        _ => typed.to_string(),
    }
}

fn number(text: &str) -> Result<u64, String> {
    text.parse().map_err(|_| format!("`{text}` is not a number: expected a whole number such as 3"))
}

/// Parses the epochs of a log, `1 1 2` or `1, 1, 2`, up to the first word that does not start with a digit. Returns
/// them and the remaining words. They stay texts, because a ballot such as `2.1` is no whole number.
fn parse_epochs<'a>(words: &'a [&'a str]) -> Result<(Vec<String>, &'a [&'a str]), String> {
    let starts_with_digit = |text: &str| text.starts_with(|c: char| c.is_ascii_digit());
    let count = words.iter().take_while(|word| starts_with_digit(word)).count();
    let (log, rest) = words.split_at(count);
    let epochs: Vec<&str> = log.iter().flat_map(|word| word.split(',')).filter(|epoch| !epoch.is_empty()).collect();
    // Something else can hide behind a comma, as in `1,x`. It gets the usual error for a number.
    if let Some(epoch) = epochs.iter().find(|epoch| !starts_with_digit(epoch)) {
        number(epoch)?;
    }
    Ok((epochs.iter().map(ToString::to_string).collect(), rest))
}

/// Splits `requests held = 1` into the name and the value of a fact. The name has at least one word.
fn split_fact(words: &[&str]) -> Option<(String, String)> {
    let sign = (1..words.len()).find(|index| words[*index] == "=")?;
    Some((words[..sign].join(" "), words[sign + 1..].join(" ")))
}

/// The nodes at the start of these words.
fn leading_nodes<'a>(words: &'a [&'a str]) -> &'a [&'a str] {
    let count = words.iter().take_while(|word| word.parse::<NodeId>().is_ok()).count();
    &words[..count]
}

fn node_set(words: &[&str]) -> Result<NodeSet, String> {
    words.iter().map(|word| word.parse::<NodeId>()).collect()
}

/// Parses sets of nodes: `n1 n2 | n2 n3`. Returns them and the remaining words.
fn parse_sides<'a>(words: &'a [&'a str]) -> Result<(Vec<NodeSet>, &'a [&'a str]), String> {
    let side = leading_nodes(words);
    let mut sides = vec![node_set(side)?];
    let mut rest = &words[side.len()..];
    while let ["|", more @ ..] = rest {
        let side = leading_nodes(more);
        if side.is_empty() {
            return Err("nodes are missing: expected some on both sides of each `|`".to_string());
        }
        sides.push(node_set(side)?);
        rest = &more[side.len()..];
    }
    Ok((sides, rest))
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Condition::ByRole(text) => f.write_str(text),
            Condition::Leader(None) => f.write_str("leader"),
            Condition::Leader(Some(node)) => write!(f, "leader {node}"),
            Condition::NoLeader => f.write_str("no leader"),
            Condition::TwoLeaders => f.write_str("two leaders"),
            Condition::Electable(node) => write!(f, "electable {node}"),
            Condition::Node(node, field, value) => write!(f, "{} {node} = {value}", field.name()),
            Condition::Log(node, log) => {
                write!(f, "log {node} =")?;
                log.iter().try_for_each(|epoch| write!(f, " {epoch}"))
            }
            Condition::Committed(slot) => write!(f, "committed {slot}"),
            Condition::Peer { next, leader, of, slot } => {
                write!(f, "{} {leader} {of} = {slot}", if *next { "next" } else { "match" })
            }
            Condition::State { leader, of, state } => write!(f, "state {leader} {of} = {state}"),
            Condition::Members(node, sides) => {
                let sides: Vec<String> = sides.iter().map(NodeSet::to_string).collect();
                write!(f, "members {node} = {}", sides.join(" | "))
            }
            Condition::Learners(node, NodeSet::EMPTY) => write!(f, "learners {node} = none"),
            Condition::Learners(node, learners) => write!(f, "learners {node} = {learners}"),
            Condition::Joint(node, true) => write!(f, "joint {node}"),
            Condition::Joint(node, false) => write!(f, "no joint {node}"),
            Condition::Fact(node, name, value) => write!(f, "fact {node} {name} = {value}"),
            Condition::Kv(node, key, Some(value)) => write!(f, "kv {node} {key} = {value}"),
            Condition::Kv(node, key, None) => write!(f, "no kv {node} {key}"),
            Condition::SameKv => f.write_str("same kv"),
            Condition::Up(node, true) => write!(f, "up {node}"),
            Condition::Up(node, false) => write!(f, "down {node}"),
            Condition::Answered(client, count) => write!(f, "answered {client} {count}"),
            Condition::Waits(client, Span::ZERO) => write!(f, "waits {client}"),
            Condition::Waits(client, span) => write!(f, "waits {client} {span}"),
            Condition::Answer(client, text) => write!(f, "answer {client} = {text}"),
            Condition::Violation(Some(name)) => write!(f, "violation {name}"),
            Condition::Violation(None) => f.write_str("no violation"),
        }
    }
}
