//! The job that fails a new service's pull requests until their contract changes are accepted.

use counterpart_build::write::File;
use counterpart_build::{Generation, Runtime};
use counterpart_model::runtime::{Release, TargetRuntime};

use super::{INSTALLATION, Service, replace_once};
use crate::diff::workspace::ACCEPT_FILE;

const WORKFLOW: &str = ".github/workflows/ci.yml";
const JOB: &str = include_str!("../../templates/service/changes_job.yml");
const ACCEPTED_CHANGES: &str = include_str!("../../templates/service/accepted-changes.txt");

/// The first release whose CLI has `diff --workspace`.
const FIRST_RELEASE: Release = Release(0, 1, 12);

/// Adds the job and the crate's accept file to a service's files. If the workflow's CLI is too old
/// for them, this returns a note for the user instead.
pub(crate) fn add(
    service: &Service,
    generation: &Generation,
    files: &mut Vec<File>,
) -> Option<String> {
    if let Some(release) = pinned_cli(generation).filter(|release| *release < FIRST_RELEASE) {
        return Some(format!(
            "note: the workflow doesn't check contract changes, and there is no `{ACCEPT_FILE}`, \
             because it installs version {release} of the CLI; `diff --workspace` needs \
             {FIRST_RELEASE}\n"
        ));
    }

    let workflow = files.iter_mut().find(|file| file.path == WORKFLOW)?;
    workflow.text += &replace_once(JOB, &[(INSTALLATION, service.installation.clone())]);
    files.push(File {
        path: format!("{}/{ACCEPT_FILE}", service.api_folder),
        text: ACCEPTED_CHANGES.replace("\r\n", "\n"),
    });
    None
}

/// The release of the CLI that the workflow installs, if it's known to be an older one.
fn pinned_cli(generation: &Generation) -> Option<Release> {
    match (generation.runtime_source()?, generation.target_runtime()) {
        // From the registry, the workflow installs this very version.
        (Runtime::Version(_), _) | (_, TargetRuntime::Current) => None,
        (_, TargetRuntime::Pinned(release)) => Some(release),
    }
}
