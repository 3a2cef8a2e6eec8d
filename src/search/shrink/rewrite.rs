//! Smaller candidates that say the same in a simpler way.

use std::cmp::Reverse;
use std::ops::Range;

use crate::drive::replay::{Action, NumberedAction};
use crate::kv::Command;
use crate::search::FailingRun;
use crate::search::shrink::candidate::Candidate;
use crate::search::shrink::cluster_size::node_count;
use crate::sim::{Links, MessageOp, Step};
use crate::types::{NodeId, Process, SortedMap, Text, Time};

/// Removes the deliveries and disk writes in a chunk, and adds a `settle` after each other action. `None` if this is
/// not shorter.
pub(super) fn settle_between_actions(run: &FailingRun, chunk: Range<usize>) -> Option<FailingRun> {
    let actions = run.actions[chunk.clone()].iter();
    let (arrivals, others): (Vec<&NumberedAction>, Vec<&NumberedAction>) =
        actions.partition(|numbered| is_message_or_write(&numbered.action));
    if arrivals.len() <= others.len() {
        return None;
    }
    // Each `settle` takes the number of a removed action.
    let settle = |arrival: &NumberedAction| NumberedAction { number: arrival.number, action: Action::Settle };
    let pairs = others.into_iter().zip(arrivals);
    let settled: Vec<NumberedAction> = pairs.flat_map(|(action, arrival)| [action.clone(), settle(arrival)]).collect();
    let actions = [&run.actions[..chunk.start], &settled, &run.actions[chunk.end..]].concat();
    Some(FailingRun { actions, ..run.clone() })
}

/// Whether an action only concerns messages on their way, or disk writes.
fn is_message_or_write(action: &Action) -> bool {
    match action {
        Action::Message(..) | Action::Oldest { .. } | Action::All(_) | Action::Settle => true,
        Action::Step(step) => matches!(step, Step::Deliver(_) | Step::Duplicate(_) | Step::Drop(_) | Step::Flush(_)),
        Action::Wait(_) => false,
    }
}

/// Removes the action that copies a message. The action that delivered the copy delivers the original.
pub(super) fn remove_copy(run: &FailingRun, at: usize) -> Option<Candidate> {
    let numbered = run.actions.get(at)?;
    let Action::Message(MessageOp::Duplicate, original) = numbered.action else { return Some(Candidate::Skip) };
    let uses_copy = |action: &Action| matches!(action, Action::Message(_, origin) if origin.action == numbered.number);
    let mut simpler = run.clone();
    simpler.actions.retain(|other| other.number != numbered.number);
    let delivery = simpler.actions.iter_mut().find(|other| uses_copy(&other.action));
    let Some(NumberedAction { action: Action::Message(_, origin), .. }) = delivery else {
        return Some(Candidate::Skip);
    };
    *origin = original;
    Some(Candidate::Try(simpler))
}

/// Removes the action that wakes a client for a retry. The client sends its first attempt to one of the nodes instead.
pub(super) fn remove_retry(run: &FailingRun, at: usize) -> Option<Candidate> {
    // `at` counts through all pairs of an action and a node.
    let nodes = node_count(&run.settings).max(1);
    let index = at / nodes;
    let node = at % nodes;
    let retry = run.actions.get(index)?;
    let Action::Step(Step::Wake(waiting)) = retry.action else { return Some(Candidate::Skip) };
    let mut simpler = run.clone();
    let request = simpler.actions[..index].iter_mut().rev().find_map(|other| match &mut other.action {
        Action::Step(Step::Request { client, to, .. }) if *client == waiting => Some((other.number, to)),
        _ => None,
    });
    let Some((request, to)) = request else { return Some(Candidate::Skip) };
    *to = Some(NodeId(u8::try_from(node + 1).ok()?));
    simpler.actions.remove(index);
    // The message that the retry sent now comes from the request.
    for other in &mut simpler.actions {
        if let Action::Message(_, origin) = &mut other.action
            && origin.action == retry.number
        {
            origin.action = request;
        }
    }
    Some(Candidate::Try(simpler))
}

