//! What makes something happen? A simulated cluster tries every choice.

use super::draft::{Draft, DraftChoice};
use super::draw::Draw;
use super::question::{AnswerForm, ExerciseNode, names_of};
use super::wording::{Wording, say};
use crate::playground::open;
use crate::playground::settings::Settings;
use crate::sim::Refused;
use crate::types::{NodeId, NodeSet, Span};

/// After this time, each part of the cluster that can elect a leader has one.
const PATIENCE: Span = Span::secs(1);

/// What may happen to the leader n1 and its cluster, and the question about it.
const GOALS: [(Leaders, fn() -> Wording); 3] = [
    (Leaders::Two, || {
        say!(
            "make-it-happen.question.two",
            "What makes this happen within a few seconds: two servers lead at the same time?"
        )
    }),
    (Leaders::None, || {
        say!("make-it-happen.question.none", "What makes this happen within a few seconds: no server leads?")
    }),
    (Leaders::Other, || {
        say!("make-it-happen.question.other", "What makes this happen within a few seconds: only another server leads?")
    }),
];

/// Which nodes lead in the end.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Leaders {
    None,
    Same,
    Other,
    Two,
}

/// These nodes crash, and the network separates the others into two parts. The second part can be empty.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Fault {
    crashed: NodeSet,
    parts: [NodeSet; 2],
}

impl Fault {
    fn new(nodes: u8, crashed: NodeSet, cut_off: NodeSet) -> Fault {
        let rest = NodeSet::first(nodes).minus(crashed).minus(cut_off);
        // The first node is in the first part, so that equal faults have equal texts.
        let mut parts = [rest, cut_off];
        parts.sort_by_key(|part| part.iter().next().map_or(u8::MAX, |first| first.0));
        Fault { crashed, parts }
    }

    fn text(self) -> Wording {
        let servers = names_of(self.crashed);
        let [one_side, other_side] = self.parts.map(names_of);
        match (self.crashed.is_empty(), self.parts[1].is_empty()) {
            (false, true) => say!("make-it-happen.crash", "Crash {servers}", servers),
            (true, _) => say!("make-it-happen.separate", "Separate {one_side} from {other_side}", one_side, other_side),
            _ => say!(
                "make-it-happen.crash-and-separate",
                "Crash {servers}, and separate {one_side} from {other_side}",
                servers,
                one_side,
                other_side
            ),
        }
    }

    /// The leaders after this fault in a cluster that n1 leads.
    fn play(self, nodes: u8) -> Result<NodeSet, Refused> {
        let mut settings = Settings::default();
        settings.set("num_nodes", &nodes.to_string())?;
        let mut cluster = open(&settings)?;
        cluster.apply("timeout n1")?;
        cluster.advance(Span::millis(100))?;
        let [one, other] = self.parts;
        if !other.is_empty() {
            cluster.apply(&format!("partition {one} | {other}"))?;
        }
        for node in self.crashed.iter() {
            cluster.apply(&format!("crash {node}"))?;
        }
        cluster.advance(PATIENCE)?;
        let view = cluster.view_without_messages(Some(1));
        Ok(view.nodes.iter().filter(|card| card.is_leader()).map(|card| card.id).collect())
    }

    /// Whether this leads to the goal, and why.
    fn judge(self, nodes: u8, goal: Leaders) -> DraftChoice {
        let leaders = self.play(nodes).expect("these steps are possible");
        let n1 = NodeId(1);
        let winner = names_of(leaders.without(n1));
        let (result, reason) = match (leaders.contains(n1), leaders.len()) {
            (false, 0) => (
                Leaders::None,
                say!("make-it-happen.result.none", "No server leads: no candidate can reach a majority."),
            ),
            (true, 1) => (
                Leaders::Same,
                say!("make-it-happen.result.same", "Only n1 leads: no other part of the cluster has a majority."),
            ),
            (false, _) => (
                Leaders::Other,
                say!("make-it-happen.result.other", "{winner} wins the next election, and n1 no longer leads.", winner),
            ),
            (true, _) => (
                Leaders::Two,
                say!(
                    "make-it-happen.result.two",
                    "{winner} wins a later term, while n1 hears nothing and still leads its own.",
                    winner
                ),
            ),
        };
        DraftChoice { id: self.text(), is_right: result == goal, reason }
    }
}

pub(super) fn draw(draw: &mut Draw, level: u8) -> Option<Draft> {
    let nodes = if level == 1 { 3 } else { 5 };
    let max_affected = usize::from(level) + 1;
    let (goal, question) = draw.pick_once(&GOALS);
    let mut faults: Vec<Fault> = Vec::new();
    while faults.len() < 4 {
        let mut ids: Vec<NodeId> = NodeId::all(nodes).collect();
        draw.shuffle(&mut ids);
        ids.truncate(draw.place(max_affected) + 1);
        // The affected nodes either all crash or are all cut off. At the highest level, some may do each.
        let cut = if level == 3 { draw.place(ids.len() + 1) } else { ids.len() * draw.place(2) };
        let (cut_off, crashed) = ids.split_at(cut);
        let fault = Fault::new(nodes, crashed.iter().copied().collect(), cut_off.iter().copied().collect());
        if !faults.contains(&fault) {
            faults.push(fault);
        }
    }
    let choices = faults.into_iter().map(|fault| fault.judge(nodes, goal)).collect();
    let text = say!("make-it-happen.situation", "n1 leads.") + question();
    let node = |id: NodeId| ExerciseNode {
        term: Some(1),
        is_leader: id == NodeId(1),
        ..ExerciseNode::new(id.to_string(), &[1])
    };
    let nodes = NodeId::all(nodes).map(node).collect();
    Some(Draft { nodes, ..Draft::new(text, AnswerForm::Several, choices) })
}
