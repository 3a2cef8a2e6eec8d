//! A node that starts with a given commit index, given members or a given snapshot.

use std::sync::Arc;

use crate::kv::{Command, Request};
use crate::protocol::{InitialContent, InitialDisk, InitialMembers, InitialState};
use crate::raft::disk::GivenStart;
use crate::raft::{Config, Content, Disk, Entry, Log, Members, Snapshot, StateMachine};
use crate::types::{LogIndex, Span, Term};

fn members(given: InitialMembers) -> Members {
    Members { voters: given.outgoing, ..Members::default() }.joint_with(given.voters, given.learners, false)
}

/// The disk from which a node starts in this state.
pub(super) fn disk(config: &Config, state: &InitialState) -> Result<Disk, String> {
    let slots = state.slots.iter().map(|(term, _)| (*term, Command::Noop)).collect();
    let mut disk = Disk::with_initial(config, &InitialDisk { epoch: state.epoch, vote: state.vote, slots })?;
    let mut log = Log::default();
    let mut machine = StateMachine::default();
    for (position, (term, content)) in state.slots.iter().enumerate() {
        let content = match content {
            InitialContent::Members(given) => Content::Members(members(*given)),
            InitialContent::Command(command) => {
                let request = Request::without_client(command.clone()).for_store(state.overwrites);
                if position < state.snapshot {
                    machine.apply(&request);
                }
                Content::Command { request, session: None }
            }
        };
        log.append(Entry { term: Term(*term), time: Span::ZERO, content });
    }
    let members = members(state.members);
    disk.log = log.clone();
    if let Some(base) = log.base_at(LogIndex(state.snapshot as u64)).filter(|_| state.snapshot > 0) {
        disk.snapshot = Some(Arc::new(Snapshot::new(base, members, machine.encode())));
        disk.log.compact(base.index);
    }
    disk.given = Some(Arc::new(GivenStart { commit: LogIndex(state.commit as u64), members, log }));
    Ok(disk)
}
