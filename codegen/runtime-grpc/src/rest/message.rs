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
use crate::json::document::{Document, Json};
use crate::json::{Encoder, MAX_DEPTH};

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
                for (index, document) in Document::parse_each(&body).enumerate() {
                    // Each message reads the parameters again, including those that add nothing to
                    // its size.
                    if index.saturating_mul(parameters_size) > self.limit {
                        return Err(too_large(self.limit));
                    }
                    self.append_json(part, &document.map_err(invalid_body)?, &mut frames)?;
                }
            }
            Some(part) if !body.trim_ascii().is_empty() => {
                let document = Document::parse(&body).map_err(invalid_body)?;
                drop(body);
                self.append_json(part, &document, &mut frames)?;
            }
            _ => self.append(&self.encoder(), None, &mut frames)?,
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

    fn encoder(&self) -> Encoder<'_> {
        self.settings.encoder(&self.matched.route, self.limit)
    }

    fn read_raw(&self, part: &Part, body: Vec<u8>) -> Encoder<'_> {
        let mut message = DynamicMessage::new(self.matched.route.method.input());
        let content = match part {
            Part::Whole => Some(&mut message),
            Part::Field(field) => message.get_field_mut(field).as_message_mut(),
        };
        if let Some(content) = content {
            content.set_field_by_name("content_type", Value::String(self.content_type.to_owned()));
            content.set_field_by_name("data", Value::Bytes(body.into()));
        }

        let mut encoder = self.encoder();
        encoder.bytes = message.encode_to_vec();
        encoder
    }

    fn append_json(
        &self,
        part: &Part,
        document: &Document,
        frames: &mut Vec<u8>,
    ) -> Result<(), Status> {
        let json = document.root();
        let mut body = self.encoder();
        if let Some(reader) = self.mask_reader() {
            body.own_syntax = Some(Box::new(reader));
        }
        let read = match part {
            Part::Whole => body.encode_message(&self.matched.route.method.input(), &json),
            Part::Field(field) => body.encode_field(field, &json),
        };
        read.map_err(invalid_body)?;
        self.append(&body, Some(&json), frames)
    }

    /// Appends a message with the fields of the body and of the parameters. The path replaces
    /// values of the body, so that a check of the URL also holds for the message.
    fn append(
        &self,
        body: &Encoder<'_>,
        json: Option<&Json<'_>>,
        frames: &mut Vec<u8>,
    ) -> Result<(), Status> {
        let route = &self.matched.route;
        let mut message = DynamicMessage::new(route.method.input());
        let query = parameters::Query { text: self.query, masks: self.mask_reader() };
        parameters::apply_query(route, &query, &body.bytes, &mut message)?;
        parameters::apply_path(self.matched, &body.bytes, &mut message)?;
        let derived_mask = self.derive_mask(json, &mut message)?;

        if message.fields().any(|(_, value)| is_deeper_than(value, MAX_DEPTH)) {
            return Err(nested_too_deeply());
        }
        check_limits(body, self.limit)?;

        let parameters = message.encode_to_vec();
        if self.settings.is_strict && json.is_some() {
            losses::check_path(route, &body.bytes, &parameters)?;
        }

        let bound: Vec<_> = route.path_fields.iter().map(Vec::as_slice).collect();
        frames.reserve(
            frames::HEADER_SIZE + body.bytes.len() + parameters.len() + derived_mask.len(),
        );
        frames::append(frames, |out| {
            merge(&body.bytes, &parameters, &bound, out);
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
        json: Option<&Json<'_>>,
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

/// Refuses an encoded body that is nested too deeply, or that the encoder cut off at `limit`.
pub(super) fn check_limits(body: &Encoder<'_>, limit: usize) -> Result<(), Status> {
    // The service would report more levels as an internal error.
    if body.deepest > MAX_DEPTH {
        return Err(nested_too_deeply());
    }
    if body.is_cut {
        return Err(too_large(limit));
    }
    Ok(())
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
