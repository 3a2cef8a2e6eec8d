//! Stages 2 to 7: a replicated log, after Viewstamped Replication. The servers are the primary in turn.

use std::collections::BTreeMap;
use std::sync::Arc;

use raft_playground::node::{Context, Entry, Node, NodeId, Request};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// The log of the primary, without its first `start` entries. Also the heartbeat.
    Append { view: u64, start: usize, entries: Vec<Entry>, committed: usize },
    /// A backup has so many entries of this log on its disk.
    Ack { view: u64, length: usize },
    /// A server has entered a new view with this log. From now on it ignores earlier views.
    Vote(Disk),
}

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    view: u64,
    /// The view from whose primary the log comes. It is behind `view` while the view changes.
    log_view: u64,
    log: Vec<Entry>,
}

/// The memory of one server. A crash deletes it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Replica {
    id: NodeId,
    disk: Disk,
    committed: usize,
    /// As the primary: how many entries each server has on its disk.
    stored: Vec<usize>,
    /// As the next primary: the votes so far.
    votes: BTreeMap<NodeId, Disk>,
}

impl Replica {
    fn primary(&self) -> NodeId {
        NodeId(((self.disk.view - 1) % self.stored.len() as u64) as u8 + 1)
    }

    fn is_primary(&self) -> bool {
        self.leader() == Some(self.id)
    }

    fn set_timer(&self, context: &mut Context<Self>) {
        if self.is_primary() { context.set_heartbeat(50) } else { context.set_timer(300..600) }
    }

    /// Sends each backup what it has not acknowledged.
    fn replicate(&mut self, context: &mut Context<Self>) {
        let (view, committed) = (self.disk.view, self.committed);
        for to in context.all() {
            let start = self.stored[to.index()];
            context.send(to, Message::Append { view, start, entries: self.disk.log[start..].to_vec(), committed });
        }
        self.set_timer(context);
    }

    fn append(&mut self, view: u64, start: usize, entries: Vec<Entry>, context: &mut Context<Self>) {
        let before = (self.disk.log_view, self.disk.log.len());
        if view > self.disk.log_view {
            // A new primary sends its whole log until this server has acknowledged it.
            self.disk = Disk { view, log_view: view, log: entries };
        } else if let Some(known) = self.disk.log.len().checked_sub(start) {
            self.disk.log.extend(entries.into_iter().skip(known));
        }
        if (self.disk.log_view, self.disk.log.len()) != before {
            context.save(self.disk.clone());
        }
    }

    /// Commits what a majority has on its disks.
    fn acknowledge(&mut self, from: NodeId, length: usize, context: &Context<Self>) {
        self.stored[from.index()] = self.stored[from.index()].max(length);
        let mut lengths = self.stored.clone();
        lengths.sort_by(|a, b| b.cmp(a));
        self.committed = self.committed.max(lengths[context.majority() - 1]);
    }

    fn enter_view(&mut self, view: u64, context: &mut Context<Self>) {
        self.disk.view = view;
        self.votes.clear();
        context.save(self.disk.clone());
        context.send_to_all(Message::Vote(self.disk.clone()));
        self.set_timer(context);
        self.count_vote(self.id, self.disk.clone(), context);
    }

    /// The next primary goes on with the most recent log of a majority, which has all committed entries.
    fn count_vote(&mut self, from: NodeId, vote: Disk, context: &mut Context<Self>) {
        if vote.view != self.disk.view || self.primary() != self.id || self.is_primary() {
            return;
        }
        self.votes.insert(from, vote);
        if self.votes.len() >= context.majority() {
            let votes = std::mem::take(&mut self.votes).into_values();
            let best = votes.max_by_key(|vote| (vote.log_view, vote.log.len())).expect("a majority");
            (self.disk.log_view, self.disk.log) = (self.disk.view, best.log);
            self.stored.fill(0);
            context.save(self.disk.clone());
            self.replicate(context);
        }
    }
}

impl Node for Replica {
    const NAME: &'static str = "replica";
    const EPOCH: &'static str = "view";
    const ROLES: [&'static str; 2] = ["primary", "backup"];
    const TOLERATES_PARTIAL_PARTITIONS: bool = false;

    type Message = Message;
    type Disk = Disk;

    fn start(disk: &Disk, context: &mut Context<Self>) -> Self {
        let disk = if disk.view == 0 { Disk { view: 1, log_view: 1, log: Vec::new() } } else { disk.clone() };
        let (length, stored) = (disk.log.len(), vec![0; context.all().count()]);
        let mut replica = Replica { id: context.id(), disk, committed: 0, stored, votes: BTreeMap::new() };
        replica.acknowledge(replica.id, length, context);
        replica.set_timer(context);
        replica
    }

    fn request(&mut self, request: Arc<Request>, context: &mut Context<Self>) {
        if !self.is_primary() {
            return context.redirect(&request, self.leader());
        }
        self.disk.log.push(Entry { epoch: self.disk.view, request });
        context.save(self.disk.clone());
        self.replicate(context);
    }

    /// The copy of the primary counts only now: before, a crash could have lost it.
    fn saved(&mut self, disk: &Disk, context: &mut Context<Self>) {
        if self.is_primary() && disk.log_view == self.disk.view {
            self.acknowledge(self.id, disk.log.len(), context);
        }
    }

    fn deliver(&mut self, from: NodeId, message: Message, context: &mut Context<Self>) {
        match message {
            Message::Append { view, start, entries, committed } if view >= self.disk.view => {
                self.append(view, start, entries, context);
                self.committed = self.committed.max(committed.min(self.disk.log.len()));
                context.send(from, Message::Ack { view, length: self.disk.log.len() });
                self.set_timer(context);
            }
            Message::Ack { view, length } if view == self.disk.view => self.acknowledge(from, length, context),
            Message::Vote(vote) => {
                if vote.view > self.disk.view {
                    self.enter_view(vote.view, context);
                }
                self.count_vote(from, vote, context);
            }
            // Messages of earlier views have no effect.
            _ => {}
        }
    }

    fn timeout(&mut self, context: &mut Context<Self>) {
        if self.is_primary() { self.replicate(context) } else { self.enter_view(self.disk.view + 1, context) }
    }

    /// None while the view changes.
    fn leader(&self) -> Option<NodeId> {
        (self.disk.log_view == self.disk.view).then(|| self.primary())
    }

    fn epoch(&self) -> u64 {
        self.disk.view
    }

    fn log(&self) -> &[Entry] {
        &self.disk.log
    }

    fn committed(&self) -> usize {
        self.committed
    }
}
