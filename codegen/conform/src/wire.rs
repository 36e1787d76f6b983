//! Writes values as a path, a query, header fields and a body, and reads values from text.

use counterpart_model::{
    Content, Field, Media, Parameter, ParameterStyle, Part, PathPart, Place, Type,
};
use counterpart_values::json::scalar;
use counterpart_values::resources::{fits_in_path, percent_encoded};
use serde_json::Value;

use crate::Validator;
use crate::client::Request;
use crate::draft::{Carrier, Draft};

const BOUNDARY: &str = "counterpart-4f1b7c9e2d";

/// Writes a request. Returns `None` if a value cannot be written, or if the server could read
/// another one.
pub(crate) fn request(draft: &Draft<'_>) -> Option<Request> {
    let operation = draft.layout.operation;
    let mut request = Request::new(operation.method.as_str(), path(draft)?);
    let mut query = operation.path.query.clone();
    let mut cookies = Vec::new();
    let mut parts = String::new();
    for (input, value) in draft.present() {
        let name = input.name;
        match input.carrier {
            Carrier::Parameter(parameter) => match parameter.place {
                Place::Path => {}
                Place::Query => query.extend(pairs(name, &parameter.style, value)?),
                Place::Header => request.headers.push((name.to_owned(), header(parameter, value)?)),
                Place::Cookie => cookies.push(format!("{name}={}", cookie(parameter, value)?)),
            },
            Carrier::Part(part) => parts += &part_text(part, value)?,
            Carrier::Body(media) => {
                request.headers.push(("Content-Type".to_owned(), concrete(&media.media_type)));
                request.body =
                    Some(content_text(&media.media_type, &media.content, value)?.into_bytes());
            }
        }
    }
    if !cookies.is_empty() {
        request.headers.push(("Cookie".to_owned(), cookies.join("; ")));
    }
    // A multipart body cannot be empty, and a request without its required body would be invalid.
    if parts.is_empty() && draft.layout.needs_any_part() {
        return None;
    }
    if let Some(Media { media_type, .. }) = draft.layout.media.filter(|_| !parts.is_empty()) {
        let essence = media_type.split(';').next().unwrap_or_default().replace('*', "form-data");
        request
            .headers
            .push(("Content-Type".to_owned(), format!("{essence}; boundary={BOUNDARY}")));
        request.body = Some(format!("{parts}--{BOUNDARY}--\r\n").into_bytes());
    }
    query.iter().for_each(|(name, value)| add_to_query(&mut request, name, value));
    Some(request)
}

pub(crate) fn add_to_query(request: &mut Request, name: &str, value: &str) {
    let separator = if request.path.contains('?') { '&' } else { '?' };
    request.path += &format!("{separator}{}={}", percent_encoded(name), percent_encoded(value));
}

pub(crate) fn repeat_in_query(request: &mut Request, name: &str) {
    let Some((_, query)) = request.path.split_once('?') else { return };
    let start = format!("{}=", percent_encoded(name));
    if let Some(pair) = query.split('&').find(|pair| pair.starts_with(&start)) {
        request.path = format!("{}&{pair}", request.path);
    }
}

pub(crate) fn remove_from_query(request: &mut Request, name: &str) {
    let Some((path, query)) = request.path.split_once('?') else { return };
    let start = format!("{}=", percent_encoded(name));
    let kept: Vec<&str> = query.split('&').filter(|pair| !pair.starts_with(&start)).collect();
    request.path =
        if kept.is_empty() { path.to_owned() } else { format!("{path}?{}", kept.join("&")) };
}

/// The path without the query.
pub(crate) fn path(draft: &Draft<'_>) -> Option<String> {
    let mut path = String::new();
    let mut inputs = draft.layout.path.iter();
    for segment in &draft.layout.operation.path.segments {
        path.push('/');
        for part in &segment.parts {
            match part {
                PathPart::Literal(text) => path += text,
                PathPart::Parameter(_) => {
                    let at = *inputs.next()?;
                    let Carrier::Parameter(parameter) = draft.layout.inputs.get(at)?.carrier else {
                        return None;
                    };
                    path += &path_value(parameter, draft.value(at)?, &draft.named_ids)?;
                }
            }
        }
    }
    Some(path)
}

