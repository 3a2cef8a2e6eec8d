//! A marker that some public variants carry.

/// Carries no information: every build can do every step. Some variants of steps, events and admin commands have this
/// field, and programs construct and match them with it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct FullBuild;
