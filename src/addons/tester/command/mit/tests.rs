//! These tests need Go, and the links in `tests/addons/tester/mit/`.

use std::io::{BufRead, BufReader, Write};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;

use serde_json::{Value, json};
use tempfile::{TempDir, tempdir};

use super::*;

fn stand_in(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/addons/tester/mit").join(path)
}

/// A copy of the old layout, with these replacements in all its files.
fn edited(replacements: &[(&str, &str)]) -> TempDir {
    let copy = tempdir().unwrap();
    for package in ["raft", "labrpc", "labgob"] {
        for file in go_files(&stand_in("old/src").join(package)) {
            let text = replacements.iter().fold(read(&file).unwrap(), |text, (old, new)| text.replace(old, new));
            write(&copy.path().join(package).join(file.file_name().unwrap()), &text).unwrap();
        }
    }
    copy
}

fn refusal(dir: &Path) -> String {
    build(dir, tempdir().unwrap().path()).expect_err("it is refused").0
}

/// The node n1.
struct Node {
    child: Child,
    lines: Receiver<String>,
}

impl Node {
    fn start(program: &Path, folder: &Path, ids: &[&str]) -> Self {
        // No call times out during a test.
        Self::with_call_timeout(program, folder, ids, 600_000)
    }

    fn with_call_timeout(program: &Path, folder: &Path, ids: &[&str], millis: u64) -> Self {
        let mut command = Command::new(program);
        command.current_dir(folder).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
        let mut child = command.spawn().unwrap();
        let (sender, lines) = channel();
        let stdout = BufReader::new(child.stdout.take().unwrap());
        std::thread::spawn(move || stdout.lines().map_while(Result::ok).try_for_each(|line| sender.send(line)));
        let mut node = Self { child, lines };
        node.send(json!({"type": "init", "msg_id": 1, "node_id": "n1", "node_ids": ids, "call_timeout_ms": millis}));
        assert_eq!(node.receive()["type"], "init_ok");
        node
    }

    fn send(&mut self, body: Value) {
        writeln!(self.child.stdin.as_ref().unwrap(), "{}", json!({"src": "n2", "dest": "n1", "body": body})).unwrap();
    }

    fn receive(&self) -> Value {
        let line = self.lines.recv_timeout(Duration::from_secs(30)).expect("a message");
        let body = serde_json::from_str::<Value>(&line).expect("only messages are printed")["body"].take();
        if body["type"] == "make_returned" { self.receive() } else { body }
    }

    /// Skips the messages of other types.
    fn receive_one_of(&self, types: &[&str]) -> Value {
        let is_wanted = |body: &Value| types.iter().any(|name| body["type"] == *name);
        std::iter::repeat_with(|| self.receive()).take(200).find(is_wanted).expect("a message of such a type")
    }

    /// Asks until the node leads.
    fn ask(&mut self, mut body: Value) -> Value {
        // A request that has the ID of one in the log would get the answer to that one when the log is applied again.
        static NEXT_ID: AtomicU64 = AtomicU64::new(2);
        for _ in 0..600 {
            body["msg_id"] = NEXT_ID.fetch_add(1, Ordering::Relaxed).into();
            self.send(body.clone());
            match self.receive_one_of(&["read_ok", "write_ok", "error"]) {
                answer if answer["code"] != 11 => return answer,
                _ => std::thread::sleep(Duration::from_millis(50)),
            }
        }
        panic!("the node does not lead");
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        self.child.kill().and_then(|()| self.child.wait()).unwrap();
    }
}

#[test]
fn a_write_survives_a_crash_in_both_layouts() {
    for layout in ["old", "new"] {
        let work = tempdir().unwrap();
        let folder = tempdir().unwrap();
        let program = build(&stand_in(layout), work.path()).unwrap();
        let mut node = Node::start(&program, folder.path(), &["n1"]);
        assert_eq!(node.ask(json!({"type": "read", "key": 1}))["code"], 20);
        assert_eq!(node.ask(json!({"type": "write", "key": 1, "value": 7}))["type"], "write_ok");
        drop(node);
        // The crash has cut a further save short.
        let mut persister = fs::OpenOptions::new().append(true).open(folder.path().join("persister")).unwrap();
        persister.write_all(b"{\"raftst").unwrap();
        let mut node = Node::start(&program, folder.path(), &["n1"]);
        assert_eq!(node.ask(json!({"type": "read", "key": 1}))["value"], 7);
    }
}

