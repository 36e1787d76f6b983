//! Compares a response with those that the contract declares for an operation.

use counterpart_core::media_type::lowercase_essence;
use counterpart_model::{
    Content, Contract, ErrorKind, HeaderField, Kind, Media, Method, Operation, Presence, Problem,
    Status, Type, Types,
};
use counterpart_values::bodies::{Faults, WrongPart, check_json, check_problem};
use counterpart_values::fault::{Fault, Rule};
use itertools::Itertools;

use crate::Validator;
use crate::client::Response;
use crate::content_coding::is_undecodable;
use crate::envelope::Misfit;
use crate::id::Key;
use crate::listing::listed;
use crate::wire::is_valid_text;

/// A difference between a response and the contract.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mismatch {
    /// The same for all responses with the same cause.
    pub cause: String,
    /// A sentence without its full stop.
    pub message: String,
    /// Whether the contract forbids the response. Otherwise it only says nothing about a part of
    /// it.
    pub is_forbidden: bool,
}

/// A mismatch with its key, for which the public type has no field.
pub(crate) struct KeyedMismatch {
    pub(crate) key: Box<Key>,
    pub(crate) mismatch: Mismatch,
    /// `None` unless the mismatch is in a part of a JSON body.
    pub(crate) part: Option<Box<WrongPart>>,
}

impl KeyedMismatch {
    fn new(key: Key, cause: String, message: String) -> Self {
        let mismatch = Mismatch { cause, message, is_forbidden: true };
        Self { key: Box::new(key), mismatch, part: None }
    }

    /// The warning about a body that isn't the declared object.
    pub(crate) fn of_misfit(status: u16, misfit: &Misfit) -> Self {
        let message = format!("the {status} response is {}", misfit.description());
        let mut warning = Self::new(Key::Misfit(status), format!("misfit {status}"), message);
        warning.mismatch.is_forbidden = false;
        warning
    }
}

/// A response that the contract declares.
struct Declared<'c> {
    status: Status,
    headers: &'c [HeaderField],
    body: Body<'c>,
}

enum Body<'c> {
    /// Empty if the document declares no body.
    Media(&'c [Media]),
    Problem(&'c Problem),
}

/// Checks status, header fields, media type and body of a response.
///
/// The validator has to be one for [`Side::Response`](crate::Side::Response).
pub fn check_response(
    contract: &Contract,
    validator: &Validator<'_>,
    operation: &Operation,
    response: &Response,
) -> Result<(), Mismatch> {
    let mut first = None;
    for candidate in candidates(contract, operation, response).map_err(|one| one.mismatch)? {
        let mut mismatches = check_headers(&contract.types, &candidate, response)
            .into_iter()
            .chain(check_body(validator, operation, &candidate, response));
        let Some(one) = mismatches.next() else { return Ok(()) };
        first = first.or(Some(one.mismatch));
    }
    first.map_or(Ok(()), Err)
}

/// The result of [`compare`].
#[derive(Default)]
pub(crate) struct Comparison<'c> {
    /// The declared status or range that covers the response.
    pub(crate) status: Option<Status>,
    /// The declared error whose code the response has.
    pub(crate) problem: Option<&'c Problem>,
    pub(crate) mismatches: Vec<KeyedMismatch>,
}

/// Like [`check_response`], but also checks the values of header fields and of text bodies, and
/// goes on after a mismatch.
pub(crate) fn compare<'c>(
    contract: &'c Contract,
    validator: &Validator<'_>,
    operation: &'c Operation,
    response: &Response,
) -> Comparison<'c> {
    let candidates = match candidates(contract, operation, response) {
        Ok(candidates) => candidates,
        Err(mismatch) => return Comparison { mismatches: vec![mismatch], ..Comparison::default() },
    };
    let has_code = |problem: &&Problem| {
        response.json().is_some_and(|body| {
            body.get(&problem.discriminator).is_some_and(|code| *code == *problem.code)
        })
    };
    let comparisons = candidates.iter().map(|candidate| {
        let mut body = check_body(validator, operation, candidate, response);
        if body.is_empty() {
            body.extend(check_text(validator, operation, candidate, response));
        }
        let values = candidate
            .headers
            .iter()
            .filter_map(|field| check_header_value(validator, field, response));
        let mismatches = check_headers(&contract.types, candidate, response)
            .into_iter()
            .chain(values)
            .chain(body)
            .collect();
        let problem = if let Body::Problem(problem) = candidate.body {
            Some(problem).filter(has_code)
        } else {
            None
        };
        Comparison { status: Some(candidate.status), problem, mismatches }
    });
    // The error with the response's code explains a mismatch best.
    let distance = |one: &Comparison<'_>| (!one.mismatches.is_empty(), one.problem.is_none());
    comparisons.min_by_key(distance).unwrap_or_default()
}

