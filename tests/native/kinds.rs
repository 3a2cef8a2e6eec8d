//! The kinds of events and refusals, and their values. Programs rely on them, so `docs/kinds.md` can only grow.

use std::collections::{BTreeMap, BTreeSet};

use raft_playground::playground::{open, settings::Settings};
use raft_playground::protocol::Value;
use raft_playground::scenario::{Run, Scenario};
use raft_playground::sim::Refused;
use raft_playground::types::{NodeId, Span};
use serde_json::json;

use crate::common::sources::{is_name_char, read_files};
use crate::docs::{check_generated, generated_part};

/// An item of a list in `docs/kinds.md`.
pub(crate) struct DocumentedKind {
    pub(crate) heading: &'static str,
    pub(crate) kind: &'static str,
    values: Vec<&'static str>,
}

/// The kind and the names of the values in `"kind"(a, b = f(c, d)), "template"`.
fn declaration(text: &str) -> Option<(&str, Vec<&str>)> {
    let (kind, rest) = text.trim_start().strip_prefix('"')?.split_once("\"(")?;
    let (names, template) = rest.split_once('"')?;
    let names = names.split(',').filter_map(|name| name.trim_start().split(|c| !is_name_char(c)).next());
    let template = template.split('"').next()?;
    let names: Vec<&str> =
        names.filter(|name| !name.is_empty()).chain(template.contains("{why}").then_some("why")).collect();
    let mut used = template.split('{').skip(1).filter_map(|rest| rest.split('}').next());
    assert!(used.all(|name| name.is_empty() || names.contains(&name)), "the text of {kind} names an unknown value");
    Some((kind, names))
}

/// The names of the values of each kind.
type Kinds = BTreeMap<String, BTreeSet<String>>;

/// The kinds that the source declares with this macro, by the protocols that have them.
fn declared_kinds(macro_call: &str) -> BTreeMap<&'static str, Kinds> {
    let mut groups: BTreeMap<_, Kinds> = BTreeMap::new();
    for (file, source) in read_files("src", ".rs").iter().filter(|(file, _)| file != "protocol/sentence.rs") {
        let origin = match file.split('/').next() {
            Some("raft") => "Raft",
            Some("protocols") if file.starts_with("protocols/multi_paxos") => "Multi-Paxos",
            Some("protocols") => "Other protocols'",
            _ => "Common",
        };
        for (kind, names) in source.split(macro_call).skip(1).filter_map(declaration) {
            let values = groups.entry(origin).or_default().entry(kind.to_string()).or_default();
            values.extend(names.into_iter().map(String::from));
        }
    }
    groups
}

/// The kinds that a section of `docs/kinds.md` lists, such as `events`, each with the heading that it is under.
pub(crate) fn documented_kinds(section: &str) -> Vec<DocumentedKind> {
    let document = include_str!("../../docs/kinds.md");
    let mut heading = "";
    let mut kinds = Vec::new();
    for line in document[generated_part(document, section)].lines() {
        if let Some(title) = line.strip_prefix("### ") {
            heading = title;
        } else if let Some((kind, values)) = line.strip_prefix("- `").and_then(|item| item.split_once('`')) {
            let values = values.split(|c| !is_name_char(c)).filter(|name| !name.is_empty()).collect();
            kinds.push(DocumentedKind { heading, kind, values });
        }
    }
    kinds
}

fn list_item((kind, values): (&String, &BTreeSet<String>)) -> String {
    if values.is_empty() {
        return format!("- `{kind}`");
    }
    format!("- `{kind}`: {}", Vec::from_iter(values.iter().cloned()).join(", "))
}

#[test]
fn the_documented_kinds_are_those_of_the_source_and_none_is_lost() {
    for (section, macro_call) in
        [("events", "sentence!("), ("reasons", "reason!("), ("refusals", "refusal!("), ("claims", "claim!(")]
    {
        let groups = declared_kinds(macro_call);
        for DocumentedKind { kind, values, .. } in documented_kinds(section) {
            let declared: Vec<_> = groups.values().filter_map(|kinds| kinds.get(kind)).collect();
            assert!(!declared.is_empty(), "programs rely on the kind `{kind}`");
            for value in values {
                assert!(declared.iter().any(|names| names.contains(value)), "programs rely on `{value}` of `{kind}`");
            }
        }

        let mut blocks = Vec::new();
        for (origin, kinds) in &groups {
            blocks.push(format!("### {origin} {section}"));
            blocks.push(kinds.iter().map(list_item).collect::<Vec<_>>().join("\n"));
        }
        check_generated("kinds.md", section, &blocks);
    }
}

#[test]
fn a_refusal_has_a_kind_values_and_the_sentence_of_apply() {
    for (protocol, step, kind, values) in [
        ("raft", "tell n2 transfer n3", "not-leader", json!({ "node": "n2" })),
        ("raft", "crash n9", "unknown-node", json!({ "node": "n9", "count": 5 })),
        ("raft", "cut leader--n2", "no-leader", json!({})),
        ("raft", "crash {n1}", "invalid-step", json!({})),
        ("raft", "set pre_vote {}", "invalid-value", json!({ "option": "pre_vote" })),
        ("multi_paxos", "tell n1 campaign", "no-admin-commands", json!({})),
    ] {
        let mut cluster = open(&Settings { protocol: protocol.into(), ..Settings::default() }).unwrap();
        let refusal = cluster.try_apply(step).unwrap_err();
        assert_eq!((refusal.kind(), json!(refusal.values())), (kind, values));
        assert_eq!(cluster.apply(step), Err(Refused::from(refusal)));
    }
}

#[test]
fn a_script_names_the_kind_of_a_refusal_or_a_part_of_its_sentence() {
    let play = |because: &str| {
        let scenario = Scenario::parse(&format!("script = 'expect refused restart n1 because {because}'")).unwrap();
        Run::new(&scenario).unwrap().play(&mut |_| ()).map_err(|failure| failure.to_string())
    };
    assert_eq!((play("already-running"), play("runs already")), (Ok(()), Ok(())));
    assert!(play("node-running").unwrap_err().contains("another reason, `already-running`: n1 runs already"));
}

#[test]
fn an_event_has_the_values_of_its_reason_and_names_nodes_by_id() {
    let find = |protocol: &str, step: &str, kind: &str| {
        let mut cluster = open(&Settings { protocol: protocol.into(), ..Settings::default() }).unwrap();
        cluster.advance(Span::millis(1_000)).unwrap();
        cluster.apply(step).unwrap();
        cluster.advance(Span::millis(100)).unwrap();
        cluster.logged_events(0).into_iter().rfind(|event| event.kind == kind).expect(kind)
    };
    let started = find("raft", "tell leader transfer n1", "election-started");
    assert_eq!(json!(started.values), json!({ "term": 2, "why": "transfer", "leader": "n5" }));
    let isolated = find("multi_paxos", "isolate n1", "isolated");
    assert_eq!(isolated.values.get("node"), Some(&Value::Process(NodeId(1).into())));
    assert_eq!(isolated.line.event.text, "acceptor 1 is cut off from all other nodes");
    let applied = find("single_server", "put c1 a 1", "note");
    let result = r#"PUT "a" = "1" -> OK"#;
    let values =
        json!({ "why": "request-run", "result": result, "command": "put a 1", "outcome": "OK", "error": "none" });
    assert_eq!(json!(applied.values), values);
}
