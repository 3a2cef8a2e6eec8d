//! Protocols to compare with Raft. The last three are also examples of [`Node`](crate::node::Node). Only the feature
//! `all-protocols` registers them.
//!
//! | protocol | what it shows |
//! | --- | --- |
//! | [`multi_paxos`] | Multi-Paxos, with acceptors, leaders and replicas as separate nodes |
//! | [`single_server`] | a store without replication, and the smallest complete [`Protocol`] |
//! | `Viewstamped` | Viewstamped Replication: the servers lead in turn, and a majority decides |
//! | `TwoPhaseCommit` | every server must agree, so one crash stops all writes |
//! | `Eventual` | each server answers at once from its own copy, and the copies become equal later |
//!
//! [`Protocol`]: crate::protocol::Protocol

mod eventual;
pub mod multi_paxos;
pub mod single_server;
mod two_phase_commit;
mod viewstamped;

pub use {eventual::Eventual, two_phase_commit::TwoPhaseCommit, viewstamped::Viewstamped};
