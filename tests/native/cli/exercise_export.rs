//! `exercise --moodle` and `--qti`: the files are read again, and graded by the rules of their formats.

use std::collections::BTreeSet;
use std::fs;
use std::io::Read;
use std::path::Path;

use raft_playground::internals::exercise::{AnswerForm, AnyKind, AnyQuestion};
use roxmltree::{Document, Node};

use crate::common::cli::{assert_contains, empty_folder, names_in, shell, stderr, stdout};

/// Exports up to four variants of each kind and level, which are too few to do without warnings.
fn export_all(folder: &Path, format: &str) {
    let command = format!("raft-playground exercise --level 1,2,3 --seed 500 --count 4 {format}");
    assert_eq!(shell(folder, &command).status.code(), Some(0));
}

/// What the command prints. It must succeed without a warning.
fn export(folder: &Path, arguments: &str) -> String {
    let output = shell(folder, &format!("raft-playground exercise {arguments}"));
    assert_eq!((output.status.code(), stderr(&output).as_str()), (Some(0), ""), "{arguments}");
    stdout(&output)
}

pub(super) fn all<'a>(node: Node<'a, 'a>, name: &str) -> Vec<Node<'a, 'a>> {
    node.descendants().filter(|node| node.tag_name().name() == name).collect()
}

pub(super) fn first<'a>(node: Node<'a, 'a>, name: &str) -> Node<'a, 'a> {
    *all(node, name).first().expect(name)
}

pub(super) fn text(node: Node<'_, '_>) -> String {
    node.descendants().filter(Node::is_text).filter_map(|node| node.text()).collect()
}

pub(super) fn texts<'a>(node: Node<'a, 'a>, name: &str) -> Vec<String> {
    all(node, name).into_iter().map(text).collect()
}

/// The question that a name stands for, and the name of its pool.
fn named(name: &str) -> (AnyQuestion, String) {
    let [kind, "--level", level, "--seed", seed] = name.split(' ').collect::<Vec<_>>()[..] else { panic!("{name}") };
    let exercise = kind.parse::<AnyKind>().expect(name).generate(seed.parse().expect(name), level.parse().expect(name));
    (exercise.question, format!("{kind}, level {level}"))
}

fn all_pools() -> Vec<String> {
    AnyKind::all().flat_map(|kind| [1, 2, 3].map(|level| format!("{kind}, level {level}"))).collect()
}

/// Everything that a student can tick, as places among the choices, and whether that is the right answer.
fn responses(question: &AnyQuestion) -> Vec<(Vec<usize>, bool)> {
    let places = 0..question.choices.len();
    let right: Vec<usize> = places.clone().filter(|place| question.choices[*place].is_right).collect();
    let responses: Vec<Vec<usize>> = if question.form == AnswerForm::Several {
        (0..1 << places.len()).map(|set| places.clone().filter(|place| set >> place & 1 == 1).collect()).collect()
    } else {
        places.map(|place| vec![place]).chain([vec![]]).collect()
    };
    assert!(responses.contains(&right), "{question:?}");
    responses.into_iter().map(|ticked| (ticked.clone(), ticked == right)).collect()
}

/// The paragraphs, the items of lists and the rows of tables in some HTML, which must be plain and accessible.
fn shown(html: &str) -> Vec<String> {
    let html = format!("<div>{html}</div>");
    let document = Document::parse(&html).expect(&html);
    let mut lines = Vec::new();
    for node in document.descendants().filter(Node::is_element) {
        assert!(node.attributes().all(|attribute| ["style", "scope"].contains(&attribute.name())), "{html}");
        match node.tag_name().name() {
            "p" | "li" => lines.push(text(node)),
            "tr" => lines.push(node.children().map(text).collect::<Vec<_>>().join("|")),
            "table" => assert_eq!(all(node, "caption").len(), 1, "{html}"),
            "caption" => assert_contains(node.attribute("style").expect("a style"), &["font-size: 1em"]),
            "thead" => assert!(first(node, "tr").children().all(|cell| cell.attribute("scope") == Some("col"))),
            "tbody" => assert!(node.children().all(|row| first(row, "th").attribute("scope") == Some("row"))),
            name => assert!(["div", "ol", "th", "td"].contains(&name), "{html}"),
        }
    }
    lines
}

