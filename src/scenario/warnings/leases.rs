//! Warns of reads by lease in a run whose leaders never get one. Raft needs two options for that.

use super::line_parts::step_of;
use crate::kv::Read;
use crate::playground::settings::Settings;
use crate::scenario::Line;
use crate::sim::{Step, respell_value};

/// Which of the options that a lease needs are on.
#[derive(Clone, Copy, Default)]
pub(super) struct LeaseOptions {
    is_raft: bool,
    reads_by_lease: bool,
    withholds_votes: bool,
}

impl LeaseOptions {
    /// An option counts if it is on at any time and on any node, because a script may turn them on in either order.
    pub(super) fn of_run(settings: &Settings, script: &[Line]) -> LeaseOptions {
        let mut options = LeaseOptions { is_raft: settings.protocol == "raft", ..LeaseOptions::default() };
        options.withholds_votes = settings.practice;
        for (name, value) in &settings.options {
            options.set(name, value);
        }
        for step in script.iter().filter_map(step_of) {
            let (Step::Set(name, value) | Step::SetOn(_, name, value)) = step else { continue };
            match (&*name, &*value) {
                ("reads", "lease") => options.reads_by_lease = true,
                ("withhold_votes", "true") | ("preset", "practice") => options.withholds_votes = true,
                _ => {}
            }
        }
        options
    }

    pub(super) fn set(&mut self, name: &str, value: &str) {
        match name {
            "reads" => self.reads_by_lease = value == "lease",
            "withhold_votes" => self.withholds_votes = value == "true",
            _ => {}
        }
    }

    /// Looks at a value of the option `reads`.
    pub(super) fn in_read_mode(self, value: &str) -> Option<String> {
        if respell_value(value) != "lease" {
            return None;
        }
        LeaseOptions { reads_by_lease: true, ..self }.warning("reads = lease")
    }

    pub(super) fn in_line(self, line: &Line) -> Option<String> {
        match step_of(line)? {
            Step::Set(name, value) | Step::SetOn(_, name, value) if &*name == "reads" => self.in_read_mode(&value),
            Step::Request { read: Some(Read::Lease), .. } => self.warning("by lease"),
            _ => None,
        }
    }

    fn warning(self, typed: &str) -> Option<String> {
        let missing = match (self.reads_by_lease, self.withholds_votes) {
            (true, true) => return None,
            (true, false) => "`withhold_votes = true`",
            (false, true) => "`reads = lease`",
            (false, false) => "`reads = lease` and `withhold_votes = true`",
        };
        self.is_raft.then(|| {
            format!("no lease is used, so `{typed}` waits for a majority, as `index` does: also set {missing}")
        })
    }
}
