//! The state of one room. It is cut into messages by who may see it, and by how often it changes: an answer to a poll
//! changes one [`You`] and the [`Tally`], so it costs the other phones nothing.

use std::collections::BTreeMap;
use std::fmt;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::commands::SavedRun;
use super::teams::{Round, Team, TeamTally};
use crate::check::ViolationKind;
use crate::protocol::view::Phrase;
use crate::story::lecture::{SlideDiagram, SlideLine};

/// What never changes. It comes once, before the first `Room`.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Program {
    pub title: String,
    pub subtitle: String,
    /// The text after the last part.
    pub end: String,
    pub parts: Vec<Part>,
    /// What a participant can write without free text.
    pub keys: &'static [&'static str],
    pub values: &'static [&'static str],
}

/// A part of a lecture.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Part {
    pub title: String,
    /// The shipped story whose translations fit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub story: Option<String>,
}

/// For everybody. It comes before the `Room` that has stopped.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Runs {
    pub runs: Vec<SavedRun>,
}

/// For everybody. It has nothing that changes with each answer.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Room {
    pub code: String,
    pub name: String,
    pub state: RoomState,
    pub place: Place,
    /// Where the lecture is: -1 is the title page, and the number of parts is the end.
    pub part: isize,
    /// The number of the scene in its part.
    pub number: usize,
    /// How many scenes the script has.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub total: Option<usize>,
    /// The `id` of the scene on screen.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub scene: Option<u64>,
    /// The lines of the slide on screen, which has no scene.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub slide: Option<Vec<SlideLine>>,
    /// The diagram of that slide.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub diagram: Option<SlideDiagram>,
    pub hidden: Hidden,
    /// What the script points at in the scene. This is no part of the scene's message, which is sent only once, because
    /// it is missing while it could answer a question.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pointers: Option<Vec<crate::scenario::TimedPointer>>,
    /// Whether the run has left the script, so that `return` does something.
    pub is_changed: bool,
    pub has_question: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub poll: Option<Poll>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub round: Option<Round>,
    /// The last ones, in their order.
    pub steps: Vec<InjectedStep>,
    /// Why the script has stopped, or which guarantee is broken.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failure: Option<String>,
    /// The name of that guarantee, for translations.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub broken: Option<&'static str>,
    /// How it is broken, for translations.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub violation: Option<ViolationKind>,
    /// Whether scenes follow each other by themselves.
    pub plays: bool,
    /// Whether participants may write keys.
    pub writes: bool,
    /// Whether they may type keys and values, in place of choosing them from the lists.
    pub free_text: bool,
    /// Whether participants play the nodes.
    pub teams: bool,
    /// Whether new participants may join.
    pub admits: bool,
}

/// What the class must not see until a question has had its answer.
#[derive(Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Hidden {
    /// That of the part, which can give away any of its questions.
    pub title: bool,
    /// The conclusions that the figure draws, such as which entries are committed.
    pub verdicts: bool,
    /// Whether roles are among them, because the question is who leads.
    pub roles: bool,
}

/// A room is pending until the presenter does something. The room server stores this.
#[derive(Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub(crate) enum RoomState {
    #[default]
    Pending,
    Running,
    Stopped,
}

impl fmt::Display for RoomState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(f)
    }
}

/// What is on screen: the title page, a part of the lecture, the cluster of the class, or the end.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub(crate) enum Place {
    Title,
    Part,
    Class,
    End,
}

/// A step of the presenter, such as `crash n3`.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct InjectedStep {
    /// Counts the steps of the room, from 1.
    pub number: u64,
    pub text: String,
}

/// What everybody may know of a question to the class.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Poll {
    pub id: u64,
    pub phase: PollPhase,
    pub text: String,
    #[cfg_attr(test, ts(type = "PollQuestion['kind']"))]
    pub kind: String,
    pub choices: Vec<String>,
    /// The words of the choices, if the question is the lecturer's own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub labels: Option<Vec<String>>,
    /// Whether it is the lecturer's own and names no scene, so that the figure has nothing to do with it.
    pub covers_figure: bool,
    /// 1, or 2 after a discussion.
    pub vote: usize,
    /// Once it is closed: the result of each vote.
    pub votes: Vec<Vote>,
    /// Once it is revealed, with the claims for translations.
    #[cfg_attr(test, ts(type = "PollQuestion | null"))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub graded: Option<Value>,
}

/// What a class has answered. The room server stores this.
#[derive(Clone, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Vote {
    /// For each choice, how many chose it.
    pub counts: Vec<usize>,
    /// How many chose nothing.
    pub none: usize,
    pub answered: usize,
    /// How many chose all right choices and no other. The class learns this only with the solution.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub right: Option<usize>,
}

/// A poll takes answers, then shows their counts, and then the solution. The room server stores this.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub(crate) enum PollPhase {
    Open,
    Closed,
    Revealed,
}

/// For one participant.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct You {
    /// To the current poll.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answer: Option<Vec<String>>,
    /// The latest one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub write: Option<Write>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub team: Option<Team>,
}

/// A put of a participant, on its way from the queue through the cluster of the class.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Write {
    pub key: String,
    pub value: String,
    /// While it waits: its place in the queue, from 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub place: Option<usize>,
    /// The simulated client that has taken it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub client: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answer: Option<String>,
    /// What the answer says, for translations.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub phrase: Option<Phrase>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub is_ok: Option<bool>,
}

/// For screens and presenters.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Tally {
    /// Participants who are connected.
    pub joined: usize,
    /// Answers to the current poll.
    pub answered: usize,
    /// Writes that wait for a client.
    pub queued: usize,
    /// By node.
    pub teams: BTreeMap<String, TeamTally>,
}

/// For presenters.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Notes {
    /// Of the scene on screen.
    pub notes: Vec<String>,
    /// The sentence of the next scene, or the title of the next part.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next: Option<String>,
    #[cfg_attr(test, ts(type = "PollQuestion | null"))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub question: Option<Value>,
    /// Of the current poll, also while it is open.
    pub votes: Vec<Vote>,
}
