//! The commands that create and read data directories without running a node. None changes what it reads.
//!
//! | file | content |
//! | --- | --- |
//! | `init.rs` | `raft-playground init` |
//! | `recover.rs`, `report.rs` | `raft-playground recover`, and what it tells the operator |
//! | `output.rs` | the directory that these two create for a cluster, and the commands that start its nodes |
//! | `dump.rs` | `raft-playground dump` |
//! | `inputs.rs` | finds, locks and checks the directories that `recover` and `dump` read |

mod dump;
mod init;
mod inputs;
mod output;
mod recover;
mod report;

pub(crate) use dump::Dump;
pub(crate) use init::Init;
pub(crate) use recover::Recover;
