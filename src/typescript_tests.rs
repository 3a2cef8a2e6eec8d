//! Writes `src/wasm/wasm.d.ts`: the TypeScript declarations of everything that Rust returns to JavaScript. They come
//! from the Rust types, with their comments. A type gets a declaration if it derives `ts_rs::TS` and another one needs
//! it.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use ts_rs::{Config, TS, TypeVisitor};

use crate::addons::tester::checker::show::{TestOutline, TestScene};
use crate::check::WriteCount;
use crate::exercise::{AnyKind, Exercise};
use crate::metrics::Metrics;
use crate::playground::explain::{Answer, Candidacy, Explained};
use crate::playground::timeline::{BranchCard, EventLine, LoggedEvent, Strip};
use crate::playground::view::activity::ClusterActivity;
use crate::playground::view::{CheckCard, Difference, MessageDetails, NodeDetails, OptionCard, View};
use crate::playground::{LinearizabilityReport, ProtocolCard};
use crate::protocol::Bug;
use crate::protocol::view::{LabelContent, Phrase, Vocabulary};
use crate::scenario::ask::GradedQuestion;
use crate::scenario::{ExplainedQuestion, GoalCard, ScriptPosition, Story};
use crate::search::{ExploreOptions, ExploreStatus, FuzzerStatus};
use crate::story::hints::Hint;
use crate::story::lecture::for_page::PreparedLecture;
use crate::story::outline::Outline;
use crate::story::script_scenes::ScenePointers;

/// What the methods and functions in `src/wasm/` return. The page also names the type `Vocabulary`.
type Results = (
    (View, EventLine, MessageDetails, OptionCard, CheckCard, Metrics, Answer, Candidacy, ProtocolCard, Vocabulary),
    (Story, ScriptPosition, GradedQuestion, GoalCard, Exercise, Strip, BranchCard, Difference, LoggedEvent),
    (Bug, FuzzerStatus, ExploreOptions, ExploreStatus, LinearizabilityReport, crate::check::Gap),
    (Explained, ExplainedQuestion, Outline, PreparedLecture, crate::story::Scene, TestOutline, TestScene),
    (NodeDetails, ClusterActivity, LabelContent<'static>, Phrase, ScenePointers, Hint, WriteCount),
);

const HEADER: &str = "\
// The types of what Rust returns to JavaScript. Do not edit them: this file is made from the Rust types by
// ACCEPT_TYPES=1 cargo test --lib typescript
//
// `None` is `undefined`. Times are in virtual microseconds.
";

/// What JavaScript gets in addition to the fields of the Rust types.
const ADDED: &str = "\
/** A slot that repeats the request of the slot `first`. With a session, the store skips it. */
export interface RetriedSlot {
  slot: number;
  epoch: number;
  first: number;
  is_skipped: boolean;
}

export interface NodeCard extends Partial<NodeDetails> {}

export interface Slot {
  /** What `text` stands for, for the page. */
  content?: LabelContent;
}

export interface SlotRun {
  /** What `text` stands for, for the page. */
  content?: LabelContent;
}

export interface MessageCard {
  /** What `label` stands for, for the page. */
  content?: LabelContent;
  /** What `label` says. */
  phrase?: Phrase;
}

export interface RunningRequest {
  /** What `text` stands for, for the page. */
  content?: LabelContent;
}

export interface AnsweredRequest {
  /** What `text` stands for, for the page. */
  content?: LabelContent;
  /** What `answer` stands for, for the page. */
  outcome?: LabelContent;
  /** What `answer` says. */
  phrase?: Phrase;
}

export interface Fact {
  /** What `value` stands for, for the page, if it lists members. */
  content?: LabelContent;
  /** What each item of `value` says. */
  phrases?: Array<Phrase>;
}

export interface Claim {
  /** What `value` says. */
  phrase?: Phrase;
}

export interface Gap {
  /** What `text` says beyond `cause`. */
  phrase?: Phrase;
}

export interface ClientRequest {
  /** What `answer` says. */
  phrase?: Phrase;
}

export interface KeyReport {
  /** What each sentence of `why` says. */
  phrases?: Array<Phrase>;
}

export interface LinearizabilityReport {
  /** What `not_guaranteed_because` says. */
  phrase?: Phrase;
}

export interface ViolationCard {
  /** What `text` says, for the page to translate. It can change with any release, and a user's check has none. */
  kind?: string;
  /** What the sentence of that kind names. */
  values?: Record<string, string | number | boolean>;
}

export interface View extends Partial<ClusterActivity> {}

export interface View {
  /** The rules of Raft that the last step has fired, for the page. Their encoding can change with any release. */
  rules?: Array<number>;
  /** The slots near the end of the log whose put or delete the store has refused. */
  refused?: Array<number>;
  /** The slots near the end of the logs that repeat an earlier request. */
  retries?: Array<RetriedSlot>;
  /** The leaders that have lost their majority while others have gone on to a later epoch. */
  overtaken?: Array<string>;
  /** The clients whose links to all nodes lose every message. */
  disconnected_clients?: Array<string>;
  /** The words of the stage for what is committed. Raft's apply if they are missing. */
  commit_words?: { committed: string; uncommitted: string; index: string };
  /** The epochs that do not have their usual color, for the page. */
  epoch_colors?: Array<{ rank: number; color: number }>;
}
";

/// The declarations by name.
#[derive(Default)]
pub(crate) struct Declarations(BTreeMap<String, String>);

impl TypeVisitor for Declarations {
    fn visit<T: TS + 'static + ?Sized>(&mut self) {
        // Numbers, texts and lists have no declaration.
        if T::output_path().is_none() {
            return;
        }
        let config = Config::new().with_large_int("number");
        if let Entry::Vacant(entry) = self.0.entry(T::ident(&config)) {
            let text = declaration(entry.key(), &T::docs().unwrap_or_default(), &T::inline(&config));
            entry.insert(text);
            T::visit_dependencies(self);
        }
    }
}

