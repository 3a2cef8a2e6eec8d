//! Seats, rounds and decisions, which are compared with the rules of the paper's Figure 2.

use serde_json::{Value, json};

use super::*;
use crate::addons::room::decisions::Difficulty;
use crate::addons::room::definitions::Definitions;
use crate::addons::room::tests::{send, steer};
use crate::addons::room::{Room, Sender};
use crate::scenario::{Run, Scenario, shipped};
use crate::types::Span;

fn played(text: &str) -> Playground {
    let mut run = Run::new(&Scenario::parse(text).expect("a scenario")).expect("valid settings");
    run.play(&mut |_| ()).expect("the script holds");
    run.into_cluster()
}

fn story(name: &str) -> Playground {
    played(shipped().iter().find(|(it, _)| *it == name).expect("a shipped story").1)
}

/// Five nodes, of which n1 is elected and commits its first entry.
fn election() -> Playground {
    played("num_nodes = 5\nscript = '''\ntimeout n1\nat 100ms expect commit n1 = 1\n'''")
}

/// The tokens are `0`, `1` and so on.
fn class(cluster: &Playground, count: usize) -> Teams {
    let tokens: Vec<String> = (0..count).map(|token| token.to_string()).collect();
    Teams::new(cluster, tokens.iter().map(String::as_str)).expect("Raft")
}

fn sizes(teams: &Teams) -> Vec<usize> {
    (0..teams.cards.len()).map(|team| teams.members(team).count()).collect()
}

/// The decisions of each round of a run.
fn rounds(cluster: &Playground, count: usize) -> Vec<Vec<Decision>> {
    let mut teams = class(cluster, count);
    let mut rounds = Vec::new();
    let mut from = 0;
    while let Some(held) = teams.hold(1, cluster, from, cluster.steps(), false) {
        assert!(held >= from);
        rounds.push(teams.decisions().to_vec());
        from = teams.resolve().expect("an open round");
    }
    rounds
}

fn told(round: &[Decision]) -> String {
    let words = round.iter().map(|it| format!("{} {:?} {}", it.node, it.question.kind, it.is_yes));
    words.collect::<Vec<_>>().join(", ")
}

/// What a student answers who has Figure 2 and a phone.
fn by_figure_2(team: &Value) -> bool {
    let card: Card = serde_json::from_value(team["card"].clone()).expect("a card");
    let Question { from, term, index, log_term, .. } = serde_json::from_value(team["question"].clone()).expect("one");
    match team["question"]["kind"].as_str() {
        _ if term < card.current_term => false,
        Some("vote") => {
            let is_free = term > card.current_term || card.voted_for.is_none_or(|node| node == from);
            is_free && (log_term, index) >= card.log.last().map_or((0, 0), |last| (last.term, last.index))
        }
        Some("append") => index == 0 || card.log.iter().any(|entry| (entry.index, entry.term) == (index, log_term)),
        _ => card.log.iter().any(|entry| {
            let has = |node: &&String| if **node == from { index } else { card.match_index[*node] } >= entry.index;
            let is_stored = card.voters.iter().all(|group| 2 * group.iter().filter(has).count() > group.len());
            entry.index > card.commit_index && entry.term == card.current_term && is_stored
        }),
    }
}

/// Checks each decision of a run, and counts them by kind and verdict.
fn check_cards(name: &str, cluster: &Playground, seen: &mut BTreeMap<String, usize>) {
    let mut teams = class(cluster, initial_node_count(cluster).expect("Raft"));
    let mut from = 0;
    let mut shown = cluster.copy_at(0).expect("the start");
    while teams.hold(1, &shown, from, cluster.steps(), false).is_some() {
        for decision in teams.decisions() {
            let phone = json!(teams.team(&decision.team.to_string()).expect("a member"));
            assert_eq!(by_figure_2(&phone), decision.is_yes, "{name}: {phone}");
            *seen.entry(format!("{:?} {}", decision.question.kind, decision.is_yes)).or_default() += 1;
        }
        from = teams.resolve().expect("an open round");
        shown.seek(from).expect("a recorded step");
    }
}

