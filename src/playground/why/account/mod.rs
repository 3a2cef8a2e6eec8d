//! Chooses the subject of an answer, and tells how it came about with the nodes and numbers of this run.
//!
//! Each question tries its subjects in the order of their importance. Where the stage recognizes an
//! [`Outcome`](crate::playground::outcomes::Outcome) that fits the question, that comes first, so that the answer
//! explains the caption on screen. An account reads only the state and the record; `experiments` finds its causes.
//!
//! | files | job |
//! | --- | --- |
//! | `leadership.rs`, `vacancy.rs` | the subjects of `leader` and `changes`, with and without a leader |
//! | `incumbency.rs`, `ousters.rs` | why a leader has stayed in office, and the steps that have removed one |
//! | `candidacies.rs` | the subjects of `elections` |
//! | `node.rs`, `lag.rs`, `refusal.rs` | the subjects of `node` and `refusal` |
//! | `entry.rs`, `overwrite.rs` | the subjects of `entry` |
//! | `request.rs`, `late.rs`, `waits.rs`, `slowness.rs` | the subjects of `client` and `request` |
//! | `violation.rs` | the subjects of a broken guarantee and of a lost write |
//! | `succession.rs`, `silence.rs`, `terms.rs` | the mechanisms of elections, which several subjects share |
//! | `reach.rs`, `replicas.rs`, `gaps.rs` | the same for majorities and replication |

mod candidacies;
mod entry;
mod gaps;
mod incumbency;
mod lag;
mod late;
mod leadership;
mod node;
mod ousters;
mod overwrite;
mod reach;
mod refusal;
mod replicas;
mod request;
mod silence;
mod slowness;
mod succession;
mod terms;
mod vacancy;
mod violation;
mod waits;

use std::ops::Range;

use super::answer::Explainer;
use super::claim::{Claim, words_in};
use super::question::{Asked, Question};
use super::request_log::Stamp;
use super::subject::Situation;
use crate::playground::timeline::LoggedEvent;
use crate::protocol::Claims;
use crate::types::NodeId;

/// An answer that consists only of facts shows them up to this length, and no more of them than [`MAX_FACTS`].
const MAX_WORDS_OF_FACTS: usize = 75;
const MAX_FACTS: usize = 5;

/// The subject of an answer, and how it came about.
pub(super) struct Account {
    pub situation: Situation,
    pub began: Stamp,
    /// States the subject. The causes follow right after it.
    pub opening: Vec<Claim>,
    /// In the order in which it happened.
    pub mechanism: Vec<Claim>,
    /// The events that matter, as indexes into the record. If there are too many, the first ones are listed.
    pub events: Vec<usize>,
    /// The events in which the user has removed a leader, within the subject. See `ousters.rs`.
    pub ousters: Vec<usize>,
}

impl Account {
    fn new(situation: Situation, began: Stamp, headline: Claim) -> Account {
        Account {
            situation,
            began,
            opening: vec![headline],
            mechanism: Vec::new(),
            events: Vec::new(),
            ousters: Vec::new(),
        }
    }

    /// Adds to the mechanism. An `Option` adds nothing if it is `None`, such as a rule that the protocol lacks.
    fn tell(&mut self, claims: impl IntoIterator<Item = Claim>) {
        for claim in claims {
            if self.opening.iter().chain(&self.mechanism).all(|told| told.text != claim.text) {
                self.mechanism.push(claim);
            }
        }
    }

    fn cite(&mut self, events: impl IntoIterator<Item = usize>) {
        self.events.extend(events);
    }
}

/// The time from one leader's election up to the next one's, or up to the present.
struct Tenure {
    leader: NodeId,
    events: Range<usize>,
}

/// The first facts, as many as make a short answer. There is at least one.
fn leading_facts(facts: &[Claim]) -> &[Claim] {
    let fits = |count: &usize| words_in(&facts[..*count]) <= MAX_WORDS_OF_FACTS;
    let count = (2..=facts.len().min(MAX_FACTS)).take_while(fits).last();
    &facts[..count.unwrap_or(1)]
}

