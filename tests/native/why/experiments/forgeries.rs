//! The judge accepts genuine answers, and each of its checks rejects a forged one.

use raft_playground::playground::explain::{Claim, Experiment, Explained};
use raft_playground::types::{Span, Time};

use super::judge::{Baseline, Check, check_schedules, flaws, report};
use super::trace::{Pace, Trace};
use crate::common::settings::settings;

/// A run, a question and its answer.
struct Specimen {
    baseline: Baseline,
    question: &'static str,
    answer: Explained,
}

impl Specimen {
    /// Each step begins with its time in milliseconds, and the last one is only the time of the question.
    fn new(options: &str, steps: &str, question: &'static str) -> Specimen {
        let mut trace = Trace::start(&settings(&format!("num_nodes=3 num_clients=2 {options}")), Pace::Never);
        let time = |millis: &str| Time::START + Span::millis(millis.parse().expect("milliseconds"));
        let mut typed = Vec::new();
        for line in steps.split("; ") {
            match line.split_once(' ') {
                Some((millis, step)) => typed.push(trace.take(time(millis), step).expect(step)),
                None => trace.run_until(time(line)),
            }
        }
        let baseline = Baseline::of(&trace.run, Some(&typed));
        let answer = trace.run.explain(question).expect("an answer");
        let found = flaws(&baseline, question, &answer);
        assert!(found.is_empty(), "{}", report(question, &answer, &found));
        Specimen { baseline, question, answer }
    }

    #[track_caller]
    fn assert_rejected(&self, check: Check, forge: impl FnOnce(&mut Explained)) {
        let mut forged = self.answer.clone();
        forge(&mut forged);
        let found = flaws(&self.baseline, self.question, &forged);
        let is_caught = found.iter().any(|flaw| flaw.check == check);
        assert!(is_caught, "{check:?} does not object to {}", report(self.question, &forged, &found));
    }
}

fn cause(answer: &mut Explained) -> &mut Claim {
    answer.claims.iter_mut().find(|claim| claim.kind.starts_with("cause-")).expect("a cause")
}

fn experiment(answer: &mut Explained) -> &mut Experiment {
    cause(answer).experiment.as_mut().expect("a cause has an experiment")
}

/// A forged run has other step numbers. Those at its start stay, since they put a step before the first events.
fn without_step_number(line: &str) -> String {
    let mut words: Vec<&str> = line.split(' ').collect();
    if !words[1].starts_with("0ms") {
        words[1] = words[1].split('#').next().expect("a time");
    }
    words.join(" ")
}

/// Changes the script of the first cause, as one text with `; ` between its lines.
fn replace(answer: &mut Explained, old: &str, new: &str) {
    let script = &mut experiment(answer).script;
    let text = script.iter().map(|line| without_step_number(line)).collect::<Vec<_>>().join("; ");
    assert!(text.contains(old), "`{old}` is not in `{text}`");
    *script = text.replace(old, new).split("; ").map(String::from).collect();
}

/// Replaces the last line of the script of the first cause.
fn end_with(answer: &mut Explained, lines: &[&str]) {
    let script = &mut experiment(answer).script;
    script.pop();
    script.extend(lines.iter().map(ToString::to_string));
}

fn two_crashes() -> Specimen {
    Specimen::new("", "1000 crash n1; 1000 crash n2; 2000", "leader")
}

#[test]
fn the_judge_rejects_a_repair_that_is_not_as_described() {
    let crashes = two_crashes();
    crashes.assert_rejected(Check::Playable, |answer| replace(answer, "restart", "crash"));
    crashes.assert_rejected(Check::DescribedSteps, |answer| replace(answer, "restart", "isolate"));
    crashes.assert_rejected(Check::StatedResult, |answer| end_with(answer, &["at 20s"]));
    crashes.assert_rejected(Check::SharedSteps, |answer| experiment(answer).shared_steps += 1000);

    let mut later = Specimen::new("", "1100 crash n1; 1100 crash n2; 2000", "leader");
    let later_faults = experiment(&mut later.answer).faults.clone();
    crashes.assert_rejected(Check::RealFaults, |answer| experiment(answer).faults = later_faults);
}

