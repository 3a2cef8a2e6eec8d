//! Reads a lecture file and its parts, and says what is wrong with them.
//!
//! `source` is the text of the file, and `place` is how a message refers to the table that is being read, such as
//! `part 2`. A [`Remark`] is a message with the bytes of the file that it is about.

use toml::Spanned;
use toml::de::{DeTable, DeValue};

use super::keys::{LECTURE_KEYS, PART_KEYS, read_keys, read_scene, read_text};
use super::questions::read_questions;
use super::slide::SlideKeys;
use super::values::{Value, entries, items, plain_decimal, scalar};
use super::{FORMAT, Lecture, LectureError, LecturePart, Remark, SceneChanges, Slide, Story};
use crate::scenario::{backslash_warnings, misspelt_header, tidy_toml, unknown_escape};
use crate::story::script_scenes::{is_inserted, is_scene_id};
use crate::types::{did_you_mean, excerpt};

/// The page fetches the stories of all parts at once. `www/teaching/lecture/lecture-file.js` has this limit, too.
const MAX_PARTS: usize = 50;
const TEXTS_EXAMPLE: &str = "such as { 3 = \"A new leader.\" }";

/// Whether a text has parts, even if a mistake elsewhere keeps it from being TOML.
#[cfg(target_arch = "wasm32")]
pub(crate) fn is_meant_as_lecture(source: &str) -> bool {
    let source = tidy_toml(source);
    let (table, _errors) = DeTable::parse_recoverable(&source);
    crate::scenario::find_parts(table.get_ref()).is_some()
}

impl Lecture {
    /// Reads a lecture file. What it ignores in the file becomes a warning of the lecture.
    pub(crate) fn parse(source: &str) -> Result<Lecture, LectureError> {
        let source = tidy_toml(source);
        let table = DeTable::parse(&source).map_err(|error| {
            let span = error.span().unwrap_or(0..0);
            let message = error.message();
            let advice = misspelt_header(&source, span.clone(), message);
            let why = advice.or_else(|| unknown_escape(&source, span.clone(), message)).unwrap_or(message);
            LectureError::NotToml((span, why.to_string()))
        })?;
        let file = Spanned::new(0..0, DeValue::Table(table.into_inner()));
        let mut warnings = Vec::new();
        let [format, title, subtitle, end, part] = read_keys(&file, LECTURE_KEYS, "this lecture", &mut warnings);
        if let Some(format) = format {
            check_format(format)?;
        }
        let parts = items(part);
        let span = part.map_or(0..0, Spanned::span);
        if parts.is_empty() {
            let why = "This lecture has no parts. Add a [[part]] line, with scenario = \"election\" below it.";
            return Err((span, why.to_string()).into());
        }
        if parts.len() > MAX_PARTS {
            let why = format!("This lecture has too many parts ({}). The limit is {MAX_PARTS}.", parts.len());
            return Err((span, why).into());
        }
        let read = |(part, number)| LecturePart::parse(&source, part, &format!("part {number}"), &mut warnings);
        let mut lecture = Lecture {
            title: read_text(&source, title, "`title`")?,
            subtitle: read_text(&source, subtitle, "`subtitle`")?,
            end: read_text(&source, end, "`end`")?,
            parts: parts.iter().zip(1..).map(read).collect::<Result<_, _>>()?,
            warnings,
        };
        lecture.warnings.extend(backslash_warnings(&source).into_iter().map(|(span, why)| (span, why + ".")));

        // A lecture that names neither its format nor a scene such as `2a` may be from before scenes were split.
        if format.is_none() && !lecture.parts.iter().any(LecturePart::names_inserted_scene) {
            lecture.parts.iter_mut().for_each(|part| part.predates_inserted_scenes = true);
        }
        Ok(lecture)
    }
}

/// Fails unless `format` is a version that this release reads. Stored lectures rely on other spellings of the number,
/// such as `"1"`, `1.0` and `true`.
fn check_format(value: &Value<'_>) -> Result<(), LectureError> {
    let text =
        if value.get_ref().as_bool() == Some(true) { "1".to_string() } else { scalar(value).unwrap_or_default() };
    match plain_decimal(text.trim()).and_then(|number| number.parse::<u128>().ok()) {
        Some(format) if format > FORMAT.into() => Err(LectureError::Newer(value.span())),
        Some(1..) => Ok(()),
        _ => Err((value.span(), "`format` must be a version number. Write format = 1.".to_string()).into()),
    }
}

impl LecturePart {
    fn names_inserted_scene(&self) -> bool {
        self.ids().into_iter().flat_map(|(_, ids)| ids).any(is_inserted)
    }

