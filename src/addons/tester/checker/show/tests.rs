use serde_json::{Value, json};

use super::scenes::TestScene;
use super::*;
use crate::addons::tester::checker::{Dialect, Event, Field};
use crate::playground::view::View;

/// Writes a run as the command does, for nodes that count from `n0`.
struct Script {
    record: Record,
    checker: MessageChecker,
    /// Microseconds that have passed besides the 100 of each event.
    waited: u64,
}

impl Script {
    fn new() -> Script {
        let nodes = ["n0", "n1", "n2"].map(String::from).to_vec();
        let checker = MessageChecker::new(&nodes, Dialect::default());
        Script { record: Record::new("example", "a command".into(), nodes, Dialect::default()), checker, waited: 0 }
    }

    fn add(&mut self, what: Happening) {
        let event = Event { at: 100 * self.record.events.len() as u64 + self.waited, what };
        self.record.findings.extend(self.checker.observe(&event));
        self.record.events.push(event);
    }

    fn send(&mut self, from: &str, to: &str, body: Value) -> u64 {
        let id = self.record.events.len() as u64;
        self.add(Happening::Send { id, from: from.into(), to: to.into(), body });
        id
    }

    fn pass(&mut self, from: &str, to: &str, body: Value) {
        let id = self.send(from, to, body);
        self.add(Happening::Deliver { id });
    }

    fn vote(&mut self, candidate: &str, voter: &str, term: u64) {
        self.pass(candidate, voter, request_vote(term));
        self.pass(voter, candidate, granted(term));
    }

    /// n0 leads term 1.
    fn append(&mut self, to: &str, prev: u64, count: usize, commit: u64) {
        let entries = vec![json!({ "term": 1 }); count];
        let body = json!({
            "term": 1, "prev_log_index": prev, "prev_log_term": prev.min(1), "entries": entries, "leader_commit": commit,
        });
        self.pass("n0", to, body);
        self.pass(to, "n0", json!({ "term": 1, "success": true }));
    }

    fn open(&self) -> TestRun {
        TestRun::open("run.json", &self.record.to_text()).unwrap()
    }
}

fn request_vote(term: u64) -> Value {
    json!({ "term": term, "last_log_index": 0, "last_log_term": 0 })
}

fn granted(term: u64) -> Value {
    json!({ "term": term, "vote_granted": true })
}

/// n1 forgets its vote in a crash, while the request of a rival is held up and heartbeats pass.
fn forgotten_vote() -> Script {
    let mut script = Script::new();
    let held = script.send("n2", "n1", request_vote(1));
    script.vote("n0", "n1", 1);
    (0..100).for_each(|_| script.append("n1", 0, 0, 0));
    script.add(Happening::Crash { node: "n1".into() });
    script.add(Happening::Restart { node: "n1".into() });
    script.waited += 1_000_000;
    script.add(Happening::Deliver { id: held });
    script.send("n1", "n2", granted(1));
    script
}

fn scenes(run: &TestRun, finding: Option<usize>) -> Vec<TestScene> {
    (0..).map_while(|index| run.scene(finding, index)).collect()
}

fn sentences(run: &TestRun, finding: Option<usize>) -> Vec<String> {
    scenes(run, finding).into_iter().map(|scene| scene.sentence).collect()
}

/// Such as `n0 leader 1 [1 1*]`, where the star marks a committed entry.
fn states(view: &View) -> Vec<String> {
    let state = |card: &crate::playground::view::NodeCard| {
        let slots = card.node.slots.iter().map(|slot| slot.epoch.text.clone() + if slot.committed { "*" } else { "" });
        let role = if card.up { card.node.role } else { "down" };
        let term = card.node.epoch.as_ref().map_or("?", |epoch| &epoch.text);
        format!("{} {role} {term} [{}]", card.name, slots.collect::<Vec<_>>().join(" "))
    };
    view.nodes.iter().map(state).collect()
}

