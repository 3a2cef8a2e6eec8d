//! Checks whether the answers that clients got in a run are linearizable.

use serde::Serialize;

use super::Playground;
use crate::check::RunPosition;
use crate::check::linearizability::{
    History, KeyVerdict, Op, Request, check_key, explain_in_store, explanation_text, places_by_key,
};
use crate::kv::Command;
use crate::protocol::Sentence;
use crate::types::{ClientId, Text};

/// The requests of all clients up to a moment, and the verdict for each key.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LinearizabilityReport {
    /// The moment.
    pub now: RunPosition,
    /// Every request, in the order of the first attempts.
    pub requests: Vec<ClientRequest>,
    /// Every key that a request named.
    pub keys: Vec<KeyReport>,
    /// Why the current options do not guarantee linearizability; none if they do.
    pub not_guaranteed_because: Option<&'static str>,
}

/// A request of a client.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ClientRequest {
    /// The client.
    pub client: ClientId,
    /// The command: `put a val_1`, `get a by local`.
    pub text: String,
    /// The answer as a text; `unknown` if the cluster gave the request up. None if there is no answer yet.
    pub answer: Option<String>,
    /// Whether the command was executed; none if that is unknown.
    pub ok: Option<bool>,
    /// The number of the call. All calls and answers of the run are numbered in their order.
    pub call: u64,
    /// The number of the answer; none if the outcome is unknown.
    pub returned: Option<u64>,
    /// The position of the first attempt.
    pub asked: RunPosition,
    /// The position of the answer.
    pub ended: Option<RunPosition>,
}

/// The verdict for one key. Requests are indexes into [`LinearizabilityReport::requests`].
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct KeyReport {
    /// The key.
    pub key: Text,
    /// All requests for this key.
    pub requests: Vec<usize>,
    /// `linearizable`, `not_linearizable` or `undecided`.
    #[cfg_attr(test, ts(type = "'linearizable' | 'not_linearizable' | 'undecided'"))]
    pub verdict: &'static str,
    /// If linearizable: an order that explains all answers. A request with an unknown outcome is in it if it took
    /// effect.
    pub order: Vec<usize>,
    /// If not linearizable: requests that no order explains. Without any one of them the others can be explained.
    pub conflict: Vec<usize>,
    /// Why no order explains them, in one sentence.
    pub why: Option<String>,
}

/// Checks the requests of a recorded run. `steps` limits the search for each key. Also returns the sentences of
/// each key's `why`, for which that type has no field.
pub(crate) fn check(run: &Playground, steps: u64) -> (LinearizabilityReport, Vec<Vec<Sentence>>) {
    let rows = run.requests();
    let mut history = History { requests: rows.iter().filter_map(|row| row.request()).collect() };
    let request = |row: &&crate::check::RequestRow| ClientRequest {
        client: row.client,
        text: row.read.map_or(row.command.to_string(), |read| format!("{} by {read}", row.command)),
        answer: row.answer.as_ref().map(crate::sim::LastAnswer::text),
        ok: row.returned.and(row.answer.as_ref()).map(crate::sim::LastAnswer::is_ok),
        call: row.call,
        returned: row.returned,
        asked: row.asked,
        ended: row.ended,
    };
    let requests: Vec<ClientRequest> = rows.iter().map(request).collect();
    let count = history.requests.len();
    history.requests.extend(initial_writes(run));
    let overwrites = run.settings.overwrites();
    let report = |(key, places): (Text, Vec<usize>)| {
        let (verdict, order, conflict) = match check_key(&history, overwrites, &places, steps) {
            KeyVerdict::Linearizable(order) => ("linearizable", order, Vec::new()),
            KeyVerdict::NotLinearizable(conflict) => ("not_linearizable", Vec::new(), conflict),
            KeyVerdict::Undecided => ("undecided", Vec::new(), Vec::new()),
        };
        let why = if conflict.is_empty() { Vec::new() } else { explain_in_store(&history, overwrites, &conflict) };
        let report = KeyReport {
            requests: places.into_iter().filter(|index| *index < count).collect(),
            key,
            verdict,
            order: order.into_iter().filter(|index| *index < count).collect(),
            why: (!why.is_empty()).then(|| explanation_text(&why)),
            conflict,
        };
        (report, why)
    };
    let reports = places_by_key(&history).into_iter().map(report);
    let (keys, sentences) = reports.filter(|(report, _)| !report.requests.is_empty()).unzip();
    let now = RunPosition { steps: run.steps(), at: run.moment().at };
    let not_guaranteed_because = run.why_not_linearizable();
    (LinearizabilityReport { now, requests, keys, not_guaranteed_because }, sentences)
}

