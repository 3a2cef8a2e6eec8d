//! The rule `same-commands`: checks what the nodes pass to their state machines. Only the adapter for MIT's course
//! reports that, and this check allows whatever the course's tester allows.
//!
//! The indexes are those on `applyCh`. They may differ from those of the log, so the messages between nodes only choose
//! the hint and the accused node, or excuse a gap after a crash. They never show that the rule is broken.

use std::collections::BTreeMap;

use serde_json::Value;

use super::hint::{Hint, LikelyCause};
use super::judge::SentMessage;
use super::record::{Applied, SnapshotStep, SnapshotUse};
use super::request::{Kind, Meaning};
use super::services::{Application, AppliedCommands, Change, ChangeSource};
use super::{MessageChecker, Rule, RuleFinding};

const STALE_TAIL: Hint<'_> = Hint::new(
    "A follower has committed a leftover entry of an earlier leader. An AppendEntries vouches only for the entries up \
     to its last one, so set commitIndex to min(leaderCommit, prevLogIndex + len(entries)), and not to the end of \
     your own log.",
)
.like("commit_without_minimum");
const COMMIT_AFTER_REJECTION: &str = "A follower has taken leaderCommit from an AppendEntries that it rejected. \
    Advance commitIndex only after the check of prevLogIndex and prevLogTerm has passed.";
const UNCHECKED_COMMIT: &str = "A follower has taken leaderCommit from an AppendEntries whose previous entry it \
    lacks. Check prevLogIndex and prevLogTerm in heartbeats too, and advance commitIndex only if they match.";
const OWN_ENTRY_CHANGED: &str = "The node has applied an entry before it was committed, or a committed entry was \
    overwritten or not persisted.";
const DIFFERENT_ENTRIES: &str = "One of the nodes has applied an entry that was not committed, has kept an entry that \
    conflicts with the leader's, or has sent an entry with the wrong CommandIndex.";
const GAP: &str = "lastApplied jumps ahead, for example to a commitIndex that has risen while the lock was released. \
    Or several goroutines send on applyCh and overtake each other. Send from one goroutine, one index after the other.";
const FIRST_INDEX: &str = "The first command must have CommandIndex 1, and every entry must be sent, including no-ops.";
const GAP_WITH_SNAPSHOTS: &str = "The node has moved lastApplied to the end of a snapshot without sending that \
    snapshot on applyCh first, or commands and snapshots are sent from different goroutines and overtake each other.";
const OLD_SNAPSHOT: &str = "The node has sent a snapshot that is older than what it had applied, and has not sent the \
    entries after it again. Ignore an InstallSnapshot whose lastIncludedIndex is not above commitIndex, and drop a \
    waiting snapshot once later commands have been sent.";
const LOST_SNAPSHOT: &str = "The log was persisted without its beginning, but the snapshot that replaces it is not in \
    the Persister. Save both in one call, in Snapshot and in InstallSnapshot, and pass the current snapshot to every \
    later Save.";
const GAP_AFTER_RESTART: &str = "After a restart the service has only what the Persister's snapshot contains. Set \
    lastApplied to that snapshot's last index, and apply all later entries again.";
const NEVER_APPLIED: &str = "After a restart the node skips entries that it has never applied. Its log may end with \
    entries that are not committed, so begin commitIndex and lastApplied at 0, or at the snapshot's last index.";
const REPEAT: &str = "The node sends an entry again. Advance lastApplied before you release the lock, and send from \
    one goroutine only.";
const REPEAT_AFTER_SNAPSHOT: &str = "The node sends a command that its snapshot already contains. Move lastApplied to \
    the snapshot's last index, also after a restart, and send snapshots and commands from the same goroutine.";
const WRONG_SNAPSHOT: &str = "The bytes and the index of a snapshot don't belong together, on this node or on the \
    leader that sent it. Store both in Snapshot and in InstallSnapshot, read both under one lock, and pass the \
    current snapshot to every Save, since Save(state, nil) erases it.";

impl AppliedCommands {
    pub(super) fn note_delivery(&mut self, id: u64, message: &SentMessage) {
        let service = &mut self.services[message.to];
        let meaning = message.meaning;
        match meaning.kind {
            Kind::Append if !meaning.is_reply() => {
                service.appends.push(id);
                // A request whose indexes are not understood may announce any commit.
                let slice = message.request.as_ref().and_then(|request| request.slice());
                service.note_known(slice.map_or(i64::MAX, |slice| slice.commit));
                // A leader may commit whatever has reached a follower. What a reply confirms is only a lower bound.
                self.services[message.from].note_known(meaning.end_index);
            }
            Kind::Snapshot if !meaning.is_reply() => service.last_snapshot_request = Some(id),
            _ => {}
        }
    }
}

impl MessageChecker {
    /// The index up to which a node has applied all commands since it last started.
    pub(crate) fn last_applied(&self, node: usize) -> i64 {
        self.applied.services[node].last_index
    }

