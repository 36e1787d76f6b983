//! Explains the changes that come from an absolute `path.module` on another machine.

use super::flow::{Flow, block_of};
use super::sources;
use crate::layout::Layout;
use crate::plan::{Change, Plan};
use crate::snapshot::copy::COPY;
use crate::state::State;
use crate::workspace::Workspace;

impl Workspace {
    /// A value can be computed from the path, so the cause is likely but not certain.
    pub(crate) fn warning_of_moved_paths(&self, plan: &Plan, state: &State) -> Option<String> {
        if self.tofu.layout != Layout::Legacy || plan.changes().is_empty() {
            return None;
        }
        let copy = self.folder.path(COPY);
        let modules = sources::modules(&copy, &plan.shown["configuration"]).ok()?;
        let stored = String::from_utf8_lossy(state.as_bytes());
        let mut absolute = modules.iter().map(|it| &it.path).filter(|path| path.is_absolute());
        absolute.clone().next()?;
        if absolute.any(|path| stored.contains(&*path.to_string_lossy())) {
            return None;
        }

        let flow = Flow::new(&copy, &modules).ok()?;
        let has_path = |change: &&Change| {
            let block = block_of(&change.address);
            change.attributes.iter().any(|name| flow.varies(&format!("{block}{name}.")))
        };
        let changes = plan.changes().iter().filter(has_path);
        let addresses: Vec<&str> = changes.map(|change| change.address.as_str()).collect();
        (!addresses.is_empty()).then(|| {
            format!(
                "{} may change only because `path.module` differs on this machine: in a state \
                 that an earlier release has begun, it is an absolute path for a called module; \
                 apply where the state was applied before, or make the path relative for good \
                 with `export-state` and `import-state`",
                addresses.join(", ")
            )
        })
    }
}
