//! The ways in which a node loses what it has stored.

use std::time::Duration;

use super::clients::Clients;
use super::world::{Without, World};
use super::{Checked, NODES};
use crate::addons::server::Folder;
use crate::addons::server::tests::Dice;
use crate::addons::server::tests::folder::Memory;
use crate::types::NodeId;

#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Loss {
    DamagedFile,
    MissingFiles,
    OldFile,
    DeletedFolder,
    ForeignFolder,
    TruncatedFile,
}

pub(super) const LOSSES: [Loss; 6] = {
    use Loss::*;
    [DamagedFile, MissingFiles, OldFile, DeletedFolder, ForeignFolder, TruncatedFile]
};

impl Loss {
    /// Afterwards the node `is_lost`, unless it has come to no harm.
    pub(super) fn inflict(self, world: &mut World, id: NodeId) -> Checked {
        // A node that is down may have lost power while it was busy, and then docs/real-cluster/ promises less.
        let Some(process) = &world.node(id).process else { return Ok(()) };
        let founders = process.storage.files.identity.founders;
        let is_sealed = process.is_sealed;
        let backup = world.node(id).backup.clone();
        let keeps_running = matches!(self, Loss::DeletedFolder | Loss::TruncatedFile);
        if is_sealed && !keeps_running {
            world.cut_power(id);
        }
        let folder = &world.nodes[id.index()].folder;
        let dice = &world.dice;
        let folder = match self {
            Loss::DamagedFile => damage(folder, dice),
            // One file stays, since `DeletedFolder` covers the loss of all.
            Loss::MissingFiles => {
                let kept = dice.pick(&["wal", "synced", "has-wal"]);
                let gone = folder.names().unwrap().into_iter().filter(|name| name != kept && !dice.one_in(3));
                gone.fold(folder.after_kill(None), |folder, name| folder.with(&name, None))
            }
            Loss::OldFile => {
                let name = dice.pick(&["wal", "wal", "snapshot", "synced"]);
                folder.with(name, backup.read(name).ok().as_deref())
            }
            Loss::TruncatedFile => {
                truncate_file(world, id);
                world.node(id).is_lost = true;
                world.reach("TruncatedFile");
                return Ok(());
            }
            Loss::DeletedFolder => {
                let is_unnoticed = world.without == Without::PresenceCheck;
                let node = world.node(id);
                let names = node.folder.delete();
                if is_unnoticed {
                    node.folder.state().unnoticed.extend(names);
                }
                node.is_lost = true;
                node.is_tampered_with = true;
                world.reach("DeletedFolder");
                return Ok(());
            }
            // A node that does not know its cluster yet would follow any.
            Loss::ForeignFolder if !all_know_their_cluster(world) => return Ok(()),
            Loss::ForeignFolder => foreign_folder(world, id, founders)?,
        };
        world.reach(format!("{self:?}"));
        let node = world.node(id);
        node.folder = folder;
        node.is_lost = true;
        node.is_foreign = self == Loss::ForeignFolder;
        world.start(id)?;
        let node = world.node(id);
        node.is_lost = node.process.is_none() || self == Loss::ForeignFolder;
        Ok(())
    }
}

/// Empties a file of a node that may be running, or cuts off its end.
pub(super) fn truncate_file(world: &mut World, id: NodeId) {
    let node = &mut world.nodes[id.index()];
    let dice = &world.dice;
    let name = dice.pick(&["wal", "wal", "wal", "snapshot", "synced"]);
    let length = node.folder.read(name).unwrap_or_default().len();
    if length > 0 {
        node.folder.truncate(name, dice.pick(&[0, dice.below(length)]));
        node.is_tampered_with = true;
    }
}

/// A bit flips, a sector or all from there on is overwritten, the end is cut off, or the file is gone.
fn damage(folder: &Memory, dice: &Dice) -> Memory {
    let name = dice.pick(&["wal", "wal", "wal", "snapshot", "synced", "has-wal"]);
    let mut bytes = folder.read(name).unwrap_or_default();
    if bytes.is_empty() || dice.one_in(8) {
        return folder.with(name, None);
    }
    let length = bytes.len();
    let sector = dice.pick(&[16, 64, 512]);
    let at = dice.pick(&[dice.below(length), length - 1 - dice.below(length.min(200))]);
    let start = at - at % sector;
    let fill = dice.pick(&[0, 0xa5]);
    match dice.below(4) {
        0 => bytes[at] ^= 1 << dice.below(8),
        1 => bytes[start..length.min(start + sector)].fill(fill),
        2 => bytes[start..].fill(fill),
        _ => bytes.truncate(at),
    }
    folder.with(name, Some(&bytes))
}

fn all_know_their_cluster(world: &World) -> bool {
    let knows = |id: NodeId| {
        let node = &world.nodes[id.index()];
        let opened = node.folder.after_kill(None).open(id, 0);
        let is_unused = node.folder.names().unwrap().is_empty();
        is_unused || opened.is_ok_and(|(storage, _)| storage.facts.cluster_id.is_some())
    };
    NodeId::all(NODES).all(knows)
}

/// The folder of this node in another cluster of the same name, which has had its own clients.
fn foreign_folder(world: &World, id: NodeId, founders: u8) -> Checked<Memory> {
    let dice = &world.dice;
    let founders = dice.pick(&[founders, founders, NODES]).max(id.0).max(3);
    let other_dice = Dice((dice.below(1 << 60) as u64).into());
    let mut other = World::new(other_dice, founders, None, world.settings.clone(), Without::Nothing);
    let mut clients = Clients::default();
    let end = Duration::from_secs(1) + dice.millis(&[500, 3000]);
    while other.now < end {
        other.step(end)?;
        clients.act(&mut other, Some(Duration::from_millis(50)))?;
    }
    Ok(other.node(id).folder.after_kill(None))
}
