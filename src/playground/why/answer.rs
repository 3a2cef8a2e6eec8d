//! An answer in the making. The files next to this one add the claims for each kind of question.
//!
//! A method named `explain_*` answers a whole question. One named `add_*` appends claims if they apply, and otherwise
//! does nothing. Claims are shown in the order of these calls, and one that the answer already has is not repeated.

use std::rc::Rc;

use super::breach::Breach;
use super::claim::Claim;
use super::event::Event;
use super::question::{Asked, Question};
use super::record::Record;
use super::source::ExplainSource;
use crate::playground::timeline::LoggedEvent;
use crate::playground::view::{DetailedView, NodeCard};
use crate::protocol::view::{EventText, RoleMark, Slot, Vocabulary};
use crate::protocol::{Claims, Sentence, Topic, Values, claim, listed};
use crate::types::{NodeId, NodeSet, Process, Span};

/// Stands in for the election timeout of a protocol that has no such option.
pub(super) const USUAL_TIMEOUT: Span = Span::millis(300);

/// Gives the cluster after so many steps, with its logs from a slot on.
pub(crate) type ViewAfter<'a> = &'a dyn Fn(u64, Option<u64>) -> Option<Rc<DetailedView>>;

/// Answers a question about one moment.
pub(super) struct Explainer<'a> {
    pub run: &'a dyn ExplainSource,
    pub record: &'a Record,
    /// None if the steps of the run are unknown.
    pub breaches: Option<&'a [Breach]>,
    /// The cluster at the moment of the question.
    pub view: &'a DetailedView,
    pub past: ViewAfter<'a>,
    pub words: Vocabulary,
    pub claims: Vec<Claim>,
    /// The events that the claims are about, as indexes into the record.
    pub events: Vec<usize>,
}

/// A line of the event list that an answer quotes.
pub(super) struct QuotedLine<'a> {
    /// The subject of the sentence, if it has one.
    pub who: Option<Process>,
    pub kind: &'static str,
    pub values: &'a Values,
    pub text: &'a EventText,
}

