//! Reads scenario files, which are TOML, and shows errors at their place.

use std::fmt;
use std::ops::Range;

use toml::de::{DeTable, DeValue};

use crate::scenario::entries::script_lines;
use crate::scenario::format::{FORMAT, parse_format};
use crate::scenario::parts::{find_parts, misspelt_header};
use crate::scenario::tidy::{plain_line_ends, tidy_toml};
use crate::scenario::warnings::warnings;
use crate::scenario::{Entry, EntryError, ErrorLocation, Scenario, backslash_warnings, unknown_escape};
use crate::types::{excerpt, fold_name};

/// How many characters of a line an error shows.
const SHOWN_WIDTH: usize = 200;

/// An error in a scenario file.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct ScenarioError {
    /// The line, from 1.
    pub line: usize,
    /// The column in characters, from 1.
    pub column: usize,
    /// How many characters of the line are wrong, at least 1.
    pub width: usize,
    /// The text of the line.
    pub text: String,
    /// What is wrong and what was expected, in one sentence.
    pub why: String,
}

impl ScenarioError {
    pub(crate) fn at(source: &str, span: Range<usize>, why: impl Into<String>) -> ScenarioError {
        let start = source.floor_char_boundary(span.start);
        let from = source[..start].rfind('\n').map_or(0, |end| end + 1);
        let to = source[start..].find('\n').map_or(source.len(), |end| start + end);
        let end = source.floor_char_boundary(span.end).clamp(start, to);
        ScenarioError {
            line: source[..from].matches('\n').count() + 1,
            column: source[from..start].chars().count() + 1,
            width: source[start..end].chars().count().max(1),
            text: source[from..to].to_string(),
            why: shorten(&why.into().trim_end().replace('\n', "; ")),
        }
    }

    /// The error with the line that the user typed. If that line was repaired, all of it is marked.
    pub(crate) fn with_line_of(self, source: &str) -> ScenarioError {
        match plain_line_ends(source).split('\n').nth(self.line - 1).filter(|typed| *typed != self.text) {
            Some(typed) => ScenarioError { column: 1, width: typed.chars().count().max(1), text: typed.into(), ..self },
            None => self,
        }
    }

    /// The error with the name of the file, the line and a mark below it, on four lines.
    pub fn in_file(&self, name: &str) -> String {
        let ScenarioError { line, column, width, text, why } = self;
        let number = line.to_string();
        let margin = " ".repeat(number.len());
        let hidden = if *column > SHOWN_WIDTH { column - SHOWN_WIDTH / 2 } else { 0 };
        let text: String = text.chars().skip(hidden).take(SHOWN_WIDTH + 1).collect();
        let text = excerpt(&text);
        let before = column - 1 - hidden;
        // Tabs stay tabs, so that the mark is below the right column.
        let indent: String = text.chars().take(before).map(|c| if c.is_whitespace() { c } else { ' ' }).collect();
        let mark = "^".repeat(*width.min(&(SHOWN_WIDTH - before)));
        format!("{name}:{line}:{column}: {why}\n{margin} |\n{number} | {text}\n{margin} | {indent}{mark}")
    }
}

impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: {}", self.line, self.column, self.why)
    }
}

impl std::error::Error for ScenarioError {}

/// A [`ScenarioError`] that still tells whether the text was TOML at all, because the web app words that case itself.
pub(crate) struct ReadError {
    error: ScenarioError,
    /// Whether `error.why` is the bare message of the TOML parser, which needs a heading.
    is_syntax: bool,
}

impl ReadError {
    /// The error as it is reported for `source`, the text that the user typed.
    pub(crate) fn report(&self, source: &str) -> ScenarioError {
        self.report_with(source, "invalid TOML")
    }

    /// Like [`ReadError::report`], with another heading for a syntax error.
    pub(crate) fn report_with(&self, source: &str, syntax_heading: &str) -> ScenarioError {
        let mut error = self.error.clone().with_line_of(source);
        if self.is_syntax {
            error.why = format!("{syntax_heading}: {}", error.why);
        }
        error
    }
}

impl From<ScenarioError> for ReadError {
    fn from(error: ScenarioError) -> ReadError {
        ReadError { error, is_syntax: false }
    }
}

