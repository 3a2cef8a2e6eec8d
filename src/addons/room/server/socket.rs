//! One WebSocket, from `hello` to `bye`. It carries out one command at a time, and waits for no other client.
//!
//! A browser can set no header of a WebSocket but its subprotocols, so the credential travels there, and stays out of
//! the address that a proxy would log. After the greeting, one loop sends the states that have changed, and waits for
//! the next of four things: a request, a new state, the time for a ping, or the end of the room server.

use std::convert::Infallible;
use std::sync::Arc;

use axum::extract::ws::{Message, WebSocket, WebSocketUpgrade};
use axum::http::HeaderMap;
use axum::http::header::SEC_WEBSOCKET_PROTOCOL;
use axum::response::Response;
use tokio::sync::{Semaphore, watch};
use tokio::time::{Instant, MissedTickBehavior, interval_at, sleep, timeout, timeout_at};

use super::address::Location;
use super::push::{self, Latest};
use super::room_thread::{Role, RoomHandle};
use super::{RoomServer, commands, limits};
use crate::addons::room::notice::notice;
use crate::addons::room::wire::{self, Bye, ByeReason, Hello, PROTOCOL, Push};

/// A room stores the token of each participant, so a client must not choose a long one.
const TOKEN_LENGTH: usize = 64;

struct Client {
    role: Role,
    /// None for the overview.
    room: Option<RoomHandle>,
    has_ticket: bool,
}

/// A client that is refused gets its WebSocket all the same, because a page cannot read the status of a failed one.
pub(super) fn upgrade(
    server: Arc<RoomServer>,
    upgrade: WebSocketUpgrade,
    headers: &HeaderMap,
    code: Option<&str>,
    from: Location,
) -> Response {
    let offered =
        headers.get_all(SEC_WEBSOCKET_PROTOCOL).iter().flat_map(|list| list.to_str().unwrap_or("").split(','));
    let offered: Vec<&str> = offered.map(str::trim).collect();
    let client = identify(&server, &offered, code, from);
    let size = match &client {
        Ok(Client { role: Role::Presenter, .. }) => limits::PRESENTER_MESSAGE_BYTES,
        _ => limits::GUEST_MESSAGE_BYTES,
    };
    let version = offered.iter().find(|name| name.starts_with("raft-room-")).map(|name| name.to_string());
    let upgrade = upgrade.protocols(version).max_message_size(size).max_frame_size(size);
    let stopping = server.stopping.subscribe();
    upgrade.read_buffer_size(limits::GUEST_MESSAGE_BYTES).write_buffer_size(0).on_upgrade(async move |mut socket| {
        let last = match client {
            Ok(client) => serve_client(&server, &client, &mut socket, stopping.clone()).await,
            Err(refusal) => Some(refusal),
        };
        drop(timeout(limits::BYE_TIME, close(&server, socket, last)).await);
        // The room server ends when the last of these is gone.
        drop(stopping);
    })
}

fn identify(server: &RoomServer, offered: &[&str], code: Option<&str>, from: Location) -> Result<Client, Bye> {
    if !offered.contains(&PROTOCOL) {
        return Err(Bye::new(
            ByeReason::Version,
            "the server runs a different version: reload the page, or use the same CLI version as the server",
        ));
    }
    let room =
        code.map(|code| server.rooms.find(code)).transpose().map_err(|why| Bye::new(ByeReason::NoRoom, why.text))?;
    let credential = offered.iter().find_map(|name| name.split_once('.'));
    let role = match credential {
        Some(("key", key)) if server.access.is_key(key) => Role::Presenter,
        Some(("ticket", ticket)) if server.access.redeem(ticket, from) => Role::Presenter,
        Some(("ticket", _)) => {
            return Err(Bye::wrong_key(notice!(
                "presenter.link-used"(),
                "this link has already been used, has expired, or works only on the server's computer: run `steer \
                 --link` for a new one"
            )));
        }
        Some(("participant", token)) if room.is_some() && (1..=TOKEN_LENGTH).contains(&token.len()) => {
            Role::Participant(token.to_string())
        }
        None if room.is_some() => Role::Screen,
        Some(("key", _)) => {
            return Err(Bye::wrong_key(notice!("presenter.wrong-key"(), "wrong presenter key for this server")));
        }
        _ => return Err(Bye::wrong_key(notice!("presenter.needs-key"(), "this requires the presenter key"))),
    };
    Ok(Client { role, room, has_ticket: matches!(credential, Some(("ticket", _))) })
}

/// Returns the last message, unless the connection is lost.
async fn serve_client(
    server: &Arc<RoomServer>,
    client: &Client,
    socket: &mut WebSocket,
    mut stopping: watch::Receiver<bool>,
) -> Option<Bye> {
    let places = match client.role {
        Role::Presenter => vec![],
        Role::Participant(_) => vec![&server.guests],
        Role::Screen => vec![&server.guests, &server.screens],
    };
    let Ok(_places) = places.into_iter().map(Semaphore::try_acquire).collect::<Result<Vec<_>, _>>() else {
        return Some(Bye::new(ByeReason::Full, "the server has reached its connection limit"));
    };
    let too_late = async {
        drop(stopping.wait_for(|is_stopping| *is_stopping).await);
        sleep(limits::FINISH_TIME).await;
    };
    let last = tokio::select! {
        Err(last) = exchange_messages(server, client, socket) => last,
        () = too_late => Some(shutdown()),
    };
    client.room.iter().for_each(RoomHandle::wake);
    last
}

