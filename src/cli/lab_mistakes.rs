//! Typical mistakes in the lab, as edits of `templates/solution/`. `tests/crates/` checks that their stages catch them.

/// One edit that makes the solution wrong.
pub(super) struct Mistake {
    /// The stage whose tests fail.
    pub stage: u8,
    pub name: &'static str,
    pub sentence: &'static str,
    /// A text that occurs once in the solution.
    pub right: &'static str,
    /// What replaces it.
    pub wrong: &'static str,
}

pub(super) const MISTAKES: &[Mistake] = &[
    Mistake {
        stage: 1,
        name: "no_answer",
        sentence: "Servers greet only when they start, so a late one hears nothing.",
        right: "context.send(from, Message::Welcome);",
        wrong: "let _ = context;",
    },
    Mistake {
        stage: 1,
        name: "greeting_storm",
        sentence: "Each greeting causes new greetings to all servers.",
        right: "context.send(from, Message::Welcome);",
        wrong: "context.send_to_all(Message::Hello);",
    },
    Mistake {
        stage: 2,
        name: "small_majority",
        sentence: "The primary commits one copy too early.",
        right: "lengths[context.majority() - 1]",
        wrong: "lengths[context.majority().saturating_sub(2)]",
    },
    Mistake {
        stage: 2,
        name: "backup_accepts",
        sentence: "A backup puts requests into its own log.",
        right: "if !self.is_primary() {",
        wrong: "if self.leader().is_none() {",
    },
    Mistake {
        stage: 3,
        name: "no_retransmission",
        sentence: "The primary sends only its last entry, so a gap is never filled.",
        right: "let start = self.stored[to.index()];",
        wrong: "let start = self.disk.log.len().saturating_sub(1);",
    },
    Mistake {
        stage: 3,
        name: "late_append",
        sentence: "A late message makes the log of a backup shorter.",
        right: "self.disk.log.extend(entries.into_iter().skip(known));",
        wrong: "self.disk.log.splice(start..start + known, entries);",
    },
    Mistake {
        stage: 4,
        name: "backup_forgets",
        sentence: "A backup does not save new entries.",
        right: "if (self.disk.log_view, self.disk.log.len()) != before {",
        wrong: "if self.disk.log_view != before.0 {",
    },
    Mistake {
        stage: 4,
        name: "ack_before_save",
        sentence: "A backup acknowledges entries before they are on its disk.",
        right: "self.append(view, start, entries, context);",
        wrong: "context.send(from, Message::Ack { view, length: start + entries.len() });
                self.append(view, start, entries, context);",
    },
    Mistake {
        stage: 5,
        name: "no_votes",
        sentence: "The next primary takes over without the logs of the others.",
        right: "self.votes.len() >= context.majority()",
        wrong: "!self.votes.is_empty()",
    },
    Mistake {
        stage: 5,
        name: "one_view_change",
        sentence: "If the next primary is down, too, no server tries another view.",
        right: "self.enter_view(self.disk.view + 1, context)",
        wrong: "self.enter_view(self.disk.log_view + 1, context)",
    },
    Mistake {
        stage: 6,
        name: "longest_log",
        sentence: "The next primary takes the longest log, not the most recent one.",
        right: "(vote.log_view, vote.log.len())",
        wrong: "vote.log.len()",
    },
    Mistake {
        stage: 6,
        name: "old_acks",
        sentence: "A server that is the primary again keeps the acknowledgements of its earlier view.",
        right: "self.stored.fill(0);",
        wrong: "self.stored[self.id.index()] = 0;",
    },
    Mistake {
        stage: 6,
        name: "late_ack",
        sentence: "The primary counts an acknowledgement that was sent in an earlier view.",
        right: "{ view, length } if view == self.disk.view",
        wrong: "{ length, .. } if self.is_primary() && length <= self.disk.log.len()",
    },
    Mistake {
        stage: 7,
        name: "vote_not_saved",
        sentence: "A server forgets in a crash that it has entered a new view.",
        right: "self.votes.clear();\n        context.save(self.disk.clone());",
        wrong: "self.votes.clear();",
    },
    Mistake {
        stage: 7,
        name: "old_primary_accepted",
        sentence: "A server that has voted still accepts entries from the old primary.",
        right: "if view >= self.disk.view =>",
        wrong: "if view >= self.disk.log_view =>",
    },
    Mistake {
        stage: 8,
        name: "harmless_attack",
        sentence: "The attack only crashes the primary, which the protocol survives.",
        right: "partition n1 | n2 n3",
        wrong: "crash n1",
    },
    Mistake {
        stage: 8,
        name: "wrong_explanation",
        sentence: "The explanation names a guarantee that holds.",
        right: "`agreement`",
        wrong: "`one-leader`",
    },
];
