//! Replaces the problem codes of `x-counterpart` with standard responses and schemas.

use super::bundle::{Bundle, add, to_component};
use super::json::{entry, get, object, string};
use crate::lower::path;
use crate::lower::x_counterpart::{CodeEntry, Registry};
use counterpart_document::load::place::ADDITIONAL_OPERATIONS;
use counterpart_document::load::place::{Kind, Place};
use counterpart_document::load::{Node, Version};
use counterpart_model::{
    Contract, ErrorKind, Literal, MemberSource, Method, Operation, Presence, Problem,
};

pub(super) struct Source<'s, 'a> {
    pub(super) registry: &'s Registry<'a>,
    pub(super) contract: &'s Contract,
    pub(super) version: Version,
    /// See [`Options::is_for_progenitor`](crate::Options::is_for_progenitor).
    pub(super) is_for_progenitor: bool,
}

/// Adds the responses for problem codes to each operation.
pub(super) fn write<'a>(source: &Source<'_, 'a>, bundle: &mut Bundle<'a>, document: &mut Literal) {
    let mut schemas: Vec<Option<String>> = vec![None; source.contract.problems.len()];
    if get(document, "paths").is_none() {
        return;
    }
    let whole = entry(document, "paths").map(|paths| std::mem::replace(paths, Literal::Null));
    let Some(Literal::Object(paths)) = whole else { return };
    let mut written = Vec::new();
    for (path, mut item) in paths {
        for operation in operations_of(source.contract, &path) {
            let Some(node) = operation_in(&mut item, operation.method) else { continue };
            let Some(responses) = entry(node, "responses") else { continue };
            for (status, problems) in by_status(source, operation) {
                let names: Vec<String> = problems
                    .iter()
                    .filter_map(|id| schema(source, bundle, document, *id, &mut schemas))
                    .collect();
                let answer = response(source, bundle, &problems, &names);
                merge(responses, &status.to_string(), &answer);
            }
        }
        written.push((path, item));
    }
    if let Some(paths) = entry(document, "paths") {
        *paths = Literal::Object(written);
    }
}

/// Finds an operation in a path item, under its own key or among the additional operations.
fn operation_in(item: &mut Literal, method: Method) -> Option<&mut Literal> {
    let key = method.as_str().to_ascii_lowercase();
    if get(item, &key).is_some() {
        return entry(item, &key);
    }
    let has_it = |list: &&str| get(item, list).and_then(|all| get(all, method.as_str())).is_some();
    let list = ADDITIONAL_OPERATIONS.into_iter().find(has_it)?;
    entry(entry(item, list)?, method.as_str())
}

pub(super) fn operations_of<'c>(contract: &'c Contract, path: &str) -> Vec<&'c Operation> {
    let servers = contract.servers.iter().map(|server| server.url.as_str());
    let Some(repaired) = path::with_slash(path.trim(), servers) else { return Vec::new() };
    let Ok(parsed) = path::parse_with_patterns(&repaired) else { return Vec::new() };
    let has_patterns = |operation: &Operation| {
        let pattern_of = |name: &String| {
            operation.parameters.iter().find(|one| one.name.wire == *name)?.segments.as_ref()
        };
        parsed.patterns.iter().all(|(name, pattern)| pattern_of(name) == Some(pattern))
    };
    // A progenitor-style client takes `{path=**}` for the name of a parameter.
    let literal = path::parse(path).ok().map(|parsed| parsed.template);
    let is_at_path = |operation: &&Operation| {
        literal.as_ref() == Some(&operation.path)
            || operation.path == parsed.template && has_patterns(operation)
    };
    contract.operations.iter().filter(is_at_path).collect()
}

