//! The runs of a room that are not on screen, whose clients and requests `steer` still shows: the parts that were left,
//! the part that waits for the cluster of the class, and that cluster while the lecture goes on.
//!
//! A part that was left is stored only as its saved run. The summaries of its clients stay in memory, and its messages
//! come from a replay.

use std::collections::BTreeMap;

use super::machine::Room;
use super::requests;
use super::show::CLASS_TITLE;
use super::wire::{ClientSummary, RequestMessage, RunSummary};
use crate::playground::Playground;
use crate::scenario::{Run, Scenario};

/// The name of the run of the cluster of the class.
pub(super) const CLASS_NAME: &str = "class";

/// The name of the run of the part with this index.
pub(super) fn part_name(part: usize) -> String {
    format!("part-{}", part + 1)
}

fn replay(text: &str) -> Result<Playground, String> {
    let failed = |why: String| format!("the stored run of this part does not replay: {why}");
    let scenario = Scenario::parse(text).map_err(|why| failed(why.to_string()))?;
    let mut run = Run::new(&scenario).map_err(|why| failed(why.0))?;
    run.record();
    run.open().map_err(|why| failed(why.to_string()))?;
    Ok(run.into_cluster())
}

/// The clients of the parts that were left. A part that no longer replays has none, which must not cost the room.
pub(super) fn clients_of_parts(left: &BTreeMap<usize, String>) -> BTreeMap<usize, Vec<ClientSummary>> {
    left.iter().filter_map(|(part, text)| Some((*part, requests::clients(&replay(text).ok()?)))).collect()
}

impl Room {
    /// Only those with a request, and only their clients that have sent one, since every overview carries them.
    pub(super) fn other_runs(&self) -> Vec<RunSummary> {
        let mut parts = self.left_clients.clone();
        if let (Some(part), Some(show)) = (self.part(), &self.lecture) {
            parts.insert(part, if self.saved.is_class { requests::clients(show.cluster()) } else { Vec::new() });
        }
        let title = |part: usize| self.saved.program.parts[part].title.as_str();
        let parts = parts.into_iter().map(|(part, clients)| (part_name(part), title(part), clients));
        let class = self.class.iter().filter(|_| !self.saved.is_class);
        let class = class.map(|class| (CLASS_NAME.to_string(), CLASS_TITLE, requests::clients(class.cluster())));
        let runs = parts.chain(class).filter_map(|(name, title, mut clients)| {
            clients.retain(|client| client.requests > 0);
            (!clients.is_empty()).then(|| RunSummary { name, title: title.to_string(), clients })
        });
        runs.collect()
    }

    /// The messages of a request in the run with this name, or else in the one on screen.
    pub(super) fn messages(
        &self,
        run: Option<&str>,
        client: &str,
        request: u64,
    ) -> Result<Vec<RequestMessage>, String> {
        let find = |cluster: &Playground| requests::messages(cluster, client, request);
        let Some(name) = run else { return find(&self.on_screen()?.cluster) };
        let is_named = |part: &usize| part_name(*part) == name;
        let lecture = self.lecture.as_ref().filter(|_| self.part().as_ref().is_some_and(is_named));
        if let Some(show) = lecture.or(self.class.as_ref().filter(|_| name == CLASS_NAME)) {
            return find(show.cluster());
        }
        let left = self.saved.left.iter().find(|(part, _)| is_named(part));
        let (_, text) =
            left.ok_or_else(|| format!("this room has shown no run `{name:.20}`: expected one such as `part-1`"))?;
        find(&replay(text)?)
    }
}