#[test]
fn the_verdict_follows_from_the_card_in_random_runs() {
    let options = ["", "noop = false\nbatch = 1", "preset = \"practice\"", "snapshot_every = 4\nsnapshot_keep = 0"];
    let more =
        ["snapshot_every = 5\nsnapshot_keep = 2", "disk.all = \"1ms..20ms\"\nasync_writes = true", "reads = \"lease\""];
    let mut seen = BTreeMap::new();
    for (seed, option) in (0..14_usize).zip(options.iter().chain(&more).cycle()) {
        let nodes = 3 + seed % 3;
        let network = "[network]\nlatency = \"1ms..60ms\"\nloss = \"10%\"\nduplication = \"5%\"\nreordering = \"10%\"";
        let text = format!("seed = {seed}\nnum_nodes = {nodes}\ntraffic = true\n{option}\n{network}");
        let mut cluster = Run::new(&Scenario::parse(&text).expect("a scenario")).expect("settings").into_cluster();
        for turn in 0..10 {
            cluster.advance(Span::millis(250)).expect("time passes");
            let dice = usize::try_from(cluster.hash() % 1000).expect("a small number");
            let node = 1 + dice % nodes;
            let fault = ["isolate", "crash", "timeout", "timeout"][dice / 10 % 4];
            // A step that is impossible at this moment changes nothing.
            let _ = cluster.apply(&format!("{fault} n{node}"));
            if turn % 3 == 2 {
                let _ = cluster.apply("heal");
                (1..=nodes).for_each(|node| drop(cluster.apply(&format!("restart n{node}"))));
            }
        }
        check_cards(&text, &cluster, &mut seen);
    }
    // A majority that may not commit is rare.
    let least = |kind: &str| if kind == "Commit false" { 3 } else { 10 };
    assert!(seen.len() == 6 && seen.iter().all(|(kind, count)| *count >= least(kind)), "{seen:?}");
}

#[test]
fn the_verdict_follows_from_the_card_in_stories() {
    let stories = "election_restriction figure_7 figure_8_overwritten figure_8_committed split_vote joint_consensus \
         single_server_change learner install_snapshot pre_vote disruptive_server removed_leader slow_disk";
    for name in stories.split_whitespace() {
        let mut seen = BTreeMap::new();
        check_cards(name, &story(name), &mut seen);
        assert!(!seen.is_empty(), "{name}");
    }
}

#[test]
fn four_teams_decide_at_once_and_heartbeats_are_no_decision() {
    let mut cluster = election();
    cluster.advance(Span::secs(1)).expect("time passes");
    let all: Vec<String> = rounds(&cluster, 5).iter().map(|round| told(round)).collect();
    let followers = |kind| ["n2", "n3", "n4", "n5"].map(|node| format!("{node} {kind} true")).join(", ");
    assert_eq!(all, [followers("Vote"), followers("Append"), "n1 Commit true".into()]);
}

#[test]
fn a_round_reaches_beyond_its_scene_only_without_a_script() {
    let cluster = election();
    let mut teams = class(&cluster, 5);
    let held = teams.hold(1, &cluster, 0, cluster.steps(), false).expect("a round");
    teams.start_over();
    assert_eq!(teams.hold(2, &cluster, 0, held, true), None);
    for (is_free, count) in [(false, 1), (true, 4)] {
        teams.start_over();
        assert_eq!(teams.hold(3, &cluster, 0, held + 1, is_free), Some(held));
        assert_eq!(teams.decisions().len(), count);
    }
}

#[test]
fn the_leader_of_figure_8_waits_although_a_majority_has_the_entry() {
    let is_the_case = |it: &Decision| {
        let copies = it.card.match_index.values().filter(|index| **index >= 2).count();
        it.node == "n1" && it.card.current_term == 4 && it.question.index == 2 && copies == 2 && !it.is_yes
    };
    assert!(rounds(&story("figure_8_overwritten"), 5).iter().flatten().any(is_the_case));
}

#[test]
fn a_rejected_heartbeat_is_a_decision() {
    let script = "timeout n1\nsettle\nisolate n1\ntimeout n2\nsettle\nheal\ntimeout n1 heartbeat\ndeliver n1->n3";
    let all = rounds(&played(&format!("num_nodes = 3\nscript = '''\n{script}\n'''")), 3);
    let last = all.last().expect("rounds");
    assert_eq!((told(last).as_str(), last[0].question.count), ("n3 Append false", 0));
}

