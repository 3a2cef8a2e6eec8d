//! The model: a list of committed entries and the key-value store that results from them. It knows nothing of logs,
//! majorities or messages.

use std::collections::BTreeMap;
use std::sync::Arc;

use raft_playground::internals::sim::{SimEvent, StepEvent};
use raft_playground::kv::{Command, KvError, Outcome, Read, Request};
use raft_playground::protocol::Answer;
use raft_playground::raft::{Applied, Members, Note, Raft};
use raft_playground::types::{ClientId, LogIndex, NodeId, Term, Text};

/// A client and the number of its request.
type Origin = (ClientId, u64);
/// The content of the key-value store.
type Store = BTreeMap<Text, Text>;

/// The content of a committed entry.
#[derive(Clone, PartialEq, Debug)]
enum Content {
    Command(Arc<Request>),
    Members(Members),
}

/// A committed entry.
struct Entry {
    content: Content,
    /// The result of its command.
    applied: Option<Applied>,
    /// The store after this entry.
    store: Store,
}

/// The state of the cluster, as far as clients can tell.
#[derive(Default)]
pub(crate) struct Model {
    /// The leader of each term.
    leaders: BTreeMap<Term, NodeId>,
    /// All committed entries, in order.
    log: Vec<Entry>,
    /// The last executed command of each client: its number and its outcome.
    sessions: BTreeMap<ClientId, (u64, Outcome)>,
    /// The correct answers to each request. A read that is sent again can have several.
    correct_answers: BTreeMap<Origin, Vec<Outcome>>,
    /// The number of committed entries when a client sent a request for the first time.
    committed_before: BTreeMap<Origin, u64>,
    /// The last entry that each running node has applied, if known.
    last_applied: BTreeMap<NodeId, u64>,
    /// Whether local reads must be up to date, too. No cluster guarantees this.
    pub(crate) expects_fresh_local_reads: bool,
}

impl Model {
    /// Checks an event of the cluster and updates the model.
    ///
    /// # Errors
    ///
    /// One sentence, if the event contradicts the model.
    pub(crate) fn observe(&mut self, event: &StepEvent<Raft>) -> Result<(), String> {
        match event {
            StepEvent::Noted(node, note) => self.observe_note(*node, note),
            StepEvent::Sim(SimEvent::RequestSent { request, attempt: 1, .. }) => {
                let committed = self.log.len() as u64;
                self.committed_before.extend(request.origin.map(|origin| (origin, committed)));
                Ok(())
            }
            StepEvent::Sim(SimEvent::RequestAnswered(_, request, node, Answer::Done(outcome))) => {
                let correct = request.origin.and_then(|origin| self.correct_answers.get(&origin));
                if correct.is_some_and(|answers| answers.contains(outcome)) {
                    return Ok(());
                }
                Err(format!("{node} answers `{}` with {outcome:?}: expected one of {correct:?}", request.command))
            }
            // A restarted node applies its log again, from its snapshot on.
            StepEvent::Sim(SimEvent::Restarted(node) | SimEvent::Started(node)) => {
                self.last_applied.remove(node);
                Ok(())
            }
            _ => Ok(()),
        }
    }

    fn observe_note(&mut self, node: NodeId, note: &Note) -> Result<(), String> {
        match note {
            Note::Elected { term, .. } => {
                let leader = *self.leaders.entry(*term).or_insert(node);
                if leader == node { Ok(()) } else { Err(format!("{leader} and {node} both lead term {term}")) }
            }
            Note::Applied { index, request, applied } => {
                let expected = self.apply(node, *index, Content::Command(request.clone()))?;
                if expected.as_ref() == Some(applied) {
                    return Ok(());
                }
                let command = &request.command;
                Err(format!("{node} applies entry {index}, `{command}`: {applied:?}, expected {expected:?}"))
            }
            Note::MembersCommitted { index, members } => {
                self.apply(node, *index, Content::Members(*members)).map(|_| ())
            }
            Note::SnapshotInstalled { index, .. } => {
                self.last_applied.insert(node, index.0);
                Ok(())
            }
            Note::ReadAnswered { request, how, index, outcome } => {
                self.check_read(node, request, *how, *index, outcome)
            }
            _ => Ok(()),
        }
    }

