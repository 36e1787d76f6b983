//! Requests as JSON values, before they are written as a path, header fields and a body.

use counterpart_model::{Content, Media, Operation, Parameter, ParameterStyle, PathPart, Place};
use serde_json::Value;

use super::client::Request;

/// The values of a request.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Draft {
    /// In the order of the operation's parameters. `None` for those that are omitted.
    pub(super) parameters: Vec<Option<Value>>,
    pub(super) body: Option<Value>,
}

/// The media type in which request bodies are sent: JSON if possible. `None` if no media type is supported.
pub(super) fn body_media(operation: &Operation) -> Option<&Media> {
    let media = &operation.body.as_ref()?.media;
    let find = |wanted: fn(&Content) -> bool| media.iter().find(|media| wanted(&media.content));
    find(|content| matches!(content, Content::Json(_)))
        .or_else(|| find(|content| matches!(content, Content::Form { .. } | Content::Text(_) | Content::Bytes)))
}

impl Draft {
    /// Writes the request. Returns `None` if a part of it cannot be written.
    pub(super) fn request(&self, operation: &Operation) -> Option<Request> {
        let mut request = Request::new(operation.method.as_str(), "");
        let mut query: Vec<(String, String)> = operation.path.query.clone();
        let mut cookies = Vec::new();
        for (parameter, value) in operation.parameters.iter().zip(&self.parameters) {
            let Some(value) = value else { continue };
            let name = &parameter.name.wire;
            match parameter.place {
                Place::Path => {}
                Place::Query => query.extend(pairs(parameter, value)?),
                Place::Header => request.headers.push((name.clone(), header_text(joined(parameter, value)?)?)),
                Place::Cookie => cookies.push(format!("{name}={}", percent_encoded(&joined(parameter, value)?))),
            }
        }
        if !cookies.is_empty() {
            request.headers.push(("Cookie".to_owned(), cookies.join("; ")));
        }
        request.path = self.path(operation)?;
        for (at, (name, value)) in query.iter().enumerate() {
            let separator = if at == 0 { '?' } else { '&' };
            request.path += &format!("{separator}{}={}", percent_encoded(name), percent_encoded(value));
        }
        match (&self.body, body_media(operation)) {
            (Some(value), Some(media)) => {
                request.headers.push(("Content-Type".to_owned(), concrete(&media.media_type)));
                request.body = Some(body_text(media, value)?.into_bytes());
            }
            (None, _) => {}
            (Some(_), None) => return None,
        }
        Some(request)
    }

    fn path(&self, operation: &Operation) -> Option<String> {
        let mut path = String::new();
        for segment in &operation.path.segments {
            path.push('/');
            for part in &segment.parts {
                match part {
                    PathPart::Literal(text) => path += text,
                    PathPart::Parameter(name) => {
                        let is_this =
                            |parameter: &Parameter| parameter.place == Place::Path && parameter.name.wire == *name;
                        let at = operation.parameters.iter().position(is_this)?;
                        let text = joined(operation.parameters.get(at)?, self.parameters.get(at)?.as_ref()?)?;
                        // Clients and servers treat these segments as a part of the path's structure.
                        if matches!(text.as_str(), "" | "." | "..") {
                            return None;
                        }
                        path += &percent_encoded(&text);
                    }
                }
            }
        }
        Some(path)
    }
}

/// Returns true if a value can be written in the place and the style of a parameter.
pub(super) fn is_writable(parameter: &Parameter, value: &Value) -> bool {
    match parameter.place {
        Place::Query => pairs(parameter, value).is_some(),
        Place::Header => joined(parameter, value).and_then(header_text).is_some(),
        Place::Path | Place::Cookie => joined(parameter, value).is_some(),
    }
}

/// The parts of a parameter in the query.
fn pairs(parameter: &Parameter, value: &Value) -> Option<Vec<(String, String)>> {
    let name = &parameter.name.wire;
    match (&parameter.style, value) {
        (ParameterStyle::Form { explode: true }, Value::Array(items)) => {
            items.iter().map(|item| Some((name.clone(), scalar(item)?))).collect()
        }
        (ParameterStyle::Form { explode: true }, Value::Object(members)) => {
            members.iter().map(|(name, value)| Some((name.clone(), scalar(value)?))).collect()
        }
        (ParameterStyle::DeepObject, Value::Object(members)) => {
            members.iter().map(|(member, value)| Some((format!("{name}[{member}]"), scalar(value)?))).collect()
        }
        _ => Some(vec![(name.clone(), joined(parameter, value)?)]),
    }
}

/// A parameter as one text.
fn joined(parameter: &Parameter, value: &Value) -> Option<String> {
    let separator = match &parameter.style {
        ParameterStyle::Content(_) => return Some(value.to_string()),
        ParameterStyle::Simple { .. } | ParameterStyle::Form { .. } => ",",
        ParameterStyle::SpaceDelimited => " ",
        ParameterStyle::PipeDelimited => "|",
        ParameterStyle::Label { .. } | ParameterStyle::Matrix { .. } | ParameterStyle::DeepObject => return None,
    };
    let explode = matches!(parameter.style, ParameterStyle::Simple { explode: true });
    match value {
        Value::Array(items) => Some(items.iter().map(scalar).collect::<Option<Vec<_>>>()?.join(separator)),
        Value::Object(members) => {
            let between = if explode { "=" } else { separator };
            let member = |(name, value): (&String, &Value)| Some(format!("{name}{between}{}", scalar(value)?));
            Some(members.iter().map(member).collect::<Option<Vec<_>>>()?.join(separator))
        }
        other => scalar(other),
    }
}

/// A value without structure as text.
fn scalar(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Bool(_) | Value::Number(_) => Some(value.to_string()),
        Value::Null | Value::Array(_) | Value::Object(_) => None,
    }
}

fn header_text(text: String) -> Option<String> {
    let fits = text.trim() == text && text.chars().all(|c| c == ' ' || c.is_ascii_graphic());
    fits.then_some(text)
}

fn body_text(media: &Media, value: &Value) -> Option<String> {
    match &media.content {
        Content::Json(_) => Some(value.to_string()),
        Content::Form { .. } => {
            let mut pairs = Vec::new();
            // A form has no `null`.
            for (name, value) in value.as_object()?.iter().filter(|(_, value)| !value.is_null()) {
                let values = value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
                for value in values {
                    pairs.push(format!("{}={}", percent_encoded(name), percent_encoded(&scalar(value)?)));
                }
            }
            Some(pairs.join("&"))
        }
        _ => scalar(value),
    }
}

/// A media type for a range such as `image/*`.
fn concrete(media_type: &str) -> String {
    if media_type.contains('*') { "application/octet-stream".to_owned() } else { media_type.to_owned() }
}

fn percent_encoded(text: &str) -> String {
    let encode = |byte: u8| match byte {
        b'A'..=b'Z' | b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.' | b'_' | b'~' => char::from(byte).to_string(),
        other => format!("%{other:02X}"),
    };
    text.bytes().map(encode).collect()
}
