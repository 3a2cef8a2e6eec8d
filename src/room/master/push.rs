//! What the master pushes. It keeps only the latest state for each connection, so a slow one skips states and needs no queue.

use std::sync::Arc;

use axum::extract::ws::Message;
use serde::Serialize;

/// A message that is serialized once for all connections. They compare the pointers to see whether it is new.
pub(super) type Shared = Option<Arc<Message>>;

#[derive(Clone, Default)]
pub(super) struct Latest {
    /// In the order of sending.
    pub messages: [Shared; 6],
    /// Whether newer connections of the same participant have taken the place of this one.
    pub is_replaced: bool,
}

/// The last message of a connection.
#[derive(Serialize)]
#[serde(tag = "type", rename = "bye")]
pub(super) struct Bye {
    pub reason: &'static str,
    pub text: String,
}

pub(super) fn bye(reason: &'static str, text: impl Into<String>) -> Bye {
    Bye { reason, text: text.into() }
}

pub(super) fn text(value: &impl Serialize) -> Message {
    Message::text(serde_json::to_string(value).expect("messages are plain data"))
}

/// Keeps the old message if the new one says the same.
pub(super) fn update(shared: &mut Shared, value: &impl Serialize) {
    let message = text(value);
    if shared.as_deref() != Some(&message) {
        *shared = Some(Arc::new(message));
    }
}

pub(super) fn is_same(a: &Shared, b: &Shared) -> bool {
    a.as_ref().map(Arc::as_ptr) == b.as_ref().map(Arc::as_ptr)
}
