//! Three processes of one system on loopback. They end, and their folders go, when the cluster is dropped.

use std::net::{SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use tokio::time::{sleep, timeout};

use crate::Result;
use crate::client::Client;

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum System {
    Ours,
    Etcd,
}

pub struct Cluster {
    pub system: System,
    /// For clients, and then etcd's for peers.
    pub addresses: Vec<SocketAddr>,
    program: PathBuf,
    processes: [Option<Child>; 3],
    folder: tempfile::TempDir,
}

impl Cluster {
    pub fn start(system: System, program: &Path, disk: &Path) -> Result<Cluster> {
        let free = (0..6).map(|_| TcpListener::bind("127.0.0.1:0")).collect::<Result<Vec<_>, _>>()?;
        let addresses = free.into_iter().map(|port| port.local_addr()).collect::<Result<_, _>>()?;
        let folder = tempfile::TempDir::with_prefix_in("against-etcd-", disk)?;
        let mut cluster = Cluster { system, addresses, program: program.into(), processes: Default::default(), folder };
        (0..3).try_for_each(|node| cluster.start_node(node)).map(|()| cluster)
    }

    pub fn start_node(&mut self, node: usize) -> Result<()> {
        let (name, at) = (format!("n{}", node + 1), &self.addresses);
        let list = |scheme, first: usize| [0, 1, 2].map(|n| format!("n{}={scheme}{}", n + 1, at[first + n])).join(",");
        let (client, peer) = (at[node], at[3 + node]);
        let arguments = match self.system {
            System::Ours => format!("node --id {name} --peers {} --election-timeout 300ms --data", list("", 0)),
            System::Etcd => format!(
                "--name {name} --initial-cluster {} --election-timeout 300 --heartbeat-interval 50 --pre-vote \
                 --listen-client-urls http://{client} --advertise-client-urls http://{client} \
                 --listen-peer-urls http://{peer} --initial-advertise-peer-urls http://{peer} \
                 --logger zap --log-level fatal --data-dir",
                list("http://", 3)
            ),
        };
        let mut command = Command::new(&self.program);
        command.args(arguments.split(' ')).arg(self.folder.path().join(name)).stdout(Stdio::null());
        self.processes[node] = Some(command.spawn().map_err(|error| format!("{}: {error}", self.program.display()))?);
        Ok(())
    }

    /// With SIGKILL.
    pub fn kill(&mut self, node: usize) {
        drop(self.processes[node].take().map(|mut process| process.kill().and_then(|()| process.wait())));
    }

    pub async fn client(&self, node: usize) -> Result<Client> {
        Client::connect(self.system, self.addresses[node % 3]).await
    }

    /// Waits until all nodes take writes. Returns the leader and its term.
    pub async fn leader(&self) -> Result<(usize, u64)> {
        let find = async || -> Result<_> {
            let mut leader = None;
            for node in 0..3 {
                let mut client = self.client(node).await?;
                client.put(0).await?;
                let (leads, term) = client.role().await?;
                leader = leader.or(leads.then_some((node, term)));
            }
            Ok(leader)
        };
        for _ in 0..100 {
            match timeout(Duration::from_secs(1), find()).await {
                Ok(Ok(Some(leader))) => return Ok(leader),
                _ => sleep(Duration::from_millis(100)).await,
            }
        }
        Err(format!("{:?} has found no leader", self.system).into())
    }

    /// The most resident memory that a node has had, in MB.
    pub fn peak_memory(&self) -> f64 {
        self.figures("status", |text| text.split_once("VmHWM:")?.1.split_whitespace().next()?.parse().ok())
            .fold(f64::NAN, |most, kilobytes| most.max(kilobytes * 1024.0 / 1e6))
    }

    /// The processor time of all nodes, in seconds.
    pub fn processor_time(&self) -> f64 {
        let ticks =
            |text: &str| text.rsplit_once(") ")?.1.split(' ').skip(11).take(2).map(|n| n.parse::<f64>().ok()).sum();
        self.figures("stat", ticks).sum::<f64>() / 100.0
    }

    /// Only Linux tells them. Elsewhere they are NaN.
    fn figures(&self, file: &str, parse: impl Fn(&str) -> Option<f64>) -> impl Iterator<Item = f64> {
        let read = move |process: &Child| std::fs::read_to_string(format!("/proc/{}/{file}", process.id()));
        self.processes.iter().flatten().map(read).map(move |text| parse(&text.unwrap_or_default()).unwrap_or(f64::NAN))
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        (0..3).for_each(|node| self.kill(node));
    }
}
