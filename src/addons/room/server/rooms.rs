//! The definitions and rooms of a room server. All that changes them blocks, and takes its turn at one lock.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::{Arc, Mutex};

use super::limits::ROOMS;
use super::lock;
use super::overview::Overview;
use super::room_thread::{Origin, RoomHandle};
use super::store::Store;
use crate::addons::room::Room;
use crate::addons::room::definitions::{Definitions, Program};
use crate::addons::room::notice::{Notice, notice};
use crate::addons::room::wire::{Applied, File, RoomState, RoomSummary};
use crate::host::net::random_hex;

/// No vowels, which could form words, and nothing that looks alike: 0 and O, 1 and L, 2 and Z, 5 and S, 6 and G, 8 and
/// B.
const CODE_CHARACTERS: &[u8] = b"CDFHJKMNPQRTVWX3479";
/// Short enough to type from a projector. It gives 130,321 codes for at most [`ROOMS`] rooms.
const CODE_LENGTH: usize = 4;
/// In characters. A name is one line in the overview.
const NAME_LENGTH: usize = 80;

pub(super) struct Rooms {
    pub store: Arc<Store>,
    pub overview: Arc<Overview>,
    definitions: Mutex<Definitions>,
    /// By their codes. Nobody holds this lock for long.
    handles: Mutex<BTreeMap<String, RoomHandle>>,
}

/// The codes of the rooms of one definition that have not stopped.
#[derive(Default)]
pub(super) struct RunningRooms {
    /// Of the rooms that have its latest revision, the one that was used last.
    pub current: Option<String>,
    /// The rooms that have an earlier revision.
    pub outdated: Vec<String>,
}

impl Rooms {
    /// Lets the saved rooms go on. Also returns the presenter's key.
    pub(super) fn open(folder: &Path) -> Result<(Rooms, String), String> {
        let (store, loaded) = Store::open(folder)?;
        let store = Arc::new(store);
        let overview = Arc::new(Overview::new());
        let mut handles = BTreeMap::new();
        overview.set_definitions(&loaded.definitions);
        loaded.warnings.iter().for_each(|warning| overview.warn(warning));
        for (code, saved) in loaded.rooms {
            match RoomHandle::spawn(
                &code,
                Origin::Restored,
                move || Room::restore(&saved),
                store.clone(),
                overview.clone(),
            ) {
                Ok(handle) => drop(handles.insert(code, handle)),
                Err(why) => overview.warn(&store.unrestored(&code, &why.text)),
            }
        }
        Ok((
            Rooms { store, overview, definitions: Mutex::new(loaded.definitions), handles: Mutex::new(handles) },
            loaded.key,
        ))
    }

    pub(super) fn find(&self, code: &str) -> Result<RoomHandle, Notice> {
        let handle = lock(&self.handles).get(&code.to_ascii_uppercase()).cloned();
        handle.ok_or_else(|| {
            notice!("presenter.no-room"(code = format!("{code:.20}")), "there is no room with the code `{code}`")
        })
    }

    pub(super) fn apply(&self, files: &[File]) -> Result<Applied, Notice> {
        let mut definitions = lock(&self.definitions);
        let (new, applied) = definitions.apply(files)?;
        if applied.created + applied.updated > 0 {
            self.store.save_definitions(&new)?;
            self.overview.set_definitions(&new);
            *definitions = new;
        }
        Ok(applied)
    }

    /// Removes a definition. Its rooms have their own copy.
    pub(super) fn delete(&self, name: &str) -> Result<(), Notice> {
        let mut definitions = lock(&self.definitions);
        let new = definitions.without(name)?;
        self.store.save_definitions(&new)?;
        self.overview.set_definitions(&new);
        *definitions = new;
        Ok(())
    }

    pub(super) fn text(&self, name: &str, revision: Option<u64>) -> Result<String, Notice> {
        lock(&self.definitions).text(name, revision)
    }

