//! The tree of rooms, clients and requests, followed by the definitions. The clients of a run that is not on screen are
//! one level deeper, under the name of that run.
//!
//! The rows are made anew from each overview. The selection and the open rows are kept by their names, so they stay on
//! the same thing while rooms and requests come and go.

use std::collections::HashMap;

use crate::addons::room::wire::{
    ClientSummary, Definition, Overview, RequestSummary, RoomSummary, RunSummary, Shipped,
};

/// The names from the root to a row, such as `KQ7M`, `c1`, `3`. They stay when other rows come and go.
pub(super) type Path = Vec<String>;

/// A client, and where it is.
#[derive(Clone, Copy)]
pub(super) struct Owner<'a> {
    pub room: &'a RoomSummary,
    /// None for the run on screen.
    pub run: Option<&'a RunSummary>,
    pub client: &'a ClientSummary,
}

impl Owner<'_> {
    /// The path of its run.
    pub(super) fn place(self) -> Path {
        [&self.room.code].into_iter().chain(self.run.map(|run| &run.name)).cloned().collect()
    }
}

#[derive(Clone, Copy)]
pub(super) enum Item<'a> {
    Warnings(&'a [String]),
    Room(&'a RoomSummary),
    /// One that is not on screen.
    Run(&'a RoomSummary, &'a RunSummary),
    Client(Owner<'a>),
    /// With its number. A selected request stays when it is no longer among the latest, but has no summary then.
    Request(Owner<'a>, u64, Option<&'a RequestSummary>),
    /// A heading, with the text that explains it.
    Group(&'static str),
    Definition(&'a Definition),
    Shipped(&'a Shipped),
}

impl<'a> Item<'a> {
    pub(super) fn room(self) -> Option<&'a RoomSummary> {
        match self {
            Item::Room(room) | Item::Run(room, _) => Some(room),
            Item::Client(owner) | Item::Request(owner, ..) => Some(owner.room),
            _ => None,
        }
    }
}

pub(super) struct Row<'a> {
    pub path: Path,
    pub label: String,
    pub item: Item<'a>,
    /// None without children.
    pub is_open: Option<bool>,
    pub is_match: bool,
}

struct Branch<'a> {
    name: String,
    label: String,
    item: Item<'a>,
    children: Vec<Branch<'a>>,
    /// Whether it is closed at first even at the top level.
    starts_closed: bool,
}

fn branch<'a>(name: &str, rest: &str, item: Item<'a>, children: Vec<Branch<'a>>) -> Branch<'a> {
    Branch { name: name.to_string(), label: format!("{name} {rest}"), item, children, starts_closed: false }
}

pub(super) fn count(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

pub(super) fn outcome(request: &RequestSummary) -> String {
    format!("{} → {}", request.text, request.answer.as_deref().unwrap_or("…"))
}

/// What the user has chosen in the tree.
#[derive(Default)]
pub(super) struct Tree {
    pub selected: Path,
    pub filter: String,
    /// Rooms and applied definitions are open unless they are listed here, and the rest is closed.
    pub is_open: HashMap<Path, bool>,
}

impl Tree {
    pub(super) fn rows<'a>(&self, overview: &'a Overview) -> Vec<Row<'a>> {
        let Overview { definitions, shipped, rooms, warnings, .. } = overview;
        let mut roots = Vec::new();
        if !warnings.is_empty() {
            roots.push(branch("Warnings", &format!("({})", warnings.len()), Item::Warnings(warnings), vec![]));
        }
        for room in rooms {
            let mut children = self.clients(room, None);
            children.extend(room.other_runs.iter().map(|run| {
                branch(&run.name, &format!("· {}", run.title), Item::Run(room, run), self.clients(room, Some(run)))
            }));
            roots.push(branch(&room.code, &format!("{} · {}", room.state, room.name), Item::Room(room), children));
        }

        let applied = definitions.iter().map(|one| {
            let rest = format!("{}, {}", one.state, count(one.revisions.len(), "revision"));
            branch(&one.name, &rest, Item::Definition(one), vec![])
        });
        let about = Item::Group("`raft-playground apply FILE…` adds scenarios and lectures. Press s to start a room.");
        roots.push(branch("Definitions", &format!("({})", definitions.len()), about, applied.collect()));

        let all = shipped.iter().map(|one| branch(&one.name, &format!("· {}", one.title), Item::Shipped(one), vec![]));
        let about = Item::Group("These scenarios and lectures come with the program. Press s to start a room.");
        let built_in = branch("Shipped", &format!("({})", shipped.len()), about, all.collect());
        roots.push(Branch { starts_closed: true, ..built_in });

        let filter = self.filter.trim().to_lowercase();
        roots.into_iter().flat_map(|root| self.flatten(root, &[], &filter, filter.is_empty())).collect()
    }

    fn clients<'a>(&self, room: &'a RoomSummary, run: Option<&'a RunSummary>) -> Vec<Branch<'a>> {
        let clients = run.map_or(&room.clients, |run| &run.clients);
        clients.iter().map(|client| self.client(Owner { room, run, client })).collect()
    }

    fn client<'a>(&self, owner: Owner<'a>) -> Branch<'a> {
        let client = owner.client;
        let request = |number: u64, summary: Option<&'a RequestSummary>| {
            let rest = summary.map_or("(an earlier request)".to_string(), outcome);
            branch(&number.to_string(), &rest, Item::Request(owner, number, summary), vec![])
        };
        let mut requests: Vec<_> = client.latest.iter().map(|one| request(one.number, Some(one))).collect();
        if let [place @ .., id, number] = &self.selected[..]
            && (place, id) == (&owner.place()[..], &client.id)
            && let Ok(number) = number.parse()
            && client.latest.last().is_some_and(|oldest| number < oldest.number)
        {
            requests.push(request(number, None));
        }
        branch(&client.id, &format!("· {}", count(client.requests, "request")), Item::Client(owner), requests)
    }

    /// A match is shown with the rows above it, and with those below it if it is open. `is_shown`: even without a
    /// match.
    fn flatten<'a>(&self, branch: Branch<'a>, parent: &[String], filter: &str, is_shown: bool) -> Vec<Row<'a>> {
        let Branch { name, label, item, children, starts_closed } = branch;
        let opens = parent.is_empty() && !starts_closed;
        let path = [parent, &[name]].concat();
        let is_match = !filter.is_empty() && label.to_lowercase().contains(filter);
        let is_shown = is_shown || is_match;
        let has_children = !children.is_empty();
        let shows_all = is_shown && *self.is_open.get(&path).unwrap_or(&opens);
        let mut rows: Vec<_> =
            children.into_iter().flat_map(|child| self.flatten(child, &path, filter, shows_all)).collect();
        if is_shown || !rows.is_empty() {
            rows.insert(0, Row { path, label, item, is_open: has_children.then_some(!rows.is_empty()), is_match });
        }
        rows
    }

    /// The index of the selected row. If that is gone: of the nearest row above it in the tree, or else the first.
    pub(super) fn position(&self, rows: &[Row<'_>]) -> usize {
        rows.iter().rposition(|row| self.selected.starts_with(&row.path)).unwrap_or(0)
    }

    /// Selects the row at `index`, or the last one.
    pub(super) fn select(&mut self, rows: &[Row<'_>], index: usize) {
        if let Some(row) = rows.get(index).or(rows.last()) {
            self.selected.clone_from(&row.path);
            // So that it stays in sight when the search ends.
            self.is_open.extend((1..row.path.len()).map(|depth| (row.path[..depth].to_vec(), true)));
        }
    }
}
