//! Carries out one request of a client. www/room/protocol.d.ts describes them.

use std::sync::Arc;

use serde::Deserialize;
use serde_json::{Value, json};

use super::Context;
use super::room_thread::{Outcome, Role, RoomHandle};
use crate::room::definitions::File;
use crate::room::{Command, Sender};

#[derive(Deserialize)]
#[serde(tag = "do", rename_all = "lowercase")]
enum MasterCommand {
    Apply { files: Vec<File> },
    Start { definition: Option<String>, revision: Option<u64>, name: Option<String> },
    Remove { room: String },
    Definition { name: String, revision: Option<u64> },
    Link,
}

fn unreadable(error: serde_json::Error) -> String {
    format!("the command cannot be read: {:.300}", error.to_string())
}

/// `own`: the room of the client's socket.
pub(super) async fn carry_out(master: &Arc<Context>, role: &Role, own: Option<&RoomHandle>, request: Value) -> Outcome {
    match request["do"].as_str() {
        None => return Err("the command cannot be read: expected a JSON object with `id` and `do`".to_string()),
        Some("ping") => return Ok(Value::Null),
        Some("apply" | "start" | "remove" | "definition" | "link") => {
            return match role {
                Role::Presenter => {
                    for_master(master.clone(), serde_json::from_value(request).map_err(unreadable)?).await
                }
                _ => Err("only the presenter may do that".to_string()),
            };
        }
        Some(_) => {}
    }
    let room = match request["room"].as_str().filter(|_| *role == Role::Presenter) {
        Some(code) => master.rooms.find(code)?,
        None => own.ok_or("this command needs `room`, the code of a room")?.clone(),
    };
    let sender = role.clone();
    room.ask(role.clone(), move |room| {
        let sender = match &sender {
            Role::Presenter => Sender::Presenter,
            Role::Participant(token) => Sender::Participant(token),
            Role::Screen => Sender::Screen,
        };
        room.command(sender, Command::deserialize(&request).map_err(unreadable)?)
    })
    .await
}

async fn for_master(master: Arc<Context>, command: MasterCommand) -> Outcome {
    if let MasterCommand::Remove { room: code } = &command
        && master.rooms.find(code)?.ask(Role::Presenter, |room| Ok(room.is_stopped().into())).await? != true
    {
        return Err(format!("room {code} has not stopped: stop it first"));
    }
    let work = move || {
        Ok(match command {
            MasterCommand::Apply { files } => json!(master.rooms.apply(&files)?),
            MasterCommand::Start { definition, revision, name } => {
                json!({ "code": master.rooms.start(definition.as_deref(), revision, name.as_deref())? })
            }
            MasterCommand::Remove { room } => json!(master.rooms.remove(&room)?),
            MasterCommand::Definition { name, revision } => json!(master.rooms.text(&name, revision)?),
            MasterCommand::Link => {
                json!(format!("{}room/steer.html#ticket={}", master.address.url(), master.access.new_ticket(false)))
            }
        })
    };
    tokio::task::spawn_blocking(work).await.map_err(|panic| format!("internal error: {panic}"))?
}
