//! Operations and their paths.

use std::collections::BTreeSet;
use std::iter;

use counterpart_diagnostic::{Code, Severity, codes};
use counterpart_model::{Method, Operation, PathPart, Place as In, Served};
use openapiv3::{PathItem, Paths, ReferenceOr};

use super::make;
use super::schemas::Schemas;
use super::spelling::snake;
use crate::reach;

/// Method names that progenitor's client, hooks and builders use themselves.
const USED: &[&str] = &[
    "api_version",
    "baseurl",
    "byte_stream",
    "client",
    "client_hooks",
    "client_info",
    "default",
    "error",
    "exec",
    "inner",
    "new",
    "new_with_client",
    "operation_info",
    "option",
    "post",
    "pre",
    "request_builder_ext",
    "response_value",
    "result",
    "string",
];

impl<'a> Schemas<'a> {
    /// Every operation that progenitor supports, by path.
    pub(super) fn paths(&mut self) -> Paths {
        let mut paths = Paths::default();
        let mut names = BTreeSet::new();
        for operation in &self.contract.operations {
            let earlier = self.begin();
            let lowered = self.operation(operation, &mut names);
            let own = std::mem::replace(&mut self.diagnostics, earlier);
            if let Some((path, lowered)) = lowered {
                self.diagnostics.extend(own);
                let item = paths
                    .paths
                    .entry(path)
                    .or_insert_with(|| ReferenceOr::Item(PathItem::default()));
                if let ReferenceOr::Item(item) = item {
                    place(item, operation.method, lowered);
                }
            } else {
                self.take_back();
                // What is said about the parts of an operation that is not there helps nobody.
                let skipped =
                    own.iter().filter(|diagnostic| diagnostic.severity == Severity::Skipped);
                skipped.for_each(|diagnostic| self.diagnostics.push(diagnostic.clone()));
            }
        }
        paths
    }

    fn operation(
        &mut self,
        operation: &'a Operation,
        names: &mut BTreeSet<String>,
    ) -> Option<(String, openapiv3::Operation)> {
        // Each part says by itself why it cannot be taken, so that all of it is known at once.
        let method = self.method(operation);
        let path = self.path(operation);
        let parameters = self.parameters(operation);
        let body = operation.body.as_ref().map(|body| self.request_body(operation, body));
        let mut answers = self.successes(operation);
        let failures = answers.as_mut().map(|answers| self.failures(operation, answers));
        let path = path?;
        let parameters = parameters?;
        let responses = answers?;
        let body = if let Some(body) = body { Some(body?) } else { None };
        method?;
        failures??;
        let lowered = openapiv3::Operation {
            tags: self.tags(operation),
            summary: operation.docs.summary.clone(),
            description: operation.docs.description.clone(),
            operation_id: Some(operation.names.wire.clone()),
            parameters,
            request_body: body.map(ReferenceOr::Item),
            responses,
            deprecated: operation.deprecated,
            security: Some(self.security(operation)),
            ..openapiv3::Operation::default()
        };
        self.complete(operation, &lowered)?;
        self.name(operation, names)?;
        Some((path, lowered))
    }

    /// Skips an operation.
    fn refuse<T>(
        &mut self,
        code: &'static Code,
        operation: &Operation,
        message: &str,
        label: &str,
    ) -> Option<T> {
        let message = format!("{message} `{}`", operation.names.wire);
        self.skipped(code, message, &operation.origin, label);
        None
    }

    fn method(&mut self, operation: &Operation) -> Option<()> {
        match operation.method {
            Method::Options | Method::Trace | Method::Query => {
                let label = format!("`{}`", operation.method.as_str());
                self.refuse(codes::progenitor::METHOD, operation, "progenitor cannot send", &label)
            }
            _ => Some(()),
        }
    }

