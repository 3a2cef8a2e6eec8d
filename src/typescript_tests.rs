//! Writes `src/wasm/wasm.d.ts`: the TypeScript declarations of everything that Rust returns to JavaScript. They come from the
//! Rust types, with their comments. A type gets a declaration if it derives `ts_rs::TS` and another one needs it.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use ts_rs::{Config, TS, TypeVisitor};

use crate::exercise::{AnyKind, Exercise};
use crate::metrics::Metrics;
use crate::playground::explain::{Answer, Candidacy, Explained};
use crate::playground::timeline::{BranchCard, EventLine, LoggedEvent, Strip};
use crate::playground::view::{CheckCard, Difference, MessageDetails, OptionCard, View};
use crate::playground::{LinearizabilityReport, ProtocolCard};
use crate::protocol::Bug;
use crate::protocol::view::Vocabulary;
use crate::scenario::{ExplainedQuestion, GoalCard, GradedQuestion, ScriptPosition, Story};
use crate::search::{ExploreOptions, ExploreStatus, FuzzerStatus};
use crate::story::lecture::for_page::PreparedLecture;
use crate::story::outline::Outline;

/// What the methods and functions in `src/wasm/` return. The page also names the type `Vocabulary`.
type Results = (
    (View, EventLine, MessageDetails, OptionCard, CheckCard, Metrics, Answer, Candidacy, ProtocolCard, Vocabulary),
    (Story, ScriptPosition, GradedQuestion, GoalCard, Exercise, Strip, BranchCard, Difference, LoggedEvent),
    (Bug, FuzzerStatus, ExploreOptions, ExploreStatus, LinearizabilityReport, crate::check::Gap),
    (Explained, ExplainedQuestion, Outline, PreparedLecture),
);

const COMMITTED: &str = include_str!("wasm/wasm.d.ts");

const HEADER: &str = "\
// The types of what Rust returns to JavaScript. Do not edit them: this file is made from the Rust types by
// ACCEPT_TYPES=1 cargo test --lib typescript
//
// `None` is `undefined`. Times are in virtual microseconds.
";

/// What `Playground.view` adds to the Rust type, which is public and cannot get fields.
const ADDED: &str = "\
export interface View {
  /** The rules of Raft that the last step has fired, for the page. Their encoding can change with any release. */
  rules?: Array<number>;
  /** The slots near the end of the log whose put or delete the store has refused. */
  refused?: Array<number>;
}
";

/// The declarations by name.
#[derive(Default)]
struct Declarations(BTreeMap<String, String>);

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
    /// The kinds that the Rust enum cannot get have types of their own: a longer union would break a user's `switch`.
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

/// The declaration of a type. ts-rs puts each field on a line of its own, because all fields have comments.
fn declaration(name: &str, docs: &str, definition: &str) -> String {
    let shorten_comments =
        |text: &str| text.replace("/**\n *", "/**").replace("\n */", " */").replace("[`", "`").replace("`]", "`");
    let docs = shorten_comments(docs);
    match definition.strip_prefix("{ \n").and_then(|rest| rest.strip_suffix('}')) {
        Some(fields) => {
            let lines: String = shorten_comments(fields).lines().map(field_or_comment).collect();
            format!("{docs}export interface {name} {{\n{lines}}}\n")
        }
        None => format!("{docs}export type {name} = {};\n", definition.replace('"', "'")),
    }
}

fn field_or_comment(line: &str) -> String {
    // Comments never end with a space.
    let Some(field) = line.strip_suffix(", ") else { return format!("  {line}\n") };
    match field.strip_suffix(" | null") {
        Some(field) => format!("  {};\n", field.replacen(':', "?:", 1)),
        None => format!("  {field};\n"),
    }
}

#[test]
fn the_declarations_are_those_of_the_rust_types() {
    let mut declarations = Declarations::default();
    Results::visit_generics(&mut declarations);
    declarations.add_later_exercises();
    let declarations: Vec<String> = declarations.0.into_values().collect();
    let text = format!("{HEADER}\n{}\n{ADDED}", declarations.join("\n"));
    if std::env::var_os("ACCEPT_TYPES").is_some() {
        std::fs::write(concat!(env!("CARGO_MANIFEST_DIR"), "/src/wasm/wasm.d.ts"), text)
            .expect("the file can be written");
        return;
    }
    let difference = text.lines().zip(COMMITTED.lines()).find(|(now, committed)| now != committed);
    assert!(text == COMMITTED, "run ACCEPT_TYPES=1 cargo test --lib typescript. First difference: {difference:?}");
}
