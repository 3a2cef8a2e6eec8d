//! What presenters see of the whole room server: definitions, rooms and warnings.
//!
//! Each room's thread puts its summary here, so that nobody has to ask a busy room for it. After each change the
//! overview is serialized once, for all presenters.

use std::sync::{Mutex, mpsc};
use std::time::Duration;

use tokio::sync::watch;

use super::push::{self, Latest};
use crate::addons::room::definitions::Definitions;
use crate::addons::room::notice::Notice;
use crate::addons::room::wire::{self, Push, RoomState, RoomSummary, Source};
use crate::host::output;

/// A further warning replaces the oldest one, since every overview carries all of them.
const WARNINGS: usize = 20;
/// How long a room waits for standard error, which blocks while a pipe is full or the user holds the terminal.
const PRINT_TIME: Duration = Duration::from_millis(500);

pub(super) struct Overview {
    content: Mutex<wire::Overview>,
    latest: watch::Sender<Latest>,
}

impl Overview {
    pub(super) fn new() -> Overview {
        let content = wire::Overview { shipped: Definitions::shipped(), ..wire::Overview::default() };
        Overview { content: Mutex::new(content), latest: watch::Sender::default() }
    }

    pub(super) fn subscribe(&self) -> watch::Receiver<Latest> {
        self.latest.subscribe()
    }

    /// The summaries of all rooms.
    pub(super) fn rooms(&self) -> Vec<RoomSummary> {
        super::lock(&self.content).rooms.clone()
    }

    pub(super) fn set_definitions(&self, definitions: &Definitions) {
        self.change(|content| content.definitions = definitions.list());
    }

    pub(super) fn set_room(&self, summary: RoomSummary) {
        self.change(|wire::Overview { rooms, .. }| match rooms.iter_mut().find(|room| room.code == summary.code) {
            Some(room) => *room = summary,
            None => rooms.push(summary),
        });
    }

    pub(super) fn remove_room(&self, code: &str) {
        self.change(|content| content.rooms.retain(|room| room.code != code));
    }

    /// Also prints it, unless it is in the list already.
    pub(super) fn warn(&self, warning: &Notice) {
        let is_new = self.change(|content| {
            if content.warnings.contains(&warning.text) {
                return false;
            }
            content.warnings.push(warning.text.clone());
            content.warning_kinds.push(warning.kind.clone());
            if content.warnings.len() > WARNINGS {
                remove_warning(content, 0);
            }
            true
        });
        if is_new {
            let line = format!("warning: {warning}");
            let (printed, is_printed) = mpsc::channel();
            drop(std::thread::Builder::new().spawn(move || {
                output::report(line);
                printed.send(())
            }));
            is_printed.recv_timeout(PRINT_TIME).unwrap_or_default();
        }
    }

    pub(super) fn withdraw(&self, warning: &Notice) {
        self.change(|content| {
            if let Some(index) = content.warnings.iter().position(|old| *old == warning.text) {
                remove_warning(content, index);
            }
        });
    }

    fn change<T>(&self, change: impl FnOnce(&mut wire::Overview) -> T) -> T {
        let content = &mut *super::lock(&self.content);
        let result = change(content);
        for definition in &mut content.definitions {
            definition.state = state_of(definition, &content.rooms);
        }
        let mut latest = self.latest.borrow().clone();
        push::update(&mut latest.messages[0], &Push::Overview(content.clone()));
        self.latest.send_replace(latest);
        result
    }
}

fn remove_warning(content: &mut wire::Overview, index: usize) {
    content.warnings.remove(index);
    content.warning_kinds.remove(index);
}

/// The state of an applied definition follows from those of its rooms.
fn state_of(definition: &wire::Definition, rooms: &[RoomSummary]) -> RoomState {
    // A shipped definition of the same name has no revision, and one that was removed had its own.
    let is_its_source = |source: &Source| {
        let is_played = |one: &wire::Revision| Some(one.revision) == source.revision && one.id == source.id;
        source.name == definition.name && definition.revisions.iter().any(is_played)
    };
    let is_its_room = |room: &&RoomSummary| room.definition.as_ref().is_some_and(is_its_source);
    let has_room = |state: &RoomState| rooms.iter().filter(is_its_room).any(|room| room.state == *state);
    [RoomState::Running, RoomState::Pending, RoomState::Stopped].into_iter().find(has_room).unwrap_or_default()
}