#[test]
fn the_judge_rejects_a_replay_that_differs_from_the_run_in_more_than_its_cause() {
    let steps = "0 timeout n1; 3000 timeout n2; 3005 drift follower +1%; 3008 drift n1 +1%; 3200 drift n3 +2%; 3400";
    let election = Specimen::new("", steps, "changes");
    let last_step = "at 3.008s drift n1 +1%; ";
    election.assert_rejected(Check::StepsKept, |answer| replace(answer, last_step, ""));
    election.assert_rejected(Check::NothingAdded, |answer| replace(answer, "at 3.008s", "at 3.009s"));
    election.assert_rejected(Check::NothingAdded, |answer| {
        replace(answer, "at 3.005s", "at 3s timeout n2 election; at 3.005s");
    });
    // In the run, `follower` was n3. In the replay it is n2.
    election.assert_rejected(Check::NothingAdded, |answer| replace(answer, "drift n2", "drift n3"));

    // The replay lacks the step after the takeover. It has to say so, and to lack it if it says so.
    election.assert_rejected(Check::StepsKept, |answer| answer.claims.retain(|claim| claim.kind != "schedules-agree"));
    election.assert_rejected(Check::NothingAdded, |answer| {
        replace(answer, last_step, &format!("{last_step}at 3.2s drift n3 +2%; "));
    });
}

#[test]
fn the_judge_rejects_a_tenure_that_began_at_another_time() {
    let election = Specimen::new("", "0 timeout n1; 3000 timeout n2; 3400", "changes");
    let mut later = Specimen::new("", "20 timeout n1; 3000 timeout n2; 3400", "changes");
    let later_values = cause(&mut later.answer).values.clone();
    election.assert_rejected(Check::StatedResult, |answer| cause(answer).values = later_values);
}

#[test]
fn the_judge_rejects_a_result_about_another_request_or_at_another_time() {
    let steps = "0 timeout n1; 200 crash n2; 200 crash n3; 300 put c1 a 1 to n1; 2000";
    let waiting = Specimen::new("", steps, "client c1");
    for forged_request in ["at 300ms put c1 a 2", "at 250ms put c1 a 1"] {
        waiting.assert_rejected(Check::SameRequest, |answer| {
            replace(answer, "at 300ms put c1 a 1", forged_request);
            experiment(answer).shared_steps = 0;
        });
    }
    let faster = "at 2s latency all 1ms; at 2s restart";
    waiting.assert_rejected(Check::StatedResult, |answer| replace(answer, "at 2s restart", faster));
}

#[test]
fn the_judge_rejects_a_good_outcome_that_does_not_last() {
    let lag = Specimen::new("", "0 timeout n1; 300 crash n3; 300 put c1 a 1; 1000", "node n3");
    let relapse = ["at 1.5s crash n3", "at 1.5s put c1 b 1", "at 4s"];
    lag.assert_rejected(Check::OutcomeLasts, |answer| end_with(answer, &relapse));
    lag.assert_rejected(Check::OutcomeLasts, |answer| end_with(answer, &["at 1.5s"]));

    let campaign = Specimen::new("pre_vote=true", "0 timeout n1; 300 cut n1->n3; 1000", "node n3");
    campaign.assert_rejected(Check::OutcomeLasts, |answer| end_with(answer, &["at 1.5s"]));
    campaign.assert_rejected(Check::StatedResult, |answer| end_with(answer, &["at 1.5s cut n1->n3", "at 4s"]));
}

#[test]
fn the_judge_rejects_a_bad_outcome_that_the_run_does_not_have() {
    // With only one node down, the others elect a leader without any repair.
    let one_crash = Specimen::new("", "1000 crash n1; 2000", "leader");
    let mut crashes = two_crashes();
    replace(&mut crashes.answer, "at 1s crash n2; ", "");
    experiment(&mut crashes.answer).shared_steps = 0;
    one_crash.assert_rejected(Check::BadOutcome, |answer| answer.claims.push(cause(&mut crashes.answer).clone()));

    let healthy = Specimen::new("", "0 timeout n1; 3400", "changes");
    let mut election = Specimen::new("", "0 timeout n1; 3000 timeout n2; 3400", "changes");
    experiment(&mut election.answer).shared_steps = 0;
    healthy.assert_rejected(Check::BadOutcome, |answer| answer.claims.push(cause(&mut election.answer).clone()));
}

