//! Tells a `POST` that may act on all existing data, like `POST /trash/empty`, from a creation or
//! a query.

use counterpart_model::{Method, Operation, Type};
use counterpart_values::resources::{declares_created, json_response, last_segment, template};

use crate::campaign::knowledge::Knowledge;
use crate::names::{has_query_id, is_destructive, is_query, is_removal, is_update};

impl Knowledge<'_> {
    /// Whether a `POST` may only be sent if its path or an ID restricts it to one resource.
    pub(super) fn is_suspect_post(&self, operation: &Operation) -> bool {
        if operation.method != Method::Post
            || self.is_addition(operation)
            || self.is_query(operation)
        {
            return false;
        }
        operation.body.is_none() || self.has_change_in_path(operation)
    }

    /// Whether a segment before the last suggests a change, as in `/notes/delete/all`. A
    /// collection's name doesn't count, as in `/restore-points/import`.
    fn has_change_in_path(&self, operation: &Operation) -> bool {
        let template = template(operation);
        let mut prefixes = template.match_indices('/').filter_map(|(end, _)| template.get(..end));
        prefixes.any(|prefix| {
            let segment = prefix.rsplit('/').next().unwrap_or_default();
            let mut kinds = self.resources.kinds.paths.iter();
            let is_collection =
                kinds.any(|kind| kind.collection() == prefix) || self.is_list(prefix);
            // `/notes/delete/{id}` doesn't make a bare verb the name of a collection.
            is_removal(segment)
                || (!is_collection && (is_destructive(segment) || is_update(segment)))
        })
    }

    /// Whether an operation is a `POST` that recognizably only reads, like `POST /notes/search`.
    pub(crate) fn is_query(&self, operation: &Operation) -> bool {
        let last = last_segment(operation);
        operation.method == Method::Post
            && !self.is_addition(operation)
            && !is_destructive(last)
            && !is_update(last)
            // `/clear/history` and `/notes/delete/query` only end like queries.
            && !template(operation).split('/').any(is_removal)
            && (is_query(last) || has_query_id(operation))
    }

    /// Whether a `POST` adds to a collection. Status 201 isn't enough, because some frameworks
    /// declare it for every `POST`.
    fn is_addition(&self, operation: &Operation) -> bool {
        self.resources.kinds.adds_to_collection(operation)
            || (declares_created(operation) && self.is_list(&template(operation)))
    }

    /// Whether a path is a collection whose items needn't have paths of their own.
    fn is_list(&self, path: &str) -> bool {
        let mut readers = self
            .operations
            .iter()
            .filter(|facts| facts.operation.method == Method::Get && facts.template == path);
        let is_array = |ty| matches!(self.contract.types.behind(ty), Type::Array(_));
        path.ends_with('s')
            && readers.any(|facts| json_response(facts.operation).is_some_and(is_array))
    }
}
