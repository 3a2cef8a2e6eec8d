//! `raft-playground master`: the site, and live rooms that a whole class shares.
//!
//! # Threads
//!
//! One thread serves all connections, and never blocks. Each room has a thread of its own, so a long replay in one room
//! delays neither the sockets nor another room. Work on the room server as a whole, such as `apply`, runs on tokio's
//! threads for blocking work.
//!
//! # Nothing is shown before it is saved
//!
//! The thread of a room takes all commands that have arrived, in their order, and saves the room once. Only then does
//! it publish and reply. So a class that answers at the same moment shares its fsyncs, and whatever a client has seen
//! survives a crash. If the save fails or a command panics, the room returns to its saved state.
//!
//! # States, not changes
//!
//! Each message is serialized once, and a connection holds only pointers to the latest ones. So a slow phone skips
//! scenes and needs no queue, and a late one needs no history.
//!
//! # Who may do what
//!
//! The *presenter* has the key from the room server's folder, and may do everything. A *participant* knows the code of
//! a room, and may answer, write and decide in it. A *screen* only watches. Participants and screens are *guests*,
//! whose messages and connections have tight limits.
//!
//! | file | content |
//! | --- | --- |
//! | `http.rs`, `address.rs` | the routes; the addresses and names under which the room server answers |
//! | `access.rs` | the key, and the tickets that stand for it in links |
//! | `socket.rs`, `commands.rs` | one WebSocket; one of its requests |
//! | `rooms.rs`, `room_thread.rs` | all rooms and definitions; the thread of one room |
//! | `push.rs`, `overview.rs` | the latest messages of a connection; the one about the whole room server |
//! | `store/` | the state on disk, and how `apply` and `steer` find a room server |
//! | `limits.rs` | what a client may use |

mod access;
mod address;
mod commands;
mod http;
mod limits;
mod overview;
mod push;
mod room_thread;
mod rooms;
mod socket;
pub(super) mod store;
#[cfg(test)]
mod tests;

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Arc;

use clap::Args;
use tokio::net::TcpListener;
use tokio::sync::{Semaphore, watch};

use crate::addons::room::notice::notice;
use crate::addons::room::wire::{Applied, File};
use crate::host::file_kind::FileKind;
use crate::host::net::{lock, signal};
use crate::host::site::compressed::{Site, read_site};
use crate::host::site::page;
use crate::host::{input, output};
use crate::sim::Refused;
use access::Access;
use address::{Address, Location, PublicUrl};
use rooms::Rooms;
use store::Store;

const DEFINITION_INPUT: input::Kind = input::Kind {
    expected: "a scenario or a lecture file",
    max_megabytes: 1,
    own: &[FileKind::Scenario, FileKind::Lecture],
};

const EXAMPLES: &str = "\
Examples:
  raft-playground master ten_minutes --listen        present a built-in lecture to phones
  raft-playground master story.toml lecture.toml     apply both, and open a room for the last
  raft-playground master --url https://example.org/  run behind a reverse proxy";

// The arguments of the command `master`. No doc comment, because the help text is in src/cli/mod.rs.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Master {
    /// Scenario or lecture files to apply, or built-in names; a room opens for the last one
    #[arg(value_name = "FILE")]
    files: Vec<String>,
    /// Directory for the server's state [default: in your user data directory]
    #[arg(long, value_name = "DIR")]
    state: Option<PathBuf>,
    /// Accept connections from other computers, on all IP addresses or only on ADDRESS
    #[arg(long, value_name = "ADDRESS", num_args = 0..=1, default_missing_value = "0.0.0.0", value_parser = parse_ip)]
    listen: Option<IpAddr>,
    /// Port to listen on, or 0 for any free port
    #[arg(long, value_name = "N", default_value_t = 8090)]
    port: u16,
    /// Public URL that participants use, for example behind a reverse proxy
    #[arg(long, value_name = "PUBLIC_URL", value_parser = PublicUrl::parse)]
    url: Option<PublicUrl>,
    /// Serve the web app from this build directory instead of the built-in one
    #[arg(long, value_name = "DIR")]
    site: Option<PathBuf>,
}

fn parse_ip(text: &str) -> Result<IpAddr, &'static str> {
    text.parse().map_err(|_| "expected an IP address of this computer (put files before --listen)")
}

/// The running room server, which all connections share.
struct RoomServer {
    rooms: Rooms,
    access: Access,
    address: Address,
    site: Site,
    /// Places for participants and screens. Presenters need none.
    guests: Semaphore,
    screens: Semaphore,
    closing: Semaphore,
    times: limits::Times,
    /// Each WebSocket has a receiver.
    stopping: watch::Sender<bool>,
}

impl RoomServer {
    fn new(rooms: Rooms, key: String, address: Address, site: Site, guests: usize) -> RoomServer {
        let [guests, screens, closing] = [guests, limits::SCREENS, limits::CLOSING].map(Semaphore::new);
        let access = Access::new(key);
        let stopping = watch::Sender::new(false);
        RoomServer { rooms, access, address, site, guests, screens, closing, times: limits::TIMES, stopping }
    }

    /// Serves until the signal, and then tells every client.
    async fn serve(self: Arc<Self>, listener: TcpListener, connections: usize, signal: impl Future<Output = ()>) {
        tokio::select! {
            () = signal => {}
            never = http::accept(listener, self.clone(), connections) => match never {},
        }
        self.stopping.send_replace(true);
        drop(tokio::time::timeout(limits::FINISH_TIME + 2 * limits::BYE_TIME, self.stopping.closed()).await);
    }
}