    /// The command that has been applied at each index.
    pub(crate) fn applied_commands(&self) -> BTreeMap<i64, &Value> {
        self.applied.first.iter().map(|(index, first)| (*index, &first.applied.command)).collect()
    }

    /// Whether any node has used a snapshot of the adapter.
    pub(crate) fn has_snapshots(&self) -> bool {
        self.applied.has_snapshots
    }

    /// Whether two different commands have been applied at one index.
    pub(crate) fn has_applied_different_commands(&self) -> bool {
        self.applied.has_mismatch
    }

    pub(super) fn on_apply(&mut self, applied: &Applied) {
        let Some(node) = self.node(&applied.node) else { return };
        // Some solutions also apply the placeholder at the beginning of the log.
        if applied.index <= 0 {
            return;
        }
        let event = self.event_index;
        let appends_received = self.applied.services[node].appends.len();
        let current = Application { node, applied: applied.clone(), event, appends_received };
        if self.count_if_enabled(Rule::SameCommands) {
            self.check_order(node, applied);
            self.check_same_command(&current);
        }
        self.applied.first.entry(applied.index).or_insert(current);
        let service = &mut self.applied.services[node];
        service.note_known(applied.index);
        if applied.index > service.last_index {
            service.last_index = applied.index;
            service.last_change = Some(Change { event, source: ChangeSource::Command });
            service.is_resuming = false;
        }
    }

    /// Checks that a command follows the node's previous one.
    fn check_order(&mut self, node: usize, applied: &Applied) {
        let service = &self.applied.services[node];
        let name = &applied.node;
        let index = applied.index;
        let previous = (index - 1).saturating_sub(applied.no_ops);
        let source = service.last_change.map(|change| change.source);
        let mut events = service.latest_events();
        let mut snapshot_request = None;

        let (text, likely) = if previous > service.last_index {
            let lost_snapshot = if service.is_resuming { service.snapshots.get(&previous) } else { None };
            // A solution may persist lastApplied and go on from there, which the tests of most years allow.
            let may_skip = service.is_resuming && lost_snapshot.is_none() && !applied.strict;
            if may_skip && self.may_have_applied_before_crash(node, previous) {
                return;
            }

            events.extend(lost_snapshot);
            let last_request = service.last_snapshot_request;
            let (likely, cited_request) = match source {
                _ if lost_snapshot.is_some() => (LOST_SNAPSHOT, None),
                _ if may_skip => (NEVER_APPLIED, None),
                _ if service.is_resuming => (GAP_AFTER_RESTART, None),
                Some(ChangeSource::OlderSnapshot { .. }) => (OLD_SNAPSHOT, last_request),
                _ if self.is_end_of_a_snapshot(previous) => (GAP_WITH_SNAPSHOTS, last_request),
                None => (FIRST_INDEX, None),
                Some(_) => (GAP, None),
            };
            snapshot_request = cited_request;

            let state = if may_skip { format!("it has never applied index {previous}") } else { service.state_text() };
            (format!("{name} applies index {index}, although {state}."), likely)
        } else if index <= service.last_index && applied.strict {
            let likely = if matches!(source, Some(ChangeSource::Command)) { REPEAT } else { REPEAT_AFTER_SNAPSHOT };
            let last = service.last_index;
            (format!("{name} applies index {index}, although it has all commands up to index {last} already."), likely)
        } else {
            return;
        };

        events.push(self.event_index);
        self.accuse(
            node,
            RuleFinding::new(Rule::SameCommands, text, likely).proved_by(snapshot_request).shown_by(events),
        );
    }

    fn may_have_applied_before_crash(&self, node: usize, index: i64) -> bool {
        let are_commits_understood =
            self.recognition.is_complete() && !self.recognition.are_logs_unknown && !self.ignores_commit_index;
        !are_commits_understood || index <= self.applied.services[node].highest_before_crash
    }

    fn is_end_of_a_snapshot(&self, index: i64) -> bool {
        self.applied.services.iter().any(|service| service.snapshots.contains_key(&index))
    }

    /// Checks that no node has applied another command at the same index.
    fn check_same_command(&mut self, current: &Application) {
        let index = current.applied.index;
        let Some(first) = self.applied.first.get(&index) else { return };
        if first.applied.command == current.applied.command {
            return;
        }

        let earlier = if first.node == current.node { "it" } else { &first.applied.node };
        let text = format!(
            "{} applies {} at index {index}, where {earlier} has applied {}.",
            current.applied.node,
            current.applied.command_text(),
            first.applied.command_text()
        );

        // The node that is wrong may have been the first to apply its command.
        let suspects = if self.applied.has_mismatch { &[][..] } else { &[current, first] };
        let explained = suspects.iter().find_map(|suspect| Some((suspect.node, self.explain_commit(suspect)?)));
        let (node, LikelyCause { messages, likely }) = explained.unwrap_or_else(|| {
            let likely = if first.node == current.node { OWN_ENTRY_CHANGED } else { DIFFERENT_ENTRIES };
            let trigger =
                if self.applied.has_mismatch { None } else { self.evidence[current.node].suspects.last_arrival };
            (current.node, LikelyCause::new(Hint::new(likely), trigger))
        });

        let finding = RuleFinding::new(Rule::SameCommands, text, likely).proved_by(messages);
        self.accuse(node, finding.shown_by([first.event, current.event]));
        self.applied.has_mismatch = true;
    }

