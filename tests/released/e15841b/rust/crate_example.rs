// The example of src/lib.rs, unchanged, inside a `main`.
fn main() -> Result<(), raft_playground::sim::Refused> {
use raft_playground::playground::open;
use raft_playground::settings::Settings;
use raft_playground::types::Span;

// Five nodes, three clients, seed 1. Within half a second of virtual time somebody leads.
let mut cluster = open(&Settings::default())?;
cluster.advance(Span::millis(500))?;
let leader = |view: &raft_playground::view::View| {
    view.nodes.iter().find(|card| card.up && card.node.role == "leader").map(|card| card.id)
};
let first = leader(&cluster.view(None)).expect("an election was won");

// Crash the leader: another one takes over.
cluster.apply(&format!("crash {first}"))?;
cluster.advance(Span::secs(2))?;
let second = leader(&cluster.view(None)).expect("another election was won");
assert_ne!(first, second);

// What cannot be done is refused with a sentence, and changes nothing.
let refused = cluster.apply("crash n9").unwrap_err();
assert_eq!(refused.to_string(), "there is no n9: expected n1 to n5");
Ok(())
}
