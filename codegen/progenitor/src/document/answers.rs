//! The successful responses of an operation. progenitor allows one type for all of them.

use std::iter;

use counterpart_core::media_type::lowercase_essence;
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_model::{Content as Sent, Media, Method, Operation, Response, Status, Type};
use openapiv3::{Content, MediaType, ReferenceOr, Schema, StatusCode};

use super::make;
use super::schemas::{Place, Schemas, UnsupportedType};
use super::spelling::pascal;

/// How progenitor represents the body of a response.
#[derive(Clone, Copy)]
enum Body<'a> {
    Json(&'a Type),
    /// A stream of bytes with this media type.
    Bytes(&'a str),
    Empty,
}

impl<'a> Schemas<'a> {
    /// The successful responses; `None` if they have different types, in which case the operation
    /// is skipped.
    pub(super) fn successes(&mut self, operation: &'a Operation) -> Option<openapiv3::Responses> {
        let mut answers = openapiv3::Responses::default();
        let mut first: Option<(Body<'a>, Content)> = None;
        for response in &operation.responses {
            let Some(status) = self.success_status(operation, response) else { continue };
            self.header_loss(operation, response);
            let body = self.success_body(operation, response)?;
            let content = match &first {
                Some((first, content)) if same(*first, body) => content.clone(),
                Some(_) => return self.refuse_second(operation, response),
                None => self.success_content(operation, response, body)?,
            };
            first = Some((body, content.clone()));
            let description = make::prose(&response.docs).unwrap_or_else(|| response.rust.clone());
            let answer =
                openapiv3::Response { description, content, ..openapiv3::Response::default() };
            answers.responses.insert(status, ReferenceOr::Item(answer));
        }
        Some(answers)
    }

    fn refuse_second<T>(&mut self, operation: &Operation, response: &Response) -> Option<T> {
        let message =
            format!("`{}` has success responses with different bodies", operation.names.wire);
        let diagnostic = Diagnostic::skipped(codes::progenitor::SUCCESS_BODIES, message);
        let diagnostic =
            diagnostic.at(response.origin.span, "has a different body from the first response");
        self.diagnostics
            .push(diagnostic.help("use the same body for every successful status, or none"));
        None
    }

    fn success_content(
        &mut self,
        operation: &Operation,
        response: &'a Response,
        body: Body<'a>,
    ) -> Option<Content> {
        let name = pascal(&format!("{}-response", operation.names.wire));
        let place = Place { name, origin: &response.origin, sent: false };
        Some(match body {
            Body::Json(ty) => match self.schema(ty, &place) {
                Ok(schema) => json(schema),
                Err(reason) => return self.skip_for_type(operation, &place, reason),
            },
            Body::Bytes(media_type) => {
                iter::once((media_type.to_owned(), MediaType::default())).collect()
            }
            Body::Empty => Content::new(),
        })
    }

    fn success_status(&mut self, operation: &Operation, response: &Response) -> Option<StatusCode> {
        match response.status {
            Status::Exact(status) if (200..=299).contains(&status) => {
                Some(StatusCode::Code(status))
            }
            Status::Range(2) | Status::Default => Some(StatusCode::Range(2)),
            Status::Exact(_) | Status::Range(_) => {
                let message = format!(
                    "progenitor does not treat the `{}` response of `{}` as a success",
                    response.rust, operation.names.wire
                );
                self.unsupported(
                    codes::progenitor::STATUS,
                    message,
                    &response.origin,
                    "returned as `Error::UnexpectedResponse`",
                );
                None
            }
        }
    }

    fn header_loss(&mut self, operation: &Operation, response: &Response) {
        let names: Vec<&str> =
            response.headers.iter().map(|header| header.name.wire.as_str()).collect();
        if !names.is_empty() {
            let message = format!(
                "headers `{}` of `{}` are untyped in progenitor's client",
                names.join("`, `"),
                operation.names.wire
            );
            self.unsupported(
                codes::progenitor::HEADERS,
                message,
                &response.origin,
                "declared here",
            );
        }
    }

    fn success_body(&mut self, operation: &Operation, response: &'a Response) -> Option<Body<'a>> {
        if operation.method == Method::Head {
            return Some(Body::Empty);
        }
        let media =
            response.media.iter().find(|media| is_json(media)).or_else(|| response.media.first());
        let Some(media) = media else { return Some(Body::Empty) };
        let name = &operation.names.wire;
        let written = media.media_type.as_str();
        let origin = &response.origin;
        if response.media.len() > 1 {
            let message = format!("progenitor's client only accepts `{written}` from `{name}`");
            self.unsupported(
                codes::progenitor::MEDIA_IGNORED,
                message,
                origin,
                "other media types are ignored",
            );
        }
        Some(match &media.content {
            Sent::Json(ty) if is_json(media) => Body::Json(ty),
            Sent::Empty => Body::Empty,
            Sent::EventStream(_) | Sent::JsonLines(_) => {
                let message = format!(
                    "`{name}` responds with a stream (`{written}`), which progenitor does not \
                     support"
                );
                self.skipped(codes::progenitor::STREAM, message, origin, "a stream");
                return None;
            }
            // Without a schema, progenitor breaks at what it takes for JSON.
            Sent::Bytes if lowercase_essence(written) == "application/json" => {
                Body::Bytes("application/octet-stream")
            }
            Sent::Bytes => Body::Bytes(written),
            Sent::Json(_)
            | Sent::Text(_)
            | Sent::Form { .. }
            | Sent::Xml { .. }
            | Sent::Multipart(_) => {
                let message = format!("`{name}` returns `{written}` as undecoded bytes");
                self.unsupported(
                    codes::progenitor::BYTES,
                    message,
                    origin,
                    "not `application/json`",
                );
                Body::Bytes(written)
            }
        })
    }

    /// Skips an operation because of a type that progenitor cannot express.
    pub(super) fn skip_for_type<T>(
        &mut self,
        operation: &Operation,
        place: &Place<'_>,
        UnsupportedType(why): UnsupportedType,
    ) -> Option<T> {
        let message =
            format!("progenitor cannot express a type that `{}` uses", operation.names.wire);
        self.skipped(codes::progenitor::TYPE, message, place.origin, &why);
        None
    }
}

pub(super) fn is_json(media: &Media) -> bool {
    matches!(media.content, Sent::Json(_))
        && lowercase_essence(&media.media_type) == "application/json"
}

/// Streams of bytes are the same type to progenitor, whatever their media type.
fn same(one: Body<'_>, other: Body<'_>) -> bool {
    match (one, other) {
        (Body::Json(one), Body::Json(other)) => one == other,
        (Body::Bytes(_), Body::Bytes(_)) | (Body::Empty, Body::Empty) => true,
        _ => false,
    }
}

pub(super) fn json(schema: ReferenceOr<Schema>) -> Content {
    let media = MediaType { schema: Some(schema), ..MediaType::default() };
    iter::once(("application/json".to_owned(), media)).collect()
}
