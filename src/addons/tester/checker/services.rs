//! What the state machines of the nodes have applied so far. `applied.rs` checks it.

use std::collections::BTreeMap;

use super::record::Applied;

/// What all nodes have applied so far.
pub(super) struct AppliedCommands {
    /// The first command that any node has applied at each index.
    pub(super) first: BTreeMap<i64, Application>,
    /// One for each node.
    pub(super) services: Vec<Service>,
    /// Whether any node has used a snapshot.
    pub(super) has_snapshots: bool,
    /// Whether two commands have differed. Only the first such pair is explained, because that search is slow.
    pub(super) has_mismatch: bool,
}

#[derive(Clone)]
pub(super) struct Application {
    pub(super) node: usize,
    pub(super) applied: Applied,
    pub(super) event: usize,
    /// How many AppendEntries the node had received by then.
    pub(super) appends_received: usize,
}

/// The state machine of one node.
#[derive(Clone, Default)]
pub(super) struct Service {
    /// The index up to which it has the effects of all commands.
    pub(super) last_index: i64,
    /// The event that has set `last_index`. `None` if nothing has since the node started.
    pub(super) last_change: Option<Change>,
    /// Whether the node has restarted, and has neither applied anything new nor installed a snapshot since.
    pub(super) is_resuming: bool,
    /// The highest index that the node has ever applied, or that it may have known to be committed.
    pub(super) highest_known: i64,
    /// What `highest_known` was at its last crash. The crash may have cut off the reports of commands up to here.
    pub(super) highest_before_crash: i64,
    /// The event of each snapshot that it has ever taken or installed, by the snapshot's last index.
    pub(super) snapshots: BTreeMap<i64, usize>,
    /// The IDs of the AppendEntries that the node has received, in order.
    pub(super) appends: Vec<u64>,
    /// The ID of the last InstallSnapshot that it has received.
    pub(super) last_snapshot_request: Option<u64>,
}

#[derive(Clone, Copy)]
pub(super) struct Change {
    pub(super) event: usize,
    pub(super) source: ChangeSource,
}

/// What has changed a node's state machine.
#[derive(Clone, Copy)]
pub(super) enum ChangeSource {
    Command,
    RestoredSnapshot,
    InstalledSnapshot,
    /// A snapshot has taken the state machine back from where the event `undone` had brought it.
    OlderSnapshot {
        undone: usize,
    },
}

impl AppliedCommands {
    pub(super) fn new(nodes: usize) -> AppliedCommands {
        let services = vec![Service::default(); nodes];
        AppliedCommands { first: BTreeMap::new(), services, has_snapshots: false, has_mismatch: false }
    }

    pub(super) fn note_crash(&mut self, node: usize) {
        let service = &mut self.services[node];
        service.last_index = 0;
        service.last_change = None;
        service.is_resuming = true;
        service.highest_before_crash = service.highest_known;
    }
}

impl Service {
    pub(super) fn note_known(&mut self, index: i64) {
        self.highest_known = self.highest_known.max(index);
    }

    /// Such as "it has applied nothing before".
    pub(super) fn state_text(&self) -> String {
        let index = self.last_index;
        match self.last_change.map(|change| change.source) {
            None if self.is_resuming => "it has applied nothing since its restart, and has restored no snapshot".into(),
            None => "it has applied nothing before".into(),
            Some(ChangeSource::Command) => format!("it has applied only the commands up to index {index}"),
            Some(ChangeSource::RestoredSnapshot) => format!("it has restarted from a snapshot up to index {index}"),
            Some(ChangeSource::InstalledSnapshot) => format!("it has installed a snapshot up to index {index}"),
            Some(ChangeSource::OlderSnapshot { .. }) => format!("a snapshot has taken it back to index {index}"),
        }
    }

    /// The events that have brought it to `last_index`.
    pub(super) fn latest_events(&self) -> Vec<usize> {
        match self.last_change {
            None => Vec::new(),
            Some(Change { event, source: ChangeSource::OlderSnapshot { undone } }) => vec![undone, event],
            Some(Change { event, .. }) => vec![event],
        }
    }
}
