//! `run --tla`: writes a Raft run for the TLA+ specification `raft.tla`, one JSON object per action.

use crate::host::output::OutputFile;
use crate::playground::Playground;
use crate::playground::tla_trace::TlaTrace;
use crate::sim::Refused;

/// Writes the actions of a run.
pub(crate) struct Tla {
    trace: TlaTrace,
    pub(crate) file: OutputFile,
    /// Set once the run does something that the specification does not allow.
    error: Option<Refused>,
}

impl Tla {
    /// Writes the header.
    ///
    /// # Errors
    ///
    /// If the specification has no run that starts like this one.
    pub(crate) fn start(cluster: &Playground, file: OutputFile) -> Result<Tla, Refused> {
        let mut tla = Tla { trace: TlaTrace::default(), file, error: None };
        cluster.record_tla_step(&mut tla.trace)?;
        tla.write_lines();
        Ok(tla)
    }

    /// Writes the actions of the last step. Must be called after every step.
    pub(crate) fn record_step(&mut self, cluster: &Playground) {
        if self.error.is_none() && !self.file.is_lost() {
            self.error = cluster.record_tla_step(&mut self.trace).err();
            self.write_lines();
        }
    }

    fn write_lines(&mut self) {
        for line in self.trace.take_lines() {
            let line = serde_json::to_string(&line).expect("a line is plain data");
            self.file.append(&(line + "\n"));
        }
    }

    /// Completes the file.
    ///
    /// # Errors
    ///
    /// If the run did something that the specification does not allow. Then no file is written.
    pub(crate) fn finish(self) -> Result<(), Refused> {
        match self.error {
            Some(error) => Err(error),
            None => self.file.finish(),
        }
    }
}
