//! Carries out one request of a client: at the room server itself, or on the thread of a room.

use std::sync::Arc;

use serde::Deserialize;
use serde_json::{Value, json};

use super::RoomServer;
use super::address::Location;
use super::room_thread::{CommandResult, Role, RoomHandle, internal_error};
use crate::addons::room::Sender;
use crate::addons::room::notice::{Notice, notice};
use crate::addons::room::wire::{Command, Reply, Request, Started};

fn needs_room() -> Notice {
    Notice::untranslated("missing `room`: this command needs a room code")
}

/// `own` is the room of the client's socket.
pub(super) async fn answer(server: &Arc<RoomServer>, role: &Role, own: Option<&RoomHandle>, message: &[u8]) -> Reply {
    match serde_json::from_slice::<Request>(message) {
        Ok(request) => Reply::new(request.id.unwrap_or(0), carry_out(server, role, own, request).await),
        // The error can quote a name of any length.
        Err(error) => Reply::new(id_in(message), Err(format!("invalid command: {:.300}", error.to_string()).into())),
    }
}

/// The ID of a request that cannot be read as a whole. Its sender waits for a reply with it.
fn id_in(message: &[u8]) -> u64 {
    #[derive(Deserialize)]
    struct Numbered {
        id: u64,
    }
    serde_json::from_slice(message).map_or(0, |Numbered { id }| id)
}

async fn carry_out(server: &Arc<RoomServer>, role: &Role, own: Option<&RoomHandle>, request: Request) -> CommandResult {
    let Request { room: code, command, .. } = request;
    match command {
        Command::Ping => Ok(Value::Null),
        Command::Apply { files } => {
            run_for_presenter(server, role, move |server| Ok(json!(server.rooms.apply(&files)?))).await
        }
        Command::Start { definition, revision, name } => {
            let start = move |server: &RoomServer| server.rooms.start(definition.as_deref(), revision, name.as_deref());
            run_for_presenter(server, role, move |server| Ok(json!(Started { code: start(server)? }))).await
        }
        Command::Remove => remove(server, role, code).await,
        Command::Delete { name } => {
            run_for_presenter(server, role, move |server| server.rooms.delete(&name).map(|()| Value::Null)).await
        }
        Command::Definition { name, revision } => {
            run_for_presenter(server, role, move |server| Ok(server.rooms.text(&name, revision)?.into())).await
        }
        Command::Link => run_for_presenter(server, role, |server| Ok(link(server).into())).await,
        command => {
            // Only a presenter may address a room other than the one that the connection has joined.
            let room = match code {
                Some(code) if *role == Role::Presenter => server.rooms.find(&code)?,
                _ => own.ok_or_else(needs_room)?.clone(),
            };
            in_room(&room, role, command).await
        }
    }
}

async fn in_room(room: &RoomHandle, role: &Role, command: Command) -> CommandResult {
    let sender = role.clone();
    room.ask(role.clone(), move |room| {
        let sender = match &sender {
            Role::Presenter => Sender::Presenter,
            Role::Participant(token) => Sender::Participant(token),
            Role::Screen => Sender::Screen,
        };
        room.command(sender, command.clone())
    })
    .await
}

fn check_presenter(role: &Role) -> Result<(), Notice> {
    if *role == Role::Presenter { Ok(()) } else { Err(Notice::untranslated("only the presenter can do this")) }
}

/// Does work for the presenter. It may block, so it leaves the thread of the sockets.
async fn run_for_presenter(
    server: &Arc<RoomServer>,
    role: &Role,
    work: impl FnOnce(&RoomServer) -> CommandResult + Send + 'static,
) -> CommandResult {
    check_presenter(role)?;
    let server = server.clone();
    tokio::task::spawn_blocking(move || work(&server)).await.map_err(|panic| internal_error(&panic))?
}

async fn remove(server: &Arc<RoomServer>, role: &Role, code: Option<String>) -> CommandResult {
    check_presenter(role)?;
    let code = code.ok_or_else(needs_room)?;
    if server.rooms.find(&code)?.ask(Role::Presenter, |room| Ok(room.is_stopped().into())).await? != true {
        return Err(notice!("presenter.still-running"(code), "room {code} is still running: stop it first"));
    }
    run_for_presenter(server, role, move |server| server.rooms.remove(&code).map(|()| Value::Null)).await
}

fn link(server: &RoomServer) -> String {
    format!("{}room/steer.html#ticket={}", server.address.url(), server.access.new_ticket(Location::Anywhere))
}
