//! What each method returns to JavaScript has exactly the fields and types that `src/wasm/wasm.d.ts` declares:
//! numbers are numbers, and `None` is `undefined`.

use std::collections::{BTreeMap, BTreeSet};

use js_sys::Array;
use raft_playground::internals::wasm::{
    Explorer, Fuzzer, TestRun, check_linearizability, exercise, explore_options, prepare_lecture, read_outline,
};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_test::wasm_bindgen_test;

use super::js::{call, eval, field_names, get, get_path, playground, run_script, seek, try_open};

/// The fields of an interface: name, whether it is optional, type.
type Fields = Vec<(String, bool, String)>;

/// The declarations of `src/wasm/wasm.d.ts`.
struct Declarations {
    interfaces: BTreeMap<String, Fields>,
    aliases: BTreeMap<String, String>,
    /// The variants of `LabelContent`, by the value of their field `type`.
    variants: BTreeMap<String, Fields>,
    /// The interfaces for which a value was checked.
    checked: BTreeSet<String>,
}

impl Declarations {
    fn read() -> Declarations {
        let (mut interfaces, mut aliases) = (BTreeMap::<String, Fields>::new(), BTreeMap::new());
        let mut variants = BTreeMap::new();
        let mut current: Option<String> = None;
        for line in include_str!("../../src/wasm/wasm.d.ts").lines().map(str::trim) {
            if let Some((head, parent)) = line.split_once(" extends Partial<") {
                let inherited = interfaces[parent.trim_end_matches("> {}")].clone();
                let own = interfaces.get_mut(head.trim_start_matches("export interface ")).expect("a known interface");
                // No field is made optional, since the simulation always sets them.
                own.extend(inherited);
            } else if let Some(variant) = line.strip_prefix("| { ") {
                let parts =
                    variant.trim_end_matches([' ', '}', ';']).split("; ").filter_map(|part| part.split_once(": "));
                let fields: Fields = parts.map(|(name, kind)| (name.to_string(), false, kind.to_string())).collect();
                variants.insert(fields[0].2.trim_matches('\'').to_string(), fields);
            } else if let Some(head) = line.strip_prefix("export interface ") {
                let name = head.trim_end_matches(" {").to_string();
                interfaces.entry(name.clone()).or_default();
                current = Some(name);
            } else if let Some(alias) = line.strip_prefix("export type ") {
                if let Some((name, kind)) = alias.split_once(" = ") {
                    aliases.insert(name.to_string(), kind.trim_end_matches(';').to_string());
                }
            } else if line == "}" {
                current = None;
            } else if let (Some(interface), Some((field, kind))) = (&current, line.split_once(": "))
                && field.chars().all(|c| c.is_alphanumeric() || "_?".contains(c))
            {
                let name = field.trim_end_matches('?').to_string();
                let field = (name, field.ends_with('?'), kind.trim_end_matches(';').to_string());
                interfaces.get_mut(interface).expect("the current interface").push(field);
            }
        }
        Declarations { interfaces, aliases, variants, checked: BTreeSet::new() }
    }

