//! Injected bugs: each one does what its description says, breaks an invariant, and never makes the program panic.
#![cfg(feature = "bugs")]

use raft_playground::internals::methods::*;
use raft_playground::internals::playground;
use raft_playground::internals::protocols::multi_paxos::{self, Disk, Message, Timer};
use raft_playground::internals::sim::Cluster;
use raft_playground::playground::Playground;
use raft_playground::playground::view::ViolationCard;
use raft_playground::protocol::{Bug, FromSizes, Protocol};
use raft_playground::protocols::multi_paxos::MultiPaxos;
use raft_playground::raft::{self, Raft};
use raft_playground::scenario::{Scenario, shipped};
use raft_playground::types::{Span, Time};

use crate::common::clusters::{apply_all, cluster, play, protocols, run_with_faults, scenario, script, start};
use crate::common::paxos::{Process, accept, ballot, commit, config, elect, promise, put, sent_to};
use crate::common::settings::settings;

/// Runs each bug with the settings that it needs, with random faults and admin commands, and beyond any violation. Odd
/// seeds have more settings.
fn check_no_panic<P: Protocol<Config: FromSizes>>(more: &str, least_steps: u64) {
    for (bug, seed) in P::bugs().iter().flat_map(|bug| (0..12).map(move |seed| (bug, seed))) {
        let with: String = bug.with.iter().map(|(name, value)| format!("{name}={value} ")).collect();
        let (name, more) = (bug.name, if seed % 2 == 1 { more } else { "" });
        let text = format!("{with}bug={name} seed={seed} traffic=true disk.all=0ms..20ms deletes=true {more}");
        let steps = std::panic::catch_unwind(|| {
            let mut cluster = Cluster::<P>::new(settings(&text).setup().expect("valid settings"));
            run_with_faults(&mut cluster, Time::START + Span::secs(12), |_| ());
            cluster.steps()
        });
        assert!(steps.is_ok_and(|steps| steps > least_steps), "{text}");
    }
}

#[test]
fn no_bug_makes_the_program_panic() {
    check_no_panic::<Raft>("preset=practice", 1_000);
    check_no_panic::<MultiPaxos>("", 500);
}

#[test]
fn a_bug_is_set_like_an_option_and_a_preset_does_not_turn_it_off() {
    let mut config = raft::Config::new(3);
    let option = Raft::bug_option().expect("there are bugs");
    option.choose(&mut config, "forget_vote").expect("a known bug");
    Raft::preset().expect("a preset").choose(&mut config, "practice").expect("a value of the preset");
    assert_eq!((option.get)(&config), "forget_vote");
    assert_eq!(
        (Raft::preset().expect("a preset").get)(&config),
        "practice",
        "a bug does not count as a changed option"
    );
    option.choose(&mut config, "none").expect("`none` is valid");
    assert_eq!(config, raft::Config::in_practice(3));
    let why = option.choose(&mut config, "forget_votes").expect_err("an unknown bug");
    assert!(why.starts_with("`bug = forget_votes` is invalid: expected none, or some of forget_vote, "), "{why}");
    let paxos = MultiPaxos::bug_option().expect("there are bugs");
    let mut config = multi_paxos::Config::new(3, 1, 2);
    let why = paxos.choose(&mut config, "forget_vote").expect_err("a bug of Raft");
    assert!(
        why.ends_with(
            "expected none, or some of apply_rejected_put, ignore_phase_1, forget_promise, lead_without_quorum"
        ),
        "{why}"
    );
}

/// A process of Multi-Paxos with this bug.
fn process(id: u8, bug: &str) -> Process {
    let mut config = config();
    MultiPaxos::bug_option().expect("there are bugs").choose(&mut config, bug).expect("a known bug");
    Process::start(id, config, Disk::default())
}