    /// Reads one `[[part]]`. `place` is how messages refer to it, such as `part 2`.
    fn parse(source: &str, table: &Value<'_>, place: &str, warnings: &mut Vec<Remark>) -> Result<LecturePart, Remark> {
        let [scenario, text, slide, title, skip, skip_questions, say, note, question, diagram, answer] =
            read_keys(table, PART_KEYS, place, warnings);
        let story_key = scenario.or(text);
        let slide_key = slide.or(diagram);
        let span = story_key.or(slide_key).unwrap_or(table).span();

        let mut changes = SceneChanges::default();
        let story = if slide_key.is_some() && story_key.is_none() {
            for (key, value) in [("skip", skip), ("skip_questions", skip_questions), ("say", say)] {
                if let Some(value) = value {
                    warnings.push((value.span(), format!("`{key}` in {place} is ignored: a slide has no scenes.")));
                }
            }
            Story::Slide(Slide::parse(source, SlideKeys { slide, diagram, note, answer }, place, warnings)?)
        } else {
            let story = read_story(table, scenario, text, place, warnings).map_err(|why| (span.clone(), why))?;
            for (key, value) in [("slide", slide), ("diagram", diagram), ("answer", answer)] {
                let Some(value) = value else { continue };
                let why = format!(
                    "`{key}` in {place} is ignored because that part already has a story: add [[part]] above the slide."
                );
                warnings.push((value.span(), why));
            }
            changes = SceneChanges {
                skip: read_scenes(skip, "skip", place)?,
                skip_questions: read_scenes(skip_questions, "skip_questions", place)?,
                say: read_texts(source, say, "say", place, warnings)?,
                note: read_texts(source, note, "note", place, warnings)?,
                has_list: [say, note].iter().flatten().any(|texts| texts.get_ref().is_array()),
            };
            story
        };

        let title = read_text(source, title, &format!("`title` in {place}"))?;
        let mut questions = read_questions(source, question, place, warnings);
        if let Story::Slide(_) = story {
            for question in questions.iter_mut().filter(|question| !question.scene.is_empty()) {
                question.scene.clear();
                let why = format!("`scene` of a question in {place} is ignored: a slide has no scenes.");
                warnings.push((span.clone(), why));
            }
        }

        Ok(LecturePart {
            story,
            span,
            title,
            changes,
            questions,
            spoiled_questions: Vec::new(),
            predates_inserted_scenes: false,
        })
    }
}

/// The story of a part, from the values of its keys `scenario` and `text`. If it has both, the name wins.
fn read_story(
    part: &Value<'_>,
    scenario: Option<&Value<'_>>,
    text: Option<&Value<'_>>,
    place: &str,
    warnings: &mut Vec<Remark>,
) -> Result<Story, String> {
    let typed = scenario.and_then(|name| name.get_ref().as_str()).unwrap_or_default();
    let cleaned = plain_name(typed);
    // A name such as `Leader-Crash.toml` is repaired, but only one that needs no repair wins over a `text`.
    let needs_repair = !typed.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    let may_use_name = text.is_none() || !needs_repair;
    if may_use_name && let Some(name) = fold_name(&cleaned) {
        if let Some(text) = text {
            warnings
                .push((text.span(), format!("`text` in {place} is ignored because that part also names a scenario.")));
        }
        return Ok(Story::Named(name));
    }
    if let Some(DeValue::String(text)) = text.map(Spanned::get_ref) {
        return Ok(Story::Text(text.to_string()));
    }

    // TOML reads the header `[part.1]` as a table under the key `1`.
    let has_numbered_header = entries(part).iter().any(|(key, value)| is_scene_id(key) && value.get_ref().is_table());
    if has_numbered_header {
        return Err("Part headers can't be numbered. Begin each part with [[part]].".to_string());
    }
    if let Some(advice) = misspelled_story_key(part) {
        return Err(format!("Missing scenario in {place} of this lecture, which has {advice}"));
    }
    let cause =
        if cleaned.is_empty() { String::new() } else { format!(": “{}” is not a valid name", excerpt(&cleaned)) };
    let advice = "Add a line such as scenario = \"election\".";
    Err(format!("Missing scenario in {place} of this lecture{cause}. {advice}"))
}

/// If an unknown key of a part resembles one that says what the part shows: the end of a sentence that suggests it.
fn misspelled_story_key(part: &Value<'_>) -> Option<String> {
    entries(part).into_iter().find_map(|(key, _)| {
        let is_known = PART_KEYS.iter().any(|known| known.eq_ignore_ascii_case(&key));
        let suggestion = did_you_mean(&key, ["scenario", "text", "slide", "diagram"]);
        (!is_known && !suggestion.is_empty()).then(|| format!("the unknown key `{}`{suggestion}", excerpt(&key)))
    })
}

