//! Scenes, steps and polls.

use super::*;
use crate::scenario;

pub(super) const ASKS: &str = r#"num_nodes = 3
script = '''
crash n3
say "One."
note "Slowly."
timeout n1
ask "Who will vote for n1?" vote ? = n1
say "Two."
settle
ask "+Does n2 lead?" now leader n2
say "Three."
'''"#;

pub(super) fn answer(room: &mut Room, token: &str, choices: &[&str]) -> Result<Value, String> {
    let poll = room.public()["poll"]["id"].clone();
    send(room, Sender::Participant(token), json!({ "do": "answer", "poll": poll, "choices": choices }))
}

#[test]
fn the_lectures_play_to_their_end_and_can_be_taken_home() {
    for name in ["ten_minutes", "in_practice", "how_raft_works", "building_on_raft"] {
        let mut room = shipped(name);
        let scenes: usize = room.scenarios.iter().flatten().filter_map(crate::addons::room::show::count_scenes).sum();
        let mut count = 0;
        assert_eq!((&room.public()["state"], room.scene_id()), (&json!("pending"), None));
        steer(&mut room, json!({ "do": "set", "plays": true }));
        while room.tick_delay().is_some() {
            room.tick();
            assert_eq!(room.public().get("failure"), None);
            count += usize::from(scene(&room)["sentence"].is_string());
        }
        assert_eq!((count, &room.public()["place"]), (scenes, &json!("end")));
        press(&mut room, "stop");
        assert_eq!(send(&mut room, Sender::Presenter, json!({ "do": "back" })), Err("this room has ended".into()));
        assert_eq!(replayed_runs(&mut room).len(), room.scenarios.iter().flatten().count());
    }
}

#[test]
fn every_shipped_scenario_ends_without_a_failure() {
    for (name, text) in scenario::shipped() {
        let show =
            crate::addons::room::show::Show::open(&Scenario::parse(text).expect("a scenario"), usize::MAX).expect(name);
        assert_eq!((name, show.is_over(), &show.scene().failure), (name, true, &None));
        assert!(show.scripted() < 200, "{name} has {} scenes", show.scripted());
    }
}

#[test]
fn back_retraces_the_scenes_across_parts() {
    let mut room = shipped("ten_minutes");
    let on_screen = |room: &Room| match room.public().get("slide") {
        Some(lines) => lines.clone(),
        None => json!([scene(room)["sentence"], hash(room)]),
    };
    let mut seen = Vec::new();
    while room.public()["part"] != 3 {
        press(&mut room, "next");
        seen.push(on_screen(&room));
    }
    while let Some(expected) = seen.pop() {
        assert_eq!(on_screen(&room), expected);
        press(&mut room, "back");
    }
    assert_eq!(room.public()["place"], "title");
}

#[test]
fn the_consequences_of_a_step_play_one_idea_at_a_time_until_the_cluster_is_calm() {
    let mut room = Room::new("KQ7M", "", Program::default()).expect("a room");
    assert_eq!(room.tick_delay(), None);
    inject(&mut room, "crash leader");
    assert_eq!(scene(&room)["narration"]["saying"]["kind"], "leader-crashed");
    assert!(room.public()["steps"][0]["text"].as_str().is_some_and(|text| text.starts_with("crash n")));
    let mut told = play_on(&mut room);
    // Two nodes may ask for votes.
    told.retain(|kind| kind != "asks-too");
    assert_eq!(told, ["election-started", "won", "committed", "leads-enough"]);
    inject(&mut room, "crash leader");
    inject(&mut room, "crash follower");
    assert_eq!(play_on(&mut room), ["election-started", "no-majority"], "without a majority, one attempt is told");
}

#[test]
fn multi_paxos_is_stuck_without_a_majority_of_its_acceptors() {
    let mut room = playing("protocol = \"multi_paxos\"\nscript = '''\nsay \"A\"\nput c1 x 1\nat 2s\n'''");
    inject(&mut room, "crash n1");
    assert_eq!(play_on(&mut room), ["leads-some"]);
    inject(&mut room, "crash n2");
    assert_eq!(play_on(&mut room).last().map(String::as_str), Some("no-majority"));
    assert_eq!(scene(&room)["narration"]["saying"]["values"]["cause"], "role");
    assert_eq!(json!(room.saved())["lecture"]["progress"]["scene"]["ending"], "stuck");
}

