//! Reads what people type into the page's fields and addresses, with the parsers of scripts and flags.

use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::playground::{given_logs, inferred_terms};
use crate::reachability::{self, Verdict};
use crate::scenario::{Scenario, TypedLogs, input_warnings, log_history};
use crate::sim::TypedRequest;
use crate::types::{self, Span, Text};
use crate::wasm::{Playground, plain, refuse};

#[wasm_bindgen]
extern "C" {
    /// The parts of a request.
    #[wasm_bindgen(
        typescript_type = "{ operation: string, key: string, value?: string, client?: string, to?: string, by?: string, warning?: string } | undefined"
    )]
    pub type JsTypedRequest;
    /// The nodes without a given term, and the term in which they start.
    #[wasm_bindgen(typescript_type = "{ term: number, nodes: string[], sentence: string } | undefined")]
    pub type JsInferredTerms;
    /// What typed logs say.
    #[wasm_bindgen(
        typescript_type = "{ lines: number[], logs: number[][], verdict?: 'reachable' | 'unreachable' | 'undecided', problems: { line: number, severity: 'error' | 'warning' | 'note', text: string }[], inferred?: { term: number, nodes: string[], sentence: string }, scenario?: string }"
    )]
    pub type JsTypedLogs;
}

#[wasm_bindgen]
impl Playground {
    /// Says how a step is read if it is valid but looks like a typing mistake; `undefined` for any other text.
    #[must_use]
    pub fn step_warning(&self, step: &str) -> Option<String> {
        input_warnings::in_step(step, self.run.cluster())
    }

    /// The terms that this run has inferred from its given logs; `undefined` if every node starts in its default or
    /// given term.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn inferred_terms(&self) -> Result<JsInferredTerms, JsError> {
        plain(&inferred_terms(self.run.cluster().settings()))
    }
}

/// Reads a log per line, such as `n1: 1 1 2`. Returns the problems with their lines and, unless one of them is an
/// error, the line and the terms of each node, whether Raft can reach them, and a scenario file. Lines count from 1.
///
/// # Errors
///
/// None: the result has only plain data, which always converts to JavaScript.
#[wasm_bindgen]
pub fn read_logs(text: &str) -> Result<JsTypedLogs, JsError> {
    plain(&TypedLogs::read(text))
}

/// Writes a story that starts with empty logs, and ends with the terms of this scenario's given logs.
///
/// # Errors
///
/// If the text is no scenario, if no such history is known, or if it is too long to play.
#[wasm_bindgen]
pub fn history_of_logs(scenario: &str) -> Result<String, JsError> {
    let scenario = Scenario::parse(scenario).map_err(refuse)?;
    let logs = given_logs(&scenario.settings).map_err(refuse)?;
    let Verdict::Reachable(reigns) = reachability::decide(&logs) else {
        return Err(refuse("no history of these logs is known"));
    };
    Ok(log_history::write_story(&logs, &reigns).map_err(refuse)?.to_string())
}

/// Reads a request such as `x=1`, `x=?` or `put c2 x 1 to n3`; `undefined` if the text is none.
///
/// # Errors
///
/// None: the result has only plain data, which always converts to JavaScript.
#[wasm_bindgen]
pub fn read_request(text: &str) -> Result<JsTypedRequest, JsError> {
    #[derive(Serialize)]
    struct Parts {
        operation: &'static str,
        key: Option<Text>,
        value: Option<Text>,
        client: Option<types::ClientId>,
        to: Option<String>,
        by: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        warning: Option<String>,
    }
    let words: Vec<&str> = text.split_whitespace().collect();
    let parts = TypedRequest::read(&words).map(|request| Parts {
        warning: input_warnings::in_request_field(text, &request),
        operation: request.command.op(),
        key: request.command.key().cloned(),
        value: request.command.value().cloned(),
        client: request.client,
        to: request.to,
        by: request.by,
    });
    plain(&parts)
}

/// Reads a time such as `850 ms`, `1,5 s` or `2 min`, and returns its microseconds.
///
/// # Errors
///
/// If the text is no time, or is ambiguous.
#[wasm_bindgen]
pub fn read_time(text: &str) -> Result<f64, JsError> {
    let Span(micros) = text.parse().map_err(|why: String| refuse(why))?;
    // No time that can be typed is too large to be exact.
    #[allow(clippy::cast_precision_loss)]
    Ok(micros as f64)
}

/// Reads `on`, `true` and `yes` or their opposites, in any case; `undefined` for any other text.
#[wasm_bindgen]
#[must_use]
pub fn read_switch(text: &str) -> Option<bool> {
    types::read_switch(text)
}
