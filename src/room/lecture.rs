//! Reads a lecture file as `www/lecture/lecture-file.js` does, with the same sentences. `tests/lecture-files.json`
//! has the cases that both must pass.

use std::ops::Range;

use toml::Spanned;
use toml::de::{DeTable, DeValue};

use crate::scenario::{Line, Scenario, ScenarioError, ScriptAction, tidy_toml};
use crate::types::{did_you_mean, excerpt};

/// The lectures that come with the program, by their names.
pub(crate) const SHIPPED: [(&str, &str); 2] = [
    ("ten_minutes", include_str!("../../www/lecture/lectures/ten_minutes.toml")),
    ("in_practice", include_str!("../../www/lecture/lectures/in_practice.toml")),
];
/// The newest format that this version reads. `www/model/formats.js` has it, too.
const FORMAT: u8 = 1;
const MAX_PARTS: usize = 50;
const MAX_UNKNOWN_KEYS: usize = 5;
/// The first half of a split scene gets the letter, but these were released as second halves.
const SECOND_HALVES: [(&str, &str); 1] = [("leader_crash", "7a")];

type Value<'a> = Spanned<DeValue<'a>>;
/// A sentence about some bytes of the file.
pub(super) type Remark = (Range<usize>, String);

#[derive(Default)]
pub(super) struct Lecture {
    pub(super) title: String,
    pub(super) subtitle: String,
    pub(super) end: String,
    pub(super) parts: Vec<LecturePart>,
    /// What is ignored.
    pub(super) warnings: Vec<Remark>,
}

pub(super) struct LecturePart {
    pub(super) story: Story,
    /// Where the file names the story.
    pub(super) span: Range<usize>,
    /// Empty for the title of the story.
    pub(super) title: String,
    /// The IDs of scenes, such as `3` or `2a`.
    skip: Vec<String>,
    say: Vec<(String, String)>,
    note: Vec<(String, String)>,
    /// The lecture names neither its format nor an inserted scene, so its numbers mean scenes as they were before any
    /// was split. `www/lecture/origins.js` has the same rule.
    predates_inserted_scenes: bool,
}

#[derive(PartialEq)]
pub(super) enum Story {
    Named(String),
    /// A whole scenario file.
    Text(String),
}

/// Gives a remark the line of the file that it is about.
pub(super) fn locate(source: &str, (span, why): Remark) -> ScenarioError {
    ScenarioError::at(&tidy_toml(source), span, why).with_line_of(source)
}

impl Lecture {
    pub(super) fn parse(source: &str) -> Result<Lecture, Remark> {
        let source = tidy_toml(source);
        let table = DeTable::parse(&source).map_err(|error| {
            (error.span().unwrap_or(0..0), format!("This lecture cannot be read: {}.", error.message()))
        })?;
        let (file, mut warnings) = (Spanned::new(0..0, DeValue::Table(table.into_inner())), Vec::new());
        let [format, title, subtitle, end, part] =
            read_keys(&file, ["format", "title", "subtitle", "end", "part"], "this lecture", &mut warnings);
        format.map_or(Ok(()), check_format)?;
        let (parts, span) = (items(part), part.map_or(0..0, Spanned::span));
        if parts.is_empty() {
            return Err((
                span,
                "This lecture has no part. Write [[part]] and scenario = \"election\" below it.".into(),
            ));
        } else if parts.len() > MAX_PARTS {
            return Err((span, format!("This lecture has {} parts, the maximum is {MAX_PARTS}.", parts.len())));
        }
        let read = |(part, number)| LecturePart::parse(part, &format!("part {number}"), &mut warnings);
        let mut lecture = Lecture {
            title: read_text(title, "`title`")?,
            subtitle: read_text(subtitle, "`subtitle`")?,
            end: read_text(end, "`end`")?,
            parts: parts.iter().zip(1..).map(read).collect::<Result<_, _>>()?,
            warnings,
        };
        if format.is_none() && !lecture.parts.iter().any(LecturePart::names_inserted_scene) {
            lecture.parts.iter_mut().for_each(|part| part.predates_inserted_scenes = true);
        }
        Ok(lecture)
    }
}

