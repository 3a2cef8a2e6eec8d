//! Bugs that a cluster can be made to have.
//!
//! Real implementations have had each of them: one small change that violates an invariant. Turn a bug on to see why
//! the rule that it breaks exists.
//!
//! Without the cargo feature `bugs`, no bug is ever on, so the compiler removes all checks.

use std::hash::{Hash, Hasher};

use crate::types::did_you_mean;

/// The description of an injected bug.
#[derive(Clone, Copy, PartialEq, Eq, Debug, serde::Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Bug {
    /// The name in files, links and steps: `forget_vote`.
    pub name: &'static str,
    /// The name in the page: `forget the vote in a crash`.
    pub label: &'static str,
    /// One sentence that says what goes wrong.
    pub sentence: &'static str,
    /// Where the broken rule is described: `Raft §5.2`.
    pub section: &'static str,
    /// The implementation that had the bug; empty if none is known.
    pub seen_in: &'static str,
    /// The faults that the bug needs to cause a failure, in addition to elections and requests.
    pub needs: &'static [Need],
    /// The settings that the bug needs to cause a failure, as names and values.
    pub with: &'static [(&'static str, &'static str)],
    /// The name of the invariant that the bug violates, or `liveness` if the cluster only stops making progress.
    pub breaks: &'static str,
    /// One line of code that follows the rule.
    pub right: &'static str,
    /// The same line with the bug.
    pub wrong: &'static str,
}

/// Declares the bugs of a protocol, whose configuration has a field `bugs`. Each has a variant, a name, and the other
/// fields of a [`Bug`]. This makes the enum, the descriptions `ALL`, the option `BUG_OPTION`, and `has_bug`.
macro_rules! injected_bugs {
    ($Enum:ident in $Config:ty: $($Variant:ident = $name:literal { $($field:ident: $value:expr,)* })*) => {
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub(super) enum $Enum {
            $($Variant,)*
        }

        pub(super) const ALL: &[$crate::protocol::Bug] =
            if cfg!(feature = "bugs") { &[$($crate::protocol::Bug { name: $name, $($field: $value,)* },)*] } else { &[] };

        pub(super) const BUG_OPTION: $crate::protocol::ProtocolOption<$Config> = $crate::protocol::ProtocolOption {
            name: "bug",
            label: "injected bugs",
            sentence: "Adds typical bugs to the protocol, so that you can see what they break.",
            section: "",
            group: "injected bugs",
            kind: $crate::protocol::view::Kind::Text,
            safety: true,
            get: |config| config.bugs.names(ALL),
            set: |config, text| config.bugs.replace(ALL, text).map(|bugs| config.bugs = bugs),
        };

        impl $Config {
            /// Whether this bug is on.
            pub(super) const fn has_bug(&self, bug: $Enum) -> bool {
                self.bugs.has(bug as u8)
            }
        }
    };
}
pub(crate) use injected_bugs;

/// A fault that a bug needs to cause a failure.
#[derive(Clone, Copy, PartialEq, Eq, Debug, serde::Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Need {
    /// A node crashes.
    Crash,
    /// Messages are lost, or a link is cut.
    Loss,
    /// A message arrives late, or after a later one.
    Reorder,
    /// A message arrives twice.
    Duplicate,
    /// Clocks run at different speeds.
    Skew,
    /// An operator sends an admin command.
    AdminCommand,
}

impl Need {
    /// The fault in a few words.
    pub fn text(self) -> &'static str {
        match self {
            Need::Crash => "a crash",
            Need::Loss => "a partition or loss",
            Need::Reorder => "reordering or delay",
            Need::Duplicate => "a duplicate",
            Need::Skew => "clock skew",
            Need::AdminCommand => "an admin command",
        }
    }
}

/// The value of the setting `bug` that turns all bugs off.
pub const NO_BUG: &str = "none";

/// A set of bugs, by their positions in [`Protocol::bugs`](super::Protocol::bugs). At most 64.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Bugs {
    #[cfg(feature = "bugs")]
    injected: u64,
    /// One bit for each [`AddedRule`](super::AddedRule) that is off.
    pub(super) rules_off: u64,
    /// Raft's option of this name.
    pub(crate) extra_noops: u64,
}