#[test]
fn a_proof_states_the_finding_and_then_shows_only_its_messages_in_the_order_of_time() {
    let run = forgotten_vote().open();
    let expected = [
        "n1 votes for n0 and then for n2 in term 1.",
        "It begins earlier: n2 asks n1 for its vote in term 1. It will arrive late.",
        "n0 asks n1 for its vote in term 1.",
        "n1 grants n0 its vote in term 1.",
        "n0, as leader of term 1, sends n1 a heartbeat.",
        "n1 accepts a heartbeat from n0, the leader of term 1.",
        "The test kills n1.",
        "The test starts n1 again.",
        "Now n1 receives n2's RequestVote of term 1, late: the network has held it back.",
        "n1 grants n2 its vote in term 1. That breaks the rule.",
    ];
    assert_eq!(sentences(&run, Some(0)), expected);
    let crash = run.scene(Some(0), 6).unwrap();
    assert_eq!(states(&crash.views[1]), ["n0 leader 1 []", "n1 down 1 []", "n2 candidate 1 []"]);
    let in_the_air: Vec<_> = crash.views[1].messages.iter().map(|card| card.kind).collect();
    assert_eq!(in_the_air, ["RequestVote"]);
    let finding = &run.outline().findings[0];
    assert_eq!(finding.rule.figure_2, Some("state"));
    assert_eq!(finding.messages[0].values, "term 1, lastLogIndex 0, lastLogTerm 0");
}

/// The evidence of the first finding, each item with what is unusual about its way.
fn evidence(run: &TestRun) -> Vec<String> {
    let item = |message: &TestMessage| {
        let marks = [
            (message.late.as_ref().is_some_and(|late| late.is_overtaken), " (overtaken)"),
            (message.late.as_ref().is_some_and(|late| !late.is_overtaken), " (delayed)"),
            (message.is_undelivered, " (undelivered)"),
            (message.is_repeated, " (repeated)"),
        ];
        marks.iter().filter(|(applies, _)| *applies).fold(message.text.clone(), |text, (_, mark)| text + mark)
    };
    run.outline().findings[0].evidence.iter().map(item).collect()
}

#[test]
fn evidence_is_listed_in_order_of_delivery() {
    let run = forgotten_vote().open();
    let expected = [
        "n0 asks n1 for its vote in term 1",
        "n1 grants n0 its vote in term 1",
        "n0, as leader of term 1, sends n1 a heartbeat",
        "n1 accepts a heartbeat from n0, the leader of term 1",
        "The test kills n1",
        "The test starts n1 again",
        "n2 asks n1 for its vote in term 1 (delayed)",
        "n1 grants n2 its vote in term 1",
    ];
    assert_eq!(evidence(&run), expected);
    assert_eq!(run.outline().findings[0].evidence[6].late.as_ref().unwrap().sent_at.0, 0);
}

#[test]
fn only_a_newer_message_of_the_same_kind_and_link_overtakes_one() {
    let mut script = Script::new();
    let ask = |term| json!({ "type": "ask", "term": term, "last_log_index": 0, "last_log_term": 0 });
    let overtaken = script.send("n0", "n1", ask(1));
    let timely = script.send("n0", "n2", ask(1));
    let lost = script.send("n0", "n2", ask(2));
    let too_late = script.send("n0", "n2", ask(3));
    script.pass("n0", "n1", ask(4));
    script.pass("n0", "n2", json!({ "type": "ping" }));
    script.add(Happening::Lose { id: lost });
    for id in [timely, timely, overtaken] {
        script.add(Happening::Deliver { id });
    }
    let finding = RuleFinding::new(Rule::Progress, String::new(), "").proved_by([overtaken, timely, lost, too_late]);
    script.record.findings = vec![RuleFinding { event: script.record.events.len() - 1, ..finding }];
    script.add(Happening::Deliver { id: too_late });
    let expected = [
        "n0 asks n2 for its vote in term 2 (undelivered)",
        "n0 asks n2 for its vote in term 3 (undelivered)",
        "n0 asks n2 for its vote in term 1",
        "n0 asks n2 for its vote in term 1 (repeated)",
        "n0 asks n1 for its vote in term 1 (overtaken)",
    ];
    assert_eq!(evidence(&script.open()), expected);
}

/// The last step of a script as a scene.
fn last_moment(script: &Script) -> TestScene {
    script.open().moment(usize::MAX)
}

#[test]
fn a_reply_with_an_unknown_status_is_shown_as_neither_yes_nor_no() {
    let mut script = Script::new();
    script.pass("n0", "n1", request_vote(1));
    let id = script.send("n1", "n0", json!({ "type": "vote_reply", "term": 1, "status": 7 }));
    let scene = last_moment(&script);
    assert_eq!(scene.sentence, "n1 replies to n0's request for its vote in term 1.");
    assert_eq!(scene.messages[0].values, "term 1, result unknown");
    let card = &scene.views[1].messages[0];
    assert_eq!((card.sign, card.reply, card.label.as_str()), (None, false, "reply"));
    script.add(Happening::Deliver { id });
    let tally = last_moment(&script).views[1].nodes[0].node.tally.clone().unwrap();
    assert_eq!(tally.granted.len(), 1, "only its own vote is known");

    let append = json!({ "term": 1, "prev_log_index": 0, "prev_log_term": 0, "entries": [{ "term": 1 }] });
    script.pass("n0", "n1", append);
    script.pass("n1", "n0", json!({ "type": "append_entries_reply", "term": 1, "status": 7 }));
    let scene = last_moment(&script);
    assert_eq!(scene.messages[0].text, "n1 replies to entry 1 from n0, the leader of term 1");
    assert_eq!(scene.unknown_logs, [inferred::node_id(1)]);
    assert_eq!(scene.views[1].nodes[0].node.peers[0].matched, 0);
}

