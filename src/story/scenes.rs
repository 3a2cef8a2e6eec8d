//! Where a scene ends: after an action, among steps that have happened, or as the cluster goes on.

use serde::Serialize;

use super::burst::{AnswerCounts, SUMMARY, count_answerable};
use super::describe::SceneContext;
use super::highlights::{Highlight, Memory, Rank};
use super::narration::Narration;
use super::payload::picked_messages;
use super::situation::{are_nodes_at_rest, has_hopeful_candidate, is_stuck, story_view, waiting_client};
use super::task;
use super::verbosity::Verbosity;
use crate::playground::Playground;
use crate::playground::timeline::{EventData, LoggedEvent};
use crate::playground::view::{DetailedView, MessageCard};
use crate::scenario::Run;
use crate::sim::Refused;
use crate::types::Span;

/// The consequences of an action end after this many scenes, which take about a minute to watch.
const MAX_CONSEQUENCES: u32 = 20;
/// A scene ends if nothing has mattered for this many seconds: ten of the longest default election timeouts.
const MAX_QUIET_SECONDS: u64 = 3;
/// No scene has more steps, so that cutting one does not make the page stutter.
const MAX_STEPS: u64 = 4_000;
/// A round of heartbeats ends after this many steps. On a slow network the next one begins before it has arrived.
const MAX_ROUND_STEPS: u64 = 60;
/// A scene shows at most this many steps, the last ones. More would pass too quickly to be seen.
pub(crate) const MAX_SHOWN_STEPS: u64 = 160;
/// Of the routine before its first news, a scene shows this many steps: four rounds of heartbeats among five nodes.
const LEAD_IN_STEPS: u64 = 36;

/// The topic in a [`Memory`] once requests have had to wait for their turn.
const QUEUE: &str = "queue";

/// A piece of a run with one idea and one sentence.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Scene {
    /// How many steps the run has had at the first picture. The steps that the scene skips before are routine.
    pub(crate) first: u64,
    /// How many it has had at the last picture.
    pub(crate) to: u64,
    /// What the scene says.
    pub(crate) narration: Narration,
    /// Why no further scene follows by itself. None if one does.
    pub(crate) ending: Option<Ending>,
    /// The bound that is reached: a number of scenes if the ending is `busy`, and of seconds if it is `slow`.
    pub(crate) bound: Option<u64>,
    /// Its place among the consequences of an action, which itself has 0. None for steps that had happened before.
    pub(crate) place: Option<u32>,
    /// What the next scene starts with.
    pub(crate) memory: Memory,
}

/// Why no scene follows by itself. A room server stores these names.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[cfg_attr(feature = "room", derive(serde::Deserialize))]
#[serde(rename_all = "lowercase")]
pub(crate) enum Ending {
    /// Only routine is left.
    Calm,
    /// There is no majority.
    Stuck,
    /// A request or an election could still succeed, but has not for a long time.
    Slow,
    /// There were too many scenes in a row.
    Busy,
    /// The goal of a task is reached.
    Solved,
    /// A guarantee is broken.
    Broken,
    /// A task holds time still.
    Held,
    /// In a room, the script has ended or failed.
    #[cfg(feature = "room")]
    Over,
}

/// How far a scene of the future reaches, unless the cluster comes to rest before.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Extent {
    /// To the next event that matters.
    News,
    /// The same, but over attempts to lead: the first scene of a run shows a whole election.
    Opening,
    /// To the end of a round of heartbeats at most.
    #[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
    Round,
    /// Over the answers to clients, up to the last one: a room sends the writes of many participants at once.
    Batch,
    /// Like `News`, but if many requests wait, over their answers, which one caption then sums up.
    #[cfg_attr(not(any(test, target_arch = "wasm32")), allow(dead_code))]
    Burst,
}

/// Whether the consequences stop when they solve a task. That suits only a screen which then says so.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum AtGoal {
    #[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
    Stop,
    GoOn,
}

/// A run just before somebody acts.
pub(crate) struct BeforeAction {
    view: DetailedView,
    messages: Vec<MessageCard>,
    has_open_task: bool,
}

impl BeforeAction {
    pub(crate) fn of(run: &Run) -> BeforeAction {
        let cluster = run.cluster();
        BeforeAction {
            view: story_view(cluster),
            messages: cluster.view(None).messages,
            has_open_task: task::is_open(run),
        }
    }

    /// The number of the last event before the action.
    #[cfg(all(feature = "room", not(target_arch = "wasm32")))]
    pub(crate) fn event_count(&self) -> u64 {
        self.view.event_count
    }
}

