//! The parts of `given` beyond term, vote and log: `commit`, `members`, `snapshot`, and entries that change members.
//!
//! [`InitialDisk`] is public and cannot get fields. So each of these is stored in its `slots` as a put whose key has a
//! space, which no typed key has. Protocols never see them: they get an [`InitialState`].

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
    // Far more than any run reaches, and small enough that later terms do not overflow.
    let epoch = text.parse().ok().filter(|epoch| *epoch <= 1_000_000_000);
    epoch.ok_or_else(|| format!("`{text}` is not a term: expected a whole number up to 1000000000"))
}

/// Parses the members of an entry.
pub(super) fn parse_change(words: &[&str]) -> Result<Command, String> {
    Ok(store(CHANGE, &words.join(" ").parse::<InitialMembers>()?))
}

/// Parses the value of `commit`, `members` or `snapshot`.
pub(super) fn parse_field(name: &str, text: &str) -> Result<Slot, String> {
    let value = match name {
        "members" => text.parse::<InitialMembers>()?.to_string(),
        "snapshot" => parse_snapshot(text).map(|(index, term)| format!("{index} term {term}"))?,
        _ => {
            let wrong = |_| format!("`{text}` is not a commit index: expected a whole number such as 3");
            text.trim().parse::<u64>().map_err(wrong)?.to_string()
        }
    };
    Ok((0, store(name, &value)))
}

/// The index and the term of the last entry in a snapshot. Both are 0 if there is none.
fn parse_snapshot(text: &str) -> Result<(usize, u64), String> {
    let numbers = match text.split_whitespace().collect::<Vec<_>>()[..] {
        ["none" | "0"] | ["0", "term", "0"] => return Ok((0, 0)),
        [index, "term", term] => index.parse::<u64>().ok().zip(epoch(term).ok()),
        _ => None,
    };
    let (index, term) = numbers.filter(|(index, term)| *index > 0 && *term > 0).ok_or_else(|| {
        format!("`{text}` is not a snapshot: expected the index and the term of its last entry, such as `6 term 2`")
    })?;
    let index = usize::try_from(index).ok().filter(|index| *index <= MAX_SNAPSHOT).ok_or_else(|| {
        format!("a snapshot ends at entry {MAX_SNAPSHOT} or earlier: subtract the same number from all indexes")
    })?;
    Ok((index, term))
}

/// Sets a field. Fields come before the entries and are sorted, so that equal states are equal disks.
pub(super) fn set_field(disk: &mut InitialDisk, slot: Slot) {
    disk.slots.retain(|other| field(other).is_none() || other.1.key() != slot.1.key());
    let position = disk.slots.partition_point(|other| field(other).is_some() && other.1.key() < slot.1.key());
    disk.slots.insert(position, slot);
}

/// The fields of a disk, and the entries of its log.
pub(super) fn split(disk: &InitialDisk) -> (&[Slot], &[Slot]) {
    disk.slots.split_at(disk.slots.iter().map_while(field).count())
}

/// Whether a disk has anything that this module stores.
pub(super) fn is_extended(disk: &InitialDisk) -> bool {
    disk.slots.iter().any(|(_, command)| stored(command).is_some())
}

/// The value of a field.
fn value<'a>(disk: &'a InitialDisk, name: &str) -> Option<&'a str> {
    split(disk).0.iter().filter_map(field).find(|(own, _)| *own == name).map(|(_, value)| value)
}

/// The index and the term at which the log of a disk begins.
pub(super) fn base(disk: &InitialDisk) -> (usize, u64) {
    value(disk, "snapshot").and_then(|text| parse_snapshot(text).ok()).unwrap_or_default()
}

/// The states of all nodes, those with the smallest snapshots first.
pub(super) fn states(given: &[(NodeId, InitialDisk)], count: u8) -> Result<Vec<(NodeId, InitialState)>, SettingsError> {
    let empty = InitialDisk::default();
    let disk_of = |id| (id, given.iter().find(|(node, _)| *node == id).map_or(&empty, |(_, disk)| disk));
    let mut disks: Vec<(NodeId, &InitialDisk)> = NodeId::all(count).map(disk_of).collect();
    disks.sort_by_key(|(id, disk)| (base(disk).0, *id));
    let all = InitialMembers { voters: NodeSet::first(count), ..InitialMembers::default() };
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

fn state(
    disk: &InitialDisk,
    others: &[(NodeId, InitialState)],
    usual: InitialMembers,
    count: u8,
) -> Result<InitialState, String> {
    let existing = |text: &str| {
        let members: InitialMembers = text.parse()?;
        match members.electorate().or(members.learners).minus(NodeSet::first(count)).iter().next() {
            Some(node) => Err(format!("the member {node} does not exist: expected n1 to n{count}, or more nodes")),
            None => Ok(members),
        }
    };
    let (snapshot, term) = base(disk);
    let (mut slots, inherited) = replaced_slots(snapshot, term, others);
    for (term, command) in split(disk).1 {
        let members = change(command).map(existing).transpose()?;
        slots.push((*term, members.map_or_else(|| InitialContent::Command(command.clone()), InitialContent::Members)));
    }
    let members = value(disk, "members").map(existing).transpose()?.or(inherited).unwrap_or(usual);
    let commit = value(disk, "commit").unwrap_or("0");
    let Some(commit) = commit.parse::<usize>().ok().filter(|commit| *commit <= slots.len()) else {
        return Err(format!("the commit index {commit} is past the end of the log: expected at most {}", slots.len()));
    };
    let commit = commit.max(snapshot);
    Ok(InitialState { epoch: disk.epoch, vote: disk.vote, slots, snapshot, commit, members, overwrites: false })
}

/// The entries that a snapshot has replaced: those of the log that fits best, and no-ops where that ends. So equal
/// histories get equal digests. Also returns the members at the end of what this log has contributed.
fn replaced_slots(
    index: usize,
    term: u64,
    others: &[(NodeId, InitialState)],
) -> (Vec<(u64, InitialContent)>, Option<InitialMembers>) {
    let fitting = |state: &InitialState| {
        let fits = |(at, (own, _)): &(usize, &(u64, _))| if at + 1 == index { *own == term } else { *own <= term };
        state.slots.iter().take(index).enumerate().take_while(fits).count()
    };
    let candidates = others.iter().map(|(id, state)| (id, state, fitting(state))).filter(|(.., length)| *length > 0);
    // Entries of the snapshot's term are certainly in it, and so are committed ones. Others may be.
    let best = candidates.max_by_key(|(id, state, length)| {
        let last = state.slots[length - 1].0;
        (if last == term { *length } else { 0 }, state.commit.min(*length), last, *length, Reverse(**id))
    });
    let mut slots = best.map_or(Vec::new(), |(_, state, length)| state.slots[..length].to_vec());
    slots.resize(index, (term, InitialContent::Command(Command::Noop)));
    (slots, best.map(|(_, state, length)| state.members_after(length.max(state.snapshot))))
}
