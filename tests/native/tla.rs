//! Traces for `raft.tla`: every run that a trace can describe is a run of the TLA+ specification. `common/raft_tla.rs`
//! checks the traces.

use std::collections::BTreeMap;
use std::fmt::Write;

use raft_playground::internals::methods::*;
use raft_playground::internals::playground::tla_trace::TlaTrace;
use raft_playground::internals::sim::{Cluster, Payload, Step, faults, schedule};
use raft_playground::playground::Playground;
use raft_playground::raft::Raft;
use raft_playground::scenario::{Scenario, shipped};
use raft_playground::sim::Refused;
use raft_playground::types::{MessageId, NodeId, Span, Time};
use serde_json::{Value, json};

use crate::common::clusters::{parse_step, scenario, shipped_scenario, start};
use crate::common::raft_tla::{TraceChecker, check_trace};
use crate::common::random::Random;
use crate::common::settings::settings;

fn add_lines(trace: &mut TlaTrace, text: &mut String) {
    for line in trace.take_lines() {
        let line = serde_json::to_string(&line).expect("a line is plain data");
        writeln!(text, "{line}").expect("a string accepts all texts");
    }
}

/// A Raft cluster with a trace of all its steps.
struct TracedCluster {
    cluster: Cluster<Raft>,
    trace: TlaTrace,
    text: String,
}

impl TracedCluster {
    fn new(text: &str) -> TracedCluster {
        let mut cluster = Cluster::new(settings(text).setup().expect("valid settings"));
        cluster.record();
        let mut traced = TracedCluster { cluster, trace: TlaTrace::default(), text: String::new() };
        traced.record_step();
        traced
    }

    fn record_step(&mut self) {
        self.trace.record_step(&self.cluster).expect("the specification allows this step");
        add_lines(&mut self.trace, &mut self.text);
    }

    /// Applies a step. Returns false if it is impossible.
    fn apply(&mut self, step: &Step) -> bool {
        let is_possible = self.cluster.apply(step).is_ok();
        self.record_step();
        is_possible
    }

    /// Lets the next event happen.
    fn step(&mut self) {
        schedule::step(&mut self.cluster).expect("an event that is due is possible");
        self.record_step();
    }

    fn run_until(&mut self, until: Time) {
        while schedule::step_until(&mut self.cluster, until).expect("an event that is due is possible") {
            self.record_step();
        }
        self.apply(&Step::Until(until));
    }

    /// Checks the trace, and compares its final state with the cluster.
    fn check(&self, context: &str) -> TraceChecker {
        let checker = check_trace(&self.text).unwrap_or_else(|why| panic!("{context}: {why}"));
        let nodes = || NodeId::all(self.cluster.count());
        // A trace has a change only after it is on disk.
        let is_flushed = |node: &NodeId| self.cluster.host(*node).disk.unflushed() == 0;
        for node in nodes().filter(is_flushed) {
            let Some(state) = &self.cluster.states()[node.index()] else { continue };
            let (own, traced) = (state.tla_variables(), &checker.servers[&node.to_string()]);
            let vote = own.vote.map_or("none".to_string(), |vote| vote.to_string());
            // A candidate that has lost an election waits as a follower. In the specification it is still a candidate.
            let has_lost = own.state == "Follower" && traced.role == "Candidate" && vote == node.to_string();
            let role = if has_lost { "Candidate" } else { own.state };
            let expected = (own.term.0, role, vote.as_str(), own.log.last_index().0, own.commit.0);
            let traced = (traced.term, &*traced.role, &*traced.vote, traced.log.len() as u64, traced.commit);
            assert_eq!(traced, expected, "{context}: {node}");
        }
        if nodes().all(|node| is_flushed(&node)) {
            let held = nodes().flat_map(|node| &self.cluster.host(node).held);
            let in_flight = self.cluster.network().flights().chain(held);
            let in_flight = in_flight.filter(|flight| matches!(flight.payload, Payload::Protocol(_))).count();
            assert_eq!(checker.messages.values().sum::<usize>(), in_flight, "{context}: messages in flight");
        }
        checker
    }
}

