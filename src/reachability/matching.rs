//! Bipartite matching, for at most [`MAX_SERVERS`] servers.

/// The most servers that a Raft cluster starts with.
pub(super) const MAX_SERVERS: usize = 9;

/// Bit `i` stands for server `i`, counted from 0.
pub(super) type ServerSet = u16;

/// Whether each task can get a server of its own, given the servers that could do it.
pub(super) fn has_matching(tasks: &[ServerSet]) -> bool {
    let mut task_of_server = [None; MAX_SERVERS];
    (0..tasks.len()).all(|task| assign(task, tasks, &mut task_of_server, &mut 0))
}

/// Finds a server for a task, and moves other tasks out of the way if necessary (Kuhn's algorithm).
fn assign(task: usize, tasks: &[ServerSet], task_of_server: &mut [Option<usize>], tried: &mut ServerSet) -> bool {
    while tasks[task] & !*tried != 0 {
        let server = (tasks[task] & !*tried).trailing_zeros() as usize;
        *tried |= 1 << server;
        if task_of_server[server].is_none_or(|other| assign(other, tasks, task_of_server, tried)) {
            task_of_server[server] = Some(task);
            return true;
        }
    }
    false
}
