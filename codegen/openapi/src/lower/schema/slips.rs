//! Malformed and misspelled keywords: which of them were meant to restrict values, and the overlay
//! actions that correct them. A function returns no actions unless only one correction is possible.

use super::messages::limit_of;
use super::reading::keywords::Keyword;
use super::reading::type_set::TypeSet;
use crate::lower::overlay;
use counterpart_diagnostic::{Action, is_spelling_of, nearest_name};
use counterpart_document::load::{Node, Workspace};
use counterpart_document::resolve::Resolver;

/// Returns the keyword that a name resembles, or that it is in another version.
pub(super) fn intended_keyword(name: &str) -> Option<Keyword> {
    let name = match name {
        "min" | "minValue" | "ge" => "minimum",
        "max" | "maxValue" | "le" => "maximum",
        "gt" => "exclusiveMinimum",
        "lt" => "exclusiveMaximum",
        "minLen" => "minLength",
        "maxLen" => "maxLength",
        "regex" => "pattern",
        other => other,
    };
    let nearest = || nearest_name(name, Keyword::ALL.iter().map(|keyword| keyword.name()));
    Keyword::named(name).or_else(|| Keyword::named(nearest()?))
}

/// Returns true if ignoring `value`, which was meant for this keyword, admits forbidden values.
pub(super) fn is_restriction(keyword: Keyword, value: Node<'_>) -> bool {
    let is_blank = value.is_null()
        || value.as_bool() == Some(false)
        || (value.is_array() || value.is_object()) && value.is_empty();
    let sibling = |name| value.parent()?.get(name);
    match keyword {
        _ if keyword.is_annotation() => false,
        Keyword::Nullable | Keyword::Format | Keyword::ContentEncoding | Keyword::Discriminator => {
            false
        }
        Keyword::Const => sibling("enum").is_none_or(|values| values.len() != 1),
        Keyword::AdditionalProperties
        | Keyword::UnevaluatedProperties
        | Keyword::UnevaluatedItems => value.as_bool().map_or(!is_blank, |is_allowed| !is_allowed),
        _ if is_blank => false,
        Keyword::Required if value.as_bool() == Some(true) => !is_required_anyway(value),
        // Another tool's annotation, such as `note` or `propertyOrder`.
        Keyword::Not | Keyword::If | Keyword::Then | Keyword::Else | Keyword::PropertyNames => {
            value.is_object()
        }
        _ => true,
    }
}

/// Returns true if a schema with `required: true` is also required in the valid way.
fn is_required_anyway(flag: Node<'_>) -> bool {
    let Some(schema) = flag.parent() else { return false };
    if let Some(object) = object_of(schema) {
        let mut names = object.items_of("required");
        return names.any(|name| name.as_str() == schema.key());
    }

    // A body's schema is in a media type, which is in `content`.
    let mut outwards = schema.ancestors().skip(1).take(3);
    schema.key() == Some("schema") && outwards.any(|owner| owner.is_true("required"))
}

/// Returns the object that has a schema among its `properties`.
fn object_of(schema: Node<'_>) -> Option<Node<'_>> {
    schema.parent().filter(|all| all.key() == Some("properties"))?.parent()
}

/// Returns the actions that give a keyword a value of the right type.
pub(super) fn retyped(workspace: &Workspace, keyword: Keyword, value: Node<'_>) -> Vec<Action> {
    let name = keyword.name();
    let Some(schema) = value.parent().filter(|_| value.key() == Some(name)) else {
        return Vec::new();
    };
    if keyword == Keyword::Required {
        return listed_as_required(workspace, schema, value).unwrap_or_default();
    }

    let limit = limit_of(keyword);
    let bound = limit.and_then(|limit| schema.get(limit));
    let update = match (limit, value.as_number(), bound.and_then(Node::as_number)) {
        (Some(limit), Some(number), None) => format!("{{ {limit}: {number}, {name}: true }}"),
        (Some(_), None, Some(number)) if value.as_bool() == Some(true) => {
            format!("{{ {name}: {number} }}")
        }
        _ => match value.as_str().and_then(|text| text.parse::<u64>().ok()) {
            Some(number) if name.starts_with("min") || name.starts_with("max") => {
                format!("{{ {name}: {number} }}")
            }
            _ => return Vec::new(),
        },
    };
    overlay::update(workspace, schema, &update)
}

/// Returns the actions that move a property's `required: true` to its object.
fn listed_as_required(
    workspace: &Workspace,
    property: Node<'_>,
    flag: Node<'_>,
) -> Option<Vec<Action>> {
    let object = object_of(property).filter(|_| flag.as_bool() == Some(true))?;
    // An update can't replace the object's own `required: true` with a list.
    if object.get("required").is_some_and(|list| !list.is_array()) {
        return None;
    }
    let update = format!("{{ required: [{}] }}", overlay::yaml_string(property.key()?));
    Some(vec![
        overlay::target(workspace, flag)?.remove(),
        overlay::target(workspace, object)?.update(&update),
    ])
}

/// Returns the actions that replace an unknown keyword with the one that it misspells.
pub(super) fn respelled(resolver: &Resolver<'_>, meant: Keyword, value: Node<'_>) -> Vec<Action> {
    let workspace = resolver.workspace();
    let text = overlay::schema_text(workspace, value);
    let (name, text) = match meant {
        _ if !value.key().is_some_and(|written| is_spelling_of(written, meant.name())) => {
            return Vec::new();
        }
        _ if meant.exists_in(resolver.version()) => (meant.name(), text),
        Keyword::Const => ("enum", format!("[{text}]")),
        _ => return Vec::new(),
    };

    // A keyword for another type, such as `min_items` on a number, is misplaced too.
    let sibling = |key| value.parent()?.get(key);
    let types = sibling("type").and_then(Node::as_str).and_then(TypeSet::named);
    let is_misplaced = meant.restricts().zip(types).is_some_and(|(own, types)| !own.meets(types));
    if is_misplaced || sibling(name).is_some() {
        return Vec::new();
    }
    overlay::replace(workspace, value, &format!("{{ {name}: {text} }}"))
}

/// Returns true if ignoring an invalid `type`, or an item of it, admits values of other types.
pub(super) fn is_lost_type(name: Node<'_>) -> bool {
    // The rest of a list still applies.
    let mut others = name.parent().into_iter().flat_map(Node::items);
    !others.any(|other| other.as_str().and_then(TypeSet::named).is_some())
        && !name.is_null()
        && !matches!(name.as_str(), Some("" | "any" | "null"))
}

/// Returns the actions that replace an invalid `type` with its equivalent.
pub(super) fn valid_type(workspace: &Workspace, value: Node<'_>) -> Vec<Action> {
    let names: Vec<_> = value.items().chain([value]).filter_map(Node::as_str).collect();
    let (name, nullable) = match names[..] {
        _ if value.key() != Some("type") => return Vec::new(),
        [name] => (name, ""),
        [name, "null"] | ["null", name] if !workspace.is_converted() => (name, ", nullable: true"),
        _ => return Vec::new(),
    };
    let name = name.to_ascii_lowercase();
    let ty = match name.as_str() {
        "int" | "long" | "int32" | "int64" => "integer",
        "float" | "double" => "number",
        "bool" => "boolean",
        "str" => "string",
        "date" | "date-time" | "uuid" => &format!("string, format: {name}"),
        "string" | "number" | "integer" | "boolean" | "array" | "object" => &name,
        _ => return Vec::new(),
    };
    overlay::replace(workspace, value, &format!("{{ type: {ty}{nullable} }}"))
}
