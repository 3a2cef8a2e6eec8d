//! A room that was saved and restored goes on as if nothing had happened.

use super::*;
use crate::addons::room::SavedRoom;
use crate::addons::room::wire::File;

const TOKENS: [&str; 4] = ["a", "b", "c", "d"];
const STEPS: &str = "crash leader, crash follower, resume, isolate n1, heal, timeout n2, pause n3, put c1 x 1, get c2 k, \
    settle, drop n1->n2, deliver all, cut c1->n1, traffic on, traffic off, add n6, remove n2, transfer n3, wipe n1, align";
/// A script without sentences, a saved run, and a recorded story that fails.
const SCRIPTS: [&str; 3] = [
    "timeout n1\nask \"Who?\" leader ?\nsettle\nat 1s note \"Now.\"\nput c1 a 1\nask \"A?\" now leader n1",
    "at 500ms crash n1\nat 900ms put c1 a 1\nat 2s restart n1",
    "say \"A\"\nat 1s crash leader\nask \"Who?\" leader ?\nsay \"B\"\nat 2s\nexpect term n1 = 99\nsay \"C\"",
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
    format!("{all} {:?} {} {}", room.tick_delay(), room.version(), String::from_utf8_lossy(&room.scene_json()))
}

/// None stands for a tick.
fn random_command(room: &Room, draw: &mut impl FnMut(usize) -> usize) -> Option<(Sender<'static>, Value)> {
    let public = room.public();
    let participant = Sender::Participant(TOKENS[draw(TOKENS.len())]);
    let id = |name: &str| public[name]["id"].as_u64().unwrap_or(0);
    let command = match draw(24) {
        0..4 if public["hasQuestion"] == true => json!({ "do": "ask" }),
        0..6 => json!({ "do": "next" }),
        6..8 => json!({ "do": "back" }),
        8..11 => json!({ "do": "step", "step": STEPS.split(", ").nth(draw(STEPS.split(", ").count())) }),
        11 => json!({ "do": "open", "part": draw(room.scenarios.len() + 1) }),
        12 => json!({ "do": (["class", "return"][draw(2)]) }),
        13 => json!({ "do": "ask" }),
        14..16 => json!({ "do": "set", (["plays", "writes", "teams", "freeText"][draw(4)]): draw(3) > 0 }),
        16 => {
            return Some((
                participant,
                json!({ "do": "answer", "poll": id("poll"), "choices": [public["poll"]["choices"][0].as_str().unwrap_or("")] }),
            ));
        }
        17..19 => return Some((participant, json!({ "do": "write", "key": "Bern", "value": draw(9).to_string() }))),
        19 => return Some((participant, json!({ "do": "decide", "round": id("round"), "yes": true }))),
        20 => json!({ "do": "skip", "node": public["round"]["decisions"][0]["node"].as_str().unwrap_or("") }),
        _ => return None,
    };
    Some((Sender::Presenter, command))
}

/// A lecture with texts of its own.
fn own_lecture() -> Program {
    let scripts = SCRIPTS.map(|script| format!("num_nodes = 3\nscript = '''\n{script}\n'''"));
    let parts = scripts.iter().map(String::as_str).chain([lectures::ASKS]);
    let slide = "[[part]]\nslide = 'A.'\n[[part.question]]\ntext = 'B?'\nchoices = [1, 2]\nright = 'A'\n";
    let text = parts.map(|text| format!("[[part]]\ntext = {text:?}\n{slide}")).collect();
    let (definitions, _) = Definitions::default().apply(&[File { name: "own".into(), text }]).expect("a lecture");
    definitions.program("own", None).expect("it is applied")
}

/// What must hold after every command.
fn check(room: &Room, context: &str) {
    let public = room.public();
    assert!(public.get("poll").is_none() || public["round"]["phase"] != "open", "{context}");
    assert_eq!(public["poll"].get("graded").is_some(), public["poll"]["phase"] == "revealed", "{context}");
    for write in TOKENS.map(|token| room.you(token)["write"].take()).iter().filter(|write| write["isOk"] == true) {
        let put = format!("put Bern {}", write["value"].as_str().expect("a value"));
        let rows = room.class.as_ref().expect("the cluster of the class").cluster().requests();
        let mut own = rows.iter().filter(|row| write["client"] == row.client.to_string() && row.answer.is_some());
        assert!(own.any(|row| row.command.to_string() == put), "{context}: {write}");
    }
}

#[test]
fn after_random_commands_a_restored_room_says_and_does_the_same() {
    let names = ["ten_minutes", "task_election", "election_restriction"];
    let shipped = names.map(|name| Definitions::default().program(name, None).expect("it is shipped"));
    for (seed, program) in shipped.into_iter().chain([own_lecture(), Program::default()]).enumerate() {
        let mut state = seed + 1;
        let mut draw = |bound: usize| {
            state = (state * 1_103 + 12_345) % 1_000_003;
            state % bound
        };
        let mut room = restore(&on_disk(&Room::new("KQ7M", "", program).expect("a room"))).expect("a new room");
        // It is restored before every command, so it also shows what adds up over restarts.
        let mut twin = restore(&on_disk(&room)).expect("a new room");
        for at in 0..50 {
            let before = on_disk(&room);
            let version = room.version();
            let command = random_command(&room, &mut draw);
            let [result, other] = [&mut room, &mut twin].map(|room| match command.clone() {
                Some((sender, command)) => send(room, sender, command).err(),
                None => (room.tick(), None).1,
            });
            let context = format!("seed {seed}, command {at}: {:?}", command.map(|(_, command)| command.to_string()));
            check(&room, &context);
            assert_eq!(result, other, "{context}");
            assert!(if result.is_some() { room.version() == version } else { room.version() >= version }, "{context}");
            assert!(room.version() > version || on_disk(&room) == before, "{context}");
            let expected = messages(&room);
            assert!(messages(&twin) == expected, "{context}");
            twin = restore(&on_disk(&twin)).unwrap_or_else(|why| panic!("{context}: {why}"));
            assert!(messages(&twin) == expected, "{context}, restored");
        }
        assert_eq!(replayed_runs(&mut room).len(), replayed_runs(&mut twin).len());
        steer(&mut room, json!({ "do": "set", "plays": false }));
        play_on(&mut room);
    }
}

#[test]
fn a_run_that_replays_differently_is_noticed() {
    let mut room = Room::new("KQ7M", "", Program::default()).expect("a room");
    inject(&mut room, "crash n1");
    let error = restore(&on_disk(&room).replace("crash n1", "crash n2")).err();
    assert_eq!(error.as_deref(), Some("its run does not replay as it was saved: the hashes differ"));
}

#[test]
fn a_scene_that_was_stored_without_a_narration_keeps_its_steps_and_tells_its_events() {
    let mut room = Room::new("KQ7M", "", Program::default()).expect("a room");
    let told = crate::addons::room::show::outline(room.show().expect("a run").cluster()).event_count;
    inject(&mut room, "crash leader");
    let mut stored = json!(room.saved());
    let fields = stored["class"]["progress"]["scene"].as_object_mut().expect("a scene");
    fields.retain(|name, _| name != "narration" && name != "committed");
    fields.insert("told".into(), told.into());
    let restored = scene(&restore(&stored.to_string()).expect("it opens"));
    let original = scene(&room);
    assert_eq!(restored["tables"], original["tables"]);
    assert_eq!(restored["narration"]["saying"], original["narration"]["saying"]);
}
