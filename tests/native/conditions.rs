//! Conditions: what "committed" means, `not`, and comparisons.

use raft_playground::internals::methods::*;
use raft_playground::internals::scenario::{Ask, Condition};
use raft_playground::playground::Playground;
use raft_playground::playground::view::View;
use raft_playground::protocol::view::Slot;
use raft_playground::scenario::Scenario;

use crate::common::clusters::{apply_all, cluster, play, play_script, scenario, script};

/// c1 has its OK for entry 2, and the only node that knew why is down.
const FORGOTTEN: &str = "timeout n1; settle; put c1 a one to n1; deliver c1->n1; deliver n1->n2; deliver n2->n1; \
                         deliver n1->c1; crash n1; drop all all";

fn check(text: &str, cluster: &Playground) -> Result<(), String> {
    let words: Vec<&str> = text.split(' ').collect();
    let (condition, rest) = Condition::parse(&words).unwrap_or_else(|why| panic!("{text}: {why}"));
    assert!(rest.is_empty(), "{text}");
    condition.check(cluster)
}

#[test]
fn an_entry_stays_committed_when_every_node_has_crashed() {
    for settings in ["protocol=raft", "protocol=multi_paxos", "protocol=single_server", "protocol=viewstamped"] {
        let mut cluster = play_script(settings, "put c1 a one; when answered c1 1");
        let committed = |cluster: &Playground| {
            let view = cluster.view(None);
            let slots = view.nodes.iter().flat_map(|card| &card.node.slots);
            (view.committed, slots.filter(|slot| slot.committed).map(|slot| slot.index).max().unwrap_or_default())
        };
        let (last, marked) = committed(&cluster);
        assert!(last > 0 && marked == last, "{settings}");
        for node in 1..=cluster.view(None).nodes.len() {
            apply_all(&mut cluster, &[&format!("crash n{node}")]);
        }
        assert_eq!(committed(&cluster), (last, last), "{settings}");
        assert_eq!(check(&format!("committed = {last}"), &cluster), Ok(()), "{settings}");
    }
}

#[test]
fn a_slot_of_multi_paxos_is_committed_exactly_when_the_stage_shows_it_so_even_after_a_gap() {
    let mut cluster = cluster("protocol=multi_paxos traffic=true network.loss=20%");
    let is_after_gap = |view: &View, slot: &Slot| slot.committed && slot.index > view.committed;
    let (gap, later) = loop {
        assert_eq!((cluster.step(), cluster.steps() < 20_000), (Ok(true), true));
        let view = cluster.view_without_messages(None);
        if let Some(slot) = view.nodes.iter().flat_map(|card| &card.node.slots).find(|slot| is_after_gap(&view, slot)) {
            break (view.committed + 1, slot.index);
        }
    };
    assert_eq!(check(&format!("committed {later}"), &cluster), Ok(()));
    let missing = format!("entry {gap} is the first that is not committed");
    assert_eq!(check(&format!("committed {gap}"), &cluster), Err(missing));
}

#[test]
fn a_run_of_an_earlier_format_waits_until_a_node_knows_the_commit_even_if_it_is_saved_again() {
    let goal =
        "crash n2; crash n3; goal \"Commit it.\" committed 2; solution; restart n2; restart n3; when committed 2";
    for end in ["when committed 2", goal] {
        let lines = format!("{FORGOTTEN}; {end}").replace("; ", "\n");
        let stored = scenario(&format!("format = 2\nnum_nodes = 3\nscript = '''\n{lines}'''"));
        let cluster = play(&stored).into_cluster();
        assert_eq!(check("commit n2 >= 2", &cluster), Ok(()));
        assert_eq!(play(&scenario(&stored.to_string())).cluster().hash(), cluster.hash());
    }
    play_script("num_nodes=3", &format!("{FORGOTTEN}; when committed 2 expect highest commit < 2"));
}

#[test]
fn a_new_election_timeout_says_that_it_leaves_the_running_timer_alone() {
    let cluster =
        play_script("num_nodes=3", "set election 9s n1; set election 9s n2; set election 9s n3; at 1s expect leader");
    let texts = format!("{:?}", cluster.events(0));
    assert!(texts.contains("is set to 9s on n1; a timer that is already running keeps its time"), "{texts}");
}

