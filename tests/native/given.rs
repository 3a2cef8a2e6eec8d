//! Runs that start from a given state, and the warnings about states that Raft cannot reach.

use raft_playground::internals::check::InvariantChecker;
use raft_playground::internals::methods::*;
use raft_playground::internals::sim::{Cluster, Setup};
use raft_playground::kv::Command;
use raft_playground::raft::{Config, Entry, Members, Raft};
use raft_playground::scenario::Scenario;
use raft_playground::types::{LogIndex, NodeId, Span, Time};

use crate::common::cli::{empty_folder, run, stderr, write_file};
use crate::common::clusters::{play, run_with_faults, scenario, start};
use crate::common::random::Random;
use crate::common::random_logs::{given_logs, random_logs};

/// A file with three nodes, in which `; ` separates the lines of the script and those of the table `given`.
fn file(given: &str, script: &str) -> String {
    format!("num_nodes = 3\nscript = '''\n{script}\n'''\n[given]\n{given}\n").replace("; ", "\n")
}

/// What `run` says about a file besides its output, and whether the run passes.
fn warnings(folder: &str, text: &str) -> (String, bool) {
    let output = run(&["run", &write_file(&empty_folder(folder).join("state.toml"), text)]);
    (stderr(&output), output.status.success())
}

#[test]
fn a_given_state_holds_at_the_start_and_survives_saving() {
    for (given, script) in [
        (
            "n1.commit = 1; n1.log = '1 put a x, 1 put b y'; n2.log = '1 put a x'",
            "expect commit n1 = 1; expect kv n1 a = x; expect no kv n1 b; expect committed = 1; \
             crash n1; restart n1; expect commit n1 = 0; expect committed = 1; when kv n3 a = x",
        ),
        (
            "n1.snapshot = '2 term 1'; n1.log = '2'; n2.log = '1 put a x, 1'",
            "expect first n1 = 3; expect log n1 = 2; expect kv n1 a = x; expect committed = 2; \
             timeout n1; when snapshot n3 = 2 expect kv n3 a = x",
        ),
        (
            "n1.snapshot = '900 term 3'; n2.snapshot = '1000 term 4'; n3.snapshot = '999 term 3'; n3.log = '4'",
            "expect committed = 1000; when commit n1 > 1000",
        ),
        (
            "n1.members = ['S1', 'S2']",
            "expect role n3 = outsider; expect snapshot n1 = none; crash n2; restart n2; expect members n2 = n1 n2; \
             when committed 1 tell leader add n3; when members n3 = n1 n2 n3",
        ),
        (
            "n1.members = 'n1 n2'; n1.log = '1 members n1 n2|n2 n3 learners n1'",
            "expect members n1 = n1 n2 | n2 n3; timeout n1; when members n3 = n2 n3 expect learners n3 = n1",
        ),
        ("n1.snapshot = 0; n1.commit = 0", "expect snapshot n1 = none; when leader"),
    ] {
        let given = scenario(&file(given, script));
        assert_eq!(scenario(&given.to_string()), given);
        let cluster = play(&given).into_cluster();
        assert_eq!(play(&scenario(&Scenario::from_run(&cluster).to_string())).cluster().hash(), cluster.hash());
    }
}

#[test]
fn the_guarantees_and_the_view_count_given_entries_as_committed() {
    let lost = "n1.log = '1'; n1.commit = 1; n2.term = 1; n3.term = 1";
    play(&scenario(&file(lost, "crash n1; timeout n2; settle; expect violation leader-completeness")));
    let stale = start(&scenario(&file("n1.snapshot = '3 term 2'; n2.log = '1 2 2'; n3.log = '1 1'", "")));
    let view = stale.cluster().view(None);
    let committed: Vec<bool> = view.nodes[2].node.slots.iter().map(|slot| slot.committed).collect();
    assert_eq!(committed, [true, false]);
}

#[test]
fn a_state_that_no_node_can_hold_is_refused() {
    for (given, why) in [
        (
            "n2.log = '1'; n2.commit = 2",
            "`given.n2`: the commit index 2 is past the end of the log: expected at most 1",
        ),
        ("n1.commit = -1", "`-1` is not a commit index"),
        ("n1.snapshot = 6", "`6` is not a snapshot: expected the index and the term of its last entry"),
        ("n1.snapshot = '100001 term 1'", "a snapshot ends at entry 100000 or earlier"),
        ("n1.snapshot = '6 term 3'; n1.log = '2'", "`given.n1`: an entry of term 2 follows one of term 3"),
        ("n1.snapshot = '6 term 3'; n1.term = 2", "`given.n1`: term 2 is below 3"),
        ("n2.members = 'n1 n4'", "`given.n2`: the member n4 does not exist"),
        ("n1.log = '1 members n1 |'", "`n1 |` is not a list of members"),
        ("n1.members = 'n1 learners n1'", "n1 cannot be both voter and learner"),
    ] {
        let error = Scenario::parse(&file(given, "")).expect_err(given);
        assert!(error.why.starts_with(why), "{given}: {}", error.why);
    }
    let error = Scenario::parse("protocol = 'single_server'\ngiven.n1.commit = 0").expect_err("it is not Raft");
    assert_eq!(error.why, "`given.n1`: Single server takes no `commit`, `members` or `snapshot`: only Raft does");
}

