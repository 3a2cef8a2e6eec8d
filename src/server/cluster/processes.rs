//! The nodes that `cluster` has started. They end with it, because each one watches a pipe from here.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::ffi::OsString;
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};

use tokio::task::JoinSet;

use crate::host::output;
use crate::server::node::{failed, log};
use crate::sim::Refused;
use crate::types::NodeId;

#[derive(Default)]
pub(super) struct Processes {
    /// With the command that starts it again.
    children: BTreeMap<NodeId, (Child, String)>,
    /// Each passes on what a node prints, until the node ends.
    printers: JoinSet<NodeId>,
}

impl Processes {
    /// Returns when the node listens.
    pub(super) fn start(&mut self, id: NodeId, folder: &Path, shared: &[OsString]) -> Result<(), Refused> {
        let folder = std::path::absolute(folder).map_err(failed)?;
        let own = ["node".into(), "--id".into(), id.to_string().into(), "--data".into(), folder.into_os_string()];
        let program = std::env::current_exe().map_err(failed)?;
        let arguments = [&own, shared].concat();
        let mut command = Command::new(&program);
        command.args(&arguments).arg("--end-with-stdin").stdin(Stdio::piped()).stdout(Stdio::piped());
        // Ctrl-C must not look like the crash of a node.
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        #[cfg(windows)]
        {
            const CREATE_NEW_PROCESS_GROUP: u32 = 0x200;
            std::os::windows::process::CommandExt::creation_flags(&mut command, CREATE_NEW_PROCESS_GROUP);
        }
        let mut child = command.spawn().map_err(failed)?;
        let mut lines = BufReader::new(child.stdout.take().expect("it is piped")).lines().map_while(Result::ok);
        let words: Vec<_> = [program.into_os_string()].iter().chain(&arguments).map(output::quoted).collect();
        self.children.insert(id, (child, words.join(" ")));
        log::plain(lines.next().ok_or_else(|| Refused(format!("{id} could not start: see the message above")))?);
        self.printers.spawn_blocking(move || {
            lines.for_each(log::plain);
            id
        });
        Ok(())
    }

    pub(super) async fn report(&mut self) -> Infallible {
        while let Some(Ok(id)) = self.printers.join_next().await {
            if let Some((mut child, command)) = self.children.remove(&id) {
                let status = child.wait().map_or_else(|error| error.to_string(), |status| status.to_string());
                log::notice(format!("{id} has ended ({status}). Start it again with: {command}"));
            }
        }
        std::future::pending().await
    }
}

impl Drop for Processes {
    fn drop(&mut self) {
        // A suspended node would not notice the end of its pipe.
        self.children.values_mut().for_each(|(child, _)| drop(child.kill()));
        self.children.values_mut().for_each(|(child, _)| drop(child.wait()));
    }
}
