//! Participants, their writes, and their teams.

use super::*;
use crate::addons::room::machine::MAX_PARTICIPANTS;

/// With free text, so that each write can have its own key.
fn open_for_writes() -> Room {
    let mut room = shipped("election");
    steer(&mut room, json!({ "do": "set", "writes": true, "freeText": true }));
    room
}

fn write(room: &mut Room, token: &str, key: &str, value: &str) -> Result<Value, String> {
    room.join(token)?;
    send(room, Sender::Participant(token), json!({ "do": "write", "key": key, "value": value }))
}

fn write_all(room: &mut Room, count: usize) {
    for at in 0..count {
        write(room, &format!("p{at}"), &format!("k{at}"), "v").expect("a write");
    }
}

fn count_ok(room: &Room, count: usize) -> usize {
    (0..count).filter(|at| room.you(&format!("p{at}"))["write"]["isOk"] == true).count()
}

fn store(room: &Room) -> Vec<(String, String)> {
    let view = room.class.as_ref().expect("the cluster of the class").cluster().view(None);
    view.nodes.into_iter().find(|card| card.is_leader()).and_then(|card| card.node.store).expect("a leader")
}

#[test]
fn writes_share_nine_clients_in_their_order() {
    let mut room = open_for_writes();
    write_all(&mut room, 30);
    assert_eq!(room.you("p29")["write"], json!({ "key": "k29", "value": "v", "place": 30 }));
    assert!(write(&mut room, "p0", "a", "b").is_err_and(|why| why.contains("still pending")));
    room.tick();
    assert_eq!(
        room.you("p8")["write"],
        json!({ "key": "k8", "value": "v", "client": "c9", "answer": "OK", "isOk": true })
    );
    assert_eq!((&room.you("p9")["write"]["place"], &room.tally()["queued"]), (&json!(1), &json!(21)));
    play_on(&mut room);
    assert_eq!((count_ok(&room, 30), store(&room).len()), (30, 30));
    write(&mut room, "p1", "k0", "new").expect("a second write");
    play_on(&mut room);
    assert_eq!(store(&room)[0], ("k0".into(), "new".into()));
    assert_eq!(room.summary()["clients"][0]["answered"], 5);
    assert_eq!(replayed_runs(&mut room).len(), 1);
}

/// The places of these participants' writes; 0 for one that is not in the queue.
fn places<const N: usize>(room: &Room, tokens: [&str; N]) -> [u64; N] {
    tokens.map(|token| room.you(token)["write"]["place"].as_u64().unwrap_or(0))
}

#[test]
fn without_free_text_only_the_words_of_the_lists_are_taken() {
    let mut room = shipped("election");
    steer(&mut room, json!({ "do": "set", "writes": true }));
    assert_eq!(room.public()["freeText"], false);
    let refusal = "the presenter has not allowed free text: choose the value from 1, 2, 3, 4, 5, 6, 7, 8, 9";
    assert_eq!(write(&mut room, "a", "Bern", "10"), Err(refusal.into()));
    assert!(write(&mut room, "a", "bern", "1").is_err_and(|why| why.contains("the key from Bern, ")));
    assert!(send(&mut room, Sender::Participant("a"), json!({ "do": "set", "freeText": true })).is_err());
    let program = room.program_message();
    for (key, value) in program.keys.iter().cycle().zip(program.values) {
        write(&mut room, value, key, value).expect("words of the lists");
    }
    play_on(&mut room);
    assert_eq!(store(&room).len(), program.keys.len());
}

#[test]
fn free_text_that_waits_is_never_sent_once_it_is_off() {
    let mut room = open_for_writes();
    for (token, key, value) in [("a", "rude", "1"), ("b", "Oslo", "2"), ("c", "Oslo", "rude"), ("d", "Lima", "4")] {
        write(&mut room, token, key, value).expect("a write");
    }
    let mut of_older_release = json!(room.saved());
    of_older_release.as_object_mut().and_then(|room| room.remove("free_text")).expect("the switch");
    of_older_release["writes"].as_object_mut().and_then(|writes| writes.remove("turns")).expect("the turns");
    let restored = Room::restore(&serde_json::from_value(of_older_release).expect("a saved room")).expect("a room");
    for mut room in [room, restored] {
        assert_eq!(places(&room, ["a", "b", "c", "d"]), [1, 2, 3, 4]);
        steer(&mut room, json!({ "do": "set", "freeText": false }));
        assert_eq!((places(&room, ["a", "b", "c", "d"]), &room.public()["freeText"]), ([0, 1, 0, 2], &json!(false)));
        assert_eq!(room.you("c")["write"]["answer"], "not sent");
        write(&mut room, "a", "Bern", "1").expect("another write");
        play_on(&mut room);
        assert_eq!(store(&room).len(), 3);
        assert!(!replayed_runs(&mut room)[0].contains("rude"));
    }
}

