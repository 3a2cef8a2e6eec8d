//! How the page shows the messages of a [`Node`]. All texts come from `Debug`.

use std::cell::RefCell;
use std::fmt::{self, Debug, Write};

use super::{Entry, Node, words};
use crate::protocol::view::{ANY_MESSAGE, DescribeMessage, Fact, MessageView, MessageWord, SlotRun};
use crate::types::Term;

/// A message with a longer text has only its kind as a label.
const LABEL_LENGTH: usize = 16;

/// A message between two servers: [`Protocol::Message`](crate::protocol::Protocol::Message) of a
/// [`Member`](super::Member).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Envelope<N: Node>(pub N::Message);

impl<N: Node> DescribeMessage for Envelope<N> {
    fn kind(&self) -> &'static str {
        match N::MESSAGES {
            [only] if only.name != ANY_MESSAGE => only.name,
            _ => variant_name(&self.0).unwrap_or(ANY_MESSAGE),
        }
    }

    /// An estimate: the length of its text.
    fn bytes(&self) -> u64 {
        format!("{:?}", self.0).len() as u64
    }

    fn view(&self) -> MessageView {
        let kind = self.kind();
        let text = format!("{:?}", self.0);
        let word = N::MESSAGES.iter().find(|word| word.name == kind);
        let MessageWord { shape, reply, .. } = *word.unwrap_or(&words::MESSAGE);
        let label = if text.chars().count() <= LABEL_LENGTH { text.trim_matches('"') } else { kind }.to_string();
        let facts = vec![Fact::new("content", text)];
        let mut view = MessageView { kind, shape, reply, sign: None, epoch: None, label, facts };
        N::show_message(&self.0, &mut view);
        view
    }

    fn slot_runs(&self) -> Vec<SlotRun> {
        entry_runs(N::carried_entries(&self.0))
    }
}

/// Not generic, so that all protocols share its code.
fn entry_runs(entries: &[Entry]) -> Vec<SlotRun> {
    SlotRun::split(entries, |entry| Term(entry.epoch), |entry| entry.request.command.to_string())
}

/// `Prepare` for `Prepare { view: 1, .. }`; none for a number or a text. Does not format the fields, which can
/// be a whole log.
fn variant_name(message: &dyn Debug) -> Option<&'static str> {
    struct FirstWord(String);

    impl Write for FirstWord {
        fn write_str(&mut self, text: &str) -> fmt::Result {
            let end = text.find(|letter: char| !letter.is_alphanumeric() && letter != '_');
            self.0 += &text[..end.unwrap_or(text.len())];
            end.map_or(Ok(()), |_| Err(fmt::Error))
        }
    }

    let mut word = FirstWord(String::new());
    let _ = write!(word, "{message:?}");
    word.0.starts_with(char::is_uppercase).then(|| intern(word.0))
}

/// A text that lives forever. Equal texts share their memory, and a program has only a few variants.
fn intern(name: String) -> &'static str {
    thread_local! {
        static NAMES: RefCell<Vec<&'static str>> = const { RefCell::new(Vec::new()) };
    }
    NAMES.with_borrow_mut(|names| {
        names.iter().copied().find(|known| *known == name).unwrap_or_else(|| {
            let name: &str = name.leak();
            names.push(name);
            name
        })
    })
}
