//! The key-value store: the state machine that every protocol replicates.
//!
//! | operation | when | reply | effect |
//! | --- | --- | --- | --- |
//! | `put(key, value)` | key absent | ok | inserts |
//! | `put(key, value)` | key present | error `key already exists: <key>` | none |
//! | `get(key)` | key present | ok, the value | none |
//! | `get(key)` | key absent | error `key not found: <key>` | none |
//! | `delete(key)` | key present | ok | removes |
//! | `delete(key)` | key absent | error `key not found: <key>` | none |
//!
//! By default, `put` never overwrites. With the setting `overwrite = true` it always succeeds, and replaces the value.
//! Each [`Request`] says which of the two it wants, so a protocol only has to pass it to [`Store::execute`].
//!
//! The store is deterministic: the same requests in the same order give the same outcomes and the same contents on
//! every node. Replication needs nothing more (paper, §2).
//!
//! ```
//! use raft_playground::kv::{Command, KvError, Store};
//!
//! let mut store = Store::default();
//! let put = Command::Put { key: "a".into(), value: "val_1".into() };
//! assert_eq!(store.apply(&put), Ok(None));
//! assert_eq!(store.apply(&put), Err(KvError::KeyExists("a".into())));
//! assert_eq!(store.apply(&Command::Get { key: "a".into() }), Ok(Some("val_1".into())));
//! ```

mod shown_keys;

pub(crate) use shown_keys::ShownKeys;

use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::rng::StableHasher;
use crate::types::{ClientId, KeyMap, Text, unknown_name};

/// The maximum length of a key or a value, in bytes.
pub(crate) const MAX_TEXT: usize = 64;

/// Checks a key or a value from a client.
///
/// # Errors
///
/// One sentence, if the text is not one word of at most [`MAX_TEXT`] bytes. `what` is its name there: `key` or `value`.
pub(crate) fn parse_word(what: &str, text: &str) -> Result<Text, String> {
    if text.is_empty() {
        return Err(format!("enter a one-word {what}"));
    }
    if text.chars().any(|c| c.is_whitespace() || c.is_control()) {
        let shown: String = text.chars().map(|c| if c.is_control() { '\u{fffd}' } else { c }).collect();
        return Err(format!("the {what} `{shown}` is not one word: expected no spaces and no control characters"));
    }
    if text.len() > MAX_TEXT {
        return Err(format!("the {what} is {} bytes long: expected at most {MAX_TEXT}", text.len()));
    }
    Ok(text.into())
}

/// A command for the store.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Command {
    /// Insert `value` under `key`, which must be absent unless the request [overwrites](Request::overwrites).
    Put {
        /// The key.
        key: Text,
        /// The value.
        value: Text,
    },
    /// Read the value of `key`.
    Get {
        /// The key.
        key: Text,
    },
    /// Remove `key`.
    Delete {
        /// The key.
        key: Text,
    },
    /// Do nothing. A new leader commits one to learn which earlier entries are committed (paper, §8). Multi-Paxos fills
    /// gaps in its log with them.
    Noop,
}

impl Command {
    /// Reads a command from the words of its text: `put`, `a`, `val_7`.
    ///
    /// # Errors
    ///
    /// One sentence, if clients cannot send such a command.
    pub(crate) fn read(words: &[&str]) -> Result<Command, String> {
        Ok(match words {
            ["put", key, value] => Command::Put { key: parse_word("key", key)?, value: parse_word("value", value)? },
            ["get", key] => Command::Get { key: parse_word("key", key)? },
            ["delete", key] => Command::Delete { key: parse_word("key", key)? },
            _ => {
                let expected = "expected `put KEY VALUE`, `get KEY` or `delete KEY`";
                return Err(format!("`{}` is not a command: {expected}", words.join(" ")));
            }
        })
    }

    /// The name of the operation: `put`, `get`, `delete` or `noop`.
    pub(crate) fn op(&self) -> &'static str {
        match self {
            Command::Put { .. } => "put",
            Command::Get { .. } => "get",
            Command::Delete { .. } => "delete",
            Command::Noop => "noop",
        }
    }

    /// The value of a `put`.
    pub(crate) fn value(&self) -> Option<&Text> {
        match self {
            Command::Put { value, .. } => Some(value),
            _ => None,
        }
    }

    /// The key that the command reads or changes, if any.
    pub(crate) fn key(&self) -> Option<&Text> {
        match self {
            Command::Put { key, .. } | Command::Get { key } | Command::Delete { key } => Some(key),
            Command::Noop => None,
        }
    }
}