// ------------------------------------------------------------------------------------------------ scenarios

/// The trace of a scenario, or why the specification does not allow this run.
fn trace_of(scenario: &Scenario) -> Result<String, Refused> {
    let mut run = start(scenario);
    run.record();
    let (mut trace, mut text) = (TlaTrace::default(), String::new());
    run.cluster().record_tla_step(&mut trace)?;
    let mut result = Ok(());
    let played = run.play(&mut |cluster: &Playground| {
        if result.is_ok() {
            result = cluster.record_tla_step(&mut trace);
            add_lines(&mut trace, &mut text);
        }
    });
    played.expect("every expectation holds");
    result.map(|()| text)
}

#[test]
fn every_shipped_scenario_is_a_run_of_the_specification_or_is_refused_with_a_reason() {
    let reasons = [
        ", which raft.tla does not model",
        ", which raft.tla cannot express: ",
        "raft.tla does not model ",
        " against raft.tla: set ",
    ];
    let mut allowed = 0;
    for (name, text) in shipped() {
        match trace_of(&scenario(text)) {
            Ok(trace) => match check_trace(&trace) {
                Ok(_) => allowed += 1,
                // A run in which a rule is switched off, to show that it is needed, is not a run of Raft.
                Err(why) => assert!(text.contains("\nexpect violation "), "{name}: {why}"),
            },
            Err(Refused(why)) => assert!(reasons.iter().any(|reason| why.contains(reason)), "{name}: {why}"),
        }
    }
    assert!(allowed > 20, "only {allowed} of {} scenarios are runs of the specification", shipped().len());
}

#[test]
fn a_refusal_names_what_the_specification_does_not_have() {
    for (name, reason) in [
        ("duel", "cannot trace a run of multi_paxos against raft.tla: set protocol = \"raft\""),
        ("raft_practice", "raft.tla does not model asynchronous writes: set `async_writes = false`"),
        ("figure_7", "n1 starts with entries in its log, which raft.tla cannot express: "),
        ("priority", "n1 denies its vote to a lower-priority node, which raft.tla does not model"),
        ("campaign_and_forget", "n3 ignores a vote request, which raft.tla does not model"),
        ("rolling_upgrade", "n1 learns a term from a pre-vote response, which raft.tla does not model"),
        ("check_quorum", "n1 steps down in its own term, which raft.tla does not model"),
        ("torn_write", "n2 crashes during a write, which raft.tla does not model"),
        ("wiped_disk", "n2 loses data from its disk, which raft.tla does not model"),
        ("install_snapshot", "n1 takes a snapshot, which raft.tla does not model"),
        ("removed_leader", "n1 makes a membership change, which raft.tla does not model"),
        ("learner", "n4 is a new node, which raft.tla does not model"),
    ] {
        let Refused(why) = trace_of(&shipped_scenario(name)).expect_err(name);
        assert!(why.starts_with(reason), "{name}: {why}");
    }
}

#[test]
fn nodes_may_start_in_the_same_term_but_not_with_other_data_on_disk() {
    let trace = |given: &str| {
        trace_of(&scenario(&format!("num_nodes = 2\ntraffic = false\nlength = \"0ms\"\n[given]\n{given}")))
    };
    let header = r#"{"nodes":["n1","n2"],"term":7,"allow":["anyprev","monotonic"]}"#;
    assert_eq!(trace("n1.term = 7\nn2.term = 7"), Ok(format!("{header}\n")));
    for (given, reason) in [
        ("n1.term = 7", "n2 starts in term 0 while n1 starts in term 7"),
        ("n1.term = 7\nn2.term = 7\nn2.vote = \"n1\"", "n2 starts with a vote for n1"),
        ("n1.members = \"n1\"", "n1 starts with a different membership"),
        ("n1.term = 7\nn2.log = \"7\"", "n2 starts with entries in its log"),
    ] {
        let refused = trace(given).expect_err("the specification has no such start").0;
        assert!(refused.starts_with(&format!("{reason}, which raft.tla cannot express: ")), "{refused}");
    }
}

