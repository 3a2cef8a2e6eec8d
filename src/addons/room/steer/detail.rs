//! The text of the detail view: all that is known about the selected row, as paragraphs that `draw.rs` wraps.

use ratatui::style::Stylize;
use ratatui::text::Span;

use super::app::App;
use super::tree::{Item, count, outcome};
use crate::addons::room::wire::{ClientSummary, RequestMessage, RequestSummary, RoomState, RoomSummary};
use crate::types::Time;

/// A line that may be wrapped.
pub(super) type Paragraph = Span<'static>;

/// The title and the text.
pub(super) fn detail(app: &App) -> (String, Vec<Paragraph>) {
    let Some(item) = app.selected() else { return (String::new(), vec!["Nothing matches the search.".into()]) };
    match item {
        Item::Warnings(all) => ("Warnings".to_string(), all.iter().map(|text| format!("• {text}").yellow()).collect()),
        Item::Group(about) => (app.tree.selected.concat(), vec![about.into()]),
        Item::Room(room) => (format!("Room {}", room.code), describe_room(room)),
        Item::Run(room, run) => {
            let requests = count(run.clients.iter().map(|client| client.requests).sum(), "request");
            let about = format!("This run is not on screen. It had {requests} when the room left it.");
            (format!("Run {} of {}", run.name, room.code), vec![run.title.clone().bold(), about.into()])
        }
        Item::Client(owner) => {
            (format!("Client {} of {}", owner.client.id, owner.place().join(", ")), describe_client(owner.client))
        }
        Item::Request(owner, number, summary) => {
            let mut text = summary.map_or_else(Vec::new, |request| describe_request(request, "").into());
            match app.history() {
                Some(Ok(messages)) => text.extend(messages.iter().flat_map(describe_message)),
                Some(Err(why)) => text.push(why.clone().red()),
                None => text.push("Asking the room server for its messages…".dim()),
            }
            (format!("Request {number} of {} in {}", owner.client.id, owner.place().join(", ")), text)
        }
        Item::Definition(definition) => {
            let meaning = if definition.state == RoomState::Pending { ": no room has begun to play it" } else { "" };
            let mut text = vec![format!("Applied {}, {}{meaning}", definition.kind, definition.state).into()];
            for one in definition.revisions.iter().rev() {
                let heading = format!("Revision {}: {}", one.revision, one.title);
                text.extend(["".into(), heading.bold(), format!("ID {}", one.id).dim()]);
            }
            (definition.name.clone(), text)
        }
        Item::Shipped(one) => {
            (one.name.clone(), vec![one.title.clone().bold(), format!("Shipped {}", one.kind).into()])
        }
    }
}

fn describe_room(room: &RoomSummary) -> Vec<Paragraph> {
    let RoomSummary { name, state, joined, place, now, .. } = room;
    let mut text = vec![name.clone().bold(), format!("{state}, {joined} joined, {place}, at {}", Time(*now)).into()];
    if let Some(source) = &room.definition {
        let revision = source.revision.map_or("shipped".to_string(), |number| format!("revision {number}"));
        text.extend([format!("Definition {}, {revision}", source.name).into(), format!("ID {}", source.id).dim()]);
    }
    text.extend(room.sentence.clone().map(Stylize::italic));
    text.extend(room.failure.clone().map(Stylize::red));
    if !room.nodes.is_empty() {
        let epoch = room.epoch.as_deref().unwrap_or("epoch");
        text.extend(["".into(), format!("node role{epoch:>14}  log commit").bold()]);
    }
    for node in &room.nodes {
        let epoch = node.epoch.map(|epoch| epoch.to_string()).unwrap_or_default();
        let row = format!("{:4} {:13} {epoch:>4} {:4} {:6}", node.id, node.role, node.last, node.committed);
        text.push(if node.role == "leader" { row.green() } else { row.into() });
    }
    if !room.steps.is_empty() {
        text.extend(["".into(), "Injected steps, the newest first".bold()]);
    }
    text.extend(room.steps.iter().rev().map(|step| format!("{:>4} {}", step.number, step.text).into()));
    text
}

fn describe_client(client: &ClientSummary) -> Vec<Paragraph> {
    let time = |micros: Option<u64>| micros.map_or("none yet".to_string(), |micros| Time(micros).to_string());
    let mut text = vec![
        format!("Requests            {} ({} answered)", client.requests, client.answered).into(),
        format!("Mean duration       {}", time(client.mean)).into(),
        format!("Standard deviation  {}", time(client.deviation)).into(),
        "In virtual time, of all answered requests.".dim(),
        "".into(),
    ];
    text.extend(client.latest.iter().flat_map(|request| describe_request(request, &format!("{} ", request.number))));
    text
}

fn describe_request(request: &RequestSummary, prefix: &str) -> [Paragraph; 3] {
    let end = request.duration.map_or("no answer yet".to_string(), |micros| format!("answered after {}", Time(micros)));
    [format!("{prefix}{}", outcome(request)).bold(), format!("Sent at {}, {end}", Time(request.at)).into(), "".into()]
}

fn describe_message(RequestMessage { at, from, to, text, fate, has_arrived, .. }: &RequestMessage) -> Vec<Paragraph> {
    let heading = format!("{} {from} → {to}, {fate}", Time(*at));
    match has_arrived {
        _ if from.is_empty() => vec![text.clone().yellow()],
        Some(true) => vec![heading.cyan(), format!("  {text}").into()],
        Some(false) => vec![heading.red(), format!("  {text}").into()],
        None => vec![heading.yellow(), format!("  {text}").into()],
    }
}
