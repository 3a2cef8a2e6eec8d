//! The registry of protocols. It is the only place that goes from a protocol's name to its type.
//!
//! Builds without the feature `protocols` have only Raft, because the simulation is compiled once for each protocol.
//! Other crates add protocols of their own with [`add`].

use std::marker::PhantomData;
use std::sync::RwLock;

use serde::Serialize;

use super::any_run::{AnyRun, HAS_SEARCHES, NO_SEARCHES, timers};
use crate::drive::fault_run::{AnyFaultRun, FaultPlan, FaultRun};
use crate::drive::replay::{self, ReplayedCluster};
use crate::node::Member;
use crate::playground::settings::{CLIENTS, Settings, SettingsError};
use crate::playground::timeline::ObservedRun;
use crate::protocol::explore::Explorable;
use crate::protocol::view::Vocabulary;
use crate::protocol::{ADDED_RULES, Bug, FromSizes, Invariant, ProcessKind};
use crate::protocols::{Eventual, TwoPhaseCommit, Viewstamped, multi_paxos::MultiPaxos, single_server::SingleServer};
use crate::raft::Raft;
use crate::sim::Refused;
use crate::sim::faults::FaultConfig;
use crate::types::{Span, unknown_name};

/// What the registry knows of a protocol.
pub(super) trait Runner: Sync {
    fn open(&self, settings: &Settings) -> Result<Box<dyn AnyRun>, SettingsError>;
    fn validate(&self, settings: &Settings) -> Result<(), SettingsError>;
    /// The name of each option, and whether changing it can be unsafe.
    fn options(&self) -> Vec<(&'static str, bool)>;
    /// The value of an option in its usual form, or an error sentence.
    fn normalize_option(&self, name: &str, value: &str) -> Result<String, String>;
    /// The options that a preset changes, with their values.
    fn preset_options(&self, preset: &str) -> Vec<(&'static str, String)>;
    fn invariants(&self) -> Vec<InvariantCard>;
    fn start_fault_run(
        &self,
        settings: &Settings,
        span: Span,
        faults: &FaultConfig,
        invariant: Option<&str>,
    ) -> Result<Box<dyn AnyFaultRun>, Refused>;
    fn start_replay(&self, settings: &Settings, invariant: &str) -> Result<Box<dyn ReplayedCluster>, Refused>;
}

/// Implements [`Runner`] for a protocol.
struct Typed<P>(PhantomData<fn() -> P>);

/// The default configuration of the default size.
fn default_config<P: Explorable>() -> P::Config
where
    P::Config: FromSizes,
{
    let sizes: Vec<u8> = P::Config::PROCESSES.iter().map(|kind| kind.value).collect();
    P::Config::from_sizes(&sizes)
}

impl<P: Explorable> Runner for Typed<P>
where
    P::Config: FromSizes,
{
    fn open(&self, settings: &Settings) -> Result<Box<dyn AnyRun>, SettingsError> {
        Ok(Box::new(ObservedRun::<P>::new(settings.setup()?)))
    }

    fn validate(&self, settings: &Settings) -> Result<(), SettingsError> {
        settings.setup::<P>().map(drop)
    }

    fn options(&self) -> Vec<(&'static str, bool)> {
        P::options().iter().map(|option| (option.name, option.safety)).collect()
    }

    fn normalize_option(&self, name: &str, value: &str) -> Result<String, String> {
        let Some(option) = P::options().iter().find(|option| option.name == name) else { return Ok(value.to_string()) };
        let mut config = default_config::<P>();
        // Whether the added rules allow the value shows only when all settings are known.
        for rule in P::options().iter().filter(|rule| rule.group == ADDED_RULES) {
            let _ = rule.choose(&mut config, "false");
        }
        option.choose(&mut config, value)?;
        Ok((option.get)(&config))
    }

    fn preset_options(&self, preset: &str) -> Vec<(&'static str, String)> {
        let Some(option) = P::preset() else { return Vec::new() };
        let before = default_config::<P>();
        let mut after = default_config::<P>();
        // An unknown preset changes nothing.
        let _ = option.choose(&mut after, preset);
        let values = P::options().iter().map(|option| (option.name, (option.get)(&before), (option.get)(&after)));
        values.filter(|(_, before, after)| before != after).map(|(name, _, after)| (name, after)).collect()
    }

    fn invariants(&self) -> Vec<InvariantCard> {
        let all = P::invariants().iter();
        all.map(|&Invariant { name, sentence, section, .. }| InvariantCard { name, sentence, section }).collect()
    }

    fn start_fault_run(
        &self,
        settings: &Settings,
        span: Span,
        faults: &FaultConfig,
        invariant: Option<&str>,
    ) -> Result<Box<dyn AnyFaultRun>, Refused> {
        if !HAS_SEARCHES {
            return Err(NO_SEARCHES.to_string().into());
        }
        let setup = settings.setup::<P>()?;
        let plan = FaultPlan::drawn::<P>(setup.seed, &setup.protocol, span, faults);
        let mut run = FaultRun::new(setup, plan);
        if faults.is_aimed {
            run.aim(faults);
        }
        Ok(Box::new(if let Some(invariant) = invariant { run.check_only(invariant)? } else { run }))
    }

    fn start_replay(&self, settings: &Settings, invariant: &str) -> Result<Box<dyn ReplayedCluster>, Refused> {
        if !HAS_SEARCHES {
            return Err(NO_SEARCHES.to_string().into());
        }
        Ok(Box::new(replay::start(settings.setup::<P>()?, invariant)))
    }
}

/// A registered protocol.
#[derive(Clone, Copy)]
pub(super) struct Entry {
    pub(super) vocabulary: &'static Vocabulary,
    /// Without the clients.
    pub(super) processes: &'static [ProcessKind],
    timers: fn() -> Vec<&'static str>,
    bugs: fn() -> &'static [Bug],
    fuzzed_options: &'static [(&'static str, &'static str)],
    pub(super) swarm_variants: &'static [&'static [(&'static str, &'static str)]],
    pub(super) runner: &'static dyn Runner,
}

impl Entry {
    const fn of<P: Explorable>() -> Entry
    where
        P::Config: FromSizes,
    {
        Entry {
            vocabulary: &P::VOCABULARY,
            processes: P::Config::PROCESSES,
            timers: timers::<P>,
            bugs: P::bugs,
            fuzzed_options: P::FUZZED_OPTIONS,
            swarm_variants: P::SWARM_VARIANTS,
            runner: &Typed::<P>(PhantomData),
        }
    }

