//! Carries out the actions of a script.

use crate::kv::ShownKeys;
use crate::playground;
use crate::protocol::refusal;
use crate::scenario::former_texts;
use crate::scenario::run::refused;
use crate::scenario::{Failure, Line, Observer, Run, ScriptAction};
use crate::sim::{Links, MAX_SETTLED_MESSAGES, Refusal, Step};

impl Run {
    /// Carries out the action of a line, which has finished waiting.
    pub(super) fn perform(&mut self, line: &Line, observer: Observer<'_>) -> Result<(), Failure> {
        let Some(action) = &line.action else { return Ok(()) };
        let result = match action {
            ScriptAction::Expect(condition) => condition.check(self.cluster()),
            ScriptAction::ExpectRefused { step, because } => self.expect_refused(step, because.as_deref(), observer),
            action => {
                return self.carry_out(action, observer).map_err(|why| refused(line, self.cluster(), why.to_string()));
            }
        };
        result.map_err(|seen| Failure::Unexpected { line: action.to_string(), at: self.cluster.moment(), seen })
    }

    /// Takes a step of a person, which can also name messages as a script does: `drop n1->n3`, `settle`. Returns its
    /// text, with nodes in place of roles if it was a single step. Returns `None` if it names messages and none is
    /// on its way. Then, and after an error, nothing has changed.
    #[cfg(all(feature = "room", not(target_arch = "wasm32")))]
    pub(crate) fn perform_by_hand(&mut self, text: &str) -> Result<Option<String>, Refusal> {
        let card = playground::card(&self.cluster.settings().protocol).map_err(|error| error.to_string());
        let parsed = card.and_then(|card| Line::parse(text, &card)).map_err(Refusal::unreadable)?;
        let Some(line @ Line { wait: None, action: Some(action) }) = &parsed else {
            return Err(Refusal::unreadable("expected a step without `at` or `when`, such as `crash n3`".to_string()));
        };
        if action.is_text() || action.is_check() {
            return Err(Refusal::unreadable(
                "this line only works in a script: enter a step, such as `crash n3`".to_string(),
            ));
        }

        let steps_before = self.cluster.script().len();
        let result = self.carry_out(action, &mut |_| ());
        let mut delivered = 0;
        while *action == ScriptAction::Settle && self.settle_one(line, delivered, &mut |_| ()) == Ok(true) {
            delivered += 1;
        }

        match &self.cluster.script()[steps_before..] {
            [] => result.map(|()| None),
            [only] => Ok(Some(only.step.to_string())),
            _ => Ok(Some(action.to_string())),
        }
    }

    fn carry_out(&mut self, action: &ScriptAction, observer: Observer<'_>) -> Result<(), Refusal> {
        match action {
            ScriptAction::Say { .. } | ScriptAction::Note(_) | ScriptAction::Ask(_) | ScriptAction::Goal(_) => Ok(()),
            ScriptAction::Expect(_) | ScriptAction::ExpectRefused { .. } => Ok(()),
            ScriptAction::Step(step) => self.apply_step(step.clone(), observer),
            ScriptAction::ByRole(text) => {
                let card = playground::card(&self.cluster.settings().protocol).map_err(|error| error.to_string());
                let words: Vec<&str> = text.split(' ').collect();
                let roles = self.cluster.brief_view(Some(1), ShownKeys::None).roles();
                let action = card.and_then(|card| ScriptAction::parse_step(&words, &card, roles));
                let action = action.map_err(Refusal::unreadable)?;
                self.carry_out(&action, observer)?;
                if matches!(action, ScriptAction::Step(_) | ScriptAction::Message { .. }) {
                    self.cluster.note_roles(text);
                }
                Ok(())
            }
            ScriptAction::Message { op, from, to, kind } => {
                let id = self.cluster.oldest_message(*from, *to, kind.as_deref()).ok_or_else(|| {
                    let kind = kind.clone().unwrap_or("message".to_string());
                    refusal!("no-message"(from, to), "no {} is on its way from {from} to {to}", kind)
                })?;
                self.apply_step(op.step(id), observer)
            }
            ScriptAction::AllMessages { drop, links } => {
                for step in self.cluster.delivery_steps(*links) {
                    let step = match step {
                        Step::Deliver(id) if *drop => Step::Drop(id),
                        step => step,
                    };
                    self.apply_step(step, observer)?;
                }
                Ok(())
            }
            // `Run::step_until` delivers these messages one by one.
            ScriptAction::Settle => Ok(()),
        }
    }

    /// Tries a step that must be refused. `because` is the expected kind of refusal, or a part of its message. The
    /// error says what happened instead.
    fn expect_refused(
        &mut self,
        step: &ScriptAction,
        because: Option<&str>,
        observer: Observer<'_>,
    ) -> Result<(), String> {
        let why = self.carry_out(step, observer).err().ok_or("the step succeeded")?;
        let fits = |text: &str| text.eq_ignore_ascii_case(why.kind()) || former_texts::says(&why.to_string(), text);
        if because.is_some_and(|text| !former_texts::readings(text).into_iter().any(fits)) {
            return Err(format!("the step was refused for another reason, `{}`: {why}", why.kind()));
        }
        if let Some(listener) = &self.on_refusal {
            listener(self.cluster.moment().at, format!("{step}: {why}"));
        }
        Ok(())
    }

    fn apply_step(&mut self, step: Step, observer: Observer<'_>) -> Result<(), Refusal> {
        self.cluster.try_apply_step(step)?;
        observer(self.cluster());
        Ok(())
    }

    /// Delivers the oldest message for a `settle` that has delivered `count` messages so far. Returns false if there is
    /// none.
    pub(super) fn settle_one(&mut self, line: &Line, count: u64, observer: Observer<'_>) -> Result<bool, Failure> {
        let Some(step) = self.cluster.delivery_steps(Links::All).into_iter().next() else { return Ok(false) };
        if count >= MAX_SETTLED_MESSAGES {
            let why = format!("messages are still on their way after {MAX_SETTLED_MESSAGES} deliveries");
            return Err(refused(line, self.cluster(), why));
        }
        self.apply_step(step, observer).map_err(|why| refused(line, self.cluster(), why.to_string()))?;
        Ok(true)
    }
}
