//! The scenarios and lectures that were applied to a room server, each with all its revisions.
//!
//! The ID of a revision is the SHA-256 of its canonical form. For a scenario that is the file as this version prints
//! it, and for a lecture a file that contains all its scenarios in this form. So a revision never depends on another
//! one.
//!
//! That form changes with our releases, since it names the newest format and contains the shipped stories. An upgrade
//! is no change of the user's, so a stored ID doesn't decide whether a file has changed. Instead this version reads the
//! stored file again, and compares the two readings. A new room also gets that fresh reading.
//!
//! An upgrade doesn't change the rules of a stored file either. If it names no format, it is read in the one that was
//! the newest when it was applied, until the user changes it.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use toml::de::DeTable;

use super::notice::{Notice, notice};
use super::wire::{self, Applied, DefinitionKind as Kind, File, RoomState, Shipped, Source};
use crate::playground::settings::TomlString;
use crate::scenario::{self, FORMAT, Run, Scenario, ScenarioError, ScriptAction};
use crate::sim::{unquote, without_comment};
use crate::story::lecture::{self, Lecture, LectureQuestion, Remark, Slide, Story, fold_name};
use crate::types::{did_you_mean, excerpt};

const MB: usize = 1 << 20;
/// The lectures that come with the program, by their names.
const SHIPPED_LECTURES: [(&str, &str); 4] = [
    ("ten_minutes", include_str!("../../../www/teaching/lecture/lectures/ten_minutes.toml")),
    ("in_practice", include_str!("../../../www/teaching/lecture/lectures/in_practice.toml")),
    ("how_raft_works", include_str!("../../../www/teaching/lecture/lectures/how_raft_works.toml")),
    ("building_on_raft", include_str!("../../../www/teaching/lecture/lectures/building_on_raft.toml")),
];
/// Of a file, and of a lecture with its scenarios. A room saves its program with each step.
const MAX_BYTES: usize = MB;
/// Of one `apply`. Even if JSON takes six bytes for each of these, they fit into one message of a presenter.
const MAX_APPLY_BYTES: usize = 2 * MB;
/// Of all revisions. Each `apply` writes all of them as one file.
const MAX_HISTORY_BYTES: usize = 64 * MB;
/// In characters. A name appears in the overview, and is the default name of its rooms.
const MAX_NAME: usize = 64;
/// Of a scenario, which a room plays again after a restart.
const MAX_STEPS: u64 = 200_000;

/// What a room plays. A scenario is a program of one part.
#[derive(Clone, Default, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Program {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) source: Option<Source>,
    pub(crate) title: String,
    pub(crate) subtitle: String,
    pub(crate) end: String,
    pub(crate) parts: Vec<Part>,
}

#[derive(Clone, Default, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Part {
    pub(crate) title: String,
    /// The shipped story whose translations fit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) story: Option<String>,
    /// A scenario file. It names its format, so later versions play it under the same rules. Empty for a slide.
    pub(crate) text: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) questions: Vec<LectureQuestion>,
    /// The questions of `text` that are not asked. They follow from the skipped scenes, and do not count for the ID.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) spoiled_questions: Vec<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) slide: Option<Slide>,
}

#[derive(Serialize, Deserialize)]
struct Revision {
    id: String,
    kind: Kind,
    /// As it was applied, with its comments.
    text: String,
    /// The format of the scenarios in `text` that name none. Read it with [`Revision::default_format`], because
    /// releases before 0.1.7 did not store it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    default_format: Option<u64>,
    program: Program,
}

/// The revisions of each name, the oldest first. A clone shares them.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct Definitions(BTreeMap<String, Vec<Arc<Revision>>>);

/// A file that is right, as far as one can tell without the other definitions.
struct Parsed {
    content: Content,
    default_format: u64,
}

enum Content {
    Scenario(Box<Scenario>),
    /// Its own scenarios are in their printed form, which names a format.
    Lecture(Lecture),
}

impl Definitions {
    /// Finds the errors that do not depend on what a room server has.
    pub(crate) fn check(files: &[File]) -> Result<(), String> {
        Definitions::default().parse_all(files, &mut Vec::new()).map(drop).map_err(|why| why.text)
    }

