//! Which clients have to wait while servers crash and restart? A simulated cluster serves them.

use super::draft::{Draft, DraftChoice};
use super::draw::Draw;
use super::question::{AnswerForm, ExerciseEvent};
use super::wording::{Wording, say};
use crate::playground::open;
use crate::playground::settings::Settings;
use crate::sim::Refused;
use crate::types::{ClientId, NodeId, Span};

/// The time after each event. It is enough to elect a leader, and to answer a client.
const PAUSE: Span = Span::secs(2);
const CLIENTS: u8 = 4;

/// Plays the events. Says for each client whether it has its answer before the next event.
fn play(servers: u8, events: &[ExerciseEvent]) -> Result<Vec<bool>, Refused> {
    let mut settings = Settings::default();
    settings.set("num_nodes", &servers.to_string())?;
    settings.set("num_clients", &CLIENTS.to_string())?;
    let mut cluster = open(&settings)?;
    cluster.advance(PAUSE)?;
    let mut answered = Vec::new();
    for event in events {
        let steps = match event {
            ExerciseEvent::ClientRequest { client, is_read: true } => vec![format!("get c{client} a")],
            ExerciseEvent::ClientRequest { client, .. } => vec![format!("put c{client} a {client}")],
            ExerciseEvent::Down { servers } => servers.iter().map(|server| format!("crash n{server}")).collect(),
            ExerciseEvent::Up { servers } => servers.iter().map(|server| format!("restart n{server}")).collect(),
            _ => unreachable!("this event is about a single node or an election"),
        };
        for step in steps {
            cluster.apply(&step)?;
        }
        cluster.advance(PAUSE)?;
        if let ExerciseEvent::ClientRequest { client, .. } = event {
            answered.push(cluster.view_without_messages(None).clients[usize::from(*client) - 1].answered > 0);
        }
    }
    Ok(answered)
}

/// The state of the cluster at the moment at which a client asks.
#[derive(Clone, Copy)]
struct RequestMoment {
    client: ClientId,
    /// How many servers are running.
    up: usize,
    /// Whether any server has restarted before.
    has_restarted: bool,
}

/// Why a client gets its answer at once, or not.
fn reason(moment: RequestMoment, servers: u8, is_answered: bool) -> Wording {
    let RequestMoment { client, up, has_restarted } = moment;
    let running = match up {
        1 => say!("availability.running.one", "1 of {total} servers runs when {client} asks.", total = servers, client),
        _ => say!(
            "availability.running.several",
            "{count} of {total} servers run when {client} asks.",
            count = up,
            total = servers,
            client
        ),
    };
    match (servers, is_answered) {
        (1, true) if has_restarted => say!(
            "availability.single.restarted",
            "n1 is running again when {client} asks. All its data is still on disk.",
            client
        ),
        (1, true) => say!("availability.single.running", "n1 is running when {client} asks, so it answers.", client),
        (1, false) => {
            say!("availability.single.down", "n1 is down when {client} asks, and no other server has the data.", client)
        }
        (_, true) => running + say!("availability.majority", "This is a majority."),
        (_, false) => {
            running + say!("availability.no-majority", "A majority is {majority}.", majority = servers / 2 + 1)
        }
    }
}

fn has_restart(events: &[ExerciseEvent]) -> bool {
    events.iter().any(|event| matches!(event, ExerciseEvent::Up { .. }))
}

pub(super) fn draw(draw: &mut Draw, level: u8) -> Option<Draft> {
    let servers = match level {
        1 => 1,
        2 => draw.pick(&[3, 5]),
        _ => u8::try_from(draw.between(4, 7)).ok()?,
    };
    let majority = u64::from(servers / 2 + 1);
    let mut up: Vec<u8> = (1..=servers).collect();
    let mut down: Vec<u8> = Vec::new();
    let mut events = Vec::new();
    let mut moments = Vec::new();
    for client in 1..=CLIENTS {
        for _ in 0..draw.between(0, u64::from(level.min(2))) {
            // The number of running servers stays close to a majority, so that each crash matters.
            let max_target = if level == 3 { majority + 1 } else { majority };
            let target = usize::try_from(draw.between(majority - 1, max_target)).ok()?;
            draw.shuffle(&mut up);
            draw.shuffle(&mut down);
            if target < up.len() {
                let mut servers = up.split_off(target);
                down.extend(&servers);
                servers.sort_unstable();
                events.push(ExerciseEvent::Down { servers });
            } else if target > up.len() {
                let mut servers = down.split_off(down.len() - (target - up.len()));
                up.extend(&servers);
                servers.sort_unstable();
                events.push(ExerciseEvent::Up { servers });
            }
        }
        events.push(ExerciseEvent::ClientRequest { client, is_read: draw.coin() });
        moments.push(RequestMoment { client: ClientId(client), up: up.len(), has_restarted: has_restart(&events) });
    }
    if !has_restart(&events) {
        return None;
    }
    let answered = play(servers, &events).expect("these steps are possible");
    let choices = moments.into_iter().zip(answered).map(|(moment, is_answered)| DraftChoice {
        id: Wording::plain(moment.client),
        is_right: !is_answered,
        reason: reason(moment, servers, is_answered),
    });
    let cluster = match servers {
        1 => say!("availability.single", "One server, n1, keeps all data."),
        _ => say!(
            "availability.cluster",
            "The servers n1 to {last} keep the same data, and the network works. Each request needs a majority of \
             them.",
            last = NodeId(servers)
        ),
    };
    let text = cluster
        + say!(
            "availability.question",
            "A long time passes between two events. Which clients have to wait for a restart?"
        );
    let question = Draft::new(text, AnswerForm::Several, choices.collect());
    Some(Draft { events, ..question })
}
