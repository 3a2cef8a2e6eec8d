//! The outcomes of `docs/why/method.md`, read from a trace. Nothing here asks "Why?".

use raft_playground::internals::check::RequestRow;
use raft_playground::internals::methods::*;
use raft_playground::internals::sim::LastAnswer;
use raft_playground::kv::{Command, Outcome};
use raft_playground::protocol::view::Kind;
use raft_playground::types::{ClientId, NodeId, Span, Spread, Time};

use super::trace::{Look, Trace};

/// A leader has settled, and a node has caught up, if that holds for so long.
pub(super) const CALM: Span = Span::secs(2);
/// A node that keeps up learns of each commit within this time.
pub(super) const MAX_LAG: Span = Span::millis(500);

/// The time for which a node has led without a break.
#[derive(Clone, Copy, Debug)]
pub(super) struct Tenure {
    pub(super) node: NodeId,
    pub(super) since: Time,
    /// How many steps the run had had when it began.
    pub(super) first_step: u64,
}

/// What the store answered; none if the request has no answer, or one that leaves its outcome unknown.
pub(super) fn result_of(request: &RequestRow) -> Option<&Outcome> {
    match &request.answer {
        Some(LastAnswer::Done(outcome)) => Some(outcome),
        _ => None,
    }
}

pub(super) fn has_succeeded(request: &RequestRow) -> bool {
    result_of(request).is_some_and(Result::is_ok)
}

pub(super) fn is_get(request: &RequestRow) -> bool {
    matches!(request.command, Command::Get { .. })
}

/// The time from the first attempt to the answer.
pub(super) fn duration_of(request: &RequestRow) -> Option<Span> {
    request.ended.map(|ended| ended.at.since(request.asked.at))
}

/// Whether the client of `first` had its result before `second` was sent.
fn precedes(first: &RequestRow, second: &RequestRow) -> bool {
    result_of(first).is_some() && first.ended.is_some_and(|ended| ended.steps < second.asked.steps)
}

impl Trace {
    /// The tenure of the leader at the end.
    pub(super) fn last_tenure(&self) -> Option<Tenure> {
        let leader = self.last().leader?;
        let first = self.looks.iter().rev().take_while(|look| look.leader == Some(leader)).last()?;
        Some(Tenure { node: leader.node, since: first.at, first_step: first.steps })
    }

    /// When the leader at the end took the lead, counting as part of its tenure any time for which it was paused.
    pub(super) fn last_election(&self) -> Option<Time> {
        let leader = self.last().leader?;
        let unchallenged = self.looks.iter().rev().take_while(|look| look.leader.is_none_or(|other| other == leader));
        unchallenged.filter(|look| look.leader.is_some()).last().map(|look| look.at)
    }

    /// Whether the leader at the end is not the first one. A pause that ends before an election changes nothing.
    pub(super) fn has_later_leader(&self) -> bool {
        self.looks.iter().find_map(|look| look.leader) != self.last().leader
    }

    /// The looks in which a node has just taken the lead, unless it is the first leader or stale at once.
    pub(super) fn takeovers(&self) -> Vec<&Look> {
        let mut takeovers = Vec::new();
        let mut latest = self.looks[0].latest_claimant().map(|it| it.leader);
        for pair in self.looks.windows(2) {
            let Some(leader) = pair[1].latest_claimant().map(|it| it.leader) else { continue };
            let is_new = pair[0].claimants.iter().all(|it| it.leader != leader);
            // A primary that restarts in its own view replaces nobody. Without epochs, a restart is all there is.
            if is_new && latest.is_some_and(|latest| latest < leader || leader.epoch == 0) {
                takeovers.push(&pair[1]);
            }
            latest = latest.max(Some(leader));
        }
        takeovers
    }

    /// When a leader first lost the lead.
    pub(super) fn first_lost_lead(&self) -> Option<Time> {
        let is_loss = |pair: &&[Look]| pair[0].leader.is_some() && pair[1].leader != pair[0].leader;
        self.looks.windows(2).find(is_loss).map(|pair| pair[1].at)
    }