    /// Returns these definitions with the files added, and a summary for the user. If any file is wrong, none is
    /// applied. This plays the files' scripts, which can take seconds.
    pub(crate) fn apply(&self, files: &[File]) -> Result<(Definitions, Applied), Notice> {
        let mut next = self.clone();
        let mut applied = Applied::default();
        let mut parsed_files = self.parse_all(files, &mut applied.warnings)?;
        // Scenarios go first, so that a lecture can name one that is applied along with it.
        parsed_files.sort_by_key(|(_, _, parsed)| matches!(parsed.content, Content::Lecture(_)));

        // For each name that these files define: the file's name, and the ID of its content.
        let mut given = BTreeMap::new();
        let mut changed = Vec::new();
        for (name, file, parsed) in parsed_files {
            let revision = next.revision_of(file, parsed, &mut applied.warnings)?;
            if let Some((other_file, other_id)) = given.insert(name.clone(), (&file.name, revision.id.clone())) {
                // The same content twice is harmless, and counts once.
                if other_id == revision.id {
                    continue;
                }
                return Err(notice!(
                    "presenter.same-name"(first = other_file, second = file.name, name),
                    "{first} and {second} differ, but both define `{name}`: rename one of them"
                ));
            }
            if self.is_unchanged(&name, &revision) {
                applied.unchanged += 1;
                continue;
            }
            next.add(&name, revision);
            if self.0.contains_key(&name) {
                applied.updated += 1;
            } else {
                applied.created += 1;
            }
            changed.push(Story::Named(name));
        }

        // A lecture's revision contains copies of its scenarios, so it goes stale when one of them changes.
        for (name, revisions) in &self.0 {
            if !given.contains_key(name)
                && let Some(latest) = revisions.last()
                && latest.is_lecture_with_any(&changed)
            {
                let revision = next.refreshed_lecture(name, latest, &mut applied.warnings)?;
                if !self.is_unchanged(name, &revision) {
                    next.add(name, revision);
                    let why = notice!(
                        "presenter.lecture-updated"(name),
                        "the lecture `{name}` also has a new revision, because it uses a changed scenario"
                    );
                    applied.warning_kinds.insert(applied.warnings.len(), why.kind);
                    applied.warnings.push(why.text);
                }
            }
        }

        if !changed.is_empty() && next.size() > MAX_HISTORY_BYTES {
            return Err(notice!(
                "presenter.too-many-revisions"(limit = MAX_HISTORY_BYTES / MB),
                "the stored revisions would exceed the limit of {limit} MB: remove a definition with `steer`"
            ));
        }
        Ok((next, applied))
    }

