//! The clients of both systems. They do as little as the protocols allow, because they share the cores with the
//! servers.

use std::collections::HashMap;
use std::net::SocketAddr;
use std::num::NonZero;

use bytes::Bytes;
use serde_json::value::RawValue;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

use crate::{Result, System};

pub enum Client {
    Http(TcpStream, Vec<u8>),
    Grpc(h2::client::SendRequest<Bytes>),
}

/// Unless a write says otherwise.
pub const VALUE_BYTES: usize = 100;

/// A key of 11 bytes, and its value.
fn pair(number: u32, value_bytes: usize) -> (String, String) {
    (format!("key-{number:07}"), format!("{number:010}").repeat(value_bytes / 10))
}

/// A protobuf field with fewer than 16,384 bytes.
fn field(number: u8, text: &str) -> Vec<u8> {
    let (low, high) = (text.len() as u8 & 127, (text.len() >> 7) as u8);
    let length: &[u8] = if high == 0 { &[low] } else { &[low | 128, high] };
    [&[number << 3 | 2], length, text.as_bytes()].concat()
}

fn varint(bytes: &mut &[u8]) -> Option<u64> {
    let number = bytes.split_off(..=bytes.iter().position(|byte| *byte < 128)?)?;
    Some(number.iter().rev().fold(0, |sum, byte| sum << 7 | u64::from(byte & 127)))
}

/// A field of a protobuf message: its number, or its length and its bytes.
fn find(mut message: &[u8], wanted: u64) -> Option<(u64, &[u8])> {
    loop {
        let (tag, number) = (varint(&mut message)?, varint(&mut message)?);
        let bytes = message.split_off(..if tag & 7 == 2 { number as usize } else { 0 })?;
        if tag >> 3 == wanted {
            return Some((number, bytes));
        }
    }
}

impl Client {
    pub async fn connect(system: System, address: SocketAddr) -> Result<Client> {
        let stream = TcpStream::connect(address).await?;
        stream.set_nodelay(true)?;
        if system == System::Ours {
            return Ok(Client::Http(stream, Vec::new()));
        }
        let (sender, connection) = h2::client::handshake(stream).await?;
        tokio::spawn(connection);
        Ok(Client::Grpc(sender))
    }

    pub async fn put(&mut self, key: u32) -> Result<()> {
        self.put_bytes(key, VALUE_BYTES).await
    }

    pub async fn put_bytes(&mut self, key: u32, value_bytes: usize) -> Result<()> {
        let (key, value) = pair(key, value_bytes);
        let is_ok = if let Client::Http(..) = self {
            let start = format!("PUT /v1/keys/{key}?overwrite=true&id={:x}", fastrand::u128(..));
            self.http(&start, &format!(r#"{{"value":"{value}"}}"#)).await? == b"{\"ok\":true}\n"
        } else {
            find(&self.grpc("KV/Put", &[field(1, &key), field(2, &value)].concat()).await?, 1).is_some()
        };
        if is_ok { Ok(()) } else { Err(format!("the write of {key} has a wrong answer").into()) }
    }

    /// A linearizable read, which is the default of both.
    pub async fn get(&mut self, key: u32) -> Result<()> {
        let (key, value) = pair(key, VALUE_BYTES);
        let is_ok = if let Client::Http(..) = self {
            let expected = format!("{{\"ok\":true,\"value\":\"{value}\"}}\n");
            self.http(&format!("GET /v1/keys/{key}"), "").await? == expected.as_bytes()
        } else {
            let answer = self.grpc("KV/Range", &field(1, &key)).await?;
            find(&answer, 2).and_then(|(_, pair)| find(pair, 5)).is_some_and(|(_, found)| found == value.as_bytes())
        };
        if is_ok { Ok(()) } else { Err(format!("the read of {key} has a wrong answer").into()) }
    }

    /// Only ours takes a snapshot on request.
    pub async fn take_snapshot(&mut self) -> Result<()> {
        self.http("POST /v1/snapshot", "").await.map(drop)
    }

    /// Whether the node leads, and its term.
    pub async fn role(&mut self) -> Result<(bool, u64)> {
        if let Client::Http(..) = self {
            let status: serde_json::Value = serde_json::from_slice(self.http("GET /v1/status", "").await?)?;
            return Ok((status["leader"] == status["id"], status["term"].as_u64().ok_or("the status has no term")?));
        }
        let status = self.grpc("Maintenance/Status", &[]).await?;
        let member = find(&status, 1).and_then(|(_, header)| find(header, 2)).ok_or("the status has no member")?;
        Ok((find(&status, 4) == Some(member), find(&status, 6).unwrap_or_default().0))
    }

    /// A number in a JSON object. The rest is only skipped: to parse a watcher's report would delay the other clients.
    pub async fn number(&mut self, path: &str, name: &str) -> Result<u64> {
        let fields: HashMap<&str, &RawValue> = serde_json::from_slice(self.http(&format!("GET {path}"), "").await?)?;
        Ok(fields.get(name).ok_or("a field is missing")?.get().parse()?)
    }

    async fn http(&mut self, start: &str, body: &str) -> Result<&[u8]> {
        let Client::Http(stream, bytes) = self else { unreachable!() };
        let request = format!("{start} HTTP/1.1\r\nhost: 127.0.0.1\r\ncontent-length: {}\r\n\r\n{body}", body.len());
        stream.write_all(request.as_bytes()).await?;
        bytes.clear();
        loop {
            bytes.reserve(1024);
            NonZero::new(stream.read_buf(bytes).await?).ok_or("a node has closed the connection")?;
            let mut headers = [httparse::EMPTY_HEADER; 16];
            let mut response = httparse::Response::new(&mut headers);
            let httparse::Status::Complete(head) = response.parse(bytes)? else { continue };
            let length = response.headers.iter().find(|header| header.name == "content-length");
            if bytes.len() == head + str::from_utf8(length.ok_or("an answer has no length")?.value)?.parse::<usize>()? {
                let is_ok = response.code == Some(200);
                return if is_ok { Ok(&bytes[head..]) } else { Err(String::from_utf8_lossy(&bytes[head..]).into()) };
            }
        }
    }

    async fn grpc(&mut self, method: &str, message: &[u8]) -> Result<Vec<u8>> {
        let Client::Grpc(sender) = self else { unreachable!() };
        let request = http::Request::post(format!("http://127.0.0.1/etcdserverpb.{method}"));
        let request = request.header("content-type", "application/grpc").header("te", "trailers").body(())?;
        std::future::poll_fn(|context| sender.poll_ready(context)).await?;
        let (response, mut stream) = sender.send_request(request, false)?;
        stream.send_data([&[0][..], &(message.len() as u32).to_be_bytes(), message].concat().into(), true)?;
        let ((head, mut body), mut bytes) = (response.await?.into_parts(), Vec::new());
        while let Some(part) = body.data().await.transpose()? {
            body.flow_control().release_capacity(part.len())?;
            bytes.extend_from_slice(&part);
        }
        let end = body.trailers().await?.unwrap_or(head.headers);
        let is_ok = end.get("grpc-status").is_some_and(|status| status == "0");
        if is_ok { Ok(bytes.split_off(5)) } else { Err(format!("etcd answers {end:?}").into()) }
    }
}
