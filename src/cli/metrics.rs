//! `--metrics`: a table with the metrics of each node.

use std::fmt::Write;

use crate::metrics::{Distribution, Metrics, NodeMetrics};
use crate::playground::{self, Playground};
use crate::types::Span;

/// Adjacent columns with a common title.
struct Group {
    title: String,
    columns: Vec<&'static str>,
    /// The cells of a node.
    cells: fn(&NodeMetrics, &Metrics) -> Vec<String>,
}

/// The table, and what its columns mean.
pub(crate) fn text(cluster: &Playground) -> String {
    let metrics = cluster.metrics();
    let attempts = playground::card(&cluster.settings().protocol).map_or("", |card| card.words.lead_attempts);
    let mut text = format!("Metrics of each node after {}\n", metrics.now);
    let view = cluster.with_details(cluster.view_without_messages(None));
    let commit_index = view.has_commits().then_some(view.commit_words.index);
    let groups = groups(attempts, commit_index);
    for line in table(&groups, &metrics) {
        let _ = writeln!(text, "  {line}");
    }
    if !attempts.is_empty() {
        let _ = writeln!(text, "  {attempts}: how often the node tried to become leader, and how often it succeeded.");
    }
    text.push_str(
        "  led: how long the node was leader, and the share of the whole time.\n  \
         messages, bytes: everything that the node sent and received, clients included.\n",
    );
    if let Some(commit_index) = commit_index {
        let _ = write!(
            text,
            "  {commit_index}: how many slots of the log the node has known to be committed.\n  \
             commit time: how long a leader needed to commit a new entry; the median and the 99th percentile.\n",
        );
    }
    let answers = &metrics.answer;
    if let Some(median) = answers.median
        && let Some(p99) = answers.p99
        && let Some(longest) = answers.longest
    {
        let count = answers.count;
        let median = rounded_up(median);
        let p99 = rounded_up(p99);
        let _ = writeln!(
            text,
            "Answers to clients: {count}. Answer time: median {median}, 99th percentile {p99}, longest {longest}."
        );
    } else {
        text.push_str("No client has an answer yet.\n");
    }
    text
}

/// `commit_index` is the protocol's word for that, if it commits anything.
fn groups(attempts: &str, commit_index: Option<&str>) -> Vec<Group> {
    let mut groups =
        vec![Group { title: String::new(), columns: vec!["node"], cells: |node, _| vec![node.name.clone()] }];
    if !attempts.is_empty() {
        let cells = |node: &NodeMetrics, _: &Metrics| {
            vec![with_commas(node.totals.lead_attempts), with_commas(node.totals.lead_successes)]
        };
        groups.push(Group { title: attempts.to_string(), columns: vec!["started", "won"], cells });
    }
    let mut group = |title: &str, columns, cells| groups.push(Group { title: title.to_string(), columns, cells });
    group("led", vec!["time", "share"], |node, metrics| {
        let led = node.totals.led;
        let all = metrics.now.0;
        vec![rounded_up(led).to_string(), format!("{}%", (led.0 * 100).checked_div(all).unwrap_or(0))]
    });
    group("messages", vec!["sent", "received"], |node, _| {
        vec![with_commas(node.totals.sent), with_commas(node.totals.received)]
    });
    group("bytes", vec!["sent", "received"], |node, _| {
        vec![with_commas(node.totals.sent_bytes), with_commas(node.totals.received_bytes)]
    });
    let Some(commit_index) = commit_index else { return groups };
    group(commit_index, vec!["highest"], |node, _| vec![with_commas(node.totals.committed)]);
    group("commit time", vec!["50%", "99%"], |node, _| {
        let Distribution { median, p99, .. } = node.commit;
        [median, p99].map(|took| took.map_or("-".to_string(), |took| rounded_up(took).to_string())).to_vec()
    });
    groups
}

/// The lines of the table: two for the titles, and one for each node.
fn table(groups: &[Group], metrics: &Metrics) -> Vec<String> {
    let mut titles = String::new();
    let mut names = String::new();
    let mut rows = vec![String::new(); metrics.nodes.len()];
    for group in groups {
        let cells: Vec<Vec<String>> = metrics.nodes.iter().map(|node| (group.cells)(node, metrics)).collect();
        let widths = group.columns.iter().enumerate().map(|(at, name)| {
            let widest = cells.iter().map(|row| row[at].chars().count()).max().unwrap_or(0);
            widest.max(name.len())
        });
        let mut widths: Vec<usize> = widths.collect();
        let total: usize = widths.iter().sum::<usize>() + 2 * (widths.len() - 1);
        // A title can be wider than its columns. Then the first column gets wider.
        widths[0] += group.title.len().saturating_sub(total);
        // The first group has the names of the nodes, aligned to the left.
        let is_first = names.is_empty();
        let line = |cells: &[String]| {
            let padded = cells
                .iter()
                .zip(&widths)
                .map(|(cell, width)| if is_first { format!("{cell:<width$}") } else { format!("{cell:>width$}") });
            padded.collect::<Vec<_>>().join("  ")
        };
        let gap = if is_first { "" } else { "    " };
        let columns: Vec<String> = group.columns.iter().map(|name| (*name).to_string()).collect();
        let _ = write!(titles, "{gap}{:>1$}", group.title, total.max(group.title.len()));
        let _ = write!(names, "{gap}{}", line(&columns));
        for (row, cells) in rows.iter_mut().zip(&cells) {
            let _ = write!(row, "{gap}{}", line(cells));
        }
    }
    [titles, names].into_iter().chain(rows).map(|line| line.trim_end().to_string()).collect()
}

/// `12,345`.
fn with_commas(number: u64) -> String {
    let digits = number.to_string();
    let parts = digits.as_bytes().rchunks(3).rev().map(|part| String::from_utf8_lossy(part).into_owned());
    parts.collect::<Vec<_>>().join(",")
}

/// A time with three digits, rounded up, so that a maximum stays a maximum.
fn rounded_up(Span(micros): Span) -> Span {
    let mut scale = 1;
    while micros / scale >= 1_000 {
        scale *= 10;
    }
    Span(micros.div_ceil(scale) * scale)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_have_commas_and_times_have_three_digits() {
        for (given, text) in [(0, "0"), (999, "999"), (1_000, "1,000"), (12_345_678, "12,345,678")] {
            assert_eq!(with_commas(given), text);
        }
        for (given, text) in [(0, "0ms"), (999, "999us"), (20_479, "20.5ms"), (1_863_001, "1.87s")] {
            assert_eq!(rounded_up(Span(given)).to_string(), text);
        }
    }
}