impl Master {
    pub(crate) fn run(&self) -> Result<ExitCode, Refused> {
        // With the allocator's huge pages, the thread of each room would take 8 MB instead of 1.5.
        #[cfg(target_os = "linux")]
        let _ = nix::sys::prctl::set_thp_disable(true);
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().map_err(failed)?;
        let result = runtime.block_on(self.start());
        // Waits for no thread. Whatever a client has seen is on disk, and a save that is cut short leaves the last one.
        runtime.shutdown_background();
        result.map(|()| ExitCode::SUCCESS)
    }

    async fn start(&self) -> Result<(), Refused> {
        let site = self.site.as_deref().map(read_site).transpose()?;
        let folder = self.state.clone().map_or_else(Store::default_folder, Ok).map_err(Refused)?;
        let (rooms, key) = Rooms::open(&folder).map_err(Refused)?;
        let ip = self.listen.unwrap_or(Ipv4Addr::LOCALHOST.into());
        let listener = http::listen(SocketAddr::new(ip, self.port)).map_err(Refused)?;
        let address = Address { bound: listener.local_addr().map_err(failed)?, public: self.url.clone() };
        let code = self.open_room(&rooms)?;
        // A build takes minutes, so everything else that can fail comes first.
        let site = Site::new(site.map_or_else(page::load, Ok)?);
        if let Some(PublicUrl { path, .. }) =
            self.url.as_ref().filter(|url| site.has_folder(url.path.trim_matches('/')))
        {
            return Err(Refused(format!(
                "the path {path} conflicts with a directory of the web app: choose another path for --url"
            )));
        }
        let (guests, connections) = limits::connections();
        if guests < limits::CONNECTIONS / 2 {
            rooms.overview.warn(&notice!(
                "presenter.file-limit"(guests),
                "the open file limit allows only {guests} participants: raise it with `ulimit -n`"
            ));
        }
        let _announcement: store::Announcement = rooms.store.announce(&address.local_url());
        let server = Arc::new(RoomServer::new(rooms, key, address, site, guests));
        let signal = signal().map_err(failed)?;
        print_addresses(&server, code.as_deref());
        println!(
            "The state is in {}. Ctrl-C stops the room server; its rooms go on at the next start.",
            folder.display()
        );
        // Nobody has learned the address. `main` turns the lost line into the status.
        if !output::is_stdout_lost() {
            server.serve(listener, connections, signal).await;
        }
        Ok(())
    }

    /// Applies the files. Returns the code of the room for the last one.
    fn open_room(&self, rooms: &Rooms) -> Result<Option<String>, Refused> {
        let is_file = |name: &&String| name.contains(['.', '/', '\\']) || Path::new(name).is_file();
        let files = read_definitions(self.files.iter().filter(is_file))?;
        for name in self.files.iter().filter(|name| !is_file(name)) {
            rooms.text(name, None)?;
        }
        if !files.is_empty() {
            print_applied(&rooms.apply(&files)?);
        }
        let Some(last) = self.files.last() else { return Ok(None) };
        let running = rooms.running(last)?;
        for code in running.outdated {
            println!("Room {code} still runs an older revision, and its phones stay there. `steer` can stop it.");
        }
        if let Some(code) = running.current {
            println!(
                "Room {code} goes on where it was. For a new one, end it with X on the projector, and run this again."
            );
            return Ok(Some(code));
        }
        Ok(Some(rooms.start(Some(last), None, None)?))
    }
}

pub(super) fn read_definitions(paths: impl Iterator<Item: AsRef<Path>>) -> Result<Vec<File>, Refused> {
    let mut files = Vec::new();
    for path in paths {
        let text = input::read_text(&path, DEFINITION_INPUT)?;
        input::check_kind(&path, &text, DEFINITION_INPUT)?;
        files.push(File { name: input::name(&path), text });
    }
    Ok(files)
}

pub(super) fn print_applied(applied: &Applied) {
    applied.warnings.iter().for_each(|warning| output::report(format!("warning: {warning}")));
    println!("{} created, {} updated, {} unchanged", applied.created, applied.updated, applied.unchanged);
}

fn failed(error: std::io::Error) -> Refused {
    Refused(format!("cannot start the room server: {error}"))
}

fn print_addresses(RoomServer { address, access, .. }: &RoomServer, code: Option<&str>) {
    let url = address.url();
    let is_local = address.public.is_none();
    println!("The master listens at {}", address.local_url());
    println!("Participants join at {url}{}", code.unwrap_or("room/"));
    match &address.network_urls()[..] {
        _ if !is_local => {}
        [] if address.bound.ip().is_loopback() => {
            println!("  Only this computer can connect. Pass --listen to let others join.");
        }
        [] if address.bound.ip().is_unspecified() => println!("  This computer is in no network yet."),
        [_, others @ ..] if !others.is_empty() => {
            println!("  If they cannot, give --listen the address in {}", others.join(" or "));
        }
        _ => {}
    }
    if !address.bound.ip().is_loopback() {
        println!("  Plain http is not encrypted: others in the network can read what is sent, so present from here.");
    }
    // The terminal may be on the projector.
    let (site, works_from) =
        if is_local { (address.local_url(), Location::ThisComputer) } else { (url, Location::Anywhere) };
    let ticket = access.new_ticket(works_from);
    let page = code.map_or("steer.html".to_string(), |code| format!("screen.html?code={code}"));
    println!("Present at {site}room/{page}#ticket={ticket}");
    let place = if is_local { "only on this computer" } else { "for anybody who sees it" };
    let minutes = limits::TICKET_TIME.as_secs() / 60;
    println!("  This link works once, within {minutes} minutes, and {place}. `steer --link` prints another.");
}
