//! What was not checked. A result that says "no guarantee is broken" must name these gaps, or it claims too much.

use serde::Serialize;

use crate::types::Text;

/// A check that has given up, or that has left out a part of a run. The guarantee may be broken there.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Gap {
    /// The name of the guarantee: `linearizability`.
    pub invariant: &'static str,
    /// A name that stays the same in later versions, such as `too-many-states`. `docs/checking.md` lists them.
    pub cause: &'static str,
    /// What is not checked and why, in one sentence.
    pub text: Text,
}

// The causes. Programs match on these names, so they must not change.
impl Gap {
    pub(crate) const NOT_PROMISED: &str = "not-promised";
    pub(crate) const INITIAL_DATA: &str = "initial-data";
    pub(crate) const WEAK_READS: &str = "weak-reads";
    pub(crate) const TOO_MANY_STATES: &str = "too-many-states";
    pub(crate) const NO_READS: &str = "no-reads";
    pub(crate) const LINKS_STAY_CUT: &str = "links-stay-cut";
    pub(crate) const BROKEN: &str = "broken";
}

impl Gap {
    /// Why a run or search with these gaps has no verdict, if a check has given up in it. Every other gap is about
    /// something that the protocol does not promise, or that the user has not asked for.
    #[cfg(all(feature = "all-protocols", not(target_arch = "wasm32")))]
    pub(crate) fn why_inconclusive<'a>(gaps: impl IntoIterator<Item = &'a Gap>) -> Option<&'static str> {
        let why = "too many requests for one key overlapped to check linearizability: use fewer clients";
        gaps.into_iter().any(|gap| gap.cause == Gap::TOO_MANY_STATES).then_some(why)
    }
}

/// A set of gaps, sorted by their texts: the order must not depend on which thread of a search met one first.
#[derive(Clone, Debug, Default)]
pub(crate) struct Gaps(pub(crate) Vec<Gap>);

impl Gaps {
    /// Adds a gap, unless one with the same text is there already.
    pub(crate) fn add(&mut self, invariant: &'static str, cause: &'static str, text: &str) {
        let place = self.0.iter().take_while(|known| *known.text < *text).count();
        if self.0.get(place).is_none_or(|known| *known.text != *text) {
            self.0.insert(place, Gap { invariant, cause, text: text.into() });
        }
    }

    pub(crate) fn add_all(&mut self, gaps: &[Gap]) {
        for gap in gaps {
            self.add(gap.invariant, gap.cause, &gap.text);
        }
    }
}