#[test]
fn entries_that_cannot_be_read_are_shown_as_neither_a_heartbeat_nor_an_empty_log() {
    let mut script = Script::new();
    script.vote("n0", "n1", 1);
    script.pass("n0", "n1", json!({ "term": 1, "prev_log_index": 0, "prev_log_term": 0, "entries": "AAEC" }));
    let scene = last_moment(&script);
    assert_eq!(scene.views[0].messages[0].label, "AppendEntries");
    assert_eq!(scene.messages[0].values, "term 1, entries unknown");
    script.send("n1", "n0", json!({ "term": 1, "success": true }));
    assert_eq!(last_moment(&script).unknown_logs, [0, 1].map(inferred::node_id));
}

#[test]
fn a_snapshot_names_its_index_and_its_reply_is_no_refusal() {
    let mut script = Script::new();
    script.vote("n0", "n1", 1);
    script.append("n1", 0, 2, 0);
    script.pass("n0", "n2", json!({ "type": "install_snapshot", "term": 1, "last_included_index": 2 }));
    assert_eq!(last_moment(&script).messages[0].values, "term 1, lastIncludedIndex 2");
    script.send("n2", "n0", json!({ "type": "install_snapshot_reply", "term": 1 }));
    let scene = last_moment(&script);
    assert_eq!(scene.sentence, "n2 replies to a snapshot up to index 2 from n0, the leader of term 1.");
    assert_eq!(scene.views[1].messages[0].sign, None);
    assert_eq!(scene.unknown_logs, [inferred::node_id(2)]);
}

/// n0 and n1 apply index 1 alike, and index 2 differently.
fn different_commands() -> Script {
    let mut script = Script::new();
    for (node, index, command) in [("n0", 1, 10), ("n1", 1, 10), ("n0", 2, 20), ("n1", 2, 21)] {
        let event = json!({ "event": "apply", "node": node, "index": index, "command": command });
        script.add(serde_json::from_value(event).unwrap());
    }
    script
}

#[test]
fn applied_commands_have_scenes_only_if_they_are_evidence() {
    let mut script = different_commands();
    let run = script.open();
    show_all(&run);
    assert_eq!(evidence(&run), ["n0 applies 20 at index 2", "n1 applies 21 at index 2"]);
    assert_eq!(sentences(&run, Some(0))[2], "n1 applies 21 at index 2. That breaks the rule.");
    assert_eq!(run.scene(Some(0), 1).unwrap().deed.unwrap().label, "applies index 2");
    assert_eq!(run.outline().starts, [0, 3, 4]);

    script.record.findings[0].node = Some("n0".into());
    assert_eq!(sentences(&script.open(), Some(0))[2], "n1 applies 21 at index 2.", "n1 is not to blame");
}

#[test]
fn applied_commands_must_fit_their_run() {
    let text = different_commands().record.to_text();
    for (old, new, expected) in [
        ("\"node\":\"n0\",\"index\"", "\"node\":\"n7\",\"index\"", "refers to `n7`, which is not one of the nodes"),
        ("\"events\":[2,", "\"events\":[9,", "refers to event index 9"),
    ] {
        let Err(Refused(why)) = TestRun::open("run.json", &text.replacen(old, new, 1)) else { panic!("{new} opens") };
        assert!(why.contains(expected), "{why}");
    }
}

#[test]
fn no_single_message_is_blamed_for_a_lack_of_progress() {
    let mut script = Script::new();
    let asked = script.send("n0", "n1", request_vote(1));
    script.record.findings.push(RuleFinding::new(Rule::Progress, "Nobody leads.".into(), "").proved_by([asked]));
    let expected = ["Nobody leads.", "n0 asks n1 for its vote in term 1.", "Nobody leads."];
    assert_eq!(sentences(&script.open(), Some(0)), expected);
}

