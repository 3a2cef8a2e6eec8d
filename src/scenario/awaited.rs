//! Conditions that a program waits for with `runUntil`.
//!
//! They differ from those of a script in one way: `leader` means the [`working_leader`]. In a script, an isolated
//! leader still counts, so a wait for its successor would end at once.

use crate::kv::ShownKeys;
use crate::playground::view::NodeCard;
use crate::playground::{self, Playground};
use crate::protocol::view::Quorum;
use crate::scenario::condition::{Condition, Formula, number_in};
use crate::scenario::validate::validate_condition;
use crate::sim::{Roles, read_as_typed};
use crate::types::NodeId;

/// The leader with the highest epoch, if it is not paused and reaches a quorum that has not gone on to a later epoch.
pub(crate) fn working_leader(cluster: &Playground) -> Option<NodeId> {
    roles_with_working_leader(cluster).leader
}

/// The nodes that words such as `leader` stand for. A leader that is not the [`working_leader`] is left out.
fn roles_with_working_leader(cluster: &Playground) -> Roles {
    let view = cluster.with_details(cluster.brief_view(Some(1), ShownKeys::None));
    // The ballots 2.1 and 2.2 have the same number, so they are compared as in the condition `term n1 < 2.2`.
    let rank = |card: &NodeCard| card.node.epoch.as_ref().map(|epoch| (epoch.number, number_in(&epoch.text)));
    let is_working = |id: &NodeId| {
        let leader = &view.nodes[id.index()];
        let would_follow = |other: &NodeId| rank(&view.nodes[other.index()]) <= rank(leader);
        let supporters = view.reached_by(*id).iter().filter(would_follow).collect();
        let reports_quorums = !view.details[id.index()].quorums.is_empty();
        let has_quorum = if reports_quorums {
            view.unmet_quorum(*id, supporters).is_none()
        } else {
            Quorum::majority_of(view.nodes.iter().map(|card| card.id).collect()).is_met_by(supporters)
        };
        has_quorum && !leader.paused
    };
    let roles = view.roles();
    Roles { leader: roles.leader.filter(is_working), ..roles }
}

/// Returns the condition in the spelling that [`why_unmet`] needs, or an error if it can never hold in this cluster.
pub(crate) fn read_condition(text: &str, cluster: &Playground) -> Result<String, String> {
    let card = playground::card(&cluster.settings().protocol).map_err(|why| why.to_string())?;
    read_as_typed(text, Vec::new, |text| {
        let words: Vec<&str> = text.split_whitespace().collect();
        let (condition, rest) = Condition::parse(&words)?;
        if !rest.is_empty() {
            return Err(format!("unexpected `{}` after the condition `{condition}`", rest.join(" ")));
        }
        validate_condition(&condition, cluster, &card)?;
        Ok(words.join(" "))
    })
}

/// What is true instead of the condition; `None` if it holds.
pub(crate) fn why_unmet(condition: &str, cluster: &Playground) -> Result<Option<String>, String> {
    let names_role = condition.split(' ').any(Roles::named_in);
    let roles = if names_role { roles_with_working_leader(cluster) } else { Roles::default() };
    let formula = match Formula::read(condition, roles) {
        Ok(formula) => formula,
        // No node has the role.
        Err(why) => return Ok(Some(why)),
    };
    let about_leader = |holds: bool| {
        let seen = roles.leader.map_or_else(|| "no node leads a quorum".to_string(), |id| format!("{id} leads"));
        (holds != formula.is_negated, seen)
    };
    let (holds, seen) = match formula.plain {
        Condition::Leader(None) => about_leader(roles.leader.is_some()),
        Condition::Leader(node) => about_leader(roles.leader == node),
        Condition::NoLeader => about_leader(roles.leader.is_none()),
        _ => formula.observe(cluster)?,
    };
    Ok((!holds).then_some(seen))
}
