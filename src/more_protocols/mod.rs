//! Three more protocols, to compare with Raft, and as examples of [`Node`](crate::node::Node).
//!
//! | protocol | what it shows |
//! | --- | --- |
//! | [`Viewstamped`] | Viewstamped Replication: the servers lead in turn, and a majority decides |
//! | [`TwoPhaseCommit`] | every server must agree, so one crash stops all writes |
//! | [`Eventual`] | each server answers at once from its own copy, and the copies become equal later |

mod eventual;
mod two_phase_commit;
mod viewstamped;

pub use eventual::Eventual;
pub use two_phase_commit::TwoPhaseCommit;
pub use viewstamped::Viewstamped;
