//! The job that fails a new service's pull requests until their contract changes are accepted.

use std::path::PathBuf;

use counterpart_build::Generation;
use counterpart_build::write::File;

use super::{INSTALLATION, Service, replace_once};
use crate::diff::workspace::ACCEPT_FILE;
use crate::project::repository_around;
use crate::repository::{git, top_of_repository};

const WORKFLOW: &str = ".github/workflows/ci.yml";
const CHECKOUT: &str = "- uses: actions/checkout@v7\n";
const JOB: &str = include_str!("../../templates/service/changes_job.yml");
const ACCEPTED_CHANGES: &str = include_str!("../../templates/service/accepted-changes.txt");

/// Adds the job and the crate's accept file to a service's files.
pub(super) fn add(service: &Service, generation: &Generation, files: &mut Vec<File>) {
    let Some(workflow) = files.iter_mut().find(|file| file.path == WORKFLOW) else { return };
    workflow.text += &replace_once(JOB, &[(INSTALLATION, service.installation.clone())]);
    workflow.text = with_checkout_inputs(&workflow.text, &checkout_inputs(generation));
    files.push(File {
        path: format!("{}/{ACCEPT_FILE}", service.api_folder),
        text: ACCEPTED_CHANGES.replace("\r\n", "\n"),
    });
}

/// The lines for `actions/checkout` without which a job would miss a file of the contract.
fn checkout_inputs(generation: &Generation) -> String {
    let Ok(top) = top_of_repository() else { return String::new() };
    let files = generation.product().documents.iter().flat_map(|file| file.canonicalize());
    let files: Vec<PathBuf> = files.filter(|file| file.starts_with(&top)).collect();

    let is_in_submodule = |file: &PathBuf| repository_around(file).is_some_and(|own| own != top);
    let (nested, own): (Vec<PathBuf>, Vec<PathBuf>) = files.into_iter().partition(is_in_submodule);
    let names: Vec<_> = own.iter().map(|file| file.to_string_lossy()).collect();
    let mut arguments = vec!["check-attr", "filter", "--"];
    arguments.extend(names.iter().map(AsRef::as_ref));
    let has_lfs = git(&arguments).is_ok_and(|output| output.contains(": filter: lfs\n"));

    [(!nested.is_empty(), "          submodules: recursive\n"), (has_lfs, "          lfs: true\n")]
        .into_iter()
        .filter_map(|(is_needed, line)| is_needed.then_some(line))
        .collect()
}

fn with_checkout_inputs(workflow: &str, inputs: &str) -> String {
    if inputs.is_empty() {
        return workflow.to_owned();
    }
    let with_inputs = format!("{CHECKOUT}        with:\n");
    let filled = format!("{with_inputs}{inputs}");
    replace_once(workflow, &[(&with_inputs, filled.clone()), (CHECKOUT, filled)])
}
