//! Turns path templates into the paths of OpenAPI, whose parameters are single segments.
//!
//! `/v1/{name=shelves/*/books/*}` becomes `/v1/shelves/{shelvesId}/books/{booksId}`.

use std::collections::BTreeMap;

use heck::ToLowerCamelCase;
use serde_json::{Map, Value};

use crate::http::{Binding, Segment};

const METHODS: [&str; 8] = ["GET", "PUT", "POST", "DELETE", "OPTIONS", "HEAD", "PATCH", "TRACE"];

/// The place of a binding in the document.
pub(super) struct Route {
    path: String,
    method: String,
    /// The name of the parameter for each `*` and `**`, by the position of its segment.
    pub(super) names: BTreeMap<usize, String>,
}

#[derive(Default)]
pub(super) struct Paths {
    items: Map<String, Value>,
    /// OpenAPI forbids paths that differ only in the names of their parameters, so the first
    /// binding decides these.
    names_by_shape: BTreeMap<String, BTreeMap<usize, String>>,
    omitted: Vec<String>,
}

impl Paths {
    /// Returns `None` if OpenAPI lacks the HTTP method, or cannot tell the path from that of an
    /// earlier binding.
    pub(super) fn claim(&mut self, binding: &Binding) -> Option<Route> {
        let shape = path(binding, &BTreeMap::new());
        let names =
            self.names_by_shape.entry(shape).or_insert_with(|| parameter_names(binding)).clone();
        let method = if binding.http_method == "*" { "POST" } else { binding.http_method.as_str() };
        let route = Route { path: path(binding, &names), method: method.to_lowercase(), names };
        if METHODS.contains(&method)
            && self.items.get(&route.path).and_then(|item| item.get(&route.method)).is_none()
        {
            return Some(route);
        }
        self.omitted.push(format!(
            "- `{method} {}` of `{}`",
            binding.template.text,
            binding.method.full_name()
        ));
        None
    }

    pub(super) fn insert(&mut self, route: &Route, operation: Value) {
        self.items.entry(&route.path).or_insert(Value::Null)[&route.method] = operation;
    }

    /// The description of the whole document.
    pub(super) fn description(&self) -> String {
        let about = "The REST interface of gRPC services. Bodies are [ProtoJSON](https://protobuf.dev/programming-guides/json/).";
        if self.omitted.is_empty() {
            return about.to_owned();
        }
        format!(
            "{about}\n\nThe server also has routes that OpenAPI cannot describe:\n\n{}",
            self.omitted.join("\n")
        )
    }

    pub(super) fn into_items(self) -> Map<String, Value> {
        self.items
    }
}

fn path(binding: &Binding, names: &BTreeMap<usize, String>) -> String {
    let mut path = String::new();
    for (position, segment) in binding.template.segments.iter().enumerate() {
        path += &match segment {
            Segment::Literal(text) => format!("/{text}"),
            Segment::One | Segment::Many => {
                format!("/{{{}}}", names.get(&position).map_or("", String::as_str))
            }
        };
    }
    binding.template.verb.iter().fold(path, |path, verb| format!("{path}:{verb}"))
}

/// A segment that is a whole variable has the name of its field. Others are named after the text
/// before them.
fn parameter_names(binding: &Binding) -> BTreeMap<usize, String> {
    let template = &binding.template;
    let mut names: BTreeMap<usize, String> = BTreeMap::new();
    let mut collection = "segment";
    for (position, segment) in template.segments.iter().enumerate() {
        if let Segment::Literal(text) = segment {
            collection = text;
            continue;
        }
        let mut variables = template.variables.iter();
        let whole = variables
            .find(|variable| variable.segments.start == position && variable.segments.len() == 1);
        let base =
            whole.map_or_else(|| format!("{collection}_id"), |variable| variable.field.clone());
        let mut name = base.to_lower_camel_case();
        if name.is_empty() || names.values().any(|taken| *taken == name) {
            name = format!("{name}_{position}");
        }
        names.insert(position, name);
    }
    names
}
