//! Compares a real cluster with etcd: `cargo run --release -p against-etcd -- target/release/raft-playground [PART…]`.
//!
//! Each system in turn runs three nodes on loopback, with fsync, in a folder beside the program. Both have an election
//! timeout of 300 ms, a heartbeat of 50 ms and pre-vote, and otherwise their defaults. A client sends its next request
//! when it has checked the last answer. Ours have one connection each, and give each write a request ID. etcd's are
//! streams of one gRPC connection, which is its fastest case.
//!
//! The parts are writes-1, writes-64, reads-1, reads-64, follower and failover, and without etcd watcher and million.
//! The environment variable ETCD names its program, if that is not on the PATH.

mod client;
mod cluster;

use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};
use std::time::{Duration, Instant};

use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};

use client::Client;
use cluster::{Cluster, System};

type Result<T, E = Box<dyn std::error::Error + Send + Sync>> = std::result::Result<T, E>;

const KEYS: u32 = 1_000;
const MANY_KEYS: u32 = 1_000_000;
const ROW_TIME: Duration = Duration::from_secs(4);
const KILLS: usize = 21;

/// The part, its title, whether it writes, its clients, and how many places after the leader their node is.
const LOADS: [(&str, &str, bool, u32, usize); 6] = [
    ("writes-1", "writes, 1 client", true, 1, 0),
    ("writes-64", "writes, 64 clients", true, 64, 0),
    ("reads-1", "reads, 1 client", false, 1, 0),
    ("reads-64", "reads, 64 clients", false, 64, 0),
    ("follower", "writes, 1 client at a follower", true, 1, 1),
    ("follower", "reads, 1 client at a follower", false, 1, 1),
];

#[derive(Clone, Copy)]
enum Work {
    /// Writes each of so many keys once.
    Fill(u32),
    /// Writes random keys out of so many, for this time.
    Write(u32, Duration),
    Read,
}

/// Requests per second; p50, p99 and the longest in ms; the processor time of the nodes for each request in µs.
async fn load(cluster: &Cluster, node: usize, count: u32, work: Work) -> Result<[f64; 5]> {
    let (first, mut clients) = (cluster.client(node).await?, Vec::new());
    for _ in 0..count {
        clients.push(if let Some(client) = first.share() { client } else { cluster.client(node).await? });
    }
    let (began, used, mut tasks) = (Instant::now(), cluster.processor_time(), JoinSet::<Result<_>>::new());
    for (number, mut client) in (0..).zip(clients) {
        tasks.spawn(async move {
            let mut times = Vec::new();
            loop {
                let (sent, next) = (Instant::now(), number + count * times.len() as u32);
                match work {
                    Work::Fill(keys) if next < keys => client.put(next).await?,
                    Work::Write(keys, time) if sent < began + time => client.put(fastrand::u32(..keys)).await?,
                    Work::Read if sent < began + ROW_TIME => client.get(fastrand::u32(..KEYS)).await?,
                    _ => return Ok(times),
                }
                times.push(sent.elapsed().as_secs_f64() * 1e3);
            }
        });
    }
    let mut times = tasks.join_all().await.into_iter().collect::<Result<Vec<_>>>()?.concat();
    let (requests, took, used) = (times.len() as f64, began.elapsed().as_secs_f64(), cluster.processor_time() - used);
    let [p50, p99, longest] = [50, 99, 100].map(|percent| percentile(&mut times, percent));
    Ok([requests / took, p50, p99, longest, used * 1e6 / requests])
}

fn percentile(times: &mut [f64], percent: usize) -> f64 {
    *times.select_nth_unstable_by((times.len() - 1) * percent / 100, f64::total_cmp).1
}

