//! `steer` in a real terminal. src/addons/room/steer/tests.rs has the details of keys and drawing.

use serde_json::json;

use crate::common::{PATIENCE, PROGRAM, RoomServer};

/// A tmux server of its own, with a window for each `steer`.
struct Tmux {
    command: Box<dyn Fn() -> std::process::Command>,
}

impl Tmux {
    fn new(server: &RoomServer) -> Tmux {
        let (template, socket) = (server.command("tmux"), server.path("tmux"));
        let command = move || {
            let mut command = std::process::Command::new("tmux");
            command.envs(template.get_envs().filter_map(|(name, value)| Some((name, value?))));
            for name in ["TMUX", "RAFT_PLAYGROUND_KEY", "NO_COLOR", "CLICOLOR", "CLICOLOR_FORCE"] {
                command.env_remove(name);
            }
            command.env("SHELL", "/bin/sh").args(["-u", "-f", "/dev/null", "-S"]).arg(&socket);
            command
        };
        Tmux { command: Box::new(command) }
    }

    fn run(&self, arguments: &[&str]) -> String {
        let output = (self.command)().args(arguments).output().expect("tmux, which `./build.sh setup` installs");
        assert!(output.status.success(), "tmux {arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).unwrap()
    }

    /// Afterwards the window says how `steer` has ended, and whether the terminal is as it was. Then it ends by itself.
    fn open(&self, name: &str, variable: &str) {
        let steer = format!("{variable} sh -c 'echo \"process $$\"; exec \"$0\" steer' '{PROGRAM}'");
        let script =
            format!("old=$(stty -g); {steer}; echo \"status $?\"; [ $old = $(stty -g) ] && echo restored; sleep 60");
        self.run(&["new-session", "-d", "-s", name, "-x", "80", "-y", "24", &script]);
    }

    fn keys(&self, name: &str, keys: &[&str]) {
        self.run(&[&["send-keys", "-t", name], keys].concat());
    }

    #[track_caller]
    fn wait_until(&self, name: &str, check: impl Fn(&str) -> bool) -> String {
        let start = std::time::Instant::now();
        loop {
            let screen = self.run(&["capture-pane", "-p", "-t", name]);
            if check(&screen) {
                return screen;
            }
            assert!(start.elapsed() < PATIENCE, "{name} stays at:\n{screen}");
            std::thread::sleep(std::time::Duration::from_millis(25));
        }
    }

    #[track_caller]
    fn wait_for(&self, name: &str, texts: &[&str]) -> String {
        self.wait_until(name, |screen| texts.iter().all(|text| screen.contains(text)))
    }

    fn has_colors(&self, name: &str) -> bool {
        let screen = self.run(&["capture-pane", "-e", "-p", "-t", name]);
        // The frame of the half that has the focus is cyan.
        screen.contains("38;5;6m") || screen.contains("36m")
    }
}

impl Drop for Tmux {
    fn drop(&mut self) {
        drop((self.command)().arg("kill-server").output());
    }
}

#[test]
fn two_terminals_steer_one_room_through_a_resize_and_a_lost_room_server() {
    let mut server = RoomServer::start(&[]);
    let tmux = Tmux::new(&server);
    tmux.open("anna", "");
    tmux.open("ben", "NO_COLOR=1");
    tmux.wait_for("anna", &["Definitions (0)"]);
    tmux.keys("anna", &["s", "Enter"]);
    tmux.wait_for("anna", &["Inject a step into", "c9", "To present it"]);
    let mut overview = server.overview();
    let code = overview.wait_for("overview", |all| all["rooms"][0].is_object())["rooms"][0]["code"].clone();
    let code = code.as_str().unwrap();
    // Only the steps below are to move the room.
    overview.ok(json!({ "do": "set", "room": code, "plays": false }));
    tmux.wait_for("ben", &[code]);
    tmux.keys("ben", &["Home"]);
    tmux.wait_for("ben", &[&format!("Room {code}")]);
    assert_eq!(["anna", "ben"].map(|name| tmux.has_colors(name)), [true, false]);

    tmux.keys("anna", &["i", "crash n9", "Enter"]);
    tmux.wait_for("anna", &["crash n9: ", "│crash n9"]);
    // The consequences of a step play by themselves, so the pause must come before the request that is to meet it.
    tmux.keys("ben", &["i", "pause n3", "Enter"]);
    tmux.wait_for("anna", &["Step 1: pause n3"]);
    tmux.keys("anna", &["C-u", "put c1 answer 42", "Enter"]);
    tmux.keys("ben", &["Escape"]);
    tmux.wait_for("ben", &["Step 2: put c1 answer 42", "n next"]);
    tmux.keys("ben", &["Down", "Right", "Down", "i"]);
    tmux.wait_for("ben", &["Request 1 of c1", "request: put answer 42", "Esc close"]);

    let resize = |width, height| tmux.run(&["resize-window", "-t", "ben", "-x", width, "-y", height]);
    resize("40", "12");
    tmux.wait_until("ben", |screen| screen.starts_with(" Request 1 of c1") && screen.contains("Esc close"));
    resize("120", "40");
    tmux.wait_until("ben", |screen| screen.lines().nth(37).is_some_and(|line| line.chars().count() == 120));
    tmux.keys("anna", &["Escape"]);
    tmux.wait_for("anna", &["n next"]);
    tmux.keys("anna", &["n", "n", "n", "n", "n", "n", "i"]);
    tmux.wait_for("ben", &["put answer 42 → OK", "AppendEntries: term 1", "waits: n3 is paused"]);

    server.kill();
    tmux.wait_for("anna", &["Disconnected; reconnecting", "Esc close"]);
    tmux.keys("anna", &["resume n3", "Enter"]);
    tmux.wait_for("anna", &["resume n3: not sent"]);
    server.restart();
    tmux.wait_until("anna", |screen| screen.starts_with('┌'));
    tmux.keys("anna", &["Enter"]);
    tmux.wait_for("ben", &["Step 3: resume n3", "Request 1 of c1"]);

    tmux.keys("anna", &["C-c"]);
    tmux.wait_until("anna", |screen| screen.contains("status 0\nrestored") && !screen.contains("Rooms"));
    // The screen from before the start names the process.
    let before = tmux.run(&["capture-pane", "-a", "-p", "-t", "ben"]);
    let process = before.split_whitespace().nth(1).unwrap();
    assert!(server.command("sh").args(["-c", &format!("kill -TERM {process}")]).status().unwrap().success());
    tmux.wait_for("ben", &["status 2\nrestored"]);
}

#[test]
fn without_a_room_server_or_a_terminal_there_is_one_sentence_but_a_link_needs_no_terminal() {
    let mut server = RoomServer::prepare();
    let refusal = |server: &RoomServer| {
        let (status, stdout, stderr) = server.run(&["steer"]);
        assert_eq!((status, stdout.as_str(), stderr.lines().count()), (2, "", 1), "{stderr}");
        stderr
    };
    assert!(refusal(&server).contains("no room server is running"));
    server.launch(&[]);
    assert!(refusal(&server).contains("`steer` needs an interactive terminal"));
    let (status, link, _) = server.run(&["steer", "--link"]);
    let (page, ticket) = link.trim().split_once("#ticket=").unwrap();
    assert_eq!((status, page.ends_with("/room/steer.html")), (0, true), "{link}");
    let enter = || server.connect("", &format!("ticket.{ticket}")).receive().unwrap();
    assert_eq!((&enter()["role"], &enter()["reason"]), (&json!("presenter"), &json!("wrong-key")));
}