impl<'a> From<&'a LoggedEvent> for QuotedLine<'a> {
    fn from(logged: &'a LoggedEvent) -> Self {
        QuotedLine { who: logged.line.who, kind: logged.kind, values: &logged.values, text: &logged.line.event }
    }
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
    /// An empty answer that knows nothing about breaches, and so states no guarantee.
    pub(super) fn new(run: &'a dyn ExplainSource, record: &'a Record, view: &'a DetailedView) -> Self {
        Explainer {
            run,
            record,
            breaches: None,
            view,
            past: &|_, _| None,
            words: run.words(),
            claims: Vec::new(),
            events: Vec::new(),
        }
    }

    /// The cluster right after a recorded event. It shows the logs from a slot on, or else their ends.
    pub(super) fn view_after(&self, event: usize, from_slot: Option<u64>) -> Option<Rc<DetailedView>> {
        (self.past)(self.record.events[event].steps, from_slot)
    }

    pub(super) fn view_before(&self, event: usize, from_slot: Option<u64>) -> Option<Rc<DetailedView>> {
        (self.past)(self.record.events[event].steps - 1, from_slot)
    }

    /// Adds all facts about a question, in the order in which they follow from each other.
    pub(super) fn add_facts(&mut self, asked: Asked) -> Result<(), String> {
        match asked {
            Asked::Changes => self.explain_changes(),
            Asked::About(Question::Leader) => self.explain_leader(),
            Asked::About(Question::Entry { of, slot }) => {
                let card = of.map(|node| self.card(node)).transpose()?;
                self.explain_entry(card, slot);
            }
            Asked::About(Question::Refusal(node)) => self.explain_refusal(self.card(node)?),
            Asked::About(Question::Request { client, seq }) => self.explain_request(client, seq)?,
            Asked::About(Question::Node(node)) => self.explain_node(self.card(node)?),
            Asked::About(Question::Message(id)) => self.explain_message(id)?,
            Asked::About(Question::Violation) => self.explain_violation(),
            Asked::About(Question::Elections) => self.explain_elections(),
        }
        Ok(())
    }

    /// The upper end of the election timeout of any node. Without such an option, it is the longest main timer that is
    /// running, but at least [`USUAL_TIMEOUT`].
    pub(super) fn longest_timeout(&self) -> Span {
        self.run.longest_timeout().unwrap_or_else(|| self.running_timeouts().fold(USUAL_TIMEOUT, Span::max))
    }

    /// How long each main timer that is running was set for.
    pub(super) fn running_timeouts(&self) -> impl Iterator<Item = Span> {
        let timers = self.view.nodes.iter().flat_map(|card| &card.timers);
        timers.filter(|timer| Some(timer.name) == self.words.main_timer).map(|timer| timer.due.since(timer.started))
    }

    /// Looks up a node that the user has named.
    pub(super) fn card(&self, id: NodeId) -> Result<&'a NodeCard, String> {
        let count = self.view.nodes.len();
        self.view.nodes.get(id.index()).ok_or_else(|| format!("there is no {id}: expected n1 to n{count}"))
    }

    /// The name of a process in a sentence: `n1`, `acceptor 2`, `the server`, `c1`.
    pub(super) fn name(&self, process: Process) -> String {
        let Some(card) = process.node().and_then(|id| self.view.nodes.get(id.index())) else {
            return process.to_string();
        };
        let has_number = card.name.ends_with(|last: char| last.is_ascii_digit());
        if has_number { card.name.clone() } else { format!("the {}", card.name) }
    }

    /// `n1, n2 and n3`.
    pub(super) fn names(&self, nodes: NodeSet) -> String {
        listed(nodes.iter().map(|id| self.name(id.into())))
    }

    /// Whether the protocol speaks of elections and votes, as Raft does. [`Vocabulary::has_elections`] is wider: it
    /// holds for any protocol that reports attempts to lead.
    pub(super) fn has_votes(&self) -> bool {
        self.run.elects_by_votes()
    }

    /// Whether the protocol decides each slot separately, as Multi-Paxos does, instead of committing a log prefix.
    pub(super) fn decides_slots_separately(&self) -> bool {
        self.run.decides_slots_separately()
    }

    /// What a slot is called in a sentence: `entry`, or `slot` in Multi-Paxos.
    pub(super) fn noun(&self) -> &'static str {
        if self.decides_slots_separately() { "slot" } else { "entry" }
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

    /// Whether the protocol has leaders at all.
    pub(super) fn has_leaders(&self) -> bool {
        let knows_leaders = |card: &NodeCard| {
            card.node.epoch.is_some() || card.node.leader.is_some() || card.node.mark == RoleMark::Crown
        };
        self.words.has_elections() || self.view.nodes.iter().any(knows_leaders)
    }

    /// Whether no node leads, although the protocol needs one.
    pub(super) fn lacks_leader(&self) -> bool {
        self.has_leaders() && self.leaders().is_empty()
    }

    /// The leader of the latest epoch. Any other leader is stale.
    pub(super) fn latest_leader(&self) -> Option<&'a NodeCard> {
        self.leaders().first().copied()
    }

    /// Turns a sentence into a claim with the display names of the nodes, without adding it.
    pub(super) fn write(&self, section: &'static str, claim: &Sentence) -> Claim {
        Claim::new(section, claim, &|id| self.name(id.into()))
    }

    /// Whether the answer has a claim of one of these kinds.
    pub(super) fn has_fact(&self, kinds: &[&str]) -> bool {
        self.claims.iter().any(|claim| kinds.contains(&claim.kind))
    }

    /// Adds a claim, unless the answer has it already.
    #[inline(never)]
    pub(super) fn push(&mut self, claim: Claim) {
        // Two kinds can come to the same sentence, such as those for one lossy link and for all of a node.
        let is_same = |known: &Claim| *known == claim || (known.kind != claim.kind && known.text == claim.text);
        if !self.claims.iter().any(is_same) {
            self.claims.push(claim);
        }
    }

    /// Adds a claim that needs no reference.
    #[inline(never)]
    pub(super) fn say(&mut self, claim: Sentence) {
        self.push(self.write("", &claim));
    }

    /// Adds the claims of the protocol, and what keeps the waiting node from hearing the others.
    pub(super) fn add_claims(&mut self, Claims { list, waiting, waiting_for, awaited, .. }: Claims) {
        for (section, claim) in &list {
            self.push(self.write(section, claim));
        }
        match waiting {
            Some(waiting) => self.add_obstacles(waiting, waiting_for, awaited),
            None => {
                for id in waiting_for.iter() {
                    self.events.extend(self.stop_event(id));
                }
            }
        }
    }

    /// Asks the protocol about a topic, and adds what it says.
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
            self.add_line(index, line.into());
        }
        self.events.push(index);
    }

    /// Quotes one line of the event list, which belongs to the recorded event `index`.
    pub(super) fn add_line(&mut self, index: usize, line: QuotedLine<'_>) {
        self.push(self.quote(index, line));
    }

    /// Like [`Explainer::add_line`], without adding the claim.
    pub(super) fn quote(&self, index: usize, line: QuotedLine<'_>) -> Claim {
        let Event { at, steps, .. } = self.record.events[index];
        // The line of a violation begins with what the guarantee says, which here would read as a fact.
        let text = match (line.values.get("invariant"), &self.view.violation) {
            (Some(invariant), Some(broken)) if broken.steps == steps && invariant.to_string() == broken.invariant => {
                format!("The guarantee {invariant} is broken: {}", broken.text)
            }
            (Some(invariant), _) => format!("The guarantee {invariant} is broken"),
            (None, _) => line.text.text.clone(),
        };
        let sentence = match line.who {
            Some(who) => claim!("event"(at, steps, event = line.kind, who), "{who} {}.", text),
            None => claim!("event"(at, steps, event = line.kind), "{}.", text),
        };
        let mut claim = self.write(line.text.section, &sentence);
        claim.values.extend(line.values);
        claim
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
            self.add_line(index, line.into());
        }
        self.events.push(index);
    }

    /// States the rules that explain an event.
    pub(super) fn add_rules(&mut self, index: usize) {
        for rule in self.record.events[index].main_rules() {
            self.add_rule(rule.section, rule.text);
        }
    }

    /// Says that the cause of the last claim is not among the recorded events, if there were earlier ones.
    pub(super) fn add_unrecorded(&mut self) {
        if !self.record.is_complete
            && let Some(first) = self.record.events.first()
        {
            self.say(claim!(
                "unexamined"(before = first.at),
                "Events before {before} are not examined; to see them, ask about an earlier moment."
            ));
        }
    }
}
