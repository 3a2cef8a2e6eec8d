//! The command line program; see [`raft_playground::cli`].

/// Threads of an exploration free memory that others have allocated. Here they need not wait for each other.
#[cfg(not(target_arch = "wasm32"))]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    raft_playground::main()
}
