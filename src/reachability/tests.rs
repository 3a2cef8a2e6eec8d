use std::collections::BTreeSet;

use super::*;

/// Logs such as `1 1 / 2 /`.
pub(crate) fn parse_logs(text: &str) -> Vec<Log> {
    text.split('/').map(|log| log.split_whitespace().map(|term| term.parse().expect(text)).collect()).collect()
}

pub(crate) const FIGURE_7: &str = "1 1 1 4 4 5 5 6 6 6 / 1 1 1 4 4 5 5 6 6 / 1 1 1 4 / 1 1 1 4 4 5 5 6 6 6 6 / \
     1 1 1 4 4 5 5 6 6 6 7 7 / 1 1 1 4 4 4 4 / 1 1 1 2 2 2 3 3 3 3 3";

/// The paper's rule, written out again so that the tests don't depend on `rules.rs`.
fn wins(candidate: &Log, logs: &[Log]) -> bool {
    let votes = logs.iter().filter(|voter| (voter.last(), voter.len()) <= (candidate.last(), candidate.len()));
    2 * votes.count() > logs.len()
}

/// Checks that each term of a history obeys Raft's rules, and that the last one leaves these logs.
fn check_history(reigns: &[Reign], goal: &[Log]) {
    let mut logs = vec![Log::new(); goal.len()];
    let mut term = 0;
    for reign in reigns {
        let leader = reign.leader.index();
        assert!(reign.term > term && wins(&logs[leader], &logs), "{goal:?}: {reigns:?}");
        term = reign.term;
        assert_eq!(reign.logs[leader], [logs[leader].clone(), vec![term; reign.appended]].concat());
        for (old, new) in logs.iter().zip(&reign.logs).filter(|(old, new)| old != new) {
            assert!(reign.logs[leader].starts_with(new) && !old.starts_with(new), "{goal:?}: {reigns:?}");
        }
        logs.clone_from(&reign.logs);
    }
    assert_eq!(logs, goal);
}

fn history_of(text: &str) -> Vec<Reign> {
    let logs = parse_logs(text);
    let Verdict::Reachable(reigns) = decide(&logs) else { panic!("{text} is {:?}", decide(&logs)) };
    check_history(&reigns, &logs);
    reigns
}

fn obstacle_of(text: &str) -> Obstacle {
    match decide(&parse_logs(text)) {
        Verdict::Unreachable(obstacle) => obstacle,
        other => panic!("{text} is {other:?}"),
    }
}

#[test]
fn figure_7_needs_one_leader_for_each_of_its_terms() {
    let terms: Vec<u64> = history_of(FIGURE_7).iter().map(|reign| reign.term).collect();
    assert_eq!(terms, [1, 2, 3, 4, 5, 6, 7]);
}

#[test]
fn empty_logs_need_no_leader() {
    assert!(history_of("/ /").is_empty());
}

#[test]
fn a_leader_without_entries_can_finish_the_logs() {
    let reigns = history_of("1 / 1 / 2");
    assert_eq!(reigns.iter().map(|reign| (reign.term, reign.appended)).collect::<Vec<_>>(), [(1, 1), (2, 1), (3, 0)]);
}

#[test]
fn some_logs_need_an_entry_that_vanishes() {
    let reigns = history_of("1 / 1 / 2 / 4 / 4 4 / 4 5");
    assert!(reigns.iter().any(|reign| reign.term == 3 && reign.appended > 0));
}

#[test]
fn long_logs_and_huge_terms_are_decided() {
    let common = "7 ".repeat(10_000);
    history_of(&format!("{common} 1000000000 / {common} 8 8 / {common}"));
    assert_eq!(obstacle_of(&format!("{common} 8 / {common} 9 / {common} 1000000000")).kind, "refused-winner");
}

#[test]
fn logs_with_more_terms_than_the_search_can_hold_are_undecided() {
    assert!(matches!(decide(&[(1..=200).collect()]), Verdict::Undecided));
}

