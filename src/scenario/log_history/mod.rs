//! Writes a history from [`crate::reachability`] as a story, which starts with empty logs and ends with the given ones.
//!
//! No time passes in the story: its script fires timers and delivers or drops each message. The script is played while
//! it is written, because only the simulation knows how many messages a follower needs, and its `expect` lines check
//! the captions. The entries are no-ops, because a client could not write again before its last write is committed.

pub(crate) mod captions;
#[cfg(test)]
mod tests;

use crate::playground::settings::Settings;
use crate::playground::{ProtocolCard, card};
use crate::protocol::storable;
use crate::reachability::{Log, Reign, log_text};
use crate::scenario::{Line, Run, Scenario};
use crate::types::NodeId;

/// Nobody watches a longer story. Each skipped term takes two lines, so this also ends the work for a huge term.
const MAX_LINES: usize = 3_000;
const TOO_LONG: &str = "this history is too long to play: try shorter logs or smaller terms";

/// `reigns` must lead to `logs`. The error says why their story can't be played.
pub(crate) fn write_story(logs: &[Log], reigns: &[Reign]) -> Result<Scenario, String> {
    if logs.len() == 1 {
        return Err("a single server has no elections to show: add the other servers, even with empty logs".into());
    }
    let mut writer = StoryWriter::new(logs.len())?;
    writer.say(&storable!("All logs start empty."))?;

    let mut previous: Option<&Reign> = None;
    for reign in reigns {
        writer.campaign(reign, previous)?;
        writer.lead(reign)?;
        previous = Some(reign);
    }

    writer.say_after(previous, &storable!("Now the servers have the given logs."))?;
    // The reader may go on from here.
    writer.add("set extra_noops 0")?;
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
}

impl StoryWriter {
    fn new(servers: usize) -> Result<StoryWriter, String> {
        let mut settings = Settings::default();
        // A leader must be able to append nothing, and a follower to stop after any entry.
        for (name, value) in [("num_nodes", servers.to_string().as_str()), ("noop", "false"), ("batch", "1")] {
            settings.set(name, value).map_err(|error| error.to_string())?;
        }
        let title = storable!("How these logs could come about");
        let story = storable!(
            "This is one way in which Raft can reach the given logs, and there may be others. Only the terms of the \
             entries matter, so the leaders append no-op entries."
        );
        let scenario = Scenario { title, story, settings, ..Scenario::default() };
        Ok(StoryWriter {
            run: Run::new(&scenario).map_err(|error| error.to_string())?,
            scenario,
            card: card("raft").map_err(|error| error.to_string())?,
            logs: vec![Log::new(); servers],
        })
    }

    /// Adds a line to the script, and plays it.
    fn add(&mut self, text: &str) -> Result<(), String> {
        if self.scenario.script.len() == MAX_LINES {
            return Err(TOO_LONG.into());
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
        let restart = storable!("{leader} restarts.");
        self.say(&format!("{restart} {caption}"))?;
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

    fn has_message(&self, from: NodeId, to: NodeId) -> bool {
        self.run.cluster().oldest_message(from.into(), to.into(), None).is_some()
    }

    /// The scene in which every server hears a candidate's request, after one for the terms that nobody wins.
    fn campaign(&mut self, reign: &Reign, previous: Option<&Reign>) -> Result<(), String> {
        let Reign { leader, term, .. } = *reign;
        let skipped_terms = previous.map_or(0, |previous| previous.term) + 1..term;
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
        for voter in reign.followers().iter() {
            self.add(&format!("deliver {leader}->{voter}"))?;
        }
        for voter in reign.refused_by.iter() {
            self.add(&format!("expect vote {voter} = none"))?;
        }
        Ok(())
    }

    /// The scene in which the candidate wins, appends and sends its entries, and crashes.
    fn lead(&mut self, reign: &Reign) -> Result<(), String> {
        let leader = reign.leader;
        self.say(&captions::replication(reign))?;
        // This fails if a leader has more entries than the option allows.
        self.add(&format!("set extra_noops {}", reign.appended)).map_err(|_| TOO_LONG)?;
        for voter in reign.followers().iter() {
            self.add(&format!("deliver {voter}->{leader}"))?;
        }
        self.add(&format!("expect leader {leader}"))?;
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
