//! Applying files: names, revisions and their IDs, lectures with their scenarios, and the limits.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use super::*;

const STORY: &str =
    "title = \"Mine\"\nnum_nodes = 3\nscript = '''\nsay \"One.\"\ncrash n1\nsay \"Two.\"\nsettle\n'''\n";
const TALK: &str = "title = \"Talk\"\n[[part]]\nscenario = \"mine\"\nskip = [2]\n";

fn files(files: &[(&str, &str)]) -> Vec<File> {
    files.iter().map(|(name, text)| File { name: (*name).into(), text: (*text).into() }).collect()
}

/// Returns how many were created, updated and unchanged.
fn apply(definitions: &mut Definitions, given: &[(&str, &str)]) -> [usize; 3] {
    let (next, applied) = definitions.apply(&files(given)).unwrap();
    *definitions = next;
    [applied.created, applied.updated, applied.unchanged]
}

fn refusal(given: &[(&str, &str)]) -> String {
    Definitions::default().apply(&files(given)).err().expect("a refusal").text
}

/// The program of a file, and the warnings.
fn read(text: &str) -> Result<(Program, Vec<String>), Notice> {
    let (definitions, applied) = Definitions::default().apply(&files(&[("x.toml", text)]))?;
    Ok((definitions.0["x"][0].program.clone(), applied.warnings))
}

fn id(text: &str) -> String {
    let mut definitions = Definitions::default();
    apply(&mut definitions, &[("x.toml", text)]);
    definitions.program("x", None).unwrap().source.unwrap().id
}

fn project_file(path: &str) -> std::path::PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(path)
}

fn table(path: &str) -> Value {
    serde_json::from_slice(&fs::read(project_file(path)).unwrap()).unwrap()
}

#[test]
fn applying_is_idempotent_and_keeps_the_history() {
    let mut definitions = Definitions::default();
    let changed = STORY.replace("Two.", "Zwei.");
    assert_eq!(apply(&mut definitions, &[("mine.toml", STORY), ("other.toml", "seed = 2")]), [2, 0, 0]);
    assert_eq!(apply(&mut definitions, &[("a/Mine.TOML", &format!("# new\n{STORY}"))]), [0, 0, 1]);
    assert_eq!(apply(&mut definitions, &[("mine", &changed), ("other", "seed = 2"), ("new", "seed = 2")]), [1, 1, 1]);
    // Going back is a new revision, with the old ID.
    assert_eq!(apply(&mut definitions, &[("mine.toml", STORY)]), [0, 1, 0]);
    let revision = |number: u64, text: &str| json!({ "revision": number, "id": id(text), "title": "Mine" });
    let revisions = [revision(1, STORY), revision(2, &changed), revision(3, STORY)];
    let listed = json!({ "name": "mine", "kind": "scenario", "state": "pending", "revisions": revisions });
    assert_eq!(json!(definitions.list()[0]), listed);
    assert_eq!([Some(1), Some(2), None].map(|at| definitions.text("mine", at).unwrap()), [STORY, &changed, STORY]);
    assert_eq!(definitions.program("mine", None).unwrap().source.unwrap().revision, Some(3));
    assert_eq!(definitions.program("other", None).unwrap().title, "other");
    for (name, revision, expected) in [
        ("mine", Some(0), "`mine` has no revision 0: expected 1 to 3"),
        ("mine", Some(4), "`mine` has no revision 4: expected 1 to 3"),
        ("election", Some(1), "`election` is built in, so it has no revisions"),
        (
            "mien",
            None,
            "unknown scenario or lecture `mien`: apply it first, or use a built-in one. Did you mean `mine`?",
        ),
    ] {
        assert_eq!(definitions.program(name, revision).map_err(|why| why.text), Err(expected.to_string()));
    }
}

#[test]
fn a_name_is_the_stem_of_its_file() {
    for path in ["week_1.toml", "talks/Week-1.toml", r"C:\my.talks\Week 1.txt", "week.1.toml", "../week_1"] {
        assert_eq!(name_of(path).as_deref(), Some("week_1"), "{path}");
    }
    for path in ["", ".toml", "-", "a/", "a\u{202e}.toml", "a\u{1b}.toml", "<b>.toml", &"a".repeat(65)] {
        assert!(refusal(&[(path, STORY)]).contains("invalid file name"), "{path}");
    }
    let talk = "[[part]]\nscenario = 'Übung 1'";
    let german = [("Übung 1.toml", STORY), ("U\u{308}bung 2.toml", talk)];
    assert_eq!(apply(&mut Definitions::default(), &german), [2, 0, 0]);
    let twice = [("a/x.toml", "seed = 2"), ("b/X.toml", "seed=2")];
    assert_eq!(apply(&mut Definitions::default(), &twice), [1, 0, 0]);
    let why = refusal(&[twice[0], ("b/X.toml", "seed = 3")]);
    assert_eq!(why, "a/x.toml and b/X.toml differ, but both define `x`: rename one of them");
}

