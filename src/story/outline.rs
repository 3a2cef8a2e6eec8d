//! A script as data: its scenes, its questions, and what each of its lines does.
//!
//! The page, the lectures and the build all need to know such things. They ask here, so that only the parser in
//! [`crate::scenario`] knows how a line is spelt.

use serde::Serialize;

use crate::scenario::{Condition, GoalLine, Line, Scenario, ScriptAction, Wait};
use crate::sim::{Links, Step};
use crate::story::script_scenes::{ScriptScene, script_scenes};
use crate::types::{NodeSet, Process, Time};

/// What a scenario tells, as far as that is known without playing it.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Outline {
    /// The title; can be empty.
    title: String,
    /// A few sentences that explain what to see; can be empty.
    story: String,
    /// The name of the protocol: `raft`.
    protocol: String,
    /// The scenes that the script starts with `say`.
    scenes: Vec<ScriptScene>,
    /// The texts of the questions that it asks.
    questions: Vec<String>,
    /// What the learner must reach, if the script has a `goal`.
    task: Option<String>,
    /// The lines of the script, without empty ones and comments.
    lines: Vec<ScriptLine>,
}

/// A line of a script.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct ScriptLine {
    /// The whole line, as the program writes it.
    text: String,
    /// What the line does once it has waited.
    kind: LineKind,
    /// What it waits for.
    wait: Option<WaitKind>,
    /// The time, if it waits for one.
    at: Option<Time>,
    /// The line without its wait; empty if it only waits.
    action: String,
    /// The text in quotation marks, if it has one for people.
    sentence: Option<String>,
    /// What follows the text of a question: `now electable ?`.
    condition: Option<String>,
    /// Whether it is a question about the end of the next scene.
    is_prediction: bool,
    /// The invariant that it expects to be violated.
    expected_violation: Option<String>,
    /// The parts of its step.
    step: Option<StepParts>,
}

/// What a line of a script does. A `wait` does nothing else.
#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
enum LineKind {
    Say,
    Note,
    Point,
    Ask,
    Goal,
    Limit,
    Hint,
    Solution,
    Expect,
    Step,
    Wait,
}

/// Whether a line waits for a time or for a condition.
#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
enum WaitKind {
    At,
    When,
}

/// A step, or another line that changes the cluster. If it names a node by its role, it has no `link` and no `groups`.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct StepParts {
    /// Its first word: `crash`.
    verb: String,
    /// The other words. A timer is left out if it is the main one.
    arguments: Vec<String>,
    /// The first word of the admin command that `tell` gives: `compact`.
    command: Option<String>,
    /// The link that it cuts or heals, or the way of the message that it changes.
    link: Option<StepLink>,
    /// The groups that `partition` names.
    groups: Option<Vec<NodeSet>>,
}

/// The link that a step is about.
#[derive(PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct StepLink {
    /// One end: the sender, if the link has a direction.
    from: Process,
    /// The other end.
    to: Process,
    /// Whether only this direction is meant.
    is_one_way: bool,
}

impl Outline {
    /// The outline of the first `shown` lines. `timers` are those of the scenario's protocol, the main one first.
    pub(crate) fn new(scenario: &Scenario, shown: usize, timers: &[&str]) -> Outline {
        let script = &scenario.script[..shown];
        let lines: Vec<ScriptLine> = script.iter().map(|line| ScriptLine::new(line, timers)).collect();
        let sentences = |kind| lines.iter().filter(move |line| line.kind == kind).flat_map(|line| &line.sentence);
        let questions = sentences(LineKind::Ask).cloned().collect();
        let task = sentences(LineKind::Goal).next().cloned();
        Outline {
            title: scenario.title.clone(),
            story: scenario.story.clone(),
            protocol: scenario.settings.protocol.clone(),
            scenes: script_scenes(script),
            questions,
            task,
            lines,
        }
    }
}

impl ScriptLine {
    fn new(line: &Line, timers: &[&str]) -> ScriptLine {
        let (wait, at) = match &line.wait {
            Some(Wait::At(moment)) => (Some(WaitKind::At), Some(moment.at)),
            Some(Wait::For(_)) => (Some(WaitKind::When), None),
            None => (None, None),
        };
        let action = line.action.as_ref();
        let (kind, sentence) = action.map_or((LineKind::Wait, None), kind_and_sentence);
        ScriptLine {
            text: line.to_string(),
            kind,
            wait,
            at,
            action: action.map(ToString::to_string).unwrap_or_default(),
            sentence: sentence.cloned(),
            condition: if let Some(ScriptAction::Ask(ask)) = action { Some(ask.condition_text()) } else { None },
            is_prediction: matches!(action, Some(ScriptAction::Ask(ask)) if !ask.is_now),
            expected_violation: match action {
                Some(ScriptAction::Expect(Condition::Violation(invariant))) => invariant.clone(),
                _ => None,
            },
            step: action.and_then(|action| StepParts::of(action, timers)),
        }
    }
}