// ------------------------------------------------------------------------------------------------ random runs

const EVENTS: [&str; 9] = ["commit", "drop", "dup", "leader", "propose", "recv", "restart", "send", "timeout"];

/// Adds the numbers of events in a trace.
fn add_counts(total: &mut BTreeMap<String, usize>, checker: &TraceChecker) {
    checker.counts.iter().for_each(|(event, count)| *total.entry(event.clone()).or_default() += count);
}

#[test]
fn runs_with_random_faults_are_runs_of_the_specification() {
    let mut counts = BTreeMap::new();
    for seed in 1..=60 {
        let index = usize::try_from(seed).expect("a small number");
        let nodes = [3, 5, 3, 4, 1, 2, 7][index % 7];
        let disk = ["0ms", "0ms..30ms", "1ms..5ms"][index % 3];
        let settings = format!("seed={seed} num_nodes={nodes} disk.all={disk} traffic=true requests_per_client=40");
        let mut run = TracedCluster::new(&settings);
        for (at, step) in faults::plan_without_admin(seed, nodes, Time::START + Span::secs(6)) {
            run.run_until(at);
            run.apply(&step);
        }
        run.run_until(Time::START + Span::secs(8));
        add_counts(&mut counts, &run.check(&settings));
    }
    assert_eq!(counts.keys().collect::<Vec<_>>(), EVENTS, "every kind of event occurs");
    assert!(counts.values().all(|count| *count > 100), "{counts:?}");
}