    /// The path, if progenitor can write it: it merges consecutive slashes, and has no place for a
    /// query in the path. Paths that differ only in parameter names are the same path to it.
    fn path(&mut self, operation: &Operation) -> Option<String> {
        if let Served::By(serving) = &operation.served {
            let label = format!("same path as `{serving}`");
            return self.refuse(
                codes::progenitor::PATH,
                operation,
                "progenitor cannot build the path for",
                &label,
            );
        }
        if let Some(passing) = &operation.policy.pass_through {
            let label = format!("`{}` can span any number of segments", passing.rest);
            return self.refuse(
                codes::progenitor::PATH,
                operation,
                "progenitor cannot build the path for",
                &label,
            );
        }
        let template = &operation.path;
        let named: BTreeSet<&str> = template.parameters().collect();
        let declared = operation.parameters.iter().filter(|parameter| parameter.place == In::Path);
        let declared: BTreeSet<&str> =
            declared.map(|parameter| parameter.name.wire.as_str()).collect();
        let braces = |text: &str| text.contains(['{', '}', '/']);
        let odd =
            template.segments.iter().flat_map(|segment| &segment.parts).any(|part| match part {
                PathPart::Literal(text) | PathPart::Parameter(text) => braces(text),
            });
        let plain = |text: &str| {
            text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._~".contains(&byte))
        };
        let query = template.query.iter();
        if odd
            || template.text.contains("//")
            || named != declared
            || !query.clone().all(|(k, v)| plain(k) && plain(v))
        {
            return self.refuse(
                codes::progenitor::PATH,
                operation,
                "progenitor cannot build the path for",
                "this path",
            );
        }
        let segments = template.segments.iter().map(|segment| {
            let parts = segment.parts.iter().map(|part| match part {
                PathPart::Literal(text) => text.clone(),
                PathPart::Parameter(wire) => format!("{{{wire}}}"),
            });
            format!("/{}", parts.collect::<String>())
        });
        let query: Vec<String> = query.map(|(name, value)| format!("{name}={value}")).collect();
        let query = if query.is_empty() { String::new() } else { format!("?{}", query.join("&")) };
        let path = format!("{}{query}", segments.collect::<String>());
        Some(if path.starts_with('/') { path } else { format!("/{path}") })
    }

    fn name(&mut self, operation: &Operation, names: &mut BTreeSet<String>) -> Option<()> {
        let method = snake(&operation.names.wire);
        let used = USED.contains(&method.as_str());
        if !used && names.insert(method.clone()) {
            return Some(());
        }
        let label =
            if used { "reserved by the client" } else { "already used by an earlier operation" };
        let message =
            format!("progenitor's client already has a `{method}` method, which conflicts with");
        self.refuse(codes::progenitor::OPERATION_NAME, operation, &message, label)
    }

    /// Skips the operation if a schema that it refers to had to be dropped.
    fn complete(&mut self, operation: &Operation, lowered: &openapiv3::Operation) -> Option<()> {
        let schemas = &self.components.schemas;
        let missing: Vec<String> = reach::of_operation(lowered)
            .into_iter()
            .filter(|key| !schemas.contains_key(key))
            .collect();
        if missing.is_empty() {
            return Some(());
        }
        let label = format!("needs `{}`", missing.join("`, `"));
        self.refuse(
            codes::progenitor::NEEDS_TYPE,
            operation,
            "progenitor cannot express a schema required by",
            &label,
        )
    }

    fn tags(&self, operation: &Operation) -> Vec<String> {
        let service = self.contract.services.get(operation.service.0 as usize);
        let tag = service.filter(|service| service.wire != self.contract.name.wire);
        tag.map(|service| service.wire.clone()).into_iter().collect()
    }

    fn security(&self, operation: &Operation) -> Vec<openapiv3::SecurityRequirement> {
        let alternatives = operation.security.alternatives.iter().map(|alternative| {
            let schemes = alternative.schemes.iter().filter_map(|(id, scopes)| {
                let scheme = self.contract.schemes.get(id.0 as usize)?;
                Some((scheme.name.wire.clone(), scopes.clone()))
            });
            schemes.collect()
        });
        alternatives.collect()
    }

    pub(super) fn services(&self) -> Vec<openapiv3::Tag> {
        let tagged =
            self.contract.services.iter().filter(|service| service.wire != self.contract.name.wire);
        let tags = tagged.map(|service| openapiv3::Tag {
            name: service.wire.clone(),
            description: make::prose(&service.docs),
            external_docs: None,
            extensions: iter::empty().collect(),
        });
        tags.collect()
    }
}

fn place(item: &mut PathItem, method: Method, operation: openapiv3::Operation) {
    let slot = match method {
        Method::Get => &mut item.get,
        Method::Put => &mut item.put,
        Method::Post => &mut item.post,
        Method::Delete => &mut item.delete,
        Method::Options => &mut item.options,
        Method::Head => &mut item.head,
        Method::Patch => &mut item.patch,
        Method::Trace => &mut item.trace,
        Method::Query => return,
    };
    *slot = Some(operation);
}
