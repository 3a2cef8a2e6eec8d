//! The run from which meanings are inferred. It steers only by requests and by the answers to clients, because the
//! replies between nodes may not be understood yet.

use std::ops::Range;

use super::inference::Probe;
use super::network::Network;
use super::packet::Delivery;
use super::setup::Stop;
use super::timeout::cut_off_until_it_campaigns;

/// Commits with each of the two followers in turn, under two different leaders. In between, the follower that is behind
/// has to be refused a vote, and has to reject the new leader's first entries.
pub(super) fn run(network: &mut Network<'_>) -> Result<Probe, Stop> {
    let first_leader = network.commit(&network.all())?.node;
    let followers = network.others(first_leader);
    let behind = followers[0];
    let second_leader = followers[1];

    // What is held here arrives later, when it can only be refused.
    network.set_filter(move |packet| {
        let is_held = packet.from == behind && packet.to == second_leader && packet.is_campaign();
        if is_held { Delivery::Hold } else { Delivery::Pass }
    });
    let timeout = cut_off_until_it_campaigns(network, behind)?;
    network.raise_timeout(timeout);
    let mut writes = write_twice(network, &[first_leader, second_leader])?;
    let since_missed = network.record.events.len();

    network.cut_off(&[first_leader])?;
    let campaign = network.await_held("a follower to ask for a vote", |_| true)?;
    network.pass_all();
    network.deliver_and_await_answer(campaign)?;
    // The first write also waits for the election and the repair of the log.
    network.commit(&followers)?;
    writes.extend(write_twice(network, &followers)?);

    // This campaign shows a log that ends in the second term.
    let leader = network.commit(&followers)?.node;
    let follower = if leader == behind { second_leader } else { behind };
    network.lose_all();
    cut_off_until_it_campaigns(network, follower)?;
    Ok(Probe { behind, since_missed, writes })
}

fn write_twice(network: &mut Network<'_>, among: &[usize]) -> Result<Vec<Range<usize>>, Stop> {
    let mut writes = Vec::new();
    for _ in 0..2 {
        let start = network.record.events.len();
        network.commit(among)?;
        writes.push(start..network.record.events.len());
    }
    Ok(writes)
}
