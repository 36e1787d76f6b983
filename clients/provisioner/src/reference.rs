//! References to outputs of other resources: `${{ shop-db.password }}`, also within a longer text.

use counterpart_core::formats::json_pointer;
use serde_json::Value;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Reference<'t> {
    pub(crate) id: &'t str,
    pub(crate) output: &'t str,
}

enum Part<'t> {
    Text(&'t str),
    Reference(Reference<'t>),
}

fn parts(text: &str) -> Result<Vec<Part<'_>>, String> {
    let mut parts = Vec::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("${{") {
        let (inside, after) = after.split_once("}}").ok_or("`${{` has no matching `}}`")?;
        let named = inside
            .trim()
            .rsplit_once('.')
            .filter(|(id, output)| !id.is_empty() && !output.is_empty());
        let (id, output) = named.ok_or_else(|| {
            format!(
                "`${{{{{inside}}}}}` must name a resource and an output, as in `${{{{ \
                 shop-db.password }}}}`"
            )
        })?;
        parts.extend([Part::Text(before), Part::Reference(Reference { id, output })]);
        rest = after;
    }
    parts.push(Part::Text(rest));
    parts.retain(|part| !matches!(part, Part::Text("")));
    Ok(parts)
}

/// The references in a text.
///
/// # Errors
///
/// A sentence about the first invalid one.
pub(crate) fn references(text: &str) -> Result<Vec<Reference<'_>>, String> {
    let references = parts(text)?.into_iter().filter_map(|part| match part {
        Part::Reference(reference) => Some(reference),
        Part::Text(_) => None,
    });
    Ok(references.collect())
}

/// Returns true if a text is empty, or consists of nothing but references.
pub(crate) fn has_only_references(text: &str) -> bool {
    parts(text).is_ok_and(|parts| parts.iter().all(|part| matches!(part, Part::Reference(_))))
}

/// Whether a value contains a reference at any depth.
pub(crate) fn has_reference(value: &Value) -> bool {
    let mut found = false;
    visit_texts(value, "", &mut |_, text| found |= text.contains("${{"));
    found
}

/// Calls `visit` with all texts in a value and their JSON pointers.
pub(crate) fn visit_texts<'v>(
    value: &'v Value,
    pointer: &str,
    visit: &mut dyn FnMut(&str, &'v str),
) {
    match value {
        Value::String(text) => visit(pointer, text),
        Value::Array(items) => {
            items
                .iter()
                .enumerate()
                .for_each(|(index, item)| visit_texts(item, &format!("{pointer}/{index}"), visit));
        }
        Value::Object(members) => {
            members
                .iter()
                .for_each(|(name, member)| visit_texts(member, &join(pointer, name), visit));
        }
        _ => {}
    }
}

/// Replaces each text in a value with what `replace` returns for its JSON pointer and the text.
pub(crate) fn replace_texts(value: &mut Value, replace: impl Fn(&str, &str) -> String) {
    let mut replacements = Vec::new();
    visit_texts(value, "", &mut |pointer, text| {
        replacements.push((pointer.to_owned(), replace(pointer, text)));
    });
    for (pointer, replacement) in replacements {
        if let Some(text) = value.pointer_mut(&pointer) {
            *text = replacement.into();
        }
    }
}

/// Appends a name to a JSON pointer.
pub(crate) fn join(pointer: &str, name: &str) -> String {
    format!("{pointer}/{}", json_pointer::escape(name))
}

/// Replaces all references. A value that is nothing but a reference gets the type of the output.
///
/// # Errors
///
/// The first reference without a value, as `shop-db.password`.
pub(crate) fn resolve(
    value: &Value,
    output: &dyn Fn(Reference<'_>) -> Option<Value>,
) -> Result<Value, String> {
    let lookup = |reference: Reference<'_>| {
        output(reference).ok_or_else(|| format!("{}.{}", reference.id, reference.output))
    };
    match value {
        // Files are checked before, so an invalid reference can only be text.
        Value::String(text) => match parts(text).unwrap_or_default().as_slice() {
            [Part::Reference(reference)] => lookup(*reference),
            parts if parts.iter().any(|part| matches!(part, Part::Reference(_))) => {
                let texts = parts.iter().map(|part| match part {
                    Part::Text(text) => Ok((*text).to_owned()),
                    Part::Reference(reference) => lookup(*reference).map(|value| match value {
                        Value::String(text) => text,
                        value => value.to_string(),
                    }),
                });
                texts.collect::<Result<String, String>>().map(Value::String)
            }
            _ => Ok(value.clone()),
        },
        Value::Array(items) => items.iter().map(|item| resolve(item, output)).collect(),
        Value::Object(members) => members
            .iter()
            .map(|(name, member)| Ok((name.clone(), resolve(member, output)?)))
            .collect(),
        _ => Ok(value.clone()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn references_are_replaced_at_any_depth() {
        let outputs = |reference: Reference<'_>| match (reference.id, reference.output) {
            ("db", "port") => Some(json!(5432)),
            ("a.b", "host") => Some(json!("db.internal")),
            _ => None,
        };
        for (value, expected) in [
            (json!("${{ db.port }}"), Ok(json!(5432))),
            (
                json!({"url": ["pg://${{a.b.host}}:${{ db.port }}/"]}),
                Ok(json!({"url": ["pg://db.internal:5432/"]})),
            ),
            (json!(["plain", 7, null]), Ok(json!(["plain", 7, null]))),
            (json!("x-${{ db.user }}"), Err("db.user".to_owned())),
        ] {
            assert_eq!(resolve(&value, &outputs), expected, "{value}");
        }
    }

    #[test]
    fn invalid_references_are_explained() {
        for text in ["${{ db.port", "${{ db }}", "${{ .port }}", "${{}}"] {
            assert!(references(text).is_err(), "{text}");
        }
        assert_eq!(references("$ {{ db.port }}"), Ok(vec![]));
    }
}
