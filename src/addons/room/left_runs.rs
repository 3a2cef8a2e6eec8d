//! The names of a room's runs, and the parts that it has left.
//!
//! Such a part is stored only as its saved run. The summaries of its clients stay in memory, and its messages come from
//! a replay.

use std::collections::BTreeMap;

use super::requests;
use super::wire::ClientSummary;
use crate::playground::Playground;
use crate::scenario::{Run, Scenario};

/// The name of the run of the cluster of the class.
pub(super) const CLASS_NAME: &str = "class";

/// The name of the run of the part with this index.
pub(super) fn part_name(part: usize) -> String {
    format!("part-{}", part + 1)
}

pub(super) fn replay(text: &str) -> Result<Playground, String> {
    let failed = |why: String| format!("cannot replay the stored run of this part: {why}");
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
