//! Answers questions about a run: replays its last steps, records them, and explains.

use std::cell::RefCell;
use std::rc::Rc;

use super::Playground;
use super::explain::{
    self, Answer, Asked, Candidacy, Claim, Explained, Finding, History, Original, Question, QuizTopic, Record,
};
use crate::kv::ShownKeys;
use crate::playground::settings::Settings;
use crate::playground::timeline::RunState;
use crate::playground::view::{DetailedView, OptionCard, ShownMessages};
use crate::protocol::{Claims, Topic};
use crate::sim::Refused;

/// How many steps before the moment of the question are recorded. Their replay takes a few tenths of a second.
const RECORDED_STEPS: u64 = 20_000;

/// Answers any number of questions about one moment, with one replay.
pub struct Explanations<'a> {
    cluster: &'a Playground,
    record: Record,
    broken_assumptions: Vec<Finding>,
    past_views: RefCell<Vec<PastView>>,
}

/// A result of [`Explanations::view_after`], which is kept because it takes a replay.
struct PastView {
    steps: u64,
    from_slot: Option<u64>,
    view: Rc<DetailedView>,
}

impl Explanations<'_> {
    /// See [`Playground::explain`].
    ///
    /// # Errors
    ///
    /// The same.
    pub fn explain(&self, question: &str) -> Result<Explained, Refused> {
        self.answer(question.parse()?)
    }

    /// Like [`Explanations::explain`], but without experiments.
    ///
    /// # Errors
    ///
    /// The same.
    pub fn facts(&self, question: &str) -> Result<Explained, Refused> {
        self.answer_with(question.parse()?, None)
    }

    /// Why a choice of a question to a learner is right or wrong. Any node that the topic names must exist.
    pub(crate) fn quiz_reason(&self, topic: QuizTopic) -> Result<Vec<Claim>, String> {
        explain::quiz_reason((self.cluster.present().explain_source(), &self.record), self, topic)
    }

    pub(crate) fn answer(&self, asked: Asked) -> Result<Explained, Refused> {
        let Playground { settings, timeline } = self.cluster;
        let after_steps = |steps| {
            let past = timeline.branch_copy_at(self.cluster.current_branch(), steps).ok()?;
            Some(past.present().experiment_cluster())
        };
        let original = Original {
            present: &*timeline.present().experiment_cluster(),
            after_steps: &after_steps,
            script: timeline.script(),
            role_steps: timeline.role_steps(),
            seed: settings.seed,
            normal_options: &normal_options(settings)?,
        };
        self.answer_with(asked, Some(&original))
    }

    fn answer_with(&self, asked: Asked, original: Option<&Original<'_>>) -> Result<Explained, Refused> {
        let run = self.cluster.present().explain_source();
        Ok(explain::explain((run, &self.record), Some(self), original, asked)?)
    }
}

impl History for Explanations<'_> {
    fn broken_assumptions(&self) -> &[Finding] {
        &self.broken_assumptions
    }

    fn claims_after(&self, steps: u64, topic: Topic<'_>) -> Option<Claims> {
        let past = self.cluster.timeline.branch_copy_at(self.cluster.current_branch(), steps).ok()?;
        Some(past.present().explain_source().claims(topic))
    }

    fn view_after(&self, steps: u64, from_slot: Option<u64>) -> Option<Rc<DetailedView>> {
        let mut known = self.past_views.borrow_mut();
        if let Some(past) = known.iter().find(|past| past.steps == steps && past.from_slot == from_slot) {
            return Some(past.view.clone());
        }
        let past = self.cluster.timeline.branch_copy_at(self.cluster.current_branch(), steps).ok()?;
        let run = past.present();
        let view = run.view(from_slot, ShownMessages::None, ShownKeys::None);
        let view = Rc::new(run.explain_source().with_details(view));
        known.push(PastView { steps, from_slot, view: view.clone() });
        Some(view)
    }
}

/// The options of a cluster in which nobody has set any. Only a protocol with presets declares its defaults.
fn normal_options(Settings { protocol, sizes, .. }: &Settings) -> Result<Vec<OptionCard>, Refused> {
    Ok(super::open(&Settings { protocol: protocol.clone(), sizes: sizes.clone(), ..Settings::default() })?.options())
}

impl Playground {
    /// Answers a question about this moment, such as `leader`, `changes` or `entry n2 5`; see
    /// [`explain`]. The answer considers the last 20,000 steps, and its experiments take up to 500,000 more.
    ///
    /// # Errors
    ///
    /// If the text is not a question, or names a node, client, request or message that does not exist.
    pub fn explain(&self, question: &str) -> Result<Explained, Refused> {
        let asked = question.parse()?;
        self.explanations()?.answer(asked)
    }

    /// The answer of [`Playground::explain`] without its claims.
    ///
    /// # Errors
    ///
    /// If the question names a node, client, request or message that does not exist.
    pub fn why(&self, question: &Question) -> Result<Answer, Refused> {
        Ok(self.explanations()?.answer(Asked::About(*question))?.answer)
    }

    /// Prepares for several questions about this moment.
    ///
    /// # Errors
    ///
    /// If the simulation refuses to repeat one of its own steps.
    pub(crate) fn explanations(&self) -> Result<Explanations<'_>, Refused> {
        let end = self.steps();
        let mut past = self.timeline.branch_copy_at(self.current_branch(), end.saturating_sub(RECORDED_STEPS))?;
        let mut record = past.present().start_record();
        while past.present().steps() < end {
            let step = past.next_known_step().map(|next| next.step).unwrap_or_default();
            if !past.step()? {
                break;
            }
            past.present().add_to_record(&mut record, step);
        }
        let mut broken_assumptions =
            explain::broken_assumptions(self.settings.bug.as_deref(), &self.options(), self.script());
        if !super::impossible_states(&self.settings).is_empty() {
            broken_assumptions.push(Finding::ImpossibleStart);
        }
        Ok(Explanations { cluster: self, record, broken_assumptions, past_views: RefCell::default() })
    }

    /// The messages of a request in these steps of the run, which count from 1; see [`super::request_trace`].
    #[cfg(all(feature = "room", not(target_arch = "wasm32")))]
    pub(crate) fn trace_request(
        &self,
        origin: (crate::types::ClientId, u64),
        steps: std::ops::RangeInclusive<u64>,
    ) -> Result<super::request_trace::RequestTrace, Refused> {
        let mut past = self.timeline.branch_copy_at(self.current_branch(), steps.start().saturating_sub(1))?;
        past.record(|run| run.mute_events(true));
        let mut trace = super::request_trace::RequestTrace::new(origin);
        while past.present().steps() < *steps.end() && past.step()? {
            past.present().add_to_trace(&mut trace);
        }
        Ok(trace)
    }

    /// Says for each node whether it would win an election at this moment, and why.
    pub(crate) fn candidacies(&self) -> Vec<Candidacy> {
        let run = self.present();
        explain::candidacies(run.explain_source(), &run.start_record())
    }
}