fn hello(server: &RoomServer, client: &Client) -> Hello {
    let role = match client.role {
        Role::Presenter => wire::Role::Presenter,
        Role::Participant(_) => wire::Role::Participant,
        Role::Screen => wire::Role::Screen,
    };
    // Finding it blocks this thread, and a whole class arrives at once.
    let url = (!matches!(client.role, Role::Participant(_))).then(|| server.address.url());
    Hello { role, url, key: client.has_ticket.then(|| server.access.key.clone()) }
}

fn shutdown() -> Bye {
    Bye::new(ByeReason::Shutdown, "the server has shut down, and its rooms will resume when it restarts")
}

async fn exchange_messages(
    server: &Arc<RoomServer>,
    client: &Client,
    socket: &mut WebSocket,
) -> Result<Infallible, Option<Bye>> {
    let mut latest = match &client.room {
        Some(room) => room.join(client.role.clone()).await.map_err(|why| Bye::new(ByeReason::Closed, why.text))?,
        None => server.rooms.overview.subscribe(),
    };
    send(server, socket, push::text(&Push::Hello(hello(server, client)))).await?;

    let mut sent = Latest::default();
    let mut stopping = server.stopping.subscribe();
    let mut heard = Instant::now();
    let mut used_until = Instant::now();
    let mut pings = interval_at(heard + server.times.ping, server.times.ping);
    pings.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        catch_up(server, socket, &mut latest, &mut sent).await?;
        if *stopping.borrow_and_update() {
            return Err(Some(shutdown()));
        }
        let message = tokio::select! {
            message = timeout_at(heard + server.times.silent, socket.recv()) => match message {
                Ok(message) => message.ok_or(None)?.map_err(too_large)?,
                Err(_) => return Err(Some(Bye::new(ByeReason::Slow, "this client has sent nothing for a minute"))),
            },
            _ = stopping.changed() => continue,
            changed = latest.changed() => match changed {
                Ok(()) => continue,
                Err(_) => return Err(Some(Bye::new(ByeReason::NoRoom, "this room no longer exists"))),
            },
            _ = pings.tick() => {
                send(server, socket, Message::Ping(Default::default())).await?;
                continue;
            }
        };
        if client.role != Role::Presenter {
            count_message(&mut used_until)?;
        }
        if let Message::Text(_) | Message::Binary(_) = message {
            let reply = commands::answer(server, &client.role, client.room.as_ref(), &message.into_data()).await;
            // So a client that has the reply also has the effect.
            catch_up(server, socket, &mut latest, &mut sent).await?;
            send(server, socket, push::text(&Push::Reply(reply))).await?;
        }
        heard = Instant::now();
    }
}

/// Sends the messages that have changed.
async fn catch_up(
    server: &RoomServer,
    socket: &mut WebSocket,
    latest: &mut watch::Receiver<Latest>,
    sent: &mut Latest,
) -> Result<(), Option<Bye>> {
    let old = std::mem::replace(sent, latest.borrow_and_update().clone());
    if sent.is_replaced {
        return Err(Some(Bye::new(ByeReason::Replaced, "this room is open in too many other tabs")));
    }
    for (old, new) in old.messages.iter().zip(&sent.messages) {
        if let Some(message) = new.as_deref()
            && !push::is_same(old, new)
        {
            send(server, socket, message.clone()).await?;
        }
    }
    Ok(())
}

async fn send(server: &RoomServer, socket: &mut WebSocket, message: Message) -> Result<(), Option<Bye>> {
    let sent = timeout(server.times.send, socket.send(message)).await;
    sent.map_err(|_| Bye::new(ByeReason::Slow, "this connection is too slow"))?.map_err(|_| None)
}

fn too_large(error: axum::Error) -> Option<Bye> {
    use tungstenite::error::{CapacityError, Error};
    match *error.into_inner().downcast().ok()? {
        Error::Capacity(CapacityError::MessageTooLong { max_size, .. }) => {
            Some(Bye::new(ByeReason::Flood, format!("the message is too large: the limit is {} KB", max_size >> 10)))
        }
        _ => None,
    }
}

async fn close(server: &RoomServer, mut socket: WebSocket, last: Option<Bye>) -> Result<(), axum::Error> {
    let Some(last) = last else { return Ok(()) };
    socket.send(push::text(&Push::Bye(last))).await?;
    socket.send(Message::Close(None)).await?;
    // Closing with unread input resets the connection, and the client may then lose the last message.
    if let Ok(_place) = server.closing.try_acquire() {
        while let Some(Ok(_)) = socket.recv().await {}
    }
    Ok(())
}

/// A leaky bucket. `used_until` is the time until which the messages so far have used up the allowance.
fn count_message(used_until: &mut Instant) -> Result<(), Bye> {
    let now = Instant::now();
    *used_until = now.max(*used_until) + limits::MESSAGE_TIME;
    if *used_until > now + limits::MESSAGE_TIME * limits::BURST {
        return Err(Bye::new(ByeReason::Flood, "this client has sent too many messages"));
    }
    Ok(())
}
