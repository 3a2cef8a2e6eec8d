//! The option `--field`, with which a user says what the program's own names and values mean.

use crate::addons::tester::checker::{Dialect, Field, FieldNames, Happening, Record, Status};
use crate::sim::Refused;
use crate::types::did_you_mean;

/// Parses the `--field` options.
pub(super) fn dialect_of(options: &[String]) -> Result<Dialect, Refused> {
    let mut dialect = Dialect::default();
    for option in options {
        let FieldOption { name, meaning, yes_value } = FieldOption::parse(option)?;
        match yes_value {
            Some(value) => {
                let field = name.to_string();
                dialect.add_status(Status { result: meaning, field, value: value.to_string(), is_yes: true });
            }
            None => dialect.add(name, meaning),
        }
    }
    Ok(dialect)
}

/// The `--field` options whose name occurs in no message of a run.
pub(super) fn unused_in(run: &Record, options: &[String]) -> Vec<String> {
    let mut names = FieldNames::default();
    for event in &run.events {
        if let Happening::Send { body, .. } = &event.what {
            names.add_names_in(body);
        }
    }
    let is_unused = |option: &&String| FieldOption::parse(option).is_ok_and(|field| !names.contains(field.name));
    options.iter().filter(is_unused).cloned().collect()
}

/// The value of `--field`: `NAME=MEANING`, or `NAME=MEANING:VALUE` for a status.
struct FieldOption<'a> {
    name: &'a str,
    meaning: Field,
    yes_value: Option<&'a str>,
}

impl FieldOption<'_> {
    fn parse(option: &str) -> Result<FieldOption<'_>, Refused> {
        let (name, rest) = option.split_once('=').unwrap_or(("", ""));
        let (meaning, yes_value) = match rest.split_once(':') {
            Some((meaning, value)) => (meaning, Some(value)),
            None => (rest, None),
        };
        let not_understood = |expected: &str| Refused(format!("invalid option `--field {option}`: {expected}"));
        if name.is_empty() {
            return Err(not_understood("expected NAME=MEANING, as in `--field pli=prevLogIndex`"));
        }
        let Some(field) = Field::named(meaning) else {
            let names = Field::ALL.map(|(name, _)| name);
            let all = names.join(", ");
            let advice = did_you_mean(meaning, names);
            return Err(not_understood(&format!("expected NAME=MEANING, where MEANING is one of {all}{advice}")));
        };
        if yes_value.is_some() && !matches!(field, Field::VoteGranted | Field::Success) {
            return Err(not_understood("only voteGranted and success take a value, as in `--field Status=success:2`"));
        }
        Ok(FieldOption { name, meaning: field, yes_value })
    }
}
