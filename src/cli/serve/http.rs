//! Answers the GET requests of a browser on this machine, with one thread and one request for each connection.
//!
//! This is no library, because most need an async runtime, which each user would have to compile. `tiny_http` needs
//! none, but leaves requests unanswered if a browser opens several connections at once.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};

/// The most bytes that are read of a request.
const MAX_REQUEST: u64 = 64 * 1024;

pub(super) enum Response {
    /// The name of a file, which gives its type, and its content.
    File(String, Vec<u8>),
    Redirect(String),
    NotFound,
}

/// Answers requests until the program ends. `respond` gets the path with its query.
pub(super) fn serve(listener: &TcpListener, respond: &(dyn Fn(&str) -> Response + Sync)) {
    std::thread::scope(|scope| {
        for stream in listener.incoming().flatten() {
            // An error means that the browser has closed the connection.
            scope.spawn(move || drop(answer(&stream, respond)));
        }
    });
}

fn answer(mut stream: &TcpStream, respond: &dyn Fn(&str) -> Response) -> io::Result<()> {
    let lines = BufReader::new(stream.take(MAX_REQUEST)).lines().map_while(Result::ok);
    let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
    let url = head.first().and_then(|line| line.strip_prefix("GET ")?.split(' ').next());
    let (status, header, body) = match url.map_or(Response::NotFound, respond) {
        Response::File(name, content) => ("200 OK", format!("Content-Type: {}", content_type(&name)), content),
        Response::Redirect(to) => ("302 Found", format!("Location: {to}"), Vec::new()),
        Response::NotFound => ("404 Not Found", "Content-Type: text/plain".to_string(), b"Not found".to_vec()),
    };
    let common = format!("Content-Length: {}\r\nCache-Control: no-store\r\nConnection: close", body.len());
    stream.write_all(format!("HTTP/1.1 {status}\r\n{header}\r\n{common}\r\n\r\n").as_bytes())?;
    stream.write_all(&body)
}

fn content_type(name: &str) -> &'static str {
    match name.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript",
        Some("css") => "text/css",
        Some("svg") => "image/svg+xml",
        Some("json") => "application/json",
        Some("wasm") => "application/wasm",
        _ => "text/plain; charset=utf-8",
    }
}
