// The example of src/lib.rs, unchanged, inside a `main`.
fn main() -> Result<(), raft_playground::sim::Refused> {
use raft_playground::playground::{Playground, open};
use raft_playground::playground::settings::Settings;
use raft_playground::types::Span;

fn leader(cluster: &Playground) -> Option<String> {
    cluster.view(None).nodes.into_iter().find(|node| node.is_leader()).map(|node| node.name)
}

// Five nodes elect a leader within half a second of virtual time.
let mut cluster = open(&Settings::default())?;
cluster.advance(Span::millis(500))?;
let first = leader(&cluster).expect("a leader");

// If it crashes, another node takes over.
cluster.apply(&format!("crash {first}"))?;
cluster.advance(Span::secs(2))?;
let second = leader(&cluster).expect("a new leader");
assert_ne!(first, second);

// An impossible step returns an error and changes nothing.
let error = cluster.apply("crash n9").unwrap_err();
assert_eq!(error.to_string(), "there is no n9: expected n1 to n5");
Ok(())
}