/// Makes disk writes instant. Messages that were sent after a write are sent by the action that caused the write.
pub(super) fn instant_disks(run: &FailingRun, at: usize) -> Option<Candidate> {
    // This pass has only one candidate.
    if at > 0 {
        return None;
    }
    let mut simpler = run.clone();
    simpler.settings.environment.disk = None;
    simpler.settings.environment.disks = Vec::new();
    // For each node: the latest action that made it handle an input, and so may have caused a write.
    let mut last_action = SortedMap::<NodeId, u32>::default();
    // For each removed write: the action that caused it.
    let mut causes = SortedMap::<u32, u32>::default();
    simpler.actions.retain_mut(|NumberedAction { number, action }| {
        if let Action::Message(_, origin) = action {
            origin.action = causes.get(&origin.action).copied().unwrap_or(origin.action);
        }
        match action {
            Action::Step(Step::Flush(node)) => {
                if let Some(cause) = last_action.get(node) {
                    causes.insert(*number, *cause);
                }
                return false;
            }
            Action::Step(Step::Disk(..)) => return false,
            Action::Message(MessageOp::Deliver, origin) => {
                if let Process::Node(node) = origin.to {
                    last_action.insert(node, *number);
                }
            }
            Action::Step(Step::Timeout(node, _) | Step::AdminCommand(node, _) | Step::Restart(node)) => {
                last_action.insert(*node, *number);
            }
            _ => {}
        }
        true
    });
    let is_shorter = simpler.actions.len() < run.actions.len();
    Some(if is_shorter { Candidate::Try(simpler) } else { Candidate::Skip })
}

/// Simplifies one action. After the last action: shortens the wait at the end.
pub(super) fn simplify_action(run: &FailingRun, at: usize) -> Option<Candidate> {
    const VARIANTS: usize = 3;
    let index = at / VARIANTS;
    let variant = at % VARIANTS;
    if at == VARIANTS * run.actions.len() {
        return Some(Candidate::try_or_skip(run.with_shortest_wait()));
    }
    let numbered = run.actions.get(index)?;
    let action = match (&numbered.action, variant) {
        (Action::Step(step), _) => simpler_step(step, variant).map(Action::Step),
        (Action::Wait(time), 0) => rounded(*time).map(Action::Wait),
        _ => None,
    };
    let Some(action) = action else { return Some(Candidate::Skip) };
    let mut simpler = run.clone();
    simpler.actions[index].action = action;
    Some(Candidate::Try(simpler))
}

fn simpler_step(step: &Step, variant: usize) -> Option<Step> {
    match (step, variant) {
        (Step::Tear(node), 1) => Some(Step::Crash(*node)),
        (Step::Request { client, command, to: Some(_), read }, 1) => {
            Some(Step::Request { client: *client, command: command.clone(), to: None, read: *read })
        }
        (Step::Request { client, command, to, read: Some(_) }, 2) => {
            Some(Step::Request { client: *client, command: command.clone(), to: *to, read: None })
        }
        _ => None,
    }
}

/// The time with one digit less.
fn rounded(time: Time) -> Option<Time> {
    let units = [1_000_000_000, 100_000_000, 10_000_000, 1_000_000, 100_000, 10_000, 1_000];
    // The smallest unit of which the time is not a multiple yet.
    let unit = units.into_iter().rev().find(|unit| !time.0.is_multiple_of(*unit))?;
    Some(Time(time.0 - time.0 % unit)).filter(|rounded| *rounded != Time::START)
}

