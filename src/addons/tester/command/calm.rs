//! The first test. It has almost no faults, so it reveals how the program formats its messages and how fast it is.

use std::time::Duration;

use super::gap::Gap;
use super::inference::{self, Inference};
use super::network::{ClientOp, Network, Node};
use super::setup::Stop;
use super::steps::KEY;
use super::timeout::{await_first_message, cut_off_until_it_campaigns};
use super::usual_flags::UsualFlags;
use super::{gap_search, probe};
use crate::addons::tester::checker::Kind;

/// What the calm test has learned about the program. If the test fails, this holds what it had learned by then.
#[derive(Default)]
pub(super) struct Calibration {
    pub(super) timeout: Option<Duration>,
    /// Set if the test has studied messages that it didn't understand, instead of running to its end.
    pub(super) inference: Option<Inference>,
    pub(super) gaps: Vec<Gap>,
    pub(super) usual_flags: UsualFlags,
}

/// Writes and reads through every node, and then cuts one follower off. The time until that follower campaigns is the
/// program's election timeout.
pub(super) fn calm(network: &mut Network<'_>, calibration: &mut Calibration) -> Result<(), Stop> {
    await_first_message(network)?;
    calibration.timeout = Some(network.timeout);
    let all = network.all();
    // A leader may stay silent until it gets a request, and its messages may not be understood.
    network.run_while(network.timeout * 2, |network| network.checker.leader().is_none())?;
    await_quiet(network)?;
    network.await_success(&all, ClientOp::Write)?;
    for node in &all {
        for op in [ClientOp::Read, ClientOp::Write] {
            await_quiet(network)?;
            let request = network.ask(*node, op, KEY)?;
            network.await_answers(&[request])?;
        }
    }
    network.await_success(&all, ClientOp::Read)?;

    gap_search::check_requests_are_recognized(network, Kind::Append)?;
    calibration.gaps = gap_search::find_gaps(network);
    // The checks that a gap rules out would be guesses for the rest of this run, too.
    network.checker.ignored.extend(calibration.gaps.iter().flat_map(Gap::rules_left_out));
    if !calibration.gaps.is_empty() && network.setup.inference.is_none() {
        let probe = probe::run(network)?;
        calibration.inference = Some(inference::infer(&network.record, &probe));
        return Ok(());
    }

    let leader = network.settle()?;
    let lonely = network.others(leader.node)[0];
    let timeout = cut_off_until_it_campaigns(network, lonely)?;
    calibration.timeout = Some(timeout);
    network.commit(&network.others(lonely))?;
    // Some programs appoint their first leader, so this may have been the first RequestVote.
    calibration.gaps = gap_search::find_gaps(network);
    calibration.usual_flags = UsualFlags::of(&network.record, &network.checker, &network.packets);
    Ok(())
}

/// Gives the nodes a moment to reply to all requests. If a reply crossed a client's write, and the write were confirmed
/// too early, the report could not tell whether the leader has waited for nothing or has miscounted that reply.
fn await_quiet(network: &mut Network<'_>) -> Result<(), Stop> {
    network.run_while(network.timeout / 4, |network| network.nodes.iter().any(Node::has_unanswered_request))
}