    fn parse_all<'a>(
        &self,
        files: &'a [File],
        warnings: &mut Vec<String>,
    ) -> Result<Vec<(String, &'a File, Parsed)>, Notice> {
        check_sizes(files)?;
        let mut parsed_files = Vec::new();
        for file in files {
            let name = name_of(&file.name).ok_or_else(|| {
                notice!(
                    "presenter.invalid-file-name"(file = excerpt(&file.name).to_string(), limit = MAX_NAME),
                    "invalid file name `{file}`: expected up to {limit} letters, digits, `_`, `-` or spaces before \
                     `.toml`"
                )
            })?;
            // This comes first, because it refuses a run that is too long for the comparison below.
            let mut file_warnings = Vec::new();
            let mut parsed = file.parse(FORMAT, &mut file_warnings)?;
            if let Some(earlier_format) = self.earlier_format_of(&name, &file.text) {
                file_warnings.clear();
                parsed = file.parse(earlier_format, &mut file_warnings)?;
            }
            warnings.append(&mut file_warnings);
            parsed_files.push((name, file, parsed));
        }
        Ok(parsed_files)
    }

    /// The default format of the release that has stored `name`, if that is not today's and `text` is still that file.
    fn earlier_format_of(&self, name: &str, text: &str) -> Option<u64> {
        let latest = self.0.get(name)?.last()?;
        let stored_format = latest.default_format();
        if stored_format == FORMAT {
            return None;
        }
        let id_of = |text: &str, format: u64| Some(self.read_as_of(name, text, format)?.id);
        // A `format` line that the user has added or removed may show in only one of the two readings.
        let is_same_then = id_of(text, stored_format)? == id_of(&latest.text, stored_format)?;
        let is_same_today = id_of(text, FORMAT) == id_of(&latest.text, FORMAT);
        (is_same_then && is_same_today).then_some(stored_format)
    }

    /// Reads an existing lecture again, so that it picks up the latest revisions of its scenarios.
    fn refreshed_lecture(&self, name: &str, latest: &Revision, warnings: &mut Vec<String>) -> Result<Revision, Notice> {
        let file = File { name: format!("the lecture `{name}`"), text: latest.text.clone() };
        // The user saw the warnings about the file itself when it was applied. Only those about its scenes can be new.
        let mut parsed = file.parse_without_playing(latest.default_format())?;
        if let Content::Lecture(lecture) = &mut parsed.content {
            lecture.warnings.clear();
        }
        self.revision_of(&file, parsed, warnings)
    }

    /// The oldest format in which all revisions can be stored.
    pub(crate) fn oldest_format(&self) -> u64 {
        self.0.values().flatten().map(|revision| revision.program.oldest_format()).max().unwrap_or(1)
    }

    /// The bytes of all revisions.
    fn size(&self) -> usize {
        self.0.values().flatten().map(|revision| revision.text.len() + revision.program.size()).sum()
    }

    /// The definitions without this one. A lecture that names it could get no further revision, or would get one with
    /// the shipped scenario of that name, so it has to go first.
    pub(crate) fn without(&self, typed: &str) -> Result<Definitions, Notice> {
        let (Source { name, revision, .. }, found) = self.find(typed, None)?;
        if revision.is_none() {
            return Err(notice!(
                "presenter.built-in-stays"(name),
                "cannot remove `{name}`: it is built in, and only applied definitions can be removed"
            ));
        }

        let removed = [Story::Named(name.clone())];
        let names_it = |latest: &Arc<Revision>| found.kind == Kind::Scenario && latest.is_lecture_with_any(&removed);
        if let Some((lecture, _)) = self.0.iter().find(|(_, revisions)| revisions.last().is_some_and(names_it)) {
            return Err(notice!(
                "presenter.still-used"(lecture, name),
                "the lecture `{lecture}` uses `{name}`: remove that lecture first, or apply it again without this part"
            ));
        }

        let mut next = self.clone();
        next.0.remove(&name);
        Ok(next)
    }

    fn add(&mut self, name: &str, revision: Revision) {
        self.0.entry(name.to_string()).or_default().push(Arc::new(revision));
    }

    /// Whether the latest revision of `name` means the same as `revision`, whichever release has stored it.
    fn is_unchanged(&self, name: &str, revision: &Revision) -> bool {
        let Some(latest) = self.0.get(name).and_then(|revisions| revisions.last()) else { return false };
        // An equal stored ID is not enough: new rooms play the stored file, which this version may read differently.
        match self.reread(name) {
            Some(today) => today.id == revision.id,
            None => latest.id == revision.id,
        }
    }

    /// What this version makes of the latest file of an applied definition. None if that can't be read again.
    ///
    /// Only a release can make this differ from the stored revision, because a change of an applied scenario gives each
    /// lecture that names it a new revision.
    fn reread(&self, name: &str) -> Option<Revision> {
        let revisions = self.0.get(name)?;
        let latest = revisions.last()?;
        // Such a lecture has the only copy of the scenario, and its name would now find a shipped one or none.
        let has_replaced_its_scenario = revisions.iter().any(|revision| revision.kind == Kind::Scenario)
            && latest.is_lecture_with_any(&[Story::Named(name.to_string())]);
        if has_replaced_its_scenario {
            return None;
        }
        self.read_as_of(name, &latest.text, latest.default_format())
    }

    /// The revision that a text would make with this default format. None if it is invalid.
    fn read_as_of(&self, name: &str, text: &str, default_format: u64) -> Option<Revision> {
        let file = File { name: name.to_string(), text: text.to_string() };
        self.revision_of(&file, file.parse_without_playing(default_format).ok()?, &mut Vec::new()).ok()
    }

    fn revision_of(&self, file: &File, parsed: Parsed, warnings: &mut Vec<String>) -> Result<Revision, Notice> {
        let (kind, program) = match parsed.content {
            Content::Scenario(scenario) => {
                let part = Part { title: scenario.title.clone(), text: canonical(&scenario), ..Part::default() };
                (Kind::Scenario, Program { title: scenario.title, parts: vec![part], ..Program::default() })
            }
            Content::Lecture(mut lecture) => {
                let parts = self.parts_of(&mut lecture).map_err(|error| file.locate(error))?;
                warnings.extend(lecture.warnings.into_iter().map(|warning| file.locate(warning)));
                let Lecture { title, subtitle, end, .. } = lecture;
                (Kind::Lecture, Program { source: None, title, subtitle, end, parts })
            }
        };
        if program.size() > MAX_BYTES {
            return Err(notice!(
                "presenter.lecture-too-large"(file = file.name, limit = MAX_BYTES / MB),
                "{file} is too large: the limit is {limit} MB, including its scripts"
            ));
        }
        let default_format = Some(parsed.default_format);
        Ok(Revision { id: program.id(kind), kind, text: file.text.clone(), default_format, program })
    }

    fn parts_of(&self, lecture: &mut Lecture) -> Result<Vec<Part>, Remark> {
        let mut parts = Vec::new();
        for (part, number) in lecture.parts.iter_mut().zip(1..) {
            let span = part.span.clone();
            let wrong = |error: ScenarioError| (span.clone(), format!("Part {number} is invalid: {}", error.why));
            let (text, shipped_name) = match &part.story {
                Story::Text(text) => (text.as_str(), None),
                Story::Named(name) => self.scenario(name).map_err(|why| (part.span.clone(), why))?,
                Story::Slide(slide) => {
                    parts.push(Part {
                        title: part.title.clone(),
                        questions: part.questions.clone(),
                        slide: Some(slide.clone()),
                        ..Part::default()
                    });
                    continue;
                }
            };
            let mut scenario = Scenario::parse(text).map_err(wrong)?;
            // A shipped story's translations fit only as long as the lecture keeps its sentences.
            let story = match shipped_name {
                Some(name) if has_scenes(&scenario) && !part.has_own_sentences() => Some(name.to_string()),
                _ => None,
            };
            lecture.warnings.extend(part.edit(&mut scenario, &format!("part {number}")));
            if part.has_own_texts() {
                // One of them can be too long for a line.
                scenario = Scenario::parse(&scenario.to_string()).map_err(wrong)?;
            }
            let title = if part.title.is_empty() { &scenario.title } else { &part.title };
            parts.push(Part {
                title: title.clone(),
                story,
                text: canonical(&scenario),
                questions: part.questions.clone(),
                spoiled_questions: part.spoiled_questions.clone(),
                slide: None,
            });
        }
        Ok(parts)
    }

    /// The text of the scenario that a lecture names, and its name if it is a shipped one.
    fn scenario(&self, name: &str) -> Result<(&str, Option<&str>), String> {
        let applied = self.0.iter().filter_map(|(name, revisions)| {
            let last = revisions.last().filter(|last| last.kind == Kind::Scenario)?;
            // Unlike the file as it was applied, its printed form always names the format.
            Some((name.as_str(), (last.program.parts.first()?.text.as_str(), None)))
        });
        let all = applied.chain(scenario::shipped().iter().map(|(name, text)| (*name, (*text, Some(*name)))));
        all.clone().find(|(known, _)| *known == name).map(|(_, found)| found).ok_or_else(|| {
            let similar = did_you_mean(name, all.map(|(name, _)| name));
            format!(
                "unknown scenario `{name}`: apply {name}.toml together with this lecture, or use a built-in \
                 scenario{similar}"
            )
        })
    }

    /// What a new room plays: an applied definition, by default its latest revision, or else a shipped one.
    ///
    /// The latest revision has the shipped stories of this version. An earlier one stays as it was stored,
    /// since the scenarios that it names may have changed.
    pub(crate) fn program(&self, name: &str, revision: Option<u64>) -> Result<Program, Notice> {
        let (source, stored) = self.find(name, revision)?;
        let latest = self.0.get(&source.name).map(|revisions| revisions.len() as u64);
        let today = if source.revision == latest { self.reread(&source.name) } else { None };
        let program = today.map_or_else(|| stored.program.clone(), |today| today.program);
        let title = if program.title.is_empty() { &source.name } else { &program.title }.clone();
        Ok(Program { source: Some(source), title, ..program })
    }

    /// The latest revision of an applied definition, or else a shipped one.
    pub(crate) fn source(&self, name: &str) -> Result<Source, Notice> {
        Ok(self.find(name, None)?.0)
    }

    /// The file of a revision, as it was applied.
    pub(crate) fn text(&self, name: &str, revision: Option<u64>) -> Result<String, Notice> {
        Ok(self.find(name, revision)?.1.text.clone())
    }

    fn find(&self, typed: &str, revision: Option<u64>) -> Result<(Source, Arc<Revision>), Notice> {
        let name = name_of(typed).unwrap_or_default();
        let (revision, found) = match (self.0.get(&name), shipped_files().find(|(known, _)| *known == name)) {
            (Some(revisions), _) => {
                let mut numbered = (1..).zip(revisions);
                let number = revision.unwrap_or(revisions.len() as u64);
                let (_, found) = numbered.find(|(each, _)| *each == number).ok_or_else(|| {
                    notice!(
                        "presenter.no-revision"(name, number, latest = revisions.len()),
                        "`{name}` has no revision {number}: expected 1 to {latest}"
                    )
                })?;
                (Some(number), found.clone())
            }
            (None, Some(_)) if revision.is_some() => {
                return Err(notice!("presenter.no-revisions"(name), "`{name}` is built in, so it has no revisions"));
            }
            (None, Some((_, text))) => (None, Arc::new(shipped_revision(&name, text)?)),
            (None, None) => {
                let names = self.0.keys().map(String::as_str).chain(shipped_files().map(|(name, _)| name));
                let similar = did_you_mean(typed, names);
                return Err(notice!(
                    "presenter.unknown-definition"(name = excerpt(typed).to_string()),
                    "unknown scenario or lecture `{name}`: apply it first, or use a built-in one{}",
                    similar
                ));
            }
        };
        Ok((Source { name, revision, id: found.id.clone() }, found))
    }

    /// The definitions for the overview. All are pending, since only the room server knows their rooms.
    pub(crate) fn list(&self) -> Vec<wire::Definition> {
        let summary = |(each, revision): (&Arc<Revision>, u64)| wire::Revision {
            revision,
            id: each.id.clone(),
            title: each.program.title.clone(),
        };
        let definition = |(name, revisions): (&String, &Vec<Arc<Revision>>)| {
            Some(wire::Definition {
                name: name.clone(),
                kind: revisions.last()?.kind,
                state: RoomState::Pending,
                revisions: revisions.iter().zip(1..).map(summary).collect(),
            })
        };
        self.0.iter().filter_map(definition).collect()
    }

    /// The shipped definitions for the overview.
    pub(crate) fn shipped() -> Vec<Shipped> {
        // To check all scripts would delay the start of the room server.
        let summary = |(name, text): (&str, &str)| {
            let table = DeTable::parse(text).ok()?.into_inner();
            let kind = if table.contains_key("part") { Kind::Lecture } else { Kind::Scenario };
            Some(Shipped { name: name.to_string(), kind, title: table.get("title")?.get_ref().as_str()?.to_string() })
        };
        shipped_files().filter_map(summary).collect()
    }
}