#[test]
fn each_multi_paxos_bug_does_what_its_description_says() {
    // An acceptor has promised ballot 2 and restarts. Then a leader asks it to promise ballot 1.
    for (bug, forgets) in [("none", false), ("forget_promise", true)] {
        let mut acceptor = process(1, bug);
        acceptor.receive(4, Message::Prepare { ballot: ballot(2, 1) });
        acceptor.restart();
        let sent = sent_to(&acceptor.receive(4, Message::Prepare { ballot: ballot(1, 1) }), 4);
        let rejection = Message::Reject { ballot: ballot(1, 1), promised: ballot(2, 1) };
        assert_eq!(sent, [if forgets { promise(ballot(1, 1), &[]) } else { rejection }], "{bug}");
    }
    // A leader wins Phase 1. One acceptor has accepted a command before.
    for (bug, proposes) in [("none", true), ("ignore_phase_1", false)] {
        let mut leader = process(4, bug);
        leader.fire(Timer::Phase1);
        leader.receive(1, promise(ballot(1, 1), &[(1, ballot(0, 2), put(1))]));
        let sent = sent_to(&leader.receive(2, promise(ballot(1, 1), &[])), 3);
        assert_eq!((sent.contains(&accept(ballot(1, 1), 1, put(1))), leader.leads()), (proposes, true), "{bug}");
    }
    // No acceptor answers the leader any more.
    for (bug, leads) in [("none", false), ("lead_without_quorum", true)] {
        let mut leader = elect(process(4, bug));
        (0..20).for_each(|_| drop(leader.fire(Timer::Resend)));
        assert_eq!(leader.leads(), leads, "{bug}");
    }
    // A replica applies two puts for the same key.
    for (bug, value) in [("none", "1"), ("apply_rejected_put", "2")] {
        let mut replica = process(6, bug);
        (1..=2).for_each(|slot| drop(replica.receive(4, commit(slot, put(slot)))));
        assert_eq!(replica.view().store, Some(vec![("a".to_string(), value.to_string())]), "{bug}");
    }
}

#[test]
fn bugs_can_be_turned_on_and_off_during_a_run() {
    let mut run = cluster("bug=forget_vote");
    assert_eq!(run.bug(), "forget_vote");
    apply_all(&mut run, &["set bug skip_up_to_date local_read"]);
    assert_eq!(run.bug(), "skip_up_to_date local_read");
    run.undo().expect("there is a step to undo");
    assert_eq!(run.bug(), "forget_vote");
    run.apply("set bug none").expect("a step");
    assert_eq!(run.bug(), "none");
    let why = run.apply("set bug forget_promise").expect_err("a bug of another protocol").0;
    assert!(why.starts_with("`bug = forget_promise` is invalid: expected none, or some of forget_vote"), "{why}");
    assert_eq!(
        playground::validate(&settings("protocol=single_server bug=forget_vote")).err().map(|why| why.to_string()),
        Some("single_server has no setting `bug`".into())
    );
    assert!(playground::bugs("single_server").is_ok_and(<[Bug]>::is_empty));
    assert_eq!(playground::bugs("raft").map(<[Bug]>::len), Ok(Raft::bugs().len()));
    assert_eq!(playground::bugs("multi_paxos").map(<[Bug]>::len), Ok(MultiPaxos::bugs().len()));
}

#[test]
fn every_bug_has_a_complete_description_and_breaks_a_known_invariant() {
    for protocol in protocols() {
        let known = playground::invariants(protocol).expect("a protocol");
        for bug in playground::bugs(protocol).expect("a protocol") {
            assert!(known.iter().any(|known| known.name == bug.breaks) || bug.breaks == "liveness", "{}", bug.name);
            assert!(![bug.label, bug.section, bug.right, bug.wrong].contains(&""), "{}", bug.name);
            assert!(bug.sentence.ends_with('.') && bug.right != bug.wrong, "{}", bug.name);
        }
    }
}

#[test]
fn an_unknown_bug_in_a_file_is_an_error() {
    let error = Scenario::parse("seed = 3\nbug = \"forget_votes\"\n").expect_err("an unknown bug").to_string();
    assert!(error.contains("`bug = forget_votes` is invalid: expected none, or some of forget_vote"), "{error}");
}

/// n3 lacks an entry and gets no messages, so it starts one election after another. It cannot win, but with this bug each
/// request for votes resets the election timers of the others, so none of them starts an election.
#[test]
fn no_leader_is_elected_if_every_message_resets_the_election_timer() {
    let lines = "timeout n1; settle; cut n1->n3; cut n2->n3; put c1 a 1 to n1; settle
        timeout n3; settle; expect no leader; when leader";
    let elects = |bug| start(&script(&format!("num_nodes=3 bug={bug}"), lines)).play(&mut |_| ()).is_ok();
    assert_eq!((elects("none"), elects("timer_reset_on_any_rpc")), (true, false));
}

#[test]
fn a_retry_that_the_filter_on_arrival_has_missed_is_not_shown_as_skipped() {
    let lines = "timeout n1; settle; put c1 x 1 to n1; duplicate c1->n1; deliver all c1->n1";
    for (bug, is_skipped) in [("none", true), ("filter_on_arrival", false)] {
        let run = play(&script(&format!("num_nodes=3 bug={bug}"), lines));
        let retries = run.cluster().retries();
        assert_eq!(retries.iter().map(|retry| retry.is_skipped).collect::<Vec<_>>(), [is_skipped], "{bug}");
    }
}

