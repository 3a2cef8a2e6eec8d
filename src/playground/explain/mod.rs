//! Explains a moment of a run: whether an entry is safe, why no node leads, why a request waits.
//!
//! A [`Question`] is a line of text: `leader`, `entry 5`, `refusal n3`, `client c1`. The answer consists of [`Claim`]s,
//! each with a kind and values, and its sentences are made from them. They come from the protocol, from the recorded
//! events, and from the state of machines and links. The first claim states the answer's [`Subject`]. If that is a
//! problem, experiments find its causes. The [`CausalPast`] lists the events that led to it.
//!
//! An answer promises no progress. It says "never" only while the assumptions of the protocol hold, and "can" only with
//! a schedule that shows it. `tests/native/why/oracle/` checks every kind of claim in runs with random faults.
//!
//! ```
//! use raft_playground::playground::open;
//! use raft_playground::playground::settings::Settings;
//! use raft_playground::types::Span;
//!
//! let mut cluster = open(&Settings::default())?;
//! cluster.advance(Span::millis(500))?;
//! let explained = cluster.explain("leader")?;
//! assert_eq!(explained.claims[0].kind, "leads");
//! assert_eq!(explained.answer.reasons[0].text, "n5 leads term 1.");
//! assert!(explained.answer.past.chain.iter().any(|link| link.text.contains("asks for votes in term 1")));
//! # Ok::<(), raft_playground::sim::Refused>(())
//! ```

// `explain` produces an answer in four steps:
//
// 1. The question's module in `questions/` diagnoses the run. The result is a `Diagnosis`: the facts about the
//    question, and the account of one subject. Both consist of `Finding`s, which are data without any wording.
// 2. `experiments/` replays the run without its faults, to find the causes of exactly that subject. It words
//    its own results.
// 3. `layout.rs` puts the account, the causes and the remaining facts in order, and leaves out what `overlap.rs` finds
//    redundant.
// 4. For each finding that remains, it has `wording/` make a `Claim` with its sentence.
//
// A run does not store its past. `Playground::explanations` replays the last steps and makes a `Record` of them.
// Whether an entry can still be overwritten is not deduced from the logs, since stale leaders and messages in flight
// make that easy to get wrong: it has to happen in a copy of the cluster. That it cannot needs a proof, which only the
// protocol can give.
//
// | files | job |
// | --- | --- |
// | `question.rs`, `subject.rs`, `claim.rs` | the public parts of a question and its answer |
// | `finding.rs`, `diagnosis.rs` | what a diagnosis can find, and how it collects that |
// | `run.rs`, `source.rs`, `assumptions.rs` | what a diagnosis reads of the present, for any protocol |
// | `record.rs`, `step_record.rs`, `summary.rs`, `request_log.rs` | the recent past |
// | `lookup.rs`, `causal_past.rs` | finding elections, entries, requests and the causal past of a step in it |
// | `futures.rs`, `interim_leader.rs`, `schedule.rs` | the search for a schedule that overwrites or commits an entry |
// | `used_terms.rs`, `log_end.rs` | what Raft's logs tell about past and future elections |
// | `questions/`, `subjects/`, `mechanisms/` | the diagnosis: each of these uses the next |
// | `layout.rs`, `overlap.rs`, `wording/` | ordering the findings, and turning them into claims |
// | `quiz.rs`, `votes.rs` | the short reasons for a question to a learner |
//
// A function's verb says what it does in a diagnosis. If its finding does not apply to the run, it adds nothing or
// returns `None`. Some return `Option<()>` only so that they can stop early with `?`.
//
// | verb | job |
// | --- | --- |
// | `diagnose` | returns the `Diagnosis` for a question |
// | `note_*` | adds findings to the `Facts` |
// | `account_for_*` | returns the `Account` of a subject |
// | `explain_*` | adds findings to an account |
// | `find_*` | looks for a finding or a step |
// | `describe_*` | makes the finding for something that is known to have happened |
// | `cite` | lists steps for the chain of events below the answer |
//
// To add a sentence:
//
// 1. Add a variant to `Finding` in `finding.rs`, with the data that the sentence needs.
// 2. Produce it where the question is diagnosed: follow the calls from its module in `questions/` into `subjects/` and
//    `mechanisms/`. `account.add` adds it to the main part of the answer, as long as that stays within 120 words, and
//    `facts.add` to the details. If it makes another sentence redundant, say so in `covers` in `overlap.rs`.
// 3. Give it a kind, values and an English sentence in `wording/sentences.rs`, and a section of the paper in
//    `wording/references.rs` if it needs one. If a translation must know more than the values, derive that in
//    `www/core/texts/claim-facts.js`.
// 4. Add a judge in `tests/native/why/oracle/`: a match arm for the kind, in one of the functions that `Judge::verdict`
//    calls. It must compare each value with the run, which `forgeries.rs` tests. `words.rs` has the rules for its
//    wording. If random runs don't reach the sentence, add a situation to `directed.rs`.
// 5. Add a transcript (see `tests/native/why/transcripts.rs`), and regenerate the transcripts and `docs/kinds.md`.
//
// The sentences about causes and repairs have no findings, and are worded in `experiments/*_text.rs`. A sentence that
// needs a protocol's own state belongs to that protocol, such as `src/raft/show/why/`. The diagnosis asks for it with a
// `Topic`, and places it by its `Point`; both are in `src/protocol/reason.rs`.
//
// docs/CONTRIBUTING/testing.md has the commands that regenerate files.