#[test]
fn each_refusal_rejection_and_overwrite_is_asked_once() {
    for name in ["figure_7", "figure_8_overwritten", "figure_8_committed", "election_restriction", "split_vote"] {
        let cluster = story(name);
        let asked = rounds(&cluster, initial_node_count(&cluster).expect("Raft")).concat();
        let mut run = cluster.copy_at(0).expect("the start");
        let mut seen = BTreeSet::new();
        while run.steps() < cluster.steps() {
            run.seek(run.steps() + 1).expect("a recorded step");
            let Some(it) = Decided::in_last_step(&run) else { continue };
            let is_refusal = !it.is_yes && it.question.kind != wire::DecisionKind::Commit;
            assert!(!is_refusal || it.difficulty == Difficulty::Contested, "{name}: {}", it.case);
            if it.difficulty == Difficulty::Contested && seen.insert(it.case.clone()) {
                let times = asked.iter().filter(|one| one.rules == it.rules && one.question == it.question).count();
                assert_eq!(times, 1, "{name}: {}", it.case);
            }
        }
        assert!(!seen.is_empty(), "{name}");
    }
}

#[test]
fn the_leader_of_figure_8_first_waits_and_then_commits_and_is_asked_nothing_between() {
    let all: Vec<String> = rounds(&story("figure_8_committed"), 5).iter().map(|round| told(round)).collect();
    let votes = "n2 Vote true, n3 Vote true, n4 Vote true, n5 Vote false";
    // n2 only accepts a heartbeat, and decides along with n3, which rejects it.
    assert_eq!(all[..4], [votes, "n2 Append true, n3 Append false", "n1 Commit false", "n1 Commit true"]);
}

#[test]
fn a_second_vote_that_a_bug_grants_is_asked() {
    let script = "timeout n1\ntimeout n2\ndeliver n1->n3\ndeliver n2->n3\nexpect violation vote-once";
    let cluster = played(&format!("num_nodes = 3\nbug = \"ignore_voted_for\"\nscript = '''\n{script}\n'''"));
    assert_eq!(rounds(&cluster, 3).iter().map(|round| told(round)).collect::<Vec<_>>(), ["n3 Vote true"; 2]);
}

#[test]
fn teams_are_even_and_stay() {
    let cluster = election();
    let mut teams = class(&cluster, 203);
    assert_eq!(sizes(&teams), [41, 41, 41, 40, 40]);
    let node = |teams: &Teams, token| json!(teams.team(token).expect("a member"))["node"].clone();
    ["1", "6"].into_iter().for_each(|token| teams.leave(token));
    assert!(teams.join("late") && !teams.join("1"));
    assert_eq!([node(&teams, "late"), node(&teams, "1")], ["n2", "n2"]);

    let mut restored: Teams = serde_json::from_value(json!(teams)).expect("what was saved");
    assert!(!restored.join("7"));
    assert_eq!(json!(restored.team("7")), json!(teams.team("7")));

    let mut teams = class(&cluster, 200);
    teams.follow(&played("num_nodes = 3"));
    assert_eq!(sizes(&teams), [67, 67, 66]);
}

#[test]
fn a_team_with_nothing_to_decide_stands_in_for_a_node_without_a_team() {
    let votes = &rounds(&election(), 3)[0];
    assert_eq!(votes.iter().map(|it| it.team).collect::<Vec<_>>(), [1, 2, 0], "{}", told(votes));
    assert_eq!(rounds(&election(), 1).iter().map(|round| told(round)).collect::<Vec<_>>(), ["n1 Commit true"]);
    assert!(rounds(&election(), 0).is_empty());

    let cluster = played("num_nodes = 3\nscript = '''\ncrash n1\ntimeout n2\nsettle\n'''");
    let mut teams = class(&cluster, 1);
    assert_eq!(json!(teams.team("0").expect("a member"))["card"]["role"], "crashed");
    teams.hold(1, &cluster, 0, cluster.steps(), false).expect("a round");
    let phone = json!(teams.team("0").expect("a member"));
    assert_eq!([&phone["node"], &phone["decidesFor"], &phone["card"]["role"]], ["n1", "n3", "follower"]);
    assert_eq!(json!(teams.tally())["n3"], json!({ "size": 1, "decided": 0 }));
}

