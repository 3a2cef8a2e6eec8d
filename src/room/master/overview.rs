//! What presenters see of the whole master: definitions, rooms and warnings.

use std::sync::{Mutex, mpsc};
use std::time::Duration;

use serde::Serialize;
use serde_json::{Value, json};
use tokio::sync::watch;

use super::push::{self, Latest};
use crate::host::output;
use crate::room::definitions::Definitions;

/// A further warning replaces the oldest one.
const WARNINGS: usize = 20;
/// How long a room waits for standard error, which blocks while a pipe is full or the user holds the terminal.
const PRINT_TIME: Duration = Duration::from_millis(500);

pub(super) struct Overview {
    content: Mutex<Content>,
    latest: watch::Sender<Latest>,
}

#[derive(Default, Serialize)]
#[serde(tag = "type", rename = "overview")]
struct Content {
    definitions: Value,
    shipped: Value,
    rooms: Vec<Value>,
    warnings: Vec<String>,
}

impl Overview {
    pub(super) fn new() -> Overview {
        let content = Content { shipped: json!(Definitions::shipped()), ..Content::default() };
        Overview { content: Mutex::new(content), latest: watch::Sender::default() }
    }

    pub(super) fn subscribe(&self) -> watch::Receiver<Latest> {
        self.latest.subscribe()
    }

    /// The summaries of all rooms.
    pub(super) fn rooms(&self) -> Vec<Value> {
        super::lock(&self.content).rooms.clone()
    }

    pub(super) fn set_definitions(&self, definitions: &Definitions) {
        self.change(|content| content.definitions = definitions.list(|_| ()));
    }

    pub(super) fn set_room(&self, summary: Value) {
        self.change(|Content { rooms, .. }| match rooms.iter_mut().find(|room| room["code"] == summary["code"]) {
            Some(room) => *room = summary,
            None => rooms.push(summary),
        });
    }

    pub(super) fn remove_room(&self, code: &str) {
        self.change(|content| content.rooms.retain(|room| room["code"] != code));
    }

    /// Also prints it, unless it is in the list already.
    pub(super) fn warn(&self, warning: &str) {
        let is_new = self.change(|Content { warnings, .. }| {
            let is_new = !warnings.iter().any(|old| old == warning);
            warnings.extend(is_new.then(|| warning.to_string()));
            warnings.drain(..warnings.len().saturating_sub(WARNINGS));
            is_new
        });
        if is_new {
            let (line, (printed, is_printed)) = (format!("warning: {warning}"), mpsc::channel());
            drop(std::thread::Builder::new().spawn(move || {
                output::report(line);
                printed.send(())
            }));
            is_printed.recv_timeout(PRINT_TIME).unwrap_or_default();
        }
    }

    pub(super) fn withdraw(&self, warning: &str) {
        self.change(|content| content.warnings.retain(|old| old != warning));
    }

    fn change<T>(&self, change: impl FnOnce(&mut Content) -> T) -> T {
        let content = &mut *super::lock(&self.content);
        let result = change(content);
        for definition in content.definitions.as_array_mut().into_iter().flatten() {
            let has_room = |state: &&str| {
                content.rooms.iter().any(|room| {
                    let source = &room["definition"];
                    // A shipped definition of the same name has no revision.
                    room["state"] == *state && source["name"] == definition["name"] && !source["revision"].is_null()
                })
            };
            definition["state"] =
                ["running", "pending", "stopped"].into_iter().find(has_room).unwrap_or("pending").into();
        }
        let mut latest = self.latest.borrow().clone();
        push::update(&mut latest.messages[0], content);
        self.latest.send_replace(latest);
        result
    }
}
