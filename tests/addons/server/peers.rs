//! The test plays n2 at the port of a real n1. With `FAULTS` set, it sends more frames.

use std::io::{self, Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};

use raft_playground::kv::{Command, Request};
use raft_playground::raft::{AppendEntries, AppendResult, Base, Content, Entry, InstallSnapshot, Members, Message};
use raft_playground::types::{ClientId, LogIndex, NodeId, Span, Term};
use serde_json::json;

use crate::common::{Node, PATIENCE, temporary_folder, wait_for};
use crate::faults::Random;

/// A record with valid checksums that claims this length.
fn record(length: usize, content: &[u8]) -> Vec<u8> {
    let start = [u32::try_from(length).unwrap(), crc32fast::hash(content)].map(u32::to_le_bytes).concat();
    [&start, &crc32fast::hash(&[&start[..], &[0; 8]].concat()).to_le_bytes()[..], content].concat()
}

fn frame(message: &Message) -> Vec<u8> {
    postcard::to_vec(&(0_u8, message)).unwrap()
}

/// Sends a valid hello and these bytes, and waits until the node has ended the connection.
fn send(node: &Node, own: &TcpListener, bytes: &[u8], is_last: bool) {
    let from = json!({ "node": "n2", "cluster": "default", "founders": 0 });
    let hello = json!({ "from": from, "to": "n1", "addresses": { "n2": own.local_addr().unwrap() } });
    let (mut stream, mut status) = (TcpStream::connect(node.address).unwrap(), [0; 12]);
    let head = "GET /v1/peer HTTP/1.1\r\nhost: 127.0.0.1\r\nconnection: upgrade\r\nupgrade: raft-playground/1";
    stream.write_all(format!("{head}\r\nraft-hello: {hello}\r\n\r\n").as_bytes()).unwrap();
    stream.set_read_timeout(Some(PATIENCE)).and_then(|()| stream.read_exact(&mut status)).unwrap();
    assert_eq!(&status, b"HTTP/1.1 101");
    drop(stream.write_all(bytes).and_then(|()| if is_last { stream.shutdown(Shutdown::Write) } else { Ok(()) }));
    // The head and a minute of pings are shorter.
    assert!(io::copy(&mut stream.take(200), &mut io::sink()).unwrap_or(0) < 200, "the connection stays open");
}

fn append(term: u64, round: u64, prev: u64, contents: Vec<Content>) -> Message {
    let (term, prev_term, commit) = (Term(term), Term(prev.min(1)), LogIndex(prev + 2));
    let entries = contents.into_iter().map(|content| Entry { term, time: Span(0), content }).collect();
    Message::AppendEntries(AppendEntries { term, prev_index: LogIndex(prev), prev_term, entries, commit, round })
}

fn snapshot(term: u64, round: u64, index: u64) -> Message {
    let (term, members, part) = (Term(term), Members::first(1), [0, 1, 1, b'k', 1, b'v', 0].into());
    let base = Base { index: LogIndex(index), term: Term(1), ..Base::default() };
    Message::InstallSnapshot(Box::new(InstallSnapshot { term, round, base, members, total: 7, offset: 0, part }))
}

#[test]
fn no_frame_crashes_a_node() {
    let (own, mut random) = (TcpListener::bind("127.0.0.1:0").unwrap(), Random(1));
    for _ in 0..std::env::var("FAULTS").map_or(4, |_| 100) {
        let folder = temporary_folder();
        let node =
            Node::start("n1", folder.path(), &["--peers", "n1=127.0.0.1:0", "--election-timeout", "30ms"]).unwrap();
        assert_eq!(node.client().insist("PUT", "/v1/keys/x?id=1", Some(r#"{"value":"1"}"#)).0, 200);
        let garbage: Vec<_> = (0..100).map(|_| random.below(256).to_le_bytes()[0]).collect();
        for refused in [record((4 << 20) + 1, &[]), record(1, &[99]), record(0, &[]), record(50, &garbage), garbage] {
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
                frame(&snapshot(now + 1, round, last + 1)),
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
            // A frame of kind 2 says that the node has lost entries, which is meant to stop it.
            if bytes[0] % 128 != 2 {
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
    let node = Node::start("n1", folder.path(), &["--peers", &peers]).unwrap();
    let members = Members { voters: [NodeId(2)].into_iter().collect(), ..Members::default() };
    let removal = frame(&append(5, 1, 0, vec![Content::Members(members)]));
    wait_for("a leader", || {
        send(&node, &own, &record(removal.len(), &removal), true);
        (node.status()["voters"] == json!(["n2"])).then_some(())
    });
    assert_eq!(node.client().call("PUT", "/v1/keys/x", Some(r#"{"value":"1"}"#)).unwrap().0, 503);
}
