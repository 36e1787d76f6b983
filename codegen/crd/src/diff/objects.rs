//! The objects of all versions as the requests of an OpenAPI contract, in which `diff` searches for examples.
//!
//! An example must be valid for the API server, which also runs rules in CEL and has other formats. So the contract lacks
//! each property that the validator of OpenAPI could misjudge, and no example contains one.

use std::path::Path;

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_document::load::{Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_model::{Contract, Literal};

use super::values::checked_format;
use crate::definition::{Definition, KindVersion};
use crate::schema::{Flag, Schema};
use crate::{Model, pattern};

pub(super) const MEDIA_TYPE: &str = "application/json";

/// Formats whose values in OpenAPI are also valid in Kubernetes.
const COMMON_FORMATS: [&str; 6] = ["int32", "float", "date", "datetime", "byte", "uuid"];

/// Returns a contract with an operation for each version of each kind, whose request body is an object without its `status`.
///
/// The [`Narrowing`](counterpart_check::verdict::Narrowing)s of [`judge`](super::judge) refer to it.
pub fn object_contract(model: &Model) -> Option<Contract> {
    let operation = |(index, (_, version)): (usize, (&Definition, &KindVersion))| {
        // No path leads into a boolean, so such a version has no examples.
        let schema = translate(&version.schema, &["status"]).unwrap_or_else(|| object([("type", string("boolean"))]));
        let body = format!(r#"{{"required":true,"content":{{"{MEDIA_TYPE}":{{"schema":{}}}}}}}"#, schema.to_json());
        let responses = r#"{"204":{"description":""}}"#;
        format!(
            r#""/{index}":{{"post":{{"operationId":"write{index}","requestBody":{body},"responses":{responses}}}}}"#
        )
    };
    let paths: Vec<String> = versions(model).enumerate().map(operation).collect();
    let text = format!(r#"{{"openapi":"3.0.3","info":{{"title":"","version":"0"}},"paths":{{{}}}}}"#, paths.join(","));

    // Diagnostics were reported when the definitions were read.
    let (mut sources, mut diagnostics) = (Sources::default(), Diagnostics::default());
    let files = |_: &Path| Ok(text.as_bytes().to_vec());
    let workspace = Workspace::load(Path::new("objects.json"), &files, &mut sources, &mut diagnostics)?;
    let resolver = Resolver::new(&workspace, Version::of(workspace.root(), &mut diagnostics)?);
    let settings = counterpart_openapi::Settings { name: model.name.clone(), version: None };
    let contract = counterpart_openapi::lower_with_patterns(&resolver, &settings, pattern::translate).0?.contract;
    // A skipped operation would shift the others.
    (contract.operations.len() == paths.len()).then_some(contract)
}

/// All versions, in the order of their operations.
pub(super) fn versions(model: &Model) -> impl Iterator<Item = (&Definition, &KindVersion)> {
    model.definitions.iter().flat_map(|definition| definition.versions.iter().map(move |version| (definition, version)))
}

/// The keywords that contain no schema and no names of properties, as OpenAPI 3.0 writes them.
pub(super) fn plain_keywords(schema: &Schema) -> Vec<(&'static str, Literal)> {
    let mut keywords = schema.limits.clone();
    keywords.extend(schema.ty.map(|ty| ("type", string(ty))));
    keywords.extend(checked_format(schema).and(schema.format.as_deref()).map(|format| ("format", string(format))));
    keywords.extend(schema.pattern.iter().map(|pattern| ("pattern", string(&pattern.ecma))));
    keywords.extend((!schema.values.is_empty()).then(|| ("enum", Literal::Array(schema.values.clone()))));
    let flags = [Flag::ExclusiveMinimum, Flag::ExclusiveMaximum, Flag::UniqueItems].into_iter();
    keywords.extend(flags.filter(|flag| schema.is(*flag)).map(|flag| (flag.keyword(), Literal::Boolean(true))));
    keywords
}

/// The schema in OpenAPI. `None` if a value that it accepts there could be invalid in Kubernetes.
fn translate(schema: &Schema, omitted: &[&str]) -> Option<Literal> {
    let has_limit = |keyword: &str| schema.limits.iter().any(|(own, _)| *own == keyword);
    let has_other_format = checked_format(schema).is_some_and(|format| !COMMON_FORMATS.contains(&format.as_str()));
    let needs_keys = !schema.keys.is_empty()
        && schema.limits.iter().any(|(own, limit)| *own == "minItems" && !matches!(limit, Literal::Integer(0 | 1)));
    if !schema.rules.is_empty()
        || schema.is_cut_off
        || schema.is(Flag::EmbeddedResource)
        || has_other_format
        || needs_keys
    {
        return None;
    }
    let mut keywords = plain_keywords(schema);
    let (mut properties, mut required) = (Vec::new(), schema.required.clone());
    let depends_on_all = !schema.conditions.is_empty() || has_limit("minProperties") || has_limit("maxProperties");
    for (name, property) in schema.properties.iter().filter(|(name, _)| !omitted.contains(&name.as_str())) {
        let translated = translate(property, &[]);
        if property.default.is_some() {
            required.retain(|other| other != name);
        }
        if (depends_on_all && (translated.is_none() || property.default.is_some()))
            || (translated.is_none() && required.contains(name))
        {
            return None;
        }
        properties.extend(translated.map(|translated| (name.clone(), translated)));
    }
    keywords.extend((!properties.is_empty()).then_some(("properties", Literal::Object(properties))));
    keywords.extend(
        (!required.is_empty())
            .then(|| ("required", Literal::Array(required.into_iter().map(Literal::String).collect()))),
    );
    for (keyword, inner) in [("items", &schema.items), ("additionalProperties", &schema.others)] {
        if let Some(inner) = inner {
            keywords.push((keyword, translate(inner, &[])?));
        }
    }
    for (keyword, schemas) in &schema.conditions {
        let mut all = schemas.iter().map(|one| translate(one, &[])).collect::<Option<Vec<_>>>()?;
        keywords.push((keyword, if *keyword == "not" { all.pop()? } else { Literal::Array(all) }));
    }
    if schema.is(Flag::IntOrString) && schema.conditions.is_empty() {
        keywords.push(("anyOf", Literal::Array(["integer", "string"].map(|ty| object([("type", string(ty))])).into())));
    }
    Some(object(keywords))
}

fn object(keywords: impl IntoIterator<Item = (&'static str, Literal)>) -> Literal {
    Literal::Object(keywords.into_iter().map(|(keyword, value)| (keyword.to_owned(), value)).collect())
}

fn string(text: &str) -> Literal {
    Literal::String(text.to_owned())
}
