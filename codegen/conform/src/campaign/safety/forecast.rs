//! Predicts from the document alone which requests to an operation the guard will allow.

use counterpart_model::{Operation, Place};
use counterpart_values::resources::item_paths;

use super::rules::scope::{self, Action, Ids, Scope};
use crate::campaign::knowledge::{Facts, Knowledge};
use crate::names::counts_as_read;
use crate::operation_index::OperationIndex;

/// Which requests an operation would get, according to
/// [`Plan::dry_run`](crate::http::Plan::dry_run).
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Treatment {
    /// It's called, and may be given existing resources.
    Called,
    /// It's only called on resources that the run created or the user named, and on unused IDs.
    OwnOrUnused,
    /// It isn't called, for this reason.
    Withheld(String),
}

impl Knowledge<'_> {
    /// The most that an operation can get. Responses may make the guard refuse more.
    pub(crate) fn forecast(&self, at: OperationIndex) -> Treatment {
        let Facts { operation, skip, template, .. } = &self.operations[at];
        let withheld = || {
            Treatment::Withheld(
                "it may change existing data; allow it with `--overwrite`".to_owned(),
            )
        };
        if let Some(reason) = skip {
            return Treatment::Withheld(reason.trim_start_matches("not called: ").to_owned());
        }
        if self.plan.may_overwrite(operation) || counts_as_read(operation) {
            return Treatment::Called;
        }
        if !self.plan.allows_writes() {
            return withheld();
        }

        let write = scope::Evidence {
            action: if self.is_suspect_post(operation) {
                Action::Change
            } else {
                self.action(operation)
            },
            ids: if self.may_select_by_id(at, operation) { Ids::Selecting } else { Ids::Unused },
            has_path_parameter: !item_paths(operation).is_empty(),
        };
        // Only an addition to a collection may fall back to an existing parent.
        let needs_own_parent =
            write.has_path_parameter && !self.resources.kinds.adds_to_collection(operation);
        match scope::classify(&write) {
            Scope::NewResource if needs_own_parent => Treatment::OwnOrUnused,
            Scope::NewResource | Scope::NoResource => Treatment::Called,
            Scope::ItemInPath | Scope::OwnItems => Treatment::OwnOrUnused,
            Scope::Singleton if self.has_reader(template) => Treatment::OwnOrUnused,
            Scope::Singleton | Scope::ExistingItems | Scope::WholeCollection => withheld(),
        }
    }

    /// Whether some request to a collection could pass `is_selected_by_id`.
    fn may_select_by_id(&self, at: OperationIndex, operation: &Operation) -> bool {
        let has_id = operation.parameters.iter().any(|parameter| {
            let name = &parameter.name.wire;
            parameter.place != Place::Header && self.may_select(at, name) && self.is_selector(name)
        });
        has_id || (operation.body.is_some() && self.is_selected_by_body(operation))
    }
}
