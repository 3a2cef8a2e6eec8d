//! `raft-playground cluster`.

use std::os::unix::fs::PermissionsExt;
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
        cluster.line_after("Ctrl-C ends the cluster and deletes its data.").unwrap();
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
        client.headers += &format!("authorization: Bearer {secret}\r\n");
        client.expect(script);
        client.address
    };
    let mut cluster = shell(folder.path(), &format!("{start} --election-timeout 0.25s --snapshot-every 2"));
    assert!(cluster.line_after("Read with:").unwrap().contains("Authorization"));
    ask(&mut cluster, "n1", r#"PUT /v1/keys/x {"value":"7"} → 200"#);
    send_signal(pid(&mut cluster, "n2"), Signal::Kill);
    let again = cluster.line_after("n2 has exited (signal: 9 (SIGKILL)). Start it again with: ").unwrap();
    let mut node = Process::spawn(command("sh").args(["-c", &format!("exec {again}")]).current_dir(&elsewhere));
    let address = ask(&mut node, "n2", "GET /v1/keys/x → 200 \"7\"");
    let mut watcher = shell(folder.path(), &format!("cluster --watch n2={address} --secret-file secret"));
    let mut page = client(&mut watcher, "Watch");
    for process in [&mut cluster, &mut watcher] {
        let key = process.line_after("/cluster/#key=").unwrap();
        let mut viewer = client(process, "Watch");
        let host = viewer.headers.clone();
        for (token, status) in [("", 401), (&key[1..], 401), (&key, 200), (secret, 200)] {
            viewer.headers = format!("{host}authorization: Bearer {token}\r\n");
            viewer.expect(&format!("GET /cluster/nodes.json → {status}"));
        }
        // The key is only for watching.
        let mut writer = Client::new(address);
        writer.headers += &format!("authorization: Bearer {key}\r\n");
        writer.expect("DELETE /v1/keys/x → 401");
    }
    page.expect("GET /cluster/nodes.json → 401");
    page.headers += &format!("authorization: Bearer {secret}\r\n");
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
        (format!("{start} --nodes 5"), "it's here belongs to a cluster whose last node is n3: pass --nodes 3"),
        (format!("echo {secret} | cluster --secret-file -"), "must be a regular file, not a pipe"),
    ] {
        let (status, error) = shell(folder.path(), &script).wait_for_end();
        assert!(status == Some(2) && error.contains(text), "{error}");
    }
    let mut cluster = shell(folder.path(), &start);
    ask(&mut cluster, "n3", "GET /v1/keys/x → 200 \"7\"");
    end(cluster);
}

