//! Deletes the files of a destroyed stack on this machine. The request has no plan, so it cannot
//! delete resources.

use std::fs;

use counterpart_plugin_sdk::Outcome;
use counterpart_plugin_sdk::operations::TeardownError;
use counterpart_plugin_sdk::problem::{Conflict, Upstream};
use counterpart_plugin_sdk::types::{OwnedResource, TeardownRequest, TeardownResult};
use counterpart_tofu::{Error, State};

use crate::folder::{BACKUPS, Folder, LOCK_WAIT, MODULE, WORK};
use crate::recovery;

pub(crate) async fn run(
    folder: &Folder,
    request: &TeardownRequest,
) -> Result<TeardownResult, TeardownError> {
    let work = folder.path.join(WORK);
    if !request.dry_run {
        let recorded = recovery::command(folder).check_recorded(&work, LOCK_WAIT).await;
        recorded.map_err(|error| unusable_state(&error))?;
    }

    let state = State::read(&work).map_err(|error| unusable_state(&error))?;
    let resources = state.as_ref().map_or_default(State::resources);
    let mut result = TeardownResult::default();
    if !resources.is_empty() {
        // After a success, the host may forget the only state that names them.
        if !request.dry_run {
            let message =
                "OpenTofu's state on this machine still has resources; first run `destroy` here";
            return Err(Conflict::new(Outcome::NothingChanged, message).into());
        }
        let left = |id: &String| OwnedResource {
            id: id.clone(),
            r#type: "resource".to_owned(),
            ..OwnedResource::default()
        };
        result.left.extend(resources.iter().map(left));
        return Ok(result);
    }
    for name in [MODULE, WORK, BACKUPS].into_iter().filter(|name| folder.path.join(name).exists()) {
        let path = folder.path.join(name);
        let protected = name == BACKUPS && !request.delete_backups;
        if !protected && !request.dry_run {
            let failed =
                |error: std::io::Error| format!("cannot delete `{}`: {error}", path.display());
            fs::remove_dir_all(&path)
                .map_err(|error| Upstream::new(Outcome::PartlyChanged, failed(error)))?;
        }
        let location = path.display().to_string();
        let list = if protected { &mut result.left } else { &mut result.deleted };
        list.push(OwnedResource {
            id: name.to_owned(),
            r#type: "folder".to_owned(),
            location,
            protected,
        });
    }
    Ok(result)
}

fn unusable_state(error: &Error) -> Upstream {
    Upstream::new(Outcome::NothingChanged, error.to_string())
}