    /// Compares a value with a type. `place` says where the value was found.
    fn check(&mut self, value: &JsValue, kind: &str, place: &str) {
        let fields = match kind {
            "LabelContent" => get(value, "type").as_string().and_then(|tag| self.variants.get(&tag)),
            _ => self.interfaces.get(kind),
        };
        if let Some(fields) = fields.cloned() {
            self.checked.insert(kind.to_string());
            let mut expected: Vec<&str> = fields.iter().map(|(name, ..)| name.as_str()).collect();
            // A part of a lecture has only the keys that its file has, and a claim only an experiment that it reports.
            // Only a pointer at entries has indexes.
            if ["LectureFilePart", "AnswerClaim", "Pointer"].contains(&kind) {
                let may_lack = |name: &str| fields.iter().any(|(own, is_optional, _)| own == name && *is_optional);
                expected.retain(|name| !(may_lack(name) && get(value, name).is_undefined()));
            }
            if kind == "Narration" && get(value, "pointer").is_undefined() {
                expected.retain(|name| *name != "pointer");
            }
            expected.sort_unstable();
            assert_eq!(field_names(value), expected, "the fields of {place}, declared as {kind}");
            for (name, is_optional, kind) in &fields {
                let inner = get(value, name);
                if !(*is_optional && inner.is_undefined()) {
                    self.check(&inner, kind, &format!("{place}.{name}"));
                }
            }
        } else if let Some(item_kind) = kind.strip_prefix("Array<").and_then(|rest| rest.strip_suffix('>')) {
            assert!(Array::is_array(value), "{place} is {value:?}, declared as {kind}");
            for (index, item) in Array::from(value).iter().enumerate() {
                self.check(&item, item_kind, &format!("{place}[{index}]"));
            }
        } else if let Some(alias) = self.aliases.get(kind).cloned() {
            self.check(value, &alias, place);
        } else if let Some(inline) = kind.strip_prefix("{ ").and_then(|rest| rest.strip_suffix(" }")) {
            let fields: BTreeMap<&str, &str> = inline.split("; ").filter_map(|field| field.split_once(": ")).collect();
            assert!(field_names(value).iter().eq(fields.keys()), "{place} is {value:?}, declared as {kind}");
            for (name, kind) in fields {
                self.check(&get(value, name), kind, &format!("{place}.{name}"));
            }
        } else if let Some(tuple) = kind.strip_prefix('[') {
            let parts: Vec<&str> = tuple.trim_end_matches(']').split(", ").collect();
            assert_eq!(Array::from(value).length() as usize, parts.len(), "{place} is {value:?}, declared as {kind}");
            for (part, item) in parts.into_iter().zip(Array::from(value).iter()) {
                self.check(&item, part.split(": ").last().unwrap_or(part), place);
            }
        } else if kind.starts_with("Record<string, string | number | boolean") {
            for inner in field_names(value).iter().map(|name| get(value, name)) {
                if kind.ends_with("| string[]>") && Array::is_array(&inner) {
                    self.check(&inner, "Array<string>", place);
                    continue;
                }
                let is_plain = inner.is_string() || inner.as_f64().is_some() || inner.as_bool().is_some();
                assert!(is_plain, "{place} has {inner:?}, declared as {kind}");
            }
        } else if kind == "Record<string, string>" {
            for name in field_names(value) {
                self.check(&get(value, &name), "string", &format!("{place}.{name}"));
            }
        } else if kind.contains("{ 'word': Array<string> }") && value.is_object() {
            assert_eq!(field_names(value), ["word"], "{place}, declared as {kind}");
            self.check(&get(value, "word"), "Array<string>", place);
        } else {
            let has_kind = match kind {
                "string" => value.is_string(),
                "number" => value.as_f64().is_some_and(f64::is_finite),
                "number | string" => value.is_string() || value.as_f64().is_some(),
                "boolean" => value.as_bool().is_some(),
                // 'one' | 'other'
                words => {
                    value.as_string().is_some_and(|text| words.split(" | ").any(|word| word.trim_matches('\'') == text))
                }
            };
            assert!(has_kind, "{place} is {value:?}, declared as {kind}");
        }
    }

    /// Compares the result of a method with a type.
    fn check_call(&mut self, cluster: &JsValue, method: &str, arguments: &[JsValue], kind: &str) -> JsValue {
        let result = call(cluster, method, arguments);
        self.check(&result, kind, &format!("{method}({arguments:?})"));
        result
    }
}