impl Hash for Bugs {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        #[cfg(feature = "bugs")]
        self.injected.hash(hasher);
        // The model checker keeps the fingerprints of earlier versions, which hashed nothing if all rules were on, and
        // otherwise a single byte.
        match u8::try_from(self.rules_off) {
            Ok(0) => {}
            Ok(first_eight) => first_eight.hash(hasher),
            Err(_) => self.rules_off.hash(hasher),
        }
        if self.extra_noops != 0 {
            ("extra_noops", self.extra_noops).hash(hasher);
        }
    }
}

#[cfg(feature = "bugs")]
impl Bugs {
    /// Whether the bug at this position is on.
    pub const fn has(self, index: u8) -> bool {
        self.injected >> index & 1 == 1
    }

    /// Whether any bug is on.
    pub const fn any(self) -> bool {
        self.injected != 0
    }

    /// This set and the bug at the given position.
    #[must_use]
    pub const fn with(self, index: u8) -> Self {
        Bugs { injected: self.injected | 1 << index, ..self }
    }
}

#[cfg(not(feature = "bugs"))]
impl Bugs {
    /// Whether the bug at this position is on: never in this build.
    pub(crate) const fn has(self, _: u8) -> bool {
        false
    }

    /// Whether any bug is on: never in this build.
    pub(crate) const fn any(self) -> bool {
        false
    }

    /// Returns the set as it is, since this build has no bugs.
    #[must_use]
    pub(crate) const fn with(self, _: u8) -> Self {
        self
    }
}

impl Bugs {
    /// Reads the names of bugs, separated by spaces. `none` and the empty text are the empty set.
    ///
    /// # Errors
    ///
    /// What was expected, if a name is not in `all`.
    pub fn parse(all: &[Bug], text: &str) -> Result<Bugs, String> {
        Bugs::default().replace(all, text)
    }

    /// Like [`Bugs::parse`], and keeps the added rules and options as they are.
    pub(crate) fn replace(self, all: &[Bug], text: &str) -> Result<Bugs, String> {
        let mut bugs = Bugs::default();
        for word in text.split_whitespace().filter(|word| *word != NO_BUG) {
            let index = all.iter().position(|bug| bug.name == word).and_then(|index| u8::try_from(index).ok());
            let Some(index) = index else {
                let known: Vec<&str> = all.iter().map(|bug| bug.name).collect();
                return Err(format!("{NO_BUG}, or some of {}{}", known.join(", "), did_you_mean(word, &known)));
            };
            bugs = bugs.with(index);
        }
        bugs.rules_off = self.rules_off;
        bugs.extra_noops = self.extra_noops;
        Ok(bugs)
    }

    /// The names of the bugs, separated by spaces, in the order of `all`; `none` for the empty set.
    pub fn names(self, all: &[Bug]) -> String {
        let names: Vec<&str> = (0..).zip(all).filter(|(index, _)| self.has(*index)).map(|(_, bug)| bug.name).collect();
        if names.is_empty() { NO_BUG.to_string() } else { names.join(" ") }
    }
}

#[cfg(all(test, feature = "bugs"))]
mod tests {
    use super::*;

    const fn bug(name: &'static str) -> Bug {
        Bug {
            name,
            label: "",
            sentence: "",
            section: "",
            seen_in: "",
            needs: &[],
            with: &[],
            breaks: "",
            right: "",
            wrong: "",
        }
    }

    #[test]
    fn bugs_are_written_in_the_order_of_the_list() {
        let all = [bug("a"), bug("b"), bug("c")];
        for (text, written) in [("none", "none"), ("", "none"), ("b", "b"), ("c a", "a c"), ("a a none", "a")] {
            let bugs = Bugs::parse(&all, text).expect("known names");
            assert_eq!((bugs.names(&all).as_str(), bugs.any()), (written, written != "none"), "{text:?}");
        }
        assert_eq!(Bugs::parse(&all, "a d"), Err("none, or some of a, b, c".to_string()));
    }

    #[test]
    fn each_of_64_bugs_can_be_on_alone() {
        let bugs = Bugs::default().with(0).with(63);
        let on: Vec<u8> = (0..64).filter(|index| bugs.has(*index)).collect();
        assert_eq!(on, [0, 63]);
        assert!(!Bugs::default().any());
    }
}
