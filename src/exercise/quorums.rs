//! Which groups of servers are a quorum while the members change? Real nodes count the votes and the copies.

use super::draw::Draw;
use super::question::{AnswerForm, AnyQuestion, names_of};
use super::raft_node::RaftNode;
use crate::protocol::InitialMembers;
use crate::quorum::majority;
use crate::scenario::Choice;
use crate::types::{NodeId, NodeSet};

const CHOICES: usize = 5;
const LEADER: NodeId = NodeId(1);

/// A configuration with these voters, and neither learners nor outgoing voters.
fn only(voters: NodeSet) -> InitialMembers {
    InitialMembers { voters, ..InitialMembers::default() }
}

/// Whether the first voter of a group wins an election with the votes of this group.
fn elects(members: InitialMembers, group: NodeSet) -> bool {
    let candidate = group.and(members.voters).iter().next();
    candidate.is_some_and(|candidate| RaftNode::with_members(candidate, members, members).campaign(group))
}

/// A sentence about how many of these voters a group has. `which` is what it calls them.
fn tally_text(group: NodeSet, voters: NodeSet, which: &str) -> String {
    let has = group.and(voters).len();
    let all = voters.len();
    format!("The group has {has} of the {all} {which}, and a majority is {}.", majority(all))
}

/// Asks about several sets of servers. `judge` draws one, and says whether it is right and why.
fn ask(text: String, judge: &mut dyn FnMut() -> (NodeSet, bool, String)) -> Option<AnyQuestion> {
    let mut choices: Vec<Choice> = Vec::new();
    for _ in 0..4 * CHOICES {
        let (servers, is_right, reason) = judge();
        let id = names_of(servers);
        if choices.iter().all(|choice| choice.id != id) {
            choices.push(Choice { id, is_right, reason });
        }
        if choices.len() == CHOICES {
            return Some(AnyQuestion::new(text, AnswerForm::Several, choices));
        }
    }
    None
}

fn draw_learners(draw: &mut Draw) -> Option<AnyQuestion> {
    let voters = NodeSet::first(draw.pick(&[3, 4, 5]));
    let all = NodeSet::first(u8::try_from(voters.len() + 2).ok()?);
    let members = InitialMembers { learners: all.minus(voters), ..only(voters) };
    let text = format!(
        "{} are voters, and {} are learners. All logs are equal. Which of these groups can elect a leader without any other \
         server?",
        names_of(voters),
        names_of(members.learners)
    );
    let needed = majority(voters.len());
    ask(text, &mut || {
        let group = draw.subset(all, needed, needed + 1);
        let learners = if group.minus(voters).is_empty() { "" } else { " Learners do not count." };
        (group, elects(members, group), tally_text(group, voters, "voters") + learners)
    })
}

fn draw_direct_changes(draw: &mut Draw) -> Option<AnyQuestion> {
    let size = draw.pick(&[3, 4, 5]);
    let old = NodeSet::first(size);
    let text = format!(
        "The voters are {}. Suppose that the cluster switches directly to a new configuration, without joint consensus. For \
         which of these new sets of voters can an old and a new majority have no server in common?",
        names_of(old)
    );
    let needed = majority(old.len());
    ask(text, &mut || {
        let added = NodeSet::first(size + draw.pick(&[0, 1, 2])).minus(old);
        let new = old.minus(draw.subset(old, u32::from(added.is_empty()), needed - 1)).or(added);
        // This old majority leaves as many new voters as possible to the other one.
        let mut one = NodeSet::EMPTY;
        for id in old.minus(new).iter().chain(old.iter()) {
            if one.len() < needed {
                one.insert(id);
            }
        }
        let other = new.minus(one);
        let is_right = elects(only(old), one) && elects(only(new), other);
        let reason = if is_right {
            format!("{} are an old majority, while {} are a new one.", names_of(one), names_of(other))
        } else {
            format!(
                "An old majority needs {needed} servers and a new one needs {}, but there are only {} in all.",
                majority(new.len()),
                old.or(new).len()
            )
        };
        (new, is_right, reason)
    })
}

fn draw_joint(draw: &mut Draw) -> Option<AnyQuestion> {
    let is_joint = draw.pick_once(&[true, true, false]);
    let size = draw.pick(&[3, 3, 4, 5]);
    let old = NodeSet::first(size);
    let all = NodeSet::first(size + 2);
    // After the joint configuration, the trap is a leader that no longer votes.
    let staying = draw.subset(if is_joint { old } else { old.without(LEADER) }, 1, u32::from(size) - 1);
    let new = staying.or(all.minus(old));
    let joint = InitialMembers { outgoing: old, ..only(new) };
    let (before, latest, name) = if is_joint { (only(old), joint, "joint") } else { (joint, only(new), "new") };
    let text = format!(
        "The old voters are {}, and the new ones are {}. The latest configuration in the log of the leader n1 is the {name} \
         one, which is not committed yet. Then n1 appends an entry. Which of these groups are enough to commit it, if only \
         they store it?",
        names_of(old),
        names_of(new)
    );
    ask(text, &mut || {
        let group = draw.subset(all.without(LEADER), 2, u32::from(size)).with(LEADER);
        let mut leader = RaftNode::with_members(LEADER, before, latest);
        leader.lead(1);
        let mut committed = 0;
        for follower in group.without(LEADER).iter() {
            committed = leader.hear_match(follower.0, 2);
        }
        let rest = if is_joint {
            tally_text(group, old, "old voters") + " It needs both majorities."
        } else {
            "A configuration applies as soon as it is in the log, so only new voters count, and n1 is not one of them."
                .to_string()
        };
        (group, committed >= 2, format!("{} {rest}", tally_text(group, new, "new voters")))
    })
}

pub(super) fn draw(draw: &mut Draw, level: u8) -> Option<AnyQuestion> {
    match level {
        1 => draw_learners(draw),
        2 => draw_direct_changes(draw),
        _ => draw_joint(draw),
    }
}
