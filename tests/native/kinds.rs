//! The kinds of events and refusals, and their values. Programs rely on them, so `docs/kinds.md` can only grow.

use std::collections::{BTreeMap, BTreeSet};

use raft_playground::playground::{open, settings::Settings};
use raft_playground::protocol::Value;
use raft_playground::scenario::{Run, Scenario};
use raft_playground::sim::Refused;
use raft_playground::types::{NodeId, Span};
use serde_json::json;

use crate::common::sources::{is_name_char, read_files};

/// Claims that answers no longer have, with their values. They stay documented, since programs may know them.
const RETIRED_CLAIMS: &[(&str, &[&str])] = &[
    ("clocks-drift", &["nodes"]),
    ("not-started", &["nodes"]),
    ("timeout-sufficient", &["timeout", "total"]),
    ("votes-too-late", &["node"]),
];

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

#[test]
fn the_documented_kinds_are_those_of_the_source_and_none_is_lost() {
    let sources = read_files("src", ".rs");
    let origin = |file: &str| match file.split('/').next() {
        Some("raft") => "Raft",
        Some("protocols") => "Multi-Paxos",
        _ => "all protocols",
    };
    for (title, call) in [
        ("## Events", "sentence!("),
        ("## Reasons", "reason!("),
        ("## Refusals", "refusal!("),
        ("## Claims", "claim!("),
    ] {
        let mut kinds: BTreeMap<_, BTreeMap<_, BTreeSet<_>>> = BTreeMap::new();
        for (file, source) in sources.iter().filter(|(file, _)| file != "protocol/sentence.rs") {
            for (kind, names) in source.split(call).skip(1).filter_map(declaration) {
                kinds.entry(origin(file)).or_default().entry(kind).or_default().extend(names);
            }
        }
        for (kind, names) in RETIRED_CLAIMS.iter().filter(|_| call == "claim!(") {
            if kinds.values().all(|kinds| !kinds.contains_key(kind)) {
                kinds.entry("retired").or_default().insert(kind, names.iter().copied().collect());
            }
        }
        let documented = include_str!("../../docs/kinds.md").split(title).nth(1).expect("a section");
        let rows = documented.lines().take_while(|line| !line.starts_with("## ")).filter(|line| line.starts_with('|'));
        for entry in rows.filter_map(|row| row.split_once('`')).flat_map(|(_, cell)| cell.split(", `")) {
            let mut words = entry.split(|c| !is_name_char(c) && c != '-').filter(|word| !word.is_empty());
            let kind = words.next().unwrap_or_default();
            let names: Vec<_> = kinds.values().filter_map(|kinds| kinds.get(kind)).collect();
            let is_kept = !names.is_empty() && words.all(|name| names.iter().any(|names| names.contains(name)));
            assert!(is_kept, "programs rely on `{entry}");
        }
        let entry = |(kind, names): (&str, BTreeSet<&str>)| {
            format!("`{kind}` ({})", Vec::from_iter(names).join(", ")).replace(" ()", "")
        };
        let row = |(origin, kinds): (&str, BTreeMap<_, _>)| {
            vec![origin.to_string(), kinds.into_iter().map(entry).collect::<Vec<_>>().join(", ")]
        };
        crate::docs::check_table("kinds.md", title, &kinds.into_iter().map(row).collect::<Vec<_>>());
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
    assert_eq!(json!(find("single_server", "put c1 a 1", "note").values), json!({}));
}