    /// Checks that a node applies its entries in order, and the same ones as all other nodes. The first node that
    /// applies an entry defines it. Returns the correct result of the entry.
    fn apply(&mut self, node: NodeId, index: LogIndex, content: Content) -> Result<Option<Applied>, String> {
        let previous = self.last_applied.insert(node, index.0);
        if let Some(previous) = previous.filter(|previous| previous + 1 != index.0) {
            return Err(format!("{node} applies entry {index} right after entry {previous}"));
        }
        if index.0 == self.log.len() as u64 + 1 {
            let mut store = self.store_after(index.0 - 1);
            let applied = match &content {
                Content::Command(request) => Some(self.execute_once(request, &mut store)),
                Content::Members(_) => None,
            };
            self.log.push(Entry { content: content.clone(), applied, store });
        }
        match self.log.get(usize::try_from(index.0 - 1).unwrap_or(usize::MAX)) {
            Some(entry) if entry.content == content => Ok(entry.applied.clone()),
            Some(entry) => {
                let committed = &entry.content;
                Err(format!("{node} applies entry {index} as {content:?}, but it was committed as {committed:?}"))
            }
            None => Err(format!("{node} applies entry {index}, but only {} are committed", self.log.len())),
        }
    }

    /// The store after this many entries.
    fn store_after(&self, entries: u64) -> Store {
        let last = usize::try_from(entries).ok().and_then(|entries| entries.checked_sub(1));
        last.and_then(|last| self.log.get(last)).map(|entry| entry.store.clone()).unwrap_or_default()
    }

    /// Executes a command unless it is a duplicate.
    fn execute_once(&mut self, request: &Request, store: &mut Store) -> Applied {
        let Some((client, seq)) = request.origin else { return Applied::Executed(execute(&request.command, store)) };
        match self.sessions.get(&client) {
            Some((last, _)) if seq < *last => return Applied::Superseded,
            Some((last, outcome)) if seq == *last => return Applied::Duplicate(outcome.clone()),
            _ => {}
        }
        let outcome = execute(&request.command, store);
        self.sessions.insert(client, (seq, outcome.clone()));
        self.correct_answers.entry((client, seq)).or_default().push(outcome.clone());
        Applied::Executed(outcome)
    }

    /// Checks a read without a log entry: the node must have applied everything that was committed when the client sent
    /// the request.
    fn check_read(
        &mut self,
        node: NodeId,
        request: &Request,
        how: Read,
        index: LogIndex,
        outcome: &Outcome,
    ) -> Result<(), String> {
        let Some(origin) = request.origin else { return Ok(()) };
        let committed = self.committed_before.get(&origin).copied().unwrap_or(0);
        if index.0 < committed && (how != Read::Local || self.expects_fresh_local_reads) {
            let answer = format!("{node} answers `{}` by {how} at entry {index}", request.command);
            return Err(format!("{answer}, but {committed} entries were committed before the request"));
        }
        let expected = execute(&request.command, &mut self.store_after(index.0));
        if *outcome != expected {
            return Err(format!("{node} reads {outcome:?} at entry {index}: expected {expected:?}"));
        }
        self.correct_answers.entry(origin).or_default().push(expected);
        Ok(())
    }

    /// The store of a node that has applied this many entries, sorted by key.
    pub(crate) fn expected_store(&self, applied: u64) -> Vec<(String, String)> {
        self.store_after(applied).iter().map(|(key, value)| (key.to_string(), value.to_string())).collect()
    }

    /// The numbers of committed entries, of leaders, and of requests with an answer.
    pub(crate) fn counts(&self) -> [usize; 3] {
        [self.log.len(), self.leaders.len(), self.correct_answers.len()]
    }
}

fn execute(command: &Command, store: &mut Store) -> Outcome {
    match command {
        Command::Put { key, .. } if store.contains_key(key) => Err(KvError::KeyExists(key.clone())),
        Command::Put { key, value } => Ok(store.insert(key.clone(), value.clone()).and(None)),
        Command::Get { key } => store.get(key).cloned().map(Some).ok_or_else(|| KvError::KeyNotFound(key.clone())),
        Command::Delete { key } => store.remove(key).map(|_| None).ok_or_else(|| KvError::KeyNotFound(key.clone())),
        Command::Noop => Ok(None),
        _ => panic!("the model lacks `{command}`"),
    }
}