#[test]
fn the_whole_run_leaves_out_heartbeats() {
    let run = forgotten_vote().open();
    let expected = [
        "The test starts n0, n1 and n2.",
        "n2 asks n1 for its vote in term 1.",
        "n0 asks n1 for its vote in term 1.",
        "n0, as leader of term 1, sends n1 a heartbeat.",
        "The test kills n1.",
        "The test starts n1 again.",
        "Now n1 receives n2's RequestVote of term 1, late: the network has held it back.",
        "n1 votes for n0 and then for n2 in term 1.",
    ];
    assert_eq!(sentences(&run, None), expected);
    assert!(scenes(&run, None).iter().all(|scene| scene.views.len() < 6));
}

#[test]
fn a_node_is_shown_as_it_has_last_shown_itself() {
    let mut script = Script::new();
    let now = |script: &Script| states(&script.open().view(script.record.events.len(), []));
    script.vote("n0", "n1", 1);
    assert_eq!(now(&script), ["n0 candidate 1 []", "n1 follower 1 []", "n2 follower ? []"]);
    script.append("n1", 0, 2, 0);
    assert_eq!(now(&script), ["n0 leader 1 [1 1]", "n1 follower 1 [1 1]", "n2 follower ? []"]);
    script.append("n2", 0, 1, 1);
    assert_eq!(now(&script), ["n0 leader 1 [1* 1]", "n1 follower 1 [1* 1]", "n2 follower 1 [1*]"]);
    script.add(Happening::Crash { node: "n0".into() });
    script.add(Happening::Restart { node: "n0".into() });
    assert_eq!(now(&script)[0], "n0 follower 1 [1* 1]");
    // It has lost its entries, which is what the picture must show.
    script.send("n1", "n2", request_vote(2));
    assert_eq!(now(&script)[1], "n1 candidate 2 []");
}

#[test]
fn the_diagram_gets_each_copy_of_a_message_and_each_loss() {
    let mut script = Script::new();
    let twice = script.send("n0", "n1", request_vote(1));
    let lost = script.send("n0", "n2", request_vote(1));
    script.add(Happening::Deliver { id: twice });
    script.add(Happening::Lose { id: lost });
    script.add(Happening::Deliver { id: twice });
    let text = |read: &views::ReadStep| {
        let cards = read.view.messages.iter().map(|card| format!("{}{}", card.id, card.lost.map_or("", |_| " lost")));
        cards.chain(read.delivered.map(|id| format!("{id} arrives"))).collect::<Vec<_>>().join(", ")
    };
    let read = |from| script.open().read_steps(from, usize::MAX).iter().map(text).collect::<Vec<_>>();
    let all = ["", "n1->n2#1, n1->n2#1.2", "n1->n3#2", "n1->n2#1 arrives", "n1->n3#2 lost", "n1->n2#1.2 arrives"];
    assert_eq!(read(0), all);
    assert_eq!(read(4), ["n1->n2#1.2", "n1->n2#1.2 arrives"]);
}

#[test]
fn a_file_that_does_not_fit_together_is_refused_in_one_sentence() {
    let text = forgotten_vote().record.to_text();
    for (old, new, expected) in [
        ("raft-playground-test", "history", "is not a saved run"),
        ("\"version\":1", "\"version\":3", "open it with a newer release"),
        ("[\"n0\",\"n1\",\"n2\"]", "[]", "`nodes` must list 1 to 16 distinct names"),
        ("[\"n0\",\"n1\",\"n2\"]", "[\"n0\",\"n0\"]", "`nodes` must list"),
        ("\"at\":200,", "\"at\":0,", "event 3 is earlier than the one before it"),
        ("\"send\",\"id\":1,", "\"send\",\"id\":0,", "event 2 sends message 0 a second time"),
        ("\"deliver\",\"id\":1}", "\"deliver\",\"id\":9}", "event 3 refers to message 9, which was not sent earlier"),
        ("\"crash\",\"node\":\"n1\"", "\"crash\",\"node\":\"n7\"", "refers to `n7`, which is not one of the nodes"),
        ("\"messages\":[0,", "\"messages\":[2,", "a finding refers to message 2, which was never sent"),
    ] {
        let Err(Refused(why)) = TestRun::open("run.json", &text.replacen(old, new, 1)) else { panic!("{new} opens") };
        assert!(why.starts_with("run.json ") && why.contains(expected), "{why}");
    }
}