    /// The rooms of this definition that have not stopped.
    pub(super) fn running(&self, definition: &str) -> Result<RunningRooms, Notice> {
        let newest = lock(&self.definitions).source(definition)?;
        let mut running = RunningRooms::default();
        let mut current = Vec::new();
        for room in self.overview.rooms().into_iter().filter(|room| room.state != RoomState::Stopped) {
            let Some(source) = room.definition.filter(|source| source.name == newest.name) else { continue };
            // Only an upgrade changes the ID of a shipped definition, and that must not leave a class behind.
            let are_both_shipped = source.revision.is_none() && newest.revision.is_none();
            if are_both_shipped || source == newest {
                current.push(room.code);
            } else {
                running.outdated.push(room.code);
            }
        }
        // Earlier releases opened a second room after an upgrade, and the first may have been idle ever since.
        running.current = current.into_iter().max_by_key(|code| self.store.room_saved_at(code));
        Ok(running)
    }

    /// Starts a room and returns its code. Without a `definition`, it has only the cluster of the class. Without a
    /// `name`, it is named after its definition.
    pub(super) fn start(
        &self,
        definition: Option<&str>,
        revision: Option<u64>,
        name: Option<&str>,
    ) -> Result<String, Notice> {
        // Held until the end, so that two rooms that start at once can't get the same name or code.
        let definitions = lock(&self.definitions);
        let program = match definition {
            Some(definition) => definitions.program(definition, revision)?,
            None => Program::default(),
        };
        let rooms = self.overview.rooms();
        if rooms.len() >= ROOMS {
            return Err(notice!(
                "presenter.too-many-rooms"(limit = ROOMS),
                "too many rooms: the limit is {limit}, so remove a stopped room with `steer`"
            ));
        }
        let name = match name.map(str::trim) {
            None | Some("") => default_name(&program, &rooms),
            Some(name) => {
                check_name(name, &rooms)?;
                name.to_string()
            }
        };

        let code = self.unused_code();
        let room_code = code.clone();
        let make_room = move || Room::new(&room_code, &name, program);
        let handle = RoomHandle::spawn(&code, Origin::New, make_room, self.store.clone(), self.overview.clone())?;
        lock(&self.handles).insert(code.clone(), handle);
        Ok(code)
    }

    fn unused_code(&self) -> String {
        loop {
            let code = random_code();
            // A room that couldn't be restored has a file but no handle, and that file must not be overwritten.
            let is_taken = self.store.has_room(&code) || self.find(&code).is_ok();
            if !is_taken {
                return code;
            }
        }
    }

    /// The file goes last, because the room saves it again if somebody joins.
    pub(super) fn remove(&self, code: &str) -> Result<(), Notice> {
        let _turn = lock(&self.definitions);
        let handle = self.find(code)?;
        let code = code.to_ascii_uppercase();
        lock(&self.handles).remove(&code);
        handle.end();
        self.overview.remove_room(&code);
        self.store.remove_room(&code)
    }
}

/// Checks that `name` is one short line, and that none of the `rooms` has it.
fn check_name(name: &str, rooms: &[RoomSummary]) -> Result<(), String> {
    if name.chars().count() > NAME_LENGTH || name.contains(char::is_control) {
        return Err(format!("invalid room name: expected one line of at most {NAME_LENGTH} characters"));
    }
    if let Some(owner) = rooms.iter().find(|room| room.name == name) {
        return Err(format!("the name `{name}` is taken by room {}: choose another one", owner.code));
    }
    Ok(())
}

/// The first of `NAME`, `NAME-2`, `NAME-3` and so on that none of the `rooms` has, where `NAME` is the definition's.
fn default_name(program: &Program, rooms: &[RoomSummary]) -> String {
    let base = program.source.as_ref().map_or("class", |source| &source.name);
    let mut name = base.to_string();
    let mut number = 1;
    while rooms.iter().any(|room| room.name == name) {
        number += 1;
        name = format!("{base}-{number}");
    }
    name
}

fn random_code() -> String {
    let mut number = usize::from_str_radix(&random_hex(4), 16).expect("these are hex digits");
    let mut next = || {
        number /= CODE_CHARACTERS.len();
        char::from(CODE_CHARACTERS[number % CODE_CHARACTERS.len()])
    };
    (0..CODE_LENGTH).map(|_| next()).collect()
}
