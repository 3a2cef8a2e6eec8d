//! The slots in a message, grouped by their own epochs. A leader also sends slots of earlier epochs, so the epoch of
//! the message says nothing about them.

use serde::Serialize;
use serde::ser::{SerializeStruct, Serializer};

use super::{Epoch, LabelContent, phrase};

/// Consecutive slots of one epoch in a message.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct SlotRun {
    /// The epoch that these slots have in the receiver's log.
    pub epoch: Epoch,
    /// The number of slots.
    pub count: u64,
    /// The label of a message with only these slots: `put x 1`, `3 entries`.
    pub text: String,
}

impl SlotRun {
    /// Splits slots wherever the epoch changes. `text_of` is called only for a slot that is alone in its run.
    pub(crate) fn split<T, E: PartialEq + Into<Epoch>>(
        slots: &[T],
        epoch_of: impl Fn(&T) -> E,
        text_of: impl Fn(&T) -> String,
    ) -> Vec<SlotRun> {
        let mut runs = Vec::new();
        for run in slots.chunk_by(|slot, next| epoch_of(slot) == epoch_of(next)) {
            let text = if let [only] = run { text_of(only) } else { phrase::ENTRIES.write(&[&run.len()]) };
            runs.push(SlotRun { epoch: epoch_of(&run[0]).into(), count: run.len() as u64, text });
        }
        runs
    }
}

/// Adds `content`, which borrows from the text and so cannot be a field.
impl Serialize for SlotRun {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let SlotRun { epoch, count, text } = self;
        let mut run = serializer.serialize_struct("SlotRun", 4)?;
        run.serialize_field("epoch", epoch)?;
        run.serialize_field("count", count)?;
        run.serialize_field("text", text)?;
        run.serialize_field("content", &LabelContent::read(text))?;
        run.end()
    }
}