    fn card(&self) -> ProtocolCard {
        ProtocolCard {
            words: *self.vocabulary,
            counts: self.processes.iter().copied().chain([CLIENTS]).collect(),
            timers: (self.timers)(),
        }
    }
}

/// The built-in protocols.
static BUILT_IN: &[Entry] = if cfg!(feature = "protocols") {
    &[
        Entry::of::<Raft>(),
        Entry::of::<MultiPaxos>(),
        Entry::of::<SingleServer>(),
        Entry::of::<Member<Viewstamped>>(),
        Entry::of::<Member<TwoPhaseCommit>>(),
        Entry::of::<Member<Eventual>>(),
    ]
} else {
    &[Entry::of::<Raft>()]
};

static ADDED: RwLock<Vec<Entry>> = RwLock::new(Vec::new());

/// Adds a protocol to the registry. After that, scenarios, the command line and searches can use it by its name. It
/// replaces a protocol with the same name.
///
/// ```
/// use raft_playground::playground::{add, open, settings::Settings};
/// use raft_playground::protocols::single_server::SingleServer;
///
/// // A protocol of another crate is added in the same way.
/// add::<SingleServer>();
/// assert!(open(&Settings { protocol: "single_server".into(), ..Settings::default() }).is_ok());
/// ```
pub fn add<P: Explorable>()
where
    P::Config: FromSizes,
{
    let mut added = ADDED.write().unwrap_or_else(std::sync::PoisonError::into_inner);
    added.retain(|entry| entry.vocabulary.protocol != P::VOCABULARY.protocol);
    added.push(Entry::of::<P>());
}

/// The name of the first protocol that this program has [added](add). The command line uses it by default.
pub(crate) fn own_protocol() -> Option<&'static str> {
    ADDED.read().unwrap_or_else(std::sync::PoisonError::into_inner).first().map(|entry| entry.vocabulary.protocol)
}