fn check_format(value: &Value<'_>) -> Result<(), Remark> {
    let why = match scalar(value).and_then(|text| text.trim().parse::<f64>().ok()) {
        Some(format) if format > FORMAT.into() => {
            "A newer version of Raft Playground wrote this lecture, so update the program to open it.".to_string()
        }
        Some(format) if format >= 1.0 && format.fract() == 0.0 => return Ok(()),
        _ => format!("`format` must be the number of a version. Write format = {FORMAT}."),
    };
    Err((value.span(), why))
}

impl LecturePart {
    fn parse(table: &Value<'_>, place: &str, warnings: &mut Vec<Remark>) -> Result<LecturePart, Remark> {
        let [scenario, text, title, skip, say, note] =
            read_keys(table, ["scenario", "text", "title", "skip", "say", "note"], place, warnings);
        let span = scenario.or(text).unwrap_or(table).span();
        let exact = scenario.and_then(|name| name.get_ref().as_str()).unwrap_or_default();
        let typed = plain_name(exact);
        // Beside a text, only a name that needs no repair counts.
        let is_exact = exact.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
        let story = match (fold_name(&typed).filter(|_| is_exact || text.is_none()), text.map(Spanned::get_ref)) {
            (Some(name), _) => {
                let ignored = format!("`text` in {place} is ignored, because it names a scenario.");
                warnings.extend(text.map(|text| (text.span(), ignored)));
                Story::Named(name)
            }
            (None, Some(DeValue::String(text))) => Story::Text(text.to_string()),
            _ => {
                let cause = if typed.is_empty() { typed } else { format!(": “{}” is not a name", excerpt(&typed)) };
                let advice = "Write, for example: scenario = \"election\".";
                return Err((span, format!("The {place} of this lecture names no scenario{cause}. {advice}")));
            }
        };
        let scenes: Vec<String> = match skip.and_then(|skip| skip.get_ref().as_str()) {
            Some(list) => list.split(',').map(read_scene).collect(),
            None => items(skip).iter().map(|scene| read_scene(&scalar(scene).unwrap_or_default())).collect(),
        };
        if let Some(skip) = skip.filter(|_| !scenes.iter().all(|id| is_scene_id(id.strip_prefix('-').unwrap_or(id)))) {
            return Err((skip.span(), format!("`skip` in {place} must be a list of scene numbers, such as [2, 5].")));
        }
        Ok(LecturePart {
            story,
            span,
            title: read_text(title, &format!("`title` in {place}"))?,
            skip: scenes,
            say: read_texts(say, &format!("`say in {place}`"))?,
            note: read_texts(note, &format!("`note in {place}`"))?,
            predates_inserted_scenes: false,
        })
    }

    fn names_inserted_scene(&self) -> bool {
        let with_texts = self.say.iter().chain(&self.note).map(|(scene, _)| scene);
        self.skip.iter().chain(with_texts).any(|scene| is_inserted(scene))
    }

    /// For each scene, the number of the one that it was split from: the next numbered scene, or else the last one. None
    /// if each scene stands for itself, as in a story inside the lecture, which cannot have grown.
    fn origins(&self, ids: &[String]) -> Option<Vec<String>> {
        let Story::Named(story) = &self.story else { return None };
        let (mut number, last) = (0, ids.iter().filter(|id| !is_inserted(id)).count());
        let origin = |id: &String| {
            number += usize::from(!is_inserted(id));
            let is_first_half = is_inserted(id) && !SECOND_HALVES.contains(&(story, id));
            if is_first_half { last.min(number + 1) } else { number }.to_string()
        };
        (self.predates_inserted_scenes && last > 0).then(|| ids.iter().map(origin).collect())
    }

    /// Whether the scenes are not those of the story, so that its translations do not fit.
    pub(super) fn has_own_scenes(&self) -> bool {
        !self.skip.is_empty() || !self.say.is_empty()
    }

    pub(super) fn has_own_texts(&self) -> bool {
        !self.say.is_empty() || !self.note.is_empty()
    }

