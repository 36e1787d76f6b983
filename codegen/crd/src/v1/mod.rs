//! The shapes of the interface `V1`: the types that the generator for OpenAPI makes of `spec` and
//! `status`.
//!
//! They exist only for the stored version of a kind that requires `spec` and has a `status`. No
//! program can have been written for anything else, so everything else has the shapes of `V2`.

mod lower;
mod naming;

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_emit::{File, emit_resource_types};
use counterpart_model::Contract;
use counterpart_openapi::identifiers;
use heck::ToSnakeCase;

use crate::definition::Definition;
use crate::findings::Findings;
use crate::layout::{Copied, Resource};
use crate::schema::{Flag, Schema};

/// Columns of a documentation comment.
const WIDTH: usize = 96;

/// Modules that would replace the root of the crate, or a name that it uses.
const RESERVED: [&str; 4] = ["lib", "main", "counterpart", "counterpart_kube"];

/// A kind with the shapes of `V1`.
#[derive(Debug)]
pub(crate) struct Kind<'m> {
    pub resource: Resource<'m>,
    pub module: String,
    types: Contract,
}

/// The kinds that can have these shapes.
pub(crate) fn kinds<'m>(copies: &'m [Copied<'m>], diagnostics: &mut Diagnostics) -> Vec<Kind<'m>> {
    let mut resources: Vec<Resource<'m>> = copies.iter().filter_map(candidate).collect();
    let modules: Vec<String> =
        resources.iter().map(|resource| module(resource.copied.definition)).collect();
    resources.retain(|resource| {
        modules.iter().filter(|other| **other == module(resource.copied.definition)).count() == 1
    });
    let kind = |resource: Resource<'m>| {
        let definition = resource.copied.definition;
        Some(Kind {
            resource,
            module: module(definition),
            types: lower::lower(definition, resource.version)?,
        })
    };
    let kinds: Vec<Kind<'m>> = resources.into_iter().filter_map(kind).collect();
    let mut findings = Findings::default();
    kinds.iter().for_each(|kind| find_losses_of_root(&kind.resource.version.schema, &mut findings));
    findings.report(diagnostics);
    kinds
}

fn candidate<'m>(copied: &'m Copied<'m>) -> Option<Resource<'m>> {
    let Definition { kind, versions, .. } = copied.definition;
    let version = versions.iter().find(|version| version.is_stored)?;
    let schema = &version.schema;
    let module = module(copied.definition);
    let has_parts =
        schema.requires("spec") && schema.property("spec").and(schema.property("status")).is_some();
    let is_type = kind.starts_with(|first: char| first.is_ascii_uppercase()) && !kind.contains('-');
    let is_module = identifiers::snake(&module) == module && !RESERVED.contains(&module.as_str());
    (has_parts && is_type && is_module).then_some(Resource { copied, version })
}

fn module(definition: &Definition) -> String {
    definition.kind.to_snake_case()
}

impl Kind<'_> {
    /// The module with the types. It has several files if there are very many.
    pub(crate) fn files(&self) -> Vec<File> {
        let moved =
            |file: File| File { path: file.path.replacen("types", &self.module, 1), ..file };
        emit_resource_types(&self.types, &self.resource.copied.header)
            .into_iter()
            .map(moved)
            .collect()
    }

    /// The struct, for the root of the crate.
    pub(crate) fn declaration(&self) -> String {
        let Self { resource: Resource { copied, version }, module, .. } = self;
        let Definition { group, kind, plural, scope, .. } = copied.definition;
        let description = &version.schema.description;
        let docs = comment(&if description.is_empty() {
            format!("The `{kind}` resource.")
        } else {
            description.clone()
        });
        let version = &version.name;
        let scope = scope.rust();
        let file = &copied.path;
        format!(
            "\ncounterpart_kube::custom_resource! {{\n{docs}    \
             pub struct {kind}: {group:?} {version:?} {plural:?} {scope} {{\n        \
             spec: {module}::{kind}Spec,\n        status: {module}::{kind}Status,\n        \
             definition: include_str!({file:?}),\n    }}\n}}\n"
        )
    }
}

fn find_losses_of_root(root: &Schema, findings: &mut Findings) {
    if root.is_open() {
        warn("unknown properties are dropped when an object is read", root, findings);
    }
    for (name, schema) in &root.properties {
        match name.as_str() {
            "apiVersion" | "kind" | "metadata" => {}
            "spec" | "status" => find_losses(schema, findings),
            _ => warn(
                "properties next to `spec` and `status` are dropped when an object is read",
                schema,
                findings,
            ),
        }
    }
}

fn find_losses(schema: &Schema, findings: &mut Findings) {
    let has_unknown = schema.is(Flag::PreservesUnknown) || schema.is(Flag::EmbeddedResource);
    if has_unknown && !schema.properties.is_empty() && schema.others.is_none() {
        warn("unknown properties are dropped when an object is read", schema, findings);
    }
    // These have Rust types that cannot hold what Kubernetes means by them, such as `5m`.
    if let Some(format @ ("duration" | "time")) = schema.format.as_deref() {
        warn(
            &format!(
                "`format: {format}` is interpreted as in OpenAPI, so valid objects fail to decode"
            ),
            schema,
            findings,
        );
    }
    schema.children().for_each(|child| find_losses(child, findings));
}

fn warn(message: &str, schema: &Schema, findings: &mut Findings) {
    let warning = Diagnostic::warning(
        codes::crd::INTERFACE_LOSES,
        format!("with the `v1` interface, {message}"),
    )
    .help(
        "set `interface = \"v4\"` in `counterpart.toml`; its types are lossless, but have \
         different names",
    );
    findings.add(schema.place.into_iter().fold(warning, |warning, place| {
        warning.at(place, "the generated type cannot represent this")
    }));
}

/// A documentation comment. Its text cannot contain Markdown links, which rustdoc would try to
/// follow.
fn comment(text: &str) -> String {
    let is_directional =
        |character| matches!(character, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    let text = text.replace('[', "\\[").replace('<', "\\<").replace(is_directional, "");
    let mut lines = vec![String::new()];
    for word in text.split_whitespace() {
        let line = lines.last_mut().filter(|line| line.len() + word.len() < WIDTH);
        match line {
            Some(line) => {
                line.push(' ');
                line.push_str(word);
            }
            None => lines.push(format!(" {word}")),
        }
    }
    format!("    ///{}\n", lines.join("\n    ///"))
}