/// The entries that disks had at the start, as writes of an unknown client with unknown outcomes.
fn initial_writes(run: &Playground) -> Vec<Request> {
    let mut writes: Vec<(usize, u64, &Command)> = Vec::new();
    for write in run.settings.environment.given_commands() {
        if !writes.contains(&write) {
            writes.push(write);
        }
    }
    let request = |(_, _, command): (usize, u64, &Command)| {
        let op = Op::of(command).filter(|op| *op != Op::Get)?;
        Some(Request { client: 0, key: command.key()?.clone(), op, call: 0, returned: None })
    };
    writes.into_iter().filter_map(request).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::playground::open;
    use crate::playground::settings::Settings;
    use crate::types::Span;

    fn report_after(steps: &[&str]) -> LinearizabilityReport {
        let mut cluster =
            open(&Settings { protocol: "raft".into(), seed: 7, ..Settings::default() }).expect("a cluster");
        cluster.record();
        cluster.advance(Span::secs(2)).expect("a node leads");
        for step in steps {
            match step.strip_prefix("wait ") {
                Some(span) => cluster.advance(span.parse().expect("a time")).map(|_| ()),
                None => cluster.apply(step),
            }
            .expect(step);
        }
        cluster.check_linearizability(1_000_000)
    }

    #[test]
    fn a_correct_run_has_an_order_for_each_key() {
        let steps = ["put c1 a 1", "put c2 b 2", "wait 1s", "get c1 a", "delete c2 a", "wait 1s", "get c1 a"];
        let report = report_after(&steps);
        assert_eq!(report.not_guaranteed_because, None);
        assert_eq!(
            report.keys.iter().map(|key| (&*key.key, key.verdict)).collect::<Vec<_>>(),
            [("a", "linearizable"), ("b", "linearizable")]
        );
        assert_eq!(report.keys[0].requests, [0, 2, 3, 4]);
        let is_answered = |index: &usize| report.requests[*index].returned.is_some();
        assert!(report.keys[0].order.iter().all(is_answered), "{report:#?}");
        assert_eq!(
            (report.requests[4].text.as_str(), &report.requests[4].answer, report.requests[4].ended),
            ("get a", &None, None)
        );
    }

    #[test]
    fn a_local_read_from_an_isolated_node_conflicts_with_the_put_that_the_node_missed() {
        // With this seed a node other than n5 leads. Time stops at the violation, before the client gets the answer.
        let cut = "partition n1 n2 n3 n4 | n5";
        let steps = ["set reads local", cut, "put c1 a 1", "wait 2s", "get c2 a to n5", "wait 1s", "wait 1s"];
        let report = report_after(&steps);
        assert!(
            report.not_guaranteed_because.is_some_and(|why| why.contains("out of date")),
            "{:?}",
            report.not_guaranteed_because
        );
        let a = &report.keys[0];
        assert_eq!((a.verdict, &a.conflict), ("not_linearizable", &vec![0, 1]), "{report:#?}");
        let why = a.why.as_deref().expect("a reason");
        assert!(why.starts_with("c2's `get a` found nothing, but a had a value all the time"), "{why}");
    }
}