#[test]
fn nodes_serve_while_the_page_is_built_and_after_that_has_failed() {
    // A build that lasts until its file is removed, and then fails.
    let folder = temporary_folder();
    let bash = folder.path().join("bash");
    std::fs::write(&bash, "#!/bin/sh\nwhile [ -e \"$0\" ]; do sleep 0.05; done\nexit 1\n").unwrap();
    std::fs::set_permissions(&bash, PermissionsExt::from_mode(0o755)).unwrap();
    let mut cluster = shell(folder.path(), r#"PATH="$PWD:$PATH" exec "$0" "cluster" --port 0 --nodes 1"#);
    let mut node = client(&mut cluster, "n1 listens");
    node.expect(r#"PUT /v1/keys/x?id=1 {"value":"7"} → 200"#);
    std::fs::remove_file(bash).unwrap();
    cluster.line_after("Ctrl-C ends the cluster").unwrap();
    node.expect("GET /v1/keys/x → 200");
    cluster.signal(Signal::Term);
    let (status, error) = cluster.wait_for_end();
    // A page that is up to date is not built.
    let has_page = cluster.stdout().contains("Watch at");
    assert!(status == Some(0) && has_page != error.contains("the web app is unavailable"), "{error}");
}

/// Kills a node. The command that starts it again tells how it was started.
fn was_started_to_join(cluster: &mut Process, id: &str) -> bool {
    send_signal(pid(cluster, id), Signal::Kill);
    cluster.line_after(&format!("{id} has exited")).unwrap().contains("--join")
}

fn stop(mut cluster: Process) {
    cluster.signal(Signal::Term);
    cluster.wait_for_end();
}

#[test]
fn a_node_stays_down_while_its_folder_is_away_so_putting_it_back_loses_nothing() {
    let folder = temporary_folder();
    let mut cluster = shell(folder.path(), "cluster --data demo");
    client(&mut cluster, "n3 listens").expect(r#"PUT /v1/keys/x?id=old {"value":"old"} → 200"#);
    stop(cluster);
    let data = folder.path().join("demo/n1");
    let moved = folder.path().join("moved");
    std::fs::rename(&data, &moved).unwrap();

    let mut cluster = shell(folder.path(), "cluster --data demo");
    client(&mut cluster, "n3 listens").expect(r#"PUT /v1/keys/x?id=new&overwrite=true {"value":"new"} → 200"#);
    stop(cluster);
    assert!(!data.exists(), "a stand-in has run");

    std::fs::rename(&moved, &data).unwrap();
    let mut cluster = shell(folder.path(), "cluster --data demo");
    client(&mut cluster, "n1 listens").expect("GET /v1/keys/x → 200 new");
}

#[test]
fn no_new_cluster_takes_the_place_of_one_whose_folders_are_all_away() {
    let folder = temporary_folder();
    let mut cluster = shell(folder.path(), "cluster --data demo --nodes 1");
    cluster.line_after("Read with:").unwrap();
    stop(cluster);
    std::fs::rename(folder.path().join("demo/n1"), folder.path().join("moved")).unwrap();
    let (status, why) = shell(folder.path(), "cluster --data demo --nodes 1").line_after("listens").unwrap_err();
    assert!(status == Some(2) && why.contains(&advice("Repair a local cluster")), "{why}");
}

#[test]
fn a_founding_file_of_another_program_or_release_is_kept() {
    for content in [r#"{"year":1999}"#, r#"{"format":2,"nodes":3,"started":3}"#] {
        let folder = temporary_folder();
        let file = folder.path().join("founding.json");
        std::fs::write(&file, content).unwrap();
        let (status, why) = shell(folder.path(), "cluster --data .").line_after("listens").unwrap_err();
        assert!(status == Some(2) && why.contains("founding.json"), "{why}");
        assert_eq!(std::fs::read_to_string(file).unwrap(), content);
    }
}

#[test]
fn a_node_whose_folder_is_lost_waits_to_be_added_again() {
    for (id, other, is_emptied) in [("n1", "n2", true), ("n3", "n1", false)] {
        let folder = temporary_folder();
        let mut cluster = shell(folder.path(), "cluster --data demo");
        client(&mut cluster, "n3 listens").expect(r#"PUT /v1/keys/x?id=1 {"value":"7"} → 200"#);
        stop(cluster);
        let data = folder.path().join("demo").join(id);
        std::fs::remove_dir_all(&data).unwrap();
        if is_emptied {
            std::fs::create_dir(data).unwrap();
        }
        let mut cluster = shell(folder.path(), "cluster --data demo");
        let mut member = client(&mut cluster, &format!("{other} listens"));
        member.expect("GET /v1/health → 200");
        assert!(!cluster.stdout().contains(&format!("{id} listens")));
        cluster.wait_for_warning(&advice("Repair a local cluster"));
        member.expect(&format!("DELETE /v1/members/{id} → 200"));
        // A script adds the node again at once, while a person takes longer than `cluster` does.
        if is_emptied {
            cluster.line_after(&format!("{id} listens")).unwrap();
        }
        member.expect(&format!("PUT /v1/members/{id} → 200"));
        client(&mut cluster, &format!("{id} listens")).expect("GET /v1/keys/x → 200 \"7\"");
        assert!(was_started_to_join(&mut cluster, id));
    }
}

#[test]
fn a_node_whose_log_is_missing_leaves_the_others_running() {
    let folder = temporary_folder();
    let mut cluster = shell(folder.path(), "cluster --data demo");
    client(&mut cluster, "n3 listens").expect(r#"PUT /v1/keys/x?id=1 {"value":"7"} → 200"#);
    stop(cluster);
    let wal = |id: &str| folder.path().join("demo").join(id).join("wal");
    let moved = folder.path().join("moved");
    std::fs::rename(wal("n1"), &moved).unwrap();

    let mut cluster = shell(folder.path(), "cluster --data demo");
    let mut member = client(&mut cluster, "n2 listens");
    assert!(cluster.line_after("Read with:").unwrap().contains(&member.address.to_string()));
    member.expect("GET /v1/keys/x → 200 \"7\"");
    cluster.wait_for_warning(&format!("wal is missing{}", advice("Restart from the last directory")));
    cluster.wait_for_warning("n1 could not start");

    std::fs::rename(moved, wal("n1")).unwrap();
    let warnings = cluster.stderr();
    let again = warnings.lines().find_map(|line| line.split_once("start it with: ")).unwrap().1;
    let mut node = Process::spawn(command("sh").args(["-c", &format!("exec {again}")]));
    client(&mut node, "n1 listens").expect("GET /v1/keys/x → 200 \"7\"");
    node.kill();
    stop(cluster);

    ["n1", "n2", "n3"].into_iter().for_each(|id| std::fs::remove_file(wal(id)).unwrap());
    let (status, error) = shell(folder.path(), "cluster --data demo").wait_for_end();
    assert!(status == Some(2) && error.contains("no node could start"), "{error}");
}

#[test]
fn a_first_run_that_was_interrupted_is_completed() {
    let folder = temporary_folder();
    let obstacle = folder.path().join("demo/n2");
    std::fs::create_dir(folder.path().join("demo")).unwrap();
    std::fs::write(&obstacle, "").unwrap();
    assert!(shell(folder.path(), "cluster --data demo").wait_for_end().1.contains("cannot use demo/n2"));
    std::fs::remove_file(obstacle).unwrap();
    let mut cluster = shell(folder.path(), "cluster --data demo");
    client(&mut cluster, "n3 listens").expect(r#"PUT /v1/keys/x?id=1 {"value":"7"} → 200"#);
    assert!(!was_started_to_join(&mut cluster, "n2") && !was_started_to_join(&mut cluster, "n3"));
}

#[test]
fn a_cluster_that_has_lost_its_majority_is_recovered_and_then_repaired() {
    let folder = temporary_folder();
    let mut cluster = shell(folder.path(), "cluster --data demo --nodes 2");
    client(&mut cluster, "n2 listens").expect(r#"PUT /v1/keys/x?id=1 {"value":"7"} → 200"#);
    stop(cluster);
    std::fs::remove_dir_all(folder.path().join("demo/n1")).unwrap();
    let report =
        recover(&[&folder.path().join("demo")], folder.path(), "n1=localhost:1,n2=localhost:2,n3=localhost:3", &[]);
    let (_, options) = report.split_once("raft-playground cluster ").unwrap();

    std::fs::remove_dir_all(folder.path().join("new/n3")).unwrap();
    let mut cluster = shell(folder.path(), &format!("cluster {options}"));
    client(&mut cluster, "n1 listens").expect("DELETE /v1/members/n3 → 200\nPUT /v1/members/n3 → 200");
    client(&mut cluster, "n3 listens").expect("GET /v1/keys/x → 200 \"7\"");
}
