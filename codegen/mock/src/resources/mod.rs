//! What the operations of a document do to its resources.
//!
//! [`Kinds`] has the rules that `conform` uses too. This module adds what only a server needs:
//! the [`Role`] of each operation, and the property in which a [`Kind`] has its id.
//!
//! | operation | role | kind |
//! |---|---|---|
//! | `POST /todos` | `Create` | `/todos/{}` |
//! | `GET /todos`, `GET /lists/{id}/todos` | `List` | `/todos/{}` |
//! | `PATCH /todos/{id}` | `Update` | `/todos/{}` |
//! | `PUT /settings` | `Replace` | `/settings` |
//! | `POST /todos/{id}/share` | none | |

mod kind;
mod outline;
pub(crate) mod proto_names;
mod roles;

use std::collections::HashMap;

use counterpart_model::Operation;
use counterpart_values::resources::{Address, ItemPath, Kinds, item_paths};

use crate::document::Document;
use kind::parameter_type;
pub(crate) use kind::{Kind, View};
pub(crate) use outline::{list_in, success_type};
pub(crate) use roles::Role;
use roles::Routes;

/// The resources of a document.
#[derive(Debug)]
pub(crate) struct Resources {
    /// By their template.
    kinds: HashMap<String, Kind>,
    /// The role of each operation of the contract, and the template of its kind.
    roles: Vec<Option<(Role, String)>>,
}

impl Resources {
    pub(crate) fn new(document: &Document) -> Self {
        let contract = &document.contract;
        let found = Kinds::new(contract);
        let routes = Routes::new(contract, &found);

        let mut uses: HashMap<String, (ItemPath, Vec<(usize, Role)>)> = HashMap::new();
        for (index, operation) in contract.operations.iter().enumerate() {
            if let Some((role, path)) = routes.role(operation) {
                let entry = uses.entry(path.template.clone()).or_insert((path, Vec::new()));
                entry.1.push((index, role));
            }
        }

        let mut kinds = HashMap::new();
        let mut roles = vec![None; contract.operations.len()];
        for (template, (path, uses)) in uses {
            let leading = found.leading(&path).to_vec();
            let kind = Kind::new(document, (path, leading), &uses);
            for (index, role) in uses {
                if kind.supports(document, index, role) {
                    roles[index] = Some((role, template.clone()));
                }
            }
            kinds.insert(template, kind);
        }

        contract.operations.iter().for_each(|one| note_parameters(&mut kinds, one));
        Self { kinds, roles }
    }

    /// The role of the operation with this index in the contract.
    pub(crate) fn role(&self, operation: usize) -> Option<(Role, &Kind)> {
        let (role, template) = self.roles.get(operation)?.as_ref()?;
        Some((*role, self.kinds.get(template)?))
    }

    /// The kind whose path continues the template of a collection.
    pub(crate) fn below(&self, collection: &str) -> Option<&ItemPath> {
        self.kinds.get(&format!("{collection}/{{}}")).map(|kind| &kind.path)
    }

    /// The resources that the path of a request leads through or ends at, the outermost first.
    pub(crate) fn along(&self, operation: &Operation, ids: &[String]) -> Vec<(&Kind, Address)> {
        let paths = item_paths(operation);
        let kinds = paths.iter().filter_map(|path| self.kinds.get(&path.template));
        kinds.map(|kind| (kind, Address::new(&kind.path, ids))).collect()
    }
}

/// Tells the kinds along the path of an operation which types it has for their ids.
fn note_parameters(kinds: &mut HashMap<String, Kind>, operation: &Operation) {
    for path in item_paths(operation) {
        if let Some(kind) = kinds.get_mut(&path.template)
            && let Some(ty) = parameter_type(operation, &path)
            && kind.parameter.as_ref() != Some(ty)
            && !kind.other_parameters.contains(ty)
        {
            kind.other_parameters.push(ty.clone());
        }
    }
}