/// Shortens the parts of an error message that are in backticks, since they quote the file and can be of any length.
fn shorten(why: &str) -> String {
    /// Ten quotations and the text around them.
    const MAX_PARTS: usize = 21;
    let mut parts = Vec::new();
    for (index, part) in why.splitn(MAX_PARTS, '`').enumerate() {
        // Text outside backticks can be a long list of names, which must stay whole. It is very long only if the file
        // has backticks of its own.
        let is_outside_backticks = index.is_multiple_of(2);
        let is_kept = is_outside_backticks && part.len() < 10 * SHOWN_WIDTH;
        parts.push(if is_kept { part.into() } else { excerpt(part) });
    }
    parts.join("`")
}

impl Scenario {
    /// The size of the largest scenario or lecture that the command line and the page read.
    #[cfg(any(target_arch = "wasm32", feature = "cli"))]
    pub(crate) const MAX_MEGABYTES: u32 = 10;

    /// Parses a scenario file. A stored run that names no `format` is played once or twice, to find the rules under
    /// which it was stored. Rules that came later are then off in the settings.
    ///
    /// # Errors
    ///
    /// The first error with its place. Without an error, [`Run::new`](crate::scenario::Run::new) accepts the scenario.
    pub fn parse(source: &str) -> Result<Scenario, ScenarioError> {
        Scenario::parse_with_warnings(source).map(|(scenario, _)| scenario)
    }

    /// Like [`Scenario::parse`], and also returns what looks like a mistake.
    pub(crate) fn parse_with_warnings(source: &str) -> Result<(Scenario, Vec<ScenarioError>), ScenarioError> {
        let (candidates, warnings) = Scenario::read_candidates(source)?;
        Ok((Scenario::choose(candidates).map_err(|why| ScenarioError::at(source, 0..0, why.0))?, warnings))
    }

    /// The [candidates](Scenario::candidates) of a file, and its warnings.
    pub(crate) fn read_candidates(source: &str) -> Result<(Vec<Scenario>, Vec<ScenarioError>), ScenarioError> {
        Scenario::read_candidates_as_of(source, FORMAT)
    }

    /// Like [`Scenario::read_candidates`], but in the release whose newest format was `default_format`. That makes a
    /// difference only for a file that names no format.
    pub(crate) fn read_candidates_as_of(
        source: &str,
        default_format: u64,
    ) -> Result<(Vec<Scenario>, Vec<ScenarioError>), ScenarioError> {
        Scenario::try_read(source, default_format).map_err(|error| error.report(source))
    }

    /// Like [`Scenario::read_candidates_as_of`], but leaves the wording of a syntax error to the caller.
    pub(crate) fn try_read(
        source: &str,
        default_format: u64,
    ) -> Result<(Vec<Scenario>, Vec<ScenarioError>), ReadError> {
        let (candidates, warnings) = Scenario::read_tidy(&tidy_toml(source), default_format)?;
        Ok((candidates, warnings.into_iter().map(|warning| warning.with_line_of(source)).collect()))
    }

