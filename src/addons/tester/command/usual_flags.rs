//! Doubts a finding if one of its messages has a flag of the program's own that may change what the message means.
//!
//! A reply such as `Success=true Conflict=true` may well be a rejection, and a RequestVote with `Probe=true` a
//! pre-vote. The checker reads only the fields of Figure 2, so it would accuse a correct program in either case.

use std::collections::{BTreeMap, BTreeSet};

use super::packet::Packet;
use crate::addons::tester::checker::{Flags, Happening, Kind, Meaning, MessageChecker, Record};

/// The values that the flags had in the calm test, in the messages that certainly meant what the checker took them to
/// mean.
#[derive(Clone, Default)]
pub(super) struct UsualFlags(BTreeMap<Role, ValuesByName>);

type ValuesByName = BTreeMap<String, BTreeSet<String>>;

/// The messages whose meaning a flag could change in a way that matters.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Role {
    RequestVote,
    PositiveReply(Kind),
}

/// A field with more values than this holds data, such as a log message, and doesn't choose between cases.
const MAX_VALUES: usize = 3;

impl UsualFlags {
    pub(super) fn of(record: &Record, checker: &MessageChecker, packets: &[Packet]) -> UsualFlags {
        let winning_request = winning_request(packets);
        let mut usual = UsualFlags::default();
        for event in &record.events {
            let Happening::Send { id, body, .. } = &event.what else { continue };
            let Some(role) = role_of(checker.meaning(*id)) else { continue };
            if role == Role::RequestVote && Some(*id) != winning_request {
                continue;
            }
            let values_by_name = usual.0.entry(role).or_default();
            for (name, value) in Flags::of(body, &record.dialect).iter() {
                values_by_name.entry(name.to_string()).or_default().insert(value.to_string());
            }
        }
        usual
    }

    /// Why the finding of this run is not certain, and what the user can do about it. Returns `None` if the run has no
    /// finding, or if nothing in its proof is unusual.
    pub(super) fn doubt_about_finding(&self, record: &Record, checker: &MessageChecker) -> Option<String> {
        let finding = record.findings.first()?;
        if !finding.rule.is_shown_by_messages() {
            return None;
        }
        finding.messages.iter().find_map(|id| {
            let role = role_of(checker.meaning(*id))?;
            let flags = Flags::of(record.body(*id)?, &record.dialect);
            flags.iter().find_map(|(name, value)| {
                let usual_value = self.value_instead_of(role, name, value)?;
                Some(doubt_text(role, name, value, usual_value))
            })
        })
    }

    /// The usual value of a flag, or `None` if `value` is nothing unusual.
    fn value_instead_of(&self, role: Role, name: &str, value: &str) -> Option<&str> {
        match self.0.get(&role)?.get(name) {
            // Many programs leave out a flag that is false.
            None => (value != "false").then_some("null"),
            Some(values) if name == "type" || values.len() > MAX_VALUES || values.contains(value) => None,
            Some(values) => values.first().map(String::as_str),
        }
    }
}

/// The ID of the last RequestVote that the first leader sent before it led. That one is certainly no pre-vote.
fn winning_request(packets: &[Packet]) -> Option<u64> {
    let first_append = packets.iter().position(|packet| packet.is_request(Kind::Append))?;
    let leader = packets[first_append].from;
    let request =
        packets[..first_append].iter().rfind(|packet| packet.is_request(Kind::Vote) && packet.from == leader)?;
    Some(request.id)
}

fn role_of(meaning: Meaning) -> Option<Role> {
    match (meaning.kind, meaning.reply_to) {
        (Kind::Vote, None) => Some(Role::RequestVote),
        (Kind::Vote | Kind::Append, Some(reply)) if reply.is_positive => Some(Role::PositiveReply(meaning.kind)),
        _ => None,
    }
}

fn doubt_text(role: Role, name: &str, value: &str, usual_value: &str) -> String {
    let otherwise = format!("If it doesn't, this is a mistake, and `--field {name}=nothing` reports it as one.");
    match role {
        Role::RequestVote => format!(
            "A RequestVote above has {name}={value}, unlike the one that won the calm test's election. If that makes \
             it a pre-vote, add `--field {name}=preVote`. {otherwise}"
        ),
        Role::PositiveReply(kind) => format!(
            "A reply above has {name}={value}, unlike the positive replies in the calm test. If that makes it a \
             rejection, add `--field {name}={}:{usual_value}`. {otherwise}",
            kind.result().name()
        ),
    }
}