    /// Gives the scenario the sentences and notes of this part, and removes those of the scenes that it skips. Returns
    /// warnings about scenes that the scenario lacks.
    pub(super) fn edit(&self, scenario: &mut Scenario, place: &str) -> Vec<Remark> {
        let ids = scene_ids(scenario);
        let origins = self.origins(&ids);
        let (mut at, mut keeps_notes) = (0, true);
        for line in std::mem::take(&mut scenario.script) {
            match (&line.wait, &line.action) {
                (None, Some(ScriptAction::Say { name, text })) => {
                    let id = &origins.as_ref().unwrap_or(&ids)[at];
                    let own = |texts: &[(String, String)]| {
                        texts.iter().rfind(|(scene, _)| scene == id).map(|(_, text)| text.clone())
                    };
                    // The lecturer's sentence tells the whole origin, so it lasts through the later pieces.
                    let is_later_piece = origins.as_ref().is_some_and(|origins| origins[..at].last() == Some(id));
                    let is_told = is_later_piece && own(&self.say).is_some();
                    let is_shown = !is_told && !self.skip.contains(id);
                    let note = own(&self.note).filter(|note| !note.is_empty());
                    keeps_notes = is_shown && note.is_none();
                    if is_shown {
                        let one_line = |text: String| text.split_whitespace().collect::<Vec<_>>().join(" ");
                        let text = own(&self.say).map_or_else(|| text.clone(), one_line);
                        let actions = [
                            Some(ScriptAction::Say { name: name.clone(), text }),
                            note.map(one_line).map(ScriptAction::Note),
                        ];
                        let lines = actions.into_iter().filter(Option::is_some);
                        scenario.script.extend(lines.map(|action| Line { wait: None, action }));
                    }
                    at += 1;
                }
                (None, Some(ScriptAction::Note(_))) if !keeps_notes => {}
                _ => scenario.script.push(line),
            }
        }
        let known = match ids.first().zip(ids.last()) {
            Some((first, last)) => format!("the scenes {first} to {last}"),
            None => "no scenes".to_string(),
        };
        let scenes = |texts: &[(String, String)]| texts.iter().map(|(scene, _)| scene.clone()).collect();
        let warning = |(key, mut scenes): (&str, Vec<String>)| {
            scenes.retain(|scene| !ids.contains(scene));
            let typed = excerpt(&scenes.join(", ")).into_owned();
            let why = format!("Scene {typed} of `{key}` in {place} is ignored: its story has {known}.");
            (!scenes.is_empty()).then(|| (self.span.clone(), why))
        };
        let named = [("skip", self.skip.clone()), ("say", scenes(&self.say)), ("note", scenes(&self.note))];
        named.into_iter().filter_map(warning).collect()
    }
}

/// A scene that was inserted later has a name such as `2a`, and does not count.
fn scene_ids(scenario: &Scenario) -> Vec<String> {
    let (mut ids, mut number) = (Vec::new(), 0);
    for line in &scenario.script {
        if let (None, Some(ScriptAction::Say { name, .. })) = (&line.wait, &line.action) {
            let inserted = name.clone().filter(|name| is_scene_id(name) && is_inserted(name));
            number += usize::from(inserted.is_none());
            ids.push(inserted.unwrap_or_else(|| number.to_string()));
        }
    }
    ids
}

fn is_inserted(id: &str) -> bool {
    id.ends_with(char::is_alphabetic)
}

/// A name without `.toml`, and with ASCII in place of wide letters and of the ligatures that a PDF has.
fn plain_name(typed: &str) -> String {
    let narrow = |c: char| match c {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(c) - 0xfee0).unwrap_or(c),
        '\u{a0}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{3000}' => ' ',
        _ => c,
    };
    let name = typed.trim().chars().map(narrow).collect::<String>().replace('ﬁ', "fi").replace('ﬂ', "fl");
    let stem = name.rsplit_once('.').filter(|(_, end)| end.is_empty() || end.eq_ignore_ascii_case("toml"));
    stem.map_or(&*name, |(stem, _)| stem).to_string()
}

/// `Leader-Crash` as `leader_crash`. None if it has other characters than a name may have.
pub(super) fn fold_name(typed: &str) -> Option<String> {
    let name = typed.to_lowercase().replace([' ', '-'], "_");
    // On macOS, the name of a file can have an accent as a character of its own.
    let is_allowed = |c: char| c.is_alphanumeric() || matches!(c, '_' | '\u{300}'..='\u{36f}');
    (!name.is_empty() && name.chars().all(is_allowed)).then_some(name)
}