/// The steps that somebody has just taken, as one scene whatever their events are.
pub(crate) fn cut_action(run: &Run, before: &BeforeAction, events: Vec<LoggedEvent>, earlier: &Memory) -> Scene {
    let cluster = run.cluster();
    let after = story_view(run.cluster());
    let mut memory = earlier.after_action(&after);

    // A breach is known only of the last step, and must not be told about the events of others.
    let breach = if after.steps == before.view.steps + 1 { cluster.breach() } else { None };
    let highlight = Highlight::find(events, after.clone(), &memory, Verbosity::Full)
        .map(|highlight| highlight.with_breach(breach, &memory, Verbosity::Full));

    memory.track_write(cluster, &before.view, &after);
    let context = SceneContext {
        before: &before.view,
        prior: &before.view,
        after: &after,
        cluster,
        tracked_write: &memory.tracked_write(),
        messages: &picked_messages(cluster, before.view.steps, &before.messages),
    };
    let mut narration = Narration::of_action(highlight.as_ref(), context);
    let postponed = narration.name_outcome(highlight.as_ref(), context, &[before.view.clone(), after.clone()], &memory);
    if let Some(highlight) = &highlight {
        memory.remember(highlight);
    }
    memory.set_postponed(&postponed);

    let ending = if task::is_open(run) {
        let waits_for_reader = task::is_readers_turn(run) && task::holds_time(&run.scenario().script);
        waits_for_reader.then_some(Ending::Held)
    } else {
        before.has_open_task.then_some(Ending::Solved)
    };
    Scene { first: before.view.steps, to: after.steps, narration, ending, bound: None, place: Some(0), memory }
}

/// The next scene among the steps that have happened, of which `end` is the last. The cluster moves to the end of the
/// scene.
///
/// These steps were not made for a reader, and there can be thousands, so requests are told briefly. On the other hand
/// the next steps are known, so a scene can take in what only completes its highlight.
pub(crate) fn cut_past(cluster: &mut Playground, end: u64, memory: Memory) -> Result<Scene, Refused> {
    let mut draft = Draft::new(cluster, memory);
    let mut to = cluster.steps();
    let last = end.min(to + MAX_STEPS);
    let mut best: Option<Highlight> = None;
    let mut is_interrupted = false;
    while to < last {
        cluster.seek(to + 1)?;
        let events = draft.new_events(cluster);
        // Once a scene has its highlight, only the same instant can add to it.
        let is_over = |best: &Highlight| best.is_major() && events.iter().any(|it| it.line.at != best.event.line.at);
        if best.as_ref().is_some_and(is_over) {
            break;
        }
        if let Some(found) = draft.find_news(cluster, events, Verbosity::Brief) {
            match (classify_later_step(best.as_ref(), &found), &mut best) {
                (LaterStep::Joins, Some(best)) => {
                    best.events.extend(found.events);
                    best.event = found.event;
                    best.view = found.view;
                }
                (LaterStep::Replaces, _) => best = Some(found),
                (LaterStep::StartsAnew, _) => break,
                (LaterStep::Interrupts, _) => {
                    is_interrupted = true;
                    break;
                }
                _ => {}
            }
        }
        to += 1;
    }

    // What is left of a run that has long been quiet is no news.
    best.take_if(|best| !best.is_major() && to == end && cluster.moment().at > best.event.line.at);
    if let Some(best) = &best {
        let ends_at_highlight = is_interrupted || (best.is_major() && !includes_following_routine(best));
        if ends_at_highlight {
            to = best.view.steps;
        }
    }
    draft.memory.consequences = 0;
    draft.finish(cluster, to, best.as_ref())
}

/// What a later step means for the scene of the past that is being cut.
enum LaterStep {
    /// It belongs to the scene, and changes nothing about it.
    Passes,
    /// It becomes the highlight.
    Replaces,
    /// It shares the sentence of the highlight: "n1 and n2 crash."
    Joins,
    /// Somebody acts, so the scene ends just before.
    StartsAnew,
    /// It is news of its own, so the steps since the highlight lead up to the next scene.
    Interrupts,
}