#[test]
fn the_persister_file_stays_small_and_keeps_the_last_save() {
    let padded = "r.save(append(encoded.Bytes(), make([]byte, 1<<20)...),";
    let solution = edited(&[("r.save(encoded.Bytes(),", padded)]);
    let work = tempdir().unwrap();
    let folder = tempdir().unwrap();
    let program = build(solution.path(), work.path()).unwrap();
    let mut node = Node::start(&program, folder.path(), &["n1"]);
    for value in 1..=8 {
        assert_eq!(node.ask(json!({"type": "write", "key": 1, "value": value}))["type"], "write_ok");
    }
    drop(node);
    assert!(fs::metadata(folder.path().join("persister")).unwrap().len() <= 8 << 20);
    let mut node = Node::start(&program, folder.path(), &["n1"]);
    assert_eq!(node.ask(json!({"type": "read", "key": 1}))["value"], 8);
}

#[test]
fn rpcs_show_all_fields_and_their_ids_do_not_repeat_after_a_crash() {
    let work = tempdir().unwrap();
    let folder = tempdir().unwrap();
    let program = build(&stand_in("new/src/raft1"), work.path()).unwrap();
    let request = Node::start(&program, folder.path(), &["n1", "n2"]).receive();
    let id = &request["msg_id"];
    let gob = &request["gob"];
    let expected = json!({"type": "RequestVote", "msg_id": id, "gob": gob,
        "Term": 1, "CandidateId": 0, "LastLogIndex": 0, "LastLogTerm": 0});
    assert_eq!(request, expected);

    let mut node = Node::start(&program, folder.path(), &["n1", "n2"]);
    assert!(node.receive()["msg_id"].as_u64() > id.as_u64());
    node.send(request.clone());
    let reply = std::iter::repeat_with(|| node.receive()).take(50).find(|body| body["in_reply_to"] == *id).unwrap();
    assert_eq!(reply["VoteGranted"], false);
}

#[test]
fn an_untidy_solution_that_saves_nothing_builds_starts_twice_and_has_no_persister_file() {
    let once = "func init() { \
        if os.Mkdir(\"logs/old/today\", 0o700) != nil || os.Mkdir(\"../out\", 0o700) != nil { panic(Beat) } \
        }\ntype Entry struct";
    let solution = edited(&[
        ("../labrpc", "labrpc"),
        ("../labgob", "example.org/renamed/src/labgob"),
        ("r.save(encoded.Bytes(),", "r.save(nil,"),
        ("type Entry struct", once),
    ]);
    let tests = "package raft\nconst Beat = 5 * time.Second\n";
    write(&solution.path().join("raft/test_test.go"), tests).unwrap();
    fs::create_dir_all(solution.path().join("raft/logs/old")).unwrap();
    let work = tempdir().unwrap();
    let folder = tempdir().unwrap();
    let program = build(solution.path(), work.path()).unwrap();
    for _ in 0..2 {
        assert_eq!(Node::start(&program, folder.path(), &["n1", "n2"]).receive()["Term"], 1);
    }
    assert!(!folder.path().join("persister").exists());
}

#[test]
fn the_solutions_own_tester_decides_how_snapshots_are_handled() {
    let config = "func (cfg *config) start1() {}\n";
    let server = "type rfsrv struct {}\n";
    let testers = [
        ("", "rf.Snapshot(1)", [false, false, false]),
        (config, "", [true, true, false]),
        (config, "rf.CondInstallSnapshot(1)\ne.Encode(v)\nrf.Snapshot(1)", [false, false, true]),
        (config, "rf.CondInstallSnapshot(1)\ne.Encode(xlog)\nrf.Snapshot(1)", [false, false, false]),
        (server, "// rf.CondInstallSnapshot(1)\nrf.Snapshot(1)", [false, true, false]),
    ];
    for (declaration, code, values) in testers {
        let solution = tempdir().unwrap();
        let raft = solution.path().join("raft");
        write(&raft.join("tester.go"), &format!("{declaration}{code}")).unwrap();
        let found = surroundings::declaration(&raft);
        let names = ["NeverCallsSnapshot", "NeverCallsCondInstallSnapshot", "SnapshotIsLastCommand"];
        for (name, value) in names.into_iter().zip(values) {
            assert!(found.contains(&format!("{name}: {value}")), "{code}: {found}");
        }
    }
}

#[test]
fn a_refusal_says_what_is_wrong() {
    assert!(refusal(&stand_in("old/src/labrpc")).starts_with("no Raft implementation found in "));
    assert!(refusal(&stand_in("")).starts_with("both "));
    assert!(refusal(&stand_in("absent")).contains("cannot open "));

    let solution = edited(&[("nobody    = -1", "nobody = missing")]);
    let why = refusal(solution.path());
    assert!(why.contains("does not compile") && why.contains("raft/raft.go:16:11: undefined: missing"), "{why}");

    write(&solution.path().join("go.mod"), "module lab\ngo 1.999\n").unwrap();
    assert!(refusal(solution.path()).contains("install Go 1.999 or later, as go.mod requires"));

    let why = refusal(edited(&[("../labgob", "example.org/absent")]).path());
    assert!(why.contains("imports the missing package `example.org/absent`"), "{why}");
}