/// Checks whether a JSON body is something other than the declared object.
pub(crate) fn find_misfit(
    contract: &Contract,
    validator: &Validator<'_>,
    operation: &Operation,
    response: &Response,
) -> Option<Misfit> {
    Misfit::find(validator, json_type(contract, operation, response)?, &response.json()?)
}

/// Returns the type that the contract declares for a response, if that's JSON.
pub(crate) fn json_type<'c>(
    contract: &'c Contract,
    operation: &'c Operation,
    response: &Response,
) -> Option<&'c Type> {
    let media_type = response.header("content-type")?;
    let declared = candidates(contract, operation, response).ok()?;
    let Body::Media(media) = declared.first()?.body else { return None };
    let found = media.iter().find(|media| is_in_range(media_type, &media.media_type))?;
    let Content::Json(ty) = &found.content else { return None };
    Some(ty)
}

/// Returns true if the contract has a body for the status and the media type of a response.
pub(crate) fn declares_media_type(
    contract: &Contract,
    operation: &Operation,
    response: &Response,
) -> bool {
    let found = response.header("content-type").unwrap_or_default();
    candidates(contract, operation, response).unwrap_or_default().iter().any(|declared| {
        match declared.body {
            Body::Media(media) => media.iter().any(|media| is_in_range(found, &media.media_type)),
            Body::Problem(problem) => is_in_range(found, &problem.media_type),
        }
    })
}

/// The declared responses for the status of a response.
fn candidates<'c>(
    contract: &'c Contract,
    operation: &'c Operation,
    response: &Response,
) -> Result<Vec<Declared<'c>>, KeyedMismatch> {
    let mut declared = declared(contract, operation);
    let status = response.status;
    let range = Status::Range(u8::try_from(status / 100).unwrap_or_default());
    let is_declared = |wanted: &Status| declared.iter().any(|one| one.status == *wanted);
    let Some(closest) =
        [Status::Exact(status), range, Status::Default].into_iter().find(is_declared)
    else {
        let message = format!(
            "status {status} is not declared; the document declares {}",
            statuses(&declared)
        );
        return Err(KeyedMismatch::new(
            Key::UndeclaredStatus(status),
            format!("status {status}"),
            message,
        ));
    };
    declared.retain(|one| one.status == closest);
    Ok(declared)
}

fn declared<'c>(contract: &'c Contract, operation: &'c Operation) -> Vec<Declared<'c>> {
    let responses = operation.responses.iter();
    let responses = responses.map(|one| Declared {
        status: one.status,
        headers: &one.headers,
        body: Body::Media(&one.media),
    });
    let errors = operation.errors.iter().filter_map(|case| {
        let (headers, body) = match &case.kind {
            ErrorKind::Coded(id) => {
                let problem = contract.problems.get(id.0 as usize)?;
                (&problem.headers, Body::Problem(problem))
            }
            ErrorKind::Codeless { headers, media, .. } => (headers, Body::Media(media)),
            ErrorKind::Bare { headers } => (headers, Body::Media(&[])),
        };
        Some(Declared { status: case.status, headers, body })
    });
    responses.chain(errors).collect()
}

