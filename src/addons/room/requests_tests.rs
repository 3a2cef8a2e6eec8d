//! The statistics of simulated clients, and the messages of one request.

use super::*;
use crate::playground::settings::Settings;
use crate::playground::{open, protocols};
use crate::types::Span;

/// A word such as `15ms` lets this time pass.
fn play(run: &mut Playground, steps: &str) {
    for step in steps.split("; ") {
        match step.parse::<Span>() {
            Ok(span) => run.advance(span).map(drop),
            Err(_) => run.apply(step),
        }
        .expect(step);
    }
}

/// Three nodes at 200ms. Every message takes 10ms, and n1 leads, with heartbeats at 220ms, 270ms and so on.
fn cluster(steps: &str) -> Playground {
    let mut settings = Settings::default();
    for (name, value) in [("num_nodes", "3"), ("num_clients", "3"), ("network.latency", "10ms")] {
        settings.set(name, value).expect(name);
    }
    let mut run = open(&settings).expect("a cluster");
    run.record();
    play(&mut run, "timeout n1; 200ms");
    play(&mut run, steps);
    run
}

/// `230 n1>n2 AppendEntries`, with the fate of a message that has not arrived.
fn history(run: &Playground, client: &str, request: u64) -> Vec<String> {
    let line = |RequestMessage { at, from, to, text, fate, .. }| {
        let kind = text.split(':').next().unwrap_or_default().replace("AppendEntries", "AE");
        format!("{} {from}>{to} {kind} {}", at / 1000, fate.replace("arrived after 10ms", "")).trim().to_string()
    };
    messages(run, client, request).expect("a history").into_iter().map(line).collect()
}

#[track_caller]
fn assert_history(run: &Playground, client: &str, expected: &str) {
    assert_eq!(history(run, client, 1).join("; "), expected);
}

#[test]
fn a_write_has_its_redirect_its_entries_and_its_answer_but_no_heartbeat() {
    let run = cluster("put c1 a 1 to n2; 1s");
    let before = (run.hash(), run.moment());
    assert_history(
        &run,
        "c1",
        "200 c1>n2 request; 210 n2>c1 answer; 220 c1>n1 request; 230 n1>n2 AE; 230 n1>n3 AE; \
         240 n2>n1 AEReply; 240 n3>n1 AEReply; 250 n1>c1 answer",
    );
    let texts: Vec<String> = messages(&run, "c1", 1).expect("a history").into_iter().map(|one| one.text).collect();
    assert_eq!([&texts[0], &texts[1], &texts[7]], ["request: put a 1", "answer: ask n1", "answer: OK"]);
    assert_eq!(
        texts[3],
        "AppendEntries: term 1, prevLogIndex 1, prevLogTerm 1, entries put a 1 (term 1), leaderCommit 1"
    );
    assert_eq!((run.hash(), run.moment()), before);
}

#[test]
fn each_message_has_its_fate() {
    let mut run = cluster("pause n3; put c1 a 1 to n1; 15ms");
    let id = run.view(None).messages[0].id;
    play(&mut run, &format!("duplicate {id}"));
    let start = "200 c1>n1 request; 210 n1>n2 AE on its way; 210 n1>n3 AE on its way";
    assert_history(&run, "c1", &format!("{start}; 215 n1>n2 AE (duplicate) on its way"));
    play(&mut run, &format!("drop {id}; cut n2->n1; 25ms"));
    let lines = history(&run, "c1", 1);
    assert_eq!(lines[1..3], ["210 n1>n2 AE lost: a step dropped it", "210 n1>n3 AE waits: n3 is paused"]);
    assert!(lines[4].ends_with("n2>n1 AEReply lost: the link was cut"), "{lines:#?}");
}

#[test]
fn the_history_goes_on_with_the_next_leader() {
    let run = cluster("put c1 a 1 to n1; 15ms; crash n1; 10ms; timeout n2; 1s");
    // n2 has the entry, and commits it with its own empty one, which is no part of the history.
    assert_history(
        &run,
        "c1",
        "200 c1>n1 request; 210 n1>n2 AE; 210 n1>n3 AE; 220 n2>n1 AEReply lost: n1 was down; \
         220 n3>n1 AEReply lost: n1 was down; 265 n2>c1 answer",
    );
    // Here no node has it, so the client tries again after 300ms.
    let run = cluster("put c1 a 1 to n1; 5ms; crash n1; 20ms; timeout n2; 1s");
    let lines = history(&run, "c1", 1);
    assert!(lines[0] == "200 c1>n1 request lost: n1 was down" && lines[1].starts_with("500 c1>"), "{lines:#?}");
    let answered = 200 + clients(&run)[0].latest[0].duration.expect("an answer") / 1000;
    for (before, line) in [(40, "c1>n2 request"), (30, "n2>n3 AE"), (20, "n3>n2 AEReply"), (10, "n2>c1 answer")] {
        assert!(lines.contains(&format!("{} {line}", answered - before)), "{lines:#?}");
    }
}

#[test]
fn a_read_has_the_round_that_confirms_it() {
    let round = |at: u64| format!("{at} n1>n2 AE; {at} n1>n3 AE; {0} n2>n1 AEReply; {0} n3>n1 AEReply", at + 10);
    // c2 comes during the round of c1, and has to wait for the next one.
    let run = cluster("15ms; get c1 a to n1 by index; 2ms; get c2 a to n1 by index; get c3 a to n2 by local; 1s");
    assert_history(&run, "c1", &format!("215 c1>n1 request; {}; 245 n1>c1 answer", round(225)));
    assert_history(&run, "c2", &format!("217 c2>n1 request; {}; 265 n1>c2 answer", round(245)));
    assert_history(&run, "c3", "217 c3>n2 request; 227 n2>c3 answer");
    let run = cluster("15ms; get c1 a to n3 by follower; 1s");
    let start = "215 c1>n3 request; 225 n3>n1 ReadIndex";
    let end = "255 n1>n3 ReadIndexReply; 265 n3>c1 answer";
    assert_history(&run, "c1", &format!("{start}; {}; {end}", round(235)));
}

