//! Reads and checks what a request names: keys, nodes, query parameters and values.

use std::borrow::Cow;
use std::future::poll_fn;
use std::pin::Pin;
use std::time::Duration;

use axum::body::HttpBody;
use hyper::body::Incoming;
use serde::Deserialize;
use tokio::time::timeout;

use super::errors::{Error, invalid, too_large};
use crate::addons::server::{KEY_BYTES, VALUE_BYTES};
use crate::types::{NodeId, Text, excerpt};

/// JSON can take six bytes for one. The rest is for the object around the value.
const BODY_BYTES: usize = 6 * VALUE_BYTES + 1024;
/// The limit for any query parameter. The longest is a request ID, of which only a hash is kept.
const PARAMETER_BYTES: usize = 256;
/// The timeout for a request's headers, for its body, and for an idle connection.
pub(super) const CLIENT_TIME: Duration = Duration::from_secs(60);

/// Parses the node that a route names, and rejects any query parameter.
pub(super) fn node_without_parameters(name: &str, query: &str) -> Result<NodeId, Error> {
    let id = name.parse().map_err(invalid)?;
    let [] = parameters(query, [])?;
    Ok(id)
}

/// Percent-decodes part of a URL, which must not be empty or longer than `limit` bytes. `what` names it in errors.
fn decoded<'a>(what: &str, text: &'a str, limit: usize) -> Result<Cow<'a, str>, Error> {
    match percent_encoding::percent_decode_str(text).decode_utf8() {
        Ok(text) if text.len() > limit => Err(too_large(what, limit)),
        Ok(text) if !text.is_empty() => Ok(text),
        _ => Err(invalid(format!("the {what} is empty or not UTF-8: expected percent-encoded text"))),
    }
}

pub(super) fn key(name: &str) -> Result<Text, Error> {
    decoded("key", name, KEY_BYTES).map(Text::from)
}

/// Returns the values of the parameters `names`, in that order. Any other parameter is an error, because ignoring a
/// misspelled `id` could turn a retry into a second write.
pub(super) fn parameters<'a, const N: usize>(
    query: &'a str,
    names: [&str; N],
) -> Result<[Option<Cow<'a, str>>; N], Error> {
    let mut values = [const { None }; N];
    for pair in query.split('&').filter(|pair| !pair.is_empty()) {
        let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
        match names.iter().position(|known| *known == name) {
            Some(index) if values[index].is_none() => values[index] = Some(decoded(name, value, PARAMETER_BYTES)?),
            _ => {
                let known = if N == 0 { "none".to_string() } else { names.join(", ") };
                let name = excerpt(name);
                return Err(invalid(format!("unknown or repeated parameter `{name}`: expected {known}")));
            }
        }
    }
    Ok(values)
}

/// Parses a boolean parameter, which is false if it is missing.
pub(super) fn flag(value: Option<Cow<'_, str>>) -> Result<bool, Error> {
    let Some(value) = value else { return Ok(false) };
    value.parse().map_err(|_| invalid(format!("invalid value `{}`: expected true or false", excerpt(&value))))
}

/// Reads a body of at most [`BODY_BYTES`].
async fn read_body(mut body: Incoming) -> Result<Vec<u8>, Error> {
    let mut bytes = Vec::new();
    loop {
        // The hint is what remains of `Content-Length`, so a body that is announced as too large is rejected before the
        // client has to send it.
        let minimum_size = body.size_hint().lower().saturating_add(bytes.len() as u64);
        if minimum_size > BODY_BYTES as u64 {
            return Err(too_large("value", VALUE_BYTES));
        }
        let Some(frame) = poll_fn(|context| Pin::new(&mut body).poll_frame(context)).await else { return Ok(bytes) };
        let frame = frame.map_err(|_| incomplete())?;
        if let Ok(data) = frame.into_data() {
            bytes.extend_from_slice(&data);
        }
    }
}

fn incomplete() -> Error {
    invalid(format!("the request body is incomplete: send all of it within {} s", CLIENT_TIME.as_secs()))
}

/// Reads the value of a put from a body such as `{"value":"text"}`.
pub(super) async fn value(body: Incoming) -> Result<Text, Error> {
    #[derive(Deserialize)]
    #[serde(deny_unknown_fields, expecting = "an object")]
    struct Put<'a> {
        #[serde(borrow)]
        value: Cow<'a, str>,
    }
    let bytes = timeout(CLIENT_TIME, read_body(body)).await.map_err(|_| incomplete())??;
    let not_json =
        |why: &str| invalid(format!(r#"invalid request body ({why:.200}): expected JSON such as {{"value":"text"}}"#));
    let without_byte_order_mark = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&bytes);
    match serde_json::from_slice(without_byte_order_mark) {
        // serde would take the fields of an object from an array, too.
        Ok(_) if bytes.trim_ascii_end().ends_with(b"]") => Err(not_json("it is an array")),
        Ok(Put { value }) if value.len() <= VALUE_BYTES => Ok(value.into()),
        Ok(_) => Err(too_large("value", VALUE_BYTES)),
        Err(error) => Err(not_json(&error.to_string())),
    }
}
