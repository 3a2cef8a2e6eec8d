//! Following the advice of an error gives the script that its author meant.

use raft_playground::internals::scenario::Line;
use raft_playground::scenario::Scenario;

use crate::common::cli::assert_contains;

fn script(lines: &str) -> Result<Vec<Line>, String> {
    Scenario::parse(&format!("script = '''\n{lines}\n'''")).map(|scenario| scenario.script).map_err(|error| error.why)
}

fn error_of(file: &str) -> String {
    Scenario::parse(file).expect_err(file).why
}

/// The script after doing what the error about `typed` says. `kept` is what stays on the line.
fn follow_advice(typed: &str, kept: &str) -> String {
    let why = script(typed).expect_err(typed);
    let advised = why.rsplit('`').nth(1).expect("a quotation");
    if why.ends_with("above this one") { format!("{advised}\n{kept}") } else { format!("{kept}\n{advised}") }
}

#[test]
fn an_advised_rewrite_keeps_the_meaning() {
    for (kept, rest, meant) in [
        ("expect kv n1 x = 1", " and y = 2", "expect kv n1 x = 1\nexpect kv n1 y = 2"),
        ("at 1s Expect kv leader x=1", ", Y=B", "at 1s expect kv leader x = 1\nexpect kv leader Y = B"),
        ("expect leader", "; expect up n1", "expect leader\nexpect up n1"),
        ("expect refused restart n1", " and crash n2", "expect refused restart n1\nexpect refused crash n2"),
        ("c2 x=1", " and y=2", "put c2 x 1\nput c2 y 2"),
        ("put c2 x 1 to leader", " then get x", "put c2 x 1 to leader\nget c2 x"),
        ("c2 x=1", " and get c3 x", "put c2 x 1\nget c3 x"),
        ("heal", "; put c1 x a,b", "heal\nput c1 x a,b"),
        ("crash n1", "; at 2s", "crash n1\nat 2s"),
        ("crash n1", " when answer c1 != OK", "when answer c1 != OK\ncrash n1"),
        ("", "crash n1 when leader", "when leader crash n1"),
        ("", "set X Ada", "put c1 X Ada"),
        ("", "set x 5 n2", "put c1 x 5 to n2"),
    ] {
        let followed = follow_advice(&format!("{kept}{rest}"), kept);
        assert_eq!(script(&followed), Ok(script(meant).unwrap()), "{kept}{rest}");
    }
    assert_eq!(follow_advice("crash n1 at 500m", ""), "\nat 500m crash n1", "the doubtful unit keeps its warning");
}

#[test]
fn no_rewrite_is_advised_that_would_mean_something_else() {
    for typed in [
        "expect leader and y = 2",
        "expect not kv n1 x = 1 and y = 2",
        "goal \"Write.\" kv n1 x = 1 and y = 2",
        "ask \"Stored?\" kv n1 x = 1 and y = 2",
        "limit 2 crash and heal",
        "crash n1 until 2s",
        "heal partition n1 | n2",
        "unpause n1",
        "expect uncommitted 2",
        "set no_pre_vote true",
        "set sync_writes true",
    ] {
        let why = script(typed).expect_err(typed);
        assert!(!why.contains("per line") && !why.contains("Did you mean"), "{typed}: {why}");
    }
    assert_contains(&script("isolate n1 n2").unwrap_err(), &["`partition`"]);
    assert_contains(&error_of("[disk]\nlatency = '5ms'"), &["write `all`"]);
    assert_contains(&error_of("[given.n2]\npre_vote = true"), &["applies to all nodes"]);
    assert_contains(&error_of("[n2]\nterm = 2"), &["`[given.n2]`"]);
}

#[test]
fn an_unknown_setting_gets_a_short_error_with_the_one_that_was_meant() {
    for (typed, meant, value) in [
        ("election_timeout", "election", "500ms"),
        ("electionTimeoutMs", "election", "500ms"),
        ("elektion_timeout", "election", "500ms"),
        ("timeout", "election", "500ms"),
        ("sesion_timeout", "session_timeout", "5s"),
        ("heartbeat_interval", "heartbeat", "20ms"),
        ("max_batch_size", "batch", "3"),
        ("max_batch_bytes", "batch_bytes", "300"),
        ("servers", "num_nodes", "3"),
        ("snapshot", "snapshot_every", "5"),
        ("packet_loss", "network.loss", "5%"),
        ("disk_latency", "disk.all", "5ms"),
    ] {
        let why = error_of(&format!("{typed} = '{value}'"));
        assert!(why.ends_with(&format!("Did you mean `{meant}`?")) && why.len() < 130, "{why}");
        Scenario::parse(&format!("{meant} = '{value}'")).unwrap();
    }
    assert_contains(&script("set election_timeout 500ms").unwrap_err(), &["Did you mean `election`?"]);
    assert_contains(&error_of("drift = '5%'"), &["Did you mean `clocks.n3`?"]);
    for typed in ["lease_timeout", "disable_pre_vote", "description"] {
        assert!(!error_of(&format!("{typed} = 1")).contains("Did you mean"), "{typed}");
    }
}

#[test]
fn a_setting_of_another_protocol_names_that_protocol() {
    for setting in ["num_acceptors = 3", "num_leaders = 2", "step_down = false"] {
        let why = error_of(setting);
        let advised = why.rsplit('`').nth(1).expect("a quotation");
        assert_eq!(Scenario::parse(&format!("{advised}\n{setting}")).expect(&why).settings.protocol, "multi_paxos");
    }
    assert!(!error_of("num_servers = 3").contains("single_server"));
}
