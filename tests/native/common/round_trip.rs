//! What must hold for any text: its parser does not panic, and what it parses to survives printing and parsing. Each
//! check returns whether the text is valid. `fuzz/parsers.rs` uses these checks, too.

use std::fmt::{Debug, Display};
use std::sync::LazyLock;

use raft_playground::internals::playground;
use raft_playground::internals::playground::ProtocolCard;
use raft_playground::internals::scenario::{Condition, Line};
use raft_playground::internals::sim::Step;
use raft_playground::scenario::Scenario;

static RAFT: LazyLock<ProtocolCard> = LazyLock::new(|| playground::card("raft").expect("a protocol"));

fn check<T: Display + Debug + PartialEq>(text: &str, parse: impl Fn(&str) -> Result<T, String>) -> bool {
    let Ok(parsed) = parse(text) else { return false };
    let printed = parsed.to_string();
    assert_eq!(parse(&printed), Ok(parsed), "{text:?} is printed as {printed:?}");
    true
}

fn check_line(text: &str) -> bool {
    check(text, |text| Line::parse(text, &RAFT)?.ok_or_else(|| "the line is empty".to_string()))
}

/// A step, alone and as a line of a script.
pub(crate) fn check_step(text: &str) -> bool {
    check(text, |text| Step::parse(text, &RAFT.timers)) | check_line(text)
}

/// A condition, alone and in each kind of line that has one.
pub(crate) fn check_condition(text: &str) -> bool {
    let alone = check(text, |text| {
        let words: Vec<&str> = text.split_whitespace().collect();
        Condition::parse(&words).map(|(condition, _)| condition)
    });
    for start in ["expect", "when", "ask \"Why?\"", "goal \"Do it.\""] {
        check_line(&format!("{start} {text}"));
    }
    alone
}

/// A scenario file with its script.
pub(crate) fn check_scenario(text: &str) -> bool {
    check(text, |text| Scenario::parse(text).map_err(|error| error.in_file("x.toml")))
}
