//! Serializes the parts of a view whose text stands for a command or the like, and adds its [`LabelContent`] and its
//! [`Phrase`] as data. These types have no fields for that, so `derive` cannot do it. `src/typescript_tests.rs`
//! declares the additions.

use serde::ser::{Serialize, SerializeStruct, Serializer};

use crate::playground::view::{AnsweredRequest, MessageCard, RunningRequest};
use crate::protocol::view::{LabelContent, Phrase};

impl Serialize for MessageCard {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let MessageCard { id, from, to, sent, arrives, held, lost, kind, shape, reply, sign, epoch, label } = self;
        let mut card = serializer.serialize_struct("MessageCard", 15)?;
        card.serialize_field("id", id)?;
        card.serialize_field("from", from)?;
        card.serialize_field("to", to)?;
        card.serialize_field("sent", sent)?;
        card.serialize_field("arrives", arrives)?;
        card.serialize_field("held", held)?;
        card.serialize_field("lost", lost)?;
        card.serialize_field("kind", kind)?;
        card.serialize_field("shape", shape)?;
        card.serialize_field("reply", reply)?;
        card.serialize_field("sign", sign)?;
        card.serialize_field("epoch", epoch)?;
        card.serialize_field("label", label)?;
        card.serialize_field("content", &LabelContent::read(label))?;
        card.serialize_field("phrase", &Phrase::of_label(label))?;
        card.end()
    }
}

impl Serialize for RunningRequest {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let RunningRequest { seq, text, to, attempts, since, retry, busy } = self;
        let mut request = serializer.serialize_struct("RunningRequest", 8)?;
        request.serialize_field("seq", seq)?;
        request.serialize_field("text", text)?;
        request.serialize_field("to", to)?;
        request.serialize_field("attempts", attempts)?;
        request.serialize_field("since", since)?;
        request.serialize_field("retry", retry)?;
        request.serialize_field("busy", busy)?;
        request.serialize_field("content", &LabelContent::read(text))?;
        request.end()
    }
}

impl Serialize for AnsweredRequest {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let AnsweredRequest { seq, text, answer, ok, at } = self;
        let mut request = serializer.serialize_struct("AnsweredRequest", 8)?;
        request.serialize_field("seq", seq)?;
        request.serialize_field("text", text)?;
        request.serialize_field("answer", answer)?;
        request.serialize_field("ok", ok)?;
        request.serialize_field("at", at)?;
        request.serialize_field("content", &LabelContent::read(text))?;
        request.serialize_field("outcome", &LabelContent::read(answer))?;
        request.serialize_field("phrase", &Phrase::of_label(answer))?;
        request.end()
    }
}
