//! Builds the messages of a request from its body, path and query.

use std::fmt::Display;

use prost_reflect::{DynamicMessage, Value};
use serde_json::Value as Json;
use tonic::Status;

use super::request::too_large;
use super::routes::{Matched, Part};
use super::{frames, parameters, update_mask};
use crate::json::{Unknown, read_field, read_message};

/// prost's limit for nested messages. The service would report more as an internal error.
pub(super) const MAX_DEPTH: usize = 100;

pub(super) struct Source<'a> {
    pub(super) matched: &'a Matched,
    pub(super) query: &'a str,
    pub(super) content_type: &'a str,
    /// The bytes that all messages together may have.
    pub(super) limit: usize,
}

impl Source<'_> {
    /// Returns the body of the gRPC request. For a request stream, each JSON value in `body` is a
    /// message.
    pub(super) fn encode(&self, body: Vec<u8>) -> Result<Vec<u8>, Status> {
        let route = &self.matched.route;
        let request = route.method.input();
        let mut encoded = Vec::new();
        let mut append = |message: DynamicMessage, json: Option<&Json>| {
            frames::append(&self.complete(message, json)?, &mut encoded)?;
            // The parameters are repeated in each message, so the result can be much larger than
            // the body.
            if encoded.len().saturating_sub(frames::HEADER_SIZE) > self.limit {
                return Err(too_large(self.limit));
            }
            Ok(())
        };
        match &route.body {
            Some(part) if part.is_raw(&request) => append(self.read_raw(part, body), None)?,
            Some(part) if route.method.is_client_streaming() => {
                let parameters_size = self.parameters_size();
                for (index, json) in
                    serde_json::Deserializer::from_slice(&body).into_iter::<Json>().enumerate()
                {
                    // Each message reads the parameters again, including those that add nothing to
                    // its size.
                    if index.saturating_mul(parameters_size) > self.limit {
                        return Err(too_large(self.limit));
                    }
                    let json = json.map_err(invalid_body)?;
                    append(self.read_json(part, &json)?, Some(&json))?;
                }
            }
            Some(part) if !body.trim_ascii().is_empty() => {
                let json: Json = serde_json::from_slice(&body).map_err(invalid_body)?;
                append(self.read_json(part, &json)?, Some(&json))?;
            }
            _ => append(DynamicMessage::new(request), None)?,
        }
        Ok(encoded)
    }

    fn parameters_size(&self) -> usize {
        let query =
            if matches!(self.matched.route.body, Some(Part::Whole)) { "" } else { self.query };
        query.len() + self.matched.variables.iter().map(String::len).sum::<usize>()
    }

    fn read_raw(&self, part: &Part, body: Vec<u8>) -> DynamicMessage {
        let mut message = DynamicMessage::new(self.matched.route.method.input());
        let content = match part {
            Part::Whole => Some(&mut message),
            Part::Field(field) => message.get_field_mut(field).as_message_mut(),
        };
        if let Some(content) = content {
            content.set_field_by_name("content_type", Value::String(self.content_type.to_owned()));
            content.set_field_by_name("data", Value::Bytes(body.into()));
        }
        message
    }

    fn read_json(&self, part: &Part, json: &Json) -> Result<DynamicMessage, Status> {
        let request = self.matched.route.method.input();
        let Part::Field(field) = part else {
            return read_message(&request, json, Unknown::Ignore).map_err(invalid_body);
        };
        let mut message = DynamicMessage::new(request);
        if let Some(value) = read_field(field, json, Unknown::Ignore).map_err(invalid_body)? {
            message.set_field(field, value);
        }
        Ok(message)
    }

    /// Adds what is not in the body. The path comes last, so that a check of the URL also holds for
    /// the message.
    fn complete(
        &self,
        mut message: DynamicMessage,
        json: Option<&Json>,
    ) -> Result<DynamicMessage, Status> {
        let route = &self.matched.route;
        parameters::apply_query(route, self.query, &mut message)?;
        parameters::apply_path(self.matched, &mut message)?;
        if let (Some(mask), Some(Part::Field(body)), Some(json)) =
            (&route.update_mask, &route.body, json)
        {
            update_mask::fill(message.get_field_mut(mask), body, json, self.limit)?;
        }
        if message.fields().any(|(_, value)| is_deeper_than(value, MAX_DEPTH)) {
            return Err(nested_too_deeply());
        }
        Ok(message)
    }
}

fn is_deeper_than(value: &Value, levels: usize) -> bool {
    match value {
        Value::Message(_) | Value::Map(_) if levels == 0 => true,
        Value::Message(message) => {
            message.fields().any(|(_, value)| is_deeper_than(value, levels - 1))
        }
        // Each entry is a message on the wire.
        Value::Map(entries) => entries.values().any(|value| is_deeper_than(value, levels - 1)),
        Value::List(items) => items.iter().any(|value| is_deeper_than(value, levels)),
        _ => false,
    }
}

pub(super) fn nested_too_deeply() -> Status {
    Status::invalid_argument("the request is nested too deeply")
}

pub(super) fn invalid_body(reason: impl Display) -> Status {
    invalid(format!("invalid request body: {reason}"))
}

/// The text can quote a request of any size, and a status has to fit into headers.
pub(super) fn invalid(mut message: String) -> Status {
    const LONGEST: usize = 500;
    if let Some((end, _)) = message.char_indices().nth(LONGEST) {
        message.truncate(end);
    }
    Status::invalid_argument(message)
}