/// The protocols, and steps that make every field occur at least once. `VIEW` checks the whole state.
const SCRIPTS: [(&str, &str); 5] = [
    (
        "raft",
        "timeout n1; VIEW; wait 1000; put c1 a val_1; put c1 b val_2; wait 5; VIEW; wait 500; cut n1->n2; drift n3 +5%; latency n1--n3 \
         5ms..9ms; disk all 5ms..9ms; put c1 c val_3; crash n5; wait 20; VIEW; pause n2; pause n4; heal; wait 80; VIEW; resume; \
         isolate n1; isolate n2; isolate n3; get c2 a; wait 1000; VIEW; loss all 100%; wait 200",
    ),
    (
        "raft",
        "timeout n1; wait 1000; put c1 a val_1; wait 500; tell n1 compact; start n6; tell n1 learn n6; wait 100; VIEW; \
         set chunk 1; wait 20; crash n5; set uncommitted_bytes 1; put c1 b val_2; put c2 c val_3; wait 15; VIEW; \
         tell n1 members n1 n2 n3 learners n4 stay; wait 300; VIEW; tell n1 transfer n2; wait 5",
    ),
    (
        "raft",
        "timeout n1; wait 1000; put c1 a val_1; wait 500; tell n1 compact; set chunk 1; start n6; tell n1 learn n6; wait 200",
    ),
    (
        "multi_paxos",
        "wait 1000; put c1 a val_1; wait 20; VIEW; crash n4; wait 500; get c2 a; wait 100; VIEW; restart n4; wait 1000",
    ),
    ("single_server", "put c1 a val_1; VIEW; wait 1000; VIEW; crash n1; get c1 a; wait 100"),
];

#[wasm_bindgen_test]
fn everything_that_crosses_to_javascript_is_as_declared() {
    let mut declarations = Declarations::read();
    let counts = (declarations.interfaces.len(), declarations.aliases.len());
    assert!(counts.0 > 20 && counts.1 > 8, "the declarations were not understood: {counts:?}");
    check_protocols(&mut declarations);
    check_clusters(&mut declarations);
    check_branches(&mut declarations);
    check_violation(&mut declarations);
    check_goal(&mut declarations);
    check_linearizability_report(&mut declarations);
    check_fuzzer(&mut declarations);
    check_exploration(&mut declarations);
    check_exercises(&mut declarations);
    check_stories(&mut declarations);
    check_test_run(&mut declarations);
    // Only parts of `Explained`, `View`, `LoggedEvent`, `ExplainedQuestion`, `NodeCard` and `ProtocolCard`.
    let never = ["Answer", "ClusterActivity", "EventLine", "GradedQuestion", "NodeDetails", "Vocabulary"];
    let unchecked: Vec<&String> =
        declarations.interfaces.keys().filter(|name| !declarations.checked.contains(*name)).collect();
    assert_eq!(unchecked, never, "interfaces that did not occur");
}

fn check_protocols(declarations: &mut Declarations) {
    let cards = raft_playground::internals::wasm::protocols().unwrap_or_else(|_| panic!("protocols() failed"));
    declarations.check(&cards.into(), "Array<ProtocolCard>", "protocols()");
    for protocol in ["raft", "multi_paxos"] {
        let bugs = raft_playground::internals::wasm::bugs(protocol).unwrap_or_else(|_| panic!("bugs() failed"));
        declarations.check(&bugs.into(), "Array<Bug>", "bugs()");
        let options = explore_options(protocol).unwrap_or_else(|_| panic!("explore_options() failed"));
        declarations.check(&options.into(), "ExploreOptions", "explore_options()");
    }
}

fn check_clusters(declarations: &mut Declarations) {
    for (protocol, script) in SCRIPTS {
        let cluster = playground(&format!("{{ protocol: '{protocol}', seed: 1 }}"));
        for part in script.split("; VIEW") {
            run_script(&cluster, part.trim_start_matches("; "));
            let view = declarations.check_call(&cluster, "view", &[], "View");
            declarations.check_call(&cluster, "options", &[], "Array<OptionCard>");
            declarations.check_call(&cluster, "events", &[0.0.into()], "Array<LoggedEvent>");
            declarations.check_call(&cluster, "metrics", &[], "Metrics");
            declarations.check_call(&cluster, "checks", &[], "Array<CheckCard>");
            declarations.check_call(&cluster, "gaps", &[], "Array<Gap>");
            declarations.check_call(&cluster, "candidacies", &[], "Array<Candidacy>");
            declarations.check_call(
                &cluster,
                "grade",
                &["ask \"Who can win?\" now electable ? because \"Logs decide.\"".into()],
                "ExplainedQuestion",
            );
            for question in ["leader", "entry 1", "node n1", "client c1", "violation"] {
                declarations.check_call(&cluster, "why", &[question.into()], "Explained");
            }
            for message in Array::from(&get(&view, "messages")).iter() {
                declarations.check_call(&cluster, "message", &[get(&message, "id")], "MessageDetails");
            }
        }
    }
}

