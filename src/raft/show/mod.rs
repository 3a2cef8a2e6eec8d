//! What users see of Raft: the sentences of events, the view of a node, explanations, and the options by name.

pub(super) mod explain;
mod note_text;
pub(super) mod options;
mod reason_text;
mod view;
pub(super) mod vocabulary;