/// `best` is the highlight of the scene so far, and `found` that of the later step.
fn classify_later_step(best: Option<&Highlight>, found: &Highlight) -> LaterStep {
    let is_interference = found.events.iter().any(LoggedEvent::is_interference);
    match best {
        Some(best) if best.is_major() => {
            let is_alike = found.event.kind == best.event.kind && has_plural_caption(best) && has_plural_caption(found);
            if is_interference && is_alike {
                LaterStep::Joins
            } else if is_interference || matches!(found.event.data, EventData::RequestSent { .. }) {
                LaterStep::StartsAnew
            } else if found.rank >= Rank::Minor {
                LaterStep::Interrupts
            } else {
                LaterStep::Passes
            }
        }
        Some(_) if is_interference => LaterStep::StartsAnew,
        _ if found.rank >= best.map_or(Rank::Minor, |best| best.rank) => LaterStep::Replaces,
        _ => LaterStep::Passes,
    }
}

/// Whether several such events at the same instant share a sentence.
fn has_plural_caption(highlight: &Highlight) -> bool {
    if highlight.breach.is_some() {
        return false;
    }
    matches!(
        highlight.event.data,
        EventData::Crashed { .. }
            | EventData::Restarted
            | EventData::Started
            | EventData::Resumed
            | EventData::LinksCut { .. }
            | EventData::LinksHealed { .. }
            | EventData::MessageLost { .. }
            | EventData::ElectionStarted { .. }
            | EventData::PreVoteStarted { .. }
    )
}

/// Whether the routine that follows at the same instant only completes the event, as the first heartbeats complete an
/// election.
fn includes_following_routine(highlight: &Highlight) -> bool {
    matches!(
        highlight.event.data,
        EventData::Elected { .. }
            | EventData::BallotWon
            | EventData::EntriesCommitted { .. }
            | EventData::RequestAnswered { .. }
            | EventData::EntriesStored { .. }
            | EventData::Note
    )
}

/// The next scene of the future: lets the cluster go on until something matters, or until it rests.
pub(crate) fn cut_future(run: &mut Run, memory: Memory, extent: Extent, at_goal: AtGoal) -> Result<Scene, Refused> {
    // What a script has left does not fit a run that goes on by itself. A task keeps its solution for later.
    if !task::is_readers_turn(run) {
        run.end_script();
    }
    let mut draft = Draft::new(run.cluster(), memory);
    if extent == Extent::Burst {
        draft.answers = AnswerCounts::at_start(&draft.before, draft.memory.answer_counts());
    }
    let (highlight, ending) = run_until_news(run, &mut draft, extent, at_goal);

    // The count of consequences starts again after every ending.
    let place = draft.memory.consequences + 1;
    let ending = ending.or((place >= MAX_CONSEQUENCES).then_some(Ending::Busy));
    draft.memory.consequences = if ending.is_some() { 0 } else { place };
    let bound = match ending {
        Some(Ending::Busy) => Some(MAX_CONSEQUENCES.into()),
        Some(Ending::Slow) => Some(MAX_QUIET_SECONDS),
        _ => None,
    };

    let to = run.cluster().steps();
    let scene = draft.finish(run.cluster_mut(), to, highlight.as_ref())?;
    Ok(Scene { ending, bound, place: Some(place), ..scene })
}

/// All scenes that follow an action by themselves. The last one has an ending.
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) fn cut_consequences(run: &mut Run) -> Result<Vec<Scene>, Refused> {
    let mut scenes: Vec<Scene> = Vec::new();
    while scenes.last().is_none_or(|last| last.ending.is_none()) {
        let memory = scenes.last().map_or_else(|| Memory::new(&story_view(run.cluster())), |last| last.memory.clone());
        scenes.push(cut_future(run, memory, Extent::News, AtGoal::GoOn)?);
    }
    Ok(scenes)
}