#[test]
fn a_round_waits_for_each_connected_member_and_keeps_its_secret() {
    let cluster = election();
    let mut teams = class(&cluster, 10);
    teams.hold(7, &cluster, 0, cluster.steps(), false).expect("a round");
    assert_eq!(teams.decide("1", 6, true).unwrap_err().text, "this round is over");
    for stranger in ["0", "unknown"] {
        assert_eq!(teams.decide(stranger, 7, true).unwrap_err().text, "your team has nothing to decide in this round");
    }
    assert_eq!(teams.skip("n1").unwrap_err().text, "this node has nothing to decide: skip one of n2, n3, n4, n5");
    for (token, yes) in [("1", true), ("1", false), ("6", true), ("2", true)] {
        teams.decide(token, 7, yes).expect("a member");
    }
    ["n4", "n5"].into_iter().for_each(|node| teams.skip(node).expect("it decides"));
    assert!(!teams.is_complete() && teams.decide("3", 7, true).is_err());
    assert_eq!(json!(teams.tally())["n3"], json!({ "size": 2, "decided": 1 }));
    let visible = json!([teams.round(), teams.team("1"), teams.tally()]).to_string();
    assert!(["outcome", "rules", "is_yes"].iter().all(|secret| !visible.contains(secret)), "{visible}");

    let mut restored: Teams = serde_json::from_value(json!(teams)).expect("what was saved");
    assert!(restored.is_open() && !restored.is_complete(), "nobody is back yet");
    restored.join("1");
    assert_eq!(json!(restored.team("1")), json!(teams.team("1")));

    teams.leave("7");
    assert!(teams.is_complete() && teams.resolve().is_some());
    let outcome = &json!(teams.round().expect("a round"))["decisions"][0]["outcome"];
    assert_eq!(json!([outcome["yes"], outcome["no"], outcome["raft"]]), json!([1, 1, true]));
    assert!(teams.decide("1", 7, true).is_err() && teams.resolve().is_none());
}

#[cfg(feature = "all-protocols")]
#[test]
fn only_raft_has_teams() {
    let other = story("paxos_round");
    assert!(Teams::new(&other, []).is_err_and(|why| why.text.starts_with("teams can only play Raft")));
    let mut teams = class(&election(), 5);
    assert_eq!(teams.hold(1, &other, 0, other.steps(), false), None);
    assert!(teams.join("late") && !teams.plays("0") && teams.team("late").is_none());
}

const PHONES: [&str; 5] = ["a", "b", "c", "d", "e"];

/// With a phone for each node. Without a story it has the cluster of the class.
fn room(story: Option<&str>) -> Room {
    let program = story.map(|name| Definitions::default().program(name, None).expect("a shipped story"));
    let mut room = Room::new("KQ7M", "test", program.unwrap_or_default()).expect("a room");
    PHONES.iter().for_each(|phone| room.join(phone).expect("there is room"));
    if story.is_some() {
        steer(&mut room, json!({ "do": "next" }));
    }
    steer(&mut room, json!({ "do": "set", "teams": true }));
    room
}

fn write(room: &mut Room, phone: &str) {
    send(room, Sender::Participant(phone), json!({ "do": "write", "key": "Bern", "value": "1" })).expect("a write");
}

/// Presses "next" until a round is open, and returns it. None if the run has nothing more to ask.
fn next_round(room: &mut Room) -> Option<Value> {
    for _ in 0..12 {
        let public = room.public();
        if public["round"]["phase"] == "open" || public["place"] == "end" {
            return public.get("round").filter(|round| round["phase"] == "open").cloned();
        }
        steer(room, json!({ "do": "next" }));
    }
    None
}

/// Each phone follows Figure 2, and must be right. Returns the decisions of all rounds.
fn play_rounds(room: &mut Room) -> Vec<String> {
    let mut all = Vec::new();
    while let Some(round) = next_round(room) {
        // A restart changes nothing.
        let saved = serde_json::from_value(json!(room.saved())).expect("what was saved");
        *room = Room::restore(&saved).expect("a room");
        PHONES.iter().for_each(|phone| room.join(phone).expect("a member"));
        assert_eq!(room.public()["round"], round);
        for phone in PHONES {
            let team = room.you(phone)["team"].take();
            assert!(!room.sees_scenes(phone));
            if team.get("question").is_some() {
                let decide = json!({ "do": "decide", "round": round["id"], "yes": by_figure_2(&team) });
                send(room, Sender::Participant(phone), decide).expect("an open round");
            }
        }
        let public = room.public();
        let told = public["round"]["decisions"].as_array().expect("a round").iter().map(|it| {
            assert_eq!(it["outcome"][if it["outcome"]["raft"] == true { "no" } else { "yes" }], 0, "{it}");
            format!("{} {}", it["kind"].as_str().expect("a kind"), it["outcome"]["raft"])
        });
        all.push(told.collect::<Vec<_>>().join(", "));
    }
    all
}

