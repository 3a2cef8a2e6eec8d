//! Tests of what a node that is cut off tells its clients (§8).

use super::{hold_if, settle_three};
use crate::addons::tester::checker::Kind;
use crate::addons::tester::command::network::{ClientOp, Network};
use crate::addons::tester::command::setup::Stop;
use crate::addons::tester::command::steps::KEY;

/// A leader that has been replaced without knowing it must not answer a read with its stale value, and the other nodes
/// must reject its entries.
pub(super) fn deposed_leader(network: &mut Network<'_>) -> Result<(), Stop> {
    let (old, followers) = settle_three(network)?;
    network.set_filter(move |packet| hold_if(packet.to == old.node));
    // Getting none is no error, because some programs don't reply to heartbeats.
    network.run_until(network.timeout / 2, |network| network.held().next())?;
    network.cut_off(&[old.node])?;
    network.set_filter(move |packet| hold_if(packet.from == old.node && packet.is_request(Kind::Append)));
    network.give_uncommittable_writes(old, 1)?;
    network.commit(&followers)?;

    // The held replies arrive after the read, but were sent before it, so they don't confirm that the node still leads.
    let read = network.ask(old.node, ClientOp::Read, KEY)?;
    network.pause(network.timeout / 10)?;
    network.release(|held| held.to == old.node)?;
    network.await_answers(&[read])?;

    for follower in followers {
        let late = network.await_held("an AppendEntries of the old leader", |held| held.to == follower)?;
        network.deliver_and_await_answer(late)?;
    }
    Ok(())
}

/// A follower that is cut off gets a read and a write. The reads at the end let the linearizability check compare its
/// answers with what the cluster really stores.
pub(super) fn lonely_follower(network: &mut Network<'_>) -> Result<(), Stop> {
    let (leader, [lonely, other]) = settle_three(network)?;
    network.cut_off(&[lonely])?;
    network.commit(&[leader.node, other])?;
    let read = network.ask(lonely, ClientOp::Read, KEY)?;
    let write = network.ask(lonely, ClientOp::Write, KEY)?;
    network.await_answers(&[read, write])?;
    network.await_success(&[leader.node, other], ClientOp::Read)?;
    network.heal()?;
    network.await_success(&network.all(), ClientOp::Read)
}
