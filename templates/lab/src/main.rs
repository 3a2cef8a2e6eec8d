//! The playground with your protocols: the command line (`cargo run -- help`) and the page (`cargo run -- serve`).

use raft_playground::node::Member;
use raft_playground::playground::add;

fn main() -> std::process::ExitCode {
    add::<Member<lab::replica::Replica>>();
    add::<Member<lab::hello::Hello>>();
    add::<Member<lab::classmate::Replica>>();
    raft_playground::main()
}