fn shipped_files<'a>() -> impl Iterator<Item = (&'a str, &'a str)> {
    SHIPPED_LECTURES.iter().chain(scenario::shipped()).copied()
}

/// A shipped lecture has the shipped scenarios, whatever was applied.
fn shipped_revision(name: &str, text: &str) -> Result<Revision, Notice> {
    let file = File { name: name.to_string(), text: text.to_string() };
    let parsed = file.parse_without_playing(FORMAT)?;
    let is_story = matches!(&parsed.content, Content::Scenario(scenario) if has_scenes(scenario));
    let mut revision = Definitions::default().revision_of(&file, parsed, &mut Vec::new())?;
    if is_story {
        revision.program.parts[0].story = Some(file.name);
    }
    Ok(revision)
}

/// The file as it is printed. Only the reason of a refusal would keep its comment and its quotation marks there.
fn canonical(scenario: &Scenario) -> String {
    let mut scenario = scenario.clone();
    for line in &mut scenario.script {
        if let Some(ScriptAction::ExpectRefused { because: Some(reason), .. }) = &mut line.action {
            let bare = without_comment(reason);
            *reason = unquote(bare).filter(|inner| !inner.trim().is_empty()).unwrap_or(bare).to_string();
        }
    }
    scenario.to_string()
}

