//! The architecture of the code, checked in the sources: which module may import which, that imports form no circle,
//! and what the deterministic core may not use.
//!
//! The last tests show that each of these checks can fail.

use std::collections::{BTreeMap, BTreeSet};

use crate::common::sources::{is_name_char, module_of, paths, read_files, without_comments_and_strings, without_tests};

/// The layers from the lowest to the highest. A module may only use modules of lower layers. An entry with `::` is a
/// part of a module that has its own layer.
const LAYERS: &[&[&str]] = &[
    &["types", "panics"],
    &["rng"],
    &["kv", "quorum"],
    &["protocol"],
    &["node"],
    PROTOCOLS,
    &["sim"],
    &["check", "metrics", "reachability"],
    &["drive"],
    &["playground::timeline"],
    &["playground::view"],
    &["playground::outcomes"],
    &["playground::explain", "playground::tla_trace"],
    &["playground"],
    &["scenario"],
    &["story"],
    &["search", "exercise", "host"],
    &["test_cluster"],
    &["bench"],
    // The add-ons are above the whole playground, so only the entry points can import them.
    &["addons"],
    ADDON_LOGIC,
    &["addons::room::server", "addons::server::node", "addons::tester::command", "addons::history::command"],
    &["addons::room::client"],
    &["addons::room::apply", "addons::room::steer", "addons::server::cluster"],
    &["addons::server::offline"],
    &["wasm", "cli"],
    &["main", "internals"],
];

const PROTOCOLS: &[&str] = &["raft", "protocols", "protocols::multi_paxos", "protocols::single_server"];

/// These may not use `host`, so that only the commands of an add-on can reach sockets and files.
const ADDON_LOGIC: &[&str] = &["addons::room", "addons::server", "addons::tester", "addons::history"];

/// The only modules that may use the protocols. All other code works with any protocol.
const PROTOCOL_USERS: [&str; 7] = [
    "playground::registry",
    "playground::tla_trace",
    "exercise::raft_node",
    "addons::room::decisions",
    "addons::server",
    "bench",
    "internals",
];

/// So many layers, up to `sim`, must behave in the same way on every platform.
const CORE_LAYERS: usize = 7;

/// Not deterministic, or different between platforms: clocks, threads, input and output, the order of hash maps,
/// floats.
const NOT_IN_CORE: &str = "std::time std::thread std::fs std::io std::net std::env std::process std::sync::mpsc \
     rand getrandom web_sys js_sys wasm_bindgen f32 f64 HashMap HashSet RandomState Instant SystemTime println print \
     eprintln dbg";

fn is_in(path: &str, module: &str) -> bool {
    path.strip_prefix(module).is_some_and(|rest| rest.is_empty() || rest.starts_with("::"))
}

/// The index of the layer that a path belongs to, and its entry in [`LAYERS`].
fn layer_of(path: &str) -> Option<(usize, &'static str)> {
    let entries = LAYERS.iter().enumerate().flat_map(|(index, layer)| layer.iter().map(move |entry| (index, *entry)));
    entries.filter(|(_, entry)| is_in(path, entry)).max_by_key(|(_, entry)| entry.len())
}

/// The add-on that a path belongs to, such as `room`.
fn addon_of(path: &str) -> Option<&str> {
    path.strip_prefix("addons::")?.split("::").next()
}

/// The paths inside this crate that a file uses, without `crate::` and `super::`.
fn used_paths(file: &str, source: &str) -> BTreeSet<String> {
    let module = module_of(file);
    let module: Vec<&str> = module.split("::").collect();
    let absolute = |path: String| {
        let parts: Vec<&str> = path.split("::").collect();
        let supers = parts.iter().take_while(|part| **part == "super").count();
        match parts[0] {
            "crate" | "raft_playground" => Some(parts[1..].join("::")),
            "super" => Some([&module[..module.len().saturating_sub(supers)], &parts[supers..]].concat().join("::")),
            child if parts.len() > 1 && source.contains(&format!("mod {child};")) => {
                Some(format!("{}::{path}", module.join("::")))
            }
            _ => None,
        }
    };
    let code = without_tests(&without_comments_and_strings(source));
    paths(&code).into_iter().filter_map(absolute).filter(|path| !path.is_empty()).collect()
}

