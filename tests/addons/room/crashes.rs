//! A busy room server is killed at random moments. `KILLS=100 cargo test --test room crashes -- --nocapture` tries
//! more.

use std::collections::BTreeMap;
use std::hash::{BuildHasher, RandomState};
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::thread;
use std::time::Duration;

use serde_json::{Value, json};

use crate::common::{Client, RoomServer, eventually};

/// Then a new room server follows, so that the state stays small.
const KILLS_PER_SERVER: u64 = 5;
/// How many participants answer, and how many write, before each kill.
const PARTICIPANTS: usize = 8;
/// How many commands lead through the first scenes of a story, before they start again.
const CYCLE: usize = 5;

/// The moment of a kill depends on the scheduler anyway, so a seed would not repeat it.
fn pause(most_millis: u64) {
    thread::sleep(Duration::from_micros(RandomState::new().hash_one(0) % (most_millis * 1000)));
}

/// Sends the commands from `done` on until the room server dies. Returns the number of the first without a reply.
/// `busy` grows by one after the first reply.
fn until_killed(mut client: Client, done: usize, command: impl Fn(usize) -> Value, busy: &AtomicUsize) -> usize {
    client.ok(command(done));
    busy.fetch_add(1, Relaxed);
    let is_answered = |number: &usize| client.try_request(command(*number)).map(Result::unwrap).is_some();
    done + 1 + (done + 1..).take_while(is_answered).count()
}

/// Returns the tokens whose command got a reply.
fn each_once(clients: Vec<(String, Client)>, command: impl Fn(&str) -> Value) -> Vec<String> {
    let send = |(token, mut client): (String, Client)| {
        pause(40);
        client.try_request(command(&token)).map(Result::unwrap).map(|_| token)
    };
    clients.into_iter().map_while(send).collect()
}

/// Both files of an apply have its number as their title.
fn apply(number: usize) -> Value {
    let file = |name| json!({ "name": name, "text": format!("title = '{number}'\nscript = 'crash n1'") });
    json!({ "do": "apply", "files": [file("a"), file("b")] })
}

fn turn(number: usize) -> Value {
    if number.is_multiple_of(CYCLE) { json!({ "do": "open", "part": 0 }) } else { json!({ "do": "next" }) }
}

fn step(number: usize) -> Value {
    json!({ "do": "step", "step": format!("latency all {}ms", number % 50 + 1) })
}

/// The picture on screen, and the run with its hash.
fn position(presenter: &mut Client) -> Value {
    let runs = presenter.ok(json!({ "do": "runs" }));
    let mut scene = presenter.latest["scene"].clone();
    scene.as_object_mut().unwrap().retain(|name, _| !["id", "isFinished", "rest"].contains(&name.as_str()));
    assert!(runs[0]["text"].as_str().unwrap().contains("hash = "));
    json!([presenter.latest["room"]["number"], scene, runs])
}

/// How many commands have had their effect, given how many were acknowledged. One more may have been on its way.
#[track_caller]
fn survivors(acknowledged: usize, is_state_after: impl Fn(usize) -> bool) -> usize {
    (acknowledged..=acknowledged + 1).find(|count| is_state_after(*count)).expect("an acknowledged command is lost")
}