/// `200, 404 and 5XX`
fn statuses(declared: &[Declared<'_>]) -> String {
    let names: Vec<String> = declared.iter().map(|one| one.status.key()).unique().collect();
    if names.is_empty() { "no responses".to_owned() } else { listed(&names) }
}

fn check_headers(
    types: &Types,
    declared: &Declared<'_>,
    response: &Response,
) -> Option<KeyedMismatch> {
    let status = response.status;
    let field = declared.headers.iter().find(|field| {
        field.presence == Presence::Required
            && !field.is_null_if_missing(types)
            && response.header(&field.name.wire.to_lowercase()).is_none()
    })?;

    let message = format!("the {status} response is missing the `{}` header", field.name.wire);
    Some(KeyedMismatch::new(
        Key::MissingHeader { status, name: field.name.wire.clone() },
        format!("header {status} {}", field.name.wire),
        message,
    ))
}

fn check_header_value(
    validator: &Validator<'_>,
    field: &HeaderField,
    response: &Response,
) -> Option<KeyedMismatch> {
    let name = &field.name.wire;
    let status = response.status;
    let text = response.header(&name.to_lowercase())?;
    if matches!(field.kind, Kind::Object(..) | Kind::Either(_))
        || is_valid_text(validator, &field.ty, text)
    {
        return None;
    }
    // The value is not shown, because it may be a session cookie.
    let message = format!("in the {status} response, the `{name}` header doesn't match its schema");
    Some(KeyedMismatch::new(
        Key::InvalidHeader { status, name: name.clone() },
        format!("header value {status} {name}"),
        message,
    ))
}

fn check_text(
    validator: &Validator<'_>,
    operation: &Operation,
    declared: &Declared<'_>,
    response: &Response,
) -> Option<KeyedMismatch> {
    let is_readable = has_body(operation, response) && !is_undecodable(response);
    let (Body::Media(media), true) = (&declared.body, is_readable) else { return None };
    let media_type = response.header("content-type").unwrap_or_default();
    let found = media.iter().find(|media| is_in_range(media_type, &media.media_type))?;
    let Content::Text(ty) = &found.content else { return None };
    let text = String::from_utf8_lossy(&response.body);
    if is_valid_text(validator, ty, &text) || is_valid_text(validator, ty, text.trim_end()) {
        return None;
    }
    let message =
        format!("in the {} response, the text body doesn't match its schema", response.status);
    Some(KeyedMismatch::new(
        Key::InvalidText(response.status),
        format!("body {} ", response.status),
        message,
    ))
}

pub(crate) fn has_body(operation: &Operation, response: &Response) -> bool {
    operation.method != Method::Head && !matches!(response.status, 100..=199 | 204 | 304)
}

fn check_body(
    validator: &Validator<'_>,
    operation: &Operation,
    declared: &Declared<'_>,
    response: &Response,
) -> Vec<KeyedMismatch> {
    let status = response.status;
    if !has_body(operation, response) || is_undecodable(response) {
        return Vec::new();
    }
    let media_type = response.header("content-type").unwrap_or_default();
    let faults = match &declared.body {
        Body::Media([]) if response.body.is_empty() => return Vec::new(),
        // A generated server explains a rejection even if its status is declared without content.
        Body::Media([])
            if matches!(status, 400 | 422)
                && is_in_range(media_type, "application/problem+json") =>
        {
            return Vec::new();
        }
        Body::Media([]) => {
            let message =
                format!("the {status} response has a body, but the document doesn't declare one");
            let cause = format!("no body {status}");
            let mut warning = KeyedMismatch::new(Key::UndeclaredBody(status), cause, message);
            warning.mismatch.is_forbidden = false;
            return vec![warning];
        }
        Body::Media(media) => {
            let Some(found) = media.iter().find(|media| is_in_range(media_type, &media.media_type))
            else {
                let known = media.iter().map(|media| &media.media_type).join(" and ");
                return vec![other_media_type(status, media_type, &known)];
            };
            check_content(validator, &found.content, &response.body)
        }
        Body::Problem(problem) if !is_in_range(media_type, &problem.media_type) => {
            return vec![other_media_type(status, media_type, &problem.media_type)];
        }
        Body::Problem(problem) => check_problem(validator, problem, &response.body),
    };
    let mismatch = |(fault, part): (Fault, Option<WrongPart>)| {
        let violation = fault.violation();
        let place = violation.pointer.replace(|c: char| c.is_ascii_digit(), "");
        let mismatch = KeyedMismatch::new(
            Key::InvalidBody(status, fault),
            format!("body {status} {place}"),
            format!("in the {status} response, {violation}"),
        );
        KeyedMismatch { part: part.map(Box::new), ..mismatch }
    };
    faults.into_iter().map(mismatch).collect()
}

fn other_media_type(status: u16, found: &str, known: &str) -> KeyedMismatch {
    let key = Key::MediaType { status, found: found.to_owned() };
    let found = if found.is_empty() {
        "no Content-Type".to_owned()
    } else {
        format!("media type `{found}`")
    };
    let message = format!("the {status} response has {found}; the document declares `{known}`");
    KeyedMismatch::new(key, format!("media type {status}"), message)
}

/// Whether a media type is covered by one of the document, which may be a range such as `image/*`.
/// Parameters such as `charset` make no difference.
pub(crate) fn is_in_range(found: &str, declared: &str) -> bool {
    let found = lowercase_essence(found);
    let declared = lowercase_essence(declared);
    match declared.strip_suffix('*') {
        Some("*/") => true,
        Some(prefix) => found.starts_with(prefix),
        None => found == declared,
    }
}

fn check_content(validator: &Validator<'_>, content: &Content, body: &[u8]) -> Faults {
    match content {
        Content::Json(ty) => check_json(validator, ty, body),
        Content::JsonLines(ty) => {
            let lines = body
                .split(|byte| *byte == b'\n')
                .map(<[u8]>::trim_ascii)
                .filter(|line| !line.is_empty());
            lines.flat_map(|line| check_json(validator, ty, line)).collect()
        }
        Content::Text(_) if std::str::from_utf8(body).is_err() => {
            vec![(Fault::new(Rule::Utf8), None)]
        }
        // Text can be a number or an enumeration, whose conversion is not checked here.
        Content::Text(_)
        | Content::Form { .. }
        | Content::Xml { .. }
        | Content::Multipart(_)
        | Content::Bytes
        | Content::EventStream(_)
        | Content::Empty => Vec::new(),
    }
}