mod assumptions;
mod candidacy;
pub(crate) mod causal_past;
mod claim;
mod diagnosis;
mod experiments;
mod finding;
mod futures;
mod interim_leader;
mod layout;
mod log_end;
mod lookup;
mod mechanisms;
mod overlap;
mod question;
mod questions;
mod quiz;
mod record;
mod request_log;
mod run;
mod schedule;
mod source;
mod step_record;
mod subject;
mod subjects;
mod summary;
mod used_terms;
mod votes;
mod wording;

pub(crate) use assumptions::broken_assumptions;
pub(crate) use candidacy::{Candidacy, candidacies};
pub use causal_past::CausalPast;
pub use causal_past::ChainLink;
pub use claim::{Claim, Experiment};
pub(crate) use experiments::{ExperimentCluster, Original};
pub(crate) use question::Asked;
pub use question::Question;
pub(crate) use quiz::{QuizTopic, quiz_reason};
pub(crate) use record::Record;
pub(crate) use run::History;
pub(crate) use source::ExplainSource;
pub use subject::Subject;

use serde::Serialize;

use crate::protocol::Reason;
use diagnosis::{Account, Diagnosis, Facts, first_fact};
pub(crate) use finding::Finding;
use finding::{Minority, Quote, Silence};
use layout::Layout;
use lookup::{ElectionTrigger, Proposal, Tenure};
use questions::Prospect;
use record::{ElectionEvent, IndexChange};
use request_log::{LoggedRequest, Stamp};
use run::{MAX_REPLAYS, Run};
use step_record::{EventKind, LinkFault, SentMessage, StepIndex, StepRecord, VoteRefusal, kind};
use subject::{EntryName, RequestName, Situation};

/// The answer to a question.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Answer {
    /// The question as a text.
    pub question: String,
    /// The moment of the question as a text: `250ms#312`.
    pub moment: String,
    /// The explanation, the most important sentence first.
    pub reasons: Vec<Reason>,
    /// The events that led to it.
    #[serde(flatten)]
    pub past: CausalPast,
}

/// An answer with the claims that its sentences are made from.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Explained {
    /// One for each reason, in the same order.
    pub claims: Vec<Claim>,
    /// The index of the first claim that is a detail. Those before it state the subject, its causes and its mechanism.
    pub details_from: usize,
    /// What the answer is about.
    pub subject: Subject,
    /// The sentences, and the events that led to this moment.
    #[serde(flatten)]
    pub answer: Answer,
}

/// Answers a question about the moment at which `record` ends.
///
/// Without a `history`, the answer states no guarantee. Experiments run only if there is an `original` to copy.
pub(crate) fn explain(
    (source, record): (&dyn ExplainSource, &Record),
    history: Option<&dyn History>,
    original: Option<&Original<'_>>,
    asked: Asked,
) -> Result<Explained, String> {
    let view = source.with_details(source.view(asked.slot()));
    let run = Run::new((source, record), &view, history);
    let diagnosis = questions::diagnose(&run, asked, original)?;
    let account = &diagnosis.account;
    let results = original.map(|original| experiments::find_causes(&run, account, original)).unwrap_or_default();

    // The step that the subject is about comes first, and the user's own actions next.
    let (subject_step, others) = account.steps.split_at(account.steps.len().min(1));
    let faults: Vec<StepIndex> = results.steps().filter_map(|number| record.index_of_step(number)).collect();
    let past = record.causal_past(&[subject_step, &faults, others].concat(), &|process| run.name(process));

    let Layout { claims, details_from } = layout::arrange(&run, &diagnosis, &results, &past);

    let subject = account.situation.subject(account.began);
    let answer = Answer {
        question: asked.to_string(),
        moment: format!("{}#{}", view.now, view.steps),
        reasons: claims.iter().map(Claim::reason).collect(),
        past,
    };
    Ok(Explained { claims, details_from, subject, answer })
}