/// Adds to `counts` how many commands of each kind were acknowledged.
fn kill_repeatedly(kills: u64, counts: &mut BTreeMap<&str, usize>) {
    let mut server = RoomServer::start(&[]);
    let [story, asking] = [(); 2].map(|()| server.start_room(Some("election")));
    let [steering, writing] = [(); 2].map(|()| server.start_room(None));
    server.presenter(&writing).ok(json!({ "do": "set", "writes": true, "freeText": true }));
    let mut presenter = server.presenter(&story);
    let mut play = |number| {
        presenter.ok(turn(number));
        position(&mut presenter)
    };
    let positions: Vec<Value> = (0..CYCLE).map(&mut play).collect();
    assert!(positions.windows(2).all(|pair| pair[0] != pair[1]));
    let mut presenter = server.presenter(&asking);
    while presenter.latest["room"]["hasQuestion"] != true {
        presenter.ok(json!({ "do": "next" }));
    }
    presenter.ok(json!({ "do": "ask" }));
    let poll = presenter.latest["room"]["poll"].clone();
    let choices = json!([poll["choices"][0]]);

    let (mut applies, mut turns, mut steps) = (0, CYCLE, 0);
    let (mut answers, mut writes) = (Vec::new(), Vec::new());
    for kill in 0..kills {
        let join = |code| {
            let tokens = (0..PARTICIPANTS).map(|number| format!("p{kill}x{number}"));
            tokens.map(|token| (token.clone(), server.participant(code, &token))).collect()
        };
        let (answerers, writers) = (join(&asking), join(&writing));
        let [applier, turner, stepper] = ["", &story, &steering].map(|code| server.presenter(code));
        let (before, busy) = ([applies, turns, steps], AtomicUsize::new(0));
        thread::scope(|scope| {
            let presenters = [
                scope.spawn(|| until_killed(applier, before[0], apply, &busy)),
                scope.spawn(|| until_killed(turner, before[1], turn, &busy)),
                scope.spawn(|| until_killed(stepper, before[2], step, &busy)),
            ];
            // Otherwise a slow machine would have nothing to lose.
            eventually("the first replies", || (busy.load(Relaxed) == presenters.len()).then_some(()));
            let answer = |_: &str| json!({ "do": "answer", "poll": poll["id"], "choices": choices });
            let answered = scope.spawn(move || each_once(answerers, answer));
            let written = scope.spawn(|| each_once(writers, |key| json!({ "do": "write", "key": key, "value": "v" })));
            pause(200);
            server.kill();
            [applies, turns, steps] = presenters.map(|thread| thread.join().unwrap());
            answers.extend(answered.join().unwrap());
            writes.extend(written.join().unwrap());
        });
        let acknowledged = [applies, turns, steps];
        server.launch(&[]);
        assert_eq!(server.warnings(), "");

        let definitions = server.overview().wait_for("overview", |_| true)["definitions"].clone();
        assert_eq!(definitions[0]["revisions"], definitions[1]["revisions"], "an apply is half there");
        let titles: Vec<&Value> =
            definitions[0]["revisions"].as_array().into_iter().flatten().map(|each| &each["title"]).collect();
        applies = survivors(applies, |count| {
            titles.iter().copied().cloned().eq((0..count).map(|number| json!(number.to_string())))
        });
        let found = position(&mut server.presenter(&story));
        turns = survivors(turns, |count| found == positions[(count - 1) % CYCLE]);
        let last = server.presenter(&steering).latest["room"]["steps"].as_array().unwrap().last().cloned();
        steps = survivors(steps, |count| {
            last == count.checked_sub(1).map(|number| json!({ "number": count, "text": step(number)["step"] }))
        });
        for token in &answers {
            assert_eq!(server.participant(&asking, token).latest["you"]["answer"], choices);
        }
        for token in &writes {
            assert_eq!(server.participant(&writing, token).latest["you"]["write"]["key"], *token);
        }
        for (at, kind) in ["applies", "scenes", "steps"].into_iter().enumerate() {
            *counts.entry(kind).or_default() += acknowledged[at] - before[at];
            *counts.entry("saved without a reply").or_default() += [applies, turns, steps][at] - acknowledged[at];
        }
    }
    *counts.entry("answers").or_default() += answers.len();
    *counts.entry("writes").or_default() += writes.len();
}

#[test]
fn whatever_was_acknowledged_survives_kill_9() {
    let kills = std::env::var("KILLS").map_or(4, |kills| kills.parse().expect("KILLS is a number"));
    let mut counts = BTreeMap::new();
    for done in (0..kills).filter(|done: &u64| done.is_multiple_of(KILLS_PER_SERVER)) {
        kill_repeatedly(KILLS_PER_SERVER.min(kills - done), &mut counts);
    }
    println!("{kills} kills, and nothing was lost: {counts:?}");
}
