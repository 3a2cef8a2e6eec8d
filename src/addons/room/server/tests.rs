//! Tests that need a fault inside the room server, or shorter time limits. All others are in tests/addons/room/.

use std::io::{ErrorKind, Read, Write};
use std::net::TcpStream;
use std::time::Duration;

use serde_json::{Value, json};
use tempfile::TempDir;
use tokio::sync::oneshot;
use tungstenite::{ClientRequestBuilder, Message, WebSocket};

use super::limits::{TIMES, Times};
use super::room_thread::{CommandResult, Role, RoomHandle};
use super::*;
use crate::addons::room::definitions::Definitions;
use crate::addons::room::{Room, Sender};
use crate::host::site::Files;

/// A room server on a thread of its own, with one room.
struct Running {
    server: Arc<RoomServer>,
    code: String,
    stop: oneshot::Sender<()>,
    thread: std::thread::JoinHandle<()>,
    _folder: TempDir,
}

fn runtime() -> tokio::runtime::Runtime {
    tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap()
}

impl Running {
    fn start(times: Times) -> Running {
        let folder = TempDir::new().unwrap();
        let runtime = runtime();
        let (stop, stopped) = oneshot::channel();
        let (rooms, key) = Rooms::open(folder.path()).unwrap();
        let code = rooms.start(Some("ten_minutes"), None, None).unwrap();
        let listener = runtime.block_on(async { http::listen((Ipv4Addr::LOCALHOST, 0).into()).unwrap() });
        let address = Address { bound: listener.local_addr().unwrap(), public: None };
        let server =
            Arc::new(RoomServer { times, ..RoomServer::new(rooms, key, address, Site::new(Files::new()), 10) });
        let copy = server.clone();
        let thread =
            std::thread::spawn(move || runtime.block_on(copy.serve(listener, 10, async { drop(stopped.await) })));
        Running { server, code, stop, thread, _folder: folder }
    }

    fn room(&self) -> RoomHandle {
        self.server.rooms.find(&self.code).unwrap()
    }

    fn stream(&self) -> TcpStream {
        let stream = TcpStream::connect(self.server.address.bound).unwrap();
        stream.set_read_timeout(Some(Duration::from_secs(60))).unwrap();
        stream
    }

    fn connect(&self, credential: &str) -> WebSocket<TcpStream> {
        let url = format!("ws://{}/api/socket?room={}", self.server.address.bound, self.code);
        let request = ClientRequestBuilder::new(url.parse().unwrap()).with_sub_protocol("raft-room-1");
        let mut socket = tungstenite::client(request.with_sub_protocol(credential), self.stream()).unwrap().0;
        wait_for(&mut socket, "room");
        socket
    }

    fn await_no_sockets(&self) {
        let is_reached = |_| {
            std::thread::sleep(Duration::from_millis(10));
            self.server.stopping.receiver_count() == 0
        };
        assert!((0..6000).any(is_reached));
    }
}

fn wait_for(socket: &mut WebSocket<TcpStream>, kind: &str) -> Value {
    let mut messages = std::iter::repeat_with(|| serde_json::from_slice(&socket.read().unwrap().into_data()));
    messages.find_map(|message| message.ok().filter(|message: &Value| message["type"] == kind)).unwrap()
}

fn open(room: &mut Room, part: i32) -> CommandResult {
    room.command(Sender::Presenter, serde_json::from_value(json!({ "do": "open", "part": part })).unwrap())
}

/// Keeps the room's thread busy until the result is dropped.
fn block(room: RoomHandle) -> std::sync::mpsc::Sender<()> {
    let (release, released) = std::sync::mpsc::channel();
    let (begin, begun) = std::sync::mpsc::channel();
    let work = move |_: &mut Room| Ok(json!([begin.send(()).is_ok(), released.recv().is_ok()]));
    std::thread::spawn(move || runtime().block_on(room.ask(Role::Presenter, work)));
    begun.recv().unwrap();
    release
}

#[test]
fn a_removed_definition_stays_removed_and_its_room_goes_on() {
    let folder = TempDir::new().unwrap();
    let apply = |rooms: &Rooms, text: &str| rooms.apply(&[File { name: "mine".into(), text: text.into() }]).unwrap();
    let (rooms, _) = Rooms::open(folder.path()).unwrap();
    apply(&rooms, "num_nodes = 3");
    let room = rooms.find(&rooms.start(Some("mine"), None, None).unwrap()).unwrap();
    rooms.delete("mine").unwrap();
    assert!(
        rooms.start(Some("mine"), None, None).is_err_and(|why| why.text.contains("unknown scenario or lecture `mine`"))
    );
    runtime().block_on(room.ask(Role::Presenter, |room| open(room, 0))).unwrap();
    room.end();
    drop(rooms);

    // The thread of the room holds the folder until it has ended.
    let reopen = |_| Rooms::open(folder.path()).inspect_err(|_| std::thread::sleep(Duration::from_millis(10))).ok();
    let (rooms, _) = (0..6000).find_map(reopen).unwrap();
    assert_eq!((rooms.overview.rooms()[0].nodes.len(), apply(&rooms, "num_nodes = 4").created), (3, 1));
    let overview = rooms.overview.subscribe().borrow().messages[0].clone().unwrap();
    let overview: Value = serde_json::from_str(overview.to_text().unwrap()).unwrap();
    assert_eq!(overview["definitions"][0]["state"], "pending", "the room is that of the removed one");
}

