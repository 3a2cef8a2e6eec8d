//! The tests in which a follower gets a snapshot of entries that its log already has. It must keep the later ones.
//!
//! A leader would soon repair the follower's log, and no message is judged after a snapshot. So these tests make the
//! loss do harm: only the leader and that follower store a committed write, and then the leader is cut off. If the
//! follower has dropped the write, the next leader commits another command at its index.

use super::snapshot_steps::{
    apply_new_write, apply_up_to, highest_applied, leave_follower_behind_snapshot, next_snapshot_index,
    take_first_snapshot,
};
use crate::addons::tester::checker::{ClientAnswer, Kind, Leader, NO_TERM, Rule, RuleFinding};
use crate::addons::tester::command::directed::lose_if;
use crate::addons::tester::command::network::{ClientOp, Network};
use crate::addons::tester::command::packet::{Delivery, Packet};
use crate::addons::tester::command::setup::Stop;
use crate::addons::tester::command::situation::require;
use crate::addons::tester::command::steps::KEY;

/// How many committed writes are at stake. The next leader may replace the first with a no-op that it never applies.
const WRITES_AT_STAKE: i64 = 2;
/// How many election timeouts a test waits for the leader or its successor. A held call expires only after that.
const TIMEOUTS_TO_WAIT: u32 = 10;

const LOST_ENTRIES: &str = "The follower that got this InstallSnapshot has discarded later entries that it had \
    acknowledged, so the next leader lacks a committed entry. Ignore a snapshot whose lastIncludedIndex is not above \
    commitIndex. Otherwise keep the entries after that index if the entry there has lastIncludedTerm (Figure 13, \
    step 6). If you do both, check the last index that RequestVote compares after a snapshot.";

/// The three nodes of a test.
#[derive(Clone, Copy)]
struct Roles {
    leader: Leader,
    /// It gets the snapshot.
    follower: usize,
    /// It never gets the writes that are at stake.
    outsider: usize,
}

impl Roles {
    fn new(network: &Network<'_>, leader: Leader, follower: usize) -> Roles {
        let outsider = network.others(leader.node).into_iter().find(|node| *node != follower);
        Roles { leader, follower, outsider: outsider.expect("there are three nodes") }
    }

    fn is_snapshot_for_follower(self, packet: &Packet) -> bool {
        packet.is_request(Kind::Snapshot) && packet.from == self.leader.node && packet.to == self.follower
    }
}

/// A follower gets an InstallSnapshot again: after it has applied later entries, and after it has taken a later
/// snapshot of its own. Each time costs the leader its office, so the second needs a new snapshot.
pub(super) fn snapshot_late(network: &mut Network<'_>) -> Result<(), Stop> {
    let all = network.all();
    take_first_snapshot(network)?;
    for has_later_snapshot in [false, true] {
        let follower = leave_follower_behind_snapshot(network, 1)?;
        network.delivered_snapshots.clear();
        network.heal()?;
        apply_new_write(network, &all)?;
        let mut late = std::mem::take(&mut network.delivered_snapshots);
        late.retain(|flight| flight.packet.to == follower);
        let Some(snapshot) = late.last().map(|flight| flight.packet) else {
            return Err(Stop::NotApplicable("the leader sends entries instead of its snapshot".to_string()));
        };
        // A follower rejects a snapshot of an earlier term without looking at it.
        let leader = network.commit(&all)?;
        let is_in_term = snapshot.meaning.term == NO_TERM || snapshot.meaning.term == leader.term;
        let is_from_leader = is_in_term && snapshot.from == leader.node;
        require(is_from_leader, "a leader to stay in office after it has sent its snapshot")?;
        let roles = Roles::new(network, leader, follower);
        if has_later_snapshot {
            apply_up_to(network, &all, next_snapshot_index(network) + 1)?;
        }

        network.cut_off(&[roles.outsider])?;
        for _ in 0..WRITES_AT_STAKE {
            network.commit(&[leader.node, follower])?;
        }
        network.require_in_term(follower, leader.term)?;
        network.cut_off(&[leader.node])?;
        network.deliver_again(&late)?;
        replace_leader(network, roles, snapshot)?;
        network.heal()?;
        apply_new_write(network, &all)?;
    }
    network.await_success(&all, ClientOp::Read)
}

/// A follower gets a snapshot that is news to it, because it doesn't know yet that those entries are committed. But its
/// log goes on beyond the snapshot, and its reply that says so is still on its way to the leader.
pub(super) fn snapshot_prefix(network: &mut Network<'_>) -> Result<(), Stop> {
    let all = network.all();
    take_first_snapshot(network)?;
    // After `settle`, two entries are left. Some leaders send their snapshot only if a follower lacks more than one.
    apply_up_to(network, &all, next_snapshot_index(network) - 3)?;
    let leader = network.settle()?;
    let roles = Roles::new(network, leader, network.others(leader.node)[0]);

    let writes_until_snapshot = next_snapshot_index(network) - highest_applied(network, &all);
    let snapshot_end = network.last_index(leader.term) + writes_until_snapshot;
    let outsider_ack = hold_acknowledgment(network, roles, roles.outsider, writes_until_snapshot, snapshot_end)?;
    network.cut_off(&[roles.outsider])?;
    let first_write = network.next_request_number();
    let log_end = snapshot_end + WRITES_AT_STAKE;
    let follower_ack = hold_acknowledgment(network, roles, roles.follower, WRITES_AT_STAKE, log_end)?;

    // An AppendEntries would tell the follower of the commit, and give it a reason to ignore the snapshot.
    network.set_filter(move |packet| lose_if(!roles.is_snapshot_for_follower(packet)));
    network.release(|held| held.id == outsider_ack.id)?;
    let find_snapshot = |network: &Network<'_>| {
        network.last_sent(|packet| packet.id > follower_ack.id && roles.is_snapshot_for_follower(packet))
    };
    // A later snapshot would be in vain in every attempt, because the follower hears nothing and starts an election.
    let Some(snapshot) = network.run_until(network.timeout * 3, find_snapshot)? else {
        return not_applicable(network, roles, "the leader sends no snapshot while it awaits a reply");
    };
    network.require_in_term(roles.follower, leader.term)?;

    network.lose_all();
    network.release(|held| held.id == follower_ack.id)?;
    let is_committed = |network: &Network<'_>| network.answers[&first_write] == Some(ClientAnswer::Written);
    network.run_while(network.timeout * TIMEOUTS_TO_WAIT, |network| !is_committed(network))?;
    if !is_committed(network) {
        return not_applicable(network, roles, "the leader ignores a reply that arrives late");
    }
    network.cut_off(&[leader.node])?;
    network.pass_all();
    replace_leader(network, roles, snapshot)
}

