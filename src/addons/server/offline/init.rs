//! `raft-playground init`: creates the directories of a new cluster, or that of a node that joins a running one.
//!
//! A cluster's directories are created together and share a random ID. Running the command again therefore can't
//! replace a member's lost directory with an empty one: it only creates another cluster, which the first one ignores.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;
use tokio::task::JoinSet;

use super::output::{self, Output};
use crate::addons::server::identity::{DEFAULT_NAME, Facts, ID_SEPARATOR, Identity, different_ids};
use crate::addons::server::node::access::{self, Addresses, Secret, SecretArgs, Unreachable};
use crate::addons::server::node::membership::Membership;
use crate::addons::server::node::{failed, parse_name};
use crate::addons::server::remedies::{RECOVER_CLUSTER, REPLACE_DISK, advise};
use crate::addons::server::storage;
use crate::sim::Refused;
use crate::types::{NodeId, NodeSet};

const EXAMPLES: &str = "\
Run this once, and not from a script that starts nodes. It prints the commands that start them.

Examples:
  raft-playground init --out demo --peers n1=127.0.0.1:8101,n2=127.0.0.1:8102,n3=127.0.0.1:8103
  raft-playground init --join n4 --out demo/n4 --peers n1=127.0.0.1:8101,n4=127.0.0.1:8104";

#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Init {
    /// Directory to create, with one data directory for each node; for --join, the data directory itself
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
    /// Names and addresses of all nodes
    #[arg(long, value_name = "n1=HOST:PORT,…", default_value = access::ONE_NODE)]
    #[arg(value_parser = access::parse_addresses)]
    peers: Addresses,
    /// Name of the new cluster
    #[arg(long, value_name = "NAME", default_value = DEFAULT_NAME, value_parser = parse_name, conflicts_with = "join")]
    cluster: String,
    /// Prepare this node to join the cluster that is running at --peers
    #[arg(long, value_name = "NODE")]
    join: Option<NodeId>,
    #[command(flatten)]
    secret: SecretArgs,
}

impl Init {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        let secret = self.secret.read()?;
        match self.join {
            Some(node) => self.prepare_joining(node, &secret)?,
            None => self.found_cluster()?,
        }
        Ok(ExitCode::SUCCESS)
    }

    fn found_cluster(&self) -> Result<(), Refused> {
        // The founders of a cluster are always n1 to some last node.
        let founders = self.peers.keys().last().map_or(0, |last| last.0);
        if let Some(missing) = NodeId::all(founders).find(|id| !self.peers.contains_key(id)) {
            return Err(Refused(format!(
                "--peers is missing {missing}: number the nodes of a new cluster without gaps, or pass --join to \
                 prepare one node of a running cluster"
            )));
        }
        if self.cluster.contains(ID_SEPARATOR) {
            return Err(Refused("only the name of a recovered cluster has an `@`: change --cluster".into()));
        }

        let output = Output::check(&self.out, &[])?;
        let facts = Facts { cluster_id: Some(output::random_cluster_id()?), ..Facts::default() };
        output.write(&self.cluster, NodeSet::first(founders), |node, folder| {
            storage::create_with_log(folder, Identity { node, cluster: self.cluster.clone(), founders }, facts)
        })?;
        output.print_start_commands(&self.cluster, &self.peers, &self.secret.for_printed_command());
        Ok(())
    }

    fn prepare_joining(&self, node: NodeId, secret: &Secret) -> Result<(), Refused> {
        if !self.peers.contains_key(&node) {
            return Err(Refused(format!("--peers does not include the joining node: add {node}=HOST:PORT")));
        }
        let path = std::path::absolute(&self.out).map_err(|_| Refused("--out is empty: name a directory".into()))?;
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().map_err(failed)?;
        let (member, membership) = runtime.block_on(self.ask_members(node, secret))?;
        if !membership.lets_join(node) {
            let observation = format!(
                "{node} is still a voter according to {member}, and a voter with an empty log could lose acknowledged \
                 writes, so no directory was created"
            );
            return Err(Refused(advise(observation, REPLACE_DISK)));
        }

        membership.create_directory(node, &path).map_err(Refused)?;
        println!("Prepared {node} to join the cluster `{}`. Start it with:", membership.cluster);
        let start = output::start_command(node, &path, &membership.cluster, &self.peers);
        println!("  {start} --join{}", self.secret.for_printed_command());
        println!("Then add it with:");
        println!("  {} -X PUT {}/v1/members/{node}", secret.curl(), self.peers[&member]);
        Ok(())
    }

    /// Asks all peers of `node` at once, and returns the response of one that has a majority.
    async fn ask_members(&self, node: NodeId, secret: &Secret) -> Result<(NodeId, Membership), Refused> {
        let mut inquiries = JoinSet::new();
        for (id, address) in self.peers.clone().into_iter().filter(|(id, _)| *id != node) {
            let secret = secret.clone();
            inquiries.spawn(async move { (id, Membership::fetch(&address, &secret).await) });
        }
        let mut responses = inquiries.join_all().await;
        responses.sort_by_key(|(id, _)| *id);

        let mut members = Vec::new();
        let mut problems = Vec::new();
        for (id, response) in responses {
            match response {
                Ok(membership) => members.push((id, membership)),
                Err(Unreachable::Io(error)) => problems.push(format!("{id}: {error}")),
                Err(Unreachable::Refused(why) | Unreachable::Rejected { why, .. }) => {
                    problems.push(format!("{id}: {why}"));
                }
            }
        }

        let mut members = members.into_iter();
        let Some((first, membership)) = members.next() else {
            let problems = if problems.is_empty() { "it lists no other node".into() } else { problems.join("; ") };
            let observation = format!(
                "no running member in --peers can confirm that {node} may join ({problems}). Check --peers, start the \
                 members, and try again. It may also be that no majority is left"
            );
            return Err(Refused(advise(observation, RECOVER_CLUSTER)));
        };
        if let Some((second, other)) = members.find(|(_, other)| other.cluster_id != membership.cluster_id) {
            let [own, theirs] = [membership.cluster_id, other.cluster_id].map(Option::unwrap_or_default);
            return Err(Refused(format!("--peers lists two clusters: {}", different_ids(first, own, second, theirs))));
        }
        Ok((first, membership))
    }
}
