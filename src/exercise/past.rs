//! Draws logs that a cluster can have after a few terms.

use super::draw::Draw;

/// What a cluster did in its first terms.
pub(super) struct Past {
    /// The logs of all nodes at the end.
    pub logs: Vec<Vec<u64>>,
    /// The leader of each term, and its log at the end of the term.
    pub leaders: Vec<(usize, Vec<u64>)>,
}

/// Whether a voter may vote for a candidate (§5.4.1).
fn is_up_to_date(candidate: &[u64], voter: &[u64]) -> bool {
    (candidate.last(), candidate.len()) >= (voter.last(), voter.len())
}

/// In each term, a node that can win leads. It adds up to `max_new` entries, and some nodes get some of its log.
pub(super) fn draw_past(draw: &mut Draw, nodes: usize, terms: u64, max_new: u64) -> Past {
    let mut logs: Vec<Vec<u64>> = vec![Vec::new(); nodes];
    let mut leaders = Vec::new();
    for term in 1..=terms {
        let votes = |candidate: &usize| logs.iter().filter(|voter| is_up_to_date(&logs[*candidate], voter)).count();
        let winners: Vec<usize> = (0..nodes).filter(|candidate| votes(candidate) * 2 > nodes).collect();
        let leader = draw.pick(&winners);
        for _ in 0..draw.between(0, max_new) {
            logs[leader].push(term);
        }
        let sent = logs[leader].clone();
        for (_, log) in logs.iter_mut().enumerate().filter(|(node, _)| *node != leader) {
            let received = &sent[..draw.place(sent.len() + 1)];
            if draw.coin() && !log.starts_with(received) {
                *log = received.to_vec();
            }
        }
        leaders.push((leader, sent));
    }
    Past { logs, leaders }
}
