//! Asks the guard what it would demand of an operation's safest request, for `--dry-run`.

use super::guard::Access;
use super::targets::{ActionRisk, Demands, Target};
use crate::campaign::knowledge::Knowledge;
use crate::operation_index::OperationIndex;

const UNSAFE: &str = "it may change existing data; allow it with `--overwrite`";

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
        if let Some(reason) = &self.operations[at].skip {
            return Treatment::Withheld(reason.clone());
        }

        let operation = self.operation(at);
        match self.access(operation) {
            Access::Exempt | Access::Read => Treatment::Called,
            Access::Write => treatment(&self.demands(operation, self.best_ids(at))),
            Access::Denied => Treatment::Withheld(UNSAFE.to_owned()),
        }
    }
}

fn treatment(demands: &Demands) -> Treatment {
    match (&demands.target, &demands.action) {
        (Target::Unsafe, _) | (_, ActionRisk::Unrestricted) => {
            Treatment::Withheld(UNSAFE.to_owned())
        }
        (Target::Nothing | Target::NewResource { needs_safe_parent: false }, ActionRisk::None) => {
            Treatment::Called
        }
        _ => Treatment::OwnOrUnused,
    }
}
