//! How long a follower behind a slow link takes to catch up, and how many bytes that costs. While it is down, the
//! leader changes and the store is filled. The leader then serves reads, each of which makes it contact the follower.

use std::time::{Duration, Instant};

use tokio::task::JoinSet;
use tokio::time::{interval, sleep, timeout};

use crate::catch_up::{ABSENCE, check_distance, wait_for_follower};
use crate::distance::FAR;
use crate::{Client, Cluster, Result, System, Work, load, percentile, print_row};

const CASES: [Case; 2] = [
    Case { title: "2 MB of log at 10 Mbit/s", bits_per_second: 10e6, keys: 200, value_bytes: 10_000, compacts: false },
    // etcd sends a snapshot only beyond 6,000 entries.
    Case { title: "1 MB of snapshot at 1 Mbit/s", bits_per_second: 1e6, keys: 8_000, value_bytes: 100, compacts: true },
];
const READS_PER_SECOND: u32 = 100;
/// The link sets the pace, so runs differ little.
const RUNS: usize = 3;
const LIMIT: Duration = Duration::from_secs(60);

#[derive(Clone, Copy)]
struct Case {
    title: &'static str,
    bits_per_second: f64,
    keys: u32,
    value_bytes: usize,
    /// Whether the follower needs a snapshot.
    compacts: bool,
}

struct Run {
    /// Infinite if the follower has not caught up.
    seconds: f64,
    /// All that has crossed the link towards the follower.
    megabytes: f64,
}

/// Reads at a fixed pace, and makes up for the time that it has lost.
async fn read(mut client: Client) -> Result<()> {
    let mut pace = interval(Duration::from_secs(1) / READS_PER_SECOND);
    loop {
        pace.tick().await;
        client.get(0).await?;
    }
}

/// Returns the leader.
async fn leave_follower_behind(cluster: &mut Cluster, case: Case) -> Result<usize> {
    cluster.kill(FAR);
    // Whichever node wins the next term, it knows nothing of the follower's log.
    let (old_leader, _) = cluster.leader().await?;
    cluster.kill(old_leader);
    cluster.start_node(old_leader)?;
    let (leader, _) = cluster.leader().await?;
    load(cluster, leader, 64, Work::Fill(case.keys, case.value_bytes)).await?;
    if case.compacts && cluster.system == System::Ours {
        sleep(ABSENCE).await;
        cluster.client(leader).await?.take_snapshot().await?;
    }
    // This also gives key 0 the value that reads expect.
    Ok(cluster.leader().await?.0)
}

async fn run(mut cluster: Cluster, case: Case) -> Result<Run> {
    check_distance(&cluster).await?;
    let leader = leave_follower_behind(&mut cluster, case).await?;
    let link = cluster.far_link().ok_or("the cluster has no far node")?;
    link.limit(case.bits_per_second);
    let mut reader = JoinSet::new();
    reader.spawn(read(cluster.client(leader).await?));

    let bytes_before = link.bytes_to_far_node();
    let began = Instant::now();
    cluster.start_node(FAR)?;
    let has_caught_up = timeout(LIMIT, wait_for_follower(&cluster, leader, case.keys)).await.is_ok();
    let seconds = began.elapsed().as_secs_f64();
    let megabytes = (link.bytes_to_far_node() - bytes_before) as f64 / 1e6;

    let snapshots = cluster.installed_snapshots(FAR)?;
    let outcome = if has_caught_up { "caught up" } else { "did not catch up" };
    println!(
        "{:?}: the follower {outcome} in {seconds:.2} s; installed snapshots: {snapshots}; \
         it was sent {megabytes:.2} MB",
        cluster.system
    );
    if let Some(Ok(Err(why))) = reader.try_join_next() {
        return Err(format!("a read has failed while the follower was catching up: {why}").into());
    }
    if has_caught_up && case.compacts != (snapshots > 0) {
        return Err("the follower has caught up in another way, so the figures cannot be compared".into());
    }
    Ok(Run { seconds: if has_caught_up { seconds } else { f64::INFINITY }, megabytes })
}

pub async fn compare(start: impl Fn(System) -> Result<Cluster>) -> Result<()> {
    for case in CASES {
        let mut ours = Vec::new();
        let mut etcd = Vec::new();
        println!();
        for _ in 0..RUNS {
            ours.push(run(start(System::Ours)?, case).await?);
            etcd.push(run(start(System::Etcd)?, case).await?);
        }
        let row = |title, figure: fn(&Run) -> f64| {
            let median = |runs: &[Run]| percentile(&mut runs.iter().map(figure).collect::<Vec<_>>(), 50);
            print_row(title, median(&ours), median(&etcd));
        };
        let title = format!("{}: median of {RUNS}", case.title);
        println!("\n{title:<52} {:>9} {:>9} {:>7}", "ours", "etcd", "ratio");
        row("until the follower has caught up, s", |run| run.seconds);
        row("sent to it meanwhile, MB", |run| run.megabytes);
    }
    Ok(())
}