/// A scenario in which the user goes back and makes a change.
fn check_branches(declarations: &mut Declarations) {
    let entries = "[['num_nodes', '3', false], ['title', 'A title', true], \
                   ['script', 'when leader\\ncrash n1\\nexpect leader n1', true]]";
    let cluster = try_open(entries).unwrap_or_else(|error| panic!("{error:?}"));
    declarations.check_call(&cluster, "story", &[], "Story");
    // At the start, before a line that waits for the user, and after a line that has failed.
    declarations.check_call(&cluster, "script_position", &[], "ScriptPosition");
    run_script(&cluster, "wait 2000");
    declarations.check_call(&cluster, "script_position", &[], "ScriptPosition");
    assert!(seek(&cluster, "event", 0.0));
    declarations.check_call(&cluster, "script_position", &[], "ScriptPosition");
    run_script(&cluster, "put c1 a val_1; wait 1000");
    seek(&cluster, "time", 100_000.0);
    run_script(&cluster, "put c1 b val_2; wait 1000");
    declarations.check_call(&cluster, "branches", &[], "Array<BranchCard>");
    declarations.check_call(&cluster, "compare", &[1.into(), 2.into()], "Difference");
    declarations.check_call(&cluster, "strip", &[50.into()], "Strip");
    call(&cluster, "undo", &[]);
    let view = declarations.check_call(&cluster, "view", &[], "View");
    assert_eq!(get_path(&view, "timeline.redo"), JsValue::TRUE);
}

fn check_stories(declarations: &mut Declarations) {
    let story = "script = '''\nsay \"Start.\"\nnote \"Wait.\"\ntimeout n1\nwhen leader\nsay \"A cut.\"\n\
                 at 2s cut n1->n2\npartition n1 | n2 n3\nput c1 a x\n'''";
    let outline = read_outline(story).unwrap_or_else(|_| panic!("read_outline() failed"));
    declarations.check(&outline.into(), "Outline", "read_outline()");
    let text = "title = 'Talk'\n[[part]]\nscenario = 'election'\nskip = [2]\nsay = { 1 = 'Hello.' }\n\
        question = { text = 'Who?', choices = ['n1', 'n2'], right = 'A' }\n[[part]]\nslide = '- A bullet.'\n\
        diagram = 'roles'\nanswer = 'Yes.'";
    let stories = vec![story.into(), String::new()];
    let lecture = prepare_lecture(text, stories).unwrap_or_else(|_| panic!("prepare_lecture() failed"));
    declarations.check(&lecture.into(), "PreparedLecture", "prepare_lecture()");
    let cluster = playground("{ protocol: 'raft', seed: 1 }");
    declarations.check_call(&cluster, "cut_future", &["opening".into()], "Scene");
    declarations.check_call(&cluster, "cut_consequences", &[], "Array<Scene>");
    declarations.check_call(&cluster, "count_writes", &[], "WriteCount");
    call(&cluster, "apply", &["crash n2".into()]);
    let hint = declarations.check_call(&cluster, "next_hint", &[], "Hint");
    assert_eq!(get(&hint, "node"), "n2");

    let script = "say \"n1 leads.\"\\ntimeout n1\\nsettle\\npoint entry 1 on n1\\npoint server n2";
    let cluster = try_open(&format!("[['script', '{script}', true]]")).unwrap_or_else(|why| panic!("{why:?}"));
    seek(&cluster, "scene", 0.0);
    let found = declarations.check_call(&cluster, "pointers_since", &[0.into()], "ScenePointers");
    assert_eq!(Array::from(&get(&found, "pointers")).length(), 2);
}

