//! Random operands of steps and settings. Most are ordinary, so that runs make progress, and some are at their limits.

use raft_playground::internals::playground::view::OptionCard;
use raft_playground::playground::view::View;
use raft_playground::protocol::Bug;
use raft_playground::protocol::view::Kind;

use crate::common::random::Random;

fn usual_or_extreme(random: &mut Random, usual: &[&'static str], extreme: &[&'static str]) -> &'static str {
    let values = if random.below(6) == 0 { extreme } else { usual };
    random.choose(values)
}

pub(super) fn span(random: &mut Random) -> &'static str {
    usual_or_extreme(random, &["10ms", "40ms", "200ms", "1s"], &["0ms", "1us", "1ms", "1000000s"])
}

pub(super) fn spread(random: &mut Random) -> &'static str {
    let usual = ["1ms..5ms", "10ms", "10ms..60ms", "100ms..300ms"];
    usual_or_extreme(random, &usual, &["0ms", "1us", "0ms..1000000s", "10ms..1000000s", "1000000s"])
}

pub(super) fn share(random: &mut Random) -> &'static str {
    usual_or_extreme(random, &["0%", "10%", "40%"], &["0.0001%", "99.9999%", "100%"])
}

pub(super) fn drift(random: &mut Random) -> &'static str {
    random.choose(&["-50%", "-5%", "0%", "+0.0001%", "+50%"])
}

/// A key or a value.
pub(super) fn word(random: &mut Random) -> &'static str {
    usual_or_extreme(random, &["a", "b", "c"], &["to", "n1", "members", "`", "äöüäöüäöüäöüäöüäöüäöüäöü€€€€"])
}

fn number(random: &mut Random) -> &'static str {
    usual_or_extreme(random, &["1", "2", "5", "100"], &["0", "1000000000", "18446744073709551615"])
}

pub(super) fn node(random: &mut Random, count: usize) -> String {
    format!("n{}", 1 + random.below(count))
}

/// Two lists of nodes that do not overlap. Only the second one can be empty.
pub(super) fn two_groups(random: &mut Random, count: usize) -> [String; 2] {
    let mut groups = [Vec::new(), Vec::new()];
    let always_first = random.below(count);
    for index in 0..count {
        let group = if index == always_first { Some(0) } else { random.choose(&[Some(0), Some(0), Some(1), None]) };
        if let Some(group) = group {
            groups[group].push(format!("n{}", index + 1));
        }
    }
    groups.map(|nodes| nodes.join(" "))
}

pub(super) fn members(random: &mut Random, count: usize) -> String {
    let [voters, learners] = two_groups(random, count);
    if learners.is_empty() { voters } else { format!("{voters} learners {learners}") }
}

pub(super) fn client(random: &mut Random, view: &View) -> String {
    format!("c{}", 1 + random.below(view.clients.len()))
}

pub(super) fn message(random: &mut Random, view: &View) -> String {
    if view.messages.is_empty() {
        return "n1->n2#1".to_string();
    }
    view.messages[random.below(view.messages.len())].id.to_string()
}

pub(super) fn links(random: &mut Random, view: &View) -> String {
    let from = match random.below(5) {
        0 | 1 => return "all".to_string(),
        2 => client(random, view),
        _ => node(random, view.nodes.len()),
    };
    format!("{from}{}{}", random.choose(&["->", "--"]), node(random, view.nodes.len()))
}

pub(super) fn option_value(random: &mut Random, option: &OptionCard) -> String {
    let value = match option.kind {
        Kind::Switch => random.choose(&["true", "false"]),
        Kind::Number => number(random),
        Kind::Span => span(random),
        Kind::Spread => spread(random),
        Kind::Share => share(random),
        Kind::Word(words) => random.choose(words),
        // Only `priority` is of this kind.
        Kind::Text => return format!("{}={} {}=1", node(random, 3), number(random), node(random, 16)),
        kind => panic!("add random values of {kind:?}"),
    };
    value.to_string()
}

/// The names of some bugs, or `none`.
pub(super) fn bugs(random: &mut Random, all: &[Bug]) -> String {
    let count = random.choose(&[0, 0, 1, 1, 3, 10]).min(all.len());
    let names: Vec<&str> = (0..count).map(|_| all[random.below(all.len())].name).collect();
    if names.is_empty() { "none".to_string() } else { names.join(" ") }
}