    /// The names and values of a file, in its order.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn entries_of(source: &str) -> Result<Vec<Entry>, ScenarioError> {
        let located = read_entries(&tidy_toml(source)).map_err(|error| error.report(source))?;
        Ok(located.into_iter().map(|located| located.entry).collect())
    }

    fn read_tidy(source: &str, default_format: u64) -> Result<(Vec<Scenario>, Vec<ScenarioError>), ReadError> {
        let (entries, spans): (Vec<Entry>, Vec<_>) =
            read_entries(source)?.into_iter().map(|located| (located.entry, (located.name, located.value))).unzip();
        let locate = |error: EntryError| {
            let span = error.entry.map_or(0..0, |entry| {
                let (name, value) = spans[entry].clone();
                match error.location {
                    ErrorLocation::Name => name,
                    ErrorLocation::Value => value,
                    ErrorLocation::Line(bytes) => span_in_string(source, value, &entries[entry].value, bytes),
                }
            });
            ScenarioError::at(source, span, error.why)
        };
        let candidates = Scenario::candidates(&entries, default_format).map_err(locate)?;
        let mut warnings: Vec<_> = warnings(&entries, &candidates[0]).into_iter().map(locate).collect();
        warnings.extend(backslash_warnings(source).into_iter().map(|(span, why)| ScenarioError::at(source, span, why)));
        Ok((candidates, warnings))
    }

    /// The number of the line in which the file of this scenario has the line `index` of its script.
    #[cfg(all(feature = "cli", not(target_arch = "wasm32")))]
    pub(crate) fn line_number(&self, source: &str, index: usize) -> Option<usize> {
        let source = tidy_toml(source);
        let card = crate::playground::card(&self.settings.protocol).ok()?;
        let script =
            read_entries(&source).ok()?.into_iter().find(|located| fold_name(&located.entry.name) == "script")?;

        // Empty lines and comments are not part of the parsed script, so `index` does not count them.
        let is_kept = |(_, text): &(_, &str)| super::Line::parse(text, &card) != Ok(None);
        let (bytes, _) = script_lines(&script.entry.value).filter(is_kept).nth(index)?;
        let span = span_in_string(&source, script.value, &script.entry.value, bytes);
        Some(ScenarioError::at(&source, span, "").line)
    }

    /// Whether a scenario file can have an entry with this name.
    #[cfg(all(feature = "cli", not(target_arch = "wasm32")))]
    pub(crate) fn has_entry(name: &str) -> bool {
        use crate::playground::settings::{Settings, SettingsError};
        let is_setting = !matches!(Settings::default().set(name, ""), Err(SettingsError::UnknownName { .. }));
        is_setting || super::entries::NAMES.iter().any(|known| fold_name(known) == fold_name(name))
    }

    /// Whether a file is a lecture.
    #[cfg(all(feature = "cli", not(target_arch = "wasm32")))]
    pub(crate) fn is_lecture(source: &str) -> bool {
        DeTable::parse(&tidy_toml(source)).is_ok_and(|table| find_parts(table.get_ref()).is_some())
    }
}

/// The entries in the order of the file, so that its first error is reported.
fn read_entries(source: &str) -> Result<Vec<LocatedEntry>, ReadError> {
    let start = source.trim_start();
    if ["http://", "https://", "#v1.e"].iter().any(|link| start.starts_with(link)) && !start.contains(' ') {
        let why = "this is a link, not a scenario file: open it in a browser and save the run as a file";
        return Err(ScenarioError::at(source, source.len() - start.len()..source.len(), why).into());
    }

    let table = DeTable::parse(source).map_err(|error| syntax_error(source, &error))?;
    if let Some(span) = find_parts(table.get_ref()) {
        let why = "this is a lecture, not a scenario: drop it onto the web app, or present it with `raft-playground \
                   serve FILE`";
        return Err(ScenarioError::at(source, span, why).into());
    }

    // A newer format may have types of values that `flatten` refuses.
    if let Some(value) = table.get_ref().get("format")
        && let Some(format) = scalar(source, value)
    {
        parse_format(&format).map_err(|why| ScenarioError::at(source, value.span(), why))?;
    }

    let mut located = Vec::new();
    flatten(source, "", table.get_ref(), &mut located)?;
    located.sort_by_key(|located| located.name.start);
    Ok(located)
}

/// Locates an error of the TOML parser, and replaces its message with advice if the mistake is a common one.
fn syntax_error(source: &str, error: &toml::de::Error) -> ReadError {
    // Only the error about a name with too many dots has no place.
    let dots_in_name = |(_, line): &(_, &str)| line.split('=').next().map(|name| name.matches('.').count());
    let line_with_most_dots = || script_lines(source).max_by_key(dots_in_name).map(|(bytes, _)| bytes);
    let span = error.span().or_else(line_with_most_dots).unwrap_or(0..0);

    let message = error.message();
    let advice = misspelt_header(source, span.clone(), message)
        .or_else(|| unknown_escape(source, span.clone(), message))
        .or_else(|| cut_off_text(source, &span, message));
    ReadError { is_syntax: advice.is_none(), error: ScenarioError::at(source, span, advice.unwrap_or(message)) }
}