fn has_scenes(scenario: &Scenario) -> bool {
    scenario.script.iter().any(|line| matches!(line.action, Some(ScriptAction::Say { .. })))
}

/// `talks/Week-1.toml` defines `week_1`.
fn name_of(path: &str) -> Option<String> {
    let file = path.rsplit(['/', '\\']).next()?;
    let name = fold_name(&file.rsplit_once('.').map_or(file, |(stem, _)| stem).replace('.', "_"))?;
    (name.chars().count() <= MAX_NAME && name.contains(char::is_alphanumeric)).then_some(name)
}

fn check_sizes(files: &[File]) -> Result<(), Notice> {
    if let Some(file) = files.iter().find(|file| file.text.len() > MAX_BYTES) {
        return Err(notice!(
            "presenter.file-too-large"(file = excerpt(&file.name).to_string(), limit = MAX_BYTES / MB),
            "{file} is too large for a room: the limit is {limit} MB"
        ));
    }
    if files.iter().map(|file| file.name.len() + file.text.len()).sum::<usize>() > MAX_APPLY_BYTES {
        return Err(notice!(
            "presenter.files-too-large"(limit = MAX_APPLY_BYTES / MB),
            "these files exceed the limit of {limit} MB in total: apply fewer at once"
        ));
    }
    Ok(())
}

