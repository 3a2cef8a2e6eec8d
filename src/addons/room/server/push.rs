//! What the room server pushes. It keeps only the latest state for each connection, so a slow one skips states and
//! needs no queue.

use std::sync::Arc;

use axum::extract::ws::Message;

use crate::addons::room::wire::Push;

/// A message that is serialized once for all connections. They compare the pointers to see whether it is new.
pub(super) type Shared = Option<Arc<Message>>;

#[derive(Clone, Default)]
pub(super) struct Latest {
    /// In the order of sending: program, runs, scene, room, the tally or `you`, and notes. The overview uses only the
    /// first.
    pub messages: [Shared; 6],
    /// Whether newer connections of the same participant have taken the place of this one.
    pub is_replaced: bool,
}

pub(super) fn text(push: &Push) -> Message {
    Message::text(serde_json::to_string(push).expect("messages are plain data"))
}

/// Keeps the old message if the new one says the same.
pub(super) fn update(shared: &mut Shared, push: &Push) {
    let message = text(push);
    if shared.as_deref() != Some(&message) {
        *shared = Some(Arc::new(message));
    }
}

pub(super) fn is_same(a: &Shared, b: &Shared) -> bool {
    a.as_ref().map(Arc::as_ptr) == b.as_ref().map(Arc::as_ptr)
}