/// Groups the problem codes of an operation by status.
fn by_status(source: &Source<'_, '_>, operation: &Operation) -> Vec<(u16, Vec<usize>)> {
    let mut groups: Vec<(u16, Vec<usize>)> = Vec::new();
    for case in &operation.errors {
        let ErrorKind::Coded(id) = case.kind else { continue };
        let id = id.0 as usize;
        let Some(problem) = source.contract.problems.get(id) else { continue };
        if code_entry(source, problem).is_none() {
            continue;
        }
        match groups.iter_mut().find(|(status, _)| *status == problem.status) {
            Some((_, ids)) => ids.push(id),
            None => groups.push((problem.status, vec![id])),
        }
    }
    groups
}

fn code_entry<'s, 'a>(source: &Source<'s, 'a>, problem: &Problem) -> Option<&'s CodeEntry<'a>> {
    source.registry.codes.iter().find(|entry| {
        entry.node.place() == problem.origin.span && entry.node.pointer() == problem.origin.pointer
    })
}

/// Returns the name of the schema of a problem, and creates it at the first use.
fn schema<'a>(
    source: &Source<'_, 'a>,
    bundle: &mut Bundle<'a>,
    document: &mut Literal,
    id: usize,
    known: &mut [Option<String>],
) -> Option<String> {
    if let Some(name) = known.get(id)? {
        return Some(name.clone());
    }
    let problem = source.contract.problems.get(id)?;
    let code = code_entry(source, problem)?;
    let envelope = bundle.copy(code.schema.or(source.registry.schema)?, Place::One(Kind::Schema));
    let taken = get(document, "components")
        .and_then(|components| get(components, "schemas"))
        .is_some_and(|schemas| get(schemas, &problem.rust).is_some());
    let wanted = if taken { format!("{}Problem", problem.rust) } else { problem.rust.clone() };
    let name = bundle.free("schemas", &wanted);
    let pinned = pinned(source, bundle, problem, code);
    let mut members = Vec::new();
    if let Some(means) = code.means.or(code.title) {
        members.push(("description".to_owned(), string(means.trim())));
    }
    members.push(("allOf".to_owned(), Literal::Array(vec![envelope, pinned])));
    add(document, "schemas", &name, Literal::Object(members));
    *known.get_mut(id)? = Some(name.clone());
    Some(name)
}

/// The part of the schema that is specific to this problem code.
fn pinned<'a>(
    source: &Source<'_, 'a>,
    bundle: &mut Bundle<'a>,
    problem: &Problem,
    code: &CodeEntry<'a>,
) -> Literal {
    let mut properties = Vec::new();
    for member in &problem.members {
        if let MemberSource::Pinned(value) = &member.source {
            properties.push((member.wire.clone(), constant(source, value)));
        }
    }
    let mut required = vec![string(problem.discriminator.as_str())];
    for member in &code.members {
        let mut schema = bundle.copy(member.schema, Place::One(Kind::Schema));
        if let (Some(means), Literal::Object(members)) = (member.means, &mut schema)
            && !members.iter().any(|(name, _)| name == "description" || name == "$ref")
        {
            members.insert(0, ("description".to_owned(), string(means.trim())));
        }
        properties.push((member.name.to_owned(), schema));
        if member.required {
            required.push(string(member.name));
        }
    }
    object([
        ("type", string("object")),
        ("properties", Literal::Object(properties)),
        ("required", Literal::Array(required)),
    ])
}

/// Returns the schema of a constant, such as `{ type: string, enum: [lent] }`. Given a `const`,
/// openapi-python-client omits the response, and openapi-generator can't tell two codes apart.
fn constant(source: &Source<'_, '_>, value: &Literal) -> Literal {
    let values = ("enum", Literal::Array(vec![value.clone()]));
    let type_name = match value {
        Literal::String(_) => Some("string"),
        Literal::Integer(_) => Some("integer"),
        Literal::Boolean(_) => Some("boolean"),
        _ => None,
    };
    match (type_name.filter(|_| !source.is_for_progenitor), source.version) {
        (Some(name), _) => object([("type", string(name)), values]),
        (None, Version::V3_0) => object([values]),
        (None, Version::V3_1) => object([("const", value.clone())]),
    }
}

