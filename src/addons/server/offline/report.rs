//! What `recover` prints. It states what it has found, and promises only what follows from that.

use super::inputs::describe_discarded;
use crate::addons::server::identity::chosen_name;
use crate::addons::server::recovery::{Compacted, LeftOut, Survivor, Turnout, describe_entry};
use crate::host::program;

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

    for Survivor { name, last, stop_reason, warning, damage, has_store, discarded_logs, .. } in survivors {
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
        if let Some(notice) = describe_discarded(name, discarded_logs) {
            println!("{notice}");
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
    let commit = other.commit;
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
            if has_store {
                println!("To see whether its node was only behind, {comparison}.");
            }
        }
    }

    let (committed, uncertain) = left_out.entries.split_at(left_out.entries.partition_point(|(at, _)| *at <= commit));
    let lists = [
        (committed, "They were committed, which points to a fork"),
        (uncertain, "Each may have succeeded, failed, or never been committed"),
    ];
    for (entries, meaning) in lists.into_iter().filter(|(entries, _)| !entries.is_empty()) {
        println!();
        println!("These entries of {other} are left out. {meaning}:");
        for entry in entries {
            println!("  {}", describe_entry(entry));
        }
    }
}

/// After a fork, the log with the later term can be the one with the older data.
pub(super) fn print_alternative() {
    println!();
    println!("If the cluster has forked, the chosen log may be the wrong side. To keep the other side, run");
    println!("`recover` with only the directories of that side.");
}

pub(super) fn print_condition(source: &Survivor, survivors: &[Survivor], turnout: Option<Turnout>) {
    println!();
    println!("No acknowledged write is missing if these are the latest directories of at least half of the");
    println!("final voters, and the cluster has not forked. `recover` can't check that, because a backup or a");
    println!("replaced disk looks like a survivor. During a membership change, the voters before it and after it");
    println!("both count as final.");

    let Some(turnout @ Turnout { voters, found }) = turnout else { return };
    for survivor in survivors.iter().filter(|survivor| voters.contains(survivor.owner.node)) {
        let name = &survivor.name;
        let node = survivor.owner.node;
        if survivor.ends_before_joining(source) {
            println!(
                "{name} ends before {node} last joined, so it is probably from a replaced disk, and doesn't count."
            );
        }
    }
    println!("The last voters in {} are {voters}. Of these, an intact directory was given for: {found}.", source.name);
    if !turnout.is_enough() {
        println!("Warning: that is fewer than half, so acknowledged writes may be missing.");
    } else if found != voters {
        println!("If one of those is a backup, later writes may be only in the directory of {}.", voters.minus(found));
    }
}
