//! What users see of Raft: the sentences of events, the views of nodes and messages, explanations, and the options by
//! name.

mod message_view;
mod note_text;
pub(crate) mod options;
mod reason_text;
mod remarks;
mod view;
pub(super) mod vocabulary;
pub(super) mod why;
