//! Finds the arrays that may be a page's list, so that no repair costs an operation its pager.
//!
//! A pagination rule no longer fits `{"items": [...]}` if `items` becomes a union. That happens
//! whichever response led to the repair: an error may share the page's schema, and an album may
//! embed the first page of its tracks. So the lists come from all of the document's operations.

use std::collections::HashSet;

use counterpart_document::load::{Identity, Member, Node};
use counterpart_model::{Contract, Operation};
use counterpart_openapi::{is_remark, may_be_paged, node_at};

use super::keywords::{declared, types, with_variants};
use super::source::{self, Source};

/// The schemas of the properties in which a pagination rule could find its list.
#[derive(Debug)]
pub(super) struct PageLists(HashSet<Identity>);

impl PageLists {
    pub(super) fn new(source: &Source<'_>, contract: &Contract) -> Self {
        let paged = contract.operations.iter().filter(|one| may_be_paged(one, &contract.types));
        let mut lists = HashSet::new();
        for operation in paged {
            let mut arrays = array_properties(source, success_schemas(source, operation));
            // An array such as `errors` or `links` is only the list if there's no other.
            if arrays.iter().any(|array| !is_remark(array.name)) {
                arrays.retain(|array| !is_remark(array.name));
            }
            lists.extend(arrays.iter().map(|array| array.value.identity()));
        }
        Self(lists)
    }

    pub(super) fn contains(&self, schema: Node<'_>) -> bool {
        self.0.contains(&schema.identity())
    }
}

fn success_schemas<'w>(source: &Source<'w>, operation: &Operation) -> Vec<Node<'w>> {
    let node = node_at(source.resolver.workspace(), &operation.origin);
    let schemas = operation.responses.iter().filter_map(|success| {
        let response = source.follow(source::response(node?, &success.status.key())?)?;
        let media = success.media.iter().find(|media| media.json().is_some())?;
        source::schema(response, &media.media_type)
    });
    schemas.collect()
}

/// Returns the properties that are arrays, also in nested objects, but not in an array's items.
fn array_properties<'w>(source: &Source<'w>, mut waiting: Vec<Node<'w>>) -> Vec<Member<'w>> {
    let is_array = |part: &Node<'_>| part.get("items").is_some() || types(*part) == ["array"];
    let mut arrays = Vec::new();
    let mut seen = HashSet::new();
    while let Some(object) = waiting.pop() {
        let parts = with_variants(source, object);
        for property in declared(&parts).filter(|one| seen.insert(one.value.identity())) {
            if with_variants(source, property.value).iter().any(is_array) {
                arrays.push(property);
            } else {
                waiting.push(property.value);
            }
        }
    }
    arrays
}
