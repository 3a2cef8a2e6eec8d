//! The levels of detail at which scenes follow a client's request.

/// How much of a request is told.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Verbosity {
    /// A scene each for the request, the entry, the commit and the answer.
    Full,
    /// Only the answer, and the first obstacle of each client.
    Brief,
    /// Only the answer, because many clients meet the same obstacles at once.
    Crowd,
    /// Like `Crowd`, and an injected bug only for the first request that meets it.
    Burst,
}
