// The example of README.md, unchanged, inside a `main`.
fn main() -> Result<(), raft_playground::sim::Refused> {
use raft_playground::{playground::open, settings::Settings, types::Span};

let mut cluster = open(&Settings::default())?;
cluster.advance(Span::millis(500))?;
cluster.apply("put c1 a val_1")?;
Ok(())
}
