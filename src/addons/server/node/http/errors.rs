//! The responses for failures. Each has a code for programs and a sentence for people.
//!
//! The code always tells a request that has changed nothing from one whose outcome is unknown, because only the first
//! is safe to repeat without a request ID.

use axum::http::StatusCode;
use axum::http::header::{CONTENT_TYPE, WWW_AUTHENTICATE};
use axum::response::{IntoResponse, Response};
use serde_json::{Value, json};

use crate::addons::server::remedies::{RECOVER_CLUSTER, advise};
use crate::addons::server::{REQUEST_TIME, RequestError};
use crate::kv::KvError;

pub(super) fn json_response(json: &impl std::fmt::Display) -> Response {
    ([(CONTENT_TYPE, "application/json")], format!("{json}\n")).into_response()
}

/// An error response.
pub(super) struct Error {
    status: StatusCode,
    /// A stable name for programs to match on.
    code: &'static str,
    message: String,
    /// For a peer whose greeting is refused.
    refused_by: Option<Value>,
}

pub(super) fn invalid(why: impl Into<String>) -> Error {
    Error::new(StatusCode::BAD_REQUEST, "invalid", why.into())
}

pub(super) fn too_large(what: &str, limit: usize) -> Error {
    Error::new(
        StatusCode::PAYLOAD_TOO_LARGE,
        "too-large",
        format!("the {what} is too long: the limit is {limit} bytes"),
    )
}

impl IntoResponse for Error {
    fn into_response(self) -> Response {
        let Error { status, code, message, refused_by } = self;
        let challenge = [(WWW_AUTHENTICATE, r#"Bearer realm="raft-playground""#)];
        let mut body = json!({ "ok": false, "code": code, "error": message });
        if let Some(refused_by) = refused_by {
            body["refused_by"] = refused_by;
        }
        (status, (status == StatusCode::UNAUTHORIZED).then_some(challenge), json_response(&body)).into_response()
    }
}

impl From<RequestError> for Error {
    fn from(failure: RequestError) -> Error {
        Error::of(failure, None)
    }
}

impl Error {
    pub(super) fn new(status: StatusCode, code: &'static str, message: String) -> Error {
        Error { status, code, message, refused_by: None }
    }

    pub(super) fn refused_peer(why: String, refused_by: Value) -> Error {
        Error { refused_by: Some(refused_by), ..RequestError::Refused(why).into() }
    }

    /// For a write with a condition that the store has checked: if the store has refused it, the condition was false.
    pub(super) fn of_conditional_write(self) -> Error {
        let is_from_store = matches!(self.status, StatusCode::CONFLICT | StatusCode::NOT_FOUND);
        if is_from_store { Error { status: StatusCode::PRECONDITION_FAILED, ..self } } else { self }
    }

    /// For the removal of a member. If the majority depends on a node that has lost its data, no retry will succeed.
    pub(super) fn of_removal(self) -> Error {
        if self.status != StatusCode::SERVICE_UNAVAILABLE {
            return self;
        }
        Error { message: advise(&self.message, RECOVER_CLUSTER), ..self }
    }

    /// The response for a failure. `obstacle` is why the node cannot serve, if it knows; it explains a timeout.
    pub(super) fn of(failure: RequestError, obstacle: Option<String>) -> Error {
        let no_majority = || format!("this node could not reach a majority within {} s", REQUEST_TIME.as_secs());
        let timed_out = |consequence| format!("{}, {consequence}", obstacle.unwrap_or_else(no_majority));
        match failure {
            RequestError::Store(error @ KvError::KeyExists(_)) => {
                Error::new(StatusCode::CONFLICT, "key-exists", error.to_string())
            }
            RequestError::Store(error) => Error::new(StatusCode::NOT_FOUND, "key-not-found", error.to_string()),
            RequestError::IdReused => {
                let why =
                    "this request ID belongs to another write, so nothing was changed: use a unique ID for each write";
                Error::new(StatusCode::UNPROCESSABLE_ENTITY, "id-reused", why.into())
            }
            RequestError::Unavailable => {
                let why = timed_out("and this request changed nothing: try another node, or see /v1/status");
                Error::new(StatusCode::SERVICE_UNAVAILABLE, "unavailable", why)
            }
            RequestError::Unknown => {
                let why = timed_out(
                    "so the write may or may not be applied: it is safe to retry only if it was sent with ?id=…",
                );
                Error::new(StatusCode::GATEWAY_TIMEOUT, "unknown", why)
            }
            RequestError::Refused(why) => Error::new(StatusCode::CONFLICT, "refused", why),
            RequestError::Unfinished(why) => Error::new(StatusCode::GATEWAY_TIMEOUT, "unfinished", why),
        }
    }
}
