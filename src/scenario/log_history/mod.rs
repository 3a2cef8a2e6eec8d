//! Writes a history from [`crate::reachability`] as a story, which starts with empty logs and ends with the given ones.
//!
//! No time passes in the story: its script fires timers and delivers or drops each message. The script is played while
//! it is written, because only the simulation knows how many messages a follower needs, and its `expect` lines check
//! the captions.

pub(crate) mod captions;
#[cfg(test)]
mod tests;

use crate::playground::settings::Settings;
use crate::playground::{ProtocolCard, card};
use crate::reachability::{Log, Reign, log_text};
use crate::scenario::{Line, Run, Scenario};
use crate::types::{ClientId, NodeId, Process};

/// Nobody watches a longer story. Each skipped term takes two lines, so this also ends the work for a huge term.
const MAX_LINES: usize = 3_000;
const MAX_CLIENTS: u8 = 9;

const TITLE: &str = "How these logs could come about";
const STORY: &str = "This is one way in which Raft can reach the given logs, and there may be others. Only the terms of \
    the entries matter, so each leader appends copies of one write.";

/// `reigns` must lead to `logs`. Fails if the story would be too long.
pub(crate) fn write_story(logs: &[Log], reigns: &[Reign]) -> Result<Scenario, String> {
    let mut writer = StoryWriter::new(logs.len(), reigns)?;
    writer.say("All logs start empty.")?;

    let mut previous: Option<&Reign> = None;
    for reign in reigns {
        writer.elect(reign, previous)?;
        writer.lead(reign)?;
        previous = Some(reign);
    }

    writer.say_after(previous, "Now the servers have the given logs.")?;
    for (node, log) in (1..).map(NodeId).zip(logs) {
        writer.expect_log(node, log)?;
    }
    Ok(writer.scenario)
}

struct StoryWriter {
    /// The story so far.
    scenario: Scenario,
    /// The cluster at the end of that story.
    run: Run,
    card: ProtocolCard,
    /// The logs at the end of the latest term.
    logs: Vec<Log>,
    clients_used: u8,
}

impl StoryWriter {
    fn new(servers: usize, reigns: &[Reign]) -> Result<StoryWriter, String> {
        let writers = reigns.iter().filter(|reign| reign.appended > 0).count();
        let mut settings = Settings::default();
        for (name, value) in [
            ("num_nodes", servers.to_string().as_str()),
            ("num_clients", &writers.clamp(1, MAX_CLIENTS.into()).to_string()),
            ("overwrite", "true"),
            // A leader must be able to append nothing, and a follower to stop after any entry.
            ("noop", "false"),
            ("batch", "1"),
        ] {
            settings.set(name, value).map_err(|error| error.to_string())?;
        }
        let scenario = Scenario { title: TITLE.into(), story: STORY.into(), settings, ..Scenario::default() };
        Ok(StoryWriter {
            run: Run::new(&scenario).map_err(|error| error.to_string())?,
            scenario,
            card: card("raft").map_err(|error| error.to_string())?,
            logs: vec![Log::new(); servers],
            clients_used: 0,
        })
    }

    /// Adds a line to the script, and plays it.
    fn add(&mut self, text: &str) -> Result<(), String> {
        if self.scenario.script.len() == MAX_LINES {
            return Err(format!(
                "this history is too long to play, with more than {MAX_LINES} steps: try shorter logs or smaller terms"
            ));
        }
        let Some(line) = Line::parse(text, &self.card)? else { return Ok(()) };
        self.run.perform(&line, &mut |_| ()).map_err(|failure| failure.to_string())?;
        self.scenario.script.push(line);
        Ok(())
    }

    fn say(&mut self, caption: &str) -> Result<(), String> {
        self.add(&format!("say \"{caption}\""))
    }

    /// Begins a scene with the restart of the leader that has just crashed, if there is one.
    fn say_after(&mut self, crashed: Option<&Reign>, caption: &str) -> Result<(), String> {
        let Some(Reign { leader, .. }) = crashed else { return self.say(caption) };
        self.say(&format!("{leader} restarts. {caption}"))?;
        self.add(&format!("restart {leader}"))
    }

    fn expect_log(&mut self, node: NodeId, log: &Log) -> Result<(), String> {
        // `expect log n1 = 15` would get a warning that it may mean `1 5`.
        let looks_like_typo = log.len() == 1 && log[0] > 9;
        if looks_like_typo {
            return self.add(&format!("expect last {node} = 1"));
        }
        self.add(&format!("expect log {node} = {}", log_text(log)))
    }

