// The example of README.md, unchanged.
use raft_playground::playground::{open, settings::Settings};
use raft_playground::types::Span;

fn main() -> Result<(), raft_playground::sim::Refused> {
    let mut cluster = open(&Settings::default())?;
    cluster.advance(Span::millis(500))?;
    cluster.apply("put c1 a val_1")?;
    Ok(())
}