#[test]
fn the_class_decides_a_write_and_an_election() {
    let mut room = room(None);
    let same = |words, count| vec![words; count].join(", ");
    let commit = || ["commit true".to_string()];
    steer(&mut room, json!({ "do": "set", "writes": true }));
    write(&mut room, "a");
    assert_eq!(play_rounds(&mut room), [&[same("append true", 4)][..], &commit()].concat());
    write(&mut room, "b");
    assert!(play_rounds(&mut room).is_empty(), "a second write brings no new choice");
    steer(&mut room, json!({ "do": "step", "step": "put c1 x 1" }));
    assert_eq!(play_rounds(&mut room).len(), 2, "the presenter can repeat it");
    steer(&mut room, json!({ "do": "step", "step": "crash leader" }));
    assert_eq!(play_rounds(&mut room), [&[same("vote true", 3), same("append true", 3)][..], &commit()].concat());
}

#[test]
fn teams_play_the_scenes_of_a_story_without_changing_its_run() {
    for name in ["election_restriction", "figure_8_overwritten"] {
        let mut with = room(Some(name));
        let mut without = room(Some(name));
        steer(&mut without, json!({ "do": "set", "teams": false }));
        assert!(play_rounds(&mut with).iter().any(|round| round.contains("vote false")), "{name}");
        assert_eq!(next_round(&mut without), None);
        let runs = |room| send(room, Sender::Presenter, json!({ "do": "runs" }));
        assert_eq!(runs(&mut with), runs(&mut without));
    }
}

/// How many rounds a story has, how many of them ask one team, and how many teams all of them ask. In the cluster of
/// the class, up to 18 participants write, and then the leader crashes.
fn count_rounds(story: Option<&str>, participants: usize) -> [usize; 3] {
    let program = story.map(|name| Definitions::default().program(name, None).expect("a shipped story"));
    let mut room = Room::new("KQ7M", "test", program.unwrap_or_default()).expect("a room");
    (0..participants).for_each(|phone| room.join(&phone.to_string()).expect("there is room"));
    let mut sizes = Vec::new();
    let mut play_out = |room: &mut Room| loop {
        let public = room.public();
        if public["round"]["phase"] == "open" {
            sizes.extend(public["round"]["decisions"].as_array().map(Vec::len));
        }
        let is_idle_class = story.is_none() && public.get("round").is_none() && room.tick_delay().is_none();
        if public["place"] == "end" || is_idle_class {
            break;
        }
        steer(room, json!({ "do": "next" }));
    };
    if story.is_some() {
        steer(&mut room, json!({ "do": "next" }));
    }
    steer(&mut room, json!({ "do": "set", "teams": true, "writes": story.is_none() }));
    if story.is_none() {
        (0..participants.min(18)).for_each(|phone| write(&mut room, &phone.to_string()));
        play_out(&mut room);
        steer(&mut room, json!({ "do": "step", "step": "crash leader" }));
    }
    play_out(&mut room);
    [sizes.len(), sizes.iter().filter(|size| **size == 1).count(), sizes.iter().sum()]
}

#[test]
fn few_rounds_ask_only_one_team() {
    let counts = |story| [3, 200].map(|participants| count_rounds(story, participants));
    assert_eq!(counts(Some("figure_8_overwritten")), [[11, 4, 22], [12, 5, 26]]);
    assert_eq!(counts(Some("figure_8_committed")), [[11, 6, 19], [11, 6, 20]]);
    assert_eq!(counts(None), [[4, 1, 10], [5, 2, 12]]);
}

