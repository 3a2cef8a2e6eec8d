//! The lecturer's own multiple-choice questions. Unlike an `ask` of a story, such a question brings its answer along.

use serde::Serialize;

use super::Remark;
use super::keys::{QUESTION_KEYS, read_keys, read_scene, read_text};
use super::right_choices::{LETTERS, RightChoices};
use super::values::{Value, items, scalar};

/// A question of a lecture. A room server stores this.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(serde::Deserialize))]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct LectureQuestion {
    /// The question.
    pub(crate) text: String,
    /// Whether one choice is right, or several.
    #[cfg_attr(test, ts(type = "'one' | 'several'"))]
    pub(crate) kind: String,
    /// All choices in their order.
    pub(crate) choices: Vec<LectureChoice>,
    /// The ID of the scene that it follows; empty for the end of its part.
    pub(crate) scene: String,
    /// The place of that scene among those that are shown, from 1; or 0 for the end.
    pub(crate) after: usize,
}

/// A choice of a lecture's question.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(not(target_arch = "wasm32"), derive(serde::Deserialize))]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct LectureChoice {
    /// Its letter.
    pub(crate) id: String,
    /// Its words.
    pub(crate) label: String,
    /// Whether the class should choose it.
    pub(crate) is_right: bool,
    /// Why; can be empty.
    pub(crate) reason: String,
}

/// The questions of a part. A wrong one is left out with a warning, so that the lecture still opens.
pub(super) fn read_questions(
    source: &str,
    questions: Option<&Value<'_>>,
    part: &str,
    warnings: &mut Vec<Remark>,
) -> Vec<LectureQuestion> {
    let mut read = Vec::new();
    for (table, number) in items(questions).iter().zip(1_usize..) {
        let place = format!("question {number} of {part}");
        match read_question(source, table, &place, warnings) {
            Ok(question) => read.push(question),
            Err((span, why)) => warnings.push((span, format!("Skipped {place}: {why}"))),
        }
    }
    read
}

/// Reads one `[[part.question]]`. An error is the end of a sentence that says why the question is left out.
fn read_question(
    source: &str,
    table: &Value<'_>,
    place: &str,
    warnings: &mut Vec<Remark>,
) -> Result<LectureQuestion, Remark> {
    let wrong = |why: &str| Err((table.span(), why.to_string()));
    if !table.get_ref().is_table() {
        return wrong("write [[part.question]], with `text`, `choices` and `right` below it.");
    }

    let [text, choices, right, why, scene] = read_keys(table, QUESTION_KEYS, place, warnings);
    let texts = |list, name| -> Result<Vec<String>, Remark> {
        items(list).iter().map(|item| read_text(source, Some(item), name)).collect()
    };
    let text = read_text(source, text, "`text`")?;
    let labels = texts(choices, "each choice")?;
    let reasons = texts(why, "each reason")?;
    let right_values = texts(right, "`right`")?;

    let is_blank = |text: &String| text.trim().is_empty();
    if is_blank(&text) {
        return wrong("it needs a `text`, such as text = \"Who leads?\".");
    }
    if !(2..=LETTERS.len()).contains(&labels.len()) || labels.iter().any(is_blank) {
        return wrong("it needs 2 to 8 non-empty `choices`, such as choices = [\"Yes\", \"No\"].");
    }

    let marked = RightChoices::read(&right_values, &labels).map_err(|why| (table.span(), why))?;
    if reasons.len() > 1 && reasons.len() != labels.len() {
        return wrong("`why` must be a single string, or a list with one string per choice.");
    }
    if let Some(why) = &marked.warning {
        warnings.push((right.unwrap_or(table).span(), format!("`right` in {place} {why}")));
    }

    let choice = |(at, label)| LectureChoice {
        id: String::from(LETTERS[at]),
        label,
        is_right: marked.positions.contains(&at),
        // A single reason serves all choices.
        reason: reasons.get(at).or(reasons.first()).cloned().unwrap_or_default(),
    };
    let choices: Vec<_> = labels.into_iter().enumerate().map(choice).collect();
    let kind = if choices.iter().filter(|choice| choice.is_right).count() == 1 { "one" } else { "several" };

    let scene = match scene {
        // A list or a table becomes an ID that no scene has, which later causes a warning.
        Some(scene) => read_scene(&scalar(scene).unwrap_or("?".into())),
        None => String::new(),
    };
    // `LecturePart::edit` sets `after`, once the story is known.
    Ok(LectureQuestion { text, kind: kind.to_string(), choices, scene, after: 0 })
}

