//! What clients can ask, and what they are told.

use serde_json::json;

use crate::common::{Cluster, Signal, wait_for};

#[test]
fn every_node_serves_the_store() {
    let cluster = Cluster::start(3, &[]);
    let script = r#"GET /v1/keys/x → 404 "key-not-found"
        DELETE /v1/keys/x → 404 key not found: x
        PUT /v1/keys/x {"value":"1"} → 200 {"ok":true}
        PUT /v1/keys/x {"value":"2"} → 409 key already exists: x
        PUT /v1/keys/x?overwrite=false {"value":"2"} → 409 "key-exists"
        GET /v1/keys/x → 200 {"ok":true,"value":"1"}
        PUT /v1/keys/x?overwrite=true {"value":""} → 200
        GET /v1/keys/x → 200 "value":""
        DELETE /v1/keys/x → 200"#;
    for first in 0..3 {
        script.lines().zip(first..).for_each(|(line, node)| cluster.client(node % 3).expect(line));
    }
}

#[test]
fn a_retry_is_applied_once_after_a_snapshot_and_the_death_of_the_leader_or_of_all() {
    let mut cluster = Cluster::start(3, &[]);
    let writes = r#"PUT /v1/keys/x?id=a {"value":"1"} → 200
        PUT /v1/keys/x?id=b {"value":"2"} → 409
        DELETE /v1/keys/x?id=c → 200
        DELETE /v1/keys/x?id=d → 404
        PUT /v1/keys/x?id=e {"value":"3"} → 200
        PUT /v1/keys/x?id=a {"value":"4"} → 422 "id-reused"
        PUT /v1/keys/x?id=a&overwrite=true {"value":"1"} → 422
        PUT /v1/keys/y?id=a {"value":"1"} → 422
        DELETE /v1/keys/x?id=a → 422
        GET /v1/keys/y → 404
        GET /v1/keys/x → 200 "3""#;
    let leader = cluster.leader();
    cluster.client(leader).expect(writes);
    (0..3).for_each(|node| cluster.client(node).expect("GET /v1/keys/x → 200\nPOST /v1/snapshot → 200"));
    assert!(cluster.nodes.iter().all(|node| node.status()["snapshot_index"].as_u64() > Some(5)));
    cluster.nodes[leader].kill();
    cluster.client((leader + 1) % 3).expect(writes);
    cluster.nodes.iter_mut().for_each(|node| node.kill());
    cluster.nodes.iter_mut().for_each(|node| node.restart());
    (0..3).for_each(|node| cluster.client(node).expect(writes));
}

#[test]
fn keys_and_values_are_any_text_up_to_their_limits_and_bad_requests_change_nothing() {
    let cluster = Cluster::start(3, &[]);
    let mut client = cluster.client((cluster.leader() + 1) % 3);
    // The longest of each, in the encoding that takes the most room.
    let (key, id, value) = ("%C3%A4".repeat(2048), "i".repeat(256), "\0".repeat(256 << 10));
    for (key, value) in [(&*key, &*value), ("a/b//../", "\"\n😀"), ("a%20b+%3F%00", "%20"), ("%2541", "a"), ("A", "b")]
    {
        client.expect(&format!("PUT /v1/keys/{key} {} → 200", json!({ "value": value })));
        assert_eq!(client.insist("GET", &format!("/v1/keys/{key}"), None).1["value"], value);
    }
    let (long, bom) = ("v".repeat((256 << 10) + 1), '\u{feff}');
    client.expect(&format!(
        r#"GET /v1/keys/a%2Fb%2F%2F..%2F → 200 😀
        GET /v1/keys/ä%20100% → 404 key not found: ä 100%"
        PUT /v1/keys/y?id={id} {bom}{{"value":"1"}} → 200
        PUT /v1/keys/x?id={id}i {{"value":"1"}} → 413 the limit is 256 bytes
        PUT /v1/keys/{key}k {{"value":"1"}} → 413 the key is too long: the limit is 4096 bytes
        PUT /v1/keys/x {{"value":"{long}"}} → 413 the value is too long: the limit is 262144 bytes
        PUT /v1/keys/x → 400 expected JSON such as
        PUT /v1/keys/x ["1"] → 400 it is an array
        PUT /v1/keys/x {{"value":7}} → 400 expected a string
        PUT /v1/keys/x {{"value":"\ud800"}} → 400 invalid request body
        PUT /v1/keys/x {{"value":"1","id":"a"}} → 400 unknown field `id`
        PUT /v1/keys/x?ID=a {{"value":"1"}} → 400 unknown or repeated parameter `ID`: expected id, overwrite
        PUT /v1/keys/x?id=a&id=b {{"value":"1"}} → 400 unknown or repeated parameter `id`
        PUT /v1/keys/x?id= {{"value":"1"}} → 400 empty
        PUT /v1/keys/x?overwrite=1 {{"value":"1"}} → 400 expected true or false
        GET /v1/keys/ → 400 the key is empty
        GET /v1/keys/%FF → 400 not UTF-8
        POST /v1/keys/x → 400 unknown route POST /v1/keys/x: expected GET, PUT or DELETE
        GET / → 400 unknown route GET /:
        GET /v1/watch?after=x → 400 not a number
        GET /v1/keys/x → 404"#
    ));
}