fn path_value(parameter: &Parameter, value: &Value, named_ids: &[Value]) -> Option<String> {
    let name = &parameter.name.wire;
    let is_object = value.is_object();
    let (prefix, separator, explode) = match &parameter.style {
        ParameterStyle::Label { explode } => {
            (".".to_owned(), if *explode { "." } else { "," }.to_owned(), *explode)
        }
        ParameterStyle::Matrix { explode: true } if is_object => {
            (";".to_owned(), ";".to_owned(), true)
        }
        ParameterStyle::Matrix { explode: true } => {
            (format!(";{name}="), format!(";{name}="), true)
        }
        ParameterStyle::Matrix { explode: false } => (format!(";{name}="), ",".to_owned(), false),
        ParameterStyle::Content(_) => {
            return Some(percent_encoded(&joined(&parameter.style, value)?));
        }
        style => (
            String::new(),
            ",".to_owned(),
            matches!(style, ParameterStyle::Simple { explode: true }),
        ),
    };
    let texts = flattened(value, &separator)?;
    let is_named = named_ids.contains(value);
    let fits = |text: &String| fits_in_path(text) || (is_named && fits_as_segments(text));
    let slash = if parameter.allow_reserved { "/" } else { "%2F" };
    let encode = |text: &String| percent_encoded(text).replace("%2F", slash);
    let encoded: Vec<String> = texts.iter().map(encode).collect();
    texts.iter().all(fits).then(|| prefix + &join(&encoded, &separator, explode && is_object))
}

/// Returns true if a text stays below its parent even if a server splits it at its slashes.
fn fits_as_segments(text: &str) -> bool {
    text.trim_matches('/').split('/').all(fits_in_path)
}

/// The names and values of a parameter in a query, or of a field in a form.
fn pairs(name: &str, style: &ParameterStyle, value: &Value) -> Option<Vec<(String, String)>> {
    let pairs: Option<Vec<_>> = match (style, value) {
        (ParameterStyle::Form { explode: true }, Value::Array(items)) => {
            items.iter().map(|item| Some((name.to_owned(), scalar(item)?))).collect()
        }
        (ParameterStyle::Form { explode: true }, Value::Object(members)) => {
            members.iter().map(|(name, value)| Some((name.clone(), scalar(value)?))).collect()
        }
        (ParameterStyle::DeepObject, Value::Object(members)) => members
            .iter()
            .map(|(member, value)| Some((format!("{name}[{member}]"), scalar(value)?)))
            .collect(),
        _ => Some(vec![(name.to_owned(), joined(style, value)?)]),
    };
    pairs.filter(|pairs| !pairs.is_empty())
}

/// A value as one text.
fn joined(style: &ParameterStyle, value: &Value) -> Option<String> {
    let separator = match style {
        ParameterStyle::Content(media) => {
            return content_text(&media.media_type, &media.content, value);
        }
        ParameterStyle::Simple { .. }
        | ParameterStyle::Form { .. }
        | ParameterStyle::Cookie { .. } => ",",
        ParameterStyle::SpaceDelimited => " ",
        ParameterStyle::PipeDelimited => "|",
        ParameterStyle::Label { .. }
        | ParameterStyle::Matrix { .. }
        | ParameterStyle::DeepObject => return None,
    };
    let as_pairs = matches!(style, ParameterStyle::Simple { explode: true }) && value.is_object();
    Some(join(&flattened(value, separator)?, separator, as_pairs))
}

/// A scalar, the items of an array, or the names and values of an object.
fn flattened(value: &Value, separator: &str) -> Option<Vec<String>> {
    let texts: Vec<String> = match value {
        Value::Array(items) => items.iter().map(scalar).collect::<Option<_>>()?,
        Value::Object(members) => members
            .iter()
            .flat_map(|(name, value)| [Some(name.clone()), scalar(value)])
            .collect::<Option<_>>()?,
        other => return Some(vec![scalar(other)?]),
    };
    let is_clear =
        !texts.is_empty() && texts.iter().all(|text| !text.is_empty() && !text.contains(separator));
    is_clear.then_some(texts)
}

fn join(texts: &[String], separator: &str, as_pairs: bool) -> String {
    let groups = texts.chunks(if as_pairs { 2 } else { 1 });
    groups.map(|group| group.join("=")).collect::<Vec<_>>().join(separator)
}

fn header(parameter: &Parameter, value: &Value) -> Option<String> {
    let fits = |text: &String| {
        text.trim() == text && text.chars().all(|c| c == ' ' || c.is_ascii_graphic())
    };
    joined(&parameter.style, value).filter(|text| !text.is_empty()).filter(fits)
}