    /// How many leaders have lost the lead. A pause that ends before an election does not count.
    pub(super) fn former_leader_count(&self) -> usize {
        let mut leaders: Vec<_> = self.looks.iter().filter_map(|look| look.leader).collect();
        leaders.sort();
        leaders.dedup();
        leaders.iter().filter(|leader| Some(**leader) != self.last().leader).count()
    }

    /// Whether at this look a node lacks something that was committed more than `lag` before.
    pub(super) fn is_behind(&self, node: NodeId, look: &Look, lag: Span) -> bool {
        let earlier = look.at.0.checked_sub(lag.0 + 1);
        earlier.is_some_and(|earlier| look.known_by(node) < self.look_at(Time(earlier)).committed)
    }

    /// Whether a node is at most `lag` behind from `since` on, for [`CALM`] or to the end of the trace.
    pub(super) fn keeps_up(&self, node: NodeId, since: Time, lag: Span) -> bool {
        let first = self.looks.partition_point(|look| look.at <= since).saturating_sub(1);
        let mut looks = self.looks[first..].iter().take_while(|look| look.at <= since + CALM);
        looks.all(|look| !self.is_behind(node, look, lag))
    }

    pub(super) fn requests_of(&self, client: ClientId) -> Vec<&RequestRow> {
        self.run.requests().into_iter().filter(|request| request.client == client).collect()
    }

    pub(super) fn request(&self, client: ClientId, seq: u64) -> Option<&RequestRow> {
        self.requests_of(client).into_iter().find(|request| request.seq == seq)
    }

    /// When the client first sent a request again after a timeout or a backoff. To follow a redirect is no retry.
    pub(super) fn first_retry(&self, request: &RequestRow) -> Option<Time> {
        let running = |look: &Look| look.running[request.client.index()].clone().filter(|it| it.seq == request.seq);
        let retry = self.looks.windows(2).filter(|pair| pair[1].at >= request.asked.at).find(|pair| {
            let (Some(before), Some(after)) = (running(&pair[0]), running(&pair[1])) else { return false };
            let has_waited = before.to.is_none() || pair[1].at >= before.retry;
            after.attempts > before.attempts && has_waited
        });
        retry.map(|pair| pair[1].at)
    }

    /// The longest election timeout that a node has at the end; none if the protocol has no such option.
    pub(super) fn longest_timeout(&self) -> Option<Span> {
        let options = self.run.options();
        let timeouts = options.iter().filter(|option| matches!(option.kind, Kind::Spread));
        let words = timeouts.flat_map(|option| option.node_values.split([' ', ',']).chain([&option.value[..]]));
        words.filter_map(|word| word.parse::<Spread>().ok()).map(|spread| spread.max).max()
    }

    /// Whether a request was retried, or its answer took longer than the longest election timeout.
    pub(super) fn is_late(&self, request: &RequestRow) -> bool {
        let is_slow = duration_of(request).zip(self.longest_timeout()).is_some_and(|(took, limit)| took > limit);
        is_slow || self.first_retry(request).is_some()
    }

    /// Whether a get returned a state that an acknowledged write had replaced before the get was sent.
    pub(super) fn is_stale(&self, read: &RequestRow) -> bool {
        let (Some(outcome), Some(ended)) = (result_of(read), read.ended) else { return false };
        let mut writes = self.run.requests();
        writes.retain(|other| !is_get(other) && other.command.key() == read.command.key());
        let due: Vec<_> = writes.iter().filter(|write| has_succeeded(write) && precedes(write, read)).collect();
        if !is_get(read) || due.is_empty() {
            return false;
        }
        let found = outcome.as_ref().ok().and_then(Option::as_ref);
        // A write that ended with an error counts, too, since an earlier attempt of it may have succeeded.
        let explains_result = |write: &&RequestRow| {
            let is_replaced = due.iter().any(|later| precedes(write, later));
            write.command.value() == found && write.asked.steps < ended.steps && !is_replaced
        };
        !writes.iter().any(explains_result)
    }
}
