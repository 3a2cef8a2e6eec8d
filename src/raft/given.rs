//! A node that starts with a given commit index, given members or a given snapshot.

use std::sync::Arc;

use crate::kv::{Command, Request};
use crate::protocol::{InitialContent, InitialDisk, InitialMembers, InitialState};
use crate::raft::disk::GivenStart;
use crate::raft::{Config, Content, Disk, Entry, Log, Members, Snapshot, StateMachine};
use crate::types::{LogIndex, Span, Term};

/// The given members. They are a joint configuration only if there are old voters.
fn members(given: InitialMembers) -> Members {
    let old = Members { voters: given.outgoing, ..Members::default() };
    let stays_joint = false;
    old.joint_with(given.voters, given.learners, stays_joint)
}

/// The disk from which a node starts in this state, or an error if no node could have its terms and vote.
pub(super) fn disk(config: &Config, state: &InitialState) -> Result<Disk, String> {
    // `with_initial` checks the terms and the vote. It cannot take membership changes, so it gets placeholder entries.
    let slots = state.slots.iter().map(|(term, _)| (*term, Command::Noop)).collect();
    let mut disk = Disk::with_initial(config, &InitialDisk { epoch: state.epoch, vote: state.vote, slots })?;

    let mut log = Log::default();
    let mut snapshot_state = StateMachine::default();
    for (position, (term, content)) in state.slots.iter().enumerate() {
        let content = match content {
            InitialContent::Members(given) => Content::Members(members(*given)),
            InitialContent::Command(command) => {
                let request = Request::without_client(command.clone()).for_store(state.overwrites);
                let is_in_snapshot = position < state.snapshot;
                if is_in_snapshot {
                    snapshot_state.apply(&request);
                }
                Content::Command { request, session: None }
            }
        };
        log.append(Entry { term: Term(*term), time: Span::ZERO, content });
    }

    let members = members(state.members);
    disk.log = log.clone();
    if state.snapshot > 0
        && let Some(base) = log.base_at(LogIndex(state.snapshot as u64))
    {
        disk.snapshot = Some(Arc::new(Snapshot::new(base, members, snapshot_state.encode())));
        disk.log.compact(base.index);
    }
    disk.given = Some(Arc::new(GivenStart { commit: LogIndex(state.commit as u64), members, log }));
    Ok(disk)
}