#[test]
fn each_obstacle_gives_its_reason() {
    for (logs, node, text) in [
        ("1 / 2 1", 2, "the term decreases at entry 2 of n2 (§5.3)"),
        (
            "1 3 / 3",
            2,
            "term 3 had only one leader, which appended all its entries to one log. But they follow the log `1` on n1, \
             and an empty log on n2 (Log Matching, §5.3)",
        ),
        (
            "1 1 1 / 1 1 2 2 2 / 1 1 3",
            3,
            "nobody could have won term 3. Its winner would have had the log `1 1`, but the logs `1 1 1` and \
             `1 1 2 2 2` survive from before that term. None is a prefix of another, so each was on a different \
             server. At least 2 of the 3 servers were thus more up to date, and would have refused (§5.4.1)",
        ),
        (
            "1 / 3 3 3 / 3 3 4 4 4 / 1",
            2,
            "nobody could have won term 3. Its winner would have had an empty log, but n1 and n4 already had their \
             final logs, which no later leader could have sent. At least 2 of the 4 servers were thus more up to \
             date, and would have refused (§5.4.1)",
        ),
    ] {
        let obstacle = obstacle_of(logs);
        assert_eq!((obstacle.node, obstacle.text.as_str()), (NodeId(node), text));
    }
    assert_eq!(obstacle_of("1 / 2 / 3").kind, "refused-winner");
    // These logs would be reachable if a follower could delete its entries without storing the leader's.
    assert_eq!(obstacle_of("1 / 1 / 2 / 4 4 / 4 5").kind, "no-way");
}

/// All clusters that these many terms can lead to, with their logs sorted. It tries everything, one step at a time.
fn brute_force(servers: usize, terms: u64, max_length: usize) -> BTreeSet<Vec<Log>> {
    let mut reached = BTreeSet::from([vec![Log::new(); servers]]);
    for term in 1..=terms {
        // In these states the leader comes first, and the followers are sorted.
        let mut open = Vec::new();
        for logs in &reached {
            for leader in (0..servers).filter(|&leader| wins(&logs[leader], logs)) {
                let mut elected = logs.clone();
                elected[..=leader].rotate_right(1);
                open.push(elected);
            }
        }

        let mut during_term = BTreeSet::new();
        while let Some(mut logs) = open.pop() {
            logs[1..].sort();
            if !during_term.insert(logs.clone()) {
                continue;
            }
            let mut change = |server: usize, log: Log| {
                let mut next = logs.clone();
                next[server] = log;
                open.push(next);
            };
            if logs[0].len() < max_length {
                change(0, [&logs[0][..], &[term]].concat());
            }
            for follower in 1..servers {
                // The leader sends the first entry that the follower lacks.
                let common = logs[0].iter().zip(&logs[follower]).take_while(|(own, other)| own == other).count();
                if common < logs[0].len() {
                    change(follower, logs[0][..=common].to_vec());
                }
            }
        }
        reached.extend(during_term.into_iter().map(|mut logs| {
            logs.sort();
            logs
        }));
    }
    reached
}

/// All ascending sequences of at most `max_length` items.
fn ascending<T: Clone>(items: &[T], max_length: usize) -> Vec<Vec<T>> {
    let mut all = vec![Vec::new()];
    if max_length > 0 {
        for (position, first) in items.iter().enumerate() {
            let rests = ascending(&items[position..], max_length - 1);
            all.extend(rests.into_iter().map(|rest| [vec![first.clone()], rest].concat()));
        }
    }
    all
}

/// Judges every cluster within these bounds. The brute force may use three more terms. Returns how many clusters are
/// reachable, unreachable and undecided.
fn compare_with_brute_force(servers: usize, terms: u64, max_length: usize) -> [usize; 3] {
    let reached = brute_force(servers, terms + 3, max_length);
    let all_logs = ascending(&(1..=terms).collect::<Vec<_>>(), max_length);
    let mut counts = [0; 3];
    for logs in ascending(&all_logs, servers).into_iter().filter(|logs| logs.len() == servers) {
        match decide(&logs) {
            // A history can need more terms or longer logs than the brute force has tried.
            Verdict::Reachable(reigns) => {
                check_history(&reigns, &logs);
                counts[0] += 1;
            }
            Verdict::Unreachable(obstacle) => {
                assert!(!reached.contains(&logs), "{logs:?} is reachable, but: {}", obstacle.text);
                counts[1] += 1;
            }
            Verdict::Undecided => counts[2] += 1,
        }
    }
    counts
}

#[test]
fn verdicts_agree_with_a_brute_force() {
    for (servers, terms, max_length) in [(1, 3, 3), (2, 4, 3), (3, 4, 3), (4, 4, 2), (5, 4, 2)] {
        let [reachable, unreachable, undecided] = compare_with_brute_force(servers, terms, max_length);
        assert!(reachable > 0 && (unreachable > 0 || servers == 1));
        assert_eq!(undecided, 0, "with {servers} servers");
    }
}
