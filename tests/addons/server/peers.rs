//! The test plays n2 at the port of a real n1. With `FAULTS` set, it sends more frames.

use std::io::{self, Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};

use raft_playground::internals::methods::*;
use raft_playground::kv::{Command, Request};
use raft_playground::raft::{AppendEntries, AppendResult, Base, Content, Entry, InstallSnapshot, Members, Message};
use raft_playground::types::{ClientId, LogIndex, NodeId, Span, Term};
use serde_json::{Value, json};

use crate::common::{Cluster, Node, PATIENCE, reserve_port, temporary_folder, wait_for};
use crate::faults::Random;

/// A record with valid checksums that claims this length.
fn record(length: usize, content: &[u8]) -> Vec<u8> {
    let start = [u32::try_from(length).unwrap(), crc32fast::hash(content)].map(u32::to_le_bytes).concat();
    [&start, &crc32fast::hash(&[&start[..], &[0; 8]].concat()).to_le_bytes()[..], content].concat()
}

fn frame(message: &Message) -> Vec<u8> {
    postcard::to_vec(&(0_u8, message)).unwrap()
}

/// The content of a record with this frame. The other parts give the node no reason to drop it.
fn packet(frame: &[u8]) -> Vec<u8> {
    // No cluster ID, and the highest commit index.
    let trailer = (0xc1_u8, None::<u8>, u64::MAX);
    // The highest term, and no digest that the node would compare.
    let extension = (0xc2_u8, u64::MAX, (LogIndex(0), [0_u8; 8]), None::<u8>);
    [frame, &postcard::to_vec(&(trailer, extension)).unwrap()].concat()
}

/// The greeting of a joining node that knows no members and no cluster ID yet.
pub(crate) fn hello(from: &str, to: &str, addresses: Value) -> Value {
    let mut hello = json!({
        "from": { "node": from, "cluster": "default", "founders": 0 },
        "to": to,
        "committed": [0, []],
        "instance": "0",
        "listens": addresses[from],
    });
    hello["addresses"] = addresses;
    hello
}

/// Greets `node`, and returns the connection and the status code.
pub(crate) fn open_connection(node: &Node, hello: &Value) -> (TcpStream, String) {
    let head = "GET /v1/peer HTTP/1.1\r\nhost: 127.0.0.1\r\nconnection: upgrade\r\nupgrade: raft-playground/1";
    let mut stream = TcpStream::connect(node.address).unwrap();
    stream.set_read_timeout(Some(PATIENCE)).unwrap();
    stream.write_all(format!("{head}\r\nraft-hello: {hello}\r\n\r\n").as_bytes()).unwrap();
    let mut status_line = [0; 12];
    stream.read_exact(&mut status_line).unwrap();
    (stream, String::from_utf8_lossy(&status_line[9..]).into())
}

/// Sends a valid hello and these bytes, and waits until the node has ended the connection.
fn send(node: &Node, own: &TcpListener, bytes: &[u8], is_last: bool) {
    let (mut stream, status) = open_connection(node, &hello("n2", "n1", json!({ "n2": own.local_addr().unwrap() })));
    assert_eq!(status, "101");
    drop(stream.write_all(bytes).and_then(|()| if is_last { stream.shutdown(Shutdown::Write) } else { Ok(()) }));
    // The head and a minute of pings are shorter.
    assert!(io::copy(&mut stream.take(200), &mut io::sink()).unwrap_or(0) < 200, "the connection stays open");
}

/// `init` writes entry 1 in term 1, and the first leader has term 2.
fn append(term: u64, round: u64, prev: u64, contents: Vec<Content>) -> Message {
    let (term, prev_term, commit) = (Term(term), Term(prev.min(2)), LogIndex(prev + 2));
    let entries = contents.into_iter().map(|content| Entry { term, time: Span(0), content }).collect();
    Message::AppendEntries(AppendEntries { term, prev_index: LogIndex(prev), prev_term, entries, commit, round })
}

fn snapshot(term: u64, round: u64, index: u64) -> Message {
    let (term, members, part) = (Term(term), Members::first(1), [0, 1, 1, b'k', 1, b'v', 0].into());
    let base = Base { index: LogIndex(index), term: Term(1), ..Base::default() };
    Message::InstallSnapshot(Box::new(InstallSnapshot { term, round, base, members, total: 7, offset: 0, part }))
}

/// Whether a packet is meant to stop a node whose log ends at `last`: it says that the node has lost entries, or it has
/// a snapshot that may contradict them. The log can grow a little before the packet arrives.
fn may_stop_node(packet: &[u8], last: u64) -> bool {
    if packet[0] % 128 == 2 {
        return true;
    }
    match postcard::take_from_bytes::<(u32, Message)>(packet) {
        Ok(((0, Message::InstallSnapshot(part)), _)) => part.base.index.0 < last + 100,
        _ => false,
    }
}

