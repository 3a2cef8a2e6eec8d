//! Short texts as a kind and values, by which the web app translates them.
//!
//! A label or a [`Fact`](super::Fact) travels as a plain text. So one [`Template`] both writes the text and recovers
//! its values, and its English can change without any other edit.
//! `tools/translations/rust-phrases.mjs` collects the templates.

use std::fmt::{Display, Write};

use serde::Serialize;

use crate::protocol::{Sentence, Values, node_id};
use crate::types::{ClientId, NodeId};

/// What a short text says, for the page to translate. Kinds and values can change with any release.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Phrase {
    /// Selects the wording: `redirect`.
    pub(crate) kind: &'static str,
    /// What it names. The value `why` is the kind of a phrase within this one.
    #[cfg_attr(test, ts(type = "Record<string, string | number | boolean>"))]
    pub(crate) values: Values,
}

impl Phrase {
    /// For the label of a message, or the answer that a client has got.
    pub(crate) fn of_label(text: &str) -> Option<Phrase> {
        LABELS.iter().find_map(|template| template.read(text))
    }

    /// For the value of a fact, or a note on a check.
    pub(crate) fn of_detail(text: &str) -> Option<Phrase> {
        DETAILS.iter().find_map(|template| template.read(text))
    }

    /// The phrase of a sentence, and its text.
    pub(crate) fn with_text(sentence: &Sentence) -> (Phrase, String) {
        let (kind, values, text) = sentence.write(&node_id);
        (Phrase { kind, values }, text)
    }
}

/// The English of a phrase.
pub(crate) struct Template {
    kind: &'static str,
    /// A placeholder stands for a number, unless `add_value` knows its name.
    pub(crate) text: &'static str,
}

impl Template {
    /// The text with these values, in the order of its placeholders.
    #[inline(never)]
    pub(crate) fn write(&self, values: &[&dyn Display]) -> String {
        let (start, placeholders) = self.split();
        let mut text = start.to_string();
        for ((_, after), value) in placeholders.zip(values) {
            _ = write!(text, "{value}{after}");
        }
        text
    }

    fn read(&self, text: &str) -> Option<Phrase> {
        let (start, placeholders) = self.split();
        let mut rest = text.strip_prefix(start)?;
        let mut values = Values::new();
        for (name, after) in placeholders {
            let value;
            (value, rest) = if after.is_empty() { (rest, "") } else { rest.split_once(after)? };
            add_value(&mut values, name, value)?;
        }
        rest.is_empty().then_some(Phrase { kind: self.kind, values })
    }

    /// The text before the first placeholder, and the name of each placeholder with the text after it.
    fn split(&self) -> (&'static str, impl Iterator<Item = (&'static str, &'static str)>) {
        let mut pieces = self.text.split('{');
        (pieces.next().unwrap_or_default(), pieces.filter_map(|piece| piece.split_once('}')))
    }
}

/// None if the placeholder cannot stand for this text, as in the label "ask around" of a user's protocol.
fn add_value(values: &mut Values, name: &'static str, text: &str) -> Option<()> {
    match name {
        "leader" => values.add(name, &text.parse::<NodeId>().ok()?),
        "client" => values.add(name, &text.parse::<ClientId>().ok()?),
        "key" | "entry" => values.add(name, &text.to_string()),
        "why" => values.add(name, &Phrase::of_detail(text)?.kind),
        _ => values.add(name, &text.parse::<u64>().ok()?),
    }
    Some(())
}

