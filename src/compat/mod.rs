//! The names of the release e15841b, as aliases of today's. `docs/upgrading.md` lists what has no alias.

#![allow(missing_docs)]

pub(crate) mod raft {
    pub use crate::raft::AppendResult as Verdict;
}

pub(crate) mod multi_paxos {
    #[deprecated = "use `InvariantState`"]
    pub type Witness = crate::multi_paxos::InvariantState;
}

pub(crate) mod sim {
    pub use crate::sim::SimEvent as Fact;
}

pub(crate) mod faults {
    pub use crate::sim::faults::FaultKind as Kind;
}

pub(crate) mod scenario {
    pub use crate::scenario::NodeField as Trait;
}

pub(crate) mod playground {
    pub use crate::playground::fuzzed_options as whims;
}