#[cfg(test)]
mod tests {
    use crate::scenario::Scenario;
    use crate::story::lecture::Lecture;

    const QUESTION: &str = "text = 'How many?'\nchoices = [3.10, '3', 'All']\nright = 'b'\n";

    fn parse(questions: &[String]) -> Lecture {
        let questions: String = questions.iter().map(|keys| format!("[[part.question]]\n{keys}\n")).collect();
        Lecture::parse(&format!("format = 1\n[[part]]\nscenario = 'x'\nskip = [1, 3]\n{questions}")).expect("a lecture")
    }

    #[test]
    fn a_question_has_lettered_choices_and_one_reason_or_one_for_each() {
        let several = QUESTION.replace("'b'", "['A, a', 'all']") + "why = ['One.', 'Two.', 'Three.']";
        let lecture = parse(&[format!("{QUESTION}why = 'So.'"), several]);
        let told = lecture.parts[0].questions.iter().map(|question| {
            let choices =
                question.choices.iter().map(|it| format!("{} {} {} {}", it.id, it.label, it.is_right, it.reason));
            format!("{}: {}", question.kind, choices.collect::<Vec<_>>().join(" "))
        });
        let expected = [
            "one: A 3.10 false So. B 3 true So. C All false So.",
            "several: A 3.10 true One. B 3 false Two. C All true Three.",
        ];
        assert_eq!((told.collect::<Vec<_>>(), lecture.warnings), (expected.map(String::from).to_vec(), vec![]));
    }

    #[test]
    fn a_wrong_question_is_left_out_and_the_others_stay() {
        for (old, new, why) in [
            ("'How many?'", "' '", "it needs a `text`"),
            ("3.10, '3', ", "", "it needs 2 to 8 non-empty `choices`"),
            ("3.10", "1, 2, 3, 4, 5, 6, 7", "it needs 2 to 8 non-empty `choices`"),
            ("'All'", "''", "it needs 2 to 8 non-empty `choices`"),
            ("'All'", "['All']", "each choice must be a string"),
            ("'b'", "3", "`right` needs the letter of each correct choice, from A to C,"),
            ("'b'", "'D'", "`right` needs the letter"),
            ("right = 'b'", "", "`right` needs the letter"),
            ("'b'", "'b'\nwhy = ['One.', 'Two.']", "`why` must be a single string"),
        ] {
            let lecture = parse(&[QUESTION.replace(old, new), QUESTION.into()]);
            let start = format!("Skipped question 1 of part 1: {why}");
            assert!(matches!(&lecture.warnings[..], [(_, only)] if only.starts_with(&start)), "{:?}", lecture.warnings);
            assert_eq!(lecture.parts[0].questions.len(), 1);
        }
    }

    #[test]
    fn a_question_follows_the_scene_that_shows_its_moment() {
        let scenes = ["1", "2", "3", "'3A'", "4", "9"].map(|scene| format!("{QUESTION}scene = {scene}"));
        let mut part = parse(&[&scenes[..], &[QUESTION.into()]].concat()).parts.remove(0);
        let story = "script = ['say \"A\"', 'say \"B\"', 'say \"C\"', 'say 3a \"D\"', 'say \"E\"']";
        let warnings = part.edit(&mut Scenario::parse(story).expect("a story"), "part 1");
        assert_eq!(part.questions.iter().map(|question| question.after).collect::<Vec<_>>(), [1, 1, 1, 2, 3, 0, 0]);
        assert!(matches!(&warnings[..], [(_, only)] if only.starts_with("Scene 9 in `question` of part 1 is ignored")));
    }
}