#[test]
fn the_judge_rejects_a_cause_that_is_younger_than_its_effect() {
    let steps = "0 timeout n1; 1000 crash n1; 3000 isolate leader; 3100";
    let takeover = Specimen::new("", steps, "changes");
    let mut stall = Specimen::new("", steps, "leader");
    let isolation = experiment(&mut stall.answer).faults.clone();
    let blame_isolation = |answer: &mut Explained| experiment(answer).other_faults.clone_from(&isolation);
    takeover.assert_rejected(Check::CausePrecedes, blame_isolation);
    // It does not help to postdate the takeover.
    takeover.assert_rejected(Check::SubjectDate, |answer| {
        blame_isolation(answer);
        answer.subject.since = stall.answer.subject.since;
        answer.subject.steps = stall.answer.subject.steps;
    });

    let prolonged = Specimen::new("", "0 timeout n1; 300 crash n1; 310 crash n2; 2000", "leader");
    prolonged.assert_rejected(Check::CausePrecedes, |answer| {
        cause(answer).text = "The causes are the crashes of n1 and n2.".to_string();
    });
}

#[test]
fn the_judge_rejects_a_subject_that_began_at_another_moment() {
    let steps = "0 timeout n1; 300 isolate n1; 400 put c1 a 1 to n1; 1500";
    let specimens = [
        two_crashes(),
        Specimen::new("", "0 timeout n1; 300 crash n2; 300 crash n3; 1000", "leader"),
        Specimen::new("", steps, "leader"),
        Specimen::new("", steps, "changes"),
        Specimen::new("", steps, "client c1"),
    ];
    let kinds = specimens.each_ref().map(|specimen| specimen.answer.subject.kind);
    assert_eq!(kinds, ["no-leader", "cannot-commit", "two-leaders", "takeover", "late-answer"]);
    for specimen in &specimens {
        let (at, steps) = specimen.answer.answer.moment.split_once('#').expect("a moment");
        specimen.assert_rejected(Check::SubjectDate, |answer| {
            answer.subject.since = Time::START + at.parse::<Span>().expect("a time");
            answer.subject.steps = steps.parse().expect("a number");
        });
        specimen.assert_rejected(Check::SubjectDate, |answer| answer.subject.steps += 20);
    }
}

#[test]
fn the_judge_rejects_an_experiment_that_leaves_the_stated_problem() {
    let stall = Specimen::new("", "0 timeout n1; 300 crash n2; 300 crash n3; 1000", "leader");
    stall.assert_rejected(Check::ProblemRemoved, |answer| replace(answer, "restart n2", "timeout n1 heartbeat"));

    let steps = "0 timeout n1; 300 isolate n1; 300 put c1 a 1 to n1; 1500";
    let rivals = Specimen::new("", steps, "leader");
    rivals.assert_rejected(Check::ProblemRemoved, |answer| replace(answer, "heal", "heal n2->n3"));
    // Another entry is committed in that slot and term.
    let overwritten = Specimen::new("", steps, "entry n1 2");
    overwritten.assert_rejected(Check::ProblemRemoved, |answer| replace(answer, "put c1 a 1", "put c1 a 2"));

    // n1 keeps its title, but can commit nothing.
    let takeover = Specimen::new("", "0 timeout n1; 3000 timeout n2; 3400", "changes");
    takeover.assert_rejected(Check::ProblemRemoved, |answer| end_with(answer, &["at 5s isolate n1", "at 5.029s"]));
    takeover.assert_rejected(Check::ProblemRemoved, |answer| end_with(answer, &["at 3.1s timeout n3", "at 5.029s"]));
}

#[test]
fn the_judge_rejects_an_answer_that_proves_before_it_explains() {
    let crashes = two_crashes();
    crashes.assert_rejected(Check::FactFirst, |answer| answer.claims[0] = cause(answer).clone());
    crashes.assert_rejected(Check::CountsInDetails, |answer| cause(answer).text += " (5 of 5 schedules)");
    crashes.assert_rejected(Check::Length, |answer| cause(answer).text += &" very".repeat(120));
    crashes.assert_rejected(Check::CausesTogether, |answer| experiment(answer).other_faults.clear());
    crashes.assert_rejected(Check::CausesTogether, |answer| answer.details_from = answer.claims.len());
    crashes.assert_rejected(Check::Coherent, |answer| cause(answer).text += " after ``");
}

