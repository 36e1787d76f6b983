//! The job that fails a new service's pull requests until their contract changes are accepted.

use counterpart_build::write::File;

use super::{INSTALLATION, Service, replace_once};
use crate::diff::workspace::ACCEPT_FILE;

const WORKFLOW: &str = ".github/workflows/ci.yml";
const JOB: &str = include_str!("../../templates/service/changes_job.yml");
const ACCEPTED_CHANGES: &str = include_str!("../../templates/service/accepted-changes.txt");

/// Adds the job and the crate's accept file to a service's files.
pub(super) fn add(service: &Service, files: &mut Vec<File>) {
    let Some(workflow) = files.iter_mut().find(|file| file.path == WORKFLOW) else { return };
    workflow.text += &replace_once(JOB, &[(INSTALLATION, service.installation.clone())]);
    files.push(File {
        path: format!("{}/{ACCEPT_FILE}", service.api_folder),
        text: ACCEPTED_CHANGES.replace("\r\n", "\n"),
    });
}
