//! Slides: parts that have a few lines of text in place of a story.

use serde::Serialize;
use toml::de::DeTable;

use super::Remark;
use super::keys::read_text;
use super::values::{Value, items};
use crate::scenario::tidy_toml;

const BULLET: &str = "- ";
/// The pages make the letters smaller until a slide fits. Up to these limits, a hall can still read them.
/// `www/teaching/lecture/slide-editor.js` has them, too.
const MAX_LINES: usize = 12;
const MAX_CHARACTERS: usize = 800;

/// What a slide has besides the title of its part. A room server stores this.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(serde::Deserialize))]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Slide {
    /// Its lines, without empty ones and without indentation.
    pub(crate) text: String,
    /// For the presenter; can be empty.
    pub(crate) note: String,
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
    /// Reads the keys `slide` and `note` of a part. `slide` can also be a list of lines.
    pub(super) fn parse(
        source: &str,
        slide: &Value<'_>,
        note: Option<&Value<'_>>,
        place: &str,
        warnings: &mut Vec<Remark>,
    ) -> Result<Slide, Remark> {
        let mut lines = Vec::new();
        for item in items(Some(slide)) {
            let typed = read_text(source, Some(item), &format!("`slide` in {place}"))?;
            lines.extend(typed.lines().map(str::trim).filter(|line| !line.is_empty()).map(String::from));
        }
        let text = lines.join("\n");

        let characters = text.chars().count();
        if lines.len() > MAX_LINES || characters > MAX_CHARACTERS {
            let length = if lines.len() == 1 { "1 line".to_string() } else { format!("{} lines", lines.len()) };
            let why = format!(
                "The text on the slide in {place} may be too small to read: it has {length} and {characters} \
                 characters. Split it into slides of at most {MAX_LINES} lines and {MAX_CHARACTERS} characters."
            );
            warnings.push((slide.span(), why));
        }

        let note = read_text(source, note, &format!("`note` of the slide in {place}"))?;
        Ok(Slide { text, note })
    }

    pub(crate) fn lines(&self) -> Vec<SlideLine> {
        let read = |line: &str| match line.strip_prefix(BULLET) {
            Some(words) => SlideLine { text: words.trim_start().to_string(), is_bullet: true },
            None => SlideLine { text: line.to_string(), is_bullet: false },
        };
        self.text.lines().map(read).collect()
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
    fn only_prose_is_pointed_to_slides() {
        assert!(advice_for_prose("Election Safety: at most one leader.").contains("`slide`"));
        assert_eq!(advice_for_prose("num_nodes = 99"), "");
        assert_eq!(advice_for_prose("script = '''\nsay \"Unfinished"), "");
    }
}