    /// Looks for an AppendEntries that announced the commit of an applied index, although its leader had not confirmed
    /// the follower's entry there.
    fn explain_commit(&self, application: &Application) -> Option<LikelyCause> {
        let index = application.applied.index;
        let received = &self.applied.services[application.node].appends[..application.appends_received];
        let announces_commit = |id: &&u64| {
            let slice = self.sent[*id].request.as_ref().and_then(|request| request.slice());
            slice.is_some_and(|slice| slice.commit >= index)
        };
        let announcement = *received.iter().rfind(announces_commit)?;

        // The follower was right to commit if any request of the same leader has confirmed its log up to this index.
        let Meaning { term, end_index, .. } = self.meaning(announcement);
        let confirms_entry = |id: &u64| {
            let append = self.meaning(*id);
            let is_usable = || self.rejection_of(*id).is_none() && !self.lacks_previous_entry(application.node, *id);
            append.term == term && append.end_index >= index && is_usable()
        };
        if received.iter().any(confirms_entry) {
            return None;
        }

        let rejection = self.rejection_of(announcement);
        let likely = if rejection.is_some() {
            Hint::new(COMMIT_AFTER_REJECTION)
        } else if end_index < index {
            STALE_TAIL
        } else {
            Hint::new(UNCHECKED_COMMIT)
        };
        Some(LikelyCause { messages: [announcement].into_iter().chain(rejection).collect(), likely })
    }

    /// Whether a node lacks the previous entry of an AppendEntries that it has accepted, or has yet to reply to.
    fn lacks_previous_entry(&self, node: usize, request: u64) -> bool {
        let mut pending = self.evidence[node].pending.iter();
        let prev_index = self.meaning(request).prev_index;
        // The meaning of such an acceptance reaches only as far as the entries that it confirms.
        let confirms_less = |(_, reply): (u64, Meaning)| reply.end_index < prev_index;
        pending.any(|pending| pending.request.id == request && !pending.may_have_previous)
            || self.reply_to(request).is_some_and(confirms_less)
    }

    /// The ID and the meaning of the first reply to a request.
    fn reply_to(&self, request: u64) -> Option<(u64, Meaning)> {
        let mut later = self.sent.range(request..).map(|(id, sent)| (*id, sent.meaning));
        later.find(|(_, meaning)| meaning.reply_to.is_some_and(|reply| reply.request == request))
    }

    /// The ID of a reply that has certainly rejected this request.
    fn rejection_of(&self, request: u64) -> Option<u64> {
        let (id, meaning) = self.reply_to(request)?;
        let reply = meaning.reply_to?;
        (reply.is_understood && !reply.is_positive).then_some(id)
    }

    pub(super) fn on_snapshot(&mut self, snapshot: &SnapshotUse) {
        let Some(node) = self.node(&snapshot.node) else { return };
        let SnapshotUse { step, index, covers, .. } = *snapshot;
        let event = self.event_index;
        self.applied.has_snapshots = true;
        if step == SnapshotStep::Install && self.count_if_enabled(Rule::SameCommands) && covers != Some(index) {
            let content = match covers {
                Some(covers) => format!("it contains the commands up to index {covers}"),
                None => "its bytes are not those of any snapshot".to_string(),
            };
            let text = format!("{} delivers a snapshot with SnapshotIndex {index}, but {content}.", snapshot.node);
            self.accuse(node, RuleFinding::new(Rule::SameCommands, text, WRONG_SNAPSHOT).shown_by([event]));
        }

        let service = &mut self.applied.services[node];
        service.snapshots.entry(index).or_insert(event);
        if step == SnapshotStep::Take {
            return;
        }
        // Going back breaks no rule by itself, as long as the node then applies the later commands again.
        let source = match service.last_change {
            Some(undone) if index < service.last_index => ChangeSource::OlderSnapshot { undone: undone.event },
            _ if step == SnapshotStep::Restore => ChangeSource::RestoredSnapshot,
            _ => ChangeSource::InstalledSnapshot,
        };
        if step == SnapshotStep::Install {
            service.is_resuming = false;
        }
        service.note_known(index);
        service.last_index = index;
        service.last_change = Some(Change { event, source });
    }
}