/// The imports of a file that the layers forbid.
fn wrong_imports(file: &str, source: &str) -> Vec<String> {
    let module = module_of(file);
    let (own_index, own) = layer_of(&module).unwrap_or_else(|| panic!("src/{file} has no layer: add it to LAYERS"));
    let is_own_layer = |user: &str| layer_of(user) == Some((own_index, own));
    let may_use_protocols = PROTOCOL_USERS.iter().any(|user| is_in(&module, user) && is_own_layer(user));

    let is_allowed = |path: &str| {
        let Some((index, layer)) = layer_of(path) else { return false };
        let is_forbidden_protocol = PROTOCOLS.contains(&layer) && !may_use_protocols;
        let is_forbidden_io = layer == "host" && ADDON_LOGIC.contains(&own);
        let is_other_addon = addon_of(own).zip(addon_of(layer)).is_some_and(|(user, used)| user != used);
        layer == own || (index < own_index && !is_forbidden_protocol && !is_forbidden_io && !is_other_addon)
    };

    let wrong = used_paths(file, source).into_iter().filter(|path| !is_allowed(path));
    wrong.map(|path| format!("src/{file} uses {path}, which `{own}` may not know")).collect()
}

/// Which file imports from which, as modules. An import of a re-exported item counts for the file that defines it.
fn imports(sources: &[(String, String)]) -> BTreeSet<(String, String)> {
    fn definition(path: &str, used: &BTreeMap<String, BTreeSet<String>>) -> Option<String> {
        let (module, paths) = used.iter().rfind(|(module, _)| is_in(path, module))?;
        let Some(name) = path[module.len()..].split("::").nth(1) else { return Some(module.clone()) };
        let is_in_child = |inner: &str| inner != module && is_in(inner, module);
        let exports = |other: &&String| other.strip_suffix(&format!("::{name}")).is_some_and(is_in_child);
        paths.iter().find(exports).map_or(Some(module.clone()), |inner| definition(inner, used))
    }
    let used = &sources.iter().map(|(file, source)| (module_of(file), used_paths(file, source))).collect();
    let from = |(module, paths): (&String, &BTreeSet<String>)| -> Vec<_> {
        paths.iter().filter_map(|path| Some((module.clone(), definition(path, used)?))).collect()
    };
    BTreeMap::iter(used).flat_map(from).collect()
}

/// The imports that form circles among the files and folders of one folder. A `mod.rs` is not one of them: it declares and
/// re-exports them, and they may use and implement its types.
fn circles(imports: &BTreeSet<(String, String)>) -> Vec<String> {
    let siblings = |(from, to): &(String, String)| {
        let depth = from.split("::").zip(to.split("::")).position(|(from, to)| from != to)?;
        Some([from, to].map(|module| module.split("::").take(depth + 1).collect::<Vec<_>>().join("::")))
    };
    let mut left: BTreeSet<[String; 2]> = imports.iter().filter_map(siblings).collect();
    loop {
        let (users, used): (BTreeSet<_>, BTreeSet<_>) = left.iter().cloned().map(<(_, _)>::from).unzip();
        if users == used {
            return left.iter().map(|[from, to]| format!("{from} imports {to}, in a circle")).collect();
        }
        left.retain(|[from, to]| used.contains(from) && users.contains(to));
    }
}

/// What a file uses although the core may not.
fn impurities(file: &str, source: &str) -> Vec<String> {
    let code = without_tests(&without_comments_and_strings(source));
    let named = paths(&code).into_iter().filter_map(|path| {
        let is_named = |banned: &&str| {
            if banned.contains("::") { is_in(&path, banned) } else { path.split("::").any(|part| part == *banned) }
        };
        NOT_IN_CORE.split(' ').find(is_named).map(|banned| format!("src/{file}: `{path}` ({banned})"))
    });
    let numbers = code.split(|c: char| !is_name_char(c) && c != '.').filter(|token| {
        let (whole, fraction) = token.split_once('.').unwrap_or((token, ""));
        let starts_with_digit = |text: &str| text.starts_with(|c: char| c.is_ascii_digit());
        starts_with_digit(whole) && starts_with_digit(fraction)
    });
    let floats = numbers.map(|number| format!("src/{file}: `{number}` is a float"));
    named.chain(floats).collect()
}

