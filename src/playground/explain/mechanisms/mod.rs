//! The parts of a diagnosis that several subjects share. Each file may use those in the rows above it.
//!
//! | files | what they find out |
//! | --- | --- |
//! | `cite.rs`, `timing.rs` | what the event list and the protocol say, and what is too slow |
//! | `other_protocols.rs` | what can happen only in other protocols than Raft |
//! | `faults.rs` | the faults that are in force |
//! | `progress.rs`, `reach.rs` | why no node leads or a leader commits nothing, and who reaches a majority |
//! | `replicas.rs`, `missed_entries.rs` | why an entry did not get to a majority, or to one node |
//! | `timeouts.rs`, `lost_terms.rs`, `election.rs` | why an election began, why terms were lost, and who won |
//! | `serving.rs` | how a get or a retry was answered |

pub(super) mod cite;
pub(super) mod election;
pub(super) mod faults;
pub(super) mod lost_terms;
pub(super) mod missed_entries;
pub(super) mod other_protocols;
pub(super) mod progress;
pub(super) mod reach;
pub(super) mod replicas;
pub(super) mod serving;
pub(super) mod timeouts;
pub(super) mod timing;
