//! `raft-playground cluster`.

use std::path::Path;

use crate::common::*;

/// Runs a script in `folder`, where `cluster` becomes the command with free ports and a site.
fn shell(folder: &Path, script: &str) -> Process {
    // The command reads the whole site, so the changing files of nodes must not be in it.
    std::fs::create_dir_all(folder.join("site")).unwrap();
    std::fs::write(folder.join("site/index.html"), "").unwrap();
    let script = script.replace("cluster ", r#"exec "$0" cluster --port 0 --site site "#);
    Process::spawn(command("sh").args(["-c", &script, PROGRAM]).current_dir(folder).env("TMPDIR", folder))
}

/// A client of the address that is printed after `text`.
fn client(process: &mut Process, text: &str) -> Client {
    Client::new(process.line_after(&format!("{text} at http://")).unwrap().split('/').next().unwrap().parse().unwrap())
}

fn pid(process: &mut Process, id: &str) -> u32 {
    process.line_after(&format!("{id} listens")).unwrap().split_once("as process ").unwrap().1.parse().unwrap()
}

#[test]
fn nodes_and_their_temporary_folder_end_with_the_command() {
    for signal in [Signal::Int, Signal::Term, Signal::Kill] {
        let folder = temporary_folder();
        let mut cluster = shell(folder.path(), "cluster --nodes 2");
        client(&mut cluster, "Watch").expect("GET /cluster/nodes.json → 200 \"id\":\"n2\"");
        let (mut second, pid) = (client(&mut cluster, "n2 listens"), pid(&mut cluster, "n2"));
        second.expect(&format!("GET /v1/status → 200 \"pid\":{pid},"));
        // After SIGKILL, whether a suspended node ends depends on the process that adopts it.
        let is_killed = matches!(signal, Signal::Kill);
        if !is_killed {
            send_signal(pid, Signal::Stop);
        }
        cluster.signal(signal);
        // The nodes share its standard error, so this waits for them, too.
        assert_eq!(cluster.wait_for_end(), ((!is_killed).then_some(0), String::new()));
        assert_eq!(folder.path().read_dir().unwrap().count(), 1 + usize::from(is_killed));
    }
}

#[test]
fn a_killed_node_starts_again_as_printed_and_data_stays() {
    let (folder, elsewhere, secret) = (temporary_folder(), temporary_folder(), "0123456789abcdef");
    let start = format!("echo {secret} > secret; cluster --data \"it's here\" --secret-file secret");
    let ask = |process: &mut Process, id: &str, script: &str| {
        let mut client = client(process, &format!("{id} listens"));
        client.headers = format!("authorization: Bearer {secret}\r\n");
        client.expect(script);
        client.address
    };
    let mut cluster = shell(folder.path(), &format!("{start} --election-timeout 0.25s --snapshot-every 2"));
    assert!(cluster.line_after("Read with:").unwrap().contains("Authorization"));
    ask(&mut cluster, "n1", r#"PUT /v1/keys/x {"value":"7"} → 200"#);
    send_signal(pid(&mut cluster, "n2"), Signal::Kill);
    let again = cluster.line_after("n2 has ended (signal: 9 (SIGKILL)). Start it again with: ").unwrap();
    let mut node = Process::spawn(command("sh").args(["-c", &format!("exec {again}")]).current_dir(&elsewhere));
    let address = ask(&mut node, "n2", "GET /v1/keys/x → 200 \"7\"");
    let mut watcher = shell(folder.path(), &format!("cluster --watch n2={address} --secret-file secret"));
    let mut page = client(&mut watcher, "Watch");
    wait_for("all nodes", || {
        (page.insist("GET", "/cluster/nodes.json", None).1["nodes"][2]["state"] == "up").then_some(())
    });
    let end = |mut process: Process| {
        process.signal(Signal::Term);
        assert_eq!(process.wait_for_end().0, Some(0));
    };
    end(watcher);
    ask(&mut node, "n2", "GET /v1/keys/x → 200");
    end(node);
    end(cluster);
    for (script, text) in [
        (format!("{start} --nodes 5"), "the last node in it's here is n3: give --nodes 3"),
        (format!("echo {secret} | cluster --secret-file -"), "expected a file, not a pipe"),
    ] {
        let (status, error) = shell(folder.path(), &script).wait_for_end();
        assert!(status == Some(2) && error.contains(text), "{error}");
    }
    let mut cluster = shell(folder.path(), &start);
    ask(&mut cluster, "n3", "GET /v1/keys/x → 200 \"7\"");
    end(cluster);
}
