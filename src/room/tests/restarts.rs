//! A room that was saved and restored goes on as if nothing had happened.

use super::*;
use crate::room::SavedRoom;

const TOKENS: [&str; 4] = ["a", "b", "c", "d"];
const STEPS: [&str; 10] = [
    "crash leader",
    "crash follower",
    "resume",
    "isolate n1",
    "heal",
    "timeout n2",
    "pause n3",
    "put c1 x 1",
    "settle",
    "drop n1->n2",
];

fn on_disk(room: &Room) -> String {
    serde_json::to_string(&room.saved()).expect("JSON")
}

fn restore(text: &str) -> Result<Room, String> {
    let mut room = Room::restore(&serde_json::from_str::<SavedRoom>(text).expect("a saved room"))?;
    TOKENS.into_iter().try_for_each(|token| room.join(token)).map(|()| room)
}

fn messages(room: &Room) -> String {
    let all = json!([room.public(), room.tally(), room.notes(), room.summary(), TOKENS.map(|token| room.you(token))]);
    format!("{all} {:?} {} {}", room.rest(), room.version(), String::from_utf8_lossy(&room.scene_json()))
}

/// None stands for a tick.
fn random_command(room: &Room, draw: &mut impl FnMut(usize) -> usize) -> Option<(Sender<'static>, Value)> {
    let (public, participant) = (room.public(), Sender::Participant(TOKENS[draw(TOKENS.len())]));
    let id = |name: &str| public[name]["id"].as_u64().unwrap_or(0);
    let command = match draw(24) {
        0..6 => json!({ "do": "next" }),
        6..8 => json!({ "do": "back" }),
        8..11 => json!({ "do": "step", "step": STEPS[draw(STEPS.len())] }),
        11 => json!({ "do": "open", "part": draw(room.scenarios.len() + 1) }),
        12 => json!({ "do": (["class", "return"][draw(2)]) }),
        13 => json!({ "do": "ask" }),
        14..16 => json!({ "do": "set", (["plays", "writes", "teams"][draw(3)]): draw(3) > 0 }),
        16 => {
            return Some((
                participant,
                json!({ "do": "answer", "poll": id("poll"), "choices": [public["poll"]["choices"][0].as_str().unwrap_or("")] }),
            ));
        }
        17..19 => return Some((participant, json!({ "do": "write", "key": "k", "value": draw(9).to_string() }))),
        19 => return Some((participant, json!({ "do": "decide", "round": id("round"), "yes": true }))),
        _ => return None,
    };
    Some((Sender::Presenter, command))
}

#[test]
fn after_random_commands_a_restored_room_says_and_does_the_same() {
    let names = ["ten_minutes", "task_election", "election_restriction"];
    let untold = crate::scenario::shipped().iter().filter(|(_, text)| !text.contains("\nsay ")).map(|(name, _)| *name);
    for (seed, name) in names.into_iter().chain(untold.take(1)).enumerate() {
        let mut state = seed + 1;
        let mut draw = |bound: usize| {
            state = (state * 1_103 + 12_345) % 1_000_003;
            state % bound
        };
        let mut room = restore(&on_disk(&shipped(name))).expect("a new room");
        // It is restored before every command, so it also shows what adds up over restarts.
        let mut twin = restore(&on_disk(&room)).expect("a new room");
        for at in 0..50 {
            let (before, version) = (on_disk(&room), room.version());
            let command = random_command(&room, &mut draw);
            let [result, other] = [&mut room, &mut twin].map(|room| match command.clone() {
                Some((sender, command)) => send(room, sender, command).err(),
                None => (room.tick(), None).1,
            });
            let context = format!("{name}, command {at}: {:?}", command.map(|(_, command)| command.to_string()));
            assert_eq!(result, other, "{context}");
            assert!(if result.is_some() { room.version() == version } else { room.version() >= version }, "{context}");
            assert!(room.version() > version || on_disk(&room) == before, "{context}");
            let expected = messages(&room);
            assert!(messages(&twin) == expected, "{context}");
            twin = restore(&on_disk(&twin)).unwrap_or_else(|why| panic!("{context}: {why}"));
            assert!(messages(&twin) == expected, "{context}, restored");
        }
        assert_eq!(replayed_runs(&mut room).len(), replayed_runs(&mut twin).len());
    }
}

#[test]
fn a_run_that_replays_differently_is_noticed() {
    let mut room = Room::new("KQ7M", "", Program::default()).expect("a room");
    inject(&mut room, "crash n1");
    let error = restore(&on_disk(&room).replace("crash n1", "crash n2")).err();
    assert_eq!(error.as_deref(), Some("its run does not replay as it was saved: the hashes differ"));
}
