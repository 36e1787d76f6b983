//! Stacks that the configuration and the state do not agree on.
//!
//! The name of a stack marks its resources in the cloud, so a renamed project or environment is
//! another stack.

use counterpart_clients::console::{Agreement, Failure};
use counterpart_clients::journal::Location;
use plugin::types::progress::Action;
use plugin::types::{ChangeReport, StoredPlan};

use crate::host::Project;
use crate::store::record::{Record, envelope};
use crate::store::{StateError, Store};

/// The number of resources that a preview has found in the cloud.
pub(super) fn existing_resources(changes: &ChangeReport) -> usize {
    let counts = changes.counts.unwrap_or_default();
    let counted = [counts.update, counts.delete, counts.replace, counts.same]
        .into_iter()
        .fold(0, u32::saturating_add);
    let exists =
        |action| matches!(action, Action::Update | Action::Delete | Action::Replace | Action::Same);
    changes.changes.iter().filter(|change| exists(change.action())).count().max(counted as usize)
}

/// Refuses to create a stack that is new to the state, if another state seems to manage it.
pub(super) async fn refuse_take_over(
    project: &Project,
    stack: &str,
    changes: Option<&ChangeReport>,
) -> Result<(), Failure> {
    let evidence = if changes.is_some_and(|changes| existing_resources(changes) > 0) {
        "the provider found resources that belong to it".to_owned()
    } else if is_live_in_default_state(project, stack).await {
        format!("`{}` does", project.default_state().display())
    } else {
        return Ok(());
    };
    Err(Failure::work(format!(
        "the state `{}` doesn't contain `{stack}`, but {evidence}; nothing was changed\nuse the \
         state it was applied with (`--state`, `state import`), or pass `--take-over` if that \
         state is lost",
        project.location()?
    )))
}

/// Warns about live stacks that are no longer in the configuration, since `plan` may be meant for
/// one of them.
pub(super) async fn note_orphans(
    project: &Project,
    store: &mut Store,
    plan: &StoredPlan,
    record: Option<&Record>,
) -> Result<Agreement, Failure> {
    let ours = envelope(plan);
    let is_new = record.is_none_or(|record| record.facts.is_destroyed);
    let has_new_domain = !ours.domain.is_empty()
        && (is_new || record.is_some_and(|record| envelope(&record.plan).domain != ours.domain));
    let mut agreement = Agreement::Needless;
    for name in store.stacks().await?.into_iter().filter(|name| project.environment(name).is_err())
    {
        let theirs = match store.read(&name).await {
            Ok(Some(other)) if !other.facts.is_destroyed => envelope(&other.plan),
            Ok(_) | Err(StateError::Damaged(_)) => continue,
            Err(error) => return Err(error.into()),
        };
        let takes_domain = has_new_domain && theirs.domain == ours.domain;
        // Other projects on a server are none of our business, unless one looks like this project
        // under its old name.
        let is_related = !store.is_shared()
            || project.owns(&name)
            || is_new && theirs.environment == ours.environment;
        if !is_related && !takes_domain {
            continue;
        }
        project.host.reporter.note(&format!(
            "warning: `{name}` is live, but not in the configuration; if you renamed it, its data \
             won't move to `{}`, so undo the rename or remove it with `destroy {name}`",
            ours.stack
        ));
        if takes_domain {
            project.host.reporter.note(&format!(
                "`{}` would take over the domain `{}` from `{name}`",
                ours.stack, ours.domain
            ));
            agreement = Agreement::Required;
        } else if is_new {
            agreement = agreement.max(Agreement::OnTerminal);
        }
    }
    Ok(agreement)
}

/// Whether the user has selected a new state, and forgotten to move the stack there.
async fn is_live_in_default_state(project: &Project, stack: &str) -> bool {
    let Ok(Some(mut store)) = Store::find(&Location::File(project.default_state())).await else {
        return false;
    };
    store
        .read(stack)
        .await
        .is_ok_and(|record| record.is_some_and(|record| !record.facts.is_destroyed))
}
