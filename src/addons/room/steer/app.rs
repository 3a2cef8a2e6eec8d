//! The state of the interface, and how keys and the room server change it. It has no input or output of its own.

use ratatui::crossterm::event::{KeyCode, KeyEvent, KeyModifiers};
use serde::Deserialize;
use serde_json::Value;

use super::tree::{Item, Owner, Tree};
use crate::addons::room::wire::{
    Command, Definition, Overview, Request, RequestMessage, RoomState, RoomSummary, Started,
};

/// In bytes. Text that was pasted by mistake must not become a message for which the room server ends the connection.
const MAX_INPUT: usize = 1_000;

/// What the connection reports.
pub(super) enum News {
    Overview(Overview),
    /// A command, and its result or refusal.
    Reply(Request, Result<Value, String>),
    /// The text of the banner.
    Lost(String),
}

/// Where the keys go. A code names the room that was selected when the box opened.
#[derive(Default, PartialEq)]
pub(super) enum Focus {
    #[default]
    Tree,
    Detail,
    Search,
    Inject(String),
    Start,
    /// The command, and the question that has to be answered first.
    Confirm(Request, String),
}

#[derive(Default)]
pub(super) struct App {
    pub overview: Overview,
    pub tree: Tree,
    pub focus: Focus,
    /// The text of the box for a step or a definition.
    pub input: String,
    pub banner: Option<String>,
    /// How the last command has ended.
    pub notice: Option<Result<String, String>>,
    /// The first line of the detail view that is shown, and how many lines fit. Drawing corrects both.
    pub scroll: usize,
    pub page: usize,
    /// Commands that wait to be sent.
    pub outbox: Vec<Request>,
    pub has_quit: bool,
    /// The last command `messages` that was answered, with the answer.
    history: Option<(Request, Result<Vec<RequestMessage>, String>)>,
    is_history_stale: bool,
    awaits_history: bool,
    /// A room that was started here, to be selected once the overview has it.
    started: Option<String>,
}