#[test]
fn whoever_has_written_less_goes_first_and_a_new_token_gains_nothing() {
    let mut room = open_for_writes();
    let tokens = ["twice", "once", "again", "never", "shy"];
    ["never", "shy", "once"].into_iter().for_each(|token| room.join(token).expect("the room admits"));
    for token in ["twice", "twice", "once"] {
        write(&mut room, token, "k", "v").expect("a write");
        play_on(&mut room);
    }
    let expected = [[1, 0, 0, 0, 0], [2, 1, 0, 0, 0], [2, 1, 3, 0, 0], [3, 2, 4, 1, 0], [4, 3, 5, 1, 2]];
    for (token, expected) in tokens.into_iter().zip(expected) {
        write(&mut room, token, token, "v").expect("a write");
        assert_eq!(places(&room, tokens), expected, "after {token}");
    }
    room.tick();
    let clients = tokens.map(|token| room.you(token)["write"]["client"].take());
    assert_eq!(clients, ["c4", "c3", "c5", "c1", "c2"], "they go out in the order of their places");
}

#[test]
fn steer_keeps_the_clients_and_messages_of_runs_that_have_left_the_screen() {
    let mut room = shipped("replication");
    let messages = |room: &mut Room, run: Option<&str>| {
        send(room, Sender::Presenter, json!({ "do": "messages", "run": run, "client": "c1", "request": 1 }))
    };
    press(&mut room, "next");
    while !room.show().expect("a part").is_over() {
        press(&mut room, "next");
    }
    let client = room.summary()["clients"][0].take();
    let sent = messages(&mut room, None).expect("a request");
    assert!(room.summary()["otherRuns"] == json!([]) && sent.as_array().is_some_and(|sent| sent.len() > 2));
    let check = |room: &mut Room, names: &[&str]| {
        let runs = room.summary()["otherRuns"].take();
        assert_eq!(runs.as_array().expect("runs").iter().map(|run| run["name"].clone()).collect::<Vec<_>>(), names);
        assert_eq!((&runs[0]["clients"][0], messages(room, Some("part-1"))), (&client, Ok(sent.clone())));
    };
    press(&mut room, "class");
    inject(&mut room, "put c1 x 1");
    check(&mut room, &["part-1"]);
    steer(&mut room, json!({ "do": "open", "part": 1 }));
    let restored = Room::restore(&room.saved()).expect("a room");
    for mut room in [room, restored] {
        check(&mut room, &["part-1", "class"]);
        assert!(messages(&mut room, Some("class")).is_ok_and(|sent| sent.to_string().contains("put x 1")));
        assert!(messages(&mut room, Some("part-2")).is_err_and(|why| why.contains("unknown run `part-2`")));
    }
}

#[test]
fn without_a_majority_writes_wait_and_go_on_when_it_is_back() {
    let mut room = open_for_writes();
    for _ in 0..3 {
        inject(&mut room, "crash follower");
    }
    write_all(&mut room, 12);
    play_on(&mut room);
    assert_eq!(room.you("p0")["write"], json!({ "key": "k0", "value": "v", "client": "c1" }));
    assert_eq!((count_ok(&room, 12), &room.tally()["queued"]), (0, &json!(3)));
    inject(&mut room, "crash leader");
    inject(&mut room, "resume");
    play_on(&mut room);
    assert_eq!((count_ok(&room, 12), store(&room).len()), (12, 12));
}

#[test]
fn writes_wait_while_the_lecture_goes_on_and_back_undoes_none() {
    let mut room = open_for_writes();
    write_all(&mut room, 12);
    room.tick();
    assert!(send(&mut room, Sender::Presenter, json!({ "do": "back" })).is_err_and(|why| why.contains("to undo")));
    steer(&mut room, json!({ "do": "set", "teams": true }));
    press(&mut room, "return");
    assert_eq!(
        (&room.public()["place"], &room.public()["teams"], room.tick_delay()),
        (&json!("title"), &json!(false), None)
    );
    assert!(write(&mut room, "late", "a", "b").is_err_and(|why| why.contains("not opened")));
    assert_eq!((count_ok(&room, 12), store(&room).len()), (9, 9));
    press(&mut room, "class");
    play_on(&mut room);
    assert_eq!((count_ok(&room, 12), store(&room).len()), (12, 12));

    steer(&mut room, json!({ "do": "set", "writes": true }));
    write(&mut room, "late", "a", "b").expect("a write");
    press(&mut room, "stop");
    assert_eq!(room.you("late")["write"], json!({ "key": "a", "value": "b", "answer": "not sent", "isOk": false }));
}

