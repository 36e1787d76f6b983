//! Visits references to types, to change them.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    Additional, Assertion, Content, Contract, Definition, ErrorCase, ErrorKind, HeaderField, Media,
    MemberSource, Operation, ParameterStyle, Policy, Problem, Shape, Type, TypeId, Types,
};

/// The function that is called for each reference.
pub type Visit<'v> = &'v mut dyn FnMut(&mut TypeId);

/// Returns some types, and each of the `candidates` that contains one of them, directly or not.
pub fn with_holders<'t>(
    mut types: Vec<TypeId>,
    candidates: impl Iterator<Item = (TypeId, &'t Definition)>,
) -> BTreeSet<TypeId> {
    let mut holders: BTreeMap<TypeId, Vec<TypeId>> = BTreeMap::new();
    for (id, definition) in candidates {
        in_definition(&mut definition.clone(), &mut |part| {
            holders.entry(*part).or_default().push(id);
        });
    }

    let mut found = BTreeSet::new();
    while let Some(id) = types.pop() {
        found.insert(id);
        types.extend(holders.remove(&id).unwrap_or_default());
    }
    found
}

/// Returns some types, and all that they contain, directly or not.
pub fn with_parts(mut waiting: Vec<TypeId>, types: &Types) -> BTreeSet<TypeId> {
    let mut found = BTreeSet::new();
    while let Some(id) = waiting.pop() {
        if found.insert(id) {
            in_definition(&mut types.get(id).clone(), &mut |part| waiting.push(*part));
        }
    }
    found
}

/// Visits what operations and problems refer to.
pub fn in_contract(contract: &mut Contract, visit: Visit<'_>) {
    contract.problems.iter_mut().for_each(|problem| in_problem(problem, visit));
    for operation in contract.all_operations_mut() {
        in_operation(operation, visit);
    }
}

/// Visits what the body and the header fields of a problem refer to.
pub fn in_problem(problem: &mut Problem, visit: Visit<'_>) {
    for member in &mut problem.members {
        if let MemberSource::Field(field) = &mut member.source {
            in_type(&mut field.ty, visit);
        }
    }
    in_headers(&mut problem.headers, visit);
}

/// Visits what an operation refers to, apart from its problems.
pub fn in_operation(operation: &mut Operation, visit: Visit<'_>) {
    for parameter in &mut operation.parameters {
        in_type(&mut parameter.ty, visit);
        if let ParameterStyle::Content(media) = &mut parameter.style {
            in_content(&mut media.content, visit);
        }
    }
    if let Some(body) = &mut operation.body {
        in_media(&mut body.media, visit);
    }
    for response in &mut operation.responses {
        in_headers(&mut response.headers, visit);
        in_media(&mut response.media, visit);
    }
    operation.errors.iter_mut().for_each(|case| in_error(case, visit));
    in_policy(&mut operation.policy, visit);
}

/// Visits what an error response refers to, apart from its problem.
pub fn in_error(case: &mut ErrorCase, visit: Visit<'_>) {
    match &mut case.kind {
        ErrorKind::Coded(_) => {}
        ErrorKind::Codeless { headers, media, .. } => {
            in_headers(headers, visit);
            in_media(media, visit);
        }
        ErrorKind::Bare { headers } => in_headers(headers, visit),
    }
}

fn in_policy(policy: &mut Policy, visit: Visit<'_>) {
    if let Some(audit) = &mut policy.audit {
        for member in &mut audit.context {
            in_type(&mut member.ty, visit);
        }
    }
    if let Some(event) = &mut policy.event {
        in_type(&mut event.ty, visit);
    }
    if let Some(page) = &mut policy.page {
        in_type(&mut page.item, visit);
        in_type(&mut page.cursor.position, visit);
    }
}

fn in_headers(headers: &mut [HeaderField], visit: Visit<'_>) {
    for field in headers {
        in_type(&mut field.ty, visit);
    }
}