#[test]
fn a_state_that_raft_cannot_reach_gets_a_warning_and_runs() {
    for (given, why) in [
        ("n1.log = '1 put a x'; n2.log = '1 put a y'", "n1 and n2 both have entry 1 of term 1, but their logs differ"),
        ("n1.log = '1 2'; n2.log = '1 1 2'", "term 2 begins at entry 2 on n1 and at entry 3 on n2"),
        ("n1.log = '1'; n1.commit = 1; n3.log = '2'; n3.commit = 1", "n1 and n3 both have a commitIndex of at least 1"),
        ("n1.snapshot = '2 term 1'; n2.snapshot = '2 term 2'", "n1 and n2 both have a commitIndex of at least 2"),
        ("n2.log = '1'; n2.commit = 1", "n2's commitIndex is 1, but that entry is only on n2"),
        (
            "n1.log = '1 2'; n1.commit = 2; n2.log = '1 2'; n3.log = '1 3'",
            "n1's commitIndex is 2, but n3 lacks this entry and can win with the votes of n1 n2 n3",
        ),
        ("n1.members = 'n1 n2'; n2.members = 'n2 n3'", "n1 has the members n1 n2 and n2 has n2 n3, but no entry"),
        ("n1.members = 'n1 n2'; n1.term = 1; n1.vote = 'n3'", "n1 has voted for n3, which is not a voter in any log"),
        ("n1.term = 2; n1.vote = 'n3'", "n1 has voted for n3 in term 2, but n3 is only in term 0"),
        ("n1.term = 2; n1.vote = 'n3'; n3.term = 2; n3.vote = 'n1'", "n1 has voted for n3 in term 2, but n3 has voted"),
        ("n1.log = '2'; n2.term = 1; n3.term = 1", "n1 has an entry of term 2, but no majority has reached that term"),
        (
            "n1.log = '2'; n2.term = 2; n3.term = 1",
            "n1 has an entry of term 2, but n3 can win that term again with the votes of n2 n3",
        ),
    ] {
        let (said, _) = warnings("impossible-states", &file(given, "at 1s"));
        assert!(said.contains(&format!("Raft cannot reach this state: {why}")), "{given}: {said}");
        assert_eq!(said.matches("Raft cannot reach").count(), 1, "{given}: {said}");
        assert!(!said.contains("panicked"), "{given}: {said}");
    }
}

fn members_text(members: &Members) -> String {
    let old = if members.is_joint() { format!("{} | ", members.outgoing) } else { String::new() };
    let learners = members.learners.or(members.demoted);
    let learners = if learners.is_empty() { String::new() } else { format!(" learners {learners}") };
    format!("{old}{}{learners}", members.voters)
}

/// The state of a node as its user would write it down, after a snapshot of some of its committed entries.
fn table(node: &Raft, random: &mut Random) -> String {
    let state = node.tla_variables();
    let entries: Vec<&Entry> = (1..).map_while(|index| state.log.get(LogIndex(index))).collect();
    let (replaced, log) = entries.split_at(random.below(usize::try_from(state.commit.0).expect("a short log") + 1));
    let text = |entry: &&Entry| match (entry.members(), entry.request()) {
        (Some(members), _) => format!("{} members {}", entry.term, members_text(members)),
        (_, Some(request)) if request.command != Command::Noop => format!("{} {}", entry.term, request.command),
        _ => entry.term.to_string(),
    };
    let members = replaced.iter().rev().find_map(|entry| entry.members().copied()).unwrap_or(Members::first(5));
    format!(
        "term = {}\ncommit = {}\nsnapshot = '{} term {}'\nmembers = '{}'\nlog = '{}'\n{}",
        state.term,
        state.commit,
        replaced.len(),
        replaced.last().map_or(0, |entry| entry.term.0),
        members_text(&members),
        log.iter().map(text).collect::<Vec<_>>().join(", "),
        state.vote.map_or(String::new(), |vote| format!("vote = '{vote}'\n")),
    )
}

