//! How long a far follower takes to catch up while clients write. It was down while the store was filled, so it needs a
//! snapshot. Each run has a new cluster, because etcd keeps old values, and its snapshot would grow from run to run.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering::Relaxed};
use std::time::{Duration, Instant};

use tokio::task::JoinSet;
use tokio::time::{interval_at, sleep, timeout};

use crate::distance::{FAR, ROUND_TRIP};
use crate::{Client, Cluster, Result, System, Work, load, percentile, print_row};

const BYTES_PER_SECOND: f64 = 3e6;
const CLIENTS: u32 = 64;
/// With few and large values, both systems can keep the pace. But etcd sends a snapshot only beyond 6,000 entries.
const CASES: [Case; 2] = [
    Case { keys: 10_000, value_bytes: 10_000, head_start: Duration::from_secs(1) },
    Case { keys: 8_000, value_bytes: 1_000, head_start: Duration::from_secs(4) },
];
/// For five seconds, our leader keeps the entries that a silent follower lacks.
pub const ABSENCE: Duration = Duration::from_secs(6);
/// Single runs differ by half, mostly by how fast the system provides fresh memory.
const RUNS: usize = 7;
const LIMIT: Duration = Duration::from_secs(30);
/// A write is fresh for so long. A read that may wait longer would also succeed at a follower that stays behind.
const FRESH_TIME: Duration = Duration::from_millis(500);
const ATTEMPT_TIME: Duration = Duration::from_millis(50);

#[derive(Clone, Copy)]
struct Case {
    keys: u32,
    value_bytes: usize,
    /// How long the clients write before the follower starts.
    head_start: Duration,
}

struct Run {
    /// Infinite if the follower has not caught up.
    seconds: f64,
    /// The values that were acknowledged meanwhile.
    megabytes_per_second: f64,
}

/// Writes at a fixed pace, and makes up for the time that it has lost.
async fn write(mut client: Client, number: u32, case: Case, acknowledged: Arc<AtomicU32>) {
    let pause = Duration::from_secs_f64(case.value_bytes as f64 / BYTES_PER_SECOND);
    let mut pace = interval_at((Instant::now() + number * pause).into(), CLIENTS * pause);
    loop {
        pace.tick().await;
        if client.put_bytes(fastrand::u32(..case.keys), case.value_bytes).await.is_ok() {
            acknowledged.fetch_add(1, Relaxed);
        }
    }
}

/// Writes one new key after the other, until the follower returns one of them while it is fresh.
pub async fn wait_for_follower(cluster: &Cluster, leader: usize, first_key: u32) {
    let (system, mut attempts) = (cluster.system, JoinSet::new());
    let [leader, follower] = [leader, FAR].map(|node| cluster.addresses[node]);
    for key in first_key.. {
        attempts.spawn(async move {
            Client::connect(system, leader).await?.put(key).await?;
            timeout(FRESH_TIME, async { Client::connect(system, follower).await?.get(key).await }).await?
        });
        let mut pause = std::pin::pin!(sleep(ATTEMPT_TIME));
        loop {
            tokio::select! {
                () = &mut pause => break,
                Some(ended) = attempts.join_next() => if let Ok(Ok(())) = ended { return },
            }
        }
    }
}

/// A linearizable read needs another node, so it shows whether the proxies have recognized the follower.
pub async fn check_distance(cluster: &Cluster) -> Result<()> {
    cluster.leader().await?;
    let (mut client, began) = (cluster.client(FAR).await?, Instant::now());
    client.get(0).await?;
    if began.elapsed() < ROUND_TRIP { Err("the proxies do not delay the follower".into()) } else { Ok(()) }
}

async fn run(mut cluster: Cluster, case: Case) -> Result<Run> {
    let Case { keys, value_bytes, head_start } = case;
    check_distance(&cluster).await?;
    cluster.kill(FAR);
    sleep(ABSENCE).await;
    load(&cluster, cluster.leader().await?.0, CLIENTS, Work::Fill(keys, value_bytes)).await?;
    let ((leader, _), acknowledged, mut writers) =
        (cluster.leader().await?, Arc::<AtomicU32>::default(), JoinSet::new());
    for (number, client) in (0..).zip(cluster.clients(leader, CLIENTS).await?) {
        writers.spawn(write(client, number, case, acknowledged.clone()));
    }
    sleep(head_start).await;
    acknowledged.store(0, Relaxed);
    let began = Instant::now();
    cluster.start_node(FAR)?;
    let has_caught_up = timeout(LIMIT, wait_for_follower(&cluster, leader, keys)).await.is_ok();
    let seconds = began.elapsed().as_secs_f64();
    let megabytes_per_second = f64::from(acknowledged.load(Relaxed)) * value_bytes as f64 / 1e6 / seconds;
    let (system, snapshots) = (cluster.system, cluster.installed_snapshots(FAR)?);
    let outcome = if has_caught_up { "caught up" } else { "did not catch up" };
    println!(
        "{system:?}: the follower {outcome} in {seconds:.2} s; \
         installed snapshots: {snapshots}; clients wrote {megabytes_per_second:.2} MB/s"
    );
    if has_caught_up && snapshots == 0 {
        return Err("the follower has needed no snapshot, so the figures cannot be compared".into());
    }
    Ok(Run { seconds: if has_caught_up { seconds } else { f64::INFINITY }, megabytes_per_second })
}

pub async fn compare(start: impl Fn(System) -> Result<Cluster>) -> Result<()> {
    for case in CASES {
        let (mut ours, mut etcd) = (Vec::new(), Vec::new());
        println!();
        for _ in 0..RUNS {
            ours.push(run(start(System::Ours)?, case).await?);
            etcd.push(run(start(System::Etcd)?, case).await?);
        }
        let row = |title, figure: fn(&Run) -> f64| {
            let median = |runs: &[Run]| percentile(&mut runs.iter().map(figure).collect::<Vec<_>>(), 50);
            print_row(title, median(&ours), median(&etcd));
        };
        let title =
            format!("a far follower, {} MB: median of {RUNS}", case.keys as usize * case.value_bytes / 1_000_000);
        println!("\n{title:<52} {:>9} {:>9} {:>7}", "ours", "etcd", "ratio");
        row("until it has caught up, s", |run| run.seconds);
        row("writes meanwhile, MB/s", |run| run.megabytes_per_second);
    }
    Ok(())
}
