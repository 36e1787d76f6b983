//! The routes of operations with a path parameter that spans several segments, such as
//! `/v1/{parent=projects/*}/notes`.
//!
//! Few contracts have them, so they are a list next to the tree of `route.rs`. It is searched only
//! for requests that the tree does not take.

use super::captures::Captures;
use super::route::{FixedQuery, Found, has_pairs, split_query};
use crate::message::RequestSpec;
use crate::message::segments::template_of;
use crate::server::surface::Operation;
use counterpart_core::path_template::PathTemplate;
use std::cmp::Reverse;

#[derive(Debug)]
pub(crate) struct SpanningRoutes(Vec<Route>);

#[derive(Debug)]
struct Route {
    method: &'static str,
    template: PathTemplate,
    query: FixedQuery,
    /// The parameters, in the order of the template's variables.
    names: Vec<&'static str>,
    operation: usize,
}

impl SpanningRoutes {
    pub(crate) fn new(operations: &[Operation]) -> Self {
        let mut routes: Vec<Route> = operations
            .iter()
            .enumerate()
            .filter_map(|(index, one)| Route::new(one.request, index))
            .collect();
        routes
            .sort_by_cached_key(|route| (route.template.precedence(), Reverse(route.query.len())));
        Self(routes)
    }

    /// Finds the operation of a request. `others` are the methods that the tree has for its path.
    pub(crate) fn find(
        &self,
        method: &str,
        path: &str,
        query: &str,
        mut others: Vec<&'static str>,
    ) -> Found {
        let matching = || {
            self.0.iter().filter(|route| has_pairs(query, &route.query)).filter_map(|route| {
                let values = route.template.capture(path)?;
                values.iter().all(|value| !value.is_empty()).then_some((route, values))
            })
        };
        let with_method = |method: &str| matching().find(|(route, _)| route.method == method);
        let found = with_method(method).or_else(|| with_method("GET").filter(|_| method == "HEAD"));
        if let Some((route, values)) = found {
            let mut captures = Captures::default();
            for (name, value) in route.names.iter().zip(values) {
                captures.append(name, value);
            }
            return Found::Operation(route.operation, captures);
        }

        for (route, _) in matching() {
            let implied = (route.method == "GET").then_some("HEAD");
            for method in std::iter::once(route.method).chain(implied) {
                if !others.contains(&method) {
                    others.push(method);
                }
            }
        }
        if others.is_empty() { Found::Nothing } else { Found::OtherMethods(others) }
    }
}

impl Route {
    fn new(request: &RequestSpec, operation: usize) -> Option<Self> {
        let (template, names) = template_of(request)?;
        let (_, query) = split_query(request.path);
        Some(Self { method: request.method, template, query, names, operation })
    }
}
