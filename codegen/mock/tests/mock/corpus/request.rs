//! Valid requests with the required parts of an operation.

use counterpart_model::{
    ApiKeyPlace, Content, Contract, Media, Operation, Parameter, ParameterStyle, Place, Presence,
    SchemeKind, Shape, Type,
};
use counterpart_values::Sampler;
use serde_json::Value;

type Pairs = Vec<(String, String)>;

/// `None` if the sampler finds no values.
pub(super) fn request(
    base: &str,
    contract: &Contract,
    operation: &Operation,
    seed: u64,
) -> Option<reqwest::Request> {
    let mut sampler = Sampler::new(&contract.types, seed);
    let mut path = operation.path.text.clone();
    let mut query = operation.path.query.clone();
    let mut headers = Pairs::new();
    for parameter in
        operation.parameters.iter().filter(|parameter| parameter.presence == Presence::Required)
    {
        let name = &parameter.name.wire;
        let value = sampler.value(&parameter.ty)?;
        match parameter.place {
            Place::Path => path = path.replace(&format!("{{{name}}}"), &in_path(parameter, &value)),
            Place::Query => query.extend(pairs(name, &parameter.style, &value)),
            Place::Header => headers.push((name.clone(), joined(&parameter.style, &value))),
            Place::Cookie => {
                headers.push((
                    "cookie".to_owned(),
                    format!("{name}={}", encoded(&joined(&parameter.style, &value))),
                ));
            }
        }
    }
    for (id, _) in operation
        .security
        .alternatives
        .first()
        .into_iter()
        .flat_map(|alternative| &alternative.schemes)
    {
        let (list, name, value) = match &contract.schemes[id.0 as usize].kind {
            SchemeKind::Basic => (&mut headers, "authorization", "Basic YTpi".to_owned()),
            SchemeKind::Bearer | SchemeKind::MutualTls => {
                (&mut headers, "authorization", "Bearer a".to_owned())
            }
            SchemeKind::Http(scheme) => (&mut headers, "authorization", format!("{scheme} a")),
            SchemeKind::ApiKey(ApiKeyPlace::Header, name) => {
                (&mut headers, name.as_str(), "a".to_owned())
            }
            SchemeKind::ApiKey(ApiKeyPlace::Query, name) => {
                (&mut query, name.as_str(), "a".to_owned())
            }
            SchemeKind::ApiKey(ApiKeyPlace::Cookie, name) => {
                (&mut headers, "cookie", format!("{name}=a"))
            }
        };
        list.retain(|(own, _)| name == "cookie" || !own.eq_ignore_ascii_case(name));
        list.push((name.to_owned(), value));
    }
    let url = format!("{base}{path}?{}", form(&query)).parse().ok()?;
    let mut request = reqwest::Request::new(operation.method.as_str().parse().ok()?, url);
    if let Some(body) = operation.body.as_ref().filter(|body| body.required) {
        let media = body
            .media
            .iter()
            .find(|media| matches!(media.content, Content::Json(_)))
            .or(body.media.first())?;
        let (media_type, text) = content(&mut sampler, media)?;
        headers.push(("content-type".to_owned(), media_type));
        *request.body_mut() = Some(text.into());
    }
    for (name, value) in headers {
        request.headers_mut().append(name.parse::<http::HeaderName>().ok()?, value.parse().ok()?);
    }
    Some(request)
}