impl File {
    fn parse(&self, default_format: u64, warnings: &mut Vec<String>) -> Result<Parsed, Notice> {
        let content = self.content(|name, text| read_scenario(name, text, default_format, warnings))?;
        Ok(Parsed { content, default_format })
    }

    /// For a file that is shipped or was applied before, and so needs neither warnings nor a check of its length.
    fn parse_without_playing(&self, default_format: u64) -> Result<Parsed, Notice> {
        let content = self.content(|name, text| {
            let (candidates, _) =
                Scenario::read_candidates_as_of(text, default_format).map_err(|error| error.in_file(name))?;
            Ok(Scenario::choose(candidates).map_err(|why| format!("{name}: {why}"))?)
        })?;
        Ok(Parsed { content, default_format })
    }

    /// `read` gets each scenario in this file, after the name that its errors should have.
    fn content(&self, mut read: impl FnMut(&str, &str) -> Result<Scenario, Notice>) -> Result<Content, Notice> {
        if !Scenario::is_lecture(&self.text) {
            return Ok(Content::Scenario(read(&self.name, &self.text)?.into()));
        }
        let mut lecture = Lecture::parse(&self.text).map_err(|error| self.locate(error.into()))?;
        for (part, number) in lecture.parts.iter_mut().zip(1..) {
            if let Story::Text(text) = &mut part.story {
                let scenario = read(&format!("{}, text of part {number}", self.name), text);
                let with_advice = |why: Notice| Notice { text: why.text + lecture::advice_for_prose(text), ..why };
                *text = scenario.map_err(with_advice)?.to_string();
            }
        }
        Ok(Content::Lecture(lecture))
    }

    /// A remark about this lecture, with its place.
    fn locate(&self, remark: Remark) -> String {
        lecture::locate(&self.text, remark).in_file(&self.name)
    }
}

/// What looks like a mistake in a lecture and in the scenarios inside it, as far as they can be read.
pub(crate) fn lecture_warnings(name: &str, text: &str) -> Vec<String> {
    let Ok(mut lecture) = Lecture::parse(text) else { return Vec::new() };
    let mut warnings = Vec::new();
    for (part, number) in lecture.parts.iter().zip(1..) {
        if let Story::Text(story) = &part.story
            && let Ok((_, suspects)) = Scenario::read_candidates(story)
        {
            warnings.extend(suspects.iter().map(|warning| warning.in_file(&format!("{name}, text of part {number}"))));
        }
    }
    // This adds the warnings about scenes that a story lacks.
    let _ = Definitions::default().parts_of(&mut lecture);
    warnings.extend(lecture.warnings.into_iter().map(|remark| lecture::locate(text, remark).in_file(name)));
    warnings
}

