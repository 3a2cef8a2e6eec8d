//! Compaction changes nothing about what is committed: not in views, not in conditions, and not in answers.

use std::collections::{BTreeMap, BTreeSet};

use raft_playground::internals::methods::*;
use raft_playground::internals::playground::view::WINDOW;
use raft_playground::playground::Playground;
use raft_playground::protocol::view::Slot;
use raft_playground::types::{NodeId, Time};

use crate::common::clusters::{cluster, play, scenario};
use crate::common::random::Random;

/// The kinds of claims that say whether an entry is committed, or can be.
const VERDICTS: [&str; 9] = [
    "committed",
    "not-committed",
    "superseded",
    "differs-from-committed",
    "never-committed",
    "lost",
    "no-entry",
    "can-be-committed",
    "can-be-overwritten",
];

/// Entry 2 of n4 is stale and that of n5 is not, although n4 has the later term there, as in Figure 8.
const RIVALS: &str = "num_nodes = 5; given.n1.log = '1 1 3'; given.n2.log = '1 1 3'; given.n3.log = '1 1 3'; \
                      given.n4.log = '1 2 2'; given.n5.log = '1 1'";

/// A run at the end of its script. `; ` ends a line.
fn run(settings: &str, script: &str) -> Playground {
    play(&scenario(&format!("{settings}\nscript = '''\n{script}\n'''").replace("; ", "\n"))).into_cluster()
}

/// All entries in all logs, by node and index.
fn entries(run: &Playground) -> BTreeMap<(NodeId, u64), Slot> {
    let nodes = run.view_without_messages(None).nodes;
    let indexes = nodes.iter().flat_map(|card| card.node.first_slot..=card.node.last_slot);
    let pages: BTreeSet<u64> = indexes.map(|index| (index - 1) / WINDOW).collect();
    let cards = pages.into_iter().flat_map(|page| run.view_without_messages(Some(page * WINDOW + 1)).nodes);
    cards.flat_map(|card| card.node.slots.into_iter().map(move |slot| ((card.id, slot.index), slot))).collect()
}

/// What an answer says about being committed, as in `superseded 2`.
fn verdicts(run: &Playground, question: &str) -> BTreeSet<String> {
    let claims = run.explain(question).unwrap_or_else(|why| panic!("{question}: {why}")).claims;
    let verdicts = claims.iter().filter(|claim| VERDICTS.contains(&claim.kind));
    verdicts.map(|claim| format!("{} {}", claim.kind, claim.values.get("slot").expect("a slot"))).collect()
}

fn assert_same_verdicts(whole: &Playground, compacted: &Playground, context: &str) {
    let (view, other, all) = (whole.view(None), compacted.view(None), entries(whole));
    assert!(other.nodes.iter().any(|card| card.node.first_slot > 1), "nothing is compacted: {context}");
    assert_eq!((other.committed, other.violation), (view.committed, None), "{context}");
    for (place, entry) in entries(compacted) {
        assert_eq!(entry.committed, all[&place].committed, "{place:?}: {context}");
    }
    let mut questions: Vec<String> = view.clients.iter().map(|client| format!("client {}", client.id)).collect();
    for index in 1..=view.last_slot + 1 {
        questions.push(format!("entry {index}"));
        questions.extend(view.nodes.iter().map(|card| format!("entry {} {index}", card.id)));
    }
    for question in questions {
        assert_eq!(verdicts(compacted, &question), verdicts(whole, &question), "{question}: {context}");
    }
}

/// Plays a script without compaction and with several kinds of it. `expected` has questions, each with one verdict.
fn assert_compaction_changes_nothing(settings: &str, script: &str, expected: &[(&str, &str)]) {
    let whole = run(settings, script);
    for (question, verdict) in expected {
        let found = verdicts(&whole, question);
        assert!(found.contains(*verdict), "{question}: {found:?}");
    }
    for compaction in ["snapshot_every = 1", "snapshot_every = 2", "snapshot_every = 1; snapshot_keep = 1"] {
        assert_same_verdicts(&whole, &run(&format!("{compaction}; {settings}"), script), compaction);
    }
}

#[test]
fn the_entry_of_a_deposed_leader_is_not_committed() {
    let script = "timeout n1; at 200ms isolate n1; put c1 a stale to n1; at 240ms cut c1--n2; cut c1--n3; timeout n2; \
                  when leader n2 put c2 a fresh to n2; deliver c2->n2; drop n2->n3; \
                  at 700ms expect committed 3; expect not committed 4";
    let expected = [("entry n1 2", "superseded 2"), ("client c1", "superseded 2"), ("entry 2", "committed 2")];
    assert_compaction_changes_nothing("num_nodes = 3; num_clients = 2", script, &expected);
}

#[test]
fn a_true_copy_is_committed_and_its_rival_is_not() {
    let expected = [("entry n4 2", "superseded 2"), ("entry n4 3", "superseded 3"), ("entry n5 2", "committed 2")];
    let restart = "crash n1; crash n2; crash n3; crash n4; restart n1; restart n4";
    for end in ["expect up n1", restart] {
        let script = format!("isolate n4; isolate n5; timeout n1; at 140ms {end}; expect committed 4");
        assert_compaction_changes_nothing(RIVALS, &script, &expected);
    }
}