/// The text in steps and scenarios: `put a val_7`, `get a`, `delete a`.
impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.op())?;
        if let Some(key) = self.key() {
            write!(f, " {key}")?;
        }
        if let Some(value) = self.value() {
            write!(f, " {value}")?;
        }
        Ok(())
    }
}

/// Why the store refused a command. Clients rely on these texts, so they never change.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum KvError {
    /// A `put` of a key that exists, in a store that does not overwrite.
    KeyExists(Text),
    /// A `get` or `delete` of a key that does not exist.
    KeyNotFound(Text),
}

impl fmt::Display for KvError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            KvError::KeyExists(key) => write!(f, "key already exists: {key}"),
            KvError::KeyNotFound(key) => write!(f, "key not found: {key}"),
        }
    }
}

impl std::error::Error for KvError {}

/// The outcome of a command: the value for a `get`, nothing for other commands, or why the store refused it.
pub type Outcome = Result<Option<Text>, KvError>;

/// An outcome as text: `OK`, `"val_7"`, `key not found: a`.
pub(crate) fn outcome_text(outcome: &Outcome) -> String {
    match outcome {
        Ok(None) => "OK".to_string(),
        Ok(Some(value)) => format!("\"{value}\""),
        Err(error) => error.to_string(),
    }
}

/// Which error [`outcome_text`] names, so that a translation can word it.
pub(crate) fn error_kind(outcome: &Outcome) -> &'static str {
    match outcome {
        Ok(_) => "none",
        Err(KvError::KeyExists(_)) => "exists",
        Err(KvError::KeyNotFound(_)) => "missing",
    }
}

/// A command and its outcome in one line, for event lists: `PUT "a" = "val_7" -> OK`, `PUT "a" -> REJECTED (key
/// exists)`, `GET "a" -> NOT FOUND`.
pub(crate) fn schedule_text(command: &Command, outcome: &Outcome) -> String {
    match (command, outcome) {
        (Command::Put { key, value }, Ok(_)) => format!("PUT \"{key}\" = \"{value}\" -> OK"),
        (Command::Put { key, .. }, Err(_)) => format!("PUT \"{key}\" -> REJECTED (key exists)"),
        (Command::Get { key }, Ok(Some(value))) => format!("GET \"{key}\" -> \"{value}\""),
        (Command::Get { key }, _) => format!("GET \"{key}\" -> NOT FOUND"),
        (Command::Delete { key }, Ok(_)) => format!("DELETE \"{key}\" -> OK"),
        (Command::Delete { key }, Err(_)) => format!("DELETE \"{key}\" -> NOT FOUND"),
        (Command::Noop, _) => "NOOP".to_string(),
    }
}

/// How a `get` is answered. Except for [`Read::Local`], every way is linearizable.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Read {
    /// Through an entry in the log, like any other command.
    Log,
    /// By the leader, after a majority has confirmed that it still leads (*ReadIndex*).
    Index,
    /// By the leader, without asking, while it has a lease. Relies on clocks that drift only a little.
    Lease,
    /// By any node, after it has asked the leader for the commit index and caught up with it.
    Follower,
    /// By any node, at once, from its own store. The value may be out of date.
    Local,
}

impl Read {
    /// All ways to read, with their names in steps and settings.
    pub(crate) const ALL: [(&'static str, Read); 5] = [
        ("log", Read::Log),
        ("index", Read::Index),
        ("lease", Read::Lease),
        ("follower", Read::Follower),
        ("local", Read::Local),
    ];

    /// The names in [`Read::ALL`].
    pub(crate) const NAMES: &'static [&'static str] = &["log", "index", "lease", "follower", "local"];
}

impl fmt::Display for Read {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(Read::ALL.iter().find(|(_, read)| read == self).map_or("", |(name, _)| name))
    }
}

impl std::str::FromStr for Read {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let known = Read::ALL.iter().find(|(name, _)| *name == text).map(|(_, read)| *read);
        known.ok_or_else(|| unknown_name(text, "a way of reading", &Read::NAMES.join(", ")))
    }
}

