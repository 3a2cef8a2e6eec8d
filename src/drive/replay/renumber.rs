//! Removes a node or a client from recorded actions. The ids above it move down by one.

use crate::drive::replay::{Action, MessageOrigin, NumberedAction};
use crate::protocol::AdminCommand;
use crate::sim::{Links, Step};
use crate::types::{ClientId, MessageId, NodeId, NodeSet, Process};

/// A change of ids. Actions that name a removed node or client are removed, too. A set of nodes only loses that node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Renumber {
    /// Removes this node.
    WithoutNode(NodeId),
    /// Removes this client.
    WithoutClient(ClientId),
    /// Gives the requests of the first client to the second, which must have a lower id, and removes the first.
    Merge(ClientId, ClientId),
}

impl Renumber {
    /// The new id of a node; `None` if it is removed.
    pub(crate) fn node(self, id: NodeId) -> Option<NodeId> {
        match self {
            Renumber::WithoutNode(removed) if id == removed => None,
            Renumber::WithoutNode(removed) if id > removed => Some(NodeId(id.0 - 1)),
            _ => Some(id),
        }
    }

    fn client(self, id: ClientId) -> Option<ClientId> {
        match self {
            Renumber::WithoutClient(removed) if id == removed => None,
            Renumber::Merge(removed, other) if id == removed => Some(other),
            Renumber::WithoutClient(removed) | Renumber::Merge(removed, _) if id > removed => Some(ClientId(id.0 - 1)),
            _ => Some(id),
        }
    }

    fn process(self, process: Process) -> Option<Process> {
        match process {
            Process::Node(id) => self.node(id).map(Process::Node),
            Process::Client(id) => self.client(id).map(Process::Client),
        }
    }

    fn set(self, nodes: NodeSet) -> NodeSet {
        nodes.iter().filter_map(|id| self.node(id)).collect()
    }

    fn message(self, id: MessageId) -> Option<MessageId> {
        Some(MessageId { from: self.process(id.from)?, to: self.process(id.to)?, ..id })
    }

    fn links(self, links: Links) -> Option<Links> {
        Some(match links {
            Links::All => Links::All,
            Links::One(from, to) => Links::One(self.process(from)?, self.process(to)?),
            Links::Both(a, b) => Links::Both(self.process(a)?, self.process(b)?),
        })
    }

    fn admin_command(self, command: AdminCommand) -> Option<AdminCommand> {
        Some(match command {
            AdminCommand::Transfer(id) => AdminCommand::Transfer(self.node(id)?),
            AdminCommand::Add(id) => AdminCommand::Add(self.node(id)?),
            AdminCommand::Learn(id) => AdminCommand::Learn(self.node(id)?),
            AdminCommand::Remove(id) => AdminCommand::Remove(self.node(id)?),
            AdminCommand::Members { voters, learners, stay } => {
                let voters = Some(self.set(voters)).filter(|voters| !voters.is_empty())?;
                AdminCommand::Members { voters, learners: self.set(learners), stay }
            }
            AdminCommand::Campaign | AdminCommand::Forget | AdminCommand::Compact | AdminCommand::Leave => command,
            AdminCommand::Cancel | AdminCommand::ForceNewCluster => command,
        })
    }

    fn step(self, step: &Step) -> Option<Step> {
        Some(match step {
            Step::Deliver(id) => Step::Deliver(self.message(*id)?),
            Step::Drop(id) => Step::Drop(self.message(*id)?),
            Step::Duplicate(id) => Step::Duplicate(self.message(*id)?),
            Step::Delay(id, span) => Step::Delay(self.message(*id)?, *span),
            Step::Timeout(id, timer) => Step::Timeout(self.node(*id)?, timer),
            Step::Flush(id) => Step::Flush(self.node(*id)?),
            Step::Wake(id) => Step::Wake(self.client(*id)?),
            Step::Crash(id) => Step::Crash(self.node(*id)?),
            Step::Tear(id) => Step::Tear(self.node(*id)?),
            Step::Start(id) => Step::Start(self.node(*id)?),
            Step::AdminCommand(id, command) => Step::AdminCommand(self.node(*id)?, self.admin_command(*command)?),
            Step::ChangeDisk(id, op) => Step::ChangeDisk(self.node(*id)?, *op),
            Step::SetOn(id, name, value) => Step::SetOn(self.node(*id)?, name.clone(), value.clone()),
            Step::Restart(id) => Step::Restart(self.node(*id)?),
            Step::Pause(id) => Step::Pause(self.node(*id)?),
            Step::Resume(id) => Step::Resume(self.node(*id)?),
            Step::Cut(links) => Step::Cut(self.links(*links)?),
            Step::Heal(links) => Step::Heal(self.links(*links)?),
            Step::Isolate(id) => Step::Isolate(self.node(*id)?),
            Step::Partition(groups) => {
                let groups = groups.iter().map(|group| self.set(*group)).filter(|group| !group.is_empty());
                Step::Partition(Some(groups.collect::<Vec<_>>()).filter(|groups| !groups.is_empty())?)
            }
            Step::Rule(links, rule) => Step::Rule(self.links(*links)?, *rule),
            Step::Drift(id, drift) => Step::Drift(self.node(*id)?, *drift),
            Step::Disk(Some(id), takes) => Step::Disk(Some(self.node(*id)?), *takes),
            Step::Request { client, command, to, read } => {
                let to = match to {
                    Some(to) => Some(self.node(*to)?),
                    None => None,
                };
                Step::Request { client: self.client(*client)?, command: command.clone(), to, read: *read }
            }
            Step::Until(_) | Step::Set(..) | Step::ResumeAll | Step::Disk(None, _) => step.clone(),
            Step::Traffic(_) | Step::Align | Step::Spread => step.clone(),
        })
    }

    fn action(self, action: &Action) -> Option<Action> {
        Some(match action {
            Action::Step(step) => Action::Step(self.step(step)?),
            Action::Message(op, origin) => {
                let from = self.process(origin.from)?;
                let to = self.process(origin.to)?;
                Action::Message(*op, MessageOrigin { from, to, ..*origin })
            }
            Action::Oldest { op, from, to, kind } => {
                Action::Oldest { op: *op, from: self.process(*from)?, to: self.process(*to)?, kind }
            }
            Action::All(links) => Action::All(self.links(*links)?),
            Action::Settle | Action::Wait(_) => action.clone(),
        })
    }

    /// The actions with their new ids.
    pub(crate) fn actions(self, actions: &[NumberedAction]) -> Vec<NumberedAction> {
        let renumbered =
            |numbered: &NumberedAction| Some(NumberedAction { action: self.action(&numbered.action)?, ..*numbered });
        actions.iter().filter_map(renumbered).collect()
    }
}
