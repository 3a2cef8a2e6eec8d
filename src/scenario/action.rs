//! What a line of a script does, and its text.
//!
//! A script can name the oldest message of a link or of a kind, because its author does not know the numbers of
//! messages.

use std::fmt;

use crate::playground::ProtocolCard;
use crate::protocol::view::ANY_MESSAGE;
use crate::scenario::goal_line::quoted;
use crate::scenario::keywords::SCRIPT_WORDS;
use crate::scenario::point_line::PointLine;
use crate::scenario::roles::read_with_roles;
use crate::scenario::{Ask, Condition, GoalLine};
use crate::sim::{Links, MessageOp, Roles, Step};
use crate::types::{Process, did_you_mean, unknown_name};

/// A `point` line is kept as a note, since neither changes the run. This prefix tells it from a real note, whose text
/// is always one line.
const POINT_PREFIX: &str = "\npoint ";

/// What a line of a script does.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ScriptAction {
    /// Does a step.
    Step(Step),
    /// Does something that names a node by its role: `crash leader`. The text is parsed again when the run reaches the
    /// line.
    ByRole(String),
    /// Changes the oldest message on a link.
    Message {
        /// What happens to it.
        op: MessageOp,
        /// The sender.
        from: Process,
        /// The receiver.
        to: Process,
        /// The kind of message: `RequestVote`. `None` for any kind.
        kind: Option<String>,
    },
    /// Delivers or drops all messages on some links.
    AllMessages {
        /// Whether the messages are dropped.
        drop: bool,
        /// The links.
        links: Links,
    },
    /// Delivers all messages, and all messages that are sent because of them.
    Settle,
    /// Starts a scene with this sentence. Changes nothing in the cluster.
    Say {
        /// The name of the scene, for links and translations.
        name: Option<String>,
        /// The sentence.
        text: String,
    },
    /// A note for the presenter of the scene, or a `point` line, whose text starts with a line break. Changes nothing
    /// in the cluster.
    Note(String),
    /// Asks the learner a question. Changes nothing in the cluster.
    Ask(Ask),
    /// Describes a task for the learner. Changes nothing in the cluster.
    Goal(GoalLine),
    /// Stops the run if the condition does not hold.
    Expect(Condition),
    /// Stops the run if the step succeeds.
    ExpectRefused {
        /// The step, which can name a role.
        step: Box<ScriptAction>,
        /// The kind of the refusal or a part of its sentence, if a certain reason is expected.
        because: Option<String>,
    },
}

impl ScriptAction {
    /// Parses everything after `at` or `when`.
    pub(super) fn parse(words: &[&str], card: &ProtocolCard) -> Result<ScriptAction, String> {
        match words {
            ["expect", "refused", rest @ ..] => ScriptAction::parse_refused(rest, card),
            ["expect", rest @ ..] => match Condition::parse(rest)? {
                (condition, []) => Ok(ScriptAction::Expect(condition)),
                (condition, rest) => Err(format!(
                    "unexpected `{}` after `expect {condition}`: expected the end of the line",
                    rest.join(" ")
                )),
            },
            ["at" | "when", ..] => Err(format!(
                "unexpected second `at` or `when` in `{}`: a line can have only one, followed by a step",
                words.join(" ")
            )),
            ["say", name, text @ ..] if !name.starts_with('"') => {
                let is_name = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
                if !name.chars().all(is_name) {
                    return Err(format!("invalid scene name `{name}`: use only letters, digits, - and _"));
                }
                Ok(ScriptAction::Say { name: Some((*name).to_string()), text: quoted(text, "say NAME")? })
            }
            ["say", text @ ..] => Ok(ScriptAction::Say { name: None, text: quoted(text, "say")? }),
            ["note", text @ ..] => Ok(ScriptAction::Note(quoted(text, "note")?)),
            ["point", rest @ ..] => {
                PointLine::parse(rest).map(|line| ScriptAction::Note(format!("{POINT_PREFIX}{line}")))
            }
            ["ask", rest @ ..] => Ask::parse(rest).map(ScriptAction::Ask),
            ["goal" | "limit" | "hint" | "solution", ..] => GoalLine::parse(words).map(ScriptAction::Goal),
            [verb, ..] if !Step::is_first_word(verb) && *verb != "settle" => {
                // The error for an unknown step already suggests a similar step, if there is one.
                let why = Step::read(verb, &card.timers, Roles::default()).err().unwrap_or_default();
                let other =
                    if Step::has_similar_first_word(verb) { String::new() } else { did_you_mean(verb, SCRIPT_WORDS) };
                Err(why + &other)
            }
            _ => ScriptAction::parse_by_role(words, |roles| ScriptAction::parse_step(words, card, roles)),
        }
    }

    /// Parses words that can name a role. If they do, the result keeps their text.
    fn parse_by_role(
        words: &[&str],
        parse: impl Fn(Roles) -> Result<ScriptAction, String>,
    ) -> Result<ScriptAction, String> {
        let (by_role, action) = read_with_roles(parse)?;
        Ok(if by_role { ScriptAction::ByRole(words.join(" ")) } else { action })
    }

