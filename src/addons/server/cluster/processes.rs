//! The nodes that `cluster` has started. They end with it, because each one watches a pipe from here.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::ffi::OsString;
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};

use tokio::task::JoinSet;

use crate::addons::server::node::{ERROR_STATUS, failed, log};
use crate::host::output;
use crate::sim::Refused;
use crate::types::NodeId;

struct NodeProcess {
    child: Child,
    /// The shell command with which a user can start the node again.
    restart_command: String,
}

pub(super) enum Start {
    Listening,
    /// The node has printed why, and has ended.
    Failed {
        restart_command: String,
    },
}

#[derive(Default)]
pub(super) struct Processes {
    children: BTreeMap<NodeId, NodeProcess>,
    /// One task per node, which passes on what the node prints and finishes when the node ends.
    printers: JoinSet<NodeId>,
}

impl Processes {
    /// Starts a node with the options `shared`, and blocks until it is listening or has ended.
    pub(super) fn start(&mut self, id: NodeId, folder: &Path, shared: &[OsString]) -> Result<Start, Refused> {
        let folder = std::path::absolute(folder).map_err(failed)?;
        let own = ["node".into(), "--id".into(), id.to_string().into(), "--data".into(), folder.into_os_string()];
        let program = std::env::current_exe().map_err(failed)?;
        let arguments = [&own, shared].concat();
        // The node ends when this pipe closes, which happens even if `cluster` is killed. The option is kept out of
        // `arguments`, because a node that the user restarts has no such pipe.
        let mut command = Command::new(&program);
        command.args(&arguments).arg("--end-with-stdin").stdin(Stdio::piped()).stdout(Stdio::piped());
        // In its own process group the node doesn't receive Ctrl-C, which would look like a crash.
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
        let restart_command = words.join(" ");

        // A node prints its first line once it is listening. Its errors go straight to the shared standard error.
        let Some(first_line) = lines.next() else {
            drop(child.kill());
            drop(child.wait());
            return Ok(Start::Failed { restart_command });
        };
        self.children.insert(id, NodeProcess { child, restart_command });
        log::plain(first_line);
        self.printers.spawn_blocking(move || {
            lines.for_each(log::plain);
            id
        });
        Ok(Start::Listening)
    }

    /// Whenever a node ends, prints how to start it again. Never returns, even after the last node has ended.
    pub(super) async fn report(&mut self) -> Infallible {
        while let Some(Ok(id)) = self.printers.join_next().await {
            if let Some(NodeProcess { mut child, restart_command }) = self.children.remove(&id) {
                let status = child.wait();
                let has_failed = status.as_ref().is_ok_and(|status| status.code() == Some(ERROR_STATUS.into()));
                let advice = if has_failed { "Follow its message before you start" } else { "Start" };
                let status = status.map_or_else(|error| error.to_string(), |status| status.to_string());
                log::notice(format!("{id} has exited ({status}). {advice} it again with: {restart_command}"));
            }
        }
        std::future::pending().await
    }
}

impl Drop for Processes {
    fn drop(&mut self) {
        // Closing the pipes isn't enough, because a suspended node wouldn't notice.
        for process in self.children.values_mut() {
            drop(process.child.kill());
        }
        for process in self.children.values_mut() {
            drop(process.child.wait());
        }
    }
}