impl Declarations {
    pub(crate) fn text(self) -> String {
        self.0.into_values().collect::<Vec<_>>().join("\n")
    }

    /// The kinds that the Rust enum lacks have types of their own, because their events are texts.
    fn add_later_exercises(&mut self) {
        let later = AnyKind::all().filter(|kind| kind.variant().is_none());
        let names = later.map(|kind| format!("'{kind}'")).collect::<Vec<_>>().join(" | ");
        let kinds = declaration("LaterExerciseKind", "/** A kind of exercise beyond `ExerciseKind`. */\n", &names);
        let exercise = self.0["Exercise"]
            .replace("An exercise", "An exercise of a later kind")
            .replace("interface Exercise", "interface LaterExercise")
            .replace("ExerciseKind", "LaterExerciseKind");
        self.0.extend([("LaterExerciseKind".to_string(), kinds), ("LaterExercise".to_string(), exercise)]);
    }
}

/// The declaration of a type: an interface for a struct, and an alias for all else.
fn declaration(name: &str, docs: &str, definition: &str) -> String {
    let shorten_comments =
        |text: &str| text.replace("/**\n *", "/**").replace("\n */", " */").replace("[`", "`").replace("`]", "`");
    let docs = shorten_comments(docs);
    let definition = shorten_comments(definition);
    if definition.starts_with("{ \"") {
        // An enum with a tag.
        let variants: String = definition.split(" | { \"").map(variant).collect();
        return format!("{docs}export type {name} ={variants};\n");
    }
    match definition.strip_prefix("{ ").and_then(|rest| rest.strip_suffix('}')) {
        Some(fields) => {
            format!("{docs}export interface {name} {{\n{}}}\n", fields.lines().map(members).collect::<String>())
        }
        None => format!("{docs}export type {name} = {};\n", definition.replace('"', "'")),
    }
}

/// Makes `{ do: 'skip'; node: string }` of `{ "do": "skip", node: string, }`, whose start may be cut off.
fn variant(text: &str) -> String {
    let text = text.trim_start_matches("{ \"").replacen('"', "", 1).replace('"', "'").replace(", }", " }");
    let fields: Vec<String> = text.split(", ").map(optional).collect();
    format!("\n  | {{ {}", fields.join("; "))
}

/// ts-rs gives each comment its own lines, and puts the fields between two comments on one.
fn members(line: &str) -> String {
    if line.starts_with("/**") || line.starts_with(" *") {
        return format!("  {line}\n");
    }
    let mut depth = 0;
    let ends_field = |letter| {
        depth += i32::from("{[<".contains(letter)) - i32::from("}]>".contains(letter));
        letter == ',' && depth == 0
    };
    let fields = line.split(ends_field).map(str::trim).filter(|field| !field.is_empty());
    fields.map(|field| format!("  {};\n", optional(field))).collect()
}

/// A field that is `None` is missing in JavaScript.
fn optional(field: &str) -> String {
    match field.rsplit_once(" | null") {
        Some((start, end @ ("" | " }"))) => start.replacen(':', "?:", 1) + end,
        _ => field.to_string(),
    }
}

/// Compares a file of the project with the text that it should have. With `ACCEPT_TYPES`, writes it instead.
pub(crate) fn check_or_accept(file: &str, text: &str) {
    let path = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join(file);
    if std::env::var_os("ACCEPT_TYPES").is_some() {
        return std::fs::write(path, text).expect("the file can be written");
    }
    let committed = std::fs::read_to_string(path).expect("the file can be read");
    let difference = text.lines().zip(committed.lines()).find(|(now, committed)| now != committed);
    assert!(text == committed, "run ACCEPT_TYPES=1 cargo test --lib typescript. First difference: {difference:?}");
}

#[test]
fn the_declarations_are_those_of_the_rust_types() {
    let mut declarations = Declarations::default();
    Results::visit_generics(&mut declarations);
    declarations.add_later_exercises();
    check_or_accept("src/wasm/wasm.d.ts", &format!("{HEADER}\n{}\n{ADDED}", declarations.text()));
}
