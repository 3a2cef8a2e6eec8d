//! A room server in a temporary folder, and a client for its sockets.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::PathBuf;
use std::process::{Child, Command, ExitStatus, Output, Stdio};
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use tempfile::TempDir;
use tungstenite::client::ClientRequestBuilder;
use tungstenite::{Message, WebSocket};

pub(crate) const PROGRAM: &str = env!("CARGO_BIN_EXE_raft-playground");
/// Only a test that fails waits so long.
pub(crate) const PATIENCE: Duration = Duration::from_secs(60);

/// Waits until `check` gives something.
pub(crate) fn eventually<T>(what: &str, mut check: impl FnMut() -> Option<T>) -> T {
    let start = Instant::now();
    loop {
        if let Some(found) = check() {
            return found;
        }
        assert!(start.elapsed() < PATIENCE, "waited in vain for {what}");
        std::thread::sleep(Duration::from_millis(10));
    }
}

/// A room server with its folders `state`, `data` and `site`. Dropping it kills the process.
pub(crate) struct RoomServer {
    folder: TempDir,
    process: Option<Child>,
    /// Shell commands that run before each start, such as `ulimit -n 200`.
    pub prelude: String,
    /// What it printed when it started last.
    pub printed: String,
    /// Such as `127.0.0.1:40123`.
    pub address: String,
    pub key: String,
}

impl RoomServer {
    /// Only the folders.
    pub(crate) fn prepare() -> RoomServer {
        let [prelude, printed, address, key] = Default::default();
        let server = RoomServer { folder: TempDir::new().unwrap(), process: None, prelude, printed, address, key };
        server.write("site/index.html", "<h1>The site</h1>");
        server.write("site/room/index.html", "<h1>The room</h1>");
        server
    }

