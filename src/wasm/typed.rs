//! Reads what people type into the page's fields and addresses, with the parsers of scripts and flags.

use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::scenario::input_warnings;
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
}

#[wasm_bindgen]
impl Playground {
    /// Says how a step is read if it is valid but looks like a typing mistake; `undefined` for any other text.
    #[must_use]
    pub fn step_warning(&self, step: &str) -> Option<String> {
        input_warnings::in_step(step, self.run.cluster())
    }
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
