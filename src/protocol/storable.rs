//! Sentences that the simulation writes into scripts and polls. Users store those as plain English, so the web app
//! can't translate them by a kind, and matches their template instead (`www/core/texts/stored-english/`).

/// Formats one whole sentence, and marks its template for `tools/translations/extractors/generated.mjs`.
///
/// A placeholder must stand for a number, a node or a list of these, unless its name ends in `word` or is `command`.
macro_rules! storable {
    ($template:literal) => {
        format!($template)
    };
}

pub(crate) use storable;
