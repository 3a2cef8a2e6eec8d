//! What a client may use. docs/limits.md states these numbers.
//!
//! Anybody in the hall can connect, so all that a guest can make the room server hold has a bound. A higher one is
//! kinder to a slow or busy phone, and a lower one frees a place sooner.

use std::time::Duration;

/// The time limits of a connection. A test shortens them.
#[derive(Clone, Copy)]
pub(super) struct Times {
    /// For the headers of a request, and between two requests.
    pub header: Duration,
    /// For a connection that does not become a WebSocket.
    pub http: Duration,
    /// For a client to take one message.
    pub send: Duration,
    /// Between two pings. They also keep proxies from closing a quiet connection.
    pub ping: Duration,
    /// For a client that sends nothing, not even a pong. That is three times the pause between pings.
    pub silent: Duration,
}

pub(super) const TIMES: Times = Times {
    header: Duration::from_secs(15),
    http: Duration::from_secs(300),
    send: Duration::from_secs(20),
    ping: Duration::from_secs(20),
    silent: Duration::from_secs(60),
};
/// For a room to answer a command. Its client can send nothing else meanwhile.
pub(super) const COMMAND_TIME: Duration = Duration::from_secs(60);
/// For the presenter to open a link. Until then, an unused ticket is as good as the key.
pub(super) const TICKET_TIME: Duration = Duration::from_secs(15 * 60);
/// After a signal, for the commands that have begun.
pub(super) const FINISH_TIME: Duration = Duration::from_secs(2);
/// For a client to take the last message.
pub(super) const BYE_TIME: Duration = Duration::from_secs(1);

/// Of a request. The room server needs few headers, but a browser may add the cookies of other sites on the same host.
pub(super) const HEADER_BYTES: usize = 32 << 10;
/// A guest is a participant or a screen. Its longest command is an answer, or a write of two words.
pub(super) const GUEST_MESSAGE_BYTES: usize = 4 << 10;
/// Enough for the 2 MB of an `apply`, even if JSON takes six bytes for each.
pub(super) const PRESENTER_MESSAGE_BYTES: usize = 16 << 20;
/// With more, the kernel would hold many outdated scenes for a slow phone.
pub(super) const SEND_BUFFER_BYTES: u32 = 64 << 10;

/// A guest may send one message in this time, and [`BURST`] at once.
pub(super) const MESSAGE_TIME: Duration = Duration::from_millis(100);
pub(super) const BURST: u32 = 50;

/// Connections of one participant: tabs, and those that a phone has lost without notice.
pub(super) const TABS: usize = 4;
/// The most rooms that can exist, including those that have stopped. Each keeps a thread, and a place in every
/// overview.
pub(super) const ROOMS: usize = 100;
/// Commands that wait for one room. Each connection has at most one, so this is more than all guests can fill.
pub(super) const QUEUE: usize = 4096;
/// Of each kind: guests, and connections for files. There is no limit for each IP address, since a hall shares one.
pub(super) const CONNECTIONS: usize = 2000;
/// Guests that only watch. A room that admits nobody else still admits them, so they must not take all places.
pub(super) const SCREENS: usize = 100;
/// Connections that wait for the client to confirm their end.
pub(super) const CLOSING: usize = 32;
/// Open files for presenters, for the state, and for [`CLOSING`].
const RESERVED_FILES: usize = 128;

/// Raises the soft limit of open files, which is often 256 or 1,024. Returns how many guests and how many connections
/// for files fit.
pub(super) fn connections() -> (usize, usize) {
    let wanted = 2 * CONNECTIONS + RESERVED_FILES;
    let files = rlimit::increase_nofile_limit(wanted as u64).ok().and_then(|files| usize::try_from(files).ok());
    let spare = files.unwrap_or(wanted).saturating_sub(RESERVED_FILES).max(16);
    // If files are scarce, guests get most of them: a guest stays for the whole lecture, and a download ends.
    let guests = CONNECTIONS.min(spare / 4 * 3);
    (guests, CONNECTIONS.min(spare - guests))
}
