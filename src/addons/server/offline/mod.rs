//! The commands that read the directories of stopped nodes. Neither changes what it reads.
//!
//! | file | content |
//! | --- | --- |
//! | `recover.rs`, `report.rs` | `raft-playground recover`, and what it tells the operator |
//! | `output.rs` | the directory that `recover` creates |
//! | `dump.rs` | `raft-playground dump` |
//! | `inputs.rs` | finds, locks and checks the directories that both commands read |

mod dump;
mod inputs;
mod output;
mod recover;
mod report;

pub(crate) use dump::Dump;
pub(crate) use recover::Recover;