    fn has_message(&self, from: impl Into<Process>, to: NodeId) -> bool {
        self.run.cluster().oldest_message(from.into(), to.into(), None).is_some()
    }

    /// The scene of an election, after one for the terms that nobody wins. Every server hears of each winner.
    fn elect(&mut self, reign: &Reign, previous: Option<&Reign>) -> Result<(), String> {
        let Reign { leader, term, .. } = *reign;
        let skipped_terms = previous.map_or(0, |previous| previous.term) + 1..term;
        if self.logs.len() == 1 {
            // A single server elects itself whenever it starts.
            self.say_after(previous, &captions::election(reign))?;
            for _ in skipped_terms {
                self.add(&format!("crash {leader}"))?;
                self.add(&format!("restart {leader}"))?;
            }
            return self.add(&format!("expect term {leader} = {term}"));
        }

        if skipped_terms.is_empty() {
            self.say_after(previous, &captions::election(reign))?;
        } else {
            self.say_after(previous, &captions::failed_elections(leader, &skipped_terms))?;
            for _ in skipped_terms {
                self.add(&format!("timeout {leader}"))?;
                self.add("drop all all")?;
            }
            self.say(&captions::election(reign))?;
        }

        self.add(&format!("timeout {leader}"))?;
        let voters: Vec<NodeId> = (1..).map(NodeId).take(self.logs.len()).filter(|&node| node != leader).collect();
        for voter in &voters {
            self.add(&format!("deliver {leader}->{voter}"))?;
        }
        for voter in &voters {
            self.add(&format!("deliver {voter}->{leader}"))?;
        }
        for voter in reign.refused_by.iter() {
            self.add(&format!("expect vote {voter} = none"))?;
        }
        self.add(&format!("expect leader {leader}"))
    }

    /// The scene in which a leader appends and sends its entries, and crashes.
    fn lead(&mut self, reign: &Reign) -> Result<(), String> {
        let leader = reign.leader;
        self.say(&captions::replication(reign))?;
        if reign.appended > 0 {
            self.append(reign)?;
        }
        self.replicate(reign)?;
        self.add(&format!("crash {leader}"))?;
        self.add("drop all all")?;

        let before = std::mem::replace(&mut self.logs, reign.logs.clone());
        for ((node, old), new) in (1..).map(NodeId).zip(&before).zip(&reign.logs).filter(|((_, old), new)| old != new) {
            self.expect_log(node, new)?;
            let unchanged = old.iter().zip(new).take_while(|(old, new)| old == new).count();
            self.add(&format!("point entries {}-{} on {node}", unchanged + 1, new.len()))?;
        }
        Ok(())
    }

    /// A client can't write again until it has an answer, which most of these leaders never give. So each leader gets
    /// one request from a client of its own, and the network duplicates it.
    fn append(&mut self, reign: &Reign) -> Result<(), String> {
        let Reign { leader, term, .. } = *reign;
        let has_idle_client = self.clients_used < MAX_CLIENTS;
        self.clients_used += u8::from(has_idle_client);
        let client = ClientId(self.clients_used);
        if has_idle_client {
            self.add(&format!("put {client} x {term} to {leader}"))?;
        }
        // Otherwise the last client retries its write, at servers of its own choice.
        while !self.has_message(client, leader) {
            self.add(&format!("wake {client}"))?;
        }

        for _ in 1..reign.appended {
            self.add(&format!("duplicate {client}->{leader}"))?;
        }
        self.add(&format!("deliver all {client}->{leader}"))
    }

    /// Delivers messages between the leader and each receiver until that has its entries. The receivers take turns, so
    /// that their logs grow side by side.
    fn replicate(&mut self, reign: &Reign) -> Result<(), String> {
        let leader = reign.leader;
        let mut waiting = reign.receivers;
        while !waiting.is_empty() {
            for follower in waiting.iter() {
                if self.has_message(leader, follower) {
                    self.add(&format!("deliver {leader}->{follower}"))?;
                } else if self.has_message(follower, leader) {
                    self.add(&format!("deliver {follower}->{leader}"))?;
                } else {
                    self.add(&format!("timeout {leader} heartbeat"))?;
                }
                if self.has_received(follower, &reign.logs[follower.index()]) {
                    waiting = waiting.without(follower);
                }
            }
        }
        Ok(())
    }

    /// The last entry is enough to tell, because of Log Matching.
    fn has_received(&self, follower: NodeId, log: &Log) -> bool {
        let index = log.len() as u64;
        let view = self.run.cluster().view_without_messages(Some(index));
        let entries = &view.nodes[follower.index()].node.slots;
        entries.iter().any(|entry| entry.index == index && Some(&entry.epoch.number) == log.last())
    }
}