fn assert_none(wrong: &[String]) {
    assert!(wrong.is_empty(), "see the tables at the top of tests/native/layers.rs:\n  {}", wrong.join("\n  "));
}

// ----------------------------------------------------------------------------------------------- checks of the sources

/// Tests may use everything.
fn layered_sources() -> Vec<(String, String)> {
    let mut sources = read_files("src", ".rs");
    sources.retain(|(file, _)| file != "lib.rs" && !file.ends_with("tests.rs"));
    assert!(sources.len() > 30, "only {} files were read", sources.len());
    sources
}

#[test]
fn every_module_uses_only_lower_layers_and_few_modules_use_the_protocols() {
    assert_none(&layered_sources().iter().flat_map(|(file, source)| wrong_imports(file, source)).collect::<Vec<_>>());
}

#[test]
fn imports_form_no_circle_and_the_rules_of_raft_stand_alone() {
    let mut imports = imports(&layered_sources());
    assert_none(&circles(&imports));
    let is_rule = |module: &str| !is_in(module, "raft::show") && !is_in(module, "raft::verify");
    // `raft` itself implements `Protocol`, which needs all three parts.
    imports.retain(|(from, to)| from.starts_with("raft::") && is_rule(from) && !is_rule(to));
    assert_none(&imports.iter().map(|(from, to)| format!("the rules in {from} import {to}")).collect::<Vec<_>>());
}

#[test]
fn the_core_has_no_clocks_threads_input_output_hash_maps_or_floats() {
    let mut core = read_files("src", ".rs");
    core.retain(|(file, _)| layer_of(&module_of(file)).is_some_and(|(layer, _)| layer < CORE_LAYERS));
    // Its job is to hide a difference between the platforms.
    core.retain(|(file, _)| file != "panics.rs");
    let wrong: Vec<String> = core.iter().flat_map(|(file, source)| impurities(file, source)).collect();
    assert_none(&wrong);
}

// ------------------------------------------------------------------------------------------------ tests of the checks

#[test]
fn imports_are_found_in_every_form() {
    for (file, source, expected) in [
        ("kv.rs", "use crate::types::Text;", "types::Text"),
        ("kv.rs", "use crate::{types::{Text, Span}, sim::Step, rng};", "rng sim::Step types::Span types::Text"),
        ("kv.rs", "fn f() -> crate::sim::Step { crate::view::View::of() }", "sim::Step view::View::of"),
        ("kv.rs", "use super::sim::Step;", "sim::Step"),
        ("sim/disk.rs", "use super::schedule; use super::super::raft::Raft;", "raft::Raft sim::schedule"),
        ("sim/mod.rs", "pub use super::raft;", "raft"),
        ("main.rs", "use raft_playground::playground::open;", "playground::open"),
        ("kv.rs", "// use crate::sim;\n/* crate::view /* crate::raft */ */ //! [`crate::timeline`]", ""),
        ("kv.rs", "const A: &str = \"crate::sim\"; const B: &str = r#\"\"crate::view\"#; const C: char = '\"';", ""),
        (
            "kv.rs",
            "fn f<'a>(x: &'a str) {} #[cfg(test)] mod tests { use crate::sim; fn f() { {} } } use crate::raft;",
            "raft",
        ),
    ] {
        let used: Vec<String> = used_paths(file, source).into_iter().collect();
        assert_eq!(used.join(" "), expected, "in {file}: {source}");
    }
}