#[test]
fn what_a_participant_types_stays_a_key_and_a_value() {
    let mut room = open_for_writes();
    for wrong in ["", "a b", "a\ncrash n1", "a\u{2028}b", "\u{1b}[2J", "\u{202e}a", &"ä".repeat(33)] {
        assert!(write(&mut room, "a", wrong, "v").is_err() && write(&mut room, "a", "k", wrong).is_err(), "{wrong:?}");
    }
    let words = ["leader", "to", "by", "#", "//", "'''", "\"", "\\", "<b>", "because", "“a”", "\u{feff}", "🙂", "n1"];
    for word in words {
        write(&mut room, word, word, word).expect("a word");
    }
    play_on(&mut room);
    assert_eq!(store(&room).iter().filter(|(key, value)| key == value && words.contains(&&**key)).count(), words.len());
    assert_eq!(Scenario::parse(&replayed_runs(&mut room)[0]).expect("a scenario").script.len(), words.len());
}

#[test]
fn a_team_sees_the_entry_whatever_its_words_are() {
    let mut room = open_for_writes();
    write(&mut room, "a", "k),", "v),").expect("a write");
    room.join("b").expect("the room admits");
    steer(&mut room, json!({ "do": "set", "teams": true }));
    room.tick();
    let questions = ["a", "b"].map(|token| room.you(token)["team"]["question"].take());
    assert!(questions.iter().any(|it| it["count"] == 1 && it["entries"][0]["text"] == "put k), v),"), "{questions:?}");
}

#[test]
fn a_scene_of_nine_writes_stays_small_however_long_the_logs_are() {
    let mut room = open_for_writes();
    write_all(&mut room, 63);
    while room.tick_delay().is_some() {
        room.tick();
        let mut zlib = flate2::write::ZlibEncoder::new(Vec::new(), flate2::Compression::default());
        std::io::Write::write_all(&mut zlib, &room.scene_json()).expect("memory");
        let bytes = zlib.finish().expect("memory").len();
        assert!(bytes < 9_000, "{bytes} bytes");
    }
}

#[test]
fn a_closed_or_full_room_still_admits_those_that_it_knows() {
    let mut room = open_for_writes();
    write(&mut room, "0", "a", "b").expect("a write");
    (1..MAX_PARTICIPANTS).for_each(|at| room.join(&at.to_string()).expect("there is room"));
    room.leave("0");
    assert!(room.join("new").is_err_and(|why| why.contains("full")), "the write of 0 still waits");
    room.leave("1");
    room.join("new").expect("the place of 1");
    ["2", "new"].into_iter().for_each(|token| room.leave(token));
    room.join("next").expect("the place of the newest");
    steer(&mut room, json!({ "do": "set", "admits": false }));
    assert!(room.join("new").is_err());
    room.join("2").expect("an early participant is remembered");
    room.join("0").expect("a participant who comes back");
    room.join("0").expect("a second connection");
    room.leave("0");
    assert_eq!(room.tally()["joined"], MAX_PARTICIPANTS);
}

#[test]
fn a_scene_waits_for_the_teams_and_tells_its_sentence_after_them() {
    let mut room = playing("num_nodes = 3\nscript = '''\nsay \"A\"\ntimeout n1\nsay \"n1 wins.\"\nsettle\n'''");
    ["a", "b", "c"].into_iter().for_each(|token| room.join(token).expect("the room admits"));
    steer(&mut room, json!({ "do": "set", "teams": true }));
    press(&mut room, "next");
    let round = room.public()["round"].clone();
    assert_eq!((&round["phase"], scene(&room).get("sentence"), room.tick_delay()), (&json!("open"), None, None));
    assert!(!room.sees_scenes("b"));
    send(&mut room, Sender::Participant("b"), json!({ "do": "decide", "round": round["id"], "yes": false }))
        .expect("n2");
    steer(&mut room, json!({ "do": "skip", "node": "n3" }));
    assert_eq!(room.public()["round"]["decisions"][0]["outcome"]["raft"], true);
    for _ in 0..10 {
        if scene(&room)["sentence"] == "n1 wins." {
            return assert_eq!(room.summary()["nodes"][0]["role"], "leader");
        }
        press(&mut room, "next");
    }
    panic!("the scene does not end");
}
