//! Which mistake explains what a node does? A real node with an injected bug acts, and nodes with the other bugs show
//! that they would act in another way.

use super::draft::{Draft, DraftChoice};
use super::draw::Draw;
use super::past::{Past, draw_past};
use super::question::{AnswerForm, ExerciseEvent, ExerciseNode};
use super::raft_node::RaftNode;
use super::wording::{Wording, say};

/// The injected bug, and what the node does wrong.
type Mistake = (&'static str, fn() -> Wording);

const MISTAKES: [Mistake; 9] = [
    ("ignore_voted_for", || {
        say!("broken-rule.ignore-voted-for", "It does not check whether it has voted in this term.")
    }),
    ("skip_up_to_date", || say!("broken-rule.skip-up-to-date", "It votes without comparing the logs.")),
    ("forget_vote", || say!("broken-rule.forget-vote", "It forgets its vote when it restarts.")),
    ("accept_old_term_appends", || {
        say!("broken-rule.accept-old-term-appends", "It accepts entries from a leader of an older term.")
    }),
    ("skip_prev_log_term", || {
        say!("broken-rule.skip-prev-log-term", "It does not compare the term of the entry before the new ones.")
    }),
    ("always_truncate", || say!("broken-rule.always-truncate", "It removes later entries even if nothing conflicts.")),
    ("length_only", || say!("broken-rule.length-only", "It compares only the lengths of the logs when it votes.")),
    ("last_term_only", || {
        say!("broken-rule.last-term-only", "It compares only the last terms of the logs when it votes.")
    }),
    ("never_truncate", || {
        say!("broken-rule.never-truncate", "It keeps its own entries if new ones conflict with them.")
    }),
];

/// The mistakes that show in the answer to a request for a vote. The others show when entries arrive.
const VOTING_MISTAKES: [&str; 5] =
    ["ignore_voted_for", "skip_up_to_date", "forget_vote", "length_only", "last_term_only"];

/// What a node with this bug does.
fn replay(node: &ExerciseNode, nodes: usize, events: &[ExerciseEvent], bug: &str) -> Vec<ExerciseEvent> {
    let mut node = RaftNode::new(1, nodes, node.term.unwrap_or(0), &node.log, bug);
    events.iter().map(|event| node.react(event)).collect()
}

/// The number of the first event that is different.
fn first_difference(one: &[ExerciseEvent], other: &[ExerciseEvent]) -> Option<usize> {
    one.iter().zip(other).position(|(one, other)| one != other).map(|place| place + 1)
}

#[derive(Clone, Copy)]
enum EventKind {
    Restart,
    VoteRequest,
    Append,
}

/// A kind appears here as often as its share of the random events.
const EVENT_KINDS: [EventKind; 6] = {
    use EventKind::{Append, Restart, VoteRequest};
    [Restart, VoteRequest, VoteRequest, VoteRequest, Append, Append]
};

/// An event that can happen to n1 after these terms. Messages can be late. Returns `None` if the drawn leader is n1
/// itself or has no entries to send.
fn draw_event(draw: &mut Draw, past: &Past, kind: EventKind) -> Option<ExerciseEvent> {
    let other = draw.place(past.logs.len() - 1) + 1;
    let from = u8::try_from(other + 1).ok()?;
    let next_term = past.leaders.len() as u64 + 1;
    match kind {
        EventKind::Restart => Some(ExerciseEvent::Restart),
        EventKind::VoteRequest => {
            let log = &past.logs[other];
            let last = (log.len() as u64, log.last().copied().unwrap_or(0));
            Some(ExerciseEvent::VoteRequest { from, term: next_term, last, granted: false })
        }
        EventKind::Append => {
            let place = draw.place(past.leaders.len());
            let (leader, log) = &past.leaders[place];
            if *leader == 0 || log.is_empty() {
                return None;
            }
            let from = u8::try_from(leader + 1).ok()?;
            let term = place as u64 + 1;
            let start = draw.place(log.len());
            let after = (start as u64, log[..start].last().copied().unwrap_or(0));
            let entries = log[start..=start + draw.place((log.len() - start).min(2))].to_vec();
            Some(ExerciseEvent::Append { from, term, after, entries, log: None })
        }
    }
}

pub(super) fn draw(draw: &mut Draw, level: u8) -> Option<Draft> {
    // Each level adds three mistakes.
    let mistakes = &MISTAKES[..3 * usize::from(level)];
    let past = draw_past(draw, 5, u64::from(level) + 1, 2);
    let node = ExerciseNode { term: Some(past.leaders.len() as u64), ..ExerciseNode::new("n1", &past.logs[0]) };
    let (bug, _) = draw.pick_once(mistakes);
    let mut events: Vec<ExerciseEvent> = Vec::new();
    for _ in 0..draw.between(1, 3) {
        let kind = draw.pick(&EVENT_KINDS);
        events.extend(draw_event(draw, &past, kind));
    }
    // The last event shows the mistake.
    let last_kind = if VOTING_MISTAKES.contains(&bug) { EventKind::VoteRequest } else { EventKind::Append };
    events.push(draw_event(draw, &past, last_kind)?);
    // A restart matters only after a vote.
    let votes_first =
        matches!(events.first(), Some(ExerciseEvent::VoteRequest { .. })) || !events.contains(&ExerciseEvent::Restart);
    let is_repeated = events.windows(2).any(|pair| pair[0] == pair[1]);
    if node.log.is_empty() || events.len() < 2 || is_repeated || !votes_first {
        return None;
    }

    let shown = replay(&node, past.logs.len(), &events, bug);
    // Without the mistake, only the last event is different. So each event is needed.
    let correct = replay(&node, past.logs.len(), &events, "");
    if first_difference(&shown, &correct) != Some(events.len()) {
        return None;
    }
    let choice = |(bug, sentence): &Mistake| {
        let replayed = replay(&node, past.logs.len(), &events, bug);
        let difference = first_difference(&shown, &replayed);
        let reason = match difference {
            None => say!(
                "broken-rule.explains",
                "This explains every event. A correct server would act differently in event {event}.",
                event = events.len()
            ),
            Some(_) if replayed == correct => say!(
                "broken-rule.still-correct",
                "With this mistake, n1 would still act correctly in all these events."
            ),
            Some(event) => {
                say!("broken-rule.differs", "With this mistake, n1 would act differently in event {event}.", event)
            }
        };
        DraftChoice { id: sentence(), is_right: difference.is_none(), reason }
    };
    let choices: Vec<DraftChoice> = mistakes.iter().map(choice).collect();
    let text = say!(
        "broken-rule.question",
        "n1 breaks one of Raft's rules. It starts with the term and the log below, and then these events happen in \
         order. Which mistake explains what n1 does?"
    );
    let is_clear = choices.iter().filter(|choice| choice.is_right).count() == 1;
    let question = Draft::new(text, AnswerForm::One, choices);
    is_clear.then_some(Draft { nodes: vec![node], events: shown, ..question })
}