/// Asks for everything that the page can ask for.
fn show_all(run: &TestRun) {
    let outline = run.outline();
    for (index, finding) in outline.findings.iter().enumerate() {
        assert_eq!(scenes(run, Some(index)).len(), finding.starts.len());
    }
    assert_eq!(scenes(run, None).len(), outline.starts.len());
    assert_eq!(run.read_steps(0, usize::MAX).len(), outline.steps + 1);
    run.moment(usize::MAX);
}

#[test]
fn no_edited_number_or_missing_line_causes_a_panic() {
    let mut script = Script::new();
    script.vote("n0", "n1", 1);
    script.pass("c7", "n0", json!({ "type": "write", "key": 1, "value": 5 }));
    script.append("n1", 0, 2, 0);
    script.append("n2", 0, 1, 1);
    script.pass("n0", "c7", json!({ "type": "write_ok" }));
    script.vote("n2", "n1", 2);
    let text = script.record.to_text();
    let digits = text.match_indices(|letter: char| letter.is_ascii_digit()).map(|(at, _)| at);
    let numbers = ["0", "3", "-1", "2000000000", "9223372036854775807", "18446744073709551615"];
    let edited = digits.flat_map(|at| numbers.map(|number| [&text[..at], number, &text[at + 1..]].concat()));
    let shortened = text.lines().map(|line| text.replacen(line, "", 1));
    let runs = edited.chain(shortened).filter_map(|text| TestRun::open("run.json", &text).ok());
    assert!(runs.inspect(show_all).count() > 100);
    show_all(&Script::new().open());
}

#[test]
fn a_run_of_version_1_still_opens() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/addons/tester/saved-run-1/run.json");
    let run = TestRun::open("run.json", &std::fs::read_to_string(path).unwrap()).unwrap();
    show_all(&run);
    assert_eq!(run.outline().findings[0].rule.name, "keep-entries");
    assert!(sentences(&run, Some(0)).last().unwrap().ends_with("That breaks the rule."));
}

#[test]
fn a_status_that_the_user_named_in_version_1_keeps_its_meaning() {
    let mut script = Script::new();
    script.record.dialect.add("Status", Field::Success);
    script.vote("n0", "n1", 1);
    for status in [json!("ok"), json!("stale"), json!(1), json!(2)] {
        script.pass("n0", "n1", json!({ "term": 1, "prev_log_index": 0, "prev_log_term": 0, "entries": [] }));
        script.pass("n1", "n0", json!({ "term": 1, "Status": status }));
    }
    assert!(script.record.to_text().contains("\"version\":1"));
    let run = script.open();
    let says_yes = |step| run.message_at(step).unwrap().says_yes();
    assert_eq!([3, 7, 11, 15, 19].map(says_yes), [true, true, false, true, false].map(Some));
}

#[test]
fn a_run_of_version_2_still_opens() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/addons/tester/saved-run-2/run.json");
    let run = TestRun::open("run.json", &std::fs::read_to_string(path).unwrap()).unwrap();
    show_all(&run);
    let expected = [
        "n3, as leader of term 1, sends n1 entries 2 to 3",
        "n1 accepts entries 2 to 3 from n3, the leader of term 1",
        "n3, as leader of term 1, sends n1 entry 2 (overtaken)",
        "n1 asks n2 for its vote in term 2",
    ];
    assert_eq!(evidence(&run), expected);
    let scenes = scenes(&run, Some(0));
    let decisive = &scenes[scenes.len() - 2];
    assert!(decisive.sentence.ends_with("late: a newer one has overtaken it. It left before the split."));
    assert!(decisive.ending.as_ref().unwrap().is_late);
}

#[test]
fn entries_in_flight_have_the_terms_that_the_program_sent() {
    let mut script = Script::new();
    script.vote("n0", "n1", 1);
    script.vote("n0", "n1", 3);
    let append = |entries| json!({ "term": 3, "prev_log_index": 0, "prev_log_term": 0, "entries": entries });
    let heartbeat = script.send("n0", "n1", append(json!([])));
    let placeholder = script.send("n0", "n1", append(json!([{ "term": 0 }])));
    let batch = script.send("n0", "n2", append(json!([{ "term": 1 }, { "term": 1 }, { "term": 3 }])));
    let run = script.open();
    let carried = run.carried_slots(&run.view(script.record.events.len(), [heartbeat, placeholder, batch]));
    assert_eq!(carried.len(), 1);
    let runs: Vec<_> = carried[0].runs.iter().map(|run| (run.epoch.number, run.text.as_str())).collect();
    assert_eq!(runs, [(1, "2 entries"), (3, "entry 3")]);
}
