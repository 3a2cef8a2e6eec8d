//! The playground with this protocol: the command line (`cargo run -- help`) and the page (`cargo run -- serve`).

use raft_playground::node::Member;

fn main() -> std::process::ExitCode {
    raft_playground::playground::add::<Member<my_protocol::MyProtocol>>();
    raft_playground::main()
}