/// Sends the leader `writes`, and returns the held reply in which `node` acknowledges the index `end`. The leader's
/// entries still reach the followers, but no reply reaches the leader, so it commits nothing.
fn hold_acknowledgment(
    network: &mut Network<'_>,
    roles: Roles,
    node: usize,
    writes: i64,
    end: i64,
) -> Result<Packet, Stop> {
    let is_wanted = move |packet: &Packet| packet.from == node && packet.acknowledges_beyond(end - 1);
    network.set_filter(move |packet| {
        if is_wanted(packet) {
            Delivery::Hold
        } else if packet.from == roles.leader.node && packet.is_request(Kind::Append) {
            Delivery::Pass
        } else {
            Delivery::Lose
        }
    });
    network.require_still_leader(roles.leader)?;
    for _ in 0..writes {
        network.ask(roles.leader.node, ClientOp::Write, KEY)?;
    }
    match network.run_until(network.timeout * TIMEOUTS_TO_WAIT, |network| network.held().find(is_wanted))? {
        Some(ack) => Ok(ack),
        None => not_applicable(network, roles, "the leader sends no further entries while it awaits a reply"),
    }
}

/// Ends the test because the design rules its situation out, unless an unplanned election has got in the way.
fn not_applicable<T>(network: &Network<'_>, roles: Roles, why: &str) -> Result<T, Stop> {
    require_no_rejection_of_term(network, roles)?;
    Err(Stop::NotApplicable(why.to_string()))
}

/// Ends the attempt if a node has replied to the leader with a later term.
fn require_no_rejection_of_term(network: &Network<'_>, roles: Roles) -> Result<(), Stop> {
    let Leader { node, term } = roles.leader;
    let rejection = network.last_sent(|packet| {
        let is_for_leader = packet.to == node && packet.meaning.term == term;
        is_for_leader && packet.reply_term() > Some(term)
    });
    require(rejection.is_none(), "the followers to stay in their leader's term")
}

/// Lets the two followers elect a new leader, and has that commit. The old one must be cut off already.
fn replace_leader(network: &mut Network<'_>, roles: Roles, snapshot: Packet) -> Result<(), Stop> {
    match commit_with_successor(network, roles) {
        Ok(()) => require_no_rejection_of_term(network, roles),
        Err(Stop::Found(finding)) => Err(Stop::Found(Box::new(explain_loss(network, roles, snapshot, *finding)))),
        Err(stop) => Err(stop),
    }
}

fn commit_with_successor(network: &mut Network<'_>, roles: Roles) -> Result<(), Stop> {
    // A leader may stay silent until it gets a request.
    network.run_while(network.timeout * TIMEOUTS_TO_WAIT, |network| successor(network, roles).is_none())?;
    let mut partner = roles.follower;
    if successor(network, roles) == Some(roles.outsider) {
        // A follower whose log ends before its commitIndex may never accept entries again, which would prove less.
        network.cut_off(&[roles.follower])?;
        partner = roles.leader.node;
    }
    let majority = [partner, roles.outsider];
    // A write would hide the loss of the previous one from the read.
    network.await_success(&majority, ClientOp::Read)?;
    apply_new_write(network, &majority)
}

/// The first node that has acted as leader in a later term.
fn successor(network: &Network<'_>, roles: Roles) -> Option<usize> {
    let is_from_successor =
        |packet: &&Packet| packet.is_request(Kind::Append) && packet.meaning.term > roles.leader.term;
    network.packets.iter().find(is_from_successor).map(|append| append.from)
}

/// Points a finding to the snapshot if a committed entry has been lost. That can also make a node panic or get stuck.
fn explain_loss(network: &Network<'_>, roles: Roles, snapshot: Packet, mut finding: RuleFinding) -> RuleFinding {
    if successor(network, roles) != Some(roles.outsider) && !network.checker.has_applied_different_commands() {
        return finding;
    }

    finding.likely = LOST_ENTRIES.to_string();
    finding.bug = None;
    if finding.rule == Rule::SameCommands {
        // The checker suspects the node that has applied the other command, and the last message to reach it.
        finding.node = Some(network.name(roles.follower));
        finding.messages.clear();
    }
    let last_index = network.last_index(roles.leader.term);
    let ack = network.packets.iter().find(|packet| {
        let is_in_term = packet.meaning.term == roles.leader.term;
        packet.from == roles.follower && is_in_term && packet.acknowledges_beyond(last_index - 1)
    });
    let append = ack.and_then(|ack| ack.meaning.reply_to).map(|reply| reply.request);
    finding.proved_by(append).proved_by(ack.map(|ack| ack.id)).proved_by([snapshot.id])
}