/// A command with the client that sent it. When a client retries a request, it sends an equal one.
#[derive(Clone, PartialEq, Eq)]
pub struct Request {
    /// The client and the number of its request, from 1. None for a command that a node created itself.
    pub origin: Option<(ClientId, u64)>,
    /// The command.
    pub command: Command,
    /// How to answer a `get`. None for the way that the cluster is configured to use.
    pub read: Option<Read>,
    /// A hash of the fields above. Logs are hashed and compared often, so it is computed only once.
    digest: u64,
    /// Equal for all requests of a run, so the digest does not need it.
    overwrites: bool,
}

impl Request {
    /// Creates request number `seq` of `client`.
    pub fn new(client: ClientId, seq: u64, command: Command) -> Arc<Self> {
        Arc::new(Request::from_parts(Some((client, seq)), command, None))
    }

    /// Creates request number `seq` of `client`, a `get` that is answered in the given way.
    pub fn with_read(client: ClientId, seq: u64, command: Command, read: Read) -> Arc<Self> {
        Arc::new(Request::from_parts(Some((client, seq)), command, Some(read)))
    }

    /// Creates a [`Command::Noop`] without a client.
    pub fn noop() -> Arc<Self> {
        Request::without_client(Command::Noop)
    }

    /// Creates a command without a client. Nothing waits for its outcome.
    pub fn without_client(command: Command) -> Arc<Self> {
        Arc::new(Request::from_parts(None, command, None))
    }

    /// A request for a store that does not overwrite, with its digest.
    fn from_parts(origin: Option<(ClientId, u64)>, command: Command, read: Option<Read>) -> Self {
        // The hashes of stored runs depend on digests, so the two forms must stay as they are.
        let digest = match read {
            Some(read) => StableHasher::of(&(origin, &command, read)),
            None => StableHasher::of(&(origin, &command)),
        };
        Request { origin, command, read, digest, overwrites: false }
    }

    /// The same request for a store that overwrites, or for one that does not.
    pub(crate) fn for_store(mut self: Arc<Self>, overwrites: bool) -> Arc<Self> {
        if self.overwrites != overwrites {
            self = Arc::new(Request { overwrites, ..Request::clone(&self) });
        }
        self
    }

    /// Whether a put replaces the value of its key, as the setting `overwrite = true` asks for.
    pub fn overwrites(&self) -> bool {
        self.overwrites
    }

    /// The size in a message or on disk, in bytes: 8 each for client and number, plus the key and the value.
    pub fn bytes(&self) -> u64 {
        let text = |text: Option<&Text>| text.map_or(0, |text| text.len() as u64);
        16 + text(self.command.key()) + text(self.command.value())
    }

    /// A hash of the whole request.
    pub fn digest(&self) -> u64 {
        self.digest
    }
}

/// Traces contain this text, and those of the default store do not mention overwriting.
impl fmt::Debug for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut fields = f.debug_struct("Request");
        fields.field("origin", &self.origin).field("command", &self.command);
        fields.field("read", &self.read).field("digest", &self.digest);
        if self.overwrites {
            fields.field("overwrites", &true);
        }
        fields.finish()
    }
}

/// The digest is left out, since it follows from the rest.
impl Serialize for Request {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        (self.origin.map(|(client, seq)| (client.0, seq)), &self.command, self.read, self.overwrites).serialize(to)
    }
}

impl<'de> Deserialize<'de> for Request {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let (origin, command, read, overwrites): (Option<(u8, u64)>, Command, Option<Read>, bool) =
            Deserialize::deserialize(from)?;
        let origin = origin.map(|(client, seq)| (ClientId(client), seq));
        Ok(Request { overwrites, ..Request::from_parts(origin, command, read) })
    }
}

impl Hash for Request {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u64(self.digest);
    }
}

/// The key-value store. See the [module](self) for its rules.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Store {
    values: KeyMap<Text>,
}

impl Store {
    /// Applies the command of a request. A put replaces a value if the request [overwrites](Request::overwrites).
    ///
    /// # Errors
    ///
    /// The errors in the table of the [module](self). The store does not change then.
    pub fn execute(&mut self, request: &Request) -> Outcome {
        self.apply_with(&request.command, request.overwrites)
    }