/// A student sees the whole situation and nothing else, and afterwards all reasons.
fn assert_shows(question: &AnyQuestion, html: &str, choices: &[String], feedback: &str) {
    let mut expected = vec![question.text.clone()];
    if let Some(length) = question.nodes.iter().map(|node| node.log.len().max(1)).max() {
        let has_match = question.nodes.iter().any(|node| node.match_index.is_some());
        let indexes: String = (1..=length).map(|index| format!("|{index}")).collect();
        expected.push(format!("Index{indexes}{}", if has_match { "|matchIndex" } else { "" }));
        for node in &question.nodes {
            let mut row = node.name.clone();
            if node.is_down {
                row += " is down";
            } else if let Some(term) = node.term {
                row += &format!(" {} term {term}", if node.is_leader { "leads" } else { "in" });
            }
            row.extend(node.log.iter().map(|term| if *term == 0 { "|".to_string() } else { format!("|{term}") }));
            row += &"|".repeat(length - node.log.len() + usize::from(has_match));
            row.extend(node.match_index.map(|index| index.to_string()));
            expected.push(row);
        }
    }
    expected.extend(question.events.clone());
    expected.extend(question.requests.first().map(|_| "Client|Request|Sent at time|Answered at time|Answer".into()));
    for request in &question.requests {
        let answer = if request.answer.is_empty() { "?" } else { &request.answer };
        expected.push(format!("{}|{}|{}|{}|{answer}", request.client, request.command, request.start, request.end));
    }
    expected
        .push(if question.form == AnswerForm::Several { "Choose all that are right." } else { "Choose one." }.into());
    assert_eq!(shown(html), expected);
    let words = format!("{html} {choices:?} {feedback}").to_lowercase();
    assert!(!words.contains("node"), "the lessons say \"server\": {words}");

    assert_eq!(choices, question.choices.iter().map(|choice| choice.id.clone()).collect::<Vec<_>>());
    let reasons = question
        .choices
        .iter()
        .map(|choice| format!("{}|{}|{}", choice.id, if choice.is_right { "yes" } else { "no" }, choice.reason));
    assert_eq!(shown(feedback)[0], "Choice|Should be selected|Why");
    assert_eq!(shown(feedback)[1..], reasons.collect::<Vec<_>>());
}

/// A percentage in units of 0.00001, the precision that Moodle stores.
fn fraction(answer: Node<'_, '_>) -> i64 {
    let percent = answer.attribute("fraction").expect("a fraction");
    let (whole, decimals) = percent.split_once('.').unwrap_or((percent, ""));
    format!("{whole}{decimals:0<5}").parse().expect(percent)
}

#[test]
fn moodle_gives_full_marks_for_the_right_answer_only() {
    const FULL: i64 = 10_000_000;
    /// Moodle takes a sum that is so close to full marks, or to none, for that.
    const ROUNDING: i64 = 10;
    /// Some of those that an import accepts, with either sign.
    const ALLOWED: [i64; 9] = [0, FULL, 5_000_000, 3_333_333, 2_500_000, 2_000_000, 1_666_667, 1_428_571, 1_250_000];

    let folder = empty_folder("export_moodle");
    export_all(&folder, "--moodle quiz.xml");
    let xml = fs::read_to_string(folder.join("quiz.xml")).expect("the export");
    let document = Document::parse(&xml).expect("XML");
    let (mut category, mut pools) = (String::new(), Vec::new());
    for node in all(first(document.root(), "quiz"), "question") {
        if node.attribute("type") == Some("category") {
            category = text(first(node, "category"));
            continue;
        }
        let field = |name| text(first(node, name));
        let name = field("name");
        let (question, pool) = named(&name);
        assert_eq!((node.attribute("type"), &category), (Some("multichoice"), &format!("top/Raft exercises/{pool}")));
        assert_eq!(field("single"), (question.form != AnswerForm::Several).to_string(), "{name}");
        assert_shows(&question, &field("questiontext"), &texts(node, "answer"), &field("generalfeedback"));

        let fractions: Vec<i64> = all(node, "answer").into_iter().map(fraction).collect();
        assert!(fractions.iter().all(|fraction| ALLOWED.contains(&fraction.abs())), "{name}: {fractions:?}");
        for (ticked, is_right) in responses(&question) {
            let marks: i64 = ticked.iter().map(|place| fractions[*place]).sum();
            assert_eq!(marks > FULL - ROUNDING, is_right, "{name}: {ticked:?}");
            let earns_nothing = ticked.len() == fractions.len() || question.form != AnswerForm::Several && !is_right;
            assert!(!earns_nothing || marks.abs() < ROUNDING, "{name}: {ticked:?}");
        }
        pools.push(pool);
    }
    pools.dedup();
    assert_eq!(pools, all_pools());
}

/// A file in a zip file, whose checksum must be right.
pub(super) fn unzip(zip: &[u8], name: &str) -> String {
    let archive = rawzip::ZipArchive::from_slice(zip).expect("a zip file");
    let mut headers = archive.entries().map(|header| header.expect("a header"));
    let header = headers.find(|header| header.file_path().as_ref() == name.as_bytes()).expect(name);
    let file = archive.get_entry(header.wayfinder()).expect(name);
    let mut text = String::new();
    file.verifying_reader(flate2::read::DeflateDecoder::new(file.data())).read_to_string(&mut text).expect(name);
    text
}

