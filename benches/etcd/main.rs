//! Compares a real cluster with etcd:
//! `cargo run --profile release-lto -p against-etcd --example against-etcd -- target/release-lto/raft-playground [PART…]`.
//! The environment variable ETCD names its program, if that is not on the PATH.
//!
//! Each system in turn runs three nodes on loopback, with fsync, in a folder beside the program. Both have pre-vote, a
//! heartbeat of 50 ms and an election timeout of 300 ms, which ours stretches by up to half and etcd by up to all of
//! it. A client sends its next request when it has checked the last answer. Ours have one connection each, and give
//! each write a request ID. etcd's are streams of one gRPC connection, which is faster than one connection each.

mod catch_up;
mod client;
mod cluster;
mod distance;
mod recovery;
mod slow_link;

use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};

use client::{Client, VALUE_BYTES};
use cluster::{Cluster, System};

type Result<T, E = Box<dyn std::error::Error + Send + Sync>> = std::result::Result<T, E>;

/// The last three run without etcd.
const PARTS: [&str; 11] = [
    "writes-1",
    "writes-64",
    "reads-1",
    "reads-64",
    "follower",
    "failover",
    "catch-up",
    "slow-link",
    "watcher",
    "million",
    "recovery",
];
const KEYS: u32 = 1_000;
const MANY_KEYS: u32 = 1_000_000;
const ROW_TIME: Duration = Duration::from_secs(4);
const KILLS: usize = 21;
const FIGURES: [&str; 4] = ["per second", "p50, ms", "p99, ms", "longest, ms"];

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
    /// Writes each of so many keys once, with a value of so many bytes.
    Fill(u32, usize),
    /// Writes random keys out of so many, for this time.
    Write(u32, Duration),
    Read,
}