/// The milliseconds from the kill of the leader until a write succeeds. A new attempt begins every 5 ms, at the two
/// others in turn, and the earlier ones stay open. So no timeout of a client is in the figure.
async fn failover(cluster: &mut Cluster) -> Result<f64> {
    let (leader, _) = cluster.leader().await?;
    sleep(Duration::from_millis(fastrand::u64(100..150))).await;
    cluster.client(leader).await?.put(0).await?;
    let (killed, mut attempts) = (Instant::now(), JoinSet::new());
    cluster.kill(leader);
    for attempt in 0..800 {
        let client = Client::connect(cluster.system, cluster.addresses[(leader + 1 + attempt % 2) % 3]);
        attempts.spawn(async move { client.await?.put(0).await.map(|()| killed.elapsed()) });
        sleep(Duration::from_millis(5)).await;
        if let Some(took) = std::iter::from_fn(|| attempts.try_join_next()).flatten().flatten().min() {
            return cluster.start_node(leader).map(|()| took.as_secs_f64() * 1e3);
        }
    }
    Err("no write has succeeded after the leader was killed".into())
}

/// The rows of one system.
async fn measure(mut cluster: Cluster, wants: impl Fn(&str) -> bool) -> Result<Vec<(String, f64)>> {
    let (mut rows, (leader, term)) = (Vec::new(), cluster.leader().await?);
    load(&cluster, leader, 64, Work::Fill(KEYS)).await?;
    for (_, title, writes, clients, place) in LOADS.into_iter().filter(|load| wants(load.0)) {
        let work = if writes { Work::Write(KEYS, ROW_TIME) } else { Work::Read };
        let [rate, p50, p99, _, used] = load(&cluster, cluster.leader().await?.0 + place, clients, work).await?;
        let figures = [("per second", rate), ("p50, ms", p50), ("p99, ms", p99), ("processor, µs each", used)];
        rows.extend(figures.map(|(name, figure)| (format!("{title}: {name}"), figure)));
    }
    rows.push(("peak memory of a node, MB".into(), cluster.peak_memory()));
    println!("{:?}: {} elections under load", cluster.system, cluster.leader().await?.1 - term);
    if wants("failover") {
        let mut times = [0.0; KILLS];
        for time in &mut times {
            *time = failover(&mut cluster).await?;
        }
        rows.push((format!("no leader after kill -9: median of {KILLS}, ms"), percentile(&mut times, 50)));
        rows.push((format!("no leader after kill -9: longest of {KILLS}, ms"), percentile(&mut times, 100)));
    }
    Ok(rows)
}

fn print_row(title: &str, first: f64, second: f64) {
    let digits = if first.max(second) < 100.0 { 2 } else { 0 };
    println!("{title:<52} {first:>9.digits$} {second:>9.digits$} {:>7.2}", first / second);
}

fn print_loads(columns: [&str; 2], first: [f64; 5], second: [f64; 5]) {
    println!("\n{:<52} {:>9} {:>9} {:>7}", "writes, 64 clients", columns[0], columns[1], "ratio");
    let titles = ["per second", "p50, ms", "p99, ms", "longest, ms", "processor, µs each"];
    (0..5).for_each(|row| print_row(titles[row], first[row], second[row]));
}

/// Asks for this path ten times a second, and passes on the answers.
async fn poll(mut client: Client, mut path: String, mut next: impl FnMut(serde_json::Value) -> String) -> Result<()> {
    loop {
        path = next(client.json(&path).await?);
        sleep(Duration::from_millis(100)).await;
    }
}

/// Takes new clusters, since a node gets slower while it collects its million request IDs.
async fn watcher(start: impl Fn() -> Result<Cluster>) -> Result<()> {
    let mut figures = Vec::new();
    for watched in [3, 0] {
        let (cluster, mut watchers) = (start()?, JoinSet::new());
        let (leader, _) = cluster.leader().await?;
        for node in 0..watched {
            let next = |report: serde_json::Value| format!("/v1/watch?after={}", report["time"]);
            watchers.spawn(poll(cluster.client(node).await?, "/v1/watch".into(), next));
        }
        figures.push(load(&cluster, leader, 64, Work::Write(KEYS, ROW_TIME)).await?);
        watchers.try_join_next().transpose()?.transpose()?;
    }
    print_loads(["watched", "unwatched"], figures[0], figures[1]);
    Ok(())
}

