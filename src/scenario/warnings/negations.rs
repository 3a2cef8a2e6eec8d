//! Finds negated expectations that cannot fail. A mistake in any other expectation shows when the run fails.

use super::Context;
use super::data::has_own_warning;
use super::line_parts::{formulas_of, step_in};
use super::shown_values::{NEVER, ShownValues, fits};
use super::workload::{Words, Workload};
use crate::playground::{self, settings::Settings};
use crate::scenario::condition::Formula;
use crate::scenario::former_texts::readings;
use crate::scenario::{Condition, Line, NodeField, ScriptAction};
use crate::sim::Step;
use crate::types::{did_you_mean, fold_name};

const ANSWERS: &str =
    "`OK`, a one-word value, `key not found: KEY`, `key already exists: KEY`, `consensus failed` or `session expired`";
/// Folded words that people use for the lack of a value, but that are read as a value.
const ABSENCE_WORDS: &str = "none nil null nothing empty missing absent deleted undefined notfound keynotfound";
/// The same for the outcome of a request.
const OUTCOME_WORDS: &str = "ok okay success done err error fail failed failure refused rejected timeout unknown \
                             exists expired keyexists keyalreadyexists consensusfailed sessionexpired";

pub(super) fn in_line(line: &Line, context: &Context<'_>) -> Option<String> {
    for formula in formulas_of(line) {
        let denies_key = matches!(formula.plain, Condition::Kv(_, _, None));
        if formula.is_negated != denies_key
            && let Some(why) =
                in_data(&formula.plain, &context.workload).or_else(|| in_node(&formula, context.settings))
        {
            return Some(format!("this condition always holds, because {why}"));
        }
    }
    match &line.action {
        Some(ScriptAction::ExpectRefused { step, because: None }) => in_refused(step_in(step)?, context.settings),
        _ => None,
    }
}

/// The parser takes any words for an option and its value, so a misspelled one is refused just as expected.
fn in_refused(step: Step, settings: &Settings) -> Option<String> {
    let (Step::Set(name, value) | Step::SetOn(_, name, value)) = step else { return None };
    let refusal = playground::open(settings).ok()?.try_apply_step(Step::Set(name, value)).err()?;
    Some(format!("this step is refused at any time, so add `because {}` if you expect this: {refusal}", refusal.kind()))
}

/// Why no store or answer ever matches the condition.
fn in_data(condition: &Condition, workload: &Workload) -> Option<String> {
    let keys = &workload.written_keys;
    match condition {
        Condition::Kv(_, key, _) if !keys.is_empty() && !keys.contains(key) => {
            in_spelling("writes the key", key, keys).or_else(|| Some(format!("no request writes the key `{key}`")))
        }
        Condition::Kv(_, _, Some(value)) if is_among(value, ABSENCE_WORDS) && !workload.values.contains(value) => {
            Some(format!("no request writes the value `{value}`: the condition for a missing key is `no kv NODE KEY`"))
        }
        Condition::Kv(_, _, Some(value)) => in_written_value(value, workload),
        Condition::Answer(client, _) if workload.leaves_out(*client) => Some(format!("{client} sends no request")),
        Condition::Answer(_, answer) => in_answer(answer, workload),
        _ => None,
    }
}

fn in_answer(answer: &str, workload: &Workload) -> Option<String> {
    match answer.split(' ').collect::<Vec<_>>()[..] {
        ["OK"] | ["consensus", "failed"] | ["session", "expired"] => None,
        ["key", "not", "found:", key] => in_spelling("reads the key", key, &workload.read_keys),
        ["key", "already", "exists:", key] => in_spelling("writes the key", key, &workload.written_keys),
        [quoted] => {
            let value = quoted.strip_prefix('"')?.strip_suffix('"')?;
            let is_outcome = is_among(value, ABSENCE_WORDS) || is_among(value, OUTCOME_WORDS) || value.contains('=');
            if is_outcome && !workload.values.contains(value) {
                return Some(format!("no request writes the value `{value}`: an answer is {ANSWERS}"));
            }
            in_written_value(value, workload)
        }
        _ => Some(format!("`{answer}` is never a whole answer: expected {ANSWERS}")),
    }
}

fn in_written_value(value: &str, workload: &Workload) -> Option<String> {
    if !workload.leaves_out_value(value) {
        return None;
    }
    in_spelling("writes the value", value, &workload.values)
        .or_else(|| Some(format!("no request writes the value `{value}`")))
}

fn is_among(value: &str, words: &str) -> bool {
    let folded = fold_name(value.trim_matches(|c: char| !c.is_alphanumeric()));
    folded.is_empty() || words.split(' ').any(|word| word == folded)
}

fn in_spelling(usage: &str, typed: &str, used: &Words) -> Option<String> {
    let meant = used.respelled(typed).filter(|meant| !has_own_warning(meant))?;
    Some(format!("no request {usage} `{typed}`: you may have meant `{meant}`"))
}

/// Why no node ever shows what the condition compares with.
fn in_node(formula: &Formula, settings: &Settings) -> Option<String> {
    let protocol = &settings.protocol;
    let shown = ShownValues::of(protocol)?;
    let in_value = |what: &str, value: &str, examples: &str| {
        // `<` and `>` also compare a ballot with a whole number.
        let is_comparable = formula.accepts.is_some() && (fits("2", examples) || fits("2.1", examples));
        (!is_comparable && !fits(value, examples)).then(|| {
            format!("`{what}` is never `{value}`: its values look like `{}`", examples.replace(" or ", "` or `"))
        })
    };
    match &formula.plain {
        Condition::Node(_, NodeField::Term, term) => in_value("term", term, shown.term),
        Condition::Node(_, NodeField::Vote, vote) => in_value("vote", vote, shown.vote),
        Condition::Log(_, terms) => terms.iter().find_map(|term| in_value("term", term, shown.term)),
        Condition::State { .. } | Condition::Peer { .. } if shown.peer_state == NEVER => {
            Some(format!("{protocol} has no `next`, `match` or `state`"))
        }
        Condition::State { leader, of, .. } | Condition::Peer { leader, of, .. } if leader == of => {
            Some("a leader does not replicate to itself".to_string())
        }
        Condition::State { state, .. } => in_value("state", state, shown.peer_state),
        Condition::Fact(_, name, value) => {
            let Some((_, examples)) = shown.facts.iter().find(|(known, _)| known == name) else {
                let similar = did_you_mean(name, shown.facts.iter().map(|(known, _)| known));
                return Some(format!("{protocol} has no fact `{name}`{similar}"));
            };
            let [_, bare] = readings(value);
            in_value(name, if bare == "nobody" { "none" } else { bare }, examples)
        }
        _ => None,
    }
}
