//! Finds errors in a script before it runs: a line that names something that this cluster never has, or a value that is
//! never valid.
//!
//! The validator tries most steps on a new cluster that never runs. So an error has the same sentence as during a run.

use crate::check::LINEARIZABILITY;
use crate::playground::settings::{Settings, SettingsError};
use crate::playground::timeline::Moment;
use crate::playground::{self, Playground, ProtocolCard};
use crate::protocol::view::Vocabulary;
use crate::scenario::condition::{Formula, client_card, node_card};
use crate::scenario::roles::{first_success, possible_roles};
use crate::scenario::{Condition, GoalLine, Line, NodeField, ScriptAction, Wait};
use crate::sim::{Links, Refused, Roles, Step};
use crate::types::{MessageId, NodeId, unknown_name};

/// Checks the lines of a script in their order.
pub struct Validator<'a> {
    /// A cluster that never runs. It has the nodes that the script has started so far.
    cluster: Playground,
    card: &'a ProtocolCard,
    /// How many nodes the cluster has at the start.
    initial_nodes: usize,
    /// The moment of the last `at`.
    last_moment: Option<Moment>,
    /// See [`Validator::new`].
    is_saved: bool,
    has_goal: bool,
}

impl<'a> Validator<'a> {
    /// A validator for the script of a cluster with these settings. In a saved run (`is_saved`) a line can be late,
    /// because the user has done something before it; this is no error then.
    ///
    /// # Errors
    ///
    /// If the settings are not valid.
    pub fn new(settings: &Settings, card: &'a ProtocolCard, is_saved: bool) -> Result<Self, SettingsError> {
        let cluster = playground::open(settings)?;
        let initial_nodes = cluster.view(Some(1)).nodes.len();
        Ok(Validator { cluster, card, initial_nodes, last_moment: None, is_saved, has_goal: false })
    }

    /// Checks the next line.
    ///
    /// # Errors
    ///
    /// If the line can never be carried out, or its condition can never hold.
    pub fn check_line(&mut self, line: &Line) -> Result<(), String> {
        match &line.wait {
            Some(Wait::At(when)) => self.check_moment(*when)?,
            Some(Wait::For(condition)) => self.check_condition(condition)?,
            None => {}
        }
        line.action.as_ref().map_or(Ok(()), |action| self.check_action(action))
    }

    fn check_moment(&mut self, when: Moment) -> Result<(), String> {
        let is_later = |last: &Moment| {
            let has_fewer_steps = when.steps.zip(last.steps).is_some_and(|(steps, last)| steps < last);
            when.at < last.at || (when.at == last.at && has_fewer_steps)
        };
        if !self.is_saved
            && let Some(last) = self.last_moment.filter(is_later)
        {
            return Err(format!(
                "`at {when}` is earlier than the preceding `at {last}`: use {last} or later, or reorder the lines"
            ));
        }
        self.last_moment = Some(when);
        Ok(())
    }

    fn check_action(&mut self, action: &ScriptAction) -> Result<(), String> {
        match action {
            // The line can expect a refusal because of a node that does not exist.
            ScriptAction::Settle | ScriptAction::ExpectRefused { .. } => Ok(()),
            ScriptAction::Say { .. } | ScriptAction::Note(_) => Ok(()),
            ScriptAction::Ask(ask) => self.check_condition(&ask.first_condition()?),
            ScriptAction::Goal(line) => self.check_goal_line(line),
            ScriptAction::Expect(condition) => self.check_condition(condition),
            ScriptAction::Step(step) => self.check_step(step),
            ScriptAction::Message { from, to, .. } => self.check_links(Links::One(*from, *to)),
            ScriptAction::AllMessages { links, .. } => self.check_links(*links),
            ScriptAction::ByRole(text) => {
                let words: Vec<&str> = text.split(' ').collect();
                let card = self.card;
                first_success(roles_in(&self.cluster, card).into_iter().map(|roles| {
                    let action = ScriptAction::parse_step(&words, card, roles)?;
                    self.check_action(&action)
                }))
            }
        }
    }

    fn check_goal_line(&mut self, line: &GoalLine) -> Result<(), String> {
        let has_goal = self.has_goal;
        match line {
            GoalLine::Goal { .. } if has_goal => {
                Err("a scenario can have only one `goal`: remove this one".to_string())
            }
            GoalLine::Goal { conditions, .. } => {
                conditions.iter().try_for_each(|condition| self.check_condition(condition))?;
                self.has_goal = true;
                Ok(())
            }
            _ if has_goal => Ok(()),
            _ => Err(format!("`{line}` needs a goal: add a `goal` line above it")),
        }
    }

