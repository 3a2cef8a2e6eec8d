//! What `www/sim.js` needs to follow a run event by event. None of this is a stable interface, and it ignores scripts.

// Times and counts stay far below 2^53.
#![allow(clippy::cast_precision_loss)]

use wasm_bindgen::prelude::*;

use super::convert::push_events;
use super::{JsEvents, Playground, micros, refuse, set, tick_span};
use crate::kv::KvError;
use crate::scenario::awaited;
use crate::sim::{Client, LastAnswer};
use crate::types::{ClientId, Time};

#[wasm_bindgen]
impl Playground {
    /// The time at which `tick(micros)` would end. Fails like `tick`.
    pub fn time_after(&self, micros: f64) -> Result<f64, JsError> {
        let Time(end) = self.run.cluster().moment().at + tick_span(micros)?;
        Ok(end as f64)
    }

    /// Lets the next event happen if it is due by `deadline`. Otherwise moves the clock there, and returns false.
    pub fn step_until(&mut self, deadline: f64) -> Result<bool, JsError> {
        let deadline = Time(micros(deadline)?.0);
        let cluster = self.run.cluster_mut();
        let has_event = cluster.step_until(deadline).map_err(refuse)?;
        if !has_event {
            cluster.advance(deadline.since(cluster.moment().at)).map_err(refuse)?;
        }
        Ok(has_event)
    }

    /// Whether an invariant has been violated.
    #[must_use]
    pub fn has_violation(&self) -> bool {
        self.run.cluster().has_violation()
    }

    /// The sequence number of the request that the client was given last, even if it is still queued.
    pub fn last_request(&self, client: &str) -> Result<f64, JsError> {
        let client = self.client(client)?;
        Ok((client.latest + client.queue.len() as u64) as f64)
    }

    /// The client's latest response if it belongs to the request `seq`, or else `undefined`.
    pub fn response(&self, client: &str, seq: f64) -> Result<Option<js_sys::Object>, JsError> {
        let Some((answered, _, answer, at)) = &self.client(client)?.last else { return Ok(None) };
        if *answered != micros(seq)?.0 {
            return Ok(None);
        }
        let response = js_sys::Object::new();
        let set_error = |kind: &str| set(&response, "error", &kind.into());
        set(&response, "ok", &answer.is_ok().into());
        match answer {
            LastAnswer::Done(Ok(None)) => {}
            LastAnswer::Done(Ok(Some(value))) => set(&response, "value", &JsValue::from_str(value)),
            LastAnswer::Done(Err(KvError::KeyExists(_))) => set_error("key-exists"),
            LastAnswer::Done(Err(KvError::KeyNotFound(_))) => set_error("key-not-found"),
            LastAnswer::Unknown => set_error("consensus-failed"),
            LastAnswer::Expired => set_error("session-expired"),
        }
        set(&response, "answer", &answer.text().into());
        set(&response, "answered", &(at.0 as f64).into());
        Ok(Some(response))
    }

    /// The ID of the leader that a quorum can follow.
    #[must_use]
    pub fn working_leader(&self) -> Option<String> {
        awaited::working_leader(self.run.cluster()).map(|id| id.to_string())
    }

    /// Validates a condition, and returns it in the spelling that `why_unmet` needs.
    pub fn read_condition(&self, text: &str) -> Result<String, JsError> {
        awaited::read_condition(text, self.run.cluster()).map_err(refuse)
    }

    /// What is true instead of the condition; `undefined` if it holds.
    pub fn why_unmet(&self, condition: &str) -> Result<Option<String>, JsError> {
        awaited::why_unmet(condition, self.run.cluster()).map_err(refuse)
    }

    /// All events since the last call. Make the first call before the first step.
    pub fn unread_events(&mut self) -> Result<JsEvents, JsError> {
        let all = js_sys::Array::new();
        self.event_cursor.read(self.run.cluster(), |events| push_events(&all, events))?;
        Ok(all.unchecked_into())
    }
}

impl Playground {
    fn client(&self, id: &str) -> Result<&Client, JsError> {
        let id: ClientId = id.parse().map_err(|why: String| refuse(why))?;
        self.run.cluster().clients().get(id.index()).ok_or_else(|| refuse(format!("there is no {id}")))
    }
}
