//! The provider's block of the configuration.

use std::path::{Path, PathBuf};

use counterpart_formats::json_pointer;
use counterpart_plugin_sdk::settings::{error, read};
use counterpart_plugin_sdk::types::{Problem, TargetBlock};
use counterpart_tofu::{Commands, Error, Tofu, Variables};
use serde::{Deserialize, Serialize};

use crate::module::Module;
use crate::stack::StackState;

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Settings {
    module: PathBuf,
    #[serde(default)]
    pub(crate) variables: Variables,
    #[serde(default)]
    pub(crate) commands: Commands,
    pub(crate) backup_folder: Option<PathBuf>,
}

/// The schema of [`Settings`]. That of the variables depends on the module, so [`check`] covers
/// them.
pub(crate) const SCHEMA: &str = r##"{
  "$schema": "https://json-schema.org/draft/2020-12/schema",
  "type": "object",
  "required": ["module"],
  "properties": {
    "module": { "type": "string", "minLength": 1, "description": "Folder of the module" },
    "variables": { "type": "object", "description": "Input variables of the module" },
    "commands": {
      "type": "object",
      "properties": {
        "logs": { "$ref": "#/$defs/command" },
        "exec": { "$ref": "#/$defs/command" },
        "backup": { "$ref": "#/$defs/command" },
        "restore": { "$ref": "#/$defs/command" }
      },
      "additionalProperties": false
    },
    "backup_folder": { "type": "string", "minLength": 1, "description": "By default, a folder on this machine" }
  },
  "additionalProperties": false,
  "$defs": {
    "command": { "type": "array", "minItems": 1, "items": { "type": "string" }, "description": "Program and arguments" }
  }
}"##;

/// Reads a block and its module, and checks the variables against it. Returns the state of a new
/// stack.
pub(crate) async fn check(block: Option<&TargetBlock>) -> Result<StackState, Vec<Problem>> {
    let settings: Settings = read(block).map_err(|problem| vec![problem])?;
    let module = Module::read(&settings.module)
        .map_err(|cause| problems(&Error::Module(cause.to_string())))?;
    let checked = check_variables(&settings.module, &settings.variables).await;
    let sensitive = checked.map_err(|cause| join_missing(problems(&cause), &settings.variables))?;
    Ok(StackState { settings, module, sensitive, tofu: None })
}

/// Returns the names of the sensitive variables.
async fn check_variables(module: &Path, variables: &Variables) -> Result<Vec<String>, Error> {
    // `ValidateConfig` names no stack whose folder could be used.
    let folder = tempfile::tempdir()
        .map_err(|cause| Error::Io(format!("cannot create a temporary folder: {cause}")))?;
    let mut workspace = Tofu::find()?.open(module, folder.path()).await?;
    workspace.check(variables).await?;
    let declared = workspace.variables().await?;
    Ok(declared
        .into_iter()
        .filter(|variable| variable.sensitive)
        .map(|variable| variable.name)
        .collect())
}

/// The problems in the block that an error stands for.
pub(crate) fn problems(cause: &Error) -> Vec<Problem> {
    let Error::Settings(found) = cause else {
        return vec![error("/module", "module", &cause.to_string())];
    };
    found
        .iter()
        .map(|problem| error(&pointer(&problem.variable), "variable", &problem.to_string()))
        .collect()
}

/// A missing variable has no position of its own, and the host shows one problem for each position.
fn join_missing(problems: Vec<Problem>, given: &Variables) -> Vec<Problem> {
    let has_position = |problem: &Problem| {
        problem.rule != "variable" || given.keys().any(|name| pointer(name) == problem.path)
    };
    let (mut placed, missing): (Vec<_>, Vec<_>) = problems.into_iter().partition(has_position);
    let messages: Vec<String> = missing.into_iter().map(|problem| problem.message).collect();
    if !messages.is_empty() {
        placed.push(error("/variables", "variable", &messages.join("; ")));
    }
    placed
}

fn pointer(variable: &str) -> String {
    format!("/variables/{}", json_pointer::escape(variable))
}
