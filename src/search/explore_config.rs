//! The settings of an exploration, as names and texts: a form of the page fills them in.
//!
//! [`Bounds`] counts terms and log entries from the start of a run. [`ExploreConfig`] counts them from the moment at
//! which the exploration starts: a user who is in term 7 asks for "2 more terms", not for "up to term 9".

use std::ops::RangeInclusive;
use std::str::FromStr;

use serde::Serialize;

use crate::drive::explore::{Bounds, Search};
use crate::playground::{self, InvariantCard, Playground};
use crate::protocol::view::Vocabulary;
#[cfg(feature = "bugs")]
use crate::search::{SuggestedBounds, suggested_bounds};
use crate::sim::Refused;
use crate::types::read_switch;

/// How often one kind of event may happen. A form shows a number field for each.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Limit {
    /// The name for [`ExploreConfig::set`]: `crashes`.
    pub name: &'static str,
    /// The label of the field: `crashes`.
    pub label: String,
    /// One sentence that says what is limited.
    pub sentence: String,
    /// The highest value that can be chosen.
    pub max: u8,
    /// The default.
    pub value: u8,
}

/// What a form for an exploration can offer.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct ExploreOptions {
    /// A number field for each kind of event.
    pub limits: Vec<Limit>,
    /// The invariants of the protocol. An exploration checks one of them or all.
    pub invariants: Vec<InvariantCard>,
    /// The bounds for each injected bug that an exploration can show.
    #[cfg(feature = "bugs")]
    pub suggested_bounds: Vec<SuggestedBounds>,
}

impl ExploreOptions {
    /// The options for a protocol.
    ///
    /// # Errors
    ///
    /// If the protocol does not exist.
    pub(crate) fn new(protocol: &str) -> Result<ExploreOptions, Refused> {
        Ok(ExploreOptions {
            limits: ExploreConfig::limits(&playground::card(protocol)?.words),
            invariants: playground::invariants(protocol)?,
            #[cfg(feature = "bugs")]
            suggested_bounds: suggested_bounds(protocol)?,
        })
    }
}

/// What a [`Limit`] counts.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LimitKind {
    Epochs,
    Slots,
    Requests,
    Reads,
    Crashes,
    Losses,
    Duplicates,
    Beats,
    Retries,
}

/// The names of the limits with their defaults. The defaults are enough to find most bugs in counting votes and
/// entries, and a small cluster is explored within seconds.
const LIMITS: [(LimitKind, &str, u8); 9] = [
    (LimitKind::Epochs, "epochs", 1),
    (LimitKind::Slots, "slots", 2),
    (LimitKind::Requests, "requests", 1),
    (LimitKind::Reads, "reads", 0),
    (LimitKind::Crashes, "crashes", 0),
    (LimitKind::Losses, "losses", 0),
    (LimitKind::Duplicates, "duplicates", 0),
    (LimitKind::Beats, "beats", 0),
    (LimitKind::Retries, "retries", 0),
];

/// The highest value of any limit. With more, an exploration would not finish.
const MAX_LIMIT: u8 = 9;

/// The label and the sentence of a limit, in the terms of a protocol.
fn describe_limit(kind: LimitKind, words: &Vocabulary) -> (String, String) {
    let Vocabulary { epoch, slot, .. } = words;
    let (label, sentence) = match kind {
        LimitKind::Epochs => {
            return (
                format!("more {epoch}s"),
                format!("How many {epoch}s nodes may start beyond the highest {epoch} at this moment."),
            );
        }
        LimitKind::Slots => {
            return (
                "more entries".to_string(),
                format!("How far logs may grow beyond the highest {slot} at this moment."),
            );
        }
        LimitKind::Requests => ("requests", "How many requests clients send, each to a leader."),
        LimitKind::Reads => {
            ("reads", "How many reads clients send. With at least one, the answers must be linearizable.")
        }
        LimitKind::Crashes => ("crashes", "How often nodes crash and restart, all nodes together."),
        LimitKind::Losses => (
            "losses",
            "How many messages are lost. Only useful if links keep their order: otherwise any message can be late forever.",
        ),
        LimitKind::Duplicates => ("duplicates", "How many messages arrive twice."),
        LimitKind::Beats => ("heartbeats", "How many heartbeats and other repeated messages nodes send."),
        LimitKind::Retries => ("client retries", "How often a client without an answer asks another node."),
    };
    (label.to_string(), sentence.to_string())
}

