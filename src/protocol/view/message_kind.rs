//! The kinds of messages that a story can tell apart: those of clients, and those of Raft.
//!
//! A view carries a kind as a name, because any protocol can add its own. The code that writes such a name and the
//! code that reads it share this enum, so they cannot disagree on the spelling.

/// Defines the enum and both conversions from one list, so that neither can miss a kind.
macro_rules! message_kinds {
    ($($kind:ident = $name:literal,)*) => {
        #[derive(Clone, Copy)]
        pub(crate) enum MessageKind {
            $($kind,)*
        }

        impl MessageKind {
            /// The name in views, scripts and traces.
            pub(crate) fn name(self) -> &'static str {
                match self {
                    $(Self::$kind => $name,)*
                }
            }

            /// None for a kind that only another protocol has.
            #[cfg(any(feature = "room", target_arch = "wasm32"))]
            pub(crate) fn from_name(name: &str) -> Option<Self> {
                [$(Self::$kind,)*].into_iter().find(|kind| kind.name() == name)
            }
        }
    };
}

message_kinds! {
    Request = "request",
    Answer = "answer",
    PreVote = "PreVote",
    PreVoteReply = "PreVoteReply",
    RequestVote = "RequestVote",
    RequestVoteReply = "RequestVoteReply",
    AppendEntries = "AppendEntries",
    AppendEntriesReply = "AppendEntriesReply",
    InstallSnapshot = "InstallSnapshot",
    InstallSnapshotReply = "InstallSnapshotReply",
    TimeoutNow = "TimeoutNow",
    Forward = "Forward",
    ReadIndex = "ReadIndex",
    ReadIndexReply = "ReadIndexReply",
}
