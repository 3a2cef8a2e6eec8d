//! The result as JUnit's XML, for CI and autograders.

use std::fmt::Write;

use super::report::{Report, seconds};
use super::suite::{Outcome, Verdict};
use crate::host::output::printable;

impl Report {
    /// An inconclusive test is an error there, so that no grader takes it for a pass.
    pub(super) fn junit(&self) -> String {
        let element = |outcome: &Outcome| match outcome.verdict {
            Verdict::Passed => None,
            Verdict::Failed => Some("failure"),
            Verdict::NotRun if self.verdict() == "failed" => Some("skipped"),
            _ => Some("error"),
        };
        let count = |name| self.outcomes.iter().filter(|outcome| element(outcome) == Some(name)).count();
        let mut xml = format!(
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuite name=\"raft-playground test\" tests=\"{}\" \
             failures=\"{}\" errors=\"{}\" skipped=\"{}\" time=\"{}\">\n",
            self.outcomes.len(),
            count("failure"),
            count("error"),
            count("skipped"),
            seconds(self.time)
        );
        for (place, outcome) in self.outcomes.iter().enumerate() {
            let repeats =
                self.outcomes[..place].iter().filter(|earlier| earlier.case.name == outcome.case.name).count();
            let number = if repeats > 0 { format!("-{}", repeats + 1) } else { String::new() };
            let name = outcome.case.name;
            let time = seconds(outcome.time);
            let _ = write!(xml, "  <testcase classname=\"raft\" name=\"{name}{number}\" time=\"{time}\">");
            if let Some(element) = element(outcome) {
                let details = outcome.finding().map(|finding| self.finding_text(outcome, finding));
                let [message, details] = [outcome.reason(), details].map(|text| escaped(&text.unwrap_or_default()));
                let _ = write!(xml, "<{element} message=\"{message}\">{details}</{element}>");
            }
            xml += "</testcase>\n";
        }
        xml + "</testsuite>\n"
    }
}

fn escaped(text: &str) -> String {
    let text = printable(text).replace(['\u{fffe}', '\u{ffff}'], "\u{fffd}");
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