/// Copies the schemas and headers of all problem codes, whether or not an operation uses them.
pub(super) fn parts<'a>(registry: &Registry<'a>, bundle: &mut Bundle<'a>) -> Vec<Literal> {
    let mut parts = Vec::new();
    for code in &registry.codes {
        let members = code.members.iter().map(|member| member.schema);
        for schema in code.schema.or(registry.schema).into_iter().chain(members) {
            parts.push(bundle.copy(schema, Place::One(Kind::Schema)));
        }
        for (_, header) in &code.headers {
            parts.push(bundle.copy(*header, Place::One(Kind::Header)));
        }
    }
    parts
}

/// A response that describes all problems with the same status.
fn response<'a>(
    source: &Source<'_, 'a>,
    bundle: &mut Bundle<'a>,
    problems: &[usize],
    names: &[String],
) -> Literal {
    let problems: Vec<&Problem> =
        problems.iter().filter_map(|id| source.contract.problems.get(*id)).collect();
    let entries: Vec<&CodeEntry<'a>> =
        problems.iter().filter_map(|problem| code_entry(source, problem)).collect();
    let sentences: Vec<&str> = entries
        .iter()
        .map(|entry| entry.means.or(entry.title).unwrap_or(entry.code).trim())
        .collect();
    let mut refs: Vec<Literal> = names.iter().map(|name| to_component("schemas", name)).collect();
    let schema =
        if refs.len() == 1 { refs.remove(0) } else { object([("oneOf", Literal::Array(refs))]) };
    let media = object([("schema", schema)]);
    let mut members = vec![("description".to_owned(), string(sentences.join(" ")))];
    let headers = headers(bundle, &problems, &entries);
    if !headers.is_empty() {
        members.push(("headers".to_owned(), Literal::Object(headers)));
    }
    let content = Literal::Object(vec![(source.registry.media_type.to_owned(), media)]);
    members.push(("content".to_owned(), content));
    Literal::Object(members)
}

/// Headers of all problems with the same status. A header is required only if every problem
/// requires it.
fn headers<'a>(
    bundle: &mut Bundle<'a>,
    problems: &[&Problem],
    entries: &[&CodeEntry<'a>],
) -> Vec<(String, Literal)> {
    let mut headers: Vec<(String, Literal)> = Vec::new();
    let nodes: Vec<(&'a str, Node<'a>)> =
        entries.iter().flat_map(|entry| entry.headers.iter().copied()).collect();
    for (name, node) in nodes {
        if headers.iter().any(|(known, _)| known == name) {
            continue;
        }
        let always = problems.iter().all(|problem| {
            let mut fields = problem.headers.iter();
            fields.any(|field| field.name.wire == name && field.presence == Presence::Required)
        });
        let mut header = bundle.copy(node, Place::One(Kind::Header));
        if let Literal::Object(members) = &mut header
            && !always
        {
            members.retain(|(name, _)| name != "required");
        }
        headers.push((name.to_owned(), header));
    }
    headers
}

/// Adds a response. If there is already one with this status, the schemas of both are combined.
fn merge(responses: &mut Literal, status: &str, answer: &Literal) {
    let Literal::Object(members) = responses else { return };
    if let Some((_, own)) = members.iter_mut().find(|(known, _)| known == status) {
        beside(own, answer);
        return;
    }
    // Sorted by status, followed by ranges and `default`.
    let at = members.iter().position(|(known, _)| known.as_str() > status).unwrap_or(members.len());
    members.insert(at, (status.to_owned(), answer.clone()));
}

fn beside(own: &mut Literal, answer: &Literal) {
    let Some(Literal::Object(added)) = get(answer, "content").cloned() else { return };
    let Some(content) = entry(own, "content") else { return };
    for (media_type, media) in added {
        let Some(known) = entry(content, &media_type) else { continue };
        let variants: Vec<Literal> =
            [get(known, "schema"), get(&media, "schema")].into_iter().flatten().cloned().collect();
        match entry(known, "schema") {
            Some(schema) if variants.len() == 2 => {
                *schema = object([("oneOf", Literal::Array(variants))]);
            }
            _ => *known = media,
        }
    }
}