/// Takes the steps of a scene of the future. Returns its highlight and its ending, of which it has at least one unless
/// a batch of writes is slow, or the scene only sums up a burst.
fn run_until_news(
    run: &mut Run,
    draft: &mut Draft,
    extent: Extent,
    at_goal: AtGoal,
) -> (Option<Highlight>, Option<Ending>) {
    let watches_goal = at_goal == AtGoal::Stop && task::is_open(run);
    let verbosity = draft.choose_verbosity(extent);
    let start = draft.before.now;
    let first_step = draft.before.steps;
    // Timers that start after this moment have started because of routine.
    let last_arrival = run.cluster().last_arrival().map_or(start, |arrival| arrival.max(start));
    let mut last_answer = None;
    // An outcome has taken the caption from the last answer of a burst, so the summary gets a short scene of its own.
    let owes_summary = verbosity == Verbosity::Burst && count_answerable(&draft.before) == 0;
    while run.step() {
        let cluster = run.cluster();
        let events = draft.new_events(cluster);
        let mut found = draft.find_news(cluster, events, verbosity);
        if found.as_ref().is_some_and(|found| found.rank == Rank::Violation) {
            return (found, Some(Ending::Broken));
        }
        if watches_goal && !task::is_open(run) {
            return (found.filter(|found| found.rank > Rank::Routine), Some(Ending::Solved));
        }
        // An answer ends a burst's scene only if it is the last one.
        let is_midway = |found: &mut Highlight| found.event.ends_request() && count_answerable(&found.view) > 0;
        if verbosity == Verbosity::Burst {
            last_answer = found.take_if(is_midway).or(last_answer);
        }
        if found.as_ref().is_some_and(|found| extent.ends_with(found)) {
            return (found, None);
        }
        if owes_summary {
            return (None, None);
        }

        // Nothing has mattered in this step, but the cluster may have come to rest or run out of time.
        let steps = cluster.steps() - first_step;
        let is_silent = cluster.last_arrival().is_none();
        if extent == Extent::Round && (is_silent || steps >= MAX_ROUND_STEPS) {
            break;
        }
        let is_late = cluster.moment().at.since(start) >= Span::secs(MAX_QUIET_SECONDS) || steps >= MAX_STEPS;
        // Nobody is at rest while messages are in flight, so most steps need no view.
        if !is_late && !is_silent {
            continue;
        }
        let view = story_view(cluster);
        match outlook(&view, watches_goal, verbosity) {
            // Participants wait for the writes of a batch, so these get further scenes.
            Outlook::Progress if is_late && extent == Extent::Batch => return (None, None),
            // A burst that gets answers is not slow, but only too long for one scene.
            Outlook::Progress if is_late && last_answer.is_some() => return (last_answer, None),
            Outlook::Progress if is_late => return (None, Some(Ending::Slow)),
            _ if is_late => break,
            Outlook::Nothing if are_nodes_at_rest(&view, last_arrival) => break,
            _ => {}
        }
    }
    let ending = if is_stuck(&story_view(run.cluster())) { Ending::Stuck } else { Ending::Calm };
    (None, Some(ending))
}

/// What a cluster in which nothing has mattered so far may still bring.
enum Outlook {
    /// A request or an election that can succeed.
    Progress,
    /// Something worth waiting for, but the cluster is not slow if it fails to come.
    PossibleNews,
    Nothing,
}

/// `watches_goal` is whether the scene would end as soon as a task is solved.
fn outlook(view: &DetailedView, watches_goal: bool, verbosity: Verbosity) -> Outlook {
    // Between two requests of its queue a client seems idle, but a burst is not over before its last answer.
    let has_waiting_client = verbosity == Verbosity::Burst || waiting_client(view).is_some();
    if is_stuck(view) {
        // A task can ask for a client that waits in vain.
        return if has_waiting_client && watches_goal { Outlook::PossibleNews } else { Outlook::Nothing };
    }
    if has_waiting_client || has_hopeful_candidate(view) {
        Outlook::Progress
    } else if view.traffic {
        Outlook::PossibleNews
    } else {
        Outlook::Nothing
    }
}

impl Extent {
    /// Whether a scene of this extent ends with this highlight.
    fn ends_with(self, found: &Highlight) -> bool {
        match self {
            Extent::Opening if found.rank == Rank::Campaign => is_stuck(&found.view),
            Extent::Batch if matches!(found.event.data, EventData::RequestAnswered { .. }) => {
                waiting_client(&found.view).is_none()
            }
            _ => found.is_major(),
        }
    }
}

/// A scene whose end is not known yet.
struct Draft {
    before: DetailedView,
    memory: Memory,
    /// The number of the last event that it has seen.
    event_count: u64,
    /// How many steps the run had after the first one that was no routine.
    first_news: Option<u64>,
    /// The answers so far, if the scene belongs to a burst.
    answers: Option<AnswerCounts>,
}

impl Draft {
    fn new(cluster: &Playground, memory: Memory) -> Draft {
        let before = story_view(cluster);
        Draft { event_count: before.event_count, before, memory, first_news: None, answers: None }
    }

    /// How much of each request this scene tells. Once requests have queued, the memory keeps the story brief, because
    /// the last of them has no queue behind it any more.
    fn choose_verbosity(&mut self, extent: Extent) -> Verbosity {
        let is_connected = |id| !self.before.disconnected_clients.contains(id);
        if self.before.clients.iter().any(|client| client.queued > 0 && is_connected(&client.id)) {
            self.memory.add(QUEUE);
        }
        match extent {
            Extent::Batch => Verbosity::Crowd,
            _ if self.answers.is_some() => Verbosity::Burst,
            _ if self.before.traffic || self.memory.knows(QUEUE) => Verbosity::Brief,
            _ => Verbosity::Full,
        }
    }