impl Explainer<'_> {
    /// Call it after all facts have been added.
    pub(super) fn account(&self, asked: Asked) -> Account {
        let nodes = &self.view.nodes;
        let account = match asked {
            Asked::About(Question::Request { client, seq }) => self.request_account(client, seq),
            // A broken guarantee is greater news than whatever else the question is about.
            _ if self.mentions_violation() => self.violation_account(),
            Asked::Changes => self.changes_account(),
            Asked::About(Question::Leader) => self.leader_account(),
            Asked::About(Question::Elections) => self.elections_account(),
            Asked::About(Question::Node(node)) => self.node_account(&nodes[node.index()]),
            Asked::About(Question::Refusal(node)) => self.refusal_account(node),
            Asked::About(Question::Entry { of, slot }) => self.entry_account(of.map(|id| &nodes[id.index()]), slot),
            Asked::About(Question::Message(id)) => self.message_account(id),
            Asked::About(Question::Violation) => None,
        };
        account.unwrap_or_else(|| self.plain_account("state"))
    }

    /// For a subject that needs no more than the first facts, which are in the order in which they follow from each
    /// other.
    fn plain_account(&self, kind: &'static str) -> Account {
        let began = self.record.stamp(self.events.iter().copied().max());
        let mut opening = leading_facts(&self.claims).to_vec();
        let mechanism = opening.split_off(1);
        let events = self.record.with_triggers(&self.events);
        Account { situation: Situation::Ordinary(kind), began, opening, mechanism, events, ousters: Vec::new() }
    }

    /// A fact of the first of these kinds that the answer has.
    fn fact(&self, kinds: &[&str]) -> Option<Claim> {
        kinds.iter().find_map(|kind| self.claims.iter().find(|claim| claim.kind == *kind)).cloned()
    }

    /// The protocol's claim of the first of these kinds that it makes.
    fn pick(&self, claims: &Claims, kinds: &[&str]) -> Option<Claim> {
        let of_kind = |kind: &&str| claims.list.iter().find(|(_, sentence)| sentence.kind() == *kind);
        kinds.iter().find_map(of_kind).map(|(section, sentence)| self.write(section, sentence))
    }

    /// Quotes the last line of a kind in these events, and cites its event.
    fn tell_last_line(&self, account: &mut Account, kind: &str, during: Range<usize>) -> Option<()> {
        let line_in = |index: usize| self.record.events[index].lines.iter().find(|line| line.kind == kind);
        let (index, line) = during.rev().find_map(|index| Some((index, line_in(index)?)))?;
        account.tell([self.quote(index, line.into())]);
        account.cite([index]);
        Some(())
    }

    /// Quotes the most important line of an event, and cites it.
    fn tell_event(&self, account: &mut Account, index: usize) {
        account.tell(self.record.events[index].main_lines(None).next().map(|line| self.quote(index, line.into())));
        account.cite([index]);
    }

    /// Gives a claim that stands for a line of the event list the values of its quote, for programs that look for these.
    fn retelling(&self, mut claim: Claim, event: usize, line: &LoggedEvent) -> Claim {
        claim.values.extend(&self.quote(event, line.into()).values);
        claim
    }

    /// When something that began in this event had taken unusually long, or the present if it has not yet.
    fn overdue_since(&self, event: Option<usize>) -> Stamp {
        let Some(event) = event else { return self.record.stamp(None) };
        self.record.stamp_at(self.view.now.min(self.record.events[event].at + self.longest_timeout()))
    }

    /// Whether the stage can still be showing the outcome of an event, because no user has acted and no node has been
    /// elected since.
    fn is_latest_news(&self, event: usize) -> bool {
        let steps = self.record.events[event].steps;
        let has_new_request = self.record.requests.iter().any(|request| request.sent.steps > steps);
        let has_new_leader = self.record.last_win(usize::MAX).is_some_and(|won| won.event > event);
        !has_new_request && !has_new_leader && !self.record.events[event + 1..].iter().any(|it| it.is_intervention)
    }
}
