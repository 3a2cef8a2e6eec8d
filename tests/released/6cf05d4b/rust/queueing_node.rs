// A protocol of another crate tells "Why?" which requests it has queued or dropped.
use std::sync::Arc;

use raft_playground::node::{Context, Member, Node, NodeId, Request};
use raft_playground::playground::{add, open, settings::Settings};
use raft_playground::types::{ClientId, Span};

/// Queues the requests of c1 forever, and drops all others.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Clerk {
    queue: Vec<Arc<Request>>,
}

impl Node for Clerk {
    const NAME: &'static str = "clerk";
    const WHY_DROPPED: Option<&'static str> = Some("serves only c1");
    type Message = ();
    type Disk = ();

    fn start(_disk: &(), _context: &mut Context<Self>) -> Self {
        Clerk { queue: Vec::new() }
    }

    fn request(&mut self, request: Arc<Request>, _context: &mut Context<Self>) {
        if matches!(request.origin, Some((ClientId(1), _))) {
            self.queue.push(request);
        }
    }

    fn leader(&self) -> Option<NodeId> {
        Some(NodeId(1))
    }

    fn has_queued(&self, client: ClientId, number: u64) -> bool {
        self.queue.iter().any(|request| request.origin == Some((client, number)))
    }
}

fn main() -> Result<(), raft_playground::sim::Refused> {
    add::<Member<Clerk>>();
    let mut cluster = open(&Settings { protocol: "clerk".into(), ..Settings::default() })?;
    cluster.apply("put c1 a 1 to n1")?;
    cluster.apply("put c2 b 2 to n1")?;
    cluster.advance(Span::millis(50))?;
    for (question, kind) in [("client c1", "queued"), ("client c2", "dropped")] {
        assert!(cluster.explain(question)?.claims.iter().any(|claim| claim.kind == kind), "{question}");
    }
    Ok(())
}
