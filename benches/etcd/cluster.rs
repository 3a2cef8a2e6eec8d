//! Three processes of one system on loopback. They end, and their folders go, when the cluster is dropped.

use std::fs::File;
use std::net::{SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::{Child, Command};
use std::sync::Arc;
use std::time::Duration;

use tokio::time::{sleep, timeout};

use crate::distance::{FarLink, Proxies};
use crate::{Client, Result};

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum System {
    Ours,
    Etcd,
}

pub struct Cluster {
    pub system: System,
    /// For clients, and then etcd's for peers.
    pub addresses: Vec<SocketAddr>,
    /// Only if one node is far from the others.
    proxies: Option<Proxies>,
    program: PathBuf,
    processes: [Option<Child>; 3],
    folder: tempfile::TempDir,
}

impl System {
    /// The place of the first address for peers in [`Cluster::addresses`].
    fn first_peer(self) -> usize {
        if self == System::Ours { 0 } else { 3 }
    }
}

/// Creates the directories n1 to n3 in `folder`. They don't store addresses, so any will do.
fn init_directories(program: &Path, folder: &Path) -> Result<()> {
    let arguments = ["init", "--peers", "n1=127.0.0.1:1,n2=127.0.0.1:2,n3=127.0.0.1:3", "--out"];
    let output = Command::new(program).args(arguments).arg(folder.join("created")).output()?;
    if !output.status.success() {
        return Err(String::from_utf8_lossy(&output.stderr).into());
    }
    for name in ["n1", "n2", "n3"] {
        std::fs::rename(folder.join("created").join(name), folder.join(name))?;
    }
    Ok(())
}

impl Cluster {
    pub fn start(system: System, program: &Path, disk: &Path, has_far_node: bool) -> Result<Cluster> {
        let free = (0..6).map(|_| TcpListener::bind("127.0.0.1:0")).collect::<Result<Vec<_>, _>>()?;
        let addresses = free.iter().map(|port| port.local_addr()).collect::<Result<Vec<_>, _>>()?;
        let proxies = has_far_node.then(|| Proxies::start(&addresses[system.first_peer()..][..3])).transpose()?;
        drop(free);
        let folder = tempfile::TempDir::with_prefix_in("against-etcd-", disk)?;
        if system == System::Ours {
            init_directories(program, folder.path())?;
        }
        let mut cluster =
            Cluster { system, addresses, proxies, program: program.into(), processes: Default::default(), folder };
        (0..3).try_for_each(|node| cluster.start_node(node)).map(|()| cluster)
    }

    pub fn start_node(&mut self, node: usize) -> Result<()> {
        let at = &self.addresses;
        let (name, client, peer) = (format!("n{}", node + 1), at[node], at[3 + node]);
        let called = self.proxies.as_ref().map_or(&at[self.system.first_peer()..], |proxies| &proxies.addresses);
        let list = |scheme| [0, 1, 2].map(|n| format!("n{}={scheme}{}", n + 1, called[n])).join(",");
        // etcd keeps 5,000 entries behind its snapshot, which by default it takes only after 100,000.
        let options =
            if self.proxies.is_some() { "--snapshot-count 1000 --log-level info" } else { "--log-level fatal" };
        let arguments = match self.system {
            System::Ours => {
                format!("node --id {name} --peers {} --listen {client} --election-timeout 300ms --data", list(""))
            }
            System::Etcd => format!(
                "--name {name} --initial-cluster {} --election-timeout 300 --heartbeat-interval 50 --pre-vote \
                 --listen-client-urls http://{client} --advertise-client-urls http://{client} \
                 --listen-peer-urls http://{peer} --initial-advertise-peer-urls http://{} \
                 --logger zap --log-outputs stdout {options} --data-dir",
                list("http://"),
                called[node]
            ),
        };
        let mut command = Command::new(&self.program);
        command.args(arguments.split(' ')).arg(self.folder.path().join(name)).stdout(File::create(self.log(node))?);
        self.processes[node] = Some(command.spawn().map_err(|error| format!("{}: {error}", self.program.display()))?);
        Ok(())
    }

    pub fn far_link(&self) -> Option<Arc<FarLink>> {
        self.proxies.as_ref().map(|proxies| proxies.link.clone())
    }

    fn log(&self, node: usize) -> PathBuf {
        self.folder.path().join(format!("n{}.log", node + 1))
    }

    /// How many snapshots the node has taken over from a leader since its last start.
    pub fn installed_snapshots(&self, node: usize) -> Result<usize> {
        let line = if self.system == System::Ours { " installs a snapshot " } else { r#""msg":"applied snapshot""# };
        Ok(std::fs::read_to_string(self.log(node))?.matches(line).count())
    }

    /// With SIGKILL.
    pub fn kill(&mut self, node: usize) {
        drop(self.processes[node].take().map(|mut process| process.kill().and_then(|()| process.wait())));
    }

    pub async fn client(&self, node: usize) -> Result<Client> {
        Client::connect(self.system, self.addresses[node % 3]).await
    }

    /// etcd's share one connection.
    pub async fn clients(&self, node: usize, count: u32) -> Result<Vec<Client>> {
        let mut clients = Vec::new();
        for _ in 0..count {
            let shared =
                if let Some(Client::Grpc(one)) = clients.first() { Some(Client::Grpc(one.clone())) } else { None };
            clients.push(if let Some(client) = shared { client } else { self.client(node).await? });
        }
        Ok(clients)
    }

    /// Waits until all nodes that run take writes. Returns the leader and its term.
    pub async fn leader(&self) -> Result<(usize, u64)> {
        let find = async || -> Result<_> {
            let mut leader = None;
            for node in (0..3).filter(|node| self.processes[*node].is_some()) {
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

    /// The most resident memory that a node has had, in MB. Only Linux tells; elsewhere it is NaN.
    pub fn peak_memory(&self) -> f64 {
        self.processes.iter().flatten().filter_map(peak_memory_of).fold(f64::NAN, f64::max)
    }

    /// The directory with the nodes' data directories.
    pub fn path(&self) -> &Path {
        self.folder.path()
    }
}

/// The most resident memory that a running process has had, in MB.
pub fn peak_memory_of(process: &Child) -> Option<f64> {
    let status = std::fs::read_to_string(format!("/proc/{}/status", process.id())).ok()?;
    let kilobytes: f64 = status.split_once("VmHWM:")?.1.split_whitespace().next()?.parse().ok()?;
    Some(kilobytes * 1024.0 / 1e6)
}

impl Drop for Cluster {
    fn drop(&mut self) {
        (0..3).for_each(|node| self.kill(node));
    }
}
