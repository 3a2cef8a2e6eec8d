//! Clients use five nodes while these are killed, suspended, cut off and replaced, as in Jepsen.
//!
//! `FAULTS=1000` asks for more faults. `SEED` repeats the random choices of a run, though not its timing. It
//! defaults to the process ID. A failed test prints it, and keeps the history, data directories and node output.
//! For example: `FAULTS=200 SEED=7 cargo test --test cluster faults -- --nocapture`.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering::SeqCst};
use std::thread::{scope, sleep};
use std::time::{Duration, Instant};

use raft_playground::internals::methods::*;
use raft_playground::rng::StableHasher;
use serde_json::{Value, json};

use crate::common::{
    Client, Cluster, Node, PROGRAM, Signal, command, init_cluster, reserve_port, temporary_folder, wait_for,
};
use crate::proxy::{Link, Proxy};

const NODES: usize = 5;
#[rustfmt::skip]
const KINDS: [&str; 11] = [
    "kill", "kill leader", "kill all", "suspend", "suspend leader", "cut one way", "isolate leader", "partition",
    "bridge", "transfer", "change members",
];

pub(crate) struct Random(pub u64);

impl Random {
    pub(crate) fn below(&mut self, bound: usize) -> usize {
        self.0 = StableHasher::of(&(self.0, 1));
        usize::try_from(self.0 >> 32).unwrap() % bound
    }
}

fn millis(count: usize) -> Duration {
    Duration::from_millis(count as u64)
}

#[derive(Default)]
struct History {
    /// As `check` reads them. A request that has certainly failed is left out.
    rows: Mutex<Vec<Value>>,
    /// It counts calls and returns, which gives their order.
    clock: AtomicU64,
    keys: Mutex<BTreeSet<String>>,
    requests: AtomicU64,
    acknowledged: AtomicU64,
    answered_503: AtomicU64,
    answered_504: AtomicU64,
    is_over: AtomicBool,
}

