//! `client c1`, `request c1#4`: why did the client get this answer, or why has it none yet?

mod answered;
mod attempts;
mod awaited;
mod execution;
mod last_attempt;
mod late;
mod logged;
mod missed;
mod waiting;

use crate::playground::explain::mechanisms::cite;
use crate::playground::explain::{Diagnosis, Facts, Finding, Original, RequestName, Run};
use crate::types::ClientId;

/// Diagnoses the client's request with the number `seq`, or else its latest one. Fails if there is no such client or
/// request.
pub(super) fn diagnose(
    run: &Run<'_>,
    client: ClientId,
    seq: Option<u64>,
    original: Option<&Original<'_>>,
) -> Result<Diagnosis, String> {
    let clients = &run.view.clients;
    let card = clients
        .get(client.index())
        .ok_or_else(|| format!("there is no {client}: expected c1 to c{}", clients.len()))?;
    let running = card.running.as_ref();
    let latest = running.map(|running| running.seq).or(card.last.as_ref().map(|last| last.seq));
    let mut facts = Facts::default();
    let Some(seq) = seq.or(latest) else {
        facts.add(Finding::NoRequest(client));
        return Ok(Diagnosis::new(run, None, facts));
    };
    if latest.is_none_or(|latest| seq > latest) {
        return Err(format!("{client} has not sent request {seq} yet"));
    }

    let name = RequestName { client, seq };
    if let Some(running) = running.filter(|running| running.seq == seq) {
        return Ok(waiting::diagnose(run, card, running));
    }
    let Some(arrival) = run.record.last_step(|step| step.answered.contains(&(client, seq))) else {
        facts.add(Finding::Answered(name));
        cite::note_unrecorded(run, &mut facts);
        return Ok(Diagnosis::new(run, None, facts));
    };
    Ok(answered::diagnose(run, name, arrival, original))
}