/// Every registered protocol. Protocols that were added come last.
pub(super) fn entries() -> Vec<Entry> {
    let added = ADDED.read().unwrap_or_else(std::sync::PoisonError::into_inner).clone();
    let is_kept = |entry: &&Entry| added.iter().all(|own| own.vocabulary.protocol != entry.vocabulary.protocol);
    BUILT_IN.iter().filter(is_kept).chain(&added).copied().collect()
}

/// # Errors
///
/// If there is no protocol with this name.
pub(super) fn entry(protocol: &str) -> Result<Entry, SettingsError> {
    let all = entries();
    all.iter().find(|entry| entry.vocabulary.protocol == protocol).copied().ok_or_else(|| {
        let known: Vec<&str> = all.iter().map(|entry| entry.vocabulary.protocol).collect();
        let mut why = unknown_name(protocol, "a protocol", &known.join(", "));
        if BUILT_IN.len() == 1 {
            why += ", or else a build with the cargo feature `protocols`";
        }
        SettingsError::InvalidValue { name: "protocol".to_string(), why }
    })
}

/// A protocol in the list of protocols.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ProtocolCard {
    /// Its name, its terms and the legend.
    #[serde(flatten)]
    pub words: Vocabulary,
    /// How many processes of each kind a cluster can have, including clients.
    pub counts: Vec<ProcessKind>,
    /// The timers that a step can name. The first one is the main timer.
    #[serde(skip)]
    pub timers: Vec<&'static str>,
}

impl ProtocolCard {
    /// The kinds of messages that a script can name. The legend's `AppendEntries, empty` is the kind `AppendEntries`.
    pub(crate) fn messages(&self) -> Vec<&'static str> {
        let mut kinds: Vec<&str> = self.words.messages.iter().filter_map(|word| word.name.split(',').next()).collect();
        kinds.dedup();
        kinds
    }
}

/// Every protocol of this build, and then those that were added.
pub fn protocols() -> Vec<ProtocolCard> {
    entries().iter().map(Entry::card).collect()
}

/// The protocol with this name.
///
/// # Errors
///
/// If there is none.
pub fn card(protocol: &str) -> Result<ProtocolCard, SettingsError> {
    Ok(entry(protocol)?.card())
}

/// The bugs that can be injected into this protocol; none without the feature `bugs`.
///
/// # Errors
///
/// If there is no such protocol.
pub fn bugs(protocol: &str) -> Result<&'static [Bug], SettingsError> {
    Ok((entry(protocol)?.bugs)())
}

/// An invariant of a protocol.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct InvariantCard {
    /// Its identifier: `election-safety`.
    pub name: &'static str,
    /// The invariant in one sentence.
    pub sentence: &'static str,
    /// Where it is described.
    pub section: &'static str,
}

/// The invariants that are checked after every step of this protocol.
///
/// # Errors
///
/// If there is no such protocol.
pub fn invariants(protocol: &str) -> Result<Vec<InvariantCard>, SettingsError> {
    Ok(entry(protocol)?.runner.invariants())
}

/// The options that random fault runs may change, with the value that they set. None of them affects safety.
///
/// # Errors
///
/// If there is no such protocol.
pub(crate) fn fuzzed_options(protocol: &str) -> Result<&'static [(&'static str, &'static str)], SettingsError> {
    Ok(entry(protocol)?.fuzzed_options)
}
