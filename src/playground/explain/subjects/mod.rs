//! The subjects that more than one question can have. Each `account_for_*` function returns `None` if its subject is
//! not the case, and otherwise explains how that came about, with the nodes and numbers of this run.

pub(super) mod challenge;
pub(super) mod lag;
pub(super) mod leader;
pub(super) mod no_leader;
pub(super) mod overwrite;
pub(super) mod takeover;
pub(super) mod violation;