#[test]
fn a_changed_harness_works_as_in_the_course() {
    let solution = edited(&[
        ("endname", "name"),
        (
            "method string, args interface{}, reply interface{}) bool {",
            "\nwait int, method string, args, reply any,\n) error {",
        ),
        ("\treturn false\n", "\treturn nil\n"),
        ("!r.peers[peer].Call(method, args, reply)", "r.peers[peer].Call(5, method, args, reply) != nil"),
        // The state goes into a field of another type, through a method of another name.
        ("raftstate, snapshot []byte", "text string"),
        ("p.raftstate = state", "p.text = string(state)"),
        ("state := p.raftstate", "state := []byte(p.text)"),
        ("SaveRaftState", "Keep"),
        ("Start(command interface{})", "Start(command int, _ ...bool)"),
        ("command = command.(int)", ""),
    ]);
    let work = tempdir().unwrap();
    let folder = tempdir().unwrap();
    let program = build(solution.path(), work.path()).unwrap();
    let mut node = Node::start(&program, folder.path(), &["n1"]);
    assert_eq!(node.ask(json!({"type": "write", "key": 1, "value": 7}))["type"], "write_ok");
    drop(node);
    let mut node = Node::start(&program, folder.path(), &["n1"]);
    assert_eq!(node.ask(json!({"type": "read", "key": 1}))["value"], 7);
    drop(node);
    let node = Node::start(&program, folder.path(), &["n1", "n2"]);
    assert_eq!(node.receive()["type"], "RequestVote");
}

#[test]
fn a_lost_call_fails_long_before_the_call_timeout_and_an_expired_one_is_reported() {
    let report = "{\n\t\t\tr.peers[peer].Call(\"Raft.HasFailed\", args, reply)\n";
    let solution = edited(&[(".Call(method, args, reply) {\n", &format!(".Call(method, args, reply) {report}"))]);
    let work = tempdir().unwrap();
    let folder = tempdir().unwrap();
    let program = build(solution.path(), work.path()).unwrap();
    let mut node = Node::start(&program, folder.path(), &["n1", "n2"]);
    let request = node.receive();
    node.send(json!({"type": "lost", "call": request["msg_id"]}));
    assert_eq!(node.receive_one_of(&["HasFailed"])["Term"], request["Term"]);

    let request = node.receive_one_of(&["RequestVote"]);
    node.send(json!({"type": "crashed", "node": "n2"}));
    let mut failed_terms = std::iter::repeat_with(|| node.receive_one_of(&["HasFailed"])["Term"].take());
    assert!(failed_terms.any(|term| term == request["Term"]));

    let other_folder = tempdir().unwrap();
    let impatient = Node::with_call_timeout(&program, other_folder.path(), &["n1", "n2"], 1);
    let request = impatient.receive();
    let mut expired_calls = std::iter::repeat_with(|| impatient.receive_one_of(&["call_expired"])["call"].take());
    assert!(expired_calls.by_ref().take(200).any(|call| call == request["msg_id"]));
}

#[test]
fn a_call_that_cannot_be_diverted_is_refused_without_a_compile_error() {
    let why = refusal(edited(&[("reply interface{}) bool {", "reply interface{}) int {")]).path());
    assert!(why.contains("labrpc.go changes `ClientEnd.Call`"), "{why}");
}

#[test]
fn only_a_package_variable_that_holds_peers_counts_as_shared() {
    let is_shared = |code: &str| hooks::connect(&format!("package raft\n{code}\n")).unwrap().contains("SharedVariable");
    for code in ["var all []*Raft", "var (\n\tall = map[int]*Raft{}\n)"] {
        assert!(is_shared(code), "{code}");
    }
    for code in ["var _ api.Raft = (*Raft)(nil)", "var state *RaftState", "var hook func(*Raft)", "var n int // *Raft"]
    {
        assert!(!is_shared(code), "{code}");
    }
}

#[test]
fn a_go_that_is_missing_or_hangs_is_reported() {
    let work = tempdir().unwrap();
    let why = |command: &mut Command| go::run(command, work.path(), Duration::ZERO).err().expect("it is refused").0;
    assert!(why(&mut Command::new("no-such-go")).contains("the `go` command was not found"));
    assert!(why(Command::new("sleep").arg("60")).contains("timed out"));
}
