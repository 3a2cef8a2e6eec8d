//! Names keys and values as the page does: `x=1`, `y=2`.

use crate::drive::replay::Action;
use crate::kv::Command;
use crate::search::FailingRun;
use crate::search::shrink::candidate::Candidate;
use crate::sim::Step;
use crate::types::{SortedMap, Text};

/// What becomes of a write whose key was written before.
#[derive(Clone, Copy, PartialEq)]
enum RepeatedKey {
    /// It gets a key of its own, because by default the store would refuse it.
    Replace,
    Keep,
}

/// First tries to turn each request into a write of its own key, and then to give at least each write its own key. If
/// the failure needs equal keys, only their names change.
pub(super) fn plain_names(run: &FailingRun, at: usize) -> Option<Candidate> {
    let renamed = match at {
        0 => with_only_writes(run),
        1 => rename(run, RepeatedKey::Replace),
        2 => rename(run, RepeatedKey::Keep),
        _ => return None,
    };
    // An unchanged run would be accepted, and the pass would start over forever.
    Some(if renamed == *run { Candidate::Skip } else { Candidate::Try(renamed) })
}

/// The run in which each request is a write of a new key. Often any entry serves a failure as well as another.
pub(super) fn with_only_writes(run: &FailingRun) -> FailingRun {
    let mut changed = run.clone();
    let mut count = 0;
    for numbered in &mut changed.actions {
        let Action::Step(Step::Request { command, read, .. }) = &mut numbered.action else { continue };
        count += 1;
        *command = Command::Put { key: key_name(count), value: count.to_string().into() };
        *read = None;
    }
    changed
}

fn rename(run: &FailingRun, repeated: RepeatedKey) -> FailingRun {
    let mut new_keys: SortedMap<Text, Text> = SortedMap::default();
    let mut written: Vec<Text> = Vec::new();
    let mut key_count = 0;
    let mut next_key = || {
        key_count += 1;
        key_name(key_count)
    };
    let mut renamed = run.clone();
    for numbered in &mut renamed.actions {
        let Action::Step(Step::Request { command, .. }) = &mut numbered.action else { continue };
        let mut needs_own_key = false;
        if let Command::Put { key, value } = command {
            needs_own_key = repeated == RepeatedKey::Replace && written.contains(key);
            written.push(key.clone());
            *value = written.len().to_string().into();
        }
        let (Command::Put { key, .. } | Command::Get { key } | Command::Delete { key }) = command else { continue };
        *key = match new_keys.get(key).cloned() {
            Some(_) if needs_own_key => next_key(),
            Some(known) => known,
            None => {
                let new = next_key();
                new_keys.insert(key.clone(), new.clone());
                new
            }
        };
    }
    renamed
}

/// The name of the key with this number, from 1.
fn key_name(number: usize) -> Text {
    let letter = "xyzabcde".chars().nth(number - 1);
    letter.map_or_else(|| format!("k{number}"), String::from).into()
}