/// All values differ, so the text of a message in the live run tells whose entries it has.
#[test]
fn with_batches_loss_and_slow_disks_a_history_has_exactly_the_messages_that_name_its_value() {
    let mut run = cluster("set window 1; set forwarding true; loss all 15%; disk n1 1ms..9ms; disk n2 1ms..9ms");
    let mut sent = Vec::new();
    let mut arrived = Vec::new();
    let mut watch = |run: &Playground| {
        sent.extend(run.transition().sent.into_iter().map(|message| (run.moment().at.0, message)));
        arrived.extend(run.transition().delivered.into_iter().map(|message| message.id));
    };
    let requests: Vec<(&str, u64)> = (1..=4).flat_map(|number| ["c1", "c2", "c3"].map(|id| (id, number))).collect();
    for (client, number) in &requests {
        play(&mut run, &format!("put {client} {client}_{number} v"));
        watch(&run);
    }
    for _ in 0..2_000 {
        run.step().expect("a step");
        watch(&run);
    }
    assert!(sent.iter().any(|(_, sent)| sent.message.label.ends_with(" entries")), "no batch");
    let mut lost = 0;
    for (client, number) in requests {
        let key = format!(" {client}_{number} ");
        let own = || sent.iter().filter(|(_, sent)| sent.message.facts.iter().any(|fact| fact.value.contains(&key)));
        let expected: Vec<_> =
            own().map(|(at, sent)| (*at, sent.id.to.to_string(), arrived.contains(&sent.id))).collect();
        let (replies, found): (Vec<_>, Vec<_>) = (messages(&run, client, number).expect("a history").into_iter())
            .filter(|one| one.to != client)
            .partition(|one| one.text.starts_with("AppendEntriesReply"));
        let found: Vec<_> = found.into_iter().map(|one| (one.at, one.to, one.has_arrived == Some(true))).collect();
        assert_eq!(found, expected, "{key}");
        let stored = own().filter(|(_, sent)| sent.message.kind == "AppendEntries" && arrived.contains(&sent.id));
        assert_eq!(replies.len(), stored.count(), "{key}");
        lost += found.iter().filter(|(.., has_arrived)| !has_arrived).count();
    }
    assert!(lost > 0);
}

#[test]
fn a_client_has_the_mean_and_the_deviation_of_all_its_answered_requests() {
    let fast = "get c1 a to n1 by local; 100ms";
    let run = cluster(&format!("put c1 a 1 to n2; 100ms; put c1 a 2; 100ms; {fast}; {fast}; {fast}; get c1 a; 5ms"));
    let all = clients(&run);
    // Of 60, 40, 20, 20 and 20ms: the squares of the distances to 32 are 784, 64, 144, 144 and 144, or 256 on average.
    assert_eq!((all[0].requests, all[0].answered, all[0].mean, all[0].deviation), (6, 5, Some(32_000), Some(16_000)));
    assert_eq!(all[0].latest.iter().map(|request| request.number).collect::<Vec<_>>(), [6, 5, 4, 3]);
    assert_eq!(
        serde_json::json!([all[0].latest[..2], all[2]]),
        serde_json::json!([
            [
                { "number": 6, "text": "get a", "at": 700_000 },
                { "number": 5, "text": "get a by local", "at": 600_000, "duration": 20_000, "answer": "\"1\"", "isOk": true },
            ],
            { "id": "c3", "requests": 0, "answered": 0, "latest": [] },
        ])
    );
}

#[test]
fn an_endless_history_says_where_it_ends_and_an_old_one_is_still_there() {
    let run = cluster("put c1 a 1 to n1; 100ms; crash n2; crash n3; put c2 b 1 to n1; 400s");
    assert!(run.steps() > MAX_STEPS);
    assert_eq!(history(&run, "c1", 1).len(), 6);
    let endless = messages(&run, "c2", 1).expect("a history");
    assert_eq!(endless.len(), MAX_MESSAGES + 1);
    assert!(endless[MAX_MESSAGES].text.starts_with("A history ends after 500 messages"));
    assert_eq!(messages(&run, "c1", 2).unwrap_err().text, "c1 has not sent a request 2 in this run");
    assert!(messages(&run, "n1", 1).is_err());
}

#[test]
fn every_protocol_has_a_history_from_the_request_to_the_answer() {
    for protocol in protocols() {
        let mut run =
            open(&Settings { protocol: protocol.words.protocol.into(), ..Settings::default() }).expect("a cluster");
        run.record();
        play(&mut run, "2s; put c1 a 1; 2s; put c1 b 2; 2s");
        let all = messages(&run, "c1", 1).expect("a history");
        let has = |text: &str| all.iter().any(|one| one.text.starts_with(text));
        assert!(all[0].text == "request: put a 1" && has("answer: OK"), "{}: {all:#?}", protocol.words.protocol);
        assert!(all.iter().all(|one| one.at < 4_000_000), "{}: {all:#?}", protocol.words.protocol);
        assert_eq!(has("Accepted") && has("Commit: slot"), protocol.words.protocol.contains("paxos"), "{all:#?}");
    }
}