#[test]
fn a_lecture_finds_scenarios_in_the_same_apply_then_applied_then_shipped() {
    let mut definitions = Definitions::default();
    let first_part = |definitions: &Definitions, name, at| definitions.program(name, at).unwrap().parts.remove(0);
    assert_eq!(apply(&mut definitions, &[("talk", &format!("{TALK}typo = 1")), ("mine", STORY)]), [2, 0, 0]);
    assert!(first_part(&definitions, "talk", None).text.contains("say \"One.\"\ncrash n1\nsettle\n"));

    let (mut definitions, applied) = definitions.apply(&files(&[("mine", &STORY.replace("One", "Eins"))])).unwrap();
    assert_eq!(applied.warnings, ["the lecture `talk` also has a new revision, because it uses a changed scenario"]);
    assert!(first_part(&definitions, "talk", None).text.contains("Eins."));
    assert!(first_part(&definitions, "talk", Some(1)).text.contains("One."));
    assert_eq!(apply(&mut definitions, &[("talk", TALK)]), [0, 0, 1]);
    let why = definitions.apply(&files(&[("mine", "[[part]]\nscenario = \"election\"")])).err().unwrap().text;
    assert!(why.starts_with("the lecture `talk`:3:12: unknown scenario `mine`"), "{why}");

    // A lecture can have the name of its scenario.
    assert_eq!(apply(&mut definitions, &[("one_server", "[[part]]\nscenario = \"one_server\"")]), [1, 0, 0]);
    assert_eq!(first_part(&definitions, "one_server", None).story.as_deref(), Some("one_server"));

    let shipped_lecture = definitions.program("ten_minutes", None);
    assert_eq!(
        apply(&mut definitions, &[("election", STORY), ("own", "[[part]]\nscenario = \"election\"")]),
        [2, 0, 0]
    );
    for name in ["election", "own"] {
        assert!(matches!(first_part(&definitions, name, None), Part { title, story: None, .. } if title == "Mine"));
    }
    assert_eq!(definitions.program("ten_minutes", None), shipped_lecture);
}

#[test]
fn a_wrong_file_is_refused_with_its_place() {
    let long_sentence = format!("[[part]]\nscenario = \"election\"\nsay = {{ 1 = \"{}\" }}", "x".repeat(10_000));
    let large_parts = format!("story = \"{}\"", "x".repeat(30_000));
    let half = format!("#{}", "x".repeat(MB - 1));
    for (given, expected) in [
        (&[("x.toml", "\n[[part]]\nscenario = \"elektion\"")][..], "x.toml:3:12: unknown scenario `elektion`: "),
        (&[("x.toml", "[[part]]\nscenario = \"elektion\"")], "Did you mean `election`?"),
        (&[("x.toml", "[[part]]\nscenario = \"ten_minutes\"")], "unknown scenario `ten_minutes`"),
        (&[("x.toml", "[[parts]]\nscenario = 'election'")], "has no parts. Add a [[part]] line"),
        (&[("a.toml", STORY), ("x.toml", "seed = 1\nscript = 'crash n9'")], "x.toml:2:11: there is no n9"),
        (&[("x.toml", "[[part]]\ntext = 'nodez = 1'")], "x.toml, text of part 1:1:1: `nodez` is not a setting"),
        (&[("x.toml", "[[part]]\rscenario = “x”\rskip = [\"two\"]")], "x.toml:3:8: `skip` in part 1"),
        (&[("x.toml", &long_sentence)], "x.toml:2:12: Part 1 is invalid: this line is too long (10006 bytes)"),
        (&[("x.toml", "length = '100000s'\nhash = '0000000000000001'")], "x.toml is too long for a room"),
        (&[("x.toml", &format!("{half} "))], "x.toml is too large for a room: the limit is 1 MB"),
        (&[("a", &half), ("b", &half)], "these files exceed the limit of 2 MB in total"),
        (&[("a", &large_parts), ("b", &"[[part]]\nscenario = 'a'\n".repeat(50))], "b is too large: the limit is 1 MB,"),
    ] {
        let why = refusal(given);
        assert!(why.contains(expected), "{why}");
    }
}

