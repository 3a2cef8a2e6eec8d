//! The likely mistake behind a finding.

/// A guess at where to look in the program.
#[derive(Clone, Copy)]
pub(crate) struct Hint<'a> {
    pub(super) text: &'a str,
    /// The injected bug that makes the same mistake, whose recorded run shows the harm. Most mistakes have none.
    pub(super) bug: Option<&'static str>,
}

impl<'a> Hint<'a> {
    pub(super) const fn new(text: &'a str) -> Self {
        Hint { text, bug: None }
    }

    pub(super) const fn like(self, bug: &'static str) -> Self {
        Hint { bug: Some(bug), ..self }
    }
}

impl<'a> From<&'a str> for Hint<'a> {
    fn from(text: &'a str) -> Self {
        Hint::new(text)
    }
}

/// A likely mistake, with the IDs of the messages that point to it.
pub(super) struct LikelyCause {
    pub(super) likely: Hint<'static>,
    pub(super) messages: Vec<u64>,
}

impl LikelyCause {
    pub(super) fn new(likely: Hint<'static>, messages: impl IntoIterator<Item = u64>) -> LikelyCause {
        LikelyCause { likely, messages: messages.into_iter().collect() }
    }

    /// Takes the hint of the first of `causes`, or `fallback` if there is none. It keeps the messages of all of them,
    /// so that the evidence includes the real cause even if the guess is wrong.
    pub(super) fn likeliest_of(causes: Vec<LikelyCause>, fallback: Hint<'static>) -> LikelyCause {
        let likely = causes.first().map_or(fallback, |cause| cause.likely);
        LikelyCause::new(likely, causes.into_iter().flat_map(|cause| cause.messages))
    }
}
