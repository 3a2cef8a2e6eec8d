//! The headers that a server must not ignore: `Host`, and the conditions of a request that changes something.

use axum::http::header::{HOST, IF_MATCH, IF_NONE_MATCH, IF_UNMODIFIED_SINCE};
use axum::http::{HeaderMap, HeaderName, Request, Version};

use super::errors::{Error, invalid};

/// The preconditions of RFC 9110, §13.1, except for two that apply only to GET and HEAD.
const CONDITIONS: [HeaderName; 3] = [IF_MATCH, IF_NONE_MATCH, IF_UNMODIFIED_SINCE];

/// HTTP/1.1 requires exactly one `Host`, and HTTP/1.0 allows at most one (RFC 9112, §3.2).
pub(super) fn check_host<B>(request: &Request<B>) -> Result<(), Error> {
    match request.headers().get_all(HOST).iter().count() {
        1 => Ok(()),
        0 if request.version() == Version::HTTP_10 => Ok(()),
        count => Err(invalid(format!("the request has {count} `Host` headers: expected exactly one"))),
    }
}

/// Returns whether the request has the condition `supported` with the value `*`, and refuses any other condition. The
/// store keeps neither versions nor times, so all it can check is whether a key exists.
pub(super) fn has_condition(headers: &HeaderMap, supported: Option<HeaderName>) -> Result<bool, Error> {
    let mut is_conditional = false;
    for name in CONDITIONS {
        for value in headers.get_all(&name) {
            if supported.as_ref() != Some(&name) || value != "*" {
                return Err(invalid(format!(
                    "unsupported `{name}` condition, so nothing was changed: the only supported conditions are \
                     `If-None-Match: *` to put a key and `If-Match: *` to delete one"
                )));
            }
            is_conditional = true;
        }
    }
    Ok(is_conditional)
}