    /// Applies one command. A put never overwrites here, whatever the settings: for a request, use [`Store::execute`].
    ///
    /// # Errors
    ///
    /// As [`Store::execute`].
    pub fn apply(&mut self, command: &Command) -> Outcome {
        self.apply_with(command, false)
    }

    pub(crate) fn apply_with(&mut self, command: &Command, overwrites: bool) -> Outcome {
        match command {
            Command::Put { key, .. } if !overwrites && self.values.contains_key(key) => {
                Err(KvError::KeyExists(key.clone()))
            }
            Command::Put { key, value } => {
                self.values.insert(key.clone(), value.clone());
                Ok(None)
            }
            Command::Get { key } => self.get(key),
            Command::Delete { key } => match self.values.remove(key) {
                Some(_) => Ok(None),
                None => Err(KvError::KeyNotFound(key.clone())),
            },
            Command::Noop => Ok(None),
        }
    }

    /// Returns the outcome of a `get`.
    ///
    /// # Errors
    ///
    /// [`KvError::KeyNotFound`], if the key does not exist.
    pub fn get(&self, key: &Text) -> Outcome {
        match self.values.get(key) {
            Some(value) => Ok(Some(value.clone())),
            None => Err(KvError::KeyNotFound(key.clone())),
        }
    }

    /// All keys with their values, sorted by key.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = (&Text, &Text)> {
        self.values.iter()
    }

    /// Keys with their values, for a view.
    pub(crate) fn texts(&self, keys: ShownKeys<'_>) -> Vec<(String, String)> {
        let texts = |(key, value): (&Text, &Text)| (key.to_string(), value.to_string());
        match keys {
            ShownKeys::All => self.iter().map(texts).collect(),
            ShownKeys::Only(key) => self.values.get(key).map_or(Vec::new(), |value| vec![texts((key, value))]),
            ShownKeys::None => Vec::new(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_needs_all_its_words() {
        assert_eq!(Command::read(&["get", "a"]).map(|command| command.to_string()), Ok("get a".to_string()));
        assert!(Command::read(&["put", "a"]).is_err());
        assert_eq!(parse_word("key", "").unwrap_err(), "enter a one-word key");
    }

    fn run(script: &str) -> String {
        let mut store = Store::default();
        let mut lines = Vec::new();
        for line in script.split("; ") {
            let words: Vec<Text> = line.split(' ').map(Text::from).collect();
            let command = match (&*words[0], &words[1..]) {
                ("put", [key, value]) => Command::Put { key: key.clone(), value: value.clone() },
                ("get", [key]) => Command::Get { key: key.clone() },
                ("delete", [key]) => Command::Delete { key: key.clone() },
                _ => Command::Noop,
            };
            let outcome = store.apply(&command);
            lines.push(format!("{} | {}", outcome_text(&outcome), schedule_text(&command, &outcome)));
        }
        lines.join("\n")
    }

    #[test]
    fn every_row_of_the_table_holds() {
        let outcomes = run("put a val_1; put a val_2; get a; get b; delete b; delete a; get a; put a val_3; noop");
        let expected = [
            r#"OK | PUT "a" = "val_1" -> OK"#,
            r#"key already exists: a | PUT "a" -> REJECTED (key exists)"#,
            r#""val_1" | GET "a" -> "val_1""#,
            r#"key not found: b | GET "b" -> NOT FOUND"#,
            r#"key not found: b | DELETE "b" -> NOT FOUND"#,
            r#"OK | DELETE "a" -> OK"#,
            r#"key not found: a | GET "a" -> NOT FOUND"#,
            r#"OK | PUT "a" = "val_3" -> OK"#,
            "OK | NOOP",
        ];
        assert_eq!(outcomes, expected.join("\n"));
    }

    #[test]
    fn retries_of_a_request_are_equal_and_other_requests_are_not() {
        let put = || Command::Put { key: "a".into(), value: "1".into() };
        let first = Request::new(ClientId(1), 1, put());
        assert_eq!(first, Request::new(ClientId(1), 1, put()));
        for other in [Request::new(ClientId(1), 2, put()), Request::new(ClientId(2), 1, put()), Request::noop()] {
            assert_ne!(first.digest(), other.digest());
        }
    }
}