/// First gives all keys and values short names, in the order in which they appear. Then replaces one key after another
/// with the first one.
pub(super) fn shorten_keys(run: &FailingRun, at: usize) -> Option<Candidate> {
    let keys = distinct_words(run, Command::key);
    let mut new_keys: SortedMap<Text, Text> = SortedMap::default();
    let mut new_values: SortedMap<Text, Text> = SortedMap::default();
    if at == 0 {
        for (key, letter) in keys.into_iter().zip(('a'..='z').cycle()) {
            new_keys.insert(key, letter.to_string().into());
        }
        for (value, number) in distinct_words(run, Command::value).into_iter().zip(1_usize..) {
            new_values.insert(value, format!("val_{number}").into());
        }
    } else {
        // The pass ends after the last key.
        let merged = keys.get(at)?;
        new_keys.insert(merged.clone(), keys[0].clone());
    }

    let rename = |word: &mut Text, new_names: &SortedMap<Text, Text>| {
        if let Some(new) = new_names.get(word) {
            *word = new.clone();
        }
    };
    let mut simpler = run.clone();
    for numbered in &mut simpler.actions {
        let Action::Step(Step::Request { command, .. }) = &mut numbered.action else { continue };
        match command {
            Command::Put { key, value } => {
                rename(key, &new_keys);
                rename(value, &new_values);
            }
            Command::Get { key } | Command::Delete { key } => rename(key, &new_keys),
            Command::Noop => {}
        }
    }
    // An unchanged run would be accepted, and the pass would start over forever.
    Some(if simpler == *run { Candidate::Skip } else { Candidate::Try(simpler) })
}

/// The different keys or values in the requests of a run, in the order in which they first appear.
fn distinct_words(run: &FailingRun, word_of: fn(&Command) -> Option<&Text>) -> Vec<Text> {
    let mut words = Vec::new();
    for numbered in &run.actions {
        if let Action::Step(Step::Request { command, .. }) = &numbered.action
            && let Some(word) = word_of(command)
            && !words.contains(word)
        {
            words.push(word.clone());
        }
    }
    words
}

/// In runs with at most this many actions, every sequence of deliveries is tried. In longer runs only the longest ones.
const MAX_ACTIONS_FOR_ALL_SEQUENCES: usize = 120;

/// Replaces a sequence of deliveries with a single action: all messages of a link arrive, one way or both ways; all
/// messages arrive; or everything settles.
pub(super) fn merge_deliveries(run: &FailingRun, at: usize) -> Option<Candidate> {
    const VARIANTS: usize = 4;
    let Range { start, end } = delivery_sequences(&run.actions).into_iter().nth(at / VARIANTS)?;
    let link = run.actions[start..end].iter().find_map(|numbered| match &numbered.action {
        Action::Oldest { from, to, .. } => Some((*from, *to)),
        _ => None,
    });
    let action = match at % VARIANTS {
        0 => link.map(|(from, to)| Action::All(Links::One(from, to))),
        1 => link.map(|(from, to)| Action::All(Links::Both(from, to))),
        2 => Some(Action::All(Links::All)),
        _ => Some(Action::Settle),
    };
    let Some(action) = action else { return Some(Candidate::Skip) };
    let merged = NumberedAction { number: run.actions[start].number, action };
    let actions = [&run.actions[..start], &[merged], &run.actions[end..]].concat();
    Some(Candidate::Try(FailingRun { actions, ..run.clone() }))
}

/// Where two or more deliveries follow each other, the longest sequences first.
fn delivery_sequences(actions: &[NumberedAction]) -> Vec<Range<usize>> {
    let is_delivery = |numbered: &NumberedAction| match &numbered.action {
        Action::Message(op, _) | Action::Oldest { op, .. } => *op == MessageOp::Deliver,
        Action::All(_) => true,
        Action::Step(step) => matches!(step, Step::Deliver(_)),
        _ => false,
    };
    let mut sequences = Vec::new();
    let mut start = 0;
    for (index, numbered) in actions.iter().enumerate() {
        if !is_delivery(numbered) {
            start = index + 1;
            continue;
        }
        let is_last = actions.get(index + 1).is_none_or(|next| !is_delivery(next));
        if actions.len() <= MAX_ACTIONS_FOR_ALL_SEQUENCES {
            sequences.extend((start..index).map(|from| from..index + 1));
        } else if is_last && start < index {
            sequences.push(start..index + 1);
        }
    }
    sequences.sort_by_key(|sequence| (Reverse(sequence.len()), sequence.start));
    sequences
}
