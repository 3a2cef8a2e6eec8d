use super::*;
use crate::playground::{self, Playground};
use crate::reachability::tests::{FIGURE_7, parse_logs};
use crate::reachability::{Verdict, decide};
use crate::rng::{Purpose, Rng};
use crate::scenario::ScriptAction;
use crate::sim::{Links, Step};

fn logs_of(cluster: &Playground) -> Vec<Log> {
    let view = cluster.view_without_messages(Some(1));
    let nodes = view.nodes.iter().map(|card| &card.node);
    nodes.map(|node| node.slots.iter().map(|entry| entry.epoch.number).collect()).collect()
}

fn try_story(logs: &[Log]) -> Result<Scenario, String> {
    let Verdict::Reachable(reigns) = decide(logs) else { panic!("{logs:?} is {:?}", decide(logs)) };
    write_story(logs, &reigns)
}

/// Plays the story of these logs from its text, and returns its captions.
fn play_story(logs: &[Log]) -> Vec<String> {
    let text = try_story(logs).unwrap_or_else(|why| panic!("{logs:?}: {why}")).to_string();
    let (story, warnings) = Scenario::parse_with_warnings(&text).expect("a scenario");
    assert!(warnings.is_empty(), "{warnings:?}");

    let mut run = Run::new(&story).expect("a run");
    assert!(logs_of(run.cluster()).iter().all(Vec::is_empty));
    run.play(&mut |_| ()).unwrap_or_else(|failure| panic!("{logs:?}: {failure}"));
    assert_eq!(logs_of(run.cluster()), logs);

    let caption = |line: Line| if let Some(ScriptAction::Say { text, .. }) = line.action { Some(text) } else { None };
    story.script.into_iter().filter_map(caption).collect()
}

#[test]
fn a_story_has_two_scenes_for_each_leader() {
    assert_eq!(play_story(&parse_logs(FIGURE_7)).len(), 1 + 2 * 7 + 1);
    assert_eq!(
        play_story(&parse_logs("3 3 / 3 / 4")),
        [
            "All logs start empty.",
            "Nobody wins terms 1 to 2, because n1's vote requests are lost.",
            "n1 asks for votes in term 3, and all servers agree.",
            "n1 wins term 3 and appends entries 1 and 2. It crashes before any other log changes.",
            "n1 restarts. n3 asks for votes in term 4. Only n1 refuses: its log is more up to date.",
            "n3 wins term 4 and appends entry 1. It crashes before any other log changes.",
            "n3 restarts. n1 asks for votes in term 5. Only n3 refuses: its log is more up to date.",
            "n1 wins term 5 and appends nothing. It crashes after n2 gets its log up to entry 1.",
            "n1 restarts. Now the servers have the given logs.",
        ]
    );
}

#[test]
fn unusual_histories_play_too() {
    let with_vanishing_entry = "1 / 1 / 2 / 4 / 4 4 / 4 5";
    for logs in ["/ /", "15 / 15 /", "2 2 3 / 2", with_vanishing_entry] {
        play_story(&parse_logs(logs));
    }
}

#[test]
fn a_history_that_cannot_be_played_says_why() {
    let many_entries = "1 ".repeat(101) + "/";
    for (logs, reason) in [("1000000000 / /", "too long"), (&many_entries, "too long"), ("1 1 3", "single server")] {
        let why = try_story(&parse_logs(logs)).expect_err(logs);
        assert!(why.contains(reason), "{why}");
    }
}

/// The logs after each change during a run in which messages arrive in any order or never, so that old leaders go on
/// working beside new ones.
fn logs_of_random_run(seed: u64) -> Vec<Vec<Log>> {
    let mut draws = 0;
    let mut below = |bound: usize| {
        draws += 1;
        usize::try_from(Rng::new(seed).below(Purpose::Fault, [draws, 0], bound as u64)).expect("a small number")
    };
    let servers = [3, 4, 5, 5, 7][below(5)];
    let mut settings = Settings::default();
    for (name, value) in [("num_nodes", servers.to_string().as_str()), ("num_clients", "9"), ("batch", "1")] {
        settings.set(name, value).expect("a setting");
    }
    settings.set("noop", ["true", "false"][below(2)]).expect("a setting");
    let mut cluster = playground::open(&settings).expect("a cluster");

    let mut seen: Vec<Vec<Log>> = Vec::new();
    for _ in 0..600 {
        let node = below(servers) + 1;
        let deliveries = cluster.delivery_steps(Links::All);
        let step = match below(20) {
            0 => format!("timeout n{node}"),
            1 => format!("timeout n{node} heartbeat"),
            2 | 3 => format!("put c{} x 1 to n{node}", below(9) + 1),
            _ if deliveries.is_empty() => format!("timeout n{node}"),
            choice => match deliveries[below(deliveries.len())] {
                Step::Deliver(message) if choice < 7 => Step::Drop(message).to_string(),
                ref step => step.to_string(),
            },
        };
        // Some of these steps are impossible at the moment, such as a follower's heartbeat.
        if cluster.apply(&step).is_ok() && seen.last() != Some(&logs_of(&cluster)) {
            seen.push(logs_of(&cluster));
        }
    }
    seen
}

#[test]
fn the_logs_of_random_runs_have_histories_that_play() {
    let mut divergent = 0;
    for seed in 0..100 {
        let seen = logs_of_random_run(seed);
        for logs in &seen {
            assert!(matches!(decide(logs), Verdict::Reachable(_)), "seed {seed}: {logs:?} is {:?}", decide(logs));
            let longest = logs.iter().max_by_key(|log| log.len()).expect("a log");
            divergent += usize::from(logs.iter().any(|log| !longest.starts_with(log)));
        }
        play_story(seen.last().expect("logs"));
    }
    assert!(divergent > 200, "only {divergent} of these clusters have logs that conflict");
}