fn content(sampler: &mut Sampler<'_>, media: &Media) -> Option<(String, String)> {
    let text = match &media.content {
        Content::Json(ty) | Content::JsonLines(ty) => sampler.value(ty)?.to_string(),
        Content::Text(ty) => scalar(&sampler.value(ty)?),
        Content::Form { ty, fields, .. } => {
            let style = |name: &str| {
                fields.iter().find(|field| field.wire == name).map(|field| field.style.clone())
            };
            let style = |name: &str| style(name).unwrap_or(ParameterStyle::Form { explode: true });
            let value = required_part(sampler, ty)?;
            form(
                &value
                    .as_object()?
                    .iter()
                    .flat_map(|(name, value)| pairs(name, &style(name), value))
                    .collect(),
            )
        }
        Content::Multipart(parts) => {
            let mut text = String::new();
            for part in parts.iter().filter(|part| part.presence == Presence::Required) {
                let one = Media {
                    media_type: String::new(),
                    rust: String::new(),
                    content: part.content.clone(),
                    ends_with_done: false,
                    has_quoted_strings: false,
                    file_length: counterpart_model::FileLength::default(),
                    refuses_other_parts: false,
                    skipped_parts: Vec::new(),
                };
                let name = &part.name.wire;
                let value = content(sampler, &one)?.1;
                text += &format!(
                    "--cut\r\nContent-Disposition: form-data; name=\"{name}\"\r\n\r\n{value}\r\n"
                );
            }
            let essence = media.media_type.split(';').next()?.replace('*', "mixed");
            return Some((format!("{essence}; boundary=cut"), text + "--cut--\r\n"));
        }
        Content::Bytes => "bytes".to_owned(),
        Content::Empty | Content::EventStream(_) => String::new(),
        Content::Xml { xml, .. } => format!("<{}/>", xml.root.local),
    };
    Some((media.media_type.replace("*/*", "application/json").replace('*', "any"), text))
}

/// An object without its optional properties, many of which a form cannot express.
fn required_part(sampler: &mut Sampler<'_>, ty: &Type) -> Option<Value> {
    let (Type::Named(id) | Type::Boxed(id)) = ty else { return sampler.value(ty) };
    let definition = sampler.validator().types().get(*id);
    let Shape::Object(object) = &definition.shape else { return sampler.value(ty) };
    if !definition.assertions.is_empty() || !object.pins.is_empty() {
        return sampler.value(ty);
    }
    let required: Vec<_> =
        object.members.iter().filter(|member| sampler.validator().requires(member)).collect();
    required
        .iter()
        .map(|member| Some((member.name.wire.clone(), sampler.value(&member.ty)?)))
        .collect()
}

fn in_path(parameter: &Parameter, value: &Value) -> String {
    let text =
        joined(&parameter.style, value).split(',').map(encoded).collect::<Vec<_>>().join(",");
    match parameter.style {
        ParameterStyle::Label { .. } => format!(".{text}"),
        ParameterStyle::Matrix { .. } => format!(";{}={text}", parameter.name.wire),
        _ => text,
    }
}

fn pairs(name: &str, style: &ParameterStyle, value: &Value) -> Pairs {
    let deeper = |key: &str, value| pairs(&format!("{name}[{key}]"), style, value);
    match (style, value) {
        (_, Value::Null) => Vec::new(),
        (ParameterStyle::DeepObject, Value::Object(members)) => {
            members.iter().flat_map(|(key, value)| deeper(key, value)).collect()
        }
        (ParameterStyle::DeepObject, Value::Array(items)) => items
            .iter()
            .enumerate()
            .flat_map(|(index, item)| deeper(&index.to_string(), item))
            .collect(),
        (ParameterStyle::Form { explode: true }, Value::Array(items)) => {
            items.iter().map(|item| (name.to_owned(), scalar(item))).collect()
        }
        (ParameterStyle::Form { explode: true }, Value::Object(members)) => {
            members.iter().map(|(name, value)| (name.clone(), scalar(value))).collect()
        }
        _ => vec![(name.to_owned(), joined(style, value))],
    }
}

fn joined(style: &ParameterStyle, value: &Value) -> String {
    let separator = match style {
        ParameterStyle::Content(media) if matches!(media.content, Content::Json(_)) => {
            return value.to_string();
        }
        ParameterStyle::SpaceDelimited => " ",
        ParameterStyle::PipeDelimited => "|",
        _ => ",",
    };
    match value {
        Value::Array(items) => items.iter().map(scalar).collect::<Vec<_>>().join(separator),
        Value::Object(members) => members
            .iter()
            .flat_map(|(name, value)| [name.clone(), scalar(value)])
            .collect::<Vec<_>>()
            .join(separator),
        other => scalar(other),
    }
}

fn scalar(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

fn encoded(text: &str) -> String {
    form_urlencoded::byte_serialize(text.as_bytes()).collect::<String>().replace('+', "%20")
}

fn form(pairs: &Pairs) -> String {
    form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish().replace("%2C", ",")
}
