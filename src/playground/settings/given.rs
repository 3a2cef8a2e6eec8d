//! The parts of `given` beyond term, vote and log: `commit`, `members`, `snapshot`, and entries that change members.
//!
//! [`InitialDisk`] has no fields for them. So each of these is stored in its `slots` as a put whose key has a space,
//! which no typed key has. Protocols never see them: they get an [`InitialState`].

use std::cmp::Reverse;

use crate::kv::Command;
use crate::playground::settings::SettingsError;
use crate::protocol::{InitialContent, InitialDisk, InitialMembers, InitialState};
use crate::types::{NodeId, NodeSet};

/// The start of every such key. The rest is the name of the field, or [`CHANGE`].
const PREFIX: &str = "given ";
/// Stands for an entry of the log that changes the members.
const CHANGE: &str = "change";
/// The entries that a snapshot has replaced are made up, one by one.
const MAX_SNAPSHOT: usize = 100_000;
/// Far more than any run reaches, and small enough that later terms do not overflow.
pub(crate) const MAX_TERM: u64 = 1_000_000_000;

type Slot = (u64, Command);

fn store(name: &str, value: &impl ToString) -> Command {
    Command::Put { key: format!("{PREFIX}{name}").into(), value: value.to_string().into() }
}

fn stored(command: &Command) -> Option<(&str, &str)> {
    Some((command.key()?.strip_prefix(PREFIX)?, command.value()?))
}

/// The name and the value of a slot that is a field.
pub(super) fn field(slot: &Slot) -> Option<(&str, &str)> {
    stored(&slot.1).filter(|(name, _)| *name != CHANGE)
}

/// The members of an entry that changes them.
pub(super) fn change(command: &Command) -> Option<&str> {
    stored(command).filter(|(name, _)| *name == CHANGE).map(|(_, members)| members)
}

/// Parses a term.
pub(super) fn epoch(text: &str) -> Result<u64, String> {
    let epoch = text.parse().ok().filter(|epoch| *epoch <= MAX_TERM);
    epoch.ok_or_else(|| format!("`{text}` is not a term: expected a whole number up to {MAX_TERM}"))
}

/// Parses the members of an entry.
pub(super) fn parse_change(words: &[&str]) -> Result<Command, String> {
    Ok(store(CHANGE, &words.join(" ").parse::<InitialMembers>()?))
}

/// Parses the value of `commit`, `members` or `snapshot`.
pub(super) fn parse_field(name: &str, text: &str) -> Result<Slot, String> {
    let value = match name {
        "members" => text.parse::<InitialMembers>()?.to_string(),
        "snapshot" => parse_snapshot(text).map(|SnapshotEnd { index, term }| format!("{index} term {term}"))?,
        _ => {
            let wrong = |_| format!("`{text}` is not a commit index: expected a whole number such as 3");
            text.trim().parse::<u64>().map_err(wrong)?.to_string()
        }
    };
    Ok((0, store(name, &value)))
}

/// The last entry that a snapshot includes. Both numbers are 0 if there is no snapshot.
#[derive(Clone, Copy, Default)]
pub(super) struct SnapshotEnd {
    pub index: usize,
    pub term: u64,
}

/// Parses `6 term 2` or `none`.
fn parse_snapshot(text: &str) -> Result<SnapshotEnd, String> {
    let numbers = match text.split_whitespace().collect::<Vec<_>>()[..] {
        ["none" | "0"] | ["0", "term", "0"] => return Ok(SnapshotEnd::default()),
        [index, "term", term] => index.parse::<u64>().ok().zip(epoch(term).ok()),
        _ => None,
    };
    let Some((index @ 1.., term @ 1..)) = numbers else {
        return Err(format!(
            "`{text}` is not a snapshot: expected the index and the term of its last entry, such as `6 term 2`"
        ));
    };
    match usize::try_from(index) {
        Ok(index @ ..=MAX_SNAPSHOT) => Ok(SnapshotEnd { index, term }),
        _ => Err(format!(
            "a snapshot ends at entry {MAX_SNAPSHOT} or earlier: subtract the same number from all indexes"
        )),
    }
}

/// Sets a field. Fields come before the entries and are sorted, so that equal states are equal disks.
pub(super) fn set_field(disk: &mut InitialDisk, slot: Slot) {
    disk.slots.retain(|other| field(other).is_none() || other.1.key() != slot.1.key());
    let position = disk.slots.partition_point(|other| field(other).is_some() && other.1.key() < slot.1.key());
    disk.slots.insert(position, slot);
}

/// The slots of a disk that are fields, and not entries.
pub(super) fn fields(disk: &InitialDisk) -> &[Slot] {
    &disk.slots[..disk.slots.iter().map_while(field).count()]
}

/// The entries of a disk's log, which follow its fields.
pub(super) fn log(disk: &InitialDisk) -> &[Slot] {
    &disk.slots[fields(disk).len()..]
}

/// Whether a disk has anything that this module stores.
pub(super) fn is_extended(disk: &InitialDisk) -> bool {
    disk.slots.iter().any(|(_, command)| stored(command).is_some())
}

