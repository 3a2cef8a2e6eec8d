//! Notices that a file has several runs, as after `cat` or `lein run test --test-count 2`. Each run begins with an
//! empty store, so judging them as one history can invent a violation, or hide one.
//!
//! This file has what all formats share, and the search in our own. `events/order.rs` and `events/log.rs` find the
//! signs in the others.

use std::borrow::Cow;
use std::collections::HashMap;

use super::HistoryFile;
use super::number::Number;
use super::ties::Stamp;

pub(super) const ADVICE: &str = "put each run in its own file";

/// A sign of a second run that is too weak to reject the file, but may explain a violation.
pub(super) struct RunHint {
    /// A whole sentence.
    pub(super) sign: String,
    /// The places of the requests with which that run may begin.
    pub(super) starts: Vec<usize>,
}

/// Whether some key occurs in two runs. If none does, the runs cannot affect each other's verdict. `starts` has the
/// place of the first request of each run but the first.
pub(super) fn share_a_key(file: &HistoryFile<'_>, starts: &[usize]) -> bool {
    let mut first_runs = HashMap::new();
    file.operations.iter().enumerate().any(|(place, request)| {
        let run = run_of(place, starts);
        *first_runs.entry(&request.key).or_insert(run) != run
    })
}

fn run_of(place: usize, starts: &[usize]) -> usize {
    starts.partition_point(|start| *start <= place)
}

/// Rejects a file in our format that seems to have several runs. Times that start over are not enough for that, because
/// requests may stand in any order. `stamps` must be in the order of the file.
pub(super) fn inspect_requests(name: &str, stamps: &[Stamp], file: &mut HistoryFile<'_>) -> Result<(), String> {
    let starts = find_restarts(stamps);
    let Some(&second) = starts.first() else { return Ok(()) };
    if !share_a_key(file, &starts) {
        return Ok(());
    }
    let position = file.position(second);
    let line = file.sources[second].line;
    match client_evidence(stamps, &starts, file) {
        ClientEvidence::Strong => {
            return Err(format!(
                "{name}:{line}: a second run seems to begin in {position}, where the timestamps start over and a \
                 client's requests overlap its earlier ones: {ADVICE}, or sort the requests by `call` if they are from \
                 one run"
            ));
        }
        // A file in no particular order has many restarts.
        ClientEvidence::Weak if starts.len() == 1 => {
            let sign = format!("The timestamps start over in {position}.");
            file.run_hint = Some(RunHint { sign, starts });
        }
        ClientEvidence::Weak | ClientEvidence::None => {}
    }
    Ok(())
}

/// The stamps of each request: its call, and its return if it has one.
fn by_request(stamps: &[Stamp]) -> impl Iterator<Item = &[Stamp]> {
    stamps.chunk_by(|one, other| one.place == other.place)
}

/// The places of the requests with which the times start again.
fn find_restarts(stamps: &[Stamp]) -> Vec<usize> {
    let mut starts = Vec::new();
    for (previous, request) in by_request(stamps).zip(by_request(stamps).skip(1)) {
        let previous_call = previous[0].time;
        // In a file that is sorted by `return`, a slow request has an early call, too.
        let is_wholly_earlier = request.iter().all(|stamp| stamp.time < previous_call);
        let call = request[0].time;
        let is_near_start = call <= stamps[0].time || call.doubled() < previous_call;
        if is_wholly_earlier && is_near_start {
            starts.push(request[0].place);
        }
    }
    starts
}

/// What the clients say about whether the parts of a file are runs.
enum ClientEvidence {
    /// Each client waits for its answers within a part, but some client's requests overlap those of another part.
    Strong,
    /// Some client occurs in two parts.
    Weak,
    /// The parts are the files of different clients, or the clients do not wait for their answers.
    None,
}

struct Answered<'a> {
    client: Cow<'a, str>,
    run: usize,
    call: &'a Number,
    end: &'a Number,
}

fn client_evidence(stamps: &[Stamp], starts: &[usize], file: &HistoryFile<'_>) -> ClientEvidence {
    let mut requests = Vec::new();
    for request in by_request(stamps) {
        if let [call, end] = request {
            let client = file.sources[call.place].client_name();
            requests.push(Answered { client, run: run_of(call.place, starts), call: &call.time, end: &end.time });
        }
    }
    let overlap = |one: &Answered<'_>, next: &Answered<'_>| next.call < one.end;

    // An overlap between runs means something only if the clients wait for their answers within a run.
    requests.sort_unstable_by(|one, other| {
        (&one.client, one.run, one.call, one.end).cmp(&(&other.client, other.run, other.call, other.end))
    });
    let overlaps_within_run = any_neighbors(&requests, |one, next| one.run == next.run && overlap(one, next));
    let has_client_in_two_runs = any_neighbors(&requests, |one, next| one.run != next.run);
    if overlaps_within_run || !has_client_in_two_runs {
        return ClientEvidence::None;
    }

    // Without the run in the sort key, a client's requests from different runs interleave.
    requests
        .sort_unstable_by(|one, other| (&one.client, one.call, one.end).cmp(&(&other.client, other.call, other.end)));
    if any_neighbors(&requests, overlap) { ClientEvidence::Strong } else { ClientEvidence::Weak }
}

/// Whether any two consecutive requests of one client are as wanted.
fn any_neighbors(requests: &[Answered<'_>], is_wanted: impl Fn(&Answered<'_>, &Answered<'_>) -> bool) -> bool {
    requests.windows(2).any(|pair| pair[0].client == pair[1].client && is_wanted(&pair[0], &pair[1]))
}