#[test]
fn back_and_return_undo_steps_and_leave_no_branch() {
    let mut room = playing(ASKS);
    press(&mut room, "next");
    let scripted = hash(&room);
    inject(&mut room, "restart n3");
    let restarted = hash(&room);
    for _ in 0..3 {
        inject(&mut room, "crash n1");
        press(&mut room, "back");
        assert_eq!((hash(&room), room.tick_delay()), (restarted, None));
    }
    assert_eq!(room.show().expect("a run").cluster().branches().len(), 1);
    let run = replayed_runs(&mut room).remove(0);
    assert!(run.contains("restart n3") && !run.contains("crash n1"), "{run}");
    press(&mut room, "class");
    press(&mut room, "return");
    assert_eq!((hash(&room), &room.public()["isChanged"]), (scripted, &json!(false)));
    press(&mut room, "next");
    assert_eq!(scene(&room)["sentence"], "Three.");
}

#[test]
fn a_step_that_looks_like_a_mistake_returns_a_warning() {
    let mut room = playing(ASKS);
    let warning = steer(&mut room, json!({ "do": "step", "step": "delete n1--n2" }));
    assert!(warning.to_string().contains("`cut n1--n2`"), "{warning}");
    assert!(steer(&mut room, json!({ "do": "step", "step": "cut n1--n2" })).is_null());
}

#[test]
fn a_step_can_name_messages_as_a_script_does() {
    let mut room = playing(ASKS);
    for wrong in
        ["say \"A\"", "at 1s crash n1", "crash n9", "crash leader", "drop all n2->n1", "", "crash n1\ncrash n2"]
    {
        assert!(send(&mut room, Sender::Presenter, json!({ "do": "step", "step": wrong })).is_err(), "{wrong}");
    }
    inject(&mut room, "duplicate n1->n2");
    inject(&mut room, "settle");
    assert_eq!(room.summary()["nodes"][0]["role"], "leader");
}

#[test]
fn a_script_without_sentences_is_cut_at_its_news() {
    let mut room = playing("num_nodes = 3\nscript = '''\nwhen leader\nat 60s crash follower\n'''");
    assert_eq!((room.public().get("total"), room.tick_delay()), (None, None));
    steer(&mut room, json!({ "do": "set", "plays": true }));
    let told = play_on(&mut room);
    assert_eq!(
        told,
        ["won", "leads-equal", "crashed", "leads-enough", ""],
        "a quiet minute is two scenes, and then it ends"
    );
}

#[test]
fn a_run_takes_a_limited_number_of_steps() {
    let mut show = crate::addons::room::show::Show::class().expect("a cluster");
    let mut inject = |step| show.inject(step, u64::MAX).map_err(|why| why.text);
    assert!(["pause n1", "resume n1"].into_iter().cycle().take(5_000).all(|step| inject(step).is_ok()));
    assert_eq!(
        inject("pause n1"),
        Err("this run has reached the limit of 5000 steps and writes: continue with another run".into())
    );
}

#[test]
fn a_task_shows_its_goal_and_not_its_solution() {
    let mut room = playing(
        "num_nodes = 3\nscript = '''\ncrash n1\ngoal \"Elect n2.\" leader n2\nsolution\ntimeout n2\nsettle\n'''",
    );
    assert_eq!((&scene(&room)["sentence"], &room.public()["total"]), (&json!("Elect n2."), &json!(1)));
    inject(&mut room, "timeout n3");
    play_on(&mut room);
    assert!(!replayed_runs(&mut room)[0].contains("timeout n2"));
    press(&mut room, "return");
    press(&mut room, "next");
    assert_eq!(room.public()["place"], "end");
}

#[test]
fn a_script_that_fails_or_never_ends_says_why_and_the_lecture_goes_on() {
    for (line, why) in [("expect leader n1", "does not hold"), ("at 100000s", "300000 events")] {
        let mut room = playing(&format!("num_nodes = 1\nscript = '''\nsay \"A\"\n{line}\nsay \"B\"\n'''"));
        assert!(room.public()["failure"].as_str().is_some_and(|text| text.contains(why)), "{}", room.public());
        press(&mut room, "next");
        assert_eq!(room.public()["place"], "end");
    }
}

#[test]
fn a_broken_guarantee_is_reported_and_ends_the_consequences() {
    let mut room =
        playing("num_nodes = 3\nscript = '''\nsay \"A\"\ntimeout n1\nsettle\nput c1 a 1\nwhen answered c1 1\n'''");
    for step in ["crash n1", "crash n2", "crash n3", "wipe n2", "wipe n3", "restart n2", "restart n3"] {
        inject(&mut room, step);
    }
    let told = play_on(&mut room);
    assert!(told.last().is_some_and(|kind| kind == "leads-without-write"), "{told:?}");
    assert!(room.public()["failure"].as_str().is_some_and(|text| text.contains("is broken")));
    let public = room.public();
    assert_eq!(public["broken"].as_str(), public["failure"].as_str().and_then(|text| text.split(' ').next()));
}