    fn check_step(&mut self, step: &Step) -> Result<(), String> {
        let Vocabulary { main_timer, admin_commands, .. } = &self.card.words;
        match step {
            // A saved run lists nodes that the user has started. A later line of the script can start them again.
            Step::Start(node) if self.check_node(*node).is_ok() && node.index() >= self.initial_nodes => Ok(()),
            // These are refused at any moment or at none, so the new cluster can try them.
            Step::Start(_)
            | Step::Set(..)
            | Step::SetOn(..)
            | Step::Request { .. }
            | Step::Cut(_)
            | Step::Heal(_)
            | Step::Rule(..)
            | Step::Isolate(_)
            | Step::Partition(_)
            | Step::Drift(..)
            | Step::Disk(..)
            | Step::Traffic(_) => self.try_step(step),
            Step::Align | Step::Spread if main_timer.is_none() => self.try_step(step),
            Step::AdminCommand(..) if admin_commands.is_empty() => self.try_step(step),
            Step::AdminCommand(node, command) => {
                command.names().with(*node).iter().try_for_each(|node| self.check_node(node))
            }
            Step::Deliver(id) | Step::Drop(id) | Step::Duplicate(id) | Step::Delay(id, _) => {
                let MessageId { from, to, .. } = *id;
                self.check_links(Links::One(from, to))
            }
            Step::Timeout(node, _)
            | Step::ChangeDisk(node, ..)
            | Step::Flush(node)
            | Step::Crash(node)
            | Step::Tear(node)
            | Step::Restart(node)
            | Step::Pause(node)
            | Step::Resume(node) => self.check_node(*node),
            Step::Wake(client) => client_card(&self.cluster.view(Some(1)), *client).map(drop),
            Step::Until(_) | Step::ResumeAll | Step::Align | Step::Spread => Ok(()),
        }
    }

    fn try_step(&mut self, step: &Step) -> Result<(), String> {
        self.cluster.apply_step(step.clone()).map_err(|Refused(why)| why)
    }

    fn check_node(&self, node: NodeId) -> Result<(), String> {
        node_card(&self.cluster.view(Some(1)), node).map(drop)
    }

    /// Fails if the links do not exist. Healing them has no other effect on a new cluster.
    fn check_links(&mut self, links: Links) -> Result<(), String> {
        self.try_step(&Step::Heal(links))
    }

    fn check_condition(&self, condition: &Condition) -> Result<(), String> {
        validate_condition(condition, &self.cluster, self.card)
    }
}

/// Every way to assign the roles in this cluster.
fn roles_in(cluster: &Playground, card: &ProtocolCard) -> Vec<Roles> {
    let has_followers = card.words.roles.iter().any(|role| role.name == "follower");
    let count = u8::try_from(cluster.view(Some(1)).nodes.len()).unwrap_or(u8::MAX);
    possible_roles(count).filter(|roles| has_followers || roles.follower.is_none()).collect()
}

/// Fails if the condition names something that this cluster does not have.
pub(super) fn validate_condition(
    condition: &Condition,
    cluster: &Playground,
    card: &ProtocolCard,
) -> Result<(), String> {
    match condition {
        Condition::ByRole(text) => {
            let check = |roles| validate_condition(&Formula::read(text, roles)?.plain, cluster, card);
            return first_success(roles_in(cluster, card).into_iter().map(check));
        }
        Condition::Node(_, NodeField::Role, role) => {
            let roles = card.words.roles.iter().map(|role| role.name);
            one_of("a role", role, roles.chain(["down"]).collect())?;
        }
        Condition::Violation(Some(name)) => {
            let checks = cluster.checks();
            let mut known: Vec<&str> = checks.iter().map(|check| check.invariant).collect();
            if !known.contains(&LINEARIZABILITY) {
                known.push(LINEARIZABILITY);
            }
            one_of("an invariant", name, known)?;
        }
        _ => {}
    }
    condition.evaluate(cluster).map(drop)
}

fn one_of(what: &str, name: &str, known: Vec<&str>) -> Result<(), String> {
    match known.contains(&name) {
        true => Ok(()),
        false => Err(unknown_name(name, what, &known.join(", "))),
    }
}