/// The keys and values of a table or a list, in the order of JavaScript: numbers first, then as in the file.
fn entries<'v, 'a>(value: &'v Value<'a>) -> Vec<(String, &'v Value<'a>)> {
    let mut entries: Vec<(String, _)> = match value.get_ref() {
        DeValue::Table(table) => table.iter().map(|(key, value)| (key.get_ref().to_string(), value)).collect(),
        DeValue::Array(list) => list.iter().enumerate().map(|(at, value)| (at.to_string(), value)).collect(),
        _ => Vec::new(),
    };
    let number = |key: &str| key.parse().ok().filter(|number: &u32| number.to_string() == key);
    entries.sort_by_key(|(key, value)| (number(key).unwrap_or(u32::MAX), value.span().start));
    entries
}

/// One value counts as a list of one.
fn items<'v, 'a>(value: Option<&'v Value<'a>>) -> &'v [Value<'a>] {
    value.map_or(&[], |value| value.get_ref().as_array().map_or(std::slice::from_ref(value), |list| list))
}

/// The values of the known keys of a table, in any letter case.
fn read_keys<'v, 'a, const N: usize>(
    table: &'v Value<'a>,
    names: [&str; N],
    place: &str,
    warnings: &mut Vec<Remark>,
) -> [Option<&'v Value<'a>>; N] {
    let mut known = names.map(|name| table.get_ref().get(name));
    for (typed, value) in entries(table) {
        match names.iter().position(|name| name.eq_ignore_ascii_case(&typed)) {
            Some(at) if names[at] == typed || known[at].is_none() => known[at] = Some(value),
            _ if warnings.len() < MAX_UNKNOWN_KEYS => {
                let end = Some(did_you_mean(&typed, names)).filter(|end| !end.is_empty()).unwrap_or(".".into());
                let why = format!("`{}` in {place} is ignored: expected {}{end}", excerpt(&typed), names.join(", "));
                warnings.push((value.span(), why));
            }
            _ => {}
        }
    }
    known
}

/// A number or a date counts as its text.
fn scalar(value: &Value<'_>) -> Option<String> {
    match value.get_ref() {
        DeValue::String(text) => Some(text.to_string()),
        DeValue::Integer(number) => Some(i128::from_str_radix(number.as_str(), number.radix()).ok()?.to_string()),
        DeValue::Float(number) => Some(number.as_str().parse::<f64>().ok()?.to_string()),
        DeValue::Boolean(switch) => Some(switch.to_string()),
        DeValue::Datetime(date) => Some(date.to_string()),
        DeValue::Array(_) | DeValue::Table(_) => None,
    }
}

fn read_text(value: Option<&Value<'_>>, name: &str) -> Result<String, Remark> {
    let Some(value) = value else { return Ok(String::new()) };
    scalar(value).ok_or_else(|| (value.span(), format!("{name} must be a text in quotation marks.")))
}

fn read_texts(texts: Option<&Value<'_>>, name: &str) -> Result<Vec<(String, String)>, Remark> {
    let Some(texts) = texts else { return Ok(Vec::new()) };
    let entries = entries(texts);
    if texts.get_ref().is_str() || !entries.iter().all(|(scene, _)| is_scene_id(&read_scene(scene))) {
        let why = format!("{name} must have scene numbers and texts, such as {{ 3 = \"A new leader.\" }}.");
        return Err((texts.span(), why));
    }
    let name = format!("Each value of {name}");
    entries.into_iter().map(|(scene, text)| Ok((read_scene(&scene), read_text(Some(text), &name)?))).collect()
}

/// ` 02A` as `2a`.
fn read_scene(typed: &str) -> String {
    let mut scene = typed.trim();
    while let [b'0', b'0'..=b'9', ..] = scene.as_bytes() {
        scene = &scene[1..];
    }
    scene.to_lowercase()
}

fn is_scene_id(scene: &str) -> bool {
    let number = scene.strip_suffix(|c: char| c.is_ascii_lowercase()).unwrap_or(scene);
    !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit())
}