#[test]
fn a_poll_shows_counts_after_closing_and_the_answer_at_the_reveal() {
    let mut room = playing(ASKS);
    assert_eq!((&room.notes()["notes"], &room.notes()["next"]), (&json!(["Slowly."]), &json!("Two.")));
    press(&mut room, "ask");
    for (token, choices) in [("a", &["n3"][..]), ("a", &["n2", "n1"]), ("b", &["n1"]), ("c", &[])] {
        room.join(token).expect("the room admits");
        answer(&mut room, token, choices).expect("an answer");
    }
    for wrong in [&["n4"][..], &["n1", "n1"], &["yes"]] {
        assert!(answer(&mut room, "a", wrong).is_err());
    }
    assert_eq!((&room.you("a")["answer"], &room.tally()["answered"]), (&json!(["n1", "n2"]), &json!(3)));
    assert_eq!(room.notes()["votes"][0]["counts"], json!([2, 1, 0]));
    let open = json!({ "id": 1, "phase": "open", "text": "Who will vote for n1?", "kind": "nodes", "choices": ["n1", "n2", "n3"],
        "vote": 1, "votes": [], "coversFigure": false });
    assert_eq!(room.public()["poll"], open);

    press(&mut room, "next");
    let votes = json!([{ "counts": [2, 1, 0], "none": 1, "answered": 3 }]);
    assert_eq!((&room.public()["poll"]["votes"], room.public()["poll"].get("graded")), (&votes, None));
    assert!(press(&mut room, "results").as_str().is_some_and(|csv| csv.ends_with(",none,false,1,3,1,1\r\n")));
    assert_eq!(answer(&mut room, "c", &["n1"]), Err("this question is closed".into()));
    assert_eq!(scene(&room)["sentence"], "One.");
    press(&mut room, "back");
    assert_eq!((&room.public()["poll"], &room.tally()["answered"]), (&open, &json!(3)), "it was closed too early");
    press(&mut room, "next");

    press(&mut room, "next");
    let graded = room.public()["poll"]["graded"].clone();
    assert_eq!([0, 1, 2].map(|at| graded["choices"][at]["is_right"] == true), [true, true, false]);
    assert_eq!(scene(&room)["sentence"], "Two.");
    press(&mut room, "next");
    assert_eq!((room.public().get("poll"), &room.public()["hasQuestion"]), (None, &json!(true)));
}

#[test]
fn teams_do_not_decide_what_a_poll_has_revealed() {
    let mut room = playing(ASKS);
    ["a", "b"].into_iter().for_each(|token| room.join(token).expect("the room admits"));
    steer(&mut room, json!({ "do": "set", "teams": true }));
    (0..3).for_each(|_| drop(press(&mut room, "ask")));
    assert_eq!((room.public().get("round"), &scene(&room)["sentence"]), (None, &json!("Two.")));
    for command in ["back", "back", "next"] {
        press(&mut room, command);
    }
    assert_eq!(room.public()["round"]["phase"], "open", "without the poll they decide");
}

#[test]
fn asking_again_makes_a_new_poll_and_the_results_keep_both() {
    let mut room = playing(ASKS);
    room.join("secret").expect("the room admits");
    press(&mut room, "next");
    for choice in ["yes", "no"] {
        press(&mut room, "ask");
        assert!(answer(&mut room, "secret", &[]).is_err() && answer(&mut room, "secret", &["yes", "no"]).is_err());
        answer(&mut room, "secret", &[choice]).expect("an answer");
        press(&mut room, "ask");
        press(&mut room, "ask");
        assert_eq!(scene(&room)["sentence"], "Two.", "the question is about this scene");
    }
    let texts = r#""'=Part, ""one""","'+Does n2 lead?""#;
    let rows = ["1,#,yes,false,1,1,1,0", "1,#,no,true,0,1,1,0", "2,#,yes,false,0,1,1,1", "2,#,no,true,1,1,1,1"];
    let rows = rows.map(|row| row.replace('#', texts) + "\r\n").concat();
    let header = "poll,part,question,choice,is_right,count,answered,vote,wholly_right";
    assert_eq!(press(&mut room, "results"), format!("{header}\r\n{rows}"));
}

#[test]
fn only_the_presenter_steers() {
    let mut room = playing(ASKS);
    room.join("a").expect("the room admits");
    let version = room.version();
    for name in [
        "next", "back", "open", "class", "return", "step", "ask", "again", "pass", "skip", "set", "results",
        "messages", "stop", "runs",
    ] {
        let command = json!({ "do": name, "part": 0, "step": "crash n1", "node": "n1", "client": "c1", "request": 1 });
        for sender in [Sender::Participant("a"), Sender::Screen] {
            assert!(send(&mut room, sender, command.clone()).is_err_and(|why| why.contains("presenter")), "{name}");
        }
    }
    assert_eq!(room.version(), version);
}
