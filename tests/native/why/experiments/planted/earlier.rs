//! A leader change that is over before the plot begins, and has nothing to do with it.
//!
//! No other fault begins until the cluster has settled, so every variant of a run shares this prefix and its roles.

use raft_playground::playground::Playground;
use raft_playground::types::{NodeId, Span, Time};

use super::super::patterns::{Cast, FIRST_LEADER, Line, TypedStep};
use super::super::trace::{Look, Pace, Trace};
use crate::common::random::Random;
use crate::common::settings::settings;

const ANY_PROTOCOL: &[&str] =
    &["0 crash @L; {400..700} restart $L", "0 pause @L; {400..700} resume $L", "0 isolate @L; {400..700} heal"];

const RAFT: &[&str] = &["0 tell @L transfer $F"];

/// The time from the last step of the change until the new leader must be in office.
const RECOVERY: Span = Span::millis(200);
/// How long it must then stay in office. This exceeds a client's timeout, so lost requests are retried by then.
const PROBATION: Span = Span::millis(350);

pub(super) fn has_elections(protocol: &str) -> bool {
    matches!(protocol, "raft" | "viewstamped" | "multi_paxos")
}

#[derive(Clone)]
pub(super) struct EarlierChange {
    lines: Vec<Line>,
    old_leader: NodeId,
    new_leader: NodeId,
    /// By this time the cluster is healthy again.
    pub(super) settled: Time,
    /// The roles at that time.
    pub(super) cast: Cast,
}

impl EarlierChange {
    /// None if the cluster does not settle under another leader in time.
    pub(super) fn draw(protocol: &str, settings_text: &str, random: &mut Random) -> Option<EarlierChange> {
        let mut trace = Trace::start(&settings(settings_text), Pace::Never);
        trace.run_until(FIRST_LEADER);
        let old_leader = Look::of(&trace.run).leader?.node;
        let mut first_cast = Cast::in_run(&trace.run);
        first_cast.shuffle(random);
        let for_raft = if protocol == "raft" { RAFT } else { &[] };
        let pattern = random.choose(&[ANY_PROTOCOL, for_raft].concat());
        let lines = first_cast.lines(pattern, FIRST_LEADER, random);
        for line in &lines {
            trace.take(line.at?, &line.step)?;
        }

        trace.run_until(trace.now() + RECOVERY);
        let recovered = Look::of(&trace.run);
        let new_leader = recovered.leader?.node;
        let settled = trace.now() + PROBATION;
        trace.run_until(settled);
        let is_usable = new_leader != old_leader && has_settled(&trace.run, &recovered);
        is_usable.then(|| EarlierChange { lines, old_leader, new_leader, settled, cast: Cast::in_run(&trace.run) })
    }

    /// Plays a new run until it has settled.
    pub(super) fn play(&self, trace: &mut Trace) -> Vec<TypedStep> {
        let take = |line: &Line| trace.take(line.at?, &line.step);
        let typed: Option<Vec<TypedStep>> = self.lines.iter().map(take).collect();
        trace.run_until(self.settled);
        typed.expect("the same run has accepted these steps before")
    }

    /// The step that does the same in a run without this change, where the two leaders have each other's role.
    pub(super) fn swap_leaders(&self, step: &str) -> String {
        let old = self.old_leader.to_string();
        let new = self.new_leader.to_string();
        let pieces: Vec<String> = step.split(&old).map(|piece| piece.replace(&new, &old)).collect();
        pieces.join(&new)
    }
}

/// Whether the leader of an earlier look is now the only one, and no node or client still suffers from the change.
fn has_settled(run: &Playground, earlier: &Look) -> bool {
    let now = Look::of(run);
    let nodes = run.view(None).nodes;
    let leader_count = nodes.iter().filter(|card| card.is_leader()).count();
    let is_unchallenged = now.leader == earlier.leader && leader_count == 1;
    let are_running = nodes.iter().all(|card| card.up && !card.paused);
    // The acceptors of Multi-Paxos never learn what is chosen.
    let mut learners = nodes.iter().filter(|card| card.node.role != "acceptor");
    let have_caught_up = learners.all(|card| now.known_by(card.id) >= earlier.committed);
    let is_retrying = now.running.iter().flatten().any(|request| request.attempts > 1);
    is_unchallenged && are_running && have_caught_up && !is_retrying && now.broken_at.is_none()
}