/// The nodes on screen that have already granted the vote that a team's node is about to grant, and whose logs end like
/// that node's.
fn voters_with_the_same_log(room: &Room) -> Vec<String> {
    let cluster = &room.on_screen().expect("a picture").cluster;
    let teams = room.saved.teams.as_ref().expect("teams");
    let log_end = |card: &Card| card.log.last().map(|last| (last.index, last.term));
    let mut voters = Vec::new();
    let grants = teams.decisions().iter().filter(|it| it.question.kind == wire::DecisionKind::Vote && it.is_yes);
    for Decision { card, question, .. } in grants {
        for node in (0..teams.cards.len()).map(node_of).filter(|node| node.to_string() != question.from) {
            let other = Card::of(cluster, node, 0);
            let has_voted = other.current_term == question.term && other.voted_for.as_ref() == Some(&question.from);
            if has_voted && log_end(&other) == log_end(card) {
                voters.push(node.to_string());
            }
        }
    }
    voters
}

#[test]
fn the_projector_gives_no_decision_away() {
    let mut shown_voters = Vec::new();
    let stories = ["election", "leader_crash", "election_restriction", "split_vote", "figure_8_overwritten"];
    for story in stories.map(Some).into_iter().chain([None]) {
        for absent in 0..PHONES.len() {
            let mut room = room(story);
            PHONES.iter().rev().take(absent).for_each(|phone| room.leave(phone));
            if story.is_none() {
                steer(&mut room, json!({ "do": "step", "step": "crash leader" }));
            }
            while next_round(&mut room).is_some() {
                let voters = voters_with_the_same_log(&room);
                if !voters.is_empty() {
                    shown_voters.push(format!("{story:?} without {absent} teams: {voters:?}"));
                }
                let hidden = room.public()["hidden"].take();
                assert_eq!(hidden, json!({ "title": true, "verdicts": true, "roles": false }));
                steer(&mut room, json!({ "do": "next" }));
            }
        }
    }
    assert_eq!(shown_voters, [""; 0]);
}

#[test]
fn an_injected_step_replaces_the_open_round() {
    let mut room = room(None);
    steer(&mut room, json!({ "do": "step", "step": "put c1 x 1" }));
    let old = next_round(&mut room).expect("a round");
    let node = old["decisions"][0]["node"].as_str().expect("a node");
    let phone = PHONES[node.parse::<NodeId>().expect("a node").index()];
    assert!(send(&mut room, Sender::Presenter, json!({ "do": "step", "step": "crash n9" })).is_err());
    assert_eq!(room.public()["round"], old);

    steer(&mut room, json!({ "do": "step", "step": format!("crash {node}") }));
    let decide = json!({ "do": "decide", "round": old["id"], "yes": true });
    assert_eq!(send(&mut room, Sender::Participant(phone), decide), Err("this round is over".into()));
    let team = room.you(phone)["team"].take();
    assert!(team["card"]["role"] == "crashed" && team.get("question").is_none(), "{team}");
    assert_eq!(play_rounds(&mut room)[0], "append true, append true, append true");
}

#[test]
fn a_round_ends_by_itself_when_the_last_undecided_member_has_left() {
    let mut room = room(None);
    steer(&mut room, json!({ "do": "step", "step": "put c1 x 1" }));
    let round = next_round(&mut room).expect("a round");
    let nodes = round["decisions"].as_array().expect("decisions").iter().map(|it| it["node"].as_str().expect("a node"));
    let nodes: Vec<&str> = nodes.collect();
    nodes[1..].iter().for_each(|node| drop(steer(&mut room, json!({ "do": "skip", "node": node }))));
    assert_eq!(room.tick_delay(), None);
    room.leave(PHONES[nodes[0].parse::<NodeId>().expect("a node").index()]);
    room.tick();
    assert_eq!(room.public()["round"]["phase"], "resolved");
}

#[test]
fn no_outcome_covers_a_sentence_of_the_script_for_good() {
    let sentences = |teams: bool| {
        let mut room = room(Some("election_restriction"));
        steer(&mut room, json!({ "do": "set", "teams": teams }));
        let mut seen = BTreeSet::new();
        while room.public()["place"] != "end" {
            let scene: Value = serde_json::from_slice(&room.scene_json()).expect("a scene");
            if room.public().get("round").is_none() {
                seen.extend(scene["sentence"].as_str().map(String::from));
            }
            steer(&mut room, json!({ "do": "next" }));
        }
        seen
    };
    assert_eq!(sentences(true), sentences(false));
}
