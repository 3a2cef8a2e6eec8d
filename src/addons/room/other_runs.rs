//! The runs of a room that are not on screen, whose clients and requests `steer` still shows: the parts that were left,
//! the part that waits for the cluster of the class, and that cluster while the lecture goes on.

use super::left_runs::{CLASS_NAME, part_name, replay};
use super::machine::Room;
use super::notice::Notice;
use super::requests;
use super::show::CLASS_TITLE;
use super::wire::{RequestMessage, RunSummary};
use crate::playground::Playground;

impl Room {
    /// The runs that aren't on screen. Every overview carries this list, so it includes only the clients that have
    /// sent a request, and only the runs that have such a client.
    pub(super) fn other_runs(&self) -> Vec<RunSummary> {
        let mut parts = self.left_clients.clone();
        // The current part replaces what an earlier visit to it has left. It is off screen only behind the cluster of
        // the class.
        if let Some(part) = self.part()
            && let Some(show) = &self.lecture
        {
            parts.insert(part, if self.saved.is_class { requests::clients(show.cluster()) } else { Vec::new() });
        }

        let mut runs = Vec::new();
        for (part, clients) in parts {
            runs.push(RunSummary {
                name: part_name(part),
                title: self.saved.program.parts[part].title.clone(),
                clients,
            });
        }
        if !self.saved.is_class
            && let Some(class) = &self.class
        {
            let clients = requests::clients(class.cluster());
            runs.push(RunSummary { name: CLASS_NAME.to_string(), title: CLASS_TITLE.to_string(), clients });
        }
        for run in &mut runs {
            run.clients.retain(|client| client.requests > 0);
        }
        runs.retain(|run| !run.clients.is_empty());
        runs
    }

    /// The messages of a request in the run with this name, or else in the one on screen.
    pub(super) fn messages(
        &self,
        run: Option<&str>,
        client: &str,
        request: u64,
    ) -> Result<Vec<RequestMessage>, Notice> {
        let find = |cluster: &Playground| requests::messages(cluster, client, request);
        let Some(name) = run else { return find(&self.on_screen()?.cluster) };
        let is_current_part = self.part().is_some_and(|part| part_name(part) == name);
        if is_current_part && let Some(lecture) = &self.lecture {
            return find(lecture.cluster());
        }
        if name == CLASS_NAME
            && let Some(class) = &self.class
        {
            return find(class.cluster());
        }
        // A part that was left exists only as a saved run, which has to be replayed.
        let left = self.saved.left.iter().find(|(part, _)| part_name(**part) == name);
        let (_, text) = left.ok_or_else(|| {
            format!("unknown run `{name:.20}`: expected a run that this room has shown, such as `part-1`")
        })?;
        find(&replay(text)?)
    }
}