/// The scenes in `skip` or `skip_questions`, which may be a list, a single scene, or a text such as `"2, 5"`.
fn read_scenes(value: Option<&Value<'_>>, key: &str, place: &str) -> Result<Vec<String>, Remark> {
    let Some(value) = value else { return Ok(Vec::new()) };
    let scenes: Vec<String> = match value.get_ref().as_str() {
        Some(list) => list.split(',').map(read_scene).collect(),
        None => items(Some(value)).iter().map(|scene| read_scene(&scalar(scene).unwrap_or_default())).collect(),
    };
    // A negative number passes here, and later gets the warning for a scene that the story lacks.
    let are_all_ids = scenes.iter().all(|id| is_scene_id(id.strip_prefix('-').unwrap_or(id)));
    if !are_all_ids {
        return Err((value.span(), format!("`{key}` in {place} must be a list of scene numbers, such as [2, 5].")));
    }
    Ok(scenes)
}

/// A name without `.toml`, and with ASCII in place of wide letters and of the ligatures that a PDF has.
fn plain_name(typed: &str) -> String {
    let narrow = |c: char| match c {
        // The full-width forms of ASCII.
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(c) - 0xfee0).unwrap_or(c),
        // Spaces of other widths, and no-break spaces.
        '\u{a0}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{3000}' => ' ',
        _ => c,
    };
    let name = typed.trim().chars().map(narrow).collect::<String>().replace('ﬁ', "fi").replace('ﬂ', "fl");
    let stem = name.rsplit_once('.').filter(|(_, end)| end.is_empty() || end.eq_ignore_ascii_case("toml"));
    stem.map_or(&*name, |(stem, _)| stem).to_string()
}

/// `Leader-Crash` as `leader_crash`. None if it has other characters than a name may have.
pub(crate) fn fold_name(typed: &str) -> Option<String> {
    let name = typed.to_lowercase().replace([' ', '-'], "_");
    // On macOS, the name of a file can have an accent as a character of its own.
    let is_allowed = |c: char| c.is_alphanumeric() || matches!(c, '_' | '\u{300}'..='\u{36f}');
    (!name.is_empty() && name.chars().all(is_allowed)).then_some(name)
}

/// Reads the table under `key`, which is `say` or `note`, as pairs of a scene ID and a text.
fn read_texts(
    source: &str,
    texts: Option<&Value<'_>>,
    key: &str,
    place: &str,
    warnings: &mut Vec<Remark>,
) -> Result<Vec<(String, String)>, Remark> {
    let Some(texts) = texts else { return Ok(Vec::new()) };
    let entries = entries(texts);
    let name = format!("`{key}` in {place}");
    let expected = format!("must map scene numbers to strings, {TEXTS_EXAMPLE}.");
    if let Some((scene, text)) = entries.iter().find(|(scene, _)| !is_scene_id(&read_scene(scene))) {
        // In TOML, every key below the header `[part.say]` belongs to that table, even one that is meant for the part.
        let is_misplaced_key = LECTURE_KEYS.iter().chain(&PART_KEYS).any(|known| known.eq_ignore_ascii_case(scene));
        let why = if is_misplaced_key {
            format!("`{scene}` is inside {name}. Move it above [part.{key}].")
        } else {
            format!("{name} {expected}")
        };
        return Err((text.span(), why));
    }
    let warning = match texts.get_ref() {
        DeValue::Table(_) => None,
        DeValue::Array(list) if list.is_empty() => None,
        DeValue::Array(list) if list.iter().any(|item| item.get_ref().is_table()) => {
            return Err((texts.span(), format!("{name} is a list of tables. Write a single table, {TEXTS_EXAMPLE}.")));
        }
        // Stored lectures rely on a list being counted from scene 0.
        DeValue::Array(_) => Some(format!(
            "{name} is a list, so its first item is ignored and its second applies to scene 1: use a table of scene \
             numbers and strings, {TEXTS_EXAMPLE}."
        )),
        DeValue::String(_) => return Err((texts.span(), format!("{name} {expected}"))),
        _ => Some(format!("{name} is ignored: it {expected}")),
    };
    warnings.extend(warning.map(|why| (texts.span(), why)));
    let name = format!("Each value of {name}");
    entries.into_iter().map(|(scene, text)| Ok((read_scene(&scene), read_text(source, Some(text), &name)?))).collect()
}