fn kind_and_sentence(action: &ScriptAction) -> (LineKind, Option<&String>) {
    match action {
        ScriptAction::Say { text, .. } => (LineKind::Say, Some(text)),
        ScriptAction::Note(_) if action.point_text().is_some() => (LineKind::Point, None),
        ScriptAction::Note(text) => (LineKind::Note, Some(text)),
        ScriptAction::Ask(ask) => (LineKind::Ask, Some(&ask.text)),
        ScriptAction::Goal(GoalLine::Goal { text, .. }) => (LineKind::Goal, Some(text)),
        ScriptAction::Goal(GoalLine::Limit { .. }) => (LineKind::Limit, None),
        ScriptAction::Goal(GoalLine::Hint(text)) => (LineKind::Hint, Some(text)),
        ScriptAction::Goal(GoalLine::Solution) => (LineKind::Solution, None),
        ScriptAction::Expect(_) | ScriptAction::ExpectRefused { .. } => (LineKind::Expect, None),
        ScriptAction::Step(_)
        | ScriptAction::ByRole(_)
        | ScriptAction::Message { .. }
        | ScriptAction::AllMessages { .. }
        | ScriptAction::Settle => (LineKind::Step, None),
    }
}

impl StepParts {
    /// None for an action that changes nothing. For `timers` see [`Outline::new`].
    pub(crate) fn of(action: &ScriptAction, timers: &[&str]) -> Option<StepParts> {
        if action.is_text() || action.is_check() {
            return None;
        }
        // An action with a role is still a text, so the words are what all actions have in common.
        let text = action.to_string();
        let words: Vec<&str> = text.split(' ').collect();
        let (arguments, command) = match words[..] {
            ["timeout", _, timer] if timers.first() == Some(&timer) => (&words[1..2], None),
            ["tell", _, command, ..] => (&words[1..], Some(command.to_string())),
            _ => (&words[1..], None),
        };
        Some(StepParts {
            verb: words[0].to_string(),
            arguments: arguments.iter().map(ToString::to_string).collect(),
            command,
            link: StepLink::of(action),
            groups: if let ScriptAction::Step(Step::Partition(groups)) = action { Some(groups.clone()) } else { None },
        })
    }
}

impl StepLink {
    fn of(action: &ScriptAction) -> Option<StepLink> {
        let links = match action {
            ScriptAction::Step(Step::Cut(links) | Step::Heal(links)) | ScriptAction::AllMessages { links, .. } => {
                *links
            }
            ScriptAction::Step(Step::Deliver(id) | Step::Drop(id) | Step::Duplicate(id) | Step::Delay(id, _)) => {
                Links::One(id.from, id.to)
            }
            ScriptAction::Message { from, to, .. } => Links::One(*from, *to),
            _ => return None,
        };
        match links {
            Links::One(from, to) => Some(StepLink { from, to, is_one_way: true }),
            Links::Both(from, to) => Some(StepLink { from, to, is_one_way: false }),
            Links::All => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn outline(script: &str) -> Outline {
        let scenario = Scenario::parse(&format!("script = '''\n{script}'''")).expect("a scenario");
        Outline::new(&scenario, scenario.script.len(), &["election", "heartbeat"])
    }

    #[test]
    fn each_line_has_its_kind_and_its_text_for_people() {
        let Outline { lines, questions, task, .. } = outline(
            r#"at 5ms say "A "b"."
            note "N."
            ask "Who?" now electable ?
            when leader expect leader
            at 1s
            settle
            goal "Win." leader n5
            limit 2 crash
            hint "H."
            solution
            crash n1"#,
        );
        let kinds: Vec<String> = lines.iter().map(|line| format!("{:?}", line.kind)).collect();
        assert_eq!(kinds.join(" "), "Say Note Ask Expect Wait Step Goal Limit Hint Solution Step");
        let sentences: Vec<&str> = lines.iter().filter_map(|line| line.sentence.as_deref()).collect();
        assert_eq!(sentences, ["A \"b\".", "N.", "Who?", "Win.", "H."]);
        assert_eq!((questions, task), (vec!["Who?".to_string()], Some("Win.".to_string())));
        assert_eq!(lines[2].condition.as_deref(), Some("now electable ?"));
        assert_eq!((lines[0].wait, lines[0].at), (Some(WaitKind::At), Some(Time(5_000))));
        assert_eq!((lines[3].wait, &*lines[3].action), (Some(WaitKind::When), "expect leader"));
        assert_eq!(lines.iter().filter(|line| line.step.is_some()).count(), 2);
    }

    #[test]
    fn a_step_has_its_parts() {
        let step = |line: &str| outline(line).lines.remove(0).step.expect("a step");
        assert_eq!(step("timeout n1").arguments, ["n1"]);
        assert_eq!(step("timeout n1 heartbeat").arguments, ["n1", "heartbeat"]);
        assert_eq!(step("when leader tell leader compact").command.as_deref(), Some("compact"));
        assert_eq!(step("partition n1 n2 | n3").groups.map(|groups| groups[0].len()), Some(2));
        let from = "n1".parse().unwrap();
        let to = "n2".parse().unwrap();
        for (line, is_one_way) in [("cut n1--n2", false), ("heal n1->n2", true), ("drop n1->n2#1", true)] {
            assert_eq!(step(line).link, Some(StepLink { from, to, is_one_way }), "{line}");
        }
        assert_eq!(step("cut all").link, None);
    }
}