fn check_test_run(declarations: &mut Declarations) {
    let open = |text: &str| {
        JsValue::from(TestRun::new("run.json", text).unwrap_or_else(|_| panic!("the saved run does not open")))
    };
    let late_append = include_str!("../addons/tester/saved-run-2/run.json");
    for text in [include_str!("../addons/tester/saved-run-1/run.json"), late_append] {
        let run = open(text);
        declarations.check_call(&run, "outline", &[], "TestOutline");
        declarations.check_call(&run, "scene", &[0.into(), 1.into()], "TestScene");
    }

    // Only a run of an MIT solution has applied commands.
    let apply = r#"{"at":0,"event":"apply","node":"n1","index":1,"command":5},"#;
    let run = open(&late_append.replacen("\"events\":[", &format!("\"events\":[{apply}"), 1));
    let scene = declarations.check_call(&run, "moment", &[1.into()], "TestScene");
    assert_eq!(get_path(&scene, "deed.node"), "n1");
}

fn check_violation(declarations: &mut Declarations) {
    let cluster = playground("{ protocol: 'raft', num_nodes: 3, bug: 'half_quorum' }");
    run_script(&cluster, "timeout n1; timeout n2");
    for _ in 0..40 {
        seek(&cluster, "event", 0.0);
    }
    let view = declarations.check_call(&cluster, "view", &[], "View");
    assert!(!get(&view, "violation").is_undefined(), "two nodes lead without a majority");
    declarations.check_call(&cluster, "checks", &[], "Array<CheckCard>");
    let answer = declarations.check_call(&cluster, "why", &["violation".into()], "Explained");
    let claims = Array::from(&get(&answer, "claims"));
    let cause = claims.iter().find(|claim| get(claim, "kind") == "cause-replayed").expect("a cause");
    let script = get_path(&cause, "experiment.script");
    let text = declarations.check_call(&cluster, "experiment_text", &[script], "string");
    assert!(text.as_string().is_some_and(|text| text.contains("set bug none")), "{text:?}");
}

fn check_goal(declarations: &mut Declarations) {
    let script = "goal \"Make n1 the leader.\" leader n1\\nlimit 1 timeout\\nsolution\\ntimeout n1\\nwhen leader n1";
    let cluster = try_open(&format!("[['script', '{script}', true]]")).unwrap_or_else(|why| panic!("{why:?}"));
    seek(&cluster, "scene", 0.0);
    let goal = declarations.check_call(&cluster, "goal", &[], "GoalCard");
    assert_eq!(get_path(&goal, "limits.0.most").as_f64(), Some(1.0));
}

fn check_linearizability_report(declarations: &mut Declarations) {
    for (script, verdict) in [
        ("when leader\\nput c1 a x\\nget c2 a", "linearizable"),
        // n3 is isolated and answers with an old value.
        (
            "timeout n1\\nsettle\\nisolate n3\\nput c1 a x to n1\\nsettle\\nget c2 a to n3 by local\\nsettle",
            "not_linearizable",
        ),
    ] {
        let entries = format!("[['num_nodes', '3', false], ['opens_at', '5s', true], ['script', '{script}', true]]");
        let report = check_linearizability(&eval(&entries).unchecked_into());
        let report = report.unwrap_or_else(|_| panic!("check_linearizability() failed")).into();
        declarations.check(&report, "LinearizabilityReport", "check_linearizability()");
        assert_eq!(get_path(&report, "keys.0.verdict").as_string().as_deref(), Some(verdict));
    }
}

