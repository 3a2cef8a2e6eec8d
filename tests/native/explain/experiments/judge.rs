//! Judges what an answer says about its experiments. It plays their scripts as a user would, and looks only at views.

use std::collections::BTreeSet;

use raft_playground::playground::explain::{Claim, Experiment, Explained};
use raft_playground::playground::timeline::Moment;
use raft_playground::playground::view::View;
use raft_playground::playground::{Playground, open};
use raft_playground::types::{Span, Time};

/// What a view shows of the goals of experiments.
struct Look {
    at: Time,
    /// The running leader of the latest epoch, with that epoch.
    leader: Option<(u64, String)>,
    view: View,
}

impl Look {
    fn of(run: &Playground) -> Look {
        let view = run.view_without_messages(Some(u64::MAX / 2));
        let leaders = view.nodes.iter().filter(|card| card.is_leader() && !card.paused);
        let leader = leaders.map(|card| (card.node.epoch.as_ref().map_or(0, |epoch| epoch.number), card.id)).max();
        Look { at: view.now, leader: leader.map(|(epoch, id)| (epoch, id.to_string())), view }
    }
}

/// A line of a script as its moment and its step.
fn parts(line: &str) -> (Moment, &str) {
    let line = line.strip_prefix("at ").expect("each line has a moment");
    let (moment, step) = line.split_once(' ').unwrap_or((line, ""));
    (moment.parse().expect("a moment"), step)
}

/// Plays a script, and looks at the run after each step beyond the first `unseen` ones.
fn play(like: &Playground, script: &[String], unseen: u64) -> (Playground, Vec<Look>) {
    let (mut run, mut looks) = (open(like.settings()).expect("the same settings"), Vec::new());
    let mut look = |run: &Playground| looks.extend((run.steps() >= unseen).then(|| Look::of(run)));
    look(&run);
    for (moment, step) in script.iter().map(|line| parts(line)) {
        while moment.steps != Some(run.steps()) && run.step_until(moment.at).expect("a step") {
            look(&run);
        }
        run.advance_to(moment).expect("the run has this moment");
        if !step.is_empty() {
            run.apply(step).expect("the step is possible");
        }
        look(&run);
    }
    (run, looks)
}

fn text(claim: &Claim, name: &str) -> String {
    claim.values.get(name).map(ToString::to_string).unwrap_or_default()
}

fn number(claim: &Claim, name: &str) -> u64 {
    text(claim, name).parse().unwrap_or_else(|_| panic!("`{name}` is no number in {claim:?}"))
}

fn time(claim: &Claim, name: &str) -> Time {
    text(claim, name).parse().unwrap_or_else(|_| panic!("`{name}` is no time in {claim:?}"))
}

/// When the client of a claim gets a result for its request.
fn answer_time(claim: &Claim, looks: &[Look]) -> Option<Time> {
    let answers =
        looks.iter().flat_map(|look| &look.view.clients).filter(|card| card.id.to_string() == text(claim, "client"));
    let last = answers.filter_map(|card| card.last.as_ref()).find(|last| last.seq == number(claim, "seq"))?;
    let has_result = !["consensus failed", "session expired"].contains(&&last.answer[..]);
    (has_result && (last.ok || text(claim, "succeeds") != "true")).then_some(last.at)
}

/// When the node of a claim has caught up.
fn catch_up_time(claim: &Claim, looks: &[Look]) -> Option<Time> {
    let has_caught_up = |look: &&Look| {
        let card = look.view.nodes.iter().find(|card| card.id.to_string() == text(claim, "node"));
        card.is_some_and(|card| card.up && card.node.committed >= number(claim, "slot"))
    };
    looks.iter().find(has_caught_up).map(|look| look.at)
}

/// Whether the node of a claim knows all that is committed.
fn is_level(claim: &Claim, Look { view, .. }: &Look) -> bool {
    view.nodes
        .iter()
        .any(|card| card.id.to_string() == text(claim, "node") && card.up && card.node.committed >= view.committed)
}

