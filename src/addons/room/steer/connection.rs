//! Talks to the room server on a thread of its own, so that the keyboard works whatever the network does.

use std::collections::BTreeMap;
use std::sync::mpsc::{Receiver, Sender};
use std::time::{Duration, Instant};

use super::app::News;
use crate::addons::room::client::{Connection, ConnectionError, ServerArgs};
use crate::addons::room::wire::{Command, Received, Request};
use crate::sim::Refused;

/// How long a command may wait for its turn to be sent.
const POLL: Duration = Duration::from_millis(30);
/// After this much silence the room server gets a ping.
const SILENCE: Duration = Duration::from_secs(2);
/// Without an answer in this time it counts as lost. A ping waits for the commands before it.
const PING_TIME: Duration = Duration::from_secs(8);

/// The time before each attempt to connect again. It starts short for a room server that only restarts, and stops
/// growing so that one which comes back later is still found soon.
fn backoff() -> impl Iterator<Item = Duration> {
    [250, 500, 1_000, 2_000].into_iter().chain(std::iter::repeat(4_000)).map(Duration::from_millis)
}

/// Passes commands to the room server and its messages back, and reconnects whenever the room server is lost. Runs
/// until nobody reads the news.
pub(super) fn stay_connected(
    server: &ServerArgs,
    mut connection: Connection,
    commands: &Receiver<Request>,
    news: &Sender<News>,
) {
    let mut waits = backoff();
    loop {
        let mut unanswered = BTreeMap::new();
        let start = Instant::now();
        let Err(mut error) = exchange(connection, commands, news, &mut unanswered) else { return };
        // A room server that accepts a connection only to end it must not be asked ever faster.
        if start.elapsed() > SILENCE {
            waits = backoff();
        }
        connection = loop {
            let wait = waits.next().unwrap_or_default();
            if news.send(News::Lost(format!("Disconnected; reconnecting. Reason: {error}"))).is_err() {
                return;
            }
            std::thread::sleep(wait);
            for command in std::mem::take(&mut unanswered).into_values().chain(commands.try_iter()) {
                let why = "the server did not respond, so the command may or may not have taken effect";
                drop(news.send(News::Reply(command, Err(why.to_string()))));
            }
            match server.connect() {
                Ok(connection) => break connection,
                Err(latest) => error = latest,
            }
        };
    }
}

/// Passes commands and news on, until the room server is lost or nobody reads the news.
fn exchange(
    mut connection: Connection,
    commands: &Receiver<Request>,
    news: &Sender<News>,
    unanswered: &mut BTreeMap<u64, Request>,
) -> Result<(), ConnectionError> {
    let mut heard = Instant::now();
    let mut pinged = None::<Instant>;
    loop {
        for command in commands.try_iter() {
            let sent = connection.send(command.clone());
            // A command that couldn't be sent is recorded too, under the unused ID 0, so that it gets its error reply.
            unanswered.insert(*sent.as_ref().unwrap_or(&0), command);
            sent?;
        }
        let Some(message) = connection.receive(POLL)? else {
            if pinged.is_some_and(|pinged| pinged.elapsed() > PING_TIME) {
                return Err(Refused(format!("the room server at {} is not responding", connection.url)).into());
            } else if pinged.is_none() && heard.elapsed() > SILENCE {
                connection.send(Request::new(Command::Ping))?;
                pinged = Some(Instant::now());
            }
            continue;
        };
        heard = Instant::now();
        pinged = None;
        let update = match message {
            Received::Overview(overview) => News::Overview(overview),
            Received::Reply(reply) => {
                let Some(request) = unanswered.remove(&reply.id) else { continue };
                News::Reply(request, reply.outcome())
            }
            Received::Bye(bye) => return Err(Refused(bye.text).into()),
            Received::Hello | Received::Other => continue,
        };
        if news.send(update).is_err() {
            return Ok(());
        }
    }
}
