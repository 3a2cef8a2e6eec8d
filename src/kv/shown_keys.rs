//! Selects the keys of a store that a view shows.

use crate::types::Text;

/// The keys of a store that a view must have. To copy all of them for each line would make a long script quadratic.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum ShownKeys<'a> {
    /// The whole store.
    All,
    /// This key, if it exists.
    Only(&'a Text),
    /// No key.
    None,
}