#[test]
fn a_condition_and_its_negation_disagree_and_the_one_that_fails_says_what_is_true() {
    let cluster = play_script("num_nodes=3", &format!("{FORGOTTEN}; get c2 a to n1; at 5ms"));
    for (text, holds, seen) in [
        ("committed 2", true, "the last committed entry is 2"),
        ("committed < 2", false, "the last committed entry is 2"),
        ("committed = 1", false, "the last committed entry is 2"),
        ("commit n1 >= 2", false, "n1's commitIndex is 0"),
        ("highest commit < 2", true, "the highest commitIndex is "),
        ("highest last = 2", true, "highest last is 2"),
        ("last n2 > 1", true, "last n2 is 2"),
        ("last n2 > 2", false, "last n2 is 2"),
        ("last n2 <= 2", true, "last n2 is 2"),
        ("last n2 < 10", true, "last n2 is 2"),
        ("term follower != 1", false, "term n2 is 1"),
        ("snapshot n2 < 1", true, "snapshot n2 is none"),
        ("match n2 n3 >= 0", false, "n2 does not replicate to n3"),
        ("role n1 != down", false, "role n1 is down"),
        ("log n3 != 1 1", true, "n3's log is 1"),
        ("no electable n3", true, "n2 would refuse to vote for n3"),
        ("electable n2", true, "n"),
        ("no leader n2", true, "no node leads"),
        ("no kv n3 a", true, "n3 has no key a"),
        ("kv n3 a = 1", false, "n3 has no key a"),
        ("kv n3 a != 1", true, "n3 has no key a"),
        ("violation election-safety", false, "no guarantee is broken"),
        ("no violation", true, "no guarantee is broken"),
        ("same kv", true, "no two running nodes have different stores"),
        ("answered c1 > 1", false, "c1 has 1 answer"),
        ("answer c1 != OK", false, "it is OK"),
        ("waits c2 < 6ms", true, "c2 has waited for only 5ms"),
        ("waits c2", true, "c2 has waited for 5ms"),
    ] {
        let (plain, negated) = (check(text, &cluster), check(&format!("not {text}"), &cluster));
        assert_eq!((plain.is_ok(), negated.is_ok()), (holds, !holds), "{text}");
        assert_eq!(check(&format!("no {text}"), &cluster), negated, "no {text}");
        let said = plain.and(negated).expect_err("one of them fails");
        assert!(said.starts_with(seen), "{text}: {said}");
    }
    assert!(check("not term leader = 7", &cluster).is_err(), "no node has the role");
}

#[test]
fn scripts_wait_for_comparisons_and_questions_can_be_negated() {
    play_script("", "when leader crash leader; when not leader; when highest term > 1 expect not committed 9");
    play_script("protocol=multi_paxos", "put c1 a one; when committed > 0 expect highest term > 0");
    let cluster = play_script("num_nodes=3", FORGOTTEN);
    for (condition, right) in [("committed 2", "yes"), ("not electable ?", "n1 n3"), ("last ? < 2", "n3")] {
        let ask: Ask = format!("ask \"Which?\" now {condition}").parse().expect("a question");
        let choices = ask.grade(&cluster).expect("its nodes exist").choices;
        let ids: Vec<&str> = choices.iter().filter(|choice| choice.is_right).map(|choice| &*choice.id).collect();
        assert_eq!(ids.join(" "), right, "{condition}");
    }
}

#[test]
fn signs_are_read_as_people_type_them() {
    for (typed, plain) in [
        ("expect term n1>=2 # why", "expect term n1 >= 2"),
        ("When Term S1 ≤ 2 cut S1<->S2", "when term n1 <= 2 cut n1--n2"),
        ("Expect Not Role n1≠leader", "expect not role n1 != leader"),
        ("Expect No kv n1 A = B", "expect no kv n1 A = B"),
        ("when no violation Heal", "when no violation heal"),
        ("when no violation x = 1", "when no violation put c1 x 1"),
        ("when no violation c2 get x", "when no violation get c2 x"),
        ("expect no violation # yet", "expect no violation"),
        ("Expect kv n1 A != B", "expect kv n1 A != B"),
    ] {
        assert_eq!(script("", typed), script("", plain));
    }
}

#[test]
fn a_comparison_that_can_never_hold_is_refused_before_the_run() {
    for (condition, why) in [
        ("role n1 > follower", "`role n1 > follower` does not compare two numbers: expected `=` or `!=`"),
        ("term n1 < x", "`term n1 < x` does not compare two numbers"),
        ("waits c1 > 2", "`2` is not a"),
        ("highest vote = n1", "`highest vote = n1` is not complete: expected `highest term > 2`"),
        ("not", "the condition is missing"),
        ("not up n9", "there is no n9"),
        ("role n1 != boss", "`boss` is not a role"),
    ] {
        let error = Scenario::parse(&format!("script = 'expect {condition}'")).expect_err(condition);
        assert!(error.why.starts_with(why), "{condition}: {}", error.why);
    }
}
