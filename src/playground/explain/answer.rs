//! An answer in the making. The files next to this one add the claims for each kind of question.

use super::breach::Breach;
use super::claim::Claim;
use super::record::{Event, Record};
use super::source::ExplainSource;
use crate::playground::view::{NodeCard, View};
use crate::protocol::view::{EventText, RoleMark, Slot, Vocabulary};
use crate::protocol::{Claims, Sentence, Topic, Values, claim};
use crate::types::{NodeId, Process};

/// Answers a question about one moment.
pub(super) struct Explainer<'a> {
    pub run: &'a dyn ExplainSource,
    pub record: &'a Record,
    /// None if the steps of the run are unknown.
    pub breaches: Option<&'a [Breach]>,
    pub view: &'a View,
    pub words: Vocabulary,
    pub claims: Vec<Claim>,
    /// The recorded events that the claims are about.
    pub events: Vec<usize>,
}

impl NodeCard {
    /// A slot of the node's log, if the view shows it.
    pub(super) fn slot(&self, index: u64) -> Option<&Slot> {
        self.node.slots.iter().find(|slot| slot.index == index)
    }

    pub(super) fn epoch_number(&self) -> u64 {
        self.node.epoch.as_ref().map_or(0, |epoch| epoch.number)
    }

    pub(super) fn epoch_text(&self) -> String {
        self.node.epoch.as_ref().map_or(String::new(), |epoch| epoch.text.clone())
    }
}

impl<'a> Explainer<'a> {
    pub(super) fn card(&self, id: NodeId) -> Result<&'a NodeCard, String> {
        let count = self.view.nodes.len();
        self.view.nodes.get(id.index()).ok_or_else(|| format!("there is no {id}: expected n1 to n{count}"))
    }

    /// The name of a process for display: `n1`, `acceptor 2`, `c1`.
    pub(super) fn name(&self, process: Process) -> String {
        let card = process.node().and_then(|id| self.view.nodes.get(id.index()));
        card.map_or_else(|| process.to_string(), |card| card.name.clone())
    }

    /// Whether the protocol speaks of elections and votes.
    pub(super) fn has_votes(&self) -> bool {
        self.words.lead_attempts == "elections"
    }

    /// What the protocol calls the node that leads: `leader`, `primary`.
    pub(super) fn leader_role(&self) -> &'static str {
        self.words.roles.iter().find(|role| role.mark == RoleMark::Crown).map_or("leader", |role| role.name)
    }

    /// All leaders, that of the latest epoch first.
    pub(super) fn leaders(&self) -> Vec<&'a NodeCard> {
        let mut leaders: Vec<&NodeCard> = self.view.nodes.iter().filter(|card| card.is_leader()).collect();
        // Two leaders of Multi-Paxos can be in the same round. Then the ballot of the higher node is higher.
        leaders.sort_by_key(|card| (card.epoch_number(), card.id));
        leaders.reverse();
        leaders
    }

    pub(super) fn write(&self, section: &'static str, claim: &Sentence) -> Claim {
        Claim::new(section, claim, &|id| self.name(id.into()))
    }

    /// Adds a claim, unless the answer has it already.
    #[inline(never)]
    pub(super) fn push(&mut self, claim: Claim) {
        if !self.claims.contains(&claim) {
            self.claims.push(claim);
        }
    }

    /// Adds a claim that needs no reference.
    #[inline(never)]
    pub(super) fn say(&mut self, claim: Sentence) {
        self.push(self.write("", &claim));
    }

    /// Adds the claims of the protocol, and what keeps the waiting node from hearing the others.
    pub(super) fn add_claims(&mut self, Claims { list, waiting, waiting_for, .. }: Claims) {
        for (section, claim) in &list {
            self.push(self.write(section, claim));
        }
        match waiting {
            Some(waiting) => self.add_obstacles(waiting, waiting_for),
            None => waiting_for.iter().for_each(|id| self.events.extend(self.stop_event(id))),
        }
    }

    pub(super) fn add_topic(&mut self, topic: Topic<'_>) {
        self.add_claims(self.run.claims(topic));
    }

    /// The last recorded event that matches.
    pub(super) fn last_event(&self, matches: impl Fn(&Event) -> bool) -> Option<usize> {
        self.record.events.iter().rposition(matches)
    }

    /// The last recorded event of a process that matches.
    pub(super) fn last_event_of(&self, process: Process, matches: impl Fn(&Event) -> bool) -> Option<usize> {
        self.record.last_event_of(process, usize::MAX, matches)
    }

    /// Quotes the most important lines that the event list has for a step.
    pub(super) fn add_event(&mut self, index: usize) {
        for line in self.record.events[index].main_lines(None) {
            self.add_line(index, line.line.who, (line.kind, &line.values, &line.line.event));
        }
        self.events.push(index);
    }

    /// Quotes one line of the event list.
    pub(super) fn add_line(
        &mut self,
        index: usize,
        who: Option<Process>,
        (event, values, text): (&'static str, &Values, &EventText),
    ) {
        let at = self.record.events[index].at;
        let steps = self.record.events[index].steps;
        let claim = match who {
            Some(who) => claim!("event"(at, steps, event, who), "{who} {}.", text.text),
            None => claim!("event"(at, steps, event), "{}.", text.text),
        };
        let mut claim = self.write(text.section, &claim);
        claim.values.extend(values);
        self.push(claim);
    }

    /// States a rule of the protocol, if this run follows the protocol.
    pub(super) fn add_rule(&mut self, section: &'static str, rule: &'static str) {
        if self.assumptions_hold() {
            self.push(self.write(section, &claim!("rule"(), "{}", rule)));
        }
    }

    /// Quotes what happens to a process in an event.
    pub(super) fn add_event_of(&mut self, index: usize, of: Process) {
        for line in self.record.events[index].main_lines(Some(of)) {
            self.add_line(index, line.line.who, (line.kind, &line.values, &line.line.event));
        }
        self.events.push(index);
    }

    /// States the rules that explain an event.
    pub(super) fn add_rules(&mut self, index: usize) {
        self.record.events[index].main_rules().for_each(|rule| self.add_rule(rule.section, rule.text));
    }

    /// Says that the cause of the last claim is not among the recorded events, if there were earlier ones.
    pub(super) fn add_unrecorded(&mut self) {
        if let Some(first) = self.record.events.first().filter(|_| !self.record.is_complete) {
            self.say(claim!("unexamined"(before = first.at), "Events before {before} are not examined."));
        }
    }
}