    pub(crate) fn start(arguments: &[&str]) -> RoomServer {
        let mut server = RoomServer::prepare();
        server.launch(arguments);
        server
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// Writes a file into the folder in which all commands run.
    pub(crate) fn write(&self, name: &str, text: &str) {
        fs::create_dir_all(self.path(name).parent().unwrap()).unwrap();
        fs::write(self.path(name), text).unwrap();
    }

    /// A program that finds this room server, and no other.
    pub(crate) fn command(&self, program: &str) -> Command {
        let mut command = Command::new(program);
        command.current_dir(self.folder.path()).env("XDG_DATA_HOME", self.path("data")).env("HOME", self.path("home"));
        command.env_remove("RAFT_PLAYGROUND_KEY").stdin(Stdio::null());
        command
    }

    /// Runs `raft-playground` to its end. Returns the status, standard output and standard error.
    pub(crate) fn run(&self, arguments: &[&str]) -> (i32, String, String) {
        let Output { status, stdout, stderr } = self.command(PROGRAM).args(arguments).output().unwrap();
        (status.code().unwrap(), String::from_utf8(stdout).unwrap(), String::from_utf8(stderr).unwrap())
    }

    /// Starts the process, on any free port unless the arguments name one.
    pub(crate) fn launch(&mut self, arguments: &[&str]) {
        assert!(self.process.is_none(), "it runs already");
        let mut command = self.command("sh");
        command.args(["-c", &format!("{}\nexec \"$@\"", self.prelude), "sh", PROGRAM, "master"]).args(arguments);
        command.args(["--state", "state", "--site", "site"]);
        if !arguments.contains(&"--port") {
            command.args(["--port", "0"]);
        }
        command.stdout(Stdio::piped()).stderr(File::create(self.path("stderr")).unwrap());
        let stdout = self.process.insert(command.spawn().unwrap()).stdout.as_mut().unwrap();
        let mut stdout = BufReader::new(stdout);
        self.printed.clear();
        while !self.printed.contains("Ctrl-C") {
            if stdout.read_line(&mut self.printed).unwrap() == 0 {
                panic!("the room server has ended: {}", self.warnings());
            }
        }
        self.address = self.printed_after("listens at http://").trim_end_matches('/').to_string();
        self.key = fs::read_to_string(self.path("state/presenter.key")).unwrap().trim().to_string();
    }

    /// The word that follows this text in [`Self::printed`].
    pub(crate) fn printed_after(&self, text: &str) -> &str {
        let (_, rest) = self.printed.split_once(text).unwrap_or_else(|| panic!("no `{text}` in {}", self.printed));
        rest.split_whitespace().next().unwrap()
    }

    /// The code of the room that it has opened for its arguments.
    pub(crate) fn code(&self) -> String {
        self.printed_after("join at ").rsplit('/').next().unwrap().to_string()
    }

    /// Its standard error since the last start.
    pub(crate) fn warnings(&self) -> String {
        fs::read_to_string(self.path("stderr")).unwrap()
    }

    pub(crate) fn id(&self) -> u32 {
        self.process.as_ref().unwrap().id()
    }

    /// `kill -9`.
    pub(crate) fn kill(&mut self) {
        if let Some(mut process) = self.process.take() {
            process.kill().unwrap();
            process.wait().unwrap();
        }
    }

    /// Kills it, and starts it on another port: another test may have taken the old one.
    pub(crate) fn restart(&mut self) {
        self.kill();
        self.launch(&[]);
    }

    /// Sends a signal such as `TERM`, and waits for the end.
    pub(crate) fn stop(&mut self, signal: &str) -> ExitStatus {
        assert!(Command::new("sh").args(["-c", &format!("kill -{signal} {}", self.id())]).status().unwrap().success());
        let status = eventually("the end of the room server", || self.process.as_mut().unwrap().try_wait().unwrap());
        self.process = None;
        status
    }

    pub(crate) fn stream(&self) -> TcpStream {
        let stream = TcpStream::connect(&self.address).unwrap();
        stream.set_read_timeout(Some(PATIENCE)).unwrap();
        stream.set_nodelay(true).unwrap();
        stream
    }

    /// Returns the status with the headers, and the body. `headers` may replace `Host`.
    pub(crate) fn get(&self, path: &str, headers: &[&str]) -> (String, Vec<u8>) {
        let host = format!("Host: {}", self.address);
        let own_host = (!headers.iter().any(|header| header.starts_with("Host:"))).then_some(host.as_str());
        let headers = headers.iter().copied().chain(own_host).collect::<Vec<_>>().join("\r\n");
        let (mut stream, mut response) = (self.stream(), Vec::new());
        stream.write_all(format!("GET {path} HTTP/1.1\r\nConnection: close\r\n{headers}\r\n\r\n").as_bytes()).unwrap();
        stream.read_to_end(&mut response).unwrap();
        let body = response.split_off(response.windows(4).position(|bytes| bytes == b"\r\n\r\n").unwrap() + 4);
        (String::from_utf8(response).unwrap(), body)
    }

    /// Opens a socket with these subprotocols and headers. An error is the HTTP status.
    pub(crate) fn open(&self, path: &str, protocols: &str, headers: &[(&str, &str)]) -> Result<Client, u16> {
        use tungstenite::client::IntoClientRequest;
        let request = ClientRequestBuilder::new(format!("ws://{}{path}", self.address).parse().unwrap());
        let mut request = request.with_sub_protocol(protocols).into_client_request().unwrap();
        for (name, value) in headers {
            request
                .headers_mut()
                .insert(name.parse::<tungstenite::http::HeaderName>().unwrap(), value.parse().unwrap());
        }
        match tungstenite::client(request, self.stream()) {
            Ok((socket, _)) => Ok(Client { socket, id: 0, latest: BTreeMap::new(), received: Vec::new() }),
            Err(tungstenite::HandshakeError::Failure(tungstenite::Error::Http(response))) => {
                Err(response.status().as_u16())
            }
            Err(error) => panic!("{error}"),
        }
    }

    /// `credential` is empty, or such as `participant.anna`. Without a code, it is the socket of the overview.
    pub(crate) fn connect(&self, code: &str, credential: &str) -> Client {
        let path = if code.is_empty() { "/api/socket".to_string() } else { format!("/api/socket?room={code}") };
        self.open(&path, format!("raft-room-1, {credential}").trim_end_matches([',', ' ']), &[]).unwrap()
    }

    pub(crate) fn overview(&self) -> Client {
        self.presenter("")
    }

    pub(crate) fn presenter(&self, code: &str) -> Client {
        self.connect(code, &format!("key.{}", self.key)).synced()
    }

    pub(crate) fn participant(&self, code: &str, token: &str) -> Client {
        self.connect(code, &format!("participant.{token}")).synced()
    }

    pub(crate) fn screen(&self, code: &str) -> Client {
        self.connect(code, "").synced()
    }

    /// Starts a room, and returns its code. Without a definition it has only the cluster of the class.
    pub(crate) fn start_room(&self, definition: Option<&str>) -> String {
        self.overview().ok(json!({ "do": "start", "definition": definition }))["code"].as_str().unwrap().to_string()
    }
}

impl Drop for RoomServer {
    fn drop(&mut self) {
        self.kill();
    }
}

pub(crate) struct Client {
    pub socket: WebSocket<TcpStream>,
    id: u64,
    /// The latest message of each type.
    pub latest: BTreeMap<String, Value>,
    /// All messages so far.
    pub received: Vec<Value>,
}

impl Client {
    /// The next message, or None if the connection has ended.
    pub(crate) fn receive(&mut self) -> Option<Value> {
        let start = Instant::now();
        let message: Value = loop {
            assert!(start.elapsed() < PATIENCE, "no message has come; the last was {:?}", self.received.last());
            match self.socket.read() {
                Ok(Message::Text(text)) => break serde_json::from_str(&text).unwrap(),
                Ok(Message::Binary(bytes)) => {
                    break serde_json::from_reader(BufReader::new(flate2::read::ZlibDecoder::new(&bytes[..]))).unwrap();
                }
                Ok(_) => {}
                Err(_) => return None,
            }
        };
        self.latest.insert(message["type"].as_str().unwrap().to_string(), message.clone());
        self.received.push(message.clone());
        Some(message)
    }

