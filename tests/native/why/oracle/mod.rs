//! Checks what "Why?" says as the invariants check the core: asks every question at random moments of runs with random
//! faults, and compares each claim with the state of the cluster, with its past, and with the rest of the run.
//!
//! `CLAIMS=500000 cargo test --test native oracle -- --nocapture` checks so many claims for Raft and a quarter as many
//! for each other protocol, and `FIRST_SEED=7` begins with that seed.

mod directed;
mod events;
mod forgeries;
mod frames;
mod history;
mod ideas;
mod judge;
mod lag;
mod layout;
mod links;
mod logs;
mod mechanisms;
mod notes;
mod reach;
mod reactions;
mod replicas;
mod requests;
mod retries;
mod states;
mod stretches;
mod succession;
mod terms;
mod words;

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use raft_playground::internals::methods::*;
use raft_playground::internals::rng::{Purpose, Rng};
use raft_playground::internals::search::SwarmConfig;
use raft_playground::internals::sim::faults::{self, FaultConfig};
use raft_playground::node::Member;
use raft_playground::playground::explain::Answer;
use raft_playground::playground::{Playground, open};
use raft_playground::protocol::Protocol;
use raft_playground::protocols::multi_paxos::MultiPaxos;
use raft_playground::protocols::single_server::SingleServer;
use raft_playground::protocols::{Eventual, TwoPhaseCommit, Viewstamped};
use raft_playground::raft::Raft;
use raft_playground::types::{Span, Time};

use crate::common::clusters::{cluster, play, play_script, scenario};
use crate::common::settings::settings;
use crate::common::sources::read_files;
use forgeries::Forgeries;
use history::History;
use judge::Judge;

const LENGTH: Span = Span::secs(3);
const MOMENTS: u64 = 8;
/// An answer examines no more steps, so its counts would differ from those of the whole run.
const RECORDED_STEPS: u64 = 20_000;

/// Settings under which requests wait for other reasons, entries stay uncommitted for long, or no leader lasts.
const RAFT: &[&str] = &[
    "num_nodes=5 noop=false",
    "num_nodes=3 preset=practice uncommitted_bytes=40",
    "num_nodes=3",
    "num_nodes=5 reads=follower forwarding=true snapshot_every=7",
    "num_nodes=4 reads=index noop=false election=30ms..60ms heartbeat=25ms",
    "num_nodes=5 preset=practice reads=lease",
    "num_nodes=3 sessions=false election=150ms..155ms heartbeat=145ms",
];
const PAXOS: &[&str] = &[
    "protocol=multi_paxos num_leaders=2",
    "protocol=multi_paxos num_leaders=3 num_acceptors=5",
    "protocol=multi_paxos",
];
const VIEWSTAMPED: &[&str] = &["protocol=viewstamped num_nodes=3", "protocol=viewstamped num_nodes=5"];
const TWO_PHASE_COMMIT: &[&str] = &["protocol=two_phase_commit num_nodes=3"];

/// What the guarantees assume not to happen. One run in three has one of these.
const RAFT_UNSAFE_STEPS: &[&[&str]] = &[
    &["crash follower", "wipe n1", "wipe n2", "wipe n3", "resume"],
    &["crash n1", "crash n2", "crash n3", "wipe n1", "wipe n2", "wipe n3", "resume"],
    &["tell n2 force-new-cluster"],
    &["set own_term_only false"],
    &["set bug skip_up_to_date"],
];
const PAXOS_UNSAFE_STEPS: &[&[&str]] =
    &[&["crash n1", "crash n2", "wipe n1", "wipe n2", "resume"], &["set bug ignore_phase_1"]];
const OTHER_UNSAFE_STEPS: &[&[&str]] = &[&["crash n1", "wipe n1", "resume"]];

fn number(name: &str, default: u64) -> u64 {
    std::env::var(name).map_or(default, |text| text.parse().expect("a number"))
}

