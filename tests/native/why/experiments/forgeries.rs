//! The judge accepts genuine answers, and each of its checks rejects a forged one.

use raft_playground::playground::explain::{Claim, Experiment, Explained};
use raft_playground::types::{Span, Time};

use super::judge::{Check, Subject, flaws, report};
use super::trace::{Pace, Trace};
use crate::common::settings::settings;

/// A run, a question and its answer.
struct Specimen {
    subject: Subject,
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
        let subject = Subject::of(&trace.run, Some(&typed));
        let answer = trace.run.explain(question).expect("an answer");
        let found = flaws(&subject, question, &answer);
        assert!(found.is_empty(), "{}", report(question, &answer, &found));
        Specimen { subject, question, answer }
    }

    #[track_caller]
    fn assert_rejected(&self, check: Check, forge: impl FnOnce(&mut Explained)) {
        let mut forged = self.answer.clone();
        forge(&mut forged);
        let found = flaws(&self.subject, self.question, &forged);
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
    let steps = "0 timeout n1; 3000 timeout n2; 3200 drift leader +1%; 3300 drift n3 +1%; 3400";
    let election = Specimen::new("", steps, "changes");
    let last_step = "at 3.3s drift n3 +1%; ";
    election.assert_rejected(Check::StepsKept, |answer| replace(answer, last_step, ""));
    election.assert_rejected(Check::NothingAdded, |answer| replace(answer, "at 3.3s", "at 3.31s"));
    election.assert_rejected(Check::NothingAdded, |answer| {
        replace(answer, "at 3.2s", "at 3s timeout n2 election; at 3.2s");
    });
    // In the run, `leader` was n2. In the replay it is n1.
    election.assert_rejected(Check::NothingAdded, |answer| replace(answer, "drift n1", "drift n2"));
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
    let lag = Specimen::new("pre_vote=true", "0 timeout n1; 300 cut n1->n3; 300 put c1 a 1; 1000", "node n3");
    let relapse = ["at 1.5s cut n1->n3", "at 1.5s put c1 b 1", "at 4s"];
    lag.assert_rejected(Check::OutcomeLasts, |answer| end_with(answer, &relapse));
    lag.assert_rejected(Check::OutcomeLasts, |answer| end_with(answer, &["at 1.5s"]));
}

#[test]
fn the_judge_rejects_a_bad_outcome_that_the_run_does_not_have() {
    let healthy = Specimen::new("", "0 timeout n1; 3400", "changes");
    let crashes = two_crashes();
    let persists = crashes.answer.claims.iter().find(|claim| claim.kind == "persists").expect("a control");
    healthy.assert_rejected(Check::BadOutcome, |answer| answer.claims.push(persists.clone()));

    let mut election = Specimen::new("", "0 timeout n1; 3000 timeout n2; 3400", "changes");
    experiment(&mut election.answer).shared_steps = 0;
    healthy.assert_rejected(Check::BadOutcome, |answer| answer.claims.push(cause(&mut election.answer).clone()));
}

#[test]
fn the_judge_rejects_an_answer_that_proves_before_it_explains() {
    let crashes = two_crashes();
    crashes.assert_rejected(Check::FactFirst, |answer| answer.claims[0] = cause(answer).clone());
    crashes.assert_rejected(Check::CountsInDetails, |answer| cause(answer).text += " (5 of 5 schedules)");
    crashes.assert_rejected(Check::Length, |answer| cause(answer).text += &" very".repeat(80));
    crashes.assert_rejected(Check::Length, |answer| cause(answer).text += &" Yes.".repeat(5));
    crashes.assert_rejected(Check::Coherent, |answer| cause(answer).text += " after ``");
}
