//! Opens a saved run of version 1, which knew no status values.

use std::collections::BTreeSet;

use super::message::Message;
use super::spelling::normalize;
use super::{Field, Flags, Happening, Record, Status};

impl Record {
    /// In version 1, a result that the user had named said yes with a 1 or with one of a few words, and otherwise no.
    /// This spells those values out, so that the messages of such a run still mean what its finding took them to mean.
    pub(super) fn add_statuses_of_version_1(&mut self) {
        const YES_VALUES: [&str; 7] = ["1", "true", "yes", "ok", "success", "granted", "accepted"];
        let mut named_values = BTreeSet::new();
        for event in &self.events {
            let Happening::Send { body, .. } = &event.what else { continue };
            for (field, value) in Flags::of(body, &self.dialect).iter() {
                let is_boolean = matches!(value, "true" | "false");
                if !is_boolean && let Some(result) = self.dialect.named(&normalize(field)) {
                    named_values.insert((result, field.to_string(), value.to_string()));
                }
            }
        }
        for (named_result, field, value) in named_values {
            let is_yes = YES_VALUES.contains(&normalize(&value).as_str()) && !value.starts_with('-');
            // A field that was named `success` also counted in the reply to a RequestVote, if that had it.
            let is_in_votes = self.has_vote_reply_with(&field);
            for result in [Field::VoteGranted, Field::Success] {
                if result == named_result || (result == Field::VoteGranted && is_in_votes) {
                    self.dialect.add_status(Status { result, field: field.clone(), value: value.clone(), is_yes });
                }
            }
        }
    }

    fn has_vote_reply_with(&self, field: &str) -> bool {
        self.events.iter().any(|event| {
            let Happening::Send { body, .. } = &event.what else { return false };
            let is_vote_reply = matches!(Message::read(body, &self.dialect), Message::Reply(reply) if reply.is_vote);
            is_vote_reply && Flags::of(body, &self.dialect).value(field) != "null"
        })
    }
}
