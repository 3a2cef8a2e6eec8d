//! What the random runs have reached. A step that is always refused tests nothing, so only accepted ones count.

use std::collections::BTreeSet;
use std::fmt;

use raft_playground::internals::methods::*;
use raft_playground::internals::playground::{ProtocolCard, bugs, protocols};
use raft_playground::internals::sim::Step;
use raft_playground::playground::settings::Settings;
use raft_playground::playground::{Playground, open};

use super::steps::{admin_verbs, verbs};

const RESUME_ALL: &str = "resume for all nodes";
const SET_ON_NODE: &str = "set for one node";
const GIVEN_FIELDS: [&str; 6] = ["term", "vote", "log", "commit", "members", "snapshot"];

#[derive(Default)]
pub(super) struct Coverage {
    /// Such as `raft: tell add`.
    reached: BTreeSet<String>,
    runs: u64,
    runs_with_violation: u64,
    typed_steps: usize,
    all_steps: u64,
}

impl Coverage {
    pub(super) fn add(&mut self, cluster: &Playground) {
        let Settings { protocol, environment, .. } = cluster.settings();
        let tables = environment.to_string();
        let given = GIVEN_FIELDS.iter().filter(|field| tables.contains(&format!("{field} = ")));
        let steps = cluster.script().iter().flat_map(|recorded| labels(&recorded.step));
        for label in given.map(|field| format!("given {field}")).chain(steps) {
            self.reached.insert(format!("{protocol}: {label}"));
        }
        self.runs += 1;
        self.runs_with_violation += u64::from(cluster.has_violation());
        self.typed_steps += cluster.script().len();
        self.all_steps += cluster.steps();
    }

    pub(super) fn missing(&self) -> Vec<String> {
        let mut missing = Vec::new();
        for card in protocols() {
            let required = required_labels(&card).into_iter().map(|label| format!("{}: {label}", card.words.protocol));
            missing.extend(required.filter(|label| !self.reached.contains(label)));
        }
        missing
    }
}

impl fmt::Display for Coverage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Coverage { runs, runs_with_violation, typed_steps, all_steps, .. } = self;
        write!(f, "{runs} runs ({runs_with_violation} with a violation), {all_steps} steps ({typed_steps} typed)")
    }
}

/// What a step counts for: its verb, and more where one verb does different things.
fn labels(step: &Step) -> Vec<String> {
    let first_word = |text: String| text.split(' ').next().expect("a word").to_string();
    let verb = first_word(step.to_string());
    match step {
        Step::ResumeAll => vec![RESUME_ALL.to_string()],
        Step::SetOn(..) => vec![SET_ON_NODE.to_string()],
        Step::Set(name, bugs) if &**name == "bug" => bugs.split(' ').map(|bug| format!("set bug {bug}")).collect(),
        Step::Set(name, _) => vec![verb, format!("set {name}")],
        Step::AdminCommand(_, command) => vec![verb, format!("tell {}", first_word(command.to_string()))],
        Step::Request { read: Some(read), .. } => vec![format!("get by {read}")],
        _ => vec![verb],
    }
}

/// The labels of everything that a protocol accepts.
fn required_labels(card: &ProtocolCard) -> Vec<String> {
    let words = &card.words;
    let mut labels = verbs();
    labels.retain(|verb| match verb.as_str() {
        "start" => words.can_add_nodes,
        "tell" => !words.admin_commands.is_empty(),
        "timeout" => !card.timers.is_empty(),
        // The others have no timer that starts an election.
        "align" | "spread" => !["single_server", "two_phase_commit", "eventual"].contains(&words.protocol),
        _ => true,
    });
    labels.extend([RESUME_ALL, "set seed"].map(String::from));
    labels.extend(words.reads.iter().map(|read| format!("get by {read}")));

    let cluster = open(&Settings { protocol: words.protocol.into(), ..Settings::default() }).expect("a protocol");
    // Only the settings can choose `retries_renew`.
    for option in cluster.options().iter().filter(|option| option.name != "retries_renew") {
        labels.extend([format!("set {}", option.name), SET_ON_NODE.to_string()]);
    }
    for bug in bugs(words.protocol).expect("a protocol") {
        labels.extend([format!("set bug {}", bug.name), "set bug none".to_string()]);
    }
    if words.protocol == "raft" {
        labels.extend(admin_verbs().iter().map(|verb| format!("tell {verb}")));
        labels.extend(GIVEN_FIELDS.map(|field| format!("given {field}")));
    }
    labels
}
