//! The peak memory of `recover` and `dump` with a million keys, beside that of a node with the same store.

use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use crate::client::VALUE_BYTES;
use crate::cluster::{Cluster, peak_memory_of};
use crate::{MANY_KEYS, Result, Work, load, print_row};

pub async fn compare(mut cluster: Cluster, program: &Path) -> Result<()> {
    let (leader, _) = cluster.leader().await?;
    load(&cluster, leader, 256, Work::Fill(MANY_KEYS, VALUE_BYTES)).await?;
    let serving = cluster.peak_memory();

    // A node that has only loaded its directory and applied its log is the stricter baseline.
    (0..3).for_each(|node| cluster.kill(node));
    (0..3).try_for_each(|node| cluster.start_node(node))?;
    let (leader, _) = cluster.leader().await?;
    assert_eq!(cluster.client(leader).await?.number("/v1/status", "keys").await?, u64::from(MANY_KEYS));
    let restarted = cluster.peak_memory();
    (0..3).for_each(|node| cluster.kill(node));

    println!("\n{:<52} {:>9} {:>9} {:>7}", "peak memory with a million keys, MB", "command", "node", "ratio");
    let recover = "recover n1 n2 n3 --out new --peers n1=127.0.0.1:1,n2=127.0.0.1:2,n3=127.0.0.1:3";
    for (name, arguments) in [("recover", recover), ("dump", "dump n1")] {
        let began = Instant::now();
        let peak =
            peak_of(Command::new(program.canonicalize()?).args(arguments.split(' ')).current_dir(cluster.path()))?;
        print_row(&format!("{name} ({:.1?}), and a restarted node", began.elapsed()), peak, restarted);
        print_row(&format!("{name}, and a node that took the writes"), peak, serving);
    }
    Ok(())
}

/// Runs a command to its end. The peak can't be read after that, so this misses any growth in the last millisecond.
fn peak_of(command: &mut Command) -> Result<f64> {
    let mut process = command.stdout(Stdio::null()).stderr(Stdio::null()).spawn()?;
    let mut peak = f64::NAN;
    loop {
        peak = peak_memory_of(&process).unwrap_or(peak);
        match process.try_wait()? {
            Some(status) if status.success() => return Ok(peak),
            Some(status) => return Err(format!("{command:?} has failed: {status}").into()),
            None => std::thread::sleep(Duration::from_millis(1)),
        }
    }
}