#[test]
fn wrong_imports_are_found() {
    for (file, source) in [
        ("kv.rs", "use crate::sim::Step;"),
        ("quorum.rs", "use crate::kv::Store;"),
        ("types/mod.rs", "use crate::no_such_module::X;"),
        ("raft/mod.rs", "use crate::protocols::multi_paxos::MultiPaxos;"),
        ("raft/log.rs", "use crate::sim::Cluster;"),
        ("sim/cluster.rs", "use crate::raft::Raft;"),
        ("playground/timeline/mod.rs", "use crate::playground::open;"),
        ("playground/view/build.rs", "use crate::playground::explain::Answer;"),
        ("playground/view/build.rs", "use crate::raft::Raft;"),
        ("playground/mod.rs", "use crate::raft::Raft;"),
        ("scenario/run.rs", "use crate::search::Shrinker;"),
        ("addons/room/machine.rs", "use crate::host::output;"),
        ("addons/room/machine.rs", "use super::server::store::Store;"),
        ("addons/room/server/mod.rs", "use crate::cli::main;"),
        ("addons/server/storage.rs", "use crate::host::private_files;"),
        ("addons/server/replica/mod.rs", "use crate::addons::server::node::log;"),
        ("addons/server/node/http.rs", "use crate::raft::Raft;"),
        ("host/input.rs", "use crate::addons::room::Room;"),
        ("host/input.rs", "use crate::addons::history::MAX_MEGABYTES;"),
        ("bench.rs", "use crate::addons::tester::checker::Record;"),
        ("addons/tester/command/mod.rs", "use crate::addons::history::STEPS;"),
        ("wasm/mod.rs", "use crate::raft::Raft;"),
        ("wasm/mod.rs", "use crate::cli::main;"),
    ] {
        assert_eq!(wrong_imports(file, source).len(), 1, "in {file}: {source}");
    }
    for (file, source) in [
        ("kv.rs", "use crate::kv::Store; use crate::rng::Rng;"),
        ("sim/admin.rs", "use super::Cluster; use crate::protocol::Protocol;"),
        ("playground/mod.rs", "use crate::playground::timeline::Timeline;"),
        ("playground/registry.rs", "use crate::raft::Raft; use super::open;"),
        ("addons/room/server/mod.rs", "use crate::addons::room::Room; use crate::host::net;"),
        ("addons/server/replica/mod.rs", "use crate::raft::Raft;"),
        ("bench.rs", "use crate::raft::Raft;"),
        ("wasm/history.rs", "use crate::addons::history::HistoryFile;"),
        ("main.rs", "use raft_playground::cli;"),
    ] {
        assert_eq!(wrong_imports(file, source), Vec::<String>::new());
    }
}

#[test]
fn circles_are_found_through_re_exports_and_folders() {
    let circles_with = |inner: &str| {
        let parent = "mod a; mod b; pub use a::A; struct Own;";
        let files = [("sim/mod.rs", parent), ("sim/a.rs", "use super::b::inner::B;"), ("sim/b/inner.rs", inner)];
        circles(&imports(&files.map(|(file, source)| (file.to_string(), source.to_string())))).len()
    };
    assert_eq!((circles_with("use crate::sim::A;"), circles_with("use crate::sim::Own;")), (2, 0));
}

#[test]
fn impurities_are_found() {
    for source in [
        "use std::collections::HashMap;",
        "use std::{collections::{BTreeMap, HashSet}};",
        "use std::time::Duration;",
        "fn f() { let t = std::time::Instant::now(); }",
        "use std::{thread, sync::Arc};",
        "fn f(x: f64) {}",
        "const HALF: u8 = 0.5;",
        "fn f() { println!(); }",
        "fn f() { rand::random(); }",
    ] {
        assert!(!impurities("sim/mod.rs", source).is_empty(), "nothing was found in {source}");
    }
    let pure =
        "// f64\nfn f(x: (u8, (u8,))) -> u8 { for i in 0..9 {} x.1.0 + \"f64 0.5\".len() } #[cfg(test)] use std::fs;";
    assert_eq!(impurities("sim/mod.rs", pure), Vec::<String>::new());
}