#[test]
fn the_judge_rejects_a_result_that_reads_as_if_it_had_happened() {
    let crashes = two_crashes();
    for words in ["becomes", "would have become"] {
        crashes.assert_rejected(Check::Conditional, |answer| {
            cause(answer).text = cause(answer).text.replace("would become", words);
        });
    }
}

fn of_kind<'a>(answer: &'a mut Explained, kind: &str) -> &'a mut Claim {
    answer.claims.iter_mut().find(|claim| claim.kind == kind).expect(kind)
}

#[test]
fn the_judge_rejects_a_report_about_another_search() {
    let election = Specimen::new("", "0 timeout n1; 3000 timeout n2; 3400", "changes");
    let mut later = Specimen::new("", "20 timeout n1; 3000 timeout n2; 3400", "changes");
    let agreement = of_kind(&mut later.answer, "schedules-agree").clone();
    election.assert_rejected(Check::Counts, |answer| *of_kind(answer, "schedules-agree") = agreement);

    let strangers = "given.n1.members=n2 given.n2.members=n3 given.n3.members=n1";
    let mut without_fault = super::end_of(strangers, "at 1s").explain("leader").expect("an answer");
    let nothing_to_undo = of_kind(&mut without_fault, "no-cause").clone();
    two_crashes().assert_rejected(Check::SearchReport, |answer| answer.claims.push(nothing_to_undo));
}

#[test]
fn the_judge_rejects_too_few_or_too_many_causes_of_a_lost_majority() {
    let mut outage = Specimen::new("", "0 timeout n1; 200 crash n3; 300 crash n1; 2000 restart n3; 3000", "leader");
    outage.assert_rejected(Check::WholeOutage, |answer| experiment(answer).other_faults.clear());

    let no_outage = Specimen::new("", "0 timeout n1; 200 crash n3; 250 restart n3; 300 crash n1; 1500", "leader");
    let crash_of_n3 = experiment(&mut outage.answer).other_faults.clone();
    no_outage.assert_rejected(Check::UntestedFaults, |answer| experiment(answer).other_faults = crash_of_n3);
}

#[test]
fn the_judge_rejects_what_a_bug_has_not_done() {
    let steps = "0 timeout n1; 300 disk n2 400ms; 300 disk n3 400ms; 300 put c1 k v to n1; 400 crash n1; 400 crash n2; \
                 400 crash n3; 400 disk all 0ms; 600 restart n2; 600 restart n3; 1500 get c2 k; 2500";
    let harmed = Specimen::new("bug=ack_before_fsync", steps, "client c2");
    let healthy =
        Specimen::new("", &steps.replace("300 disk n2 400ms; 300 disk n3 400ms", "300 heal; 300 heal"), "leader");
    for kind in ["bug-described", "bug-acted", "bug-lost-entry", "bug-won-without-entry"] {
        let claim = of_kind(&mut harmed.answer.clone(), kind).clone();
        healthy.assert_rejected(Check::BugActed, |answer| answer.claims.push(claim));
    }
}

#[test]
fn the_judge_counts_the_schedules_of_a_repair_again() {
    let waiting =
        Specimen::new("", "0 timeout n1; 200 crash n2; 200 crash n3; 300 put c1 a 1 to n1; 2000", "client c1");
    let mut crashes = two_crashes();
    for Specimen { baseline, answer, .. } in [&waiting, &crashes] {
        for claim in answer.claims.iter().filter(|claim| claim.kind == "cause-undone") {
            check_schedules(baseline, answer, claim).unwrap_or_else(|flaw| panic!("{}: {flaw}", claim.text));
        }
    }
    let one_crash = Specimen::new("", "1000 crash n1; 2000", "leader");
    assert!(check_schedules(&one_crash.baseline, &one_crash.answer, cause(&mut crashes.answer)).is_err());
}
