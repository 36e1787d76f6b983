//! Path items and operations, whose parameters in the body become `requestBody`.

use super::parameter::Place;
use super::plan::{Plan, Role};
use super::root::schemes;
use super::value::{Object, Value, is_extension};
use crate::load::Node;
use crate::load::place::ADDITIONAL_OPERATIONS;
use counterpart_diagnostic::{Diagnostic, codes};

const METHODS: [&str; 8] = ["get", "put", "post", "delete", "options", "head", "patch", "trace"];

/// Returns a path item's operations, including a `QUERY` that's written as in later versions.
fn operations_of(item: Node<'_>) -> impl Iterator<Item = Node<'_>> {
    let queries = ADDITIONAL_OPERATIONS.map(|list| item.get(list)?.get("QUERY"));
    let own = METHODS.into_iter().chain(["query"]).map(move |method| item.get(method));
    own.chain(queries).flatten()
}

impl<'w> Plan<'w> {
    pub(super) fn path_item(&mut self, node: Node<'w>) -> Object<'w> {
        // Parameters next to a `$ref` also apply to the operations of its target.
        let parts = self.references.chain(node);
        let operations: Vec<Node<'w>> = parts.flat_map(operations_of).collect();
        self.visit(operations, Role::Operation { path_item: node });
        self.without_body_parameters(node)
    }

    pub(super) fn operation(&mut self, node: Node<'w>, path_item: Node<'w>) -> Object<'w> {
        self.visit(
            node.values_of("responses").filter(|response| !is_extension(*response)),
            Role::Response,
        );
        self.report_own_schemes(node);
        self.report_invalid(node, &["consumes", "produces", "schemes"]);
        let mut operation = self.without_body_parameters(node);
        operation.remove(&["consumes", "produces", "schemes"]);
        operation.append(self.request_body(node, path_item));
        operation
    }

    fn without_body_parameters(&mut self, holder: Node<'w>) -> Object<'w> {
        let mut converted = Object::copy_of(holder);
        if let Some(list) = holder.get("parameters").filter(|list| list.is_array()) {
            let kept = self.parameters_in(holder, &[Place::Query, Place::PathOrHeader]);
            converted.set(
                "parameters",
                list,
                Value::Array(kept.iter().copied().map(Value::Original).collect()),
            );
            self.visit(kept, Role::Parameter);
        }
        converted
    }

    /// An object with the property `requestBody`, or an empty one.
    fn request_body(&mut self, operation: Node<'w>, path_item: Node<'w>) -> Object<'w> {
        let holders: Vec<Node<'w>> = self.references.chain(path_item).chain([operation]).collect();
        let mut body: Option<Node<'w>> = None;
        let mut fields: Vec<Node<'w>> = Vec::new();
        for holder in holders {
            let mut bodies = self.parameters_in(holder, &[Place::Body]).into_iter();
            body = bodies.next().or(body);
            bodies.for_each(|further| self.report_second_body(further));
            fields.extend(self.parameters_in(holder, &[Place::Form]));
        }
        self.work += fields.len();
        if let Some(body) = body {
            fields.into_iter().for_each(|field| self.report_second_body(field));
            return Object::single(
                "requestBody",
                body,
                Value::Object(self.body_of_operation(body, operation)),
            );
        }
        let Some(first) = fields.first().copied() else { return Object::default() };
        Object::single("requestBody", first, Value::Object(self.form(&fields, operation)))
    }

    fn parameters_in(&self, holder: Node<'w>, places: &[Place]) -> Vec<Node<'w>> {
        holder
            .items_of("parameters")
            .filter(|parameter| places.contains(&self.place(*parameter)))
            .collect()
    }

    fn report_second_body(&mut self, parameter: Node<'w>) {
        let name = self
            .references
            .follow(parameter)
            .get("name")
            .and_then(Node::scalar_text)
            .unwrap_or_default();
        let message = format!(
            "parameter `{name}` is ignored because another parameter already defines the body"
        );
        let diagnostic = Diagnostic::warning(codes::load::NOT_CONVERTED, message)
            .at(parameter.place(), "ignored");
        self.report(
            parameter,
            diagnostic
                .help("use either a single `in: body` parameter or `in: formData` parameters"),
        );
    }

    /// `servers` of its own would send an operation to the document's host, even if the caller has
    /// chosen another one.
    fn report_own_schemes(&mut self, operation: Node<'w>) {
        let own = schemes(operation);
        let is_narrower =
            !own.is_empty() && self.schemes.iter().any(|scheme| !own.contains(scheme));
        if let Some(list) = operation.get("schemes").filter(|_| is_narrower) {
            let diagnostic = Diagnostic::unsupported(
                codes::load::NOT_CONVERTED,
                "`schemes` is ignored on operations",
            );
            self.report(
                list,
                diagnostic.at(list.place(), "the client's base URL determines the scheme"),
            );
        }
    }
}