/// Whether a condition of QTI holds if the labels with these identifiers are ticked.
fn holds(condition: Node<'_, '_>, response: &str, ticked: &[&str]) -> bool {
    let parts_hold = || condition.children().filter(Node::is_element).all(|part| holds(part, response, ticked));
    match condition.tag_name().name() {
        "conditionvar" | "and" => parts_hold(),
        "not" => !parts_hold(),
        "varequal" => condition.attribute("respident") == Some(response) && ticked.contains(&text(condition).as_str()),
        "other" => true,
        name => panic!("{name}"),
    }
}

/// The score and the feedback for ticking the choices at these places.
fn process<'a>(item: Node<'a, 'a>, places: &[usize]) -> (String, String) {
    let ident = |node: Node<'a, 'a>| node.attribute("ident").expect("an identifier");
    let labels = all(item, "response_label");
    let ticked: Vec<&str> = places.iter().map(|place| ident(labels[*place])).collect();
    let (mut score, mut feedback) = ("0".to_string(), String::new());
    for rule in all(item, "respcondition") {
        if !holds(first(rule, "conditionvar"), ident(first(item, "response_lid")), &ticked) {
            continue;
        }
        score = texts(rule, "setvar").pop().unwrap_or(score);
        for link in all(rule, "displayfeedback") {
            let is_linked = |node: &Node<'a, 'a>| link.attribute("linkrefid") == Some(ident(*node));
            feedback.extend(all(item, "itemfeedback").into_iter().filter(is_linked).map(text));
        }
        if rule.attribute("continue") != Some("Yes") {
            break;
        }
    }
    (score, feedback)
}

#[test]
fn qti_gives_full_marks_for_the_right_answer_only() {
    let folder = empty_folder("export_qti");
    export_all(&folder, "--qti quiz.zip");
    let zip = fs::read(folder.join("quiz.zip")).expect("the export");
    let manifest = unzip(&zip, "imsmanifest.xml");
    let manifest = Document::parse(&manifest).expect("XML");
    let resource = first(manifest.root(), "resource");
    assert_eq!(resource.attribute("type"), Some("imsqti_xmlv1p2"));
    let xml = unzip(&zip, first(resource, "file").attribute("href").expect("a file"));
    let document = Document::parse(&xml).expect("XML");

    let (mut pools, mut identifiers) = (Vec::new(), BTreeSet::new());
    for item in all(document.root(), "item") {
        let name = item.attribute("title").expect("a title");
        let (question, pool) = named(name);
        let group = item.parent().expect("a section");
        assert_eq!((group.attribute("title"), text(first(group, "selection_number"))), (Some(&*pool), "1".into()));
        assert!(identifiers.insert(item.attribute("ident")), "{name}");
        let (question_type, cardinality) = match question.form {
            AnswerForm::Several => ("multiple_answers_question", "Multiple"),
            _ => ("multiple_choice_question", "Single"),
        };
        assert_eq!(texts(item, "fieldentry"), [question_type, "1"], "{name}");
        assert_eq!(first(item, "response_lid").attribute("rcardinality"), Some(cardinality), "{name}");

        let (_, reasons) = process(item, &[]);
        assert_shows(&question, &text(first(item, "mattext")), &texts(item, "response_label"), &reasons);
        for (ticked, is_right) in responses(&question) {
            let score = if is_right { "100" } else { "0" };
            assert_eq!(process(item, &ticked), (score.to_string(), reasons.clone()), "{name}: {ticked:?}");
        }
        pools.push(pool);
    }
    pools.dedup();
    assert_eq!(pools, all_pools());
}

/// A lecturer may look up a question years after the import. Its wording may change, but its choices and grading may not.
#[test]
fn the_names_in_the_quizzes_of_each_release_reproduce_their_questions() {
    let releases = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released")).expect("the folder");
    let folders = releases.map(|release| release.expect("an entry").path().join("quizzes"));
    let folders: Vec<_> = folders.filter(|folder| folder.exists()).collect();
    assert!(!folders.is_empty());
    for folder in folders {
        assert_moodle_is_reproduced(&fs::read_to_string(folder.join("moodle.xml")).expect("the export"));
        assert_qti_is_reproduced(&fs::read(folder.join("qti.zip")).expect("the export"));
    }
}