/// What an exploration covers, and in which order it visits states.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ExploreConfig {
    /// In the order of [`LIMITS`].
    limits: [u8; LIMITS.len()],
    in_order: bool,
    late: bool,
    /// Steps that may each happen once at any time, as texts.
    extra_steps: Vec<String>,
    /// The only invariant to check; `None` checks all of them.
    invariant: Option<String>,
    depth: u16,
    states: u32,
    search: SearchOrder,
    seed: u64,
}

/// A [`Search`] without its seed, which is set separately.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum SearchOrder {
    Breadth,
    Depth,
    Random,
}

impl Default for ExploreConfig {
    fn default() -> Self {
        ExploreConfig {
            limits: LIMITS.map(|(.., value)| value),
            in_order: false,
            late: true,
            extra_steps: Vec::new(),
            invariant: None,
            depth: u16::MAX,
            states: 1_000_000,
            search: SearchOrder::Breadth,
            seed: 1,
        }
    }
}

impl ExploreConfig {
    /// All limits, described in the terms of a protocol.
    pub(crate) fn limits(words: &Vocabulary) -> Vec<Limit> {
        let limit = |(kind, name, value)| {
            let (label, sentence) = describe_limit(kind, words);
            Limit { name, label, sentence, max: MAX_LIMIT, value }
        };
        // A single server has no epochs.
        LIMITS
            .into_iter()
            .filter(|(kind, ..)| *kind != LimitKind::Epochs || !words.epoch.is_empty())
            .map(limit)
            .collect()
    }

    /// Sets a limit, or one of these:
    ///
    /// | name | value |
    /// | --- | --- |
    /// | `in_order` | `true` if each link keeps the order of its messages |
    /// | `late` | `true` if messages of an epoch that their receiver has left may still arrive |
    /// | `may` | steps that may each happen once at any time, separated by `;` |
    /// | `invariant` | the only invariant to check; empty for all |
    /// | `depth` | the most moves in a schedule; empty for no limit |
    /// | `states` | the most states to remember |
    /// | `search` | `breadth`, `depth` or `random` |
    /// | `seed` | the seed of `random` |
    ///
    /// # Errors
    ///
    /// If the name is unknown or the value does not fit.
    pub(crate) fn set(&mut self, name: &str, value: &str) -> Result<(), Refused> {
        let value = value.trim();
        let invalid = |expected: &str| Refused(format!("`{name} = {value}` is invalid: expected {expected}"));
        if let Some(index) = LIMITS.iter().position(|(_, limit, _)| *limit == name) {
            let expected = format!("a whole number from 0 to {MAX_LIMIT}");
            self.limits[index] = parse_within(value, 0..=MAX_LIMIT).ok_or(invalid(&expected))?;
            return Ok(());
        }
        match name {
            "in_order" => self.in_order = read_switch(value).ok_or_else(|| invalid("true or false"))?,
            "late" => self.late = read_switch(value).ok_or_else(|| invalid("true or false"))?,
            "may" => {
                // The steps stay texts, because only the cluster in `bounds` can parse them.
                let steps = value.split(';').map(str::trim).filter(|step| !step.is_empty());
                self.extra_steps = steps.map(str::to_string).collect();
            }
            "invariant" if value.is_empty() => self.invariant = None,
            "invariant" => self.invariant = Some(value.to_string()),
            "depth" if value.is_empty() => self.depth = u16::MAX,
            "depth" => {
                let expected = "a whole number from 1 to 65535, or nothing";
                self.depth = parse_within(value, 1..=u16::MAX).ok_or(invalid(expected))?;
            }
            "states" => {
                let expected = "a whole number from 1 to 4294967295";
                self.states = parse_within(value, 1..=u32::MAX).ok_or(invalid(expected))?;
            }
            "search" => {
                self.search = match value {
                    "breadth" => SearchOrder::Breadth,
                    "depth" => SearchOrder::Depth,
                    "random" => SearchOrder::Random,
                    _ => return Err(invalid("breadth, depth, random")),
                };
            }
            "seed" => {
                let expected = "a whole number from 0 to 18446744073709551615";
                self.seed = parse_within(value, 0..=u64::MAX).ok_or(invalid(expected))?;
            }
            _ => {
                let names = LIMITS.map(|(_, name, _)| name).join(", ");
                let more = "in_order, late, may, invariant, depth, states, search, seed";
                return Err(Refused(format!("unknown bound `{name}`: expected {names}, {more}")));
            }
        }
        Ok(())
    }

