//! What `recover` prints. It states what it has found, and promises only what follows from that.

use std::net::SocketAddr;

use super::output::Output;
use crate::addons::server::identity::chosen_name;
use crate::addons::server::node::access::{self, Addresses};
use crate::addons::server::recovery::{Compacted, LeftOut, NumberedEntry, Survivor, describe_entry};
use crate::host::output::{quoted, quoted_path};
use crate::host::program;
use crate::types::NodeSet;

const COLUMNS: [&str; 7] = ["Directory", "Node", "Cluster", "ID", "Last entry", "Its term", "Members"];

fn or_unknown(value: Option<impl ToString>) -> String {
    value.map_or("unknown".into(), |value| value.to_string())
}

pub(super) fn print_survivors(survivors: &[Survivor]) {
    let mut rows = vec![COLUMNS.map(String::from)];
    for survivor in survivors {
        rows.push([
            survivor.name.clone(),
            survivor.owner.node.to_string(),
            chosen_name(&survivor.owner.cluster).into(),
            or_unknown(survivor.cluster_id),
            survivor.last.index.to_string(),
            survivor.last.term.to_string(),
            or_unknown(survivor.members()),
        ]);
    }
    print_table(&rows);

    for Survivor { name, last, stop_reason, warning, damage, has_store, .. } in survivors {
        if let Some(reason) = stop_reason {
            println!("The node in {name} had stopped itself: {reason}.");
        }
        if let Some(warning) = warning {
            println!("Warning: {warning}.");
        }
        match damage {
            Some(damage) if *has_store => {
                println!("Warning: {damage}, so only the intact part of {name} is used.");
                println!("Its node may have had entries after {}, which can't be read or listed.", last.index);
            }
            Some(damage) => println!("Warning: {damage}, so the log of {name} can only be compared with the others."),
            None => {}
        }
    }
}

fn print_table(rows: &[[String; COLUMNS.len()]]) {
    let width_of = |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
    let widths: [usize; COLUMNS.len()] = std::array::from_fn(width_of);
    for row in rows {
        let cells: Vec<_> = row.iter().zip(widths).map(|(cell, width)| format!("{cell:width$}")).collect();
        println!("{}", cells.join("  ").trim_end());
    }
}

pub(super) fn print_choice(source: &Survivor, keys: usize) {
    let keys = if keys == 1 { "1 key".to_string() } else { format!("{keys} keys") };
    println!();
    println!("The new cluster gets the whole log of {}, committed or not, which gives {keys}.", source.name);
}

pub(super) fn print_left_out(left_out: &LeftOut, other: &Survivor, source: &Survivor) {
    let has_store = other.has_store;
    let is_intact = other.damage.is_none();
    let other = &other.name;
    let source = &source.name;
    let comparison = format!("compare the output of `{} dump` for {other} and {source}", program());
    match left_out.compacted {
        Compacted::Kept => {}
        Compacted::Forked { up_to } if !has_store => {
            println!();
            println!(
                "Warning: the lost snapshot of {other} had the entries up to {up_to}, some of which are left out."
            );
        }
        Compacted::Forked { up_to } => {
            println!();
            println!(
                "Warning: the snapshot in {other} has committed entries that are left out, which points to a fork."
            );
            println!("It replaces the entries up to {up_to}, so they can't be listed: {comparison}.");
        }
        Compacted::NotComparable { up_to } => {
            println!();
            println!("The entries of {other} up to {up_to} can't be compared, because {source} has compacted them.");
            if is_intact {
                println!("That is normal if the node was behind. If the cluster may have forked, {comparison}.");
            }
        }
    }
    if !left_out.doubtful_writes.is_empty() {
        println!("These writes among them are left out, have failed, or were replaced by later ones:");
        print_entries(&left_out.doubtful_writes);
    }
    if !left_out.entries.is_empty() {
        println!();
        println!("These entries of {other} are left out. Each may have succeeded, failed, or never been committed:");
        print_entries(&left_out.entries);
    }
}

/// After a fork, the log with the later term can be the one with the older data.
pub(super) fn print_alternative() {
    println!();
    println!("If the cluster has forked, the chosen log may be the wrong side. To keep the other side, don't start");
    println!("this cluster, and run `recover` again with only the directories of that side.");
}

fn print_entries(entries: &[NumberedEntry]) {
    for entry in entries {
        println!("  {}", describe_entry(entry));
    }
}

pub(super) fn print_condition(source: &Survivor, survivors: &[Survivor]) {
    println!();
    println!("No acknowledged write is missing if these are the latest directories of at least half of the");
    println!("final voters, and the cluster has not forked. `recover` can't check that, because a backup or a");
    println!("replaced disk looks like a survivor. During a membership change, the voters before it and after it");
    println!("both count as final.");

    let Some(members) = source.members() else { return };
    let voters = members.voters;
    let mut found = NodeSet::EMPTY;
    for survivor in survivors.iter().filter(|survivor| voters.contains(survivor.owner.node)) {
        let name = &survivor.name;
        let node = survivor.owner.node;
        if survivor.ends_before_joining(source) {
            println!(
                "{name} ends before {node} last joined, so it is probably from a replaced disk, and doesn't count."
            );
        } else if survivor.damage.is_none() {
            found.insert(node);
        }
    }
    println!("The last voters in {} are {voters}. Of these, an intact directory was given for: {found}.", source.name);
    if 2 * found.len() < voters.len() {
        println!("Warning: that is fewer than half, so acknowledged writes may be missing.");
    }
}

fn is_loopback(address: &str) -> bool {
    address.starts_with("localhost:") || address.parse().is_ok_and(|address: SocketAddr| address.ip().is_loopback())
}

pub(super) fn print_start_commands(cluster: &str, output: &Output, peers: &Addresses) {
    let program = program();
    let list = quoted(access::format_addresses(peers));
    println!();
    println!("Created the cluster `{cluster}`. Start its nodes with:");
    for id in peers.keys() {
        let data = quoted_path(output.directory_of(*id));
        println!("  {program} node --id {id} --data {data} --cluster {} --peers {list}", quoted(cluster));
    }

    let count = peers.len();
    let has_no_gaps = peers.keys().last().is_some_and(|last| usize::from(last.0) == count);
    if !peers.values().all(|address| is_loopback(address)) {
        println!("Move each directory to its machine first, and add --secret-file or set RAFT_PLAYGROUND_SECRET.");
    } else if has_no_gaps {
        println!("Or start all of them on this machine, at the ports that `cluster` chooses:");
        println!("  {program} cluster --nodes {count} --data {}", quoted_path(&output.path));
    }
    println!("Directories don't store a secret or other options, so add any that the old nodes had.");
}
