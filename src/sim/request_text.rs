//! Reads a request as the page writes it: `x=1`, `x=?`, `delete x`, `client 1: x=7 ✓`, `x=? to n2 by lease`. The words of
//! a script work too. Scripts, given logs and the Lab's form all use this reader.

use std::fmt;

use crate::kv::Command;
use crate::sim::Roles;
use crate::sim::respell::respell_names;
use crate::types::ClientId;

/// A request whose client may be left out. Its node and its way to read are not checked yet.
pub(crate) struct TypedRequest {
    pub(crate) client: Option<ClientId>,
    pub(crate) command: Command,
    pub(crate) to: Option<String>,
    pub(crate) by: Option<String>,
}

impl TypedRequest {
    pub(crate) fn read(words: &[&str]) -> Option<TypedRequest> {
        let is = |word: &str, keyword: &str| word.eq_ignore_ascii_case(keyword);
        let (rest, by) = match words {
            [rest @ .., by, read] if is(by, "by") => (rest, Some(read.to_ascii_lowercase())),
            _ => (words, None),
        };
        let (rest, to) = match rest {
            [rest @ .., to, node] if is(to, "to") => (rest, Some(plain_name(node))),
            [rest @ .., to, kind, number] if is(to, "to") => (rest, Some(plain_name(&format!("{kind}{number}")))),
            _ => (rest, None),
        };
        match TypedRequest::read_client_and_command(rest) {
            Some(request) => Some(TypedRequest { to, by, ..request }),
            // `to` and `by` can also be keys.
            None => TypedRequest::read_client_and_command(words),
        }
    }

    /// The client can come first, or after the verb, or not at all.
    fn read_client_and_command(words: &[&str]) -> Option<TypedRequest> {
        let request = |client: Option<ClientId>, command: &[&str]| {
            Some(TypedRequest { client, command: read_command(command)?, to: None, by: None })
        };
        let client_first = || {
            let (client, rest) = split_client(words)?;
            request(Some(client), rest.strip_prefix(&["sends"]).unwrap_or(rest))
        };
        let verb_first = || {
            let (verb, rest) = words.split_first().filter(|(verb, _)| is_request_verb(verb))?;
            let (client, operands) = split_client(rest)?;
            request(Some(client), &[&[*verb], operands].concat())
        };
        client_first().or_else(verb_first).or_else(|| request(None, words))
    }

    /// Whether it may be something else, such as a step with a wrong client or a missing word (`put n1 x=1`, `get c1`),
    /// two requests (`x=1,y=2`), or another operator (`x+=1`).
    pub(super) fn may_be_mistaken_step(&self) -> bool {
        let key = plain_name(self.command.key().map_or("", |key| key));
        let number = key.strip_prefix(['c', 'n']).unwrap_or(&key);
        let is_process = Roles::named_in(&key) || number.parse::<u64>().is_ok();
        let value: &str = self.command.value().map_or("", |value| value);
        let has_sign = value.contains('=');
        let has_second_request = has_sign && value.contains([',', ';']);
        let has_other_operator = key.ends_with(['+', '-', '*', '/', '!', '<', '>']);
        let is_doubtful_without_client = self.client.is_none() && (is_process || has_sign);
        is_doubtful_without_client || has_second_request || has_other_operator
    }
}

/// The request as a script writes it. The first client sends it unless it names another, as in the Lab.
impl fmt::Display for TypedRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.command.op(), self.client.unwrap_or(ClientId(1)))?;
        for operand in [self.command.key(), self.command.value()].into_iter().flatten() {
            write!(f, " {operand}")?;
        }
        if let Some(node) = &self.to {
            write!(f, " to {node}")?;
        }
        if let Some(read) = &self.by {
            write!(f, " by {read}")?;
        }
        Ok(())
    }
}

pub(crate) fn is_request_verb(word: &str) -> bool {
    ["put", "get", "delete"].iter().any(|verb| verb.eq_ignore_ascii_case(word))
}

fn plain_name(typed: &str) -> String {
    respell_names(&typed.trim_end_matches([':', ',']).to_ascii_lowercase())
}

/// The client at the start of the words, `c1` or `client 1`, and the words after it.
fn split_client<'a>(words: &'a [&'a str]) -> Option<(ClientId, &'a [&'a str])> {
    let (name, rest) = match words {
        [kind, number, rest @ ..] if kind.eq_ignore_ascii_case("client") => (format!("c{number}"), rest),
        [name, rest @ ..] => ((*name).to_string(), rest),
        [] => return None,
    };
    Some((plain_name(&name).parse().ok()?, rest))
}

/// Reads a command of the store, without a client. The page puts a check mark behind one that has succeeded.
pub(crate) fn read_command(words: &[&str]) -> Option<Command> {
    words.strip_suffix(&["✓"]).and_then(read_unmarked).or_else(|| read_unmarked(words))
}

fn read_unmarked(words: &[&str]) -> Option<Command> {
    let (first, operands) = words.split_first()?;
    // In `put = 5`, the first word is a key.
    if !is_request_verb(first) || operands.first() == Some(&"=") {
        return read_assignment(words);
    }
    let verb = first.to_ascii_lowercase();
    let as_assignment = read_assignment(operands).filter(|command| command.op() == verb);
    let as_script = Command::read(&[&[verb.as_str()], operands].concat()).ok();
    // The words of a script are the only way to write a key with `=`, or the value `?`.
    if verb == "put" { as_script.or(as_assignment) } else { as_assignment.or(as_script) }
}

/// Reads `x=1` or `x=?`, with any spaces around the sign.
fn read_assignment(words: &[&str]) -> Option<Command> {
    let text = words.join(" ");
    let (key, value) = text.split_once('=')?;
    match value.trim() {
        "?" => Command::read(&["get", key.trim()]).ok(),
        value => Command::read(&["put", key.trim(), value]).ok(),
    }
}