fn check_fuzzer(declarations: &mut Declarations) {
    let settings = eval("{ protocol: 'raft', bug: 'half_quorum' }").unchecked_into();
    let mut fuzzer = Fuzzer::new(settings, 1).unwrap_or_else(|_| panic!("valid settings"));
    let mut found = |fuzzer: &Fuzzer| {
        let status = fuzzer.status().unwrap_or_else(|_| panic!("status() failed")).into();
        declarations.check(&status, "FuzzerStatus", "status()");
        get(&status, "found")
    };
    assert!(found(&fuzzer).is_undefined());
    while fuzzer.advance(50_000).unwrap_or_else(|_| panic!("advance() failed")) {}
    let scenario = get(&found(&fuzzer), "scenario").as_string().expect("a text");
    assert!(scenario.contains("bug = \"half_quorum\"") && scenario.contains("expect violation election-safety"));
    fuzzer.skip_failure().unwrap_or_else(|_| panic!("skip_failure() failed"));
    assert!(found(&fuzzer).is_undefined());
}

fn check_exploration(declarations: &mut Declarations) {
    let start = |bounds: &str| {
        let entries = "[['num_nodes', '3', false], ['bug', 'skip_up_to_date', true], ['opens_at', '100ms', true]]";
        Explorer::new(&eval(entries).unchecked_into(), eval(bounds).unchecked_into())
    };
    let bounds = "{ epochs: 2, slots: 1, requests: 0, invariant: 'leader-completeness', states: 500 }";
    let mut explorer = start(bounds).unwrap_or_else(|_| panic!("valid bounds"));
    let mut status_of = |explorer: &Explorer| {
        let status = explorer.status().unwrap_or_else(|_| panic!("status() failed")).into();
        declarations.check(&status, "ExploreStatus", "status()");
        (get(&status, "status").as_string().expect("a word"), status)
    };
    let finish = |explorer: &mut Explorer| {
        while explorer.advance(50_000).unwrap_or_else(|_| panic!("advance() failed")) {}
    };
    assert_eq!(status_of(&explorer).0, "running");
    finish(&mut explorer);
    assert_eq!(status_of(&explorer).0, "full", "it has reached the limit of states");
    while status_of(&explorer).0 == "full" {
        explorer.double_max_states();
        finish(&mut explorer);
    }
    let (name, status) = status_of(&explorer);
    assert_eq!(name, "found");
    let scenario = get_path(&status, "found.scenario").as_string().expect("a text");
    assert!(scenario.contains("opens_at = \"100ms") && scenario.contains("expect violation leader-completeness"));
    assert!(explorer.memory() >= 65_536.0);
    let error = start("{ epochs: 'x' }").err().and_then(|error| get(&error, "message").as_string());
    assert_eq!(error.as_deref(), Some("`epochs = x` is invalid: expected a whole number from 0 to 9"));
}

fn check_exercises(declarations: &mut Declarations) {
    for kind in ["who-can-win", "commit-index", "what-next", "linearizable", "retry"] {
        let declared = if kind == "retry" { "LaterExercise" } else { "Exercise" };
        let exercise = exercise(kind, 1, 2).unwrap_or_else(|_| panic!("exercise() failed"));
        declarations.check(&exercise.into(), declared, "exercise()");
    }
    let error = exercise("who-wins", 1, 2).err().map(JsValue::from).expect("there is no such kind");
    let message = get(&error, "message").as_string().expect("a sentence");
    assert!(message.starts_with("unknown exercise kind `who-wins`: expected availability, "), "{message}");
}

#[wasm_bindgen_test]
fn an_error_in_a_scenario_has_the_index_of_its_entry_and_line() {
    for (entries, entry, line) in [
        ("[['seed', '1', false], ['num_nodes', '99', false]]", Some(1.0), None),
        ("[['script', '\\nat 1s crash n1\\nat 2s crush n1', true]]", Some(0.0), Some(2.0)),
        ("[['nodes', '3', false]]", Some(0.0), None),
    ] {
        let error = try_open(entries).err().unwrap_or_else(|| panic!("{entries} was accepted"));
        let index = |name: &str| get(&error, name).as_f64();
        assert_eq!((index("entry"), index("line")), (entry, line), "{entries}");
    }
}