#[test]
fn a_full_history_refuses_only_changes() {
    let mut definitions = Definitions::default();
    apply(&mut definitions, &[("x", &format!("#{}", "x".repeat(MB - 1)))]);
    let revisions = definitions.0.get_mut("x").unwrap();
    revisions.resize(64, revisions[0].clone());
    assert_eq!(apply(&mut definitions, &[("x", "")]), [0, 0, 1]);
    assert!(definitions.apply(&files(&[("x", STORY)])).err().unwrap().text.contains("the limit of 64 MB"));
}

#[test]
fn a_script_that_fails_or_waits_for_ever_gets_a_warning() {
    for script in ["expect leader", "when term n1 = 99"] {
        let (_, warnings) = read(&format!("num_nodes = 1\nscript = '{script}'")).unwrap();
        assert!(matches!(&warnings[..], [only] if only.starts_with("x.toml fails when played: ")), "{warnings:?}");
    }
}

impl Program {
    /// A new scenario format changes all IDs, so tests of recorded IDs fix one. Stored revisions keep theirs.
    pub(in crate::addons::room) fn id_in_format_6(mut self, kind: Kind) -> String {
        let current = format!("format = {}\n", crate::scenario::FORMAT);
        for part in &mut self.parts {
            part.text = format!("format = 6\n{}", part.text.strip_prefix(&current).unwrap());
        }
        self.id(kind)
    }
}

#[test]
fn the_id_is_the_sha_256_of_the_canonical_form() {
    let id_in_format_6 = |kind: Kind, text: &str| {
        let (program, _) = read(text).unwrap();
        assert_eq!(program.id(kind), id(text));
        program.id_in_format_6(kind)
    };

    // printf 'format = 6\nprotocol = "raft"\nseed = 1\nscript = %s\ncrash n1\n%s\n' "'''" "'''" | sha256sum
    assert_eq!(
        id_in_format_6(Kind::Scenario, "script = 'crash n1'"),
        "840f1f243adc4396d221879e0630b7233f16c983b848102a600778cc175c3bf2"
    );
    assert_eq!(
        id_in_format_6(Kind::Lecture, "title = 'T'\n[[part]]\ntext = \"script = 'crash n1'\""),
        "93ffa5cf5a9c472202d82ccc6fc613c5fee68a8617f2a6ff86dc5986419d6219"
    );
}

#[test]
fn a_revision_that_an_older_version_has_printed_is_unchanged_and_keeps_its_id() {
    let text = "format = 2\nscript = 'crash n1'";
    let program = Program { parts: vec![Part { text: text.into(), ..Part::default() }], ..Program::default() };
    let old = Revision {
        id: program.id(Kind::Scenario),
        kind: Kind::Scenario,
        text: text.into(),
        default_format: None,
        program,
    };
    let old_id = old.id.clone();
    let mut definitions = Definitions([("x".to_string(), vec![Arc::new(old)])].into());
    assert_ne!(old_id, id(text));
    assert_eq!(apply(&mut definitions, &[("x", text)]), [0, 0, 1]);
    assert_eq!(definitions.program("x", None).unwrap().source.unwrap().id, old_id);
    // Without a format it runs under the newest rules, which is a change.
    assert_eq!(apply(&mut definitions, &[("x", "script = 'crash n1'")]), [0, 1, 0]);
}

/// Applies files as a release would have that had an older format and other captions in `election`.
fn applied_by_earlier_release(given: &[(&str, &str)]) -> Definitions {
    let mut definitions = Definitions::default();
    apply(&mut definitions, given);
    for stored in definitions.0.values_mut().flatten() {
        let stored = Arc::get_mut(stored).unwrap();
        stored.default_format = None;
        for part in &mut stored.program.parts {
            let (_format, rest) = part.text.split_once('\n').unwrap();
            part.text = format!("format = 3\n{rest}");
            if part.story.is_some() {
                part.text = part.text.replacen("\nsay \"", "\nsay \"Earlier: ", 1);
            }
        }
        stored.id = stored.program.id(stored.kind);
    }
    definitions
}