    /// Parses a step or an action on messages. `roles` are the nodes that `leader` and `follower` stand for.
    pub(super) fn parse_step(words: &[&str], card: &ProtocolCard, roles: Roles) -> Result<ScriptAction, String> {
        match words {
            ["settle"] => Ok(ScriptAction::Settle),
            ["settle", ..] => Err(format!("`{}` has too many words: expected `settle`", words.join(" "))),
            [verb @ ("deliver" | "drop"), "all", links] => {
                Ok(ScriptAction::AllMessages { drop: *verb == "drop", links: roles.links(links)? })
            }
            [verb @ ("deliver" | "drop" | "duplicate"), link, kind @ ..] if !link.contains('#') && kind.len() < 2 => {
                let op = match *verb {
                    "deliver" => MessageOp::Deliver,
                    "drop" => MessageOp::Drop,
                    _ => MessageOp::Duplicate,
                };
                ScriptAction::parse_message(op, link, kind.first(), card, roles)
            }
            ["delay", link, kind @ .., span] if !link.contains('#') && kind.len() < 2 => {
                ScriptAction::parse_message(MessageOp::Delay(span.parse()?), link, kind.first(), card, roles)
            }
            _ => Ok(ScriptAction::Step(Step::read(&words.join(" "), &card.timers, roles)?)),
        }
    }

    /// Parses `STEP` or `STEP because TEXT`. The step itself can contain the word `because`, as a key or a value.
    fn parse_refused(words: &[&str], card: &ProtocolCard) -> Result<ScriptAction, String> {
        let parse_step = |words: &[&str]| {
            let parse = |roles| Step::read(&words.join(" "), &card.timers, roles).map(ScriptAction::Step);
            ScriptAction::parse_by_role(words, parse).map(Box::new)
        };
        let splits = (0..words.len().saturating_sub(1)).filter(|index| words[*index] == "because");
        for index in splits {
            if let Ok(step) = parse_step(&words[..index]) {
                return Ok(ScriptAction::ExpectRefused { step, because: Some(words[index + 1..].join(" ")) });
            }
        }
        Ok(ScriptAction::ExpectRefused { step: parse_step(words)?, because: None })
    }

    fn parse_message(
        op: MessageOp,
        link: &str,
        kind: Option<&&str>,
        card: &ProtocolCard,
        roles: Roles,
    ) -> Result<ScriptAction, String> {
        let invalid = || format!("`{link}` is not a link or a message: expected n1->n3 or n1->n3#17");
        let end = |end: &str| roles.process(end).map_err(|why| if Roles::named_in(end) { why } else { invalid() });
        let (from, to) = link.split_once("->").ok_or_else(invalid)?;
        let from = end(from)?;
        let to = end(to)?;
        let kinds = card.messages();
        if let Some(kind) = kind.filter(|kind| !kinds.contains(kind) && !kinds.contains(&ANY_MESSAGE)) {
            return Err(unknown_name(kind, "a message", &kinds.join(", ")));
        }
        Ok(ScriptAction::Message { op, from, to, kind: kind.map(ToString::to_string) })
    }

    /// What follows the word `point`, if this is such a line.
    pub(crate) fn point_text(&self) -> Option<&str> {
        match self {
            ScriptAction::Note(text) => text.strip_prefix(POINT_PREFIX),
            _ => None,
        }
    }

    /// Whether the action is a text for people, and changes nothing.
    pub fn is_text(&self) -> bool {
        matches!(self, ScriptAction::Say { .. } | ScriptAction::Note(_) | ScriptAction::Ask(_) | ScriptAction::Goal(_))
    }

    /// Whether the action only checks something, and changes nothing.
    pub(crate) fn is_check(&self) -> bool {
        matches!(self, ScriptAction::Expect(_) | ScriptAction::ExpectRefused { .. })
    }
}

impl fmt::Display for ScriptAction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ScriptAction::Step(step) => step.fmt(f),
            ScriptAction::ByRole(text) => f.write_str(text),
            ScriptAction::Say { name: Some(name), text } => write!(f, "say {name} \"{text}\""),
            ScriptAction::Say { name: None, text } => write!(f, "say \"{text}\""),
            ScriptAction::Note(text) => match self.point_text() {
                Some(target) => write!(f, "point {target}"),
                None => write!(f, "note \"{text}\""),
            },
            ScriptAction::Ask(ask) => ask.fmt(f),
            ScriptAction::Goal(line) => line.fmt(f),
            ScriptAction::Expect(condition) => write!(f, "expect {condition}"),
            ScriptAction::ExpectRefused { step, because: None } => write!(f, "expect refused {step}"),
            ScriptAction::ExpectRefused { step, because: Some(why) } => {
                write!(f, "expect refused {step} because {why}")
            }
            ScriptAction::AllMessages { drop, links } => {
                write!(f, "{} all {links}", if *drop { "drop" } else { "deliver" })
            }
            ScriptAction::Settle => f.write_str("settle"),
            ScriptAction::Message { op, from, to, kind } => {
                let name = match op {
                    MessageOp::Deliver => "deliver",
                    MessageOp::Drop => "drop",
                    MessageOp::Duplicate => "duplicate",
                    MessageOp::Delay(_) => "delay",
                };
                write!(f, "{name} {from}->{to}")?;
                if let Some(kind) = kind {
                    write!(f, " {kind}")?;
                }
                if let MessageOp::Delay(span) = op {
                    write!(f, " {span}")?;
                }
                Ok(())
            }
        }
    }
}
