//! Builds the messages of a request from its body, path and query.
//!
//! The body can be large, so it goes straight from JSON to the binary encoding. Only the parameters
//! become a dynamic message.

use std::fmt::Display;
use std::sync::Arc;

use prost::Message as _;
use prost_reflect::{DynamicMessage, Value};
use tonic::Status;

use super::masks::MaskReader;
use super::merge::merge;
use super::request::too_large;
use super::routes::{Matched, Part};
use super::settings::Settings;
use super::{frames, losses, parameters, update_mask};
use crate::json::parser::Parser;
use crate::json::{MAX_DEPTH, ReadError};

pub(super) struct Source<'a> {
    pub(super) matched: &'a Matched,
    pub(super) settings: &'a Settings,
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
        if self.settings.is_strict {
            losses::check_query(route, self.query, &self.settings.ignored_parameters)?;
            if route.body.is_none() {
                losses::check_unused_body(&body)?;
            }
        }

        let mut frames = Vec::new();
        match &route.body {
            Some(part) if part.is_raw(&request) => {
                self.append(&self.read_raw(part, body), None, &mut frames)?;
            }
            Some(part) if route.method.is_client_streaming() => {
                let parameters_size = self.parameters_size();
                let mut json = Parser::new(&body)?;
                let mut index = 0_usize;
                while json.remaining() > 0 {
                    // Each message reads the parameters again, including those that add nothing to
                    // its size.
                    if index.saturating_mul(parameters_size) > self.limit {
                        return Err(too_large(self.limit));
                    }
                    let start = json;
                    self.append(&self.read_json(part, &mut json)?, Some(start), &mut frames)?;
                    index += 1;
                }
            }
            Some(part) if !body.trim_ascii().is_empty() => {
                let start = Parser::new(&body)?;
                let mut json = start;
                let encoded = self.read_json(part, &mut json)?;
                json.finish()?;
                // There are no parameters to merge, which saves 1,000 instructions.
                if matches!(part, Part::Whole)
                    && route.path_fields.is_empty()
                    && encoded.len() <= self.limit
                {
                    return frames::encode(0, &encoded).map(Vec::from);
                }
                self.append(&encoded, Some(start), &mut frames)?;
            }
            _ => self.append(&[], None, &mut frames)?,
        }
        Ok(frames)
    }

    fn parameters_size(&self) -> usize {
        let query =
            if matches!(self.matched.route.body, Some(Part::Whole)) { "" } else { self.query };
        query.len() + self.matched.variables.iter().map(String::len).sum::<usize>()
    }

    /// Without one, masks are converted letter by letter.
    fn mask_reader(&self) -> Option<MaskReader> {
        let masks = self.matched.route.masks.as_ref()?;
        Some(MaskReader { masks: Arc::clone(masks), is_strict: self.settings.is_strict })
    }

    fn read_raw(&self, part: &Part, body: Vec<u8>) -> Vec<u8> {
        let mut message = DynamicMessage::new(self.matched.route.method.input());
        let content = match part {
            Part::Whole => Some(&mut message),
            Part::Field(field) => message.get_field_mut(field).as_message_mut(),
        };
        if let Some(content) = content {
            content.set_field_by_name("content_type", Value::String(self.content_type.to_owned()));
            content.set_field_by_name("data", Value::Bytes(body.into()));
        }
        message.encode_to_vec()
    }

    /// Takes the next value, and returns the encoded fields that it sets.
    fn read_json(&self, part: &Part, json: &mut Parser<'_>) -> Result<Vec<u8>, Status> {
        let route = &self.matched.route;
        let mut reader = self.settings.reader(route, self.limit);
        if let Some(masks) = self.mask_reader() {
            reader.own_syntax = Some(Box::new(masks));
        }
        Ok(match part {
            Part::Whole => {
                reader.read_message(route.tables.message(&route.method.input()), json)?
            }
            Part::Field(field) => reader.read_field(field, json)?,
        })
    }

    /// Appends a message with the fields of the body and of the parameters. The path replaces
    /// values of the body, so that a check of the URL also holds for the message.
    fn append(
        &self,
        body: &[u8],
        json: Option<Parser<'_>>,
        frames: &mut Vec<u8>,
    ) -> Result<(), Status> {
        let route = &self.matched.route;
        let mut message = DynamicMessage::new(route.method.input());
        let query = parameters::Query { text: self.query, masks: self.mask_reader() };
        parameters::apply_query(route, &query, body, &mut message)?;
        parameters::apply_path(self.matched, body, &mut message)?;
        let derived_mask = self.derive_mask(json, &mut message)?;

        if message.fields().any(|(_, value)| is_deeper_than(value, MAX_DEPTH)) {
            return Err(nested_too_deeply());
        }

        let parameters = message.encode_to_vec();
        if self.settings.is_strict && json.is_some() {
            losses::check_path(route, body, &parameters)?;
        }

        let bound: Vec<_> = route.path_fields.iter().map(Vec::as_slice).collect();
        frames.reserve(frames::HEADER_SIZE + body.len() + parameters.len() + derived_mask.len());
        frames::append(frames, |out| {
            merge(body, &parameters, &bound, out);
            out.extend_from_slice(&derived_mask);
        })?;
        // The parameters are repeated in each message, so the result can be much larger than the
        // body.
        if frames.len() - frames::HEADER_SIZE > self.limit {
            return Err(too_large(self.limit));
        }
        Ok(())
    }

    /// Returns the record of the mask that the body implies. It is empty if the route has no mask,
    /// or if the caller has sent one among the `parameters`.
    fn derive_mask(
        &self,
        json: Option<Parser<'_>>,
        parameters: &mut DynamicMessage,
    ) -> Result<Vec<u8>, Status> {
        let route = &self.matched.route;
        let (Some(mask), Some(part @ Part::Field(body))) = (&route.update_mask, &route.body) else {
            return Ok(Vec::new());
        };
        if update_mask::has_paths(&parameters.get_field(mask)) {
            return Ok(Vec::new());
        }

        if self.settings.is_strict && !part.is_raw(body.parent_message()) {
            update_mask::check_derivable(mask, body, json)?;
        }
        let Some(json) = json else { return Ok(Vec::new()) };
        parameters.clear_field(mask);
        update_mask::derive(&route.tables, mask, body, json, self.limit)
    }
}

impl From<Box<ReadError>> for Status {
    fn from(error: Box<ReadError>) -> Self {
        match *error {
            ReadError::TooDeep => nested_too_deeply(),
            ReadError::TooLarge(limit) => too_large(limit),
            error => invalid_body(error),
        }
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