#[test]
fn a_thousand_clients_wait_at_once_and_the_metrics_count_their_keys() {
    rlimit::increase_nofile_limit(4096).unwrap();
    let cluster = Cluster::start(3, &[]);
    let mut clients: Vec<_> = (0..1000).map(|n| cluster.client(n % 3)).collect();
    // Each gets its own key, and then reads its neighbour's.
    for (method, shift) in [("PUT", 0), ("GET", 1)] {
        let request = |n: usize| (format!("/v1/keys/{}?id={n}", (n + shift) % 1000), format!(r#"{{"value":"{n}"}}"#));
        for (client, (path, body)) in clients.iter_mut().zip((0..).map(request)) {
            client.send(method, &path, Some(&body)).unwrap();
        }
        for (n, (client, (path, body))) in clients.iter_mut().zip((0..).map(request)).enumerate() {
            let first = Some(client.receive().unwrap()).filter(|answer| answer.0 < 503);
            let (status, answer) = first.unwrap_or_else(|| client.insist(method, &path, Some(&body)));
            assert!(status == 200 && (shift == 0 || answer["value"] == json!(((n + 1) % 1000).to_string())));
        }
    }
    for node in &cluster.nodes {
        node.client().expect("POST /v1/snapshot → 200");
        let (status, text) = wait_for("a quiet moment", || {
            let (before, metrics) = (node.status(), node.client().call("GET", "/metrics", None).unwrap().1);
            (before == node.status() && !before["leader"].is_null()).then_some((before, metrics))
        });
        let mut metrics = json!({});
        // tests/addons/server/health.rs checks the others.
        let (numbers, _) = text.as_str().unwrap().split_once("# HELP raft_disk_queue_bytes").unwrap();
        for lines in numbers.lines().collect::<Vec<_>>().chunks(3) {
            let (name, value) = lines[2].split_once(' ').unwrap();
            let kind = if name.ends_with("_total") { "counter" } else { "gauge" };
            assert!(lines[0].starts_with(&format!("# HELP {name} ")) && lines[1] == format!("# TYPE {name} {kind}"));
            metrics[name.strip_prefix("raft_").unwrap()] = value.parse().unwrap();
            assert!(name == "raft_is_leader" || value.parse::<f64>().unwrap() > 0.0, "{name}");
        }
        for name in ["term", "last_index", "commit_index", "snapshot_index", "keys"] {
            assert_eq!(metrics[name], status[name], "{name}");
        }
        assert_eq!(metrics["is_leader"], u8::from(status["role"] == "leader"));
        assert_eq!(json!([metrics["keys"], metrics["voters"], status["pid"]]), json!([1000, 3, node.pid()]));
    }
}

/// It also covers the end of watching, for which a test must wait, too.
#[test]
fn without_a_majority_503_has_changed_nothing_and_504_may_have() {
    let cluster = Cluster::start(2, &[]);
    let (leader, body) = (cluster.leader(), Some(r#"{"value":"1"}"#));
    let (node, other) = (&cluster.nodes[leader], &cluster.nodes[1 - leader]);
    let steps = || node.client().call("GET", "/v1/watch", None).unwrap().1["steps"].as_array().unwrap().len();
    node.client().expect(r#"PUT /v1/keys/x {"value":"1"} → 200"#);
    assert_eq!(steps(), 0);
    wait_for("recorded steps", || (steps() > 0).then_some(()));
    other.signal(Signal::Stop);
    let mut clients = [(); 4].map(|()| node.client());
    clients[0].send("PUT", "/v1/keys/early", body).unwrap();
    wait_for("the leader to resign", || node.status()["leader"].is_null().then_some(()));
    let late = [("PUT", "/v1/keys/late"), ("GET", "/v1/keys/x"), ("DELETE", "/v1/members/n2")];
    clients[1..].iter_mut().zip(late).for_each(|(client, (method, path))| client.send(method, path, body).unwrap());
    let [early, late @ ..] = clients.map(|mut client| client.receive().unwrap());
    assert!(late.iter().all(|(status, answer)| *status == 503 && answer["code"] == "unavailable"), "{late:?}");
    assert_eq!(steps(), 0);
    other.signal(Signal::Cont);
    node.client().expect("GET /v1/keys/late → 404\nGET /v1/status → 200 \"voters\":[\"n1\",\"n2\"]");
    // On a busy machine, the leader may have resigned before the early write.
    let is_stored = node.client().insist("GET", "/v1/keys/early", None).0 == 200;
    assert!(early.0 == 504 && early.1["code"] == "unknown" || early.0 == 503 && !is_stored, "{early:?}");
}