/// The step that handles a message can write several times. A crash before the first write loses the whole step, and a
/// crash after it loses nothing.
#[test]
fn a_crash_never_splits_the_step_that_handles_a_message() {
    // n3 has a slow disk. It receives the first entry of a leader, or the vote request of a candidate.
    for (before, message) in [
        ("timeout n1 election; drop n1->n3#1; deliver n1->n2#1; deliver n2->n1#1", "n1->n3#2"),
        ("timeout n1 election", "n1->n3#1"),
    ] {
        for flushes in 0..3 {
            let mut run = TracedCluster::new("num_nodes=3 disk.n3=10ms");
            let script = format!("{before}; deliver {message}{}", "; flush n3".repeat(flushes));
            for step in script.split("; ").chain(["crash n3", "restart n3"]) {
                let step = parse_step::<Raft>(step);
                let is_possible = run.apply(&step);
                assert!(is_possible || step == Step::Flush(NodeId(3)), "{script}: `{step}`");
            }
            let checker = run.check(&script);
            let is_lost = flushes == 0;
            assert_eq!(checker.servers["n3"].term, u64::from(!is_lost), "{script}");
            assert_eq!(run.text.contains(r#""e":"recv","n":"n3""#), !is_lost, "{script}:\n{}", run.text);
            let dropped = checker.counts.get("drop").copied().unwrap_or(0);
            assert_eq!(dropped, script.matches("drop").count() + usize::from(is_lost));
        }
    }
}

/// One of the messages in flight.
fn random_message(cluster: &Cluster<Raft>, random: &mut Random) -> Option<MessageId> {
    let flights = cluster.network().flights();
    let count = flights.len();
    flights.map(|flight| flight.id).nth(if count == 0 { 0 } else { random.below(count) })
}

#[test]
fn runs_with_messages_in_any_order_are_runs_of_the_specification() {
    let (mut counts, mut crashes_with_writes, mut repeated) = (BTreeMap::new(), 0, 0);
    for seed in 1..=40 {
        let mut random = Random::new(seed);
        let nodes = random.choose(&[3, 5, 2]);
        let disk = random.choose(&["0ms", "0ms..20ms", "40ms"]);
        let settings = format!("seed={seed} num_nodes={nodes} disk.all={disk} traffic=true requests_per_client=60");
        let mut run = TracedCluster::new(&settings);
        for _ in 0..2_500 {
            let node = NodeId(u8::try_from(1 + random.below(nodes)).expect("a few nodes"));
            let message = random_message(&run.cluster, &mut random);
            let step = match (random.below(60), message) {
                (0, _) => Step::Crash(node),
                (1..=3, _) => Step::Restart(node),
                (4, _) => Step::Pause(node),
                (5, _) => Step::Resume(node),
                (6, _) => Step::ResumeAll,
                (7, _) if random.below(4) == 0 => Step::Timeout(node, "election"),
                (8..=18, _) => Step::Flush(node),
                (19..=35, Some(id)) => Step::Deliver(id),
                (36..=37, Some(id)) => Step::Drop(id),
                (38..=40, Some(id)) => Step::Duplicate(id),
                (41..=42, Some(id)) => Step::Delay(id, Span::millis(90)),
                _ => {
                    run.step();
                    continue;
                }
            };
            let unflushed = run.cluster.host(node).disk.unflushed();
            let is_possible = run.apply(&step);
            crashes_with_writes += usize::from(is_possible && step == Step::Crash(node) && unflushed > 1);
        }
        add_counts(&mut counts, &run.check(&settings));
        repeated += usize::from(run.text.contains(" again 1"));
    }
    assert_eq!(counts.keys().collect::<Vec<_>>(), EVENTS, "every kind of event occurs");
    assert!(crashes_with_writes > 20, "only {crashes_with_writes} crashes lost several writes");
    assert!(repeated > 5, "only in {repeated} runs a leader added a request to its log twice");
}

// ------------------------------------------------------------------------------------------------ the checker

/// The first line with this event for which the condition holds.
fn line<'a>(lines: &'a mut [Value], event: &str, condition: impl Fn(&Value) -> bool) -> &'a mut Value {
    lines.iter_mut().find(|line| line["e"] == event && condition(line)).expect("such a line")
}

/// Inserts an action of the same node after the first line with this event.
fn insert_after(lines: &mut Vec<Value>, event: &str, action: &str) {
    let index = lines.iter().position(|line| line["e"] == event).expect("such a line");
    let node = lines[index]["n"].clone();
    lines.insert(index + 1, json!({ "e": action, "n": node, "state": {} }));
}