    fn new_events(&mut self, cluster: &Playground) -> Vec<LoggedEvent> {
        let events = cluster.logged_events(self.event_count);
        self.event_count = events.last().map_or(self.event_count, |event| event.line.number);
        events
    }

    /// The highlight of the last step. None if it has only details, as most steps do, which then need no view.
    fn find_news(
        &mut self,
        cluster: &Playground,
        mut events: Vec<LoggedEvent>,
        verbosity: Verbosity,
    ) -> Option<Highlight> {
        let breach = cluster.breach();
        // The events of a breach can all be details, and then only these tell which node has acted.
        if breach.is_none() {
            events.retain(|event| !event.is_detail());
        }
        if events.is_empty() {
            return None;
        }
        if let Some(answers) = &mut self.answers {
            answers.add(&events, cluster);
        }
        let found = Highlight::find(events, story_view(cluster), &self.memory, verbosity)?;
        let found = found.with_breach(breach, &self.memory, verbosity);
        if found.rank == Rank::Detail {
            return None;
        }
        self.first_news.get_or_insert(cluster.steps());
        Some(found)
    }

    /// Ends the scene, and leaves the cluster, after `to` steps. The cue depends on all steps that the scene shows, so
    /// the cluster replays them.
    fn finish(mut self, cluster: &mut Playground, to: u64, highlight: Option<&Highlight>) -> Result<Scene, Refused> {
        // The scene skips routine at its start, and never shows more than its limit.
        let lead_in = self.first_news.unwrap_or(to).min(to).saturating_sub(LEAD_IN_STEPS);
        let first = lead_in.max(self.before.steps).max(to.saturating_sub(MAX_SHOWN_STEPS));
        let mut shown = Vec::new();
        if first < to {
            for step in first..=to {
                cluster.seek(step)?;
                shown.push(story_view(cluster));
            }
        }

        let after = shown.last().unwrap_or(&self.before);
        let prior = highlight.and_then(|told| shown.iter().rfind(|view| view.steps < told.view.steps));
        let is_about_message = highlight.is_some_and(|told| told.event.is_about_message());
        let in_flight = if is_about_message { cluster.view(None).messages } else { Vec::new() };

        self.memory.track_write(cluster, &self.before, after);
        let context = SceneContext {
            before: &self.before,
            prior: prior.unwrap_or(&self.before),
            after,
            cluster,
            tracked_write: &self.memory.tracked_write(),
            messages: &picked_messages(cluster, self.before.steps, &in_flight),
        };
        let mut narration = Narration::new(highlight, context, &shown);
        let news = highlight.map(|highlight| &highlight.event);
        if let Some(summary) = self.answers.and_then(|answers| answers.summary(news, after)) {
            narration = Narration { caption: summary, is_state: false, ..narration };
        }
        let postponed = narration.name_outcome(highlight, context, &shown, &self.memory);
        let is_burst_over = narration.caption.kind == SUMMARY && count_answerable(after) == 0;

        if let Some(highlight) = highlight {
            self.memory.remember(highlight);
        }
        self.memory.set_postponed(&postponed);
        self.memory.set_answer_counts(if is_burst_over { None } else { self.answers });
        Ok(Scene { first, to, narration, ending: None, bound: None, place: None, memory: self.memory })
    }
}

/// The narration for steps that somebody else has cut out of a run, as a room does around the decision of a team.
/// `shown` has a view before these steps and one after each, and the cluster is at the last. Without events, it tells
/// how things stand.
#[cfg(all(feature = "room", not(target_arch = "wasm32")))]
pub(crate) fn narrate(cluster: &Playground, shown: &[DetailedView], events: Vec<LoggedEvent>) -> Option<Narration> {
    let before = shown.first()?;
    let after = shown.last()?;
    let memory = Memory::new(before);
    let highlight = Highlight::find(events, after.clone(), &memory, Verbosity::Full);
    let context = SceneContext { before, prior: before, after, cluster, tracked_write: &None, messages: &[] };
    let mut narration = Narration::new(highlight.as_ref(), context, shown);
    narration.name_outcome(highlight.as_ref(), context, shown, &memory);
    Some(narration)
}
