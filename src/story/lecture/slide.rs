//! Slides: parts that have a few lines of text, and perhaps a diagram, in place of a story.

use serde::Serialize;
use toml::de::DeTable;

use super::Remark;
use super::keys::{list_expected, read_text};
use super::values::{Value, items};
use crate::scenario::tidy_toml;

const BULLET: &str = "- ";
/// The pages make the letters smaller until a slide fits. Up to these limits, a hall can still read them.
/// `www/teaching/lecture/slide-editor.js` has them, too.
const MAX_LINES: usize = 12;
const MAX_CHARACTERS: usize = 800;

/// The built-in diagrams, by their names in a file. `www/teaching/diagrams/` draws them.
const DIAGRAMS: [(&str, SlideDiagram); 3] =
    [("roles", SlideDiagram::Roles), ("rpcs", SlideDiagram::Rpcs), ("majorities", SlideDiagram::Majorities)];

/// A built-in diagram that a slide can show.
#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(serde::Deserialize))]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub(crate) enum SlideDiagram {
    /// The three roles and their transitions.
    Roles,
    /// The fields of RequestVote and AppendEntries.
    Rpcs,
    /// The overlapping majorities behind Leader Completeness.
    Majorities,
}

/// The values of the keys of a part that make up its slide.
pub(super) struct SlideKeys<'v, 'a> {
    pub(super) slide: Option<&'v Value<'a>>,
    pub(super) diagram: Option<&'v Value<'a>>,
    pub(super) note: Option<&'v Value<'a>>,
    pub(super) answer: Option<&'v Value<'a>>,
}

/// What a slide has besides the title of its part. A room server stores this, and derives a lecture's ID from it.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(serde::Deserialize))]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Slide {
    /// Its lines, without empty ones and without indentation.
    pub(crate) text: String,
    /// For the presenter; can be empty.
    pub(crate) note: String,
    /// It is shown beside the text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) diagram: Option<SlideDiagram>,
    /// The answer to what the slide asks, for the presenter and for a handout with answers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) answer: Option<String>,
}

/// A paragraph or a bullet of a slide.
#[derive(PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct SlideLine {
    /// Its words. Inline code keeps its backticks, because a page first translates the line as a whole.
    text: String,
    /// Whether the file has `- ` before it.
    is_bullet: bool,
}

impl Slide {
    /// Reads the keys of a part that has no story.
    pub(super) fn parse(
        source: &str,
        SlideKeys { slide, diagram, note, answer }: SlideKeys<'_, '_>,
        place: &str,
        warnings: &mut Vec<Remark>,
    ) -> Result<Slide, Remark> {
        let lines = read_lines(source, slide, &format!("`slide` in {place}"))?;
        let text = lines.join("\n");

        let characters = text.chars().count();
        let is_too_long = lines.len() > MAX_LINES || characters > MAX_CHARACTERS;
        if is_too_long && let Some(slide) = slide {
            let length = if lines.len() == 1 { "1 line".to_string() } else { format!("{} lines", lines.len()) };
            let why = format!(
                "The text on the slide in {place} may be too small to read: it has {length} and {characters} \
                 characters. Split it into slides of at most {MAX_LINES} lines and {MAX_CHARACTERS} characters."
            );
            warnings.push((slide.span(), why));
        }

        let note = read_text(source, note, &format!("`note` of the slide in {place}"))?;
        let diagram = diagram.and_then(|name| read_diagram(name, place, warnings));
        let answer = answer.and_then(|text| read_answer(source, text, place, warnings));
        Ok(Slide { text, note, diagram, answer })
    }

    /// The oldest format of a lecture that can have this slide.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn oldest_format(&self) -> u64 {
        if self.diagram.is_some() || self.answer.is_some() { 3 } else { 2 }
    }

    /// What the presenter reads.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn notes(&self) -> Vec<String> {
        let note = (!self.note.is_empty()).then_some(&self.note);
        note.into_iter().chain(&self.answer).cloned().collect()
    }

    pub(crate) fn lines(&self) -> Vec<SlideLine> {
        let read = |line: &str| match line.strip_prefix(BULLET) {
            Some(words) => SlideLine { text: words.trim_start().to_string(), is_bullet: true },
            None => SlideLine { text: line.to_string(), is_bullet: false },
        };
        self.text.lines().map(read).collect()
    }
}

/// The lines of a text, or of a list of texts, without empty ones and without indentation.
fn read_lines(source: &str, value: Option<&Value<'_>>, name: &str) -> Result<Vec<String>, Remark> {
    let mut lines = Vec::new();
    for item in items(value) {
        let typed = read_text(source, Some(item), name)?;
        lines.extend(typed.lines().map(str::trim).filter(|line| !line.is_empty()).map(String::from));
    }
    Ok(lines)
}

// Earlier releases ignored `diagram` and `answer` with a warning. Their lectures must still open, whatever the values.

