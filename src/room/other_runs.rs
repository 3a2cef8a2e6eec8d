//! The runs of a room that are not on screen, whose clients and requests `steer` still shows: the parts that were left,
//! the part that waits for the cluster of the class, and that cluster while the lecture goes on.

use super::left_runs::{CLASS_NAME, part_name, replay};
use super::machine::Room;
use super::requests;
use super::show::CLASS_TITLE;
use super::wire::{RequestMessage, RunSummary};
use crate::playground::Playground;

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