impl History {
    /// Sends a request to one node after another, until one gives the store's answer. Returns whether one has.
    fn request(&self, nodes: &mut [Client], tries: &[usize], method: &str, key: &str, has_id: bool) -> bool {
        let (call, overwrite) = (self.clock.fetch_add(1, SeqCst), key.starts_with("register"));
        let id = if has_id { format!("id={call}&") } else { String::new() };
        let mut row =
            json!({ "client": call, "op": method, "key": key, "call": call, "overwrite": overwrite, "format": 2 });
        let (mut path, mut body, mut is_unknown) = (format!("/v1/keys/{key}?{id}"), None, false);
        if method == "PUT" {
            (row["value"], body) = (call.to_string().into(), Some(format!(r#"{{"value":"{call}"}}"#)));
            path += &format!("overwrite={overwrite}");
        }
        self.requests.fetch_add(1, SeqCst);
        self.keys.lock().unwrap().insert(key.into());
        let answer = tries.iter().enumerate().find_map(|(place, node)| {
            match nodes[*node].call(method, &path, body.as_deref()) {
                // As if the answer was lost.
                Ok((200 | 404 | 409, _)) if has_id && place == 0 && call % 4 == 0 => is_unknown = method != "GET",
                Ok((200 | 404 | 409, answer)) => return Some(answer),
                Ok((503, _)) => _ = self.answered_503.fetch_add(1, SeqCst),
                Err(error) if error.kind() == std::io::ErrorKind::ConnectionRefused => {}
                other @ (Ok((504, _)) | Err(_)) => {
                    self.answered_504.fetch_add(other.is_ok().into(), SeqCst);
                    is_unknown = method != "GET";
                }
                Ok(other) => panic!("{method} {path} got {other:?}"),
            }
            None
        });
        if let Some(answer) = &answer {
            self.acknowledged.fetch_add(u64::from(method != "GET" && answer["ok"] == true), SeqCst);
            (row["return"], row["result"]) = (self.clock.fetch_add(1, SeqCst).into(), answer.clone());
        }
        self.rows.lock().unwrap().extend((answer.is_some() || is_unknown).then_some(row));
        answer.is_some()
    }

    fn run_client(&self, addresses: &[SocketAddr], timeout: Duration, mut random: Random) {
        let mut nodes: Vec<_> = addresses.iter().map(|address| Client::new(*address)).collect();
        nodes.iter_mut().for_each(|node| node.timeout = timeout);
        while !self.is_over.load(SeqCst) {
            // Keys change, because each unknown outcome makes the search for its key harder.
            let (now, has_id) = (self.clock.load(SeqCst), random.below(2) == 0);
            let method = ["GET", "GET", "PUT", "PUT", "DELETE"][random.below(5)];
            let (method, key) = match random.below(7) {
                0 => ("PUT", format!("unique-{}", random.0)),
                1..4 => (method, format!("register-{}", now / 200)),
                _ => (method, format!("key-{}", now / 200)),
            };
            let tries: Vec<_> = (0..if has_id { 3 } else { 1 }).map(|_| random.below(NODES)).collect();
            self.request(&mut nodes, &tries, method, &key, has_id);
            sleep(millis(random.below(60)));
        }
    }
}

struct Nemesis {
    cluster: Cluster,
    proxies: BTreeMap<(usize, usize), Proxy>,
    random: Random,
    killed: BTreeSet<usize>,
    suspended: BTreeSet<usize>,
    /// A node that hears nothing until this time. It gives up on writes, although the others may apply them.
    deaf: Option<(usize, Instant)>,
    /// What processes that have ended have printed.
    printed: String,
    counts: BTreeMap<&'static str, usize>,
}

impl Nemesis {
    fn start(seed: u64) -> Nemesis {
        let (ports, mut folder): (Vec<_>, _) = ((0..NODES).map(|_| reserve_port()).collect(), temporary_folder());
        folder.disable_cleanup(true);
        let links = (0..NODES).flat_map(|from| (0..NODES).map(move |to| (from, to))).filter(|(from, to)| from != to);
        let proxies: BTreeMap<_, _> = links.map(|link| (link, Proxy::start(ports[link.1].address))).collect();
        let peers: Vec<_> = ports.iter().zip(1..).map(|(port, n)| format!("n{n}={}", port.address)).collect();
        init_cluster(folder.path(), &["--peers", &peers.join(",")]);
        let start = |from: usize| {
            let address = |to| proxies.get(&(from, to)).map_or(ports[to].address, |proxy| proxy.address);
            let peers: Vec<_> = (0..NODES).map(|to| format!("n{}={}", to + 1, address(to))).collect();
            let arguments = ["--peers", &peers.join(","), "--election-timeout", "100ms", "--snapshot-every", "30"];
            Node::start(&format!("n{}", from + 1), &folder.path().join(format!("n{}", from + 1)), &arguments).unwrap()
        };
        let cluster = Cluster { nodes: (0..NODES).map(start).collect(), ports, folder };
        let (killed, suspended, deaf, printed, counts) = Default::default();
        Nemesis { cluster, proxies, random: Random(seed), killed, suspended, deaf, printed, counts }
    }

    fn call(&self, node: usize, method: &str, path: &str) -> Option<Value> {
        let mut client = self.cluster.client(node);
        client.timeout = millis(1000);
        client.call(method, path, None).ok().filter(|answer| answer.0 == 200).map(|answer| answer.1)
    }

    fn running(&self) -> Vec<usize> {
        (0..NODES).filter(|node| !self.killed.contains(node) && !self.suspended.contains(node)).collect()
    }

    fn leader(&self) -> Option<(usize, Value)> {
        let statuses =
            self.running().into_iter().filter_map(|node| Some((node, self.call(node, "GET", "/v1/status")?)));
        statuses.filter(|(_, it)| it["leader"] == it["id"]).max_by_key(|(_, it)| it["term"].as_u64())
    }

    fn assert_alive(&mut self) {
        for node in (0..NODES).filter(|node| !self.killed.contains(node)) {
            assert_eq!(self.cluster.nodes[node].ended(), None, "n{} has ended by itself", node + 1);
        }
    }

    fn kill(&mut self, nodes: impl IntoIterator<Item = usize>) {
        self.assert_alive();
        for node in nodes {
            self.cluster.nodes[node].kill();
            self.suspended.remove(&node);
            self.killed.insert(node);
        }
    }

    fn cut(&mut self, is_cut: impl Fn(usize, usize) -> bool) {
        let how = [Link::Stalled, Link::Reset][self.random.below(2)];
        self.proxies.iter().filter(|(link, _)| is_cut(link.0, link.1)).for_each(|(_, it)| _ = it.link.send(how));
    }

    /// None if it has not happened, or may not have: there is no leader now, say.
    fn inject(&mut self, kind: &'static str) -> Option<()> {
        let running = self.running();
        let any = *running.get(self.random.below(running.len().max(1)))?;
        let node = if kind.ends_with("leader") { self.leader()?.0 } else { any };
        let (other, side) =
            ((node + 1 + self.random.below(NODES - 1)) % NODES, 1 + self.random.below((1 << NODES) - 2));
        let deaf = self.deaf.map(|(deaf, _)| deaf);
        match kind {
            // The deaf node's clients must get their answers.
            "kill" | "kill leader" | "kill all" if deaf.is_some_and(|it| it == node || kind == "kill all") => {
                return None;
            }
            "kill" | "kill leader" => self.kill([node]),
            "kill all" => self.kill(0..NODES),
            "suspend" | "suspend leader" => {
                self.cluster.nodes[node].signal(Signal::Stop);
                self.suspended.insert(node);
            }
            "cut one way" => self.cut(|from, to| node == [from, to][side % 2]),
            "isolate leader" => self.cut(|from, to| from == node || to == node),
            "partition" => self.cut(|from, to| (side >> from) % 2 != (side >> to) % 2),
            "bridge" => self.cut(|from, to| from != node && to != node && (from + node) % 2 != (to + node) % 2),
            "deafen for 6 s" => self.deaf = Some((node, Instant::now() + millis(6000))),
            "transfer" => {
                self.leader().filter(|(leader, _)| *leader != other)?;
                self.call(node, "PUT", &format!("/v1/leader/n{}", other + 1))?;
            }
            _ => {
                let (leader, status) = self.leader()?;
                let missing = (1..=NODES).find(|n| !status["voters"].to_string().contains(&format!("n{n}")));
                let (method, query) = [("DELETE", ""), ("PUT", "?learner=true")][side % 2];
                let leaving = (method, [leader, other][self.random.below(2)] + 1, query);
                let (method, member, query) = missing.map_or(leaving, |missing| ("PUT", missing, ""));
                self.call(leader, method, &format!("/v1/members/n{member}{query}"))?;
            }
        }
        *self.counts.entry(kind).or_default() += 1;
        Some(())
    }

    fn heal(&mut self) {
        self.assert_alive();
        std::mem::take(&mut self.suspended).into_iter().for_each(|node| self.cluster.nodes[node].signal(Signal::Cont));
        for node in std::mem::take(&mut self.killed) {
            self.printed += &(self.cluster.nodes[node].stdout() + &self.cluster.nodes[node].stderr());
            self.cluster.nodes[node].restart();
        }
        self.deaf.take_if(|(_, until)| Instant::now() >= *until);
        let deaf = self.deaf.map(|(node, _)| node);
        for ((_, to), proxy) in &self.proxies {
            let link = if deaf == Some(*to) { Link::Stalled } else { Link::Open };
            proxy.link.send_if_modified(|old| std::mem::replace(old, link) != link);
        }
    }

    fn output(&self) -> String {
        self.cluster.nodes.iter().fold(self.printed.clone(), |all, node| all + &node.stdout() + &node.stderr())
    }

    /// The leaders after the first, and the snapshots that were installed.
    fn events(&self) -> (usize, usize) {
        let output = self.output();
        (output.matches(" leads term ").count().saturating_sub(1), output.matches(" installs a snapshot ").count())
    }

    /// Goes on until enough has happened, however slow the computer is. Up to three faults overlap.
    fn run(&mut self, faults: usize, history: &History, write_patiently: impl Fn(usize)) {
        let mut deck = Vec::new();
        for round in 1.. {
            let enough = history.acknowledged.load(SeqCst) + 8;
            wait_for("acknowledged writes", || {
                self.heal();
                (history.acknowledged.load(SeqCst) >= enough).then_some(())
            });
            if self.counts.values().sum::<usize>() >= faults && KINDS.iter().all(|kind| self.counts.contains_key(kind))
            {
                let (changes, installs) = self.events();
                if changes >= faults / 10 + 2 && installs > faults / 100 {
                    return;
                }
            }
            assert!(round < 2 * faults + 300, "too little happens: {:?}, {:?}", self.counts, self.events());
            if round % 50 == 30 && self.deaf.is_none() {
                self.inject("deafen for 6 s");
                self.heal();
                self.deaf.inspect(|(node, _)| write_patiently(*node));
            }
            for place in 0..=self.random.below(3) {
                if deck.is_empty() {
                    deck = KINDS.to_vec();
                }
                // An operator's command would mostly wait in vain after another fault.
                let kind = deck.swap_remove(self.random.below(deck.len()));
                if place > 0 && KINDS[9..].contains(&kind) || self.inject(kind).is_none() {
                    deck.extend((place > 0).then_some(kind));
                } else {
                    sleep(millis(self.random.below(160)));
                }
            }
        }
    }

    /// Makes all nodes voters again, and waits until they agree.
    fn finish(&mut self) {
        self.deaf = None;
        wait_for("five voters that agree", || {
            self.heal();
            let leader = self.leader()?.0;
            (1..=NODES).try_for_each(|n| self.call(leader, "PUT", &format!("/v1/members/n{n}")).map(drop))?;
            let fields = |it: Value| ["leader", "voters", "commit_index", "keys"].map(|field| it[field].to_string());
            let states: Option<BTreeSet<_>> =
                (0..NODES).map(|n| self.call(n, "GET", "/v1/status").map(fields)).collect();
            (states?.len() == 1).then_some(())
        });
    }
}

#[test]
fn the_history_is_linearizable_and_holds_every_acknowledged_write() {
    let number = |name| std::env::var(name).ok().map(|text| text.parse::<usize>().expect("a number"));
    let (faults, seed) = (number("FAULTS").unwrap_or(15), number("SEED").unwrap_or(std::process::id() as usize) as u64);
    let (mut nemesis, history, began) = (Nemesis::start(seed), &History::default(), Instant::now());
    let folder = nemesis.cluster.folder.path().to_owned();
    println!("SEED={seed}; after a failure, {} has the history, the nodes' folders and their output", folder.display());
    let addresses = &nemesis.cluster.nodes.iter().map(|node| node.address).collect::<Vec<_>>();
    let outcome = catch_unwind(AssertUnwindSafe(|| {
        scope(|threads| {
            // Only a client that waits for 5 s gets a 503 or a 504. It would hold up a short run.
            let patient = if faults < 100 { 600 } else { 7000 };
            let write_patiently = |node: usize| {
                let (client, key) = (Client::new(addresses[node]), format!("unique-{:?}", history.clock));
                threads.spawn(move || history.request(&mut [client], &[0], "PUT", &key, false));
            };
            for (timeout, n) in [50, 50, 150, 150, 150, 300, 300, 300, 600, patient].into_iter().zip(1..) {
                threads.spawn(move || history.run_client(addresses, millis(timeout), Random(seed ^ (n << 32))));
            }
            let outcome = catch_unwind(AssertUnwindSafe(|| nemesis.run(faults, history, write_patiently)));
            history.is_over.store(true, SeqCst);
            outcome.unwrap_or_else(|panic| resume_unwind(panic));
        });
        nemesis.finish();
        // Each node reads every key that clients have shared, and its part of the others.
        let keys = std::mem::take(&mut *history.keys.lock().unwrap());
        let read = |node| {
            let mut client = [Client::new(addresses[node])];
            for (_, key) in keys.iter().enumerate().filter(|(n, key)| n % NODES == node || !key.starts_with("unique")) {
                wait_for("a last read", || history.request(&mut client, &[0], "GET", key, false).then_some(()));
            }
        };
        scope(|threads| (0..NODES).for_each(|node| drop(threads.spawn(move || read(node)))));
        nemesis.assert_alive();
    }));
    let (rows, output) = (history.rows.lock().unwrap(), nemesis.output());
    std::fs::write(folder.join("output.txt"), format!("SEED={seed}\n{output}")).unwrap();
    // `check` judges a file by one kind of store.
    let verdicts = [false, true].map(|overwrite| {
        let file = folder.join(format!("history-overwrite-{overwrite}.jsonl"));
        let lines: Vec<_> = rows.iter().filter(|row| row["overwrite"] == overwrite).map(Value::to_string).collect();
        std::fs::write(&file, lines.join("\n")).unwrap();
        let verdict = command(PROGRAM).arg("check").arg(file).output().unwrap();
        print!("{}", String::from_utf8_lossy(&[verdict.stdout, verdict.stderr].concat()));
        verdict.status.code()
    });
    outcome.unwrap_or_else(|panic| resume_unwind(panic));
    let unique = |op| {
        let is_wanted = |row: &&Value| row["op"] == op && row["key"].as_str().unwrap().starts_with("unique");
        let done = rows.iter().filter(is_wanted).filter(|row| row["result"]["ok"] == true);
        done.map(|row| (row["key"].as_str(), row["value"].as_str().or(row["result"]["value"].as_str()))).collect()
    };
    let [written, found]: [BTreeSet<_>; 2] = ["PUT", "GET"].map(unique);
    let (lost, (changes, installs)) = (written.difference(&found).count(), nemesis.events());
    let (total, unknown) = (nemesis.counts.values().sum::<usize>(), rows.iter().filter(|row| row["return"].is_null()));
    let History { requests, acknowledged, answered_503, answered_504, .. } = history;
    println!("{total} faults in {:.0?}: {:?}", began.elapsed(), nemesis.counts);
    println!("{changes} leader changes, {installs} installed snapshots, {requests:?} requests");
    println!("{acknowledged:?} acknowledged writes, {} of them to unique keys", written.len());
    println!(
        "{answered_503:?} answers 503, {answered_504:?} answers 504, {} unknown outcomes, {lost} lost writes",
        unknown.count()
    );
    assert_eq!((verdicts, lost, output.contains("panicked")), ([Some(0); 2], 0, false));
    nemesis.cluster.folder.disable_cleanup(false);
}