async fn million(cluster: Cluster) -> Result<()> {
    let (leader, term) = cluster.leader().await?;
    let few = load(&cluster, leader, 64, Work::Write(KEYS, 3 * ROW_TIME)).await?;
    load(&cluster, leader, 256, Work::Fill(MANY_KEYS)).await?;
    // A snapshot is due after about as many writes as there are keys.
    let time = Duration::from_secs_f64((3.0 * f64::from(MANY_KEYS) / few[0]).min(90.0));
    let (mut snapshots, mut keys) = (Vec::new(), None);
    let statuses = poll(cluster.client(leader).await?, "/v1/status".into(), |status| {
        snapshots.push(status["snapshot_index"].as_u64());
        keys = status["keys"].as_u64();
        "/v1/status".into()
    });
    let many = tokio::select! {
        many = load(&cluster, leader, 64, Work::Write(MANY_KEYS, time)) => many?,
        ended = statuses => return ended,
    };
    assert_eq!(keys, Some(MANY_KEYS.into()));
    snapshots.dedup();
    print_loads(["1,000,000", "1,000 keys"], many, few);
    let (elections, memory) = (cluster.leader().await?.1 - term, cluster.peak_memory());
    let (snapshots, time) = (snapshots.len() - 1, time.as_secs());
    println!("{snapshots} snapshots of a million keys in {time} s, {elections} elections, at most {memory:.0} MB");
    Ok(())
}

async fn run() -> Result<()> {
    let arguments: Vec<_> = std::env::args().skip(1).collect();
    let compared = [&LOADS.map(|load| load.0)[..5], &["failover"]].concat();
    let all = [&compared[..], &["watcher", "million"]].concat();
    let Some((ours, parts)) = arguments.split_first().filter(|it| it.1.iter().all(|part| all.contains(&&**part)))
    else {
        return Err(format!("expected the path of raft-playground, and then any of {}", all.join(", ")).into());
    };
    let (ours, etcd) = (Path::new(ours), PathBuf::from(std::env::var_os("ETCD").unwrap_or("etcd".into())));
    let wants = |part: &str| parts.is_empty() || parts.iter().any(|wanted| wanted == part);
    let start = |system, program| Cluster::start(system, program, ours.parent().ok_or("expected a program")?);
    match compared.into_iter().any(wants).then(|| Command::new(&etcd).arg("--version").output()) {
        Some(Ok(version)) => {
            println!("{}", String::from_utf8_lossy(&version.stdout).lines().next().unwrap_or_default());
            let first = measure(start(System::Ours, ours)?, wants).await?;
            let second = measure(start(System::Etcd, &etcd)?, wants).await?;
            println!("\n{:<52} {:>9} {:>9} {:>7}", "", "ours", "etcd", "ratio");
            first.iter().zip(second).for_each(|((title, ours), (_, etcd))| print_row(title, *ours, etcd));
        }
        Some(Err(error)) => println!(
            "No comparison, since {} cannot run ({error}): install Debian's etcd-server or conda-forge's etcd, or set ETCD.",
            etcd.display()
        ),
        None => {}
    }
    if wants("watcher") {
        watcher(|| start(System::Ours, ours)).await?;
    }
    if wants("million") { million(start(System::Ours, ours)?).await } else { Ok(()) }
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> ExitCode {
    let ended = tokio::select! {
        ended = timeout(Duration::from_secs(600), run()) => ended.unwrap_or(Err("it has taken ten minutes".into())),
        _ = tokio::signal::ctrl_c() => Err("it was interrupted".into()),
    };
    ended.inspect_err(|why| eprintln!("The benchmark stops: {why}")).map_or(ExitCode::FAILURE, |()| ExitCode::SUCCESS)
}