/// Declares each template as a constant, and the list of them all.
macro_rules! templates {
    ($list:ident: $($(#[$note:meta])* $name:ident = $kind:literal => $text:literal;)*) => {
        $($(#[$note])* pub(crate) const $name: Template = Template { kind: $kind, text: $text };)*
        const $list: &[Template] = &[$($name),*];
    };
}

templates! {
    LABELS:
    PRE_VOTE = "pre-vote" => "pre-vote?";
    VOTE = "vote" => "vote?";
    TAKE_OVER = "take-over" => "take over";
    READ_INDEX = "read-index" => "read index?";
    PROMISE = "promise" => "promise?";
    ENTRIES = "entries" => "{count} entries";
    KEYS = "keys" => "{count} keys";
    SNAPSHOT = "snapshot" => "up to {index}";
    REDIRECT = "redirect" => "ask {leader}";
    NO_LEADER = "no-leader" => "no leader";
    BUSY = "busy" => "busy";
    EXPIRED = "expired" => "session expired";
    FAILED = "failed" => "consensus failed";
    NO_ANSWER = "no-answer" => "no answer";
    KEY_EXISTS = "key-exists" => "key already exists: {key}";
    KEY_NOT_FOUND = "key-not-found" => "key not found: {key}";
}

templates! {
    DETAILS:
    /// The value of a field: no vote, no entry or no lease.
    NONE = "none" => "none";
    /// The value of the field "lease".
    HELD = "held" => "held";
    /// The value of a field. The entry is an index or a command.
    ENTRY_WITH_TERM = "entry-with-term" => "{entry} (term {term})";
    /// The value of a field, such as "bytes".
    SHARE = "share" => "{part} of {whole}";
    /// The value of the field "request".
    REQUEST = "request" => "{number} of {client}";
    /// The value of the field "snapshot".
    OWN_SNAPSHOT = "own-snapshot" => "up to {index} (term {term}), {bytes} bytes";
    /// The value of the field "snapshot on its way".
    INCOMING_SNAPSHOT = "incoming-snapshot" => "up to {index}, {received} of {total} bytes";

    /// Why answers need not be linearizable.
    OWN_COPIES = "own-copies" => "each server answers from its own copy";
    /// Why answers need not be linearizable.
    RUNS_TWICE = "runs-twice" => "a request that is sent again may be carried out twice";
    /// Why answers need not be linearizable.
    LOCAL_READS = "local-reads" => "any node answers a get at once, so the value may be out of date";
    /// Why answers need not be linearizable.
    LEASE_READS = "lease-reads" => "a lease is safe only while clocks drift less than the drift bound";
    /// Why answers need not be linearizable.
    NO_SESSIONS = "no-sessions" => "without sessions, a request that is sent again may be applied twice";

    /// Stands below a guarantee.
    UNCHECKED = "unchecked" => "Linearizability is not checked, because {why}.";
    /// Stands below a guarantee.
    NO_LONGER_CHECKED = "no-longer-checked" =>
        "Linearizability is not checked after a change of the options, because {why}.";
    /// Stands below a guarantee.
    EXACTLY_ONCE_UNCHECKED = "exactly-once-unchecked" =>
        "Without sessions, exactly-once is not checked: a request may be applied twice.";
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::kv::KvError;

    #[test]
    fn each_template_is_recognized_in_its_own_text_and_no_earlier_one_is() {
        let example = |name| match name {
            "leader" => "n2",
            "client" => "c2",
            "why" => NO_SESSIONS.text,
            _ => "7",
        };
        for (templates, read) in [(LABELS, Phrase::of_label as fn(&str) -> _), (DETAILS, Phrase::of_detail)] {
            for template in templates {
                let examples: Vec<&str> = template.split().1.map(|(name, _)| example(name)).collect();
                let values: Vec<&dyn Display> = examples.iter().map(|value| value as &dyn Display).collect();
                let text = template.write(&values);
                assert_eq!(read(&text).map(|phrase| phrase.kind), Some(template.kind), "{text}");
            }
        }
    }

    #[test]
    fn a_phrase_has_the_values_of_its_text() {
        let label = |text: &str| json!(Phrase::of_label(text));
        assert_eq!(label("ask n2"), json!({ "kind": "redirect", "values": { "leader": "n2" } }));
        assert_eq!(label(&KvError::KeyExists("x".into()).to_string())["kind"], "key-exists");
        assert_eq!(label(&KvError::KeyNotFound("x".into()).to_string())["values"], json!({ "key": "x" }));

        let detail = |text: &str| json!(Phrase::of_detail(text))["values"].clone();
        assert_eq!(detail("put x 1 (term 2)"), json!({ "entry": "put x 1", "term": 2 }));
        assert_eq!(detail(&UNCHECKED.write(&[&LOCAL_READS.text])), json!({ "why": "local-reads" }));
    }

    #[test]
    fn the_texts_of_a_users_protocol_have_no_phrase() {
        for text in ["", "OK", "ask around", "many keys", "vote? yes", "\"busy\""] {
            assert_eq!(Phrase::of_label(text), None, "{text}");
        }
        for text in ["leader of n1", &UNCHECKED.write(&[&"it is a toy"])] {
            assert_eq!(Phrase::of_detail(text), None, "{text}");
        }
    }
}
