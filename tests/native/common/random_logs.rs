//! Logs as an exam shows them: only the terms of the entries.

use super::random::Random;

pub(crate) type Log = Vec<u64>;

fn is_up_to_date(candidate: &Log, voter: &Log) -> bool {
    (candidate.last(), candidate.len()) >= (voter.last(), voter.len())
}

/// The logs after some terms of Figure 2, in each of which a leader appends a little and replicates a little.
pub(crate) fn random_logs(random: &mut Random, nodes: usize, terms: u64) -> Vec<Log> {
    let mut logs = vec![Log::new(); nodes];
    for term in 1..=terms {
        let can_win = |id: &usize| 2 * logs.iter().filter(|voter| is_up_to_date(&logs[*id], voter)).count() > nodes;
        let leader = random.choose(&(0..nodes).filter(can_win).collect::<Vec<_>>());
        logs[leader].extend(vec![term; random.below(3)]);
        let sent = logs[leader].clone();
        for log in &mut logs {
            let received = &sent[..random.below(sent.len() + 1)];
            if random.below(2) == 0 && !log.starts_with(received) {
                *log = received.to_vec();
            }
        }
    }
    logs
}

/// The lines of a scenario file that give these logs, and no terms.
pub(crate) fn given_logs(logs: &[Log]) -> String {
    let line = |(number, log): (usize, &Log)| {
        let terms: Vec<String> = log.iter().map(ToString::to_string).collect();
        format!("given.n{number}.log = '{}'\n", terms.join(" "))
    };
    format!("num_nodes = {}\n{}", logs.len(), (1..).zip(logs).map(line).collect::<String>())
}
