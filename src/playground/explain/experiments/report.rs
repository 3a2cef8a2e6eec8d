//! Turns the conclusions of the experiments into claims, and says how important each one is.
//!
//! A claim is a sentence of an answer with its values. The main claims come right after the answer's opening, and
//! details come last.

use super::Original;
use super::advice::{Advice, Remedy};
use super::budget::BUDGET;
use super::cause_text::{
    NamedFaults, Place, advice_sentence, agreement_sentence, causes_sentence, further_cause_sentence,
};
use super::fault_text::{FaultText, describes};
use super::faults::Fault;
use super::goal::TrialOutcome;
use super::inquiry::{Conclusions, Prognosis};
use super::result_text::describe_success;
use super::runner::SCHEDULES;
use super::search::TestedCause;
use super::trial::TrialRun;
use crate::kv::outcome_text;
use crate::playground::explain::claim::{Claim, Experiment};
use crate::playground::explain::finding::Finding;
use crate::playground::explain::request_log::{LoggedRequest, Stamp};
use crate::playground::explain::run::Run;
use crate::playground::explain::subject::Situation;
use crate::protocol::{Sentence, claim};

/// What experiments add to an account.
#[derive(Default)]
pub(crate) struct Results {
    /// The causes and their repair, or else a remedy, or else that there is no result.
    pub main_claims: Vec<Claim>,
    /// What the injected bugs are, and what they have done.
    pub bug_claims: Vec<Claim>,
    /// It ends the main part if there is room.
    pub advice: Option<Claim>,
    pub details: Vec<Claim>,
    /// The faults that the main claims name.
    causes: Vec<Fault>,
}

impl Results {
    /// The numbers of the steps that brought the causes about.
    pub(crate) fn steps(&self) -> impl Iterator<Item = u64> {
        self.causes.iter().filter_map(|fault| Some(fault.when?.steps))
    }

    /// Whether a finding only quotes the step of a cause. A line with a reference does more: it tells how the
    /// protocol has reacted.
    pub(crate) fn quotes_cause(&self, finding: &Finding) -> bool {
        let has_no_reference = matches!(finding, Finding::Quoted(quote) if quote.text.section.is_empty());
        has_no_reference && self.steps().any(|steps| finding.only_quotes(steps))
    }

    pub(crate) fn blames_bug(&self) -> bool {
        self.causes.iter().any(Fault::is_bug)
    }

    pub(crate) fn describes_cause(&self, finding: &Finding) -> bool {
        self.causes.iter().any(|fault| describes(finding, fault))
    }
}

pub(super) struct Report<'a> {
    pub run: &'a Run<'a>,
    pub original: &'a Original<'a>,
    pub text: FaultText<'a>,
    pub situation: Situation,
    /// When the subject began.
    pub began: Stamp,
    pub results: Results,
}

