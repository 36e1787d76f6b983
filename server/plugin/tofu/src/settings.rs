//! The provider's block of the configuration.

use std::path::{Path, PathBuf};

use counterpart_core::formats::json_pointer;
use counterpart_plugin_sdk::Call;
use counterpart_plugin_sdk::extensions::Requests;
use counterpart_plugin_sdk::settings::{error, read, warning};
use counterpart_plugin_sdk::types::{Problem, TargetBlock};
use counterpart_secret_names::{UNEXPANDED_SECRET, looks_like_reference};
use counterpart_tofu::{
    Commands, Error, Layout, SecretSettings, Snapshot, Tofu, Variable, Variables,
    check_unambiguous, local_states, texts,
};
use serde::{Deserialize, Serialize};

use crate::ephemeral::{Supplied, Withheld};
use crate::stack::StackState;

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Settings {
    pub(crate) module: PathBuf,
    #[serde(default)]
    pub(crate) variables: Variables,
    #[serde(default)]
    pub(crate) commands: Commands,
    pub(crate) backup_folder: Option<PathBuf>,
}

impl Settings {
    /// Names the states of OpenTofu's workspaces. They stop a new stack, and are only a warning for
    /// one with resources, since earlier releases have accepted them.
    pub(crate) fn ignored_states(&self) -> Option<String> {
        let states = local_states(&self.module);
        let names: Vec<String> = states.iter().map(|it| format!("`{}`", it.display())).collect();
        (!names.is_empty()).then(|| {
            format!(
                "a new stack would create the resources in {} a second time; move each state out \
                 of the module `{}`, and take it in with `import-state`",
                names.join(", "),
                self.module.display()
            )
        })
    }
}

/// A warning if the module in `edited` differs from the `applied` one in files that could decide a
/// removal.
pub(crate) fn unapplied_edits(applied: &Snapshot, edited: &Path) -> Option<Problem> {
    let finding = match applied.removal_edits(edited) {
        Ok(edits) => {
            let first = edited.join(edits.first()?);
            let others = match edits.len() {
                1 => String::new(),
                count => format!(" (and {} more)", count - 1),
            };
            format!("`{}`{others} has an edit that is not applied", first.display())
        }
        Err(cause) => cause.to_string(),
    };
    let message = format!(
        "{finding}; `destroy` uses the module as it was applied, so edits other than a new \
             `prevent_destroy` have no effect before `apply`"
    );
    Some(warning("/module", "unapplied", &message))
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

/// A block that fits its module.
pub(crate) struct Checked {
    /// The state of a new stack.
    pub(crate) state: StackState,
    pub(crate) declared: Vec<Variable>,
}

impl Checked {
    /// Finds the inputs that wouldn't reach the module as their author meant them. Earlier releases
    /// applied such settings, so these errors must never stop a removal.
    pub(crate) fn mistakes(&self, call: &Call, supplied: &Supplied) -> Vec<Problem> {
        let Settings { module, variables, .. } = &self.state.settings;
        let base = Requests::from_call(call).config_directory.unwrap_or_default();
        if let Err(cause) = check_unambiguous(module, &base) {
            return problems(&cause);
        }

        let references = supplied.pointers();
        let outside = self.state.module.left_out().iter().map(|path| path.display().to_string());
        let mut mistakes = Vec::from_iter(outside.map(|path| left_out("/module", &path)));
        for variable in &self.declared {
            let Some(value) = variables.get(&variable.name) else { continue };
            let at = pointer(&variable.name);
            for (inner, message) in variable.inexact_strings(value) {
                mistakes.push(error(&format!("{at}{inner}"), "number", &message));
            }
            for (at, text) in texts(value, &at) {
                if variable.sensitive && looks_like_reference(text) && !references.contains(&at) {
                    mistakes.push(error(&at, "reference", UNEXPANDED_SECRET));
                } else if self.state.module.leaves_out(module, text) {
                    mistakes.push(left_out(&at, text));
                }
            }
        }
        mistakes
    }
}

/// Reads a block and its module, and checks the variables against it.
pub(crate) async fn check(block: Option<&TargetBlock>) -> Result<Checked, Vec<Problem>> {
    let settings: Settings = read(block).map_err(|problem| vec![problem])?;
    let module = read_module(&settings.module).map_err(|cause| problems(&cause))?;
    let checked = check_variables(&settings.module, &settings.variables).await;
    let declared = checked.map_err(|cause| join_missing(problems(&cause), &settings.variables))?;

    let sensitive = declared.iter().filter(|it| it.sensitive).map(|it| it.name.clone()).collect();
    let state = StackState {
        settings,
        module,
        layout: Layout::Checkout,
        sensitive,
        withheld: Withheld::default(),
        secret_settings: SecretSettings::default(),
        tofu: None,
        unrecorded: Vec::new(),
        apply_id: None,
    };
    Ok(Checked { state, declared })
}

/// The problems that stop a deletion, which does not use the user's present module. That module
/// only tells whether `protected` is a variable, or has the wrong indentation.
pub(crate) async fn check_for_applied_stack(block: Option<&TargetBlock>) -> Vec<Problem> {
    match read::<Settings>(block) {
        Ok(settings) if settings.variables.contains_key("protected") => {
            check(block).await.err().unwrap_or_default()
        }
        Ok(_) => Vec::new(),
        Err(problem) => vec![problem],
    }
}

fn read_module(folder: &Path) -> Result<Snapshot, Error> {
    if folder.join("terraform.tfstate").exists() {
        return Err(Error::Module(format!(
            "cannot use the module `{}`: the resources in its `terraform.tfstate` would be created \
             a second time; move the file out of the module, and take it in with `import-state`",
            folder.display()
        )));
    }
    Snapshot::read(folder)
}

/// The error for a path outside the module. Storing that file would change what the stacks of
/// earlier releases receive.
fn left_out(pointer: &str, path: &str) -> Problem {
    let message = format!(
        "OpenTofu wouldn't find `{path}`, since only the module and those that it calls are \
         stored; move or link it into the module's directory, and change the path"
    );
    error(pointer, "outside", &message)
}

/// Returns the variables that the module declares.
async fn check_variables(module: &Path, variables: &Variables) -> Result<Vec<Variable>, Error> {
    // `ValidateConfig` names no stack whose folder could be used.
    let folder = tempfile::tempdir()
        .map_err(|cause| Error::Io(format!("cannot create a temporary folder: {cause}")))?;
    let mut workspace = Tofu::find()?.open(module, folder.path()).await?;
    workspace.check(variables).await?;
    workspace.variables().await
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

pub(crate) fn pointer(variable: &str) -> String {
    format!("/variables/{}", json_pointer::escape(variable))
}