fn assert_moodle_is_reproduced(xml: &str) {
    let document = Document::parse(xml).expect("XML");
    let mut nodes = all(document.root(), "question");
    nodes.retain(|node| node.attribute("type") == Some("multichoice"));
    assert!(!nodes.is_empty());
    for node in nodes {
        let name = text(first(node, "name"));
        let stored = all(node, "answer").into_iter().map(|answer| (text(answer), fraction(answer) > 0));
        let today = named(&name).0.choices.into_iter().map(|choice| (choice.id, choice.is_right));
        assert_eq!(today.collect::<Vec<_>>(), stored.collect::<Vec<_>>(), "{name}");
    }
}

fn assert_qti_is_reproduced(zip: &[u8]) {
    let xml = unzip(zip, "quiz.xml");
    let document = Document::parse(&xml).expect("XML");
    let items = all(document.root(), "item");
    assert!(!items.is_empty());
    for item in items {
        let name = item.attribute("title").expect("a title");
        let choices = named(name).0.choices;
        let labels: Vec<String> = choices.iter().map(|choice| choice.id.clone()).collect();
        assert_eq!(labels, texts(item, "response_label"), "{name}");
        let right: Vec<usize> = (0..choices.len()).filter(|place| choices[*place].is_right).collect();
        let (score, _) = process(item, &right);
        assert_eq!(score, "100", "{name}");
    }
}

#[test]
fn repeated_and_ambiguous_exercises_are_left_out_and_a_shortage_is_reported() {
    let folder = empty_folder("export_repeats");
    let printed = export(&folder, "order-steps what-next what-next --count 100 --moodle quiz.xml");
    let xml = fs::read_to_string(folder.join("quiz.xml")).expect("the export");
    let document = Document::parse(&xml).expect("XML");
    let questions: Vec<AnyQuestion> = texts(document.root(), "name").iter().map(|name| named(name).0).collect();
    for (place, question) in questions.iter().enumerate() {
        assert!(!questions[..place].contains(question), "{question:?}");
        assert!(question.form != AnswerForm::Order || question.answer().len() == 1, "{question:?}");
    }
    let few = questions.iter().filter(|question| question.form != AnswerForm::Order).count();
    assert_contains(
        &printed,
        &[
            &format!("what-next, level 1: only {few} of 100 different variants from the seeds 1 to 950; "),
            "order-steps, level 1: 100 different variants from the seeds 1 to ",
        ],
    );
    assert_eq!(questions.len(), few + 100);

    let printed = stdout(&shell(&folder, "raft-playground exercise legal-log --seed 4294967295 --moodle quiz.xml"));
    assert_contains(&printed, &["only 1 of 30 different variants from the seeds 4294967295 to 4294967295"]);
}

#[test]
fn equal_arguments_give_equal_bytes() {
    let folder = empty_folder("export_equal");
    let files = |seed: u32| {
        export(&folder, &format!("coexist retry --level 1,3 --seed {seed} --moodle m --qti q"));
        ["m", "q"].map(|name| fs::read(folder.join(name)).expect(name))
    };
    let (one, other) = (files(1), files(2));
    assert!(one == files(1));
    assert_ne!(
        unzip(&one[1], "imsmanifest.xml"),
        unzip(&other[1], "imsmanifest.xml"),
        "the quiz has another identifier"
    );
    let printed = shell(&folder, "raft-playground exercise retry coexist --level 3,1 --moodle -");
    assert!(printed.stdout == one[0]);
}

#[test]
fn an_export_that_is_not_possible_is_refused_and_writes_nothing() {
    let folder = empty_folder("export_refused");
    for (arguments, why) in [
        ("retry --count 0 --moodle m", "invalid `--count 0`"),
        ("retry --count 20001 --moodle m", "because an export is limited to 20000 questions"),
        ("--level 1,2,3 --count 393 --qti q", "expected 1 to 392 variants per kind and level"),
        ("retry --count 5", "<--moodle <FILE>|--qti <FILE>>"),
        ("retry quorum", "cannot print more than one kind or level"),
        ("retry --level 1,2", "cannot print more than one kind or level"),
        ("retry --level 1,4 --moodle m", "4 is not in 1..=3"),
        ("retry --answer --moodle m", "cannot be used with"),
        ("retry --json --qti q", "cannot be used with"),
        ("retry --check 1 --qti q", "cannot be used with"),
        ("retry --check 1 --count 5", "cannot be used with"),
        ("retry --moodle m --qti ./m", "are the same file"),
        ("retry --moodle m --qti no/q", "cannot write no/q: its directory does not exist"),
        ("retry --moodle m --qti -", "invalid `--qti -`: expected a regular file"),
    ] {
        let output = shell(&folder, &format!("raft-playground exercise {arguments}"));
        assert_eq!(
            (output.status.code(), stdout(&output) + &names_in(&folder)),
            (Some(2), String::new()),
            "{arguments}"
        );
        assert_contains(&stderr(&output), &[why]);
    }
}