/// The leader at the end, and since when it has led.
fn last_reign(looks: &[Look]) -> Option<(&str, Time)> {
    let leader = looks.last()?.leader.as_ref()?;
    let first = looks.iter().rev().take_while(|look| look.leader.as_ref() == Some(leader)).last()?;
    Some((&leader.1, first.at))
}

/// Whether the result that a claim states is what these looks show.
fn shows_result(claim: &Claim, now: Time, looks: &[Look]) -> bool {
    let (end, node) = (looks.last().expect("a look"), text(claim, "node"));
    // Sentences round to milliseconds.
    let is_after = |at: Time, start: Time, name: &str| at.0.abs_diff(start.0 + time(claim, name).0) <= 500;
    let reign = last_reign(looks).filter(|(leader, _)| *leader == node).map(|(_, since)| since);
    match &text(claim, "why")[..] {
        "answered-later" | "write-answered" => answer_time(claim, looks).is_some_and(|at| is_after(at, now, "after")),
        "answered-at" => answer_time(claim, looks) == Some(time(claim, "at")),
        "catches-up-later" => catch_up_time(claim, looks).is_some_and(|at| is_after(at, now, "after")),
        "catches-up-at" => catch_up_time(claim, &looks[looks.len() - 1..]) == Some(time(claim, "at")),
        "takes-lead" => reign.is_some_and(|since| is_after(since, now, "after") && is_after(end.at, since, "held")),
        "keeps-lead" => reign.is_some_and(|since| since <= now) && is_after(end.at, now, "after"),
        "leads-throughout" => reign.is_some_and(|since| since <= time(claim, "since")) && end.at == time(claim, "at"),
        "leads-at" => reign.is_some() && end.at == time(claim, "at"),
        "nothing-broken" => end.view.violation.is_none() && end.at == time(claim, "at"),
        other => panic!("nothing checks the result `{other}`"),
    }
}

/// Whether a script that runs on from `now` misses the goal of a claim.
fn misses_goal(run: &Playground, claim: &Claim, mut script: Vec<String>, within: Span) -> bool {
    let now = run.view(None).now;
    let is_about = |name: &str| claim.values.get(name).is_some();
    // A leader that comes just in time gets this long to prove that it lasts.
    let hold = if is_about("seq") || is_about("slot") { Span::ZERO } else { Span::secs(30) };
    script.push(format!("at {}", now + within + hold));
    let looks = play(run, &script, run.steps()).1;
    match () {
        () if is_about("seq") => answer_time(claim, &looks).is_none(),
        () if is_about("slot") => !looks.iter().any(|look| is_level(claim, look)),
        () => last_reign(&looks).is_none_or(|(_, since)| since > now + within),
    }
}

fn own_script(run: &Playground) -> Vec<String> {
    run.script().iter().map(|recorded| format!("at {} {}", recorded.when, recorded.step)).collect()
}

/// The steps that a claim says its experiment has taken.
fn told_steps(claim: &Claim) -> Vec<String> {
    let (node, leader) = (text(claim, "node"), text(claim, "leader"));
    match claim.kind {
        "cause-undone" => text(claim, "steps").split(", ").map(String::from).collect(),
        "option-helps" => vec![format!("set {} {}", text(claim, "option"), text(claim, "value"))],
        "repair" => vec![format!("tell {leader} remove {node}"), format!("tell {leader} add {node}")],
        _ => Vec::new(),
    }
}

