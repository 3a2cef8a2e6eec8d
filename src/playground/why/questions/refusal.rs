//! `refusal n3`: what did this node refuse last? For Raft, also how the two nodes came to disagree, and what came of
//! it.

use crate::playground::timeline::LoggedEvent;
use crate::playground::why::event::Rule;
use crate::playground::why::mechanisms::{cite, election, faults, gaps, lost_terms, timeouts};
use crate::playground::why::{Account, Diagnosis, Event, Facts, Finding, Quote, Run, Situation, Trigger};
use crate::protocol::Mechanism;
use crate::types::NodeId;

pub(super) fn diagnose(run: &Run<'_>, node: NodeId) -> Diagnosis {
    let mut facts = Facts::default();
    let refuses = |event: &Event| event.refusals.iter().any(|refusal| refusal.node == node);
    let Some(index) = run.record.last_event_of(node.into(), run.end(), refuses) else {
        facts.add(Finding::NoRefusal(node));
        cite::note_unrecorded(run, &mut facts);
        faults::note_lost_data(run, &mut facts, node);
        return Diagnosis::new(run, None, facts);
    };

    let event = run.event(index);
    for refusal in event.refusals.iter().filter(|refusal| refusal.node == node) {
        let (kind, values, text) = refusal.description.write(&|id| run.name(id.into()));
        let rule = refusal.rule.map(|rule| Rule { text: rule, section: text.section, weight: text.weight });
        let quote = Quote { at: event.at, steps: event.steps, who: Some(node.into()), kind, values, text };
        facts.add(Finding::Quoted(Box::new(quote)));
        if let Some(rule) = rule {
            cite::note_rule(run, &mut facts, rule);
        }
    }
    facts.cite([index]);
    faults::note_lost_data(run, &mut facts, node);

    let mut account = Account::of_facts(run, "state", &facts);
    if let Some(refusal) = event.line_of(node, "vote-refused") {
        account.situation = Situation::Ordinary("vote-refused");
        tell_refused_vote(run, &mut account, refusal, index);
    } else if event.line_of(node, "stale-append").is_some() {
        tell_later_term(run, &mut account, node, index);
    } else if event.line_of(node, "log-mismatch").is_some() {
        gaps::tell_first_gap(run, &mut account, node, index);
        let takeover = run.record.last_win(index).filter(|won| won.predecessor.is_some());
        account.tell(takeover.and_then(|won| election::win(run, won)));
        cite::tell_rule(run, &mut account, &[Mechanism::LogRepair]);
    }
    Diagnosis { facts, account }
}

fn tell_refused_vote(run: &Run<'_>, account: &mut Account, refusal: &LoggedEvent, index: usize) -> Option<()> {
    let record = run.record;
    let candidate = refusal.node_named("candidate")?;
    let is_for_log = lost_terms::LOG_REFUSALS.contains(&refusal.word("why"));
    if is_for_log {
        gaps::tell_first_gap(run, account, candidate, index);
    }

    if refusal.flag("pre") {
        let (event, _) = record.last_line_of(candidate, "pre-vote-started", index)?;
        timeouts::tell_timeout_under_leader(run, account, Trigger { node: candidate, event });
        return Some(());
    }

    let start = record.last_start(candidate, index)?;
    if is_for_log {
        account.tell(timeouts::forced_timeout(run, record.trigger_of(start).event));
    } else {
        timeouts::tell_timeout_under_leader(run, account, run.record.trigger_of(start));
    }
    if let Some(rival) = refusal.node_named("other").and_then(|rival| record.last_start(rival, index)) {
        account.tell(timeouts::forced_timeout(run, rival.event));
        if let Some(vote) = record.vote_of(refusal.node()?, rival) {
            cite::tell_last_line(run, account, "vote-granted", vote..vote + 1);
        }
    }
    // Even if the candidate cannot win, its term does its harm.
    tell_step_down_for(run, account, start.epoch)
}

/// Tells how the term began that a node is in when it rejects a stale leader in this event, and who has won it.
fn tell_later_term(run: &Run<'_>, account: &mut Account, node: NodeId, index: usize) -> Option<()> {
    let term = run.view_after(index, None)?.card(node).epoch_number();
    if let Some(start) = run.record.starts(run.all_nodes(), 0..index).find(|start| start.epoch == term) {
        timeouts::tell_timeout_under_leader(run, account, run.record.trigger_of(start));
        match run.record.last_win(index).filter(|won| won.epoch == term) {
            Some(won) => account.tell(election::win(run, won)),
            None => _ = cite::tell_last_line(run, account, "election-started", start.event..start.event + 1),
        }
    }
    tell_step_down_for(run, account, term)
}

/// Tells if a leader has stepped down because it learned of this term.
fn tell_step_down_for(run: &Run<'_>, account: &mut Account, term: u64) -> Option<()> {
    let is_for_term = |event: &Event| event.step_down().is_some_and(|(_, line)| line.number("new") == term);
    timeouts::tell_step_down(run, account, run.record.events.iter().position(is_for_term))
}
