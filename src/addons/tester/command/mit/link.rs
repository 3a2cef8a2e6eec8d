//! The notices that the CLI and the adapter exchange besides Maelstrom's messages.
//!
//! The adapter sends a [`Notice`] to the client that sent `init`. The CLI adds a few fields to `init`, and sends:
//!
//! | type | meaning |
//! | --- | --- |
//! | `lost` | the request or the reply of the call with the ID `call` will never arrive |
//! | `crashed` | no call to `node` that is waiting will get a reply |
//! | `next_step` | the timeout of each waiting call starts again |
//! | `take_snapshots` | call `Snapshot` from now on |

use std::time::Duration;

use serde::Deserialize;
use serde_json::{Value, json};

use crate::addons::tester::checker::{Applied, Happening, SnapshotStep, SnapshotUse};
use crate::addons::tester::command::adapters::ExpiredCall;
use crate::addons::tester::command::network::Network;
use crate::addons::tester::command::proof::one_line;
use crate::addons::tester::command::setup::Stop;

/// A call whose request or reply is held waits for this many election timeouts after the test's last step. Tests wait
/// 15 for the next step of a solution, which may not go on until its call has returned.
const CALL_TIMEOUT_FACTOR: u32 = 13;
const MIN_CALL_TIMEOUT: Duration = Duration::from_secs(2);

/// What the adapter tells the CLI.
#[derive(Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
enum Notice {
    /// The adapter can't run this solution. The text says why, and what to do.
    Problem {
        text: String,
    },
    /// The solution has a package variable that holds peers.
    SharedVariable {
        name: String,
    },
    MakeReturned,
    /// The call with this `msg_id` has timed out, so the solution will never see its reply.
    CallExpired {
        call: u64,
    },
    Apply(Applied),
    /// Raft has left out commands, and the adapter doesn't know what they were.
    MissedCommands,
    Snapshot(SnapshotUse),
    SnapshotReturned,
    /// The solution's own tester never calls `Snapshot`.
    SnapshotsOptional,
    /// The Persister has got a snapshot.
    SnapshotSaved,
    /// The solution doesn't support the course's snapshots.
    NoSnapshots {
        why: String,
    },
}

impl Network<'_> {
    /// Adds the adapter's settings to the body of `init`.
    pub(in crate::addons::tester::command) fn configure_adapter(&self, init: &mut Value) {
        let call_timeout = (self.timeout * CALL_TIMEOUT_FACTOR).max(MIN_CALL_TIMEOUT);
        init["call_timeout_ms"] = json!(call_timeout.as_millis());
        init["takes_snapshots"] = json!(self.adapter.takes_snapshots);
        init["applied"] = json!(self.checker.applied_commands());
    }

    /// Handles a message that a node's adapter has sent to the CLI.
    pub(in crate::addons::tester::command) fn on_notice(&mut self, node: usize, body: Value) -> Result<(), Stop> {
        let notice = serde_json::from_value(body)
            .map_err(|error| Stop::Unusable(format!("cannot parse a message from the adapter ({error})")))?;
        match notice {
            Notice::Problem { text } => return Err(Stop::Unusable(one_line(&text))),
            Notice::NoSnapshots { why } => return Err(Stop::NotApplicable(why)),
            Notice::MissedCommands => {
                return Err(Stop::Missed("a run in which a node leaves out no command that is unknown".to_string()));
            }
            Notice::SharedVariable { name } => self.adapter.shared_variable = Some(name),
            Notice::MakeReturned => _ = self.adapter.made_nodes.insert(node),
            Notice::CallExpired { call } => self.note_expired_call(node, call),
            Notice::SnapshotsOptional => self.adapter.are_snapshots_optional = true,
            Notice::Apply(applied) => self.record_event(Happening::Apply(applied))?,
            Notice::Snapshot(snapshot) => {
                if snapshot.step == SnapshotStep::Take {
                    self.adapter.has_called_snapshot = true;
                    self.adapter.nodes_in_snapshot.insert(node);
                }
                self.record_event(Happening::Snapshot(snapshot))?;
            }
            Notice::SnapshotReturned => _ = self.adapter.nodes_in_snapshot.remove(&node),
            Notice::SnapshotSaved => self.adapter.has_saved_snapshot = true,
        }
        Ok(())
    }

    fn note_expired_call(&mut self, caller: usize, call: u64) {
        let name = self.name(caller);
        let id = self.record.events.iter().rev().find_map(|event| match &event.what {
            Happening::Send { id, from, body, .. } if *from == name && body["msg_id"] == call => Some(*id),
            _ => None,
        });
        let Some(request) = self.last_sent(|packet| Some(packet.id) == id) else { return };
        let was_overtaken = self.packets.iter().any(|packet| packet.follows(&request));
        self.adapter.expired_calls.insert(request.id, ExpiredCall { kind: request.meaning.kind, was_overtaken });
    }

    /// Keeps the calls alive whose messages are held, since the test has moved on and may yet deliver them.
    pub(in crate::addons::tester::command) fn extend_held_calls(&self) {
        if self.held().next().is_some() {
            for node in self.all() {
                self.tell_adapter(node, json!({ "type": "next_step" }));
            }
        }
    }

    /// Makes the call fail to which a lost message between two nodes belongs.
    pub(in crate::addons::tester::command) fn fail_call(&self, from: usize, to: usize, body: &Value) {
        match body.get("in_reply_to") {
            Some(call) => self.tell_adapter(to, json!({ "type": "lost", "call": call })),
            None => self.tell_adapter(from, json!({ "type": "lost", "call": body["msg_id"] })),
        }
    }

    /// Makes all calls fail that wait for a node which has crashed.
    pub(in crate::addons::tester::command) fn fail_calls_to(&mut self, crashed: usize) {
        self.adapter.nodes_in_snapshot.remove(&crashed);
        for node in self.others(crashed) {
            self.tell_adapter(node, json!({ "type": "crashed", "node": self.name(crashed) }));
        }
    }

    /// Has all nodes call `Snapshot` from now on, also after a restart.
    pub(super) fn start_taking_snapshots(&mut self) {
        self.adapter.takes_snapshots = true;
        for node in self.all() {
            self.tell_adapter(node, json!({ "type": "take_snapshots" }));
        }
    }
}