fn check_experiment(run: &Playground, claim: &Claim, Experiment { script, shared_steps, faults, .. }: &Experiment) {
    let (now, own) = (run.view(None).now, own_script(run));
    let is_replay = claim.kind == "cause-replayed" || text(claim, "replayed") == "true";
    let (mut played, looks) = play(run, script, if is_replay { 0 } else { run.steps() });
    assert!(shows_result(claim, now, &looks), "the script does not show this");
    let mut original = play(run, &[own.clone(), vec![format!("at {}", run.exact_moment())]].concat(), u64::MAX).0;
    for copy in [&mut played, &mut original] {
        copy.seek(*shared_steps).expect("both have the shared steps");
    }
    assert_eq!(played.hash(), original.hash(), "the first {shared_steps} steps differ");
    assert_eq!(faults.is_empty(), !claim.kind.starts_with("cause-"));
    let steps = |lines: &[String]| Vec::from_iter(lines.iter().map(|line| parts(line).1.to_string()));
    if is_replay {
        // It adds nothing to the run but what undoes a setting, sets the option, or passes a link that is no longer cut.
        let is_added = |step: &String| !step.is_empty() && !step.starts_with("deliver ") && !steps(&own).contains(step);
        let is_replaced = |fault: &&Claim| fault.values.get("at").is_none() || fault.kind == "read-chosen";
        let allowed = faults.iter().filter(is_replaced).count() + told_steps(claim).len();
        assert!(steps(script).into_iter().filter(is_added).count() <= allowed, "it takes steps that it does not name");
        return assert_ne!(steps(script).split_last().expect("an end").1, steps(&own), "nothing is changed");
    }
    let (earlier, later) = script[..script.len() - 1].split_at(own.len());
    let is_change = |line: &&String| !line.contains(" set seed ") && !line.contains(" why 1");
    let (change, common): (Vec<&String>, Vec<&String>) = later.iter().partition(is_change);
    assert_eq!(
        (earlier, Vec::from_iter(change.iter().map(|line| parts(line).1.to_string()))),
        (&own[..], told_steps(claim))
    );
    if !change.is_empty() {
        let control = own.iter().chain(common).cloned().collect();
        // The goal may be met later than in the example, but not in the time that all experiments get.
        assert!(misses_goal(run, claim, control, Span::secs(5)), "it ends well without the change, too");
    }
}

/// Each of these deduces that no node can be elected as things are.
const HOPELESS: [&str; 3] = ["voters-down", "no-majority-reachable", "no-voter-runs"];

/// Panics if a claim about experiments is false. Adds the kinds that it has seen.
pub(super) fn judge(run: &Playground, Explained { claims, details_from, .. }: &Explained, seen: &mut BTreeSet<String>) {
    let has = |kind: &str| claims.iter().any(|claim| claim.kind == kind);
    for claim in claims {
        assert!(!claim.text.contains("  ") && !claim.text.contains("``"), "a value is empty");
        seen.extend([claim.kind.to_string(), text(claim, "why")]);
        if let Some(experiment) = &claim.experiment {
            check_experiment(run, claim, experiment);
            seen.extend(experiment.faults.iter().map(|fault| fault.kind.to_string()));
        }
        if claim.kind == "persists" && number(claim, "failing") == number(claim, "schedules") {
            let mut script = own_script(run);
            script.push(format!("at {}", run.exact_moment()));
            if text(claim, "why") == "write-unanswered" {
                script.push(format!("at {} put {} why 1", run.exact_moment(), text(claim, "client")));
            }
            assert!(misses_goal(run, claim, script, Span(time(claim, "within").0)), "the run itself ends well");
        }
    }
    let first_cause = claims.iter().position(|claim| claim.kind.starts_with("cause-"));
    assert!(first_cause.is_none_or(|index| index == 0), "the answer does not lead with its cause");
    assert!(first_cause.is_none() || !has("no-cause"));
    let sentences: usize = claims[..*details_from].iter().map(|claim| claim.text.split_terminator(". ").count()).sum();
    assert!(sentences <= 5 && *details_from > 0);
    let passes = claims
        .iter()
        .any(|claim| claim.kind == "passes" && text(claim, "why") == "takes-lead" && number(claim, "agreed") == 5);
    // Votes that are on their way can still make a leader.
    if passes && run.view(None).messages.is_empty() {
        assert!(!HOPELESS.into_iter().any(has) && !has("timeout-too-short"), "a deduction contradicts the experiment");
    }
}