#[test]
fn the_checker_refuses_traces_that_the_specification_does_not_allow() {
    let mut run = TracedCluster::new("seed=5 num_nodes=3 network.loss=5% network.duplication=10% traffic=true");
    run.run_until(Time::START + Span::secs(2));
    for step in ["crash n1", "restart n1", "crash n2", "restart n2"] {
        assert!(run.apply(&parse_step::<Raft>(step)));
    }
    run.run_until(Time::START + Span::secs(4));
    run.check("the original trace");
    let original: Vec<Value> = run.text.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect();
    let has_type = |name: &'static str| move |line: &Value| line["m"]["type"] == name;
    type Change<'a> = &'a dyn Fn(&mut Vec<Value>);
    let cases: &[(&str, Change<'_>)] = &[
        ("an unknown deviation", &|lines| lines[0]["allow"] = json!(["anything"])),
        ("not the entry at nextIndex", &|lines| lines[0]["allow"] = json!(["monotonic"])),
        ("a null", &|lines| lines[0]["hash"] = Value::Null),
        ("there is no field Some(\"hint\")", &|lines| line(lines, "send", has_type("AE"))["m"]["hint"] = json!(1)),
        ("the field Some(\"n\") is missing", &|lines| {
            line(lines, "timeout", |_| true).as_object_mut().expect("an object").remove("n");
        }),
        ("this line does not change the same node", &|lines| {
            line(lines, "timeout", |_| true).as_object_mut().expect("an object").remove("state");
        }),
        ("the state of the node is", &|lines| line(lines, "timeout", |_| true)["state"]["term"] = json!(2)),
        ("the state of the node is", &|lines| line(lines, "timeout", |_| true)["state"]["vote"] = json!("none")),
        ("the state of the node is", &|lines| line(lines, "recv", has_type("AE"))["state"]["commit"] = json!(1)),
        ("the state of the node is", &|lines| line(lines, "restart", |_| true)["state"]["term"] = json!(0)),
        ("the log is", &|lines| {
            line(lines, "recv", |line| line["state"]["log"].is_array())["state"]["log"][0][1] = json!("put a other");
        }),
        ("matchIndex of", &|lines| {
            let state = &mut line(lines, "recv", |line| line["state"]["match"].is_object())["state"];
            let map = state["match"].as_object_mut().expect("an object");
            map.values_mut().for_each(|matched| *matched = json!(matched.as_u64().map(|matched| matched + 1)));
            map.insert(first_leader(&original), json!(0));
        }),
        ("another term", &|lines| line(lines, "send", has_type("RV"))["m"]["term"] = json!(9)),
        ("the log has another end", &|lines| line(lines, "send", has_type("RV"))["m"]["lastIndex"] = json!(9)),
        ("the reply is missing", &|lines| {
            let reply = line(lines, "send", has_type("RVR"));
            reply["m"]["granted"] = json!(reply["m"]["granted"] == json!(false));
        }),
        ("the reply is missing", &|lines| lines.retain(|line| line["e"] != "send" || line["m"]["type"] != "AER")),
        ("no such message is in flight", &|lines| lines.retain(|line| line["e"] != "dup")),
        ("no such message is in flight", &|lines| {
            let index = lines.iter().position(|line| line["e"] == "recv").expect("a message arrives");
            lines.insert(index + 2, json!({ "e": "drop", "m": lines[index]["m"] }));
        }),
        ("no majority has granted its vote", &|lines| insert_after(lines, "timeout", "leader")),
        ("the entries differ from the log", &|lines| {
            line(lines, "send", |line| line["m"]["entries"][0].is_array())["m"]["entries"][0][1] = json!("another");
        }),
        ("prevTerm differs from the log", &|lines| line(lines, "send", has_type("AE"))["m"]["prevTerm"] = json!(8)),
        ("this value was proposed before", &|lines| {
            let proposals: Vec<Value> = lines.iter().filter(|line| line["e"] == "propose").cloned().collect();
            let second = lines.iter_mut().filter(|line| line["e"] == "propose").nth(1).expect("two of them");
            second["value"] = proposals[0]["value"].clone();
        }),
        ("there is nothing new to commit", &|lines| {
            let index = lines.iter().position(|line| line["e"] == "commit").expect("an entry is committed");
            lines.insert(index + 1, lines[index].clone());
        }),
        ("no majority has any entry", &|lines| insert_after(lines, "propose", "commit")),
        ("no node may step down on its own", &|lines| insert_after(lines, "timeout", "stepdown")),
        ("a leader has no election timer", &|lines| insert_after(lines, "commit", "timeout")),
        ("the trace ends within an action", &|lines| {
            let index = lines.iter().position(|line| line["e"] == "leader").expect("a leader");
            lines.truncate(index + 1);
        }),
    ];
    for (expected, change) in cases {
        let mut changed = original.clone();
        change(&mut changed);
        let text: String = changed.iter().map(|line| format!("{line}\n")).collect();
        let error = check_trace(&text).expect_err(expected);
        assert!(error.contains(expected), "expected `{expected}` in `{error}`");
    }
}

fn first_leader(lines: &[Value]) -> String {
    let election = lines.iter().find(|line| line["e"] == "leader").expect("an election");
    election["n"].as_str().expect("a name").to_string()
}