/// The name of the violated invariant. The violation must have at least two claims, one of them about a node.
fn violated(cluster: &Playground) -> Option<&'static str> {
    let ViolationCard { invariant, claims, .. } = cluster.view(None).violation?;
    assert!(claims.len() > 1 && claims.iter().any(|claim| claim.node.is_some()), "{invariant}: {claims:?}");
    Some(invariant)
}

/// Plays a script until it ends or an invariant is violated. Returns the name of this invariant.
fn broken_by(scenario: &Scenario) -> Option<&'static str> {
    let mut run = start(scenario);
    let played = run.play(&mut |_| {});
    let broken = violated(run.cluster());
    assert!(played.is_ok() || broken.is_some(), "{played:?}");
    broken
}

/// The reply of n3 to the first read arrives late. By then n2 is leader and has committed another entry.
const LATE_ANSWER: &str = "
timeout n1
settle
put c1 x 1 to n1
settle
get c1 x to n1 by index
deliver c1->n1
deliver n1->n2
deliver n1->n3
deliver n2->n1
deliver n1->c1
expect answer c1 = \"1\"
timeout n2
deliver n2->n3 RequestVote
deliver n3->n2 RequestVoteReply
deliver n2->n3 AppendEntries
deliver n3->n2 AppendEntriesReply
delete c2 x to n2
deliver c2->n2
deliver n2->n3 AppendEntries
deliver n3->n2 AppendEntriesReply
expect leader n1
expect leader n2
get c1 x to n1 by index
deliver c1->n1
deliver n3->n1 AppendEntriesReply";

#[test]
fn a_late_reply_to_an_earlier_read_confirms_the_next_one() {
    let of = |bug| script(&format!("num_nodes=3 bug={bug}"), LATE_ANSWER);
    assert_eq!(broken_by(&of("none")), None);
    assert_eq!(broken_by(&of("read_index_acks_keyed_by_caller")), Some("fresh-reads"));
}

/// The shipped scenarios turn an option off. The bugs have the same effect.
#[test]
fn bugs_in_membership_changes_have_the_same_effect_as_the_options_in_the_scenarios() {
    for (name, option, bug) in [
        ("direct_change", "joint = false", "one_step_swap"),
        ("single_server_bug", "own_term_first = false", "single_server_before_own_term"),
    ] {
        let (_, text) = shipped().iter().find(|(known, _)| *known == name).expect("a shipped scenario");
        assert!(text.contains(option), "{name}");
        let broken = broken_by(&scenario(&text.replace(option, &format!("bug = \"{bug}\""))));
        assert!(broken.is_some() && broken == broken_by(&scenario(text)), "{name}: {broken:?}");
    }
}

/// Clocks drift within the configured bound, and the leader n1 is cut off. `millis` later n2 starts an election and a
/// client deletes x there. Then another client reads x from n1. Returns the name of the violated invariant, if any.
fn read_after(bug: &str, millis: u64) -> Option<&'static str> {
    let clocks = "clocks.n1=-5% clocks.n2=+5% clocks.n3=+5%";
    let mut run =
        cluster(&format!("num_nodes=3 reads=lease withhold_votes=true network.latency=1ms {clocks} bug={bug}"));
    let start = 400;
    for (at, step) in [
        (0, "timeout n1"),
        (20, "put c1 x 1 to n1"),
        (start, "isolate n1"),
        (start + millis, "timeout n2"),
        (start + millis + 4, "delete c2 x to n2"),
        (start + millis + 8, "get c3 x to n1"),
    ] {
        let wait = Time::START + Span::millis(at);
        run.advance(wait.since(run.view(None).now)).expect("time goes on");
        if run.apply(step).is_err() {
            // n2 may have started the election by itself, or may lead already.
            assert_eq!(step, "timeout n2");
        }
    }
    run.advance(Span::millis(5)).expect("time goes on");
    violated(&run)
}

#[test]
fn a_lease_that_ignores_clock_drift_allows_stale_reads() {
    let broken = |bug| (60..170).filter_map(|millis| read_after(bug, millis)).collect::<Vec<_>>();
    assert_eq!(broken("none"), Vec::<&str>::new());
    let broken = broken("lease_without_drift_bound");
    assert!(!broken.is_empty() && broken.iter().all(|name| *name == "fresh-reads"), "{broken:?}");
}
