//! Processes, nodes, clients and clusters for the tests. Everything blocks, and ends when it is dropped.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::ops::{Deref, DerefMut};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use serde_json::Value;

pub(crate) const PROGRAM: &str = env!("CARGO_BIN_EXE_raft-playground");
pub(crate) const SECRET_VARIABLE: &str = "RAFT_PLAYGROUND_SECRET";
/// Only a failing test waits so long.
pub(crate) const PATIENCE: Duration = Duration::from_secs(60);

/// The exit status, unless a signal has ended the process, and its standard error.
pub(crate) type Ended = (Option<i32>, String);

#[track_caller]
pub(crate) fn wait_for<T>(what: &str, mut find: impl FnMut() -> Option<T>) -> T {
    let began = Instant::now();
    loop {
        if let Some(found) = find() {
            return found;
        }
        assert!(began.elapsed() < PATIENCE, "waited in vain for {what}");
        std::thread::sleep(Duration::from_millis(10));
    }
}

/// How a message names a procedure of the manual.
pub(crate) fn advice(procedure: &str) -> String {
    let anchor = procedure.to_lowercase().replace(' ', "-");
    format!(
        ". Keep every data directory, and follow \"{procedure}\" in the manual \
         (docs/real-cluster/operations.md#{anchor})"
    )
}

pub(crate) fn temporary_folder() -> tempfile::TempDir {
    tempfile::Builder::new().prefix("cluster-").tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap()
}

/// Replaces `to`, if it exists.
pub(crate) fn copy_folder(from: &Path, to: &Path) {
    drop(std::fs::remove_dir_all(to));
    std::fs::create_dir(to).unwrap();
    for file in std::fs::read_dir(from).unwrap().map(Result::unwrap) {
        std::fs::copy(file.path(), to.join(file.file_name())).unwrap();
    }
}

/// A port that refuses connections until a node listens there, and that no other test gets meanwhile.
pub(crate) struct Reserved {
    pub address: SocketAddr,
    _socket: Option<tokio::net::TcpSocket>,
}

pub(crate) fn reserve_port() -> Reserved {
    reserve(0).unwrap()
}