/// Advice for a file that ends inside a text of several lines, which is usually its script.
fn cut_off_text(source: &str, span: &Range<usize>, message: &str) -> Option<&'static str> {
    let is_at_end = span.end >= source.trim_end().len();
    let advice =
        "the file ends before the three quotes that close a text: add them, or get the file again if it is cut off";
    (is_at_end && message.starts_with("invalid multi-line")).then_some(advice)
}

/// An entry with the places of its name and its value in the file.
struct LocatedEntry {
    entry: Entry,
    name: Range<usize>,
    value: Range<usize>,
}

/// Collects the entries of a table and of the tables in it.
fn flatten(
    source: &str,
    prefix: &str,
    table: &DeTable<'_>,
    located: &mut Vec<LocatedEntry>,
) -> Result<(), ScenarioError> {
    for (key, value) in table {
        let name = format!("{prefix}{}", excerpt(key.get_ref()));
        let text = match value.get_ref() {
            DeValue::Table(table) => {
                flatten(source, &format!("{}.", excerpt(&name)), table, located)?;
                continue;
            }
            DeValue::Array(items)
                if items.iter().any(|item| item.get_ref().is_table()) && source[value.span()].starts_with("[[") =>
            {
                let why = format!("table headers in a scenario use single brackets: write `[{name}]`");
                return Err(ScenarioError::at(source, value.span(), why));
            }
            DeValue::Array(items) => join_list(source, key.get_ref(), items),
            DeValue::Integer(_) if matches!(fold_name(&name).as_str(), "title" | "story") => {
                source.get(value.span()).map(ToString::to_string)
            }
            _ => scalar(source, value),
        };

        let why = || {
            let is_pair = value.get_ref().as_array().is_some_and(|items| items.len() == 2);
            let range = if is_pair { ". Write a range as a string, such as \"150ms..300ms\"" } else { "" };
            format!("`{name}` cannot be a list: expected a string, a number, true or false{range}")
        };
        let text = text.ok_or_else(|| ScenarioError::at(source, value.span(), why()))?;
        let entry = Entry { name, value: text, is_text: value.get_ref().is_str() };
        located.push(LocatedEntry { entry, name: key.span(), value: value.span() });
    }
    Ok(())
}

/// A list as one text. `None` if this key takes no list, or if the list is nested.
fn join_list(source: &str, key: &str, items: &[toml::Spanned<DeValue<'_>>]) -> Option<String> {
    let separator = match fold_name(key).as_str() {
        "script" => "\n",
        "keywords" | "bug" | "log" => ", ",
        "members" => " ",
        _ => return None,
    };
    let texts: Vec<String> = items.iter().map(|item| scalar(source, item)).collect::<Option<_>>()?;
    Some(texts.join(separator))
}

/// A value as a text, unless it is a list or a table. A whole number is decimal, as JavaScript would print it.
fn scalar(source: &str, value: &toml::Spanned<DeValue<'_>>) -> Option<String> {
    let typed = || source.get(value.span()).map(ToString::to_string);
    match value.get_ref() {
        DeValue::String(text) => Some(text.to_string()),
        DeValue::Integer(number) => {
            i128::from_str_radix(number.as_str(), number.radix()).map_or_else(|_| typed(), |n| Some(n.to_string()))
        }
        DeValue::Array(_) | DeValue::Table(_) => None,
        _ => typed(),
    }
}

/// The place in the file of some bytes of a string. If escapes hide them, this is the whole string.
fn span_in_string(source: &str, span: Range<usize>, text: &str, bytes: Range<usize>) -> Range<usize> {
    let raw = source.get(span.clone()).unwrap_or_default();
    let line = &text[bytes.clone()];
    let offset = match raw.find(text) {
        Some(text_start) => Some(text_start + bytes.start),
        // The string has escapes, but this line may have none. Equal lines are told apart by counting them.
        None => {
            let earlier_copies = text[..bytes.start].matches(line).count();
            raw.match_indices(line).nth(earlier_copies).map(|(at, _)| at)
        }
    };
    match offset {
        Some(offset) => span.start + offset..span.start + offset + line.len(),
        None => span,
    }
}
