//! Rules that a protocol got after a release. Each is an option that is on by default, and off for runs that were
//! stored before it; `src/scenario/format.rs` says for which.

use crate::protocol::Bugs;

/// The heading of these options in the page. They are set before all others, because they can change which values
/// the others accept.
pub(crate) const ADDED_RULES: &str = "compatibility";

/// The rules that cannot change during a run, because they decide how an entry is applied. Nodes apply the same entry
/// at different times, so their state machines would diverge.
pub(crate) const FIXED_RULES: &[&str] = &["retries_renew"];

/// A rule with a number from 0 to 63 that is unique in its protocol.
///
/// Whether it is on is stored in the [`Bugs`] of a configuration. That is the only field with room for private data,
/// and a new field would break the struct literals of users.
#[derive(Clone, Copy)]
pub(crate) struct AddedRule(pub(crate) u8);

impl AddedRule {
    pub(crate) const fn is_on(self, bugs: Bugs) -> bool {
        bugs.rules_off & self.bit() == 0
    }

    const fn bit(self) -> u64 {
        1 << self.0
    }

    /// Turns the rule on or off, as [`ProtocolOption::set`](super::ProtocolOption::set) does.
    pub(crate) fn set(self, bugs: &mut Bugs, text: &str) -> Result<(), String> {
        let is_on: bool = text.parse().map_err(|_| "true or false".to_string())?;
        if is_on {
            bugs.rules_off &= !self.bit();
        } else {
            bugs.rules_off |= self.bit();
        }
        Ok(())
    }
}

/// The option for an [`AddedRule`].
macro_rules! added_rule_option {
    ($rule:expr, $name:literal, $label:literal, $sentence:literal, $section:literal) => {
        $crate::protocol::ProtocolOption {
            name: $name,
            label: $label,
            sentence: $sentence,
            section: $section,
            group: $crate::protocol::ADDED_RULES,
            kind: $crate::protocol::view::Kind::Switch,
            safety: false,
            get: |config| $rule.is_on(config.bugs).to_string(),
            set: |config, text| $rule.set(&mut config.bugs, text),
        }
    };
}
pub(crate) use added_rule_option;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::StableHasher;

    #[test]
    fn each_of_64_rules_has_its_own_switch_and_hash() {
        let mut hashes = std::collections::BTreeSet::from([StableHasher::of(&Bugs::default())]);
        for number in 0..64 {
            let mut bugs = Bugs::default();
            AddedRule(number).set(&mut bugs, "false").unwrap();
            let off: Vec<u8> = (0..64).filter(|other| !AddedRule(*other).is_on(bugs)).collect();
            assert_eq!(off, [number]);
            assert!(hashes.insert(StableHasher::of(&bugs)), "rule {number}");
            AddedRule(number).set(&mut bugs, "true").unwrap();
            assert_eq!(bugs, Bugs::default());
        }
    }
}