const MIXED_TALK: &str =
    "[[part]]\nscenario = 'mine'\n[[part]]\nscenario = 'election'\n[[part]]\ntext = 'num_nodes = 3'\n";

#[test]
fn after_an_upgrade_only_the_changes_of_the_user_make_revisions() {
    let stored = applied_by_earlier_release(&[("mine", STORY), ("talk", MIXED_TALK)]);
    let revisions_after = |story: &str, talk: Option<&str>| {
        let mut definitions = stored.clone();
        let mut given = vec![("mine", story)];
        given.extend(talk.map(|talk| ("talk", talk)));
        apply(&mut definitions, &given);
        ["mine", "talk"].map(|name| definitions.0[name].len())
    };
    let untidy = |text: &str| format!("# A comment\n{}", text.replace(" = ", "=").replace('\n', "\r\n"));
    assert_eq!(revisions_after(STORY, Some(MIXED_TALK)), [1, 1]);
    assert_eq!(revisions_after(&untidy(STORY), Some(&untidy(MIXED_TALK))), [1, 1]);
    assert_eq!(revisions_after(STORY, Some(&MIXED_TALK.replace("= 3", "= 4"))), [1, 2]);
    assert_eq!(revisions_after(STORY, Some(&MIXED_TALK.replace("'election'", "'election'\nskip = [2]"))), [1, 2]);
    assert_eq!(revisions_after(&format!("format = 3\n{STORY}"), Some(MIXED_TALK)), [1, 1]);
    for changed in [STORY.replace("One", "Eins"), format!("format = {}\n{STORY}", scenario::FORMAT)] {
        assert_eq!(revisions_after(&changed, Some(MIXED_TALK)), [2, 2]);
        assert_eq!(revisions_after(&changed, None), [2, 2]);
    }
}