#[test]
fn no_frame_crashes_a_node() {
    let (own, mut random) = (TcpListener::bind("127.0.0.1:0").unwrap(), Random(1));
    for _ in 0..std::env::var("FAULTS").map_or(4, |_| 100) {
        let folder = temporary_folder();
        let node = Node::found("n1", folder.path(), &["--peers", "n1=127.0.0.1:0", "--election-timeout", "30ms"]);
        assert_eq!(node.client().insist("PUT", "/v1/keys/x?id=1", Some(r#"{"value":"1"}"#)).0, 200);
        let garbage: Vec<_> = (0..100).map(|_| random.below(256).to_le_bytes()[0]).collect();
        let bare_frame = record(3, &[0, 6, 1]);
        let too_long = record((4 << 20) + 1, &[]);
        for refused in [too_long, record(1, &[99]), record(0, &[]), bare_frame, record(50, &garbage), garbage] {
            send(&node, &own, &refused, false);
        }
        (0..15).for_each(|length| send(&node, &own, &record(3, &[0, 6, 1])[..length], true));
        assert_eq!(node.client().insist("GET", "/v1/keys/x", None).1["value"], "1");
        // A peer is trusted, so these can change the store. But the node must go on.
        for count in 0..250 {
            let status = node.status();
            let [now, last] = ["term", "last_index"].map(|field| status[field].as_u64().unwrap());
            let (term, index, round) = (Term(now), LogIndex(last), 1);
            let request = Request::new(ClientId(1), 1, Command::Put { key: "k".into(), value: "v".into() });
            let contents =
                vec![Content::Command { request: request.clone(), session: None }, Content::Members(Members::first(1))];
            let frames = [
                frame(&append(now + 1, round, last, contents)),
                frame(&snapshot(now + 1, round, last + 200)),
                frame(&Message::AppendEntriesReply { term, round, last: index, result: AppendResult::Matched(index) }),
                frame(&Message::ReadIndex { term, request: (ClientId(3), 1) }),
                frame(&Message::Forward { term, request }),
                postcard::to_vec(&(1_u8, term, random.below(4), "n2")).unwrap(),
            ];
            // The first two end its time as the leader.
            let mut bytes = frames[if count < 100 { 2 + random.below(4) } else { random.below(6) }].clone();
            for _ in 0..random.below(3) {
                let (at, byte) = (random.below(bytes.len()), random.below(256).to_le_bytes()[0]);
                let new = [&[byte][..], &[byte % 8], &[byte, byte], &[255, 255, 255, 255, 255, 255, 255, 255, 255, 1]];
                bytes.splice(at..=at, new[random.below(4)].iter().copied());
            }
            let bytes = packet(&bytes);
            if !may_stop_node(&bytes, last) {
                send(&node, &own, &record(bytes.len(), &bytes), true);
            }
        }
        assert_eq!((&node.status()["ok"], &*node.stderr()), (&json!(true), ""));
    }
}

#[test]
fn a_node_that_is_no_member_forwards_no_write() {
    let (own, folder) = (TcpListener::bind("127.0.0.1:0").unwrap(), temporary_folder());
    let peers = format!("n1=127.0.0.1:0,n2={}", own.local_addr().unwrap());
    let node = Node::found("n1", folder.path(), &["--peers", &peers]);
    let members = Members { voters: [NodeId(2)].into_iter().collect(), ..Members::default() };
    let removal = packet(&frame(&append(5, 1, 1, vec![Content::Members(members)])));
    wait_for("a leader", || {
        send(&node, &own, &record(removal.len(), &removal), true);
        (node.status()["voters"] == json!(["n2"])).then_some(())
    });
    assert_eq!(node.client().call("PUT", "/v1/keys/x", Some(r#"{"value":"1"}"#)).unwrap().0, 503);
}

#[test]
fn a_node_of_a_release_before_0_1_4_is_rejected_with_advice() {
    let cluster = Cluster::start(1, &[]);
    let n1 = &cluster.nodes[0];
    let port = reserve_port();
    let greet_from = |cluster: &str| {
        // These are all the fields that 0.1.2 and 0.1.3 send.
        let from = json!({ "node": "n2", "cluster": cluster, "founders": 0 });
        let hello = json!({ "from": from, "to": "n1", "addresses": { "n2": port.address } });
        let (_, status) = open_connection(n1, &hello);
        status
    };

    assert_eq!(greet_from("default"), "409");
    n1.wait_for_warning(
        "n1 rejected n2 (connecting from 127.0.0.1): n2 runs a release before 0.1.4, which is too old for a rolling \
         upgrade to this one. Upgrade every node to 0.1.7 first, or stop all nodes and upgrade them together",
    );
    assert_eq!(greet_from("default@0123456789abcdef"), "409");
    n1.wait_for_warning("`recover` has separated these clusters");
    assert_eq!(n1.status()["peers"], json!({}));
}
