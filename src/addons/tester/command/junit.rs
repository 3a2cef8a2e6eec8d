//! The result as JUnit's XML, for CI and autograders.

use std::fmt::Write;

use super::report::{OverallVerdict, Report, seconds};
use super::result::{TestResult, TestVerdict};
use crate::host::output::printable;

/// How JUnit reports a test that has not passed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Problem {
    Failure,
    Error,
    Skipped,
}

impl Problem {
    fn element_name(self) -> &'static str {
        match self {
            Problem::Failure => "failure",
            Problem::Error => "error",
            Problem::Skipped => "skipped",
        }
    }
}

impl Report {
    pub(super) fn junit(&self) -> String {
        let count = |problem| self.results.iter().filter(|result| self.junit_problem(result) == Some(problem)).count();
        let mut xml = format!(
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuite name=\"raft-playground test\" tests=\"{}\" \
             failures=\"{}\" errors=\"{}\" skipped=\"{}\" time=\"{}\">\n",
            self.results.len(),
            count(Problem::Failure),
            count(Problem::Error),
            count(Problem::Skipped),
            seconds(self.time)
        );
        for (index, result) in self.results.iter().enumerate() {
            // `random` and `calm` can run several times, and a number tells those test cases apart.
            let name = result.case.name;
            let earlier_runs = self.results[..index].iter().filter(|earlier| earlier.case.name == name).count();
            let number = if earlier_runs > 0 { format!("-{}", earlier_runs + 1) } else { String::new() };
            let time = seconds(result.time);
            let _ = write!(xml, "  <testcase classname=\"raft\" name=\"{name}{number}\" time=\"{time}\">");
            if let Some(problem) = self.junit_problem(result) {
                let element = problem.element_name();
                let message = escaped(&result.reason().unwrap_or_default());
                let details = result.finding().map(|finding| self.finding_text(result, finding));
                let details = escaped(&details.unwrap_or_default());
                let _ = write!(xml, "<{element} message=\"{message}\">{details}</{element}>");
            }
            xml += "</testcase>\n";
        }
        xml + "</testsuite>\n"
    }

    /// An inconclusive test is an error, so that no grader takes it for a pass. For the same reason, a test that did
    /// not run counts as skipped only if another one has failed, or if it doesn't apply to the program.
    fn junit_problem(&self, result: &TestResult) -> Option<Problem> {
        match result.verdict {
            TestVerdict::Passed => None,
            TestVerdict::Failed => Some(Problem::Failure),
            TestVerdict::NotJudged(_) if self.setup.why_not_judged(&result.case).is_some() => Some(Problem::Error),
            TestVerdict::NotJudged(_) => Some(Problem::Skipped),
            TestVerdict::NotRun if self.verdict() == OverallVerdict::Failed => Some(Problem::Skipped),
            TestVerdict::NotRun
            | TestVerdict::Question(_)
            | TestVerdict::Missed(_)
            | TestVerdict::TimedOut
            | TestVerdict::Unusable(_) => Some(Problem::Error),
        }
    }
}

/// Makes any text safe for XML, which forbids U+FFFE, U+FFFF and most control characters even in escaped form.
fn escaped(text: &str) -> String {
    let text = printable(text).replace(['\u{fffe}', '\u{ffff}'], "\u{fffd}");
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
