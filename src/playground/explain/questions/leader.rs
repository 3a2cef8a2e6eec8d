//! `leader`: why does this node lead, or why does no node lead?

use crate::playground::explain::mechanisms::{cite, faults, progress};
use crate::playground::explain::subjects::{leader, no_leader};
use crate::playground::explain::{Diagnosis, Facts, Finding, Run};
use crate::types::NodeSet;

/// Notes how the latest leader got its role and what threatens it, or else why no node leads.
pub(super) fn diagnose(run: &Run<'_>) -> Diagnosis {
    let mut facts = Facts::default();
    let leaders = run.leaders();
    let Some((leader, stale_leaders)) = leaders.split_first() else {
        progress::note_no_leader(run, &mut facts);
        return Diagnosis { account: no_leader::account_for_no_leader(run, &facts), facts };
    };

    let node = leader.id;
    facts.add(Finding::Leads(node));
    let election = progress::last_step_electing(run, node);
    match election {
        Some(index) if run.step(index).forces_cluster => {
            facts.add(Finding::ClusterForced { node, at: run.step(index).at });
            facts.cite([index]);
        }
        Some(index) => cite::note_events_at(run, &mut facts, index, node.into()),
        None => cite::note_unrecorded(run, &mut facts),
    }

    // What threatens its leadership, or keeps it from working.
    facts.add(progress::find_node_in_later_epoch(run, leader));
    progress::note_stall(run, &mut facts, leader);
    faults::note_unreachable(run, &mut facts, node, run.all_nodes());
    faults::note_stopped(run, &mut facts, NodeSet::only(node));
    for stale in stale_leaders {
        facts.add(Finding::OtherLeader { stale: stale.id, leader: node });
    }

    // General rules come last, so that they do not push facts out of the answer's main sentences.
    if let Some(index) = election {
        cite::note_rules_of_step(run, &mut facts, index);
    }
    Diagnosis::new(run, leader::account_for_leader(run, &facts, leader), facts)
}