impl Report<'_> {
    /// Adds the causes, the advice, and whether the problem would pass by itself.
    pub(super) fn add_conclusions(&mut self, conclusions: &Conclusions) {
        let Conclusions { causes, advice, prognosis, .. } = conclusions;
        self.add_causes(conclusions);
        for (index, advice) in advice.iter().enumerate() {
            let is_first = index == 0;
            let is_option = matches!(advice.remedy, Remedy::Option { .. });
            if is_first && causes.is_empty() {
                self.results.main_claims.extend(self.advice_claim(advice, Place::Main));
            } else if is_first && !is_option {
                // A membership change is the repair of what a replay has found.
                self.results.main_claims.extend(self.advice_claim(advice, Place::Further));
            } else if is_first && advice.evidence.is_replay {
                self.results.advice = self.advice_claim(advice, Place::Further);
            } else {
                // Next to a repair or to other advice, an option that would also help is a detail.
                self.results.details.extend(self.advice_claim(advice, Place::Further));
            }
        }
        if causes.is_empty() {
            self.add_no_cause(conclusions);
        }
        if let Some(Prognosis::Passes { agreed, example }) = prognosis {
            self.add_passing(*agreed, example);
        }
    }

    /// Adds the main claim, which names all causes and has the experiment of the first. The other experiments are
    /// details.
    fn add_causes(&mut self, conclusions: &Conclusions) {
        let causes = &conclusions.causes[..];
        let [first, further @ ..] = causes else { return };
        let blamed = conclusions.named_faults();
        self.results.causes = blamed.iter().copied().cloned().collect();

        let fault_phrases = self.name_faults(conclusions, first, further);
        let sentence = causes_sentence(first, &fault_phrases, Place::of(0, causes.len()));
        let mut main = self.cause_claim(conclusions, first, sentence);
        if let Some(experiment) = main.as_mut().and_then(|claim| claim.experiment.as_mut()) {
            let others = blamed.iter().filter(|fault| !fault.is_among(&first.faults));
            experiment.other_faults = others.map(|fault| self.fault_claim(conclusions, fault)).collect();
        }
        self.results.main_claims.extend(main);
        self.add_agreement_of_first(first);

        for (index, cause) in further.iter().enumerate() {
            let sentence = further_cause_sentence(cause, Place::of(index + 1, causes.len()));
            self.results.details.extend(self.cause_claim(conclusions, cause, sentence));
        }
    }

    /// Adds the detail that counts the schedules which confirm the first cause. If the experiment went on from the
    /// present and all schedules agree, the main claim has already told its result, so there is nothing to add.
    fn add_agreement_of_first(&mut self, first: &TestedCause) {
        let evidence = &first.evidence;
        let some_schedules_disagree = evidence.agreed < SCHEDULES;
        if (evidence.is_replay || some_schedules_disagree)
            && let Some(result) = describe_success(&evidence.example, evidence.is_replay, self.run)
        {
            self.results.details.push(self.write(&agreement_sentence(first).because(result)));
        }
    }

    /// Sorts the faults of all causes into those that began the problem and those that only kept it going, and words
    /// both groups. `first` is the most useful cause.
    fn name_faults(&self, conclusions: &Conclusions, first: &TestedCause, further: &[TestedCause]) -> NamedFaults {
        let only_sustains = |fault: &Fault| conclusions.only_sustains(fault, self.began);
        let (sustaining, origins): (Vec<&Fault>, Vec<&Fault>) =
            conclusions.named_faults().into_iter().partition(|fault| only_sustains(fault));
        let lasts = matches!(conclusions.prognosis, Some(Prognosis::Lasts));
        let recurs = matches!(self.situation, Situation::Takeover { .. });
        // "It happened again" cannot open an answer.
        let may_start_with_sustaining = lasts || !recurs;
        let has_further_repair = further.iter().any(|cause| !cause.evidence.is_replay);
        NamedFaults {
            origins: self.text.noun_phrase(&origins),
            origin_count: origins.len(),
            sustaining: self.text.noun_phrase(&sustaining),
            sustaining_count: sustaining.len(),
            starts_with_sustaining: may_start_with_sustaining && first.faults.iter().all(only_sustains),
            lasts,
            recurs,
            delays_commit: matches!(self.situation, Situation::Uncommitted(_)),
            has_alternative: has_further_repair || !first.alternatives.is_empty(),
        }
    }

    /// Says that some experiments were cut short: as a detail if one has succeeded, and else as the only main claim.
    pub(super) fn add_budget_spent(&mut self) {
        let claim = self.write(&claim!(
            "budget-spent"(steps = BUDGET),
            "Not all experiments fit into the budget of {steps} steps."
        ));
        let results = &mut self.results;
        if results.main_claims.iter().any(|claim| claim.experiment.is_some()) {
            results.details.push(claim);
        } else {
            results.main_claims = vec![claim];
        }
    }

    fn write(&self, sentence: &Sentence) -> Claim {
        Claim::new("", sentence, self.text.name)
    }

    /// Completes a sentence with how a trial has reached its goal, and attaches the trial's script. The claim gets the
    /// values of that result even if the sentence is too brief to tell it. `None` if the trial has missed its goal.
    fn claim_with_result(&self, sentence: Sentence, trial: &TrialRun, is_replay: bool) -> Option<Claim> {
        let result = describe_success(trial, is_replay, self.run)?;
        let (kind, values, _) = result.write(self.text.name);
        let experiment = Some(self.experiment(trial, trial.shared_steps));
        let mut claim = Claim { experiment, ..self.write(&sentence.because(result)) };
        claim.values.extend(&values);
        claim.values.add("why", &kind);
        Some(claim)
    }

    /// The script that repeats a trial: the run's script for the first `shared_steps`, then the trial's own steps, and
    /// a last line that runs to its end.
    fn experiment(&self, trial: &TrialRun, shared_steps: u64) -> Experiment {
        let shared = self.original.script.iter().take_while(|recorded| recorded.before < shared_steps);
        let own = trial.script.iter().filter(|(when, _)| when.steps >= Some(shared_steps));
        let mut script: Vec<String> =
            shared.map(|recorded| format!("at {} {}", recorded.when, recorded.step)).collect();
        script.extend(own.map(|(when, step)| format!("at {when} {step}")));
        script.push(format!("at {}", trial.moment()));
        Experiment { script, shared_steps, faults: Vec::new(), other_faults: Vec::new() }
    }

    /// Words a fault, and adds whether it came after the problem began and whether it only kept it going.
    fn fault_claim(&self, conclusions: &Conclusions, fault: &Fault) -> Claim {
        let mut claim = self.text.claim(fault);
        claim.values.add("later", &fault.is_after(self.began));
        claim.values.add("sustains", &conclusions.only_sustains(fault, self.began));
        claim
    }

    /// Makes a claim of the sentence about a cause. It lists the faults, and cites the first section that one cites.
    fn cause_claim(&self, conclusions: &Conclusions, cause: &TestedCause, sentence: Sentence) -> Option<Claim> {
        let TestedCause { faults, evidence, .. } = cause;
        let mut claim = self.claim_with_result(sentence, &evidence.example, evidence.is_replay)?;
        let fault_claims: Vec<Claim> = faults.iter().map(|fault| self.fault_claim(conclusions, fault)).collect();
        claim.section =
            fault_claims.iter().map(|fault| fault.section).find(|section| !section.is_empty()).unwrap_or("");
        claim.experiment.as_mut()?.faults = fault_claims;
        Some(claim)
    }

    fn advice_claim(&self, advice: &Advice, place: Place) -> Option<Claim> {
        let Advice { remedy, evidence } = advice;
        let section = if let Remedy::Option { name, .. } = remedy { self.text.section_of(name) } else { "" };
        let claim = self.claim_with_result(advice_sentence(advice, place), &evidence.example, evidence.is_replay)?;
        Some(Claim { section, ..claim })
    }

    /// Says that no cause was found: as a main claim if the problem lasts and nothing helps, and else as a detail.
    fn add_no_cause(&mut self, Conclusions { advice, tried, examined_since, prognosis, .. }: &Conclusions) {
        let tried = *tried as u64;
        let is_lasting = matches!(prognosis, Some(Prognosis::Lasts));
        // Without any fault, a delay such as the first election is nothing unusual, and a remedy speaks for itself.
        let is_unexplained = is_lasting && advice.is_empty();
        if tried == 0 && !is_unexplained {
            return;
        }
        let claim = self.write(&match (tried, examined_since) {
            (_, Some(since)) => {
                claim!("no-cause"(tried, since), "No cause was found since {since}, and replays reach no further back.")
            }
            (0, None) => claim!("no-cause"(tried), "No cause was found: there is no fault or unusual setting to undo."),
            (1, None) => claim!("no-cause"(tried), "Undoing the only fault or unusual setting revealed no cause."),
            (_, None) => claim!("no-cause"(tried), "No cause was found among {tried} faults and unusual settings."),
        });
        // The answer about an entry has just said why it is safe or not, which this would seem to take back.
        let has_own_reason = matches!(self.situation, Situation::Uncommitted(_));
        if is_unexplained && !has_own_reason {
            self.results.main_claims.push(claim);
        } else {
            self.results.details.push(claim);
        }
    }

    /// Says that the problem passes by itself in `agreed` schedules, as it does in `example`.
    fn add_passing(&mut self, agreed: u64, example: &TrialRun) {
        let schedules = SCHEDULES;
        let share = if agreed < schedules { format!(" (in {agreed} of {schedules} schedules)") } else { String::new() };
        let sentence = claim!("passes"(agreed, schedules), "If you changed nothing, {why}{}.", share);
        self.results.details.extend(self.claim_with_result(sentence, example, false));
    }

    /// Says that a get would miss an acknowledged write. `None` unless that is how the trial has ended.
    pub(super) fn lost_write_claim(&self, trial: &TrialRun) -> Option<Claim> {
        let Some(TrialOutcome::Missed { read, write }) = &trial.outcome else { return None };
        let LoggedRequest { client, seq, ref request, .. } = *write;
        let (outcome, _) = read.result()?;
        let exists = outcome.is_ok();
        let outcome = outcome_text(outcome);
        let sentence = claim!(
            "write-lost"(client, seq, command = request.command, outcome, exists),
            "{client}'s `{command}` was acknowledged, but a `{}` sent now would miss it, and {}.",
            read.request.command,
            if exists { format!("return {outcome}") } else { "find no value".to_string() }
        );
        let experiment = self.experiment(trial, self.original.present.steps());
        Some(Claim { experiment: Some(experiment), ..self.write(&sentence) })
    }
}