#[test]
fn a_state_of_a_real_run_gets_no_warning_and_keeps_the_guarantees() {
    let (mut with_changes, mut with_commits) = (0, 0);
    for seed in 1..=10 {
        let mut cluster = Cluster::<Raft>::new(Setup { traffic: true, ..Setup::new(seed, Config::new(5)) });
        let (mut random, mut texts) = (Random::new(seed), Vec::new());
        run_with_faults(&mut cluster, Time::START + Span::secs(4), |cluster| {
            let nodes = NodeId::all(cluster.count());
            let state = |id: NodeId| cluster.states()[id.index()].clone().or_else(|| cluster.state_after_restart(id));
            let states: Vec<Raft> = nodes.clone().filter(|_| cluster.steps() % 300 == 0).filter_map(state).collect();
            if !states.is_empty() && states.iter().all(|node| node.tla_variables().log.base().index.0 == 0) {
                let tables = nodes.zip(&states).map(|(id, node)| format!("[given.{id}]\n{}", table(node, &mut random)));
                let tables: String = tables.collect();
                texts.push(format!("num_nodes = {}\nscript = 'at 600ms'\n{tables}", cluster.count()));
            }
        });
        for text in texts {
            with_changes += usize::from(text.contains(" members "));
            with_commits += usize::from(text.matches("commit = 0").count() < 5);
            assert_eq!(warnings("real-states", &text), (String::new(), true), "seed {seed}:\n{text}");

            let is_kept = |line: &&str| !line.starts_with("term = ") && !line.starts_with("vote = ");
            let without_terms = text.lines().filter(is_kept).collect::<Vec<_>>().join("\n");
            let (said, passes) = warnings("real-states", &without_terms);
            assert!(passes && !said.contains("warning"), "seed {seed}: {said}\n{without_terms}");
        }
    }
    assert!(with_changes > 0 && with_commits > 0, "{with_changes} {with_commits}");
}

const FIGURE_7: [&[u64]; 7] = [
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6],
    &[1, 1, 1, 4],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    &[1, 1, 1, 4, 4, 4, 4],
    &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

fn start_terms(text: &str) -> Vec<u64> {
    let view = start(&scenario(text)).cluster().view(None);
    view.nodes.iter().map(|card| card.node.epoch.as_ref().map_or(0, |epoch| epoch.number)).collect()
}

#[test]
fn missing_terms_are_inferred_only_if_the_default_is_impossible() {
    for (given, terms) in [
        ("n1.log = '1 2'; n2.log = '1 2'; n3.log = '1'", [2, 2, 1]),
        ("n1.log = '1 2'; n2.log = '1'", [2, 2, 2]),
        ("n1.log = '1 2'; n2.log = '1'; n2.term = 5", [2, 5, 0]),
        // n2 has not voted in term 2, so n3 could win that term again.
        ("n1.log = '1 2'; n2.log = '1'; n2.term = 2; n3.log = '1'", [2, 2, 2]),
        ("n1.log = '1 2'; n2.log = '1'; n2.term = 2; n2.vote = 'n1'; n3.log = '1'", [2, 2, 1]),
        ("n1.log = '1 2'; n1.members = 'n1 n2'", [2, 2, 0]),
    ] {
        assert_eq!(start_terms(&file(given, "at 0ms")), terms, "{given}");
    }
}

#[test]
fn format_7_infers_the_terms_of_figure_7_and_earlier_formats_warn() {
    let logs = given_logs(&FIGURE_7.map(<[u64]>::to_vec));
    let text = format!("script = '''\ncrash n1\ntimeout n2\nwhen leader n2\nput c1 x 1 to n2\nat 1s\n'''\n{logs}");
    let (said, passes) = warnings("inferred-terms", &text);
    assert!(passes && !said.contains("warning"), "{said}");
    assert!(said.contains("n1, n2, n3, n4, n6 and n7 start in term 7, because"), "{said}");

    // Saving an old run again writes the newest format, which must not change its terms.
    let old = format!("format = 6\n{text}");
    let mut old_run = start(&scenario(&old));
    assert!(old_run.play(&mut |_| ()).is_err());
    assert_eq!(old_run.cluster().hash(), 0xc31a_f458_573b_a78e, "the hash that format 6 gave this run");
    for text in [old, Scenario::from_run(old_run.cluster()).to_string()] {
        assert_eq!(start_terms(&text), [6, 6, 4, 6, 7, 4, 3]);
        let (said, passes) = warnings("default-terms", &text);
        assert!(!passes && said.contains("n5 has an entry of term 7, but no majority has reached that term"), "{said}");
    }
}

#[test]
fn random_logs_without_terms_get_no_warning_and_keep_the_guarantees() {
    for seed in 0..60 {
        let mut random = Random::new(seed);
        let count = 2 + random.below(6);
        let logs = random_logs(&mut random, count, 5);
        let text = format!("seed = {seed}\ntraffic = true\nscript = 'at 0ms'\n{}", given_logs(&logs));
        assert!(!warnings("random-logs", &text).0.contains("warning"), "{text}");

        // Whoever campaigns first must not win a term that the logs already have.
        let last_term = logs.iter().flatten().copied().max().unwrap_or(0);
        for id in 1..=count {
            let script = format!("script = '''\ntimeout n{id}\nsettle\n'''\n{}", given_logs(&logs));
            let view = play(&scenario(&script)).cluster().view(None);
            let card = &view.nodes[id - 1];
            assert!(!card.is_leader() || card.node.epoch.as_ref().unwrap().number > last_term, "{script}");
        }

        let mut cluster = Cluster::<Raft>::new(scenario(&text).settings.setup().unwrap());
        let mut checker = InvariantChecker::default();
        run_with_faults(&mut cluster, Time::START + Span::secs(3), |cluster| {
            checker.check(cluster).unwrap_or_else(|violation| panic!("{violation:?}: {text}"));
        });
    }
}