/// The value of a field.
fn value<'a>(disk: &'a InitialDisk, name: &str) -> Option<&'a str> {
    fields(disk).iter().filter_map(field).find(|(own, _)| *own == name).map(|(_, value)| value)
}

/// The entry after which the log of a disk begins.
pub(super) fn base(disk: &InitialDisk) -> SnapshotEnd {
    value(disk, "snapshot").and_then(|text| parse_snapshot(text).ok()).unwrap_or_default()
}

/// The states of all nodes, those with the smallest snapshots first.
pub(super) fn states(given: &[(NodeId, InitialDisk)], count: u8) -> Result<Vec<(NodeId, InitialState)>, SettingsError> {
    let empty = InitialDisk::default();
    let disk_of = |id| (id, given.iter().find(|(node, _)| *node == id).map_or(&empty, |(_, disk)| disk));
    let mut disks: Vec<(NodeId, &InitialDisk)> = NodeId::all(count).map(disk_of).collect();
    // A snapshot takes its entries from the states that are built before it.
    disks.sort_by_key(|(id, disk)| (base(disk).index, *id));
    let all = InitialMembers { voters: NodeSet::first(count), ..InitialMembers::default() };
    // Members that are given for one node are also the default for the others.
    let usual = disks.iter().find_map(|(_, disk)| value(disk, "members")?.parse().ok()).unwrap_or(all);
    let mut states = Vec::new();
    for (id, disk) in disks {
        let state = state(disk, &states, usual, count).map_err(|why| error(id, &why))?;
        states.push((id, state));
    }
    Ok(states)
}

/// An error in the table of a node.
pub(super) fn error(node: NodeId, why: &str) -> SettingsError {
    SettingsError::value(&format!("given.{node}"), format!("`given.{node}`: {why}"))
}

/// The state of a node with this disk, in a cluster of `count` nodes. `others` are the states built so far, and `usual`
/// the members to assume if neither the disk nor its snapshot determines them.
fn state(
    disk: &InitialDisk,
    others: &[(NodeId, InitialState)],
    usual: InitialMembers,
    count: u8,
) -> Result<InitialState, String> {
    let parse_members = |text: &str| {
        let members: InitialMembers = text.parse()?;
        match members.electorate().or(members.learners).minus(NodeSet::first(count)).iter().next() {
            Some(node) => Err(format!("the member {node} does not exist: expected n1 to n{count}, or more nodes")),
            None => Ok(members),
        }
    };
    let end = base(disk);
    let snapshot = end.index;
    let (mut slots, inherited) = replaced_slots(end, others);
    for (term, command) in log(disk) {
        let content = match change(command) {
            Some(members) => InitialContent::Members(parse_members(members)?),
            None => InitialContent::Command(command.clone()),
        };
        slots.push((*term, content));
    }
    let members = value(disk, "members").map(parse_members).transpose()?.or(inherited).unwrap_or(usual);
    let commit = value(disk, "commit").unwrap_or("0");
    let Some(commit) = commit.parse::<usize>().ok().filter(|commit| *commit <= slots.len()) else {
        return Err(format!("the commit index {commit} is past the end of the log: expected at most {}", slots.len()));
    };
    let commit = commit.max(snapshot);
    Ok(InitialState { epoch: disk.epoch, vote: disk.vote, slots, snapshot, commit, members, overwrites: false })
}

/// Makes up the entries that a snapshot has replaced: those of the other log that fits best, and no-ops where that
/// ends. So equal histories get equal digests. Also returns the members at the end of what this log has contributed.
fn replaced_slots(
    snapshot: SnapshotEnd,
    others: &[(NodeId, InitialState)],
) -> (Vec<(u64, InitialContent)>, Option<InitialMembers>) {
    let candidates = others.iter().map(|(id, state)| (*id, state, fitting_prefix(state, snapshot)));
    let best = candidates.filter(|&(_, _, length)| length > 0).max_by_key(|&(id, state, length)| {
        // Entries of the snapshot's term are certainly in it, and so are committed ones. Others may be.
        let (last_term, _) = state.slots[length - 1];
        let certain_by_term = if last_term == snapshot.term { length } else { 0 };
        let certain_by_commit = state.commit.min(length);
        (certain_by_term, certain_by_commit, last_term, length, Reverse(id))
    });

    let mut slots = Vec::new();
    let mut members = None;
    if let Some((_, state, length)) = best {
        slots.extend_from_slice(&state.slots[..length]);
        members = Some(state.members_after(length.max(state.snapshot)));
    }
    slots.resize(snapshot.index, (snapshot.term, InitialContent::Command(Command::Noop)));
    (slots, members)
}

/// How many entries at the start of a log could be in this snapshot. Terms never decrease along a log, so none of them
/// can be of a later term, and the snapshot's last entry must be of exactly its term.
fn fitting_prefix(state: &InitialState, snapshot: SnapshotEnd) -> usize {
    let fits =
        |index: usize, term: u64| if index == snapshot.index { term == snapshot.term } else { term <= snapshot.term };
    let entries = (1..=snapshot.index).zip(&state.slots);
    entries.take_while(|(index, (term, _))| fits(*index, *term)).count()
}