#[test]
fn an_installed_snapshot_replaces_stale_entries_with_committed_ones() {
    let script = "isolate n4; isolate n5; timeout n1; at 100ms heal n1--n4; at 600ms expect commit n4 = 4";
    let expected = [("entry n4 2", "committed 2"), ("entry n5 2", "committed 2")];
    assert_compaction_changes_nothing(&format!("election = '1s..2s'; {RIVALS}"), script, &expected);
}

#[test]
fn a_single_voter_commits_entries_that_no_other_log_has() {
    let members = (1..=3).map(|id| format!("given.n{id}.members = 'n1 learners n2 n3'")).collect::<Vec<_>>().join("; ");
    let logs = "given.n1.log = '1 1 3'; given.n2.log = '1 2 2 2 2'; given.n3.log = '1 1'";
    let expected = [("entry n2 2", "superseded 2"), ("entry n2 4", "superseded 4"), ("entry n3 2", "committed 2")];
    for disk in ["0ms", "5ms"] {
        let script = format!("disk all {disk}; isolate n1; timeout n1; at 140ms expect committed 4");
        assert_compaction_changes_nothing(&format!("num_nodes = 3; {members}; {logs}"), &script, &expected);
    }
}

#[test]
fn a_request_is_committed_while_its_answer_is_missing() {
    let script = "timeout n1; at 200ms cut n1->c1; put c1 a 1 to n1; at 390ms expect commit n3 = 2";
    assert_compaction_changes_nothing("num_nodes = 3; num_clients = 1", script, &[("client c1", "committed 2")]);
}

#[test]
fn an_open_entry_can_be_committed_or_overwritten() {
    let expected = [("entry n1 3", "can-be-committed 3"), ("entry n1 3", "can-be-overwritten 3")];
    for (nodes, obstacle) in [(3, "isolate n1"), (1, "disk n1 100ms")] {
        let script = format!("timeout n1; at 100ms put c1 a 1 to n1; at 300ms {obstacle}; put c1 b 2 to n1; at 340ms");
        assert_compaction_changes_nothing(&format!("num_nodes = {nodes}; num_clients = 1"), &script, &expected);
    }
}

#[test]
fn a_given_snapshot_is_as_committed_as_a_given_log() {
    let others = "num_nodes = 5; given.n2.log = '1 1 3 3 3'; given.n3.log = '1 1 3 3 3'; given.n4.log = '1 2 2 2'; \
                  given.n5.log = '1 1 3 3'; snapshot_every = 4";
    let logs =
        ["given.n1.log = '1 1 3 3 3'; given.n1.commit = 3", "given.n1.snapshot = '3 term 3'; given.n1.log = '3 3'"];
    for script in ["expect committed 3", "isolate n4; isolate n5; timeout n2; at 140ms expect committed 6"] {
        let whole = run(&format!("{}; {}", others.replace("every = 4", "every = 0"), logs[0]), script);
        assert_same_verdicts(&whole, &run(&format!("{others}; {}", logs[1]), script), script);
    }
}

/// Runs with and without compaction soon differ, so this test notes the term of each entry as its leader commits it.
#[test]
fn random_runs_call_exactly_the_committed_entries_committed() {
    let faults = ["isolate leader", "isolate leader", "isolate follower", "crash leader", "heal", "heal", "resume"];
    let (mut stale, mut copies) = (0, 0);
    for seed in 1..=24 {
        let mut random = Random::new(seed);
        let (nodes, every) = (random.choose(&[3, 5]), random.choose(&[1, 1, 2, 5]));
        let settings = format!("seed={seed} num_nodes={nodes} num_clients=4 snapshot_every={every} traffic=true");
        let mut run = cluster(&settings);
        let (mut terms, mut before, mut asked) = (Vec::new(), entries(&run), BTreeSet::new());
        for turn in 1..=12 {
            while run.step_until(Time(turn * 400_000)).expect("time advances") {
                let view = run.view_without_messages(None);
                for index in terms.len() as u64 + 1..=view.committed {
                    let leader = view.nodes.iter().find(|card| card.node.committed >= index).expect("it commits");
                    terms.push(before[&(leader.id, index)].epoch.clone());
                }
                before = entries(&run);
                for ((node, index), entry) in &before {
                    let term = terms.get(usize::try_from(index - 1).expect("a short log"));
                    let is_committed = term == Some(&entry.epoch);
                    assert_eq!(entry.committed, is_committed, "{settings}: entry {index} of {node} at {}", view.now);
                    let is_last_copy = term.is_some() && before.keys().filter(|(_, at)| at == index).count() == 1;
                    if is_last_copy && (!is_committed || index % 16 == 0) && asked.insert((*node, *index)) {
                        let found = verdicts(&run, &format!("entry {node} {index}"));
                        let says = |kind| found.contains(&format!("{kind} {index}"));
                        assert_eq!(
                            (says("committed"), says("superseded")),
                            (is_committed, !is_committed),
                            "{settings}"
                        );
                        *(if is_committed { &mut copies } else { &mut stale }) += 1;
                    }
                }
            }
            // A fault is refused if no node has its role.
            let _ = run.apply(random.choose(&faults));
            before = entries(&run);
        }
        assert!(!run.has_violation(), "{settings}");
    }
    assert!(stale >= 10 && copies >= 10, "only {stale} stale entries and {copies} true copies outlived the others");
}