pub fn in_media<'m>(media: impl IntoIterator<Item = &'m mut Media>, visit: Visit<'_>) {
    for media in media {
        in_content(&mut media.content, visit);
    }
}

fn in_content(content: &mut Content, visit: Visit<'_>) {
    match content {
        Content::Json(ty)
        | Content::Text(ty)
        | Content::Xml { ty, .. }
        | Content::EventStream(ty)
        | Content::JsonLines(ty) => in_type(ty, visit),
        Content::Form { ty, fields, .. } => {
            in_type(ty, visit);
            for field in fields {
                if let ParameterStyle::Content(media) = &mut field.style {
                    in_content(&mut media.content, visit);
                }
            }
        }
        Content::Multipart(parts) => {
            for part in parts {
                in_headers(&mut part.headers, visit);
                in_content(&mut part.content, visit);
            }
        }
        Content::Bytes | Content::Empty => {}
    }
}

pub fn in_definition(definition: &mut Definition, visit: Visit<'_>) {
    in_shape(&mut definition.shape, visit);
    in_assertions(&mut definition.assertions, visit);
}

/// Visits what a definition refers to, apart from its assertions.
pub fn in_shape(shape: &mut Shape, visit: Visit<'_>) {
    match shape {
        Shape::Object(object) => {
            for member in &mut object.members {
                in_type(&mut member.ty, visit);
            }
            for pattern in &mut object.patterns {
                in_type(&mut pattern.values, visit);
            }
            if let Additional::Kept { values, .. } = &mut object.additional {
                in_type(values, visit);
            }
        }
        Shape::Tagged(_) | Shape::Untagged(_) => {
            shape.variants_mut().iter_mut().for_each(|variant| in_type(&mut variant.ty, visit));
        }
        Shape::Newtype(inner) | Shape::Alias(inner) => in_type(inner, visit),
        Shape::Enum(_) => {}
    }
}

pub fn in_type(ty: &mut Type, visit: Visit<'_>) {
    match ty {
        Type::Named(id) | Type::Boxed(id) => visit(id),
        Type::Array(array) => in_type(&mut array.items, visit),
        Type::Tuple(tuple) => {
            tuple.prefix.iter_mut().for_each(|item| in_type(item, visit));
            tuple.rest.iter_mut().for_each(|rest| in_type(rest, visit));
        }
        Type::Map(map) => in_type(&mut map.values, visit),
        Type::Nullable(inner) => in_type(inner, visit),
        Type::Cursor(cursor) => in_type(&mut cursor.position, visit),
        Type::Json
        | Type::Null
        | Type::Boolean
        | Type::Integer(_)
        | Type::Number(_)
        | Type::Text(_)
        | Type::Literal(_) => {}
    }
}

pub fn in_assertions(assertions: &mut [Assertion], visit: Visit<'_>) {
    for assertion in assertions {
        match assertion {
            Assertion::Named(id) => visit(id),
            Assertion::Items { prefix, rest } => {
                prefix.iter_mut().for_each(|list| in_assertions(list, visit));
                in_assertions(rest, visit);
            }
            Assertion::Members { named, patterns, additional } => {
                named.iter_mut().for_each(|(_, list)| in_assertions(list, visit));
                patterns.iter_mut().for_each(|(_, list)| in_assertions(list, visit));
                in_assertions(additional, visit);
            }
            Assertion::AnyOf(lists) | Assertion::OneOf(lists) => {
                lists.iter_mut().for_each(|list| in_assertions(list, visit));
            }
            Assertion::If { condition, then, otherwise } => {
                in_assertions(condition, visit);
                in_assertions(then, visit);
                in_assertions(otherwise, visit);
            }
            Assertion::Contains { items: list, .. }
            | Assertion::MemberNames(list)
            | Assertion::Dependent(_, list)
            | Assertion::Not(list)
            | Assertion::UnevaluatedMembers(list)
            | Assertion::UnevaluatedItems(list) => in_assertions(list, visit),
            _ => {}
        }
    }
}