    /// The order in which states are visited.
    pub(crate) fn search(&self) -> Search {
        match self.search {
            SearchOrder::Random => Search::Random(self.seed),
            SearchOrder::Depth => Search::Depth,
            SearchOrder::Breadth => Search::Breadth,
        }
    }

    /// The bounds of an exploration that starts at the current moment of this cluster.
    ///
    /// # Errors
    ///
    /// If one of the steps in `may` is not a step.
    pub(crate) fn bounds(&self, cluster: &Playground) -> Result<Bounds, Refused> {
        let view = cluster.view(None);
        let epoch = view.nodes.iter().filter_map(|card| card.node.epoch.as_ref()).map(|epoch| epoch.number).max();
        let [epochs, slots, requests, reads, crashes, losses, duplicates, beats, retries] = self.limits;
        Ok(Bounds {
            epochs: epoch.unwrap_or(0) + u64::from(epochs),
            slots: view.last_slot + u64::from(slots),
            requests,
            reads,
            crashes,
            losses,
            duplicates,
            beats,
            retries,
            in_order: self.in_order,
            late: self.late,
            extra_steps: self.extra_steps.iter().map(|text| cluster.parse_step(text)).collect::<Result<_, _>>()?,
            invariants: self.invariant.iter().cloned().collect(),
            depth: self.depth,
            states: self.states,
            ..Bounds::default()
        })
    }
}

/// The number in a text, if it is within the range.
fn parse_within<T: FromStr + PartialOrd>(text: &str, range: RangeInclusive<T>) -> Option<T> {
    text.parse().ok().filter(|number| range.contains(number))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::playground::settings::Settings;
    use crate::playground::{open, protocols};
    use crate::types::Span;

    #[test]
    fn epochs_and_slots_count_from_the_current_moment() {
        let mut cluster = open(&Settings { traffic: true, ..Settings::default() }).expect("a cluster");
        cluster.advance(Span::secs(3)).expect("the cluster runs");
        let view = cluster.view(None);
        let highest = view.nodes.iter().filter_map(|card| card.node.epoch.as_ref()).map(|epoch| epoch.number).max();
        assert!(view.last_slot > 3 && highest > Some(0), "{highest:?} {}", view.last_slot);
        let mut config = ExploreConfig::default();
        config.set("epochs", "2").and_then(|()| config.set("slots", " 0 ")).expect("numbers");
        config.set("may", "crash n1; ;tell n2 compact").expect("steps");
        let bounds = config.bounds(&cluster).expect("bounds");
        assert_eq!((Some(bounds.epochs), bounds.slots), (highest.map(|epoch| epoch + 2), view.last_slot));
        assert_eq!(bounds.extra_steps.len(), 2);
        config.set("may", "eat n1").expect("any text is accepted until the bounds are made");
        assert!(config.bounds(&cluster).is_err());
    }

    #[test]
    fn invalid_values_are_refused() {
        for (name, value, why) in [
            ("crashes", "10", "`crashes = 10` is invalid: expected a whole number from 0 to 9"),
            ("crashes", "", "`crashes = ` is invalid: expected a whole number from 0 to 9"),
            ("depth", "0", "`depth = 0` is invalid: expected a whole number from 1 to 65535, or nothing"),
            ("states", "-1", "`states = -1` is invalid: expected a whole number from 1 to 4294967295"),
            ("search", "wide", "`search = wide` is invalid: expected breadth, depth, random"),
            ("in_order", "maybe", "`in_order = maybe` is invalid: expected true or false"),
            ("seed", "x", "`seed = x` is invalid: expected a whole number from 0 to 18446744073709551615"),
            (
                "terms",
                "1",
                "unknown bound `terms`: expected epochs, slots, requests, reads, crashes, losses, duplicates, beats, retries, \
                 in_order, late, may, invariant, depth, states, search, seed",
            ),
        ] {
            assert_eq!(ExploreConfig::default().set(name, value), Err(Refused(why.to_string())));
        }
    }

    #[test]
    fn every_limit_of_every_protocol_has_a_description_and_can_be_set() {
        for card in protocols() {
            let mut config = ExploreConfig::default();
            for Limit { name, label, sentence, max, value } in ExploreConfig::limits(&card.words) {
                assert!(!label.is_empty() && sentence.ends_with('.') && value <= max, "{name}");
                config.set(name, &value.to_string()).expect("the default");
                assert_eq!(config, ExploreConfig::default());
                config.clone().set(name, &max.to_string()).expect("the highest value");
            }
        }
    }
}