    /// Waits until the latest message of this type passes the check.
    pub(crate) fn wait_for(&mut self, kind: &str, check: impl Fn(&Value) -> bool) -> Value {
        while !self.latest.get(kind).is_some_and(&check) {
            assert!(
                self.receive().is_some(),
                "it ended with {:?}; `{kind}` is {:?}",
                self.received.last(),
                self.latest.get(kind)
            );
        }
        self.latest[kind].clone()
    }

    /// Waits for `bye`, and returns its reason.
    pub(crate) fn bye(&mut self) -> String {
        self.wait_for("bye", |_| true)["reason"].as_str().unwrap().to_string()
    }

    /// Does not wait for the reply. Returns the ID, or None if the connection has ended.
    pub(crate) fn send(&mut self, mut command: Value) -> Option<u64> {
        self.id += 1;
        command["id"] = self.id.into();
        self.socket.send(Message::text(command.to_string())).ok().map(|()| self.id)
    }

    /// The reply, or None if the connection has ended. By then [`Self::latest`] has the effect, except in tallies and
    /// in the rooms of the overview.
    pub(crate) fn try_request(&mut self, command: Value) -> Option<Result<Value, String>> {
        let id = self.send(command)?;
        let reply =
            std::iter::from_fn(|| self.receive()).find(|reply| reply["type"] == "reply" && reply["id"] == id)?;
        Some(reply["error"].as_str().map_or_else(|| Ok(reply["result"].clone()), |error| Err(error.to_string())))
    }

    pub(crate) fn request(&mut self, command: Value) -> Result<Value, String> {
        self.try_request(command).unwrap_or_else(|| panic!("the connection ended with {:?}", self.received.last()))
    }

    pub(crate) fn ok(&mut self, command: Value) -> Value {
        self.request(command.clone()).unwrap_or_else(|error| panic!("{command}: {error}"))
    }

    /// Receives all that the room server has published so far.
    pub(crate) fn sync(&mut self) {
        self.ok(json!({ "do": "ping" }));
    }

    fn synced(mut self) -> Client {
        self.sync();
        self
    }
}
