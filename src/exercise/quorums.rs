//! Which groups of servers are a quorum while the members change? Real nodes count the votes and the copies.

use super::draft::{Draft, DraftChoice};
use super::draw::Draw;
use super::question::{AnswerForm, names_of};
use super::raft_node::RaftNode;
use super::wording::{Wording, say};
use crate::protocol::InitialMembers;
use crate::quorum::majority;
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

/// The voters that a tally is about.
#[derive(Clone, Copy)]
enum Among {
    Voters,
    OldVoters,
    NewVoters,
}

/// A sentence about how many of these voters a group has.
fn tally_text(group: NodeSet, voters: NodeSet, among: Among) -> Wording {
    let count = group.and(voters).len();
    let total = voters.len();
    let majority = majority(total);
    match among {
        Among::Voters => say!(
            "quorum.tally.voters",
            "The group has {count} of the {total} voters, and a majority is {majority}.",
            count,
            total,
            majority
        ),
        Among::OldVoters => say!(
            "quorum.tally.old-voters",
            "The group has {count} of the {total} old voters, and a majority is {majority}.",
            count,
            total,
            majority
        ),
        Among::NewVoters => say!(
            "quorum.tally.new-voters",
            "The group has {count} of the {total} new voters, and a majority is {majority}.",
            count,
            total,
            majority
        ),
    }
}

/// Asks about several sets of servers. `judge` draws one, and says whether it is right and why.
fn ask(text: Wording, judge: &mut dyn FnMut() -> (NodeSet, bool, Wording)) -> Option<Draft<Wording>> {
    let mut choices: Vec<DraftChoice> = Vec::new();
    for _ in 0..4 * CHOICES {
        let (servers, is_right, reason) = judge();
        // Translators: A choice that is only a list of servers.
        let id = say!("quorum.group", "{servers}", servers = names_of(servers));
        if choices.iter().all(|choice| choice.id != id) {
            choices.push(DraftChoice { id, is_right, reason });
        }
        if choices.len() == CHOICES {
            return Some(Draft::new(text, AnswerForm::Several, choices));
        }
    }
    None
}

fn draw_learners(draw: &mut Draw) -> Option<Draft<Wording>> {
    let voters = NodeSet::first(draw.pick(&[3, 4, 5]));
    let all = NodeSet::first(u8::try_from(voters.len() + 2).ok()?);
    let members = InitialMembers { learners: all.minus(voters), ..only(voters) };
    let text = say!(
        "quorum.learners.question",
        "{voters} are voters, and {learners} are learners. All logs are equal. Which of these groups can elect a \
         leader without any other server?",
        voters = names_of(voters),
        learners = names_of(members.learners)
    );
    let needed = majority(voters.len());
    ask(text, &mut || {
        let group = draw.subset(all, needed, needed + 1);
        let mut reason = tally_text(group, voters, Among::Voters);
        if !group.minus(voters).is_empty() {
            reason += say!("quorum.learners.not-counted", "Learners do not count.");
        }
        (group, elects(members, group), reason)
    })
}

fn draw_direct_changes(draw: &mut Draw) -> Option<Draft<Wording>> {
    let size = draw.pick(&[3, 4, 5]);
    let old = NodeSet::first(size);
    let text = say!(
        "quorum.direct.question",
        "The voters are {voters}. Suppose that the cluster switches directly to a new configuration, without joint \
         consensus. For which of these new sets of voters can an old and a new majority have no server in common?",
        voters = names_of(old)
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
            say!(
                "quorum.direct.disjoint",
                "{old} are an old majority, while {new} are a new one.",
                old = names_of(one),
                new = names_of(other)
            )
        } else {
            say!(
                "quorum.direct.overlap",
                "An old majority needs {old} servers and a new one needs {new}, but there are only {total} in all.",
                old = needed,
                new = majority(new.len()),
                total = old.or(new).len()
            )
        };
        (new, is_right, reason)
    })
}

fn draw_joint(draw: &mut Draw) -> Option<Draft<Wording>> {
    let is_joint = draw.pick_once(&[true, true, false]);
    let size = draw.pick(&[3, 3, 4, 5]);
    let old = NodeSet::first(size);
    let all = NodeSet::first(size + 2);
    // After the joint configuration, the trap is a leader that no longer votes.
    let staying = draw.subset(if is_joint { old } else { old.without(LEADER) }, 1, u32::from(size) - 1);
    let new = staying.or(all.minus(old));
    let joint = InitialMembers { outgoing: old, ..only(new) };
    let (before, latest) = if is_joint { (only(old), joint) } else { (joint, only(new)) };
    let voters = say!(
        "quorum.joint.voters",
        "The old voters are {old}, and the new ones are {new}.",
        old = names_of(old),
        new = names_of(new)
    );
    let configuration = if is_joint {
        say!(
            "quorum.joint.latest-is-joint",
            "The latest configuration in the log of the leader n1 is the joint one, which is not committed yet."
        )
    } else {
        say!(
            "quorum.joint.latest-is-new",
            "The latest configuration in the log of the leader n1 is the new one, which is not committed yet."
        )
    };
    let question = say!(
        "quorum.joint.question",
        "Then n1 appends an entry. Which of these groups are enough to commit it, if only they store it?"
    );
    ask(voters + configuration + question, &mut || {
        let group = draw.subset(all.without(LEADER), 2, u32::from(size)).with(LEADER);
        let mut leader = RaftNode::with_members(LEADER, before, latest);
        leader.lead(1);
        let mut committed = 0;
        for follower in group.without(LEADER).iter() {
            committed = leader.hear_match(follower.0, 2);
        }
        let rest = if is_joint {
            tally_text(group, old, Among::OldVoters) + say!("quorum.joint.both", "It needs both majorities.")
        } else {
            say!(
                "quorum.joint.only-new",
                "A configuration applies as soon as it is in the log, so only new voters count, and n1 is not one \
                 of them."
            )
        };
        (group, committed >= 2, tally_text(group, new, Among::NewVoters) + rest)
    })
}

pub(super) fn draw(draw: &mut Draw, level: u8) -> Option<Draft<Wording>> {
    match level {
        1 => draw_learners(draw),
        2 => draw_direct_changes(draw),
        _ => draw_joint(draw),
    }
}