fn read_diagram(value: &Value<'_>, place: &str, warnings: &mut Vec<Remark>) -> Option<SlideDiagram> {
    let typed = value.get_ref().as_str().unwrap_or_default().trim();
    if let Some((_, diagram)) = DIAGRAMS.iter().find(|(name, _)| name.eq_ignore_ascii_case(typed)) {
        return Some(*diagram);
    }
    let expected = list_expected(typed, &DIAGRAMS.map(|(name, _)| name));
    warnings.push((
        value.span(),
        format!("`diagram` in {place} must name one built-in diagram, and is ignored: {expected}"),
    ));
    None
}

fn read_answer(source: &str, value: &Value<'_>, place: &str, warnings: &mut Vec<Remark>) -> Option<String> {
    match read_lines(source, Some(value), &format!("`answer` in {place} is ignored: it")) {
        Ok(lines) => (!lines.is_empty()).then(|| lines.join("\n")),
        Err(warning) => {
            warnings.push(warning);
            None
        }
    }
}

/// What to add to the error about a part's `text` that is no scenario. Empty unless it looks like prose.
pub(crate) fn advice_for_prose(text: &str) -> &'static str {
    let is_meant_as_scenario = text.contains("script =") || DeTable::parse(&tidy_toml(text)).is_ok();
    if is_meant_as_scenario {
        return "";
    }
    "\n`text` must contain a whole scenario file. To show a page of text, use `slide` instead."
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::story::lecture::{Lecture, Story};

    /// The slide of a lecture whose only part has these keys, and the warnings.
    fn read(keys: &str) -> (Slide, Vec<String>) {
        let mut lecture = Lecture::parse(&format!("format = 2\n[[part]]\n{keys}")).expect("a lecture");
        let Story::Slide(slide) = lecture.parts.remove(0).story else { panic!("no slide: {keys}") };
        (slide, lecture.warnings.into_iter().map(|(_, why)| why).collect())
    }

    #[test]
    fn only_a_hyphen_and_a_space_make_a_bullet() {
        let (slide, _) = read("slide = '''\r\n  <b>One</b>\r\n\r\n  -   `two`\r\n-3 is *less*\r\n'''");
        let line = |text: &str, is_bullet| SlideLine { text: text.to_string(), is_bullet };
        assert_eq!(slide.lines(), [line("<b>One</b>", false), line("`two`", true), line("-3 is *less*", false)]);
    }

    #[test]
    fn a_list_of_lines_is_the_same_as_one_text() {
        assert_eq!(read("slide = ['One', '- two']"), read("slide = \"One\\n- two\""));
        assert_eq!(read("slide = ''\nanswer = ['One', 'Two']").0.answer.as_deref(), Some("One\nTwo"));
    }

    #[test]
    fn a_slide_beyond_the_limits_stays_whole_and_gets_a_warning() {
        for (unit, limit) in [("x\n", MAX_LINES), ("ü", MAX_CHARACTERS)] {
            let slide_of = |count| read(&format!("slide = '''{}'''", unit.repeat(count)));
            let (_, warnings) = slide_of(limit);
            assert_eq!(warnings, [""; 0]);
            let (slide, warnings) = slide_of(limit + 1);
            assert_eq!(slide.text, unit.repeat(limit + 1).trim());
            assert!(matches!(&warnings[..], [only] if only.contains("at most 12 lines and 800 characters")));
        }
    }

    #[test]
    fn a_diagram_needs_no_text_and_its_name_may_have_any_case() {
        let (slide, warnings) = read("diagram = ' RPCs'");
        assert_eq!((&*slide.text, slide.diagram, warnings), ("", Some(SlideDiagram::Rpcs), vec![]));
    }

    #[test]
    fn a_wrong_diagram_or_answer_leaves_the_rest_of_the_slide() {
        let ignored =
            "`diagram` in part 1 must name one built-in diagram, and is ignored: expected roles, rpcs, majorities";
        for (key, warning) in [
            ("diagram = 'role'", format!("{ignored}. Did you mean `roles`?")),
            ("diagram = 'photo.png'", format!("{ignored}.")),
            ("diagram = ['roles', 'rpcs']", format!("{ignored}.")),
            (
                "answer = { a = 1 }",
                "`answer` in part 1 is ignored: it must be a string in quotation marks.".to_string(),
            ),
        ] {
            assert_eq!(read(&format!("slide = 'One'\n{key}")), (read("slide = 'One'").0, vec![warning]));
        }
    }

    #[test]
    fn only_prose_is_pointed_to_slides() {
        assert!(advice_for_prose("Election Safety: at most one leader.").contains("`slide`"));
        assert_eq!(advice_for_prose("num_nodes = 99"), "");
        assert_eq!(advice_for_prose("script = '''\nsay \"Unfinished"), "");
    }
}
