//! What the runs of a swarm have left unchecked.

use std::fmt;

use serde::Serialize;

use crate::check::Gap;

/// A cause for which a guarantee was not fully checked in some runs.
#[derive(Serialize)]
pub(crate) struct SwarmGap {
    /// The gap of the first of these runs.
    #[serde(flatten)]
    pub(crate) gap: Gap,
    pub(crate) runs: u64,
    first_seed: u64,
    #[serde(skip)]
    last_seed: u64,
}

impl SwarmGap {
    /// Adds the gaps of one more run to those of the earlier ones.
    pub(crate) fn count(all: &mut Vec<SwarmGap>, seed: u64, gaps: Vec<Gap>) {
        for gap in gaps {
            match all.iter_mut().find(|known| (known.gap.invariant, known.gap.cause) == (gap.invariant, gap.cause)) {
                Some(known) if known.last_seed == seed => {}
                Some(known) => (known.runs, known.last_seed) = (known.runs + 1, seed),
                None => all.push(SwarmGap { gap, runs: 1, first_seed: seed, last_seed: seed }),
            }
        }
    }
}

impl fmt::Display for SwarmGap {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.runs {
            1 => write!(f, "In the run of seed {}: {}", self.first_seed, self.gap.text),
            runs => write!(f, "In {runs} runs, such as that of seed {}: {}", self.first_seed, self.gap.text),
        }
    }
}
