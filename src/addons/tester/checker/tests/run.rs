//! A run that a test writes message by message.

use serde_json::{Value, json};

use crate::addons::tester::checker::{Dialect, Event, Happening, MessageChecker, Record, Rule};

/// Each message is delivered at once.
pub(super) struct Run {
    pub(super) checker: MessageChecker,
    pub(super) record: Record,
}

impl Run {
    pub(super) fn new() -> Run {
        Run::among(3)
    }

    pub(super) fn among(nodes: usize) -> Run {
        let names: Vec<String> = (1..=nodes).map(|number| format!("n{number}")).collect();
        let record = Record::new("written", String::new(), names.clone(), Dialect::default());
        Run { checker: MessageChecker::new(&names, Dialect::default()), record }
    }

    /// n1 leads term 1 with n2's vote. An empty log has this index.
    pub(super) fn elected(empty: i64) -> Run {
        let mut run = Run::new();
        let asked = run.ask("n1", "n2", 1, (empty, 0));
        run.send("n2", "n1", json!({ "in_reply_to": asked, "term": 1, "vote_granted": true }));
        run
    }

    pub(super) fn note(&mut self, what: Happening) {
        let event = Event { at: 0, what };
        self.record.findings.extend(self.checker.observe(&event));
        self.record.events.push(event);
    }

    pub(super) fn send(&mut self, from: &str, to: &str, mut body: Value) -> u64 {
        let id = self.record.events.len() as u64 + 1;
        body["msg_id"] = id.into();
        self.note(Happening::Send { id, from: from.into(), to: to.into(), body });
        self.note(Happening::Deliver { id });
        id
    }

    pub(super) fn ask(&mut self, from: &str, to: &str, term: i64, (index, last_term): (i64, i64)) -> u64 {
        self.send(from, to, json!({ "term": term, "last_log_index": index, "last_log_term": last_term }))
    }

    /// From n1 in term 1.
    pub(super) fn append(&mut self, to: &str, (index, term): (i64, i64), entries: &[i64], commit: i64) -> u64 {
        let entries: Value = entries.iter().map(|term| json!({ "term": term })).collect();
        let body =
            json!({ "term": 1, "prev_log_index": index, "prev_log_term": term, "entries": entries, "commit": commit });
        self.send("n1", to, body)
    }

    /// n2 accepts it, with the term 0 that many programs leave in a positive answer.
    pub(super) fn store(&mut self, prev: (i64, i64), entries: &[i64], commit: i64) {
        let request = self.append("n2", prev, entries, commit);
        self.send("n2", "n1", json!({ "in_reply_to": request, "term": 0, "success": true }));
    }

    /// n2 replies to a request of n1.
    pub(super) fn reply(&mut self, request: u64, mut body: Value) -> u64 {
        body["in_reply_to"] = request.into();
        self.send("n2", "n1", body)
    }

    /// Answers a RequestVote.
    pub(super) fn vote(&mut self, from: &str, to: &str, request: u64, term: i64, is_granted: bool) -> u64 {
        self.send(from, to, json!({ "in_reply_to": request, "term": term, "vote_granted": is_granted }))
    }

    pub(super) fn rules(&self) -> Vec<Rule> {
        self.record.findings.iter().map(|finding| finding.rule).collect()
    }
}
