//! Recognizes responses that may be pages, so that no repair costs an operation its pager.
//!
//! A pagination rule needs to find one array in `{"items": [...]}`. It no longer does if `items`
//! becomes a union, or if a second array is declared next to it.

use std::collections::BTreeSet;

use counterpart_document::load::Node;
use counterpart_model::Media;
use counterpart_openapi::{
    CURSOR_PARAMETERS, LAST_ITEM_PARAMETERS, OFFSET_PARAMETERS, PAGE_PARAMETERS, is_remark,
};
use counterpart_values::resources::{is_reading, last_segment};

use super::Observation;
use super::keywords::{declared, flatten, types};
use super::source::Source;
use super::walk::Position;
use crate::http::pages::folded;

/// Returns the properties of an object in which a pagination rule could find its list. There are
/// none unless the object may be a page.
pub(super) fn lists<'w>(
    source: &Source<'w>,
    parts: &[Node<'w>],
    at: Position<'_>,
    observation: &Observation<'_>,
) -> BTreeSet<&'w str> {
    if at.is_in_array || observation.response.status >= 300 {
        return BTreeSet::new();
    }

    let is_array = |schema: Node<'_>| schema.get("items").is_some() || types(schema) == ["array"];
    let arrays = declared(parts).filter(|property| {
        flatten(source, &[property.value], at.value.get(property.name)).into_iter().any(is_array)
    });
    let lists: BTreeSet<&str> =
        arrays.map(|property| property.name).filter(|name| !is_remark(name)).collect();

    // A list that's paged by links has no paging input, so it's recognized by its shape.
    let operation = observation.operation;
    let is_resource = last_segment(operation).contains('{') || at.value.get("id").is_some();
    let may_have_links = lists.len() == 1 && is_reading(operation) && !is_resource;
    if may_have_links || has_paging_input(observation) { lists } else { BTreeSet::new() }
}

/// Returns true if a parameter or a body property has a usual name for selecting a page.
fn has_paging_input(observation: &Observation<'_>) -> bool {
    let Observation { contract, operation, .. } = *observation;
    let media = operation.body.iter().flat_map(|body| &body.media);
    let properties = media.filter_map(Media::json).flat_map(|ty| contract.types.properties_of(ty));
    let parameters = operation.parameters.iter().map(|parameter| &parameter.name);
    let usual =
        [CURSOR_PARAMETERS, LAST_ITEM_PARAMETERS, OFFSET_PARAMETERS, PAGE_PARAMETERS].concat();
    let mut inputs = parameters.chain(properties.map(|property| &property.name));
    inputs.any(|name| usual.contains(&folded(&name.wire).as_str()))
}