/// Every question that makes sense at this moment.
fn questions(history: &History, draw: &mut dyn FnMut(u64) -> u64) -> Vec<String> {
    let view = history.run.view(None);
    let mut all: Vec<String> = ["leader", "changes", "elections", "violation"].map(String::from).into();
    for slot in [1 + draw(view.last_slot + 1), view.committed.max(1), view.committed + 1, view.last_slot + 1] {
        all.push(format!("entry {slot}"));
    }
    for card in &view.nodes {
        let (id, last) = (card.id, card.node.last_slot);
        all.extend([format!("node {id}"), format!("refusal {id}"), format!("entry {id} {}", last.max(1))]);
        all.push(format!("entry {id} {}", card.node.committed + 1));
    }
    for client in &view.clients {
        all.push(format!("client {}", client.id));
        all.extend(client.last.iter().map(|last| format!("request {}#{}", client.id, 1 + draw(last.seq))));
    }
    all.extend(view.messages.iter().filter(|_| draw(4) == 0).map(|message| format!("message {}", message.id)));
    all.extend(history.last_arrival.iter().map(|id| format!("message {id}")));
    all.sort();
    all.dedup();
    all
}

/// By the protocol and the kind of claim: how many were checked, and the first false one.
#[derive(Default)]
struct Results {
    counts: BTreeMap<(String, &'static str), u64>,
    faults: BTreeMap<(String, &'static str), String>,
    forgeries: Forgeries,
}

impl Results {
    fn total(&self) -> u64 {
        self.counts.values().sum()
    }

    /// Asks every question at this moment of a run, which `name` identifies.
    fn ask_all(&mut self, name: &str, history: &mut History, draw: &mut dyn FnMut(u64) -> u64) {
        history.check_promises();
        let protocol = history.run.settings().protocol.clone();
        let explanations = history.run.explanations().expect("a run repeats");
        let answers: Vec<_> = questions(history, draw).iter().map(|question| explanations.facts(question)).collect();
        for answer in answers {
            let answer = match answer {
                Ok(answer) => answer,
                Err(why) => {
                    self.faults.insert((protocol.clone(), ""), format!("{name}: a question was refused: {why}"));
                    continue;
                }
            };
            for claim in &answer.claims {
                *self.counts.entry((protocol.clone(), claim.kind)).or_default() += 1;
            }
            for (kind, why) in Judge::new(history, &answer).faults(&mut self.forgeries) {
                let (Answer { question, moment, .. }, all) = (&answer.answer, super::sentences(&answer.answer));
                let fault = || format!("{name}, `{question}` at {moment}: {why}\n{all}");
                if let Entry::Vacant(entry) = self.faults.entry((protocol.clone(), kind)) {
                    // A long run need not finish to be of use.
                    println!("{}", entry.insert(fault()));
                }
            }
        }
    }
}

/// Random numbers below a bound.
fn draws(seed: u64) -> impl FnMut(u64) -> u64 {
    let mut drawn = 0;
    move |bound| {
        drawn += 1;
        Rng::new(seed).below(Purpose::Fault, [u64::MAX, drawn], bound)
    }
}

/// A run of the swarm, with its random settings and the faults that look at the cluster.
fn check_swarm_run<P: Protocol>(seed: u64, results: &mut Results) {
    let protocol = P::VOCABULARY.protocol;
    let config = SwarmConfig {
        settings: settings(&format!("protocol={protocol}")),
        span: LENGTH,
        invariant: None,
        randomize: true,
    };
    let mut swarm = config.start_aimed(seed).expect("valid settings");
    swarm.advance(RECORDED_STEPS);
    let ((settings, taken), mut draw) = (swarm.taken(), draws(seed));
    let mut history = History::new::<P>(open(settings).expect("valid settings"));
    for step in taken {
        match step.before {
            Some(before) => history.step_to(before, step.at),
            None => history.advance_to(step.at),
        }
        if history.run.moment().at < step.at {
            history.advance_to(step.at);
        }
        // Just before a fault, the one before has had its time. Just after it, messages are still on their way.
        let moment = draw(2 * taken.len() as u64 / MOMENTS + 1);
        for turn in 0..2 {
            if moment == turn && history.run.steps() < RECORDED_STEPS {
                results.ask_all(&format!("{protocol}, seed {seed} of the swarm"), &mut history, &mut draw);
            }
            if turn == 0 {
                history.apply(&step.step.to_string());
            }
        }
    }
}

/// Goes through a finished run again, and asks at its end.
fn check_end<P: Protocol>(name: &str, mut run: Playground, results: &mut Results) {
    let (steps, end) = (run.steps(), run.exact_moment());
    run.seek(0).expect("the start");
    let is_given = !run.settings().environment.given.is_empty();
    let mut history = History::new::<P>(run);
    history.has_broken_assumption |= is_given;
    history.step_to(steps, end.at);
    history.run.seek_moment(end).expect("the end");
    results.ask_all(name, &mut history, &mut draws(0));
}

/// A run with faults that were planned ahead.
fn check_run<P: Protocol>(seed: u64, settings: &[&str], unsafe_steps: &[&[&str]], results: &mut Results) {
    let mut draw = draws(seed);
    let pick = |from: usize, number: u64| usize::try_from(number).expect("a small number") % from;
    let settings = format!("{} seed={seed} num_clients=3", settings[pick(settings.len(), seed)]);
    let mut history = History::new::<P>(cluster(&settings));
    let nodes = u8::try_from(history.run.view(None).nodes.len()).expect("a small cluster");
    let faults = if seed.is_multiple_of(2) { FaultConfig::all() } else { FaultConfig::random(seed, &[]).rapid() };
    let plan = faults::plan_with::<P>(seed, nodes, Time::START + LENGTH, &faults);
    // None stands for a moment at which the questions are asked.
    let mut plan: Vec<(Time, Option<String>)> =
        plan.into_iter().map(|(at, step)| (at, Some(step.to_string()))).collect();
    // Random faults seldom last long enough for a stale leader to fall far behind.
    if seed % 4 == 2 && P::VOCABULARY.protocol != "eventual" {
        let steps = ["isolate leader", "crash leader", "resume", "heal", "crash leader", "isolate leader"];
        plan = (1..)
            .zip(steps)
            .map(|(turn, step)| (Time(turn * 400_000 + draw(300_000)), Some(step.to_string())))
            .collect();
    }
    plan.push((Time::START, Some("traffic on".to_string())));
    if seed % 3 == 1 {
        let at = Time(draw(LENGTH.0 / 2));
        plan.extend(unsafe_steps[pick(unsafe_steps.len(), seed / 3)].iter().map(|step| (at, Some(step.to_string()))));
    }
    plan.extend((0..MOMENTS).map(|_| (Time(draw(LENGTH.0)), None)));
    plan.push((Time::START + LENGTH + Span::secs(draw(4)), None));
    plan.sort_by_key(|(at, _)| *at);
    for (at, step) in plan {
        history.advance_to(at);
        match step {
            Some(step) => history.apply(&step),
            None => results.ask_all(&settings, &mut history, &mut draw),
        }
    }
}

/// A run with an injected bug. The bugs take turns, so only a long run of this test gets to all of them.
fn check_run_with_bug<P: Protocol>(seed: u64, results: &mut Results) {
    let turn = usize::try_from(seed / 4).expect("a small seed");
    let Some(bug) = P::bugs().iter().cycle().nth(turn) else { return };
    let needed: String = bug.with.iter().map(|(name, value)| format!(" {name}={value}")).collect();
    let settings = format!("protocol={} bug={}{needed}", P::VOCABULARY.protocol, bug.name);
    check_run::<P>(seed, &[&settings], &[&[]], results);
}

/// Checks at least so many claims about a protocol in random runs, and those in its directed situations.
fn check<P: Protocol>(settings: &[&str], unsafe_steps: &[&[&str]], claims: u64, results: &mut Results) {
    let (protocol, before, first) = (P::VOCABULARY.protocol, results.total(), number("FIRST_SEED", 0));
    let mut seed = first;
    while results.total() < before + claims {
        check_run::<P>(seed, settings, unsafe_steps, results);
        check_swarm_run::<P>(seed, results);
        if seed % 4 == 3 {
            check_run_with_bug::<P>(seed, results);
        }
        seed += 1;
    }
    for (text, script) in directed::SITUATIONS.iter().filter(|(text, _)| self::settings(text).protocol == protocol) {
        let run = play_script(&format!("num_clients=2 {text}"), &script.replace("; ", "\n"));
        check_end::<P>(&format!("{text}: {script}"), run, results);
    }
    println!("{protocol}: {} claims, from {} seeds", results.total() - before, seed - first);
}

/// The kinds of claims in the source, each with the protocol that must reach it, if it belongs to one.
fn declared_kinds() -> Vec<(Option<&'static str>, String)> {
    // A question to a learner states its own condition, and the experiments have their own judge.
    let is_for_quiz = |file: &str| {
        ["scenario/ask/reasons.rs", "playground/explain/votes.rs", "playground/explain/quiz.rs"].contains(&file)
    };
    let is_experiment = |file: &str| file.starts_with("playground/explain/experiments");
    let is_judged = |file: &str| !is_for_quiz(file) && !is_experiment(file);
    let mut kinds = Vec::new();
    for (file, source) in read_files("src", ".rs").iter().filter(|(file, _)| is_judged(file)) {
        let protocol = ["raft", "multi_paxos"].into_iter().find(|name| file.split('/').any(|part| part == *name));
        let calls = source.split("claim!(").skip(1);
        let names = calls.filter_map(|rest| rest.trim_start().strip_prefix('"')?.split('"').next());
        kinds.extend(names.map(|kind| (protocol, kind.to_string())));
    }
    kinds
}

#[test]
fn every_kind_of_claim_is_reached_and_every_claim_is_true() {
    let (mut results, claims) = (Results::default(), number("CLAIMS", 24_000));
    let out = &mut results;
    check::<Raft>(RAFT, RAFT_UNSAFE_STEPS, claims, out);
    check::<MultiPaxos>(PAXOS, PAXOS_UNSAFE_STEPS, claims / 4, out);
    check::<Member<Viewstamped>>(VIEWSTAMPED, OTHER_UNSAFE_STEPS, claims / 4, out);
    check::<Member<TwoPhaseCommit>>(TWO_PHASE_COMMIT, OTHER_UNSAFE_STEPS, claims / 4, out);
    check::<Member<Eventual>>(&["protocol=eventual num_nodes=3"], OTHER_UNSAFE_STEPS, claims / 4, out);
    check::<SingleServer>(&["protocol=single_server"], OTHER_UNSAFE_STEPS, claims / 4, out);
    check_end::<Raft>("a given state", play(&scenario(directed::IMPOSSIBLE_START)).into_cluster(), out);
    for bug in ["length_only", "last_term_only", "skip_up_to_date"] {
        let text = format!("script = 'set bug {bug}'\n{}", directed::VOTES_NOT_GIVEN);
        check_end::<Raft>(bug, play(&scenario(&text)).into_cluster(), out);
    }

    let Results { counts, faults, forgeries } = results;
    let mut missing = declared_kinds();
    missing
        .retain(|(of, kind)| !counts.keys().any(|(protocol, own)| own == kind && of.is_none_or(|of| of == protocol)));
    let faults = Vec::from_iter(faults.into_values()).join("\n");
    let unchecked = forgeries.unchecked();
    assert!(
        faults.is_empty() && missing.is_empty() && unchecked.is_empty(),
        "{faults}\nThe kinds that no answer had: {missing:?}\nThe values that no judge checks: {unchecked:?}"
    );
    let kinds: BTreeSet<&str> = counts.keys().map(|(_, kind)| *kind).collect();
    println!("{} kinds of claims, with {} checked values", kinds.len(), forgeries.rejected_count());
}

/// These runs lie beyond the seeds of the test above.
#[test]
fn the_claims_about_rare_situations_are_true() {
    let mut results = Results::default();
    // Slots are chosen out of order.
    check_run::<MultiPaxos>(505, PAXOS, PAXOS_UNSAFE_STEPS, &mut results);
    check_run::<MultiPaxos>(507, PAXOS, PAXOS_UNSAFE_STEPS, &mut results);
    check_run::<MultiPaxos>(5037, PAXOS, PAXOS_UNSAFE_STEPS, &mut results);
    // A retry is overwritten, and the first attempt committed.
    check_swarm_run::<Raft>(522, &mut results);
    // A node repeats its pre-vote. After a wipe, terms that had a winner are split or won again.
    check_run::<Raft>(526, RAFT, RAFT_UNSAFE_STEPS, &mut results);
    // One step skips entries for different reasons.
    check_swarm_run::<Raft>(906, &mut results);
    // A forced cluster commits an entry in a lower term than that of the last elected leader.
    check_run::<Raft>(907, RAFT, RAFT_UNSAFE_STEPS, &mut results);
    // Two messages are equally slow, and a forced timeout makes the coordinator abort.
    check_swarm_run::<Member<TwoPhaseCommit>>(902, &mut results);
    check_swarm_run::<Member<TwoPhaseCommit>>(903, &mut results);
    // A slot is chosen long before the commit index reaches it.
    check_swarm_run::<MultiPaxos>(907, &mut results);
    // A late copy of an earlier request has the same command.
    check_swarm_run::<Raft>(936, &mut results);
    // A leader commits, crashes and restarts from its snapshot at the same time.
    check_swarm_run::<Raft>(970, &mut results);
    // The only voter commits a request that a former member has forwarded.
    check_run::<Raft>(1065, RAFT, RAFT_UNSAFE_STEPS, &mut results);
    // A forced cluster and the old one have leaders in the same term.
    check_run::<Raft>(1087, RAFT, RAFT_UNSAFE_STEPS, &mut results);
    // A leader restarts before it has known of any commit.
    check_swarm_run::<Raft>(1151, &mut results);
    // The only remaining voter takes over at once.
    check_run::<Raft>(961, RAFT, RAFT_UNSAFE_STEPS, &mut results);
    check_swarm_run::<Raft>(1334, &mut results);
    // Other nodes campaign between a split vote and the win.
    check_run::<Raft>(1239, RAFT, RAFT_UNSAFE_STEPS, &mut results);
    // A wiped coordinator replaces committed entries with prepared ones, and aborts at the start of a long log.
    check_run::<Member<TwoPhaseCommit>>(904, TWO_PHASE_COMMIT, OTHER_UNSAFE_STEPS, &mut results);
    check_run::<Member<TwoPhaseCommit>>(928, TWO_PHASE_COMMIT, OTHER_UNSAFE_STEPS, &mut results);
    // The commit index of a wiped primary is ahead of its log.
    check_run::<Member<Viewstamped>>(916, VIEWSTAMPED, OTHER_UNSAFE_STEPS, &mut results);
    check_run::<Member<Viewstamped>>(946, VIEWSTAMPED, OTHER_UNSAFE_STEPS, &mut results);
    check_run::<Member<Viewstamped>>(1057, VIEWSTAMPED, OTHER_UNSAFE_STEPS, &mut results);
    // A primary restarts just before a backup times out.
    check_run::<Member<Viewstamped>>(1040, VIEWSTAMPED, OTHER_UNSAFE_STEPS, &mut results);
    // A leader commits by counting the replicas of an old entry, and a candidate has its majority only for a while.
    check_run::<Raft>(1075, RAFT, RAFT_UNSAFE_STEPS, &mut results);
    check_run::<Raft>(1167, &["bug=local_read reads=index"], &[&[]], &mut results);
    // A backup enters views between its view changes.
    check_run::<Member<Viewstamped>>(1210, VIEWSTAMPED, OTHER_UNSAFE_STEPS, &mut results);
    // A primary's message is delayed beyond its crash and restart.
    check_swarm_run::<Member<Viewstamped>>(917, &mut results);
    // A leader ignores later terms, a follower repeats its pre-vote, and a leader counts replicas that do not exist.
    check_run::<Raft>(951, &["bug=higher_term_stay_leader"], &[&[]], &mut results);
    check_run::<Raft>(959, &["bug=pre_vote_answers_dropped pre_vote=true"], &[&[]], &mut results);
    check_run::<Raft>(999, &["bug=match_is_leader_last"], &[&[]], &mut results);
    // A leader has never had a member that another leader added, and a sole voter commits as it appends.
    check_run::<Raft>(5023, RAFT, RAFT_UNSAFE_STEPS, &mut results);
    check_run::<Raft>(5047, RAFT, RAFT_UNSAFE_STEPS, &mut results);
    // A candidate reaches its voters one after the other.
    check_run::<Raft>(5091, &["bug=skip_prev_log_term"], &[&[]], &mut results);
    // A bug makes a voter ignore its newer log, and a lease lasts no longer than the heartbeat interval.
    check_run::<Raft>(5128, RAFT, RAFT_UNSAFE_STEPS, &mut results);
    check_swarm_run::<Raft>(5129, &mut results);
    let faults = Vec::from_iter(results.faults.into_values());
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
