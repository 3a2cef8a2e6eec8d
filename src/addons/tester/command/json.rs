//! The result as the one JSON object that `--json` prints.

use serde_json::{Value, json};

use super::report::{Report, gap_text, lesson};
use super::result::{TestResult, TestVerdict};
use crate::addons::tester::checker::{Chronology, CitedMessage, Event, Happening, Record, RuleFinding};

impl Report {
    pub(super) fn json(&self) -> Value {
        json!({
            "verdict": self.verdict().name(),
            "tests": self.results.iter().map(test_json).collect::<Value>(),
            "findings": self.results.iter().filter_map(finding_json).collect::<Value>(),
            "judged": self.judged(),
            "not_judged": self.not_judged(),
            "notes": self.notes(),
            "inferred": self.setup.inferred(),
            "unreadable": self.setup.gaps.iter().map(gap_text).collect::<Value>(),
            "saved": self.saved.as_ref().map(|path| path.to_string_lossy()),
            "milliseconds": self.time.as_millis(),
        })
    }
}

fn test_json(result: &TestResult) -> Value {
    json!({
        "name": result.case.name,
        "nodes": result.record.nodes.len(),
        "verdict": verdict_json(&result.verdict),
        "reason": result.reason(),
        "attempts": result.attempts,
        "milliseconds": result.time.as_millis(),
    })
}

fn verdict_json(verdict: &TestVerdict) -> &'static str {
    match verdict {
        TestVerdict::Passed => "passed",
        TestVerdict::Failed => "failed",
        TestVerdict::Question(_) => "question",
        TestVerdict::Missed(_) | TestVerdict::TimedOut | TestVerdict::Unusable(_) => "inconclusive",
        TestVerdict::NotJudged(_) => "not_judged",
        TestVerdict::NotRun => "not_run",
    }
}

fn finding_json(result: &TestResult) -> Option<Value> {
    let finding = result.finding()?;
    let record = &result.record;
    let is_cited = |event: &&Event| matches!(&event.what, Happening::Send { id, .. } if finding.messages.contains(id));
    let doubt = if let TestVerdict::Question(doubt) = &result.verdict { Some(doubt) } else { None };
    Some(json!({
        "test": result.case.name,
        "rule": finding.rule,
        "certain": finding.certain,
        "doubt": doubt,
        "by_chance": result.chance.is_some(),
        "node": finding.node,
        "sentence": finding.rule.description().sentence,
        "text": finding.text,
        "likely": finding.likely,
        "messages": record.events.iter().filter(is_cited).collect::<Vec<_>>(),
        "evidence": evidence_json(record, finding),
        "output": finding.output,
        "lesson": lesson(finding.rule),
        "command": record.command,
    }))
}

/// The evidence in order of delivery. An item that isn't a message is an event, as in a saved run.
fn evidence_json(record: &Record, finding: &RuleFinding) -> Value {
    let exhibits = Chronology::of(record).exhibits(record, finding);
    let items = exhibits.iter().map(|exhibit| {
        let event = &record.events[exhibit.event];
        match exhibit.message {
            Some(message) => {
                let CitedMessage { id, fate, lateness, .. } = message;
                json!({ "at": event.at, "event": "message", "id": id, "fate": fate, "late": lateness })
            }
            None => json!(event),
        }
    });
    items.collect()
}