/// Returns the [`FIGURES`].
async fn load(cluster: &Cluster, node: usize, count: u32, work: Work) -> Result<[f64; 4]> {
    let clients = cluster.clients(node, count).await?;
    let (began, mut tasks) = (Instant::now(), JoinSet::<Result<_>>::new());
    for (number, mut client) in (0..).zip(clients) {
        tasks.spawn(async move {
            let mut times = Vec::new();
            loop {
                let (sent, next) = (Instant::now(), number + count * times.len() as u32);
                match work {
                    Work::Fill(keys, bytes) if next < keys => client.put_bytes(next, bytes).await?,
                    Work::Write(keys, time) if sent < began + time => client.put(fastrand::u32(..keys)).await?,
                    Work::Read if sent < began + ROW_TIME => client.get(fastrand::u32(..KEYS)).await?,
                    _ => return Ok(times),
                }
                times.push(sent.elapsed().as_secs_f64() * 1e3);
            }
        });
    }
    let mut times = tasks.join_all().await.into_iter().collect::<Result<Vec<_>>>()?.concat();
    let rate = times.len() as f64 / began.elapsed().as_secs_f64();
    Ok([rate, percentile(&mut times, 50), percentile(&mut times, 99), percentile(&mut times, 100)])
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
    load(&cluster, leader, 64, Work::Fill(KEYS, VALUE_BYTES)).await?;
    for (_, title, writes, clients, place) in LOADS.into_iter().filter(|load| wants(load.0)) {
        let work = if writes { Work::Write(KEYS, ROW_TIME) } else { Work::Read };
        let figures = load(&cluster, cluster.leader().await?.0 + place, clients, work).await?;
        rows.extend((0..3).map(|row| (format!("{title}: {}", FIGURES[row]), figures[row])));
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
    let digits = if [first, second].iter().all(|figure| *figure < 100.0 || figure.is_infinite()) { 2 } else { 0 };
    println!("{title:<52} {first:>9.digits$} {second:>9.digits$} {:>7.2}", first / second);
}

fn print_loads(columns: [&str; 2], first: [f64; 4], second: [f64; 4]) {
    println!("\n{:<52} {:>9} {:>9} {:>7}", "writes, 64 clients", columns[0], columns[1], "ratio");
    (0..4).for_each(|row| print_row(FIGURES[row], first[row], second[row]));
}

/// Asks a node for its steps as often as the page does.
async fn watch(mut client: Client) -> Result<()> {
    let mut time = 0;
    loop {
        time = client.number(&format!("/v1/watch?after={time}"), "time").await?;
        sleep(Duration::from_millis(150)).await;
    }
}

async fn watcher(cluster: Cluster) -> Result<()> {
    let ((leader, _), mut watchers) = (cluster.leader().await?, JoinSet::new());
    let unwatched = load(&cluster, leader, 64, Work::Write(KEYS, ROW_TIME)).await?;
    for node in 0..3 {
        watchers.spawn(watch(cluster.client(node).await?));
    }
    print_loads(["watched", "unwatched"], load(&cluster, leader, 64, Work::Write(KEYS, ROW_TIME)).await?, unwatched);
    watchers.try_join_next().unwrap_or(Ok(Ok(())))?
}

async fn million(cluster: Cluster) -> Result<()> {
    let (leader, term) = cluster.leader().await?;
    let few = load(&cluster, leader, 64, Work::Write(KEYS, 3 * ROW_TIME)).await?;
    load(&cluster, leader, 256, Work::Fill(MANY_KEYS, VALUE_BYTES)).await?;
    // A snapshot is due after about as many writes as there are keys.
    let time = Duration::from_secs_f64((4.0 * f64::from(MANY_KEYS) / few[0]).min(120.0));
    let (mut snapshots, mut client) = (Vec::new(), cluster.client(leader).await?);
    let mut writes = std::pin::pin!(load(&cluster, leader, 64, Work::Write(MANY_KEYS, time)));
    let many = loop {
        snapshots.push(client.number("/v1/status", "snapshot_index").await?);
        if let Ok(many) = timeout(Duration::from_secs(1), &mut writes).await {
            break many?;
        }
    };
    assert_eq!(client.number("/v1/status", "keys").await?, u64::from(MANY_KEYS));
    snapshots.dedup();
    print_loads(["1,000,000", "1,000 keys"], many, few);
    let (elections, memory) = (cluster.leader().await?.1 - term, cluster.peak_memory());
    let (snapshots, time) = (snapshots.len() - 1, time.as_secs());
    println!("{snapshots} snapshots of a million keys in {time} s, {elections} elections, at most {memory:.0} MB");
    Ok(())
}

async fn run() -> Result<()> {
    let arguments: Vec<_> = std::env::args().skip(1).collect();
    let is_known = |(_, parts): &(_, &[String])| parts.iter().all(|part| PARTS.contains(&part.as_str()));
    let usage = format!("expected the path of raft-playground, and then any of {}", PARTS.join(", "));
    let (ours, parts) = arguments.split_first().filter(is_known).ok_or(usage)?;
    let (ours, etcd) = (Path::new(ours), std::env::var_os("ETCD").unwrap_or("etcd".into()));
    let wants = |part: &str| parts.is_empty() || parts.iter().any(|wanted| wanted == part);
    let program = |system| if system == System::Ours { ours } else { etcd.as_ref() };
    let disk = ours.parent().unwrap_or(ours);
    let start = |system| Cluster::start(system, program(system), disk, false);
    match PARTS.into_iter().take(8).any(wants).then(|| Command::new(&etcd).arg("--version").output()) {
        Some(Ok(version)) => {
            println!("{}", String::from_utf8_lossy(&version.stdout).lines().next().unwrap_or_default());
            if PARTS.into_iter().take(6).any(wants) {
                let first = measure(start(System::Ours)?, wants).await?;
                let second = measure(start(System::Etcd)?, wants).await?;
                println!("\n{:<52} {:>9} {:>9} {:>7}", "", "ours", "etcd", "ratio");
                first.iter().zip(second).for_each(|((title, ours), (_, etcd))| print_row(title, *ours, etcd));
            }
            if wants("catch-up") {
                catch_up::compare(|system| Cluster::start(system, program(system), disk, true)).await?;
            }
            if wants("slow-link") {
                slow_link::compare(|system| Cluster::start(system, program(system), disk, true)).await?;
            }
        }
        Some(Err(why)) => println!("etcd cannot run ({why}): install it, as with `apt install etcd-server`."),
        None => {}
    }
    if wants("watcher") {
        watcher(start(System::Ours)?).await?;
    }
    if wants("million") {
        million(start(System::Ours)?).await?;
    }
    if wants("recovery") {
        recovery::compare(start(System::Ours)?, ours).await?;
    }
    Ok(())
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<()> {
    tokio::select! {
        ended = timeout(Duration::from_secs(1800), run()) => ended.unwrap_or(Err("the benchmark has taken half an hour".into())),
        _ = tokio::signal::ctrl_c() => Err("the benchmark was interrupted".into()),
    }
}