impl App {
    pub(super) fn selected(&self) -> Option<Item<'_>> {
        let rows = self.tree.rows(&self.overview);
        rows.get(self.tree.position(&rows)).map(|row| row.item)
    }

    fn history_command(&self) -> Option<Request> {
        let Item::Request(Owner { room, run, client }, request, _) = self.selected()? else { return None };
        let run = run.map(|run| run.name.clone());
        let client = client.id.clone();
        Some(Request::for_room(&room.code, Command::Messages { run, client, request }))
    }

    /// The messages of the selected request, if they have come.
    pub(super) fn history(&self) -> Option<&Result<Vec<RequestMessage>, String>> {
        self.history
            .as_ref()
            .filter(|(command, _)| Some(command) == self.history_command().as_ref())
            .map(|(_, all)| all)
    }

    /// Asks for the messages of the selected request if they may have changed, but never twice at a time.
    pub(super) fn refresh_history(&mut self) {
        if !self.awaits_history
            && self.banner.is_none()
            && (self.is_history_stale || self.history().is_none())
            && let Some(command) = self.history_command()
        {
            self.awaits_history = true;
            self.is_history_stale = false;
            self.outbox.push(command);
        }
    }

    pub(super) fn hear(&mut self, news: News) {
        match news {
            News::Overview(overview) => {
                // Other rooms and people who join are no reason for a replay.
                let is_same = self.selected().is_some_and(|old| overview.rooms.iter().any(|new| is_same_run(old, new)));
                self.is_history_stale |= self.banner.take().is_some() || !is_same;
                self.overview = overview;
            }
            News::Lost(text) => self.banner = Some(text),
            News::Reply(request, result) if matches!(request.command, Command::Messages { .. }) => {
                let messages = result.and_then(|all| serde_json::from_value(all).map_err(|why| why.to_string()));
                self.history = Some((request, messages));
                self.awaits_history = false;
            }
            News::Reply(request, result) => self.report(&request, result),
        }
        if let Some(code) = self.started.take_if(|code| self.overview.rooms.iter().any(|room| room.code == *code)) {
            self.tree.selected = vec![code];
            self.tree.filter = String::new();
        }
        let rows = self.tree.rows(&self.overview);
        self.tree.select(&rows, self.tree.position(&rows));
    }

    fn report(&mut self, request: &Request, result: Result<Value, String>) {
        let what = name_of(&request.command);
        let mut hint = "";
        match (&request.command, &result) {
            (Command::Start { .. }, Ok(started)) => {
                self.started = Started::deserialize(started).ok().map(|started| started.code);
                hint = ". To present it, open the address from `steer --link`.";
            }
            (Command::Step { .. }, Ok(Value::String(warning))) => {
                self.notice = Some(Err(format!("Done, but {warning}")));
                return;
            }
            // A refused step returns to the box, to be corrected.
            (Command::Step { step }, Err(_)) if self.input.is_empty() && matches!(self.focus, Focus::Inject(_)) => {
                self.input.clone_from(step);
            }
            _ => {}
        }
        self.notice = Some(result.map(|_| format!("Done: {what}{hint}")).map_err(|why| format!("{what}: {why}")));
    }

    /// Nothing waits for a lost room server, because the room may be somewhere else by the time it is back.
    fn send(&mut self, command: Request) {
        match self.banner {
            Some(_) => self.report(&command, Err("not sent, because the server is unreachable".to_string())),
            None => self.outbox.push(command),
        }
    }

    pub(super) fn press(&mut self, key: KeyEvent) {
        let before = self.tree.selected.clone();
        self.notice = None;
        match (&self.focus, key.code) {
            (_, KeyCode::Char('c')) if key.modifiers == KeyModifiers::CONTROL => self.has_quit = true,
            (Focus::Confirm(command, _), code) => {
                if code == KeyCode::Char('y') {
                    self.send(command.clone());
                }
                self.focus = Focus::Tree;
            }
            (_, KeyCode::PageUp) => self.scroll = self.scroll.saturating_sub(self.page),
            (_, KeyCode::PageDown) => self.scroll = self.scroll.saturating_add(self.page),
            (Focus::Detail | Focus::Inject(_), KeyCode::Up) => self.scroll = self.scroll.saturating_sub(1),
            (Focus::Detail | Focus::Inject(_), KeyCode::Down) => self.scroll = self.scroll.saturating_add(1),
            (Focus::Detail, KeyCode::Home) => self.scroll = 0,
            (Focus::Detail, KeyCode::End) => self.scroll = usize::MAX,
            (Focus::Detail, KeyCode::Tab | KeyCode::Esc | KeyCode::Left) => self.focus = Focus::Tree,
            (Focus::Tree, KeyCode::Tab | KeyCode::Enter) => self.focus = Focus::Detail,
            (Focus::Tree | Focus::Search, KeyCode::Esc) => {
                self.focus = Focus::Tree;
                self.tree.filter = String::new();
            }
            (Focus::Tree | Focus::Detail, KeyCode::Char(letter))
                if (key.modifiers - KeyModifiers::SHIFT).is_empty() =>
            {
                self.run_shortcut(letter);
            }
            (Focus::Tree, code) | (Focus::Search, code @ (KeyCode::Up | KeyCode::Down)) => self.walk(code),
            (Focus::Search | Focus::Inject(_) | Focus::Start, _) => self.edit(key),
            (Focus::Detail, _) => {}
        }
        if self.tree.selected != before {
            self.scroll = 0;
        }
    }

    fn walk(&mut self, code: KeyCode) {
        let rows = self.tree.rows(&self.overview);
        let at = self.tree.position(&rows);
        let Some(row) = rows.get(at) else { return };
        let to = match (code, row.is_open) {
            (KeyCode::Up, _) => at.saturating_sub(1),
            (KeyCode::Down, _) | (KeyCode::Right, Some(true)) => at + 1,
            (KeyCode::Home, _) => 0,
            (KeyCode::End, _) => rows.len(),
            (KeyCode::Right, Some(false)) | (KeyCode::Left, Some(true)) => {
                self.tree.is_open.insert(row.path.clone(), code == KeyCode::Right);
                at
            }
            (KeyCode::Left, _) => rows[..at].iter().rposition(|above| row.path.starts_with(&above.path)).unwrap_or(at),
            _ => at,
        };
        self.tree.select(&rows, to);
    }

    fn run_shortcut(&mut self, letter: char) {
        let room =
            self.selected().and_then(Item::room).map(|room| (room.code.clone(), room.state == RoomState::Stopped));
        match (letter, room) {
            ('q', _) => self.has_quit = true,
            ('/', _) => self.focus = Focus::Search,
            ('s', _) => {
                self.input = match self.selected() {
                    Some(Item::Definition(definition)) => definition.name.clone(),
                    Some(Item::Shipped(shipped)) => shipped.name.clone(),
                    _ => String::new(),
                };
                self.focus = Focus::Start;
            }
            ('i', Some((code, _))) => (self.focus, self.input) = (Focus::Inject(code), String::new()),
            ('n', Some((code, _))) => self.send(Request::for_room(&code, Command::Next)),
            ('b', Some((code, _))) => self.send(Request::for_room(&code, Command::Back)),
            ('x', Some((code, is_stopped))) => {
                let (command, question) = match is_stopped {
                    true => (Command::Remove, format!("Remove room {code} with its runs and answers?")),
                    false => (Command::Stop, format!("Stop room {code} for everybody? It cannot go on afterwards.")),
                };
                self.focus = Focus::Confirm(Request::for_room(&code, command), question);
            }
            ('x', None) => self.offer_to_delete(),
            ('i' | 'n' | 'b', None) => self.notice = Some(Err("Select a room first.".to_string())),
            _ => {}
        }
    }

    fn offer_to_delete(&mut self) {
        let Some(Item::Definition(Definition { name, .. })) = self.selected() else {
            return self.notice = Some(Err("Select a room or an applied definition first.".to_string()));
        };
        let question =
            format!("Remove the definition {name} with all its revisions? Its rooms keep their copy and go on.");
        self.focus = Focus::Confirm(Request::new(Command::Delete { name: name.clone() }), question);
    }

    fn edit(&mut self, key: KeyEvent) {
        let text = if self.focus == Focus::Search { &mut self.tree.filter } else { &mut self.input };
        match (key.code, key.modifiers == KeyModifiers::CONTROL) {
            (KeyCode::Char('u'), true) => text.clear(),
            (KeyCode::Char('h'), true) | (KeyCode::Backspace, _) => drop(text.pop()),
            (KeyCode::Char(letter), false) if text.len() < MAX_INPUT => text.push(letter),
            (KeyCode::Enter, _) => return self.submit(),
            (KeyCode::Esc, _) => return self.focus = Focus::Tree,
            _ => return,
        }
        if self.focus == Focus::Search {
            let rows = self.tree.rows(&self.overview);
            self.tree.select(&rows, rows.iter().position(|row| row.is_match).unwrap_or(self.tree.position(&rows)));
        }
    }

    fn submit(&mut self) {
        let text = std::mem::take(&mut self.input);
        match (&self.focus, text.trim()) {
            (Focus::Inject(_), "") => return,
            // The box stays open for the next step.
            (Focus::Inject(code), step) => {
                return self.send(Request::for_room(code, Command::Step { step: step.to_string() }));
            }
            (Focus::Start, name) => {
                let definition = (!name.is_empty()).then(|| name.to_string());
                self.send(Request::new(Command::Start { definition, revision: None, name: None }));
            }
            _ => {}
        }
        self.focus = Focus::Tree;
    }
}

/// How a notice names a command that a key can send.
fn name_of(command: &Command) -> &str {
    match command {
        Command::Step { step } => step,
        Command::Next => "next",
        Command::Back => "back",
        Command::Start { .. } => "start",
        Command::Stop => "stop",
        Command::Remove | Command::Delete { .. } => "remove",
        _ => "the command",
    }
}

/// Whether this room has the run of the item, and at the same point.
fn is_same_run(item: Item<'_>, new: &RoomSummary) -> bool {
    match item {
        Item::Request(Owner { room, run: Some(run), .. }, ..) => room.code == new.code && new.other_runs.contains(run),
        _ => item.room().is_some_and(|room| is_same_moment(room, new)),
    }
}

/// Whether both are the same room at the same point of its run.
fn is_same_moment(one: &RoomSummary, other: &RoomSummary) -> bool {
    let [one, other] = [one, other].map(|RoomSummary { code, place, sentence, now, steps, clients, .. }| {
        (code, place, sentence, now, steps, clients)
    });
    one == other
}