#[test]
fn a_panic_is_recorded_and_undone_and_the_rest_of_its_batch_counts() {
    let running = Running::start(TIMES);
    let room = running.room();
    let blocked = block(running.room());
    let (before, panicked, after, ()) = runtime().block_on(async {
        tokio::join!(
            room.ask(Role::Presenter, |room| open(room, 1)),
            room.ask(Role::Presenter, |room| panic!("on purpose, after {:?}", open(room, 2))),
            room.ask(Role::Presenter, |room| Ok(room.public())),
            async { drop(blocked) }
        )
    });
    let error = panicked.unwrap_err().text;
    assert!(before.is_ok() && after.unwrap()["part"] == 1 && error.contains("on purpose"), "{error}");
    let overview = running.server.rooms.overview.subscribe().borrow().messages[0].clone().unwrap();
    assert!(overview.to_text().unwrap().contains("on purpose"));
}

#[test]
fn a_room_that_cannot_be_restored_is_left_out_and_keeps_its_file() {
    let folder = TempDir::new().unwrap();
    let mut saved =
        json!(Room::new("KQ7M", "a", Definitions::default().program("partition", None).unwrap()).unwrap().saved());
    saved["program"]["parts"][0]["text"] = "script = 'explode n1'".into();
    Rooms::open(folder.path()).unwrap().0.store.save_room("KQ7M", &saved, 1).unwrap();
    let (rooms, _) = Rooms::open(folder.path()).unwrap();
    let overview = rooms.overview.subscribe().borrow().messages[0].clone().unwrap();
    assert!(rooms.find("KQ7M").is_err() && overview.to_text().unwrap().contains("skipped room KQ7M"), "{overview:?}");
    assert!(rooms.store.has_room("KQ7M"));
}

/// Each test of a time limit shortens only that one, so that no other can end a connection on a slow machine.
const SHORT: Duration = Duration::from_millis(100);

#[test]
fn a_connection_without_a_whole_request_is_closed() {
    let long = Duration::from_secs(3600);
    for times in [Times { header: SHORT, ..TIMES }, Times { header: long, http: SHORT, ..TIMES }] {
        let running = Running::start(times);
        let idle = running.stream();
        let mut halfway = running.stream();
        drop(halfway.write_all(b"GET / HTTP/1.1\r\nHo"));
        for mut stream in [idle, halfway] {
            let end = stream.read_to_end(&mut Vec::new()).map_err(|error| error.kind());
            assert!(matches!(end, Ok(_) | Err(ErrorKind::ConnectionReset)), "{end:?}");
        }
    }
}

#[test]
fn a_silent_client_is_dropped() {
    let running = Running::start(Times { silent: SHORT, ..TIMES });
    assert_eq!(wait_for(&mut running.connect("participant.a"), "bye")["reason"], "slow");
}

#[test]
fn a_quiet_client_gets_pings() {
    let running = Running::start(Times { ping: SHORT, ..TIMES });
    let mut quiet = running.connect("participant.a");
    while !quiet.read().unwrap().is_ping() {}
}

#[test]
fn a_client_that_does_not_read_is_dropped() {
    let running = Running::start(Times { send: SHORT, silent: Duration::from_secs(3600), ..TIMES });
    let text = format!("title = 'Long'\n{}", "# A comment\n".repeat(20_000));
    running.server.rooms.apply(&[File { name: "long".to_string(), text }]).unwrap();
    let mut slow = running.connect(&format!("key.{}", running.server.access.key));
    // This is more than all buffers hold.
    (0..500).for_each(|_| drop(slow.send(Message::text(r#"{"do":"definition","name":"long"}"#))));
    running.await_no_sockets();
}

#[test]
fn a_stuck_room_delays_neither_the_others_nor_the_end() {
    let running = Running::start(TIMES);
    let key = format!("key.{}", running.server.access.key);
    let mut waiting = running.connect(&key);
    let mut other = running.connect(&key);
    let blocked = block(running.room());
    waiting.send(Message::text(r#"{"do":"next"}"#)).unwrap();
    other.send(Message::text(r#"{"do":"start"}"#)).unwrap();
    assert!(wait_for(&mut other, "reply")["result"]["code"].is_string());
    drop(running.stop);
    assert_eq!([&mut waiting, &mut other].map(|socket| wait_for(socket, "bye")["reason"].clone()), ["shutdown"; 2]);
    running.thread.join().unwrap();
    // It would save into a folder that is gone.
    std::mem::forget(blocked);
}

/// This opens no socket.
#[test]
fn on_all_interfaces_it_names_an_address_that_can_be_reached() {
    let address = Address { bound: (Ipv4Addr::UNSPECIFIED, 8090).into(), public: None };
    assert_eq!(address.local_url(), "http://127.0.0.1:8090/");
    assert_eq!(address.url(), address.network_urls().first().cloned().unwrap_or(address.local_url()));
    assert!(address.network_urls().iter().all(|url| !url.contains("//127.") && !url.contains("//0.")));
}