/// Only some servers decode cookies, so values that need encoding are not sent.
fn cookie(parameter: &Parameter, value: &Value) -> Option<String> {
    header(parameter, value).filter(|text| !text.contains([' ', '"', ';', '\\', '%', '+']))
}

fn content_text(media_type: &str, content: &Content, value: &Value) -> Option<String> {
    match content {
        Content::Json(_) => Some(value.to_string()),
        Content::JsonLines(_) => {
            let start = if media_type.contains("json-seq") { "\u{1e}" } else { "" };
            let lines: Vec<String> =
                value.as_array()?.iter().map(|item| format!("{start}{item}\n")).collect();
            Some(lines.concat())
        }
        Content::Form { fields, .. } => form_text(fields, value),
        _ => scalar(value),
    }
}

fn form_text(fields: &[Field], value: &Value) -> Option<String> {
    let mut texts = Vec::new();
    for (name, value) in value.as_object()? {
        let style = fields.iter().find(|field| field.wire == *name).map(|field| &field.style);
        for (name, text) in
            pairs(name, style.unwrap_or(&ParameterStyle::Form { explode: true }), value)?
        {
            texts.push(format!("{}={}", percent_encoded(&name), percent_encoded(&text)));
        }
    }
    Some(texts.join("&"))
}

fn part_text(part: &Part, value: &Value) -> Option<String> {
    let name = part.name.wire.replace('"', "%22").replace(['\r', '\n'], "");
    let media_type = concrete(part.media_type.split(',').next().unwrap_or_default().trim());
    let file = if matches!(part.content, Content::Bytes | Content::Empty) {
        "; filename=\"file\""
    } else {
        ""
    };
    // Browsers send no media type for text fields, and some servers take a part that has one for a
    // file.
    let is_field = file.is_empty() && media_type == "text/plain";
    let field = if is_field { String::new() } else { format!("Content-Type: {media_type}\r\n") };
    let values = if part.repeated {
        value.as_array().filter(|items| !items.is_empty())?.as_slice()
    } else {
        std::slice::from_ref(value)
    };
    let write = |value: &Value| {
        let text = content_text(&media_type, &part.content, value)?;
        Some(format!(
            "--{BOUNDARY}\r\nContent-Disposition: form-data; name=\"{name}\"{file}\r\n{field}\r\n{text}\r\n"
        ))
    };
    values.iter().map(write).collect()
}

/// A media type for a range such as `image/*`.
fn concrete(media_type: &str) -> String {
    let chosen = match media_type {
        "image/*" => "image/png",
        "text/*" => "text/plain",
        "audio/*" => "audio/mpeg",
        "video/*" => "video/mp4",
        range if range.contains("*+json") => "application/json",
        range if range.contains('*') => "application/octet-stream",
        exact => exact,
    };
    chosen.to_owned()
}

/// The valid value that a text means, if there is one.
pub(crate) fn typed(validator: &Validator<'_>, ty: &Type, text: &str) -> Option<Value> {
    let items =
        |read: fn(&str) -> Value| text.split(',').map(|item| read(item.trim())).collect::<Value>();
    let readings = [text.into(), parsed(text), items(|item| item.into()), items(parsed)];
    readings.into_iter().find(|value| validator.check(ty, value).is_ok())
}

pub(crate) fn is_valid_text(validator: &Validator<'_>, ty: &Type, text: &str) -> bool {
    typed(validator, ty, text).is_some()
}

fn parsed(text: &str) -> Value {
    serde_json::from_str(text).unwrap_or_else(|_| text.into())
}

/// Whether a server can read an invalid value as a valid one, after it was written as text.
pub(crate) fn has_valid_reading(
    validator: &Validator<'_>,
    ty: &Type,
    value: &Value,
    pointer: &str,
) -> bool {
    let Some(text) = value.pointer(pointer).and_then(scalar) else { return false };
    let readings = [
        text.as_str().into(),
        parsed(&text),
        vec![text.as_str()].into(),
        vec![parsed(&text)].into(),
    ];
    readings.into_iter().any(|reading: Value| {
        let mut whole = value.clone();
        whole.pointer_mut(pointer).map(|part| *part = reading).is_some()
            && validator.check(ty, &whole).is_ok()
    })
}