/// None if another program has the port.
pub(crate) fn reserve(port: u16) -> Option<Reserved> {
    let socket = tokio::net::TcpSocket::new_v4().unwrap();
    // Set only after the bind, so that this fails for a port that another test has reserved.
    socket.bind(([127, 0, 0, 1], port).into()).ok()?;
    socket.set_reuseaddr(true).unwrap();
    // Only Linux lets a second socket listen at the port.
    Some(Reserved { address: socket.local_addr().unwrap(), _socket: cfg!(target_os = "linux").then_some(socket) })
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Signal {
    Int,
    Term,
    Kill,
    Stop,
    Cont,
}

pub(crate) fn send_signal(pid: u32, signal: Signal) {
    let command = format!("kill -{} {pid}", format!("{signal:?}").to_uppercase());
    assert!(Command::new("sh").args(["-c", &command]).status().unwrap().success());
}

/// This command without the secret of whoever runs the tests.
pub(crate) fn command(program: &str) -> Command {
    let mut command = Command::new(program);
    command.env_remove(SECRET_VARIABLE);
    command
}

/// A command that runs `script` in `directory`, and finds the program on its PATH.
pub(crate) fn shell_in(directory: &Path, script: &str) -> Command {
    let programs = Path::new(PROGRAM).parent().unwrap().display();
    let mut shell = command("bash");
    shell.args(["-c", script]).current_dir(directory);
    shell.env("PATH", format!("{programs}:{}", std::env::var("PATH").unwrap()));
    shell
}

pub(crate) const ACCEPT_LOSS: &str = "--accept-data-loss";

/// Runs `recover` with the output `new` in `parent`, and returns its report.
#[track_caller]
pub(crate) fn recover(directories: &[&Path], parent: &Path, peers: &str, options: &[&str]) -> String {
    let mut recover = command(PROGRAM);
    recover.arg("recover").args(directories).arg("--out").arg(parent.join("new")).args(["--peers", peers]);
    let output = recover.args(options).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

/// Runs `init` with those of a node's `arguments` that it takes, and returns its standard error if it fails.
pub(crate) fn init(options: &[&str], out: &Path, arguments: &[&str]) -> Result<(), String> {
    let mut program = command(PROGRAM);
    program.arg("init").args(options).arg("--out").arg(out);
    for (position, argument) in arguments.iter().enumerate() {
        if ["--peers", "--cluster"].iter().any(|name| argument.starts_with(name)) {
            program.args(&arguments[position..][..if argument.contains('=') { 1 } else { 2 }]);
        }
    }
    let output = program.output().unwrap();
    if output.status.success() { Ok(()) } else { Err(String::from_utf8(output.stderr).unwrap()) }
}

/// Creates a cluster for nodes with these `arguments`, and moves its directories into `parent`.
pub(crate) fn init_cluster(parent: &Path, arguments: &[&str]) {
    let created = parent.join("created");
    init(&[], &created, arguments).unwrap();
    for node in std::fs::read_dir(&created).unwrap().map(Result::unwrap).filter(|entry| entry.path().is_dir()) {
        std::fs::rename(node.path(), parent.join(node.file_name())).unwrap();
    }
    std::fs::remove_dir_all(created).unwrap();
}

/// Puts the files of one founder of a new cluster into `data`, which may exist.
pub(crate) fn init_founder(id: &str, data: &Path, arguments: &[&str]) {
    let folder = temporary_folder();
    init_cluster(folder.path(), arguments);
    std::fs::create_dir_all(data).unwrap();
    std::fs::rename(folder.path().join(id).join("wal"), data.join("wal")).unwrap();
}

/// Repeats `init --join` until the cluster has a leader that confirms it.
#[track_caller]
pub(crate) fn init_joiner(id: &str, data: &Path, arguments: &[&str]) {
    wait_for("init --join", || init(&["--join", id], data, arguments).ok());
}

/// The commands in a report of `recover` that start one node each.
pub(crate) fn start_commands(report: &str) -> impl Iterator<Item = &str> {
    report.lines().map(str::trim).filter(|line| line.starts_with("raft-playground node "))
}

pub(crate) fn start_as_printed(report: &str) -> Vec<Started> {
    let nodes: Vec<_> = start_commands(report).map(Started::from_command).collect();
    assert!(!nodes.is_empty(), "{report}");
    nodes
}

/// A node that a shell command has started.
pub(crate) struct Started {
    pub process: Process,
    pub client: Client,
}

impl Started {
    pub(crate) fn from_command(command: &str) -> Started {
        let mut process = Process::spawn(&mut shell_in(Path::new("/"), &format!("exec {command}")));
        let client = Client::new(process.address().unwrap());
        Started { process, client }
    }
}

pub(crate) struct Process {
    child: Child,
    /// Standard output and standard error so far. A reader holds the other reference until its pipe ends.
    printed: [Arc<Mutex<String>>; 2],
}

impl Process {
    pub(crate) fn spawn(command: &mut Command) -> Process {
        Process::spawn_with(command, Stdio::piped(), Stdio::piped())
    }

    /// Collects only the output that is piped.
    pub(crate) fn spawn_with(command: &mut Command, stdout: Stdio, stderr: Stdio) -> Process {
        fn reader(pipe: Option<impl Read + Send + 'static>) -> Box<dyn Read + Send> {
            if let Some(pipe) = pipe { Box::new(pipe) } else { Box::new(io::empty()) }
        }
        let mut child = command.stdin(Stdio::piped()).stdout(stdout).stderr(stderr).spawn().unwrap();
        let pipes = [reader(child.stdout.take()), reader(child.stderr.take())];
        let printed = pipes.map(|pipe| {
            let (text, lines) = (Arc::<Mutex<String>>::default(), BufReader::new(pipe).lines().map_while(Result::ok));
            let shared = text.clone();
            std::thread::spawn(move || lines.for_each(|line| shared.lock().unwrap().push_str(&(line + "\n"))));
            text
        });
        Process { child, printed }
    }

    pub(crate) fn pid(&self) -> u32 {
        self.child.id()
    }

    pub(crate) fn signal(&self, signal: Signal) {
        send_signal(self.pid(), signal);
    }

    pub(crate) fn kill(&mut self) {
        drop((self.child.kill(), self.child.wait()));
    }

    pub(crate) fn stdout(&self) -> String {
        self.printed[0].lock().unwrap().clone()
    }

    /// Without the warnings about a slow disk, which a busy computer can cause in any test.
    pub(crate) fn stderr(&self) -> String {
        let is_slow = |line: &str| line.contains("has a slow disk") || line.contains("waiting for its disk");
        self.printed[1].lock().unwrap().split_inclusive('\n').filter(|line| !is_slow(line)).collect()
    }

    /// Waits until standard error contains `text`.
    #[track_caller]
    pub(crate) fn wait_for_warning(&self, text: &str) {
        wait_for(text, || self.stderr().contains(text).then_some(()));
    }

    /// None while it runs, or while a child of it has its output open.
    pub(crate) fn ended(&mut self) -> Option<Ended> {
        let status = self.child.try_wait().unwrap()?;
        self.printed.iter().all(|text| Arc::strong_count(text) == 1).then(|| (status.code(), self.stderr()))
    }

    #[track_caller]
    pub(crate) fn wait_for_end(&mut self) -> Ended {
        wait_for("the end of a process", || self.ended())
    }

    /// Waits until a node prints its address.
    fn address(&mut self) -> Result<SocketAddr, Ended> {
        Ok(self.line_after(" listens at http://")?.split('/').next().unwrap().parse().unwrap())
    }

    /// Waits until it prints `text`, and returns the rest of that line.
    #[track_caller]
    pub(crate) fn line_after(&mut self, text: &str) -> Result<String, Ended> {
        wait_for(text, || {
            let (ended, printed) = (self.ended(), self.stdout());
            printed.lines().find_map(|line| Some(Ok(line.split_once(text)?.1.into()))).or(ended.map(Err))
        })
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.kill();
        if std::thread::panicking() {
            eprint!("--- process {}\n{}{}", self.pid(), self.stdout(), self.stderr());
        }
    }
}

/// Also has the methods of its [`Process`].
pub(crate) struct Node {
    pub id: String,
    pub address: SocketAddr,
    pub data: PathBuf,
    /// Those after `--id` and `--data`.
    pub arguments: Vec<String>,
    process: Process,
}

impl Node {
    /// Returns when the node has printed its address.
    pub(crate) fn start(id: &str, data: &Path, arguments: &[&str]) -> Result<Node, Ended> {
        Node::start_with(command(PROGRAM), id, data, arguments)
    }

    /// Starts a founder of a cluster that is created for it alone.
    pub(crate) fn found(id: &str, data: &Path, arguments: &[&str]) -> Node {
        init_founder(id, data, arguments);
        Node::start(id, data, arguments).unwrap()
    }

    /// Starts a new node that waits to be added to the running cluster in its `--peers`.
    pub(crate) fn join(id: &str, data: &Path, arguments: &[&str]) -> Node {
        init_joiner(id, data, arguments);
        Node::start(id, data, arguments).unwrap()
    }

    /// Kills the node, which must have been removed, and lets it join again from the new directory `data`.
    pub(crate) fn rejoin(&mut self, data: &Path) {
        self.kill();
        let arguments: Vec<_> = self.arguments.iter().map(String::as_str).collect();
        *self = Node::join(&self.id, data, &arguments);
    }

    /// `program` gets the node's arguments. It may have variables, or be a shell that sets limits.
    pub(crate) fn start_with(mut program: Command, id: &str, data: &Path, arguments: &[&str]) -> Result<Node, Ended> {
        program.args(["node", "--end-with-stdin", "--id", id, "--data"]).arg(data).args(arguments);
        let mut process = Process::spawn(&mut program);
        let address = process.address()?;
        let arguments = arguments.iter().map(ToString::to_string).collect();
        Ok(Node { id: id.into(), address, data: data.into(), arguments, process })
    }

    /// Kills the node if it runs, and starts it with its `arguments`.
    pub(crate) fn try_restart(&mut self) -> Result<(), Ended> {
        self.kill();
        let arguments: Vec<_> = self.arguments.iter().map(String::as_str).collect();
        Node::start(&self.id, &self.data, &arguments).map(|node| *self = node)
    }

    #[track_caller]
    pub(crate) fn restart(&mut self) {
        self.try_restart().unwrap();
    }

    pub(crate) fn client(&self) -> Client {
        Client::new(self.address)
    }

    #[track_caller]
    pub(crate) fn status(&self) -> Value {
        self.client().call("GET", "/v1/status", None).unwrap().1
    }
}

impl Deref for Node {
    type Target = Process;
    fn deref(&self) -> &Process {
        &self.process
    }
}

impl DerefMut for Node {
    fn deref_mut(&mut self) -> &mut Process {
        &mut self.process
    }
}

/// Keeps its connection. After an error, the next call makes a new one.
pub(crate) struct Client {
    pub address: SocketAddr,
    /// For each read or write, from the next connection on.
    pub timeout: Duration,
    /// Sent with each call. Each ends with CR LF.
    pub headers: String,
    stream: Option<BufReader<TcpStream>>,
}

impl Client {
    pub(crate) fn new(address: SocketAddr) -> Client {
        Client { address, timeout: PATIENCE, headers: format!("host: {address}\r\n"), stream: None }
    }

    /// The status and the body. A body that is not JSON becomes a string.
    pub(crate) fn call(&mut self, method: &str, path: &str, body: Option<&str>) -> io::Result<(u16, Value)> {
        self.send(method, path, body)?;
        self.receive()
    }

    /// Calls until the answer is not 503 or 504. So a write needs a request ID.
    #[track_caller]
    pub(crate) fn insist(&mut self, method: &str, path: &str, body: Option<&str>) -> (u16, Value) {
        wait_for(&format!("{method} {path:.80}"), || self.call(method, path, body).ok().filter(|answer| answer.0 < 503))
    }

    /// Insists on each line: `METHOD PATH BODY → STATUS TEXT`. The answer must contain the text. Body and text are optional.
    #[track_caller]
    pub(crate) fn expect(&mut self, script: &str) {
        for (request, expected) in script.lines().map(|line| line.trim().split_once(" → ").unwrap()) {
            let words: Vec<_> = request.splitn(3, ' ').collect();
            let (status, answer) = self.insist(words[0], words[1], words.get(2).copied());
            let (status, answer) = (status.to_string(), answer.to_string());
            let fits = status == expected[..3] && answer.contains(expected[3..].trim());
            assert!(fits, "{request:.200}: expected {expected}, not {status} {answer:.2000}");
        }
    }

    pub(crate) fn send(&mut self, method: &str, path: &str, body: Option<&str>) -> io::Result<()> {
        let (headers, body) = (&self.headers, body.unwrap_or_default());
        let request = format!("{method} {path} HTTP/1.1\r\n{headers}content-length: {}\r\n\r\n{body}", body.len());
        self.send_bytes(request.as_bytes())
    }

    pub(crate) fn send_bytes(&mut self, bytes: &[u8]) -> io::Result<()> {
        let mut stream = self.stream.take().map_or_else(|| self.connect(), Ok)?;
        stream.get_mut().write_all(bytes).map(|()| self.stream = Some(stream))
    }

    fn connect(&self) -> io::Result<BufReader<TcpStream>> {
        let stream = TcpStream::connect_timeout(&self.address, self.timeout)?;
        stream.set_nodelay(true)?;
        stream.set_read_timeout(Some(self.timeout))?;
        stream.set_write_timeout(Some(self.timeout)).map(|()| BufReader::new(stream))
    }

    pub(crate) fn receive(&mut self) -> io::Result<(u16, Value)> {
        let (mut stream, mut head) = (self.stream.take().ok_or(io::ErrorKind::NotConnected)?, String::new());
        while !head.ends_with("\r\n\r\n") {
            if stream.read_line(&mut head)? == 0 {
                return Err(io::ErrorKind::UnexpectedEof.into());
            }
        }
        let length = head.lines().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok());
        let mut body = vec![0; length.unwrap_or(0)];
        stream.read_exact(&mut body)?;
        self.stream = Some(stream);
        let body = serde_json::from_slice(&body).unwrap_or_else(|_| String::from_utf8_lossy(&body).into());
        Ok((head[9..12].parse().unwrap(), body))
    }
}

pub(crate) struct Cluster {
    /// n1 is the first.
    pub nodes: Vec<Node>,
    pub ports: Vec<Reserved>,
    pub folder: tempfile::TempDir,
}

impl Cluster {
    /// Every node gets `arguments`. Does not wait for a leader.
    pub(crate) fn start(count: usize, arguments: &[&str]) -> Cluster {
        let (ports, folder): (Vec<_>, _) = ((0..count).map(|_| reserve_port()).collect(), temporary_folder());
        let peers: Vec<_> = ports.iter().zip(1..).map(|(port, n)| format!("n{n}={}", port.address)).collect();
        let peers = peers.join(",");
        let arguments = [&["--peers", &peers], arguments].concat();
        init_cluster(folder.path(), &arguments);
        let start = |id: String| Node::start(&id, &folder.path().join(&id), &arguments).unwrap();
        Cluster { nodes: (1..=count).map(|n| start(format!("n{n}"))).collect(), ports, folder }
    }

    /// The `--peers` that the cluster was started with.
    pub(crate) fn peers(&self) -> String {
        self.nodes[0].arguments[1].clone()
    }

    pub(crate) fn stop_all(&mut self) {
        self.nodes.iter_mut().for_each(|node| node.kill());
    }

    pub(crate) fn client(&self, index: usize) -> Client {
        self.nodes[index].client()
    }

    /// Waits for a node that says that it leads, and takes the one with the latest term. Passes over silent nodes.
    #[track_caller]
    pub(crate) fn leader(&self) -> usize {
        let claim = |index| {
            let mut client = Client { timeout: Duration::from_millis(500), ..self.client(index) };
            let status = client.call("GET", "/v1/status", None).ok()?.1;
            (status["leader"] == status["id"]).then_some((status["term"].as_u64()?, index))
        };
        wait_for("a leader", || (0..self.nodes.len()).filter_map(claim).max()).1
    }
}
