//! The names of resources in protos, such as `shelves/1/books/a` (AIP-122).
//!
//! The document of the route `/v1/{name=shelves/*/books/*}` has the path
//! `/v1/shelves/{shelvesId}/books/{booksId}`, from which this module puts the name together again.

use counterpart_model::{Method, Operation, Place};
use counterpart_values::json::scalar;
use counterpart_values::names::words;
use counterpart_values::resources::{Address, ItemPath, item_paths, template};

use crate::document::Document;
use crate::sent::Sent;

/// The `name` of the resources in a generated response.
pub(crate) enum Naming {
    /// That of the whole body.
    Resource(String),
    /// The start of that of a new resource, which gets a generated id.
    Created(String),
    /// The start of those of the items.
    Listed(String),
}

impl Naming {
    pub(crate) fn new(document: &Document, operation: &Operation, sent: &Sent) -> Option<Self> {
        if !document.is_from_protos() {
            return None;
        }

        let ids = sent.ids(operation)?;
        let last = item_paths(operation).pop();
        let own = template(operation);

        let collected = document.resources().below(&own).filter(|path| is_segment(path));
        let Some(path) = collected else {
            last.filter(is_segment)?;
            let template = own.split(':').next()?.to_owned();
            return Some(Self::Resource(name(&Address { ids, template })));
        };

        let start = name(&Address::below(path, &ids, String::new()));
        Some(match chosen_id(operation, sent) {
            _ if operation.method == Method::Get => Self::Listed(start),
            Some(id) => Self::Resource(start + &id),
            None => Self::Created(start),
        })
    }
}

/// Whether the last parameter of a path is one segment of a longer field. It is then named after
/// the segment before it.
pub(crate) fn is_segment(path: &ItemPath) -> bool {
    let collection = path.collection().rsplit('/').next().unwrap_or_default();
    words(&path.parameter) == words(&format!("{collection}_id"))
}

/// The path without the segments before the first collection, such as `/v1`.
pub(crate) fn name(address: &Address) -> String {
    let (before, _) = address.template.split_once("/{}").unwrap_or_default();
    let start = before.rfind('/').map_or(0, |slash| slash + 1);
    let literals = address.template.get(start..).unwrap_or_default().split("{}");
    let ids = address.ids.iter().map(String::as_str).chain([""]);
    literals.zip(ids).flat_map(|(literal, id)| [literal, id]).collect()
}

/// The id that the caller of a creation has chosen in the query, as in `?bookId=a` (AIP-133).
pub(crate) fn chosen_id(operation: &Operation, sent: &Sent) -> Option<String> {
    let mut parameters = sent.parameters_of(operation);
    let (_, id) = parameters.find(|(parameter, _)| {
        let words = words(&parameter.name.wire);
        parameter.place == Place::Query
            && words.last().is_some_and(|word| word == "id")
            && words != ["request", "id"]
    })?;
    scalar(id).filter(|id| !id.is_empty())
}