#[test]
fn after_an_upgrade_a_new_room_gets_the_present_stories_and_the_stored_rules_under_the_stored_id() {
    let given = [("mine", STORY), ("talk", MIXED_TALK)];
    let mut upgraded = applied_by_earlier_release(&given);
    let mut fresh = Definitions::default();
    let inline_in_format_3 = MIXED_TALK.replace("'num_nodes = 3'", r#""format = 3\nnum_nodes = 3""#);
    apply(&mut fresh, &[("mine", &format!("format = 3\n{STORY}")), ("talk", &inline_in_format_3)]);
    for name in ["mine", "talk"] {
        let program = upgraded.program(name, None).unwrap();
        assert_eq!(program.parts, fresh.program(name, None).unwrap().parts);
        assert_eq!(program.source.unwrap().id, upgraded.0[name][0].id);
        assert_ne!(upgraded.0[name][0].id, fresh.0[name][0].id);
    }
    apply(&mut upgraded, &[("talk", TALK)]);
    assert!(upgraded.program("talk", Some(1)).unwrap().parts[1].text.contains("Earlier: "));
}

#[test]
fn only_a_file_that_the_user_has_changed_gets_the_present_rules() {
    let has_present_rules = |definitions: &Definitions| -> Vec<bool> {
        let restarted: Definitions = serde_json::from_value(json!(definitions)).unwrap();
        let parts = restarted.program("talk", None).unwrap().parts;
        parts.iter().map(|part| !part.text.contains("patient_probes = false")).collect()
    };
    let stored = applied_by_earlier_release(&[("mine", STORY), ("talk", MIXED_TALK)]);
    let changed_story = STORY.replace("One", "Eins");
    let changed_talk = format!("title = 'New'\n{MIXED_TALK}");
    // The parts are the applied scenario, a shipped story, and a text in the lecture.
    for (given, expected) in [
        (&[("mine", STORY), ("talk", MIXED_TALK)][..], [false, true, false]),
        (&[("mine", &changed_story)], [true, true, false]),
        (&[("mine", &changed_story), ("talk", MIXED_TALK)], [true, true, false]),
        (&[("talk", &changed_talk)], [false, true, true]),
    ] {
        let mut definitions = stored.clone();
        apply(&mut definitions, given);
        assert_eq!(has_present_rules(&definitions), expected, "{given:?}");
    }
}

#[test]
fn deleting_what_an_earlier_release_has_ignored_is_a_change() {
    let without_question = "[[part]]\ntext = 'num_nodes = 3'\n";
    let question = "[[part.question]]\ntext = 'Why?'\nchoices = ['So', 'Thus']\nright = 'B)'\n";
    let mut definitions = Definitions::default();
    apply(&mut definitions, &[("talk", without_question)]);
    let stored = definitions.0.get_mut("talk").unwrap();
    Arc::get_mut(&mut stored[0]).unwrap().text += question;

    assert_eq!(apply(&mut definitions, &[("talk", without_question)]), [0, 1, 0]);
    assert_eq!(definitions.program("talk", None).unwrap().parts[0].questions, []);
}

#[test]
fn a_lecture_that_takes_the_name_of_its_own_scenario_keeps_that_scenario() {
    let mut definitions = Definitions::default();
    apply(&mut definitions, &[("election", STORY)]);
    apply(&mut definitions, &[("election", "[[part]]\nscenario = 'election'")]);
    assert_eq!(definitions.program("election", None).unwrap().parts[0].title, "Mine");
}

#[test]
fn spelling_changes_no_id() {
    let typed = table("tests/native/typed-files.json");
    let clean = typed["clean"].as_array().unwrap().iter().filter_map(Value::as_str).collect::<Vec<_>>().join("\n");
    let is_same = |row: &&Value| row.as_object().unwrap().keys().eq(["replace"]);
    let rows: Vec<&Value> = typed["files"].as_array().unwrap().iter().filter(is_same).collect();
    assert!(rows.len() > 10);
    let clean_id = id(&clean);
    for row in rows {
        let pairs = row["replace"].as_array().unwrap().chunks(2);
        let text =
            pairs.fold(clean.clone(), |text, pair| text.replace(pair[0].as_str().unwrap(), pair[1].as_str().unwrap()));
        assert_eq!(id(&text), clean_id, "{row}");
    }
    let lines = [
        "seed = 2",
        "pre_vote = true",
        "heartbeat = '20ms'",
        "num_clients = 2",
        "num_nodes = 3",
        "disk.n2 = '2ms'",
        "disk.n1 = '1s'",
        "clocks.n2 = '+1%'",
        "clocks.n1 = '-1%'",
        "given.n2.term = 2",
        "given.n1.term = 1",
        "script = ''",
    ];
    let reversed = lines.iter().rev().copied().collect::<Vec<_>>().join("\n");
    assert_eq!(id(&lines.join("\n")), id(&reversed.replace("20ms", "0.02s").replace("1s", "1000ms")));
    let lecture = "title = 'T'\n[[part]]\nscenario = 'election'\nskip = [2, 3]\nsay = { 1 = 'A b.', 4 = 'C.' }";
    let other = "Title = T\n[[part]]\nskip = '3,2'\nscenario = 'Election.toml'\n[part.say]\n4 = 'C.'\n1 = 'A  b.'";
    assert_eq!(id(lecture), id(other));
}

#[test]
fn each_shipped_file_has_an_id_that_only_its_meaning_changes() {
    let mut ids = BTreeSet::new();
    let shipped = Definitions::default();
    let id_without_playing = |text: &str| shipped_revision("x", text).map(|revision| revision.id);
    for (name, text) in shipped_files() {
        let program = shipped.program(name, None).unwrap();
        let own = program.source.unwrap().id;
        assert!(ids.insert(own.clone()), "{name}");
        let untidy =
            format!("\u{feff}# A comment\n\n{text}\n").replace("\ntitle = ", "\n  title=").replace('\n', "\r\n");
        let (definitions, applied) = shipped.apply(&files(&[(name, &untidy)])).unwrap();
        assert_eq!((&definitions.0[name][0].id, applied.warnings), (&own, Vec::new()), "{name}");
        assert_eq!(definitions.reread(name).unwrap().id, own, "{name}");
        // The last line of a script or of a lecture, and a text.
        let last =
            match text.rfind("\n'''").or(text.rfind("\n\"\"\"")).filter(|end| text[..*end].contains("\nscript = ")) {
                Some(end) => format!("{}\nheal{}", &text[..end], &text[end..]),
                None if Scenario::is_lecture(text) => format!("{text}\n[[part]]\nslide = 'New.'"),
                None => format!("script = 'heal'\n{text}"),
            };
        for changed in [last, text.replacen("title = \"", "title = \"A", 1)] {
            assert!(ids.insert(id_without_playing(&changed).unwrap()), "{changed}");
        }
    }
    assert_eq!(Definitions::shipped().len(), shipped_files().count());
    assert_eq!(
        json!(Definitions::shipped()[0]),
        json!({ "name": "ten_minutes", "kind": "lecture", "title": "Raft in ten minutes" })
    );
    assert_eq!(shipped.program("election", None).unwrap().parts[0].story.as_deref(), Some("election"));
    let in_folder = fs::read_dir(project_file("www/teaching/lecture/lectures")).unwrap().count();
    assert_eq!(SHIPPED_LECTURES.len(), in_folder);
}

#[test]
fn every_change_of_meaning_changes_the_id() {
    let part = "[[part]]\nscenario = 'election'\n";
    let scenarios = [
        "",
        "seed = 2",
        "num_nodes = 3",
        "protocol = 'multi_paxos'",
        "pre_vote = true",
        "preset = 'practice'",
        "bug = 'forget_vote'",
        "traffic = false",
        "overwrite = true",
        "network.loss = '1%'",
        "disk.n1 = '5ms'",
        "given.n1.term = 2",
        "length = '1s'",
        "opens_at = '1s'",
        "story = 'x'",
        "format = 2",
    ];
    let heads = ["", "title = 'x'\n", "subtitle = 'x'\n", "end = 'x'\n", part].map(|head| format!("{head}{part}"));
    let parts =
        ["title = 'x'", "skip = [2]", "say = { 1 = 'x' }", "note = { 1 = 'x' }"].map(|end| format!("{part}{end}"));
    let mut ids = BTreeSet::new();
    for text in scenarios.into_iter().chain(heads.iter().chain(&parts).map(String::as_str)) {
        assert!(ids.insert(id(text)), "{text}");
    }
}

/// `www/test/lecture-file.test.js` gives the same files to the page.
#[test]
fn the_room_server_reads_a_lecture_as_the_page_does() {
    let table = table("www/test/lecture-files.json");
    for case in table["cases"].as_array().unwrap() {
        let result = read(&case["text"].as_str().unwrap().replace("STORY", table["story"].as_str().unwrap()));
        if let Some(error) = case["error"].as_str() {
            assert!(result.as_ref().is_err_and(|why| why.text.contains(error)), "{case}\n{result:?}");
            continue;
        }
        let (program, warnings) = result.unwrap_or_else(|why| panic!("{case}\n{why}"));
        let shown = |(at, part): (usize, &Part)| match case["parts"][at].get("story") {
            Some(_) => json!({ "story": part.story }),
            None => {
                let lines: Vec<String> =
                    Scenario::parse(&part.text).unwrap().script.iter().map(ToString::to_string).collect();
                json!({ "title": part.title, "script": lines.join(" | ") })
            }
        };
        let parts: Vec<Value> = program.parts.iter().enumerate().map(shown).collect();
        let sentences: Vec<&str> =
            warnings.iter().filter_map(|all| Some(all.lines().next()?.split_once(": ")?.1)).collect();
        let right_letters = |question: &LectureQuestion| -> String {
            question.choices.iter().filter(|choice| choice.is_right).map(|choice| choice.id.as_str()).collect()
        };
        let right: Vec<String> = program.parts.iter().flat_map(|part| &part.questions).map(right_letters).collect();
        let mut found = json!({
            "text": case["text"], "title": program.title, "subtitle": program.subtitle, "end": program.end,
            "parts": parts, "right": right, "warnings": sentences,
        });
        found.as_object_mut().unwrap().retain(|_, value| *value != "" && *value != json!([]));
        assert_eq!(found, *case);
    }
}

#[test]
fn a_definition_is_removed_with_its_revisions_once_no_lecture_names_it() {
    let file = |name: &str, text: &str| File { name: name.into(), text: text.into() };
    let files = [file("election", "num_nodes = 3"), file("talk", "[[part]]\nscenario = \"election\"")];
    let (first, _) = Definitions::default().apply(&files).expect("two files");
    let (both, _) = first.apply(&[file("election", "num_nodes = 4")]).expect("a second revision");
    let refusal = |name| both.without(name).err().expect("a refusal").text;
    assert!(refusal("election").starts_with("the lecture `talk` uses `election`: remove that lecture first"));
    assert!(
        refusal("split_vote").contains("is built in") && refusal("tolk").contains("unknown scenario or lecture `tolk`")
    );

    let none = both.without("Talk.toml").and_then(|rest| rest.without("election")).expect("in this order");
    assert!(none.list().is_empty() && none.program("talk", None).is_err());
    assert_eq!(none.program("election", None), Definitions::default().program("election", None));
    assert_eq!(none.apply(&files).expect("two files").1.created, 2);
}
