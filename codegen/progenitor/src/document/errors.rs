//! The error responses of an operation. progenitor allows one type for all of them.

use std::iter;

use counterpart_core::media_type::lowercase_essence;
use counterpart_diagnostic::codes;
use counterpart_model::{
    Content as Sent, ErrorCase, ErrorKind, Media, Method, Operation, Problem, Status, Type,
};
use openapiv3::{Content, MediaType, ReferenceOr, StatusCode};

use super::answers::{is_json, json};
use super::schemas::Schemas;

/// The body of an error response, as far as progenitor can tell them apart.
#[derive(Clone, Copy)]
pub(super) enum ErrorBody<'a> {
    Problem(&'a Problem),
    Json(&'a Type),
    /// A body that is not JSON, with its media type.
    Other(&'a str),
    Empty,
}

impl<'a> Schemas<'a> {
    /// Adds the error responses. If all of them have a JSON body, one schema covers `4XX` and
    /// `5XX`. Otherwise each status is listed, because progenitor must not try to read a body where
    /// there is none. `None` if no common type exists.
    pub(super) fn failures(
        &mut self,
        operation: &'a Operation,
        answers: &mut openapiv3::Responses,
    ) -> Option<()> {
        let cases: Vec<(&ErrorCase, ErrorBody<'a>)> = operation
            .errors
            .iter()
            .map(|case| (case, self.error_body(operation, &case.kind)))
            .collect();
        let typed: Vec<ErrorBody<'a>> =
            cases.iter().map(|(_, body)| *body).filter(is_typed).collect();
        let (content, statuses) = if typed.is_empty() {
            (self.untyped(operation, &cases), BOTH.to_vec())
        } else {
            let schema = self.error_schema(operation, &typed)?;
            for case in &operation.errors {
                let others = self.media_types(&case.kind);
                self.error_media.extend(others);
            }
            (json(schema), self.typed_statuses(operation, &cases))
        };
        if cases.is_empty() {
            return Some(());
        }
        for status in statuses {
            let description = "Any error that the operation documents.".to_owned();
            let answer =
                openapiv3::Response { description, content: content.clone(), ..Default::default() };
            answers.responses.insert(status, ReferenceOr::Item(answer));
        }
        Some(())
    }

    fn error_body(&self, operation: &Operation, kind: &'a ErrorKind) -> ErrorBody<'a> {
        match kind {
            _ if operation.method == Method::Head => ErrorBody::Empty,
            ErrorKind::Coded(id) => {
                let problem = self.contract.problems.get(id.0 as usize);
                problem.map_or(ErrorBody::Empty, ErrorBody::Problem)
            }
            ErrorKind::Codeless { media, .. } => {
                let json = |media: &'a Media| match &media.content {
                    Sent::Json(ty)
                        if is_json(media)
                            || lowercase_essence(&media.media_type).ends_with("+json") =>
                    {
                        Some(ty)
                    }
                    _ => None,
                };
                match (media.iter().find_map(json), media.first()) {
                    (Some(ty), _) => ErrorBody::Json(ty),
                    (None, Some(media)) if media.content != Sent::Empty => {
                        ErrorBody::Other(&media.media_type)
                    }
                    (None, _) => ErrorBody::Empty,
                }
            }
            ErrorKind::Bare { .. } => ErrorBody::Empty,
        }
    }

    /// The media types of errors that progenitor does not list in `Accept`.
    fn media_types(&self, kind: &'a ErrorKind) -> Vec<&'a str> {
        let all: Vec<&str> = match kind {
            ErrorKind::Coded(id) => {
                let problem = self.contract.problems.get(id.0 as usize);
                problem.map(|problem| problem.media_type.as_str()).into_iter().collect()
            }
            ErrorKind::Codeless { media, .. } => {
                media.iter().map(|media| media.media_type.as_str()).collect()
            }
            ErrorKind::Bare { .. } => Vec::new(),
        };
        if all.iter().any(|media_type| lowercase_essence(media_type) == "application/json") {
            Vec::new()
        } else {
            all
        }
    }

    /// Reports that progenitor sends `Accept: application/json` although errors have a more
    /// specific media type.
    pub(super) fn accepted(&mut self) {
        if self.error_media.is_empty() {
            return;
        }
        let types: Vec<&str> = self.error_media.iter().copied().collect();
        let message = format!(
            "progenitor's client sends `Accept: application/json`, but errors are `{}`",
            types.join("`, `")
        );
        self.unsupported(
            codes::progenitor::ACCEPT,
            message,
            &self.contract.origin,
            "this contract",
        );
    }

    /// None of the errors has a JSON body: the common type is bytes, or nothing.
    fn untyped(&mut self, operation: &Operation, cases: &[(&ErrorCase, ErrorBody<'_>)]) -> Content {
        let mut content = Content::new();
        for (case, body) in cases {
            if let ErrorBody::Other(media_type) = body {
                let message = format!(
                    "an error from `{}` is returned as undecoded bytes (`{media_type}`)",
                    operation.names.wire
                );
                self.unsupported(codes::progenitor::BYTES, message, &case.origin, "not JSON");
                let called = if lowercase_essence(media_type) == "application/json" {
                    "application/octet-stream"
                } else {
                    media_type
                };
                content = iter::once((called.to_owned(), MediaType::default())).collect();
            }
        }
        content
    }

    fn typed_statuses(
        &mut self,
        operation: &Operation,
        cases: &[(&ErrorCase, ErrorBody<'_>)],
    ) -> Vec<StatusCode> {
        let without = || cases.iter().filter(|(_, body)| !is_typed(body));
        let with: Vec<Status> =
            cases.iter().filter(|(_, body)| is_typed(body)).map(|(case, _)| case.status).collect();
        let exact: Option<Vec<StatusCode>> = with.iter().copied().map(exactly).collect();
        let own = exact.filter(|_| without().next().is_some());
        for (case, _) in without() {
            let name = &operation.names.wire;
            let variant = &case.rust;
            let (code, how) = match &own {
                Some(_) => (codes::progenitor::STATUS, "an unexpected response"),
                None => (codes::progenitor::ERROR_BODIES, "an invalid payload"),
            };
            let message = format!("error `{variant}` of `{name}` is returned as {how}");
            self.unsupported(code, message, &case.origin, "has no JSON body");
        }
        let mut statuses = own.unwrap_or_else(|| BOTH.to_vec());
        statuses.sort();
        statuses.dedup();
        statuses
    }
}

const BOTH: [StatusCode; 2] = [StatusCode::Range(4), StatusCode::Range(5)];

fn is_typed(body: &ErrorBody<'_>) -> bool {
    matches!(body, ErrorBody::Problem(_) | ErrorBody::Json(_))
}

fn exactly(status: Status) -> Option<StatusCode> {
    match status {
        Status::Exact(status) if (400..=599).contains(&status) => Some(StatusCode::Code(status)),
        Status::Exact(_) | Status::Range(_) | Status::Default => None,
    }
}