/// Reads a scenario as `run` does, and plays it once. A script that fails is valid, and may be what the lecture is
/// about.
fn read_scenario(name: &str, text: &str, default_format: u64, warnings: &mut Vec<String>) -> Result<Scenario, Notice> {
    let (candidates, suspects) =
        Scenario::read_candidates_as_of(text, default_format).map_err(|error| error.in_file(name))?;
    warnings.extend(suspects.iter().map(|warning| warning.in_file(name)));
    let play = |scenario: &Scenario| {
        let mut run = Run::new(scenario).map_err(|why| format!("{name}: {why}"))?;
        let is_cancelled = run.is_cancelled.clone();
        let verdict = run.play(&mut |cluster| is_cancelled.set(cluster.steps() > MAX_STEPS));
        if is_cancelled.get() {
            return Err(notice!(
                "presenter.script-too-long"(file = name.to_string(), limit = MAX_STEPS, at = run.cluster().moment().at),
                "{file} is too long for a room: it reaches the limit of {limit} steps at {at}"
            ));
        }
        Ok(verdict.and_then(|()| run.pointers_since(0).missing.map_or(Ok(()), |missing| Err(missing.failure))))
    };
    // Choosing among the formats of an old saved run plays it, too, and almost without a limit.
    let verdicts = candidates.iter().map(play).collect::<Result<Vec<_>, Notice>>()?;
    let scenario = Scenario::choose(candidates.clone()).map_err(|why| format!("{name}: {why}"))?;
    if let Some((_, Err(failure))) = candidates.iter().zip(verdicts).find(|(each, _)| **each == scenario) {
        warnings.push(format!("{name} fails when played: {failure}"));
    }
    Ok(scenario)
}

impl Part {
    /// What a room plays; none for a slide.
    pub(super) fn scenario(&self) -> Result<Option<Scenario>, String> {
        if self.slide.is_some() {
            return Ok(None);
        }
        let mut scenario = Scenario::parse(&self.text).map_err(|why| format!("{}: {why}", self.title))?;
        lecture::remove_questions(&mut scenario.script, &self.spoiled_questions);
        Ok(Some(scenario))
    }

    /// The slide in a form without comments and layout; empty for a story.
    fn slide_text(&self) -> String {
        self.slide.as_ref().map(|slide| format!("slide = {}\n", serde_json::json!(slide))).unwrap_or_default()
    }

    /// The questions in a form without comments and layout; empty if there are none.
    fn questions_text(&self) -> String {
        self.questions.iter().map(|question| format!("question = {}\n", serde_json::json!(question))).collect()
    }
}

impl Program {
    /// The oldest format in which this can be stored. A room server's formats have grown with those of lectures.
    pub(crate) fn oldest_format(&self) -> u64 {
        self.parts.iter().filter_map(|part| part.slide.as_ref()).map(Slide::oldest_format).max().unwrap_or(1)
    }

    fn size(&self) -> usize {
        let size_of =
            |part: &Part| part.title.len() + part.text.len() + part.slide_text().len() + part.questions_text().len();
        self.title.len() + self.subtitle.len() + self.end.len() + self.parts.iter().map(size_of).sum::<usize>()
    }

    fn id(&self, kind: Kind) -> String {
        let line = |key: &str, text: &str| format!("{key} = {}\n", TomlString(text));
        let canonical: String = match kind {
            Kind::Scenario => self.parts.iter().map(|part| part.text.as_str()).collect(),
            Kind::Lecture => {
                let part = |part: &Part| {
                    format!(
                        "[[part]]\n{}{}{}{}",
                        line("title", &part.title),
                        line("text", &part.text),
                        part.slide_text(),
                        part.questions_text()
                    )
                };
                let head = [line("title", &self.title), line("subtitle", &self.subtitle), line("end", &self.end)];
                head.into_iter().chain(self.parts.iter().map(part)).collect()
            }
        };
        sha256_hex(&canonical)
    }
}

/// The SHA-256 of a text, in lowercase hexadecimal.
pub(super) fn sha256_hex(text: &str) -> String {
    Sha256::digest(text).iter().map(|byte| format!("{byte:02x}")).collect()
}

impl Revision {
    fn default_format(&self) -> u64 {
        // Each release has printed its own newest format in the first line of every part but a slide.
        let printed_format = |part: &Part| part.text.lines().next()?.strip_prefix("format = ")?.parse().ok();
        self.default_format.or_else(|| self.program.parts.iter().find_map(printed_format)).unwrap_or(FORMAT)
    }

    /// Whether this is a lecture that has one of the `stories` as a part.
    fn is_lecture_with_any(&self, stories: &[Story]) -> bool {
        if self.kind != Kind::Lecture {
            return false;
        }
        Lecture::parse(&self.text).is_ok_and(|lecture| lecture.parts.iter().any(|part| stories.contains(&part.story)))
    }
}

#[cfg(test)]
#[path = "definitions_tests.rs"]
mod tests;
