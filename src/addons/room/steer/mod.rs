//! The command `steer`: a terminal interface to a room server and its rooms.
//!
//! It shows the room server's overview as a tree of rooms, clients and requests, and sends commands to the selected
//! room. It keeps no state of its own beyond the selection, so several presenters can steer at once.
//!
//! [`App`] turns keys and news into a new state and into commands, without input or output, which lets the tests press
//! keys without a terminal or a room server. The loop in this file draws that state, and another thread owns the
//! connection.
//!
//! | file | content |
//! | --- | --- |
//! | `app.rs` | the state, and what each key does |
//! | `tree.rs`, `detail.rs` | the rows on the left; the text on the right |
//! | `draw.rs` | the layout, for any size of terminal |
//! | `connection.rs` | the thread that talks to the room server, and connects again |

mod app;
mod connection;
mod detail;
mod draw;
#[cfg(test)]
mod tests;
mod tree;

use std::io::{self, IsTerminal};
use std::process::ExitCode;
use std::sync::mpsc::{self, Receiver, Sender};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use clap::Args;
use ratatui::crossterm::{self, event};
use ratatui::widgets::ListState;

use crate::addons::room::client::ServerArgs;
use crate::addons::room::wire::{Command, Request};
use crate::host::net;
use crate::sim::Refused;
use app::{App, News};

/// How long news from the room server may wait to be drawn.
const POLL: Duration = Duration::from_millis(30);
/// The least time between two requests for a history, each of which makes a room replay its past.
const HISTORY_EVERY: Duration = Duration::from_millis(300);

#[derive(Args)]
pub(crate) struct Steer {
    #[command(flatten)]
    server: ServerArgs,
    /// Print a single-use link that signs a browser in as the presenter, then exit
    #[arg(long)]
    link: bool,
}

impl Steer {
    pub(crate) fn run(self) -> Result<ExitCode, Refused> {
        let mut connection = self.server.connect()?;
        if self.link {
            println!("{}", connection.request::<String>(Command::Link)?);
            return Ok(ExitCode::SUCCESS);
        }
        if !io::stdin().is_terminal()
            || !io::stdout().is_terminal()
            || std::env::var("TERM").is_ok_and(|term| term == "dumb")
        {
            return Err(Refused(
                "`steer` needs an interactive terminal: run it in one, or use `steer --link` to control rooms from a \
                 browser"
                    .into(),
            ));
        }
        let (commands, outbox) = mpsc::channel();
        let (inbox, news) = mpsc::channel();
        let thread = std::thread::spawn(move || connection::stay_connected(&self.server, connection, &outbox, &inbox));
        let result = watch_signals().and_then(|signals| show(&commands, &news, &[thread, signals]));
        drop(ratatui::try_restore());
        result.map_err(|why| Refused(format!("cannot use the terminal: {why}")))
    }
}

/// A thread that ends at SIGINT or SIGTERM, which would otherwise leave the terminal unusable.
fn watch_signals() -> io::Result<JoinHandle<()>> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let signal = runtime.block_on(async { net::signal() })?;
    Ok(std::thread::spawn(move || runtime.block_on(signal)))
}

/// Runs until the user quits, or one of the threads ends.
fn show(commands: &Sender<Request>, news: &Receiver<News>, threads: &[JoinHandle<()>]) -> io::Result<ExitCode> {
    let has_colors = anstream::AutoStream::choice(&io::stdout()) != anstream::ColorChoice::Never;
    // crossterm would follow NO_COLOR in spite of `--color always`.
    crossterm::style::force_color_output(true);
    // This also restores the terminal at a panic.
    let mut terminal = ratatui::try_init()?;
    let mut app = App::default();
    let mut list = ListState::default();
    let mut has_changed = true;
    let mut refreshed = Instant::now();
    while !app.has_quit && !threads.iter().any(JoinHandle::is_finished) {
        if std::mem::take(&mut has_changed) {
            terminal.draw(|frame| draw::draw(frame, &mut app, &mut list, has_colors))?;
        }
        if event::poll(POLL)? {
            event::read()?.as_key_press_event().into_iter().for_each(|key| app.press(key));
            has_changed = true;
        }
        for update in news.try_iter() {
            app.hear(update);
            has_changed = true;
        }
        if refreshed.elapsed() > HISTORY_EVERY {
            app.refresh_history();
            refreshed = Instant::now();
        }
        app.outbox.drain(..).for_each(|command| drop(commands.send(command)));
    }
    Ok(if app.has_quit { ExitCode::SUCCESS } else { ExitCode::from(2) })
}
